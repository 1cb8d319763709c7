//! The sequence diagram of a figure, which has a fixed size and cannot scroll.
//!
//! When it is not playing, the figure shows the whole run if that fits, and otherwise the best [excerpt](excerpts)
//! or an [`Outline`]. During playback it gradually reveals pages that are laid out in advance, so that nothing
//! moves.

use super::super::{DiagramInput, Drawing, SequenceExcerpt};
use super::frame::SequenceGeometry;
use super::layout::SequenceLayout;
use super::legend::SequenceLegend;
use super::{OverflowMode, SequenceDrawing, VERTICAL_WIDTH_MAX, notes};
use crate::figure::Figure;
use crate::model::picture::NodeShape;
use crate::model::{Lang, NodeSet, Span, Time, said};
use crate::rounds::Rounds;
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{FaultType, ManualAction, RecordKind, SimulatedRun};
use crate::view::scene::geometry::Point;
use crate::view::scene::wording::SceneFormatter;
use crate::view::sequence::excerpts::{self, ScoredRange};
use crate::view::sequence::{Diagram, Divider, NoteAnchor, Outline, SequenceScope, window};
use std::ops::Range;

/// The size above which a diagram may be zoomed. Below this size, extra space is used to show more of the run.
const UNZOOMED_DIAGRAM_SIZE: Point = (800.0, 280.0);
/// With up to this many nodes, idle nodes keep their lanes, so that the lanes do not shift as the reader moves the
/// control.
const FIXED_LANES_MAX: usize = 5;
/// The height in pixels beyond which an exported sequence diagram stops growing to fit its notes.
const HEIGHT_MAX: f64 = 2_000.0;
/// An excerpt's length is only an estimate until it is laid out. These are the largest estimate to try, relative to
/// the available space, and the factor by which that limit shrinks after each excerpt that does not fit.
const LENGTH_ESTIMATE_TOLERANCE: (f64, f64) = (1.1, 0.985);

/// The simulated time by which playback aims past the next event, and the wall-clock time in ms that it would take
/// to get there. Together they determine the playback speed.
const PLAYBACK_PACE: (Span, f64) = (Span::ms(2), 650.0);

/// The sequence diagram of one run of a figure.
pub struct SequenceFigure {
    rounds: Rounds,
    record_range: Range<usize>,
    /// Whether `records` omits anything besides the cluster's start-up and the parts that the author excluded.
    is_excerpt: bool,
    hidden_messages: String,
    notes: Vec<(NoteAnchor, LocalizedText)>,
    /// Whether some links are slower than others.
    has_slow_links: bool,
    /// The events that the author or the caption requires the diagram to show.
    requested_events: Vec<ScoredRange>,
    main_events_outline: Option<Outline>,
    /// The times at which something is drawn, in order.
    step_times: Vec<Time>,
    end_time: Time,
    /// The size, zoom and language for which `pages` was laid out. Pages are added on demand, and the first is
    /// shown when the figure is not playing.
    page_cache_key: (Point, f64, Lang),
    pages: Vec<SequenceDrawing>,
}

/// Returns the index of the first trace record at or after time `at`.
fn first_record(run: &dyn SimulatedRun, at: Time) -> usize {
    at.0.checked_sub(1).map_or(0, |before| run.trace().after(Time(before)))
}

fn has_client_nodes(words: &SceneFormatter) -> bool {
    words.layout.groups.iter().any(|group| group.body == NodeShape::Client)
}

/// Returns the messages that are hidden by default. In protocols whose clients are nodes, these are the servers'
/// log replication messages.
fn internal_messages(words: &SceneFormatter) -> String {
    let has_clients = has_client_nodes(words);
    let kinds = words.spec.rounds.iter().flat_map(|table| table.kinds);
    let requests =
        kinds.filter(|kind| has_clients && kind.log_args.is_some()).filter_map(|kind| kind.requests.first());
    requests.copied().collect::<Vec<_>>().join(",")
}

