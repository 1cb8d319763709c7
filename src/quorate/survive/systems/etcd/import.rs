//! Imports the output of `etcdctl member list` in any of its text formats.
//!
//! A member that was added but never started has an empty name. `etcdctl` itself uses this to detect unstarted members.

use super::{endpoints, facts};
use crate::scenario::{Refusal, words};
use crate::survive::input::lists::{List, Lists, below_empty_line, doubt, gap, repeated};
use crate::survive::input::source::{Line, line_at, lines};
use crate::survive::input::{Report, health, hosts, json, names};
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The column separators of a table.
const BARS: [char; 2] = ['|', '│'];

/// One member in the output of `etcdctl member list`.
#[derive(Default)]
struct Row<'a> {
    id: &'a str,
    name: &'a str,
    peer_url: &'a str,
    /// The member's peer and client URLs.
    urls: Vec<&'a str>,
    /// Whether the member is a learner, or `None` if the output predates etcd 3.4 or uses the v2 format.
    learner: Option<bool>,
    /// Whether the previous line is a comment or other text, rather than another member.
    is_below_text: bool,
}

/// A member with its peer and client URLs, in that order.
pub(in crate::survive::systems) type Located = (Member, Vec<String>);

/// Returns whether the text contains a row of a member list.
pub(super) fn is_list(text: &str) -> bool {
    let is_member = |line: &str| line.contains("://") && v3(line).or_else(|| v2(line)).is_some();
    lines(text).any(|line| is_member(line.text)) || has_fields(text)
}

/// Parses the member list as a cluster.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    if !is_json(text, &[]) && !has_fields(text) {
        check_fragments(text)?;
    }
    let members = members_with_urls(text, report)?;
    let voters = members.iter().filter(|(node, _)| !node.learner);
    hosts::check_voters(voters.filter_map(|(_, urls)| Some(urls.first()?.as_str())), report);
    for (node, urls) in &members {
        urls.iter().for_each(|url| report.address(&node.name, url));
    }
    health::check_fsync(text, "unsafe-no-fsync", "", report);
    Ok(Cluster::new(System::Etcd, members.into_iter().map(|(node, _)| node).collect()))
}

/// Reads the last member list, which may be among another system's files. The result is empty if there is no list.
pub(in crate::survive::systems) fn members_with_urls(
    text: &str,
    report: &mut Report,
) -> Result<Vec<Located>, Refusal> {
    let objects = json_lists(text, report)?;
    let rows =
        rows(text, &objects, report)?.last(|row| (row.name, row.peer_url, row.learner == Some(true)), report);
    let Some((first, _)) = rows.first() else { return Ok(Vec::new()) };
    let shows_learners = rows.iter().any(|(_, row)| row.learner.is_some());
    for (line, row) in &rows {
        // A line that a terminal has wrapped or cut would turn a learner into a voter.
        if !row.peer_url.contains("://") || row.learner.is_some() != shows_learners {
            return Err(incomplete(*line));
        }
    }
    if !objects.contains_key(&first.number) {
        // `-w fields` has an empty line after every member.
        check_one_cluster(&rows, below_empty_line(text, &rows).filter(|_| !has_fields(text)), report)?;
    }
    if !shows_learners {
        report.assume(&facts::NO_LEARNERS, "");
    }
    let member = |(_, row): &(_, Row<'_>)| Member {
        started: !row.name.is_empty(),
        learner: row.learner == Some(true),
        ..Member::new(if names::public(row.name).is_some() { row.name } else { row.peer_url })
    };
    let mut nodes: Vec<Member> = rows.iter().map(member).collect();
    report.name_nodes(&mut nodes, "etcd");
    report.original_names(&nodes, rows.iter().map(|(_, row)| row.name));
    for Member { name, .. } in nodes.iter().filter(|node| !node.started && !node.learner) {
        report.notes.push(words!("{name} was added and has not started, but counts as a voter.", name));
    }
    let urls = rows.iter().map(|(_, row)| row.urls.iter().map(|url| (*url).to_owned()).collect());
    let mut members: Vec<Located> = nodes.into_iter().zip(urls).collect();
    endpoints::read(text, &mut members, report)?;
    Ok(members)
}

