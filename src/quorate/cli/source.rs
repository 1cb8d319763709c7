//! Reads scenarios from a file, standard input, the gallery or a link.

use super::recognise::{InputFileKind, suggest_other_subcommand};
use super::{CliError, input, print_diagnostic};
use crate::history::{BYTES_MAX, recording};
use crate::model::{Lang, Time, said};
use crate::scenario::{self, DOCUMENT_MAX, LocalizedText, Scenario};
use crate::survive;
use std::path::Path;

/// Loads the scenario that a command-line argument specifies, and prints its warnings. Also returns the playback
/// position, if the argument is a link that contains one.
pub(crate) fn load_scenario(argument: &str, lang: Lang) -> Result<(Scenario, Option<Time>), CliError> {
    load_without_warnings(argument, lang).inspect(|(scenario, _)| print_warnings(argument, scenario, lang))
}

/// Refuses a scenario whose warnings were printed, for a command that would spend long on a result without a verdict.
pub(super) fn require_no_warnings(argument: &str, scenario: &Scenario, lang: Lang) -> Result<(), CliError> {
    if scenario.warnings().is_empty() {
        return Ok(());
    }
    let name = display_name(argument);
    Err(CliError::Input(said!(lang, "{name}: resolve the warnings above to get a verdict.", name)))
}

/// Like [`load_scenario`], but only warns if the starting state in a link violates an invariant. The playground makes such
/// links.
pub(super) fn load_with_any_state(argument: &str, lang: Lang) -> Result<Scenario, CliError> {
    load_scenario(argument, lang).map(|(scenario, _)| scenario).or_else(|refusal| {
        let found = link_fragment(argument)
            .and_then(|fragment| scenario::from_link_with_any_state(&fragment).ok()?);
        let Some((scenario, _)) = found.filter(|(scenario, _)| !scenario.is_runnable()) else {
            return Err(refusal);
        };
        print_diagnostic(&said!(lang, "warning: {refusal}", refusal));
        Ok(scenario)
    })
}

/// Warns about the ways in which a scenario differs from what its author wrote. Never runs a script, because that
/// could hang.
pub(super) fn print_warnings(argument: &str, scenario: &Scenario, lang: Lang) {
    scenario.warnings().iter().for_each(|why| print_warning(display_name(argument), why, lang));
    if !scenario.has_script() {
        print_story_warning(argument, scenario, lang);
    }
}

fn print_story_warning(argument: &str, scenario: &Scenario, lang: Lang) {
    // Skip gallery scenarios, whose stories are checked by tests.
    if !scenario.story.is_empty()
        && scenario::read(argument).is_none()
        && let Some(why) = scenario.story_warning(&*scenario.run_with_size_limit().0)
    {
        print_warning(display_name(argument), &why, lang);
    }
}

pub(super) fn print_warning(name: &str, why: &LocalizedText, lang: Lang) {
    print_diagnostic(&said!(lang, "warning: {name}: {why}", name, why = why.get(lang)));
}

/// Like [`load_scenario`], but prints no warnings. `verify` reports them itself, with line numbers.
pub(crate) fn load_without_warnings(
    argument: &str,
    lang: Lang,
) -> Result<(Scenario, Option<Time>), CliError> {
    let (scenario, at) = read(argument, lang)?;
    require_simulated(argument, &scenario, lang)?;
    Ok((scenario, at))
}

/// Fails if the scenario is a recording. Used where a subcommand or option needs a simulated run.
pub(crate) fn require_simulated(name: &str, scenario: &Scenario, lang: Lang) -> Result<(), CliError> {
    if scenario.recording.is_none() {
        return Ok(());
    }
    Err(CliError::Input(said!(
        lang,
        "{name}: a recording cannot be modified, searched for counterexamples or shared as a link. You can \
         use it unmodified with `check`, `run`, `tell` and `render`.",
        name
    )))
}

/// Like [`load_scenario`], but for playback. Accepts a recording, and rejects a cluster description that has no run.
pub(crate) fn load_playable(argument: &str, lang: Lang) -> Result<(Scenario, Option<Time>), CliError> {
    load_playable_with(argument, lang, &|_| None)
}

