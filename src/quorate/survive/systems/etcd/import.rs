//! The output of `etcdctl member list`, in each of its text formats.
//!
//! A member that was added and never started has no name yet: that is how `etcdctl` itself tells its status.

use super::facts;
use crate::scenario::{Found, Refusal, words};
use crate::survive::input::lists::{List, Lists, below_empty_line, doubt, gap, repeated, replaces};
use crate::survive::input::source::{Line, line_at, lines};
use crate::survive::input::{Report, hosts, json, names};
use crate::survive::model::facts::{ONE_ADDRESS, SHARED_ADDRESS};
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The column separators of a table.
const BARS: [char; 2] = ['|', '│'];

/// A member, as it is listed.
#[derive(Default)]
struct Row<'a> {
    id: &'a str,
    name: &'a str,
    peer_url: &'a str,
    /// Nothing before etcd 3.4, and in the format of v2.
    learner: Option<bool>,
    /// Whether the line above is no member, but a comment or the like.
    is_below_text: bool,
}

/// Whether a text has a line of a member list.
pub(super) fn is_list(text: &str) -> bool {
    let is_member = |line: &str| line.contains("://") && v3(line).or_else(|| v2(line)).is_some();
    lines(text).any(|line| is_member(line.text)) || has_fields(text)
}

/// Reads the simple format, `-w table`, `-w fields` or the format of v2.
pub(super) fn read_lines(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let is_fields = has_fields(text);
    let lists = if is_fields { fields(text, report)? } else { rows(text, report)? };
    let rows = lists.last(|row| (row.name, row.peer_url, row.learner == Some(true)), report);
    let shows_learners = rows.iter().any(|(_, row)| row.learner.is_some());
    for (line, row) in &rows {
        // A line that a terminal has wrapped or cut would turn a learner into a voter.
        if !row.peer_url.contains("://") || row.learner.is_some() != shows_learners {
            return Err(incomplete(*line));
        }
    }
    // `-w fields` has an empty line after every member.
    check_one_cluster(&rows, below_empty_line(text, &rows).filter(|_| !is_fields), report)?;
    if !shows_learners {
        report.assume(&facts::NO_LEARNERS, "");
    }
    Ok(cluster(rows.into_iter().map(|(_, row)| row).collect(), report))
}

/// Refuses a repeated id, and notes the first of each sign of a second cluster. A server lists its members by id
/// (`RaftCluster.Members`) and their peer URLs differ, but people sort lists, group them and redact their hosts.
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

/// The offsets of the member lists among the output of several commands in JSON.
pub(super) fn json_lists(text: &str) -> impl Iterator<Item = usize> {
    json::starts(text).filter(|at| json::keys(&text[*at..]).iter().any(|key| key == "members"))
}

/// Reads `-w json`, which leaves out an empty name and a false `isLearner`.
pub(super) fn read_json(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let starts: Vec<usize> = json_lists(text).collect();
    let last = starts.last().copied().unwrap_or(0);
    let list = json::parse(text, last)?;
    let differs =
        |at: &&usize| json::parse(text, **at).is_ok_and(|other| other["members"] != list["members"]);
    if let Some(at) = starts.iter().find(differs) {
        replaces(line_at(text, last), line_at(text, *at), report);
    }
    for start in json::starts(text) {
        if let Ok((value, end)) = json::parse_as::<Value>(text, start)
            && (value["members"][0]["peerURLs"].is_array() || value[0]["Endpoint"].is_string())
        {
            report.account_span(text, start..end);
        }
    }
    let mut rows = Vec::new();
    for (index, member) in json::items(&list["members"]).iter().enumerate() {
        let refuse = |key, expected| json::refuse(format!("members[{index}].{key}"), expected, &member[key]);
        let peer_url =
            member["peerURLs"][0].as_str().ok_or_else(|| refuse("peerURLs", words!("a list of URLs")))?;
        let optional = |key| Some(&member[key]).filter(|value: &&Value| !value.is_null());
        let name = optional("name")
            .map_or(Some(""), Value::as_str)
            .ok_or_else(|| refuse("name", words!("a string")))?;
        let learner = optional("isLearner").map_or(Some(false), Value::as_bool);
        learner.ok_or_else(|| refuse("isLearner", words!("true or false")))?;
        rows.push(Row { name, peer_url, learner, ..Row::default() });
    }
    Ok(cluster(rows, report))
}

