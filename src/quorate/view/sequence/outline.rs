//! Selects the main events of a still diagram that would otherwise be long.

use super::steps::IN_DOUBT_RULE_NAME;
use super::window::{event_start, inner_part};
use super::words::has_note;
use super::{Diagram, Divider, MarkKind, NoteAnchor, SequenceColour, SequenceStep, has_client_nodes};
use crate::model::Op;
use crate::rounds::{MessageRole, RoundMessage, RoundResult, Rounds};
use crate::sim::{RecordKind, SimulatedRun};
use crate::view::scene::wording::SceneFormatter;
use std::ops::Range;

/// The number of [message hops](Diagram::hops) above which a diagram shows only its main events, and the number
/// at which it stops adding optional ones.
const HOPS_MAX: usize = 24;
const OUTLINE_HOPS: usize = 12;
/// A shorter part is drawn, because the line that replaces it would save no room.
const CUT_HOPS_MIN: usize = 3;
/// The number of trace records up to which every message is read before the main events are chosen.
const FULLY_READ_RECORDS_MAX: usize = 200_000;

/// What a long diagram leaves out. Faults, violations and the author's notes always stay.
#[derive(Default, PartialEq)]
pub(crate) struct Outline {
    /// The ranges of trace records that are each replaced by one line.
    pub cuts: Vec<Range<usize>>,
    /// The send records of the only messages to draw, or `None` to draw all that are outside the cuts.
    pub kept_messages: Option<Vec<usize>>,
}

impl Outline {
    /// Cuts what is far from every main event out of a large range, before any diagram is built. Reading all of it would
    /// take seconds and hundreds of megabytes. `required` returns records as in [`Self::new`].
    pub(crate) fn of_large_range(
        run: &dyn SimulatedRun,
        records: &Range<usize>,
        required: impl FnOnce() -> Vec<usize>,
    ) -> Self {
        if records.len() <= FULLY_READ_RECORDS_MAX {
            return Self::default();
        }
        let (trace, required) = (run.trace(), required());
        let mut changes =
            trace.select(records.clone(), &[RecordKind::Fault, RecordKind::Change, RecordKind::Role], &[]);
        changes.retain(|index| {
            trace.records()[*index].kind != RecordKind::Role || trace.records()[*index].leads()
        });
        changes.sort_by_cached_key(|record| record.abs_diff(required[0]) as u64);
        let is_in_doubt = Vec::from_iter(run.spec().rules.iter().map(|rule| rule.name == IN_DOUBT_RULE_NAME));
        let in_doubt = trace.select(records.clone(), &[], &is_in_doubt).first().copied();
        let violations = run.violations().iter().map(|own| trace.records_until(own.event));
        let events =
            required.into_iter().chain(changes.into_iter().take(HOPS_MAX)).chain(in_doubt).chain(violations);
        let mut bounds =
            Vec::from_iter(events.filter(|own| records.contains(own)).chain([records.start, records.end]));
        bounds.sort_by_cached_key(|record| *record as u64);
        let cuts = bounds.windows(2).filter_map(|pair| inner_part(run, pair[0]..pair[1]));
        Self { cuts: cuts.collect(), ..Self::default() }
    }

    /// Adds the parts of `earlier` cuts that lie within `records`, and merges the cuts that overlap.
    pub(crate) fn add_cuts(&mut self, earlier: &[Range<usize>], records: &Range<usize>) {
        let earlier = earlier.iter().map(|cut| cut.start.max(records.start)..cut.end.min(records.end));
        self.cuts.extend(earlier.filter(|cut| !cut.is_empty()));
        self.cuts.sort_by_cached_key(|cut| cut.start as u64);
        self.cuts.dedup_by(|next, cut| {
            let overlaps = next.start < cut.end;
            cut.end = if overlaps { cut.end.max(next.end) } else { cut.end };
            overlaps
        });
    }

