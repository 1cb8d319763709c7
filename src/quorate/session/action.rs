//! The actions of a person. The list is closed: whatever else can be asked of a session is an [`Intent`](super::Intent).

use super::{Edit, Selection, Side, Speed};
use crate::model::Time;
use crate::scenario::Scenario;
use crate::tell::{Reader, Topic};

/// An action of a person.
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
    /// Goes to a time, but not past an unanswered question.
    Seek(Time),
    /// Goes to a time, even past unanswered questions. Meant for the page that embeds a run, not for a reader.
    SeekPast(Time),
    /// Goes to the event that a record of the trace belongs to.
    SeekRecord(usize),
    /// Sets the speed of playing.
    SetSpeed(Speed),
    /// Changes the scenario. Edits with the same gesture number (one drag) are undone together.
    Edit(Edit, Option<u32>),
    /// Undoes the last change.
    Undo,
    /// Redoes the last change that was undone.
    Redo,
    /// Opens another scenario, at the given time or at the author's start.
    Open(Box<Scenario>, Option<Time>),
    /// Names the original that the open scenario is a modified copy of.
    MadeFrom(Box<Scenario>),
    /// Computes the run again, because more properties can be checked now.
    Check,
    /// Goes back to the scenario as it was opened; this can be undone.
    Revert,
    /// Goes this many stops forward in the tale, or back if negative.
    Tell(i32),
    /// Plays from shortly before the point where the reader's changes for a goal first change the run.
    Replay,
    /// Leaves the reader's current goal and restores the run as it was before.
    LeaveGoal,
    /// Answers the question at which the run waits, by the index of the answer.
    Answer(usize),
    /// Continues with a goal from the story of the original scenario, by its beat.
    Try(usize),
    /// Applies the goal's solution to the scenario.
    Solve,
    /// Says whether the lesson is being written: then its words stay, whatever else is changed.
    Write(bool),
    /// Starts to record the solution of a goal, by its beat: the following changes become the solution.
    Record(usize),
    /// Continues such a recording after a reload: the open scenario was made from the lesson for the goal of
    /// this beat.
    RecordOn(usize),
    /// Ends the recording and keeps the solution, or drops it. The scenario is restored either way.
    KeepSolution(bool),
    /// Tells the story again from its first sentence, with all answers forgotten.
    Retell,
    /// Sets the reader's language, pace and abilities.
    Read(Reader),
    /// Selects something for a closer look.
    Select(Selection),
    /// Asks for the reason of something on show.
    Ask(Topic),
    /// Turns to one of the two labs.
    Look(Side),
}
