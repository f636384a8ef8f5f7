//! Storage, links and files of earlier releases open as the READMEs in `tests/compat` say, however many steps the engine takes.
//!
//! `browser/compat.spec.mjs` opens the same samples in the page.

use crate::files;
use rollscope_playground::branch::Branch;
use rollscope_playground::experiment::{Experiment, Restoring, SavedBranch};
use rollscope_playground::gallery::Example;
use rollscope_playground::lesson::{self, Listed, Player};
use rollscope_playground::link::{decode, decode_lesson, encode};
use rollscope_playground::records::Moment;
use rollscope_playground::scenario::{Scenario, parse};
use rollscope_playground::timed_moment::{TimedMoment, WithinInstant};
use rollscope_playground::view::{SimTime, Snapshot, snapshot};
use rollscope_words::Language;
use serde_json::{Value, json};
use std::collections::BTreeMap;

const CHECKOUT: &str = "Checkout chart";
const BRANCHES: &str = "Branches and failures";
const CATALOG: &str = "Catalog \"v2\" <b>目录</b>";

fn sample(name: &str) -> String {
    files::read(&files::root().join("tests/compat/38878c3").join(name))
}

/// Links are numbered from 1.
fn fragment(number: usize) -> String {
    sample("links.txt").lines().nth(number - 1).expect("there are seven links").trim_start_matches('#').to_string()
}

fn open_link(number: usize, name: &str) -> Branch {
    let scenario = decode(&fragment(number)).expect("the link is intact").into_scenario();
    assert_eq!(scenario.name, name);
    open(scenario)
}

fn stored(name: &str) -> Vec<SavedBranch> {
    let storage: BTreeMap<String, String> = serde_json::from_str(&sample("storage.json")).expect("the storage holds texts");
    let mut entries = storage.values().map(|text| serde_json::from_str::<Value>(text).expect("each entry is JSON"));
    let mut experiment = entries.find(|entry| entry["name"] == name && entry["version"] == 1).expect("the experiment is stored");
    serde_json::from_value(experiment["branches"].take()).expect("the format is still read")
}

fn open(scenario: Scenario) -> Branch {
    replay(Restoring::open(scenario))
}

fn restore(saved: &SavedBranch) -> Branch {
    replay(Restoring::new(std::slice::from_ref(saved), 0, 0).expect("the scenario is valid"))
}

fn replay(mut restoring: Restoring) -> Branch {
    assert!(restoring.run(&mut || true));
    restoring.finish().branch().clone()
}

fn at_end(mut branch: Branch) -> Branch {
    branch.look_ahead(&mut || true);
    branch.seek(branch.end());
    branch
}

fn view(branch: &Branch) -> Snapshot {
    snapshot(branch.cluster(), branch.steps(), Language::En)
}

fn shown(branch: &Branch) -> String {
    let Snapshot { clock, deployments, .. } = view(branch);
    let Some(first) = deployments.first() else { return format!("{clock}, no Deployment") };
    format!("{clock}, {} with {}, {} Pods, {} available", first.key, first.image, first.pods, first.available)
}

#[test]
fn a_chart_opens_between_two_actions() {
    for branch in [restore(&stored(CHECKOUT)[0]), open_link(1, CHECKOUT)] {
        assert_eq!(shown(&branch), "1:00, shop/checkout with registry.example/shop/checkout:1.5.0, 4 Pods, 4 available");
    }
}

#[test]
fn branches_open_with_their_failures() {
    let saved = stored(BRANCHES);
    for branch in [at_end(restore(&saved[0])), open_link(2, BRANCHES)] {
        assert_eq!(shown(&branch), "0:05, default/web with web:2, 8 Pods, 8 available");
    }
    let file = parse(&sample("experiment.yaml"), None).expect("the file is valid");
    for mut branch in [restore(&saved[1]), open_link(3, BRANCHES), open(file)] {
        assert_eq!(shown(&branch), "1:03, default/web with web:2, 8 Pods, 5 available");
        assert!(view(&branch).nodes.iter().filter(|node| node.is_down).map(|node| &node.name).eq(["node-1"]));
        branch.seek(SimTime::from_millis(1_500));
        let sets = view(&branch).deployments.remove(0).replica_sets;
        let first = sets.iter().find(|set| set.image == "web:1").expect("the first ReplicaSet is kept");
        assert!(first.pods.iter().any(|pod| pod.status.contains("ImagePull")), "{:?}", first.pods);
    }
}

