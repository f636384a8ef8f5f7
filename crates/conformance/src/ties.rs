//! Accepts any order among rows with the same sort key. kubectl's sort is not stable, so it leaves their order open.
//!
//! The output need not show the keys, so the command runs again and prints only them.

use rollscope_kubectl::{Process, arguments};
use rollscope_playground::command::Command;
use rollscope_playground::scenario::Scenario;
use rollscope_playground::simulation::Simulation;
use serde_json::Value;

/// Returns the sort key of each object that a scenario's kubectl command prints, or `None` if it does not sort. Commands count from 0.
pub(crate) fn sort_keys(scenario: &Scenario, command_number: usize) -> Option<Vec<String>> {
    let mut commands =
        scenario.steps.iter().enumerate().filter(|(_, step)| !matches!(step.command, Command::Inject(_) | Command::Interrupt));
    let (index, step) = commands.nth(command_number)?;
    let Command::Kubectl(line) = &step.command else { return None };
    let mut args = arguments(line).ok()?;
    let field = sort_field(&args)?.trim_matches(['{', '}', '.']);
    args.push(format!(r#"--output=jsonpath={{range .items[*]}}{{.kind}} {{.{field}}}{{"\n"}}{{end}}"#));
    args.retain(|arg| arg != "--show-labels");
    let mut simulation = Simulation::new(&scenario.config);
    for earlier in &scenario.steps[..index] {
        while simulation.step(earlier.at).is_some() {}
        simulation.run(&earlier.command);
    }
    while simulation.step(step.at).is_some() {}
    let process = Process::start(&mut simulation.cluster, line, &args, None);
    (process.exit == Some(0)).then(|| process.out.iter().map(|line| line.text.clone()).collect())
}

fn sort_field(args: &[String]) -> Option<&str> {
    let joined = args.iter().rev().find_map(|arg| arg.strip_prefix("--sort-by="));
    let separate = args.windows(2).rfind(|pair| pair[0] == "--sort-by").map(|pair| pair[1].as_str());
    joined.or(separate).or((args.first()? == "events").then_some(".lastTimestamp"))
}

/// Returns a line of a trace with its tied rows in alphabetical order, or `None` if its output does not have one row per key.
pub(crate) fn with_ties_ordered(run: &Value, keys: &[String]) -> Option<Value> {
    let lines: Vec<&str> = run["out"].as_array()?.iter().map(|line| line[1].as_str()).collect::<Option<_>>()?;
    let ordered = order(&lines.join("\n"), keys)?;
    let mut run = run.clone();
    for (line, text) in run["out"].as_array_mut()?.iter_mut().zip(ordered.split('\n')) {
        line[1] = text.into();
    }
    Some(run)
}

fn order(text: &str, keys: &[String]) -> Option<String> {
    // The texts before, between and after the rows: a List in YAML and in JSON, a table with and without a header, and words in one line.
    const LAYOUTS: [(&str, &str, &str); 5] = [
        ("\nitems:\n- ", "\n- ", "\nkind: "),
        ("\"items\": [\n        {", "\n        },\n        {", "\n        }\n    ]"),
        ("\n", "\n", ""),
        ("", "\n", ""),
        ("", " ", ""),
    ];
    LAYOUTS.into_iter().find_map(|(before, between, after)| {
        let (start, end) = (text.find(before)? + before.len(), text.trim_end_matches(between).rfind(after)?);
        let mut rows: Vec<&str> = text.get(start..end)?.split(between).collect();
        let mut rest = &mut rows[..];
        for tied in keys.chunk_by(|a, b| a == b) {
            rest.split_off_mut(..tied.len())?.sort_unstable();
        }
        rest.is_empty().then(|| format!("{}{}{}", &text[..start], rows.join(between), &text[end..]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_rows_with_the_same_key_change_places() {
        let keys = ["1", "1", "2"].map(String::from);
        let json = "{\"items\": [\n        {<\n        },\n        {>\n        },\n        {0\n        }\n    ]}";
        for layout in ["NAME\n<\n>\n0", "<\n>\n0", "< > 0 ", "v1\nitems:\n- <\n  x\n- >\n  x\n- 0\nkind: List", json] {
            let with = |first, second| layout.replace('<', first).replace('>', second);
            assert_eq!(order(&with("b", "a"), &keys), Some(with("a", "b")));
        }
        assert_eq!(order("b\na", &keys), None);
    }
}
