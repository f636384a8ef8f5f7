//! Columns and rows of the Deployments and ReplicationControllers of the first design: one column for each count in their status.

use super::workloads::container_cells;
use super::{Column, NAME, column, wide};
use crate::fields::{age, name, number};
use rollscope_api::first_design::label_selector;
use rollscope_api::labels::format_label_selector;
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;

pub(super) const DEPLOYMENT_COLUMNS: &[Column] =
    &[NAME, column("Desired"), column("Ready"), column("Updated"), column("Age"), wide("Containers"), wide("Images"), wide("Selector")];
pub(super) const CONTROLLER_COLUMNS: &[Column] =
    &[NAME, column("Desired"), column("Current"), column("Age"), wide("Containers"), wide("Images"), wide("Selector")];

pub(super) fn row(object: &Value, counts: &[&str], now: SimTime) -> Vec<String> {
    let (containers, images) = container_cells(object);
    let mut cells = vec![name(object).to_string(), number(object, &["spec", "replicas"]).to_string()];
    cells.extend(counts.iter().map(|count| number(object, &["status", count]).to_string()));
    cells.extend([age(object, now), containers, images, format_label_selector(label_selector(object).as_ref())]);
    cells
}
