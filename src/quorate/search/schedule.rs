//! Generates the numbered fault schedules for a scenario.
//!
//! The initial weights and thresholds, Byzantine nodes, settings and flaws stay as the user chose them. Everything
//! else varies: the seed, faults, links (although FIFO links stay FIFO), disks, client rates and requests, timeouts
//! and manual actions. Nothing here depends on which flaws are enabled.

use super::aims::{self, Moment};
use super::draft::{Draft, LENGTH_MAX};
use super::failovers::Failovers;
use super::sight::{Habits, Sight};
use super::sweeps::Sweep;
use super::themes::{self, Theme};
use super::{brief, extras, liars, rounds, turns};
use crate::check::linear::Model;
use crate::model::{Span, Time};
use crate::quorum::Rule;
use crate::scenario::Scenario;
use crate::sim::{Delay, FaultType, Force, Stream};
use std::cell::{OnceCell, RefCell, RefMut};
use std::cmp::Reverse;

/// The search starts with this many random schedules, because they expose most bugs. After that, random and themed
/// schedules alternate. Sweep schedules are interleaved throughout (see [`SWEEP_ONE_IN`]).
const STORMS: u64 = 640;
/// The number of consecutive schedules that vary one theme (a schedule that causes a rare event). As many random
/// schedules follow them. It divides [`INITIAL_RANDOM_SCHEDULES`].
const VARIATIONS: u64 = 8;
/// The number of runs used to estimate how common each kind of event is.
const USUAL: u64 = 12;

/// One in this many schedules comes from a sweep (a systematic enumeration of a run's mutations), except at the
/// very start of the search.
const SWEEP_EVERY: u64 = 8;
/// One in this many sweep schedules mutates the base scenario. The others mutate a random schedule.
const OPEN_EVERY: u64 = 4;
/// The number of mutations that are tried on one random schedule before moving to the next.
const CHANGES: u64 = 64;
/// The number of random schedules from which one is chosen for systematic mutation. Fewer are examined if their
/// runs exceed `EXAMINED_MESSAGES_MAX`.
const LOOKED_AT: u64 = 8;
const SEEN_MAX: usize = 50_000;

/// One in this many random schedules gets additional events from `extras`.
const EXTRAS_EVERY: u64 = 4;
/// One in this many schedules targets Byzantine behaviour, if the scenario has Byzantine nodes or the protocol
/// tolerates them.
const LIARS_EVERY: u64 = 3;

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
    base: Scenario,
    seed: u64,
    unit: u64,
    rule: Rule,
    moments: Vec<Moment>,
    /// Whether clients can ask for a change of weights.
    reconfigures: bool,
    /// The code of the timer that makes a node start an election or its equivalent, if there is one.
    stands: Option<u8>,
    /// Whether any node becomes leader after the start of the run.
    elects: bool,
    /// Whether to add disk stalls. A scenario opts in by containing one, so older searches still repeat.
    stalls_disks: bool,
    /// For a failover system, the generator that is used instead of all other kinds of schedule.
    failovers: Option<Failovers>,
    habits: OnceCell<Habits>,
    /// The most recent theme (a schedule that causes a rare event). It is cached because the next schedule is
    /// usually a variation of it.
    theme: Last<Theme>,
    /// The systematic enumeration of the original scenario's mutations, built on first use.
    open: OnceCell<Sweep>,
    /// The enumeration of mutations for the most recently mutated random schedule.
    odd: Last<Sweep>,
}

/// Caches the most recently built item and its number.
type Last<T> = RefCell<Option<(u64, T)>>;

/// Returns the cached item if it has this number. Otherwise, calls `make` and caches the result.
fn remembered<T>(last: &Last<T>, number: u64, make: impl FnOnce() -> T) -> RefMut<'_, T> {
    RefMut::map(last.borrow_mut(), |last| {
        let known = last.take().filter(|(known, _)| *known == number);
        &mut last.insert(known.unwrap_or_else(|| (number, make()))).1
    })
}

/// Adds up to two disk stalls. Half of them lead up to a crash of their node, which loses the waiting writes.
fn add_disk_stalls(draft: &mut Draft) {
    let crashes = draft.scenario.fault_specs().into_iter().filter(|fault| fault.kind.shutdown().is_some());
    let crashes = Vec::from_iter(crashes.filter_map(|fault| Some((fault.kind.node()?, fault.from.0))));
    for _ in 0..draft.chance.below(3) {
        let length = draft.length();
        let anywhere = (draft.any_node(), draft.chance.below(length));
        let (node, at) = draft.pick(&crashes).filter(|_| draft.one_in(2)).unwrap_or(anywhere);
        let from = at.saturating_sub(draft.quarters(4, 160));
        draft.fault(FaultType::DiskStall { node }, from, at + draft.unit);
    }
}

