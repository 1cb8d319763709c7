//! Explains why a history is not linearizable, adding context to the list of conflicting operations.

use super::History;
use super::totals::{Total, range};
use crate::check::linear::{Answer, Call, Datum, Doing, Failure, Model, Names, deed};
use crate::model::{Lang, said};

/// The maximum number of conflicting operations that one sentence lists.
const NAMED_MAX: usize = 7;

/// Returns the register value that a read or a successful compare-and-set observed.
fn found(call: &Call) -> Option<Datum> {
    match (call.doing, call.returned?.1) {
        (Doing::Read, Answer::Value(value)) | (Doing::Cas { expect: value, .. }, Answer::Done) => Some(value),
        _ => None,
    }
}

/// The value that an operation wrote to a register, or may have.
pub(super) fn written(call: &Call) -> Option<Datum> {
    match (call.doing, call.returned) {
        (Doing::Write(value) | Doing::Cas { value, .. }, None | Some((_, Answer::Done))) => Some(value),
        _ => None,
    }
}

fn end(call: &Call) -> u64 {
    call.returned.map_or(u64::MAX, |(at, _)| at)
}

impl History {
    /// Returns the other operations on the failing key that were called before the failing operation returned.
    fn before(&self, failure: &Failure) -> impl Iterator<Item = (u32, &Call)> {
        let (place, stuck) = (failure.stuck, self.calls[failure.stuck as usize]);
        let begun = (0..).zip(&self.calls).take_while(move |(_, call)| call.called < end(&stuck));
        begun.filter(move |(other, call)| call.key == stuck.key && *other != place)
    }

    /// Returns the index of the last call that wrote the value observed by the non-linearizable operation, or
    /// `None` if no call wrote it.
    #[must_use]
    pub fn writer(&self, failure: &Failure) -> Option<u32> {
        let value = found(&self.calls[failure.stuck as usize])?;
        self.before(failure).filter(|(_, call)| written(call) == Some(value)).last().map(|(place, _)| place)
    }

    pub(super) fn reasons(&self, failure: &Failure, names: &dyn Names, lang: Lang) -> String {
        let model = self.object.model();
        let told = |place: u32| {
            let call = &self.calls[place as usize];
            let (who, what) = (names.process(call.process), deed(call, model, names, lang));
            said!(lang, "{who} {what} ({when})", who, what, when = names.span(place, lang))
        };
        if let Some(Total::Versioned(versions)) = &self.total {
            let told = |place: &u32| match versions.get(place) {
                Some(version) => said!(lang, "{what} at version {version}", what = told(*place), version),
                None => told(*place),
            };
            let first = match failure.unordered.as_slice() {
                [one, other] if failure.is_exact => {
                    said!(
                        lang,
                        "{one}, and {other}. No ordering of the operations explains both results.",
                        one = told(one),
                        other = told(other)
                    )
                }
                _ if failure.is_exact => said!(
                    lang,
                    "{what}. This is the first reply that no ordering of the operations can explain.",
                    what = told(&failure.stuck)
                ),
                _ => said!(
                    lang,
                    "{what}. No ordering of the operations explains all the replies up to this one.",
                    what = told(&failure.stuck)
                ),
            };
            return names
                .key(failure.key)
                .map_or(first.clone(), |key| said!(lang, "On key {key}, {first}", key, first));
        }
        let is_long = failure.is_exact && failure.unordered.len() > NAMED_MAX;
        let mut sentences = vec![if is_long {
            let what = told(failure.stuck);
            let first = said!(
                lang,
                "{what}. This is the first reply that no ordering of the operations can explain.",
                what
            );
            names
                .key(failure.key)
                .map_or(first.clone(), |key| said!(lang, "On key {key}, {first}", key, first))
        } else {
            failure.sentence(&self.calls, model, names, lang)
        }];
        let is_named = |place: u32| failure.is_exact && !is_long && failure.unordered.contains(&place);
        let stuck = &self.calls[failure.stuck as usize];
        if let Some(writer) = self.writer(failure).filter(|writer| !is_named(*writer)) {
            let write = &self.calls[writer as usize];
            let (value, what) = (names.value(written(write).unwrap_or(Datum::NIL)), told(writer));
            sentences.push(said!(lang, "The value {value} was last written when {what}.", value, what));
            let is_between = |(_, call): &(u32, &Call)| {
                written(call).is_some() && end(write) < call.called && end(call) < stuck.called
            };
            if let Some((other, _)) =
                self.before(failure).find(is_between).filter(|(other, _)| !is_named(*other))
            {
                sentences.push(said!(lang, "After that, {what}.", what = told(other)));
            }
        } else if self.writer(failure).is_none() {
            sentences.extend(
                self.total_reason(failure, names, lang).or_else(|| self.failed_writer(stuck, names, lang)),
            );
        }
        sentences.join(lang.marks().space)
    }

    /// Describes a write of the observed value that was reported as failed, if there is one.
    fn failed_writer(&self, stuck: &Call, names: &dyn Names, lang: Lang) -> Option<String> {
        let value = found(stuck).filter(|value| *value != self.object.initial())?;
        let is_writer =
            |call: &Call| call.key == stuck.key && call.called < end(stuck) && written(call) == Some(value);
        let (_, line) = self.failed.iter().rfind(|(call, _)| is_writer(call))?;
        let value = names.value(value);
        Some(said!(lang, "The write of {value} on line {line} was reported to have failed.", value, line))
    }

    /// Explains what is wrong with a read of a whole set or a counter.
    fn total_reason(&self, failure: &Failure, names: &dyn Names, lang: Lang) -> Option<String> {
        let stuck = &self.calls[failure.stuck as usize];
        let value = found(stuck).filter(|_| self.object.model() == Model::Set)?;
        let Total::Set(reads) = self.total.as_ref()? else {
            let (least, most) = range(&self.object, &self.calls, stuck);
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
        let added = |call: &Call| if let Doing::Add(value) = call.doing { Some(value.0) } else { None };
        let mut all: Vec<u32> = self.before(failure).filter_map(|(_, call)| added(call)).collect();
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
