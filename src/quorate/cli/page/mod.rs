//! Loads the playground's files from a configured folder, an embedded archive or a local build.

mod build;
mod cache;

use super::CliError;
use crate::model::{Lang, said};
use base64ct::{Base64, Encoding as _};
use flate2::read::GzDecoder;
use std::collections::BTreeMap;
use std::io::{self, Read};
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The environment variable that points to a built playground. It overrides all other sources.
pub(super) const VARIABLE: &str = "QUORATE_PAGE";
/// The source folder from which this binary was built. It may have been deleted, or be on another machine.
pub(super) const SOURCE_DIR: &str = env!("CARGO_MANIFEST_DIR");
pub(super) const INDEX: &str = "index.html";
/// The self-contained, single-file version of the playground.
const SINGLE_FILE_PAGE: &str = "quorate.html";
/// The files whose presence shows that a folder contains a built playground.
const PAGE_MARKER_FILES: [&str; 3] = [INDEX, "embed.js", "licences.txt"];

/// The name of the file that `cargo xtask build --quick` adds to its output to mark the playground build as
/// unoptimised.
const QUICK_BUILD_MARKER: &str = "quick.txt";

/// The optimisation level to use if the playground has to be built.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PageBuildProfile {
    /// Builds quickly, but the result is larger and slower. Suitable for local use.
    Quick,
    /// Builds slowly, but the result is small and fast. Suitable for publishing.
    Optimised,
}

impl PageBuildProfile {
    fn name(self) -> &'static str {
        if self == Self::Quick { "quick" } else { "optimised" }
    }

    /// How long the first build takes on two cores.
    fn estimated_minutes(self) -> u32 {
        if self == Self::Quick { 5 } else { 15 }
    }
}

/// The files of the playground, keyed by `/`-separated path. The book is not included.
pub(super) struct PlaygroundFiles(pub BTreeMap<String, Vec<u8>>);

pub(super) fn contains_built_page(folder: &Path) -> bool {
    PAGE_MARKER_FILES.iter().all(|name| folder.join(name).is_file())
}

impl PlaygroundFiles {
    /// Loads the playground from the folder in [`VARIABLE`], from `embedded_page`, or from a cached build of the
    /// source, in that order of preference.
    pub(crate) fn load(
        embedded_page: Option<&[u8]>,
        profile: PageBuildProfile,
        lang: Lang,
    ) -> Result<Self, CliError> {
        let mut page = Self(BTreeMap::new());
        let read = match (env::var_os(VARIABLE).filter(|folder| !folder.is_empty()), embedded_page) {
            (Some(folder), _) if contains_built_page(Path::new(&folder)) => {
                page.add_folder(Path::new(&folder), "")
            }
            (Some(folder), _) => {
                let folder = Path::new(&folder).display();
                return Err(CliError::Input(said!(
                    lang,
                    "{VARIABLE}: {folder} does not contain a built playground.",
                    VARIABLE,
                    folder
                )));
            }
            (None, Some(archive)) => page.add_archive(archive),
            (None, None) => page.add_folder(&built_page_dir(Path::new(SOURCE_DIR), profile, lang)?, ""),
        };
        read.map_err(|error| {
            CliError::Input(said!(
                lang,
                "cannot read the playground's files: {error}.",
                error = error.to_string()
            ))
        })?;
        page.replace_in_index(" data-book", "");
        Ok(page)
    }

    /// Replaces the first occurrence of `old` in `index.html`.
    pub(crate) fn replace_in_index(&mut self, old: &str, new: &str) {
        if let Some(index) = self.0.get_mut(INDEX) {
            *index = String::from_utf8_lossy(index).replacen(old, new, 1).into_bytes();
        }
    }

    fn add_folder(&mut self, folder: &Path, prefix: &str) -> io::Result<()> {
        for entry in fs::read_dir(folder)? {
            let entry = entry?;
            let (name, kind) =
                (format!("{prefix}{}", entry.file_name().to_string_lossy()), entry.file_type()?);
            if kind.is_file() {
                self.0.insert(name, fs::read(entry.path())?);
            } else if kind.is_dir() && name != "book" {
                self.add_folder(&entry.path(), &format!("{name}/"))?;
            }
        }
        Ok(())
    }

