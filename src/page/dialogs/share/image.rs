//! The preview of the screen, and the buttons that take it away as an image or an animation. The drawing code is
//! fetched on demand.

use super::snapshot;
use crate::controls::icons::{Icon, icon};
use crate::controls::{ImageButtons, ImageSource, NumberBox, edit_state};
use crate::host::Host;
use crate::host::sliced::run_time_sliced;
use crate::platform::parts::{self, later};
use crate::platform::{dom, image};
use crate::words;
use quorate::draw::PictureContent;
use quorate::model::{Lang, Span, Text, Time};
use quorate::scenario::Scenario;
use quorate::session::{Playback, Session};
use quorate::sim::{Progress, RunPosition, SimulatedRun};
use quorate::view::LaneHistory;
use std::rc::{Rc, Weak};
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

const ANIMATION_WIDTH_PX: f64 = 800.0;
/// The length of the stretch that is offered for an animation if there is no time bar.
const DEFAULT_STRETCH: Span = Span::ms(200);
/// The number of events to simulate between checks of the time budget.
const EVENTS_PER_BATCH: u32 = 100;

type DrawSnapshotFn = fn(&Host, &Session, &str, Option<LaneHistory>) -> String;
type DrawAnimationFn = fn(&Host, &Scenario, &mut dyn SimulatedRun, [Time; 2]) -> String;

later! {
    picture: fn load_renderers() -> (DrawSnapshotFn, DrawAnimationFn) {
        (snapshot::draw, |host, scenario, run, [from, until]| {
            run.seek(RunPosition::Time(from));
            snapshot::picture(host, PictureContent::Watch, ANIMATION_WIDTH_PX).film(scenario, run, from, until)
        })
    }
}

#[derive(PartialEq, Properties)]
pub(super) struct ImageProps {
    pub(super) host: Host,
    pub(super) title: AttrValue,
    pub(super) lang: Lang,
}

/// Pauses the run and draws the screen, unless `wanted` is dropped first. The error says why there is no image.
async fn draw_screen(host: &Host, title: &str, wanted: Weak<()>) -> Option<Result<String, Text>> {
    while host.read(Session::is_busy) {
        wanted.upgrade()?;
        // A run that is still being computed may start to play behind the dialog.
        if host.read(|session| session.playback().playing) {
            host.perform(Playback::Pause);
        }
        dom::next_frame().await;
    }
    let Some((draw, _)) = parts::load_with_retries(load_renderers).await.ok() else {
        return Some(Err(words::NO_PICTURE));
    };
    let mut history = (!host.is_narrated()).then(LaneHistory::default);
    let mut read_lanes = |session: &Session| {
        history.as_mut().is_none_or(|own| own.read_new_records_up_to(session.run(), LaneHistory::SLICE))
    };
    run_time_sliced(|| (wanted.strong_count() == 0 || host.read(&mut read_lanes)).then_some(())).await;
    // The headline is read from the page, which is up to date after the next frame.
    dom::next_frame().await;
    wanted.upgrade().map(|_| Ok(host.read(|session| draw(host, session, title, history))))
}

#[component]
pub(super) fn ImagePreview(ImageProps { host, title, lang }: &ImageProps) -> Html {
    // The title, the data URL and the SVG of the image, or the text that takes its place.
    let drawn = use_state(|| Err::<[AttrValue; 3], Text>(words::DRAWING));
    let (own_host, set_drawn) = (host.clone(), drawn.setter());
    use_effect_with((title.clone(), host.theme_version()), move |(title, _)| {
        let (title, alive) = (title.clone(), Rc::new(()));
        let wanted = Rc::downgrade(&alive);
        spawn_local(async move {
            if let Some(svg) = draw_screen(&own_host, &title, wanted).await {
                set_drawn.set(svg.map(|svg| [title, image::data_url(&svg).into(), svg.into()]));
            }
        });
        move || drop(alive)
    });
    let current = drawn.as_ref().ok().filter(|[drawn_title, ..]| drawn_title == title);
    let source = ImageSource::Svg(current.map(|[.., svg]| svg.clone()));
    html! {
        <>
            <div class="share-preview">
                { match &*drawn {
                    Ok([_, url, _]) => html! { <img src={url} alt={words::IMAGE_PREVIEW.get(*lang)} /> },
                    Err(why) => html! { <p class="hint" role="status">{ why.get(*lang) }</p> },
                } }
            </div>
            <ImageButtons {source} {title} lang={*lang} />
        </>
    }
}

