//! Counts the votes that a requester has and needs, using its quorum rule or write path at the time.

use super::reader::Reader;
use super::vocabulary::Facts;
use super::{Part, RoundResult};
use crate::model::rounds::{Needs, RoundKind};
use crate::model::{NodeId, NodeSet, Phase, Rule, WritePath};

/// The votes that a node has received and needs in a round.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Count {
    /// The nodes whose votes were counted.
    pub yes: NodeSet,
    /// The nodes that can vote.
    pub voters: NodeSet,
    /// The votes that were counted.
    pub votes: u32,
    /// The votes that are needed.
    pub needed: u32,
    /// The votes of all voters.
    pub total: u32,
    /// The rule that gives the voters their weights; `None` if each has one vote.
    pub weights: Option<Rule>,
}

impl Count {
    /// Returns the number of votes that a voter has.
    #[must_use]
    pub fn weight_of(&self, node: NodeId) -> u32 {
        self.weights.as_ref().map_or(1, |rule| rule.weight_of(node).0)
    }

    /// Creates a count in which each voter has one vote.
    fn by_heads(yes: NodeSet, voters: NodeSet, needed: u32) -> Self {
        let (yes, total) = (yes.and(voters), needed.max(voters.len() as u32));
        Self { yes, voters, votes: yes.len() as u32, needed, total, weights: None }
    }

    /// Counts the weighted votes of the `counted` nodes under a quorum rule. `granted_by` holds the nodes that
    /// actually sent those votes, and `among` the nodes that may vote.
    fn by_rule(rule: &Rule, phase: Phase, yes: NodeSet, counted: NodeSet, among: NodeSet) -> Self {
        // In joint consensus, show the configuration that has no quorum yet.
        let (votes, needed) = rule.own_count(phase, counted);
        if let Some(next) = rule.next().filter(|next| votes >= needed && !next.is_quorum(phase, counted)) {
            return Self::by_rule(next, phase, yes, counted, among);
        }
        let weights = rule.votes(phase);
        let voters: NodeSet = among.iter().filter(|node| weights.weight_of(*node).0 > 0).collect();
        let total = weights.weight(voters).0;
        // A written rule counts only the members of the nearest quorum. Until that is complete, the other votes are
        // added to both numbers, so that every vote appears and the number of missing votes stays the same.
        let others = if votes < needed { weights.weight(counted).0.saturating_sub(votes.0) } else { 0 };
        Self {
            yes,
            voters,
            votes: votes.0 + others,
            needed: needed.0 + others,
            total,
            weights: Some(weights),
        }
    }
}