impl SequenceFigure {
    /// Prepares the diagram of a finished run. `about` is the time that the figure's caption describes, and `at` is
    /// the end time, if the author specified one.
    #[must_use]
    pub fn new(
        figure: &Figure,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        (about, at): (Time, Option<Time>),
        excerpt: SequenceExcerpt,
    ) -> Self {
        let (trace, layout) = (run.trace(), scenario.layout());
        let words = SceneFormatter::new(run, &layout, Lang::En);
        let is_within = |time: Time| at.is_none_or(|at| time <= at) && excerpt.since <= Some(time);
        let notes = figure.notes(run).into_iter().filter(|(.., place)| is_within(place.start_time(trace)));
        // A message may still be in flight when the diagram ends.
        let in_time =
            |place: NoteAnchor| NoteAnchor { at: place.at.min(at.unwrap_or(run.computed())), ..place };
        let mut notes: Vec<_> =
            notes.map(|(_, note_text, place)| (in_time(place), note_text.clone())).collect();
        notes.sort_by_cached_key(|(place, _)| place.at.0);
        let first_note = notes.iter().map(|(place, _)| place.start_time(trace)).min();
        // For a long run, read only the part around the most important time.
        let middle = trace.after(at.or(first_note).or(excerpt.since).unwrap_or(about));
        let last = at.map_or(trace.records().len(), |_| middle);
        let end = window::page_forward(run, middle, 1.0, last).unwrap_or(last);
        let since = excerpt.since.map(|since| first_record(run, since).min(end));
        let record_range = window::page_backward(run, middle, 1.0).max(since.unwrap_or(0))..end;
        let mut own = Self {
            rounds: window::rounds_to_draw(run, &record_range, false),
            is_excerpt: record_range != (since.unwrap_or(0)..last),
            record_range,
            hidden_messages: if excerpt.hidden_messages.is_empty() {
                internal_messages(&words)
            } else {
                excerpt.hidden_messages.to_owned()
            },
            notes,
            has_slow_links: scenario.sites.len() > 1
                || run.faults().iter().any(|fault| matches!(fault.kind, FaultType::Slow { .. })),
            requested_events: Vec::new(),
            main_events_outline: None,
            step_times: Vec::new(),
            end_time: about,
            page_cache_key: Default::default(),
            pages: Vec::new(),
        };
        let diagram = own.build_diagram(&words, own.record_range.clone(), usize::MAX, None);
        let steps = &diagram.steps;
        let is_quiet = |step: &usize| {
            steps[*step].is_quiescent || *step > 0 && steps[step - 1].divider == Some(Divider::Omission)
        };
        // Omit the cluster's start-up if it finishes before the first fault, action or request that the author set up.
        let staged = Self::first_authored_event_time(scenario, run, &words);
        if let Some(staged) =
            staged.map(|first| first.min(first_note.unwrap_or(first))).filter(|_| since.is_none())
            && let Some(next) = steps.iter().position(|step| step.at >= staged && step.divider.is_none())
            && let Some(quiet) = (0..=next).rfind(is_quiet).map(|step| &steps[step])
        {
            let notes = own.notes.iter().map(|(place, _)| place.preceding_record(trace));
            own.record_range.start =
                own.record_range.start.max(notes.fold(first_record(run, quiet.at.min(staged)), usize::min));
        }
        let drawn = || steps.iter().filter(|step| step.record >= own.record_range.start);
        own.step_times = drawn().map(|step| step.at).collect();
        own.end_time = at.or(own.step_times.last().copied()).unwrap_or(about);
        let worth = |is_requested: bool| {
            if is_requested { excerpts::REQUESTED_RANGE_SCORE } else { excerpts::LABEL_SCORE }
        };
        let subject = drawn().rfind(|step| step.at <= at.unwrap_or(about));
        own.requested_events
            .extend(subject.map(|step| ScoredRange::from_record(step.record, worth(at.is_some()))));
        let mut outline = Outline::from_blocked_run(run, &own.record_range);
        // Without rounds, only the caption indicates which message decides the outcome.
        if drawn().all(|step| step.heading.is_none()) {
            let mut answers = drawn().rev().filter(|step| {
                step.at <= about && step.mark.as_ref().is_some_and(|mark| !mark.note.text.is_empty())
            });
            // A reply that did not cause the violation must not push the violation out of the excerpt.
            let violation = run.violations().first().filter(|violation| violation.at <= about);
            if let Some(last) =
                answers.next().filter(|last| violation.is_none_or(|violation| violation.at == last.at))
            {
                outline =
                    outline.or_else(|| Outline::from_competing_requests(&diagram, run, &own.rounds, last));
                // The same node's previous reply often explains this one.
                let previous = answers.find(|step| step.lane == last.lane);
                own.requested_events.push(diagram.scored_range(last, last, excerpts::OUTCOME_SCORE));
                own.requested_events.extend(
                    previous.map(|from| diagram.scored_range(from, last, excerpts::OUTCOME_SCORE / 2)),
                );
            }
        }
        own.requested_events.push(ScoredRange::from_record(own.record_range.start, worth(since.is_some())));
        if let Some(mut outline) = outline.filter(|_| at.is_none()) {
            own.notes.iter().for_each(|(place, _)| outline.add_note(run, &own.rounds, *place));
            outline.records = outline.records.start.max(own.record_range.start)
                ..outline.records.end.min(own.record_range.end);
            own.requested_events.push(ScoredRange::from_records(&outline.records, excerpts::OUTCOME_SCORE));
            own.main_events_outline = Some(outline);
        }
        own
    }

