//! Shows where the time of a write or an outage went.
//!
//! The *critical path* starts at the event that ends the interval, and follows the trace's [links](crate::sim::Link)
//! back to the interval's start. Each link is the last input that an event waited for, so the parts add up exactly. In
//! a quorum, that input is the deciding vote. The walk knows no protocol.
//!
//! | what | where |
//! |---|---|
//! | the walk, and the merging of repeats | `walk` |
//! | the names of the parts, and sentences about a bar | `words` |
//! | the lengths of an outage in other runs | `range` |

crate::model::translations!(crate::critical_path);

mod range;
mod walk;
mod words;

pub use range::OutageRange;
pub use words::format_length;

use crate::model::{Span, Time};
use crate::scenario::{LocalizedText, Scenario};
use crate::sim::{Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use crate::verdict::{Outage, RequestSummary, RunSummary};
use walk::{Stretch, Wait};

/// What a part of a critical path waited for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartKind {
    /// A message between nodes.
    Message,
    /// A node's timer.
    Timer,
    /// A disk write.
    Disk,
    /// A client's request, reply or timeout, or the time until it sends a write.
    Client,
    /// A fault that blocked progress, or time in which nothing completed.
    Fault,
}

impl PartKind {
    /// Returns the kind's name in JSON and in style sheets.
    #[must_use]
    pub const fn id(self) -> &'static str {
        match self {
            Self::Message => "message",
            Self::Timer => "timer",
            Self::Disk => "disk",
            Self::Client => "client",
            Self::Fault => "fault",
        }
    }
}

/// A stretch of a critical path. It is never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// What the path waited for.
    pub kind: PartKind,
    /// The name shown to users. It refers to nodes by ID.
    pub name: LocalizedText,
    /// The ID of the setting that determines the wait, if any.
    pub setting: Option<&'static str>,
    /// The start, which is the end of the previous part.
    pub from: Time,
    /// The end.
    pub until: Time,
    /// The event on the path that ends the part. It is `None` if the part is not a link of the trace.
    pub event: Option<u32>,
}

impl Part {
    /// Returns the part's duration.
    #[must_use]
    pub fn length(&self) -> Span {
        self.until - self.from
    }
}

/// The critical path of a write or an outage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimeBar {
    /// The write, or `None` for an outage.
    pub write: Option<RequestSummary>,
    /// The start of the interval.
    pub from: Time,
    /// The end of the interval. If the bar is open, this is the end of the summary.
    pub until: Time,
    /// Whether the write still has no reply, or the outage still lasts.
    pub is_open: bool,
    /// The parts, in order. They cover the interval exactly.
    pub parts: Vec<Part>,
    /// The parts from the end of an outage to the next acknowledged write, if there is one.
    pub then: Vec<Part>,
}

/// A simulated run with its scenario and summary, from which time bars are read.
#[derive(Clone, Copy)]
pub struct TimedRun<'a> {
    pub(crate) scenario: &'a Scenario,
    pub(crate) run: &'a dyn SimulatedRun,
    summary: &'a RunSummary,
}

impl<'a> TimedRun<'a> {
    /// Returns `None` for a recording of a real system, which has no causes. `summary` may cover only a part of the run.
    #[must_use]
    pub fn new(scenario: &'a Scenario, run: &'a dyn SimulatedRun, summary: &'a RunSummary) -> Option<Self> {
        scenario.recording.is_none().then_some(Self { scenario, run, summary })
    }

    /// Returns the bar of a write, from its first attempt to its reply.
    #[must_use]
    pub fn write(self, write: &RequestSummary) -> TimeBar {
        let (from, until) = (write.operation.called, write.ended_at().unwrap_or(self.summary.end));
        TimeBar {
            write: Some(*write),
            from,
            until,
            is_open: write.ended_at().is_none(),
            parts: self.parts_of_write(write, from),
            then: Vec::new(),
        }
    }

    /// Returns the bar of an outage.
    #[must_use]
    pub fn outage(self, outage: &Outage) -> TimeBar {
        let (from, until) = (outage.start_time(), outage.until);
        let end = outage.end_event.filter(|_| outage.is_ended_by_event);
        let next = outage.end_event.and_then(|event| self.next_acknowledged_write(outage, event));
        TimeBar {
            write: None,
            from,
            until,
            is_open: outage.end_event.is_none(),
            parts: self.parts(&[outage], from, until, end),
            then: next.map(|write| self.parts_of_write(&write, until)).unwrap_or_default(),
        }
    }

