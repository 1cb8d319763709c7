//! Explains an outage: the faults that prevent every node from acknowledging writes, the round that keeps failing,
//! and the step that ends the outage.

use super::bar::ExplainedRound;
use super::explanation::ExplanationDraft;
use super::run::{RoundsWindow, RunExplainer, as_clause, format_nodes, join_clauses, time_to_ms};
use crate::explain::{self, Period};
use crate::model::rounds::RequiredReplies;
use crate::model::{Command, NodeId, NodeSet, NoticeLevel, OutageCause, Span, Time};
use crate::rounds::{MessageRole, Round, RoundResult};
use crate::scenario::{LocalizedText, words};
use crate::sim::{FaultSpec, Progress, RecordFilter, RecordKind};
use crate::verdict::{Connectivity, Outage, RolePeriod, RunSummary};
use std::sync::Arc;

/// The maximum simulated time by which a stuck run is extended to see what happens after its end.
const RUN_EXTENSION_MAX: Span = Span::ms(60_000);
const EXTENDED_RUN_EVENTS_MAX: u32 = 32_000;
/// The maximum number of failed voting rounds to examine when explaining an outage.
const EXAMINED_ROUNDS_MAX: usize = 12;
/// The maximum number of faults that are examined.
const FAULTS_EXAMINED_MAX: usize = 16;
/// The maximum number of faults that an explanation names.
const FAULTS_NAMED_MAX: usize = 3;
/// A run with more events is not extended, because repeating it would use up too much of the event budget.
const CONTINUABLE_EVENTS_MAX: u32 = EXTENDED_RUN_EVENTS_MAX / 8;
/// The amount of simulation between two checks of the event budget.
const CONTINUED_SLICE: u32 = EXTENDED_RUN_EVENTS_MAX / 16;

impl<'a> RunExplainer<'a> {
    /// Explains a period of an outage.
    pub(super) fn explain_outage(&self, period: &Period) -> Option<ExplanationDraft> {
        self.explain_outage_difference(period, None)
    }

