//! Parses and serialises the JSON cluster file.

use super::facts::ASSUMPTIONS_MAX;
use super::partitions::{PARTITIONS_MAX, TopicPartition};
use super::private::conceal_string;
use super::{Cluster, InterSiteLatency, Member, NAME_MAX, OptionKind, SITES_MAX, System};
use crate::model::Span;
use crate::quorum::Stake;
use crate::scenario::{Fields, InputError, JsonCursor, TITLE_MAX, check_version, parse, unquoted, words};
use serde_json::{Map, Value, json};

const FIELDS: &[&str] = &[
    "title",
    "system",
    "nodes",
    "sites",
    "latencies",
    "options",
    "assumptions",
    "partitions",
    "version",
    "$schema",
];
const NODE_FIELDS: &[&str] = &[
    "name", "site", "votes", "arbiter", "learner", "observer", "started", "down", "priority", "group",
    "rack", "id", "host", "sync", "nosync", "lag",
];
const LATENCY_FIELDS: &[&str] = &["between", "delay"];
pub(in crate::survive) const DELAY_MAX: Span = Span::ms(10_000);
/// The highest member priority that MongoDB accepts.
pub(in crate::survive) const PRIORITY_MAX: f64 = 1_000.0;

impl Cluster {
    /// Parses a cluster file.
    ///
    /// # Errors
    /// If the text is not JSON, or [`Cluster::from_value`] fails.
    pub fn from_json(text: &str) -> Result<Self, InputError> {
        Self::from_value(&parse(text)?)
    }

    /// Builds a cluster from the parsed JSON of a cluster file.
    ///
    /// # Errors
    /// If a field is unknown or invalid, or [`Cluster::check`] fails. The error quotes no string from the file.
    pub fn from_value(value: &Value) -> Result<Self, InputError> {
        Self::read(value).map_err(conceal_string)
    }

    fn read(value: &Value) -> Result<Self, InputError> {
        let fields = JsonCursor::root(value).read_fields(FIELDS)?;
        fields.get("version").as_ref().map(check_version).transpose()?;
        let mut cluster = Self::new(parse_system(&fields.required("system"))?, Vec::new());
        cluster.title = fields.get("title").map_or(Ok(""), |place| place.read_string(TITLE_MAX))?.to_owned();
        let list = |name, most| fields.get(name).map_or(Ok(Vec::new()), |place| place.read_list(0, most));
        for site in list("sites", SITES_MAX)? {
            cluster.sites.push(site.read_string(NAME_MAX)?.to_owned());
        }
        for node in fields.required("nodes").read_list(1, cluster.system.nodes_max())? {
            let node =
                parse_member(&node.read_fields(NODE_FIELDS)?, &mut cluster.sites, fields.has("sites"))?;
            cluster.nodes.push(node);
        }
        let links = SITES_MAX * (SITES_MAX + 1) / 2;
        for item in list("latencies", links)? {
            cluster.latencies.push(parse_latency(&item, &cluster.sites)?);
        }
        if let Some(place) = fields.get("options") {
            cluster.options = parse_options(&place, cluster.system)?;
        }
        for id in list("assumptions", ASSUMPTIONS_MAX)? {
            cluster.assumptions.push(id.read_string(2 * NAME_MAX)?.to_owned());
        }
        for item in list("partitions", PARTITIONS_MAX)? {
            cluster.partitions.push(TopicPartition::from_json(&item, cluster.system)?);
        }
        cluster.inherit_sites_from_hosts();
        cluster.check().map(|()| cluster)
    }

    /// Serialises the [redacted](Cluster::redacted) cluster to JSON, omitting fields that have their default values.
    #[must_use]
    pub fn to_value(&self) -> Value {
        self.redacted().0.write()
    }

    fn write(&self) -> Value {
        let nodes: Vec<Value> = self.nodes.iter().map(|node| self.node_to_json(node)).collect();
        let latency = |latency: &InterSiteLatency| {
            let between = latency.between.map(|site| self.sites.get(site));
            json!({"between": between, "delay": number_to_json(latency.delay.as_ms())})
        };
        let mut document = json!({"system": self.system.id(), "nodes": nodes});
        set_unless_empty(&mut document, "title", json!(self.title));
        let mut named = Vec::new();
        for site in self.nodes.iter().filter_map(|node| node.site) {
            if !named.contains(&site) {
                named.push(site);
            }
        }
        if !named.into_iter().eq(0..self.sites.len()) {
            document["sites"] = json!(self.sites);
        }
        set_unless_empty(&mut document, "latencies", self.latencies.iter().map(latency).collect());
        set_unless_empty(&mut document, "options", json!(self.options));
        set_unless_empty(&mut document, "assumptions", json!(self.assumptions));
        let partitions = self.partitions.iter().map(TopicPartition::to_value).collect();
        set_unless_empty(&mut document, "partitions", partitions);
        document
    }

