//! Completion of kubectl commands: any input, and clusters with many Pods.

use proptest::prelude::*;
use rollscope_cluster::cluster::{Cluster, ClusterConfig};
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::{MAX_OPTIONS, Process, arguments, complete, split_words};

fn cluster(replicas: usize) -> Cluster {
    let mut cluster = Cluster::new(&ClusterConfig::default());
    let line = format!("kubectl create deployment web --image=web:1 --replicas={replicas}");
    let process = Process::start(&mut cluster, &line, &arguments(&line).expect("the quotes match"), None);
    assert_eq!(process.exit, Some(0));
    let until = SimTime::from_millis(5_000);
    while cluster.step(until).is_some() {}
    cluster
}

fn small_cluster() -> Cluster {
    thread_local!(static CLUSTER: Cluster = cluster(2));
    CLUSTER.with(Cluster::clone)
}

/// Words and flags that completion knows, so that random lines get far, mixed with special characters.
fn word() -> impl Strategy<Value = String> {
    let known = "kubectl get set image rollout undo deployment/web deploy web pods, -n -o --for= -l --to-revision= main= -- wait events \
                 --field-selector= delete cordon taint nodes scale -c help";
    let known: Vec<&str> = known.split(' ').collect();
    prop_oneof![prop::sample::select(known).prop_map(str::to_string), "[-a-z/=,.:'\"\\\\ \n$#é{}*]{0,6}", ".{0,4}"]
}

proptest! {
    #[test]
    fn completion_works_at_any_position_of_any_line(words in prop::collection::vec(word(), 0..6), position in any::<prop::sample::Index>()) {
        let line = words.join(" ");
        // The caller may also pass a position after the end.
        let cursor = position.index(line.len() + 2);
        let completions = complete(&small_cluster(), &line, cursor);
        prop_assert!(completions.from <= completions.to && completions.to <= line.len());
        prop_assert!(line.is_char_boundary(completions.from) && line.is_char_boundary(completions.to));
        prop_assert!(completions.options.len() <= MAX_OPTIONS);
        for option in &completions.options {
            prop_assert!(split_words(&option.text).is_ok(), "{} has an open quote", option.text);
        }
    }
}

#[test]
fn only_some_of_a_thousand_pods_are_offered() {
    assert_eq!(complete(&cluster(1_000), "get pods ", 9).options.len(), MAX_OPTIONS);
}
