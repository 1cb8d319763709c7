//! The JSON format of manual actions, each of which affects one message or one node.

use super::form::*;
use super::operation::Operation;
use crate::model::{Span, Time};
use crate::scenario::{DURATION_MAX, UNTIL_MAX};
use crate::sim::{Intervention, MessageName, NTH_MAX, Which};
use serde_json::Value;

const LATER: Length = Length(Span(0), DURATION_MAX);
const TIMER: Listed = Listed(|spec| spec.timers.iter().map(|timer| timer.name).collect());
const NUMBER: Whole<u32> = Whole(1, u32::MAX);

variants! {
    /// A manual action on a single message or node.
    pub(in crate::scenario) struct Hand: Intervention as "by_hand", |run|
    [Intervention::Drop { message: drop, at }] said text!("a message is dropped manually") => {
        /// Drops this message.
        drop: Message;
        /// The time at which the message is dropped.
        at: MOMENT;
    }
    [Intervention::Deliver { message: deliver, at }] said text!("a message is delivered manually") => {
        /// Delivers this message at the given time.
        deliver: Message;
        /// The delivery time.
        at: MOMENT;
    }
    [Intervention::Hold { message: hold, at, until }] said text!("a message is held manually") => {
        /// Holds this message in transit.
        hold: Message;
        /// The time from which the message is held.
        at: MOMENT;
        /// The time at which the message is released. By default, it is never released.
        until(at: Time): Moment(at, UNTIL_MAX).optional();
    }
    [Intervention::Delay { message: delay, by }] said text!("a message is delayed manually") => {
        /// Delays this message.
        delay: Message;
        /// The additional delay.
        by: LATER;
    }
    [Intervention::Duplicate { message: duplicate, by }] said text!("a message is duplicated manually") => {
        /// Delivers this message twice.
        duplicate: Message;
        /// The time between the two deliveries.
        by: LATER;
    }
    [Intervention::Timeout { node: timeout, timer, at }] said text!("a timer is fired manually") => {
        /// Fires a timer on this node.
        timeout: Node;
        /// The timer's name, as shown in the trace.
        timer: TIMER;
        /// The time at which the timer fires.
        at: MOMENT;
    }
    [Intervention::PutOff { node: put_off, timer, by, at }] said text!("a timer is postponed manually") => {
        /// Postpones a timer on this node.
        put_off: Node;
        /// The timer's name, as shown in the trace.
        timer: TIMER;
        /// How long to postpone the timer.
        by: LATER;
        /// Any time at which the timer is running.
        at: MOMENT;
    }
    [Intervention::Propose { node: propose, op, at }] said text!("a request is sent manually") => {
        /// Sends a client request to this node.
        propose: Node;
        ..op: Operation;
        /// The time of the request.
        at: MOMENT;
    }
}

object! {
    /// The name of a message.
    struct Named: MessageName, |fields, run|
    [MessageName { from, to, kind, nth, copy }] => {
        /// The sender.
        from: Node;
        /// The receiver.
        to: Node, wrong if to == from => words!("a node other than `from`");
        /// The message type, as shown in the trace.
        kind: MessageKind;
        /// The sequence number among messages of this type between the two nodes, as shown in the trace (for
        /// example, `#3`).
        nth: Whole(1, NTH_MAX).or(1);
        /// Whether this is the second copy of a duplicated message, or a reply to such a copy. Copies are
        /// numbered separately and appear in the trace as, for example, `#3 copy`.
        copy: Flag.or(false);
    }
}

forms! {
    /// A message between two nodes. Older scenario files identify a message by its sequence number in the run
    /// instead.
    struct Message: Which as "message" {
        read(place, run) => match place.value() {
            Some(Value::Number(_)) => NUMBER.read(place, run).map(Which::Numbered),
            _ => Named.read(place, run).map(Which::Named),
        };
        write(which, run) => match which {
            Which::Numbered(number) => NUMBER.write(number, run),
            Which::Named(name) => Named.write(name, run),
        };
        schema(run) => schema::either([Named.schema(run), NUMBER.schema(run)]);
    }

    /// A kind of message of the protocol.
    pub(in crate::scenario) struct MessageKind: u8 {
        read(place, run) => {
            let (kinds, names): (Vec<u8>, Vec<&str>) = run.spec().message_kinds().unzip();
            Ok(kinds[place.choice(&names)?])
        };
        write(kind, run) => run.spec().messages.get(usize::from(*kind)).map_or("?", |message| message.name).into();
        schema(run) => schema::own_names(&crate::scenario::beside::kinds_of(&[run.entry]));
    }
}

/// Returns the phrase for a kind of manual action, or for any kind if `name` is `None`.
pub(in crate::scenario) fn said(name: Option<&str>) -> Words {
    Words::from(name.and_then(Hand::said).unwrap_or(text!("a manual action is performed")))
}
