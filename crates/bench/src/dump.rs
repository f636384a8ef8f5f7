//! The dump that is measured: Deployments with ten Pods each, of which every tenth is stuck on a bad image.

use rollscope_api::yaml;
use rollscope_explain::{Analysis, State};
use rollscope_playground::dump;
use rollscope_playground::experiment::Experiment;
use rollscope_words::Language;
use std::rc::Rc;

/// Returns the output of `kubectl get -o yaml`, with the Events of the last hour.
pub fn text(deployments: u32) -> String {
    let manifest = |number: u32| {
        let manifest = crate::manifest(10, "shop:1") + crate::DETAILS;
        serde_json::json!({ "at": "0s", "apply": manifest.replace("web", &format!("web-{number}")) })
    };
    let bad_image =
        |number: u32| serde_json::json!({ "at": "2h", "run": format!("kubectl set image deployment/web-{number} web-{number}=shop:typo") });
    let steps: Vec<_> = (0..deployments).map(manifest).chain((0..deployments).step_by(10).map(bad_image)).collect();
    let nodes = serde_json::json!([{ "count": deployments.div_ceil(5), "cpu": 16, "memory": "64Gi" }]);
    let cluster = serde_json::json!({ "nodes": nodes, "kubelet": "detailed", "images": { "shop:typo": { "pull": "fails" } } });
    let scenario = serde_json::json!({ "scenario": "v1", "name": "a", "about": "A.", "cluster": cluster, "steps": steps, "until": "2h3m" });
    dump::print(Experiment::restore(&scenario.to_string()).expect("the scenario is valid").branch().cluster())
}

/// Only parses the YAML, object by object, because the whole list is beyond the parser's limits. Returns the number of parts.
pub fn parse(text: &str) -> usize {
    let objects: Vec<_> = text.split("\n- ").map(|object| yaml::parse_first(&format!("  {object}"))).collect();
    objects.iter().flatten().count()
}

/// Does the work of `rollscope explain`. Returns the number of stuck Deployments.
pub fn explain(text: &str) -> usize {
    let analysis = Analysis::new(Rc::new(dump::read(text).into_snapshot()));
    let verdicts: Vec<_> = (0..analysis.count()).map(|index| analysis.verdict(index, Language::En)).collect();
    verdicts.iter().filter(|verdict| verdict.state == State::Stuck).count()
}
