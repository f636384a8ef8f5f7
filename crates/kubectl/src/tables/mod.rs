//! Tables of objects, as `kubectl get` shows them: columns and cells by resource here, alignment and headers in `printer.rs`.
//!
//! Models pkg/printers/internalversion/printers.go: the column definitions of `AddHandlers` and the functions that fill in the cells.
//! `workloads.rs` has Deployments, ReplicaSets and Pods, `referenced.rs` the objects that Pods need, `services.rs` Services and their
//! endpoints, `autoscaler.rs` autoscalers, `stored.rs` all others.

mod autoscaler;
mod exact;
mod first_design;
mod pod_columns;
mod printer;
mod referenced;
mod services;
mod stored;
mod workloads;

pub(crate) use autoscaler::Metric;
pub(crate) use exact::with_exact_times;
pub use pod_columns::PodColumns;
pub(crate) use printer::{Table, TableOptions};
pub(crate) use referenced::{access_modes, storage_class};
pub(crate) use services::{LISTED, port_suffixes};
pub(crate) use stored::node_roles;

use crate::fields::{age, name};
use rollscope_api::release::{Fact, Release};
use rollscope_api::value::Value;
use rollscope_cluster::object::Resource;
use rollscope_cluster::time::SimTime;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Column {
    /// The server's name of the column: `Up-to-date`.
    pub(crate) name: &'static str,
    /// The column is shown only by `-o wide`.
    pub(crate) wide: bool,
    /// The column contains the object's name, to which `--show-kind` adds the kind.
    pub(crate) is_name: bool,
}

const fn column(name: &'static str) -> Column {
    Column { name, wide: false, is_name: false }
}

const fn wide(name: &'static str) -> Column {
    Column { name, wide: true, is_name: false }
}

const NAME: Column = Column { name: "Name", wide: false, is_name: true };
const NAME_AND_AGE: &[Column] = &[NAME, column("Age")];

pub(crate) fn columns(release: Release, resource: Resource) -> &'static [Column] {
    match resource {
        Resource::Deployments if release.has(Fact::OldKubectlWords) => workloads::OLD_DEPLOYMENT_COLUMNS,
        Resource::Deployments => workloads::DEPLOYMENT_COLUMNS,
        Resource::ReplicaSets => workloads::REPLICA_SET_COLUMNS,
        Resource::FirstDeployments => first_design::DEPLOYMENT_COLUMNS,
        Resource::ReplicationControllers => first_design::CONTROLLER_COLUMNS,
        Resource::Pods => workloads::POD_COLUMNS,
        Resource::Nodes => stored::NODE_COLUMNS,
        Resource::Events => stored::EVENT_COLUMNS,
        Resource::Services => services::SERVICE_COLUMNS,
        Resource::EndpointSlices => services::SLICE_COLUMNS,
        Resource::Endpoints => services::ENDPOINTS_COLUMNS,
        Resource::ConfigMaps => stored::CONFIG_MAP_COLUMNS,
        Resource::ResourceQuotas if release.has(Fact::QuotaAgeIsLast) => stored::QUOTA_COLUMNS,
        Resource::ResourceQuotas => stored::OLD_QUOTA_COLUMNS,
        Resource::HorizontalPodAutoscalers => autoscaler::COLUMNS,
        Resource::PodDisruptionBudgets => stored::BUDGET_COLUMNS,
        Resource::Namespaces => stored::NAMESPACE_COLUMNS,
        Resource::Leases => stored::LEASE_COLUMNS,
        Resource::PersistentVolumeClaims => referenced::CLAIM_COLUMNS,
        Resource::Secrets => referenced::SECRET_COLUMNS,
        Resource::PriorityClasses => referenced::PRIORITY_CLASS_COLUMNS,
        Resource::LimitRanges => referenced::LIMIT_RANGE_COLUMNS,
        Resource::ServiceAccounts => NAME_AND_AGE,
    }
}

/// Returns the cells of an object's row, one for each column, including those of `-o wide`.
pub(crate) fn row(release: Release, resource: Resource, object: &Value, now: SimTime) -> Vec<String> {
    match resource {
        Resource::Deployments => workloads::deployment(release, object, now),
        Resource::ReplicaSets => workloads::replica_set(object, now),
        Resource::FirstDeployments => first_design::row(object, &["replicas", "updatedReplicas"], now),
        Resource::ReplicationControllers => first_design::row(object, &["replicas"], now),
        Resource::Pods => workloads::pod(object, now),
        Resource::Nodes => stored::node(release, object, now),
        Resource::Events => stored::event(object, now),
        Resource::Services => services::service(object, now),
        Resource::EndpointSlices => services::slice(object, now),
        Resource::Endpoints => services::endpoints(object, now),
        Resource::ConfigMaps => stored::config_map(object, now),
        Resource::ResourceQuotas => stored::resource_quota(release, object, now),
        Resource::HorizontalPodAutoscalers => autoscaler::row(object, now),
        Resource::PodDisruptionBudgets => stored::budget(object, now),
        Resource::Namespaces => stored::namespace(object, now),
        Resource::Leases => stored::lease(object, now),
        Resource::PersistentVolumeClaims => referenced::claim(object, now),
        Resource::Secrets => referenced::secret(object, now),
        Resource::PriorityClasses => referenced::priority_class(object, now),
        Resource::LimitRanges => referenced::limit_range(object),
        Resource::ServiceAccounts => {
            vec![name(object).to_string(), age(object, now)]
        }
    }
}
