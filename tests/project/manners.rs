//! The fields that store the manners of faults are known only to the two types that have them.

use crate::support::folders::all_files_of_type;
use std::fs;
use std::path::Path;

/// Whether a line names the field `stops` or `fork_stops`. The narrator has stops of another kind.
fn names_the_storage(line: &str) -> bool {
    let is_field = |(at, name): (usize, &str)| {
        let is_narration = ["telling", "narration"].iter().any(|owner| line[..at].ends_with(owner));
        !is_narration && !line[at + name.len()..].starts_with(['(', '_'])
    };
    line.contains("fork_stops") || line.match_indices(".stops").any(is_field)
}

#[test]
fn two_files_touch_stops() {
    let src = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
    let mut files = all_files_of_type(&src, "rs");
    files.retain(|file| {
        let is_test =
            file.ends_with("tests.rs") || file.parent().is_some_and(|folder| folder.ends_with("tests"));
        !is_test
            && !file.starts_with(src.join("quorate/tell"))
            && fs::read_to_string(file).expect("a source").lines().any(names_the_storage)
    });
    files.sort();
    assert_eq!(files, ["lab/model/topology.rs", "quorate/scenario/mod.rs"].map(|file| src.join(file)));
}
