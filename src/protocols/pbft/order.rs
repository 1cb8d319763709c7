//! The normal case: pre-prepare, prepare, commit, and execution (§4.2).

use super::messages::{PrePrepare, Request, Signed};
use super::store::Write;
use super::{COMMIT, PREPARE, Pbft, Timer, Turn, Why};
use crate::byzantine::{Heard, Tally};
use crate::model::{Command, Entry, Index, NodeId, Phase, SignedVote, Term, Value};

impl Pbft {
    /// Handles a client request. A backup forwards it to all replicas. The primary also forwards a retried request,
    /// because the client is missing replies.
    pub(super) fn on_request(&mut self, turn: &mut Turn<'_>, command: Command) {
        let heard = self.service.hear(command, turn);
        if heard == Heard::New && self.is_primary && !self.disk.is_changing {
            return turn.because(Why::TakeRequest {});
        }
        turn.because(if heard == Heard::Done { Why::AnswerAgain {} } else { Why::PassRequest {} });
        turn.tell(turn.config.others(turn.me), Request { view: self.disk.view, command });
    }

    pub(super) fn on_passed_request(&mut self, turn: &mut Turn<'_>, from: NodeId, command: Command) {
        let heard = self.service.hear(command, turn);
        turn.because(if heard == Heard::Done { Why::AnswerAgain {} } else { Why::HearRequest { from } });
    }

    pub(super) fn on_vote(&mut self, turn: &mut Turn<'_>, from: NodeId, vote: SignedVote) {
        let (n, view) = (vote.slot, vote.round);
        // Keep votes slightly above the high watermark, because the sender's checkpoint may become stable before ours.
        if n <= self.disk.stable || n > self.high_water(turn.config) + 2 * turn.config.set.checkpoint {
            return turn.because(Why::IgnoredOutside { from, n });
        }
        if !self.book.add(vote, from) {
            return turn.because(Why::IgnoredDouble { from });
        }
        let is_rival = |own: SignedVote| own.round == view && own.command != vote.command;
        turn.because(match usize::from(vote.phase) {
            COMMIT => Why::CountCommit { from, n },
            _ if from != turn.config.primary(view) => Why::CountPrepare { from, n },
            _ if self.own(n, PREPARE).is_some_and(is_rival) => Why::RefuseSecond { from, n },
            _ => Why::HearPrePrepare { from, n, view },
        });
        self.consider(turn, n);
    }

    /// On the primary, assigns the next sequence number to a request that is not yet ordered in this view. Returns
    /// whether it assigned a number.
    pub(super) fn order_next(&mut self, turn: &mut Turn<'_>) -> bool {
        if !self.is_primary || self.disk.is_changing || self.service.waiting.is_empty() {
            return false;
        }
        let (view, executed) = (self.disk.view, self.executed());
        let ordered = || self.disk.signed.iter().filter(|vote| vote.round == view);
        let n = ordered().map(|vote| vote.slot).fold(self.disk.stable.max(executed), Index::max) + 1;
        let has_number =
            |command: &Command| ordered().any(|vote| vote.slot > executed && vote.command == Some(*command));
        let next = self.service.waiting.iter().find(|command| !has_number(command));
        let Some(&request) = next.filter(|_| n <= self.high_water(turn.config)) else { return false };
        // A twin first orders a request of its own, so that its sequence numbers conflict with the original node's.
        let is_own = self.is_twin && self.disk.stable == Index(0) && ordered().next().is_none();
        let command = if is_own { Command::empty_block(Value::of_proposer(turn.me, true)) } else { request };
        turn.because(Why::PrePrepare { n, view });
        let vote = self.sign(turn, n, PREPARE, command);
        turn.tell(turn.config.others(turn.me), PrePrepare { vote });
        self.consider(turn, n);
        true
    }

    /// Sends any prepare and commit votes that are due, for every sequence number after the stable checkpoint.
    pub(super) fn consider_all(&mut self, turn: &mut Turn<'_>) {
        let last = self.book.after(self.disk.stable).last().map_or(Index(0), |(vote, _)| vote.slot);
        (self.disk.stable + 1).through(last).for_each(|n| self.consider(turn, n));
    }

