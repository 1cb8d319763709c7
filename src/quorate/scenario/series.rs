//! The `sweep` field of a scenario file, which specifies what to vary, what to measure, and published results to
//! compare with.
//!
//! ```json
//! {"vary": {"settings.election": [[150, 155], [150, 200]]}, "draw": {"faults[0]": "1000..1075"}, "seeds": 1000,
//!  "from": {"fault": "crash"}, "to": {"role": "leader"},
//!  "published": [{"mean": 345.1, "q90": 609.4}, {"mean": 156, "q90": 193.5}]}
//! ```
//!
//! Fields are identified by their JSON paths. `vary` runs the Cartesian product of the values, and `cases` lists
//! explicit combinations. `crate::sweep` validates paths and values before it runs anything.

use super::beside::kinds_of;
use super::claims::claim::ClaimForm;
use super::format::form::*;
use super::{Claim, FIGURES_MAX, PATH_MAX, PATHS_MAX, PUBLISHED_MAX, SEEDS_MAX, VALUES_MAX};
use serde_json::{Map, Value};
use std::fmt;

/// The specification of a sweep, which runs a scenario with different field values and seeds.
#[derive(Clone, Debug, PartialEq)]
pub struct Series {
    /// The fields to vary, each with its values as a list or as a string in command-line syntax.
    pub vary: Map<String, Value>,
    /// The explicit combinations to run. Each maps the JSON paths of scenario fields to their values.
    pub cases: Vec<Map<String, Value>>,
    /// The fields that are sampled randomly for each run, from a list of values or from a range given as a string.
    pub draw: Map<String, Value>,
    /// The number of runs with different seeds for each combination of values.
    pub seeds: u64,
    /// The event that starts the measured interval, or `None` for the start of the run.
    pub from: Option<Claim>,
    /// The event that ends the measured interval, or `None` if no interval is measured.
    pub to: Option<Claim>,
    /// The kinds of messages that are not counted, by name.
    pub uncounted: Vec<&'static str>,
    /// The published results to compare with, one list for each combination of values.
    pub published: Vec<Vec<(Measure, f64)>>,
}

impl Default for Series {
    fn default() -> Self {
        Self {
            vary: Map::new(),
            cases: Vec::new(),
            draw: Map::new(),
            seeds: 1,
            from: None,
            to: None,
            uncounted: Vec::new(),
            published: Vec::new(),
        }
    }
}

impl Series {
    /// Returns whether the nodes and clients that the sweep refers to exist in a scenario of this size.
    #[must_use]
    pub fn fits(&self, nodes: usize, clients: usize) -> bool {
        [self.from, self.to].iter().flatten().all(|claim| claim.fits(nodes, clients))
    }
}

/// A statistic over the runs of a sweep.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Measure {
    /// The minimum of the measured interval, in ms.
    Shortest,
    /// The mean of the measured interval, in ms.
    Mean,
    /// The maximum of the measured interval, in ms.
    Longest,
    /// A quantile of the measured interval, in ms. The argument is the quantile in parts per million.
    Within(u32),
    /// The fraction of runs whose measured interval is at most this many µs.
    By(u32),
    /// A quantile of the runs' median read latencies, in ms. The argument is the quantile in parts per million.
    Read(u32),
    /// A quantile of the runs' median write latencies, in ms. The argument is the quantile in parts per million.
    Write(u32),
    /// The fraction of runs without a stale read.
    Fresh,
    /// The mean number of messages between nodes in the measured interval, excluding its last instant.
    Messages,
    /// The mean number of completed disk writes in the measured interval, excluding its last instant.
    Disk,
}

/// The names of the metrics that take no argument.
const PLAIN: [(&str, Measure); 6] = [
    ("min", Measure::Shortest),
    ("mean", Measure::Mean),
    ("max", Measure::Longest),
    ("fresh", Measure::Fresh),
    ("messages", Measure::Messages),
    ("disk", Measure::Disk),
];
/// Creates a metric from a quantile in parts per million.
type OfShare = fn(u32) -> Measure;
/// The name prefixes of the metrics that take a percentile, as in `q99`.
const QUANTILES: [(&str, OfShare); 3] =
    [("q", Measure::Within), ("read", Measure::Read), ("write", Measure::Write)];
