//! Imports ZooKeeper's `zoo.cfg`, its dynamic configuration file and the output of `config`, which all use the Java
//! properties format.
//!
//! Groups and weights are interpreted as in ZooKeeper's `QuorumHierarchical.parse`.

use super::facts;
use crate::scenario::{InputError, words};
use crate::survive::input::lists::MemberListCollector;
use crate::survive::input::source::{InputLine, non_blank_lines, quote_excerpt};
use crate::survive::input::{ImportReport, health, hosts, names};
use crate::survive::model::facts::{LAST_MEMBER_LIST_IS_CURRENT, UNMODELLED_SETTING};
use crate::survive::model::{Cluster, Member, System};
use std::collections::{BTreeMap, BTreeSet};

/// A property, with its escapes resolved and its continuation lines joined.
struct Property<'a> {
    line: InputLine<'a>,
    key: String,
    value: String,
}

/// The prefixes of the keys that describe the ensemble. Each is followed by a number.
const ENSEMBLE_KEY_PREFIXES: [&str; 3] = ["server.", "group.", "weight."];

impl Property<'_> {
    fn has_ensemble_key(&self) -> bool {
        ENSEMBLE_KEY_PREFIXES.iter().any(|prefix| self.key.starts_with(prefix))
    }

    /// Returns whether this property appears to describe the ensemble, but the parser ignores all or part of it.
    fn is_unparsed_ensemble_setting(&self) -> bool {
        if self.has_ensemble_key() {
            let (_, client) = self.value.split_once(';').unwrap_or_default();
            return strip_comment(client).split_whitespace().count() > 1;
        }
        let key = self.key.to_ascii_lowercase();
        let is_misspelt =
            ENSEMBLE_KEY_PREFIXES.iter().any(|prefix| key.starts_with(prefix.trim_end_matches('.')))
                && key.ends_with(|c: char| c.is_ascii_digit());
        // The setting may be in the middle of a line, for example after a file name printed by `grep` or in a command.
        let is_hidden = ["oraclePath", "dynamicConfigFile", "peerType=observer", "readonlymode.enabled=true"]
            .iter()
            .any(|setting| self.line.text.find(setting).is_some_and(|at| at > 0));
        let is_port = |word: &&str| word.len() > 3 && word.parse::<u16>().is_ok();
        let parts: Vec<&str> = self.value.split([':', ';', ',', ' ']).collect();
        let has_ports = self.value.contains(":2888") || parts.windows(2).any(|pair| pair.iter().all(is_port));
        is_misspelt || is_hidden || has_ports || self.line.text.contains("reconfig -")
    }
}

/// Properties such as `server.1`, keyed by their numbers.
type PropertiesByNumber<'a> = BTreeMap<u64, &'a Property<'a>>;

/// Whether a text has a setting that only ZooKeeper has.
pub(in crate::survive::systems) fn is_config(text: &str) -> bool {
    non_blank_lines(text).any(|line| {
        let key = split_key_value(line.text).0;
        key.strip_prefix("server.").is_some_and(|id| id.parse::<u64>().is_ok())
            || !is_comment(line.text)
                && !line.text.starts_with(['{', '['])
                && split_inline_properties(line.text).iter().skip(1).any(|piece| piece.starts_with("server."))
            || matches!(key, "tickTime" | "clientPort" | "dynamicConfigFile")
    })
}

