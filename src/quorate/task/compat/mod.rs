//! What Quorate no longer uses, kept for programs that do: runs a scenario once for each of some values of one thing
//! in it. The values are tried in an order that spreads over the whole range from the start.
#![allow(deprecated, reason = "these items use each other")]

use super::{TaskReport, TimeSlicedComputation};
use crate::model::{NodeId, Time};
use crate::scenario::{LocalizedText, Scenario, from_json, to_json, words};
use crate::sim::{Operation, Progress, SimulatedRun};
use crate::sweep::RunOutcome;
use serde::{Deserialize, Serialize};
use std::cmp::Reverse;

/// The thing of a scenario that is varied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Varied {
    /// The start of a fault, in µs. Its length stays.
    Fault(usize),
    /// The weight of a node.
    Weight(NodeId),
    /// The threshold of a phase.
    Threshold(usize),
}

impl Varied {
    /// The scenario with another value; `None` if it has no such thing.
    #[must_use]
    pub fn with(self, scenario: &Scenario, value: u64) -> Option<Scenario> {
        let mut changed = scenario.clone();
        match self {
            Self::Fault(place) => {
                changed.set_fault(place, scenario.fault_spec(place)?.moved_to(Time(value)));
                changed.faults[scenario.fault_group_range(place)]
                    .iter_mut()
                    .for_each(|own| own.enabled = true);
            }
            Self::Weight(node) => {
                scenario.weights.get(node.index())?;
                changed.set_weight(node, u8::try_from(value).ok()?);
            }
            Self::Threshold(phase) => *changed.thresholds.get_mut(phase)? = u32::try_from(value).ok()?,
        }
        Some(changed)
    }

    /// The scenario without the fault that is varied.
    fn without(self, scenario: &Scenario) -> Option<Scenario> {
        let Self::Fault(place) = self else { return None };
        let mut without = scenario.clone();
        without
            .faults
            .get_mut(scenario.fault_group_range(place))?
            .iter_mut()
            .for_each(|own| own.enabled = false);
        Some(without)
    }

    /// The first moment at which this value makes a difference.
    const fn since(self, value: u64) -> Time {
        match self {
            Self::Fault(_) => Time(value),
            Self::Weight(_) | Self::Threshold(_) => Time(0),
        }
    }
}

/// The scenario and the values to try.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct WhatIfOrder {
    /// The scenario as a JSON document.
    pub document: String,
    /// The varied part of the scenario.
    pub varied: Varied,
    /// Its values.
    pub values: Vec<u64>,
}

impl WhatIfOrder {
    /// The order to try these values; `None` if the scenario has no such thing. The present value makes no
    /// difference to the order, so that it stays the same while a person changes that.
    #[must_use]
    pub fn new(scenario: &Scenario, varied: Varied, values: Vec<u64>) -> Option<Self> {
        let first = *values.first()?;
        let document = to_json(&varied.with(&scenario.without_second_run().without_annotations(), first)?);
        Some(Self { document, varied, values })
    }
}

/// The result of one value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Fate {
    /// Whether something broke or got stuck.
    pub outcome: RunOutcome,
    /// The longest time that a client waited for an answer, in µs. Waits that ended before the fault began do not
    /// count.
    pub wait_us: u64,
    /// The same without the fault; 0 if no fault is varied.
    pub usual_us: u64,
}

/// The waits of the clients in a run: when each ended, and its length in µs.
type Waits = Vec<(Time, u64)>;

fn waits(run: &dyn SimulatedRun) -> Waits {
    let wait = |one: &Operation| {
        let end = one.returned.map_or(run.computed(), |(at, ..)| at);
        (end, (end - one.called).0)
    };
    run.history().operations().iter().map(wait).collect()
}

/// The longest wait that did not end before a moment.
fn longest(waits: &Waits, since: Time) -> u64 {
    waits.iter().filter(|(end, _)| *end >= since).map(|(_, wait)| *wait).max().unwrap_or(0)
}

/// The results so far, by value.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct WhatIfReport {
    /// In the order of the values; `None`: not tried yet.
    pub fates: Vec<Option<Fate>>,
}

/// The result of a value, in a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Nothing broke, and clients waited no longer than usual.
    Fine,
    /// Clients waited half as long again as usual.
    Slower,
    /// The run was cut short, or a check gave up.
    Undecided,
    /// Something did not happen in time.
    Stuck,
    /// An acknowledged write was lost.
    Lost,
    /// A property broke that must always hold.
    Unsafe,
}

impl Tone {
    /// All of them, the best first.
    pub const ALL: [Self; 6] =
        [Self::Fine, Self::Slower, Self::Undecided, Self::Stuck, Self::Unsafe, Self::Lost];
}

