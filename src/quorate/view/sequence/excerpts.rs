//! Ranks the excerpts of a sequence diagram, for figures that are too small to show all of it.

use super::window::event_start;
use super::{ArrowStyle, Diagram, Divider, MarkKind, SequenceColour, SequenceStep};
use crate::model::Op;
use crate::rounds::RoundResult;
use crate::sim::{RecordDetail, SimulatedRun};
use std::ops::Range;

// The scores for the elements in an excerpt. The author's choices outweigh everything else.
const AUTHOR_NOTE_SCORE: i32 = 2_000;
pub(crate) const REQUESTED_RANGE_SCORE: i32 = 1_000;
pub(crate) const OUTCOME_SCORE: i32 = 400;
const FAILED_ROUND_SCORE: i32 = 150;
const FAULT_SCORE: i32 = 100;
const DECISION_SCORE: i32 = 60;
const ROUND_SCORE: i32 = 30;
pub(crate) const LABEL_SCORE: i32 = 15;

/// A range of trace records that is worth including in an excerpt.
#[derive(Clone, Copy)]
pub(crate) struct ScoredRange {
    first_record: usize,
    last_record: usize,
    /// The score that a diagram excerpt earns if it contains this whole range of trace records.
    full_score: i32,
    partial_penalty: i32,
}

impl ScoredRange {
    pub(crate) const fn from_record(record: usize, full_score: i32) -> Self {
        Self { first_record: record, last_record: record, full_score, partial_penalty: 0 }
    }

    pub(crate) const fn from_records(records: &Range<usize>, worth: i32) -> Self {
        Self { first_record: records.start, ..Self::from_record(records.end.saturating_sub(1), worth) }
    }

    fn score(&self, records: &Range<usize>) -> i32 {
        match (records.contains(&self.first_record), records.contains(&self.last_record)) {
            (true, true) => self.full_score,
            (false, false) => 0,
            (true, false) => -self.partial_penalty,
            // An ending is hard to read without its beginning.
            (false, true) => -2 * self.partial_penalty,
        }
    }
}

impl Diagram {
    /// Returns the record of the step that sent `step` its first incoming message, or its own record if it has none.
    fn causing_record(&self, step: &SequenceStep) -> usize {
        step.incoming_arrows
            .first()
            .map_or(step.record, |arrow| self.steps[self.arrows[*arrow].from_step].record)
    }

    /// Returns the range of trace records from the message that caused the diagram step `from` up to the step `to`.
    /// An excerpt that contains it scores `worth`.
    pub(crate) fn scored_range(&self, from: &SequenceStep, to: &SequenceStep, worth: i32) -> ScoredRange {
        ScoredRange { first_record: self.causing_record(from), ..ScoredRange::from_record(to.record, worth) }
    }

