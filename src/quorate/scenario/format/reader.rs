//! Reads typed, range-checked values from a JSON document, with errors that say what was expected.
//!
//! Serde's derived deserialisers are not used, because an error must give the field's path and describe the
//! expected value in two languages.

use crate::model::{NodeId, NodeSet, Span, SpanRange, is_control, said};
use crate::scenario::LocalizedText;
use crate::scenario::error::{FoundInput, InputError};
use crate::scenario::words;
use serde_json::{Map, Value};
use std::rc::Rc;

/// A position in a JSON document, with its path and the value there, if any.
#[derive(Clone, Debug)]
pub(crate) struct JsonCursor<'a> {
    /// The path of the value or, for a list item, of its list. Items share the path because lists may be long.
    path: Rc<str>,
    /// The index of the value, if it is a list item.
    list_index: Option<usize>,
    value: Option<&'a Value>,
}

/// A JSON object whose keys have all been checked against the known field names.
#[derive(Clone, Debug)]
pub(crate) struct Fields<'a> {
    path: String,
    map: &'a Map<String, Value>,
}

/// A declaration of a field, or a set of variants, that an object may contain.
pub(in crate::scenario) enum FieldDecl {
    Field(&'static str),
    /// A choice of variants, given as their tags and the fields of each variant.
    OneOf(&'static [&'static str], &'static [&'static [FieldDecl]]),
}

impl FieldDecl {
    /// Adds the field's name, or the variants' tags, to `known`. A field is added only once.
    fn collect_names(&self, known: &mut Vec<&'static str>) {
        match self {
            Self::Field(name) if known.contains(name) => {}
            Self::Field(name) => known.push(name),
            Self::OneOf(tags, _) => known.extend_from_slice(tags),
        }
    }
}

/// The maximum number of characters of an invalid value that an error quotes.
const EXCERPT_CHARS_MAX: usize = 40;
/// The maximum number of valid names that an error lists. Beyond that, it suggests the `SUGGESTION_COUNT` names
/// that share the longest prefix with the input.
const LISTED_CHOICES_MAX: usize = 24;
const SUGGESTION_COUNT: usize = 4;

impl<'a> JsonCursor<'a> {
    /// Creates a cursor at the root of a document.
    pub(crate) fn root(value: &'a Value) -> Self {
        Self::with_path("", value)
    }

    /// Creates a cursor for a standalone value, using `name` as its path in errors.
    pub(crate) fn with_path(name: &str, value: &'a Value) -> Self {
        Self { path: name.into(), list_index: None, value: Some(value) }
    }

    fn path(&self) -> String {
        self.list_index.map_or_else(|| self.path.to_string(), |item| format!("{}[{item}]", self.path))
    }

    pub(crate) fn error(&self, expected: LocalizedText) -> InputError {
        let found = self.value.map_or(FoundInput::Nothing, |value| FoundInput::Value(describe_value(value)));
        InputError { path: self.path(), expected, found }
    }

    /// Returns the error for a value that exceeds a limit, with its size in place of the value.
    pub(crate) fn limit_error(&self, expected: LocalizedText, size: LocalizedText) -> InputError {
        InputError { path: self.path(), expected, found: FoundInput::Value(size) }
    }

    /// Prefixes the path of an error from a nested document with this cursor's path.
    pub(crate) fn prefix_error_path(&self, error: InputError) -> InputError {
        InputError { path: join_path(&self.path(), &error.path), ..error }
    }

