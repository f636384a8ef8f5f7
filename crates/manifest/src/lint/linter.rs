//! Finds the errors in a manifest, with positions and hints.
//!
//! Reads the text as `kubectl apply` does and asks the API server about each object (`server.rs`). Only kubectl's own checks are
//! repeated here: the command joins their errors into one message without positions, and never sends the objects that fail them.

use super::report::{Finding, LintReport, Severity, Stage};
use super::server::Server;
use super::{LintOptions, hints, is_list, live, objects_of, order};
use rollscope_api::decode::{self, type_meta};
use rollscope_api::errors::{ApiError, ErrorType, Reason};
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::release::Release;
use rollscope_api::value::{Data, Position, Value};
use rollscope_api::yaml::{self, Document, SyntaxError};
use rollscope_api::{client_validation, defaults, first_design, names, validation};
use rollscope_cluster::object::Resource;
use rollscope_kubectl::first_design::kind_hint;
use rollscope_kubectl::kinds;
use rollscope_kubectl::not_modelled::{self, NotModelled};
use rollscope_words::{Language, key};
use std::collections::BTreeSet;

/// Further errors and warnings are dropped. Notes are grouped when they are shown.
const MAX_FINDINGS: usize = 1_000;

/// Checks a manifest. Also returns the namespaces that the cluster has.
pub(super) fn check(release: Release, text: &str, options: &LintOptions<'_>) -> (LintReport, BTreeSet<String>) {
    let mut linter =
        Linter { release, server: Server::new(release, options.namespaces.as_deref()), report: LintReport::default(), counts: [0; 3] };
    linter.store_old_manifest(options.update_from.unwrap_or_default());
    linter.check_text(text);
    linter.report.findings.sort_by_key(|finding| finding.at);
    let namespaces = options.namespaces.as_ref().map(|given| given.iter().cloned().collect());
    (linter.report, namespaces.unwrap_or(linter.server.namespaces))
}

struct Linter {
    release: Release,
    server: Server,
    report: LintReport,
    /// The number of findings of each severity.
    counts: [usize; 3],
}

impl Linter {
    fn store_old_manifest(&mut self, text: &str) {
        for document in yaml::parse_documents_in(self.release, text) {
            let stored = match document {
                Ok(document) => objects_of(&document.value).iter().try_for_each(|object| self.store(object)),
                Err(error) => Err(error.message),
            };
            if let Err(message) = stored {
                self.add(Severity::Error, format!("the old manifest would be refused: {message}"), Position::NONE, None);
            }
        }
    }

    fn store(&mut self, object: &Value) -> Result<(), String> {
        let mut object = object.clone();
        first_design::adapt(self.release, &mut object).map_err(|unsupported| unsupported.message)?;
        let Some(resource) = kinds::resource_in(self.release, &object) else { return Ok(()) };
        decode::drop_null_members(&mut object);
        self.server.store(resource, &object).map_err(|error| error.message)
    }

    /// Checks the documents up to the first one that kubectl cannot read.
    fn check_text(&mut self, text: &str) {
        let documents = yaml::parse_documents_in(self.release, text);
        if documents.is_empty() {
            self.refuse(Stage::Kubectl, "no objects passed to apply".to_string(), Position::NONE, None);
        }
        for document in documents {
            match document {
                Err(error) => return self.refuse_syntax(&error, text),
                Ok(document) if !self.check_document(&document) => return,
                Ok(_) => {}
            }
        }
    }

    fn add(&mut self, severity: Severity, message: String, at: Position, hint: Option<Hint>) {
        self.counts[severity as usize] += 1;
        if self.counts[severity as usize] <= MAX_FINDINGS || severity == Severity::Note {
            self.report.findings.push(Finding { severity, message, at, hint, counts_from: None });
        }
    }

    fn add_note(&mut self, note: NotModelled) {
        self.add(Severity::Note, note.message(Language::En), note.at, None);
        self.report.not_modelled.push(note);
    }

    fn set_stage(&mut self, stage: Stage) {
        if self.report.stage == Stage::Accepted {
            self.report.stage = stage;
        }
    }

    fn refuse(&mut self, stage: Stage, message: String, at: Position, hint: Option<Hint>) {
        self.set_stage(stage);
        self.report.positions.push(at);
        self.add(Severity::Error, message, at, hint);
    }

    /// Adds an error that kubectl finds while it reads the documents, before it sends any object.
    fn refuse_unread(&mut self, message: String, at: Position, hint: Option<Hint>) {
        self.report.stage = Stage::Kubectl;
        self.refuse(Stage::Kubectl, message, at, hint);
    }

