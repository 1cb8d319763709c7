//! Describes the manual actions of the displayed run and finds what each of them affects.

use crate::host::Host;
use crate::host::sliced::Work;
use crate::words::{self, say};
use quorate::model::{Lang, Span, Spec, Text, Time};
use quorate::scenario::Scenario;
use quorate::session::Session;
use quorate::sim::{Intervention, Which};
use quorate::view::names;
use std::rc::Rc;

/// The number of trace records to search for messages before checking whether the task should yield to the browser.
const SEARCHED: usize = 2_000;

/// Starts a time-sliced task that resolves numbered messages to names and finds when each manual action takes
/// effect, if at all. Returns `None` if there are no manual actions.
pub(crate) fn hits(session: &Session) -> Option<Work<(Scenario, Vec<Option<Time>>)>> {
    let scenario = Some(Rc::clone(session.focused().scenario())).filter(|it| !it.interventions.is_empty())?;
    let mut journeys = scenario.journeys(session.run().trace());
    Some(Box::new(move |session| {
        let trace = session.run().trace();
        let is_done = journeys.follow(trace, scenario.spec(), SEARCHED);
        is_done.then(|| (scenario.with_names(trace), scenario.hits_of(trace, &journeys)))
    }))
}

/// Describes a manual action in one sentence.
pub(crate) fn hand_text(host: &Host, hand: &Intervention, spec: &Spec, lang: Lang) -> String {
    let at = |at: Time| words::moment(at);
    let by = |by: Span| words::span(by.0);
    let touched = |text: Text, message: Which, name: &str, value: String| {
        say(text, lang, &[("message", &host.named(&names::touched(spec, message, lang))), (name, &value)])
    };
    match *hand {
        Intervention::Drop { message, at: when } => touched(words::HAND_DROP, message, "at", at(when)),
        Intervention::Deliver { message, at: when } => touched(words::HAND_DELIVER, message, "at", at(when)),
        Intervention::Hold { message, at: from, until: None } => {
            touched(words::HAND_HOLD, message, "at", at(from))
        }
        Intervention::Hold { message, at: from, until: Some(until) } => say(
            words::HAND_HOLD_UNTIL,
            lang,
            &[
                ("message", &host.named(&names::touched(spec, message, lang))),
                ("at", &at(from)),
                ("until", &at(until)),
            ],
        ),
        Intervention::Delay { message, by: length } => touched(words::HAND_DELAY, message, "by", by(length)),
        Intervention::Duplicate { message, by: length } => {
            touched(words::HAND_DUPLICATE, message, "by", by(length))
        }
        Intervention::Timeout { node, timer, at: when } => {
            let timer = spec.timers.get(usize::from(timer)).map_or("?", |word| word.label.get(lang));
            say(words::HAND_TIMEOUT, lang, &[("node", &host.name(node)), ("timer", timer), ("at", &at(when))])
        }
        Intervention::PutOff { node, timer, by: length, at: when } => {
            let timer = spec.timers.get(usize::from(timer)).map_or("?", |word| word.label.get(lang));
            let values =
                [("node", &*host.name(node)), ("timer", timer), ("by", &by(length)), ("at", &at(when))];
            say(words::HAND_PUT_OFF, lang, &values)
        }
        Intervention::Propose { node, op, at: when } => say(
            words::HAND_PROPOSE,
            lang,
            &[("node", &host.name(node)), ("op", &op.to_string()), ("at", &at(when))],
        ),
    }
}
