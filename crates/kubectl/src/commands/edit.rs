//! `kubectl edit`. Models k8s.io/kubectl/pkg/cmd/util/editor (`EditOptions.Run`, `visitToPatch`).
//!
//! The real kubectl opens an editor and waits. Here the first run of the command fails and leaves the text for the caller's editor in
//! `Process::edit`. `EditCommand::parse_edited` turns the saved text into a patch, and `Process::finish_edit` sends it.
//!
//! Leaves out: several objects at once, `--subresource`, `--windows-line-endings`, and temporary files. A text that cannot be saved always
//! stays in the editor; kubectl sometimes ends and keeps a copy. An empty text cancels the edit; kubectl opens the editor once more.

use crate::commands::apply::with_last_applied;
use crate::commands::{Outcome, edit_call};
use crate::context::Context;
use crate::error::CommandError;
use crate::fields;
use crate::find::{self, Info, Query};
use crate::flags::{Call, Flag, FlagType, flag};
use crate::json::json;
use crate::manifests::{Namespace, first_document, info_for_data};
use crate::output::{Printer, print_object, with_null_times};
use crate::process::EditRequest;
use crate::record::record;
use crate::resources::kind_and_name;
use crate::update;
use rollscope_api::client_validation;
use rollscope_api::errors::{ApiError, FieldError, Reason};
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_api::yaml;
use rollscope_cluster::apiserver::request::PatchType;

pub(crate) const FLAGS: &[Flag] = &[
    flag("output-patch", FlagType::Bool),
    flag("record", FlagType::OptionalText("true")),
    flag("save-config", FlagType::Bool),
    flag("subresource", FlagType::Text),
];

/// The parsed arguments of a `kubectl edit`.
pub struct EditCommand(Call);

impl EditCommand {
    /// Parses arguments without `kubectl`. Returns `None` for any other command and for `--help`.
    pub fn parse(args: &[String]) -> Option<EditCommand> {
        edit_call(args).map(EditCommand)
    }

    /// Returns whether the editor shows JSON instead of YAML.
    pub fn is_json(&self) -> bool {
        is_json(&self.0).unwrap_or(false)
    }

    /// Turns the saved text into the patch that kubectl sends. Models `EditOptions.Run` from the validation to the patch.
    pub fn parse_edited(&self, original: &str, edited: &str) -> Result<Saved, Refusal> {
        parse_edited(&self.0, original, edited)
    }
}

/// The result of an editor.
#[derive(Clone, Debug, PartialEq)]
pub enum Saved {
    /// The user changed nothing or cancelled the edit.
    Unchanged,
    /// The saved text is empty or has only comments.
    Empty,
    /// The strategic merge patch from the opened to the saved object.
    Patch(Value),
}

/// The reason why a text cannot be saved and is opened again. Models `editReason`, and the output of `addError`.
#[derive(Clone, Debug, PartialEq)]
pub struct Refusal {
    /// The error that kubectl prints.
    pub printed: String,
    /// The first line of the comment above the text: `deployments.apps "web" was not valid`.
    pub head: String,
    /// The other lines of the comment, one for each invalid field.
    pub causes: Vec<FieldError>,
}

impl Refusal {
    /// Creates a refusal from an error that kubectl has printed.
    pub fn from_printed(printed: String) -> Refusal {
        let head = printed.strip_prefix("error: ").unwrap_or(&printed).to_string();
        Refusal { printed, head, causes: Vec::new() }
    }

    fn new(message: String) -> Refusal {
        Refusal::from_printed(format!("error: {message}"))
    }

    fn invalid(resource: &str, name: &str, causes: Vec<FieldError>) -> Refusal {
        let subject = format!("{resource} {}", quote(name));
        Refusal { printed: format!("error: {subject} is invalid"), head: format!("{subject} was not valid"), causes }
    }

    /// Models `addError`.
    fn from_api_error(info: &Info, error: ApiError) -> Refusal {
        let resource = info.resource.info().group_resource();
        if error.reason == Reason::Invalid {
            return Refusal::invalid(&resource, &info.name, error.field_errors);
        }
        Refusal::new(format!("{resource} {} could not be patched: {}", quote(&info.name), error.message))
    }

