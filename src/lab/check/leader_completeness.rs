//! Committed entries are in the log of every later leader.

use super::Property;
use super::log_matching::first_difference;
use super::stall_cause::{actual_disjoint_quorums, last_quorum_of, possible_disjoint_quorums};
use crate::model::{Arg, Index, Inspection, NodeId, NodeSet, Op, PropertySpec, Term, Witness};
use crate::quorum::Phase;
use crate::sim::{Nodes, ObservedStep};

/// The name and description of Raft's Leader Completeness property.
pub(crate) static LEADER_COMPLETENESS: PropertySpec = PropertySpec {
    id: "leader-completeness",
    name: text!("Leader Completeness"),
    statement: text!("an entry committed in one term is present in the log of every leader of a later term"),
};

/// Checks that every leader has all entries that were committed in earlier epochs. It only needs to store the hash
/// of the longest committed log prefix in each epoch.
#[derive(Clone, Debug, Hash)]
pub struct LeaderCompleteness {
    election_phase: Phase,
    commit_phase: Phase,
    committed_prefixes: Vec<CommittedPrefix>,
    /// For each node, the epoch in which it is the leader, or 0 if it is not a leader.
    leader_epochs: Vec<u32>,
    highest_leader_epoch: u32,
}

#[derive(Clone, Copy, Debug, Hash)]
struct CommittedPrefix {
    epoch: u32,
    index: Index,
    prefix_hash: u64,
    /// The first node to learn that this prefix was committed.
    committed_by: NodeId,
}

impl LeaderCompleteness {
    /// Creates the property for a protocol that elects leaders in `election_phase` and commits entries in
    /// `commit_phase`.
    #[must_use]
    pub const fn new(election_phase: Phase, commit_phase: Phase) -> Self {
        Self {
            election_phase,
            commit_phase,
            committed_prefixes: Vec::new(),
            leader_epochs: Vec::new(),
            highest_leader_epoch: 0,
        }
    }

    /// Records the node's committed log prefix, and returns whether it is longer than any recorded before.
    fn record_commit(&mut self, now: &Inspection<'_>, committed_by: NodeId) -> bool {
        let Some(log) = now.log else { return false };
        let last = self.committed_prefixes.last();
        if last.is_some_and(|last| now.commit <= last.index) || now.commit == Index(0) {
            return false;
        }
        let Some(prefix_hash) = log.chain(now.commit) else { return false };
        let prefix = CommittedPrefix { epoch: now.epoch, index: now.commit, prefix_hash, committed_by };
        match self.committed_prefixes.last_mut() {
            Some(last) if last.epoch == now.epoch && !log.lacks(last.index, last.prefix_hash) => {
                *last = prefix
            }
            _ => self.committed_prefixes.push(prefix),
        }
        true
    }

    fn find_missing_entry(&self, nodes: &dyn Nodes, leader: NodeId) -> Option<Witness> {
        let now = nodes.inspect(leader);
        let log = now.log?;
        let lost = |prefix: &&CommittedPrefix| {
            prefix.epoch < now.epoch && log.lacks(prefix.index, prefix.prefix_hash)
        };
        let prefix = self.committed_prefixes.iter().find(lost)?;
        // A node that still has the committed entries shows where the leader's log differs.
        let holder = NodeId::all(nodes.count()).find_map(|node| {
            let log = nodes.inspect(node).log?;
            (log.chain(prefix.index) == Some(prefix.prefix_hash)).then_some((node, log))
        });
        let index = holder.map_or(prefix.index, |(_, held)| first_difference(held, log, prefix.index));
        let committed = holder.and_then(|(_, held)| held.get(index));
        let quorums = possible_disjoint_quorums(
            nodes,
            (self.election_phase, leader),
            (self.commit_phase, prefix.committed_by),
        );
        let quorums = actual_disjoint_quorums(nodes, quorums, |all| {
            let mut commits =
                all.iter().filter(|quorum| quorum.phase == self.commit_phase && quorum.covers(index));
            last_quorum_of(all, self.election_phase, leader, now.epoch)
                .zip(commits.rfind(|quorum| quorum.epoch <= prefix.epoch))
        });
        let mut cells = vec![(leader, index)];
        cells.extend(holder.map(|(node, _)| (node, index)));
        let mut args = vec![
            ("leader", Arg::from(leader)),
            ("epoch", Arg::from(now.epoch)),
            ("index", Arg::from(index)),
            ("value", Arg::Op(committed.map_or(Op::Noop, |entry| entry.command.op))),
            ("term", committed.map_or(Term(0), |entry| entry.term).into()),
            ("when", Arg::from(prefix.epoch)),
            ("by", Arg::from(prefix.committed_by)),
        ];
        let here = log.get(index);
        if let Some(entry) = here {
            args.push(("its_term", entry.term.into()));
            args.push(("its_value", Arg::Op(entry.command.op)));
        }
        let text = match (here.is_some(), quorums) {
            (true, None) => text!(
                "{leader} is the leader of term {epoch} but is missing entry {index} (“{value}”, term \
                 {term}), which {by} committed in term {when}. It has “{its_value}” from term {its_term} \
                 at that index."
            ),
            (false, None) => text!(
                "{leader} is the leader of term {epoch} but is missing entry {index} (“{value}”, term \
                 {term}), which {by} committed in term {when}. Its log ends before that index."
            ),
            (true, Some(_)) => text!(
                "{leader} is the leader of term {epoch} but is missing entry {index} (“{value}”, term \
                 {term}), which {by} committed in term {when}. It has “{its_value}” from term {its_term} \
                 at that index. The election quorum ({one}) and the commit quorum ({other}) do not \
                 overlap."
            ),
            (false, Some(_)) => text!(
                "{leader} is the leader of term {epoch} but is missing entry {index} (“{value}”, term \
                 {term}), which {by} committed in term {when}. Its log ends before that index. The \
                 election quorum ({one}) and the commit quorum ({other}) do not overlap."
            ),
        };
        if let Some((one, other)) = quorums {
            args.extend([("one", Arg::Nodes(one)), ("other", Arg::Nodes(other))]);
        }
        let mut involved = NodeSet::only(leader);
        involved.insert(prefix.committed_by);
        Some(Witness { text, args, nodes: involved, cells, quorums })
    }
}

