//! Finds the cause of an outage: the faults that keep every node from acknowledging writes, or the round that keeps failing.

use super::reason::{Ending, Obstacle, Reason, Shortfall, Successor};
use super::run::{RoundsWindow, RunExplainer};
use crate::explain::Period;
use crate::model::rounds::RequiredReplies;
use crate::model::{Command, NodeId, NodeSet, NoticeLevel, OutageCause, Rule, Span, Time};
use crate::rounds::Round;
use crate::sim::RecordKind;
use crate::verdict::{Connectivity, Impairment, RolePeriod};

/// The maximum number of failed rounds or requests to examine.
pub(super) const EXAMINED_MAX: usize = 12;
/// The maximum number of faults to examine.
const FAULTS_EXAMINED_MAX: usize = 16;
/// The maximum number of faults that a reason names.
const FAULTS_NAMED_MAX: usize = 3;

impl RunExplainer<'_> {
    /// Returns the cause of a period of an outage.
    pub(super) fn outage_reason(&self, period: &Period) -> Option<Reason> {
        // An outage that never ends is explained by the faults that are left at the end.
        let is_lasting = period.until == self.summary.end;
        let repairs = self
            .summary
            .impairments
            .iter()
            .filter_map(|fault| fault.until)
            .filter(|at| is_lasting && *at < period.until);
        // A placeholder outage only marks the state at the very end.
        let from = if period.until - period.from <= Span(1) {
            period.until
        } else {
            repairs.fold(period.from, Time::max)
        };
        let period = &Period { from, ..*period };
        if let Some(reason) = self.arbiter_reason(period) {
            return Some(reason);
        }
        let faults = self.blocking_faults(period);
        let in_doubt = self.nodes_in_doubt(period.from, period.until);
        let reason = match period.cause.electing_as_no_leader() {
            _ if !in_doubt.is_empty() => Some(Reason::InDoubt(faults, in_doubt)),
            OutageCause::NoLeader | OutageCause::Electing => self.leaderless_reason(period, faults),
            OutageCause::Recovering => None,
            OutageCause::Other => self
                .failed_round(period)
                .map(Reason::Shortfall)
                .or_else(|| self.lasting_request_failure().filter(|_| is_lasting)),
            cause @ (OutageCause::SlowLinks(_) | OutageCause::LossyLinks { .. }) => {
                Some(Reason::Unavailable(Vec::new(), cause))
            }
            cause @ OutageCause::NoQuorum(_) => Some(
                self.refused_component(period).map_or(Reason::Unavailable(faults, cause), Reason::Shortfall),
            ),
            cause @ (OutageCause::NoServer
            | OutageCause::CompetingProposers
            | OutageCause::NoProposal(_)
            | OutageCause::LockHeld(_)
            | OutageCause::BlockedOnCoordinator(_)
            | OutageCause::WaitingForReplica(_)
            | OutageCause::TooFewInSync { .. }
            | OutageCause::ControllerUnreachable
            | OutageCause::ClientsCutOff(_)
            | OutageCause::ShardsDisconnected) => Some(Reason::Unavailable(faults, cause)),
            cause @ OutageCause::DiskStalled(_) => Some(Reason::Unavailable(Vec::new(), cause)),
        };
        reason.or_else(|| {
            Some(Reason::Witness(self.cluster.stuck().last().filter(|_| is_lasting)?.witness.clone()))
        })
    }

    /// Returns each fault whose removal would let the nodes acknowledge a write at the start of `period`. If there is none,
    /// returns the faults whose removal would change the outage's cause.
    fn blocking_faults(&self, period: &Period) -> Vec<Impairment> {
        let state = self.connectivity(period.from);
        let lack = |state: &Connectivity<'_>| {
            state.outage_cause(period.shard).or_else(|| {
                state.degradation_cause(&self.summary.shards).filter(|own| own.id() == period.cause.id())
            })
        };
        let (cause, all) = (lack(&state), self.cluster.faults().iter().enumerate());
        let lasting = all.filter(|(_, fault)| fault.lasts_at(period.from)).take(FAULTS_EXAMINED_MAX);
        let mut effects =
            Vec::from_iter(lasting.map(|(index, fault)| (fault, lack(&state.clone().without_fault(index)))));
        // Nodes that have a quorum can replace a leader or a coordinator.
        let lacks_quorum = matches!(cause, Some(OutageCause::NoQuorum(_)));
        let is_decisive = |without: &Option<OutageCause>| {
            *without != cause
                && without.is_none_or(|own| lacks_quorum && !matches!(own, OutageCause::NoQuorum(_)))
        };
        let has_decisive = effects.iter().any(|(_, without)| is_decisive(without));
        effects.retain(|(_, without)| if has_decisive { is_decisive(without) } else { *without != cause });
        effects.into_iter().map(|(fault, _)| self.impairment(fault)).take(FAULTS_NAMED_MAX).collect()
    }

    /// Returns the running transaction participants that remain in doubt until the end of a period.
    pub(crate) fn nodes_in_doubt(&self, from: Time, until: Time) -> NodeSet {
        let is_blocked =
            |own: &&RolePeriod| own.from.0 < until && own.until.is_none_or(|(at, _)| at >= until);
        let is_up = |node: &NodeId| self.stopping_fault(*node, (from, from)).is_none();
        self.summary.in_doubt.iter().filter(is_blocked).map(|own| own.node).filter(is_up).collect()
    }

    /// Returns the last node of a shard to have become its leader by the time `at`.
    fn last_leader(&self, shard: NodeSet, at: Time) -> Option<&RolePeriod> {
        self.summary.leaders.iter().rfind(|leader| shard.contains(leader.node) && leader.from.0 <= at)
    }

    /// Returns the quorum rule that a node uses at a time.
    fn rule_of(&self, node: NodeId, at: Time) -> &Rule {
        let paths = self.cluster.write_paths().iter();
        paths
            .rev()
            .find(|change| change.node == node && change.at <= at)
            .map_or(self.cluster.rule(), |change| &change.rule)
    }

    /// Finds a leader that is in office at the end of a period, and reaches enough nodes to be elected but too few that store data.
    fn arbiter_reason(&self, period: &Period) -> Option<Reason> {
        let at = Time(period.until.0.saturating_sub(1)).max(period.from);
        let leader = self
            .last_leader(period.shard, at)
            .filter(|leader| leader.until.is_none_or(|(end, _)| end > at))?
            .node;
        let (reach, rule) = (self.connectivity(at).reach_of(leader), self.rule_of(leader, at));
        let arbiters = Some(reach.and(self.scenario.arbiters)).filter(|arbiters| !arbiters.is_empty())?;
        (!rule.is_quorum(rule.phases().checked_sub(1)?, reach) && rule.is_quorum(0, reach))
            .then_some(Reason::OnlyArbiters { leader, arbiters })
    }

    fn leaderless_reason(&self, period: &Period, mut faults: Vec<Impairment>) -> Option<Reason> {
        let successor = self.successor(period);
        let slow_links = self
            .connectivity(period.until)
            .degradation_cause(&self.summary.shards)
            .filter(|cause| matches!(cause, OutageCause::SlowLinks(_)) && successor.is_none());
        // An election that fails while the successor's own is under way delays nothing.
        let until =
            successor.filter(|own| own.has_timed_out).map_or(period.until, |own| period.from + own.after);
        let failed = self
            .failed_round(&Period { until, ..*period })
            .filter(|failed| successor.is_none() || failed.ending != Ending::Open);
        // Over slow links, a round that blames no fault only shows a symptom.
        if let Some(failed) = failed.filter(|failed| slow_links.is_none() || !failed.faults().is_empty()) {
            let topology = &self.cluster.plan().topology;
            let never_stands = failed.obstacles.iter().find(|(node, own)| {
                matches!(own, Obstacle::Refused(_))
                    && self.cluster.plan().priority_at(*node, period.from) == 0
                    && !topology.arbiters.contains(*node)
            });
            return Some(match never_stands.filter(|_| successor.is_none()) {
                Some((voter, _)) => Reason::NeverStands { voter: *voter, candidate: failed.round.node },
                None => Reason::Shortfall(failed),
            });
        }
        if let Some(cause) = slow_links {
            return Some(Reason::Unavailable(Vec::new(), cause));
        }
        let leader = self.last_leader(period.shard, period.from)?;
        let (reach, rule) =
            (self.connectivity(period.from).reach_of(leader.node), self.rule_of(leader.node, period.from));
        if faults.is_empty() {
            faults.extend(self.stopping_fault(leader.node, (period.from, period.from)));
        }
        if !faults.is_empty()
            && (reach.is_empty() || rule.phases() == 0 || !rule.is_quorum(rule.phases() - 1, reach))
        {
            let is_told = successor.is_some() || period.until == self.summary.end;
            return Some(if is_told {
                Reason::Leaderless(faults, successor)
            } else {
                Reason::Unavailable(faults, OutageCause::NoLeader)
            });
        }
        // The leader reaches a quorum, so a step of the protocol has deposed it.
        let event = leader
            .until
            .filter(|(at, _)| *at == period.from)
            .map_or(self.cluster.trace().events_until(period.from), |(_, event)| event);
        let step = self.most_notable_rule_record(event).filter(|step| {
            self.record_time(*step) == period.from && self.record_importance(*step) > NoticeLevel::Routine
        })?;
        Some(Reason::Step(self.step(step)))
    }

    /// Returns the leader that takes over when a period ends.
    fn successor(&self, period: &Period) -> Option<Successor> {
        let mut leaders = self.summary.leaders.iter();
        let node =
            leaders.find(|leader| leader.from.0 == period.until && period.shard.contains(leader.node))?.node;
        let (trace, reading) = (self.cluster.trace(), self.read_rounds(period.from, period.until));
        let inputs = reading
            .all
            .rounds
            .iter()
            .filter(|round| round.tally().is_some())
            .map(|round| &trace.event(trace.event_of(round.start_record))[0]);
        let mut timeouts = inputs.filter(|input| {
            input.node == node
                && matches!(input.kind, RecordKind::Timer | RecordKind::Hand)
                && input.at() >= period.from
        });
        let timeout = timeouts.next_back().map(|input| input.at());
        Some(Successor {
            node,
            after: timeout.unwrap_or(period.until) - period.from,
            has_timed_out: timeout.is_some(),
        })
    }

    /// Returns the failed round within a period that comes closest to a quorum. A round that yields to a rival, or whose
    /// requester stops, is a consequence of the outage and not its cause.
    fn failed_round(&self, period: &Period) -> Option<Shortfall> {
        let last = if period.until < self.summary.end {
            Time(period.until.0.saturating_sub(1))
        } else {
            period.until
        };
        let reading = self.read_rounds(period.from, last);
        let is_within = |round: &&Round| {
            reading.period(round).0 >= period.from && !round.is_won() && !reading.commits_anyway(round)
        };
        let tallies =
            reading.all.rounds.iter().filter(is_within).filter_map(|round| Some((round, round.tally()?)));
        let mut failed = Vec::from_iter(tallies.filter(|(_, tally)| period.shard.contains(tally.node)));
        failed.sort_by_cached_key(|(_, tally)| {
            u64::from(tally.end_record.is_none()) << u32::BITS
                | u64::from(tally.count.needed.saturating_sub(tally.count.votes))
        });
        let mut shortfalls =
            failed.into_iter().take(EXAMINED_MAX).filter_map(|(round, _)| reading.shortfall(round));
        shortfalls.find(|own| !matches!(own.ending, Ending::Stopped(_)) && !own.obstacles.is_empty())
    }

    /// Returns the last attempt to form a primary component before a period, if it has too few votes.
    fn refused_component(&self, period: &Period) -> Option<Shortfall> {
        let reading = self.read_rounds(period.from, period.from);
        let is_component = |round: &&Round| {
            round.kind.is_some_and(|kind| kind.required_replies == RequiredReplies::PrimaryComponent)
        };
        reading
            .shortfall(reading.all.rounds.iter().rfind(is_component)?)
            .filter(|own| own.ending == Ending::Refused)
    }

    /// Returns why one of the last requests fails, unless a fault that has ended is to blame.
    fn lasting_request_failure(&self) -> Option<Reason> {
        let failed = self
            .summary
            .requests
            .iter()
            .rev()
            .filter(|one| one.is_rejected_or_timed_out())
            .take(EXAMINED_MAX);
        failed
            .filter_map(|one| self.direct_request_reason(one))
            .find(|reason| reason.faults().iter().all(|fault| fault.until.is_none()))
    }
}

impl RoundsWindow<'_> {
    /// Returns whether the requester commits although the round fails, as in the last round of three-phase commit.
    fn commits_anyway(&self, round: &Round) -> bool {
        let trace = self.run.cluster.trace();
        let mut last_step = round
            .tally()
            .and_then(|tally| tally.end_record)
            .into_iter()
            .flat_map(|end| trace.event(trace.event_of(end)));
        last_step.any(|record| record.decides().is_some_and(|(_, command)| command != Command::NOOP))
    }
}
