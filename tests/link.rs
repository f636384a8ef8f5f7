//! Links are short, damage to them is noticed, and links of all releases open.

use crate::files;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::gallery::{Example, LISTED};
use rollscope_playground::link::{Link, LinkError, decode, decode_comparison, encode};
use rollscope_playground::records::Moment;
use rollscope_playground::scenario::{Scenario, parse};
use rollscope_playground::view::{clock, snapshot};
use rollscope_words::Language;

/// Every link begins with this.
const PREFIX: &str = "s1:";

fn scenarios() -> Vec<Scenario> {
    let recorded = files::with_extension("tests/conformance/scenarios", "yaml");
    let recorded = recorded.iter().map(|path| parse(&files::read(path), None).expect("the scenario is valid"));
    Example::all().map(Example::scenario).chain(recorded).collect()
}

#[test]
fn links_hold_a_whole_scenario_and_fit_into_a_chat() {
    let length = |scenario: Scenario| {
        let link = encode(&scenario);
        assert!(link.ends_with(|c: char| c.is_ascii_alphanumeric()), "a chat leaves out the end of {link}");
        assert_eq!(decode(&link), Ok(Link::Scenario(Box::new(scenario))));
        link.len()
    };
    let mut lengths: Vec<usize> = scenarios().into_iter().map(length).collect();
    lengths.sort_unstable();
    let (median, most) = (lengths[lengths.len() / 2], lengths[lengths.len() * 95 / 100]);
    assert!(median <= 320 && most <= 600, "median {median}, 95 % {most}");
}

#[test]
fn every_changed_or_missing_character_is_noticed() {
    for id in ["create", "frontend", "quota"] {
        let link = encode(&Example::find(id).expect("the scenario is in the gallery").scenario());
        for end in 0..link.len() {
            assert!(matches!(decode(&link[..end]), Err(LinkError::CutOff { .. })), "{id}: only {end} characters");
            let (before, after) = (&link[..end], &link[end + 1..]);
            assert!(decode(&format!("{before}{after}")).is_err(), "{id}: without character {end}");
            for other in (' '..='~').chain(['é', '汉']).filter(|other| !link[end..].starts_with(*other)) {
                assert_eq!(decode(&format!("{before}{other}{after}")), Err(LinkError::Changed), "{id}: {other:?} at {end}");
            }
        }
    }
}

#[test]
fn a_link_that_is_cut_off_says_how_much_arrived() {
    let link = encode(&LISTED[0].scenario());
    let cut_off = |end: usize| decode(&link[..end]).expect_err("the end is missing").to_string();
    let sent = link.len();
    assert_eq!(cut_off(100), format!("This link is cut off. 100 of {sent} characters arrived. Copy it again, or ask for the file."));
    assert_eq!(cut_off(PREFIX.len() + 2), "This link is cut off. Copy it again, or ask for the file.");
}

#[test]
fn text_after_a_link_is_ignored() {
    for link in [encode(&LISTED[0].scenario()), "scenario/create".to_string()] {
        for after in [".", ")", "\n", " and more", "&fbclid=1", "…"] {
            assert_eq!(decode(&format!("{link}{after}")), decode(&link), "{link}{after}");
        }
    }
    assert_eq!(decode("scenario/create"), Ok(Link::Example(&LISTED[0])));
    assert_eq!(decode("scenario/creat"), Err(LinkError::NoExample("creat".to_string())));
}

#[test]
fn every_moment_can_be_linked() {
    let example = Example::find("update").expect("the scenario is in the gallery").scenario();
    let mut experiment = Experiment::from_scenario(example.clone());
    experiment.branch_mut().seek(example.until);
    let end = experiment.branch().moment();
    let mut opened = experiment.clone();
    for steps in 0..=end.steps {
        for inputs in 0..=end.inputs {
            experiment.branch_mut().go_to(Moment { steps, inputs });
            let link = decode(&encode(&experiment.branch().to_file("a", "A."))).expect("the link is intact").into_scenario();
            opened.branch_mut().go_to_timed(link.view.moment.expect("the link has a moment"));
            assert_eq!(opened.branch().moment(), experiment.branch().moment(), "{:?}", link.view);
        }
    }
}

/// Returns what a link shows: the view, and all Pods at its moment, or the runs of a comparison.
fn shown(link: &str) -> String {
    if let Some(runs) = decode_comparison(link) {
        let runs = runs.unwrap_or_else(|error| panic!("{link}: {error}"));
        let comparison = runs.compare().expect("its runs have the Deployment");
        let head = format!("{}, at {:?}, from {}\n", runs.deployment, runs.at.map(clock), clock(comparison.from()));
        return head + &crate::compare::summary(&comparison).join("\n") + "\n";
    }
    let scenario = decode(link).unwrap_or_else(|error| panic!("{link}: {error}")).into_scenario();
    let (name, about, view) = (scenario.name.clone(), scenario.about.clone(), scenario.view.clone());
    let mut experiment = Experiment::from_scenario(scenario);
    if let Some(moment) = view.moment {
        experiment.branch_mut().go_to_timed(moment);
    }
    let branch = experiment.branch();
    let (done, all) = (branch.done().count(), branch.inputs().len());
    let mut out = format!("{name}: {about}\nat {}, {done} of {all} steps done\n", clock(branch.now()));
    out += &format!("grouped by {:?}, deployment {:?}, object {:?}\n", view.grouping, view.deployment, view.object);
    for deployment in &snapshot(branch.cluster(), branch.steps(), Language::En).deployments {
        out += &format!("\n{}: {} replicas, {} available\n", deployment.key, deployment.replicas, deployment.available);
        for rs in &deployment.replica_sets {
            out += &format!("  {}, revision {}, {}: {} desired\n", rs.name, rs.revision, rs.image, rs.desired);
            out.extend(rs.pods.iter().map(|pod| format!("    {} {}, {:?}\n", pod.short_name(), pod.status, pod.state)));
        }
    }
    out
}

/// The first line of each file is a link, and the rest is what it shows. `UPDATE=1` never changes the link.
#[test]
fn links_of_all_releases_open() {
    let paths = files::with_extension("tests/links", "txt");
    assert!(paths.len() >= 5, "there are only {} links", paths.len());
    for path in paths {
        let text = files::read(&path);
        let link = text.lines().next().unwrap_or_default();
        let actual = format!("{link}\n\n{}", shown(link.trim_start_matches('#')));
        assert!(files::update(&path, &actual) || text == actual, "{} shows something else:\n{actual}", path.display());
    }
}
