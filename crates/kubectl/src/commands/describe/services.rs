//! Describes Services, EndpointSlices and Endpoints.

use super::layout::{each, fill, join, lines};
use super::stored::with_header;
use crate::context::Context;
use crate::fields::{format_labels, items, name, namespace, plain, text};
use crate::tables::{LISTED, port_suffixes};
use rollscope_api::endpoint_slice::SERVICE_NAME_LABEL;
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::object::{Object, Resource};

const SERVICE: &str = "
Selector:\t{$selector}
Type:\t{spec.type}
[IP Family Policy:\t{spec.ipFamilyPolicy}]
IP Families:\t{spec.ipFamilies|<none>}
IP:\t{spec.clusterIP}
IPs:\t{spec.clusterIPs|<none>}
[External IPs:\t{spec.externalIPs}]
[Desired LoadBalancer IP:\t{spec.loadBalancerIP}]
[External Name:\t{spec.externalName}]
[{$ports}]
Session Affinity:\t{spec.sessionAffinity}
[External Traffic Policy:\t{spec.externalTrafficPolicy}]
[Internal Traffic Policy:\t{spec.internalTrafficPolicy}]
[HealthCheck NodePort:\t{spec.healthCheckNodePort}]
[LoadBalancer Source Ranges:\t{spec.loadBalancerSourceRanges}]
[Traffic Distribution:\t{$distribution}]";

const SERVICE_PORT: &str = "
Port:\t{name|<unset>}\t{port}/{protocol}
TargetPort:\t{targetPort}/{protocol}
[AppProtocol:\t{$protocol}]
[NodePort:\t{name|<unset>}\t{nodePort}/{protocol}]
Endpoints:\t{$endpoints}";

const SLICE: &str = "AddressType:\t{addressType}\nPorts:{$ports:below| <unset>}\nEndpoints:{$endpoints:below| <none>}";
const SLICE_PORTS: &str = "[  Name\tPort\tProtocol\n  ----\t----\t--------\n{$rows}]";

const ENDPOINT: &str = "
  - Addresses:\t{$addresses|<none>}
    Conditions:
      Ready:\t{conditions.ready|<unset>}
    Hostname:\t{hostname|<unset>}
[    TargetRef:\t{targetRef.kind}/{targetRef.name}]
    NodeName:\t{nodeName|<unset>}
    Zone:\t{zone|<unset>}";

const SUBSET: &str = "
  Addresses:\t{$ready|<none>}
  NotReadyAddresses:\t{$others|<none>}
[  Ports:\n    Name\tPort\tProtocol\n    ----\t----\t--------\n{$ports}]
";

pub(super) fn service(context: &Context<'_>, object: &Value) -> String {
    let is_own = |slice: &&Object| slice.metadata().labels.get(SERVICE_NAME_LABEL).is_some_and(|owner| owner == name(object));
    let slices = context.cluster.api_list(Resource::EndpointSlices, Some(namespace(object)));
    let slices: Vec<Value> = slices.iter().filter(is_own).map(Object::to_value).collect();
    let release = context.cluster.release();
    let port = |port: &Value| {
        let protocol = if release.has(Fact::DescribeOmitsKubeProxy) { port.text("appProtocol") } else { "" };
        fill(SERVICE_PORT, port, &[("endpoints", &ready_endpoints(release, &slices, port.text("name"))), ("protocol", protocol)])
    };
    let distribution = if release.has(Fact::DescribeNamesPorts) { text(object, &["spec", "trafficDistribution"]) } else { "" };
    let ports = lines(items(object, &["spec", "ports"]).iter().map(port));
    with_header(
        SERVICE,
        object,
        &[("selector", &format_labels(object.at_path(&["spec", "selector"]))), ("ports", &ports), ("distribution", distribution)],
    )
}

/// Lists the first ready endpoints of a port. Any endpoint after them, ready or not, adds the count of the other ready ones, which can
/// read `+ 0 more...`. Gives the results of `formatEndpointSlices`.
fn ready_endpoints(release: Release, slices: &[Value], port_name: &str) -> String {
    let mut all = Vec::new();
    for slice in slices {
        for suffix in port_suffixes(slice, |port| port.text("name") == port_name) {
            all.extend(slice.list("endpoints").iter().map(|endpoint| {
                let is_ready = endpoint.at_path(&["conditions", "ready"]).and_then(Value::as_bool) != Some(false);
                endpoint
                    .list("addresses")
                    .first()
                    .filter(|_| is_ready || !release.has(Fact::DescribeListsReadyEndpoints))
                    .map(|address| plain(address) + &suffix)
            }));
        }
    }
    let mut rest = all.into_iter();
    let listed = join(rest.by_ref().flatten().take(LISTED), ",");
    match rest.len() {
        _ if slices.is_empty() => "<none>".into(),
        0 => listed,
        _ => format!("{listed} + {} more...", rest.flatten().count()),
    }
}

pub(super) fn slice(object: &Value) -> String {
    let ports = fill(SLICE_PORTS, object, &[("rows", &each("  {name|<unset>}\t{port|<unset>}\t{protocol}", object.list("ports")))]);
    let endpoint = |endpoint: &Value| fill(ENDPOINT, endpoint, &[("addresses", &join(endpoint.list("addresses").iter().map(plain), ", "))]);
    with_header(SLICE, object, &[("ports", &ports), ("endpoints", &lines(object.list("endpoints").iter().map(endpoint)))])
}

pub(super) fn endpoints(object: &Value) -> String {
    let subset = |subset: &Value| {
        let addresses = |key: &str| join(subset.list(key).iter().map(|address| address.text("ip").to_string()), ",");
        let ports = each("    {name|<unset>}\t{port}\t{protocol}", subset.list("ports"));
        fill(SUBSET, subset, &[("ready", &addresses("addresses")), ("others", &addresses("notReadyAddresses")), ("ports", &ports)])
    };
    with_header("Subsets:{$subsets:below}", object, &[("subsets", &lines(object.list("subsets").iter().map(subset)))])
}
