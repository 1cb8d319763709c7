//! The JSON format of sites, latencies, learners, arbiters, priorities and the initial leader.

use super::conditions::ByNode;
use super::document::needed;
use super::form::*;
use super::liars::originals;
use super::names::unfit;
use crate::model::{Heeds, Latency, NodeId, NodeSet, PRIORITY_USUAL, Site, Span};
use crate::scenario::{Found, NAME_MAX, PRIORITY_MAX, SITES_MAX, clipped};
use crate::sim::DELAY_MAX;
use serde_json::Value;
use std::sync::Arc;

object! {
    /// The time that a message takes between two sites.
    struct LatencyForm: Link, |fields, run|
    [Link { between, delay }] => {
        /// The two sites.
        between: List(SiteName, 2, 2);
        /// The one-way delay. Overrides the network's `delay`.
        delay: Range(Span(0), DELAY_MAX);
    }
}

/// One entry of the `latencies` list in a scenario file.
struct Link {
    between: Vec<String>,
    delay: crate::model::SpanRange,
}

/// An election priority, wrapped so that `Default` returns the default priority instead of 0.
#[derive(PartialEq)]
struct Priority(u16);

impl Default for Priority {
    fn default() -> Self {
        Self(PRIORITY_USUAL)
    }
}

forms! {
    /// The nodes of each site, by its name.
    pub(super) struct Sites: Vec<Site> {
        read(place, run) => (needed(place)?.sites)(place, run);
        write(sites, run) => {
            let mut out = Object::default();
            for site in sites {
                out.put(site.name.clone(), Json::List(site.nodes.iter().map(|node| Node.write(&node, run)).collect()));
            }
            out.into()
        };
        schema(run) => json!({
            "type": "object", "maxProperties": SITES_MAX, "propertyNames": { "minLength": 1, "maxLength": NAME_MAX },
            "additionalProperties": List(Node, 0, run.weights.len()).schema(run),
        });
    }

    /// One of the sites.
    struct SiteName: String {
        read(place, run) => {
            let names: Vec<&str> = run.sites.iter().map(|site| site.name.as_str()).collect();
            Ok(names[place.choice(&names)?].to_owned())
        };
        write(name, _) => name.as_str().into();
        schema(run) => Plain(NAME_MAX).schema(run);
    }

    /// At most one latency for each pair of sites.
    pub(super) struct Latencies: Vec<Latency> {
        read(place, run) => {
            let mut all: Vec<Latency> = Vec::new();
            for item in place.items(0, LATENCIES_MAX)? {
                let Link { between, delay } = LatencyForm.read(&item, run)?;
                let [one, other] = [0, 1].map(|end| between[end].clone());
                if all.iter().any(|known| known.joins(&one, &other)) {
                    let found = Found::Value(words!("a second entry for {one} and {other}", one, other));
                    return Err(Refusal { found, ..item.refuse(words!("the only latency entry for its pair of sites")) });
                }
                all.push(Latency::new([one, other], delay));
            }
            Ok(all)
        };
        write(all, run) => {
            let link = |own: &Latency| Link { between: own.between.to_vec(), delay: own.delay };
            Json::List(all.iter().map(|own| LatencyForm.write(&link(own), run)).collect())
        };
        schema(run) => List(LatencyForm, 0, LATENCIES_MAX).schema(run);
    }

    /// Learners, as the weights in which they have none.
    pub(super) struct Learners: Vec<u8> {
        read(place, run) => {
            let mut weights = run.weights.clone();
            originals(place, Nodes.read(place, run)?, run)?.iter().for_each(|node| weights[node.index()] = 0);
            Ok(weights)
        };
        write(_, _) => Json::List(Vec::new());
        schema(run) => Nodes.schema(run);
    }

    /// Arbiters.
    pub(super) struct Arbiters: NodeSet {
        read(place, run) => {
            heeded(place, run, |heeds| heeds.arbiters, words!("omitted, because this protocol has no arbiters"))?;
            originals(place, Nodes.read(place, run)?, run)
        };
        write(nodes, run) => Nodes.write(nodes, run);
        schema(run) => Nodes.schema(run);
    }

    /// Priorities, by node.
    pub(super) struct Priorities: Vec<u16> {
        read(place, run) => {
            heeded(place, run, |heeds| heeds.priorities, words!("omitted, because this protocol has no priorities"))?;
            Ok(ByNode(PriorityForm).read(place, run)?.into_iter().map(|priority| priority.0).collect())
        };
        write(all, run) => ByNode(PriorityForm).write(&all.iter().copied().map(Priority).collect(), run);
        schema(run) => ByNode(PriorityForm).schema(run);
    }

    /// A priority.
    struct PriorityForm: Priority {
        read(place, run) => Whole(0, PRIORITY_MAX).read(place, run).map(Priority);
        write(priority, run) => Whole(0, PRIORITY_MAX).write(&priority.0, run);
        schema(run) => Whole(0, PRIORITY_MAX).schema(run);
    }

    /// A node that can lead, or a site, which stands for the first such node at it.
    pub(super) struct FirstLeader: NodeId {
        read(place, run) => {
            heeded(place, run, |heeds| heeds.leader, words!("omitted, because this protocol does not support an initial leader"))?;
            let named = crate::scenario::stands_for(NodeOrSite.read(place, run)?, &run.sites);
            let able = named.iter().find(|node| run.can_lead(*node));
            able.ok_or_else(|| place.refuse(words!("a voting node that is not an arbiter and has a priority above 0")))
        };
        write(node, run) => Node.write(node, run);
        schema(run) => Node.schema(run);
    }

    /// The document of a real cluster, which is read when its table is made.
    pub(super) struct Modelled: Arc<Value> {
        read(place, _) => {
            let object = place.value().filter(|value| value.is_object());
            object.cloned().map(Arc::new).ok_or_else(|| place.refuse(words!("an object")))
        };
        write(cluster, _) => Value::clone(cluster).into();
        schema(_) => json!({ "type": "object" });
    }
}

