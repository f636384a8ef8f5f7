//! Chooses the strategies that a plan tries: the one of the manifest, and a map of maxSurge by maxUnavailable.

use rollscope_api::deployment::DeploymentStrategy;
use rollscope_api::int_or_string::IntOrString;
use rollscope_api::value::Value;
use rollscope_cluster::controllers::deployment::bounds::surge_and_unavailable;
use rollscope_words::Language;
use serde::{Deserialize, Serialize};

const MAX_AXIS: usize = 8;
/// Larger values are written as percentages where possible, as those follow the replicas.
const LARGEST_COUNT: u32 = 6;
/// The usual values, in the order in which they get a place on an axis.
const USUAL: [&str; 10] = ["0", "1", "25%", "50%", "2", "10%", "4", "3", "6", "100%"];

/// A value of maxSurge or maxUnavailable.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Bound {
    pub pods: u32,
    /// As in a manifest: `3` or `25%`.
    pub text: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub enum Strategy {
    Recreate,
    Rolling { surge: Bound, unavailable: Bound },
}

#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Serialize)]
pub struct Map {
    /// The rows, in ascending order.
    pub surges: Vec<Bound>,
    /// The columns, in ascending order.
    pub unavailables: Vec<Bound>,
    /// The strategy of the manifest comes first, then all other cells of the map.
    pub strategies: Vec<Strategy>,
}

/// The numbers of Pods at which the best strategy is likely to be.
#[derive(Clone, Copy)]
pub(crate) struct Landmarks {
    pub(crate) replicas: u32,
    pub(crate) needed: u32,
    /// The most Pods that find a node.
    pub(crate) room: Option<u32>,
}

impl Map {
    /// The index of the manifest's own strategy.
    pub const WRITTEN: usize = 0;

    pub(crate) fn only(written: Strategy) -> Map {
        Map { surges: Vec::new(), unavailables: Vec::new(), strategies: vec![written] }
    }

    pub(crate) fn around(written: Strategy, Landmarks { replicas, needed, room }: Landmarks) -> Map {
        let (own_surge, own_unavailable) = match &written {
            Strategy::Recreate => (None, None),
            Strategy::Rolling { surge, unavailable } => (Some(surge), Some(unavailable)),
        };
        let spare = room.map_or(replicas, |room| room.saturating_sub(replicas).min(replicas));
        // With a surge of `needed`, all new Pods start at once. A larger surge than there is room for only adds Pods that wait.
        let surges = Axis { replicas, rounds_up: true, largest: (spare + spare / 2).max(2) }.values(own_surge, &[spare, needed.min(spare)]);
        let unavailables = Axis { replicas, rounds_up: false, largest: (replicas / 2).max(replicas - needed).max(3) }
            .values(own_unavailable, &[replicas - needed]);
        let mut map = Map { surges, unavailables, strategies: vec![written] };
        for surge in &map.surges {
            for unavailable in &map.unavailables {
                let strategy = Strategy::Rolling { surge: surge.clone(), unavailable: unavailable.clone() };
                if surge.pods + unavailable.pods > 0 && strategy.pods() != map.strategies[Map::WRITTEN].pods() {
                    map.strategies.push(strategy);
                }
            }
        }
        map
    }

    /// Returns the index of the strategy in a row and a column. `None` where both values are 0, which Kubernetes forbids.
    pub fn cell(&self, row: usize, column: usize) -> Option<usize> {
        let pods = Some((self.surges.get(row)?.pods, self.unavailables.get(column)?.pods));
        self.strategies.iter().position(|strategy| strategy.pods() == pods)
    }
}

struct Axis {
    replicas: u32,
    rounds_up: bool,
    /// Usual values above it are left out.
    largest: u32,
}

impl Axis {
    fn values(&self, written: Option<&Bound>, landmarks: &[u32]) -> Vec<Bound> {
        let usual = USUAL.map(|text| self.resolve(text));
        // 0% and 10% of 2 replicas allow one unavailable Pod, but 10% beside another surge allows none.
        let written = written.map(|bound| if self.resolve(&bound.text) == *bound { bound.clone() } else { Bound::count(bound.pods) });
        let plainest = |pods: u32| {
            let percentage = usual.iter().find(|bound| bound.pods == pods && pods > LARGEST_COUNT);
            percentage.cloned().unwrap_or_else(|| Bound::count(pods))
        };
        let within = usual.iter().map(|bound| bound.pods).filter(|pods| *pods <= self.largest.min(self.replicas));
        let mut values: Vec<Bound> = written.into_iter().collect();
        for pods in landmarks.iter().copied().chain(within) {
            let place = values.partition_point(|value| value.pods < pods);
            if values.len() < MAX_AXIS && values.get(place).is_none_or(|value| value.pods != pods) {
                values.insert(place, plainest(pods));
            }
        }
        values
    }

