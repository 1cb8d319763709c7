//! The playground's state and logic, independent of the browser. User input enters through [`Session::perform`],
//! and wall-clock time through [`Session::tick`].
//!
//! A session has a scenario, a playhead and an undo stack. After every edit, the run is recomputed and displayed at
//! the same time. While a long run is being computed, the old run stays on screen.
//!
//! If a scenario has a second protocol, two runs are displayed side by side. They share the playhead, the faults
//! and the clients. Stepping, selection and edits to settings apply to the run that has the focus.

crate::model::translations!(crate::session);

mod attack;
mod author;
mod bounds;
mod changes;
mod command;
mod compute;
mod diagram_edits;
mod displayed_run;
mod edit;
mod fork;
mod live;
mod move_action;
mod narration;
mod narrator;
mod navigation;
mod nodes;
mod original;
mod parameters;
mod perform;
mod playback;
mod reconcile;
mod script;
mod selection;
mod state;
#[cfg(test)]
mod tests;
mod time_bar;
mod topology_edit;
mod variant;

pub use attack::AttackReport;
pub use author::{StoryProblems, StoryStepKind};
pub use command::{Applied, Command, GestureId, History, Lesson, Open, Playback, Rejected, Sandbox};
pub use compute::{SessionLoader, WallClock};
pub use displayed_run::{DisplayedRun, Side};
pub use edit::{Edit, FaultEdit, ManualEdit, MessageAction, SetupEdit, TextEdit, VotesEdit};
pub use live::TimingEdit;
pub use narration::register_narration;
pub use narrator::{GoalProgress, NarrationView, QuestionResponse};
pub use original::WhatChanged;
pub use perform::register_editors;
pub use playback::{PlaybackState, Speed};
pub use reconcile::fill;
pub use selection::Selection;
pub use state::StateEdit;
pub use time_bar::{ShownTimeBar, TimeBarCommand, TimeSubject};
pub use topology_edit::TopologyEdit;
pub use variant::{with_variant_title, without_borrowed_annotations};

use crate::model::{Lang, Time};
use crate::scenario::{Goal, Scenario, is_short};
use crate::sim::{Frame, Progress, RunPosition, SimulatedRun};
use crate::tell::{ExplanationTopic, TopicExplanation};
use changes::UndoEntry;
use live::LiveState;
use narrator::{ActiveGoal, Narrator};
use std::rc::Rc;

/// The amount of simulation work between two reads of the wall clock. See [`SimulatedRun::advance`].
const WORK_PER_SLICE: u32 = 32;

/// The parts of a session that have changed since the last tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct DirtyFlags {
    /// Whether the displayed frame changed.
    pub moment: bool,
    /// Whether the run and its trace changed.
    pub run: bool,
    /// Whether the progress of a computation changed.
    pub progress: bool,
}

impl DirtyFlags {
    /// Whether anything has changed.
    #[must_use]
    pub const fn any(self) -> bool {
        self.moment || self.run || self.progress
    }
}

/// An action that is deferred until the runs are computed.
type DeferredAction = Box<dyn FnOnce(&mut Session)>;

/// An open scenario with its runs, playback state and edit history.
pub struct Session {
    scenario: Rc<Scenario>,
    opened_scenario: Rc<Scenario>,
    undo: Vec<UndoEntry>,
    redo: Vec<UndoEntry>,
    last_gesture_id: Option<GestureId>,
    first_run: DisplayedRun,
    second_run: Option<DisplayedRun>,
    live: Option<LiveState>,
    state_editor: state::StateEditor,
    interrupted_lesson: Option<live::InterruptedLesson>,
    is_in_present_mode: bool,
    /// The wall clock that limits how long an action computes synchronously. It never affects the final result.
    clock: WallClock,
    focused_side: Side,
    playback: PlaybackState,
    /// The seek in progress, if its target was too far away to reach in one call.
    pending_seek: Option<navigation::PendingSeek>,
    /// The actions that wait until the runs are computed.
    deferred_actions: Vec<DeferredAction>,
    narrator: Narrator,
    /// The goal that the reader is attempting, or whose solution the author is recording.
    active_goal: Option<ActiveGoal>,
    /// Whether an author is editing the lesson, in which case its story is narrated for an edited run too.
    is_authoring: bool,
    goal_progress: Option<GoalProgress>,
    /// The scenario fields that may be edited, or `None` if all may be.
    editable_fields: Option<Vec<&'static str>>,
    comparisons: original::Comparisons,
    /// The playhead's position in the original scenario, before it was moved to show the effect of an edit.
    playhead_before_edit: Option<Time>,
    /// The most recently requested explanation.
    explanation: Option<TopicExplanation>,
    /// The topic to explain once the runs are computed and the playhead has reached its target.
    pending_explanation: Option<ExplanationTopic>,
    /// The function that computes explanations. It is set on the first request, so that the initial wasm download
    /// does not include it.
    explain_fn: fn(&mut dyn SimulatedRun, ExplanationTopic) -> Option<TopicExplanation>,
    /// Whether the narration still belongs to an earlier run.
    is_narration_stale: bool,
    selection: Selection,
    time_bar: time_bar::TimeBarState,
    changed: DirtyFlags,
}

