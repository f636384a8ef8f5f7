//! Selects objects by `-l` and `--field-selector`.
//!
//! Models `resource.Selector`, and functions such as `ToSelectableFields` that define the selectable fields of each kind.

use crate::context::Context;
use crate::error::CommandError;
use crate::fields;
use crate::flags::Call;
use rollscope_api::errors::ApiError;
use rollscope_api::go_text::quote;
use rollscope_api::hint::Hint;
use rollscope_api::labels::{LabelSelector, LabelSelectorOperator, LabelSelectorRequirement, Operator, Requirement, Selector};
use rollscope_api::limits::MAX_LISTED;
use rollscope_api::value::Value;
use rollscope_cluster::object::{Object, Resource};

/// A requirement such as `status.phase=Running`, or with `!=` if `equal` is false.
#[derive(Clone, Debug, PartialEq)]
struct FieldTerm {
    field: String,
    equal: bool,
    value: String,
}

/// The label selector and field selector of a command.
#[derive(Clone, Debug)]
pub(crate) struct Filter {
    labels: Selector,
    terms: Vec<FieldTerm>,
}

/// Lists the objects of a resource that match a command's selectors. Without a namespace it lists all namespaces.
pub(crate) fn list(context: &Context<'_>, call: &Call, resource: Resource, namespace: Option<&str>) -> Result<Vec<Value>, CommandError> {
    let filter = Filter::new(call, resource)?;
    let objects = context.cluster.api_list(resource, namespace);
    let selected = objects.iter().filter(|object| filter.labels.matches(&object.metadata().labels));
    read_list(context, selected, &|object| filter.matches_fields(resource, object))
}

/// Returns the objects that match as the server sends them, unless they are too many.
pub(crate) fn read_list<'a>(
    context: &Context<'_>,
    objects: impl Iterator<Item = &'a Object>,
    matches: &dyn Fn(&Value) -> bool,
) -> Result<Vec<Value>, CommandError> {
    let read = objects.map(Object::to_value).inspect(|_| context.cluster.objects_read.update(|read| read + 1));
    let objects: Vec<Value> = read.filter(matches).take(MAX_LISTED + 1).collect();
    if objects.len() > MAX_LISTED {
        let message = format!("the list is longer than Rollscope's limit of {MAX_LISTED} objects");
        return Err(
            CommandError::new(message).hint(Hint::new("select fewer objects, or see their numbers with {}", &[&"kubectl get deployments"]))
        );
    }
    Ok(objects)
}

impl Filter {
    /// Parses the selectors of a command. Errors have the server's text.
    pub(crate) fn new(call: &Call, resource: Resource) -> Result<Filter, CommandError> {
        let (label_selector, field_selector) = (call.text("selector"), call.text("field-selector"));
        let error = |reason: String| {
            let info = resource.info();
            CommandError::from(ApiError::bad_request(format!(
                "Unable to find {} that match label selector {}, field selector {}: {reason}",
                quote(&format!("{}/{}, Resource={}", info.group, info.version, info.plural)),
                quote(label_selector),
                quote(field_selector)
            )))
        };
        let labels = Selector::parse(label_selector).map_err(error)?;
        let terms = parse_terms(field_selector).map_err(error)?;
        for term in &terms {
            if !is_selectable(resource, &term.field) {
                return Err(error(unknown_field(resource, &term.field)));
            }
        }
        Ok(Filter { labels, terms })
    }

    /// Fails for fields other than name and namespace, as the server of metrics does.
    pub(crate) fn check_only_metadata(&self) -> Result<(), ApiError> {
        let other = self.terms.iter().find(|term| !term.field.starts_with("metadata."));
        other.map_or(Ok(()), |term| Err(ApiError::bad_request(only_metadata(&term.field))))
    }

    pub(crate) fn matches(&self, resource: Resource, object: &Object) -> bool {
        self.labels.matches(&object.metadata().labels) && (self.terms.is_empty() || self.matches_fields(resource, &object.to_value()))
    }

    fn matches_fields(&self, resource: Resource, object: &Value) -> bool {
        self.terms.iter().all(|term| (field_value(resource, object, &term.field) == term.value) == term.equal)
    }
}

