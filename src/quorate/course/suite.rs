//! The scenarios with which a script is tested.

use super::{EXERCISES, named_in};
use crate::model::{Lang, Quote, Spec};
use crate::scenario::exercises::scripted;
use crate::scenario::{Scenario, What, Words, words};
use serde::Deserialize;
use serde_json::{Map, Value, json};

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
/// The most timers of a node that one timeout of a suite runs out.
const TIMERS_MAX: usize = 24;

type Fields = Map<String, Value>;

/// A suite as its file has it. Its scenarios are documents without a script, in which a `timeout` names no timer.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    checks: Vec<Fields>,
    #[serde(default)]
    directed: Vec<Fields>,
    around: Vec<Fields>,
    schedules: u32,
}

#[derive(Default)]
pub(super) struct Suite {
    pub checks: Vec<Requirement>,
    /// The first schedules of the search: interleavings that random ones rarely meet. Their timers run out only by hand.
    pub directed: Vec<Scenario>,
    /// The scenarios around which the search draws its other schedules, in turn.
    pub around: Vec<Scenario>,
    /// The number of schedules that are drawn.
    pub schedules: u32,
    pub is_exercise: bool,
}

/// A scenario whose claims must hold. Its title says what it requires, and its text what is wrong if a claim is false.
#[derive(Clone)]
pub(super) struct Requirement {
    pub scenario: Scenario,
    /// Whether it is judged by the leaders at its end instead. Claims count changes of role, so they can only come close
    /// to that, for the document of a failure.
    pub ends_with_one_leader: bool,
}

impl From<Scenario> for Requirement {
    fn from(scenario: Scenario) -> Self {
        Self { scenario, ends_with_one_leader: false }
    }
}

impl Suite {
    /// The suite for a scenario's script, or the reason why it has none.
    pub fn of(scenario: &Scenario) -> Result<Self, Words> {
        let source = scenario.script().unwrap_or_default();
        let Some(name) = named_in(source) else { return Ok(Self::free(scenario)) };
        let (_, text) =
            SUITES.iter().find(|(id, _)| id.eq_ignore_ascii_case(name)).ok_or_else(|| unknown(name))?;
        let Written { checks, directed, around, schedules } =
            serde_json::from_str(text).expect("a suite is valid JSON");
        let read = |mut fields: Fields| {
            name_timers(&mut fields, scenario.spec());
            scripted(fields, source).map_err(|refusal| Words::each(|lang| refusal.sentence(lang)))
        };
        let check = |mut fields: Fields| {
            let ends_with_one_leader = fields.remove("ends_with_one_leader").is_some_and(|flag| flag == true);
            read(fields).map(|scenario| Requirement { scenario, ends_with_one_leader })
        };
        let by_hand = |mut fields: Fields| {
            fields.insert("timers".into(), "by-hand".into());
            fields.entry("network").or_insert_with(|| json!({ "delay": 10 }));
            fields.entry("clients").or_insert_with(|| json!([]));
            read(fields)
        };
        Ok(Self {
            checks: checks.into_iter().map(check).collect::<Result<_, _>>()?,
            directed: directed.into_iter().map(by_hand).collect::<Result<_, _>>()?,
            around: around.into_iter().map(read).collect::<Result<_, _>>()?,
            schedules,
            is_exercise: true,
        })
    }

    /// The scenario itself, and a search around it.
    fn free(scenario: &Scenario) -> Self {
        let mut own =
            Scenario { title: words!("Nothing goes wrong in this scenario"), ..scenario.alone().untold() };
        // An earlier failure claims its violation, which mended code does not have.
        own.claims.retain(|claim| !matches!(claim.what, What::Violated(_)));
        Self {
            checks: vec![own.clone().into()],
            around: vec![own],
            schedules: SCHEDULES_FREE,
            ..Self::default()
        }
    }
}

/// Replaces each `timeout` by one for every timer of the script. Only those that are running have an effect, so a follower
/// stands and a leader sends its heartbeat, whatever their timers are called.
fn name_timers(fields: &mut Fields, spec: &Spec) {
    let Some(Value::Array(hands)) = fields.get_mut("by_hand") else { return };
    for mut hand in std::mem::take(hands) {
        if hand.get("timeout").is_none() {
            hands.push(hand);
            continue;
        }
        for timer in spec.timers.iter().take(TIMERS_MAX) {
            hand["timer"] = timer.name.into();
            hands.push(hand.clone());
        }
    }
}

fn unknown(name: &str) -> Words {
    let ids: Vec<&str> = EXERCISES.iter().map(|exercise| exercise.id).collect();
    let (name, names) = (Quote::one_line(name, 40), Words::each(|lang: Lang| ids.join(lang.marks().list)));
    words!("The line “// exercise:” should name one of {names}, not “{name}”.", names, name)
}