    /// Returns the time of the first fault, action or request that the author set up.
    fn first_authored_event_time(
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        words: &SceneFormatter,
    ) -> Option<Time> {
        let faults = run.faults().iter().map(|fault| fault.from).filter(|from| *from > Time(0));
        let call = run.trace().of_kind(RecordKind::Call).next().map(|(_, call)| call.at());
        let actions =
            scenario.interventions.iter().filter(|action| !matches!(action, ManualAction::PutOff { .. }));
        // If the clients are nodes, manual actions before their first request only set up the servers.
        let actions = actions.filter(|_| call.is_none() || !has_client_nodes(words));
        faults.chain(actions.filter_map(|action| action.at())).chain(call).min()
    }

    /// Returns the time at which the diagram is complete and playback stops.
    #[must_use]
    pub const fn end_time(&self) -> Time {
        self.end_time
    }

    /// Returns the time at which playback starts, just before the first event.
    #[must_use]
    pub fn start_time(&self) -> Time {
        Time(self.step_times.first().map_or(0, |first| first.0.saturating_sub(Span::ms(1).0)))
    }

    /// Returns the playback speed in simulated ms per wall-clock ms. Playback slows down as the next event
    /// approaches, so idle time passes quickly.
    #[must_use]
    pub fn playback_speed(&self, now: Time) -> f64 {
        let next =
            self.step_times.iter().find(|time| **time > now).map_or(self.end_time.max(now), |next| *next);
        Span(((next - now).0 + PLAYBACK_PACE.0.0).next_power_of_two()).as_ms() / PLAYBACK_PACE.1
    }

    /// Draws the figure for a static file. Increases the height in `sight` until all notes fit.
    pub(in crate::draw) fn draw_all_notes(&mut self, sight: &mut DiagramInput) -> Drawing {
        loop {
            let drawing = self.draw(sight);
            if self.pages[0].diagram.notes.len() == self.notes.len() || sight.size.1 > HEIGHT_MAX * sight.zoom
            {
                return drawing;
            }
            sight.size.1 = (sight.size.1 * 1.2).round();
        }
    }

    /// Draws a point in the run for which this figure was created.
    pub fn draw(&mut self, sight: &DiagramInput) -> Drawing {
        let words = SceneFormatter::new(sight.run, sight.layout, sight.lang);
        let cache_key = (sight.size, sight.zoom, sight.lang);
        if self.pages.is_empty() || self.page_cache_key != cache_key {
            (self.page_cache_key, self.pages) = (cache_key, vec![self.overview_page(&words, sight)]);
        }
        let now = Some(sight.frame.at).filter(|now| *now < self.end_time);
        let page = now.map_or(0, |now| self.page_at(&words, sight, now));
        self.pages[page].playback_time = now;
        let mut drawing = self.pages[page].draw_complete(sight);
        for (place, note_text) in &self.notes {
            let (time, note) =
                (place.start_time(sight.run.trace()).as_ms().round(), note_text.get(sight.lang));
            drawing.spoken.push(said!(
                sight.lang,
                "Note at {time} ms: {note}",
                time,
                note = words.names.apply_to_authored(note)
            ));
        }
        drawing
    }

