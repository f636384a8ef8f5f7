//! kubectl for a simulated cluster, in the release of that cluster: its commands, output and error messages, byte for byte.
//!
//! `process.rs` runs a command; `commands/` has a file for each command, and a table of all of them in `mod.rs`. `find.rs` looks up
//! the objects that a command names, `output.rs` prints them. Leaves out: files on a disk, other clusters and contexts, plugins, and all
//! commands that need a running container (`exec`, `attach`, `port-forward`).

// Running a command.
mod commands;
mod context;
mod error;
mod outcome;
mod process;

// Parsing a command line and completing it.
mod assignments;
mod completion;
mod duration;
mod flag_notes;
mod flags;
mod shell_words;

// Looking up objects: by name, by selector, or from a manifest.
mod fields;
mod files;
mod find;
pub mod first_design;
mod manifests;
mod replica_sets;
mod resources;
mod selectors;

// Changing objects.
mod dry_run;
mod record;
mod update;

// Printing objects.
mod event_times;
mod json;
mod jsonpath;
mod kyaml;
mod output;
mod tables;
mod tabwriter;

// Kinds and fields of Kubernetes, for callers that check or complete manifests.
pub mod documentation;
pub mod kinds;
pub mod not_modelled;

pub use commands::drain::RefusedEvictions;
pub use commands::edit::{EditCommand, Refusal, Saved};
pub use commands::{command_first, is_read_only, manifest_paths};
pub use completion::{Candidate, Completions, MAX_OPTIONS, complete};
pub use duration::human_duration;
pub use files::{Files, is_manifest_path, is_url};
pub use process::{EditRequest, Line, Process};
pub use resources::as_recorded;
pub use shell_words::{arguments, single_quoted, split_words};
pub use tables::PodColumns;
