//! `quorate sweep --stretches`: prints the ranges of values whose runs have the same kind of outcome.

use super::CliError;
use super::interrupt::SignalGuard;
use super::progress::ProgressTicker;
use crate::model::{Lang, said};
use crate::scenario::{Parameter, Scenario};
use crate::sweep::{RangeSearch, RunOutcome};
use serde::Serialize;
use serde_json::{Value, json};
use std::io::Write;
use std::ops::RangeInclusive;

/// The default and the maximum number of values to sample before searching for the boundaries between outcomes.
const SAMPLE_COUNT_DEFAULT_AND_MAX: (usize, usize) = (1_000, 100_000);

/// The JSON output for a range of parameter values whose runs have the same outcome.
#[derive(Serialize)]
struct OutcomeRangeJson<'a> {
    from: Value,
    until: Value,
    outcome: RunOutcome,
    say: &'a str,
    more: &'a str,
    examined: bool,
    /// Whether this range of parameter values may contain several outcomes, because the search did not examine it.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    mixed: bool,
}

/// Varies the single scenario field named in `vary`, and prints each range of values whose runs have the same outcome.
pub(super) fn print_ranges(
    scenario: &Scenario,
    vary: &[String],
    interrupt: &SignalGuard,
    lang: Lang,
    out: &mut impl Write,
) -> Result<(), CliError> {
    let refused = |why: String| CliError::Input(format!("--vary: {why}"));
    let [vary] = vary else {
        return Err(refused(said!(lang, "--stretches needs exactly one field, such as `faults[0]=0..500`.")));
    };
    let (path, values) = vary.split_once('=').unwrap_or((vary, ""));
    let parameter =
        Parameter::at_path(path, scenario).filter(|found| !matches!(found, Parameter::Setting(_)));
    let parameter = parameter.ok_or_else(|| {
        refused(said!(
            lang,
            "`{path}` is not a fault, weight or threshold in this scenario. --stretches accepts fields \
             such as `faults[0]`, `faults[0].from`, `faults[0].until`, `weights[0]` and \
             `thresholds.elect`.",
            path
        ))
    })?;
    let unit = if parameter.fault().is_some() { 1_000 } else { 1 };
    let (range, tries) = parse_range(values, unit).ok_or_else(|| {
        refused(said!(
            lang,
            "`{path}` needs an increasing range, such as 0..5, not `{values}`.",
            path,
            values
        ))
    })?;
    let valid = valid_range(parameter, scenario);
    let is_valid = valid.contains(range.start()) && valid.contains(range.end());
    let search = RangeSearch::new(scenario, parameter, range, tries).filter(|_| is_valid);
    let mut search = search.ok_or_else(|| {
        let [least, most] = [valid.start(), valid.end()].map(|end| to_json_number(*end, unit));
        refused(said!(
            lang,
            "`{path}` must be between {least} and {most} in this scenario, not `{values}`.",
            path,
            least,
            most,
            values
        ))
    })?;
    let mut ticker = ProgressTicker::start();
    while search.advance() && !interrupt.is_caught() {
        ticker.tick(|| format!("{:.0} %", search.progress() * 100.0));
    }
    for range in search.ranges() {
        let [from, until] = [range.values.start(), range.values.end()].map(|end| to_json_number(*end, unit));
        let (say, more, examined) = (range.label.get(lang), range.description.get(lang), range.is_examined);
        let line =
            OutcomeRangeJson { from, until, outcome: range.outcome, say, more, examined, mixed: !examined };
        writeln!(out, "{}", serde_json::to_string(&line).unwrap_or_default())?;
    }
    Ok(())
}

/// Reads `FROM..TO`, or `FROM..TO/COUNT` with the number of values to try. Only times may have decimals or units.
fn parse_range(text: &str, unit: u64) -> Option<(RangeInclusive<u64>, usize)> {
    let (ends, tries) = match text.split_once('/') {
        Some((ends, count)) => (
            ends,
            count.trim().parse().ok().filter(|count| (1..=SAMPLE_COUNT_DEFAULT_AND_MAX.1).contains(count))?,
        ),
        None => (text, SAMPLE_COUNT_DEFAULT_AND_MAX.0),
    };
    let value = |end: &str| {
        let end = if unit > 1 { crate::scenario::parse_ms(end.trim()) } else { end.trim().parse().ok() };
        let end = end.filter(|end| *end >= 0.0 && (unit > 1 || end.fract() == 0.0))?;
        Some((end * unit as f64).round() as u64)
    };
    let (from, to) = ends.split_once("..")?;
    Some((value(from)?..=value(to)?, tries)).filter(|(range, _)| !range.is_empty())
}

/// Returns the values that `parameter` can have in a scenario file. Times are limited to the run's duration.
fn valid_range(parameter: Parameter, scenario: &Scenario) -> RangeInclusive<u64> {
    let fault = parameter.fault_in(scenario);
    let (end, fault) = (scenario.duration.0, fault.as_ref());
    match parameter {
        Parameter::Fault(_) => 0..=end,
        Parameter::Start(_) => {
            0..=fault.and_then(|fault| fault.until).map_or(end, |until| end.min(until.0 - 1))
        }
        Parameter::End(_) => fault.map_or(0, |fault| fault.from.0) + 1..=end,
        Parameter::Weight(_) | Parameter::Setting(_) => {
            parameter.clamp(scenario, 0)..=parameter.clamp(scenario, u64::MAX)
        }
        Parameter::Threshold(_) => 1..=crate::quorum::spec::THRESHOLD_MAX.into(),
    }
}

/// Converts a value to the unit used in scenario files, as a JSON number.
fn to_json_number(value: u64, unit: u64) -> Value {
    if value.is_multiple_of(unit) { json!(value / unit) } else { json!(value as f64 / unit as f64) }
}
