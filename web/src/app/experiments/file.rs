//! The branch that is shown, as a scenario for a file, the clipboard or a link.

use crate::app::{App, Message};
use crate::browser::files;
use crate::words::{t, tf};
use rollscope_playground::dump::share;
use rollscope_playground::redact::{Found, Masks};
use rollscope_playground::scenario::{FirstView, Scenario};
use yew::prelude::*;

impl App {
    pub(super) fn save_file(&mut self) {
        let (scenario, found) = self.scenario_for_file(self.share.masks);
        files::download(&format!("{}.yaml", scenario.name), &scenario.to_yaml());
        let secrets = (!found.secret_keys.is_empty()).then(|| t("The values of Secrets are left out.").to_string());
        let left_out: Vec<String> = secrets.into_iter().chain(self.note_on_branches()).collect();
        let saved = t("Saved as a file.").to_string();
        // A message about an earlier file may no longer be true.
        self.messages.status = None;
        if left_out.is_empty() { self.announce_text(saved) } else { self.show_status(saved + t(" ") + &left_out.join(t(" "))) }
    }

    pub(super) fn copy_scenario(&self, ctx: &Context<App>) {
        files::copy(&self.scenario_for_file(self.share.masks).0.to_yaml(), ctx.link().callback(Message::Copied));
    }

    pub(in crate::app) fn report_copied(&mut self, is_copied: bool) {
        let text = if is_copied { "Copied as a scenario." } else { "The browser does not let this page copy. Save it as a file." };
        self.show_status(t(text).to_string());
    }

    /// Says that a scenario has only one branch, if the experiment has more.
    pub(in crate::app) fn note_on_branches(&self) -> Option<String> {
        let (shown, count) = (self.engine.branch().number(), self.engine.experiment().branches().len());
        (count > 1)
            .then(|| tf("A link or a scenario file contains only branch {}. To keep all {}, choose Export everything.", &[&shown, &count]))
    }

    pub(super) fn scenario_for_file(&self, masks: Masks) -> (Scenario, Found) {
        self.scenario(&self.file_name(), masks)
    }

    /// Returns the scenario for a link, which has the name as the user has written it and never the values of Secrets.
    pub(in crate::app) fn scenario_for_link(&self) -> (Scenario, Found) {
        let name = if self.experiments.name.is_empty() { self.file_name() } else { self.experiments.name.clone() };
        self.scenario(&name, Masks { secrets: true, ..self.share.masks })
    }

    /// Returns a scenario that opens at the present moment, with the present view.
    fn scenario(&self, name: &str, masks: Masks) -> (Scenario, Found) {
        let state = &self.experiments;
        let about = match state.example {
            _ if !state.about.is_empty() => state.about.clone(),
            Some(example) => example.about.to_string(),
            None => format!("{}.", state.shown_name()),
        };
        let scenario = self.engine.branch().to_file(name, &about);
        let stage = &self.display.stage;
        let (deployment, object) = (stage.deployment.clone(), self.display.details.clone());
        share(
            &Scenario { view: FirstView { grouping: stage.grouping, deployment, object, ..scenario.view }, ..scenario },
            masks,
            self.share.masks_names,
        )
    }

    pub(in crate::app) fn file_name(&self) -> String {
        let state = &self.experiments;
        if state.name.is_empty() && state.example.is_some() { state.example_id().to_string() } else { file_name(&state.shown_name()) }
    }
}

/// Converts a name to a file name of lower-case letters, digits and dashes.
fn file_name(name: &str) -> String {
    let plain: String = name.chars().map(|c| if c.is_ascii_alphanumeric() { c.to_ascii_lowercase() } else { ' ' }).collect();
    let name = plain.split_whitespace().collect::<Vec<_>>().join("-");
    if name.is_empty() { "experiment".to_string() } else { name }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_convert_to_file_names() {
        assert_eq!(file_name("Frontend, 25 replicas: v2 → v3"), "frontend-25-replicas-v2-v3");
        assert_eq!(file_name("上线"), "experiment");
    }
}