impl Schedules {
    /// Creates the generator. It simulates the scenario to learn when and where notable events happen.
    #[must_use]
    pub fn new(scenario: &Scenario, seed: u64) -> Self {
        // The title, claims and story do not apply to the derived schedules.
        let mut base = scenario.unsaid();
        base.duration = Span(base.duration.0.min(LENGTH_MAX));
        let unit = typical(&base.network.delay);
        let moments = aims::survey(&base);
        let reconfigures = base.run().reconfigures();
        let sight = Sight::of(&base);
        let (rule, stands) = (base.plan().rule, sight.stands);
        let elects = sight.leader(Time(base.duration.0)).is_some_and(|(since, _)| since > Time(0));
        let failovers = Failovers::new(scenario, unit);
        let (habits, theme, open, odd) = Default::default();
        Self {
            stalls_disks: base
                .plan()
                .fault_specs()
                .iter()
                .any(|fault| matches!(fault.kind, FaultType::DiskStall { .. })),
            rule,
            base,
            seed,
            unit,
            moments,
            reconfigures,
            stands,
            elects,
            failovers,
            habits,
            theme,
            open,
            odd,
        }
    }

    fn draft(&self, chance: Stream) -> Draft {
        Draft::new(self.base.clone(), self.rule.clone(), chance, self.unit, self.stands)
    }

    /// Returns a schedule builder whose run has a random duration. `index` and `stream` select its random number
    /// stream.
    fn begun(&self, place: u64, stream: u32) -> Draft {
        let mut draft = self.draft(Stream::of(self.chance(place), Force::Search, stream, 0));
        draft.vary_length();
        draft
    }

    fn habits(&self) -> &Habits {
        self.habits.get_or_init(|| {
            let mut habits = Habits::default();
            (0..USUAL).for_each(|place| habits.note(&themes::usual(&mut self.begun(place, 8))));
            habits
        })
    }

    fn theme(&self, place: u64) -> Theme {
        let mut draft = self.begun(place, 6);
        // If a guarantee depends on assumptions, usually enforce them, so that the schedule tests the guarantee.
        let promises = self.base.entry.unpromised.iter().map(|known| known.assumes);
        let promises: Vec<_> = promises.filter(|assumes| !assumes.is_empty()).collect();
        if let Some(granted) = draft.pick(&promises).filter(|_| !draft.one_in(4)) {
            draft.grant(granted);
        }
        Theme::draw(draft, self.habits())
    }

    /// Returns a variation of the `index`-th theme, a schedule that causes a rare event. Variation 0 is the theme
    /// itself.
    fn variation(&self, place: u64, variation: u64) -> Scenario {
        let theme = remembered(&self.theme, place, || self.theme(place));
        theme.vary(variation, Stream::of(self.chance(place), Force::Search, 7, variation as u32)).finish()
    }

    /// Returns the systematic enumeration of the original scenario's mutations.
    pub(super) fn open(&self) -> &Sweep {
        self.open.get_or_init(|| self.sweep(self.base.clone(), &Sight::of(&self.base)))
    }

    fn sweep(&self, scenario: Scenario, sight: &Sight) -> Sweep {
        let chance = Stream::of(self.seed, Force::Search, 9, 0);
        Sweep::new(Draft::new(scenario, self.rule.clone(), chance, self.unit, self.stands), sight, self.seed)
    }

    /// Returns a sweep of the most unusual of several random schedules. That is the schedule with the rarest event
    /// or, in a tie, with the most kinds of event.
    fn oddest(&self, place: u64) -> Sweep {
        // Examine fewer schedules if the runs are expensive.
        let mut left = SEEN_MAX;
        let seen = (0..LOOKED_AT).map_while(|number| {
            let storm = (left > 0).then(|| self.storm(place * LOOKED_AT + number))?;
            let sight = Sight::of(&storm);
            left = left.saturating_sub(sight.sent.len());
            Some((sight, storm))
        });
        let odd = seen.min_by_key(|(sight, _)| {
            let deeds = sight.deeds();
            (deeds.iter().map(|deed| self.habits().count(*deed)).min(), Reverse(deeds.len()))
        });
        odd.map_or_else(|| self.open().clone(), |(sight, storm)| self.sweep(storm, &sight))
    }

    fn swept(&self, number: u64) -> Scenario {
        if number.is_multiple_of(OPEN_EVERY) {
            return self.open().nth(number / OPEN_EVERY).finish();
        }
        let number = number - number / OPEN_EVERY - 1;
        let place = number / CHANGES;
        remembered(&self.odd, place, || self.oddest(place)).nth(number % CHANGES).finish()
    }

    /// Derives a seed from a schedule number. The multiplier is odd, so different numbers give different seeds.
    const fn chance(&self, number: u64) -> u64 {
        self.seed ^ number.wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    }

