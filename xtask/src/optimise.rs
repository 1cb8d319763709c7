//! Runs wasm-opt on the wasm files of the page and of the npm package.
//!
//! Results are cached, so unchanged files are not optimised again.

use std::collections::BTreeSet;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::page::files;
use crate::process::{Failure, Outcome, run};
use crate::project::Project;
use crate::tools;

/// The arguments for wasm-opt. `-O3` optimises for speed, whereas `-Oz` would optimise for size. Sorting functions
/// by name puts similar functions together, which helps gzip, so inlining into a sole caller is limited. The
/// enabled features match the compiler's.
const ARGUMENTS: [&str; 13] = [
    "-O3",
    "--one-caller-inline-max-function-size=30",
    "--flexible-inline-max-function-size=0",
    // The first KB of memory is the far end of the stack. This lets constant additions become offsets of loads and stores.
    "--low-memory-unused",
    "--reorder-functions-by-name",
    "--strip-producers",
    "--strip-target-features",
    "--enable-bulk-memory",
    "--enable-nontrapping-float-to-int",
    "--enable-sign-ext",
    "--enable-mutable-globals",
    "--enable-reference-types",
    "--enable-multivalue",
];

/// Optimises every wasm file under `folder` in place. `cache` names the cache folder, which differs for each kind
/// of build.
pub fn all(project: &Project, folder: &Path, kept: &str) -> Outcome {
    let Some(program) = tools::wasm_opt(project) else {
        println!("wasm-opt is missing, so the wasm is larger and slower than with `cargo xtask build`.");
        return Ok(());
    };
    let kept = project.tools(kept);
    fs::create_dir_all(&kept).map_err(Failure::io("Cannot create the cache folder for optimised wasm"))?;
    let mut used = BTreeSet::new();
    for file in
        files(folder).into_iter().filter(|path| path.extension().is_some_and(|ending| ending == "wasm"))
    {
        used.insert(optimise(&program, &file, &kept)?);
    }
    for old in files(&kept).into_iter().filter(|path| !used.contains(path)) {
        fs::remove_file(old).map_err(Failure::io("Cannot clear the cache of optimised wasm"))?;
    }
    Ok(())
}

/// Optimises a file, or takes the result from the cache. Returns the path of the cached result.
fn optimise(program: &Path, file: &Path, kept: &Path) -> Outcome<PathBuf> {
    let input = fs::read(file).map_err(Failure::io("Cannot read the wasm"))?;
    let mut digest = DefaultHasher::new();
    (input, program, ARGUMENTS).hash(&mut digest);
    let result = kept.join(format!("{:016x}.wasm", digest.finish()));
    if !result.exists() {
        // The file gets its final name only when it is complete.
        let partial = result.with_extension("partial");
        run(Command::new(program).args(ARGUMENTS).arg(file).arg("--output").arg(&partial))?;
        fs::rename(&partial, &result).map_err(Failure::io("Cannot cache the optimised wasm"))?;
    }
    fs::copy(&result, file).map_err(Failure::io("Cannot write the wasm"))?;
    Ok(result)
}
