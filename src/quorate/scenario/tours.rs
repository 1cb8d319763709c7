//! Selections of gallery scenarios with a common theme.

use super::{Claim, EventPattern, Scenario, find, gallery};

/// A selection of gallery scenarios with a common theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GalleryTour {
    /// Violations that are caused by weights, clocks or partitions rather than by a bug in the protocol.
    Break,
    /// Mistakes that were made in well-known systems and papers.
    Famous,
}

/// Scenarios known from papers, post-mortems and other people's tests, the best known first.
const FAMOUS_SCENARIOS: [&str; 10] = [
    "raft/figure-8",
    "majority-lock/pause",
    "lock-service/no-fencing",
    "raft/single-step",
    "raft/disruptive-server",
    "multi-paxos/figure-1",
    "version-store/figure-3",
    "raft/local-reads",
    "zab/figure-1",
    "raft/forgets-vote",
];

impl GalleryTour {
    /// Returns the scenarios in this tour.
    #[must_use]
    pub fn scenarios(self) -> Vec<&'static Scenario> {
        match self {
            Self::Break => {
                let all = gallery().iter().map(|(_, scenario)| scenario);
                let has_flaw = |scenario: &Scenario| scenario.settings.flaws().next().is_some();
                all.filter(|scenario| scenario.claims.iter().any(expects_violation) && !has_flaw(scenario))
                    .collect()
            }
            Self::Famous => FAMOUS_SCENARIOS.iter().filter_map(|id| find(id)).collect(),
        }
    }
}

/// Whether the claim says that a property is violated.
fn expects_violation(claim: &Claim) -> bool {
    matches!(claim.what, EventPattern::Violated(_)) && claim.at_least > 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_tour_has_its_scenarios() {
        assert_eq!(GalleryTour::Famous.scenarios().len(), FAMOUS_SCENARIOS.len(), "each is in the gallery");
        assert!(GalleryTour::Break.scenarios().len() >= 10);
    }
}
