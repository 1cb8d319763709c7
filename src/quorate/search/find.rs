//! Runs schedules until one violates a property.

use super::Schedules;
use super::shrink::describe_counterexample;
use crate::model::{RuleSpec, Violation};
use crate::scenario::Scenario;
use crate::sim::{Progress, Record, SimulatedRun};

/// The subset of schedules that a search tries: those whose number modulo `count` is `index`. The `count` shards
/// are disjoint and together cover every schedule.
///
/// ```
/// use quorate::search::Shard;
/// let shard = Shard::new(1, 4).expect("the second of four");
/// assert_eq!([0, 1, 2].map(|place| shard.schedule(place)), [1, 5, 9]);
/// assert_eq!(Shard::new(4, 4), None);
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard {
    pub(crate) index: u64,
    pub(crate) count: u64,
}

impl Shard {
    /// The shard that contains every fault schedule, for a search that is not split.
    pub const WHOLE: Self = Self { index: 0, count: 1 };

    /// The maximum number of shards. Up to this limit, overflow cannot make schedule numbers collide.
    const MOST: u64 = 1 << 32;

    /// Returns shard `index` (zero-based) of `count`, or `None` if `index` is out of range or `count` exceeds
    /// `MOST`.
    #[must_use]
    pub const fn new(index: u64, count: u64) -> Option<Self> {
        if index < count && count <= Self::MOST { Some(Self { index, count }) } else { None }
    }

    /// Returns the number of the schedule at `position` in this shard.
    #[must_use]
    pub const fn schedule(self, position: u64) -> u64 {
        self.index.wrapping_add(position.wrapping_mul(self.count))
    }
}

/// The target and the limits of a search.
#[derive(Clone, Debug)]
pub struct Options {
    /// The seed from which the schedules are generated.
    pub seed: u64,
    /// The subset of schedules to try.
    pub shard: Shard,
    /// The maximum number of schedules to try, or `None` for no limit.
    pub schedules: Option<u64>,
    /// The property whose violation ends the search, or `None` for any property.
    pub property: Option<&'static str>,
    /// Whether to ignore violations of properties that the protocol does not guarantee under the schedule's
    /// conditions. Such a violation still counts if a flaw causes it, that is, if the property holds when the
    /// schedule runs without flaws.
    pub guaranteed_only: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self { seed: 0, shard: Shard::WHOLE, schedules: None, property: None, guaranteed_only: false }
    }
}

/// The state of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FinderStatus {
    /// There are more schedules to try.
    Running,
    /// A violation was found: see [`Finder::found`].
    Found,
    /// All schedules within the limit were tried.
    Exhausted,
}

/// The rules of a protocol that have fired in any schedule so far.
#[derive(Clone, Debug)]
pub struct Coverage {
    rules: &'static [RuleSpec],
    fired: Vec<bool>,
}

impl Coverage {
    /// Returns the total number of protocol rules that coverage is measured against.
    #[must_use]
    pub fn rules(&self) -> usize {
        self.rules.len()
    }

    /// Returns the number of protocol rules that have fired in at least one fault schedule.
    #[must_use]
    pub fn fired(&self) -> usize {
        self.fired.iter().filter(|fired| **fired).count()
    }

    /// Returns the protocol rules that no fault schedule has triggered. These include all rules of disabled flaws
    /// and settings.
    pub(crate) fn unfired_rules(&self) -> impl Iterator<Item = &'static RuleSpec> + '_ {
        self.rules.iter().zip(&self.fired).filter(|(_, fired)| !**fired).map(|(word, _)| word)
    }
}

/// A schedule that violates a property.
#[derive(Clone, Debug, PartialEq)]
pub struct FailingSchedule {
    /// The number of the schedule.
    pub schedule: u64,
    /// The generated scenario, before any shrinking.
    pub scenario: Scenario,
    /// The violation of the requested property, or the first violation if no property was requested.
    pub violation: Violation,
}

impl FailingSchedule {
    /// Returns a copy whose scenario has a title, a description and a claim about the violation.
    #[must_use]
    pub(crate) fn with_description(&self) -> Self {
        Self {
            scenario: describe_counterexample(&self.scenario, &self.violation, self.schedule),
            ..self.clone()
        }
    }
}

