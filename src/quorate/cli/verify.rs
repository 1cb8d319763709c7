//! `quorate verify`: checks the claims and stories of scenarios, including scenarios embedded in pages.

use super::folder::{self, FolderEntryKind};
use super::pages::load::{
    EmbeddedRunError, attribute_errors, build_figure, field_offset, load_scenario, locate_error,
};
use super::pages::{EmbeddedRun, EmbeddedScenarioSource, PageFormat, SourceMappedText};
use super::recognise::{InputFileKind, suggest_other_subcommand};
use super::{CliError, input, print_diagnostic, source};
use crate::figure::Figure;
use crate::model::{Lang, Text, said};
use crate::scenario::{CAPTIONS_FIELD, DOCUMENT_MAX, Scenario, Verification, gallery};
use crate::verdict::Judgement;
use std::collections::BTreeMap;
use std::io::Write;
use std::path::Path;

/// The maximum size in MB of a documentation page to verify, which is enough for any handwritten page.
const PAGE_MAX_MB: usize = 16;

/// Checks each argument, or the gallery if there are no arguments. Prints one line per passing scenario, and one per
/// reason why a scenario does not pass. Ends with a summary if a folder was checked or something was skipped.
pub(crate) fn verify(words: &[String], lang: Lang, out: &mut impl Write) -> Result<u8, CliError> {
    let mut verifier = Verifier {
        lang,
        out,
        judgement: Judgement::Passed,
        stats: VerifyStats::default(),
        figure_scenarios: Vec::new(),
        awaiting_figure: Vec::new(),
    };
    for (id, scenario) in gallery().iter().filter(|_| words.is_empty()) {
        verifier.check_scenario(scenario, None, |_| (*id).to_owned())?;
    }
    for argument in words {
        verifier.check_argument(argument)?;
    }
    for mut checked in std::mem::take(&mut verifier.awaiting_figure) {
        if verifier.figure_scenarios.contains(&checked.scenario) {
            checked.verification.results.retain(|(field, _)| field.as_deref() != Some(CAPTIONS_FIELD));
        }
        verifier.report(checked)?;
    }
    verifier.print_summary()?;
    Ok(verifier.judgement.exit_code())
}

/// A verified scenario, with the locations to print for it and for the fields of its results.
struct CheckedScenario {
    scenario: Scenario,
    verification: Verification,
    name: String,
    field_names: BTreeMap<Option<String>, String>,
}

/// Counts of the checked files and runs, and the names of the skipped ones.
#[derive(Default)]
struct VerifyStats {
    has_checked_folder: bool,
    file_count: usize,
    run_count: usize,
    /// The number of runs with a failed claim.
    failed_run_count: usize,
    /// The names of the files and runs that could not be checked.
    unchecked_names: Vec<String>,
    /// The names of the files and folders that are hidden, or that git ignores.
    ignored_paths: Vec<String>,
}

struct Verifier<'a, W> {
    lang: Lang,
    out: &'a mut W,
    judgement: Judgement,
    stats: VerifyStats,
    /// The scenarios whose captions have been checked in a figure.
    figure_scenarios: Vec<Scenario>,
    /// The scenarios with claims in their captions, which a figure on a later page may still check.
    awaiting_figure: Vec<CheckedScenario>,
}

