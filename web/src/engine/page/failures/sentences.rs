//! Failures in words: in the panel, and on the timeline.

use super::ActiveFailure;
use crate::engine::page::apply::describe;
use crate::words::{t, tf};
use rollscope_playground::failures::{Failure, ImageFailure, Injection, PodAction, PodFailure};
use rollscope_playground::scenario::{format_duration, parse_injection};
use rollscope_words::key;

/// Says what a failure does, or what is the case from now on. `target` is the label of its Pods.
pub(super) fn sentence(failure: &Failure, target: &str) -> String {
    match failure {
        Failure::Image(image, ImageFailure::PullFails) => {
            tf("{} cannot be pulled any more. Pods that have started keep running.", &[&without_registry(image)])
        }
        Failure::Image(image, ImageFailure::Crashes) => tf("New containers of {} crash 2 s after each start.", &[&without_registry(image)]),
        Failure::Image(image, ImageFailure::Slow) => {
            tf("New containers of {} take 1 min longer to become ready.", &[&without_registry(image)])
        }
        Failure::Image(image, ImageFailure::NeverReady) => {
            tf("New containers of {} run, but never become ready.", &[&without_registry(image)])
        }
        Failure::NextImage { image, failure, .. } => {
            let english = match failure {
                ImageFailure::PullFails => key("The next version, {}, is rolled out. It cannot be pulled."),
                ImageFailure::Crashes => key("The next version, {}, is rolled out. Its containers crash 2 s after each start."),
                ImageFailure::Slow => key("The next version, {}, is rolled out. Its containers take 1 min longer to become ready."),
                ImageFailure::NeverReady => key("The next version, {}, is rolled out. Its containers run, but never become ready."),
            };
            tf(english, &[&without_registry(image)])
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
pub(super) fn active_failure(failure: Failure) -> ActiveFailure {
    let text = match &failure {
        Failure::Image(image, failure) | Failure::NextImage { image, failure, .. } => image_text(image, *failure),
        Failure::NodeDown(node) => tf("{} is down", &[node]),
        Failure::Cordoned(node) | Failure::Drained(node) => tf("{} is cordoned", &[node]),
        Failure::ControllerStopped(controller) => tf("The {} controller is stopped", &[&controller.kind()]),
        Failure::Quota(key, Some(pods)) => {
            tf("Quota {0}: {1} at most", &[&key.rsplit('/').next().unwrap_or(key), &count_word(Some(*pods as usize))])
        }
        Failure::Quota(key, None) => tf("Quota {}", &[&key.rsplit('/').next().unwrap_or(key)]),
        Failure::Pods(pods, _) => tf("{} not ready", &[&count_word(pods.count)]),
    };
    let note = matches!(failure, Failure::Quota(_, Some(_)))
        .then(|| t("Refused Pods are tried again ever more rarely. After a change of the quota, that can take minutes."));
    ActiveFailure { text, note, failure }
}

fn image_text(image: &str, failure: ImageFailure) -> String {
    let text = match failure {
        ImageFailure::PullFails => key("{} cannot be pulled"),
        ImageFailure::Crashes => key("{} crashes"),
        ImageFailure::Slow => key("{} takes 1 min longer to become ready"),
        ImageFailure::NeverReady => key("{} is never ready"),
    };
    tf(text, &[&without_registry(image)])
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
            };
            tf(what, &[&count_word(count)])
        }
        Injection::CrashAfterWrites { controller, writes } => tf("{} controller crashes after {} writes", &[&controller.kind(), &writes]),
        Injection::WatchDelay { controller, delay } => tf("{} controller is {} behind", &[&controller.kind(), &format_duration(delay)]),
    }
}
