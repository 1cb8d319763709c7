//! Recognises what a file is, to name the subcommand that reads it.
//!
//! A subcommand asks only about input that it cannot use, so a wrong guess never refuses a valid file.

use super::pages::Format as PageFormat;
use super::{Failure, folder, source};
use crate::history::{Format, recording};
use crate::model::{Lang, said};
use crate::scenario::{self, DOCUMENT_MAX, Scenario};
use crate::{ask, survive};
use serde_json::{Deserializer, Value};
use std::path::Path;

/// The number of bytes that are looked at.
const HEAD_MAX: usize = 2 * DOCUMENT_MAX;

/// The endings of programs that are commonly written for Maelstrom.
const PROGRAMS: [&str; 7] = ["py", "go", "rb", "rs", "java", "clj", "sh"];

/// The kinds of input.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Content {
    Scenario,
    Lesson,
    Script,
    /// Source code in another language than JavaScript.
    Program,
    Recording,
    History,
    /// A cluster document, or the configuration of a real cluster.
    Cluster,
    QuorumSystem,
    Page,
    Link,
    Links,
}

impl Content {
    /// The kinds that are read as a scenario.
    pub const RUNS: [Self; 5] = [Self::Scenario, Self::Lesson, Self::Script, Self::Recording, Self::Cluster];

    /// What a file is meant to be. It may still be broken.
    pub fn of(path: &Path, text: &str) -> Option<Self> {
        let end = (0..=text.len().min(HEAD_MAX)).rfind(|end| text.is_char_boundary(*end))?;
        let (head, page) = (&text[..end], PageFormat::of(path));
        if page.is_some_and(|page| page.runs(head).is_ok_and(|runs| !runs.is_empty())) {
            return Some(Self::Page);
        }
        let document = scenario::unfenced(head);
        let first = Deserializer::from_str(&document).into_iter::<Value>().next().and_then(Result::ok);
        let first = first.unwrap_or_default();
        let is_scenario = document.trim_start().starts_with('{')
            && matches!(folder::of_json(&document), Some(folder::Kind::Document));
        // A scenario may be broken anywhere, and have a link in it.
        let has_object = document.lines().any(|line| line.trim_start().starts_with('{'));
        if recording::is_recording(head) {
            Some(Self::Recording)
        } else if ask::quorum_row(&first.to_string()).is_ok() {
            Some(Self::QuorumSystem)
        } else if is_scenario || first["protocol"].is_string() && first["type"].is_null() {
            Some(scenario::from_json(head).map_or(Self::Scenario, |scenario| Self::of_scenario(&scenario)))
        } else if source::is_script(path) && survive::import(head).is_err() {
            Some(Self::Script)
        } else if path.extension().is_some_and(|ending| PROGRAMS.iter().any(|own| ending == *own)) {
            Some(Self::Program)
        } else if Format::sniff(&document).is_some()
            && [":invoke", "\"invoke\""].iter().any(|it| head.contains(it))
        {
            Some(Self::History)
        } else if !has_object && ["#s=", "#scenario="].iter().any(|start| head.contains(start)) {
            Some(if head.trim().contains([' ', ',', ';', '\t', '\n']) { Self::Links } else { Self::Link })
        } else if survive::is_cluster(head) || survive::import(head).is_ok() {
            Some(Self::Cluster)
        } else {
            page.filter(|_| !has_object).map(|_| Self::Page)
        }
    }

    fn of_scenario(scenario: &Scenario) -> Self {
        if scenario.script().is_some() {
            Self::Script
        } else if scenario.goals().next().is_some() || scenario.questions().next().is_some() {
            Self::Lesson
        } else {
            Self::Scenario
        }
    }

    /// The refusal that names the subcommand for this kind.
    pub fn refusal(self, name: &str, lang: Lang) -> Failure {
        let what = match self {
            Self::Scenario => {
                text!("this is a scenario; `quorate serve` plays it, and `quorate verify` checks its claims.")
            }
            Self::Lesson => text!(
                "this is a lesson; `quorate serve` plays it, `quorate verify` checks its claims, and `quorate grade` grades a class's answers."
            ),
            Self::Script => text!("this is a node in JavaScript; `quorate test` tests it."),
            Self::Program => {
                text!("this is a program; `quorate exec -- COMMAND` runs a node for Maelstrom's lin-kv.")
            }
            Self::Link => {
                text!("this is a link to a scenario; give it as an argument, as in `quorate run LINK`.")
            }
            Self::Recording => text!(
                "this is a recording; `quorate serve` plays it, and `quorate check` checks it for linearizability."
            ),
            Self::History => text!("this is a history; `quorate check` checks it for linearizability."),
            Self::Cluster => text!("this describes a cluster; `quorate survive` says what it survives."),
            Self::QuorumSystem => text!("this is a quorum system; `quorate quorum` analyses it."),
            Self::Page => text!("this is a page of documentation; `quorate verify` checks the runs in it."),
            Self::Links => text!("this is a list of links; `quorate grade LESSON FILE` grades it."),
        };
        Failure::Input(said!(lang, "{label}: {value}", label = name, value = what.get(lang)))
    }
}

/// The refusal of a file that is of none of a subcommand's `own` kinds, but of another's.
pub(super) fn misplaced(path: &Path, text: &str, own: &[Content], lang: Lang) -> Option<Failure> {
    let content = Content::of(path, text).filter(|content| !own.contains(content))?;
    Some(content.refusal(&super::input::name(path), lang))
}

/// Refuses a gallery name or a link, for a subcommand that reads no scenarios.
pub(super) fn refuse_named(path: &Path, lang: Lang) -> Result<(), Failure> {
    let Some(word) = path.to_str().filter(|word| source::is_named(word)) else { return Ok(()) };
    match source::read(word, lang) {
        Ok((scenario, _)) => Err(Content::of_scenario(&scenario).refusal(source::label(word), lang)),
        Err(_) => Ok(()),
    }
}
