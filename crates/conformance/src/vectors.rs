//! Compares files of test vectors, which contain one JSON object per line.

use super::compare::{Comparison, compare};
use super::{Report, apply, arithmetic, manifests, rules, scaling};
use serde_json::Value;

struct Format {
    /// The name of the file with such lines, which reports use as the kind of a line.
    name: &'static str,
    /// A line has this format if it has all these members.
    has: &'static [&'static str],
    /// Members that are inputs. All others are results.
    given: &'static [&'static str],
    /// Computes the results from a line.
    recompute: fn(&Value) -> Result<Value, String>,
}

/// The first format that matches a line applies, so formats with more members come first.
const FORMATS: &[Format] = &[
    Format { name: "apply", has: &["old", "between", "new"], given: &["old", "between", "new"], recompute: apply::apply },
    Format {
        name: "update_validation",
        has: &["old", "new", "generationBefore"],
        given: &["old", "new"],
        recompute: manifests::update_validation,
    },
    Format { name: "hash_dump", has: &["yaml", "dump"], given: &["yaml"], recompute: manifests::hash_dump },
    Format { name: "hash", has: &["yaml", "collisionCount", "hash"], given: &["yaml", "collisionCount"], recompute: manifests::hash },
    Format { name: "defaulting", has: &["yaml", "apiVersion", "json"], given: &["yaml"], recompute: manifests::defaulting },
    Format { name: "decode", has: &["yaml", "strictStatus", "yamlError"], given: &["yaml"], recompute: manifests::decode },
    Format { name: "validation", has: &["yaml", "errors", "orderVaries"], given: &["yaml"], recompute: manifests::validation },
    Format { name: "warnings", has: &["yaml", "warnings", "kubectl"], given: &["yaml"], recompute: manifests::warnings },
    Format { name: "quantity", has: &["a", "b", "compare"], given: &["a", "b"], recompute: rules::quantities },
    Format { name: "names", has: &["function", "input", "prefix"], given: &["function", "input"], recompute: rules::names },
    Format { name: "function", has: &["function", "input", "output"], given: &["function", "input"], recompute: function },
    Format { name: "int_or_string", has: &["json"], given: &["json", "total"], recompute: rules::int_or_string },
    Format { name: "labels_selectors", has: &["text"], given: &["text"], recompute: rules::selector },
    Format { name: "labels_selectors", has: &["selector"], given: &["selector"], recompute: rules::selector },
    Format { name: "quantity", has: &["input"], given: &["input"], recompute: rules::quantity },
];

/// Recomputes the output of a function. Three files have such lines.
fn function(line: &Value) -> Result<Value, String> {
    let name = line["function"].as_str().unwrap_or_default();
    let recompute = [rules::function, arithmetic::function, scaling::function].into_iter().find_map(|find| find(name));
    let recompute = recompute.ok_or_else(|| format!("no function {name:?} is known"))?;
    Ok(serde_json::json!({"output": recompute(&line["input"])}))
}

/// Compares all lines of a file. Counts lines without a known format as `unknown`.
///
/// Returns `None` for hashes by release, which `compare_hashes` takes.
pub fn compare_vectors(name: &str, text: &str) -> Option<Report> {
    let mut report = Report::default();
    for (number, text) in text.lines().enumerate().filter(|(_, text)| !text.trim().is_empty()) {
        let location = format!("{name}:{}", number + 1);
        match serde_json::from_str::<Value>(text) {
            Ok(line) if line.get("hashes").is_some() => return None,
            Ok(line) => {
                let (kind, comparison) = compare_line(&line);
                let about = line["about"].as_str().map(|about| format!("{location} ({about})")).unwrap_or(location);
                report.count(&kind, &about, comparison);
            }
            Err(error) => {
                let difference = Some(format!("no JSON: {error}"));
                report.count("unknown", &location, Comparison { difference, ..Comparison::default() });
            }
        }
    }
    Some(report)
}

/// Returns the kind of a line and compares its results.
fn compare_line(line: &Value) -> (String, Comparison) {
    let format = FORMATS.iter().find(|format| format.has.iter().all(|key| line.get(key).is_some()));
    let Some(format) = format else {
        return ("unknown".to_string(), Comparison::failed(line, "a line of no known kind".to_string()));
    };
    let name = match format.name {
        "function" => file_of_function(line["function"].as_str().unwrap_or_default()),
        name => name,
    };
    let is_result = |key: &String| key != "about" && !format.given.contains(&key.as_str());
    let members = line.as_object().into_iter().flatten().filter(|(key, _)| is_result(key));
    let results: Value = members.map(|(key, value)| (key.clone(), value.clone())).collect();
    let ours = match (format.recompute)(line) {
        Ok(ours) => ours,
        Err(reason) => return (name.to_string(), Comparison::failed(&results, reason)),
    };
    let comparison = match line["orderVaries"] == true {
        true => compare(&manifests::sort_errors(&results), &manifests::sort_errors(&ours)),
        false => compare(&results, &ours),
    };
    (name.to_string(), comparison)
}

/// Returns the name of the file with the vectors of a function.
fn file_of_function(name: &str) -> &'static str {
    match name {
        _ if rules::function(name).is_some() => "names",
        _ if arithmetic::function(name).is_some() => "arithmetic",
        _ if scaling::function(name).is_some() => "scaling",
        _ => "unknown",
    }
}
