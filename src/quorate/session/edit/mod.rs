//! Edits to the open scenario. The result is always valid, because values are clamped to their limits and an edit to a
//! nonexistent item has no effect.
//!
//! [`Session::edit`] passes each edit to the function for its topic. That function chooses an
//! [`EditScope`](super::changes::EditScope), and [`Session::try_edit_with`] applies the rules that all edits share.

mod faults;
mod manual;
mod setup;
mod text;

pub use faults::FaultEdit;
pub(super) use manual::add_manual_action;
#[cfg(test)]
pub(super) use manual::last_sent_messages;
pub use manual::{ManualEdit, MessageAction};
pub use setup::SetupEdit;
pub use text::TextEdit;

use super::perform::EDITORS;
use super::{Applied, GestureId, Rejected, Session, StateEdit, TimingEdit, TopologyEdit};
use crate::model::{NodeId, NodeSet};
use crate::scenario::{NetworkCondition, Parameter};

/// An edit to the open scenario.
#[derive(Clone, Debug, derive_more::From)]
pub enum Edit {
    /// Sets a fault time, weight, threshold or setting. The value is clamped to the parameter's range. A
    /// [live parameter](Session::is_live_parameter) changes from the playhead on, and any other for the whole run.
    Set(Parameter, u64),
    /// Adds to a parameter's value, as a press on **+** or **−** does, and otherwise acts like `Set`.
    Adjust(Parameter, i64),
    /// Changes several weights or thresholds at once.
    #[from]
    Votes(VotesEdit),
    /// Changes the timing or the priorities from the playhead on.
    Timing(TimingEdit),
    /// Sets a condition of all links from the playhead on.
    Condition(NetworkCondition, u64),
    /// Adds, changes or removes a fault.
    #[from]
    Fault(FaultEdit),
    /// Changes the faults from the playhead on, in one undo step. In a live run, this is a live action even if it
    /// shortens an earlier fault.
    Faults(Vec<FaultEdit>),
    /// Adds, moves or removes a manual action. Applies to the focused run.
    #[from]
    Manual(ManualEdit),
    /// Changes the protocol or the conditions of the whole run.
    #[from]
    Setup(SetupEdit),
    /// Changes the sites, node config or Byzantine nodes. If the run models a real cluster, the cluster's sites
    /// change too.
    #[from]
    Topology(TopologyEdit),
    /// Renames a node. An empty name restores the default. The run and its description are unaffected.
    Rename(NodeId, String),
    /// Changes the text, story or claims, and leaves the run unchanged.
    #[from]
    Text(TextEdit),
    /// Sets the starting state.
    #[from]
    State(StateEdit),
    /// Replaces the focused run's script and reruns it up to the playhead. Consecutive script edits are undone
    /// together.
    Script(String),
}

/// An edit of the weights and thresholds as a whole.
#[derive(Clone, Copy, Debug)]
pub enum VotesEdit {
    /// Resets each phase's quorum threshold to its default, which is then recomputed whenever the weights change. Like
    /// [`Edit::Set`], it applies from the playhead on if the thresholds are live.
    ResetThresholds,
    /// Gives each of these nodes at least this weight, from the playhead on.
    Raise(NodeSet, u8),
    /// Withdraws the change of weights at this index. The live run continues from the playhead as if it had never been
    /// requested.
    Withdraw(usize),
    /// Compares the run without any change of weights with a run that has the present weights from the start.
    ApplyFromStart,
}

impl Session {
    pub(super) fn edit(&mut self, edit: Edit, gesture: Option<GestureId>) -> Result<Applied, Rejected> {
        let editors = EDITORS.get();
        match edit {
            Edit::Set(parameter, value) => self.set_parameter(parameter, value, gesture),
            Edit::Adjust(parameter, by) => self.adjust_parameter(parameter, by, gesture),
            Edit::Votes(VotesEdit::ResetThresholds) => self.reset_thresholds(),
            Edit::Votes(VotesEdit::Raise(nodes, weight)) => self.raise_weights(nodes, weight),
            Edit::Votes(VotesEdit::Withdraw(index)) => self.withdraw_change(index),
            Edit::Votes(VotesEdit::ApplyFromStart) => self.apply_votes_from_start(),
            Edit::Timing(edit) => self.edit_timing(edit, gesture),
            Edit::Condition(condition, value) => self.set_network_condition(condition, value, gesture),
            Edit::Fault(edit) => self.edit_fault(&edit, gesture),
            Edit::Faults(edits) => self.edit_faults_at_playhead(&edits),
            Edit::Manual(edit) => self.edit_manual_actions(edit, gesture),
            Edit::Setup(edit) => self.edit_setup(&edit, gesture),
            Edit::Topology(edit) => match editors {
                Some(editors) => (editors.topology)(self, &edit),
                None => self.edit_topology(&edit),
            },
            Edit::Rename(node, name) => self.rename_node(node, &name),
            Edit::Text(edit) => self.edit_text(&edit, gesture),
            Edit::State(edit) => (editors.ok_or(Rejected::Locked("state"))?.state)(self, edit),
            Edit::Script(source) => (editors.ok_or(Rejected::Locked("script"))?.script)(self, &source),
        }
    }
}

fn set_and_report_change<T: PartialEq>(slot: &mut T, value: T) -> bool {
    let differs = *slot != value;
    *slot = value;
    differs
}

/// Removes the item at `index`, and returns whether there was one.
fn remove_and_report_change<T>(items: &mut Vec<T>, index: usize) -> bool {
    let exists = index < items.len();
    if exists {
        items.remove(index);
    }
    exists
}
