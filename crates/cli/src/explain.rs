//! `rollscope explain`: says why the rollouts in a dump of a real cluster are stuck. It reads files, and never contacts a cluster.

mod link;
mod text;

use crate::input::{print, print_coloured, read_bytes, refuse_address};
use rollscope_api::time::{Time, ZERO};
use rollscope_cluster::snapshot::{LATEST, Snapshot};
use rollscope_explain::{Analysis, json, plain};
use rollscope_playground::dump::{self, Dump};
use rollscope_playground::reader;
use rollscope_words::Language;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
enum Output {
    /// An answer for each Deployment, worst first.
    Text,
    /// One JSON object.
    Json,
}

#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// The output of `kubectl get deploy,rs,pods,events,hpa,pdb,quota,nodes -o yaml`, in one file or several; `-` is standard input.
    #[arg(required = true, value_name = "FILE")]
    files: Vec<PathBuf>,
    /// When the dump was taken, such as 2026-03-02T10:15:00Z. By default the latest time in it.
    #[arg(long, value_name = "TIME", value_parser = parse_now)]
    now: Option<Time>,
    /// A kubectl command to try in a copy of the cluster.
    #[arg(long, value_name = "COMMAND")]
    then: Option<String>,
    /// Print text for people, or JSON for programs.
    #[arg(short, long, value_enum, default_value = "text")]
    output: Output,
    #[command(flatten)]
    sharing: link::Sharing,
}

/// Succeeds whenever it can read the dump, whatever state the Deployments are in.
pub(crate) fn explain(arguments: &Arguments) -> Result<ExitCode, String> {
    let mut dump = Dump::default();
    for file in &arguments.files {
        dump.append(read_dump(file)?);
    }
    let now = arguments.now.or(dump.latest).unwrap_or(ZERO);
    if let Some(latest) = dump.latest.filter(|&latest| now < latest) {
        anstream::eprintln!("rollscope: warning: --now is earlier than {latest}, the latest time in the dump");
    }
    let analysis = Analysis::new(Rc::new(Snapshot::new(dump.objects.into(), now)));
    let verdicts = analysis.verdicts(Language::En);
    if arguments.sharing.link {
        return link::print_link(&arguments.sharing, &analysis, &verdicts, arguments.then.as_ref()).map(|()| ExitCode::SUCCESS);
    }
    let then = arguments.then.as_deref().map(|command| analysis.after(command, Language::En));
    match arguments.output {
        Output::Text => print_coloured(&text::report(&analysis, &verdicts, then.as_ref()))?,
        Output::Json => {
            let report: serde_json::Value =
                serde_json::from_str(&json::report(&analysis, &verdicts, then.as_ref()).to_json()).expect("it is JSON");
            print(&format!("{report:#}\n"))?;
        }
    }
    Ok(ExitCode::SUCCESS)
}

/// Names the objects that cannot be read on standard error. Fails if the file is no dump at all.
fn read_dump(file: &Path) -> Result<Dump, String> {
    refuse_address(file)?;
    let name = plain(&file.to_string_lossy());
    let decoded = read_bytes(file).and_then(|bytes| reader::decode(&bytes).map_err(|reason| reason.to_string()));
    let text = decoded.map_err(|reason| format!("{name}: {reason}"))?.text;
    let mut dump = dump::read(&text);
    for unread in std::mem::take(&mut dump.unread) {
        let object = unread.object.map_or_else(String::new, |object| format!("{object}: "));
        anstream::eprintln!("{name}:{}: warning: {}", unread.line, plain(&format!("{object}{}", unread.reason)));
    }
    let is_empty_list = || ["items: []", "\"items\": []", "\"items\":[]"].iter().any(|empty| text.contains(empty));
    if dump.objects.is_empty() && dump.latest.is_none() && !is_empty_list() {
        return Err(format!("{name}: {}", plain(&dump::why_empty(&text).to_string())));
    }
    Ok(dump)
}

fn parse_now(text: &str) -> Result<Time, String> {
    dump::parse_time(text)
        .filter(|time| (ZERO..LATEST).contains(time))
        .ok_or_else(|| "want a time from 2000 on, such as 2026-03-02T10:15:00Z".to_string())
}