    /// Explains a period of an outage. If the round failure is already `known` from another run, prefers a round
    /// that a fault only delays.
    pub(super) fn explain_outage_difference(
        &self,
        period: &Period,
        known: Option<&LocalizedText>,
    ) -> Option<ExplanationDraft> {
        let is_own = |outage: &&Outage| outage.shard == period.shard && outage.covers(period.from);
        let outage = self.summary.outages.iter().find(is_own)?;
        if outage.is_placeholder() {
            return self.explain_placeholder_outage(period);
        }
        let period = &self.period_after_last_repair(period);
        let (origin, mut faults) = self.faults_causing_outage(outage, period);
        let is_leaderless = period.cause.electing_as_no_leader() == OutageCause::NoLeader;
        // If the election follows an earlier period of the outage, that period is what delayed it.
        let main = if is_leaderless && origin.cause.electing_as_no_leader() != OutageCause::NoLeader {
            &origin
        } else {
            period
        };
        // A round that is won when the period ends has been failing until then.
        let last = if main.until < self.summary.end { Time(main.until.0 - 1) } else { main.until };
        // If the connectivity analysis identifies the cause, ignore rounds that fail for other reasons.
        let is_misconfigured = main.cause == OutageCause::WaitingForReplica(NodeSet::EMPTY);
        let is_open_question = faults.is_empty() && !is_misconfigured
            || main.cause.electing_as_no_leader() == OutageCause::NoLeader;
        let reading = self.read_rounds(main.from, last);
        let refused = reading.explain_non_primary_component(outage.start_time(), main);
        // Dynamic voting has adapted to the faults before the outage.
        if refused.is_some() {
            let is_needed = |fault: &&FaultSpec| {
                fault.from >= outage.start_time()
                    && fault.lasts_at(last)
                    && self.is_relevant(fault)
                    && main.shard.iter().any(|node| self.stops_or_isolates(fault, node))
            };
            faults = self.cluster.faults().iter().filter(is_needed).take(FAULTS_NAMED_MAX).collect();
        }
        let fits = |failure: &ExplanationDraft| {
            let began = failure.deciding_round.as_ref().map(ExplainedRound::start_time);
            let is_named = |fault: &&FaultSpec| failure.blamed_faults.contains(fault);
            let acts = |fault: &&FaultSpec| is_named(fault) || began >= Some(fault.from);
            is_open_question || faults.iter().any(is_named) && faults.iter().all(acts)
        };
        let delayed = || {
            self.read_rounds(main.from, period.until)
                .explain_slowest_round((main.from, period.until), &|_| true)
                .filter(|slow| !slow.blamed_faults.is_empty())
        };
        let failure = refused.or_else(|| reading.explain_failed_round_in(main, &fits));
        let is_known =
            known.is_some() && failure.as_ref().and_then(|failure| failure.clauses.first()) == known;
        let failure = is_known.then(delayed).flatten().or(failure);
        let is_mentioned = |fault: &&FaultSpec| {
            failure.as_ref().is_some_and(|failure| failure.blamed_faults.contains(fault))
        };
        // A failed election does not explain what happened to the previous leader.
        let is_election = |failure: &ExplanationDraft| {
            is_leaderless
                && main == period
                && !failure.deciding_round.as_ref().is_some_and(ExplainedRound::is_replication)
        };
        let is_needed = failure.as_ref().is_none_or(is_election) || !faults.iter().all(is_mentioned);
        let lack = self.explain_outage_cause(main, &faults).filter(|_| is_needed);
        let ending = self.explain_recovery(outage, period);
        let has_election = ending.as_ref().is_some_and(|ending| ending.deciding_round.is_some());
        let failure = failure.or_else(|| {
            self.explain_repeated_step(outage, period).filter(|_| is_leaderless && !has_election)
        });
        let is_back = |leader: &RolePeriod| {
            leader.from.0 == period.until
                && faults.iter().any(|fault| self.impairment(fault).stops_node(leader.node))
        };
        let stays_leaderless = is_leaderless
            && failure.is_none()
            && lack.is_some()
            && (period.until == self.summary.end || self.summary.leaders.iter().any(is_back));
        let ending = match stays_leaderless {
            true => Some(
                ExplanationDraft::from_clause(words!(
                    "no other node takes over by {ms} ms",
                    ms = time_to_ms(period.until)
                ))
                .followed_by(ending),
            ),
            false => ending,
        };
        let count = if lack.is_some() || ending.is_some() { 1 } else { 2 };
        let reason = failure.as_ref().and_then(|failure| failure.clauses.first().cloned());
        let has_fault = lack.iter().chain(&failure).any(|explanation| !explanation.blamed_faults.is_empty());
        let lack = if has_fault { lack } else { self.explain_slow_links(main).or(lack) }.unwrap_or_default();
        let blamed = lack.blamed_faults.clone();
        let explanation = failure
            .unwrap_or_default()
            .truncated(count)
            .append_clause(self.describe_in_doubt_nodes(period.from, period.until))
            .followed_by(ending);
        let explanation = explanation
            .preceded_by(ExplanationDraft { blamed_faults: Vec::new(), ..lack })
            .with_blamed_faults(&blamed);
        Some(ExplanationDraft { round_failure_clause: reason, ..explanation })
            .filter(|explanation| !explanation.clauses.is_empty())
            .or_else(|| self.explain_missed_deadline(period))
    }

