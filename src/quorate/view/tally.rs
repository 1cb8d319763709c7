//! Counts the votes of a node that is gathering a quorum, for the captions that describe its progress.

use crate::model::{MessageTone, NodeId, NodeSet, Spec, Weight};
use crate::quorum::{Phase, Rule};
use crate::sim::{Frame, Health, InFlightMessage, NodeFrame};

/// A node's progress towards a quorum.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct QuorumTally {
    /// The node that is collecting the votes.
    pub gatherer: NodeId,
    /// The phase that needs the quorum.
    pub phase: Phase,
    /// The term or ballot, packed.
    pub epoch: u32,
    /// The nodes in `yes` whose votes count, with their weights. With a custom quorum rule, a vote does not count if it
    /// is outside the quorum that needs the fewest further votes.
    pub counted: Vec<(NodeId, u32)>,
    /// Whether any voter has a weight other than 1.
    pub is_weighted: bool,
    /// The nodes that have agreed.
    pub yes: NodeSet,
    /// The nodes whose yes is in flight, in the order of arrival.
    pub coming: Vec<NodeId>,
    /// The nodes that have not answered and have no answer in flight.
    pub open: NodeSet,
    /// The nodes that have refused, or whose refusal is in flight.
    pub no: NodeSet,
    /// The total weight of the votes that count.
    pub weight: u32,
    /// The weight needed for a quorum.
    pub threshold: u32,
    /// The weight of all voters.
    pub total: u32,
    /// The maximum weight that can still be reached. It includes yes votes that have arrived or are in flight, and
    /// running, reachable nodes that have not replied.
    pub possible: u32,
    /// During a change of weights, the tally under the new rule, which also needs a quorum.
    pub next: Option<Box<Self>>,
}

impl QuorumTally {
    /// Returns a node's tally in a frame, or `None` if it is not collecting votes.
    #[must_use]
    pub(crate) fn of(frame: &Frame, node: &NodeFrame, rule: &Rule, spec: &Spec) -> Option<Self> {
        let answers: Vec<&InFlightMessage> =
            in_flight_votes(frame).filter(|flight| flight.to == node.id).collect();
        Self::from_in_flight_votes(&answers, frame, node, rule, spec)
    }

    /// Returns the tally of every node, scanning the in-flight messages only once.
    #[must_use]
    pub(crate) fn each(frame: &Frame, rule: &Rule, spec: &Spec) -> Vec<Option<Self>> {
        let mut by_node = vec![Vec::new(); frame.nodes.len()];
        for flight in in_flight_votes(frame) {
            by_node[flight.to.index()].push(flight);
        }
        let nodes = frame.nodes.iter().zip(by_node);
        nodes.map(|(node, answers)| Self::from_in_flight_votes(&answers, frame, node, rule, spec)).collect()
    }

    fn from_in_flight_votes(
        answers: &[&InFlightMessage],
        frame: &Frame,
        node: &NodeFrame,
        rule: &Rule,
        spec: &Spec,
    ) -> Option<Self> {
        // A node uses the quorum rule that it knows, which may be out of date.
        let rule = node.rule.as_ref().unwrap_or(rule);
        let mut tally = Self::for_rule(answers, frame, node, rule, spec)?;
        tally.next =
            rule.next().and_then(|next| Self::for_rule(answers, frame, node, next, spec)).map(Box::new);
        Some(tally)
    }

