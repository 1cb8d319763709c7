//! Displays a scenario's claims (assertions about its run) in the Checks tab, and edits them in the lesson editor.

use crate::controls::icons::{Icon, icon};
use crate::controls::{Picker, input_value};
use crate::host::sliced::{run_cache_key, use_time_sliced};
use crate::host::{ByAddress, PanelProps};
use crate::words::{self, lesson, localize};
use quorate::model::{Lang, Text};
use quorate::scenario::{Claim, ClaimResult, OccurrenceIndex};
use quorate::session::{Session, TextEdit};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq)]
struct ClaimResults {
    /// The result of each claim.
    claimed: Vec<ClaimResult>,
    /// The violations for which `quorate verify` fails, each with the claim that would expect it.
    unexpected: Vec<(Claim, ClaimResult)>,
}

/// Returns the focused scenario and, once they are computed, the results of its claims (assertions about the run).
/// They are rechecked only if the claims, the story's triggers or the run change.
#[hook]
fn use_claim_results(props: &PanelProps) -> (ByAddress, Option<Rc<ClaimResults>>) {
    let (scenario, run) = props
        .host
        .read(|session| (Rc::clone(session.focused().scenario()), run_cache_key(session, session.run())));
    let triggers = Vec::from_iter(scenario.story.iter().map(|step| step.trigger));
    let result: Option<Rc<ClaimResults>> =
        use_time_sliced(&props.host, (scenario.claims.clone(), triggers, run), |session| {
            let scenario = Rc::clone(session.focused().scenario());
            let mut counter = OccurrenceIndex::new(&scenario.claims, session.run());
            Some(Box::new(move |session: &Session| {
                let run = session.run();
                counter.advance(run).then(|| ClaimResults {
                    claimed: scenario.claims.iter().map(|claim| claim.check_by(&counter, run)).collect(),
                    unexpected: scenario.unexpected_violations(run, &[]),
                })
            }))
        });
    (ByAddress(scenario), result)
}

/// Renders the violations that no claim expects, each with the result of `button` for the missing claim.
fn render_unexpected(
    results: Option<&ClaimResults>,
    lang: Lang,
    button: impl Fn(&Claim, &str) -> Html,
) -> Vec<Html> {
    let line = |(claim, result): &(Claim, ClaimResult)| {
        let text = result.text.get(lang);
        html! {
            <li key={text} class="check claim bad">
                { icon(Icon::Cross) }
                <span>{ text }<small>{ localize(words::CLAIM_BROKEN, lang, &[("why", result.reason.get(lang))]) }</small></span>
                { button(claim, text) }
            </li>
        }
    };
    results.iter().flat_map(|results| &results.unexpected).map(line).collect()
}

/// Renders a claim's description and its result.
fn render_claim(
    claim: &Claim,
    result: Option<&ClaimResult>,
    scenario: &ByAddress,
    lang: Lang,
    buttons: Html,
) -> Html {
    let (class, mark, state) = match result {
        None => ("open", Icon::Clock, words::CLAIM_OPEN.get(lang).to_owned()),
        Some(ClaimResult { ok: true, .. }) => ("good", Icon::Check, words::CLAIM_KEPT.get(lang).to_owned()),
        Some(ClaimResult { is_inconclusive: true, reason, .. }) => {
            ("unknown", Icon::Dash, reason.get(lang).to_owned())
        }
        Some(ClaimResult { reason, .. }) => {
            ("bad", Icon::Cross, localize(words::CLAIM_BROKEN, lang, &[("why", reason.get(lang))]))
        }
    };
    let spec = scenario.0.spec();
    let typed = claim.to_json(&scenario.0);
    html! {
        <li key={typed.clone()} class={classes!("check", "claim", class)}>
            { icon(mark) }
            <span title={typed}>{ words::capitalize(claim.text_at(spec, &scenario.0.sites).get(lang)) }<small>{ state }</small></span>
            { buttons }
        </li>
    }
}

/// Lists the scenario's claims (assertions about its run) and their results in the inspector.
#[component]
pub(crate) fn ClaimList(props: &PanelProps) -> Html {
    let lang = props.lang;
    let (scenario, result) = use_claim_results(props);
    let lines = scenario.0.claims.iter().enumerate().map(|(place, claim)| {
        let result = result.as_ref().and_then(|result| result.claimed.get(place));
        render_claim(claim, result, &scenario, lang, html! { <span /> })
    });
    let lines = lines.chain(render_unexpected(result.as_deref(), lang, |_, _| html! { <span /> }));
    let show = props.host.callback(|host, _: MouseEvent| host.show_lesson_editor(None));
    html! {
        <section class="check-group" aria-label={words::CLAIMS.get(lang)}>
            <h2>{ words::CLAIMS.get(lang) }</h2>
            if scenario.0.claims.is_empty() {
                <p class="hint">{ words::CLAIMS_NONE.get(lang) }</p>
            }
            <ul class="checks">{ for lines }</ul>
            <button class="text-button" type="button" onclick={show}>{ lesson::CLAIMS_WRITE.get(lang) }</button>
        </section>
    }
}

