//! A failure exported as a test: the output of `as_test` compiles unchanged and fails as expected.
//!
//! The exported test is in `taken_away/pasted.rs`, with an additional line that says that it must fail.
//! `QUORATE_BLESS=1 cargo test --test all taken_away::` updates it.

use quorate::scenario::find;
use quorate::search::{Finder, FinderStatus, Options, Shrinker, as_test};
use std::fs;
use std::path::Path;

mod pasted {
    // Included as text, like pasted code, and not as a module.
    include!("taken_away/pasted.rs");
}

const FAILS: &str = "#[should_panic(expected = \"agreement at \")]\n";

#[test]
fn what_is_pasted_is_what_is_written() {
    let mut around = find("paxos/two-proposers").expect("a scenario").clone();
    around.settings.set_flaw("forgets-promise", true);
    let mut finder = Finder::new(&around, Options { property: Some("agreement"), ..Options::default() });
    while finder.advance(100_000) == FinderStatus::Running {}
    let mut shrinker = Shrinker::new(finder.found().expect("a failure"));
    while !shrinker.advance(100_000) {}
    let written = as_test(&shrinker.shrunk().expect("the failure, small").scenario);
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/search/taken_away/pasted.rs");
    if std::env::var_os("QUORATE_BLESS").is_some() {
        let fails = written.replacen("#[test]\n", &format!("#[test]\n{FAILS}"), 1);
        fs::write(&path, fails).expect("the file is written");
    }
    let pasted = fs::read_to_string(&path).expect("the file");
    assert!(pasted.contains(FAILS));
    assert_eq!(pasted.replacen(FAILS, "", 1), written, "QUORATE_BLESS=1 writes it anew");
}
