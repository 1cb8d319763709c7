//! Ranks the excerpts of a sequence diagram, for figures that are too small to show all of it.

use super::window::event_start;
use super::{ArrowStyle, Colour, Diagram, Divider, MarkKind, Step};
use crate::model::Op;
use crate::rounds::RoundResult;
use crate::sim::{Cluster, Detail};
use std::ops::Range;

// The scores for the elements in an excerpt. The author's choices outweigh everything else.
const NOTE: i32 = 2_000;
pub(crate) const REQUESTED: i32 = 1_000;
pub(crate) const OUTCOME: i32 = 400;
const FAILED_ROUND: i32 = 150;
const FAULT: i32 = 100;
const DECISION: i32 = 60;
const ROUND: i32 = 30;
pub(crate) const WORDS: i32 = 15;

/// A range of trace records that is worth including in an excerpt.
#[derive(Clone, Copy)]
pub(crate) struct Feature {
    first: usize,
    last: usize,
    /// The score that a diagram excerpt earns if it contains this whole range of trace records.
    worth: i32,
    penalty: i32,
}

impl Feature {
    pub(crate) const fn at(record: usize, worth: i32) -> Self {
        Self { first: record, last: record, worth, penalty: 0 }
    }

    pub(crate) const fn across(records: &Range<usize>, worth: i32) -> Self {
        Self { first: records.start, ..Self::at(records.end.saturating_sub(1), worth) }
    }

    fn score(&self, records: &Range<usize>) -> i32 {
        match (records.contains(&self.first), records.contains(&self.last)) {
            (true, true) => self.worth,
            (false, false) => 0,
            (true, false) => -self.penalty,
            // An ending is hard to read without its beginning.
            (false, true) => -2 * self.penalty,
        }
    }
}

impl Diagram {
    /// Returns the record of the step that sent `step` its first incoming message, or its own record if it has none.
    fn cause_of(&self, step: &Step) -> usize {
        step.inbound.first().map_or(step.record, |arrow| self.steps[self.arrows[*arrow].from].record)
    }

    /// Returns the range of trace records from the message that caused the diagram step `from` up to the step `to`.
    /// An excerpt that contains it scores `worth`.
    pub(crate) fn feature(&self, from: &Step, to: &Step, worth: i32) -> Feature {
        Feature { first: self.cause_of(from), ..Feature::at(to.record, worth) }
    }

