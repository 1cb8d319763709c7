//! Updates tallies from the protocol rules in the trace that open rounds, count votes and end rounds.

use super::declarations::{NamedArgs, RuleEffect, keys_match};
use super::reader::{RECENT_ROUNDS_MAX, RoleState, RoundReader, push_bounded};
use super::{MessageRole, RoundKeyValues, RoundMessage, RoundResult, Tally, VoteCount};
use crate::model::rounds::{RequiredReplies, RoundEndCondition, RoundKind};
use crate::model::{Fact, NodeId, NodeSet};

impl RoundReader<'_> {
    pub(super) fn on_rule(&mut self, place: usize, node: NodeId, rule: Fact) {
        if self.declarations.has_diagram_note(rule) {
            self.get_or_add_arriving_message();
        }
        let facts = NamedArgs::from_rule(self.spec, rule);
        for (kind, act) in self.declarations.rule_effects(rule).to_vec() {
            match act {
                RuleEffect::OpensRound => {
                    let round = self.open_round(kind, node, place, facts.round_key(kind));
                    let own = &mut self.found_rounds.rounds[round];
                    (own.opening_rule, own.log_index) = (Some(rule), facts.log_index(kind));
                    if kind.required_replies == RequiredReplies::WritePath && !self.waits_for_replicas(node) {
                        self.drop_tally(round, node);
                    }
                }
                RuleEffect::CountsVote if kind.log_args.is_some() => self.count_log_ack(kind, node, facts),
                RuleEffect::CountsVote => {
                    // A heartbeat may carry the vote.
                    if kind.vote_count_arg.is_none() {
                        self.get_or_add_arriving_message();
                    }
                    self.find_round_for_rule(kind, node, facts, place)
                        .into_iter()
                        .for_each(|round| self.count_arriving_vote(round, node));
                }
                RuleEffect::WinsRound if kind.log_args.is_some() => {
                    for round in self.rounds_ended_by(kind, node, facts) {
                        self.end_round(round, node, RoundResult::Won, place);
                    }
                }
                RuleEffect::WinsRound | RuleEffect::LosesRound => {
                    if self.arriving_send_record().is_some_and(|sent| sent < self.found_rounds.records.start)
                    {
                        self.get_or_add_arriving_message();
                    }
                    let signed =
                        self.signed_quorum(kind, node, place).filter(|_| act == RuleEffect::WinsRound);
                    let round =
                        signed.map(|quorum| self.get_or_add_all_to_all_round(kind, quorum.key, place));
                    let Some(round) = round.or_else(|| self.find_round_for_rule(kind, node, facts, place))
                    else {
                        continue;
                    };
                    self.count_arriving_vote(round, node);
                    self.end_round(
                        round,
                        node,
                        if act == RuleEffect::WinsRound { RoundResult::Won } else { RoundResult::Refused },
                        place,
                    );
                }
                RuleEffect::AbandonsRound => self.abandon_matching_rounds(kind, node, facts, place),
            }
        }
    }

    /// Starts a round with a single requester, and returns its index.
    pub(super) fn open_round(
        &mut self,
        kind: &'static RoundKind,
        node: NodeId,
        start: usize,
        subject: RoundKeyValues,
    ) -> usize {
        let round = self.add_round(Some(kind), start, subject);
        self.found_rounds.rounds[round].requesters = NodeSet::only(node);
        push_bounded(&mut self.nodes[node.index()].recent_rounds, round, RECENT_ROUNDS_MAX);
        if let Some(tally) = self.get_or_add_tally(round, node).filter(|_| kind.counts_own_vote) {
            tally.voters.insert(node);
        }
        round
    }

    /// Returns a node's tally in a round, creating it if necessary, or `None` if the round counts no votes.
    pub(super) fn get_or_add_tally(&mut self, round: usize, node: NodeId) -> Option<&mut Tally> {
        let (own, write_path_index) =
            (&mut self.found_rounds.rounds[round], self.nodes[node.index()].write_path_index);
        own.kind.filter(|kind| kind.required_replies != RequiredReplies::Nothing)?;
        let place = own.tallies.iter().position(|tally| tally.node == node).unwrap_or_else(|| {
            let (result, count) = (RoundResult::Open, VoteCount::default());
            own.tallies.push(Tally {
                node,
                result,
                end_record: None,
                count,
                voters: NodeSet::EMPTY,
                owners: Vec::new(),
                write_path_index,
            });
            self.nodes[node.index()].open_rounds.push_back(round);
            own.tallies.len() - 1
        });
        Some(&mut own.tallies[place])
    }

    fn tally_result(&self, round: usize, node: NodeId) -> Option<RoundResult> {
        self.found_rounds.rounds[round]
            .tallies
            .iter()
            .find(|tally| tally.node == node)
            .map(|tally| tally.result)
    }

    fn drop_tally(&mut self, round: usize, node: NodeId) {
        self.found_rounds.rounds[round].tallies.clear();
        self.nodes[node.index()].open_rounds.retain(|other| *other != round);
    }

    /// Returns the index of the round that a fired protocol rule refers to. This is the round of the message that
    /// has just arrived, or else a round whose identifying values, such as the term, match the rule's arguments.
    fn find_round_for_rule(
        &mut self,
        kind: &'static RoundKind,
        node: NodeId,
        rule: NamedArgs,
        place: usize,
    ) -> Option<usize> {
        let (subject, trigger) = (rule.round_key(kind), self.arriving_message());
        let fits = |round: &usize| {
            self.round_has_kind(*round, kind) && keys_match(self.found_rounds.rounds[*round].key, subject)
        };
        let caused_by = trigger.and_then(|trigger| self.found_rounds.messages[trigger].round).filter(fits);
        // A node that retries after a timeout or a restart also counts replies to its earlier request, and a twin
        // counts replies to its original.
        let is_current = |round: &usize| {
            kind.is_all_to_all
                || self.tally_result(*round, node).is_some_and(|own| own != RoundResult::Abandoned)
        };
        let is_declared = |trigger: &usize| {
            self.declarations
                .message_roles(self.found_rounds.messages[*trigger].contents)
                .iter()
                .any(|(own, _)| std::ptr::eq(*own, kind))
        };
        let carried = trigger.filter(is_declared).map(|trigger| self.message_facts(trigger).round_key(kind));
        // A node that is only told the outcome has counted nothing.
        if kind.is_all_to_all && !kind.granting_replies.is_empty() && carried.is_none() {
            return None;
        } else if let Some(round) = caused_by.filter(is_current) {
            return Some(round);
        }
        if !kind.is_all_to_all {
            let mut open = self.nodes[node.index()].open_rounds.iter().copied().filter(fits);
            return open.find(|round| {
                carried.is_none_or(|carried| keys_match(self.found_rounds.rounds[*round].key, carried))
            });
        }
        // Votes for another round, and replies that were not sent in this one, decide nothing here.
        if carried.is_some() && self.is_vote_counting_rule(rule, kind) || !kind.granting_replies.is_empty() {
            return None;
        }
        let current = [subject[0].or(Some(self.nodes[node.index()].role_state.1)), subject[1], subject[2]];
        let undecided = || {
            let rounds = self.all_to_all_rounds.iter().rev().copied().filter(fits);
            rounds.filter(|round| self.tally_result(*round, node) != Some(RoundResult::Won))
        };
        let found = undecided()
            .find(|round| keys_match(self.found_rounds.rounds[*round].key, current))
            .or_else(|| undecided().next());
        // The node's own vote may still be waiting for a disk write.
        let is_known = current.iter().take(kind.identifying_args.len()).all(Option::is_some);
        found.or_else(|| is_known.then(|| self.get_or_add_all_to_all_round(kind, current, place)))
    }

    fn is_vote_counting_rule(&self, rule: NamedArgs, kind: &RoundKind) -> bool {
        self.spec
            .rules
            .get(usize::from(rule.code()))
            .is_some_and(|word| kind.vote_counting_rules.contains(&word.name))
    }

    /// Counts the message that has just arrived as a vote in a round, if it is one.
    fn count_arriving_vote(&mut self, round: usize, node: NodeId) {
        let (Some(kind), Some(trigger)) = (self.found_rounds.rounds[round].kind, self.arriving_message())
        else {
            return;
        };
        let message = self.found_rounds.messages[trigger];
        let is_own_kind =
            self.declarations.message_roles(message.contents).iter().any(|(own, _)| std::ptr::eq(*own, kind));
        let is_counted = self.event_rules().any(|rule| self.is_vote_counting_rule(rule, kind));
        let is_vote = if kind.granting_replies.is_empty() {
            // A message of another kind, such as a pre-prepare, is a vote only if a rule counts it.
            let is_vote = message.round == Some(round) || !is_own_kind && is_counted;
            is_vote && !message.says_no(self.spec)
        } else {
            // A flaw may make a node count a refusal.
            let is_grant = |(own, part): &(&RoundKind, MessageRole)| {
                std::ptr::eq(*own, kind)
                    && (*part == MessageRole::Grant || *part == MessageRole::Refusal && is_counted)
            };
            self.declarations.message_roles(message.contents).iter().any(is_grant)
        };
        let is_vote = is_vote && !self.ignores_vote(kind, round, node, message.from);
        let path = self.nodes[node.index()].write_path_index;
        let owner = self.message_facts(trigger).get("for").map_or(message.from, |owner| NodeId(owner as u8));
        let Some(tally) = self.get_or_add_tally(round, node) else { return };
        // A node that takes over a round keeps the replies, even though it had abandoned the round.
        let is_kept =
            kind.is_all_to_all && !kind.granting_replies.is_empty() && tally.result != RoundResult::Won;
        if is_vote && (tally.end_record.is_none() || is_kept) {
            tally.write_path_index = path;
            if matches!(kind.required_replies, RequiredReplies::KeyOwnerQuorum(_)) {
                tally.owners.push((message.from, owner));
            }
            if tally.voters.insert(message.from) {
                let own = &mut self.found_rounds.messages[trigger];
                own.is_counted = true;
                own.role = if own.role == MessageRole::Refusal { MessageRole::Grant } else { own.role };
            }
            self.add_to_round(trigger, round);
        }
    }

    /// Returns whether a node ignores a vote because the voter has already rejected it, possibly in reply to an
    /// earlier round or as another instance of a Byzantine node.
    fn ignores_vote(&self, kind: &RoundKind, round: usize, node: NodeId, voter: NodeId) -> bool {
        let (own, rule) =
            (&self.found_rounds.rounds[round], self.quorum_rule(self.nodes[node.index()].write_path_index));
        let tally = own.tallies.iter().find(|tally| tally.node == node);
        let (Some(tally), RequiredReplies::Quorum(phase)) = (tally, kind.required_replies) else {
            return false;
        };
        let Some(counting) = self.event_rules().find(|rule| self.is_vote_counting_rule(*rule, kind)) else {
            return false;
        };
        let weight = |voters| rule.count(phase, voters).0.0;
        let is_twins_refusal = |message: &RoundMessage| {
            (message.role, message.to, rule.identity(message.from))
                == (MessageRole::Refusal, node, rule.identity(voter))
                && message.from != voter
                && message.has_arrived(self.trace)
        };
        match counting.get("weight") {
            Some(reported) => {
                reported == weight(tally.voters) && reported != weight(tally.voters.or(NodeSet::only(voter)))
            }
            None => {
                !kind.round_failed_rules.is_empty()
                    && self.found_rounds.messages_of(own).any(is_twins_refusal)
            }
        }
    }

    /// Returns the protocol rules that fire in the current event.
    fn event_rules(&self) -> impl Iterator<Item = NamedArgs> {
        let records = self.trace.records()[self.event_records.clone()].iter();
        records.filter_map(|record| Some(NamedArgs::from_rule(self.spec, record.rule()?)))
    }

    /// Counts a follower's acknowledgement as a vote in every open replication round up to the acknowledged log index.
    fn count_log_ack(&mut self, kind: &'static RoundKind, node: NodeId, rule: NamedArgs) {
        let voter = self.event_cause().peer;
        // A reply without an index acknowledges all entries that the requester had when it sent the request.
        let asked_at = self.arriving_message().and_then(|trigger| {
            Some(self.found_rounds.messages[self.found_rounds.messages[trigger].request?].send_record)
        });
        // The request may be unknown, but the reply covers at least the entries that it commits.
        let wins = |rule: &NamedArgs| {
            kind.quorum_reached_rules.contains(&self.spec.rules[usize::from(rule.code())].name)
        };
        let committed = self.event_rules().filter(wins).filter_map(|rule| rule.log_index(kind)).max();
        let is_covered = |round: &usize| {
            let own = &self.found_rounds.rounds[*round];
            match rule.log_index(kind) {
                Some(index) => own.log_index <= Some(index),
                None => asked_at.is_some_and(|sent| own.start_record < sent) || own.log_index <= committed,
            }
        };
        let open = self.nodes[node.index()]
            .open_rounds
            .iter()
            .copied()
            .filter(|round| self.round_has_kind(*round, kind));
        let mut last = None;
        for round in open.take_while(is_covered).collect::<Vec<_>>() {
            let path = self.nodes[node.index()].write_path_index;
            let Some(tally) = self.get_or_add_tally(round, node) else { continue };
            tally.write_path_index = path;
            last = if tally.voters.insert(voter) { Some(round) } else { last };
        }
        if let Some((round, trigger)) =
            last.and_then(|round| Some((round, self.get_or_add_arriving_message()?)))
        {
            let message = &mut self.found_rounds.messages[trigger];
            (message.is_counted, message.role) = (true, MessageRole::Grant);
            self.add_to_round(trigger, round);
        }
    }

    /// Returns the indices of the node's open rounds that end when the given protocol rule fires.
    fn rounds_ended_by(&self, kind: &RoundKind, node: NodeId, rule: NamedArgs) -> Vec<usize> {
        let (subject, index) = ([rule.round_key(kind)[0], None, None], rule.log_index(kind));
        let fits = |round: &usize| {
            let own = &self.found_rounds.rounds[*round];
            let is_earlier =
                kind.log_args.is_some_and(|log| log.completes_earlier_indices) && own.log_index < index;
            self.round_has_kind(*round, kind)
                && keys_match(own.key, subject)
                && (index.is_none() || own.log_index == index || is_earlier)
        };
        self.nodes[node.index()].open_rounds.iter().copied().filter(fits).collect()
    }

    fn abandon_matching_rounds(
        &mut self,
        kind: &'static RoundKind,
        node: NodeId,
        rule: NamedArgs,
        place: usize,
    ) {
        let subject = rule.round_key(kind);
        // Any node may take over a round whose replies go to a leader, although it has counted none of them.
        if kind.is_all_to_all && !kind.granting_replies.is_empty() {
            let is_earlier = |round: &usize| {
                self.round_has_kind(*round, kind) && self.found_rounds.rounds[*round].key[0] == subject[0]
            };
            for round in self.all_to_all_rounds.iter().copied().filter(is_earlier).collect::<Vec<_>>() {
                self.get_or_add_tally(round, node);
            }
        }
        for round in self.rounds_ended_by(kind, node, rule) {
            // A node may have votes for a later subject than the one that it gives up.
            if !kind.is_all_to_all
                || !kind.granting_replies.is_empty()
                || keys_match(self.found_rounds.rounds[round].key, subject)
            {
                self.abandon(round, node, place);
            }
        }
    }

    pub(super) fn on_role(&mut self, place: usize, node: NodeId, now: RoleState) {
        let (role, epoch, leads) = std::mem::replace(&mut self.nodes[node.index()].role_state, now);
        for round in self.nodes[node.index()].open_rounds.clone() {
            let own = &self.found_rounds.rounds[round];
            let is_over = match own.kind.map_or(RoundEndCondition::CrashOnly, |kind| kind.end_condition) {
                RoundEndCondition::CrashOnly => false,
                RoundEndCondition::EpochChange | RoundEndCondition::EpochOrRoleChange
                    if own.is_all_to_all() =>
                {
                    own.key[0] < Some(now.1)
                }
                // The step that opens a round may also change the role.
                RoundEndCondition::EpochChange | RoundEndCondition::EpochOrRoleChange
                    if own.start_record >= self.event_records.start =>
                {
                    false
                }
                RoundEndCondition::EpochChange => epoch != now.1 || leads && !now.2,
                RoundEndCondition::EpochOrRoleChange => (role, epoch) != (now.0, now.1),
            };
            if is_over {
                self.abandon(round, node, place);
            }
        }
    }

    pub(super) fn on_crash(&mut self, place: usize, node: NodeId) {
        for round in self.nodes[node.index()].open_rounds.clone() {
            self.abandon(round, node, place);
        }
        self.nodes[node.index()].unanswered_requests.clear();
    }

    /// Ends a round without a quorum. The result is `Refused` if a rejection in this round made the requester stop.
    fn abandon(&mut self, round: usize, node: NodeId, place: usize) {
        let trigger = self.arriving_message().map(|trigger| &self.found_rounds.messages[trigger]);
        let is_refused = trigger
            .is_some_and(|message| message.role == MessageRole::Refusal && message.round == Some(round));
        self.end_round(
            round,
            node,
            if is_refused { RoundResult::Refused } else { RoundResult::Abandoned },
            place,
        );
    }

    fn end_round(&mut self, round: usize, node: NodeId, result: RoundResult, place: usize) {
        // A receiver of an all-to-all round keeps its votes after a timeout, and may still act on them.
        let before = self.get_or_add_tally(round, node).map(|tally| tally.result);
        if before == Some(RoundResult::Open)
            || result == RoundResult::Won && before.is_some_and(|before| before != result)
        {
            let open = &mut self.nodes[node.index()].open_rounds;
            if let Some(index) = open.iter().position(|other| *other == round) {
                open.remove(index);
            }
            self.finalize_tally(round, node, result, Some(place));
        }
    }
}
