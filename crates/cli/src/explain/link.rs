//! `rollscope explain --link`: prints a link that opens one Deployment of the dump in the page.

use crate::input::print;
use crate::link::note_left_out;
use rollscope_explain::{Analysis, Verdict, plain};
use rollscope_playground::redact::Masks;
use rollscope_playground::{dump, link, shell};

#[derive(clap::Args)]
pub(super) struct Sharing {
    /// Print a link for the page in place of the answer. It holds what one Deployment needs, without the values of Secrets.
    #[arg(long, conflicts_with = "output")]
    pub(super) link: bool,
    /// The Deployment in the link, as NAME or NAMESPACE/NAME. By default the worst one.
    #[arg(long, value_name = "NAME", requires = "link")]
    deployment: Option<String>,
    /// The address of the page. Without it, only the part from `#` on is printed.
    #[arg(long, value_name = "URL", requires = "link")]
    base: Option<String>,
    /// Replace names, images and addresses in the link.
    #[arg(long, requires = "link")]
    mask_names: bool,
    /// Replace the values of environment variables in the link.
    #[arg(long, requires = "link")]
    mask_env: bool,
}

/// Expects the worst verdict first.
pub(super) fn print_link(arguments: &Sharing, analysis: &Analysis, verdicts: &[Verdict], then: Option<&String>) -> Result<(), String> {
    let wanted = arguments.deployment.as_deref();
    let keys = verdicts.iter().map(|verdict| (format!("{}/{}", verdict.namespace, verdict.name), &verdict.name));
    let keys: Vec<String> = keys.filter(|(key, name)| wanted.is_none_or(|it| it == key || it == *name)).map(|(key, _)| key).collect();
    let key = match (&keys[..], wanted) {
        ([], None) => return Err("the dump has no Deployment".to_string()),
        ([], Some(name)) => return Err(format!("the dump has no Deployment {}", plain(name))),
        ([_, _, ..], Some(_)) => return Err(format!("--deployment needs the namespace too: {}", keys.join(", "))),
        ([key, ..], _) => key,
    };
    if let Some(Err(reason)) = then.map(|line| shell::check(line)) {
        return Err(format!("--then: {reason}"));
    }
    let scenario = dump::scenario(analysis.snapshot().clone(), key, then.map(std::slice::from_ref).unwrap_or_default());
    let (scenario, found) = dump::share(&scenario, Masks { secrets: true, variables: arguments.mask_env }, arguments.mask_names);
    note_left_out(&found, "");
    if !found.variables.is_empty() && !arguments.mask_env && !arguments.mask_names {
        anstream::eprintln!("Whoever has the link can read its environment values. --mask-env replaces them.");
    }
    let page = arguments.base.as_deref().unwrap_or_default().split('#').next().unwrap_or_default();
    print(&format!("{page}#{}\n", link::encode(&scenario)))
}