    /// Explains why a run ends stuck when its outage is only a placeholder.
    fn explain_placeholder_outage(&self, period: &Period) -> Option<ExplanationDraft> {
        let is_lasting = |explanation: &ExplanationDraft| {
            explanation.blamed_faults.iter().all(|fault| fault.until.is_none())
        };
        let disturbed = self
            .summary
            .requests
            .iter()
            .rev()
            .filter(|one| one.is_rejected_or_timed_out())
            .take(EXAMINED_ROUNDS_MAX);
        let failing = || disturbed.filter_map(|one| self.explain_request(one)).find(is_lasting);
        let last = Period { from: period.until, ..*period };
        let lack = || self.explain_outage_cause(&last, &self.blocking_faults_at_start(&last));
        self.explain_extended_run()
            .or_else(lack)
            .or_else(failing)
            .or_else(|| self.explain_abandoned_lease())
            .or_else(|| self.explain_missed_deadline(period))
    }

    /// Describes a protocol action that a node keeps repeating during `period`, and that no node performed before
    /// the outage. If no election starts, this action explains why.
    fn explain_repeated_step(&self, outage: &Outage, period: &Period) -> Option<ExplanationDraft> {
        let (trace, steps) =
            (self.cluster.trace(), RecordFilter::of(&[]).and_rules(self.cluster.spec(), NoticeLevel::Step));
        let (end, mut is_seen) = (self.first_record_from(period.until), [false; 256]);
        let step = trace.first(self.first_record_from(period.from)..end, &steps, &mut |index, record| {
            let Some(rule) =
                record.rule().filter(|rule| !std::mem::replace(&mut is_seen[usize::from(rule.code)], true))
            else {
                return false;
            };
            let is_for_client =
                !matches!(trace.event(trace.event_of(index))[0].kind, RecordKind::Arrive | RecordKind::Timer);
            let third_of_outage = Span((period.until - period.from).0 / 3);
            let much_later = self.first_record_from(record.at() + third_of_outage).clamp(index + 1, end);
            let same = RecordFilter::of(&[]).and(RecordKind::Because, rule.code).at(record.node);
            !is_for_client
                && period.shard.contains(record.node)
                && !self.has_rule_fired(rule.code, outage.start_time())
                && trace.first(much_later..end, &same, &mut |_, _| true).is_some()
        })?;
        Some(ExplanationDraft::from_clause(self.describe_step(step)))
    }

    /// Trims `period` to start when the last of its initial faults is repaired. This applies only if other faults
    /// then prolong the outage to the end of the run, or prevent a quorum for most of the period.
    fn period_after_last_repair(&self, period: &Period) -> Period {
        let repairs = self.blocking_faults_at_start(period).into_iter().filter_map(|fault| fault.until);
        let lasts = |at: &Time| {
            *at < period.until
                && (period.until == self.summary.end
                    || *at - period.from < period.until - *at
                        && matches!(period.cause, OutageCause::NoQuorum(_)))
        };
        let later = repairs.filter(lasts).max().map(|from| Period { from, ..*period });
        later.filter(|later| !self.blocking_faults_at_start(later).is_empty()).unwrap_or(*period)
    }

    /// Explains that the links are too slow to form a quorum during a leaderless period, and names the responsible
    /// fault, if any.
    fn explain_slow_links(&self, period: &Period) -> Option<ExplanationDraft> {
        let (faults, shards) = (self.cluster.faults(), &self.summary.shards);
        let starts =
            faults.iter().map(|fault| fault.from).filter(|at| (period.from..period.until).contains(at));
        let (at, state, cause) =
            [period.from].into_iter().chain(starts).take(FAULTS_EXAMINED_MAX).find_map(|at| {
                let state = Connectivity::at_time(self.cluster, true, at);
                let cause = state
                    .degradation_cause(shards)
                    .filter(|cause| matches!(cause, OutageCause::SlowLinks(_)))?;
                Some((at, state, LocalizedText::each(|lang| explain::cause(cause, lang))))
            })?;
        let is_to_blame = |(index, fault): &(usize, &FaultSpec)| {
            fault.lasts_at(at) && state.clone().without_fault(*index).degradation_cause(shards).is_none()
        };
        Some(match faults.iter().enumerate().find(is_to_blame) {
            Some((_, fault)) => ExplanationDraft::from_clause(words!(
                "{states}, so {cause}",
                states = self.describe_fault_state(fault),
                cause
            ))
            .with_blamed_faults([fault]),
            None => ExplanationDraft::from_clause(cause),
        })
    }

