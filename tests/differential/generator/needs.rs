//! Random Pod specs with everything that the scheduler looks at.

use super::Generator;
use super::scheduling::ZONE;
use serde_json::{Value, json};

const HOST: &str = "kubernetes.io/hostname";
const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";

impl Generator {
    pub(super) fn pod_spec(&mut self, name: &str) -> Value {
        let image = format!("{name}:{}", self.next_version());
        let mut spec = json!({"containers": [{"name": "web", "image": image, "resources": self.resources()}]});
        if self.one_in(6) {
            let (port, protocol, ip) = (80 + self.random.below(2), self.pick(&["TCP", "TCP", "UDP"]), self.pick(&["", "", "10.0.0.1"]));
            spec["containers"][0]["ports"] = json!([{"containerPort": 80, "hostPort": port, "protocol": protocol, "hostIP": ip}]);
        }
        if self.one_in(6) {
            let sidecar = json!({"name": "proxy", "image": "proxy:1", "restartPolicy": "Always", "resources": self.resources()});
            let init = json!({"name": "init", "image": "init:1", "resources": self.resources()});
            spec["initContainers"] = if self.one_in(2) { json!([sidecar, init]) } else { json!([init, sidecar]) };
        }
        if self.one_in(8) {
            spec["nodeSelector"] = json!({"disk": "ssd"});
        }
        if self.one_in(3) {
            spec["tolerations"] = json!([self.toleration()]);
        }
        if self.one_in(3) {
            let keys = [&[HOST][..], &[ZONE], &[ZONE, HOST]][self.random.below(3) as usize];
            spec["topologySpreadConstraints"] = keys.iter().map(|key| self.spread(name, key)).collect();
        }
        self.add_affinity(&mut spec);
        spec
    }

    fn resources(&mut self) -> Value {
        let (cpu, memory) = (self.pick(&["100m", "250m", "333m", "500m", "1", "1200m"]), self.pick(&["64Mi", "300M", "512Mi", "1Gi"]));
        match self.random.below(7) {
            0 => json!({}),
            1 => json!({"requests": {"cpu": cpu}}),
            2 => json!({"requests": {"memory": memory}}),
            3 => json!({"limits": {"cpu": cpu, "memory": memory}}),
            _ => json!({"requests": {"cpu": cpu, "memory": memory}}),
        }
    }

    fn toleration(&mut self) -> Value {
        match self.random.below(5) {
            0 => json!({"operator": "Exists"}),
            1 => json!({"key": "gpu", "value": "yes", "effect": "NoSchedule"}),
            2 => json!({"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 20}),
            _ => json!({"key": self.pick(&["gpu", "spot"]), "operator": "Exists"}),
        }
    }

    fn spread(&mut self, name: &str, key: &str) -> Value {
        let (skew, when) = (1 + self.random.below(2), self.pick(&["DoNotSchedule", "DoNotSchedule", "ScheduleAnyway"]));
        let selector = json!({"matchLabels": {"app": if self.one_in(5) { self.deployment() } else { name }}});
        let mut spread = json!({"topologyKey": key, "maxSkew": skew, "whenUnsatisfiable": when, "labelSelector": selector});
        match self.random.below(7) {
            0 if when == "DoNotSchedule" => spread["minDomains"] = json!(3),
            1 => spread["nodeTaintsPolicy"] = json!("Honor"),
            2 => spread["nodeAffinityPolicy"] = json!("Ignore"),
            3 => spread["matchLabelKeys"] = json!(["pod-template-hash"]),
            _ => {}
        }
        spread
    }

    fn add_affinity(&mut self, spec: &mut Value) {
        if self.one_in(6) {
            let terms: Value = (0..1 + self.random.below(2)).map(|_| self.node_term()).collect();
            spec["affinity"]["nodeAffinity"][REQUIRED] = json!({"nodeSelectorTerms": terms});
        }
        if self.one_in(5) {
            let terms = (0..2).map(|_| json!({"weight": 1 + self.random.below(100), "preference": self.node_term()}));
            spec["affinity"]["nodeAffinity"][PREFERRED] = terms.collect();
        }
        for (kind, rarity) in [("podAffinity", 8), ("podAntiAffinity", 4)] {
            if self.one_in(rarity) {
                spec["affinity"][kind][REQUIRED] = json!([self.pod_term()]);
            }
            if self.one_in(rarity) {
                spec["affinity"][kind][PREFERRED] = json!([{"weight": 1 + self.random.below(100), "podAffinityTerm": self.pod_term()}]);
            }
        }
    }

    fn node_term(&mut self) -> Value {
        let expression = match self.random.below(4) {
            0 => json!({"key": ZONE, "operator": self.pick(&["In", "NotIn"]), "values": ["a", self.pick(&["b", "d"])]}),
            1 => json!({"key": "disk", "operator": self.pick(&["Exists", "DoesNotExist"])}),
            2 => json!({"key": "generation", "operator": self.pick(&["Gt", "Lt"]), "values": ["2"]}),
            _ => json!({"key": "disk", "operator": "In", "values": ["ssd"]}),
        };
        json!({"matchExpressions": [expression]})
    }

    fn pod_term(&mut self) -> Value {
        let labels = if self.one_in(8) { json!({"tier": "front"}) } else { json!({"app": self.deployment()}) };
        let mut term = json!({"topologyKey": self.pick(&[HOST, HOST, ZONE]), "labelSelector": {"matchLabels": labels}});
        if self.one_in(5) {
            term["matchLabelKeys"] = json!(["pod-template-hash"]);
        }
        term
    }
}
