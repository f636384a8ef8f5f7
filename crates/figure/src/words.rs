//! The texts of a picture: its title, the sentence below it, and a description for those who cannot see it.

use crate::film::Film;
use crate::scene::Scene;
use crate::text::Run;
use crate::verdict::verdict;
use rollscope_playground::chart::Band;
use rollscope_playground::view::{DeploymentView, PodState, duration, thousands};
use std::time::Duration;

impl Scene {
    /// Returns a title such as `Rolling update of 25 Pods, v2 → v3`.
    pub fn title(&self) -> String {
        let language = self.language;
        let Some(deployment) = &self.deployment else { return language.word("No Deployment yet.").to_string() };
        if deployment.key.is_empty() {
            return language.word("Without a Deployment").to_string();
        }
        let replicas = thousands(deployment.replicas);
        let (old, new) = self.versions(deployment);
        let Some(old) = old else {
            return match deployment.replicas {
                1 => language.say("1 Pod of {}", &[&new]),
                _ => language.say("{} Pods of {}", &[&replicas, &new]),
            };
        };
        match (deployment.floor.is_some(), deployment.replicas) {
            (true, 1) => language.say("Rolling update of 1 Pod, {} → {}", &[&old, &new]),
            (true, _) => language.say("Rolling update of {} Pods, {} → {}", &[&replicas, &old, &new]),
            (false, 1) => language.say("Recreating 1 Pod, {} → {}", &[&old, &new]),
            (false, _) => language.say("Recreating {} Pods, {} → {}", &[&replicas, &old, &new]),
        }
    }

    /// Returns the short names of the ReplicaSets from and to which the last rollout leads. There is no old one if it only creates or scales.
    fn versions(&self, deployment: &DeploymentView) -> (Option<String>, String) {
        let chart = &self.chart;
        let start = chart.starts.iter().copied().rfind(|start| *start <= self.now.millis()).unwrap_or(0);
        let end = chart.completions.iter().copied().find(|completion| *completion > start).unwrap_or(u64::MAX);
        let row_at = |millis: u64| chart.times.partition_point(|&time| time <= millis).saturating_sub(1);
        let (before, after) = (row_at(start.saturating_sub(1)), row_at(end));
        let tag = |band: &Band, row: usize| {
            let shown = deployment.replica_sets.iter().find(|rs| rs.name == band.name);
            shown.map_or_else(|| band.tag(row), |rs| rs.tag.clone())
        };
        let new = deployment.replica_sets.iter().find(|rs| rs.is_new);
        // With Recreate, there is no new ReplicaSet yet while the old Pods terminate.
        let last = chart.bands.iter().max_by_key(|band| band.revisions[after]);
        let old = chart.bands.iter().filter(|band| band.pods[before] > 0).max_by_key(|band| band.pods[before]);
        match (old, new, last) {
            (Some(old), Some(new), _) if old.name != new.name && old.revisions[before] != new.revision as i32 => {
                (Some(tag(old, before)), new.tag.clone())
            }
            (Some(old), _, Some(last)) if old.name != last.name => (Some(tag(old, before)), tag(last, after)),
            _ => (None, new.map(|new| new.tag.clone()).unwrap_or_default()),
        }
    }

    /// Returns what there is to say about this moment, and whether something is wrong. The first part is the most important one.
    pub(crate) fn sentence(&self) -> Vec<Run> {
        let language = self.language;
        let Some(deployment) = &self.deployment else { return Vec::new() };
        let space = || Run::plain(language.word(" "));
        if let Some(stuck) = &deployment.stuck {
            let title = Run { text: stuck.title.clone(), class: "fault b".to_string() };
            return vec![title, space(), Run::plain(&stuck.details)];
        }
        let note = match deployment {
            d if d.key.is_empty() => {
                language.word("No Deployment owns these, so there are no rollouts. A ReplicaSet still maintains its Pods.")
            }
            d if d.terminating_itself => language.word("The Deployment is being deleted, and waits until its ReplicaSets are gone."),
            d if d.paused => language.word("Paused: scaling still works, but a new template waits for kubectl rollout resume."),
            _ => "",
        };
        if !note.is_empty() {
            return vec![Run::plain(deployment.kind.reword(note))];
        }
        let Some(why) = &self.why else { return Vec::new() };
        let (headline, reason) = (why.headline.iter().map(Run::of), why.reason.iter().map(Run::of));
        headline.chain([space()]).chain(reason).collect()
    }

