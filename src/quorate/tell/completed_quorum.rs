//! Reconstructs the quorum that an event completed so that it can be displayed. The node itself discards the votes
//! after that event.

use super::arrival_and_send_records;
use crate::model::{Fact, MessageTone, NodeSet, QuorumProgress, Spec};
use crate::sim::{Frame, Record, RecordFilter, RecordKind, RunPosition, SimulatedRun};
use crate::view::TallyRing;
use std::ops::Range;

/// The maximum number of events that are replayed to reconstruct a quorum's votes in a small cluster.
const REPLAYED_EVENTS_MAX: u32 = 32_768;
/// Scales the replay limit to the cluster size. Replaying an event is assumed to cost
/// `1 + nodes / NODES_PER_REPLAY_COST_UNIT` times as much as in a small cluster.
const NODES_PER_REPLAY_COST_UNIT: u32 = 32;
/// The maximum number of records to search for the votes that a node has received.
const VOTE_SEARCH_RECORDS_MAX: usize = 1_000_000;

/// Returns the maximum number of events to replay when reconstructing a quorum's votes. The limit is lower for
/// larger clusters.
pub fn replayed_events_max(run: &dyn SimulatedRun) -> u32 {
    REPLAYED_EVENTS_MAX / (1 + run.rule().nodes() as u32 / NODES_PER_REPLAY_COST_UNIT)
}

/// The error returned when finding an event's quorum would need too much replaying or searching.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LookupLimitExceeded;

/// The quorum that an event completed, or `Ok(None)` if it did not complete a quorum.
pub(super) type QuorumLookupResult = Result<Option<TallyRing>, LookupLimitExceeded>;

/// Seeks to events to find their quorums within a replay budget, then restores the run's position.
pub(super) struct QuorumLookup {
    original_position: RunPosition,
    /// The number of events that may still be replayed after reserving enough to seek back, or `None` if seeking
    /// back alone exceeds the budget.
    replay_budget: Option<u32>,
}

impl QuorumLookup {
    /// Creates a lookup that replays at most `events_max` events.
    pub(super) fn new(run: &dyn SimulatedRun, events_max: u32) -> Self {
        Self {
            original_position: current_position(run),
            replay_budget: events_max.checked_sub(replay_cost(run, run.moment().1)),
        }
    }

    /// Seeks to an event and returns the quorum that it completed.
    pub(super) fn find_quorum(&mut self, run: &mut dyn SimulatedRun, event: u32) -> QuorumLookupResult {
        let is_vote =
            |(_, sent): &(Record, Record)| sent.sends().is_some_and(|sent| is_yes_vote(run.spec(), sent));
        let Some((arrived, _)) = arrival_and_send_records(run.trace(), event).filter(is_vote) else {
            return Ok(None);
        };
        self.replay_budget = Some(
            self.replay_budget
                .and_then(|left| left.checked_sub(replay_cost(run, event)))
                .ok_or(LookupLimitExceeded)?,
        );
        if let Some(ring) = replay_completed_quorum(run, event) {
            return Ok(Some(ring));
        }
        let (trace, boots) = (run.trace(), RecordFilter::of(&[RecordKind::Boot]).at(arrived.node));
        let Some(until) = trace.place_of(&arrived) else { return Ok(None) };
        let incarnation = trace.last(0..until, &boots, &mut |_, _| true).unwrap_or(0)..until;
        if incarnation.len() > VOTE_SEARCH_RECORDS_MAX {
            Err(LookupLimitExceeded)
        } else {
            Ok(learner_quorum(run, event, incarnation))
        }
    }

    pub(super) fn restore_position(self, run: &mut dyn SimulatedRun) {
        run.seek(self.original_position);
    }
}

/// Returns the number of events that must be replayed to reach the state before `event`.
fn replay_cost(run: &dyn SimulatedRun, event: u32) -> u32 {
    let before = event.saturating_sub(1);
    run.replays_from(RunPosition::Event(before)).map_or(0, |from| before.saturating_sub(from))
}

/// Returns the quorum that an event completed, with all its votes, or `None` if it did not complete a quorum. The
/// run's position is restored afterwards.
pub fn quorum_completed_by(run: &mut dyn SimulatedRun, event: u32) -> Option<TallyRing> {
    let here = current_position(run);
    let ring = replay_completed_quorum(run, event);
    run.seek(here);
    ring
}

