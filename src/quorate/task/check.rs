//! The background task that checks whether a history is linearizable, which means that some order of its operations
//! explains every response.

use super::{TaskReport, TimeSlicedComputation};
use crate::check::linear::{
    Datum, HistoryNames, LinearizabilityCheck, LinearizabilityVerdict, LinearizabilityViolation,
    describe_call,
};
use crate::history::{self, Findings, Format, History, NilReads, Options};
use crate::model::Lang;
use crate::scenario::{LocalizedText, excerpt_for_error};
use crate::verdict::Judgement;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A request to check a history for linearizability.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckRequest {
    /// The text of the history's file.
    pub text: String,
    /// The name of the file format, or `None` to detect it from the text.
    pub format: Option<String>,
    /// The name of the object model, such as a register, or `None` to choose it from the format and the operations.
    pub model: Option<String>,
    /// The object's initial value. See [`Options::with_initial`].
    pub initial: Option<String>,
    /// The meaning of a read that returns nil.
    pub nil_reads: NilReads,
}

impl CheckRequest {
    fn options(&self) -> Options {
        let mut options =
            self.model.as_ref().and_then(|name| Options::default().with_model(name)).unwrap_or_default();
        options.format = self.format.as_deref().and_then(Format::named);
        options.nil_reads = self.nil_reads;
        self.initial.as_deref().into_iter().fold(options, Options::with_initial)
    }
}

/// The result of checking a history, or the current state of an unfinished check.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckReport {
    /// Whether the history passed, or `None` if the check is unfinished.
    pub judgement: Option<Judgement>,
    /// The name of the format that was used to parse the text.
    pub format: String,
    /// The display name of the object model, such as a register, against which the history is checked.
    pub model: LocalizedText,
    /// Number of operations.
    pub operations: u32,
    /// The number of keys or objects, each of which is checked separately.
    pub keys: u32,
    /// The number of search states (partial orderings of the operations) that the linearizability checker examined.
    pub configurations: u64,
    /// An explanation of why the history is not linearizable or the result is unknown, and of any assumptions.
    pub sentence: LocalizedText,
    /// The operations to draw on a timeline. For a violation, these are only the operations around the point where
    /// linearization fails.
    pub bars: Vec<HistoryOperationBar>,
    /// Number of operations that are not drawn.
    pub hidden: u32,
}

/// An operation, drawn as a bar from its invocation to its response.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct HistoryOperationBar {
    /// The process that invoked the operation.
    pub process: String,
    /// The row within the lane of its process. Operations in the same row do not overlap.
    pub row: u16,
    /// A description of the operation and its response.
    pub label: LocalizedText,
    /// The x position of the invocation on the timeline, as its rank among the times of all drawn invocations and
    /// responses.
    pub from: u32,
    /// The x position of the response on the timeline, in the same units as `from`, or `None` if the operation
    /// never returned.
    pub until: Option<u32>,
    /// The x position at which the operation takes effect in the linearization that was found, in thousandths of
    /// the unit of `from`.
    pub point: Option<u32>,
    /// Whether this is one of the operations that cannot be linearized.
    pub stuck: bool,
}

/// The number of bytes that are read to guess the format of a file.
const FORMAT_SNIFF_BYTES: usize = 4_096;

/// Whether a text that is not a scenario is probably meant as a history.
///
/// ```
/// use quorate::task::is_history;
/// assert!(is_history("{:process 0, :type :invoke, :f :read, :value nil}"));
/// assert!(is_history(r#"{"process": 0, "type": "invoke", "f": "read"}"#));
/// assert!(!is_history(r#"{"version": 1, "protocol": "raft"}"#));
/// assert!(!is_history("[1, 2]") && !is_history("[[[["));
/// ```
#[must_use]
pub fn is_history(text: &str) -> bool {
    let text = &*crate::history::strip_fence(text).0;
    let is_json = || serde_json::from_str::<serde::de::IgnoredAny>(text).is_ok();
    match Format::sniff(text) {
        None => false,
        Some(Format::Etcd) => true,
        Some(Format::Knossos) => {
            let head = text.get(..FORMAT_SNIFF_BYTES).unwrap_or(text);
            [":process", ":type"].iter().any(|word| head.contains(word)) && !is_json()
        }
        Some(Format::Jsonl) => {
            let first = text.lines().find(|line| !line.trim().is_empty()).unwrap_or_default();
            let is_array = first.trim_start().starts_with('[');
            let has = |text: &str, field: &str| {
                text.as_bytes().windows(field.len()).any(|word| word.eq_ignore_ascii_case(field.as_bytes()))
            };
            // A broken scenario may be indented too.
            let is_indented =
                || !first.contains('}') && has(text, "\"invoke\"") && !has(text, "\"protocol\"");
            has(if is_array || is_indented() { text } else { first }, "\"process\"")
                || has(first, "\"model\"")
        }
    }
}

