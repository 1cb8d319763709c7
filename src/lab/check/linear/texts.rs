//! Interns the strings that name the values, keys and processes of a history.
//!
//! A history may contain a million strings, and each check clones them, so they share one buffer instead of being
//! allocated separately.

use super::key_search::StableBuildHasher;
use hashbrown::HashTable;
use std::hash::BuildHasher;

/// Marks an unused entry in [`Texts::id_by_integer`].
const NO_ID: u32 = u32::MAX;

/// A string interner that assigns IDs in insertion order. It holds an object's non-numeric values.
#[derive(Clone, Debug, Default)]
pub struct Texts {
    strings: PackedStrings,
    /// The IDs of strings that are small integers, indexed by their value. Most histories number their processes,
    /// keys and values sequentially, and a hash table would cause a CPU cache miss for each new value.
    id_by_integer: Vec<u32>,
    /// The IDs of all other strings, keyed by the string's hash.
    id_by_hash: HashTable<u32>,
}

/// A list of strings stored in a single buffer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct PackedStrings {
    buffer: String,
    end_offsets: Vec<usize>,
}

impl PackedStrings {
    fn get(&self, id: u32) -> Option<&str> {
        let end = *self.end_offsets.get(id as usize)?;
        let start = id.checked_sub(1).map_or(0, |before| self.end_offsets[before as usize]);
        self.buffer.get(start..end)
    }
}

/// Parses a string of up to seven digits with no leading zeros.
fn parse_small_integer(text: &str) -> Option<usize> {
    if text.is_empty() || text.len() > 7 || text.len() > 1 && text.starts_with('0') {
        return None;
    }
    text.bytes().try_fold(0, |sum, byte| byte.is_ascii_digit().then(|| 10 * sum + usize::from(byte - b'0')))
}

impl Texts {
    /// Returns the ID of a string, adding the string if it is new.
    pub fn number(&mut self, text: &str) -> u32 {
        let integer = parse_small_integer(text);
        self.find_by_integer(integer)
            .or_else(|| self.find_by_hash(text))
            .unwrap_or_else(|| self.add(text, integer))
    }

    fn add(&mut self, text: &str, integer: Option<usize>) -> u32 {
        let id = self.len() as u32;
        self.strings.buffer.push_str(text);
        self.strings.end_offsets.push(self.strings.buffer.len());
        // This limit keeps the table's size proportional to the number of strings.
        if let Some(integer) = integer.filter(|integer| *integer < 1_024 + 8 * self.len()) {
            self.id_by_integer.resize(self.id_by_integer.len().max(integer + 1), NO_ID);
            self.id_by_integer[integer] = id;
            return id;
        }
        let hash = |id: &u32| StableBuildHasher.hash_one(self.strings.get(*id).unwrap_or_default());
        self.id_by_hash.insert_unique(hash(&id), id, hash);
        id
    }

    /// Returns the ID of a string, or `None` if it has not been added.
    #[must_use]
    pub fn find(&self, text: &str) -> Option<u32> {
        self.find_by_integer(parse_small_integer(text)).or_else(|| self.find_by_hash(text))
    }

    fn find_by_integer(&self, integer: Option<usize>) -> Option<u32> {
        self.id_by_integer.get(integer?).copied().filter(|id| *id != NO_ID)
    }

    fn find_by_hash(&self, text: &str) -> Option<u32> {
        if self.id_by_hash.is_empty() {
            return None;
        }
        self.id_by_hash.find(StableBuildHasher.hash_one(text), |id| self.get(*id) == Some(text)).copied()
    }

    /// Returns the string with the given ID, if there is one.
    #[must_use]
    pub fn get(&self, id: u32) -> Option<&str> {
        self.strings.get(id)
    }

    /// Returns the number of strings.
    #[must_use]
    pub fn len(&self) -> usize {
        self.strings.end_offsets.len()
    }

    /// Returns whether no strings have been added.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.strings.end_offsets.is_empty()
    }
}

impl PartialEq for Texts {
    fn eq(&self, other: &Self) -> bool {
        self.strings == other.strings
    }
}

impl Eq for Texts {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_keeps_its_number_while_the_table_grows() {
        let odd =
            ["a", "", "ab", "b", "值", "07", "+7", "-0", "5000", "99999999999999999999"].map(str::to_owned);
        let counted = (0..1_000).flat_map(|n| [(7 * n).to_string(), format!("x{n}")]);
        let all: Vec<String> = odd.into_iter().chain(counted).collect();
        let mut texts = Texts::default();
        for (id, text) in (0..).zip(&all) {
            assert_eq!((texts.find(text), texts.get(id)), (None, None));
            assert_eq!(texts.number(text), id);
        }
        for (id, text) in (0..).zip(&all) {
            assert_eq!((texts.number(text), texts.get(id)), (id, Some(text.as_str())));
        }
        assert_eq!((texts.len(), texts.get(u32::MAX)), (all.len(), None));
    }

    #[test]
    fn the_same_letters_in_other_texts_are_not_equal() {
        let of = |all: [&str; 2]| {
            let mut texts = Texts::default();
            assert_eq!(all.map(|text| texts.number(text)), [0, 1]);
            texts
        };
        assert_eq!(of(["ab", "c"]), of(["ab", "c"]));
        assert_ne!(of(["ab", "c"]), of(["a", "bc"]));
    }
}
