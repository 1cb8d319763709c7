//! Ways through the gallery, for visitors who do not know where to start.

use super::Words;
use super::{Claim, Scenario, What, find, gallery};
use crate::catalogue::NEAREST;
use crate::model::Lang;

/// A selection of gallery scenarios with a common theme.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Path {
    /// Each protocol's introduction, told as a story.
    Start,
    /// Properties that break although the code is right: by a weight, a clock, a partition.
    Break,
    /// Mistakes that were made in well-known systems and papers.
    Famous,
}

/// The real system that a search names, or begins to name, with the story that is nearest to it.
#[doc(hidden)]
#[must_use]
pub fn nearest(search: &str) -> Option<(&'static str, &'static Scenario)> {
    let search = search.to_lowercase();
    let is_named = |system: &str| {
        search
            .split_whitespace()
            .any(|word| word.len() >= system.len().min(5) && system.to_lowercase().starts_with(word))
    };
    let mut named = NEAREST.iter().filter(|(system, _)| is_named(system));
    named.find_map(|(system, id)| Some((*system, find(id).filter(|story| story.is_about(&search))?)))
}

/// Scenarios known from papers, post-mortems and other people's tests, the best known first.
const FAMOUS: [&str; 10] = [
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

impl Path {
    /// All ways, in the order in which they are offered.
    pub const ALL: [Self; 3] = [Self::Start, Self::Break, Self::Famous];

    /// The scenarios of this way.
    #[must_use]
    pub fn scenarios(self) -> Vec<&'static Scenario> {
        let all = gallery().iter().map(|(_, scenario)| scenario);
        match self {
            Self::Start => {
                let mut stories: Vec<_> = all.filter(|scenario| !scenario.story.is_empty()).collect();
                stories.dedup_by_key(|scenario| scenario.spec().id);
                stories
            }
            Self::Break => {
                let has_flaw = |scenario: &Scenario| scenario.settings.flaws().next().is_some();
                all.filter(|scenario| scenario.claims.iter().any(breaks) && !has_flaw(scenario)).collect()
            }
            Self::Famous => FAMOUS.iter().filter_map(|id| find(id)).collect(),
        }
    }
}

/// Whether the claim says that a property is violated.
fn breaks(claim: &Claim) -> bool {
    matches!(claim.what, What::Violated(_)) && claim.at_least > 0
}

impl Scenario {
    /// Whether every word of `search` occurs in the scenario's texts, in the name or keywords of its protocol, or in
    /// the name of a property that its claims mention.
    #[must_use]
    pub fn is_about(&self, search: &str) -> bool {
        let properties = self.claims.iter().filter_map(|claim| match claim.what {
            What::Violated(word) | What::Stuck(word) => word,
            What::Reached(word) => Some(word),
            What::Role { .. }
            | What::Rule { .. }
            | What::Decided { .. }
            | What::Fault { .. }
            | What::Hand(_)
            | What::Answered { .. } => None,
        });
        let words = [&self.title, &self.text].into_iter().chain(self.story.iter().map(|beat| &beat.say));
        let mut said = vec![self.id.to_lowercase(), self.entry.keywords.to_lowercase()];
        said.extend(properties.clone().map(|word| word.id.to_lowercase()));
        let names = properties.map(|word| word.name).chain([self.spec().name]).map(Words::from);
        let words = words.cloned().chain(names);
        said.extend(
            words.flat_map(|words| Lang::ALL.iter().map(move |lang| words.own(*lang).to_lowercase())),
        );
        search
            .to_lowercase()
            .replace('-', " ")
            .split_whitespace()
            .all(|word| said.iter().any(|text| text.contains(word)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::PROTOCOLS;

    #[test]
    fn every_protocol_has_its_minute_and_every_path_leads_somewhere() {
        let start: Vec<_> = Path::Start.scenarios().iter().map(|scenario| scenario.spec().id).collect();
        let all: Vec<_> = PROTOCOLS.iter().map(|entry| entry.id).collect();
        assert_eq!(start, all, "the first scenario of each protocol has a story");
        assert_eq!(Path::Famous.scenarios().len(), FAMOUS.len(), "each is in the gallery");
        assert!(Path::Break.scenarios().len() >= 10);
    }

    #[test]
    fn a_search_finds_words_protocols_and_properties() {
        let found = |search: &str| gallery().iter().filter(|(_, scenario)| scenario.is_about(search)).count();
        assert!(found("election safety") >= 2 && found("PAUSE lock") >= 1 && found("选举") >= 1);
        assert!(found("five of them keep copies of the same log") >= 1, "what stands on a card");
        for (search, protocol) in [
            ("Byzantine", "pbft"),
            ("BFT", "tendermint"),
            ("split-brain", "primary-backup"),
            ("脑裂", "primary-backup"),
            ("etcd", "raft"),
            ("ZooKeeper", "zab"),
            ("Cassandra", "version-store"),
            ("Redlock", "majority-lock"),
        ] {
            let is_found = |(_, it): &(_, Scenario)| it.entry.id == protocol && it.is_about(search);
            assert!(gallery().iter().any(is_found), "{search}");
        }
        assert_eq!((found("no such thing"), found("")), (0, gallery().len()));
    }
}