    /// Sends the prepare and the commit for sequence number `n`, if the received votes allow it.
    fn consider(&mut self, turn: &mut Turn<'_>, n: Index) {
        let (view, config) = (self.disk.view, turn.config);
        if self.disk.is_changing || n > self.high_water(config) {
            return;
        }
        let mut own = self.own(n, PREPARE);
        if own.is_none() && !self.is_primary {
            let is_given =
                |(vote, signers): &Tally| vote.round == view && signers.contains(config.primary(view));
            let given = self.book.tallies(n, PREPARE).find(is_given);
            let Some(command) = given.and_then(|(vote, _)| vote.command) else { return };
            turn.because(Why::Prepare { n, view });
            self.prepare(turn, n, command);
            own = self.own(n, PREPARE);
        }
        let Some(own @ SignedVote { command: Some(command), .. }) = own else { return };
        if self.disk.prepared.get(&n) != Some(&own) {
            let signers = self.book.signers(n, |vote| *vote == own);
            if !config.rule.is_quorum(PREPARE, signers) {
                return;
            }
            turn.because(Why::Prepared {
                n,
                weight: config.rule.weight(signers),
                total: config.rule.total(),
            });
            turn.persist(&mut self.disk, Write::Prepared(own));
        }
        if self.own(n, COMMIT).is_none() && !config.flaws.no_commit_phase {
            let vote = self.sign(turn, n, COMMIT, command);
            turn.tell(config.others(turn.me), Signed { vote });
        }
    }

    /// Signs and broadcasts a prepare. The primary's prepare is not sent, because its new-view message implies it.
    pub(super) fn prepare(&mut self, turn: &mut Turn<'_>, n: Index, command: Command) {
        let vote = self.sign(turn, n, PREPARE, command);
        if !self.is_primary {
            turn.tell(turn.config.others(turn.me), Signed { vote });
        }
    }

    /// Returns this replica's vote for sequence number `n` in the given phase of the current view.
    pub(super) fn own(&self, n: Index, phase: Phase) -> Option<SignedVote> {
        let this_view = self.disk.signed.iter().rev().take_while(|vote| vote.round == self.disk.view);
        this_view.copied().find(|vote| (vote.slot, usize::from(vote.phase)) == (n, phase))
    }

    fn sign(&mut self, turn: &mut Turn<'_>, n: Index, phase: Phase, command: Command) -> SignedVote {
        let vote = SignedVote::new(n, self.disk.view, phase as u8, Some(command));
        self.book.add(vote, turn.me);
        turn.persist(&mut self.disk, Write::Sign(vote));
        vote
    }

    /// Executes the next request if it was committed in any view. Returns whether a request was executed.
    pub(super) fn execute_next(&mut self, turn: &mut Turn<'_>) -> bool {
        let (n, rule) = (self.executed() + 1, &turn.config.rule);
        let is_committed = |(_, signers): &Tally| rule.is_quorum(COMMIT, *signers);
        let prepared = || self.disk.prepared.get(&n).filter(|vote| vote.round == self.disk.view);
        let (vote, why) = match self.book.tallies(n, COMMIT).find(is_committed) {
            Some((vote, signers)) => {
                (vote, Why::Execute { n, weight: rule.weight(signers), total: rule.total() })
            }
            None => match turn.config.flaws.no_commit_phase.then(prepared).flatten() {
                Some(vote) => (*vote, Why::ExecuteEarly { n }),
                None => return false,
            },
        };
        turn.because(why);
        if self.is_primary && !self.disk.is_changing {
            turn.because(Why::Succeed { n });
        }
        self.execute(turn, Entry { term: Term(vote.round), command: vote.command.unwrap_or_default() });
        true
    }

    /// Appends an entry to the log, executes it and replies to its client.
    pub(super) fn execute(&mut self, turn: &mut Turn<'_>, entry: Entry) {
        // A later sequence number may have been committed in an earlier view, but terms in a log must never decrease.
        let entry = Entry { term: entry.term.max(self.disk.log.last_term()), ..entry };
        turn.persist(&mut self.disk, Write::Execute(entry));
        // The timers track the oldest pending request (§4.4). Otherwise, a primary could starve it by ordering
        // other requests.
        let is_awaited = self.service.waiting.front().is_none_or(|oldest| *oldest == entry.command);
        if self.service.execute(self.executed(), entry, turn) && !self.disk.is_changing && is_awaited {
            self.failures = 0;
            self.stop_timer(turn);
        }
        if is_awaited {
            turn.set_timer(Timer::Status, turn.config.set.status);
        }
        self.checkpoint(turn, entry.command);
    }
}
