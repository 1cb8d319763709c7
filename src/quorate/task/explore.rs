//! The background task that model-checks a specification, or a protocol within bounds, by exploring all reachable
//! states.

use super::{TaskReport, TimeSlicedComputation};
use crate::explore::{
    self, Bounds, Constants, Expect, ExplorationStatus, ExploreError, ExploredStep, Explorer, Limits, System,
};
use crate::model::Text;
use crate::scenario::{LocalizedText, Scenario, from_json, to_json};
use crate::search::{self, Unexplored};
use crate::verdict::Judgement;
use serde::{Deserialize, Serialize};

/// A request to explore a state space.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExploreRequest {
    /// The system to explore.
    pub what: ExploreTarget,
    /// Whether states that only differ by a permutation of nodes count as one.
    pub symmetry: bool,
    /// Whether to continue after a violation.
    pub go_on: bool,
    /// The memory limit in MB.
    pub memory_mb: u32,
}

/// A system to explore.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExploreTarget {
    /// One of the model checker's built-in specifications.
    Model {
        /// The name of the specification.
        model: String,
        /// The specification's constants, in command-line syntax.
        constants: String,
        /// The specification's quorum systems as explicit sets, in command-line syntax.
        quorums: Vec<String>,
    },
    /// The protocol of a scenario with its weights, thresholds and settings, within bounds.
    Scenario {
        /// The scenario as a JSON document.
        document: String,
        /// The limits on client requests, timeouts, crashes and so on, in the order of [`BOUNDS`].
        bounds: [u8; 7],
    },
}

/// The name of each exploration bound, with the maximum value that the playground offers.
pub const BOUNDS: [(Text, u8); 7] = [
    (text!("client requests"), 6),
    (text!("follow-up reads"), 6),
    (text!("timeouts"), 12),
    (text!("lost messages"), 12),
    (text!("duplicated messages"), 12),
    (text!("crashes"), 12),
    (text!("messages in flight"), 64),
];

/// Returns the default bounds, in the order of [`BOUNDS`].
#[must_use]
pub fn default_bounds() -> [u8; 7] {
    let Bounds { losses, duplicates, crashes, timeouts, requests, reads, in_flight } = Bounds::default();
    [requests, reads, timeouts, losses, duplicates, crashes, in_flight]
}

fn bounds_from_array(numbers: [u8; 7]) -> Bounds {
    let [requests, reads, timeouts, losses, duplicates, crashes, in_flight] = numbers;
    Bounds { losses, duplicates, crashes, timeouts, requests, reads, in_flight }
}

/// Whether an exploration is still running, or why it ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ExploreStatus {
    /// There are states left to visit.
    Going,
    /// Every state was visited.
    Complete,
    /// Every state within the bounds was visited, and successors beyond them were left out.
    Bounded,
    /// The exploration stopped at a violation.
    Violated,
    /// The exploration stopped at the memory limit.
    OutOfMemory,
}

/// The progress and the results of an exploration.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExploreReport {
    /// Whether the exploration is still running, or why it ended.
    pub reached: ExploreStatus,
    /// The judgement so far.
    pub judgement: Judgement,
    /// A sentence that explains the status.
    pub sentence: LocalizedText,
    /// The number of distinct states found.
    pub distinct: u64,
    /// The number of states generated, including duplicates.
    pub generated: u64,
    /// The depth of the search, which is the number of states on the longest of all shortest paths.
    pub depth: u32,
    /// Number of states that were found but not yet visited.
    pub waiting: u64,
    /// The number of successor states that were skipped because they exceed an exploration bound, such as the
    /// number of messages in flight.
    pub outside: u64,
    /// Memory in use, in bytes.
    pub bytes: u64,
    /// Memory limit, in bytes.
    pub bytes_max: u64,
    /// The properties that are checked, with their status.
    pub properties: Vec<ExploredProperty>,
    /// A shortest path to a violation; empty if there is none.
    pub path: Vec<CounterexampleStep>,
    /// The path to the violation as a scenario document, or `None` if the playground cannot replay it.
    pub document: Option<String>,
    /// The reason why the playground cannot replay the counterexample, if it cannot.
    pub note: Option<LocalizedText>,
}

/// A property that the exploration checks, with its result so far.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct ExploredProperty {
    /// The name of the property.
    pub name: LocalizedText,
    /// The property as a sentence.
    pub statement: LocalizedText,
    /// Whether the property only has to hold in at least one state, rather than in all states.
    pub sometimes: bool,
    /// Whether a state that violates the property was found. If `sometimes` is set, whether a state that satisfies
    /// it was found.
    pub seen: bool,
}

/// One step on the path to a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CounterexampleStep {
    /// A description of the state transition in this step of the counterexample. It is empty for the initial state.
    pub action: LocalizedText,
    /// The state after the action.
    pub state: LocalizedText,
}

/// The number of successor states computed in each time slice.
const SUCCESSORS_PER_SLICE: u64 = 20_000;

