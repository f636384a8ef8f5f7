//! The terminal's lines: what is typed or pasted, the programs beside kubectl, and files.

use rollscope_cluster::cluster::ClusterConfig;
use rollscope_kubectl::Files;
use rollscope_playground::assumptions::healthy_cluster;
use rollscope_playground::experiment::Experiment;
use rollscope_playground::scenario::parse;
use rollscope_playground::shell::{Desk, Job, read_lines};
use rollscope_playground::simulation::Done;
use std::time::Duration;

const WEB: &str = "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec:\n  replicas: 2\n  selector: {matchLabels: {app: web}}\n  \
                   template:\n    metadata: {labels: {app: web}}\n    spec: {containers: [{name: web, image: 'web:1'}]}";
const SETTINGS: &str = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}\n";

struct Terminal {
    experiment: Experiment,
    editor: String,
    editor_file: Option<&'static str>,
    dropped: Files,
}

impl Terminal {
    fn new() -> Terminal {
        Terminal { experiment: Experiment::new(ClusterConfig::default()), editor: WEB.into(), editor_file: None, dropped: Files::default() }
    }

    /// Returns the output of the last line, with `/` for each line break.
    fn run(&mut self, text: &str) -> String {
        for line in read_lines(text).expect("the text can run") {
            self.experiment.run_line(&line, &Desk { editor: &self.editor, editor_file: self.editor_file, dropped: &self.dropped });
        }
        self.wait(0)
    }

    fn wait(&mut self, seconds: u64) -> String {
        let until = self.experiment.branch().now() + Duration::from_secs(seconds);
        self.experiment.branch_mut().advance(until, &mut || true);
        output(self.job())
    }

    fn job(&self) -> &Job {
        jobs(&self.experiment).last().expect("a line has run")
    }

    fn hint(&self) -> String {
        self.job().hint.as_ref().map(ToString::to_string).unwrap_or_default()
    }
}

fn jobs(experiment: &Experiment) -> Vec<&Job> {
    experiment.branch().done().filter_map(|(_, done)| if let Done::Kubectl(job) = done { Some(&**job) } else { None }).collect()
}

fn output(job: &Job) -> String {
    job.lines().iter().map(|(line, _)| line.text.as_str()).collect::<Vec<_>>().join("/")
}

#[test]
fn prompts_and_copied_output_are_removed() {
    let prompts = [
        "",
        "$ ",
        "# ",
        "% ",
        "> ",
        "❯ ",
        "me@host:~/web$ ",
        "[root@node-1 ~]# ",
        "controlplane $ ",
        "(venv) me@laptop web % ",
        "PS C:\\Users\\me> ",
        "C:\\web>",
        "➜  web git:(main) ✗ ",
        "➜  web ",
        "  $\u{a0}",
    ];
    for prompt in prompts {
        assert_eq!(read_lines(&format!("{prompt}kubectl get rs")), Ok(vec!["kubectl get rs".to_string()]), "{prompt}");
    }
    let cases: [(&str, &[&str]); 14] = [
        ("get rs", &["kubectl get rs"]),
        ("kubectl\r\n", &["kubectl"]),
        ("$ k get rs\nNAME   DESIRED\nweb-1  it's | odd\n\n$ get pods\n", &["kubectl get rs", "kubectl get pods"]),
        ("```sh\n# watch the Pods\nkubectl get pods # all\n```\n", &["kubectl get pods # all"]),
        ("kubectl get deploy \\ \n  -o wide\n", &["kubectl get deploy   -o wide"]),
        ("$ kubectl get deploy \\\n> -o wide\n", &["kubectl get deploy -o wide"]),
        ("kubec\\\ntl get r\\\ns\n", &["kubectl get rs"]),
        ("echo 'a\\\nb'", &["echo 'a\\\nb'"]),
        ("echo a\\ ", &["echo a\\ "]),
        ("kubectl patch deploy web -p '{\n}'\nk get rs", &["kubectl patch deploy web -p '{\n}'", "kubectl get rs"]),
        ("kubectl get rs &&\n  kubectl get pods", &["kubectl get rs &&\n  kubectl get pods"]),
        (
            "  cat <<EOF | k apply -f -\n  a: it's\n  # b\n  EOF\n  get rs",
            &["cat <<EOF | k apply -f -\na: it's\n# b\nEOF", "kubectl get rs"],
        ),
        ("$ cat <<EOF\n> a\n>\n> EOF\na\n", &["cat <<EOF\na\n\nEOF"]),
        ("get pods -o jsonpath='{.a|b}$x' a\\|b \"a'>'b\"", &["kubectl get pods -o jsonpath='{.a|b}$x' a\\|b \"a'>'b\""]),
    ];
    for (text, lines) in cases {
        assert_eq!(read_lines(text), Ok(lines.iter().map(ToString::to_string).collect()), "{text}");
    }
}

