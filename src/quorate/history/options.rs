//! Options for parsing a history.

use super::Format;
use super::edn::EdnReader;
use super::value::Value;
use crate::check::linear::Model;
use serde::{Deserialize, Serialize};

pub(super) const COUNTER_MODEL_NAME: &str = "counter";

/// What a successful read that returns nil says about the object.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum NilReads {
    /// The object had no value.
    #[default]
    Nil,
    /// Nothing. The read matches any value, as in Knossos.
    Any,
}

impl NilReads {
    /// All meanings, the default first.
    pub const ALL: [Self; 2] = [Self::Nil, Self::Any];
    /// The names that select them.
    pub const NAMES: [&'static str; 2] = ["nil", "any"];
}

/// How to read a history. By default, everything is inferred from the file.
///
/// ```
/// use quorate::history::{Options, read_with};
/// let text = "[0 :invoke :read nil] [0 :ok :read 0]";
/// let history = read_with(text.as_bytes(), &Options::default().with_initial("0"))?;
/// assert!(history.examine(history.budget()).failures.is_empty());
/// # Ok::<(), quorate::history::BadHistory>(())
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// The format of the file.
    pub format: Option<Format>,
    /// The meaning of a read that returns nil.
    pub nil_reads: NilReads,
    pub(super) model: Option<Model>,
    /// Whether the model is a counter, which is parsed like a set.
    pub(super) is_counter: bool,
    /// The initial value in its [display form](Value::canonical_text). `Some(None)` means nil, and `None` means that no
    /// value was specified.
    pub(super) initial: Option<Option<String>>,
}

impl Options {
    /// Returns the names that [`Options::with_model`] accepts.
    #[must_use]
    pub fn models() -> Vec<&'static str> {
        Model::ALL.into_iter().map(Model::name).chain([COUNTER_MODEL_NAME]).collect()
    }

    /// Sets the kind of object that the history is checked against, such as a register or counter. Returns `None`
    /// if the name is unknown.
    #[must_use]
    pub fn with_model(self, name: &str) -> Option<Self> {
        let is_counter = name == COUNTER_MODEL_NAME;
        let model = if is_counter { Model::Set } else { Model::named(name)? };
        Some(Self { model: Some(model), is_counter, ..self })
    }

    /// Sets the value with which each register or counter starts. It is written in JSON or EDN, such as `0`,
    /// `nil` or `"0"`; anything else is a string.
    #[must_use]
    pub fn with_initial(self, written: &str) -> Self {
        let edn = EdnReader::parse_leading_values(written, 1).filter(|(_, rest)| rest.trim().is_empty());
        let edn = edn.and_then(|(list, _)| if let Value::List(mut one) = list { one.pop() } else { None });
        let is_symbol = |value: &Value<'_>| matches!(value, Value::Atom(word) if word.starts_with('\''));
        let json = Value::parse_json_prefix(written).and_then(Result::ok);
        let json = json.filter(|(_, length)| written[*length..].trim().is_empty());
        let value = json.map(|(value, _)| value).or(edn.filter(|value| !is_symbol(value)));
        Self {
            initial: Some(value.unwrap_or(Value::Text(written.into())).text_unless_nil().map(String::from)),
            ..self
        }
    }
}
