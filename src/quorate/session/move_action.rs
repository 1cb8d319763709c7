//! Moves a manual action along the timeline.

use super::changes::EditScope;
use super::edit::add_manual_action;
use super::reconcile::apply_and_reconcile;
use super::{Applied, GestureId, Rejected, Session, Side};
use crate::model::{Span, Time};
use crate::sim::{ManualAction, MessageName, MessageSelector, Record, RecordKind};

/// The maximum number of records to search for a message, in each direction from the target time.
const SEARCHED_RECORDS_MAX: usize = 20_000;

impl Session {
    pub(super) fn shift_manual_action(
        &mut self,
        index: usize,
        action: &ManualAction,
        by: i64,
        is_step: bool,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        let end = self.run().end().0;
        // Whole milliseconds are easier to read.
        let shift = |from: u64| (from.saturating_add_signed(by).min(end) + 500) / 1_000 * 1_000;
        let mut moved = *action;
        match &mut moved {
            ManualAction::Drop { message, at } => {
                let Some((name, sent)) = self.find_drop_target(*message, *at, by, is_step) else {
                    return Ok(Applied::Unchanged);
                };
                if *message != MessageSelector::Named(name) {
                    (*message, *at) = (name.into(), sent);
                }
            }
            ManualAction::Delay { by, .. } | ManualAction::Duplicate { by, .. } => *by = Span(shift(by.0)),
            // Move the end of a hold, because a later start would miss the message. A permanent hold gets an end.
            ManualAction::Hold { at, until, .. } => match Time(shift(until.unwrap_or(*at).0)) {
                end if end > *at => *until = Some(end),
                _ => return Ok(Applied::Unchanged),
            },
            ManualAction::Deliver { at, .. }
            | ManualAction::Timeout { at, .. }
            | ManualAction::PutOff { at, .. }
            | ManualAction::Propose { at, .. } => *at = Time(shift(at.0)),
        }
        let focus = self.focused_side;
        self.try_edit_with(EditScope::WholeRun, gesture, |before, _| {
            let mut scenario = apply_and_reconcile(before, Some(focus), false, |scenario| {
                add_manual_action(scenario, &moved)
            })?;
            let second = scenario.beside.as_mut().filter(|_| focus == Side::Second);
            let actions = second.map_or(&mut scenario.manual_actions, |second| &mut second.manual_actions);
            // The new action was appended, so this moves it into the old action's position.
            (index + 1 < actions.len()).then(|| actions.swap_remove(index))?;
            (scenario != *before).then_some(scenario)
        })
    }

    /// Finds the message that a manual drop affects after being dragged along the timeline, and its send time. It
    /// has the same type and link as `message`.
    fn find_drop_target(
        &self,
        message: MessageSelector,
        at: Time,
        by: i64,
        is_step: bool,
    ) -> Option<(MessageName, Time)> {
        let (trace, spec) = (self.run().trace(), self.run().spec());
        let own = match message {
            MessageSelector::Named(name) => name,
            MessageSelector::Numbered(number) => trace.numbered(number, spec)?,
        };
        let like = |record: &Record| {
            let name = trace.message(record, spec).filter(|_| record.kind == RecordKind::Send)?;
            let is_ahead = i64::from(name.nth).cmp(&i64::from(own.nth)) == by.cmp(&0);
            (name == MessageName { nth: name.nth, ..own } && (is_ahead || !is_step))
                .then(|| (name, record.at()))
        };
        let to = if is_step { at } else { Time(at.0.saturating_add_signed(by)) };
        let (before, after) =
            trace.records().split_at(trace.records().partition_point(|record| record.at() < to));
        let near = [
            before.iter().rev().take(SEARCHED_RECORDS_MAX).find_map(like),
            after.iter().take(SEARCHED_RECORDS_MAX).find_map(like),
        ];
        near.into_iter().flatten().min_by_key(|(_, sent)| sent.0.abs_diff(to.0))
    }
}
