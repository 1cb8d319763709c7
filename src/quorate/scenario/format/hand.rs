//! Interventions in documents: what was done by hand to one message or one node.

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
    /// An intervention on a single message or node.
    pub(in crate::scenario) struct Hand: Intervention as "by_hand", |run|
    [Intervention::Drop { message: drop, at }] said text!("a message is dropped by hand") => {
        /// The message is lost.
        drop: Message;
        /// The time when it is lost.
        at: MOMENT;
    }
    [Intervention::Deliver { message: deliver, at }] said text!("a message is delivered by hand") => {
        /// The message arrives at a chosen time.
        deliver: Message;
        /// The time when it arrives.
        at: MOMENT;
    }
    [Intervention::Hold { message: hold, at, until }] said text!("a message is held by hand") => {
        /// The message stands still.
        hold: Message;
        /// The time when it stops.
        at: MOMENT;
        /// The time when it continues; by default never.
        until(at: Time): Moment(at, UNTIL_MAX).optional();
    }
    [Intervention::Delay { message: delay, by }] said text!("a message is delayed by hand") => {
        /// The message takes longer.
        delay: Message;
        /// The additional delay.
        by: LATER;
    }
    [Intervention::Duplicate { message: duplicate, by }] said text!("a message is doubled by hand") => {
        /// The message arrives twice.
        duplicate: Message;
        /// The time between the two arrivals.
        by: LATER;
    }
    [Intervention::Timeout { node: timeout, timer, at }] said text!("a timer runs out by hand") => {
        /// A timer of this node runs out.
        timeout: Node;
        /// The timer, by its name in the trace.
        timer: TIMER;
        /// The time when it runs out.
        at: MOMENT;
    }
    [Intervention::PutOff { node: put_off, timer, by, at }] said text!("a timer is put off by hand") => {
        /// A timer of this node runs out later.
        put_off: Node;
        /// The timer, by its name in the trace.
        timer: TIMER;
        /// The additional time.
        by: LATER;
        /// A time when the timer is running.
        at: MOMENT;
    }
    [Intervention::Propose { node: propose, op, at }] said text!("something is proposed by hand") => {
        /// This node is asked to carry out an operation.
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
        to: Node, wrong if to == from => words!("another node than `from`");
        /// The message, by its name in the trace.
        kind: MessageKind;
        /// Its number among the messages of this kind between the two nodes, as in the trace: `#3`.
        nth: Whole(1, NTH_MAX).or(1);
        /// Whether it is the second copy of a message that arrives twice, or an answer to such a copy. These are
        /// counted separately, as in the trace: `#3 copy`.
        copy: Flag.or(false);
    }
}

forms! {
    /// A message between two nodes. Older documents have its number in the run instead of its name.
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
    struct MessageKind: u8 {
        read(place, run) => {
            let (kinds, names): (Vec<u8>, Vec<&str>) = run.spec().message_kinds().unzip();
            Ok(kinds[place.choice(&names)?])
        };
        write(kind, run) => run.spec().messages.get(usize::from(*kind)).map_or("?", |message| message.name).into();
        schema(run) => schema::own_names(&crate::scenario::beside::kinds_of(&[run.entry]));
    }
}

/// An intervention's kind, as it stands in a sentence; `None`: any kind.
pub(in crate::scenario) fn said(name: Option<&str>) -> Words {
    Words::from(name.and_then(Hand::said).unwrap_or(text!("something is done by hand")))
}
