//! Items that Quorate no longer uses, kept for programs that do.

/// The size of a document above which its solutions were not checked on reading.
#[deprecated = "no solution is checked on reading: see `Scenario::invalid_solution`"]
pub const SOLVED_MAX: usize = 12 * 1024;

/// Reads the gallery, and returns `false`: no document is left.
#[deprecated = "`gallery` reads all documents on its first use"]
pub fn read_ahead() -> bool {
    _ = super::gallery();
    false
}

/// The fields of a document that determine the run, without `script`.
#[deprecated = "use `EDITABLE`, which can grow"]
pub const OF_RUN: [&str; 15] = *super::EDITABLE.first_chunk().expect("the list only grows");
