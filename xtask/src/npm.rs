//! Builds the core for JavaScript as an npm package.

use std::fs;
use std::path::Path;
use std::process::Command;

use crate::browser::NODE;
use crate::bundle;
use crate::machine;
use crate::needs::{self, Need};
use crate::optimise;
use crate::page::{files, list};
use crate::process::{Failure, Outcome, output, run};
use crate::project::Project;
use crate::tools::{WASM_BINDGEN, WASM_OPT};
use crate::wasm_target::{TARGET, WASM_TARGET};

/// The tools that are needed to build the package.
pub const PACKAGE: [&Need; 4] = [&WASM_TARGET, &WASM_BINDGEN, &NODE, &WASM_OPT];

/// The files that are copied unchanged.
const AS_IT_IS: [&str; 9] = [
    "src/js/package.json",
    "src/js/README.md",
    "src/js/command.mjs",
    "src/js/index.js",
    "src/js/index.d.ts",
    "src/js/node.js",
    "src/js/read.js",
    "LICENSE-APACHE",
    "LICENSE-MIT",
];

/// Builds the package into `target/npm/`.
pub fn build(project: &Project) -> Outcome {
    needs::ensure(project, &PACKAGE)?;
    let target = project.path("target");
    let mut cargo = Command::new("cargo");
    cargo.args(["rustc", "--locked", "--profile", "web", "--package", "quorate-js", "--target", TARGET]);
    cargo.arg("--target-dir").arg(&target).current_dir(project.path(""));
    // The splitter needs the relocations to see which function uses which.
    run(cargo.args(["--crate-type", "cdylib", "--", "-C", "link-arg=--emit-relocs"]))?;

    let package = target.join("npm");
    if package.exists() {
        fs::remove_dir_all(&package).map_err(Failure::io("Cannot clear target/npm"))?;
    }
    let core = package.join("core");
    let program = machine::program_in(&project.tools("bin"), "wasm-bindgen");
    let mut bind = Command::new(program.ok_or_else(|| Failure::new("wasm-bindgen has gone."))?);
    bind.args(["--target=web", "--no-typescript", "--out-name=quorate"]);
    bind.arg(format!("--out-dir={}", core.display()));
    run(bind.arg(target.join(TARGET).join("web/quorate_js.wasm")))?;
    optimise::all(project, &core, "optimised-npm")?;
    read_as_the_rest(&core)?;
    bundle::for_npm(project, &core)?;

    for file in AS_IT_IS {
        let from = project.path(file);
        let to = package.join(from.file_name().unwrap_or_default());
        fs::copy(&from, to).map_err(Failure::io(format!("Cannot copy {file}")))?;
    }
    let mut types = Command::new("node");
    types.args(["src/js/types.mjs", "www/scenario.schema.json"]).current_dir(project.path(""));
    let types = output(&mut types).ok_or_else(|| Failure::new("src/js/types.mjs has failed."))?;
    fs::write(package.join("scenario.d.ts"), types).map_err(Failure::io("Cannot write scenario.d.ts"))?;
    let mut licences = Command::new("node");
    licences.arg(project.path("xtask/licences.mjs")).arg(package.join("licences.txt"));
    run(licences.args(["--package", "quorate-js", "--target", TARGET]))?;

    println!("\nThe package is in target/npm/:");
    list(&package);
    Ok(())
}

/// Makes the splitter's loader read its files like `read.js`, as Node's own `fetch` cannot read files.
fn read_as_the_rest(core: &Path) -> Outcome {
    for file in files(&core.join("snippets")) {
        if file.ends_with("needed.txt") {
            fs::remove_file(&file).map_err(Failure::io("Cannot remove the list of parts"))?;
        } else if file.ends_with("load.js") {
            let script = fs::read_to_string(&file).map_err(Failure::io("Cannot read load.js"))?;
            let reads = script.replace("fetch(new URL(", "read(new URL(");
            if reads == script {
                return Err(Failure::new("The splitter's loader is another one now."));
            }
            let import = "import { read } from \"../../../read.js\";\n";
            fs::write(&file, [import, &reads].concat()).map_err(Failure::io("Cannot write load.js"))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_package_has_the_version_of_the_library() {
        let manifest = include_str!("../../Cargo.toml");
        let version = manifest.lines().find_map(|line| line.strip_prefix("version = ")).expect("a version");
        assert!(include_str!("../../src/js/package.json").contains(&format!("\"version\": {version},")));
    }
}