    fn refuse_syntax(&mut self, error: &SyntaxError, text: &str) {
        if error.is_own_limit() {
            self.report.meets_limit = true;
            let hint = key("Kubernetes has no such limit: split the file, or leave out what the rollout does not need");
            return self.refuse_unread(error.yaml_message().trim_start_matches("yaml: ").to_string(), error.position, Some(hint.into()));
        }
        let line = |number: Option<usize>| number.and_then(|number| text.lines().nth(number)).unwrap_or_default();
        let number = error.position.line as usize;
        let hint = hints::syntax(&error.message, line(number.checked_sub(1)), line(number.checked_sub(2)));
        self.refuse_unread(format!("error parsing STDIN: {}", error.message), error.position, hint);
        if let Some(finding) = self.report.findings.last_mut().filter(|_| error.message.contains("yaml: line ")) {
            finding.counts_from = Some(error.lines_before + 1).filter(|first| *first > 1);
        }
    }

    /// Returns whether kubectl reads the next document.
    fn check_document(&mut self, document: &Document) -> bool {
        for duplicate in &document.duplicates {
            let message = format!("{} is there twice: the last one counts", quote(&duplicate.key));
            self.add(Severity::Warning, message, duplicate.position, None);
        }
        let value = &document.value;
        let errors = client_validation::validate_in(self.release, value);
        for error in &errors {
            self.refuse_unread(error.message.clone(), error.position, hints::client_error(&error.message, value));
        }
        if !errors.is_empty() {
            return false;
        }
        let objects = objects_of(value);
        if objects.is_empty() {
            self.refuse(Stage::Kubectl, "no objects passed to apply".to_string(), value.at, None);
        }
        objects.iter().for_each(|object| self.adapt_and_check(object.clone(), is_list(value)));
        true
    }

    fn adapt_and_check(&mut self, mut object: Value, is_in_list: bool) {
        match first_design::adapt(self.release, &mut object) {
            Ok(changes) => changes.iter().for_each(|change| self.add(Severity::Warning, change.message.to_string(), change.at, None)),
            Err(unsupported) => return self.refuse_unread(unsupported.message, unsupported.at, Some(unsupported.hint)),
        }
        self.check_object(&object, is_in_list);
    }

    fn check_object(&mut self, object: &Value, is_in_list: bool) {
        if let Some(note) = not_modelled::kind_left_out_in(self.release, object) {
            return self.add_note(note);
        }
        // kubectl does not decode the metadata of a List's items.
        if let Err(error) = if is_in_list { Ok(()) } else { decode::check_metadata(object) } {
            let hint = hints::wrong_type(&error.message);
            return self.refuse_unread(format!("unable to decode \"STDIN\": {}", error.message), error.position, hint);
        }
        let Some(resource) = kinds::resource_in(self.release, object) else { return self.refuse_kind(object) };
        if let Some(at) = live::first_live_field(object) {
            let message = key("this was read from a live cluster: the server sets these fields itself").to_string();
            self.add(Severity::Note, message, at, Some(Hint::new("strip what the server sets", &[])));
        }
        self.note_hook(object);
        let name_error = name_error(object);
        let is_sent = name_error.is_none();
        if let Some((message, at)) = name_error {
            self.refuse(Stage::Kubectl, message, at, Some(Hint::new("`kubectl apply` finds an object by `metadata.name`", &[])));
        }
        self.send(resource, object, is_sent);
        self.check_images(object);
        not_modelled::only_stored(object).into_iter().for_each(|note| self.add_note(note));
    }

    /// Warns of images that the API server takes and no kubelet does.
    fn check_images(&mut self, object: &Value) {
        let Some(spec) = object.at_path(&["spec", "template"]).unwrap_or(object).get("spec") else { return };
        for image in ["initContainers", "containers"].iter().flat_map(|key| spec.list(key)).filter_map(|container| container.get("image")) {
            if let Some(name) = image.as_str().filter(|name| !name.is_empty() && defaults::image_name_error(name).is_some()) {
                let message = key("This is not a valid image name. The API server accepts it, but the Pods stay in InvalidImageName.");
                self.add(Severity::Warning, message.to_string(), image.at, Some(hints::image(name)));
            }
        }
    }

    /// Points out objects that Helm would not create, although its templates contain them.
    fn note_hook(&mut self, object: &Value) {
        let hook = object.at_path(&["metadata", "annotations", "helm.sh/hook"]);
        if let Some(hook) = hook.filter(|hook| hook.as_str().is_some()) {
            let message = key("Helm creates this only as a hook.").to_string();
            self.add(Severity::Note, message, hook.key_at, Some(Hint::new("Here it is created like any other object.", &[])));
        }
    }

