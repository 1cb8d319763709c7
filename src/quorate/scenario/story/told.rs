//! Finds the point in a run at which each story step is shown, and checks that its caption is true there.

use super::{Beat, Cue, Task};
use crate::model::{NodeId, NodeSet, Notice, Time};
use crate::scenario::format::document::READERS;
use crate::scenario::{Census, Claim, Faults, Scenario, What};
use crate::sim::{Cluster, Detail, Kind, Record};

/// The point in a run at which a story step is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Told {
    /// The time of the playhead.
    pub at: Time,
    /// The index of the last event that has happened at this point.
    pub event: u32,
}

/// Returns the position of each story step in a run. The first step that does not match the run gets `None`, and so
/// do all later steps, because they depend on it.
#[must_use]
pub fn told(story: &[Beat], start: Time, run: &dyn Cluster) -> Vec<Option<Told>> {
    told_by(&Census::of(&cues(story), run), story, start, run)
}

/// Returns the claims that trigger the steps of a story.
pub(in crate::scenario) fn cues(story: &[Beat]) -> Vec<Claim> {
    story.iter().filter_map(|beat| Some(beat.cue?.when)).collect()
}

/// Like [`locate_story_steps`], but uses an existing occurrence index for the story's triggers.
pub(in crate::scenario) fn told_by(
    census: &Census,
    story: &[Beat],
    start: Time,
    run: &dyn Cluster,
) -> Vec<Option<Told>> {
    let mut last = Some(Told { at: start, event: run.trace().events_until(start) });
    let mut last_cue = None;
    let place = |beat: &Beat| {
        last = last.and_then(|last| beat.after(last, last_cue, census, run));
        last_cue = beat.cue.or(last_cue);
        last
    };
    story.iter().map(place).collect()
}

/// Whether `event` is the arrival at `node` of a message from one of `voters`, and messages of the same kind
/// have arrived from all the other voters since the event `after`.
fn comes_with(voters: NodeSet, run: &dyn Cluster, node: NodeId, after: u32, event: u32) -> bool {
    let trace = run.trace();
    let arrival = |event: u32| {
        let record =
            trace.event(event).iter().find(|record| record.kind == Kind::Arrive && record.node == node)?;
        Some((record.peer, trace.sending(record)?.sends()?.code))
    };
    let Some((last, kind)) = arrival(event) else { return false };
    let alike = (after + 1..=event).filter_map(arrival).filter(|(_, other)| *other == kind);
    let heard = alike.fold(NodeSet::only(node), |heard, (peer, _)| heard.or(NodeSet::only(peer)));
    voters.contains(last) && voters.minus(heard).is_empty()
}

impl Told {
    /// Returns the position in the run just before this position's event.
    pub(super) fn before(self, run: &dyn Cluster) -> Self {
        let event = self.event.saturating_sub(1);
        let at = run.trace().event(event).first().map_or(Time(0), |record| record.at());
        Self { at: Time(self.at.0.saturating_sub(1)).max(at), event }
    }
}

impl Beat {
    /// Returns the step's position, given that the previous step is at `last`. Returns `None` if its trigger does
    /// not occur or its caption is false.
    fn after(&self, last: Told, last_cue: Option<Cue>, census: &Census, run: &dyn Cluster) -> Option<Told> {
        let Some(Cue { when, before }) = self.cue else { return Some(last) };
        if let Some(anchor) = when.anchor() {
            return (READERS.get()?.find_anchor)(anchor, before, last_cue == self.cue, last, run);
        }
        let (at, event, node) = when.comes_true(census, run, last.event + 1)?;
        let hit = Told { at, event };
        let is_so = node.is_none_or(|node| self.is_so(run, node, last.event, event));
        is_so.then(|| if before { hit.before(run) } else { hit })
    }

