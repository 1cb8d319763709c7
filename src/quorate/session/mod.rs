//! The playground's state and logic, independent of the browser. User input enters through [`Session::perform`],
//! and wall-clock time through [`Session::tick`].
//!
//! A session has a scenario, a playhead and an undo stack. After every edit, the run is recomputed and displayed at
//! the same time. While a long run is being computed, the old run stays on screen.
//!
//! If a scenario has a second protocol, two runs are displayed side by side. They share the playhead, the faults
//! and the clients. Stepping, selection and edits to settings apply to the run that has the focus.

crate::model::translations!(crate::session);

mod action;
mod acts;
mod arrange;
mod author;
mod bounds;
mod changes;
mod compute;
mod edit;
mod fitting;
mod fork;
mod intent;
mod lab;
mod live;
mod moments;
mod moves;
mod narrator;
mod nodes;
mod original;
mod parameters;
mod playback;
mod script;
mod selection;
mod state;
#[cfg(test)]
mod tests;
mod told;
mod variant;

pub use action::Action;
pub use arrange::Arrange;
pub use author::{Step, Troubles};
pub use compute::{Clock, Starting};
pub use edit::{Edit, Touch};
#[doc(hidden)]
pub use fitting::fill;
pub use intent::Intent;
pub use lab::{Lab, Side};
#[doc(hidden)]
pub use live::LiveIntent;
pub use narrator::{Answer, Telling, Trial};
#[doc(hidden)]
pub use original::WhatChanged;
pub use playback::{Playback, Speed};
pub use selection::Selection;
#[doc(hidden)]
pub use state::StateIntent;
pub use variant::titled;

use crate::model::{Lang, Time};
use crate::scenario::{Goal, Scenario, is_short};
use crate::sim::{Cluster, Frame, Moment, Progress};
use crate::tell::{Topic, Why};
use changes::State;
use live::Live;
use narrator::{Lesson, Narrator};
use std::rc::Rc;

/// The amount of simulation work between two reads of the wall clock. See [`Cluster::advance`].
const SLICE: u32 = 32;

/// The parts of a session that have changed since the last tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Changed {
    /// Whether the displayed frame changed.
    pub moment: bool,
    /// Whether the run and its trace changed.
    pub run: bool,
    /// Whether the progress of a computation changed.
    pub progress: bool,
}

impl Changed {
    /// Whether anything has changed.
    #[must_use]
    pub const fn any(self) -> bool {
        self.moment || self.run || self.progress
    }
}

/// An action that is deferred until the runs are computed.
type Later = Box<dyn FnOnce(&mut Session)>;

/// An open scenario with its runs, playback state and edit history.
pub struct Session {
    scenario: Rc<Scenario>,
    opened: Rc<Scenario>,
    undo: Vec<State>,
    redo: Vec<State>,
    gesture: Option<u32>,
    first: Lab,
    second: Option<Lab>,
    live: Option<Live>,
    state_editor: state::StateEditor,
    detour: Option<live::Detour>,
    is_presented: bool,
    /// The wall clock that limits how long an action computes synchronously. It never affects the final result.
    clock: Clock,
    focus: Side,
    playback: Playback,
    /// The seek in progress, if its target was too far away to reach in one call.
    heading: Option<moments::Heading>,
    /// The actions that wait until the runs are computed.
    later: Vec<Later>,
    narrator: Narrator,
    /// The goal that the reader is attempting, or whose solution the author is recording.
    task: Option<Lesson>,
    /// Whether an author is editing the lesson, in which case edits keep its text.
    is_written: bool,
    trial: Option<Trial>,
    /// The locked field that the last edit tried to change, if any.
    fixed: Option<&'static str>,
    /// Whether the last edit removed story steps while authoring.
    is_cut: bool,
    /// The number of manual actions that the last edit removed because their targets no longer exist.
    left_out: usize,
    /// The scenario fields that may be edited, or `None` if all may be.
    allowed: Option<Vec<&'static str>>,
    comparisons: original::Comparisons,
    /// The playhead's position in the original scenario, before it was moved to show the effect of an edit.
    left_at: Option<Time>,
    /// The most recently requested explanation.
    why: Option<Why>,
    /// The topic to explain once the runs are computed and the playhead has reached its target.
    question: Option<Topic>,
    /// The function that computes explanations. It is set on the first request, so that the initial wasm download
    /// does not include it.
    answer: fn(&mut dyn Cluster, Topic) -> Option<Why>,
    /// Whether the narration still belongs to an earlier run.
    untold: bool,
    selection: Selection,
    changed: Changed,
}

