//! `quorate verify`: checks the claims and stories of scenarios, including scenarios embedded in pages.

use super::folder::{self, Kind};
use super::pages::opened::{Wrong, explained, figure, place_in, refused, scenario};
use super::pages::{Format, Run, Source, Text};
use super::recognise::{Content, misplaced};
use super::{BAD_INPUT, BROKEN, Failure, complain, input, skipped, source, unless_gone, violated};
use crate::figure::Figure;
use crate::model::{Lang, said};
use crate::scenario::{DOCUMENT_MAX, Scenario, gallery, replay_with};
use std::io::Write;
use std::path::Path;

/// The maximum size in MB of a documentation page to verify, which is enough for any handwritten page.
const PAGE_MAX_MB: usize = 16;

/// Checks each argument, or the gallery if there are no arguments. Prints one line per failed claim and one per
/// passing scenario. Ends with a summary if a folder was checked or something was skipped.
pub(crate) fn verify(words: &[String], lang: Lang, out: &mut impl Write) -> Result<u8, Failure> {
    let mut verifier = Verifier { lang, out, code: 0, is_gallery: words.is_empty(), tally: Tally::default() };
    if verifier.is_gallery {
        for (id, scenario) in gallery() {
            verifier.hold(scenario, None, |_| (*id).to_owned())?;
        }
    }
    for word in words {
        verifier.word(word)?;
    }
    verifier.sum_up()?;
    Ok(verifier.code)
}

/// Counts of the checked files and runs, and the names of the skipped ones.
#[derive(Default)]
struct Tally {
    has_folder: bool,
    files: usize,
    runs: usize,
    /// The number of runs with a failed claim.
    broken: usize,
    /// The names of the files and runs that could not be checked.
    unchecked: Vec<String>,
    /// The names of the files and folders that are hidden, or that git ignores.
    ignored: Vec<String>,
}

struct Verifier<'a, W> {
    lang: Lang,
    out: &'a mut W,
    code: u8,
    /// Whether the whole gallery is being checked. Its lessons violate properties on purpose.
    is_gallery: bool,
    tally: Tally,
}

