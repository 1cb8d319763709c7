//! The basic user actions on a session. The enum is exhaustive, so any new request must be added to
//! [`Intent`](super::Intent) instead.

use super::{Edit, Selection, Side, Speed};
use crate::model::Time;
use crate::scenario::Scenario;
use crate::tell::{ExplanationTopic, Reader};

/// A user action that controls playback or changes the session.
#[derive(Clone, Debug)]
pub enum Action {
    /// Plays if paused, pauses if playing.
    Toggle,
    /// Starts playing.
    Play,
    /// Stops playing.
    Pause,
    /// Goes this many events forward, or back if negative; heartbeats are skipped.
    Step(i32),
    /// Goes this many notable events forward, or back if negative.
    Jump(i32),
    /// Moves the playhead to this time, but not past an unanswered question in the story.
    Seek(Time),
    /// Goes to a time, even past unanswered questions. Meant for the page that embeds a run, not for a reader.
    SeekPast(Time),
    /// Goes to the event that a record of the trace belongs to.
    SeekRecord(usize),
    /// Sets the playback speed.
    SetSpeed(Speed),
    /// Changes the scenario. Edits with the same gesture number (one drag) are undone together.
    Edit(Edit, Option<u32>),
    /// Undoes the last change.
    Undo,
    /// Redoes the last change that was undone.
    Redo,
    /// Opens another scenario, at the given time or at the author's start.
    Open(Box<Scenario>, Option<Time>),
    /// Sets the original scenario from which the open scenario was derived.
    MadeFrom(Box<Scenario>),
    /// Recomputes the run, because the page has loaded the code for more property checks.
    Check,
    /// Goes back to the scenario as it was opened; this can be undone.
    Revert,
    /// Moves this many narration steps forward, or back if negative.
    Tell(i32),
    /// Plays from shortly before the point where the reader's edits for a goal first affect the run.
    Replay,
    /// Leaves the reader's current goal and restores the run as it was before.
    LeaveGoal,
    /// Answers the pending question with the choice at this index.
    Answer(usize),
    /// Resumes the goal at this step of the original scenario's story.
    Try(usize),
    /// Applies the goal's solution to the scenario.
    Solve,
    /// Turns authoring mode on or off. In this mode, edits never remove the lesson's text.
    Write(bool),
    /// Starts recording the solution of the goal at this story step. The following edits become the solution.
    Record(usize),
    /// Resumes recording a solution after a reload. The open scenario is the solution so far for the goal at this
    /// story step.
    RecordOn(usize),
    /// Stops recording a goal's solution, and saves it if the flag is true. The scenario is restored either way.
    KeepSolution(bool),
    /// Restarts the story from its first caption and clears all answers.
    Retell,
    /// Sets the reader's language, pace and abilities.
    Read(Reader),
    /// Selects an item to inspect.
    Select(Selection),
    /// Requests an explanation of something that is displayed.
    Ask(ExplanationTopic),
    /// Moves the focus to one of the two side-by-side runs.
    Look(Side),
}
