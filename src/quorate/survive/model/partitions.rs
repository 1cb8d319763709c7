//! Topic partitions, each of which is replicated on some of a cluster's servers.
//!
//! A cluster that lists none has a single partition on all its servers.

use super::check::{check_name, invalid_value_error};
use super::document::{parse_options, read_u128, set_unless_empty};
use super::{Cluster, NAME_MAX, System};
use crate::scenario::{InputError, JsonCursor, words};
use serde_json::{Map, Value, json};

/// The maximum number of partitions that a cluster lists.
pub(in crate::survive) const PARTITIONS_MAX: usize = 2_000;

pub(super) const FIELDS: &[&str] = &["topic", "partition", "replicas", "leader", "lagging", "options"];

/// A partition of a topic. It refers to servers by name.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::survive) struct TopicPartition {
    pub topic: String,
    pub number: u32,
    /// The replicas, in order of preference as leader.
    pub replicas: Vec<String>,
    /// The name of the broker that leads the partition, or `None` if the partition is offline.
    pub leader: Option<String>,
    /// The replicas that are out of sync even while their server runs.
    pub lagging: Vec<String>,
    /// The topic's settings, which override the cluster's.
    pub options: Map<String, Value>,
}

impl TopicPartition {
    pub(super) fn from_json(place: &JsonCursor<'_>, system: System) -> Result<Self, InputError> {
        let fields = place.read_fields(FIELDS)?;
        let name = |place: &JsonCursor<'_>| place.read_string(NAME_MAX).map(str::to_owned);
        let names = |list: JsonCursor<'_>, least| -> Result<Vec<String>, InputError> {
            list.read_list(least, system.nodes_max())?.iter().map(name).collect()
        };
        let replicas = names(fields.required("replicas"), 1)?;
        Ok(Self {
            topic: name(&fields.required("topic"))?,
            number: read_u128(&fields.required("partition"), u32::MAX.into())? as u32,
            leader: match place.value().and_then(|value| value.get("leader")) {
                None => replicas.first().cloned(),
                Some(Value::Null) => None,
                Some(_) => Some(name(&fields.required("leader"))?),
            },
            replicas,
            lagging: fields.get("lagging").map_or(Ok(Vec::new()), |list| names(list, 0))?,
            options: fields.get("options").map_or(Ok(Map::new()), |place| parse_options(&place, system))?,
        })
    }

    pub(super) fn to_value(&self) -> Value {
        let mut value = json!({"topic": self.topic, "partition": self.number, "replicas": self.replicas});
        if self.leader.as_ref() != self.replicas.first() {
            value["leader"] = json!(self.leader);
        }
        set_unless_empty(&mut value, "lagging", json!(self.lagging));
        set_unless_empty(&mut value, "options", json!(self.options));
        value
    }
}

impl Cluster {
    /// A copy with an option set for the cluster and for every topic, except those that already have a higher number.
    pub(in crate::survive) fn with_option_everywhere(&self, name: &str, value: Value) -> Self {
        let mut cluster = self.with_option(name, value.clone());
        for own in &mut cluster.partitions {
            own.options.retain(|id, old| id != name || old.as_u64() > value.as_u64());
        }
        cluster
    }

    pub(super) fn check_partitions(&self) -> Result<(), InputError> {
        if !self.partitions.is_empty() && !self.system.profile().has_topic_partitions {
            let expected = words!("omitted, because {system} has no topics", system = self.system.name());
            return Err(invalid_value_error("partitions", self.to_value()["partitions"].take(), expected));
        }
        for (index, own) in self.partitions.iter().enumerate() {
            let path = |field: &str| format!("partitions[{index}].{field}");
            check_name(&own.topic, || path("topic"))?;
            if own.replicas.is_empty() {
                return Err(invalid_value_error(&path("replicas"), 0, words!("at least 1 broker")));
            }
            for (at, name) in own.replicas.iter().enumerate() {
                let is_broker = self.index_of(name).is_some_and(|node| !self.nodes[node].arbiter);
                if !is_broker || own.replicas[..at].contains(name) {
                    let expected = words!("a list of distinct brokers from `nodes`");
                    return Err(invalid_value_error(&path("replicas"), name.as_str(), expected));
                }
            }
            if let Some(name) = own.lagging.iter().find(|name| !own.replicas.contains(name)) {
                return Err(invalid_value_error(
                    &path("lagging"),
                    name.as_str(),
                    words!("a subset of `replicas`"),
                ));
            }
            if let Some(name) =
                own.leader.as_ref().filter(|name| !own.replicas.contains(name) || own.lagging.contains(name))
            {
                return Err(invalid_value_error(
                    &path("leader"),
                    name.as_str(),
                    words!("an in-sync replica or null"),
                ));
            }
        }
        Ok(())
    }
}
