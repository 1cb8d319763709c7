//! The entry point for changing a session. Every user request is an [`Intent`].

use super::{Action, Session, TopologyEdit};
use crate::model::NodeId;
use crate::scenario::{InputError, Parameter, ScenarioDifference};
use crate::sim::{FaultKind, ManualAction, Shutdown};
use crate::survive::Cluster;

/// A user's request to a session. Unlike [`Action`] and [`Edit`](super::Edit), this enum can gain variants.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Intent {
    /// Carries out an action.
    Act(Action),
    /// Renames a node. An empty name restores the default. The run and its description are unaffected.
    Rename(NodeId, String),
    /// Changes the sites, node config or Byzantine nodes. If the run models a real cluster, the cluster's sites
    /// change too.
    Arrange(TopologyEdit),
    /// Shuts a node down cleanly and permanently at the playhead.
    StopCleanly(NodeId),
    /// Adds a permanent fault at the playhead.
    Fail(FaultKind),
    /// Opens a run that models another real cluster. It simulates the same failures as the current run, if the new
    /// cluster's failure table includes them.
    SetCluster(Box<Cluster>),
    /// Replaces the focused run's script and reruns it up to the playhead. Consecutive script edits are undone
    /// together.
    SetScript(String),
    /// Moves a manual action along the timeline. For a delay, duplicate or hold, its end moves. A drop moves to the
    /// nearest message of the same type on the same link.
    MoveIntervention {
        /// The index of the manual action.
        place: usize,
        /// The manual action as it was when the move began.
        hand: ManualAction,
        /// The offset in µs. A negative offset moves the action earlier.
        by: i64,
        /// Whether a manual message drop moves to the next matching message in the direction of `by`, regardless of
        /// the distance.
        is_step: bool,
        /// Moves with the same gesture number are undone together.
        gesture: u32,
    },
    /// Sets a fault time, weight, threshold or setting. Unlike with [`Edit::Weight`](super::Edit::Weight), a
    /// majority threshold is recomputed from the weights, unless it is pinned or the reader is attempting a goal.
    Set {
        /// The parameter to set.
        parameter: Parameter,
        /// The new value, which is clamped to the parameter's range.
        value: u64,
        /// Changes with the same gesture number are undone together.
        gesture: Option<u32>,
    },
    /// Resets each phase's quorum threshold to its default, which is then recomputed whenever the weights change.
    Unpin,
    /// Reverts one edit and keeps the others.
    #[doc(hidden)]
    Revert(ScenarioDifference),
    /// Goes to the last step of the story as soon as the run is computed, even past unanswered questions.
    #[doc(hidden)]
    SeekToLastStoryStep,
    /// Opens or changes the sandbox.
    #[doc(hidden)]
    Live(super::LiveIntent),
    /// Sets the starting state.
    #[doc(hidden)]
    EditStartingState(super::StateEditorAction),
}

impl Session {
    /// Performs an intent. It is not an error if a recording, a goal or [`Self::allow`] forbids the change. In that
    /// case, nothing changes and [`Self::take_rejected_field`] returns the locked field.
    ///
    /// # Errors
    /// If a name, cluster or script would be invalid in a scenario file.
    pub fn perform(&mut self, intent: Intent) -> Result<(), InputError> {
        if let Intent::SetCluster(cluster) = &intent {
            self.open_cluster(cluster)
        } else if let Intent::SetScript(source) = &intent {
            self.replace_script(source)
        } else if let Intent::Arrange(change) = &intent {
            self.edit_topology_and_cluster(change)
        } else if let Intent::EditStartingState(intent) = intent {
            self.perform_state(intent);
            Ok(())
        } else {
            self.perform_built_in(intent)
        }
    }

    /// Like [`Self::perform`], but without the code for scripts, real clusters and starting states, for a page that has
    /// not loaded them.
    ///
    /// # Errors
    /// If a name would be invalid in a scenario file.
    #[doc(hidden)]
    pub fn perform_built_in(&mut self, intent: Intent) -> Result<(), InputError> {
        match intent {
            Intent::Act(action) => self.perform_action(action),
            Intent::Rename(node, name) => self.rename_node(node, &name)?,
            Intent::Arrange(change) => self.edit_topology(&change)?,
            Intent::StopCleanly(node) => {
                self.add_fault(&FaultKind::Crash { node, amnesia: false, shutdown: Shutdown::Clean })
            }
            Intent::Fail(kind) => self.add_fault(&kind),
            Intent::SetCluster(_) => self.rejected_field = Some("cluster"),
            Intent::SetScript(_) => self.rejected_field = Some("script"),
            Intent::MoveIntervention { place, hand, by, is_step, gesture } => {
                self.shift_manual_action(place, &hand, by, is_step, gesture);
            }
            Intent::Set { parameter, value, gesture } => self.set_parameter(parameter, value, gesture),
            Intent::SeekToLastStoryStep => self.when_computed(Self::seek_to_last_step),
            Intent::Live(intent) => self.perform_live(intent),
            Intent::EditStartingState(_) => self.rejected_field = Some("state"),
            Intent::Unpin => self.unpin_thresholds(),
            Intent::Revert(edit) => self.revert(edit)?,
        }
        Ok(())
    }

    /// Performs [`Intent::Act`], which cannot fail.
    pub fn apply(&mut self, action: Action) {
        self.perform_action(action);
    }

    /// Performs [`Intent::Rename`].
    ///
    /// # Errors
    /// If the node name is invalid.
    pub fn rename(&mut self, node: NodeId, name: &str) -> Result<(), InputError> {
        self.perform(Intent::Rename(node, name.to_owned()))
    }

    /// Performs [`Intent::Arrange`].
    ///
    /// # Errors
    /// If a site name is invalid.
    pub fn arrange(&mut self, change: &TopologyEdit) -> Result<(), InputError> {
        self.perform(Intent::Arrange(change.clone()))
    }

    /// Performs [`Intent::StopCleanly`], which cannot fail.
    pub fn stop_cleanly(&mut self, node: NodeId) {
        _ = self.perform(Intent::StopCleanly(node));
    }

    /// Performs [`Intent::SetCluster`].
    ///
    /// # Errors
    /// If the cluster is not valid.
    pub fn set_cluster(&mut self, cluster: &Cluster) -> Result<(), InputError> {
        self.perform(Intent::SetCluster(Box::new(cluster.clone())))
    }

    /// Performs [`Intent::SetScript`].
    ///
    /// # Errors
    /// If the source is too long.
    pub fn set_script(&mut self, source: &str) -> Result<(), InputError> {
        self.perform(Intent::SetScript(source.to_owned()))
    }

    /// Performs [`Intent::MoveIntervention`], which cannot fail.
    pub fn move_intervention(
        &mut self,
        place: usize,
        hand: &ManualAction,
        by: i64,
        is_step: bool,
        gesture: u32,
    ) {
        _ = self.perform(Intent::MoveIntervention { place, hand: *hand, by, is_step, gesture });
    }
}
