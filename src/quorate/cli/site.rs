//! `quorate site`: writes the page as plain files.

use super::Failure;
use super::page::{self, INDEX, Page};
use crate::model::{Lang, said};
use std::fs;
use std::io::Write;
use std::path::Path;

/// Writes the page into a folder. Files of an earlier version stay, as pages that are open may still ask for them.
pub(super) fn write(
    folder: &Path,
    page: impl FnOnce() -> Result<Page, Failure>,
    lang: Lang,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let path = folder.display();
    if !page::is_in(folder) && fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some()) {
        let inner = folder.join("quorate");
        return Err(Failure::Input(said!(
            lang,
            "{path}: the folder contains other files that could be overwritten. Try {inner} instead.",
            path,
            inner = inner.display()
        )));
    }
    let mut files = page()?.0;
    // The index comes last, so that it never names a file that is not there yet.
    let index = files.remove_entry(INDEX);
    for (name, bytes) in files.into_iter().chain(index) {
        let file = folder.join(name);
        let written =
            fs::create_dir_all(file.parent().unwrap_or(folder)).and_then(|()| fs::write(&file, bytes));
        written.map_err(|error| Failure::Input(format!("{}: {error}.", file.display())))?;
    }
    writeln!(
        out,
        "{}",
        said!(
            lang,
            "Exported the playground to {path}. Use its embed.js to embed runs in other pages.",
            path
        )
    )?;
    Ok(())
}