impl Session {
    /// Opens a scenario, paused at `at` or at the scenario's start time. The session has no wall clock, so only
    /// event counts limit the work done in an action.
    #[must_use]
    pub fn new(scenario: Scenario, at: Option<Time>) -> Self {
        SessionLoader::new(scenario, at, compute::FROZEN_CLOCK).finish()
    }

    /// Creates a session without computing or narrating its runs.
    fn new_uncomputed(scenario: Scenario, at: Option<Time>, clock: WallClock, is_live: bool) -> Self {
        let scenario = Rc::new(scenario);
        let live = is_live.then(|| LiveState::new(&scenario, at.unwrap_or(scenario.start)));
        let horizon = live.as_ref().and_then(LiveState::horizon);
        let (first, second) = split_sides(&scenario);
        let mut session = Self {
            opened_scenario: Rc::clone(&scenario),
            undo: Vec::new(),
            redo: Vec::new(),
            last_gesture_id: None,
            first_run: DisplayedRun::new(first, horizon),
            second_run: second.map(|second| DisplayedRun::new(second, horizon)),
            live,
            interrupted_lesson: None,
            state_editor: state::StateEditor::default(),
            is_in_present_mode: false,
            clock,
            focused_side: Side::First,
            playback: PlaybackState::default(),
            pending_seek: None,
            deferred_actions: Vec::new(),
            narrator: Narrator::default(),
            active_goal: None,
            is_authoring: false,
            goal_progress: None,
            editable_fields: None,
            comparisons: original::Comparisons::default(),
            playhead_before_edit: None,
            explanation: None,
            pending_explanation: None,
            explain_fn: |_, _| None,
            is_narration_stale: true,
            selection: Selection::Nothing,
            time_bar: time_bar::TimeBarState::default(),
            changed: DirtyFlags { moment: true, run: true, progress: true },
            scenario,
        };
        session.playback.target_time = session.clamp_to_run(at.unwrap_or(session.scenario.start));
        session.maybe_open_state_editor();
        session.begin_level();
        session
    }

    /// Returns the open scenario, including all of the user's edits.
    #[must_use]
    pub fn scenario(&self) -> &Rc<Scenario> {
        self.live.as_ref().map_or(&self.scenario, |live| &live.export_scenario)
    }

    /// The scenario as it was opened.
    #[must_use]
    pub fn opened(&self) -> &Rc<Scenario> {
        &self.opened_scenario
    }

    /// Whether the scenario differs from the opened one.
    #[must_use]
    pub fn is_edited(&self) -> bool {
        !Rc::ptr_eq(&self.scenario, &self.opened_scenario)
    }

    /// Returns whether an author is editing the lesson.
    #[must_use]
    pub const fn is_authoring(&self) -> bool {
        self.is_authoring
    }

    /// Returns the displayed run on `side`, or `None` if that side does not exist.
    #[must_use]
    pub const fn lab(&self, side: Side) -> Option<&DisplayedRun> {
        match side {
            Side::First => Some(&self.first_run),
            Side::Second => self.second_run.as_ref(),
        }
    }

    /// Returns which of the two side-by-side runs has the focus.
    #[must_use]
    pub const fn focus(&self) -> Side {
        self.focused_side
    }

    fn displayed_runs(&self) -> impl Iterator<Item = &DisplayedRun> {
        std::iter::once(&self.first_run).chain(&self.second_run)
    }

    /// Returns the run of the scenario's main protocol, to which the lesson, its goals and its claims refer.
    #[must_use]
    pub const fn first(&self) -> &DisplayedRun {
        &self.first_run
    }

    /// Returns the displayed run that has the focus.
    #[must_use]
    pub fn focused(&self) -> &DisplayedRun {
        self.lab(self.focused_side).unwrap_or(&self.first_run)
    }

