//! Looks up the objects that a command names: by name, by selector, or from a manifest.
//!
//! Models `resource.Builder` and its visitors (k8s.io/cli-runtime/pkg/resource) with `ContinueOnError`: an object that cannot be read
//! does not stop the command, which reports all errors at its end.

use crate::context::Context;
use crate::error::CommandError;
use crate::fields;
use crate::flags::Call;
use crate::manifests;
use crate::resources::{all_in, mapping_in};
use crate::selectors;
use rollscope_api::beta;
use rollscope_api::errors::ApiError;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;

/// An object that a command works on. Models `resource.Info`.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Info {
    pub(crate) resource: Resource,
    /// Empty for resources without namespaces.
    pub(crate) namespace: String,
    pub(crate) name: String,
    /// The object as the server or the manifest has it. Null with `Query::names_only`.
    pub(crate) object: Value,
    /// The name of its manifest: a path, or `STDIN`. Empty if it is not from a manifest.
    pub(crate) source: String,
}

impl Info {
    pub(crate) fn is_from_manifest(&self) -> bool {
        !self.source.is_empty()
    }

    /// Returns the version of the requests for the object, if it is a beta version.
    pub(crate) fn beta_version(&self) -> Option<&'static str> {
        beta::version_of(&self.object)
    }

    /// Reads the object from the server, in the version of the manifest or the command line.
    pub(crate) fn read(&self, context: &Context<'_>) -> Result<Value, CommandError> {
        Ok(beta::shown_as(get(context, self.resource, &self.namespace, &self.name)?, self.beta_version()))
    }
}

/// The options of `resource.Builder` that commands set.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Query<'a> {
    /// Resource types and names, such as `deploy web` or `deploy/web`.
    pub(crate) args: &'a [String],
    /// A type without names selects all of its objects.
    pub(crate) type_means_all: bool,
    /// `--all` is set.
    pub(crate) select_all: bool,
    pub(crate) all_namespaces: bool,
    /// More than one type is an error.
    pub(crate) single_type: bool,
    /// Does not read named objects from the server, so that missing ones are no error.
    pub(crate) names_only: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Found {
    pub(crate) infos: Vec<Info>,
    /// Errors about objects that could not be read.
    pub(crate) errors: Vec<CommandError>,
    /// Messages about objects in the manifest that are skipped, because Rollscope does not model their kinds.
    pub(crate) left_out: Vec<String>,
    /// How the manifests were adapted to the first design.
    pub(crate) warnings: Vec<String>,
    /// The command names exactly one object. Models `IntoSingleItemImplied`.
    pub(crate) single: bool,
    /// The objects were selected rather than named.
    pub(crate) listed: bool,
    /// The resource types of a selection. Empty if the objects were named.
    pub(crate) types: Vec<Resource>,
}

impl Found {
    /// Prints the server's warning if a deprecated resource was read.
    pub(crate) fn warn_of_deprecation(&self, context: &mut Context<'_>) {
        let mut read = self.types.iter().chain(self.infos.iter().map(|info| &info.resource));
        if context.cluster.release().has(Fact::EndpointsAreDeprecated) && read.any(|resource| *resource == Resource::Endpoints) {
            context.eprintln("Warning: v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice");
        }
    }

    /// Removes and returns the errors, to be reported when the command ends.
    pub(crate) fn take_errors(&mut self) -> Vec<CommandError> {
        std::mem::take(&mut self.errors)
    }
}

const MISSING_RESOURCE: &str = "You must provide one or more resources by argument or filename.\n\
Example resource specifications include:\n   '-f rsrc.yaml'\n   '--filename=rsrc.json'\n   '<resource> <name>'\n   '<resource>'";

const MIXED_FORMS: &str = "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form \
(e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'";
const SEVERAL_TYPES: &str = "you may only specify a single resource type";

/// The forms that a command's arguments can have.
enum Form<'a> {
    Empty,
    /// `deploy,rs` or `all`
    Types(Vec<&'a str>),
    /// `deploy web api`
    Names(&'a str, &'a [String]),
    /// `deploy/web rs/api`. `deploy,rs web` is short for `deploy/web rs/web`.
    Pairs(Vec<(&'a str, &'a str)>),
}

