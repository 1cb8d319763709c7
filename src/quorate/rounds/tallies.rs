//! Updates tallies from the protocol rules in the trace that open rounds, count votes and end rounds.

use super::reader::{RECENT_MAX, Reader, Standing, remember};
use super::vocabulary::{Act, Facts, agree};
use super::{Count, Part, RoundResult, Subject, Tally};
use crate::model::rounds::{Ending, Needs, RoundKind};
use crate::model::{Fact, NodeId, NodeSet, Tone};

impl Tally {
    /// The nodes that have voted for any value.
    pub(super) fn voters(&self) -> NodeSet {
        self.by_value.iter().fold(NodeSet::EMPTY, |all, (_, voters)| all.or(*voters))
    }

    /// Adds a vote, and returns whether it is new.
    fn add(&mut self, voter: NodeId, value: u32) -> bool {
        match self.by_value.iter_mut().find(|(own, _)| *own == value) {
            Some((_, voters)) => voters.insert(voter),
            None => {
                self.by_value.push((value, NodeSet::only(voter)));
                true
            }
        }
    }
}

impl Reader<'_> {
    pub(super) fn on_rule(&mut self, place: usize, node: NodeId, rule: Fact) {
        if self.vocabulary.is_noted(rule) {
            self.reveal_trigger();
        }
        let facts = Facts::of_rule(self.spec, rule);
        for (kind, act) in self.vocabulary.acts(rule).to_vec() {
            match act {
                Act::Opens => {
                    let round = self.open(kind, node, place, facts.subject(kind));
                    (self.out.rounds[round].opening, self.out.rounds[round].index) =
                        (Some(rule), facts.index(kind));
                    if kind.needs == Needs::WritePath && !self.waits_for_replicas(node) {
                        self.drop_tally(round, node);
                    }
                }
                Act::Counts if kind.log.is_some() => self.count_entries(kind, node, facts),
                Act::Counts => {
                    // A heartbeat may carry the vote.
                    if kind.reports.is_none() {
                        self.reveal_trigger();
                    }
                    self.target(kind, node, facts, place)
                        .into_iter()
                        .for_each(|round| self.count_trigger(round, node));
                }
                Act::Wins if kind.log.is_some() => {
                    for round in self.open_rounds(kind, node, facts) {
                        self.end(round, node, RoundResult::Won, place);
                    }
                }
                Act::Wins | Act::Loses => {
                    let Some(round) = self.target(kind, node, facts, place) else { continue };
                    self.count_trigger(round, node);
                    self.end(
                        round,
                        node,
                        if act == Act::Wins { RoundResult::Won } else { RoundResult::Refused },
                        place,
                    );
                }
                Act::GivesUp => self.give_up(kind, node, facts, place),
            }
        }
    }

    /// Starts a round with a single requester, and returns its index.
    pub(super) fn open(
        &mut self,
        kind: &'static RoundKind,
        node: NodeId,
        start: usize,
        subject: Subject,
    ) -> usize {
        let round = self.add_round(Some(kind), start, subject);
        self.out.rounds[round].askers = NodeSet::only(node);
        remember(&mut self.nodes[node.index()].recent, round, RECENT_MAX);
        if let Some(tally) = self.tally(round, node).filter(|_| kind.counts_itself) {
            tally.add(node, 0);
        }
        round
    }

    /// Returns a node's tally in a round, creating it if necessary, or `None` if the round counts no votes.
    fn tally(&mut self, round: usize, node: NodeId) -> Option<&mut Tally> {
        let (own, path) = (&mut self.out.rounds[round], self.nodes[node.index()].path);
        own.kind.filter(|kind| kind.needs != Needs::Nothing)?;
        let place = own.tallies.iter().position(|tally| tally.node == node).unwrap_or_else(|| {
            let (result, count) = (RoundResult::Open, Count::default());
            own.tallies.push(Tally { node, result, end: None, count, by_value: Vec::new(), path });
            self.nodes[node.index()].open.push_back(round);
            own.tallies.len() - 1
        });
        Some(&mut own.tallies[place])
    }

    fn result(&self, round: usize, node: NodeId) -> Option<RoundResult> {
        self.out.rounds[round].tallies.iter().find(|tally| tally.node == node).map(|tally| tally.result)
    }

    fn drop_tally(&mut self, round: usize, node: NodeId) {
        self.out.rounds[round].tallies.clear();
        self.nodes[node.index()].open.retain(|other| *other != round);
    }

    /// Starts a node's tally when it broadcasts its own vote, and counts the vote unless it is nil.
    pub(super) fn add_own_vote(&mut self, round: usize, node: NodeId, value: Option<u32>) {
        if let Some(tally) = self.tally(round, node).filter(|tally| tally.end.is_none()) {
            value.into_iter().for_each(|value| _ = tally.add(node, value));
        }
    }

    /// Returns the index of the round that a fired protocol rule refers to. This is the round of the message that
    /// has just arrived, or else a round whose identifying values, such as the term, match the rule's arguments.
    fn target(&mut self, kind: &'static RoundKind, node: NodeId, rule: Facts, place: usize) -> Option<usize> {
        let (subject, trigger) = (rule.subject(kind), self.trigger());
        let fits =
            |round: &usize| self.is_of(*round, kind) && agree(self.out.rounds[*round].subject, subject);
        let caused_by = trigger.and_then(|trigger| self.out.messages[trigger].round).filter(fits);
        // A node that retries after a timeout or a restart also counts replies to its earlier request, and a twin
        // counts replies to its original.
        let is_current = |round: &usize| {
            kind.is_all_to_all || self.result(*round, node).is_some_and(|own| own != RoundResult::Abandoned)
        };
        let is_declared = |trigger: &usize| {
            self.vocabulary
                .parts(self.out.messages[*trigger].fact)
                .iter()
                .any(|(own, _)| std::ptr::eq(*own, kind))
        };
        let carried = trigger.filter(is_declared).map(|trigger| self.facts(trigger).subject(kind));
        // A node that is only told the outcome has counted nothing.
        if kind.is_all_to_all && !kind.grants.is_empty() && carried.is_none() {
            return None;
        } else if let Some(round) = caused_by.filter(is_current) {
            return Some(round);
        }
        if !kind.is_all_to_all {
            let mut open = self.nodes[node.index()].open.iter().copied().filter(fits);
            return open
                .find(|round| carried.is_none_or(|carried| agree(self.out.rounds[*round].subject, carried)));
        }
        // Votes for another round, and replies that were not sent in this one, decide nothing here.
        if carried.is_some() && self.is_counting(rule, kind) || !kind.grants.is_empty() {
            return None;
        }
        let current = [subject[0].or(Some(self.nodes[node.index()].standing.1)), subject[1], subject[2]];
        let undecided = || {
            let rounds = self.shared.iter().rev().copied().filter(fits);
            rounds.filter(|round| self.result(*round, node) != Some(RoundResult::Won))
        };
        let found = undecided()
            .find(|round| agree(self.out.rounds[*round].subject, current))
            .or_else(|| undecided().next());
        // The node's own vote may still be waiting for a disk write.
        let is_known = current.iter().take(kind.subject.len()).all(Option::is_some);
        found.or_else(|| is_known.then(|| self.shared_round(kind, current, place)))
    }

    fn is_counting(&self, rule: Facts, kind: &RoundKind) -> bool {
        self.spec.rules.get(usize::from(rule.code())).is_some_and(|word| kind.counts.contains(&word.name))
    }

    /// Counts the message that has just arrived as a vote in a round, if it is one.
    fn count_trigger(&mut self, round: usize, node: NodeId) {
        let (Some(kind), Some(trigger)) = (self.out.rounds[round].kind, self.trigger()) else { return };
        let message = self.out.messages[trigger];
        let is_own_kind = self.vocabulary.parts(message.fact).iter().any(|(own, _)| std::ptr::eq(*own, kind));
        let value = if kind.grants.is_empty() {
            let is_nil = self
                .spec
                .messages
                .get(usize::from(message.fact.code))
                .is_some_and(|word| word.tone == Tone::No);
            let mut rules =
                self.trace.records()[self.records.clone()].iter().filter_map(|record| record.rule());
            let counts = |rule: &Fact| self.is_counting(Facts::of_rule(self.spec, *rule), kind);
            let rule = if kind.reports.is_some() { rules.next() } else { rules.find(counts) };
            // A message of another kind is a vote only if a rule counts it. Where the rules report their votes, that must be
            // the first rule of the event, because later ones count the node's own.
            let is_vote = message.round == Some(round) || !is_own_kind && rule.as_ref().is_some_and(counts);
            (is_vote && !is_nil).then(|| self.facts(trigger).value().unwrap_or(0))
        } else {
            // A flaw may make a node count a refusal.
            let mut rules =
                self.trace.records()[self.records.clone()].iter().filter_map(|record| record.rule());
            let is_counted = rules.any(|rule| self.is_counting(Facts::of_rule(self.spec, rule), kind));
            let is_grant = |(own, part): &(&RoundKind, Part)| {
                std::ptr::eq(*own, kind) && (*part == Part::Grant || *part == Part::Refusal && is_counted)
            };
            self.vocabulary.parts(message.fact).iter().any(is_grant).then_some(0)
        };
        let value = value.filter(|_| !self.stays_refused(round, node, message.from));
        let path = self.nodes[node.index()].path;
        let Some(tally) = self.tally(round, node) else { return };
        // A node that takes over a round keeps the replies, even though it had abandoned the round.
        let is_kept = kind.is_all_to_all && !kind.grants.is_empty() && tally.result != RoundResult::Won;
        if let Some(value) = value.filter(|_| tally.end.is_none() || is_kept) {
            tally.path = path;
            if tally.add(message.from, value) {
                let own = &mut self.out.messages[trigger];
                own.is_counted = true;
                own.part = if own.part == Part::Refusal { Part::Grant } else { own.part };
            }
            self.join(trigger, round);
        }
    }

    /// Returns whether a node ignores a vote because the voter rejected it earlier. This is detected by the node's
    /// reported weight not increasing.
    fn stays_refused(&self, round: usize, node: NodeId, voter: NodeId) -> bool {
        let (own, records) = (&self.out.rounds[round], &self.trace.records()[self.records.clone()]);
        let reported =
            records.iter().find_map(|record| Facts::of_rule(self.spec, record.rule()?).get("weight"));
        let known = own
            .tallies
            .iter()
            .find(|tally| tally.node == node)
            .map(|tally| self.run.rule().weight(tally.voters()).0);
        let is_refusal = |id: &usize| {
            let message = &self.out.messages[*id];
            (message.from, message.part) == (voter, Part::Refusal) && message.end.is_some()
        };
        reported.is_some() && reported == known && own.messages.iter().any(is_refusal)
    }

    /// Counts a follower's acknowledgement as a vote in every open replication round up to the acknowledged log index.
    fn count_entries(&mut self, kind: &'static RoundKind, node: NodeId, rule: Facts) {
        let voter = self.cause().peer;
        // A reply without an index acknowledges all entries that the requester had when it sent the request.
        let asked_at = self
            .trigger()
            .and_then(|trigger| Some(self.out.messages[self.out.messages[trigger].request?].sent));
        let is_covered = |round: &usize| {
            let own = &self.out.rounds[*round];
            rule.index(kind)
                .map_or(asked_at.is_some_and(|sent| own.start < sent), |index| own.index <= Some(index))
        };
        let open = self.nodes[node.index()].open.iter().copied().filter(|round| self.is_of(*round, kind));
        let mut last = None;
        for round in open.take_while(is_covered).collect::<Vec<_>>() {
            let path = self.nodes[node.index()].path;
            let Some(tally) = self.tally(round, node) else { continue };
            tally.path = path;
            last = if tally.add(voter, 0) { Some(round) } else { last };
        }
        if let Some((round, trigger)) = last.and_then(|round| Some((round, self.reveal_trigger()?))) {
            let message = &mut self.out.messages[trigger];
            (message.is_counted, message.part) = (true, Part::Grant);
            self.join(trigger, round);
        }
    }

    /// Returns the indices of the node's open rounds that end when the given protocol rule fires.
    fn open_rounds(&self, kind: &RoundKind, node: NodeId, rule: Facts) -> Vec<usize> {
        let (subject, index) = ([rule.subject(kind)[0], None, None], rule.index(kind));
        let fits = |round: &usize| {
            let own = &self.out.rounds[*round];
            let is_earlier = kind.log.is_some_and(|log| log.wins_earlier) && own.index < index;
            self.is_of(*round, kind)
                && agree(own.subject, subject)
                && (index.is_none() || own.index == index || is_earlier)
        };
        self.nodes[node.index()].open.iter().copied().filter(fits).collect()
    }

    fn give_up(&mut self, kind: &'static RoundKind, node: NodeId, rule: Facts, place: usize) {
        let subject = rule.subject(kind);
        // Any node may take over a round whose replies go to a leader, although it has counted none of them.
        if kind.is_all_to_all && !kind.grants.is_empty() {
            let is_earlier =
                |round: &usize| self.is_of(*round, kind) && self.out.rounds[*round].subject[0] == subject[0];
            for round in self.shared.iter().copied().filter(is_earlier).collect::<Vec<_>>() {
                self.tally(round, node);
            }
        }
        for round in self.open_rounds(kind, node, rule) {
            // A node may have votes for a later subject than the one that it gives up.
            if !kind.is_all_to_all
                || !kind.grants.is_empty()
                || agree(self.out.rounds[round].subject, subject)
            {
                self.abandon(round, node, place);
            }
        }
    }

    pub(super) fn on_role(&mut self, place: usize, node: NodeId, now: Standing) {
        let (role, epoch, leads) = std::mem::replace(&mut self.nodes[node.index()].standing, now);
        for round in self.nodes[node.index()].open.clone() {
            let own = &self.out.rounds[round];
            let is_over = match own.kind.map_or(Ending::Crash, |kind| kind.ends_with) {
                Ending::Crash => false,
                Ending::Epoch | Ending::Role if own.is_all_to_all() => own.subject[0] < Some(now.1),
                // The step that opens a round may also change the role.
                Ending::Epoch | Ending::Role if own.start >= self.records.start => false,
                Ending::Epoch => epoch != now.1 || leads && !now.2,
                Ending::Role => (role, epoch) != (now.0, now.1),
            };
            if is_over {
                self.abandon(round, node, place);
            }
        }
    }

    pub(super) fn on_crash(&mut self, place: usize, node: NodeId) {
        for round in self.nodes[node.index()].open.clone() {
            self.abandon(round, node, place);
        }
        self.nodes[node.index()].unanswered.clear();
    }

    /// Ends a round without a quorum. The result is `Refused` if a rejection in this round made the requester stop.
    fn abandon(&mut self, round: usize, node: NodeId, place: usize) {
        let trigger = self.trigger().map(|trigger| &self.out.messages[trigger]);
        let is_refused =
            trigger.is_some_and(|message| message.part == Part::Refusal && message.round == Some(round));
        self.end(round, node, if is_refused { RoundResult::Refused } else { RoundResult::Abandoned }, place);
    }

    fn end(&mut self, round: usize, node: NodeId, result: RoundResult, place: usize) {
        // A receiver of an all-to-all round keeps its votes after a timeout, and may still act on them.
        let before = self.tally(round, node).map(|tally| tally.result);
        if before == Some(RoundResult::Open)
            || result == RoundResult::Won && before.is_some_and(|before| before != result)
        {
            let open = &mut self.nodes[node.index()].open;
            open.iter()
                .position(|other| *other == round)
                .into_iter()
                .for_each(|place| _ = open.remove(place));
            self.settle(round, node, result, Some(place));
        }
    }
}
