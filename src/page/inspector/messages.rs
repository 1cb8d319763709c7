//! Lists the messages in flight, because a screen reader cannot read the canvas.

use super::hue_class;
use crate::controls::{Axis, Toggle, use_virtual_list};
use crate::host::PanelProps;
use crate::words::{self, say};
use quorate::model::{Arg, Spec, Time, Tone, shown};
use quorate::scenario::DURATION_MAX;
use quorate::session::{Action, Edit, Selection, Touch};
use quorate::sim::Flight;
use quorate::view::names;
use yew::prelude::*;

const CELLS: usize = 5;

#[component]
pub(crate) fn Messages(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let fold = use_state(|| false);
    let (spec, at, flights, selected) = host.read(|session| {
        let frame = session.frame();
        (session.run().spec(), frame.at, frame.flights.clone(), session.selection())
    });
    let routine = |flight: &&Flight| {
        let word = spec.messages.get(usize::from(flight.brief.code));
        *fold
            && word.is_some_and(|word| word.tone == Tone::Routine)
            && selected != Selection::Message(flight.name())
    };
    let all = flights.len();
    let listed: Vec<&Flight> = flights.iter().filter(|flight| !routine(flight)).collect();
    let is_chosen = |flight: &Flight| selected == Selection::Message(flight.name());
    let list = use_virtual_list(Axis::Down, listed.len(), CELLS, None);
    let (chosen, scrolled) = (listed.iter().position(|flight| is_chosen(flight)), list.clone());
    use_effect_with(selected, move |_| chosen.into_iter().for_each(|place| scrolled.show(place)));
    let items =
        listed[list.shown.clone()].iter().map(|flight| item(props, spec, flight, at, is_chosen(flight)));
    let switch = {
        let fold = fold.clone();
        Callback::from(move |on| fold.set(on))
    };
    html! {
        <section class="part listing" aria-label={words::TAB_MESSAGES.get(lang)}>
            <div class="part-head">
                <h2>{ say(words::IN_FLIGHT, lang, &[("n", &all.to_string())]) }</h2>
                <Toggle label={words::FOLD_ROUTINE.get(lang)} on={*fold} on_switch={switch} />
            </div>
            if listed.is_empty() {
                <p class="hint">{ words::NO_MESSAGES.get(lang) }</p>
            } else {
                { list.view("message-scroll", words::TAB_MESSAGES.get(lang), html! { <ul class="messages">{ for items }</ul> }) }
            }
        </section>
    }
}

fn item(props: &PanelProps, spec: &'static Spec, flight: &Flight, at: Time, chosen: bool) -> Html {
    let lang = props.lang;
    let message = flight.name();
    let percent = format!("{:.0}", flight.progress(at) * 100.0);
    let word = spec.messages.get(usize::from(flight.brief.code));
    let name = say(
        words::MESSAGE_NAME,
        lang,
        &[
            ("name", names::message_word(spec, &flight.brief)),
            ("from", &props.host.name(flight.from)),
            ("to", &props.host.name(flight.to)),
            ("epoch", &names::epoch(spec, flight.brief.args[0], lang)),
            ("percent", &percent),
        ],
    );
    let select = {
        let host = props.host.clone();
        Callback::from(move |_: MouseEvent| {
            let next = if chosen { Selection::Nothing } else { Selection::Message(message) };
            host.act(Action::Select(next));
        })
    };
    let tone = match word.map(|word| word.tone) {
        Some(Tone::No) => "hue-no".to_owned(),
        Some(Tone::Routine) => "hue-0".to_owned(),
        Some(Tone::Plain | Tone::Yes) | None => hue_class(spec.epoch.kind, flight.brief.args[0]),
    };
    let lost =
        flight.lost.is_some().then(|| html! { <span class="lost">{ words::MESSAGE_LOST.get(lang) }</span> });
    html! {
        <li key={names::touched(spec, message.into(), lang)} class={classes!("message", chosen.then_some("chosen"))}>
            <button type="button" class="message-head" aria-expanded={chosen.to_string()} onclick={select}>
                <span class="unseen">{ name }</span>
                <span aria-hidden="true" class={classes!("tag", tone)}>{ word.map_or("?", |word| word.label.get(lang)) }</span>
                <span aria-hidden="true" class="route">{ format!("{} → {}", flight.from, flight.to) }</span>
                <span class="lost-slot">{ lost }</span>
                <span aria-hidden="true" class="percent">{ format!("{percent} %") }</span>
            </button>
            <div>{ if chosen { details(props, spec, flight, at) } else { Html::default() } }</div>
        </li>
    }
}

fn details(props: &PanelProps, spec: &Spec, flight: &Flight, at: Time) -> Html {
    let (lang, message) = (props.lang, flight.name());
    let args = spec.messages.get(usize::from(flight.brief.code)).map_or(&[][..], |word| word.args);
    let field = |(name, value): (String, String)| {
        html! {
            <div class="field"><dt>{ name }</dt><dd>{ value }</dd></div>
        }
    };
    let mut fields: Vec<(String, String)> = Vec::new();
    for ((name, kind), word) in args.iter().zip(flight.brief.args) {
        let mut value = String::new();
        shown(&mut value, Arg::Packed(*kind, word), lang);
        fields.push((name.replace('_', " "), props.host.named(&value)));
    }
    fields.push((words::SENT_AT.get(lang).to_owned(), words::moment(flight.sent)));
    if flight.is_held(at) {
        fields.push((
            words::HELD_SINCE.get(lang).to_owned(),
            words::moment(flight.held.map_or(at, |held| held.0)),
        ));
    }
    let end = if flight.lost.is_some() { words::LOST_AT } else { words::ARRIVES_AT };
    // A message that is held indefinitely has no arrival time.
    if flight.arrives.0 <= DURATION_MAX.0 {
        fields.push((end.get(lang).to_owned(), words::moment(flight.arrives)));
    }
    let by = words::span(Touch::BY.0);
    let button = |text: quorate::model::Text, what: Touch| {
        let host = props.host.clone();
        let act =
            Callback::from(move |_: MouseEvent| host.act(Action::Edit(Edit::Touch(message, what), None)));
        html! { <button class="btn small" type="button" onclick={act}>{ say(text, lang, &[("by", &by)]) }</button> }
    };
    let hold = if flight.is_held(at) {
        button(words::LET_GO, Touch::Release)
    } else {
        button(words::HOLD, Touch::Hold)
    };
    html! {
        <div class="message-body">
            <p class="mono">{ names::touched(spec, message.into(), lang) }</p>
            { crate::script::body(&flight.brief, lang) }
            <dl class="fields">{ for fields.into_iter().map(field) }</dl>
            <div class="buttons">
                { button(words::DROP, Touch::Drop) }
                { button(words::DELIVER, Touch::Deliver) }
                { hold }
                { button(words::DELAY_BY, Touch::Delay(Touch::BY)) }
                { button(words::DUPLICATE, Touch::Duplicate(Touch::BY)) }
            </div>
        </div>
    }
}
