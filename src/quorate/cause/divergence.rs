//! Finds the round or message at which two runs with different results diverge.

use super::explanation::{ExplanationDraft, describe_voters};
use super::run::{RoundsWindow, RunExplainer, format_nodes, time_to_ms};
use super::votes::MissingVoteReason;
use crate::model::{ArgKind, NodeId, NodeSet, NoticeLevel, Time};
use crate::rounds::{MessageRole, Round, RoundMessage};
use crate::scenario::words;
use crate::sim::{FaultSpec, RecordFilter, RecordKind};
use crate::verdict::RolePeriod;

/// The message rounds of the edited run and of the original run around the same time, used to find where the runs
/// diverge.
pub(super) struct RunPair<'a> {
    pub edited: RoundsWindow<'a>,
    pub original: RoundsWindow<'a>,
    /// The time of the difference to explain. Later rounds cannot have caused it.
    cutoff_time: Time,
}

impl<'a> RunPair<'a> {
    pub(super) fn new(
        edited: &'a RunExplainer<'a>,
        original: &'a RunExplainer<'a>,
        cutoff_time: Time,
    ) -> Self {
        Self {
            edited: edited.read_rounds_around(cutoff_time),
            original: original.read_rounds_around(cutoff_time),
            cutoff_time,
        }
    }

    /// Lets rounds up to `until` count as causes of the difference between the runs. No additional trace records
    /// are read.
    pub(super) const fn extend_cutoff(&mut self, until: Time) {
        self.cutoff_time = until;
    }

    /// Returns the voting rounds that occur in both runs, as (edited, original) pairs.
    fn matching_rounds(&self) -> impl DoubleEndedIterator<Item = (&Round, &Round)> + Clone {
        let own = self
            .edited
            .rounds_and_messages
            .rounds
            .iter()
            .filter(|round| round.tally().is_some() && self.edited.period(round).0 <= self.cutoff_time);
        own.filter_map(|round| {
            let other = self
                .original
                .find_counterpart(self.edited.round_key(round), false)
                .filter(|other| other.tally().is_some())?;
            self.edited
                .find_counterpart(self.original.round_key(other), false)
                .filter(|own| own.start_record == round.start_record)
                .map(|_| (round, other))
        })
    }

    /// Explains where the runs diverge. `deciding` is the round of the edited run that determines the result. If
    /// its voters reply as in the original run, looks for an earlier difference: a round with a different result, a
    /// different leader, or a message that only one run delivers.
    pub(super) fn explain_divergence(&self, deciding: Option<&Round>) -> Option<ExplanationDraft> {
        let deciding = deciding.and_then(|round| {
            Some((round, self.original.find_counterpart(self.edited.round_key(round), false)?))
        });
        let of_deciding = || {
            deciding.and_then(|(now, before)| {
                self.explain_result_difference(now, before)
                    .or_else(|| self.explain_voter_difference(now, before))
            })
        };
        of_deciding()
            .or_else(|| self.explain_first_differing_round())
            .or_else(|| self.explain_delivery_difference())
            .or_else(|| self.explain_leader_difference())
            .or_else(|| self.explain_message_difference(false))
            .or_else(|| {
                let mut ended = self
                    .matching_rounds()
                    .rev()
                    .filter(|(now, _)| self.edited.period(now).1 <= self.cutoff_time);
                ended.find_map(|(now, before)| {
                    self.explain_proposal_difference(now)
                        .or_else(|| self.explain_voter_difference(now, before))
                })
            })
            .or_else(|| self.explain_message_difference(true))
            .or_else(|| deciding.and_then(|(now, before)| self.explain_winning_votes(now, before)))
            .or_else(|| {
                let rule =
                    self.edited.run.first_notable_rule_absent_from(self.original.run, self.cutoff_time)?;
                Some(ExplanationDraft::from_clause(self.edited.run.describe_step_with_time(rule)))
            })
    }

