//! Generates the numbered fault schedules for a scenario.
//!
//! The initial weights and thresholds, Byzantine nodes, settings and flaws stay as the user chose them. Everything
//! else varies: the seed, faults, links (although FIFO links stay FIFO), disks, client rates and requests, timeouts
//! and manual actions. Nothing here depends on which flaws are enabled.

use super::failovers::FailoverSchedules;
use super::schedule_builder::{DURATION_US_MAX, ScheduleBuilder};
use super::sweeps::MutationSweep;
use super::targeted_faults::{self, NotableEvent};
use super::themes::{self, RareEventSchedule};
use super::trial_run::{EventFrequencies, TrialRunSummary};
use super::{byzantine, extras, rounds, short_schedules, turns};
use crate::check::linear::Model;
use crate::model::{Span, Time};
use crate::quorum::Rule;
use crate::scenario::{Scenario, preempt_clean_shutdowns};
use crate::sim::{Delay, FaultKind, RandomSource, RandomStream};
use std::cell::{OnceCell, RefCell, RefMut};
use std::cmp::Reverse;

/// The search starts with this many random schedules, because they expose most bugs. After that, random and themed
/// schedules alternate. Sweep schedules are interleaved throughout (see [`MUTATED_SCHEDULE_ONE_IN`]).
const INITIAL_RANDOM_SCHEDULES: u64 = 640;
/// The number of consecutive schedules that vary one theme (a schedule that causes a rare event). As many random
/// schedules follow them. It divides [`INITIAL_RANDOM_SCHEDULES`].
const VARIATIONS_PER_THEME: u64 = 8;
/// The number of runs used to estimate how common each kind of event is.
const BASELINE_RUN_COUNT: u64 = 12;

/// One in this many schedules comes from a sweep (a systematic enumeration of a run's mutations), except at the
/// very start of the search.
const MUTATED_SCHEDULE_ONE_IN: u64 = 8;
/// One in this many sweep schedules mutates the base scenario. The others mutate a random schedule.
const MUTATE_BASE_SCENARIO_ONE_IN: u64 = 4;
/// The number of mutations that are tried on one random schedule before moving to the next.
const MUTATIONS_PER_SWEEP: u64 = 64;
/// The number of random schedules from which one is chosen for systematic mutation. Fewer are examined if their
/// runs exceed `EXAMINED_MESSAGES_MAX`.
const SWEEP_CANDIDATE_COUNT: u64 = 8;
const EXAMINED_MESSAGES_MAX: usize = 50_000;

/// One in this many random schedules gets additional events from `extras`.
const EXTRA_EVENTS_ONE_IN: u64 = 4;
/// One in this many schedules targets Byzantine behaviour, if the scenario has Byzantine nodes or the protocol
/// tolerates them.
const BYZANTINE_ONE_IN: u64 = 3;

/// Generates fault schedules from a scenario. Each schedule is a pure function of the scenario, a seed and a number.
///
/// ```
/// use quorate::{scenario, search::Schedules};
/// let around = scenario::find("raft/first-election").expect("a scenario of the gallery");
/// let schedules = Schedules::new(around, 0);
/// assert_eq!(schedules.nth(7), schedules.nth(7));
/// assert_ne!(schedules.nth(7), schedules.nth(8));
/// ```
#[derive(Clone)]
pub struct Schedules {
    base_scenario: Scenario,
    seed: u64,
    time_unit_us: u64,
    quorum_rule: Rule,
    notable_events: Vec<NotableEvent>,
    /// Whether clients can ask for a change of weights.
    can_reconfigure: bool,
    /// The code of the timer that makes a node start an election or its equivalent, if there is one.
    election_timer: Option<u8>,
    /// Whether any node becomes leader after the start of the run.
    has_elections: bool,
    /// Whether to add disk stalls. A scenario opts in by containing one, so older searches still repeat.
    stalls_disks: bool,
    /// For a failover system, the generator that is used instead of all other kinds of schedule.
    failovers: Option<FailoverSchedules>,
    event_frequencies: OnceCell<EventFrequencies>,
    /// The most recent theme (a schedule that causes a rare event). It is cached because the next schedule is
    /// usually a variation of it.
    cached_theme: SingleEntryCache<RareEventSchedule>,
    /// The systematic enumeration of the original scenario's mutations, built on first use.
    base_sweep: OnceCell<MutationSweep>,
    /// The enumeration of mutations for the most recently mutated random schedule.
    cached_random_sweep: SingleEntryCache<MutationSweep>,
}

