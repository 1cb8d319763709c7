//! Finds the reason for a lack of progress, which completes the message about a missed liveness deadline.

use crate::model::{Arg, EpochSpec, NodeId, NodeSet, PhaseSpec, Spec, Text, Weight, Witness};
use crate::quorum::{self, Phase, Rule, check_intersection};
use crate::sim::{CompletedQuorum, Nodes};

/// What a protocol needs in order to make progress. This is used to explain missed deadlines.
#[derive(Clone, Copy, Debug)]
pub struct ProgressRequirements {
    /// The phases in which a quorum is needed for progress.
    pub phases: &'static [Phase],
    /// All phases of the protocol, indexed by [`Phase`].
    pub phase_specs: &'static [PhaseSpec],
    /// The protocol's name for an epoch.
    pub epoch: EpochSpec,
    /// A sentence that explains what the protocol does not guarantee during a partial partition, in which only some
    /// links are cut.
    pub torn: Option<Text>,
}

/// Finds disjoint quorums of two phases whose quorums should overlap. The quorums may come from the same quorum
/// rule or from two rules that were in force during the run. Each phase is paired with a node that completed it,
/// and rules in which that node has a vote are preferred.
pub(super) fn possible_disjoint_quorums(
    nodes: &dyn Nodes,
    (a, by_a): (Phase, NodeId),
    (b, by_b): (Phase, NodeId),
) -> Option<(NodeSet, NodeSet)> {
    let rules = nodes.rules();
    // Choosing the smallest and earliest disjoint quorums is much slower than checking that any exist.
    let own = rules.iter().find(|rule| quorum::find_disjoint_quorums(rule, a, rule, b).is_some());
    let own = own.and_then(|rule| check_intersection(rule, a, b).disjoint);
    own.or_else(|| {
        let pairs = rules.iter().flat_map(|one| rules.iter().map(move |other| (one, other)));
        let mut pairs: Vec<(&Rule, &Rule)> = pairs.filter(|(one, other)| one != other).collect();
        let has_no_vote =
            |(one, other): &(&Rule, &Rule)| !one.voters().contains(by_a) || !other.voters().contains(by_b);
        pairs.sort_by_cached_key(|pair| u64::from(has_no_vote(pair)));
        pairs.into_iter().find_map(|(one, other)| quorum::find_disjoint_quorums(one, a, other, b))
    })
}

/// Replaces two `possible` disjoint quorums with the actual quorums that `pick` selects from the run. Returns
/// `None` if `pick` finds none or they overlap, in which case the quorum rule is not the cause. Returns `possible`
/// unchanged in a search that does not record the run.
pub fn actual_disjoint_quorums(
    nodes: &dyn Nodes,
    possible: Option<(NodeSet, NodeSet)>,
    pick: impl FnOnce(&[CompletedQuorum]) -> Option<(&CompletedQuorum, &CompletedQuorum)>,
) -> Option<(NodeSet, NodeSet)> {
    let possible = possible?;
    let Some(all) = nodes.quorums() else { return Some(possible) };
    let (one, other) = pick(&all)?;
    one.members.and(other.members).is_empty().then_some((one.members, other.members))
}

/// Returns the last quorum that node `by` collected for `phase` in `epoch`.
pub(super) fn last_quorum_of(
    all: &[CompletedQuorum],
    phase: Phase,
    by: NodeId,
    epoch: u32,
) -> Option<&CompletedQuorum> {
    all.iter().rfind(|quorum| (quorum.phase, quorum.by, quorum.epoch) == (phase, by, epoch))
}

/// Returns the highest epoch that any node has reached.
pub(super) fn highest_epoch(nodes: &dyn Nodes) -> u32 {
    NodeId::all(nodes.count()).map(|node| nodes.inspect(node).epoch).max().unwrap_or(0)
}

/// Describes a group whose connected nodes have too few votes to form a quorum for a phase.
#[derive(Clone, Copy)]
struct QuorumShortfall {
    replication_group: NodeSet,
    connected_nodes: NodeSet,
    available_weight: Weight,
    required_weight: Weight,
    phase_name: Text,
    /// Whether the phase uses a custom quorum rule, which a vote count cannot explain.
    has_custom_rule: bool,
}