/// An incremental search for a schedule that violates a property.
///
/// ```
/// use quorate::{scenario, search::{Finder, Options, FinderStatus}};
/// let mut around = scenario::find("paxos/two-proposers").expect("a scenario").clone();
/// around.settings.set_flaw("ignores-accepted", true);
/// let mut finder = Finder::new(&around, Options::default());
/// while finder.advance(10_000) == FinderStatus::Running {}
/// let found = finder.found().expect("a schedule that shows the flaw");
/// assert!(found.schedule < 20_000);
/// ```
pub struct Finder {
    schedules: Schedules,
    options: Options,
    /// The number of schedules that were run to their end.
    schedules_tried: u64,
    /// The number of schedules that had no violation but an inconclusive check.
    inconclusive_count: u64,
    /// The checks that were skipped because they did not apply to a schedule.
    skipped_checks: Vec<crate::model::InconclusivePeriod>,
    event_limit_hit_count: u64,
    coverage: Coverage,
    /// The schedule that is being run.
    current_run: Option<ScheduleRun>,
    /// All properties violated so far, in the order of their first violation.
    violated_properties: Vec<&'static str>,
    found: Option<FailingSchedule>,
}

struct ScheduleRun {
    scenario: Scenario,
    simulation: Box<dyn SimulatedRun>,
    /// The number of trace records already counted towards rule coverage.
    records_scanned: usize,
    hit_event_limit: bool,
    /// A violation of a property that is not guaranteed. While this is set, `simulation` reruns the schedule without
    /// flaws to determine whether a flaw caused the violation.
    unconfirmed_violation: Option<Violation>,
}

/// The same scenario with all flaws disabled.
pub(super) fn without_flaws(scenario: &Scenario) -> Scenario {
    let mut sound = scenario.clone();
    scenario.settings.flaws().for_each(|flaw| sound.settings.set_flaw(flaw, false));
    sound
}

/// The amount of simulation work between two checks for violations.
const WORK_PER_SLICE: u32 = 256;
/// The approximate work needed to generate and set up a schedule.
const SCHEDULE_SETUP_COST: u32 = 64;

impl Finder {
    /// Starts a search over schedules derived from `scenario`.
    #[must_use]
    pub fn new(scenario: &Scenario, options: Options) -> Self {
        let rules = scenario.spec().rules;
        Self {
            schedules: Schedules::new(scenario, options.seed),
            options,
            schedules_tried: 0,
            inconclusive_count: 0,
            skipped_checks: Vec::new(),
            event_limit_hit_count: 0,
            coverage: Coverage { rules, fired: vec![false; rules.len()] },
            current_run: None,
            violated_properties: Vec::new(),
            found: None,
        }
    }

    /// Continues the search for about `work` units, as defined by [`SimulatedRun::advance`]. A few thousand units take a
    /// few milliseconds.
    pub fn advance(&mut self, work: u32) -> FinderStatus {
        let mut left = work;
        while self.found.is_none() {
            if self.current_run.is_none() {
                if self.options.schedules.is_some_and(|most| self.schedules_tried >= most) {
                    return FinderStatus::Exhausted;
                }
                if left == 0 {
                    return FinderStatus::Running;
                }
                let scenario = self.schedules.nth(self.options.shard.schedule(self.schedules_tried));
                self.current_run = Some(ScheduleRun {
                    simulation: scenario.run(),
                    scenario,
                    records_scanned: 0,
                    hit_event_limit: false,
                    unconfirmed_violation: None,
                });
                left = left.saturating_sub(SCHEDULE_SETUP_COST);
            }
            if left == 0 {
                return FinderStatus::Running;
            }
            self.run_slice();
            left = left.saturating_sub(WORK_PER_SLICE);
        }
        FinderStatus::Found
    }

    /// Advances the current fault schedule's simulation by `WORK_PER_SLICE`, and checks for violations.
    fn run_slice(&mut self) {
        let Some(run) = &mut self.current_run else { return };
        let progress = run.simulation.advance(WORK_PER_SLICE);
        run.hit_event_limit |= progress == Progress::TooLong;
        if let Some(suspect) = &run.unconfirmed_violation {
            let breaks = run.simulation.violations().iter().any(|other| other.property == suspect.property);
            if breaks || progress != Progress::Running {
                let violation = run.unconfirmed_violation.take().filter(|_| !breaks);
                self.finish_schedule(violation);
            }
            return;
        }
        let records = run.simulation.trace().records();
        for rule in records[run.records_scanned..].iter().filter_map(Record::rule) {
            if let Some(fired) = self.coverage.fired.get_mut(usize::from(rule.code)) {
                *fired = true;
            }
        }
        run.records_scanned = records.len();
        let Options { property, guaranteed_only, .. } = self.options;
        let Scenario { entry, settings, .. } = &run.scenario;
        let wanted = |violation: &&Violation| property.is_none_or(|wanted| wanted == violation.property.id);
        let is_guaranteed = |violation: &&Violation| {
            !guaranteed_only || entry.promises(violation.property.id, run.simulation.plan(), settings)
        };
        let mut broken = run.simulation.violations().iter().filter(wanted);
        let violation = broken.clone().find(is_guaranteed).cloned();
        if violation.is_none() && progress == Progress::Running {
            return;
        }
        let suspect =
            broken.next().filter(|_| violation.is_none() && settings.flaws().next().is_some()).cloned();
        for violation in run.simulation.violations() {
            if !self.violated_properties.contains(&violation.property.id) {
                self.violated_properties.push(violation.property.id);
            }
        }
        if suspect.is_some() {
            (run.unconfirmed_violation, run.simulation) = (suspect, without_flaws(&run.scenario).run());
            return;
        }
        self.finish_schedule(violation);
    }