    /// Returns the bars of all writes and outages in the order of their starts, each with its outage if it has one.
    pub fn bars(self) -> impl Iterator<Item = (TimeBar, Option<&'a Outage>)> {
        let mut writes = self.summary.requests.iter().filter(|one| one.is_write()).peekable();
        let mut outages = self.summary.outages.iter().filter(|outage| !outage.is_placeholder()).peekable();
        std::iter::from_fn(move || {
            let next_write = writes.peek().map(|write| write.operation.called);
            match outages.next_if(|outage| next_write.is_none_or(|at| outage.start_time() <= at)) {
                Some(outage) => Some((self.outage(outage), Some(outage))),
                None => Some((self.write(writes.next()?), None)),
            }
        })
    }

    /// Returns the bar of the outage at the time `at`, or else of the last write sent by then. Without a time, returns
    /// the bar of the longest outage, or else of the last write that ended.
    #[must_use]
    pub fn bar_at(self, at: Option<Time>) -> Option<(TimeBar, Option<&'a Outage>)> {
        let outages = self.summary.outages.iter().rev().filter(|outage| !outage.is_placeholder());
        let outage = outages
            .filter(|outage| at.is_none_or(|at| outage.covers(at)))
            .max_by_key(|outage| outage.length());
        let sent = self
            .summary
            .requests
            .iter()
            .filter(|one| one.is_write() && at.is_none_or(|at| one.operation.called <= at));
        match outage {
            Some(outage) => Some((self.outage(outage), Some(outage))),
            None => {
                Some((self.write(sent.max_by_key(|one| at.is_some() || one.ended_at().is_some())?), None))
            }
        }
    }

    /// Returns the first write to an outage's shard that is acknowledged once `event` has ended the outage.
    fn next_acknowledged_write(self, outage: &Outage, event: u32) -> Option<RequestSummary> {
        let (trace, history) = (self.run.trace(), self.run.history());
        let write_of = |record: &Record| {
            let RecordDetail::Return { request, .. } = record.detail() else { return None };
            let write = RequestSummary::of(&history.operations()[history.operation_index(request)? as usize]);
            let is_acknowledged =
                write.succeeded_at().is_some_and(|at| at == record.at() && at >= outage.until);
            (is_acknowledged && write.writes_to(outage.shard, &self.summary.shards)).then_some(write)
        };
        let records = trace.records_until(event.saturating_sub(1))..trace.after(self.summary.end);
        let found = trace.first(records, &RecordFilter::of(&[RecordKind::Return]), &mut |_, record| {
            write_of(record).is_some()
        });
        write_of(&trace.records()[found?])
    }

    /// Returns the parts from `from` to the end of a write.
    fn parts_of_write(self, write: &RequestSummary, from: Time) -> Vec<Part> {
        let until = write.ended_at().unwrap_or(self.summary.end);
        let events = self.run.history().events(write.operation.command.request);
        let (called, call) = (write.operation.called, events.map(|events| events.call));
        let idle =
            (from < called).then(|| self.part(Stretch::new(Wait::Unlinked(None, call), from, called, call)));
        let from = from.max(called);
        let all = &self.summary.outages;
        // The outages of one shard do not overlap, so their ends are in order too.
        let first = if self.summary.shards.len() == 1 {
            all.partition_point(|outage| outage.until <= from)
        } else {
            0
        };
        let outages = all[first..].iter().take_while(|outage| outage.start_time() < until);
        let is_own =
            |outage: &&Outage| outage.until > from && write.writes_to(outage.shard, &self.summary.shards);
        let reply = write.ended_at().and(events).and_then(|events| events.reply);
        idle.into_iter()
            .chain(self.parts(&Vec::from_iter(outages.filter(is_own)), from, until, reply))
            .collect()
    }
}

impl TimeBar {
    /// Returns the duration of the write or the outage.
    #[must_use]
    pub fn length(&self) -> Span {
        self.until - self.from
    }

    /// Returns the end of the last part, including the parts after an outage.
    #[must_use]
    pub fn end(&self) -> Time {
        self.then.last().map_or(self.until, |part| part.until)
    }
}
