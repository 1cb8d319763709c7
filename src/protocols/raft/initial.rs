//! Initialises servers from a scenario's starting state.

use super::{Config, Durable, Message, Raft, RequestVote, StepContext, Voted};
use crate::model::{Effect, Effects, InitialNode, Input, LocalTime, NodeId, NodeSet, Protocol, Setup, Term};

impl Raft {
    /// Sets the vote, role and commit index from the scenario's starting state. No messages are sent, so that the
    /// diagram initially shows exactly that state.
    pub(super) fn apply_initial_state(&mut self, nodes: &[InitialNode], ctx: &mut StepContext<'_>) {
        let own = nodes[ctx.me.index()];
        self.server.durable.voted_for = own.voted_for;
        self.server.apply_up_to(ctx, own.commit, None);
        if own.is_leader {
            self.resume_leading(ctx);
        } else {
            let leader = nodes.iter().position(|node| node.is_leader && node.term == own.term);
            self.become_follower(ctx, leader.map(NodeId::at));
        }
    }
}

/// Returns the servers that would vote for `candidate`. Each server handles a real request, so the result reflects
/// any enabled flaws.
pub(super) fn voters_for_candidate(
    setup: &Setup<'_>,
    logs: &[Vec<Term>],
    nodes: &[InitialNode],
    candidate: NodeId,
    term: Term,
) -> NodeSet {
    let config = Config::new(setup);
    let disk = |node: NodeId| Durable::with_log(&logs[node.index()], nodes[node.index()].term);
    // Leases only delay an election, so bypass them by marking the request as a leadership transfer.
    let request = Message::from(RequestVote { term, last: disk(candidate).log.last(), told: true });
    let grants = |me: &NodeId| {
        let mut out = Effects::default();
        let mut ctx = StepContext { me: *me, config: &config, now: LocalTime(0), out: &mut out };
        let input = Input::Message { from: candidate, message: request.clone() };
        let mut voter = Raft::boot(disk(*me), &mut ctx);
        voter.server.durable.voted_for = nodes[me.index()].voted_for;
        voter.step(input, &mut ctx);
        out.as_slice().iter().any(|effect| {
            matches!(effect, Effect::Send { message: Message::Voted(Voted { granted: true, .. }), .. })
        })
    };
    config.rule.voters().iter().filter(grants).collect()
}
