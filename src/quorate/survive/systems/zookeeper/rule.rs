//! ZooKeeper's quorum rule. A quorum needs more than half of the weight in more than half of the groups
//! (`QuorumHierarchical.containsQuorum`).
//!
//! If no groups are configured, all voters form one group, which gives a simple majority.

use crate::scenario::{Refusal, Words, words};
use crate::survive::model::check::missing;
use crate::survive::model::damage::{Damage, Left, Places, Weights, each, such};
use crate::survive::model::finding::{Clause, Finding, Tally, Verdict, votes};
use crate::survive::model::rule::{Rule, led};
use crate::survive::model::{Cluster, Member, Step};
use std::collections::BTreeSet;

struct ZooKeeper {
    /// The nodes' voting weights in each `group.N` of a hierarchical quorum. Groups with a total weight of 0 are
    /// omitted, because they do not count.
    groups: Vec<Weights>,
    voters: Weights,
    nodes: Weights,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    let ungrouped = cluster.nodes.iter().position(|node| !node.learner && node.group.is_none());
    if let Some(index) = ungrouped.filter(|_| cluster.nodes.iter().any(|node| node.group.is_some())) {
        let expected = words!("a number, because other nodes have a group");
        return Err(missing(format!("nodes[{index}].group"), expected));
    }
    let ids: BTreeSet<_> = cluster.nodes.iter().map(|node| node.group).collect();
    let group = |id| Weights::new(cluster, |node| if node.group == id { node.weight() } else { 0 });
    Ok(Box::new(ZooKeeper {
        groups: ids.into_iter().map(group).filter(|group| group.total > 0).collect(),
        voters: Weights::count(cluster, Member::can_lead),
        nodes: Weights::count(cluster, |_| true),
    }))
}

impl ZooKeeper {
    fn tally(&self, left: &[Left], reach: Places) -> Tally {
        let groups = self.groups.iter().zip(left);
        let mut groups = groups.map(|(group, left)| Tally::majority(left.sum(reach), group.total));
        match self.groups.len() {
            1 => groups.next().unwrap_or_default(),
            all => Tally::majority(groups.filter(|group| group.is_met()).count() as u128, all as u128),
        }
    }
}

fn groups(who: Words, tally: Tally) -> Words {
    tally.words(who, text!("{who} has a majority in {have} of {all} groups and needs a majority in {need}"))
}

impl Rule for ZooKeeper {
    fn judge(&self, steps: &[Step]) -> Finding {
        let damage = Damage::of(steps);
        let left: Vec<Left> = self.groups.iter().map(|group| group.left(&damage)).collect();
        let (voters, live) = (self.voters.left(&damage).places, self.nodes.left(&damage).places);
        let clause: Clause = if self.groups.len() == 1 { votes } else { groups };
        let finding = led(&damage, voters, live, clause, |reach| self.tally(&left, reach));
        if finding.verdict == Verdict::Stops || each(voters).all(|place| voters & !damage.reach(place) == 0) {
            return finding;
        }
        // Voters pass on the best candidate that they have heard of, whether or not it reaches a quorum.
        let tally = |place| self.tally(&left, damage.reach(place));
        let able = such(voters, |place| tally(place).is_met());
        let heard = each(able).next().map_or(0, |place| damage.component(place, voters));
        let Some(place) = each(heard & !able).next() else { return finding };
        Finding::election_depends(tally(place), clause, able, place)
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        let breaking = |group: &Weights| group.breaking(Tally::majority(0, group.total).need);
        let mut groups: Vec<Vec<usize>> = self.groups.iter().map(breaking).collect();
        groups.sort_by_key(Vec::len);
        vec![groups.concat()]
    }

    fn sentence(&self) -> Words {
        if let [only] = self.groups.as_slice() {
            let Tally { all, need, .. } = Tally::majority(0, only.total);
            return words!("ZooKeeper needs {need} of {all} votes.", need, all);
        }
        let Tally { all, need, .. } = Tally::majority(0, self.groups.len() as u128);
        words!("ZooKeeper needs more than half of the weight in {need} of {all} groups.", need, all)
    }

    fn notes(&self, cluster: &Cluster) -> Vec<Words> {
        let mut notes =
            vec![words!("A server without a quorum also rejects reads, unless read-only mode is enabled.")];
        if cluster.nodes.iter().any(|node| !node.learner && node.group.is_none() && node.weight() != 1) {
            notes.push(words!(
                "ZooKeeper uses weights only if groups are configured. The results assume that all voters are in one group."
            ));
        }
        let ids: BTreeSet<_> = cluster.nodes.iter().filter_map(|node| node.group).collect();
        if ids.len() > self.groups.len() {
            notes.push(words!("Groups with a total weight of 0 are ignored."));
        }
        notes
    }
}
