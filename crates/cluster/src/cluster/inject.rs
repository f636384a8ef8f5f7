//! Passes injected failures to the components that they hit.

use super::Cluster;
use crate::apiserver::clients::KubeletClient;
use crate::apiserver::pods::{begin_pod_deletion, evict_pod};
use crate::injection::{Injection, PodAction};
use rollscope_api::pod::Pod;

impl Cluster {
    /// Applies a failure. Returns the number of Pods that it acted on, or 0 if it is not about Pods.
    pub fn inject(&mut self, injection: &Injection) -> usize {
        let mut acted_on = 0;
        let Cluster { server, kubelets, controllers, .. } = self;
        match injection {
            Injection::Node { name, down } => kubelets.set_down(name, *down, &mut KubeletClient::new(server)),
            Injection::Nodes(groups) => kubelets.describe_nodes(groups, &mut KubeletClient::new(server)),
            Injection::Image { name, becomes, also_starting } => {
                kubelets.describe_image(name, becomes.clone());
                if *also_starting {
                    kubelets.start_again(name, &mut KubeletClient::new(server));
                }
            }
            Injection::Controller { controller, stopped } => {
                controllers[*controller as usize].set_running(!stopped, server.store(), server.now());
            }
            Injection::CrashAfterWrites { controller, writes } => controllers[*controller as usize].crash_after(*writes),
            Injection::WatchDelay { controller, delay } => controllers[*controller as usize].watch_delay = *delay,
            Injection::Pods { namespace, selector, count, action } => {
                let deletes = matches!(action, PodAction::Delete | PodAction::Evict);
                let reachable = kubelets.running_pods(namespace, selector).filter(|pod| deletes || !kubelets.is_down(&pod.node_name));
                let pods: Vec<_> = reachable.take(count.unwrap_or(usize::MAX)).cloned().collect();
                pods.iter().for_each(|pod| self.act_on(pod, *action));
                acted_on = pods.len();
            }
        }
        self.publish();
        acted_on
    }

    fn act_on(&mut self, pod: &Pod, action: PodAction) {
        let (server, uid) = (&mut self.server, pod.metadata.uid);
        match action {
            PodAction::Delete => begin_pod_deletion(server, &pod.metadata.key(), None),
            PodAction::Evict => evict_pod(server, &pod.metadata.key()),
            PodAction::Crash => self.kubelets.crash(uid, &mut KubeletClient::new(server)),
            PodAction::Ready | PodAction::Unready => {
                self.kubelets.force_readiness(uid, action == PodAction::Ready, &mut KubeletClient::new(server));
            }
        }
    }
}