/// The maximum number of operations that are drawn.
const BARS_MAX: usize = 160;
/// The number of operations drawn after the operation that cannot be linearized.
const BARS_AFTER_VIOLATION: usize = 12;

/// The number of search states that the linearizability checker examines in one time slice, which takes a few ms.
const SEARCH_STATES_PER_TIME_SLICE: u64 = 50_000;

/// The state of an incremental linearizability check.
enum HistoryCheckTask {
    /// The history has not been parsed yet.
    Unparsed(CheckRequest),
    /// The history has been parsed and is being checked.
    Running(Box<(History, LinearizabilityCheck)>),
    /// The check has finished with this report.
    Finished(Box<TaskReport>),
}

/// Creates the task that checks a history.
pub(super) fn start_task(order: &CheckRequest) -> Box<dyn TimeSlicedComputation> {
    Box::new(HistoryCheckTask::Unparsed(order.clone()))
}

impl TimeSlicedComputation for HistoryCheckTask {
    fn advance(&mut self) -> bool {
        *self = match self {
            Self::Unparsed(order) => match history::read_with(order.text.as_bytes(), &order.options()) {
                Ok(history) => {
                    let checking = history.start_check(history.budget());
                    Self::Running(Box::new((history, checking)))
                }
                Err(why) => {
                    let words = LocalizedText::each(|lang| why.sentence(lang));
                    Self::Finished(Box::new(TaskReport::Refused(words)))
                }
            },
            Self::Running(state) => {
                let (history, checking) = &mut **state;
                let Some(checked) = checking.advance(SEARCH_STATES_PER_TIME_SLICE) else { return true };
                let findings = history.findings(checked, checking, history.budget());
                Self::Finished(Box::new(TaskReport::Check(final_report(history, &findings))))
            }
            Self::Finished(_) => return false,
        };
        matches!(self, Self::Running(_))
    }

    fn report(&self) -> TaskReport {
        match self {
            Self::Unparsed(_) => TaskReport::Check(CheckReport::default()),
            Self::Running(state) => TaskReport::Check(pending_report(&state.0)),
            Self::Finished(report) => TaskReport::clone(report),
        }
    }
}

/// Returns the report for a parsed history whose check has not finished.
fn pending_report(history: &History) -> CheckReport {
    let model = history.model_names().1;
    CheckReport {
        format: history.format_name().to_owned(),
        model: LocalizedText::from(model),
        operations: history.calls.len() as u32,
        ..CheckReport::default()
    }
}

/// The maximum length in bytes of a name or value that is shown without truncation.
const UNTRUNCATED_BYTES_MAX: usize = 200;

/// Provides a history's process names, keys and values, with long texts truncated for display.
struct TruncatedNames<'a>(&'a History);

/// Truncates a long text and appends `number`, because other texts may have the same prefix.
fn truncate_with_id(text: String, number: u32) -> String {
    if text.len() > UNTRUNCATED_BYTES_MAX { format!("{} #{number}", excerpt_for_error(&text)) } else { text }
}

impl HistoryNames for TruncatedNames<'_> {
    fn process(&self, process: u32) -> String {
        truncate_with_id(self.0.process(process), process)
    }

    fn key(&self, key: u32) -> Option<String> {
        self.0.key(key).map(|name| truncate_with_id(name, key))
    }

    fn value(&self, value: Datum) -> String {
        truncate_with_id(self.0.value(value), value.0)
    }

    fn span(&self, index: u32, lang: Lang) -> String {
        self.0.span(index, lang)
    }
}

