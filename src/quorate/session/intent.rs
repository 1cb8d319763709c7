//! The one door into a session: everything that a person does is an [`Intent`].

use super::{Action, Arrange, Session};
use crate::model::{Manner, NodeId};
use crate::scenario::{Deviation, Parameter, Refusal};
use crate::sim::{FaultType, Intervention};
use crate::survive::Cluster;

/// Something that a person asks of a session. Unlike [`Action`] and [`Edit`](super::Edit), it can gain variants.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum Intent {
    /// Carries out an action.
    Act(Action),
    /// Names a node; an empty name takes its own away. The run stays the same, and so does what is said about it.
    Rename(NodeId, String),
    /// Changes sites, duties or liars. If the run is the model of a real cluster, the cluster's sites change too.
    Arrange(Arrange),
    /// Stops a node cleanly, now and for good.
    StopCleanly(NodeId),
    /// Crashes a node in a manner, or pauses its agent, now and for good.
    Fail(NodeId, Manner),
    /// Opens the run of another cluster. It shows the same losses as the open one, if its table has that row.
    SetCluster(Box<Cluster>),
    /// Gives the nodes of the run with the focus another source, and runs it to the same moment. Changes in a row are
    /// undone together.
    SetScript(String),
    /// Moves an intervention along the timeline. Of a delay, a copy or a hold, the end moves. A drop goes to the nearest
    /// message of the same kind on the same link.
    MoveIntervention {
        /// Its index.
        place: usize,
        /// The intervention as it was when the move began.
        hand: Intervention,
        /// The distance in µs; back if negative.
        by: i64,
        /// Whether a drop goes to the next such message in that direction instead.
        is_step: bool,
        /// Moves with the same gesture number are undone together.
        gesture: u32,
    },
    /// Sets a time of a fault, a weight, a threshold or a setting. Unlike with [`Edit::Weight`](super::Edit::Weight), a majority
    /// follows the weights, unless it is pinned or a goal is being tried.
    Set {
        /// What is set.
        parameter: Parameter,
        /// Its value, which is limited to those that it can have.
        value: u64,
        /// Changes with the same gesture number are undone together.
        gesture: Option<u32>,
    },
    /// Gives each phase its usual threshold, which follows the weights from then on.
    Unpin,
    /// Takes back one edit, and keeps the others.
    #[doc(hidden)]
    Revert(Deviation),
    /// Goes to the last step of the story as soon as the run is computed, even past unanswered questions.
    #[doc(hidden)]
    TellLast,
    /// Opens or changes the sandbox.
    #[doc(hidden)]
    Live(super::LiveIntent),
    /// Sets the starting state.
    #[doc(hidden)]
    State(super::StateIntent),
}

impl Session {
    /// Carries out an intent. A change that a recording, a goal or [`Self::allow`] rules out is no error: nothing
    /// changes, and [`Self::take_fixed`] names the field.
    ///
    /// # Errors
    /// If a name, a cluster or a source is not one that a document could have.
    pub fn perform(&mut self, intent: Intent) -> Result<(), Refusal> {
        if let Intent::SetCluster(cluster) = &intent {
            self.open_cluster(cluster)
        } else if let Intent::SetScript(source) = &intent {
            self.replace_script(source)
        } else if let Intent::Arrange(change) = &intent {
            self.rearrange_with_cluster(change)
        } else if let Intent::State(intent) = intent {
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
    /// If a name is not one that a document could have.
    #[doc(hidden)]
    pub fn perform_built_in(&mut self, intent: Intent) -> Result<(), Refusal> {
        match intent {
            Intent::Act(action) => self.act(action),
            Intent::Rename(node, name) => self.name_node(node, &name)?,
            Intent::Arrange(change) => self.rearrange(&change)?,
            Intent::StopCleanly(node) => self.add_fault(&FaultType::from_manner(node, Manner::Clean)),
            Intent::Fail(node, manner) => self.add_fault(&FaultType::from_manner(node, manner)),
            Intent::SetCluster(_) => self.fixed = Some("cluster"),
            Intent::SetScript(_) => self.fixed = Some("script"),
            Intent::MoveIntervention { place, hand, by, is_step, gesture } => {
                self.shift_intervention(place, &hand, by, is_step, gesture);
            }
            Intent::Set { parameter, value, gesture } => self.set(parameter, value, gesture),
            Intent::TellLast => self.when_computed(Self::tell_last),
            Intent::Live(intent) => self.perform_live(intent),
            Intent::State(_) => self.fixed = Some("state"),
            Intent::Unpin => self.unpin(),
            Intent::Revert(edit) => self.revert(edit)?,
        }
        Ok(())
    }

    /// Performs [`Intent::Act`], which cannot fail.
    pub fn apply(&mut self, action: Action) {
        self.act(action);
    }

    /// Performs [`Intent::Rename`].
    ///
    /// # Errors
    /// If the name is not one that a document could have.
    pub fn rename(&mut self, node: NodeId, name: &str) -> Result<(), Refusal> {
        self.perform(Intent::Rename(node, name.to_owned()))
    }

    /// Performs [`Intent::Arrange`].
    ///
    /// # Errors
    /// If a name is not one that a site could have.
    pub fn arrange(&mut self, change: &Arrange) -> Result<(), Refusal> {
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
    pub fn set_cluster(&mut self, cluster: &Cluster) -> Result<(), Refusal> {
        self.perform(Intent::SetCluster(Box::new(cluster.clone())))
    }

    /// Performs [`Intent::SetScript`].
    ///
    /// # Errors
    /// If the source is too long.
    pub fn set_script(&mut self, source: &str) -> Result<(), Refusal> {
        self.perform(Intent::SetScript(source.to_owned()))
    }

    /// Performs [`Intent::MoveIntervention`], which cannot fail.
    pub fn move_intervention(
        &mut self,
        place: usize,
        hand: &Intervention,
        by: i64,
        is_step: bool,
        gesture: u32,
    ) {
        _ = self.perform(Intent::MoveIntervention { place, hand: *hand, by, is_step, gesture });
    }
}
