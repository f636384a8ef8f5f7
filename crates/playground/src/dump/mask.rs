//! Masks the names, images and addresses in a dump and in the steps that follow it.
//!
//! Every word is replaced unless it is one of Kubernetes' own, so a name cannot slip through in a field that nobody thought of. A word gets
//! the same placeholder everywhere, and placeholders sort like their words. So selectors, references and messages still fit together:
//! `web-5d8f` of `web` becomes `x7-x2` of `x7`.

use super::parse_time;
use crate::command::{Command, Input};
use crate::scenario::{FirstView, Scenario, Subject, parse_injection};
use rollscope_api::value::{Data, Value};
use rollscope_api::yaml::parse_documents;
use rollscope_kubectl::Saved;
use std::collections::{BTreeMap, BTreeSet};
use std::net::{Ipv4Addr, Ipv6Addr};

/// The words of Kubernetes' messages, well-known labels and commands, in lower case.
const PUBLIC_WORDS: &str = include_str!("public-words.txt");
/// The members whose values say nothing about their owner.
const PLAIN: &str = "apiVersion kind uid resourceVersion";
/// The members that hold a constant such as `NoSchedule`, besides those whose names end in `Policy` or `Mode`.
const CONSTANTS: &str = "accessModes action add conditionType drop effect fieldPath ipFamilies medium mountPropagation operator phase \
    procMount protocol qosClass reason scheme scopeName scopes sessionAffinity status type whenUnsatisfiable";
/// The members whose keys are chosen by users, and those of them whose values are amounts.
const MAPS: &str = "annotations binaryData data labels matchLabels nodeSelector options selector stringData volumeAttributes";
const AMOUNTS: &str = "allocatable allocatedResources capacity default defaultRequest hard limits max min overhead requests used";
/// Longer numbers may be accounts or build numbers.
const LONGEST_NUMBER: usize = 5;
/// A word of at least this many hexadecimal digits is a digest, whose placeholder has to be one too.
const SHORTEST_DIGEST: usize = 32;

pub(super) fn mask(scenario: &Scenario) -> Scenario {
    let mut masker = Masker { public: PUBLIC_WORDS.split_whitespace().collect(), ..Masker::default() };
    masker.scenario(scenario);
    masker.words.values_mut().zip(1..).for_each(|(number, next)| *number = next);
    masker.scenario(scenario)
}

#[derive(Default)]
struct Masker {
    public: BTreeSet<&'static str>,
    /// The private words and addresses with their numbers, which are 0 until all have been collected.
    words: BTreeMap<String, usize>,
    /// In a command, only words that objects have are replaced. The others belong to kubectl.
    is_in_command: bool,
}

fn is_one_of(list: &str, key: &str) -> bool {
    list.split(' ').any(|listed| listed == key)
}

impl Masker {
    fn scenario(&mut self, scenario: &Scenario) -> Scenario {
        let mut masked = super::with_objects(scenario, &mut |objects| objects.iter_mut().for_each(|object| self.object(object)));
        masked.config.images = scenario.config.images.iter().map(|(name, image)| (self.text(name), image.clone())).collect();
        masked.steps = scenario.steps.iter().map(|input| Input { at: input.at, command: self.step(&input.command) }).collect();
        let mut view = FirstView { deployment: self.text(&scenario.view.deployment), ..masked.view };
        if let Some(Subject::Deployment(key) | Subject::ReplicaSet(key) | Subject::Pod(key) | Subject::Node(key)) = &mut view.object {
            *key = self.command(key);
        }
        Scenario { name: "masked".to_string(), about: "A dump with masked names.".to_string(), view, ..masked }
    }

    fn step(&mut self, command: &Command) -> Command {
        match command {
            Command::Apply(manifest) => {
                let documents = parse_documents(manifest.text()).into_iter().map(|document| {
                    // A mistake stays one, but not its text.
                    let Ok(mut document) = document else { return "[\n".to_string() };
                    self.object(&mut document.value);
                    document.value.to_yaml()
                });
                Command::Apply(documents.collect::<Vec<_>>().join("---\n").into())
            }
            Command::Kubectl(line) => Command::Kubectl(self.command(line)),
            Command::Edit { line, saved } => {
                let mut saved = saved.clone();
                if let Saved::Patch(patch) = &mut saved {
                    self.object(patch);
                }
                Command::Edit { line: self.command(line), saved }
            }
            Command::Inject(inject) => parse_injection(&self.command(&inject.text)).map_or(Command::Interrupt, Command::Inject),
            Command::Interrupt => Command::Interrupt,
        }
    }

    fn object(&mut self, object: &mut Value) {
        let is_secret = object.text("kind") == "Secret";
        for (key, member) in object.as_map_mut().into_iter().flatten() {
            match key.as_str() {
                // The values have to stay base64. They are left out afterwards.
                "data" if is_secret => self.keys(member),
                _ => self.member(key, member),
            }
        }
    }