    fn refuse_kind(&mut self, object: &Value) {
        let (kind, api_version) = type_meta(object);
        let message = format!("no matches for kind {} in version {}", quote(kind), quote(api_version));
        let at = object.get("kind").map_or(object.at, |kind| kind.at);
        self.refuse_unread(message, at, kind_hint(self.release, object).or_else(|| kinds::hint(api_version, kind)));
    }

    /// Adds the API server's errors and warnings about an object, or only validation errors if kubectl does not send it.
    fn send(&mut self, resource: Resource, object: &Value, is_sent: bool) {
        let mut sent = object.clone();
        decode::drop_null_members(&mut sent);
        let answer = self.server.send(resource, &mut sent);
        self.report.update = self.report.update.or(answer.update);
        match answer.served {
            Err(error) if error.reason == Reason::Invalid => self.add_validation_errors(&sent, error, is_sent),
            _ if !is_sent => {}
            Ok(served) => self.add_warnings(&sent, served.warnings),
            Err(error) if error.reason == Reason::BadRequest => self.add_decoding_errors(resource, sent, error),
            Err(error) => {
                self.set_stage(Stage::Admission);
                self.add(Severity::Error, error.message, validation::position(&sent, "metadata.namespace"), None);
            }
        }
    }

    fn add_warnings(&mut self, sent: &Value, warnings: Vec<String>) {
        for warning in warnings {
            let field = warning.split_once(": ").map_or("", |(field, _)| field);
            self.add(Severity::Warning, warning.clone(), validation::position(sent, field), None);
            self.report.warnings.push(warning);
        }
    }

    fn add_validation_errors(&mut self, sent: &Value, error: ApiError, is_sent: bool) {
        self.set_stage(Stage::Validation);
        if is_sent {
            self.report.strict_status.get_or_insert(error.message.clone());
        }
        self.report.status_message.get_or_insert(error.message);
        self.report.order_varies |= order::varies(sent, &error.field_errors);
        for error in error.field_errors {
            self.add(Severity::Error, error.message(), error.position, error.hint.clone());
            self.report.errors.push(error);
        }
    }

    /// Adds unknown fields or values of a wrong type.
    ///
    /// The server reports only the first value of a wrong type. To find the others, removes that value and sends the object again.
    fn add_decoding_errors(&mut self, resource: Resource, mut sent: Value, mut error: ApiError) {
        const MAX_RETRIES: usize = 10;
        self.report.strict_status.get_or_insert(error.message.clone());
        for field in &error.field_errors {
            match field.kind {
                ErrorType::TypeInvalid => drop(self.report.lenient.get_or_insert(error.message.clone())),
                _ => self.report.strict.push(field.detail.clone()),
            }
            self.refuse(Stage::Decoding, field.detail.clone(), field.position, hints::decoding(self.release, &sent, field));
        }
        for _ in 0..MAX_RETRIES {
            let wrong_value = error.field_errors.first().filter(|field| field.kind == ErrorType::TypeInvalid && field.field != "kind");
            if !wrong_value.is_some_and(|field| clear(&mut sent, field.position)) {
                return;
            }
            error = match self.server.send(resource, &mut sent).served {
                Err(error) if error.reason == Reason::BadRequest => error,
                _ => return,
            };
            for field in &error.field_errors {
                self.add(Severity::Error, field.detail.clone(), field.position, hints::decoding(self.release, &sent, field));
            }
        }
    }
}

/// Sets the innermost value that starts at a position to null. Returns whether there is one.
fn clear(value: &mut Value, at: Position) -> bool {
    let is_inside = match &mut value.data {
        Data::Map(members) => members.values_mut().any(|member| clear(member, at)),
        Data::List(items) => items.iter_mut().any(|item| clear(item, at)),
        _ => false,
    };
    let is_here = !is_inside && at.is_known() && value.at == at && !value.is_null();
    if is_here {
        value.data = Data::Null;
    }
    is_inside || is_here
}

/// Returns why kubectl cannot request an object by its name. Models `IsValidPathSegmentName` and the checks around it.
fn name_error(object: &Value) -> Option<(String, Position)> {
    let text = |key: &str| object.at_path(&["metadata", key]).and_then(Value::as_str).unwrap_or_default();
    let (name, generate_name) = (text("name"), text("generateName"));
    let message = match names::is_path_segment_name(name) {
        _ if name.is_empty() && generate_name.is_empty() => "resource name may not be empty".to_string(),
        _ if name.is_empty() => format!("from {generate_name}: cannot use generate name with apply"),
        problems if problems.is_empty() => return None,
        problems => format!("invalid resource name {}: [{}]", quote(name), problems.join(" ")),
    };
    let written_name = object.at_path(&["metadata", "name"]).filter(|name| !name.is_null());
    Some((message, written_name.or(object.get("metadata")).unwrap_or(object).at))
}