    /// Extends a stuck run without new faults, and explains the outage in which it ends.
    fn explain_extended_run(&self) -> Option<ExplanationDraft> {
        let (end, mut longer) = (self.summary.end, self.scenario.clone());
        if !self.summary.is_stuck()
            || self.cluster.trace().events() > CONTINUABLE_EVENTS_MAX
            || longer.has_script()
        {
            return None;
        }
        longer.duration = Span(end.0 + self.cluster.patience().0.min(RUN_EXTENSION_MAX.0));
        longer.faults.iter_mut().for_each(|planned| planned.enabled &= planned.fault.from <= end);
        longer.interventions.retain(|act| act.at().is_none_or(|at| at <= end));
        let mut cluster = longer.run();
        while cluster.advance(CONTINUED_SLICE) == Progress::Running
            && cluster.trace().events() < EXTENDED_RUN_EVENTS_MAX
        {}
        // While a replacement run is being computed, the scenario does not match this run.
        cluster
            .trace()
            .first_difference_time(self.cluster.trace())
            .is_none_or(|at| at >= end)
            .then_some(())?;
        let run = RunExplainer::with_summary(
            &longer,
            &*cluster,
            Arc::new(RunSummary::without_recovery_check(&*cluster)),
        );
        let mut explanation = run.explain_outage(
            &Period::last(&run.summary).filter(|period| period.until - period.from > Span(1))?,
        )?;
        let first = explanation.clauses.first_mut()?;
        *first = words!("if the run continues, {clause}", clause = std::mem::take(first));
        Some(ExplanationDraft { deciding_round: None, round_failure_clause: None, ..explanation })
    }

    /// Returns the faults that cause an outage period, according to the connectivity analysis. If the nodes have
    /// adapted to them by then, the faults come from an earlier period. The period that they come from is returned
    /// too.
    pub(super) fn faults_causing_outage(
        &self,
        outage: &Outage,
        period: &Period,
    ) -> (Period, Vec<&'a FaultSpec>) {
        let earlier =
            Vec::from_iter(Period::all(outage).take_while(|own| own.until <= period.from).chain([*period]));
        let still_lasts = |fault: &&FaultSpec| fault.until.is_none_or(|until| until >= period.from);
        let with_faults = |own: Period| {
            (own, Vec::from_iter(self.blocking_faults_at_start(&own).into_iter().filter(still_lasts)))
        };
        let mut found = earlier.into_iter().rev().take(FAULTS_NAMED_MAX).map(with_faults);
        found.find(|(_, faults)| !faults.is_empty()).unwrap_or((*period, Vec::new()))
    }