impl From<RunOutcome> for Tone {
    fn from(outcome: RunOutcome) -> Self {
        match outcome {
            RunOutcome::Unsafe => Self::Unsafe,
            RunOutcome::Lost => Self::Lost,
            RunOutcome::Stuck => Self::Stuck,
            RunOutcome::Undecided => Self::Undecided,
            RunOutcome::Fine => Self::Fine,
        }
    }
}

/// The tones of some values. The usual wait is that without the fault, or that with the best value.
#[must_use]
pub fn tones(known: &[(u64, Fate)]) -> Vec<(u64, Tone)> {
    let least = known.iter().map(|(_, outcome)| outcome.wait_us).min().unwrap_or(0);
    let tone = |outcome: &Fate| {
        let usual = outcome.usual_us.max(least);
        let is_slower = outcome.outcome == RunOutcome::Fine && outcome.wait_us > usual + usual / 2;
        if is_slower { Tone::Slower } else { outcome.outcome.into() }
    };
    known.iter().map(|(value, outcome)| (*value, tone(outcome))).collect()
}

/// Groups neighbouring values with the same tone: the first value, the last one, and the tone.
#[must_use]
pub fn stretches(known: &[(u64, Fate)]) -> Vec<(u64, u64, Tone)> {
    let of = |run: &[(u64, Tone)]| Some((run.first()?.0, run.last()?.0, run.first()?.1));
    tones(known).chunk_by(|(_, one), (_, next)| one == next).filter_map(of).collect()
}

/// The first value with the worst outcome; among those that end well, with the longest wait.
#[must_use]
pub fn worst(known: &[(u64, Fate)]) -> Option<(u64, Fate)> {
    // Waits are compared only between runs whose outcome is fine.
    let wait = |outcome: Fate| if outcome.outcome == RunOutcome::Fine { outcome.wait_us } else { 0 };
    let rank = |outcome: Fate| (Reverse(outcome.outcome), wait(outcome));
    known.iter().copied().rev().max_by_key(|(_, outcome)| rank(*outcome))
}

/// Work per slice, in the unit of [`SimulatedRun::advance`].
const SLICE: u32 = 4_000;

struct WhatIf {
    scenario: Scenario,
    order: WhatIfOrder,
    /// The places of the values that are left, the next one last.
    left: Vec<usize>,
    /// The run being computed, and the place of its value; `None`: the run without the fault.
    running: Option<(Option<usize>, Box<dyn SimulatedRun>)>,
    /// The waits without the fault.
    usual: Waits,
    report: WhatIfReport,
}

/// Begins to try the values.
///
/// # Errors
/// If the document is not a scenario, or has nothing that could be varied so.
pub(super) fn begin(order: &WhatIfOrder) -> Result<Box<dyn TimeSlicedComputation>, LocalizedText> {
    let scenario = from_json(&order.document).map_err(super::localize_error)?;
    if order.values.iter().any(|value| order.varied.with(&scenario, *value).is_none()) {
        return Err(words!("This parameter cannot be varied in this scenario."));
    }
    let mut left: Vec<usize> = (0..order.values.len()).collect();
    // Neighbours have their bits reversed far apart.
    left.sort_by_key(|place| Reverse(place.reverse_bits()));
    let report = WhatIfReport { fates: vec![None; left.len()] };
    let running = order.varied.without(&scenario).map(|without| (None, without.run()));
    Ok(Box::new(WhatIf { scenario, order: order.clone(), left, running, usual: Waits::new(), report }))
}

impl TimeSlicedComputation for WhatIf {
    fn advance(&mut self) -> bool {
        let Some((place, mut run)) = self.running.take().or_else(|| {
            let place = self.left.pop()?;
            let scenario = self.order.varied.with(&self.scenario, self.order.values[place])?;
            Some((Some(place), scenario.run()))
        }) else {
            return false;
        };
        if run.advance(SLICE) == Progress::Running {
            self.running = Some((place, run));
        } else if let Some(place) = place {
            let since = self.order.varied.since(self.order.values[place]);
            let (wait_us, usual_us) = (longest(&waits(&*run), since), longest(&self.usual, since));
            self.report.fates[place] = Some(Fate { outcome: RunOutcome::of(&*run), wait_us, usual_us });
        } else {
            self.usual = waits(&*run);
        }
        self.running.is_some() || !self.left.is_empty()
    }

