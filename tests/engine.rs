//! All tests of the engine in one program, because linking is slow. `cargo test -p rollscope-tests simulation` runs one module.

mod api_input;
mod compat;
mod experiment;
mod explain_moments;
mod explain_next;
mod explain_sums;
mod failures;
mod files;
mod fingerprints;
mod gallery;
mod kubectl_completion;
mod kubectl_edit;
mod lessons;
mod link;
mod lint;
mod live_objects;
mod manifest_completion;
mod parity;
mod pasted_manifests;
mod pictures;
mod random;
mod scenarios;
mod simulation;
mod tidy;
mod timeline;
mod words;