    fn resolve(&self, text: &str) -> Bound {
        let pods = IntOrString::parse(text).scaled_value(self.replicas as i32, self.rounds_up).unwrap_or(0);
        Bound { pods: pods.unsigned_abs(), text: text.to_string() }
    }
}

impl Bound {
    fn count(pods: u32) -> Bound {
        Bound { pods, text: pods.to_string() }
    }

    /// Returns a number, or a string with a percentage.
    pub fn to_value(&self) -> Value {
        IntOrString::parse(&self.text).to_value()
    }
}

impl Strategy {
    pub(crate) fn of(strategy: &DeploymentStrategy, replicas: u32) -> Strategy {
        let DeploymentStrategy::RollingUpdate { max_surge, max_unavailable } = strategy else { return Strategy::Recreate };
        let (surge, unavailable) = surge_and_unavailable(max_surge, max_unavailable, replicas as i32);
        Strategy::Rolling {
            surge: Bound { pods: surge, text: max_surge.to_string() },
            unavailable: Bound { pods: unavailable, text: max_unavailable.to_string() },
        }
    }

    /// Returns maxSurge and maxUnavailable as numbers of Pods. `None` for Recreate.
    pub fn pods(&self) -> Option<(u32, u32)> {
        match self {
            Strategy::Recreate => None,
            Strategy::Rolling { surge, unavailable } => Some((surge.pods, unavailable.pods)),
        }
    }

    /// Returns the fewest available Pods that it allows.
    pub(crate) fn floor(&self, replicas: u32) -> u32 {
        self.pods().map_or(0, |(_, unavailable)| replicas.saturating_sub(unavailable))
    }

    /// Returns `maxSurge 1, maxUnavailable 0` or `Recreate`.
    pub fn name(&self, language: Language) -> String {
        match self {
            Strategy::Recreate => "Recreate".to_string(),
            Strategy::Rolling { surge, unavailable } => {
                language.list(&[format!("maxSurge {}", surge.text), format!("maxUnavailable {}", unavailable.text)])
            }
        }
    }

    /// Returns `spec.strategy` of a Deployment.
    pub fn to_value(&self) -> Value {
        match self {
            Strategy::Recreate => Value::map([("type", "Recreate".into())]),
            Strategy::Rolling { surge, unavailable } => {
                let bounds = Value::map([("maxSurge", surge.to_value()), ("maxUnavailable", unavailable.to_value())]);
                Value::map([("type", "RollingUpdate".into()), ("rollingUpdate", bounds)])
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn axes(written: [&str; 2], replicas: u32, needed: u32, room: Option<u32>) -> [String; 2] {
        let [max_surge, max_unavailable] = written.map(IntOrString::parse);
        let written = Strategy::of(&DeploymentStrategy::RollingUpdate { max_surge, max_unavailable }, replicas);
        let map = Map::around(written, Landmarks { replicas, needed, room });
        assert_eq!(map.strategies.len(), map.surges.len() * map.unavailables.len() - 1, "each cell is tried once");
        [map.surges, map.unavailables].map(|axis| axis.into_iter().map(|bound| bound.text).collect::<Vec<_>>().join(" "))
    }

    #[test]
    fn the_axes_have_the_written_values_the_limits_and_usual_values() {
        assert_eq!(axes(["1", "0"], 12, 10, Some(16)), ["0 1 2 3 4 6", "0 1 2 3 4 6"]);
        assert_eq!(axes(["25%", "25%"], 12, 9, None), ["0 1 2 25% 4 6 9 100%", "0 1 2 25% 4 6"]);
        assert_eq!(axes(["25%", "25%"], 1_000, 930, Some(1_300)), ["0 1 2 3 4 10% 25% 300", "0 1 2 4 70 10% 25% 50%"]);
        assert_eq!(axes(["25%", "25%"], 1, 1, None), ["0 25%", "25% 1"]);
        assert_eq!(axes(["0%", "10%"], 2, 1, None), ["0% 1 2", "0 1 2"], "10% is one Pod only without a surge");
    }
}
