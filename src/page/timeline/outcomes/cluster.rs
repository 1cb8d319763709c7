//! Draws the leaders, lock holders and outages of a run. The row has one horizontal band per shard and one for locks.

use super::{OutcomeRowPainter, Target, group_with_tooltip};
use quorate::critical_path::format_length;
use quorate::draw::{Shape, round};
use quorate::explain::RunFact;
use quorate::model::{ArgKind, OutageCause, Text, Time, said};
use quorate::session::TimeSubject;
use quorate::verdict::{Finding, Outage, RolePeriod, RunResult, RunSummary};
use quorate::view::hue;
use quorate::wording::outage;

/// The minimum height of a bar that gets a label, at the default font size.
const LABELLED_BAR_HEIGHT_PX_MIN: f64 = 9.5;
/// The minimum drawn width of a leader or outage bar. A narrower bar is skipped if it ends within this distance of
/// the previous one.
const BAR_RESOLUTION_PX: f64 = 2.0;
/// The minimum width of the area in which an outage can be selected.
const TARGET_WIDTH_PX_MIN: f64 = 12.0;

/// The top and height of a horizontal band in the row.
type TopAndHeight = (f64, f64);

/// A bar that covers a period of time, such as a leadership or an outage.
struct PeriodBar {
    from: Time,
    until: Time,
    band: TopAndHeight,
    class: String,
    /// The bar's description, followed by shorter alternatives.
    label_candidates: Vec<String>,
    /// The start and end of the longest part of this bar that no outage covers. The label is placed there.
    uncovered_period: (Time, Time),
    /// The outage of which the bar is a part.
    subject: Option<TimeSubject>,
}

/// Returns the longest part of a period that no bar covers. The bars must be sorted by start time.
fn longest_uncovered_period((mut from, until): (Time, Time), bars: &[PeriodBar]) -> (Time, Time) {
    let mut longest = (from, from);
    for (start, end) in bars.iter().map(|bar| (bar.from.min(until), bar.until)).chain([(until, until)]) {
        if start > from && start - from > longest.1 - longest.0 {
            longest = (from, start);
        }
        from = from.max(end);
    }
    longest
}

