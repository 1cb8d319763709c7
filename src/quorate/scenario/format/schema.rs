//! The JSON Schema of scenario files, for completion and validation in editors. It is generated from the field
//! declarations and published as `www/scenario.schema.json`. A test checks that the file is up to date.
//!
//! The schema accepts every document that [`crate::scenario::from_json`] accepts, if its numbers have no quotes. It also
//! accepts some invalid documents, because a schema cannot express that a node exists or that `until` comes after
//! `from`.

use super::document;
use super::form::{Form, Json, Scenario};
use crate::catalogue::PROTOCOLS;
use crate::model::NODES_MAX;
use crate::scenario::side_by_side::SecondRunForm;
use serde_json::{Value, json};

/// A temporary JSON key that holds a definition next to its `$ref`, until the definition is moved to `$defs`.
const INLINE_DEFINITION_KEY: &str = "$definition";
/// A temporary key for the part of a schema that depends on the protocol.
const PROTOCOL_SPECIFIC_KEY: &str = "$own";
const DEFS_PREFIX: &str = "#/$defs/";

/// Returns the schema as formatted JSON, exactly as it is published.
#[must_use]
pub fn schema() -> String {
    let runs: Vec<_> = PROTOCOLS.iter().map(|entry| Scenario::plain(entry, NODES_MAX)).collect();
    // `beside` has exactly the fields that belong to a protocol.
    let of_protocol = |run: &Scenario| {
        let is_it = json!({ "properties": { "protocol": { "const": run.spec().id } } });
        json!({ "if": is_it, "then": extract_protocol_specific(&SecondRunForm.schema(run)["anyOf"][1]) })
    };
    let own = json!({ "allOf": runs.iter().map(of_protocol).collect::<Value>() });
    let (mut schema, mut defs) = (document::schema(&runs[0]), json!({}));
    schema["allOf"] = json!([defined("own", own)]);
    hoist_definitions(&mut schema, &mut defs);
    schema["$schema"] = "https://json-schema.org/draft/2020-12/schema".into();
    schema["$defs"] = defs;
    format!("{schema:#}\n")
}

/// Moves all definitions to `defs`, and removes the parts that depend on the protocol.
fn hoist_definitions(schema: &mut Value, defs: &mut Value) {
    if let Value::Array(items) = schema {
        items.iter_mut().for_each(|item| hoist_definitions(item, defs));
    } else if let Value::Object(keys) = schema {
        keys.remove(PROTOCOL_SPECIFIC_KEY);
        keys.values_mut().for_each(|inner| hoist_definitions(inner, defs));
        if let (Some(definition), Some(Value::String(path))) =
            (keys.remove(INLINE_DEFINITION_KEY), keys.get("$ref"))
        {
            defs[path.trim_start_matches(DEFS_PREFIX)] = definition;
        }
    }
}

/// Extracts the protocol-specific parts of a schema, preserving their nesting. Returns `null` if there are none.
fn extract_protocol_specific(schema: &Value) -> Value {
    let mut part = schema[PROTOCOL_SPECIFIC_KEY].clone();
    let found = |inner: &Value| Some(extract_protocol_specific(inner)).filter(|part| !part.is_null());
    let same_place =
        schema["oneOf"].as_array().into_iter().flatten().chain(schema.get(INLINE_DEFINITION_KEY));
    same_place.filter_map(found).for_each(|inner| merge(&mut part, inner));
    if let Some(inner) = schema.get("items").and_then(found) {
        part["items"] = inner;
    }
    for (name, field) in schema["properties"].as_object().into_iter().flatten() {
        if let Some(inner) = found(field) {
            part["properties"][name] = inner;
        }
    }
    part
}

/// Recursively merges `more` into `schema`, combining objects and concatenating lists.
fn merge(schema: &mut Value, more: Value) {
    match (schema, more) {
        (schema, more) if *schema == more => {}
        (Value::Array(items), Value::Array(more)) => items.extend(more),
        (schema @ Value::Object(_), Value::Object(more)) => {
            more.into_iter().for_each(|(key, inner)| merge(&mut schema[key], inner));
        }
        (schema, more) => *schema = more,
    }
}

/// Returns `schema` with the keywords of `more` merged in.
pub(in crate::scenario) fn merged(mut schema: Value, more: Value) -> Value {
    merge(&mut schema, more);
    schema
}

