//! A file of tests without its `mod` line would silently not be run.

use crate::support::folders;
use std::fs;
use std::path::Path;

/// Asserts that `list` declares every Rust file in its folder, and returns the names of the folders there.
fn assert_declared(list: &Path) -> Vec<String> {
    let text = fs::read_to_string(list).unwrap_or_else(|error| panic!("{}: {error}", list.display()));
    let mut modules = Vec::new();
    for path in folders::listed(&list.with_file_name("")) {
        let name = path.file_stem().expect("a name").to_string_lossy().into_owned();
        let is_file = path != list && path.extension().is_some_and(|end| end == "rs");
        let is_folder = path.join("mod.rs").exists();
        if is_file || is_folder {
            let line = format!("mod {name};");
            assert!(text.contains(&line), "{} needs the line `{line}`", list.display());
        }
        if is_folder {
            modules.push(name);
        }
    }
    modules
}

#[test]
fn every_file_of_tests_is_run() {
    let tests = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests");
    let groups = assert_declared(&tests.join("main.rs"));
    assert!(groups.len() > 5, "{groups:?}");
    for group in groups {
        assert_declared(&tests.join(group).join("mod.rs"));
    }
    for file in folders::named("runs.rs") {
        let path: Vec<_> = file.iter().rev().take(3).map(|part| part.to_string_lossy()).collect();
        let line = format!("#[path = \"../../src/protocols/{}/tests/runs.rs\"]", path[2]);
        let list = include_str!("../protocols/mod.rs");
        assert!(list.contains(&line), "tests/protocols/mod.rs needs a `mod` line after `{line}`");
    }
}

/// The step `smoke` runs only `all` and `determinism`, but the step `native` skips these names in every program.
#[test]
fn no_other_program_has_tests_that_are_named_smoke() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let in_this_program = folders::named("runs.rs");
    let others = ["src", "xtask/src", "tests/guests", "examples/ring-election", "examples/tikv-raft"];
    for file in others.iter().flat_map(|folder| folders::all_files_of_type(&root.join(folder), "rs")) {
        let text = fs::read_to_string(&file).expect("a source");
        let tests =
            text.split("#[test]").skip(1).filter_map(|test| test.split_once("fn ")?.1.split_once('('));
        for (name, _) in tests.filter(|(name, _)| name.contains("smoke_")) {
            assert!(in_this_program.contains(&file), "{}: no step runs `{name}`", file.display());
        }
    }
}