#[test]
fn a_line_that_cannot_work_names_what_does() {
    for (text, reason) in [
        ("get 'rs", "a single quote is not closed"),
        ("kubectl get pods -o json | jq .items", "-o jsonpath="),
        ("kubectl get pods | frobnicate", "there is no `frobnicate` here, only: kubectl, "),
        ("helm install web ./chart", "run `helm template` on your computer"),
        ("vim web.yaml", "kubectl edit"),
        ("sudo kubectl get pods", "leave out `sudo`"),
        ("kubectl describe pod <pod-name>", "replace <pod-name> with a real value"),
        ("kubectl logs $POD", "$POD is not expanded"),
        ("kubectl logs \"$(kubectl get pods -o name)\"", "$(…) is not expanded"),
        ("POD=web", "there are no variables"),
        ("kubectl scale deploy web –replicas=2", "write -- in place of –"),
        ("kubectl annotate deploy web a=“b c”", "write \" in place of “"),
        ("kubectl get pods -w &", "leave out `&`"),
        ("kubectl get pods | grep -r x", "`grep -r` does not work here; this does: grep [-c"),
        ("kubectl get pods | grep -E '('", "grep cannot use this pattern"),
        ("kubectl get pods | head -n x", "head [-n LINES]"),
        ("| grep x", "a command is missing"),
        ("watch kubectl delete pods --all", "watch repeats only commands that change nothing"),
        ("watch", "watch [-n SECONDS]"),
        ("kubectl edit deploy web && kubectl get rs", "kubectl edit needs a line of its own"),
    ] {
        let refused = read_lines(text).expect_err(text);
        assert!(refused.reason.to_string().contains(reason) && !refused.is_unfinished, "{text}: {refused:?}");
    }
    for text in ["kubectl apply -f - <<EOF", "cat <<EOF\n EOF\nx\n", "get rs |", "get rs &&\n", "get rs \\", "get rs \\\n", "patch -p '{\n"]
    {
        assert!(read_lines(text).is_err_and(|refused| refused.is_unfinished), "{text}");
    }
    let mut terminal = Terminal::new();
    for (line, hint) in [
        ("kubectl exec -it web -- sh", "kubectl logs POD"),
        ("kubectl apply -k overlays/prod", "paste its output into the editor"),
        ("kubectl apply -f https://example.com/latest", "download the file yourself"),
    ] {
        terminal.run(line);
        assert!(terminal.hint().contains(hint) && terminal.job().exit == Some(1), "{line}: {}", terminal.hint());
    }
    assert_eq!(terminal.wait(0), "error: unable to read URL \"https://example.com/latest\": Rollscope fetches nothing");
    assert_eq!(terminal.run("kubectl apply -f https://example.com/web.yaml"), "deployment.apps/web created");
    assert_eq!(terminal.hint(), "`https://example.com/web.yaml` stands for the text in the editor");
}

#[test]
fn echo_shows_the_status_of_the_last_command() {
    let mut terminal = Terminal::new();
    assert_eq!(terminal.run("echo $?"), "0");
    terminal.run("kubectl get deployment nothing");
    assert_eq!(terminal.run("echo \"status $?\"; echo $?; echo '$?'"), "status 1/0/$?");
    terminal.run("$ sleep 5\ncopied output\n$ echo $?\n0");
    assert_eq!(terminal.wait(5), "0");
    terminal.run("sleep 5");
    assert!(terminal.run("echo $?").contains("still running"));
}

