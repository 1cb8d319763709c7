//! Properties of this machine.

use std::env;
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::SystemTime;

use crate::process::output;

/// `npm`, as this system starts it.
pub const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// The file that runs `program`, if it is in `folder`.
pub fn program_in(folder: &Path, program: &str) -> Option<PathBuf> {
    let endings: &[&str] = if cfg!(windows) { &["exe", "cmd", "bat"] } else { &[""] };
    endings.iter().map(|ending| folder.join(program).with_extension(ending)).find(|path| path.is_file())
}

/// Every `program` on `PATH`, in the order of `PATH`.
pub fn on_path(program: &str) -> Vec<PathBuf> {
    let path = env::var_os("PATH").unwrap_or_default();
    env::split_paths(&path).filter_map(|folder| program_in(&folder, program)).collect()
}

/// A program that is named in a variable, is on `PATH` under one of these names, or is at a usual place.
pub fn installed(variable: &str, names: &[&str], usual: &[&str]) -> Option<PathBuf> {
    let named = env::var_os(variable).map(PathBuf::from);
    let on_path = names.iter().copied().flat_map(on_path);
    named.into_iter().chain(on_path).chain(usual.iter().map(PathBuf::from)).find(|path| path.is_file())
}

/// `PATH` with these folders in front.
pub fn path_with(folders: impl IntoIterator<Item = PathBuf>) -> OsString {
    let path = env::var_os("PATH").unwrap_or_default();
    env::join_paths(folders.into_iter().chain(env::split_paths(&path))).unwrap_or(path)
}

/// The time of a file's last change; `None` if it does not exist.
pub fn modified(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|data| data.modified()).ok()
}

/// Whether packages may be installed on this system.
pub fn is_root() -> bool {
    output(Command::new("id").arg("-u")).is_some_and(|id| id.trim() == "0")
}

/// Whether this is Debian itself; the packages of its derivatives differ.
pub fn is_debian() -> bool {
    let release = fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line == "ID=debian")
}

/// The first part of a version such as `v20.11.1`.
pub fn major(version: &str) -> Option<u32> {
    let digits = version.trim().trim_start_matches('v');
    digits.split('.').next()?.parse().ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn major_reads_what_node_prints() {
        assert_eq!(major("v20.11.1\n"), Some(20));
        assert_eq!(major("132"), Some(132));
        assert_eq!(major("wasm-opt"), None);
    }
}
