//! Measures an outage in other runs, because one run is only one sample.
//!
//! Each sample has another seed, and the fault happens up to one outage later. A sample counts only if the same nodes
//! lead when the fault strikes, and the outage begins for the same reason. Another seed often elects another leader, so
//! after a mismatch the samples keep the run's own seed until its leader is elected, and then until the fault.

use super::TimedRun;
use crate::model::sliced::{SlicedComputation, pause};
use crate::model::{NodeSet, OutageCause, Span, Time};
use crate::scenario::{Scenario, is_short};
use crate::sim::{ManualAction, Progress, SimulatedRun};
use crate::verdict::{Outage, RequestSummary, RunSummary};

/// The number of samples wanted.
const SAMPLE_COUNT: u64 = 30;
/// The number of runs after which the search for samples stops.
const RUNS_MAX: u64 = 60;
/// The number of trace records in all runs together after which the search stops too.
const RECORDS_MAX: usize = 4_000_000;
/// The number of times that a sample's run is extended, each time twice as far, while its outage has not ended.
const EXTENSIONS_MAX: u32 = 5;
/// The amount of simulation work to do before yielding to the caller, in the unit of [`SimulatedRun::advance`].
const WORK_PER_SLICE: u32 = 4_000;

/// The least and the greatest length of an outage in other runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OutageRange {
    /// The number of runs, which is 30 unless few runs have a comparable outage. It is at least 2.
    pub runs: u32,
    /// The least length.
    pub least: Span,
    /// The greatest length.
    pub most: Span,
    /// Whether an outage had not ended when its run was stopped, so that `most` is only a lower bound.
    pub has_open_outage: bool,
}

/// What an outage in another run must have in common with the original.
#[derive(Clone, Copy)]
struct Failure {
    /// The start or end of the fault that precedes the outage.
    at: Time,
    leaders: NodeSet,
    shard: NodeSet,
    cause: OutageCause,
    /// Whether the outage needs a waiting request in order to end.
    needs_request: bool,
}

impl Failure {
    fn leaders_before(summary: &RunSummary, at: Time) -> NodeSet {
        let periods = summary.leaders.iter();
        periods
            .filter(|own| own.from.0 < at && own.until.is_none_or(|(end, _)| end >= at))
            .map(|own| own.node)
            .collect()
    }

    /// Returns the outages that begin for the same reason after the fault.
    fn outages(self, summary: &RunSummary) -> impl Iterator<Item = &Outage> {
        summary.outages.iter().filter(move |outage| {
            (outage.shard, outage.phases[0].cause.electing_as_no_leader()) == (self.shard, self.cause)
                && outage.start_time() >= self.at
        })
    }
}

impl TimedRun<'_> {
    /// Starts measuring an outage in other runs. Returns `None` if the outage has not ended or follows no fault, if
    /// a timer is fired manually during it, or if the run is too large to repeat.
    #[must_use]
    pub fn range(self, outage: &Outage) -> Option<SlicedComputation<Option<OutageRange>>> {
        let edges = self.run.faults().iter().flat_map(|fault| [Some(fault.from), fault.until]).flatten();
        let at = edges.filter(|at| *at <= outage.start_time()).max()?;
        let is_fired = |action: &ManualAction| matches!(action, ManualAction::Timeout { at: fired, .. } if (at..=outage.until).contains(fired));
        let is_scripted = self.scenario.timers_by_hand || self.scenario.manual_actions.iter().any(is_fired);
        if outage.end_event.is_none() || is_scripted || !is_short(self.run) {
            return None;
        }
        let cause = outage.phases[0].cause.electing_as_no_leader();
        let (leaders, shard) = (Failure::leaders_before(self.summary, at), outage.shard);
        let is_on_demand = self.run.write_paths().iter().any(|change| change.path.on_demand.is_some());
        let failure = Failure {
            at,
            leaders,
            shard,
            cause,
            needs_request: is_on_demand && has_waiting_request(self.summary, outage),
        };
        let place = failure.outages(self.summary).position(|own| own == outage)?;
        let elected = self.summary.leaders.iter().map(|own| own.from.0).filter(|from| *from < at).max();
        let mut reseed_times = vec![at, elected.unwrap_or(at), Time(0)];
        let (mut scenario, until) = (self.scenario.without_second_run(), outage.until);
        // A long outage mostly waits for a repair, so its length varies by at most the protocol's deadline, if any.
        let varying =
            Some(self.run.patience()).filter(|patience| patience.0 > 0).unwrap_or(until - at).min(until - at);
        // Later faults would strike during an outage that lasts longer.
        scenario.faults.retain(|fault| fault.from < until);
        Some(SlicedComputation::new(async move {
            let (mut samples, mut window) = (Vec::new(), varying.0);
            let mut records = 0;
            for index in 1..=RUNS_MAX {
                // The fractions of the golden ratio's multiples spread evenly, however many are used.
                let delay = Span(window * (index * 618 % 1_000) / 1_000);
                let (seed, reseed_time) = (scenario.seed.wrapping_add(index), *reseed_times.last()?);
                // Nodes draw their first timers before the first step.
                let first_seed = if reseed_time == Time(0) { seed } else { scenario.seed };
                let mut run = Scenario { seed: first_seed, ..postponed(&scenario, at, delay) }.run();
                simulate_until(&mut *run, reseed_time).await?;
                run.head()?.reseed(seed);
                match sample(&mut *run, Failure { at: at + delay, ..failure }, place, until + delay, varying)
                    .await
                {
                    Some(sample) => samples.push(sample),
                    None if reseed_times.len() > 1 => _ = reseed_times.pop(),
                    None => window /= 2,
                }
                records += run.trace().records().len();
                if samples.len() as u64 == SAMPLE_COUNT || records > RECORDS_MAX {
                    break;
                }
            }
            let lengths = samples.iter().map(|(length, _)| *length);
            let range = OutageRange {
                runs: samples.len() as u32,
                least: lengths.clone().min()?,
                most: lengths.max()?,
                has_open_outage: samples.iter().any(|(_, is_open)| *is_open),
            };
            (range.runs > 1).then_some(range)
        }))
    }
}

