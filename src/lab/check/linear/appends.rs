//! Splits a text that was read into the appends that produced it. This works if no two
//! appends add the same text.

use super::{Datum, Object};
use std::collections::{BTreeMap, BTreeSet};

/// The error that written values are not distinct, so that zones decide nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Repeated;

/// The texts that were written and appended, each with a number.
#[derive(Clone, Debug)]
pub(super) struct Appends {
    whole: Known,
    parts: Known,
}

#[derive(Clone, Debug, Default)]
struct Known {
    numbers: BTreeMap<Box<str>, u32>,
    lengths: BTreeSet<usize>,
}

impl Known {
    fn get(&self, text: &str) -> Option<u32> {
        if self.lengths.contains(&text.len()) { self.numbers.get(text).copied() } else { None }
    }

    fn add(&mut self, text: String, number: u32) -> Result<(), Repeated> {
        self.lengths.insert(text.len());
        self.numbers.insert(text.into(), number).map_or(Ok(()), |_| Err(Repeated))
    }
}

/// The text of a value that others are appended to; empty if there is no value.
fn text(object: &Object, value: Datum) -> String {
    if value == Datum::NIL { String::new() } else { object.text(value) }
}

impl Appends {
    /// A register with these written values, and no appends yet.
    pub(super) fn new(object: &Object, whole: &BTreeMap<Datum, u32>) -> Result<Self, Repeated> {
        let mut appends = Self { whole: Known::default(), parts: Known::default() };
        whole.iter().try_for_each(|(value, number)| appends.write(object, *value, *number))?;
        Ok(appends)
    }

    /// Adds a value that is written as a whole.
    pub(super) fn write(&mut self, object: &Object, value: Datum, number: u32) -> Result<(), Repeated> {
        self.whole.add(text(object, value), number)
    }

    /// Adds a value that is appended.
    pub(super) fn append(&mut self, object: &Object, value: Datum, number: u32) -> Result<(), Repeated> {
        let text = text(object, value);
        if text.is_empty() { Err(Repeated) } else { self.parts.add(text, number) }
    }

    /// The number of an appended value.
    pub(super) fn number(&self, object: &Object, value: Datum) -> Option<u32> {
        self.parts.get(&text(object, value))
    }

    /// Removes a written value, because the write did not happen.
    pub(super) fn unwrite(&mut self, object: &Object, value: Datum) {
        self.whole.numbers.remove(text(object, value).as_str());
    }

    /// Removes an appended value, because the append did not happen.
    pub(super) fn unappend(&mut self, object: &Object, value: Datum) {
        self.parts.numbers.remove(text(object, value).as_str());
    }

    /// The way in which a text was produced: the number of the written value, and then those of the values
    /// appended to it, in order. `None` if nothing produces it.
    pub(super) fn path(&self, object: &Object, value: Datum) -> Result<Option<Vec<u32>>, Repeated> {
        let text = text(object, value);
        let (mut rest, mut path) = (text.as_str(), Vec::new());
        loop {
            let ends = self.parts.lengths.iter().filter_map(|length| {
                let (before, end) = rest.split_at_checked(rest.len().checked_sub(*length)?)?;
                Some((before, *self.parts.numbers.get(end)?))
            });
            let mut ends = ends.fuse();
            match (self.whole.get(rest), ends.next(), ends.next()) {
                (None, Some((before, number)), None) => {
                    path.push(number);
                    rest = before;
                }
                (Some(number), None, None) => {
                    path.push(number);
                    path.reverse();
                    return Ok(Some(path));
                }
                (None, None, None) => return Ok(None),
                // The text can be produced in several ways.
                (Some(_), Some(_), _) | (_, _, Some(_)) => return Err(Repeated),
            }
        }
    }
}
