//! Queries about quorum systems that may have larger weights or more nodes than a [`Rule`] supports.

use super::report::votes_to_json;
use super::spec::{self, RuleQuery, SpecError, describe_json_value, join_path, spec_error};
use super::{NodeCost, QuorumAnalysisError, Rule, Stake, StrategyRequest, small_weights, stake_report};
use serde_json::{Map, Value};

/// The maximum number of nodes in a `threshold`, `weighted` or `majority` system of a [`QuorumQuery`].
// Counts of sets can reach 2ⁿ, and must stay within the range of an `f64`.
pub(crate) const VOTERS_MAX: usize = 1_000;

/// The largest threshold: the stake of the largest cluster.
const THRESHOLD_MAX: u128 = VOTERS_MAX as u128 * Stake::MAX.get();

/// A query about a quorum system. It accepts everything that a [`RuleQuery`] does, plus weights up to
/// [`Stake::MAX`] for up to `VOTERS_MAX` nodes.
///
/// ```
/// use quorate_lab::quorum::spec::QuorumQuery;
/// let line = r#"{"weighted": {"votes": ["1152921504606846976", 1500, 901], "r": 2402, "w": 2402}}"#;
/// let seen = QuorumQuery::parse(line)?.report()?;
/// assert_eq!(seen["valid"], true);
/// assert_eq!(seen["total"], "1152921504606849377");
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, PartialEq)]
pub struct QuorumQuery(QuorumQueryKind);

#[derive(Clone, Debug, PartialEq)]
enum QuorumQueryKind {
    Weighted(StakeQuery),
    Expression(RuleQuery),
}

/// A query about a weighted quorum system whose weights (stakes) may be too large for a [`RuleQuery`].
#[derive(Clone, Debug, PartialEq)]
pub(super) struct StakeQuery {
    echoed_fields: Map<String, Value>,
    pub stakes: Vec<Stake>,
    /// The read and write thresholds, each at least 1.
    pub thresholds: [Stake; 2],
    pub node_names: Vec<String>,
    pub costs: Option<Vec<NodeCost>>,
    pub strategy_request: Option<StrategyRequest>,
}

impl QuorumQuery {
    /// Parses one line of JSON. The [module documentation](super::spec) describes the format.
    ///
    /// # Errors
    ///
    /// Fails if the line is not JSON or not a valid query. The error gives the path and the expected value.
    pub fn parse(line: &str) -> Result<Self, SpecError> {
        let fields = spec::parse_json_line(line)?;
        let (system, path) = spec::system_fields(&fields)?;
        Ok(Self(match spec::detect_system_kind(system, path) {
            Ok(kind @ ("threshold" | "weighted" | "majority")) => QuorumQueryKind::Weighted(
                StakeQuery::parse(&fields, kind, &system[kind], &join_path(path, kind))?,
            ),
            Ok(_) | Err(_) => QuorumQueryKind::Expression(RuleQuery::parse(line)?),
        }))
    }

    /// Answers the query with the fields of [`RuleQuery::report`]. `votes`, `total`, `r` and `w` use the query's
    /// own stakes, and are strings of digits if they exceed 2⁵³.
    ///
    /// If equivalent [`small_weights`] are found, the report is complete. Otherwise, fields that cannot be computed
    /// exactly within a fixed budget are omitted, and `left_out` maps their names to the reason. Even `valid` can
    /// be omitted if r + w does not exceed the total. The quorums in `witness` are then minimal, but not
    /// necessarily the smallest. The smallest quorum sizes, the resilience and the tolerated single-node failures
    /// are always included.
    ///
    /// # Errors
    ///
    /// If the system is too large to be analysed. This never happens with votes.
    pub fn report(&self) -> Result<Value, QuorumAnalysisError> {
        let query = match &self.0 {
            QuorumQueryKind::Weighted(query) => query,
            QuorumQueryKind::Expression(row) => return row.report(),
        };
        let mut report_json = match small_weights(&query.stakes, &query.thresholds) {
            Some(rule) => query.to_rule_query(rule).report()?,
            None => {
                query.echoed_fields.clone().into_iter().chain(stake_report::build_report(query)).collect()
            }
        };
        if let (Value::Object(report_json), Value::Object(own)) =
            (&mut report_json, votes_to_json(&query.stakes, query.thresholds, &query.node_names))
        {
            report_json.extend(own);
        }
        Ok(report_json)
    }
}

