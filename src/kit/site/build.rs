//! Compiles the current program to WebAssembly and writes the playground's static files.

use super::fuel;
use anyhow::{Context, Result, ensure};
use quorate::cli::{write_file, www};
use serde_json::Value;
use std::env;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use wasm_bindgen_cli_support::Bindgen;

const TARGET: &str = "wasm32-unknown-unknown";
const START_SCRIPT_TAG: &str = r#"<script type="module" src="./start.js" data-module="./page.js" data-wasm="./page_bg.wasm" data-worker="./worker.js"></script>"#;

/// Compiles a binary to WebAssembly with a given Cargo profile.
pub(super) struct WasmBuilder {
    package_dir: PathBuf,
    binary_name: OsString,
    profile: String,
}

impl WasmBuilder {
    pub(super) fn new(profile: String) -> Result<Self> {
        let package_dir = env::var_os("CARGO_MANIFEST_DIR").map_or_else(|| PathBuf::from("."), PathBuf::from);
        let binary_name = env::current_exe()?
            .file_stem()
            .context("Cannot determine the name of this executable.")?
            .to_owned();
        let builder = Self { package_dir, binary_name, profile };
        builder.ensure_wasm_target()?;
        Ok(builder)
    }

    fn tool_command(&self, name: &str) -> Command {
        let mut tool = Command::new(name);
        tool.current_dir(&self.package_dir).stderr(Stdio::inherit());
        tool
    }

    /// Installs Rust's standard library for WebAssembly if it is missing.
    fn ensure_wasm_target(&self) -> Result<()> {
        let asked =
            self.tool_command("rustc").args(["--print", "target-libdir", "--target", TARGET]).output();
        let folder = String::from_utf8(asked.context("rustc did not start")?.stdout)?;
        let add = || {
            self.tool_command("rustup")
                .args(["target", "add", TARGET])
                .status()
                .is_ok_and(|end| end.success())
        };
        ensure!(
            Path::new(folder.trim()).is_dir() || add(),
            "Install the Rust target {TARGET}, then try again."
        );
        Ok(())
    }

    /// Runs Cargo, and returns the path of the wasm.
    pub(super) fn compile(&self) -> Result<PathBuf> {
        let mut cargo = self.tool_command("cargo");
        cargo.args(["build", "--message-format=json-render-diagnostics", "--target", TARGET]);
        let built = cargo.args(["--profile", &self.profile, "--bin"]).arg(&self.binary_name).output()?;
        ensure!(
            built.status.success(),
            "The playground failed to compile. See Cargo's output in the terminal."
        );
        let messages = serde_json::Deserializer::from_slice(&built.stdout).into_iter::<Value>().flatten();
        let programs = messages.filter_map(|message| message["executable"].as_str().map(PathBuf::from));
        programs.last().context("Cargo did not produce an executable.")
    }
}

/// Writes all of the playground's files to `folder`.
pub(super) fn write_site(wasm: &Path, folder: &Path) -> Result<()> {
    let index = folder.join("index.html");
    let is_foreign = index.exists() && !folder.join("page_bg.wasm").exists();
    ensure!(
        !is_foreign,
        "{} belongs to another site. Choose a different folder with --out.",
        index.display()
    );
    let mut bound =
        Bindgen::new().input_path(wasm).out_name("page").web(true)?.typescript(false).generate_output()?;
    fuel::instrument_module(bound.wasm_mut())?;
    bound.emit(folder).with_context(|| format!("Cannot write to {}", folder.display()))?;
    www::FILES.iter().try_for_each(|(name, text)| write_file(&folder.join(name), text.as_ref()))?;
    Ok(write_file(&index, render_index_html().as_bytes())?)
}

/// Returns Quorate's `index.html` without the Trunk directives and the placeholder image of its first story.
fn render_index_html() -> String {
    let styled = www::INDEX.replace(r#"data-trunk rel="css" href="www/"#, r#"rel="stylesheet" href="./"#);
    let lines: Vec<&str> = styled.lines().filter(|line| !line.contains("data-trunk")).collect();
    let mut page = lines.join("\n").replace("</head>", &format!("  {START_SCRIPT_TAG}\n</head>"));
    if let Some((start, end)) = page.find("<!-- The first picture").zip(page.find("<noscript>")) {
        page.drain(start..end);
    }
    page
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_page_has_its_styles_and_no_picture_of_another_protocol() {
        let page = super::render_index_html();
        assert!(
            page.contains(r#"<link rel="stylesheet" href="./base.css">"#) && page.contains("start.js"),
            "{page}"
        );
        assert!(!page.contains("www/") && !page.contains("<template"), "{page}");
    }
}
