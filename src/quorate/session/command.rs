//! Everything that a user can ask of a session, grouped by topic, and the results of asking.

use super::{Edit, Selection, Side, Speed, TimeBarCommand};
use crate::catalogue::Entry;
use crate::model::{NodeId, Time};
use crate::scenario::{InputError, Scenario, ScenarioDifference};
use crate::survive::Cluster;
use crate::tell::{ExplanationTopic, Reader};

/// Identifies one gesture, such as a drag. Consecutive edits with the same ID are undone together.
pub type GestureId = u32;

/// A user's request to a session. The topics and the edits convert to it with `into`.
#[derive(Clone, Debug, derive_more::From)]
pub enum Command {
    /// Changes what is displayed, but not the scenario.
    #[from]
    Playback(Playback),
    /// Requests an explanation of something that is displayed.
    Explain(ExplanationTopic),
    /// Selects or visits the write or the outage that the time bar shows.
    #[from]
    TimeBar(TimeBarCommand),
    /// Takes, presents or writes a lesson.
    #[from]
    Lesson(Lesson),
    /// Takes edits back, or makes them again.
    #[from]
    History(History),
    /// Opens another scenario.
    #[from]
    Open(Open),
    /// Restarts the sandbox, or replaces its cluster.
    #[from]
    Sandbox(Sandbox),
    /// Changes the open scenario.
    Edit {
        /// The change.
        edit: Edit,
        /// The gesture that the edit is part of, if any.
        gesture: Option<GestureId>,
    },
}

impl Command {
    /// Creates the command for an edit that may be part of a gesture.
    pub fn edit(edit: impl Into<Edit>, gesture: Option<GestureId>) -> Self {
        Self::Edit { edit: edit.into(), gesture }
    }
}

/// A command that is needed for watching a run. Its code is in the initial wasm download.
#[derive(Clone, Copy, Debug)]
pub enum Playback {
    /// Plays if paused, pauses if playing.
    Toggle,
    /// Starts playing.
    Play,
    /// Stops playing.
    Pause,
    /// Stops a live run while a menu or dialog is open (`true`), or lets it continue if it was playing (`false`).
    Suspend(bool),
    /// Goes this many events forward, or back if negative; heartbeats are skipped.
    Step(i32),
    /// Goes this many notable events forward, or back if negative.
    Jump(i32),
    /// Moves this many narration steps forward, or back if negative.
    Tell(i32),
    /// Moves the playhead to this time, but not past an unanswered question in the story.
    Seek(Time),
    /// Goes to a time, even past unanswered questions. Meant for the page that embeds a run, not for a reader.
    SeekPast(Time),
    /// Goes to the event that a record of the trace belongs to.
    SeekRecord(usize),
    /// Plays from shortly before the point where the reader's edits for a goal first affect the run.
    Replay,
    /// Sets the playback speed.
    SetSpeed(Speed),
    /// Sets the reader's language, pace and abilities.
    Read(Reader),
    /// Selects an item to inspect.
    Select(Selection),
    /// Moves the focus to one of the two side-by-side runs.
    Look(Side),
    /// Recomputes the run, because the page has loaded the code for more property checks.
    Check,
}

/// A command of a lesson's reader, presenter or author.
#[derive(Clone, Copy, Debug)]
pub enum Lesson {
    /// Answers the pending question with the choice at this index.
    Answer(usize),
    /// Resumes the goal at this step of the original scenario's story.
    Try(usize),
    /// Like `Try`, for an attempt that is the reader's own even if it equals the goal's solution.
    TryOwn(usize),
    /// Applies the goal's solution to the scenario.
    Solve,
    /// Runs the attacks of the goal's opponent, and plays the simplest that wins.
    Attack,
    /// Picks the goal's choice at this index.
    Choose(usize),
    /// Leaves the reader's current goal and restores the run as it was before.
    LeaveGoal,
    /// Restarts the story from its first caption and clears all answers.
    Retell,
    /// Goes to the last step of the story as soon as the run is computed, even past unanswered questions.
    SeekToLastStoryStep,
    /// Goes to the next [step](crate::status::LiveStep) of a presented live run.
    NextStep,
    /// Goes to the previous step of a presented live run, or returns to the interrupted lesson if there is none.
    PreviousStep,
    /// Turns authoring mode on or off. In this mode, edits never remove the lesson's text.
    Write(bool),
    /// Starts recording the solution of the goal at this story step. The following edits become the solution.
    Record(usize),
    /// Resumes recording a solution after a reload. The open scenario is the solution so far for the goal at this
    /// story step.
    RecordOn(usize),
    /// Stops recording a goal's solution, and saves it if the flag is true. The scenario is restored either way.
    KeepSolution(bool),
}

