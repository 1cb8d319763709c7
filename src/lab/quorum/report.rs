//! Formats the analysis of a read/write quorum system as JSON.

use super::facts::{FAILURE_PROBABILITIES, PhaseFaultTolerance, PhaseQuorumMetrics, ReadWriteQuorumAnalysis};
use super::spec::{READ, RuleQuery, WRITE};
use super::{QuorumAnalysisError, Stake};
use crate::model::{NodeId, NodeSet};
use serde_json::{Map, Value, json};

/// The largest number of nodes for which disjoint pairs are counted, because this takes one entry
/// for each of the 2ⁿ sets.
pub(super) const PAIR_COUNTING_NODES_MAX: usize = 20;

/// The message with which quoracle rejects a system.
pub(super) const QUORACLE_NO_OVERLAP_ERROR: &str = "Not all read quorums intersect all write quorums";

impl RuleQuery {
    /// Analyses the quorum system and returns the results as JSON.
    ///
    /// These fields exist for reads and, with corresponding names, for writes: `n_min_read_quorums`,
    /// `min_read_size`, `max_read_size` (in nodes), `min_read_quorums` (sorted by size, then by nodes),
    /// `read_resilience` (`resilience` for both phases; in nodes), `read_survives_single` (`survives_single`;
    /// the nodes that may be down alone) and `live_sets_with_read_quorum_by_size` (from 0 nodes on).
    /// `power.read` gives each node's share; the shares add up to 1. `availability` has `read`, `write` and
    /// `both` for each probability that a node is *down*. `every_read_meets_every_write` and the similar
    /// fields are exact. If some reads and writes do not meet, there are three more fields: `witness`, a read
    /// and a write quorum that are disjoint; `disjoint_pairs`, the number of such pairs of minimal quorums
    /// (null above 20 nodes, or if a list is null); and `quoracle_error`, the message with which quoracle
    /// rejects the system. `valid` means that all reads meet all writes, and that both have quorums.
    ///
    /// Weighted systems also report each node's `votes`, their `total`, the thresholds `r` and `w`, and whether r +
    /// w (`rule_holds`), 2r (`read_rule_holds`) and 2w (`write_rule_holds`) exceed the total. Other systems report
    /// the expressions `reads` and `writes`.
    ///
    /// Sizes and resilience are null if there is no quorum. Lists of more than
    /// `MINIMAL_LISTED_MAX` minimal quorums are null. Counts from 2⁶⁴ on, which
    /// do not fit into JSON numbers, are strings of digits.
    ///
    /// With the `strategies` feature, a valid system also reports its optimal `load`, `load_exact` (a proven
    /// fraction) and `network_load_opt` for several read fractions. `load_f1_fr0.5` is the load with 50% reads if
    /// any one contacted node may fail, or null if no strategy tolerates that. With `node_params`, the report adds
    /// `het_capacity` (in requests per unit of time), `latency_opt_ms` and `latency_ms_at_1.25x_load_fr0.5_het`,
    /// which is the lowest latency with 50% reads and at most 5/4 of the optimal load. `strategy` is the requested
    /// strategy, or null if none exists. Values that would take too long are null, and `no_strategy` gives the
    /// reason.
    ///
    /// # Errors
    ///
    /// If the system is too large to be analysed. This never happens with votes.
    ///
    /// ```
    /// use quorate_lab::quorum::spec::RuleQuery;
    /// let row = r#"{"threshold": {"n": 4, "r": 2, "w": 2}, "nodes": ["a", "b", "c", "d"]}"#;
    /// let seen = RuleQuery::parse(row)?.report()?;
    /// assert_eq!(seen["valid"], false);
    /// assert_eq!(seen["witness"], serde_json::json!([["a", "b"], ["c", "d"]]));
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn report(&self) -> Result<Value, QuorumAnalysisError> {
        let names = &self.nodes;
        let facts = ReadWriteQuorumAnalysis::from_rule(&self.rule)?;
        let mut report_json = Value::from(self.asked.clone());
        let mut add_fields = |more: Value| {
            if let (Value::Object(report_json), Value::Object(more)) = (&mut report_json, more) {
                report_json.extend(more);
            }
        };
        match (self.rule.phase_expr(READ), self.rule.phase_expr(WRITE)) {
            (Some(reads), Some(writes)) => {
                add_fields(
                    json!({ "reads": reads.format_with_names(names), "writes": writes.format_with_names(names) }),
                );
            }
            (Some(_) | None, _) => {
                let stakes: Vec<Stake> =
                    self.rule.weights().iter().map(|own| Stake::new((*own).into())).collect();
                let thresholds = [READ, WRITE].map(|phase| Stake::new(self.rule.threshold(phase).0.into()));
                add_fields(votes_to_json(&stakes, thresholds, names));
            }
        }
        let [read, write] = &facts.phases;
        let valid = facts.disjoint_read_write.is_none() && facts.combined_tolerance.resilience.is_some();
        add_fields(json!({
            "nodes": names,
            "valid": valid,
            "every_read_meets_every_write": facts.disjoint_read_write.is_none(),
            "every_read_meets_every_read": facts.disjoint_reads.is_none(),
            "every_write_meets_every_write": facts.disjoint_writes.is_none(),
            "resilience": facts.combined_tolerance.resilience,
            "survives_single": node_names_to_json(facts.combined_tolerance.tolerated_single_failures, names),
            "availability": availability_to_json([&read.tolerance, &write.tolerance, &facts.combined_tolerance]),
            "power": { "read": json_by_node_name(read.voting_power.clone(), names), "write": json_by_node_name(write.voting_power.clone(), names) },
        }));
        if let Some((apart_read, apart_write)) = facts.disjoint_read_write {
            add_fields(json!({
                "witness": [node_names_to_json(apart_read, names), node_names_to_json(apart_write, names)],
                "disjoint_pairs": disjoint_pair_count(&facts.phases, names.len()).map(count_to_json),
                "quoracle_error": QUORACLE_NO_OVERLAP_ERROR,
            }));
        }
        for (name, phase) in ["read", "write"].into_iter().zip(&facts.phases) {
            add_fields(phase_to_json(name, phase, names));
        }
        #[cfg(feature = "strategies")]
        if valid {
            add_fields(self.strategy_report());
        }
        Ok(report_json)
    }
}

