//! Failures in words: in the panel, and on the timeline.

use super::ActiveFailure;
use crate::engine::page::apply::describe;
use crate::words::{t, tf};
use rollscope_playground::branch::Branch;
use rollscope_playground::failures::{Failure, ImageFailure, Injection, PodAction, PodFailure};
use rollscope_playground::manifest::Manifest;
use rollscope_playground::scenario::{format_duration, parse_injection};
use rollscope_playground::view::LoadDial;
use rollscope_playground::view::SetKind;
use rollscope_words::key;

/// Says what a failure does, or what is the case from now on. `target` is the label of its Pods or its Secret.
pub(super) fn sentence(failure: &Failure, target: &str, goes_unnoticed: bool) -> String {
    match failure {
        Failure::Image(image, failure) => tf(image_sentences(*failure, goes_unnoticed)[0], &[&without_registry(image)]),
        Failure::NextImage { image, failure, .. } => tf(image_sentences(*failure, goes_unnoticed)[1], &[&without_registry(image)]),
        Failure::MissingSecret(_) => tf("The Secret {} is deleted. Containers that have started keep running.", &[&target]),
        Failure::NextSecret { name, .. } => tf("A new revision is rolled out. It needs the Secret {}, which does not exist.", &[name]),
        Failure::NoRoom => t("Other Pods request all CPU that is free on the nodes.").to_string(),
        Failure::NextWithoutRoom(_) => {
            t("Other Pods request all free CPU. These Pods request none, so a revision that requests 100m is rolled out.").to_string()
        }
        Failure::NodeDown(node) => tf("{} goes down.", &[node]),
        Failure::Drained(node) => tf("{} is drained: it takes no new Pods, and its Pods are evicted.", &[node]),
        Failure::Cordoned(node) => tf("{} takes no new Pods. Its Pods keep running.", &[node]),
        Failure::ControllerStopped(controller) => tf("The {} controller stops.", &[&controller.kind()]),
        Failure::Quota(key, pods) => {
            let namespace = key.split('/').next().unwrap_or_default();
            let pods = count_word(pods.map(|pods| pods as usize));
            tf("A quota allows at most {} in the namespace {}.", &[&pods, &namespace])
        }
        Failure::Pods(pods, failure) => {
            let what = match (failure, pods.count) {
                (PodFailure::Crash, _) => key("The containers of {0} of {1} exit with code 1."),
                (PodFailure::Unready, Some(1)) => key("{0} of {1} becomes unready."),
                (PodFailure::Unready, _) => key("{0} of {1} become unready."),
                (PodFailure::Delete, Some(1)) => key("{0} of {1} is deleted."),
                (PodFailure::Delete, _) => key("{0} of {1} are deleted."),
                (PodFailure::Evict, Some(1)) => key("{0} of {1} is evicted."),
                (PodFailure::Evict, _) => key("{0} of {1} are evicted."),
            };
            let count =
                if *failure == PodFailure::Crash && pods.count.is_none() { t("all Pods").to_string() } else { count_word(pods.count) };
            tf(what, &[&count, &target])
        }
    }
}

/// Returns the keys for a failing image: as it is, as the next version, and in the list of active failures.
fn image_sentences(failure: ImageFailure, goes_unnoticed: bool) -> [&'static str; 3] {
    match (failure, goes_unnoticed) {
        (ImageFailure::PullFails, _) => [
            key("{} cannot be pulled any more. Pods that have started keep running."),
            key("The next version, {}, is rolled out. It cannot be pulled."),
            key("{} cannot be pulled"),
        ],
        (ImageFailure::Crashes, _) => [
            key("New containers of {} crash 2 s after each start."),
            key("The next version, {}, is rolled out. Its containers crash 2 s after each start."),
            key("{} crashes"),
        ],
        (ImageFailure::OutOfMemory, _) => [
            key("New containers of {} run out of memory 10 s after each start."),
            key("The next version, {}, is rolled out. Its containers run out of memory 10 s after each start."),
            key("{} runs out of memory"),
        ],
        (ImageFailure::Slow, false) => [
            key("New containers of {} take 1 min longer to become ready."),
            key("The next version, {}, is rolled out. Its containers take 1 min longer to become ready."),
            key("{} takes 1 min longer to become ready"),
        ],
        (ImageFailure::Slow, true) => [
            key("New containers of {} take 1 min longer to answer. Without a readiness probe, they are Ready anyway."),
            key("The next version, {}, is rolled out. It takes 1 min longer to answer. Without a readiness probe, it is Ready anyway."),
            key("{} takes 1 min longer to answer"),
        ],
        (ImageFailure::NeverReady, false) => [
            key("New containers of {} run, but never become ready."),
            key("The next version, {}, is rolled out. Its containers run, but never become ready."),
            key("{} is never ready"),
        ],
        (ImageFailure::NeverReady, true) => [
            key("New containers of {} never answer. Without a readiness probe, they are Ready anyway."),
            key("The next version, {}, is rolled out. It never answers. Without a readiness probe, it is Ready anyway."),
            key("{} never answers"),
        ],
        (ImageFailure::Hangs, false) => [
            key("New containers of {} stop answering 10 s after each start."),
            key("The next version, {}, is rolled out. Its containers stop answering 10 s after each start."),
            key("{} hangs"),
        ],
        (ImageFailure::Hangs, true) => [
            key("New containers of {} stop answering after 10 s. No probe notices, so they stay Ready."),
            key("The next version, {}, is rolled out. It stops answering after 10 s. No probe notices, so it stays Ready."),
            key("{} hangs"),
        ],
    }
}

