//! Explains why an edit makes no difference, for example because enough votes remain despite a fault, or because a
//! moved fault has the same effect as before.

use super::account::Account;
use super::run::{Reading, Run, at_ms};
use super::votes::Gap;
use crate::explain::Period;
use crate::model::rounds::Needs;
use crate::model::{NodeId, Time};
use crate::rounds::{Message, Round, RoundResult};
use crate::scenario::{Words, words};
use crate::sim::FaultSpec;

impl Run<'_> {
    /// Explains the effect of a fault: the lease that it affects, the outage that it causes, or the round or
    /// request that it interrupts, in that order of preference.
    pub(super) fn effect_of(&self, fault: &FaultSpec) -> Option<Account> {
        let is_own = |account: &Account| account.faults.contains(fault);
        let outage = || {
            let periods = self
                .summary
                .outages
                .iter()
                .flat_map(|outage| Period::all(outage).map(move |period| (outage, period)));
            let (_, period) = periods
                .filter(|(_, period)| fault.lasts_at(period.from))
                .find(|(outage, period)| self.faults_behind(outage, period).1.contains(&fault))?;
            self.outage(&period)
        };
        let round = || {
            let reading = self.read(fault.from, self.summary.end);
            let is_stopped = |round: &&Round| {
                reading.counter(round).and_then(|node| self.stop_of(node, reading.period(round)))
                    == Some(fault)
            };
            reading
                .all
                .rounds
                .iter()
                .filter(is_stopped)
                .find_map(|round| reading.failure(round).filter(is_own))
        };
        let request = || {
            let mut waiting =
                self.summary.requests.iter().filter(|one| one.ended().is_none_or(|at| at > fault.from));
            let first = waiting.find(|one| {
                self.impairment(fault).stops(one.operation.node)
                    && fault.until.is_none_or(|until| one.operation.called < until)
            })?;
            self.request(first).filter(is_own).or_else(|| self.stop_during(first).filter(is_own))
        };
        self.held_lease(fault).or_else(outage).or_else(round).or_else(request)
    }

    /// Explains the effect of a fault that does not change the outcome of this run.
    pub(super) fn harmless_fault(&self, fault: &FaultSpec) -> Account {
        let margin_or_message = || {
            let reading = self.read(fault.from, self.summary.end);
            let closest = |is_won| {
                reading
                    .closest(fault.from, &|round, gap| round.is_won() == is_won && gap.fault() == Some(fault))
            };
            closest(true).or_else(|| closest(false)).or_else(|| reading.first_stopped(fault))
        };
        let account =
            self.effect_of(fault).or_else(margin_or_message).unwrap_or_else(|| Account::of(self.idle(fault)));
        Account { faults: Vec::new(), ..account }
    }

    /// Explains why a fault blocks no request and no vote.
    fn idle(&self, fault: &FaultSpec) -> Words {
        let last = self.summary.requests.iter().map(|one| one.ended().unwrap_or(self.summary.end)).max();
        let leader = self
            .summary
            .leaders
            .iter()
            .rfind(|leader| leader.from.0 <= fault.from)
            .filter(|_| self.summary.shards.len() == 1);
        let stops = |node: NodeId| self.impairment(fault).stops(node);
        let is_redundant = self
            .cluster
            .faults()
            .iter()
            .any(|other| other != fault && other.kind == fault.kind && other.lasts_at(fault.from));
        let is_follower = self.cluster.rule().voters().iter().any(stops)
            && leader.is_some_and(|leader| !stops(leader.node));
        match last {
            _ if fault.from >= self.summary.end => {
                words!("{fault} begins after the run has ended", fault = self.dated(fault))
            }
            _ if is_redundant => {
                words!("{fault} begins while the same fault is already in effect", fault = self.dated(fault))
            }
            Some(last) if last <= fault.from => {
                words!(
                    "{fault} only begins after the last request has been answered, at {ms} ms",
                    fault = self.dated(fault),
                    ms = at_ms(last)
                )
            }
            _ if is_follower => words!(
                "{state}, but it is not the leader, and no round needs it in that time",
                state = self.state(fault)
            ),
            Some(_) | None => {
                words!("{state}, but this stops no request and no vote", state = self.state(fault))
            }
        }
    }

    /// Explains why a fault that occurred at a different time in the original run is harmless.
    pub(super) fn harmless_move(&self, fault: &FaultSpec, original: &Run<'_>, old: &FaultSpec) -> Account {
        let (mut now, before) = (self.harmless_fault(fault), original.harmless_fault(old));
        let is_alike =
            now.round.as_ref().zip(before.round.as_ref()).is_some_and(|(now, before)| now.is_like(before));
        if let Some(clause) = now.clauses.first_mut().filter(|_| is_alike) {
            *clause = words!("as before, {clause}", clause = std::mem::take(clause));
        }
        now
    }

    /// Explains why the changed weights or thresholds make no difference.
    pub(super) fn harmless_votes(&self, original: &Run<'_>) -> Option<Account> {
        let (rules, reading) = (&self.summary.configuration, self.read(Time(0), self.summary.end));
        if rules.is_unanimous() {
            return Some(Account::of(words!("every participant must agree, so weights make no difference")));
        }
        let weighs = |round: &&Round| {
            round.tally().is_some_and(|tally| tally.count.weights.is_some())
                || round.kind.is_some_and(|kind| kind.needs == Needs::Component)
        };
        let spare = |round: &&Round| {
            round.tally().map(|tally| {
                (tally.result != RoundResult::Won, tally.count.total.saturating_sub(tally.count.needed))
            })
        };
        let Some(first) = reading.all.rounds.iter().filter(weighs).min_by_key(spare) else {
            let is_same = self.cluster.trace().parts_from(original.cluster.trace()).is_none();
            return is_same.then(|| {
                Account::of(words!("no node counts votes in this run, so weights make no difference"))
            });
        };
        let is_dynamic = first.tally().is_some_and(|tally| tally.count.weights.is_none());
        let closest = if is_dynamic {
            reading.conclusion(first).map(Account::of)
        } else {
            reading.closest(Time(0), &|_, gap| gap.fault().is_some())
        };
        let is_scaled =
            self.summary.shards.len() > 1 && self.scenario.thresholds != original.scenario.thresholds;
        let scaled = is_scaled.then(|| {
            Account::of(words!("each shard scales a threshold to its share of the votes, and rounds up"))
        });
        let account = closest.or_else(|| reading.success(first)).or_else(|| reading.failure(first))?;
        Some(account.after(scaled.unwrap_or_default()))
    }

    /// Explains the effect of a changed setting that leaves the outcome the same.
    pub(super) fn harmless_setting(&self, original: &Run<'_>) -> Option<Account> {
        if self.cluster.trace().parts_from(original.cluster.trace()).is_none() {
            return Some(Account::of(words!(
                "no step of this run depends on the change: both runs are identical"
            )));
        }
        let now = self.own_rule(original, self.summary.end).map(|rule| Account::of(self.timed_step(rule)));
        let before = || {
            Some(Account::of(original.timed_step(original.own_rule(self, self.summary.end)?)).of_original())
        };
        let step = || Some(self.account_of(self.other_step(original, Time(0))?, original));
        let unnoticed = || Account::of(words!("the change only affects routine steps"));
        Some(now.or_else(before).or_else(step).unwrap_or_else(unnoticed))
    }
}

