//! Tests the documentation tools (hosts) that can embed Quorate. Each example is built with its tool and opened in
//! Chromium. This module also checks installs from git, and the Python wheel for MkDocs, Sphinx and Jupyter.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::check::Tier;
use crate::needs::Need;
use crate::process::{Failure, Outcome, output, run};
use crate::project::Project;
use crate::{browser, machine, tools};

const REQUIREMENTS: [&str; 4] = [
    "examples/mkdocs-material/requirements.txt",
    "examples/notebook/requirements.txt",
    "examples/sphinx/requirements.txt",
    "xtask/requirements.txt",
];
/// The Python code that is linted and type-checked.
const PYTHON_CODE: [&str; 3] = ["examples/maelstrom", "src/python", "tests/browser/specs/packages/wheel"];
/// A marker file that is written to `.tools/` once all [`REQUIREMENTS`] are installed.
const INSTALLED: &str = "python/installed";
const PYTHON_OF_CONDA: &str = "3.12";

/// MkDocs, Sphinx, Jupyter and the tools for the wheel, in a virtual environment.
pub const PYTHON_PACKAGES: Need = Need {
    name: "Python packages",
    way: "pip, with the system's Python or conda-forge's (about 1 minute)",
    found: |project| {
        let installed = machine::modified(&project.tools(INSTALLED))?;
        let is_older = |file: &&str| machine::modified(&project.path(file)) <= Some(installed);
        REQUIREMENTS.iter().all(is_older).then(|| project.shown(&programs(project)))
    },
    get: |project| {
        run(Command::new(python(project)?).args(["-m", "venv", "--clear"]).arg(project.tools("python")))?;
        let mut pip = Command::new(programs(project).join("python"));
        pip.args(["-m", "pip", "install", "--quiet", "--no-compile", "--disable-pip-version-check"]);
        run(pip.args(REQUIREMENTS.iter().flat_map(|file| ["-r", file])).current_dir(project.path("")))?;
        fs::write(project.tools(INSTALLED), "").map_err(Failure::io("Cannot write to .tools/python"))
    },
};

/// Checks the Python code, and runs the browser tests that are tagged `@hosts`.
pub fn test(project: &Project, _: Tier) -> Outcome {
    let checked = check_python(project);
    let mdbook = tools::mdbook(project).and_then(|program| program.parent().map(Path::to_owned));
    let mut tests = browser::tests(project)?;
    tests.env("PATH", machine::path_with([programs(project)].into_iter().chain(mdbook)));
    checked.and(run(tests.env("QUORATE_HOSTS", "1").args(["--grep", "@hosts"])))
}

/// Runs ruff and mypy, which `pyproject.toml` configures.
fn check_python(project: &Project) -> Outcome {
    let check = |program: &str, arguments: &[&str]| {
        let mut command = Command::new(programs(project).join(program));
        run(command.args(arguments).args(PYTHON_CODE).current_dir(project.path("")))
    };
    check("ruff", &["check"]).and(check("ruff", &["format", "--check"])).and(check("mypy", &["--strict"]))
}

/// The folder of the virtual environment's programs.
fn programs(project: &Project) -> PathBuf {
    project.tools("python").join(if cfg!(windows) { "Scripts" } else { "bin" })
}

/// Finds or installs a Python that can create a virtual environment. Debian's Python needs an extra package for that.
fn python(project: &Project) -> Outcome<PathBuf> {
    let can = |python: &PathBuf| output(Command::new(python).args(["-c", "import ensurepip"])).is_some();
    if let Some(installed) = ["python3", "python"].into_iter().flat_map(machine::on_path).find(can) {
        return Ok(installed);
    }
    tools::conda(project, "python", PYTHON_OF_CONDA).map_err(|_| {
        Failure::new("Install Python 3 with the `venv` module, or micromamba, then run this again.")
    })?;
    Ok(project.tools("conda/python").join(if cfg!(windows) { "python.exe" } else { "bin/python" }))
}