    fn for_rule(
        answers: &[&InFlightMessage],
        frame: &Frame,
        node: &NodeFrame,
        rule: &Rule,
        spec: &Spec,
    ) -> Option<Self> {
        let gathering = node.gathering?;
        let (mut yes_coming, mut no_coming) = (NodeSet::EMPTY, NodeSet::EMPTY);
        let mut coming = Vec::new();
        let answered = gathering.yes.or(gathering.no);
        let phase = Phase::from(gathering.phase);
        // Nodes without weight in this rule belong to another group or only listen, so they are not waited
        // for.
        let votes = rule.votes(phase);
        let voters = votes.voters();
        for flight in answers {
            let from = rule.identity(flight.from);
            if !voters.contains(from) || answered.contains(from) {
                continue;
            }
            match spec.messages.get(usize::from(flight.brief.code)).map(|word| word.tone) {
                Some(MessageTone::Yes) => {
                    if yes_coming.insert(from) {
                        coming.push((flight.arrives, from));
                    }
                }
                Some(MessageTone::No) => {
                    no_coming.insert(from);
                }
                Some(MessageTone::Plain | MessageTone::Routine) | None => {}
            }
        }
        coming.sort_by_cached_key(|(arrives, _)| arrives.0);
        let no = gathering.no.or(no_coming).minus(yes_coming);
        let open = voters.minus(gathering.yes).minus(yes_coming).minus(no);
        let reached = |voter: &NodeId| {
            let seen = frame.nodes.get(voter.index());
            let up = seen.is_some_and(|seen| seen.health != Health::Crashed);
            let heard = seen.is_some_and(|seen| !seen.unreachable.contains(node.id));
            up && heard && !node.unreachable.contains(*voter)
        };
        let in_reach = open.and(rule.identities(NodeId::all(rule.nodes()).filter(reached).collect()));
        let (weight, threshold) = rule.own_count(phase, gathering.yes);
        let reachable = gathering.yes.or(yes_coming).or(in_reach);
        let possible = match rule.phase_expr(phase) {
            Some(other) if other.is_quorum(reachable) => votes.weight(reachable).max(threshold),
            Some(_) => votes.weight(reachable).min(threshold.beyond(Weight(1))),
            None => votes.weight(reachable),
        };
        let counting = rule.phase_expr(phase).map_or(voters, |other| other.nearest(gathering.yes));
        let counted = voters.and(gathering.yes).and(counting);
        Some(Self {
            gatherer: node.id,
            phase,
            epoch: gathering.epoch,
            counted: counted.iter().map(|voter| (voter, votes.weight_of(voter).0)).collect(),
            is_weighted: voters.iter().any(|voter| votes.weight_of(voter) != Weight(1)),
            yes: gathering.yes,
            coming: coming.into_iter().map(|(_, voter)| voter).collect(),
            open,
            no,
            weight: weight.0,
            threshold: threshold.0,
            total: votes.total().0,
            possible: possible.0,
            next: None,
        })
    }

    /// Returns whether the votes received form a quorum, under both rules if the weights are changing.
    #[must_use]
    pub(crate) fn is_won(&self) -> bool {
        self.weight >= self.threshold && self.next.as_ref().is_none_or(|next| next.is_won())
    }

    /// The voters whose yes votes in flight will complete the quorum, in the order of arrival; empty if they
    /// are too few.
    #[must_use]
    pub(crate) fn deciding_voters(&self, rule: &Rule) -> &[NodeId] {
        // The deciding vote is hard to single out while two rules apply at once.
        if self.next.is_some() {
            return &[];
        }
        let mut yes = self.yes;
        let last = self.coming.iter().position(|voter| {
            yes.insert(*voter);
            let (weight, threshold) = rule.own_count(self.phase, yes);
            weight >= threshold
        });
        last.map_or(&[], |last| &self.coming[..=last])
    }
}