impl Reading<'_> {
    /// Describes the first message that a fault blocks, and when the next message of the same kind arrives.
    pub(super) fn first_stopped(&self, fault: &FaultSpec) -> Option<Account> {
        let (run, messages) = (self.run, &self.all.messages);
        let stopped = |one| Some((one, run.loss_of(one, false).filter(|gap| gap.fault() == Some(fault))?));
        let (message, gap) = messages.iter().find_map(stopped)?;
        let is_copy = |other: &&Message| {
            (other.from, other.to, other.fact.code) == (message.from, message.to, message.fact.code)
                && other.sent > message.sent
        };
        let next = messages.iter().filter(is_copy).find(|other| other.loss(run.cluster.trace()).is_none());
        let again = next
            .and_then(|next| next.end)
            .map(|arrival| words!("the next one arrives at {ms} ms", ms = at_ms(run.time(arrival))));
        Some(self.stopped(message, gap).then(again))
    }

    /// Explains the round with the smallest vote margin, among those that end at or after `from` and have a missing
    /// vote that matches `is_wanted`.
    pub(super) fn closest(
        &self,
        from: Time,
        is_wanted: &dyn Fn(&Round, &Gap<'_>) -> bool,
    ) -> Option<Account> {
        let tallied =
            self.all.rounds.iter().filter(|round| round.tally().is_some() && self.period(round).1 >= from);
        let touched = tallied
            .map(|round| (round, self.gaps(round)))
            .filter(|(round, gaps)| gaps.iter().any(|(_, gap)| is_wanted(round, gap)));
        let margin = |(round, gaps): &(&Round, Vec<(NodeId, Gap<'_>)>)| {
            let spare =
                round.tally().map_or(0, |tally| i64::from(tally.count.total) - i64::from(tally.count.needed));
            (
                spare - i64::from(Self::ruled_out(round, gaps).1),
                round.tally().is_some_and(|tally| tally.result != RoundResult::Won),
            )
        };
        let (round, gaps) = touched.min_by_key(margin)?;
        self.failure(round).or_else(|| self.margin(round, &gaps))
    }
}