/// The regular expression for metric names in the schema.
#[cfg(not(target_arch = "wasm32"))]
const PATTERN: &str = r"^(min|mean|max|fresh|messages|disk|(q|read|write)[0-9]{1,2}(\.[0-9]{1,3})?|by[0-9]{1,6}(\.[0-9]{1,3})?)$";

impl Measure {
    /// Parses a metric name, such as `mean`, `q99.9` or `by210`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        if let Some((_, plain)) = PLAIN.iter().find(|(name, _)| *name == text) {
            return Some(*plain);
        }
        let thousandths = |digits: &str, most: usize| {
            let (whole, part) =
                digits.split_once('.').map_or((digits, None), |(whole, part)| (whole, Some(part)));
            let fits = |text: &str, most: usize| {
                (1..=most).contains(&text.len()) && text.bytes().all(|digit| digit.is_ascii_digit())
            };
            let fits = fits(whole, most) && part.is_none_or(|part| fits(part, 3));
            fits.then(|| format!("{whole}{:0<3}", part.unwrap_or_default()).parse().ok())?
        };
        let share = QUANTILES.iter().find_map(|(name, make)| Some((text.strip_prefix(name)?, make)));
        match share {
            Some((percent, make)) => thousandths(percent, 2).map(|thousandths: u32| make(thousandths * 10)),
            None => thousandths(text.strip_prefix("by")?, 6).map(Self::By),
        }
    }

    /// Returns whether the metric is a fraction of the runs, rather than a time or a count.
    #[must_use]
    pub const fn is_share(self) -> bool {
        matches!(self, Self::By(_) | Self::Fresh)
    }
}

impl fmt::Display for Measure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Within(ppm) => write!(f, "q{}", f64::from(*ppm) / 1e4),
            Self::Read(ppm) => write!(f, "read{}", f64::from(*ppm) / 1e4),
            Self::Write(ppm) => write!(f, "write{}", f64::from(*ppm) / 1e4),
            Self::By(us) => write!(f, "by{}", f64::from(*us) / 1e3),
            Self::Shortest | Self::Mean | Self::Longest | Self::Fresh | Self::Messages | Self::Disk => {
                let name = PLAIN.iter().find(|(_, known)| known == self).map_or("", |(name, _)| name);
                f.write_str(name)
            }
        }
    }
}

object! {
    /// A series.
    struct SeriesForm: Series, |fields, run|
    [Series { vary, cases, draw, seeds, from, to, uncounted, published }] => {
        /// The fields to vary, keyed by path (such as `faults[0].from`). Give the values as a list or as a
        /// range such as "0..100/11". Every combination of values is run.
        vary: Axes.or(Map::new());
        /// The combinations of values to run. Each combination maps field paths to values.
        cases: List(Case, 1, VALUES_MAX).or(Vec::new());
        /// Fields whose values are chosen at random for each run, either from a range such as "1000..1075" or
        /// from a list.
        draw: Axes.or(Map::new());
        /// The number of runs with different seeds for each combination.
        seeds: Whole(1, i64::from(SEEDS_MAX)).or(1), get *seeds as i64;
        /// The event that starts the measurement. Defaults to the start of the run.
        from: ClaimForm.optional();
        /// The event that ends the measurement.
        to: ClaimForm.optional();
        /// Message types to exclude from the count, named as in the trace.
        uncounted: Kinds.or(Vec::new());
        /// The published results for each combination, in order. The supported metrics are the measured time
        /// in ms (min, mean, max, or a quantile such as q90), the fraction of runs that finish within a given
        /// time (by210), read and write latency quantiles (read99.9, write50), the fraction of runs without a
        /// stale read (fresh), and the mean number of messages (messages) and disk writes (disk) during the
        /// measurement.
        published: List(Figures, 0, PUBLISHED_MAX).or(Vec::new());

        let seeds = seeds as u64;
    }
}

