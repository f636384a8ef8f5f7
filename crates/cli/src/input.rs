//! Input and output of the commands.

use rollscope_api::hint::Hint;
use rollscope_api::limits::MAX_BYTES;
use rollscope_api::release::Release;
use rollscope_cluster::time::SimTime;
use rollscope_manifest::lint::{LintOptions, Severity, find_old_manifest, find_problems_in, find_slip};
use rollscope_manifest::slips::repair;
use rollscope_playground::compare::Runs;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::lesson::{self, Listed};
use rollscope_playground::link::{COMPARISON_PREFIX, LESSON_PREFIX, Link, decode, decode_comparison, decode_lesson};
use rollscope_playground::manifest::Manifest;
use rollscope_playground::reader::{self, Content, Text};
use rollscope_playground::release_change::check_release;
use rollscope_playground::scenario::{Scenario, parse_duration};
use std::io::{Read, Write};
use std::path::Path;

const FETCHES_NOTHING: &str = "Rollscope fetches nothing: download the file first, or pipe it in: curl -L URL | rollscope … -";
pub(crate) const NOT_UTF_8: &str = "this is not UTF-8: save the file with this encoding";

/// A file, standard input, or a link that was given in place of a file.
pub(crate) struct Source {
    /// The start of each message about it.
    pub name: String,
    /// For a link to a lesson, the text of the lesson.
    pub text: String,
    pub damaged_line: Option<usize>,
    pub content: Content,
}

/// Reads and recognises the argument of a command; `-` is standard input.
pub(crate) fn read(file: &Path) -> Result<Source, String> {
    let argument = file.to_string_lossy();
    let (name, Text { text, damaged_line }, content) = match fragment(&argument).filter(|_| !file.exists()) {
        Some(fragment) => {
            let content = if argument.contains('#') { Content::Link(fragment.to_string()) } else { Content::Address };
            ("link".to_string(), Text { text: String::new(), damaged_line: None }, content)
        }
        None => {
            let decoded = read_bytes(file).and_then(|bytes| reader::decode(&bytes).map_err(|reason| reason.to_string()));
            let decoded = decoded.map_err(|reason| format!("{argument}: {reason}"))?;
            let content = reader::recognise(&argument, &decoded.text);
            (argument.to_string(), decoded, content)
        }
    };
    match content {
        Content::Address => Err(format!("{argument}: {FETCHES_NOTHING}")),
        Content::Link(fragment) if fragment.starts_with(LESSON_PREFIX) => {
            Ok(Source { name, text: decode_lesson(&fragment).map_err(|error| error.to_string())?, damaged_line, content: Content::Lesson })
        }
        Content::Link(fragment) if fragment.strip_prefix("lesson/").and_then(Listed::find).is_some() => {
            Err(format!("{name}: this names a lesson of the page: give its file, lessons/{}.md", &fragment["lesson/".len()..]))
        }
        content => Ok(Source { name, text, damaged_line, content }),
    }
}

/// Fails if the argument is the address of a file.
pub(crate) fn refuse_address(file: &Path) -> Result<(), String> {
    let argument = file.to_string_lossy();
    if argument.contains("://") && !file.exists() { Err(format!("{argument}: {FETCHES_NOTHING}")) } else { Ok(()) }
}

/// Stops after the first byte that is too much.
pub(crate) fn read_bytes(file: &Path) -> Result<Vec<u8>, String> {
    let (mut bytes, most) = (Vec::new(), MAX_BYTES as u64 + 1);
    let read = match file == Path::new("-") {
        true => std::io::stdin().take(most).read_to_end(&mut bytes),
        false => std::fs::File::open(file).and_then(|file| file.take(most).read_to_end(&mut bytes)),
    };
    read.map(|_| bytes).map_err(|error| error.to_string())
}

/// Returns the part of a link after the `#`, and `None` for the name of a file.
fn fragment(source: &str) -> Option<&str> {
    let (address, fragment) = source.split_once('#').unwrap_or((source, ""));
    ((address.is_empty() || address.ends_with('/')) && source.contains('#') || address.contains("://")).then_some(fragment)
}

impl Source {
    /// Returns its scenario. A lesson becomes the scenario of its commands. A plain manifest becomes a scenario that rolls out its
    /// Deployments, and comes with the experiment at its end.
    pub(crate) fn experiment(&self) -> Result<(Scenario, Option<Experiment>), String> {
        self.experiment_in(None)
    }

    /// With a release, ignores the one that the source names.
    pub(crate) fn experiment_in(&self, release: Option<Release>) -> Result<(Scenario, Option<Experiment>), String> {
        let name = &self.name;
        let scenario = match (&self.content, self.damaged_line) {
            (Content::Manifest | Content::Dump, _) => {
                return roll_out(self, release.unwrap_or_default()).map(|(scenario, experiment)| (scenario, Some(experiment)));
            }
            (_, Some(line)) => Err(format!("{name}:{line}: {NOT_UTF_8}")),
            (Content::Link(fragment), _) if fragment.starts_with(COMPARISON_PREFIX) => {
                Err(format!("{name}: this is a comparison: use `rollscope compare`"))
            }
            (Content::Link(fragment), _) => decode(fragment).map(Link::into_scenario).map_err(|error| error.to_string()),
            (Content::Lesson, _) if lesson::Course::is_one(&self.text) => Err(format!("{name}: this is a course: name one of its lessons")),
            (Content::Lesson, _) => match lesson::parse(&self.text) {
                Ok(parsed) => Ok(lesson::to_scenario(&parsed)),
                Err(mistakes) => Err(mistakes.iter().map(|mistake| format!("{name}:{mistake}")).collect::<Vec<_>>().join("\n")),
            },
            (Content::Scenario, _) => reader::scenario(&self.text).map_err(|error| format!("{name}:{error}")),
            _ => reader::scenario(&self.text)
                .map_err(|error| format!("{name}:{error}\nhint: this is not a manifest, scenario, lesson or link")),
        };
        let mut scenario = scenario?;
        scenario.config.release =
            check_release(&scenario.config, release.unwrap_or(scenario.config.release)).map_err(|reason| format!("{name}: {reason}"))?;
        Ok((scenario, None))
    }

