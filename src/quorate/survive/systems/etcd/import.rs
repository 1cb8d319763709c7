//! Imports the output of `etcdctl member list` in any of its text formats.
//!
//! A member that was added but never started has an empty name. `etcdctl` itself uses this to detect unstarted members.

use super::{endpoints, facts};
use crate::scenario::{InputError, words};
use crate::survive::input::lists::{
    MemberList, MemberListCollector, duplicate_member_error, first_row_after_gap, gap_reason,
    report_possible_other_cluster,
};
use crate::survive::input::source::{InputLine, line_number_at, non_blank_lines};
use crate::survive::input::{ImportReport, health, hosts, json, names};
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The column separators of a table.
const COLUMN_SEPARATORS: [char; 2] = ['|', '│'];

/// One member in the output of `etcdctl member list`.
#[derive(Default)]
struct MemberListRow<'a> {
    id: &'a str,
    name: &'a str,
    peer_url: &'a str,
    /// The member's peer and client URLs.
    urls: Vec<&'a str>,
    /// Whether the member is a learner, or `None` if the output predates etcd 3.4 or uses the v2 format.
    learner: Option<bool>,
    /// Whether the previous line is a comment or other text, rather than another member.
    follows_non_member_line: bool,
}

/// A member with its peer and client URLs, in that order.
pub(in crate::survive::systems) type MemberWithUrls = (Member, Vec<String>);

/// Returns whether the text contains a row of a member list.
pub(super) fn is_member_list(text: &str) -> bool {
    let is_member = |line: &str| line.contains("://") && parse_member_row(line).is_some();
    non_blank_lines(text).any(|line| is_member(line.text)) || is_fields_format(text)
}

/// Parses the member list as a cluster.
pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    if !is_json(text, &[]) && !is_fields_format(text) {
        reject_partial_rows(text)?;
    }
    let members = parse_members_with_urls(text, report)?;
    let voters = members.iter().filter(|(node, _)| !node.learner);
    hosts::check_shared_voter_hosts(voters.filter_map(|(_, urls)| Some(urls.first()?.as_str())), report);
    for (node, urls) in &members {
        urls.iter().for_each(|url| report.record_address(&node.name, url));
    }
    health::check_fsync(text, "unsafe-no-fsync", "", report);
    Ok(Cluster::new(System::Etcd, members.into_iter().map(|(node, _)| node).collect()))
}

/// Reads the last member list, which may be among another system's files. The result is empty if there is no list.
pub(in crate::survive::systems) fn parse_members_with_urls(
    text: &str,
    report: &mut ImportReport,
) -> Result<Vec<MemberWithUrls>, InputError> {
    let objects = parse_json_lists(text, report)?;
    let rows = parse_member_lists(text, &objects, report)?
        .into_last_list(|row| (row.name, row.peer_url, row.learner == Some(true)), report);
    let Some((first, _)) = rows.first() else { return Ok(Vec::new()) };
    let shows_learners = rows.iter().any(|(_, row)| row.learner.is_some());
    for (line, row) in &rows {
        // A line that a terminal has wrapped or cut would turn a learner into a voter.
        if !row.peer_url.contains("://") || row.learner.is_some() != shows_learners {
            return Err(incomplete_row_error(*line));
        }
    }
    if !objects.contains_key(&first.number) {
        // `-w fields` has an empty line after every member.
        check_one_cluster(
            &rows,
            first_row_after_gap(text, &rows).filter(|_| !is_fields_format(text)),
            report,
        )?;
    }
    if !shows_learners {
        report.record_assumption(&facts::NO_LEARNERS, "");
    }
    let member = |(_, row): &(_, MemberListRow<'_>)| Member {
        started: !row.name.is_empty(),
        learner: row.learner == Some(true),
        ..Member::new(if names::redact_name(row.name).is_some() { row.name } else { row.peer_url })
    };
    let mut nodes: Vec<Member> = rows.iter().map(member).collect();
    report.name_nodes(&mut nodes, "etcd");
    report.record_private_names(&nodes, rows.iter().map(|(_, row)| row.name));
    for Member { name, .. } in nodes.iter().filter(|node| !node.started && !node.learner) {
        report.notes.push(words!("{name} was added and has not started, but counts as a voter.", name));
    }
    let urls = rows.iter().map(|(_, row)| row.urls.iter().map(|url| (*url).to_owned()).collect());
    let mut members: Vec<MemberWithUrls> = nodes.into_iter().zip(urls).collect();
    endpoints::mark_unhealthy_members(text, &mut members, report)?;
    Ok(members)
}

