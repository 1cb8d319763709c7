//! Finds and installs the build tools: wasm-bindgen, Trunk and wasm-opt for the playground, and mdBook for the book.
//!
//! A suitable version on `PATH` is used; otherwise the program is installed into `.tools/`.

use std::env::consts::{ARCH, OS};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::checksum;
use crate::machine::{self, NPM, modified_time};
use crate::needs::RequiredTool;
use crate::process::{XtaskError, XtaskResult, capture_stdout, run};
use crate::project::Project;

/// The pinned Trunk version: the newest that conda-forge has, which saves building it from source.
const TRUNK_VERSION: &str = "0.21.14";
/// The release archives of [`TRUNK_VERSION`] and their SHA-256 checksums, from `manifests/trunk.json` in
/// taiki-e/install-action. The Linux builds use musl, so they do not depend on the version of glibc.
const TRUNK_ARCHIVES: [(&str, &str); 5] = [
    (
        "trunk-aarch64-unknown-linux-musl.tar.gz",
        "e8e2a2bb423ce6702ab9f4f02f8c9ae99d790f0301f7634e986b2dd8706019cc",
    ),
    ("trunk-aarch64-apple-darwin.tar.gz", "764e299dd50d89442a4e96a236349f57961984b701e74d3dbdb39cd1c9f5101e"),
    (
        "trunk-x86_64-unknown-linux-musl.tar.gz",
        "a67f4054b249fe9acc5fabc25de1aebf19783aca3ad6ff64bf34d7da44d0ea20",
    ),
    ("trunk-x86_64-apple-darwin.tar.gz", "f1ba0e3bbe24e0ae219c6d22c33e24e2825c1608dd27c2556e323495110f1a95"),
    ("trunk-x86_64-pc-windows-msvc.zip", "cd6ac15b9daff0365e5695036791ef2ce3c63f61c014f5a8c532363266e4569c"),
];
const MDBOOK_VERSION: &str = "0.5.4";
const CONDA_BINARYEN_VERSION: &str = "121";
const NPM_BINARYEN_VERSION: &str = "132.0.0";
/// The oldest wasm-opt that supports every feature that the compiler enables.
const WASM_OPT_VERSION_MIN: u32 = 121;

/// This repository's own wasm-bindgen, which generates the JavaScript loader and splits the wasm into parts.
pub const WASM_BINDGEN: RequiredTool = RequiredTool {
    name: "wasm-bindgen",
    install_hint: "built from xtask/wasm-bindgen (about 1 minute on 2 cores)",
    detect: |project| {
        let program = machine::program_in(&project.tools_path("bin"), "wasm-bindgen")?;
        let built = modified_time(&program)?;
        let source = ["main.rs", "merge.rs", "pack.rs", "Cargo.toml", "Cargo.lock"]
            .map(|file| bindgen_source_dir(project).join(file));
        let current = source.iter().all(|file| modified_time(file).is_some_and(|changed| changed <= built));
        current.then(|| project.display_path(&program))
    },
    install: |project| {
        let mut cargo = cargo_install(project);
        run(cargo.arg("--locked").arg("--path").arg(bindgen_source_dir(project)))
    },
};

/// Trunk, which builds and serves the playground.
pub const TRUNK: RequiredTool = RequiredTool {
    name: "trunk",
    install_hint: "the official binary or conda-forge's, or built from crates.io (about 3 minutes on 2 cores)",
    detect: |project| {
        let path = find_trunk(project)?;
        Some(format!("{TRUNK_VERSION}, {}", project.display_path(&path)))
    },
    install: |project| {
        let check_starts = |()| {
            find_trunk(project)
                .map(drop)
                .ok_or_else(|| XtaskError::new("The prebuilt Trunk does not start on this system."))
        };
        install_from_conda(project, "trunk", TRUNK_VERSION)
            .and_then(check_starts)
            .or_else(|_| download_trunk(project).and_then(check_starts))
            .inspect_err(|failure| println!("{failure}"))
            .or_else(|_| build_trunk_from_source(project))
    },
};