/// Reads a member list among another system's files, with each member's peer and client URLs. The result is empty if
/// there is no list. Errors do not quote the text.
pub(in crate::survive::systems) fn members_with_urls(
    text: &str,
    report: &mut Report,
) -> Result<Vec<(Member, Vec<String>)>, Refusal> {
    let is_row = |line: &str| v3(line).or_else(|| v2(line)).is_some();
    let (cluster, rows): (_, Vec<String>) =
        if let Some(start) = json_lists(text).last().filter(|_| is_json(text, &[])) {
            let list = json::parse(text, start).unwrap_or_default();
            // The same members may also be listed in a text format.
            let members = json::items(&list["members"]).iter();
            let known: BTreeMap<_, _> =
                members.map(|own| (own["peerURLs"][0].as_str(), own["isLearner"] == true)).collect();
            let agrees = |row: Row<'_>| {
                known.get(&Some(row.peer_url)).is_some_and(|is_learner| row.learner != Some(!is_learner))
            };
            lines(text)
                .filter(|line| {
                    is_header(line.text) || v3(line.text).or_else(|| v2(line.text)).is_some_and(agrees)
                })
                .for_each(|line| report.account(line));
            (read_json(text, report), json::items(&list["members"]).iter().map(Value::to_string).collect())
        } else if lines(text).any(|line| is_row(line.text)) {
            let is_own = |text| is_row(text) || begins_list(Line { number: 0, text });
            let own: Vec<_> = text
                .lines()
                .map(|line| {
                    if is_own(line.trim()) {
                        line.trim()
                    } else if line.trim().is_empty() {
                        line
                    } else {
                        ""
                    }
                })
                .collect();
            (
                read_lines(&own.join("\n"), report),
                own.into_iter().filter(|line| is_row(line)).map(str::to_owned).collect(),
            )
        } else {
            return Ok(Vec::new());
        };
    // The caller places the members on their hosts.
    report.assumptions.retain(|id| id != SHARED_ADDRESS.id && id != ONE_ADDRESS.id);
    let found = Found::Value(words!("an invalid etcd member list"));
    let nodes = cluster.map_err(|refusal| Refusal { found, ..refusal })?.nodes;
    let urls = |row: &String| {
        row.split([',', ' ', '\t', '"', '|']).filter(|word| word.contains("://")).map(str::to_owned).collect()
    };
    let last = &rows[rows.len().saturating_sub(nodes.len())..];
    Ok(nodes.into_iter().zip(last.iter().map(urls)).collect())
}

fn cluster(rows: Vec<Row<'_>>, report: &mut Report) -> Cluster {
    let member = |row: &Row<'_>| {
        let mut node = Member::new(if names::public(row.name).is_some() { row.name } else { row.peer_url });
        node.started = !row.name.is_empty();
        node.learner = row.learner == Some(true);
        node
    };
    hosts::check_voters(rows.iter().filter(|row| row.learner != Some(true)).map(|row| row.peer_url), report);
    let mut nodes: Vec<Member> = rows.iter().map(member).collect();
    names::assign(&mut nodes, |index| format!("etcd-{}", index + 1));
    for node in nodes.iter().filter(|node| !node.started && !node.learner) {
        report
            .notes
            .push(words!("{name} was added and has not started, but counts as a voter.", name = node.name));
    }
    Cluster::new(System::Etcd, nodes)
}

fn incomplete(line: Line<'_>) -> Refusal {
    line.refuse(words!("a complete row of `etcdctl member list`"))
}

/// The members of a format that has one on each line. Prompts, headers and borders are passed over.
fn rows<'a>(text: &'a str, report: &mut Report) -> Result<Lists<'a, Row<'a>>, Refusal> {
    let mut lists = Lists::new();
    let mut is_below_row = false;
    for line in lines(text) {
        if let Some(row) = v3(line.text).or_else(|| v2(line.text)) {
            report.account(line);
            lists.close_at_new_file(line, report);
            lists.push(line, Row { is_below_text: !is_below_row, ..row });
            is_below_row = true;
            continue;
        }
        let has_url = line.text.contains("://");
        // A member may stand behind a prompt, or the mark of a quotation.
        let rest = line.text.trim_start_matches(|c| !BARS.contains(&c) && c != ',');
        if has_url && (cells(rest).iter().any(is_status) || line.text.contains("peerURLs=")) {
            return Err(incomplete(line));
        }
        if !(line.is_prompt() || line.text.contains("etcdctl") || is_about_endpoint(line.text)) {
            let first = line.text.split(|c: char| !c.is_alphanumeric()).find(|word| !word.is_empty());
            let is_piece = first.is_some_and(|word| word.len() >= 12 && is_id(word))
                || is_below_row && has_url
                || line.text.contains("started,");
            if is_piece && !line.text.starts_with('#') {
                return Err(incomplete(line));
            }
        }
        if [" is unhealthy", "Failed to get the status"].iter().any(|words| line.text.contains(words))
            || matches!(cells(line.text)[..], [_, "false", _, _])
        {
            report.assume(&facts::UNHEALTHY, "");
        }
        if is_header(line.text)
            || is_about_endpoint(line.text)
            || line.text.contains("member list") && !line.text.contains(['&', ';'])
        {
            report.account(line);
        }
        is_below_row = false;
        lists.is_open &= !begins_list(line);
    }
    Ok(lists)
}