/// Returns the run's current position, precise enough to seek back to the same event.
pub fn current_position(run: &dyn SimulatedRun) -> RunPosition {
    let (at, event) = run.moment();
    let is_later = run.trace().event(event).first().is_none_or(|record| record.at() < at);
    if is_later { RunPosition::Time(at) } else { RunPosition::Event(event) }
}

fn replay_completed_quorum(run: &mut dyn SimulatedRun, event: u32) -> Option<TallyRing> {
    let (arrived, sent) = arrival_and_send_records(run.trace(), event)?;
    let spec = run.spec();
    if !is_yes_vote(spec, sent.sends()?) {
        return None;
    }
    let mut frame = Frame::default();
    run.seek(RunPosition::Event(event - 1));
    run.frame(&mut frame);
    let name = run.trace().message(&arrived, spec)?;
    let counts = frame.flights.iter().any(|flight| flight.counts && flight.name() == name);
    let node = frame.nodes.get_mut(arrived.node.index())?;
    let gathering = node.gathering.as_mut().filter(|_| counts)?;
    gathering.yes.insert(arrived.peer);
    let node = frame.nodes.get(arrived.node.index())?;
    TallyRing::of(&frame, node, run.rule(), spec).filter(TallyRing::is_won)
}

fn is_yes_vote(spec: &Spec, message: Fact) -> bool {
    spec.messages.get(usize::from(message.code)).is_some_and(|word| word.tone == MessageTone::Yes)
}

/// Returns the quorum that an event completed at a node that did not request votes, such as a learner. The quorum
/// consists of the nodes that sent it the same message in `incarnation`, the range of records since it started.
fn learner_quorum(run: &mut dyn SimulatedRun, event: u32, incarnation: Range<usize>) -> Option<TallyRing> {
    run.seek(RunPosition::Event(event));
    let mut frame = Frame::default();
    run.frame(&mut frame);
    let (trace, spec) = (run.trace(), run.spec());
    let (arrived, sent) = arrival_and_send_records(trace, event)?;
    let message = sent.sends().filter(|message| is_yes_vote(spec, *message))?;
    let node = frame.nodes.get_mut(arrived.node.index())?;
    let rule = node.rule.as_ref().unwrap_or(run.rule());
    let mut before = NodeSet::EMPTY;
    trace.first(
        incarnation,
        &RecordFilter::of(&[]).and(RecordKind::Arrive, message.code).at(arrived.node),
        &mut |_, record| {
            if trace.sending(record).is_some_and(|other| other.sends() == Some(message)) {
                before.insert(record.peer);
            }
            false
        },
    );
    let yes = before.or(NodeSet::only(arrived.peer));
    let completes = |phase: &usize| !rule.is_quorum(*phase, before) && rule.is_quorum(*phase, yes);
    let phase = (0..spec.phases.len()).find(completes)? as u8;
    node.gathering = Some(QuorumProgress { phase, epoch: message.args[0], yes, no: NodeSet::EMPTY });
    let node = frame.nodes.get(arrived.node.index())?;
    TallyRing::of(&frame, node, run.rule(), spec)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_quorum_that_is_too_far_is_not_taken_for_none() {
        let mut run = crate::scenario::find("raft/leader-crash").expect("a scenario").run();
        while run.advance(10_000) == crate::sim::Progress::Running {}
        let event = (1..=run.trace().events())
            .find(|event| quorum_completed_by(&mut *run, *event).is_some())
            .expect("a win");
        assert_eq!(
            QuorumLookup::new(&*run, REPLAYED_EVENTS_MAX).find_quorum(&mut *run, event),
            Ok(quorum_completed_by(&mut *run, event))
        );
        let mut spent = QuorumLookup { replay_budget: None, ..QuorumLookup::new(&*run, REPLAYED_EVENTS_MAX) };
        assert_eq!(spent.find_quorum(&mut *run, event), Err(LookupLimitExceeded));
        assert_eq!(spent.find_quorum(&mut *run, 1), Ok(None), "no vote arrives in it");
    }
}