    /// Returns the page to show when the figure is not playing, which is the most detailed one that includes all
    /// main events.
    fn overview_page(&self, words: &SceneFormatter, sight: &DiagramInput) -> SequenceDrawing {
        let excerpt = self.best_page(words, sight, self.record_range.clone(), usize::MAX, None);
        let is_cut = |own: &&Outline| {
            own.records.start < excerpt.records.start || excerpt.records.end < own.records.end
        };
        let Some(brief) = self.main_events_outline.as_ref().filter(is_cut) else { return excerpt };
        let best = |own: &Outline| self.best_page(words, sight, own.records.clone(), usize::MAX, Some(own));
        let mut page = best(&brief.detailed(sight.run, &self.rounds));
        if page.records != brief.records || page.geometry.is_vertical && sight.size.0 >= VERTICAL_WIDTH_MAX {
            page = best(brief);
        }
        // Playback switches to another page at the first event that this page omits.
        let end = page.records.end.min(brief.first_condensed_record).max(self.record_range.start);
        page.records = page.records.start.min(end)..end;
        page
    }

    /// Returns the index of the page for a time. The pages before and after the overview page are contiguous.
    fn page_at(&mut self, words: &SceneFormatter, sight: &DiagramInput, now: Time) -> usize {
        let record = sight
            .run
            .trace()
            .after(now)
            .min(self.record_range.end)
            .saturating_sub(1)
            .max(self.record_range.start);
        let resting = self.pages[0].records.clone();
        let mut rest = if record < resting.start {
            self.record_range.start..resting.start
        } else {
            resting.end..self.record_range.end
        };
        while rest.contains(&record) {
            let page =
                self.pages.iter().position(|page| page.records.contains(&rest.start)).unwrap_or_else(|| {
                    self.pages.push(self.best_page(words, sight, rest.clone(), 1, None));
                    self.pages.len() - 1
                });
            rest.start = self.pages[page].records.end;
            if record < rest.start && !self.pages[page].diagram.steps.is_empty() {
                return page;
            }
        }
        0
    }

    /// Lays out the most informative excerpt of the trace `records` that fits on one page. Only the first `starts`
    /// possible starting points are considered.
    fn best_page(
        &self,
        words: &SceneFormatter,
        sight: &DiagramInput,
        records: Range<usize>,
        starts: usize,
        outline: Option<&Outline>,
    ) -> SequenceDrawing {
        let mut whole =
            self.lay_out_page(words, sight, records.clone(), sight.size.0 < VERTICAL_WIDTH_MAX, outline);
        if !whole.fits_across_time(sight) && !whole.diagram.notes.is_empty() {
            whole = self.lay_out_page(words, sight, records.clone(), true, outline);
        }
        if whole.fits_along_time() || records.is_empty() {
            return whole;
        }
        let SequenceDrawing { diagram, geometry, .. } = &whole;
        let unwrapped = SequenceLayout::compute(diagram, &SequenceGeometry { wraps: false, ..*geometry });
        let inner = diagram
            .excerpt_boundaries(sight.run)
            .into_iter()
            .filter(|(record, step)| *record > records.start && *step > 0);
        let mut boundaries = vec![(records.start, geometry.lane_start)];
        boundaries.extend(inner.map(|(record, step)| (record, unwrapped.steps[step].start)));
        boundaries.push((records.end, unwrapped.end));
        let features = [diagram.scored_ranges(sight.run), self.requested_events.clone()].concat();
        let (mut room, mut failed) = (
            geometry.row_length * geometry.rows_max as f64 * LENGTH_ESTIMATE_TOLERANCE.0,
            Vec::<Range<usize>>::new(),
        );
        for (excerpt, length) in excerpts::rank_excerpts(&boundaries, starts, &features, room) {
            if length <= room
                && !failed.iter().any(|part| excerpt.start == part.start && part.end <= excerpt.end)
            {
                let page = self.lay_out_page(words, sight, excerpt.clone(), geometry.is_vertical, outline);
                if page.fits_along_time() {
                    return page;
                }
                failed.push(excerpt);
                room *= LENGTH_ESTIMATE_TOLERANCE.1;
            }
        }
        self.lay_out_page(words, sight, records.start..boundaries[1].0, geometry.is_vertical, outline)
    }