/// A command that takes edits back, or makes them again.
#[derive(Clone, Copy, Debug)]
pub enum History {
    /// Undoes the last change.
    Undo,
    /// Redoes the last change that was undone.
    Redo,
    /// Goes back to the scenario as it was opened; this can be undone.
    Revert,
    /// Reverts one edit and keeps the others.
    RevertEdit(ScenarioDifference),
}

/// A command that opens a scenario. It is always allowed, and can be undone.
#[derive(Clone, Debug)]
pub enum Open {
    /// Opens a scenario, at the given time or at the scenario's start time.
    Scenario(Box<Scenario>, Option<Time>),
    /// Opens a scenario as a live run, at the given time or at the scenario's start time.
    Live(Box<Scenario>, Option<Time>),
    /// Opens a run that models another real cluster. It simulates the same failures as the current run, if the new
    /// cluster's failure table includes them.
    Cluster(Box<Cluster>),
    /// Opens and plays the protocol's first story.
    IntroStory,
    /// Sets the original from which the open scenario was derived. This completes the opening of a link.
    MadeFrom(Box<Scenario>),
}

/// A command that restarts the sandbox, or replaces its cluster.
#[derive(Clone, Copy, Debug)]
pub enum Sandbox {
    /// Opens another protocol's sandbox. The weights, faults and playhead position carry over where possible.
    SwitchProtocol(&'static Entry),
    /// Changes the number of nodes. The sandbox is reset if it is unedited, has regions or has nodes with different
    /// roles.
    SetNodeCount(usize),
    /// Opens the sandbox again, with its nodes in three regions (`true`) or at one site.
    SetRegions(bool),
    /// Goes back to the start of a new sandbox with the same protocol, number of nodes and regions. For a scenario that
    /// somebody has prepared, it is the same as `RemoveActions`.
    StartAgain,
    /// Goes back to time zero, without faults, changes of weights and manual actions.
    RemoveActions,
}

/// The result of a command that was allowed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Applied {
    /// There is nothing to report.
    Done,
    /// The edit had no effect, for example because its target does not exist.
    Unchanged,
    /// The edit also removed this many manual actions, because their targets no longer exist.
    RemovedActions(usize),
    /// The weight was limited, because the requested one would change the node's name, role or shard.
    KeptRole {
        /// The node whose weight was set.
        node: NodeId,
        /// Whether the node keeps a vote, rather than staying without one.
        is_voter: bool,
    },
    /// A live run was opened or rewound. The caller decides whether it plays.
    Restarted,
    /// Like `Restarted`, but the new cluster does not have the old one's faults or sites.
    RestartedWithout {
        /// Whether faults were dropped.
        faults: bool,
        /// Whether sites were dropped.
        sites: bool,
    },
}

/// The reason why a command was not carried out.
#[derive(Clone, Debug, PartialEq)]
pub enum Rejected {
    /// A recording, a goal or [`Session::allow`](super::Session::allow) locks this field of the scenario.
    Locked(&'static str),
    /// The name of a node or site would be invalid in a scenario file.
    InvalidName(InputError),
    /// A cluster, a script or the edited scenario would be invalid in a scenario file.
    Invalid(InputError),
    /// The run has no room for another change of timing or priorities.
    TooManyChanges,
}

impl<E: Into<Edit>> From<E> for Command {
    fn from(edit: E) -> Self {
        Self::edit(edit, None)
    }
}
