//! Runs the lessons of `lessons/`, and checks that mistakes in a lesson are reported with their line.

use crate::files;
use rollscope_playground::lesson::{Check, Listed, Outcome, Player, StepKind, parse, run};
use rollscope_words::Language;
use std::path::{Path, PathBuf};

/// Returns the mistakes of a lesson or story, each with its file and line. With `UPDATE=1`, rewrites its output instead.
pub(crate) fn mistakes_of(path: &Path) -> Vec<String> {
    let Outcome { mut mistakes, differences, text } = run(&files::read(path), &|name| Listed::find(name).is_some());
    if !differences.is_empty() && !files::update(path, &text) {
        mistakes.extend(differences);
    }
    mistakes.iter().map(|mistake| format!("{}:{mistake}", path.display())).collect()
}

/// Returns the path of a lesson in English or, with `zh-CN/`, in Chinese.
fn lesson(folder: &str, name: &str) -> PathBuf {
    files::root().join(format!("lessons/{folder}{name}.md"))
}

#[test]
fn every_lesson_is_correct() {
    let mistakes: Vec<String> = files::with_extension("lessons", "md").iter().flat_map(|path| mistakes_of(path)).collect();
    assert!(mistakes.is_empty(), "{}\nUPDATE=1 rewrites the output: read the diff", mistakes.join("\n"));
}

/// Returns the blocks of a lesson that run, and its ticks. A translation has the same.
fn what_runs(text: &str) -> Vec<&str> {
    let mut is_code = false;
    let mut lines = Vec::new();
    for line in text.lines() {
        is_code ^= line.starts_with("```");
        let is_option = line.starts_with("- [");
        if is_code || is_option {
            lines.push(if is_option { &line[..5] } else { line.split(" # ").next().unwrap_or(line).trim_end() });
        }
    }
    lines
}

#[test]
fn every_lesson_has_a_translation_that_runs_the_same() {
    for Listed { name, .. } in Listed::all() {
        let (english, chinese) = (files::read(&lesson("", name)), files::read(&lesson("zh-CN/", name)));
        assert_eq!(what_runs(&english), what_runs(&chinese), "{name}");
    }
    // The template is not part of the course.
    assert_eq!(files::with_extension("lessons", "md").len(), 2 * (Listed::all().count() + 1), "a lesson is missing in `COURSE`");
}

#[test]
fn the_list_of_lessons_has_their_titles_and_minutes() {
    for (folder, language) in [("", Language::En), ("zh-CN/", Language::ZhCn)] {
        for Listed { name, title, minutes } in Listed::all() {
            let lesson = parse(&files::read(&lesson(folder, name))).expect("the lesson is correct");
            assert_eq!((language.word(title), Some(*minutes)), (lesson.title.as_str(), lesson.head.minutes), "{folder}{name}");
        }
    }
}

#[test]
fn the_documentation_lists_all_lessons_in_order() {
    let list: Vec<String> = Listed::all().map(|lesson| format!("1. [{}](../lessons/{}.md)\n", lesson.title, lesson.name)).collect();
    assert!(files::read(&files::root().join("docs/lessons.md")).contains(&list.concat()), "want this list:\n{}", list.concat());
}

#[test]
fn lessons_need_only_earlier_ones() {
    for (index, Listed { name, .. }) in Listed::all().enumerate() {
        let lesson = parse(&files::read(&lesson("", name))).expect("the lesson is correct");
        let is_late = |need: &&String| !Listed::all().take(index).any(|earlier| earlier.name == need.as_str());
        let late: Vec<&String> = lesson.head.needs.iter().map(|need| &need.name).filter(is_late).collect();
        assert!(late.is_empty(), "{name} needs {late:?}");
    }
}

