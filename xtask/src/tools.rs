//! Finds and installs the build tools: wasm-bindgen, Trunk and wasm-opt for the playground, and mdBook for the book.
//!
//! A suitable version on `PATH` is used; otherwise the program is installed into `.tools/`.

use std::env::consts::{ARCH, OS};
use std::ffi::OsString;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::checksum;
use crate::machine::{self, NPM, modified};
use crate::needs::Need;
use crate::process::{Failure, Outcome, output, run};
use crate::project::Project;

/// The pinned Trunk version. Newer versions need a newer compiler than `rust-version` in Cargo.toml.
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
const BINARYEN_OF_CONDA: &str = "121";
const BINARYEN_OF_NPM: &str = "132.0.0";
/// The oldest wasm-opt that supports every feature that the compiler enables.
const WASM_OPT_OLDEST: u32 = 121;

/// This repository's own wasm-bindgen, which generates the JavaScript loader and splits the wasm into parts.
pub const WASM_BINDGEN: Need = Need {
    name: "wasm-bindgen",
    way: "built from xtask/wasm-bindgen (about 1 minute on 2 cores)",
    found: |project| {
        let program = machine::program_in(&project.tools("bin"), "wasm-bindgen")?;
        let built = modified(&program)?;
        let source = ["main.rs", "merge.rs", "pack.rs", "Cargo.toml", "Cargo.lock"]
            .map(|file| bindgen(project).join(file));
        let current = source.iter().all(|file| modified(file).is_some_and(|changed| changed <= built));
        current.then(|| project.shown(&program))
    },
    get: |project| {
        let mut cargo = cargo_install(project);
        run(cargo.arg("--locked").arg("--path").arg(bindgen(project)))
    },
};

/// Trunk, which builds and serves the playground.
pub const TRUNK: Need = Need {
    name: "trunk",
    way: "the official binary or conda-forge's, or built from crates.io (about 3 minutes on 2 cores)",
    found: |project| {
        let path = trunk(project)?;
        Some(format!("{TRUNK_VERSION}, {}", project.shown(&path)))
    },
    get: |project| {
        let check_starts = |()| {
            trunk(project)
                .map(drop)
                .ok_or_else(|| Failure::new("The prebuilt Trunk does not start on this system."))
        };
        conda(project, "trunk", TRUNK_VERSION)
            .and_then(check_starts)
            .or_else(|_| trunk_released(project).and_then(check_starts))
            .inspect_err(|failure| println!("{failure}"))
            .or_else(|_| trunk_built(project))
    },
};

/// wasm-opt, which makes the wasm smaller and faster.
pub const WASM_OPT: Need = Need {
    name: "wasm-opt",
    way: "conda-forge's binaryen package (about 1 s), otherwise the npm package (which runs much slower)",
    found: |project| Some(project.shown(&wasm_opt(project)?)),
    get: |project| {
        conda(project, "binaryen", BINARYEN_OF_CONDA).or_else(|_| {
            let mut npm = Command::new(NPM);
            npm.args(["install", "--no-audit", "--no-fund", "--no-package-lock", "--prefix"]);
            npm.arg(project.tools("node"));
            run(npm.arg(format!("binaryen@{BINARYEN_OF_NPM}"))).map_err(|_| {
                Failure::new(
                    "wasm-opt is missing. Install Binaryen 121 or newer, or Node 20 or newer with npm, \
                     then run this again.",
                )
            })
        })
    },
};

/// mdBook, which builds the book.
pub const MDBOOK: Need = Need {
    name: "mdbook",
    way: "built from crates.io, without its server and search (about 1 minute on 2 cores)",
    found: |project| Some(format!("{MDBOOK_VERSION}, {}", project.shown(&mdbook(project)?))),
    get: |project| from_crates(project, "mdbook", MDBOOK_VERSION),
};

/// Returns the path of the pinned mdBook version, if it is installed.
pub fn mdbook(project: &Project) -> Option<PathBuf> {
    candidates(project, "mdbook").find(|path| version(path) == Some(format!("v{MDBOOK_VERSION}")))
}

/// Returns the path of the pinned Trunk version, if it is installed.
pub fn trunk(project: &Project) -> Option<PathBuf> {
    candidates(project, "trunk").find(|path| version(path).as_deref() == Some(TRUNK_VERSION))
}

/// The source of our `wasm-bindgen`.
fn bindgen(project: &Project) -> PathBuf {
    project.path("xtask/wasm-bindgen")
}

