//! Generates the status text from the facts.

use super::{PartitionSides, ServiceState, StatusContext, StatusFacts, Suggestion, WriteRoute};
use crate::catalogue::Problem;
use crate::explain::RunFact;
use crate::model::{Lang, NodeSet, OutageCause, Rule, Span, Text, said};
use crate::scenario::{LocalizedText, NetworkCondition, Scenario};
use crate::sim::NodeFrame;
use crate::verdict::{Expiry, ImpairmentKind, RequestSummary, RunResult};
use crate::view;
use crate::wording::{fault, listed_with_and, ms, outage, sentence};

/// The maximum number of faults to list.
const FAULTS_MAX: usize = 3;

/// Returns a sentence that introduces a log-replicating cluster. It is the headline until something goes wrong.
#[must_use]
pub fn introduction(scenario: &Scenario, lang: Lang) -> Option<String> {
    let count = scenario.weights.len();
    (scenario.entry.about.solves.first() == Some(&Problem::Log) && count > 1)
        .then(|| said!(lang, "{count} servers keep copies of one log.", count))
}

/// Fills in the singular or plural form of a clause about `{nodes}`, or returns `None` if `nodes` is empty.
fn clause_about_nodes(nodes: NodeSet, [one, many]: [Text; 2], lang: Lang) -> Option<String> {
    let text = if nodes.len() == 1 { one } else { many };
    (!nodes.is_empty()).then(|| text.with(lang, &[("nodes", &listed_with_and(nodes, lang))]))
}

fn describe_partition(PartitionSides { available, excluded, votes }: PartitionSides, lang: Lang) -> String {
    let text = match available.len() {
        1 => text!("{nodes} alone carries on against the other {others}"),
        _ => text!("{count} nodes ({nodes}) carry on against the other {others}"),
    };
    let nodes = listed_with_and(available, lang);
    let sides =
        text.with(lang, &[("count", &available.len()), ("nodes", &nodes), ("others", &excluded.len())]);
    match votes {
        Some((votes, total)) => said!(lang, "{sides}, with {votes} of {total} votes", sides, votes, total),
        None => sides,
    }
}

/// Describes the active faults, except those that the description of the partition already covers.
fn describe_faults(facts: &StatusFacts, extra_delay_ms: u64, lang: Lang) -> Vec<String> {
    let is_covered = |kind: &ImpairmentKind| match (kind, facts.network_cause) {
        // The headline gives this fault as the cause.
        (ImpairmentKind::Slow(None, None), Some(OutageCause::SlowLinks(_)))
        | (ImpairmentKind::Lossy(None, None, _), Some(OutageCause::LossyLinks { .. })) => true,
        (ImpairmentKind::Paused(node), _) => facts.faults.contains(&ImpairmentKind::Down(*node)),
        _ => facts.sides.is_some() && matches!(kind, ImpairmentKind::CutOff(_)),
    };
    let (slow, others): (Vec<_>, Vec<_>) = facts
        .faults
        .iter()
        .copied()
        .filter(|kind| !is_covered(kind))
        .partition(|kind| *kind == ImpairmentKind::Slow(None, None) && extra_delay_ms > 0);
    let mut clauses = fault::states(&others, lang);
    clauses.extend(
        slow.first().map(|_| said!(lang, "messages between nodes take {ms} ms longer", ms = extra_delay_ms)),
    );
    if clauses.len() > FAULTS_MAX {
        let count = clauses.drain(FAULTS_MAX - 1..).count();
        clauses.push(said!(lang, "{count} more faults are in effect", count));
    }
    clauses
}

