//! The scenarios with which a script is tested.

use super::{EXERCISES, named_in};
use crate::model::{Lang, Quote, Spec, Time};
use crate::scenario::exercises::scripted;
use crate::scenario::{INTERVENTIONS_MAX, Scenario, What, Words, words};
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
/// How far a clock jumps before a timeout, in ms: beyond any deadline that an exercise allows.
const JUMP_MS: u64 = 2_000;

type Fields = Map<String, Value>;

/// A suite as its file has it. Its scenarios are documents without a script, in which a `timeout` names no timer,
/// and may come so many `times`, `every` so many ms.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    /// The exercise whose directed schedules apply too, as its solution is given code in this one.
    builds_on: Option<String>,
    checks: Vec<Fields>,
    #[serde(default)]
    directed: Vec<Fields>,
    around: Vec<Fields>,
    schedules: u32,
}

impl Written {
    fn named(name: &str) -> Option<Self> {
        let (_, text) = SUITES.iter().find(|(id, _)| id.eq_ignore_ascii_case(name))?;
        let mut suite: Self = serde_json::from_str(text).expect("a suite is valid JSON");
        let earlier = suite.builds_on.as_deref().and_then(Self::named);
        suite.directed.extend(earlier.into_iter().flat_map(|earlier| earlier.directed));
        Some(suite)
    }
}

#[derive(Default)]
pub(super) struct Suite {
    pub checks: Vec<Requirement>,
    /// The first schedules of the search: interleavings that random ones rarely meet. Their timers run out only by hand.
    pub directed: Vec<Requirement>,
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
    /// If S1 commits after this time, it is run once more, with S1 cut off at that moment.
    pub cut_off_at_commit_after: Option<Time>,
}

impl From<Scenario> for Requirement {
    fn from(scenario: Scenario) -> Self {
        Self { scenario, ends_with_one_leader: false, cut_off_at_commit_after: None }
    }
}

impl Suite {
    /// The suite for a scenario's script, or the reason why it has none.
    pub fn of(scenario: &Scenario) -> Result<Self, Words> {
        let source = scenario.script().unwrap_or_default();
        let Some(name) = named_in(source) else { return Ok(Self::free(scenario)) };
        let Written { checks, mut directed, around, schedules, .. } =
            Written::named(name).ok_or_else(|| unknown(name))?;
        // A script that looks at its clock may ignore a timer that runs out early.
        if reads_clock(source) {
            directed.extend(directed.clone().into_iter().map(with_jumps));
        }
        let read = |mut fields: Fields| {
            let ends_with_one_leader = fields.remove("ends_with_one_leader").is_some_and(|flag| flag == true);
            let cut_off_at_commit_after =
                fields.remove("cut_off_at_commit_after").and_then(|ms| ms.as_u64()).map(Time::ms);
            name_timers(&mut fields, scenario.spec());
            let scenario =
                scripted(fields, source).map_err(|refusal| Words::each(|lang| refusal.sentence(lang)))?;
            Ok::<_, Words>(Requirement { scenario, ends_with_one_leader, cut_off_at_commit_after })
        };
        let by_hand = |mut fields: Fields| {
            fields.insert("timers".into(), "by-hand".into());
            fields.entry("network").or_insert_with(|| json!({ "delay": 10 }));
            fields.entry("clients").or_insert_with(|| json!([]));
            read(fields)
        };
        Ok(Self {
            checks: checks.into_iter().map(read).collect::<Result<_, _>>()?,
            directed: directed.into_iter().map(by_hand).collect::<Result<_, _>>()?,
            around: around
                .into_iter()
                .map(|fields| read(fields).map(|it| it.scenario))
                .collect::<Result<_, _>>()?,
            schedules,
            is_exercise: true,
        })
    }

    /// The scenario itself, and a search around it.
    fn free(scenario: &Scenario) -> Self {
        let mut own = Scenario { title: words!("The current scenario passes"), ..scenario.alone().untold() };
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
    let single = Vec::from_iter(hands.drain(..).flat_map(repeated));
    let timers = TIMERS_MAX.min(INTERVENTIONS_MAX / single.len().max(1));
    for mut hand in single {
        if hand.get("timeout").is_none() {
            hands.push(hand);
            continue;
        }
        for timer in spec.timers.iter().take(timers) {
            hand["timer"] = timer.name.into();
            hands.push(hand.clone());
        }
    }
}

/// Each of the times at which a hand comes.
fn repeated(mut hand: Value) -> impl Iterator<Item = Value> {
    let mut take = |name| hand.as_object_mut()?.remove(name)?.as_u64();
    let (at, every, times) =
        (take("at").unwrap_or(0), take("every").unwrap_or(0), take("times").unwrap_or(1));
    (0..times).map(move |time| {
        hand["at"] = (at + time * every).into();
        hand.clone()
    })
}

/// Whether the word `now` stands in the code, outside a comment at the end of a line.
fn reads_clock(source: &str) -> bool {
    let code = source.lines().map(|line| line.split("//").next().unwrap_or_default());
    code.flat_map(|line| line.split(|c: char| !c.is_alphanumeric())).any(|word| word == "now")
}

/// A directed schedule in which a node's clock jumps ahead before each of its timeouts.
fn with_jumps(mut fields: Fields) -> Fields {
    let hands = fields.get("by_hand").and_then(Value::as_array).cloned().unwrap_or_default();
    let jumps = hands.into_iter().flat_map(repeated).filter_map(|hand| {
        Some(json!({ "jump": { "nodes": [hand.get("timeout")?], "by": JUMP_MS }, "from": hand["at"].as_f64()? - 0.5 }))
    });
    if let Value::Array(faults) = fields.entry("faults").or_insert_with(|| json!([])) {
        faults.extend(jumps);
    }
    fields
}

fn unknown(name: &str) -> Words {
    let ids: Vec<&str> = EXERCISES.iter().map(|exercise| exercise.id).collect();
    let (name, names) = (Quote::one_line(name, 40), Words::each(|lang: Lang| ids.join(lang.marks().list)));
    words!("The “// exercise:” line must specify one of {names}, not “{name}”.", names, name)
}
