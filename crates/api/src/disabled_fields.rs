//! Drops fields whose feature gates are off. The API server does this before it validates and stores an object.
//!
//! Models `DropDisabledTemplateFields` and `DropDisabledPodFields` of pkg/api/pod with the default feature gates of each release.

use crate::release::{Fact, Release};
use crate::value::{Data, Value};

const CONTAINERS: [&str; 3] = ["initContainers", "containers", "ephemeralContainers"];

/// Paths in a Pod spec, each with the fact of the releases that keep it. A path passes through all items of a list.
const IN_POD: [(&str, Fact); 8] = [
    ("hostUsers", Fact::ResizePolicyIsKept),
    ("securityContext.seLinuxChangePolicy", Fact::ResizePolicyIsKept),
    ("securityContext.supplementalGroupsPolicy", Fact::ResizePolicyIsKept),
    ("resourceClaims", Fact::ClaimsAreKept),
    ("resources", Fact::ClaimsAreKept),
    ("hostnameOverride", Fact::RestartRulesAreKept),
    ("volumes.projected.sources.clusterTrustBundle", Fact::CertificatesAreKept),
    ("volumes.projected.sources.podCertificate", Fact::CertificatesAreKept),
];

const IN_CONTAINER: [(&str, Fact); 4] = [
    ("resizePolicy", Fact::ResizePolicyIsKept),
    ("resources.claims", Fact::ClaimsAreKept),
    ("restartPolicyRules", Fact::RestartRulesAreKept),
    ("env.valueFrom.fileKeyRef", Fact::RestartRulesAreKept),
];

/// Drops the disabled fields of a Deployment, a ReplicaSet or a Pod in 1.36.
pub fn drop_from(object: &mut Value) {
    drop_in(Release::default(), object);
}

/// Drops the disabled fields of a Deployment, a ReplicaSet, a Pod or an autoscaler.
pub fn drop_in(release: Release, object: &mut Value) {
    if !release.has(Fact::ConfigurableTolerance) {
        ["spec.behavior.scaleUp.tolerance", "spec.behavior.scaleDown.tolerance"].iter().for_each(|path| remove(object, path));
    }
    let (kind, _) = crate::decode::type_meta(object);
    let path: &[&str] = if kind == "Pod" { &["spec"] } else { &["spec", "template", "spec"] };
    let Some(spec) = path.iter().try_fold(object, |value, key| member_mut(value, key)) else { return };
    // Feature gate GenericWorkload.
    remove(spec, "schedulingGroup");
    IN_POD.iter().filter(|(_, fact)| !release.has(*fact)).for_each(|(path, _)| remove(spec, path));
    let is_image = |volume: &Value| volume.get("image").is_some() && !release.has(Fact::RestartRulesAreKept);
    let images: Vec<Value> = spec.list("volumes").iter().filter(|volume| is_image(volume)).cloned().collect();
    remove_named(spec, "volumes", &images);
    for key in CONTAINERS {
        if let Some(Data::List(containers)) = member_mut(spec, key).map(|list| &mut list.data) {
            for container in containers {
                remove_named(container, "volumeMounts", &images);
                drop_from_container(release, container, key == "initContainers");
            }
        }
    }
}

fn drop_from_container(release: Release, container: &mut Value, is_init: bool) {
    IN_CONTAINER.iter().filter(|(_, fact)| !release.has(*fact)).for_each(|(path, _)| remove(container, path));
    let is_sidecar = is_init && container.text("restartPolicy") == "Always";
    if !is_sidecar && release.has(Fact::ContainerRestartPolicyIsAccepted) && !release.has(Fact::RestartRulesAreKept) {
        remove(container, "restartPolicy");
    }
    let proc_mount = member_mut(container, "securityContext").and_then(|context| member_mut(context, "procMount"));
    if let Some(proc_mount) = proc_mount.filter(|_| !release.has(Fact::ResizePolicyIsKept)) {
        proc_mount.data = Data::String("Default".to_string());
    }
    drop_stop_signal(container);
}

/// Drops `stopSignal` (feature gate ContainerStopSignals), and `lifecycle` if nothing else is set in it.
fn drop_stop_signal(container: &mut Value) {
    let Some(lifecycle) = member_mut(container, "lifecycle").and_then(Value::as_map_mut) else { return };
    let dropped = lifecycle.remove("stopSignal").is_some();
    if dropped && lifecycle.values().all(Value::is_null) {
        remove(container, "lifecycle");
    }
}

fn remove(value: &mut Value, path: &str) {
    match (&mut value.data, path.split_once('.')) {
        (Data::List(items), _) => items.iter_mut().for_each(|item| remove(item, path)),
        (Data::Map(members), Some((key, rest))) => members.get_mut(key).into_iter().for_each(|member| remove(member, rest)),
        (Data::Map(members), None) => drop(members.remove(path)),
        _ => {}
    }
}

/// Removes the items of a list that have the name of one of the `volumes`, and the list if nothing remains.
fn remove_named(owner: &mut Value, list: &str, volumes: &[Value]) {
    let Some(Data::List(items)) = member_mut(owner, list).filter(|_| !volumes.is_empty()).map(|list| &mut list.data) else { return };
    items.retain(|item| volumes.iter().all(|volume| volume.text("name") != item.text("name")));
    if items.is_empty() {
        remove(owner, list);
    }
}

fn member_mut<'a>(value: &'a mut Value, key: &str) -> Option<&'a mut Value> {
    value.as_map_mut()?.get_mut(key)
}
