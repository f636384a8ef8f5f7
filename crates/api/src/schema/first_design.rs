//! The types of the first design of Deployments. No release serves them, so they are not in the generated table.

use super::{Field, Scalar, Struct, Type, field, table};

const INT: Type = Type::Scalar("int", Scalar::Int32);
const LABELS: Type = Type::Map("map[string]string", &Type::Scalar("string", Scalar::String));

const TYPE_META: Field = field("TypeMeta", "", Type::Struct(&table::META_V1_TYPE_META)).inline();
const METADATA: Field = field("ObjectMeta", "metadata", Type::Struct(&table::META_V1_OBJECT_META)).omitempty();
const REPLICAS: Field = field("Replicas", "replicas", Type::Pointer(&INT)).omitempty();
const SELECTOR: Field = field("Selector", "selector", LABELS).omitempty();
const TEMPLATE: Field = field("Template", "template", Type::Struct(&table::CORE_V1_POD_TEMPLATE_SPEC)).required();

const fn named(go: &'static str, fields: &'static [Field]) -> Struct {
    Struct { go, package: "", fields }
}

pub(super) static DEPLOYMENT: Struct = named(
    "v1alpha1.Deployment",
    &[
        TYPE_META,
        METADATA,
        field("Spec", "spec", Type::Struct(&DEPLOYMENT_SPEC)).omitempty(),
        field("Status", "status", Type::Struct(&DEPLOYMENT_STATUS)).omitempty(),
    ],
);

static DEPLOYMENT_SPEC: Struct = named(
    "v1alpha1.DeploymentSpec",
    &[REPLICAS, SELECTOR, TEMPLATE, field("Strategy", "strategy", Type::Struct(&STRATEGY)).omitempty().patch("retainKeys", "")],
);

static STRATEGY: Struct = named(
    "v1alpha1.DeploymentStrategy",
    &[
        field("Type", "type", Type::Scalar("v1.DeploymentStrategyType", Scalar::String)).omitempty(),
        field("RollingUpdate", "rollingUpdate", Type::Pointer(&Type::Struct(&ROLLING_UPDATE))).omitempty(),
    ],
);

static ROLLING_UPDATE: Struct = named(
    "v1alpha1.RollingUpdateDeploymentStrategy",
    &[
        field("MaxUnavailable", "maxUnavailable", Type::Pointer(&Type::IntOrString)).omitempty(),
        field("MaxSurge", "maxSurge", Type::Pointer(&Type::IntOrString)).omitempty(),
        field("MinReadySeconds", "minReadySeconds", INT).omitempty(),
    ],
);

static DEPLOYMENT_STATUS: Struct = named(
    "v1alpha1.DeploymentStatus",
    &[field("Replicas", "replicas", INT).omitempty(), field("UpdatedReplicas", "updatedReplicas", INT).omitempty()],
);

pub(super) static REPLICATION_CONTROLLER: Struct = named(
    "v1.ReplicationController",
    &[
        TYPE_META,
        METADATA,
        field("Spec", "spec", Type::Struct(&CONTROLLER_SPEC)).omitempty(),
        field("Status", "status", Type::Struct(&CONTROLLER_STATUS)).omitempty(),
    ],
);

static CONTROLLER_SPEC: Struct = named("v1.ReplicationControllerSpec", &[REPLICAS, SELECTOR, TEMPLATE]);

static CONTROLLER_STATUS: Struct = named(
    "v1.ReplicationControllerStatus",
    &[
        field("Replicas", "replicas", INT).omitempty(),
        field("ObservedGeneration", "observedGeneration", Type::Scalar("int64", Scalar::Int64)).omitempty(),
    ],
);
