//! Reads and validates the manifests that `-f` names, as kubectl does before it sends anything to the server.
//!
//! Models `StreamVisitor`, `infoForData`, and the validation by kubectl itself (k8s.io/kubectl/pkg/validation).

use crate::context::Context;
use crate::error::{Cause, CommandError};
use crate::fields;
use crate::files::is_url;
use crate::find::{Found, Info};
use crate::flags::Call;
use crate::not_modelled::kind_left_out_in;
use rollscope_api::client_validation;
use rollscope_api::decode;
use rollscope_api::first_design;
use rollscope_api::go_text::quote;
use rollscope_api::hint::{Hint, did_you_mean};
use rollscope_api::release::Release;
use rollscope_api::value::Value;
use rollscope_api::yaml;
use rollscope_cluster::object::{RESOURCES, Resource, ResourceInfo, resources_of};

/// The namespace for objects that do not set one.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Namespace<'a> {
    /// From `-n`: an object that sets another one is an error.
    Enforced(&'a str),
    Default(&'a str),
}

/// Returns the objects of all manifests that `-f` names.
pub(crate) fn find(context: &Context<'_>, call: &Call) -> Found {
    let mut found = Found::default();
    let namespace = if call.has("namespace") { Namespace::Enforced(call.namespace()) } else { Namespace::Default(call.namespace()) };
    let mut stdin = context.stdin;
    for path in call.list("filename") {
        if path == "-" {
            add_manifest(call.release, &mut found, stdin.take().unwrap_or_default(), namespace, "STDIN");
            continue;
        }
        for (name, text) in context.files.manifests(path) {
            add_manifest(call.release, &mut found, text, namespace, name);
        }
    }
    found
}

fn add_manifest(release: Release, found: &mut Found, text: &str, namespace: Namespace<'_>, source: &str) {
    for document in yaml::parse_documents_in(release, text) {
        let valid = match document {
            Ok(document) => validate(release, &document.value, source).map(|()| document.value),
            Err(error) => Err(CommandError::new(format!("error parsing {source}: {}", error.message))),
        };
        match valid {
            Ok(value) => add_objects(release, found, value, namespace, source),
            // kubectl does not read the documents after an invalid one.
            Err(error) => {
                found.errors.push(error);
                break;
            }
        }
    }
}

/// Returns the first document of a text. `None` if there is none or it is invalid.
pub(crate) fn first_document(text: &str) -> Option<Value> {
    Some(yaml::parse_documents(text).into_iter().next()?.ok()?.value)
}

/// Fails for a URL, and for a file that does not exist.
pub(crate) fn check_paths(context: &Context<'_>, call: &Call) -> Result<(), CommandError> {
    let Some(path) = call.list("filename").iter().find(|path| *path != "-" && context.files.manifests(path).is_empty()) else {
        return Ok(());
    };
    if is_url(path) {
        let error = CommandError::new(format!("unable to read URL {}: Rollscope fetches nothing", quote(path)));
        return Err(error.hint("download the file yourself, then drop it on the page or paste its text into the editor"));
    }
    let error = CommandError::new(format!("the path {} does not exist", quote(path)));
    Err(error.hint(Hint::new("drop the file on the page, or write it first: {}", &[&format!("cat > {path} <<EOF")])))
}

/// Adds the object of a document, or all objects of a List.
fn add_objects(release: Release, found: &mut Found, document: Value, namespace: Namespace<'_>, source: &str) {
    let is_list = fields::text(&document, &["kind"]).ends_with("List") && document.get("items").is_some();
    let objects = if is_list { fields::items(&document, &["items"]).to_vec() } else { vec![document] };
    let mut errors = Vec::new();
    for mut object in objects {
        match first_design::adapt(release, &mut object) {
            Ok(changes) => found.warnings.extend(changes.iter().map(|change| change.message.to_string())),
            Err(unsupported) => {
                errors.push(CommandError::new(unsupported.message).hint(unsupported.hint));
                continue;
            }
        }
        if let Some(note) = kind_left_out_in(release, &object) {
            found.left_out.extend(note.printed());
            continue;
        }
        match if is_list { info_for_object(release, object, namespace) } else { info_for_data(release, object, namespace, source) } {
            Ok(info) => found.infos.push(Info { source: source.to_string(), ..info }),
            Err(error) => errors.push(error),
        }
    }
    if is_list && !errors.is_empty() {
        // The errors of a List's items count as one.
        let hint = errors.iter().find_map(|error| error.hint.clone());
        let causes = errors.drain(..).map(|error| error.cause).collect();
        errors.push(CommandError { cause: Cause::Aggregate(causes), hint });
    }
    found.errors.append(&mut errors);
}

/// Models `ValidateSchema`.
fn validate(release: Release, value: &Value, source: &str) -> Result<(), CommandError> {
    let errors = client_validation::validate_in(release, value);
    if errors.is_empty() {
        return Ok(());
    }
    let off = "; if you choose to ignore these errors, turn validation off with --validate=false";
    Err(CommandError::new(format!(
        "error validating {}: error validating data: {}{off}",
        quote(source),
        client_validation::aggregate(&errors)
    )))
}

/// Finds the resource of a manifest's object and sets its namespace. Models `mapper.infoForData` and `SetNamespace`.
///
/// `source` is the manifest's name in errors.
pub(crate) fn info_for_data(release: Release, object: Value, namespace: Namespace<'_>, source: &str) -> Result<Info, CommandError> {
    let source = quote(source);
    decode::check_metadata(&object).map_err(|error| CommandError::new(format!("unable to decode {source}: {}", error.message)))?;
    match rest_mapping(release, &object) {
        Ok(info) => in_namespace(info, object, namespace),
        Err(no_matches) => {
            let (name, namespace) = (quote(fields::name(&object)), quote(fields::namespace(&object)));
            let text = format!(
                "resource mapping not found for name: {name} namespace: {namespace} from {source}: {no_matches}\nensure CRDs are installed \
                 first"
            );
            Err(with_kind_hint(release, &object, CommandError::new(text)))
        }
    }
}

/// Finds the resource of an item of a List and sets its namespace. Unlike `info_for_data`, it does not check the metadata. Models
/// `mapper.infoForObject`.
fn info_for_object(release: Release, object: Value, namespace: Namespace<'_>) -> Result<Info, CommandError> {
    match rest_mapping(release, &object) {
        Ok(info) => in_namespace(info, object, namespace),
        Err(no_matches) => Err(with_kind_hint(release, &object, CommandError::new(format!("unable to recognize {no_matches}")))),
    }
}

/// Returns the resource of an object's apiVersion and kind. Models `RESTMapping` and `NoKindMatchError`.
fn rest_mapping(release: Release, object: &Value) -> Result<&'static ResourceInfo, String> {
    let (version, kind) = (fields::text(object, &["apiVersion"]), fields::text(object, &["kind"]));
    let mapping = resources_of(release).find(|info| info.is_served_by(release, version) && info.kind.eq_ignore_ascii_case(kind));
    // The mapper also accepts the singular name of the resource as its kind: `deployment`.
    let mapping = mapping.filter(|info| info.kind == kind || info.singular == kind);
    mapping.ok_or_else(|| format!("no matches for kind {} in version {}", quote(kind), quote(version)))
}

