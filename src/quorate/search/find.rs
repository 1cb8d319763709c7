//! Runs schedules until one violates a property.

use super::Schedules;
use super::shrink::told;
use crate::model::{Lang, RuleWord, Violation};
use crate::scenario::Scenario;
use crate::sim::{Cluster, Progress, Record};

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
    pub(crate) of: u64,
}

impl Shard {
    /// The shard that contains every fault schedule, for a search that is not split.
    pub const WHOLE: Self = Self { index: 0, of: 1 };

    /// The maximum number of shards. Up to this limit, overflow cannot make schedule numbers collide.
    pub const MOST: u64 = 1 << 32;

    /// Returns shard `index` (zero-based) of `count`, or `None` if `index` is out of range or `count` exceeds
    /// [`Self::MOST`].
    #[must_use]
    pub const fn new(index: u64, of: u64) -> Option<Self> {
        if index < of && of <= Self::MOST { Some(Self { index, of }) } else { None }
    }

    /// Returns the number of the schedule at `position` in this shard.
    #[must_use]
    pub const fn schedule(self, place: u64) -> u64 {
        self.index.wrapping_add(place.wrapping_mul(self.of))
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
    pub promised_only: bool,
}

impl Default for Options {
    fn default() -> Self {
        Self { seed: 0, shard: Shard::WHOLE, schedules: None, property: None, promised_only: false }
    }
}

/// The state of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Search {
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
    words: &'static [RuleWord],
    fired: Vec<bool>,
}

impl Coverage {
    /// Returns the total number of protocol rules that coverage is measured against.
    #[must_use]
    pub fn rules(&self) -> usize {
        self.words.len()
    }

    /// Returns the number of protocol rules that have fired in at least one fault schedule.
    #[must_use]
    pub fn fired(&self) -> usize {
        self.fired.iter().filter(|fired| **fired).count()
    }

    /// Returns the protocol rules that no fault schedule has triggered. These include all rules of disabled flaws
    /// and settings.
    pub fn never(&self) -> impl Iterator<Item = &'static RuleWord> + '_ {
        self.words.iter().zip(&self.fired).filter(|(_, fired)| !**fired).map(|(word, _)| word)
    }
}

/// A schedule that violates a property.
#[derive(Clone, Debug, PartialEq)]
pub struct Found {
    /// The number of the schedule.
    pub schedule: u64,
    /// The generated scenario, before any shrinking.
    pub scenario: Scenario,
    /// The violation of the requested property, or the first violation if no property was requested.
    pub violation: Violation,
}

impl Found {
    /// Returns a copy whose scenario has a title, a description and a claim about the violation.
    #[must_use]
    pub fn retold(&self) -> Self {
        Self { scenario: told(&self.scenario, &self.violation, self.schedule), ..self.clone() }
    }

    /// Returns a sentence that explains which property was violated and why.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        self.violation.witness.sentence(lang)
    }
}

/// An incremental search for a schedule that violates a property.
///
/// ```
/// use quorate::{scenario, search::{Finder, Options, Search}};
/// let mut around = scenario::find("paxos/two-proposers").expect("a scenario").clone();
/// around.settings.set_flaw("ignores-accepted", true);
/// let mut finder = Finder::new(&around, Options::default());
/// while finder.advance(10_000) == Search::Running {}
/// let found = finder.found().expect("a schedule that shows the flaw");
/// assert!(found.schedule < 20_000);
/// ```
pub struct Finder {
    schedules: Schedules,
    options: Options,
    /// The number of schedules that were run to their end.
    tried: u64,
    /// The number of schedules that had no violation but an inconclusive check.
    undecided: u64,
    /// The checks that were skipped because they did not apply to a schedule.
    unchecked: Vec<crate::model::Undecided>,
    cut_short: u64,
    coverage: Coverage,
    /// The schedule that is being run.
    run: Option<Run>,
    /// All properties violated so far, in the order of their first violation.
    others: Vec<&'static str>,
    found: Option<Found>,
}

struct Run {
    scenario: Scenario,
    cluster: Box<dyn Cluster>,
    /// The number of trace records already counted towards rule coverage.
    seen: usize,
    is_cut_short: bool,
    /// A violation of a property that is not guaranteed. While this is set, `cluster` reruns the schedule without
    /// flaws to determine whether a flaw caused the violation.
    suspect: Option<Violation>,
}

/// The same scenario with all flaws disabled.
pub(super) fn without_flaws(scenario: &Scenario) -> Scenario {
    let mut sound = scenario.clone();
    scenario.settings.flaws().for_each(|flaw| sound.settings.set_flaw(flaw, false));
    sound
}

/// The amount of simulation work between two checks for violations.
const SLICE: u32 = 256;
/// The approximate work needed to generate and set up a schedule.
const SETUP: u32 = 64;

impl Finder {
    /// Starts a search over schedules derived from `scenario`.
    #[must_use]
    pub fn new(scenario: &Scenario, options: Options) -> Self {
        let words = scenario.spec().rules;
        Self {
            schedules: Schedules::new(scenario, options.seed),
            options,
            tried: 0,
            undecided: 0,
            unchecked: Vec::new(),
            cut_short: 0,
            coverage: Coverage { words, fired: vec![false; words.len()] },
            run: None,
            others: Vec::new(),
            found: None,
        }
    }