/// Caches the most recently built item and its number.
type SingleEntryCache<T> = RefCell<Option<(u64, T)>>;

/// Returns the cached item if it has this number. Otherwise, calls `make` and caches the result.
fn get_or_build<T>(last: &SingleEntryCache<T>, number: u64, make: impl FnOnce() -> T) -> RefMut<'_, T> {
    RefMut::map(last.borrow_mut(), |last| {
        let known = last.take().filter(|(known, _)| *known == number);
        &mut last.insert(known.unwrap_or_else(|| (number, make()))).1
    })
}

/// Adds up to two disk stalls. Half of them lead up to a crash of their node, which loses the waiting writes.
fn add_disk_stalls(draft: &mut ScheduleBuilder) {
    let crashes = draft.scenario.faults.iter().filter(|fault| fault.kind.shutdown().is_some());
    let crashes = Vec::from_iter(crashes.filter_map(|fault| Some((fault.kind.node()?, fault.from.0))));
    for _ in 0..draft.rng.below(3) {
        let length = draft.duration_us();
        let anywhere = (draft.random_node(), draft.rng.below(length));
        let (node, at) = draft.pick(&crashes).filter(|_| draft.one_in(2)).unwrap_or(anywhere);
        let from = at.saturating_sub(draft.random_duration_in_quarter_delays(4, 160));
        draft.add_fault(FaultKind::DiskStall { node }, from, at + draft.time_unit_us);
    }
}

/// Returns whether a changed schedule still meets the assumptions of every guarantee that applied to the original.
fn keeps_guarantees(original: &Scenario, changed: &Scenario) -> bool {
    let (entry, settings) = (original.entry, &original.settings);
    let (before, after) = (original.plan(), changed.plan());
    entry.property_specs().iter().all(|(_, property)| {
        entry.promises(property.id, &after, settings) || !entry.promises(property.id, &before, settings)
    })
}

impl Schedules {
    /// Creates the generator. It simulates the scenario to learn when and where notable events happen.
    #[must_use]
    pub fn new(scenario: &Scenario, seed: u64) -> Self {
        // The title, claims and story do not apply to the derived schedules.
        let mut base_scenario = scenario.without_annotations();
        base_scenario.duration = Span(base_scenario.duration.0.min(DURATION_US_MAX));
        let time_unit_us = median_delay_us(&base_scenario.network.delay);
        let notable_events = targeted_faults::find_notable_events(&base_scenario);
        let can_reconfigure = base_scenario.run().reconfigures();
        let trial = TrialRunSummary::from_scenario(&base_scenario);
        let (quorum_rule, election_timer) = (base_scenario.plan().rule, trial.election_timer);
        let has_elections =
            trial.leader_at(Time(base_scenario.duration.0)).is_some_and(|(since, _)| since > Time(0));
        let failovers = FailoverSchedules::new(scenario, time_unit_us);
        let (event_frequencies, cached_theme, base_sweep, cached_random_sweep) = Default::default();
        Self {
            stalls_disks: base_scenario
                .plan()
                .faults
                .iter()
                .any(|fault| matches!(fault.kind, FaultKind::DiskStall { .. })),
            quorum_rule,
            base_scenario,
            seed,
            time_unit_us,
            notable_events,
            can_reconfigure,
            election_timer,
            has_elections,
            failovers,
            event_frequencies,
            cached_theme,
            base_sweep,
            cached_random_sweep,
        }
    }

    fn builder_for(&self, scenario: Scenario, rng: RandomStream) -> ScheduleBuilder {
        ScheduleBuilder::new(scenario, self.quorum_rule.clone(), rng, self.time_unit_us, self.election_timer)
    }

    /// Returns a schedule builder for the base scenario. `index` and `stream` select its random number stream.
    fn new_builder(&self, index: u64, stream: u32) -> ScheduleBuilder {
        let rng = RandomStream::of(self.seed_for(index), RandomSource::Search, stream, 0);
        self.builder_for(self.base_scenario.clone(), rng)
    }

