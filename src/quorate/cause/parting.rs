//! Finds the round or message at which two runs with different results diverge.

use super::account::{Account, weighted};
use super::run::{Reading, Run, at_ms, nodes};
use super::votes::Gap;
use crate::model::{ArgKind, NodeId, NodeSet, Notice, Time};
use crate::rounds::{Message, Part, Round};
use crate::scenario::words;
use crate::sim::{FaultSpec, Kind, Sieve};
use crate::verdict::Tenure;

/// The message rounds of the edited run and of the original run around the same time, used to find where the runs
/// diverge.
pub(super) struct Pair<'a> {
    pub now: Reading<'a>,
    pub before: Reading<'a>,
    /// The time of the difference to explain. Later rounds cannot have caused it.
    until: Time,
}

impl<'a> Pair<'a> {
    pub(super) fn new(edited: &'a Run<'a>, original: &'a Run<'a>, until: Time) -> Self {
        Self { now: edited.read_around(until), before: original.read_around(until), until }
    }

    /// Lets rounds up to `until` count as causes of the difference between the runs. No additional trace records
    /// are read.
    pub(super) const fn extend_to(&mut self, until: Time) {
        self.until = until;
    }

    /// Returns the voting rounds that occur in both runs, as (edited, original) pairs.
    fn rounds(&self) -> impl DoubleEndedIterator<Item = (&Round, &Round)> + Clone {
        let own = self
            .now
            .all
            .rounds
            .iter()
            .filter(|round| round.tally().is_some() && self.now.period(round).0 <= self.until);
        own.filter_map(|round| {
            let other =
                self.before.find(self.now.key(round), false).filter(|other| other.tally().is_some())?;
            self.now
                .find(self.before.key(other), false)
                .filter(|own| own.start == round.start)
                .map(|_| (round, other))
        })
    }

    /// Explains where the runs diverge. `deciding` is the round of the edited run that determines the result. If
    /// its voters reply as in the original run, looks for an earlier difference: a round with a different result, a
    /// different leader, or a message that only one run delivers.
    pub(super) fn parting(&self, deciding: Option<&Round>) -> Option<Account> {
        let deciding =
            deciding.and_then(|round| Some((round, self.before.find(self.now.key(round), false)?)));
        let of_deciding = || {
            deciding.and_then(|(now, before)| {
                self.other_result(now, before).or_else(|| self.other_voters(now, before))
            })
        };
        of_deciding()
            .or_else(|| self.other_results())
            .or_else(|| self.other_request())
            .or_else(|| self.other_leader())
            .or_else(|| self.other_message(false))
            .or_else(|| {
                let mut ended = self.rounds().rev().filter(|(now, _)| self.now.period(now).1 <= self.until);
                ended.find_map(|(now, before)| {
                    self.other_preparation(now).or_else(|| self.other_voters(now, before))
                })
            })
            .or_else(|| self.other_message(true))
            .or_else(|| deciding.and_then(|(now, before)| self.counted(now, before)))
            .or_else(|| {
                let rule = self.now.run.own_rule(self.before.run, self.until)?;
                Some(Account::of(self.now.run.timed_step(rule)))
            })
    }

    /// Explains a round's result by an earlier message that carries a value to one of its voters, but arrives only
    /// in the original run.
    pub(super) fn missed_value(&self, round: &Round) -> Option<Account> {
        let (run, original) = (self.now.run, self.before.run);
        let voters = self.before.find(self.now.key(round), false)?.tally()?.count.yes;
        let earlier =
            self.now.all.messages.iter().filter(|one| one.sent < round.start && one.part == Part::Request);
        earlier.filter(|one| voters.contains(one.to) && run.has_value(one)).find_map(|message| {
            let gap = run
                .loss_of(message, false)
                .filter(|gap| gap.fault().is_some_and(|fault| run.is_relevant(fault)))?;
            self.before
                .twin(&self.now, message)
                .filter(|twin| twin.loss(original.cluster.trace()).is_none())?;
            // While the fault lasts, the later round shows the missing value best.
            let lasts = gap.fault().is_some_and(|fault| fault.lasts_at(self.now.period(round).0));
            let shown = if lasts { Some(round) } else { message.round.map(|own| &self.now.all.rounds[own]) };
            Some(Account {
                round: shown.and_then(|round| self.now.shown(round)),
                ..self.now.stopped(message, gap)
            })
        })
    }

