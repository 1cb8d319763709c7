//! Packs a specification's variables into bit fields within the 64-bit words of a state.

/// Allocates bit fields for variables.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct BitLayout {
    bits_used: usize,
}

/// The location of a variable in a packed state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct BitField {
    word_index: u32,
    shift: u32,
    /// The bits of the field, at their position in the word.
    mask: u64,
}

impl BitLayout {
    /// Allocates a field for a number from 0 to `max`. A field never spans two words.
    pub(super) fn add_field(&mut self, max: u64) -> BitField {
        let width = (u64::BITS - max.leading_zeros()).max(1) as usize;
        if self.bits_used % 64 + width > 64 {
            self.bits_used = self.bits_used.next_multiple_of(64);
        }
        let (word_index, shift) = ((self.bits_used / 64) as u32, (self.bits_used % 64) as u32);
        self.bits_used += width;
        BitField { word_index, shift, mask: u64::MAX >> (64 - width) << shift }
    }

    /// Allocates `count` fields, each for a number from 0 to `max`.
    pub(super) fn add_fields(&mut self, count: usize, max: u64) -> Vec<BitField> {
        (0..count).map(|_| self.add_field(max)).collect()
    }

    /// Returns the number of 64-bit words in a packed state.
    pub(super) fn word_count(self) -> usize {
        self.bits_used.div_ceil(64).max(1)
    }
}

impl BitField {
    #[inline]
    pub(super) fn get(self, state: &[u64]) -> u64 {
        (state[self.word_index as usize] & self.mask) >> self.shift
    }

    /// Returns whether the field is non-zero in `state`.
    #[inline]
    pub(super) fn is_set(self, state: &[u64]) -> bool {
        state[self.word_index as usize] & self.mask != 0
    }

    #[inline]
    pub(super) fn set(self, state: &mut [u64], value: u64) {
        let word = &mut state[self.word_index as usize];
        *word = *word & !self.mask | value << self.shift & self.mask;
    }
}
