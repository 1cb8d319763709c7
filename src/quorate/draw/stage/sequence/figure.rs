//! The sequence diagram of a figure, which has a fixed size and cannot scroll.
//!
//! When it is not playing, the figure shows the whole run if that fits, and otherwise the best [excerpt](excerpts)
//! or an [`Outline`]. During playback it gradually reveals pages that are laid out in advance, so that nothing
//! moves.

use super::super::{Drawing, Excerpt, Sight};
use super::frame::Frame;
use super::key::Key;
use super::layout::Layout;
use super::{NARROW, Overflow, Sequence, notes};
use crate::figure::Figure;
use crate::model::picture::Body;
use crate::model::{Lang, NodeSet, Span, Time, said};
use crate::rounds::Rounds;
use crate::scenario::{Scenario, Words};
use crate::sim::{Cluster, FaultType, Intervention, Kind};
use crate::view::scene::geometry::Point;
use crate::view::scene::wording::Wording;
use crate::view::sequence::excerpts::{self, Feature};
use crate::view::sequence::{Diagram, Divider, NotePlace, Outline, Scope, window};
use std::ops::Range;

/// The size above which a diagram may be zoomed. Below this size, extra space is used to show more of the run.
const UNZOOMED: Point = (800.0, 280.0);
/// With up to this many nodes, idle nodes keep their lanes, so that the lanes do not shift as the reader moves the
/// control.
const STEADY_LANES: usize = 5;
/// The height in pixels beyond which an exported sequence diagram stops growing to fit its notes.
const HEIGHT_MAX: f64 = 2_000.0;
/// An excerpt's length is only an estimate until it is laid out. These are the largest estimate to try, relative to
/// the available space, and the factor by which that limit shrinks after each excerpt that does not fit.
const TOLERANCE: (f64, f64) = (1.1, 0.985);

/// The simulated time by which playback aims past the next event, and the wall-clock time in ms that it would take
/// to get there. Together they determine the playback speed.
const PACE: (Span, f64) = (Span::ms(2), 650.0);

/// The sequence diagram of one run of a figure.
pub struct SequenceFigure {
    rounds: Rounds,
    records: Range<usize>,
    /// Whether `records` omits anything besides the cluster's start-up and the parts that the author excluded.
    is_excerpt: bool,
    hide: String,
    notes: Vec<(NotePlace, Words)>,
    /// Whether some links are slower than others.
    has_slow_links: bool,
    /// The events that the author or the caption requires the diagram to show.
    requested: Vec<Feature>,
    outline: Option<Outline>,
    /// The times at which something is drawn, in order.
    times: Vec<Time>,
    moment: Time,
    /// The size, zoom and language for which `pages` was laid out. Pages are added on demand, and the first is
    /// shown when the figure is not playing.
    look: (Point, f64, Lang),
    pages: Vec<Sequence>,
}

/// Returns the index of the first trace record at or after time `at`.
fn first_record(run: &dyn Cluster, at: Time) -> usize {
    at.0.checked_sub(1).map_or(0, |before| run.trace().after(Time(before)))
}

fn has_client_nodes(words: &Wording) -> bool {
    words.layout.groups.iter().any(|group| group.body == Body::Client)
}

/// Returns the messages that are hidden by default. In protocols whose clients are nodes, these are the servers'
/// log replication messages.
fn internal_messages(words: &Wording) -> String {
    let has_clients = has_client_nodes(words);
    let kinds = words.spec.rounds.iter().flat_map(|table| table.kinds);
    let requests =
        kinds.filter(|kind| has_clients && kind.log.is_some()).filter_map(|kind| kind.requests.first());
    requests.copied().collect::<Vec<_>>().join(",")
}

