//! The arguments of `label`, `annotate`, `set` and `taint`: first the objects, then changes such as `KEY=VALUE` and `KEY-`.

use crate::error::CommandError;
use rollscope_api::value::Value;

/// Splits arguments at the first change. `subject` names the changes in the error about an object that comes after them.
pub(crate) fn split<'a>(
    args: &'a [String],
    subject: &str,
    is_change: fn(&str) -> bool,
) -> Result<(&'a [String], &'a [String]), CommandError> {
    let (objects, changes) = args.split_at(args.iter().take_while(|arg| !is_change(arg)).count());
    match changes.iter().find(|arg| !is_change(arg)) {
        Some(late) => Err(CommandError::new(format!("all resources must be specified before {subject} changes: {late}"))),
        None => Ok((objects, changes)),
    }
}

/// Returns whether an argument is `KEY=VALUE` or `KEY-`, with a key that is not empty.
pub(crate) fn is_assignment(arg: &str) -> bool {
    [arg.find('='), arg.strip_suffix('-').map(str::len)].iter().any(|key_length| *key_length > Some(0))
}

pub(crate) struct Assignments {
    pub(crate) set: Vec<(String, String)>,
    pub(crate) remove: Vec<String>,
}

impl Assignments {
    /// Fails with the first message that `flaw` returns for a word.
    pub(crate) fn parse(words: &[String], flaw: impl Fn(&str) -> Option<String>) -> Result<Assignments, CommandError> {
        let set = words.iter().filter_map(|word| word.split_once('=')).map(|(key, value)| (key.into(), value.into())).collect();
        let remove = words.iter().filter(|word| !word.contains('=')).filter_map(|word| word.strip_suffix('-')).map(String::from).collect();
        words.iter().find_map(|word| flaw(word)).map_or(Ok(Assignments { set, remove }), |message| Err(CommandError::new(message)))
    }

    /// Returns the keys that are both set and removed.
    pub(crate) fn contradictions(&self) -> Vec<&str> {
        self.remove.iter().filter(|key| self.set.iter().any(|(other, _)| other == *key)).map(String::as_str).collect()
    }
}

/// Returns the error for changes that contradict each other.
pub(crate) fn contradiction(subject: &str, keys: &[&str]) -> CommandError {
    let colon = if keys.is_empty() { "" } else { ": " };
    CommandError::new(format!("can not both modify and remove {subject} in the same command{colon}{}", keys.join(", ")))
}

/// Parses labels such as `app=web,tier=front`. Models `generate.ParseLabels`.
pub(crate) fn parse_labels(text: &str) -> Result<Value, CommandError> {
    let mut labels = Value::map([]);
    for label in text.split(',') {
        match label.split('=').collect::<Vec<_>>()[..] {
            ["", _] => return Err(CommandError::new("unexpected empty label key")),
            [key, value] => labels.set(key, Value::from(value)),
            _ => return Err(CommandError::new(format!("unexpected label spec: {label}"))),
        }
    }
    Ok(labels)
}
