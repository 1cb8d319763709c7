//! Handles vote and pre-vote requests, which a server can receive in any role.

use super::{PreVote, PreVoted, Raft, RequestVote, Server, StepContext, Timer, Voted, Why};
use crate::model::{EntryId, NodeId};

impl Raft {
    /// Replies whether the server would vote for the candidate, without changing any state (dissertation §9.6).
    pub(super) fn on_pre_vote(&mut self, ctx: &mut StepContext<'_>, candidate: NodeId, request: &PreVote) {
        let PreVote { term, last } = *request;
        let (mine, voted_for) = (self.server.term(), self.server.durable.voted_for);
        let holds = self.has_recent_leader_contact() || self.server.is_bound_by_lease(ctx.now);
        let rejection = if term < mine {
            Some(Why::RefuseVoteStale { candidate, term, mine })
        } else if holds {
            Some(match self.leader() {
                Some(leader) if leader == ctx.me => Why::KeepOffice { candidate, term },
                Some(leader) => Why::RefusePreVoteLed { candidate, term, leader },
                None => Why::StayBound { candidate, term },
            })
        } else if term == mine && voted_for.is_some_and(|voted_for| voted_for != candidate) {
            Some(Why::RefuseVoteTaken { candidate, term, voted_for })
        } else {
            self.server.outdated_log_reason(candidate, last)
        };
        let granted = rejection.is_none();
        ctx.because(rejection.unwrap_or(Why::GrantPreVote { candidate, term }));
        ctx.send(candidate, PreVoted { term: if granted { term } else { mine }, granted });
    }

    /// Grants at most one vote per term, to the first candidate whose log is at least as up-to-date as the server's
    /// own (§5.2, §5.4.1). While a lease is in effect, the server votes only for the leader's chosen successor.
    pub(super) fn on_request_vote(
        &mut self,
        ctx: &mut StepContext<'_>,
        candidate: NodeId,
        request: &RequestVote,
    ) {
        let RequestVote { term, last, told } = *request;
        let server = &mut self.server;
        let (granted, why) = match server.durable.voted_for {
            Some(other) if other != candidate => {
                (false, Why::RefuseVoteTaken { candidate, term, voted_for: Some(other) })
            }
            // `admit_message` blocks requests for later terms, but the server may have entered this term in another
            // way.
            None if server.is_bound_by_lease(ctx.now) && !told => (false, Why::StayBound { candidate, term }),
            // If a candidate asks again, its log is checked again: a crash may have shortened it since.
            before => match server.outdated_log_reason(candidate, last) {
                None if before.is_some() => (true, Why::RepeatVote { candidate, term }),
                None => (true, Why::GrantVote { candidate, term }),
                Some(_) if ctx.config.flaws.votes_without_log => {
                    (true, Why::GrantVoteBlindly { candidate, term })
                }
                Some(rejection) => (false, rejection),
            },
        };
        ctx.because(why);
        if granted && server.durable.voted_for.is_none() {
            // Reset the election timer so that the candidate has time to win (§5.2).
            ctx.set_timer(Timer::Election, ctx.config.set.election);
            server.write_vote(ctx, term, Some(candidate));
        }
        ctx.send(candidate, Voted { term, granted, last });
    }
}

impl Server {
    /// Returns the reason to reject a candidate whose log ends with `last`, or `None` if that log is at least as
    /// up-to-date as the server's own (§5.4.1).
    fn outdated_log_reason(&self, candidate: NodeId, last: EntryId) -> Option<Why> {
        let mine = self.durable.log.last();
        if last >= mine {
            None
        } else if last.term < mine.term {
            Some(Why::RefuseVoteOlder { candidate, last_term: last.term, mine: mine.term })
        } else {
            Some(Why::RefuseVoteShorter { candidate, last_index: last.index, mine: mine.index })
        }
    }
}
