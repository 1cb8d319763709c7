//! The coordinator role. The shard that owns a transaction's first register starts the transaction, waits for the
//! other shard's vote and decides.

use super::office::{Open, Want};
use super::{Ended, Inquire, Office, Prepare, Server, Turn, Why};
use crate::machines::Partition;
use crate::model::{Ballot, Command, Input, NodeId, Op, Outcome};

/// The maximum number of times that a prepare request is resent before the transaction is aborted.
const TRIES_MAX: u8 = 8;

impl Office {
    /// Handles a request for this shard on the shard's leader.
    pub(super) fn take_up(&mut self, server: &mut Server, turn: &mut Turn<'_>, command: Command) {
        let Command { request, op } = command;
        let own = *server.partition();
        let tx = own.number(&command);
        let is_open = self.open.iter().any(|open| open.command.request == request);
        let is_ending = tx.is_some_and(|tx| self.ending.contains(&tx));
        if is_open || is_ending || self.waits(request) {
            turn.because(Why::UnderWay {});
            return;
        }
        if server.raft.machine().has_applied(request) || server.raft.has_logged(request) {
            // A retry: it is answered if the request has been applied, and waits otherwise.
            server.step(turn, Input::Request { id: request, op }, Some(self));
            return;
        }
        if let Some(holder) = self.blocked_by(server, op) {
            turn.because(Why::AskWaits { holder });
            self.wait(Want::Ask(command));
            return;
        }
        match (tx, own.spans(op)) {
            (Some(tx), Some((_, other))) => {
                turn.because(Why::Begin { tx, value: op.value() });
                self.open.push(Open { tx, command, tries: 0 });
                server.send_to(turn, other, Prepare { term: server.term(), tx, command });
            }
            _ => server.step(turn, Input::Request { id: request, op }, Some(self)),
        }
    }

    pub(super) fn on_vote(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        tx: Ballot,
        yes: bool,
    ) {
        let known = server.partition().coordinates(tx);
        let Some(Open { command, .. }) = self.close(tx).filter(|_| known) else {
            match server.shard().outcome(tx) {
                Some(commit) if known && yes => {
                    // A no vote is final, so it did not come before this yes. The transaction was aborted
                    // because the vote was missing.
                    if !commit {
                        server.suspected.push(tx);
                    }
                    server.tell(turn, from, tx, commit);
                }
                Some(_) | None => turn.because(Why::IgnoredVote { from, tx }),
            }
            return;
        };
        if !yes {
            turn.because(Why::DecideAbort { from, tx });
            self.abort(server, turn, tx, false);
            return;
        }
        if turn.config.flaws.decides_unreplicated {
            turn.because(Why::DecideUnlogged { from, tx });
            turn.send(from, Ended { term: server.term(), tx, commit: true });
            server.decide(turn, tx, command);
        } else {
            turn.because(Why::DecideCommit { from, tx });
        }
        let Command { request: id, op } = command;
        server.step(turn, Input::Request { id, op }, Some(self));
    }

    pub(super) fn on_retry(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        self.retrying = false;
        if self.open.is_empty() {
            turn.because(Why::IgnoredTimer {});
        }
        for Open { tx, command, tries } in self.open.clone() {
            if tries >= TRIES_MAX {
                turn.because(Why::GiveUp { tx });
                self.close(tx);
                self.abort(server, turn, tx, true);
                continue;
            }
            let Some((_, other)) = server.partition().spans(command.op) else { continue };
            turn.because(Why::AskAgain { tx });
            // The other shard may have a new leader by now.
            turn.tell(turn.config.group(other), Prepare { term: server.term(), tx, command });
            self.open.iter_mut().filter(|open| open.tx == tx).for_each(|open| open.tries += 1);
        }
    }

