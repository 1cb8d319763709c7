//! Test suites, which define the scenarios used to test a script.

use super::phases::{Fields, Phase, Phases};
use super::{EXERCISES, named_in};
use crate::model::{Lang, NodeSet, Quote, Spec, Time};
use crate::scenario::exercises::scripted;
use crate::scenario::{FAULTS_MAX, INTERVENTIONS_MAX, Scenario, What, Words, words};
use crate::sim::{FaultSpec, FaultType, Intervention};
use serde::Deserialize;
use serde_json::{Value, json};

/// The ID of each exercise and the JSON of its test suite.
const SUITES: [(&str, &str); 5] = [
    ("register", include_str!("suites/register.json")),
    ("weighted-vote", include_str!("suites/weighted-vote.json")),
    ("election", include_str!("suites/election.json")),
    ("log", include_str!("suites/log.json")),
    ("reads", include_str!("suites/reads.json")),
];
/// The number of random fault schedules with which to test a script that belongs to no exercise.
const SCHEDULES_FREE: u32 = 300;
/// The maximum number of a node's timers that one `timeout` action in a suite fires.
const TIMERS_MAX: usize = 24;
/// How far a node's clock jumps ahead before a test fires its timer manually. This exceeds any deadline that an
/// exercise allows.
const JUMP_MS: i32 = 2_000;

/// The JSON format of a test suite.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Written {
    /// The ID of an earlier exercise whose solution is part of this exercise's starter code. Its handwritten fault
    /// schedules and inherited checks also apply.
    builds_on: Option<String>,
    checks: Vec<Schedule>,
    #[serde(default)]
    directed: Vec<Schedule>,
    around: Vec<Fields>,
    schedules: u32,
}

/// The JSON format of one test case in a suite, which is either a named check or a handwritten fault schedule.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
struct Schedule {
    inherited: bool,
    /// Whether a check needs its manual timeouts to take effect, even in a script that reads the clock.
    forces_timeouts: bool,
    ends_with: Option<Ending>,
    phases: Vec<Phase>,
    /// The numbers of client writes to let pile up. The test case is run once with each number as its clients' `limit`.
    backlogs: Vec<u32>,
    /// A scenario document without a script. Its `timeout` actions do not name a timer.
    #[serde(flatten)]
    fields: Fields,
}

/// A requirement on the end of a run that no fixed claim can express.
#[derive(Clone, Copy, PartialEq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub(super) enum Ending {
    /// Exactly one node is the leader. The claims, which are saved in a failing scenario, only approximate this.
    OneLeader,
    /// Every node has committed all entries that were committed by the last reply, including any no-op entries.
    AllCommitted,
}

impl Written {
    fn named(name: &str) -> Option<Self> {
        let (_, text) = SUITES.iter().find(|(id, _)| id.eq_ignore_ascii_case(name))?;
        let mut suite: Self = serde_json::from_str(text).expect("a suite is valid JSON");
        if let Some(earlier) = suite.builds_on.as_deref().and_then(Self::named) {
            suite.checks.extend(earlier.checks.into_iter().filter(|check| check.inherited));
            suite.directed.extend(earlier.directed);
        }
        Some(suite)
    }
}

#[derive(Default)]
pub(super) struct Suite {
    pub checks: Vec<Requirement>,
    /// Handwritten schedules, which the search tries first. They cover interleavings that random schedules rarely hit.
    pub directed: Vec<Requirement>,
    /// The base scenarios from which the search generates random schedules, in rotation.
    pub around: Vec<Scenario>,
    /// The number of random schedules to generate.
    pub schedules: u32,
    pub is_exercise: bool,
    /// Whether the script may ignore a timer that fires early. If so, schedules are also run [`with_clock_jumps`].
    pub reads_clock: bool,
}

/// A scenario whose claims must hold. Its title states the requirement, and its text explains what is wrong if a
/// claim fails.
#[derive(Clone)]
pub(super) struct Requirement {
    pub scenario: Scenario,
    pub ends_with: Option<Ending>,
    /// The phased schedule from which `scenario` is built, one phase at a time.
    pub phases: Option<Phases>,
    /// The number of client writes that pile up in this test case, which overrides each client's request limit.
    pub backlog: Option<u32>,
    has_jumps: bool,
}

impl From<Scenario> for Requirement {
    fn from(scenario: Scenario) -> Self {
        Self { scenario, ends_with: None, phases: None, backlog: None, has_jumps: false }
    }
}

impl Requirement {
    /// Regenerates the test scenario from the current state of its phased fault schedule, keeping the title and seed.
    pub fn rebuild(&mut self) {
        let Some(phases) = &self.phases else { return };
        let mut next = read(phases.document(), &self.scenario).expect("a suite has valid phases");
        (next.title, next.seed) = (self.scenario.title.clone(), self.scenario.seed);
        next.clients.iter_mut().for_each(|client| client.limit = self.backlog.or(client.limit));
        self.scenario = if self.has_jumps { with_jumps(next) } else { next };
    }
}

