//! The failover rule for MySQL with semi-synchronous replication. MySQL has no automatic failover, so an operator
//! is assumed to promote the most advanced replica when no replica can reach the source.

use super::{COUNT, ENABLED, TIMEOUT, WAIT_NO_REPLICA, WAIT_POINT};
use crate::model::NodeSet;
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::Cluster;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::systems::failover::{
    Controller, Net, State, first, no_successor, primary_stays, select, tally,
};

/// A timeout of an hour or more is treated as infinite.
const NEVER_MS: u32 = 3_600_000;
const DEFAULT_TIMEOUT_MS: u32 = 10_000;

pub(super) struct MySql {
    /// The number of replicas that a commit waits for, or 0 if semi-synchronous replication is off.
    pub count: u32,
    /// The timeout after which the source falls back to asynchronous replication, or `None` if it never does.
    pub timeout_ms: Option<u32>,
    /// Whether the source keeps waiting when too few replicas are connected.
    waits_alone: bool,
    /// How long commits wait when too few replicas are connected, even if the timeout is treated as infinite.
    wait_ms: u32,
    waits_after_commit: bool,
    /// The servers that acknowledge commits when they are replicas.
    semi_sync: NodeSet,
}

impl MySql {
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let options = Options(cluster);
        let count = options.number(COUNT, 1, 1, 100)?;
        let timeout_ms = options.number(TIMEOUT, DEFAULT_TIMEOUT_MS, 0, u32::MAX)?;
        let waits_alone = options.choice(WAIT_NO_REPLICA)? == "ON";
        Ok(Self {
            count: count * u32::from(options.flag(ENABLED)?),
            timeout_ms: (timeout_ms < NEVER_MS || !waits_alone).then_some(timeout_ms),
            waits_alone,
            wait_ms: timeout_ms * u32::from(waits_alone),
            waits_after_commit: options.choice(WAIT_POINT)? == "AFTER_COMMIT",
            semi_sync: select(&cluster.nodes, |node| !node.nosync),
        })
    }
}

fn duration(ms: u32) -> Words {
    match ms {
        120_000.. => words!("{count} min", count = ms.div_ceil(60_000)),
        1_000.. => words!("{count} s", count = ms.div_ceil(1_000)),
        _ => words!("{ms} ms", ms),
    }
}

fn acknowledged(_: Words, Tally { have, need, .. }: Tally) -> Words {
    words!("Commits wait for semi-synchronous replicas ({need} needed, {have} reachable)", have, need)
}

fn promoted(_: Words, _: Tally) -> Words {
    words!("An operator promotes the most advanced replica")
}

fn unfenced(_: Words, _: Tally) -> Words {
    words!("An operator promotes the most advanced replica, but the old source still accepts writes")
}

impl Controller for MySql {
    fn settle(&self, net: &Net, before: &State) -> State {
        let (old, count) = (before.primary, if before.is_promoted { 0 } else { self.count });
        let (reached, is_up) = (net.replicas(old), net.up.contains(old));
        let need = if self.timeout_ms.is_some() { 0 } else { count };
        let is_mixed = need > 0 && !reached.minus(self.semi_sync).is_empty();
        let copies = net.copies(if is_mixed { reached.and(self.semi_sync) } else { reached }, need);
        let left = net.up.minus(NodeSet::only(old));
        let successor = net.choose(left.and(before.in_sync)).or_else(|| net.choose(left));
        let Some(new) = successor.filter(|_| reached.is_empty()) else {
            let clause = if is_mixed { acknowledged } else { primary_stays };
            return match is_up {
                true => State { in_sync: reached, ..before.stays(copies, clause) },
                false => before.with(Verdict::Stops, tally(0, net.servers.len() - 1, 1), no_successor),
            };
        };
        let mut state = before.passes_to(new, net.copies(net.replicas(new), 0), promoted);
        let acknowledging = before.in_sync.and(self.semi_sync);
        let had_timed_out = self.timeout_ms.is_some() && acknowledging.len() < count as usize;
        let continues_alone = is_up && copies.is_met();
        if continues_alone {
            (state.verdict, state.clause) = (Verdict::BothSides, unfenced);
        }
        let awaited = if continues_alone || had_timed_out { 0 } else { count };
        let lost_with = first(awaited, acknowledging.minus(net.reach(new)));
        State { in_sync: net.replicas(new), is_promoted: true, lost_with, ..state }
    }

    fn sentence(&self) -> Words {
        if self.count == 0 {
            return words!("MySQL acknowledges a commit before any replica has it.");
        }
        let limit = match self.timeout_ms {
            None => words!("A timeout of an hour or more is treated as infinite."),
            Some(ms) if self.waits_alone => words!("It stops waiting after {time}.", time = duration(ms)),
            Some(_) => words!("It stops waiting after a timeout, or if too few are connected."),
        };
        words!(
            "MySQL waits for a commit to reach {count} of the replicas. {limit}",
            count = self.count,
            limit
        )
    }

    fn drains(&self) -> bool {
        false
    }

    fn impairment(&self, _: &Net, state: &State) -> Option<Words> {
        let is_short = !state.is_promoted && state.in_sync.and(self.semi_sync).len() < self.count as usize;
        (is_short && self.wait_ms > 0)
            .then(|| words!("Commits wait {time}, then become asynchronous.", time = duration(self.wait_ms)))
    }

    fn warnings(&self) -> Vec<Words> {
        let mut all = Vec::new();
        // The largest value is the usual way to disable the timeout.
        if self.count > 0 && (DEFAULT_TIMEOUT_MS + 1..u32::MAX).contains(&self.wait_ms) {
            let time = duration(self.wait_ms);
            all.push(words!("With too few replicas, `{TIMEOUT}` blocks commits for {time}.", TIMEOUT, time));
        }
        if self.count > 0 && self.waits_after_commit {
            all.push(words!("With AFTER_COMMIT, a failover can lose data that clients have already read."));
        }
        all
    }

    fn assumptions(&self) -> Vec<Words> {
        vec![words!(
            "MySQL does not fail over automatically. The results assume that an operator or a tool promotes the most advanced replica when no replica can reach the source, and leaves semi-synchronous replication off on the new source."
        )]
    }

    fn window(&self, is_cut_off: bool, _: Verdict) -> Option<Words> {
        let ms = self.timeout_ms.filter(|_| is_cut_off && self.count > 0)?;
        if !self.waits_alone {
            return Some(words!("The old source acknowledges commits once its replicas have disconnected."));
        }
        Some(words!("After {ms} ms, the old source silently acknowledges commits without any replica.", ms))
    }

    fn remedy(&self) -> Option<Remedy> {
        let enabled = (self.count == 0).then(|| (ENABLED, true.into()));
        let timeout = self.timeout_ms.filter(|ms| *ms < NEVER_MS).map(|_| (TIMEOUT, u32::MAX.into()));
        let waits = (!self.waits_alone).then(|| (WAIT_NO_REPLICA, "ON".into()));
        let options: Vec<_> = enabled.into_iter().chain(timeout).chain(waits).collect();
        let effect = words!("Commits then block until enough semi-synchronous replicas have them.");
        (!options.is_empty()).then_some(Remedy { options, effect })
    }
}