    /// Explains a round's result by an earlier message that carries a value to one of its voters, but arrives only
    /// in the original run.
    pub(super) fn explain_missed_value(&self, round: &Round) -> Option<ExplanationDraft> {
        let (run, original) = (self.edited.run, self.original.run);
        let voters =
            self.original.find_counterpart(self.edited.round_key(round), false)?.tally()?.count.granted_by;
        let earlier = self
            .edited
            .rounds_and_messages
            .messages
            .iter()
            .filter(|one| one.send_record < round.start_record && one.role == MessageRole::Request);
        earlier.filter(|one| voters.contains(one.to) && run.carries_value(one)).find_map(|message| {
            let gap = run
                .loss_reason(message, false)
                .filter(|gap| gap.fault().is_some_and(|fault| run.is_relevant(fault)))?;
            self.original
                .matching_message(&self.edited, message)
                .filter(|counterpart| counterpart.loss_reason(original.cluster.trace()).is_none())?;
            // While the fault lasts, the later round shows the missing value best.
            let lasts = gap.fault().is_some_and(|fault| fault.lasts_at(self.edited.period(round).0));
            let shown = if lasts {
                Some(round)
            } else {
                message.round.map(|own| &self.edited.rounds_and_messages.rounds[own])
            };
            Some(ExplanationDraft {
                deciding_round: shown.and_then(|round| self.edited.explained_round(round)),
                ..self.edited.explain_blocked_message(message, gap)
            })
        })
    }

    /// Explains the first round whose result differs between the runs.
    pub(super) fn explain_first_differing_round(&self) -> Option<ExplanationDraft> {
        self.matching_rounds().find_map(|(now, before)| self.explain_result_difference(now, before))
    }

    /// Explains the first round after `since` that is faster or slower because different nodes form its quorum.
    pub(super) fn explain_quorum_difference(&self, since: Time) -> Option<ExplanationDraft> {
        self.matching_rounds().find_map(|(now, before)| {
            let [own, old] = [self.edited.period(now), self.original.period(before)];
            let [ms, earlier] = [own, old].map(|(from, until)| time_to_ms(until) - time_to_ms(from));
            (own.0 >= since && before.is_won() && ms != earlier).then_some(())?;
            Some(self.explain_winning_votes(now, before)?.append_clause(Some(words!(
                "this round therefore takes {ms} ms instead of {earlier} ms",
                ms,
                earlier
            ))))
        })
    }

    /// Explains a round that is won in only one of the runs, or that fails in both but reaches different nodes.
    fn explain_result_difference(&self, now: &Round, before: &Round) -> Option<ExplanationDraft> {
        match (now.is_won(), before.is_won()) {
            (false, true) => self.edited.explain_failure(now),
            (true, false) => {
                let (run, failure) = (self.edited.run, self.original.explain_failure(before)?.truncated(1));
                let success = run.add_fault_timing(
                    run.rescheduled_fault(&failure.blamed_faults),
                    self.edited.period(now).1,
                    self.edited.explain_success(now)?,
                );
                Some(success.followed_by(Some(failure.about_original_run())))
            }
            (false, false) => self.explain_new_receiver(now, before),
            (true, true) => None,
        }
    }

