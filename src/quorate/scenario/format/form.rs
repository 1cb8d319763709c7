//! A form defines how one type of value is read from JSON, written to JSON and described in the schema. This module
//! has the general-purpose forms, and re-exports everything that the macros in [`super::declare`] need.

pub(in crate::scenario) use super::reader::{FieldDecl, Fields, JsonCursor};
pub(in crate::scenario) use super::writer::{Json, OrderedJsonObject};
pub(in crate::scenario) use crate::scenario::{InputError, LocalizedText, Scenario, words};

use crate::model::{Lang, NodeId, NodeSet, Span, SpanRange, Spec, Time};
use crate::scenario::{DURATION_MAX, resolve_node_or_site, site_id_of, site_member};
use serde_json::Value;
#[cfg(not(target_arch = "wasm32"))]
use {super::schema, serde_json::json};

/// The JSON format of one type of value, including its valid range. In each method, `run` is the scenario that
/// contains the value, which may be only partly parsed.
pub(in crate::scenario) trait Form: Sized {
    /// The Rust type that is read from and written to JSON.
    type Value;

    /// Whether a JSON object must contain a field that has this format.
    #[cfg(not(target_arch = "wasm32"))]
    const REQUIRED: bool = true;

    fn read(&self, place: &JsonCursor<'_>, run: &Scenario) -> Result<Self::Value, InputError>;

    fn write(&self, value: &Self::Value, run: &Scenario) -> Json;

    /// Returns the JSON Schema. `run` is a scenario with the maximum number of nodes.
    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, run: &Scenario) -> Value;

    /// Reads a field of an object.
    fn read_field(&self, fields: &Fields<'_>, name: &str, run: &Scenario) -> Result<Self::Value, InputError> {
        self.read(&fields.required(name), run)
    }

    /// Writes a field of an object, unless it can be left out.
    fn write_field(
        &self,
        out: &mut OrderedJsonObject,
        name: &'static str,
        value: &Self::Value,
        run: &Scenario,
    ) {
        out.put(name, self.write(value, run));
    }

    /// Gives a field a default.
    fn or(self, default: Self::Value) -> WithDefault<Self> {
        WithDefault(self, default, DefaultVisibility::InSchema)
    }

    /// Gives a field a default that depends on the scenario, and is therefore omitted from the schema.
    fn or_dynamic_default(self, default: Self::Value) -> WithDefault<Self> {
        WithDefault(self, default, DefaultVisibility::Nowhere)
    }

    /// Makes a field `None` if it is left out.
    fn optional(self) -> Optional<Self> {
        Optional(self)
    }
}

/// Wraps a field's JSON format to supply a default value if the field is missing.
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "only the schema needs the visibility"))]
pub(in crate::scenario) struct WithDefault<F: Form>(F, F::Value, DefaultVisibility);

/// Where a field's default value is written out.
#[derive(PartialEq)]
enum DefaultVisibility {
    Nowhere,
    InSchema,
}

impl<F: Form<Value: Clone + PartialEq>> WithDefault<F> {
    /// Writes a field whose value was matched by an `in` clause of `object!`.
    pub(in crate::scenario) fn put_given(
        &self,
        out: &mut OrderedJsonObject,
        name: &'static str,
        value: &F::Value,
        run: &Scenario,
    ) {
        self.write_field(out, name, value, run);
    }
}

impl<F: Form<Value: Clone + PartialEq>> Form for WithDefault<F> {
    type Value = F::Value;
    #[cfg(not(target_arch = "wasm32"))]
    const REQUIRED: bool = false;

    fn read(&self, place: &JsonCursor<'_>, run: &Scenario) -> Result<F::Value, InputError> {
        if place.value().is_some() { self.0.read(place, run) } else { Ok(self.1.clone()) }
    }

    fn write(&self, value: &F::Value, run: &Scenario) -> Json {
        self.0.write(value, run)
    }

