//! `rollscope svg`: draws an experiment at one moment as an SVG picture.

use crate::input::{parse_time, print, read};
use crate::limits::fail_at;
use crate::link::note_left_out;
use rollscope_cluster::time::SimTime;
use rollscope_figure::comparison::Compared;
use rollscope_figure::film::Film;
use rollscope_figure::scene::{Scene, is_called, open};
use rollscope_figure::style::Theme;
use rollscope_playground::branch::HORIZON;
use rollscope_playground::compare::Runs;
use rollscope_playground::redact::{Masks, redact};
use rollscope_playground::view::clock;
use rollscope_words::Language;
use std::path::Path;
use std::process::ExitCode;

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The scenario file, or a link; `-` is standard input.
    scenario: String,
    /// The moment, such as 1:53. By default, it is that of the link, or else the middle of the last rollout.
    #[arg(long, value_name = "TIME", value_parser = parse_time)]
    at: Option<SimTime>,
    /// Play the rollout again and again. Readers who prefer less motion see only the moment.
    #[arg(long)]
    animate: bool,
    /// The Deployment, if there are several. By default, it is the first one.
    #[arg(long, value_name = "NAME")]
    deployment: Option<String>,
    /// The colours: those of the reader's system, or always the same.
    #[arg(long, value_enum, default_value = "auto")]
    theme: ThemeName,
    /// The language: en or zh-CN.
    #[arg(long, default_value = "en", value_parser = parse_language)]
    lang: Language,
    /// The width in pixels.
    #[arg(long, value_name = "N", default_value_t = 680, value_parser = clap::value_parser!(u32).range(320..=2_000))]
    width: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum ThemeName {
    Auto,
    Light,
    Dark,
}

impl From<ThemeName> for Theme {
    fn from(name: ThemeName) -> Theme {
        match name {
            ThemeName::Auto => Theme::Auto,
            ThemeName::Light => Theme::Light,
            ThemeName::Dark => Theme::Dark,
        }
    }
}

pub(crate) fn svg(arguments: &Arguments) -> Result<ExitCode, String> {
    let source = read(Path::new(&arguments.scenario))?;
    if let Some(runs) = source.comparison()? {
        return draw_comparison(runs, arguments);
    }
    let (scenario, found) = redact(&source.experiment()?.0, Masks::default());
    note_left_out(&found, "");
    let at = arguments.at.map(|at| scenario.time_of(at));
    if let Some(at) = at.filter(|at| *at > scenario.until + HORIZON) {
        return Err(format!("{} is more than an hour after the end of the scenario, {}", clock(at), clock(scenario.until)));
    }
    let name = &arguments.deployment.clone().unwrap_or_else(|| scenario.view.deployment.clone());
    fail_at(&arguments.scenario, scenario.limit_in_advance())?;
    let end = scenario.until.max(at.unwrap_or_default());
    let experiment = open(scenario, name, at);
    fail_at(&arguments.scenario, experiment.branch().limit().filter(|met| met.at <= end))?;
    let scene = Scene::new(experiment.branch(), name, arguments.lang);
    if arguments.deployment.is_some() && !scene.deployment.as_ref().is_some_and(|deployment| is_called(deployment, name)) {
        return Err(format!("there is no Deployment {name} at {}", clock(scene.now)));
    }
    let picture = match arguments.animate {
        true => Film::new(experiment.branch().clone(), name, arguments.lang).draw(arguments.width, arguments.theme.into()),
        false => scene.draw(arguments.width, arguments.theme.into()),
    };
    print(&format!("{picture}\n"))?;
    Ok(ExitCode::SUCCESS)
}

fn draw_comparison(runs: Runs, arguments: &Arguments) -> Result<ExitCode, String> {
    let (mut runs, found) = runs.redact(Masks::default());
    note_left_out(&found, "");
    runs.deployment = arguments.deployment.clone().unwrap_or(runs.deployment);
    runs.scenarios.iter().try_for_each(|scenario| fail_at(&arguments.scenario, scenario.limit_in_advance()))?;
    let comparison = runs.compare().map_err(|error| error.to_string())?;
    if let Some(at) = arguments.at.filter(|at| comparison.within(*at) != *at) {
        let [start, end] = [SimTime::START, SimTime::NEVER].map(|time| clock(comparison.within(time)));
        return Err(format!("{} is outside the comparison, which goes from {start} to {end}", clock(at)));
    }
    let now = arguments.at.or(runs.at).map_or(comparison.middle(), |at| comparison.within(at));
    let (compared, theme) = (Compared { comparison: &comparison, now, language: arguments.lang }, arguments.theme.into());
    let picture = if arguments.animate { compared.draw_film(arguments.width, theme) } else { compared.draw(arguments.width, theme) };
    print(&format!("{picture}\n")).map(|()| ExitCode::SUCCESS)
}

fn parse_language(tag: &str) -> Result<Language, String> {
    Language::from_tag(tag).ok_or_else(|| format!("want one of {}", Language::ALL.map(Language::tag).join(", ")))
}
