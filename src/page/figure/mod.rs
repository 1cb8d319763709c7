//! A figure in another page: the diagram, one control with its outcome bar, and one sentence.

quorate::model::translations!(crate::figure);

mod control;
mod state;

pub(crate) use state::{open, play, without_value};

use crate::controls::icons::{Icon, icon};
use crate::host::asked::View;
use crate::host::{ByAddress, PanelProps, links};
use crate::platform::dom;
use crate::stage::Stage;
use crate::timeline::glance::Glance;
use crate::words;
use control::{Slider, label, use_bar};
use quorate::model::said;
use quorate::session::{Action, Session};
use state::State;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct FigureProps {
    pub(crate) panel: PanelProps,
    /// The fingerprint of the trace.
    pub(crate) trace: Option<String>,
    /// The parts that every embed has.
    pub(crate) children: Html,
}

#[component]
pub(crate) fn Figure(FigureProps { panel, trace, children }: &FigureProps) -> Html {
    let PanelProps { host, lang, version } = panel.clone();
    let state = Rc::clone(&*use_memo((), |()| State::of(&host)));
    let ranges = use_bar(&state);
    {
        let state = Rc::clone(&state);
        use_effect_with(host.clone(), move |host| {
            if let Some(warning) = state.figure.warning() {
                host.complain(warning.get(lang).to_owned());
            }
            let own = host.clone();
            let guard = host.on_paint(Rc::new(move |session: &Session| state.stop_at_moment(&own, session)));
            move || drop(guard)
        });
    }
    let statement = state.statement(&host);
    let (scenario, at, is_playing, caption) = host.read(|session| {
        let told = session
            .telling(lang)
            .filter(|telling| telling.stop.said.beat().is_some() && telling.stop.at <= session.frame().at);
        let caption = told.map(|telling| host.named(&telling.caption.text));
        (Rc::clone(session.scenario()), session.frame().at, session.playback().playing, caption)
    });
    let link = use_memo(ByAddress(Rc::clone(&scenario)), |_| {
        host.read(|session| links::link_to_open(&host, session))
    });
    let is_on_the_way = is_playing || statement.as_ref().is_some_and(|statement| at < statement.at);
    let (sentence, tone) = match (&statement, caption.filter(|_| is_on_the_way)) {
        (_, Some(caption)) => (caption, ""),
        (Some(statement), None) => (statement.sentence.get(lang).to_owned(), statement.tone),
        (None, None) => (said!(lang, "Simulating…"), ""),
    };
    let toggle = {
        let host = host.clone();
        move |_| if is_playing { host.act(Action::Pause) } else { play(&host) }
    };
    let play = if is_playing { said!(lang, "Pause") } else { said!(lang, "Play") };
    let control = state.figure.control().map(|control| {
        let (label, value) = (label(&host, control, &scenario, lang), control.text(state.index(), lang));
        let slider = html! { <Slider panel={panel.clone()} state={ByAddress(Rc::clone(&state))} ranges={ranges.clone()} /> };
        (html! { <><label for="figure-value">{ label }</label>{ " " }<b aria-hidden="true">{ value }</b></> }, slider)
    });
    let (label, slider) = control.unzip();
    let whole = words::EMBED_WHOLE.get(lang);
    html! {
        <main class="figure" aria-busy={(statement.is_none() || ranges.is_none()).to_string()} data-trace={trace.clone()}>
            <div class="figure-picture">
                if state.view != View::Lanes { <Stage host={host.clone()} {version} {lang} told=true is_figure=true shows_overlap={state.figure.shows_overlap()} /> }
                if matches!(state.view, View::Lanes | View::Split) { <Glance panel={panel.clone()} movable=false has_strip=false /> }
            </div>
            <div class="figure-row">
                // The view of the quorums does not change with time.
                <button class="btn quiet" type="button" hidden={state.view == View::Quorums} aria-label={play.clone()} onclick={toggle}>
                    { icon(if is_playing { Icon::Pause } else { Icon::Play }) }
                    <span>{ if is_on_the_way { format!("{} ms", at.0 / 1_000) } else { play.clone() } }</span>
                </button>
                <p>{ for label }</p>
                <a class="btn quiet" target="_blank" rel="noopener" aria-label={whole} title={whole} href={format!("{}{link}&t={}&open=watch", dom::base_address(), at.as_ms())}>
                    { said!(lang, "Open") }{ " ↗" }
                </a>
            </div>
            <div>{ for slider }</div>
            <p class={classes!("figure-sentence", tone)} role="status">{ sentence }</p>
            <div>{ children.clone() }</div>
        </main>
    }
}