/// An exploration in progress.
struct ExploreTask {
    explorer: Explorer,
    /// The scenario whose protocol is explored; `None` for a specification.
    scenario: Option<Scenario>,
    unexplored: Unexplored,
    memory_bytes_max: u64,
    counterexample: Vec<CounterexampleStep>,
    /// The counterexample as a scenario document, or the reason why it cannot be converted.
    counterexample_json: Option<Result<String, LocalizedText>>,
}

/// Creates the task that explores the state space.
///
/// # Errors
/// Fails if the specification is unknown, its constants are invalid, or the document is not a valid scenario.
pub(super) fn start_task(request: &ExploreRequest) -> Result<Box<dyn TimeSlicedComputation>, LocalizedText> {
    let memory = usize::try_from(u64::from(request.memory_mb) << 20).unwrap_or(usize::MAX);
    let limits = Limits { memory, symmetry: request.symmetry, go_on: request.go_on };
    let (explorer, unexplored, scenario) = match &request.what {
        ExploreTarget::Model { model, constants, quorums } => {
            let explorer = build_specification(model, constants, quorums)
                .and_then(|system| Explorer::begin(system, limits))
                .map_err(|why| LocalizedText::each(|lang| why.sentence(lang)))?;
            (explorer, Unexplored::default(), None)
        }
        ExploreTarget::Scenario { document, bounds } => {
            let scenario = from_json(document)?;
            let bounds = bounds_from_array(*bounds);
            (search::explorer(&scenario, bounds, limits), Unexplored::of(&scenario, bounds), Some(scenario))
        }
    };
    let (counterexample, counterexample_json) = (Vec::new(), None);
    Ok(Box::new(ExploreTask {
        explorer,
        scenario,
        unexplored,
        memory_bytes_max: memory as u64,
        counterexample,
        counterexample_json,
    }))
}

fn build_specification(
    name: &str,
    constants: &str,
    quorums: &[String],
) -> Result<Box<dyn System>, ExploreError> {
    let model = explore::model(name).ok_or_else(|| ExploreError::Model { name: name.into() })?;
    let quorums: Vec<&str> = quorums.iter().map(String::as_str).collect();
    model.build(&Constants::read(model, constants, &quorums)?)
}

impl ExploreTask {
    /// Describes each step of the shortest path to a violation.
    fn describe_counterexample(&mut self) -> Vec<CounterexampleStep> {
        let Some(found) = self.explorer.violation() else { return Vec::new() };
        let path = self.explorer.path(found.state);
        let line = |step: &ExploredStep| CounterexampleStep {
            action: step.action.map_or_else(LocalizedText::default, |action| {
                LocalizedText::each(|lang| self.explorer.action(action, lang))
            }),
            state: LocalizedText::each(|lang| self.explorer.show(&step.state, lang)),
        };
        path.iter().map(line).collect()
    }

    /// Converts the shortest path to a violation into a scenario document.
    fn export_counterexample(&mut self) -> Option<Result<String, LocalizedText>> {
        let made = search::shortest_counterexample(&mut self.explorer, self.scenario.as_ref()?)?;
        Some(match made {
            Ok(scenario) => Ok(to_json(&scenario)),
            Err(error) => Err(LocalizedText::each(|lang| error.sentence(lang))),
        })
    }
}

impl TimeSlicedComputation for ExploreTask {
    fn advance(&mut self) -> bool {
        let progress = self.explorer.advance(SUCCESSORS_PER_SLICE);
        if self.counterexample.is_empty() && self.explorer.violation().is_some() {
            self.counterexample = self.describe_counterexample();
            self.counterexample_json = self.export_counterexample();
        }
        progress == ExplorationStatus::Running
    }

