//! Sentences that explain what is wrong with a history.

use super::{Call, Datum, LinearizabilityViolation, Model, ObjectOperation, ObjectResponse};
use crate::model::{Lang, said};

/// Provides display names for the numeric processes, keys and values in a history.
pub trait HistoryNames {
    /// Returns the name of a process, such as `P3` or `c1`.
    fn process(&self, process: u32) -> String;
    /// Returns the name of a key, or `None` if the history has a single unnamed key.
    fn key(&self, key: u32) -> Option<String>;
    /// The name of a value.
    fn value(&self, value: Datum) -> String;
    /// Describes when an operation happened, for display in parentheses, such as `lines 3–5` or `640–655 ms`.
    fn span(&self, place: u32, lang: Lang) -> String;
}

/// Describes an operation and its response without naming the process, such as `read 3` (in Chinese, 读到 3).
#[must_use]
pub fn describe_call(call: &Call, model: Model, names: &dyn HistoryNames, lang: Lang) -> String {
    let value = |value| names.value(value);
    let told = call.returned.map(|(_, answer)| answer);
    match (call.doing, told) {
        (ObjectOperation::Read, Some(ObjectResponse::Value(found))) => {
            let found = value(found);
            said!(lang, "read {found}", found)
        }
        (ObjectOperation::Read, _) => said!(lang, "read"),
        (ObjectOperation::Write(own), Some(ObjectResponse::Value(other))) => {
            let (own, other) = (value(own), value(other));
            said!(lang, "proposed {own} and learned that {other} had been decided", own, other)
        }
        (ObjectOperation::Write(own), Some(ObjectResponse::Done)) if model == Model::Once => {
            let own = value(own);
            said!(lang, "successfully proposed {own}", own)
        }
        (ObjectOperation::Write(own), Some(ObjectResponse::Done)) => {
            let own = value(own);
            said!(lang, "wrote {own}", own)
        }
        (ObjectOperation::Write(own), _) => {
            let own = value(own);
            said!(lang, "tried to write {own}", own)
        }
        (ObjectOperation::Cas { expect, value: new }, told) => {
            let (expect, new) = (value(expect), value(new));
            match told {
                Some(ObjectResponse::Done | ObjectResponse::Value(_) | ObjectResponse::Names(_)) => {
                    said!(lang, "changed {expect} to {new}", expect, new)
                }
                Some(ObjectResponse::Differs | ObjectResponse::Late) => {
                    said!(
                        lang,
                        "failed to change {expect} to {new} because the current value was different",
                        expect,
                        new
                    )
                }
                None => {
                    said!(lang, "tried to change {expect} to {new}", expect, new)
                }
            }
        }
        (ObjectOperation::Append(more), _) => {
            let more = value(more);
            said!(lang, "appended {more}", more)
        }
        (ObjectOperation::Put(new), _) => {
            let new = value(new);
            if model == Model::Stack {
                said!(lang, "pushed {new}", new)
            } else {
                said!(lang, "enqueued {new}", new)
            }
        }
        (ObjectOperation::Take, told) => describe_take(told, model, names, lang),
        (ObjectOperation::Add(own) | ObjectOperation::Remove(own) | ObjectOperation::Has(own), told) => {
            describe_set_operation(call.doing, told, &value(own), lang)
        }
        (ObjectOperation::Acquire, Some(ObjectResponse::Differs | ObjectResponse::Late)) => {
            said!(lang, "found the lock already held")
        }
        (ObjectOperation::Acquire, _) => said!(lang, "acquired the lock"),
        (
            ObjectOperation::Release | ObjectOperation::Return(_),
            Some(ObjectResponse::Differs | ObjectResponse::Late),
        ) => {
            said!(lang, "was told that it did not hold the lock")
        }
        (ObjectOperation::Release | ObjectOperation::Return(_), _) => said!(lang, "released the lock"),
        (ObjectOperation::Both { value: new, .. }, _) => {
            let new = value(new);
            said!(lang, "wrote {new} to two registers", new)
        }
        (ObjectOperation::Tree(op), _) => op.to_string(),
    }
}

