//! Converts a path found by the explorer (the model checker) into a playable scenario.
//!
//! The explorer does not model time, so each step is given 10 ms. The network delay exceeds the duration of the
//! run, so a message arrives or is lost only when a step says so. Timers are only fired manually.

use crate::catalogue;
use crate::explore::{Bounds, ExploredEvent, Explorer, Limits};
use crate::model::{Lang, PropertySpec, Setup, Span, Time, said};
use crate::scenario::{Claim, EventPattern, LocalizedText, MANUAL_ACTIONS_MAX, Scenario, TEXT_MAX, words};
use crate::sim::{
    DELAY_MAX, Delay, Fault, FaultKind, ManualAction, MessageName, MessageSelector, Network, Progress,
};
use std::collections::BTreeMap;

/// The simulated time between two model checker steps when they are replayed as a scenario.
const STEP_INTERVAL: Span = Span::ms(10);
/// The time that a request takes to reach a node, as in every scenario.
const REQUEST_LATENCY: Span = Span::ms(1);
/// Events computed per call of `advance`.
const WORK_PER_SLICE: u32 = 10_000;

/// The reason that a run cannot be turned into a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum PathReplayError {
    /// The run has more steps than a scenario allows.
    Long,
    /// A message arrives more than twice, which manual actions cannot express.
    Thrice,
    /// The property is not violated when the scenario is run, so explorer and simulator disagree.
    Holds {
        /// The name of the property.
        property: &'static str,
    },
}

impl PathReplayError {
    /// Returns the error message.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        match self {
            Self::Long => said!(lang, "The run exceeds the maximum number of steps in a scenario."),
            Self::Thrice => {
                said!(
                    lang,
                    "A message is delivered more than twice, which cannot be expressed in a scenario."
                )
            }
            Self::Holds { property } => said!(
                lang,
                "The search found a run that violates {property}, but replaying it in the simulator does \
                 not reproduce the violation. Please report this bug.",
                property
            ),
        }
    }
}

/// Creates an explorer with the scenario's protocol, weights, thresholds, settings and flaws. The explorer chooses
/// the faults itself, within `bounds`.
///
/// ```
/// use quorate::explore::{Bounds, Limits, ExplorationStatus};
/// use quorate::{scenario, search};
/// let scenario = scenario::find("vote/counts-heads").expect("in the gallery");
/// let bounds = Bounds { timeouts: 0, requests: 1, ..Bounds::USUAL };
/// let mut explorer = search::explorer(scenario, bounds, Limits::default());
/// while explorer.advance(10_000) == ExplorationStatus::Running {}
/// let found = search::shortest_counterexample(&mut explorer, scenario).expect("a violation").expect("a scenario");
/// assert_eq!(found.manual_actions.len(), 5);
/// ```
#[must_use]
pub fn explorer(scenario: &Scenario, bounds: Bounds, limits: Limits) -> Explorer {
    let (rule, topology) = (scenario.rule(), scenario.topology());
    let system =
        catalogue::bounded(scenario.entry, &Setup::new(&rule, &topology, &scenario.settings), bounds);
    Explorer::new(Box::new(system), limits)
}

/// Returns the shortest run that violates a property as a scenario, or `None` if no violation was found. The result
/// is simulated to confirm the violation. `scenario` must be the scenario from which the explorer was created.
///
/// # Errors
/// If the run cannot be expressed as a scenario, or the scenario does not violate the property.
pub fn shortest_counterexample(
    explorer: &mut Explorer,
    scenario: &Scenario,
) -> Option<Result<Scenario, PathReplayError>> {
    let found = explorer.violation()?;
    let property = explorer.properties()[found.property].word;
    let count = explorer.path(found.state).len().saturating_sub(1);
    let replay = scenario_reaching_state(explorer, found.state, scenario)?;
    Some(replay.and_then(|replay| {
        let title = words!("“{name}” is violated in {count} steps", name = property.name, count);
        let claim = Claim::once(EventPattern::Violated(Some(property)));
        confirm_violation(Scenario { title, claims: vec![claim], ..replay }, property)
            .map(Scenario::with_all_violations_claimed)
    }))
}

/// Returns a shortest run to `state` as a scenario, or `None` if the state was not reached or is not a protocol state.
///
/// # Errors
/// If the run cannot be expressed as a scenario.
pub fn scenario_reaching_state(
    explorer: &mut Explorer,
    state: u32,
    scenario: &Scenario,
) -> Option<Result<Scenario, PathReplayError>> {
    let path = explorer.path(state);
    if path.is_empty() {
        return None;
    }
    let choices = explorer.walk(&path)?;
    let describe = |lang| {
        let actions = path.iter().filter_map(|step| step.action).enumerate();
        let lines =
            actions.map(|(place, action)| format!("{}. {}", place + 1, explorer.action(action, lang)));
        let mut text = lines.collect::<Vec<_>>().join("\n");
        if text.chars().count() > TEXT_MAX {
            text = text.chars().take(TEXT_MAX - 1).chain(['…']).collect();
        }
        text
    };
    let text = LocalizedText::each(describe);
    Some(scenario_from_choices(scenario, &choices, text))
}

