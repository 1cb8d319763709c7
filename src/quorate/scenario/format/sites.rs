//! The JSON format of sites, latencies, learners, arbiters, priorities and the initial leader.

use super::byzantine::reject_twins;
use super::conditions::PerNodeForm;
use super::document::require_readers;
use super::form::*;
use super::names::node_name_error;
use crate::model::{DEFAULT_PRIORITY, Latency, NodeId, NodeSet, Site, Span, TopologySupport};
use crate::scenario::{FoundInput, NAME_MAX, PRIORITY_MAX, SITES_MAX, excerpt_for_error};
use crate::sim::DELAY_MAX;
use serde_json::Value;
use std::sync::Arc;

object! {
    /// The time that a message takes between two sites.
    struct LatencyForm: LatencyEntry, |fields, run|
    [LatencyEntry { between, delay }] => {
        /// The two sites.
        between: ListForm(SiteNameForm, 2, 2);
        /// The one-way delay. Overrides the network's `delay`.
        delay: DurationRangeForm(Span(0), DELAY_MAX);
    }
}

/// One entry of the `latencies` list in a scenario file.
struct LatencyEntry {
    between: Vec<String>,
    delay: crate::model::SpanRange,
}

/// An election priority, wrapped so that `Default` returns the default priority instead of 0.
#[derive(PartialEq)]
struct Priority(u16);

impl Default for Priority {
    fn default() -> Self {
        Self(DEFAULT_PRIORITY)
    }
}

forms! {
    /// The nodes of each site, by its name.
    pub(super) struct SitesForm: Vec<Site> {
        read(place, run) => (require_readers(place)?.read_sites)(place, run);
        write(sites, run) => {
            let mut out = OrderedJsonObject::default();
            for site in sites {
                out.put(site.name.clone(), Json::List(site.nodes.iter().map(|node| NodeForm.write(&node, run)).collect()));
            }
            out.into()
        };
        schema(run) => json!({
            "type": "object", "maxProperties": SITES_MAX, "propertyNames": { "minLength": 1, "maxLength": NAME_MAX },
            "additionalProperties": ListForm(NodeForm, 0, run.weights.len()).schema(run),
        });
    }

    /// One of the sites.
    struct SiteNameForm: String {
        read(place, run) => {
            let names: Vec<&str> = run.sites.iter().map(|site| site.name.as_str()).collect();
            Ok(names[place.read_choice(&names)?].to_owned())
        };
        write(name, _) => name.as_str().into();
        schema(run) => StringForm(NAME_MAX).schema(run);
    }

    /// At most one latency for each pair of sites.
    pub(super) struct LatenciesForm: Vec<Latency> {
        read(place, run) => {
            let mut all: Vec<Latency> = Vec::new();
            for item in place.read_list(0, LATENCIES_MAX)? {
                let LatencyEntry { between, delay } = LatencyForm.read(&item, run)?;
                let [one, other] = [0, 1].map(|end| between[end].clone());
                if all.iter().any(|known| known.joins(&one, &other)) {
                    let found = FoundInput::Value(words!("a second entry for {one} and {other}", one, other));
                    return Err(InputError { found, ..item.error(words!("the only latency entry for its pair of sites")) });
                }
                all.push(Latency::new([one, other], delay));
            }
            Ok(all)
        };
        write(all, run) => {
            let link = |own: &Latency| LatencyEntry { between: own.between.to_vec(), delay: own.delay };
            Json::List(all.iter().map(|own| LatencyForm.write(&link(own), run)).collect())
        };
        schema(run) => ListForm(LatencyForm, 0, LATENCIES_MAX).schema(run);
    }

    /// Learners, as the weights in which they have none.
    pub(super) struct LearnersForm: Vec<u8> {
        read(place, run) => {
            let mut weights = run.weights.clone();
            reject_twins(place, NodeSetForm.read(place, run)?, run)?.iter().for_each(|node| weights[node.index()] = 0);
            Ok(weights)
        };
        write(_, _) => Json::List(Vec::new());
        schema(run) => NodeSetForm.schema(run);
    }

    /// Arbiters.
    pub(super) struct ArbitersForm: NodeSet {
        read(place, run) => {
            require_protocol_support(place, run, |heeds| heeds.arbiters, words!("omitted, because this protocol has no arbiters"))?;
            reject_twins(place, NodeSetForm.read(place, run)?, run)
        };
        write(nodes, run) => NodeSetForm.write(nodes, run);
        schema(run) => NodeSetForm.schema(run);
    }

    /// Priorities, by node.
    pub(super) struct PrioritiesForm: Vec<u16> {
        read(place, run) => {
            require_protocol_support(place, run, |heeds| heeds.priorities, words!("omitted, because this protocol has no priorities"))?;
            Ok(PerNodeForm(PriorityForm).read(place, run)?.into_iter().map(|priority| priority.0).collect())
        };
        write(all, run) => PerNodeForm(PriorityForm).write(&all.iter().copied().map(Priority).collect(), run);
        schema(run) => PerNodeForm(PriorityForm).schema(run);
    }

    /// A priority.
    struct PriorityForm: Priority {
        read(place, run) => IntegerForm(0, PRIORITY_MAX).read(place, run).map(Priority);
        write(priority, run) => IntegerForm(0, PRIORITY_MAX).write(&priority.0, run);
        schema(run) => IntegerForm(0, PRIORITY_MAX).schema(run);
    }

    /// A node that can lead, or a site, which stands for the first such node at it.
    pub(super) struct InitialLeaderForm: NodeId {
        read(place, run) => {
            require_protocol_support(place, run, |heeds| heeds.leader, words!("omitted, because this protocol does not support an initial leader"))?;
            let named = crate::scenario::resolve_node_or_site(NodeOrSiteForm.read(place, run)?, &run.sites);
            let able = named.iter().find(|node| run.can_lead(*node));
            able.ok_or_else(|| place.error(words!("a voting node that is not an arbiter and has a priority above 0")))
        };
        write(node, run) => NodeForm.write(node, run);
        schema(run) => NodeForm.schema(run);
    }

    /// The document of a real cluster, which is read when its table is made.
    pub(super) struct RealClusterForm: Arc<Value> {
        read(place, _) => {
            let object = place.value().filter(|value| value.is_object());
            object.cloned().map(Arc::new).ok_or_else(|| place.error(words!("an object")))
        };
        write(cluster, _) => Value::clone(cluster).into();
        schema(_) => json!({ "type": "object" });
    }
}