/// Returns the path of a wasm-opt version that supports the compiler's output, if one is installed.
pub fn wasm_opt(project: &Project) -> Option<PathBuf> {
    // The npm version is itself compiled to wasm and takes minutes instead of seconds, so it comes last.
    let slow = machine::program_in(&project.tools("node/node_modules/.bin"), "wasm-opt");
    candidates(project, "wasm-opt").chain(slow).find(|path| {
        // The output is `wasm-opt version 132 (…)`.
        let text = output(Command::new(path).arg("--version")).unwrap_or_default();
        let version = text.split_whitespace().nth(2).and_then(machine::major);
        version.is_some_and(|version| version >= WASM_OPT_OLDEST)
    })
}

/// A `PATH` on which Trunk finds our `wasm-bindgen`.
pub fn path(project: &Project) -> OsString {
    machine::path_with([project.tools("bin")])
}

fn candidates(project: &Project, program: &str) -> impl Iterator<Item = PathBuf> {
    // On Windows, conda's programs are in `Library/bin`.
    let conda = ["conda/trunk", "conda/binaryen"].map(|package| project.tools(package));
    let conda = conda.into_iter().flat_map(|prefix| [prefix.join("bin"), prefix.join("Library/bin")]);
    let ours = std::iter::once(project.tools("bin")).chain(conda);
    ours.filter_map(move |folder| machine::program_in(&folder, program)).chain(machine::on_path(program))
}

/// Returns the second word of a program's `--version` output, such as `trunk 0.21.14`.
fn version(program: &Path) -> Option<String> {
    let text = output(Command::new(program).arg("--version"))?;
    text.split_whitespace().nth(1).map(str::to_owned)
}

/// Installs a conda-forge package into `.tools/conda`. Fails unless micromamba, mamba or conda is available.
pub fn conda(project: &Project, package: &str, version: &str) -> Outcome {
    let tools = ["micromamba", "mamba", "conda"];
    let tool = tools.into_iter().flat_map(machine::on_path).next();
    let tool = tool.ok_or_else(|| Failure::new("Cannot find conda."))?;
    let mut create = Command::new(tool);
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    let folder = project.tools("conda").join(package);
    run(create.arg("--prefix").arg(folder).arg(format!("{package}={version}")))
}

/// Downloads the official Trunk binary for this platform.
fn trunk_released(project: &Project) -> Outcome {
    let (archive, sha256) =
        trunk_archive(ARCH, OS).ok_or_else(|| Failure::new("No Trunk download is known for this system."))?;
    let (folder, file) = (project.tools("bin"), project.tools(archive));
    fs::create_dir_all(&folder).map_err(Failure::io("Cannot create .tools/bin"))?;
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--location", "--silent", "--show-error", "--connect-timeout", "10", "--output"]);
    curl.arg(&file)
        .arg(format!("https://github.com/trunk-rs/trunk/releases/download/v{TRUNK_VERSION}/{archive}"));
    run(&mut curl)?;
    checksum::verify_sha256(&file, sha256)?;
    run(Command::new("tar").arg("-xf").arg(&file).arg("-C").arg(folder))?;
    fs::remove_file(file).map_err(Failure::io("Cannot remove Trunk's archive"))
}

/// Returns the name and checksum of Trunk's release archive for a system.
fn trunk_archive(arch: &str, os: &str) -> Option<(&'static str, &'static str)> {
    let os = if os == "macos" { "darwin" } else { os };
    TRUNK_ARCHIVES
        .into_iter()
        .find(|(name, _)| name.starts_with(&format!("trunk-{arch}-")) && name.contains(os))
}

fn trunk_built(project: &Project) -> Outcome {
    println!("No prebuilt Trunk binary is available. Building it from source instead.");
    from_crates(project, "trunk", TRUNK_VERSION)
}

/// Builds a program from crates.io, without its optional features.
fn from_crates(project: &Project, name: &str, version: &str) -> Outcome {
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
    cargo.args(["install", "--force", "--root"]).arg(project.tools(""));
    cargo.env("CARGO_TARGET_DIR", project.tools("build"));
    for (setting, value) in [("LTO", "off"), ("CODEGEN_UNITS", "16"), ("OPT_LEVEL", "0"), ("DEBUG", "0")] {
        cargo.env(format!("CARGO_PROFILE_RELEASE_{setting}"), value);
    }
    cargo
}

/// Removes the build folder of `cargo install`; the installed programs are elsewhere.
pub fn remove_build_folder(project: &Project) {
    let folder = project.tools("build");
    if folder.exists()
        && let Err(error) = fs::remove_dir_all(&folder)
    {
        println!("{} could not be removed: {error}.", project.shown(&folder));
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