/// Returns the length of the failure's outage with the index `place`, and whether it is still open. Returns `None` if
/// the run is not comparable. The outage is expected to end at `expected`, give or take `varying`.
async fn sample(
    run: &mut dyn SimulatedRun,
    failure: Failure,
    place: usize,
    expected: Time,
    varying: Span,
) -> Option<(Span, bool)> {
    let mut found = None;
    for extension in 0..EXTENSIONS_MAX {
        simulate_until(run, expected + Span(varying.0 << extension)).await?;
        let summary = RunSummary::without_recovery_check(run);
        if Failure::leaders_before(&summary, failure.at) != failure.leaders {
            return None;
        }
        let outage = failure.outages(&summary).nth(place)?;
        if failure.needs_request && !has_waiting_request(&summary, outage) {
            return None;
        }
        found = Some((outage.length(), outage.end_event.is_none()));
        if outage.end_event.is_some() {
            break;
        }
    }
    found
}

fn has_waiting_request(summary: &RunSummary, outage: &Outage) -> bool {
    let is_waiting = |one: &RequestSummary| {
        one.operation.called < outage.until && one.ended_at().is_none_or(|at| at > outage.start_time())
    };
    summary.requests.iter().any(is_waiting)
}

/// Returns `None` if the run reaches a size limit.
async fn simulate_until(run: &mut dyn SimulatedRun, end: Time) -> Option<()> {
    run.extend(end);
    loop {
        let progress = run.advance(WORK_PER_SLICE);
        pause().await;
        if progress != Progress::Running {
            return (progress == Progress::Done).then_some(());
        }
    }
}

/// Returns the scenario with everything that it schedules from `from` on postponed by `delay`.
fn postponed(scenario: &Scenario, from: Time, delay: Span) -> Scenario {
    let mut later = scenario.clone();
    let faults = later.faults.iter_mut().flat_map(|fault| [Some(&mut fault.from), fault.until.as_mut()]);
    let actions = later.manual_actions.iter_mut().map(|action| match action {
        ManualAction::Timeout { at, .. }
        | ManualAction::PutOff { at, .. }
        | ManualAction::Propose { at, .. } => Some(at),
        ManualAction::Drop { .. }
        | ManualAction::Deliver { .. }
        | ManualAction::Hold { .. }
        | ManualAction::Delay { .. }
        | ManualAction::Duplicate { .. } => None,
    });
    let changes = later.changes.iter_mut().map(|change| &mut change.at);
    let changes = changes.chain(later.settings_changes.iter_mut().map(|change| &mut change.at));
    let starts = later.clients.iter_mut().map(|client| &mut client.start);
    for at in faults.chain(actions).flatten().chain(changes).chain(starts).filter(|at| **at >= from) {
        *at = *at + delay;
    }
    later
}