impl Session {
    /// Opens a scenario, paused at `at` or at the scenario's start time. The session has no wall clock, so only
    /// event counts limit the work done in an action.
    #[must_use]
    pub fn new(scenario: Scenario, at: Option<Time>) -> Self {
        Starting::new(scenario, at, compute::STOPPED).finish()
    }

    /// Creates a session without computing or narrating its runs.
    fn blank(scenario: Scenario, at: Option<Time>, clock: Clock, is_live: bool) -> Self {
        let scenario = Rc::new(scenario);
        let live = is_live.then(|| Live::new(&scenario, at.unwrap_or(scenario.start)));
        let horizon = live.as_ref().and_then(Live::horizon);
        let (first, second) = parts(&scenario);
        let mut session = Self {
            opened: Rc::clone(&scenario),
            undo: Vec::new(),
            redo: Vec::new(),
            gesture: None,
            first: Lab::new(first, horizon),
            second: second.map(|second| Lab::new(second, horizon)),
            live,
            detour: None,
            state_editor: state::StateEditor::default(),
            is_presented: false,
            clock,
            focus: Side::First,
            playback: Playback::default(),
            heading: None,
            later: Vec::new(),
            narrator: Narrator::default(),
            task: None,
            is_written: false,
            trial: None,
            fixed: None,
            is_cut: false,
            left_out: 0,
            allowed: None,
            comparisons: original::Comparisons::default(),
            left_at: None,
            why: None,
            question: None,
            answer: |_, _| None,
            untold: true,
            selection: Selection::Nothing,
            changed: Changed { moment: true, run: true, progress: true },
            scenario,
        };
        session.playback.wanted = session.within(at.unwrap_or(session.scenario.start));
        session.open_state_editor_if_question();
        session
    }

    /// Returns the open scenario, including all of the user's edits.
    #[must_use]
    pub fn scenario(&self) -> &Rc<Scenario> {
        self.live.as_ref().map_or(&self.scenario, |live| &live.played)
    }

    /// The scenario as it was opened.
    #[must_use]
    pub fn opened(&self) -> &Rc<Scenario> {
        &self.opened
    }

    /// Whether the scenario differs from the opened one.
    #[must_use]
    pub fn is_edited(&self) -> bool {
        !Rc::ptr_eq(&self.scenario, &self.opened)
    }

    /// Returns whether an author is editing the lesson.
    #[must_use]
    pub const fn is_written(&self) -> bool {
        self.is_written
    }

    /// Returns the displayed run on `side`, or `None` if that side does not exist.
    #[must_use]
    pub const fn lab(&self, side: Side) -> Option<&Lab> {
        match side {
            Side::First => Some(&self.first),
            Side::Second => self.second.as_ref(),
        }
    }

    /// Returns which of the two side-by-side runs has the focus.
    #[must_use]
    pub const fn focus(&self) -> Side {
        self.focus
    }

    fn labs(&self) -> impl Iterator<Item = &Lab> {
        std::iter::once(&self.first).chain(&self.second)
    }

    /// Returns the run of the scenario's main protocol, to which the lesson, its goals and its claims refer.
    #[must_use]
    pub const fn first(&self) -> &Lab {
        &self.first
    }

    /// Returns the displayed run that has the focus.
    #[must_use]
    pub fn focused(&self) -> &Lab {
        self.lab(self.focus).unwrap_or(&self.first)
    }

    /// Returns the simulated run on the focused side.
    #[must_use]
    pub fn run(&self) -> &dyn Cluster {
        self.focused().run()
    }

