//! Splits a string returned by a read into the appends that produced it. This requires all appended strings to be
//! distinct.

use super::{Datum, Object};
use std::collections::{BTreeMap, BTreeSet};

/// An error indicating that the written or appended values are not distinct, so the fast linearizability check for
/// unique values does not apply.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Repeated;

/// The strings that were written or appended to a register, each with an identifying number.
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

/// Returns a value's text, or an empty string for `NIL`.
fn text(object: &Object, value: Datum) -> String {
    if value == Datum::NIL { String::new() } else { object.text(value) }
}

impl Appends {
    /// Creates an index that contains the given written values and no appends.
    pub(super) fn new(object: &Object, whole: &BTreeMap<Datum, u32>) -> Result<Self, Repeated> {
        let mut appends = Self { whole: Known::default(), parts: Known::default() };
        whole.iter().try_for_each(|(value, number)| appends.write(object, *value, *number))?;
        Ok(appends)
    }

    /// Records a value that overwrites the register.
    pub(super) fn write(&mut self, object: &Object, value: Datum, number: u32) -> Result<(), Repeated> {
        self.whole.add(text(object, value), number)
    }

    /// Records a value that is appended to the register.
    pub(super) fn append(&mut self, object: &Object, value: Datum, number: u32) -> Result<(), Repeated> {
        let text = text(object, value);
        if text.is_empty() { Err(Repeated) } else { self.parts.add(text, number) }
    }

    /// Returns the ID of the append that added `value` to the register, if there is one.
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

    /// Splits a value into the write and the appends that produced it, and returns their numbers in order. Returns
    /// `None` if no sequence produces the value.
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
