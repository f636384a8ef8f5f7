//! The context of a running command: the cluster, its input and its output.

use crate::commands::edit::Saved;
use crate::files::Files;
use crate::find::Info;
use crate::flags::Call;
use crate::process::EditRequest;
use rollscope_api::errors::ApiError;
use rollscope_api::value::Value;
use rollscope_cluster::apiserver::request::{PatchOptions, PatchType, Served};
use rollscope_cluster::cluster::Cluster;

/// Lives while a command runs without waiting. Time does not advance meanwhile.
pub(crate) struct Context<'a> {
    pub(crate) cluster: &'a mut Cluster,
    pub(crate) out: String,
    /// The texts on standard error, each with the length of `out` when it was printed.
    pub(crate) err: Vec<(usize, String)>,
    /// The manifest that `-f -` reads.
    pub(crate) stdin: Option<&'a str>,
    pub(crate) files: &'a Files,
    /// The exit status if the command fails.
    pub(crate) exit_on_error: i32,
    /// The number of objects printed so far. YAML documents after the first begin with `---`.
    pub(crate) printed: usize,
    /// The result of the editor of `kubectl edit`.
    pub(crate) saved: Option<&'a Saved>,
    pub(crate) edit: Option<EditRequest>,
}

impl<'a> Context<'a> {
    pub(crate) fn new(cluster: &'a mut Cluster, files: &'a Files) -> Context<'a> {
        Context { cluster, out: String::new(), err: Vec::new(), stdin: None, files, exit_on_error: 1, printed: 0, saved: None, edit: None }
    }

    /// Patches an object on the server, with strict field validation.
    pub(crate) fn patch(&mut self, info: &Info, kind: PatchType, patch: &Value, dry_run: bool) -> Result<Served, ApiError> {
        let options = PatchOptions { beta_version: info.beta_version(), ..PatchOptions::strict(dry_run) };
        self.cluster.api_patch(info.resource, &info.namespace, &info.name, None, kind, patch, options)
    }

    /// Prints a line on standard output.
    pub(crate) fn println(&mut self, line: impl AsRef<str>) {
        self.out.push_str(line.as_ref());
        self.out.push('\n');
    }

    /// Prints a line on standard error.
    pub(crate) fn eprintln(&mut self, line: impl AsRef<str>) {
        self.err.push((self.out.len(), format!("{}\n", line.as_ref())));
    }

    /// Prints which objects were skipped, among those that were created unless the output has another format.
    pub(crate) fn print_left_out(&mut self, call: &Call, notes: &[String]) {
        match call.has("output") {
            true => notes.iter().for_each(|note| self.eprintln(note)),
            false => notes.iter().for_each(|note| self.println(note)),
        }
    }

    /// Prints the server's warnings, each of them once. Models `rest.WarningWriter`.
    pub(crate) fn print_warnings(&mut self, warnings: &[String]) {
        for warning in warnings {
            let line = format!("Warning: {warning}");
            if !self.err.iter().any(|(_, printed)| printed.strip_suffix('\n') == Some(&line)) {
                self.eprintln(line);
            }
        }
    }
}
