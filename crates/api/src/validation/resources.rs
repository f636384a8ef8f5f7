//! Rules for resource requests, limits and claims. Models the resource part of `pkg/apis/core/validation`.
//!
//! Most rules apply to an entry of a resource list, whose key is the resource's name.

use super::formats::DNS_LABEL;
use super::rules::{Report, Rule, Rule::*, Rules, as_struct};
use crate::errors::{BadValue, FieldError};
use crate::field::Field;
use crate::names;
use crate::quantity::Quantity;
use crate::release::Fact;

const HUGE_PAGES: &str = "hugepages-";

/// Resources that a container can ask for, apart from huge pages.
const COMPUTE_RESOURCES: &[&str] = &["cpu", "memory", "ephemeral-storage"];

/// Objects that a quota can count.
const COUNTED_RESOURCES: &[&str] = &[
    "pods",
    "resourcequotas",
    "services",
    "replicationcontrollers",
    "secrets",
    "configmaps",
    "persistentvolumeclaims",
    "services.nodeports",
    "services.loadbalancers",
];

/// The `resources` of a container or a Pod.
pub(super) const REQUIREMENTS: Rules = &[
    At("limits{}", LIMIT),
    At("requests{}", &[NAME, All(AMOUNT), Check(within_limit), WHOLE_PAGES]),
    If(|resources| has_only_huge_pages(&resources.select("limits|requests{}")), NEEDS_CPU_OR_MEMORY),
    Filled("claims", &[Check(claims)]),
];

/// The server treats the overhead as the limits of a container.
pub(super) const OVERHEAD: Rules =
    &[ReportedAt("overhead.limits", &[At("{}", LIMIT)]), If(|list| has_only_huge_pages(&list.select("{}")), NEEDS_CPU_OR_MEMORY)];

pub(super) const OF_POD: Rules = &[First(&[
    If(|resources| resources.sibling("os.name").text() == "windows", &[Forbidden("may not be set for a windows pod")]),
    All(&[
        Set("claims", &[Forbidden("claims may not be set for Resources at pod-level")]),
        All(REQUIREMENTS),
        At("requests{}", &[Check(covers_containers)]),
        At("limits{}", &[If(is_huge_page, &[Check(covers_containers)])]),
        Check(bounds_container_limits),
    ]),
])];

/// An entry of a quota's `hard`.
pub(super) const QUOTA_LIMIT: Rules = &[Showing(key, QUOTA_NAME), All(AMOUNT)];

/// A field whose text is the name of a container's resource.
pub(super) const NAMED_RESOURCE: Rule =
    Check(|name, report| report.check(&name.entry(name.text()).reported_at(name).showing(key), CONTAINER_NAME));

const LIMIT: Rules = &[NAME, All(AMOUNT), WHOLE_PAGES];
const NEEDS_CPU_OR_MEMORY: Rules = &[Forbidden("HugePages require cpu or memory")];

const NAME: Rule = Showing(key, &[If(is_of_pod, &[First(POD_NAME)]), If(|entry| !is_of_pod(entry), CONTAINER_NAME)]);

const ANY_NAME: Rule = First(&[
    Check(|entry, report| report.invalid_each(entry, names::is_label_key(entry.key()))),
    If(
        |entry| !is_qualified(entry) && !is_standard_in_quota(entry.key()) && entry.key() != "storage",
        &[Invalid("must be a standard resource type or fully qualified")],
    ),
]);

const CONTAINER_NAME: Rules = &[
    ANY_NAME,
    If(
        |entry| !is_qualified(entry) && !COMPUTE_RESOURCES.contains(&entry.key()) && !is_huge_page(entry),
        &[Invalid("must be a standard resource for containers")],
    ),
    If(|entry| !is_native(entry) && !is_extended(entry), &[Invalid("doesn't follow extended resource name standard")]),
];

