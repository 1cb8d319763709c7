//! EDN and JSON values, and the canonical text that is used to compare and display them.

use super::edn::EdnReader;
use serde::de::{Deserialize, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use std::borrow::Cow;
use std::fmt;

/// A parsed EDN or JSON value.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Value<'a> {
    #[default]
    Nil,
    /// An integer that fits in an `i64`, in its shortest decimal form.
    Integer(Cow<'a, str>),
    /// Any other number, a boolean, a character or a symbol, in canonical form.
    Atom(Cow<'a, str>),
    Text(Cow<'a, str>),
    /// A keyword, without its colon.
    Keyword(&'a str),
    /// A list or a vector, which Clojure treats as equal.
    List(Vec<Self>),
    Set(Vec<Self>),
    Map(Vec<(Self, Self)>),
}

impl<'a> Value<'a> {
    /// Returns the text of a keyword or string.
    pub(super) fn as_name(&self) -> Option<&str> {
        match self {
            Self::Keyword(name) => Some(name),
            Self::Text(name) => Some(name),
            Self::Nil | Self::Integer(_) | Self::Atom(_) | Self::List(_) | Self::Set(_) | Self::Map(_) => {
                None
            }
        }
    }

    /// Returns the entries of a map, or an empty slice for any other value.
    pub(super) fn fields(&self) -> &[(Self, Self)] {
        if let Self::Map(fields) = self { fields } else { &[] }
    }

    /// Looks up a field, ignoring case. Returns `None` if the field is missing or this is not a map.
    pub(super) fn get(&self, name: &str) -> Option<&Self> {
        let named = || self.fields().iter().filter_map(|(key, value)| Some((key.as_name()?, value)));
        let exact = named().find(|(key, _)| *key == name);
        exact.or_else(|| named().find(|(key, _)| key.eq_ignore_ascii_case(name))).map(|(_, value)| value)
    }

    /// Returns the items of a two-element list.
    pub(super) fn as_pair(&self) -> Option<(&Self, &Self)> {
        if let Self::List(items) = self
            && let [first, second] = items.as_slice()
        {
            return Some((first, second));
        }
        None
    }

    /// Returns the canonical text, which two values share only if they are equal. A string is quoted only if it
    /// would otherwise look like another kind of value.
    #[inline]
    pub(super) fn canonical_text(&self) -> Cow<'_, str> {
        match self {
            Self::Text(text) if needs_quotes(text) => ["\"", text, "\""].concat().into(),
            Self::Text(text) | Self::Integer(text) | Self::Atom(text) => Cow::Borrowed(text),
            Self::Nil | Self::Keyword(_) | Self::List(_) | Self::Set(_) | Self::Map(_) => {
                self.to_edn().into()
            }
        }
    }

    /// Returns the canonical text, or `None` for nil.
    #[inline]
    pub(super) fn text_unless_nil(&self) -> Option<Cow<'_, str>> {
        (!matches!(self, Self::Nil)).then(|| self.canonical_text())
    }

    /// Formats the value as EDN, with sets and maps sorted.
    fn to_edn(&self) -> String {
        let sorted = |mut items: Vec<String>, between: &str| {
            items.sort_unstable();
            items.join(between)
        };
        match self {
            Self::Nil => "nil".into(),
            Self::Integer(word) | Self::Atom(word) => word.to_string(),
            Self::Text(text) => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")),
            Self::Keyword(name) => format!(":{name}"),
            Self::List(items) => {
                format!("[{}]", items.iter().map(Self::to_edn).collect::<Vec<_>>().join(" "))
            }
            Self::Set(items) => format!("#{{{}}}", sorted(items.iter().map(Self::to_edn).collect(), " ")),
            Self::Map(fields) => {
                let field = |(key, value): &(Self, Self)| format!("{} {}", key.to_edn(), value.to_edn());
                format!("{{{}}}", sorted(fields.iter().map(field).collect(), ", "))
            }
        }
    }

    /// Parses an EDN number, boolean, symbol or `nil`. As in Clojure, `1N` equals 1, but `1.0` does not.
    pub(super) fn from_edn_token(word: &'a str) -> Self {
        if let Ok(number) = word.parse() {
            let is_shortest = word.len() == 1 || !word.starts_with(['+', '-', '0']);
            return if is_shortest { Self::Integer(word.into()) } else { Self::from_integer(number) };
        }
        if !word.trim_start_matches(['+', '-']).starts_with(|c: char| c.is_ascii_digit()) {
            return match word {
                "nil" => Self::Nil,
                "true" | "false" => Self::Atom(word.into()),
                _ => Self::Atom(format!("'{word}").into()),
            };
        }
        let word = word.strip_prefix('+').unwrap_or(word);
        let word = word.strip_suffix('N').unwrap_or(word);
        if let Ok(number) = word.parse() {
            return Self::from_integer(number);
        }
        let fraction = word.contains(['.', 'e', 'E']).then(|| serde_json::from_str::<f64>(word).ok());
        match fraction.flatten() {
            Some(number) => Self::from_float(number),
            None if needs_quotes(word) => Self::Atom(word.into()),
            None => Self::Atom(format!("'{word}").into()),
        }
    }

    /// Parses a JSON number, boolean or `null`. An integer keeps all its digits, regardless of its notation.
    pub(super) fn from_json_token(word: &'a str) -> Self {
        /// The maximum number of zeros that an exponent is expanded to.
        const EXPONENT_ZEROS_MAX: usize = 1_000;
        if word == "null" {
            return Self::Nil;
        }
        let whole = || {
            let (sign, rest) = word.split_at(word.starts_with('-').into());
            let (mantissa, exponent) = rest.split_once(['e', 'E']).unwrap_or((rest, "0"));
            let (whole, fraction) = mantissa.split_once('.').unwrap_or((mantissa, ""));
            let digits = [whole, fraction].concat();
            let length = whole.len().checked_add_signed(exponent.parse().ok()?)?;
            let (kept, dropped) = digits.split_at(length.min(digits.len()));
            let zeros = length - kept.len();
            let is_whole = zeros <= EXPONENT_ZEROS_MAX && dropped.bytes().all(|digit| digit == b'0');
            is_whole.then(|| match kept.trim_start_matches('0') {
                "" => "0".to_owned(),
                kept => [sign, kept, &"0".repeat(zeros)].concat(),
            })
        };
        match whole().filter(|_| !matches!(word, "true" | "false")) {
            Some(digits) => digits.parse().map_or_else(|_| Self::Atom(digits.into()), Self::from_integer),
            None => Self::from_edn_token(word),
        }
    }

    /// Parses the JSON value at the start of `text`. Returns the value and its length in bytes, or `None` if the
    /// text is blank.
    pub(super) fn parse_json_prefix(text: &'a str) -> Option<serde_json::Result<(Self, usize)>> {
        let mut values = serde_json::Deserializer::from_str(text).into_iter();
        let error = match values.next()? {
            Ok(value) => return Some(Ok((value, values.byte_offset()))),
            Err(error) if error.to_string().starts_with(NUMBER_RANGE_ERROR) => error,
            Err(error) => return Some(Err(error)),
        };
        // serde_json rounds large numbers, so a value that contains one uses it only for the syntax check.
        let mut checked = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
        Some(checked.next()?.and_then(|_| {
            let length = checked.byte_offset();
            Ok((EdnReader::parse_json(&text[..length]).ok_or(error)?, length))
        }))
    }

    fn from_integer(number: i64) -> Self {
        Self::Integer(number.to_string().into())
    }

    fn from_float(number: f64) -> Self {
        Self::Atom(serde_json::Value::from(number).to_string().into())
    }
}

/// Whether a string without quotes could be taken for another kind of value.
fn needs_quotes(text: &str) -> bool {
    let is_number = text.trim_start_matches('-').starts_with(|c: char| c.is_ascii_digit())
        && text.chars().all(|c| c.is_ascii_digit() || "+-./eEM".contains(c));
    is_number
        || matches!(text, "nil" | "true" | "false")
        || text.starts_with([':', '[', '{', '#', '"', '\'', '\\'])
}

/// Removes the quotes that mark a value's [canonical text](Value::canonical_text) as a string.
pub(super) fn unquoted(shown: &str) -> &str {
    shown.strip_prefix('"').and_then(|text| text.strip_suffix('"')).unwrap_or(shown)
}

/// The error message for a number that overflows `f64` (from serde_json) or may have been rounded (from our visitor).
const NUMBER_RANGE_ERROR: &str = "number out of range";

/// Reads JSON, in which 2 and 2.0 are the same number.
impl<'de> Deserialize<'de> for Value<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(JsonVisitor)
    }
}