#[test]
fn the_page_plays_every_lesson_with_the_same_results() {
    for Listed { name, .. } in Listed::all() {
        let mut player = Player::new(parse(&files::read(&lesson("", name))).expect("the lesson is correct"));
        for step in 0..player.steps().len() {
            player.go_to(step, player.experiment().clone());
            let mut branch = player.experiment().branch().clone();
            branch.look_ahead(&mut || true);
            let checks = player.checks(&branch, Language::En);
            let all_hold = checks.iter().all(Check::holds);
            let right = player.question().and_then(|question| question.options.iter().find(|option| option.is_right)?.value);
            match player.kind() {
                StepKind::Compare => assert_eq!(player.answer(), right, "{name}, step {step}"),
                StepKind::Turn => assert!(checks.iter().all(|check| check.result.is_none()), "{name}: {checks:?}"),
                StepKind::Solution => assert!(all_hold, "{name}: {checks:?}"),
                StepKind::Read | StepKind::Bet | StepKind::Review => {
                    assert_eq!((player.answer(), checks.len()), (None, 0), "{name}, step {step}")
                }
            }
        }
    }
}

/// A lesson with each kind of block.
pub(crate) const LESSON: &str = r#"---
minutes: 4
needs: [why-seven]
---
# How does an update begin?

```yaml cluster
cluster: {nodes: 2}
```

```yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 4
  selector:
    matchLabels: {app: web}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers: [{name: web, image: "web:1"}]
```

## How many Pods exist at most?

```predict
most pods
```

- [ ] 4
  That would be maxSurge 0.
- [x] 5 Pods
- [ ] 6

```console
$ @advance 10s
$ kubectl set image deployment/web web=web:2
deployment.apps/web image updated
$ @advance 30s
$ kubectl get deployment web
NAME   READY   UP-TO-DATE   AVAILABLE   AGE
web    4/4     4            4           40s
```

## Which ReplicaSet grows?

- [x] The new one
- [ ] The old one

The new one does.

## Update with all four Pods available

```goal
fewest available >= 4
complete after <= 30s
```

<details><summary>One way</summary>

```console
$ kubectl patch deployment web -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":0}}}}'
deployment.apps/web patched
$ kubectl set image deployment/web web=web:3
deployment.apps/web image updated
```

</details>
"#;

/// Returns the mistakes of a text, each with its line.
pub(crate) fn mistakes_in(text: &str) -> Vec<String> {
    let Outcome { mistakes, differences, .. } = run(text, &|name| name == "why-seven");
    mistakes.iter().chain(&differences).map(|mistake| mistake.to_string()).collect()
}

/// Replaces a part of `LESSON`, and expects exactly one mistake, in the line where `place` begins.
pub(crate) fn assert_mistake([old, new, place, message]: [&str; 4]) {
    assert!(LESSON.contains(old), "{old:?}");
    let text = LESSON.replacen(old, new, 1);
    let position = text.find(place).unwrap_or_else(|| panic!("{place:?} is not in {text}"));
    // A place that begins with a line break is in the line after it.
    let line = text[..=position].matches('\n').count() + 1;
    assert_eq!(mistakes_in(&text), [format!("{line}: {message}")], "{old:?} -> {new:?}");
}

#[test]
fn a_correct_lesson_has_no_mistakes() {
    assert_eq!(mistakes_in(LESSON), [""; 0]);
    assert_eq!(mistakes_in(&LESSON.replace('\n', "\r\n")), [""; 0], "lines may end as on Windows");
    assert_eq!(mistakes_in(&format!("\u{feff}{LESSON}")), [""; 0], "editors may add a byte order mark");
}

