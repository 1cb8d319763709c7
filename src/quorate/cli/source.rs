//! Reads scenarios from a file, standard input, the gallery or a link.

use super::recognise::{Content, misplaced};
use super::{Failure, complain, input};
use crate::history::{BYTES_MAX, recording};
use crate::model::{Lang, Time, said};
use crate::scenario::{self, DOCUMENT_MAX, Scenario, Words};
use crate::survive;
use std::path::Path;

/// Loads the scenario that a command-line argument specifies, and prints its warnings. Also returns the playback
/// position, if the argument is a link that contains one.
pub(crate) fn scenario(word: &str, lang: Lang) -> Result<(Scenario, Option<Time>), Failure> {
    without_warnings(word, lang).inspect(|(scenario, _)| warn(word, scenario, lang))
}

/// Warns about the ways in which a scenario differs from what its author wrote. Never runs a script, because that
/// could hang.
pub(super) fn warn(word: &str, scenario: &Scenario, lang: Lang) {
    scenario.warnings().iter().for_each(|why| print_warning(label(word), why, lang));
    if !scenario.has_script() {
        warn_of_story(word, scenario, lang);
    }
}

fn warn_of_story(word: &str, scenario: &Scenario, lang: Lang) {
    // Skip gallery scenarios, whose stories are checked by tests.
    if !scenario.story.is_empty()
        && scenario::read(word).is_none()
        && let Some(why) = scenario.story_warning(&*scenario.short_run().0)
    {
        print_warning(label(word), &why, lang);
    }
}

pub(super) fn print_warning(name: &str, why: &Words, lang: Lang) {
    complain(&said!(lang, "warning: {name}: {why}", name, why = why.get(lang)));
}

/// Like [`load_scenario`], but prints no warnings. `verify` reports them itself, with line numbers.
pub(crate) fn without_warnings(word: &str, lang: Lang) -> Result<(Scenario, Option<Time>), Failure> {
    let (scenario, at) = read(word, lang)?;
    simulated(word, &scenario, lang)?;
    Ok((scenario, at))
}

/// Fails if the scenario is a recording. Used where a subcommand or option needs a simulated run.
pub(crate) fn simulated(name: &str, scenario: &Scenario, lang: Lang) -> Result<(), Failure> {
    if scenario.recording.is_none() {
        return Ok(());
    }
    Err(Failure::Input(said!(
        lang,
        "{name}: a recording cannot be modified, searched for counterexamples or shared as a link. You can \
         use it unmodified with `check`, `run`, `tell` and `render`.",
        name
    )))
}

/// Like [`load_scenario`], but for playback. Accepts a recording, and rejects a cluster description that has no run.
pub(crate) fn played(word: &str, lang: Lang) -> Result<(Scenario, Option<Time>), Failure> {
    played_as(word, lang, &|_| None)
}

/// Like [`load_playable`], but prints the warnings for the scenario that `checked` returns, if any.
pub(super) fn played_as(
    word: &str,
    lang: Lang,
    checked: &dyn Fn(&Scenario) -> Option<Scenario>,
) -> Result<(Scenario, Option<Time>), Failure> {
    let (scenario, at) = read(word, lang)?;
    if let Some(why) = survive::lacks_run(&scenario) {
        return Err(Failure::Input(format!("{word}: {}", why.get(lang))));
    }
    let checked = checked(&scenario);
    let checked = checked.as_ref().unwrap_or(&scenario);
    warn(word, checked, lang);
    // The command is about to run the script anyway.
    if scenario.has_script() {
        warn_of_story(word, checked, lang);
    }
    Ok((scenario, at))
}

pub(super) fn read(word: &str, lang: Lang) -> Result<(Scenario, Option<Time>), Failure> {
    let path = Path::new(word);
    if let Some(fragment) = fragment(word).filter(|_| !path.is_file()) {
        let opened =
            survive::from_link(&fragment).map_err(|refusal| Failure::refused("link", &refusal, lang))?;
        return opened
            .ok_or_else(|| Failure::Input(said!(lang, "link: the URL does not contain a scenario.")));
    }
    if let Some(known) = scenario::read(word) {
        return Ok((known, None));
    }
    if let Some(run) = survive::named(word) {
        let at = survive::best_moment(&run);
        return Ok((run, Some(at)));
    }
    if word != "-" && path.try_exists().is_ok_and(|exists| !exists) {
        let offer = super::list::offer(word, lang);
        return Err(Failure::Input(said!(
            lang,
            "{word}: no such file or gallery scenario; {offer}.",
            word,
            offer
        )));
    }
    Ok((document(path, lang)?, None))
}

/// Returns whether an argument is a link or a gallery name rather than a file.
pub(super) fn is_named(word: &str) -> bool {
    !Path::new(word).exists() && (fragment(word).is_some() || scenario::read(word).is_some())
}

/// Returns the name to show for a scenario argument in messages. A link is shown as "link".
pub(super) fn label(word: &str) -> &str {
    if fragment(word).is_some() { "link" } else { word }
}

/// Returns the fragment of a URL argument, the argument itself if it is a bare fragment, or `None` if it is not a link.
pub(super) fn fragment(word: &str) -> Option<String> {
    let is_fragment = word.starts_with("s=") || word.starts_with("scenario=");
    scenario::fragment_of(word).or_else(|| is_fragment.then(|| word.to_owned()))
}

/// Whether a file that begins with these bytes is meant to be a recording.
pub(crate) fn is_recording(bytes: &[u8]) -> bool {
    recording::is_recording(&String::from_utf8_lossy(&bytes[..bytes.len().min(DOCUMENT_MAX)]))
}

pub(crate) fn recorded(name: &str, bytes: &[u8], lang: Lang) -> Result<Scenario, Failure> {
    recording::read(bytes).map_err(|bad| Failure::Input(format!("{name}: {}", bad.sentence(lang))))
}

pub(super) fn is_script(path: &Path) -> bool {
    path.extension().is_some_and(|ending| ["js", "mjs"].iter().any(|own| ending.eq_ignore_ascii_case(own)))
}

fn document(path: &Path, lang: Lang) -> Result<Scenario, Failure> {
    let (name, text) = (input::name(path), input::read(path, BYTES_MAX, lang)?);
    if is_recording(text.as_bytes()) {
        return recorded(&name, text.as_bytes(), lang);
    }
    let scenario =
        if is_script(path) { crate::course::scenario_of(&text, lang) } else { survive::from_json(&text) };
    scenario.map_err(|refusal| {
        misplaced(path, &text, &Content::RUNS, lang)
            .unwrap_or_else(|| Failure::refused(&name, &refusal, lang))
    })
}
