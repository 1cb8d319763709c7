//! The editor for the nodes' starting state. While it is open, the run is paused at time zero.

use super::changes::EditScope;
use super::nodes::set_node_count;
use super::reconcile::apply_and_reconcile;
use super::{Applied, Rejected, Selection, Session};
use crate::model::{ArgKind, Ballot, Index, NodeId, NodeSet, Term, Time};
use crate::scenario::state::{LOG_HOLE, NodeState, StateShorthand};
use crate::scenario::{LOG_MAX, Scenario, TERM_MAX, trim_per_node_values};

/// The maximum number of log entries that the editor copies from a run. Longer logs would not fit on the screen.
const COPIED_ENTRIES_MAX: u32 = 12;

/// A user action in the starting state editor.
#[derive(Clone, Debug)]
pub enum StateEdit {
    /// Opens the editor, and removes the faults and manual actions. A scenario without a starting state gets the
    /// logs at the playhead.
    Open,
    /// Closes the starting state editor and shows the diagram again, paused at time zero.
    Close,
    /// Shows or hides the analysis of the starting state (such as who can win an election) in Present mode.
    RevealAnswers(bool),
    /// Sets the entry at a position of a node's log.
    SetLogEntry(NodeId, usize, Term),
    /// Sets a node's state other than its log.
    SetNodeState(NodeId, NodeState),
    /// Marks a Raft server as down from the start, or as running.
    SetDown(NodeId, bool),
    /// Replaces all logs or proposals. Two or more rows also set the number of nodes.
    ReplaceRows(StateShorthand),
    /// Removes the initial logs and all other starting state from every node.
    Clear,
}

/// The visibility of the starting state editor and of its analysis, such as who can win an election.
#[derive(Clone, Copy, Default)]
pub(super) struct StateEditor {
    pub(super) is_open: bool,
    /// Whether the state violates an invariant.
    is_state_invalid: bool,
    is_analysis_revealed: bool,
}

impl Session {
    /// Returns whether the starting state editor is displayed instead of the diagram.
    #[must_use]
    pub const fn is_state_editor_shown(&self) -> bool {
        self.state_editor.is_open || self.state_editor.is_state_invalid
    }

    /// Whether the starting state violates an invariant, so that the run must be neither played nor shown.
    #[must_use]
    pub const fn has_invalid_starting_state(&self) -> bool {
        self.state_editor.is_state_invalid
    }

    /// Returns whether the analysis of the starting state (such as who can win an election) is hidden because the
    /// presenter has not revealed it yet.
    #[must_use]
    pub const fn hides_state_analysis(&self) -> bool {
        self.is_in_present_mode && !self.state_editor.is_analysis_revealed
    }

    /// Opens the editor if the scenario is live and has a starting state but no later faults or manual actions,
    /// because such a scenario is an exercise about that state.
    pub(super) fn maybe_open_state_editor(&mut self) {
        let scenario = &self.scenario;
        self.state_editor.is_open = self.is_live()
            && scenario.has_starting_state()
            && scenario.faults.len() == scenario.initially_down().len()
            && scenario.faults.iter().all(|crash| crash.until.is_none())
            && scenario.manual_actions.is_empty();
        self.update_state_editor();
        self.changed.moment = true;
    }

    /// Revalidates the starting state after the scenario has changed, and hides its analysis from the audience again.
    pub(super) fn update_state_editor(&mut self) {
        let fits = self.playback.target_time == Time(0) && self.scenario.entry.starting_state_kind.is_some();
        self.state_editor = StateEditor {
            is_open: self.state_editor.is_open && fits,
            is_state_invalid: !self.scenario.is_runnable(),
            is_analysis_revealed: false,
        };
        self.playback.playing &= !self.is_state_editor_shown();
    }

    /// Closes the editor, because the playhead is about to move. Returns `false` if the starting state is invalid, in
    /// which case the editor stays and the run must not be played.
    pub(super) const fn try_close_state_editor(&mut self) -> bool {
        self.state_editor.is_open &= self.has_invalid_starting_state();
        !self.has_invalid_starting_state()
    }

    pub(super) fn edit_starting_state(&mut self, edit: StateEdit) -> Result<Applied, Rejected> {
        self.changed.moment = true;
        match edit {
            StateEdit::Open if self.is_live() && self.scenario.entry.starting_state_kind.is_some() => {
                self.open_state_editor()
            }
            StateEdit::Open => Ok(Applied::Unchanged),
            StateEdit::Close => {
                self.try_close_state_editor();
                Ok(Applied::Done)
            }
            StateEdit::RevealAnswers(is_revealed) => {
                self.state_editor.is_analysis_revealed = is_revealed;
                Ok(Applied::Done)
            }
            StateEdit::SetLogEntry(node, position, term) => self.edit_state(|scenario| {
                if let Some(log) = scenario.logs.get_mut(node.index()).filter(|_| position < LOG_MAX) {
                    log.resize(log.len().max(position + 1), LOG_HOLE);
                    log[position] = term;
                }
            }),
            StateEdit::SetNodeState(node, state) => self.edit_state(|scenario| {
                if let Some(own) = scenario.state.get_mut(node.index()) {
                    *own = state;
                }
            }),
            StateEdit::SetDown(node, is_down) => self.edit_state(|scenario| {
                let down = scenario.initially_down();
                scenario.set_initially_down(
                    scenario
                        .nodes()
                        .filter(|own| if *own == node { is_down } else { down.contains(*own) })
                        .collect(),
                );
            }),
            StateEdit::ReplaceRows(rows) => self.edit_state(|scenario| replace_rows(scenario, rows)),
            StateEdit::Clear => self.edit_state(|scenario| {
                scenario.set_initially_down(NodeSet::EMPTY);
                (scenario.logs, scenario.state) = Default::default();
            }),
        }
    }

