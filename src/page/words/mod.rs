//! The page's interface text and formatting functions. Translations are in separate files next to this one, and a
//! missing translation is a compile error.

quorate::model::translations!(crate::words);

mod chrome;
pub(crate) mod compare;
mod controls;
pub(crate) mod findings;
mod inspect;
pub(crate) mod lesson;
pub(crate) mod recording;
pub(crate) mod search;
mod setup;
pub(crate) mod sweep;
mod terms;
mod watch;

pub(crate) use chrome::*;
pub(crate) use controls::*;
pub(crate) use inspect::*;
pub(crate) use quorate::wording::field_label;
pub(crate) use setup::*;
pub(crate) use terms::{fault_variant_label, round_name, scenario_title};
pub(crate) use watch::*;

use quorate::model::{Lang, Span, Text, Time, fill_template};
pub(crate) use quorate::view::names::mid_sentence_case;

/// Declares a translatable text constant for each pair of a name and its English text.
macro_rules! words {
    ($($name:ident: $en:literal;)*) => {
        $(pub(crate) const $name: quorate::model::Text = text!(stringify!($name), $en);)*
    };
}
pub(crate) use words;

/// Translates a text and replaces each `{name}` placeholder with its value.
pub(crate) fn localize(text: Text, lang: Lang, values: &[(&str, &str)]) -> String {
    let value = |name: &str| values.iter().find(|(known, _)| *known == name).map_or("", |(_, value)| value);
    let mut out = String::new();
    fill_template(&mut out, text.get(lang), lang, &|out, name| out.push_str(value(name)));
    out
}

/// Replaces spaces by non-breaking ones within sums, and between a number and its unit: `3 + 2 = 5 votes`.
pub(crate) fn with_non_breaking_spaces(text: &str) -> String {
    let is_sign = |word: &str| matches!(word, "+" | "=" | "/");
    let is_number = |word: &str| word.bytes().all(|byte| byte.is_ascii_digit());
    let mut out = String::with_capacity(text.len());
    let mut last = "";
    for word in text.split(' ') {
        if !out.is_empty() {
            out.push(if is_sign(word) || is_sign(last) || is_number(last) { '\u{a0}' } else { ' ' });
        }
        out.push_str(word);
        last = word;
    }
    out
}

/// Formats a number with at most `decimals` decimal places and no trailing zeros.
pub(crate) fn format_number(value: f64, decimals: usize) -> String {
    let text = format!("{value:.decimals$}");
    if text.contains('.') { text.trim_end_matches('0').trim_end_matches('.').to_owned() } else { text }
}

/// Truncates a text to `most` characters and appends an ellipsis, or returns `None` if the text is short enough.
pub(crate) fn truncate_with_ellipsis(text: &str, most: usize) -> Option<String> {
    text.char_indices().nth(most).map(|(end, _)| format!("{}…", &text[..end]))
}

/// Formats a duration in a suitable unit, such as `850 µs`, `12.5 ms` or `1.5 s`.
pub(crate) fn format_span(us: u64) -> String {
    let (value, unit) = scale_to_unit(us, us);
    format!("{} {}", format_number(value, 2), TIME_UNITS[usize::from(unit)])
}

/// Formats a range of durations, such as `8–14 ms`.
pub(crate) fn format_span_range(least: u64, most: u64) -> String {
    let (low, unit) = scale_to_unit(least, most);
    let (high, _) = scale_to_unit(most, most);
    if least == most {
        return format_span(most);
    }
    format!("{}–{} {}", format_number(low, 2), format_number(high, 2), TIME_UNITS[usize::from(unit)])
}

fn scale_to_unit(us: u64, size: u64) -> (f64, u8) {
    let us = us as f64;
    match size {
        0 | 1_000..1_000_000 => (us / 1e3, 1),
        1..1_000 => (us, 0),
        _ => (us / 1e6, 2),
    }
}

/// The symbols of the time units, smallest first. They are not translated.
const TIME_UNITS: [&str; 3] = ["µs", "ms", "s"];

/// Formats a number with thin spaces as thousands separators, as in `12 345`.
pub(crate) fn format_count(n: u64) -> String {
    let mut digits = n.to_string();
    let mut place = digits.len();
    while place > 3 {
        place -= 3;
        digits.insert(place, '\u{202f}');
    }
    digits
}

/// Formats a point in time, such as `1 216.4 ms`.
pub(crate) fn format_time(at: Time) -> String {
    let tenths = at.0 / 100;
    format!("{}.{} {}", format_count(tenths / 10), tenths % 10, TIME_UNITS[1])
}

/// Formats a latency in ms.
pub(crate) fn format_latency(length: Span) -> String {
    let ms = length.as_ms();
    format!("{} {}", format_number(ms, if ms < 100.0 { 1 } else { 0 }), TIME_UNITS[1])
}

/// Formats parts per million as a percentage, such as `2.5 %`.
pub(crate) fn format_ppm_as_percent(ppm: u32) -> String {
    format!("{} %", format_number(f64::from(ppm) / 1e4, 2))
}

/// Converts the first letter of a text to upper case.
pub(crate) fn capitalize(text: &str) -> String {
    // A single letter stays as it is: a register is called `x`, not `X`.
    if text.chars().nth(1).is_none() {
        return text.to_owned();
    }
    let mut chars = text.chars();
    chars.next().map_or_else(String::new, |first| first.to_uppercase().chain(chars).collect())
}