forms! {
    /// A series, as a scenario keeps it.
    pub(super) struct Sweep: Box<Series> {
        read(place, run) => SeriesForm.read(place, run).map(Box::new);
        write(series, run) => SeriesForm.write(series, run);
        schema(run) => SeriesForm.schema(run);
    }

    /// Paths of fields, each with a list of values or a text that gives them.
    struct Axes: Map<String, Value> {
        read(place, _) => paths(place, |values| match values.value() {
            Some(Value::String(_)) => values.text(VALUES_MAX).map(|_| ()),
            _ => values.items(1, VALUES_MAX).map(|_| ()),
        });
        write(axes, run) => Case.write(axes, run);
        schema(run) => {
            let list = json!({ "type": "array", "minItems": 1, "maxItems": VALUES_MAX });
            json!({ "type": "object", "additionalProperties": { "anyOf": [list, Plain(VALUES_MAX).schema(run)] } })
        };
    }

    /// Paths of fields, each with a value.
    struct Case: Map<String, Value> {
        read(place, _) => paths(place, |_| Ok(()));
        write(case, _) => Value::Object(case.clone()).into();
        schema(_) => json!({ "type": "object" });
    }

    /// Names of the protocol's messages.
    struct Kinds: Vec<&'static str> {
        read(place, run) => {
            let kinds = kinds_of(&[run.entry]);
            place.items(0, kinds.len())?.iter().map(|kind| Ok(kinds[kind.choice(&kinds)?])).collect()
        };
        write(kinds, _) => Json::list(kinds.iter().copied());
        schema(_) => json!({ "type": "array", "items": { "type": "string" } });
    }

    /// Numbers by measure.
    struct Figures: Vec<(Measure, f64)> {
        read(place, _) => row(place);
        write(row, _) => {
            let mut out = Object::default();
            row.iter().for_each(|(measure, number)| out.put(measure.to_string(), figure(*number)));
            out.into()
        };
        schema(_) => json!({
            "type": "object", "patternProperties": { PATTERN: { "type": "number" } }, "additionalProperties": false,
        });
    }
}

/// Reads an object whose keys are paths of fields, and checks each value.
fn paths(
    place: &Place<'_>,
    check: impl Fn(&Place<'_>) -> Result<(), Refusal>,
) -> Result<Map<String, Value>, Refusal> {
    let Some(Value::Object(paths)) = place.value() else {
        return Err(
            place.refuse(words!("an object keyed by field path, such as {\"network.loss\": [0, 0.1]}"))
        );
    };
    if paths.len() > PATHS_MAX || paths.keys().any(|path| path.chars().nth(PATH_MAX).is_some()) {
        return Err(place.refuse(words!(
            "an object with at most {PATHS_MAX} paths of at most {PATH_MAX} characters",
            PATHS_MAX,
            PATH_MAX
        )));
    }
    let names: Vec<&str> = paths.keys().map(String::as_str).collect();
    place.fields(&names)?.iter().try_for_each(|(_, place)| check(&place))?;
    Ok(paths.clone())
}

fn row(place: &Place<'_>) -> Result<Vec<(Measure, f64)>, Refusal> {
    let expected =
        || words!("an object that maps metrics to numbers, such as {\"mean\": 180.7, \"q99.9\": 603.3}");
    let Some(Value::Object(numbers)) = place.value() else { return Err(place.refuse(expected())) };
    if numbers.len() > FIGURES_MAX {
        return Err(place.refuse(words!("an object with at most {FIGURES_MAX} numbers", FIGURES_MAX)));
    }
    let number = |(name, value): (&String, &Value)| {
        // Accept only the canonical name of a metric, so that no metric appears twice.
        let measure = Measure::parse(name).filter(|measure| measure.to_string() == *name)?;
        Some((measure, value.as_f64()?))
    };
    numbers.iter().map(|entry| number(entry).ok_or_else(|| place.refuse(expected()))).collect()
}

/// Converts a number to JSON without rounding, as an integer if it is whole.
fn figure(number: f64) -> Value {
    let whole = number as i64;
    if whole as f64 == number { whole.into() } else { number.into() }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_measure_is_read_as_it_is_written() {
        for text in [
            "min",
            "mean",
            "max",
            "fresh",
            "messages",
            "disk",
            "q50",
            "q99.9",
            "read5",
            "write99.9",
            "q0.001",
            "by210",
            "by1.5",
        ] {
            assert_eq!(Measure::parse(text).map(|measure| measure.to_string()).as_deref(), Some(text));
        }
        assert_eq!(Measure::parse("q99.9"), Some(Measure::Within(999_000)));
        for text in ["", "median", "q", "q100", "q5.", "q.5", "q+5", "by", "by-1", "by1234567", "q50.1234"] {
            assert_eq!(Measure::parse(text), None, "{text}");
        }
    }
}
