//! The exercises of the [course](crate::course) as scenarios, with names like those of the gallery.
//!
//! `script/log` is a skeleton and `script/log-solved` its solution. With `-zh` after either, the comments are Chinese.

crate::model::translations!(crate::scenario::exercises);

mod list;
mod template;

pub(crate) use list::EXAMPLE;
pub use list::EXERCISES;

use super::format::document;
use super::{Refusal, Scenario};
use crate::model::{Lang, Text};
use serde_json::{Map, Value};
use template::Variant;

/// An exercise: a task, code to begin with, and a solution.
#[derive(Debug, PartialEq)]
#[non_exhaustive]
pub struct Exercise {
    /// The name by which a source says that it belongs here: `// exercise: election`.
    pub id: &'static str,
    /// The title.
    pub title: Text,
    /// The task, in a short paragraph.
    pub task: Text,
    template: &'static str,
    /// The fields of the document in which it opens.
    conditions: &'static str,
}

impl Exercise {
    /// The code to begin with, with comments in a language. It runs, and fails its test.
    #[must_use]
    pub fn skeleton(&self, lang: Lang) -> Scenario {
        self.scenario(Variant::Skeleton, lang)
    }

    /// The reference solution, with comments in a language.
    #[must_use]
    pub fn solution(&self, lang: Lang) -> Scenario {
        self.scenario(Variant::Solution, lang)
    }

    fn name(&self, variant: Variant, lang: Lang) -> String {
        let solved = if variant == Variant::Solution { "-solved" } else { "" };
        let name = format!("{}/{}{solved}", crate::script::ID, self.id);
        if lang == Lang::En { name } else { format!("{name}-{}", lang.code()) }
    }

    fn scenario(&self, variant: Variant, lang: Lang) -> Scenario {
        let conditions = serde_json::from_str(self.conditions).expect("an exercise has a JSON object");
        let source = template::source(self.template, variant, lang);
        let scenario = scripted(conditions, &source).expect("an exercise is a valid scenario");
        Scenario {
            id: self.name(variant, lang),
            title: self.title.into(),
            text: self.task.into(),
            ..scenario
        }
    }
}

/// The exercise that a source names in a line such as `// exercise: election`.
#[must_use]
pub fn exercise_of(source: &str) -> Option<&'static Exercise> {
    let id = named_in(source)?;
    EXERCISES.iter().find(|exercise| exercise.id.eq_ignore_ascii_case(id))
}

/// The name in such a line, which may be that of no exercise.
pub(crate) fn named_in(source: &str) -> Option<&str> {
    let mut comments = source.lines().filter_map(|line| line.trim_start().strip_prefix("//"));
    comments.find_map(|comment| {
        let (key, name) = comment.split_once(':')?;
        key.trim().eq_ignore_ascii_case("exercise").then(|| name.trim())
    })
}

/// The scenario in which a source runs under some fields of a document.
pub(crate) fn scripted(mut fields: Map<String, Value>, source: &str) -> Result<Scenario, Refusal> {
    fields.insert("version".into(), 1.into());
    fields.insert("protocol".into(), crate::script::ID.into());
    fields.insert("script".into(), source.into());
    document::read(&Value::Object(fields))
}

fn variants() -> impl Iterator<Item = (&'static Exercise, Variant)> {
    let both = |exercise| [(exercise, Variant::Skeleton), (exercise, Variant::Solution)];
    std::iter::once((&EXAMPLE, Variant::Skeleton)).chain(EXERCISES.iter().flat_map(both))
}

/// The names of the scenarios with comments in a language, each with its title.
pub(crate) fn names(lang: Lang) -> impl Iterator<Item = (String, &'static str)> {
    variants().map(move |(exercise, variant)| (exercise.name(variant, lang), exercise.title.get(lang)))
}

/// The scenario of this name.
pub(super) fn read(name: &str) -> Option<Scenario> {
    variants().find_map(|(exercise, variant)| {
        let lang = Lang::ALL.iter().find(|lang| exercise.name(variant, **lang) == name)?;
        Some(exercise.scenario(variant, *lang))
    })
}

/// The same, from scenarios that are kept in memory.
pub(super) fn find(name: &str) -> Option<&'static Scenario> {
    static ALL: std::sync::OnceLock<Vec<Scenario>> = std::sync::OnceLock::new();
    let all = || Lang::ALL.iter().flat_map(|lang| names(*lang));
    let place = all().position(|(known, _)| known == name)?;
    ALL.get_or_init(|| all().filter_map(|(name, _)| read(&name)).collect()).get(place)
}
