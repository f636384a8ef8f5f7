//! Redacts the words of one command. Commands that fail are passed on too, so this goes by the places of words and accepts any flag.

use super::files::{Destination, file_name};
use super::object::Target;
use super::{Redactor, UNKNOWN_KEY, manifest};
use crate::shell::{Part, first_line};
use rollscope_kubectl::single_quoted;

/// The flags that matter here and whose value may be the next word.
const FLAGS_WITH_VALUE: &str = "-n --namespace -o --output -l --selector -f --filename -c --containers -e --env -p --patch --overrides \
    --type --context --from-literal --from-file --from-env-file --patch-file --key --token --password --docker-password";
/// The flags whose values are names, images, labels or settings.
const HARMLESS_FLAGS: &str = "-n --namespace -o --output -l --selector -f --filename -c --containers --type --context --dry-run --image \
    --labels --validate --save-config --field-manager --append-hash --from-file --from-env-file --patch-file";

/// A word of a command, in two parts.
struct Argument<'t> {
    /// The flag that the value belongs to. Empty for a positional argument, and `--` for all words after that.
    flag: &'t str,
    /// The part of the word before the value, such as `--patch=`.
    head: &'t str,
    value: &'t str,
    /// The number of positional arguments before it, without `kubectl`.
    place: usize,
}

/// The meaning of a command as far as it matters here.
struct Call<'t> {
    is_kubectl: bool,
    /// The first two positional arguments, such as `set` and `env`, or `patch` and `secret`.
    verb: (&'t str, &'t str),
    target: Target,
    /// The place of the name of the object.
    name_place: usize,
}

impl Redactor {
    /// Returns the new text of each word, or `None` if it stays. `end` is where the command's output ends.
    pub(super) fn words(&mut self, part: &Part, end: &Destination) -> Vec<Option<String>> {
        let call = self.call(part);
        let redact = |argument: &Argument| {
            let value = self.argument(&call, argument, end);
            (value != argument.value).then(|| quote(&format!("{}{value}", argument.head)))
        };
        arguments(part).iter().map(redact).collect()
    }

    /// Notes which files a command reads, and returns where its standard input goes.
    pub(super) fn follow_input(&mut self, part: &Part, output: &Destination) -> Destination {
        let call = self.call(part);
        let is_filter = !call.is_kubectl && !call.writes_secret();
        let mut input = if is_filter { output.clone() } else { Destination::Elsewhere };
        for Argument { flag, value, place, .. } in arguments(part).into_iter().filter(|argument| !argument.value.is_empty()) {
            let destination = match flag {
                _ if is_filter && place > 0 && !call.prints_arguments() => output.clone(),
                "--from-file" | "--from-env-file" | "--patch-file" | "--key" if call.writes_secret() => Destination::Secret,
                "--from-file" | "--from-env-file" if call.target == (Target::ConfigMap { has_variables: true }) => Destination::Variables,
                "" | "-e" | "--env" if call.verb == ("set", "env") && value == "-" => Destination::Variables,
                "-f" | "--filename" | "--from-file" | "--from-env-file" | "--patch-file" => Destination::Elsewhere,
                _ => continue,
            };
            if matches!(file_name(value), "-" | "stdin") { input = destination } else { self.files.read(value, destination) }
        }
        if let Some(path) = &part.read {
            self.files.read(path, input.clone());
        }
        input
    }

    /// Redacts lines of the form `NAME=value`.
    pub(super) fn variable_lines(&mut self, text: &str) -> String {
        let redact = |line: &str| match line.trim_start().chars().next() {
            None | Some('#') => self.text(line),
            Some(_) => self.assignment(line, Redactor::variable),
        };
        text.split('\n').map(redact).collect::<Vec<_>>().join("\n")
    }

    /// Returns whether a command creates or patches a Secret.
    pub(super) fn writes_secret(&self, part: &Part) -> bool {
        self.call(part).writes_secret()
    }

    pub(super) fn target_of(&self, line: &str) -> Target {
        first_line(line).and_then(|(parts, _)| Some(self.call(parts.first()?).target)).unwrap_or(Target::Unknown)
    }