    fn add_archive(&mut self, archive: &[u8]) -> io::Result<()> {
        for entry in tar::Archive::new(GzDecoder::new(archive)).entries()? {
            let (mut entry, mut bytes) = (entry?, Vec::new());
            if entry.header().entry_type().is_file() {
                entry.read_to_end(&mut bytes)?;
                self.0.insert(
                    String::from_utf8_lossy(&entry.path_bytes()).trim_start_matches("./").to_owned(),
                    bytes,
                );
            }
        }
        self.unpack_single_file_page()
    }

    /// Extracts the files embedded in [`SINGLE_FILE_PAGE`], which the archive does not store separately.
    /// `xtask/publish.mjs` packs them.
    fn unpack_single_file_page(&mut self) -> io::Result<()> {
        let Some(page) = self.0.get(SINGLE_FILE_PAGE) else { return Ok(()) };
        let page = String::from_utf8_lossy(page);
        let list = page.lines().find_map(|line| line.split_once("const files = ")?.1.strip_suffix(';'));
        let files: BTreeMap<String, String> = serde_json::from_str(list.unwrap_or_default())?;
        for (name, text) in files {
            let packed = Base64::decode_vec(&text).map_err(|_| io::ErrorKind::InvalidData)?;
            let mut bytes = Vec::new();
            GzDecoder::new(packed.as_slice()).read_to_end(&mut bytes)?;
            self.0.insert(name, bytes);
        }
        Ok(())
    }
}

/// Returns the folder with the playground built from `source`. This is its `dist/` if that is suitable, and
/// otherwise the cache.
fn built_page_dir(source: &Path, profile: PageBuildProfile, lang: Lang) -> Result<PathBuf, CliError> {
    let dist = source.join("dist");
    let is_good = contains_built_page(&dist)
        && (profile == PageBuildProfile::Quick || !dist.join(QUICK_BUILD_MARKER).exists());
    if is_good { Ok(dist) } else { cache::cached_page_dir(source, profile, lang) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use flate2::{Compression, write::GzEncoder};

    #[test]
    fn a_carried_page_has_its_files_and_no_link_to_the_book() {
        let mut archive = tar::Builder::new(GzEncoder::new(Vec::new(), Compression::fast()));
        for (name, text) in [("./index.html", "<body data-book>"), ("snippets/a.wasm", "a")] {
            let mut header = tar::Header::new_gnu();
            header.set_size(text.len() as u64);
            archive.append_data(&mut header, name, text.as_bytes()).expect("a file");
        }
        let archive = archive.into_inner().and_then(GzEncoder::finish).expect("an archive");
        let files = Vec::from_iter(
            PlaygroundFiles::load(Some(&archive), PageBuildProfile::Quick, Lang::En).expect("a page").0,
        );
        assert_eq!(files, [(INDEX.into(), b"<body>".into()), ("snippets/a.wasm".into(), b"a".into())]);
    }

    #[test]
    fn wasm_and_scripts_are_taken_from_the_page_in_one_file() {
        let html = "<script>const files = {\"a/b.wasm\":\"H4sIAAAAAAACAytPLM4FAP7RqKkEAAAA\",\"c.js\":\"H4sIAAAAAAACA8sqBgBUsccXAgAAAA==\"};\n</script>";
        let mut page = PlaygroundFiles(BTreeMap::from([(SINGLE_FILE_PAGE.into(), html.into())]));
        page.unpack_single_file_page().expect("a list of files");
        assert_eq!(Vec::from_iter(page.0.keys()), ["a/b.wasm", "c.js", SINGLE_FILE_PAGE]);
        assert_eq!(page.0["a/b.wasm"], b"wasm");
        assert_eq!(page.0["c.js"], b"js");
    }

    #[test]
    fn without_a_page_or_a_source_it_says_what_to_do() {
        let failure =
            built_page_dir(&Path::new(SOURCE_DIR).join("nowhere"), PageBuildProfile::Quick, Lang::En)
                .expect_err("no page");
        assert!(failure.to_string().contains("set QUORATE_PAGE"), "{failure}");
    }
}
