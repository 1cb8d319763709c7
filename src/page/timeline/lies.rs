//! Describes the lies (falsified messages) of Byzantine nodes and marks them on the timeline. This module is loaded
//! lazily.

use crate::host::Host;
use crate::words::{self, localize, round_name};
use quorate::draw::round;
use quorate::model::{Forgery, Lang, Lie, Spec, Time};
use quorate::session::{Session, TopologyEdit};
use quorate::view::Lanes;
use yew::prelude::*;

/// Describes a Byzantine node's lie in one sentence.
pub(crate) fn describe_lie(host: &Host, lie: Lie, spec: &Spec, lang: Lang) -> String {
    let Lie::Message { from, to, kind, nth, how } = lie else {
        return localize(words::LIE_ANSWERS, lang, &[("node", &host.node_name(lie.teller()))]);
    };
    let text = match how {
        Forgery::Later => words::LIE_LATER,
        Forgery::Earlier => words::LIE_EARLIER,
        Forgery::Value | _ => words::LIE_VALUE,
    };
    let message = host.apply_names(&format!("{from} → {to} {kind} #{nth}"));
    localize(text, lang, &[("message", &message), ("round", round_name(spec).get(lang))])
}

/// Returns the time at which a Byzantine node first sends the falsified message `lie` in the displayed run.
pub(crate) fn first_sent_at(session: &Session, lie: Lie) -> Option<Time> {
    session.run().trace().lies().iter().find(|(told, _)| *told == lie).map(|(_, at)| *at)
}

/// Removes a Byzantine node's lie (a falsified message) from the scenario.
pub(crate) fn remove_lie(host: &Host, lie: Lie) {
    host.perform(TopologyEdit::Retract(lie));
}

/// Renders a timeline marker for each falsified message on its Byzantine sender's lane. If `line` is given, only
/// those that the user added are shown, at that y coordinate.
pub(super) fn render_markers(host: &Host, lanes: &Lanes, line: Option<f64>, lang: Lang) -> Html {
    let told = host.read(|session| {
        let is_shown = |(lie, at): &&(Lie, Time)| {
            lanes.shows(at.0 as f64) && (line.is_none() || !session.origin().lies.contains(lie))
        };
        let shown = session.run().trace().lies().iter().filter(is_shown);
        shown
            .map(|&(lie, at)| (lie, at, describe_lie(host, lie, session.run().spec(), lang)))
            .collect::<Vec<_>>()
    });
    let pin = |(lie, at, name): (Lie, Time, String)| {
        let onkeydown = host.callback(move |host, event: KeyboardEvent| {
            if ["Delete", "Backspace"].contains(&event.key().as_str()) {
                event.stop_propagation();
                remove_lie(host, lie);
            }
        });
        let place = format!(
            "translate({} {})",
            round(lanes.x(at)),
            round(line.unwrap_or_else(|| lanes.y(lie.teller())))
        );
        html! {
            <g class="pic-pin lie" role="img" tabindex="0" aria-label={name.clone()} transform={place} {onkeydown}>
                <title>{ name }</title>
                <rect x="-12" y="-12" width="24" height="24" />
                <path d="M-7 6 0-7 7 6Z" />
            </g>
        }
    };
    told.into_iter().map(pin).collect()
}