    fn call<'t>(&self, part: &'t Part) -> Call<'t> {
        let arguments = arguments(part);
        let positional = |place: usize| {
            let argument = arguments.iter().rfind(|argument| argument.flag.is_empty() && argument.place == place);
            argument.map_or("", |argument| argument.value)
        };
        let verb = (positional(0), positional(1));
        let (kind, name, name_place) = match verb.1.split_once('/') {
            Some((kind, name)) => (kind, name, 1),
            // `create secret generic NAME`
            None if verb.0 != "patch" && verb.1.starts_with("secret") => (verb.1, "", 3),
            None => (verb.1, positional(2), 2),
        };
        Call { is_kubectl: program(part).is_some(), verb, target: self.target(kind, name), name_place }
    }

    /// Returns the value of an argument as it is passed on.
    fn argument(&mut self, call: &Call, argument: &Argument, end: &Destination) -> String {
        let Argument { flag, head, value, place } = *argument;
        let is_stray = match flag {
            "" => place > call.name_place || value.contains('='),
            // With only one dash, `-from-literal=a=b` is read as `-f`.
            _ => !has(HARMLESS_FLAGS, flag) || head == flag && value.contains('='),
        };
        let is_printed = call.prints_arguments() && place > 0;
        self.placeholders.keep_word(head);
        match (flag, call.target) {
            _ if value.is_empty() => String::new(),
            ("--from-literal", Target::ConfigMap { has_variables: true }) => self.assignment(value, Redactor::variable),
            ("--from-literal", Target::ConfigMap { .. }) => self.assignment(value, |redactor, _, value| redactor.text(value)),
            ("--from-literal", _) => self.assignment(value, Redactor::secret),
            ("--token" | "--password" | "--docker-password", _) => self.secret(flag, value),
            ("-p" | "--patch" | "--overrides", target) => self.patch_text(value, target),
            ("-e" | "--env", _) if call.is_kubectl && value.contains('=') => self.assignment(value, Redactor::variable),
            ("", _) if call.verb == ("set", "env") && value.contains('=') => self.assignment(value, Redactor::variable),
            // A mistyped flag, or the rest of a value with spaces and without quotes.
            _ if call.writes_secret() && is_stray => self.assignment(value, Redactor::secret),
            _ if is_printed && *end == Destination::Secret && !manifest::has_secret(value) => {
                self.note_secret_file(value);
                self.secret(UNKNOWN_KEY, value)
            }
            _ if is_printed && *end == Destination::Variables => self.variable_lines(value),
            ("", _) if call.verb.0 == "annotate" && value.contains('=') => {
                self.assignment(value, |redactor, _, value| redactor.text(value))
            }
            _ => {
                if call.is_kubectl && (flag.is_empty() || has(HARMLESS_FLAGS, flag)) {
                    self.placeholders.keep_word(value);
                }
                self.text(value)
            }
        }
    }

    /// Hides the copies of a file that ends in a Secret, and those of the values in its lines `KEY=VALUE`.
    pub(super) fn note_secret_file(&mut self, text: &str) {
        let values = text.lines().filter_map(|line| Some(line.split_once('=')?.1));
        if self.masks.secrets {
            values.chain([text]).for_each(|value| self.placeholders.hide_copies_of(value));
        }
    }

    /// Redacts the value in `KEY=VALUE`, or the whole text if it has no key.
    fn assignment(&mut self, text: &str, redact: fn(&mut Redactor, &str, &str) -> String) -> String {
        // The `=` at the end of base64 does not follow a key.
        match text.split_once('=').filter(|(_, value)| !value.trim_matches('=').is_empty()) {
            Some((key, value)) => format!("{key}={}", redact(self, key, value)),
            None if text.ends_with('=') && !text.ends_with("==") => text.to_string(),
            None => redact(self, UNKNOWN_KEY, text),
        }
    }
}

impl Call<'_> {
    fn prints_arguments(&self) -> bool {
        matches!(self.verb.0, "echo" | "printf")
    }

    fn writes_secret(&self) -> bool {
        self.target == Target::Secret && matches!(self.verb.0, "create" | "patch")
    }
}

/// Writes a word so that a shell reads it as one.
fn quote(word: &str) -> String {
    let is_plain = !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_=./:,@+".contains(c));
    if is_plain { word.to_string() } else { single_quoted(word) }
}

/// Returns the index of `kubectl`, which may follow a prompt or `watch`.
fn program(part: &Part) -> Option<usize> {
    part.words.iter().position(|(word, _)| matches!(word.as_str(), "kubectl" | "k"))
}

fn has(flags: &str, flag: &str) -> bool {
    flags.split(' ').any(|other| other == flag)
}

/// Returns one argument for each word.
fn arguments(part: &Part) -> Vec<Argument<'_>> {
    let start = program(part).map_or(0, |index| index + 1);
    let (mut arguments, mut pending, mut place) = (Vec::new(), "", 0);
    for (index, word) in part.words.iter().map(|(word, _)| word.as_str()).enumerate() {
        let (flag, head_length) = match word.find('=') {
            _ if index < start => (word, word.len()),
            _ if !pending.is_empty() => (pending, 0),
            _ if !word.starts_with('-') || word == "-" => ("", 0),
            Some(end) if word.starts_with("--") || end == 2 => (&word[..end], end + 1),
            // A short flag, and its value without a space.
            _ if word.get(..2).is_some_and(|flag| has(FLAGS_WITH_VALUE, flag)) => (&word[..2], 2),
            Some(end) => (&word[..end], end + 1),
            None => (word, word.len()),
        };
        arguments.push(Argument { flag, head: &word[..head_length], value: &word[head_length..], place });
        place += usize::from(flag.is_empty());
        let takes_next = index >= start && flag == word && has(FLAGS_WITH_VALUE, flag);
        pending = if flag == "--" || takes_next { flag } else { "" };
    }
    arguments
}
