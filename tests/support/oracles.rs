//! Reads the figures from other sources that Quorate is compared with. See `tests/oracles/README.md`.

use serde_json::Value;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The folder that `QUORATE_ORACLES` names, unless the variable is unset or empty.
pub fn named_folder() -> Option<PathBuf> {
    let folder = PathBuf::from(env::var_os("QUORATE_ORACLES").filter(|folder| !folder.is_empty())?);
    assert!(folder.is_dir(), "QUORATE_ORACLES names {}, which is not a folder", folder.display());
    Some(folder)
}

/// The lines of a file in the named folder if it has that file, and otherwise in `tests/oracles`. Never empty.
pub fn lines(name: &str) -> Vec<String> {
    let named = named_folder().map(|folder| folder.join(name)).filter(|path| path.exists());
    let path =
        named.unwrap_or_else(|| Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/oracles").join(name));
    let text = fs::read_to_string(&path).unwrap_or_else(|error| panic!("{}: {error}", path.display()));
    let lines: Vec<String> = text.lines().filter(|line| !line.trim().is_empty()).map(str::to_owned).collect();
    println!("{} rows from {}", lines.len(), path.display());
    assert!(!lines.is_empty(), "{} has no rows", path.display());
    lines
}

/// The same lines, parsed as JSON.
pub fn rows(name: &str) -> Vec<Value> {
    let parse = |line: &String| serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}"));
    lines(name).iter().map(parse).collect()
}
