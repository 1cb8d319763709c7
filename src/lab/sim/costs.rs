//! Measures the messages, message delays and disk writes of one epoch. In some protocols, an epoch is a single
//! transaction or decision.

use super::record::{Detail, Record};
use super::trace::Trace;
use crate::model::{Fact, Index, Spec, Tone};

/// The cost of an epoch up to the last decision that a node made in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spent {
    /// The measured epoch (a term, ballot or transaction number). Each message of the epoch has it as its first
    /// argument.
    pub epoch: u32,
    /// The length of the longest chain of messages between different nodes, in which each is sent after
    /// the one before arrived.
    pub delays: u32,
    /// The number of messages between different nodes, without routine ones (acknowledgements, heartbeats).
    pub messages: u32,
    /// The number of disk writes that a message waited for; `None` if writes take no time, because the trace
    /// does not show them then.
    pub writes: Option<u32>,
}

/// Measures an epoch's cost over the first `upto` records of the trace. `slot` is the slot that the epoch decides.
/// Returns `None` if no node decides it in those records.
#[must_use]
pub fn spent(
    trace: &Trace,
    upto: usize,
    spec: &Spec,
    nodes: usize,
    epoch: u32,
    slot: Index,
) -> Option<Spent> {
    let records = &trace.records()[..upto.min(trace.records().len())];
    let is_it = |record: &Record| record.decides().is_some_and(|(own, _)| own == slot);
    let last = records.iter().rposition(is_it)?;
    let tone = |message: Fact| spec.messages.get(usize::from(message.code)).map(|word| word.tone);
    // For each node, the length of the longest chain of messages that has reached it.
    let mut depth = vec![0; nodes];
    let mut ours: Vec<(usize, u32)> = Vec::new();
    let (mut delays, mut messages, mut writes) = (0, 0, 0);
    let mut slow = false;
    // The record in which a write was finished. A message sent in the same event has waited for that write.
    let mut written = None;
    for (place, record) in records[..=last].iter().enumerate() {
        let node = record.node.index();
        match record.detail() {
            Detail::Send { message, .. }
                if message.args[0] == epoch && tone(message) != Some(Tone::Routine) =>
            {
                let far = u32::from(record.peer != record.node);
                messages += far;
                ours.push((place, depth.get(node).copied().unwrap_or(0) + far));
                if written.is_some_and(|written| trace.event_of(written) == trace.event_of(place)) {
                    writes += 1;
                    written = None;
                }
            }
            Detail::Arrive { sent } => {
                let by = ours.binary_search_by_key(&sent, |(place, _)| *place).ok().map(|found| &ours[found]);
                if let (Some((_, deep)), Some(depth)) = (by, depth.get_mut(node)) {
                    *depth = (*depth).max(*deep);
                }
            }
            Detail::Decide { slot: own, .. } if own == slot => {
                delays = delays.max(depth.get(node).copied().unwrap_or(0));
            }
            Detail::Written => {
                slow = true;
                written = Some(place);
            }
            Detail::Send { .. }
            | Detail::Vanish { .. }
            | Detail::Timer { .. }
            | Detail::Boot
            | Detail::Call { .. }
            | Detail::Return { .. }
            | Detail::Because { .. }
            | Detail::Role { .. }
            | Detail::Decide { .. }
            | Detail::Crash { .. }
            | Detail::Pause
            | Detail::Resume
            | Detail::Level { .. }
            | Detail::Change { .. }
            | Detail::Fault { .. }
            | Detail::LostRequest { .. }
            | Detail::LostAnswer { .. }
            | Detail::Hand { .. } => {}
        }
    }
    Some(Spent { epoch, delays, messages, writes: slow.then_some(writes) })
}
