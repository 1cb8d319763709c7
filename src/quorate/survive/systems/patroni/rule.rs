//! PostgreSQL with Patroni: the primary keeps a lease in the store or demotes itself, and the standbys race for the
//! lease. In the synchronous modes only those may win that have every acknowledged commit (`ha.py`).

use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::Cluster;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::systems::failover::{
    Controller, Net, State, no_successor, primary_stays, tally, undetermined,
};
use serde_json::Value;

pub(super) struct Patroni {
    pub mode: &'static str,
    pub commit: &'static str,
    pub is_strict: bool,
    pub is_failsafe: bool,
    ttl_s: u32,
    max_lag_bytes: u32,
}

impl Patroni {
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let options = Options(cluster);
        Ok(Self {
            mode: options.choice("synchronous_mode")?,
            commit: options.choice("synchronous_commit")?,
            is_strict: options.flag("synchronous_mode_strict")?,
            is_failsafe: options.flag("failsafe_mode")?,
            ttl_s: options.number("ttl", 30, 1, u32::MAX)?,
            max_lag_bytes: options.number("maximum_lag_on_failover", 1 << 20, 0, u32::MAX)?,
        })
    }

    /// Whether a commit waits for a standby.
    fn waits(&self) -> bool {
        self.mode != "off" && !["local", "off"].contains(&self.commit)
    }

    fn copies(&self, net: &Net, standbys: NodeSet) -> Tally {
        net.copies(standbys, (self.waits() && self.is_strict).into())
    }
}

fn promoted(_: Words, Tally { have, all, need }: Tally) -> Words {
    if need == 0 {
        return words!("A standby takes the lease");
    }
    words!(
        "A standby takes the lease; it reaches {have} of {all} other servers and needs {need}",
        have,
        all,
        need
    )
}

fn no_lease(_: Words, _: Tally) -> Words {
    words!("No server reaches the store, so none holds the lease")
}

fn one_named(_: Words, Tally { have, all, .. }: Tally) -> Words {
    words!(
        "Only the synchronous standby may be promoted, and {have} of the {all} that may be it \
                 reach the store",
        have,
        all
    )
}

fn all_compared(_: Words, Tally { have, all, .. }: Tally) -> Words {
    words!("Any of {all} standbys may alone have a commit, and only {have} can be compared", have, all)
}

impl Controller for Patroni {
    fn settle(&self, net: &Net, before: &State) -> State {
        let (old, registered, synced) = (before.primary, net.registered, before.in_sync);
        let streaming = net.replicas(old);
        let is_failsafe = self.is_failsafe
            && before.verdict != Verdict::Stops
            && net.up.contains(old)
            && synced.minus(streaming).is_empty();
        if registered.contains(old) || is_failsafe {
            let in_sync = if registered.contains(old) { streaming.and(registered) } else { synced };
            return State { in_sync, ..before.stays(self.copies(net, streaming), primary_stays) };
        }
        let named = if self.mode == "off" { registered } else { registered.and(synced) };
        let seen = |node: NodeId| net.reach(node).and(synced).len();
        let counted = |have| tally(have, synced.len(), synced.len());
        let able: NodeSet =
            named.iter().filter(|node| self.mode != "quorum" || seen(*node) == synced.len()).collect();
        let Some(new) = net.choose(able) else {
            return match named.iter().map(seen).max() {
                Some(most) => before.with(Verdict::Stops, counted(most), all_compared),
                None if registered.is_empty() => before.with(Verdict::Stops, tally(0, 1, 1), no_lease),
                None => before.with(Verdict::Stops, tally(0, synced.len(), 1), no_successor),
            };
        };
        let standbys = |node| net.replicas(node).and(registered);
        let copies = self.copies(net, standbys(new));
        let mut state = before.passes_to(new, copies, promoted);
        // A standby yields to one that is further ahead, even if that one cannot take the lease.
        let rivals = net.servers.minus(able).minus(NodeSet::only(old));
        let may_yield = self.mode != "on" && able.iter().any(|node| !net.reach(node).and(rivals).is_empty());
        if self.mode == "on" && able != synced && copies.is_met() {
            (state.verdict, state.tally, state.clause) =
                (Verdict::StandbyDepends, counted(able.len()), one_named);
        } else if may_yield
            || able.iter().any(|node| self.copies(net, standbys(node)).is_met() != copies.is_met())
        {
            (state.verdict, state.clause) = (Verdict::Undetermined, undetermined);
        }
        let is_missed = !self.waits() && !able.minus(streaming).is_empty();
        State { in_sync: standbys(new), lost_with: is_missed.then_some(NodeSet::EMPTY), ..state }
    }

    fn sentence(&self) -> Words {
        match self.waits() {
            true if !self.is_strict => words!(
                "Patroni's primary needs its lease in the store. A commit waits for a standby while there is one; \
                 without synchronous_mode_strict, it then has a single copy."
            ),
            true => {
                words!("Patroni's primary needs its lease in the store, and a commit waits for a standby.")
            }
            false => {
                words!("Patroni's primary needs its lease in the store, and a commit waits for no standby.")
            }
        }
    }

    fn notes(&self) -> Vec<Words> {
        vec![
            words!(
                "One node stands for the whole store, such as etcd, and its loss for that of the \
                 store's quorum."
            ),
            words!(
                "Beyond these rows, a commit can be lost if its wait for a standby is cancelled, or if \
                 Patroni freezes beside an asynchronous primary without a watchdog."
            ),
        ]
    }

    fn window(&self, is_cut_off: bool, _: Verdict) -> Option<Words> {
        Some(match is_cut_off {
            true => words!(
                "The old primary goes on until Patroni demotes it, for less than {ttl} s (ttl).",
                ttl = self.ttl_s
            ),
            false => words!(
                "The successor may lack {bytes} bytes (maximum_lag_on_failover), and what was written \
                 since the lease was last renewed.",
                bytes = self.max_lag_bytes
            ),
        })
    }

    fn tunings(&self) -> Vec<(&'static str, Value)> {
        Vec::from_iter((!self.is_failsafe).then(|| ("failsafe_mode", true.into())))
    }

    fn remedy(&self) -> Option<Remedy> {
        let mode = (self.mode == "off").then(|| ("synchronous_mode", "on".into()));
        let commit = ["local", "off"].contains(&self.commit).then(|| ("synchronous_commit", "on".into()));
        (!self.waits()).then(|| Remedy::waiting(mode.into_iter().chain(commit).collect()))
    }
}