    /// Finishes the current schedule. `violation` is set if the schedule is a counterexample that ends the search.
    fn finish_schedule(&mut self, violation: Option<Violation>) {
        let Some(run) = self.current_run.take() else { return };
        let schedule = self.options.shard.schedule(self.schedules_tried);
        self.schedules_tried += 1;
        if violation.is_none() {
            self.event_limit_hit_count += u64::from(run.hit_event_limit);
            let has_given_up = run.simulation.undecided().iter().any(|check| !check.is_skipped());
            self.inconclusive_count += u64::from(run.hit_event_limit || has_given_up);
            if self.skipped_checks.is_empty() {
                self.skipped_checks
                    .extend(run.simulation.undecided().iter().filter(|check| check.is_skipped()));
            }
        }
        self.found =
            violation.map(|violation| FailingSchedule { schedule, scenario: run.scenario, violation });
    }

    /// The number of schedules that were run to their end, or to a violation.
    #[must_use]
    pub const fn tried(&self) -> u64 {
        self.schedules_tried
    }

    /// Returns the number of schedules that had no violation but were inconclusive.
    #[must_use]
    pub const fn undecided(&self) -> u64 {
        self.inconclusive_count
    }

    /// Returns the checks that were skipped in at least one schedule.
    pub(crate) fn skipped_checks(&self) -> &[crate::model::InconclusivePeriod] {
        &self.skipped_checks
    }

    /// Returns the number of schedules that were inconclusive because they reached the event limit.
    #[must_use]
    pub const fn cut_short(&self) -> u64 {
        self.event_limit_hit_count
    }

    /// Returns which protocol rules have fired in the search so far.
    #[must_use]
    pub const fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// Returns the IDs of all violated properties, in the order of their first violation.
    #[must_use]
    pub fn broken(&self) -> &[&'static str] {
        &self.violated_properties
    }

    /// The violation that was found.
    #[must_use]
    pub const fn found(&self) -> Option<&FailingSchedule> {
        self.found.as_ref()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario;
    use std::collections::BTreeSet;

    #[test]
    fn shards_are_apart_and_make_up_the_whole() {
        for count in 1..8 {
            let mut taken = BTreeSet::new();
            for index in 0..count {
                let shard = Shard::new(index, count).expect("a shard");
                for position in 0..100 {
                    assert!(taken.insert(shard.schedule(position)), "taken twice");
                }
            }
            assert_eq!(taken, (0..100 * count).collect());
        }
    }

    #[test]
    fn slices_of_any_size_give_the_same() {
        let mut around = scenario::find("paxos/two-proposers").expect("a scenario").clone();
        around.settings.set_flaw("accepts-below-promise", true);
        let search = |work| {
            let options = Options { schedules: Some(2_000), ..Options::default() };
            let mut finder = Finder::new(&around, options);
            while finder.advance(work) == FinderStatus::Running {}
            (finder.tried(), finder.coverage().fired.clone(), finder.found().cloned())
        };
        let whole = search(u32::MAX);
        assert!(whole.2.is_some());
        assert_eq!(search(1), whole);
        assert_eq!(search(3_001), whole);
    }

    #[test]
    fn a_search_ends_where_it_is_told_to() {
        let around = scenario::find("vote/weights-decide").expect("a scenario");
        let mut finder = Finder::new(around, Options { schedules: Some(9), ..Options::default() });
        while finder.advance(100) == FinderStatus::Running {}
        assert_eq!((finder.tried(), finder.found()), (9, None));
        assert_eq!(finder.advance(100), FinderStatus::Exhausted);
        let coverage = finder.coverage();
        assert!(coverage.fired() > 3 && coverage.fired() < coverage.rules());
        assert_eq!(coverage.unfired_rules().count(), coverage.rules() - coverage.fired());
    }
}
