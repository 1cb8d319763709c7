//! Validates a cluster. It is rejected if the real system would not run it, or if the results would depend on
//! something that is not modelled.

use super::document::{DELAY_MAX, PRIORITY_MAX};
use super::rule::AvailabilityRule;
use super::{Attribute, Cluster, Member, NAME_MAX, SITES_MAX};
use crate::scenario::{FoundInput, InputError, JsonCursor, LocalizedText, excerpt_for_error, words};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Returns an error for the value at `path` in the cluster file.
pub(in crate::survive) fn invalid_value_error(
    path: &str,
    found: impl Into<Value>,
    expected: LocalizedText,
) -> InputError {
    JsonCursor::with_path(path, &found.into()).error(expected)
}

pub(in crate::survive) fn missing_field_error(path: String, expected: LocalizedText) -> InputError {
    InputError { path, expected, found: FoundInput::Nothing }
}

/// Returns an error about the `nodes` list as a whole.
pub(in crate::survive) fn node_list_error(expected: LocalizedText, count: usize) -> InputError {
    InputError {
        path: "nodes".into(),
        expected,
        found: FoundInput::Value(words!("a list with {count}", count)),
    }
}

impl Cluster {
    /// Validates a cluster that was built or modified in code.
    ///
    /// # Errors
    /// If a name is duplicated, a limit is exceeded, or a field or option is unknown to the system or not modelled.
    /// The error's path refers to the output of [`Cluster::to_value`].
    pub fn check(&self) -> Result<(), InputError> {
        self.validate_and_build_rule().map(drop)
    }

    /// Validates the cluster like [`Cluster::check`], and builds its availability rule.
    pub(in crate::survive) fn validate_and_build_rule(
        &self,
    ) -> Result<Box<dyn AvailabilityRule>, InputError> {
        let (system, most) = (self.system.name(), self.system.nodes_max());
        if !(1..=most).contains(&self.nodes.len()) {
            let expected = words!("a list of 1 to {most} nodes for {system}", most, system);
            return Err(node_list_error(expected, self.nodes.len()));
        }
        if self.sites.len() > SITES_MAX {
            let expected = words!("one of at most {SITES_MAX} sites", SITES_MAX);
            return Err(invalid_value_error(
                &format!("sites[{SITES_MAX}]"),
                self.sites[SITES_MAX].as_str(),
                expected,
            ));
        }
        self.check_names()?;
        self.nodes.iter().enumerate().try_for_each(|(index, node)| self.check_node(index, node))?;
        self.check_hosts()?;
        self.check_partitions()?;
        self.check_assumptions()?;
        self.check_latencies()?;
        self.check_option_names()?;
        if self.nodes.iter().all(|node| node.effective_votes() == 0) {
            return Err(node_list_error(words!("a list with at least 1 node that votes"), 0));
        }
        if self.nodes.iter().all(|node| node.arbiter) {
            return Err(node_list_error(words!("a list with at least 1 node that is not an arbiter"), 0));
        }
        self.build_rule()
    }

    /// Builds the availability rule for a cluster that has already passed the checks common to all systems.
    pub(in crate::survive) fn build_rule(&self) -> Result<Box<dyn AvailabilityRule>, InputError> {
        (self.system.profile().build_rule)(self)
    }

