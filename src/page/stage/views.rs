//! The diagram's bar, with the one hint, the view switcher and the controls of the current view.

use super::diagram_state::{DiagramState, run_on_side};
use crate::canvas::words;
use crate::controls::Picker;
use crate::controls::stepper::render_stepper;
use crate::host::Host;
use crate::words::localize;
use quorate::draw::Clocks;
use quorate::model::{Lang, Text};
use quorate::scenario::{Parameter, View};
use quorate::session::{Playback, Session, Side};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

const VIEW_TABS: [(View, Text); 3] = [
    (View::Scene, words::VIEW_SCENE),
    (View::Sequence, words::VIEW_SEQUENCE),
    (View::Quorums, words::VIEW_QUORUMS),
];
const LOGICAL_CLOCK_OPTIONS: [(Clocks, Text); 3] = [
    (Clocks::None, words::CLOCKS_NONE),
    (Clocks::Lamport, words::CLOCKS_LAMPORT),
    (Clocks::Vector, words::CLOCKS_VECTOR),
];

/// Returns the long and the short form of the one hint on how to change the run. A story has none until it shows its
/// controls.
fn editing_hint(host: &Host, session: &Session) -> Option<[Text; 2]> {
    let has_faults = session.scenario().faults.iter().any(|fault| fault.enabled);
    match () {
        () if !host.shows_controls(session) => None,
        () if !session.may_edit("faults") => {
            (session.may_edit("weights") && host.is_narrated()).then_some([words::HOW_VOTES; 2])
        }
        () if has_faults && host.is_narrated() && !session.are_actions_live() => {
            Some([words::HOW_FAULTS, words::HOW_FAULTS_SHORT])
        }
        () => Some([words::HOW, words::HOW_SHORT]),
    }
}

/// Renders the contents of the diagram's bar. A `round` replaces the longer hint.
pub(super) fn render_view_bar(
    host: &Host,
    state: &Rc<RefCell<DiagramState>>,
    lang: Lang,
    round: Option<Html>,
) -> Html {
    let (view, clocks) = (state.borrow().view, state.borrow().clocks);
    let tabs = VIEW_TABS.map(|(own, text)| {
        let onclick = host.callback(move |host, _| host.set_view(Some(own)));
        html! { <button type="button" aria-pressed={(own == view).to_string()} {onclick}>{ text.get(lang) }</button> }
    });
    let (hint, controls) = match view {
        View::Sequence => {
            let options: Vec<AttrValue> =
                LOGICAL_CLOCK_OPTIONS.iter().map(|(_, text)| text.get(lang).into()).collect();
            let chosen = LOGICAL_CLOCK_OPTIONS.iter().position(|(own, _)| *own == clocks).unwrap_or(0);
            let (host, state) = (host.clone(), Rc::clone(state));
            let on_pick = move |place: usize| {
                state.borrow_mut().clocks =
                    LOGICAL_CLOCK_OPTIONS.get(place).map(|(own, _)| *own).unwrap_or_default();
                host.refresh();
            };
            let kinds = html! { <Picker label={words::CLOCKS.get(lang)} {options} {chosen} {on_pick} /> };
            (Some([words::HOW_SEQUENCE, words::HOW_SEQUENCE_SHORT]), kinds)
        }
        View::Quorums => {
            let needs = (!state.borrow().has_votes_bar)
                .then(|| render_threshold_steppers(host, state.borrow().side, lang));
            (Some([words::HOW_QUORUMS, words::HOW_QUORUMS_SHORT]), needs.unwrap_or_default())
        }
        View::Scene => (host.read(|session| editing_hint(host, session)), Html::default()),
    };
    let [long, short] = hint.map(|hint| hint.map(|text| text.get(lang))).unwrap_or_default();
    html! {
        <>
            <p class={classes!("pic-how", round.is_some().then_some("round"))}><span>{ round.unwrap_or_else(|| long.into()) }</span><span>{ short }</span></p>
            { controls }
            <div class="pic-views" role="group" aria-label={words::VIEW.get(lang)}>{ for tabs }</div>
        </>
    }
}

/// Renders the buttons that change each phase's quorum threshold.
fn render_threshold_steppers(host: &Host, side: Side, lang: Lang) -> Html {
    let (scenario, may) = host
        .read(|session| (Rc::clone(run_on_side(session, side).scenario()), session.may_edit("thresholds")));
    let scenario =
        if host.are_votes_live() { host.scenario_for(Parameter::Threshold(None)) } else { scenario };
    let total = scenario.weights.iter().copied().map(u32::from).sum();
    let phases = scenario.spec().phases.iter().zip(&scenario.thresholds).enumerate();
    let steppers = phases.filter(|_| may && scenario.quorums.is_none() && scenario.cluster.is_none()).map(
        |(place, (phase, needed))| {
            let phase = phase.name.get(lang);
            let (host, needed) = (host.clone(), *needed);
            let on_step = Callback::from(move |by| {
                host.perform(Playback::Look(side));
                host.set_parameter(
                    Parameter::Threshold(Some(place)),
                    needed.saturating_add_signed(by).into(),
                    None,
                );
            });
            let names =
                [words::NEEDS_FEWER, words::NEEDS_MORE].map(|text| localize(text, lang, &[("phase", phase)]));
            html! {
                <div class="pic-needs" role="group" aria-label={phase}>
                    <span aria-hidden="true">{ phase }</span>
                    { render_stepper(needed, 1..=total, names, &on_step) }
                </div>
            }
        },
    );
    steppers.collect()
}