    /// Returns a schedule builder whose run has a random duration.
    fn builder_with_random_duration(&self, index: u64, stream: u32) -> ScheduleBuilder {
        let mut draft = self.new_builder(index, stream);
        draft.randomize_duration();
        draft
    }

    fn event_frequencies(&self) -> &EventFrequencies {
        self.event_frequencies.get_or_init(|| {
            let mut frequencies = EventFrequencies::default();
            (0..BASELINE_RUN_COUNT).for_each(|index| {
                frequencies.record_run(&themes::sample_baseline_run(
                    &mut self.builder_with_random_duration(index, 8),
                ))
            });
            frequencies
        })
    }

    fn generate_theme(&self, index: u64) -> RareEventSchedule {
        let mut draft = self.builder_with_random_duration(index, 6);
        // If a guarantee depends on assumptions, usually enforce them, so that the schedule tests the guarantee.
        let promises = self.base_scenario.entry.unpromised.iter().map(|known| known.assumes);
        let promises: Vec<_> = promises.filter(|assumes| !assumes.is_empty()).collect();
        if let Some(granted) = draft.pick(&promises).filter(|_| !draft.one_in(4)) {
            draft.enforce_assumptions(granted);
        }
        RareEventSchedule::generate(draft, self.event_frequencies())
    }

    /// Returns a variation of the `index`-th theme, a schedule that causes a rare event. Variation 0 is the theme
    /// itself.
    fn theme_variation(&self, index: u64, variation: u64) -> Scenario {
        let theme = get_or_build(&self.cached_theme, index, || self.generate_theme(index));
        theme
            .generate_variation(
                variation,
                RandomStream::of(self.seed_for(index), RandomSource::Search, 7, variation as u32),
            )
            .finish()
    }

    /// Returns the systematic enumeration of the original scenario's mutations.
    pub(super) fn base_sweep(&self) -> &MutationSweep {
        self.base_sweep.get_or_init(|| {
            self.new_sweep(self.base_scenario.clone(), &TrialRunSummary::from_scenario(&self.base_scenario))
        })
    }

    fn new_sweep(&self, scenario: Scenario, trial: &TrialRunSummary) -> MutationSweep {
        let rng = RandomStream::of(self.seed, RandomSource::Search, 9, 0);
        MutationSweep::new(self.builder_for(scenario, rng), trial, self.seed)
    }

    /// Returns a sweep of the most unusual of several random schedules. That is the schedule with the rarest event
    /// or, in a tie, with the most kinds of event.
    fn sweep_rarest_schedule(&self, index: u64) -> MutationSweep {
        // Examine fewer schedules if the runs are expensive.
        let mut left = EXAMINED_MESSAGES_MAX;
        let seen = (0..SWEEP_CANDIDATE_COUNT).map_while(|number| {
            let random_faults =
                (left > 0).then(|| self.nth_random_schedule(index * SWEEP_CANDIDATE_COUNT + number))?;
            let trial = TrialRunSummary::from_scenario(&random_faults);
            left = left.saturating_sub(trial.messages.len());
            Some((trial, random_faults))
        });
        let odd = seen.min_by_key(|(trial, _)| {
            let signatures = trial.event_signatures();
            (
                signatures.iter().map(|signature| self.event_frequencies().count(*signature)).min(),
                Reverse(signatures.len()),
            )
        });
        odd.map_or_else(
            || self.base_sweep().clone(),
            |(trial, random_faults)| self.new_sweep(random_faults, &trial),
        )
    }

    fn nth_sweep_schedule(&self, number: u64) -> Scenario {
        if number.is_multiple_of(MUTATE_BASE_SCENARIO_ONE_IN) {
            return self.base_sweep().nth(number / MUTATE_BASE_SCENARIO_ONE_IN).finish();
        }
        let number = number - number / MUTATE_BASE_SCENARIO_ONE_IN - 1;
        let index = number / MUTATIONS_PER_SWEEP;
        get_or_build(&self.cached_random_sweep, index, || self.sweep_rarest_schedule(index))
            .nth(number % MUTATIONS_PER_SWEEP)
            .finish()
    }