#[test]
fn a_correct_lesson_may_look_unusual() {
    let changes = [
        ["# How does an update begin?", "How does an update begin?\n==="],
        ["# How does", "<!--\n```console\n$ ls\n```\n<details>\n-->\n\n# How does"],
        ["```predict\nmost pods\n```", "~~~~ predict\n\n  most pods  \n~~~~"],
        ["- [ ] 4\n  That", "- [ ] 4\n\n  That"],
        ["- [ ] 4\n  That would be maxSurge 0.\n- [x] 5 Pods\n- [ ] 6", "1.\t[ ] `4`\n\tThat.\n2.\t[X] **5** 个\n3.\t[ ] 6个"],
        [
            "most pods\n```\n\n- [ ] 4\n  That would be maxSurge 0.\n- [x] 5 Pods\n",
            "complete after\n```\n\n- [x] 2s\n- [ ] 1m30s\n- [ ] Never\n- [ ] 5s\n",
        ],
        ["updated\n$ @advance 30s\n", "updated\n\n$ @advance 30s\n\n"],
        ["$ kubectl set image deployment/web web=web:2", "$ kubectl set image \\\n    deployment/web web=web:2 # new"],
        [
            "The new one does.",
            "1. Look:\n\n   ```console\n   $ kubectl get rs web-1\n   Error from server (NotFound): replicasets.apps \"web-1\" not found\n   ```",
        ],
        ["The new one does.", "* [x](https://example.com)\n* #1"],
        ["The new one does.", "```Console\n$ ls\n```"],
        ["```console\n$ @advance", "```console title=\"Update\"\n$ @advance"],
        ["<details><summary>One way</summary>", "<DETAILS open>\n<summary>\nOne way\n</summary>"],
        ["<details>", "<details><summary>A hint</summary>\n\nThink of maxUnavailable.\n\n</details>\n\n<details>"],
        ["fewest available >= 4\ncomplete after <= 30s", "\nfewest available=4\n\n complete after <= 0.5m "],
    ];
    for [old, new] in changes {
        assert!(LESSON.contains(old), "{old:?}");
        let text = LESSON.replacen(old, new, 1);
        let mistakes = mistakes_in(&if new.contains("2s") { text.replace("- [ ] 6\n", "") } else { text });
        assert_eq!(mistakes, [""; 0], "{old:?} -> {new:?}");
    }
}

#[test]
fn mistakes_in_the_structure_are_found() {
    let mistakes = [
        ["]\n---\n", "]\n", "---", "the front matter is not closed with ---"],
        ["minutes: 4", "minutes: four", "minutes", "minutes must be a number from 1"],
        ["minutes: 4", "minute: 4", "minute", "unknown key \"minute\""],
        ["minutes: 4", "lang: 中文", "lang", "want a language such as en or zh-CN"],
        ["[why-seven]", "why-seven", "needs", "want a list"],
        ["minutes: 4", "minutes: 4\nminutes: 5", "minutes: 5", "key \"minutes\" twice"],
        ["minutes: 4", "minutes 4", "minutes 4", "want a colon after the key"],
        ["[why-seven]", "[why-seven", "needs", "did not find expected ',' or ']'"],
        ["[why-seven]", "[why-seven, why-six]", "needs", "there is no other lesson why-six"],
        ["---\nminutes", "\n---\nminutes", "---", "front matter begins in the first line"],
        ["# How does", "How does", "\nHow does", "the lesson has no title: begin with # and a space"],
        ["## Which", "# Which", "\n# Which", "a lesson has one title: begin sections with ##"],
        ["# How does", "So:\n\n# How does", "\n# How does", "the title comes before everything else"],
        ["The new one does.", "##Next", "\n##Next", "a heading needs a space after ##"],
        ["The new one does.", "##\u{a0}Next", "\n##\u{a0}Next", "the space after ## is a no-break space (U+00A0)"],
        ["The new one does.", "##", "\n##\n", "this heading is empty"],
        ["```yaml\n", "- [x] a\n- [ ] b\n\n```yaml\n", "\n- [x] a", "a question or a goal needs a heading with ##"],
        ["The new one does.", "End.\n\n- [x] a\n- [ ] b", "\n- [x] a", "each question and each goal needs a heading of its own, with ##"],
        ["way</summary>\n", "way</summary>\n\n- [x] a\n- [ ] b\n", "\n- [x] a", "questions and goals cannot be inside <details>"],
        ["\n</details>\n", "", "\n<details>", "this <details> is not closed"],
        ["The new one does.", "</details>", "\n</details>", "there is no <details> to close"],
        ["The new one does.", "```yaml cluster\na: 1\n```", "\n```yaml cluster\na", "the cluster must be described first"],
        ["{nodes: 2}\n", "{nodes: 2}\n```\n\n```yaml cluster\na: 1\n", "\n```yaml cluster\na", "the cluster is described twice"],
        ["{nodes: 2}", "{node: 2}", "\ncluster: {node", "unknown key \"node\""],
        ["cluster: {nodes: 2}\n", "", "\n```yaml cluster", "this block is empty"],
    ];
    mistakes.into_iter().for_each(assert_mistake);
}