impl OutcomeRowPainter<'_> {
    /// Returns whether a period is visible and can be told apart from the previous bar. This bounds the number of bars.
    fn is_wide_enough_to_draw(&self, (from, until): (Time, Time), last_end: &mut f64) -> bool {
        let own = (self.time_to_x(from), self.time_to_x(until));
        let is_distinct = own.0 < own.1 && (own.1 - own.0).max(own.1 - *last_end) >= BAR_RESOLUTION_PX;
        if is_distinct {
            *last_end = own.1;
        }
        is_distinct
    }

    /// Returns one bar for each period in which a node leads or holds the lock. Bars that overlap in time are drawn
    /// at half height.
    fn role_period_bars<'a>(
        &self,
        all: impl Iterator<Item = &'a RolePeriod>,
        (end, band): (Time, TopAndHeight),
        (text, epochs): (Text, ArgKind),
        outages: &[PeriodBar],
    ) -> Vec<PeriodBar> {
        let (mut bars, mut last) = (Vec::<PeriodBar>::new(), 0.0);
        for tenure in all {
            let (from, until) =
                (tenure.from.0, tenure.until.map_or(end, |(at, _)| tenure.lease_end.unwrap_or(at).min(end)));
            if !self.is_wide_enough_to_draw((from, until), &mut last) {
                continue;
            }
            let rival = bars
                .iter_mut()
                .rfind(|bar| self.time_to_x(bar.until) - self.time_to_x(from) > BAR_RESOLUTION_PX);
            let band = rival.map_or(band, |rival| {
                rival.band.1 = band.1 / 2.0;
                (if rival.band.0 > band.0 { band.0 } else { band.0 + band.1 / 2.0 }, band.1 / 2.0)
            });
            let node = self.host.node_name(tenure.node);
            let (class, uncovered_period) = (
                format!("reign hue-{}", hue(epochs, tenure.epoch)),
                longest_uncovered_period((from, until), outages),
            );
            bars.push(PeriodBar {
                from,
                until,
                band,
                class,
                label_candidates: vec![text.with(self.lang, &[("node", &node)]), node],
                uncovered_period,
                subject: None,
            });
        }
        bars
    }

    /// Links the bars of an outage to it, and gives the longest one the outage's length if it has ended by `end`.
    fn label_outage(&self, outage: &Outage, bars: &mut [PeriodBar], end: Time) {
        let [first, last] =
            [outage.start_time(), outage.until].map(|at| bars.partition_point(|bar| bar.from < at));
        let bars = &mut bars[first..last];
        bars.iter_mut().for_each(|bar| bar.subject = Some(outage.into()));
        let has_ended = outage.end_event.is_some() && outage.until <= end;
        let Some(bar) = bars.iter_mut().max_by_key(|bar| bar.until - bar.from).filter(|_| has_ended) else {
            return;
        };
        let mut length = format_length(outage.length());
        // The axis gives the unit where there is no room for it.
        let number = length.trim_end_matches(" ms").to_owned();
        if bar.until - bar.from < outage.length() {
            length = said!(self.lang, "{length} in total", length);
        }
        let labels = Vec::from_iter(bar.label_candidates.iter().map(|label| format!("{label} · {length}")));
        bar.label_candidates.splice(..0, labels.into_iter().chain([length, number]));
    }

    fn layout_bars(&self, run: &RunSummary, epochs: ArgKind, (top, height): TopAndHeight) -> Vec<PeriodBar> {
        let (end, mut bars) = (self.next_question_at.unwrap_or(run.end), Vec::new());
        let height = height / (run.shards.len() + usize::from(!run.lock_holders.is_empty())).max(1) as f64;
        let band = |index: usize| (top + height * index as f64, height);
        for (index, shard) in run.shards.iter().enumerate() {
            let own_outages = run.outages.iter().filter(|outage| outage.shard == *shard);
            let periods = own_outages.clone().flat_map(|outage| outage.merged_periods());
            let mut last = 0.0;
            let outage = |(from, until, cause): (Time, Time, OutageCause)| {
                let until = Some(until.min(end))
                    .filter(|until| self.is_wide_enough_to_draw((from, *until), &mut last))?;
                let whole = said!(
                    self.lang,
                    "outage: {cause}",
                    cause = self.host.apply_names(&outage::cause(cause, self.lang))
                );
                // In-doubt participants hold their locks, which is worse than a coordinator that is merely unavailable.
                let is_blocked =
                    |own: &&RolePeriod| own.from.0 < until && own.until.is_none_or(|(at, _)| at >= until);
                let in_doubt =
                    RunFact::InDoubt(run.in_doubt.iter().filter(is_blocked).map(|own| own.node).collect());
                let blocked = in_doubt.kind().map(|_| {
                    let mut clause = self.host.apply_names(&in_doubt.clause(self.lang));
                    let mut short = said!(self.lang, "in doubt");
                    let first = run.in_doubt.iter().filter(is_blocked).map(|own| own.from.0).min();
                    if let Some(ms) = first.filter(|at| *at > from).map(|at| at.as_ms().round()) {
                        [clause, short] =
                            [clause, short].map(|state| said!(self.lang, "{state} from {ms} ms", state, ms));
                    }
                    [format!("{whole}{}{clause}", self.lang.marks().semicolon), clause, short]
                });
                let label_candidates = blocked
                    .into_iter()
                    .flatten()
                    .chain([whole])
                    .chain(outage::labels(cause, self.lang).iter().map(|label| self.host.apply_names(label)))
                    .collect();
                Some(PeriodBar {
                    from,
                    until,
                    band: band(index),
                    class: "outage".into(),
                    label_candidates,
                    uncovered_period: (from, until),
                    subject: None,
                })
            };
            let mut outages: Vec<PeriodBar> = periods.filter_map(outage).collect();
            // Merge adjacent outages whose causes differ only in their numbers, and keep the labels without numbers.
            outages.dedup_by(|next, last| {
                let shared = Vec::from_iter(
                    last.label_candidates.iter().filter(|text| next.label_candidates.contains(text)).cloned(),
                );
                let joins = last.until == next.from && shared.len() > 1;
                if joins {
                    (last.until, last.uncovered_period.1, last.label_candidates) =
                        (next.until, next.until, shared);
                }
                joins
            });
            own_outages.for_each(|outage| self.label_outage(outage, &mut outages, end));
            let leaders = run.leaders.iter().filter(|tenure| shard.contains(tenure.node));
            bars.extend(self.role_period_bars(
                leaders,
                (end, band(index)),
                (text!("{node} leads"), epochs),
                &outages,
            ));
            bars.extend(outages);
        }
        let holds = (text!("{node} has the lock"), epochs);
        bars.extend(self.role_period_bars(
            run.lock_holders.iter(),
            (end, band(run.shards.len())),
            holds,
            &[],
        ));
        if let Some((result @ RunResult::Chosen(_), from)) = run.result.clone().filter(|(_, at)| *at < end) {
            let label_candidates = vec![RunFact::Result(Some(result)).clause(self.lang)];
            bars.push(PeriodBar {
                from,
                until: end,
                band: band(0),
                class: "reign tone-good".into(),
                label_candidates,
                uncovered_period: (from, end),
                subject: None,
            });
        }
        bars
    }

    /// Draws the timeline row that shows the cluster's leaders and outages, with a flag at the first safety violation.
    pub(super) fn draw_cluster_row(&self, run: &RunSummary, epochs: ArgKind, band: TopAndHeight) -> Shape {
        let (lang, mut bars) = (self.lang, self.layout_bars(run, epochs, band));
        // An empty track after a question would suggest that no node leads.
        let right = self.time_to_x(self.next_question_at.unwrap_or(run.end));
        let describe = |bar: &PeriodBar| {
            format!(
                "{:.0}–{:.0} ms{}{}",
                bar.from.as_ms(),
                bar.until.as_ms(),
                lang.marks().comma,
                bar.label_candidates[0]
            )
        };
        let rect = |class: &str, left: f64, right: f64, (y, height): TopAndHeight| {
            Shape::new("rect", class).at([
                ("x", left),
                ("y", y),
                ("width", (right - left).max(BAR_RESOLUTION_PX)),
                ("height", height - 1.0),
                ("rx", 3.0),
            ])
        };
        let hatch = Shape {
            inside: vec![
                Shape::path("outage-ground", "M0 0H6V6H0z".into()),
                Shape::path("outage-line", "M0 0V6".into()),
            ],
            ..Shape::new("pattern", "")
        };
        let hatch = hatch
            .with("id", "outage-hatch")
            .at([("width", 6.0), ("height", 6.0)])
            .with("patternUnits", "userSpaceOnUse")
            .with("patternTransform", "rotate(45)");
        let mut shapes = vec![hatch, rect("cluster-track", self.lanes.left, right, band)];
        shapes.extend(bars.iter().map(|bar| {
            let (texts, room) = (
                Vec::from_iter(bar.label_candidates.iter().map(String::as_str)),
                (self.time_to_x(bar.uncovered_period.0), self.time_to_x(bar.uncovered_period.1)),
            );
            let label = self
                .fit_label("", room, bar.band.0 + bar.band.1 / 2.0 - 0.5, &texts)
                .filter(|_| bar.band.1 >= LABELLED_BAR_HEIGHT_PX_MIN * self.lanes.scale);
            let (left, right) = (self.time_to_x(bar.from), self.time_to_x(bar.until));
            let (body, width) = (rect("", left, right, bar.band), (right - left).max(TARGET_WIDTH_PX_MIN));
            let area = [(left + right - width) / 2.0, bar.band.0 - 1.0, width, bar.band.1 + 1.0];
            self.targets.borrow_mut().extend(bar.subject.map(|subject| Target {
                subject,
                name: describe(bar),
                area,
            }));
            group_with_tooltip(&bar.class, describe(bar), [body].into_iter().chain(label).collect())
        }));
        let is_uneventful = self.next_question_at.is_none()
            && bars.is_empty()
            && run.outages.is_empty()
            && run.requests.iter().any(|one| one.succeeded_at().is_some());
        let note = is_uneventful.then_some(text!("no outage found").get(lang));
        shapes.extend(note.and_then(|note| {
            self.fit_label("row-note", (self.lanes.left, right), band.0 + band.1 / 2.0, &[note])
        }));
        let violation = run.verdict.findings.iter().find_map(|finding| {
            let Finding::Violated(property, at) = *finding else { return None };
            let text = format!(
                "{:.0} ms{}{}",
                at.as_ms(),
                lang.marks().comma,
                RunFact::Violation(Some(property)).clause(lang)
            );
            self.next_question_at.is_none_or(|question| at <= question).then_some((at, text))
        });
        shapes.extend(violation.clone().filter(|(at, _)| self.lanes.shows(at.0 as f64)).map(|(at, text)| {
            let flag = format!(
                "M{} {}V{}h10l-3 4 3 4h-10",
                round(self.time_to_x(at)),
                round(band.0 + band.1),
                round(band.0 - 7.0)
            );
            group_with_tooltip("violation", text, vec![Shape::path("", flag)])
        }));
        bars.sort_by_cached_key(|bar| bar.from.0);
        let items = violation
            .map(|(_, text)| text)
            .into_iter()
            .chain(bars.iter().map(describe))
            .chain(note.map(str::to_owned));
        self.accessible_row("", text!("Cluster").get(lang), items, shapes)
    }
}