#[test]
fn a_rollout_opens_half_way_or_at_its_start() {
    let figure = rollscope_figure::scene::open(decode(&fragment(4)).expect("the link is intact").into_scenario(), "", None);
    for branch in [&restore(&stored(CATALOG)[0]), &open_link(4, CATALOG), figure.branch()] {
        assert_eq!(shown(branch), "0:09, default/catalog with catalog:2, 13 Pods, 8 available");
    }
    let start = open_link(5, CATALOG);
    assert_eq!(shown(&start), "0:00, no Deployment");
    assert_eq!(shown(&at_end(start)), "0:19, default/catalog with catalog:2, 10 Pods, 10 available");
}

#[test]
fn lessons_open() {
    let listed = fragment(6).strip_prefix("lesson/").and_then(Listed::find).expect("the course has the lesson");
    for (text, title, pods) in [
        (files::read(&files::root().join(format!("lessons/{}.md", listed.name))), "Why seven new Pods at once?", 15),
        (decode_lesson(&fragment(7)).expect("the link is intact"), "How many Pods does our shop need during an update?", 3),
    ] {
        let player = Player::new(lesson::parse(&text).expect("the lesson has no mistakes"));
        let deployment = view(player.experiment().branch()).deployments.remove(0);
        assert_eq!((player.title(), deployment.pods, deployment.available), (title, pods, pods));
    }
}

#[test]
fn no_stored_count_moves_the_clock_an_input_or_a_branch_point() {
    for saved in [CHECKOUT, BRANCHES, CATALOG].into_iter().flat_map(stored) {
        let Moment { steps, inputs } = saved.moment.expect("format 1 has counts");
        let original = restore(&saved);
        let with_counts = |steps, inputs| restore(&SavedBranch { moment: Some(Moment { steps, inputs }), ..saved.clone() });
        for steps in (steps - 8..steps + 8).chain([0, steps / 2, usize::MAX]) {
            let branch = with_counts(steps, inputs);
            assert_eq!((branch.now(), branch.moment().inputs, branch.forked_at()), (saved.now, inputs, saved.forked_at), "{steps} steps");
            assert_eq!(branch.inputs(), original.inputs());
        }
        for inputs in [0, inputs - 1, inputs + 1, usize::MAX] {
            assert_eq!(with_counts(steps, inputs).now(), saved.now, "{inputs} inputs");
        }
    }
}

#[test]
fn no_count_moves_the_clock_of_a_link_or_a_figure() {
    for number in 1..=5 {
        let mut scenario = decode(&fragment(number)).expect("the link is intact").into_scenario();
        let at = scenario.view.moment.unwrap_or_default().at;
        for (actions, steps) in [(0, 0), (0, 1), (0, 999), (1, 0), (1, 999), (2, 3), (999, 0)] {
            scenario.view.moment = Some(TimedMoment { at, within: Some(WithinInstant { actions, steps }) });
            let link = decode(&encode(&scenario)).expect("the link is intact").into_scenario();
            let figure = rollscope_figure::scene::open(link.clone(), "", None);
            assert_eq!((open(link).now(), figure.branch().now()), (at, at), "link {number}, {actions} actions, {steps} steps");
        }
    }
}

/// A node that fails after the end starts the node controllers, which add steps as a later release would.
fn with_more_controllers(saved: &SavedBranch) -> SavedBranch {
    let mut scenario: Value = serde_json::from_str(&saved.scenario).expect("stored scenarios are JSON");
    scenario["until"] = json!("2m");
    scenario["steps"].as_array_mut().expect("steps are a list").push(json!({"at": "2m", "inject": {"node": "node-1", "state": "down"}}));
    SavedBranch { scenario: scenario.to_string(), ..saved.clone() }
}

#[test]
fn every_moment_is_restored_also_with_more_controllers() {
    let example = Example::find("update").expect("the scenario is in the gallery").scenario();
    let mut branch = at_end(Experiment::from_scenario(example).branch().clone());
    let after_steps = (0..branch.steps().len()).map(|step| branch.after_step(step));
    let moments: Vec<Moment> = after_steps.chain((0..branch.inputs().len()).filter_map(|input| branch.after_input(input))).collect();
    let mut has_more_steps = false;
    for moment in moments {
        branch.go_to(moment);
        let saved = branch.to_saved("update", "Update.");
        let counted = SavedBranch { within: None, moment: Some(moment), ..saved.clone() };
        for restored in [restore(&saved), restore(&counted)] {
            assert_eq!((restored.now(), restored.moment()), (branch.now(), moment));
        }
        let [later, later_counted] = [saved, counted].map(|saved| restore(&with_more_controllers(&saved)));
        assert_eq!(shown(&later), shown(&branch), "{moment:?}");
        assert_eq!((later_counted.now(), later_counted.moment().inputs), (branch.now(), moment.inputs));
        has_more_steps |= later.moment().steps > moment.steps;
    }
    assert!(has_more_steps);
}