/// The messages in flight that will arrive and count towards a quorum.
fn in_flight_votes(frame: &Frame) -> impl Iterator<Item = &InFlightMessage> {
    frame.flights.iter().filter(|flight| flight.counts && flight.lost.is_none())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::LossReason;
    use crate::view::testing::{SPEC, frame, in_flight_message, make_candidate};

    fn set(list: &[u8]) -> NodeSet {
        list.iter().map(|node| NodeId(*node)).collect()
    }

    #[test]
    fn votes_that_have_arrived_count_and_those_in_flight_are_expected() {
        // Taken from the design: S2, S3 and S5 have voted for S3 (weight 4), the yes of S4 is in flight, and
        // S1 is down.
        let rule = Rule::new(&[3, 2, 1, 1, 1], &[5]);
        let mut frame = frame(&[3, 2, 1, 1, 1]);
        make_candidate(&mut frame, 2, &[1, 2, 4], &[]);
        frame.nodes[0].health = Health::Crashed;
        frame.flights = vec![in_flight_message(0, 2, 0), in_flight_message(1, 3, 2)];
        let tally = QuorumTally::of(&frame, &frame.nodes[2], &rule, &SPEC).unwrap();
        assert_eq!((tally.weight, tally.threshold, tally.total, tally.possible), (4, 5, 8, 5));
        assert_eq!(tally.coming, [NodeId(3)]);
        assert_eq!(tally.deciding_voters(&rule), [NodeId(3)]);
        assert_eq!(tally.open, set(&[0]));
        assert_eq!(tally.counted, [(NodeId(1), 2), (NodeId(2), 1), (NodeId(4), 1)]);
        assert!(!tally.is_won());
    }

    #[test]
    fn a_lost_yes_and_one_that_does_not_count_are_not_on_their_way() {
        let rule = Rule::majority(3, 1);
        let mut frame = frame(&[1; 3]);
        make_candidate(&mut frame, 0, &[0], &[]);
        frame.flights = vec![
            crate::sim::InFlightMessage { lost: Some(LossReason::Chance), ..in_flight_message(1, 1, 0) },
            crate::sim::InFlightMessage { counts: false, ..in_flight_message(1, 2, 0) },
        ];
        let tally = QuorumTally::of(&frame, &frame.nodes[0], &rule, &SPEC).unwrap();
        assert!(tally.coming.is_empty());
        assert!(tally.deciding_voters(&rule).is_empty());
        assert_eq!(tally.open.len(), 2);
    }

    #[test]
    fn refusals_and_cuts_leave_less_to_hope_for() {
        let rule = Rule::majority(5, 1);
        let mut frame = frame(&[1; 5]);
        make_candidate(&mut frame, 0, &[0], &[1]);
        frame.flights = vec![in_flight_message(2, 2, 0)];
        frame.nodes[0].unreachable = set(&[3]);
        let tally = QuorumTally::of(&frame, &frame.nodes[0], &rule, &SPEC).unwrap();
        assert_eq!((tally.no, tally.possible), (set(&[1, 2]), 2));
    }

    #[test]
    fn a_yes_outside_the_nearest_quorum_does_not_raise_what_is_needed() {
        let [rows, _] = crate::quorum::WellKnownSystem::Grid { rows: 3, columns: 3 }.rules();
        let rule = Rule::majority(9, 1).with(vec![Some(rows)]);
        let order = [0, 3, 6, 4, 5];
        let tallies = [1, 2, 3, 4, 5].map(|arrived| {
            let mut frame = frame(&[1; 9]);
            make_candidate(&mut frame, 0, &order[..arrived], &[]);
            QuorumTally::of(&frame, &frame.nodes[0], &rule, &SPEC).unwrap()
        });
        let counts = tallies.each_ref().map(|tally| (tally.weight, tally.threshold));
        assert_eq!(counts, [(1, 3), (1, 3), (1, 3), (2, 3), (3, 3)]);
        assert_eq!(tallies[4].counted, [3, 4, 5].map(|node| (NodeId(node), 1)));
    }

    #[test]
    fn a_voter_has_no_tally() {
        let rule = Rule::majority(3, 1);
        let mut frame = frame(&[1; 3]);
        make_candidate(&mut frame, 0, &[0, 1], &[]);
        assert!(QuorumTally::of(&frame, &frame.nodes[1], &rule, &SPEC).is_none());
    }
}