    pub(crate) const fn value(&self) -> Option<&'a Value> {
        self.value
    }

    /// Whether there is a value that passes a test, such as [`Value::is_object`].
    pub(crate) fn satisfies(&self, test: fn(&Value) -> bool) -> bool {
        self.value.is_some_and(test)
    }

    /// Returns the value if it is a string, or an empty string otherwise.
    pub(crate) fn str_or_empty(&self) -> &'a str {
        self.value.and_then(Value::as_str).unwrap_or_default()
    }

    /// Reads an object with the declared fields. If the declaration starts with variants, the object must match
    /// exactly one of them.
    pub(in crate::scenario) fn read_object(&self, names: &[FieldDecl]) -> Result<Fields<'a>, InputError> {
        let mut known = Vec::new();
        let add =
            |names: &[FieldDecl], known: &mut Vec<_>| names.iter().for_each(|name| name.collect_names(known));
        add(names, &mut known);
        if let [FieldDecl::OneOf(tags, variants), common @ ..] = names {
            variants.iter().for_each(|variant| add(variant, &mut known));
            let tag = self.read_fields(&known)?.one_of(tags)?;
            known.clear();
            add(variants[tags.iter().take_while(|other| **other != tag).count()], &mut known);
            add(common, &mut known);
        }
        self.read_fields(&known)
    }

    /// Reads an object whose fields are all among `known`.
    pub(crate) fn read_fields(&self, known: &[&str]) -> Result<Fields<'a>, InputError> {
        let Some(Value::Object(map)) = self.value else {
            return Err(self.error(LocalizedText::each(|lang| {
                said!(lang, "an object with {list}", list = format_names(known, lang.marks().list))
            })));
        };
        let fields = Fields { path: self.path(), map };
        match map.keys().find(|key| !known.contains(&key.as_str())) {
            None => Ok(fields),
            Some(key) => Err(InputError {
                path: fields.path_of(&excerpt_for_error(key)),
                expected: LocalizedText::each(|lang| format_names(known, lang.marks().list)),
                found: FoundInput::UnknownField,
            }),
        }
    }

    /// Reads a list of `least` to `most` items.
    pub(crate) fn read_list(&self, least: usize, most: usize) -> Result<Vec<Self>, InputError> {
        let bounds = || match (least == most, least) {
            (true, _) => words!("a list of length {most}", most),
            (false, 0) => words!("a list of at most {most} items", most),
            (false, _) => {
                words!("a list of {least} to {most} items", least, most)
            }
        };
        let Some(Value::Array(items)) = self.value else { return Err(self.error(bounds())) };
        if items.len() < least || items.len() > most {
            return Err(self.limit_error(bounds(), words!("a list of length {len}", len = items.len())));
        }
        let path: Rc<str> = self.path().into();
        let place =
            |(item, value)| Self { path: Rc::clone(&path), list_index: Some(item), value: Some(value) };
        Ok(items.iter().enumerate().map(place).collect())
    }

    /// Reads an integer from `least` to `most`, inclusive.
    pub(crate) fn read_integer(&self, least: i64, most: i64) -> Result<i64, InputError> {
        self.as_number()
            .filter(|number| number.fract() == 0.0)
            .map(|number| number as i64)
            .filter(|whole| (least..=most).contains(whole))
            .ok_or_else(|| self.error(words!("an integer from {least} to {most}", least, most)))
    }

    /// Reads a non-negative integer from `least` to `most`, inclusive.
    pub(crate) fn read_u32(&self, least: u32, most: u32) -> Result<u32, InputError> {
        self.read_integer(least.into(), most.into()).map(|number| number as u32)
    }

    /// Reads a duration or a point in time, given in ms or with a unit, and rounds it to the nearest µs.
    pub(crate) fn read_duration(&self, least: Span, most: Span) -> Result<Span, InputError> {
        if self.satisfies(Value::is_string) && self.as_ms().is_none() {
            return Err(
                self.error(words!("a number of ms, or a time with units (ms, s, m, h) such as \"1m30s\""))
            );
        }
        self.as_ms()
            .filter(|ms| (least.as_ms()..=most.as_ms()).contains(ms))
            .map(|ms| Span((ms * 1e3).round() as u64))
            .ok_or_else(|| {
                let (least, most) = (format_ms(least), format_ms(most));
                self.error(words!("a time from {least} to {most} ms", least, most))
            })
    }

    /// Reads a single duration or a `[min, max]` range of durations.
    pub(crate) fn read_duration_range(&self, least: Span, most: Span) -> Result<SpanRange, InputError> {
        if self.satisfies(Value::is_array) {
            return self.read_min_max(least, most);
        }
        if self.as_ms().is_some() || self.satisfies(Value::is_string) {
            return self.read_duration(least, most).map(SpanRange::exactly);
        }
        let (least, most) = (format_ms(least), format_ms(most));
        Err(self.error(words!("a time or a [min, max] range between {least} and {most} ms", least, most)))
    }

    /// Reads a `[min, max]` pair of durations.
    pub(in crate::scenario) fn read_min_max(&self, least: Span, most: Span) -> Result<SpanRange, InputError> {
        let items = self.read_list(2, 2)?;
        let least = items[0].read_duration(least, most)?;
        Ok(SpanRange { least, most: items[1].read_duration(least, most)? })
    }

    /// Reads a number, rounded to six decimals.
    pub(crate) fn read_decimal(&self, least: f64, most: f64) -> Result<f64, InputError> {
        self.as_number()
            .filter(|number| (least..=most).contains(number))
            .map(|number| (number * 1e6).round() / 1e6)
            .ok_or_else(|| self.error(words!("a number from {least} to {most}", least, most)))
    }

    /// Reads `true` or `false`.
    pub(crate) fn read_bool(&self) -> Result<bool, InputError> {
        self.value.and_then(Value::as_bool).ok_or_else(|| self.error(words!("true or false")))
    }

    /// Reads a string of at most `most` characters.
    pub(crate) fn read_string(&self, most: usize) -> Result<&'a str, InputError> {
        let expected = || words!("a string of at most {most} characters", most);
        let text = self.value.and_then(Value::as_str).ok_or_else(|| self.error(expected()))?;
        let count = text.chars().count();
        if count > most {
            let size = words!("{value} ({count} characters)", value = describe_value(&text.into()), count);
            return Err(self.limit_error(expected(), size));
        }
        Ok(text)
    }

    /// Reads one of `names` and returns its index.
    pub(crate) fn read_choice(&self, names: &[&str]) -> Result<usize, InputError> {
        let name = self.value.and_then(Value::as_str);
        name.and_then(|name| names.iter().position(|known| *known == name)).ok_or_else(|| {
            if names.is_empty() {
                return self.error(words!("omitted, because there are no values to choose from"));
            }
            let quoted =
                |names: &[&str]| -> Vec<String> { names.iter().map(|name| format!("\"{name}\"")).collect() };
            if names.len() > LISTED_CHOICES_MAX {
                // Suggest the names that share the longest prefix with the input.
                let wrong = name.unwrap_or_default();
                let alike = |name: &&str| name.chars().zip(wrong.chars()).take_while(|(a, b)| a == b).count();
                let mut names = names.to_vec();
                names.sort_by_cached_key(|name| u64::MAX - alike(name) as u64);
                let (near, all) = (quoted(&names[..SUGGESTION_COUNT]), names.len());
                return self.error(LocalizedText::each(|lang| {
                    said!(
                        lang,
                        "one of {all} names, such as {list}",
                        all,
                        list = near.join(lang.marks().list)
                    )
                }));
            }
            match quoted(names).as_slice() {
                [only] => self.error(LocalizedText::each(|_| only.clone())),
                all => self.error(LocalizedText::each(|lang| {
                    said!(lang, "one of {list}", list = all.join(lang.marks().list))
                })),
            }
        })
    }

    /// Reads a node of a cluster of `nodes` nodes, by its id or by one of the `names`.
    pub(in crate::scenario) fn read_node(
        &self,
        nodes: usize,
        names: &[String],
    ) -> Result<NodeId, InputError> {
        let name = self.str_or_empty();
        let named = names.iter().position(|known| !known.is_empty() && known == name).map(NodeId::at);
        // Only the canonical id: not `S01`, not `S+1`.
        let node = named.or(NodeId::parse(name).filter(|node| node.to_string() == name));
        node.filter(|node| node.index() < nodes).ok_or_else(|| {
            self.error(match names.is_empty() {
                true => words!("a node from \"S1\" to \"S{nodes}\"", nodes),
                false => words!("one of the `names`, or S1 to S{nodes}", nodes),
            })
        })
    }

    /// Reads a list of at least `least` different nodes.
    pub(in crate::scenario) fn read_node_set(
        &self,
        least: usize,
        nodes: usize,
        names: &[String],
    ) -> Result<NodeSet, InputError> {
        let mut set = NodeSet::EMPTY;
        for item in self.read_list(least, nodes)? {
            if !set.insert(item.read_node(nodes, names)?) {
                return Err(item.error(words!("a node that is not already in the list")));
            }
        }
        Ok(set)
    }

    /// The value in milliseconds, if it is a time.
    pub(super) fn as_ms(&self) -> Option<f64> {
        self.value.and_then(super::duration::as_ms)
    }

    /// The value as a number.
    pub(in crate::scenario) fn as_number(&self) -> Option<f64> {
        self.value.and_then(as_number)
    }
}

