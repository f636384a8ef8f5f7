//! The commands that a user gives to an experiment, as data.

use crate::manifest::Manifest;
use crate::shell;
use rollscope_cluster::cluster::ClusterConfig;
use rollscope_cluster::injection::Injection;
use rollscope_cluster::time::SimTime;
use rollscope_kubectl::Saved;

/// An injection with its text in a scenario file.
#[derive(Clone, Debug, PartialEq)]
pub struct ScenarioInjection {
    pub injection: Injection,
    /// JSON whose keys have the order of the original text. Scenario files and traces repeat it.
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Command {
    /// Runs `kubectl apply -f -` with the manifest as input.
    Apply(Manifest),
    /// Runs a line of the terminal: kubectl, alone or with the other programs of the `shell`.
    Kubectl(String),
    /// Runs a `kubectl edit` whose editor has been closed.
    Edit {
        line: String,
        /// The patch that kubectl sends. It has the same effect whenever the command is replayed.
        saved: Saved,
    },
    /// Causes a failure or ends one.
    Inject(ScenarioInjection),
    /// Ends the last command that is still running, like Ctrl-C.
    Interrupt,
}

impl Command {
    /// Returns whether the command may change the cluster. Read-only commands, dry runs and invalid commands do not.
    pub fn changes(&self) -> bool {
        match self {
            Command::Apply(_) | Command::Inject(_) => true,
            Command::Interrupt => false,
            Command::Edit { saved, .. } => matches!(saved, Saved::Patch(_)),
            Command::Kubectl(line) => shell::changes(line),
        }
    }

    /// Switches on the parts of a cluster that the command needs, and that run from time zero. Returns whether any was off.
    pub(crate) fn prepare(&self, config: &mut ClusterConfig) -> bool {
        let before = [config.nodes_fail, config.addresses, config.metrics];
        let text = match self {
            Command::Apply(manifest) => manifest.text(),
            Command::Kubectl(line) => line,
            Command::Inject(inject) => {
                config.nodes_fail |= matches!(inject.injection, Injection::Node { .. });
                config.metrics |= matches!(inject.injection, Injection::Load(_));
                ""
            }
            Command::Edit { .. } | Command::Interrupt => "",
        };
        let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
        let is_line = matches!(self, Command::Kubectl(_));
        let creates_service =
            |pair: &[&str]| pair == ["kind", "Service"] || (is_line && matches!(pair, ["create", "service" | "svc"] | [_, "expose"]));
        config.addresses |= !config.is_detailed() && words.windows(2).any(creates_service);
        config.metrics |= words.contains(&"HorizontalPodAutoscaler") || (is_line && words.contains(&"autoscale"));
        before != [config.nodes_fail, config.addresses, config.metrics]
    }
}

/// Returns ` -n NAMESPACE` for the end of a command line, or nothing if that is the namespace of kubectl's context.
pub(crate) fn namespace_flag(namespace: &str, context: &str) -> String {
    if namespace == context { String::new() } else { format!(" -n {namespace}") }
}

/// Quotes JSON for a command line. An apostrophe in it becomes an escape of JSON, so the argument is one quoted piece.
pub fn json_argument(json: &str) -> String {
    format!("'{}'", json.replace('\'', "\\u0027"))
}

/// A command and the time at which it is given. It runs after everything else that is due at that time.
#[derive(Clone, Debug, PartialEq)]
pub struct Input {
    pub at: SimTime,
    pub command: Command,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn read_only_commands_do_not_change_the_cluster() {
        for line in [
            "kubectl get rs",
            "$ k describe pod",
            "rollout status deployment/web",
            "kubectl events -w",
            "-n other get pods",
            "kubectl scale deploy web --replicas=2 --dry-run=server",
            "kubectl apply -f - --dry-run=client -o yaml",
            "kubectl rollout undo deployment/web --dry-run",
            "kubectl patch deploy web --dry-run=server -p '{\n}'",
            "kubectl delete deploy web --help",
            "kubectl scael deploy web --replicas=2",
            "kubectl scale deploy web --replicsa=2",
            "kubectl set",
            "kubectl get pods | grep web && kubectl diff -f - 2>/dev/null",
            "watch kubectl get pods",
            "kubectl",
        ] {
            assert!(!Command::Kubectl(line.into()).changes(), "{line}");
        }
        for line in [
            "kubectl scale deploy web --replicas=2",
            "rollout undo deployment/web",
            "kubectl get pods; kubectl scale deploy web --replicas=2",
            "kubectl get deploy web -o yaml > web.yaml",
            "kubectl delete pod a --dry-run=none",
            "kubectl -n default create deploy web --image=web:1",
            "kubectl set image deploy web '*=dry --dry-run=client'",
        ] {
            assert!(Command::Kubectl(line.into()).changes(), "{line}");
        }
    }
}