    /// Returns the comment above the text when it is opened again. Models `editHeader.writeTo`.
    pub fn header(&self) -> String {
        format!("{INSTRUCTIONS}{}", self.comment())
    }

    fn comment(&self) -> String {
        let colon = if self.causes.is_empty() { "" } else { ":" };
        let causes = self.causes.iter().map(|cause| format!("# * {}\n", hash_on_line_break(&cause.message())));
        format!("# {}{colon}\n{}#\n", hash_on_line_break(&self.head), causes.collect::<String>())
    }
}

/// Models `hashOnLineBreak`.
fn hash_on_line_break(text: &str) -> String {
    text.trim_end_matches('\n').replace('\n', "\n# ")
}

/// The comment above an object that is opened as YAML.
const INSTRUCTIONS: &str = "# Please edit the object below. Lines beginning with a '#' will be ignored,\n\
    # and an empty file will abort the edit. If an error occurs while saving this file will be\n\
    # reopened with the relevant failures.\n#\n";

/// Runs `kubectl edit`. Fails with a request to open an editor unless the context contains the saved text.
pub(crate) fn run(context: &mut Context<'_>, call: &Call) -> Result<Outcome, CommandError> {
    if !call.text("subresource").is_empty() {
        return Err(
            CommandError::new("kubectl edit --subresource is not modelled here").hint("kubectl patch --subresource=status -p '{..}'")
        );
    }
    let as_json = is_json(call)?;
    match context.saved {
        Some(Saved::Unchanged) => context.eprintln("Edit cancelled, no changes made."),
        Some(Saved::Empty) => context.eprintln("Edit cancelled, saved file was empty."),
        Some(Saved::Patch(patch)) => return send(context, call, patch),
        None => {
            let info = find_one(context, call)?;
            let shown = with_null_times(call.release, &info.object);
            let text = if as_json { json(&shown) } else { format!("{INSTRUCTIONS}{}", shown.to_yaml()) };
            let subject = kind_and_name(info.resource, &info.object);
            let error = CommandError::new(format!("there is no editor here to open {subject} in"));
            context.edit = Some(EditRequest::Open { subject, text });
            let patch = "kubectl patch TYPE/NAME -p '{..}'";
            return Err(error.hint(Hint::new("change it with apply, set or {}", &[&patch])));
        }
    }
    Ok(Outcome::Done)
}

/// Returns whether `-o` asks for JSON. Fails for formats that cannot be edited. Models `editPrinterOptions.PrintObj`.
fn is_json(call: &Call) -> Result<bool, CommandError> {
    match call.text("output").to_lowercase().as_str() {
        "" | "yaml" => Ok(false),
        "json" => Ok(true),
        _ => Err(CommandError::new(format!(
            "unable to match a printer suitable for the output format {}, allowed formats are: json,yaml",
            quote(call.text("output"))
        ))),
    }
}

fn find_one(context: &Context<'_>, call: &Call) -> Result<Info, CommandError> {
    let mut found = find::find(context, call, Query { args: &call.args, type_means_all: true, ..Query::default() })?;
    CommandError::aggregate(found.take_errors())?;
    match found.infos.len() {
        0 => Err(CommandError::new("edit cancelled, no objects found")),
        1 => Ok(found.infos.remove(0)),
        _ => Err(CommandError::new("kubectl edit of several objects is not modelled here; name one: TYPE/NAME")),
    }
}

/// Sends the patch. Models the end of `visitToPatch`.
fn send(context: &mut Context<'_>, call: &Call, patch: &Value) -> Result<Outcome, CommandError> {
    let info = match find_one(context, call) {
        // The real kubectl does not read the object again, so the server reports that it is gone.
        Err(error) if error.is_not_found() => {
            let message = error.cause.message();
            let subject = message.strip_suffix(" not found").unwrap_or(&message);
            return refuse(context, Refusal::new(format!("{subject} could not be found on the server")), None);
        }
        found => found?,
    };
    if call.bool("output-patch") {
        context.println(format!("Patch: {}", patch.to_json()));
    }
    match context.patch(&info, PatchType::Strategic, patch, false) {
        Ok(served) => {
            context.print_warnings(&served.warnings);
            print_object(context, &Printer::from_call(call)?, info.resource, &served.object, "edited")?;
            Ok(Outcome::Done)
        }
        Err(error) => {
            let hint = error.field_errors.iter().find_map(|field| field.hint.clone());
            refuse(context, Refusal::from_api_error(&info, error), hint)
        }
    }
}