impl StatusContext<'_> {
    /// Returns the status headline and detail text.
    pub(super) fn headline_and_detail(&self, facts: &StatusFacts) -> [LocalizedText; 2] {
        let is_fault_free = self.past_faults().next().is_none()
            && self.current_change().is_none()
            && self.scenario.settings_changes.first().is_none_or(|change| change.at > self.frame.at)
            && facts.violation.is_none()
            && !facts.state.is_blocked();
        // An earlier violation matters more than anything that works now.
        let violated = facts
            .violation
            .filter(|_| !matches!(facts.state, ServiceState::Violated(_)))
            .map(|index| &self.run.violations()[index]);
        let lead = |lang| match violated {
            Some(own) => Some(said!(
                lang,
                "“{name}” was violated at {ms} ms.",
                name = own.property.name,
                ms = ms(Span(own.at.0))
            )),
            None if self.keeps_losing_leaders(facts) => Some(said!(lang, "The leader keeps being replaced.")),
            None => introduction(self.scenario, lang).filter(|_| is_fault_free && facts.route.is_none()),
        };
        let headline = LocalizedText::each(|lang| lead(lang).unwrap_or_else(|| self.headline(facts, lang)));
        let detail = LocalizedText::each(|lang| {
            let mut sentences = self.detail_sentences(facts, lang);
            if lead(lang).is_some() {
                sentences.insert(0, self.headline(facts, lang));
            } else if is_fault_free && sentences.is_empty() {
                let (name, summary) = (self.run.spec().name.get(lang), self.run.spec().summary.get(lang));
                sentences.push([name, lang.marks().colon, crate::wording::first_sentence(summary)].concat());
            }
            sentences.join(lang.marks().space)
        });
        [headline, detail]
    }

    /// Returns the protocol's clauses for three cases: requests succeed, cannot succeed, or are unconfirmed.
    fn request_clauses(&self) -> [Text; 3] {
        match self.scenario.entry.about.solves {
            [Problem::Commit, ..] => [
                text!("transactions commit"),
                text!("new transactions cannot commit"),
                text!("waiting for the next transaction to commit"),
            ],
            [Problem::Lock, ..] => [
                text!("writes under the lock succeed"),
                text!("new writes under the lock cannot succeed"),
                text!("waiting for the next write under the lock to succeed"),
            ],
            [Problem::Vote] => [
                text!("motions are being decided"),
                text!("new motions cannot pass"),
                text!("waiting for the next motion to be decided"),
            ],
            [Problem::Value] => [
                text!("proposals succeed"),
                text!("new proposals cannot succeed"),
                text!("no node has learned a chosen value yet"),
            ],
            _ => [
                text!("writes succeed"),
                text!("new writes cannot succeed"),
                text!("waiting for the next write to succeed"),
            ],
        }
    }

    fn headline(&self, facts: &StatusFacts, lang: Lang) -> String {
        let [succeed, blocked, waiting] = self.request_clauses().map(|text| text.get(lang).to_owned());
        let leads = clause_about_nodes(facts.leaders, [text!("{nodes} leads"), text!("{nodes} lead")], lang);
        let after_leader = |text: Text, clause: String| match &leads {
            Some(leads) => text.with(lang, &[("leads", leads), ("clause", &clause)]),
            None => clause,
        };
        let but = text!("{leads}, but {clause}");
        let site = |index: usize| &self.scenario.sites[index].name;
        if let Some(cause) = facts.network_cause.map(|cause| outage::cause(cause, lang)) {
            let clause = match facts.state == ServiceState::Failing {
                true => after_leader(but, said!(lang, "requests time out, because {cause}", cause)),
                false => said!(lang, "no lasting leader is elected, because {cause}", cause),
            };
            return sentence(clause, lang);
        }
        let clause = match facts.state {
            ServiceState::Violated(index) => {
                let [headline, _] = self.describe_violation(index, lang);
                return headline;
            }
            ServiceState::Starting => said!(lang, "there is no leader yet"),
            ServiceState::Unconfirmed | ServiceState::Serving
                if facts.leaders.len() > 1 && self.scenario.entry.about.solves.contains(&Problem::Backup) =>
            {
                said!(
                    lang,
                    "{nodes} lead at the same time, so their data can diverge",
                    nodes = listed_with_and(facts.leaders, lang)
                )
            }
            ServiceState::Unconfirmed => leads.clone().unwrap_or(waiting),
            ServiceState::Serving => match facts.route {
                Some(WriteRoute { waits_for: Some(far), .. }) => {
                    said!(lang, "every write waits for {site}", site = site(far))
                }
                Some(WriteRoute { home, entry, .. }) if entry != home => said!(
                    lang,
                    "writes travel from {entry} to the leader in {site} and back",
                    entry = site(entry),
                    site = site(home)
                ),
                Some(WriteRoute { home, .. }) => {
                    said!(lang, "writes wait only for {site}", site = site(home))
                }
                None => after_leader(text!("{leads}, and {clause}"), succeed),
            },
            ServiceState::Failing if facts.is_client_misdirected => {
                after_leader(but, said!(lang, "the client has been asking nodes that are stopped or cut off"))
            }
            ServiceState::Failing => {
                after_leader(but, said!(lang, "the latest requests timed out or were rejected"))
            }
            ServiceState::Outage(OutageCause::WaitingForReplica(_))
                if !facts.falling_back.and(facts.leaders).is_empty() =>
            {
                after_leader(
                    but,
                    said!(lang, "writes wait for replicas until a timeout, and then succeed without them"),
                )
            }
            ServiceState::Outage(cause) => {
                // One count of votes would not say which of the two rules it is about.
                let cause = if self.leader_awaiting_joint_quorum(facts).is_some() {
                    said!(lang, "there is no quorum")
                } else {
                    outage::cause(cause, lang)
                };
                let clause = said!(lang, "{blocked}, because {cause}", blocked, cause);
                match facts.shard {
                    Some(shard) => said!(
                        lang,
                        "in the shard of {nodes}, {clause}",
                        nodes = listed_with_and(shard, lang),
                        clause
                    ),
                    None => after_leader(but, clause),
                }
            }
            ServiceState::Chosen(value) => RunFact::Result(Some(RunResult::Chosen(value))).clause(lang),
            ServiceState::Averaging(None) => said!(lang, "the nodes still have different values"),
            ServiceState::Averaging(Some(hundredths)) => said!(
                lang,
                "all running nodes have the value {value}",
                value = format!("{:.2}", hundredths as f64 / 100.0)
            ),
        };
        sentence(clause, lang)
    }

    fn detail_sentences(&self, facts: &StatusFacts, lang: Lang) -> Vec<String> {
        if let ServiceState::Violated(index) = facts.state {
            let [_, detail] = self.describe_violation(index, lang);
            return vec![detail];
        }
        if let Some(clauses) = self.describe_stuck_change(facts, lang) {
            return clauses.map(|clause| sentence(clause, lang)).collect();
        }
        let mut clauses = Vec::from_iter(facts.sides.map(|own| describe_partition(own, lang)));
        clauses.extend(describe_faults(
            facts,
            NetworkCondition::Delay.value_at(self.scenario, self.frame.at),
            lang,
        ));
        clauses.extend(facts.route.and_then(|route| self.describe_cost(route, lang)));
        let stale = [
            text!("{nodes} still believes that it leads, but cannot complete a new write"),
            text!("{nodes} still believe that they lead, but cannot complete a new write"),
        ];
        clauses.extend(clause_about_nodes(facts.stale_leaders.minus(facts.falling_back), stale, lang));
        clauses.extend(facts.falling_back.and(facts.stale_leaders).iter().map(|node| {
            said!(lang, "{node} still believes that it leads, and can acknowledge writes alone once it stops waiting for replicas", node)
        }));
        clauses.extend(match self.suggest_manual_failover(facts) {
            Some(Suggestion::Follow(node, _)) => {
                Some(said!(lang, "{node} does not replicate from the new leader", node))
            }
            promotion => promotion.map(|_| said!(lang, "there is no automatic failover")),
        });
        clauses.extend((!facts.in_doubt.is_empty()).then(|| RunFact::InDoubt(facts.in_doubt).clause(lang)));
        let failed_round = facts.failed_round.as_ref().filter(|_| facts.stale_leaders.is_empty());
        clauses.extend(failed_round.map(|round| match facts.network_cause {
            Some(_) => said!(lang, "for example, {round}", round = round.get(lang)),
            None => round.get(lang).to_owned(),
        }));
        clauses.extend(self.describe_losing_proposal(facts, lang).filter(|_| facts.violation.is_none()));
        clauses.extend(facts.new_round_blocker.map(|lack| outage::cause(lack, lang)));
        clauses.extend(self.describe_expiry(facts, lang).filter(|_| facts.violation.is_none()));
        clauses
            .into_iter()
            .map(|clause| sentence(clause, lang))
            .chain(self.describe_timing(facts, lang))
            .collect()
    }

    /// Says whose timeout began the last election, as long as its winner leads.
    fn describe_expiry(&self, facts: &StatusFacts, lang: Lang) -> Option<String> {
        let election =
            self.elections.last_until(self.frame.event).filter(|last| facts.leaders.contains(last.winner))?;
        let Expiry { node, timer, deadline, wait, silent_leader, .. } = election.expiry?;
        let spec = &self.run.spec().timers[usize::from(timer)];
        // A polled deadline is known by its setting, and a script's timer has only a bare name.
        let bare_name =
            deadline.map(|own| own.setting).or((spec.label.get(Lang::En) == spec.name).then_some(spec.name));
        let timer = bare_name
            .map_or_else(|| spec.label.get(lang).to_owned(), |name| said!(lang, "“{name}” timeout", name));
        let ms = ms(wait);
        Some(match silent_leader {
            Some(leader) => said!(
                lang,
                "{node}’s {timer} ran out after {ms} ms without a message from {leader}",
                node,
                timer,
                ms,
                leader
            ),
            None => said!(lang, "{node}’s {timer} ran out after {ms} ms", node, timer, ms),
        })
    }

    /// Says why a change of weights cannot complete, and what undoing it means. This fills the status box.
    fn describe_stuck_change(
        &self,
        facts: &StatusFacts,
        lang: Lang,
    ) -> Option<impl Iterator<Item = String> + use<>> {
        let undo = self
            .blocking_change(facts)
            .map(|_| said!(lang, "undoing it rewinds time; a real cluster would stay down"));
        let cause = match self.leader_awaiting_joint_quorum(facts) {
            Some((node, old, new)) => {
                let reached = self.running_nodes(|other| {
                    !node.unreachable.contains(other.id) && !other.unreachable.contains(node.id)
                });
                said!(
                    lang,
                    "the change needs both quorums: {node} has {old} of {old_total} old and {new} of {new_total} new votes",
                    node = node.id,
                    old = old.weight(reached),
                    old_total = old.total(),
                    new = new.weight(reached),
                    new_total = new.total()
                )
            }
            None => undo.as_ref().map(|_| said!(lang, "the change has no quorum"))?,
        };
        Some([cause].into_iter().chain(undo))
    }

    /// Returns the headline and the detail for a violation. If an unsafe change of weights came before it, the harm and
    /// that change come first, because the user has just made it.
    fn describe_violation(&self, index: usize, lang: Lang) -> [String; 2] {
        let violation = &self.run.violations()[index];
        let caption = view::violation_caption(violation, lang);
        let violated = sentence(RunFact::Violation(Some(violation.property)).clause(lang), lang);
        let (headline, detail) = match self.describe_unsafe_change(violation.at, lang) {
            Some(change) => {
                (self.describe_lost_writes(lang).unwrap_or(violated), [sentence(change, lang), caption.text])
            }
            None => (caption.text, [violated, sentence(caption.small, lang)]),
        };
        [headline, detail.join(lang.marks().space)]
    }

    /// Returns the newest leader with its old and new quorum rule, if it has no quorum in the middle of a change.
    fn leader_awaiting_joint_quorum(&self, facts: &StatusFacts) -> Option<(&NodeFrame, &Rule, &Rule)> {
        let leaders = self.frame.nodes.iter().filter(|node| facts.stale_leaders.contains(node.id));
        let leader = leaders.max_by_key(|node| node.epoch)?;
        // Loss makes no node unreachable, so the votes would not add up to the outage.
        let is_lossy = facts.faults.iter().any(|fault| matches!(fault, ImpairmentKind::Lossy(..)));
        let rule = leader
            .rule
            .as_ref()
            .filter(|_| matches!(facts.state, ServiceState::Outage(OutageCause::NoQuorum(_))) && !is_lossy)?;
        Some((leader, rule, rule.next()?))
    }

    /// Names the acknowledged writes that a violation has lost, if there are any.
    fn describe_lost_writes(&self, lang: Lang) -> Option<String> {
        let is_lost =
            |one: &&RequestSummary| one.is_lost && one.ended_at().is_some_and(|at| at <= self.frame.at);
        let lost =
            self.summary.requests.iter().filter(is_lost).filter_map(|one| one.operation.command.op.value());
        let lost = Vec::from_iter(lost);
        (!lost.is_empty()).then(|| sentence(RunFact::Lost(lost).clause(lang), lang))
    }

    /// Says what it costs, or would cost, to make the site that handles the writes a quorum on its own.
    fn describe_cost(&self, route: WriteRoute, lang: Lang) -> Option<String> {
        let text = match route.waits_for {
            Some(_) => route.helpful_weight.map(|_| {
                text!("more votes for {site} would make it a quorum on its own, but losing it would then stop the cluster")
            }),
            // With small thresholds, the other sites may be a quorum too.
            None => route.is_home_essential.then_some(text!("{site} is a quorum on its own, but losing it now stops the cluster")),
        };
        Some(text?.with(lang, &[("site", &self.scenario.sites[route.home].name)]))
    }

    /// Describes the outcome of the last proposal, if a different value was chosen.
    fn describe_losing_proposal(&self, facts: &StatusFacts, lang: Lang) -> Option<String> {
        let ServiceState::Chosen(chosen) = facts.state else { return None };
        let last = self.summary.requests.iter().rfind(|one| one.operation.called <= self.frame.at)?.operation;
        let value = last.command.op.value().filter(|value| *value != chosen)?;
        match last.returned.filter(|(at, ..)| *at <= self.frame.at) {
            None => Some(said!(lang, "the proposal “{value}” has no reply yet", value)),
            Some((.., outcome)) => (outcome == crate::model::Outcome::Value(Some(chosen))).then(|| {
                said!(
                    lang,
                    "the proposal “{value}” got the reply “{chosen}”, because only one value can be chosen",
                    value,
                    chosen
                )
            }),
        }
    }
}