impl<W: Write> Verifier<'_, W> {
    /// Prints a line. A closed pipe is ignored, as the exit code is still needed.
    fn say(&mut self, line: &str) -> Result<(), Failure> {
        unless_gone(writeln!(self.out, "{}", line.replace('\n', " ")))
    }

    fn refuse(&mut self, why: &Failure) {
        complain(why);
        self.code = BAD_INPUT;
    }

    /// Reports an input error and records the whole file or run as unchecked.
    fn give_up(&mut self, name: String, why: &Failure) {
        self.refuse(why);
        self.tally.unchecked.push(name);
    }

    /// Reports an input that may be valid but cannot be checked locally.
    fn pass_over(&mut self, name: String, why: &str) -> Result<(), Failure> {
        self.say(&said!(self.lang, "{name}: not checked: {why}", name, why))?;
        self.tally.unchecked.push(name);
        Ok(())
    }

    fn sum_up(&mut self) -> Result<(), Failure> {
        let Tally { has_folder, files, runs, broken, unchecked, ignored } = std::mem::take(&mut self.tally);
        let (lang, comma) = (self.lang, self.lang.marks().list);
        if !ignored.is_empty() {
            self.say(&said!(lang, "skipped (hidden or ignored by git): {list}", list = ignored.join(comma)))?;
        }
        let checked =
            said!(lang, "checked {runs} runs in {files} files: {broken} broken", runs, files, broken);
        if !unchecked.is_empty() && (has_folder || runs > 0) {
            self.say(&said!(
                lang,
                "{checked}; could not check {list}",
                checked,
                list = unchecked.join(comma)
            ))?;
        } else if has_folder && runs > 0 {
            self.say(&checked)?;
        }
        Ok(())
    }

    fn word(&mut self, word: &str) -> Result<(), Failure> {
        let path = Path::new(word);
        if path.is_dir() && crate::scenario::read(word).is_none() {
            return self.folder(path);
        }
        if let Some(format) = Format::of(path).filter(|_| path.is_file()) {
            if self.page(path, format)? == Some(0) {
                self.warn_of_none(path)?;
            }
            return Ok(());
        }
        let is_file = path.is_file() && crate::scenario::read(word).is_none();
        if is_file && !source::is_script(path) {
            return self.document(path);
        }
        match source::without_warnings(word, self.lang) {
            Ok((scenario, _)) => {
                if is_file {
                    // A single run is a poor test of a script.
                    complain(&Content::Script.refusal(word, self.lang));
                }
                self.hold(&scenario, None, |_| word.to_owned())?;
            }
            Err(failure) => self.give_up(word.to_owned(), &failure),
        }
        Ok(())
    }

    fn warn_of_none(&mut self, path: &Path) -> Result<(), Failure> {
        let path = path.display();
        self.say(&said!(self.lang, "warning: {path}: no runs found", path))
    }

    fn document(&mut self, path: &Path) -> Result<(), Failure> {
        let name = path.display().to_string();
        let text = match input::read(path, DOCUMENT_MAX, self.lang) {
            Ok(text) => text,
            Err(failure) => {
                self.give_up(name, &failure);
                return Ok(());
            }
        };
        self.tally.files += 1;
        let read = crate::survive::from_json(&text);
        if read.is_ok() && crate::survive::is_cluster(&text) {
            // A cluster file opens as a run without claims, which always passes.
            complain(&Content::Cluster.refusal(&name, self.lang));
        }
        match read {
            Ok(scenario) => self.hold(&scenario, None, |field| match field {
                Some(field) => format!("{name}:{}", position(&text, place_in(&text, field)).0),
                None => name.clone(),
            }),
            Err(refusal) => {
                let own = [Content::Scenario, Content::Lesson, Content::Cluster];
                match misplaced(path, &text, &own, self.lang) {
                    Some(failure) => self.refuse(&failure),
                    None => {
                        self.wrong(path, &text, &explained(&Text::from(text.as_str()), &refusal, self.lang))
                    }
                }
                self.tally.unchecked.push(name);
                Ok(())
            }
        }
    }

    /// Verifies the documentation pages and scenario files in a folder.
    fn folder(&mut self, folder: &Path) -> Result<(), Failure> {
        let found = |tally: &Tally| tally.runs + tally.unchecked.len();
        let before = found(&self.tally);
        self.tally.has_folder = true;
        for (path, kind) in folder::files(folder, self.lang) {
            let name = path.display().to_string();
            match kind {
                Kind::Page(format) => _ = self.page(&path, format)?,
                Kind::Document => self.document(&path)?,
                Kind::Doubtful(why) => self.pass_over(name, why.get(self.lang))?,
                Kind::Unreadable(why) => self.give_up(name, &Failure::Input(why)),
                Kind::Ignored => self.tally.ignored.push(name),
            }
        }
        if found(&self.tally) == before { self.warn_of_none(folder) } else { Ok(()) }
    }

    /// Checks the runs embedded in a page and returns their number, or `None` if the page cannot be read.
    fn page(&mut self, path: &Path, format: Format) -> Result<Option<usize>, Failure> {
        let (page, runs) = match read(path, format, self.lang) {
            Ok(read) => read,
            Err(failure) => {
                self.give_up(path.display().to_string(), &failure);
                return Ok(None);
            }
        };
        self.tally.files += 1;
        let is_mkdocs = format == Format::Markdown && is_below_mkdocs(path);
        for run in &runs {
            let (line, _) = position(&page, run.place);
            let name = format!("{}:{line}", path.display());
            if is_mkdocs && run.is_torn {
                let why = text!(
                    "MkDocs moves the scenario out of this element. Wrap the element in a `<div>` to \
                     prevent this."
                )
                .get(self.lang);
                self.wrong(path, &page, &Wrong { place: run.place, why: why.to_owned() });
                self.tally.unchecked.push(name);
                continue;
            }
            match scenario(run, path, self.lang) {
                Ok(Some(scenario)) => {
                    for (attribute, refusal) in refused(&run.attributes, &scenario) {
                        self.wrong(
                            path,
                            &page,
                            &Wrong { place: attribute.place, why: refusal.sentence(self.lang) },
                        );
                    }
                    let figure = match figure(&run.attributes, &scenario, self.lang).transpose() {
                        Ok(figure) => figure,
                        Err(wrong) => {
                            self.wrong(path, &page, &wrong);
                            self.tally.unchecked.push(name);
                            continue;
                        }
                    };
                    if let Some(warning) = figure.as_ref().and_then(Figure::warning) {
                        source::print_warning(&name, &warning, self.lang);
                    }
                    self.hold(&scenario, figure.as_ref(), |field| match (&run.source, field) {
                        (Source::Written(text), Some(field)) if !field.is_empty() => {
                            let place = text.place(place_in(&text.text, field));
                            format!("{}:{}", path.display(), position(&page, place).0)
                        }
                        (Source::File(file), _) => format!("{name}: {file}"),
                        (Source::Written(_) | Source::Link(_), _) => name.clone(),
                    })?;
                }
                Ok(None) => {
                    self.pass_over(name, text!("the scenario file is on another server").get(self.lang))?
                }
                Err(wrong) => {
                    self.wrong(path, &page, &wrong);
                    self.tally.unchecked.push(name);
                }
            }
        }
        Ok(Some(runs.len()))
    }

    fn wrong(&mut self, path: &Path, page: &str, Wrong { place, why }: &Wrong) {
        let (line, column) = position(page, *place);
        self.refuse(&Failure::Input(format!("{}:{line}:{column}: {why}", path.display())));
    }

    /// Checks a scenario and the figure that shows it. `name` returns the location to print for a field of the
    /// scenario, or for the whole scenario if it is passed `None`.
    fn hold(
        &mut self,
        scenario: &Scenario,
        figure: Option<&Figure>,
        name: impl Fn(Option<&str>) -> String,
    ) -> Result<(), Failure> {
        let names = scenario.given_names(self.lang);
        let (lang, mut warnings, mut is_beside) = (self.lang, Vec::new(), false);
        warnings.extend(scenario.objection().map(|objection| objection.sentence(lang)));
        let checked = figure.map(Figure::to_check);
        let mut kept = replay_with(checked.as_ref().unwrap_or(scenario), &mut |run, unclaimed| {
            let unclaimed =
                unclaimed.iter().filter(|violation| !figure.is_some_and(|figure| figure.claims(violation)));
            let said = unclaimed.map(|violation| violated(violation, lang)).chain(skipped(run, lang));
            warnings.extend(said.map(|said| if is_beside { format!("`beside`: {said}") } else { said }));
            is_beside = true;
        });
        kept.extend(figure.into_iter().flat_map(Figure::check_claims));
        self.tally.runs += 1;
        self.tally.broken += usize::from(kept.iter().any(|(_, kept)| !kept.ok));
        for (field, broken) in kept.iter().filter(|(_, kept)| !kept.ok) {
            self.code = self.code.max(BROKEN);
            let name = name(Some(field.as_deref().unwrap_or_default()));
            let [text, reason] =
                [&broken.text, &broken.reason].map(|words| names.apply(words.get(self.lang)));
            self.say(&said!(self.lang, "broken {name}: {text} — {reason}", name, text, reason))?;
        }
        let differences = scenario.warnings();
        if kept.iter().all(|(_, kept)| kept.ok) {
            let (name, count) = (name(None), kept.len());
            let mut ok = said!(self.lang, "ok {name}: {count} claims", name, count);
            if figure.is_none() && !scenario.captions.is_empty() {
                ok = said!(lang, "{ok} (`captions` are only checked in a page that sets `vary`)", ok);
            }
            self.say(&if differences.is_empty() { ok } else { said!(lang, "{ok}, with warnings", ok) })?;
        }
        for why in &differences {
            unless_gone(self.out.flush())?;
            // The first backticked word in a warning is the field name.
            source::print_warning(&name(why.en.split('`').nth(1)), why, lang);
        }
        for warning in warnings.into_iter().filter(|_| !self.is_gallery) {
            unless_gone(self.out.flush())?;
            complain(&format_args!("{}: {}", name(None), names.apply(&warning)));
        }
        Ok(())
    }
}

