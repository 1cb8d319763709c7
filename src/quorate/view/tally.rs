//! The tally ring drawn around a node that is collecting votes. It has an arc for each voter, proportional to its
//! weight, and a notch at the quorum threshold.

use super::hue;
use crate::model::{MessageTone, NodeId, NodeSet, Spec, Weight};
use crate::quorum::{Phase, Rule};
use crate::sim::{Frame, Health, InFlightMessage, NodeFrame};

/// The state of a voter's vote. Arcs are drawn in the order of these variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum TallyVoteState {
    /// A yes vote that has arrived.
    Yes,
    /// A yes vote that is in flight and will arrive.
    ComingYes,
    /// The voter has not replied yet.
    Open,
    /// A yes vote that has arrived but does not help to complete the quorum that needs the fewest further votes.
    /// This only happens with custom quorum rules.
    Spare,
    /// A no vote that is in flight.
    ComingNo,
    /// A no vote that has arrived.
    No,
}

impl TallyVoteState {
    /// The CSS class.
    #[must_use]
    pub const fn class(self) -> &'static str {
        match self {
            Self::Yes => "yes",
            Self::ComingYes => "coming-yes",
            Self::Open => "open",
            Self::Spare => "yes spare",
            Self::ComingNo => "coming-no",
            Self::No => "no",
        }
    }
}

/// One voter's arc in a tally ring. Positions are fractions of the full circle, from 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct VoterArc {
    /// The voter.
    pub node: NodeId,
    /// The state of the node's vote.
    pub answer: TallyVoteState,
    /// Start of the arc.
    pub from: f64,
    /// End of the arc.
    pub until: f64,
}

/// A node's progress towards a quorum, drawn as a ring around the node.
#[derive(Clone, Debug, PartialEq)]
pub struct TallyRing {
    /// The node that is collecting the votes.
    pub gatherer: NodeId,
    /// The phase that needs the quorum.
    pub phase: Phase,
    /// The term or ballot, packed.
    pub epoch: u32,
    /// The colour of the epoch.
    pub hue: u8,
    /// The arcs of all voters with non-zero weight, with yes votes first and no votes last.
    pub shares: Vec<VoterArc>,
    /// The nodes that have agreed.
    pub yes: NodeSet,
    /// The nodes whose yes is in flight, in the order of arrival.
    pub coming: Vec<NodeId>,
    /// The nodes that have not answered and have no answer in flight.
    pub open: NodeSet,
    /// The nodes that have refused, or whose refusal is in flight.
    pub no: NodeSet,
    /// The total weight of the nodes in `yes`, excluding [`TallyVoteState::Spare`] votes.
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

impl TallyRing {
    /// Formats the yes voters with their weights, such as `S1 3 + S2 2`.
    #[must_use]
    pub fn format_yes_votes(&self) -> String {
        let yes = self.shares.iter().filter(|share| share.answer == TallyVoteState::Yes);
        let one = |share: &VoterArc| format!("{} {}", share.node, self.weight_of(share));
        yes.map(one).collect::<Vec<_>>().join(" + ")
    }

    /// The weight of a voter, from the length of its arc.
    #[must_use]
    pub fn weight_of(&self, share: &VoterArc) -> u32 {
        ((share.until - share.from) * f64::from(self.total)).round() as u32
    }

    /// Returns a node's tally in a frame, or `None` if it is not collecting votes.
    #[must_use]
    pub fn of(frame: &Frame, node: &NodeFrame, rule: &Rule, spec: &Spec) -> Option<Self> {
        let answers: Vec<&InFlightMessage> =
            in_flight_votes(frame).filter(|flight| flight.to == node.id).collect();
        Self::from_in_flight_votes(&answers, frame, node, rule, spec)
    }

    /// Returns the tally of every node, scanning the in-flight messages only once.
    #[must_use]
    pub fn each(frame: &Frame, rule: &Rule, spec: &Spec) -> Vec<Option<Self>> {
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
        let mut ring = Self::for_rule(answers, frame, node, rule, spec)?;
        ring.next =
            rule.next().and_then(|next| Self::for_rule(answers, frame, node, next, spec)).map(Box::new);
        Some(ring)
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
        let mut ring = Self {
            gatherer: node.id,
            phase,
            epoch: gathering.epoch,
            hue: hue(spec.epoch.kind, gathering.epoch),
            shares: Vec::with_capacity(rule.nodes()),
            yes: gathering.yes,
            coming: coming.into_iter().map(|(_, voter)| voter).collect(),
            open,
            no,
            weight: weight.0,
            threshold: threshold.0,
            total: votes.total().0,
            possible: possible.0,
            next: None,
        };
        let counting = rule.phase_expr(phase).map_or(voters, |other| other.nearest(gathering.yes));
        let answer = |voter: NodeId| {
            if gathering.yes.contains(voter) {
                if counting.contains(voter) { TallyVoteState::Yes } else { TallyVoteState::Spare }
            } else if yes_coming.contains(voter) {
                TallyVoteState::ComingYes
            } else if gathering.no.contains(voter) {
                TallyVoteState::No
            } else if no_coming.contains(voter) {
                TallyVoteState::ComingNo
            } else {
                TallyVoteState::Open
            }
        };
        let mut answers: Vec<_> = voters.iter().map(|voter| (answer(voter), voter)).collect();
        answers.sort_by_cached_key(|(answer, _)| *answer as u64);
        let total = f64::from(ring.total.max(1));
        let mut sum = 0;
        for (answer, node) in answers {
            let Weight(weight) = votes.weight_of(node);
            let (from, until) = (f64::from(sum) / total, f64::from(sum + weight) / total);
            ring.shares.push(VoterArc { node, answer, from, until });
            sum += weight;
        }
        Some(ring)
    }

