//! Patroni's synchronous modes, which keep the standbys that the database waits for consistent with the sync key in
//! etcd.
//!
//! Invariant: unless the sync key is empty, its standbys together hold every acknowledged write. So the database waits
//! only for standbys in the key, and the key drops one only when the others have caught up.

use super::Turn;
use super::agent::Member;
use super::spec::{Mode, Set, Why};
use crate::failover::config::Config;
use crate::model::{Index, NodeSet};
use std::cmp::Reverse;

/// The primary's state for synchronous replication.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Synchronous {
    /// The standbys in `synchronous_standby_names`, one of which must confirm each write.
    names: NodeSet,
    /// The last log index when `standby_names` last changed.
    since: Index,
    /// The synchronous standbys that the primary has asked etcd to record. The request may still take effect until
    /// etcd's revision increases.
    pub proposed: Option<NodeSet>,
}

impl Synchronous {
    /// Returns the standbys that can confirm a write, and whether writes must wait for one of them.
    pub fn acknowledgers(&self, config: &Config<Set>) -> (NodeSet, bool) {
        match self.names.is_empty() {
            true => (config.servers, config.set.strict && config.set.mode != Mode::Off),
            false => (self.names, true),
        }
    }
}

impl Member {
    /// Returns whether any write acknowledged now would be on a standby in the sync key. This is trivially true if
    /// the key is empty.
    pub fn is_sync_key_true(&self) -> bool {
        let (key, names) = (self.keys().standbys, self.synchronous.names);
        self.replica.primary().is_none() || key.is_empty() || !names.is_empty() && names.minus(key).is_empty()
    }

    /// Moves `synchronous_standby_names` and the sync key one step closer to the standbys that are currently streaming.
    pub fn adjust_standbys(&mut self, turn: &mut Turn<'_>) {
        let (set, keys) = (&turn.config.set, self.keys());
        let Synchronous { names, since, proposed } = self.synchronous;
        let Some(primary) = self.replica.primary().filter(|_| set.mode != Mode::Off && proposed.is_none())
        else {
            return;
        };
        let streaming = primary.heard_within(set.wal_sender_timeout, turn.now).and(keys.members);
        // A `nofailover` member becomes synchronous only if no other standby is streaming.
        let promotable = streaming.and(turn.config.promotable());
        let candidates = if promotable.is_empty() { streaming } else { promotable };
        let best = candidates
            .iter()
            .max_by_key(|node| (names.contains(*node), primary.progress[node].matched, Reverse(*node)));
        let wanted = if set.mode == Mode::Quorum && !promotable.is_empty() {
            promotable
        } else {
            best.into_iter().collect()
        };
        let key = if wanted == names {
            let have_caught_up = !primary.holders(since).and(names).is_empty();
            (keys.standbys != names && have_caught_up).then_some(names)
        } else if keys.standbys.is_empty() || !wanted.is_empty() && wanted.minus(keys.standbys).is_empty() {
            turn.because(Why::WaitFor { count: wanted.len() as u32 });
            self.synchronous = Synchronous { names: wanted, since: self.replica.last(), proposed: None };
            return self.adjust_standbys(turn);
        } else if set.mode == Mode::Quorum && !wanted.is_empty() {
            Some(keys.standbys.or(wanted))
        } else {
            Some(NodeSet::EMPTY)
        };
        if key.is_some() {
            self.synchronous.proposed = key;
            self.renew(turn);
        }
    }
}
