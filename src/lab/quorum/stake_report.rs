//! The JSON report for stakes that have no equivalent small weights. Each field is either exact or omitted.

use super::count::Count;
use super::facts::DOWN;
use super::question::Staked;
use super::report::{NOT_MEETING, PAIRS_NODES_MAX, by_name, count, count_disjoint};
use super::spec::{READ, WRITE};
use super::stake_diagram::StakeDiagram;
use super::subset_sum::{self, Undecided};
use super::{MINIMAL_LISTED_MAX, Stake};
use crate::model::{NodeId, NodeSet};
use serde_json::{Map, Value, json};
use std::cmp::Reverse;

/// The maximum number of node names in a list of minimal quorums, which limits a report to megabytes.
const NAMES_MAX: u64 = 2_000_000;

const UNDECIDED: &str = "the thresholds add up to no more than the total, and the search for two disjoint quorums \
    (subset sum) gave up";
const TOO_VARIED: &str = "there are too many different sums of stakes to count the sets exactly";
const TOO_LONG: &str = "the list would be too long";

/// Two quorums that share no node, if there are any.
type Apart = Result<Option<[Vec<usize>; 2]>, Undecided>;

struct Report<'a> {
    names: &'a [String],
    stakes: Vec<u128>,
    total: u128,
    fields: Map<String, Value>,
    left_out: Map<String, Value>,
}

/// Computes the fields of [`RuleQuery::report`](super::spec::RuleQuery::report), except the echoed query and its
/// votes. Fields that cannot be computed are listed in `left_out`.
pub(super) fn report(question: &Staked) -> Map<String, Value> {
    let stakes: Vec<u128> = question.stakes.iter().map(|stake| stake.get()).collect();
    let (names, total) = (&question.nodes[..], stakes.iter().sum());
    let mut report = Report { names, stakes, total, fields: Map::new(), left_out: Map::new() };
    let [r, w] = question.thresholds.map(Stake::get);
    report.tell("nodes", Ok(names.into()));
    for (prefix, threshold) in [("read_", r), ("write_", w), ("", r.max(w))] {
        report.survival(prefix, threshold);
    }
    let read = StakeDiagram::new(&report.stakes, r);
    let other = (r != w).then(|| StakeDiagram::new(&report.stakes, w));
    let diagrams = [read.as_ref(), other.as_ref().unwrap_or(&read).as_ref()];
    report.chances(diagrams, if r > w { READ } else { WRITE }, r == w);
    let reads = report.phase(if r == w { &["read", "write"] } else { &["read"] }, r, diagrams[READ]);
    let writes = if r == w { reads.clone() } else { report.phase(&["write"], w, diagrams[WRITE]) };
    let minimal = reads.zip(writes).map(<[_; 2]>::from);
    report.meetings(r, w, minimal.as_ref());
    #[cfg(feature = "strategies")]
    if report.fields.get("valid") != Some(&Value::Bool(false)) {
        report.strategies(question, minimal.as_ref());
    }
    if !report.left_out.is_empty() {
        report.fields.insert("left_out".into(), report.left_out.into());
    }
    report.fields
}

