//! Tables of functions that the first wasm file does without.
//!
//! The splitter puts a function into the first file if that file reaches it, by a call or through a constant. So the
//! first file calls such functions through a [`Late`], which starts empty. Only [`Late::fill`] names the table, and
//! the functions go with the part that calls it. Without the feature `parts`, every table is there from the start.
//!
//! The playground has these parts:
//!
//! | Part | Contents | Loaded by |
//! |---|---|---|
//! | `player` | Checks, the run summary, figures and the embedding API | Every embed |
//! | `editing` | Menus, the Sequence view, goals, the outcome bar, the table of changes and the status of a live run | An embedded story |
//! | One per protocol | The protocol and its scenarios. These parts are generated from the catalogue. | An embed that runs the protocol |
//! | `rest` | All of the above, the Details view, dialogs, the state editor, real clusters and script support | The full page, which prefetches it. An embed loads it only if the player cannot open its address. |
//!
//! The splitter writes a file for each set of parts that share code. `xtask/wasm-bindgen` merges these into a few dozen
//! files.

use std::sync::OnceLock;

/// A struct of function pointers that is loaded late.
pub trait Functions: 'static {
    /// The functions. Code that names this constant, or one of them, pulls them into its own part.
    const TABLE: &'static Self;
}

/// The place for a table of [`Functions`], to be kept in a `static`.
pub struct Late<T: Functions>(OnceLock<&'static T>);

impl<T: Functions> Late<T> {
    /// An empty place.
    #[must_use]
    pub const fn empty() -> Self {
        Self(OnceLock::new())
    }

    /// The table; `None` only in a build with parts, before [`fill`](Self::fill).
    #[inline]
    pub fn get(&self) -> Option<&'static T> {
        // Not `cfg!`: no optimiser is needed to keep the table out of the first file.
        #[cfg(feature = "parts")]
        return self.filled();
        #[cfg(not(feature = "parts"))]
        Some(T::TABLE)
    }

    /// The table after [`fill`](Self::fill), in any build: for functions that wait for more than their code.
    #[inline]
    pub fn filled(&self) -> Option<&'static T> {
        self.0.get().copied()
    }

    /// Makes the table available. Only a later part may call this.
    pub fn fill(&self) {
        // Hidden from the optimiser, which would see that there is only one table, and call its functions directly.
        _ = self.0.set(std::hint::black_box(T::TABLE));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    struct Sums {
        next: fn(u8) -> u8,
    }

    impl Functions for Sums {
        const TABLE: &'static Self = &Self { next: |number| number + 1 };
    }

    #[test]
    fn only_a_build_with_parts_waits_for_the_table() {
        static SUMS: Late<Sums> = Late::empty();
        let call = |sums: Option<&Sums>| sums.map(|sums| (sums.next)(1));
        assert_eq!(call(SUMS.get()), (!cfg!(feature = "parts")).then_some(2));
        assert_eq!(call(SUMS.filled()), None);
        for _ in 0..2 {
            SUMS.fill();
            assert_eq!([call(SUMS.get()), call(SUMS.filled())], [Some(2); 2]);
        }
    }
}
