//! Makes the texts of a snapshot safe to print and to paste into a shell.

use crate::Case;
use rollscope_api::time::Time;
use rollscope_kubectl::single_quoted;
use rollscope_playground::view::{duration, pod_count};
use std::cmp::Ordering;
use std::fmt::Display;
use std::time::Duration;

/// Longer texts are cut off. The scheduler's message about a cluster with many kinds of nodes still fits.
const LONGEST: usize = 700;

/// Returns a text as one line without control characters, which a terminal would obey, and without those that reorder a line.
pub fn plain(text: &str) -> String {
    let replace = |c: char| match c {
        '\n' | '\r' | '\t' | '\u{2028}' | '\u{2029}' => ' ',
        '\u{061c}' | '\u{200e}' | '\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}' => '\u{fffd}',
        _ if c.is_control() => '\u{fffd}',
        _ => c,
    };
    text.chars().map(replace).collect()
}

/// Like [`plain`], for a message or a value of any length.
pub(crate) fn excerpt(text: &str) -> String {
    let text = text.trim();
    text.char_indices().nth(LONGEST).map_or_else(|| plain(text), |(end, _)| plain(&text[..end]) + "…")
}

/// Joins words to a line for a POSIX shell, and quotes those that need it.
pub(crate) fn shell_line(words: &[&str]) -> String {
    let quote = |word: &&str| match !word.is_empty() && word.chars().all(|c| c.is_ascii_alphanumeric() || "-_./=:,@".contains(c)) {
        true => word.to_string(),
        false => single_quoted(&plain(word)),
    };
    words.iter().map(quote).collect::<Vec<_>>().join(" ")
}

impl Case<'_> {
    /// Translates a sentence. Its values may come from the snapshot.
    pub(crate) fn say(self, english: &'static str, values: &[&dyn Display]) -> String {
        plain(&self.language.say(english, values))
    }

    /// Returns a kubectl command in the namespace of the Deployment.
    pub(crate) fn kubectl(self, words: &[&str]) -> String {
        shell_line(&[&["kubectl"], words, &["-n", &self.workload.deployment.metadata.namespace]].concat())
    }

    pub(crate) fn pod_count(self, count: usize) -> String {
        pod_count(count as i64, self.language)
    }

    /// Returns the time between the snapshot and another moment, before or after it: `8 min 16 s`.
    pub(crate) fn distance(self, time: Time) -> String {
        duration(Duration::from_secs(time.0.abs_diff(self.snapshot.now.0)), self.language)
    }

    /// Returns `10:23:31 (in 8 min 16 s)`, in UTC. A time on another day has its date.
    pub(crate) fn when(self, time: Time) -> String {
        let (text, now) = (time.to_string(), self.snapshot.now);
        let (date, clock) = text.trim_end_matches('Z').split_once('T').unwrap_or_default();
        let clock = if now.to_string().starts_with(date) { clock.to_string() } else { format!("{date} {clock}") };
        match time.cmp(&now) {
            Ordering::Less => self.say("{} ({} ago)", &[&clock, &self.distance(time)]),
            Ordering::Equal => self.say("{} (at once)", &[&clock]),
            Ordering::Greater => self.say("{} (in {})", &[&clock, &self.distance(time)]),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_stays_text() {
        assert_eq!(plain("a\u{1b}[2Jb\nc\u{9b}\u{202e}"), "a\u{fffd}[2Jb c\u{fffd}\u{fffd}");
        assert_eq!(shell_line(&["get", "pod/a-1", "$(x); it's", ""]), r"get pod/a-1 '$(x); it'\''s' ''");
    }
}
