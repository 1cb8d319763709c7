//! Parses times with units, such as `"1m30s"`. Scenarios are always serialised in milliseconds, without a unit.

/// The strings that [`parse_with_unit`] accepts, as a regular expression for the schema.
#[cfg(not(target_arch = "wasm32"))]
pub(super) const PATTERN: &str = "^([0-9]+([.][0-9]+)? ?(ms|s|m|min|h) ?)+$";

/// Each unit and its length in microseconds. A unit is listed before its prefixes, so that `ms` is not read as `m`.
const UNITS: [(&str, f64); 5] = [("ms", 1e3), ("s", 1e6), ("min", 60e6), ("m", 60e6), ("h", 3_600e6)];

/// Parses one or more numbers with units, and returns their sum in milliseconds.
pub(super) fn parse_with_unit(mut text: &str) -> Option<f64> {
    let mut sum = 0.0;
    loop {
        let (number, rest) =
            text.split_at(text.bytes().position(|byte| !byte.is_ascii_digit() && byte != b'.')?);
        let rest = rest.strip_prefix(' ').unwrap_or(rest);
        let (rest, us) = UNITS.iter().find_map(|(unit, us)| Some((rest.strip_prefix(unit)?, us)))?;
        let is_complete = !number.starts_with('.') && !number.ends_with('.');
        sum += number.parse::<f64>().ok().filter(|_| is_complete)? * us;
        text = rest.strip_prefix(' ').unwrap_or(rest);
        if text.is_empty() {
            return Some(sum.round() / 1e3);
        }
    }
}

/// Parses a plain number, or a time with a unit, which it returns in milliseconds.
pub(crate) fn parse_ms(text: &str) -> Option<f64> {
    text.parse().ok().or_else(|| parse_with_unit(text))
}

/// Returns a number, or the milliseconds of a string with a unit.
pub(crate) fn as_ms(value: &serde_json::Value) -> Option<f64> {
    super::reader::as_number(value)
        .or_else(|| (super::document::READERS.get()?.parse_time_with_unit)(value.as_str()?))
}