/// wasm-opt, which makes the wasm smaller and faster.
pub const WASM_OPT: RequiredTool = RequiredTool {
    name: "wasm-opt",
    install_hint: "conda-forge's binaryen package (about 1 s), otherwise the npm package (which runs much slower)",
    detect: |project| Some(project.display_path(&find_wasm_opt(project)?)),
    install: |project| {
        install_from_conda(project, "binaryen", CONDA_BINARYEN_VERSION).or_else(|_| {
            let mut npm = Command::new(NPM);
            npm.args(["install", "--no-audit", "--no-fund", "--no-package-lock", "--prefix"]);
            npm.arg(project.tools_path("node"));
            run(npm.arg(format!("binaryen@{NPM_BINARYEN_VERSION}"))).map_err(|_| {
                XtaskError::new(
                    "wasm-opt is missing. Install Binaryen 121 or newer, or Node 26 or newer with npm, \
                     then run this again.",
                )
            })
        })
    },
};

/// mdBook, which builds the book.
pub const MDBOOK: RequiredTool = RequiredTool {
    name: "mdbook",
    install_hint: "built from crates.io, without its server and search (about 1 minute on 2 cores)",
    detect: |project| Some(format!("{MDBOOK_VERSION}, {}", project.display_path(&find_mdbook(project)?))),
    install: |project| install_from_crates_io(project, "mdbook", MDBOOK_VERSION),
};

/// Returns the path of the pinned mdBook version, if it is installed.
pub fn find_mdbook(project: &Project) -> Option<PathBuf> {
    candidate_paths(project, "mdbook").find(|path| version(path) == Some(format!("v{MDBOOK_VERSION}")))
}

/// Returns the path of the pinned Trunk version, if it is installed.
pub fn find_trunk(project: &Project) -> Option<PathBuf> {
    candidate_paths(project, "trunk").find(|path| version(path).as_deref() == Some(TRUNK_VERSION))
}

/// The source of our `wasm-bindgen`.
fn bindgen_source_dir(project: &Project) -> PathBuf {
    project.path("xtask/wasm-bindgen")
}

/// Returns the path of a wasm-opt version that supports the compiler's output, if one is installed.
pub fn find_wasm_opt(project: &Project) -> Option<PathBuf> {
    // The npm version is itself compiled to wasm and takes minutes instead of seconds, so it comes last.
    let slow = machine::program_in(&project.tools_path("node/node_modules/.bin"), "wasm-opt");
    candidate_paths(project, "wasm-opt").chain(slow).find(|path| {
        // The output is `wasm-opt version 132 (…)`.
        let text = capture_stdout(Command::new(path).arg("--version")).unwrap_or_default();
        let version = text.split_whitespace().nth(2).and_then(machine::major_version);
        version.is_some_and(|version| version >= WASM_OPT_VERSION_MIN)
    })
}

/// A `PATH` on which Trunk finds our `wasm-bindgen`.
pub fn path_env_with_tools(project: &Project) -> OsString {
    machine::prepend_to_path([project.tools_path("bin")])
}

fn candidate_paths(project: &Project, program: &str) -> impl Iterator<Item = PathBuf> {
    // On Windows, conda's programs are in `Library/bin`.
    let conda = ["conda/trunk", "conda/binaryen"].map(|package| project.tools_path(package));
    let conda = conda.into_iter().flat_map(|prefix| [prefix.join("bin"), prefix.join("Library/bin")]);
    let ours = std::iter::once(project.tools_path("bin")).chain(conda);
    ours.filter_map(move |folder| machine::program_in(&folder, program)).chain(machine::find_on_path(program))
}

/// Returns the second word of a program's `--version` output, such as `trunk 0.21.14`.
fn version(program: &Path) -> Option<String> {
    let text = capture_stdout(Command::new(program).arg("--version"))?;
    text.split_whitespace().nth(1).map(str::to_owned)
}

/// Installs a conda-forge package into `.tools/conda`. Fails unless micromamba, mamba or conda is available.
pub fn install_from_conda(project: &Project, package: &str, version: &str) -> XtaskResult {
    let tools = ["micromamba", "mamba", "conda"];
    let tool = tools.into_iter().flat_map(machine::find_on_path).next();
    let tool = tool.ok_or_else(|| XtaskError::new("Cannot find conda."))?;
    let mut create = Command::new(tool);
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    let folder = project.tools_path("conda").join(package);
    run(create.arg("--prefix").arg(folder).arg(format!("{package}={version}")))
}

