//! Generates the simplified scenarios (candidates) that the shrinker tries.

use super::mutations;
use super::shrink::request_counts;
use crate::model::Time;
use crate::scenario::Scenario;
use crate::sim::{ClientPlan, Clock, Delay, Pace, Shutdown, SimulatedRun};

/// The ways to simplify a scenario, ordered so that those that remove the most come first. They are repeated until
/// none succeeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum ShrinkStrategy {
    /// Removes faults and manual actions: first all of them, then halves, quarters and so on, down to single events.
    RemoveEvents,
    /// Replaces a special form of a fault, such as a power cut, with the plain fault. This is accepted even if it
    /// adds notable events, so that only necessary special forms remain.
    UsePlainFault,
    /// Removes one or all of message loss, duplication, disk latency, clock errors and varying delays.
    SimplifyEnvironment,
    /// Removes a client, or some of its requests.
    ReduceClients,
    RemoveNode,
    /// Extends a fault to the end of the run, or until the end of a later one of its kind.
    ExtendFault,
    /// Shortens the time between two events.
    ShortenGap,
    /// Replaces the scenario's random seed with a smaller number.
    UseSmallSeed,
    /// Removes two faults or manual actions at once.
    RemoveEventPair,
    /// Moves a node to the other side of a partition, if that leaves fewer notable events.
    ChangePartition,
    /// Moves an event slightly in time, if that leaves fewer notable events.
    ShiftTime,
    /// Rounds times to a coarser grid: all of them, then single ones.
    RoundTimes,
}

const STRATEGIES: [ShrinkStrategy; 12] = [
    ShrinkStrategy::RemoveEvents,
    ShrinkStrategy::UsePlainFault,
    ShrinkStrategy::SimplifyEnvironment,
    ShrinkStrategy::ReduceClients,
    ShrinkStrategy::RemoveNode,
    ShrinkStrategy::ExtendFault,
    ShrinkStrategy::ShortenGap,
    ShrinkStrategy::UseSmallSeed,
    ShrinkStrategy::RemoveEventPair,
    ShrinkStrategy::ChangePartition,
    ShrinkStrategy::ShiftTime,
    ShrinkStrategy::RoundTimes,
];
/// Grids for rounding times, in ms.
const ROUNDING_GRIDS_MS: [u64; 6] = [100, 50, 10, 5, 2, 1];
/// The seeds from 1 to this value are tried.
const SMALL_SEED_MAX: u64 = 24;
/// The maximum number of passes over all strategies.
const PASSES_MAX: u32 = 6;

/// The shrinker's position in the sequence of candidates.
#[derive(Clone, Debug, Default)]
pub(super) struct CandidateCursor {
    strategy_index: usize,
    /// The index of the next candidate within the current strategy.
    candidate_index: usize,
    /// How many events [`ShrinkStrategy::RemoveEvents`] removes at a time, or 0 before its first candidate.
    chunk_size: usize,
    pass: u32,
    /// Whether any candidate was accepted in this pass.
    made_progress: bool,
}

impl CandidateCursor {
    /// Returns the next candidate, or `None` if there are no more.
    pub(super) fn next(&mut self, best: &Scenario) -> Option<Scenario> {
        loop {
            let Some(step) = STRATEGIES.get(self.strategy_index) else {
                if !self.made_progress || self.pass >= PASSES_MAX {
                    return None;
                }
                *self = Self { pass: self.pass + 1, ..Self::default() };
                continue;
            };
            let candidate = match step {
                ShrinkStrategy::RemoveEvents => self.remove_next_chunk(best),
                ShrinkStrategy::UsePlainFault => with_plain_fault(best, self.candidate_index),
                ShrinkStrategy::SimplifyEnvironment => with_simpler_environment(best, self.candidate_index),
                ShrinkStrategy::ReduceClients => with_simpler_client(best, self.candidate_index),
                ShrinkStrategy::RemoveNode => mutations::without_node(best, self.candidate_index),
                ShrinkStrategy::ExtendFault => mutations::with_extended_fault(best, self.candidate_index),
                ShrinkStrategy::ShortenGap => mutations::with_shorter_gap(best, self.candidate_index),
                ShrinkStrategy::UseSmallSeed => with_smaller_seed(best, self.candidate_index),
                ShrinkStrategy::RemoveEventPair => without_event_pair(best, self.candidate_index),
                ShrinkStrategy::ChangePartition => {
                    mutations::with_changed_partition(best, self.candidate_index)
                }
                ShrinkStrategy::ShiftTime => mutations::with_shifted_time(best, self.candidate_index),
                ShrinkStrategy::RoundTimes => {
                    mutations::with_rounded_times(best, self.candidate_index, &ROUNDING_GRIDS_MS)
                }
            };
            if candidate.is_some() {
                self.candidate_index += 1;
                return candidate;
            }
            (self.strategy_index, self.candidate_index, self.chunk_size) = (self.strategy_index + 1, 0, 0);
        }
    }

