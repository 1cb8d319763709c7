//! Describes a voting round in words: what happened to the missing votes, and how the requester reacted.

use super::bar::ExplainedRound;
use super::run::{
    RoundsWindow, RunExplainer, append_fault_times, ends_before, format_nodes, join_clauses, time_to_ms,
};
use super::votes::MissingVoteReason;
use crate::explain::{impairment, ms};
use crate::model::rounds::RequiredReplies;
use crate::model::{NodeId, NodeSet, NoticeLevel, Span, Time};
use crate::rounds::{Round, RoundResult, Tally, VoteCount};
use crate::scenario::{LocalizedText, words};
use crate::sim::{FaultSpec, FaultType, RecordKind};

/// The maximum number of reasons for missing votes that one sentence lists.
const OBSTACLES_PER_SENTENCE_MAX: usize = 3;
/// The number of sentences that an explanation keeps when another sentence is added, so that it fits in a caption.
pub(super) const LEAD_SENTENCES: usize = 2;
/// The number of round trips after which a silent voter is no longer expected to reply.
const OVERDUE_ROUND_TRIPS: u64 = 3;

/// A partly built explanation of why something happened in a run: its sentences, the blamed faults and the deciding
/// voting round.
#[derive(Default)]
pub(super) struct ExplanationDraft {
    /// The sentences of the explanation, without initial capitals or full stops.
    pub clauses: Vec<LocalizedText>,
    /// The sentence that says why a round fails during an outage.
    pub round_failure_clause: Option<LocalizedText>,
    /// The faults that the explanation blames for the deciding event.
    pub blamed_faults: Vec<FaultSpec>,
    pub deciding_round: Option<ExplainedRound>,
    /// The node whose timeout the explanation mentions.
    pub timed_out_node: Option<NodeId>,
    /// The index of the first sentence that describes the run before the user's edit, if there is such a sentence.
    pub first_original_run_clause: Option<usize>,
}

impl ExplanationDraft {
    pub(super) fn from_clause(clause: LocalizedText) -> Self {
        Self { clauses: vec![clause], ..Self::default() }
    }

    pub(super) fn with_blamed_faults<'a>(mut self, faults: impl IntoIterator<Item = &'a FaultSpec>) -> Self {
        self.blamed_faults.extend(faults.into_iter().cloned());
        self
    }

    /// Appends a sentence, unless it is there already.
    pub(super) fn append_clause(mut self, clause: Option<LocalizedText>) -> Self {
        let is_new = |new: &LocalizedText| {
            !self.clauses.iter().any(|known| known.en.contains(&new.en) || new.en.contains(&known.en))
        };
        let clause = clause.filter(is_new);
        self.clauses.extend(clause);
        self
    }

    /// Appends the sentences of `other`, and adopts its deciding round and blamed faults if `self` has neither.
    pub(super) fn followed_by(mut self, other: Option<Self>) -> Self {
        let Some(other) = other else { return self };
        if self.deciding_round.is_none() && self.blamed_faults.is_empty() {
            (self.deciding_round, self.blamed_faults) = (other.deciding_round, other.blamed_faults);
        }
        self.timed_out_node = self.timed_out_node.or(other.timed_out_node);
        self.first_original_run_clause = self
            .first_original_run_clause
            .or(other.first_original_run_clause.map(|index| self.clauses.len() + index));
        other.clauses.into_iter().map(Some).fold(self, Self::append_clause)
    }

    /// Prepends the sentences of `other`. The deciding round and blamed faults still come from `self`, unless it
    /// has no sentences.
    pub(super) fn preceded_by(self, other: Self) -> Self {
        match self.clauses.is_empty() {
            true => other,
            false => Self { clauses: other.clauses, ..Self::default() }.followed_by(Some(self)),
        }
    }

    /// Inserts a sentence on what a node concludes in the edited run, before the sentences about the original run.
    pub(super) fn with_conclusion(mut self, clause: Option<LocalizedText>) -> Self {
        let before = self.clauses.split_off(self.edited_run_clauses().len());
        let mut all = self.append_clause(clause);
        all.first_original_run_clause = all.first_original_run_clause.map(|_| all.clauses.len());
        before.into_iter().map(Some).fold(all, Self::append_clause)
    }

    /// Returns whether the explanation blames `fault` or mentions its time range.
    pub(super) fn mentions_fault(&self, fault: &FaultSpec) -> bool {
        self.blamed_faults.contains(fault)
            || self.contains_text(&append_fault_times(LocalizedText::default(), fault))
    }

    pub(super) fn contains_text(&self, words: &LocalizedText) -> bool {
        self.clauses.iter().any(|clause| clause.en.contains(&words.en))
    }

    /// Returns whether a sentence about the edited run mentions the time `at`.
    pub(super) fn mentions_time(&self, at: Time) -> bool {
        let time = format!(" {} ms", time_to_ms(at));
        self.edited_run_clauses().iter().any(|clause| clause.en.contains(&time))
    }

    pub(super) fn edited_run_clauses(&self) -> &[LocalizedText] {
        &self.clauses[..self.first_original_run_clause.unwrap_or(usize::MAX).min(self.clauses.len())]
    }

    /// Keeps only the first `count` sentences.
    pub(super) fn truncated(mut self, count: usize) -> Self {
        self.clauses.truncate(count);
        self
    }

    /// Removes the sentences about the original run, unless no other sentence would remain.
    pub(super) fn without_original(mut self) -> Self {
        let count = self.first_original_run_clause.take_if(|index| *index > 0).unwrap_or(usize::MAX);
        self.truncated(count)
    }

    /// Prefixes each sentence to say that it describes the original run.
    pub(super) fn about_original_run(mut self) -> Self {
        for (index, clause) in self.clauses.iter_mut().enumerate() {
            *clause = match index {
                0 => words!("in the original run, {clause}", clause = std::mem::take(clause)),
                _ => words!("in that run, {clause}", clause = std::mem::take(clause)),
            };
            self.first_original_run_clause = Some(0);
        }
        self
    }
}