/// Like [`load_playable`], but prints the warnings for the scenario that `checked` returns, if any.
pub(super) fn load_playable_with(
    word: &str,
    lang: Lang,
    checked: &dyn Fn(&Scenario) -> Option<Scenario>,
) -> Result<(Scenario, Option<Time>), CliError> {
    let (scenario, at) = read(word, lang)?;
    if let Some(why) = survive::reason_not_simulated(&scenario) {
        return Err(CliError::Input(format!("{word}: {}", why.get(lang))));
    }
    let checked = checked(&scenario);
    let checked = checked.as_ref().unwrap_or(&scenario);
    print_warnings(word, checked, lang);
    // The command is about to run the script anyway.
    if scenario.has_script() {
        print_story_warning(word, checked, lang);
    }
    Ok((scenario, at))
}

pub(super) fn read(word: &str, lang: Lang) -> Result<(Scenario, Option<Time>), CliError> {
    let path = Path::new(word);
    if let Some(fragment) = link_fragment(word).filter(|_| !path.is_file()) {
        let opened = survive::from_link(&fragment)
            .map_err(|error| CliError::invalid_scenario("link", &error, lang))?;
        return opened
            .ok_or_else(|| CliError::Input(said!(lang, "link: the URL does not contain a scenario.")));
    }
    if let Some(known) = scenario::read(word) {
        return Ok((known, None));
    }
    if let Some(run) = survive::preset_scenario(word) {
        let at = survive::initial_playhead_time(&run);
        return Ok((run, Some(at)));
    }
    if word != "-" && path.try_exists().is_ok_and(|exists| !exists) {
        let offer = super::list::suggest_names(word, lang);
        return Err(CliError::Input(said!(
            lang,
            "{word}: no such file or gallery scenario; {offer}.",
            word,
            offer
        )));
    }
    Ok((load_from_file(path, lang)?, None))
}

/// Returns whether an argument is a link or a gallery name rather than a file.
pub(super) fn is_link_or_gallery_name(argument: &str) -> bool {
    !Path::new(argument).exists() && (link_fragment(argument).is_some() || scenario::read(argument).is_some())
}

/// Returns the name to show for a scenario argument in messages. A link is shown as "link".
pub(super) fn display_name(argument: &str) -> &str {
    if link_fragment(argument).is_some() { "link" } else { argument }
}

/// Returns the fragment of a URL argument, the argument itself if it is a bare fragment, or `None` if it is not a link.
pub(super) fn link_fragment(argument: &str) -> Option<String> {
    let is_fragment = argument.starts_with("s=") || argument.starts_with("scenario=");
    scenario::fragment_of(argument).or_else(|| is_fragment.then(|| argument.to_owned()))
}

/// Whether a file that begins with these bytes is meant to be a recording.
pub(crate) fn is_recording(bytes: &[u8]) -> bool {
    recording::is_recording(&String::from_utf8_lossy(&bytes[..bytes.len().min(DOCUMENT_MAX)]))
}

pub(crate) fn parse_recording(name: &str, bytes: &[u8], lang: Lang) -> Result<Scenario, CliError> {
    recording::read(bytes).map_err(|bad| CliError::Input(format!("{name}: {}", bad.sentence(lang))))
}

pub(super) fn is_script(path: &Path) -> bool {
    path.extension().is_some_and(|ending| ["js", "mjs"].iter().any(|own| ending.eq_ignore_ascii_case(own)))
}

fn load_from_file(path: &Path, lang: Lang) -> Result<Scenario, CliError> {
    let (name, text) = (input::display_name(path), input::read(path, BYTES_MAX, lang)?);
    if is_recording(text.as_bytes()) {
        return parse_recording(&name, text.as_bytes(), lang);
    }
    let scenario =
        if is_script(path) { crate::course::scenario_of(&text, lang) } else { survive::from_json(&text) };
    scenario.map_err(|error| {
        suggest_other_subcommand(path, &text, &InputFileKind::SCENARIO_KINDS, lang)
            .unwrap_or_else(|| CliError::invalid_scenario(&name, &error, lang))
    })
}
