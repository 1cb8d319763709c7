//! `quorate site`: exports the playground as static files.

use super::page::{self, INDEX, PlaygroundFiles};
use super::{CliError, output};
use crate::model::{Lang, said};
use std::fs;
use std::io::Write;
use std::path::Path;

/// Writes the playground to a folder. Files from an earlier version are kept, because open browser tabs may still
/// request them.
pub(super) fn export_site(
    folder: &Path,
    page: impl FnOnce() -> Result<PlaygroundFiles, CliError>,
    lang: Lang,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let path = folder.display();
    if !page::contains_built_page(folder)
        && fs::read_dir(folder).is_ok_and(|mut files| files.next().is_some())
    {
        let inner = folder.join("quorate");
        return Err(CliError::Input(said!(
            lang,
            "{path}: the folder contains other files that could be overwritten. Try {inner} instead.",
            path,
            inner = inner.display()
        )));
    }
    // Building the page can fail, so test the first path that would be created without creating it.
    let index = folder.join(INDEX);
    let first = index.ancestors().take_while(|path| *path != Path::new("") && !path.exists()).last();
    let source = std::env::var_os(page::VARIABLE).filter(|source| !source.is_empty());
    let source = source.map(|source| Path::new(&source).join(INDEX));
    output::check_paths(source.as_slice(), &[("`site`", first.or(Some(&index)))], lang)?;
    let mut files = page()?.0;
    // Write the index last, so that it never refers to a file that does not exist yet.
    let index = files.remove_entry(INDEX);
    for (name, bytes) in files.into_iter().chain(index) {
        let file = folder.join(name);
        output::create_folder(file.parent().unwrap_or(folder))?;
        output::write(&file, bytes)?;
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