    /// Returns the simulated run on the focused side.
    #[must_use]
    pub fn run(&self) -> &dyn SimulatedRun {
        self.focused().run()
    }

    /// Returns the focused run's state at the playhead.
    #[must_use]
    pub fn frame(&self) -> &Frame {
        self.focused().frame()
    }

    /// Returns the playhead's target time. It can be later than the displayed time while the run is being computed.
    #[must_use]
    pub const fn playhead_target(&self) -> Time {
        self.playback.target_time
    }

    /// Returns the item that is selected for inspection.
    #[must_use]
    pub const fn selection(&self) -> Selection {
        self.selection
    }

    /// Returns the narrator's current caption for the focused run.
    #[must_use]
    pub fn telling(&self, lang: Lang) -> Option<NarrationView> {
        let displayed = self.focused();
        self.narrator.current_view(&displayed.scenario, &*displayed.run, lang)
    }

    /// The time of the next unanswered question. What happens after it would give away the answer.
    #[must_use]
    pub fn next_question_time(&self) -> Option<Time> {
        self.narrator.next_question(&self.focused().scenario).map(|stop| stop.at)
    }

    /// Returns the index of the current narration step.
    #[must_use]
    pub const fn narration_step_index(&self) -> usize {
        self.narrator.step_index
    }

    /// Estimates how long it takes to watch the whole narration, in seconds.
    #[must_use]
    pub fn telling_seconds(&self, lang: Lang) -> u32 {
        let displayed = self.focused();
        self.narrator.estimated_seconds(&displayed.scenario, &*displayed.run, lang)
    }

    /// Returns the reader's current goal and the displayed run's progress towards it, or `None` until that has been
    /// computed.
    #[must_use]
    pub fn trial(&self) -> Option<(&Goal, &GoalProgress)> {
        let (task, trial) = (self.reader_goal()?, self.goal_progress.as_ref()?);
        Some((task.goal()?, trial))
    }

    /// Returns the most recently requested explanation, if it still applies at the playhead.
    #[must_use]
    pub fn why(&self) -> Option<&TopicExplanation> {
        self.explanation.as_ref().filter(|why| why.is_valid_in_frame(self.frame()))
    }

    /// Returns the topic of a requested explanation that is waiting for the run to be computed.
    #[must_use]
    pub const fn question(&self) -> Option<ExplanationTopic> {
        self.pending_explanation
    }

    /// Returns the scenario from which the current one was derived. That is the lesson during a goal, and otherwise
    /// the scenario as it was opened.
    #[must_use]
    pub fn origin(&self) -> &Rc<Scenario> {
        self.active_goal.as_ref().map_or(&self.opened_scenario, |task| &task.scenario)
    }

    /// Returns the story step index of the goal that the reader is attempting.
    #[must_use]
    pub fn goal(&self) -> Option<usize> {
        self.reader_goal().map(|task| task.step_index)
    }

    /// Returns the active goal, unless an author is recording its solution.
    fn reader_goal(&self) -> Option<&ActiveGoal> {
        self.active_goal.as_ref().filter(|task| task.stashed_history.is_none())
    }

    /// Returns the goal that the reader is attempting, and its lesson.
    #[must_use]
    pub fn lesson_and_goal(&self) -> Option<(&Scenario, &Goal)> {
        let task = self.reader_goal()?;
        Some((&task.scenario, task.goal()?))
    }

    /// Sets the active goal of a newly opened scenario. Only a level has one, because no story leads to its first goal.
    fn begin_level(&mut self) {
        let is_level = self.scenario.level_index().is_some() && !self.is_live() && !self.is_authoring;
        let first = is_level.then(|| ActiveGoal::new(Rc::clone(&self.scenario), 0));
        self.active_goal = first.filter(|task| task.goal().is_some());
    }

    /// Restricts later edits to these fields of the scenario.
    pub fn allow(&mut self, fields: Vec<&'static str>) {
        self.editable_fields = Some(fields);
    }

    /// Whether any field that affects the run may be changed.
    #[must_use]
    pub fn may_change(&self) -> bool {
        !self.plays_recording() && self.editable_fields.as_ref().is_none_or(|fields| !fields.is_empty())
    }

    /// Returns whether the open scenario is a recording of a real cluster, which cannot be edited.
    #[must_use]
    pub fn plays_recording(&self) -> bool {
        self.scenario.recording.is_some()
    }