    /// Describes the moment in words, for those who cannot see the picture.
    pub fn description(&self) -> String {
        let Some(deployment) = &self.deployment else { return String::new() };
        let language = self.language;
        let count = |count: u32| match count {
            1 => language.word("1 Pod").to_string(),
            _ => language.say("{} Pods", &[&thousands(count)]),
        };
        let available = language.say("{} available", &[&thousands(deployment.available)]);
        let mut facts = Vec::new();
        for (fact, is_floor) in [(available, true), (count(deployment.pods), false)] {
            let (verdict, _) = verdict(deployment, is_floor, language);
            facts.push(if verdict.is_empty() { fact } else { language.say("{}: {}", &[&fact, &verdict]) });
        }
        for rs in deployment.replica_sets.iter().filter(|rs| !rs.pods.is_empty()) {
            let (pods, available) = (count(rs.pods.len() as u32), language.say("{} available", &[&rs.count(PodState::Available)]));
            let counts = format!("{pods}{}{available}", language.word(", "));
            facts.push(if rs.tag.is_empty() { counts } else { language.say("{}: {}", &[&rs.tag, &counts]) });
        }
        facts.extend(deployment.rows.iter().map(|row| language.say("{}: {}", &[&format!("{} {}", row.number, row.label), &row.verdict])));
        let sentence: String = self.sentence().into_iter().map(|run| run.text).collect();
        let facts: Vec<String> =
            facts.iter().map(|fact| language.say("{}.", &[fact])).chain([sentence]).chain(self.left_out.clone()).collect();
        facts.join(language.word(" ")).trim_end().to_string()
    }
}

impl Film {
    pub(crate) fn title(&self) -> String {
        if self.still.deployment.is_some() { self.still.title() } else { self.end().title() }
    }

    /// Returns what there is to say about the whole rollout.
    pub(crate) fn summary(&self) -> Vec<Run> {
        let (end, language) = (self.end(), self.still.language);
        let available = || self.frames.iter().map(|frame| frame.deployment.available);
        let (first, least) = (available().next().unwrap_or(0), available().min().unwrap_or(0));
        if first == 0 || end.deployment.as_ref().is_none_or(|last| last.stuck.is_some() || last.paused || last.key.is_empty()) {
            return end.sentence();
        }
        let most = self.frames.iter().map(|frame| frame.deployment.pods).max().unwrap_or(0);
        vec![Run::plain(match least {
            0 => language.say("No Pod is available for {}.", &[&duration(self.outage(), language)]),
            _ => language
                .say("Available never falls below {}, and there are never more than {} Pods.", &[&thousands(least), &thousands(most)]),
        })]
    }

    /// Returns how long no Pod is available.
    fn outage(&self) -> Duration {
        let (times, available) = (&self.still.chart.times, &self.still.chart.available);
        let [from, to] = [self.frames.first(), self.frames.last()].map(|frame| frame.map_or(0, |frame| frame.now.millis()));
        let lengths = times.windows(2).zip(available).filter(|(_, available)| **available == 0);
        let within = lengths.map(|(row, _)| row[1].min(to).saturating_sub(row[0].max(from)));
        Duration::from_millis(within.sum())
    }
}

/// Returns the name of a Deployment, with its namespace unless that is `default`.
pub(crate) fn name(deployment: Option<&DeploymentView>) -> String {
    let key = deployment.map_or("", |deployment| &deployment.key);
    key.strip_prefix("default/").unwrap_or(key).to_string()
}
