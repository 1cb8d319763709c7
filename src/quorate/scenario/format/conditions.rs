//! The JSON format of network conditions and clocks in scenario files.

use super::distribution::DistributionForm;
use super::form::*;
use super::names::{name_or_id, unambiguous_id};
use crate::scenario::{DRIFT_MAX, OFFSET_MAX};
use crate::sim::{Clock, Delay, Network};

object! {
    /// The links.
    pub(in crate::scenario) struct NetworkForm: Network, |fields, run|
    [Network { delay, own: delays, clients, loss_ppm: loss, duplicate_ppm: duplicates, fifo }] => {
        /// The one-way delay between two nodes.
        delay: DistributionForm.or(Network::default().delay);
        /// Delays for specific message types, keyed by the names shown in the trace.
        delays: MessageDelaysForm.or(Vec::new());
        /// The one-way delay between a client and a nearby node.
        clients: DistributionForm.or(Network::default().clients);
        /// The fraction of messages that are lost.
        loss: ProbabilityForm.or(0);
        /// The fraction of messages that are duplicated.
        duplicates: ProbabilityForm.or(0);
        /// Whether links behave like TCP connections, which deliver messages in order without loss and break
        /// when a node crashes. By default, this is enabled only if the protocol requires it.
        fifo: BoolForm.or_dynamic_default(run.entry.fifo);
    }
}

object! {
    /// A clock.
    pub(in crate::scenario) struct ClockForm: Clock, |fields, run|
    [Clock { offset, drift_ppm }] => {
        /// The clock's reading at the start of the run.
        offset: MicrosForm(OFFSET_MAX).or(0);
        /// The clock drift in parts per million. Positive values make the clock run fast.
        drift_ppm: IntegerForm(-DRIFT_MAX as i32, DRIFT_MAX as i32).or(0);
    }
}

forms! {
    /// Delays by the names of messages.
    struct MessageDelaysForm: Vec<(&'static str, Delay)> {
        read(place, run) => {
            let (kinds, mut delays) = (run.message_kinds(), Vec::new());
            for (name, place) in place.read_fields(&kinds)?.iter() {
                if let Some(kind) = kinds.iter().find(|kind| **kind == name) {
                    delays.push((*kind, DistributionForm.read(&place, run)?));
                }
            }
            Ok(delays)
        };
        write(delays, run) => {
            let mut out = OrderedJsonObject::default();
            delays.iter().for_each(|(kind, delay)| DistributionForm.write_field(&mut out, kind, delay, run));
            out.into()
        };
        schema(run) => json!({ "type": "object", "additionalProperties": DistributionForm.schema(run) });
    }
}

/// The JSON format of the nodes' clock offsets and drift.
pub(in crate::scenario) const CLOCKS_FORM: PerNodeForm<ClockForm> = PerNodeForm(ClockForm);

/// A JSON object that maps nodes or sites to values. It is parsed into a list indexed by node, without trailing
/// defaults.
pub(in crate::scenario) struct PerNodeForm<F>(pub F);

impl<F: Form<Value: Default + PartialEq>> Form for PerNodeForm<F> {
    type Value = Vec<F::Value>;

    fn read(&self, place: &JsonCursor<'_>, run: &Scenario) -> Result<Self::Value, InputError> {
        let names: Vec<[String; 2]> =
            run.nodes().map(|node| [name_or_id(node, run), unambiguous_id(node, run)]).collect();
        let mut known: Vec<&str> = names.iter().flatten().map(String::as_str).collect();
        known.dedup();
        known.extend(run.sites.iter().map(|site| site.name.as_str()));
        let fields = place.read_fields(&known)?;
        let mut values = Vec::new();
        for (node, [name, id]) in run.nodes().zip(&names) {
            if name != id && fields.has(name) {
                fields.forbid(id, words!("omitted, because the node is specified by name"))?;
            }
            let site = run.sites.iter().find(|site| site.nodes.contains(node));
            let place = fields.get(name).or_else(|| fields.get(id)).or_else(|| fields.get(&site?.name));
            values.push(place.map_or(Ok(F::Value::default()), |place| self.0.read(&place, run))?);
        }
        trim_per_node_values(&mut values, names.len());
        Ok(values)
    }

    fn write(&self, values: &Self::Value, run: &Scenario) -> Json {
        let mut out = OrderedJsonObject::default();
        for (node, value) in run.nodes().zip(values).filter(|(_, value)| **value != F::Value::default()) {
            out.put(name_or_id(node, run), self.0.write(value, run));
        }
        out.into()
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn schema(&self, run: &Scenario) -> serde_json::Value {
        serde_json::json!({ "type": "object", "propertyNames": NodeForm.schema(run), "additionalProperties": self.0.schema(run) })
    }
}

/// Truncates a per-node list to `nodes` entries and removes trailing defaults.
pub(crate) fn trim_per_node_values<T: Default + PartialEq>(values: &mut Vec<T>, nodes: usize) {
    values.truncate(nodes);
    while values.pop_if(|value| *value == T::default()).is_some() {}
}

pub(in crate::scenario) fn is_skewed(clock: &Clock) -> bool {
    *clock != Clock::default()
}
