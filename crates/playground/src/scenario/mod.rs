//! Scenario files: YAML that describes a cluster, and what happens to it and when. Tests, examples and saved experiments use this format.

mod cluster;
mod companions;
mod dump;
mod duration;
mod first_view;
mod image;
mod injection;
mod mask;
mod parse;
mod pod_lines;
mod run;
mod trace;
mod write;

pub use cluster::node_groups_text;
pub(crate) use cluster::{cluster_json, parse_cluster};
pub use dump::{pack_dump, unpack_dump};
pub use duration::{format_duration, parse_duration};
pub use first_view::{FirstView, Grouping, Subject};
pub(crate) use image::image_text;
pub use injection::parse_injection;
pub use parse::{Scenario, ScenarioError, parse};
pub(crate) use parse::{document, fail, object, parse_with_dump, text_of};
pub use run::{Account, AccountLine, account, trace, trace_and_cluster, trace_and_simulation};
pub(crate) use write::quoted;