    /// Formats the cluster file with one line per node, starting with the node's name.
    #[cfg_attr(not(feature = "cli"), allow(dead_code, reason = "only the command uses it"))]
    pub(crate) fn to_pretty_json(&self) -> String {
        let line = |value: &Value| {
            let Some(object) = value.as_object() else { return value.to_string() };
            let mut fields: Vec<_> = object.iter().collect();
            fields.sort_by_key(|(name, _)| NODE_FIELDS.iter().position(|known| known == name));
            let fields = fields.iter().map(|(name, value)| format!("{}: {value}", json!(name)));
            format!("{{{}}}", fields.collect::<Vec<_>>().join(", "))
        };
        let document = self.to_value();
        let fields = FIELDS.iter().filter_map(|name| {
            let value = document.get(name)?;
            Some(match value.as_array().filter(|_| *name != "sites") {
                Some(items) => {
                    let items: Vec<String> = items.iter().map(line).collect();
                    format!("  \"{name}\": [\n    {}\n  ]", items.join(",\n    "))
                }
                None => format!("  \"{name}\": {}", line(value)),
            })
        });
        format!("{{\n{}\n}}\n", fields.collect::<Vec<_>>().join(",\n"))
    }

    fn node_to_json(&self, node: &Member) -> Value {
        let fields = [
            ("name", Some(json!(node.name))),
            ("site", node.site.map(|site| json!(self.sites.get(site)))),
            ("votes", (node.votes.get() != 1).then(|| node.votes.to_json())),
            ("arbiter", node.arbiter.then_some(Value::Bool(true))),
            ("learner", node.learner.then_some(Value::Bool(true))),
            ("started", (!node.started && !node.is_down_after_joining).then_some(Value::Bool(false))),
            ("down", (node.is_down_after_joining && !node.started).then_some(Value::Bool(true))),
            ("priority", (node.priority != 1.0).then(|| number_to_json(node.priority))),
            ("group", node.group.map(|group| Stake::from(group).to_json())),
            ("rack", (!node.rack.is_empty()).then(|| json!(node.rack))),
            ("id", node.id.map(|id| Stake::from(id).to_json())),
            ("host", (!node.host.is_empty()).then(|| json!(node.host))),
            ("sync", node.sync.then_some(Value::Bool(true))),
            ("nosync", node.nosync.then_some(Value::Bool(true))),
            ("lag", (node.lag > 0).then(|| Stake::from(node.lag).to_json())),
        ];
        fields.into_iter().filter_map(|(name, value)| Some((name, value?))).collect()
    }
}

/// Whether a cluster file can have a field or an option with this name, at any depth.
pub(super) fn is_known_field(name: &str) -> bool {
    let has_option = |system: &System| system.options().iter().any(|option| option.id == name);
    [FIELDS, NODE_FIELDS, LATENCY_FIELDS, super::partitions::FIELDS].iter().any(|all| all.contains(&name))
        || System::ALL.iter().any(has_option)
}

pub(super) fn set_unless_empty(object: &mut Value, name: &str, value: Value) {
    if ![json!(""), json!([]), json!({})].contains(&value) {
        object[name] = value;
    }
}

/// Converts a number to JSON, as an integer if it has no fractional part.
fn number_to_json(number: f64) -> Value {
    if number.fract() == 0.0 { json!(number as i64) } else { json!(number) }
}

/// Removes the quotes around a number, or around the numbers in an object.
fn unquote_numbers(value: &Value) -> Value {
    match value.as_object() {
        Some(each) => each.iter().map(|(name, own)| (name.clone(), unquote_numbers(own))).collect(),
        None => unquoted(value).map_or_else(|| value.clone(), Value::Number),
    }
}

fn parse_system(place: &JsonCursor<'_>) -> Result<System, InputError> {
    let aliases =
        System::ALL.iter().flat_map(|system| system.profile().aliases.iter().map(|id| (*id, *system)));
    let all = System::ALL.iter().map(|system| (system.id(), *system)).chain(aliases);
    let (names, systems): (Vec<_>, Vec<_>) = all.unzip();
    let found = names.iter().position(|name| name.eq_ignore_ascii_case(place.str_or_empty()));
    Ok(systems[found.map_or_else(|| place.read_choice(&names), Ok)?])
}

