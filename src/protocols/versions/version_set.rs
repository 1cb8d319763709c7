//! Operations on a set of versions, such as those stored by a node or collected by a read. The set is sorted by key
//! and then by version ID.

use crate::model::{Ballot, Fingerprint, Key, Version};
use std::hash::{Hash, Hasher};
use std::ops::Range;

/// The maximum number of siblings per key before the run is stopped. Real stores have a similar limit, because each
/// write is compared with all siblings and each read fetches them all.
const SIBLINGS_MAX: usize = 256;
/// The maximum number of out-of-order events in a node's version vectors before the run is stopped. The vectors
/// store these events individually.
const OUT_OF_ORDER_EVENTS_MAX: usize = 65_536;

/// How an incoming version relates to the stored versions of its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum VersionRelation {
    AlreadyStored,
    /// The version is already stored or superseded, but with last-writer-wins it extends the stored version vector.
    ExtendsVector,
    /// A stored version supersedes this one.
    SupersededBy(Ballot),
    /// The version is new and supersedes this many stored versions.
    New(u32),
    /// The version is concurrent with the given stored version, so both are kept.
    Sibling(Ballot),
    /// The version is concurrent with the stored version, and the later timestamp wins.
    LastWriterWins {
        /// The version that stays.
        winner: Ballot,
        /// The version that is dropped.
        loser: Ballot,
    },
}

/// The timestamp for last-writer-wins. A writer's timestamp is later than those of all versions that it had
/// seen, so a version never wins over one that was written after reading it.
fn lww_timestamp(version: &Version) -> (u64, Ballot) {
    (version.at, version.event)
}

/// Returns the index range of the versions of `key`.
fn key_range(stored: &[Version], key: Key) -> Range<usize> {
    stored.partition_point(|version| version.key < key)..stored.partition_point(|version| version.key <= key)
}

pub(super) fn versions_of(stored: &[Version], key: Key) -> std::slice::Iter<'_, Version> {
    stored[key_range(stored, key)].iter()
}

/// Returns whether a node's versions exceed the size limits, in which case the run must stop.
pub(super) fn exceeds_size_limits<'a>(versions: impl IntoIterator<Item = &'a Version>) -> bool {
    let (mut siblings, mut beyond) = ([0; 256], 0);
    versions.into_iter().any(|version| {
        let siblings = &mut siblings[usize::from(version.key.0)];
        *siblings += 1;
        beyond += version.past.beyond().len();
        *siblings > SIBLINGS_MAX || beyond > OUT_OF_ORDER_EVENTS_MAX
    })
}

/// Determines how `version` relates to the stored versions.
pub(super) fn classify(stored: &[Version], version: &Version, last_writer_wins: bool) -> VersionRelation {
    if last_writer_wins {
        return versions_of(stored, version.key)
            .next()
            .map_or(VersionRelation::New(0), |other| classify_by_timestamp(other, version));
    }
    if versions_of(stored, version.key).any(|same| same.event == version.event) {
        return VersionRelation::AlreadyStored;
    }
    if let Some(newer) = versions_of(stored, version.key).find(|newer| version.is_covered_by(newer)) {
        return VersionRelation::SupersededBy(newer.event);
    }
    let (covered, concurrent): (Vec<&Version>, Vec<&Version>) =
        versions_of(stored, version.key).partition(|other| other.is_covered_by(version));
    match concurrent.last() {
        None => VersionRelation::New(covered.len() as u32),
        Some(other) => VersionRelation::Sibling(other.event),
    }
}

/// Determines how `version` relates to the single stored version under last-writer-wins.
fn classify_by_timestamp(other: &Version, version: &Version) -> VersionRelation {
    let known = other.event == version.event || version.is_covered_by(other);
    if known && !other.clock().covers(&version.clock()) {
        VersionRelation::ExtendsVector
    } else if other.event == version.event {
        VersionRelation::AlreadyStored
    } else if known {
        VersionRelation::SupersededBy(other.event)
    } else if other.is_covered_by(version) {
        VersionRelation::New(1)
    } else if lww_timestamp(other) > lww_timestamp(version) {
        VersionRelation::LastWriterWins { winner: other.event, loser: version.event }
    } else {
        VersionRelation::LastWriterWins { winner: version.event, loser: other.event }
    }
}