    /// Explains the first round whose result differs between the runs.
    pub(super) fn other_results(&self) -> Option<Account> {
        self.rounds().find_map(|(now, before)| self.other_result(now, before))
    }

    /// Explains the first round after `since` that is faster or slower because different nodes form its quorum.
    pub(super) fn other_quorum(&self, since: Time) -> Option<Account> {
        self.rounds().find_map(|(now, before)| {
            let [own, old] = [self.now.period(now), self.before.period(before)];
            let [ms, earlier] = [own, old].map(|(from, until)| at_ms(until) - at_ms(from));
            (own.0 >= since && before.is_won() && ms != earlier).then_some(())?;
            Some(self.counted(now, before)?.then(Some(words!(
                "this round therefore takes {ms} ms instead of {earlier} ms",
                ms,
                earlier
            ))))
        })
    }

    /// Explains a round that is won in only one of the runs, or that fails in both but reaches different nodes.
    fn other_result(&self, now: &Round, before: &Round) -> Option<Account> {
        match (now.is_won(), before.is_won()) {
            (false, true) => self.now.failure(now),
            (true, false) => {
                let (run, failure) = (self.now.run, self.before.failure(before)?.first(1));
                let success =
                    run.despite(run.moved(&failure.faults), self.now.period(now).1, self.now.success(now)?);
                Some(success.and(Some(failure.of_original())))
            }
            (false, false) => self.other_receiver(now, before),
            (true, true) => None,
        }
    }

