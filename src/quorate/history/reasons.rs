//! Explains why a history is not linearizable, adding context to the list of conflicting operations.

use super::History;
use super::totals::{CumulativeObject, read_bounds};
use crate::check::linear::{
    Call, Datum, HistoryNames, LinearizabilityViolation, Model, ObjectOperation, ObjectResponse,
    describe_call,
};
use crate::model::{Lang, said};

/// The maximum number of conflicting operations that one sentence lists.
const LISTED_CONFLICTS_MAX: usize = 7;

/// Returns the register value that a read or a successful compare-and-set observed.
fn observed_value(call: &Call) -> Option<Datum> {
    match (call.doing, call.returned?.1) {
        (ObjectOperation::Read, ObjectResponse::Value(value))
        | (ObjectOperation::Cas { expect: value, .. }, ObjectResponse::Done) => Some(value),
        _ => None,
    }
}

/// The value that an operation wrote to a register, or may have.
pub(super) fn written_value(call: &Call) -> Option<Datum> {
    match (call.doing, call.returned) {
        (
            ObjectOperation::Write(value) | ObjectOperation::Cas { value, .. },
            None | Some((_, ObjectResponse::Done)),
        ) => Some(value),
        _ => None,
    }
}

fn return_time(call: &Call) -> u64 {
    call.returned.map_or(u64::MAX, |(at, _)| at)
}

impl History {
    /// Returns the other operations on the failing key that were called before the failing operation returned.
    fn earlier_calls_on_key(&self, failure: &LinearizabilityViolation) -> impl Iterator<Item = (u32, &Call)> {
        let (place, failing_call) = (failure.stuck, self.calls[failure.stuck as usize]);
        let begun =
            (0..).zip(&self.calls).take_while(move |(_, call)| call.called < return_time(&failing_call));
        begun.filter(move |(other, call)| call.key == failing_call.key && *other != place)
    }

    /// Returns the index of the last call that wrote the value observed by the non-linearizable operation, or
    /// `None` if no call wrote it.
    #[must_use]
    pub(crate) fn writer(&self, failure: &LinearizabilityViolation) -> Option<u32> {
        let value = observed_value(&self.calls[failure.stuck as usize])?;
        self.earlier_calls_on_key(failure)
            .filter(|(_, call)| written_value(call) == Some(value))
            .last()
            .map(|(place, _)| place)
    }

    pub(super) fn explain_failure(
        &self,
        failure: &LinearizabilityViolation,
        names: &dyn HistoryNames,
        lang: Lang,
    ) -> String {
        let model = self.object.model();
        let describe = |place: u32| {
            let call = &self.calls[place as usize];
            let (who, what) = (names.process(call.process), describe_call(call, model, names, lang));
            said!(lang, "{who} {what} ({when})", who, what, when = names.span(place, lang))
        };
        let first_unexplained = |what: String| {
            said!(
                lang,
                "{what}. This is the first reply that no ordering of the operations can explain.",
                what
            )
        };
        let on_key = |first: String| match names.key(failure.key) {
            Some(key) => said!(lang, "On key {key}, {first}", key, first),
            None => first,
        };
        if let Some(CumulativeObject::Versioned(versions)) = &self.special_checker {
            let describe = |place: &u32| match versions.get(place) {
                Some(version) => said!(lang, "{what} at version {version}", what = describe(*place), version),
                None => describe(*place),
            };
            let first = match failure.unordered.as_slice() {
                [one, other] if failure.is_exact => {
                    said!(
                        lang,
                        "{one}, and {other}. No ordering of the operations explains both results.",
                        one = describe(one),
                        other = describe(other)
                    )
                }
                _ if failure.is_exact => first_unexplained(describe(&failure.stuck)),
                _ => said!(
                    lang,
                    "{what}. No ordering of the operations explains all the replies up to this one.",
                    what = describe(&failure.stuck)
                ),
            };
            return on_key(first);
        }
        let is_long = failure.is_exact && failure.unordered.len() > LISTED_CONFLICTS_MAX;
        let mut sentences = vec![if is_long {
            on_key(first_unexplained(describe(failure.stuck)))
        } else {
            failure.sentence(&self.calls, model, names, lang)
        }];
        let is_named = |place: u32| failure.is_exact && !is_long && failure.unordered.contains(&place);
        let failing_call = &self.calls[failure.stuck as usize];
        if let Some(writer) = self.writer(failure).filter(|writer| !is_named(*writer)) {
            let write = &self.calls[writer as usize];
            let (value, what) = (names.value(written_value(write).unwrap_or(Datum::NIL)), describe(writer));
            sentences.push(said!(lang, "The value {value} was last written when {what}.", value, what));
            let is_between = |(_, call): &(u32, &Call)| {
                written_value(call).is_some()
                    && return_time(write) < call.called
                    && return_time(call) < failing_call.called
            };
            if let Some((other, _)) =
                self.earlier_calls_on_key(failure).find(is_between).filter(|(other, _)| !is_named(*other))
            {
                sentences.push(said!(lang, "After that, {what}.", what = describe(other)));
            }
        } else if self.writer(failure).is_none() {
            sentences.extend(
                self.explain_aggregate_read(failure, names, lang)
                    .or_else(|| self.describe_failed_write(failing_call, names, lang)),
            );
        }
        sentences.join(lang.marks().space)
    }

