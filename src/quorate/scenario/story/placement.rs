//! Finds the point in a run at which each story step is shown, and checks that its caption is true there.

use super::trigger::{StoryTrigger, Trigger};
use super::{ReaderTask, StoryStep};
use crate::model::{NodeId, NodeSet, NoticeLevel, Time};
use crate::scenario::format::document::READERS;
use crate::scenario::{Claim, EventPattern, FaultSelector, OccurrenceIndex, Scenario};
use crate::sim::{Record, RecordDetail, RecordKind, SimulatedRun};

/// The point in a run at which a story step is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StoryPosition {
    /// The time of the playhead.
    pub at: Time,
    /// The index of the last event that has happened at this point.
    pub event: u32,
}

/// Returns the position of each story step in a run. The first step that does not match the run gets `None`, and so
/// do all later steps, because they depend on it.
#[must_use]
pub fn locate_story_steps(
    story: &[StoryStep],
    start: Time,
    run: &dyn SimulatedRun,
) -> Vec<Option<StoryPosition>> {
    locate_steps_with_index(&OccurrenceIndex::of(&trigger_claims(story), run), story, start, run)
}

/// Returns the claims that trigger the steps of a story.
pub(in crate::scenario) fn trigger_claims(story: &[StoryStep]) -> Vec<Claim> {
    story.iter().filter_map(StoryStep::trigger_claim).copied().collect()
}

/// Like [`locate_story_steps`], but uses an existing occurrence index for the story's triggers.
pub(in crate::scenario) fn locate_steps_with_index(
    occurrences: &OccurrenceIndex,
    story: &[StoryStep],
    start: Time,
    run: &dyn SimulatedRun,
) -> Vec<Option<StoryPosition>> {
    let mut last = Some(StoryPosition { at: start, event: run.trace().events_until(start) });
    let mut last_trigger = None;
    let place = |story_step: &StoryStep| {
        last = last.and_then(|last| story_step.locate_after(last, last_trigger, occurrences, run));
        last_trigger = story_step.trigger.or(last_trigger);
        last
    };
    story.iter().map(place).collect()
}

/// Whether `event` is the arrival at `node` of a message from one of `voters`, and messages of the same kind
/// have arrived from all the other voters since the event `after`.
fn completes_replies_from(
    voters: NodeSet,
    run: &dyn SimulatedRun,
    node: NodeId,
    after: u32,
    event: u32,
) -> bool {
    let trace = run.trace();
    let arrival = |event: u32| {
        let record = trace
            .event(event)
            .iter()
            .find(|record| record.kind == RecordKind::Arrive && record.node == node)?;
        Some((record.peer, trace.sending(record)?.sends()?.code))
    };
    let Some((last, kind)) = arrival(event) else { return false };
    let alike = (after + 1..=event).filter_map(arrival).filter(|(_, other)| *other == kind);
    let heard = alike.fold(NodeSet::only(node), |heard, (peer, _)| heard.or(NodeSet::only(peer)));
    voters.contains(last) && voters.minus(heard).is_empty()
}

impl StoryPosition {
    /// Returns the position in the run just before this position's event.
    pub(super) fn before(self, run: &dyn SimulatedRun) -> Self {
        let event = self.event.saturating_sub(1);
        let at = run.trace().event(event).first().map_or(Time(0), |record| record.at());
        Self { at: Time(self.at.0.saturating_sub(1)).max(at), event }
    }
}

impl StoryStep {
    /// Returns the step's position, given that the previous step is at `last`. Returns `None` if the step is
    /// unfit, its trigger does not occur or its caption is false.
    fn locate_after(
        &self,
        last: StoryPosition,
        last_trigger: Option<StoryTrigger>,
        occurrences: &OccurrenceIndex,
        run: &dyn SimulatedRun,
    ) -> Option<StoryPosition> {
        if !self.unfit.is_empty() {
            return None;
        }
        let Some(StoryTrigger { when, before }) = self.trigger else { return Some(last) };
        let claim = match when {
            Trigger::Claim(claim) => claim,
            Trigger::Anchor(anchor) => {
                return (READERS.get()?.find_anchor)(anchor, before, last_trigger == self.trigger, last, run);
            }
        };
        let (at, event, node) = claim.satisfying_occurrence(occurrences, run, last.event + 1)?;
        let hit = StoryPosition { at, event };
        let is_accurate = node.is_none_or(|node| self.matches_actual_votes(run, node, last.event, event));
        is_accurate.then(|| if before { hit.before(run) } else { hit })
    }

