//! Carries out commands. Each wasm part of the playground has its own entry point, because a part contains all code that
//! it can reach:
//!
//! - The initial download calls only [`Session::perform_playback`].
//! - The part `player` calls [`Session::perform`].
//! - The part `rest` registers [`Editors`], through which `perform` edits scripts, real clusters and starting states,
//!   and controls the time bar.

use super::narrator::QuestionResponse;
use super::{
    Applied, Command, History, Lesson, Open, Playback, Rejected, Session, StateEdit, TimeBarCommand,
    TopologyEdit,
};
use crate::model::late::{FunctionTable, LazyTable};
use crate::scenario::{InputError, read};
use crate::sim::RunPosition;
use crate::survive::Cluster;
use crate::tell::TopicExplanation;

/// The commands that an embedded story does not need.
pub(super) struct Editors {
    pub(super) script: fn(&mut Session, &str) -> Result<Applied, Rejected>,
    pub(super) state: fn(&mut Session, StateEdit) -> Result<Applied, Rejected>,
    pub(super) topology: fn(&mut Session, &TopologyEdit) -> Result<Applied, Rejected>,
    cluster: fn(&mut Session, &Cluster) -> Result<(), InputError>,
    time_bar: fn(&mut Session, TimeBarCommand),
}

impl FunctionTable for Editors {
    const TABLE: &'static Self = &Self {
        script: Session::replace_script,
        state: Session::edit_starting_state,
        topology: Session::edit_topology_and_cluster,
        cluster: Session::open_cluster,
        time_bar: Session::perform_time_bar,
    };
}

pub(super) static EDITORS: LazyTable<Editors> = LazyTable::empty();

/// Registers the code that edits scripts, real clusters and starting states, in a build whose wasm is split into parts.
/// Until then, their fields are locked.
pub fn register_editors() {
    EDITORS.register();
}

impl Session {
    /// Performs a user's command.
    ///
    /// # Errors
    /// If the command would change a locked field, or make the scenario invalid. The scenario then stays as it is.
    pub fn perform(&mut self, command: Command) -> Result<Applied, Rejected> {
        if !matches!(command, Command::Playback(_) | Command::TimeBar(_) | Command::Explain(_)) {
            self.leave_time_bar();
        }
        match command {
            Command::Playback(command) => self.perform_playback(command),
            Command::TimeBar(command) => {
                EDITORS.get().into_iter().for_each(|rest| (rest.time_bar)(self, command))
            }
            Command::Explain(topic) => {
                (self.explanation, self.pending_explanation, self.explain_fn) =
                    (None, Some(topic), TopicExplanation::of);
                self.maybe_compute_explanation();
            }
            Command::Lesson(command) => return self.perform_lesson(command),
            Command::History(command) => return self.perform_history(command),
            Command::Open(command) => return self.perform_open(command),
            Command::Sandbox(command) => return self.perform_sandbox(command),
            Command::Edit { edit, gesture } => return self.edit(edit, gesture),
        }
        Ok(Applied::Done)
    }

    /// Performs a playback command, which is never rejected.
    pub fn perform_playback(&mut self, command: Playback) {
        use Playback::{Jump, Play, Replay, Seek, SeekPast, SeekRecord, Step, Tell, Toggle};
        let moves = matches!(
            command,
            Toggle | Play | Replay | Step(_) | Jump(_) | Tell(_) | Seek(_) | SeekPast(_) | SeekRecord(_)
        );
        if moves && !self.try_close_state_editor() {
            return;
        }
        self.update_time_bar_for(command);
        // Moving the playhead cancels the replay that demonstrates a reached goal.
        if matches!(command, Seek(_) | SeekPast(_) | Tell(..0)) && self.is_playing_to_goal() {
            (self.playback.playing, self.playback.play_to_goal) = (false, None);
        }
        if matches!(command, Toggle | Play | Tell(_) | Seek(_)) {
            self.comparisons.is_narrated = self.playback.playing || !matches!(command, Seek(_));
        }
        match command {
            Playback::Toggle if self.playback.playing => self.set_playing(false),
            Playback::Toggle | Playback::Play => self.play(),
            Playback::Pause => {
                self.narrator.pause();
                self.set_playing(false);
            }
            Playback::Tell(by) if self.is_live() => self.step(by),
            Playback::Step(by) => {
                self.step(by);
                self.finish_user_seek();
            }
            Playback::Jump(by) => {
                self.jump_to_notable_event(by);
                self.finish_user_seek();
            }
            Playback::Seek(at) => {
                self.seek(if self.is_live() { at.min(self.seekable_end()) } else { at });
                self.finish_user_seek();
            }
            Playback::SeekPast(at) => {
                self.extend_runs_past(self.clamp_to_run(at));
                self.seek(at);
                self.sync_narrator();
            }
            Playback::SeekRecord(record) => {
                self.playback.playing = false;
                self.move_playhead(RunPosition::Event(self.run().trace().event_of(record)));
                self.finish_user_seek();
            }
            Playback::Tell(by) => self.navigate_narration(by),
            Playback::Replay => {
                self.seek(self.time_before_divergence());
                self.finish_user_seek();
                let (narrator, displayed) = self.narrator_and_run_mut();
                narrator.restart_caption_timer(&displayed.scenario, &*displayed.run);
                self.play();
            }
            Playback::Suspend(begins) => self.suspend(begins),
            Playback::Read(reader) => {
                let other = self.narrator.reader.answers != reader.answers;
                self.narrator.reader = reader;
                if other {
                    self.rebuild_narration();
                    self.playback.playing &= !self.is_asked();
                }
            }
            Playback::SetSpeed(speed) => self.playback.set_speed(speed),
            Playback::Check => self.rerun_with_checks(),
            Playback::Select(selection) => self.select(selection),
            Playback::Look(side) => self.set_focus(side),
        }
    }

