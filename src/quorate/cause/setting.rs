//! Connects a changed setting, weight or threshold with a finding whose account does not show it.

use super::account::{Account, LEAD_SENTENCES};
use super::parting::Pair;
use super::run::{Run, at_ms};
use super::steps::OtherStep;
use crate::explain::{Focus, Subject};
use crate::model::{Notice, Time};
use crate::scenario::words;
use crate::sim::Kind;

impl Run<'_> {
    /// Adds to the account of a finding the step at which a setting takes effect.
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
        // An account of several sentences has the mechanism already, except for the timeout that leads to it.
        match self.step_of_setting(&account, original, until) {
            Some(OtherStep::Moved(step, _) | OtherStep::Changed(step, _) | OtherStep::New(step))
                if is_told(step) =>
            {
                account
            }
            // The sentence on a takeover has the timeout already.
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

    /// The first step in which the runs differ, once the faults before a finding have begun.
    fn step_of_setting(&self, account: &Account, original: &Run<'_>, until: Time) -> Option<OtherStep> {
        // A rule that only this run has, at the moment at which the traces part, is the setting itself at work.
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

    /// Tells the first timeout up to a time with which a node turns against a leader that no fault hinders.
    fn needless_timeout(&self, original: &Run<'_>, until: Time, account: &Account) -> Option<Account> {
        // Where nodes may be Byzantine, a timeout is about a lack of progress, and not about silence.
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

    /// If no round of an outage fails, adds the round that the new weights or thresholds make faster or slower.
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