/// Parses the ensemble as a cluster.
pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    let properties = keep_last_ensemble(parse_properties(text, report), report);
    let servers = numbered_properties(&properties, "server.", report)?;
    let mut nodes = BTreeMap::new();
    for (&id, property) in &servers {
        nodes.insert(id, parse_server(property)?);
    }
    for Property { line, key, value } in &properties {
        match key.as_str() {
            "oraclePath" if !value.is_empty() => return Err(line.unsupported_setting_error()),
            "dynamicConfigFile" if nodes.is_empty() => {
                return Err(
                    line.to_error(words!("accompanied by the dynamic configuration file that it names"))
                );
            }
            "dynamicConfigFile" => {
                // ZooKeeper writes each server's role when it generates the dynamic file.
                let is_dynamic = |server: &&Property<'_>| {
                    report.in_different_files(*line, server.line)
                        || [":participant", ":observer"].iter().any(|role| server.value.contains(role))
                };
                if !servers.values().all(is_dynamic) {
                    report.record_assumption(&facts::DYNAMIC_CONFIG, "");
                }
            }
            "peerType" if value == "observer" && !nodes.values().any(|node| node.learner) => {
                report.record_unmodelled_setting(*line, &UNMODELLED_SETTING, key);
            }
            "readonlymode.enabled" if value == "true" => report.record_assumption(&facts::READ_ONLY_MODE, ""),
            _ => {}
        }
    }
    if nodes.is_empty() {
        report.record_assumption(&facts::STANDALONE, "");
        nodes.insert(1, Member::new(""));
    }
    let (groups, weights) = (
        numbered_properties(&properties, "group.", report)?,
        numbered_properties(&properties, "weight.", report)?,
    );
    assign_weights_and_groups(&mut nodes, &groups, &weights)?;
    let ungrouped = servers.iter().find(|(id, _)| !nodes[id].learner && nodes[id].group.is_none());
    if let Some((_, server)) = ungrouped.filter(|_| !groups.is_empty() || !weights.is_empty()) {
        let expected =
            words!("a server that belongs to a `group.N`, because the file uses groups or weights");
        return Err(server.line.to_error(expected));
    }
    let (ids, mut nodes): (Vec<u64>, Vec<Member>) = nodes.into_iter().unzip();
    let voters = || nodes.iter().filter(|node| !node.learner).map(|node| node.name.trim_start_matches('['));
    hosts::check_shared_voter_hosts(voters(), report);
    super::status::check_ensemble_health(text, voters().count(), nodes.len(), report)?;
    let addresses: Vec<_> = nodes.iter().map(|node| node.name.clone()).collect();
    // Some installers derive a server's ID from its address.
    let are_small = ids.iter().all(|&id| id <= 255);
    names::assign(&mut nodes, |index| {
        format!("server.{}", if are_small { ids[index] } else { index as u64 + 1 })
    });
    for ((node, host), server) in nodes.iter().zip(addresses).zip(servers.values()) {
        let bracket = if host.starts_with('[') { "]" } else { "" };
        let parts = server.value.trim_start_matches(&host).split([':', ';']);
        for port in parts.filter(|part| part.parse::<u16>().is_ok()) {
            report.record_address(&node.name, &format!("{host}{bracket}:{port}"));
        }
    }
    Ok(Cluster::new(System::ZooKeeper, nodes))
}

/// Returns the voters' hosts, for a system such as Kafka that depends on the ensemble. Flags any setting that a
/// simple majority cannot represent.
pub(in crate::survive::systems) fn voter_hosts(text: &str, report: &mut ImportReport) -> Vec<String> {
    let mut servers = BTreeMap::new();
    for own in keep_last_ensemble(parse_properties(text, report), report) {
        let id = own.key.strip_prefix("server.").and_then(|id| id.parse::<u64>().ok());
        let is_used = match id.zip(parse_server(&own).ok()) {
            Some((id, node)) => *servers.entry(id).or_insert_with(|| node.clone()) == node,
            None => {
                !own.has_ensemble_key() && !["oraclePath", "dynamicConfigFile"].contains(&own.key.as_str())
            }
        };
        if !is_used {
            report.mark_unread_config(own.line);
        }
    }
    servers.into_values().filter(|node| !node.learner).map(|node| node.name).collect()
}

/// Removes the ensemble properties of all pasted files except the last. A file ends at a shell prompt, or where a
/// standard key such as `tickTime` is repeated.
fn keep_last_ensemble<'a>(mut properties: Vec<Property<'a>>, report: &mut ImportReport) -> Vec<Property<'a>> {
    let (mut lists, mut seen) = (MemberListCollector::new(), BTreeSet::new());
    let (mut start, mut chosen, mut file) = (0, 0, 0);
    for property in &properties {
        let is_usual = matches!(property.key.as_str(), "tickTime" | "dataDir" | "version" | "ZOO_SERVERS");
        let previous = std::mem::replace(&mut file, report.file_index(property.line));
        if previous != file || property.line.is_prompt() || is_usual && seen.contains(&property.key) {
            (lists.is_last_list_open, start) = (false, property.line.number);
            seen.clear();
        }
        seen.insert(&property.key);
        if property.key.starts_with("server.") {
            let server = parse_server(property).ok().map(|node| (node.name, node.learner));
            // A server may list itself as `0.0.0.0`, and the other files then show its host.
            let server = server.map(|(host, is_observer)| {
                let others = properties.iter().filter(|other| other.key == property.key);
                let mut all =
                    [host].into_iter().chain(others.filter_map(|own| Some(parse_server(own).ok()?.name)));
                (all.find(|host| !hosts::normalized_host(host).is_empty()), is_observer)
            });
            chosen = start;
            lists.push(property.line, (&property.key, server));
        }
    }
    lists.into_last_list(Clone::clone, report);
    // If there is only one server list, keep earlier groups, because a separate command may have printed them.
    let is_replaced = properties.iter().any(|old| old.key.starts_with("server.") && old.line.number < chosen);
    properties
        .retain(|property| !(is_replaced && property.has_ensemble_key() && property.line.number < chosen));
    properties
}

