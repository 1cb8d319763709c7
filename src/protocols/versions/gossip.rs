//! Anti-entropy, in which two replicas compare their versions and exchange the differences.

use super::{Digest, Purpose, Put, Timer, Turn, Why, shelf};
use crate::model::{Key, NodeId, Version};
use std::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Gossip {
    /// The next peer to compare with, as a distance on the ring.
    next: u8,
}

impl Gossip {
    pub(super) fn boot(turn: &mut Turn<'_>) -> Self {
        if turn.config.set.anti_entropy && turn.config.nodes > 1 {
            turn.set_timer(Timer::Compare, turn.config.set.compare);
        }
        Self { next: 1 }
    }

    /// Returns a checksum for each stored key that `peer` also replicates.
    fn shared(turn: &Turn<'_>, copies: &[Version], peer: NodeId) -> Vec<(Key, u32)> {
        let keys: BTreeSet<Key> = copies.iter().map(|version| version.key).collect();
        let keys = keys.into_iter().filter(|key| turn.config.of(*key).keepers.contains(&peer));
        keys.map(|key| (key, shelf::sum(copies, key))).collect()
    }

    pub(super) fn on_compare(&mut self, turn: &mut Turn<'_>, copies: &[Version]) {
        let nodes = turn.config.nodes;
        if nodes < 2 || !turn.config.set.anti_entropy {
            turn.because(Why::NobodyToCompare {});
            return;
        }
        let peer = NodeId::at((turn.me.index() + usize::from(self.next)) % nodes);
        self.next = if usize::from(self.next) + 1 < nodes { self.next + 1 } else { 1 };
        turn.set_timer(Timer::Compare, turn.config.set.compare);
        let sums = Self::shared(turn, copies, peer);
        turn.because(Why::Compare { to: peer, keys: sums.len() as u32 });
        turn.send(peer, Digest { sums, answer: false });
    }

    pub(super) fn on_digest(&self, turn: &mut Turn<'_>, copies: &[Version], from: NodeId, digest: &Digest) {
        let Digest { ref sums, answer } = *digest;
        let theirs = |key: Key| sums.iter().find(|(known, _)| *known == key).map_or(0, |(_, sum)| *sum);
        let mine = Self::shared(turn, copies, from);
        // A reply lists only the keys that differ.
        let own = mine.iter().map(|(key, _)| *key).filter(|_| !answer);
        let keys: BTreeSet<Key> = sums.iter().map(|(key, _)| *key).chain(own).collect();
        let differ: Vec<(Key, u32)> = keys
            .into_iter()
            .map(|key| (key, mine.iter().find(|(known, _)| *known == key).map_or(0, |(_, sum)| *sum)))
            .filter(|(key, sum)| theirs(*key) != *sum)
            .collect();
        let Some((key, _)) = differ.first() else {
            turn.because(Why::Same { from });
            return;
        };
        turn.because(Why::Differ { from, keys: differ.len() as u32, key: *key });
        for (key, _) in &differ {
            for version in shelf::of(copies, *key) {
                let version = version.clone();
                turn.send(from, Put { version, owner: from, purpose: Purpose::Sync });
            }
        }
        if !answer {
            turn.send(from, Digest { sums: differ, answer: true });
        }
    }
}