/// Returns the stretch of the time bar, or else the moments before the playhead, in whole ms.
fn default_stretch(session: &Session) -> [Time; 2] {
    let until = session.frame().at.max(Time(DEFAULT_STRETCH.0)).min(session.seekable_end());
    let bar =
        session.time_bar().map(|shown| [shown.bar.from, shown.bar.end()]).filter(|[from, end]| from < end);
    let [from, until] = bar.unwrap_or([Time(until.0.saturating_sub(DEFAULT_STRETCH.0)), until]);
    [Time(from.0 / 1_000 * 1_000), Time(until.0.next_multiple_of(1_000))]
}

/// Saves a stretch of the run as an animated SVG file. It uses a separate run, because drawing moves the playhead.
#[component]
pub(super) fn SaveAnimation(ImageProps { host, title, lang }: &ImageProps) -> Html {
    let (stretch, status) = (use_state(|| host.read(default_stretch)), use_state(|| None::<Text>));
    let (scenario, lang) = (host.read(|session| Rc::clone(session.focused().scenario())), *lang);
    let end = Time(scenario.duration.0);
    let bound = |index: usize, label: Text| {
        let value = stretch[index].min(end).as_ms();
        let on_change = edit_state(&stretch, move |bounds, ms: Option<f64>| {
            bounds[index] = ms.map_or(bounds[index], |ms| Time((ms * 1e3).round() as u64));
        });
        html! { <NumberBox label={label.get(lang)} value={Some(value)} min={0.0} max={end.as_ms()} step={0.001} {on_change} /> }
    };
    // The dialog's only strong reference, so that closing the dialog cancels the work.
    let wanted = Rc::downgrade(&use_memo((), |()| ()));
    let (host, name, bounds, set_status) = (
        host.clone(),
        dom::file_name(&format!("{} {title}", words::ANIMATION.get(lang)), "svg"),
        stretch.map(|at| at.min(end)),
        status.setter(),
    );
    let title = title.clone();
    let onclick = move |_| {
        if bounds[0] >= bounds[1] {
            return set_status.set(Some(words::STRETCH_EMPTY));
        }
        set_status.set(Some(words::DRAWING));
        let (host, name, scenario, set_status, wanted) =
            (host.clone(), name.clone(), scenario.with_title(&title), set_status.clone(), wanted.clone());
        spawn_local(async move {
            let Some((_, draw)) = parts::load_with_retries(load_renderers).await.ok() else {
                return set_status.set(Some(words::NO_PICTURE));
            };
            let (mut run, is_cancelled) = (scenario.run(), || wanted.strong_count() == 0);
            run_time_sliced(|| {
                (is_cancelled() || run.advance(EVENTS_PER_BATCH) != Progress::Running).then_some(())
            })
            .await;
            dom::next_frame().await;
            if !is_cancelled() {
                _ = dom::save_file(&name, "image/svg+xml", &draw(&host, &scenario, &mut *run, bounds));
                set_status.set(None);
            }
        });
    };
    html! {
        <>
            <h3>{ words::ANIMATION.get(lang) }</h3>
            <div class="buttons share-stretch">
                { bound(0, words::STRETCH_FROM) }{ "–" }{ bound(1, words::STRETCH_TO) }{ "ms" }
                <button class="btn" type="button" {onclick}>{ icon(Icon::Download) }{ words::SAVE_ANIMATION.get(lang) }</button>
            </div>
            <p class="hint" role="status">{ status.map(|text| text.get(lang)) }</p>
        </>
    }
}
