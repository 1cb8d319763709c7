//! Parses JSON queries about quorum systems, one per line.
//!
//! A line is a plain specification, or an object with one under `spec`:
//!
//! ```json
//! {"threshold": {"n": 5, "r": 3, "w": 3}}
//! {"weighted": {"votes": [2, 1, 1, 1], "r": 3, "w": 3}, "nodes": ["a", "b", "c", "d"]}
//! {"expr": "reads=a*b+c*d writes=dual"}
//! {"id": "g", "spec": {"grid": {"rows": 3, "columns": 3}}, "strategy": {"reads": 0.9, "least": "load"}}
//! ```
//!
//! `n` is the number of nodes, 1 to 1,000. `votes` are their weights, 0 to 2⁶⁰ each. `r` and `w` are
//! the votes needed by a read and by a write quorum, at least 1. They may exceed the total; then
//! there is no such quorum. Votes and thresholds are numbers or strings, in plain digits.
//!
//! A [`QuorumQuery`] accepts all of these. A [`RuleQuery`] holds a [`Rule`], so it accepts only numbers, and at
//! most 101 nodes with 255 votes each. In both, systems that are not based on votes are limited to 101 nodes.
//!
//! `expr` is any rule in quoracle's notation. `a*b` requires both nodes, `a+b` either node, `choose(2, a, b, c)`
//! two of the three, and `majority(a, b, c)` more than half. Rules can be nested. `reads=… writes=…` gives the
//! rules of both phases. A side that is `dual` or missing consists of all sets that overlap every quorum of the
//! other side.
//!
//! There are also specifications for well-known systems:
//!
//! | specification | a quorum |
//! |---|---|
//! | `{"majority": {"n": 5}}` | more than half |
//! | `{"grid": {"rows": 3, "columns": 4}}` | a row for reads, one node of each row for writes |
//! | `{"tree": {"levels": 3}}` | a path of a binary tree from the root to a leaf; paths from both children can replace a node |
//! | `{"hierarchy": {"branches": [3, 3]}}` | a majority of the groups, and a majority within each of them |
//! | `{"wall": {"rows": [1, 2, 3]}}` | a whole row, and one node of each row below |
//! | `{"wheel": {"n": 6}}` | the hub and one other, or all others |
//! | `{"plane": {"order": 2}}` | a line of the projective plane with 7 points, or with 13 for order 3; any two lines meet in one point |
//! | `{"sites": {"n": 3}}` | two out of three: a majority of one site, a majority of the other, the witness |
//!
//! `nodes` lists the node names, which default to those in the rule, in order, or to S1, S2 and so on.
//! `node_params` maps node names to their `read_capacity` and `write_capacity` (requests per unit of time,
//! default 1) and `latency_ms` (default 1,000). `strategy` requests an optimal strategy. In it, `reads` is the read
//! fraction (default ½), `least` is the measure to minimise (`load`, `network` or `latency`), `most` limits the
//! other measures (`{"load": 0.5}`), and `failures` is how many contacted nodes may fail. Other keys have no
//! effect, and [`ignored_keys`] lists them.

use super::{
    Expr, Measure, NodeCost, Phase, Rule, Stake, StrategyRequest, SystemParameter, WEIGHT_MAX,
    WellKnownSystem, expr,
};
use crate::model::NODES_MAX;
use serde_json::{Map, Value};
use std::fmt;

pub use super::query::QuorumQuery;

/// The phase for reads.
pub(crate) const READ: Phase = 0;

/// The phase for writes.
pub(crate) const WRITE: Phase = 1;

/// The largest threshold: the votes of the largest cluster.
pub const THRESHOLD_MAX: u32 = NODES_MAX as u32 * WEIGHT_MAX as u32;

/// The largest capacity or latency of a node, and the largest limit for a strategy.
const COST_MAX: f64 = 1e9;