/// Reports the votes and thresholds, and whether the sums of thresholds exceed the total.
pub(super) fn votes_to_json(stakes: &[Stake], [r, w]: [Stake; 2], names: &[String]) -> Value {
    let total: Stake = stakes.iter().copied().sum();
    let above = |votes: Stake| votes > total;
    json!({
        "votes": json_by_node_name(stakes.iter().map(|stake| stake.to_json()), names),
        "total": total.to_json(),
        "r": r.to_json(),
        "w": w.to_json(),
        "rule_holds": above(r + w),
        "read_rule_holds": above(r + r),
        "write_rule_holds": above(w + w),
    })
}

fn phase_to_json(name: &str, facts: &PhaseQuorumMetrics, names: &[String]) -> Value {
    let profile = &facts.minimal_quorum_stats;
    let size = |nodes: u32| (profile.count > 0).then_some(nodes);
    let quorums =
        |sets: &Vec<NodeSet>| sets.iter().map(|set| node_names_to_json(*set, names)).collect::<Value>();
    json!({
        format!("n_min_{name}_quorums"): count_to_json(profile.count),
        format!("min_{name}_size"): size(profile.size_min),
        format!("max_{name}_size"): size(profile.size_max),
        format!("min_{name}_quorums"): facts.minimal_quorums.as_ref().map(quorums),
        format!("{name}_resilience"): facts.tolerance.resilience,
        format!("{name}_survives_single"): node_names_to_json(facts.tolerance.tolerated_single_failures, names),
        format!("live_sets_with_{name}_quorum_by_size"):
            facts.quorum_counts_by_size.iter().copied().map(count_to_json).collect::<Value>(),
    })
}

fn availability_to_json([read, write, both]: [&PhaseFaultTolerance; 3]) -> Value {
    let at = |(place, (down, _)): (usize, &(&str, f64))| {
        let of = |survived: &PhaseFaultTolerance| survived.availability[place];
        ((*down).to_owned(), json!({ "read": of(read), "write": of(write), "both": of(both) }))
    };
    FAILURE_PROBABILITIES.iter().enumerate().map(at).collect::<Map<_, _>>().into()
}