/// Looks up the objects of a command. Fails if the arguments are invalid; missing objects are in `Found::errors`.
pub(crate) fn find(context: &Context<'_>, call: &Call, query: Query<'_>) -> Result<Found, CommandError> {
    let form = Form::of(query.args, all_in(call.release)).map_err(CommandError::new)?;
    manifests::check_paths(context, call)?;
    let has_selector = ["selector", "field-selector"].iter().any(|flag| !call.text(flag).trim().is_empty());
    let selects = has_selector || query.select_all || (query.type_means_all && matches!(form, Form::Types(_)));
    Err(CommandError::new(match (form, selects) {
        (Form::Empty, _) if call.has("filename") => return Ok(manifests::find(context, call)),
        _ if call.has("filename") => "when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well",
        _ if query.select_all && has_selector => "setting 'all' parameter but found a non empty selector. ",
        (Form::Empty, true) => "at least one resource must be specified to use a selector",
        (Form::Empty, false) => MISSING_RESOURCE,
        (Form::Types(types), true) if query.single_type && types.len() > 1 => SEVERAL_TYPES,
        (Form::Types(types), true) => return Ok(list_all(context, call, query, resources(call.release, &types)?)),
        (Form::Types(types), false) => resources(call.release, &types).map(|_| "resource(s) were provided, but no name was specified")?,
        (Form::Names(..), true) => "name cannot be provided when a selector is specified",
        (Form::Names("all", _), false) => "you must specify only one resource",
        (Form::Names(kind, names), false) => return get_all(context, call, query, names.iter().map(|name| (kind, &**name)).collect()),
        (Form::Pairs(_), true) => "selectors and the all flag cannot be used when passing resource/name arguments",
        (Form::Pairs(pairs), false) => return get_all(context, call, query, pairs),
    }))
}

impl Form<'_> {
    /// `all` has the types that the name `all` stands for.
    fn of<'a>(args: &'a [String], all: &'static str) -> Result<Form<'a>, &'static str> {
        let [first, names @ ..] = args else { return Ok(Form::Empty) };
        let types = distinct(first.split(','));
        let pairs: Vec<(&str, &str)> = match (&types[..], names, args.iter().any(|arg| arg.contains('/'))) {
            (_, [], false) => {
                return Ok(Form::Types(distinct(types.iter().flat_map(|&kind| if kind == "all" { all } else { kind }.split(',')))));
            }
            ([kind], _, false) => return Ok(Form::Names(kind, names)),
            ([_], _, true) | (_, [], true) => args.iter().map(|arg| arg.split_once('/')).collect::<Option<_>>().ok_or(MIXED_FORMS)?,
            _ => types.iter().flat_map(|kind| names.iter().map(|name| (*kind, name.as_str()))).collect(),
        };
        let flaw = pairs.iter().find_map(|(kind, name)| match kind.contains('/') || name.contains('/') {
            true => Some("arguments in resource/name form may not have more than one slash"),
            false => (kind.is_empty() || name.is_empty() || distinct(kind.split(',')).len() > 1)
                .then_some("arguments in resource/name form must have a single resource and name"),
        });
        flaw.map_or(Ok(Form::Pairs(pairs)), Err)
    }
}

/// Keeps the first of equal items.
pub(crate) fn distinct<T: Copy + Ord>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut seen = std::collections::BTreeSet::new();
    items.into_iter().filter(|item| seen.insert(*item)).collect()
}

fn resources(release: Release, types: &[&str]) -> Result<Vec<Resource>, CommandError> {
    types.iter().map(|name| Ok(mapping_in(release, name)?.0)).collect()
}

/// Returns the beta version in which a command's arguments ask for a resource, if they do.
pub(crate) fn beta_version(release: Release, args: &[String], resource: Resource) -> Option<&'static str> {
    let types = args.iter().filter(|_| release.has(Fact::BetaApis)).flat_map(|arg| arg.split('/').next().unwrap_or(arg).split(','));
    types.filter_map(|name| mapping_in(release, name).ok()).find(|(found, _)| *found == resource)?.1
}

