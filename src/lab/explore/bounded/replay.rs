//! Translates a path into events with message names, so that the simulator can replay it.

use super::action::{ExploredEventKind, unpack_action};
use super::{BoundedSystem, REQUEST_COUNT_INDEX};
use crate::explore::choice::ExploredEvent;
use crate::explore::system::Action;
use crate::model::{NodeId, Op};
use crate::sim::MessageName;
use std::collections::BTreeMap;

/// A message that was sent along a path found by the model checker.
struct MessageOnPath {
    from: NodeId,
    to: NodeId,
    kind: u8,
    /// Whether the message was sent in response to a duplicate.
    responds_to_duplicate: bool,
    /// The number of times that the message was duplicated, minus the number of times that it was lost.
    net_extra_copies: i32,
}

/// A message in flight.
#[derive(Clone, Copy)]
struct UndeliveredMessage {
    /// The message's index among all messages sent.
    sent_index: usize,
    /// The ID of the message's contents in the pool of interned messages.
    message_id: u32,
    /// Whether the message is a duplicate or was sent in response to one.
    is_duplicate: bool,
}

impl BoundedSystem {
    /// Converts a path from the initial state into events with message names. Returns `None` if the path is impossible.
    pub(super) fn path_to_events(&mut self, actions: &[Action]) -> Option<Vec<ExploredEvent>> {
        let (mut now, first) = self.initial_state()?;
        let (mut sent, mut in_flight) = (Vec::new(), Vec::new());
        self.record_sent(&first, false, &mut sent, &mut in_flight);
        let mut steps: Vec<(ExploredEventKind, NodeId, usize, Op)> = Vec::new();
        for action in actions {
            let (kind, node, which) = unpack_action(*action);
            if !self.enabled_events(&now).contains(&(kind, node, which)) {
                return None;
            }
            // The timer, or the index of the message among all messages sent.
            let (mut subject, mut from_duplicate) = (which as usize, false);
            if let ExploredEventKind::Deliver | ExploredEventKind::Lose | ExploredEventKind::Duplicate = kind
            {
                let place = in_flight.iter().position(|message| message.message_id == which)?;
                let message = in_flight[place];
                subject = message.sent_index;
                match kind {
                    ExploredEventKind::Duplicate => {
                        in_flight.insert(place + 1, UndeliveredMessage { is_duplicate: true, ..message })
                    }
                    // If one of two copies was lost, the message counts as never duplicated. So the
                    // second copy is removed.
                    ExploredEventKind::Lose => {
                        let last = in_flight.iter().rposition(|other| other.sent_index == subject)?;
                        in_flight.remove(last);
                    }
                    ExploredEventKind::Deliver
                    | ExploredEventKind::Timeout
                    | ExploredEventKind::Request
                    | ExploredEventKind::Crash
                    | ExploredEventKind::Restart => {
                        from_duplicate = in_flight.remove(place).is_duplicate;
                    }
                }
                sent[subject].net_extra_copies += i32::from(kind == ExploredEventKind::Duplicate)
                    - i32::from(kind == ExploredEventKind::Lose);
            }
            let op = self
                .client_commands
                .get(usize::from(now.event_counts[REQUEST_COUNT_INDEX]))
                .map_or(Op::Noop, |asked| asked.op);
            steps.push((kind, NodeId::at(node), subject, op));
            let (next, outcome) = self.apply_event(&now, kind, node, which)?;
            self.record_sent(&outcome.sent_message_ids, from_duplicate, &mut sent, &mut in_flight);
            now = next;
        }
        let names = message_names(&sent);
        let choice = |(kind, node, subject, op)| match kind {
            ExploredEventKind::Deliver => ExploredEvent::Deliver { message: names[subject] },
            ExploredEventKind::Lose => ExploredEvent::Lose { message: names[subject] },
            ExploredEventKind::Duplicate => ExploredEvent::Duplicate { message: names[subject] },
            ExploredEventKind::Timeout => ExploredEvent::Timeout { node, timer: subject as u8 },
            ExploredEventKind::Crash => ExploredEvent::Crash { node },
            ExploredEventKind::Restart => ExploredEvent::Restart { node },
            ExploredEventKind::Request => ExploredEvent::Request { node, op },
        };
        Some(steps.into_iter().map(choice).collect())
    }

    fn record_sent(
        &self,
        messages: &[u32],
        responds_to_duplicate: bool,
        sent: &mut Vec<MessageOnPath>,
        in_flight: &mut Vec<UndeliveredMessage>,
    ) {
        for message_id in messages.iter().copied() {
            let (from, to, brief) = self.protocol.envelope(message_id);
            in_flight.push(UndeliveredMessage {
                sent_index: sent.len(),
                message_id,
                is_duplicate: responds_to_duplicate,
            });
            let kind = self.spec().message_kind(brief.code);
            sent.push(MessageOnPath { from, to, kind, responds_to_duplicate, net_extra_copies: 0 });
        }
    }
}

/// Returns the names that the simulator would give to these messages. A duplicate is numbered when its original is
/// sent.
fn message_names(sent: &[MessageOnPath]) -> Vec<MessageName> {
    let mut counts: BTreeMap<(NodeId, NodeId, u8, bool), u32> = BTreeMap::new();
    let name = |message: &MessageOnPath| {
        let MessageOnPath { from, to, kind, responds_to_duplicate: copy, net_extra_copies } = *message;
        let mut next = |copy| {
            let nth = counts.entry((from, to, kind, copy)).or_default();
            *nth += 1;
            *nth
        };
        let nth = next(copy);
        if net_extra_copies > 0 {
            next(true);
        }
        MessageName { from, to, kind, nth, copy }
    };
    sent.iter().map(name).collect()
}