/// Reads `host:port:port[|host:port:port…][:role][;[host:]port]`.
fn parse_server(property: &Property<'_>) -> Result<Member, InputError> {
    let refuse =
        || property.line.to_error(words!("a server such as `server.1=host:2888:3888` or `…:3888:observer`"));
    let mut node = Member::new("");
    for address in property.value.split(';').next().unwrap_or_default().split('|').map(str::trim) {
        let parts = if address.starts_with('[') { address.split_once("]:") } else { address.split_once(':') };
        let (host, rest) = parts.filter(|(host, _)| !host.is_empty()).ok_or_else(refuse)?;
        let rest = rest.to_ascii_lowercase();
        let mut ports: Vec<&str> = rest.split(':').map(str::trim).collect();
        node.learner |= ports.pop_if(|role| matches!(*role, "observer" | "participant")) == Some("observer");
        if !matches!(ports.len(), 1 | 2) || ports.iter().any(|port| port.parse::<u16>().is_err()) {
            return Err(refuse());
        }
        if node.name.is_empty() {
            node.name = host.into();
        }
    }
    Ok(node)
}

fn assign_weights_and_groups(
    nodes: &mut BTreeMap<u64, Member>,
    groups: &PropertiesByNumber<'_>,
    weights: &PropertiesByNumber<'_>,
) -> Result<(), InputError> {
    let unknown =
        |line: InputLine<'_>| line.to_error(words!("a setting for servers that have a `server.N` line"));
    for (id, Property { line, value, .. }) in weights {
        let weight = line.parse_u64(value)?;
        let node = nodes.get_mut(id).ok_or_else(|| unknown(*line))?;
        if !node.learner {
            node.votes = weight.into();
        }
    }
    for (&group, Property { line, value, .. }) in groups {
        for id in value.split(':') {
            let id = line.parse_u64(id)?;
            let node = nodes.get_mut(&id).ok_or_else(|| unknown(*line))?;
            if node.learner {
                // An observer's weight counts towards its group's total, although the observer never votes.
                if weights.get(&id).is_none_or(|weight| weight.value.parse() != Ok(0)) {
                    return Err(line.to_error(words!("a group whose observers have weight 0")));
                }
            } else if node.group.replace(group).is_some() {
                return Err(line.to_error(words!("a group of servers that are in no other group")));
            }
        }
    }
    Ok(())
}

/// Returns the properties whose keys consist of `prefix` and a number. As in Java, the last duplicate wins.
fn numbered_properties<'a>(
    properties: &'a [Property<'a>],
    prefix: &str,
    report: &mut ImportReport,
) -> Result<PropertiesByNumber<'a>, InputError> {
    let mut found = PropertiesByNumber::new();
    for property in properties {
        if let Some(number) = property.key.strip_prefix(prefix)
            && let Some(earlier) = found.insert(property.line.parse_u64(number)?, property)
            && earlier.value != property.value
        {
            report.record_assumption(&LAST_MEMBER_LIST_IS_CURRENT, "");
            report.notes.push(words!(
                "Line {line}: {key} is set again, which overrides line {earlier}.",
                line = property.line.number,
                key = quote_excerpt(&property.key),
                earlier = earlier.line.number
            ));
        }
    }
    Ok(found)
}

