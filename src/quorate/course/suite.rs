//! The scenarios with which a script is tested.

use super::{EXERCISES, named_in};
use crate::model::{Lang, Quote};
use crate::scenario::exercises::scripted;
use crate::scenario::{Scenario, What, Words, words};
use serde::Deserialize;
use serde_json::{Map, Value};

/// The suite of each exercise.
const SUITES: [(&str, &str); 5] = [
    ("register", include_str!("suites/register.json")),
    ("weighted-vote", include_str!("suites/weighted-vote.json")),
    ("election", include_str!("suites/election.json")),
    ("log", include_str!("suites/log.json")),
    ("reads", include_str!("suites/reads.json")),
];
/// The number of schedules for a script that belongs to no exercise.
const SCHEDULES_FREE: u32 = 300;

#[derive(Deserialize)]
pub(super) struct Suite<S = Scenario> {
    /// The scenarios whose claims must hold. Their titles say what they require, and their texts what is wrong
    /// if a claim is false.
    pub checks: Vec<S>,
    /// The scenarios around which the search draws its schedules, in turn.
    pub around: Vec<S>,
    pub schedules: u32,
    #[serde(skip)]
    pub is_exercise: bool,
}

impl Suite {
    /// The suite for a scenario's script, or the reason why it has none.
    pub fn of(scenario: &Scenario) -> Result<Self, Words> {
        let source = scenario.script().unwrap_or_default();
        let Some(name) = named_in(source) else { return Ok(Self::free(scenario)) };
        let (_, text) =
            SUITES.iter().find(|(id, _)| id.eq_ignore_ascii_case(name)).ok_or_else(|| unknown(name))?;
        let Suite { checks, around, schedules, .. } =
            serde_json::from_str(text).expect("a suite is valid JSON");
        let read = |list: Vec<Map<String, Value>>| {
            let read: Result<_, _> = list.into_iter().map(|fields| scripted(fields, source)).collect();
            read.map_err(|refusal| Words::each(|lang| refusal.sentence(lang)))
        };
        Ok(Self { checks: read(checks)?, around: read(around)?, schedules, is_exercise: true })
    }

    /// The scenario itself, and a search around it.
    fn free(scenario: &Scenario) -> Self {
        let mut own =
            Scenario { title: words!("Nothing goes wrong in this scenario"), ..scenario.alone().untold() };
        // An earlier failure claims its violation, which mended code does not have.
        own.claims.retain(|claim| !matches!(claim.what, What::Violated(_)));
        Self { checks: vec![own.clone()], around: vec![own], schedules: SCHEDULES_FREE, is_exercise: false }
    }
}

fn unknown(name: &str) -> Words {
    let ids: Vec<&str> = EXERCISES.iter().map(|exercise| exercise.id).collect();
    let (name, names) = (Quote::one_line(name, 40), Words::each(|lang: Lang| ids.join(lang.marks().list)));
    words!("The line “// exercise:” should name one of {names}, not “{name}”.", names, name)
}