/// Parses a node. A new site is added to `sites`, unless the file lists its sites explicitly.
fn parse_member(
    fields: &Fields<'_>,
    sites: &mut Vec<String>,
    are_listed: bool,
) -> Result<Member, InputError> {
    let flag = |name| fields.get(name).map(|place| place.read_bool()).transpose();
    let id = |name| fields.get(name).map(|place| read_u128(&place, u64::MAX.into())).transpose();
    let mut node = Member::new(fields.required("name").read_string(NAME_MAX)?);
    if let Some(place) = fields.get("site") {
        let name = place.read_string(NAME_MAX)?;
        if !are_listed && !sites.iter().any(|site| site == name) {
            if sites.len() == SITES_MAX {
                let expected = words!("one of at most {SITES_MAX} sites", SITES_MAX);
                return Err(place.limit_error(expected, words!("site number {count}", count = SITES_MAX + 1)));
            }
            sites.push(name.to_owned());
        }
        node.site = Some(parse_site_index(&place, sites)?);
    }
    if let Some(place) = fields.get("votes") {
        node.votes = Stake::new(read_u128(&place, Stake::MAX.get())?);
    }
    if fields.has("learner") {
        fields.forbid("observer", duplicate_alias_message("learner"))?;
    }
    node.arbiter = flag("arbiter")?.unwrap_or(false);
    node.learner = flag("learner")?.or(flag("observer")?).unwrap_or(false);
    node.is_down_after_joining = flag("down")?.unwrap_or(false);
    node.started = flag("started")?.unwrap_or(true) && !node.is_down_after_joining;
    node.priority = fields.get("priority").map_or(Ok(1.0), |place| place.read_decimal(0.0, PRIORITY_MAX))?;
    node.group = id("group")?.map(|group| group as u64);
    node.id = id("id")?.map(|id| id as u64);
    node.rack = fields.get("rack").map_or(Ok(""), |place| place.read_string(NAME_MAX))?.to_owned();
    node.host = fields.get("host").map_or(Ok(""), |place| place.read_string(NAME_MAX))?.to_owned();
    node.sync = flag("sync")?.unwrap_or(false);
    node.nosync = flag("nosync")?.unwrap_or(false);
    node.lag = id("lag")?.unwrap_or(0) as u64;
    Ok(node)
}

fn duplicate_alias_message(other: &str) -> crate::scenario::LocalizedText {
    words!("omitted, because it is another name for `{other}`", other)
}

/// Reads a non-negative integer, which may be written as a JSON string.
pub(in crate::survive) fn read_u128(place: &JsonCursor<'_>, most: u128) -> Result<u128, InputError> {
    let read = place.value().and_then(Stake::from_json).map(Stake::get);
    read.filter(|number| *number <= most)
        .ok_or_else(|| place.error(words!("a whole number from 0 to {most}", most)))
}

/// Parses a Boolean, which may also be written as 0 or 1, as in configuration files.
pub(in crate::survive) fn parse_flag(place: &JsonCursor<'_>) -> Result<bool, InputError> {
    read_u128(place, 1).map(|number| number == 1).or_else(|_| place.read_bool())
}

fn parse_site_index(place: &JsonCursor<'_>, sites: &[String]) -> Result<usize, InputError> {
    place.read_choice(&sites.iter().map(String::as_str).collect::<Vec<_>>())
}

fn parse_latency(place: &JsonCursor<'_>, sites: &[String]) -> Result<InterSiteLatency, InputError> {
    let fields = place.read_fields(LATENCY_FIELDS)?;
    let ends = fields.required("between").read_list(2, 2)?;
    let between = [parse_site_index(&ends[0], sites)?, parse_site_index(&ends[1], sites)?];
    Ok(InterSiteLatency { between, delay: fields.required("delay").read_duration(Span(0), DELAY_MAX)? })
}

/// Parses the options, and normalises their names and spelling. The system's rule validates their values.
pub(super) fn parse_options(
    place: &JsonCursor<'_>,
    system: System,
) -> Result<Map<String, Value>, InputError> {
    let given = place.value().and_then(Value::as_object);
    let given = given.ok_or_else(|| place.error(words!("an object")))?;
    let fields = place.read_fields(&given.keys().map(String::as_str).collect::<Vec<_>>())?;
    let mut options = Map::new();
    for (name, value) in given {
        let alias = system.profile().option_aliases.iter().find(|(alias, _)| alias == name);
        let (id, place) = (alias.map_or(name.as_str(), |(_, id)| id), fields.required(name));
        let value = match system.options().iter().find(|option| option.id == id).map(|option| option.kind) {
            Some(OptionKind::Flag) => parse_flag(&place)?.into(),
            Some(OptionKind::Choice(choices)) => {
                let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
                let choice = choices.iter().find(|choice| choice.eq_ignore_ascii_case(&text));
                choice.map_or_else(|| value.clone(), |choice| json!(choice))
            }
            Some(OptionKind::Number | OptionKind::PerSite) => unquote_numbers(value),
            Some(OptionKind::Text) | None => value.clone(),
        };
        if alias.is_some() && (given.contains_key(id) || options.contains_key(id)) {
            return Err(place.error(duplicate_alias_message(id)));
        }
        options.insert(id.to_owned(), value);
    }
    Ok(options)
}
