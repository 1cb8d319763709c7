//! Finds the reason for an outage: every node that writes need and lack, or the round that keeps failing.

use super::reason::{Reason, so};
use super::run::{RoundsWindow, RunExplainer};
use super::votes::Shortfall;
use crate::explain::Period;
use crate::model::rounds::RequiredReplies;
use crate::model::{Command, Lang, NodeId, NodeSet, OutageCause, Text, Time, said};
use crate::rounds::{Round, RoundResult};
use crate::scenario::{LocalizedText, words};
use crate::verdict::{Connectivity, Impairment, RolePeriod};
use crate::wording::{fault, join_clauses, listed_with_and, outage};

/// The maximum number of failed rounds to examine.
const EXAMINED_MAX: usize = 12;

/// The state of a shard at the moment that explains its outage.
struct Blockage<'a> {
    period: Period,
    at: Time,
    state: Connectivity<'a>,
    /// Whether the cluster stays stuck in the continued run, in which only permanent faults remain.
    is_stuck: bool,
}

/// The nodes that writes need but lack, by reason.
#[derive(Default)]
struct AbsentNodes {
    /// The faults that stop nodes.
    stops: Vec<Impairment>,
    /// The running nodes that the best placed server cannot reach, that server, and the faults between them.
    cut_off: Option<(NodeSet, NodeId, Vec<Impairment>)>,
    /// The reachable nodes that always vote no.
    refusing: NodeSet,
    /// The reachable arbiters, whose votes do not count for a commit.
    arbiters: NodeSet,
}

/// Fills in the singular or the plural form of a clause, unless there are no nodes.
fn about(nodes: NodeSet, [one, many]: [Text; 2], server: Option<NodeId>, lang: Lang) -> Option<String> {
    let (names, server) =
        (listed_with_and(nodes, lang), server.map(|node| node.to_string()).unwrap_or_default());
    let text = if nodes.len() == 1 { one } else { many };
    (!nodes.is_empty()).then(|| text.with(lang, &[("nodes", &names), ("server", &server)]))
}

impl AbsentNodes {
    fn clauses(&self, lang: Lang) -> Vec<String> {
        let (cut_off, server) = self.cut_off.as_ref().map(|(nodes, server, _)| (*nodes, *server)).unzip();
        let others = [
            (
                cut_off.unwrap_or_default(),
                [text!("{nodes} is cut off from {server}"), text!("{nodes} are cut off from {server}")],
            ),
            (self.refusing, [text!("{nodes} votes no"), text!("{nodes} vote no")]),
            (
                self.arbiters,
                [text!("{nodes} votes but stores no data"), text!("{nodes} vote but store no data")],
            ),
        ];
        let stops = fault::states(&Vec::from_iter(self.stops.iter().map(|stop| stop.kind)), lang);
        stops
            .into_iter()
            .chain(others.into_iter().filter_map(|(nodes, texts)| about(nodes, texts, server, lang)))
            .collect()
    }

    fn faults(&self) -> Vec<Impairment> {
        self.stops.iter().chain(self.cut_off.iter().flat_map(|(.., cuts)| cuts)).copied().collect()
    }
}

