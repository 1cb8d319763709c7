//! Moves a manual action along the timeline.

use super::changes::Scope;
use super::{Edit, Session, Side};
use crate::model::{Span, Time};
use crate::sim::{Intervention, Kind, MessageName, Record, Which};

/// The maximum number of records to search for a message, in each direction from the target time.
const SEARCHED: usize = 20_000;

impl Session {
    pub(super) fn shift_intervention(
        &mut self,
        place: usize,
        hand: &Intervention,
        by: i64,
        is_step: bool,
        gesture: u32,
    ) {
        let end = self.run().end().0;
        // Whole milliseconds are easier to read.
        let shift = |from: u64| (from.saturating_add_signed(by).min(end) + 500) / 1_000 * 1_000;
        let mut moved = *hand;
        match &mut moved {
            Intervention::Drop { message, at } => {
                let Some((name, sent)) = self.sibling(*message, *at, by, is_step) else { return };
                if *message != Which::Named(name) {
                    (*message, *at) = (name.into(), sent);
                }
            }
            Intervention::Delay { by, .. } | Intervention::Duplicate { by, .. } => *by = Span(shift(by.0)),
            // Move the end of a hold, because a later start would miss the message. A permanent hold gets an end.
            Intervention::Hold { at, until, .. } => match Time(shift(until.unwrap_or(*at).0)) {
                end if end > *at => *until = Some(end),
                _ => return,
            },
            Intervention::Deliver { at, .. }
            | Intervention::Timeout { at, .. }
            | Intervention::PutOff { at, .. }
            | Intervention::Propose { at, .. } => *at = Time(shift(at.0)),
        }
        let (edit, focus) = (Edit::Intervene(moved), self.focus);
        self.edit_by(Scope::Run, Some(gesture), |before, now| {
            let mut scenario = edit.made(before, focus, now)?;
            let second = scenario.beside.as_mut().filter(|_| focus == Side::Second);
            let hands = second.map_or(&mut scenario.interventions, |second| &mut second.interventions);
            // The new action was appended, so this moves it into the old action's position.
            (place + 1 < hands.len()).then(|| hands.swap_remove(place))?;
            (scenario != *before).then_some(scenario)
        });
    }

    /// Finds the message that a manual drop affects after being dragged along the timeline, and its send time. It
    /// has the same type and link as `message`.
    fn sibling(&self, message: Which, at: Time, by: i64, is_step: bool) -> Option<(MessageName, Time)> {
        let (trace, spec) = (self.run().trace(), self.run().spec());
        let own = match message {
            Which::Named(name) => name,
            Which::Numbered(number) => trace.numbered(number, spec)?,
        };
        let like = |record: &Record| {
            let name = trace.message(record, spec).filter(|_| record.kind == Kind::Send)?;
            let is_ahead = i64::from(name.nth).cmp(&i64::from(own.nth)) == by.cmp(&0);
            (name == MessageName { nth: name.nth, ..own } && (is_ahead || !is_step))
                .then(|| (name, record.at()))
        };
        let to = if is_step { at } else { Time(at.0.saturating_add_signed(by)) };
        let (before, after) =
            trace.records().split_at(trace.records().partition_point(|record| record.at() < to));
        let near =
            [before.iter().rev().take(SEARCHED).find_map(like), after.iter().take(SEARCHED).find_map(like)];
        near.into_iter().flatten().min_by_key(|(_, sent)| sent.0.abs_diff(to.0))
    }
}
