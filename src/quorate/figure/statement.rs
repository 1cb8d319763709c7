//! Summarises a run in one sentence, based on its [`RunSummary`]. The most severe fact takes priority.

mod timing;

use super::Figure;
use crate::cause::{Brief, Cause};
use crate::explain::{self, Fact, Tone, configuration_facts, facts, ms};
use crate::model::{Lang, NodeSet, OutageCause, Span, Time};
use crate::scenario::{Scenario, Words, words};
use crate::sim::{Cluster, FaultType, Kind};
use crate::verdict::{Outcome, Peak, Request, RequestOutcome, RunResult, RunSummary, Service};
use crate::view::names;

/// The maximum length of a violation's evidence that fits below a diagram on a phone.
const WITNESS_MAX: usize = 130;

const GOOD: &str = Tone::Good.class();
const PLAIN: &str = Tone::Plain.class();
const MILD: &str = Tone::Mild.class();
const WARN: &str = Tone::Warn.class();
const BAD: &str = Tone::Bad.class();
/// An open request counts as blocked once it has taken this many times as long as the slowest successful one.
const OVERDUE_FACTOR: u64 = 2;

/// A figure's description of a run's outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Statement {
    /// The outcome in one sentence, using the author's node names.
    pub sentence: Words,
    /// The kind of outcome in a few words, for the outcome bar.
    pub label: Words,
    /// The simulated time of the event or state that the outcome sentence describes.
    pub at: Time,
    /// The CSS class for the statement's colour.
    pub tone: &'static str,
}

impl Statement {
    /// Summarises a finished run. If `is_about_quorums` is set, a run without a failure is described by the faults
    /// that its quorums tolerate.
    pub(super) fn of(
        figure: &Figure,
        scenario: &Scenario,
        run: &dyn Cluster,
        is_about_quorums: bool,
    ) -> Self {
        let summary = &*RunSummary::of(run);
        let run = Run {
            figure,
            causes: Brief::new(scenario, run),
            scenario,
            cluster: run,
            summary,
            facts: facts(summary, Time(0)),
            peak: Peak::of(run, summary),
        };
        let found = run.most_important(is_about_quorums);
        let layout = scenario.layout();
        let sentence = |lang: Lang| {
            let clause = found.sentence.get(lang).trim_end_matches(['.', '。']).to_owned();
            // A site's name keeps its case at the start of a sentence.
            let has_site = scenario.sites.iter().any(|site| clause.starts_with(&format!("{} ", site.name)));
            if has_site { clause + lang.marks().stop } else { explain::sentence(clause, lang) }
        };
        Self {
            sentence: Words::each(|lang| layout.names(lang).apply(&sentence(lang))),
            label: Words::each(|lang| layout.names(lang).apply(found.label.get(lang))),
            ..found
        }
    }
}

/// Builds the statement for a run. Each method describes one kind of outcome as a clause, or returns `None` if it
/// does not apply.
struct Run<'a> {
    figure: &'a Figure,
    causes: Brief<'a>,
    scenario: &'a Scenario,
    cluster: &'a dyn Cluster,
    summary: &'a RunSummary,
    facts: Vec<(Fact, Option<Time>)>,
    peak: Option<Peak>,
}

fn clause(fact: &Fact) -> Words {
    Words::each(|lang| fact.clause(lang))
}

/// The evidence of a violation, or its first sentence if it is too long.
fn shortened(witness: Words) -> Words {
    if witness.en.chars().count() <= WITNESS_MAX {
        return witness;
    }
    Words::each(|lang| {
        let end = [lang.marks().stop, lang.marks().space].concat();
        witness.get(lang).split(&end).next().unwrap_or_default().to_owned()
    })
}

