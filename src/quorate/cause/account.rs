//! Describes a voting round in words: what happened to the missing votes, and how the requester reacted.

use super::bar::Shown;
use super::run::{Reading, Run, at_ms, during, ends_before, joined, nodes};
use super::votes::Gap;
use crate::explain::{impairment, ms};
use crate::model::rounds::Needs;
use crate::model::{NodeId, NodeSet, Notice, Span, Time};
use crate::rounds::{Count, Round, RoundResult, Tally};
use crate::scenario::{Words, words};
use crate::sim::{FaultSpec, FaultType, Kind};

/// The maximum number of reasons for missing votes that one sentence lists.
const OBSTACLES_MAX: usize = 3;
/// The number of sentences that an explanation keeps when another sentence is added, so that it fits in a caption.
pub(super) const LEAD_SENTENCES: usize = 2;
/// The number of round trips after which a silent voter is no longer expected to reply.
const OVERDUE_ROUND_TRIPS: u64 = 3;

/// A partly built explanation of why something happened in a run: its sentences, the blamed faults and the deciding
/// voting round.
#[derive(Default)]
pub(super) struct Account {
    /// The sentences of the explanation, without initial capitals or full stops.
    pub clauses: Vec<Words>,
    /// The sentence that says why a round fails during an outage.
    pub failure: Option<Words>,
    /// The faults that the explanation blames for the deciding event.
    pub faults: Vec<FaultSpec>,
    pub round: Option<Shown>,
    /// The node whose timeout the explanation mentions.
    pub timed_out: Option<NodeId>,
    /// The index of the first sentence that describes the run before the user's edit, if there is such a sentence.
    pub original_from: Option<usize>,
}

impl Account {
    pub(super) fn of(clause: Words) -> Self {
        Self { clauses: vec![clause], ..Self::default() }
    }

    pub(super) fn blaming<'a>(mut self, faults: impl IntoIterator<Item = &'a FaultSpec>) -> Self {
        self.faults.extend(faults.into_iter().cloned());
        self
    }

    /// Appends a sentence, unless it is there already.
    pub(super) fn then(mut self, clause: Option<Words>) -> Self {
        let is_new = |new: &Words| {
            !self.clauses.iter().any(|known| known.en.contains(&new.en) || new.en.contains(&known.en))
        };
        let clause = clause.filter(is_new);
        self.clauses.extend(clause);
        self
    }

    /// Appends the sentences of `other`, and adopts its deciding round and blamed faults if `self` has neither.
    pub(super) fn and(mut self, other: Option<Self>) -> Self {
        let Some(other) = other else { return self };
        if self.round.is_none() && self.faults.is_empty() {
            (self.round, self.faults) = (other.round, other.faults);
        }
        self.timed_out = self.timed_out.or(other.timed_out);
        self.original_from =
            self.original_from.or(other.original_from.map(|index| self.clauses.len() + index));
        other.clauses.into_iter().map(Some).fold(self, Self::then)
    }

    /// Prepends the sentences of `other`. The deciding round and blamed faults still come from `self`, unless it
    /// has no sentences.
    pub(super) fn after(self, other: Self) -> Self {
        match self.clauses.is_empty() {
            true => other,
            false => Self { clauses: other.clauses, ..Self::default() }.and(Some(self)),
        }
    }

    /// Inserts a sentence on what a node concludes in the edited run, before the sentences about the original run.
    pub(super) fn concluding(mut self, clause: Option<Words>) -> Self {
        let before = self.clauses.split_off(self.own_clauses().len());
        let mut all = self.then(clause);
        all.original_from = all.original_from.map(|_| all.clauses.len());
        before.into_iter().map(Some).fold(all, Self::then)
    }

    /// Returns whether the explanation blames `fault` or mentions its time range.
    pub(super) fn names(&self, fault: &FaultSpec) -> bool {
        self.faults.contains(fault) || self.quotes(&during(Words::default(), fault))
    }

    pub(super) fn quotes(&self, words: &Words) -> bool {
        self.clauses.iter().any(|clause| clause.en.contains(&words.en))
    }

    /// Returns whether a sentence about the edited run mentions the time `at`.
    pub(super) fn tells(&self, at: Time) -> bool {
        let time = format!(" {} ms", at_ms(at));
        self.own_clauses().iter().any(|clause| clause.en.contains(&time))
    }

    pub(super) fn own_clauses(&self) -> &[Words] {
        &self.clauses[..self.original_from.unwrap_or(usize::MAX).min(self.clauses.len())]
    }

    /// Keeps only the first `count` sentences.
    pub(super) fn first(mut self, count: usize) -> Self {
        self.clauses.truncate(count);
        self
    }

    /// Removes the sentences about the original run, unless no other sentence would remain.
    pub(super) fn without_original(mut self) -> Self {
        let count = self.original_from.take_if(|index| *index > 0).unwrap_or(usize::MAX);
        self.first(count)
    }

    /// Prefixes each sentence to say that it describes the original run.
    pub(super) fn of_original(mut self) -> Self {
        for (index, clause) in self.clauses.iter_mut().enumerate() {
            *clause = match index {
                0 => words!("in the original run, {clause}", clause = std::mem::take(clause)),
                _ => words!("in that run, {clause}", clause = std::mem::take(clause)),
            };
            self.original_from = Some(0);
        }
        self
    }
}

