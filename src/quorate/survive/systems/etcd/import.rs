//! The output of `etcdctl member list`, in each of its text formats.
//!
//! A member that was added and never started has no name yet: that is how `etcdctl` itself tells its status.

use crate::scenario::{Refusal, Words, words};
use crate::survive::input::lists::{List, Lists, below_empty_line, doubt, gap, repeated, replaces};
use crate::survive::input::source::{Line, left_out, line_at, lines};
use crate::survive::input::{Report, json, names};
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// What parts the cells of a table.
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
    let notes = &mut report.notes;
    let is_fields = has_fields(text);
    let lists = if is_fields { fields(text, notes)? } else { rows(text, notes)? };
    let rows = lists.last(|row| (row.name, row.peer_url, row.learner == Some(true)), notes);
    let shows_learners = rows.iter().any(|(_, row)| row.learner.is_some());
    for (line, row) in &rows {
        // A line that a terminal has wrapped or cut would turn a learner into a voter.
        if !row.peer_url.contains("://") || row.learner.is_some() != shows_learners {
            return Err(incomplete(*line));
        }
    }
    // `-w fields` has an empty line after every member.
    check_one_cluster(&rows, below_empty_line(text, &rows).filter(|_| !is_fields), notes)?;
    if !shows_learners {
        notes.push(words!("This list does not say which members are learners, so all count as voters."));
    }
    Ok(cluster(rows.into_iter().map(|(_, row)| row).collect(), notes))
}

/// Refuses a repeated id, and notes the first of each sign of a second cluster. A server lists its members by id
/// (`RaftCluster.Members`) and their peer URLs differ, but people sort lists, group them and redact their hosts.
fn check_one_cluster(
    rows: &List<'_, Row<'_>>,
    below_empty: Option<Line<'_>>,
    notes: &mut Vec<Words>,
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
    for (line, note) in [
        (below_empty, gap as fn(Line<'_>) -> Words),
        (below_text, gap),
        (descending, |line| {
            doubt(line, words!("this member breaks the order of ids in which etcd lists them"))
        }),
        (same_url, |line| doubt(line, words!("this member has the peer URL of one above"))),
    ] {
        doubts.extend(line.map(|line| (line.number, note(line))));
    }
    notes.extend(doubts.into_values());
    Ok(())
}

/// The offsets of the member lists among the output of several commands in JSON.
pub(super) fn json_lists(text: &str) -> impl Iterator<Item = usize> {
    json::starts(text).filter(|at| json::keys(&text[*at..]).iter().any(|key| key == "members"))
}

/// Reads `-w json`, which leaves out an empty name and a false `isLearner`.
pub(super) fn read_json(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let notes = &mut report.notes;
    let starts: Vec<usize> = json_lists(text).collect();
    let last = starts.last().copied().unwrap_or(0);
    let list = json::parse(text, last)?;
    let differs =
        |at: &&usize| json::parse(text, **at).is_ok_and(|other| other["members"] != list["members"]);
    notes.extend(starts.iter().find(differs).map(|at| replaces(line_at(text, last), line_at(text, *at))));
    let mut rows = Vec::new();
    for (index, member) in json::items(&list["members"]).iter().enumerate() {
        let refuse = |key, expected| json::refuse(format!("members[{index}].{key}"), expected, &member[key]);
        let peer_url =
            member["peerURLs"][0].as_str().ok_or_else(|| refuse("peerURLs", words!("a list of URLs")))?;
        let optional = |key| Some(&member[key]).filter(|value: &&Value| !value.is_null());
        let name = optional("name")
            .map_or(Some(""), Value::as_str)
            .ok_or_else(|| refuse("name", words!("a text")))?;
        let learner = optional("isLearner").map_or(Some(false), Value::as_bool);
        learner.ok_or_else(|| refuse("isLearner", words!("true or false")))?;
        rows.push(Row { name, peer_url, learner, ..Row::default() });
    }
    Ok(cluster(rows, notes))
}

fn cluster(rows: Vec<Row<'_>>, notes: &mut Vec<Words>) -> Cluster {
    let member = |row: &Row<'_>| {
        let mut node = Member::new(if names::public(row.name).is_some() { row.name } else { row.peer_url });
        node.started = !row.name.is_empty();
        node.learner = row.learner == Some(true);
        node
    };
    let mut nodes: Vec<Member> = rows.iter().map(member).collect();
    names::assign(&mut nodes, |index| format!("etcd-{}", index + 1));
    for node in nodes.iter().filter(|node| !node.started && !node.learner) {
        notes.push(words!("{name} was added and has not started, but counts as a voter.", name = node.name));
    }
    Cluster::new(System::Etcd, nodes)
}

fn incomplete(line: Line<'_>) -> Refusal {
    line.refuse(words!("a whole member, as `etcdctl member list` prints it"))
}

/// The members of a format that has one on each line. Prompts, headers and borders are passed over.
fn rows<'a>(text: &'a str, notes: &mut Vec<Words>) -> Result<Lists<'a, Row<'a>>, Refusal> {
    let (mut lists, mut others) = (Lists::new(), Vec::new());
    let mut is_below_row = false;
    for line in lines(text) {
        if let Some(row) = v3(line.text).or_else(|| v2(line.text)) {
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
            others.extend(has_url.then_some(line));
        }
        is_below_row = false;
        lists.is_open &= !begins_list(line);
    }
    notes.extend(left_out(others));
    Ok(lists)
}