    /// Whether the run is playing, and how fast.
    #[must_use]
    pub const fn playback(&self) -> &PlaybackState {
        &self.playback
    }

    /// Whether there is a change to undo, and one to redo.
    #[must_use]
    pub fn can_undo_redo(&self) -> (bool, bool) {
        (self.next_undo_index().is_some(), !self.redo.is_empty())
    }

    /// Returns the progress of the computation from 0 to 1, or `None` if nothing is being computed.
    #[must_use]
    pub fn computing(&self) -> Option<f64> {
        self.displayed_runs().filter_map(DisplayedRun::progress_fraction).min_by(f64::total_cmp)
    }

    /// Returns whether the displayed run stopped early because it reached the size limit.
    #[must_use]
    pub fn is_cut_short(&self) -> bool {
        self.focused().progress == Progress::TooLong
    }

    /// Returns whether a displayed run has more than [`TOLD_MAX`](crate::scenario::TOLD_MAX) records. A large run
    /// is played and checked as usual, but features that scan the whole run after each edit are disabled.
    #[must_use]
    pub fn is_large(&self) -> bool {
        self.displayed_runs().any(|displayed| !is_short(displayed.run()))
    }

    /// Advances the session by `wall_ms` of wall-clock time. It computes while `in_time` returns true, and then
    /// advances playback. Returns everything that has changed since the last tick.
    pub fn tick(&mut self, wall_ms: f64, mut in_time: impl FnMut() -> bool) -> DirtyFlags {
        // A tick only has time for one seek.
        let replays = self.pending_seek.is_some();
        // An action that changed the run has already used its time budget, and a drag runs in the same browser task
        // as this tick.
        let has_computed = self.changed.run;
        self.compute(&mut || !has_computed && in_time());
        if self.playback.playing && !replays && !self.is_seek_pending() {
            match (self.playback.play_to_goal, self.playback.speed) {
                _ if self.is_replaying_time_bar() => self.advance_replay(wall_ms),
                _ if self.is_live() => self.play_live(wall_ms),
                (Some(proof), _) => self.advance_to_goal(wall_ms, proof),
                (None, Speed::Auto | Speed::Times(_)) => self.tick_narration(wall_ms),
                (None, Speed::Ratio(ratio)) => {
                    let at = self.playback.advance(wall_ms, ratio);
                    self.move_playhead(RunPosition::Time(at.min(self.computed_until())));
                    self.playback.playing &= !self.is_at_end();
                }
            }
        }
        self.update_status();
        if !self.playback.playing {
            self.update_duration();
        }
        std::mem::take(&mut self.changed)
    }

    /// Whether there is anything to do before the next action: something is playing, being computed, or not
    /// yet drawn.
    #[must_use]
    pub fn is_busy(&self) -> bool {
        self.playback.playing || self.has_work() || self.changed.any()
    }

    fn select(&mut self, selection: Selection) {
        let exists = match selection {
            Selection::Nothing | Selection::Message(_) => true,
            Selection::Node(node) => node.index() < self.scenario.instances(),
            Selection::Fault(index) => index < fork::faults_on_side(&self.scenario, self.focused_side).len(),
            Selection::Violation(index) => index < self.run().violations().len(),
            Selection::Stuck(index) => index < self.run().stuck().len(),
        };
        self.selection = if exists { selection } else { Selection::Nothing };
    }

    /// Computes the requested explanation once the run is complete. It must wait because a vote is only looked up
    /// if it is close to a checkpoint, and checkpoints are thinned out during the computation.
    fn maybe_compute_explanation(&mut self) {
        let is_ready = self.computing().is_none() && self.pending_seek.is_none();
        if let Some(topic) = self.pending_explanation.take_if(|_| is_ready) {
            let (answer, (_, displayed)) = (self.explain_fn, self.narrator_and_run_mut());
            self.explanation = answer(&mut *displayed.run, topic);
            self.changed.moment = true;
        }
    }
}

/// Splits a scenario into one scenario for each displayed run.
fn split_sides(scenario: &Rc<Scenario>) -> (Rc<Scenario>, Option<Rc<Scenario>>) {
    match scenario.swapped() {
        None => (Rc::clone(scenario), None),
        // The story and the sweep are only about the first protocol.
        Some(other) => {
            let second = Scenario { story: Vec::new(), sweep: None, ..other.without_second_run() };
            (Rc::new(scenario.without_second_run()), Some(Rc::new(second)))
        }
    }
}