impl<W: Write> Verifier<'_, W> {
    fn print_line(&mut self, line: &str) -> Result<(), CliError> {
        Ok(writeln!(self.out, "{}", line.replace('\n', " "))?)
    }

    /// Records that a file or a run was not checked completely.
    fn withhold_verdict(&mut self, name: String) {
        self.judgement = Judgement::NoVerdict;
        self.stats.unchecked_names.push(name);
    }

    /// Reports an input error and records the whole file or run as unchecked.
    fn reject_input(&mut self, name: String, why: &CliError) {
        print_diagnostic(why);
        self.withhold_verdict(name);
    }

    /// Reports an input that may be valid but cannot be checked.
    fn report_skipped(&mut self, name: String, why: Text) -> Result<(), CliError> {
        self.print_line(&said!(self.lang, "no verdict {name}: {why}", name, why))?;
        self.withhold_verdict(name);
        Ok(())
    }

    fn print_summary(&mut self) -> Result<(), CliError> {
        let VerifyStats {
            has_checked_folder,
            file_count: files,
            run_count: runs,
            failed_run_count: broken,
            unchecked_names,
            ignored_paths,
        } = std::mem::take(&mut self.stats);
        let (lang, comma) = (self.lang, self.lang.marks().list);
        if !ignored_paths.is_empty() {
            self.print_line(&said!(
                lang,
                "skipped (hidden or ignored by git): {list}",
                list = ignored_paths.join(comma)
            ))?;
        }
        let checked =
            said!(lang, "checked {runs} runs in {files} files: {broken} broken", runs, files, broken);
        if !unchecked_names.is_empty() && runs > 0 {
            self.print_line(&said!(
                lang,
                "{checked}; could not check {list}",
                checked,
                list = unchecked_names.join(comma)
            ))?;
        } else if has_checked_folder && runs > 0 {
            self.print_line(&checked)?;
        }
        Ok(())
    }

    fn check_argument(&mut self, argument: &str) -> Result<(), CliError> {
        let path = Path::new(argument);
        let found = |stats: &VerifyStats| stats.run_count + stats.unchecked_names.len();
        let before = found(&self.stats) + self.awaiting_figure.len();
        if path.is_dir() && crate::scenario::read(argument).is_none() {
            self.check_folder(path)?;
        } else if let Some(format) = PageFormat::from_path(path).filter(|_| path.is_file()) {
            self.check_page(path, format)?;
        } else {
            self.check_scenario_argument(argument)?;
        }
        if found(&self.stats) + self.awaiting_figure.len() == before {
            self.report_skipped(argument.to_owned(), text!("no runs found"))?;
        }
        Ok(())
    }

    fn check_scenario_argument(&mut self, argument: &str) -> Result<(), CliError> {
        let path = Path::new(argument);
        let is_file = path.is_file() && crate::scenario::read(argument).is_none();
        if is_file && !source::is_script(path) {
            return self.check_scenario_file(path);
        }
        match source::load_without_warnings(argument, self.lang) {
            Ok((scenario, _)) => {
                if is_file {
                    // A single run is a poor test of a script.
                    print_diagnostic(&InputFileKind::Script.wrong_subcommand_error(argument, self.lang));
                }
                self.check_scenario(&scenario, None, |_| argument.to_owned())?;
            }
            Err(failure) => self.reject_input(argument.to_owned(), &failure),
        }
        Ok(())
    }

    fn check_scenario_file(&mut self, path: &Path) -> Result<(), CliError> {
        let name = path.display().to_string();
        let text = match input::read(path, DOCUMENT_MAX, self.lang) {
            Ok(text) => text,
            Err(failure) => {
                self.reject_input(name, &failure);
                return Ok(());
            }
        };
        self.stats.file_count += 1;
        let read = crate::survive::from_json(&text);
        if read.is_ok() && crate::survive::is_cluster(&text) {
            // A cluster file opens as a run without claims, which says nothing about the cluster.
            let failure = InputFileKind::Cluster.wrong_subcommand_error(&name, self.lang);
            self.reject_input(name, &failure);
            return Ok(());
        }
        match read {
            Ok(scenario) => self.check_scenario(&scenario, None, |field| match field {
                Some(field) => format!("{name}:{}", line_and_column(&text, field_offset(&text, field)).0),
                None => name.clone(),
            }),
            Err(error) => {
                let own = [InputFileKind::Scenario, InputFileKind::Lesson, InputFileKind::Cluster];
                let failure = suggest_other_subcommand(path, &text, &own, self.lang).unwrap_or_else(|| {
                    error_at(
                        path,
                        &text,
                        &locate_error(&SourceMappedText::from(text.as_str()), &error, self.lang),
                    )
                });
                self.reject_input(name, &failure);
                Ok(())
            }
        }
    }

    /// Verifies the documentation pages and scenario files in a folder.
    fn check_folder(&mut self, folder: &Path) -> Result<(), CliError> {
        self.stats.has_checked_folder = true;
        for (path, kind) in folder::classify_files(folder, self.lang) {
            let name = path.display().to_string();
            match kind {
                FolderEntryKind::Page(format) => self.check_page(&path, format)?,
                FolderEntryKind::Scenario => self.check_scenario_file(&path)?,
                FolderEntryKind::Uncheckable(why) => self.report_skipped(name, why)?,
                FolderEntryKind::Unreadable(why) => self.reject_input(name, &CliError::Input(why)),
                FolderEntryKind::Ignored => self.stats.ignored_paths.push(name),
            }
        }
        Ok(())
    }

    /// Checks the runs embedded in a page.
    fn check_page(&mut self, path: &Path, format: PageFormat) -> Result<(), CliError> {
        let (page, runs) = match read_page(path, format, self.lang) {
            Ok(read) => read,
            Err(failure) => {
                self.reject_input(path.display().to_string(), &failure);
                return Ok(());
            }
        };
        self.stats.file_count += 1;
        let is_mkdocs = format == PageFormat::Markdown && is_in_mkdocs_site(path);
        for run in &runs {
            let name = format!("{}:{}", path.display(), line_and_column(&page, run.offset).0);
            let (scenario, figure) = match load_run(run, path, is_mkdocs, self.lang) {
                Ok(Some(loaded)) => loaded,
                Ok(None) => {
                    self.report_skipped(name, text!("the scenario file is on another server"))?;
                    continue;
                }
                Err(errors) => {
                    errors.iter().for_each(|error| print_diagnostic(&error_at(path, &page, error)));
                    self.withhold_verdict(name);
                    continue;
                }
            };
            self.check_scenario(&scenario, figure.as_ref(), |field| match (&run.source, field) {
                (EmbeddedScenarioSource::Inline(text), Some(field)) => {
                    let place = text.source_offset(field_offset(&text.text, field));
                    format!("{}:{}", path.display(), line_and_column(&page, place).0)
                }
                (EmbeddedScenarioSource::File(file), _) => format!("{name}: {file}"),
                (EmbeddedScenarioSource::Inline(_) | EmbeddedScenarioSource::Link(_), _) => name.clone(),
            })?;
        }
        Ok(())
    }

    /// Checks a scenario and the figure that shows it. `name` returns the location to print for a field of the
    /// scenario, or for the whole scenario if it is passed `None`.
    fn check_scenario(
        &mut self,
        scenario: &Scenario,
        figure: Option<&Figure>,
        name: impl Fn(Option<&str>) -> String,
    ) -> Result<(), CliError> {
        let verification = figure.map_or_else(|| scenario.verify(), |figure| figure.verify(scenario));
        self.figure_scenarios.extend(figure.map(|_| scenario.clone()));
        let problems = verification.results.iter().filter(|(_, result)| !result.ok);
        let field_names =
            BTreeMap::from_iter(problems.map(|(field, _)| (field.clone(), name(field.as_deref()))));
        let needs_figure = field_names.contains_key(&Some(CAPTIONS_FIELD.to_owned()));
        let checked =
            CheckedScenario { scenario: scenario.clone(), verification, name: name(None), field_names };
        if needs_figure {
            self.awaiting_figure.push(checked);
            return Ok(());
        }
        self.report(checked)
    }

    fn report(&mut self, checked: CheckedScenario) -> Result<(), CliError> {
        let CheckedScenario { scenario, verification, name, field_names } = checked;
        let (lang, names) = (self.lang, scenario.custom_names(self.lang));
        for (field, result) in verification.results.iter().filter(|(_, result)| !result.ok) {
            let name = &field_names[field];
            let [text, reason] = [&result.text, &result.reason].map(|words| names.apply(words.get(lang)));
            self.print_line(&match result.is_inconclusive {
                false => said!(lang, "broken {name}: {text} — {reason}", name, text, reason),
                // A doubt quotes the author's own IDs and names.
                true if text.is_empty() => said!(lang, "no verdict {name}: {why}", name, why = result.reason),
                true => said!(lang, "no verdict {name}: {text} — {reason}", name, text, reason),
            })?;
        }
        let (judgement, count) = (verification.judgement(), verification.results.len());
        self.judgement = self.judgement.max(judgement);
        let is_broken =
            verification.results.iter().any(|(_, result)| result.judgement() == Judgement::Failed);
        self.stats.run_count += usize::from(is_broken || judgement == Judgement::Passed);
        self.stats.failed_run_count += usize::from(is_broken);
        match judgement {
            Judgement::NoVerdict => self.withhold_verdict(name),
            Judgement::Failed => {}
            Judgement::Passed => self.print_line(&match verification.unclaimed_failure {
                Some(failure) => {
                    let verdict = names.apply(failure.get(lang));
                    said!(lang, "{name}: nothing was claimed, but {verdict}", name, verdict)
                }
                None if count > 0 => said!(lang, "ok {name}: {count} claims", name, count),
                None => said!(lang, "ok {name}: nothing was claimed, and no failure was found", name),
            })?,
        }
        Ok(())
    }
}