impl StakeQuery {
    /// Parses a query from its JSON fields. `value` is its quorum system, which is of the given `kind` and located
    /// at `path`.
    pub(crate) fn parse(
        fields: &Map<String, Value>,
        kind: &str,
        value: &Value,
        path: &str,
    ) -> Result<Self, SpecError> {
        let names = fields.get("nodes").map(|names| spec::parse_node_names(names, VOTERS_MAX)).transpose()?;
        let (stakes, thresholds) = parse_weighted_system(kind, value, path)?;
        let node_names = spec::node_names_or_default(stakes.len(), names)?;
        let costs = fields
            .get("node_params")
            .map(|params| spec::parse_node_costs(params, &node_names))
            .transpose()?;
        let strategy_request = fields.get("strategy").map(spec::parse_strategy_request).transpose()?;
        let mut echoed_fields = spec::copy_echoed_fields(fields);
        if let Some(system) = echoed_fields.get_mut("spec").and_then(|spec| spec.get_mut(kind)) {
            stringify_large_numbers(system);
        }
        Ok(Self { echoed_fields, stakes, thresholds, node_names, costs, strategy_request })
    }

    /// Converts this query to one about `rule`, which must have the same quorums.
    pub(crate) fn to_rule_query(&self, rule: Rule) -> RuleQuery {
        let Self { echoed_fields: asked, node_names: nodes, costs, strategy_request: wish, .. } =
            self.clone();
        RuleQuery { asked, rule, nodes, costs, wish }
    }
}

/// Converts numbers above 2⁵³ to strings, so that JSON readers do not round the query that the report echoes.
fn stringify_large_numbers(value: &mut Value) {
    match value {
        Value::Array(list) => list.iter_mut().for_each(stringify_large_numbers),
        Value::Object(fields) => fields.values_mut().for_each(stringify_large_numbers),
        Value::Number(number) => {
            if let Some(whole) = number.as_u64() {
                *value = Stake::from(whole).to_json();
            }
        }
        Value::Null | Value::Bool(_) | Value::String(_) => {}
    }
}

/// Parses a system's stakes and its read and write thresholds.
fn parse_weighted_system(
    kind: &str,
    value: &Value,
    path: &str,
) -> Result<(Vec<Stake>, [Stake; 2]), SpecError> {
    let fields = spec::expect_object(value, path, spec::allowed_fields(kind).unwrap_or_default())?;
    let stakes = if kind == "weighted" {
        parse_stakes(fields.get("votes"), &join_path(path, "votes"))?
    } else {
        vec![
            Stake::new(1);
            spec::parse_integer(fields.get("n"), &join_path(path, "n"), 1, VOTERS_MAX as u32)? as usize
        ]
    };
    let total = stakes.iter().copied().sum::<Stake>().get();
    if kind == "majority" {
        return Ok((stakes, [Stake::new(total / 2 + 1); 2]));
    }
    if total == 0 {
        return Err(spec_error(&join_path(path, "votes"), "at least one vote", "none".to_owned()));
    }
    let up_to = |key, most| parse_stake(fields.get(key), &join_path(path, key), 1, most);
    // A threshold above the total is accepted, and reported as having no quorum. However, error messages suggest
    // only the useful range.
    let one = |key| up_to(key, THRESHOLD_MAX).or_else(|_| up_to(key, total));
    Ok((stakes, [one("r")?, one("w")?]))
}

fn parse_stakes(value: Option<&Value>, path: &str) -> Result<Vec<Stake>, SpecError> {
    let one = |(i, own)| parse_stake(Some(own), &format!("{path}[{i}]"), 0, Stake::MAX.get());
    spec::expect_array(value, path, VOTERS_MAX)?.iter().enumerate().map(one).collect()
}

fn parse_stake(value: Option<&Value>, path: &str, least: u128, most: u128) -> Result<Stake, SpecError> {
    // The JSON parser may have rounded a number that has a decimal point, an exponent or more than 64 bits, by an
    // unknown amount.
    let exact = value.filter(|value| !value.is_f64()).and_then(Stake::from_json);
    exact.filter(|stake| (least..=most).contains(&stake.get())).ok_or_else(|| {
        let looks_right =
            |number: f64| number.fract() == 0.0 && (least as f64..=most as f64).contains(&number);
        let is_rounded =
            value.filter(|value| value.is_f64()).and_then(Value::as_f64).is_some_and(looks_right);
        let hint = if is_rounded { " in plain digits (as a string if it is above 2^53)" } else { "" };
        spec_error(path, &format!("a whole number from {least} to {most}{hint}"), describe_json_value(value))
    })
}
