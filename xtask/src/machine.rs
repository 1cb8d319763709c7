//! Inspects the host system and finds installed programs.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use crate::process::capture_stdout;

/// The name of the npm executable on this platform.
pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// Returns the executable for `program` in `folder`, if it exists.
pub fn program_in(folder: &Path, program: &str) -> Option<PathBuf> {
    let endings: &[&str] = if cfg!(windows) { &["exe", "cmd", "bat"] } else { &[""] };
    endings.iter().map(|ending| folder.join(program).with_extension(ending)).find(|path| path.is_file())
}

/// Every `program` on `PATH`, in the order of `PATH`.
pub fn find_on_path(program: &str) -> Vec<PathBuf> {
    let path = env::var_os("PATH").unwrap_or_default();
    env::split_paths(&path).filter_map(|folder| program_in(&folder, program)).collect()
}

/// Finds a program by checking the environment variable `variable`, then `names` on `PATH`, and then `standard_paths`.
pub fn find_program(variable: &str, names: &[&str], standard_paths: &[&str]) -> Option<PathBuf> {
    let named = env::var_os(variable).map(PathBuf::from);
    let on_path = names.iter().copied().flat_map(find_on_path);
    named
        .into_iter()
        .chain(on_path)
        .chain(standard_paths.iter().map(PathBuf::from))
        .find(|path| path.is_file())
}

/// Returns the value of `PATH` with `folders` prepended.
pub fn prepend_to_path(folders: impl IntoIterator<Item = PathBuf>) -> OsString {
    let path = env::var_os("PATH").unwrap_or_default();
    env::join_paths(folders.into_iter().chain(env::split_paths(&path))).unwrap_or(path)
}

/// The time of a file's last change; `None` if it does not exist.
pub fn modified_time(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|data| data.modified()).ok()
}

/// Returns whether this process runs as root and can therefore install packages.
pub fn is_root() -> bool {
    capture_stdout(Command::new("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}

/// Whether this is Debian itself; the packages of its derivatives differ.
pub fn is_debian() -> bool {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line == "ID=debian")
}

/// Parses the major version from a string such as `v20.11.1`.
pub fn major_version(version: &str) -> Option<u32> {
    let digits = version.trim().trim_start_matches('v');
    digits.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn major_reads_what_node_prints() {
        assert_eq!(major_version("v20.11.1\n"), Some(20));
        assert_eq!(major_version("132"), Some(132));
        assert_eq!(major_version("wasm-opt"), None);
    }
}
