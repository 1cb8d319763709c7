//! Validates a cluster. It is rejected if the real system would not run it, or if the results would depend on
//! something that is not modelled.

use super::document::{DELAY_MAX, PRIORITY_MAX};
use super::rule::Rule;
use super::{Attribute, Cluster, Member, NAME_MAX, SITES_MAX};
use crate::scenario::{Found, Place, Refusal, Words, clipped, words};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Returns an error for the value at `path` in the cluster file.
pub(in crate::survive) fn refusal(path: &str, found: impl Into<Value>, expected: Words) -> Refusal {
    Place::named(path, &found.into()).refuse(expected)
}

pub(in crate::survive) fn missing(path: String, expected: Words) -> Refusal {
    Refusal { path, expected, found: Found::Nothing }
}

/// Returns an error about the `nodes` list as a whole.
pub(in crate::survive) fn wrong_nodes(expected: Words, count: usize) -> Refusal {
    Refusal { path: "nodes".into(), expected, found: Found::Value(words!("a list with {count}", count)) }
}

impl Cluster {
    /// Validates a cluster that was built or modified in code.
    ///
    /// # Errors
    /// If a name is duplicated, a limit is exceeded, or a field or option is unknown to the system or not modelled.
    /// The error's path refers to the output of [`Cluster::to_value`].
    pub fn check(&self) -> Result<(), Refusal> {
        self.checked_rule().map(drop)
    }

    /// Validates the cluster like [`Cluster::check`], and builds its availability rule.
    pub(in crate::survive) fn checked_rule(&self) -> Result<Box<dyn Rule>, Refusal> {
        let (system, most) = (self.system.name(), self.system.nodes_max());
        if !(1..=most).contains(&self.nodes.len()) {
            let expected = words!("a list of 1 to {most} nodes for {system}", most, system);
            return Err(wrong_nodes(expected, self.nodes.len()));
        }
        if self.sites.len() > SITES_MAX {
            let expected = words!("one of at most {SITES_MAX} sites", SITES_MAX);
            return Err(refusal(&format!("sites[{SITES_MAX}]"), self.sites[SITES_MAX].as_str(), expected));
        }
        self.check_names()?;
        self.nodes.iter().enumerate().try_for_each(|(index, node)| self.check_node(index, node))?;
        self.check_hosts()?;
        self.check_partitions()?;
        self.check_assumptions()?;
        self.check_latencies()?;
        self.check_option_names()?;
        if self.nodes.iter().all(|node| node.weight() == 0) {
            return Err(wrong_nodes(words!("a list with at least 1 node that votes"), 0));
        }
        if self.nodes.iter().all(|node| node.arbiter) {
            return Err(wrong_nodes(words!("a list with at least 1 node that is not an arbiter"), 0));
        }
        self.rule()
    }

    /// Builds the availability rule for a cluster that has already passed the checks common to all systems.
    pub(in crate::survive) fn rule(&self) -> Result<Box<dyn Rule>, Refusal> {
        (self.system.profile().rule)(self)
    }

    fn check_names(&self) -> Result<(), Refusal> {
        for (index, name) in self.sites.iter().enumerate() {
            let first = self.nodes.iter().position(|node| node.site == Some(index));
            let path = first.map_or_else(|| format!("sites[{index}]"), |node| format!("nodes[{node}].site"));
            check_name(name, || path.clone())?;
            if self.sites[..index].contains(name) {
                let expected = words!("a name that no other site has");
                return Err(refusal(&format!("sites[{index}]"), name.as_str(), expected));
            }
            // A typo must not create a separate site, which would improve the result.
            let is_alike = |other: &&String| other.trim().to_lowercase() == name.trim().to_lowercase();
            if let Some(other) = self.sites[..index].iter().find(is_alike) {
                let expected = words!("spelled exactly like the site “{other}”, or a different name", other);
                return Err(refusal(&path, name.as_str(), expected));
            }
        }
        let mut seen = BTreeMap::new();
        for (index, node) in self.nodes.iter().enumerate() {
            let path = || format!("nodes[{index}].name");
            check_name(&node.name, path)?;
            let expected = match seen.insert(node.name.as_str(), node.site) {
                Some(site) if site != node.site => {
                    words!("a new name, because a node cannot be in two sites")
                }
                Some(_) => words!("a name that no other node has"),
                None if self.sites.contains(&node.name) => words!("a name that no site has"),
                None => continue,
            };
            return Err(refusal(&path(), node.name.as_str(), expected));
        }
        Ok(())
    }

