//! Writes JSON with its fields in insertion order, either compactly for links or indented for files.

use crate::model::{Span, SpanRange};
use serde_json::Value;
use std::borrow::Cow;
use std::fmt::Write as _;

/// A JSON value to write.
#[derive(Clone, Debug)]
pub(in crate::scenario) enum Json {
    /// A number, string, boolean or null.
    Leaf(Value),
    List(Vec<Json>),
    /// An object whose fields keep their order.
    Object(OrderedJsonObject),
}

/// The fields of an object in the order in which they are written.
#[derive(Clone, Debug, Default)]
pub(in crate::scenario) struct OrderedJsonObject(Vec<(Cow<'static, str>, Json)>);

/// The maximum line width of indented output, in characters.
const LINE_WIDTH_MAX: usize = 100;
/// The maximum indentation in spaces. More deeply nested values stay on one line.
const INDENT_MAX: usize = 24;

impl OrderedJsonObject {
    /// Adds a field.
    pub(in crate::scenario) fn put(&mut self, name: impl Into<Cow<'static, str>>, value: impl Into<Json>) {
        self.0.push((name.into(), value.into()));
    }

    /// Adds the fields of another object.
    pub(in crate::scenario) fn append(&mut self, other: Json) {
        if let Json::Object(mut other) = other {
            self.0.append(&mut other.0);
        }
    }

    pub(in crate::scenario) const fn len(&self) -> usize {
        self.0.len()
    }
}

impl Json {
    /// Creates a JSON array.
    pub(in crate::scenario) fn list<T: Into<Self>>(items: impl IntoIterator<Item = T>) -> Self {
        Self::List(items.into_iter().map(Into::into).collect())
    }

    /// Converts a duration to a number of milliseconds.
    pub(in crate::scenario) fn ms(span: Span) -> Self {
        if span.0.is_multiple_of(1_000) { (span.0 / 1_000).into() } else { Self::decimal(span.as_ms()) }
    }

    /// Converts a range of durations to `[min, max]`, or to a single number if both are equal.
    pub(in crate::scenario) fn range(range: SpanRange) -> Self {
        if range.least == range.most {
            Self::ms(range.least)
        } else {
            Self::list([range.least, range.most].map(Self::ms))
        }
    }

    /// Converts a number, rounded to six decimals. A whole number is written as an integer.
    pub(in crate::scenario) fn decimal(number: f64) -> Self {
        let rounded = (number * 1e6).round() / 1e6;
        if rounded.fract() == 0.0 { Self::Leaf((rounded as i64).into()) } else { Self::Leaf(rounded.into()) }
    }

    /// Converts to a `serde_json` value.
    pub(in crate::scenario) fn to_value(&self) -> Value {
        // Parsing cannot fail: the text has just been written.
        serde_json::from_str(&self.compact()).unwrap_or_default()
    }

    /// Formats the value on one line, without spaces.
    pub(in crate::scenario) fn compact(&self) -> String {
        let mut out = String::new();
        self.write_inline(&mut out, ",", ":");
        out
    }

    /// Formats the value with indentation and a trailing newline.
    pub(in crate::scenario) fn pretty(&self) -> String {
        let mut out = String::new();
        self.write_pretty(&mut out, 0, 0);
        out.push('\n');
        out
    }

    fn write_inline(&self, out: &mut String, comma: &str, colon: &str) {
        match self {
            // Avoid an allocation per number, because lists of delays can be long.
            Self::Leaf(Value::Number(number)) => _ = write!(out, "{number}"),
            Self::Leaf(value) => out.push_str(&value.to_string()),
            Self::List(items) => {
                out.push('[');
                for (i, item) in items.iter().enumerate() {
                    out.push_str(if i == 0 { "" } else { comma });
                    item.write_inline(out, comma, colon);
                }
                out.push(']');
            }
            Self::Object(OrderedJsonObject(fields)) => {
                out.push('{');
                for (i, (name, value)) in fields.iter().enumerate() {
                    out.push_str(if i == 0 { "" } else { comma });
                    out.push_str(&quoted(name));
                    out.push_str(colon);
                    value.write_inline(out, comma, colon);
                }
                out.push('}');
            }
        }
    }

    /// Writes the value with indentation. `taken` is the number of columns already used on the current line.
    fn write_pretty(&self, out: &mut String, indent: usize, taken: usize) {
        let mut line = String::new();
        self.write_inline(&mut line, ", ", ": ");
        let deeper = indent + 2;
        match self {
            // Limit the depth, because each level formats its content again and an unchecked solution may be deeply
            // nested.
            _ if deeper > INDENT_MAX => out.push_str(&line),
            Self::List(items) if indent == 0 || taken + line.chars().count() > LINE_WIDTH_MAX => {
                out.push('[');
                for (i, item) in items.iter().enumerate() {
                    new_line(out, i > 0, deeper);
                    item.write_pretty(out, deeper, deeper);
                }
                new_line(out, false, indent);
                out.push(']');
            }
            Self::Object(OrderedJsonObject(fields))
                if indent == 0 || taken + line.chars().count() > LINE_WIDTH_MAX =>
            {
                out.push('{');
                for (i, (name, value)) in fields.iter().enumerate() {
                    new_line(out, i > 0, deeper);
                    let name = format!("{}: ", quoted(name));
                    out.push_str(&name);
                    value.write_pretty(out, deeper, deeper + name.len());
                }
                new_line(out, false, indent);
                out.push('}');
            }
            Self::Leaf(_) | Self::List(_) | Self::Object(_) => out.push_str(&line),
        }
    }
}

fn new_line(out: &mut String, comma: bool, indent: usize) {
    out.push_str(if comma { ",\n" } else { "\n" });
    out.extend(std::iter::repeat_n(' ', indent));
}

fn quoted(text: &str) -> String {
    Value::from(text).to_string()
}

impl From<OrderedJsonObject> for Json {
    fn from(object: OrderedJsonObject) -> Self {
        Self::Object(object)
    }
}

impl From<Value> for Json {
    fn from(value: Value) -> Self {
        match value {
            Value::Array(items) => Self::list(items),
            Value::Object(fields) => Self::Object(OrderedJsonObject(
                fields.into_iter().map(|(name, value)| (name.into(), value.into())).collect(),
            )),
            Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => Self::Leaf(value),
        }
    }
}

macro_rules! leaves {
    ($($kind:ty),*) => { $(
        impl From<$kind> for Json {
            fn from(value: $kind) -> Self {
                Self::Leaf(value.into())
            }
        }
    )* };
}
leaves!(u32, u64, i64, bool, &str, String);