    /// Returns the focused run's state at the playhead.
    #[must_use]
    pub fn frame(&self) -> &Frame {
        self.focused().frame()
    }

    /// Returns the playhead's target time. It can be later than the displayed time while the run is being computed.
    #[must_use]
    pub const fn wanted(&self) -> Time {
        self.playback.wanted
    }

    /// Returns the item that is selected for inspection.
    #[must_use]
    pub const fn selection(&self) -> Selection {
        self.selection
    }

    /// Returns the narrator's current caption for the focused run.
    #[must_use]
    pub fn telling(&self, lang: Lang) -> Option<Telling> {
        let lab = self.focused();
        self.narrator.telling(&lab.scenario, &*lab.run, lang)
    }

    /// The time of the next unanswered question. What happens after it would give away the answer.
    #[doc(hidden)]
    #[must_use]
    pub fn next_question(&self) -> Option<Time> {
        self.narrator.next_question(&self.focused().scenario).map(|stop| stop.at)
    }

    /// Returns the index of the current narration step.
    #[must_use]
    pub const fn stop(&self) -> usize {
        self.narrator.place
    }

    /// Estimates how long it takes to watch the whole narration, in seconds.
    #[must_use]
    pub fn telling_seconds(&self, lang: Lang) -> u32 {
        let lab = self.focused();
        self.narrator.seconds(&lab.scenario, &*lab.run, lang)
    }

    /// Returns the reader's current goal and the displayed run's progress towards it, or `None` until that has been
    /// computed.
    #[must_use]
    pub fn trial(&self) -> Option<(&Goal, &Trial)> {
        let (task, trial) = (self.reader_task()?, self.trial.as_ref()?);
        Some((task.goal()?, trial))
    }

    /// Returns whether the diagram should delay new messages until the viewer has seen the completed quorum that
    /// caused them.
    #[must_use]
    pub fn holds_back(&self) -> bool {
        self.narrator.has_won(self.frame().event)
    }

    /// Returns the most recently requested explanation, if it still applies at the playhead.
    #[must_use]
    pub fn why(&self) -> Option<&Why> {
        self.why.as_ref().filter(|why| why.holds(self.frame()))
    }

    /// Returns the topic of a requested explanation that is waiting for the run to be computed.
    #[must_use]
    pub const fn question(&self) -> Option<Topic> {
        self.question
    }

    /// Returns the scenario from which the current one was derived. That is the lesson during a goal, and otherwise
    /// the scenario as it was opened.
    #[must_use]
    pub fn origin(&self) -> &Rc<Scenario> {
        self.task.as_ref().map_or(&self.opened, |task| &task.scenario)
    }

    /// Returns the story step index of the goal that the reader is attempting.
    #[must_use]
    pub fn goal(&self) -> Option<usize> {
        self.reader_task().map(|task| task.beat)
    }

    /// Returns the active goal, unless an author is recording its solution.
    fn reader_task(&self) -> Option<&Lesson> {
        self.task.as_ref().filter(|task| task.aside.is_none())
    }

    /// Restricts later edits to these fields of the scenario.
    pub fn allow(&mut self, fields: Vec<&'static str>) {
        self.allowed = Some(fields);
    }

    /// Whether any field that affects the run may be changed.
    #[must_use]
    pub fn may_change(&self) -> bool {
        !self.plays_recording() && self.allowed.as_ref().is_none_or(|fields| !fields.is_empty())
    }

    /// Returns whether the open scenario is a recording of a real cluster, which cannot be edited.
    #[must_use]
    pub fn plays_recording(&self) -> bool {
        self.scenario.recording.is_some()
    }

