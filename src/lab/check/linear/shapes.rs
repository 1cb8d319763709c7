//! Interns object states that do not fit in one number, so that equal states have the same ID.

use std::collections::BTreeMap;

/// An object state encoded as key-value pairs, sorted by key.
pub(super) type Shape = Vec<(u32, u64)>;

/// All map states seen so far. ID 0 is the empty map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Shapes {
    shapes: Vec<Box<[(u32, u64)]>>,
    known: BTreeMap<Box<[(u32, u64)]>, u32>,
}

impl Default for Shapes {
    /// Creates an interner that contains only the empty map.
    fn default() -> Self {
        Self { shapes: vec![Box::default()], known: BTreeMap::from([(Box::default(), 0)]) }
    }
}

impl Shapes {
    /// Returns the number of distinct states.
    pub(super) fn len(&self) -> usize {
        self.shapes.len()
    }

    /// Returns the state with the given ID.
    pub(super) fn get(&self, number: u32) -> &[(u32, u64)] {
        self.shapes.get(number as usize).map_or(&[], AsRef::as_ref)
    }

    /// Returns the ID of a state, adding the state if it is new.
    pub(super) fn number(&mut self, shape: &[(u32, u64)]) -> u32 {
        if let Some(number) = self.known.get(shape) {
            return *number;
        }
        let number = self.shapes.len() as u32;
        self.shapes.push(shape.into());
        self.known.insert(shape.into(), number);
        number
    }
}

/// Returns the value of `key` in a map state, if present.
pub(super) fn held(shape: &[(u32, u64)], name: u32) -> Option<u64> {
    let place = shape.binary_search_by_key(&name, |(name, _)| *name).ok()?;
    Some(shape[place].1)
}

/// Sets the value of `key` in a map state.
pub(super) fn hold(shape: &mut Shape, name: u32, value: u64) {
    match shape.binary_search_by_key(&name, |(name, _)| *name) {
        Ok(place) => shape[place].1 = value,
        Err(place) => shape.insert(place, (name, value)),
    }
}