    fn write_field(&self, out: &mut OrderedJsonObject, name: &'static str, value: &F::Value, run: &Scenario) {
        if *value != self.1 {
            self.0.write_field(out, name, value, run);
        }
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, run: &Scenario) -> Value {
        let schema = self.0.schema(run);
        if self.2 == DefaultVisibility::Nowhere {
            schema
        } else {
            schema::with_default(schema, &self.write(&self.1, run))
        }
    }
}

/// Wraps a field's JSON format so that a missing field is read as `None`.
pub(in crate::scenario) struct Optional<F>(F);

impl<F: Form> Optional<F> {
    /// Writes a field that is not missing.
    pub(in crate::scenario) fn put_given(
        &self,
        out: &mut OrderedJsonObject,
        name: &'static str,
        value: &F::Value,
        run: &Scenario,
    ) {
        self.0.write_field(out, name, value, run);
    }
}

impl<F: Form> Form for Optional<F> {
    type Value = Option<F::Value>;
    #[cfg(not(target_arch = "wasm32"))]
    const REQUIRED: bool = false;

    fn read(&self, place: &JsonCursor<'_>, run: &Scenario) -> Result<Self::Value, InputError> {
        if place.value().is_some() { self.0.read(place, run).map(Some) } else { Ok(None) }
    }

    fn write(&self, value: &Self::Value, run: &Scenario) -> Json {
        value.as_ref().map_or(Json::Leaf(Value::Null), |value| self.0.write(value, run))
    }

    fn write_field(
        &self,
        out: &mut OrderedJsonObject,
        name: &'static str,
        value: &Self::Value,
        run: &Scenario,
    ) {
        if let Some(value) = value {
            self.put_given(out, name, value, run);
        }
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, run: &Scenario) -> Value {
        self.0.schema(run)
    }
}

/// The JSON format of a list, given as the form of its items, its minimum length and its maximum length.
pub(in crate::scenario) struct ListForm<F>(pub F, pub usize, pub usize);

// Plain loops keep the wasm small, because `collect` generates several functions for each item type.
impl<F: Form> Form for ListForm<F> {
    type Value = Vec<F::Value>;

    fn read(&self, place: &JsonCursor<'_>, run: &Scenario) -> Result<Self::Value, InputError> {
        let mut values = Vec::new();
        for item in &place.read_list(self.1, self.2)? {
            values.push(self.0.read(item, run)?);
        }
        Ok(values)
    }

    fn write(&self, values: &Self::Value, run: &Scenario) -> Json {
        let mut items = Vec::new();
        for value in values {
            items.push(self.0.write(value, run));
        }
        Json::List(items)
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, run: &Scenario) -> Value {
        json!({ "type": "array", "items": self.0.schema(run), "minItems": self.1, "maxItems": self.2 })
    }
}

/// The JSON format of an integer between an inclusive minimum and maximum.
pub(in crate::scenario) struct IntegerForm<T>(pub T, pub T);

impl<T: Copy + Into<i64> + TryFrom<i64>> Form for IntegerForm<T> {
    type Value = T;

    fn read(&self, place: &JsonCursor<'_>, _: &Scenario) -> Result<T, InputError> {
        // A number between the bounds fits their type.
        Ok(place.read_integer(self.0.into(), self.1.into())?.try_into().unwrap_or(self.0))
    }

    fn write(&self, value: &T, _: &Scenario) -> Json {
        Json::from(T::into(*value))
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, _: &Scenario) -> Value {
        json!({ "type": "integer", "minimum": self.0.into(), "maximum": self.1.into() })
    }
}

