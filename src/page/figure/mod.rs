//! An interactive figure embedded in another page. It has a diagram, one control with an outcome bar, and a
//! one-sentence caption.

quorate::model::translations!(crate::figure);

mod control;
mod state;
mod time;

pub(crate) use state::{fragment_without_state, open_figure, play, prepare_sequence};

use crate::controls::icons::{Icon, icon};
use crate::host::url_options::{EmbedView, query_params};
use crate::host::{ByAddress, PanelProps, links};
use crate::platform::dom;
use crate::platform::visibility::on_first_visible;
use crate::stage::ClusterDiagram;
use crate::timeline::Timeline;
use crate::words;
use control::{ValuePicker, use_outcome_ranges};
use quorate::draw::figure::{TappedNodes, sentence};
use quorate::model::said;
use quorate::session::{Playback, Session};
use state::FigureState;
use std::rc::Rc;
use time::FigureTimeBar;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct EmbeddedFigureProps {
    pub(crate) panel: PanelProps,
    /// The fingerprint of the run's trace, exposed in the `data-trace` attribute.
    pub(crate) trace: Option<String>,
    /// The elements that all embeds share.
    pub(crate) children: Html,
}

#[component]
pub(crate) fn EmbeddedFigure(EmbeddedFigureProps { panel, trace, children }: &EmbeddedFigureProps) -> Html {
    let PanelProps { host, lang, version } = panel.clone();
    let state = Rc::clone(&*use_memo((), |()| FigureState::from_host(&host)));
    let ranges = use_outcome_ranges(&state);
    {
        let state = Rc::clone(&state);
        use_effect_with(host.clone(), move |host| {
            if let Some(warning) = state.figure.warning() {
                host.show_error(warning.get(lang).to_owned());
            }
            let own = host.clone();
            let guard =
                host.on_paint(Rc::new(move |session: &Session| state.pause_at_target_time(&own, session)));
            move || drop(guard)
        });
    }
    let statement = state.ensure_outcome_statement(&host);
    // The sentence is at the bottom, so once it is visible, the whole figure has scrolled into view.
    let foot = use_node_ref();
    {
        let (state, host, foot) = (Rc::clone(&state), host.clone(), foot.clone());
        use_effect_with(statement.is_some() && state.is_autoplay_pending.get(), move |is_due| {
            let watch = foot
                .cast()
                .filter(|_| *is_due)
                .and_then(|foot| on_first_visible(&foot, move || state.maybe_autoplay(&host)));
            move || drop(watch)
        });
    }
    let (scenario, at, is_playing, caption) = host.read(|session| {
        let told = session.telling(lang).filter(|telling| {
            (telling.stop.said.story_step_index().is_some()
                || state.is_autoplay && session.first().scenario().story.is_empty())
                && telling.stop.at <= session.frame().at
        });
        let caption = told.map(|telling| host.apply_names(&telling.caption.text));
        (Rc::clone(session.scenario()), session.frame().at, session.playback().playing, caption)
    });
    let link =
        use_memo(ByAddress(Rc::clone(&scenario)), |_| host.read(|session| links::base_link(&host, session)));
    let (tapping, of_picture) = state.tap_interaction(&host, lang).unzip();
    // The default sentence describes only the default diagram, so replace it after a tap or at another time.
    let is_tapped = state.tapped_nodes.get() != TappedNodes::default();
    let statement = statement.map(|own| of_picture.filter(|_| is_tapped || at != own.at).unwrap_or(own));
    let is_on_the_way = is_playing || statement.as_ref().is_some_and(|statement| at < statement.at);
    let (sentence, tone) = match (&statement, caption.filter(|_| is_on_the_way)) {
        (_, Some(caption)) => (caption, ""),
        (Some(statement), None) => {
            sentence(statement, at < statement.at || state.ends_before_outcome.get(), lang)
        }
        (None, None) => (said!(lang, "Simulating…"), ""),
    };
    let toggle =
        host.callback(move |host, _| if is_playing { host.perform(Playback::Pause) } else { play(host) });
    let play = if is_playing { said!(lang, "Pause") } else { said!(lang, "Play") };
    let option = |name| query_params()?.get(name);
    let control = state.figure.control().map(|control| {
        let label = control.label(&option("label").unwrap_or_default(), &scenario, lang);
        let value = state.figure.has_slider().then(|| state.figure.value_text(state.selected_value_index(), lang));
        let picker = html! { <ValuePicker panel={panel.clone()} state={ByAddress(Rc::clone(&state))} ranges={ranges.clone()} /> };
        (html! { <><label id="figure-label" for="figure-value">{ label }</label>{ " " }<b aria-hidden="true">{ for value }</b></> }, picker)
    });
    let (label, picker) = control.unzip();
    let whole = words::EMBED_WHOLE.get(lang);
    html! {
        <main class={classes!("figure", option("drawn").map(|_| "is-drawn"), (state.view == EmbedView::Sequence).then_some("is-sequence"))} aria-busy={(statement.is_none() || ranges.is_none()).to_string()} data-trace={trace.clone()}>
            <div class="figure-picture">
                if state.view == EmbedView::Time { <FigureTimeBar ..panel.clone() /> }
                if !matches!(state.view, EmbedView::Timeline | EmbedView::Time) { <ClusterDiagram host={host.clone()} {version} {lang} told=true is_figure=true shows_overlap={state.figure.shows_quorum_overlap()} tapping={tapping.clone()} /> }
                if let Some(tapping) = &tapping { <p class={classes!("figure-hint", (!tapping.toggled_nodes.is_empty()).then_some("is-tapped"))} aria-hidden="true">{ &tapping.hint }</p> }
                if matches!(state.view, EmbedView::Timeline | EmbedView::DiagramAndTimeline) { <Timeline panel={panel.clone()} is_figure=true /> }
            </div>
            <div class="figure-row">
                // The quorums and the time bar do not change during playback, so they have no play button.
                <button id="figure-play" class="btn quiet" type="button" hidden={matches!(state.view, EmbedView::Quorums | EmbedView::Time)} aria-label={play.clone()} onclick={toggle}>
                    { icon(if is_playing { Icon::Pause } else { Icon::Play }) }
                    <span>{ if is_on_the_way { format!("{} ms", at.0 / 1_000) } else { play.clone() } }</span>
                </button>
                <p>{ for label }</p>
                <a class="btn quiet" target="_blank" rel="noopener" aria-label={whole} title={whole} href={format!("{}{link}&t={}&open=watch", dom::base_url(), at.as_ms())}>
                    { said!(lang, "Open") }{ " ↗" }
                </a>
            </div>
            <div>{ for picker }</div>
            <p
                class={classes!("figure-sentence", tone, (!state.is_autoplay && tapping.is_none() && !state.figure.has_caption_text()).then_some("is-unused"))}
                ref={foot}
                role="status"
                // Captions that the reader has not asked for must not interrupt a screen reader.
                aria-live={(state.is_autoplay && is_playing).then_some("off")}
            >
                { sentence }
            </p>
            <div>{ children.clone() }</div>
        </main>
    }
}
