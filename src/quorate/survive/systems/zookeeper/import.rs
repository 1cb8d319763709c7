//! Imports ZooKeeper's `zoo.cfg`, its dynamic configuration file and the output of `config`, which all use the Java
//! properties format.
//!
//! Groups and weights are interpreted as in ZooKeeper's `QuorumHierarchical.parse`.

use super::facts;
use crate::scenario::{Refusal, words};
use crate::survive::input::lists::Lists;
use crate::survive::input::source::{Line, lines, quoted};
use crate::survive::input::{Report, health, hosts, names};
use crate::survive::model::facts::{LAST_LIST, UNUSED};
use crate::survive::model::{Cluster, Member, System};
use std::collections::{BTreeMap, BTreeSet};

/// A property, with its escapes resolved and its continuation lines joined.
struct Property<'a> {
    line: Line<'a>,
    key: String,
    value: String,
}

/// The prefixes of the keys that describe the ensemble. Each is followed by a number.
const NUMBERED: [&str; 3] = ["server.", "group.", "weight."];

impl Property<'_> {
    fn is_numbered(&self) -> bool {
        NUMBERED.iter().any(|prefix| self.key.starts_with(prefix))
    }

    /// Returns whether this property appears to describe the ensemble, but the parser ignores all or part of it.
    fn is_stray(&self) -> bool {
        if self.is_numbered() {
            let (_, client) = self.value.split_once(';').unwrap_or_default();
            return uncommented(client).split_whitespace().count() > 1;
        }
        let key = self.key.to_ascii_lowercase();
        let is_misspelt = NUMBERED.iter().any(|prefix| key.starts_with(prefix.trim_end_matches('.')))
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
type Numbered<'a> = BTreeMap<u64, &'a Property<'a>>;

/// Whether a text has a setting that only ZooKeeper has.
pub(in crate::survive::systems) fn is_config(text: &str) -> bool {
    lines(text).any(|line| {
        let key = split(line.text).0;
        key.strip_prefix("server.").is_some_and(|id| id.parse::<u64>().is_ok())
            || !is_comment(line.text)
                && !line.text.starts_with(['{', '['])
                && pieces(line.text).iter().skip(1).any(|piece| piece.starts_with("server."))
            || matches!(key, "tickTime" | "clientPort" | "dynamicConfigFile")
    })
}

/// Parses the ensemble as a cluster.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let properties = last_file(properties(text, report), report);
    let servers = numbered(&properties, "server.", report)?;
    let mut nodes = BTreeMap::new();
    for (&id, property) in &servers {
        nodes.insert(id, server(property)?);
    }
    for Property { line, key, value } in &properties {
        match key.as_str() {
            "oraclePath" if !value.is_empty() => return Err(line.refuse_setting()),
            "dynamicConfigFile" if nodes.is_empty() => {
                return Err(
                    line.refuse(words!("accompanied by the dynamic configuration file that it names"))
                );
            }
            "dynamicConfigFile" => {
                // ZooKeeper writes each server's role when it generates the dynamic file.
                let is_dynamic = |server: &&Property<'_>| {
                    report.separates(*line, server.line)
                        || [":participant", ":observer"].iter().any(|role| server.value.contains(role))
                };
                if !servers.values().all(is_dynamic) {
                    report.assume(&facts::DYNAMIC_CONFIG, "");
                }
            }
            "peerType" if value == "observer" && !nodes.values().any(|node| node.learner) => {
                report.not_modelled(*line, &UNUSED, key);
            }
            "readonlymode.enabled" if value == "true" => report.assume(&facts::READ_ONLY_MODE, ""),
            _ => {}
        }
    }
    if nodes.is_empty() {
        report.assume(&facts::STANDALONE, "");
        nodes.insert(1, Member::new(""));
    }
    let (groups, weights) =
        (numbered(&properties, "group.", report)?, numbered(&properties, "weight.", report)?);
    weigh(&mut nodes, &groups, &weights)?;
    let ungrouped = servers.iter().find(|(id, _)| !nodes[id].learner && nodes[id].group.is_none());
    if let Some((_, server)) = ungrouped.filter(|_| !groups.is_empty() || !weights.is_empty()) {
        let expected =
            words!("a server that belongs to a `group.N`, because the file uses groups or weights");
        return Err(server.line.refuse(expected));
    }
    let (ids, mut nodes): (Vec<u64>, Vec<Member>) = nodes.into_iter().unzip();
    let voters = || nodes.iter().filter(|node| !node.learner).map(|node| node.name.trim_start_matches('['));
    hosts::check_voters(voters(), report);
    super::status::check(text, voters().count(), nodes.len(), report)?;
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
            report.address(&node.name, &format!("{host}{bracket}:{port}"));
        }
    }
    Ok(Cluster::new(System::ZooKeeper, nodes))
}