    /// Returns the runs if it is a link to a comparison.
    pub(crate) fn comparison(&self) -> Result<Option<Runs>, String> {
        let Content::Link(fragment) = &self.content else { return Ok(None) };
        decode_comparison(fragment).transpose().map_err(|error| error.to_string())
    }

    /// Returns which command takes the source, unless it may be a manifest.
    pub(crate) fn other_than_manifest(&self) -> Option<String> {
        let (what, command) = match self.content {
            Content::Scenario => ("scenario", "run"),
            Content::Link(_) => ("link", "run"),
            // Other Markdown gets a hint about its fences.
            Content::Lesson if self.text.contains("console") || !self.text.contains("apiVersion") => ("lesson", "test"),
            _ => return None,
        };
        Some(format!("this is a {what}, not a manifest: use `rollscope {command}`"))
    }

    /// Returns the text, and warns if bytes had to be replaced. kubectl does that without a word.
    pub(crate) fn manifest(&self) -> &str {
        if let Some(line) = self.damaged_line {
            anstream::eprintln!("{}:{line}: warning: this is not UTF-8, so some characters are replaced", self.name);
        }
        &self.text
    }

    /// Prints why the manifest cannot be used, with the real cause if the message hides it.
    pub(crate) fn refuse_manifest(&self, message: &str) {
        match (self.other_than_manifest(), find_slip(&self.text)) {
            (Some(other), _) => anstream::eprintln!("{}: {other}", self.name),
            (None, Some(hint)) => anstream::eprintln!("{}: {message}\nhint: {hint}", self.name),
            (None, None) => anstream::eprintln!("{}: {message}", self.name),
        }
    }
}

fn roll_out(source: &Source, release: Release) -> Result<(Scenario, Experiment), String> {
    let (name, manifest) = (&source.name, Manifest::from(source.manifest()));
    let misread = repair(&source.text).into_iter().flat_map(|repair| repair.slips).filter_map(|slip| Some((slip.warning?, slip)));
    misread.for_each(|(warning, slip)| anstream::eprintln!("{name}:{}: warning: {warning}\nhint: {}", slip.at.line, slip.hint));
    let experiment = Experiment::rolling_out_in(release, &manifest).map_err(|errors| {
        // The linter knows the lines and the causes better, but not the cluster.
        let findings = find_problems_in(release, &source.text, &LintOptions::default()).findings;
        let found = findings.iter().filter(|finding| finding.severity == Severity::Error).map(|finding| {
            let hints: String = finding.hints().map(|hint| format!("\nhint: {hint}")).collect();
            format!("{name}:{}: {}{hints}", finding.at.line.max(1), finding.message)
        });
        let offers = find_old_manifest(release, &source.text).map(|old| crate::convert::offers(old, "run", name).trim_end().to_string());
        let lines = Some(found.chain(offers).collect::<Vec<_>>()).filter(|lines| !lines.is_empty());
        lines.unwrap_or_else(|| errors.iter().map(|(line, error)| format!("{name}:{line}: {error}")).collect()).join("\n")
    })?;
    Ok((experiment.branch().played("manifest", "Each Deployment comes up, and then gets a new version."), experiment))
}

pub(crate) fn parse_release(text: &str) -> Result<Release, String> {
    text.parse().map_err(|unknown: Hint| unknown.to_string())
}

/// Parses a time as the page writes it, `1:53` or `1:02:03`, or a duration as in scenario files, `113s`.
pub(crate) fn parse_time(text: &str) -> Result<SimTime, String> {
    let parts: Vec<&str> = text.split(':').collect();
    let duration = match parts[..] {
        [minutes, seconds] => parse_duration(&format!("{minutes}m{seconds}s")),
        [hours, minutes, seconds] => parse_duration(&format!("{hours}h{minutes}m{seconds}s")),
        _ => parse_duration(text),
    };
    let is_clock = parts.iter().skip(1).all(|part| part.parse().is_ok_and(|number: f64| number < 60.0));
    duration.filter(|_| is_clock).map(|duration| SimTime::START + duration).ok_or_else(|| "want a time such as 1:53 or 113s".to_string())
}

pub(crate) fn print(text: &str) -> Result<(), String> {
    write(text, &mut std::io::stdout().lock())
}

/// Prints on standard output and removes the colours if it is not a terminal.
pub(crate) fn print_coloured(text: &str) -> Result<(), String> {
    write(text, &mut anstream::stdout().lock())
}

/// Ignores a closed pipe, so that `rollscope … | head` succeeds.
fn write(text: &str, out: &mut impl Write) -> Result<(), String> {
    match out.write_all(text.as_bytes()).and_then(|()| out.flush()) {
        Err(error) if error.kind() != std::io::ErrorKind::BrokenPipe => Err(format!("cannot write: {error}")),
        _ => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_are_written_like_on_the_clock_or_in_a_scenario() {
        for (text, milliseconds) in [
            ("1:53", Some(113_000)),
            ("0:00", Some(0)),
            ("0:12.005", Some(12_005)),
            ("1:02:03", Some(3_723_000)),
            ("113s", Some(113_000)),
            ("1:60", None),
            ("1:-1", None),
            ("53", None),
            ("a:1", None),
        ] {
            assert_eq!(parse_time(text).ok(), milliseconds.map(SimTime::from_millis), "{text}");
        }
    }
}