    /// Explains that a replication round that fails in both runs reaches an additional node in the edited run,
    /// where the next leader can find its entry.
    fn other_receiver(&self, now: &Round, before: &Round) -> Option<Account> {
        let arrives = |run: &Run<'_>, one: &Message| {
            one.part == Part::Request && one.end.is_some() && one.loss(run.cluster.trace()).is_none()
        };
        let (run, original) = (self.now.run, self.before.run);
        let reached: NodeSet =
            self.before.messages(before).filter(|one| arrives(original, one)).map(|one| one.to).collect();
        let message = self
            .now
            .messages(now)
            .find(|one| run.has_value(one) && arrives(run, one) && !reached.contains(one.to))?;
        let fault = run.changed(original, &[]);
        Some(Account { round: self.now.shown(now), ..self.arrival(message, fault)? })
    }

    /// Explains that a message arrives in the edited run, and why `fault` no longer blocks it.
    fn arrival(&self, message: &Message, fault: Option<&FaultSpec>) -> Option<Account> {
        let (run, at) = (self.now.run, self.now.run.time(message.end?));
        let clause =
            words!("{message} arrives at {ms} ms", message = self.now.message(message), ms = at_ms(at));
        Some(run.despite(fault, at, Account::of(clause)))
    }

    /// Explains the first client request that fails to reach its node in only one of the runs.
    fn other_request(&self) -> Option<Account> {
        let (run, original) = (self.now.run, self.before.run);
        run.summary.requests.iter().take_while(|own| own.operation.called <= self.until).find_map(|own| {
            let old =
                original.summary.counterpart(own).filter(|old| old.is_undelivered != own.is_undelivered)?;
            if own.is_undelivered {
                run.request(own)
            } else {
                original.request(old).map(Account::of_original)
            }
        })
    }

    /// Explains that a different node becomes leader than in the original run, and why.
    pub(super) fn other_leader(&self) -> Option<Account> {
        let (run, original) = (self.now.run, self.before.run);
        let mut leaders = run
            .summary
            .leaders
            .iter()
            .zip(&original.summary.leaders)
            .filter(|_| run.summary.shards.len() == 1);
        let (now, before) = leaders
            .find(|(now, before)| now.node != before.node)
            .filter(|(now, _)| now.from.0 <= self.until)?;
        let clause = words!(
            "{node} takes over at {ms} ms instead of {other}",
            node = now.node,
            ms = at_ms(now.from.0),
            other = before.node
        );
        let is_involved = |fault: &&FaultSpec| {
            [now.node, before.node].iter().any(|node| run.impairment(fault).stops(*node))
        };
        let fault = run.changed(original, &[]).filter(is_involved);
        let account = match fault {
            Some(fault) if fault.lasts_at(before.from.0) => {
                Account::of(words!("{state}, so {clause}", state = run.state(fault), clause)).blaming([fault])
            }
            _ => run.despite(fault, now.from.0, Account::of(clause)),
        };
        let election = self.now.ending_in(now.from.1);
        let account = Account { round: election.and_then(|round| self.now.shown(round)), ..account };
        // If neither node has a fault and the weights are unchanged, a race between timers decides the election.
        let trace = run.cluster.trace();
        let start = &trace.event(election.map_or(now.from.1, |round| trace.event_of(round.start)))[0];
        let is_race =
            fault.is_none() && start.kind == Kind::Timer && run.scenario.weights == original.scenario.weights;
        let (node, ms) = (now.node, at_ms(start.at()));
        let race = is_race.then(|| match run.silent_leader(node, start.at()) {
            Some((leader, heard)) => words!(
                "the leader, {leader}, sends {node} nothing between {heard} ms and its timeout at {ms} ms",
                leader,
                node,
                heard = at_ms(heard),
                ms
            ),
            None => {
                words!("the timeouts are random, and that of {node} now expires first, at {ms} ms", node, ms)
            }
        });
        Some(account.then(race.or_else(|| Some(run.step(run.rule_in(now.from.1)?)))))
    }

    /// Explains why a round proposes a different value than in the original run, by describing the earlier votes
    /// that determined the value.
    fn other_preparation(&self, round: &Round) -> Option<Account> {
        let old = self.before.find(self.now.key(round), false)?;
        let now = self
            .now
            .ending_in(self.now.run.cluster.trace().event_of(round.start))
            .filter(|_| self.now.title(round) != self.before.title(old))?;
        let account = self.other_voters(now, self.before.find(self.now.key(now), false)?)?;
        Some(account.concluding(Some(words!(
            "their replies lead to “{title}” instead of “{old}”",
            title = self.now.title(round),
            old = self.before.title(old)
        ))))
    }

    /// Explains why a round counts different voters in the two runs. Either a fault excludes a voter, or the
    /// weights differ.
    fn other_voters(&self, now: &Round, before: &Round) -> Option<Account> {
        let (tally, old) = (now.tally()?, before.tally()?);
        let kept_out = |reading: &Reading<'a>, round: &Round, counted: NodeSet| {
            let mut gaps = reading.gaps(round);
            gaps.retain(|(node, gap)| {
                counted.contains(*node) && (gap.fault().is_some() || matches!(gap, Gap::Dropped(_)))
            });
            let (obstacles, account) = reading.obstacles(round, &gaps)?;
            let voters = nodes(gaps.iter().map(|(node, _)| *node).collect());
            Some(account.then(Some(words!(
                "{obstacles}, so {name} goes without {voters}",
                obstacles,
                name = reading.name(round),
                voters
            ))))
        };
        if tally.count.yes == old.count.yes || tally.node != old.node {
            return None;
        }
        kept_out(&self.now, now, old.count.yes).or_else(|| {
            match kept_out(&self.before, before, tally.count.yes) {
                Some(old) => Some(self.counted(now, before).unwrap_or_default().and(Some(old.of_original()))),
                None => self.counted(now, before).filter(|_| tally.count.weights != old.count.weights),
            }
        })
    }

    /// Explains that a round is won with votes from different nodes than in the original run.
    fn counted(&self, now: &Round, before: &Round) -> Option<Account> {
        let (tally, old) = (now.tally()?, before.tally()?);
        let clause = words!(
            "{name} needs {needed} of {total} votes, and {node} gets them from {voters} instead of {others}",
            name = self.now.name(now),
            needed = tally.count.needed,
            total = tally.count.total,
            node = tally.node,
            voters = weighted(&tally.count),
            others = nodes(old.count.yes)
        );
        // If a voter's reply differs from its reply in the original run, the runs diverged earlier.
        let grant = |reading: &Reading<'_>, round: &Round, voter: NodeId| {
            reading
                .messages(round)
                .find(|one| one.from == voter && one.part == Part::Grant)
                .map(|one| one.fact)
        };
        let differs = |voter: NodeId| {
            grant(&self.now, now, voter)
                .zip(grant(&self.before, before, voter))
                .is_some_and(|(own, old)| own != old)
        };
        (now.is_won() && tally.count.yes != old.count.yes && !old.count.yes.iter().any(differs))
            .then(|| Account { round: self.now.shown(now), ..Account::of(clause) })
    }

    /// Explains the first message that is blocked in only one of the runs. `is_spare` selects either the messages
    /// whose round is won without them, or all other messages.
    fn other_message(&self, is_spare: bool) -> Option<Account> {
        let first = |own: &Reading<'a>, other: &Reading<'a>| {
            let is_won =
                |message: &Message| message.round.is_some_and(|round| own.all.rounds[round].is_won());
            let mut sent =
                own.all.messages.iter().filter(|message| {
                    is_won(message) == is_spare && own.run.time(message.sent) <= self.until
                });
            sent.find_map(|message| {
                let gap = own
                    .run
                    .loss_of(message, false)
                    .filter(|gap| gap.fault().is_none_or(|fault| own.run.is_relevant(fault)))?;
                let twin = other.twin(own, message).filter(|twin| {
                    twin.end.is_some_and(|end| other.run.time(end) <= self.until)
                        && twin.loss(other.run.cluster.trace()).is_none()
                })?;
                // A message that its receiver ignores decides nothing.
                let (trace, arrival) = (other.run.cluster.trace(), twin.end?);
                let has_effect = trace
                    .event(trace.event_of(arrival))
                    .iter()
                    .any(|record| !matches!(record.kind, Kind::Arrive | Kind::Because));
                other
                    .run
                    .rule_beside(arrival)
                    .filter(|rule| has_effect || other.run.notice(*rule) > Notice::Routine)?;
                let round = message.round.and_then(|round| own.shown(&own.all.rounds[round]));
                Some((own.run.time(message.sent), Account { round, ..own.stopped(message, gap) }, *twin))
            })
        };
        let (run, original) = (self.now.run, self.before.run);
        match (first(&self.now, &self.before), first(&self.before, &self.now)) {
            (Some((at, account, twin)), other) if other.as_ref().is_none_or(|(other, ..)| at <= *other) => {
                let effect =
                    original.rule_beside(twin.end?).filter(|rule| original.notice(*rule) > Notice::Routine);
                Some(account.and(effect.map(|rule| Account::of(original.step(rule)).of_original())))
            }
            (_, other) => {
                let (_, account, twin) = other?;
                Some(self.arrival(&twin, run.moved(&account.faults))?.and(Some(account.of_original())))
            }
        }
    }

    /// Explains that a message that `event` sends or receives arrives at a different time in the other run, because
    /// a node is stopped or slow.
    pub(super) fn other_arrival(&self, event: u32, is_of_original: bool) -> Option<Account> {
        let (own, other) = if is_of_original { (&self.before, &self.now) } else { (&self.now, &self.before) };
        let trace = own.run.cluster.trace();
        let is_involved = |message: &&Message| {
            trace.event_of(message.sent) == event || own.run.trigger(event) == Some(message.sent)
        };
        let message = own.all.messages.iter().rfind(is_involved)?;
        let twin = other.twin(own, message)?;
        let (now, before) = if is_of_original { (twin, message) } else { (message, twin) };
        let (run, times) = (self.now.run, [self.now.run.time(now.end?), self.before.run.time(before.end?)]);
        let period = (Time(0), times[0].max(times[1]));
        let is_new = |fault: &&_| !self.before.run.cluster.faults().contains(fault) && run.is_relevant(fault);
        let fault = [now.from, now.to].into_iter().filter_map(|node| run.stop_of(node, period)).find(is_new);
        let fault =
            fault.or(run.delay_of(now.from, now.to, run.time(now.sent))).filter(|_| times[0] != times[1])?;
        let (message, ms, before) = (self.now.message(now), at_ms(times[0]), at_ms(times[1]));
        let arrival =
            Account::of(words!("{message} arrives at {ms} ms instead of {before} ms", message, ms, before));
        let step = run.rule_beside(now.end?).map(|rule| run.step(rule));
        Some(match run.effect_of(fault).filter(|_| times[0] > times[1]) {
            Some(effect) => {
                let rule = run
                    .own_rule(self.before.run, times[0])
                    .or_else(|| run.own_step(self.before.run, times[0]));
                effect.first(1).and(Some(rule.map_or(arrival, |rule| Account::of(run.timed_step(rule)))))
            }
            None => run.despite(Some(fault), times[0], arrival).then(step),
        })
    }
}

