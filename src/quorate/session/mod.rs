//! A person's work with a run, as plain Rust without a browser. Everything enters through [`Session::perform`], and
//! wall time through [`Session::tick`].
//!
//! A session has a scenario, a moment of its run, and a list of changes to undo. After every change the run
//! is computed again and shown at the same moment. While a long run is being computed, the old one stays on
//! show.
//!
//! If a scenario has a second protocol beside the first, there are two labs, one of which has the focus:
//! steps, selections and edits of settings apply to it. Both share the clock, the faults and the clients.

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

/// The amount of work between two looks at the wall clock: see [`Cluster::advance`].
const SLICE: u32 = 32;

/// The parts of a session that have changed since the last tick.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Changed {
    /// The moment on show.
    pub moment: bool,
    /// The run: the trace is another one.
    pub run: bool,
    /// The progress of a computation.
    pub progress: bool,
}

impl Changed {
    /// Whether anything has changed.
    #[must_use]
    pub const fn any(self) -> bool {
        self.moment || self.run || self.progress
    }
}

/// An action that waits.
type Later = Box<dyn FnOnce(&mut Session)>;

/// An open scenario.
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
    /// Limits how much of a run an action computes. It never decides what is shown in the end.
    clock: Clock,
    focus: Side,
    playback: Playback,
    /// The moment to go to, while it is too far to be reached at once.
    heading: Option<moments::Heading>,
    /// The actions that wait until the runs are computed.
    later: Vec<Later>,
    narrator: Narrator,
    /// The goal that is being tried or recorded, with its lesson.
    task: Option<Lesson>,
    /// Whether the lesson is being written, so that edits keep its words.
    is_written: bool,
    trial: Option<Trial>,
    /// The field that the last edit tried to change although it may not be changed.
    fixed: Option<&'static str>,
    /// Whether the last edit removed steps of the lesson that is being written.
    is_cut: bool,
    /// The number of interventions that the last edit removed, because they mentioned what no longer exists.
    left_out: usize,
    /// The fields of the scenario that may be changed; `None`: all.
    allowed: Option<Vec<&'static str>>,
    comparisons: original::Comparisons,
    /// The moment at which the reader left the opened scenario, before the answer to a change showed another.
    left_at: Option<Time>,
    /// The explanation that was last asked for.
    why: Option<Why>,
    /// The question that waits until the runs are computed and the wanted moment is on show.
    question: Option<Topic>,
    /// What answers it. It comes with the first question, so that the page's first part does without its code.
    answer: fn(&mut dyn Cluster, Topic) -> Option<Why>,
    /// Whether the tale belongs to an earlier run.
    untold: bool,
    selection: Selection,
    changed: Changed,
}

impl Session {
    /// Opens a scenario, paused, at the given time or at the author's start. Such a session has no clock, so only
    /// counts of events limit the work of an action.
    #[must_use]
    pub fn new(scenario: Scenario, at: Option<Time>) -> Self {
        Starting::new(scenario, at, compute::STOPPED).finish()
    }

    /// A session in which nothing is computed or told yet.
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

    /// The scenario with all changes.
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

    /// Whether the lesson is being written.
    #[must_use]
    pub const fn is_written(&self) -> bool {
        self.is_written
    }

    /// The lab on this side; `None` if there is no second one.
    #[must_use]
    pub const fn lab(&self, side: Side) -> Option<&Lab> {
        match side {
            Side::First => Some(&self.first),
            Side::Second => self.second.as_ref(),
        }
    }

    /// The lab that has the focus.
    #[must_use]
    pub const fn focus(&self) -> Side {
        self.focus
    }

    fn labs(&self) -> impl Iterator<Item = &Lab> {
        std::iter::once(&self.first).chain(&self.second)
    }

    /// The lab of the scenario's own protocol, to which the lesson, its goals and its claims belong.
    #[must_use]
    pub const fn first(&self) -> &Lab {
        &self.first
    }

    /// The lab that has the focus.
    #[must_use]
    pub fn focused(&self) -> &Lab {
        self.lab(self.focus).unwrap_or(&self.first)
    }

    /// The run on show in the lab with the focus.
    #[must_use]
    pub fn run(&self) -> &dyn Cluster {
        self.focused().run()
    }

    /// The moment on show in the lab with the focus.
    #[must_use]
    pub fn frame(&self) -> &Frame {
        self.focused().frame()
    }

    /// The moment to be shown: the one on show, or a later one that is still being computed.
    #[must_use]
    pub const fn wanted(&self) -> Time {
        self.playback.wanted
    }