fn list_all(context: &Context<'_>, call: &Call, query: Query<'_>, types: Vec<Resource>) -> Found {
    let types = distinct(types);
    let mut found = Found { listed: true, types: types.clone(), ..Found::default() };
    for resource in types {
        match selectors::list(context, call, resource, (!query.all_namespaces).then(|| call.namespace())) {
            Ok(objects) => {
                let version = beta_version(call.release, query.args, resource);
                found.infos.extend(objects.into_iter().map(|object| info_of(resource, beta::shown_as(object, version))));
            }
            Err(error) => found.errors.push(error),
        }
    }
    found
}

fn info_of(resource: Resource, object: Value) -> Info {
    let (namespace, name) = (fields::namespace(&object).to_string(), fields::name(&object).to_string());
    Info { resource, namespace, name, object, source: String::new() }
}

fn get_all(context: &Context<'_>, call: &Call, query: Query<'_>, pairs: Vec<(&str, &str)>) -> Result<Found, CommandError> {
    let (types, names): (Vec<&str>, Vec<&str>) = pairs.into_iter().unzip();
    let wanted = resources(call.release, &types)?;
    if query.single_type && wanted.iter().any(|resource| *resource != wanted[0]) {
        return Err(CommandError::new(SEVERAL_TYPES));
    }
    if query.all_namespaces && wanted.iter().any(|resource| resource.info().namespaced) {
        return Err(CommandError::new("a resource cannot be retrieved by name across all namespaces"));
    }
    let mut found = Found { single: wanted.len() == 1, ..Found::default() };
    for (resource, name) in wanted.into_iter().zip(names) {
        let namespace = if resource.info().namespaced { call.namespace() } else { "" };
        let object = if query.names_only { Ok(Value::null()) } else { get(context, resource, namespace, name) };
        match object {
            Ok(object) => {
                let object = beta::shown_as(object, beta_version(call.release, query.args, resource));
                let (namespace, name) = (namespace.to_string(), name.to_string());
                found.infos.push(Info { resource, namespace, name, object, source: String::new() });
            }
            Err(error) => found.errors.push(error),
        }
    }
    Ok(found)
}

/// Reads an object from the server. If its namespace does not exist either, the error is about the namespace. Models `Info.Get`.
pub(crate) fn get(context: &Context<'_>, resource: Resource, namespace: &str, name: &str) -> Result<Value, CommandError> {
    if name.is_empty() {
        return Err(CommandError::new("resource name may not be empty"));
    }
    if name.contains(['/', '%']) || name == "." || name == ".." {
        let reason = match name {
            "." | ".." => format!("may not be '{name}'"),
            _ if name.contains('/') => "may not contain '/'".into(),
            _ => "may not contain '%'".into(),
        };
        return Err(CommandError::new(format!("invalid resource name {}: [{reason}]", rollscope_api::go_text::quote(name))));
    }
    context.cluster.api_get(resource, namespace, name).map_err(|error| {
        let in_other_namespace = !namespace.is_empty() && namespace != "default";
        match context.cluster.api_get(Resource::Namespaces, "", namespace) {
            Err(namespace_error) if error.is_not_found() && in_other_namespace => namespace_error.into(),
            _ => with_hint(context, resource, namespace, name, error),
        }
    })
}

/// Adds a hint with a similar name, or with the command that lists all names.
fn with_hint(context: &Context<'_>, resource: Resource, namespace: &str, name: &str, error: ApiError) -> CommandError {
    let error = CommandError::from(error);
    let objects = context.cluster.api_list(resource, Some(namespace));
    let names = objects.iter().map(|object| object.metadata().name.as_str());
    match rollscope_api::hint::nearest(name, names) {
        Some(similar) => error.hint(format!("kubectl get {} {similar}", resource.info().singular)),
        None => error.hint(format!("kubectl get {}", resource.info().group_resource())),
    }
}
