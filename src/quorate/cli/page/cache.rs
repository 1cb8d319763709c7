//! Builds the playground in the user's cache folder, for binaries that do not embed it.
//!
//! The build uses a copy of the source, because Cargo's own checkout may be read-only and is eventually deleted.

use super::{PageBuildProfile, VARIABLE, build, contains_built_page};
use crate::cli::{CliError, print_diagnostic};
use crate::model::{Lang, said};
use etcetera::base_strategy::{BaseStrategy, choose_native_strategy};
use std::collections::BTreeMap;
use std::fs::{self, File, TryLockError};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::io;
use std::path::{Path, PathBuf};

/// The files and folders that the playground build reads. Other files in a clone do not invalidate the cache.
const BUILD_INPUTS: &str = ".cargo .gitignore .npmrc Cargo.lock Cargo.toml LICENSE-APACHE LICENSE-MIT Trunk.toml benches \
                      examples index.html package-lock.json package.json src tests www xtask";
/// The cache subfolder that holds the copy of the source.
const SOURCE_COPY_DIR: &str = "source";

/// File contents, keyed by relative path.
type Files = BTreeMap<PathBuf, Vec<u8>>;

/// Returns the folder with a cached playground for `source`, building it if necessary. An optimised build also
/// satisfies a request for a quick build.
pub(super) fn cached_page_dir(
    source: &Path,
    profile: PageBuildProfile,
    lang: Lang,
) -> Result<PathBuf, CliError> {
    let caches = choose_native_strategy().map_err(|_| {
        let sentence = said!(
            lang,
            "cannot build the playground because there is no home folder. Set {VARIABLE} to a folder that \
             contains a built playground.",
            VARIABLE
        );
        CliError::Input(sentence)
    })?;
    let mut name = DefaultHasher::new();
    source.hash(&mut name);
    let cache = caches.cache_dir().join("quorate").join(format!("{:016x}", name.finish()));
    get_or_build(source, &cache, profile, lang, |copy| {
        build::run(copy, profile, &cache.join("build.log"), lang)
    })
}

fn get_or_build(
    source: &Path,
    cache: &Path,
    profile: PageBuildProfile,
    lang: Lang,
    build: impl FnOnce(&Path) -> Result<(), CliError>,
) -> Result<PathBuf, CliError> {
    let unusable = |error: io::Error| {
        let (folder, error) = (cache.display(), error.to_string());
        CliError::Input(said!(lang, "cannot build the playground in {folder}: {error}.", folder, error))
    };
    let copy = cache.join(SOURCE_COPY_DIR);
    if !is_source(source) && !is_source(&copy) {
        return Err(CliError::Input(said!(
            lang,
            "this binary does not include the playground, and the source code is no longer in {folder}. \
             Run `cargo install` again with --force, or set {VARIABLE} to a folder that contains a built \
             playground.",
            folder = source.display(),
            VARIABLE
        )));
    }

    let files = is_source(source).then(|| read_build_inputs(source)).transpose().map_err(unusable)?;
    let is_current = || {
        files.as_ref().is_none_or(|files| {
            read_build_inputs(&copy)
                .is_ok_and(|own| files_affecting_page(&own).eq(files_affecting_page(files)))
        })
    };
    let pages = [PageBuildProfile::Optimised, profile].map(|profile| cache.join(profile.name()));
    let cached = || pages.iter().find(|page| contains_built_page(page) && is_current()).cloned();
    if let Some(page) = cached() {
        return Ok(page);
    }

    let lock = fs::create_dir_all(cache).and_then(|()| File::create(cache.with_extension("lock")));
    let lock = lock.map_err(unusable)?;
    if let Err(TryLockError::WouldBlock) = lock.try_lock() {
        print_diagnostic(&said!(
            lang,
            "waiting for another quorate process to finish building the playground."
        ));
        lock.lock().map_err(unusable)?;
    }
    if let Some(page) = cached() {
        return Ok(page);
    }
    // Keep the copy if the source is unchanged, so that an interrupted build resumes.
    if let Some(files) = files.as_ref().filter(|_| !is_current()) {
        reset_cache(cache, files).map_err(unusable)?;
    }
    let page = cache.join(profile.name());
    build(&copy)?;
    remove(&page).and_then(|()| fs::rename(copy.join("dist"), &page)).map_err(unusable)?;
    // These folders take gigabytes. Failing to delete them is harmless.
    let _ = ["target", "node_modules", ".tools"].map(|folder| remove(&copy.join(folder)));
    Ok(page)
}

