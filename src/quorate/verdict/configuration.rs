//! Analyses the guarantees that a cluster's quorum rules provide in every possible run.

use crate::model::{COPIES, NodeId, NodeSet, Rule, Spec, Text};
use crate::quorum::{QuorumCrashTolerance, find_disjoint_quorums, fork_sides, survival};
use crate::sim::{ReconfigurationMethod, SimulatedRun};

/// Two quorums that are required to overlap but are disjoint.
#[derive(Clone, Copy, Debug)]
pub struct MissingQuorumOverlap {
    /// The two quorums.
    pub quorums: [NodeSet; 2],
    /// A description of what can go wrong because the two quorums are disjoint.
    pub consequence: Text,
    /// Whether both are quorums of the same phase.
    pub is_same_phase: bool,
    /// Whether the first is a quorum from before a change by hand.
    pub is_across_change: bool,
}

/// The quorum rules of a cluster. They are analysed on demand because the analysis can be slow.
#[derive(Clone, Debug, Default)]
pub struct QuorumConfiguration {
    spec: Option<&'static Spec>,
    /// The quorum rule of each group of nodes that decides separately, such as a shard.
    rules: Vec<Rule>,
    /// Whether the protocol acknowledges a write only after a quorum, as defined by `rules`, has accepted it.
    writes_need_quorums: bool,
    /// Whether writes also need a coordinator or participants, which no quorum can replace.
    pub(crate) needs_specific_nodes: bool,
    /// The earlier rules whose quorums must overlap with those of `rules`, because a change by hand replaced them.
    replaced: Vec<Rule>,
}

impl PartialEq for QuorumConfiguration {
    fn eq(&self, other: &Self) -> bool {
        let key = |this: &Self| (this.spec.map(|spec| spec.id), this.writes_need_quorums);
        key(self) == key(other) && (&self.rules, &self.replaced) == (&other.rules, &other.replaced)
    }
}

impl Eq for QuorumConfiguration {}

impl QuorumConfiguration {
    pub(crate) const fn new(spec: &'static Spec, rules: Vec<Rule>) -> Self {
        Self {
            spec: Some(spec),
            rules,
            writes_need_quorums: false,
            needs_specific_nodes: false,
            replaced: Vec::new(),
        }
    }

    pub(super) fn from_run(run: &dyn SimulatedRun) -> Self {
        // Each node reports its write path when it starts.
        let first = || run.write_paths().iter().take(run.rule().nodes());
        let mut rules: Vec<Rule> = first().map(|change| change.rule.clone()).collect();
        rules.dedup();
        let has_copies = run.spec().settings.iter().any(|setting| setting.id == COPIES);
        let needs_quorums = first().any(|change| change.path.quorum_phase_mask != 0) && !has_copies;
        Self {
            writes_need_quorums: needs_quorums && !run.spec().phases.is_empty(),
            needs_specific_nodes: run.write_paths().iter().any(|change| {
                // Byzantine protocols replace their coordinator.
                !change.path.participants.is_empty()
                    || change.path.coordinator.is_some() && run.spec().byzantine.is_none()
            }),
            ..Self::new(run.spec(), rules)
        }
    }

    /// Returns the configuration after each change of weights that a run makes, given the one with which it starts.
    pub(super) fn after_changes(&self, run: &dyn SimulatedRun) -> Vec<Self> {
        let is_used = |rule: &Rule| {
            run.write_paths().iter().any(|change| change.rule.next().unwrap_or(&change.rule) == rule)
        };
        let (mut earlier, mut later) = (self.rules.clone(), Vec::new());
        for change in run.plan().changes.iter().filter(|change| change.at <= run.computed()) {
            let is_by_hand = change.by == ReconfigurationMethod::Hand;
            if self.rules.len() == 1 && (is_by_hand || is_used(&change.rule)) {
                let replaced = if is_by_hand { earlier.clone() } else { Vec::new() };
                later.push(Self { rules: vec![change.rule.clone()], replaced, ..self.clone() });
                earlier.push(change.rule.clone());
            }
        }
        later
    }

    /// Returns the first pair of quorums that are required to overlap but are disjoint.
    #[must_use]
    pub(crate) fn disjoint_quorums(&self) -> Option<MissingQuorumOverlap> {
        let own = self.rules.iter().map(|rule| (rule, rule, false));
        let across = self.replaced.iter().rev().map(|old| (old, &self.rules[0], true));
        own.chain(across).find_map(|(old, new, is_across_change)| {
            let quorums = find_missing_overlap(self.spec?, &old.with_twins(&[]), &new.with_twins(&[]))?;
            Some(MissingQuorumOverlap { is_across_change, ..quorums })
        })
    }