/// The maximum number of latency entries: one for each pair of sites, and one within each site.
const LATENCIES_MAX: usize = SITES_MAX * (SITES_MAX + 1) / 2;

fn require_protocol_support(
    place: &JsonCursor<'_>,
    run: &Scenario,
    what: fn(TopologySupport) -> bool,
    why: LocalizedText,
) -> Result<(), InputError> {
    if run.supports_topology(what) { Ok(()) } else { Err(place.error(why)) }
}

/// Reads the sites. Validating their names requires the Unicode tables.
pub(super) fn read(place: &JsonCursor<'_>, run: &Scenario) -> Result<Vec<Site>, InputError> {
    let expected = || words!("an object that maps at most {SITES_MAX} sites to their nodes", SITES_MAX);
    let given = place.value().and_then(Value::as_object).ok_or_else(|| place.error(expected()))?;
    if given.len() > SITES_MAX {
        return Err(place.limit_error(expected(), words!("{count} sites", count = given.len())));
    }
    let names: Vec<&str> = given.keys().map(String::as_str).collect();
    let mut sites: Vec<Site> = Vec::new();
    for (name, members) in place.read_fields(&names)?.iter() {
        if let Some(expected) = site_name_error(name, &run.names, &sites) {
            let found =
                FoundInput::Value(LocalizedText::each(|_| format!("\"{}\"", excerpt_for_error(name))));
            return Err(InputError {
                found,
                ..place.error(words!("an object in which each site has {expected}", expected))
            });
        }
        let mut nodes = NodeSet::EMPTY;
        for item in members.read_list(0, run.weights.len())? {
            let node = NodeForm.read(&item, run)?;
            reject_twins(&members, NodeSet::only(node), run)?;
            let other = sites.iter().find(|site| site.nodes.contains(node)).map_or(name, |site| &site.name);
            if !nodes.insert(node) || other != name {
                return Err(item.error(words!("a node that is not already in {other}", other)));
            }
        }
        sites.push(Site::new(name.to_owned(), nodes));
    }
    crate::scenario::sites::sort_by_first_node(&mut sites);
    Ok(sites)
}

/// Validates a site's name against the existing nodes and sites. Returns a description of what is expected, or
/// `None` if the name is valid.
fn site_name_error(name: &str, nodes: &[String], sites: &[Site]) -> Option<LocalizedText> {
    let mut others = nodes.iter().chain(sites.iter().map(|site| &site.name));
    if name.is_empty() || name.chars().count() > NAME_MAX {
        Some(words!("a name of 1 to {NAME_MAX} characters", NAME_MAX))
    } else if others.any(|other| other.to_lowercase() == name.to_lowercase()) {
        Some(words!("a name that is not used by a node or another site"))
    } else {
        node_name_error(name, NodeId(u8::MAX), &[])
    }
}

impl Scenario {
    /// Returns whether a node votes, is not an arbiter and has a priority above 0.
    pub(crate) fn can_lead(&self, node: NodeId) -> bool {
        let votes = self.weights.get(node.index()).is_some_and(|weight| *weight > 0);
        votes && !self.arbiters.contains(node) && self.priorities.get(node.index()) != Some(&0)
    }

    pub(crate) fn check_new_site_name(&self, name: &str) -> Result<(), InputError> {
        let too_many = (self.sites.len() >= SITES_MAX)
            .then(|| words!("within the limit of {SITES_MAX} sites", SITES_MAX));
        let expected = too_many.or_else(|| site_name_error(name, &self.names, &self.sites));
        expected.map_or(Ok(()), |expected| Err(JsonCursor::with_path("sites", &name.into()).error(expected)))
    }
}