fn refuse(context: &mut Context<'_>, refusal: Refusal, hint: Option<Hint>) -> Result<Outcome, CommandError> {
    let error = CommandError { hint, ..CommandError::new(refusal.printed.clone()) };
    context.edit = Some(EditRequest::Again(refusal));
    Err(error)
}

fn parse_edited(call: &Call, original: &str, edited: &str) -> Result<Saved, Refusal> {
    if !has_content(edited) {
        return Ok(Saved::Empty);
    }
    let before = first_document(original).unwrap_or_else(Value::null);
    let name = before.at_path(&["metadata", "name"]).and_then(Value::as_str).unwrap_or_default();
    let invalid = |reason: &str| {
        let cause = FieldError::invalid("<nil>", "The edited file failed validation", reason);
        let resource =
            info_for_data(reader(&before), before.clone(), Namespace::Default(""), FILE).map(|info| info.resource.info().group_resource());
        Refusal::invalid(&resource.unwrap_or_default(), name, vec![cause])
    };
    let mut documents = yaml::parse_documents(edited).into_iter();
    let after = match documents.next() {
        Some(Ok(document)) => document.value,
        Some(Err(error)) => return Err(invalid(error.yaml_message())),
        None => Value::null(),
    };
    let errors = client_validation::validate(&after);
    if !errors.is_empty() {
        return Err(invalid(&client_validation::aggregate(&errors)));
    }
    if documents.next().is_some() {
        return Err(Refusal::new("no original object found for the second document".to_string()));
    }
    if before == after {
        return Ok(Saved::Unchanged);
    }
    create_patch(call, &before, after)
}

/// Returns a release that serves the version in which an object was opened. A saved text is read without a cluster.
fn reader(opened: &Value) -> Release {
    rollscope_api::beta::version_of(opened).map_or(Release::default(), |_| Release::V1_15)
}

/// The name of the text in errors.
const FILE: &str = "edited-file";

/// Returns whether the text has anything but comments. Models `hasLines`.
fn has_content(text: &str) -> bool {
    text.lines().map(str::trim).any(|line| !line.is_empty() && !line.starts_with('#'))
}

/// Checks the edited object and compares it with the original. Models the beginning of `visitToPatch`.
fn create_patch(call: &Call, before: &Value, after: Value) -> Result<Saved, Refusal> {
    let message = |error: CommandError| error.cause.message();
    let syntax_error = |error: CommandError| Refusal::new(format!("The edited file had a syntax error: {}", message(error)));
    // The object was found in this namespace, which `-n` or kubectl's context has named.
    let namespace = fields::namespace(before);
    let mut info = info_for_data(reader(before), after, Namespace::Default(namespace), FILE).map_err(syntax_error)?;
    let member = |object: &Value, path: &[&str]| object.at_path(path).cloned();
    if member(before, &["metadata", "uid"]) != member(&info.object, &["metadata", "uid"]) {
        let subject = kind_and_name(info.resource, &info.object);
        return Err(Refusal::new(format!("no original object found for {subject}: metadata.uid was changed")));
    }
    if !info.namespace.is_empty() && info.namespace != namespace {
        return Err(Refusal::new(crate::manifests::namespace_mismatch(&info.namespace, namespace)));
    }
    let immutable: [&[&str]; 3] = [&["apiVersion"], &["kind"], &["metadata", "name"]];
    if immutable.iter().any(|path| member(before, path) != member(&info.object, path)) {
        return Err(Refusal::new("At least one of apiVersion, kind and name was changed".to_string()));
    }
    if call.bool("save-config") {
        info.object = with_last_applied(&info.object);
    }
    record(call, &mut info.object);
    let difference = update::difference(before, &info.object);
    let difference = difference.map_err(|error| Refusal::new(message(error)))?;
    Ok(difference.map_or(Saved::Unchanged, Saved::Patch))
}
