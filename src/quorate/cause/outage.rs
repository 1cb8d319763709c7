//! Finds the reason for an outage: every node that writes need and lack, or the round that keeps failing.

use super::reason::{Reason, so};
use super::run::{RoundsWindow, RunExplainer};
use super::votes::Shortfall;
use crate::explain::Period;
use crate::model::{Command, Lang, NodeId, NodeSet, OutageCause, Text, Time, said};
use crate::rounds::Round;
use crate::scenario::{LocalizedText, words};
use crate::verdict::{Connectivity, Impairment, RolePeriod};
use crate::wording::{as_clause, fault, join_clauses, listed_with_and, outage};

/// The maximum number of failed rounds to examine.
const EXAMINED_MAX: usize = 12;

/// The state of a shard at the moment that explains its outage.
struct Blockage<'a> {
    period: Period,
    at: Time,
    state: Connectivity<'a>,
    /// Whether the cluster stays stuck in the continued run, in which only permanent faults remain.
    is_stuck: bool,
    /// Whether `state` lacks a fault that is active at `at`, because it ends in the continued run.
    is_repaired: bool,
}

/// The nodes that writes need but lack, by reason.
#[derive(Default)]
struct AbsentNodes {
    /// The faults that stop nodes, or lose all their messages.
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
        let mut reason = (self.failed_round(&blockage).map(|round| round.reason))
            .or_else(|| self.missing_nodes(&blockage))
            .or_else(|| self.bare_cause(&blockage))?;
        if blockage.is_repaired {
            reason.clause = words!("once the temporary faults end, {reason}", reason = reason.clause);
        }
        let ineligible = self.ineligible_nodes(&blockage);
        if !ineligible.is_empty() {
            let texts = [
                text!("{nodes} has priority 0, so it cannot lead"),
                text!("{nodes} have priority 0, so they cannot lead"),
            ];
            let note = LocalizedText::each(|lang| about(ineligible, texts, None, lang).unwrap_or_default());
            reason.clause = words!("{reason}. {note}", reason = reason.clause, note);
            reason.adds_to_cause = true;
        }
        Some(reason)
    }

    /// Returns what a time bar does not show of an outage: the nodes that it lacks, or else the step with which it begins.
    pub(super) fn outage_start(&self, period: &Period) -> Option<Reason> {
        self.missing_nodes(&self.blockage(period)).or_else(|| {
            let outage = self
                .summary
                .outages
                .iter()
                .find(|own| own.shard == period.shard && own.start_time() == period.from)?;
            let changes_role =
                |event: &u32| self.records_of(*event).any(|index| self.record(index).role().is_some());
            let event = Some(outage.phases[0].from.1).filter(changes_role)?;
            // What the event decides comes before the step that changes the role.
            let steps =
                self.records_of(event).rev().take_while(|index| self.record(*index).decides().is_none());
            let step = steps
                .filter(|step| self.is_notable_step(*step) && self.record_time(*step) == period.from)
                .last()?;
            let (step_text, ms) = (
                LocalizedText::each(|lang| as_clause(&self.describe_step(step, lang))),
                period.from.as_ms().round(),
            );
            Some(self.cite(
                [step],
                &[],
                words!("an outage begins at {ms} ms, when {step}", ms, step = step_text),
            ))
        })
    }

    fn blockage(&self, period: &Period) -> Blockage<'_> {
        let at = if period.is_lasting { period.until } else { period.from };
        let (is_stuck, shards) = (period.is_lasting && self.summary.is_stuck(), &self.summary.shards);
        let ending = self
            .cluster
            .faults()
            .iter()
            .enumerate()
            .filter(|(_, fault)| is_stuck && fault.until.is_some() && fault.lasts_at(at));
        let state =
            ending.clone().fold(self.connectivity(at), |state, (index, _)| state.without_fault(index));
        let (is_repaired, mut period) = (ending.count() > 0, *period);
        if is_repaired {
            // A shard that only lacks a leader may yet elect one.
            let blocked = shards.iter().filter_map(|shard| Some((*shard, state.outage_cause(*shard)?)));
            let degraded = || (period.shard, state.degradation_cause(shards).unwrap_or(OutageCause::Other));
            (period.shard, period.cause) =
                blocked.min_by_key(|(_, cause)| is_leaderless(*cause)).unwrap_or_else(degraded);
        }
        if period.is_lasting && is_leaderless(period.cause) {
            period.cause = state
                .degradation_cause(shards)
                .filter(|cause| matches!(cause, OutageCause::SlowLinks(_)))
                .unwrap_or(period.cause);
        }
        Blockage { period, at, state, is_stuck, is_repaired }
    }

    /// Returns the running nodes that never stand for election, if the run ends without a leader.
    fn ineligible_nodes(&self, Blockage { period, at, state, .. }: &Blockage<'_>) -> NodeSet {
        let running = period
            .shard
            .minus(self.scenario.arbiters)
            .iter()
            .filter(|node| !state.reach_of(*node).is_empty());
        running
            .filter(|node| {
                period.is_lasting
                    && is_leaderless(period.cause)
                    && self.cluster.plan().priority_at(*node, *at) == 0
            })
            .collect()
    }

    /// Names every node that writes lack, and the effect. Returns `None` if no node is missing.
    fn missing_nodes(&self, blockage: &Blockage<'_>) -> Option<Reason> {
        let Period { from, until, cause, .. } = blockage.period;
        let absent = self.absent_nodes(blockage);
        let faults = Some(absent.faults()).filter(|faults| !faults.is_empty())?;
        let may_be_in_doubt = !blockage.is_repaired && !matches!(cause, OutageCause::NoQuorum(_));
        let in_doubt =
            Some(self.nodes_in_doubt(from, until)).filter(|nodes| may_be_in_doubt && !nodes.is_empty());
        let clause = LocalizedText::each(|lang| {
            let (mut clauses, mut effect) = (absent.clauses(lang), outage::cause(cause, lang));
            // These are further facts, and do not follow from the missing nodes.
            if in_doubt.is_some()
                || matches!(cause, OutageCause::NoProposal(_) | OutageCause::WaitingForReplica(_))
            {
                clauses.push(in_doubt.map_or(effect, |nodes| outage::in_doubt(nodes, lang)));
                return join_clauses(&clauses, lang);
            }
            if !absent.arbiters.is_empty() || matches!(cause, OutageCause::DiskStalled(_)) {
                let own = std::mem::replace(&mut effect, said!(lang, "no write can be committed"));
                clauses.extend(absent.arbiters.is_empty().then_some(own));
            }
            so(&clauses, effect, lang)
        });
        Some(Reason { adds_to_cause: !absent.arbiters.is_empty(), ..self.cite([], &faults, clause) })
    }

    /// Gives the cause of an outage in which no node is missing. If that is unknown, quotes why the last requests fail.
    fn bare_cause(&self, blockage: &Blockage<'_>) -> Option<Reason> {
        let Period { from, until, cause, is_lasting, .. } = blockage.period;
        if cause != OutageCause::Other && cause != OutageCause::Recovering {
            let clause = words!(
                "writes are unavailable because {cause}",
                cause = LocalizedText::each(|lang| outage::cause(cause, lang))
            );
            return Some(self.cite(
                self.records_of(self.cluster.trace().events_until(from)).take(1),
                &[],
                clause,
            ));
        }
        let is_calm =
            !self.summary.impairments.iter().any(|own| own.until.is_some() && own.overlaps(from, until));
        let rejected =
            self.summary.requests.iter().rev().take(EXAMINED_MAX).find_map(|one| self.rejection(one));
        let missed = || {
            let missed = self.cluster.stuck().last()?;
            Some(self.quote_witness(&missed.witness, self.cluster.trace().events_until(missed.at)))
        };
        rejected.filter(|_| is_calm).or_else(missed).filter(|_| is_lasting)
    }

    fn absent_nodes(&self, blockage: &Blockage<'_>) -> AbsentNodes {
        let Blockage { period: Period { shard, cause, .. }, at, ref state, is_stuck, .. } = *blockage;
        let rule = self.cluster.rule();
        let best = state.best_placed_server(shard, cause);
        let reach = best.map_or(NodeSet::EMPTY, |(node, ..)| rule.identities(state.reach_of(node)));
        let voters = best.map_or(NodeSet::EMPTY, |(_, path, rule)| {
            let all = rule.voters().or(rule.next().map_or(NodeSet::EMPTY, |next| next.voters()));
            if path.may_vote_no { all } else { all.and(path.voters) }
        });
        let needed = match cause {
            OutageCause::NoQuorum(_) | OutageCause::DiskStalled(_) => voters,
            OutageCause::NoServer | OutageCause::TooFewInSync { .. } => shard,
            OutageCause::WaitingForReplica(nodes) | OutageCause::ClientsCutOff(nodes) => nodes,
            OutageCause::NoProposal(node)
            | OutageCause::LockHeld(node)
            | OutageCause::BlockedOnCoordinator(node) => NodeSet::only(node),
            OutageCause::ControllerUnreachable => {
                best.map_or(NodeSet::EMPTY, |(_, path, _)| path.required_controllers.0)
            }
            OutageCause::NoLeader | OutageCause::Electing if is_stuck => shard,
            OutageCause::NoLeader | OutageCause::Electing => {
                let last =
                    self.summary.leaders.iter().rfind(|own| shard.contains(own.node) && own.from.0 <= at);
                last.map(|own| own.node).into_iter().collect()
            }
            OutageCause::CompetingProposers
            | OutageCause::ShardsDisconnected
            | OutageCause::SlowLinks(_)
            | OutageCause::LossyLinks { .. }
            | OutageCause::Recovering
            | OutageCause::Other => NodeSet::EMPTY,
        };
        // Only permanent faults are active at the end of time.
        let when = if is_stuck { Time(u64::MAX) } else { at };
        let is_begun = |fault: &Impairment| fault.from <= at;
        let mut absent = AbsentNodes::default();
        for node in rule.identities(needed).minus(reach).iter() {
            if state.reach_of(node).is_empty() {
                absent.stops.extend(self.stopping_fault(node, (when, when)).filter(is_begun));
            } else if let Some((server, ..)) = best {
                let links = [(server, node), (node, server)];
                let cuts =
                    links.map(|(from, to)| self.link_blocking_fault(from, to, (when, when)).filter(is_begun));
                if cuts == [None, None] {
                    absent.stops.extend(
                        links
                            .iter()
                            .find_map(|(from, to)| self.packet_loss_at(*from, *to, when))
                            .filter(is_begun),
                    );
                } else {
                    let (nodes, _, faults) =
                        absent.cut_off.get_or_insert((NodeSet::EMPTY, server, Vec::new()));
                    nodes.insert(node);
                    faults.extend(cuts.into_iter().flatten());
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
    fn failed_round(&self, blockage: &Blockage<'_>) -> Option<Shortfall> {
        let Blockage { period, at, is_stuck, .. } = *blockage;
        let is_slow = matches!(period.cause, OutageCause::SlowLinks(_));
        (is_slow || is_leaderless(period.cause) || period.cause == OutageCause::Other).then_some(())?;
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
        // Over slow links, any other failure of a round is only a symptom.
        shortfalls.find(|own| {
            own.faults.iter().all(remains) && (!is_slow || own.is_too_slow || !own.faults.is_empty())
        })
    }
}

fn is_leaderless(cause: OutageCause) -> bool {
    cause.electing_as_no_leader() == OutageCause::NoLeader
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