/// The maximum number of latency entries: one for each pair of sites, and one within each site.
const LATENCIES_MAX: usize = SITES_MAX * (SITES_MAX + 1) / 2;

fn heeded(place: &Place<'_>, run: &Scenario, what: fn(Heeds) -> bool, why: Words) -> Result<(), Refusal> {
    if run.heeds(what) { Ok(()) } else { Err(place.refuse(why)) }
}

/// Reads the sites. Validating their names requires the Unicode tables.
pub(super) fn read(place: &Place<'_>, run: &Scenario) -> Result<Vec<Site>, Refusal> {
    let given = place.value().and_then(Value::as_object).filter(|sites| sites.len() <= SITES_MAX);
    let expected = || words!("an object that maps at most {SITES_MAX} sites to their nodes", SITES_MAX);
    let names: Vec<&str> =
        given.ok_or_else(|| place.refuse(expected()))?.keys().map(String::as_str).collect();
    let mut sites: Vec<Site> = Vec::new();
    for (name, members) in place.fields(&names)?.iter() {
        if let Some(expected) = unfit_site(name, &run.names, &sites) {
            let found = Found::Value(Words::each(|_| format!("\"{}\"", clipped(name))));
            return Err(Refusal {
                found,
                ..place.refuse(words!("an object in which each site has {expected}", expected))
            });
        }
        let mut nodes = NodeSet::EMPTY;
        for item in members.items(0, run.weights.len())? {
            let node = Node.read(&item, run)?;
            originals(&members, NodeSet::only(node), run)?;
            let other = sites.iter().find(|site| site.nodes.contains(node)).map_or(name, |site| &site.name);
            if !nodes.insert(node) || other != name {
                return Err(item.refuse(words!("a node that is not already in {other}", other)));
            }
        }
        sites.push(Site::new(name.to_owned(), nodes));
    }
    crate::scenario::sites::order(&mut sites);
    Ok(sites)
}

/// Validates a site's name against the existing nodes and sites. Returns a description of what is expected, or
/// `None` if the name is valid.
fn unfit_site(name: &str, nodes: &[String], sites: &[Site]) -> Option<Words> {
    let mut others = nodes.iter().chain(sites.iter().map(|site| &site.name));
    if name.is_empty() || name.chars().count() > NAME_MAX {
        Some(words!("a name of 1 to {NAME_MAX} characters", NAME_MAX))
    } else if others.any(|other| other.to_lowercase() == name.to_lowercase()) {
        Some(words!("a name that is not used by a node or another site"))
    } else {
        unfit(name, NodeId(u8::MAX), &[])
    }
}

impl Scenario {
    /// Returns whether a node votes, is not an arbiter and has a priority above 0.
    pub(crate) fn can_lead(&self, node: NodeId) -> bool {
        let votes = self.weights.get(node.index()).is_some_and(|weight| *weight > 0);
        votes && !self.arbiters.contains(node) && self.priorities.get(node.index()) != Some(&0)
    }

    /// Checks a name for a new site.
    pub(crate) fn check_site(&self, name: &str) -> Result<(), Refusal> {
        let too_many = (self.sites.len() >= SITES_MAX)
            .then(|| words!("within the limit of {SITES_MAX} sites", SITES_MAX));
        let expected = too_many.or_else(|| unfit_site(name, &self.names, &self.sites));
        expected.map_or(Ok(()), |expected| Err(Place::named("sites", &name.into()).refuse(expected)))
    }
}