    fn member(&mut self, key: &str, value: &mut Value) {
        let is_constant = |text: &str| {
            let holds_one = is_one_of(CONSTANTS, key) || key.ends_with("Policy") || key.ends_with("Mode");
            holds_one && text.chars().all(|c| c.is_ascii_alphabetic() || c == '_' || c == '.' && key == "fieldPath")
        };
        match &mut value.data {
            Data::String(text) if is_one_of(PLAIN, key) || is_constant(text) || parse_time(text).is_some() => {}
            Data::String(text) => *text = self.text(text),
            Data::List(items) => items.iter_mut().for_each(|item| self.member(key, item)),
            Data::Map(_) if is_one_of(AMOUNTS, key) => self.keys(value),
            Data::Map(members) if is_one_of(MAPS, key) => {
                members.iter_mut().for_each(|(name, member)| self.member(if member.as_str().is_some() { "" } else { name }, member));
                self.keys(value);
            }
            Data::Map(members) => members.iter_mut().for_each(|(name, member)| self.member(name, member)),
            _ => {}
        }
    }

    fn keys(&mut self, map: &mut Value) {
        if let Some(members) = map.as_map_mut() {
            *members = std::mem::take(members).into_iter().map(|(key, member)| (self.text(&key), member)).collect();
        }
    }

    fn command(&mut self, line: &str) -> String {
        self.is_in_command = true;
        let masked = self.text(line);
        self.is_in_command = false;
        masked
    }

    /// Splits a text into tokens such as `web-1.example.com`, and whatever is between them.
    fn text(&mut self, text: &str) -> String {
        let is_in_token = |c: char| c.is_alphanumeric() || "._-".contains(c);
        let (mut masked, mut rest) = (String::new(), text);
        while let Some(start) = rest.find(is_in_token) {
            masked.push_str(&rest[..start]);
            rest = &rest[start..];
            let address = &rest[..rest.bytes().take(45).take_while(|byte| byte.is_ascii_hexdigit() || *byte == b':').count()];
            if address.len() > 4 && address.parse::<Ipv6Addr>().is_ok() {
                masked.push_str(&self.number_of(address).map_or(address.to_string(), |number| format!("2001:db8::{number:x}")));
                rest = &rest[address.len()..];
                continue;
            }
            let (token, after) = rest.split_at(rest.find(|c| !is_in_token(c)).unwrap_or(rest.len()));
            let is_syntax = token.starts_with('-') || after.starts_with("\":") && token.chars().all(|c| c.is_ascii_alphabetic());
            // A quota's message has amounts such as `memory=1073741824`.
            let is_amount = is_number(token, if masked.ends_with("memory=") { 19 } else { LONGEST_NUMBER });
            if is_amount || self.is_in_command && is_syntax {
                masked.push_str(token)
            } else {
                self.token(token, &mut masked)
            }
            rest = after;
        }
        masked + rest
    }

    fn token(&mut self, token: &str, masked: &mut String) {
        if token.parse::<Ipv4Addr>().is_ok() {
            // The range 198.18.0.0/15 is reserved for tests.
            let address = self.number_of(token).map(|number| Ipv4Addr::from(0xc612_0000 + number as u32).to_string());
            return masked.push_str(address.as_deref().unwrap_or(token));
        }
        let width = self.words.len().to_string().len();
        for part in token.split_inclusive(['.', '_', '-']) {
            let word = part.trim_end_matches(['.', '_', '-']);
            let is_size = word.ends_with('i') && is_number(word, LONGEST_NUMBER);
            let is_public = word.is_empty() || is_size || self.public.contains(word.to_ascii_lowercase().as_str());
            let is_digest = word.len() >= SHORTEST_DIGEST && word.chars().all(|c| c.is_ascii_hexdigit());
            match if is_public { None } else { self.number_of(word) } {
                None => masked.push_str(word),
                Some(number) if is_digest => masked.push_str(&format!("{number:00$}", word.len().min(128))),
                Some(number) => masked.push_str(&format!("x{number:0width$}")),
            }
            masked.push_str(&part[word.len()..]);
        }
    }

    /// Returns `None` for a word that stays.
    fn number_of(&mut self, word: &str) -> Option<usize> {
        match self.words.get(word) {
            None if !self.is_in_command => Some(*self.words.entry(word.to_string()).or_default()),
            number => number.copied(),
        }
    }
}

/// Recognises a count, an amount or a duration with at most so many digits, such as `3`, `1.5Gi` or `5m0s`.
fn is_number(token: &str, most_digits: usize) -> bool {
    let token = token.trim_end_matches('.');
    let digits = token.chars().filter(char::is_ascii_digit).count();
    let is_numeric = token.chars().all(|c| c.is_ascii_digit() || ".hmskKMGTPEi".contains(c)) && token.matches('.').count() <= 1;
    token.starts_with(|c: char| c.is_ascii_digit()) && is_numeric && digits <= most_digits
}