/// Rejects duplicate IDs, and warns once about each sign that the list mixes two clusters. etcd sorts members by ID
/// (`RaftCluster.Members`) and peer URLs are unique. However, deviations are not errors, because users sort, group
/// and redact their lists.
fn check_one_cluster(
    rows: &MemberList<'_, MemberListRow<'_>>,
    below_empty: Option<InputLine<'_>>,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let (mut ids, mut urls) = (BTreeSet::new(), BTreeSet::new());
    if let Some((line, _)) = rows.iter().find(|(_, row)| !ids.insert(row.id)) {
        return Err(duplicate_member_error(*line));
    }
    let below_text = rows.iter().skip(1).find(|(_, row)| row.follows_non_member_line).map(|(line, _)| *line);
    let order = |at: usize| (rows[at].1.id.len(), rows[at].1.id);
    let descending = (1..rows.len()).find(|&at| order(at) < order(at - 1)).map(|at| rows[at].0);
    let same_url = rows.iter().find(|(_, row)| !urls.insert(row.peer_url)).map(|(line, _)| *line);
    let mut doubts = BTreeMap::new();
    for (line, reason) in [
        (below_empty, gap_reason()),
        (below_text, gap_reason()),
        (descending, words!("this member is not in the ID order that etcd uses")),
        (same_url, words!("this member has the same peer URL as an earlier member")),
    ] {
        doubts.extend(line.map(|line| (line.number, reason)));
    }
    for (line, reason) in doubts {
        report_possible_other_cluster(line, reason, report);
    }
    Ok(())
}

/// Parses the JSON member lists, keyed by the line number on which each list starts.
fn parse_json_lists(text: &str, report: &mut ImportReport) -> Result<BTreeMap<usize, Value>, InputError> {
    let (mut lists, has_urls) = (BTreeMap::new(), text.contains("\"peerURLs\""));
    for start in json::value_offsets(text).filter(|start| has_urls && has_members(&text[*start..])) {
        let (list, end) = json::parse_as(text, start)?;
        // Patroni's API lists `members` too.
        if text[start..end].contains("\"peerURLs\"") {
            report.mark_span_handled(text, start..end);
            lists.insert(line_number_at(text, start), list);
        }
    }
    Ok(lists)
}

fn has_members(object: &str) -> bool {
    json::has_any_key(&json::top_level_keys(object), &["members"])
}

/// Parses a member from `-w json` output, which omits an empty name and a false `isLearner`.
fn parse_json_member(member: &Value) -> Option<MemberListRow<'_>> {
    let optional = |key| Some(&member[key]).filter(|value: &&Value| !value.is_null());
    let urls = json::array_items(&member["peerURLs"]).iter().chain(json::array_items(&member["clientURLs"]));
    Some(MemberListRow {
        name: optional("name").map_or(Some(""), Value::as_str)?,
        peer_url: member["peerURLs"][0].as_str()?,
        urls: urls.filter_map(Value::as_str).collect(),
        learner: Some(optional("isLearner").map_or(Some(false), Value::as_bool)?),
        ..MemberListRow::default()
    })
}

fn incomplete_row_error(line: InputLine<'_>) -> InputError {
    line.to_error(words!("a complete row of `etcdctl member list`"))
}

/// Parses the member lists in any format, skipping prompts, headers and table borders.
fn parse_member_lists<'a>(
    text: &'a str,
    objects: &'a BTreeMap<usize, Value>,
    report: &mut ImportReport,
) -> Result<MemberListCollector<'a, MemberListRow<'a>>, InputError> {
    let (mut lists, has_fields) = (MemberListCollector::new(), is_fields_format(text));
    let (mut is_below_row, mut is_endpoint) = (false, false);
    for line in non_blank_lines(text) {
        let follows_non_member_line = !std::mem::take(&mut is_below_row);
        lists.close_at_new_file(line, report);
        if let Some(list) = objects.get(&line.number) {
            lists.is_last_list_open = false;
            for member in json::array_items(&list["members"]) {
                lists.push(line, parse_json_member(member).ok_or_else(|| incomplete_row_error(line))?);
            }
            lists.is_last_list_open = false;
        } else if let Some(row) = parse_member_row(line.text) {
            // A password may contain any separator, so it is removed first.
            let urls = line.text.split("://").skip(1);
            let urls = urls.filter_map(|rest| rest.rsplit('@').next()?.split([',', ' ', '\t', '|']).next());
            lists.push(line, MemberListRow { follows_non_member_line, urls: urls.collect(), ..row });
            report.mark_handled(line);
            is_below_row = true;
        } else if let Some((key, value)) = parse_field(line.text).filter(|_| has_fields) {
            match (key, lists.last_row_mut()) {
                ("ID", _) => lists.push(line, MemberListRow { id: value, ..MemberListRow::default() }),
                ("ClusterID", _) => (lists.is_last_list_open, is_endpoint) = (false, false),
                // `endpoint status` has an `"IsLearner"` too.
                ("DBSize", _) => is_endpoint = true,
                ("Name", Some(row)) if row.urls.is_empty() => row.name = value,
                ("PeerURL" | "ClientURL", Some(row)) => {
                    row.urls.push(value);
                    row.peer_url = row.urls[0];
                }
                ("IsLearner", Some(row)) => {
                    row.learner = Some(value.parse().map_err(|_| incomplete_row_error(line))?)
                }
                ("Name" | "PeerURL" | "IsLearner", _) if !is_endpoint => {
                    return Err(incomplete_row_error(line));
                }
                _ => {}
            }
        } else if begins_list(line) {
            lists.is_last_list_open = false;
            if is_header(line.text) || line.text.contains("member list") && !line.text.contains(['&', ';']) {
                report.mark_handled(line);
            }
        }
    }
    Ok(lists)
}