    /// Explains that a replication round that fails in both runs reaches an additional node in the edited run,
    /// where the next leader can find its entry.
    fn explain_new_receiver(&self, now: &Round, before: &Round) -> Option<ExplanationDraft> {
        let arrives = |run: &RunExplainer<'_>, one: &RoundMessage| {
            one.role == MessageRole::Request
                && one.end_record.is_some()
                && one.loss_reason(run.cluster.trace()).is_none()
        };
        let (run, original) = (self.edited.run, self.original.run);
        let reached: NodeSet =
            self.original.messages(before).filter(|one| arrives(original, one)).map(|one| one.to).collect();
        let message = self
            .edited
            .messages(now)
            .find(|one| run.carries_value(one) && arrives(run, one) && !reached.contains(one.to))?;
        let fault = run.changed_fault(original, &[]);
        Some(ExplanationDraft {
            deciding_round: self.edited.explained_round(now),
            ..self.explain_arrival(message, fault)?
        })
    }

    /// Explains that a message arrives in the edited run, and why `fault` no longer blocks it.
    fn explain_arrival(&self, message: &RoundMessage, fault: Option<&FaultSpec>) -> Option<ExplanationDraft> {
        let (run, at) = (self.edited.run, self.edited.run.record_time(message.end_record?));
        let clause = words!(
            "{message} arrives at {ms} ms",
            message = self.edited.describe_message(message),
            ms = time_to_ms(at)
        );
        Some(run.add_fault_timing(fault, at, ExplanationDraft::from_clause(clause)))
    }

    /// Explains the first client request that fails to reach its node in only one of the runs.
    fn explain_delivery_difference(&self) -> Option<ExplanationDraft> {
        let (run, original) = (self.edited.run, self.original.run);
        run.summary.requests.iter().take_while(|own| own.operation.called <= self.cutoff_time).find_map(
            |own| {
                let old = original
                    .summary
                    .counterpart(own)
                    .filter(|old| old.is_undelivered != own.is_undelivered)?;
                if own.is_undelivered {
                    run.explain_request(own)
                } else {
                    original.explain_request(old).map(ExplanationDraft::about_original_run)
                }
            },
        )
    }

    /// Explains that a different node becomes leader than in the original run, and why.
    pub(super) fn explain_leader_difference(&self) -> Option<ExplanationDraft> {
        let (run, original) = (self.edited.run, self.original.run);
        let mut leaders = run
            .summary
            .leaders
            .iter()
            .zip(&original.summary.leaders)
            .filter(|_| run.summary.shards.len() == 1);
        let (now, before) = leaders
            .find(|(now, before)| now.node != before.node)
            .filter(|(now, _)| now.from.0 <= self.cutoff_time)?;
        let clause = words!(
            "{node} takes over at {ms} ms instead of {other}",
            node = now.node,
            ms = time_to_ms(now.from.0),
            other = before.node
        );
        let is_involved = |fault: &&FaultSpec| {
            [now.node, before.node].iter().any(|node| run.impairment(fault).stops_node(*node))
        };
        let fault = run.changed_fault(original, &[]).filter(is_involved);
        let explanation = match fault {
            Some(fault) if fault.lasts_at(before.from.0) => ExplanationDraft::from_clause(words!(
                "{state}, so {clause}",
                state = run.describe_fault_state(fault),
                clause
            ))
            .with_blamed_faults([fault]),
            _ => run.add_fault_timing(fault, now.from.0, ExplanationDraft::from_clause(clause)),
        };
        let election = self.edited.round_won_in_event(now.from.1);
        let explanation = ExplanationDraft {
            deciding_round: election.and_then(|round| self.edited.explained_round(round)),
            ..explanation
        };
        // If neither node has a fault and the weights are unchanged, a race between timers decides the election.
        let trace = run.cluster.trace();
        let start = &trace.event(election.map_or(now.from.1, |round| trace.event_of(round.start_record)))[0];
        let is_race = fault.is_none()
            && start.kind == RecordKind::Timer
            && run.scenario.weights == original.scenario.weights;
        let (node, ms) = (now.node, time_to_ms(start.at()));
        let race = is_race.then(|| match run.last_leader_contact(node, start.at()) {
            Some((leader, heard)) => words!(
                "the leader, {leader}, sends {node} nothing between {heard} ms and its timeout at {ms} ms",
                leader,
                node,
                heard = time_to_ms(heard),
                ms
            ),
            None => {
                words!("the timeouts are random, and that of {node} now expires first, at {ms} ms", node, ms)
            }
        });
        Some(explanation.append_clause(
            race.or_else(|| Some(run.describe_step(run.most_notable_rule_record(now.from.1)?))),
        ))
    }

    /// Explains why a round proposes a different value than in the original run, by describing the earlier votes
    /// that determined the value.
    fn explain_proposal_difference(&self, round: &Round) -> Option<ExplanationDraft> {
        let old = self.original.find_counterpart(self.edited.round_key(round), false)?;
        let now = self
            .edited
            .round_won_in_event(self.edited.run.cluster.trace().event_of(round.start_record))
            .filter(|_| self.edited.round_title(round) != self.original.round_title(old))?;
        let explanation = self.explain_voter_difference(
            now,
            self.original.find_counterpart(self.edited.round_key(now), false)?,
        )?;
        Some(explanation.with_conclusion(Some(words!(
            "their replies lead to “{title}” instead of “{old}”",
            title = self.edited.round_title(round),
            old = self.original.round_title(old)
        ))))
    }

    /// Explains why a round counts different voters in the two runs. Either a fault excludes a voter, or the
    /// weights differ.
    fn explain_voter_difference(&self, now: &Round, before: &Round) -> Option<ExplanationDraft> {
        let (tally, old) = (now.tally()?, before.tally()?);
        let kept_out = |reading: &RoundsWindow<'a>, round: &Round, counted: NodeSet| {
            let mut gaps = reading.missing_votes(round);
            gaps.retain(|(node, gap)| {
                counted.contains(*node)
                    && (gap.fault().is_some() || matches!(gap, MissingVoteReason::DroppedManually(_)))
            });
            let (obstacles, explanation) = reading.describe_vote_obstacles(round, &gaps)?;
            let voters = format_nodes(gaps.iter().map(|(node, _)| *node).collect());
            Some(explanation.append_clause(Some(words!(
                "{obstacles}, so {name} goes without {voters}",
                obstacles,
                name = reading.describe_round(round),
                voters
            ))))
        };
        if tally.count.granted_by == old.count.granted_by || tally.node != old.node {
            return None;
        }
        kept_out(&self.edited, now, old.count.granted_by).or_else(|| {
            match kept_out(&self.original, before, tally.count.granted_by) {
                Some(old) => Some(
                    self.explain_winning_votes(now, before)
                        .unwrap_or_default()
                        .followed_by(Some(old.about_original_run())),
                ),
                None => self
                    .explain_winning_votes(now, before)
                    .filter(|_| tally.count.weights != old.count.weights),
            }
        })
    }

    /// Explains that a round is won with votes from different nodes than in the original run.
    fn explain_winning_votes(&self, now: &Round, before: &Round) -> Option<ExplanationDraft> {
        let (tally, old) = (now.tally()?, before.tally()?);
        let clause = words!(
            "{name} needs {needed} of {total} votes, and {node} gets them from {voters} instead of {others}",
            name = self.edited.describe_round(now),
            needed = tally.count.needed,
            total = tally.count.total,
            node = tally.node,
            voters = describe_voters(&tally.count),
            others = format_nodes(old.count.granted_by)
        );
        // If a voter's reply differs from its reply in the original run, the runs diverged earlier.
        let grant = |reading: &RoundsWindow<'_>, round: &Round, voter: NodeId| {
            reading
                .messages(round)
                .find(|one| one.from == voter && one.role == MessageRole::Grant)
                .map(|one| one.contents)
        };
        let differs = |voter: NodeId| {
            grant(&self.edited, now, voter)
                .zip(grant(&self.original, before, voter))
                .is_some_and(|(own, old)| own != old)
        };
        (now.is_won()
            && tally.count.granted_by != old.count.granted_by
            && !old.count.granted_by.iter().any(differs))
        .then(|| ExplanationDraft {
            deciding_round: self.edited.explained_round(now),
            ..ExplanationDraft::from_clause(clause)
        })
    }

    /// Explains the first message that is blocked in only one of the runs. `is_spare` selects either the messages
    /// whose round is won without them, or all other messages.
    fn explain_message_difference(&self, is_spare: bool) -> Option<ExplanationDraft> {
        let first = |own: &RoundsWindow<'a>, other: &RoundsWindow<'a>| {
            let is_won = |message: &RoundMessage| {
                message
                    .round
                    .is_some_and(|deciding_round| own.rounds_and_messages.rounds[deciding_round].is_won())
            };
            let mut sent = own.rounds_and_messages.messages.iter().filter(|message| {
                is_won(message) == is_spare && own.run.record_time(message.send_record) <= self.cutoff_time
            });
            sent.find_map(|message| {
                let gap = own
                    .run
                    .loss_reason(message, false)
                    .filter(|gap| gap.fault().is_none_or(|fault| own.run.is_relevant(fault)))?;
                let counterpart = other.matching_message(own, message).filter(|counterpart| {
                    counterpart.end_record.is_some_and(|end| other.run.record_time(end) <= self.cutoff_time)
                        && counterpart.loss_reason(other.run.cluster.trace()).is_none()
                })?;
                // A message that its receiver ignores decides nothing.
                let (trace, arrival) = (other.run.cluster.trace(), counterpart.end_record?);
                let has_effect = trace
                    .event(trace.event_of(arrival))
                    .iter()
                    .any(|record| !matches!(record.kind, RecordKind::Arrive | RecordKind::Because));
                other
                    .run
                    .rule_record_in_same_event(arrival)
                    .filter(|rule| has_effect || other.run.record_importance(*rule) > NoticeLevel::Routine)?;
                let deciding_round = message.round.and_then(|deciding_round| {
                    own.explained_round(&own.rounds_and_messages.rounds[deciding_round])
                });
                Some((
                    own.run.record_time(message.send_record),
                    ExplanationDraft { deciding_round, ..own.explain_blocked_message(message, gap) },
                    *counterpart,
                ))
            })
        };
        let (run, original) = (self.edited.run, self.original.run);
        match (first(&self.edited, &self.original), first(&self.original, &self.edited)) {
            (Some((at, explanation, counterpart)), other)
                if other.as_ref().is_none_or(|(other, ..)| at <= *other) =>
            {
                let effect = original
                    .rule_record_in_same_event(counterpart.end_record?)
                    .filter(|rule| original.record_importance(*rule) > NoticeLevel::Routine);
                Some(explanation.followed_by(effect.map(|rule| {
                    ExplanationDraft::from_clause(original.describe_step(rule)).about_original_run()
                })))
            }
            (_, other) => {
                let (_, explanation, counterpart) = other?;
                Some(
                    self.explain_arrival(&counterpart, run.rescheduled_fault(&explanation.blamed_faults))?
                        .followed_by(Some(explanation.about_original_run())),
                )
            }
        }
    }

    /// Explains that a message that `event` sends or receives arrives at a different time in the other run, because
    /// a node is stopped or slow.
    pub(super) fn explain_arrival_difference(
        &self,
        event: u32,
        is_of_original: bool,
    ) -> Option<ExplanationDraft> {
        let (own, other) =
            if is_of_original { (&self.original, &self.edited) } else { (&self.edited, &self.original) };
        let trace = own.run.cluster.trace();
        let is_involved = |message: &&RoundMessage| {
            trace.event_of(message.send_record) == event
                || own.run.triggering_send_record(event) == Some(message.send_record)
        };
        let message = own.rounds_and_messages.messages.iter().rfind(is_involved)?;
        let counterpart = other.matching_message(own, message)?;
        let (now, before) = if is_of_original { (counterpart, message) } else { (message, counterpart) };
        let (run, times) = (
            self.edited.run,
            [self.edited.run.record_time(now.end_record?), self.original.run.record_time(before.end_record?)],
        );
        let period = (Time(0), times[0].max(times[1]));
        let is_new =
            |fault: &&_| !self.original.run.cluster.faults().contains(fault) && run.is_relevant(fault);
        let fault =
            [now.from, now.to].into_iter().filter_map(|node| run.stopping_fault(node, period)).find(is_new);
        let fault = fault
            .or(run.delaying_fault(now.from, now.to, run.record_time(now.send_record)))
            .filter(|_| times[0] != times[1])?;
        let (message, ms, before) =
            (self.edited.describe_message(now), time_to_ms(times[0]), time_to_ms(times[1]));
        let arrival = ExplanationDraft::from_clause(words!(
            "{message} arrives at {ms} ms instead of {before} ms",
            message,
            ms,
            before
        ));
        let step = run.rule_record_in_same_event(now.end_record?).map(|rule| run.describe_step(rule));
        Some(match run.explain_fault_effect(fault).filter(|_| times[0] > times[1]) {
            Some(effect) => {
                let rule = run
                    .first_notable_rule_absent_from(self.original.run, times[0])
                    .or_else(|| run.first_step_absent_from(self.original.run, times[0]));
                effect.truncated(1).followed_by(Some(rule.map_or(arrival, |rule| {
                    ExplanationDraft::from_clause(run.describe_step_with_time(rule))
                })))
            }
            None => run.add_fault_timing(Some(fault), times[0], arrival).append_clause(step),
        })
    }
}

