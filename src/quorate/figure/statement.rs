//! Summarises a run in one sentence, based on its [`RunSummary`]. The most severe fact takes priority.

mod timing;

use super::{Figure, QuorumPicture};
use crate::cause::{RunExplainer, outage_reason};
use crate::explain::{RunFact, Tone, configuration_facts, facts};
use crate::model::{Lang, NodeSet, Outcome, Span, Time};
use crate::scenario::{LocalizedText, Scenario, words};
use crate::sim::{Frame, RecordKind, SimulatedRun};
use crate::verdict::{
    RequestStatus, RequestSummary, RunOutcome, RunResult, RunSummary, ServiceStatus, WorstMoment,
};
use crate::view::names;
use crate::wording::{self, ms, outage};

/// The maximum length of a violation's evidence that fits below a diagram on a phone.
const WITNESS_CHARS_MAX: usize = 130;

const GOOD_TONE_CLASS: &str = Tone::Good.class();
const PLAIN_TONE_CLASS: &str = Tone::Plain.class();

const WARN_TONE_CLASS: &str = Tone::Warn.class();
const BAD_TONE_CLASS: &str = Tone::Bad.class();
/// An open request counts as blocked once it has taken this many times as long as the slowest successful one.
const OVERDUE_FACTOR: u64 = 2;

/// A figure's description of a run's outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OutcomeStatement {
    /// The outcome in one sentence, using the author's node names.
    pub sentence: LocalizedText,
    /// The kind of outcome in a few words, for the outcome bar.
    pub label: LocalizedText,
    /// The simulated time of the event or state that the outcome sentence describes.
    pub at: Time,
    /// The CSS class for the statement's colour.
    pub tone: &'static str,
}

impl OutcomeStatement {
    /// Summarises a finished run. If `is_about_quorums` is set, a run without a failure is described by the faults
    /// that its quorums tolerate.
    pub(super) fn from_run(
        figure: &Figure,
        scenario: &Scenario,
        run: &dyn SimulatedRun,
        is_about_quorums: bool,
    ) -> Self {
        let summary = &*RunSummary::of(run);
        let run = StatementBuilder {
            figure,
            cause_explainer: RunExplainer::new(scenario, run),
            scenario,
            run,
            summary,
            facts: facts(summary, Time(0)),
            worst_fault_moment: WorstMoment::from_run(run, summary),
        };
        let found = run.choose_statement(is_about_quorums);
        let layout = scenario.layout();
        let sentence = |lang: Lang| {
            let clause = found.sentence.get(lang).trim_end_matches(['.', '。']).to_owned();
            // A site's name keeps its case at the start of a sentence.
            let has_site = scenario.sites.iter().any(|site| clause.starts_with(&format!("{} ", site.name)));
            if has_site { clause + lang.marks().stop } else { wording::sentence(clause, lang) }
        };
        Self {
            sentence: LocalizedText::each(|lang| layout.names(lang).apply(&sentence(lang))),
            label: LocalizedText::each(|lang| layout.names(lang).apply(found.label.get(lang))),
            ..found
        }
    }
}

/// Returns the times of the events that a statement may count: the failures of safety or, if there are none, the
/// outages and the requests that fail.
pub(super) fn summed_up_times(run: &dyn SimulatedRun) -> Vec<Time> {
    let summary = RunSummary::of(run);
    let wrong = summary
        .requests
        .iter()
        .filter(|one| one.is_lost || one.is_stale)
        .filter_map(RequestSummary::ended_at);
    let mut times = Vec::from_iter(wrong.chain(run.violations().first().map(|first| first.at)));
    if times.is_empty() {
        for outage in summary.outages.iter().filter(|outage| !outage.is_placeholder()) {
            times.extend([outage.start_time()].into_iter().chain(outage.end_event.map(|_| outage.until)));
        }
        let failed = summary.requests.iter().filter(|one| one.is_rejected_or_timed_out());
        times.extend(failed.filter_map(|one| one.first_timeout_at.or(one.ended_at())));
    }
    times
}