impl<'a> Fields<'a> {
    /// Returns a cursor for the named JSON field, or `None` if the object does not have it.
    pub(crate) fn get(&self, name: &str) -> Option<JsonCursor<'a>> {
        self.has(name).then(|| self.required(name))
    }

    /// Returns a cursor for a required field. If the field is missing, reading from the cursor fails.
    pub(crate) fn required(&self, name: &str) -> JsonCursor<'a> {
        JsonCursor { path: self.path_of(name).into(), list_index: None, value: self.map.get(name) }
    }

    pub(crate) fn has(&self, name: &str) -> bool {
        self.map.contains_key(name)
    }

    /// Returns an error if the field is present.
    pub(crate) fn forbid(&self, name: &str, expected: LocalizedText) -> Result<(), InputError> {
        self.get(name).map_or(Ok(()), |place| Err(place.error(expected)))
    }

    /// The fields, sorted by name.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&'a str, JsonCursor<'a>)> + '_ {
        self.map.keys().map(|name| (name.as_str(), self.required(name)))
    }

    /// Returns the one field in `names` that is present. Fails if there are none or several.
    pub(in crate::scenario) fn one_of<'n>(&self, names: &[&'n str]) -> Result<&'n str, InputError> {
        let mut there = names.iter().filter(|name| self.map.contains_key(**name));
        match (there.next(), there.next()) {
            (Some(name), None) => Ok(name),
            (Some(_), Some(second)) => Err(self.required(second).error(LocalizedText::each(|lang| {
                said!(
                    lang,
                    "omitted, because only one of {list} is allowed",
                    list = format_names(names, lang.marks().list)
                )
            }))),
            (None, _) => {
                let found = words!("none of these fields");
                Err(InputError {
                    path: self.path.clone(),
                    expected: LocalizedText::each(|lang| {
                        said!(
                            lang,
                            "an object with one of {list}",
                            list = format_names(names, lang.marks().list)
                        )
                    }),
                    found: FoundInput::Value(found),
                })
            }
        }
    }

    fn path_of(&self, name: &str) -> String {
        join_path(&self.path, name)
    }
}