/// An error in a JSON query.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SpecError {
    /// The JSON path of the error, such as `spec.weighted.votes[2]`. It is empty if the error concerns the whole line.
    pub path: String,
    /// The expected value.
    pub expected: String,
    /// The value found.
    pub found: String,
}

impl fmt::Display for SpecError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { path, expected, found } = self;
        let path = if path.is_empty() { "line" } else { path };
        write!(f, "{path}: expected {expected}, found {found}")
    }
}

impl std::error::Error for SpecError {}

/// The kinds of quorum system that a JSON query can name besides [`WellKnownSystem::KINDS`], each with its JSON fields.
const BASIC_SYSTEM_KINDS: [(&str, &[&str]); 4] = [
    ("threshold", &["n", "r", "w"]),
    ("weighted", &["votes", "r", "w"]),
    ("expr", &[]),
    ("majority", &["n"]),
];

fn system_kind_names() -> impl Iterator<Item = &'static str> {
    BASIC_SYSTEM_KINDS
        .iter()
        .map(|(kind, _)| *kind)
        .chain(WellKnownSystem::KINDS.iter().map(|(kind, _)| *kind))
}

/// Returns the kind of quorum system that `fields` specifies. There must be exactly one.
pub(super) fn detect_system_kind(fields: &Map<String, Value>, path: &str) -> Result<&'static str, SpecError> {
    let given: Vec<&str> = system_kind_names().filter(|kind| fields.contains_key(*kind)).collect();
    let [kind] = given[..] else {
        let kinds = system_kind_names().collect::<Vec<_>>().join(", ");
        let found = if given.is_empty() { format_keys(fields.keys()) } else { format_keys(given.iter()) };
        return Err(spec_error(path, &format!("one of {kinds}"), found));
    };
    Ok(kind)
}

/// Returns the JSON fields of a kind in [`BASIC_SYSTEM_KINDS`].
pub(super) fn allowed_fields(kind: &str) -> Option<&'static [&'static str]> {
    BASIC_SYSTEM_KINDS.iter().find(|(name, _)| *name == kind).map(|(_, fields)| *fields)
}

/// Parses a line as a JSON object.
pub(super) fn parse_json_line(text: &str) -> Result<Map<String, Value>, SpecError> {
    match serde_json::from_str(text) {
        Ok(Value::Object(fields)) => Ok(fields),
        Ok(other) => Err(spec_error("", "an object", describe_json_value(Some(&other)))),
        Err(wrong) => Err(spec_error("", "a JSON object", wrong.to_string())),
    }
}

/// Returns the object that contains the quorum system, and its path. This is the `spec` field if there is one, and
/// otherwise the line itself.
pub(super) fn system_fields(
    line: &Map<String, Value>,
) -> Result<(&Map<String, Value>, &'static str), SpecError> {
    match line.get("spec") {
        Some(Value::Object(inner)) => Ok((inner, "spec")),
        Some(other) => Err(spec_error("spec", "an object", describe_json_value(Some(other)))),
        None => Ok((line, "")),
    }
}

/// Parses a quorum system into a rule with the phases [`READ`] and [`WRITE`], and its node names. `fields` must
/// contain exactly one of the [`system_kind_names`]. If `names` is `None`, the system's own names are used.
fn parse_rule(
    fields: &Map<String, Value>,
    path: &str,
    names: Option<Vec<String>>,
) -> Result<(Rule, Vec<String>), SpecError> {
    let kind = detect_system_kind(fields, path)?;
    let (value, path) = (&fields[kind], join_path(path, kind));
    if kind == "expr" {
        let text = value.as_str().ok_or_else(|| {
            spec_error(&path, "a rule such as \"a*b + c*d\"", describe_json_value(Some(value)))
        })?;
        let (rules, names) = expr::parse_system(text, &path, names)?;
        return Ok((rule_from_exprs(names.len(), rules), names));
    }
    let rule = parse_parameterized_system(kind, value, &path)?;
    let names = node_names_or_default(rule.nodes(), names)?;
    Ok((rule, names))
}

