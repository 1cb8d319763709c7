//! Explains a lost write in terms of the two rounds whose quorums should have overlapped: the write's replication
//! and the leader election.

use super::account::Account;
use super::parting::Pair;
use super::request::name;
use super::run::{Reading, Run, at_ms, nodes};
use crate::model::{ArgKind, Fact, NodeId, NodeSet, Notice, Time};
use crate::rounds::{Message, Part, Round, RoundResult};
use crate::scenario::{Words, words};
use crate::sim::{FaultSpec, FaultType, Kind};
use crate::verdict::{Request, Tenure};

/// How an acknowledged write was replicated to the other nodes.
struct Copies<'a> {
    /// The node that acknowledges the write, and when it does so.
    source: (NodeId, Time),
    round: Option<&'a Round>,
    /// The nodes that receive the write, with the arrival times.
    arrivals: Vec<(NodeId, Time)>,
}

impl Copies<'_> {
    fn holders(&self, at: Time) -> NodeSet {
        self.arrivals
            .iter()
            .filter(|(_, arrival)| *arrival <= at)
            .map(|(node, _)| *node)
            .chain([self.source.0])
            .collect()
    }
}

impl Reading<'_> {
    fn copies(&self, write: &Request) -> Option<Copies<'_>> {
        let (at, node, _) = write.operation.returned?;
        let is_own = |round: &&Round| {
            round.askers.contains(node) && (write.operation.called..=at).contains(&self.period(round).0)
        };
        let value = write.operation.command.op.value().map(|value| value.to_string());
        let names_it = |round: &&Round| {
            self.title(round).en.split([' ', ',']).any(|word| Some(word) == value.as_deref())
        };
        let own = self.all.rounds.iter().filter(is_own);
        let round = own.clone().rfind(names_it).or(own.clone().rfind(|round| round.index.is_some()));
        let sent =
            round.into_iter().flat_map(|round| self.messages(round)).filter(|one| one.part == Part::Request);
        let refused =
            round.into_iter().flat_map(|round| self.messages(round)).filter(|one| one.part == Part::Refusal);
        let refused = Vec::from_iter(refused.filter_map(|one| Some(self.all.messages[one.request?].sent)));
        let arrived =
            sent.filter(|one| one.loss(self.run.cluster.trace()).is_none() && !refused.contains(&one.sent));
        let arrivals = arrived.filter_map(|one| Some((one.to, self.run.time(one.end?)))).collect();
        Some(Copies { source: (node, at), round, arrivals })
    }

    /// Returns the time at which a node that missed a write next receives entries.
    fn catch_up(&self, copies: &Copies<'_>, node: NodeId) -> Option<Time> {
        let (trace, spec, round) = (self.run.cluster.trace(), self.run.cluster.spec(), copies.round?);
        let carries_entries = |one: &&Message| {
            round
                .kind
                .is_some_and(|kind| kind.requests.contains(&spec.messages[usize::from(one.fact.code)].name))
        };
        let mut later = self
            .all
            .messages
            .iter()
            .filter(|one| one.to == node && one.sent > round.start)
            .filter(carries_entries);
        Some(self.run.time(later.find(|one| one.loss(trace).is_none())?.end?))
    }

    /// Explains that a node crashes while it is still waiting for replicas to confirm a write.
    fn unanswered(&self, write: &Request, node: NodeId) -> Option<Words> {
        let round =
            self.all.rounds.iter().find(|round| {
                round.askers.contains(node) && self.period(round).0 >= write.operation.called
            })?;
        let end = self.run.record(round.tally()?.end?);
        let crash = self.run.stop_of(node, (end.at(), end.at()))?;
        (end.kind == Kind::Crash && round.index.is_some()).then(|| {
            words!(
                "{fault} comes while {node} is still waiting, so it never acknowledges {request}",
                fault = self.run.dated(crash),
                node,
                request = name(write)
            )
        })
    }
}