/// Builds the statement for a run. Each method describes one kind of outcome as a clause, or returns `None` if it
/// does not apply.
struct StatementBuilder<'a> {
    figure: &'a Figure,
    cause_explainer: RunExplainer<'a>,
    scenario: &'a Scenario,
    run: &'a dyn SimulatedRun,
    summary: &'a RunSummary,
    facts: Vec<(RunFact, Option<Time>)>,
    worst_fault_moment: Option<WorstMoment>,
}

fn describe_fact(fact: &RunFact) -> LocalizedText {
    LocalizedText::each(|lang| fact.clause(lang))
}

fn label_of(fact: &RunFact) -> LocalizedText {
    LocalizedText::each(|lang| fact.short_label(lang))
}

/// The evidence of a violation, or its first sentence if it is too long.
fn shorten_witness(witness: LocalizedText) -> LocalizedText {
    if witness.en.chars().count() <= WITNESS_CHARS_MAX {
        return witness;
    }
    LocalizedText::each(|lang| {
        let end = [lang.marks().stop, lang.marks().space].concat();
        witness.get(lang).split(&end).next().unwrap_or_default().to_owned()
    })
}

impl StatementBuilder<'_> {
    /// Chooses the outcome to report.
    fn choose_statement(&self, is_about_quorums: bool) -> OutcomeStatement {
        let is_fine = self.summary.verdict.outcome() == RunOutcome::Fine;
        let hazard = match (self.describe_unsafe_quorums(), self.describe_failure()) {
            // Without faults, only chance decides whether unsafe quorums cause a violation, so report the quorums.
            (Some(hazard), failure)
                if is_about_quorums && (failure.is_none() || self.worst_fault_moment.is_none()) =>
            {
                return hazard;
            }
            (_, Some(failure)) => return failure,
            (hazard, None) => hazard,
        };
        let latency = self.describe_write_latency();
        if is_about_quorums
            && is_fine
            && latency.is_none()
            && let Some(tolerance) = self.describe_fault_tolerance(self.figure.shows_quorum_overlap())
        {
            return tolerance;
        }
        let found = self
            .describe_lasting_outage()
            .map(|stoppage| self.refine_outage_statement(stoppage))
            .or_else(|| self.describe_split_vote())
            .or(latency)
            .or_else(|| self.describe_result())
            .or_else(|| self.describe_last_election())
            .or_else(|| self.describe_available_sites())
            .or_else(|| self.describe_single_write())
            .unwrap_or_else(|| self.describe_availability());
        // A run with unsafe quorums must not look safe just because nothing went wrong in it.
        let Some(hazard) = hazard.filter(|_| is_fine) else { return found };
        let sentence = words!("this run has no violation, but {hazard}", hazard = hazard.sentence);
        OutcomeStatement { sentence, at: found.at, ..hazard }
    }

    /// Creates a statement about the time at which the faults peak, or about the end of a run without faults.
    fn make_statement(
        &self,
        tone: &'static str,
        label: LocalizedText,
        sentence: LocalizedText,
    ) -> OutcomeStatement {
        OutcomeStatement {
            sentence,
            label,
            at: self.worst_fault_moment.as_ref().map_or(self.summary.end, |peak| peak.at),
            tone,
        }
    }

    /// Returns the description and time of the first fact that matches `is_wanted` and actually occurred.
    fn find_fact(&self, is_wanted: fn(&RunFact) -> bool) -> Option<(LocalizedText, Time)> {
        let (fact, at) = self.facts.iter().find(|(fact, _)| is_wanted(fact) && fact.kind().is_some())?;
        Some((describe_fact(fact), at.unwrap_or(self.summary.end)))
    }

    /// Describes quorum rules that allow a violation or a stale read.
    fn describe_unsafe_quorums(&self) -> Option<OutcomeStatement> {
        let mut frame = Frame::default();
        self.run.frame(&mut frame);
        if let Some(risk) = QuorumPicture::new(self.scenario, self.run, &frame).describe_stale_reads() {
            return Some(self.make_statement(
                WARN_TONE_CLASS,
                label_of(&RunFact::DisjointQuorums(None)),
                risk,
            ));
        }
        let fact = configuration_facts(&self.summary.configuration).into_iter().find(RunFact::is_alarming)?;
        Some(self.make_statement(BAD_TONE_CLASS, label_of(&fact), describe_fact(&fact)))
    }

    /// Describes the quorum size and how many failures the cluster tolerates.
    fn describe_fault_tolerance(&self, shows_overlap: bool) -> Option<OutcomeStatement> {
        let configuration = &self.summary.configuration;
        let (crashes, _) = configuration
            .crash_tolerance_and_min_quorum_size()
            .filter(|_| self.scenario.changes.is_empty() && !self.scenario.changes_priorities())?;
        if crashes > 0 && !self.can_any_quorum_serve_writes(crashes) {
            let sentence = words!(
                "{quorum}, but writes also depend on specific nodes",
                quorum = describe_fact(&RunFact::CrashesTolerated(crashes))
            );
            return Some(self.make_statement(PLAIN_TONE_CLASS, words!("needs specific nodes"), sentence));
        }
        let is_equal = self.scenario.weights.iter().all(|weight| *weight == 1);
        let byzantine = configuration.byzantine_weight_tolerated().filter(|_| is_equal);
        let count = byzantine.map_or(crashes, |nodes| nodes.min(crashes));
        let heavy = configuration
            .smallest_fatal_crash_set()
            .and_then(|(nodes, ..)| nodes.iter().next())
            .filter(|_| !is_equal);
        let effect = match (count, byzantine, heavy) {
            (0, _, Some(node)) => words!("the cluster stops if {node} crashes", node),
            _ if crashes == 0 => describe_fact(&RunFact::CrashesTolerated(0)),
            (1, Some(_), _) => words!("the cluster tolerates 1 Byzantine node"),
            (_, Some(_), _) => words!("the cluster tolerates {count} Byzantine nodes", count),
            (_, None, _) => describe_fact(&RunFact::CrashesTolerated(count)),
        };
        let sentence = match configuration.threshold_and_total() {
            Some((1, 1)) => effect,
            Some(_) if shows_overlap => words!("any two quorums overlap, and {effect}", effect),
            Some((needed, total)) if is_equal => {
                words!("a quorum is {needed} of {total} nodes, so {effect}", needed, total, effect)
            }
            Some((needed, total)) => {
                words!("a quorum is {needed} of {total} votes, so {effect}", needed, total, effect)
            }
            None if !self.scenario.arbiters.is_empty() => {
                words!("{effect} (arbiters vote, but do not store writes)", effect)
            }
            None if count == 0 => words!("the quorums overlap, but {effect}", effect),
            None => words!("the quorums overlap, and {effect}", effect),
        };
        Some(self.make_statement(
            RunFact::CrashesTolerated(count).traits().tone.class(),
            label_of(&RunFact::CrashesTolerated(count)),
            sentence,
        ))
    }

    /// Returns whether any quorum that remains after `crashes` crashes can serve writes. This requires that a node
    /// eligible to lead also remains, and that no coordinator or participant is indispensable.
    fn can_any_quorum_serve_writes(&self, crashes: u32) -> bool {
        let (scenario, mut servers) = (self.scenario, NodeSet::EMPTY);
        for change in self.run.write_paths() {
            let may_lead = self.summary.leaders.is_empty() || change.rule.voters().contains(change.node);
            if change.path.is_server && may_lead && scenario.priorities.get(change.node.index()) != Some(&0) {
                servers = servers.or(NodeSet::only(change.node));
            }
        }
        !self.summary.configuration.needs_specific_nodes
            && servers.minus(scenario.arbiters).len() > crashes as usize
    }

    /// Describes a lost write, a violation, a stale read or a split brain.
    fn describe_failure(&self) -> Option<OutcomeStatement> {
        let rivals = self
            .worst_fault_moment
            .as_ref()
            .filter(|peak| !peak.split_brain_leaders.is_empty())
            .map(|peak| {
                words!(
                    "{nodes} can accept writes at the same time",
                    nodes = LocalizedText::each(|lang| names::nodes(peak.split_brain_leaders.iter(), lang))
                )
            });
        let stale = self.find_fact(|fact| matches!(fact, RunFact::Stale(_)));
        let (label, (sentence, at)) = if let Some((lost, at)) =
            self.find_fact(|fact| matches!(fact, RunFact::Lost(_)))
        {
            (words!("write lost"), (if rivals.is_some() { lost } else { self.with_cause_of_loss(lost) }, at))
        } else if let Some((violated, at)) = self.find_fact(|fact| matches!(fact, RunFact::Violation(_))) {
            let witness = self
                .summary
                .witness
                .as_ref()
                .map(|witness| LocalizedText::each(|lang| witness.sentence(lang)));
            // The evidence for a stale read begins with the write, which says nothing on its own.
            let witness = witness.map(|witness| match stale {
                Some((stale, _)) if witness.en.chars().count() > WITNESS_CHARS_MAX => stale,
                Some(_) | None => shorten_witness(witness),
            });
            let witness = witness
                .filter(|text| rivals.is_none() && text.get(Lang::En).chars().count() <= WITNESS_CHARS_MAX);
            (words!("violation"), (witness.unwrap_or(violated), at))
        } else if let Some((sentence, at)) = stale.filter(|_| !self.summary.is_stuck()) {
            return Some(OutcomeStatement {
                sentence,
                label: words!("stale read"),
                at,
                tone: WARN_TONE_CLASS,
            });
        } else {
            return rivals.map(|rivals| self.make_statement(WARN_TONE_CLASS, words!("split brain"), rivals));
        };
        Some(match rivals {
            Some(first) => self.make_statement(
                BAD_TONE_CLASS,
                label,
                words!("{first}, and {second}", first, second = sentence),
            ),
            None => OutcomeStatement { sentence, label, at, tone: BAD_TONE_CLASS },
        })
    }

    /// Appends the leader change to a clause about lost writes, if the same change explains all of them.
    fn with_cause_of_loss(&self, lost: LocalizedText) -> LocalizedText {
        let mut writes = self.summary.requests.iter().filter(|request| request.is_lost);
        match [writes.next(), writes.next_back()].map(|write| {
            write.map(|write| self.cause_explainer.lost_write(write).map(|(successor, _)| successor))
        }) {
            [Some(Some(node)), None] => words!("{lost}, because {node} takes over without it", lost, node),
            [Some(Some(node)), Some(last)] if last == Some(node) => {
                words!("{lost}, because {node} takes over without them", lost, node)
            }
            _ => lost,
        }
    }

    /// Describes an outage from which the cluster does not recover while its faults last, or an inconclusive run.
    fn describe_lasting_outage(&self) -> Option<OutcomeStatement> {
        let summary = self.summary;
        let tone = if summary.is_stuck() { BAD_TONE_CLASS } else { WARN_TONE_CLASS };
        if summary.verdict.outcome() == RunOutcome::Undecided {
            let sentence = words!("this run is inconclusive, because a check did not finish");
            return Some(self.make_statement(
                Tone::Unknown.class(),
                label_of(&RunFact::Undecided(true)),
                sentence,
            ));
        }
        if let Some(peak) = self.worst_fault_moment.as_ref().filter(|peak| peak.are_clients_cut_off)
            && (peak.at == summary.end || !summary.is_stuck())
        {
            let available = match peak.available_sites(&self.scenario.sites, self.scenario.arbiters) {
                sites if sites.is_empty() => words!("part of the cluster stays available"),
                sites => describe_fact(&RunFact::AvailableSites(sites)),
            };
            let clients = match self.scenario.clients.len() {
                1 => words!("the client is cut off and cannot write"),
                _ => words!("the clients are cut off and cannot write"),
            };
            let sentence = words!("{available}, but {clients}", available, clients);
            return Some(self.make_statement(tone, words!("client cut off"), sentence));
        }
        let mut moments = [summary.end].into_iter().chain(
            self.worst_fault_moment.as_ref().filter(|_| summary.outages.len() == 1).map(|peak| peak.at),
        );
        let Some((outage, at)) =
            moments.find_map(|at| Some((summary.outages.iter().find(|outage| outage.covers(at))?, at)))
        else {
            let (sentence, at) = self.find_fact(|fact| matches!(fact, RunFact::Stuck(_)))?;
            let is_served = self
                .worst_fault_moment
                .as_ref()
                .is_some_and(|peak| peak.at == summary.end && !peak.available_servers.is_empty());
            let sentence =
                match is_served && summary.requests.iter().any(|request| request.ended_at().is_none()) {
                    true => words!("a client is stuck waiting for a reply"),
                    false => sentence,
                };
            return Some(OutcomeStatement { sentence, label: words!("stuck"), at, tone });
        };
        let (.., cause) = outage.merged_periods().into_iter().rfind(|(from, ..)| *from <= at)?;
        let cause = if outage.end_event.is_some() { outage.cause() } else { cause };
        // These reasons say more than the outage's cause, which would only be a symptom.
        let reason = outage_reason(self.scenario, self.run, at);
        let failure =
            reason.filter(|own| outage.end_event.is_none() && own.adds_to_cause).map(|own| own.clause);
        // An arbiter can keep a leader in office.
        let has_leader = summary.leaders.last().is_some_and(|leader| leader.until.is_none());
        let label = match failure.is_some() && has_leader && !self.scenario.arbiters.is_empty() {
            true => words!("leader cannot commit"),
            false => words!("writes stop"),
        };
        let cause = LocalizedText::each(|lang| outage::cause(cause, lang));
        let what = match (summary.shards.len(), self.scenario.sites.len()) {
            (2.., _) => words!("writes to one shard stop"),
            (_, 2..) => words!("writes stop at every site"),
            _ => words!("writes stop"),
        };
        let (label, sentence) = match outage.end_event {
            None if summary.service == ServiceStatus::Serving && !summary.is_stuck() => (
                words!("not yet resumed"),
                words!("the run ends during a temporary outage, in which {cause}", cause),
            ),
            None => match failure {
                Some(failure) => (label, words!("{what}: {failure}", what, failure)),
                None => (label, words!("{what} because {cause}", what, cause)),
            },
            Some(_) if summary.is_stuck() => (words!("stuck"), describe_fact(&RunFact::Stuck(Some(true)))),
            Some(_) => (
                words!("outage"),
                words!("{what} for {ms} ms because {cause}", what, ms = ms(outage.length()), cause),
            ),
        };
        Some(OutcomeStatement { sentence, label, at, tone })
    }

    /// Describes the decision of a protocol that has no log.
    fn describe_result(&self) -> Option<OutcomeStatement> {
        let (result, at) = self.summary.result.as_ref()?;
        if let Some((sentence, at)) = self.cause_explainer.step_after_lease_expiry() {
            return Some(OutcomeStatement {
                sentence,
                label: words!("lease expires"),
                at,
                tone: GOOD_TONE_CLASS,
            });
        }
        let sentence = match (result, self.summary.requests.len()) {
            (RunResult::Committed, 1) => words!("the transaction commits"),
            (RunResult::Aborted, 1) => words!("the transaction aborts"),
            _ => describe_fact(&RunFact::Result(Some(result.clone()))),
        };
        let (tone, at) = match result {
            RunResult::Chosen(_) => (GOOD_TONE_CLASS, self.last_arrival_time().max(*at)),
            RunResult::Committed | RunResult::LockHolders(_) => (GOOD_TONE_CLASS, *at),
            RunResult::Aborted | RunResult::CommittedAndAborted => (PLAIN_TONE_CLASS, *at),
            RunResult::Mean(..) => (PLAIN_TONE_CLASS, self.summary.end),
            RunResult::Unanswered => (WARN_TONE_CLASS, *at),
        };
        let label = if let RunResult::Chosen(value) = result {
            LocalizedText::each(|lang| wording::values(&[*value], 1, lang))
        } else {
            describe_fact(&RunFact::Result(Some(result.clone())))
        };
        Some(OutcomeStatement { label, sentence, at, tone })
    }

    /// The time at which the last message or reply arrives.
    fn last_arrival_time(&self) -> Time {
        let arrived = self.run.trace().of_kind(RecordKind::Arrive).last().map(|(_, last)| last.at());
        self.summary
            .requests
            .iter()
            .filter_map(RequestSummary::ended_at)
            .chain(arrived)
            .max()
            .unwrap_or(self.summary.end)
    }

    /// Describes which sites accept writes despite the faults.
    fn describe_available_sites(&self) -> Option<OutcomeStatement> {
        let sites =
            self.worst_fault_moment.as_ref()?.available_sites(&self.scenario.sites, self.scenario.arbiters);
        let (label, available) = match sites.len() {
            0 => return None,
            count @ 2.. if count == self.scenario.sites.len() => {
                (words!("all sites"), words!("all sites stay available"))
            }
            // The label appears below the name of the failed site, where another site's name alone would be confusing.
            _ if self.figure.uses_choice_buttons() => {
                (words!("available"), describe_fact(&RunFact::AvailableSites(sites)))
            }
            _ => (
                LocalizedText::each(|lang| sites.join(lang.marks().list)),
                describe_fact(&RunFact::AvailableSites(sites)),
            ),
        };
        Some(self.make_statement(GOOD_TONE_CLASS, label, self.append_downtime(available)))
    }

    fn append_downtime(&self, what: LocalizedText) -> LocalizedText {
        match self.summary.downtime() {
            Span(0) => what,
            total => words!("{what}, apart from {ms} ms of downtime", what, ms = ms(total).max(1)),
        }
    }

    /// Describes the outcome of the write, if the run has exactly one write.
    fn describe_single_write(&self) -> Option<OutcomeStatement> {
        let mut writes = self.summary.requests.iter().filter(|request| request.is_write());
        let only = writes.next().filter(|_| writes.next().is_none())?;
        let write = LocalizedText::each(|lang| wording::request(only, lang));
        // A write that only an earlier leader has applied may have been lost.
        let leader = self.summary.leaders.last().filter(|_| self.summary.shards.len() == 1);
        let decisions = self.run.trace().of_kind(RecordKind::Decide).map(|(_, record)| record);
        let mut decided = decisions
            .filter(|record| leader.is_none_or(|leader| leader.node == record.node))
            .filter_map(|record| record.decides());
        let is_applied = decided.any(|(_, command)| command == only.operation.command);
        let (tone, label, sentence) = match only.outcome {
            RequestStatus::Succeeded if self.summary.can_detect_lost_writes => (
                GOOD_TONE_CLASS,
                words!("write kept"),
                words!("{write} is acknowledged, and it is not lost", write),
            ),
            RequestStatus::Succeeded => {
                (GOOD_TONE_CLASS, words!("acknowledged"), words!("{write} is acknowledged", write))
            }
            RequestStatus::SucceededAfterRetry => (
                PLAIN_TONE_CLASS,
                words!("late reply"),
                words!("{write} is acknowledged only after the client has timed out", write),
            ),
            RequestStatus::Refused => {
                (WARN_TONE_CLASS, words!("rejected"), words!("{write} is rejected", write))
            }
            RequestStatus::TimedOut | RequestStatus::Open if is_applied => (
                WARN_TONE_CLASS,
                words!("applied, no reply"),
                words!("{write} is applied, but the client gets no acknowledgement", write),
            ),
            RequestStatus::TimedOut | RequestStatus::Open => (
                WARN_TONE_CLASS,
                words!("no reply"),
                words!(
                    "{write} is not acknowledged, so the client cannot tell whether it took effect",
                    write
                ),
            ),
        };
        let sentence = match self.summary.downtime() {
            total if total > Span(0) && tone == GOOD_TONE_CLASS => {
                words!("{what} (downtime: {ms} ms)", what = sentence, ms = ms(total).max(1))
            }
            _ => sentence,
        };
        Some(OutcomeStatement { sentence, label, at: self.summary.end, tone })
    }

    /// Describes a run without requests or outages. Availability is not claimed if there are slow links, lossy
    /// links or clock jumps, because only requests would reveal their effect.
    fn describe_idle_run(&self) -> OutcomeStatement {
        let needs_requests = self
            .run
            .faults()
            .iter()
            .any(|fault| fault.kind.degrades_links() || fault.kind.only_affects_timing());
        let has_leader = self.summary.leaders.iter().any(|leader| leader.until.is_none());
        match self.worst_fault_moment.as_ref().map_or(has_leader, |peak| !peak.available_servers.is_empty())
            && !needs_requests
        {
            true => self.make_statement(
                GOOD_TONE_CLASS,
                words!("available"),
                words!("the cluster stays available"),
            ),
            false => self.make_statement(
                PLAIN_TONE_CLASS,
                words!("no violation"),
                words!("no client sends a request, and no violation is found"),
            ),
        }
    }

    /// Describes the requests that fail, or returns `None` if there are none.
    fn describe_failed_requests(&self) -> Option<LocalizedText> {
        let summary = self.summary;
        // A retry during start-up does not count as a failure, and neither does a request sent just before the run
        // ends.
        let started = summary.leaders.first().map_or(Time(0), |first| first.from.0);
        let later = summary
            .requests
            .iter()
            .filter(|one| one.operation.called > started || one.succeeded_at().is_none());
        let slowest = later
            .clone()
            .filter_map(|one| Some(one.succeeded_at()? - one.operation.called))
            .max()
            .unwrap_or_default();
        let is_waiting = later.clone().any(|one| {
            one.ended_at().is_none() && summary.end - one.operation.called > Span(OVERDUE_FACTOR * slowest.0)
        });
        let failed = self
            .find_fact(|fact| matches!(fact, RunFact::Refused(_) | RunFact::TimedOut(_)))
            .filter(|_| later.clone().any(RequestSummary::is_rejected_or_timed_out));
        failed.map(|(clause, _)| clause).or_else(|| {
            is_waiting.then(|| words!("a request is still waiting for a reply when the run ends"))
        })
    }

    /// Describes how well the cluster served its clients.
    fn describe_availability(&self) -> OutcomeStatement {
        let summary = self.summary;
        if let [.., before, last] = &summary.leaders[..]
            && before.node != last.node
            && summary.shards.len() == 1
            && summary.downtime() > Span(0)
        {
            let sentence = words!(
                "{node} takes over as leader, and writes are unavailable for {ms} ms in total",
                node = last.node,
                ms = ms(summary.downtime()).max(1)
            );
            let statement = self.make_statement(PLAIN_TONE_CLASS, words!("failover"), sentence);
            return OutcomeStatement { at: statement.at.max(last.from.0), ..statement };
        }
        if let Some((sentence, at)) = self.find_fact(|fact| matches!(fact, RunFact::Outage(_))) {
            return OutcomeStatement { sentence, label: words!("outage"), at, tone: WARN_TONE_CLASS };
        }
        let has_served = summary.requests.iter().any(|request| request.succeeded_at().is_some());
        match (has_served, self.describe_failed_requests()) {
            (true, None) => self.make_statement(
                GOOD_TONE_CLASS,
                words!("available"),
                match summary
                    .requests
                    .iter()
                    .any(|one| matches!(one.operation.returned, Some((.., Outcome::Differs))))
                {
                    true => words!("the cluster stays available"),
                    false => words!("the cluster stays available, and no request fails"),
                },
            ),
            (true, Some(failed)) => self.make_statement(
                PLAIN_TONE_CLASS,
                words!("available"),
                words!("the cluster stays available, but {failed}", failed),
            ),
            (false, Some(failed)) => self.make_statement(WARN_TONE_CLASS, words!("requests fail"), failed),
            (false, None) if summary.requests.is_empty() => self.describe_idle_run(),
            (false, None) => self.make_statement(
                PLAIN_TONE_CLASS,
                words!("no violation"),
                words!("no request completes in this run, and no violation is found"),
            ),
        }
    }
}