/// Rejects duplicate IDs, and warns once about each sign that the list mixes two clusters. etcd sorts members by ID
/// (`RaftCluster.Members`) and peer URLs are unique. However, deviations are not errors, because users sort, group
/// and redact their lists.
fn check_one_cluster(
    rows: &List<'_, Row<'_>>,
    below_empty: Option<Line<'_>>,
    report: &mut Report,
) -> Result<(), Refusal> {
    let (mut ids, mut urls) = (BTreeSet::new(), BTreeSet::new());
    if let Some((line, _)) = rows.iter().find(|(_, row)| !ids.insert(row.id)) {
        return Err(repeated(*line));
    }
    let below_text = rows.iter().skip(1).find(|(_, row)| row.is_below_text).map(|(line, _)| *line);
    let order = |at: usize| (rows[at].1.id.len(), rows[at].1.id);
    let descending = (1..rows.len()).find(|&at| order(at) < order(at - 1)).map(|at| rows[at].0);
    let same_url = rows.iter().find(|(_, row)| !urls.insert(row.peer_url)).map(|(line, _)| *line);
    let mut doubts = BTreeMap::new();
    for (line, reason) in [
        (below_empty, gap()),
        (below_text, gap()),
        (descending, words!("this member is not in the ID order that etcd uses")),
        (same_url, words!("this member has the same peer URL as an earlier member")),
    ] {
        doubts.extend(line.map(|line| (line.number, reason)));
    }
    for (line, reason) in doubts {
        doubt(line, reason, report);
    }
    Ok(())
}

/// Parses the JSON member lists, keyed by the line number on which each list starts.
fn json_lists(text: &str, report: &mut Report) -> Result<BTreeMap<usize, Value>, Refusal> {
    let (mut lists, has_urls) = (BTreeMap::new(), text.contains("\"peerURLs\""));
    for start in json::starts(text).filter(|start| has_urls && has_members(&text[*start..])) {
        let (list, end) = json::parse_as(text, start)?;
        // Patroni's API lists `members` too.
        if text[start..end].contains("\"peerURLs\"") {
            report.account_span(text, start..end);
            lists.insert(line_at(text, start), list);
        }
    }
    Ok(lists)
}

fn has_members(object: &str) -> bool {
    json::has_any(&json::keys(object), &["members"])
}

/// Parses a member from `-w json` output, which omits an empty name and a false `isLearner`.
fn json_row(member: &Value) -> Option<Row<'_>> {
    let optional = |key| Some(&member[key]).filter(|value: &&Value| !value.is_null());
    let urls = json::items(&member["peerURLs"]).iter().chain(json::items(&member["clientURLs"]));
    Some(Row {
        name: optional("name").map_or(Some(""), Value::as_str)?,
        peer_url: member["peerURLs"][0].as_str()?,
        urls: urls.filter_map(Value::as_str).collect(),
        learner: Some(optional("isLearner").map_or(Some(false), Value::as_bool)?),
        ..Row::default()
    })
}

fn incomplete(line: Line<'_>) -> Refusal {
    line.refuse(words!("a complete row of `etcdctl member list`"))
}

/// Parses the member lists in any format, skipping prompts, headers and table borders.
fn rows<'a>(
    text: &'a str,
    objects: &'a BTreeMap<usize, Value>,
    report: &mut Report,
) -> Result<Lists<'a, Row<'a>>, Refusal> {
    let (mut lists, has_fields) = (Lists::new(), has_fields(text));
    let (mut is_below_row, mut is_endpoint) = (false, false);
    for line in lines(text) {
        let is_below_text = !std::mem::take(&mut is_below_row);
        lists.close_at_new_file(line, report);
        if let Some(list) = objects.get(&line.number) {
            lists.is_open = false;
            for member in json::items(&list["members"]) {
                lists.push(line, json_row(member).ok_or_else(|| incomplete(line))?);
            }
            lists.is_open = false;
        } else if let Some(row) = v3(line.text).or_else(|| v2(line.text)) {
            // A password may contain any separator, so it is removed first.
            let urls = line.text.split("://").skip(1);
            let urls = urls.filter_map(|rest| rest.rsplit('@').next()?.split([',', ' ', '\t', '|']).next());
            lists.push(line, Row { is_below_text, urls: urls.collect(), ..row });
            report.account(line);
            is_below_row = true;
        } else if let Some((key, value)) = field(line.text).filter(|_| has_fields) {
            match (key, lists.latest()) {
                ("ID", _) => lists.push(line, Row { id: value, ..Row::default() }),
                ("ClusterID", _) => (lists.is_open, is_endpoint) = (false, false),
                // `endpoint status` has an `"IsLearner"` too.
                ("DBSize", _) => is_endpoint = true,
                ("Name", Some(row)) if row.urls.is_empty() => row.name = value,
                ("PeerURL" | "ClientURL", Some(row)) => {
                    row.urls.push(value);
                    row.peer_url = row.urls[0];
                }
                ("IsLearner", Some(row)) => row.learner = Some(value.parse().map_err(|_| incomplete(line))?),
                ("Name" | "PeerURL" | "IsLearner", _) if !is_endpoint => return Err(incomplete(line)),
                _ => {}
            }
        } else if begins_list(line) {
            lists.is_open = false;
            if is_header(line.text) || line.text.contains("member list") && !line.text.contains(['&', ';']) {
                report.account(line);
            }
        }
    }
    Ok(lists)
}