const POD_NAME: Rules =
    &[ANY_NAME, If(|entry| !is_cpu_or_memory(entry) && !is_huge_page(entry), &[Unsupported(&["cpu", HUGE_PAGES, "memory"])])];

const QUOTA_NAME: Rules = &[
    ANY_NAME,
    If(|entry| !is_qualified(entry) && !is_standard_in_quota(entry.key()), &[Invalid("must be a standard resource for quota")]),
];

const AMOUNT: Rules = &[
    If(|entry| entry.quantity().is_some_and(|amount| amount.sign() < 0), &[Invalid("must be greater than or equal to 0")]),
    If(
        |entry| (COUNTED_RESOURCES.contains(&entry.key()) || is_extended(entry)) && entry.quantity().is_some_and(|n| !is_whole(&n)),
        &[Showing(as_struct, &[Invalid("must be an integer")])],
    ),
];

const WHOLE_PAGES: Rule = Check(|entry, report| {
    let Some((size, amount)) = entry.key().strip_prefix(HUGE_PAGES).and_then(|size| Some((size, entry.quantity()?))) else { return };
    let size = Quantity::parse(size).ok().filter(|size| size.sign() > 0 && is_whole(size));
    if size.is_none_or(|size| amount.value().checked_rem(size.value()).is_some_and(|rest| rest != 0)) {
        report.invalid(entry, &format!("{amount} is not positive integer multiple of {}", entry.key()));
    }
});

/// Returns whether a quota can limit a resource without a domain in its name.
pub(super) fn is_standard_in_quota(name: &str) -> bool {
    let requested = name.strip_prefix("requests.").unwrap_or(name);
    COMPUTE_RESOURCES.contains(&name.strip_prefix("limits.").unwrap_or(requested))
        || COUNTED_RESOURCES.contains(&name)
        || requested.starts_with(HUGE_PAGES)
        || name == "requests.storage"
}

/// Before values were shown as JSON, the name of a resource had no quotes.
fn key(entry: &Field) -> BadValue {
    let name = BadValue::named(entry.key());
    if entry.release().has(Fact::ValuesAsJson) { name } else { BadValue { text: entry.key().to_string(), ..name } }
}

fn is_of_pod(entry: &Field) -> bool {
    entry.up("resources").parent().key() == "spec"
}

fn is_qualified(entry: &Field) -> bool {
    entry.key().contains('/')
}

fn is_native(entry: &Field) -> bool {
    !is_qualified(entry) || entry.key().contains("kubernetes.io/")
}

/// The name of an extended resource must stay valid with the prefix that it has in a quota.
fn is_extended(entry: &Field) -> bool {
    !is_native(entry) && !entry.key().starts_with("requests.") && names::is_label_key(&format!("requests.{}", entry.key())).is_empty()
}

fn is_huge_page(entry: &Field) -> bool {
    entry.key().starts_with(HUGE_PAGES)
}

fn is_cpu_or_memory(entry: &Field) -> bool {
    matches!(entry.key(), "cpu" | "memory")
}

fn has_only_huge_pages(entries: &[Field]) -> bool {
    entries.iter().any(is_huge_page) && !entries.iter().any(is_cpu_or_memory)
}

fn is_whole(amount: &Quantity) -> bool {
    amount.milli_value() % 1000 == 0
}

/// Huge pages and extended resources cannot be overcommitted, so their requests must equal their limits.
fn within_limit(request: &Field, report: &mut Report) {
    let (name, limits) = (request.key(), request.parent().sibling("limits"));
    let is_exact = !is_native(request) || is_huge_page(request);
    let (relation, limit) = match (request.quantity(), limits.entry(name).quantity()) {
        (_, None) if is_exact => return report.check(&limits, &[Missing("Limit must be set for non overcommitable resources")]),
        (Some(amount), Some(limit)) if is_exact && amount != limit => ("equal to", limit),
        (Some(amount), Some(limit)) if amount > limit => ("less than or equal to", limit),
        _ => return,
    };
    report.invalid(&request.reported_at(request.parent()), &format!("must be {relation} {name} limit of {limit}"));
}