    /// Returns whether replies from the nodes in `heard` caused the event at `node`, and the vote counts in the
    /// step's text match those nodes' votes.
    fn matches_actual_votes(&self, run: &dyn SimulatedRun, node: NodeId, after: u32, event: u32) -> bool {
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
            ReaderTask::Answer(question) => question.then.en.as_str(),
            ReaderTask::Listen | ReaderTask::Reach(_) => "",
        };
        completes_replies_from(voters, run, node, after, event)
            && [self.say.en.as_str(), then].into_iter().all(|text| {
                parse_vote_sums(text).all(|sum| sum == votes(voters) || sum == votes(self.heard))
                    && parse_vote_fractions(text)
                        .all(|share| share == (rule.weight(voters).0, rule.total().0))
            })
    }

    /// Creates an empty step that is triggered by the latest notable event up to the playhead of `run`. If a step
    /// is already shown there, the new step has no trigger and follows it directly.
    #[must_use]
    pub fn at(scenario: &Scenario, run: &dyn SimulatedRun) -> Self {
        let (now, until) = run.moment();
        let trace = run.trace();
        let until = until.min(trace.events_until(now));
        let position = locate_story_steps(&scenario.story, scenario.start, run)
            .into_iter()
            .flatten()
            .filter(|position| position.at <= now);
        let first = trace.events_until(scenario.start);
        let last =
            position.map(|position| position.event).filter(|event| *event <= until).fold(first, u32::max);
        let trigger = |event: u32, least: NoticeLevel| {
            let of_note =
                trace.event(event).iter().filter_map(|record| trigger_candidate(record, run, least));
            let when = Claim::once(of_note.max_by_key(|(rank, _)| *rank)?.1);
            // If a matching event occurred earlier, start the claim at this event's time, rounded down to a whole
            // ms for readability.
            let at = trace.event(event).first().map_or(Time(0), |record| record.at());
            let later = Claim { from: Time(at.0 / 1_000 * 1_000), ..when };
            let occurrences = OccurrenceIndex::of(&[when], run);
            let is_it = |when: &Claim| {
                when.satisfying_occurrence(&occurrences, run, last + 1)
                    .is_some_and(|(_, first, _)| first == event)
            };
            [when, later]
                .into_iter()
                .find(is_it)
                .map(|claim| StoryTrigger { when: Trigger::Claim(claim), before: false })
        };
        let latest = |least: NoticeLevel| (last + 1..=until).rev().find_map(|event| trigger(event, least));
        let trigger = latest(NoticeLevel::Notable).or_else(|| latest(NoticeLevel::Step));
        Self { trigger, ..Self::default() }
    }
}

/// Returns an event pattern with which a story step could match this trace record, preceded by its rank (higher is
/// more notable). Protocol rules below the notice level `least` are ignored.
fn trigger_candidate(
    record: &Record,
    run: &dyn SimulatedRun,
    least: NoticeLevel,
) -> Option<(u8, EventPattern)> {
    let (detail, node) = (record.detail(), Some(record.node));
    if let RecordDetail::Fault { which, opens: true } = detail {
        let fault = &run.faults().get(which)?.kind;
        Some((3, EventPattern::Fault { which: FaultSelector::Kind(fault.name()), node: fault.node() }))
    } else if let RecordDetail::Return { request, .. } = detail {
        Some((2, EventPattern::Answered { client: Some(request.client), node }))
    } else if let RecordDetail::Role { role, leads: true, .. } = detail {
        Some((1, EventPattern::Role { role, node }))
    } else {
        let rule = record.rule().filter(|_| run.trace().notice(record, run.spec()) >= least)?;
        Some((0, EventPattern::Rule { rule: rule.code, node }))
    }
}

/// Parses the sorted operands of each sum in a text, such as 2 and 3 in `S1 has 3 + 2 = 5 votes`.
fn parse_vote_sums(text: &str) -> impl Iterator<Item = Vec<u32>> {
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
fn parse_vote_fractions(text: &str) -> impl Iterator<Item = (u32, u32)> {
    let share = |(at, of): (usize, &str)| {
        let part = text[..at].rsplit(' ').next()?;
        let whole = text[at + of.len()..].split(|c: char| !c.is_ascii_digit()).next()?;
        Some((part.parse().ok()?, whole.parse().ok()?))
    };
    text.match_indices(" of ").filter_map(share)
}
