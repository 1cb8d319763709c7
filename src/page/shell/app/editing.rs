//! The lazily loaded wasm part for editing a story's run: menus, goals, the outcome bar and the table of changes.
//! Figures do not need it.

use super::rest::rest;
use crate::canvas::words::NAME_UNFIT;
use crate::host::{Host, Rest as Hosted};
use crate::platform::parts::{self, Missing, later};
use crate::setup::deciding;
use crate::stage::popover::answer;
use crate::watch::{fields_words, goal, tools};
use crate::words::{self, say};
use quorate::model::late::{Functions, Late};
use quorate::scenario::{Parameter, Scenario};
use quorate::session::{Action, Intent, LiveIntent, Session};
use std::rc::Rc;

impl Functions for Hosted {
    const TABLE: &'static Self = &Self {
        change,
        part: crate::stage::choices::part,
        answer,
        sequence: crate::stage::sequence::sequence,
        pins: crate::timeline::pins::pins,
        outcomes: crate::timeline::outcomes::outcomes,
        changes: crate::changes::table,
        presenter: crate::sandbox::presenter,
        reason: crate::changes::reason,
        strip: crate::timeline::strip::strip,
        lone_forker: Scenario::lone_forker,
        caption: quorate::view::caption,
        deciding,
        goal,
        tools,
        earlier_answer: crate::watch::earlier_answer,
        fields: fields_words,
    };
}

pub(super) static EDITING: Late<Hosted> = Late::empty();

/// Downloads the wasm for editing scenarios, unless it is already loaded. Returns [`Session::apply`], which the
/// separately loaded player code must not reference directly.
pub(super) async fn fetch() -> Result<fn(&mut Session, Action), Missing> {
    parts::fetch(open).await
}

later! {
    editing: fn open() -> fn(&mut Session, Action) {
        fill();
        Session::apply
    }
}

/// Registers the entry points of the editing code and of the story player. Only lazily loaded code may call this.
pub(super) fn fill() {
    super::player::fill();
    quorate::status::fill();
    EDITING.fill();
}

/// Performs an intent, or shows an error that explains why it was rejected.
fn change(host: &Host, session: &mut Session, mut intent: Intent) {
    if let Intent::Set { parameter: Parameter::Weight(node), value, .. } = &mut intent {
        let asked = std::mem::replace(value, session.keeping_roles(Parameter::Weight(*node), *value));
        if asked != *value {
            let text = if asked == 0 { words::KEEPS_A_VOTE } else { words::GETS_NO_VOTE };
            host.notify(say(text, host.lang(), &[("node", &host.name(*node))]));
        }
    }
    let is_naming = matches!(intent, Intent::Rename(..) | Intent::Arrange(_));
    // Hide the outcome bar, because any other kind of edit would force it to be recomputed.
    if !matches!(
        intent,
        Intent::Set { .. } | Intent::Unpin | Intent::Act(Action::Undo | Action::Redo | Action::Ask(_))
    ) {
        host.handled().parameter.take();
    }
    let opened = matches!(intent, Intent::Live(_)).then(|| Rc::clone(session.opened()));
    let restarts = matches!(intent, Intent::Live(LiveIntent::StartAgain));
    let performed = match rest() {
        Some(rest) => (rest.perform)(host, session, intent),
        None => session.perform_built_in(intent),
    };
    if restarts || opened.is_some_and(|opened| !Rc::ptr_eq(&opened, session.opened())) {
        crate::shell::opening::play_if_live(session);
    }
    let Err(refusal) = performed else { return };
    let lang = host.lang();
    host.complain(match is_naming {
        true => say(NAME_UNFIT, lang, &[("what", refusal.expected.get(lang))]),
        false => refusal.sentence(lang),
    });
}