    /// Returns whether replies from the nodes in `heard` caused the event at `node`, and the vote counts in the
    /// step's text match those nodes' votes.
    fn is_so(&self, run: &dyn Cluster, node: NodeId, after: u32, event: u32) -> bool {
        if self.heard.is_empty() {
            return true;
        }
        let (rule, voters) = (run.rule(), self.heard.or(NodeSet::only(node)));
        let votes = |of: NodeSet| {
            let mut votes: Vec<_> = of.iter().map(|node| rule.weight_of(node).0).collect();
            votes.sort_by_cached_key(|votes| u64::from(*votes));
            votes
        };
        let then = match &self.task {
            Task::Answer(question) => question.then.en.as_str(),
            Task::Listen | Task::Reach(_) => "",
        };
        comes_with(voters, run, node, after, event)
            && [self.say.en.as_str(), then].into_iter().all(|text| {
                sums(text).all(|sum| sum == votes(voters) || sum == votes(self.heard))
                    && shares(text).all(|share| share == (rule.weight(voters).0, rule.total().0))
            })
    }

    /// Creates an empty step that is triggered by the latest notable event up to the playhead of `run`. If a step
    /// is already shown there, the new step has no trigger and follows it directly.
    #[must_use]
    pub fn at(scenario: &Scenario, run: &dyn Cluster) -> Self {
        let (now, until) = run.moment();
        let trace = run.trace();
        let until = until.min(trace.events_until(now));
        let told =
            told(&scenario.story, scenario.start, run).into_iter().flatten().filter(|told| told.at <= now);
        let first = trace.events_until(scenario.start);
        let last = told.map(|told| told.event).filter(|event| *event <= until).fold(first, u32::max);
        let cue = |event: u32, least: Notice| {
            let of_note = trace.event(event).iter().filter_map(|record| of_note(record, run, least));
            let when = Claim::once(of_note.max_by_key(|(rank, _)| *rank)?.1);
            // If a matching event occurred earlier, start the claim at this event's time, rounded down to a whole
            // ms for readability.
            let at = trace.event(event).first().map_or(Time(0), |record| record.at());
            let later = Claim { from: Time(at.0 / 1_000 * 1_000), ..when };
            let census = Census::of(&[when], run);
            let is_it = |when: &Claim| {
                when.comes_true(&census, run, last + 1).is_some_and(|(_, first, _)| first == event)
            };
            [when, later].into_iter().find(is_it).map(|when| Cue { when, before: false })
        };
        let latest = |least: Notice| (last + 1..=until).rev().find_map(|event| cue(event, least));
        let cue = latest(Notice::Notable).or_else(|| latest(Notice::Step));
        Self { cue, ..Self::default() }
    }
}

/// Returns an event pattern with which a story step could match this trace record, preceded by its rank (higher is
/// more notable). Protocol rules below the notice level `least` are ignored.
fn of_note(record: &Record, run: &dyn Cluster, least: Notice) -> Option<(u8, What)> {
    let (detail, node) = (record.detail(), Some(record.node));
    if let Detail::Fault { which, opens: true } = detail {
        let fault = &run.faults().get(which)?.kind;
        Some((3, What::Fault { which: Faults::Kind(fault.name()), node: fault.node() }))
    } else if let Detail::Return { request, .. } = detail {
        Some((2, What::Answered { client: Some(request.client), node }))
    } else if let Detail::Role { role, leads: true, .. } = detail {
        Some((1, What::Role { role, node }))
    } else {
        let rule = record.rule().filter(|_| run.trace().notice(record, run.spec()) >= least)?;
        Some((0, What::Rule { rule: rule.code, node }))
    }
}

/// Parses the sorted operands of each sum in a text, such as 2 and 3 in `S1 has 3 + 2 = 5 votes`.
fn sums(text: &str) -> impl Iterator<Item = Vec<u32>> {
    let sum = |(end, _): (usize, &str)| {
        let mut words = text[..end].rsplit(' ');
        let mut sum = vec![words.next()?.parse().ok()?];
        while words.next() == Some("+") {
            sum.push(words.next()?.parse().ok()?);
        }
        sum.sort_by_cached_key(|term: &u32| u64::from(*term));
        (sum.len() > 1).then_some(sum)
    };
    text.match_indices(" = ").filter_map(sum)
}

/// Parses each "x of y" in a text, such as 3 and 5 in `3 of 5 are enough`.
fn shares(text: &str) -> impl Iterator<Item = (u32, u32)> {
    let share = |(at, of): (usize, &str)| {
        let part = text[..at].rsplit(' ').next()?;
        let whole = text[at + of.len()..].split(|c: char| !c.is_ascii_digit()).next()?;
        Some((part.parse().ok()?, whole.parse().ok()?))
    };
    text.match_indices(" of ").filter_map(share)
}
