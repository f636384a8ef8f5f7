//! Lists what the forecast of a Deployment rests on, each with other ways that it could be.

mod surroundings;

use super::nodes::Nodes;
use super::objects::is_stand_in;
use super::workload::Workload;
use crate::branch::Branch;
use crate::command::{Command, ScenarioInjection, namespace_flag};
use crate::format::duration;
use crate::images::injection;
use rollscope_api::deployment::Deployment;
use rollscope_api::node::ResourceList;
use rollscope_api::value::Value;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::kubelet::{Delay, Exit, ImageBehaviour, Probe, ProbeKind};
use rollscope_cluster::object::Resource;
use rollscope_cluster::references::{self, Reference};
use rollscope_words::Language;
use std::time::Duration;

/// A slow start takes this long, unless the probes allow that.
const SLOW_START: Duration = Duration::from_secs(90);

#[derive(Clone, Debug, PartialEq)]
pub struct Assumption {
    /// For the folded line: `3 nodes`. Assumptions of one kind may share it.
    pub short: String,
    /// One or two sentences.
    pub text: String,
    pub alternatives: Vec<Alternative>,
}

/// A command that would have made an assumption false.
#[derive(Clone, Debug, PartialEq)]
pub struct Alternative {
    /// `starts after 1 min 30 s`
    pub label: String,
    pub(crate) command: Command,
    /// The index of the input that it goes before.
    pub(crate) before: usize,
}

/// The simplest model only assumes what its images say, and what is outside the cluster.
pub fn assumptions(branch: &Branch, deployment: &str, language: Language) -> Vec<Assumption> {
    let Some(lister) = Lister::new(branch, deployment, language) else { return Vec::new() };
    let mut all: Vec<Assumption> = lister.nodes().into_iter().collect();
    if branch.config().is_detailed() {
        let (init, running): (Vec<&Value>, Vec<&Value>) =
            references::containers(lister.spec).partition(|container| lister.is_plain_init(container));
        all.extend(running.into_iter().filter_map(|container| lister.start(container)));
        all.extend(init.into_iter().filter_map(|container| lister.init_container(container)));
        all.extend(lister.objects());
    }
    all.extend(lister.surroundings());
    all
}

/// Returns only the assumptions about the volumes, objects and images that the Pods need.
pub fn assumptions_about_objects(branch: &Branch, deployment: &str, language: Language) -> Vec<Assumption> {
    Lister::new(branch, deployment, language).map(|lister| lister.objects()).unwrap_or_default()
}

struct Lister<'a> {
    branch: &'a Branch,
    d: &'a Deployment,
    spec: &'a Value,
    /// The index of the input that gave the Deployment its template.
    rollout: usize,
    language: Language,
}