impl<'a> Run<'a> {
    /// Finds a crash that can erase a node's data between `from`, when the node stored it, and `until`, when the
    /// node becomes leader.
    fn erasure(&self, node: NodeId, from: Time, until: Time) -> Option<&'a FaultSpec> {
        let crashes = self.cluster.faults().iter().filter(|fault| (from..until).contains(&fault.from));
        let own =
            crashes.filter(|fault| matches!(fault.kind, FaultType::Crash { node: own, .. } if own == node));
        own.min_by_key(|fault| {
            !fault.kind.cuts_power_of(node) && matches!(fault.kind, FaultType::Crash { amnesia: false, .. })
        })
    }

    /// Returns the first later leader that never received `write`, or else the first that has crashed since the
    /// write was sent.
    fn successor(&self, write: &Request, copies: &Copies<'_>) -> Option<Tenure> {
        let (leaders, (source, at)) = (&self.summary.leaders, copies.source);
        let own = leaders.iter().rposition(|leader| leader.node == source && leader.from.0 <= at)?;
        let later = leaders.iter().filter(|leader| {
            leader.epoch > leaders[own].epoch || leader.epoch == leaders[own].epoch && leader.from.0 > at
        });
        let lacks_it = |leader: &&Tenure| !copies.holders(leader.from.0).contains(leader.node);
        let has_restarted =
            |leader: &&Tenure| self.erasure(leader.node, write.operation.called, leader.from.0).is_some();
        later.clone().find(lacks_it).or(later.clone().find(has_restarted)).copied()
    }

    /// If the first attempt to replicate `write` does not finish, returns the next leader and whether it has the write.
    fn next_leader(&self, write: &Request) -> Option<(&Tenure, bool)> {
        let (called, servers) = (write.operation.called, self.servers(write));
        let reading = self.read(called, write.timed_out?);
        let is_own = |round: &&Round| {
            round.index.is_some() && !round.askers.and(servers).is_empty() && self.time(round.start) > called
        };
        let round = reading
            .all
            .rounds
            .iter()
            .find(is_own)
            .filter(|round| !round.is_won() && !write.is_undelivered)?;
        let next = self.summary.leaders.iter().find(|leader| leader.from.0 > self.time(round.start))?;
        let arrives = |one: &Message| {
            one.to == next.node && one.end.is_some() && one.loss(self.cluster.trace()).is_none()
        };
        Some((next, round.askers.contains(next.node) || reading.messages(round).any(arrives)))
    }

    /// Explains that the next leader has an unfinished write in its log in only one of the two runs.
    pub(super) fn other_next_leader(&self, write: &Request, original: &Run<'_>) -> Option<Account> {
        let ((now, has_it), (before, had_it)) =
            (self.next_leader(write)?, original.next_leader(original.summary.counterpart(write)?)?);
        let (node, other, request, ms) = (now.node, before.node, name(write), at_ms(now.from.0));
        (has_it != had_it && node != other).then(|| Account::of(match has_it {
true => words!("{node}, which has {request} in its log, takes over at {ms} ms instead of {other}, which lacks it", node, request, ms, other),
false => words!("{node}, which lacks {request}, takes over at {ms} ms instead of {other}, which has it in its log", node, request, ms, other),
}))
    }

    /// Returns the node that becomes leader without having the lost `write`.
    pub(super) fn leader_without(&self, write: &Request) -> Option<NodeId> {
        let reading = self.read(write.operation.called, self.summary.end);
        Some(self.successor(write, &reading.copies(write)?)?.node)
    }

    /// Explains why an acknowledged write is lost.
    pub(super) fn loss(&self, write: &Request) -> Option<Account> {
        let reading = self.read(write.operation.called, self.summary.end);
        let copies = reading.copies(write)?;
        let (successor, (source, at)) = (self.successor(write, &copies)?, copies.source);
        let (node, taken_over) = (successor.node, successor.from.0);
        let holders = copies.holders(taken_over.max(at));
        let acknowledged = match holders.len() {
            1 => words!(
                "{source} acknowledges {write} at {ms} ms, although no other node has it",
                source,
                write = name(write),
                ms = at_ms(at)
            ),
            _ => words!(
                "{source} acknowledges {write} at {ms} ms, and only {holders} get it",
                source,
                write = name(write),
                ms = at_ms(at),
                holders = nodes(holders)
            ),
        };
        let mut account = Account {
            round: copies.round.and_then(|round| reading.shown(round)),
            ..Account::of(acknowledged)
        };
        // If the node stopped waiting for its replicas, quote its reason.
        let given_up =
            copies.round.and_then(Round::tally).filter(|tally| tally.result == RoundResult::Abandoned);
        account = account.then(
            given_up
                .and_then(|tally| self.giving_up(self.cluster.trace().event_of(tally.end?)))
                .map(|rule| self.step(rule)),
        );
        if let Some(crash) =
            self.erasure(node, write.operation.called, taken_over).filter(|_| holders.contains(node))
        {
            let clause = words!(
                "{crash} erases its copy, and {node} takes over at {ms} ms without it",
                crash = self.dated(crash),
                node,
                ms = at_ms(taken_over)
            );
            return Some(account.blaming([crash]).then(Some(clause)));
        }
        let sent = (write.operation.called, at);
        let lost = copies.round.and_then(|round| {
            reading.messages(round).filter(|one| one.to == node).find_map(|one| self.loss_of(one, false))
        });
        let fault = lost
            .and_then(|gap| gap.fault())
            .or_else(|| self.stop_of(node, sent))
            .or_else(|| self.cut_of(source, node, sent));
        let fault = fault.or_else(|| self.stop_of(source, (sent.0, taken_over)));
        let clause = match fault {
            Some(fault) => words!(
                "{fault} keeps it from {node}, which takes over at {ms} ms",
                fault = self.dated(fault),
                node,
                ms = at_ms(taken_over)
            ),
            None => words!("{node} takes over at {ms} ms without it", node, ms = at_ms(taken_over)),
        };
        Some(account.blaming(fault).then(Some(clause)).then(self.electorate(successor, holders)))
    }

    /// Returns the trace index of the protocol rule that explains why a node stops waiting for its replicas in
    /// `event`. This is the last notable rule without a value argument, which excludes the resulting
    /// acknowledgements.
    fn giving_up(&self, event: u32) -> Option<usize> {
        let (trace, spec) = (self.cluster.trace(), self.cluster.spec());
        let is_general = |rule: Fact| {
            spec.rules[usize::from(rule.code)].args.iter().all(|(_, kind)| *kind != ArgKind::Value)
        };
        let mut records = trace.records_until(event.checked_sub(1)?)..trace.records_until(event);
        records.rfind(|index| {
            self.record(*index).rule().is_some_and(is_general) && self.notice(*index) == Notice::Notable
        })
    }

    /// Explains that none of the nodes that elect `leader` has the write.
    fn electorate(&self, leader: Tenure, holders: NodeSet) -> Option<Words> {
        let reading = self.read_around(leader.from.0);
        let count = &reading.ending_in(leader.from.1)?.tally()?.count;
        count.yes.and(holders).is_empty().then(|| {
            words!(
                "it needs {needed} of {total} votes, and gets them from {voters}, where the write is missing",
                needed = count.needed,
                total = count.total,
                voters = nodes(count.yes)
            )
        })
    }

    /// Explains why the node that acknowledges a write remains leader and keeps the write. In the `original` run,
    /// the `blamed` faults let the successor `old` take over without the write.
    fn no_takeover(&self, write: &Request, old: Tenure, blamed: &[FaultSpec], original: &Run<'_>) -> Account {
        let (source, request) = (write.operation.returned.map_or(old.node, |(_, node, _)| node), name(write));
        let (moved, kept) = (self.moved(blamed), self.kept(blamed));
        let is_back =
            self.summary.leaders.iter().any(|own| own.node == source && own.from.0 > write.operation.called);
        if let Some(crash) = moved.or(kept).filter(|_| old.node == source && is_back) {
            let crash = self.dated(crash);
            return Account::of(words!(
                "{request} is on {source}’s disk before {crash}, so {source} restarts with it",
                request,
                source,
                crash
            ));
        }
        if let Some(fault) = moved.filter(|fault| old.node != source && fault.until.is_some()) {
            let clause = words!(
                "{fault} ends before another node takes over, so {source} stays in charge and keeps {request}",
                fault = self.dated(fault),
                source,
                request
            );
            return Account::of(clause).blaming([fault]);
        }
        let stop = self.stop_of(old.node, (old.from.0, old.from.0));
        let why = stop.map(|fault| Account::of(self.state(fault)).blaming([fault]));
        let why = why.or_else(|| Pair::new(self, original, old.from.0).other_results());
        let clause = words!(
            "{node} no longer takes over at {ms} ms, so {request} is not overwritten",
            node = old.node,
            ms = at_ms(old.from.0),
            request
        );
        why.unwrap_or_default().first(1).then(Some(clause))
    }

    /// Explains why a write that is lost in the `original` run is not lost in this run.
    pub(super) fn rescue(&self, lost: &Request, original: &Run<'_>) -> Option<Account> {
        let write = self.summary.counterpart(lost)?;
        let [reading, before] = [self, original].map(|run| run.read(write.operation.called, run.summary.end));
        let source = lost.operation.returned?.1;
        if write.succeeded().is_none() {
            return Some(
                self.request(write)?
                    .then(reading.unanswered(write, source).filter(|_| !write.is_undelivered)),
            );
        }
        let (copies, old_copies) = (reading.copies(write)?, before.copies(lost)?);
        let (old, request) = (original.successor(lost, &old_copies)?, name(write));
        if copies.source.0 != source {
            let clause = words!(
                "{request} is now acknowledged by {node} at {ms} ms",
                request,
                node = copies.source.0,
                ms = at_ms(copies.source.1)
            );
            return Some(self.request(write).unwrap_or_default().first(1).then(Some(clause)));
        }
        let blamed = original.loss(lost).map(|loss| loss.faults).unwrap_or_default();
        let fault = self.changed(original, &blamed);
        let Some(next) = self
            .summary
            .leaders
            .iter()
            .find(|leader| leader.from.0 > write.operation.called && leader.node != source)
        else {
            return Some(self.no_takeover(write, old, &blamed, original));
        };
        let (node, taken_over) = (next.node, at_ms(next.from.0));
        let arrival = copies
            .arrivals
            .iter()
            .find(|(own, _)| *own == node)
            .map(|(_, at)| *at)
            .or_else(|| reading.catch_up(&copies, node))
            .filter(|at| *at <= next.from.0)?;
        let event = words!("{request} reaches {node} at {ms} ms", request, node, ms = at_ms(arrival));
        let account =
            Account { round: copies.round.and_then(|round| reading.shown(round)), ..Account::of(event) };
        Some(match old_copies.holders(old.from.0).contains(node) {
            // This node had the write in the original run too. The difference is that it now becomes leader.
            true => {
                let clause = words!(
                    "{node}, which has {request}, takes over at {ms} ms instead of {other}",
                    node,
                    request,
                    ms = taken_over,
                    other = old.node
                );
                let step = self
                    .other_step(original, write.operation.called)
                    .map(|step| self.account_of(step, original));
                let state = fault.map(|fault| words!("now {state}", state = self.state(fault)));
                Account::default().blaming(fault).then(state).and(step).then(Some(clause))
            }
            false => self.despite(fault, arrival, account).then(Some(words!(
                "{node} therefore has it when it takes over at {ms} ms",
                node,
                ms = taken_over
            ))),
        })
    }
}
