//! Draws the leaders, lock holders and outages of a run. The row has one horizontal band per shard and one for locks.

use super::{Canvas, titled};
use quorate::draw::{Shape, round};
use quorate::explain::{self, Fact};
use quorate::model::{ArgKind, Lang, OutageCause, Text, Time, said};
use quorate::verdict::{Finding, RunResult, RunSummary, Tenure};
use quorate::view::hue;

/// The minimum height of a bar that gets a label, at the default font size.
const LABELLED: f64 = 9.5;
/// The minimum drawn width of a leader or outage bar. A narrower bar is skipped if it ends within this distance of
/// the previous one.
const DISTINCT: f64 = 2.0;

/// The top and height of a horizontal band in the row.
type Band = (f64, f64);

/// A bar that covers a period of time, such as a leadership or an outage.
struct Bar {
    from: Time,
    until: Time,
    band: Band,
    class: String,
    /// The bar's description, followed by shorter alternatives.
    texts: Vec<String>,
    /// The start and end of the longest part of this bar that no outage covers. The label is placed there.
    visible: (Time, Time),
}

/// Returns short labels for the cause of an outage, from the most to the least detailed.
fn cause_labels(cause: OutageCause, lang: Lang) -> Vec<String> {
    let (short, numbers) = match cause {
        OutageCause::NoServer => (text!("no server"), None),
        OutageCause::NoQuorum(votes) => (text!("no quorum"), votes.map(|(have, needed)| (have.0, needed.0))),
        OutageCause::NoLeader => (text!("no leader"), None),
        OutageCause::Electing => (text!("electing"), None),
        OutageCause::CompetingProposers => (text!("competing proposers"), None),
        OutageCause::BlockedOnCoordinator(_) => (text!("no coordinator"), None),
        OutageCause::WaitingForReplica(_) => (text!("awaiting a replica"), None),
        OutageCause::TooFewInSync { in_sync, needed } => (text!("too few in sync"), Some((in_sync, needed))),
        OutageCause::ControllerUnreachable => (text!("no controller"), None),
        OutageCause::ClientsCutOff(_) => (text!("clients cut off"), None),
        OutageCause::ShardsApart => (text!("shards cut off"), None),
        OutageCause::SlowLinks(_) => (text!("slow links"), None),
        OutageCause::LossyLinks(_) => (text!("packet loss"), None),
        OutageCause::DiskStalled(_) => (text!("stalled disk"), None),
        OutageCause::Other => (text!("requests fail"), None),
    };
    let long =
        numbers.map(|(have, needed)| said!(lang, "{short}: has {have}, needs {needed}", short, have, needed));
    long.into_iter().chain([short.get(lang).to_owned(), said!(lang, "outage")]).collect()
}

/// Returns the longest part of a period that no bar covers. The bars must be sorted by start time.
fn uncovered((mut from, until): (Time, Time), bars: &[Bar]) -> (Time, Time) {
    let mut longest = (from, from);
    for (start, end) in bars.iter().map(|bar| (bar.from.min(until), bar.until)).chain([(until, until)]) {
        if start > from && start - from > longest.1 - longest.0 {
            longest = (from, start);
        }
        from = from.max(end);
    }
    longest
}

