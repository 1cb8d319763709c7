//! Exposes the exercises of the [course](crate::course) as scenarios, named in the same style as gallery scenarios.
//!
//! `script/log` is a skeleton and `script/log-solved` its solution. With `-zh` after either, the comments are Chinese.

crate::model::translations!(crate::scenario::exercises);

mod list;
mod template;

pub(crate) use list::EXAMPLE_SCRIPT;
pub use list::EXERCISES;

use super::format::document;
use super::{InputError, Scenario};
use crate::model::{Lang, Text};
use serde_json::{Map, Value};
use template::ExerciseVariant;

/// A programming exercise with a task, starter code and a solution.
#[derive(Debug, PartialEq)]
pub struct Exercise {
    /// The ID with which a script declares its exercise, as in `// exercise: election`.
    pub id: &'static str,
    /// The exercise's title.
    pub title: Text,
    /// A short paragraph that tells the student what to implement.
    pub task: Text,
    template: &'static str,
    /// The JSON fields of the scenario that the exercise opens in.
    scenario_json: &'static str,
}

impl Exercise {
    /// Returns the scenario with the starter code, commented in `lang`. The code runs but fails the exercise's test.
    #[must_use]
    pub fn skeleton(&self, lang: Lang) -> Scenario {
        self.scenario(ExerciseVariant::Skeleton, lang)
    }

    /// Returns the scenario with the reference solution, commented in `lang`.
    #[must_use]
    pub fn solution(&self, lang: Lang) -> Scenario {
        self.scenario(ExerciseVariant::Solution, lang)
    }

    fn name(&self, variant: ExerciseVariant, lang: Lang) -> String {
        let solved = if variant == ExerciseVariant::Solution { "-solved" } else { "" };
        let name = format!("{}/{}{solved}", crate::script::ID, self.id);
        if lang == Lang::En { name } else { format!("{name}-{}", lang.code()) }
    }

    fn scenario(&self, variant: ExerciseVariant, lang: Lang) -> Scenario {
        let conditions = serde_json::from_str(self.scenario_json).expect("an exercise has a JSON object");
        let source = template::render_source(self.template, variant, lang);
        let scenario = scenario_with_script(conditions, &source).expect("an exercise is a valid scenario");
        Scenario {
            id: self.name(variant, lang),
            title: self.title.into(),
            text: self.task.into(),
            ..scenario
        }
    }
}

/// Returns the exercise that a script declares in a line such as `// exercise: election`.
#[must_use]
pub fn exercise_of(source: &str) -> Option<&'static Exercise> {
    let id = declared_exercise_id(source)?;
    EXERCISES.iter().find(|exercise| exercise.id.eq_ignore_ascii_case(id))
}

/// Returns the ID in a script's `// exercise:` line, without checking that the exercise exists.
pub(crate) fn declared_exercise_id(source: &str) -> Option<&str> {
    let mut comments = source.lines().filter_map(|line| line.trim_start().strip_prefix("//"));
    comments.find_map(|comment| {
        let (key, name) = comment.split_once(':')?;
        key.trim().eq_ignore_ascii_case("exercise").then(|| name.trim())
    })
}

/// Builds a scenario from JSON fields and a script's source code.
pub(crate) fn scenario_with_script(
    mut fields: Map<String, Value>,
    source: &str,
) -> Result<Scenario, InputError> {
    fields.insert("version".into(), 1.into());
    fields.insert("protocol".into(), crate::script::ID.into());
    fields.insert("script".into(), source.into());
    document::read(&Value::Object(fields))
}

fn variants() -> impl Iterator<Item = (&'static Exercise, ExerciseVariant)> {
    let both = |exercise| [(exercise, ExerciseVariant::Skeleton), (exercise, ExerciseVariant::Solution)];
    std::iter::once((&EXAMPLE_SCRIPT, ExerciseVariant::Skeleton)).chain(EXERCISES.iter().flat_map(both))
}

/// Returns the name and title of each exercise scenario in `lang`.
pub(crate) fn names_and_titles(lang: Lang) -> impl Iterator<Item = (String, &'static str)> {
    variants().map(move |(exercise, variant)| (exercise.name(variant, lang), exercise.title.get(lang)))
}

/// Builds the exercise scenario with this name.
pub(super) fn build_by_name(name: &str) -> Option<Scenario> {
    variants().find_map(|(exercise, variant)| {
        let lang = Lang::ALL.iter().find(|lang| exercise.name(variant, **lang) == name)?;
        Some(exercise.scenario(variant, *lang))
    })
}

/// Returns the exercise scenario with this name from a cache.
pub(super) fn find(name: &str) -> Option<&'static Scenario> {
    static ALL: std::sync::OnceLock<Vec<Scenario>> = std::sync::OnceLock::new();
    let all = || Lang::ALL.iter().flat_map(|lang| names_and_titles(*lang));
    let place = all().position(|(known, _)| known == name)?;
    ALL.get_or_init(|| all().filter_map(|(name, _)| build_by_name(&name)).collect()).get(place)
}