/// Lists the voters counted in a round, with their total votes if that differs from the number of voters.
pub(super) fn weighted(count: &Count) -> Words {
    match count.votes as usize == count.yes.len() {
        true => nodes(count.yes),
        false => words!("{nodes} ({votes} votes)", nodes = nodes(count.yes), votes = count.votes),
    }
}

impl Run<'_> {
    /// Extends the explanation of an event at time `at` to say why `fault` no longer prevents it, for example
    /// because the fault now ends earlier.
    pub(super) fn despite(&self, fault: Option<&FaultSpec>, at: Time, mut account: Account) -> Account {
        let (Some(fault), Some(clause)) = (fault, account.clauses.first_mut()) else { return account };
        let (event, dated, old) = (std::mem::take(clause), self.dated(fault), self.original_fault(fault));
        *clause = if at <= fault.from {
            words!("{event}, before {fault}", event, fault = dated)
        } else if !fault.lasts_at(at) && old.is_some_and(|old| ends_before(fault, old)) {
            words!("{fault} ends early enough: {event}", event, fault = dated)
        } else if old.is_some_and(|old| old.from < fault.from) {
            words!("{fault} begins late enough: {event}", event, fault = dated)
        } else {
            event
        };
        account
    }

    /// Describes what prevents the votes of `voters` from arriving. Returns `None` if the votes are merely late or
    /// pending, or if the responsible fault is irrelevant.
    pub(super) fn obstacle(&self, gap: Gap<'_>, voters: NodeSet, votes: u32) -> Option<Words> {
        if gap.fault().is_some_and(|fault| !self.is_relevant(fault)) {
            return None;
        }
        let who = match votes {
            _ if votes as usize == voters.len() => nodes(voters),
            1 => words!("{nodes} (1 vote)", nodes = nodes(voters)),
            _ => words!("{nodes} ({votes} votes)", nodes = nodes(voters), votes),
        };
        let message = |is_reply: bool| match is_reply {
            true => words!("the reply from {who}", who = who.clone()),
            false => words!("the request to {who}", who = who.clone()),
        };
        Some(match gap {
            Gap::Stopped(fault) => {
                let (id, name) = (voters.iter().next()?.to_string(), who.clone());
                let state =
                    |lang| impairment(self.impairment(fault).kind, lang).replacen(&id, name.get(lang), 1);
                during(Words::each(state), fault)
            }
            Gap::Blocked(fault, is_reply) => {
                words!("{fault} stops {message}", fault = self.dated(fault), message = message(is_reply))
            }
            Gap::Severed(fault) => {
                words!("{fault} stops messages to and from {who}", fault = self.dated(fault), who)
            }
            Gap::Dropped(is_reply) => words!("{message} is dropped manually", message = message(is_reply)),
            Gap::Lost(is_reply) => words!("the network loses {message}", message = message(is_reply)),
            Gap::OtherValue(_) => words!("the vote of {who} is for something else", who),
            Gap::Refused(_) if voters.len() == 1 => words!("{who} says no", who),
            Gap::Refused(_) => words!("{who} say no", who),
            Gap::Late(.., Some(fault)) => {
                let is_reply =
                    !matches!(fault.kind, FaultType::Slow { from, .. } if from.and(voters).is_empty());
                words!("{fault} holds back {message}", fault = self.dated(fault), message = message(is_reply))
            }
            Gap::Silent => words!("no vote comes from {who}", who),
            Gap::Late(.., None) | Gap::Pending => return None,
        })
    }
}

