//! Extends an explanation to show how a changed setting, weight or threshold led to the result.

use super::account::{Account, LEAD_SENTENCES};
use super::parting::Pair;
use super::run::{Run, at_ms};
use super::steps::OtherStep;
use crate::explain::{Focus, Subject};
use crate::model::{Notice, Time};
use crate::scenario::words;
use crate::sim::Kind;

impl Run<'_> {
    /// Extends an explanation with the step at which a changed setting takes effect.
    pub(super) fn with_setting(
        &self,
        account: Account,
        original: &Run<'_>,
        focus: Option<&Focus>,
    ) -> Account {
        let until = focus.and_then(|focus| focus.at).unwrap_or(self.summary.end);
        if self.other_lease(original).is_some() || self.values().is_some() && !account.clauses.is_empty() {
            return account;
        }
        if let Some(timeout) = self.needless_timeout(original, until, &account) {
            return account.first(LEAD_SENTENCES).after(timeout);
        }
        let (count, own) = (account.clauses.len(), account.own_clauses());
        let is_told = |step: usize| {
            account.tells(self.time(step)) || own.iter().any(|clause| clause.en.contains(&self.step(step).en))
        };
        let own_rule = || Some(self.timed_step(self.own_rule(original, self.summary.end)?));
        let is_decided_by = |at: Time| account.round.as_ref().is_some_and(|round| round.ended() < at);
        let is_waiting = self.summary.requests.iter().any(|one| one.ended().is_none());
        let is_of_successor = |step: usize| account.timed_out == Some(self.record(step).node);
        // A setting may add a round to an election, as PreVote does.
        let is_new_rule = |step: usize| {
            self.record(step).rule().is_some_and(|rule| !original.fires(rule.code, original.summary.end))
        };
        let mut steps = self.steps(Time(0)).into_iter().filter(|_| original.summary.leaders.len() > 1);
        if let Some(step) = steps.find(|step| {
            is_of_successor(*step)
                && self.is_timed(*step)
                && account.tells(self.time(*step))
                && is_new_rule(*step)
        }) {
            return account.concluding(Some(self.timed_step(step)));
        }
        // A step that no timer causes, or that moves by less than a round trip, is only a side effect.
        let jitter = self.cluster.plan().round_trip();
        // An explanation with several sentences already covers the mechanism, except for the timeout that triggers it.
        match self.step_of_setting(&account, original, until) {
            Some(OtherStep::Moved(step, _) | OtherStep::Changed(step, _) | OtherStep::New(step))
                if is_told(step) =>
            {
                account
            }
            // The sentence about the leader change already mentions the timeout.
            Some(OtherStep::Moved(step, _)) if is_of_successor(step) => account,
            Some(OtherStep::Moved(step, before))
                if !own.is_empty()
                    && (!self.is_timed(step) || self.time(step).0.abs_diff(before.0) <= jitter.0) =>
            {
                account
            }
            Some(step @ OtherStep::Moved(..)) => {
                account.first(LEAD_SENTENCES).after(self.account_of(step, original))
            }
            Some(step @ OtherStep::New(_)) if count < LEAD_SENTENCES || own.is_empty() => {
                account.after(self.account_of(step, original))
            }
            Some(step @ OtherStep::Changed(..)) if count < LEAD_SENTENCES => {
                let consequence = own_rule().filter(|_| count == 0);
                account.and(Some(self.account_of(step, original))).concluding(consequence)
            }
            Some(OtherStep::Missing(_)) if count == 0 && own_rule().is_some() => account.then(own_rule()),
            Some(OtherStep::Missing(_)) if count > 0 && self.summary.is_stuck() && !is_waiting => account,
            Some(step @ OtherStep::Missing(old))
                if (count < LEAD_SENTENCES
                    || count == LEAD_SENTENCES
                        && (is_waiting || own.len() == 1)
                        && original.is_timed(old))
                    && !is_decided_by(original.time(old)) =>
            {
                account.concluding(self.account_of(step, original).clauses.pop())
            }
            Some(_) | None => account,
        }
    }

    /// Returns the first protocol action that differs between the edited and the original run, preferably one after
    /// the start of the faults that lead up to `until`.
    fn step_of_setting(&self, account: &Account, original: &Run<'_>, until: Time) -> Option<OtherStep> {
        // If a rule unique to this run fires when the traces diverge, it is the direct effect of the setting.
        let parts_at = self
            .cluster
            .trace()
            .parts_from(original.cluster.trace())
            .filter(|_| account.own_clauses().is_empty());
        if let Some(step) =
            parts_at.and_then(|at| self.first_own(Notice::Step, original, at, original.summary.end))
        {
            return Some(OtherStep::New(step));
        }
        let common =
            self.former.iter().filter(|fault| self.cluster.faults().contains(fault) && fault.from <= until);
        let since =
            account.faults.iter().map(|fault| fault.from).min().or(common.map(|fault| fault.from).min());
        self.other_step(original, since.unwrap_or_default()).or_else(|| self.other_step(original, Time(0)))
    }

    /// Describes the first timeout, no later than `until`, that makes a node abandon a healthy leader.
    fn needless_timeout(&self, original: &Run<'_>, until: Time, account: &Account) -> Option<Account> {
        // In Byzantine protocols, a timeout indicates a lack of progress rather than a silent leader.
        let trace = Some(self.cluster.trace()).filter(|_| self.cluster.spec().byzantine.is_none())?;
        let changes_role =
            |step: usize| trace.event(trace.event_of(step)).iter().any(|record| record.kind == Kind::Role);
        let steps = self.steps(Time(0)).into_iter().take_while(|step| self.time(*step) <= until);
        let mut timeouts = steps.filter(|step| {
            self.is_timed(*step) && changes_role(*step) && !original.takes(self.record(*step))
        });
        let (node, at, (leader, heard)) = timeouts.find_map(|step| {
            let (node, at) = (self.record(step).node, self.time(step));
            Some((node, at, self.silent_leader(node, at)?))
        })?;
        (!account.tells(heard)).then(|| Account::of(words!("{node} times out at {ms} ms although its leader, {leader}, is healthy: it only waits {wait} ms for the next message", node, ms = at_ms(at), leader, wait = at_ms(at) - at_ms(heard))))
    }

    /// Extends the explanation of an outage with the voting round that the new weights or thresholds make faster or
    /// slower, unless it already blames a failed round.
    pub(super) fn with_votes(&self, account: Account, original: &Run<'_>, focus: Option<&Focus>) -> Account {
        let Some(Focus { subject: Subject::Outage(period), .. }) = focus else { return account };
        let has_failure = account.round.as_ref().is_some_and(|round| !round.is_won());
        if has_failure {
            return account;
        }
        match Pair::new(self, original, period.until).other_quorum(period.from) {
            Some(quorum) => quorum.after(account.without_original()),
            None => account,
        }
    }
}