impl Run<'_> {
    /// Chooses the outcome to report.
    fn most_important(&self, is_about_quorums: bool) -> Statement {
        let is_fine = self.summary.verdict.outcome() == Outcome::Fine;
        let hazard = match (self.hazard(), self.failure()) {
            // Without faults, only chance decides whether unsafe quorums cause a violation, so report the quorums.
            (Some(hazard), failure) if is_about_quorums && (failure.is_none() || self.peak.is_none()) => {
                return hazard;
            }
            (_, Some(failure)) => return failure,
            (hazard, None) => hazard,
        };
        let latency = self.latency();
        if is_about_quorums
            && is_fine
            && latency.is_none()
            && let Some(tolerance) = self.tolerance(self.figure.shows_overlap())
        {
            return tolerance;
        }
        let found = self
            .stoppage()
            .map(|stoppage| self.in_detail(stoppage))
            .or_else(|| self.split_vote())
            .or(latency)
            .or_else(|| self.result())
            .or_else(|| self.election())
            .or_else(|| self.sites())
            .or_else(|| self.only_write())
            .unwrap_or_else(|| self.service());
        // A run with unsafe quorums must not look safe just because nothing went wrong in it.
        let Some(hazard) = hazard.filter(|_| is_fine) else { return found };
        let sentence = words!("this run has no violation, but {hazard}", hazard = hazard.sentence);
        Statement { sentence, at: found.at, ..hazard }
    }

    /// Creates a statement about the time at which the faults peak, or about the end of a run without faults.
    fn say(&self, tone: &'static str, label: Words, sentence: Words) -> Statement {
        Statement { sentence, label, at: self.peak.as_ref().map_or(self.summary.end, |peak| peak.at), tone }
    }

    /// Returns the description and time of the first fact that matches `is_wanted` and actually occurred.
    fn occurred(&self, is_wanted: fn(&Fact) -> bool) -> Option<(Words, Time)> {
        let (fact, at) = self.facts.iter().find(|(fact, _)| is_wanted(fact) && fact.kind().is_some())?;
        Some((clause(fact), at.unwrap_or(self.summary.end)))
    }

    /// Describes quorum rules that allow a violation.
    fn hazard(&self) -> Option<Statement> {
        let fact = configuration_facts(&self.summary.configuration).into_iter().find(Fact::is_alarming)?;
        let label =
            if matches!(fact, Fact::DisjointQuorums(_)) { words!("no overlap") } else { words!("can fork") };
        Some(self.say(BAD, label, clause(&fact)))
    }

    /// Describes the quorum size and how many failures the cluster tolerates.
    fn tolerance(&self, shows_overlap: bool) -> Option<Statement> {
        let configuration = &self.summary.configuration;
        let (crashes, _) =
            configuration.crashes_and_smallest_quorum().filter(|_| self.scenario.changes.is_empty())?;
        if crashes > 0 && !self.is_quorum_enough(crashes) {
            let sentence = words!(
                "{quorum}, but writes also depend on specific nodes",
                quorum = clause(&Fact::CrashesTolerated(crashes))
            );
            return Some(self.say(PLAIN, words!("needs specific nodes"), sentence));
        }
        let is_equal = self.scenario.weights.iter().all(|weight| *weight == 1);
        let byzantine = configuration.byzantine_weight_tolerated().filter(|_| is_equal);
        let count = byzantine.map_or(crashes, |nodes| nodes.min(crashes));
        let heavy =
            configuration.fatal_crashes().and_then(|(nodes, ..)| nodes.iter().next()).filter(|_| !is_equal);
        let effect = match (count, byzantine, heavy) {
            (0, _, Some(node)) => words!("the cluster stops if {node} crashes", node),
            _ if crashes == 0 => words!("a single crash can stop the cluster"),
            (1, Some(_), _) => words!("the cluster tolerates 1 Byzantine node"),
            (_, Some(_), _) => words!("the cluster tolerates {count} Byzantine nodes", count),
            (1, None, _) => words!("the cluster tolerates 1 crash"),
            (_, None, _) => words!("the cluster tolerates {count} crashes", count),
        };
        let sentence = match configuration.threshold() {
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
        Some(self.say(if count == 0 { MILD } else { GOOD }, words!("tolerates {count}", count), sentence))
    }

    /// Returns whether any quorum that remains after `crashes` crashes can serve writes. This requires that a node
    /// eligible to lead also remains, and that no coordinator or participant is indispensable.
    fn is_quorum_enough(&self, crashes: u32) -> bool {
        let (scenario, mut servers) = (self.scenario, NodeSet::EMPTY);
        for change in self.cluster.write_paths() {
            // Byzantine protocols replace their coordinator.
            if !change.path.participants.is_empty()
                || change.path.coordinator.is_some() && scenario.spec().byzantine.is_none()
            {
                return false;
            }
            let may_lead = self.summary.leaders.is_empty() || change.rule.voters().contains(change.node);
            if change.path.is_server && may_lead && scenario.priorities.get(change.node.index()) != Some(&0) {
                servers = servers.or(NodeSet::only(change.node));
            }
        }
        servers.minus(scenario.arbiters).len() > crashes as usize
    }

    /// Describes a lost write, a violation, a stale read or a split brain.
    fn failure(&self) -> Option<Statement> {
        let rivals = self.peak.as_ref().filter(|peak| !peak.rivals.is_empty()).map(|peak| {
            words!(
                "{nodes} can accept writes at the same time",
                nodes = Words::each(|lang| names::nodes(peak.rivals.iter(), lang))
            )
        });
        let stale = self.occurred(|fact| matches!(fact, Fact::Stale(_)));
        let (label, (sentence, at)) = if let Some((lost, at)) =
            self.occurred(|fact| matches!(fact, Fact::Lost(_)))
        {
            (words!("write lost"), (if rivals.is_some() { lost } else { self.with_cause_of_loss(lost) }, at))
        } else if let Some((violated, at)) = self.occurred(|fact| matches!(fact, Fact::Violation(_))) {
            let witness = self
                .summary
                .witness
                .as_ref()
                .map(|witness| shortened(Words::each(|lang| witness.sentence(lang))));
            let witness =
                witness.filter(|text| rivals.is_none() && text.get(Lang::En).chars().count() <= WITNESS_MAX);
            (words!("violation"), (witness.unwrap_or(violated), at))
        } else if let Some((sentence, at)) = stale.filter(|_| !self.summary.is_stuck()) {
            return Some(Statement { sentence, label: words!("stale read"), at, tone: WARN });
        } else {
            return rivals.map(|rivals| self.say(WARN, words!("split brain"), rivals));
        };
        Some(match rivals {
            Some(first) => self.say(BAD, label, words!("{first}, and {second}", first, second = sentence)),
            None => Statement { sentence, label, at, tone: BAD },
        })
    }

    /// Appends the leader change to a clause about lost writes, if the same change explains all of them.
    fn with_cause_of_loss(&self, lost: Words) -> Words {
        let mut writes = self.summary.requests.iter().filter(|request| request.is_lost);
        match [writes.next(), writes.next_back()]
            .map(|write| write.map(|write| self.causes.leader_without(write)))
        {
            [Some(Some(node)), None] => words!("{lost}, because {node} takes over without it", lost, node),
            [Some(Some(node)), Some(last)] if last == Some(node) => {
                words!("{lost}, because {node} takes over without them", lost, node)
            }
            _ => lost,
        }
    }

    /// Describes an outage from which the cluster does not recover while its faults last, or an inconclusive run.
    fn stoppage(&self) -> Option<Statement> {
        let summary = self.summary;
        let tone = if summary.is_stuck() { WARN } else { MILD };
        if summary.verdict.outcome() == Outcome::Undecided {
            let sentence = words!("this run is inconclusive, because a check did not finish");
            return Some(self.say("tone-unknown", words!("inconclusive"), sentence));
        }
        if let Some(peak) = self.peak.as_ref().filter(|peak| peak.are_clients_cut_off)
            && (peak.at == summary.end || !summary.is_stuck())
        {
            let available = match peak.sites(&self.scenario.sites, self.scenario.arbiters) {
                sites if sites.is_empty() => words!("part of the cluster stays available"),
                sites => clause(&Fact::AvailableSites(sites)),
            };
            let clients = match self.scenario.clients.len() {
                1 => words!("the client is cut off and cannot write"),
                _ => words!("the clients are cut off and cannot write"),
            };
            let sentence = words!("{available}, but {clients}", available, clients);
            return Some(self.say(tone, words!("client cut off"), sentence));
        }
        let mut moments = [summary.end]
            .into_iter()
            .chain(self.peak.as_ref().filter(|_| summary.outages.len() == 1).map(|peak| peak.at));
        let Some((outage, at)) =
            moments.find_map(|at| Some((summary.outages.iter().find(|outage| outage.covers(at))?, at)))
        else {
            let (sentence, at) = self.occurred(|fact| matches!(fact, Fact::Stuck(_)))?;
            let is_served =
                self.peak.as_ref().is_some_and(|peak| peak.at == summary.end && !peak.served.is_empty());
            let sentence = match is_served && summary.requests.iter().any(|request| request.ended().is_none())
            {
                true => words!("a client is stuck waiting for a reply"),
                false => sentence,
            };
            return Some(Statement { sentence, label: words!("stuck"), at, tone: WARN });
        };
        let (.., cause) = outage.joined_periods().into_iter().rfind(|(from, ..)| *from <= at)?;
        // An arbiter votes in elections, but cannot store a write.
        let lacks_copies = outage.end_event.is_none()
            && cause == OutageCause::NoQuorum(None)
            && !self.scenario.arbiters.is_empty()
            && self.scenario.quorums.is_none();
        if let Some(leader) = summary
            .leaders
            .iter()
            .rfind(|leader| lacks_copies && leader.from.0 <= at && leader.until.is_none())
        {
            let sentence = words!(
                "{node} is the leader, but it cannot commit writes, because it reaches too few nodes that store data",
                node = leader.node
            );
            return Some(Statement { sentence, label: words!("leader cannot commit"), at, tone });
        }
        let cause = if outage.end_event.is_some() { outage.cause() } else { cause };
        // "No leader" and "requests fail" are only symptoms. Get the cause from the round that keeps failing.
        let is_vague = outage.end_event.is_none()
            && matches!(cause.without_elections(), OutageCause::NoLeader | OutageCause::Other);
        let failure =
            is_vague.then(|| Cause::of_outage(self.scenario, self.cluster, at)?.failure.clone()).flatten();
        let cause = Words::each(|lang| explain::cause(cause, lang));
        let what = match (summary.shards.len(), self.scenario.sites.len()) {
            (2.., _) => words!("writes to one shard stop"),
            (_, 2..) => words!("writes stop at every site"),
            _ => words!("writes stop"),
        };
        let (label, sentence) = match outage.end_event {
            None if summary.service == Service::Serving && !summary.is_stuck() => (
                words!("not yet resumed"),
                words!("the run ends during a temporary outage, in which {cause}", cause),
            ),
            None => match failure {
                Some(failure) => (words!("writes stop"), words!("{what}: {failure}", what, failure)),
                None => (words!("writes stop"), words!("{what} because {cause}", what, cause)),
            },
            Some(_) if summary.is_stuck() => (words!("stuck"), clause(&Fact::Stuck(Some(true)))),
            Some(_) => (
                words!("outage"),
                words!("{what} for {ms} ms because {cause}", what, ms = ms(outage.length()), cause),
            ),
        };
        Some(Statement { sentence, label, at, tone })
    }

    /// Describes the decision of a protocol that has no log.
    fn result(&self) -> Option<Statement> {
        let (result, at) = self.summary.result.as_ref()?;
        if let Some((sentence, at)) = self.causes.expired_lease() {
            return Some(Statement { sentence, label: words!("lease expires"), at, tone: GOOD });
        }
        let sentence = clause(&Fact::Result(Some(result.clone())));
        let (tone, at) = match result {
            RunResult::Chosen(_) => (GOOD, self.settled().max(*at)),
            RunResult::Committed | RunResult::Holders(_) => (GOOD, *at),
            RunResult::Aborted | RunResult::CommittedAndAborted => (PLAIN, *at),
            RunResult::Mean(..) => (PLAIN, self.summary.end),
            RunResult::Unanswered => (MILD, *at),
        };
        let label = if let RunResult::Chosen(value) = result {
            Words::each(|lang| explain::values(&[*value], 1, lang))
        } else {
            sentence.clone()
        };
        Some(Statement { label, sentence, at, tone })
    }

    /// The time at which the last message or reply arrives.
    fn settled(&self) -> Time {
        let arrived = self.cluster.trace().of_kind(Kind::Arrive).last().map(|(_, last)| last.at());
        self.summary
            .requests
            .iter()
            .filter_map(Request::ended)
            .chain(arrived)
            .max()
            .unwrap_or(self.summary.end)
    }

    /// Describes which sites accept writes despite the faults.
    fn sites(&self) -> Option<Statement> {
        let sites = self.peak.as_ref()?.sites(&self.scenario.sites, self.scenario.arbiters);
        let (label, available) = match sites.len() {
            0 => return None,
            count @ 2.. if count == self.scenario.sites.len() => {
                (words!("all sites"), words!("all sites stay available"))
            }
            // The label appears below the name of the failed site, where another site's name alone would be confusing.
            _ if self.figure.has_choices() => (words!("available"), clause(&Fact::AvailableSites(sites))),
            _ => (Words::each(|lang| sites.join(lang.marks().list)), clause(&Fact::AvailableSites(sites))),
        };
        Some(self.say(GOOD, label, self.apart_from_outages(available)))
    }

    fn apart_from_outages(&self, what: Words) -> Words {
        match self.summary.downtime() {
            Span(0) => what,
            total => words!("{what}, apart from {ms} ms of downtime", what, ms = ms(total).max(1)),
        }
    }

    /// Describes the outcome of the write, if the run has exactly one write.
    fn only_write(&self) -> Option<Statement> {
        let mut writes = self.summary.requests.iter().filter(|request| request.is_write());
        let only = writes.next().filter(|_| writes.next().is_none())?;
        let write = Words::each(|lang| explain::request(only, lang));
        // A write that only an earlier leader has applied may have been lost.
        let leader = self.summary.leaders.last().filter(|_| self.summary.shards.len() == 1);
        let decisions = self.cluster.trace().of_kind(Kind::Decide).map(|(_, record)| record);
        let mut decided = decisions
            .filter(|record| leader.is_none_or(|leader| leader.node == record.node))
            .filter_map(|record| record.decides());
        let is_applied = decided.any(|(_, command)| command == only.operation.command);
        let (tone, label, sentence) = match only.outcome {
            RequestOutcome::Succeeded if self.summary.detects_loss => {
                (GOOD, words!("write kept"), words!("{write} is acknowledged, and it is not lost", write))
            }
            RequestOutcome::Succeeded => {
                (GOOD, words!("acknowledged"), words!("{write} is acknowledged", write))
            }
            RequestOutcome::SucceededAfterRetry => (
                PLAIN,
                words!("retried"),
                words!("{write} times out, and succeeds when the client retries it", write),
            ),
            RequestOutcome::Refused => (MILD, words!("rejected"), words!("{write} is rejected", write)),
            RequestOutcome::TimedOut | RequestOutcome::Open if is_applied => (
                MILD,
                words!("applied, no reply"),
                words!("{write} is applied, but the client gets no acknowledgement", write),
            ),
            RequestOutcome::TimedOut | RequestOutcome::Open => (
                MILD,
                words!("no reply"),
                words!(
                    "{write} is not acknowledged, so the client cannot tell whether it took effect",
                    write
                ),
            ),
        };
        let sentence = match self.summary.downtime() {
            total if total > Span(0) && tone == GOOD => {
                words!("{what} (downtime: {ms} ms)", what = sentence, ms = ms(total).max(1))
            }
            _ => sentence,
        };
        Some(Statement { sentence, label, at: self.summary.end, tone })
    }

    /// Describes a run without requests or outages. Availability is not claimed if there are slow links, lossy
    /// links or clock jumps, because only requests would reveal their effect.
    fn without_requests(&self) -> Statement {
        let needs_requests = self.cluster.faults().iter().any(|fault| {
            matches!(fault.kind, FaultType::Slow { .. } | FaultType::Loss { .. } | FaultType::Jump { .. })
        });
        let has_leader = self.summary.leaders.iter().any(|leader| leader.until.is_none());
        match self.peak.as_ref().map_or(has_leader, |peak| !peak.served.is_empty()) && !needs_requests {
            true => self.say(GOOD, words!("available"), words!("the cluster stays available")),
            false => self.say(
                PLAIN,
                words!("no violation"),
                words!("no client sends a request, and no violation is found"),
            ),
        }
    }

    /// Describes the requests that fail, or returns `None` if there are none.
    fn failed_requests(&self) -> Option<Words> {
        let summary = self.summary;
        // A retry during start-up does not count as a failure, and neither does a request sent just before the run
        // ends.
        let started = summary.leaders.first().map_or(Time(0), |first| first.from.0);
        let later =
            summary.requests.iter().filter(|one| one.operation.called > started || one.succeeded().is_none());
        let slowest = later
            .clone()
            .filter_map(|one| Some(one.succeeded()? - one.operation.called))
            .max()
            .unwrap_or_default();
        let is_waiting = later.clone().any(|one| {
            one.ended().is_none() && summary.end - one.operation.called > Span(OVERDUE_FACTOR * slowest.0)
        });
        let failed = self
            .occurred(|fact| matches!(fact, Fact::Refused(_) | Fact::TimedOut(_)))
            .filter(|_| later.clone().any(Request::is_disturbed));
        failed.map(|(clause, _)| clause).or_else(|| {
            is_waiting.then(|| words!("a request is still waiting for a reply when the run ends"))
        })
    }

    /// Describes how well the cluster served its clients.
    fn service(&self) -> Statement {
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
            let statement = self.say(PLAIN, words!("failover"), sentence);
            return Statement { at: statement.at.max(last.from.0), ..statement };
        }
        if let Some((sentence, at)) = self.occurred(|fact| matches!(fact, Fact::Outage(_))) {
            return Statement { sentence, label: words!("outage"), at, tone: MILD };
        }
        let has_served = summary.requests.iter().any(|request| request.succeeded().is_some());
        match (has_served, self.failed_requests()) {
            (true, None) => self.say(
                GOOD,
                words!("available"),
                words!("the cluster stays available, and no request fails"),
            ),
            (true, Some(failed)) => self.say(
                PLAIN,
                words!("available"),
                words!("the cluster stays available, but {failed}", failed),
            ),
            (false, Some(failed)) => self.say(MILD, words!("requests fail"), failed),
            (false, None) if summary.requests.is_empty() => self.without_requests(),
            (false, None) => self.say(
                PLAIN,
                words!("no violation"),
                words!("no request completes in this run, and no violation is found"),
            ),
        }
    }
}
