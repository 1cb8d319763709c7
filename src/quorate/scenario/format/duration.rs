//! Parses times with units, such as `"1m30s"`. Scenarios are always serialised in milliseconds, without a unit.

use crate::model::Span;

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

/// Parses a time that was typed into a field. A plain number is in milliseconds. Unlike a file, a field also accepts
/// capitals, any spacing, full-width characters and Chinese units.
#[must_use]
pub fn parse_typed_time(text: &str) -> Option<Span> {
    let to_ascii = |sign: char| match sign {
        '\u{ff01}'..='\u{ff5e}' => char::from((u32::from(sign) - 0xfee0) as u8),
        '\u{3002}' => '.',
        _ => sign,
    };
    let text: String = text.chars().filter(|sign| !sign.is_whitespace()).map(to_ascii).collect();
    let spellings = [("毫秒", "ms"), ("秒", "s"), ("分钟", "m"), ("分", "m"), ("小时", "h"), ("sec", "s")];
    let text = spellings
        .iter()
        .fold(text.to_ascii_lowercase(), |text, (spelling, unit)| text.replace(spelling, unit));
    // The leading zero completes a number such as `.5`, and rules out a sign.
    let ms = parse_ms(&format!("0{text}")).filter(|_| text.contains(|sign: char| sign.is_ascii_digit()))?;
    Some(Span((ms * 1e3).round() as u64))
}

/// Returns a number, or the milliseconds of a string with a unit.
pub(crate) fn as_ms(value: &serde_json::Value) -> Option<f64> {
    super::reader::as_number(value)
        .or_else(|| (super::document::READERS.get()?.parse_time_with_unit)(value.as_str()?))
}