impl Canvas<'_> {
    /// Returns whether a period is visible and can be told apart from the previous bar. This bounds the number of bars.
    fn is_distinct(&self, (from, until): (Time, Time), last_end: &mut f64) -> bool {
        let own = (self.x(from), self.x(until));
        let is_distinct = own.0 < own.1 && (own.1 - own.0).max(own.1 - *last_end) >= DISTINCT;
        if is_distinct {
            *last_end = own.1;
        }
        is_distinct
    }

    /// Returns one bar for each period in which a node leads or holds the lock. Bars that overlap in time are drawn
    /// at half height.
    fn tenures<'a>(
        &self,
        all: impl Iterator<Item = &'a Tenure>,
        (end, band): (Time, Band),
        (text, epochs): (Text, ArgKind),
        outages: &[Bar],
    ) -> Vec<Bar> {
        let (mut bars, mut last) = (Vec::<Bar>::new(), 0.0);
        for tenure in all {
            let (from, until) = (tenure.from.0, tenure.until.map_or(end, |(at, _)| at.min(end)));
            if !self.is_distinct((from, until), &mut last) {
                continue;
            }
            let rival = bars.iter_mut().rfind(|bar| self.x(bar.until) - self.x(from) > DISTINCT);
            let band = rival.map_or(band, |rival| {
                rival.band.1 = band.1 / 2.0;
                (if rival.band.0 > band.0 { band.0 } else { band.0 + band.1 / 2.0 }, band.1 / 2.0)
            });
            let node = self.host.name(tenure.node);
            let (class, visible) =
                (format!("reign hue-{}", hue(epochs, tenure.epoch)), uncovered((from, until), outages));
            bars.push(Bar {
                from,
                until,
                band,
                class,
                texts: vec![text.with(self.lang, &[("node", &node)]), node],
                visible,
            });
        }
        bars
    }

    fn bars(&self, run: &RunSummary, epochs: ArgKind, (top, height): Band) -> Vec<Bar> {
        let (end, mut bars) = (self.question.unwrap_or(run.end), Vec::new());
        let height = height / (run.shards.len() + usize::from(!run.lock_holders.is_empty())).max(1) as f64;
        let band = |index: usize| (top + height * index as f64, height);
        for (index, shard) in run.shards.iter().enumerate() {
            let periods = run
                .outages
                .iter()
                .filter(|outage| outage.shard == *shard)
                .flat_map(|outage| outage.joined_periods());
            let mut last = 0.0;
            let outage = |(from, until, cause): (Time, Time, OutageCause)| {
                let until =
                    Some(until.min(end)).filter(|until| self.is_distinct((from, *until), &mut last))?;
                let whole = said!(
                    self.lang,
                    "outage: {cause}",
                    cause = self.host.named(&explain::cause(cause, self.lang))
                );
                // In-doubt participants hold their locks, which is worse than a coordinator that is merely unavailable.
                let is_blocked =
                    |own: &&Tenure| own.from.0 < until && own.until.is_none_or(|(at, _)| at >= until);
                let in_doubt =
                    Fact::InDoubt(run.in_doubt.iter().filter(is_blocked).map(|own| own.node).collect());
                let blocked = in_doubt.kind().map(|_| {
                    let mut clause = self.host.named(&in_doubt.clause(self.lang));
                    let mut short = said!(self.lang, "in doubt");
                    let first = run.in_doubt.iter().filter(is_blocked).map(|own| own.from.0).min();
                    if let Some(ms) = first.filter(|at| *at > from).map(|at| at.as_ms().round()) {
                        [clause, short] =
                            [clause, short].map(|state| said!(self.lang, "{state} from {ms} ms", state, ms));
                    }
                    [format!("{whole}{}{clause}", self.lang.marks().semicolon), clause, short]
                });
                let texts = blocked
                    .into_iter()
                    .flatten()
                    .chain([whole])
                    .chain(cause_labels(cause, self.lang).iter().map(|label| self.host.named(label)))
                    .collect();
                Some(Bar {
                    from,
                    until,
                    band: band(index),
                    class: "outage".into(),
                    texts,
                    visible: (from, until),
                })
            };
            let mut outages: Vec<Bar> = periods.filter_map(outage).collect();
            // Merge adjacent outages whose causes differ only in their numbers, and keep the labels without numbers.
            outages.dedup_by(|next, last| {
                let shared =
                    Vec::from_iter(last.texts.iter().filter(|text| next.texts.contains(text)).cloned());
                let joins = last.until == next.from && shared.len() > 1;
                if joins {
                    (last.until, last.visible.1, last.texts) = (next.until, next.until, shared);
                }
                joins
            });
            let leaders = run.leaders.iter().filter(|tenure| shard.contains(tenure.node));
            bars.extend(self.tenures(leaders, (end, band(index)), (text!("{node} leads"), epochs), &outages));
            bars.extend(outages);
        }
        let holds = (text!("{node} has the lock"), epochs);
        bars.extend(self.tenures(run.lock_holders.iter(), (end, band(run.shards.len())), holds, &[]));
        if let Some((result @ RunResult::Chosen(_), from)) = run.result.clone().filter(|(_, at)| *at < end) {
            let texts = vec![Fact::Result(Some(result)).clause(self.lang)];
            bars.push(Bar {
                from,
                until: end,
                band: band(0),
                class: "reign tone-good".into(),
                texts,
                visible: (from, end),
            });
        }
        bars
    }

    /// Draws the timeline row that shows the cluster's leaders and outages, with a flag at the first safety violation.
    pub(super) fn cluster(&self, run: &RunSummary, epochs: ArgKind, band: Band) -> Shape {
        let (lang, mut bars) = (self.lang, self.bars(run, epochs, band));
        // An empty track after a question would suggest that no node leads.
        let right = self.x(self.question.unwrap_or(run.end));
        let describe = |bar: &Bar| {
            format!(
                "{:.0}–{:.0} ms{}{}",
                bar.from.as_ms(),
                bar.until.as_ms(),
                lang.marks().comma,
                bar.texts[0]
            )
        };
        let rect = |class: &str, left: f64, right: f64, (y, height): Band| {
            Shape::new("rect", class).at([
                ("x", left),
                ("y", y),
                ("width", (right - left).max(DISTINCT)),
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
                Vec::from_iter(bar.texts.iter().map(String::as_str)),
                (self.x(bar.visible.0), self.x(bar.visible.1)),
            );
            let label = self
                .label("", room, bar.band.0 + bar.band.1 / 2.0 - 0.5, &texts)
                .filter(|_| bar.band.1 >= LABELLED * self.lanes.scale);
            let body = rect("", self.x(bar.from), self.x(bar.until), bar.band);
            titled(&bar.class, describe(bar), [body].into_iter().chain(label).collect())
        }));
        let is_calm = self.question.is_none()
            && bars.is_empty()
            && run.outages.is_empty()
            && run.requests.iter().any(|one| one.succeeded().is_some());
        let note = is_calm.then_some(text!("no outage found").get(lang));
        shapes.extend(note.and_then(|note| {
            self.label("row-note", (self.lanes.left, right), band.0 + band.1 / 2.0, &[note])
        }));
        let violation = run.verdict.findings.iter().find_map(|finding| {
            let Finding::Broken(property, at) = *finding else { return None };
            let text = format!(
                "{:.0} ms{}{}",
                at.as_ms(),
                lang.marks().comma,
                Fact::Violation(Some(property)).clause(lang)
            );
            self.question.is_none_or(|question| at <= question).then_some((at, text))
        });
        shapes.extend(violation.clone().filter(|(at, _)| self.lanes.shows(at.0 as f64)).map(|(at, text)| {
            let flag = format!(
                "M{} {}V{}h10l-3 4 3 4h-10",
                round(self.x(at)),
                round(band.0 + band.1),
                round(band.0 - 7.0)
            );
            titled("violation", text, vec![Shape::path("", flag)])
        }));
        bars.sort_by_cached_key(|bar| bar.from.0);
        let items = violation
            .map(|(_, text)| text)
            .into_iter()
            .chain(bars.iter().map(describe))
            .chain(note.map(str::to_owned));
        self.row("", text!("Cluster").get(lang), items, shapes)
    }
}