    /// Returns the trace range of each diagram element, with a score for how important it is to include in an
    /// excerpt. Repeated elements score lower.
    pub(crate) fn scored_ranges(&self, run: &dyn SimulatedRun) -> Vec<ScoredRange> {
        let (mut all, mut seen, mut has_decided) = (Vec::new(), Vec::new(), false);
        let mut discount_repeats = |text: &str, full_score: i32| {
            let is_new = !text.is_empty() && !seen.iter().any(|known| known == text);
            seen.extend(is_new.then(|| text.to_owned()));
            if is_new { full_score } else { full_score / 4 * i32::from(!text.is_empty()) }
        };
        let record = |step: usize| self.steps[step].record;
        // In a run without faults, the most important part is how the decision is reached.
        let is_fault_free = run.faults().is_empty() && run.plan().interventions.is_empty();
        let decision =
            if is_fault_free && run.violations().is_empty() { OUTCOME_SCORE } else { DECISION_SCORE };
        for (index, step) in self.steps.iter().enumerate() {
            let decides = !has_decided
                && step.divider.is_none()
                && run.trace().event(step.event).iter().any(
                    |own| matches!(own.detail(), RecordDetail::Decide { command, .. } if command.op != Op::Noop),
                );
            has_decided |= decides;
            let recovers = self.bands.iter().any(|band| band.hue.is_none() && band.until == Some(index));
            let full_score = match (step.divider, step.mark.as_ref().map(|mark| mark.kind)) {
                (Some(Divider::Violation), _) => discount_repeats("violation", OUTCOME_SCORE),
                (Some(Divider::Omission | Divider::Note(_)), _) => -1,
                (Some(Divider::Fault), _) => ROUND_SCORE,
                (_, Some(MarkKind::Fault(Some(_)))) => FAULT_SCORE,
                _ if recovers => FAULT_SCORE,
                _ if step.is_blocked && self.is_brief => discount_repeats("blocked", OUTCOME_SCORE),
                _ => {
                    let notes = step.note.iter().chain(step.mark.iter().map(|mark| &mark.note));
                    let full_score = |colour| {
                        if matches!(colour, SequenceColour::Hue(_)) { LABEL_SCORE } else { 2 * LABEL_SCORE }
                    };
                    notes.map(|note| discount_repeats(&note.text, full_score(note.colour))).sum()
                }
            };
            all.push(ScoredRange::from_record(step.record, full_score));
            // A decision is explained by the round that ends with it.
            let round = self.headings.iter().find(|heading| decides && heading.step_range.1 == index);
            let first_record = round.map_or(step.record, |heading| heading.start_record);
            all.extend(
                decides.then_some(ScoredRange {
                    first_record,
                    ..ScoredRange::from_record(step.record, decision)
                }),
            );
        }
        for heading in &self.headings {
            let full_score = match heading.tally.as_ref().map(|tally| tally.result) {
                Some(RoundResult::Refused | RoundResult::Abandoned) => {
                    discount_repeats(&heading.summary, FAILED_ROUND_SCORE)
                }
                Some(RoundResult::Won) => ROUND_SCORE,
                Some(RoundResult::Open) => 0,
                None => LABEL_SCORE,
            };
            let (first_record, last_record) =
                (heading.start_record, record(heading.step_range.1).max(heading.start_record));
            all.push(ScoredRange { first_record, last_record, full_score, partial_penalty: ROUND_SCORE });
        }
        for arrow in &self.arrows {
            let first_record = arrow.send_record.unwrap_or(record(arrow.from_step));
            let partial_penalty = if arrow.style == ArrowStyle::Faint { 1 } else { 5 };
            all.extend(arrow.to_step.map(|to| ScoredRange {
                first_record,
                last_record: record(to),
                full_score: 1,
                partial_penalty,
            }));
        }
        for note in &self.notes {
            let last_record = record(note.divider_step);
            // A reply is only drawn together with its request.
            let sender = note.target_arrow.map(|arrow| &self.steps[self.arrows[arrow].from_step]);
            all.push(ScoredRange {
                first_record: sender.map_or(last_record, |step| self.causing_record(step)),
                ..ScoredRange::from_record(last_record, AUTHOR_NOTE_SCORE)
            });
        }
        all
    }

    /// Returns the points at which an excerpt of the diagram can begin or end, as ordered pairs of a trace record
    /// index and the index of the next diagram step.
    pub(crate) fn excerpt_boundaries(&self, run: &dyn SimulatedRun) -> Vec<(usize, usize)> {
        let mut all: Vec<(usize, usize)> = Vec::new();
        for (index, step) in self.steps.iter().enumerate() {
            // The event that ends one round often begins the next.
            let round = step
                .heading
                .filter(|_| !step.incoming_arrows.is_empty())
                .map(|own| self.headings[own].start_record);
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
pub(crate) fn rank_excerpts(
    boundaries: &[(usize, f64)],
    starts: usize,
    features: &[ScoredRange],
    room: f64,
) -> Vec<(Range<usize>, f64)> {
    let mut all = Vec::new();
    for (index, (start, from)) in boundaries.iter().enumerate().take(starts.min(boundaries.len() - 1)) {
        let ends = &boundaries[index + 1..];
        let ends = &ends[..ends.iter().take_while(|(_, to)| to - from <= room).count().max(1)];
        let is_near =
            |own: &&ScoredRange| own.last_record >= *start && own.first_record < ends[ends.len() - 1].0;
        let near: Vec<&ScoredRange> = features.iter().filter(is_near).collect();
        for (end, to) in ends {
            let score: i32 = near.iter().map(|feature| feature.score(&(*start..*end))).sum();
            all.push((score, *start..*end, to - from));
        }
    }
    all.sort_by_cached_key(|(score, ..)| u64::from(i32::MAX.abs_diff(*score)));
    all.into_iter().map(|(_, records, length)| (records, length)).collect()
}