    fn report(&self) -> TaskReport {
        TaskReport::WhatIf(self.report.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::find;
    use crate::session::{Action, Edit, Session};
    use crate::task::{Task, TaskRequest, crossed};

    fn fates(order: WhatIfOrder) -> Vec<Fate> {
        let mut task = Task::new(&crossed(&TaskRequest::WhatIf(order)));
        while task.advance() {}
        let TaskReport::WhatIf(report) = crossed(&task.report()) else { panic!("a report of fates") };
        report.fates.into_iter().map(|outcome| outcome.expect("tried")).collect()
    }

    #[test]
    fn a_later_crash_of_the_leader_keeps_clients_waiting() {
        let scenario = find("raft/leader-crash").expect("a scenario");
        let values = vec![0, 1_010_000, 2_300_000];
        let order = WhatIfOrder::new(scenario, Varied::Fault(0), values).expect("a fault");
        let found = fates(order);
        assert!(found.iter().all(|outcome| outcome.outcome == RunOutcome::Fine), "{found:?}");
        let [_, crash, late] = found[..] else { panic!("{found:?}") };
        assert!(crash.wait_us > 3 * crash.usual_us, "without a leader nobody answers: {found:?}");
        assert!(late.wait_us < 150_000 && late.usual_us < 150_000, "earlier waits do not count: {found:?}");
    }

    #[test]
    fn thresholds_that_do_not_meet_are_unsafe() {
        let scenario = find("paxos/unsafe-thresholds").expect("a scenario");
        let order = WhatIfOrder::new(scenario, Varied::Threshold(0), vec![3, 4]).expect("a phase");
        let found = fates(order);
        assert_eq!((found[0].outcome, found[1].outcome), (RunOutcome::Unsafe, RunOutcome::Fine), "{found:?}");
    }

    #[test]
    fn a_write_is_lost_in_a_split_brain_but_not_on_the_disk_of_a_crashed_node() {
        let outcome = |scenario: &Scenario, at| {
            fates(WhatIfOrder::new(scenario, Varied::Fault(0), vec![at]).expect("a fault"))[0].outcome
        };
        let split = find("primary-backup/split-brain").expect("a scenario");
        assert_eq!([0, split.duration.0].map(|at| outcome(split, at)), [RunOutcome::Lost, RunOutcome::Fine]);
        let down = from_json(
            r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 1000, "faults": [
                {"crash": "S1", "from": 990}, {"crash": "S2", "from": 990}, {"pause": "S3", "from": 0}]}"#,
        );
        assert_eq!(outcome(&down.expect("a scenario"), 990_000), RunOutcome::Stuck, "no node is left");
    }

    #[test]
    fn the_worst_value_comes_first_and_neighbours_are_grouped() {
        let fate = |outcome, wait_us| Fate { outcome, wait_us, usual_us: 0 };
        let fine =
            [(1, fate(RunOutcome::Fine, 8)), (2, fate(RunOutcome::Fine, 9)), (3, fate(RunOutcome::Fine, 9))];
        assert_eq!(worst(&fine), Some(fine[1]));
        let mixed = [
            fine[0],
            fine[1],
            (4, fate(RunOutcome::Stuck, 8)),
            (5, fate(RunOutcome::Unsafe, 8)),
            (6, fate(RunOutcome::Unsafe, 9)),
        ];
        assert_eq!(worst(&mixed), Some(mixed[3]));
        let found = stretches(&mixed);
        assert_eq!(found, [(1, 2, Tone::Fine), (4, 4, Tone::Stuck), (5, 6, Tone::Unsafe)]);
        assert_eq!(
            stretches(&[(1, fate(RunOutcome::Fine, 20)), (2, fate(RunOutcome::Fine, 31))])[1].2,
            Tone::Slower
        );
        assert_eq!((worst(&[]), stretches(&[])), (None, vec![]));
    }

    #[test]
    fn an_early_report_is_spread_over_the_whole_range() {
        let scenario = find("raft/leader-crash").expect("a scenario");
        let order = WhatIfOrder::new(scenario, Varied::Fault(0), (0..64).map(|n| n * 30_000).collect());
        let mut task = Task::new(&TaskRequest::WhatIf(order.expect("a fault")));
        let known = |task: &Task| {
            let TaskReport::WhatIf(report) = task.report() else { panic!("a report of fates") };
            (0..64).filter(|place| report.fates[*place].is_some()).collect::<Vec<_>>()
        };
        while known(&task).len() < 4 {
            task.advance();
        }
        assert_eq!(known(&task), [0, 16, 32, 48]);
    }

    #[test]
    fn a_value_that_is_chosen_gives_the_run_that_was_tried() {
        let scenario = find("raft/leader-crash").expect("a scenario");
        type Change = fn(&Scenario) -> Edit;
        let edits: [(Varied, u64, Change); 3] = [
            (Varied::Fault(0), 700_000, |scenario| {
                Edit::SetFault(0, scenario.faults[0].fault.moved_to(Time(700_000)))
            }),
            (Varied::Weight(NodeId::at(1)), 5, |_| Edit::Weight(NodeId::at(1), 5)),
            (Varied::Threshold(1), 6, |_| Edit::Threshold(1, 6)),
        ];
        for (varied, value, edit) in edits {
            let mut session = Session::new(scenario.clone(), None);
            session.apply(Action::Edit(edit(scenario), None));
            let tried = varied.with(scenario, value).expect("a change");
            assert_eq!(session.scenario().without_annotations(), tried.without_annotations(), "{varied:?}");
        }
    }
}