fn parse_properties<'a>(text: &'a str, report: &mut ImportReport) -> Vec<Property<'a>> {
    health::check_fsync(text, "forceSync", "no", report);
    let is_continued = |text: &str| (text.len() - text.trim_end_matches('\\').len()) % 2 == 1;
    let (mut lines, mut properties) = (non_blank_lines(text).peekable(), Vec::new());
    while let Some(line) = lines.next() {
        if is_comment(line.text) || is_client_log(line.text) {
            // A `#` may be a root prompt, so such lines are left for the shared import code to check.
            if !line.text.starts_with('#') {
                report.mark_handled(line);
            }
            continue;
        }
        let (mut joined, mut last) = (line.text.to_owned(), line);
        while is_continued(last.text) {
            joined.pop();
            let Some(next) = lines.next_if(|next| next.number == last.number + 1) else { break };
            joined.push_str(next.text);
            report.mark_handled(next);
            last = next;
        }
        // Do not read servers from a `reconfig` command, because it may have failed or changed only some of them.
        for piece in if joined.contains("reconfig -") {
            vec![joined.as_str()]
        } else {
            split_inline_properties(&joined)
        } {
            let (key, value) = split_key_value(piece);
            let property = Property { line, key: unescaped(key), value: unescaped(value) };
            // ZooKeeper accepts any other key, and none of them changes the quorum.
            let is_ordinary = piece[key.len()..].trim_start().starts_with('=');
            if property.is_unparsed_ensemble_setting() {
                report.mark_unread_config(line);
            } else if property.has_ensemble_key() || is_ordinary {
                report.mark_handled(line);
            }
            properties.push(property);
        }
    }
    properties
}

fn is_comment(line: &str) -> bool {
    line.starts_with(['#', '!'])
}

/// Whether `zkCli.sh` prints this line while it connects.
fn is_client_log(line: &str) -> bool {
    let starts = ["Connecting to ", "Welcome to ZooKeeper", "JLine support", "WATCHER::", "WatchedEvent "];
    starts.iter().any(|start| line.starts_with(start)) || line.contains("[myid:") && !line.contains("server.")
}

fn strip_comment(text: &str) -> &str {
    text.split(" #").next().unwrap_or(text)
}

/// Splits a line before each `server.N=`. Containers take all servers in one variable, such as `ZOO_SERVERS`.
fn split_inline_properties(line: &str) -> Vec<&str> {
    const SEPARATORS: [char; 7] = [' ', '\t', ',', ';', '"', '\'', ']'];
    let is_key = |at: &usize| {
        let rest = ENSEMBLE_KEY_PREFIXES.iter().find_map(|prefix| line[*at..].strip_prefix(prefix));
        let digits = rest.map_or(0, |rest| rest.bytes().take_while(u8::is_ascii_digit).count());
        let is_set = digits > 0 && rest.is_some_and(|rest| rest[digits..].starts_with('='));
        is_set && line[..*at].ends_with(|c| SEPARATORS.contains(&c) || matches!(c, '=' | ':'))
    };
    let starts = strip_comment(line).char_indices().map(|(at, _)| at).filter(is_key);
    let cuts: Vec<usize> = [0].into_iter().chain(starts).chain([line.len()]).collect();
    if cuts.len() == 2 {
        return vec![line];
    }
    let pieces = cuts.windows(2).map(|cut| strip_comment(&line[cut[0]..cut[1]]));
    pieces.map(|piece| piece.trim_end_matches(SEPARATORS).trim_start_matches("- ")).collect()
}

/// Splits a line at `=`, `:` or white space.
fn split_key_value(text: &str) -> (&str, &str) {
    let (key, rest) = text.split_at(text.find(['=', ':', ' ', '\t']).unwrap_or(text.len()));
    let rest = rest.trim_start();
    (key, rest.strip_prefix(['=', ':']).unwrap_or(rest).trim())
}

/// Resolves escapes. Java writes `\:` for every colon when it stores properties.
fn unescaped(text: &str) -> String {
    let (mut out, mut chars) = (String::new(), text.chars());
    while let Some(c) = chars.next() {
        out.extend(match (c == '\\').then(|| chars.next()) {
            None => Some(c),
            Some(Some('u')) => {
                let digits: String = chars.by_ref().take(4).collect();
                Some(u32::from_str_radix(&digits, 16).ok().and_then(char::from_u32).unwrap_or('?'))
            }
            Some(Some('t' | 'n' | 'r' | 'f')) => Some(' '),
            Some(escaped) => escaped,
        });
    }
    out
}

#[cfg(test)]
mod tests;