impl Suite {
    /// Returns the test suite for a scenario's script, or an error that explains why there is none.
    pub fn of(scenario: &Scenario) -> Result<Self, Words> {
        let source = scenario.script().unwrap_or_default();
        let Some(name) = named_in(source) else { return Ok(Self::free(scenario)) };
        let Written { checks, directed, around, schedules, .. } =
            Written::named(name).ok_or_else(|| unknown(name))?;
        let requirement = |Schedule { fields, phases, ends_with, forces_timeouts, .. }| {
            let phases = Phases::new(fields, phases);
            let (scenario, has_jumps) =
                (read(phases.document(), scenario)?, forces_timeouts && reads_clock(source));
            let plain = Requirement::from(if has_jumps { with_jumps(scenario) } else { scenario });
            Ok::<_, Words>(Requirement { ends_with, phases: Some(phases), has_jumps, ..plain })
        };
        let mut suite = Self {
            checks: checks.into_iter().map(requirement).collect::<Result<_, _>>()?,
            directed: Vec::new(),
            around: around.into_iter().map(|fields| read(fields, scenario)).collect::<Result<_, _>>()?,
            schedules,
            is_exercise: true,
            reads_clock: reads_clock(source),
        };
        for mut schedule in directed {
            schedule.fields.entry("timers").or_insert_with(|| json!("by-hand"));
            schedule.fields.entry("network").or_insert_with(|| json!({ "delay": 10 }));
            schedule.fields.entry("clients").or_insert_with(|| json!([]));
            let (backlogs, plain) = (schedule.backlogs.clone(), requirement(schedule)?);
            if backlogs.is_empty() {
                suite.directed.push(plain.clone());
            }
            let sized = |size| Requirement { backlog: Some(size), ..plain.clone() };
            suite.directed.extend(backlogs.into_iter().map(sized));
            if suite.reads_clock && plain.scenario.timers_by_hand {
                let scenario = with_jumps(plain.scenario);
                suite.directed.push(Requirement { scenario, has_jumps: true, ..plain });
            }
        }
        // Costly runs come last, so that an earlier violation can cut them short.
        suite.directed.sort_by_key(|schedule| schedule.backlog);
        Ok(suite)
    }

    /// Returns the suite for a script that names no exercise. It checks the scenario itself and random schedules
    /// based on it.
    fn free(scenario: &Scenario) -> Self {
        let mut own = Scenario { title: words!("The current scenario passes"), ..scenario.alone().untold() };
        // A scenario saved from an earlier failure claims a violation, which fixed code no longer causes.
        own.claims.retain(|claim| !matches!(claim.what, What::Violated(_)));
        Self {
            checks: vec![own.clone().into()],
            around: vec![own],
            schedules: SCHEDULES_FREE,
            ..Self::default()
        }
    }
}

/// Parses a scenario document from a suite and gives it the script of `tested`.
fn read(mut fields: Fields, tested: &Scenario) -> Result<Scenario, Words> {
    name_timers(&mut fields, tested.spec());
    scripted(fields, tested.script().unwrap_or_default())
        .map_err(|refusal| Words::each(|lang| refusal.sentence(lang)))
}

/// Expands each `timeout` action into one action per timer of the script. Only running timers fire, so a follower
/// starts an election and a leader sends a heartbeat, whatever their timers are called.
fn name_timers(fields: &mut Fields, spec: &Spec) {
    let Some(Value::Array(hands)) = fields.get_mut("by_hand") else { return };
    let single = std::mem::take(hands);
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

/// Returns whether the word `now` appears in the code outside line comments.
fn reads_clock(source: &str) -> bool {
    let code = source.lines().map(|line| line.split("//").next().unwrap_or_default());
    code.flat_map(|line| line.split(|c: char| !c.is_alphanumeric())).any(|word| word == "now")
}

/// Makes a node's clock jump ahead just before each of its manual timeouts.
pub(super) fn with_jumps(mut scenario: Scenario) -> Scenario {
    let mut jumps = Vec::new();
    for hand in &scenario.interventions {
        if let Intervention::Timeout { node, at, .. } = *hand {
            let kind = FaultType::Jump { nodes: NodeSet::only(node), by_ms: JUMP_MS };
            jumps.push(FaultSpec::new(kind, Time(at.0.saturating_sub(500)), None));
        }
    }
    jumps.dedup();
    jumps.truncate(FAULTS_MAX.saturating_sub(scenario.faults.len()));
    scenario.edit_faults(|faults| faults.extend(jumps));
    scenario
}

fn unknown(name: &str) -> Words {
    let ids: Vec<&str> = EXERCISES.iter().map(|exercise| exercise.id).collect();
    let (name, names) = (Quote::one_line(name, 40), Words::each(|lang: Lang| ids.join(lang.marks().list)));
    words!("The “// exercise:” line must specify one of {names}, not “{name}”.", names, name)
}
