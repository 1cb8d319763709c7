//! The normal case: pre-prepare, prepare, commit, and execution (§4.2).

use super::messages::{PrePrepare, Request, Signed};
use super::store::Write;
use super::{COMMIT, PREPARE, Pbft, StepContext, Timer, Why};
use crate::byzantine::{RequestAdmission, VoteWithSigners};
use crate::model::{Command, Entry, Index, NodeId, Phase, SignedVote, Term, Value};

impl Pbft {
    /// Handles a client request. A backup forwards it to all replicas. The primary also forwards a retried request,
    /// because the client is missing replies.
    pub(super) fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        let admission = self.service.receive_request(command, ctx);
        if admission == RequestAdmission::New && self.is_primary && !self.disk.is_changing_view {
            return ctx.because(Why::TakeRequest {});
        }
        ctx.because(if admission == RequestAdmission::AlreadyExecuted {
            Why::AnswerAgain {}
        } else {
            Why::PassRequest {}
        });
        ctx.broadcast(ctx.config.others(ctx.me), Request { view: self.disk.view, command });
    }

    pub(super) fn on_forwarded_request(&mut self, ctx: &mut StepContext<'_>, from: NodeId, command: Command) {
        let admission = self.service.receive_request(command, ctx);
        ctx.because(if admission == RequestAdmission::AlreadyExecuted {
            Why::AnswerAgain {}
        } else {
            Why::HearRequest { from }
        });
    }

    pub(super) fn on_vote(&mut self, ctx: &mut StepContext<'_>, from: NodeId, vote: SignedVote) {
        let (n, view) = (vote.slot, vote.round);
        // Keep votes slightly above the high watermark, because the sender's checkpoint may become stable before ours.
        if n <= self.disk.stable_checkpoint
            || n > self.high_watermark(ctx.config) + 2 * ctx.config.settings.checkpoint
        {
            return ctx.because(Why::IgnoredOutside { from, n });
        }
        if !self.votes.add(ctx, vote, from) {
            return ctx.because(Why::IgnoredDouble { from });
        }
        let is_rival = |own: SignedVote| own.round == view && own.command != vote.command;
        ctx.because(match usize::from(vote.phase) {
            COMMIT => Why::CountCommit { from, n },
            _ if from != ctx.config.primary(view) => Why::CountPrepare { from, n },
            _ if self.own_vote(n, PREPARE).is_some_and(is_rival) => Why::RefuseSecond { from, n },
            _ => Why::HearPrePrepare { from, n, view },
        });
        self.advance_slot(ctx, n);
    }

    /// On the primary, assigns the next sequence number to a request that is not yet ordered in this view. Returns
    /// whether it assigned a number.
    pub(super) fn order_next_request(&mut self, ctx: &mut StepContext<'_>) -> bool {
        if !self.is_primary || self.disk.is_changing_view || self.service.pending_requests.is_empty() {
            return false;
        }
        let (view, executed) = (self.disk.view, self.last_executed());
        let ordered = || self.disk.signed_votes.iter().filter(|vote| vote.round == view);
        let n =
            ordered().map(|vote| vote.slot).fold(self.disk.stable_checkpoint.max(executed), Index::max) + 1;
        let has_number =
            |command: &Command| ordered().any(|vote| vote.slot > executed && vote.command == Some(*command));
        let next = self.service.pending_requests.iter().find(|command| !has_number(command));
        let Some(&request) = next.filter(|_| n <= self.high_watermark(ctx.config)) else { return false };
        // A twin first orders a request of its own, so that its sequence numbers conflict with the original node's.
        let is_own = self.is_twin && self.disk.stable_checkpoint == Index(0) && ordered().next().is_none();
        let command = if is_own { Command::empty_block(Value::of_proposer(ctx.me, true)) } else { request };
        ctx.because(Why::PrePrepare { n, view });
        let vote = self.sign_vote(ctx, n, PREPARE, command);
        ctx.broadcast(ctx.config.others(ctx.me), PrePrepare { vote });
        self.advance_slot(ctx, n);
        true
    }

    /// Sends any prepare and commit votes that are due, for every sequence number after the stable checkpoint.
    pub(super) fn advance_all_slots(&mut self, ctx: &mut StepContext<'_>) {
        let last = self
            .votes
            .votes_after(self.disk.stable_checkpoint)
            .last()
            .map_or(Index(0), |(vote, _)| vote.slot);
        (self.disk.stable_checkpoint + 1).through(last).for_each(|n| self.advance_slot(ctx, n));
    }

    /// Sends the prepare and the commit for sequence number `n`, if the received votes allow it.
    fn advance_slot(&mut self, ctx: &mut StepContext<'_>, n: Index) {
        let (view, config) = (self.disk.view, ctx.config);
        if self.disk.is_changing_view || n > self.high_watermark(config) {
            return;
        }
        let mut own = self.own_vote(n, PREPARE);
        if own.is_none() && !self.is_primary {
            let is_given = |(vote, signers): &VoteWithSigners| {
                vote.round == view && signers.contains(config.primary(view))
            };
            let given = self.votes.tallies(n, PREPARE).find(is_given);
            let Some(command) = given.and_then(|(vote, _)| vote.command) else { return };
            ctx.because(Why::Prepare { n, view });
            self.prepare(ctx, n, command);
            own = self.own_vote(n, PREPARE);
        }
        let Some(own @ SignedVote { command: Some(command), .. }) = own else { return };
        if self.disk.prepared.get(&n) != Some(&own) {
            let signers = self.votes.signers(n, |vote| *vote == own);
            if !config.rule.is_quorum(PREPARE, signers) {
                return;
            }
            ctx.because(Why::Prepared { n, weight: config.rule.weight(signers), total: config.rule.total() });
            ctx.persist(&mut self.disk, Write::Prepared(own));
        }
        if self.own_vote(n, COMMIT).is_none() && !config.flaws.no_commit_phase {
            let vote = self.sign_vote(ctx, n, COMMIT, command);
            ctx.broadcast(config.others(ctx.me), Signed { vote });
        }
    }

    /// Signs and broadcasts a prepare. The primary's prepare is not sent, because its new-view message implies it.
    pub(super) fn prepare(&mut self, ctx: &mut StepContext<'_>, n: Index, command: Command) {
        let vote = self.sign_vote(ctx, n, PREPARE, command);
        if !self.is_primary {
            ctx.broadcast(ctx.config.others(ctx.me), Signed { vote });
        }
    }

    /// Returns this replica's vote for sequence number `n` in the given phase of the current view.
    pub(super) fn own_vote(&self, n: Index, phase: Phase) -> Option<SignedVote> {
        let this_view = self.disk.signed_votes.iter().rev().take_while(|vote| vote.round == self.disk.view);
        this_view.copied().find(|vote| (vote.slot, usize::from(vote.phase)) == (n, phase))
    }

    fn sign_vote(
        &mut self,
        ctx: &mut StepContext<'_>,
        n: Index,
        phase: Phase,
        command: Command,
    ) -> SignedVote {
        let vote = SignedVote::new(n, self.disk.view, phase as u8, Some(command));
        self.votes.add(ctx, vote, ctx.me);
        ctx.persist(&mut self.disk, Write::Sign(vote));
        vote
    }

    /// Executes the next request if it was committed in any view. Returns whether a request was executed.
    pub(super) fn execute_next(&mut self, ctx: &mut StepContext<'_>) -> bool {
        let (n, rule) = (self.last_executed() + 1, &ctx.config.rule);
        let is_committed = |(_, signers): &VoteWithSigners| rule.is_quorum(COMMIT, *signers);
        let prepared = || self.disk.prepared.get(&n).filter(|vote| vote.round == self.disk.view);
        let (vote, why) = match self.votes.tallies(n, COMMIT).find(is_committed) {
            Some((vote, signers)) => {
                (vote, Why::Execute { n, weight: rule.weight(signers), total: rule.total() })
            }
            None => match ctx.config.flaws.no_commit_phase.then(prepared).flatten() {
                Some(vote) => (*vote, Why::ExecuteEarly { n }),
                None => return false,
            },
        };
        ctx.because(why);
        if self.is_primary && !self.disk.is_changing_view {
            ctx.because(Why::Succeed { n });
        }
        self.execute(ctx, Entry { term: Term(vote.round), command: vote.command.unwrap_or_default() });
        true
    }

    /// Appends an entry to the log, executes it and replies to its client.
    pub(super) fn execute(&mut self, ctx: &mut StepContext<'_>, entry: Entry) {
        // A later sequence number may have been committed in an earlier view, but terms in a log must never decrease.
        let entry = Entry { term: entry.term.max(self.disk.log.last_term()), ..entry };
        ctx.persist(&mut self.disk, Write::Execute(entry));
        // The timers track the oldest pending request (§4.4). Otherwise, a primary could starve it by ordering
        // other requests.
        let is_awaited = self.service.pending_requests.front().is_none_or(|oldest| *oldest == entry.command);
        if self.service.execute(self.last_executed(), entry, ctx) && !self.disk.is_changing_view && is_awaited
        {
            self.failed_views = 0;
            self.stop_view_timer(ctx);
        }
        if is_awaited {
            ctx.set_timer(Timer::Status, ctx.config.settings.status);
        }
        self.maybe_checkpoint(ctx, entry.command);
    }
}
