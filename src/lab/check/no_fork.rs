//! Checks agreement among honest nodes, and identifies the nodes responsible for a fork.

use super::Property;
use super::blameless::{conflicting_votes_args, vote_value_arg};
use crate::model::{
    Arg, Command, Entry, ForkEvidence, Index, NodeId, NodeSet, PropertySpec, SignedVote, Spec, Witness,
};
use crate::quorum::Rule;
use crate::sim::{Nodes, ObservedStep};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

/// No two honest nodes commit different commands in the same slot. If they do, all signed votes for that slot are
/// searched for evidence of misbehaviour.
#[derive(Clone, Debug)]
pub struct NoFork {
    spec: &'static Spec,
    /// For each slot, the first command that was committed, and by whom.
    first_commits: Vec<Option<(Command, NodeId)>>,
    evidence: Option<ForkEvidence>,
}

static DESCRIPTION: PropertySpec = PropertySpec {
    id: "no-fork",
    name: text!("No fork"),
    statement: text!("no two honest nodes commit different blocks at the same position in the log"),
};

impl NoFork {
    /// Creates the property for a Byzantine fault-tolerant protocol. Violations are described using the terms in
    /// `spec`.
    #[must_use]
    pub const fn new(spec: &'static Spec) -> Self {
        Self { spec, first_commits: Vec::new(), evidence: None }
    }

    /// Collects the certificates and conflicting votes for a slot in which two commands were committed.
    fn collect_evidence(
        &self,
        votes: &[(SignedVote, NodeSet)],
        commands: [Command; 2],
        rule: &Rule,
    ) -> ForkEvidence {
        let phases = self.spec.phases.len();
        let votes: Vec<_> = votes.iter().filter(|(vote, _)| usize::from(vote.phase) < phases).collect();
        let certificate = |command: Command| {
            let same = votes
                .chunk_by(|one, other| one.0.joins(&other.0))
                .filter(|same| same[0].0.command == Some(command));
            let tallies =
                same.map(|same| (same[0].0, same.iter().fold(NodeSet::EMPTY, |all, own| all.or(own.1))));
            tallies.min_by_key(|(vote, signers)| Reverse((vote.phase, rule.weight(*signers))))
        };
        // The clearest evidence is a pair of votes for the two committed commands, cast in the same step of the
        // last phase.
        let clarity = |[one, other]: &[SignedVote; 2]| {
            let committed = commands.iter().filter(|own| [one.command, other.command].contains(&Some(**own)));
            (committed.count(), one.step() == other.step(), one.phase, Reverse(one.round))
        };
        let mut convicted = BTreeMap::new();
        for (index, (one, first)) in votes.iter().enumerate() {
            for (other, second) in votes[index..].iter().filter(|(other, _)| one.contradicts(other)) {
                for node in first.and(*second).iter() {
                    let known = convicted.entry(node).or_insert([*one, *other]);
                    *known = std::cmp::max_by_key([*one, *other], *known, clarity);
                }
            }
        }
        let mut convicted: Vec<_> = convicted.into_iter().collect();
        convicted.sort_by_cached_key(|(node, _)| !u64::from(rule.weight_of(*node).0));
        ForkEvidence {
            event: 0,
            certificates: commands.into_iter().filter_map(certificate).collect(),
            convicted,
        }
    }

    fn fork_witness(
        &mut self,
        nodes: &dyn Nodes,
        step: &ObservedStep<'_>,
        slot: Index,
        commands: [Command; 2],
        by: NodeId,
    ) -> Witness {
        let rule = nodes.rule();
        let evidence =
            ForkEvidence { event: step.event, ..self.collect_evidence(&nodes.signed(slot), commands, rule) };
        let guilty: NodeSet = evidence.convicted.iter().map(|(node, _)| *node).collect();
        let fork = text!(
            "The log has forked at {place} {slot}, where {one} committed “{first}” and {other} committed \
             “{second}”."
        );
        let mut args = vec![
            ("fork", Arg::Word(fork)),
            ("place", Arg::Word(self.spec.byzantine.map_or(text!("index"), |words| words.slot))),
            ("slot", Arg::from(slot)),
            ("one", Arg::from(by)),
            ("other", Arg::from(step.node)),
            ("first", vote_value_arg(Some(commands[0]))),
            ("second", vote_value_arg(Some(commands[1]))),
            ("guilty", Arg::Nodes(guilty)),
            ("weight", Arg::from(rule.weight(guilty))),
            ("total", Arg::from(rule.total())),
        ];
        args.extend(
            evidence
                .convicted
                .first()
                .into_iter()
                .flat_map(|(node, votes)| conflicting_votes_args(self.spec, *node, votes)),
        );
        let text = match guilty.len() {
            0 => fork,
            1 => text!("{fork} Evidence: {signed}."),
            _ => text!(
                "{fork} Evidence: {signed}. Conflicting signatures prove misbehaviour by {guilty} \
                 ({weight} of {total} votes)."
            ),
        };
        self.evidence = Some(evidence);
        let cells = vec![(by, slot), (step.node, slot)];
        Witness { text, args, nodes: [by, step.node].into_iter().collect(), cells, quorums: None }
    }
}

impl Hash for NoFork {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.first_commits.hash(state);
    }
}

impl Property for NoFork {
    fn word(&self) -> &'static PropertySpec {
        &DESCRIPTION
    }

    fn is_of_honest_nodes(&self) -> bool {
        true
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &ObservedStep<'_>) -> Option<Witness> {
        step.decided.iter().find_map(|&(slot, Entry { command, .. })| {
            let index = slot.0 as usize;
            self.first_commits.resize(self.first_commits.len().max(index + 1), None);
            let (first, by) = *self.first_commits[index].get_or_insert((command, step.node));
            (first != command).then(|| self.fork_witness(nodes, step, slot, [first, command], by))
        })
    }

    fn evidence(&self) -> Option<ForkEvidence> {
        self.evidence.clone()
    }
}