    /// Returns and clears the name of the field that the last edit was not allowed to change, because the goal or
    /// the session locks it.
    pub fn take_fixed(&mut self) -> Option<&'static str> {
        self.fixed.take()
    }

    /// Returns whether the author's last edit removed story steps that referred to something that no longer exists,
    /// and clears the flag.
    pub const fn take_cut(&mut self) -> bool {
        std::mem::replace(&mut self.is_cut, false)
    }

    /// Returns and resets the number of manual actions that the last edit removed because their targets no longer
    /// exist.
    pub const fn take_left_out(&mut self) -> usize {
        std::mem::replace(&mut self.left_out, 0)
    }

    /// Whether the run is playing, and how fast.
    #[must_use]
    pub const fn playback(&self) -> &Playback {
        &self.playback
    }

    /// Whether there is a change to undo, and one to redo.
    #[must_use]
    pub fn can_undo_redo(&self) -> (bool, bool) {
        (self.undoable().is_some(), !self.redo.is_empty())
    }

    /// Returns the progress of the computation from 0 to 1, or `None` if nothing is being computed.
    #[must_use]
    pub fn computing(&self) -> Option<f64> {
        self.labs().filter_map(Lab::computing).min_by(f64::total_cmp)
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
        self.labs().any(|lab| !is_short(lab.run()))
    }

    fn act(&mut self, action: Action) {
        match self.steer(action) {
            Some(Action::Edit(edit, gesture)) => self.edit(&edit, gesture),
            Some(Action::Open(scenario, at)) => self.open(*scenario, at),
            Some(Action::Ask(topic)) => {
                (self.why, self.question, self.answer) = (None, Some(topic), Why::of);
                self.explain();
            }
            Some(Action::Write(begins)) => {
                if begins {
                    self.end_detour();
                }
                self.is_written = begins;
            }
            Some(Action::Record(beat)) => self.record(beat),
            Some(Action::RecordOn(beat)) => self.record_on(beat),
            Some(Action::KeepSolution(true)) => self.keep_solution(),
            Some(Action::KeepSolution(false)) => drop(self.stop_recording()),
            Some(Action::Retell) => self.tell_afresh(),
            Some(Action::Undo) if self.detour.is_some() && self.undo.len() <= 1 => self.end_detour(),
            Some(Action::Revert) if self.detour.is_some() => self.end_detour(),
            Some(Action::Undo) => self.turn_back(true),
            Some(Action::Redo) => self.turn_back(false),
            Some(Action::Revert) if self.task.is_some() => self.forget_changes(),
            Some(Action::Revert) if self.is_edited() => self.change(Rc::clone(&self.opened), None),
            Some(Action::MadeFrom(original)) => self.made_from(*original),
            Some(Action::Try(beat)) => self.try_goal(beat),
            Some(Action::Solve) => self.solve(),
            Some(_) | None => {}
        }
    }

    /// Performs `action` if it is needed for watching a run. Any other action is returned unhandled, because the
    /// page loads its code later.
    pub fn steer(&mut self, action: Action) -> Option<Action> {
        if !self.leave_state_editor_for(&action) {
            return None;
        }
        // Moving the playhead cancels the replay that demonstrates a reached goal.
        if matches!(action, Action::Seek(_) | Action::SeekPast(_) | Action::Tell(..0)) && self.is_proving() {
            (self.playback.playing, self.playback.proof) = (false, None);
        }
        if matches!(action, Action::Toggle | Action::Play | Action::Tell(_) | Action::Seek(_)) {
            self.comparisons.is_narrated = self.playback.playing || !matches!(action, Action::Seek(_));
        }
        match action {
            Action::Toggle if self.playback.playing => self.set_playing(false),
            Action::Toggle | Action::Play => self.play(),
            Action::Pause => {
                self.narrator.pause();
                self.set_playing(false);
            }
            Action::Tell(by) if self.is_live() => self.step(by),
            Action::Step(by) => {
                self.step(by);
                self.land();
            }
            Action::Jump(by) => {
                self.jump(by);
                self.land();
            }
            Action::Seek(at) => {
                self.seek(if self.is_live() { at.min(self.end()) } else { at });
                self.land();
            }
            Action::SeekPast(at) => {
                self.grow_past(self.within(at));
                self.seek(at);
                self.arrive();
            }
            Action::SeekRecord(record) => {
                self.playback.playing = false;
                self.go(Moment::Event(self.run().trace().event_of(record)));
                self.land();
            }
            Action::Tell(by) => self.turn(by),
            Action::Replay => {
                self.seek(self.parting());
                self.land();
                let (narrator, lab) = self.narration();
                narrator.hold(&lab.scenario, &*lab.run);
                self.play();
            }
            Action::LeaveGoal if self.task.is_some() => {
                self.playback.playing = false;
                self.leave_goal();
                self.when_computed(|session| {
                    let (narrator, lab) = session.narration();
                    if let Some(to) = narrator.go(0, lab) {
                        narrator.left_ms = 0.0;
                        session.go(to);
                    }
                });
            }
            Action::LeaveGoal => {}
            Action::Answer(choice) => {
                let (narrator, lab) = self.narration();
                // At the end, playing would start over before the explanation is read.
                if narrator.answer(&lab.scenario, Answer::Given(choice)) && !self.is_at_end() {
                    self.play();
                }
            }
            Action::Read(reader) => {
                let other = self.narrator.reader.answers != reader.answers;
                self.narrator.reader = reader;
                if other {
                    self.tell_anew();
                    self.playback.playing &= !self.is_asked();
                }
            }
            Action::SetSpeed(speed) => self.playback.set_speed(speed),
            Action::Edit(..)
            | Action::Open(..)
            | Action::Ask(_)
            | Action::Write(_)
            | Action::Record(_)
            | Action::RecordOn(_)
            | Action::KeepSolution(_)
            | Action::Retell
            | Action::Undo
            | Action::Redo
            | Action::Revert
            | Action::MadeFrom(_)
            | Action::Try(_)
            | Action::Solve => return Some(action),
            Action::Check => self.check(),
            Action::Select(selection) => self.select(selection),
            Action::Look(side) => self.look(side),
        }
        None
    }

    /// Advances the session by `wall_ms` of wall-clock time. It computes while `in_time` returns true, and then
    /// advances playback. Returns everything that has changed since the last tick.
    pub fn tick(&mut self, wall_ms: f64, mut in_time: impl FnMut() -> bool) -> Changed {
        // A tick only has time for one seek.
        let replays = self.heading.is_some();
        // An action that changed the run has already used its time budget, and a drag runs in the same browser task
        // as this tick.
        let has_computed = self.changed.run;
        self.compute(&mut || !has_computed && in_time());
        if self.playback.playing && !replays && !self.is_awaited() {
            match (self.playback.proof, self.playback.speed) {
                _ if self.is_live() => self.play_live(wall_ms),
                (Some(proof), _) => self.prove(wall_ms, proof),
                (None, Speed::Auto) => self.tell_on(wall_ms),
                (None, Speed::Ratio(ratio)) => {
                    let at = self.playback.advance(wall_ms, ratio);
                    self.go(Moment::Time(at.min(self.limit())));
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
        let there = match selection {
            Selection::Nothing | Selection::Message(_) => true,
            Selection::Node(node) => node.index() < self.scenario.instances(),
            Selection::Fault(place) => place < fork::faults(&self.scenario, self.focus).len(),
            Selection::Violation(place) => place < self.run().violations().len(),
            Selection::Stuck(place) => place < self.run().stuck().len(),
        };
        self.selection = if there { selection } else { Selection::Nothing };
    }

    /// Computes the requested explanation once the run is complete. It must wait because a vote is only looked up
    /// if it is close to a checkpoint, and checkpoints are thinned out during the computation.
    fn explain(&mut self) {
        let is_ready = self.computing().is_none() && self.heading.is_none();
        if let Some(topic) = self.question.take_if(|_| is_ready) {
            let (answer, (_, lab)) = (self.answer, self.narration());
            self.why = answer(&mut *lab.run, topic);
            self.changed.moment = true;
        }
    }
}

/// Splits a scenario into one scenario for each displayed run.
fn parts(scenario: &Rc<Scenario>) -> (Rc<Scenario>, Option<Rc<Scenario>>) {
    match scenario.swapped() {
        None => (Rc::clone(scenario), None),
        // The story and the sweep are only about the first protocol.
        Some(other) => {
            let second = Scenario { story: Vec::new(), stagings: Vec::new(), sweep: None, ..other.alone() };
            (Rc::new(scenario.alone()), Some(Rc::new(second)))
        }
    }
}
