//! The bar below the diagram, with the view switcher and the controls of the current view.

use super::live::{Live, lab};
use crate::canvas::words;
use crate::controls::Picker;
use crate::controls::stepper::stepper;
use crate::host::Host;
use crate::words::say;
use quorate::draw::Clocks;
use quorate::model::{Lang, Text};
use quorate::scenario::{Parameter, View};
use quorate::session::{Action, Side};
use std::cell::RefCell;
use std::rc::Rc;
use yew::prelude::*;

const VIEWS: [(View, Text); 3] = [
    (View::Scene, words::VIEW_SCENE),
    (View::Sequence, words::VIEW_SEQUENCE),
    (View::Quorums, words::VIEW_QUORUMS),
];
const CLOCKS: [(Clocks, Text); 3] = [
    (Clocks::None, words::CLOCKS_NONE),
    (Clocks::Lamport, words::CLOCKS_LAMPORT),
    (Clocks::Vector, words::CLOCKS_VECTOR),
];

/// Renders the view switcher bar below the diagram. It is left empty if `is_hidden`, which is the case before a
/// story begins.
pub(super) fn bar(host: &Host, live: &Rc<RefCell<Live>>, lang: Lang, is_hidden: bool) -> Html {
    let (view, clocks) = (live.borrow().view, live.borrow().clocks);
    let tabs = VIEWS.map(|(own, text)| {
        let host = host.clone();
        let onclick = move |_| host.set_view(Some(own));
        html! { <button type="button" aria-pressed={(own == view).to_string()} {onclick}>{ text.get(lang) }</button> }
    });
    let (how, controls) = match view {
        View::Sequence => {
            let options: Vec<AttrValue> = CLOCKS.iter().map(|(_, text)| text.get(lang).into()).collect();
            let chosen = CLOCKS.iter().position(|(own, _)| *own == clocks).unwrap_or(0);
            let (host, live) = (host.clone(), Rc::clone(live));
            let on_pick = move |place: usize| {
                live.borrow_mut().clocks = CLOCKS.get(place).map(|(own, _)| *own).unwrap_or_default();
                host.refresh();
            };
            let kinds = html! { <Picker label={words::CLOCKS.get(lang)} {options} {chosen} {on_pick} /> };
            (Some([words::HOW_SEQUENCE, words::HOW_SEQUENCE_SHORT]), kinds)
        }
        View::Quorums => {
            let needs = (!live.borrow().has_votes).then(|| thresholds(host, live.borrow().side, lang));
            (Some([words::HOW_QUORUMS, words::HOW_QUORUMS_SHORT]), needs.unwrap_or_default())
        }
        View::Scene | _ => (
            host.read(|session| match session.scenario().sites.is_empty() || !session.may_rename() {
                true => session.may_edit("faults").then_some([words::HOW, words::HOW_SHORT]),
                false => Some([words::HOW_SITES, words::HOW_SITES_SHORT]),
            }),
            Html::default(),
        ),
    };
    // A live run has its own panel with hints.
    let how = how.filter(|_| !(live.borrow().told && host.read(quorate::session::Session::is_live)));
    let [long, short] = how.map(|how| how.map(|text| text.get(lang))).unwrap_or_default();
    html! {
        if !is_hidden {
            <p class="pic-how"><span>{ long }</span><span>{ short }</span></p>
            { controls }
            <div class="pic-views" role="group" aria-label={words::VIEW.get(lang)}>{ for tabs }</div>
        }
    }
}

/// Renders the buttons that change each phase's quorum threshold.
fn thresholds(host: &Host, side: Side, lang: Lang) -> Html {
    let (scenario, may) =
        host.read(|session| (Rc::clone(lab(session, side).scenario()), session.may_edit("thresholds")));
    let total = scenario.weights.iter().copied().map(u32::from).sum();
    let phases = scenario.spec().phases.iter().zip(&scenario.thresholds).enumerate();
    let steppers = phases.filter(|_| may && scenario.quorums.is_none() && scenario.cluster.is_none()).map(
        |(place, (phase, needed))| {
            let phase = phase.name.get(lang);
            let host = host.clone();
            let on_step = Callback::from(move |to: u32| {
                host.act(Action::Look(side));
                host.set(Parameter::Threshold(Some(place)), to.into(), None);
            });
            let names =
                [words::NEEDS_FEWER, words::NEEDS_MORE].map(|text| say(text, lang, &[("phase", phase)]));
            html! {
                <div class="pic-needs" role="group" aria-label={phase}>
                    <span aria-hidden="true">{ phase }</span>
                    { stepper(*needed, 1..=total, names, &on_step) }
                </div>
            }
        },
    );
    steppers.collect()
}