    /// The item that is selected for a closer look.
    #[must_use]
    pub const fn selection(&self) -> Selection {
        self.selection
    }

    /// The narrator's present sentence about the run with the focus.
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

    /// The index of the present stop in the tale.
    #[must_use]
    pub const fn stop(&self) -> usize {
        self.narrator.place
    }

    /// About how long it takes to watch the whole tale, in seconds.
    #[must_use]
    pub fn telling_seconds(&self, lang: Lang) -> u32 {
        let lab = self.focused();
        self.narrator.seconds(&lab.scenario, &*lab.run, lang)
    }

    /// The goal that the reader is trying to reach, and how close the run on show is; `None` until that is
    /// computed.
    #[must_use]
    pub fn trial(&self) -> Option<(&Goal, &Trial)> {
        let (task, trial) = (self.reader_task()?, self.trial.as_ref()?);
        Some((task.goal()?, trial))
    }

    /// Whether the picture should delay new messages until the viewer has seen the completed quorum that
    /// caused them.
    #[must_use]
    pub fn holds_back(&self) -> bool {
        self.narrator.has_won(self.frame().event)
    }

    /// The explanation that was last asked for, as long as it applies to the moment on show.
    #[must_use]
    pub fn why(&self) -> Option<&Why> {
        self.why.as_ref().filter(|why| why.holds(self.frame()))
    }

    /// The subject of a question that is not answered yet, because the run is still being computed.
    #[must_use]
    pub const fn question(&self) -> Option<Topic> {
        self.question
    }

    /// The scenario that the open one was made from: during a goal the lesson, otherwise the opened scenario.
    #[must_use]
    pub fn origin(&self) -> &Rc<Scenario> {
        self.task.as_ref().map_or(&self.opened, |task| &task.scenario)
    }

    /// The beat of the goal that the reader is trying to reach.
    #[must_use]
    pub fn goal(&self) -> Option<usize> {
        self.reader_task().map(|task| task.beat)
    }

    /// The reader's goal; `None` while an author records a solution.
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

    /// Whether the open scenario is the recording of a real cluster, which refuses every edit.
    #[must_use]
    pub fn plays_recording(&self) -> bool {
        self.scenario.recording.is_some()
    }

    /// The field that the last edit tried to change although the goal or the session does not allow it.
    /// Returned only once.
    pub fn take_fixed(&mut self) -> Option<&'static str> {
        self.fixed.take()
    }

    /// Whether the last edit removed steps of the lesson that is being written, because they mentioned what
    /// no longer exists. Returned only once.
    pub const fn take_cut(&mut self) -> bool {
        std::mem::replace(&mut self.is_cut, false)
    }

    /// The number of interventions that the last edit removed, because they mentioned what no longer exists.
    /// Returned only once.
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

    /// Progress of a computation, from 0 to 1; `None`: nothing is being computed.
    #[must_use]
    pub fn computing(&self) -> Option<f64> {
        self.labs().filter_map(Lab::computing).min_by(f64::total_cmp)
    }

    /// Whether the run on show stops before its end because it grows too large.
    #[must_use]
    pub fn is_cut_short(&self) -> bool {
        self.focused().progress == Progress::TooLong
    }

    /// Whether a run on show is large: it has more than [`TOLD_MAX`](crate::scenario::TOLD_MAX) records. A large run
    /// plays and is checked like any other, but whatever reads the whole of it after each change is left out.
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

    /// Carries out the actions that are needed to watch a run, and returns any other: the page loads the code
    /// for those later.
    pub fn steer(&mut self, action: Action) -> Option<Action> {
        if !self.leave_state_editor_for(&action) {
            return None;
        }
        // Whoever moves the playhead has stopped watching the proof of a goal.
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

    /// Lets wall time pass: computes while `in_time` returns true, and plays. Returns what has changed since
    /// the last call, by this or by actions.
    pub fn tick(&mut self, wall_ms: f64, mut in_time: impl FnMut() -> bool) -> Changed {
        // A tick has time for one replay.
        let replays = self.heading.is_some();
        // An action that changed the run has had its time for computing, and a drag shares its task with the tick.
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

    /// Answers the question that waits, if the run is complete: how far a vote is from a checkpoint decides whether it is
    /// looked up, and the checkpoints of a run are thinned out while it is computed.
    fn explain(&mut self) {
        let is_ready = self.computing().is_none() && self.heading.is_none();
        if let Some(topic) = self.question.take_if(|_| is_ready) {
            let (answer, (_, lab)) = (self.answer, self.narration());
            self.why = answer(&mut *lab.run, topic);
            self.changed.moment = true;
        }
    }
}

/// The scenarios of the two labs.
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
