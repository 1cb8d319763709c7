//! Measures the messages, message delays and disk writes of one epoch. In some protocols, an epoch is a single
//! transaction or decision.

use super::record::{Record, RecordDetail};
use super::trace::Trace;
use crate::model::{Fact, Index, MessageTone, Spec};

/// The cost of an epoch up to the last decision that a node made in it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct EpochCost {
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
pub fn epoch_cost(
    trace: &Trace,
    upto: usize,
    spec: &Spec,
    nodes: usize,
    epoch: u32,
    slot: Index,
) -> Option<EpochCost> {
    let records = &trace.records()[..upto.min(trace.records().len())];
    let decides_slot = |record: &Record| record.decides().is_some_and(|(own, _)| own == slot);
    let last = records.iter().rposition(decides_slot)?;
    let tone = |message: Fact| spec.messages.get(usize::from(message.code)).map(|word| word.tone);
    // For each node, the length of the longest chain of messages that has reached it.
    let mut depth = vec![0; nodes];
    let mut epoch_sends: Vec<(usize, u32)> = Vec::new();
    let (mut delays, mut messages, mut writes) = (0, 0, 0);
    let mut slow = false;
    // The record in which a write was finished. A message sent in the same event has waited for that write.
    let mut written = None;
    for (place, record) in records[..=last].iter().enumerate() {
        let node = record.node.index();
        match record.detail() {
            RecordDetail::Send { message, .. }
                if message.args[0] == epoch && tone(message) != Some(MessageTone::Routine) =>
            {
                let hops = u32::from(record.peer != record.node);
                messages += hops;
                epoch_sends.push((place, depth.get(node).copied().unwrap_or(0) + hops));
                if written.is_some_and(|written| trace.event_of(written) == trace.event_of(place)) {
                    writes += 1;
                    written = None;
                }
            }
            RecordDetail::Arrive { sent } => {
                let by = epoch_sends
                    .binary_search_by_key(&sent, |(place, _)| *place)
                    .ok()
                    .map(|found| &epoch_sends[found]);
                if let (Some((_, deep)), Some(depth)) = (by, depth.get_mut(node)) {
                    *depth = (*depth).max(*deep);
                }
            }
            RecordDetail::Decide { slot: own, .. } if own == slot => {
                delays = delays.max(depth.get(node).copied().unwrap_or(0));
            }
            RecordDetail::Written => {
                slow = true;
                written = Some(place);
            }
            RecordDetail::Send { .. }
            | RecordDetail::Vanish { .. }
            | RecordDetail::Timer { .. }
            | RecordDetail::Boot
            | RecordDetail::Call { .. }
            | RecordDetail::Return { .. }
            | RecordDetail::Because { .. }
            | RecordDetail::Role { .. }
            | RecordDetail::Decide { .. }
            | RecordDetail::Crash { .. }
            | RecordDetail::Pause
            | RecordDetail::Resume
            | RecordDetail::Level { .. }
            | RecordDetail::Change { .. }
            | RecordDetail::Fault { .. }
            | RecordDetail::LostRequest { .. }
            | RecordDetail::LostAnswer { .. }
            | RecordDetail::Hand { .. } => {}
        }
    }
    Some(EpochCost { epoch, delays, messages, writes: slow.then_some(writes) })
}
