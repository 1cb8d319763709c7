//! Anti-entropy, in which two replicas compare their versions and exchange the differences.

use super::{Digest, Purpose, Put, StepContext, Timer, Why, version_set};
use crate::model::{Key, NodeId, Version};
use std::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Gossip {
    /// The next peer to compare with, as a distance on the ring.
    next_peer_offset: u8,
}

impl Gossip {
    pub(super) fn boot(ctx: &mut StepContext<'_>) -> Self {
        if ctx.config.settings.anti_entropy && ctx.config.node_count > 1 {
            ctx.set_timer(Timer::Compare, ctx.config.settings.compare);
        }
        Self { next_peer_offset: 1 }
    }

    /// Returns a checksum for each stored key that `peer` also replicates.
    fn shared_key_checksums(ctx: &StepContext<'_>, copies: &[Version], peer: NodeId) -> Vec<(Key, u32)> {
        let keys: BTreeSet<Key> = copies.iter().map(|version| version.key).collect();
        let keys = keys.into_iter().filter(|key| ctx.config.preference_list(*key).keepers.contains(&peer));
        keys.map(|key| (key, version_set::checksum(copies, key))).collect()
    }

    pub(super) fn on_anti_entropy_timer(&mut self, ctx: &mut StepContext<'_>, copies: &[Version]) {
        let nodes = ctx.config.node_count;
        if nodes < 2 || !ctx.config.settings.anti_entropy {
            ctx.because(Why::NobodyToCompare {});
            return;
        }
        let peer = NodeId::at((ctx.me.index() + usize::from(self.next_peer_offset)) % nodes);
        self.next_peer_offset =
            if usize::from(self.next_peer_offset) + 1 < nodes { self.next_peer_offset + 1 } else { 1 };
        ctx.set_timer(Timer::Compare, ctx.config.settings.compare);
        let sums = Self::shared_key_checksums(ctx, copies, peer);
        ctx.because(Why::Compare { to: peer, keys: sums.len() as u32 });
        ctx.send(peer, Digest { sums, answer: false });
    }

    pub(super) fn on_digest(
        &self,
        ctx: &mut StepContext<'_>,
        copies: &[Version],
        from: NodeId,
        digest: &Digest,
    ) {
        let Digest { ref sums, answer } = *digest;
        let theirs = |key: Key| sums.iter().find(|(known, _)| *known == key).map_or(0, |(_, sum)| *sum);
        let mine = Self::shared_key_checksums(ctx, copies, from);
        // A reply lists only the keys that differ.
        let own = mine.iter().map(|(key, _)| *key).filter(|_| !answer);
        let keys: BTreeSet<Key> = sums.iter().map(|(key, _)| *key).chain(own).collect();
        let differ: Vec<(Key, u32)> = keys
            .into_iter()
            .map(|key| (key, mine.iter().find(|(known, _)| *known == key).map_or(0, |(_, sum)| *sum)))
            .filter(|(key, sum)| theirs(*key) != *sum)
            .collect();
        let Some((key, _)) = differ.first() else {
            ctx.because(Why::Same { from });
            return;
        };
        ctx.because(Why::Differ { from, keys: differ.len() as u32, key: *key });
        for (key, _) in &differ {
            for version in version_set::versions_of(copies, *key) {
                let version = version.clone();
                ctx.send(from, Put { version, owner: from, purpose: Purpose::Sync });
            }
        }
        if !answer {
            ctx.send(from, Digest { sums: differ, answer: true });
        }
    }
}