/// Returns the voters' hosts, for a system such as Kafka that depends on the ensemble. Flags any setting that a
/// simple majority cannot represent.
pub(in crate::survive::systems) fn voter_hosts(text: &str, report: &mut Report) -> Vec<String> {
    let mut servers = BTreeMap::new();
    for own in last_file(properties(text, report), report) {
        let id = own.key.strip_prefix("server.").and_then(|id| id.parse::<u64>().ok());
        let is_used = match id.zip(server(&own).ok()) {
            Some((id, node)) => *servers.entry(id).or_insert_with(|| node.clone()) == node,
            None => !own.is_numbered() && !["oraclePath", "dynamicConfigFile"].contains(&own.key.as_str()),
        };
        if !is_used {
            report.flag(own.line);
        }
    }
    servers.into_values().filter(|node| !node.learner).map(|node| node.name).collect()
}

/// Removes the ensemble properties of all pasted files except the last. A file ends at a shell prompt, or where a
/// standard key such as `tickTime` is repeated.
fn last_file<'a>(mut properties: Vec<Property<'a>>, report: &mut Report) -> Vec<Property<'a>> {
    let (mut lists, mut seen) = (Lists::new(), BTreeSet::new());
    let (mut start, mut chosen, mut file) = (0, 0, 0);
    for property in &properties {
        let is_usual = matches!(property.key.as_str(), "tickTime" | "dataDir" | "version" | "ZOO_SERVERS");
        let previous = std::mem::replace(&mut file, report.file_of(property.line));
        if previous != file || property.line.is_prompt() || is_usual && seen.contains(&property.key) {
            (lists.is_open, start) = (false, property.line.number);
            seen.clear();
        }
        seen.insert(&property.key);
        if property.key.starts_with("server.") {
            let server = server(property).ok().map(|node| (node.name, node.learner));
            chosen = start;
            lists.push(property.line, (&property.key, server));
        }
    }
    lists.last(Clone::clone, report);
    // If there is only one server list, keep earlier groups, because a separate command may have printed them.
    let is_replaced = properties.iter().any(|old| old.key.starts_with("server.") && old.line.number < chosen);
    properties.retain(|property| !(is_replaced && property.is_numbered() && property.line.number < chosen));
    properties
}

