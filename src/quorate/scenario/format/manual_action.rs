//! The JSON format of manual actions, each of which affects one message or one node.

use super::form::*;
use super::operation::OperationForm;
use crate::model::{Span, Time};
use crate::scenario::{DURATION_MAX, FAULT_END_MAX};
use crate::sim::{ManualAction, MessageName, MessageSelector, NTH_MAX};

const DELAY_FORM: DurationForm = DurationForm(Span(0), DURATION_MAX);
const TIMER_NAME_FORM: SpecItemNameForm =
    SpecItemNameForm(|spec| spec.timers.iter().map(|timer| timer.name).collect());
const MESSAGE_NUMBER_FORM: IntegerForm<u32> = IntegerForm(1, u32::MAX);

variants! {
    /// A manual action on a single message or node.
    pub(in crate::scenario) struct ManualActionForm: ManualAction as "by_hand", |run|
    [ManualAction::Drop { message: drop, at }] said text!("a message is dropped manually") => {
        /// Drops this message.
        drop: MessageSelectorForm;
        /// The time at which the message is dropped.
        at: TIME_FORM;
    }
    [ManualAction::Deliver { message: deliver, at }] said text!("a message is delivered manually") => {
        /// Delivers this message at the given time.
        deliver: MessageSelectorForm;
        /// The delivery time.
        at: TIME_FORM;
    }
    [ManualAction::Hold { message: hold, at, until }] said text!("a message is held manually") => {
        /// Holds this message in transit.
        hold: MessageSelectorForm;
        /// The time from which the message is held.
        at: TIME_FORM;
        /// The time at which the message is released. By default, it is never released.
        until(at: Time): TimeForm(at, FAULT_END_MAX).optional();
    }
    [ManualAction::Delay { message: delay, by }] said text!("a message is delayed manually") => {
        /// Delays this message.
        delay: MessageSelectorForm;
        /// The additional delay.
        by: DELAY_FORM;
    }
    [ManualAction::Duplicate { message: duplicate, by }] said text!("a message is duplicated manually") => {
        /// Delivers this message twice.
        duplicate: MessageSelectorForm;
        /// The time between the two deliveries.
        by: DELAY_FORM;
    }
    [ManualAction::Timeout { node: timeout, timer, at }] said text!("a timer is fired manually") => {
        /// Fires a timer on this node.
        timeout: NodeForm;
        /// The timer's name, as shown in the trace.
        timer: TIMER_NAME_FORM;
        /// The time at which the timer fires.
        at: TIME_FORM;
    }
    [ManualAction::PutOff { node: put_off, timer, by, at }] said text!("a timer is postponed manually") => {
        /// Postpones a timer on this node.
        put_off: NodeForm;
        /// The timer's name, as shown in the trace.
        timer: TIMER_NAME_FORM;
        /// How long to postpone the timer.
        by: DELAY_FORM;
        /// Any time at which the timer is running.
        at: TIME_FORM;
    }
    [ManualAction::Propose { node: propose, op, at }] said text!("a request is sent manually") => {
        /// Sends a client request to this node.
        propose: NodeForm;
        ..op: OperationForm;
        /// The time of the request.
        at: TIME_FORM;
    }
}

object! {
    /// The name of a message.
    struct MessageNameForm: MessageName, |fields, run|
    [MessageName { from, to, kind, nth, copy }] => {
        /// The sender.
        from: NodeForm;
        /// The receiver.
        to: NodeForm, wrong if to == from => words!("a node other than `from`");
        /// The message type, as shown in the trace.
        kind: MessageKindForm;
        /// The sequence number among messages of this type between the two nodes, as shown in the trace (for
        /// example, `#3`).
        nth: IntegerForm(1, NTH_MAX).or(1);
        /// Whether this is the second copy of a duplicated message, or a reply to such a copy. Copies are
        /// numbered separately and appear in the trace as, for example, `#3 copy`.
        copy: BoolForm.or(false);
    }
}

forms! {
    /// A message between two nodes. Older scenario files identify a message by its sequence number in the run
    /// instead.
    struct MessageSelectorForm: MessageSelector as "message" {
        read(place, run) => match place.as_number() {
            Some(_) => MESSAGE_NUMBER_FORM.read(place, run).map(MessageSelector::Numbered),
            None => MessageNameForm.read(place, run).map(MessageSelector::Named),
        };
        write(which, run) => match which {
            MessageSelector::Numbered(number) => MESSAGE_NUMBER_FORM.write(number, run),
            MessageSelector::Named(name) => MessageNameForm.write(name, run),
        };
        schema(run) => schema::one_of([MessageNameForm.schema(run), MESSAGE_NUMBER_FORM.schema(run)]);
    }

    /// A kind of message of the protocol.
    pub(in crate::scenario) struct MessageKindForm: u8 {
        read(place, run) => {
            let (kinds, names): (Vec<u8>, Vec<&str>) = run.spec().message_kinds().unzip();
            Ok(kinds[place.read_choice(&names)?])
        };
        write(kind, run) => run.spec().messages.get(usize::from(*kind)).map_or("?", |message| message.name).into();
        schema(run) => schema::protocol_specific_enum(&crate::scenario::side_by_side::distinct_message_kinds(&[run.entry]));
    }
}

/// Returns the phrase for a kind of manual action, or for any kind if `name` is `None`.
pub(in crate::scenario) fn describe_kind(name: Option<&str>) -> LocalizedText {
    LocalizedText::from(
        name.and_then(ManualActionForm::said).unwrap_or(text!("a manual action is performed")),
    )
}