/// Downloads the official Trunk binary for this platform.
fn download_trunk(project: &Project) -> XtaskResult {
    let (archive, sha256) = trunk_archive(ARCH, OS)
        .ok_or_else(|| XtaskError::new("No Trunk download is known for this system."))?;
    let (folder, file) = (project.tools_path("bin"), project.tools_path(archive));
    fs::create_dir_all(&folder).map_err(XtaskError::io("Cannot create .tools/bin"))?;
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--location", "--silent", "--show-error", "--connect-timeout", "10", "--output"]);
    curl.arg(&file)
        .arg(format!("https://github.com/trunk-rs/trunk/releases/download/v{TRUNK_VERSION}/{archive}"));
    run(&mut curl)?;
    checksum::verify_sha256(&file, sha256)?;
    run(Command::new("tar").arg("-xf").arg(&file).arg("-C").arg(folder))?;
    fs::remove_file(file).map_err(XtaskError::io("Cannot remove Trunk's archive"))
}

/// Returns the name and checksum of Trunk's release archive for a system.
fn trunk_archive(arch: &str, os: &str) -> Option<(&'static str, &'static str)> {
    let os = if os == "macos" { "darwin" } else { os };
    TRUNK_ARCHIVES
        .into_iter()
        .find(|(name, _)| name.starts_with(&format!("trunk-{arch}-")) && name.contains(os))
}

fn build_trunk_from_source(project: &Project) -> XtaskResult {
    println!("No prebuilt Trunk binary is available. Building it from source instead.");
    install_from_crates_io(project, "trunk", TRUNK_VERSION)
}

/// Builds a program from crates.io, without its optional features.
fn install_from_crates_io(project: &Project, name: &str, version: &str) -> XtaskResult {
    let install = || {
        let mut cargo = cargo_install(project);
        cargo.args([name, "--version", version, "--no-default-features"]);
        cargo
    };
    // A lagging registry mirror may lack some versions in the crate's lock file, so fall back to compatible versions.
    run(install().arg("--locked")).or_else(|_| {
        println!("Retrying without the lock file for {name}.");
        run(&mut install())
    })
}

/// `cargo install` into `.tools/bin`, optimised for fast compiling, as these programs only run for a second
/// or two.
fn cargo_install(project: &Project) -> Command {
    let mut cargo = Command::new("cargo");
    cargo.args(["install", "--force", "--root"]).arg(project.tools_path(""));
    cargo.env("CARGO_TARGET_DIR", project.tools_path("build"));
    for (setting, value) in [("LTO", "off"), ("CODEGEN_UNITS", "16"), ("OPT_LEVEL", "0"), ("DEBUG", "0")] {
        cargo.env(format!("CARGO_PROFILE_RELEASE_{setting}"), value);
    }
    cargo
}

/// Removes the build folder of `cargo install`; the installed programs are elsewhere.
pub fn remove_build_folder(project: &Project) {
    let folder = project.tools_path("build");
    if folder.exists()
        && let Err(error) = fs::remove_dir_all(&folder)
    {
        println!("{} could not be removed: {error}.", project.display_path(&folder));
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_trunk_archive_matches_the_system() {
        let name = |arch, os| super::trunk_archive(arch, os).map(|(name, _)| name);
        assert_eq!(name("x86_64", "linux"), Some("trunk-x86_64-unknown-linux-musl.tar.gz"));
        assert_eq!(name("aarch64", "macos"), Some("trunk-aarch64-apple-darwin.tar.gz"));
        assert_eq!(name("x86_64", "windows"), Some("trunk-x86_64-pc-windows-msvc.zip"));
        assert_eq!([name("x86", "linux"), name("x86_64", "freebsd")], [None, None]);
    }

    #[test]
    fn our_wasm_bindgen_is_of_the_version_that_the_page_uses() {
        let tool = include_str!("../wasm-bindgen/Cargo.toml");
        let version = tool.lines().find(|line| line.starts_with("version = ")).expect("a version");
        let lock = include_str!("../../Cargo.lock");
        assert!(lock.contains(&format!("name = \"wasm-bindgen\"\n{version}\n")), "{version}");
    }
}
