//! Comparisons: which change they vary, what their titles say, from when they measure, and what their links and pictures hold.

use rollscope_cluster::time::SimTime;
use rollscope_figure::comparison::Compared;
use rollscope_figure::style::Theme;
use rollscope_playground::command::Command;
use rollscope_playground::compare::{Base, Comparison, Played, Playing, Runs, Stop, Variation, takes_text};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::gallery::Example;
use rollscope_playground::link::{LinkError, decode, decode_comparison, encode_comparison};
use rollscope_playground::manifest::Manifest;
use rollscope_playground::redact::Masks;
use rollscope_playground::scenario::{Scenario, parse};
use rollscope_playground::view::{clock, snapshot};
use rollscope_words::Language;
use std::rc::Rc;

const EN: Language = Language::En;
const STRATEGIES: [&str; 3] = ["maxSurge=25%,maxUnavailable=25%", "maxSurge=5,maxUnavailable=0", "strategy=Recreate"];

fn at(seconds: u64) -> SimTime {
    SimTime::from_millis(seconds * 1_000)
}

fn example(id: &str) -> Scenario {
    Example::find(id).expect("the gallery has this scenario").scenario()
}

/// Four Pods that need 10 s to start, and more steps as pairs of a second and a step.
fn web(steps: &[(u64, &str)]) -> Scenario {
    let steps: String = steps.iter().map(|(at, step)| format!("- at: {at}s\n  {step}\n")).collect();
    let text = format!(
        "scenario: v1\nname: a\nabout: A.\ncluster: {{images: {{'web:2': {{ready: 10s}}, 'web:3': {{ready: 10s}}}}}}\nuntil: 300s\nsteps:\n\
         - at: 0s\n  run: kubectl create deployment web --image=web:1 --replicas=4\n{steps}"
    );
    parse(&text, None).expect("the scenario is valid")
}

fn runs(scenarios: Vec<Scenario>) -> Runs {
    Runs { scenarios, deployment: String::new(), change_at: None, at: None }
}

fn varied(scenario: Scenario, settings: &[&str]) -> Comparison {
    let base = Base::of_scenario(scenario, "").expect("it has a Deployment");
    let vary = |text: &&str| base.vary(&Variation::parse_all(text).expect("they are valid")).expect("the manifest has the place");
    let scenarios = [base.scenario.clone()].into_iter().chain(settings.iter().map(vary)).collect();
    Runs { change_at: Some(base.change_at()), ..runs(scenarios) }.compare().expect("all have the Deployment")
}

/// Returns a line for each run, with its title, its time, its fewest available and its most Pods.
pub(crate) fn summary(comparison: &Comparison) -> Vec<String> {
    let lines = comparison.runs.iter().map(|run| {
        let takes = takes_text(&run.measured).unwrap_or_else(|| "never".into());
        format!("{} | {takes} {} {}", run.title(EN, false).join(", "), run.fewest_available(), run.measured.most_pods)
    });
    lines.collect()
}

fn compared(scenarios: Vec<Scenario>) -> Comparison {
    runs(scenarios).compare().expect("all have the Deployment")
}

#[test]
fn four_strategies_are_titled_by_their_lines_and_the_best_of_each_row_is_marked() {
    let comparison = varied(example("frontend"), &STRATEGIES);
    let expected = [
        "maxSurge: 3, maxUnavailable: 2 | 0:53 23 28",
        "maxSurge: 25%, maxUnavailable: 25% | 0:28 19 32",
        "maxSurge: 5, maxUnavailable: 0 | 0:53 25 30",
        "type: Recreate | 0:16 0 25",
    ];
    assert_eq!(summary(&comparison), expected);
    let best = |comparison: &Comparison, row: usize| comparison.rows(EN)[row].cells.iter().map(|cell| cell.is_best).collect::<Vec<_>>();
    assert_eq!([best(&comparison, 0), best(&comparison, 1)], [[false, false, false, true], [false, false, true, false]]);
    let against: Vec<String> = comparison.against(EN).into_iter().map(|(_, parts)| parts.into_iter().map(|it| it.text).collect()).collect();
    assert_eq!(against[0], "25 s shorter, 4 fewer available, room for 8 more Pods.");
    assert_eq!(against[2], "37 s shorter, none available for 9 s, no extra room.");
    let with_stuck = varied(example("frontend"), &[STRATEGIES[1], "failure=pull"]);
    assert_eq!(best(&with_stuck, 0), [true, true, false], "ties are marked");
    assert_eq!(best(&with_stuck, 2), [true, false, false], "a run that is stuck is never the best");
}

