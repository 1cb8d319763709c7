//! Edits to a scenario's faults.

use super::manual::{MessageAction, apply_message_action, last_sent_messages};
use super::{remove_and_report_change, set_and_report_change};
use crate::model::{NodeId, Span, Time};
use crate::scenario::{FAULTS_MAX, Scenario};
use crate::session::changes::{EditScope, PlayheadContext};
use crate::session::reconcile::apply_and_reconcile;
use crate::session::{Applied, GestureId, Rejected, Selection, Session, bounds, fork};
use crate::sim::{Fault, FaultKind, random_faults};
use std::rc::Rc;

/// The gesture ID that groups the edits of one [`Edit::Faults`](super::Edit::Faults) into one undo entry. The two IDs above
/// it are for typing in a script.
const BATCH_GESTURE_ID: GestureId = GestureId::MAX - 2;

/// An edit to the faults.
#[derive(Clone, Debug)]
pub enum FaultEdit {
    /// Starts a fault at the playhead.
    Start {
        /// What fails, and how.
        kind: FaultKind,
        /// How long the fault lasts, or `None` if it is permanent.
        duration: Option<Span>,
        /// Whether the new fault is selected. Otherwise a selected node stays selected.
        is_selected: bool,
    },
    /// Crashes a node at the playhead and drops the last messages that it sent.
    CrashUnsent(NodeId),
    /// Restarts or resumes a node that is down or paused at the playhead.
    Recover(NodeId),
    /// Adds a fault that has its own start time, and selects it.
    Add(Fault),
    /// Adds random faults after the playhead, leaving the last quarter of the run for recovery.
    AddRandom,
    /// Replaces the fault at this index, after it was moved, resized or changed. It stays switched on or off.
    Set(usize, Fault),
    /// Switches the fault at this index on or off.
    Enable(usize, bool),
    /// Removes the fault at this index.
    Remove(usize),
}

impl FaultEdit {
    /// The duration of a fault that is added by a click.
    pub const WINDOW: Span = Span::ms(400);

    /// Returns the edit that starts a permanent fault at the playhead.
    #[must_use]
    pub const fn permanent(kind: FaultKind) -> Self {
        Self::Start { kind, duration: None, is_selected: true }
    }

    /// Returns the edit that crashes a node at the playhead, for the [default duration](Self::WINDOW).
    #[must_use]
    pub fn crash(node: NodeId) -> Self {
        Self::Start { kind: FaultKind::crash(node), duration: Some(Self::WINDOW), is_selected: false }
    }

    /// Returns the edit that pauses a node at the playhead, for the [default duration](Self::WINDOW).
    #[must_use]
    pub const fn pause(node: NodeId) -> Self {
        Self::Start { kind: FaultKind::Pause { node }, duration: Some(Self::WINDOW), is_selected: false }
    }

    /// Returns the kind of the fault that this edit starts at the playhead, as named in scenario files.
    #[must_use]
    pub fn started_kind(&self) -> Option<&'static str> {
        if let Self::Start { kind, .. } = self {
            Some(kind.name())
        } else {
            matches!(self, Self::CrashUnsent(_)).then_some("crash")
        }
    }

    const fn scope(&self) -> EditScope {
        match self {
            Self::Start { .. } | Self::CrashUnsent(_) | Self::Recover(_) => EditScope::FromPlayhead,
            Self::Add(_) | Self::AddRandom | Self::Set(..) | Self::Enable(..) | Self::Remove(_) => {
                EditScope::WholeRun
            }
        }
    }

    /// Applies the edit, and returns whether it changed anything.
    fn apply(&self, scenario: &mut Scenario, now: &PlayheadContext<'_>) -> bool {
        let at = now.at;
        match self {
            Self::Start { kind, duration, .. } => {
                add_fault(scenario, &Fault::new(kind.clone(), at, duration.map(|duration| at + duration)))
            }
            Self::CrashUnsent(node) => {
                for name in last_sent_messages(now.messages_in_flight, *node) {
                    apply_message_action(scenario, name, MessageAction::Drop, at);
                }
                Self::crash(*node).apply(scenario, now)
            }
            Self::Recover(node) => recover(scenario, *node, at),
            Self::Add(fault) => add_fault(scenario, fault),
            Self::AddRandom => add_random_faults(scenario, at),
            Self::Set(index, fault) => {
                let Some(old) = scenario.faults.get(*index) else { return false };
                let fault = Fault { enabled: old.enabled, ..fault.clone() };
                let fault = bounds::clamp_fault(&fault, scenario.instances());
                fault.filter(|new| new != old).map(|fault| scenario.set_fault(*index, fault)).is_some()
            }
            Self::Enable(index, on) => scenario
                .faults
                .get_mut(*index)
                .is_some_and(|fault| set_and_report_change(&mut fault.enabled, *on)),
            Self::Remove(index) => remove_and_report_change(&mut scenario.faults, *index),
        }
    }
}

