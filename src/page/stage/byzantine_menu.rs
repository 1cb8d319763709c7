//! The menu items that make a node Byzantine or falsify a Byzantine node's message. This module is loaded lazily.

use crate::canvas::words;
use crate::host::Host;
use crate::words::{localize, round_name};
use quorate::model::{Forgery, Lang, Lie, NodeId};
use quorate::session::{Session, TopologyEdit};
use quorate::sim::MessageName;
use yew::prelude::*;

/// Renders the button that gives an honest node a twin. For a Byzantine node, renders the buttons that toggle false
/// replies to clients and remove all twins.
pub(super) fn render_node_actions(
    host: &Host,
    node: NodeId,
    close: &Callback<()>,
    lang: Lang,
) -> Option<Html> {
    let offers = host.read(|session| {
        let (scenario, answers) = (session.scenario(), Lie::Answers { from: node });
        let offers = match (scenario.is_byzantine(node), scenario.lies.contains(&answers)) {
            _ if !may_edit_byzantine(session) => Vec::new(),
            (false, _) => Vec::from_iter(
                scenario.can_get_twin(node).then_some((words::GIVE_TWIN, TopologyEdit::Twin(node))),
            ),
            (true, false) => {
                vec![(words::MISLEAD, TopologyEdit::Tell(answers)), (words::NO_TWINS, TopologyEdit::Honest)]
            }
            (true, true) => {
                vec![
                    (words::ANSWER_TRULY, TopologyEdit::Retract(answers)),
                    (words::NO_TWINS, TopologyEdit::Honest),
                ]
            }
        };
        offers.into_iter().map(|(text, change)| (text.get(lang).to_owned(), change)).collect()
    });
    render_buttons(host, offers, close)
}

/// Renders the buttons that falsify a message in flight, if its sender is Byzantine.
pub(super) fn render_message_actions(
    host: &Host,
    name: MessageName,
    close: &Callback<()>,
    lang: Lang,
) -> Option<Html> {
    let offers = host.read(|session| {
        let (scenario, run) = (session.scenario(), session.run());
        let kind = run.spec().messages.get(usize::from(name.kind))?.name;
        let lie = |how| Lie::Message { from: name.from, to: name.to, kind, nth: name.nth, how };
        let texts = [words::FORGE_VALUE, words::FORGE_LATER, words::FORGE_EARLIER];
        let all = Forgery::NAMED.map(|(_, how)| how).into_iter().zip(texts);
        if !may_edit_byzantine(session) || !scenario.is_byzantine(name.from) || name.copy {
            return None;
        } else if !scenario.can_tell(lie(Forgery::Value)) {
            return Some(Err(words::ONLY_PASSED_ON));
        } else if let Some((how, _)) = all.clone().find(|(how, _)| scenario.lies.contains(&lie(*how))) {
            return Some(Ok(vec![(words::RETRACT.get(lang).to_owned(), TopologyEdit::Retract(lie(how)))]));
        }
        let round = round_name(run.spec()).get(lang);
        let possible = all.filter(|(how, _)| run.can_forge(name, *how));
        Some(Ok(possible
            .map(|(how, text)| (localize(text, lang, &[("round", round)]), TopologyEdit::Tell(lie(how))))
            .collect()))
    })?;
    offers.map_or_else(
        |why| Some(html! { <small>{ why.get(lang) }</small> }),
        |offers| render_buttons(host, offers, close),
    )
}

fn may_edit_byzantine(session: &Session) -> bool {
    session.may_rename() && session.scenario().cluster.is_none()
}

fn render_buttons(host: &Host, offers: Vec<(String, TopologyEdit)>, close: &Callback<()>) -> Option<Html> {
    let button = |(text, change): (String, TopologyEdit)| {
        let (host, close) = (host.clone(), close.clone());
        let onclick = Callback::from(move |_| {
            close.emit(());
            host.perform(change.clone());
        });
        html! { <button class="btn" type="button" {onclick}>{ text }</button> }
    };
    (!offers.is_empty())
        .then(|| html! { <div class="pic-popover-list">{ for offers.into_iter().map(button) }</div> })
}
