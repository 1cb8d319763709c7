//! Describes the manual actions of the displayed run and finds what each of them affects.

use crate::host::Host;
use crate::host::sliced::IncrementalTask;
use crate::words::{self, localize};
use quorate::model::{Lang, Span, Spec, Text, Time};
use quorate::scenario::Scenario;
use quorate::session::Session;
use quorate::sim::{ManualAction, MessageSelector};
use quorate::view::names;
use std::rc::Rc;

/// The number of trace records to search for messages before checking whether the task should yield to the browser.
const TRACE_RECORDS_PER_TIME_SLICE: usize = 2_000;

/// Starts a time-sliced task that resolves numbered messages to names and finds when each manual action takes
/// effect, if at all. Returns `None` if there are no manual actions.
pub(crate) fn resolve_action_targets(
    session: &Session,
) -> Option<IncrementalTask<(Scenario, Vec<Option<Time>>)>> {
    let scenario =
        Some(Rc::clone(session.focused().scenario())).filter(|it| !it.manual_actions.is_empty())?;
    let mut journeys = scenario.start_message_search(session.run().trace());
    Some(Box::new(move |session| {
        let trace = session.run().trace();
        let is_done = journeys.follow(trace, scenario.spec(), TRACE_RECORDS_PER_TIME_SLICE);
        is_done.then(|| (scenario.with_names(trace), scenario.manual_action_times(trace, &journeys)))
    }))
}

/// Describes a manual action in one sentence.
pub(crate) fn describe_manual_action(host: &Host, action: &ManualAction, spec: &Spec, lang: Lang) -> String {
    let at = |at: Time| words::format_time(at);
    let by = |by: Span| words::format_span(by.0);
    let message_name = |message: MessageSelector| host.apply_names(&names::message_id(spec, message, lang));
    let timer_name = |timer: u8| spec.timers.get(usize::from(timer)).map_or("?", |word| word.label.get(lang));
    let touched = |text: Text, message: MessageSelector, name: &str, value: String| {
        localize(text, lang, &[("message", &message_name(message)), (name, &value)])
    };
    match *action {
        ManualAction::Drop { message, at: when } => touched(words::HAND_DROP, message, "at", at(when)),
        ManualAction::Deliver { message, at: when } => touched(words::HAND_DELIVER, message, "at", at(when)),
        ManualAction::Hold { message, at: from, until: None } => {
            touched(words::HAND_HOLD, message, "at", at(from))
        }
        ManualAction::Hold { message, at: from, until: Some(until) } => localize(
            words::HAND_HOLD_UNTIL,
            lang,
            &[("message", &message_name(message)), ("at", &at(from)), ("until", &at(until))],
        ),
        ManualAction::Delay { message, by: length } => touched(words::HAND_DELAY, message, "by", by(length)),
        ManualAction::Duplicate { message, by: length } => {
            touched(words::HAND_DUPLICATE, message, "by", by(length))
        }
        ManualAction::Timeout { node, timer, at: when } => {
            let timer = timer_name(timer);
            localize(
                words::HAND_TIMEOUT,
                lang,
                &[("node", &host.node_name(node)), ("timer", timer), ("at", &at(when))],
            )
        }
        ManualAction::PutOff { node, timer, by: length, at: when } => {
            let timer = timer_name(timer);
            let values =
                [("node", &*host.node_name(node)), ("timer", timer), ("by", &by(length)), ("at", &at(when))];
            localize(words::HAND_PUT_OFF, lang, &values)
        }
        ManualAction::Propose { node, op, at: when } => {
            let op = if super::is_next_write(action) {
                text!("the next write").get(lang).to_owned()
            } else {
                op.to_string()
            };
            localize(
                words::HAND_PROPOSE,
                lang,
                &[("node", &host.node_name(node)), ("op", &op), ("at", &at(when))],
            )
        }
    }
}
