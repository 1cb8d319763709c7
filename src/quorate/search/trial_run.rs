//! Summarises the events, messages and leaders of a trial run, so that the search can choose where to inject faults.

use super::targeted_faults::run_bounded;
use crate::model::{Fact, Key, MessageTone, NodeId, NoticeLevel, Op, Time, Value};
use crate::scenario::Scenario;
use crate::sim::{MessageName, Record, RecordDetail, RecordKind, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of simulator calls in a trial run, because a scenario may be very expensive to simulate.
const TRIAL_WORK_SLICES_MAX: u32 = 8;

/// Identifies a kind of event. It packs the rule that fired, the node's role and the triggering message or timer
/// into one number.
pub(super) type EventSignature = u32;

/// An event in which a node applies a non-routine protocol rule, such as starting an election. The search calls
/// this a turning point.
#[derive(Clone, Copy, Debug)]
pub(super) struct RuleEvent {
    pub(super) at: Time,
    pub(super) node: NodeId,
    /// The sender of the message that caused the event, or the node itself if no message did.
    pub(super) peer: NodeId,
    pub(super) signature: EventSignature,
    /// Whether the message was ignored or refused.
    pub(super) was_rejected: bool,
}

/// A message between two nodes.
#[derive(Clone, Copy, Debug)]
pub(super) struct ObservedMessage {
    pub(super) message: MessageName,
    /// The message type, as an index into the protocol's list of messages.
    pub(super) type_code: u8,
    pub(super) sent_at: Time,
    /// The time when it arrives, or would have arrived.
    pub(super) arrives_at: Time,
}

/// A summary of the simulated part of a trial run.
#[derive(Clone, Debug, Default)]
pub(super) struct TrialRunSummary {
    pub(super) events: Vec<RuleEvent>,
    pub(super) messages: Vec<ObservedMessage>,
    /// The code of the timer that most often makes a node enter a new epoch, if any.
    pub(super) election_timer: Option<u8>,
    /// Each leader, with the time at which it took over.
    leader_changes: Vec<(Time, NodeId)>,
    /// The values that were written.
    writes: Vec<(Key, Value)>,
    /// Whether a property was violated.
    pub(super) has_violation: bool,
}

/// Encodes an event's cause (a message, a timer, a restart or anything else) as one byte.
fn encode_event_cause(first: &Record, trace: &Trace) -> u8 {
    if first.kind == RecordKind::Arrive {
        trace.sending(first).and_then(Record::sends).map_or(0, |message| message.code)
    } else if let Some(timer) = fired_timer(first) {
        128 | timer
    } else if first.kind == RecordKind::Boot {
        254
    } else {
        255
    }
}

/// Returns the timer that expired or was fired manually in this record, if any.
fn fired_timer(record: &Record) -> Option<u8> {
    let detail = record.detail();
    if let RecordDetail::Timer { timer } | RecordDetail::Hand { timer, .. } = detail {
        Some(timer)
    } else {
        None
    }
}

impl TrialRunSummary {
    /// Runs a scenario and summarises the run.
    pub(super) fn from_scenario(scenario: &Scenario) -> Self {
        let run = run_bounded(scenario, TRIAL_WORK_SLICES_MAX);
        let (trace, spec, nodes) = (run.trace(), scenario.spec(), scenario.instances());
        let mut trial = Self { has_violation: !run.violations().is_empty(), ..Self::default() };
        let (mut roles, mut epochs) = (vec![0u8; nodes], vec![0u32; nodes]);
        let mut elections_by_timer: BTreeMap<u8, u32> = BTreeMap::new();
        let tone = |code: u8| spec.messages.get(usize::from(code)).map(|word| word.tone);
        for own in (1..=trace.events()).map(|event| trace.event(event)) {
            let Some(first) = own.first() else { continue };
            let cause = encode_event_cause(first, trace);
            let makes_progress = |record: &Record| {
                let answers =
                    record.sends().is_some_and(|message| tone(message.code) != Some(MessageTone::No));
                answers || matches!(record.kind, RecordKind::Role | RecordKind::Decide)
            };
            let asked = first.kind == RecordKind::Arrive && tone(cause) != Some(MessageTone::Routine);
            let was_rejected = asked && !own.iter().any(makes_progress);
            for record in own {
                let (at, node) = (record.at(), record.node);
                let detail = record.detail();
                if let RecordDetail::Because { rule } = detail {
                    if trace.notice(record, spec) != NoticeLevel::Routine {
                        let signature = u32::from_be_bytes([0, cause, roles[node.index()], rule.code]);
                        trial.events.push(RuleEvent { at, node, peer: first.peer, signature, was_rejected });
                    }
                } else if let RecordDetail::Role { role, epoch, leads } = detail {
                    roles[node.index()] = role;
                    let before = std::mem::replace(&mut epochs[node.index()], epoch);
                    if let Some(timer) = fired_timer(first).filter(|_| epoch > before) {
                        *elections_by_timer.entry(timer).or_default() += 1;
                    }
                    if leads {
                        trial.leader_changes.push((at, node));
                    }
                } else if let RecordDetail::Send { message: Fact { code, .. }, takes } = detail
                    && node != record.peer
                {
                    let name = trace.message(record, spec);
                    trial.messages.extend(name.map(|message| ObservedMessage {
                        message,
                        type_code: code,
                        sent_at: at,
                        arrives_at: at + takes,
                    }));
                } else if let RecordDetail::Call { command, .. } = detail
                    && let Op::Write { key, value } | Op::Cas { key, value, .. } = command.op
                {
                    trial.writes.push((key, value));
                }
            }
        }
        trial.election_timer =
            elections_by_timer.into_iter().max_by_key(|(_, count)| *count).map(|(code, _)| code);
        trial
    }

    /// The kinds of events in the run.
    pub(super) fn event_signatures(&self) -> BTreeSet<EventSignature> {
        self.events.iter().map(|turn| turn.signature).collect()
    }

    /// Returns the most recent leader at time `at`, and when it took over.
    pub(super) fn leader_at(&self, at: Time) -> Option<(Time, NodeId)> {
        self.leader_changes.iter().rev().find(|(from, _)| *from <= at).copied()
    }

    /// Returns the values written to `key`, newest first.
    pub(super) fn written_values(&self, key: Key) -> impl Iterator<Item = Value> + '_ {
        self.writes.iter().rev().filter(move |(own, _)| *own == key).map(|(_, value)| *value)
    }
}

/// For each kind of event, the number of runs in which it occurred.
#[derive(Clone, Debug, Default)]
pub(super) struct EventFrequencies(BTreeMap<EventSignature, u32>);

impl EventFrequencies {
    pub(super) fn record_run(&mut self, trial: &TrialRunSummary) {
        trial.event_signatures().into_iter().for_each(|signature| *self.0.entry(signature).or_default() += 1);
    }

    /// The number of runs in which this kind of event occurred.
    pub(super) fn count(&self, signature: EventSignature) -> u32 {
        self.0.get(&signature).copied().unwrap_or(0)
    }
}
