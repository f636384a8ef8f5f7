//! Plans a rollout: how long each strategy takes, which limits it breaks, and the fastest one that fits.
//!
//! 1. [`Input::read`] finds the Deployments in a text, and [`Plan::new`] sets up a cluster for one of them.
//! 2. A [`Runner`] does the plan's [units](Plan::units) of work. They are independent, so threads or workers can share them in any order.
//! 3. A [`Survey`] adds up their runs and judges the strategies. [`answer`] puts that into words.
//!
//! Each run is an ordinary scenario, which [`Plan::scenario`] returns.

pub mod answer;
mod course;
mod format;
mod given;
mod input;
mod map;
mod plan;
mod runs;
mod setup;
mod stuck;
mod survey;
mod what_if;

pub use course::Point;
pub use format::{cpu_text, memory_text, span};
pub use given::{Given, MAX_RUNS, Needed, Nodes, Room, StartUp, parse_span};
pub use input::{Input, Problem};
pub use map::{Bound, Map, Strategy};
pub use plan::{Plan, Space};
pub use runs::{Run, Runner};
pub use stuck::{Diagnosis, Remedy};
pub use survey::{Breach, Survey, Tally};
pub use what_if::{Failure, WhatIf};