#[test]
fn the_counts_at_the_playhead_are_those_of_the_playground() {
    let comparison = varied(example("frontend-detailed"), &[STRATEGIES[2], "failure=node", "failure=crash"]);
    for run in &comparison.runs {
        let mut experiment = Experiment::from_scenario(run.played.scenario.clone());
        let mut now = comparison.within(SimTime::START);
        while now < comparison.within(SimTime::NEVER) {
            experiment.branch_mut().seek(now);
            let shown = snapshot(experiment.branch().cluster(), &[], EN).deployments.remove(0);
            let counts = Compared { comparison: &comparison, now, language: EN }.counts(run);
            assert_eq!(counts, [shown.available, shown.pods].map(|count| count.to_string()), "{} at {now}", run.letter);
            now = comparison.next(Stop::Event, now);
        }
    }
}

#[test]
fn a_variation_of_a_command_is_in_force_before_the_rollout_begins() {
    let scenario = || web(&[(20, "run: kubectl set image deployment/web web=web:2")]);
    let comparison = varied(scenario(), &["maxSurge=1,maxUnavailable=0", "strategy=Recreate", "maxSurge=4,maxUnavailable=0,ready=30s"]);
    let expected = [
        "maxSurge: 25%, maxUnavailable: 25%, web:2 ready: 10s | 0:20 3 5",
        "maxSurge: 1, maxUnavailable: 0, web:2 ready: 10s | 0:40 4 5",
        "type: Recreate, web:2 ready: 10s | 0:11 0 4",
        "maxSurge: 4, maxUnavailable: 0, web:2 ready: 30s | 0:30 4 8",
    ];
    assert_eq!(summary(&comparison), expected);
    let with_requests = varied(scenario(), &["spec.template.spec.containers[0].resources={requests: {cpu: 1}}"]);
    assert_eq!(with_requests.runs[1].measured.requested_before, [4_000, 0], "the old Pods have a field of the template, too");
}

#[test]
fn a_longer_min_ready_seconds_is_offered_only_as_far_as_the_old_pods_stay_available() {
    let base = Base::of_scenario(example("frontend"), "").expect("it has a Deployment");
    assert!(base.offers().iter().any(|offer| offer.label.to_string() == "minReadySeconds 25"), "the last Pod is ready at 0:03");
    let comparison = varied(example("frontend"), &["minReadySeconds=25", "minReadySeconds=60"]);
    let troubles = comparison.runs.iter().map(|run| (run.fewest_available(), run.troubles(EN, false).concat())).collect::<Vec<_>>();
    let young = "In C, old Pods count as unavailable at first: they have not been ready for minReadySeconds yet.";
    assert_eq!(troubles, [(23, String::new()), (23, String::new()), (0, young.to_string())]);
}

#[test]
fn a_drain_waits_for_the_disruption_budget() {
    let budget = (5, "run: kubectl create pdb web --selector=app=web --min-available=4");
    let comparison = varied(web(&[budget, (20, "run: kubectl set image deployment/web web=web:2")]), &["maxUnavailable=0,failure=drain"]);
    assert_eq!(comparison.runs[1].title(EN, false), ["drain node-1 at 0:20", "maxUnavailable: 0"]);
    assert_eq!((comparison.runs[1].fewest_available(), &comparison.runs[1].refused), (4, &None));
}

#[test]
fn every_offer_for_every_scenario_of_the_gallery_can_be_stored_and_is_accepted() {
    for example in Example::all() {
        let base = Base::of_scenario(example.scenario(), "").unwrap_or_else(|| panic!("{} has no base", example.id));
        let first = Rc::new(Played::of(base.scenario.clone()));
        for offer in base.offers() {
            let scenario = base.vary(&offer.variations).expect("the manifest has the place");
            assert_eq!(parse(&scenario.to_json(), None).as_ref(), Ok(&scenario), "{}: {}", example.id, offer.label);
            if matches!(offer.variations[0], Variation::Field(..)) {
                let both = Comparison::new(&[first.clone(), Rc::new(Played::of(scenario))], &base.deployment, Some(base.change_at()));
                let checked = base.check(&offer.variations, &both.expect("both have the Deployment").runs[1]);
                assert_eq!(checked, Ok(()), "{}: {}", example.id, offer.label);
            }
        }
    }
}

#[test]
fn branches_are_measured_from_the_rollout_in_which_they_part() {
    let (second, third) = ("run: kubectl set image deployment/web web=web:2", "run: kubectl set image deployment/web web=web:3");
    let undone = web(&[(20, second), (100, third), (105, "run: kubectl rollout undo deployment/web")]);
    let comparison = compared(vec![web(&[(20, second), (100, third)]), undone]);
    assert_eq!(comparison.runs.iter().map(|run| run.measured.from).collect::<Vec<_>>(), [at(100); 2]);
    assert_eq!(comparison.runs[1].title(EN, false), ["rollout undo at 1:45", "image: web:2"]);

    let later = compared(vec![web(&[(20, second)]), web(&[(50, second)])]);
    assert_eq!(summary(&later), ["image web:2 at 0:20 | 0:20 3 5", "image web:2 at 0:50 | 0:50 3 5"]);

    let failure = compared(vec![web(&[(20, second)]), web(&[(20, second), (100, "inject: {pods: app=web, count: 1, do: delete}")])]);
    assert_eq!(summary(&failure), ["unchanged | 0:00 4 4", "pods: app=web, count: 1, do: delete at 1:40 | 0:10 3 4"]);
}

