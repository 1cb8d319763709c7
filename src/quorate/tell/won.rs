//! Reconstructs the quorum that an event completed so that it can be displayed. The node itself discards the votes
//! after that event.

use super::arrival;
use crate::model::{Fact, Gathering, NodeSet, Spec, Tone};
use crate::sim::{Cluster, Frame, Kind, Moment, Record, Sieve};
use crate::view::TallyRing;
use std::ops::Range;

/// The maximum number of events that are replayed to reconstruct a quorum's votes in a small cluster.
const REPLAYED_MAX: u32 = 32_768;
/// Scales the replay limit to the cluster size. Replaying an event is assumed to cost
/// `1 + nodes / NODES_PER_REPLAY_COST_UNIT` times as much as in a small cluster.
const SLOWING_NODES: u32 = 32;
/// The maximum number of records to search for the votes that a node has received.
const HEARD_MAX: usize = 1_000_000;

/// Returns the maximum number of events to replay when reconstructing a quorum's votes. The limit is lower for
/// larger clusters.
pub fn replayed_max(run: &dyn Cluster) -> u32 {
    REPLAYED_MAX / (1 + run.rule().nodes() as u32 / SLOWING_NODES)
}

/// The error returned when finding an event's quorum would need too much replaying or searching.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct TooFar;

/// The quorum that an event completed, or `Ok(None)` if it did not complete a quorum.
pub(super) type Quorum = Result<Option<TallyRing>, TooFar>;

/// Seeks to events to find their quorums within a replay budget, then restores the run's position.
pub(super) struct Trip {
    home: Moment,
    /// The number of events that may still be replayed after reserving enough to seek back, or `None` if seeking
    /// back alone exceeds the budget.
    left: Option<u32>,
}

impl Trip {
    /// Creates a lookup that replays at most `events_max` events.
    pub(super) fn new(run: &dyn Cluster, most: u32) -> Self {
        Self { home: here(run), left: most.checked_sub(way_before(run, run.moment().1)) }
    }

    /// Seeks to an event and returns the quorum that it completed.
    pub(super) fn quorum(&mut self, run: &mut dyn Cluster, event: u32) -> Quorum {
        let is_vote =
            |(_, sent): &(Record, Record)| sent.sends().is_some_and(|sent| is_yes(run.spec(), sent));
        let Some((arrived, _)) = arrival(run.trace(), event).filter(is_vote) else { return Ok(None) };
        self.left = Some(self.left.and_then(|left| left.checked_sub(way_before(run, event))).ok_or(TooFar)?);
        if let Some(ring) = completed(run, event) {
            return Ok(Some(ring));
        }
        let (trace, boots) = (run.trace(), Sieve::of(&[Kind::Boot]).at(arrived.node));
        let Some(until) = trace.place_of(&arrived) else { return Ok(None) };
        let life = trace.last(0..until, &boots, &mut |_, _| true).unwrap_or(0)..until;
        if life.len() > HEARD_MAX { Err(TooFar) } else { Ok(learnt(run, event, life)) }
    }

    pub(super) fn end(self, run: &mut dyn Cluster) {
        run.seek(self.home);
    }
}

/// Returns the number of events that must be replayed to reach the state before `event`.
fn way_before(run: &dyn Cluster, event: u32) -> u32 {
    let before = event.saturating_sub(1);
    run.replays_from(Moment::Event(before)).map_or(0, |from| before.saturating_sub(from))
}

/// Returns the quorum that an event completed, with all its votes, or `None` if it did not complete a quorum. The
/// run's position is restored afterwards.
pub fn won(run: &mut dyn Cluster, event: u32) -> Option<TallyRing> {
    let here = here(run);
    let ring = completed(run, event);
    run.seek(here);
    ring
}

/// Returns the run's current position, precise enough to seek back to the same event.
pub fn here(run: &dyn Cluster) -> Moment {
    let (at, event) = run.moment();
    let is_later = run.trace().event(event).first().is_none_or(|record| record.at() < at);
    if is_later { Moment::Time(at) } else { Moment::Event(event) }
}

fn completed(run: &mut dyn Cluster, event: u32) -> Option<TallyRing> {
    let (arrived, sent) = arrival(run.trace(), event)?;
    let spec = run.spec();
    if !is_yes(spec, sent.sends()?) {
        return None;
    }
    let mut frame = Frame::default();
    run.seek(Moment::Event(event - 1));
    run.frame(&mut frame);
    let name = run.trace().message(&arrived, spec)?;
    let counts = frame.flights.iter().any(|flight| flight.counts && flight.name() == name);
    let node = frame.nodes.get_mut(arrived.node.index())?;
    let gathering = node.gathering.as_mut().filter(|_| counts)?;
    gathering.yes.insert(arrived.peer);
    let node = frame.nodes.get(arrived.node.index())?;
    TallyRing::of(&frame, node, run.rule(), spec).filter(TallyRing::is_won)
}

fn is_yes(spec: &Spec, message: Fact) -> bool {
    spec.messages.get(usize::from(message.code)).is_some_and(|word| word.tone == Tone::Yes)
}

/// Returns the quorum that an event completed at a node that did not request votes, such as a learner. The quorum
/// consists of the nodes that sent it the same message in `incarnation`, the range of records since it started.
fn learnt(run: &mut dyn Cluster, event: u32, life: Range<usize>) -> Option<TallyRing> {
    run.seek(Moment::Event(event));
    let mut frame = Frame::default();
    run.frame(&mut frame);
    let (trace, spec) = (run.trace(), run.spec());
    let (arrived, sent) = arrival(trace, event)?;
    let message = sent.sends().filter(|message| is_yes(spec, *message))?;
    let node = frame.nodes.get_mut(arrived.node.index())?;
    let rule = node.rule.as_ref().unwrap_or(run.rule());
    let mut before = NodeSet::EMPTY;
    trace.first(life, &Sieve::of(&[]).and(Kind::Arrive, message.code).at(arrived.node), &mut |_, record| {
        if trace.sending(record).is_some_and(|other| other.sends() == Some(message)) {
            before.insert(record.peer);
        }
        false
    });
    let yes = before.or(NodeSet::only(arrived.peer));
    let completes = |phase: &usize| !rule.is_quorum(*phase, before) && rule.is_quorum(*phase, yes);
    let phase = (0..spec.phases.len()).find(completes)? as u8;
    node.gathering = Some(Gathering { phase, epoch: message.args[0], yes, no: NodeSet::EMPTY });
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
        let event = (1..=run.trace().events()).find(|event| won(&mut *run, *event).is_some()).expect("a win");
        assert_eq!(Trip::new(&*run, REPLAYED_MAX).quorum(&mut *run, event), Ok(won(&mut *run, event)));
        let mut spent = Trip { left: None, ..Trip::new(&*run, REPLAYED_MAX) };
        assert_eq!(spent.quorum(&mut *run, event), Err(TooFar));
        assert_eq!(spent.quorum(&mut *run, 1), Ok(None), "no vote arrives in it");
    }
}