fn final_report(history: &History, findings: &Findings) -> CheckReport {
    let checked = &findings.checked;
    let sentence = |lang: Lang| {
        let sentences = [
            history.explanation(findings, &TruncatedNames(history), lang),
            history.describe_assumptions(findings, lang),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(lang.marks().space)
    };
    let bars = match &checked.verdict {
        LinearizabilityVerdict::Linearizable { order, .. } => layout_bars(history, order, None),
        LinearizabilityVerdict::Not(failure) => layout_bars(history, &failure.prefix, Some(failure)),
        LinearizabilityVerdict::Undecided => layout_bars(history, &[], None),
    };
    CheckReport {
        judgement: Some(findings.judgement()),
        keys: checked.keys,
        configurations: checked.configurations,
        sentence: LocalizedText::each(sentence),
        hidden: (history.calls.len() - bars.len()) as u32,
        bars,
        ..pending_report(history)
    }
}

/// Returns the operations to highlight as conflicting. If there are too many to be useful, returns only the
/// operation with the wrong response.
fn highlighted_operations(failure: &LinearizabilityViolation) -> &[u32] {
    if failure.unordered.len() <= BARS_MAX / 4 {
        &failure.unordered
    } else {
        std::slice::from_ref(&failure.stuck)
    }
}

/// Returns the operations to draw. For a violation, these are the operations on its key, up to shortly after the
/// violation.
fn operations_to_draw(history: &History, failure: Option<&LinearizabilityViolation>) -> Vec<u32> {
    let Some(failure) = failure else { return (0..history.calls.len().min(BARS_MAX) as u32).collect() };
    let call = |index: &u32| &history.calls[*index as usize];
    let end = call(&failure.stuck).returned.map_or(u64::MAX, |(at, _)| at);
    let places = 0..history.calls.len() as u32;
    let mut own: Vec<u32> = places.filter(|index| call(index).key == failure.key).collect();
    own.sort_by_key(|index| call(index).called);
    let until =
        (own.partition_point(|index| call(index).called <= end) + BARS_AFTER_VIOLATION).min(own.len());
    // Operations that cannot be ordered may have been called long before the others.
    let unordered = highlighted_operations(failure);
    let room = BARS_MAX.saturating_sub(unordered.len());
    let from = until.saturating_sub(room);
    let early = own[..from].iter().filter(|index| unordered.contains(index)).copied();
    let mut list: Vec<u32> = early.chain(own[from..until].iter().copied()).collect();
    list.truncate(BARS_MAX);
    list
}

/// Lays out the operations as bars, on an axis that counts the drawn invocations and responses.
fn layout_bars(
    history: &History,
    order: &[u32],
    failure: Option<&LinearizabilityViolation>,
) -> Vec<HistoryOperationBar> {
    let shown = operations_to_draw(history, failure);
    let call = |index: u32| &history.calls[index as usize];
    let mut times: Vec<u64> = Vec::with_capacity(2 * shown.len());
    for index in &shown {
        times.push(call(*index).called);
        times.extend(call(*index).returned.map(|(at, _)| at));
    }
    times.sort_unstable();
    times.dedup();
    let axis = |at: u64| times.partition_point(|time| *time < at) as u32;
    let points = linearization_points(history, order);
    let marked = failure.map(highlighted_operations).unwrap_or_default();
    let end = times.len() as u32;
    let mut rows: Vec<(u32, Vec<u32>)> = Vec::new();
    let bar = |index: &u32| {
        let operation = call(*index);
        let (from, until) = (axis(operation.called), operation.returned.map(|(at, _)| axis(at)));
        let deed = |lang| describe_call(operation, history.object.model(), &TruncatedNames(history), lang);
        HistoryOperationBar {
            process: TruncatedNames(history).process(operation.process),
            row: allocate_row(&mut rows, operation.process, from, until.unwrap_or(end)),
            label: LocalizedText::each(deed),
            from,
            until,
            point: points.get(index).map(|(at, part)| axis(*at) * 1_000 + part),
            stuck: marked.contains(index),
        }
    };
    shown.iter().map(bar).collect()
}

/// Reserves and returns the first row in the process's lane that is free at position `from`.
fn allocate_row(rows: &mut Vec<(u32, Vec<u32>)>, process: u32, from: u32, until: u32) -> u16 {
    let known = rows.iter().position(|(known, _)| *known == process);
    let index = known.unwrap_or_else(|| {
        rows.push((process, Vec::new()));
        rows.len() - 1
    });
    let free = &mut rows[index].1;
    let row = free.iter().position(|end| *end <= from).unwrap_or(free.len());
    match free.get_mut(row) {
        Some(end) => *end = until,
        None => free.push(until),
    }
    row as u16
}

/// Maps the index of each operation in `order` to its earliest possible linearization point, as a time in the
/// history and a drawing offset. The offset, in thousandths of an axis unit, separates operations that have the
/// same time.
fn linearization_points(history: &History, order: &[u32]) -> BTreeMap<u32, (u64, u32)> {
    let mut points = BTreeMap::new();
    let (mut now, mut nth) = (0, 0);
    for index in order {
        let called = history.calls[*index as usize].called;
        nth = if called > now { 1 } else { nth + 1 };
        now = now.max(called);
        // The first point is halfway to the next position, and later points move closer to it.
        points.insert(*index, (now, 1_000 - 1_000 / (nth + 1)));
    }
    points
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::task::{Task, TaskRequest, TaskUpdate, crossed};

    fn checked(text: &str) -> TaskReport {
        let order = TaskRequest::Check(CheckRequest { text: text.into(), ..CheckRequest::default() });
        let mut task = Task::new(&crossed(&order));
        while task.advance() {}
        let said = TaskUpdate { report: task.report(), goes_on: false, ms: 0 };
        assert_eq!(crossed(&said), said, "reports cross as values");
        said.report
    }

    fn line(process: u32, kind: &str, f: &str, value: &str) -> String {
        format!("{{\"process\": {process}, \"type\": \"{kind}\", \"f\": \"{f}\", \"value\": {value}}}\n")
    }

    #[test]
    fn long_values_are_shortened_and_stay_different() {
        let [one, other] = ["1", "2"].map(|end| format!("\"{}{end}\"", "a".repeat(10_000)));
        let text = [
            line(0, "invoke", "write", &one),
            line(0, "ok", "write", &one),
            line(1, "invoke", "write", &other),
            line(1, "ok", "write", &other),
            line(2, "invoke", "read", "null"),
            line(2, "ok", "read", &one),
        ];
        let TaskReport::Check(report) = checked(&text.concat()) else { panic!("a result") };
        assert!((1..1_000).contains(&report.sentence.en.len()), "{}", report.sentence.en);
        assert!(report.bars.iter().all(|bar| bar.label.en.len() < 100));
        assert_ne!(report.bars[0].label, report.bars[1].label);
    }

    #[test]
    fn a_stale_read_is_among_what_cannot_be_ordered() {
        let text = [
            line(0, "invoke", "write", "1"),
            line(0, "ok", "write", "1"),
            line(1, "invoke", "read", "null"),
            line(2, "invoke", "write", "2"),
            line(1, "ok", "read", "null"),
        ];
        let TaskReport::Check(report) = checked(&text.concat()) else { panic!("a verdict") };
        assert_eq!((report.judgement, report.operations, report.keys), (Some(Judgement::Failed), 3, 1));
        assert!(!report.sentence.en.is_empty() && !report.sentence.zh.is_empty());
        let read = &report.bars[1];
        assert!(read.stuck && read.until == Some(4) && read.from == 2, "{read:?}");
        assert_eq!(report.bars[2].until, None);
        assert!(report.bars[0].point.is_some_and(|point| point < 1_000), "it takes effect before it returns");
    }

    #[test]
    fn an_order_is_drawn_within_the_bars() {
        let text = [
            line(0, "invoke", "write", "1"),
            line(1, "invoke", "write", "2"),
            line(2, "invoke", "read", "null"),
            line(2, "ok", "read", "1"),
            line(0, "ok", "write", "1"),
            line(1, "ok", "write", "2"),
        ];
        let TaskReport::Check(report) = checked(&text.concat()) else { panic!("a verdict") };
        assert_eq!((report.judgement, report.hidden), (Some(Judgement::Passed), 0));
        for bar in &report.bars {
            let point = bar.point.expect("each has its place");
            assert!(
                bar.from * 1_000 <= point && point <= bar.until.expect("each returned") * 1_000,
                "{bar:?}"
            );
        }
    }

    #[test]
    fn what_is_none_is_refused_in_a_sentence() {
        let TaskReport::Refused(why) = checked("hello") else { panic!("a refusal") };
        assert!(why.en.starts_with("Line 1"), "{}", why.en);
        assert!(why.zh.contains("第 1 行"), "{}", why.zh);
    }

    #[test]
    fn operations_of_a_process_that_never_returned_get_rows_of_their_own() {
        let mut rows = Vec::new();
        assert_eq!(allocate_row(&mut rows, 7, 0, 9), 0);
        assert_eq!(allocate_row(&mut rows, 7, 1, 3), 1);
        assert_eq!(allocate_row(&mut rows, 7, 3, 4), 1);
        assert_eq!(allocate_row(&mut rows, 8, 3, 4), 0);
    }
}
