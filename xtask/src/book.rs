//! Builds and checks the book in `docs/book` with mdBook. The scripts in `xtask/book` use the `quorate` CLI to
//! generate its reference pages, preview images and histories.

use std::env;
use std::fs;
use std::path::{self, Path, PathBuf};
use std::process::Command;

use crate::browser::NODE;
use crate::cargo;
use crate::check::Tier;
use crate::needs::{self, Need};
use crate::page::{self, Effort};
use crate::process::{Failure, Outcome, run};
use crate::project::Project;
use crate::tools::{self, MDBOOK};

/// The tools for building the book.
pub const BOOK: [&Need; 2] = [&NODE, &MDBOOK];

const SOURCES: &str = "docs/book";

/// The book in one language.
struct Edition {
    /// The edition's folder inside [`SOURCE_DIR`].
    folder: &'static str,
    tag: &'static str,
    title: &'static str,
    /// The edition's folder inside the built book.
    built: &'static str,
}

/// The editions in build order. English comes first because mdBook empties its output folder, which contains the
/// other editions.
const EDITIONS: [Edition; 2] = [
    Edition { folder: "en", tag: "en", title: "The Quorate book", built: "" },
    Edition { folder: "zh", tag: "zh-Hans", title: "Quorate 手册", built: "zh" },
];

/// Builds the book into `dist/book/`, first building the playground if it is missing.
pub fn build(project: &Project) -> Outcome {
    build_with(project, &command(project, Tier::Quick)?)
}

/// Verifies every scenario in the book, then builds the book and checks its links.
pub fn test(project: &Project, tier: Tier) -> Outcome {
    let quorate = command(project, tier)?;
    run(Command::new(&quorate).args(["verify", SOURCES]).current_dir(project.path("")))?;
    build_with(project, &quorate)?;
    let books = EDITIONS.map(|Edition { folder, built, .. }| {
        format!("{SOURCES}/{folder}=dist/book/{built}").trim_end_matches('/').to_owned()
    });
    run(Command::new("node").arg("xtask/book/links.mjs").args(books).current_dir(project.path("")))
}

fn build_with(project: &Project, quorate: &Path) -> Outcome {
    needs::ensure(project, &BOOK)?;
    let index = project.path("dist/index.html");
    if !index.exists() {
        page::build(project, Effort::Full)?;
    }
    editions(project, quorate, &project.path("dist/book"))?;
    println!(
        "\nThe book is in dist/book/. Serve all of dist/, because the embedded runs need the playground."
    );
    announce(&index)
}

/// Builds only the book, into `out`. The CLI uses a separate target folder, because Cargo's lock on the main folder
/// would block playground builds.
pub fn build_apart(project: &Project, out: &Path) -> Outcome {
    needs::ensure(project, &BOOK)?;
    let quorate = named_command().unwrap_or_else(|| {
        let (mut build, target) = (cargo::command(project, "build"), project.path("target/book"));
        build.args(["--quiet", "--locked", "--bin", "quorate", "--target-dir"]).arg(&target);
        run(build.env("CARGO_PROFILE_DEV_DEBUG", "false"))?;
        Ok(target.join(format!("debug/quorate{}", env::consts::EXE_SUFFIX)))
    })?;
    editions(project, &quorate, out)
}

/// Runs mdBook for each language.
fn editions(project: &Project, quorate: &Path, out: &Path) -> Outcome {
    let program = tools::mdbook(project).ok_or_else(|| Failure::new("Cannot find mdBook."))?;
    for Edition { folder, tag, title, built } in EDITIONS {
        let mut mdbook = Command::new(&program);
        mdbook.args(["build", "--dest-dir"]).arg(out.join(built)).current_dir(project.path(SOURCES));
        mdbook.env("MDBOOK_BOOK__SRC", folder).env("MDBOOK_BOOK__LANGUAGE", tag);
        run(mdbook.env("MDBOOK_BOOK__TITLE", title).env("QUORATE", quorate))?;
    }
    Ok(())
}

/// Enables the playground's links to the book. The offline copy and the single-file version are generated earlier,
/// so they do not link to a book that they do not contain.
fn announce(index: &Path) -> Outcome {
    let page = page::read(index)?.replacen("<body>", "<body data-book>", 1);
    fs::write(index, page).map_err(Failure::io("Cannot write index.html"))
}

/// Returns the path of the `quorate` CLI, taken from the `QUORATE` environment variable or built as for the native
/// tests.
fn command(project: &Project, tier: Tier) -> Outcome<PathBuf> {
    named_command().unwrap_or_else(|| cargo::program(project, tier, "quorate", "determinism"))
}

fn named_command() -> Option<Outcome<PathBuf>> {
    Some(path::absolute(env::var_os("QUORATE")?).map_err(Failure::io("QUORATE must be the path of a file")))
}