/// Whether a line is a command, or the header of a table or of Ansible's output. The prompt of root may be a bare `#`, like a comment.
fn begins_list(line: Line<'_>) -> bool {
    line.is_prompt()
        || ["member list", "| rc=0 >>"].iter().any(|part| line.text.contains(part))
        || cells(line.text).starts_with(&["ID", "STATUS"])
}

fn is_status(cell: &&str) -> bool {
    matches!(*cell, "started" | "unstarted")
}

/// Whether a line is from `endpoint status` or `endpoint health`, or from the log of `etcdctl`. None has a vote in it.
fn is_about_endpoint(line: &str) -> bool {
    let is_state = |cell: &str| is_id(cell) || matches!(cell, "true" | "false");
    line.starts_with(['{', '['])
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
fn fields<'a>(text: &'a str, notes: &mut Vec<Words>) -> Result<Lists<'a, Row<'a>>, Refusal> {
    let mut lists: Lists<'a, Row<'a>> = Lists::new();
    // `endpoint status` has an `"IsLearner"` too.
    let mut is_endpoint = false;
    for line in lines(text) {
        lists.is_open &= !begins_list(line);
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
    notes.extend(left_out(lines(text).filter(|line| is_list(line.text))));
    Ok(lists)
}

pub(super) fn is_json(head: &str, _: &[String]) -> bool {
    head.contains("\"peerURLs\"") && json_lists(head).next().is_some()
}

#[cfg(test)]
mod tests {
    use crate::survive::import;
    use crate::survive::import::tests::{ETCD, notes, refusal, summary};

    #[test]
    fn every_format_gives_the_same_members() {
        for text in ETCD {
            assert_eq!(summary(text), "fra-1 1, etcd-2 1, ams-2 1 unstarted, par-1 learner");
            assert_eq!(notes(text), "ams-2 was added and has not started, but counts as a voter.");
        }
    }

    #[test]
    fn any_command_that_lists_members_begins_a_list() {
        let row = |id: u8, name: &str| {
            format!("{id}a, started, {name}, http://{name}:2380, http://{name}:2379, false\n")
        };
        let fields = |id: u8, name: &str| {
            format!("\"ID\" : {id}\n\"Name\" : \"{name}\"\n\"PeerURL\" : \"http://{name}:2380\"\n")
        };
        for command in ["# ectl member list", "node1:~ # e member list", "node1 | CHANGED | rc=0 >>"] {
            assert_eq!(summary(&format!("{}{command}\n{}", row(1, "a"), row(2, "b"))), "b 1");
            assert_eq!(summary(&format!("{}{command}\n{}", row(1, "a"), row(1, "a"))), "a 1");
            assert_eq!(summary(&format!("{}{command}\n{}", fields(1, "a"), fields(2, "b"))), "b 1");
        }
    }

    #[test]
    fn formats_without_learners_say_so() {
        let v2 = "1a: name=a peerURLs=http://a:2380 clientURLs=http://a:2379 isLeader=true\n\
                  2b[unstarted]: peerURLs=http://10.0.0.2:2380";
        let old = "1a, started, a, http://a:2380, http://a:2379\n2b, unstarted, , http://10.0.0.2:2380, ";
        for text in [v2, old] {
            assert_eq!(summary(text), "a 1, etcd-2 1 unstarted");
            assert!(notes(text).contains("learners"));
        }
    }

    fn list(ids: &[u8]) -> String {
        let row = |id| format!("{id}a, started, m{id}, http://h{id}:2380, http://h{id}:2379, false\n");
        ids.iter().map(row).collect()
    }

    /// Asserts that a text is one cluster of `count` voters, whose only notes are doubts about these lines.
    fn assert_doubted(text: &str, count: usize, lines: &[usize]) {
        let imported = import(text).expect("a cluster");
        assert_eq!((imported.cluster.nodes.len(), imported.notes.len()), (count, lines.len()), "{text}");
        for (note, line) in imported.notes.iter().zip(lines) {
            assert!(
                note.en.starts_with(&format!("Line {line}: ")) && note.en.contains("may begin"),
                "{text}"
            );
        }
    }

    #[test]
    fn a_command_or_a_header_begins_another_list() {
        for between in
            ["$ etcdctl member list\n", "# etcdctl member list\n", "$ ./members\n", "| ID | STATUS |\n"]
        {
            for first in [[1, 2, 3], [3, 4, 5]] {
                let text = list(&first) + between + &list(&[4, 5, 6]);
                assert_eq!(summary(&text), "m4 1, m5 1, m6 1");
                assert!(notes(&text).starts_with("Line 5: another list"), "{text}");
            }
        }
        for text in [ETCD[1], ETCD[2]] {
            let other = text.replace("fra-1", "far-1");
            assert!(notes(&format!("{other}{text}")).contains("another list"), "{text}");
        }
        assert_eq!(notes(&format!("{}$ again\n{}", ETCD[0], ETCD[1])), notes(ETCD[0]));
        let json =
            |name| format!("{{\"members\": [{{\"name\": \"{name}\", \"peerURLs\": [\"http://x\"]}}]}}\n");
        let text = format!("[{{\"Endpoint\": \"x\"}}]\n{}{}", json("a"), json("b"));
        assert_eq!(summary(&text), "b 1");
        assert!(notes(&text).starts_with("Line 3: another list"));
    }

    #[test]
    fn any_other_gap_is_noted_and_cuts_nothing_off() {
        let ids = [1, 2, 3, 4, 5, 6];
        for between in [
            "",
            "# Amsterdam",
            "--More--",
            "staging:",
            "-----",
            "# not started, see etcdctl",
            "# started, 2024",
        ] {
            for (above, all) in [(1, 2), (1, 3), (2, 3), (1, 4), (3, 6)] {
                let text =
                    format!("# Frankfurt\n{}{between}\n{}", list(&ids[..above]), list(&ids[above..all]));
                assert_doubted(&text, all, &[above + 3]);
            }
        }
        assert_doubted(&[1, 2, 3].map(|id| format!("# site\n{}", list(&[id]))).concat(), 3, &[4]);
        assert_eq!(summary(&format!("{}# see https://wiki\n{}", list(&[1]), list(&[2]))), "m1 1, m2 1");
    }

    #[test]
    fn a_sorted_or_redacted_list_is_read_with_a_note() {
        assert_doubted(&list(&[1, 2, 3, 4, 5, 6, 7]), 7, &[]);
        assert_doubted(&list(&[1, 2, 3]).replace("m3", "m1"), 3, &[]);
        assert_doubted(&list(&[3, 1, 2]), 3, &[2]);
        assert_doubted(&list(&[2, 4, 6, 1, 3, 5, 7]), 7, &[4]);
        assert_doubted(&format!("{}\n{}", list(&[8]), list(&[1, 3])), 3, &[3]);
        assert_doubted(&format!("{}\n{}", list(&[2]), list(&[3, 1])), 3, &[3, 4]);
        let redacted = list(&[1, 2, 3]).replace("h1", "xxx").replace("h2", "xxx").replace("h3", "xxx");
        assert_doubted(&redacted, 3, &[2]);
    }

    #[test]
    fn rows_that_cannot_be_of_one_cluster_are_refused() {
        let first = list(&[2, 4, 6]);
        for (between, line) in [("", "line 4"), ("\n", "line 5"), ("after:\n", "line 5")] {
            assert_eq!(refusal(&format!("{first}{between}{}", list(&[4, 6, 7]))).path, line);
        }
        assert_eq!(refusal(&format!("{}{}", first.trim_end(), list(&[7, 8, 9]))).path, "line 3");
    }

    #[test]
    fn the_output_of_other_commands_changes_no_vote() {
        let member = "1a, started, a, http://a:2380, http://a:2379, false\n";
        for other in [
            "http://a:2379, 1a, 3.5.9, 20 kB, true, false, 2, 9, 9,\n",
            "| http://a:2379 | 1a | 3.5.9 | 20 kB | true |\n",
            "http://a:2379 is healthy: successfully committed proposal: took = 2ms\n",
        ] {
            for text in [format!("{member}{other}"), format!("{other}{member}")] {
                assert_eq!((summary(&text), notes(&text)), ("a 1".into(), String::new()));
            }
        }
        assert!(notes(&format!("{member}Member 2b added to cluster 3c")).starts_with("Line 2: `Member 2b"));
    }

    #[test]
    fn a_cut_or_repeated_line_is_refused() {
        let first = "1a, started, a, http://a:2380, http://a:2379, false";
        for second in [
            first,
            "2b, started, b, http://b:2380, http://b:23\n79, true",
            "2b, started, b, http://b:2380, http://b:2379, tr",
            "2b, startd, b, http://b:2380, http://b:2379, true",
            "8e9e05c52164694d, sta",
            "$ etcdctl member list 2b, started, b, http://b:2380, http://b:2379, false",
            "> | 2b | started | b | http://b:2380 | http://b:2379 | false |",
        ] {
            assert_eq!(refusal(&format!("{first}\n{second}")).path, "line 2", "{second}");
        }
    }
}