    /// Outlines `diagram`, which shows all of `records`. `required` lists records that must stay, and the first is
    /// the diagram's subject. Also returns the range from the first to the last record that stays.
    pub(crate) fn new(
        diagram: &Diagram,
        words: &SceneFormatter,
        all: &Rounds,
        records: Range<usize>,
        required: &[usize],
        notes: &[NoteAnchor],
    ) -> (Self, Range<usize>) {
        let (run, hops) = (words.run, diagram.hops(&records));
        let contest = (hops > OUTLINE_HOPS && has_client_nodes(words.layout))
            .then(|| competing_requests(diagram, run, all))
            .flatten();
        let Some(mut kept) = contest else {
            return match hops > HOPS_MAX {
                true => Self::from_exchanges(diagram, run, records, required),
                false => (Self::default(), records),
            };
        };
        let is_noted =
            |own: &&RoundMessage| notes.iter().any(|note| note.send_record == Some(own.send_record));
        kept.extend(all.messages.iter().filter(is_noted));
        kept.extend(kept.iter().filter_map(|own| Some(&all.messages[own.request?])).collect::<Vec<_>>());
        let ends = kept.iter().flat_map(|own| [own.send_record, own.end_record.unwrap_or(own.send_record)]);
        let ends = ends.chain(notes.iter().map(|note| note.preceding_record(run.trace())));
        let (first, last) =
            ends.fold((records.end, records.start), |(first, last), end| (first.min(end), last.max(end)));
        let end = run.trace().records_until(run.trace().event_of(last));
        let kept_messages = Some(kept.iter().map(|own| own.send_record).collect());
        (
            Self { kept_messages, ..Self::default() },
            event_start(run, first).max(records.start)..end.min(records.end),
        )
    }

    /// Keeps the exchanges of messages that contain a required record or show a failure. While there is room, it adds
    /// those with a fault or a new leader, and then their neighbours.
    fn from_exchanges(
        diagram: &Diagram,
        run: &dyn SimulatedRun,
        records: Range<usize>,
        required: &[usize],
    ) -> (Self, Range<usize>) {
        let steps = &diagram.steps;
        // A round that everyone takes part in, or that is won, is not cut in two unless such rounds never pause.
        let (mut bounds, mut round_end, mut rounds) = (Vec::new(), 0, 0);
        for (index, step) in steps.iter().enumerate() {
            if step.begins_exchange() && (index > round_end || index == 0 || 2 * rounds >= OUTLINE_HOPS) {
                bounds.push(event_start(run, step.record));
                rounds = 0;
            }
            if let Some(round) = step.heading.map(|own| &diagram.headings[own]) {
                let is_won = round.tally.as_ref().is_some_and(|tally| tally.result == RoundResult::Won);
                round_end = round_end.max(if is_won || round.is_all_to_all { round.step_range.1 } else { 0 });
                rounds += 1;
            }
        }
        bounds.dedup();
        bounds.splice(..bounds.len().min(1), [records.start]);
        bounds.push(records.end);
        let count = bounds.len() - 1;
        let exchange = |record: usize| bounds[1..count].partition_point(|bound| *bound <= record);

        let first_failures = (0..diagram.lanes.len())
            .filter_map(|lane| steps.iter().find(|step| step.lane == lane && step.is_failure))
            .chain(steps.iter().find(|step| step.divider == Some(Divider::Violation)));
        let notes = diagram.notes.iter().flat_map(|note| {
            let sender = note.target_arrow.map(|arrow| diagram.arrows[arrow].from_step);
            [note.divider_step].into_iter().chain(sender).map(|step| &steps[step])
        });
        let mut wanted: Vec<usize> = first_failures.chain(notes).map(|step| step.record).collect();
        wanted.extend(required);
        // The last write before a wrong reply is the one that the reply should have shown.
        let wrong = steps.iter().find(|step| step.is_failure && diagram.lanes[step.lane].nodes.is_empty());
        let write = wrong.and_then(|wrong| {
            let writes =
                run.history().operations().iter().filter(|own| matches!(own.command.op, Op::Write { .. }));
            writes
                .filter_map(|own| Some([own.called, own.returned?.0]))
                .rfind(|[_, returned]| *returned <= wrong.at)
        });
        wanted.extend(
            write
                .into_iter()
                .flatten()
                .map(|at| run.trace().after(at) - 1)
                .filter(|record| records.contains(record)),
        );
        let required_count = wanted.len();

        let changes = diagram.bands.iter().flat_map(|band| band.from.into_iter().chain(band.until));
        let mut changes: Vec<usize> = changes.map(|step| steps[step].record).collect();
        changes
            .extend(steps.iter().filter(|step| step.divider == Some(Divider::Fault)).map(|step| step.record));
        changes.sort_by_cached_key(|record| record.abs_diff(required[0]) as u64);
        // The next reply to a client shows that the cluster works after a change.
        let next_reply = |after: usize| steps.iter().find(|step| step.record >= after && step.is_success());
        let events = [required[0]].into_iter().chain(changes);
        wanted.extend(
            events.flat_map(|record| [record].into_iter().chain(next_reply(record).map(|step| step.record))),
        );

        let mut wanted: Vec<usize> = wanted.into_iter().map(exchange).collect();
        let neighbours = wanted.iter().flat_map(|own| [(own + 1).min(count - 1), own.saturating_sub(1)]);
        wanted.extend(neighbours.collect::<Vec<_>>());
        let (mut is_kept, mut hops) = (vec![false; count], 0);
        for (rank, own) in wanted.into_iter().enumerate() {
            if !is_kept[own] && (rank < required_count || hops < OUTLINE_HOPS) {
                is_kept[own] = true;
                hops += diagram.hops(&(bounds[own]..bounds[own + 1]));
            }
        }
        let mut kept: Vec<usize> = (0..count).filter(|own| is_kept[*own]).collect();
        // The fault that precedes everything else explains it.
        let is_fault = |step: &&SequenceStep| {
            step.divider == Some(Divider::Fault)
                || step.mark.as_ref().is_some_and(|mark| matches!(mark.kind, MarkKind::Fault(Some(_))))
        };
        let cause = steps.iter().filter(is_fault).rfind(|step| step.record < bounds[kept[0]]);
        kept.splice(..0, cause.map(|step| exchange(step.record)));
        let gaps = kept.windows(2).map(|pair| bounds[pair[0] + 1]..bounds[pair[1]]);
        let cuts = gaps.filter(|gap| diagram.hops(gap) >= CUT_HOPS_MIN).collect();
        (Self { cuts, ..Self::default() }, bounds[kept[0]]..bounds[kept[kept.len() - 1] + 1])
    }
}