impl Reading<'_> {
    /// Finds the counterpart of a message from another run. It has the same sender, receiver and kind, and the same
    /// send time or sequence number.
    fn twin(&self, other: &Reading<'_>, message: &Message) -> Option<&Message> {
        let name = |run: &Run<'_>, one: &Message| {
            run.cluster.trace().message(run.record(one.sent), run.cluster.spec())
        };
        let (wanted, at) = (name(other.run, message)?, other.run.time(message.sent));
        let alike =
            self.all.messages.iter().filter(|one| {
                (one.from, one.to, one.fact.code) == (message.from, message.to, message.fact.code)
            });
        alike
            .clone()
            .find(|one| self.run.time(one.sent) == at)
            .or_else(|| alike.clone().find(|one| name(self.run, one) == Some(wanted)))
    }

    /// Returns a noun phrase for a message, with its label, sender and receiver.
    pub(super) fn message(&self, message: &Message) -> crate::scenario::Words {
        let (label, Message { from, to, .. }) = (self.text(&|texts| texts.label(message)), *message);
        match message.part {
            Part::Request => words!("the message “{label}” from {from} to {to}", label, from, to),
            Part::Grant | Part::Refusal | Part::Copy => {
                words!("the reply “{label}” from {from} to {to}", label, from, to)
            }
        }
    }

    /// Explains why a message is not delivered.
    pub(super) fn stopped(&self, message: &Message, gap: Gap<'_>) -> Account {
        let (what, ms) = (self.message(message), at_ms(self.run.time(message.sent)));
        let clause = match gap.fault() {
            Some(fault) => words!(
                "{fault} stops {what}, which is sent at {ms} ms",
                fault = self.run.dated(fault),
                what,
                ms
            ),
            None if matches!(gap, Gap::Dropped(_)) => {
                words!("{what}, which is sent at {ms} ms, is dropped manually", what, ms)
            }
            None => words!("the network loses {what}, which is sent at {ms} ms", what, ms),
        };
        Account::of(clause).blaming(gap.fault())
    }
}

