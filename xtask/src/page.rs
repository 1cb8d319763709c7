//! Builds the playground with Trunk.

use std::collections::BTreeSet;
use std::env;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::browser::NODE;
use crate::bundle;
use crate::needs::{self, RequiredTool};
use crate::optimise;
use crate::process::{XtaskError, XtaskResult, format_command, run};
use crate::project::Project;
use crate::serve;
use crate::tools::{self, TRUNK, WASM_BINDGEN, WASM_OPT};
use crate::wasm_target::WASM_TARGET;

/// The manifest that lists the files that each wasm part needs. Our `wasm-bindgen` writes it next to the parts.
const PARTS_MANIFEST_FILE: &str = "needed.txt";

/// The tools for building the published page.
const OPTIMISED_BUILD_TOOLS: [&RequiredTool; 4] = [&WASM_TARGET, &WASM_BINDGEN, &TRUNK, &WASM_OPT];
/// The tools for a quick build.
const QUICK_BUILD_TOOLS: [&RequiredTool; 3] = [&WASM_TARGET, &WASM_BINDGEN, &TRUNK];

/// Whether the page is optimised.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BuildMode {
    /// A fast, unoptimised build for development and for the tests of the first two tiers.
    Quick,
    /// An optimised build for publishing, the full tests and benchmarks.
    Optimised,
}

/// Builds the page into `dist/`.
pub fn build(project: &Project, mode: BuildMode) -> XtaskResult {
    needs::ensure_installed(project, &[&NODE])?;
    run(&mut trunk_command(project, "build", mode)?)?;
    run(Command::new("node").args(["xtask/publish.mjs", "dist"]).current_dir(project.path("")))?;
    if mode == BuildMode::Quick {
        // This file tells `quorate site` that the build should not be published.
        let notice = "This build is not optimised. Use `cargo xtask build` for a build to publish.\n";
        fs::write(project.path("dist/quick.txt"), notice).map_err(XtaskError::io("Cannot write to dist/"))?;
    }
    println!(
        "\nThe playground is in dist/, which you can copy to any path on a web server. dist/quorate.html \
         is a single-file version that works without a server:"
    );
    print_file_sizes(&project.path("dist"));
    if mode == BuildMode::Optimised {
        run(Command::new("node").arg("tests/browser/support/weight.mjs").current_dir(project.path("")))?;
    }
    Ok(())
}

/// Post-processes a playground build in Trunk's staging folder. Trunk calls this as a hook.
pub fn post_build(project: &Project) -> XtaskResult {
    let staging = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let staging = staging.ok_or_else(|| {
        XtaskError::new("`cargo xtask finish` is an internal task that only Trunk should call.")
    })?;
    preload_parts(&staging)?;
    if env::var("TRUNK_PROFILE").is_ok_and(|profile| profile == "release") {
        optimise::optimise_folder(project, &staging, "optimised")?;
    }
    bundle::for_page(project, &staging)?;
    serve::add_book_to_staging(&staging)
}

