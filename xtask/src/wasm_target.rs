//! Installs the wasm32 standard library with rustup, or builds it from Debian's source package.
//!
//! Building from source is for machines that can reach package mirrors but not rustup's server. The source version
//! must match the installed compiler exactly. Newer Debian suites provide several versions.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::debian::IsolatedApt;
use crate::machine;
use crate::needs::RequiredTool;
use crate::process::{XtaskError, XtaskResult, capture_stdout, run};
use crate::project::Project;

/// The target that the page is compiled for.
pub const TARGET: &str = "wasm32-unknown-unknown";

/// The Debian suites that provide several versions of `rust-src`.
const RUST_SRC_SUITES: &str = "trixie-backports sid";

/// The compiled standard library of [`TARGET`].
pub const WASM_TARGET: RequiredTool = RequiredTool {
    name: "wasm32 target",
    install_hint: "rustup (a few seconds), or built from Debian's rust-src (about 1 minute)",
    detect: |_| {
        let library = target_lib_dir()?;
        contains_std(&library).then(|| library.display().to_string())
    },
    install: |project| install_with_rustup().or_else(|_| install_from_debian(project)),
};

/// Returns the folder in which rustc looks for the wasm32 standard library.
fn target_lib_dir() -> Option<PathBuf> {
    let sysroot = capture_stdout(Command::new("rustc").args(["--print", "sysroot"]))?;
    let sysroot = Path::new(sysroot.trim());
    Some(sysroot.join("lib/rustlib").join(TARGET).join("lib"))
}

fn contains_std(library: &Path) -> bool {
    let files = fs::read_dir(library).ok().into_iter().flatten().flatten();
    files.map(|file| file.file_name()).any(|name| name.to_string_lossy().starts_with("libstd-"))
}

fn install_with_rustup() -> XtaskResult {
    run(Command::new("rustup").args(["target", "add", TARGET]))
}

fn install_from_debian(project: &Project) -> XtaskResult {
    let by_hand = XtaskError::new(format!(
        "The {TARGET} target is missing, and neither rustup's server nor a matching Debian rust-src \
         package is reachable. Run `rustup target add {TARGET}` with internet access, or install your \
         system's package of Rust's {TARGET} library, then run this again."
    ));
    if !machine::is_debian() {
        return Err(by_hand);
    }
    println!("rustup could not install the target. Building it from Debian's rust-src instead.");
    let scratch = project.tools_path("rust-src");
    let outcome = build_std(&scratch);
    let removed = fs::remove_dir_all(&scratch);
    if let (Ok(()), Err(error)) = (&outcome, removed) {
        println!("{} could not be removed: {error}.", project.display_path(&scratch));
    }
    outcome.map_err(|failure| XtaskError::new(format!("{failure}\n{by_hand}")))
}

/// Downloads the source into `scratch`, compiles it there, and copies the result to where rustc looks for it.
fn build_std(scratch: &Path) -> XtaskResult {
    let unknown = || XtaskError::new("Cannot determine the `rustc` version.");
    let text = capture_stdout(Command::new("rustc").arg("-V")).ok_or_else(unknown)?;
    let compiler = text.split_whitespace().nth(1).ok_or_else(unknown)?;

    let suites = IsolatedApt::fetch(&scratch.join("apt"), RUST_SRC_SUITES)?;
    let versions = suites.versions("rust-src");
    let version = version_matching_compiler(&versions, compiler).ok_or_else(|| {
        XtaskError::new(format!("Debian currently has no rust-src package for version {compiler}."))
    })?;
    suites.unpack("rust-src", version, scratch)?;

    let source = scratch.join(format!("usr/src/rustc-{compiler}/library/sysroot"));
    let target = scratch.join("target");
    let mut cargo = Command::new("cargo");
    cargo.args(["build", "--release", "--target", TARGET, "--package", "sysroot"]);
    cargo.args(["--features", "panic-unwind"]).current_dir(source);
    cargo.env("RUSTC_BOOTSTRAP", "1");
    cargo.env("RUSTFLAGS", "-Cembed-bitcode=yes -Zforce-unstable-if-unmarked");
    cargo.env("__CARGO_DEFAULT_LIB_METADATA", "quorate");
    run(cargo.env("CARGO_TARGET_DIR", &target))?;

    let library = target_lib_dir().ok_or_else(unknown)?;
    install_libraries(&target.join(TARGET).join("release/deps"), &library)
        .map_err(XtaskError::io(format!("Cannot write to {}", library.display())))
}

/// The Debian version whose upstream part equals the compiler's version.
fn version_matching_compiler<'a>(versions: &'a [String], compiler: &str) -> Option<&'a str> {
    let start = format!("{compiler}+");
    versions.iter().map(String::as_str).find(|version| version.starts_with(&start))
}

/// Copies the compiled libraries. The folder is renamed into place only when it is complete, because its presence
/// means that the target is installed.
fn install_libraries(compiled: &Path, library: &Path) -> std::io::Result<()> {
    let partial = library.with_extension("partial");
    fs::create_dir_all(&partial)?;
    for file in fs::read_dir(compiled)? {
        let path = file?.path();
        if let Some(name) = path.file_name()
            && path.extension().is_some_and(|ending| ending == "rlib")
        {
            fs::copy(&path, partial.join(name))?;
        }
    }
    if library.exists() {
        fs::remove_dir_all(library)?;
    }
    fs::rename(partial, library)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_compilers_own_version_will_do() {
        let versions = ["1.96.1+dfsg1-2", "1.95.0+dfsg1-2~bpo13+1", "1.95.0+dfsg1-1"];
        let versions = versions.map(str::to_owned);
        assert_eq!(version_matching_compiler(&versions, "1.95.0"), Some("1.95.0+dfsg1-2~bpo13+1"));
        assert_eq!(version_matching_compiler(&versions, "1.9"), None);
        assert_eq!(version_matching_compiler(&versions, "1.97.0-nightly"), None);
    }
}