/// Whether a line is a command, or the header of a table or of Ansible's output. The prompt of root may be a bare `#`, like a comment.
fn begins_list(line: Line<'_>) -> bool {
    line.is_prompt() || line.text.contains("member list") || is_header(line.text)
}

fn is_header(line: &str) -> bool {
    line.contains("| rc=0 >>") || matches!(cells(line).as_slice(), ["ID", "STATUS", ..] | ["ENDPOINT", ..])
}

fn is_status(cell: &&str) -> bool {
    matches!(*cell, "started" | "unstarted")
}

/// Whether a line is from `endpoint status` or `endpoint health`, or from the log of `etcdctl`. None has a vote in it.
fn is_about_endpoint(line: &str) -> bool {
    let is_state = |cell: &str| is_id(cell) || matches!(cell, "true" | "false");
    ["{\"level\"", "[{\"Endpoint\"", "[{\"endpoint\""].iter().any(|start| line.starts_with(start))
        || [" is healthy", " is unhealthy", "Failed to get the status"]
            .iter()
            .any(|words| line.contains(words))
        || matches!(cells(line).as_slice(), [endpoint, state, _, _, ..] if endpoint.contains(':') && is_state(state))
}

/// The cells between the commas of a line, or between the bars of a table.
fn cells(line: &str) -> Vec<&str> {
    match line.strip_prefix(BARS) {
        Some(inner) => inner.strip_suffix(BARS).unwrap_or(inner).split(BARS).map(str::trim).collect(),
        None => line.split(',').map(str::trim).collect(),
    }
}

fn is_id(word: &str) -> bool {
    u64::from_str_radix(word, 16).is_ok()
}

/// Reads `id, status, name, peer URLs, client URLs[, is learner]`, or the same between the bars of a table.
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
fn field(line: &str) -> Option<(&str, &str)> {
    let (key, value) = line.strip_prefix('"')?.split_once(':')?;
    Some((key.trim_end().strip_suffix('"')?, value.trim().trim_matches('"')))
}

fn has_fields(text: &str) -> bool {
    ["ID", "PeerURL"]
        .iter()
        .all(|wanted| lines(text).any(|line| field(line.text).is_some_and(|(key, _)| key == *wanted)))
}

/// The members of `-w fields`, each of which begins with its `"ID"`.
fn fields<'a>(text: &'a str, report: &mut Report) -> Result<Lists<'a, Row<'a>>, Refusal> {
    let mut lists: Lists<'a, Row<'a>> = Lists::new();
    // `endpoint status` has an `"IsLearner"` too.
    let mut is_endpoint = false;
    for line in lines(text) {
        lists.is_open &= !begins_list(line);
        if field(line.text).is_some_and(|(key, _)| key.starts_with(char::is_uppercase)) {
            report.account(line);
        }
        match (field(line.text), lists.latest()) {
            (Some(("ID", id)), _) => lists.push(line, Row { id, ..Row::default() }),
            (Some(("ClusterID", _)), _) => (lists.is_open, is_endpoint) = (false, false),
            (Some(("DBSize", _)), _) => is_endpoint = true,
            (Some(("Name", name)), Some(row)) if row.peer_url.is_empty() => row.name = name,
            (Some(("PeerURL", url)), Some(row)) => row.peer_url = url,
            (Some(("IsLearner", flag)), Some(row)) => {
                row.learner = Some(flag.parse().map_err(|_| incomplete(line))?)
            }
            (Some(("Name" | "PeerURL" | "IsLearner", _)), _) if !is_endpoint => return Err(incomplete(line)),
            _ => {}
        }
    }
    Ok(lists)
}

pub(super) fn is_json(head: &str, _: &[String]) -> bool {
    head.contains("\"peerURLs\"") && json_lists(head).next().is_some()
}

#[cfg(test)]
mod tests;
