//! Generates the simplified scenarios (candidates) that the shrinker tries.

use super::change;
use super::shrink::calls;
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::{ClientPlan, Clock, Cluster, Delay, Pace, Shutdown};

/// The ways to simplify a scenario, ordered so that those that remove the most come first. They are repeated until
/// none succeeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Step {
    /// Removes faults and manual actions: first all of them, then halves, quarters and so on, down to single events.
    Fewer,
    /// Replaces a special form of a fault, such as a power cut, with the plain fault. This is accepted even if it
    /// adds notable events, so that only necessary special forms remain.
    Plainer,
    /// Removes one or all of message loss, duplication, disk latency, clock errors and varying delays.
    Calmer,
    /// Removes a client, or some of its requests.
    Clients,
    Nodes,
    /// Extends a fault to the end of the run, or until the end of a later one of its kind.
    Windows,
    /// Shortens the time between two events.
    Sooner,
    /// Replaces the scenario's random seed with a smaller number.
    Seed,
    /// Removes two faults or manual actions at once.
    Pairs,
    /// Moves a node to the other side of a partition, if that leaves fewer notable events.
    Shape,
    /// Moves an event slightly in time, if that leaves fewer notable events.
    Nudge,
    /// Rounds times to a coarser grid: all of them, then single ones.
    Rounder,
}

const STEPS: [Step; 12] = [
    Step::Fewer,
    Step::Plainer,
    Step::Calmer,
    Step::Clients,
    Step::Nodes,
    Step::Windows,
    Step::Sooner,
    Step::Seed,
    Step::Pairs,
    Step::Shape,
    Step::Nudge,
    Step::Rounder,
];
/// Grids for rounding times, in ms.
const GRIDS: [u64; 6] = [100, 50, 10, 5, 2, 1];
/// The seeds from 1 to this value are tried.
const SEEDS: u64 = 24;
/// The maximum number of passes over all strategies.
const PASSES_MAX: u32 = 6;

/// The shrinker's position in the sequence of candidates.
#[derive(Clone, Debug, Default)]
pub(super) struct Cursor {
    step: usize,
    /// The index of the next candidate within the current strategy.
    place: usize,
    /// How many events [`ShrinkStrategy::RemoveEvents`] removes at a time, or 0 before its first candidate.
    size: usize,
    pass: u32,
    /// Whether any candidate was accepted in this pass.
    news: bool,
}

impl Cursor {
    /// Returns the next candidate, or `None` if there are no more.
    pub(super) fn next(&mut self, best: &Scenario) -> Option<Scenario> {
        loop {
            let Some(step) = STEPS.get(self.step) else {
                if !self.news || self.pass >= PASSES_MAX {
                    return None;
                }
                *self = Self { pass: self.pass + 1, ..Self::default() };
                continue;
            };
            let proposal = match step {
                Step::Fewer => self.fewer(best),
                Step::Plainer => plainer(best, self.place),
                Step::Calmer => calmer(best, self.place),
                Step::Clients => fewer_requests(best, self.place),
                Step::Nodes => change::without_node(best, self.place),
                Step::Windows => change::window(best, self.place),
                Step::Sooner => change::sooner(best, self.place),
                Step::Seed => other_seed(best, self.place),
                Step::Pairs => without_two(best, self.place),
                Step::Shape => change::reshaped(best, self.place),
                Step::Nudge => change::nudged(best, self.place),
                Step::Rounder => change::rounder(best, self.place, &GRIDS),
            };
            if proposal.is_some() {
                self.place += 1;
                return proposal;
            }
            (self.step, self.place, self.size) = (self.step + 1, 0, 0);
        }
    }

    /// Returns whether the last candidate must reduce the number of notable events to be accepted, because it is
    /// not simpler in itself.
    pub(super) fn is_sideways(&self) -> bool {
        matches!(STEPS.get(self.step), Some(Step::Shape | Step::Nudge))
    }

    /// Returns whether the last candidate may be accepted even if it has more notable events.
    pub(super) fn is_worth_events(&self) -> bool {
        STEPS.get(self.step) == Some(&Step::Plainer)
    }

    /// Updates the position after the last candidate was accepted.
    pub(super) fn taken(&mut self, best: &Scenario) {
        self.news = true;
        match STEPS.get(self.step) {
            // The item at this position was removed, so the next one has moved there.
            Some(Step::Fewer | Step::Clients | Step::Nodes | Step::Windows) => {
                self.place = self.place.saturating_sub(1);
            }
            Some(Step::Seed) => self.place = SEEDS as usize,
            Some(Step::Pairs) => self.place = 0,
            Some(Step::Plainer | Step::Calmer | Step::Sooner | Step::Shape | Step::Nudge | Step::Rounder)
            | None => {}
        }
        self.size = self.size.min(count(best));
    }

    fn fewer(&mut self, best: &Scenario) -> Option<Scenario> {
        let all = count(best);
        if self.size == 0 {
            self.size = all;
        }
        while self.size > 0 && self.place * self.size >= all {
            // Chunks cannot be smaller than one event.
            if self.size == 1 {
                return None;
            }
            (self.size, self.place) = (self.size.div_ceil(2), 0);
        }
        if self.size == 0 {
            return None;
        }
        let from = self.place * self.size;
        let gone: Vec<usize> = (from..(from + self.size).min(all)).collect();
        Some(without(best, &gone))
    }
}

