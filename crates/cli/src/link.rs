//! `rollscope link`: prints a link that holds a scenario.

use crate::input::{parse_release, parse_time, print, read};
use crate::limits::fail_at;
use rollscope_api::release::Release;
use rollscope_cluster::time::SimTime;
use rollscope_playground::lesson::Course;
use rollscope_playground::limits::Limits;
use rollscope_playground::link::{encode, encode_lesson};
use rollscope_playground::reader::Content;
use rollscope_playground::redact::{Found, Masks, redact, redact_lesson};
use rollscope_playground::scenario::Scenario;
use std::path::Path;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The scenario file, or a link; `-` is standard input.
    scenario: String,
    /// The moment that the page shows first, such as 1:53 or 500ms. By default that of the file, or else the start.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    at: Option<SimTime>,
    /// The address of the page. Without it, only the part from `#` on is printed, which belongs after the address of any Rollscope page.
    #[arg(long, value_name = "URL", default_value = "")]
    base: String,
    /// The release of Kubernetes, such as 1.33. Without it, the one that the scenario names, or else 1.36.
    #[arg(long, value_parser = parse_release)]
    release: Option<Release>,
    /// Keep the values of Secrets. Whoever has the link can read them.
    #[arg(long)]
    with_secrets: bool,
    /// Replace the values of environment variables too.
    #[arg(long)]
    mask_env: bool,
}

pub(crate) fn link(arguments: &Arguments) -> Result<ExitCode, String> {
    let source = read(Path::new(&arguments.scenario))?;
    let page = arguments.base.split('#').next().unwrap_or_default();
    // A moment, a release and masked variables need the lesson's commands as a scenario.
    let is_markdown = source.content == Content::Lesson && arguments.at.is_none() && arguments.release.is_none() && !arguments.mask_env;
    if is_markdown && Course::is_one(&source.text) {
        return link_markdown(page, source.text, arguments);
    }
    let (mut scenario, _) = source.experiment_in(arguments.release)?;
    if let Some(at) = arguments.at.map(|at| scenario.time_of(at)) {
        scenario.view.moment = Some(at.into());
        scenario.until = scenario.until.max(at);
    }
    check_limits(&arguments.scenario, &scenario)?;
    if is_markdown {
        return link_markdown(page, source.text, arguments);
    }
    let masks = Masks { secrets: !arguments.with_secrets, variables: arguments.mask_env };
    let (scenario, found) = redact(&scenario, masks);
    note_left_out(&found, " --with-secrets keeps them.");
    print(&format!("{page}#{}\n", encode(&scenario)))?;
    Ok(ExitCode::SUCCESS)
}

/// Prints the link to a lesson or a course.
fn link_markdown(page: &str, text: String, arguments: &Arguments) -> Result<ExitCode, String> {
    let (text, found) = if arguments.with_secrets { (text, Found::default()) } else { redact_lesson(&text) };
    note_left_out(&found, " --with-secrets keeps them.");
    print(&format!("{page}#{}\n", encode_lesson(&text))).map(|()| ExitCode::SUCCESS)
}

/// Says on standard error which values of Secrets were left out, if any.
pub(crate) fn note_left_out(found: &Found, advice: &str) {
    if !found.secret_keys.is_empty() {
        let keys = rollscope_explain::plain(&found.readable_keys().join(", "));
        let separator = if keys.is_empty() { "" } else { ": " };
        anstream::eprintln!("The values of Secrets are left out{separator}{keys}.{advice}");
    }
}

/// Fails if nothing could play the link to its end, and warns if only `rollscope run` could.
fn check_limits(source: &str, scenario: &Scenario) -> Result<(), String> {
    fail_at(source, scenario.limit_in_advance())?;
    if let Some(met) = scenario.limit_with(Limits::BROWSER) {
        fail_at(source, scenario.limit_with(Limits::COMMAND_LINE))?;
        anstream::eprintln!("rollscope: `rollscope run` plays this link, but a browser does not. {met}");
    }
    Ok(())
}