/// Checks that there are `count` names, or generates S1, S2 and so on if none are given.
pub(super) fn node_names_or_default(
    count: usize,
    names: Option<Vec<String>>,
) -> Result<Vec<String>, SpecError> {
    let names = names.unwrap_or_else(|| (1..=count).map(|number| format!("S{number}")).collect());
    if names.len() != count {
        return Err(spec_error("nodes", &format!("{count} names"), names.len().to_string()));
    }
    Ok(names)
}

fn rule_from_exprs(nodes: usize, rules: [Expr; 2]) -> Rule {
    Rule::majority(nodes, 2).with(rules.map(Some).into())
}

/// Parses a system that is described by numeric parameters instead of an expression.
fn parse_parameterized_system(kind: &str, value: &Value, path: &str) -> Result<Rule, SpecError> {
    let Some(known) = allowed_fields(kind) else {
        let system = parse_well_known_system(kind, value, path)?;
        return Ok(rule_from_exprs(system.nodes(), system.rules()));
    };
    let fields = expect_object(value, path, known)?;
    let n = || parse_integer(fields.get("n"), &join_path(path, "n"), 1, NODES_MAX as u32).map(|n| n as usize);
    match kind {
        "threshold" => parse_thresholds(&vec![1; n()?], fields, path),
        "weighted" => {
            let votes =
                parse_integer_list(fields.get("votes"), &join_path(path, "votes"), 0, WEIGHT_MAX.into())?;
            let votes: Vec<u8> = votes.into_iter().map(|vote| vote as u8).collect();
            parse_thresholds(&votes, fields, path)
        }
        _ => Ok(Rule::majority(n()?, 2)),
    }
}

fn parse_well_known_system(kind: &str, value: &Value, path: &str) -> Result<WellKnownSystem, SpecError> {
    let place = WellKnownSystem::KINDS.iter().position(|(name, _)| *name == kind).unwrap_or_default();
    let known = WellKnownSystem::KINDS[place].1;
    let fields = expect_object(value, path, &known.iter().map(|part| part.name).collect::<Vec<_>>())?;
    let part = |part: &SystemParameter| {
        let (value, path, (least, most)) = (fields.get(part.name), join_path(path, part.name), part.range);
        let numbers = if part.is_list {
            parse_integer_list(value, &path, least, most)?
        } else {
            vec![parse_integer(value, &path, least, most)?]
        };
        Ok(numbers.into_iter().map(|n| n as usize).collect())
    };
    let system = WellKnownSystem::of(place, &known.iter().map(part).collect::<Result<Vec<_>, SpecError>>()?);
    let nodes = system.nodes();
    let expected = format!("a system of at most {NODES_MAX} nodes");
    if nodes <= NODES_MAX { Ok(system) } else { Err(spec_error(path, &expected, nodes.to_string())) }
}

/// A query about a quorum rule, parsed from one line of JSON.
#[derive(Clone, Debug, PartialEq)]
pub struct RuleQuery {
    /// The input fields that the report echoes, if present: `id`, `title`, `kind`, `spec` and `node_params`.
    pub asked: Map<String, Value>,
    /// The quorum system, with the phases `READ` and `WRITE`.
    pub rule: Rule,
    /// The names of the nodes, in their order.
    pub nodes: Vec<String>,
    /// The capacities and latencies (in milliseconds) of the nodes, if the line gives any.
    pub costs: Option<Vec<NodeCost>>,
    /// The requested strategy, if any.
    pub wish: Option<StrategyRequest>,
}