    /// Describes a write of the observed value that was reported as failed, if there is one.
    fn describe_failed_write(
        &self,
        failing_call: &Call,
        names: &dyn HistoryNames,
        lang: Lang,
    ) -> Option<String> {
        let value = observed_value(failing_call).filter(|value| *value != self.object.initial())?;
        let is_writer = |call: &Call| {
            call.key == failing_call.key
                && call.called < return_time(failing_call)
                && written_value(call) == Some(value)
        };
        let (_, line) = self.failed_calls.iter().rfind(|(call, _)| is_writer(call))?;
        let value = names.value(value);
        Some(said!(lang, "The write of {value} on line {line} was reported to have failed.", value, line))
    }

    /// Explains what is wrong with a read of a whole set or a counter.
    fn explain_aggregate_read(
        &self,
        failure: &LinearizabilityViolation,
        names: &dyn HistoryNames,
        lang: Lang,
    ) -> Option<String> {
        let failing_call = &self.calls[failure.stuck as usize];
        let value = observed_value(failing_call).filter(|_| self.object.model() == Model::Set)?;
        let CumulativeObject::Set(reads) = self.special_checker.as_ref()? else {
            let (least, most) = read_bounds(&self.object, &self.calls, failing_call);
            let found: i128 = self.object.text(value).parse().unwrap_or_default();
            let allowed = if least == most { least.to_string() } else { format!("{least}…{most}") };
            return (!(least..=most).contains(&found)).then(|| {
                said!(
                    lang,
                    "Based on the `add` operations, the counter's value could only be {allowed}.",
                    allowed
                )
            });
        };
        let read = reads.get(&failure.stuck)?;
        let added =
            |call: &Call| if let ObjectOperation::Add(value) = call.doing { Some(value.0) } else { None };
        let mut all: Vec<u32> =
            self.earlier_calls_on_key(failure).filter_map(|(_, call)| added(call)).collect();
        all.sort_unstable();
        if let Some(value) = read.iter().find(|value| all.binary_search(value).is_err()) {
            return Some(said!(lang, "No client had added {value}.", value = names.value(Datum(*value))));
        }
        let others = || failure.unordered.iter().filter(|place| **place != failure.stuck);
        let shown = others().filter_map(|place| reads.get(place)).flatten().copied();
        let mut due = others().filter_map(|place| added(&self.calls[*place as usize])).chain(shown);
        let value = due.find(|value| read.binary_search(value).is_err())?;
        Some(said!(
            lang,
            "The set returned by the read is missing {value}.",
            value = names.value(Datum(value))
        ))
    }
}