/// Returns the groups of nodes that decide together. All nodes form one group unless each shard has its own.
pub(super) fn replication_groups(nodes: usize, group_of: &dyn Fn(NodeId) -> NodeSet) -> Vec<NodeSet> {
    let mut groups: Vec<NodeSet> = Vec::new();
    // A twin comes after all other nodes, and is in the group of its original.
    for group in NodeId::all(nodes).map(group_of).filter(|group| !group.is_empty()) {
        groups.extend(Some(group).filter(|group| !groups.contains(group)));
    }
    if groups.is_empty() { vec![NodeSet::full(nodes)] } else { groups }
}

/// Whether a witness says that nodes are down or cut off.
pub(super) fn blames_fault(witness: &Witness) -> bool {
    witness
        .args
        .iter()
        .any(|(name, _)| ["circle", "asked", "torn", "leader", "down", "side", "stalled"].contains(name))
}

/// Whether two connected nodes reach different sets of nodes, because links are cut in one direction or
/// only between some nodes.
fn has_partial_partition(nodes: &dyn Nodes) -> bool {
    nodes.up().iter().any(|node| {
        let reached = nodes.reached_by(node);
        reached.iter().any(|other| nodes.reached_by(other) != reached)
    })
}

/// Returns the least connected running node together with the nodes that it can reach, or `None` if no link is cut.
fn smallest_partition_side(nodes: &dyn Nodes) -> Option<NodeSet> {
    let sides = nodes.up().iter().map(|node| nodes.in_touch(node));
    sides.min_by_key(|side| side.len()).filter(|side| *side != nodes.up())
}

impl ProgressRequirements {
    /// Creates the requirements of a protocol that makes progress if it has a quorum in each of `phases`.
    #[must_use]
    pub const fn new(spec: &Spec, phases: &'static [Phase]) -> Self {
        Self { phases, phase_specs: spec.phases, epoch: spec.epoch, torn: None }
    }

    fn quorum_shortfall(&self, nodes: &dyn Nodes, group: NodeSet) -> Option<QuorumShortfall> {
        // The leader of the latest epoch knows the current rule.
        let leader = group.iter().filter(|node| nodes.inspect(*node).leads);
        let leader = leader.max_by_key(|node| nodes.inspect(*node).epoch);
        let rule_source = leader.or_else(|| group.iter().next());
        let rule = rule_source.map_or_else(|| nodes.rule().clone(), |node| nodes.rule_of(node));
        self.shortfall_under_rule(nodes, group, &rule)
    }

    fn shortfall_under_rule(
        &self,
        nodes: &dyn Nodes,
        replication_group: NodeSet,
        rule: &Rule,
    ) -> Option<QuorumShortfall> {
        let connected_sets = replication_group.iter().map(|node| nodes.in_touch(node).and(replication_group));
        let enough = |set: NodeSet| self.phases.iter().filter(|phase| rule.is_quorum(**phase, set)).count();
        let connected_nodes =
            connected_sets.max_by_key(|set| (enough(*set), rule.weight(*set), set.len())).unwrap_or_default();
        // While the rule is being changed, the old or the new one may lack a quorum.
        let halves = || [Some(rule), rule.next()].into_iter().flatten();
        let pairs = self.phases.iter().flat_map(|phase| halves().map(move |half| (phase, half)));
        pairs.into_iter().find_map(|(phase, half)| {
            let (available_weight, required_weight) = half.own_count(*phase, connected_nodes);
            let has_custom_rule = half.phase_expr(*phase).is_some();
            (available_weight < required_weight).then_some(QuorumShortfall {
                replication_group,
                connected_nodes,
                available_weight,
                required_weight,
                phase_name: self.phase_specs[*phase].name,
                has_custom_rule,
            })
        })
    }

