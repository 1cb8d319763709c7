//! Runs wasm-opt on the wasm files of the page and of the npm package.
//!
//! Results are cached, so unchanged files are not optimised again.

use std::collections::BTreeSet;
use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::page::list_files;
use crate::process::{XtaskError, XtaskResult, run};
use crate::project::Project;
use crate::tools;

/// The arguments for wasm-opt. `-O3` optimises for speed, whereas `-Oz` would optimise for size. Sorting functions
/// by name puts similar functions together, which helps gzip, so inlining into a sole caller is limited. The
/// enabled features match the compiler's.
const WASM_OPT_ARGS: [&str; 13] = [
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
pub fn optimise_folder(project: &Project, folder: &Path, cache: &str) -> XtaskResult {
    let Some(program) = tools::find_wasm_opt(project) else {
        println!("wasm-opt is missing, so the wasm is larger and slower than with `cargo xtask build`.");
        return Ok(());
    };
    let cache = project.tools_path(cache);
    fs::create_dir_all(&cache)
        .map_err(XtaskError::io("Cannot create the cache folder for optimised wasm"))?;
    let mut used = BTreeSet::new();
    for file in
        list_files(folder).into_iter().filter(|path| path.extension().is_some_and(|ending| ending == "wasm"))
    {
        used.insert(optimise_file(&program, &file, &cache)?);
    }
    for old in list_files(&cache).into_iter().filter(|path| !used.contains(path)) {
        fs::remove_file(old).map_err(XtaskError::io("Cannot clear the cache of optimised wasm"))?;
    }
    Ok(())
}

/// Optimises a file, or takes the result from the cache. Returns the path of the cached result.
fn optimise_file(program: &Path, file: &Path, cache: &Path) -> XtaskResult<PathBuf> {
    let input = fs::read(file).map_err(XtaskError::io("Cannot read the wasm"))?;
    let mut digest = DefaultHasher::new();
    (input, program, WASM_OPT_ARGS).hash(&mut digest);
    let result = cache.join(format!("{:016x}.wasm", digest.finish()));
    if !result.exists() {
        // The file gets its final name only when it is complete.
        let partial = result.with_extension("partial");
        run(Command::new(program).args(WASM_OPT_ARGS).arg(file).arg("--output").arg(&partial))?;
        fs::rename(&partial, &result).map_err(XtaskError::io("Cannot cache the optimised wasm"))?;
    }
    fs::copy(&result, file).map_err(XtaskError::io("Cannot write the wasm"))?;
    Ok(result)
}
