//! Lists the messages in flight, because a screen reader cannot read the canvas.

use super::{epoch_colour_class, format_arg};
use crate::controls::{ScrollAxis, Toggle, use_virtual_list};
use crate::host::PanelProps;
use crate::words::{self, localize};
use quorate::model::{Arg, MessageTone, Spec, Time};
use quorate::scenario::DURATION_MAX;
use quorate::session::{ManualEdit, MessageAction, Playback, Selection};
use quorate::sim::InFlightMessage;
use quorate::view::names;
use yew::prelude::*;

const CELLS_PER_ROW: usize = 5;

#[component]
pub(crate) fn MessagesTab(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let hides_routine = use_state(|| false);
    let (spec, at, flights, selected) = host.read(|session| {
        let frame = session.frame();
        (session.run().spec(), frame.at, frame.flights.clone(), session.selection())
    });
    let routine = |flight: &&InFlightMessage| {
        let word = spec.messages.get(usize::from(flight.brief.code));
        *hides_routine
            && word.is_some_and(|word| word.tone == MessageTone::Routine)
            && selected != Selection::Message(flight.name())
    };
    let all = flights.len();
    let listed: Vec<&InFlightMessage> = flights.iter().filter(|flight| !routine(flight)).collect();
    let is_chosen = |flight: &InFlightMessage| selected == Selection::Message(flight.name());
    let list = use_virtual_list(ScrollAxis::Vertical, listed.len(), CELLS_PER_ROW, None);
    let (chosen, scrolled) = (listed.iter().position(|flight| is_chosen(flight)), list.clone());
    use_effect_with(selected, move |_| chosen.into_iter().for_each(|place| scrolled.scroll_to_item(place)));
    let items = listed[list.rendered_range.clone()]
        .iter()
        .map(|flight| render_message_item(props, spec, flight, at, is_chosen(flight)));
    html! {
        <section class="part listing" aria-label={words::TAB_MESSAGES.get(lang)}>
            <div class="part-head">
                <h2>{ localize(words::IN_FLIGHT, lang, &[("n", &all.to_string())]) }</h2>
                <Toggle label={words::FOLD_ROUTINE.get(lang)} on={*hides_routine} on_switch={hides_routine.setter()} />
            </div>
            if listed.is_empty() {
                <p class="hint">{ words::NO_MESSAGES.get(lang) }</p>
            } else {
                { list.view("message-scroll", words::TAB_MESSAGES.get(lang), html! { <ul class="messages">{ for items }</ul> }) }
            }
        </section>
    }
}

fn render_message_item(
    props: &PanelProps,
    spec: &'static Spec,
    flight: &InFlightMessage,
    at: Time,
    chosen: bool,
) -> Html {
    let lang = props.lang;
    let message = flight.name();
    let percent = format!("{:.0}", flight.progress(at) * 100.0);
    let word = spec.messages.get(usize::from(flight.brief.code));
    let name = localize(
        words::MESSAGE_NAME,
        lang,
        &[
            ("name", names::message_type_name(spec, &flight.brief)),
            ("from", &props.host.node_name(flight.from)),
            ("to", &props.host.node_name(flight.to)),
            ("epoch", &names::epoch(spec, flight.brief.args[0], lang)),
            ("percent", &percent),
        ],
    );
    let next = if chosen { Selection::Nothing } else { Selection::Message(message) };
    let select = props.host.perform_on_click(Playback::Select(next).into());
    let tone = match word.map(|word| word.tone) {
        Some(MessageTone::No) => "hue-no".to_owned(),
        Some(MessageTone::Routine) => "hue-0".to_owned(),
        Some(MessageTone::Plain | MessageTone::Yes) | None => {
            epoch_colour_class(spec.epoch.kind, flight.brief.args[0])
        }
    };
    let lost =
        flight.lost.is_some().then(|| html! { <span class="lost">{ words::MESSAGE_LOST.get(lang) }</span> });
    html! {
        <li key={names::message_id(spec, message.into(), lang)} class={classes!("message", chosen.then_some("chosen"))}>
            <button type="button" class="message-head" aria-expanded={chosen.to_string()} onclick={select}>
                <span class="unseen">{ name }</span>
                <span aria-hidden="true" class={classes!("tag", tone)}>{ word.map_or("?", |word| word.label.get(lang)) }</span>
                <span aria-hidden="true" class="route">{ format!("{} → {}", flight.from, flight.to) }</span>
                <span class="lost-slot">{ lost }</span>
                <span aria-hidden="true" class="percent">{ format!("{percent} %") }</span>
            </button>
            <div>{ if chosen { render_message_details(props, spec, flight, at) } else { Html::default() } }</div>
        </li>
    }
}

fn render_message_details(props: &PanelProps, spec: &Spec, flight: &InFlightMessage, at: Time) -> Html {
    let (lang, message) = (props.lang, flight.name());
    let args = spec.messages.get(usize::from(flight.brief.code)).map_or(&[][..], |word| word.args);
    let field = |(name, value): (String, String)| {
        html! {
            <div class="field"><dt>{ name }</dt><dd>{ value }</dd></div>
        }
    };
    let mut fields: Vec<(String, String)> = Vec::new();
    for ((name, kind), word) in args.iter().zip(flight.brief.args) {
        let value = format_arg(Arg::Packed(*kind, word), lang);
        fields.push((name.replace('_', " "), props.host.apply_names(&value)));
    }
    fields.push((words::SENT_AT.get(lang).to_owned(), words::format_time(flight.sent)));
    if flight.is_held(at) {
        fields.push((
            words::HELD_SINCE.get(lang).to_owned(),
            words::format_time(flight.held.map_or(at, |held| held.0)),
        ));
    }
    let end = if flight.lost.is_some() { words::LOST_AT } else { words::ARRIVES_AT };
    // A message that is held indefinitely has no arrival time.
    if flight.arrives.0 <= DURATION_MAX.0 {
        fields.push((end.get(lang).to_owned(), words::format_time(flight.arrives)));
    }
    let by = words::format_span(MessageAction::BY.0);
    let button = |text: quorate::model::Text, what: MessageAction| {
        let act = props.host.perform_on_click(ManualEdit::Touch(message, what).into());
        html! { <button class="btn small" type="button" onclick={act}>{ localize(text, lang, &[("by", &by)]) }</button> }
    };
    let hold = if flight.is_held(at) {
        button(words::LET_GO, MessageAction::Release)
    } else {
        button(words::HOLD, MessageAction::Hold)
    };
    html! {
        <div class="message-body">
            <p class="mono">{ names::message_id(spec, message.into(), lang) }</p>
            { crate::script::render_message_body(&flight.brief, lang) }
            <dl class="fields">{ for fields.into_iter().map(field) }</dl>
            <div class="buttons">
                { button(words::DROP, MessageAction::Drop) }
                { button(words::DELIVER, MessageAction::Deliver) }
                { hold }
                { button(words::DELAY_BY, MessageAction::Delay(MessageAction::BY)) }
                { button(words::DUPLICATE, MessageAction::Duplicate(MessageAction::BY)) }
            </div>
        </div>
    }
}