/// Describes a dequeue or pop and its response.
fn describe_take(told: Option<ObjectResponse>, model: Model, names: &dyn HistoryNames, lang: Lang) -> String {
    let is_stack = model == Model::Stack;
    match told {
        Some(ObjectResponse::Value(Datum::NIL)) if is_stack => said!(lang, "found the stack empty"),
        Some(ObjectResponse::Value(Datum::NIL)) => said!(lang, "found the queue empty"),
        Some(ObjectResponse::Value(value)) => {
            let value = names.value(value);
            if is_stack {
                said!(lang, "popped {value}", value)
            } else {
                said!(lang, "dequeued {value}", value)
            }
        }
        _ if is_stack => said!(lang, "popped a value"),
        _ => said!(lang, "dequeued a value"),
    }
}

/// Describes a set operation and its response.
fn describe_set_operation(
    doing: ObjectOperation,
    told: Option<ObjectResponse>,
    value: &str,
    lang: Lang,
) -> String {
    let succeeded = told.map(|told| told == ObjectResponse::Done);
    match (doing, succeeded) {
        (ObjectOperation::Add(_), Some(true)) => said!(lang, "added {value}", value),
        (ObjectOperation::Add(_), Some(false)) => {
            said!(lang, "could not add {value} because it was already in the set", value)
        }
        (ObjectOperation::Add(_), None) => said!(lang, "tried to add {value}", value),
        (ObjectOperation::Remove(_), Some(true)) => said!(lang, "removed {value}", value),
        (ObjectOperation::Remove(_), Some(false)) => {
            said!(lang, "could not remove {value} because it was not in the set", value)
        }
        (ObjectOperation::Remove(_), None) => said!(lang, "tried to remove {value}", value),
        (_, Some(true)) => said!(lang, "found {value} in the set", value),
        (_, Some(false)) => said!(lang, "did not find {value} in the set", value),
        (_, None) => said!(lang, "looked for {value} in the set", value),
    }
}

/// The maximum number of conflicting operations listed in an explanation. The rest are only counted.
const LISTED_OPERATIONS_MAX: usize = 6;

impl LinearizabilityViolation {
    /// Explains why the history is not linearizable, naming the operations and values involved.
    #[must_use]
    pub fn sentence(&self, calls: &[Call], model: Model, names: &dyn HistoryNames, lang: Lang) -> String {
        let describe_op = |op_index: u32| {
            let Some(call) = calls.get(op_index as usize) else { return String::new() };
            let (who, what, when) = (
                names.process(call.process),
                describe_call(call, model, names, lang),
                names.span(op_index, lang),
            );
            said!(lang, "{who} {what} ({when})", who, what, when)
        };
        let told = self.describe_without_key(&describe_op, lang);
        match names.key(self.key) {
            Some(key) => said!(lang, "On key {key}, {told}", key, told),
            None => told,
        }
    }

    /// Explains the violation without naming the key. `describe_op` describes the operation at an index.
    fn describe_without_key(&self, describe_op: &dyn Fn(u32) -> String, lang: Lang) -> String {
        let what = describe_op(self.stuck);
        if !self.is_exact {
            return said!(
                lang,
                "{what}. No order of the operations explains the whole history. The violation appears to \
                 be near this operation, but the search budget ran out before it could be located exactly.",
                what
            );
        }
        let others: Vec<u32> =
            self.unordered.iter().copied().filter(|op_index| *op_index != self.stuck).collect();
        let more = others.len().saturating_sub(LISTED_OPERATIONS_MAX);
        let mut parts: Vec<String> = others[more..].iter().map(|op_index| describe_op(*op_index)).collect();
        if more > 0 {
            parts.insert(0, said!(lang, "{more} operations not shown here returned earlier", more));
        }
        let Some(last) = parts.pop() else {
            return said!(
                lang,
                "{what}, but no operation invoked by then could have produced that result.",
                what
            );
        };
        let reasons = if parts.is_empty() {
            last
        } else {
            said!(lang, "{some} and {last}", some = parts.join(lang.marks().comma), last)
        };
        said!(
            lang,
            "{what}. No order of the operations explains this result, given that {reasons}.",
            what,
            reasons
        )
    }
}