    /// Returns each fault whose removal would let the nodes acknowledge a write at the start of `period`. If there
    /// is none, returns the faults whose removal would change the outage's cause.
    fn blocking_faults_at_start(&self, period: &Period) -> Vec<&'a FaultSpec> {
        let state = Connectivity::at_time(self.cluster, !self.summary.leaders.is_empty(), period.from);
        let lack = |state: &Connectivity<'_>| {
            state.outage_cause(period.shard).or_else(|| {
                state.degradation_cause(&self.summary.shards).filter(|own| own.id() == period.cause.id())
            })
        };
        let (cause, all) = (lack(&state), self.cluster.faults().iter().enumerate());
        let lasting = all
            .filter(|(_, fault)| fault.lasts_at(period.from) && self.is_relevant(fault))
            .take(FAULTS_EXAMINED_MAX);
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
        // A leader that was elected despite all these faults cannot have lost its leadership because of them.
        let leader = self
            .summary
            .leaders
            .iter()
            .rfind(|own| period.shard.contains(own.node) && own.from.0 < period.from);
        if period.cause.electing_as_no_leader() == OutageCause::NoLeader
            && leader.is_some_and(|own| effects.iter().all(|(fault, _)| fault.from < own.from.0))
        {
            return Vec::new();
        }
        effects.into_iter().map(|(fault, _)| fault).take(FAULTS_NAMED_MAX).collect()
    }

    /// Describes which transaction participants remain in doubt until the end of a period.
    pub(super) fn describe_in_doubt_nodes(&self, from: Time, until: Time) -> Option<LocalizedText> {
        let is_blocked =
            |own: &&RolePeriod| own.from.0 < until && own.until.is_none_or(|(at, _)| at >= until);
        let is_up = |node: &NodeId| self.stopping_fault(*node, (from, from)).is_none();
        let blocked: NodeSet =
            self.summary.in_doubt.iter().filter(is_blocked).map(|own| own.node).filter(is_up).collect();
        (!blocked.is_empty()).then(|| {
            words!("{nodes} voted yes, and can neither commit nor abort alone", nodes = format_nodes(blocked))
        })
    }

    /// Explains what the cluster lacks because of `faults`, such as a leader or a quorum. If there are no faults,
    /// describes the step in which the leader stepped down.
    fn explain_outage_cause(&self, period: &Period, faults: &[&FaultSpec]) -> Option<ExplanationDraft> {
        let cause = LocalizedText::each(|lang| explain::cause(period.cause, lang));
        let is_leaderless = period.cause.electing_as_no_leader() == OutageCause::NoLeader;
        if faults.is_empty() {
            let trace = self.cluster.trace();
            let resigned = self
                .summary
                .leaders
                .iter()
                .find_map(|leader| leader.until.filter(|(at, _)| *at == period.from));
            let step = resigned
                .map(|(_, event)| event)
                .or(Some(trace.events_until(period.from)))
                .and_then(|event| self.most_notable_rule_record(event));
            return match step.filter(|step| {
                self.record_time(*step) == period.from
                    && (resigned.is_some() || self.record_importance(*step) == NoticeLevel::Notable)
            }) {
                Some(step) if is_leaderless => {
                    Some(ExplanationDraft::from_clause(self.describe_step_with_time(step)))
                }
                _ => (!is_leaderless && period.cause != OutageCause::Other)
                    .then(|| ExplanationDraft::from_clause(cause)),
            };
        }
        let states =
            join_clauses(&Vec::from_iter(faults.iter().map(|fault| self.describe_fault_state(fault))));
        let mut leaders = self.summary.leaders.iter().filter(|leader| period.shard.contains(leader.node));
        let leader = leaders
            .rfind(|leader| leader.from.0 <= period.from)
            .filter(|leader| leader.until.is_none_or(|(at, _)| at >= period.from));
        let awaited =
            if let OutageCause::WaitingForReplica(nodes) = period.cause { nodes } else { NodeSet::EMPTY };
        let clause = match leader.filter(|_| is_leaderless).map(|leader| leader.node) {
            Some(node) if faults.iter().any(|fault| self.impairment(fault).stops_node(node)) => {
                words!("{states}, and {node} was the leader", states, node)
            }
            Some(node) => words!("{states}, so the leader, {node}, reaches no quorum", states, node),
            None if matches!(period.cause, OutageCause::BlockedOnCoordinator(_)) => {
                words!("{states}, and transactions wait for the coordinator", states)
            }
            None if !awaited.is_empty() => words!(
                "{states}, and no new write can succeed without {nodes}",
                states,
                nodes = format_nodes(awaited)
            ),
            None if matches!(period.cause, OutageCause::LossyLinks(_)) => {
                words!("{states}, so writes keep timing out", states)
            }
            None => words!("{states}, so {cause}", states, cause),
        };
        // A healthy leader that cannot renew its lease resigns.
        let resigned = leader
            .and_then(|leader| leader.until)
            .filter(|(at, _)| *at == period.from && period.cause == OutageCause::ControllerUnreachable);
        let step = resigned
            .and_then(|(_, event)| self.most_notable_rule_record(event))
            .map(|rule| self.describe_step_with_time(rule));
        Some(
            ExplanationDraft::from_clause(clause)
                .with_blamed_faults(faults.iter().copied())
                .append_clause(step),
        )
    }

    /// Returns the reason given by a failed liveness check, if `period` lasts until the end of the run.
    fn explain_missed_deadline(&self, period: &Period) -> Option<ExplanationDraft> {
        let witness = &self.cluster.stuck().last().filter(|_| period.until == self.summary.end)?.witness;
        Some(ExplanationDraft::from_clause(as_clause(&|lang| witness.sentence(lang))))
    }
}

