//! Tests the documentation tools (hosts) that can embed Quorate. Each example is built with its tool and opened in
//! Chromium. This module also checks installs from git, and the Python wheel for MkDocs, Sphinx and Jupyter.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::needs::RequiredTool;
use crate::process::{XtaskError, XtaskResult, capture_stdout, run};
use crate::project::Project;
use crate::steps::Tier;
use crate::{browser, machine, tools};

const REQUIREMENTS: [&str; 4] = [
    "examples/mkdocs-material/requirements.txt",
    "examples/notebook/requirements.txt",
    "examples/sphinx/requirements.txt",
    "xtask/requirements.txt",
];
/// The Python code that is linted and type-checked.
const PYTHON_SOURCE_DIRS: [&str; 3] =
    ["examples/maelstrom", "src/python", "tests/browser/specs/packages/wheel"];
/// A marker file that is written to `.tools/` once all [`REQUIREMENTS`] are installed.
const INSTALL_MARKER_FILE: &str = "python/installed";
const CONDA_PYTHON_VERSION: &str = "3.12";

/// MkDocs, Sphinx, Jupyter and the tools for the wheel, in a virtual environment.
pub const PYTHON_PACKAGES: RequiredTool = RequiredTool {
    name: "Python packages",
    install_hint: "pip, with the system's Python or conda-forge's (about 1 minute)",
    detect: |project| {
        let installed = machine::modified_time(&project.tools_path(INSTALL_MARKER_FILE))?;
        let is_older = |file: &&str| machine::modified_time(&project.path(file)) <= Some(installed);
        REQUIREMENTS.iter().all(is_older).then(|| project.display_path(&venv_bin_dir(project)))
    },
    install: |project| {
        run(Command::new(find_or_install_python(project)?)
            .args(["-m", "venv", "--clear"])
            .arg(project.tools_path("python")))?;
        let mut pip = Command::new(venv_bin_dir(project).join("python"));
        pip.args(["-m", "pip", "install", "--quiet", "--no-compile", "--disable-pip-version-check"]);
        run(pip.args(REQUIREMENTS.iter().flat_map(|file| ["-r", file])).current_dir(project.path("")))?;
        fs::write(project.tools_path(INSTALL_MARKER_FILE), "")
            .map_err(XtaskError::io("Cannot write to .tools/python"))
    },
};

/// Checks the Python code, and runs the browser tests that are tagged `@hosts`.
pub fn test(project: &Project, _: Tier) -> XtaskResult {
    let checked = check_python(project);
    let mdbook = tools::find_mdbook(project).and_then(|program| program.parent().map(Path::to_owned));
    let mut tests = browser::test_command(project)?;
    tests.env("PATH", machine::prepend_to_path([venv_bin_dir(project)].into_iter().chain(mdbook)));
    checked.and(run(tests.env("QUORATE_HOSTS", "1").args(["--grep", "@hosts"])))
}

/// Runs ruff and mypy, which `pyproject.toml` configures.
fn check_python(project: &Project) -> XtaskResult {
    let check = |program: &str, arguments: &[&str]| {
        let mut command = Command::new(venv_bin_dir(project).join(program));
        run(command.args(arguments).args(PYTHON_SOURCE_DIRS).current_dir(project.path("")))
    };
    check("ruff", &["check"]).and(check("ruff", &["format", "--check"])).and(check("mypy", &["--strict"]))
}

/// The folder of the virtual environment's programs.
fn venv_bin_dir(project: &Project) -> PathBuf {
    project.tools_path("python").join(if cfg!(windows) { "Scripts" } else { "bin" })
}

/// Finds or installs a Python that can create a virtual environment. Debian's Python needs an extra package for that.
fn find_or_install_python(project: &Project) -> XtaskResult<PathBuf> {
    let supports_venv =
        |python: &PathBuf| capture_stdout(Command::new(python).args(["-c", "import ensurepip"])).is_some();
    if let Some(installed) =
        ["python3", "python"].into_iter().flat_map(machine::find_on_path).find(supports_venv)
    {
        return Ok(installed);
    }
    tools::install_from_conda(project, "python", CONDA_PYTHON_VERSION).map_err(|_| {
        XtaskError::new("Install Python 3 with the `venv` module, or micromamba, then run this again.")
    })?;
    Ok(project.tools_path("conda/python").join(if cfg!(windows) { "python.exe" } else { "bin/python" }))
}
