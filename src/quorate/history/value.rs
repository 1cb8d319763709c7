//! EDN and JSON values, and the canonical text that is used to compare and display them.

use super::edn::Reader;
use serde::de::{Deserialize, Deserializer, Error, IgnoredAny, MapAccess, SeqAccess, Visitor};
use std::borrow::Cow;
use std::fmt;

/// A parsed EDN or JSON value.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum Value<'a> {
    #[default]
    Nil,
    /// An integer that fits in an `i64`, in its shortest decimal form.
    Whole(Cow<'a, str>),
    /// Any other number, a boolean, a character or a symbol, in canonical form.
    Word(Cow<'a, str>),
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
    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Self::Keyword(name) => Some(name),
            Self::Text(name) => Some(name),
            Self::Nil | Self::Whole(_) | Self::Word(_) | Self::List(_) | Self::Set(_) | Self::Map(_) => None,
        }
    }

    /// Returns the entries of a map, or an empty slice for any other value.
    pub(super) fn fields(&self) -> &[(Self, Self)] {
        if let Self::Map(fields) = self { fields } else { &[] }
    }

    /// Looks up a field, ignoring case. Returns `None` if the field is missing or this is not a map.
    pub(super) fn get(&self, name: &str) -> Option<&Self> {
        let named = || self.fields().iter().filter_map(|(key, value)| Some((key.name()?, value)));
        let exact = named().find(|(key, _)| *key == name);
        exact.or_else(|| named().find(|(key, _)| key.eq_ignore_ascii_case(name))).map(|(_, value)| value)
    }

    /// Returns the items of a two-element list.
    pub(super) fn pair(&self) -> Option<(&Self, &Self)> {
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
    pub(super) fn shown(&self) -> Cow<'_, str> {
        match self {
            Self::Text(text) if is_ambiguous(text) => ["\"", text, "\""].concat().into(),
            Self::Text(text) | Self::Whole(text) | Self::Word(text) => Cow::Borrowed(text),
            Self::Nil | Self::Keyword(_) | Self::List(_) | Self::Set(_) | Self::Map(_) => {
                self.written().into()
            }
        }
    }

    /// Returns the canonical text, or `None` for nil.
    #[inline]
    pub(super) fn given(&self) -> Option<Cow<'_, str>> {
        (!matches!(self, Self::Nil)).then(|| self.shown())
    }

    /// Formats the value as EDN, with sets and maps sorted.
    fn written(&self) -> String {
        let sorted = |mut items: Vec<String>, between: &str| {
            items.sort_unstable();
            items.join(between)
        };
        match self {
            Self::Nil => "nil".into(),
            Self::Whole(word) | Self::Word(word) => word.to_string(),
            Self::Text(text) => format!("\"{}\"", text.replace('\\', "\\\\").replace('"', "\\\"")),
            Self::Keyword(name) => format!(":{name}"),
            Self::List(items) => {
                format!("[{}]", items.iter().map(Self::written).collect::<Vec<_>>().join(" "))
            }
            Self::Set(items) => format!("#{{{}}}", sorted(items.iter().map(Self::written).collect(), " ")),
            Self::Map(fields) => {
                let field = |(key, value): &(Self, Self)| format!("{} {}", key.written(), value.written());
                format!("{{{}}}", sorted(fields.iter().map(field).collect(), ", "))
            }
        }
    }

    /// Parses an EDN number, boolean, symbol or `nil`. As in Clojure, `1N` equals 1, but `1.0` does not.
    pub(super) fn of_word(word: &'a str) -> Self {
        if let Ok(number) = word.parse() {
            let is_shortest = word.len() == 1 || !word.starts_with(['+', '-', '0']);
            return if is_shortest { Self::Whole(word.into()) } else { Self::whole(number) };
        }
        if !word.trim_start_matches(['+', '-']).starts_with(|c: char| c.is_ascii_digit()) {
            return match word {
                "nil" => Self::Nil,
                "true" | "false" => Self::Word(word.into()),
                _ => Self::Word(format!("'{word}").into()),
            };
        }
        let word = word.strip_prefix('+').unwrap_or(word);
        let word = word.strip_suffix('N').unwrap_or(word);
        if let Ok(number) = word.parse() {
            return Self::whole(number);
        }
        let fraction = word.contains(['.', 'e', 'E']).then(|| serde_json::from_str::<f64>(word).ok());
        match fraction.flatten() {
            Some(number) => Self::fraction(number),
            None if is_ambiguous(word) => Self::Word(word.into()),
            None => Self::Word(format!("'{word}").into()),
        }
    }

    /// Parses a JSON number, boolean or `null`. An integer keeps all its digits, regardless of its notation.
    pub(super) fn of_json_word(word: &'a str) -> Self {
        /// The maximum number of zeros that an exponent is expanded to.
        const ZEROS_MAX: usize = 1_000;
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
            let is_whole = zeros <= ZEROS_MAX && dropped.bytes().all(|digit| digit == b'0');
            is_whole.then(|| match kept.trim_start_matches('0') {
                "" => "0".to_owned(),
                kept => [sign, kept, &"0".repeat(zeros)].concat(),
            })
        };
        match whole().filter(|_| !matches!(word, "true" | "false")) {
            Some(digits) => digits.parse().map_or_else(|_| Self::Word(digits.into()), Self::whole),
            None => Self::of_word(word),
        }
    }

    /// Parses the JSON value at the start of `text`. Returns the value and its length in bytes, or `None` if the
    /// text is blank.
    pub(super) fn of_json(text: &'a str) -> Option<serde_json::Result<(Self, usize)>> {
        let mut values = serde_json::Deserializer::from_str(text).into_iter();
        let error = match values.next()? {
            Ok(value) => return Some(Ok((value, values.byte_offset()))),
            Err(error) if error.to_string().starts_with(INEXACT) => error,
            Err(error) => return Some(Err(error)),
        };
        // serde_json rounds large numbers, so a value that contains one uses it only for the syntax check.
        let mut checked = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
        Some(checked.next()?.and_then(|_| {
            let length = checked.byte_offset();
            Ok((Reader::json(&text[..length]).ok_or(error)?, length))
        }))
    }

    fn whole(number: i64) -> Self {
        Self::Whole(number.to_string().into())
    }

    fn fraction(number: f64) -> Self {
        Self::Word(serde_json::Value::from(number).to_string().into())
    }
}

/// Whether a string without quotes could be taken for another kind of value.
fn is_ambiguous(text: &str) -> bool {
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
const INEXACT: &str = "number out of range";

/// Reads JSON, in which 2 and 2.0 are the same number.
impl<'de> Deserialize<'de> for Value<'de> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(Json)
    }
}

struct Json;

impl<'de> Visitor<'de> for Json {
    type Value = Value<'de>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("JSON")
    }

    fn visit_unit<E>(self) -> Result<Self::Value, E> {
        Ok(Value::Nil)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Self::Value, E> {
        Ok(Value::Word(if flag { "true" } else { "false" }.into()))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Self::Value, E> {
        Ok(Value::whole(number))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Self::Value, E> {
        Ok(i64::try_from(number).map_or_else(|_| Value::Word(number.to_string().into()), Value::whole))
    }

    fn visit_f64<E: Error>(self, number: f64) -> Result<Self::Value, E> {
        if number.abs() >= 1e14 {
            return Err(E::custom(INEXACT));
        }
        Ok(if number.fract() == 0.0 { Value::whole(number as i64) } else { Value::fraction(number) })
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
