//! `quorate verify`: checks the claims and stories of scenarios, and of the runs that pages show.

use super::pages::opened::{Wrong, explained, place_in, refused, scenario};
use super::pages::{Format, Source, Text};
use super::{BAD_INPUT, BROKEN, Failure, complain, source, unless_gone};
use crate::model::{Lang, said};
use crate::scenario::{DOCUMENT_MAX, Kept, Scenario, find, from_json, gallery, replay};
use ignore::WalkBuilder;
use serde::Deserialize;
use serde::de::IgnoredAny;
use std::fs::File;
use std::io::{Read, Write};
use std::path::Path;

/// The largest page that is read, in MB; no handwritten one is larger.
const PAGE_MAX_MB: u64 = 16;

/// Checks each argument; without any, the gallery. Prints a line per broken claim, and a line per scenario
/// without any.
pub(crate) fn verify(words: &[String], lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
    let mut verifier = Verifier { lang, out, code: 0 };
    if words.is_empty() {
        for (id, scenario) in gallery() {
            verifier.hold(scenario, |_| (*id).to_owned())?;
        }
    }
    for word in words {
        verifier.word(word)?;
    }
    Ok(verifier.code)
}

struct Verifier<'a, W> {
    lang: Lang,
    out: &'a mut W,
    /// The exit code.
    code: u8,
}

impl<W: Write> Verifier<'_, W> {
    /// Prints a line. A closed pipe is ignored, as the exit code is still needed.
    fn say(&mut self, line: &str) -> Result<(), Failure> {
        unless_gone(writeln!(self.out, "{line}"))
    }

    fn refuse(&mut self, why: &Failure) {
        complain(why);
        self.code = BAD_INPUT;
    }

    fn word(&mut self, word: &str) -> Result<(), Failure> {
        let path = Path::new(word);
        if find(word).is_none() && path.is_dir() {
            return self.folder(path);
        }
        if let Some(format) = Format::of(path).filter(|_| path.is_file()) {
            if self.page(path, format)? == Some(0) {
                self.warn_of_none(path)?;
            }
            return Ok(());
        }
        if find(word).is_none() && path.is_file() {
            return self.document(path);
        }
        match source::scenario(word, self.lang) {
            Ok((scenario, _)) => self.hold(&scenario, |_| word.to_owned())?,
            Err(failure) => self.refuse(&failure),
        }
        Ok(())
    }

    fn warn_of_none(&mut self, path: &Path) -> Result<(), Failure> {
        let path = path.display();
        self.say(&said!(self.lang, "warning: {path}: no runs", path))
    }

    /// Checks a scenario file.
    fn document(&mut self, path: &Path) -> Result<(), Failure> {
        let name = path.display().to_string();
        let file = File::open(path).map_err(|error| Failure::Input(format!("{name}: {error}.")));
        let text = match file.and_then(|file| source::read(&name, file, self.lang)) {
            Ok(text) => text,
            Err(failure) => {
                self.refuse(&failure);
                return Ok(());
            }
        };
        match from_json(&text) {
            Ok(scenario) => self.hold(&scenario, |field| match field {
                Some(field) => format!("{name}:{}", position(&text, place_in(&text, field)).0),
                None => name.clone(),
            }),
            Err(refusal) => {
                let wrong = explained(&Text::from(text.as_str()), &refusal, self.lang);
                self.wrong(path, &text, &wrong);
                Ok(())
            }
        }
    }

    /// Checks the pages and documents in a folder, and prints how many there were.
    fn folder(&mut self, folder: &Path) -> Result<(), Failure> {
        let (mut files, mut runs) = (0, 0);
        for entry in WalkBuilder::new(folder).sort_by_file_name(Ord::cmp).build() {
            let path = match entry {
                Ok(entry) if entry.file_type().is_some_and(|kind| kind.is_file()) => entry.into_path(),
                Ok(_) => continue,
                Err(error) => {
                    self.refuse(&Failure::Input(format!("{error}.")));
                    continue;
                }
            };
            if let Some(format) = Format::of(&path) {
                files += 1;
                runs += self.page(&path, format)?.unwrap_or(0);
            } else if is_scenario(&path) {
                files += 1;
                runs += 1;
                self.document(&path)?;
            }
        }
        if runs == 0 {
            return self.warn_of_none(folder);
        }
        let folder = folder.display();
        self.say(&said!(self.lang, "{folder}: {runs} runs in {files} files", folder, runs, files))
    }

    /// Checks the runs of a page and counts them; `None` if it cannot be read.
    fn page(&mut self, path: &Path, format: Format) -> Result<Option<usize>, Failure> {
        let page = match read(path, self.lang) {
            Ok(page) => page,
            Err(failure) => {
                self.refuse(&failure);
                return Ok(None);
            }
        };
        let runs = format.runs(&page);
        let is_mkdocs = format == Format::Markdown && is_below_mkdocs(path);
        for run in &runs {
            if is_mkdocs && run.is_torn {
                let why = text!("MkDocs moves the document out of this element: put a `<div>` around it.")
                    .get(self.lang);
                self.wrong(path, &page, &Wrong { place: run.place, why: why.to_owned() });
                continue;
            }
            let (line, _) = position(&page, run.place);
            let name = format!("{}:{line}", path.display());
            match scenario(run, path, self.lang) {
                Ok(Some(scenario)) => {
                    for (attribute, refusal) in refused(&run.attributes, &scenario) {
                        self.wrong(
                            path,
                            &page,
                            &Wrong { place: attribute.place, why: refusal.sentence(self.lang) },
                        );
                    }
                    self.hold(&scenario, |field| match (&run.source, field) {
                        (Source::Written(text), Some(field)) if !field.is_empty() => {
                            let place = text.place(place_in(&text.text, field));
                            format!("{}:{}", path.display(), position(&page, place).0)
                        }
                        (Source::File(file), _) => format!("{name}: {file}"),
                        (Source::Written(_) | Source::Link(_), _) => name.clone(),
                    })?;
                }
                Ok(None) => self.say(&said!(
                    self.lang,
                    "{name}: not checked: the document is on another server",
                    name
                ))?,
                Err(wrong) => self.wrong(path, &page, &wrong),
            }
        }
        Ok(Some(runs.len()))
    }

    fn wrong(&mut self, path: &Path, page: &str, Wrong { place, why }: &Wrong) {
        let (line, column) = position(page, *place);
        self.refuse(&Failure::Input(format!("{}:{line}:{column}: {why}", path.display())));
    }

    /// Checks a scenario. `name` gives its name for a message about a field of its document, or about all of it.
    fn hold(&mut self, scenario: &Scenario, name: impl Fn(Option<&str>) -> String) -> Result<(), Failure> {
        let kept = replay(scenario);
        for (number, broken) in kept.iter().enumerate().filter(|(_, kept)| !kept.ok) {
            self.code = self.code.max(BROKEN);
            let name = name(Some(&field(scenario, number, broken)));
            let names = crate::model::Names::default().renamed(&scenario.names);
            let [text, reason] =
                [&broken.text, &broken.reason].map(|words| names.apply(words.get(self.lang)));
            self.say(&said!(self.lang, "broken {name}: {text} — {reason}", name, text, reason))?;
        }
        if kept.iter().all(|kept| kept.ok) {
            let (name, count) = (name(None), kept.len());
            self.say(&said!(self.lang, "ok {name}: {count} claims", name, count))?;
        }
        Ok(())
    }
}

