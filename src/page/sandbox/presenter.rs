//! The controls below a live run's caption in Present mode: the navigation buttons of an interrupted lesson, and
//! the leader's card.

use crate::host::Host;
use crate::platform::dom;
use crate::stage::progress;
use crate::words::{BACK_TO_LESSON, WATCH_BACK, WATCH_NEXT};
use quorate::model::{Lang, NodeId};
use quorate::session::{History, Lesson, Session};
use quorate::sim::Health;
use yew::prelude::*;

/// Returns the leader whose replication progress is shown in Present mode. This is the leader involved in the event
/// being presented, or else the one with the highest term.
fn leader_to_show(session: &Session) -> Option<NodeId> {
    let involved = session.live_step().map(|step| step.nodes).unwrap_or_default();
    let leaders = session.frame().nodes.iter().filter(|node| node.leads && node.health != Health::Crashed);
    let leader = leaders.max_by_key(|node| (involved.contains(node.id), node.epoch))?;
    (session.is_presented() && session.is_live()).then_some(leader.id)
}

pub(crate) fn render_leader_card(host: &Host) -> Option<Html> {
    host.read(|session| progress::render_progress_table(host, session.focused(), leader_to_show(session)?))
}

pub(super) fn render_navigation(host: &Host, lang: Lang) -> Html {
    let to_lesson = host.perform_on_click(History::Revert.into()).reform(|event| {
        // This button is about to be removed, so the focus must move.
        dom::focus_soon("go-on".to_owned());
        event
    });
    html! {
        <div class="going detour-do">
            <button id="go-on" class="go" type="button" onclick={host.perform_on_click(Lesson::NextStep.into())}>{ WATCH_NEXT.get(lang) }</button>
            <button class="btn" type="button" onclick={host.perform_on_click(Lesson::PreviousStep.into())}>{ WATCH_BACK.get(lang) }</button>
            { super::suggestions::render_write_button(host, lang) }
            <button id="to-lesson" class="btn" type="button" aria-keyshortcuts="L" onclick={to_lesson}>{ BACK_TO_LESSON.get(lang) }<kbd class="not-phone" aria-hidden="true">{ "L" }</kbd></button>
        </div>
    }
}