impl RoundsWindow<'_> {
    /// Finds the counterpart of a message from another run. It has the same sender, receiver and kind, and the same
    /// send time or sequence number.
    fn matching_message(&self, other: &RoundsWindow<'_>, message: &RoundMessage) -> Option<&RoundMessage> {
        let name = |run: &RunExplainer<'_>, one: &RoundMessage| {
            run.cluster.trace().message(run.record(one.send_record), run.cluster.spec())
        };
        let (wanted, at) = (name(other.run, message)?, other.run.record_time(message.send_record));
        let alike = self.rounds_and_messages.messages.iter().filter(|one| {
            (one.from, one.to, one.contents.code) == (message.from, message.to, message.contents.code)
        });
        alike
            .clone()
            .find(|one| self.run.record_time(one.send_record) == at)
            .or_else(|| alike.clone().find(|one| name(self.run, one) == Some(wanted)))
    }

    /// Returns a noun phrase for a message, with its label, sender and receiver.
    pub(super) fn describe_message(&self, message: &RoundMessage) -> crate::scenario::LocalizedText {
        let (label, RoundMessage { from, to, .. }) =
            (self.localized_text(&|texts| texts.message_label(message)), *message);
        match message.role {
            MessageRole::Request => words!("the message “{label}” from {from} to {to}", label, from, to),
            MessageRole::Grant | MessageRole::Refusal | MessageRole::Copy => {
                words!("the reply “{label}” from {from} to {to}", label, from, to)
            }
        }
    }

    /// Explains why a message is not delivered.
    pub(super) fn explain_blocked_message(
        &self,
        message: &RoundMessage,
        gap: MissingVoteReason<'_>,
    ) -> ExplanationDraft {
        let (what, ms) =
            (self.describe_message(message), time_to_ms(self.run.record_time(message.send_record)));
        let clause = match gap.fault() {
            Some(fault) => words!(
                "{fault} stops {what}, which is sent at {ms} ms",
                fault = self.run.fault_name_with_times(fault),
                what,
                ms
            ),
            None if matches!(gap, MissingVoteReason::DroppedManually(_)) => {
                words!("{what}, which is sent at {ms} ms, is dropped manually", what, ms)
            }
            None => words!("the network loses {what}, which is sent at {ms} ms", what, ms),
        };
        ExplanationDraft::from_clause(clause).with_blamed_faults(gap.fault())
    }
}