#[test]
fn mistakes_in_questions_are_found() {
    let mistakes = [
        ["- [x] 5", "- [ ] 5", "\n- [ ] 4", "none of these options is ticked: write [x] for the right one"],
        ["- [ ] 4", "- [x] 4", "\n- [x] 5", "only one option can be right, and line 33 is ticked"],
        ["- [ ] 6", "- 6", "\n- 6", "each option begins with [ ] or [x], and a space"],
        ["- [x] 5", "- [x]5", "\n- [x]5", "each option begins with [ ] or [x], and a space"],
        ["- [ ] 6", "- [ ] six", "\n- [ ] six", "want a number, not \"six\""],
        ["- [ ] 6", "- [ ] 150%", "\n- [ ] 150%", "want a number, not \"150%\""],
        ["- [ ] 6", "- [ ] 5 or so", "\n- [ ] 5 or so", "this is the same option as in line 35"],
        ["The old one", "The new one", "\n- [ ] The new", "this is the same option as in line 50"],
        ["The old one", "*The new one*", "\n- [ ] *The new", "this is the same option as in line 50"],
        [
            "- [ ] 6\n\n",
            "- [ ] 6\n\n  ```console\n  $ kubectl get rs\n  ```\n\n",
            "\n  ```console",
            "nothing runs inside an option: move this block below the list",
        ],
        ["- [ ] The old one\n", "", "\n- [x] The new", "a question has at least two options"],
        [
            "## Which",
            "## A\n\n```predict\nmost pods\n```\n\n## Which",
            "\n```predict\nmost pods\n```\n\n## Which",
            "no options follow this block: want a list with [ ] and [x]",
        ],
        [
            "The new one does.",
            "```predict\nmost pods\n```",
            "\n```predict\nmost pods\n```\n\n## Up",
            "a predict block comes between a heading and the options",
        ],
        [
            "most pods\n",
            "most pod\n",
            "\nmost pod\n",
            "unknown measure \"most pod\": want one of most pods, most pods with leaving, fewest available, complete after, failed requests",
        ],
        ["```predict\nmost pods\n", "```predict most pods\n", "\n```predict", "this block is empty"],
        ["most pods\n", "most pods\nfewest available\n", "\nfewest available", "a predict block has only one measure"],
        ["- [x] 5 Pods\n- [ ] 6", "- [ ] 5 Pods\n- [x] 6", "\n- [x] 6", "most pods is 5, not 6"],
        [
            "- [x] The new one\n- [ ] The old one",
            "```predict\nmost pods\n```\n\n- [x] 4\n- [ ] 5",
            "\n## Which",
            "this section changes nothing, so there is nothing to predict",
        ],
    ];
    mistakes.into_iter().for_each(assert_mistake);
}

#[test]
fn mistakes_in_goals_are_found() {
    let mistakes = [
        ["available >= 4", "available > 4", "\nfewest available >", "want a condition such as most pods <= 16"],
        ["available >= 4", "available >= four", "\nfewest available >", "want a number, not \"four\""],
        [
            "complete after <= 30s",
            "complete after <= 1m 30s",
            "\ncomplete after <",
            "want a duration such as 45s or 1m30s, or never: not \"1m 30s\"",
        ],
        ["complete after <= 30s\n", "", "\n```goal", "this goal is reached even if nobody does anything: add a line such as image = web:3"],
        [
            "fewest available >= 4\ncomplete after <= 30s",
            "complete after >= 1s",
            "\n```goal",
            "this goal is reached even if nobody does anything",
        ],
        ["complete after <= 30s", "complete after <= 1s", "\ncomplete after <", "the solution does not reach this: complete after is 4s"],
        ["fewest available >= 4\ncomplete after <= 30s\n", "", "\n```goal", "this block is empty"],
        [
            "$ kubectl set image deployment/web web=web:3\ndeployment.apps/web image updated\n",
            "",
            "\ncomplete after <",
            "the solution does not reach this: complete after is never",
        ],
    ];
    mistakes.into_iter().for_each(assert_mistake);
    let text = LESSON.split("<details>").next().unwrap_or_default();
    assert_eq!(mistakes_in(text), ["57: this goal has no solution: want a console block in <details>"]);
}

