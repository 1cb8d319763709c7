//! Handles vote and pre-vote requests, which a server can receive in any role.

use super::{PreVote, PreVoted, Raft, RequestVote, Server, Timer, Turn, Voted, Why};
use crate::model::{EntryId, NodeId};

impl Raft {
    /// Replies whether the server would vote for the candidate, without changing any state (dissertation §9.6).
    pub(super) fn on_pre_vote(&mut self, turn: &mut Turn<'_>, candidate: NodeId, ask: &PreVote) {
        let PreVote { term, last } = *ask;
        let (mine, voted_for) = (self.server.term(), self.server.durable.voted_for);
        let holds = self.is_in_touch() || self.server.is_bound(turn.now);
        let refusal = if term < mine {
            Some(Why::RefuseVoteStale { candidate, term, mine })
        } else if holds {
            Some(match self.leader() {
                Some(leader) if leader == turn.me => Why::KeepOffice { candidate, term },
                Some(leader) => Why::RefusePreVoteLed { candidate, term, leader },
                None => Why::StayBound { candidate, term },
            })
        } else if term == mine && voted_for.is_some_and(|voted_for| voted_for != candidate) {
            Some(Why::RefuseVoteTaken { candidate, term, voted_for })
        } else {
            self.server.refuses_log(candidate, last)
        };
        let granted = refusal.is_none();
        turn.because(refusal.unwrap_or(Why::GrantPreVote { candidate, term }));
        turn.send(candidate, PreVoted { term: if granted { term } else { mine }, granted });
    }

    /// Grants at most one vote per term, to the first candidate whose log is at least as up-to-date as the server's
    /// own (§5.2, §5.4.1). While a lease is in effect, the server votes only for the leader's chosen successor.
    pub(super) fn on_request_vote(&mut self, turn: &mut Turn<'_>, candidate: NodeId, ask: &RequestVote) {
        let RequestVote { term, last, told } = *ask;
        let server = &mut self.server;
        let (granted, why) = match server.durable.voted_for {
            Some(other) if other != candidate => {
                (false, Why::RefuseVoteTaken { candidate, term, voted_for: Some(other) })
            }
            // `admit_message` blocks requests for later terms, but the server may have entered this term in another
            // way.
            None if server.is_bound(turn.now) && !told => (false, Why::StayBound { candidate, term }),
            // If a candidate asks again, its log is checked again: a crash may have shortened it since.
            before => match server.refuses_log(candidate, last) {
                None if before.is_some() => (true, Why::RepeatVote { candidate, term }),
                None => (true, Why::GrantVote { candidate, term }),
                Some(_) if turn.config.flaws.votes_without_log => {
                    (true, Why::GrantVoteBlindly { candidate, term })
                }
                Some(refusal) => (false, refusal),
            },
        };
        turn.because(why);
        if granted && server.durable.voted_for.is_none() {
            // Reset the election timer so that the candidate has time to win (§5.2).
            turn.set_timer(Timer::Election, turn.config.set.election);
            server.write_vote(turn, term, Some(candidate));
        }
        turn.send(candidate, Voted { term, granted, last });
    }
}

impl Server {
    /// Returns the reason to reject a candidate whose log ends with `last`, or `None` if that log is at least as
    /// up-to-date as the server's own (§5.4.1).
    fn refuses_log(&self, candidate: NodeId, last: EntryId) -> Option<Why> {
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