/// Runs the scenario and checks that the property is violated.
fn confirm_violation(replay: Scenario, property: &'static PropertySpec) -> Result<Scenario, PathReplayError> {
    let mut run = replay.run();
    while run.advance(WORK_PER_SLICE) == Progress::Running {}
    if run.violations().iter().any(|violation| violation.property.id == property.id) {
        Ok(replay)
    } else {
        Err(PathReplayError::Holds { property: property.id })
    }
}

/// The times at which a message and its duplicates arrive or are lost.
#[derive(Default)]
struct MessageDeliveries {
    duplicate_count: usize,
    arrival_times: Vec<Time>,
    loss_times: Vec<Time>,
}

impl MessageDeliveries {
    /// Returns whether the message must be duplicated. If one of two copies was lost, it counts as a single delivery.
    fn is_duplicated(&self) -> bool {
        self.duplicate_count > self.loss_times.len()
    }

    /// Returns the manual actions that reproduce these deliveries and losses.
    fn manual_actions(&self, message: MessageSelector) -> impl Iterator<Item = ManualAction> {
        let first = self.arrival_times.first().map(|at| ManualAction::Deliver { message, at: *at });
        let by = match *self.arrival_times.as_slice() {
            [] => STEP_INTERVAL,
            [_] => DELAY_MAX,
            [one, other, ..] => other - one,
        };
        let copy = self.is_duplicated().then_some(ManualAction::Duplicate { message, by });
        let lost =
            self.loss_times.get(self.duplicate_count).map(|at| ManualAction::Drop { message, at: *at });
        first.into_iter().chain(copy).chain(lost)
    }
}

/// Builds a scenario that replays the explorer's choices.
fn scenario_from_choices(
    scenario: &Scenario,
    choices: &[ExploredEvent],
    text: LocalizedText,
) -> Result<Scenario, PathReplayError> {
    let mut deliveries: BTreeMap<MessageName, MessageDeliveries> = BTreeMap::new();
    let mut actions = Vec::new();
    let mut faults: Vec<Fault> = Vec::new();
    let mut at = Time(0);
    for choice in choices {
        at = at + STEP_INTERVAL;
        match *choice {
            ExploredEvent::Deliver { message, .. } => {
                deliveries.entry(message).or_default().arrival_times.push(at)
            }
            ExploredEvent::Lose { message, .. } => deliveries.entry(message).or_default().loss_times.push(at),
            ExploredEvent::Duplicate { message, .. } => {
                deliveries.entry(message).or_default().duplicate_count += 1
            }
            ExploredEvent::Timeout { node, timer } => actions.push(ManualAction::Timeout { node, timer, at }),
            ExploredEvent::Request { node, op } => {
                actions.push(ManualAction::Propose { node, op, at: Time(at.0 - REQUEST_LATENCY.0) });
            }
            ExploredEvent::Crash { node } => {
                let kind = FaultKind::crash(node);
                faults.push(Fault::new(kind, at, None));
            }
            ExploredEvent::Restart { node } => {
                let down = faults.iter_mut().rev().find(|planned| planned.kind.node() == Some(node));
                if let Some(planned) = down {
                    planned.until = Some(at);
                }
            }
        }
    }
    if deliveries.values().any(|outcome| {
        outcome.duplicate_count > outcome.loss_times.len() + 1 || outcome.arrival_times.len() > 2
    }) {
        return Err(PathReplayError::Thrice);
    }
    for (message, outcome) in &deliveries {
        actions.extend(outcome.manual_actions((*message).into()));
    }
    let duration = Span(at.0 + 2 * STEP_INTERVAL.0);
    if actions.len() > MANUAL_ACTIONS_MAX || duration >= DELAY_MAX {
        return Err(PathReplayError::Long);
    }
    let count = choices.len();
    Ok(Scenario {
        title: words!("A run of {count} steps", count),
        text,
        duration,
        network: Network { delay: Delay::Constant(DELAY_MAX.0), ..Network::default() },
        disk: Delay::NONE,
        clocks: Vec::new(),
        logs: Vec::new(),
        state: Vec::new(),
        timers_by_hand: true,
        clients: Vec::new(),
        faults,
        manual_actions: actions,
        // The explorer does not model Byzantine nodes.
        twins: Vec::new(),
        lies: Vec::new(),
        ..if scenario.twins.is_empty() {
            scenario.without_annotations()
        } else {
            scenario.without_second_run().without_annotations()
        }
    })
}
