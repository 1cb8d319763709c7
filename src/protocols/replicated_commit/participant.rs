//! The participant role, in which a shard prepares a transaction, votes and waits for the outcome.

use super::office::Want;
use super::{Ended, Inquire, Office, Prepare, Server, Turn, Vote, Why};
use crate::machines::Partition;
use crate::model::{Ballot, Command, Index, NodeId, Op, Protocol};

impl Office {
    pub(super) fn on_prepare(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        ask: &Prepare,
    ) {
        let Prepare { tx, command, .. } = *ask;
        let own = server.partition();
        let fits = own.number(&command) == Some(tx)
            && own.spans(command.op).map(|(_, other)| other) == Some(own.place);
        if !fits {
            turn.because(Why::IgnoredStranger { from });
            return;
        }
        if let Some(commit) = server.shard().outcome(tx) {
            turn.because(Why::EndedBefore { from, tx });
            turn.send(from, Vote { term: server.term(), tx, yes: commit });
        } else if server.is_in_doubt(tx) {
            turn.because(Why::RepeatVote { tx });
            turn.send(from, Vote { term: server.term(), tx, yes: true });
        } else if self.is_on_its_way(server, tx) || self.waits(command.request) {
            turn.because(Why::VoteLater { tx });
        } else {
            self.prepare(server, turn, tx, command);
        }
    }

    /// Prepares a transaction, resolving lock conflicts with wait-die. An older transaction waits for a younger
    /// one, but never the reverse, so there are no deadlocks.
    pub(super) fn prepare(&mut self, server: &mut Server, turn: &mut Turn<'_>, tx: Ballot, command: Command) {
        match self.blocked_by(server, command.op) {
            Some(holder) if tx < holder => {
                turn.because(Why::LockWaits { tx, holder });
                self.wait(Want::Prepare(tx, command));
            }
            Some(holder) => {
                turn.because(Why::LockDies { tx, holder });
                self.abort(server, turn, tx, false);
            }
            None => {
                turn.because(Why::Prepare { tx, value: command.op.value() });
                self.record(server, turn, command);
                if turn.config.flaws.votes_unreplicated {
                    turn.because(Why::VoteUnlogged { tx });
                    server.vote(turn, tx, true);
                }
            }
        }
    }

    pub(super) fn on_ended(&mut self, server: &mut Server, turn: &mut Turn<'_>, from: NodeId, news: &Ended) {
        let Ended { tx, commit, .. } = *news;
        let prepared = server.is_in_doubt(tx) || self.is_on_its_way(server, tx);
        if !prepared || self.ending.contains(&tx) {
            turn.because(Why::KnownAlready { from, tx });
            return;
        }
        turn.because(if commit { Why::LearnCommit { from, tx } } else { Why::LearnAbort { from, tx } });
        self.record(server, turn, Command { op: Op::End { tx, commit, suspects: false }, ..Command::NOOP });
    }

    /// Asks every replica of the coordinator shard about each in-doubt transaction, because that shard's leader may
    /// have failed.
    pub(super) fn on_doubt(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        self.doubting = false;
        let doubts: Vec<Ballot> = server.in_doubt().iter().map(|known| known.id).collect();
        let Some(first) = doubts.first() else {
            turn.because(Why::IgnoredTimer {});
            return;
        };
        server.suspected.extend(&doubts);
        turn.because(Why::InDoubt { tx: *first, open: doubts.len() as u32 });
        for tx in doubts {
            let coordinator = server.partition().coordinator(tx);
            let group = coordinator.map(|place| turn.config.group(place)).unwrap_or_default();
            turn.tell(group, Inquire { term: server.term(), tx });
        }
    }
}

impl Server {
    /// Handles a committed prepare record. From now on, the shard is in doubt regardless of which node leads it.
    pub(super) fn on_prepared(
        &mut self,
        turn: &mut Turn<'_>,
        tx: Ballot,
        command: &Command,
        office: Option<&mut Office>,
    ) {
        self.begun.insert(command.request);
        if !self.is_in_doubt(tx) {
            // The transaction has ended. Its lock was taken when an earlier leader appended the record.
            if let Some(office) = office {
                office.free(tx);
            }
        } else if self.leads() {
            turn.because(Why::VoteYes { tx });
            self.vote(turn, tx, true);
        }
    }

    fn vote(&self, turn: &mut Turn<'_>, tx: Ballot, yes: bool) {
        if let Some(coordinator) = self.partition().coordinator(tx) {
            self.send_to(turn, coordinator, Vote { term: self.term(), tx, yes });
        }
    }

    /// Handles a commit or abort record once it is replicated on a quorum.
    pub(super) fn on_end(&mut self, turn: &mut Turn<'_>, index: Index, tx: Ballot) {
        match self.shard().outcome(tx) {
            Some(false) => {
                self.decide(turn, tx, Command::NOOP);
                if self.leads() && self.begun(index, tx).is_none() {
                    turn.because(Why::VoteNo { tx });
                    self.vote(turn, tx, false);
                }
            }
            Some(true) | None => {
                if let Some(command) = self.begun(index, tx) {
                    self.decide(turn, tx, command);
                }
            }
        }
    }

    /// The command of a transaction, if the log has it before the given index.
    fn begun(&self, index: Index, tx: Ballot) -> Option<Command> {
        let log = self.raft.inspect().log.filter(|_| self.begun.contains(Partition::request(tx)))?;
        let entries = Index(1).through(index.before()).rev().map_while(|index| log.get(index));
        entries.map(|entry| entry.command).find(|command| self.partition().number(command) == Some(tx))
    }
}
