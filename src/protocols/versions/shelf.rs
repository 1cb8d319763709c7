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
const BEYOND_MAX: usize = 65_536;

/// How an incoming version relates to the stored versions of its key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Standing {
    /// The version is already stored.
    Known,
    /// The version is already stored or superseded, but with last-writer-wins it extends the stored version vector.
    Grown,
    /// A stored version supersedes this one.
    Old(Ballot),
    /// The version is new and supersedes this many stored versions.
    New(u32),
    /// The version is concurrent with the given stored version, so both are kept.
    Sibling(Ballot),
    /// The version is concurrent with the stored version, and the later timestamp wins.
    ByClock {
        /// The version that stays.
        winner: Ballot,
        /// The version that is dropped.
        loser: Ballot,
    },
}

/// The timestamp for last-writer-wins. A writer's timestamp is later than those of all versions that it had
/// seen, so a version never wins over one that was written after reading it.
fn stamp(version: &Version) -> (u64, Ballot) {
    (version.at, version.event)
}

/// Returns the index range of the versions of `key`.
fn places(shelf: &[Version], key: Key) -> Range<usize> {
    shelf.partition_point(|version| version.key < key)..shelf.partition_point(|version| version.key <= key)
}

pub(super) fn of(shelf: &[Version], key: Key) -> std::slice::Iter<'_, Version> {
    shelf[places(shelf, key)].iter()
}

/// Returns whether a node's versions exceed the size limits, in which case the run must stop.
pub(super) fn is_overgrown<'a>(versions: impl IntoIterator<Item = &'a Version>) -> bool {
    let (mut siblings, mut beyond) = ([0; 256], 0);
    versions.into_iter().any(|version| {
        let siblings = &mut siblings[usize::from(version.key.0)];
        *siblings += 1;
        beyond += version.past.beyond().len();
        *siblings > SIBLINGS_MAX || beyond > BEYOND_MAX
    })
}

/// Determines how `version` relates to the stored versions.
pub(super) fn standing(shelf: &[Version], version: &Version, by_clock: bool) -> Standing {
    if by_clock {
        return of(shelf, version.key).next().map_or(Standing::New(0), |other| by_stamp(other, version));
    }
    if of(shelf, version.key).any(|same| same.event == version.event) {
        return Standing::Known;
    }
    if let Some(newer) = of(shelf, version.key).find(|newer| version.is_covered_by(newer)) {
        return Standing::Old(newer.event);
    }
    let (covered, beside): (Vec<&Version>, Vec<&Version>) =
        of(shelf, version.key).partition(|other| other.is_covered_by(version));
    match beside.last() {
        None => Standing::New(covered.len() as u32),
        Some(other) => Standing::Sibling(other.event),
    }
}

/// Determines how `version` relates to the single stored version under last-writer-wins.
fn by_stamp(other: &Version, version: &Version) -> Standing {
    let known = other.event == version.event || version.is_covered_by(other);
    if known && !other.clock().covers(&version.clock()) {
        Standing::Grown
    } else if other.event == version.event {
        Standing::Known
    } else if known {
        Standing::Old(other.event)
    } else if other.is_covered_by(version) {
        Standing::New(1)
    } else if stamp(other) > stamp(version) {
        Standing::ByClock { winner: other.event, loser: version.event }
    } else {
        Standing::ByClock { winner: version.event, loser: other.event }
    }
}

/// Adds a version to a set: versions that are covered by another are dropped. The result does not depend on
/// the order in which versions arrive, or on how often.
///
/// With last-writer-wins, the winner also absorbs the loser's version vector, so that it supersedes the loser.
pub(super) fn merge(shelf: &mut Vec<Version>, version: &Version, by_clock: bool) {
    let of_key = places(shelf, version.key);
    let present = &mut shelf[of_key.clone()];
    if by_clock && let Some(winner) = present.first_mut() {
        // With last-writer-wins there is at most one version of a key.
        let mut version = version.clone();
        if stamp(&version) > stamp(winner) {
            std::mem::swap(winner, &mut version);
        }
        let seen = if winner.event == version.event { version.past } else { version.clock() };
        winner.past.join(&seen);
    } else if present.binary_search_by_key(&version.event, |other| other.event).is_err()
        && !present.iter().any(|other| version.is_covered_by(other))
    {
        shelf.extract_if(of_key, |other| other.is_covered_by(version)).for_each(drop);
        let place = shelf.partition_point(|other| (other.key, other.event) < (version.key, version.event));
        shelf.insert(place, version.clone());
    }
}

/// A checksum of the versions of a key: equal versions have equal checksums.
pub(super) fn sum(shelf: &[Version], key: Key) -> u32 {
    let mut state = Fingerprint::after(0);
    for version in of(shelf, key) {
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
        let mut chance = crate::rig::Chance(seed);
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
            let mut chance = crate::rig::Chance(seed ^ 77);
            let mut expected: Vec<&Version> =
                all.iter().filter(|version| !all.iter().any(|other| version.is_covered_by(other))).collect();
            expected.sort_by_key(|version| version.event);
            let mut shelves = vec![Vec::new(); 2];
            for shelf in &mut shelves {
                for _ in 0..60 {
                    merge(shelf, &all[chance.below(all.len())], false);
                }
                all.iter().for_each(|version| merge(shelf, version, false));
                assert!(shelf.iter().eq(expected.iter().copied()), "seed {seed}");
            }
            assert_eq!(sum(&shelves[0], Key(0)), sum(&shelves[1], Key(0)));
        }
    }

    #[test]
    fn where_clocks_decide_two_that_exchange_what_they_have_agree() {
        for seed in 0..300 {
            let all = history(seed);
            let mut chance = crate::rig::Chance(seed ^ 78);
            let mut shelves = vec![Vec::new(); 2];
            for shelf in &mut shelves {
                for _ in 0..9 {
                    merge(shelf, &all[chance.below(all.len())], true);
                    assert_eq!(shelf.len(), 1);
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
        let mut shelf: Vec<Version> =
            (0..2).flat_map(|key| (1..=256).map(move |round| blind(key, round))).collect();
        assert!(!is_overgrown(&shelf));
        merge(&mut shelf, &blind(0, 257), false);
        assert!(is_overgrown(&shelf));
        let mut gaps = blind(0, 1);
        (2..=1_025).for_each(|round| _ = gaps.past.insert(Ballot::new(round, NodeId(1))));
        assert!(!is_overgrown(&vec![gaps.clone(); 64]) && is_overgrown(&vec![gaps; 65]));
    }
}