impl SequenceStep {
    /// Whether a client gets a successful reply here.
    fn is_success(&self) -> bool {
        self.note.as_ref().is_some_and(|note| note.colour == SequenceColour::Good)
    }
}

impl Diagram {
    /// Estimates the length of a part of the diagram. A round takes two hops, and any other message takes one.
    fn hops(&self, records: &Range<usize>) -> usize {
        let steps = self.steps.iter().filter(|step| records.contains(&step.record));
        let is_client =
            |step: &SequenceStep| step.divider.is_none() && self.lanes[step.lane].nodes.is_empty();
        steps
            .map(|step| {
                2 * usize::from(step.heading.is_some()) + usize::from(step.label.is_some() || is_client(step))
            })
            .sum()
    }
}

/// Finds the first request that a rule refused, or that broke a property, after a competitor's request with a later epoch, such
/// as a lock's token. Returns both requests, the grants of both epochs and the refusal.
fn competing_requests<'a>(
    diagram: &Diagram,
    run: &dyn SimulatedRun,
    all: &'a Rounds,
) -> Option<Vec<&'a RoundMessage>> {
    let trace = run.trace();
    let drawn: Vec<usize> = diagram.arrows.iter().filter_map(|arrow| arrow.send_record).collect();
    let arrived = all.messages.iter().filter(|own| own.round.is_none() && own.has_arrived(trace));
    let loose: Vec<&RoundMessage> =
        arrived.filter(|own| drawn.binary_search(&own.send_record).is_ok()).collect();
    let epoch = |own: &RoundMessage| own.contents.args[0];
    let refusal = |request: &RoundMessage| {
        let answers = |own: &RoundMessage| {
            own.request.is_some_and(|asked| all.messages[asked].send_record == request.send_record)
        };
        all.messages.iter().find(|own| own.role == MessageRole::Refusal && answers(own))
    };
    let contest = |last: &&'a RoundMessage| {
        let grant = |used: &RoundMessage| {
            let mut earlier = loose.iter().take_while(|own| own.send_record < used.send_record);
            earlier.find(|own| {
                own.role == MessageRole::Grant && own.to == used.from && epoch(own) == epoch(used)
            })
        };
        let rival = loose
            .iter()
            .rfind(|own| own.end_record < last.end_record && own.to == last.to && own.from != last.from)?;
        let kept = [*grant(last)?, grant(rival)?, rival, last];
        (epoch(rival) > epoch(last)).then(|| kept.into_iter().chain(refusal(last)).collect())
    };
    let is_failure = |own: &&&RoundMessage| match run.violations().first() {
        Some(violation) => own.end_record.is_some_and(|end| trace.records()[end].at() == violation.at),
        None => {
            own.end_record.is_some_and(|end| has_note(run, trace.event_of(end))) && refusal(own).is_some()
        }
    };
    loose.iter().filter(is_failure).find_map(contest)
}