    fn perform_lesson(&mut self, command: Lesson) -> Result<Applied, Rejected> {
        match command {
            Lesson::Answer(choice) => self.answer(choice),
            Lesson::Try(story_step) => self.resume_goal(story_step, false),
            Lesson::TryOwn(story_step) => self.resume_goal(story_step, true),
            Lesson::Solve => {
                self.apply_goal_solution();
                self.start_attacks()?;
            }
            Lesson::Attack => return self.start_attacks(),
            Lesson::Choose(index) => return self.choose(index),
            Lesson::LeaveGoal if self.active_goal.is_some() => self.return_from_goal_to_story(),
            Lesson::LeaveGoal => {}
            Lesson::Retell => self.restart_story(),
            Lesson::SeekToLastStoryStep => self.when_computed(Self::seek_to_last_step),
            Lesson::NextStep => self.step_live(true),
            Lesson::PreviousStep => self.step_live(false),
            Lesson::Write(begins) => {
                if begins {
                    self.return_to_lesson();
                }
                self.is_authoring = begins;
                self.update_displayed_annotations();
            }
            Lesson::Record(story_step) => self.start_recording_solution(story_step),
            Lesson::RecordOn(story_step) => self.resume_recording_solution(story_step),
            Lesson::KeepSolution(true) => return self.save_solution(),
            Lesson::KeepSolution(false) => drop(self.stop_recording()),
        }
        Ok(Applied::Done)
    }

    pub(super) fn perform_history(&mut self, command: History) -> Result<Applied, Rejected> {
        let is_detour = self.interrupted_lesson.is_some();
        match command {
            History::Undo if is_detour && self.undo.len() <= 1 => self.return_to_lesson(),
            History::Undo => self.undo_or_redo(true),
            History::Redo => self.undo_or_redo(false),
            History::Revert if is_detour => self.return_to_lesson(),
            History::Revert if self.active_goal.is_some() => {
                if self.has_fault_limit() {
                    self.playback.playing = false;
                    self.seek(self.scenario.start);
                }
                self.revert_goal_edits();
            }
            History::Revert if self.is_edited() => self.commit_change(self.scenario_before_what_if(), None),
            History::Revert => {}
            History::RevertEdit(edit) => return self.revert(edit),
        }
        Ok(Applied::Done)
    }

    fn perform_open(&mut self, command: Open) -> Result<Applied, Rejected> {
        match command {
            Open::Scenario(scenario, at) => self.open(*scenario, at),
            Open::Live(scenario, at) => {
                self.open_scenario(scenario.into_live(), at, true);
                return Ok(Applied::Restarted);
            }
            Open::Cluster(cluster) => {
                let editors = EDITORS.get().ok_or(Rejected::Locked("cluster"))?;
                (editors.cluster)(self, &cluster).map_err(Rejected::Invalid)?;
            }
            Open::IntroStory => {
                if let Some(story) = self.scenario.entry.scenarios.first().and_then(|(id, _)| read(id)) {
                    self.open(story, None);
                    self.when_computed(|session| session.perform_playback(Playback::Replay));
                }
            }
            Open::MadeFrom(original) => self.set_original(*original),
        }
        Ok(Applied::Done)
    }

    /// Records the answer to the pending question, and plays on.
    fn answer(&mut self, choice: usize) {
        if !self.try_close_state_editor() {
            return;
        }
        let (narrator, displayed) = self.narrator_and_run_mut();
        // At the end, playing would start over before the explanation is read.
        if narrator.record_answer(&displayed.scenario, QuestionResponse::Given(choice)) && !self.is_at_end() {
            self.play();
        }
    }

    /// Pauses, leaves the active goal, and moves the playhead to the current narration step once the run is computed.
    fn return_from_goal_to_story(&mut self) {
        self.playback.playing = false;
        self.leave_goal();
        self.when_computed(|session| {
            let (narrator, displayed) = session.narrator_and_run_mut();
            if let Some(to) = narrator.move_by(0, displayed) {
                narrator.caption_remaining_ms = 0.0;
                session.move_playhead(to);
            }
        });
    }
}