#[test]
fn mistakes_in_commands_are_found() {
    let mistakes = [
        ["$ @advance 10s", "$ @advance 10", "\n$ @advance 10", "want a duration such as 45s or 1m30s, not \"10\""],
        ["$ @advance 10s", "$@advance 10s", "\n$@advance", "a command begins with $ and a space"],
        [
            "$ @advance 10s",
            "$ kubectl get rs | sort",
            "\n$ kubectl get rs",
            "there is no `sort` here; the nearest that works: kubectl get TYPE --sort-by=.metadata.name",
        ],
        ["$ @advance 10s", "$ ls", "\n$ ls", "there is no `ls` here, only: kubectl, curl, watch, grep, head, tail, wc, cat, echo, sleep"],
        ["$ @advance 10s", "$ @inject {pods: a}", "\n$ @inject", "missing key \"do\""],
        ["$ @advance 10s", "$ @inject {node: node-3, state: down}\n$ @advance 10s", "\n$ @inject", "there is no node node-3"],
        ["$ @advance 10s", "$ @inject {pods: app=wep, do: crash}\n$ @advance 10s", "\n$ @inject", "no running Pod matches"],
        ["$ @advance 10s", "$ @inject {node: node-1, state: down", "\n$ @inject", "did not find expected ',' or '}'"],
        ["$ @advance 10s", "$ kubectl 'get", "\n$ kubectl 'get", "a single quote is not closed"],
        ["$ @advance 10s", "# Wait", "\n# Wait", "a console block begins with $, a space and a command"],
        ["  replicas: 4", "  repicas: 4", "\n  repicas", "unknown field \"spec.repicas\""],
        ["  replicas: 4", "\treplicas: 4", "\n\treplicas", "found character that cannot start any token"],
        ["  replicas: 4", "  replicas: 3\n  replicas: 4", "\n  replicas: 4", "key \"replicas\" twice"],
        ["          40s\n```", "          40s", "\n```console\n$ @advance", "this block is not closed"],
        ["</summary>\n\n", "</summary>\n", "\n```console\n$ kubectl patch", "this block needs an empty line before it"],
        [
            "image updated",
            "image changed",
            "\ndeployment.apps/web image changed",
            "the command prints this instead: deployment.apps/web image updated",
        ],
        ["image updated\n", "image updated\nDone\n", "\nDone", "the command does not print this line"],
        ["deployment.apps/web image updated\n", "", "\n$ @advance 30s", "the command also prints this: deployment.apps/web image updated"],
    ];
    mistakes.into_iter().for_each(assert_mistake);
}

#[test]
fn the_page_begins_a_new_lesson_with_the_template_of_the_documentation() {
    let documentation = files::read(&files::root().join("docs/lessons.md"));
    let template = documentation.split("````markdown\n").nth(1).and_then(|rest| rest.split("````").next()).expect("there is a template");
    let Outcome { mistakes, text, .. } = run(template, &|_| false);
    assert_eq!((mistakes, text), (Vec::new(), files::read(&lesson("", "template"))), "only the output may differ");
    assert_eq!(what_runs(&files::read(&lesson("", "template"))), what_runs(&files::read(&lesson("zh-CN/", "template"))));
}

#[test]
fn update_rewrites_only_what_commands_print() {
    let wrong = LESSON.replace("deployment.apps/web image updated\n", "").replace("4/4 ", "3/4 ").replace("- [x] 5", "- [x] 7");
    let outcome = run(&wrong, &|_| true);
    assert_eq!(outcome.text, LESSON.replace("- [x] 5", "- [x] 7"));
    assert_eq!((outcome.mistakes.len(), outcome.differences.len()), (1, 3));
}

#[test]
fn colour_codes_are_named_in_prose_and_in_commands() {
    for plain in ["The new one does.", "$ @advance"] {
        let mistakes = mistakes_in(&LESSON.replacen(plain, &format!("\u{1b}[32m{plain}"), 1));
        assert!(mistakes[0].contains("has the colour codes of a terminal"), "{mistakes:?}");
    }
}