impl RuleQuery {
    /// Parses one line of JSON. The [module documentation](self) describes the format.
    ///
    /// # Errors
    ///
    /// Fails if the line is not JSON or not a valid query. The error gives the path and the expected value.
    ///
    /// ```
    /// use quorate_lab::quorum::spec::RuleQuery;
    /// let row = RuleQuery::parse(r#"{"weighted": {"votes": [2, 2, 2], "r": 3, "w": 3}}"#)?;
    /// assert_eq!(row.nodes, ["S1", "S2", "S3"]);
    /// let seen = row.report()?;
    /// assert_eq!(seen["every_read_meets_every_write"], true);
    /// assert_eq!(seen["rule_holds"], false);
    ///
    /// let error = RuleQuery::parse(r#"{"weighted": {"votes": [2, 256], "r": 3, "w": 3}}"#).unwrap_err();
    /// assert_eq!(
    ///     error.to_string(),
    ///     "weighted.votes[1]: expected a whole number from 0 to 255, found 256",
    /// );
    /// # Ok::<(), Box<dyn std::error::Error>>(())
    /// ```
    pub fn parse(line: &str) -> Result<Self, SpecError> {
        let fields = self::parse_json_line(line)?;
        let names = fields.get("nodes").map(|names| parse_node_names(names, NODES_MAX)).transpose()?;
        let (system, path) = system_fields(&fields)?;
        let (rule, nodes) = parse_rule(system, path, names)?;
        let costs = fields.get("node_params").map(|params| parse_node_costs(params, &nodes)).transpose()?;
        let wish = fields.get("strategy").map(parse_strategy_request).transpose()?;
        Ok(Self { asked: copy_echoed_fields(&fields), rule, nodes, costs, wish })
    }
}

/// The input keys that the report echoes.
const ECHOED_KEYS: [&str; 5] = ["id", "title", "kind", "spec", "node_params"];

pub(super) fn copy_echoed_fields(line: &Map<String, Value>) -> Map<String, Value> {
    ECHOED_KEYS.iter().filter_map(|key| Some(((*key).to_owned(), line.get(*key)?.clone()))).collect()
}

/// Returns the paths of the keys in a line that [`RuleQuery::parse`] ignores.
///
/// ```
/// let line = serde_json::json!({"spec": {"majority": {"n": 3}, "nodes": []}, "id": 1, "stratgy": {}});
/// assert_eq!(quorate_lab::quorum::spec::ignored_keys(&line), ["stratgy", "spec.nodes"]);
/// ```
#[must_use]
pub fn ignored_keys(line: &Value) -> Vec<String> {
    let keys = |value: &Value| value.as_object().into_iter().flat_map(Map::keys).cloned().collect::<Vec<_>>();
    let is_kind = |key: &str| system_kind_names().any(|kind| kind == key);
    let spec = line.get("spec");
    let is_read = |key: &str| {
        ECHOED_KEYS.contains(&key) || ["nodes", "strategy"].contains(&key) || spec.is_none() && is_kind(key)
    };
    let inner = spec.map(keys).unwrap_or_default().into_iter().filter(|key| !is_kind(key));
    keys(line)
        .into_iter()
        .filter(|key| !is_read(key))
        .chain(inner.map(|key| join_path("spec", &key)))
        .collect()
}

pub(super) fn parse_node_names(value: &Value, most: usize) -> Result<Vec<String>, SpecError> {
    let expected = format!("the names of 1 to {most} nodes");
    let Value::Array(list) = value else {
        return Err(spec_error("nodes", &expected, describe_json_value(Some(value))));
    };
    if list.is_empty() || list.len() > most {
        return Err(spec_error("nodes", &expected, list.len().to_string()));
    }
    let mut names: Vec<String> = Vec::with_capacity(list.len());
    for (i, name) in list.iter().enumerate() {
        let fresh = name.as_str().filter(|own| !own.is_empty() && names.iter().all(|n| n != own));
        let Some(own) = fresh else {
            let path = format!("nodes[{i}]");
            return Err(spec_error(&path, "a unique node name", describe_json_value(Some(name))));
        };
        names.push(own.to_owned());
    }
    Ok(names)
}

