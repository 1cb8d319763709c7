//! Lets a goal's opponent attack the reader's repair, and shows the simplest attack that wins.
//!
//! That attack's faults become part of the attempt, so that it stays in view while the reader tries the next repair.
//! They do not count as the reader's changes, because every attack replaces them.

use super::narration::{PLAY_TO_GOAL_WALL_US, REPLAY_LEAD_IN};
use super::{Applied, Rejected, Selection, Session};
use crate::model::Time;
use crate::scenario::{Defeat, GoalTrial, Scenario};
use std::rc::Rc;

/// The results of the attacks on the displayed repair.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct AttackReport {
    /// For each attack, whether the repair survived it, or `None` until that is known. Empty before the attacks begin.
    pub marks: Vec<Option<bool>>,
    /// How the attack in the displayed run beat the repair.
    pub defeat: Option<Defeat>,
}

/// The attacks on one repair.
pub(super) struct AttackRound {
    trial: GoalTrial,
    /// The displayed scenario. Any edit replaces it, and so cancels the attacks and hides their results.
    scenario: Rc<Scenario>,
    /// The function that continues the attacks. It is stored here, so that the initial wasm download lacks it.
    pub(super) advance: fn(&mut Session, &mut dyn FnMut() -> bool),
}

impl AttackRound {
    pub(super) fn report(&self, displayed: &Rc<Scenario>) -> Option<AttackReport> {
        let defeat = self.trial.simplest_defeat().filter(|_| self.trial.is_finished());
        Rc::ptr_eq(&self.scenario, displayed).then(|| AttackReport {
            marks: self.trial.marks().collect(),
            defeat: defeat.map(|(_, defeat)| defeat.clone()),
        })
    }
}

impl Session {
    /// Returns the attacks on the displayed repair, if some are still to be run.
    pub(super) fn unfinished_attacks(&self) -> Option<&AttackRound> {
        let round = self.active_goal.as_ref()?.attack_round.as_ref()?;
        (!round.trial.is_finished() && Rc::ptr_eq(&round.scenario, &self.scenario)).then_some(round)
    }

    /// Starts the attacks, if the reader's goal has an opponent.
    pub(super) fn start_attacks(&mut self) -> Result<Applied, Rejected> {
        let Some((lesson, goal)) = self.lesson_and_goal().filter(|(_, goal)| goal.attacks.is_some()) else {
            return Ok(Applied::Unchanged);
        };
        let trial = GoalTrial::new(lesson, goal, &self.scenario).map_err(Rejected::Invalid)?;
        let round =
            AttackRound { trial, scenario: Rc::clone(&self.scenario), advance: Self::advance_attacks };
        if let Some(task) = &mut self.active_goal {
            task.attack_round = Some(round);
        }
        self.playback.playing = false;
        self.evaluate_goal();
        Ok(Applied::Done)
    }

    fn advance_attacks(&mut self, has_time_left: &mut dyn FnMut() -> bool) {
        let Some(task) = &mut self.active_goal else { return };
        let Some(round) = &mut task.attack_round else { return };
        while !round.trial.advance() && has_time_left() {}
        self.changed.progress = true;
        let Some((attack, defeat)) = round.trial.simplest_defeat().filter(|_| round.trial.is_finished())
        else {
            return self.evaluate_goal();
        };
        let first_fault = attack.faults[task.scenario.faults.len()..].iter().map(|fault| fault.from).min();
        let from =
            Time(first_fault.unwrap_or(attack.start).min(defeat.at).0.saturating_sub(REPLAY_LEAD_IN.0));
        let until = defeat.at;
        if attack.has_same_run(&self.scenario) {
            self.evaluate_goal();
        } else {
            round.scenario = Rc::new(attack.clone());
            let attack = Rc::clone(&round.scenario);
            self.commit_change(attack, None);
        }
        self.when_computed(move |session| {
            session.seek(from);
            session.sync_narrator();
            session.show_write_ending_at(until);
            session.playback.play_to_goal = Some((until, (until - from).0 as f64 / PLAY_TO_GOAL_WALL_US));
            (session.playback.playing, session.selection) = (true, Selection::Nothing);
        });
    }

    /// Switches the reader's attempt to the goal's choice at `index`.
    pub(super) fn choose(&mut self, index: usize) -> Result<Applied, Rejected> {
        let Some((lesson, goal)) = self.lesson_and_goal() else { return Ok(Applied::Unchanged) };
        let other = lesson.with_other_choice(goal, &self.scenario, index).map_err(Rejected::Invalid)?;
        if let Some(field) = self.allowed_fields().and_then(|may| self.scenario.changed_beside(&may, &other))
        {
            return Err(Rejected::Locked(field));
        }
        self.commit_change(Rc::new(Scenario { start: lesson.start, ..other }), None);
        Ok(Applied::Done)
    }
}