fn in_namespace(info: &ResourceInfo, mut object: Value, command: Namespace<'_>) -> Result<Info, CommandError> {
    let mut namespace = String::new();
    if info.namespaced {
        namespace = fields::namespace(&object).to_string();
        if namespace.is_empty() {
            let (Namespace::Enforced(default) | Namespace::Default(default)) = command;
            namespace = default.to_string();
            object.entry("metadata").set("namespace", Value::from(namespace.as_str()));
        } else if let Namespace::Enforced(enforced) = command
            && enforced != namespace
        {
            return Err(CommandError::new(namespace_mismatch(&namespace, enforced)));
        }
    }
    let name = fields::name(&object).to_string();
    Ok(Info { resource: info.resource, namespace, name, object, source: String::new() })
}

/// Returns the error of `RequireNamespace`.
pub(crate) fn namespace_mismatch(namespace: &str, enforced: &str) -> String {
    format!(
        "the namespace from the provided object {} does not match the namespace {}. You must pass '--namespace={namespace}' to perform \
         this operation.",
        quote(namespace),
        quote(enforced)
    )
}

fn with_kind_hint(release: Release, object: &Value, error: CommandError) -> CommandError {
    if let Some(hint) = crate::first_design::kind_hint(release, object) {
        return error.hint(hint);
    }
    let kind = fields::text(object, &["kind"]);
    if let Some(hint) = rollscope_api::beta::version_of(object).and_then(|version| crate::kinds::hint(version, kind)) {
        return error.hint(hint);
    }
    if let Some(known) = Resource::of_kind(kind) {
        return error.hint(Hint::new("write `apiVersion: {}`", &[&known.info().api_version()]));
    }
    match did_you_mean(kind, RESOURCES.iter().map(|info| info.kind)) {
        Some(hint) => error.hint(hint),
        None => error.hint(Hint::new("kinds that there are: {}", &[&RESOURCES.map(|info| info.kind).join(", ")])),
    }
}