/// Converts the text of a selector to the form that objects have. Models `ParseToLabelSelector`.
pub(crate) fn label_selector(text: &str) -> Result<LabelSelector, CommandError> {
    let parsed = Selector::parse(text).map_err(|why| CommandError::new(format!("couldn't parse the selector string \"{text}\": {why}")))?;
    let mut selector = LabelSelector::default();
    for Requirement { key, operator, values } in parsed.requirements().iter().cloned() {
        let operator = match operator {
            Operator::Equals | Operator::DoubleEquals => {
                selector.match_labels.insert(key, values.concat());
                continue;
            }
            Operator::In => LabelSelectorOperator::In,
            Operator::NotIn => LabelSelectorOperator::NotIn,
            Operator::Exists => LabelSelectorOperator::Exists,
            Operator::DoesNotExist => LabelSelectorOperator::DoesNotExist,
            Operator::NotEquals => return Err(CommandError::new("\"!=\" is not a valid label selector operator")),
            Operator::GreaterThan => return Err(CommandError::new("\"gt\" isn't supported in label selectors")),
            Operator::LessThan => return Err(CommandError::new("\"lt\" isn't supported in label selectors")),
        };
        selector.match_expressions.push(LabelSelectorRequirement { key, operator, values });
    }
    Ok(selector)
}

/// Formats the expressions of a selector as Go's `%v` does, with `names` in front of key, operator and values for `%+v`.
pub(crate) fn go_expressions(selector: &Value, [key, operator, values]: [&str; 3]) -> String {
    let format = |expression: &Value| {
        let listed: Vec<&str> = expression.list("values").iter().filter_map(Value::as_str).collect();
        format!("{{{key}{} {operator}{} {values}[{}]}}", expression.text("key"), expression.text("operator"), listed.join(" "))
    };
    format!("[{}]", selector.list("matchExpressions").iter().map(format).collect::<Vec<_>>().join(" "))
}

/// Returns the server's error for a field that selectors do not support. Models functions such as `AddFieldLabelConversionsForPod`, and
/// `DefaultMetaV1FieldSelectorConversion` for kinds without one.
fn unknown_field(resource: Resource, field: &str) -> String {
    match resource {
        Resource::Pods | Resource::Nodes | Resource::Events | Resource::Namespaces | Resource::Services => {
            format!("field label not supported: {field}")
        }
        _ => only_metadata(field),
    }
}

fn only_metadata(field: &str) -> String {
    format!("{} is not a known field selector: only \"metadata.name\", \"metadata.namespace\"", quote(field))
}

/// Models `fields.ParseSelector`.
fn parse_terms(text: &str) -> Result<Vec<FieldTerm>, String> {
    let mut terms = Vec::new();
    for part in text.split(',').filter(|part| !part.is_empty()) {
        let (field, equal, value) = match (part.split_once("!="), part.split_once("=="), part.split_once('=')) {
            (Some((field, value)), _, _) => (field, false, value),
            (_, Some((field, value)), _) | (_, _, Some((field, value))) => (field, true, value),
            _ => return Err(format!("invalid selector: '{text}'; can't understand '{part}'")),
        };
        terms.push(FieldTerm { field: field.to_string(), equal, value: value.to_string() });
    }
    Ok(terms)
}

const POD_FIELDS: [&str; 8] = [
    "spec.nodeName",
    "spec.restartPolicy",
    "spec.schedulerName",
    "spec.serviceAccountName",
    "spec.hostNetwork",
    "status.phase",
    "status.podIP",
    "status.nominatedNodeName",
];
const EVENT_FIELDS: [&str; 11] = [
    "involvedObject.kind",
    "involvedObject.namespace",
    "involvedObject.name",
    "involvedObject.uid",
    "involvedObject.apiVersion",
    "involvedObject.resourceVersion",
    "involvedObject.fieldPath",
    "reason",
    "reportingComponent",
    "source",
    "type",
];

fn is_selectable(resource: Resource, field: &str) -> bool {
    selectable_fields(resource).any(|known| known == field)
}

/// Iterates over the fields of a resource that `--field-selector` supports.
pub(crate) fn selectable_fields(resource: Resource) -> impl Iterator<Item = &'static str> {
    let specific: &'static [&'static str] = match resource {
        Resource::Pods => &POD_FIELDS,
        Resource::Events => &EVENT_FIELDS,
        Resource::Services => &["spec.clusterIP", "spec.type"],
        Resource::Secrets => &["type"],
        Resource::Nodes => &["spec.unschedulable"],
        Resource::Namespaces => &["status.phase"],
        _ => &[],
    };
    ["metadata.name", "metadata.namespace"].into_iter().chain(specific.iter().copied())
}

fn field_value(resource: Resource, object: &Value, field: &str) -> String {
    let path: Vec<&str> = field.split('.').collect();
    match (resource, field) {
        (Resource::Pods, "spec.hostNetwork") | (Resource::Nodes, "spec.unschedulable") => fields::flag(object, &path).to_string(),
        (Resource::Events, "source") => fields::text(object, &["source", "component"]).to_string(),
        _ => fields::text(object, &path).to_string(),
    }
}