    fn check_names(&self) -> Result<(), InputError> {
        for (index, name) in self.sites.iter().enumerate() {
            let first = self.nodes.iter().position(|node| node.site == Some(index));
            let path = first.map_or_else(|| format!("sites[{index}]"), |node| format!("nodes[{node}].site"));
            check_name(name, || path.clone())?;
            if self.sites[..index].contains(name) {
                let expected = words!("a name that no other site has");
                return Err(invalid_value_error(&format!("sites[{index}]"), name.as_str(), expected));
            }
            // A typo must not create a separate site, which would improve the result.
            let is_alike = |other: &&String| other.trim().to_lowercase() == name.trim().to_lowercase();
            if let Some(other) = self.sites[..index].iter().find(is_alike) {
                let expected = words!("spelled exactly like the site “{other}”, or a different name", other);
                return Err(invalid_value_error(&path, name.as_str(), expected));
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
            return Err(invalid_value_error(&path(), node.name.as_str(), expected));
        }
        Ok(())
    }

    fn check_node(&self, index: usize, node: &Member) -> Result<(), InputError> {
        if node.is_down_after_joining && !self.system.counts_towards_quorum(node) {
            let expected = words!("omitted for this system (include the node in the failure that you test)");
            return Err(invalid_value_error(&format!("nodes[{index}].down"), true, expected));
        }
        let system = self.system.name();
        let path = |field: &str| format!("nodes[{index}].{field}");
        if let Some(site) = node.site.filter(|site| *site >= self.sites.len()) {
            return Err(invalid_value_error(&path("site"), site, words!("one of the `sites`")));
        }
        let reject_unsupported = |attribute, field: &str, found: Option<Value>| match found {
            Some(found) if !self.system.has(attribute) => {
                let expected = words!("omitted, because {system} has no such setting", system);
                Err(invalid_value_error(&path(field), found, expected))
            }
            Some(_) | None => Ok(()),
        };
        // MongoDB has no weights, but represents a non-voting member as a member with 0 votes.
        let is_weighted = node.votes.get() != 1 && self.system.profile().voters_max.is_none();
        reject_unsupported(Attribute::Votes, "votes", is_weighted.then(|| node.votes.to_json()))?;
        reject_unsupported(Attribute::Arbiter, "arbiter", node.arbiter.then_some(Value::Bool(true)))?;
        reject_unsupported(Attribute::Learner, "learner", node.learner.then_some(Value::Bool(true)))?;
        reject_unsupported(
            Attribute::Priority,
            "priority",
            (node.priority != 1.0).then(|| json!(node.priority)),
        )?;
        reject_unsupported(Attribute::Group, "group", node.group.map(Value::from))?;
        reject_unsupported(Attribute::Rack, "rack", (!node.rack.is_empty()).then(|| json!(node.rack)))?;
        reject_unsupported(Attribute::Host, "host", (!node.host.is_empty()).then(|| json!(node.host)))?;
        reject_unsupported(Attribute::Sync, "sync", node.sync.then_some(Value::Bool(true)))?;
        reject_unsupported(Attribute::NoSync, "nosync", node.nosync.then_some(Value::Bool(true)))?;
        reject_unsupported(Attribute::Lag, "lag", (node.lag > 0).then(|| json!(node.lag)))?;
        let most = self.system.votes_max();
        if node.votes > most {
            let expected = words!("a whole number from 0 to {most}", most);
            return Err(invalid_value_error(&path("votes"), node.votes.to_json(), expected));
        }
        if node.learner && (node.arbiter || node.votes.get() > 1) {
            let expected = words!("omitted for an arbiter or a node with votes");
            return Err(invalid_value_error(&path("learner"), true, expected));
        }
        if !(0.0..=PRIORITY_MAX).contains(&node.priority) {
            JsonCursor::with_path(&path("priority"), &json!(node.priority))
                .read_decimal(0.0, PRIORITY_MAX)?;
        }
        if node.rack.is_empty() { Ok(()) } else { check_name(&node.rack, || path("rack")) }
    }

    fn check_latencies(&self) -> Result<(), InputError> {
        for (index, latency) in self.latencies.iter().enumerate() {
            let ([a, b], path) = (latency.between, format!("latencies[{index}]"));
            if a.max(b) >= self.sites.len() {
                return Err(invalid_value_error(
                    &format!("{path}.between"),
                    a.max(b),
                    words!("one of the `sites`"),
                ));
            }
            if self.latencies[..index].iter().any(|other| [[a, b], [b, a]].contains(&other.between)) {
                let expected = words!("a pair of sites that has no latency yet");
                let found = format!("{}..{}", self.sites[a], self.sites[b]);
                return Err(invalid_value_error(&format!("{path}.between"), found, expected));
            }
            JsonCursor::with_path(&format!("{path}.delay"), &json!(latency.delay.as_ms()))
                .read_duration(crate::model::Span(0), DELAY_MAX)?;
        }
        Ok(())
    }

    fn check_option_names(&self) -> Result<(), InputError> {
        let (system, known) = (self.system.name(), self.system.options());
        let unknown = self.options.iter().find(|(name, _)| known.iter().all(|option| option.id != *name));
        let Some((name, _)) = unknown else { return Ok(()) };
        let names: Vec<String> = known.iter().map(|option| format!("`{}`", option.id)).collect();
        let list = LocalizedText::each(|lang| names.join(lang.marks().list));
        let expected = match known {
            [] => words!("omitted, because Quorate models no options of {system}", system),
            _ => words!(
                "omitted, because it is not modelled (the options of {system} are {list})",
                system,
                list
            ),
        };
        // The option may be a password of any type.
        let found = FoundInput::Value(words!("a value"));
        Err(InputError { path: format!("options.{}", excerpt_for_error(name)), expected, found })
    }
}

pub(in crate::survive) fn check_name(name: &str, path: impl FnOnce() -> String) -> Result<(), InputError> {
    // Unicode characters that reverse the text direction would let a name disguise the verdict next to it.
    let is_hidden =
        |c: char| c.is_control() || matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    if name.trim().is_empty() || name.chars().count() > NAME_MAX || name.contains(is_hidden) {
        let expected = words!("a name of 1 to {NAME_MAX} printable characters", NAME_MAX);
        return Err(invalid_value_error(&path(), name.replace(is_hidden, "\u{fffd}"), expected));
    }
    Ok(())
}