impl RoundsWindow<'_> {
    /// Returns the round that is won during the given trace event.
    pub(super) fn round_won_in_event(&self, event: u32) -> Option<&Round> {
        let trace = self.run.cluster.trace();
        let ends = |round: &&Round| {
            let mut won = round.tallies.iter().filter(|tally| tally.result == RoundResult::Won);
            won.any(|tally| tally.end_record.is_some_and(|end| trace.event_of(end) == event))
        };
        self.rounds_and_messages.rounds.iter().find(ends)
    }

    /// Explains the last attempt to form a primary component at or after `since`, if the attempt has too few votes
    /// and leads to the outage in `period`.
    fn explain_non_primary_component(&self, since: Time, period: &Period) -> Option<ExplanationDraft> {
        let is_own = |round: &&Round| {
            round.kind.is_some_and(|kind| kind.required_replies == RequiredReplies::PrimaryComponent)
                && (since..=period.from).contains(&self.period(round).1)
        };
        let round = self
            .rounds_and_messages
            .rounds
            .iter()
            .rfind(is_own)
            .filter(|_| matches!(period.cause, OutageCause::NoQuorum(_)))?;
        self.explain_failure(round)
    }

    /// Explains the failed round in `period` that comes closest to a quorum. If the cluster has no quorum, a round
    /// that no node rejects best shows what is missing. A finished round is more informative than one that is still
    /// open.
    fn explain_failed_round_in(
        &self,
        period: &Period,
        fits: &dyn Fn(&ExplanationDraft) -> bool,
    ) -> Option<ExplanationDraft> {
        let lacks = |round: &Round| {
            let tally = round
                .tally()
                .filter(|tally| tally.result != RoundResult::Won && period.shard.contains(tally.node))?;
            let (from, until) = self.period(round);
            // The round in which a leader crashes is a consequence, and not a cause.
            let is_stopped = self.run.stopping_fault(tally.node, (from, until)).is_some();
            // Three-phase commit goes ahead without the votes of its last round.
            let trace = self.run.cluster.trace();
            let mut last_step = tally.end_record.into_iter().flat_map(|end| trace.event(trace.event_of(end)));
            let commits =
                last_step.any(|record| record.decides().is_some_and(|(_, command)| command != Command::NOOP));
            (until > period.from && !is_stopped && !commits).then(|| {
                let votes = tally.count.needed.saturating_sub(tally.count.votes);
                let has_refusal = matches!(period.cause, OutageCause::NoQuorum(_))
                    && self.messages(round).any(|one| one.role == MessageRole::Refusal);
                let drawbacks = [has_refusal, tally.end_record.is_none(), from < period.from];
                // The key orders rounds by each drawback in turn, and then by the number of missing votes.
                let drawback_bits = drawbacks.into_iter().fold(0, |bits, is_so| bits << 1 | u64::from(is_so));
                drawback_bits << u32::BITS | u64::from(votes)
            })
        };
        let mut failed = Vec::from_iter(
            self.rounds_and_messages.rounds.iter().filter_map(|round| Some((lacks(round)?, round))),
        );
        failed.sort_by_cached_key(|(lacks, _)| *lacks);
        failed
            .into_iter()
            .take(EXAMINED_ROUNDS_MAX)
            .find_map(|(_, round)| self.explain_failure(round).filter(fits))
    }
}
