//! One partition of Kafka: the controller elects the first live member of the ISR, and the ISR changes only through the
//! controller. A leader that is cut off from it does not learn that it was replaced.

use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, Words, words};
use crate::survive::model::Cluster;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::systems::failover::{Controller, Net, State, tally};

pub(super) struct Kafka {
    pub acks: &'static str,
    /// At most the number of replicas, as in Kafka.
    pub min_isr: u32,
    pub is_unclean: bool,
}

impl Kafka {
    pub fn new(cluster: &Cluster) -> Result<Self, Refusal> {
        let (options, brokers) =
            (Options(cluster), cluster.nodes.iter().filter(|node| !node.arbiter).count() as u32);
        Ok(Self {
            acks: options.choice("acks")?,
            min_isr: options.number("min.insync.replicas", 1, 1, 100)?.min(brokers),
            is_unclean: options.flag("unclean.leader.election.enable")?,
        })
    }

    fn waits(&self) -> bool {
        self.acks == "all"
    }

    fn isr(&self, net: &Net, followers: NodeSet) -> Tally {
        tally(1 + followers.len(), net.servers.len(), if self.waits() { self.min_isr as usize } else { 1 })
    }
}

fn leader_stays(_: Words, Tally { have, all, need }: Tally) -> Words {
    words!("The leader stays; the ISR has {have} of {all} replicas and a write needs {need}", have, all, need)
}

fn elected(_: Words, Tally { have, all, need }: Tally) -> Words {
    words!(
        "The controller elects another leader; the ISR has {have} of {all} replicas and a write \
                 needs {need}",
        have,
        all,
        need
    )
}

fn unfenced(_: Words, _: Tally) -> Words {
    words!("The controller elects another leader, and the old one does not hear of it")
}

fn cannot_shrink(_: Words, Tally { have, all, .. }: Tally) -> Words {
    words!(
        "The leader reaches {have} of the {all} in the ISR, and cannot shrink it without the \
                 controller",
        have,
        all
    )
}

fn no_leader(_: Words, _: Tally) -> Words {
    words!("The leader is gone, and no member of the ISR reaches the controller")
}

impl Controller for Kafka {
    fn settle(&self, net: &Net, before: &State) -> State {
        let (old, live, isr) = (before.primary, net.registered, before.in_sync);
        let followers = |leader: NodeId| net.replicas(leader).and(live);
        if live.contains(old) {
            return State {
                in_sync: followers(old),
                ..before.stays(self.isr(net, followers(old)), leader_stays)
            };
        }
        let unclean = || live.iter().next().filter(|_| self.is_unclean);
        let Some(new) = live.and(isr).iter().next().or_else(unclean) else {
            let reached = tally(1 + net.replicas(old).and(isr).len(), 1 + isr.len(), 1 + isr.len());
            return match net.up.contains(old) {
                true if self.waits() && !reached.is_met() => before.stays(reached, cannot_shrink),
                true => before.stays(self.isr(net, isr), leader_stays),
                false => before.with(Verdict::Stops, tally(0, 1 + isr.len(), 1), no_leader),
            };
        };
        let mut state = before.passes_to(new, self.isr(net, followers(new)), elected);
        if !self.waits() && net.up.contains(old) {
            (state.verdict, state.clause) = (Verdict::BothSides, unfenced);
        }
        let lost_with = if self.waits() { (!isr.contains(new)).then_some(isr) } else { Some(NodeSet::EMPTY) };
        State { in_sync: followers(new), lost_with, ..state }
    }

    fn data_caveat(&self) -> Option<Words> {
        self.is_unclean.then(|| {
            words!(
                "No row loses an acknowledged write. But unclean elections are on: once the ISR is gone, the \
             controller elects a replica that has fallen behind, and what that one missed is lost."
            )
        })
    }

    fn sentence(&self) -> Words {
        match self.waits() {
            true => words!(
                "With acks=all, Kafka acknowledges a write when the whole ISR has it, which must have a \
                 size of at least {need}.",
                need = self.min_isr
            ),
            false => words!("With acks=1, Kafka acknowledges a write when the leader has it."),
        }
    }

    fn notes(&self) -> Vec<Words> {
        vec![
            words!(
                "The brokers are the replicas of one partition. One node stands for all controllers, \
                 and its loss for that of their quorum."
            ),
            words!(
                "Beyond these rows, a power cut takes what the last member of the ISR has not flushed; \
                 eligible leader replicas with min.insync.replicas of 2 survive one."
            ),
        ]
    }

    fn window(&self, _: bool, _: Verdict) -> Option<Words> {
        self.waits().then(|| words!("An unclean election chooses a replica outside the ISR."))
    }

    fn forwards(&self) -> bool {
        false
    }

    fn drains(&self) -> bool {
        false
    }

    fn remedy(&self) -> Option<Remedy> {
        let clean = self.is_unclean.then(|| ("unclean.leader.election.enable", false.into()));
        (!self.waits()).then(|| Remedy::waiting([("acks", "all".into())].into_iter().chain(clean).collect()))
    }
}