impl<'a> Lister<'a> {
    fn new(branch: &'a Branch, deployment: &str, language: Language) -> Option<Lister<'a>> {
        let d = branch.cluster().store().deployment(deployment)?;
        Some(Lister { branch, d, spec: d.spec.template.spec.value(), rollout: branch.last_new_template(deployment), language })
    }

    fn objects(&self) -> Vec<Assumption> {
        let needed = Reference::merged(references::of_pod(self.spec));
        let disks = needed.iter().filter_map(|reference| self.disk(reference));
        disks.chain(needed.iter().filter_map(|reference| self.object(reference))).chain(self.images()).collect()
    }

    fn before_rollout(&self, label: String, command: Command) -> Alternative {
        Alternative { label, command, before: self.rollout }
    }

    fn node_count(&self, count: usize) -> String {
        if count == 1 { self.language.word("1 node").to_string() } else { self.language.say("{} nodes", &[&count]) }
    }

    fn nodes(&self) -> Option<Assumption> {
        let (cluster, language) = (self.branch.cluster(), self.language);
        let nodes = Nodes::of(cluster)?;
        let names = cluster.kubelets().node_names();
        let present: Vec<_> = names.iter().filter_map(|name| cluster.store().node(name)).collect();
        let (short, last) = (self.node_count(present.len()), present.last()?);
        let room =
            |capacity: &ResourceList| ["cpu", "memory"].map(|name| capacity.get(name).map(|amount| amount.canonical()).unwrap_or_default());
        let [cpu, memory] = room(&last.capacity);
        let text = match present.iter().all(|node| node.capacity == last.capacity) {
            true => language.say("{}, each with cpu {} and memory {}, and nothing else runs there.", &[&short, &cpu, &memory]),
            false => language.say("{} of different sizes, and nothing else runs there.", &[&short]),
        };
        let extras: Vec<&str> = nodes.extras().into_iter().collect();
        let extras = (!extras.is_empty()).then(|| language.say("They offer {}.", &[&language.list(&extras)]));
        let text = [text].into_iter().chain(extras).collect::<Vec<_>>().join(language.word(" "));
        let describes_nodes =
            |command: &Command| matches!(command, Command::Inject(ScenarioInjection { injection: Injection::Nodes(_), .. }));
        let done = &self.branch.inputs()[..self.branch.moment().inputs];
        let before = done.iter().rposition(|input| describes_nodes(&input.command)).map_or(0, |last| last + 1);
        let fewer =
            (present.len() > 1).then(|| (present.len() - 1, Command::Kubectl(format!("kubectl delete node {}", last.metadata.name))));
        let more = nodes.one_more(&Workload::read(self.spec, 0)).map(|command| (present.len() + 1, command));
        let alternatives =
            fewer.into_iter().chain(more).map(|(count, command)| Alternative { label: self.node_count(count), command, before });
        Some(Assumption { short, text, alternatives: alternatives.collect() })
    }

    fn is_plain_init(&self, container: &Value) -> bool {
        container.text("restartPolicy") != "Always" && self.spec.list("initContainers").iter().any(|init| std::ptr::eq(init, container))
    }

    /// Without probes, it makes no difference when an application answers.
    fn start(&self, container: &Value) -> Option<Assumption> {
        let (name, image, language) = (container.text("name"), container.text("image"), self.language);
        let (behaviour, probes) = (self.branch.cluster().kubelets().image_behaviour(image), Probe::all_of(container));
        let needs = behaviour.ready.as_ref().filter(|_| behaviour.works() && !probes.is_empty())?.longest();
        let (limit, time) =
            (Probe::start_limit(&probes).map(|(probe, limit)| (probe, limit.end)), |time: Duration| duration(time, language));
        let margin = limit.map(|(probe, limit)| match probe {
            ProbeKind::Startup => language.say("If it needs more than {}, the startup probe keeps restarting it.", &[&time(limit)]),
            _ => language.say("If it needs more than {}, the liveness probe keeps restarting it.", &[&time(limit)]),
        });
        let too_slow = limit.map_or(SLOW_START, |(_, limit)| SLOW_START.max(Duration::from_secs((limit.as_secs() / 30 + 2) * 30)));
        let other = if needs < too_slow { too_slow } else { Duration::from_secs(1) };
        let starting = ImageBehaviour { ready: Some(Delay::InTurn(vec![other])), ..behaviour.clone() };
        let mut alternatives = vec![self.before_rollout(language.say("starts after {}", &[&time(other)]), injection(image, &starting))];
        if !behaviour.needs_lock {
            let alone = injection(image, &ImageBehaviour { needs_lock: true, ..behaviour });
            alternatives.push(self.before_rollout(language.word("waits for a leader lock").to_string(), alone));
        }
        let text = [language.say("{} answers its probes within {}.", &[&name, &time(needs)])].into_iter().chain(margin);
        let short = language.say("starts within {}", &[&time(needs)]);
        Some(Assumption { short, text: text.collect::<Vec<_>>().join(language.word(" ")), alternatives })
    }

    fn init_container(&self, container: &Value) -> Option<Assumption> {
        let (name, image, language) = (container.text("name"), container.text("image"), self.language);
        let behaviour = self.branch.cluster().kubelets().image_behaviour(image);
        let takes = self.branch.config().init_containers.filter(|_| behaviour.crash.is_none() && !behaviour.pull_fails)?;
        let failing = injection(image, &ImageBehaviour { crash: Some(takes), exit: Exit::Error, ..behaviour });
        Some(Assumption {
            short: language.word("init containers complete").to_string(),
            text: language.say("The init container {} completes after {}.", &[&name, &duration(takes, language)]),
            alternatives: vec![self.before_rollout(language.word("it fails").to_string(), failing)],
        })
    }

    fn disk(&self, reference: &Reference) -> Option<Assumption> {
        let claim = reference.find(self.branch.cluster().store(), &self.d.metadata.namespace)?;
        (references::has_access_mode(claim, "ReadWriteOnce") && !references::is_shared_claim(claim)).then(|| Assumption {
            short: self.language.word("network disks").to_string(),
            text: self.language.say(
                "The claim {} is bound at once, to a network disk that one node has at a time. If two Pods use it together, it is luck that they share a node.",
                &[&reference.name],
            ),
            alternatives: Vec::new(),
        })
    }

    fn images(&self) -> Option<Assumption> {
        let (cluster, language) = (self.branch.cluster(), self.language);
        let image = &cluster.main_container().of_deployment(self.d)?.image;
        let behaviour = Some(cluster.kubelets().image_behaviour(image)).filter(ImageBehaviour::works)?;
        let failing = injection(image, &ImageBehaviour { pull_fails: true, ..behaviour });
        Some(Assumption {
            short: language.word("images work").to_string(),
            text: language.word("Nodes can get the images, and these run with the given user, commands and memory.").to_string(),
            alternatives: vec![self.before_rollout(language.word("cannot be pulled").to_string(), failing)],
        })
    }

    fn object(&self, reference: &Reference) -> Option<Assumption> {
        let (namespace, language) = (self.d.metadata.namespace.as_str(), self.language);
        let (cluster, info) = (self.branch.cluster(), reference.resource.info());
        let object = reference.find(cluster.store(), namespace).filter(|_| is_stand_in(cluster, reference, namespace))?;
        let place = if info.namespaced { namespace_flag(namespace, cluster.namespace_of_context()) } else { String::new() };
        let kubectl =
            |verb: &str, rest: &str| Command::Kubectl(format!("kubectl {verb} {}/{}{place}{rest}", info.singular, reference.name));
        let mut alternatives = vec![self.before_rollout(language.word("it is missing").to_string(), kubectl("delete", ""))];
        let mut text = language.say("The {} {} exists.", &[&info.kind, &reference.name]);
        if reference.resource == Resource::PersistentVolumeClaims && references::has_access_mode(object, "ReadWriteMany") {
            text = language.say("The claim {} exists, and many nodes can use it at once. Most disks cannot.", &[&reference.name]);
            let command = kubectl("patch", r#" -p '{"spec":{"accessModes":["ReadWriteOnce"]}}'"#);
            let before = self.branch.first_use_of_stand_in(reference, namespace).unwrap_or(self.rollout);
            alternatives.insert(0, Alternative { label: language.word("it is ReadWriteOnce").to_string(), command, before });
        }
        let short = match reference.resource {
            Resource::PersistentVolumeClaims if alternatives.len() > 1 => language.word("claims are ReadWriteMany"),
            _ => language.word("all that it refers to exists"),
        };
        Some(Assumption { short: short.to_string(), text, alternatives })
    }
}

impl Branch {
    /// Returns the index of the input after the one that applies a stand-in.
    fn first_use_of_stand_in(&self, reference: &Reference, namespace: &str) -> Option<usize> {
        let applies = |command: &Command| match command {
            Command::Apply(manifest) => manifest.objects().iter().any(|object| {
                object.resource == Some(reference.resource) && object.name == reference.name && object.namespace == namespace
            }),
            _ => false,
        };
        self.inputs().iter().position(|input| applies(&input.command)).map(|index| index + 1)
    }
}
