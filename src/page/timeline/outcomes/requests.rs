//! Draws the requests of a run. Each outcome has a shape as well as a colour.

use super::{OutcomeRowPainter, Target, group_with_tooltip};
use quorate::draw::{Shape, round};

use quorate::model::{Lang, Outcome, Text, said};
use quorate::verdict::{RequestStatus, RequestSummary, RunSummary};

/// The radius of a request marker at the default font size.
const MARKER_RADIUS_PX: f64 = 7.5;
/// The minimum distance between the centres of two request markers, in multiples of the marker radius.
const MARKER_SPACING_RADII: f64 = 2.3;
/// With up to this many requests, overlapping markers are moved apart.
const SPREAD_OUT_MARKERS_MAX: usize = 5;

/// How a request is drawn. The variants are ordered from most to least important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum RequestStyle {
    Lost,
    Stale,
    Rejected,
    TimedOut,
    Retried,
    /// A conditional write whose condition does not hold.
    ConditionFailed,
    Pending,
    Succeeded,
    /// A request that is shown only as acknowledged, because showing whether it is later lost could give away the
    /// answer to a quiz question.
    Acknowledged,
    /// A request whose outcome is hidden, because it could give away the answer to the story's next quiz question.
    OutcomeHidden,
}

impl RequestStyle {
    /// Returns the CSS class of a request's marker and the label of its outcome, such as "timed out".
    const fn class_and_label(self) -> (&'static str, Text) {
        match self {
            Self::Lost => ("request solid tone-bad", text!("acknowledged, then lost")),
            Self::Stale => ("request tone-bad", text!("stale")),
            Self::Rejected => ("request tone-warn", text!("rejected")),
            Self::TimedOut => ("request waits unanswered tone-warn", text!("timed out")),
            Self::Retried => ("request waits tone-warn", text!("retried")),
            Self::ConditionFailed => ("request solid tone-plain", text!("condition failed")),
            Self::Pending => ("request waits unanswered tone-plain", text!("no reply yet")),
            Self::Succeeded => ("request solid tone-good", text!("succeeded")),
            Self::Acknowledged => ("request solid tone-good", text!("acknowledged")),
            Self::OutcomeHidden => ("request tone-plain", text!("outcome not shown yet")),
        }
    }

    fn marker_shape(self, (x, y): (f64, f64), radius: f64) -> Shape {
        let (side, reach) = (2.0 * radius, 1.3 * radius);
        match self {
            Self::Lost | Self::Stale => {
                let (top, reach) = (round(y - reach), round(reach));
                Shape::path(
                    "request-mark",
                    format!("M{} {top}l{reach} {reach} -{reach} {reach} -{reach} -{reach}z", round(x)),
                )
            }
            Self::Rejected | Self::ConditionFailed => Shape::new("rect", "request-mark").at([
                ("x", x - radius),
                ("y", y - radius),
                ("width", side),
                ("height", side),
            ]),
            Self::TimedOut
            | Self::Retried
            | Self::Pending
            | Self::Succeeded
            | Self::Acknowledged
            | Self::OutcomeHidden => Shape::circle("request-mark", (x, y), radius),
        }
    }
}

fn describe_request(request: &RequestSummary, style: RequestStyle, lang: Lang) -> String {
    let (what, at) = (quorate::wording::request(request, lang), request.operation.called.as_ms().round());
    said!(lang, "{what} at {at} ms: {outcome}", what, at, outcome = style.class_and_label().1)
}