    fn open_state_editor(&mut self) -> Result<Applied, Rejected> {
        let captured = (!self.scenario.has_starting_state()).then(|| self.logs_at_playhead());
        let (may_heal, may_drop) = (self.may_edit("faults"), self.may_edit("by_hand"));
        let mut kept = Scenario::clone(&self.scenario);
        self.remove_changes_after(&mut kept, None);
        self.edit_state(|scenario| {
            scenario.remove_actions(may_heal, may_drop);
            (scenario.changes, scenario.settings_changes) = (kept.changes, kept.settings_changes);
            if let Some(logs) = captured {
                scenario.logs = logs;
            }
        })
    }

    /// Returns the first entries of each node's log at the playhead. A log that starts with a snapshot counts as empty.
    fn logs_at_playhead(&self) -> Vec<Vec<Term>> {
        let run = self.first_run.run();
        let has_ballots = run.spec().epoch.kind == ArgKind::Ballot;
        let round = |term: Term| if has_ballots { Ballot::from_bits(term.0).round() } else { term.0 };
        let log = |node| {
            let seen = run.inspect(node);
            let rounds =
                (1..=COPIED_ENTRIES_MAX).map_while(|index| Some(round(seen.held(Index(index))?.term)));
            rounds.take_while(|round| (1..=TERM_MAX).contains(round)).map(Term).collect()
        };
        self.scenario.nodes().map(log).collect()
    }

    /// Edits the starting state and rewinds to time zero. The scenario passed to `apply` has a log and a state for
    /// every node.
    fn edit_state(&mut self, apply: impl FnOnce(&mut Scenario)) -> Result<Applied, Rejected> {
        self.state_editor.is_open = true;
        let result = self.try_edit_with(EditScope::WholeRun, None, |before, _| {
            apply_and_reconcile(before, None, false, |scenario| {
                scenario.logs.resize(before.weights.len(), Vec::new());
                scenario.state.resize(before.weights.len(), NodeState::default());
                apply(scenario);
                scenario.logs.iter_mut().for_each(|log| trim_per_node_values(log, LOG_MAX));
                trim_per_node_values(&mut scenario.logs, scenario.weights.len());
                trim_per_node_values(&mut scenario.state, scenario.weights.len());
                scenario != before
            })
        });
        // The playhead moves after the edit, so that undoing it returns to the same moment.
        if self.playhead_target() > Time(0) || self.is_live() && self.seekable_end() > Time(0) {
            self.state_editor.is_open = true;
            self.rewind();
        }
        self.set_playing(false);
        self.selection = Selection::Nothing;
        result
    }
}

/// Replaces the logs or proposals. A change to one row is treated as a correction. A change to several rows starts
/// a new exercise, and so resets the leader, terms, promises and servers that are down.
fn replace_rows(scenario: &mut Scenario, rows: StateShorthand) {
    let before = StateShorthand::format_rows(scenario);
    set_rows(scenario, rows);
    let after = StateShorthand::format_rows(scenario);
    if before.iter().zip(&after).filter(|(old, new)| old.is_some() && old != new).count() > 1 {
        scenario.set_initially_down(NodeSet::EMPTY);
        for node in &mut scenario.state {
            *node = NodeState { accepted: node.accepted.take(), ..NodeState::default() };
        }
    }
}

fn set_rows(scenario: &mut Scenario, rows: StateShorthand) {
    let count = match &rows {
        StateShorthand::Logs(logs) => logs.len(),
        StateShorthand::Proposals(proposals) => proposals.len(),
    };
    // A single row describes one node, and does not shrink the cluster to that node.
    if count > 1 {
        set_node_count(scenario, scenario.weights.len() - scenario.stateful_nodes().len() + count);
        scenario.normalize_topology();
    }
    match rows {
        StateShorthand::Logs(logs) => scenario.logs = logs,
        StateShorthand::Proposals(proposals) => {
            scenario.state.resize(scenario.weights.len(), NodeState::default());
            let mut proposals = proposals.into_iter();
            for node in scenario.stateful_nodes() {
                scenario.state[node.index()].accepted = proposals.next().flatten();
            }
        }
    }
}
