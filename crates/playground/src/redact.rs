//! Takes the values of Secrets, and on request those of environment variables, out of a scenario or a lesson that is passed on.
//!
//! Keys remain. Equal values get the same placeholder and different values different ones, so each command does what it did before.
//! A first pass finds the values. The second one also replaces their copies, such as a password inside an argument of a container.

mod command;
mod files;
mod lesson;
mod line;
mod manifest;
mod names;
mod object;
mod passwords;
mod placeholders;

use crate::command::{Command, Input};
use crate::dump::with_objects;
use crate::lesson::Course;
use crate::scenario::Scenario;
use files::Files;
pub(crate) use names::follow as follow_hashes;
use placeholders::Placeholders;
use rollscope_kubectl::Saved;
use std::collections::BTreeSet;

/// Texts inside of texts, such as a manifest in an annotation, are read to this depth. Deeper ones are left out.
const MAX_DEPTH: usize = 4;

/// Selects the values that are replaced.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Masks {
    pub secrets: bool,
    pub variables: bool,
}

impl Default for Masks {
    fn default() -> Masks {
        Masks { secrets: true, variables: false }
    }
}

/// The values that a scenario or a lesson has.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Found {
    /// The keys whose values were left out. `…` stands for values without a readable key.
    pub secret_keys: BTreeSet<String>,
    /// Environment variables as `NAME=value`, also if they were masked.
    pub variables: BTreeSet<String>,
}

impl Found {
    /// Returns the keys whose values were left out, as far as they are known.
    pub fn readable_keys(&self) -> Vec<&str> {
        self.secret_keys.iter().map(String::as_str).filter(|key| *key != UNKNOWN_KEY).collect()
    }
}

/// Returns a scenario with placeholders for the selected values.
pub fn redact(scenario: &Scenario, masks: Masks) -> (Scenario, Found) {
    let (mut redacted, found) = redact_all(std::slice::from_ref(scenario), masks);
    (redacted.swap_remove(0), found)
}

/// Redacts scenarios together: a value that is a Secret in one of them is left out of all.
pub(crate) fn redact_all(scenarios: &[Scenario], masks: Masks) -> (Vec<Scenario>, Found) {
    let read = |redactor: &mut Redactor| scenarios.iter().map(|scenario| redactor.scenario(scenario)).collect::<Vec<_>>();
    let (mut redacted, redactor) = Redactor::read_all(masks, &read);
    if redactor.placeholders.may_change_templates {
        scenarios.iter().zip(&mut redacted).for_each(|(original, redacted)| follow_hashes(original, redacted));
    }
    (redacted, redactor.found)
}

/// Returns the text of a lesson or a course with placeholders for the values of Secrets, also in what its commands print.
pub fn redact_lesson(text: &str) -> (String, Found) {
    let mut all = Found::default();
    let course = Course::change_lessons(text, &mut |_, lesson| {
        let (redacted, found) = redact_markdown(lesson);
        all.secret_keys.extend(found.secret_keys);
        all.variables.extend(found.variables);
        redacted
    });
    course.map_or_else(|| redact_markdown(text), |course| (course, all))
}

fn redact_markdown(text: &str) -> (String, Found) {
    let (redacted, redactor) = Redactor::read_all(Masks::default(), &|redactor| redactor.lesson(text));
    (if redacted == text { redacted } else { crate::lesson::run(&redacted, &|_| true).text }, redactor.found)
}

#[derive(Default)]
struct Redactor {
    masks: Masks,
    placeholders: Placeholders,
    /// The names of the ConfigMaps from which containers take variables.
    config_maps: BTreeSet<String>,
    files: Files,
    found: Found,
    /// How many values of Secrets have been replaced.
    replaced: usize,
    depth: usize,
}

impl Redactor {
    fn read_all<T>(masks: Masks, read: &dyn Fn(&mut Redactor) -> T) -> (T, Redactor) {
        let mut redactor = Redactor { masks, ..Redactor::default() };
        read(&mut redactor);
        // Only the later commands that read a file show that it holds a Secret, so the search for values starts over.
        if redactor.files.has_written_any() {
            redactor.files.follow();
            redactor.placeholders = Placeholders::default();
            read(&mut redactor);
            redactor.files.follow();
        }
        redactor.placeholders.look_for_copies();
        redactor.found = Found::default();
        (read(&mut redactor), redactor)
    }

    fn scenario(&mut self, scenario: &Scenario) -> Scenario {
        let dumped = with_objects(scenario, &mut |objects| objects.iter_mut().for_each(|it| self.root(it, object::Target::Unknown, false)));
        let steps = scenario.steps.iter().map(|input| Input { at: input.at, command: self.step(&input.command) }).collect();
        let (name, about) = (self.text(&scenario.name), self.text(&scenario.about));
        Scenario { name, about, steps, ..dumped }
    }

    fn step(&mut self, command: &Command) -> Command {
        match command {
            Command::Apply(manifest) => match self.manifest(manifest.text(), object::Target::Unknown) {
                text if text == manifest.text() => command.clone(),
                text => Command::Apply(text.into()),
            },
            Command::Kubectl(line) => Command::Kubectl(self.script(line)),
            Command::Edit { line, saved } => {
                let mut saved = saved.clone();
                if let Saved::Patch(patch) = &mut saved {
                    self.patch(patch, self.target_of(line));
                }
                Command::Edit { line: self.script(line), saved }
            }
            Command::Inject(_) | Command::Interrupt => command.clone(),
        }
    }

    /// Redacts a text of any kind, which may be a manifest or hold commands.
    fn text(&mut self, text: &str) -> String {
        if text.contains("kubectl ") && !manifest::has_secret(text) {
            self.nested(text, Redactor::script)
        } else if manifest::has_secret(text) || text.trim_start().starts_with('{') && text.contains("\"apiVersion\"") {
            self.nested(text, Redactor::inner_manifest)
        } else {
            self.placeholders.replace_copies(text)
        }
    }

    fn nested(&mut self, text: &str, redact: fn(&mut Redactor, &str) -> String) -> String {
        if self.depth == MAX_DEPTH {
            return self.secret(UNKNOWN_KEY, text);
        }
        self.depth += 1;
        let redacted = redact(self, text);
        self.depth -= 1;
        redacted
    }

    /// Returns the placeholder for a value of a Secret.
    fn secret(&mut self, key: &str, value: &str) -> String {
        let placeholder = self.masks.secrets.then(|| self.placeholders.secret(value.as_bytes())).flatten();
        self.count_secret(key, placeholder).unwrap_or_else(|| value.to_string())
    }

    /// Does the same for a value in base64.
    fn encoded_secret(&mut self, key: &str, value: &str) -> String {
        let placeholder = self.masks.secrets.then(|| self.placeholders.encoded_secret(value)).flatten();
        self.count_secret(key, placeholder).unwrap_or_else(|| value.to_string())
    }

    fn count_secret(&mut self, key: &str, placeholder: Option<String>) -> Option<String> {
        self.placeholders.keep_word(key);
        if placeholder.is_some() {
            self.found.secret_keys.insert(key.to_string());
            self.replaced += 1;
        }
        placeholder
    }

    /// Returns the value of an environment variable as it is passed on.
    fn variable(&mut self, name: &str, value: &str) -> String {
        if value.is_empty() {
            return String::new();
        }
        let unmasked = self.text(value);
        self.found.variables.insert(format!("{name}={unmasked}"));
        if self.masks.variables { self.placeholders.variable(value) } else { unmasked }
    }
}

const UNKNOWN_KEY: &str = "…";