pub(super) fn parse_node_costs(value: &Value, names: &[String]) -> Result<Vec<NodeCost>, SpecError> {
    let names: Vec<&str> = names.iter().map(String::as_str).collect();
    let nodes = expect_object(value, "node_params", &names)?;
    let cost = |name: &&str| {
        let path = join_path("node_params", name);
        let none = Map::new();
        let fields = match nodes.get(*name) {
            Some(params) => expect_object(params, &path, &["read_capacity", "write_capacity", "latency_ms"])?,
            None => &none,
        };
        let number = |key, otherwise| {
            fields
                .get(key)
                .map_or(Ok(otherwise), |number| parse_positive_number(Some(number), &join_path(&path, key)))
        };
        Ok(NodeCost {
            read_capacity: number("read_capacity", 1.0)?,
            write_capacity: number("write_capacity", 1.0)?,
            latency: number("latency_ms", 1_000.0)?,
        })
    };
    names.iter().map(cost).collect()
}

const MEASURE_NAMES: [(&str, Measure); 3] =
    [("load", Measure::Load), ("network", Measure::Network), ("latency", Measure::Latency)];

pub(super) fn parse_strategy_request(value: &Value) -> Result<StrategyRequest, SpecError> {
    let fields = expect_object(value, "strategy", &["reads", "least", "most", "failures"])?;
    let reads =
        fields.get("reads").map_or(Some(0.5), parse_number).filter(|reads| (0.0..=1.0).contains(reads));
    let reads = reads.ok_or_else(|| {
        spec_error("strategy.reads", "a number from 0 to 1", describe_json_value(fields.get("reads")))
    })?;
    let measure = fields.get("least").map_or(Some("load"), Value::as_str);
    let least = MEASURE_NAMES.iter().find(|(name, _)| Some(*name) == measure).map(|(_, least)| *least);
    let least = least.ok_or_else(|| {
        spec_error("strategy.least", "load, network or latency", describe_json_value(fields.get("least")))
    })?;
    let others: Vec<_> = MEASURE_NAMES.into_iter().filter(|(_, measure)| *measure != least).collect();
    let mut most = Vec::new();
    if let Some(limits) = fields.get("most") {
        let limits = expect_object(
            limits,
            "strategy.most",
            &others.iter().map(|(name, _)| *name).collect::<Vec<_>>(),
        )?;
        for (name, measure) in others.into_iter().filter(|(name, _)| limits.contains_key(*name)) {
            most.push((measure, parse_positive_number(limits.get(name), &join_path("strategy.most", name))?));
        }
    }
    let failures = fields.get("failures");
    let failures =
        failures.map_or(Ok(0), |n| parse_integer(Some(n), "strategy.failures", 0, NODES_MAX as u32))?;
    Ok(StrategyRequest { reads, least, most, failures })
}

/// Parses the read and write thresholds and builds a rule with these votes. A threshold above the total is
/// accepted, and reported as having no quorum.
fn parse_thresholds(votes: &[u8], fields: &Map<String, Value>, path: &str) -> Result<Rule, SpecError> {
    if votes.iter().all(|vote| *vote == 0) {
        return Err(spec_error(&join_path(path, "votes"), "at least one vote", "none".to_owned()));
    }
    let total = votes.iter().copied().map(u32::from).sum();
    let up_to = |key, most| parse_integer(fields.get(key), &join_path(path, key), 1, most);
    // Error messages suggest only the useful range of thresholds.
    let one = |key| up_to(key, THRESHOLD_MAX).or_else(|_| up_to(key, total));
    Ok(Rule::new(votes, &[one("r")?, one("w")?]))
}

/// Parses a list of integers from `least` to `most`.
fn parse_integer_list(
    value: Option<&Value>,
    path: &str,
    least: u32,
    most: u32,
) -> Result<Vec<u32>, SpecError> {
    let one = |(i, number)| parse_integer(Some(number), &format!("{path}[{i}]"), least, most);
    expect_array(value, path, NODES_MAX)?.iter().enumerate().map(one).collect()
}