/// Checks references to the Pod's claims. Each uses a whole claim, `gpu`, or one of its requests, `gpu/large`.
fn claims(list: &Field, report: &mut Report) {
    let mut known = list.up("spec").get("resourceClaims").column("name");
    known.retain(|name| !name.is_empty());
    known.sort_unstable();
    known.dedup();
    let mut used = std::collections::BTreeSet::<String>::new();
    for reference in list.select("[]") {
        let (name, request) = (reference.get("name").text(), reference.get("request").text());
        if !report.passes(&reference.get("name").reported_at(&reference), &Required("", &[])) {
            continue;
        }
        let is_whole = request.is_empty() || used.contains(name);
        let usage = if is_whole { name.to_string() } else { format!("{name}/{request}") };
        if !is_whole {
            report.check(&reference.get("request"), &[DNS_LABEL]);
        }
        // The first use of a whole claim collides with each earlier use of one of its requests.
        let parts = || used.iter().filter(|earlier| is_whole && earlier.split_once('/').is_some_and(|(claim, _)| claim == name)).count();
        for _ in 0..if used.contains(&usage) { 1 } else { parts() } {
            report.duplicate_text(&reference, &usage);
        }
        used.insert(usage);
        if known.binary_search(&name).is_err() {
            let which = if known.is_empty() { " which is empty".to_string() } else { format!(": {}", known.join(", ")) };
            let mut error = FieldError::not_found(&reference, name);
            error.detail = format!("must be one of the names in pod.spec.resourceClaims{which}");
            report.push(error);
        }
    }
}

/// Checks that an entry of the Pod's resources is enough for the containers at every stage of the Pod's life.
///
/// Sidecars keep running once they have started. With init containers of 500m and 2 CPUs, and containers of 1 CPU and
/// 500m, the stages need 500m, 2 and 1500m.
fn covers_containers(entry: &Field, report: &mut Report) {
    let (spec, list) = (entry.up("spec"), entry.parent().key());
    let amount = |container: &Field| container.get("resources").get(list).entry(entry.key()).quantity();
    let is_sidecar = |container: &Field| container.get("restartPolicy").text() == "Always";
    let init_containers = spec.select("initContainers[]");
    let lasting = spec.select("containers[]").into_iter().chain(init_containers.iter().filter(|init| is_sidecar(init)).cloned());
    let mut peak = lasting.map(|container| amount(&container)).fold(None, plus);
    let mut sidecars = None;
    for container in &init_containers {
        let stage = if is_sidecar(container) {
            sidecars = plus(sidecars, amount(container));
            sidecars.clone()
        } else {
            plus(amount(container), sidecars.clone())
        };
        peak = stage.max(peak);
    }
    if let Some(peak) = peak.filter(|peak| entry.quantity().is_some_and(|own| *peak > own)) {
        report.invalid(entry, &format!("must be greater than or equal to aggregate container {list} of {peak}"));
    }
}

/// The sum has the notation of its first term.
fn plus(mut sum: Option<Quantity>, term: Option<Quantity>) -> Option<Quantity> {
    let (Some(total), Some(addend)) = (&mut sum, &term) else { return sum.or(term) };
    total.add(addend);
    sum
}

fn bounds_container_limits(resources: &Field, report: &mut Report) {
    for limit in resources.parent().select("containers[].resources.limits{}") {
        if let Some(bound) = resources.get("limits").entry(limit.key()).quantity().filter(|bound| limit.quantity().as_ref() > Some(bound)) {
            let path = resources.get("containers").item(limit.up("containers[]").index()).entry(limit.key()).get("limits");
            report.invalid(&limit.reported_at(&path), &format!("must be less than or equal to pod limits of {bound}"));
        }
    }
}