impl Run<'_> {
    fn has_value(&self, message: &Message) -> bool {
        let word = &self.cluster.spec().messages[usize::from(message.fact.code)];
        word.args.iter().any(|(_, kind)| *kind == ArgKind::Value)
    }

    /// Returns the leader at time `at` and the time when `node` last received a message from it, provided that no
    /// message between them has been lost since.
    pub(super) fn silent_leader(&self, node: NodeId, at: Time) -> Option<(NodeId, Time)> {
        let shard = self.summary.shards.iter().find(|shard| shard.contains(node))?;
        let leads = |leader: &&Tenure| {
            shard.contains(leader.node)
                && leader.node != node
                && leader.from.0 < at
                && leader.until.is_none_or(|(until, _)| until >= at)
        };
        let (leader, trace) = (self.summary.leaders.iter().rfind(leads)?.node, self.cluster.trace());
        let ends = Sieve::of(&[Kind::Arrive, Kind::Vanish]).at(node);
        let last =
            self.record(trace.last(0..trace.after(at), &ends, &mut |_, record| record.peer == leader)?);
        let period = (last.at(), at);
        let is_up = self
            .stop_of(leader, period)
            .or(self.stop_of(node, period))
            .or(self.cut_of(leader, node, period))
            .or(self.delay_of(leader, node, last.at()))
            .is_none();
        (last.kind == Kind::Arrive && is_up).then_some((leader, last.at()))
    }
}