    /// Returns the trace range of each diagram element, with a score for how important it is to include in an
    /// excerpt. Repeated elements score lower.
    pub(crate) fn features(&self, run: &dyn Cluster) -> Vec<Feature> {
        let (mut all, mut seen, mut has_decided) = (Vec::new(), Vec::new(), false);
        let mut once = |text: &str, worth: i32| {
            let is_new = !text.is_empty() && !seen.iter().any(|known| known == text);
            seen.extend(is_new.then(|| text.to_owned()));
            if is_new { worth } else { worth / 4 * i32::from(!text.is_empty()) }
        };
        let record = |step: usize| self.steps[step].record;
        // In a run without faults, the most important part is how the decision is reached.
        let is_calm = run.faults().is_empty() && run.plan().interventions.is_empty();
        let decision = if is_calm && run.violations().is_empty() { OUTCOME } else { DECISION };
        for (index, step) in self.steps.iter().enumerate() {
            let decides = !has_decided
                && step.divider.is_none()
                && run.trace().event(step.event).iter().any(
                    |own| matches!(own.detail(), Detail::Decide { command, .. } if command.op != Op::Noop),
                );
            has_decided |= decides;
            let recovers = self.bands.iter().any(|band| band.hue.is_none() && band.until == Some(index));
            let worth = match (step.divider, step.mark.as_ref().map(|mark| mark.kind)) {
                (Some(Divider::Violation), _) => once("violation", OUTCOME),
                (Some(Divider::Cut | Divider::Note(_)), _) => -1,
                (Some(Divider::Fault), _) => ROUND,
                (_, Some(MarkKind::Fault(Some(_)))) => FAULT,
                _ if recovers => FAULT,
                _ if step.is_blocked && self.is_brief => once("blocked", OUTCOME),
                _ => {
                    let notes = step.note.iter().chain(step.mark.iter().map(|mark| &mark.note));
                    let worth = |colour| if matches!(colour, Colour::Hue(_)) { WORDS } else { 2 * WORDS };
                    notes.map(|note| once(&note.text, worth(note.colour))).sum()
                }
            };
            all.push(Feature::at(step.record, worth));
            // A decision is explained by the round that ends with it.
            let round = self.headings.iter().find(|heading| decides && heading.steps.1 == index);
            let first = round.map_or(step.record, |heading| heading.start);
            all.extend(decides.then_some(Feature { first, ..Feature::at(step.record, decision) }));
        }
        for heading in &self.headings {
            let worth = match heading.tally.as_ref().map(|tally| tally.result) {
                Some(RoundResult::Refused | RoundResult::Abandoned) => once(&heading.summary, FAILED_ROUND),
                Some(RoundResult::Won) => ROUND,
                Some(RoundResult::Open) => 0,
                None => WORDS,
            };
            let (first, last) = (heading.start, record(heading.steps.1).max(heading.start));
            all.push(Feature { first, last, worth, penalty: ROUND });
        }
        for arrow in &self.arrows {
            let first = arrow.sent.unwrap_or(record(arrow.from));
            let penalty = if arrow.style == ArrowStyle::Faint { 1 } else { 5 };
            all.extend(arrow.to.map(|to| Feature { first, last: record(to), worth: 1, penalty }));
        }
        for note in &self.notes {
            let last = record(note.step);
            // A reply is only drawn together with its request.
            let sender = note.arrow.map(|arrow| &self.steps[self.arrows[arrow].from]);
            all.push(Feature {
                first: sender.map_or(last, |step| self.cause_of(step)),
                ..Feature::at(last, NOTE)
            });
        }
        all
    }

    /// Returns the points at which an excerpt of the diagram can begin or end, as ordered pairs of a trace record
    /// index and the index of the next diagram step.
    pub(crate) fn boundaries(&self, run: &dyn Cluster) -> Vec<(usize, usize)> {
        let mut all: Vec<(usize, usize)> = Vec::new();
        for (index, step) in self.steps.iter().enumerate() {
            // The event that ends one round often begins the next.
            let round = step.heading.filter(|_| !step.inbound.is_empty()).map(|own| self.headings[own].start);
            for record in [event_start(run, step.record)].into_iter().chain(round) {
                all.extend(all.last().is_none_or(|last| last.0 < record).then_some((record, index)));
            }
        }
        all
    }
}

/// Returns the excerpts that start at one of the first `starts` boundaries, with their lengths, best first. Each
/// boundary is a record and its position on the time axis. Only the shortest excerpt from each boundary may be
/// longer than `room`.
pub(crate) fn ranked(
    boundaries: &[(usize, f64)],
    starts: usize,
    features: &[Feature],
    room: f64,
) -> Vec<(Range<usize>, f64)> {
    let mut all = Vec::new();
    for (index, (start, from)) in boundaries.iter().enumerate().take(starts.min(boundaries.len() - 1)) {
        let ends = &boundaries[index + 1..];
        let ends = &ends[..ends.iter().take_while(|(_, to)| to - from <= room).count().max(1)];
        let is_near = |own: &&Feature| own.last >= *start && own.first < ends[ends.len() - 1].0;
        let near: Vec<&Feature> = features.iter().filter(is_near).collect();
        for (end, to) in ends {
            let score: i32 = near.iter().map(|feature| feature.score(&(*start..*end))).sum();
            all.push((score, *start..*end, to - from));
        }
    }
    all.sort_by_cached_key(|(score, ..)| u64::from(i32::MAX.abs_diff(*score)));
    all.into_iter().map(|(_, records, length)| (records, length)).collect()
}
