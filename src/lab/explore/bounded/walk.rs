//! Translates a path into events with message names, so that the simulator can replay it.

use super::action::{Kind, unpack};
use super::{Bounded, REQUESTS};
use crate::explore::choice::Choice;
use crate::explore::system::Action;
use crate::model::{NodeId, Op};
use crate::sim::MessageName;
use std::collections::BTreeMap;

/// A message that was sent along a path found by the model checker.
struct Sent {
    from: NodeId,
    to: NodeId,
    kind: u8,
    /// Whether the message was sent in response to a duplicate.
    echo: bool,
    /// The number of times that the message was duplicated, minus the number of times that it was lost.
    copies: i32,
}

/// A message in flight.
#[derive(Clone, Copy)]
struct Flying {
    /// The message's index among all messages sent.
    sent: usize,
    /// The ID of the message's contents in the pool of interned messages.
    which: u32,
    /// Whether the message is a duplicate or was sent in response to one.
    copy: bool,
}

impl Bounded {
    /// Converts a path from the initial state into events with message names. Returns `None` if the path is impossible.
    pub(super) fn choose(&mut self, actions: &[Action]) -> Option<Vec<Choice>> {
        let (mut now, first) = self.begin()?;
        let (mut sent, mut flying) = (Vec::new(), Vec::new());
        self.set_out(&first, false, &mut sent, &mut flying);
        let mut steps: Vec<(Kind, NodeId, usize, Op)> = Vec::new();
        for action in actions {
            let (kind, node, which) = unpack(*action);
            if !self.choices(&now).contains(&(kind, node, which)) {
                return None;
            }
            // The timer, or the index of the message among all messages sent.
            let (mut about, mut echo) = (which as usize, false);
            if let Kind::Deliver | Kind::Lose | Kind::Duplicate = kind {
                let place = flying.iter().position(|message| message.which == which)?;
                let message = flying[place];
                about = message.sent;
                match kind {
                    Kind::Duplicate => flying.insert(place + 1, Flying { copy: true, ..message }),
                    // If one of two copies was lost, the message counts as never duplicated. So the
                    // second copy is removed.
                    Kind::Lose => {
                        let last = flying.iter().rposition(|other| other.sent == about)?;
                        flying.remove(last);
                    }
                    Kind::Deliver | Kind::Timeout | Kind::Request | Kind::Crash | Kind::Restart => {
                        echo = flying.remove(place).copy;
                    }
                }
                sent[about].copies += i32::from(kind == Kind::Duplicate) - i32::from(kind == Kind::Lose);
            }
            let op = self.requested.get(usize::from(now.used[REQUESTS])).map_or(Op::Noop, |asked| asked.op);
            steps.push((kind, NodeId::at(node), about, op));
            let (next, outcome) = self.take(&now, kind, node, which)?;
            self.set_out(&outcome.sent, echo, &mut sent, &mut flying);
            now = next;
        }
        let names = names(&sent);
        let choice = |(kind, node, about, op)| match kind {
            Kind::Deliver => Choice::Deliver { message: names[about] },
            Kind::Lose => Choice::Lose { message: names[about] },
            Kind::Duplicate => Choice::Duplicate { message: names[about] },
            Kind::Timeout => Choice::Timeout { node, timer: about as u8 },
            Kind::Crash => Choice::Crash { node },
            Kind::Restart => Choice::Restart { node },
            Kind::Request => Choice::Request { node, op },
        };
        Some(steps.into_iter().map(choice).collect())
    }

    fn set_out(&self, messages: &[u32], echo: bool, sent: &mut Vec<Sent>, flying: &mut Vec<Flying>) {
        for which in messages.iter().copied() {
            let (from, to, brief) = self.replicas.envelope(which);
            flying.push(Flying { sent: sent.len(), which, copy: echo });
            let kind = self.spec().message_kind(brief.code);
            sent.push(Sent { from, to, kind, echo, copies: 0 });
        }
    }
}

/// Returns the names that the simulator would give to these messages. A duplicate is numbered when its original is
/// sent.
fn names(sent: &[Sent]) -> Vec<MessageName> {
    let mut counts: BTreeMap<(NodeId, NodeId, u8, bool), u32> = BTreeMap::new();
    let name = |message: &Sent| {
        let Sent { from, to, kind, echo: copy, copies } = *message;
        let mut next = |copy| {
            let nth = counts.entry((from, to, kind, copy)).or_default();
            *nth += 1;
            *nth
        };
        let nth = next(copy);
        if copies > 0 {
            next(true);
        }
        MessageName { from, to, kind, nth, copy }
    };
    sent.iter().map(name).collect()
}