impl Reading<'_> {
    /// Returns the title and start time of a round, for use within a sentence.
    pub(super) fn name(&self, round: &Round) -> Words {
        words!("“{title}” at {ms} ms", title = self.title(round), ms = at_ms(self.run.time(round.start)))
    }

    /// Describes in one clause why some votes are missing, grouping voters that have the same obstacle. Also
    /// returns an explanation that blames the faults named in the clause.
    pub(super) fn obstacles(&self, round: &Round, gaps: &[(NodeId, Gap<'_>)]) -> Option<(Words, Account)> {
        let mut groups: Vec<(Gap<'_>, NodeSet)> = Vec::new();
        for (node, gap) in gaps {
            let gap = match *gap {
                Gap::Refused(_) => Gap::Refused(None),
                Gap::OtherValue(_) => Gap::OtherValue(None),
                Gap::Late(.., fault) => Gap::Late(Span(0), true, fault),
                // A voter behind a partition may not even have got the proposal.
                Gap::Blocked(fault @ FaultSpec { kind: FaultType::Partition { .. }, .. }, _)
                    if round.has_broadcast_votes() =>
                {
                    Gap::Severed(fault)
                }
                Gap::Blocked(fault, _) if round.has_broadcast_votes() => Gap::Blocked(fault, true),
                Gap::Blocked(fault, is_reply)
                    if gaps.iter().any(|(_, other)| *other == Gap::Blocked(fault, !is_reply)) =>
                {
                    Gap::Severed(fault)
                }
                Gap::Stopped(_)
                | Gap::Blocked(..)
                | Gap::Severed(_)
                | Gap::Dropped(_)
                | Gap::Lost(_)
                | Gap::Silent
                | Gap::Pending => *gap,
            };
            match groups.iter_mut().find(|(known, _)| *known == gap) {
                Some((_, voters)) => _ = voters.insert(*node),
                None => groups.push((gap, NodeSet::only(*node))),
            }
        }
        let weight = |node| round.tally().map_or(1, |tally| tally.count.weight_of(node));
        let told = groups.iter().filter_map(|(gap, voters)| {
            Some((self.run.obstacle(*gap, *voters, voters.iter().map(weight).sum())?, gap.fault(), *voters))
        });
        let mut told: Vec<_> = told.collect();
        let others = told.split_off(told.len().min(OBSTACLES_MAX));
        let others = others.iter().fold(NodeSet::EMPTY, |all, (.., voters)| all.or(*voters));
        let account = Account { round: self.shown(round), ..Account::default() }
            .blaming(told.iter().filter_map(|one| one.1));
        let mut clauses: Vec<Words> = told.into_iter().map(|(clause, ..)| clause).collect();
        clauses.extend(
            self.run.obstacle(Gap::Silent, others, others.len() as u32).filter(|_| !others.is_empty()),
        );
        (!clauses.is_empty()).then(|| (joined(&clauses), account))
    }

    /// Describes what the node that started a voting round does when the round ends, using the protocol rule that
    /// it applies.
    pub(super) fn conclusion(&self, round: &Round) -> Option<Words> {
        let end = round.tally()?.end.filter(|end| self.run.record(*end).kind != Kind::Crash)?;
        let rule = Some(end).filter(|end| {
            self.run.record(*end).kind == Kind::Because && self.run.notice(*end) > Notice::Routine
        });
        Some(self.run.step(rule.or_else(|| self.run.rule_beside(end))?))
    }

    /// Explains why a round lacks the votes that it needs. Returns `None` if the round is won, or only needs a
    /// little more time.
    pub(super) fn failure(&self, round: &Round) -> Option<Account> {
        let tally = round.tally().filter(|tally| tally.result != RoundResult::Won)?;
        let (gaps, count) = (self.gaps(round), &tally.count);
        if round.is_all_to_all() && !round.has_broadcast_votes() && count.yes.is_empty() {
            // The replies went to another leader, and this node has only taken over.
            return None;
        }
        let stop = self.run.stop_of(tally.node, self.period(round));
        // Replies that are lost because the requester is down do not count as a separate obstacle.
        let is_of_voter =
            |(_, gap): &&(NodeId, Gap<'_>)| gap.is_final() && (stop.is_none() || gap.fault() != stop);
        let of_voters = Vec::from_iter(gaps.iter().filter(is_of_voter).copied());
        let rules_out =
            |gaps: &[_]| count.total.saturating_sub(Self::ruled_out(round, gaps).1) < count.needed;
        let is_hopeless = rules_out(&of_voters);
        let (period, is_refused) = (self.period(round), tally.result == RoundResult::Refused);
        // A voter that has been silent for several round trips is not about to reply.
        let is_overdue = tally.end.is_some()
            || (period.1 - period.0).0 > OVERDUE_ROUND_TRIPS * self.run.cluster.plan().round_trip().0;
        let absent = Vec::from_iter(
            gaps.iter().filter(|(_, gap)| gap.is_final() || is_overdue && *gap == Gap::Silent).copied(),
        );
        let is_short =
            count.total.saturating_sub(absent.iter().map(|(node, _)| count.weight_of(*node)).sum())
                < count.needed;
        let conclusion =
            || Some(Account { round: self.shown(round), ..Account::of(self.conclusion(round)?) });
        if round.kind?.needs == Needs::Component && is_refused {
            conclusion()
        } else if is_hopeless {
            // Mention both faults and rejections only if neither alone makes the round fail.
            let (refusals, others): (Vec<_>, Vec<_>) =
                of_voters.iter().partition(|(_, gap)| matches!(gap, Gap::Refused(_) | Gap::OtherValue(_)));
            self.shortfall(
                round,
                tally,
                [&others, &refusals].into_iter().find(|gaps| rules_out(gaps)).unwrap_or(&of_voters),
            )
        } else if let Some(stop) = stop {
            self.interruption(round, tally, stop)
        } else {
            let shortfall = || self.shortfall(round, tally, &absent).filter(|_| is_short || is_refused);
            self.lateness(round, tally, &gaps)
                .or_else(shortfall)
                .or_else(|| conclusion().filter(|_| is_refused))
        }
    }

    /// Explains which votes are missing, and quotes a voter's rejection or, failing that, the requester's reaction.
    fn shortfall(&self, round: &Round, tally: &Tally, gaps: &[(NodeId, Gap<'_>)]) -> Option<Account> {
        let (obstacles, account) = self.obstacles(round, gaps)?;
        let (node, votes, needed, name) =
            (tally.node, tally.count.votes, tally.count.needed, self.name(round));
        let clause = match round.kind?.needs {
            Needs::WritePath => words!(
                "{obstacles}, so {node} keeps waiting for confirmation of {name} (it has {votes}, and needs {needed})",
                obstacles,
                node,
                votes,
                needed,
                name
            ),
            Needs::Nothing | Needs::Quorum(_) | Needs::Owners(_) | Needs::Everyone | Needs::Component => {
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
        let refusal = gaps.iter().find_map(|(_, gap)| {
            if let Gap::Refused(rule) | Gap::OtherValue(rule) = gap { *rule } else { None }
        });
        // A requester without a quorum only retries or backs off, so its reaction explains nothing.
        let reaction = || self.conclusion(round).filter(|_| tally.count.weights.is_none());
        Some(account.then(Some(clause)).then(refusal.map(|rule| self.run.step(rule)).or_else(reaction)))
    }

    /// Explains that the requester crashes or pauses before it has collected enough votes.
    fn interruption(&self, round: &Round, tally: &Tally, stop: &FaultSpec) -> Option<Account> {
        let (node, ms) = (tally.node, at_ms(stop.from));
        let clause = match stop.kind.is_pause() {
            _ if !self.run.is_relevant(stop) => return None,
            true => words!(
                "{state} while it waits for the replies to {name}",
                state = self.run.state(stop),
                name = self.name(round)
            ),
            false => words!(
                "{node} goes down at {ms} ms, when it has {votes} of the {needed} replies that it needs for “{title}”",
                node,
                ms,
                votes = tally.count.votes,
                needed = tally.count.needed,
                title = self.title(round)
            ),
        };
        Some(Account { round: self.shown(round), ..Account::of(clause).blaming([stop]) })
    }

    /// Explains that the votes that would complete the round arrive too late. States how long they take and how
    /// long the requester waits.
    fn lateness(&self, round: &Round, tally: &Tally, gaps: &[(NodeId, Gap<'_>)]) -> Option<Account> {
        let late = gaps.iter().filter_map(|(node, gap)| {
            if let Gap::Late(takes, is_reply, fault) = gap {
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
        let ((from, until), node, name) = (self.period(round), tally.node, self.name(round));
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
            words!("because of {fault}, {clause}", fault = self.run.dated(fault), clause)
        });
        // The requester waits for the slow votes only because other votes are missing.
        let others = Vec::from_iter(gaps.iter().filter(|(_, gap)| gap.is_final()).copied());
        let (others, blamed) = self.obstacles(round, &others).unzip();
        let account = Account { round: self.shown(round), ..blamed.unwrap_or_default() };
        Some(account.blaming(fault).then(Some(clause)).then(others))
    }

    /// Explains that a round is won even though some votes are blocked. Returns `None` if no vote is blocked.
    pub(super) fn margin(&self, round: &Round, gaps: &[(NodeId, Gap<'_>)]) -> Option<Account> {
        let (count, name) = (&round.tally()?.count, self.name(round));
        let is_obstacle = |gap: &Gap<'_>| {
            gap.fault().is_some_and(|fault| fault.from <= self.period(round).1)
                || matches!(gap, Gap::Dropped(_))
        };
        let gaps = Vec::from_iter(gaps.iter().filter(|(_, gap)| is_obstacle(gap)).copied());
        let (obstacles, account) = self.obstacles(round, &gaps)?;
        let left =
            count.total - gaps.iter().map(|(node, _)| count.weight_of(*node)).sum::<u32>().min(count.total);
        let clause = words!(
            "{obstacles}, but {name} does not need that: {left} of {total} votes remain, and it needs {needed}",
            obstacles,
            name,
            left,
            total = count.total,
            needed = count.needed
        );
        (left >= count.needed).then(|| account.then(Some(clause)))
    }

    /// Explains whose votes win the round.
    pub(super) fn success(&self, round: &Round) -> Option<Account> {
        let Tally { node, count, end, .. } =
            round.tally().filter(|tally| tally.result == RoundResult::Won)?;
        let clause = words!(
            "“{title}” needs {needed} of {total} votes, and {node} has them at {ms} ms",
            node = *node,
            title = self.title(round),
            ms = at_ms(self.run.time((*end)?)),
            total = count.total,
            needed = count.needed
        );
        // Votes relayed by other nodes are not recorded in the round.
        let are_known = count.yes.iter().map(|node| count.weight_of(node)).sum::<u32>() >= count.needed;
        let clause = if are_known {
            words!("{clause}, from {voters}", clause, voters = weighted(count))
        } else {
            clause
        };
        (!count.yes.is_empty()).then(|| Account { round: self.shown(round), ..Account::of(clause) })
    }
}
