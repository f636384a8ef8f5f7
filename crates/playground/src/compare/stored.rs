//! A comparison as a link holds it: one line of JSON with what is shown, and then one line for each run, which is a scenario file.

use super::{Comparison, LETTERS, Played};
use crate::dump::{narrowed, without_unused_secrets};
use crate::redact::{Found, Masks, redact_all};
use crate::scenario::{
    FirstView, Scenario, ScenarioError, document, fail, format_duration, object, parse, parse_duration, quoted, text_of,
};
use rollscope_api::hint::Hint;
use rollscope_api::value::Value;
use rollscope_cluster::time::SimTime;
use rollscope_words::key;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct Runs {
    /// From one to four.
    pub scenarios: Vec<Scenario>,
    /// A name or a key. Empty for the first Deployment.
    pub deployment: String,
    /// See [`Comparison::new`].
    pub change_at: Option<SimTime>,
    /// The time that is shown first.
    pub at: Option<SimTime>,
}

impl Runs {
    /// Plays all runs at once.
    pub fn compare(&self) -> Result<Comparison, Hint> {
        let played: Vec<Rc<Played>> = self.scenarios.iter().map(|scenario| Rc::new(Played::of(scenario.clone()))).collect();
        Comparison::new(&played, &self.deployment, self.change_at)
    }

    /// Replaces the same value by the same placeholder in all runs, so that they differ where they did before. Of a dump, it keeps
    /// what the Deployment needs.
    pub fn redact(self, masks: Masks) -> (Runs, Found) {
        let narrow = |scenario: &Scenario| {
            let view = FirstView { deployment: self.deployment.clone(), ..scenario.view.clone() };
            narrowed(&Scenario { view, ..scenario.clone() }, false)
        };
        let (scenarios, found) = redact_all(&self.scenarios.iter().map(narrow).collect::<Vec<_>>(), masks);
        let scenarios = scenarios.iter().map(without_unused_secrets).collect();
        (Runs { scenarios, ..self }, found)
    }

    /// Returns the first run, which shows the time and the Deployment of the comparison first.
    pub(crate) fn into_first(mut self) -> Scenario {
        let first = self.scenarios.swap_remove(0);
        let view = FirstView { moment: self.at.map(Into::into), deployment: self.deployment, ..FirstView::default() };
        Scenario { until: first.until.max(self.at.unwrap_or_default()), view, ..first }
    }

    pub(crate) fn to_text(&self) -> String {
        let time = |name: &str, at: Option<SimTime>| {
            at.map_or(String::new(), |at| format!(",\"{name}\":\"{}\"", format_duration(at.since(SimTime::START))))
        };
        let head = format!("{{\"deployment\":{}{}{}}}", quoted(&self.deployment), time("change", self.change_at), time("at", self.at));
        self.scenarios.iter().fold(head, |text, scenario| format!("{text}\n{}", scenario.to_json()))
    }

    pub(crate) fn parse(text: &str) -> Result<Runs, ScenarioError> {
        let lines: Vec<&str> = text.splitn(LETTERS.len() + 2, '\n').collect();
        let head = document(lines[0])?;
        let members = object(&head, &["deployment"], &["change", "at"])?;
        if !(1..=LETTERS.len()).contains(&(lines.len() - 1)) {
            return fail(&head, key("want one to four runs"));
        }
        let time = |value: &Value| match parse_duration(&text_of(value)?) {
            Some(duration) => Ok(SimTime::START + duration),
            None => fail(value, key("want a time such as 90s")),
        };
        Ok(Runs {
            scenarios: lines[1..].iter().map(|line| parse(line, None)).collect::<Result<_, _>>()?,
            deployment: text_of(&members["deployment"])?,
            change_at: members.get("change").map(time).transpose()?,
            at: members.get("at").map(time).transpose()?,
        })
    }
}