/// Rejects a line that is only a part of a row, because its member would be missing.
fn check_fragments(text: &str) -> Result<(), Refusal> {
    let mut is_below_row = false;
    for line in lines(text) {
        let (is_row, has_url) =
            (v3(line.text).or_else(|| v2(line.text)).is_some(), line.text.contains("://"));
        // A member's row may follow a shell prompt or a quote marker on the same line.
        let rest = line.text.trim_start_matches(|c| !BARS.contains(&c) && c != ',');
        let is_hidden = has_url && (cells(rest).iter().any(is_status) || line.text.contains("peerURLs="));
        let first = line.text.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
        let is_piece = first.is_some_and(|word| word.len() >= 12 && is_id(word))
            || is_below_row && has_url
            || line.text.contains("started,");
        let is_other = line.is_prompt()
            || line.text.contains("etcdctl")
            || line.text.starts_with(['#', '{', '[', '"'])
            || endpoints::row(line).is_some();
        if !is_row && (is_hidden || is_piece && !is_other) {
            return Err(incomplete(line));
        }
        is_below_row = is_row;
    }
    Ok(())
}

/// Returns whether the line is a command, a table header or a header in Ansible's output. A root prompt may be a
/// bare `#`, which looks like a comment.
fn begins_list(line: Line<'_>) -> bool {
    line.is_prompt() || line.text.contains("member list") || is_header(line.text)
}

fn is_header(line: &str) -> bool {
    line.contains("| rc=0 >>") || matches!(cells(line).as_slice(), ["ID", "STATUS", ..] | ["ENDPOINT", ..])
}

fn is_status(cell: &&str) -> bool {
    matches!(*cell, "started" | "unstarted")
}

/// Splits a line into cells at commas, or at vertical bars if it is a table row.
pub(super) fn cells(line: &str) -> Vec<&str> {
    match line.strip_prefix(BARS) {
        Some(inner) => inner.strip_suffix(BARS).unwrap_or(inner).split(BARS).map(str::trim).collect(),
        None => line.split(',').map(str::trim).collect(),
    }
}

fn is_id(word: &str) -> bool {
    u64::from_str_radix(word, 16).is_ok()
}

/// Parses `id, status, name, peer URLs, client URLs[, is learner]`, or the equivalent table row.
fn v3(line: &str) -> Option<Row<'_>> {
    let cells = cells(line);
    let [id, "started" | "unstarted", name, rest @ ..] = cells.as_slice() else { return None };
    let (peer_url, learner) = match rest {
        // Two members on one line.
        _ if rest.iter().any(is_status) => ("", None),
        [url, _, .., last] if matches!(*last, "true" | "false") => (*url, Some(*last == "true")),
        [url, .., last] if last.contains("://") || last.is_empty() && name.is_empty() => (*url, None),
        _ => ("", None),
    };
    is_id(id).then_some(Row { id, name, peer_url, learner, ..Row::default() })
}

/// Reads `id: name=… peerURLs=… clientURLs=…` or `id[unstarted]: peerURLs=…`.
fn v2(line: &str) -> Option<Row<'_>> {
    let (id, rest) = line.split_once(':')?;
    let id = id.trim_end_matches("[unstarted]");
    let (name, urls) = rest.split_once("peerURLs=").filter(|_| is_id(id))?;
    let name = name.trim().trim_start_matches("name=");
    Some(Row { id, name, peer_url: urls.split([',', ' ', '\t']).next()?, ..Row::default() })
}

/// Reads `"Key" : value`.
pub(super) fn field(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.strip_prefix('"')?.split_once(':')?;
    Some((key.trim_end().strip_suffix('"')?, value.trim().trim_matches('"')))
}

fn has_fields(text: &str) -> bool {
    ["ID", "PeerURL"]
        .iter()
        .all(|wanted| lines(text).any(|line| field(line.text).is_some_and(|(key, _)| key == *wanted)))
}

pub(super) fn is_json(head: &str, _: &[String]) -> bool {
    head.contains("\"peerURLs\"") && json::starts(head).any(|start| has_members(&head[start..]))
}

#[cfg(test)]
mod tests;