    /// Returns whether the last candidate must reduce the number of notable events to be accepted, because it is
    /// not simpler in itself.
    pub(super) fn requires_fewer_events(&self) -> bool {
        matches!(
            STRATEGIES.get(self.strategy_index),
            Some(ShrinkStrategy::ChangePartition | ShrinkStrategy::ShiftTime)
        )
    }

    /// Returns whether the last candidate may be accepted even if it has more notable events.
    pub(super) fn allows_more_events(&self) -> bool {
        STRATEGIES.get(self.strategy_index) == Some(&ShrinkStrategy::UsePlainFault)
    }

    /// Updates the position after the last candidate was accepted.
    pub(super) fn on_accepted(&mut self, best: &Scenario) {
        self.made_progress = true;
        match STRATEGIES.get(self.strategy_index) {
            // The item at this position was removed, so the next one has moved there.
            Some(
                ShrinkStrategy::RemoveEvents
                | ShrinkStrategy::ReduceClients
                | ShrinkStrategy::RemoveNode
                | ShrinkStrategy::ExtendFault,
            ) => {
                self.candidate_index = self.candidate_index.saturating_sub(1);
            }
            Some(ShrinkStrategy::UseSmallSeed) => self.candidate_index = SMALL_SEED_MAX as usize,
            Some(ShrinkStrategy::RemoveEventPair) => self.candidate_index = 0,
            Some(
                ShrinkStrategy::UsePlainFault
                | ShrinkStrategy::SimplifyEnvironment
                | ShrinkStrategy::ShortenGap
                | ShrinkStrategy::ChangePartition
                | ShrinkStrategy::ShiftTime
                | ShrinkStrategy::RoundTimes,
            )
            | None => {}
        }
        self.chunk_size = self.chunk_size.min(removable_event_count(best));
    }

    fn remove_next_chunk(&mut self, best: &Scenario) -> Option<Scenario> {
        let all = removable_event_count(best);
        if self.chunk_size == 0 {
            self.chunk_size = all;
        }
        while self.chunk_size > 0 && self.candidate_index * self.chunk_size >= all {
            // Chunks cannot be smaller than one event.
            if self.chunk_size == 1 {
                return None;
            }
            (self.chunk_size, self.candidate_index) = (self.chunk_size.div_ceil(2), 0);
        }
        if self.chunk_size == 0 {
            return None;
        }
        let from = self.candidate_index * self.chunk_size;
        let removed: Vec<usize> = (from..(from + self.chunk_size).min(all)).collect();
        Some(without_events(best, &removed))
    }
}

/// Counts the faults, manual actions, changes and lies.
fn removable_event_count(scenario: &Scenario) -> usize {
    scenario.faults.len()
        + scenario.manual_actions.len()
        + scenario.changes.len()
        + scenario.settings_changes.len()
        + scenario.lies.len()
}

/// Removing pairs is only tried if there are at most this many removable events.
const PAIR_REMOVAL_EVENTS_MAX: usize = 20;

