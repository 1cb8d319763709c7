//! Times with units, such as `"30s"`. Documents are always written in milliseconds, without a unit.

/// The strings that [`with_unit`] accepts, as a regular expression for the schema.
#[cfg(not(target_arch = "wasm32"))]
pub(super) const PATTERN: &str = "^[0-9]+([.][0-9]+)? ?(ms|s|m|min|h)$";

/// Parses a time with a unit, and returns it in milliseconds.
pub(super) fn with_unit(text: &str) -> Option<f64> {
    let (number, unit) = text.split_at(text.bytes().position(|byte| !byte.is_ascii_digit() && byte != b'.')?);
    let us = match unit.strip_prefix(' ').unwrap_or(unit) {
        "ms" => 1e3,
        "s" => 1e6,
        "m" | "min" => 60e6,
        "h" => 3_600e6,
        _ => return None,
    };
    let is_complete = !number.starts_with('.') && !number.ends_with('.');
    number.parse::<f64>().ok().filter(|_| is_complete).map(|number| (number * us).round() / 1e3)
}

/// Parses a plain number, or a time with a unit, which it returns in milliseconds.
pub(crate) fn parse_ms(text: &str) -> Option<f64> {
    text.parse().ok().or_else(|| with_unit(text))
}

/// Returns a JSON number, or the milliseconds of a string with a unit.
pub(crate) fn as_ms(value: &serde_json::Value) -> Option<f64> {
    value.as_f64().or_else(|| (super::document::READERS.get()?.with_unit)(value.as_str()?))
}