/// The field of the document that a result is about: the claims come first, and results of a story name their
/// field.
fn field(scenario: &Scenario, number: usize, kept: &Kept) -> String {
    if number < scenario.claims.len() {
        return format!("claims[{number}]");
    }
    let named = kept.text.en.strip_prefix('`').and_then(|text| text.split_once('`'));
    named.map_or_else(String::new, |(field, _)| field.to_owned())
}

/// Whether a page belongs to a site that MkDocs builds.
fn is_below_mkdocs(page: &Path) -> bool {
    let page = std::path::absolute(page).unwrap_or_default();
    page.ancestors().any(|folder| folder.join("mkdocs.yml").is_file())
}

/// Whether a file is a scenario document and not some other JSON.
fn is_scenario(file: &Path) -> bool {
    #[derive(Deserialize)]
    struct Fields {
        #[serde(rename = "version")]
        _version: IgnoredAny,
        #[serde(rename = "protocol")]
        _protocol: IgnoredAny,
    }
    let is_small = |file: &Path| file.metadata().is_ok_and(|data| data.len() <= DOCUMENT_MAX as u64);
    file.extension().is_some_and(|extension| extension == "json")
        && is_small(file)
        && std::fs::read(file).is_ok_and(|text| serde_json::from_slice::<Fields>(&text).is_ok())
}

/// Reads a page. Invalid UTF-8 is replaced.
fn read(path: &Path, lang: Lang) -> Result<String, Failure> {
    let told = |why: &dyn std::fmt::Display| Failure::Input(format!("{}: {why}", path.display()));
    let (mut text, most) = (Vec::new(), PAGE_MAX_MB << 20);
    let file = File::open(path).map_err(|error| told(&format!("{error}.")))?;
    file.take(most + 1).read_to_end(&mut text).map_err(|error| told(&format!("{error}.")))?;
    if text.len() as u64 > most {
        return Err(told(&said!(lang, "a page should be at most {PAGE_MAX_MB} MB.", PAGE_MAX_MB)));
    }
    let text = String::from_utf8_lossy(&text);
    Ok(text.strip_prefix('\u{feff}').unwrap_or(&text).to_owned())
}

/// Line and column of a byte, counted from 1.
fn position(page: &str, byte: usize) -> (usize, usize) {
    let before = &page.as_bytes()[..byte.min(page.len())];
    let line = before.rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
    let lines = before.iter().filter(|byte| **byte == b'\n').count();
    (lines + 1, String::from_utf8_lossy(line).chars().count() + 1)
}