impl Session {
    pub(super) fn edit_fault(
        &mut self,
        edit: &FaultEdit,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        if self.has_fault_limit() && edit.started_kind().is_some() {
            return self.edit_faults_at_playhead(std::slice::from_ref(edit));
        }
        let applied =
            self.edit_focused_side(edit.scope(), gesture, &|scenario, now| edit.apply(scenario, now))?;
        if applied != Applied::Unchanged
            && matches!(edit, FaultEdit::Add(_) | FaultEdit::Start { is_selected: true, .. })
        {
            let count = fork::faults_on_side(&self.scenario, self.focused_side).len();
            self.selection = Selection::Fault(count.saturating_sub(1));
        }
        Ok(applied)
    }

    /// Applies the edits as one action or, if they are what-ifs, as several that are undone together. If a goal's fault
    /// limit would be exceeded, the new faults replace the reader's earlier ones.
    pub(super) fn edit_faults_at_playhead(&mut self, edits: &[FaultEdit]) -> Result<Applied, Rejected> {
        if self.are_actions_live() || self.has_fault_limit() {
            let (side, mut edits) = (Some(self.focused_side), edits.to_vec());
            for edit in edits.iter_mut().filter(|_| self.has_fault_limit()) {
                // A reader who has only a few faults gets the most out of each.
                if let FaultEdit::Start { kind: FaultKind::Crash { .. }, duration, .. } = edit {
                    *duration = None;
                }
            }
            let goal = self.lesson_and_goal().map(|(_, goal)| (Rc::clone(self.origin()), goal.clone()));
            return self.try_edit_with(EditScope::FromPlayhead, None, |before, now| {
                let apply_all = |before: &Scenario, only_new: bool| {
                    let edits = edits.iter().filter(|edit| !only_new || edit.started_kind().is_some());
                    edits.fold(None, |after, edit| {
                        let apply = |scenario: &mut Scenario| edit.apply(scenario, now);
                        apply_and_reconcile(after.as_ref().unwrap_or(before), side, false, apply).or(after)
                    })
                };
                let after = apply_all(before, false)?;
                let exceeded = goal.filter(|(lesson, goal)| lesson.exceeds_fault_limits(goal, &after));
                let fresh =
                    exceeded.map(|(lesson, _)| Scenario { faults: lesson.faults.clone(), ..before.clone() });
                fresh.and_then(|fresh| apply_all(&fresh, true)).or(Some(after))
            });
        }
        let mut result = Ok(Applied::Unchanged);
        for edit in edits {
            let own = self.edit_fault(edit, Some(BATCH_GESTURE_ID));
            if result.is_ok() && own != Ok(Applied::Unchanged) {
                result = own;
            }
        }
        self.last_gesture_id.take_if(|id| *id == BATCH_GESTURE_ID);
        result
    }
}

fn add_fault(scenario: &mut Scenario, fault: &Fault) -> bool {
    let Some(fault) = bounds::clamp_fault(fault, scenario.instances()) else { return false };
    let has_room = scenario.faults.len() < FAULTS_MAX;
    if has_room {
        scenario.faults.push(fault);
    }
    has_room
}

/// The number of faults that `FaultEdit::AddRandom` adds.
const RANDOM_FAULT_COUNT: usize = 10;

/// Adds random faults after `now`. The same seed and time produce the same faults.
fn add_random_faults(scenario: &mut Scenario, now: Time) -> bool {
    let end = scenario.duration.0;
    let recovery_start = Time(now.0.max(end.saturating_sub(end / 4)));
    let before = scenario.faults.len();
    for fault in
        random_faults(scenario.seed ^ now.0, scenario.instances(), RANDOM_FAULT_COUNT, now, recovery_start)
    {
        add_fault(scenario, &fault);
    }
    scenario.faults.len() > before
}

/// Ends every crash or pause of `node` that is active at `now`. A fault that starts exactly at `now` is removed.
fn recover(scenario: &mut Scenario, node: NodeId, now: Time) -> bool {
    let mut changed = false;
    scenario.faults.retain_mut(|fault| {
        let holds = fault.kind.node() == Some(node) && (fault.kind.halts_node() || fault.kind.is_pause());
        if !holds || !fault.enabled || !fault.lasts_at(now) {
            return true;
        }
        changed = true;
        fault.until = Some(now);
        fault.from < now
    });
    changed
}
