//! Counts the sequential messages between a request and its reply. In this causal chain, each message was sent
//! because the previous one arrived.
//!
//! The chain is followed backwards through the trace. Waiting for the disk does not count as a message. The
//! chain ends at a client's request, at a timeout, or at anything that was sent before the request.

use crate::model::{NodeId, RequestId, Span, Time};
use crate::sim::{Delay, Operation, RecordDetail, RecordKind, SimulatedRun, Trace};

/// The maximum number of messages to follow when tracing a reply back to its request.
const CHAIN_LENGTH_MAX: u32 = 64;
/// The number of events before a reply that are searched for its cause.
const LOOKBACK_EVENTS: u32 = 4_096;

/// Returns the number of sequential messages between nodes that led to a reply, or `None` if the operation has no
/// reply or its cause is not found.
pub(super) fn count_sequential_messages(run: &dyn SimulatedRun, operation: &Operation) -> Option<u32> {
    let trace = run.trace();
    let (returned, node, _) = operation.returned?;
    let client_delay = match run.plan().network.clients {
        Delay::Constant(us) => Span(us),
        Delay::Uniform { .. }
        | Delay::Normal { .. }
        | Delay::LogNormal { .. }
        | Delay::Pareto { .. }
        | Delay::Exponential { .. }
        | Delay::Empirical(_)
        | Delay::Mixed(_) => Span(0),
    };
    let replied = Time(
        returned
            .0
            .saturating_sub(client_delay.0 + reply_transit_us(trace, returned, operation.command.request)),
    );
    let mut event = last_event_on_node(trace, node, trace.events_until(replied))?;
    let mut count = 0;
    while count < CHAIN_LENGTH_MAX {
        let Some(first) = trace.event(event).first() else { break };
        let before = if let RecordDetail::Arrive { sent } = first.detail() {
            trace.event_of(sent)
        } else if first.kind == RecordKind::Written {
            let Some(before) = last_event_on_node(trace, first.node, event.saturating_sub(1)) else { break };
            before
        } else {
            break;
        };
        let sent = trace.event(before).first().map_or(Time(0), |record| record.at());
        if sent < operation.called {
            break;
        }
        // A message from a node to itself is delivered immediately and is not counted.
        count += u32::from(first.kind == RecordKind::Arrive && first.peer != first.node);
        event = before;
    }
    Some(count)
}

/// Returns the time that a reply spent on links between nodes before it reached its client, in µs.
fn reply_transit_us(trace: &Trace, returned: Time, request: RequestId) -> u64 {
    let records = trace.records();
    let until = records.partition_point(|record| record.at() <= returned);
    let mut now = records[..until].iter().rev().take_while(|record| record.at() == returned);
    let took = now.find_map(|record| {
        let RecordDetail::Return { request: own, takes, .. } = record.detail() else { return None };
        (own == request).then_some(takes.0)
    });
    took.unwrap_or(0)
}

/// Returns the last event up to number `events` in which a node acted, or `None` if there is none within
/// [`LOOKBACK_EVENTS`].
fn last_event_on_node(trace: &Trace, node: NodeId, events: u32) -> Option<u32> {
    let near = events.saturating_sub(LOOKBACK_EVENTS);
    (near + 1..=events).rev().find(|event| {
        trace.event(*event).first().is_some_and(|first| {
            first.node == node
                && !matches!(
                    first.kind,
                    RecordKind::Call
                        | RecordKind::Return
                        | RecordKind::Unheard
                        | RecordKind::Fault
                        | RecordKind::Vanish
                )
        })
    })
}
