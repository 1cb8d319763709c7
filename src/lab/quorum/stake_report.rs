//! The JSON report for stakes that have no equivalent small weights. Each field is either exact or omitted.

use super::count::BigCount;
use super::facts::FAILURE_PROBABILITIES;
use super::query::StakeQuery;
use super::report::{
    PAIR_COUNTING_NODES_MAX, QUORACLE_NO_OVERLAP_ERROR, count_disjoint, count_to_json, json_by_node_name,
};
use super::spec::{READ, WRITE};
use super::stake_bdd::StakeBdd;
use super::subset_sum::{self, SubsetSearchGaveUp};
use super::{MINIMAL_LISTED_MAX, Stake};
use crate::model::{CompactSort, NodeId, NodeSet};
use serde_json::{Map, Value, json};
use std::cmp::Reverse;

/// The maximum number of node names in a list of minimal quorums, which limits a report to megabytes.
const LISTED_NAMES_MAX: u64 = 2_000_000;

const REASON_SEARCH_GAVE_UP: &str = "the thresholds add up to no more than the total, and the search for two disjoint quorums \
    (subset sum) gave up";
const REASON_TOO_MANY_SUMS: &str = "there are too many different sums of stakes to count the sets exactly";
const REASON_LIST_TOO_LONG: &str = "the list would be too long";

/// Two quorums that share no node, if there are any.
type DisjointSearchResult = Result<Option<[Vec<usize>; 2]>, SubsetSearchGaveUp>;

struct StakeReportBuilder<'a> {
    node_names: &'a [String],
    stakes: Vec<u128>,
    total_stake: u128,
    fields: Map<String, Value>,
    omitted_field_reasons: Map<String, Value>,
}

/// Computes the fields of [`RuleQuery::report`](super::spec::RuleQuery::report), except the echoed query and its
/// votes. Fields that cannot be computed are listed in `left_out`.
pub(super) fn build_report(query: &StakeQuery) -> Map<String, Value> {
    let stakes: Vec<u128> = query.stakes.iter().map(|stake| stake.get()).collect();
    let (node_names, total_stake) = (&query.node_names[..], stakes.iter().sum());
    let mut report = StakeReportBuilder {
        node_names,
        stakes,
        total_stake,
        fields: Map::new(),
        omitted_field_reasons: Map::new(),
    };
    let [r, w] = query.thresholds.map(Stake::get);
    report.add_field("nodes", Ok(node_names.into()));
    for (prefix, threshold) in [("read_", r), ("write_", w), ("", r.max(w))] {
        report.add_fault_tolerance(prefix, threshold);
    }
    let read = StakeBdd::new(&report.stakes, r);
    let other = (r != w).then(|| StakeBdd::new(&report.stakes, w));
    let diagrams = [read.as_ref(), other.as_ref().unwrap_or(&read).as_ref()];
    report.add_availability_and_power(diagrams, if r > w { READ } else { WRITE }, r == w);
    let reads =
        report.add_phase_fields(if r == w { &["read", "write"] } else { &["read"] }, r, diagrams[READ]);
    let writes = if r == w { reads.clone() } else { report.add_phase_fields(&["write"], w, diagrams[WRITE]) };
    let minimal = reads.zip(writes).map(<[_; 2]>::from);
    report.add_overlap_fields(r, w, minimal.as_ref());
    #[cfg(feature = "strategies")]
    if report.fields.get("valid") != Some(&Value::Bool(false)) {
        report.add_strategy_fields(query, minimal.as_ref());
    }
    if !report.omitted_field_reasons.is_empty() {
        report.fields.insert("left_out".into(), report.omitted_field_reasons.into());
    }
    report.fields
}

