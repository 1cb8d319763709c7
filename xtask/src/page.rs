//! Builds the playground with Trunk.

use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::browser::NODE;
use crate::bundle;
use crate::needs::{self, Need};
use crate::optimise;
use crate::process::{Failure, Outcome, line, run};
use crate::project::Project;
use crate::serve;
use crate::tools::{self, TRUNK, WASM_BINDGEN, WASM_OPT};
use crate::wasm_target::WASM_TARGET;

/// The manifest that lists the files that each wasm part needs. Our `wasm-bindgen` writes it next to the parts.
const NEEDED: &str = "needed.txt";

/// The tools for building the published page.
const OPTIMISED: [&Need; 4] = [&WASM_TARGET, &WASM_BINDGEN, &TRUNK, &WASM_OPT];
/// The tools for a quick build.
const QUICK: [&Need; 3] = [&WASM_TARGET, &WASM_BINDGEN, &TRUNK];

/// Whether the page is optimised.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effort {
    /// A fast, unoptimised build for development and the quick tests.
    Quick,
    /// An optimised build for publishing, the full tests and benchmarks.
    Full,
}

/// Builds the page into `dist/`.
pub fn build(project: &Project, effort: Effort) -> Outcome {
    needs::ensure(project, &[&NODE])?;
    run(&mut trunk(project, "build", effort)?)?;
    run(Command::new("node").args(["xtask/publish.mjs", "dist"]).current_dir(project.path("")))?;
    if effort == Effort::Quick {
        // This file tells `quorate site` that the build should not be published.
        let notice = "This build is not optimised. Use `cargo xtask build` for a build to publish.\n";
        fs::write(project.path("dist/quick.txt"), notice).map_err(Failure::io("Cannot write to dist/"))?;
    }
    println!(
        "\nThe playground is in dist/, which you can copy to any path on a web server. dist/quorate.html \
         is a single-file version that works without a server:"
    );
    list(&project.path("dist"));
    if effort == Effort::Full {
        run(Command::new("node").arg("tests/browser/support/weight.mjs").current_dir(project.path("")))?;
    }
    Ok(())
}

/// Post-processes a playground build in Trunk's staging folder. Trunk calls this as a hook.
pub fn finish(project: &Project) -> Outcome {
    let staging = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let staging = staging.ok_or_else(|| {
        Failure::new("`cargo xtask finish` is an internal task that only Trunk should call.")
    })?;
    preload_parts(&staging)?;
    if env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release") {
        optimise::all(project, &staging, "optimised")?;
    }
    bundle::for_page(project, &staging)?;
    serve::finish(&staging)
}

/// Adds preload links for the wasm parts that Trunk.toml lists in `<!-- parts: NAME… -->`, so that they download
/// together with the main file.
fn preload_parts(staging: &Path) -> Outcome {
    let Some(list) = files(&staging.join("snippets")).into_iter().find(|path| path.ends_with(NEEDED)) else {
        return Ok(());
    };
    let needed = read(&list)?;
    fs::remove_file(&list).map_err(Failure::io("Cannot remove the list of parts"))?;
    let index = staging.join("index.html");
    let page = read(&index)?;
    let Some((before, (names, after))) =
        page.split_once("<!-- parts:").and_then(|(before, rest)| Some((before, rest.split_once("-->")?)))
    else {
        return Err(Failure::new("The page does not list the parts to preload. See Trunk.toml."));
    };
    let folder = list.parent().and_then(|folder| folder.strip_prefix(staging).ok()).unwrap_or(&list);
    let links = links(&folder.display().to_string().replace('\\', "/"), names, &needed)?;
    fs::write(&index, [before, &links, after].concat()).map_err(Failure::io("Cannot write index.html"))
}

/// Returns the `<link>` tags that preload the files for the given split points. `manifest` has one line per split
/// point, such as `raft: chunk_0 raft`.
fn links(folder: &str, points: &str, needed: &str) -> Outcome<String> {
    let mut files = BTreeSet::new();
    for point in points.split_whitespace() {
        let line = needed.lines().find_map(|line| line.strip_prefix(point)?.strip_prefix(':'));
        let line = line.ok_or_else(|| Failure::new(format!("Trunk.toml: there is no part `{point}`.")))?;
        files.extend(line.split_whitespace());
    }
    let parts = files
        .iter()
        .map(|file| format!(r#"<link rel="preload" href="./{folder}/{file}.wasm" as="fetch" crossorigin>"#));
    let loader = format!(r#"<link rel="modulepreload" href="./{folder}/load.js" crossorigin>"#);
    Ok(std::iter::once(loader).chain(parts).collect())
}

/// Reads a file into a string.
pub fn read(path: &Path) -> Outcome<String> {
    fs::read_to_string(path).map_err(Failure::io(format!("Cannot read {}", path.display())))
}

/// Fetches all crates, as Trunk runs cargo offline.
fn fetch_crates(project: &Project) -> Outcome {
    let mut cargo = Command::new("cargo");
    cargo.args(["fetch", "--locked"]).current_dir(project.path(""));
    let shown = line(&cargo);
    match cargo.arg("--quiet").status() {
        Ok(status) if status.success() => Ok(()),
        Ok(_) | Err(_) => Err(Failure::new(format!(
            "`{shown}` failed. The playground's dependencies could not be downloaded."
        ))),
    }
}

/// Installs any missing build tools, and returns the Trunk command for a task.
pub fn trunk(project: &Project, task: &str, effort: Effort) -> Outcome<Command> {
    needs::ensure(project, if effort == Effort::Full { &OPTIMISED } else { &QUICK })?;
    fetch_crates(project)?;
    let program = tools::trunk(project).ok_or_else(|| Failure::new("Cannot find Trunk."))?;
    let mut trunk = Command::new(program);
    trunk.current_dir(project.path("")).env("PATH", tools::path(project));
    trunk.env("TRUNK_SKIP_VERSION_CHECK", "true");
    // Offline mode stops Trunk from replacing our wasm-bindgen with a downloaded version that cannot split the wasm.
    trunk.args([task, "--offline=true", "--locked=true", "--features", "split"]);
    trunk.arg(format!("--release={}", effort == Effort::Full));
    Ok(trunk)
}

/// Prints all files below `folder` with their sizes.
pub fn list(folder: &Path) {
    let mut rows: Vec<_> = files(folder)
        .iter()
        .filter_map(|file| {
            let size = fs::metadata(file).ok()?.len();
            Some(format!("{:>7} KB  {}", size.div_ceil(1000), file.strip_prefix(folder).ok()?.display()))
        })
        .collect();
    rows.sort();
    println!("{}", rows.join("\n"));
}

/// Returns all files under `folder`, recursively.
pub fn files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    entries.flat_map(|path| if path.is_dir() { files(&path) } else { vec![path] }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_of_the_first_parts_are_fetched_once_each() {
        let needed = "rest: chunk_3 split_rest\nwork: chunk_3 split_work\n";
        let links = |points| links("snippets/split-1", points, needed);
        let both = links(" rest work ").expect("known parts");
        assert_eq!(both.matches("chunk_3.wasm").count(), 1, "{both}");
        assert_eq!(both.matches("as=\"fetch\"").count(), 3, "{both}");
        assert_eq!(links(" ").expect("none").matches("<link").count(), 1);
        assert!(links("wor").is_err());
    }
}
