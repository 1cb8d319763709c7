//! Reads the facts about a moment from the summary, the roles and the rounds.

use super::{Facts, Now, Sides, State};
use crate::model::{NodeSet, OutageCause, Span, Time};
use crate::sim::{Health, NodeFrame};
use crate::verdict::{Connectivity, Impairment, OutagePhase, RequestOutcome, RunResult, Tenure};

/// The age from which a successful request no longer shows that requests succeed.
const EVIDENCE_MAX: Span = Span::ms(1_000);
/// The number of latest requests that are examined.
const REQUESTS_MAX: usize = 64;
/// The failures in a row from which requests count as failing. A single one may only have gone to the wrong node.
const FAILURES_LEAST: usize = 2;

impl Now<'_> {
    pub(super) fn facts(&self) -> Facts {
        let (at, roles) = (self.frame.at, self.run.spec().roles);
        let has_office =
            |node: &NodeFrame| roles.get(usize::from(node.role)).is_some_and(|role| role.is_office());
        let claimants = self.running(|node| node.leads && has_office(node));
        let has_led = self.summary.leaders.first().is_some_and(|first| first.from.1 <= self.frame.event);
        // A script has the role of a leader, whether or not it uses it.
        let needs_leader =
            has_led || roles.iter().any(|role| role.is_office()) && !self.scenario.has_script();
        let connectivity = Connectivity::at(self.run, needs_leader, at);
        let (writers, outage) = (connectivity.writers(), self.outage());
        let state =
            self.result().unwrap_or_else(|| match outage.map(|phase| phase.cause.without_elections()) {
                Some(OutageCause::Other) => State::Failing,
                Some(cause) => State::Outage(cause),
                None if needs_leader && !has_led => State::Starting,
                None => self.evidence(),
            });
        let lacks_quorum = matches!(state, State::Outage(OutageCause::NoQuorum(_)));
        let leaders =
            match lacks_quorum || state == State::Outage(OutageCause::NoLeader) || !writers.is_empty() {
                true => claimants.and(writers.iter().map(|(node, _)| *node).collect()),
                false => claimants,
            };
        let is_available = matches!(state, State::Unconfirmed | State::Serving | State::Failing);
        let sides = connectivity.sides(&self.summary.shards).filter(|_| is_available).and_then(
            |[available, others]| {
                let excluded = others.and(self.running(|_| true));
                let votes = connectivity.margin().map(|(votes, _, total)| (votes, total));
                (!excluded.is_empty()).then_some(Sides { available, excluded, votes })
            },
        );
        let is_blocked = |own: &&Tenure| {
            own.from.1 <= self.frame.event && own.until.is_none_or(|(_, event)| event > self.frame.event)
        };
        let in_doubt: NodeSet = self.summary.in_doubt.iter().filter(is_blocked).map(|own| own.node).collect();
        Facts {
            state,
            leaders,
            stale_leaders: claimants.minus(leaders),
            faults: self
                .past_faults()
                .filter(|fault| fault.overlaps(at, at))
                .map(|fault| fault.kind)
                .collect(),
            sides,
            in_doubt: in_doubt.and(self.running(|_| outage.is_some())),
            failed_round: outage.filter(|_| lacks_quorum).and_then(|phase| {
                crate::cause::first_failed_round(self.scenario, self.run, (phase.from.0, at))
            }),
            violation: self.run.violations().iter().position(|violation| violation.event <= self.frame.event),
        }
    }

    /// The running nodes that pass a test.
    pub(super) fn running(&self, is_wanted: impl Fn(&NodeFrame) -> bool) -> NodeSet {
        let nodes = self.frame.nodes.iter();
        nodes.filter(|node| node.health == Health::Up && is_wanted(node)).map(|node| node.id).collect()
    }

    /// The faults that have begun by now.
    pub(super) fn past_faults(&self) -> impl Iterator<Item = &Impairment> {
        self.summary.impairments.iter().filter(|fault| fault.from <= self.frame.at)
    }

    /// The present phase of an outage, if there is one.
    fn outage(&self) -> Option<OutagePhase> {
        let outage = self.summary.outages.iter().rfind(|outage| outage.covers(self.frame.at))?;
        outage.phases.iter().rfind(|phase| phase.from.0 <= self.frame.at).copied()
    }

    /// The state of a moment that is not about requests.
    fn result(&self) -> Option<State> {
        let (at, event) = (self.frame.at, self.frame.event);
        if let Some(index) = self.run.violations().iter().position(|own| own.at == at && own.event <= event) {
            return Some(State::Violated(index));
        }
        if self.layout.has_numbers {
            let levels =
                Vec::from_iter(self.running(|_| true).iter().filter_map(|node| self.run.inspect(node).level));
            let hundredths = |level: Option<&i64>| level.map(|level| (*level as f64 / 1e7).round() as i64);
            let least = hundredths(levels.iter().min());
            let state = State::Averaging(least.filter(|_| least == hundredths(levels.iter().max())));
            return Some(if levels.is_empty() { State::Outage(OutageCause::NoServer) } else { state });
        }
        let Some((RunResult::Chosen(value), chosen)) = self.summary.result else { return None };
        (chosen <= at).then_some(State::Chosen(value))
    }

    /// The time of the last fault, change of leader or end of an outage.
    fn last_change(&self) -> Option<Time> {
        let is_past = |at: &Time| *at <= self.frame.at;
        let leader = self.summary.leaders.iter().map(|tenure| tenure.from.0).rfind(is_past);
        let outage = self.summary.outages.iter().map(|outage| outage.until).filter(is_past);
        self.past_faults().map(|fault| fault.from).chain(leader).chain(outage).max()
    }

    /// What the latest writes show.
    fn evidence(&self) -> State {
        let (now, all) = (self.frame.at, &self.summary.requests);
        let changed = self.last_change().unwrap_or_default();
        let sent = &all[..all.partition_point(|one| one.operation.called <= now)];
        let latest = sent.iter().rev().take(REQUESTS_MAX).filter(|one| one.is_write());
        let may_vote_no = self.run.write_paths().last().is_some_and(|change| change.path.may_vote_no);
        let (mut success, mut failures) = (None, Vec::new());
        for (request, at) in latest.filter_map(|one| Some((one, one.ended().filter(|at| *at <= now)?))) {
            if request.succeeded().is_none() && !(may_vote_no && request.outcome == RequestOutcome::Refused) {
                failures.push(at);
            } else if request.operation.called >= changed || at > changed + self.run.plan().round_trip() {
                // An earlier reply may have been decided before the change.
                success = success.max(Some(at));
            }
        }
        let timeouts = self.run.history().timeouts();
        let timeouts = &timeouts[..timeouts.partition_point(|timeout| timeout.at <= now)];
        failures.extend(timeouts.iter().rev().take(FAILURES_LEAST).map(|timeout| timeout.at));
        failures.retain(|at| *at > success.unwrap_or(changed));
        match failures.len() {
            0 if success.is_some_and(|at| now - at < EVIDENCE_MAX) => State::Serving,
            FAILURES_LEAST.. => State::Failing,
            _ => State::Unconfirmed,
        }
    }
}
