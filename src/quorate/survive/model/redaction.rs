//! Removes addresses from a cluster when it becomes a cluster file or a scenario, and so from links and storage.

use super::Cluster;
use super::document::is_known_field;
use super::private::{is_private, omit_words, public_name};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The only setting in an assumption that looks like a host name, other than the systems' options.
const DOTTED_SETTING: &str = "device.heuristics.mode";

/// The characters between the names in an option such as `ANY 1 (a, "b")`.
const LIST_SEPARATORS: [char; 4] = [',', '(', ')', '"'];

/// Chooses one replacement for each private name, so that equal names stay equal and others stay distinct.
#[derive(Default)]
struct Redactor {
    replaced: BTreeMap<String, String>,
    /// The [`letters`] of the names in use.
    taken: BTreeSet<String>,
    /// The names that have been seen with each stem.
    seen: BTreeMap<&'static str, BTreeSet<String>>,
}

/// Returns a name without case and punctuation. A cluster is invalid if its hosts or sites differ only in these.
fn letters(name: &str) -> String {
    name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "")
}

/// Returns a made-up name such as `db-2` if it is unused. Otherwise, returns a variant with letters instead of digits,
/// which cannot be mistaken for the original. `is_used` receives a name in lower case.
pub(in crate::survive) fn unused_variant(name: &str, is_used: impl Fn(&str) -> bool) -> String {
    let letter = |c: char| c.to_digit(10).map_or(c, |digit| b"zabcdefghi"[digit as usize].into());
    let mut free = name.to_owned();
    while is_used(&free.to_lowercase()) {
        let lettered: String = free.chars().map(letter).collect();
        free = if lettered == free { lettered + "x" } else { lettered };
    }
    free
}

/// Replaces the unknown fields and private words of an invalid cluster file with ellipses. The rest stays, so that the
/// user can correct it.
pub(in crate::survive) fn redact_invalid(document: &mut Value) {
    match document {
        Value::String(text) => *text = omit_words(text, is_private),
        Value::Array(items) => items.iter_mut().for_each(redact_invalid),
        Value::Object(fields) => {
            if !fields.keys().all(|name| is_known_field(name)) {
                fields.retain(|name, _| is_known_field(name));
                fields.insert("…".into(), "…".into());
            }
            fields.values_mut().for_each(redact_invalid);
        }
        Value::Null | Value::Bool(_) | Value::Number(_) => {}
    }
}

impl Redactor {
    /// Replaces a private name as an importer does: with its [`public_name`], or else with `stem` and its position.
    fn redact(&mut self, name: &mut String, stem: &'static str) {
        let seen = self.seen.entry(stem).or_default();
        seen.extend((!name.is_empty()).then(|| name.clone()));
        if !name.split_whitespace().any(is_private) {
            return;
        }
        let replacement = self.replaced.entry(name.clone()).or_insert_with(|| {
            let is_used = |own: &str| self.taken.contains(&letters(own));
            // The first part of a topic's name may be another topic, and that of a login is the user.
            let free = public_name(name)
                .filter(|own| stem != "topic" && !name.contains('@') && !is_private(own) && !is_used(own))
                .unwrap_or_else(|| unused_variant(&format!("{stem}-{}", seen.len()), is_used));
            self.taken.insert(letters(&free));
            free
        });
        name.clone_from(replacement);
    }

    /// Redacts the sites that an option has as keys, and the nodes that it lists.
    fn redact_option(&mut self, value: &mut Value) {
        if let Value::Object(by_site) = value {
            for (mut site, own) in std::mem::take(by_site) {
                self.redact(&mut site, "site");
                by_site.insert(site, own);
            }
        } else if let Value::String(list) = value {
            let redact_item = |item: &str| {
                let given = item.trim_end_matches(LIST_SEPARATORS).trim();
                // The list matches a node in any letter case.
                let known = self.replaced.keys().find(|own| own.eq_ignore_ascii_case(given));
                let mut name = known.map_or(given, String::as_str).to_owned();
                self.redact(&mut name, "node");
                item.replacen(given, &name, 1)
            };
            *list = list.split_inclusive(LIST_SEPARATORS).map(redact_item).collect();
        }
    }
}

impl Cluster {
    /// Returns the names of the nodes, hosts, racks, sites and topics.
    pub fn names(&self) -> impl Iterator<Item = &String> {
        let of_nodes = self.nodes.iter().flat_map(|node| [&node.name, &node.host, &node.rack]);
        of_nodes.chain(&self.sites).chain(self.partitions.iter().map(|own| &own.topic))
    }

    /// Returns an equivalent cluster without addresses, and a map from each private name to its replacement.
    #[must_use]
    pub fn redacted(&self) -> (Self, BTreeMap<String, String>) {
        let taken = self.names().map(|name| letters(name)).collect();
        let mut redactor = Redactor { taken, ..Redactor::default() };
        // Listing every field makes a new one a compile error here.
        let mut cluster = self.clone();
        let Self { title, system, nodes, sites, latencies: _, options, assumptions, partitions } =
            &mut cluster;
        *title = omit_words(title, is_private);
        nodes.iter_mut().for_each(|node| redactor.redact(&mut node.name, "node"));
        sites.iter_mut().for_each(|site| redactor.redact(site, "site"));
        for node in nodes {
            redactor.redact(&mut node.host, "host");
            redactor.redact(&mut node.rack, "rack");
        }
        for own in partitions {
            redactor.redact(&mut own.topic, "topic");
            let brokers = own.replicas.iter_mut().chain(&mut own.lagging).chain(&mut own.leader);
            brokers.for_each(|name| redactor.redact(name, "node"));
            own.options.values_mut().for_each(|value| redactor.redact_option(value));
        }
        options.values_mut().for_each(|value| redactor.redact_option(value));
        for id in assumptions {
            let Some((kind, subject)) = id.split_once(':') else { continue };
            if subject != DOTTED_SETTING && system.options().iter().all(|own| own.id != subject) {
                let mut subject = subject.to_owned();
                redactor.redact(&mut subject, "name");
                *id = format!("{kind}:{subject}");
            }
        }
        (cluster, redactor.replaced)
    }
}
