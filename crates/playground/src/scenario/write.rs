//! Writes scenario files: compact JSON for storage, or readable YAML for users.

use super::cluster::{cluster_json, settings};
use super::dump::{dump_json, objects_text};
use super::{FirstView, Scenario, format_duration, image_text, parse};
use crate::command::{Command, Input};
use rollscope_api::json::write_json_string;
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::Saved;

impl Scenario {
    /// Writes one line of JSON. As JSON is YAML, `parse` can parse it.
    pub fn to_json(&self) -> String {
        let mut out = self.to_json_without_dump();
        if let Some(snapshot) = &self.config.snapshot {
            out.pop();
            out.push_str(&format!(",\"dump\":{}}}", dump_json(snapshot)));
        }
        out
    }

    /// Releases that know no dumps refuse version 2, and still open every other scenario.
    fn version(&self) -> &'static str {
        if self.config.snapshot.is_some() { "v2" } else { "v1" }
    }

    pub(crate) fn to_json_without_dump(&self) -> String {
        let (version, start) = (self.version(), self.config.start());
        let mut out = format!("{{\"scenario\":\"{version}\",\"name\":{},\"about\":{}", quoted(&self.name), quoted(&self.about));
        out.push_str(&format!(",\"cluster\":{},\"steps\":[", cluster_json(&self.config)));
        for (i, input) in self.steps.iter().enumerate() {
            out.push_str(if i > 0 { "," } else { "" });
            write_input(input, start, &mut out);
        }
        out.push_str(&format!("],\"until\":\"{}\"", format_duration(self.until.since(start))));
        if self.view != FirstView::default() {
            out.push_str(&format!(",\"view\":{}", self.view.to_json(start)));
        }
        out + "}"
    }

    /// Writes YAML that is easy to read, with manifests as block scalars. Falls back to JSON if this would not be parsed as the same scenario.
    pub fn to_yaml(&self) -> String {
        let Scenario { name, about, config, steps, until, view } = self;
        let (version, start) = (self.version(), config.start());
        let mut out = format!("scenario: {version}\nname: {}\nabout: {}\ncluster:\n", quoted(name), quoted(about));
        // Words need no quotes in YAML.
        let plain = |value: &String| if value.starts_with('"') && !value.contains('.') { value.replace('"', "") } else { value.clone() };
        settings(config).iter().for_each(|(key, value)| out.push_str(&format!("  {key}: {}\n", plain(value))));
        out.push_str(if config.images.is_empty() { "" } else { "  images:\n" });
        for (name, image) in &config.images {
            out.push_str(&format!("    {}: {}\n", quoted(name), image_text(image)));
        }
        out.push_str(if steps.is_empty() { "steps: []\n" } else { "steps:\n" });
        for input in steps {
            out.push_str(&format!("  - at: {}\n    {}\n", format_duration(input.at.since(start)), command_yaml(&input.command)));
        }
        out.push_str(&format!("until: {}\n", format_duration(until.since(start))));
        if *view != FirstView::default() {
            out.push_str(&format!("view: {}\n", view.to_json(start)));
        }
        if let Some(snapshot) = &config.snapshot {
            out.push_str(&format!("dump:\n  now: \"{}\"\n  objects: {}\n", snapshot.now, block(&objects_text(snapshot))));
        }
        // Only steps say whether nodes can fail, and whether there are addresses and metrics.
        let is_same = parse(&out, None).is_ok_and(|parsed| Scenario { config: config.clone(), ..parsed } == *self);
        if is_same { out } else { self.to_json() + "\n" }
    }
}

fn command_yaml(command: &Command) -> String {
    match command {
        Command::Apply(manifest) => format!("apply: {}", block(manifest.text())),
        Command::Kubectl(line) if line.contains('\n') => format!("run: {}", block(line)),
        Command::Kubectl(line) => format!("run: {}", quoted(line)),
        Command::Edit { line, saved } => format!("run: {}\n    saved: {}", quoted(line), saved_text(saved)),
        Command::Inject(injection) => format!("inject: {}", injection.text),
        Command::Interrupt => "interrupt: true".to_string(),
    }
}

/// Returns a JSON string.
pub(crate) fn quoted(text: &str) -> String {
    let mut out = String::new();
    write_json_string(text, &mut out);
    out
}

/// Writes the result of an editor: a patch, `"unchanged"` or `"empty"`.
fn saved_text(saved: &Saved) -> String {
    match saved {
        Saved::Unchanged => quoted("unchanged"),
        Saved::Empty => quoted("empty"),
        Saved::Patch(patch) => patch.to_json(),
    }
}

/// Returns a literal block scalar, or a JSON string if the text cannot be written as a block.
fn block(text: &str) -> String {
    let body = text.trim_end_matches('\n');
    let is_plain = body.chars().all(|c| c == '\n' || !c.is_control());
    if !is_plain || body.is_empty() || body.starts_with([' ', '\n']) {
        return quoted(text);
    }
    let header = match text.len() - body.len() {
        0 => "|-",
        1 => "|",
        _ => "|+",
    };
    let lines: String = body.lines().map(|line| if line.is_empty() { "\n".to_string() } else { format!("\n      {line}") }).collect();
    // The caller ends the line, which adds the last line end of the text.
    format!("{header}{lines}{}", "\n".repeat((text.len() - body.len()).saturating_sub(1)))
}

fn write_input(input: &Input, start: SimTime, out: &mut String) {
    out.push_str(&format!("{{\"at\":\"{}\",", format_duration(input.at.since(start))));
    match &input.command {
        Command::Apply(manifest) => {
            out.push_str("\"apply\":");
            write_json_string(manifest.text(), out);
        }
        Command::Kubectl(line) => {
            out.push_str("\"run\":");
            write_json_string(line, out);
        }
        Command::Edit { line, saved } => out.push_str(&format!("\"run\":{},\"saved\":{}", quoted(line), saved_text(saved))),
        Command::Inject(injection) => {
            out.push_str("\"inject\":");
            out.push_str(&injection.text);
        }
        Command::Interrupt => out.push_str("\"interrupt\":true"),
    }
    out.push('}');
}