/// The expected results are those of bash with GNU grep and coreutils.
#[test]
fn filters_and_operators_work_as_in_a_real_shell() {
    let mut terminal = Terminal::new();
    terminal.run("cat > a <<'EOF'\nNAME READY\nweb-1 1/1\nweb-2 0/1\napi+x (a|b)\nWeb 10\nlast\nEOF");
    for (line, expected, exit) in [
        ("cat a | grep web", "web-1 1/1/web-2 0/1", 0),
        ("grep nothing a", "", 1),
        ("grep -vi web < a", "NAME READY/api+x (a|b)/last", 0),
        ("grep -ic web a", "3", 0),
        ("grep 'NAME\\|last' a", "NAME READY/last", 0),
        ("grep 'i+x (a|b)' a", "api+x (a|b)", 0),
        ("egrep '^(last|W.b) ?[0-9]{2}$' a", "Web 10", 0),
        ("grep -F -e '+x' -e . a", "api+x (a|b)", 0),
        ("grep -o '[[:digit:]]/[^0]' a", "1/1/0/1", 0),
        ("grep -w 0 a", "web-2 0/1", 0),
        ("grep -x -n last a", "6:last", 0),
        ("grep -nA1 -E 'NAME|Web' a", "1:NAME READY/2-web-1 1/1/--/5:Web 10/6-last", 0),
        ("grep --before-context=2 api a", "web-1 1/1/web-2 0/1/api+x (a|b)", 0),
        ("grep -m1 web a", "web-1 1/1", 0),
        ("head -2 a | tail -n1", "web-1 1/1", 0),
        ("tail -n +6 a", "last", 0),
        ("head -n -5 a", "NAME READY", 0),
        ("cat a | wc -l", "6", 0),
        ("cat a | wc", "      6      11      55", 0),
        ("wc -l a", "6 a", 0),
        ("kubectl get ns default -o jsonpath='{.metadata.name}' | wc -l", "0", 0),
        ("grep -q web a && echo yes || echo no", "yes", 0),
        ("grep -q x9 a && echo yes || echo no", "no", 0),
        ("echo a || echo b && echo c; grep x9 a", "a/c", 1),
        ("kubectl get deploy x 2>/dev/null", "", 1),
        ("kubectl get deploy x 2>&1 | grep -c NotFound", "1", 0),
        ("kubectl get deploy x > /dev/null 2>&1 || echo -n gone", "gone", 0),
        ("echo 1 > b; echo 2 >> b; cat b b", "1/2/1/2", 0),
        ("cat <<-EOF\n\ta \\$b\n\tEOF", "a $b", 0),
        ("cat <<'EOF'\na \\$b\nEOF", "a \\$b", 0),
    ] {
        assert_eq!((terminal.run(line).as_str(), terminal.job().exit), (expected, Some(exit)), "{line}");
    }
}

#[test]
fn a_line_goes_on_when_its_command_has_ended_and_ctrl_c_ends_all_of_it() {
    let mut terminal = Terminal::new();
    let line =
        "kubectl apply -f - && kubectl get pods --no-headers | wc -l && kubectl rollout status deploy/web | tail -1 && sleep 60; echo late";
    assert_eq!(terminal.run(line), "deployment.apps/web created/2");
    assert_eq!(terminal.wait(30), "deployment.apps/web created/2/deployment \"web\" successfully rolled out");
    terminal.experiment.interrupt();
    assert!(!terminal.wait(120).contains("late") && terminal.job().exit == Some(130));
}

#[test]
fn watch_shows_only_its_last_screen() {
    let mut terminal = Terminal::new();
    terminal.run("kubectl apply -f web.yaml");
    let title = "Every 5.0s: kubectl get pods | grep -c Running";
    assert_eq!(terminal.run("watch -n 5 kubectl get pods | grep -c Running"), format!("{title}    0:00//0"));
    assert_eq!(terminal.wait(36_000_000), format!("{title}    0:05//2"));
    assert_eq!(terminal.job().exit, None);
}

