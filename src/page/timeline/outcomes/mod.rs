//! The rows of a timeline that show a run's summary: its requests, and its leaders and outages.

mod cluster;
mod requests;
mod targets;

use super::row_label;
use crate::canvas::shapes::render_memoised;
use crate::host::sliced::run_cache_key;
use crate::host::{ByAddress, Host, OutcomesProps};
use quorate::draw::{Shape, fault_label_width};
use quorate::model::{Lang, Time};
use quorate::session::Session;
use quorate::verdict::RunSummary;
use quorate::view::Lanes;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;
use targets::{Target, render_targets};
use yew::prelude::*;

/// The maximum number of items in a row's description for screen readers.
const SCREEN_READER_ITEMS_MAX: usize = 12;

/// Draws the timeline rows that summarise a run's client requests, leaders and outages.
struct OutcomeRowPainter<'a> {
    host: &'a Host,
    lanes: Lanes,
    lang: Lang,
    /// The time of the story's next unanswered quiz question. Later outcomes are hidden so that they do not give
    /// away the answer.
    next_question_at: Option<Time>,
    /// The writes and outages that have been drawn.
    targets: RefCell<Vec<Target>>,
}

impl OutcomeRowPainter<'_> {
    /// Returns the x coordinate of a time, clamped to the axis.
    fn time_to_x(&self, at: Time) -> f64 {
        self.lanes.x(at).clamp(self.lanes.left, self.lanes.width - self.lanes.right)
    }

    /// Returns a label with the first of `texts` that fits between two x coordinates.
    fn fit_label(&self, class: &str, (left, right): (f64, f64), y: f64, texts: &[&str]) -> Option<Shape> {
        let text =
            texts.iter().find(|text| fault_label_width(text, self.lanes.scale) - 8.0 <= right - left)?;
        Some(Shape::words(class, (left + 5.0, y), *text))
    }

    /// Groups a row's shapes into an image whose accessible name lists the first items.
    fn accessible_row(
        &self,
        class: &str,
        title: &str,
        mut items: impl Iterator<Item = String>,
        shapes: Vec<Shape>,
    ) -> Shape {
        let (marks, mut spoken) =
            (self.lang.marks(), Vec::from_iter(items.by_ref().take(SCREEN_READER_ITEMS_MAX)));
        spoken.extend(items.next().map(|_| "…".to_owned()));
        let name = [title, marks.colon, &spoken.join(marks.semicolon)].concat();
        Shape::group(class, shapes).with("role", "img").with("aria-label", name)
    }
}

/// Groups shapes and gives them a tooltip.
fn group_with_tooltip(class: impl Into<String>, text: String, mut shapes: Vec<Shape>) -> Shape {
    shapes.insert(0, Shape { text, ..Shape::new("title", "") });
    Shape::group(class, shapes)
}

pub(crate) fn render_outcome_rows(props: OutcomesProps) -> Html {
    html! { <OutcomeRows ..props /> }
}

#[component]
fn OutcomeRows(OutcomesProps { panel, lanes, height }: &OutcomesProps) -> Html {
    let (host, lang, lanes, height) = (&panel.host, panel.lang, *lanes, *height);
    let (key, original, question) = host.read(|session| {
        let changed = session.what_changed().filter(|_| host.shows_original(session));
        let original = changed.map(|changed| Arc::clone(&changed.comparison.original));
        let key = (
            run_cache_key(session, session.run()),
            host.revealed_until(session),
            session.status().is_some(),
            ByAddress(Rc::clone(session.focused().scenario())),
        );
        // A run that is shown up to the playhead must not say either which write is lost later.
        let until = host.revealed_until(session);
        (key, original, session.next_question_time().map(|at| at.min(until)))
    });
    let rows = use_memo((key, original.as_ref().map(Arc::as_ptr), question, lanes, height, lang), |_| {
        let (run, epochs) = host.read(|session| {
            let (run, is_computed) = (session.run(), session.computing().is_none());
            let so_far = match host.revealed_until(session) < run.end() {
                true => session.summary_since(lanes.begin()).or_else(|| session.summary_at_playhead()),
                false => None,
            };
            let summary = so_far
                .map(Arc::new)
                .or_else(|| RunSummary::if_finished(run))
                .or_else(|| is_computed.then(|| Arc::new(RunSummary::without_recovery_check(run))));
            Some((summary?, run.spec().epoch.kind))
        })?;
        let canvas =
            OutcomeRowPainter { host, lanes, lang, next_question_at: question, targets: RefCell::default() };
        let (own, y) = if original.is_some() { (text!("Yours"), 0.43) } else { (text!("Requests"), 0.32) };
        let mut shapes = vec![
            row_label(own.get(lang), y * height, &lanes),
            canvas.draw_requests_row(&run, false, y * height),
            row_label(text!("Cluster").get(lang), 0.8 * height, &lanes),
            canvas.draw_cluster_row(&run, epochs, (0.61 * height, 0.38 * height)),
        ];
        if let Some(original) = &original {
            shapes.push(row_label(text!("Original").get(lang), 0.14 * height, &lanes));
            shapes.push(canvas.draw_requests_row(original, true, 0.14 * height));
        }
        let mut targets = canvas.targets.into_inner();
        targets.sort_by_cached_key(|target| target.area[0] as u64);
        Some((html! { <g>{ for shapes.into_iter().map(render_memoised) }</g> }, targets))
    });
    let is_selectable = host.has_time_bar() && !host.read(Session::is_asked);
    let targets = rows.iter().find(|(_, targets)| is_selectable && !targets.is_empty());
    html! {
        <g class="outcomes">
            { (*rows).as_ref().map(|(shapes, _)| shapes.clone()) }
            if let Some((_, targets)) = targets { { render_targets(host, targets, lang) } }
        </g>
    }
}
