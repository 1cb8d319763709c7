//! The caption below the diagram in the Details view. During playback, each caption stays long enough to be read.

use super::caption_links::render_linked_caption;
use super::diagram_state::run_on_side;
use crate::host::sliced::run_cache_key;
use crate::host::{ByAddress, Host};
use crate::platform::dom;
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::session::{Session, Side, Speed};
use quorate::tell::reading_ms;
use quorate::view::{Caption, CaptionKind, CaptionMode};
use std::rc::Rc;
use yew::prelude::*;

/// The minimum display time of a caption while votes are being counted.
const VOTE_COUNT_CAPTION_MS: f64 = 350.0;

#[derive(Default)]
pub(super) struct CaptionState {
    caption: Caption,
    /// The wall-clock time, event index and language of the current caption.
    last_update: (f64, u32, Lang),
    /// The scenario that was open at the last update, kept to detect when the user opens another one.
    opened_scenario: Option<Rc<Scenario>>,
    has_playback_started: bool,
}

impl CaptionState {
    /// Returns whether the scenario has been neither played nor moved from its start since it was opened.
    pub(super) fn is_unplayed(&mut self, session: &Session, side: Side) -> bool {
        if !self.opened_scenario.as_ref().is_some_and(|opened| Rc::ptr_eq(opened, session.opened())) {
            self.opened_scenario = Some(Rc::clone(session.opened()));
            self.has_playback_started = false;
        }
        let at_start = run_on_side(session, side).frame().at == session.scenario().start;
        self.has_playback_started |= session.playback().playing || !at_start;
        !self.has_playback_started
    }

    /// Updates the caption for the playhead. Returns whether the caption has changed.
    pub(super) fn update(&mut self, host: &Host, session: &Session, side: Side, lang: Lang) -> bool {
        let lab = run_on_side(session, side);
        let (frame, playing) = (lab.frame(), session.playback().playing);
        let now = dom::now_ms();
        // On the stage, the column has the story. An embedded diagram has to tell it itself.
        let tells_story = host.is_embedded() && host.page().url_options().view.is_some();
        let fresh = self.is_unplayed(session, side);
        let narrated = playing
            && tells_story
            && session.playback().speed == Speed::Auto
            && side == session.focus()
            && !session.is_live();
        if playing && !narrated && self.last_update.2 == lang {
            let display_ms = if self.caption.mood == CaptionKind::Gathering {
                VOTE_COUNT_CAPTION_MS
            } else {
                reading_ms(&self.caption.text)
            };
            if self.last_update.1 == frame.event || now - self.last_update.0 < display_ms {
                return false;
            }
        }
        let scenario = lab.scenario();
        // The second diagram describes its protocol so that the scenario's text is not repeated.
        let beside = side == Side::Second && session.lab(Side::Second).is_some();
        let text = if beside { lab.run().spec().summary.get(lang) } else { scenario.text.get(lang) };
        // The narrator's caption applies only to its own moment. Later events get a plain description.
        let telling = narrated.then(|| session.telling(lang)).flatten();
        let is_past = telling.as_ref().is_some_and(|telling| telling.stop.at < frame.at);
        if is_past
            && (self.last_update.1 == frame.event || now - self.last_update.0 < VOTE_COUNT_CAPTION_MS)
            && self.last_update.2 == lang
        {
            return false;
        }
        let next = if fresh && !text.is_empty() {
            let small = if beside { "" } else { scenario.title.get(lang) };
            Caption {
                text: scenario.mark_as_authored(text),
                small: scenario.mark_as_authored(small),
                ..Caption::default()
            }
        } else if let Some(telling) = telling.filter(|_| !is_past) {
            telling.caption
        } else {
            let told = if playing { CaptionMode::Watching } else { CaptionMode::Stepping };
            host.lazy().map(|lazy| (lazy.caption_for_frame)(frame, lab.run(), told, lang)).unwrap_or_default()
        };
        (self.last_update.1, self.last_update.2) = (frame.event, lang);
        // While the run plays, an empty sentence does not replace the last one.
        if next == self.caption || (playing && next.text.is_empty()) {
            return false;
        }
        if side == session.focus() {
            host.diagram_caption().replace(next.text.clone());
            // The inspector may have been rendered before the first sentence.
            if self.caption.text.is_empty() {
                host.refresh();
            }
        }
        (self.last_update.0, self.caption) = (now, next);
        true
    }

    pub(super) fn view(
        &self,
        host: &Host,
        session: &Session,
        side: Side,
        is_fresh: bool,
        lang: Lang,
        closing_sentence: Option<String>,
    ) -> Html {
        if let Some(sentence) = closing_sentence {
            return html! { <div class="pic-caption" role="status" aria-live="polite" aria-atomic="true"><p>{ sentence }</p></div> };
        }
        let Caption { text, small, alert, mood, .. } = &self.caption;
        let class = match mood {
            CaptionKind::Telling => "pic-caption",
            CaptionKind::Gathering => "pic-caption gathering",
            CaptionKind::Broken => "pic-caption broken",
        };
        let lab = run_on_side(session, side);
        let moment =
            (ByAddress(Rc::clone(lab.scenario())), run_cache_key(session, lab.run()), lab.frame().event);
        html! {
            <div class={classes!(class, is_fresh.then_some("intro"))} role="status" aria-live="polite" aria-atomic="true">
                <LinkedCaption host={host.clone()} text={text.clone()} {side} {lang} {moment} />
                <small>{ host.apply_names(small) }</small>
                <strong class="pic-alert">{ alert.as_deref().map(|text| host.apply_names(text)) }</strong>
            </div>
        }
    }
}

#[derive(PartialEq, Properties)]
struct LinkedCaptionProps {
    host: Host,
    text: String,
    side: Side,
    lang: Lang,
    /// The scenario, the run and the event, which determine the names and colours of the links.
    moment: (ByAddress, (usize, u64, bool), u32),
}

/// The caption's sentence. It is a component so that most renders skip it, as linking it builds a whole scene.
#[component]
fn LinkedCaption(LinkedCaptionProps { host, text, side, lang, .. }: &LinkedCaptionProps) -> Html {
    html! { <p>{ host.read(|session| render_linked_caption(text, run_on_side(session, *side), *lang)) }</p> }
}