/// Replaces `<!-- parts: NAME… -->` in index.html with preload links for those wasm parts, so that they download
/// together with the main file. The comment is in the template of the first picture, which an embed does not use.
fn preload_parts(staging: &Path) -> XtaskResult {
    let Some(list) =
        list_files(&staging.join("snippets")).into_iter().find(|path| path.ends_with(PARTS_MANIFEST_FILE))
    else {
        return Ok(());
    };
    let manifest = read_file(&list)?;
    fs::remove_file(&list).map_err(XtaskError::io("Cannot remove the list of parts"))?;
    let index = staging.join("index.html");
    let page = read_file(&index)?;
    let Some((before, (names, after))) =
        page.split_once("<!-- parts:").and_then(|(before, rest)| Some((before, rest.split_once("-->")?)))
    else {
        return Err(XtaskError::new("The page does not list the parts to preload. See index.html."));
    };
    let folder = list.parent().and_then(|folder| folder.strip_prefix(staging).ok()).unwrap_or(&list);
    let folder = folder.display().to_string().replace('\\', "/");
    let links = preload_links(&folder, names, &manifest)?;
    let loader = format!(r#"<link rel="modulepreload" href="./{folder}/load.js" crossorigin></head>"#);
    let before = before.replacen("</head>", &loader, 1);
    fs::write(&index, [&before, &links, after].concat()).map_err(XtaskError::io("Cannot write index.html"))
}

/// Returns the `<link>` tags that preload the files for the given split points. `manifest` has one line per split
/// point, such as `raft: chunk_0 raft`.
fn preload_links(folder: &str, points: &str, manifest: &str) -> XtaskResult<String> {
    let mut files = BTreeSet::new();
    for point in points.split_whitespace() {
        let line = manifest.lines().find_map(|line| line.strip_prefix(point)?.strip_prefix(':'));
        let line = line.ok_or_else(|| XtaskError::new(format!("index.html: there is no part `{point}`.")))?;
        files.extend(line.split_whitespace());
    }
    let link = |file| format!(r#"<link rel="preload" href="./{folder}/{file}.wasm" as="fetch" crossorigin>"#);
    Ok(files.into_iter().map(link).collect())
}

/// Reads a file into a string.
pub fn read_file(path: &Path) -> XtaskResult<String> {
    fs::read_to_string(path).map_err(XtaskError::io(format!("Cannot read {}", path.display())))
}

/// Fetches all crates, as Trunk runs cargo offline.
fn fetch_crates(project: &Project) -> XtaskResult {
    let mut cargo = Command::new("cargo");
    cargo.args(["fetch", "--locked"]).current_dir(project.path(""));
    let shown = format_command(&cargo);
    match cargo.arg("--quiet").status() {
        Ok(status) if status.success() => Ok(()),
        Ok(_) | Err(_) => Err(XtaskError::new(format!(
            "`{shown}` failed. The playground's dependencies could not be downloaded."
        ))),
    }
}

/// Installs any missing build tools, and returns the Trunk command for a task.
pub fn trunk_command(project: &Project, task: &str, mode: BuildMode) -> XtaskResult<Command> {
    needs::ensure_installed(
        project,
        if mode == BuildMode::Optimised { &OPTIMISED_BUILD_TOOLS } else { &QUICK_BUILD_TOOLS },
    )?;
    fetch_crates(project)?;
    let program = tools::find_trunk(project).ok_or_else(|| XtaskError::new("Cannot find Trunk."))?;
    let mut trunk = Command::new(program);
    trunk.current_dir(project.path("")).env("PATH", tools::path_env_with_tools(project));
    trunk.env("TRUNK_SKIP_VERSION_CHECK", "true");
    // Offline mode stops Trunk from replacing our wasm-bindgen with a downloaded version that cannot split the wasm.
    trunk.args([task, "--offline=true", "--locked=true", "--features", "split"]);
    trunk.arg(format!("--release={}", mode == BuildMode::Optimised));
    Ok(trunk)
}

/// Prints all files below `folder` with their sizes.
pub fn print_file_sizes(folder: &Path) {
    let mut rows: Vec<_> = list_files(folder)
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
pub fn list_files(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    entries.flat_map(|path| if path.is_dir() { list_files(&path) } else { vec![path] }).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_files_of_the_first_parts_are_fetched_once_each() {
        let manifest = "rest: chunk_3 split_rest\nwork: chunk_3 split_work\n";
        let links = |points| preload_links("snippets/split-1", points, manifest);
        let both = links(" rest work ").expect("known parts");
        assert_eq!(both.matches("chunk_3.wasm").count(), 1, "{both}");
        assert_eq!(both.matches("as=\"fetch\"").count(), 3, "{both}");
        assert_eq!(links(" ").expect("none"), "");
        assert!(links("wor").is_err());
    }
}
