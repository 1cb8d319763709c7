//! Interned texts: the values, keys and processes of a history.
//!
//! A history may have a million of them, and each check clones them. So they share one buffer, instead of having an
//! allocation each.

use super::part::Hashes;
use hashbrown::HashTable;
use std::hash::BuildHasher;

/// Texts with numbers, in the order in which they were added. They are the values of objects whose
/// values are not just numbers.
#[derive(Clone, Debug, Default)]
pub struct Texts {
    list: List,
    /// The number of each text, by the text's hash.
    numbers: HashTable<u32>,
}

/// Texts, one after the other.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
struct List {
    joined: String,
    ends: Vec<usize>,
}

impl List {
    fn get(&self, number: u32) -> Option<&str> {
        let end = *self.ends.get(number as usize)?;
        let start = number.checked_sub(1).map_or(0, |before| self.ends[before as usize]);
        self.joined.get(start..end)
    }
}

impl Texts {
    /// The number of a text, which is added if it is new.
    pub fn number(&mut self, text: &str) -> u32 {
        if let Some(number) = self.find(text) {
            return number;
        }
        let number = self.len() as u32;
        self.list.joined.push_str(text);
        self.list.ends.push(self.list.joined.len());
        let hash = |number: &u32| Hashes.hash_one(self.list.get(*number).unwrap_or_default());
        self.numbers.insert_unique(hash(&number), number, hash);
        number
    }

    /// The number of a text; `None` if it was not added.
    #[must_use]
    pub fn find(&self, text: &str) -> Option<u32> {
        self.numbers.find(Hashes.hash_one(text), |number| self.get(*number) == Some(text)).copied()
    }

    /// The text with this number; `None` if there is none.
    #[must_use]
    pub fn get(&self, number: u32) -> Option<&str> {
        self.list.get(number)
    }

    /// The number of texts.
    #[must_use]
    pub fn len(&self) -> usize {
        self.list.ends.len()
    }

    /// Whether there are no texts.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.list.ends.is_empty()
    }
}

impl PartialEq for Texts {
    fn eq(&self, other: &Self) -> bool {
        self.list == other.list
    }
}

impl Eq for Texts {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_keeps_its_number_while_the_table_grows() {
        let odd = ["a", "", "ab", "b", "值"].map(str::to_owned);
        let all: Vec<String> = odd.into_iter().chain((0..1_000).map(|n| n.to_string())).collect();
        let mut texts = Texts::default();
        for (number, text) in (0..).zip(&all) {
            assert_eq!((texts.find(text), texts.get(number)), (None, None));
            assert_eq!(texts.number(text), number);
        }
        for (number, text) in (0..).zip(&all) {
            assert_eq!((texts.number(text), texts.get(number)), (number, Some(text.as_str())));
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