struct JsonVisitor;

impl<'de> Visitor<'de> for JsonVisitor {
    type Value = Value<'de>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(Value::Nil)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Self::Value, E> {
        Ok(Value::Atom(if flag { "true" } else { "false" }.into()))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Self::Value, E> {
        Ok(Value::from_integer(number))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Self::Value, E> {
        Ok(i64::try_from(number).map_or_else(|_| Value::Atom(number.to_string().into()), Value::from_integer))
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<Self::Value, E> {
        if number.abs() >= 1e14 {
            return Err(E::custom(NUMBER_RANGE_ERROR));
        }
        Ok(if number.fract() == 0.0 { Value::from_integer(number as i64) } else { Value::from_float(number) })
    }

    fn visit_borrowed_str<E>(self, text: &'de str) -> Result<Self::Value, E> {
        Ok(Value::Text(text.into()))
    }

    fn visit_str<E>(self, text: &str) -> Result<Self::Value, E> {
        Ok(Value::Text(text.to_owned().into()))
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut list: A) -> Result<Self::Value, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = list.next_element()? {
            items.push(item);
        }
        Ok(Value::List(items))
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut fields = Vec::with_capacity(8);
        while let Some(field) = map.next_entry()? {
            fields.push(field);
        }
        Ok(Value::Map(fields))
    }
}
