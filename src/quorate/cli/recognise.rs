//! Detects the type of an input file, so that an error can suggest the right subcommand.
//!
//! Subcommands use this only for input that they cannot process, so a wrong guess never rejects a valid file.

use super::pages::PageFormat;
use super::{CliError, folder, source};
use crate::history::{Format, recording};
use crate::model::{Lang, said};
use crate::scenario::{self, DOCUMENT_MAX, Scenario};
use crate::{ask, survive};
use serde_json::{Deserializer, Value};
use std::path::Path;

/// The number of bytes to inspect at the start of a file.
const INSPECTED_BYTES_MAX: usize = 2 * DOCUMENT_MAX;

/// The file extensions of languages in which Maelstrom nodes are commonly written.
const PROGRAM_EXTENSIONS: [&str; 7] = ["py", "go", "rb", "rs", "java", "clj", "sh"];

/// The kinds of file that a user may pass to a subcommand.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum InputFileKind {
    Scenario,
    Lesson,
    Script,
    /// Source code in a language other than JavaScript.
    Program,
    Recording,
    History,
    /// A cluster document, or the configuration of a real cluster.
    Cluster,
    QuorumSystem,
    DocumentationPage,
    Link,
    SubmissionList,
}

impl InputFileKind {
    /// The kinds of input file that can be loaded as a scenario.
    pub(crate) const SCENARIO_KINDS: [Self; 5] =
        [Self::Scenario, Self::Lesson, Self::Script, Self::Recording, Self::Cluster];

    /// Guesses the intended kind of a file, which may still be invalid.
    pub(crate) fn detect(path: &Path, text: &str) -> Option<Self> {
        let end = text.floor_char_boundary(INSPECTED_BYTES_MAX);
        let (head, page) = (&text[..end], PageFormat::from_path(path));
        if page.is_some_and(|page| page.find_runs(head).is_ok_and(|runs| !runs.is_empty())) {
            return Some(Self::DocumentationPage);
        }
        let document = scenario::standard_json(head);
        let first = Deserializer::from_str(&document).into_iter::<Value>().next().and_then(Result::ok);
        let first = first.unwrap_or_default();
        let is_scenario = document.trim_start().starts_with('{')
            && matches!(folder::classify_json(&document), Some(folder::FolderEntryKind::Scenario));
        // A malformed scenario may contain a link, and must not be mistaken for a list of links.
        let has_object = document.lines().any(|line| line.trim_start().starts_with('{'));
        if recording::is_recording(head) {
            Some(Self::Recording)
        } else if ask::parse_quorum_query(&first.to_string()).is_ok() {
            Some(Self::QuorumSystem)
        } else if is_scenario || first["protocol"].is_string() && first["type"].is_null() {
            Some(scenario::from_json(head).map_or(Self::Scenario, |scenario| Self::from_scenario(&scenario)))
        } else if source::is_script(path) && survive::import(head).is_err() {
            Some(Self::Script)
        } else if path.extension().is_some_and(|ending| PROGRAM_EXTENSIONS.iter().any(|own| ending == *own)) {
            Some(Self::Program)
        } else if Format::sniff(&document).is_some()
            && [":invoke", "\"invoke\""].iter().any(|it| head.contains(it))
        {
            Some(Self::History)
        } else if !has_object && ["#s=", "#scenario="].iter().any(|start| head.contains(start)) {
            Some(if head.trim().contains([' ', ',', ';', '\t', '\n']) {
                Self::SubmissionList
            } else {
                Self::Link
            })
        } else if (page.is_none() || has_object) && survive::is_cluster(head) || survive::import(head).is_ok()
        {
            Some(Self::Cluster)
        } else {
            page.filter(|_| !has_object).map(|_| Self::DocumentationPage)
        }
    }

    fn from_scenario(scenario: &Scenario) -> Self {
        if scenario.script().is_some() {
            Self::Script
        } else if scenario.goals().next().is_some() || scenario.questions().next().is_some() {
            Self::Lesson
        } else {
            Self::Scenario
        }
    }

    /// Returns an error that suggests the right subcommand for this kind of file.
    pub(crate) fn wrong_subcommand_error(self, name: &str, lang: Lang) -> CliError {
        let what = match self {
            Self::Scenario => {
                text!(
                    "this file is a scenario. Use `quorate serve` to play it or `quorate verify` to check \
                     its claims."
                )
            }
            Self::Lesson => text!(
                "this file is a lesson. Use `quorate serve` to play it, `quorate verify` to check its \
                 claims, or `quorate grade` to grade submissions."
            ),
            Self::Script => {
                text!("this file is a node written in JavaScript. Use `quorate test` to test it.")
            }
            Self::Program => {
                text!(
                    "this file is a program. Use `quorate exec -- COMMAND` to run it as a Maelstrom lin-kv \
                     node."
                )
            }
            Self::Link => {
                text!(
                    "this file contains a link to a scenario. Pass the link as an argument, as in `quorate \
                     run LINK`."
                )
            }
            Self::Recording => text!(
                "this file is a recording. Use `quorate serve` to play it or `quorate check` to check it \
                 for linearizability."
            ),
            Self::History => {
                text!("this file is a history. Use `quorate check` to check it for linearizability.")
            }
            Self::Cluster => text!(
                "this file describes a cluster. Use `quorate survive` to see which failures it can survive."
            ),
            Self::QuorumSystem => {
                text!("this file describes a quorum system. Use `quorate quorum` to analyse it.")
            }
            Self::DocumentationPage => {
                text!("this file is a documentation page. Use `quorate verify` to check its embedded runs.")
            }
            Self::SubmissionList => {
                text!("this file is a list of links. Use `quorate grade LESSON FILE` to grade them.")
            }
        };
        CliError::Input(said!(lang, "{label}: {value}", label = name, value = what.get(lang)))
    }
}

/// Returns an error that suggests another subcommand, if the file has a recognised kind that the current subcommand
/// does not accept. `own` lists the accepted kinds.
pub(super) fn suggest_other_subcommand(
    path: &Path,
    text: &str,
    own: &[InputFileKind],
    lang: Lang,
) -> Option<CliError> {
    let content = InputFileKind::detect(path, text).filter(|content| !own.contains(content))?;
    Some(content.wrong_subcommand_error(&super::input::display_name(path), lang))
}

/// Fails if `path` is a gallery name or a link. Used by subcommands that do not accept scenarios.
pub(super) fn reject_scenario_argument(path: &Path, lang: Lang) -> Result<(), CliError> {
    let Some(word) = path.to_str().filter(|word| source::is_link_or_gallery_name(word)) else {
        return Ok(());
    };
    match source::read(word, lang) {
        Ok((scenario, _)) => {
            Err(InputFileKind::from_scenario(&scenario)
                .wrong_subcommand_error(source::display_name(word), lang))
        }
        Err(_) => Ok(()),
    }
}
