//! The fields of an event that is a map, found in one pass.

use super::builder::{Function, Type};
use super::error::{BadHistory, quoted};
use super::value::Value;
use crate::scenario::words;

/// The fields of an event. As in [`Value::get`], the first of each name counts, and lower case takes precedence.
#[derive(Default)]
pub(super) struct Fields<'a> {
    pub(super) process: Option<&'a Value<'a>>,
    pub(super) kind: Option<&'a Value<'a>>,
    pub(super) function: Option<&'a Value<'a>>,
    pub(super) key: Option<&'a Value<'a>>,
    pub(super) node: Option<&'a Value<'a>>,
    value: Option<&'a Value<'a>>,
    /// The first field that means nothing in Jepsen's events or in recordings.
    pub(super) unknown: Option<&'a str>,
}

impl<'a> Fields<'a> {
    /// The fields of a map. Any other value has none.
    pub(super) fn of(event: &'a Value<'a>) -> Self {
        Self::new(event.fields().iter().filter_map(|(name, value)| Some((name.name()?, value))))
    }

    pub(super) fn new(named: impl Iterator<Item = (&'a str, &'a Value<'a>)> + Clone) -> Self {
        let (mut fields, mut are_known) = (Self::default(), true);
        for (name, value) in named.clone() {
            are_known &= fields.add(name, value);
        }
        if !are_known {
            for (name, value) in named {
                if !fields.add(name, value) && !fields.add(&name.to_ascii_lowercase(), value) {
                    fields.unknown.get_or_insert(name);
                }
            }
        }
        fields
    }

    /// Sets a field unless it is already set. Returns whether the name is known.
    #[inline(always)]
    fn add(&mut self, name: &str, value: &'a Value<'a>) -> bool {
        let field = match name {
            "process" => &mut self.process,
            "type" => &mut self.kind,
            "f" => &mut self.function,
            "key" => &mut self.key,
            "node" => &mut self.node,
            "value" => &mut self.value,
            "time" | "index" | "error" | "at" | "from" | "to" | "message" | "arrives" => return true,
            _ => return false,
        };
        field.get_or_insert(value);
        true
    }

    /// The value of the event. A read without one found nothing, unless another field may hold it.
    #[inline]
    pub(super) fn value(&self, line: u32, kind: Type, name: &str) -> Result<&'a Value<'a>, BadHistory> {
        if let Some(value) = self.value {
            return Ok(value);
        }
        let is_needed = matches!(
            (kind, Function::named(name)),
            (Type::Invoke, Some(Function::Write))
                | (Type::Ok, Some(Function::Read | Function::Dequeue | Function::Pop))
        );
        match self.unknown.filter(|_| is_needed) {
            Some(other) => Err(BadHistory::at(
                line,
                words!("expected the field `value`, found the field {found}", found = quoted(other)),
            )),
            None => Ok(&Value::Nil),
        }
    }
}
