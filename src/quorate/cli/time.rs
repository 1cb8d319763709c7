//! Parsers for options that take a time. A number without a unit uses the option's default unit.

pub(super) fn parse_ms(text: &str) -> Result<f64, &'static str> {
    crate::scenario::parse_ms(text)
        .ok_or("expected a number, or a time with units (ms, s, m, h) such as 1m30s")
}

pub(super) fn parse_seconds(text: &str) -> Result<f64, &'static str> {
    text.parse().or_else(|_| Ok(parse_ms(text)? / 1e3))
}
