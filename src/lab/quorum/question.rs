//! Queries about quorum systems that may have larger weights or more nodes than a [`Rule`] supports.

use super::report::votes;
use super::spec::{self, Row, SpecError, error, join, shown};
use super::{NodeCost, Rule, Stake, Unanswered, Wish, small_weights, stake_report};
use serde_json::{Map, Value};

/// The maximum number of nodes in a `threshold`, `weighted` or `majority` system of a [`QuorumQuery`].
// Counts of sets can reach 2ⁿ, and must stay within the range of an `f64`.
pub const VOTERS_MAX: usize = 1_000;

/// The largest threshold: the stake of the largest cluster.
const THRESHOLD_MAX: u128 = VOTERS_MAX as u128 * Stake::MAX.get();

/// A query about a quorum system. It accepts everything that a [`RuleQuery`] does, plus weights up to
/// [`Stake::MAX`] for up to [`VOTERS_MAX`] nodes.
///
/// ```
/// use quorate_lab::quorum::spec::Question;
/// let line = r#"{"weighted": {"votes": ["1152921504606846976", 1500, 901], "r": 2402, "w": 2402}}"#;
/// let seen = Question::parse(line)?.report()?;
/// assert_eq!(seen["valid"], true);
/// assert_eq!(seen["total"], "1152921504606849377");
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Question(Kind);

#[derive(Clone, Debug, PartialEq)]
enum Kind {
    Votes(Staked),
    Other(Row),
}

/// A query about a weighted quorum system whose weights (stakes) may be too large for a [`RuleQuery`].
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Staked {
    asked: Map<String, Value>,
    pub stakes: Vec<Stake>,
    /// The read and write thresholds, each at least 1.
    pub thresholds: [Stake; 2],
    pub nodes: Vec<String>,
    pub costs: Option<Vec<NodeCost>>,
    pub wish: Option<Wish>,
}

impl Question {
    /// Parses one line of JSON. The [module documentation](super::spec) describes the format.
    ///
    /// # Errors
    ///
    /// Fails if the line is not JSON or not a valid query. The error gives the path and the expected value.
    pub fn parse(line: &str) -> Result<Self, SpecError> {
        let fields = spec::line(line)?;
        let (system, path) = spec::system_fields(&fields)?;
        Ok(Self(match spec::kind(system, path) {
            Ok(kind @ ("threshold" | "weighted" | "majority")) => {
                Kind::Votes(Staked::read(&fields, kind, &system[kind], &join(path, kind))?)
            }
            Ok(_) | Err(_) => Kind::Other(Row::parse(line)?),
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
    pub fn report(&self) -> Result<Value, Unanswered> {
        let staked = match &self.0 {
            Kind::Votes(staked) => staked,
            Kind::Other(row) => return row.report(),
        };
        let mut seen = match small_weights(&staked.stakes, &staked.thresholds) {
            Some(rule) => staked.row(rule).report()?,
            None => staked.asked.clone().into_iter().chain(stake_report::report(staked)).collect(),
        };
        if let (Value::Object(seen), Value::Object(own)) =
            (&mut seen, votes(&staked.stakes, staked.thresholds, &staked.nodes))
        {
            seen.extend(own);
        }
        Ok(seen)
    }
}

impl Staked {
    /// Parses a query from its JSON fields. `value` is its quorum system, which is of the given `kind` and located
    /// at `path`.
    pub fn read(
        fields: &Map<String, Value>,
        kind: &str,
        value: &Value,
        path: &str,
    ) -> Result<Self, SpecError> {
        let names = fields.get("nodes").map(|names| spec::node_names(names, VOTERS_MAX)).transpose()?;
        let (stakes, thresholds) = system(kind, value, path)?;
        let nodes = spec::names_of(stakes.len(), names)?;
        let costs = fields.get("node_params").map(|params| spec::node_costs(params, &nodes)).transpose()?;
        let wish = fields.get("strategy").map(spec::wish).transpose()?;
        let mut asked = spec::repeated(fields);
        if let Some(system) = asked.get_mut("spec").and_then(|spec| spec.get_mut(kind)) {
            quote_large(system);
        }
        Ok(Self { asked, stakes, thresholds, nodes, costs, wish })
    }

    /// Converts this query to one about `rule`, which must have the same quorums.
    pub fn row(&self, rule: Rule) -> Row {
        let Self { asked, nodes, costs, wish, .. } = self.clone();
        Row { asked, rule, nodes, costs, wish }
    }
}

/// Converts numbers above 2⁵³ to strings, so that JSON readers do not round the query that the report echoes.
fn quote_large(value: &mut Value) {
    match value {
        Value::Array(list) => list.iter_mut().for_each(quote_large),
        Value::Object(fields) => fields.values_mut().for_each(quote_large),
        Value::Number(number) => {
            if let Some(whole) = number.as_u64() {
                *value = Stake::from(whole).to_json();
            }
        }
        Value::Null | Value::Bool(_) | Value::String(_) => {}
    }
}

/// Parses a system's stakes and its read and write thresholds.
fn system(kind: &str, value: &Value, path: &str) -> Result<(Vec<Stake>, [Stake; 2]), SpecError> {
    let fields = spec::object(value, path, spec::fields_of(kind).unwrap_or_default())?;
    let stakes = if kind == "weighted" {
        stakes(fields.get("votes"), &join(path, "votes"))?
    } else {
        vec![Stake::new(1); spec::whole(fields.get("n"), &join(path, "n"), 1, VOTERS_MAX as u32)? as usize]
    };
    let total = stakes.iter().copied().sum::<Stake>().get();
    if kind == "majority" {
        return Ok((stakes, [Stake::new(total / 2 + 1); 2]));
    }
    if total == 0 {
        return Err(error(&join(path, "votes"), "at least one vote", "none".to_owned()));
    }
    let up_to = |key, most| stake(fields.get(key), &join(path, key), 1, most);
    // A threshold above the total is accepted, and reported as having no quorum. However, error messages suggest
    // only the useful range.
    let one = |key| up_to(key, THRESHOLD_MAX).or_else(|_| up_to(key, total));
    Ok((stakes, [one("r")?, one("w")?]))
}

fn stakes(value: Option<&Value>, path: &str) -> Result<Vec<Stake>, SpecError> {
    let one = |(i, own)| stake(Some(own), &format!("{path}[{i}]"), 0, Stake::MAX.get());
    spec::items(value, path, VOTERS_MAX)?.iter().enumerate().map(one).collect()
}

fn stake(value: Option<&Value>, path: &str, least: u128, most: u128) -> Result<Stake, SpecError> {
    // The JSON parser may have rounded a number that has a decimal point, an exponent or more than 64 bits, by an
    // unknown amount.
    let exact = value.filter(|value| !value.is_f64()).and_then(Stake::from_json);
    exact.filter(|stake| (least..=most).contains(&stake.get())).ok_or_else(|| {
        let looks_right =
            |number: f64| number.fract() == 0.0 && (least as f64..=most as f64).contains(&number);
        let is_rounded =
            value.filter(|value| value.is_f64()).and_then(Value::as_f64).is_some_and(looks_right);
        let hint = if is_rounded { " in plain digits (as a string if it is above 2^53)" } else { "" };
        error(path, &format!("a whole number from {least} to {most}{hint}"), shown(value))
    })
}