/// Loads the scenario of an embedded run, and the figure that shows it. Returns `None` if it is not available locally.
fn load_run(
    run: &EmbeddedRun,
    page: &Path,
    is_mkdocs: bool,
    lang: Lang,
) -> Result<Option<(Scenario, Option<Figure>)>, Vec<EmbeddedRunError>> {
    if is_mkdocs && run.is_broken_by_mkdocs {
        let message = said!(
            lang,
            "MkDocs moves the scenario out of this element. Wrap the element in a `<div>` to prevent this."
        );
        return Err(vec![EmbeddedRunError { offset: run.offset, message }]);
    }
    let Some(scenario) = load_scenario(run, page, lang).map_err(|error| vec![error])? else {
        return Ok(None);
    };
    let errors = attribute_errors(run, &scenario, lang);
    if !errors.is_empty() {
        return Err(errors);
    }
    let figure = build_figure(&run.attributes, &scenario, lang).transpose().map_err(|error| vec![error])?;
    Ok(Some((scenario, figure)))
}

fn error_at(path: &Path, page: &str, EmbeddedRunError { offset, message }: &EmbeddedRunError) -> CliError {
    let (line, column) = line_and_column(page, *offset);
    CliError::Input(format!("{}:{line}:{column}: {message}", path.display()))
}