/// Counts the faults, manual actions, weight changes and lies.
fn count(scenario: &Scenario) -> usize {
    scenario.faults.len() + scenario.interventions.len() + scenario.changes.len() + scenario.lies.len()
}

/// Removing pairs is only tried if there are at most this many removable events.
const PAIRS_OF: usize = 20;

fn without_two(best: &Scenario, place: usize) -> Option<Scenario> {
    let all = count(best);
    let (one, other) = (place / all.max(1), place % all.max(1));
    if all > PAIRS_OF || one >= all {
        return None;
    }
    // Each pair is tried once. For the mirrored pairs the scenario is returned unchanged.
    Some(if one < other { without(best, &[one, other]) } else { best.clone() })
}

/// Returns the scenario without the events at the given indices. Faults, manual actions, weight changes and lies
/// are indexed together in time order.
fn without(best: &Scenario, gone: &[usize]) -> Scenario {
    let mut order: Vec<(Time, usize)> = Vec::with_capacity(count(best));
    order.extend(best.faults.iter().enumerate().map(|(place, planned)| (planned.fault.from, place)));
    let faults = best.faults.len();
    let hands = best.interventions.iter().enumerate();
    order.extend(hands.map(|(place, hand)| (hand.at().unwrap_or(Time(0)), faults + place)));
    let changes = best.changes.iter().enumerate();
    let hands = best.interventions.len();
    order.extend(changes.map(|(place, change)| (change.at, faults + hands + place)));
    order.extend((order.len()..count(best)).map(|lie| (Time(0), lie)));
    order.sort_unstable();
    let mut gone: Vec<usize> = gone.iter().filter_map(|at| order.get(*at)).map(|(_, place)| *place).collect();
    gone.sort_unstable();
    let mut scenario = best.clone();
    let mut place = 0;
    let mut stays = || {
        place += 1;
        gone.binary_search(&(place - 1)).is_err()
    };
    scenario.edit_faults(|faults| faults.retain(|_| stays()));
    scenario.interventions.retain(|_| stays());
    scenario.changes.retain(|_| stays());
    scenario.lies.retain(|_| stays());
    scenario
}

/// Returns the scenario with one fault replaced by its plain variant. A clean shutdown is kept if only the user can
/// have added it.
fn plainer(best: &Scenario, place: usize) -> Option<Scenario> {
    let shutdown = best.fault_spec(place)?.kind.shutdown();
    let mut scenario = best.clone();
    if shutdown != Some(Shutdown::Clean) || best.entry.failover.is_some() {
        scenario.edit_faults(|faults| faults[place].kind.simplify());
    }
    Some(scenario)
}

fn calmer(best: &Scenario, place: usize) -> Option<Scenario> {
    let mut scenario = best.clone();
    let even = |scenario: &mut Scenario| scenario.network.delay = Delay::Constant(10_000);
    let lossless = |scenario: &mut Scenario| scenario.network.loss_ppm = 0;
    let single = |scenario: &mut Scenario| scenario.network.duplicate_ppm = 0;
    let instant = |scenario: &mut Scenario| scenario.disk = Delay::NONE;
    let true_clocks = |scenario: &mut Scenario| scenario.clocks = Vec::<Clock>::new();
    let steps: [&dyn Fn(&mut Scenario); 5] = [&lossless, &single, &instant, &true_clocks, &even];
    match place {
        0 => steps.iter().for_each(|step| step(&mut scenario)),
        1..=5 => steps[place - 1](&mut scenario),
        _ => return None,
    }
    Some(scenario)
}

/// Limits each client to the number of requests that it made up to a time.
pub(super) fn limit_clients(scenario: &mut Scenario, run: &dyn Cluster, until: Time) {
    for (client, count) in scenario.clients.iter_mut().zip(calls(run, until)) {
        client.limit = Some(client.limit.map_or(count, |limit| limit.min(count)));
    }
}

/// The candidates for a client are: remove it, halve its requests, drop one request, send one request at a time,
/// and send only writes.
const OF_A_CLIENT: usize = 5;

fn fewer_requests(best: &Scenario, place: usize) -> Option<Scenario> {
    let (which, how) = (place / OF_A_CLIENT, place % OF_A_CLIENT);
    let mut scenario = best.clone();
    let client = scenario.clients.get_mut(which)?;
    let limit = client.limit.unwrap_or(u32::MAX);
    match how {
        0 => {
            scenario.remove_client(which);
        }
        1 => client.limit = Some(limit / 2),
        2 => client.limit = Some(limit.saturating_sub(1)),
        3 => {
            if let Pace::Closed { window, .. } = &mut client.pace {
                *window = 1;
            }
        }
        _ => {
            let usual = ClientPlan::default();
            (client.reads, client.cas, client.keys) = (usual.reads, usual.cas, usual.keys);
        }
    }
    Some(scenario)
}

fn other_seed(best: &Scenario, place: usize) -> Option<Scenario> {
    let seed = place as u64 + 1;
    (place < SEEDS as usize && seed < best.seed).then(|| Scenario { seed, ..best.clone() })
}