fn is_source(folder: &Path) -> bool {
    folder.join("xtask").is_dir()
}

/// Returns the source files whose contents affect the built playground, and therefore invalidate its cache. The
/// other build inputs only need to exist.
fn files_affecting_page(files: &Files) -> impl Iterator<Item = (&PathBuf, &Vec<u8>)> {
    let is_beside =
        |name: &Path| ["benches", "examples", "tests"].iter().any(|folder| name.starts_with(folder));
    files.iter().filter(move |(name, _)| !is_beside(name) || name.starts_with("examples/published"))
}

/// Clears the cache, including earlier builds, and writes `files` as the new copy of the source.
fn reset_cache(cache: &Path, files: &Files) -> io::Result<()> {
    let copy = cache.join(SOURCE_COPY_DIR);
    remove(cache)?;
    // Rename the copy into place only once it is complete. Unlike `fs::copy`, `fs::write` leaves the files writable.
    let partial = copy.with_extension("partial");
    for (name, bytes) in files {
        let file = partial.join(name);
        fs::create_dir_all(file.parent().unwrap_or(&partial))?;
        fs::write(file, bytes)?;
    }
    fs::rename(partial, copy)
}

/// Reads the [`BUILD_INPUTS`] in `source`, skipping files that git ignores.
fn read_build_inputs(source: &Path) -> io::Result<Files> {
    let mut walk = ignore::WalkBuilder::new(source);
    walk.standard_filters(false).git_ignore(true).require_git(false);
    walk.filter_entry(|entry| match entry.depth() {
        1 => BUILD_INPUTS.split_whitespace().any(|name| entry.file_name() == name),
        // Benchmarks and examples can be built separately, so they may have their own build folders.
        _ => entry.file_name() != "target" && entry.file_name() != "node_modules",
    });
    let mut files = Files::new();
    for entry in walk.build() {
        let path = entry.map_err(io::Error::other)?.into_path();
        if let (true, Ok(name)) = (path.is_file(), path.strip_prefix(source)) {
            files.insert(name.to_owned(), fs::read(&path)?);
        }
    }
    Ok(files)
}

fn remove(folder: &Path) -> io::Result<()> {
    if folder.exists() { fs::remove_dir_all(folder) } else { Ok(()) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn write(file: &Path, text: &str) {
        fs::create_dir_all(file.parent().expect("a folder"))
            .and_then(|()| fs::write(file, text))
            .expect("a file");
    }

    #[test]
    fn a_page_is_built_once_for_a_source_and_outlives_it() {
        let folder = std::env::temp_dir().join(format!("quorate-cache-{}", std::process::id()));
        let (source, cache) = (folder.join("checkout"), folder.join("cache/1"));
        // Each page says by which request it was built.
        let ask = |profile, request: &str| {
            let page = get_or_build(&source, &cache, profile, Lang::En, |copy| {
                write(&copy.join("target/large"), "");
                if request == "fails" {
                    return Err(CliError::Input("no page".into()));
                }
                super::super::PAGE_MARKER_FILES
                    .iter()
                    .for_each(|name| write(&copy.join("dist").join(name), request));
                Ok(())
            });
            page.map_or_else(
                |failure| failure.to_string(),
                |page| fs::read_to_string(page.join("embed.js")).expect("a page"),
            )
        };
        assert!(ask(PageBuildProfile::Quick, "none").contains("the source code is no longer in"));
        write(&source.join("xtask/main.rs"), "1");
        assert_eq!(ask(PageBuildProfile::Quick, "fails"), "no page");
        assert!(cache.join("source/target").exists(), "the next try goes on from here");
        assert_eq!(ask(PageBuildProfile::Quick, "first"), "first");
        assert!(!cache.join("source/target").exists() && !source.join("dist").exists());

        write(&source.join("my.json"), "no input");
        write(&source.join("examples/mine.json"), "not in the page");
        assert_eq!(ask(PageBuildProfile::Quick, "second"), "first");
        write(&source.join("xtask/main.rs"), "2");
        assert_eq!(ask(PageBuildProfile::Quick, "third"), "third");

        remove(&source).expect("it goes");
        assert_eq!(ask(PageBuildProfile::Quick, "fourth"), "third");
        assert_eq!(ask(PageBuildProfile::Optimised, "fifth"), "fifth");
        assert_eq!(ask(PageBuildProfile::Quick, "sixth"), "fifth");
        remove(&folder).expect("it goes");
    }
}
