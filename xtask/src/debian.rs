//! Installs Debian packages, and downloads packages from newer suites without installing them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::machine;
use crate::process::{XtaskError, XtaskResult, run};

/// Whether `apt-get install` can be expected to work.
pub fn can_install() -> bool {
    machine::is_debian() && machine::is_root() && !machine::find_on_path("apt-get").is_empty()
}

/// Installs packages from this machine's Debian release.
pub fn install(packages: &[&str]) -> XtaskResult {
    if run(Command::new("apt-get").arg("update")).is_err() {
        println!("Continuing with the existing package lists.");
    }
    let mut apt = Command::new("apt-get");
    apt.env("DEBIAN_FRONTEND", "noninteractive");
    run(apt.args(["install", "--yes", "--no-install-recommends"]).args(packages))
}

/// A private apt configuration for other Debian suites on the machine's mirror. It allows downloading packages
/// without changing the system's settings.
pub struct IsolatedApt {
    folder: PathBuf,
}

impl IsolatedApt {
    /// Fetches the package lists of `suites` into `folder`.
    pub fn fetch(folder: &Path, suites: &str) -> XtaskResult<Self> {
        let (name, text) = sources_for_suites(suites)
            .ok_or_else(|| XtaskError::new("No Debian package source is configured under /etc/apt."))?;
        let cannot = || format!("Cannot write to {}", folder.display());
        for inside in ["sources", "lists/partial", "cache/archives/partial"] {
            fs::create_dir_all(folder.join(inside)).map_err(XtaskError::io(cannot()))?;
        }
        fs::write(folder.join("sources").join(name), text).map_err(XtaskError::io(cannot()))?;
        let suites = Self { folder: folder.to_owned() };
        run(suites.apt_command("apt-get").args(["--quiet", "update"]))?;
        Ok(suites)
    }

    /// The versions of `package` in these suites.
    pub fn versions(&self, package: &str) -> Vec<String> {
        let mut apt = self.apt_command("apt-cache");
        let table = crate::process::capture_stdout(apt.args(["madison", package])).unwrap_or_default();
        parse_versions(&table)
    }

    /// Downloads the package and unpacks it into `folder`, without installing it.
    pub fn unpack(&self, package: &str, version: &str, folder: &Path) -> XtaskResult {
        let downloads = self.folder.join("downloads");
        fs::create_dir_all(&downloads).map_err(XtaskError::io("Cannot create a folder"))?;
        let mut apt = self.apt_command("apt-get");
        apt.current_dir(&downloads);
        run(apt.args(["--quiet", "download", &format!("{package}={version}")]))?;
        let files = fs::read_dir(&downloads).map_err(XtaskError::io("Cannot read a folder"))?;
        let archive = files
            .flatten()
            .map(|file| file.path())
            .find(|path| path.extension().is_some_and(|ending| ending == "deb"))
            .ok_or_else(|| XtaskError::new(format!("The package {package} was not downloaded.")))?;
        run(Command::new("dpkg").arg("-x").arg(archive).arg(folder))
    }

    fn apt_command(&self, program: &str) -> Command {
        let mut apt = Command::new(program);
        apt.args(["-o", "Dir::Etc::sourcelist=/dev/null"]);
        let places =
            [("Dir::Etc::sourceparts", "sources"), ("Dir::State::Lists", "lists"), ("Dir::Cache", "cache")];
        for (setting, inside) in places {
            let place = self.folder.join(inside);
            apt.arg("-o").arg(format!("{setting}={}", place.display()));
        }
        apt
    }
}

/// Rewrites the machine's first apt source to use `suites`, and returns the file name and contents.
fn sources_for_suites(suites: &str) -> Option<(&'static str, String)> {
    let parts = fs::read_dir("/etc/apt/sources.list.d").ok().into_iter().flatten();
    let mut paths: Vec<_> = parts.flatten().map(|part| part.path()).collect();
    paths.retain(|path| path.extension().is_some_and(|ending| ending == "sources"));
    // Prefer Debian's own file to those from other vendors.
    paths.sort_by_key(|path| (!path.ends_with("debian.sources"), path.clone()));
    let stanza = paths.iter().find_map(|path| {
        let text = fs::read_to_string(path).ok()?;
        stanza_with_suites(&text, suites)
    });
    match stanza {
        Some(stanza) => Some(("suites.sources", stanza)),
        None => {
            let text = fs::read_to_string("/etc/apt/sources.list").ok()?;
            Some(("suites.list", deb_lines_with_suites(&text, suites)?))
        }
    }
}

/// Returns the first package source stanza in a deb822 file, with its suites replaced.
fn stanza_with_suites(text: &str, suites: &str) -> Option<String> {
    let text: Vec<_> = text.lines().filter(|line| !line.starts_with('#')).collect();
    let mut stanzas = text.split(|line| line.trim().is_empty());
    let stanza = stanzas.find(|lines| lines.iter().any(|line| line.starts_with("URIs:")))?;
    let lines = stanza.iter().map(|line| {
        if line.starts_with("Suites:") { format!("Suites: {suites}\n") } else { format!("{line}\n") }
    });
    Some(lines.collect())
}

/// Repeats the first `deb` line of a legacy `sources.list` once for each of `suites`.
fn deb_lines_with_suites(text: &str, suites: &str) -> Option<String> {
    let line = text.lines().find(|line| line.starts_with("deb "))?;
    let options_end = line.find(']').map_or("deb ".len(), |end| end + 1);
    let (start, rest) = line.split_at(options_end);
    let address = rest.split_whitespace().next()?;
    let lines =
        suites.split_whitespace().map(|suite| format!("{} {address} {suite} main\n", start.trim_end()));
    Some(lines.collect())
}

/// Extracts the version column from the output of `apt-cache madison`.
fn parse_versions(table: &str) -> Vec<String> {
    let rows = table.lines().filter_map(|row| row.split('|').nth(1));
    rows.map(|version| version.trim().to_owned()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_stanza_gets_the_suites() {
        let text = "# a comment\n\nTypes: deb\n# another\nURIs: http://mirror/debian\nSuites: bookworm \
            bookworm-updates\nComponents: main\n\nTypes: deb\nURIs: http://mirror/security\n";
        let expected = "Types: deb\nURIs: http://mirror/debian\nSuites: a b\nComponents: main\n";
        assert_eq!(stanza_with_suites(text, "a b").as_deref(), Some(expected));
        assert_eq!(stanza_with_suites("# nothing\n", "a b"), None);
    }

    #[test]
    fn an_old_style_line_gets_the_suites() {
        let text = "# c\ndeb [signed-by=/k] http://mirror/debian bookworm main contrib\n";
        let expected = "deb [signed-by=/k] http://mirror/debian a main\n\
            deb [signed-by=/k] http://mirror/debian b main\n";
        assert_eq!(deb_lines_with_suites(text, "a b").as_deref(), Some(expected));
        let plain = deb_lines_with_suites("deb http://mirror/debian bookworm main\n", "a");
        assert_eq!(plain.as_deref(), Some("deb http://mirror/debian a main\n"));
    }

    #[test]
    fn versions_are_the_second_column() {
        let table = "  rust-src | 1.97.1+dfsg1-1 | somewhere sid/main\n\
            \x20 rust-src | 1.95.0+dfsg1-2~bpo13+1 | somewhere else\n";
        assert_eq!(parse_versions(table), ["1.97.1+dfsg1-1", "1.95.0+dfsg1-2~bpo13+1"]);
    }
}
