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

use super::claims::claim::ClaimForm;
use super::format::form::*;
use super::side_by_side::distinct_message_kinds;
use super::{Claim, FIGURES_MAX, PATH_MAX, PATHS_MAX, PUBLISHED_CASES_MAX, SEEDS_MAX, VALUES_MAX};
use serde_json::{Map, Value};
use std::fmt;

/// The specification of a sweep, which runs a scenario with different field values and seeds.
#[derive(Clone, Debug, PartialEq)]
pub struct SweepSpec {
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
    pub published: Vec<Vec<(SweepStatistic, f64)>>,
}

impl Default for SweepSpec {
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

/// A statistic over the runs of a sweep.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SweepStatistic {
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
const METRICS_WITHOUT_ARGUMENT: [(&str, SweepStatistic); 6] = [
    ("min", SweepStatistic::Shortest),
    ("mean", SweepStatistic::Mean),
    ("max", SweepStatistic::Longest),
    ("fresh", SweepStatistic::Fresh),
    ("messages", SweepStatistic::Messages),
    ("disk", SweepStatistic::Disk),
];
/// Creates a metric from a quantile in parts per million.
type QuantileConstructor = fn(u32) -> SweepStatistic;
/// The name prefixes of the metrics that take a percentile, as in `q99`.
const QUANTILE_METRIC_PREFIXES: [(&str, QuantileConstructor); 3] =
    [("q", SweepStatistic::Within), ("read", SweepStatistic::Read), ("write", SweepStatistic::Write)];
/// The regular expression for metric names in the schema.
#[cfg(not(target_arch = "wasm32"))]
const METRIC_NAME_PATTERN: &str = r"^(min|mean|max|fresh|messages|disk|(q|read|write)[0-9]{1,2}(\.[0-9]{1,3})?|by[0-9]{1,6}(\.[0-9]{1,3})?)$";

impl SweepStatistic {
    /// Parses a metric name, such as `mean`, `q99.9` or `by210`.
    #[must_use]
    pub fn parse(text: &str) -> Option<Self> {
        if let Some((_, plain)) = METRICS_WITHOUT_ARGUMENT.iter().find(|(name, _)| *name == text) {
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
        let share =
            QUANTILE_METRIC_PREFIXES.iter().find_map(|(name, make)| Some((text.strip_prefix(name)?, make)));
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

impl fmt::Display for SweepStatistic {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Within(ppm) => write!(f, "q{}", f64::from(*ppm) / 1e4),
            Self::Read(ppm) => write!(f, "read{}", f64::from(*ppm) / 1e4),
            Self::Write(ppm) => write!(f, "write{}", f64::from(*ppm) / 1e4),
            Self::By(us) => write!(f, "by{}", f64::from(*us) / 1e3),
            Self::Shortest | Self::Mean | Self::Longest | Self::Fresh | Self::Messages | Self::Disk => {
                let name = METRICS_WITHOUT_ARGUMENT
                    .iter()
                    .find(|(_, known)| known == self)
                    .map_or("", |(name, _)| name);
                f.write_str(name)
            }
        }
    }
}

object! {
    /// A series.
    struct SweepSpecForm: SweepSpec, |fields, run|
    [SweepSpec { vary, cases, draw, seeds, from, to, uncounted, published }] => {
        /// The fields to vary, keyed by path (such as `faults[0].from`). Give the values as a list or as a
        /// range such as "0..100/11". Every combination of values is run.
        vary: SweepAxesForm.or(Map::new());
        /// The combinations of values to run. Each combination maps field paths to values.
        cases: ListForm(SweepCaseForm, 1, VALUES_MAX).or(Vec::new());
        /// Fields whose values are chosen at random for each run, either from a range such as "1000..1075" or
        /// from a list.
        draw: SweepAxesForm.or(Map::new());
        /// The number of runs with different seeds for each combination.
        seeds: IntegerForm(1, i64::from(SEEDS_MAX)).or(1), get *seeds as i64;
        /// The event that starts the measurement. Defaults to the start of the run.
        from: ClaimForm.optional();
        /// The event that ends the measurement.
        to: ClaimForm.optional();
        /// Message types to exclude from the count, named as in the trace.
        uncounted: MessageKindListForm.or(Vec::new());
        /// The published results for each combination, in order. The supported metrics are the measured time
        /// in ms (min, mean, max, or a quantile such as q90), the fraction of runs that finish within a given
        /// time (by210), read and write latency quantiles (read99.9, write50), the fraction of runs without a
        /// stale read (fresh), and the mean number of messages (messages) and disk writes (disk) during the
        /// measurement.
        published: ListForm(PublishedResultsForm, 0, PUBLISHED_CASES_MAX).or(Vec::new());

        let seeds = seeds as u64;
    }
}

forms! {
    /// A series, as a scenario keeps it.
    pub(super) struct BoxedSweepForm: Box<SweepSpec> {
        read(place, run) => SweepSpecForm.read(place, run).map(Box::new);
        write(series, run) => SweepSpecForm.write(series, run);
        schema(run) => SweepSpecForm.schema(run);
    }

    /// Paths of fields, each with a list of values or a text that gives them.
    struct SweepAxesForm: Map<String, Value> {
        read(place, _) => read_path_map(place, |values| match values.value() {
            Some(Value::String(_)) => values.read_string(VALUES_MAX).map(|_| ()),
            _ => values.read_list(1, VALUES_MAX).map(|_| ()),
        });
        write(axes, run) => SweepCaseForm.write(axes, run);
        schema(run) => {
            let list = json!({ "type": "array", "minItems": 1, "maxItems": VALUES_MAX });
            json!({ "type": "object", "additionalProperties": { "anyOf": [list, StringForm(VALUES_MAX).schema(run)] } })
        };
    }

    /// Paths of fields, each with a value.
    struct SweepCaseForm: Map<String, Value> {
        read(place, _) => read_path_map(place, |_| Ok(()));
        write(case, _) => Value::Object(case.clone()).into();
        schema(_) => json!({ "type": "object" });
    }

    /// Names of the protocol's messages.
    struct MessageKindListForm: Vec<&'static str> {
        read(place, run) => {
            let kinds = distinct_message_kinds(&[run.entry]);
            place.read_list(0, kinds.len())?.iter().map(|kind| Ok(kinds[kind.read_choice(&kinds)?])).collect()
        };
        write(kinds, _) => Json::list(kinds.iter().copied());
        schema(_) => json!({ "type": "array", "items": { "type": "string" } });
    }