/// Lists the voters counted in a round, with their total votes if that differs from the number of voters.
pub(super) fn describe_voters(count: &VoteCount) -> LocalizedText {
    match count.votes as usize == count.granted_by.len() {
        true => format_nodes(count.granted_by),
        false => {
            words!("{nodes} ({votes} votes)", nodes = format_nodes(count.granted_by), votes = count.votes)
        }
    }
}

impl RunExplainer<'_> {
    /// Extends the explanation of an event at time `at` to say why `fault` no longer prevents it, for example
    /// because the fault now ends earlier.
    pub(super) fn add_fault_timing(
        &self,
        fault: Option<&FaultSpec>,
        at: Time,
        mut explanation: ExplanationDraft,
    ) -> ExplanationDraft {
        let (Some(fault), Some(clause)) = (fault, explanation.clauses.first_mut()) else {
            return explanation;
        };
        let (event, dated, old) =
            (std::mem::take(clause), self.fault_name_with_times(fault), self.original_fault(fault));
        *clause = if at <= fault.from {
            words!("{event}, before {fault}", event, fault = dated)
        } else if !fault.lasts_at(at) && old.is_some_and(|old| ends_before(fault, old)) {
            words!("{fault} ends early enough: {event}", event, fault = dated)
        } else if old.is_some_and(|old| old.from < fault.from) {
            words!("{fault} begins late enough: {event}", event, fault = dated)
        } else {
            event
        };
        explanation
    }

    /// Describes what prevents the votes of `voters` from arriving. Returns `None` if the votes are merely late or
    /// pending, or if the responsible fault is irrelevant.
    pub(super) fn describe_vote_obstacle(
        &self,
        gap: MissingVoteReason<'_>,
        voters: NodeSet,
        votes: u32,
    ) -> Option<LocalizedText> {
        if gap.fault().is_some_and(|fault| !self.is_relevant(fault)) {
            return None;
        }
        let who = match votes {
            _ if votes as usize == voters.len() => format_nodes(voters),
            1 => words!("{nodes} (1 vote)", nodes = format_nodes(voters)),
            _ => words!("{nodes} ({votes} votes)", nodes = format_nodes(voters), votes),
        };
        let message = |is_reply: bool| match is_reply {
            true => words!("the reply from {who}", who = who.clone()),
            false => words!("the request to {who}", who = who.clone()),
        };
        Some(match gap {
            MissingVoteReason::VoterStopped(fault) => {
                let (id, name) = (voters.iter().next()?.to_string(), who.clone());
                let state =
                    |lang| impairment(self.impairment(fault).kind, lang).replacen(&id, name.get(lang), 1);
                append_fault_times(LocalizedText::each(state), fault)
            }
            MissingVoteReason::Blocked(fault, is_reply) => {
                words!(
                    "{fault} stops {message}",
                    fault = self.fault_name_with_times(fault),
                    message = message(is_reply)
                )
            }
            MissingVoteReason::BlockedBothWays(fault) => {
                words!(
                    "{fault} stops messages to and from {who}",
                    fault = self.fault_name_with_times(fault),
                    who
                )
            }
            MissingVoteReason::DroppedManually(is_reply) => {
                words!("{message} is dropped manually", message = message(is_reply))
            }
            MissingVoteReason::Lost(is_reply) => {
                words!("the network loses {message}", message = message(is_reply))
            }
            MissingVoteReason::OtherValue(_) => words!("the vote of {who} is for something else", who),
            MissingVoteReason::Refused(_) if voters.len() == 1 => words!("{who} says no", who),
            MissingVoteReason::Refused(_) => words!("{who} say no", who),
            MissingVoteReason::Late(.., Some(fault)) => {
                let is_reply =
                    !matches!(fault.kind, FaultType::Slow { from, .. } if from.and(voters).is_empty());
                words!(
                    "{fault} holds back {message}",
                    fault = self.fault_name_with_times(fault),
                    message = message(is_reply)
                )
            }
            MissingVoteReason::Silent => words!("no vote comes from {who}", who),
            MissingVoteReason::Late(.., None) | MissingVoteReason::Pending => return None,
        })
    }
}

