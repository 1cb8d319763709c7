//! The quorum rule for etcd, Consul and KRaft, which need more than half of the voters.
//!
//! While Consul has a leader, its autopilot removes voters that gossip reports as dead, until only `min_quorum`
//! remain (`Autopilot.pruneDeadServers`). Autopilot removes at most a minority at a time, but that limit never
//! applies here because a majority is still running.
//!
//! When a link fails, the leader stays if it reaches a majority. Otherwise, it steps down in favour of a node that
//! does. This requires PreVote and CheckQuorum (Ongaro's thesis, §9.6 and §6.2), which etcd enables by default
//! since 3.5. If the leader also fails, the newest logs may all be on nodes that cannot reach a majority. Those
//! nodes cannot win, and they will not vote for any other node.

crate::model::translations!(crate::survive::systems::raft);

use crate::scenario::{Words, words};
use crate::survive::model::damage::{Damage, Places, Weights, each, such};
use crate::survive::model::finding::{Finding, Tally, Verdict, votes};
use crate::survive::model::rule::{Rule, led, loses_if_forced, no_voter};
use crate::survive::model::{Cluster, Loss, Step, System};
use crate::survive::simulation::{Model, stakes, voting};

/// The behaviour and texts that differ between the Raft-based systems.
pub(super) struct Dialect {
    /// Whether a learner accepts client requests.
    pub learners_serve: bool,
    pub notes: fn(&Cluster) -> Vec<Words>,
    /// Returns the phrase that says how data can be lost. Implements [`Rule::data_at_risk`].
    pub data_at_risk: fn() -> Words,
    /// Returns a caveat about durability, if one applies. Implements [`Rule::data_caveat`].
    pub data_caveat: fn() -> Option<Words>,
}

impl Dialect {
    pub const fn new(notes: fn(&Cluster) -> Vec<Words>) -> Self {
        Self { learners_serve: true, notes, data_at_risk: loses_if_forced, data_caveat: || None }
    }
}

pub(super) const MODEL: Model = Model::new(|cluster, _, _, _| voting("raft", &stakes(cluster)));

struct Raft {
    dialect: Dialect,
    system: System,
    votes: Weights,
    /// The nodes that accept client requests.
    servers: Weights,
    /// The minimum number of voters that Consul's autopilot keeps, or `None` if dead servers are never removed.
    min_quorum: Option<u128>,
    /// The number of voters that count as down from the start. They may only be lagging, in which case autopilot
    /// keeps them.
    stale: u128,
}

pub(super) fn rule(cluster: &Cluster, dialect: Dialect, min_quorum: Option<u128>) -> Box<dyn Rule> {
    let system = cluster.system;
    let votes = Weights::new(cluster, |node| if system.counts(node) { node.weight() } else { 0 });
    let servers = Weights::count(cluster, |node| !node.learner || dialect.learners_serve);
    let stale = votes.total - votes.left(&Damage::default()).all();
    Box::new(Raft { dialect, system, votes, servers, min_quorum, stale })
}

impl Raft {
    /// Returns the number of voters after the failure steps, and the sites at which voters may still be running.
    fn voters(&self, steps: &[Step]) -> (u128, Places) {
        let (mut count, mut places, mut damage) = (self.votes.total, Places::MAX, Damage::default());
        let Some(least) = self.min_quorum else { return (count, places) };
        for step in steps {
            damage.take(step);
            let left = self.votes.left(&damage);
            let leads =
                |place: &usize| Tally::majority(left.sum(damage.reach(*place) & places), count).is_met();
            let Some(leader) = each(left.places & places).find(leads) else { break };
            places &= damage.component(leader, self.servers.left(&damage).places);
            count = (left.sum(places) + self.stale).max(least.min(count));
        }
        (count, places)
    }
}

impl Rule for Raft {
    fn judge(&self, steps: &[Step]) -> Finding {
        let damage = Damage::of(steps);
        let (count, places) = self.voters(&steps[..steps.len().saturating_sub(1)]);
        let (left, live) = (self.votes.left(&damage), self.servers.left(&damage).places);
        let tally = |reach| Tally::majority(left.sum(reach & places), count);
        let voters = left.places & places;
        let finding = led(&damage, voters, live, votes, tally);
        let cuts = |step: &Step| step.losses.iter().any(|loss| matches!(loss, Loss::Link(..)));
        let Some(cut) = steps.iter().position(cuts).filter(|_| finding.verdict != Verdict::Stops) else {
            return finding;
        };
        let able = such(voters, |place| tally(damage.reach(place)).is_met());
        let may_lose_leader = || self.votes.left(&Damage::of(&steps[..cut])).all() > left.all();
        match each(voters & !able).next().filter(|_| !tally(able).is_met() && may_lose_leader()) {
            Some(place) => Finding::election_depends(tally(damage.reach(place)), votes, able, place),
            None => finding,
        }
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        vec![self.votes.heaviest()]
    }

    fn data_at_risk(&self) -> Words {
        (self.dialect.data_at_risk)()
    }

    fn data_caveat(&self) -> Option<Words> {
        (self.dialect.data_caveat)()
    }

    fn sentence(&self) -> Words {
        if self.votes.total == 0 {
            return no_voter();
        }
        let Tally { all, need, .. } = Tally::majority(0, self.votes.total);
        words!("{system} needs {need} of {all} votes.", system = self.system.name(), need, all)
    }

    fn notes(&self, cluster: &Cluster) -> Vec<Words> {
        let mut notes = (self.dialect.notes)(cluster);
        if cluster.sites.len() > 2 {
            notes.push(words!(
                "The results for link failures assume pre-vote, which older versions lack or disable. Without pre-vote, a node that is cut off from the leader can force elections."
            ));
        }
        notes
    }

    fn has_memory(&self) -> bool {
        self.min_quorum.is_some()
    }
}