    /// Handles an in-doubt shard's inquiry about an outcome. An unknown transaction is aborted, and the reply is
    /// sent once the abort is in the log.
    pub(super) fn on_inquire(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        from: NodeId,
        Inquire { tx, .. }: Inquire,
    ) {
        if !server.partition().coordinates(tx) {
            turn.because(Why::IgnoredStranger { from });
            return;
        }
        if server.answer_known(turn, from, tx) {
            return;
        }
        if self.open.iter().any(|open| open.tx == tx) {
            // A shard in doubt has voted yes.
            self.on_vote(server, turn, from, tx, true);
        } else {
            if !self.askers.contains(&(tx, from)) {
                self.askers.push((tx, from));
            }
            if self.is_on_its_way(server, tx) {
                turn.because(Why::NotYet { from, tx });
            } else {
                turn.because(Why::AbortUnknown { from, tx });
                self.abort(server, turn, tx, true);
            }
        }
    }
}

impl Server {
    pub(super) fn on_request(&mut self, turn: &mut Turn<'_>, command: Command, office: Option<&mut Office>) {
        let Command { request, op } = command;
        let offered = matches!(op, Op::Read { .. } | Op::Write { .. } | Op::Cas { .. } | Op::Pair { .. });
        let Some(key) = op.key().filter(|_| offered) else {
            turn.because(Why::IgnoredRequest {});
            turn.reply(request, Outcome::Refused);
            return;
        };
        let own = *self.partition();
        let owner = own.owner(key);
        if owner != own.place {
            let place = usize::from(owner);
            let head = own.heads.get(place).copied();
            let leader = self.leaders.get(place).copied().flatten().map(|(_, leader)| leader);
            // The leader may be gone. So a client that asks again is sent to other nodes of that shard, which
            // know its successor.
            let to = self.sent_on.name(request, turn.now, turn.config.group(owner), leader.or(head));
            turn.because(Why::OtherShard { to });
            turn.reply(request, Outcome::Redirect(to));
        } else if own.spans(op).is_some() && own.number(&command).is_none() {
            turn.because(Why::NoNumberLeft {});
            turn.reply(request, Outcome::Refused);
        } else if let Some(office) = office {
            office.take_up(self, turn, command);
        } else {
            // Raft redirects the client to the leader.
            self.step(turn, Input::Request { id: request, op }, None);
        }
    }

    /// Announces a commit decision once it is replicated on a quorum.
    pub(super) fn on_committed(&mut self, turn: &mut Turn<'_>, tx: Ballot, command: &Command) {
        if self.shard().outcome(tx) != Some(true) {
            return;
        }
        self.decide(turn, tx, *command);
        if let (true, Some((_, other))) = (self.leads(), self.partition().spans(command.op)) {
            turn.because(Why::TellCommit { tx });
            self.send_to(turn, other, Ended { term: self.term(), tx, commit: true });
        }
    }

    /// Announces an abort to the client and to inquiring nodes once it is replicated on a quorum.
    pub(super) fn on_aborted(&mut self, turn: &mut Turn<'_>, tx: Ballot, office: Option<&mut Office>) {
        self.decide(turn, tx, Command::NOOP);
        if !self.leads() {
            return;
        }
        turn.because(Why::TellAbort { tx });
        turn.reply(Partition::request(tx), Outcome::Refused);
        // A leader elected in this step has no leader state yet and has received no inquiries.
        if let Some(office) = office {
            for (_, to) in office.askers.extract_if(.., |(asked, _)| *asked == tx) {
                turn.send(to, Ended { term: self.term(), tx, commit: false });
            }
        }
    }

    /// Sends the outcome of a transaction that this shard coordinates. Returns `false` if the outcome is unknown.
    pub(super) fn answer_known(&self, turn: &mut Turn<'_>, to: NodeId, tx: Ballot) -> bool {
        let known = self.shard().outcome(tx).filter(|_| self.partition().coordinates(tx));
        if let Some(commit) = known {
            self.tell(turn, to, tx, commit);
        }
        known.is_some()
    }

    fn tell(&self, turn: &mut Turn<'_>, to: NodeId, tx: Ballot, commit: bool) {
        turn.because(Why::AnswerOutcome { to, tx, commit });
        turn.send(to, Ended { term: self.term(), tx, commit });
    }
}