#[test]
fn the_page_varies_the_draft_or_else_the_change_that_is_at_hand() {
    let change = |steps: &[(u64, &str)], now: u64, draft: Option<&Manifest>| {
        let mut experiment = Experiment::from_scenario(web(steps));
        experiment.branch_mut().seek(at(now));
        let base = Base::of_next_change(&experiment, "", draft, &web(&[])).expect("there is a Deployment");
        let last = base.scenario.steps.iter().rfind(|input| input.at == base.change_at()).map(|input| input.command.clone());
        let text =
            if let Some(Command::Kubectl(line)) = last { line.rsplit('=').next().unwrap_or_default().to_string() } else { "draft".into() };
        format!("{text} at {}", clock(base.change_at()))
    };
    let update = (20, "run: kubectl set image deployment/web web=web:2");
    assert_eq!(change(&[update], 5, None), "web:2 at 0:20", "it is planned");
    assert_eq!(change(&[update], 25, None), "web:2 at 0:20", "it is under way");
    assert_eq!(change(&[update], 90, None), "web:2 at 0:20", "it was the last thing to happen");
    assert_eq!(change(&[update, (80, "run: kubectl scale deployment/web --replicas=8")], 100, None), "web:4 at 2:00", "30 s after its end");
    assert_eq!(change(&[], 0, None), "web:4 at 0:31", "the first Pods come up first");
    let draft = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},\n \
                 template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: 'web:9'}]}}}}";
    assert_eq!(change(&[update], 90, Some(&format!("---\n{draft}").into())), "draft at 1:30");
    assert!(Base::of_next_change(&Experiment::new(Default::default()), "", None, &web(&[])).is_none());
}

#[test]
fn a_rollout_of_several_hours_is_played_to_its_end_in_small_steps() {
    let base = Base::of_scenario(web(&[]), "web").expect("it has the Deployment");
    let variations = Variation::parse_all("maxSurge=1,maxUnavailable=0,ready=50m").expect("they are valid");
    let mut playing = Playing::new(base.vary(&variations).expect("there is no manifest"));
    let in_steps = |_| {
        let mut left = 3_i32;
        playing.run(&mut || {
            left -= 1;
            left >= 0
        })
    };
    let played = (0..10_000).find_map(in_steps).expect("it gets on with three steps at a time");
    let measured = played.measure(&base.deployment, base.change_at()).expect("it has the Deployment");
    assert_eq!(takes_text(&measured).as_deref(), Some("3:20:00"));
}

#[test]
fn a_link_holds_all_runs_and_damage_is_noticed() {
    let stored = varied(example("frontend"), &STRATEGIES).to_runs(Some(at(40)));
    let link = encode_comparison(&stored);
    assert!(link.len() < 500, "{} characters", link.len());
    assert_eq!(decode_comparison(&link), Some(Ok(stored)));
    assert!(matches!(decode(&link[..link.len() - 1]), Err(LinkError::CutOff { .. })));
    assert_eq!(decode(&link.replacen("c1:", "c2:", 1)), Err(LinkError::Changed));
    assert_eq!(decode_comparison("course/short"), None);
}

#[test]
fn links_leave_out_secrets_and_pictures_also_the_values_of_variables() {
    let secret = (5, "run: kubectl create secret generic db --from-literal=password=hunter2-secret");
    let scenarios = vec![
        web(&[secret, (20, "run: kubectl set env deployment/web LEVEL=chatty")]),
        web(&[(20, "run: kubectl set env deployment/web LEVEL=hunter2-secret")]),
    ];
    let comparison = compared(scenarios);
    assert!(comparison.runs[0].title(EN, false).contains(&"env.LEVEL.value: chatty".to_string()));
    let (stored, found) = comparison.to_runs(None).redact(Masks::default());
    assert_eq!(found.readable_keys(), ["password"]);
    assert!(stored.scenarios.iter().all(|scenario| !scenario.to_json().contains("hunter2")), "a Secret of one run is left out of all");
    let compared = Compared { comparison: &comparison, now: at(21), language: EN };
    for picture in [compared.draw(680, Theme::Auto), compared.draw_film(320, Theme::Dark)].map(|picture| picture.to_string()) {
        assert!(picture.contains("env.LEVEL.value: …") && !picture.contains("hunter2") && !picture.contains("chatty"));
    }
}
