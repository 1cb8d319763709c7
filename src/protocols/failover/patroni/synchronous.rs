//! Patroni's synchronous modes, which keep the standbys that the database waits for consistent with the sync key in
//! etcd.
//!
//! Invariant: unless the sync key is empty, its standbys together hold every acknowledged write. So the database waits
//! only for standbys in the key, and the key drops one only when the others have caught up.

use super::StepContext;
use super::agent::Member;
use super::spec::{Mode, Set, Why};
use crate::failover::config::Config;
use crate::model::{Index, NodeSet};
use std::cmp::Reverse;

/// The primary's state for synchronous replication.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct SyncReplication {
    /// The standbys in `synchronous_standby_names`, one of which must confirm each write.
    standby_names: NodeSet,
    /// The last log index when `standby_names` last changed.
    names_changed_at_index: Index,
    /// The synchronous standbys that the primary has asked etcd to record. The request may still take effect until
    /// etcd's revision increases.
    pub proposed_sync_key: Option<NodeSet>,
}

impl SyncReplication {
    /// Returns the standbys that can confirm a write, and whether writes must wait for one of them.
    pub(crate) fn standbys_to_wait_for(&self, config: &Config<Set>) -> (NodeSet, bool) {
        match self.standby_names.is_empty() {
            true => (config.servers, config.settings.strict && config.settings.mode != Mode::Off),
            false => (self.standby_names, true),
        }
    }
}

impl Member {
    /// Returns whether any write acknowledged now would be on a standby in the sync key. This is trivially true if
    /// the key is empty.
    pub(crate) fn is_sync_key_accurate(&self) -> bool {
        let (key, names) = (self.cached_etcd_keys().sync_standbys, self.sync_replication.standby_names);
        self.replica.primary().is_none() || key.is_empty() || !names.is_empty() && names.minus(key).is_empty()
    }

    /// Moves `synchronous_standby_names` and the sync key one step closer to the standbys that are currently streaming.
    pub(crate) fn adjust_standbys(&mut self, ctx: &mut StepContext<'_>) {
        let (set, keys) = (&ctx.config.settings, self.cached_etcd_keys());
        let SyncReplication { standby_names, names_changed_at_index, proposed_sync_key } =
            self.sync_replication;
        let Some(primary) =
            self.replica.primary().filter(|_| set.mode != Mode::Off && proposed_sync_key.is_none())
        else {
            return;
        };
        let streaming = primary.replicas_heard_within(set.wal_sender_timeout, ctx.now).and(keys.members);
        // A `nofailover` member becomes synchronous only if no other standby is streaming.
        let promotable = streaming.and(ctx.config.promotable());
        let candidates = if promotable.is_empty() { streaming } else { promotable };
        let best = candidates.iter().max_by_key(|node| {
            (standby_names.contains(*node), primary.progress[node].match_index, Reverse(*node))
        });
        let wanted = if set.mode == Mode::Quorum && !promotable.is_empty() {
            promotable
        } else {
            best.into_iter().collect()
        };
        let key = if wanted == standby_names {
            let have_caught_up =
                !primary.replicas_with_entry(names_changed_at_index).and(standby_names).is_empty();
            (keys.sync_standbys != standby_names && have_caught_up).then_some(standby_names)
        } else if keys.sync_standbys.is_empty()
            || !wanted.is_empty() && wanted.minus(keys.sync_standbys).is_empty()
        {
            ctx.because(Why::WaitFor { count: wanted.len() as u32 });
            self.sync_replication = SyncReplication {
                standby_names: wanted,
                names_changed_at_index: self.replica.last_index(),
                proposed_sync_key: None,
            };
            return self.adjust_standbys(ctx);
        } else if set.mode == Mode::Quorum && !wanted.is_empty() {
            Some(keys.sync_standbys.or(wanted))
        } else {
            Some(NodeSet::EMPTY)
        };
        if key.is_some() {
            self.sync_replication.proposed_sync_key = key;
            self.renew_lease(ctx, key);
        }
    }
}
