//! Recognises Helm values, Kubernetes manifests and Compose files. They describe how to start a cluster, but usually
//! not its members or their roles.

use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::input::source::{file_error, non_blank_lines};
use crate::survive::model::{System, phrases};

/// Keys that are typical of Helm charts.
#[rustfmt::skip]
const HELM_KEYS: [&str; 12] = [
    "replicaCount", "fullnameOverride", "nameOverride", "architecture", "persistence", "persistentVolume",
    "pullPolicy", "repository", "storageClass", "podAntiAffinityPreset", "global", "resources",
];

/// Products that run a supported database with their own failover mechanism, each with a word that identifies it.
const UNSUPPORTED_PRODUCTS: [(&str, &str); 5] = [
    ("cnpg", "CloudNativePG"),
    ("cloudnative-pg", "CloudNativePG"),
    ("repmgr", "repmgr"),
    ("kind: rediscluster", "Redis Cluster"),
    ("kind: innodbcluster", "MySQL Group Replication"),
];

/// The IDs of the assumptions that an importer records when it has to guess a cluster's members.
pub(super) const GUESSED_MEMBER_ASSUMPTION_IDS: [&str; 2] = ["members", "replica-count"];
/// The ID of the assumption that the coordination store runs on separate hosts.
const STORE_HOSTS_ASSUMPTION_ID: &str = "store-hosts";

/// Returns the name of the deployment file format of `text`, or `None` if it is not a deployment file.
pub(super) fn detect_file_kind(text: &str) -> Option<LocalizedText> {
    let keys: Vec<_> = non_blank_lines(text).filter_map(|line| Some(line.text.split_once(':')?.0)).collect();
    let has = |key: &str| keys.contains(&key);
    if has("apiVersion") && has("kind") || has("\"apiVersion\"") && has("\"kind\"") {
        Some(words!("a Kubernetes manifest"))
    } else if has("services") && (has("image") || has("build") || has("environment")) {
        Some(words!("a Compose file"))
    } else {
        // One key is not enough, because a web page or source file can contain one too.
        let lower = text.to_lowercase();
        let signs = HELM_KEYS.into_iter().filter(|key| has(key)).count()
            + usize::from(has("replicas") && has("enabled"));
        (signs > 1 || has("replicaCount") || signs == 1 && mentioned_systems(&lower).next().is_some())
            .then(|| words!("a Helm values file"))
    }
}

/// Returns the systems mentioned in `text`, which must be in lower case.
fn mentioned_systems(text: &str) -> impl Iterator<Item = System> {
    let all = System::ALL.iter().rev().copied();
    all.filter(|system| system.descriptor().deployment_hint.keywords.iter().any(|word| text.contains(word)))
}

/// The lines outside top-level YAML entries, such as command output that was pasted with the file.
pub(super) fn text_outside_yaml(text: &str) -> String {
    let mut is_in_entry = false;
    let is_outside = |line: &&str| {
        if !line.starts_with([' ', '-', '#', '\n']) {
            is_in_entry = line.starts_with(char::is_lowercase)
                && line.split_whitespace().next().is_some_and(|key| key.ends_with(':'));
        }
        !is_in_entry
    };
    text.split_inclusive('\n').filter(is_outside).collect()
}

/// If a text is a deployment file, returns an error that says what to provide instead.
pub(super) fn deployment_file_error(text: &str) -> Option<InputError> {
    let (kind, lower) = (detect_file_kind(text)?, text.to_lowercase());
    if let Some((_, name)) = UNSUPPORTED_PRODUCTS.iter().find(|(word, _)| lower.contains(word)) {
        let found = words!("{kind} for {name}, whose failover mechanism Quorate does not model", kind, name);
        return Some(file_error(words!("the configuration of a supported system"), found));
    }
    // A file may deploy several systems, such as a database and its store.
    let advice = mentioned_systems(&lower).map(|system| {
        let (name, id) = (system.name(), system.profile().id);
        let commands = system.descriptor().deployment_hint.commands;
        if commands.is_empty() {
            return words!("a cluster file with `system` set to `{id}` (for {name})", id, name);
        }
        let quoted = commands.iter().map(|command| format!("`{command}`"));
        words!("the output of {commands} (for {name})", commands = phrases::join_names(quoted), name)
    });
    let expected = advice.reduce(|first, second| words!("{first}, or {second}", first, second));
    let mut found = words!("{kind}, which does not show the state of the running cluster", kind);
    if mentioned_systems(&lower)
        .flat_map(|system| system.profile().assumption_kinds)
        .any(|fact| fact.id == STORE_HOSTS_ASSUMPTION_ID)
    {
        found = words!(
            "{found}. If the store is Kubernetes or Consul and runs on separate hosts, confirm the assumption about the store's hosts after you import that output",
            found
        );
    }
    Some(file_error(expected.unwrap_or_else(super::describe_supported_formats), found))
}