/// The JSON format of a value that is chosen by name from a fixed table.
pub(in crate::scenario) struct ChoiceForm<T, const N: usize>(pub [(&'static str, T); N]);

impl<T: Copy + PartialEq, const N: usize> Form for ChoiceForm<T, N> {
    type Value = T;

    fn read(&self, place: &JsonCursor<'_>, _: &Scenario) -> Result<T, InputError> {
        Ok(self.0[place.read_choice(&self.0.map(|(name, _)| name))?].1)
    }

    fn write(&self, value: &T, _: &Scenario) -> Json {
        self.0.iter().find(|(_, known)| known == value).map_or("?", |(name, _)| name).into()
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, _: &Scenario) -> Value {
        schema::string_enum(&self.0.map(|(name, _)| name))
    }
}

/// Reads a list of at least `least` distinct nodes and sites. A single site name is also accepted instead of a list.
pub(in crate::scenario) fn read_node_set(
    place: &JsonCursor<'_>,
    least: usize,
    run: &Scenario,
) -> Result<NodeSet, InputError> {
    let is_site = run.site(place.str_or_empty()).is_some();
    let mut set = NodeSet::EMPTY;
    for item in if is_site { vec![place.clone()] } else { place.read_list(least, run.instances())? } {
        let nodes = resolve_node_or_site(NodeOrSiteForm.read(&item, run)?, &run.sites);
        if !set.and(nodes).is_empty() {
            return Err(item.error(words!("a node that is not already in the list")));
        }
        set = set.or(nodes);
    }
    Ok(set)
}

/// The JSON format of a time between zero and the maximum run duration.
pub(in crate::scenario) const TIME_FORM: TimeForm = TimeForm(Time(0), DURATION_MAX);

forms! {
    /// `true` or `false`.
    pub(in crate::scenario) struct BoolForm: bool {
        read(place, _) => place.read_bool();
        write(flag, _) => (*flag).into();
        schema(_) => json!({ "type": "boolean" });
    }

    /// A number with up to six decimals.
    pub(in crate::scenario) struct DecimalForm(least: f64, most: f64): f64 {
        read(place, _) => place.read_decimal(least, most);
        write(number, _) => Json::decimal(*number);
        schema(_) => json!({
            "type": "number", "minimum": Json::decimal(least).to_value(), "maximum": Json::decimal(most).to_value(),
        });
    }

    /// A fraction from 0 to 1, with a precision of six decimal places.
    pub(in crate::scenario) struct ProbabilityForm: u32 as "share" {
        read(place, _) => place.read_decimal(0.0, 1.0).map(|share| (share * 1e6).round() as u32);
        write(ppm, _) => Json::decimal(f64::from(*ppm) / 1e6);
        schema(run) => DecimalForm(0.0, 1.0).schema(run);
    }

    /// A length of time, in ms or with a unit.
    pub(in crate::scenario) struct DurationForm(least: Span, most: Span): Span {
        read(place, _) => place.read_duration(least, most);
        write(span, _) => Json::ms(*span);
        schema(run) => schema::merged(
            DecimalForm(least.as_ms(), most.as_ms()).schema(run),
            json!({ "type": ["number", "string"], "pattern": super::duration::PATTERN }),
        );
    }

    /// A length of time in ms that is kept as a number of µs.
    pub(in crate::scenario) struct MicrosForm(most: Span): u64 {
        read(place, _) => place.read_duration(Span(0), most).map(|span| span.0);
        write(us, _) => Json::ms(Span(*us));
        schema(run) => DurationForm(Span(0), most).schema(run);
    }

    /// A moment, in ms since the start of the run.
    pub(in crate::scenario) struct TimeForm(first: Time, last: Span): Time {
        read(place, _) => place.read_duration(Span(first.0), last).map(|span| Time(span.0));
        write(time, _) => Json::ms(Span(time.0));
        schema(run) => DurationForm(Span(first.0), last).schema(run);
    }

    /// A length of time, or the two ends of a range.
    pub(in crate::scenario) struct DurationRangeForm(least: Span, most: Span): SpanRange {
        read(place, _) => place.read_duration_range(least, most);
        write(range, _) => Json::range(*range);
        schema(run) => json!({ "anyOf": [DurationForm(least, most).schema(run), ListForm(DurationForm(least, most), 2, 2).schema(run)] });
    }

    /// A text of at most `most` characters.
    pub(in crate::scenario) struct StringForm(most: usize): String {
        read(place, _) => place.read_string(most).map(str::to_owned);
        write(text, _) => text.as_str().into();
        schema(_) => json!({ "type": "string", "maxLength": most });
    }

    /// A text in English, or an object with a text for each language.
    pub(in crate::scenario) struct LocalizedTextForm(most: usize): LocalizedText {
        read(place, run) => {
            if !place.satisfies(Value::is_object) {
                return place.read_string(most).map(|text| LocalizedText::new(text, ""));
            }
            let (fields, mut words) = (place.read_fields(Lang::CODES)?, LocalizedText::default());
            for lang in Lang::ALL {
                *words.own_mut(*lang) = StringForm(most).or(String::new()).read_field(&fields, lang.code(), run)?;
            }
            Ok(words)
        };
        write(words, run) => {
            if *words == LocalizedText::only(Lang::En, words.en.as_str()) {
                return words.en.as_str().into();
            }
            let mut out = OrderedJsonObject::default();
            for lang in Lang::ALL {
                StringForm(most).or(String::new()).write_field(&mut out, lang.code(), words.own(*lang), run);
            }
            out.into()
        };
        schema(run) => {
            let text = StringForm(most).schema(run);
            let each = Lang::CODES.iter().map(|code| (*code, format!("The text in the language `{code}`."), text.clone()));
            json!({ "anyOf": [text, schema::object(each, false)] })
        };
    }

    /// A node, given as `S1`, `S2`… or one of the `names`. Append `'` to refer to the node's twin.
    pub(in crate::scenario) struct NodeForm: NodeId as "node" {
        read(place, run) => match run.site(place.str_or_empty()).map(|site| site.nodes) {
            Some(nodes) => nodes.iter().next().filter(|_| nodes.len() == 1)
                .ok_or_else(|| place.error(words!("a single node"))),
            None => super::byzantine::read_twin(place, run).unwrap_or_else(|| {
                place.read_node(run.weights.len(), &run.names).map_err(|refusal| match run.sites.is_empty() {
                    true => refusal,
                    false => place.error(words!("a node or one of the `sites`")),
                })
            }),
        };
        write(node, run) => super::names::name_or_id(*node, run).into();
        schema(_) => json!({ "anyOf": [
            schema::pattern("^S([1-9][0-9]?|10[01])$"),
            { "type": "string", "minLength": 1, "maxLength": crate::scenario::NAME_MAX + 1, "not": { "pattern": "^S[0-9]+$" } },
        ] });
    }

    /// A node, or the id that [stands for](crate::scenario::stands_for) a site.
    pub(in crate::scenario) struct NodeOrSiteForm: NodeId {
        read(place, run) => match run.site(place.str_or_empty()).map(|site| site.nodes.iter().next()) {
            Some(first) => first.map(site_id_of).ok_or_else(|| place.error(words!("a site with at least one node"))),
            None => NodeForm.read(place, run),
        };
        write(id, run) => {
            let site = site_member(*id).and_then(|node| run.sites.iter().find(|site| site.nodes.contains(node)));
            site.map_or_else(|| NodeForm.write(&site_member(*id).unwrap_or(*id), run), |site| site.name.as_str().into())
        };
        schema(run) => NodeForm.schema(run);
    }

    /// A list of distinct nodes. A site name expands to all nodes in that site.
    pub(in crate::scenario) struct NodeSetForm: NodeSet as "nodes" {
        read(place, run) => read_node_set(place, 0, run);
        write(set, run) => {
            let mut items = Vec::new();
            for node in set.iter() {
                let site = resolve_node_or_site(site_id_of(node), &run.sites);
                let is_whole = site.len() > 1 && site.minus(*set).is_empty();
                if !is_whole || site.iter().next() == Some(node) {
                    items.push(NodeOrSiteForm.write(&if is_whole { site_id_of(node) } else { node }, run));
                }
            }
            Json::List(items)
        };
        schema(run) => json!({ "type": "array", "items": NodeForm.schema(run), "uniqueItems": true, "maxItems": run.weights.len() });
    }

    /// A name from one of the protocol's tables, kept as its index there.
    pub(in crate::scenario) struct SpecItemNameForm(names: fn(&Spec) -> Vec<&'static str>): u8 {
        read(place, run) => place.read_choice(&names(run.spec())).map(|index| index as u8);
        write(index, run) => names(run.spec()).get(usize::from(*index)).copied().unwrap_or("?").into();
        schema(run) => schema::protocol_specific_enum(&names(run.spec()));
    }
}