/// Returns the items of a JSON array, which must have between 1 and `most` of them.
pub(super) fn expect_array<'a>(
    value: Option<&'a Value>,
    path: &str,
    most: usize,
) -> Result<&'a [Value], SpecError> {
    let expected = format!("a list of 1 to {most} whole numbers");
    let Some(Value::Array(list)) = value else {
        return Err(spec_error(path, &expected, describe_json_value(value)));
    };
    if list.is_empty() || list.len() > most {
        return Err(spec_error(path, &expected, list.len().to_string()));
    }
    Ok(list)
}

pub(super) fn parse_integer(
    value: Option<&Value>,
    path: &str,
    least: u32,
    most: u32,
) -> Result<u32, SpecError> {
    let number = value.and_then(Stake::from_json).and_then(|number| u32::try_from(number.get()).ok());
    number.filter(|number| (least..=most).contains(number)).ok_or_else(|| {
        spec_error(path, &format!("a whole number from {least} to {most}"), describe_json_value(value))
    })
}

/// Parses a number, with or without quotes.
fn parse_number(value: &Value) -> Option<f64> {
    value.as_f64().or_else(|| serde_json::from_str::<Value>(value.as_str()?).ok()?.as_f64())
}

fn parse_positive_number(value: Option<&Value>, path: &str) -> Result<f64, SpecError> {
    let number = value.and_then(parse_number).filter(|number| (1.0 / COST_MAX..=COST_MAX).contains(number));
    number.ok_or_else(|| {
        spec_error(path, &format!("a number above 0, up to {COST_MAX}"), describe_json_value(value))
    })
}

pub(super) fn expect_object<'a>(
    value: &'a Value,
    path: &str,
    known: &[&str],
) -> Result<&'a Map<String, Value>, SpecError> {
    let Value::Object(fields) = value else {
        return Err(spec_error(path, "an object", describe_json_value(Some(value))));
    };
    match fields.keys().find(|key| !known.contains(&key.as_str())) {
        Some(key) => Err(spec_error(path, &format!("only {}", known.join(", ")), format!("`{key}`"))),
        None => Ok(fields),
    }
}

fn format_keys(keys: impl Iterator<Item = impl fmt::Display>) -> String {
    let keys: Vec<String> = keys.map(|key| format!("`{key}`")).collect();
    if keys.is_empty() { "nothing".into() } else { keys.join(", ") }
}

pub(super) fn join_path(path: &str, key: &str) -> String {
    if path.is_empty() { key.into() } else { format!("{path}.{key}") }
}

pub(super) fn describe_json_value(value: Option<&Value>) -> String {
    match value {
        None => "nothing".into(),
        Some(Value::Array(_)) => "a list".into(),
        Some(Value::Object(_)) => "an object".into(),
        Some(plain) => plain.to_string(),
    }
}