    /// Builds a witness that states `what` is stuck and why. Possible reasons include that no quorum is connected,
    /// that the request's target (`asked`) is down or cut off, or that epochs keep increasing without progress.
    /// `since` is the highest epoch when the wait began.
    ///
    /// `what` must end with a colon, and may contain `{name}` placeholders for `args`.
    pub fn stuck(
        &self,
        nodes: &dyn Nodes,
        what: Text,
        args: Vec<(&'static str, Arg)>,
        asked: Option<NodeId>,
        since: Option<u32>,
    ) -> Witness {
        self.explain_stall_among(nodes, None, what, args, asked, since)
    }

    /// Like [`Self::stuck`], but for a decision that a subset of the nodes makes under its own quorum rule.
    pub(super) fn explain_stall_among(
        &self,
        nodes: &dyn Nodes,
        deciders: Option<(NodeSet, Rule)>,
        what: Text,
        mut args: Vec<(&'static str, Arg)>,
        asked: Option<NodeId>,
        since: Option<u32>,
    ) -> Witness {
        args.push(("what", Arg::Word(what)));
        let shortfall = match deciders {
            Some((deciders, rule)) => self.shortfall_under_rule(nodes, deciders, &rule),
            None => replication_groups(nodes.count(), &|node| nodes.inspect(node).group)
                .into_iter()
                .find_map(|group| self.quorum_shortfall(nodes, group)),
        };
        let down = asked.filter(|node| nodes.in_touch(*node).is_empty());
        let apart = asked.filter(|node| nodes.in_touch(*node).len() < nodes.up().len());
        let now = highest_epoch(nodes);
        let text = if nodes.up().is_empty() {
            args.push(("circle", Arg::Nodes(NodeSet::EMPTY)));
            text!("{what} no node is up.")
        } else if nodes.loses_all() && nodes.count() > 1 {
            args.push(("circle", Arg::Nodes(NodeSet::EMPTY)));
            text!("{what} every message is lost.")
        } else if let Some(QuorumShortfall {
            connected_nodes: circle,
            available_weight: weight,
            required_weight: needed,
            phase_name: phase,
            replication_group: group,
            has_custom_rule,
        }) = shortfall
        {
            args.extend([
                ("circle", Arg::Nodes(circle)),
                ("weight", Arg::from(weight)),
                ("needed", Arg::from(needed)),
                ("phase", Arg::Word(phase)),
                ("group", Arg::Nodes(group)),
            ]);
            if has_custom_rule {
                text!(
                    "{what} the nodes that are up and connected ({circle}) do not form a quorum for \
                     “{phase}”."
                )
            } else if group.len() < nodes.count() {
                text!(
                    "{what} among {group}, the nodes that are up and connected ({circle}) have {weight} of \
                     the {needed} votes needed for “{phase}”."
                )
            } else {
                text!(
                    "{what} the nodes that are up and connected ({circle}) have {weight} of the {needed} \
                     votes needed for “{phase}”."
                )
            }
        } else if let Some(asked) = down {
            args.push(("asked", Arg::from(asked)));
            text!("{what} {asked} is down.")
        } else if let Some(asked) = apart {
            let out = nodes.up().minus(nodes.in_touch(asked));
            args.extend([("asked", Arg::from(asked)), ("out", Arg::Nodes(out))]);
            text!("{what} {asked} is cut off from {out}.")
        } else if let Some(torn) = self.torn.filter(|_| has_partial_partition(nodes)) {
            args.push(("torn", Arg::Word(torn)));
            text!("{what} a quorum is reachable, but some links are down. {torn}")
        } else if !nodes.stalled_disks().is_empty() {
            args.push(("stalled", Arg::Nodes(nodes.stalled_disks())));
            text!("{what} disk writes are stalled on {stalled}.")
        } else if let Some(since) = since.filter(|since| *since < now) {
            args.extend([
                ("epoch", Arg::Word(self.epoch.name)),
                ("first", Arg::Packed(self.epoch.kind, since)),
                ("last", Arg::Packed(self.epoch.kind, now)),
            ]);
            text!(
                "{what} a quorum is reachable, but the {epoch} rose from {first} to {last} without any \
                 attempt succeeding."
            )
        } else if self.phases.is_empty() && nodes.up().len() < nodes.count() {
            args.push(("down", Arg::Nodes(NodeSet::full(nodes.count()).minus(nodes.up()))));
            text!("{what} at least one node is down ({down}).")
        } else if let Some(side) = smallest_partition_side(nodes).filter(|_| self.phases.is_empty()) {
            args.extend([("side", Arg::Nodes(side)), ("rest", Arg::Nodes(nodes.up().minus(side)))]);
            text!("{what} the network is partitioned, and {side} cannot exchange messages with {rest}.")
        } else if let Some(round_trip) = nodes.slow_round_trip() {
            args.push(("ms", Arg::Wide(round_trip.0 / 1_000)));
            text!("{what} a round trip between nodes takes up to {ms} ms.")
        } else if self.phases.is_empty() {
            text!("{what} all nodes are up and connected.")
        } else {
            text!("{what} a quorum is reachable, so the cause is not a lack of votes.")
        };
        let out = shortfall
            .map_or(NodeSet::EMPTY, |shortfall| shortfall.replication_group.minus(shortfall.connected_nodes));
        let nodes = asked.map_or(NodeSet::EMPTY, NodeSet::only).or(out);
        Witness { text, args, nodes, cells: Vec::new(), quorums: None }
    }
}