    /// Returns the node with the highest weight if the protocol is Byzantine fault tolerant and that node alone
    /// could fork the log.
    #[must_use]
    pub(crate) fn node_able_to_fork_alone(&self) -> Option<NodeId> {
        let (spec, rule) = (self.spec.filter(|spec| spec.byzantine.is_some())?, self.rules.first()?);
        let phases: Vec<_> = spec.must_meet.iter().map(|pair| (pair.a, pair.b)).collect();
        let heaviest = NodeId::all(rule.originals()).rev().max_by_key(|node| rule.weight_of(*node))?;
        fork_sides(rule, &phases, NodeSet::only(heaviest)).map(|_| heaviest)
    }

    /// Returns the maximum Byzantine weight at which any two quorums still share an honest node. Returns `None`
    /// unless the protocol is Byzantine fault tolerant and its quorums are defined by vote thresholds.
    #[must_use]
    pub(crate) fn byzantine_weight_tolerated(&self) -> Option<u32> {
        let spec = self.spec.filter(|spec| spec.byzantine.is_some())?;
        let rule = self.rules.first().filter(|rule| rule.phase_exprs().is_empty())?;
        let both = spec.must_meet.iter().map(|pair| rule.threshold(pair.a).0 + rule.threshold(pair.b).0);
        Some(both.min()?.saturating_sub(rule.total().0 + 1))
    }

    /// Returns the smallest set of nodes that reaches the highest threshold, and that threshold. The nodes are
    /// paired with their weights and sorted by descending weight.
    pub(crate) fn smallest_weighted_quorum(&self) -> Option<(Vec<(NodeId, u32)>, u32)> {
        let [rule] = &self.rules[..] else { return None };
        let rule = Some(rule.with_twins(&[]))
            .filter(|rule| self.writes_need_quorums && rule.phase_exprs().is_empty())?;
        let (needed, mut left, mut found) = (rule.thresholds().into_iter().max()?, rule.voters(), Vec::new());
        while rule.weight(rule.voters().minus(left)).0 < needed {
            let node = left.iter().min_by_key(|node| u32::MAX - rule.weight_of(*node).0)?;
            left = left.minus(NodeSet::only(node));
            found.push((node, rule.weight_of(node).0));
        }
        Some((found, needed))
    }

    /// Returns the quorum threshold and the total votes, or `None` unless all phases and nodes use the same threshold.
    pub(crate) fn threshold_and_total(&self) -> Option<(u32, u32)> {
        let [rule] = &self.rules[..] else { return None };
        let mut thresholds = rule.thresholds();
        thresholds.dedup();
        (self.writes_need_quorums && rule.phase_exprs().is_empty() && thresholds.len() == 1)
            .then(|| (thresholds[0], rule.total().0))
    }

    /// Returns the smallest set of nodes whose crash leaves no quorum, the remaining votes and the required votes.
    /// Returns `None` unless quorums are defined by vote thresholds.
    #[must_use]
    pub(crate) fn smallest_fatal_crash_set(&self) -> Option<(NodeSet, u32, u32)> {
        let of_rule = |rule: &Rule| {
            let rule = Some(rule.with_twins(&[])).filter(|rule| rule.phase_exprs().is_empty())?;
            let (needed, mut left) = (rule.thresholds().into_iter().max()?, rule.voters());
            while rule.weight(left).0 >= needed {
                left = left
                    .minus(NodeSet::only(left.iter().min_by_key(|node| u32::MAX - rule.weight_of(*node).0)?));
            }
            Some((rule.voters().minus(left), rule.weight(left).0, needed))
        };
        self.rules
            .iter()
            .filter(|_| self.writes_need_quorums)
            .filter_map(of_rule)
            .min_by_key(|(nodes, ..)| nodes.len())
    }

    /// Returns the number of arbitrary crashes that the cluster tolerates, and the size of the smallest set that is
    /// a quorum in every phase. Returns `None` if writes do not depend on quorums or no quorum exists.
    #[must_use]
    pub(crate) fn crash_tolerance_and_min_quorum_size(&self) -> Option<(u32, u32)> {
        let of_rule = |rule: &Rule| {
            let QuorumCrashTolerance { available, any, largest, .. } =
                survival(&rule.with_twins(&[]), &Vec::from_iter(0..rule.phases()));
            available.then_some((any, (rule.originals() - largest.len()) as u32))
        };
        let each: Vec<_> =
            self.rules.iter().filter(|_| self.writes_need_quorums).map(of_rule).collect::<Option<_>>()?;
        each.into_iter().reduce(|one, other| (one.0.min(other.0), one.1.min(other.1)))
    }
}

/// Returns a quorum of `old` and a quorum of `new` that the protocol requires to overlap, if they are disjoint.
pub(crate) fn find_missing_overlap(spec: &Spec, old: &Rule, new: &Rule) -> Option<MissingQuorumOverlap> {
    spec.must_meet.iter().find_map(|pair| {
        let quorums = find_disjoint_quorums(old, pair.a, new, pair.b)
            .or_else(|| (old != new).then(|| find_disjoint_quorums(old, pair.b, new, pair.a))?)?;
        Some(MissingQuorumOverlap {
            quorums: quorums.into(),
            consequence: pair.why,
            is_same_phase: pair.a == pair.b,
            is_across_change: false,
        })
    })
}