/// Returns the number in a value, which may be quoted.
pub(in crate::scenario) fn as_number(value: &Value) -> Option<f64> {
    super::json::unquoted(value)?.as_f64()
}

fn join_path(path: &str, name: &str) -> String {
    match (path, name) {
        (path, "") => path.to_owned(),
        ("", name) => name.to_owned(),
        (path, name) => format!("{path}.{name}"),
    }
}

/// Formats names for an error message, as in `` `a`, `b` ``.
fn format_names(names: &[&str], comma: &str) -> String {
    let quoted: Vec<String> = names.iter().map(|name| format!("`{name}`")).collect();
    quoted.join(comma)
}

/// Formats a duration in milliseconds without a unit, as in `1216.4`.
pub(in crate::scenario) fn format_ms(span: Span) -> String {
    span.as_ms().to_string()
}

fn describe_value(value: &Value) -> LocalizedText {
    match value {
        Value::Array(_) => words!("a list"),
        Value::Object(_) => words!("an object"),
        Value::Null | Value::Bool(_) | Value::Number(_) | Value::String(_) => LocalizedText::each(|_| {
            super::document::READERS
                .get()
                .map(|late| excerpt_for_error(&(late.format_value)(value)))
                .unwrap_or_default()
        }),
    }
}

/// Truncates and sanitises input text so that an error message can quote it.
pub(crate) fn excerpt_for_error(text: &str) -> String {
    excerpt(&text.replace('`', ""))
}

/// Truncates a text and escapes control and invisible characters as JSON does (`\u202e`).
pub(crate) fn excerpt(text: &str) -> String {
    let mut out = String::new();
    for letter in text.chars().take(EXCERPT_CHARS_MAX) {
        if letter == '\t' {
            out.push(' ');
        } else if is_control(letter) || matches!(letter, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}') {
            out.push_str(&format!("\\u{:04x}", u32::from(letter)));
        } else {
            out.push(letter);
        }
    }
    if text.chars().nth(EXCERPT_CHARS_MAX).is_some() {
        out.push('…');
    }
    out
}
