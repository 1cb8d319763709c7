//! Compares a text with a checked-in file in `tests/golden`.

use std::path::Path;
use std::{env, fs};

/// Asserts that a file contains this text, or writes the text to it if `QUORATE_BLESS` is set.
pub fn assert_unchanged(name: &str, text: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(name);
    if env::var_os("QUORATE_BLESS").is_some() {
        fs::write(&path, text).expect("a writable file");
    }
    let expected = fs::read_to_string(&path).expect("a readable file");
    let changed = text.lines().zip(expected.lines()).enumerate().filter(|(_, (new, old))| new != old);
    let shown: String = changed
        .take(10)
        .map(|(index, (new, old))| format!("line {}:\n- {old}\n+ {new}\n", index + 1))
        .collect();
    assert!(
        text == expected,
        "tests/golden/{name} does not match. If this is intended, run this test with QUORATE_BLESS=1.\n{shown}"
    );
}
