//! The releases of Kubernetes that can be simulated.
//!
//! Releases have no order that code could compare. Code asks for a named fact instead: `release.has(Fact::TerminatingReplicas)`.
//! `facts.rs` has all of them in one table.

mod facts;
mod fields;

pub use facts::Fact;
pub use fields::FieldChange;

use crate::hint::Hint;
use std::fmt::{self, Display, Formatter};
use std::str::FromStr;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Release {
    /// The first design of Deployments, on ReplicationControllers.
    Proposal,
    /// The last release that served the beta APIs. Its controllers are those of 1.31.
    V1_15,
    V1_31,
    V1_32,
    V1_33,
    V1_34,
    V1_35,
    /// The release of everything that names none. This never changes, so that stored files keep their meaning.
    #[default]
    V1_36,
    V1_37,
}

impl Release {
    /// In the order in which they appeared.
    pub const ALL: [Release; 9] = [
        Release::Proposal,
        Release::V1_15,
        Release::V1_31,
        Release::V1_32,
        Release::V1_33,
        Release::V1_34,
        Release::V1_35,
        Release::V1_36,
        Release::V1_37,
    ];

    /// The release of new experiments.
    pub const NEWEST: Release = Release::V1_37;

    pub fn name(self) -> &'static str {
        ["proposal", "1.15", "1.31", "1.32", "1.33", "1.34", "1.35", "1.36", "1.37"][self as usize]
    }

    /// Returns the version that kubectl and the nodes report: the patch that was recorded.
    pub fn version(self) -> &'static str {
        ["v1.1.0", "v1.15.12", "v1.31.14", "v1.32.13", "v1.33.13", "v1.34.4", "v1.35.12", "v1.36.3", "v1.37.3"][self as usize]
    }

    #[inline]
    pub fn has(self, fact: Fact) -> bool {
        fact.releases().contains(self)
    }

    /// Returns the facts that hold in this release but not in the other.
    pub fn facts_missing_in(self, other: Release) -> impl Iterator<Item = Fact> {
        Fact::ALL.iter().copied().filter(move |fact| self.has(*fact) && !other.has(*fact))
    }
}

impl Display for Release {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl FromStr for Release {
    type Err = Hint;

    /// Parses a name such as `1.33`, or a version as `kubectl get nodes` prints it: `v1.33.5-gke.100`.
    fn from_str(text: &str) -> Result<Release, Hint> {
        let version = text.strip_prefix('v').filter(|rest| rest.starts_with('1')).unwrap_or(text);
        let patch = version.match_indices('.').nth(1).filter(|(dot, _)| version[dot + 1..].starts_with(|c: char| c.is_ascii_digit()));
        let name = patch.map_or(version, |(dot, _)| &version[..dot]);
        Release::ALL.into_iter().find(|release| release.name() == name).ok_or_else(|| {
            Hint::new("unknown release {}, want one of {}", &[&format!("{text:?}"), &Release::ALL.map(Release::name).join(", ")])
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_parsed_as_they_are_written() {
        for release in Release::ALL {
            assert_eq!(release.name().parse(), Ok(release));
        }
        assert_eq!("v1.33".parse(), Ok(Release::V1_33));
        assert_eq!(Release::default().name(), "1.36");
    }

    #[test]
    fn an_unknown_release_gets_a_list_of_the_known_ones() {
        let error = "1.30".parse::<Release>().expect_err("1.30 is not simulated").to_string();
        assert_eq!(error, "unknown release \"1.30\", want one of proposal, 1.15, 1.31, 1.32, 1.33, 1.34, 1.35, 1.36, 1.37");
    }

    #[test]
    fn every_fact_tells_some_releases_from_others() {
        for fact in Fact::ALL {
            let count = Release::ALL.iter().filter(|release| release.has(*fact)).count();
            assert!((1..Release::ALL.len()).contains(&count), "{fact:?}");
        }
    }
}