impl Property for LeaderCompleteness {
    fn word(&self) -> &'static PropertySpec {
        &LEADER_COMPLETENESS
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step).map(|witness| *witness)
    }

    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        now: &Inspection<'_>,
        step: &ObservedStep<'_>,
    ) -> Option<Box<Witness>> {
        if self.leader_epochs.len() <= step.node.index() {
            self.leader_epochs.resize(nodes.count(), 0);
        }
        let leads = if now.leads { now.epoch } else { 0 };
        let began =
            std::mem::replace(self.leader_epochs.get_mut(step.node.index())?, leads) != leads && now.leads;
        self.highest_leader_epoch = self.highest_leader_epoch.max(leads);
        let has_new_commit = self.record_commit(now, step.node);
        if began && let Some(witness) = self.find_missing_entry(nodes, step.node) {
            return Some(Box::new(witness));
        }
        if !has_new_commit || self.highest_leader_epoch <= now.epoch {
            return None;
        }
        // The new entries were committed in an earlier epoch, so the leaders of later epochs must already have them.
        let mut later =
            NodeId::all(nodes.count()).filter(|node| self.leader_epochs[node.index()] > now.epoch);
        later.find_map(|leader| self.find_missing_entry(nodes, leader)).map(Box::new)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::FakeCluster;
    use crate::model::Weight;
    use crate::quorum::Rule;

    #[test]
    fn a_leader_with_what_was_committed_is_fine() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LeaderCompleteness::new(0, 1);
        stage.log(0, &[1, 1, 1]);
        stage.leads(0, 1);
        stage.commit(0, 2);
        assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
        stage.log(1, &[1, 1, 3]);
        stage.leads(1, 3);
        assert_eq!(property.observe(&stage, &stage.step(1, &[])), None);
        // This leader's term is earlier, so it need not have the entry.
        stage.log(2, &[1]);
        stage.leads(2, 1);
        assert_eq!(property.observe(&stage, &stage.step(2, &[])), None);
    }

    #[test]
    fn a_leader_without_it_is_found_when_it_begins() {
        for (thresholds, quorums) in [([2, 2], false), ([2, 1], true)] {
            let mut stage = FakeCluster::new(&[1; 3], &thresholds);
            let mut property = LeaderCompleteness::new(0, 1);
            stage.log(0, &[1, 1, 1]);
            stage.leads(0, 1);
            stage.commit(0, 2);
            assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
            stage.log(1, &[1, 2]);
            stage.leads(1, 3);
            let witness = property.observe(&stage, &stage.step(1, &[])).expect("incomplete");
            assert_eq!(witness.cells, [(NodeId(1), Index(2)), (NodeId(0), Index(2))]);
            assert_eq!(witness.quorums.is_some(), quorums);
            for lang in [crate::model::Lang::En, crate::model::Lang::Zh] {
                assert!(!witness.sentence(lang).contains('{'));
            }
        }
    }

    /// Each of the two rules is safe by itself: S1 commits by the first one, and S5 is
    /// elected by the second one.
    #[test]
    fn each_quorum_is_said_to_have_done_what_its_rule_let_it_do() {
        let mut stage = FakeCluster::new(&[1, 1, 1, 0, 0], &[2, 2]);
        stage.later = Some(Rule::new(&[0, 0, 1, 1, 1], &[2, 2]));
        let mut property = LeaderCompleteness::new(0, 1);
        stage.log(0, &[1, 1]);
        stage.leads(0, 1);
        stage.commit(0, 2);
        assert_eq!(property.observe(&stage, &stage.step(0, &[])), None);
        stage.leads(4, 2);
        let witness = property.observe(&stage, &stage.step(4, &[])).expect("incomplete");
        let (elects, commits) = witness.quorums.expect("apart");
        let weights = [(0, commits), (1, elects)].map(|(rule, quorum)| stage.rules()[rule].weight(quorum));
        assert_eq!(weights, [Weight(2); 2], "{elects} elects, {commits} commits");
    }

    #[test]
    fn a_leader_without_it_is_found_when_it_is_committed() {
        let mut stage = FakeCluster::new(&[1; 3], &[2, 2]);
        let mut property = LeaderCompleteness::new(0, 1);
        stage.log(1, &[1]);
        stage.leads(1, 3);
        assert_eq!(property.observe(&stage, &stage.step(1, &[])), None);
        stage.log(0, &[1, 2]);
        stage.leads(0, 2);
        stage.commit(0, 2);
        let witness = property.observe(&stage, &stage.step(0, &[])).expect("incomplete");
        assert!(witness.sentence(crate::model::Lang::En).contains("Its log ends before that index"));
    }
}
