//! Topic partitions, each of which is replicated on some of a cluster's servers.
//!
//! A cluster that lists none has a single partition on all its servers.

use super::check::{check_name, refusal};
use super::document::{options, set_unless_empty, whole};
use super::{Cluster, NAME_MAX, System};
use crate::scenario::{Place, Refusal, words};
use serde_json::{Map, Value, json};

/// The maximum number of partitions that a cluster lists.
pub(in crate::survive) const PARTITIONS_MAX: usize = 2_000;

const FIELDS: &[&str] = &["topic", "partition", "replicas", "leader", "lagging", "options"];

/// A partition of a topic. It refers to servers by name.
#[derive(Clone, Debug, PartialEq)]
pub(in crate::survive) struct Partition {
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

impl Partition {
    pub(super) fn read(place: &Place<'_>, system: System) -> Result<Self, Refusal> {
        let fields = place.fields(FIELDS)?;
        let name = |place: &Place<'_>| place.text(NAME_MAX).map(str::to_owned);
        let names = |list: Place<'_>, least| -> Result<Vec<String>, Refusal> {
            list.items(least, system.nodes_max())?.iter().map(name).collect()
        };
        let replicas = names(fields.need("replicas"), 1)?;
        Ok(Self {
            topic: name(&fields.need("topic"))?,
            number: whole(&fields.need("partition"), u32::MAX.into())? as u32,
            leader: match place.value().and_then(|value| value.get("leader")) {
                None => replicas.first().cloned(),
                Some(Value::Null) => None,
                Some(_) => Some(name(&fields.need("leader"))?),
            },
            replicas,
            lagging: fields.get("lagging").map_or(Ok(Vec::new()), |list| names(list, 0))?,
            options: fields.get("options").map_or(Ok(Map::new()), |place| options(&place, system))?,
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

    pub(super) fn check_partitions(&self) -> Result<(), Refusal> {
        if !self.partitions.is_empty() && !self.system.profile().has_partitions {
            let expected = words!("omitted, because {system} has no topics", system = self.system.name());
            return Err(refusal("partitions", self.to_value()["partitions"].take(), expected));
        }
        for (index, own) in self.partitions.iter().enumerate() {
            let path = |field: &str| format!("partitions[{index}].{field}");
            check_name(&own.topic, || path("topic"))?;
            if own.replicas.is_empty() {
                return Err(refusal(&path("replicas"), 0, words!("at least 1 broker")));
            }
            for (at, name) in own.replicas.iter().enumerate() {
                let is_broker = self.index_of(name).is_some_and(|node| !self.nodes[node].arbiter);
                if !is_broker || own.replicas[..at].contains(name) {
                    let expected = words!("a list of distinct brokers from `nodes`");
                    return Err(refusal(&path("replicas"), name.as_str(), expected));
                }
            }
            if let Some(name) = own.lagging.iter().find(|name| !own.replicas.contains(name)) {
                return Err(refusal(&path("lagging"), name.as_str(), words!("a subset of `replicas`")));
            }
            if let Some(name) =
                own.leader.as_ref().filter(|name| !own.replicas.contains(name) || own.lagging.contains(name))
            {
                return Err(refusal(&path("leader"), name.as_str(), words!("an in-sync replica or null")));
            }
        }
        Ok(())
    }
}
