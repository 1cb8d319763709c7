//! Packs a specification's variables into bit fields within the 64-bit words of a state.

/// Allocates bit fields for variables.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Layout {
    bits: usize,
}

/// The location of a variable in a packed state.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Field {
    word: u32,
    shift: u32,
    /// The bits of the field, at their position in the word.
    mask: u64,
}

impl Layout {
    /// Allocates a field for a number from 0 to `max`. A field never spans two words.
    pub(super) fn field(&mut self, most: u64) -> Field {
        let width = (u64::BITS - most.leading_zeros()).max(1) as usize;
        if self.bits % 64 + width > 64 {
            self.bits = self.bits.next_multiple_of(64);
        }
        let (word, shift) = ((self.bits / 64) as u32, (self.bits % 64) as u32);
        self.bits += width;
        Field { word, shift, mask: u64::MAX >> (64 - width) << shift }
    }

    /// Allocates `count` fields, each for a number from 0 to `max`.
    pub(super) fn fields(&mut self, count: usize, most: u64) -> Vec<Field> {
        (0..count).map(|_| self.field(most)).collect()
    }

    /// Returns the number of 64-bit words in a packed state.
    pub(super) fn words(self) -> usize {
        self.bits.div_ceil(64).max(1)
    }
}

impl Field {
    #[inline]
    pub(super) fn get(self, state: &[u64]) -> u64 {
        (state[self.word as usize] & self.mask) >> self.shift
    }

    /// Returns whether the field is non-zero in `state`.
    #[inline]
    pub(super) fn is_set(self, state: &[u64]) -> bool {
        state[self.word as usize] & self.mask != 0
    }

    #[inline]
    pub(super) fn set(self, state: &mut [u64], value: u64) {
        let word = &mut state[self.word as usize];
        *word = *word & !self.mask | value << self.shift & self.mask;
    }
}
