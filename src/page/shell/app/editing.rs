//! The functions for editing a run, which the first download calls through a table.

use super::rest::full_page_functions;
use crate::canvas::words::NAME_UNFIT;
use crate::host::{Host, LazyFunctions as Hosted};
use crate::setup::render_deciding_settings;
use crate::stage::popover::render_menu;
use crate::watch::{describe_editable_fields, render_goal_card};
use crate::words::{self, localize};
use quorate::model::Lang;
use quorate::scenario::Scenario;
use quorate::session::{Applied, Command, Edit, History, Lesson, Open, Rejected, Session, VotesEdit};
use std::rc::Rc;

pub(super) const PANEL_FUNCTIONS: Hosted = Hosted {
    perform,
    apply_topology_gesture: crate::stage::menu_actions::change_partition,
    render_context_menu: render_menu,
    render_sequence_view: super::sequence::render,
    render_action_markers: crate::timeline::markers::render_action_markers,
    render_timeline_outcomes: crate::timeline::outcomes::render_outcome_rows,
    render_changes_table: crate::changes::render_table,
    render_live_actions: crate::sandbox::render_live_actions,
    render_live_conditions: crate::sandbox::render_conditions,
    render_what_if: crate::timeline::outcome_bar::render_what_if,
    render_weight_input: crate::watch::render_weight_input,
    node_that_can_fork_alone: Scenario::node_that_can_fork_alone,
    caption_for_frame: quorate::view::caption,
    render_deciding_setting: render_deciding_settings,
    render_goal: render_goal_card,
    render_story_status: crate::watch::render_story_status,
    render_fault_rows: crate::timeline::render_fault_rows,
    prepare_sequence_figure: super::sequence::prepare_figure,
};

/// Performs a command, and tells the user about anything that was rejected, limited or removed.
fn perform(host: &Host, session: &mut Session, command: Command) {
    if !keeps_outcome_bar(&command) {
        host.active_parameter().parameter.take();
    }
    let is_own_run = session.interrupted_lesson().is_none();
    if matches!(command, Command::Open(_))
        || is_own_run && matches!(command, Command::History(History::Revert))
    {
        host.reset_disclosure();
    } else if is_own_run && session.is_edited() && session.goal().is_none() {
        // The controls must stay if this command happens to restore the original run.
        host.disclosure().controls.set(true);
    }
    // The open lesson, if its author is recording the solution to a goal.
    let recorded = session.recording_goal_index().map(|_| Rc::clone(session.opened()));
    let result = match (command, full_page_functions()) {
        (Command::Open(Open::Scenario(scenario, at)), Some(rest)) => {
            (rest.open_scenario)(host, session, scenario, at)
        }
        (command, _) => session.perform(command),
    };
    let lang = host.lang();
    if recorded.is_some_and(|opened| !Rc::ptr_eq(&opened, session.opened())) {
        host.notify(words::lesson::RECORD_LEFT.get(lang));
    }
    match result {
        Ok(Applied::Done | Applied::Unchanged) => {}
        Ok(Applied::RemovedActions(count)) => {
            host.notify(localize(words::LEFT_OUT, lang, &[("n", &count.to_string())]))
        }
        Ok(Applied::KeptRole { node, is_voter }) => {
            let text = if is_voter { words::KEEPS_A_VOTE } else { words::GETS_NO_VOTE };
            host.notify(localize(text, lang, &[("node", &host.node_name(node))]));
        }
        Ok(Applied::Restarted) => crate::shell::opening::play_if_live(session),
        Ok(Applied::RestartedWithout { faults, sites }) => {
            crate::shell::opening::play_if_live(session);
            let text = match (faults, sites) {
                (true, true) => words::FAULTS_AND_SITES_DROPPED,
                (true, false) => words::FAULTS_DROPPED,
                (false, _) => words::SITES_DROPPED,
            };
            host.notify(text.get(lang));
        }
        Err(Rejected::Locked(_)) => host.show_error(describe_lock(session, lang)),
        Err(Rejected::InvalidName(error)) => {
            host.show_error(localize(NAME_UNFIT, lang, &[("what", error.expected.get(lang))]))
        }
        Err(Rejected::TooManyChanges) => host.show_error(words::NO_ROOM_FOR_CHANGES.get(lang).to_owned()),
        Err(Rejected::Invalid(error)) => host.show_error(error.sentence(lang)),
    }
}

/// Returns whether the outcome bar stays. Any other command hides it, because it would have to be recomputed.
const fn keeps_outcome_bar(command: &Command) -> bool {
    matches!(
        command,
        Command::Edit {
            edit: Edit::Set(..)
                | Edit::Adjust(..)
                | Edit::Votes(VotesEdit::ResetThresholds | VotesEdit::Raise(..)),
            ..
        } | Command::History(History::Undo | History::Redo)
            | Command::Lesson(Lesson::Answer(_) | Lesson::LeaveGoal)
            | Command::Explain(_)
            | Command::TimeBar(_)
    )
}

/// Explains why a field cannot be edited.
fn describe_lock(session: &Session, lang: Lang) -> String {
    match describe_editable_fields(session, lang).as_str() {
        _ if session.plays_recording() => words::recording::RECORDING_FIXED.get(lang).to_owned(),
        _ if session.recording().is_some() => words::lesson::RECORD_FIXED.get(lang).to_owned(),
        "" => words::EMBED_FIXED.get(lang).to_owned(),
        what => localize(words::GOAL_FIXED, lang, &[("what", what)]),
    }
}