/// Whether a page belongs to a site that MkDocs builds.
fn is_below_mkdocs(page: &Path) -> bool {
    let page = std::path::absolute(page).unwrap_or_default();
    page.ancestors().any(|folder| folder.join("mkdocs.yml").is_file())
}

/// Reads a documentation page, and returns its text and the runs embedded in it.
fn read(path: &Path, format: Format, lang: Lang) -> Result<(String, Vec<Run>), Failure> {
    let told = |why: String| Failure::Input(format!("{}: {why}", path.display()));
    let page = input::read(path, PAGE_MAX_MB << 20, lang)?;
    if page.len() > PAGE_MAX_MB << 20 {
        return Err(told(said!(lang, "a page must not exceed {PAGE_MAX_MB} MB.", PAGE_MAX_MB)));
    }
    let runs = format.runs(&page);
    let runs =
        runs.map_err(|why| told(said!(lang, "this is not a valid notebook: {why}.", why = why.to_string())))?;
    Ok((page, runs))
}

/// Returns the 1-based line and column of a byte offset.
fn position(page: &str, byte: usize) -> (usize, usize) {
    let before = &page.as_bytes()[..byte.min(page.len())];
    let line = before.rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
    let lines = before.iter().filter(|byte| **byte == b'\n').count();
    (lines + 1, String::from_utf8_lossy(line).chars().count() + 1)
}