/// Adds a version to a set: versions that are covered by another are dropped. The result does not depend on
/// the order in which versions arrive, or on how often.
///
/// With last-writer-wins, the winner also absorbs the loser's version vector, so that it supersedes the loser.
pub(super) fn merge(stored: &mut Vec<Version>, version: &Version, last_writer_wins: bool) {
    let of_key = key_range(stored, version.key);
    let present = &mut stored[of_key.clone()];
    if last_writer_wins && let Some(winner) = present.first_mut() {
        // With last-writer-wins there is at most one version of a key.
        let mut version = version.clone();
        if lww_timestamp(&version) > lww_timestamp(winner) {
            std::mem::swap(winner, &mut version);
        }
        let seen = if winner.event == version.event { version.past } else { version.clock() };
        winner.past.join(&seen);
    } else if present.binary_search_by_key(&version.event, |other| other.event).is_err()
        && !present.iter().any(|other| version.is_covered_by(other))
    {
        stored.extract_if(of_key, |other| other.is_covered_by(version)).for_each(drop);
        let place = stored.partition_point(|other| (other.key, other.event) < (version.key, version.event));
        stored.insert(place, version.clone());
    }
}

/// A checksum of the versions of a key: equal versions have equal checksums.
pub(super) fn checksum(stored: &[Version], key: Key) -> u32 {
    let mut state = Fingerprint::after(0);
    for version in versions_of(stored, key) {
        (version.event, &version.past).hash(&mut state);
    }
    (state.finish() >> 24) as u32
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ClientId, NodeId, RequestId, Value, VersionVector};

    /// A random history of writers that have read some of the earlier versions.
    fn history(seed: u64) -> Vec<Version> {
        let mut chance = crate::rig::TestRng(seed);
        let mut all: Vec<Version> = Vec::new();
        let mut issued = [0u32; 3];
        for number in 0..9u32 {
            let node = NodeId(chance.below(3) as u8);
            issued[node.index()] += 1;
            let mut past = VersionVector::new();
            for read in &all {
                if chance.below(3) == 0 {
                    past.join(&read.clock());
                }
            }
            let event = Ballot::new(issued[node.index()], node);
            let request = RequestId { client: ClientId(0), seq: number + 1 };
            let seen = all.iter().filter(|version| past.includes(version.event)).map(|version| version.at);
            let at = seen.max().map_or(0, |seen| seen + 1).max(chance.below(20) as u64);
            all.push(Version { key: Key(0), event, past, value: Value(number), request, at });
        }
        all
    }

    #[test]
    fn versions_come_to_the_same_in_whatever_order_they_come() {
        for seed in 0..300 {
            let all = history(seed);
            let mut chance = crate::rig::TestRng(seed ^ 77);
            let mut expected: Vec<&Version> =
                all.iter().filter(|version| !all.iter().any(|other| version.is_covered_by(other))).collect();
            expected.sort_by_key(|version| version.event);
            let mut shelves = vec![Vec::new(); 2];
            for stored in &mut shelves {
                for _ in 0..60 {
                    merge(stored, &all[chance.below(all.len())], false);
                }
                all.iter().for_each(|version| merge(stored, version, false));
                assert!(stored.iter().eq(expected.iter().copied()), "seed {seed}");
            }
            assert_eq!(checksum(&shelves[0], Key(0)), checksum(&shelves[1], Key(0)));
        }
    }

    #[test]
    fn where_clocks_decide_two_that_exchange_what_they_have_agree() {
        for seed in 0..300 {
            let all = history(seed);
            let mut chance = crate::rig::TestRng(seed ^ 78);
            let mut shelves = vec![Vec::new(); 2];
            for stored in &mut shelves {
                for _ in 0..9 {
                    merge(stored, &all[chance.below(all.len())], true);
                    assert_eq!(stored.len(), 1);
                }
            }
            for turn in 0..4 {
                let given: Vec<Version> = shelves[turn % 2].clone();
                given.iter().for_each(|version| merge(&mut shelves[1 - turn % 2], version, true));
            }
            assert_eq!(shelves[0], shelves[1], "seed {seed}");
        }
    }

    #[test]
    fn a_shelf_is_overgrown_by_the_siblings_of_one_key_or_by_gaps() {
        let first = history(0).swap_remove(0);
        let blind =
            |key, round| Version { key: Key(key), event: Ballot::new(round, NodeId(0)), ..first.clone() };
        let mut stored: Vec<Version> =
            (0..2).flat_map(|key| (1..=256).map(move |round| blind(key, round))).collect();
        assert!(!exceeds_size_limits(&stored));
        merge(&mut stored, &blind(0, 257), false);
        assert!(exceeds_size_limits(&stored));
        let mut gaps = blind(0, 1);
        (2..=1_025).for_each(|round| _ = gaps.past.insert(Ballot::new(round, NodeId(1))));
        assert!(!exceeds_size_limits(&vec![gaps.clone(); 64]) && exceeds_size_limits(&vec![gaps; 65]));
    }
}