fn without_event_pair(best: &Scenario, index: usize) -> Option<Scenario> {
    let all = removable_event_count(best);
    let (one, other) = (index / all.max(1), index % all.max(1));
    if all > PAIR_REMOVAL_EVENTS_MAX || one >= all {
        return None;
    }
    // Each pair is tried once. For the mirrored pairs the scenario is returned unchanged.
    Some(if one < other { without_events(best, &[one, other]) } else { best.clone() })
}

/// Returns the scenario without the events at the given indices. Faults, manual actions, changes and lies
/// are indexed together in time order.
fn without_events(best: &Scenario, removed: &[usize]) -> Scenario {
    let times = best
        .faults
        .iter()
        .map(|fault| fault.from)
        .chain(best.manual_actions.iter().map(|action| action.at().unwrap_or(Time(0))))
        .chain(best.changes.iter().map(|change| change.at))
        .chain(best.settings_changes.iter().map(|change| change.at))
        .chain(best.lies.iter().map(|_| Time(0)));
    let mut order: Vec<(Time, usize)> = times.zip(0..).collect();
    order.sort_unstable();
    let mut removed: Vec<usize> =
        removed.iter().filter_map(|at| order.get(*at)).map(|(_, index)| *index).collect();
    removed.sort_unstable();
    let mut scenario = best.clone();
    let mut index = 0;
    let mut stays = || {
        index += 1;
        removed.binary_search(&(index - 1)).is_err()
    };
    scenario.faults.retain(|_| stays());
    scenario.manual_actions.retain(|_| stays());
    scenario.changes.retain(|_| stays());
    scenario.settings_changes.retain(|_| stays());
    scenario.lies.retain(|_| stays());
    scenario
}

/// Returns the scenario with one fault replaced by its plain variant. A clean shutdown is kept if only the user can
/// have added it.
fn with_plain_fault(best: &Scenario, index: usize) -> Option<Scenario> {
    let shutdown = best.faults.get(index)?.kind.shutdown();
    let mut scenario = best.clone();
    if shutdown != Some(Shutdown::Clean) || best.entry.failover_duration.is_some() {
        scenario.faults[index].kind.simplify();
    }
    Some(scenario)
}

fn with_simpler_environment(best: &Scenario, index: usize) -> Option<Scenario> {
    let mut scenario = best.clone();
    let even = |scenario: &mut Scenario| scenario.network.delay = Delay::Constant(10_000);
    let lossless = |scenario: &mut Scenario| scenario.network.loss_ppm = 0;
    let single = |scenario: &mut Scenario| scenario.network.duplicate_ppm = 0;
    let instant = |scenario: &mut Scenario| scenario.disk = Delay::NONE;
    let true_clocks = |scenario: &mut Scenario| scenario.clocks = Vec::<Clock>::new();
    let steps: [&dyn Fn(&mut Scenario); 5] = [&lossless, &single, &instant, &true_clocks, &even];
    match index {
        0 => steps.iter().for_each(|step| step(&mut scenario)),
        1..=5 => steps[index - 1](&mut scenario),
        _ => return None,
    }
    Some(scenario)
}

/// Limits each client to the number of requests that it made up to a time.
pub(super) fn limit_clients(scenario: &mut Scenario, run: &dyn SimulatedRun, until: Time) {
    for (client, count) in scenario.clients.iter_mut().zip(request_counts(run, until)) {
        client.limit = Some(client.limit.map_or(count, |limit| limit.min(count)));
    }
}

/// The candidates for a client are: remove it, halve its requests, drop one request, send one request at a time,
/// and send only writes.
const CANDIDATES_PER_CLIENT: usize = 5;

fn with_simpler_client(best: &Scenario, index: usize) -> Option<Scenario> {
    let (which, how) = (index / CANDIDATES_PER_CLIENT, index % CANDIDATES_PER_CLIENT);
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

fn with_smaller_seed(best: &Scenario, index: usize) -> Option<Scenario> {
    let seed = index as u64 + 1;
    (index < SMALL_SEED_MAX as usize && seed < best.seed).then(|| Scenario { seed, ..best.clone() })
}
