//! The two kinds of edit in a live session. A *live action* happens at the playhead, and replaces everything after it. Any
//! other edit is a *what-if*, which stops the run and is compared with the scenario before it.

use crate::catalogue::Entry;
use crate::model::{NODES_MAX, Time};
use crate::scenario::{Scenario, read};
use crate::session::changes::Scope;
use crate::session::fitting::changed;
use crate::session::{Action, Edit, Selection, Session};
use crate::sim::{Intervention, Kind, Sieve, Which};
use std::rc::Rc;

/// A user's request to the live sandbox.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum LiveIntent {
    /// Opens a scenario as a live run, at the given time or at the scenario's start time.
    Open(Box<Scenario>, Option<Time>),
    /// Opens another protocol's sandbox. The weights, faults and playhead position carry over where possible.
    Protocol(&'static Entry),
    /// Changes the number of nodes. The sandbox is reset if it is unedited, or if its nodes have different roles.
    Nodes(usize),
    /// Goes back to time zero, without faults and manual actions.
    StartAgain,
    /// Plays the protocol's first story.
    Tour,
    /// Applies these edits as one live action.
    Act(Vec<Edit>),
    /// Pauses the live run while a menu or dialog is open (`true`), or lets it resume (`false`). See
    /// [`Session::suspend`].
    Suspend(bool),
    /// Goes to the next [step](crate::status::LiveStep).
    NextStep,
    /// Goes to the previous step, or returns to the interrupted lesson if there is no earlier step.
    PreviousStep,
}

impl Session {
    pub(in crate::session) fn perform_live(&mut self, intent: LiveIntent) {
        let (entry, focus) = (self.scenario.entry, self.focus);
        match intent {
            LiveIntent::Open(scenario, at) => self.open_as(scenario.into_live(), at, true),
            LiveIntent::Protocol(other) => {
                let is_touched = self.scenario.weights != entry.sandbox.weights
                    || !self.scenario.faults.is_empty()
                    || self.scenario.has_state()
                    || self.is_edited();
                let carried = self.scenario().carried_to(other).filter(|_| is_touched);
                let at = carried.as_ref().filter(|carried| !carried.faults.is_empty()).map(|_| self.wanted());
                let is_setting_state = self.is_setting_state();
                self.open_as(Scenario::sandbox(other), None, true);
                self.state_editor.is_open = is_setting_state && other.state.is_some();
                if let Some(carried) = carried {
                    // Apply it as an edit to the new sandbox, so that it counts as the user's work.
                    self.playback.wanted = at.unwrap_or_default();
                    self.show(Rc::new(carried));
                }
            }
            LiveIntent::Nodes(count)
                if self.is_edited() && entry.sandbox.is_symmetric
                    || self.is_setting_state()
                    || self.scenario.has_state() =>
            {
                self.edit(&Edit::Nodes(count), None)
            }
            LiveIntent::Nodes(count) => {
                self.open_as(Scenario::sandbox_of(entry, count.min(NODES_MAX)), None, true)
            }
            LiveIntent::StartAgain => self.start_again(),
            LiveIntent::Tour => {
                if let Some(story) = entry.scenarios.first().and_then(|(id, _)| read(id)) {
                    self.open(story, None);
                    self.when_computed(|session| _ = session.steer(Action::Replay));
                }
            }
            // If the message has already arrived, the edit is a what-if instead of a live action.
            LiveIntent::Act(edits) if matches!(edits[..], [Edit::Touch(..) | Edit::Intervene(_)]) => {
                self.edit(&edits[0], None)
            }
            LiveIntent::Act(edits) => {
                self.edit_by(Scope::Now, None, |before, now| {
                    edits.iter().fold(None, |after, edit| {
                        edit.made(after.as_ref().unwrap_or(before), focus, now).or(after)
                    })
                });
            }
            LiveIntent::Suspend(begins) => self.suspend(begins),
            LiveIntent::NextStep => self.step_live(true),
            LiveIntent::PreviousStep => self.step_live(false),
        }
    }

    fn start_again(&mut self) {
        let mut fresh = Scenario::clone(&self.scenario);
        fresh.remove_actions(self.may_edit("faults"), self.may_edit("by_hand"));
        if fresh != *self.scenario {
            self.remember();
            let is_opened = fresh.unsaid() == self.opened.unsaid();
            self.scenario = if is_opened { Rc::clone(&self.opened) } else { Rc::new(fresh) };
        }
        self.rewind();
    }

    /// Goes back to time zero, and forgets how far a live run has been played.
    pub(in crate::session) fn rewind(&mut self) {
        if let Some(live) = &mut self.live {
            (live.baseline, live.reached, live.opened_at) = (None, Time(0), Time(0));
        }
        (self.playback.wanted, self.selection) = (Time(0), Selection::Nothing);
        self.recompute(false);
    }

    /// Adapts an accepted edit to a live session, and returns the scenario to commit. An edit at the playhead
    /// discards later actions. Any other edit to the run starts a comparison with the unedited run.
    pub(in crate::session) fn live_edit(&mut self, scope: Scope, mut edited: Scenario) -> Scenario {
        let now = self.playback.wanted;
        if scope == Scope::Now && !self.is_live() && self.acts_live() {
            edited = self.begin_detour(edited);
        }
        let Some(live) = &mut self.live else { return edited };
        // The duration played so far is not part of the edit.
        edited.duration = self.scenario.duration;
        // In the editor of the starting state, there is no run to compare.
        if scope == Scope::Words || self.state_editor.is_open {
            return edited;
        }
        if scope != Scope::Now {
            if live.baseline.is_none() {
                live.reached = now;
                live.baseline = Some(live.compared(&self.scenario));
            }
            self.suspend(true);
            return edited;
        }
        (live.baseline, live.reached) = (None, now);
        self.playback.playing |= std::mem::take(&mut live.is_suspended);
        // Stay paused while presenting, so that the audience can predict what happens next.
        self.playback.playing &= !self.is_presented;
        self.detour.iter_mut().for_each(|detour| detour.since = detour.since.min(now));
        let forgotten = changed(&edited, Some(self.focus), false, |scenario| {
            let (faults, actions) = (scenario.fault_specs(), scenario.interventions.clone());
            scenario.forget_after(now);
            scenario.interventions.retain(|action| !self.is_about_later_message(action));
            // An embed's author may have locked the faults or the manual actions.
            if !self.may_edit("faults") {
                scenario.set_faults(faults);
            }
            if !self.may_edit("by_hand") {
                scenario.interventions = actions;
            }
            true
        });
        forgotten.unwrap_or(edited)
    }

    /// Returns whether `action` has no time of its own and targets a message that has not been sent yet.
    fn is_about_later_message(&self, action: &Intervention) -> bool {
        let (None, Some(Which::Named(name))) = (action.at(), action.message()) else { return false };
        let (trace, spec) = (self.run().trace(), self.run().spec());
        let (past, sends) = (0..trace.after(self.frame().at), Sieve::of(&[Kind::Send]).at(name.from));
        let is_it =
            |sent: crate::sim::MessageName| (sent.to, sent.kind, sent.nth) == (name.to, name.kind, name.nth);
        trace.last(past, &sends, &mut |_, record| trace.message(record, spec).is_some_and(is_it)).is_none()
    }
}