/// Reads `host:port:port[|host:port:port…][:role][;[host:]port]`.
fn server(property: &Property<'_>) -> Result<Member, Refusal> {
    let refuse =
        || property.line.refuse(words!("a server such as `server.1=host:2888:3888` or `…:3888:observer`"));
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

fn weigh(
    nodes: &mut BTreeMap<u64, Member>,
    groups: &Numbered<'_>,
    weights: &Numbered<'_>,
) -> Result<(), Refusal> {
    let unknown = |line: Line<'_>| line.refuse(words!("a setting for servers that have a `server.N` line"));
    for (id, Property { line, value, .. }) in weights {
        let weight = line.whole_number(value)?;
        let node = nodes.get_mut(id).ok_or_else(|| unknown(*line))?;
        if !node.learner {
            node.votes = weight.into();
        }
    }
    for (&group, Property { line, value, .. }) in groups {
        for id in value.split(':') {
            let id = line.whole_number(id)?;
            let node = nodes.get_mut(&id).ok_or_else(|| unknown(*line))?;
            if node.learner {
                // An observer's weight counts towards its group's total, although the observer never votes.
                if weights.get(&id).is_none_or(|weight| weight.value.parse() != Ok(0)) {
                    return Err(line.refuse(words!("a group whose observers have weight 0")));
                }
            } else if node.group.replace(group).is_some() {
                return Err(line.refuse(words!("a group of servers that are in no other group")));
            }
        }
    }
    Ok(())
}

/// Returns the properties whose keys consist of `prefix` and a number. As in Java, the last duplicate wins.
fn numbered<'a>(
    properties: &'a [Property<'a>],
    prefix: &str,
    report: &mut Report,
) -> Result<Numbered<'a>, Refusal> {
    let mut found = Numbered::new();
    for property in properties {
        if let Some(number) = property.key.strip_prefix(prefix)
            && let Some(earlier) = found.insert(property.line.whole_number(number)?, property)
            && earlier.value != property.value
        {
            report.assume(&LAST_LIST, "");
            report.notes.push(words!(
                "Line {line}: {key} is set again, which overrides line {earlier}.",
                line = property.line.number,
                key = quoted(&property.key),
                earlier = earlier.line.number
            ));
        }
    }
    Ok(found)
}

fn properties<'a>(text: &'a str, report: &mut Report) -> Vec<Property<'a>> {
    health::check_fsync(text, "forceSync", "no", report);
    let is_continued = |text: &str| (text.len() - text.trim_end_matches('\\').len()) % 2 == 1;
    let (mut lines, mut properties) = (lines(text).peekable(), Vec::new());
    while let Some(line) = lines.next() {
        if is_comment(line.text) || is_client_log(line.text) {
            // A `#` may be a root prompt, so such lines are left for the shared import code to check.
            if !line.text.starts_with('#') {
                report.account(line);
            }
            continue;
        }
        let (mut joined, mut last) = (line.text.to_owned(), line);
        while is_continued(last.text) {
            joined.pop();
            let Some(next) = lines.next_if(|next| next.number == last.number + 1) else { break };
            joined.push_str(next.text);
            report.account(next);
            last = next;
        }
        // Do not read servers from a `reconfig` command, because it may have failed or changed only some of them.
        for piece in if joined.contains("reconfig -") { vec![joined.as_str()] } else { pieces(&joined) } {
            let (key, value) = split(piece);
            let property = Property { line, key: unescaped(key), value: unescaped(value) };
            // ZooKeeper accepts any other key, and none of them changes the quorum.
            let is_ordinary = piece[key.len()..].trim_start().starts_with('=');
            if property.is_stray() {
                report.flag(line);
            } else if property.is_numbered() || is_ordinary {
                report.account(line);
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

fn uncommented(text: &str) -> &str {
    text.split(" #").next().unwrap_or(text)
}

/// Splits a line before each `server.N=`. Containers take all servers in one variable, such as `ZOO_SERVERS`.
fn pieces(line: &str) -> Vec<&str> {
    const BETWEEN: [char; 7] = [' ', '\t', ',', ';', '"', '\'', ']'];
    let is_key = |at: &usize| {
        let rest = NUMBERED.iter().find_map(|prefix| line[*at..].strip_prefix(prefix));
        let digits = rest.map_or(0, |rest| rest.bytes().take_while(u8::is_ascii_digit).count());
        let is_set = digits > 0 && rest.is_some_and(|rest| rest[digits..].starts_with('='));
        is_set && line[..*at].ends_with(|c| BETWEEN.contains(&c) || matches!(c, '=' | ':'))
    };
    let starts = uncommented(line).char_indices().map(|(at, _)| at).filter(is_key);
    let cuts: Vec<usize> = [0].into_iter().chain(starts).chain([line.len()]).collect();
    if cuts.len() == 2 {
        return vec![line];
    }
    let pieces = cuts.windows(2).map(|cut| uncommented(&line[cut[0]..cut[1]]));
    pieces.map(|piece| piece.trim_end_matches(BETWEEN).trim_start_matches("- ")).collect()
}

/// Splits a line at `=`, `:` or white space.
fn split(text: &str) -> (&str, &str) {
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