    /// Returns the position of the threshold notch as a fraction of the circle, or 1 if the threshold exceeds the
    /// total weight.
    #[must_use]
    pub fn threshold_fraction(&self) -> f64 {
        (f64::from(self.threshold) / f64::from(self.total.max(1))).min(1.0)
    }

    /// Returns whether the votes received form a quorum, under both rules if the weights are changing.
    #[must_use]
    pub fn is_won(&self) -> bool {
        self.weight >= self.threshold && self.next.as_ref().is_none_or(|next| next.is_won())
    }

    /// The voters whose yes votes in flight will complete the quorum, in the order of arrival; empty if they
    /// are too few.
    #[must_use]
    pub fn deciding_voters(&self, rule: &Rule) -> &[NodeId] {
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

    /// The arcs to draw. If there are more than 24 voters, neighbours with the same answer are joined.
    #[must_use]
    pub fn arcs(&self) -> Vec<VoterArc> {
        if self.shares.len() <= 24 {
            return self.shares.clone();
        }
        let mut arcs: Vec<VoterArc> = Vec::new();
        for share in &self.shares {
            match arcs.last_mut() {
                Some(last) if last.answer == share.answer => last.until = share.until,
                _ => arcs.push(*share),
            }
        }
        arcs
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
    fn what_has_arrived_comes_first_and_what_is_on_its_way_next() {
        // Taken from the design: S2, S3 and S5 have voted for S3 (weight 4), the yes of S4 is in flight, and
        // S1 is down.
        let rule = Rule::new(&[3, 2, 1, 1, 1], &[5]);
        let mut frame = frame(&[3, 2, 1, 1, 1]);
        make_candidate(&mut frame, 2, &[1, 2, 4], &[]);
        frame.nodes[0].health = Health::Crashed;
        frame.flights = vec![in_flight_message(0, 2, 0), in_flight_message(1, 3, 2)];
        let ring = TallyRing::of(&frame, &frame.nodes[2], &rule, &SPEC).unwrap();
        assert_eq!((ring.weight, ring.threshold, ring.total, ring.possible), (4, 5, 8, 5));
        assert_eq!(ring.coming, [NodeId(3)]);
        assert_eq!(ring.deciding_voters(&rule), [NodeId(3)]);
        assert_eq!(ring.open, set(&[0]));
        let answers: Vec<_> = ring.shares.iter().map(|share| (share.node.0, share.answer.class())).collect();
        assert_eq!(answers, [(1, "yes"), (2, "yes"), (4, "yes"), (3, "coming-yes"), (0, "open")]);
        assert_eq!(ring.shares[2].until, 0.5);
        assert_eq!(ring.threshold_fraction(), 5.0 / 8.0);
        assert!(!ring.is_won());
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
        let ring = TallyRing::of(&frame, &frame.nodes[0], &rule, &SPEC).unwrap();
        assert!(ring.coming.is_empty());
        assert!(ring.deciding_voters(&rule).is_empty());
        assert_eq!(ring.open.len(), 2);
    }

    #[test]
    fn refusals_and_cuts_leave_less_to_hope_for() {
        let rule = Rule::majority(5, 1);
        let mut frame = frame(&[1; 5]);
        make_candidate(&mut frame, 0, &[0], &[1]);
        frame.flights = vec![in_flight_message(2, 2, 0)];
        frame.nodes[0].unreachable = set(&[3]);
        let ring = TallyRing::of(&frame, &frame.nodes[0], &rule, &SPEC).unwrap();
        assert_eq!((ring.no, ring.possible), (set(&[1, 2]), 2));
        let last: Vec<_> = ring.shares[3..].iter().map(|share| share.answer).collect();
        assert_eq!(last, [TallyVoteState::ComingNo, TallyVoteState::No]);
    }

    #[test]
    fn a_yes_outside_the_nearest_quorum_does_not_raise_what_is_needed() {
        let [rows, _] = crate::quorum::WellKnownSystem::Grid { rows: 3, columns: 3 }.rules();
        let rule = Rule::majority(9, 1).with(vec![Some(rows)]);
        let order = [0, 3, 6, 4, 5];
        let rings = [1, 2, 3, 4, 5].map(|arrived| {
            let mut frame = frame(&[1; 9]);
            make_candidate(&mut frame, 0, &order[..arrived], &[]);
            TallyRing::of(&frame, &frame.nodes[0], &rule, &SPEC).unwrap()
        });
        let counts = rings.each_ref().map(|ring| (ring.weight, ring.threshold));
        assert_eq!(counts, [(1, 3), (1, 3), (1, 3), (2, 3), (3, 3)]);
        assert_eq!(rings[4].format_yes_votes(), "S4 1 + S5 1 + S6 1");
    }

    #[test]
    fn many_voters_make_few_arcs() {
        let rule = Rule::majority(101, 1);
        let mut frame = frame(&[1; 101]);
        make_candidate(&mut frame, 0, &[0, 7, 50], &[3]);
        let ring = TallyRing::of(&frame, &frame.nodes[0], &rule, &SPEC).unwrap();
        assert_eq!(ring.arcs().len(), 3);
        assert_eq!(ring.arcs()[0].until, ring.shares[2].until);
        assert!(TallyRing::of(&frame, &frame.nodes[1], &rule, &SPEC).is_none());
    }
}
