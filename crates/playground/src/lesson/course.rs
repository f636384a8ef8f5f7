//! The course: the lessons in `lessons/`, in the order in which to take them.

use rollscope_words::key;

/// A part of the course. Its title is a key of the translations.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Part {
    pub title: &'static str,
    pub lessons: &'static [Listed],
}

/// A lesson in the list, which the page shows before it loads any file.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Listed {
    /// Name of the file, without `.md`. It is also the name in addresses: `#lesson/why-seven`.
    pub name: &'static str,
    /// The title in English, which is also the key of its translation.
    pub title: &'static str,
    pub minutes: u32,
}

pub static COURSE: [Part; 7] = [
    Part {
        title: key("Basics"),
        lessons: &[
            Listed { name: "container-pod-deployment", title: key("What are a Pod and a Deployment?"), minutes: 5 },
            Listed { name: "delete-a-pod", title: key("I deleted a Pod. Why is it back?"), minutes: 3 },
            Listed { name: "scale", title: key("How do I run more Pods, or fewer?"), minutes: 3 },
            Listed { name: "labels-and-selectors", title: key("How does a Deployment know its Pods?"), minutes: 4 },
            Listed { name: "a-service", title: key("Pods come and go. How do requests find them?"), minutes: 5 },
        ],
    },
    Part {
        title: key("How an update works"),
        lessons: &[
            Listed { name: "replicasets", title: key("Why is there a ReplicaSet between the Deployment and its Pods?"), minutes: 4 },
            Listed { name: "what-starts-a-rollout", title: key("The configuration has changed. Why does nothing happen?"), minutes: 4 },
            Listed { name: "one-more-or-one-less", title: key("Does an update add a Pod first, or remove one?"), minutes: 4 },
            Listed { name: "one-replica", title: key("Is there an outage if I have only one Pod?"), minutes: 4 },
            Listed { name: "both-zero", title: key("Not one Pod more, not one less: can an update begin at all?"), minutes: 4 },
            Listed { name: "why-seven", title: key("Why seven new Pods at once?"), minutes: 4 },
            Listed { name: "min-ready-seconds", title: key("When does a new Pod get requests, and when does an old one go?"), minutes: 5 },
        ],
    },
    Part {
        title: key("Health and traffic"),
        lessons: &[
            Listed { name: "readiness", title: key("The Pod is running. Why do its requests fail?"), minutes: 5 },
            Listed { name: "liveness-and-startup", title: key("Why is a healthy container restarted again and again?"), minutes: 6 },
            Listed { name: "pre-stop", title: key("Every Pod was ready. Why did the update lose requests?"), minutes: 6 },
            Listed { name: "canary", title: key("How do I try a new version on a few requests?"), minutes: 5 },
            Listed { name: "blue-green", title: key("How do I switch all requests at once?"), minutes: 5 },
            Listed { name: "volume-held", title: key("Why can't the new Pod get its volume?"), minutes: 5 },
            Listed {
                name: "pending-with-max-surge-zero",
                title: key("maxSurge is 0. Why is there an extra Pod, and why is it Pending?"),
                minutes: 5,
            },
            Listed { name: "anti-affinity", title: key("One Pod per node. Why does the update never start?"), minutes: 4 },
            Listed { name: "budget-and-rollout", title: key("Does a disruption budget protect a rolling update?"), minutes: 5 },
            Listed { name: "apply-resets-replicas", title: key("The autoscaler had eight Pods. Why did apply remove six?"), minutes: 6 },
            Listed { name: "autoscaler-escalates", title: key("The load is the same. Why does an update add so many Pods?"), minutes: 6 },
        ],
    },
    Part {
        title: key("What can go wrong"),
        lessons: &[
            Listed { name: "bad-image", title: key("The image does not exist. When do I hear about it?"), minutes: 5 },
            Listed { name: "no-automatic-rollback", title: key("\"Exceeded its progress deadline\": what now?"), minutes: 4 },
            Listed { name: "crash-after-the-rollout", title: key("All Pods crash. Why does the Deployment report success?"), minutes: 5 },
            Listed { name: "full-quota", title: key("There is room again. Why is the update still stuck?"), minutes: 5 },
            Listed { name: "lost-node", title: key("A node is dead. When are its Pods replaced?"), minutes: 5 },
        ],
    },
    Part {
        title: key("The way back"),
        lessons: &[
            Listed { name: "which-revision", title: key("Which version does undo go back to?"), minutes: 4 },
            Listed { name: "undo-twice", title: key("Undo, and undo again: where am I now?"), minutes: 4 },
            Listed { name: "history-limit", title: key("How far back can I go?"), minutes: 5 },
            Listed { name: "first-design", title: key("How did the first Deployments work?"), minutes: 6 },
        ],
    },
    Part {
        title: key("Several things at once"),
        lessons: &[
            Listed { name: "paused", title: key("Paused: why did only the number of Pods change?"), minutes: 5 },
            Listed { name: "undo-while-paused", title: key("The update is paused, and the new version is wrong. Can I undo?"), minutes: 4 },
            Listed {
                name: "scale-during-a-rollout",
                title: key("I scaled up during an update. Why did the old version get more Pods?"),
                minutes: 4,
            },
            Listed {
                name: "third-version",
                title: key("web:3 arrives while web:2 is still rolling out. What happens to web:2?"),
                minutes: 5,
            },
        ],
    },
    Part {
        title: key("Incidents"),
        lessons: &[
            Listed { name: "incident-1", title: key("Incident 1: Customers still see the old shop"), minutes: 3 },
            Listed { name: "incident-2", title: key("Incident 2: It worked in the test cluster"), minutes: 4 },
            Listed { name: "incident-3", title: key("Incident 3: A Deployment without a single Pod"), minutes: 4 },
            Listed { name: "incident-4", title: key("Incident 4: Every Pod is ready, and nobody gets an answer"), minutes: 4 },
            Listed { name: "incident-5", title: key("Incident 5: The new version restarts again and again"), minutes: 5 },
            Listed { name: "incident-6", title: key("Incident 6: An idle cluster, and the update does not move"), minutes: 5 },
            Listed { name: "incident-7", title: key("Incident 7: A short outage that left no trace"), minutes: 6 },
            Listed { name: "incident-8", title: key("Incident 8: Running for eleven minutes, and never ready"), minutes: 5 },
            Listed { name: "incident-9", title: key("Incident 9: Slow ever since the release"), minutes: 6 },
            Listed { name: "incident-10", title: key("Incident 10: The second attempt fails too"), minutes: 6 },
        ],
    },
];

/// The lessons of a workshop of 45 minutes, for people who know only containers.
pub const SHORT_PATH: [&str; 7] =
    ["container-pod-deployment", "delete-a-pod", "replicasets", "one-more-or-one-less", "bad-image", "incident-1", "incident-2"];

impl Listed {
    /// Iterates over the whole course.
    pub fn all() -> impl Iterator<Item = &'static Listed> {
        COURSE.iter().flat_map(|part| part.lessons)
    }

    pub fn find(name: &str) -> Option<&'static Listed> {
        Listed::all().find(|lesson| lesson.name == name)
    }
}