    fn report(&self) -> TaskReport {
        let (explorer, counts) = (&self.explorer, self.explorer.counts());
        let seen = |index| explorer.found().iter().any(|found| found.property == index);
        let properties = explorer.properties().iter().enumerate().map(|(index, property)| ExploredProperty {
            name: property.word.name.into(),
            statement: property.word.statement.into(),
            sometimes: property.expect == Expect::Sometimes,
            seen: seen(index),
        });
        let reached = match explorer.progress() {
            ExplorationStatus::Running => ExploreStatus::Going,
            ExplorationStatus::Complete if self.unexplored.is_exhausted(explorer) => ExploreStatus::Complete,
            ExplorationStatus::Complete | ExplorationStatus::Bounded => ExploreStatus::Bounded,
            ExplorationStatus::Violated => ExploreStatus::Violated,
            ExplorationStatus::OutOfMemory => ExploreStatus::OutOfMemory,
        };
        TaskReport::Explore(ExploreReport {
            reached,
            judgement: self.unexplored.judge(explorer),
            sentence: LocalizedText::each(|lang| self.unexplored.describe(explorer, lang)),
            distinct: counts.distinct,
            generated: counts.generated,
            depth: counts.depth,
            waiting: counts.waiting,
            outside: counts.outside,
            bytes: explorer.bytes() as u64,
            bytes_max: self.memory_bytes_max,
            properties: properties.collect(),
            path: self.counterexample.clone(),
            document: self.counterexample_json.as_ref().and_then(|made| made.as_ref().ok().cloned()),
            note: self.counterexample_json.as_ref().and_then(|made| made.as_ref().err().cloned()),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario;
    use crate::task::{Task, TaskRequest, TaskUpdate, crossed};

    fn run(what: ExploreTarget, memory_mb: u32) -> TaskReport {
        let request = ExploreRequest { what, symmetry: false, go_on: false, memory_mb };
        let mut task = Task::new(&TaskRequest::Explore(request));
        while task.advance() {}
        let said = TaskUpdate { report: task.report(), goes_on: false, ms: 1 };
        assert_eq!(crossed(&said), said, "reports cross as values");
        said.report
    }

    fn model(model: &str, constants: &str, quorums: &[&str]) -> ExploreTarget {
        let quorums = quorums.iter().map(|text| (*text).to_owned()).collect();
        ExploreTarget::Model { model: model.into(), constants: constants.into(), quorums }
    }

    #[test]
    fn a_specification_is_counted_to_its_end() {
        let TaskReport::Explore(report) = run(model("two-phase", "rms=3", &[]), 64) else {
            panic!("a result")
        };
        assert_eq!((report.reached, report.distinct, report.depth), (ExploreStatus::Complete, 288, 11));
        assert_eq!((report.judgement, report.waiting, report.path.len()), (Judgement::Passed, 0, 0));
    }

    #[test]
    fn quorums_that_do_not_meet_give_a_path_in_words() {
        let what = model("fpaxos", "acceptors=2,ballots=3", &["q1={{a1},{a2}}", "q2={{a1,a2}}"]);
        let TaskReport::Explore(safe) = run(what, 64) else { panic!("a result") };
        assert_eq!(safe.reached, ExploreStatus::Complete, "each of the first meets the second");
        let what = model("fpaxos", "acceptors=2,ballots=3", &["q1={{a1},{a2}}", "q2={{a1},{a2}}"]);
        let TaskReport::Explore(report) = run(what, 64) else { panic!("a result") };
        assert_eq!(report.reached, ExploreStatus::Violated);
        assert!(report.judgement == Judgement::Failed && report.document.is_none());
        assert!(report.path.len() > 2 && report.path[0].action.en.is_empty());
        assert!(report.path[1..].iter().all(|line| !line.action.zh.is_empty() && !line.state.en.is_empty()));
    }

    #[test]
    fn memory_that_is_used_up_ends_it_in_a_sentence() {
        let what = model("paxos-commit", "", &[]);
        let TaskReport::Explore(report) = run(what, 1) else { panic!("a result") };
        assert_eq!(report.reached, ExploreStatus::OutOfMemory);
        assert!(report.bytes <= report.bytes_max && report.distinct > 1_000);
        assert!(report.sentence.en.contains("memory limit"));
    }

    #[test]
    fn a_violation_of_a_protocol_opens_in_the_player() {
        let unsafe_one = scenario::find("paxos/unsafe-thresholds").expect("a scenario");
        let mut small = Scenario::plain(unsafe_one.entry, 3);
        small.thresholds = vec![2, 1];
        let document = to_json(&small);
        let what = ExploreTarget::Scenario { document, bounds: default_bounds() };
        let TaskReport::Explore(report) = run(what, 256) else { panic!("a result") };
        assert_eq!((report.reached, &report.note), (ExploreStatus::Violated, &None));
        let scenario = from_json(&report.document.expect("a document")).expect("a scenario");
        assert!(scenario::replay(&scenario).iter().all(|kept| kept.ok) && !scenario.claims.is_empty());
    }

    #[test]
    fn what_bounds_leave_out_is_told() {
        let plain = Scenario::plain(crate::catalogue::find("raft").expect("a protocol"), 3);
        // A candidate asks two other nodes, but only one message may be in flight.
        let what = ExploreTarget::Scenario { document: to_json(&plain), bounds: [0, 0, 1, 0, 0, 0, 1] };
        let TaskReport::Explore(report) = run(what, 64) else { panic!("a result") };
        assert_eq!((report.reached, report.distinct, report.outside), (ExploreStatus::Bounded, 1, 3));
        assert!(report.sentence.en.contains("the bounds (3 in total)"), "{}", report.sentence.en);
        assert!(report.sentence.zh.contains("3 个"), "{}", report.sentence.zh);
    }

    #[test]
    fn what_is_not_known_is_refused() {
        let TaskReport::Refused(why) = run(model("two-phase", "rms=many", &[]), 1) else {
            panic!("a refusal")
        };
        assert!(why.en.contains("rms") && why.zh.contains("rms"));
        let TaskReport::Refused(why) = run(model("nothing", "", &[]), 1) else { panic!("a refusal") };
        assert!(why.en.contains("nothing"));
    }
}