pub(super) fn spec_error(path: &str, expected: &str, found: String) -> SpecError {
    SpecError { path: path.into(), expected: expected.into(), found }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_mistake_has_its_place() {
        let one_of = format!("expected one of {}", system_kind_names().collect::<Vec<_>>().join(", "));
        for (line, sentence) in [
            ("[1]", "line: expected an object, found a list"),
            ("{}", &format!("line: {one_of}, found nothing")),
            (r#"{"spec": {"square": 3}}"#, &format!("spec: {one_of}, found `square`")),
            (r#"{"spec": 3}"#, "spec: expected an object, found 3"),
            (
                r#"{"threshold": {"n": 3, "r": 2, "w": 2}, "weighted": {}}"#,
                &format!("line: {one_of}, found `threshold`, `weighted`"),
            ),
            (
                r#"{"threshold": {"n": 3, "r": 25756, "w": 1}}"#,
                "threshold.r: expected a whole number from 1 to 3, found 25756",
            ),
            (
                r#"{"weighted": {"votes": [0], "r": 1, "w": 1}}"#,
                "weighted.votes: expected at least one vote, found none",
            ),
            (r#"{"threshold": []}"#, "threshold: expected an object, found a list"),
            (
                r#"{"spec": {"threshold": {"n": 102, "r": 1, "w": 1}}}"#,
                "spec.threshold.n: expected a whole number from 1 to 101, found 102",
            ),
            (
                r#"{"threshold": {"n": 3, "r": 0, "w": 3}}"#,
                "threshold.r: expected a whole number from 1 to 3, found 0",
            ),
            (
                r#"{"threshold": {"n": 3, "r": 1}}"#,
                "threshold.w: expected a whole number from 1 to 3, found nothing",
            ),
            (
                r#"{"threshold": {"n": 3, "r": 1.5, "w": 2}}"#,
                "threshold.r: expected a whole number from 1 to 3, found 1.5",
            ),
            (
                r#"{"threshold": {"n": 3, "r": 1, "w": 2, "x": 1}}"#,
                "threshold: expected only n, r, w, found `x`",
            ),
            (
                r#"{"weighted": {"votes": 3, "r": 1, "w": 2}}"#,
                "weighted.votes: expected a list of 1 to 101 whole numbers, found 3",
            ),
            (
                r#"{"weighted": {"votes": [], "r": 1, "w": 2}}"#,
                "weighted.votes: expected a list of 1 to 101 whole numbers, found 0",
            ),
            (
                r#"{"weighted": {"votes": [1, -1], "r": 1, "w": 2}}"#,
                "weighted.votes[1]: expected a whole number from 0 to 255, found -1",
            ),
            (
                r#"{"threshold": {"n": 2, "r": 1, "w": 2}, "nodes": ["a"]}"#,
                "nodes: expected 2 names, found 1",
            ),
            (
                r#"{"threshold": {"n": 2, "r": 1, "w": 2}, "nodes": ["a", "a"]}"#,
                "nodes[1]: expected a unique node name, found \"a\"",
            ),
            (r#"{"spec": {"expr": "a*(b"}}"#, "spec.expr: expected `+`, `*` or `)`, found the end"),
            (
                r#"{"expr": "a*x", "nodes": ["a", "b"]}"#,
                "expr: expected one of the nodes a, b, found `x` at character 3",
            ),
            (r#"{"expr": 3}"#, "expr: expected a rule such as \"a*b + c*d\", found 3"),
            (
                r#"{"grid": {"rows": 10, "columns": 11}}"#,
                "grid: expected a system of at most 101 nodes, found 110",
            ),
            (r#"{"plane": {"order": 4}}"#, "plane.order: expected a whole number from 2 to 3, found 4"),
            (
                r#"{"majority": {"n": 3}, "node_params": {"S4": {}}}"#,
                "node_params: expected only S1, S2, S3, found `S4`",
            ),
            (
                r#"{"majority": {"n": 3}, "node_params": {"S1": {"latency_ms": 0}}}"#,
                "node_params.S1.latency_ms: expected a number above 0, up to 1000000000, found 0",
            ),
            (
                r#"{"majority": {"n": 3}, "strategy": {"least": "load", "most": {"load": 1}}}"#,
                "strategy.most: expected only network, latency, found `load`",
            ),
        ] {
            let seen = RuleQuery::parse(line).map_err(|wrong| wrong.to_string());
            assert_eq!(seen, Err(sentence.to_owned()), "{line}");
        }
    }

    #[test]
    fn what_is_not_json_says_so() {
        let seen = RuleQuery::parse("{").map_err(|wrong| wrong.to_string());
        assert!(seen.is_err_and(|text| text.starts_with("line: expected a JSON object, found EOF")));
    }

    #[test]
    fn names_and_ids_are_kept() {
        let line = r#"{"id": "x", "spec": {"threshold": {"n": 2, "r": 1, "w": 2}}, "nodes": ["p", "q"]}"#;
        let row = RuleQuery::parse(line).expect("well formed");
        assert_eq!(row.rule, Rule::new(&[1, 1], &[1, 2]));
        let seen = row.report().expect("small");
        assert_eq!(seen["id"], "x");
        assert_eq!(seen["min_write_quorums"], serde_json::json!([["p", "q"]]));
    }
}
