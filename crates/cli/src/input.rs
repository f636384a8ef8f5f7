//! Input and output of the commands.

use rollscope_cluster::time::SimTime;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::link::{Link, decode};
use rollscope_playground::manifest::Manifest;
use rollscope_playground::scenario::{Scenario, parse, parse_duration};
use std::io::{Read, Write};
use std::path::Path;

/// Reads a file; `-` is standard input.
pub(crate) fn read(file: &Path) -> Result<String, String> {
    let mut bytes = Vec::new();
    let read = match file == Path::new("-") {
        true => std::io::stdin().read_to_end(&mut bytes),
        false => std::fs::File::open(file).and_then(|mut file| file.read_to_end(&mut bytes)),
    };
    read.map_err(|error| format!("{}: {error}", file.display()))?;
    // Windows PowerShell writes UTF-16 when output is sent to a file.
    let utf16 = |unit: fn([u8; 2]) -> u16| String::from_utf16(&bytes[2..].as_chunks().0.iter().map(|&pair| unit(pair)).collect::<Vec<_>>());
    let text = match bytes[..] {
        [0xff, 0xfe, ..] => utf16(u16::from_le_bytes).map_err(|error| error.to_string()),
        [0xfe, 0xff, ..] => utf16(u16::from_be_bytes).map_err(|error| error.to_string()),
        _ => String::from_utf8(bytes).map_err(|error| error.to_string()),
    };
    text.map_err(|error| format!("{}: {error}", file.display()))
}

/// Reads a scenario from a file, from standard input or from a link. A file has the name of its scenario.
pub(crate) fn read_scenario(source: &str) -> Result<Scenario, String> {
    read_experiment(source).map(|(scenario, _)| scenario)
}

/// Like `read_scenario`. A plain manifest becomes a scenario that rolls out its Deployments, and comes with the experiment at its end.
pub(crate) fn read_experiment(source: &str) -> Result<(Scenario, Option<Experiment>), String> {
    let file = Path::new(source);
    if let Some(fragment) = fragment(source).filter(|_| !file.exists()) {
        return decode(fragment).map(|link| (Link::into_scenario(link), None)).map_err(|error| error.to_string());
    }
    let (text, stem) = (read(file)?, if source == "-" { None } else { file.file_stem().and_then(|stem| stem.to_str()) });
    let error = match parse(&text, stem) {
        Ok(scenario) => return Ok((scenario, None)),
        Err(error) => format!("{source}:{error}"),
    };
    let manifest = Manifest::from(text);
    if manifest.objects().iter().all(|object| object.kind.is_empty()) {
        return Err(error);
    }
    let experiment = Experiment::rolling_out(&manifest).map_err(|errors| {
        let lines: Vec<String> = errors.iter().map(|(line, error)| format!("{source}:{line}: {error}")).collect();
        lines.join("\n")
    })?;
    let scenario = parse(&experiment.branch().to_scenario("manifest", "Each Deployment comes up, and then gets a new version."), None);
    Ok((scenario.map_err(|error| format!("{source}: {}", error.message))?, Some(experiment)))
}

/// Returns the part of a link after the `#`, and `None` for the name of a file.
fn fragment(source: &str) -> Option<&str> {
    let (address, fragment) = source.split_once('#').unwrap_or((source, ""));
    (address.is_empty() || address.ends_with('/') || address.contains("://")).then_some(fragment)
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