/// Whether a page belongs to a site that MkDocs builds.
fn is_in_mkdocs_site(page: &Path) -> bool {
    let page = std::path::absolute(page).unwrap_or_default();
    page.ancestors().any(|folder| folder.join("mkdocs.yml").is_file())
}

/// Reads a documentation page, and returns its text and the runs embedded in it.
fn read_page(path: &Path, format: PageFormat, lang: Lang) -> Result<(String, Vec<EmbeddedRun>), CliError> {
    let input_error = |why: String| CliError::Input(format!("{}: {why}", path.display()));
    let page = input::read(path, PAGE_MAX_MB << 20, lang)?;
    if page.len() > PAGE_MAX_MB << 20 {
        return Err(input_error(said!(lang, "a page must not exceed {PAGE_MAX_MB} MB.", PAGE_MAX_MB)));
    }
    let runs = format.find_runs(&page);
    let runs = runs.map_err(|why| {
        input_error(said!(lang, "this is not a valid notebook: {why}.", why = why.to_string()))
    })?;
    Ok((page, runs))
}

/// Returns the 1-based line and column of a byte offset.
fn line_and_column(page: &str, byte: usize) -> (usize, usize) {
    let before = &page.as_bytes()[..byte.min(page.len())];
    let line = before.rsplit(|byte| *byte == b'\n').next().unwrap_or_default();
    let lines = before.iter().filter(|byte| **byte == b'\n').count();
    (lines + 1, String::from_utf8_lossy(line).chars().count() + 1)
}
