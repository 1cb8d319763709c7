//! Explains why Raft makes no progress during a partial partition, even though a quorum is connected.

use super::{COMMIT, ELECT};
use crate::check::{Eventually, WaitState};
use crate::model::{Arg, NodeId, NodeSet, PropertySpec, Text, Time, Witness};
use crate::sim::{Nodes, ObservedClientEvent, ObservedStep};

/// Wraps a liveness check. When the check fails, adds a Raft-specific cause to the violation report, if one is known.
#[derive(Clone)]
pub(super) struct ExplainedLivenessCheck<G> {
    pub inner: G,
    pub checks_quorum: bool,
}

impl<G: Eventually + Clone + 'static> Eventually for ExplainedLivenessCheck<G> {
    fn word(&self) -> &'static PropertySpec {
        self.inner.word()
    }

    fn of_clients(&self) -> bool {
        self.inner.of_clients()
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>, recovery: bool) -> bool {
        self.inner.observe(nodes, step, recovery)
    }

    fn heard(&mut self, heard: &ObservedClientEvent<'_>, recovery: Time) {
        self.inner.heard(heard, recovery);
    }

    fn wait(&self) -> WaitState {
        self.inner.wait()
    }

    fn in_vain(&self) -> bool {
        self.inner.in_vain()
    }

    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness> {
        let mut witness = self.inner.lacks(nodes)?;
        if let Some(place) = witness.args.iter().position(|(name, _)| *name == "torn")
            && let Some((text, who)) = explain_stall(nodes, self.checks_quorum)
        {
            witness.args[place].1 = Arg::Word(text);
            witness.args.push(("who", Arg::Nodes(who)));
            witness.nodes = witness.nodes.or(who);
        }
        Some(witness)
    }

    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        Some(Box::new(self.clone()))
    }
}

/// Returns a sentence that explains the lack of progress, and the nodes for its `who` placeholder.
fn explain_stall(nodes: &dyn Nodes, checks_quorum: bool) -> Option<(Text, NodeSet)> {
    let (up, is_quorum) = (nodes.up(), |node, phase, set| nodes.rule_of(node).is_quorum(phase, set));
    let hubs: NodeSet = up.iter().filter(|node| is_quorum(*node, ELECT, nodes.in_touch(*node))).collect();
    let last = |node| nodes.inspect(node).log.map(|log| log.last());
    let voters = |hub: NodeId| nodes.in_touch(hub).iter().filter(|node| last(*node) <= last(hub)).collect();
    let electable: NodeSet = hubs.iter().filter(|hub| is_quorum(*hub, ELECT, voters(*hub))).collect();
    if electable.is_empty() {
        let text = match hubs.len() {
            0 => return None,
            1 => text!(
                "Only {who} can reach a quorum, but servers with more up-to-date logs will not vote for it."
            ),
            _ => text!(
                "Only {who} can reach a quorum, but servers with more up-to-date logs will not vote for \
                 them."
            ),
        };
        return Some((text, hubs));
    }
    let epoch = up.iter().map(|node| nodes.inspect(node).epoch).max()?;
    let leader = up.iter().find(|node| nodes.inspect(*node).leads && nodes.inspect(*node).epoch == epoch)?;
    let lacks_commit_quorum = !is_quorum(leader, COMMIT, nodes.in_touch(leader));
    if !lacks_commit_quorum || !electable.minus(nodes.reached_by(leader)).is_empty() {
        return None;
    }
    // With arbiters, CheckQuorum keeps a leader that could still be elected.
    let text = if !nodes.arbiters().is_empty() && hubs.contains(leader) {
        text!(
            "{who} can reach enough voters to remain the leader, but not enough data-bearing servers to \
             commit."
        )
    } else if checks_quorum {
        return None;
    } else {
        text!(
            "{who} no longer receives replies from a quorum, but its heartbeats prevent the other servers \
             from starting an election. With CheckQuorum enabled, it would step down."
        )
    };
    Some((text, NodeSet::only(leader)))
}
