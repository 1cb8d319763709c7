//! Servers that begin a run in a given state.

use super::{Config, Durable, Message, Raft, RequestVote, Turn, Voted};
use crate::model::{Effect, Effects, InitialNode, Input, LocalTime, NodeId, NodeSet, Protocol, Setup, Term};

impl Raft {
    /// Sets the vote, the role and the commit index. Nothing is sent, so that the first picture shows the given state.
    pub(super) fn enter_initial(&mut self, nodes: &[InitialNode], turn: &mut Turn<'_>) {
        let own = nodes[turn.me.index()];
        self.server.durable.voted_for = own.voted_for;
        self.server.apply_up_to(turn, own.commit, None);
        if own.leads {
            self.resume_leading(turn);
        } else {
            let leader = nodes.iter().position(|node| node.leads && node.term == own.term);
            self.become_follower(turn, leader.map(NodeId::at));
        }
    }
}

/// The servers that would vote for a candidate. Each one handles a real request, so the answer includes any flaws.
pub(super) fn voters(
    setup: &Setup<'_>,
    logs: &[Vec<Term>],
    nodes: &[InitialNode],
    candidate: NodeId,
    term: Term,
) -> NodeSet {
    let config = Config::new(setup);
    let disk = |node: NodeId| Durable::with_log(&logs[node.index()], nodes[node.index()].term);
    // Leases only delay an election, and a request that a leader has asked for does not wait for them.
    let request = Message::from(RequestVote { term, last: disk(candidate).log.last(), told: true });
    let grants = |me: &NodeId| {
        let mut out = Effects::default();
        let mut turn = Turn { me: *me, config: &config, now: LocalTime(0), out: &mut out };
        let input = Input::Message { from: candidate, message: request.clone() };
        let mut voter = Raft::boot(disk(*me), &mut turn);
        voter.server.durable.voted_for = nodes[me.index()].voted_for;
        voter.step(input, &mut turn);
        out.as_slice().iter().any(|effect| {
            matches!(effect, Effect::Send { message: Message::Voted(Voted { granted: true, .. }), .. })
        })
    };
    config.rule.voters().iter().filter(grants).collect()
}