impl RoundsWindow<'_> {
    /// Returns the title and start time of a round, for use within a sentence.
    pub(super) fn describe_round(&self, round: &Round) -> LocalizedText {
        words!(
            "“{title}” at {ms} ms",
            title = self.round_title(round),
            ms = time_to_ms(self.run.record_time(round.start_record))
        )
    }

    /// Describes in one clause why some votes are missing, grouping voters that have the same obstacle. Also
    /// returns an explanation that blames the faults named in the clause.
    pub(super) fn describe_vote_obstacles(
        &self,
        round: &Round,
        missing_votes: &[(NodeId, MissingVoteReason<'_>)],
    ) -> Option<(LocalizedText, ExplanationDraft)> {
        let mut groups: Vec<(MissingVoteReason<'_>, NodeSet)> = Vec::new();
        for (node, gap) in missing_votes {
            let gap = match *gap {
                MissingVoteReason::Refused(_) => MissingVoteReason::Refused(None),
                MissingVoteReason::OtherValue(_) => MissingVoteReason::OtherValue(None),
                MissingVoteReason::Late(.., fault) => MissingVoteReason::Late(Span(0), true, fault),
                // A voter behind a partition may not even have got the proposal.
                MissingVoteReason::Blocked(
                    fault @ FaultSpec { kind: FaultType::Partition { .. }, .. },
                    _,
                ) if round.has_broadcast_votes() => MissingVoteReason::BlockedBothWays(fault),
                MissingVoteReason::Blocked(fault, _) if round.has_broadcast_votes() => {
                    MissingVoteReason::Blocked(fault, true)
                }
                MissingVoteReason::Blocked(fault, is_reply)
                    if missing_votes
                        .iter()
                        .any(|(_, other)| *other == MissingVoteReason::Blocked(fault, !is_reply)) =>
                {
                    MissingVoteReason::BlockedBothWays(fault)
                }
                MissingVoteReason::VoterStopped(_)
                | MissingVoteReason::Blocked(..)
                | MissingVoteReason::BlockedBothWays(_)
                | MissingVoteReason::DroppedManually(_)
                | MissingVoteReason::Lost(_)
                | MissingVoteReason::Silent
                | MissingVoteReason::Pending => *gap,
            };
            match groups.iter_mut().find(|(known, _)| *known == gap) {
                Some((_, voters)) => _ = voters.insert(*node),
                None => groups.push((gap, NodeSet::only(*node))),
            }
        }
        let weight = |node| round.tally().map_or(1, |tally| tally.count.weight_of(node));
        let described = groups.iter().filter_map(|(gap, voters)| {
            Some((
                self.run.describe_vote_obstacle(*gap, *voters, voters.iter().map(weight).sum())?,
                gap.fault(),
                *voters,
            ))
        });
        let mut described: Vec<_> = described.collect();
        let others = described.split_off(described.len().min(OBSTACLES_PER_SENTENCE_MAX));
        let others = others.iter().fold(NodeSet::EMPTY, |all, (.., voters)| all.or(*voters));
        let explanation =
            ExplanationDraft { deciding_round: self.explained_round(round), ..ExplanationDraft::default() }
                .with_blamed_faults(described.iter().filter_map(|one| one.1));
        let mut clauses: Vec<LocalizedText> = described.into_iter().map(|(clause, ..)| clause).collect();
        clauses.extend(
            self.run
                .describe_vote_obstacle(MissingVoteReason::Silent, others, others.len() as u32)
                .filter(|_| !others.is_empty()),
        );
        (!clauses.is_empty()).then(|| (join_clauses(&clauses), explanation))
    }

    /// Describes what the node that started a voting round does when the round ends, using the protocol rule that
    /// it applies.
    pub(super) fn describe_conclusion(&self, round: &Round) -> Option<LocalizedText> {
        let end = round.tally()?.end_record.filter(|end| self.run.record(*end).kind != RecordKind::Crash)?;
        let rule = Some(end).filter(|end| {
            self.run.record(*end).kind == RecordKind::Because
                && self.run.record_importance(*end) > NoticeLevel::Routine
        });
        Some(self.run.describe_step(rule.or_else(|| self.run.rule_record_in_same_event(end))?))
    }

    /// Explains why a round lacks the votes that it needs. Returns `None` if the round is won, or only needs a
    /// little more time.
    pub(super) fn explain_failure(&self, round: &Round) -> Option<ExplanationDraft> {
        let tally = round.tally().filter(|tally| tally.result != RoundResult::Won)?;
        let (missing_votes, count) = (self.missing_votes(round), &tally.count);
        if round.is_all_to_all() && !round.has_broadcast_votes() && count.granted_by.is_empty() {
            // The replies went to another leader, and this node has only taken over.
            return None;
        }
        let stop = self.run.stopping_fault(tally.node, self.period(round));
        // Replies that are lost because the requester is down do not count as a separate obstacle.
        let is_of_voter = |(_, gap): &&(NodeId, MissingVoteReason<'_>)| {
            gap.is_permanent() && (stop.is_none() || gap.fault() != stop)
        };
        let of_voters = Vec::from_iter(missing_votes.iter().filter(is_of_voter).copied());
        let rules_out = |missing_votes: &[_]| {
            count.total.saturating_sub(Self::unobtainable_votes(round, missing_votes).1) < count.needed
        };
        let is_hopeless = rules_out(&of_voters);
        let (period, is_refused) = (self.period(round), tally.result == RoundResult::Refused);
        // A voter that has been silent for several round trips is not about to reply.
        let is_overdue = tally.end_record.is_some()
            || (period.1 - period.0).0 > OVERDUE_ROUND_TRIPS * self.run.cluster.plan().round_trip().0;
        let absent = Vec::from_iter(
            missing_votes
                .iter()
                .filter(|(_, gap)| gap.is_permanent() || is_overdue && *gap == MissingVoteReason::Silent)
                .copied(),
        );
        let is_short =
            count.total.saturating_sub(absent.iter().map(|(node, _)| count.weight_of(*node)).sum())
                < count.needed;
        let conclusion = || {
            Some(ExplanationDraft {
                deciding_round: self.explained_round(round),
                ..ExplanationDraft::from_clause(self.describe_conclusion(round)?)
            })
        };
        if round.kind?.required_replies == RequiredReplies::PrimaryComponent && is_refused {
            conclusion()
        } else if is_hopeless {
            // Mention both faults and rejections only if neither alone makes the round fail.
            let (refusals, others): (Vec<_>, Vec<_>) = of_voters.iter().partition(|(_, gap)| {
                matches!(gap, MissingVoteReason::Refused(_) | MissingVoteReason::OtherValue(_))
            });
            self.explain_missing_votes(
                round,
                tally,
                [&others, &refusals]
                    .into_iter()
                    .find(|missing_votes| rules_out(missing_votes))
                    .unwrap_or(&of_voters),
            )
        } else if let Some(stop) = stop {
            self.explain_interrupted_round(round, tally, stop)
        } else {
            let shortfall =
                || self.explain_missing_votes(round, tally, &absent).filter(|_| is_short || is_refused);
            self.explain_late_votes(round, tally, &missing_votes)
                .or_else(shortfall)
                .or_else(|| conclusion().filter(|_| is_refused))
        }
    }

    /// Explains which votes are missing, and quotes a voter's rejection or, failing that, the requester's reaction.
    fn explain_missing_votes(
        &self,
        round: &Round,
        tally: &Tally,
        missing_votes: &[(NodeId, MissingVoteReason<'_>)],
    ) -> Option<ExplanationDraft> {
        let (obstacles, explanation) = self.describe_vote_obstacles(round, missing_votes)?;
        let (node, votes, needed, name) =
            (tally.node, tally.count.votes, tally.count.needed, self.describe_round(round));
        let clause = match round.kind?.required_replies {
            RequiredReplies::WritePath => words!(
                "{obstacles}, so {node} keeps waiting for confirmation of {name} (it has {votes}, and needs {needed})",
                obstacles,
                node,
                votes,
                needed,
                name
            ),
            RequiredReplies::Nothing
            | RequiredReplies::Quorum(_)
            | RequiredReplies::KeyOwnerQuorum(_)
            | RequiredReplies::Everyone
            | RequiredReplies::PrimaryComponent => {
                words!(
                    "{obstacles}, so {node} has {votes} of the {needed} votes that it needs for {name}",
                    obstacles,
                    node,
                    votes,
                    needed,
                    name
                )
            }
        };
        let refusal = missing_votes.iter().find_map(|(_, gap)| {
            if let MissingVoteReason::Refused(rule) | MissingVoteReason::OtherValue(rule) = gap {
                *rule
            } else {
                None
            }
        });
        // A requester without a quorum only retries or backs off, so its reaction explains nothing.
        let reaction = || self.describe_conclusion(round).filter(|_| tally.count.weights.is_none());
        Some(
            explanation
                .append_clause(Some(clause))
                .append_clause(refusal.map(|rule| self.run.describe_step(rule)).or_else(reaction)),
        )
    }

    /// Explains that the requester crashes or pauses before it has collected enough votes.
    fn explain_interrupted_round(
        &self,
        round: &Round,
        tally: &Tally,
        stop: &FaultSpec,
    ) -> Option<ExplanationDraft> {
        let (node, ms) = (tally.node, time_to_ms(stop.from));
        let clause = match stop.kind.is_pause() {
            _ if !self.run.is_relevant(stop) => return None,
            true => words!(
                "{state} while it waits for the replies to {name}",
                state = self.run.describe_fault_state(stop),
                name = self.describe_round(round)
            ),
            false => words!(
                "{node} goes down at {ms} ms, when it has {votes} of the {needed} replies that it needs for “{title}”",
                node,
                ms,
                votes = tally.count.votes,
                needed = tally.count.needed,
                title = self.round_title(round)
            ),
        };
        Some(ExplanationDraft {
            deciding_round: self.explained_round(round),
            ..ExplanationDraft::from_clause(clause).with_blamed_faults([stop])
        })
    }

    /// Explains that the votes that would complete the round arrive too late. States how long they take and how
    /// long the requester waits.
    fn explain_late_votes(
        &self,
        round: &Round,
        tally: &Tally,
        missing_votes: &[(NodeId, MissingVoteReason<'_>)],
    ) -> Option<ExplanationDraft> {
        let late = missing_votes.iter().filter_map(|(node, gap)| {
            if let MissingVoteReason::Late(takes, is_reply, fault) = gap {
                Some((*takes, *is_reply, *fault, *node))
            } else {
                None
            }
        });
        let (mut late, mut votes) = (Vec::from_iter(late), tally.count.votes);
        late.sort_by_cached_key(|(takes, ..)| takes.0);
        let is_alone = late.len() == 1;
        let (takes, is_reply, fault, voter) = late.into_iter().find(|(.., node)| {
            votes += tally.count.weight_of(*node);
            votes >= tally.count.needed
        })?;
        let ((from, until), node, name) = (self.period(round), tally.node, self.describe_round(round));
        let fault = fault.filter(|fault| self.run.is_relevant(fault));
        let how_long = match is_reply {
            true if is_alone => {
                words!("{voter}’s reply to {name} takes {ms} ms", voter, name, ms = ms(takes))
            }
            true => words!("replies to {name} take {ms} ms", name, ms = ms(takes)),
            false => words!("the request {name} takes {ms} ms to arrive", name, ms = ms(takes)),
        };
        let clause = match tally.result {
            RoundResult::Abandoned if from < until => {
                words!("{how_long}, but {node} gives up after {ms} ms", how_long, node, ms = ms(until - from))
            }
            RoundResult::Open if fault.is_some() && is_reply => how_long,
            RoundResult::Abandoned | RoundResult::Open | RoundResult::Won | RoundResult::Refused => {
                return None;
            }
        };
        let clause = fault.map_or(clause.clone(), |fault| {
            words!("because of {fault}, {clause}", fault = self.run.fault_name_with_times(fault), clause)
        });
        // The requester waits for the slow votes only because other votes are missing.
        let others = Vec::from_iter(missing_votes.iter().filter(|(_, gap)| gap.is_permanent()).copied());
        let (others, blamed) = self.describe_vote_obstacles(round, &others).unzip();
        let explanation =
            ExplanationDraft { deciding_round: self.explained_round(round), ..blamed.unwrap_or_default() };
        Some(explanation.with_blamed_faults(fault).append_clause(Some(clause)).append_clause(others))
    }

    /// Explains that a round is won even though some votes are blocked. Returns `None` if no vote is blocked.
    pub(super) fn explain_vote_margin(
        &self,
        round: &Round,
        missing_votes: &[(NodeId, MissingVoteReason<'_>)],
    ) -> Option<ExplanationDraft> {
        let (count, name) = (&round.tally()?.count, self.describe_round(round));
        let is_obstacle = |gap: &MissingVoteReason<'_>| {
            gap.fault().is_some_and(|fault| fault.from <= self.period(round).1)
                || matches!(gap, MissingVoteReason::DroppedManually(_))
        };
        let missing_votes = Vec::from_iter(missing_votes.iter().filter(|(_, gap)| is_obstacle(gap)).copied());
        let (obstacles, explanation) = self.describe_vote_obstacles(round, &missing_votes)?;
        let left = count.total
            - missing_votes.iter().map(|(node, _)| count.weight_of(*node)).sum::<u32>().min(count.total);
        let clause = words!(
            "{obstacles}, but {name} does not need that: {left} of {total} votes remain, and it needs {needed}",
            obstacles,
            name,
            left,
            total = count.total,
            needed = count.needed
        );
        (left >= count.needed).then(|| explanation.append_clause(Some(clause)))
    }

    /// Explains whose votes win the round.
    pub(super) fn explain_success(&self, round: &Round) -> Option<ExplanationDraft> {
        let Tally { node, count, end_record, .. } =
            round.tally().filter(|tally| tally.result == RoundResult::Won)?;
        let clause = words!(
            "“{title}” needs {needed} of {total} votes, and {node} has them at {ms} ms",
            node = *node,
            title = self.round_title(round),
            ms = time_to_ms(self.run.record_time((*end_record)?)),
            total = count.total,
            needed = count.needed
        );
        // The voters of a primary component, or of a flawed node, may not add up to the votes that it acts on.
        let are_known =
            count.granted_by.iter().map(|node| count.weight_of(node)).sum::<u32>() >= count.needed;
        let clause = if are_known {
            words!("{clause}, from {voters}", clause, voters = describe_voters(count))
        } else {
            clause
        };
        (!count.granted_by.is_empty()).then(|| ExplanationDraft {
            deciding_round: self.explained_round(round),
            ..ExplanationDraft::from_clause(clause)
        })
    }
}