    /// Derives a seed from a schedule number. The multiplier is odd, so different numbers give different seeds.
    const fn seed_for(&self, number: u64) -> u64 {
        self.seed ^ number.wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    }

    /// Generates the schedule with the given number.
    #[must_use]
    pub fn nth(&self, number: u64) -> Scenario {
        let mut schedule = self.nth_without_new_stalls(number);
        // A schedule must equal its saved document, which is normalised in these two ways when it is read.
        schedule.renumber_manual_values();
        preempt_clean_shutdowns(&mut schedule.faults);
        if !self.stalls_disks || sweep_index(number).is_some() {
            return schedule;
        }
        let rng = RandomStream::of(self.seed_for(number), RandomSource::Search, 13, 0);
        let mut draft = self.builder_for(schedule.clone(), rng);
        add_disk_stalls(&mut draft);
        let stalled = draft.finish();
        if keeps_guarantees(&schedule, &stalled) { stalled } else { schedule }
    }

    fn nth_without_new_stalls(&self, number: u64) -> Scenario {
        if let Some(failovers) = &self.failovers {
            return failovers.generate(self.new_builder(number, 12), number);
        }
        if let Some(swept) = sweep_index(number) {
            return self.nth_sweep_schedule(swept);
        }
        let has_liars = !self.base_scenario.twins.is_empty() || self.base_scenario.spec().byzantine.is_some();
        if has_liars && number.is_multiple_of(BYZANTINE_ONE_IN) {
            let mut draft = self.builder_with_random_duration(number, 10);
            byzantine::generate(&mut draft, number / BYZANTINE_ONE_IN);
            return draft.finish();
        }
        let (block, index) = (
            number.saturating_sub(INITIAL_RANDOM_SCHEDULES) / VARIATIONS_PER_THEME,
            number % VARIATIONS_PER_THEME,
        );
        if block % 2 == 1 {
            return self.theme_variation(block / 2, index);
        }
        self.nth_random_schedule(if number < INITIAL_RANDOM_SCHEDULES {
            number
        } else {
            INITIAL_RANDOM_SCHEDULES + block / 2 * VARIATIONS_PER_THEME + index
        })
    }

    /// Generates the short schedule with the given number. Short schedules have their own numbering.
    pub(crate) fn nth_short_schedule(&self, number: u64) -> Scenario {
        let mut draft = self.new_builder(number, 11);
        short_schedules::generate(
            &mut draft,
            number,
            self.has_elections || self.election_timer.is_some(),
            self.has_elections && self.election_timer.is_none(),
        );
        draft.finish()
    }

    fn nth_random_schedule(&self, number: u64) -> Scenario {
        let seed = self.seed_for(number);
        let mut draft = self.builder_with_random_duration(number, 0);
        draft.perturb_original_events();
        match draft.rng.below(10) {
            0..2 => {
                draft.reseed();
                draft.randomize_network();
                draft.randomize_clients();
                rounds::add_rounds(&mut draft);
            }
            2..7 => {
                draft.reseed();
                draft.randomize_network();
                draft.randomize_clients();
                if !draft.one_in(6) {
                    turns::add_turns_with_lookahead(&mut draft)
                } else {
                    turns::add_leadership_turns(&mut draft)
                }
            }
            7..9 => {
                // The events of the trial run remain valid targets as long as nothing else changes.
                if draft.one_in(3) {
                    draft.reseed();
                }
                targeted_faults::add_targeted_faults(&mut draft, &self.notable_events);
            }
            _ => {
                draft.reseed();
                draft.randomize_network();
                draft.randomize_clients();
                draft.add_random_faults();
            }
        }
        let mut scenario = draft.finish();
        if number % EXTRA_EVENTS_ONE_IN == EXTRA_EVENTS_ONE_IN - 1 {
            // Do not change the weights if there is an explicit quorum system, because the new quorums might not
            // overlap with it. The search also never changes a Byzantine node's weight.
            let is_free = scenario.quorums.is_none() && scenario.twins.is_empty();
            let changes = self.can_reconfigure && scenario.changes.is_empty() && is_free;
            let asked = scenario.entry.model == Some(Model::Kv);
            match number / EXTRA_EVENTS_ONE_IN % 4 {
                1 if changes
                    && extras::add_conflicting_weight_changes(&mut scenario, seed, self.time_unit_us) => {}
                1 | 3 if asked => extras::provoke_stale_read(&mut scenario, seed, self.time_unit_us),
                _ => extras::add_extra_events(&mut scenario, seed, changes),
            }
        }
        scenario
    }
}

