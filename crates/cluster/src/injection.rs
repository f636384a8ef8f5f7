//! Failures that scenarios and the simulation inject, as data. `Cluster::inject` carries them out.

use crate::cluster::NodeGroup;
use crate::controllers::Controller;
use crate::kubelet::ImageBehaviour;
use std::time::Duration;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PodAction {
    /// The containers exit with code 1.
    Crash,
    /// The containers fail their readiness probes from now on.
    Unready,
    /// The containers pass their readiness probes from now on.
    Ready,
    Delete,
    Evict,
}

/// A failure, or the end of one.
#[derive(Clone, Debug, PartialEq)]
pub enum Injection {
    /// Stops or restarts the kubelet of a node.
    Node { name: String, down: bool },
    /// Gives the nodes, in order of number, this capacity and these labels besides their own. Adds nodes if there are too few.
    Nodes(Vec<NodeGroup>),
    /// Changes how the containers of an image behave, from their next start on.
    Image {
        /// The image as written in manifests.
        name: String,
        becomes: ImageBehaviour,
        /// Also starts containers again that are starting now, so that they behave in the new way.
        also_starting: bool,
    },
    /// Acts on the oldest running Pods of a namespace that match the selector.
    Pods {
        namespace: String,
        selector: rollscope_api::labels::Selector,
        /// The maximum number of Pods. `None` means all.
        count: Option<usize>,
        action: PodAction,
    },
    /// Stops a controller, which loses its memory, or starts it again.
    Controller { controller: Controller, stopped: bool },
    /// Crashes and restarts a controller after that many more writes.
    CrashAfterWrites { controller: Controller, writes: u32 },
    /// Delays the delivery of changes to a controller.
    WatchDelay { controller: Controller, delay: Duration },
}
