//! Prepares the still diagram of an embed with `open="sequence"`, which is otherwise an ordinary player.

use crate::host::mode::fragment_field;
use crate::host::url_options::sequence_excerpt;
use crate::host::{Host, PanelProps};
use crate::platform::dom;
use crate::stage::{CurrentStill, Still};
use quorate::draw::StillSequence;
use quorate::figure::Figure;
use quorate::session::{Playback, Session, Side};
use std::cell::Cell;
use std::rc::Rc;
use yew::prelude::*;

/// Keeps the still diagram up to date with the run. It renders nothing itself.
///
/// Without `at`, the embed goes to the end of the diagram when it opens and after each edit. Its first playback begins
/// at the start.
#[component]
pub(crate) fn EmbeddedStill(PanelProps { host, .. }: &PanelProps) -> Html {
    let figure = use_memo((), |()| {
        host.read(|session| {
            let at = fragment_field(&dom::url_fragment(), "t").map(|_| session.playhead_target());
            Figure::still_sequence(session.opened(), at)
        })
    });

    if let Some(still) = host.read(|session| prepare(host, session, &figure)) {
        if figure.moment().is_none() && !host.read(|session| session.playback().playing) {
            host.perform(Playback::SeekPast(still.sequence.end_time()));
        }
        host.shared_state::<CurrentStill>().0.replace(Some(Rc::new(still)));
        host.refresh();
    }
    use_effect_with(host.clone(), move |host| {
        let (own, is_unplayed, at_rest) =
            (host.clone(), Cell::new(figure.moment().is_none()), Cell::new(None));
        let guard = host.on_paint(Rc::new(move |session: &Session| {
            if !session.playback().playing {
                at_rest.set(Some(session.frame().at));
            } else if is_unplayed.take()
                && let Some(still) = CurrentStill::get(&own, session)
                && at_rest.get().is_none_or(|at| at == still.sequence.end_time())
            {
                own.perform(Playback::Seek(still.sequence.start_time()));
                own.perform(Playback::Play);
            }
        }));
        move || drop(guard)
    });
    Html::default()
}

/// Returns whether a session has a still diagram. A live run and two runs side by side do not.
pub(super) fn has_still(session: &Session) -> bool {
    !session.is_live() && session.lab(Side::Second).is_none()
}

/// Builds the diagram of a run that has finished and does not have one yet.
fn prepare(host: &Host, session: &Session, figure: &Figure) -> Option<Still> {
    (has_still(session) && session.computing().is_none() && CurrentStill::get(host, session).is_none()).then(
        || {
            let scenario = Rc::clone(session.scenario());
            let (sequence, sentence) =
                StillSequence::with_sentence(figure, &scenario, session.run(), sequence_excerpt());
            let closing_sentence = Some(sentence).filter(|sentence| !sentence.en.is_empty());
            Still { sequence, scenario, closing_sentence }
        },
    )
}
