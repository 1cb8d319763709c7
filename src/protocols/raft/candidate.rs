//! Standing for election: a pre-candidate asks whether it could win (PreVote), a candidate asks for votes.

use super::{ELECT, PreVote, PreVoted, Raft, RequestVote, Role, Server, StepContext, Timer, Voted, Why};
use crate::model::{NodeId, Term, Weight};
use crate::quorum::{Tally, VoteResult};

/// The state of a server during the PreVote phase.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct PreCandidate {
    /// The pre-votes received for the next term.
    pub votes: Tally,
}

/// The state of a candidate.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Candidate {
    /// The votes received in the current term.
    pub votes: Tally,
}

impl Raft {
    /// Handles an election timeout by starting a pre-vote or an election, if this server is eligible.
    pub(super) fn on_election_timeout(&mut self, ctx: &mut StepContext<'_>) {
        let server = &self.server;
        let (term, last) = (server.term().next(), server.durable.log.last());
        let (last_index, last_term) = (last.index, last.term);
        if server.is_bound_by_lease(ctx.now) {
            // The timer was fired manually, or the server has restarted or entered a later term.
            ctx.because(Why::KeepPromise {});
            ctx.set_timer(Timer::Election, ctx.config.set.election);
        } else if !server.is_voter(ctx.config) || !ctx.config.may_lead(ctx.me) {
            match server.is_voter(ctx.config) {
                true => ctx.because(ctx.config.ineligibility_reason(ctx.me)),
                false => ctx.because(Why::StayLearner { term: server.term() }),
            }
            // The old leader may be gone, so clients are no longer sent to it.
            self.become_follower(ctx, None);
            ctx.set_timer(Timer::Election, ctx.config.set.election);
        } else if ctx.config.set.prevote {
            ctx.because(Why::AskFirst { term, last_index, last_term });
            self.become_pre_candidate(ctx);
        } else {
            ctx.because(Why::Campaign { term, last_index, last_term });
            self.become_candidate(ctx, false);
        }
    }

    fn become_pre_candidate(&mut self, ctx: &mut StepContext<'_>) {
        self.role = Role::PreCandidate(PreCandidate { votes: Tally::new(ELECT) });
        ctx.set_timer(Timer::Election, ctx.config.set.election);
        let (term, last) = (self.server.term().next(), self.server.durable.log.last());
        for to in ctx.config.others(ctx.me) {
            ctx.send(to, PreVote { term, last });
        }
        ctx.send(ctx.me, PreVoted { term, granted: true });
    }

    /// Starts an election in the next term. `told` is true if the leader requested the election in order to
    /// transfer leadership.
    pub(super) fn become_candidate(&mut self, ctx: &mut StepContext<'_>, told: bool) {
        let (term, last) = (self.server.term().next(), self.server.durable.log.last());
        self.role = Role::Candidate(Candidate { votes: Tally::new(ELECT) });
        // Each election uses a new random timeout to avoid repeated split votes (§5.2).
        ctx.set_timer(Timer::Election, ctx.config.set.election);
        self.server.write_vote(ctx, term, Some(ctx.me));
        for to in ctx.config.others(ctx.me) {
            ctx.send(to, RequestVote { term, last, told });
        }
        // The candidate's own vote counts as soon as it is on disk: this message waits for the write, like
        // any other vote.
        ctx.send(ctx.me, Voted { term, granted: true, last });
    }
}

impl PreCandidate {
    /// Counts a pre-vote reply. The caller starts an election if the pre-vote is won, and becomes a follower if it
    /// is lost.
    pub(super) fn on_pre_voted(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        voter: NodeId,
        answer: &PreVoted,
    ) -> VoteResult {
        let (term, rule) = (server.term().next(), server.quorum_rule(ctx.config));
        if answer.granted && answer.term != term {
            ctx.because(Why::IgnoreLateVote { voter, term: answer.term });
            return VoteResult::Pending;
        }
        let status = self.votes.record(rule, voter, answer.granted);
        let (weight, threshold) = rule.count(ELECT, self.votes.yes());
        ctx.because(vote_count_reason(voter, term, answer.granted, (weight, threshold)));
        match status {
            VoteResult::Pending => {}
            VoteResult::Won => ctx.because(Why::WinPreVote { term, weight, threshold }),
            // The election timer keeps running, so the server asks again later.
            VoteResult::Lost => ctx.because(Why::LosePreVote { term }),
        }
        status
    }
}

impl Candidate {
    /// Counts a vote or a refusal. Returns whether the candidate is elected.
    pub(super) fn on_voted(
        &mut self,
        server: &Server,
        ctx: &mut StepContext<'_>,
        voter: NodeId,
        answer: &Voted,
    ) -> bool {
        let (term, rule) = (server.term(), server.quorum_rule(ctx.config));
        if answer.granted && answer.last != server.durable.log.last() {
            // The candidate asked for this vote before a restart, and its new term and last entries were not
            // on disk then.
            ctx.because(Why::IgnoreLateVote { voter, term });
            return false;
        }
        let status = self.votes.record(rule, voter, answer.granted);
        let (weight, threshold) = rule.count(ELECT, self.votes.yes());
        ctx.because(vote_count_reason(voter, term, answer.granted, (weight, threshold)));
        // The candidate needs its own vote, which is on disk when it counts. Otherwise the server might lead
        // the same term again after a crash, with another log.
        let elected = self.votes.has_won(rule) && self.votes.yes().contains(ctx.me);
        if elected {
            ctx.because(Why::BecomeLeader { term, weight, threshold });
        } else if status == VoteResult::Lost {
            ctx.because(Why::LoseElection { term });
        }
        elected
    }
}

fn vote_count_reason(voter: NodeId, term: Term, granted: bool, (weight, threshold): (Weight, Weight)) -> Why {
    if granted {
        Why::CountVote { voter, term, weight, threshold }
    } else {
        Why::CountRefusal { voter, term, weight, threshold }
    }
}