/// The number of disjoint pairs of a minimal read quorum and a minimal write quorum.
fn disjoint_pair_count(phases: &[PhaseQuorumMetrics; 2], nodes: usize) -> Option<u128> {
    let [Some(reads), Some(writes)] = phases.each_ref().map(|phase| phase.minimal_quorums.as_ref()) else {
        return None;
    };
    (nodes <= PAIR_COUNTING_NODES_MAX).then(|| count_disjoint(reads, writes, nodes))
}

/// Counts the disjoint pairs of one set from each list, for at most [`PAIR_COUNTING_NODES_MAX`] nodes.
pub(super) fn count_disjoint(reads: &[NodeSet], writes: &[NodeSet], nodes: usize) -> u128 {
    // within[set]: the number of minimal write quorums inside the set. For each node, every set that has it
    // adds the number for the set without it.
    let mut within = vec![0u32; 1 << nodes];
    for set in writes {
        within[set.bits() as usize] = 1;
    }
    for node in NodeId::all(nodes) {
        let bit = 1 << node.index();
        for set in (0..within.len()).filter(|set| set & bit != 0) {
            within[set] += within[set ^ bit];
        }
    }
    let everyone = NodeSet::full(nodes);
    let rest = |read: &NodeSet| everyone.minus(*read).bits() as usize;
    reads.iter().map(|read| u128::from(within[rest(read)])).sum()
}

pub(super) fn node_names_to_json(set: NodeSet, names: &[String]) -> Value {
    set.iter().map(|node| names[node.index()].as_str()).collect()
}

pub(super) fn json_by_node_name<T: Into<Value>>(
    values: impl IntoIterator<Item = T>,
    names: &[String],
) -> Value {
    names.iter().cloned().zip(values.into_iter().map(Into::into)).collect::<Map<_, _>>().into()
}

pub(super) fn count_to_json(number: u128) -> Value {
    u64::try_from(number).map_or_else(|_| number.to_string().into(), Value::from)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn report(line: &str) -> Value {
        RuleQuery::parse(line).expect("a question").report().expect("an answer")
    }

    #[test]
    fn no_quorum_is_told_apart_from_a_small_one() {
        let row = RuleQuery::parse(r#"{"majority": {"n": 2}}"#).expect("a question");
        let report_json = RuleQuery { rule: crate::quorum::Rule::new(&[1, 1], &[3, 1]), ..row }
            .report()
            .expect("an answer");
        assert_eq!(report_json["valid"], false);
        assert_eq!(report_json["every_read_meets_every_write"], true);
        assert_eq!(report_json["min_read_quorums"], json!([]));
        assert_eq!(report_json["min_read_size"], Value::Null);
        assert_eq!(report_json["read_resilience"], Value::Null);
        assert_eq!(report_json["resilience"], Value::Null);
        assert_eq!(report_json["write_resilience"], 1);
        assert_eq!(report_json["min_write_quorums"], json!([["S1"], ["S2"]]));
    }

    #[test]
    fn the_largest_cluster_is_answered() {
        let report_json = report(r#"{"threshold": {"n": 101, "r": 51, "w": 51}}"#);
        assert_eq!(report_json["valid"], true);
        assert_eq!(report_json["n_min_read_quorums"], "199804427433372226016001220056");
        assert_eq!(report_json["min_read_quorums"], Value::Null);
        assert_eq!(report_json["resilience"], 50);
        assert_eq!(report_json["live_sets_with_read_quorum_by_size"][101], 1);
        let report_json = report(r#"{"threshold": {"n": 101, "r": 51, "w": 50}}"#);
        assert_eq!(report_json["witness"][0][50], "S51");
        assert_eq!(report_json["witness"][1][0], "S52");
        assert_eq!(report_json["disjoint_pairs"], Value::Null);
    }

    #[test]
    fn disjoint_pairs_are_counted() {
        let report_json = report(r#"{"threshold": {"n": 20, "r": 10, "w": 10}}"#);
        assert_eq!(report_json["n_min_read_quorums"], 184_756);
        assert_eq!(report_json["disjoint_pairs"], Value::Null, "too many to list");
        let report_json = report(r#"{"threshold": {"n": 6, "r": 2, "w": 3}}"#);
        assert_eq!(report_json["disjoint_pairs"], 15 * 4);
    }
}