impl Reader<'_> {
    /// Returns which other nodes `node` needs in order to acknowledge a write, before the current event or, if
    /// `is_after` is set, after it.
    fn write_path(&self, node: NodeId, is_after: bool) -> WritePath {
        let paths = self.run.write_paths();
        let now = paths[self.paths_read..].iter().take_while(|path| is_after && path.event == self.event);
        let before = self.nodes[node.index()].path.map(|place| &paths[place]);
        now.filter(|path| path.node == node).last().or(before).map_or(WritePath::ALONE, |change| change.path)
    }

    /// Whether a node that has just appended an entry waits for other nodes before it acknowledges the write.
    pub(super) fn waits_for_replicas(&self, node: NodeId) -> bool {
        let path = self.write_path(node, true);
        !path.participants.is_empty() || path.replicas.1 > 0
    }

    /// Sets the result and final count of a tally. `end` is the index of the trace record that decided the result.
    pub(super) fn settle(&mut self, round: usize, node: NodeId, mut result: RoundResult, end: Option<usize>) {
        let own = &self.out.rounds[round];
        let (Some(kind), Some(place)) = (own.kind, own.tallies.iter().position(|tally| tally.node == node))
        else {
            return;
        };
        // A node does not recount when the weights change, so a round that it has not won keeps the old weights.
        let path =
            if result == RoundResult::Won { self.nodes[node.index()].path } else { own.tallies[place].path };
        let rule = path.map_or(self.run.rule(), |place| &self.run.write_paths()[place].rule);
        let by_value = own.tallies[place].by_value.iter().map(|(_, voters)| *voters);
        let yes = by_value.max_by_key(|voters| rule.weight(*voters)).unwrap_or_default();
        let mut count = self.count(round, node, kind, rule, yes, result);
        if kind.counts_itself
            && kind.reports.is_none()
            && result == RoundResult::Won
            && count.votes < count.needed
        {
            // The node has counted its own vote, although the vote is not on disk yet.
            count = self.count(round, node, kind, rule, yes.or(NodeSet::only(node)), result);
        }
        let reported = |name| Facts::of_rule(self.spec, self.trace.records()[end?].rule()?).get(name);
        if let Some(votes) = kind.reports.and_then(reported).filter(|_| result == RoundResult::Won) {
            // The node's own vote is not sent if it leads, and is sent later if its disk is slow.
            if votes > count.votes && !yes.contains(node) {
                count.yes.insert(node);
            }
            count.votes = votes;
        }
        if let Some((votes, total)) =
            reported("votes").zip(reported("total")).filter(|_| kind.needs == Needs::Component)
        {
            // Exactly half of the votes are enough with the tie-breaker.
            let needed = (total / 2 + 1).min(if result == RoundResult::Won { votes } else { u32::MAX });
            count = Count { votes, needed, total, ..count };
        }
        if kind.needs == Needs::WritePath && result == RoundResult::Won {
            if own.start >= self.records.start && count.votes < count.needed {
                // This write needs fewer acknowledgements than the write path, which describes the first client's
                // writes.
                self.out.rounds[round].tallies.clear();
                return;
            } else if count.needed == 0 || count.votes < count.needed {
                // The primary has stopped waiting, and acknowledges the write without the replicas.
                result = RoundResult::Abandoned;
                count = self.count(round, node, kind, rule, yes, result);
            }
        }
        let tally = &mut self.out.rounds[round].tallies[place];
        (tally.result, tally.end, tally.count) = (result, end, count);
    }

    fn count(
        &self,
        round: usize,
        node: NodeId,
        kind: &RoundKind,
        rule: &Rule,
        yes: NodeSet,
        result: RoundResult,
    ) -> Count {
        let messages = self.out.rounds[round].messages.iter().map(|id| (*id, &self.out.messages[*id]));
        let asked = || messages.clone().filter(|(_, message)| message.part == Part::Request);
        let owner =
            |id: usize, own: NodeId| self.facts(id).get("for").map_or(own, |owner| NodeId(owner as u8));
        match kind.needs {
            Needs::Nothing => Count::default(),
            Needs::Quorum(phase) => Count::by_rule(rule, phase, yes, yes, NodeSet::full(rule.originals())),
            Needs::Owners(phase) => {
                let counted = messages.clone().filter(|(_, message)| message.is_counted);
                let counted = counted.map(|(id, message)| owner(id, message.from)).collect();
                let owners: NodeSet = asked().map(|(id, message)| owner(id, message.to)).collect();
                // The requests may still be waiting for a disk write.
                let among = if owners.is_empty() { rule.voters() } else { owners };
                Count::by_rule(rule, phase, yes, counted, among)
            }
            Needs::Everyone | Needs::Component => {
                let voters = yes.or(asked().map(|(_, message)| message.to).collect());
                // A twin and its original share one vote.
                let voters = rule.identities(voters);
                Count { yes, ..Count::by_heads(rule.identities(yes), voters, voters.len() as u32) }
            }
            Needs::WritePath => {
                // A write is acknowledged in the step that removes the last missing replica from the path.
                let path = self.write_path(node, result == RoundResult::Won);
                let all = path.participants.minus(rule.topology().arbiters);
                if all.is_empty() {
                    let replicas = path.replicas.0.or(asked().map(|(_, message)| message.to).collect());
                    let counted = yes.and(path.replicas.0);
                    Count::by_heads(counted, replicas, path.replicas.1.into())
                } else {
                    Count::by_heads(yes, all, all.len() as u32)
                }
            }
        }
    }
}
