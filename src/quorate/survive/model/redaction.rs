//! Removes addresses from a cluster when it becomes a cluster file or a scenario, and so from links and storage.

use super::Cluster;
use super::private::{has_ipv4, is_private, omit_words, redact_word};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The settings in assumptions that look like host names, other than the systems' options.
const DOTTED_SETTINGS: [&str; 4] =
    ["zookeeper.connect", "watchdog.mode", "device.master_wins", "device.heuristics.mode"];

/// The characters between the names in an option such as `ANY 1 (a, "b")`.
const LIST_SEPARATORS: [char; 4] = [',', '(', ')', '"'];

/// Chooses one replacement for each private name, so that equal names stay equal and others stay distinct.
#[derive(Default)]
struct Redactor {
    replaced: BTreeMap<String, String>,
    /// The [`letters`] of the names in use.
    taken: BTreeSet<String>,
    /// The last number that was used with each stem.
    numbers: BTreeMap<&'static str, u32>,
}

/// Returns a name without case and punctuation. A cluster is invalid if its hosts or sites differ only in these.
fn letters(name: &str) -> String {
    name.to_lowercase().replace(|c: char| !c.is_alphanumeric(), "")
}

impl Redactor {
    /// Replaces a private name with its host name without the domain, or else with `stem` and a number.
    fn redact(&mut self, name: &mut String, stem: &'static str) {
        if !name.split_whitespace().any(is_private) {
            return;
        }
        let replacement = self.replaced.entry(name.clone()).or_insert_with(|| {
            // The first part of a topic's name may be another topic, and that of a login is the user.
            let label = redact_word(name).filter(|label| {
                stem != "topic" && !name.contains(['@', ' ']) && label.starts_with(char::is_alphabetic)
            });
            let number = self.numbers.entry(stem).or_default();
            let numbered = std::iter::repeat_with(|| {
                *number += 1;
                format!("{stem}-{number}")
            });
            let mut all = label.map(str::to_owned).into_iter().chain(numbered);
            all.find(|own| !is_private(own) && self.taken.insert(letters(own))).unwrap_or_default()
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
            let is_setting =
                DOTTED_SETTINGS.contains(&subject) || system.options().iter().any(|own| own.id == subject);
            // The name of a setting can be as long as a key, so only an address counts here.
            let is_address = !is_setting && (subject.contains(['.', ':', '@']) || has_ipv4(subject));
            if is_address || redactor.replaced.contains_key(subject) {
                let mut subject = subject.to_owned();
                redactor.redact(&mut subject, "name");
                *id = format!("{kind}:{subject}");
            }
        }
        (cluster, redactor.replaced)
    }
}
