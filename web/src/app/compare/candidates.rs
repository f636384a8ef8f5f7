//! The runs that can be compared: the branches, and variations of the next change. Each is played when it is first needed.

use crate::words::{language, t, tf};
use rollscope_api::hint::Hint;
use rollscope_playground::compare::{Base, Comparison, LETTERS, Offer, Played, Playing, Variation};
use rollscope_playground::experiment::Experiment;
use rollscope_playground::measure::Measurement;
use rollscope_playground::scenario::Scenario;
use rollscope_playground::view::SimTime;
use std::rc::Rc;

pub(super) struct Candidates {
    all: Vec<Candidate>,
    /// Indices in `all`, in the order of the runs' letters.
    pub(super) chosen: Vec<usize>,
    base: Option<Base>,
    /// Has the name and the description for the scenarios of branches.
    like: Scenario,
    /// The time of the change that a link compares.
    change_at: Option<SimTime>,
}

struct Candidate {
    source: Source,
    state: State,
}

pub(super) enum Source {
    /// Its index, and its number if there are several.
    Branch(usize, Option<usize>),
    /// The shown branch with the draft, or with the next version of its image.
    Base,
    Offer(Offer),
}

enum State {
    Waiting,
    Playing(Box<Playing>),
    Played(Rc<Played>, Option<Box<Measurement>>),
    Failed(Hint),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Group {
    Branches,
    Variations,
    /// These are only played once they are chosen.
    Releases,
}

/// A candidate as the list shows it.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Choice {
    pub index: usize,
    pub group: Group,
    pub label: String,
    pub note: &'static str,
    /// Its letter, if it is chosen.
    pub letter: Option<&'static str>,
    /// Four are chosen already, or it is the only one.
    pub is_fixed: bool,
    pub measured: Option<Measurement>,
}

impl Candidates {
    /// `branches` are chosen at first. Without any, it is the run that the variations vary.
    pub(super) fn new(
        experiment: &Experiment,
        like: Scenario,
        base: Option<Base>,
        branches: Vec<usize>,
        change_at: Option<SimTime>,
    ) -> Self {
        let (all, shown) = (experiment.branches(), experiment.branch());
        let mut sources: Vec<Source> =
            all.iter().enumerate().map(|(index, branch)| Source::Branch(index, (all.len() > 1).then(|| branch.number()))).collect();
        let differs = |base: &Base| base.scenario.steps != shown.inputs() || base.scenario.config != *shown.config();
        let mut first = experiment.current();
        if base.as_ref().is_some_and(differs) {
            sources.retain(|_| all.len() > 1);
            first = sources.len();
            sources.push(Source::Base);
        }
        sources.extend(base.iter().flat_map(Base::offers).map(Source::Offer));
        let all = sources.into_iter().map(|source| Candidate { source, state: State::Waiting }).collect();
        Candidates { all, chosen: if branches.is_empty() { vec![first] } else { branches }, base, like, change_at }
    }

    /// Returns whether the choice has changed.
    pub(super) fn toggle(&mut self, index: usize) -> bool {
        let may_change = index < self.all.len() && !self.is_fixed(index);
        match self.chosen.iter().position(|chosen| *chosen == index) {
            _ if !may_change => {}
            Some(place) => _ = self.chosen.remove(place),
            None => self.chosen.push(index),
        }
        may_change
    }

    fn is_fixed(&self, index: usize) -> bool {
        self.chosen.len() == if self.chosen.contains(&index) { 1 } else { LETTERS.len() }
    }

    pub(super) fn source_of_run(&self, run: usize) -> &Source {
        &self.all[self.chosen[run]].source
    }

    /// Plays the chosen runs while `go_on` returns true. Returns whether all are over.
    pub(super) fn play_chosen(&mut self, experiment: &Experiment, go_on: &mut dyn FnMut() -> bool) -> bool {
        self.chosen.clone().into_iter().all(|index| self.play(index, experiment, go_on))
    }

    /// The same for those whose figures the list shows.
    pub(super) fn play_others(&mut self, experiment: &Experiment, go_on: &mut dyn FnMut() -> bool) -> bool {
        (0..self.all.len()).all(|index| self.all[index].source.group() == Group::Releases || self.play(index, experiment, go_on))
    }

    fn play(&mut self, index: usize, experiment: &Experiment, go_on: &mut dyn FnMut() -> bool) -> bool {
        if matches!(self.all[index].state, State::Waiting) && go_on() {
            self.all[index].state =
                self.begin(&self.all[index].source, experiment).map_or_else(State::Failed, |it| State::Playing(it.into()));
        }
        if let State::Playing(playing) = &mut self.all[index].state
            && let Some(played) = playing.run(go_on)
        {
            let measure = |base: &Base| played.measure(&base.deployment, played.start_of_change(&base.deployment, self.change_of(index)));
            let measured = self.base.as_ref().and_then(measure).map(Box::new);
            self.all[index].state = State::Played(Rc::new(played), measured);
        }
        matches!(self.all[index].state, State::Played(..) | State::Failed(_))
    }

    fn begin(&self, source: &Source, experiment: &Experiment) -> Result<Playing, Hint> {
        let vary = |variations: &[Variation]| self.base.as_ref().expect("there are variations only of a base").vary(variations);
        match source {
            Source::Branch(index, _) => {
                let branch = &experiment.branches()[*index];
                Ok(Playing::continuing(branch.played(&self.like.name, &self.like.about), branch.clone()))
            }
            Source::Base => vary(&[]).map(Playing::new),
            Source::Offer(offer) => vary(&offer.variations).map(Playing::new),
        }
    }

    /// Returns the time of the change that a candidate is about, if that is known.
    fn change_of(&self, index: usize) -> Option<SimTime> {
        match self.all[index].source {
            Source::Branch(_, Some(_)) => self.change_at,
            _ => self.base.as_ref().map(Base::change_at),
        }
    }

    /// Call `play_chosen` first: runs that are not over are left out.
    pub(super) fn compare(&self) -> Result<Comparison, Hint> {
        let mut played = Vec::new();
        for &index in &self.chosen {
            match &self.all[index].state {
                State::Played(run, _) => played.push(run.clone()),
                State::Failed(reason) => return Err(reason.clone()),
                State::Waiting | State::Playing(_) => {}
            }
        }
        let change_at = self.chosen.iter().filter_map(|&index| self.change_of(index)).min();
        Comparison::new(&played, self.base.as_ref().map_or("", |base| &base.deployment), change_at)
    }

    pub(super) fn choices(&self) -> Vec<Choice> {
        let choice = |(index, candidate): (usize, &Candidate)| {
            let (label, note) = match &candidate.source {
                Source::Branch(_, Some(number)) => (tf("Branch {}", &[number]), ""),
                Source::Branch(_, None) | Source::Base => (t("The change as it stands").to_string(), ""),
                Source::Offer(offer) => (language().translate(&offer.label), t(offer.note)),
            };
            let letter = self.chosen.iter().position(|chosen| *chosen == index).map(|place| LETTERS[place]);
            let measured = if let State::Played(_, measured) = &candidate.state { measured.as_deref().copied() } else { None };
            Choice { index, group: candidate.source.group(), label, note, letter, is_fixed: self.is_fixed(index), measured }
        };
        self.all.iter().enumerate().map(choice).collect()
    }
}

impl Source {
    fn group(&self) -> Group {
        match self {
            Source::Branch(..) | Source::Base => Group::Branches,
            Source::Offer(offer) if matches!(offer.variations[..], [Variation::Release(_)]) => Group::Releases,
            Source::Offer(_) => Group::Variations,
        }
    }
}