impl OutcomeRowPainter<'_> {
    fn request_style(&self, request: &RequestSummary) -> RequestStyle {
        match request.outcome {
            _ if self
                .next_question_at
                .is_some_and(|at| request.ended_at().is_none_or(|ended| ended > at)) =>
            {
                RequestStyle::OutcomeHidden
            }
            _ if request.is_lost && self.next_question_at.is_none() => RequestStyle::Lost,
            _ if request.is_stale => RequestStyle::Stale,
            _ if matches!(request.operation.returned, Some((.., Outcome::Differs))) => {
                RequestStyle::ConditionFailed
            }
            RequestStatus::Succeeded if self.next_question_at.is_some() => RequestStyle::Acknowledged,
            RequestStatus::Succeeded => RequestStyle::Succeeded,
            RequestStatus::SucceededAfterRetry => RequestStyle::Retried,
            RequestStatus::Refused => RequestStyle::Rejected,
            RequestStatus::Open if request.first_timeout_at.is_none() => RequestStyle::Pending,
            RequestStatus::TimedOut | RequestStatus::Open => RequestStyle::TimedOut,
        }
    }

    /// Draws the Requests row. Unusual outcomes get markers first, and a request without room for a marker is drawn
    /// as a tick.
    pub(super) fn draw_requests_row(&self, run: &RunSummary, is_original: bool, y: f64) -> Shape {
        // A run that is shown up to the playhead often has pending requests, so they need no note.
        let is_live = self.host.read(|session| session.is_live() || !self.host.shows_controls(session));
        let (lang, radius) = (self.lang, MARKER_RADIUS_PX * self.lanes.scale);
        let mut all: Vec<(RequestStyle, &RequestSummary)> =
            run.requests.iter().map(|request| (self.request_style(request), request)).collect();
        all.sort_by_cached_key(|(style, _)| *style as u64);
        let is_shown = |(_, request): &&(RequestStyle, &RequestSummary)| {
            let called = request.operation.called;
            self.lanes.shows(called.0 as f64)
                || is_live && called < self.lanes.begin() && request.ended_at().is_none()
        };
        let is_crowded =
            all.iter().filter(is_shown).count() as f64 * MARKER_SPACING_RADII * radius > self.lanes.span();
        let (mut marked, mut shapes) = (Vec::<(f64, RequestStyle, &RequestSummary)>::new(), Vec::new());
        let places = self.spread_marks(run, radius);
        let mut ticked = Vec::new();
        let alike = || all.chunk_by(|one, next| one.0 == next.0);
        for group in alike() {
            let (style, mut ticks, mut last) = (group[0].0, String::new(), f64::MIN);
            for (_, request) in group.iter().filter(is_shown) {
                let x = self.time_to_x(request.operation.called);
                let x = places.iter().find(|(one, _)| std::ptr::eq(*one, *request)).map_or(x, |(_, x)| *x);
                if !(is_crowded && style >= RequestStyle::ConditionFailed)
                    && marked.iter().all(|(other, ..)| (x - other).abs() > MARKER_SPACING_RADII * radius)
                {
                    marked.push((x, style, request));
                } else if (x - last).abs() >= 2.0 {
                    // Make the tick taller than a marker if a marker could cover it.
                    let reach =
                        radius * if is_crowded && style >= RequestStyle::ConditionFailed { 0.6 } else { 1.4 };
                    ticks += &format!("M{} {}v{}", round(x), round(y - reach), round(2.0 * reach));
                    ticked.push(x);
                    last = x;
                }
            }
            shapes.insert(
                0,
                Shape::group(style.class_and_label().0, vec![Shape::path("request-ticks", ticks)]),
            );
        }
        shapes.extend(marked.iter().filter(|(_, style, _)| *style != RequestStyle::OutcomeHidden).map(
            |(x, style, request)| {
                let end = self.time_to_x(request.ended_at().unwrap_or(run.end)).max(*x);
                let line = Shape::path("request-wait", format!("M{} {}H{}", round(*x), round(y), round(end)));
                let success = (*style == RequestStyle::Retried)
                    .then(|| Shape::circle("request-success", (end, y), 0.45 * radius));
                Shape::group(style.class_and_label().0, [line].into_iter().chain(success).collect())
            },
        ));
        shapes.extend(marked.iter().rev().map(|&(x, style, request)| {
            let next = marked
                .iter()
                .map(|(other, ..)| *other)
                .chain(ticked.iter().copied())
                .filter(|other| *other > x + 1.5 * radius)
                .fold(self.lanes.width, f64::min);
            let (class, note) = style.class_and_label();
            let notes =
                [note.get(lang), if style == RequestStyle::Lost { text!("lost") } else { note }.get(lang)];
            let note =
                self.fit_label("request-note", (x + radius, next - 2.0 * radius), y, &notes).filter(|_| {
                    style < if is_live { RequestStyle::Pending } else { RequestStyle::Succeeded }
                        && !is_crowded
                });
            let label = self.draw_marker_label(request, (x, y), radius);
            let shapes = [style.marker_shape((x, y), radius), label];
            let name = self.host.apply_names(&describe_request(request, style, lang));
            if request.is_write() && !is_original && style != RequestStyle::OutcomeHidden {
                let reach = 1.3 * radius;
                let area = [x - reach, y - reach, 2.0 * reach, 2.0 * reach];
                self.targets.borrow_mut().push(Target { subject: request.into(), name: name.clone(), area });
            }
            group_with_tooltip(class, name, shapes.into_iter().chain(note).collect())
        }));
        let none = all.is_empty().then(|| said!(lang, "no requests"));
        shapes.extend(
            none.clone()
                .filter(|_| !is_live)
                .map(|none| Shape::words("row-note", (self.lanes.left + 5.0, y), none)),
        );
        let counts =
            alike().map(|group| format!("{} {}", group.len(), group[0].0.class_and_label().1.get(lang)));
        let items = none.into_iter().chain(counts).chain(
            all.iter()
                .map(|(style, request)| self.host.apply_names(&describe_request(request, *style, lang))),
        );
        let (class, title) = if is_original {
            ("original", text!("Requests in the original run"))
        } else {
            ("", text!("Requests"))
        };
        self.accessible_row(class, title.get(lang), items, shapes)
    }

    /// Draws the text inside a request's marker: its value if that is short, or "R" for a read.
    fn draw_marker_label(&self, request: &RequestSummary, (x, y): (f64, f64), radius: f64) -> Shape {
        let value = request
            .operation
            .command
            .op
            .value()
            .map(|value| self.host.value_name(value))
            .filter(|value| value.len() < 3);
        let letter = value.unwrap_or_else(|| if request.is_write() { "" } else { "R" }.to_owned());
        let mut label = Shape::words("request-value", (x, y - 0.5), letter);
        if label.text.chars().count() > 1 {
            label = label.with("textLength", round(1.4 * radius)).with("lengthAdjust", "spacingAndGlyphs");
        }
        label
    }

    /// Returns an x coordinate for each visible request, shifted so that no marks overlap. The list is empty if the run
    /// has too many requests to give each a mark.
    fn spread_marks<'r>(&self, run: &'r RunSummary, radius: f64) -> Vec<(&'r RequestSummary, f64)> {
        let mut places = Vec::<(&RequestSummary, f64)>::new();
        for request in run.requests.iter().filter(|one| {
            run.requests.len() <= SPREAD_OUT_MARKERS_MAX && self.lanes.shows(one.operation.called.0 as f64)
        }) {
            let least = places.last().map_or(0.0, |(_, x)| x + MARKER_SPACING_RADII * radius + 0.5);
            places.push((request, self.time_to_x(request.operation.called).max(least)));
        }
        let mut limit = self.lanes.width - radius;
        for (_, x) in places.iter_mut().rev() {
            *x = x.min(limit);
            limit = *x - MARKER_SPACING_RADII * radius - 0.5;
        }
        places
    }
}