impl StakeReportBuilder<'_> {
    fn add_field(&mut self, field: &str, value: Result<Value, &str>) {
        match value {
            Ok(value) => self.fields.insert(field.into(), value),
            Err(reason) => self.omitted_field_reasons.insert(field.into(), reason.into()),
        };
    }

    fn node_names_to_json(&self, nodes: &[usize]) -> Value {
        nodes.iter().map(|node| self.node_names[*node].as_str()).collect()
    }

    /// Returns the minimum number of nodes whose stakes reach `amount`, or `None` if the total stake is less.
    fn min_nodes_to_reach(&self, amount: u128) -> Option<usize> {
        let mut stakes = self.stakes.clone();
        stakes.compact_sort_by_key(|stake| Reverse(*stake));
        let mut sum = 0;
        let last = stakes.iter().position(|stake| {
            sum += stake;
            sum >= amount
        });
        last.map(|last| last + 1)
    }

    fn add_fault_tolerance(&mut self, prefix: &str, threshold: u128) {
        let spare = self.total_stake.checked_sub(threshold);
        let resilience = spare.and_then(|spare| self.min_nodes_to_reach(spare + 1)).map(|fatal| fatal - 1);
        let single: Vec<usize> =
            (0..self.stakes.len()).filter(|node| Some(self.stakes[*node]) <= spare).collect();
        self.add_field(&format!("{prefix}resilience"), Ok(resilience.into()));
        self.add_field(&format!("{prefix}survives_single"), Ok(self.node_names_to_json(&single)));
    }

    /// Adds the `availability` and `power` fields, each of which covers both phases.
    fn add_availability_and_power(
        &mut self,
        diagrams: [Option<&StakeBdd>; 2],
        stricter: usize,
        are_equal: bool,
    ) {
        let both = diagrams[READ].zip(diagrams[WRITE]).ok_or(REASON_TOO_MANY_SUMS);
        let availability = both.map(|(read, write)| {
            let at = |(text, down): (&str, f64)| {
                let up = [read, write].map(|phase| phase.availability(1.0 - down));
                (text.to_owned(), json!({ "read": up[READ], "write": up[WRITE], "both": up[stricter] }))
            };
            Map::from_iter(FAILURE_PROBABILITIES.map(at)).into()
        });
        let power = both.map(|(read, write)| {
            let read = json_by_node_name(read.voting_power(), self.node_names);
            let write = if are_equal {
                read.clone()
            } else {
                json_by_node_name(write.voting_power(), self.node_names)
            };
            json!({ "read": read, "write": write })
        });
        self.add_field("availability", availability);
        self.add_field("power", power);
    }

    /// Adds the fields of the phases with this threshold, and returns their minimal quorums if the report lists them.
    fn add_phase_fields(
        &mut self,
        names: &[&str],
        threshold: u128,
        diagram: Option<&StakeBdd>,
    ) -> Option<Vec<Vec<usize>>> {
        let diagram = diagram.ok_or(REASON_TOO_MANY_SUMS);
        let profile =
            diagram.map(StakeBdd::minimal_quorum_stats).map(|(count, largest)| (count.to_json(), largest));
        let minimal = profile.clone().and_then(|(count, largest)| {
            match count.as_u64().filter(|count| *count <= MINIMAL_LISTED_MAX as u64) {
                Some(count) if count * largest.unwrap_or(0) as u64 > LISTED_NAMES_MAX => {
                    Err(REASON_LIST_TOO_LONG)
                }
                Some(_) => Ok(Some(diagram?.minimal_quorums())),
                None => Ok(None),
            }
        });
        let live = diagram.and_then(|diagram| diagram.quorum_counts_by_size().ok_or(REASON_TOO_MANY_SUMS));
        let live = live.map(|counts| counts.iter().map(BigCount::to_json).collect::<Value>());
        for name in names {
            let named = |quorums: &Vec<Vec<usize>>| {
                quorums.iter().map(|own| self.node_names_to_json(own)).collect::<Value>()
            };
            let listed =
                minimal.as_ref().map(|quorums| quorums.as_ref().map(named).into()).map_err(|why| *why);
            self.add_field(&format!("min_{name}_quorums"), listed);
            self.add_field(&format!("min_{name}_size"), Ok(self.min_nodes_to_reach(threshold).into()));
            self.add_field(&format!("max_{name}_size"), profile.clone().map(|(_, largest)| largest.into()));
            self.add_field(&format!("n_min_{name}_quorums"), profile.clone().map(|(count, _)| count));
            self.add_field(&format!("live_sets_with_{name}_quorum_by_size"), live.clone());
        }
        minimal.ok().flatten()
    }

    fn add_overlap_fields(&mut self, r: u128, w: u128, minimal: Option<&[Vec<Vec<usize>>; 2]>) {
        let meets = |apart: &DisjointSearchResult| {
            apart.as_ref().map(Option::is_none).map_err(|SubsetSearchGaveUp| REASON_SEARCH_GAVE_UP)
        };
        let across = self.find_disjoint_quorums(r, w);
        for (name, own) in [("read", r), ("write", w)] {
            let meets = if r == w { meets(&across) } else { meets(&self.find_disjoint_quorums(own, own)) };
            self.add_field(&format!("every_{name}_meets_every_{name}"), meets.map(Value::from));
        }
        self.add_field("every_read_meets_every_write", meets(&across).map(Value::from));
        self.add_field("valid", meets(&across).map(|meets| (meets && r.max(w) <= self.total_stake).into()));
        if let Ok(Some(witness)) = across {
            let nodes = self.node_names.len();
            let pairs = minimal.filter(|_| nodes <= PAIR_COUNTING_NODES_MAX).map(|minimal| {
                let [reads, writes] = minimal.each_ref().map(|quorums| to_node_sets(quorums));
                count_to_json(count_disjoint(&reads, &writes, nodes))
            });
            self.add_field(
                "witness",
                Ok(witness.iter().map(|quorum| self.node_names_to_json(quorum)).collect()),
            );
            self.add_field("disjoint_pairs", Ok(pairs.into()));
            self.add_field("quoracle_error", Ok(QUORACLE_NO_OVERLAP_ERROR.into()));
        }
    }

    /// Searches for two disjoint quorums. A set and its complement are both quorums if the set's stake is between
    /// `first` and the total minus `second`.
    fn find_disjoint_quorums(&self, first: u128, second: u128) -> DisjointSearchResult {
        let Some(most) = self.total_stake.checked_sub(second) else { return Ok(None) };
        Ok(subset_sum::find_subset(&self.stakes, first, most)?.map(|one| {
            let rest = (0..self.stakes.len()).filter(|node| !one.contains(node)).collect();
            [self.shrink_to_minimal(one, first), self.shrink_to_minimal(rest, second)]
        }))
    }

    /// Shrinks a quorum to a minimal one by keeping its heaviest members until they reach the threshold.
    fn shrink_to_minimal(&self, mut nodes: Vec<usize>, threshold: u128) -> Vec<usize> {
        nodes.compact_sort_by_key(|node| (Reverse(self.stakes[*node]), *node));
        let mut sum = 0;
        nodes.retain(|node| {
            let is_needed = sum < threshold;
            sum += self.stakes[*node];
            is_needed
        });
        nodes.compact_sort();
        nodes
    }

    /// Adds the metrics of the optimal strategies, using an expression that lists the minimal quorums.
    #[cfg(feature = "strategies")]
    fn add_strategy_fields(&mut self, query: &StakeQuery, minimal: Option<&[Vec<Vec<usize>>; 2]>) {
        use super::{Expr, Rule};
        use crate::model::NODES_MAX;
        const QUORUMS_MAX: usize = 2_000;
        let nodes = self.node_names.len();
        let is_small =
            |minimal: &&[Vec<_>; 2]| nodes <= NODES_MAX && minimal.iter().all(|own| own.len() <= QUORUMS_MAX);
        if let Some(minimal) = minimal.filter(is_small).filter(|_| self.fields.contains_key("valid")) {
            let all = |quorum: &NodeSet| Expr::all(quorum.iter().map(Expr::Node).collect());
            let any =
                |quorums: &Vec<Vec<usize>>| Some(Expr::any(to_node_sets(quorums).iter().map(all).collect()));
            let row = query.to_rule_query(Rule::majority(nodes, 2).with(minimal.iter().map(any).collect()));
            if let Value::Object(fields) = row.strategy_report() {
                self.fields.extend(fields);
            }
            return;
        }
        let reason = format!(
            "strategies need at most {NODES_MAX} nodes, and small weights with the same quorums or at most \
             {QUORUMS_MAX} minimal quorums"
        );
        for field in
            super::strategy_report::field_names(query.costs.is_some(), query.strategy_request.is_some())
        {
            self.add_field(field, Err(&reason));
        }
    }
}

fn to_node_sets(quorums: &[Vec<usize>]) -> Vec<NodeSet> {
    quorums.iter().map(|quorum| quorum.iter().copied().map(NodeId::at).collect()).collect()
}