    fn build_diagram(
        &self,
        words: &SceneFormatter,
        records: Range<usize>,
        lanes_max: usize,
        outline: Option<&Outline>,
    ) -> Diagram {
        let notes = self
            .notes
            .iter()
            .map(|(place, note_text)| (*place, words.names.apply_to_authored(note_text.get(words.lang))));
        let (hidden_messages, notes, required_nodes) =
            (self.hidden_messages.as_str(), notes.collect(), NodeSet::EMPTY);
        let scope = SequenceScope {
            records,
            hidden_messages,
            lanes_max,
            omits_idle_nodes: words.run.rule().nodes() > FIXED_LANES_MAX,
            required_nodes,
            shows_every_event: false,
            omits_resent_requests: self.has_slow_links,
            outline,
            notes,
        };
        Diagram::build(words, &self.rounds, &scope)
    }

    /// Lays out a range of records as a page, whether or not they fit.
    fn lay_out_page(
        &self,
        words: &SceneFormatter,
        sight: &DiagramInput,
        records: Range<usize>,
        is_vertical: bool,
        outline: Option<&Outline>,
    ) -> SequenceDrawing {
        let (lang, zoom) = (
            sight.lang,
            sight
                .zoom
                .min(sight.size.0 / UNZOOMED_DIAGRAM_SIZE.0)
                .min(sight.size.1 / UNZOOMED_DIAGRAM_SIZE.1)
                .max(1.0),
        );
        let (width, height) = (sight.size.0 / zoom, sight.size.1 / zoom);
        let mut diagram = self.build_diagram(
            words,
            records.clone(),
            SequenceGeometry::lanes_max(is_vertical, width, height),
            outline,
        );
        diagram.add_times(sight.run, lang, is_vertical);
        if self.has_slow_links && !sight.run.history().operations().is_empty() {
            diagram.add_round_trips(sight.run, &self.rounds, lang);
        }
        let count = diagram.notes.len();
        notes::wrap(&mut diagram, width, if is_vertical { 1 } else { count });
        let is_cut = records != self.record_range || self.is_excerpt || outline.is_some();
        let omitted =
            diagram.steps.first().zip(diagram.steps.last()).filter(|_| is_cut).map(|(first, last)| {
                let (from, to) = (first.at.as_ms().floor(), last.at.as_ms().ceil());
                match outline.is_some() {
                    true => said!(lang, "Excerpt: {from}–{to} ms, main events only.", from, to),
                    false => said!(lang, "Excerpt: {from}–{to} ms.", from, to),
                }
            });
        // An outline omits more than the hidden messages, so a list of them would mislead.
        let hidden_messages = if outline.is_some() { "" } else { &self.hidden_messages };
        let sight = DiagramInput { excerpt: SequenceExcerpt { since: None, hidden_messages }, ..*sight };
        let legend = SequenceLegend::new(&diagram, &sight, omitted, false, width);
        let (geometry, layout) =
            super::arrange(&diagram, is_vertical, (width, height - legend.height()), OverflowMode::Truncates);
        SequenceDrawing {
            diagram,
            geometry,
            layout,
            legend,
            zoom,
            drawable_records: records.clone(),
            records,
            playback_time: None,
        }
    }
}

impl SequenceDrawing {
    /// Returns whether all steps fit along the time axis.
    fn fits_along_time(&self) -> bool {
        match self.geometry.is_vertical {
            // The trailing margin may be cut off.
            true => self.layout.end - 12.0 <= self.geometry.viewport_end,
            false => self.layout.row_count <= self.geometry.rows_max,
        }
    }

    /// Returns whether the lanes and the row of notes fit across the time axis.
    fn fits_across_time(&self, sight: &DiagramInput) -> bool {
        self.geometry.is_vertical
            || self.legend_height() + self.geometry.row_size_across_lanes * self.zoom <= sight.size.1 + 1.0
                && self.diagram.notes.len() as f64 * notes::BOX_WIDTH_RANGE.0 <= self.geometry.viewport_end
    }
}
