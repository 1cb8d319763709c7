//! MySQL with semi-synchronous replication. Nothing fails over by itself: an operator is taken to promote the most
//! advanced replica when none reaches the source.

use crate::model::NodeSet;
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::Cluster;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::systems::failover::{Controller, Net, State, first, no_successor, primary_stays, tally};

/// A time-out of an hour outlasts what the table asks about.
const NEVER_MS: u32 = 3_600_000;

pub(super) struct MySql {
    /// The replicas that a commit waits for; 0 without semi-synchronous replication.
    pub count: u32,
    /// `None` if the wait does not time out.
    pub timeout_ms: Option<u32>,
}

impl MySql {
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let options = Options(cluster);
        let count = options.number("rpl_semi_sync_source_wait_for_replica_count", 1, 1, 100)?;
        let timeout_ms = options.number("rpl_semi_sync_source_timeout", 10_000, 0, u32::MAX)?;
        Ok(Self {
            count: count * u32::from(options.flag("rpl_semi_sync_source_enabled")?),
            timeout_ms: (timeout_ms < NEVER_MS).then_some(timeout_ms),
        })
    }
}

fn promoted(_: Words, _: Tally) -> Words {
    words!("An operator promotes the most advanced replica")
}

fn unfenced(_: Words, _: Tally) -> Words {
    words!("An operator promotes the most advanced replica, and nothing stops the old source")
}

impl Controller for MySql {
    fn settle(&self, net: &Net, before: &State) -> State {
        let (old, count) = (before.primary, if before.is_promoted { 0 } else { self.count });
        let (reached, is_up) = (net.replicas(old), net.up.contains(old));
        let copies = net.copies(reached, if self.timeout_ms.is_some() { 0 } else { count });
        let left = net.up.minus(NodeSet::only(old));
        let Some(new) =
            left.and(before.in_sync).iter().chain(left.iter()).next().filter(|_| reached.is_empty())
        else {
            return match is_up {
                true => State { in_sync: reached, ..before.stays(copies, primary_stays) },
                false => before.with(Verdict::Stops, tally(0, net.servers.len() - 1, 1), no_successor),
            };
        };
        let mut state = before.passes_to(new, net.copies(net.replicas(new), 0), promoted);
        let had_timed_out = self.timeout_ms.is_some() && before.in_sync.len() < count as usize;
        let goes_on_alone = is_up && copies.is_met();
        if goes_on_alone {
            (state.verdict, state.clause) = (Verdict::BothSides, unfenced);
        }
        let lost_with =
            first(if goes_on_alone || had_timed_out { 0 } else { count }, before.in_sync.minus(left));
        State { in_sync: net.replicas(new), is_promoted: true, lost_with, ..state }
    }

    fn sentence(&self) -> Words {
        match (self.count, self.timeout_ms) {
            (0, _) => words!("MySQL acknowledges a commit before any replica has it."),
            (count, Some(ms)) => words!(
                "MySQL acknowledges a commit when {count} of the replicas have it, or after {ms} ms \
                 without them.",
                count,
                ms
            ),
            (count, None) => words!(
                "MySQL acknowledges a commit when {count} of the replicas have it; a time-out of an hour \
                 or more counts as none.",
                count
            ),
        }
    }

    fn notes(&self) -> Vec<Words> {
        vec![words!(
            "MySQL does not fail over by itself. The table assumes an operator who promotes the most \
                 advanced replica when none reaches the source, and who leaves semi-synchronous \
                 replication off on it."
        )]
    }

    fn window(&self, is_cut_off: bool, _: Verdict) -> Option<Words> {
        let ms = self.timeout_ms.filter(|_| is_cut_off && self.count > 0)?;
        Some(words!(
            "After {ms} ms (rpl_semi_sync_source_timeout), the old source acknowledges alone, and \
                 warns no client.",
            ms
        ))
    }

    fn remedy(&self) -> Option<Remedy> {
        let enabled = (self.count == 0).then(|| ("rpl_semi_sync_source_enabled", true.into()));
        let timeout = self.timeout_ms.map(|_| ("rpl_semi_sync_source_timeout", u32::MAX.into()));
        let options: Vec<_> = enabled.into_iter().chain(timeout).collect();
        let effect = words!(
            "the loss of the source alone takes no acknowledged commit, at the price that a source \
                 with too few replicas takes no writes"
        );
        (!options.is_empty()).then_some(Remedy { options, effect })
    }
}