    /// Numbers by measure.
    struct PublishedResultsForm: Vec<(SweepStatistic, f64)> {
        read(place, _) => read_published_results(place);
        write(row, _) => {
            let mut out = OrderedJsonObject::default();
            row.iter().for_each(|(measure, number)| out.put(measure.to_string(), number_to_json(*number)));
            out.into()
        };
        schema(_) => json!({
            "type": "object", "patternProperties": { METRIC_NAME_PATTERN: { "type": "number" } }, "additionalProperties": false,
        });
    }
}

/// Reads an object whose keys are paths of fields, and checks each value.
fn read_path_map(
    place: &JsonCursor<'_>,
    check: impl Fn(&JsonCursor<'_>) -> Result<(), InputError>,
) -> Result<Map<String, Value>, InputError> {
    let Some(Value::Object(paths)) = place.value() else {
        return Err(
            place.error(words!("an object keyed by field path, such as {\"network.loss\": [0, 0.1]}"))
        );
    };
    let expected = || {
        words!(
            "an object with at most {PATHS_MAX} paths of at most {PATH_MAX} characters",
            PATHS_MAX,
            PATH_MAX
        )
    };
    if paths.len() > PATHS_MAX {
        return Err(place.limit_error(expected(), words!("{count} paths", count = paths.len())));
    }
    if let Some(count) = paths.keys().map(|path| path.chars().count()).find(|count| *count > PATH_MAX) {
        return Err(place.limit_error(expected(), words!("a path of {count} characters", count)));
    }
    let names: Vec<&str> = paths.keys().map(String::as_str).collect();
    place.read_fields(&names)?.iter().try_for_each(|(_, place)| check(&place))?;
    Ok(paths.clone())
}

fn read_published_results(place: &JsonCursor<'_>) -> Result<Vec<(SweepStatistic, f64)>, InputError> {
    let expected =
        || words!("an object that maps metrics to numbers, such as {\"mean\": 180.7, \"q99.9\": 603.3}");
    let Some(Value::Object(numbers)) = place.value() else { return Err(place.error(expected())) };
    if numbers.len() > FIGURES_MAX {
        let expected = words!("an object with at most {FIGURES_MAX} numbers", FIGURES_MAX);
        return Err(place.limit_error(expected, words!("{count} numbers", count = numbers.len())));
    }
    let number = |(name, value): (&String, &Value)| {
        // Accept only the canonical name of a metric, so that no metric appears twice.
        let measure = SweepStatistic::parse(name).filter(|measure| measure.to_string() == *name)?;
        Some((measure, super::unquoted(value)?.as_f64()?))
    };
    numbers.iter().map(|entry| number(entry).ok_or_else(|| place.error(expected()))).collect()
}

/// Converts a number to JSON without rounding, as an integer if it is whole.
fn number_to_json(number: f64) -> Value {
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
            assert_eq!(SweepStatistic::parse(text).map(|measure| measure.to_string()).as_deref(), Some(text));
        }
        assert_eq!(SweepStatistic::parse("q99.9"), Some(SweepStatistic::Within(999_000)));
        for text in ["", "median", "q", "q100", "q5.", "q.5", "q+5", "by", "by-1", "by1234567", "q50.1234"] {
            assert_eq!(SweepStatistic::parse(text), None, "{text}");
        }
    }
}
