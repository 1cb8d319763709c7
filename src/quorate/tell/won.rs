//! Finds the quorum that an event completes. After the event the node no longer has it in its state, but
//! people want to see it.

use super::arrival;
use crate::model::{Fact, Gathering, NodeSet, Spec, Tone};
use crate::sim::{Cluster, Frame, Kind, Moment, Record, Sieve};
use crate::view::TallyRing;
use std::ops::Range;

/// The most events that are replayed at once on the way to a moment, in a small cluster.
const REPLAYED_MAX: u32 = 32_768;
/// The number of further nodes with which an event takes about as long again.
const SLOWING_NODES: u32 = 32;
/// The most records that are searched for the votes that a node has heard.
const HEARD_MAX: usize = 1_000_000;

/// The most events of a run that are replayed at once.
pub fn replayed_max(run: &dyn Cluster) -> u32 {
    REPLAYED_MAX / (1 + run.rule().nodes() as u32 / SLOWING_NODES)
}

/// An event is too far away to find out whether it completed a quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct TooFar;

/// The quorum that an event completed; `None` if it completed none.
pub(super) type Quorum = Result<Option<TallyRing>, TooFar>;

/// A trip to the events whose quorums are wanted, and back.
pub(super) struct Trip {
    home: Moment,
    /// The number of events that may still be replayed, besides the way back; `None` if that alone is too far.
    left: Option<u32>,
}

impl Trip {
    /// A trip that replays no more than `most` events.
    pub(super) fn new(run: &dyn Cluster, most: u32) -> Self {
        Self { home: here(run), left: most.checked_sub(way_before(run, run.moment().1)) }
    }

    /// Goes to an event and finds its quorum.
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

    /// Moves the run back to where it was.
    pub(super) fn end(self, run: &mut dyn Cluster) {
        run.seek(self.home);
    }
}

/// The number of events that are replayed to reach the state before an event.
fn way_before(run: &dyn Cluster, event: u32) -> u32 {
    let before = event.saturating_sub(1);
    run.replays_from(Moment::Event(before)).map_or(0, |from| before.saturating_sub(from))
}

/// The quorum that an event completed, with all its votes; `None` if it completed none. The run is moved back
/// to where it was.
pub fn won(run: &mut dyn Cluster, event: u32) -> Option<TallyRing> {
    let here = here(run);
    let ring = completed(run, event);
    run.seek(here);
    ring
}

/// The present moment of a run, exact to the event.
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

/// Whether a message is a yes.
fn is_yes(spec: &Spec, message: Fact) -> bool {
    spec.messages.get(usize::from(message.code)).is_some_and(|word| word.tone == Tone::Yes)
}

/// The quorum that an event completed at a node that had not asked for votes, such as a learner: the nodes
/// that have told it the same in `life`, the records since it started.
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