    fn check_node(&self, index: usize, node: &Member) -> Result<(), Refusal> {
        if node.down && !self.system.counts(node) {
            let expected = words!("omitted for this system (include the node in the failure that you test)");
            return Err(refusal(&format!("nodes[{index}].down"), true, expected));
        }
        let system = self.system.name();
        let path = |field: &str| format!("nodes[{index}].{field}");
        if let Some(site) = node.site.filter(|site| *site >= self.sites.len()) {
            return Err(refusal(&path("site"), site, words!("one of the `sites`")));
        }
        let lacks = |attribute, field: &str, found: Option<Value>| match found {
            Some(found) if !self.system.has(attribute) => {
                let expected = words!("omitted, because {system} has no such setting", system);
                Err(refusal(&path(field), found, expected))
            }
            Some(_) | None => Ok(()),
        };
        // MongoDB has no weights, but represents a non-voting member as a member with 0 votes.
        let is_weighted = node.votes.get() != 1 && self.system.profile().voters_max.is_none();
        lacks(Attribute::Votes, "votes", is_weighted.then(|| node.votes.to_json()))?;
        lacks(Attribute::Arbiter, "arbiter", node.arbiter.then_some(Value::Bool(true)))?;
        lacks(Attribute::Learner, "learner", node.learner.then_some(Value::Bool(true)))?;
        lacks(Attribute::Priority, "priority", (node.priority != 1.0).then(|| json!(node.priority)))?;
        lacks(Attribute::Group, "group", node.group.map(Value::from))?;
        lacks(Attribute::Rack, "rack", (!node.rack.is_empty()).then(|| json!(node.rack)))?;
        lacks(Attribute::Host, "host", (!node.host.is_empty()).then(|| json!(node.host)))?;
        lacks(Attribute::Sync, "sync", node.sync.then_some(Value::Bool(true)))?;
        lacks(Attribute::NoSync, "nosync", node.nosync.then_some(Value::Bool(true)))?;
        lacks(Attribute::Lag, "lag", (node.lag > 0).then(|| json!(node.lag)))?;
        let most = self.system.votes_max();
        if node.votes > most {
            let expected = words!("a whole number from 0 to {most}", most);
            return Err(refusal(&path("votes"), node.votes.to_json(), expected));
        }
        if node.learner && (node.arbiter || node.votes.get() > 1) {
            let expected = words!("omitted for an arbiter or a node with votes");
            return Err(refusal(&path("learner"), true, expected));
        }
        if !(0.0..=PRIORITY_MAX).contains(&node.priority) {
            Place::named(&path("priority"), &json!(node.priority)).decimal(0.0, PRIORITY_MAX)?;
        }
        if node.rack.is_empty() { Ok(()) } else { check_name(&node.rack, || path("rack")) }
    }

    fn check_latencies(&self) -> Result<(), Refusal> {
        for (index, latency) in self.latencies.iter().enumerate() {
            let ([a, b], path) = (latency.between, format!("latencies[{index}]"));
            if a.max(b) >= self.sites.len() {
                return Err(refusal(&format!("{path}.between"), a.max(b), words!("one of the `sites`")));
            }
            if self.latencies[..index].iter().any(|other| [[a, b], [b, a]].contains(&other.between)) {
                let expected = words!("a pair of sites that has no latency yet");
                let found = format!("{}..{}", self.sites[a], self.sites[b]);
                return Err(refusal(&format!("{path}.between"), found, expected));
            }
            Place::named(&format!("{path}.delay"), &json!(latency.delay.as_ms()))
                .span(crate::model::Span(0), DELAY_MAX)?;
        }
        Ok(())
    }

    fn check_option_names(&self) -> Result<(), Refusal> {
        let (system, known) = (self.system.name(), self.system.options());
        let unknown = self.options.iter().find(|(name, _)| known.iter().all(|option| option.id != *name));
        let Some((name, value)) = unknown else { return Ok(()) };
        let names: Vec<String> = known.iter().map(|option| format!("`{}`", option.id)).collect();
        let list = Words::each(|lang| names.join(lang.marks().list));
        let expected = match known {
            [] => words!("omitted, because Quorate models no options of {system}", system),
            _ => words!(
                "omitted, because it is not modelled (the options of {system} are {list})",
                system,
                list
            ),
        };
        Err(refusal(&format!("options.{}", clipped(name)), value.clone(), expected))
    }
}

pub(super) fn check_name(name: &str, path: impl FnOnce() -> String) -> Result<(), Refusal> {
    // Unicode characters that reverse the text direction would let a name disguise the verdict next to it.
    let is_hidden =
        |c: char| c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    if name.trim().is_empty() || name.chars().count() > NAME_MAX || name.contains(is_hidden) {
        let expected = words!("a name of 1 to {NAME_MAX} printable characters", NAME_MAX);
        return Err(refusal(&path(), name.replace(is_hidden, "\u{fffd}"), expected));
    }
    Ok(())
}