/// `gb-frontend:v3` for `gcr.io/google-samples/gb-frontend:v3`.
fn without_registry(image: &str) -> &str {
    image.rsplit('/').next().unwrap_or(image)
}

/// `1 Pod`, `2 Pods`, `all Pods`.
fn count_word(count: Option<usize>) -> String {
    match count {
        Some(1) => t("1 Pod").to_string(),
        Some(count) => tf("{} Pods", &[&count]),
        None => t("All Pods").to_string(),
    }
}

/// A failure that lasts, and its effect in words.
pub(super) fn active_failure(failure: Failure, branch: &Branch, draft: &Manifest) -> ActiveFailure {
    let goes_unnoticed = failure.goes_unnoticed(branch, draft);
    let text = match &failure {
        Failure::Image(image, failure) | Failure::NextImage { image, failure, .. } => {
            tf(image_sentences(*failure, goes_unnoticed)[2], &[&without_registry(image)])
        }
        Failure::MissingSecret(name) | Failure::NextSecret { name, .. } => {
            tf("The Secret {} is missing", &[&name.rsplit('/').next().unwrap_or(name)])
        }
        Failure::NoRoom | Failure::NextWithoutRoom(_) => t("Other Pods fill the nodes").to_string(),
        Failure::NodeDown(node) => tf("{} is down", &[node]),
        Failure::Cordoned(node) | Failure::Drained(node) => tf("{} is cordoned", &[node]),
        Failure::ControllerStopped(controller) => tf("The {} controller is stopped", &[&controller.kind()]),
        Failure::Quota(key, Some(pods)) => {
            tf("Quota {0}: {1} at most", &[&key.rsplit('/').next().unwrap_or(key), &count_word(Some(*pods as usize))])
        }
        Failure::Quota(key, None) => tf("Quota {}", &[&key.rsplit('/').next().unwrap_or(key)]),
        Failure::Pods(pods, _) => tf("{} not ready", &[&count_word(pods.count)]),
    };
    ActiveFailure { text: SetKind::of(branch.cluster().release()).reword(text), note: caveat(&failure), failure }
}

/// Says what lifting a failure does not do, or not at once.
fn caveat(failure: &Failure) -> Option<&'static str> {
    match failure {
        Failure::Quota(_, Some(_)) => {
            Some(t("Refused Pods are retried at growing intervals. After the quota changes, the next try can be minutes away."))
        }
        Failure::Image(_, ImageFailure::Hangs) => Some(t("Lifting it does not help containers that are still Ready: they need a restart.")),
        Failure::MissingSecret(_) => Some(t("Lifting it creates the Secret with placeholder values.")),
        _ => None,
    }
}

/// The label of a failure on the timeline, from the injection as JSON.
pub(crate) fn injection_label(text: &str) -> String {
    let Ok(injection) = parse_injection(text) else { return String::new() };
    match injection.injection {
        Injection::Node { name, down: true } => tf("{} down", &[&name]),
        Injection::Node { name, down: false } => tf("{} up", &[&name]),
        Injection::Controller { controller, stopped: true } => tf("{} controller stopped", &[&controller.kind()]),
        Injection::Controller { controller, stopped: false } => tf("{} controller runs", &[&controller.kind()]),
        Injection::Image { name, becomes, .. } => format!("{} {}", without_registry(&name), describe(&becomes)),
        Injection::Nodes(groups) => tf("{} nodes", &[&groups.iter().map(|group| group.count).sum::<u32>()]),
        Injection::Pods { count, action, .. } => {
            let what = match action {
                PodAction::Crash => key("{} crash"),
                PodAction::Unready => key("{} not ready"),
                PodAction::Ready => key("{} ready again"),
                PodAction::Delete => key("{} deleted"),
                PodAction::Evict => key("{} evicted"),
                PodAction::Gate { is_open: true, .. } => key("gate opens: {}"),
                PodAction::Gate { is_open: false, .. } => key("gate closes: {}"),
            };
            tf(what, &[&count_word(count)])
        }
        Injection::Load(load) => tf("load {}", &[&LoadDial::text(load.cpu_millis)]),
        Injection::Traffic { settings, .. } => tf("{} requests/s", &[&settings.requests_per_second]),
        Injection::GateOpens { after: Some(after), .. } => tf("gate opens after {}", &[&format_duration(after)]),
        Injection::GateOpens { after: None, .. } => t("gate stays closed").to_string(),
        Injection::CrashAfterWrites { controller, writes } => tf("{} controller crashes after {} writes", &[&controller.kind(), &writes]),
        Injection::WatchDelay { controller, delay } => tf("{} controller is {} behind", &[&controller.kind(), &format_duration(delay)]),
    }
}