#[component]
pub(super) fn ClaimEditor(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (scenario, result) = use_claim_results(props);
    // The text being typed, the index of the claim that it will replace, and why it is invalid.
    let typed = use_state(String::new);
    let place = use_state(|| None::<usize>);
    let error = use_state(String::new);
    let set_claims = |claims: Vec<Claim>| host.perform_on_click(TextEdit::Claims(claims).into());
    let button = |name: Text, of: &str, mark: Icon, onclick: Callback<MouseEvent>| {
        let name = format!("{}: {of}", name.get(lang));
        html! { <button class="btn icon-only" type="button" aria-label={name.clone()} title={name} {onclick}>{ icon(mark) }</button> }
    };
    let lines = scenario.0.claims.iter().enumerate().map(|(at, claim)| {
        let text = claim.text_at(scenario.0.spec(), &scenario.0.sites).get(lang).to_owned();
        let change = {
            let (typed, place, error) = (typed.setter(), place.setter(), error.setter());
            let json = claim.to_json(&scenario.0);
            Callback::from(move |_: MouseEvent| {
                typed.set(json.clone());
                place.set(Some(at));
                error.set(String::new());
            })
        };
        let mut left = scenario.0.claims.clone();
        left.remove(at);
        let (remove, place) = (set_claims(left), place.setter());
        let remove = Callback::from(move |event: MouseEvent| {
            place.set(None);
            remove.emit(event);
        });
        let buttons = html! {
            <span class="claim-buttons">
                { button(words::CLAIM_CHANGE, &text, Icon::Pencil, change) }
                { button(words::CLAIM_REMOVE, &text, Icon::Trash, remove) }
            </span>
        };
        render_claim(
            claim,
            result.as_ref().and_then(|result| result.claimed.get(at)),
            &scenario,
            lang,
            buttons,
        )
    });
    let lines = lines.chain(render_unexpected(result.as_deref(), lang, |claim, text| {
        let add = set_claims([&scenario.0.claims[..], &[*claim]].concat());
        html! { <span class="claim-buttons">{ button(words::CLAIM_ADD, text, Icon::Plus, add) }</span> }
    }));
    let oninput = Callback::from(typed.setter()).reform(|event: InputEvent| input_value(&event));
    let onsubmit = {
        let (host, scenario) = (host.clone(), scenario.clone());
        let (typed, place, error) = (typed.clone(), place.clone(), error.clone());
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            let claim = match Claim::from_json(&typed, &scenario.0) {
                Ok(claim) => claim,
                Err(refusal) => return error.set(refusal.sentence(lang)),
            };
            let mut claims = scenario.0.claims.clone();
            match place.and_then(|place| claims.get_mut(place)) {
                Some(slot) => *slot = claim,
                None => claims.push(claim),
            }
            host.perform(TextEdit::Claims(claims));
            typed.set(String::new());
            place.set(None);
            error.set(String::new());
        })
    };
    let now = host.read(|session| session.frame().at);
    let by = if now.0 == 0 { quorate::model::Time(scenario.0.duration.0) } else { now };
    let examples = Claim::examples(scenario.0.entry, by).into_iter().map(|claim| {
        let json = claim.to_json(&scenario.0);
        let (typed, shown) = (typed.setter(), json.clone());
        let take = Callback::from(move |_: MouseEvent| typed.set(json.clone()));
        let title = claim.text_at(scenario.0.spec(), &scenario.0.sites).get(lang).to_owned();
        html! { <button key={shown.clone()} class="text-button" type="button" {title} onclick={take}><code>{ shown }</code></button> }
    });
    html! {
        <>
            <p class="hint">{ words::CLAIMS_HELP.get(lang) }</p>
            <ul class="checks claims">{ for lines }</ul>
            { property_picker(props, &scenario, &typed) }
            <form class="claim-form" {onsubmit}>
                <input type="text" class="text-box" aria-label={words::CLAIM_NEW.get(lang)} spellcheck="false" autocomplete="off" autocapitalize="off" value={(*typed).clone()} {oninput} />
                <button class="btn" type="submit" disabled={typed.trim().is_empty()}>
                    { if place.is_some() { words::CLAIM_CHANGE } else { words::CLAIM_ADD }.get(lang) }
                </button>
            </form>
            <p class="trouble" role="status">{ (*error).clone() }</p>
            <p class="hint claim-examples">{ words::CLAIM_EXAMPLES.get(lang) }{ for examples }</p>
        </>
    }
}

/// Renders a list of claims about the run's properties. Picking one puts its JSON into the text box.
fn property_picker(props: &PanelProps, scenario: &ByAddress, typed: &UseStateHandle<String>) -> Html {
    let (host, lang) = (&props.host, props.lang);
    let properties = host.read(|session| scenario.0.property_claims(session.run()));
    let label = lesson::CLAIM_PROPERTY.get(lang);
    let option = |claim: &Claim| words::capitalize(claim.text(scenario.0.spec()).get(lang)).into();
    let options: Vec<AttrValue> =
        std::iter::once(label.into()).chain(properties.iter().map(option)).collect();
    let chosen =
        properties.iter().position(|claim| claim.to_json(&scenario.0) == **typed).map_or(0, |at| at + 1);
    let on_pick = {
        let (typed, scenario) = (typed.setter(), scenario.clone());
        Callback::from(move |option: usize| {
            if let Some(claim) = option.checked_sub(1).and_then(|option| properties.get(option)) {
                typed.set(claim.to_json(&scenario.0));
            }
        })
    };
    html! {
        <div class="condition unchosen">
            <span aria-hidden="true">{ options[chosen].clone() }</span>
            <Picker {label} options={options.clone()} {chosen} {on_pick} />
        </div>
    }
}