impl Report<'_> {
    fn tell(&mut self, field: &str, value: Result<Value, &str>) {
        match value {
            Ok(value) => self.fields.insert(field.into(), value),
            Err(reason) => self.left_out.insert(field.into(), reason.into()),
        };
    }

    fn named(&self, nodes: &[usize]) -> Value {
        nodes.iter().map(|node| self.names[*node].as_str()).collect()
    }

    /// Returns the minimum number of nodes whose stakes reach `amount`, or `None` if the total stake is less.
    fn fewest(&self, amount: u128) -> Option<usize> {
        let mut stakes = self.stakes.clone();
        stakes.sort_unstable_by_key(|stake| Reverse(*stake));
        let mut sum = 0;
        let last = stakes.iter().position(|stake| {
            sum += stake;
            sum >= amount
        });
        last.map(|last| last + 1)
    }

    fn survival(&mut self, prefix: &str, threshold: u128) {
        let spare = self.total.checked_sub(threshold);
        let resilience = spare.and_then(|spare| self.fewest(spare + 1)).map(|fatal| fatal - 1);
        let single: Vec<usize> =
            (0..self.stakes.len()).filter(|node| Some(self.stakes[*node]) <= spare).collect();
        self.tell(&format!("{prefix}resilience"), Ok(resilience.into()));
        self.tell(&format!("{prefix}survives_single"), Ok(self.named(&single)));
    }

    /// Adds the `availability` and `power` fields, each of which covers both phases.
    fn chances(&mut self, diagrams: [Option<&StakeDiagram>; 2], stricter: usize, are_equal: bool) {
        let both = diagrams[READ].zip(diagrams[WRITE]).ok_or(TOO_VARIED);
        let availability = both.map(|(read, write)| {
            let at = |(text, down): (&str, f64)| {
                let up = [read, write].map(|phase| phase.availability(1.0 - down));
                (text.to_owned(), json!({ "read": up[READ], "write": up[WRITE], "both": up[stricter] }))
            };
            Map::from_iter(DOWN.map(at)).into()
        });
        let power = both.map(|(read, write)| {
            let read = by_name(read.power(), self.names);
            let write = if are_equal { read.clone() } else { by_name(write.power(), self.names) };
            json!({ "read": read, "write": write })
        });
        self.tell("availability", availability);
        self.tell("power", power);
    }

    /// Adds the fields of the phases with this threshold, and returns their minimal quorums if the report lists them.
    fn phase(
        &mut self,
        names: &[&str],
        threshold: u128,
        diagram: Option<&StakeDiagram>,
    ) -> Option<Vec<Vec<usize>>> {
        let diagram = diagram.ok_or(TOO_VARIED);
        let profile =
            diagram.map(StakeDiagram::minimal_profile).map(|(count, largest)| (count.to_json(), largest));
        let minimal = profile.clone().and_then(|(count, largest)| {
            match count.as_u64().filter(|count| *count <= MINIMAL_LISTED_MAX as u64) {
                Some(count) if count * largest.unwrap_or(0) as u64 > NAMES_MAX => Err(TOO_LONG),
                Some(_) => Ok(Some(diagram?.minimal_quorums())),
                None => Ok(None),
            }
        });
        let live = diagram.and_then(|diagram| diagram.live_by_size().ok_or(TOO_VARIED));
        let live = live.map(|counts| counts.iter().map(Count::to_json).collect::<Value>());
        for name in names {
            let named =
                |quorums: &Vec<Vec<usize>>| quorums.iter().map(|own| self.named(own)).collect::<Value>();
            let listed =
                minimal.as_ref().map(|quorums| quorums.as_ref().map(named).into()).map_err(|why| *why);
            self.tell(&format!("min_{name}_quorums"), listed);
            self.tell(&format!("min_{name}_size"), Ok(self.fewest(threshold).into()));
            self.tell(&format!("max_{name}_size"), profile.clone().map(|(_, largest)| largest.into()));
            self.tell(&format!("n_min_{name}_quorums"), profile.clone().map(|(count, _)| count));
            self.tell(&format!("live_sets_with_{name}_quorum_by_size"), live.clone());
        }
        minimal.ok().flatten()
    }

    fn meetings(&mut self, r: u128, w: u128, minimal: Option<&[Vec<Vec<usize>>; 2]>) {
        let meets = |apart: &Apart| apart.as_ref().map(Option::is_none).map_err(|Undecided| UNDECIDED);
        let across = self.apart(r, w);
        for (name, own) in [("read", r), ("write", w)] {
            let meets = if r == w { meets(&across) } else { meets(&self.apart(own, own)) };
            self.tell(&format!("every_{name}_meets_every_{name}"), meets.map(Value::from));
        }
        self.tell("every_read_meets_every_write", meets(&across).map(Value::from));
        self.tell("valid", meets(&across).map(|meets| (meets && r.max(w) <= self.total).into()));
        if let Ok(Some(witness)) = across {
            let nodes = self.names.len();
            let pairs = minimal.filter(|_| nodes <= PAIRS_NODES_MAX).map(|minimal| {
                let [reads, writes] = minimal.each_ref().map(|quorums| node_sets(quorums));
                count(count_disjoint(&reads, &writes, nodes))
            });
            self.tell("witness", Ok(witness.iter().map(|quorum| self.named(quorum)).collect()));
            self.tell("disjoint_pairs", Ok(pairs.into()));
            self.tell("quoracle_error", Ok(NOT_MEETING.into()));
        }
    }

    /// Searches for two disjoint quorums. A set and its complement are both quorums if the set's stake is between
    /// `first` and the total minus `second`.
    fn apart(&self, first: u128, second: u128) -> Apart {
        let Some(most) = self.total.checked_sub(second) else { return Ok(None) };
        Ok(subset_sum::within(&self.stakes, first, most)?.map(|one| {
            let rest = (0..self.stakes.len()).filter(|node| !one.contains(node)).collect();
            [self.minimal_within(one, first), self.minimal_within(rest, second)]
        }))
    }

    /// Shrinks a quorum to a minimal one by keeping its heaviest members until they reach the threshold.
    fn minimal_within(&self, mut nodes: Vec<usize>, threshold: u128) -> Vec<usize> {
        nodes.sort_by_key(|node| (Reverse(self.stakes[*node]), *node));
        let mut sum = 0;
        nodes.retain(|node| {
            let is_needed = sum < threshold;
            sum += self.stakes[*node];
            is_needed
        });
        nodes.sort_unstable();
        nodes
    }

    /// Adds the metrics of the optimal strategies, using an expression that lists the minimal quorums.
    #[cfg(feature = "strategies")]
    fn strategies(&mut self, question: &Staked, minimal: Option<&[Vec<Vec<usize>>; 2]>) {
        use super::{Expr, Rule};
        use crate::model::NODES_MAX;
        const QUORUMS_MAX: usize = 2_000;
        let nodes = self.names.len();
        let is_small =
            |minimal: &&[Vec<_>; 2]| nodes <= NODES_MAX && minimal.iter().all(|own| own.len() <= QUORUMS_MAX);
        if let Some(minimal) = minimal.filter(is_small).filter(|_| self.fields.contains_key("valid")) {
            let all = |quorum: &NodeSet| Expr::all(quorum.iter().map(Expr::Node).collect());
            let any =
                |quorums: &Vec<Vec<usize>>| Some(Expr::any(node_sets(quorums).iter().map(all).collect()));
            let row = question.row(Rule::majority(nodes, 2).with(minimal.iter().map(any).collect()));
            if let Value::Object(fields) = row.strategies() {
                self.fields.extend(fields);
            }
            return;
        }
        let reason = format!(
            "strategies need at most {NODES_MAX} nodes, and small weights with the same quorums or at most \
             {QUORUMS_MAX} minimal quorums"
        );
        for field in super::worth::fields(question.costs.is_some(), question.wish.is_some()) {
            self.tell(field, Err(&reason));
        }
    }
}

fn node_sets(quorums: &[Vec<usize>]) -> Vec<NodeSet> {
    quorums.iter().map(|quorum| quorum.iter().copied().map(NodeId::at).collect()).collect()
}
