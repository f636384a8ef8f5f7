//! An experiment with a cluster: commands, history, branches, explanations, and the view that a page draws.
//!
//! An [`experiment::Experiment`] takes commands and moves through time. [`view::snapshot`] shows it at a moment.

// Each group uses only the ones before it.

// Counting: what Pods and rollouts look like at a moment and over time.
pub mod forecast;
mod format;
pub mod measure;
mod obstacle;
mod pod_columns;
mod pod_state;
mod refusal;
pub mod requests;
mod rollout;
pub mod series;
mod set_kind;

// The experiment: what the user does, and what follows from it.
pub mod apply;
pub mod assumptions;
pub mod branch;
pub mod chart;
pub mod command;
pub mod compare;
pub mod dump;
pub mod editing;
pub mod experiment;
pub mod failures;
pub mod gallery;
pub mod headline;
mod history;
pub mod images;
mod later_inputs;
pub mod lesson;
pub mod limits;
pub mod link;
pub mod manifest;
mod printed;
mod reach;
pub mod reader;
pub mod records;
pub mod redact;
pub mod release_change;
pub mod scenario;
pub mod shell;
pub mod simulation;
pub mod time_axis;
pub mod timed_moment;
pub mod what_if;

// The page: what the user sees.
mod deployment_view;
pub mod explain;
pub mod fixes;
pub mod view;
