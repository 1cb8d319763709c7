//! Interns object states that do not fit in one number, so that equal states have the same ID.

use std::collections::BTreeMap;

/// An object state encoded as key-value pairs, sorted by key.
pub(super) type MapState = Vec<(u32, u64)>;

/// All map states seen so far. ID 0 is the empty map.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct MapStateInterner {
    states: Vec<Box<[(u32, u64)]>>,
    id_by_state: BTreeMap<Box<[(u32, u64)]>, u32>,
}

impl Default for MapStateInterner {
    /// Creates an interner that contains only the empty map.
    fn default() -> Self {
        Self { states: vec![Box::default()], id_by_state: BTreeMap::from([(Box::default(), 0)]) }
    }
}

impl MapStateInterner {
    /// Returns the number of distinct states.
    pub(super) fn len(&self) -> usize {
        self.states.len()
    }

    /// Returns the state with the given ID.
    pub(super) fn get(&self, id: u32) -> &[(u32, u64)] {
        self.states.get(id as usize).map_or(&[], AsRef::as_ref)
    }

    /// Returns the ID of a state, adding the state if it is new.
    pub(super) fn intern(&mut self, state: &[(u32, u64)]) -> u32 {
        if let Some(id) = self.id_by_state.get(state) {
            return *id;
        }
        let id = self.states.len() as u32;
        self.states.push(state.into());
        self.id_by_state.insert(state.into(), id);
        id
    }
}

/// Returns the value of `key` in a map state, if present.
pub(super) fn map_get(state: &[(u32, u64)], key: u32) -> Option<u64> {
    let index = state.binary_search_by_key(&key, |(key, _)| *key).ok()?;
    Some(state[index].1)
}

/// Sets the value of `key` in a map state.
pub(super) fn map_insert(state: &mut MapState, key: u32, value: u64) {
    match state.binary_search_by_key(&key, |(key, _)| *key) {
        Ok(index) => state[index].1 = value,
        Err(index) => state.insert(index, (key, value)),
    }
}
