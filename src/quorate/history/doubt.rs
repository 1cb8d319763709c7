//! The reasons for which a history neither passes nor fails, although the search for a linearization has finished.

use super::reasons::written_value;
use super::totals::CumulativeObject;
use super::{History, run_to_completion};
use crate::check::linear::{
    Budget, Call, Datum, LinearizabilityVerdict, LinearizabilityViolation, Model, ObjectOperation,
    ObjectResponse,
};
use crate::scenario::{LocalizedText, words};
use std::collections::BTreeSet;
use std::mem::discriminant;

impl History {
    /// Returns why the verdict of the search cannot be trusted, if it cannot.
    pub(super) fn doubt(&self, verdict: &LinearizabilityVerdict, budget: Budget) -> Option<LocalizedText> {
        let doubt = match verdict {
            LinearizabilityVerdict::Linearizable { .. } => None,
            LinearizabilityVerdict::Not(failure) => self.truncated_reply(failure),
            LinearizabilityVerdict::Undecided => return None,
        };
        doubt.or_else(|| self.contradictory_order(verdict, budget))
    }

    /// Returns why a linearizable history says nothing about the system, if that is so.
    pub(super) fn nothing_tested(&self) -> Option<LocalizedText> {
        // For a set, `Differs` is the successful reply `false`.
        let is_success = |(_, reply)| reply != ObjectResponse::Differs || self.object.model() == Model::Set;
        if !self.calls.iter().any(|call| call.returned.is_some_and(is_success)) {
            return Some(words!(
                "No operation succeeded (0 of {count}), so this history does not show that the system works.",
                count = self.calls.len() + self.failed_calls.len()
            ));
        }
        (!self.shows_written_value()).then(|| {
            words!(
                "No reply shows a written value, so this history does not show that the system works. Add \
                 operations that read the keys that are written."
            )
        })
    }

    /// Whether any reply shows what happened to a write. A system that stores nothing could give all other replies.
    fn shows_written_value(&self) -> bool {
        let initial = self.object.initial();
        let resets = self.calls.iter().filter(|call| written_value(call) == Some(initial));
        let reset_keys: BTreeSet<u32> = resets.map(|call| call.key).collect();
        let is_versioned = matches!(self.special_checker, Some(CumulativeObject::Versioned(_)));
        if let Some(CumulativeObject::Set(reads)) = &self.special_checker {
            return reads.values().any(|elements| !elements.is_empty());
        }
        let shows = |call: &Call, reply| match (call.doing, reply) {
            (ObjectOperation::Read, ObjectResponse::Value(value)) => {
                value != initial || reset_keys.contains(&call.key)
            }
            (ObjectOperation::Take, ObjectResponse::Value(value)) => value != Datum::NIL,
            // A read without a value is a wildcard.
            (ObjectOperation::Read | ObjectOperation::Append(_) | ObjectOperation::Put(_), _) => false,
            // The reply to a proposal tells which value was decided.
            (ObjectOperation::Write(_), _) => self.object.model() == Model::Once || is_versioned,
            // The set already had the value.
            (ObjectOperation::Add(_), _) => reply == ObjectResponse::Differs,
            _ => reply != ObjectResponse::Differs,
        };
        self.calls.iter().any(|call| call.returned.is_some_and(|(_, reply)| shows(call, reply)))
    }

    /// A log that ends without a line break may have been cut within its last value.
    fn truncated_reply(&self, failure: &LinearizabilityViolation) -> Option<LocalizedText> {
        let line =
            self.lines[failure.stuck as usize].1.filter(|line| Some(*line) == self.unterminated_line)?;
        let (_, ObjectResponse::Value(value)) = self.calls[failure.stuck as usize].returned? else {
            return None;
        };
        let texts = self.object.texts();
        let found = texts.get(value.0)?;
        let mut known = (0..texts.len() as u32).filter_map(|other| texts.get(other));
        let may_be_cut = matches!(self.special_checker, Some(CumulativeObject::Counter))
            || known.any(|other| other != found && other.starts_with(found));
        may_be_cut.then(|| {
            words!(
                "The verdict depends on the reply on line {line}, which may be truncated. If that line is \
                 complete, end it with a line break.",
                line
            )
        })
    }

    fn contradictory_order(&self, verdict: &LinearizabilityVerdict, budget: Budget) -> Option<LocalizedText> {
        let order = self.field_orders.iter().find(|order| {
            let calls = Vec::from_iter(self.calls.iter().map(|call| order.retime(call)));
            let other = run_to_completion(&mut self.start_check_of(&calls, budget)).verdict;
            discriminant(&other) != discriminant(verdict)
        })?;
        Some(words!(
            "The field `{field}` decreases on line {line}, and ordering the events by it changes the verdict. \
             Sort the lines by `{field}`, or remove that field if the lines are in real-time order.",
            field = order.field,
            line = order.line
        ))
    }
}
