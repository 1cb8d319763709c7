//! Explains why an edit changes the result of the averaging protocol, which has no votes. The cause is different
//! starting values, a step in which only one of two neighbours updates its value, or the number of rounds.

use super::account::Account;
use super::run::{Run, at_ms};
use crate::explain::ms;
use crate::model::{NodeId, Time};
use crate::scenario::{Words, words};
use crate::sim::{Detail, FaultSpec, FaultType, Kind};
use crate::verdict::RunResult;

/// The range of the nodes' values at the end of a run.
#[derive(Clone, Copy)]
pub(super) struct Values {
    least: i64,
    most: i64,
    /// The time at which the values converge, if they do.
    converged: Option<Time>,
}

fn one_sided(reason: Words) -> Account {
    Account::of(words!(
        "{reason}, so in some rounds only one of two neighbours gets the other’s value in time. Each such one-sided step shifts the mean",
        reason
    ))
}

impl Run<'_> {
    pub(super) fn values(&self) -> Option<Values> {
        let Some((RunResult::Mean(least, most), at)) = self.summary.result else { return None };
        Some(Values { least, most, converged: (most - least <= 1).then_some(at) })
    }

    /// Returns the largest number of rounds that any node completes within a period.
    fn rounds_within(&self, from: Time, until: Time) -> usize {
        let trace = self.cluster.trace();
        let timers = trace.select(trace.after(from)..trace.after(until), &[Kind::Timer], &[]);
        let of_node = |node| timers.iter().filter(|timer| self.record(**timer).node == node).count();
        NodeId::all(self.cluster.rule().nodes()).map(of_node).max().unwrap_or(0)
    }

    /// Explains why averaging ends with different values or at a different time, or returns `None` for other
    /// protocols. `is_point` means that the runs differ in reaching a coverage point, which can reveal a shift of
    /// the mean that is too small to see in the values.
    pub(super) fn averaging(&self, original: &Run<'_>, is_point: bool) -> Option<Account> {
        let (now, before) = (self.values()?, original.values()?);
        let fault = self.changed(original, &[]);
        let has_other_mean = now.least > before.most || now.most < before.least;
        match fault {
            Some(fault)
                if has_other_mean
                    || is_point
                        && before.converged.is_none_or(|at| fault.from < at)
                        && matches!(fault.kind, FaultType::Crash { .. }) =>
            {
                self.one_sided_step(fault)
            }
            None if has_other_mean => self.starting_values(original).or_else(|| self.short_rounds()),
            Some(_) | None => {
                let separation = fault.map(|fault| {
                    let state = self.state(fault);
                    Account::of(words!("{state}, so some values do not mix in that time", state))
                        .blaming([fault])
                });
                Some(separation.unwrap_or_default().then(self.pace(now, fault, original)))
            }
        }
    }

    /// Describes how many rounds the values need to converge compared with the original run, or that the run ends
    /// too early.
    fn pace(&self, values: Values, fault: Option<&FaultSpec>, original: &Run<'_>) -> Option<Words> {
        let (end, needed) =
            (self.summary.end, original.rounds_within(Time(0), original.values()?.converged?));
        let repair = fault.map(|fault| fault.until.unwrap_or(end));
        let rounds = self.rounds_within(repair.unwrap_or_default(), values.converged.unwrap_or(end));
        Some(match (values.converged, repair) {
            (Some(at), _) if fault.is_some_and(|fault| at <= fault.from) => {
                words!("they have already converged at {ms} ms", ms = at_ms(at))
            }
            (_, Some(_)) if rounds == 0 => return None,
            (Some(at), None) if rounds == needed => words!(
                "the values still need {rounds} rounds to converge, but a round now takes {ms} ms",
                rounds,
                ms = at_ms(Time(at.0 / rounds.max(1) as u64))
            ),
            (Some(_), None) => words!(
                "each round only mixes the values of neighbours, and they now need {rounds} rounds to converge instead of {needed}",
                rounds,
                needed
            ),
            (Some(_), Some(_)) => words!("they then need {rounds} more rounds to converge", rounds),
            (None, None) => words!(
                "each round only mixes the values of neighbours, and the {rounds} rounds of this run are too few for them to converge",
                rounds
            ),
            (None, Some(_)) => {
                words!("the run ends {rounds} rounds later, before the values have converged", rounds)
            }
        })
    }

    /// Explains that a fault, such as a crash in the middle of a round, shifts the mean because only one side
    /// updates its value. The messages lost in later rounds cancel out.
    fn one_sided_step(&self, fault: &FaultSpec) -> Option<Account> {
        let FaultType::Crash { node, .. } = fault.kind else {
            return Some(one_sided(self.state(fault)).blaming([fault]));
        };
        let reading = self.read(fault.from, fault.from);
        let round = reading.all.rounds.iter().rfind(|round| round.askers.contains(node))?;
        let clause = words!(
            "{fault} comes after {node} has sent its value for “{title}”, but before its own update. Only its neighbours move, and any such one-sided step shifts the mean",
            fault = self.dated(fault),
            node,
            title = reading.title(round)
        );
        Some(Account::of(clause).blaming([fault]))
    }

    /// Explains that a round ends before some of its messages arrive.
    fn short_rounds(&self) -> Option<Account> {
        let trace = self.cluster.trace();
        let (end, timer) = trace.of_kind(Kind::Timer).next()?;
        let delays = trace.records()[..end].iter().filter_map(|record| {
            if let Detail::Send { takes, .. } = record.detail() { Some(takes) } else { None }
        });
        let (length, delay) = (at_ms(timer.at()), ms(delays.max()?));
        (length < delay).then(|| {
            one_sided(words!("a round lasts {length} ms, but a message can take {delay} ms", length, delay))
        })
    }

    /// Explains that the nodes start from different values than in the original run.
    fn starting_values(&self, original: &Run<'_>) -> Option<Account> {
        let [now, before] = [self, original].map(|run| run.cluster.rule().weights());
        let sum = |weights: &[u8]| weights.iter().copied().map(u32::from).sum::<u32>();
        let is_lossless = self.cluster.faults().is_empty() && self.cluster.plan().network.loss_ppm == 0;
        let clause = match now == before {
            true if is_lossless && self.starts_otherwise(original) => {
                words!("the nodes start from other values, and converge to the mean of those")
            }
            true => return None,
            false => words!(
                "the nodes converge to the mean of their {count} starting values, whose sum is now {sum} instead of {before}",
                count = now.len(),
                sum = sum(now),
                before = sum(before)
            ),
        };
        Some(Account::of(clause))
    }

    fn starts_otherwise(&self, original: &Run<'_>) -> bool {
        let first = |run: &Run<'_>| run.rule_in(1).and_then(|rule| run.record(rule).rule());
        first(self) != first(original)
    }
}