impl RunExplainer<'_> {
    fn carries_value(&self, message: &RoundMessage) -> bool {
        let word = &self.cluster.spec().messages[usize::from(message.contents.code)];
        word.args.iter().any(|(_, kind)| *kind == ArgKind::Value)
    }

    /// Returns the leader at time `at` and the time when `node` last received a message from it, provided that no
    /// message between them has been lost since.
    pub(super) fn last_leader_contact(&self, node: NodeId, at: Time) -> Option<(NodeId, Time)> {
        let shard = self.summary.shards.iter().find(|shard| shard.contains(node))?;
        let leads = |leader: &&RolePeriod| {
            shard.contains(leader.node)
                && leader.node != node
                && leader.from.0 < at
                && leader.until.is_none_or(|(until, _)| until >= at)
        };
        let (leader, trace) = (self.summary.leaders.iter().rfind(leads)?.node, self.cluster.trace());
        let ends = RecordFilter::of(&[RecordKind::Arrive, RecordKind::Vanish]).at(node);
        let last =
            self.record(trace.last(0..trace.after(at), &ends, &mut |_, record| record.peer == leader)?);
        let period = (last.at(), at);
        let is_up = self
            .stopping_fault(leader, period)
            .or(self.stopping_fault(node, period))
            .or(self.link_blocking_fault(leader, node, period))
            .or(self.delaying_fault(leader, node, last.at()))
            .is_none();
        (last.kind == RecordKind::Arrive && is_up).then_some((leader, last.at()))
    }
}
