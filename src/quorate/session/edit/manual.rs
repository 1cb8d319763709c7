//! Edits to a scenario's manual actions on messages, timers and clients.

use super::{remove_and_report_change, set_and_report_change};
use crate::model::{Key, NodeId, Op, Span, Time, Value};
use crate::scenario::{MANUAL_ACTIONS_MAX, Scenario};
use crate::session::changes::EditScope;
use crate::session::{Applied, GestureId, Rejected, Session, bounds};
use crate::sim::{InFlightMessage, ManualAction, MessageName};
use std::collections::BTreeSet;

/// An edit to the manual actions.
#[derive(Clone, Copy, Debug)]
pub enum ManualEdit {
    /// Applies a manual action to a message at the playhead.
    Touch(MessageName, MessageAction),
    /// Sends a client read to a node at the playhead.
    Read(NodeId, Key),
    /// Sends a client write to a node at the playhead. With `None`, it writes the next unused value.
    Write(NodeId, Key, Option<Value>),
    /// Fires a node's timer, identified by its code, at the playhead.
    Timeout(NodeId, u8),
    /// Postpones a node's timer, identified by its code, by the given duration.
    PutOff(NodeId, u8, Span),
    /// Adds a manual action that has its own time.
    Add(ManualAction),
    /// Moves a manual action along the timeline. For a delay, duplicate or hold, its end moves. A drop moves to the
    /// nearest message of the same type on the same link.
    Move {
        /// The index of the manual action.
        place: usize,
        /// The manual action as it was when the move began.
        hand: ManualAction,
        /// The offset in µs. A negative offset moves the action earlier.
        by: i64,
        /// Whether a manual message drop moves to the next matching message in the direction of `by`, regardless of
        /// the distance.
        is_step: bool,
    },
    /// Removes the manual action at this index.
    Remove(usize),
}

/// A manual action on a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageAction {
    /// The message is lost.
    Drop,
    /// The message arrives now.
    Deliver,
    /// The message is held until it is released.
    Hold,
    /// Releases a message that was held, so that it can be delivered.
    Release,
    /// Delays the message by this additional time.
    Delay(Span),
    /// Delivers a duplicate of the message this long after the original.
    Duplicate(Span),
}

impl MessageAction {
    /// The default for the additional delay of a message, and for the delay of its copy.
    pub const BY: Span = Span::ms(50);
}

impl Session {
    pub(super) fn edit_manual_actions(
        &mut self,
        edit: ManualEdit,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        let mut add_at_playhead = |action: &dyn Fn(&Scenario, Time) -> ManualAction| {
            self.edit_focused_side(EditScope::FromPlayhead, gesture, &|scenario, now| {
                let action = action(scenario, now.at);
                add_manual_action(scenario, &action)
            })
        };
        match edit {
            ManualEdit::Read(node, key) => {
                add_at_playhead(&|_, at| ManualAction::Propose { node, op: Op::Read { key }, at })
            }
            ManualEdit::Write(node, key, value) => add_at_playhead(&|scenario, at| {
                let value = value.unwrap_or_else(|| fresh_value(scenario));
                ManualAction::Propose { node, op: Op::Write { key, value }, at }
            }),
            ManualEdit::Timeout(node, timer) => {
                add_at_playhead(&|_, at| ManualAction::Timeout { node, timer, at })
            }
            ManualEdit::PutOff(node, timer, by) => {
                add_at_playhead(&|_, at| ManualAction::PutOff { node, timer, by, at })
            }
            ManualEdit::Touch(name, what) => {
                // If the message has already arrived, the edit is a what-if instead of a live action.
                let is_past = self.are_actions_live()
                    && self.frame().flights.iter().all(|flight| flight.name() != name);
                let scope = if is_past { EditScope::WholeRun } else { EditScope::FromPlayhead };
                self.edit_focused_side(scope, gesture, &|scenario, now| {
                    apply_message_action(scenario, name, what, now.at)
                })
            }
            ManualEdit::Add(action) => {
                self.edit_focused_side(EditScope::WholeRun, gesture, &|scenario, _| {
                    add_manual_action(scenario, &action)
                })
            }
            ManualEdit::Move { place, hand, by, is_step } => {
                self.shift_manual_action(place, &hand, by, is_step, gesture)
            }
            ManualEdit::Remove(index) => {
                self.edit_focused_side(EditScope::WholeRun, gesture, &|scenario, _| {
                    remove_and_report_change(&mut scenario.manual_actions, index)
                })
            }
        }
    }
}

/// Returns the in-flight messages from `node` that share the latest send time.
pub(in crate::session) fn last_sent_messages(
    flights: &[InFlightMessage],
    node: NodeId,
) -> impl Iterator<Item = MessageName> {
    let own = flights.iter().filter(move |flight| flight.from == node);
    let last = own.clone().map(|flight| flight.sent).max();
    own.filter(move |flight| Some(flight.sent) == last).map(InFlightMessage::name)
}

pub(super) fn apply_message_action(
    scenario: &mut Scenario,
    name: MessageName,
    what: MessageAction,
    at: Time,
) -> bool {
    let message = name.into();
    let action = match what {
        MessageAction::Drop => ManualAction::Drop { message, at },
        MessageAction::Deliver => ManualAction::Deliver { message, at },
        MessageAction::Hold => ManualAction::Hold { message, at, until: None },
        MessageAction::Delay(by) => ManualAction::Delay { message, by },
        MessageAction::Duplicate(by) => ManualAction::Duplicate { message, by },
        MessageAction::Release => {
            let held = scenario.manual_actions.iter_mut().rev().find_map(|action| {
                let ManualAction::Hold { message: held, at: from, until } = action else { return None };
                let is_held = *held == message && *from <= at && until.is_none_or(|until| until > at);
                is_held.then_some(until)
            });
            return held.is_some_and(|until| set_and_report_change(until, Some(at)));
        }
    };
    add_manual_action(scenario, &action)
}

pub(in crate::session) fn add_manual_action(scenario: &mut Scenario, action: &ManualAction) -> bool {
    let Some(action) = bounds::clamp_manual_action(action, scenario.instances(), scenario.spec()) else {
        return false;
    };
    let has_room = scenario.manual_actions.len() < MANUAL_ACTIONS_MAX;
    if has_room {
        scenario.manual_actions.push(action);
    }
    has_room
}

/// Returns a value that no client or earlier manual request writes. It counts down from `z`, and then up from `aa`.
///
/// Of every `clients + 1` consecutive values, each client uses one, and the last is reserved for manual requests.
fn fresh_value(scenario: &Scenario) -> Value {
    let written =
        |action: &ManualAction| if let ManualAction::Propose { op, .. } = action { op.value() } else { None };
    let used: BTreeSet<Value> = scenario.manual_actions.iter().filter_map(written).collect();
    let clients = scenario.clients.len() as u32;
    if scenario.consecutive_values {
        // Continue after the clients' values if they have request limits. Otherwise, start at “zaa”, which clients
        // do not reach in the sandbox.
        let requests = scenario.clients.iter().try_fold(0, |most: u32, client| Some(most.max(client.limit?)));
        let first = requests
            .and_then(|requests| requests.checked_mul(clients))
            .map(Value)
            .or(Value::parse("zaa"))
            .unwrap_or_default();
        return (first.0..=u32::MAX).map(Value).find(|value| !used.contains(value)).unwrap_or_default();
    }
    let values = (0..26).rev().chain(26..=u32::MAX).filter(|value| value % (clients + 1) == clients);
    let mut free = values.map(Value).filter(|value| !used.contains(value));
    free.next().unwrap_or_default()
}