    /// Generates the schedule with the given number.
    #[must_use]
    pub fn nth(&self, number: u64) -> Scenario {
        let mut schedule = self.nth_without_new_stalls(number);
        schedule.renumber_manual_values();
        if !self.stalls_disks || swept(number).is_some() {
            return schedule;
        }
        let chance = Stream::of(self.chance(number), Force::Search, 13, 0);
        let mut draft = Draft::new(schedule, self.rule.clone(), chance, self.unit, self.stands);
        add_disk_stalls(&mut draft);
        draft.finish()
    }

    fn nth_without_new_stalls(&self, number: u64) -> Scenario {
        if let Some(failovers) = &self.failovers {
            return failovers.play(self.draft(Stream::of(self.chance(number), Force::Search, 12, 0)), number);
        }
        if let Some(swept) = swept(number) {
            return self.swept(swept);
        }
        let has_liars = !self.base.twins.is_empty() || self.base.spec().byzantine.is_some();
        if has_liars && number.is_multiple_of(LIARS_EVERY) {
            let mut draft = self.begun(number, 10);
            liars::play(&mut draft, number / LIARS_EVERY);
            return draft.finish();
        }
        let (block, place) = (number.saturating_sub(STORMS) / VARIATIONS, number % VARIATIONS);
        if block % 2 == 1 {
            return self.variation(block / 2, place);
        }
        self.storm(if number < STORMS { number } else { STORMS + block / 2 * VARIATIONS + place })
    }

    /// Generates the short schedule with the given number. Short schedules have their own numbering.
    pub(crate) fn brief(&self, number: u64) -> Scenario {
        let mut draft = self.draft(Stream::of(self.chance(number), Force::Search, 11, 0));
        brief::play(
            &mut draft,
            number,
            self.elects || self.stands.is_some(),
            self.elects && self.stands.is_none(),
        );
        draft.finish()
    }

    fn storm(&self, number: u64) -> Scenario {
        let seed = self.chance(number);
        let mut draft = self.draft(Stream::of(seed, Force::Search, 0, 0));
        draft.vary_length();
        draft.thin_out();
        match draft.chance.below(10) {
            0..2 => {
                draft.reseed();
                draft.vary_links();
                draft.vary_clients();
                rounds::play(&mut draft);
            }
            2..7 => {
                draft.reseed();
                draft.vary_links();
                draft.vary_clients();
                if !draft.one_in(6) { turns::contend(&mut draft) } else { turns::play(&mut draft) }
            }
            7..9 => {
                // The events of the trial run remain valid targets as long as nothing else changes.
                if draft.one_in(3) {
                    draft.reseed();
                }
                aims::take(&mut draft, &self.moments);
            }
            _ => {
                draft.reseed();
                draft.vary_links();
                draft.vary_clients();
                draft.storm();
            }
        }
        let mut scenario = draft.finish();
        if number % EXTRAS_EVERY == EXTRAS_EVERY - 1 {
            // Do not change the weights if there is an explicit quorum system, because the new quorums might not
            // overlap with it. The search also never changes a Byzantine node's weight.
            let is_free = scenario.quorums.is_none() && scenario.twins.is_empty();
            let changes = self.reconfigures && scenario.changes.is_empty() && is_free;
            let asked = scenario.entry.model == Some(Model::Kv);
            match number / EXTRAS_EVERY % 4 {
                1 if changes && extras::contest(&mut scenario, seed, self.unit) => {}
                1 | 3 if asked => extras::cut_off(&mut scenario, seed, self.unit),
                _ => extras::add(&mut scenario, seed, changes),
            }
        }
        scenario
    }
}

/// Returns a schedule's index among the sweep schedules, or `None` if it is not one. Each block of [`SWEEP_ONE_IN`]
/// schedules has one, at a varying position so that every shard gets its share.
const fn swept(number: u64) -> Option<u64> {
    let (place, own) = (number / SWEEP_EVERY, number % SWEEP_EVERY);
    let drawn = place.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32;
    if place >= 2 && drawn % SWEEP_EVERY == own { Some(place - 2) } else { None }
}

/// Estimates the median delay in µs, which the schedules use as their time unit.
fn typical(law: &Delay) -> u64 {
    let mut draws: Vec<u64> = (0..31).map(|i| law.draw(&mut Stream::of(0, Force::Search, 1, i)).0).collect();
    draws.sort_unstable();
    draws[15].clamp(500, 100_000)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{DURATION_MAX, FAULTS_MAX, INTERVENTIONS_MAX, from_json, gallery, to_json};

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
                let waits = scenario.entry.failover.is_some();
                assert!(drawn.duration <= if waits { DURATION_MAX } else { Span(LENGTH_MAX) });
                assert!(drawn.faults.len() <= FAULTS_MAX);
                assert!(drawn.interventions.len() <= INTERVENTIONS_MAX);
                assert_eq!(drawn, drawn.unsaid());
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