/// Returns a schedule's index among the sweep schedules, or `None` if it is not one. Each block of [`MUTATED_SCHEDULE_ONE_IN`]
/// schedules has one, at a varying position so that every shard gets its share.
const fn sweep_index(number: u64) -> Option<u64> {
    let (index, own) = (number / MUTATED_SCHEDULE_ONE_IN, number % MUTATED_SCHEDULE_ONE_IN);
    let drawn = index.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
    if index >= 2 && drawn % MUTATED_SCHEDULE_ONE_IN == own { Some(index - 2) } else { None }
}

/// Estimates the median delay in µs, which the schedules use as their time unit.
fn median_delay_us(distribution: &Delay) -> u64 {
    let mut draws: Vec<u64> =
        (0..31).map(|i| distribution.draw(&mut RandomStream::of(0, RandomSource::Search, 1, i)).0).collect();
    draws.sort_unstable();
    draws[15].clamp(500, 100_000)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{DURATION_MAX, FAULTS_MAX, MANUAL_ACTIONS_MAX, from_json, gallery, to_json};

    #[test]
    #[ignore = "slow: runs with `cargo xtask test --full`"]
    fn every_schedule_is_a_document_that_can_be_read() {
        for (id, scenario) in gallery() {
            let schedules = Schedules::new(scenario, 3);
            for number in 0..60 {
                let drawn = schedules.nth(number);
                let read = from_json(&to_json(&drawn)).unwrap_or_else(|refusal| panic!("{id}: {refusal}"));
                assert_eq!(read, drawn, "{id}: schedule {number}");
            }
        }
    }

    #[test]
    #[ignore = "slow: runs with `cargo xtask test --full`"]
    fn what_is_the_users_stays() {
        for (_, scenario) in gallery() {
            let schedules = Schedules::new(scenario, 0);
            for number in (0..100).chain([u64::MAX]) {
                let drawn = schedules.nth(number);
                assert_eq!(drawn.weights, scenario.weights);
                assert_eq!(drawn.thresholds, scenario.thresholds);
                assert_eq!(drawn.settings, scenario.settings);
                assert_eq!(drawn.network.fifo, scenario.network.fifo);
                let waits = scenario.entry.failover_duration.is_some();
                assert!(drawn.duration <= if waits { DURATION_MAX } else { Span(DURATION_US_MAX) });
                assert!(drawn.faults.len() <= FAULTS_MAX);
                assert!(drawn.manual_actions.len() <= MANUAL_ACTIONS_MAX);
                assert_eq!(drawn, drawn.without_annotations());
            }
        }
    }

    #[test]
    fn a_schedule_with_named_values_equals_its_document() {
        let scenario = from_json(
            r#"{"version": 1, "protocol": "raft", "nodes": 3, "clients": [], "duration": 600, "by_hand": [
                {"propose": "S1", "write": {"value": "Ann"}, "at": 300},
                {"propose": "S2", "write": {"value": "Bob"}, "at": 400}]}"#,
        )
        .expect("a scenario");
        let schedules = Schedules::new(&scenario, 3);
        for number in 0..60 {
            let drawn = schedules.nth(number);
            assert_eq!(from_json(&to_json(&drawn)).expect("a scenario"), drawn, "schedule {number}");
        }
    }

    #[test]
    fn numbers_and_seeds_make_schedules_differ() {
        let (_, scenario) = &gallery()[0];
        let (one, other) = (Schedules::new(scenario, 0), Schedules::new(scenario, 1));
        let drawn: Vec<Scenario> = (0..100).map(|number| one.nth(number)).collect();
        let differ = |a: usize, b: usize| drawn[a] != drawn[b];
        assert!((0..100).all(|a| (0..a).all(|b| differ(a, b))));
        assert!((0..100).all(|number| other.nth(number) != one.nth(number)));
    }
}
