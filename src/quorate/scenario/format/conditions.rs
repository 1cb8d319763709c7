//! The JSON format of network conditions and clocks in scenario files.

use super::form::*;
use super::law::Law;
use super::names::{reference, written};
use crate::scenario::{DRIFT_MAX, OFFSET_MAX};
use crate::sim::{Clock, Delay, Network};

object! {
    /// The links.
    pub(in crate::scenario) struct NetworkForm: Network, |fields, run|
    [Network { delay, own: delays, clients, loss_ppm: loss, duplicate_ppm: duplicates, fifo }] => {
        /// The one-way delay between two nodes.
        delay: Law.or(Network::default().delay);
        /// Delays for specific message types, keyed by the names shown in the trace.
        delays: Delays.or(Vec::new());
        /// The one-way delay between a client and a nearby node.
        clients: Law.or(Network::default().clients);
        /// The fraction of messages that are lost.
        loss: Share.or(0);
        /// The fraction of messages that are duplicated.
        duplicates: Share.or(0);
        /// Whether links behave like TCP connections, which deliver messages in order without loss and break
        /// when a node crashes. By default, this is enabled only if the protocol requires it.
        fifo: Flag.or_usual(run.entry.fifo);
    }
}

object! {
    /// A clock.
    pub(in crate::scenario) struct ClockForm: Clock, |fields, run|
    [Clock { offset, drift_ppm }] => {
        /// The clock's reading at the start of the run.
        offset: Micros(OFFSET_MAX).or(0);
        /// The clock drift in parts per million. Positive values make the clock run fast.
        drift_ppm: Whole(-DRIFT_MAX as i32, DRIFT_MAX as i32).or(0);
    }
}

forms! {
    /// Delays by the names of messages.
    struct Delays: Vec<(&'static str, Delay)> {
        read(place, run) => {
            let (kinds, mut delays) = (run.message_kinds(), Vec::new());
            for (name, place) in place.fields(&kinds)?.iter() {
                if let Some(kind) = kinds.iter().find(|kind| **kind == name) {
                    delays.push((*kind, Law.read(&place, run)?));
                }
            }
            Ok(delays)
        };
        write(delays, run) => {
            let mut out = Object::default();
            delays.iter().for_each(|(kind, delay)| Law.put(&mut out, kind, delay, run));
            out.into()
        };
        schema(run) => json!({ "type": "object", "additionalProperties": Law.schema(run) });
    }
}

/// The JSON format of the nodes' clock offsets and drift.
pub(in crate::scenario) const CLOCKS: ByNode<ClockForm> = ByNode(ClockForm);

/// A JSON object that maps nodes or sites to values. It is parsed into a list indexed by node, without trailing
/// defaults.
pub(in crate::scenario) struct ByNode<F>(pub F);

impl<F: Form<Value: Default + PartialEq>> Form for ByNode<F> {
    type Value = Vec<F::Value>;

    fn read(&self, place: &Place<'_>, run: &Scenario) -> Result<Self::Value, Refusal> {
        let names: Vec<[String; 2]> =
            run.nodes().map(|node| [written(node, run), reference(node, run)]).collect();
        let mut known: Vec<&str> = names.iter().flatten().map(String::as_str).collect();
        known.dedup();
        known.extend(run.sites.iter().map(|site| site.name.as_str()));
        let fields = place.fields(&known)?;
        let mut values = Vec::new();
        for (node, [name, id]) in run.nodes().zip(&names) {
            if name != id && fields.has(name) {
                fields.forbid(id, words!("omitted, because the node is specified by name"))?;
            }
            let site = run.sites.iter().find(|site| site.nodes.contains(node));
            let place = fields.get(name).or_else(|| fields.get(id)).or_else(|| fields.get(&site?.name));
            values.push(place.map_or(Ok(F::Value::default()), |place| self.0.read(&place, run))?);
        }
        keep_nodes(&mut values, names.len());
        Ok(values)
    }

    fn write(&self, values: &Self::Value, run: &Scenario) -> Json {
        let mut out = Object::default();
        for (node, value) in run.nodes().zip(values).filter(|(_, value)| **value != F::Value::default()) {
            out.put(written(node, run), self.0.write(value, run));
        }
        out.into()
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, run: &Scenario) -> serde_json::Value {
        serde_json::json!({ "type": "object", "propertyNames": Node.schema(run), "additionalProperties": self.0.schema(run) })
    }
}

/// Truncates a per-node list to `nodes` entries and removes trailing defaults.
pub(crate) fn keep_nodes<T: Default + PartialEq>(values: &mut Vec<T>, nodes: usize) {
    values.truncate(nodes);
    while values.pop_if(|value| *value == T::default()).is_some() {}
}

pub(in crate::scenario) fn is_wrong(clock: &Clock) -> bool {
    *clock != Clock::default()
}