/// Rejects a line that is only a part of a row, because its member would be missing.
fn reject_partial_rows(text: &str) -> Result<(), InputError> {
    let mut is_below_row = false;
    for line in non_blank_lines(text) {
        let (is_row, has_url) = (parse_member_row(line.text).is_some(), line.text.contains("://"));
        // A member's row may follow a shell prompt or a quote marker on the same line.
        let rest = line.text.trim_start_matches(|c| !COLUMN_SEPARATORS.contains(&c) && c != ',');
        let is_hidden =
            has_url && (split_cells(rest).iter().any(is_status) || line.text.contains("peerURLs="));
        let first = line.text.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
        let is_piece = first.is_some_and(|word| word.len() >= 12 && is_id(word))
            || is_below_row && has_url
            || line.text.contains("started,");
        let is_other = line.is_prompt()
            || line.text.contains("etcdctl")
            || line.text.starts_with(['#', '{', '[', '"'])
            || endpoints::parse_row(line).is_some();
        if !is_row && (is_hidden || is_piece && !is_other) {
            return Err(incomplete_row_error(line));
        }
        is_below_row = is_row;
    }
    Ok(())
}

/// Returns whether the line is a command, a table header or a header in Ansible's output. A root prompt may be a
/// bare `#`, which looks like a comment.
fn begins_list(line: InputLine<'_>) -> bool {
    line.is_prompt() || line.text.contains("member list") || is_header(line.text)
}

fn is_header(line: &str) -> bool {
    line.contains("| rc=0 >>")
        || matches!(split_cells(line).as_slice(), ["ID", "STATUS", ..] | ["ENDPOINT", ..])
}

fn is_status(cell: &&str) -> bool {
    matches!(*cell, "started" | "unstarted")
}

/// Splits a line into cells at commas, or at vertical bars if it is a table row.
pub(super) fn split_cells(line: &str) -> Vec<&str> {
    match line.strip_prefix(COLUMN_SEPARATORS) {
        Some(inner) => inner
            .strip_suffix(COLUMN_SEPARATORS)
            .unwrap_or(inner)
            .split(COLUMN_SEPARATORS)
            .map(str::trim)
            .collect(),
        None => line.split(',').map(str::trim).collect(),
    }
}

fn is_id(word: &str) -> bool {
    u64::from_str_radix(word, 16).is_ok()
}

fn parse_member_row(line: &str) -> Option<MemberListRow<'_>> {
    parse_v3_row(line).or_else(|| parse_v2_row(line))
}

/// Parses `id, status, name, peer URLs, client URLs[, is learner]`, or the equivalent table row.
fn parse_v3_row(line: &str) -> Option<MemberListRow<'_>> {
    let cells = split_cells(line);
    let [id, "started" | "unstarted", name, rest @ ..] = cells.as_slice() else { return None };
    let (peer_url, learner) = match rest {
        // Two members on one line.
        _ if rest.iter().any(is_status) => ("", None),
        [url, _, .., last] if matches!(*last, "true" | "false") => (*url, Some(*last == "true")),
        [url, .., last] if last.contains("://") || last.is_empty() && name.is_empty() => (*url, None),
        _ => ("", None),
    };
    is_id(id).then_some(MemberListRow { id, name, peer_url, learner, ..MemberListRow::default() })
}

/// Reads `id: name=… peerURLs=… clientURLs=…` or `id[unstarted]: peerURLs=…`.
fn parse_v2_row(line: &str) -> Option<MemberListRow<'_>> {
    let (id, rest) = line.split_once(':')?;
    let id = id.trim_end_matches("[unstarted]");
    let (name, urls) = rest.split_once("peerURLs=").filter(|_| is_id(id))?;
    let name = name.trim().trim_start_matches("name=");
    Some(MemberListRow {
        id,
        name,
        peer_url: urls.split([',', ' ', '\t']).next()?,
        ..MemberListRow::default()
    })
}

/// Reads `"Key" : value`.
pub(super) fn parse_field(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.strip_prefix('"')?.split_once(':')?;
    Some((key.trim_end().strip_suffix('"')?, value.trim().trim_matches('"')))
}

fn is_fields_format(text: &str) -> bool {
    ["ID", "PeerURL"].iter().all(|wanted| {
        non_blank_lines(text).any(|line| parse_field(line.text).is_some_and(|(key, _)| key == *wanted))
    })
}

pub(super) fn is_json(head: &str, _: &[String]) -> bool {
    head.contains("\"peerURLs\"") && json::value_offsets(head).any(|start| has_members(&head[start..]))
}

#[cfg(test)]
mod tests;