impl RunExplainer<'_> {
    /// Returns the reason for a period of an outage. One that never ends is explained by what is left at the end.
    pub(super) fn outage_reason(&self, period: &Period) -> Option<Reason> {
        let blockage = self.blockage(period);
        let Blockage { period: Period { cause, shard, is_lasting, from, until }, at, ref state, .. } =
            blockage;
        let lacks_quorum = matches!(cause, OutageCause::NoQuorum(_));
        let in_doubt = if lacks_quorum { NodeSet::EMPTY } else { self.nodes_in_doubt(from, until) };
        let is_leaderless = cause.electing_as_no_leader() == OutageCause::NoLeader;
        let is_slow = |cause: &OutageCause| matches!(cause, OutageCause::SlowLinks(_));
        let slow_links =
            state.degradation_cause(&self.summary.shards).filter(|own| is_lasting && is_slow(own));
        let round = if !in_doubt.is_empty() {
            None
        } else if lacks_quorum {
            self.refused_component(from)
        } else {
            // Over slow links, any other failure of a round is only a symptom.
            let is_telling = |own: &Shortfall| {
                own.is_too_slow || !own.faults.is_empty() || slow_links.is_none() && !is_slow(&cause)
            };
            let may_fail = is_leaderless || is_slow(&cause) || cause == OutageCause::Other;
            may_fail.then(|| self.failed_round(&blockage, &is_telling)).flatten()
        };
        let cause = slow_links.filter(|_| is_leaderless).unwrap_or(cause);
        let mut reason =
            round.map(|round| round.reason).or_else(|| self.unavailability(&blockage, cause, in_doubt))?;
        let is_ineligible = |node: &NodeId| {
            self.cluster.plan().priority_at(*node, at) == 0
                && !self.scenario.arbiters.contains(*node)
                && !state.reach_of(*node).is_empty()
        };
        let ineligible: NodeSet =
            shard.iter().filter(|node| is_lasting && is_leaderless && is_ineligible(node)).collect();
        if !ineligible.is_empty() {
            let texts = [
                text!("{nodes} has priority 0, so it cannot lead"),
                text!("{nodes} have priority 0, so they cannot lead"),
            ];
            let note = LocalizedText::each(|lang| about(ineligible, texts, None, lang).unwrap_or_default());
            reason = Reason {
                clause: words!("{reason}. {note}", reason = reason.clause, note),
                adds_to_cause: true,
                ..reason
            };
        }
        Some(reason)
    }

    fn blockage(&self, period: &Period) -> Blockage<'_> {
        let (at, is_stuck) = (
            if period.is_lasting { period.until } else { period.from },
            period.is_lasting && self.summary.is_stuck(),
        );
        let (mut state, mut cause) = (self.connectivity(at), period.cause);
        for (index, fault) in self.cluster.faults().iter().enumerate() {
            if is_stuck && fault.until.is_some() && fault.lasts_at(at) {
                state = state.without_fault(index);
                let degradation = || state.degradation_cause(&self.summary.shards);
                cause = state.outage_cause(period.shard).or_else(degradation).unwrap_or(OutageCause::Other);
            }
        }
        Blockage { period: Period { cause, ..*period }, at, state, is_stuck }
    }

    /// Names every node that writes lack, and the effect.
    fn unavailability(
        &self,
        blockage: &Blockage<'_>,
        cause: OutageCause,
        in_doubt: NodeSet,
    ) -> Option<Reason> {
        let Period { is_lasting, until, .. } = blockage.period;
        if cause == OutageCause::Other || cause == OutageCause::Recovering {
            let rejected =
                self.summary.requests.iter().rev().take(EXAMINED_MAX).find_map(|one| self.rejection(one));
            let missed = || {
                let missed = self.cluster.stuck().last()?;
                Some(self.quote_witness(&missed.witness, self.cluster.trace().events_until(missed.at)))
            };
            let is_calm = !self
                .summary
                .impairments
                .iter()
                .any(|own| own.until.is_some() && own.overlaps(blockage.period.from, until));
            return rejected.filter(|_| is_calm).or_else(missed).filter(|_| is_lasting);
        }
        let absent = self.absent_nodes(blockage, cause);
        let clause = LocalizedText::each(|lang| match (absent.clauses(lang), outage::cause(cause, lang)) {
            (clauses, _) if !in_doubt.is_empty() => {
                join_clauses(&[clauses, vec![outage::in_doubt(in_doubt, lang)]].concat(), lang)
            }
            (clauses, cause) if clauses.is_empty() => {
                said!(lang, "writes are unavailable because {cause}", cause)
            }
            (clauses, _) if !absent.arbiters.is_empty() => {
                so(&clauses, said!(lang, "no write can be committed"), lang)
            }
            (clauses, cause) => so(&clauses, cause, lang),
        });
        // Without a fault to name, the reason cites the event with which the cause begins.
        let faults = absent.faults();
        let start = self
            .records_of(self.cluster.trace().events_until(blockage.period.from))
            .take(faults.is_empty().into());
        Some(Reason { adds_to_cause: !absent.arbiters.is_empty(), ..self.cite(start, &faults, clause) })
    }

    fn absent_nodes(&self, blockage: &Blockage<'_>, cause: OutageCause) -> AbsentNodes {
        let Blockage { period: Period { shard, .. }, at, ref state, is_stuck } = *blockage;
        let rule = self.cluster.rule();
        let best = state.best_placed_server(shard, cause);
        let reach = best.map_or(NodeSet::EMPTY, |(node, ..)| rule.identities(state.reach_of(node)));
        let voters = best.map_or(NodeSet::EMPTY, |(_, path, rule)| {
            let all = rule.voters().or(rule.next().map_or(NodeSet::EMPTY, |next| next.voters()));
            if path.may_vote_no { all } else { all.and(path.voters) }
        });
        let needed = match cause {
            OutageCause::NoQuorum(_) => voters,
            OutageCause::NoServer => shard,
            OutageCause::WaitingForReplica(nodes) | OutageCause::ClientsCutOff(nodes) => nodes,
            OutageCause::NoProposal(node)
            | OutageCause::LockHeld(node)
            | OutageCause::BlockedOnCoordinator(node) => NodeSet::only(node),
            OutageCause::ControllerUnreachable => {
                best.map_or(NodeSet::EMPTY, |(_, path, _)| path.required_controllers.0)
            }
            OutageCause::NoLeader | OutageCause::Electing => {
                let last =
                    self.summary.leaders.iter().rfind(|own| shard.contains(own.node) && own.from.0 <= at);
                last.map(|own| own.node).into_iter().collect()
            }
            OutageCause::CompetingProposers
            | OutageCause::TooFewInSync { .. }
            | OutageCause::ShardsDisconnected
            | OutageCause::SlowLinks(_)
            | OutageCause::LossyLinks { .. }
            | OutageCause::DiskStalled(_)
            | OutageCause::Recovering
            | OutageCause::Other => NodeSet::EMPTY,
        };
        // A fault that is still active after the longest possible run is permanent.
        let when = if is_stuck { Time(u64::MAX) } else { at };
        let is_begun = |fault: &Impairment| fault.from <= at;
        let mut absent = AbsentNodes::default();
        for node in rule.identities(needed).minus(reach).iter() {
            if state.reach_of(node).is_empty() {
                absent.stops.extend(self.stopping_fault(node, (when, when)).filter(is_begun));
            } else if let Some((server, ..)) = best {
                let (nodes, _, cuts) = absent.cut_off.get_or_insert((NodeSet::EMPTY, server, Vec::new()));
                nodes.insert(node);
                for (from, to) in [(server, node), (node, server)] {
                    let cut = self
                        .link_blocking_fault(from, to, (when, when))
                        .or_else(|| self.packet_loss_at(from, to, when));
                    cuts.extend(cut.filter(is_begun));
                }
            }
        }
        if let Some((_, path, _)) =
            best.filter(|_| matches!(cause, OutageCause::NoQuorum(_) | OutageCause::WaitingForReplica(_)))
        {
            absent.refusing = voters.and(reach).minus(path.voters);
            absent.arbiters = voters
                .and(reach)
                .and(self.scenario.arbiters)
                .iter()
                .filter(|_| cause == OutageCause::NoQuorum(None))
                .collect();
        }
        absent
    }

    /// Returns the running transaction participants that remain in doubt until the end of a period.
    pub(crate) fn nodes_in_doubt(&self, from: Time, until: Time) -> NodeSet {
        let is_blocked =
            |own: &&RolePeriod| own.from.0 < until && own.until.is_none_or(|(at, _)| at >= until);
        let is_up = |node: &NodeId| self.stopping_fault(*node, (from, until)).is_none();
        self.summary.in_doubt.iter().filter(is_blocked).map(|own| own.node).filter(is_up).collect()
    }

    /// Returns the failed round that comes closest to a quorum. In an outage that never ends, it is a round under the
    /// faults that remain.
    fn failed_round(
        &self,
        blockage: &Blockage<'_>,
        is_telling: &dyn Fn(&Shortfall) -> bool,
    ) -> Option<Shortfall> {
        let Blockage { period, at, is_stuck, .. } = *blockage;
        let remains = |fault: &Impairment| {
            !period.is_lasting || fault.until.is_none_or(|until| !is_stuck && until > at)
        };
        let changes = self
            .summary
            .impairments
            .iter()
            .filter_map(|fault| if remains(fault) { Some(fault.from) } else { fault.until });
        let outage = self.summary.outages.iter().rfind(|own| own.covers(at)).filter(|_| is_stuck);
        let from = outage.map_or(period.from, |own| own.start_time());
        let from = changes.filter(|change| period.is_lasting && *change < at).fold(from, Time::max);
        let reading = self
            .read_rounds(from, if period.is_lasting { at } else { Time(period.until.0.saturating_sub(1)) });
        let is_within = |round: &&Round| {
            reading.period(round).0 >= from && !round.is_won() && !reading.commits_anyway(round)
        };
        let tallies =
            reading.all.rounds.iter().filter(is_within).filter_map(|round| Some((round, round.tally()?)));
        // A round that is still open when the outage ends has delayed nothing.
        let mut failed = Vec::from_iter(tallies.filter(|(_, tally)| {
            period.shard.contains(tally.node) && (period.is_lasting || tally.end_record.is_some())
        }));
        failed.sort_by_cached_key(|(_, tally)| {
            u64::from(tally.end_record.is_none()) << u32::BITS
                | u64::from(tally.count.needed.saturating_sub(tally.count.votes))
        });
        let mut shortfalls =
            failed.into_iter().take(EXAMINED_MAX).filter_map(|(round, _)| reading.shortfall(round));
        shortfalls.find(|own| own.faults.iter().all(remains) && is_telling(own))
    }

    /// Returns the last attempt to form a primary component before a time, if it has too few votes.
    fn refused_component(&self, at: Time) -> Option<Shortfall> {
        let reading = self.read_rounds(at, at);
        let is_component = |round: &&Round| {
            round.kind.is_some_and(|kind| kind.required_replies == RequiredReplies::PrimaryComponent)
        };
        let last = reading.all.rounds.iter().rfind(is_component)?;
        reading
            .shortfall(last)
            .filter(|_| last.tally().is_some_and(|tally| tally.result == RoundResult::Refused))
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