/// Builds the schema of an object field by field, keeping one alternative for each variant.
pub(in crate::scenario) struct ObjectSchemaBuilder(Vec<Value>);

impl ObjectSchemaBuilder {
    pub(in crate::scenario) fn new() -> Self {
        Self(vec![json!({ "type": "object", "properties": {}, "additionalProperties": false })])
    }

    pub(in crate::scenario) fn field<F: Form>(
        &mut self,
        name: &str,
        description: &str,
        form: &F,
        run: &Scenario,
    ) {
        self.add(name, description, form.schema(run), F::REQUIRED);
    }

    pub(in crate::scenario) fn add(
        &mut self,
        name: &str,
        description: &str,
        schema: Value,
        is_required: bool,
    ) {
        let field = json!({ "properties": { name: with_description(schema, description) } });
        self.merge_alternatives(if is_required {
            merged(field, json!({ "required": [name] }))
        } else {
            field
        });
    }

    /// Replaces the object's `oneOf` alternatives with every combination of an existing alternative and an
    /// alternative of `schema`.
    pub(in crate::scenario) fn merge_alternatives(&mut self, schema: Value) {
        let all = alternatives(schema);
        let shapes = self.0.iter().flat_map(|shape| all.iter().map(|one| merged(shape.clone(), one.clone())));
        self.0 = shapes.collect();
    }

    pub(in crate::scenario) fn schema(mut self) -> Value {
        if self.0.len() == 1 { self.0.remove(0) } else { one_of(self.0) }
    }
}

fn alternatives(schema: Value) -> Vec<Value> {
    schema["oneOf"].as_array().cloned().unwrap_or_else(|| vec![schema])
}

/// Returns a schema that accepts a value matching exactly one of `schemas`.
pub(in crate::scenario) fn one_of(schemas: impl IntoIterator<Item = Value>) -> Value {
    json!({ "oneOf": schemas.into_iter().flat_map(alternatives).collect::<Value>() })
}

/// Builds an object schema from the name, description and schema of each field.
pub(in crate::scenario) fn object<'a>(
    fields: impl IntoIterator<Item = (&'a str, impl AsRef<str>, Value)>,
    are_required: bool,
) -> Value {
    let mut shapes = ObjectSchemaBuilder::new();
    fields
        .into_iter()
        .for_each(|(name, about, schema)| shapes.add(name, about.as_ref(), schema, are_required));
    shapes.schema()
}

/// Returns a `$ref` to a named definition.
pub(in crate::scenario) fn reference(name: &str) -> Value {
    json!({ "$ref": format!("{DEFS_PREFIX}{name}") })
}

/// Defines a named schema and returns a `$ref` to it.
pub(in crate::scenario) fn defined(name: &str, schema: Value) -> Value {
    merged(reference(name), json!({ INLINE_DEFINITION_KEY: schema }))
}

/// Returns a schema that accepts `json_type` in general, but only `schema` for the current protocol.
pub(in crate::scenario) fn protocol_specific(json_type: &str, schema: Value) -> Value {
    json!({ "type": json_type, PROTOCOL_SPECIFIC_KEY: schema })
}

/// Returns a string schema that the current protocol restricts to these names.
pub(in crate::scenario) fn protocol_specific_enum(known: &[&str]) -> Value {
    protocol_specific("string", string_enum(known))
}

/// Returns a schema that accepts only these strings.
pub(in crate::scenario) fn string_enum(known: &[&str]) -> Value {
    if known.is_empty() { json!(false) } else { json!({ "enum": known }) }
}

/// Returns a schema for strings that match a regular expression.
pub(in crate::scenario) fn pattern(pattern: &str) -> Value {
    json!({ "type": "string", "pattern": pattern })
}

pub(in crate::scenario) fn with_description(schema: Value, description: &str) -> Value {
    merged(schema, json!({ "description": description.trim() }))
}

/// Adds a default value to a schema, unless the default is empty.
pub(in crate::scenario) fn with_default(schema: Value, default: &Json) -> Value {
    let is_empty = [json!(null), json!(""), json!([]), json!({})].contains(&default.to_value());
    if is_empty { schema } else { merged(schema, json!({ "default": default.to_value() })) }
}