#[test]
fn a_file_is_the_editor_until_files_are_dropped() {
    let mut terminal = Terminal::new();
    assert_eq!(terminal.run("kubectl apply -f deployment.yaml"), "deployment.apps/web created");
    assert_eq!(
        (terminal.job().line.as_str(), terminal.hint().as_str()),
        ("kubectl apply -f deployment.yaml", "`deployment.yaml` stands for the text in the editor")
    );
    assert_eq!(terminal.experiment.branch().applied().map(|manifest| manifest.text()), Some(WEB));
    terminal.dropped.insert("web.yaml", "as it was dropped".into());
    terminal.dropped.insert("it's.yml", SETTINGS.into());
    terminal.editor_file = Some("web.yaml");
    assert_eq!(terminal.run("kubectl apply -f k8s/"), "configmap/settings created/deployment.apps/web unchanged");
    assert_eq!(terminal.run("kubectl delete -f other.yaml"), "error: the path \"other.yaml\" does not exist");
    assert!(terminal.run("kubectl create -f ./it\\'s.yml").contains("error when creating \"it's.yml\""));
    terminal.run("kubectl get configmap settings -o yaml > web.yaml");
    assert_eq!(terminal.run("kubectl get -f web.yaml -o name"), "configmap/settings");
}

#[test]
fn an_experiment_replays_without_its_files() {
    let mut terminal = Terminal::new();
    terminal.editor = format!("{}\r\n# END_OF_GIVEN_FILE\n---\n{SETTINGS}", WEB.replace('\n', "\r\n"));
    terminal.dropped.insert("odd.txt", "END_OF_GIVEN_FILE\nEND_OF_GIVEN_FILE_\n$HOME\n".into());
    assert_eq!(terminal.run("cat odd.txt"), "END_OF_GIVEN_FILE/END_OF_GIVEN_FILE_/$HOME");
    terminal.run("kubectl apply -f - && kubectl rollout status deploy/web\nwatch kubectl get pods");
    terminal.wait(20);
    let scenario = terminal.experiment.branch().to_scenario("a", "b");
    let as_yaml = parse(&scenario, None).expect("the scenario is valid").to_yaml();
    let all = |experiment: &Experiment| jobs(experiment).into_iter().map(|job| (job.line.clone(), output(job))).collect::<Vec<_>>();
    for text in [scenario, as_yaml] {
        assert_eq!(all(&Experiment::restore(&text).expect("the scenario is valid")), all(&terminal.experiment));
    }
}

#[test]
fn a_typed_apply_assumes_a_healthy_cluster_unless_the_line_prepares_it() {
    let with_secret = WEB.replace("image: 'web:1'", "image: 'web:1', envFrom: [{secretRef: {name: db}}]");
    for before in ["", "kubectl create secret generic db && "] {
        let mut terminal = Terminal { experiment: Experiment::new(healthy_cluster()), editor: with_secret.clone(), ..Terminal::new() };
        terminal.run(&format!("{before}kubectl apply -f web.yaml && kubectl rollout status deploy/web"));
        assert!(terminal.wait(60).ends_with("successfully rolled out"), "{before}");
    }
}

#[test]
fn files_cannot_fill_the_memory() {
    let mut terminal = Terminal::new();
    terminal.run(&format!("echo {} > a", "x".repeat(100_000)));
    let output = terminal.run(&("cat a a a a > b && cat b b b b > a && ".repeat(10) + "echo done"));
    assert!(output.contains("Rollscope's own limit") && terminal.job().exit == Some(1), "{output}");
}

#[test]
fn a_scenario_names_the_real_cause_in_a_copied_line() {
    for (line, cause) in [
        ("me@host:~$ kubectl get pods", "leave out the prompt `me@host:~$`"),
        ("echo $(kubectl get pods -o name | head -1)", "$(…) is not expanded here"),
    ] {
        let text = format!("scenario: v1\nname: a\nabout: b\nsteps:\n- at: 0s\n  run: {line}\nuntil: 1s\n");
        let error = parse(&text, None).expect_err("the line cannot run").to_string();
        assert!(error.contains(cause), "{error}");
    }
}