    /// Continues the search for about `work` units, as defined by [`Cluster::advance`]. A few thousand units take a
    /// few milliseconds.
    pub fn advance(&mut self, work: u32) -> Search {
        let mut left = work;
        while self.found.is_none() {
            if self.run.is_none() {
                if self.options.schedules.is_some_and(|most| self.tried >= most) {
                    return Search::Exhausted;
                }
                if left == 0 {
                    return Search::Running;
                }
                let scenario = self.schedules.nth(self.options.shard.schedule(self.tried));
                self.run = Some(Run {
                    cluster: scenario.run(),
                    scenario,
                    seen: 0,
                    is_cut_short: false,
                    suspect: None,
                });
                left = left.saturating_sub(SETUP);
            }
            if left == 0 {
                return Search::Running;
            }
            self.go_on();
            left = left.saturating_sub(SLICE);
        }
        Search::Found
    }

    /// Advances the current fault schedule's simulation by `WORK_PER_SLICE`, and checks for violations.
    fn go_on(&mut self) {
        let Some(run) = &mut self.run else { return };
        let progress = run.cluster.advance(SLICE);
        run.is_cut_short |= progress == Progress::TooLong;
        if let Some(suspect) = &run.suspect {
            let breaks = run.cluster.violations().iter().any(|other| other.property == suspect.property);
            if breaks || progress != Progress::Running {
                let violation = run.suspect.take().filter(|_| !breaks);
                self.end(violation);
            }
            return;
        }
        let records = run.cluster.trace().records();
        for rule in records[run.seen..].iter().filter_map(Record::rule) {
            if let Some(fired) = self.coverage.fired.get_mut(usize::from(rule.code)) {
                *fired = true;
            }
        }
        run.seen = records.len();
        let Options { property, promised_only, .. } = self.options;
        let Scenario { entry, settings, .. } = &run.scenario;
        let wanted = |violation: &&Violation| property.is_none_or(|wanted| wanted == violation.property.id);
        let promised = |violation: &&Violation| {
            !promised_only || entry.promises(violation.property.id, run.cluster.plan(), settings)
        };
        let mut broken = run.cluster.violations().iter().filter(wanted);
        let violation = broken.clone().find(promised).cloned();
        if violation.is_none() && progress == Progress::Running {
            return;
        }
        let suspect =
            broken.next().filter(|_| violation.is_none() && settings.flaws().next().is_some()).cloned();
        for violation in run.cluster.violations() {
            if !self.others.contains(&violation.property.id) {
                self.others.push(violation.property.id);
            }
        }
        if suspect.is_some() {
            (run.suspect, run.cluster) = (suspect, without_flaws(&run.scenario).run());
            return;
        }
        self.end(violation);
    }

    /// Finishes the current schedule. `violation` is set if the schedule is a counterexample that ends the search.
    fn end(&mut self, violation: Option<Violation>) {
        let Some(run) = self.run.take() else { return };
        let schedule = self.options.shard.schedule(self.tried);
        self.tried += 1;
        if violation.is_none() {
            self.cut_short += u64::from(run.is_cut_short);
            let has_given_up = run.cluster.undecided().iter().any(|doubt| !doubt.is_skipped());
            self.undecided += u64::from(run.is_cut_short || has_given_up);
            if self.unchecked.is_empty() {
                self.unchecked.extend(run.cluster.undecided().iter().filter(|doubt| doubt.is_skipped()));
            }
        }
        self.found = violation.map(|violation| Found { schedule, scenario: run.scenario, violation });
    }

    /// The number of schedules that were run to their end, or to a violation.
    #[must_use]
    pub const fn tried(&self) -> u64 {
        self.tried
    }

    /// Returns the number of schedules that had no violation but were inconclusive.
    #[must_use]
    pub const fn undecided(&self) -> u64 {
        self.undecided
    }

    /// Returns the checks that were skipped in at least one schedule.
    pub(crate) fn unchecked(&self) -> &[crate::model::Undecided] {
        &self.unchecked
    }

    /// Returns the number of schedules that were inconclusive because they reached the event limit.
    #[must_use]
    pub const fn cut_short(&self) -> u64 {
        self.cut_short
    }

    /// Returns which protocol rules have fired in the search so far.
    #[must_use]
    pub const fn coverage(&self) -> &Coverage {
        &self.coverage
    }

    /// Returns the IDs of all violated properties, in the order of their first violation.
    #[must_use]
    pub fn broken(&self) -> &[&'static str] {
        &self.others
    }

    /// The violation that was found.
    #[must_use]
    pub const fn found(&self) -> Option<&Found> {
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
        for of in 1..8 {
            let mut taken = BTreeSet::new();
            for index in 0..of {
                let shard = Shard::new(index, of).expect("a shard");
                for place in 0..100 {
                    assert!(taken.insert(shard.schedule(place)), "taken twice");
                }
            }
            assert_eq!(taken, (0..100 * of).collect());
        }
    }

    #[test]
    fn slices_of_any_size_give_the_same() {
        let mut around = scenario::find("paxos/two-proposers").expect("a scenario").clone();
        around.settings.set_flaw("accepts-below-promise", true);
        let search = |work| {
            let options = Options { schedules: Some(2_000), ..Options::default() };
            let mut finder = Finder::new(&around, options);
            while finder.advance(work) == Search::Running {}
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
        while finder.advance(100) == Search::Running {}
        assert_eq!((finder.tried(), finder.found()), (9, None));
        assert_eq!(finder.advance(100), Search::Exhausted);
        let coverage = finder.coverage();
        assert!(coverage.fired() > 3 && coverage.fired() < coverage.rules());
        assert_eq!(coverage.never().count(), coverage.rules() - coverage.fired());
    }
}
