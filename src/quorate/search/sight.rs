//! Summarises the events, messages and leaders of a trial run, so that the search can choose where to inject faults.

use crate::model::{Fact, Key, NodeId, Notice, Op, Time, Tone, Value};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Detail, Kind, MessageName, Progress, Record, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of simulator calls, of `WORK_PER_SLICE` each, in a trial run, because a scenario may be very
/// expensive to simulate.
const SLICES_MAX: u32 = 8;
const SLICE: u32 = 5_000;

/// Identifies a kind of event. It packs the rule that fired, the node's role and the triggering message or timer
/// into one number.
pub(super) type Deed = u32;

/// An event in which a node applies a non-routine protocol rule, such as starting an election. The search calls
/// this a turning point.
#[derive(Clone, Copy, Debug)]
pub(super) struct Turn {
    pub(super) at: Time,
    pub(super) node: NodeId,
    /// The sender of the message that caused the event, or the node itself if no message did.
    pub(super) peer: NodeId,
    pub(super) deed: Deed,
    /// Whether the message was ignored or refused.
    pub(super) refused: bool,
}

/// A message between two nodes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Sent {
    pub(super) message: MessageName,
    /// The message type, as an index into the protocol's list of messages.
    pub(super) code: u8,
    pub(super) at: Time,
    /// The time when it arrives, or would have arrived.
    pub(super) arrives: Time,
}

/// A summary of the simulated part of a trial run.
#[derive(Clone, Debug, Default)]
pub(super) struct Sight {
    pub(super) turns: Vec<Turn>,
    pub(super) sent: Vec<Sent>,
    /// The code of the timer that most often makes a node enter a new epoch, if any.
    pub(super) stands: Option<u8>,
    /// Each leader, with the time at which it took over.
    leads: Vec<(Time, NodeId)>,
    /// The values that were written.
    writes: Vec<(Key, Value)>,
    /// Whether a property was violated.
    pub(super) broken: bool,
}

/// Encodes an event's cause (a message, a timer, a restart or anything else) as one byte.
fn occasion(first: &Record, trace: &Trace) -> u8 {
    if first.kind == Kind::Arrive {
        trace.sending(first).and_then(Record::sends).map_or(0, |message| message.code)
    } else if let Some(timer) = timer(first) {
        128 | timer
    } else if first.kind == Kind::Boot {
        254
    } else {
        255
    }
}

/// Returns the timer that expired or was fired manually in this record, if any.
fn timer(record: &Record) -> Option<u8> {
    let detail = record.detail();
    if let Detail::Timer { timer } | Detail::Hand { timer, .. } = detail { Some(timer) } else { None }
}

impl Sight {
    /// Runs a scenario and summarises the run.
    pub(super) fn of(scenario: &Scenario) -> Self {
        let mut run = scenario.run();
        for _ in 0..SLICES_MAX {
            if run.advance(SLICE) != Progress::Running {
                break;
            }
        }
        Self::read(&*run, scenario)
    }

    fn read(run: &dyn Cluster, scenario: &Scenario) -> Self {
        let (trace, spec, nodes) = (run.trace(), scenario.spec(), scenario.instances());
        let mut sight = Self { broken: !run.violations().is_empty(), ..Self::default() };
        let (mut roles, mut epochs) = (vec![0u8; nodes], vec![0u32; nodes]);
        let mut stands: BTreeMap<u8, u32> = BTreeMap::new();
        let tone = |code: u8| spec.messages.get(usize::from(code)).map(|word| word.tone);
        for own in (1..=trace.events()).map(|event| trace.event(event)) {
            let Some(first) = own.first() else { continue };
            let occasion = occasion(first, trace);
            let goes_on = |record: &Record| {
                let answers = record.sends().is_some_and(|message| tone(message.code) != Some(Tone::No));
                answers || matches!(record.kind, Kind::Role | Kind::Decide)
            };
            let asked = first.kind == Kind::Arrive && tone(occasion) != Some(Tone::Routine);
            let refused = asked && !own.iter().any(goes_on);
            for record in own {
                let (at, node) = (record.at(), record.node);
                let detail = record.detail();
                if let Detail::Because { rule } = detail {
                    if trace.notice(record, spec) != Notice::Routine {
                        let deed = u32::from_be_bytes([0, occasion, roles[node.index()], rule.code]);
                        sight.turns.push(Turn { at, node, peer: first.peer, deed, refused });
                    }
                } else if let Detail::Role { role, epoch, leads } = detail {
                    roles[node.index()] = role;
                    let before = std::mem::replace(&mut epochs[node.index()], epoch);
                    if let Some(timer) = timer(first).filter(|_| epoch > before) {
                        *stands.entry(timer).or_default() += 1;
                    }
                    if leads {
                        sight.leads.push((at, node));
                    }
                } else if let Detail::Send { message: Fact { code, .. }, takes } = detail
                    && node != record.peer
                {
                    let name = trace.message(record, spec);
                    sight.sent.extend(name.map(|message| Sent { message, code, at, arrives: at + takes }));
                } else if let Detail::Call { command, .. } = detail
                    && let Op::Write { key, value } | Op::Cas { key, value, .. } = command.op
                {
                    sight.writes.push((key, value));
                }
            }
        }
        sight.stands = stands.into_iter().max_by_key(|(_, count)| *count).map(|(code, _)| code);
        sight
    }

    /// The kinds of events in the run.
    pub(super) fn deeds(&self) -> BTreeSet<Deed> {
        self.turns.iter().map(|turn| turn.deed).collect()
    }

    /// Returns the most recent leader at time `at`, and when it took over.
    pub(super) fn leader(&self, at: Time) -> Option<(Time, NodeId)> {
        self.leads.iter().rev().find(|(from, _)| *from <= at).copied()
    }

    /// Returns the values written to `key`, newest first.
    pub(super) fn written(&self, key: Key) -> impl Iterator<Item = Value> + '_ {
        self.writes.iter().rev().filter(move |(own, _)| *own == key).map(|(_, value)| *value)
    }
}

/// For each kind of event, the number of runs in which it occurred.
#[derive(Clone, Debug, Default)]
pub(super) struct Habits(BTreeMap<Deed, u32>);

impl Habits {
    pub(super) fn note(&mut self, sight: &Sight) {
        sight.deeds().into_iter().for_each(|deed| *self.0.entry(deed).or_default() += 1);
    }

    /// The number of runs in which this kind of event occurred.
    pub(super) fn count(&self, deed: Deed) -> u32 {
        self.0.get(&deed).copied().unwrap_or(0)
    }
}