impl SequenceFigure {
    /// Prepares the diagram of a finished run. `about` is the time that the figure's caption describes, and `at` is
    /// the end time, if the author specified one.
    #[must_use]
    pub fn new(
        figure: &Figure,
        scenario: &Scenario,
        run: &dyn Cluster,
        (about, at): (Time, Option<Time>),
        excerpt: Excerpt,
    ) -> Self {
        let (trace, layout) = (run.trace(), scenario.layout());
        let words = Wording::new(run, &layout, Lang::En);
        let is_within = |time: Time| at.is_none_or(|at| time <= at) && excerpt.since <= Some(time);
        let notes = figure.notes(run).into_iter().filter(|(.., place)| is_within(place.time_of_start(trace)));
        // A message may still be in flight when the diagram ends.
        let in_time =
            |place: NotePlace| NotePlace { at: place.at.min(at.unwrap_or(run.computed())), ..place };
        let mut notes: Vec<_> = notes.map(|(_, say, place)| (in_time(place), say.clone())).collect();
        notes.sort_by_cached_key(|(place, _)| place.at.0);
        let first_note = notes.iter().map(|(place, _)| place.time_of_start(trace)).min();
        // For a long run, read only the part around the most important time.
        let middle = trace.after(at.or(first_note).or(excerpt.since).unwrap_or(about));
        let last = at.map_or(trace.records().len(), |_| middle);
        let end = window::forward(run, middle, 1.0, last).unwrap_or(last);
        let since = excerpt.since.map(|since| first_record(run, since).min(end));
        let records = window::back(run, middle, 1.0).max(since.unwrap_or(0))..end;
        let mut own = Self {
            rounds: window::drawn(run, &records, false),
            is_excerpt: records != (since.unwrap_or(0)..last),
            records,
            hide: if excerpt.hide.is_empty() { internal_messages(&words) } else { excerpt.hide.to_owned() },
            notes,
            has_slow_links: scenario.sites.len() > 1
                || run.faults().iter().any(|fault| matches!(fault.kind, FaultType::Slow { .. })),
            requested: Vec::new(),
            outline: None,
            times: Vec::new(),
            moment: about,
            look: Default::default(),
            pages: Vec::new(),
        };
        let diagram = own.diagram(&words, own.records.clone(), usize::MAX, None);
        let steps = &diagram.steps;
        let is_quiet = |step: &usize| {
            steps[*step].is_quiet || *step > 0 && steps[step - 1].divider == Some(Divider::Cut)
        };
        // Omit the cluster's start-up if it finishes before the first fault, action or request that the author set up.
        let faults = run.faults().iter().map(|fault| fault.from).filter(|from| *from > Time(0));
        let call = trace.of_kind(Kind::Call).next().map(|(_, call)| call.at());
        let actions =
            scenario.interventions.iter().filter(|action| !matches!(action, Intervention::PutOff { .. }));
        // If the clients are nodes, manual actions before their first request only set up the servers.
        let actions = actions.filter(|_| call.is_none() || !has_client_nodes(&words));
        let staged = faults.chain(actions.filter_map(|action| action.at())).chain(call);
        if let Some(staged) =
            staged.min().map(|first| first.min(first_note.unwrap_or(first))).filter(|_| since.is_none())
            && let Some(next) = steps.iter().position(|step| step.at >= staged && step.divider.is_none())
            && let Some(quiet) = (0..=next).rfind(is_quiet).map(|step| &steps[step])
        {
            let notes = own.notes.iter().map(|(place, _)| place.record(trace));
            own.records.start =
                own.records.start.max(notes.fold(first_record(run, quiet.at.min(staged)), usize::min));
        }
        let drawn = || steps.iter().filter(|step| step.record >= own.records.start);
        own.times = drawn().map(|step| step.at).collect();
        own.moment = at.or(own.times.last().copied()).unwrap_or(about);
        let worth = |is_requested: bool| if is_requested { excerpts::REQUESTED } else { excerpts::WORDS };
        let subject = drawn().rfind(|step| step.at <= at.unwrap_or(about));
        own.requested.extend(subject.map(|step| Feature::at(step.record, worth(at.is_some()))));
        let mut outline = Outline::of_blocking(run, &own.records);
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
                outline = outline.or_else(|| Outline::of_rivals(&diagram, run, &own.rounds, last));
                // The same node's previous reply often explains this one.
                let previous = answers.find(|step| step.lane == last.lane);
                own.requested.push(diagram.feature(last, last, excerpts::OUTCOME));
                own.requested.extend(previous.map(|from| diagram.feature(from, last, excerpts::OUTCOME / 2)));
            }
        }
        own.requested.push(Feature::at(own.records.start, worth(since.is_some())));
        if let Some(mut outline) = outline.filter(|_| at.is_none()) {
            own.notes.iter().for_each(|(place, _)| outline.add_note(run, &own.rounds, *place));
            outline.records =
                outline.records.start.max(own.records.start)..outline.records.end.min(own.records.end);
            own.requested.push(Feature::across(&outline.records, excerpts::OUTCOME));
            own.outline = Some(outline);
        }
        own
    }

    /// Returns the time at which the diagram is complete and playback stops.
    #[must_use]
    pub const fn moment(&self) -> Time {
        self.moment
    }

    /// Returns the time at which playback starts, just before the first event.
    #[must_use]
    pub fn start(&self) -> Time {
        Time(self.times.first().map_or(0, |first| first.0.saturating_sub(Span::ms(1).0)))
    }

    /// Returns the playback speed in simulated ms per wall-clock ms. Playback slows down as the next event
    /// approaches, so idle time passes quickly.
    #[must_use]
    pub fn speed(&self, now: Time) -> f64 {
        let next = self.times.iter().find(|time| **time > now).map_or(self.moment.max(now), |next| *next);
        Span(((next - now).0 + PACE.0.0).next_power_of_two()).as_ms() / PACE.1
    }

    /// Draws the figure for a static file. Increases the height in `sight` until all notes fit.
    pub(in crate::draw) fn draw_all_notes(&mut self, sight: &mut Sight) -> Drawing {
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
    pub fn draw(&mut self, sight: &Sight) -> Drawing {
        let words = Wording::new(sight.run, sight.layout, sight.lang);
        let look = (sight.size, sight.zoom, sight.lang);
        if self.pages.is_empty() || self.look != look {
            (self.look, self.pages) = (look, vec![self.at_rest(&words, sight)]);
        }
        let now = Some(sight.frame.at).filter(|now| *now < self.moment);
        let page = now.map_or(0, |now| self.page_at(&words, sight, now));
        self.pages[page].now = now;
        let mut drawing = self.pages[page].complete(sight);
        for (place, say) in &self.notes {
            let (time, note) = (place.time_of_start(sight.run.trace()).as_ms().round(), say.get(sight.lang));
            drawing.spoken.push(said!(
                sight.lang,
                "Note at {time} ms: {note}",
                time,
                note = words.names.authored(note)
            ));
        }
        drawing
    }

    /// Returns the page to show when the figure is not playing, which is the most detailed one that includes all
    /// main events.
    fn at_rest(&self, words: &Wording, sight: &Sight) -> Sequence {
        let excerpt = self.best(words, sight, self.records.clone(), usize::MAX, None);
        let is_cut = |own: &&Outline| {
            own.records.start < excerpt.records.start || excerpt.records.end < own.records.end
        };
        let Some(brief) = self.outline.as_ref().filter(is_cut) else { return excerpt };
        let best = |own: &Outline| self.best(words, sight, own.records.clone(), usize::MAX, Some(own));
        let mut page = best(&brief.detailed(sight.run, &self.rounds));
        if page.records != brief.records || page.frame.is_upright && sight.size.0 >= NARROW {
            page = best(brief);
        }
        // Playback switches to another page at the first event that this page omits.
        let end = page.records.end.min(brief.complete_until).max(self.records.start);
        page.records = page.records.start.min(end)..end;
        page
    }

    /// Returns the index of the page for a time. The pages before and after the overview page are contiguous.
    fn page_at(&mut self, words: &Wording, sight: &Sight, now: Time) -> usize {
        let record =
            sight.run.trace().after(now).min(self.records.end).saturating_sub(1).max(self.records.start);
        let resting = self.pages[0].records.clone();
        let mut rest = if record < resting.start {
            self.records.start..resting.start
        } else {
            resting.end..self.records.end
        };
        while rest.contains(&record) {
            let page =
                self.pages.iter().position(|page| page.records.contains(&rest.start)).unwrap_or_else(|| {
                    self.pages.push(self.best(words, sight, rest.clone(), 1, None));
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
    fn best(
        &self,
        words: &Wording,
        sight: &Sight,
        records: Range<usize>,
        starts: usize,
        outline: Option<&Outline>,
    ) -> Sequence {
        let mut whole = self.page(words, sight, records.clone(), sight.size.0 < NARROW, outline);
        if !whole.fits_across(sight) && !whole.diagram.notes.is_empty() {
            whole = self.page(words, sight, records.clone(), true, outline);
        }
        if whole.fits() || records.is_empty() {
            return whole;
        }
        let Sequence { diagram, frame, .. } = &whole;
        let strip = Layout::of(diagram, &Frame { wraps: false, ..*frame });
        let inner = diagram
            .boundaries(sight.run)
            .into_iter()
            .filter(|(record, step)| *record > records.start && *step > 0);
        let mut boundaries = vec![(records.start, frame.start)];
        boundaries.extend(inner.map(|(record, step)| (record, strip.places[step].start)));
        boundaries.push((records.end, strip.end));
        let features = [diagram.features(sight.run), self.requested.clone()].concat();
        let (mut room, mut failed) =
            (frame.row * frame.rows_max as f64 * TOLERANCE.0, Vec::<Range<usize>>::new());
        for (excerpt, length) in excerpts::ranked(&boundaries, starts, &features, room) {
            if length <= room
                && !failed.iter().any(|part| excerpt.start == part.start && part.end <= excerpt.end)
            {
                let page = self.page(words, sight, excerpt.clone(), frame.is_upright, outline);
                if page.fits() {
                    return page;
                }
                failed.push(excerpt);
                room *= TOLERANCE.1;
            }
        }
        self.page(words, sight, records.start..boundaries[1].0, frame.is_upright, outline)
    }

    fn diagram(
        &self,
        words: &Wording,
        records: Range<usize>,
        lanes_max: usize,
        outline: Option<&Outline>,
    ) -> Diagram {
        let notes = self.notes.iter().map(|(place, say)| (*place, words.names.authored(say.get(words.lang))));
        let (hide, notes, shown) = (self.hide.as_str(), notes.collect(), NodeSet::EMPTY);
        let scope = Scope {
            records,
            hide,
            lanes_max,
            omits_idle: words.run.rule().nodes() > STEADY_LANES,
            shown,
            is_exact: false,
            omits_resent: self.has_slow_links,
            outline,
            notes,
        };
        Diagram::of(words, &self.rounds, &scope)
    }

    /// Lays out a range of records as a page, whether or not they fit.
    fn page(
        &self,
        words: &Wording,
        sight: &Sight,
        records: Range<usize>,
        is_upright: bool,
        outline: Option<&Outline>,
    ) -> Sequence {
        let (lang, zoom) =
            (sight.lang, sight.zoom.min(sight.size.0 / UNZOOMED.0).min(sight.size.1 / UNZOOMED.1).max(1.0));
        let (width, height) = (sight.size.0 / zoom, sight.size.1 / zoom);
        let mut diagram =
            self.diagram(words, records.clone(), Frame::lanes_max(is_upright, width, height), outline);
        diagram.add_times(sight.run, lang, is_upright);
        if self.has_slow_links && !sight.run.history().operations().is_empty() {
            diagram.add_round_trips(sight.run, &self.rounds, lang);
        }
        let count = diagram.notes.len();
        notes::wrap(&mut diagram, width, if is_upright { 1 } else { count });
        let is_cut = records != self.records || self.is_excerpt || outline.is_some();
        let omitted =
            diagram.steps.first().zip(diagram.steps.last()).filter(|_| is_cut).map(|(first, last)| {
                let (from, to) = (first.at.as_ms().floor(), last.at.as_ms().ceil());
                match outline.is_some() {
                    true => said!(lang, "Excerpt: {from}–{to} ms, main events only.", from, to),
                    false => said!(lang, "Excerpt: {from}–{to} ms.", from, to),
                }
            });
        // An outline omits more than the hidden messages, so a list of them would mislead.
        let hide = if outline.is_some() { "" } else { &self.hide };
        let sight = Sight { excerpt: Excerpt { since: None, hide }, ..*sight };
        let key = Key::new(&diagram, &sight, omitted, false, width);
        let (frame, layout) =
            super::arranged(&diagram, is_upright, (width, height - key.height()), Overflow::Fits);
        Sequence { diagram, frame, layout, key, zoom, limits: records.clone(), records, now: None }
    }
}

impl Sequence {
    /// Returns whether all steps fit along the time axis.
    fn fits(&self) -> bool {
        match self.frame.is_upright {
            // The trailing margin may be cut off.
            true => self.layout.end - 12.0 <= self.frame.view,
            false => self.layout.rows <= self.frame.rows_max,
        }
    }

    /// Returns whether the lanes and the row of notes fit across the time axis.
    fn fits_across(&self, sight: &Sight) -> bool {
        self.frame.is_upright
            || self.key_height() + self.frame.across * self.zoom <= sight.size.1 + 1.0
                && self.diagram.notes.len() as f64 * notes::WIDTH.0 <= self.frame.view
    }
}
