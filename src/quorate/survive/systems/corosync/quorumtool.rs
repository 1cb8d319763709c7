//! The output of `corosync-quorumtool`, which `pvecm status` and `pcs quorum status` pass on.
//!
//! It lists only the nodes that are present, so it is read only if their votes are all that are expected.

use super::import::Nodelist;
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::Report;
use crate::survive::input::lists::Lists;
use crate::survive::input::source::{Line, lines, whole};
use crate::survive::model::{Cluster, Member, System};
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// The node id under which the quorum device is listed.
const DEVICE_ID: u64 = 0;

/// The flags that stand for options.
const OPTIONS: [(&str, &str); 4] = [
    ("2Node", "two_node"),
    ("WaitForAll", "wait_for_all"),
    ("LastManStanding", "last_man_standing"),
    ("AutoTieBreaker", "auto_tie_breaker"),
];

/// A row of the table of members.
struct Row<'a> {
    id: u64,
    votes: u64,
    name: &'a str,
    /// Whether it is a device that does not cast its votes.
    is_withheld: bool,
}

/// Whether a text has the table of members, or the votes above it.
pub(super) fn is_status(text: &str) -> bool {
    lines(text).any(|line| is_header(line.text) || field(line.text, "Expected votes").is_some())
}

/// Reads the cluster. A quorum device is its last node.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let notes = &mut report.notes;
    let (mut lists, mut is_in_table) = (Lists::new(), false);
    let (mut expected, mut flags) = (None, None);
    for line in lines(text) {
        if let Some(row) = row(line.text) {
            lists.push(line, row);
        } else if is_in_table && !line.is_prompt() && line.text.starts_with(|c: char| c.is_ascii_digit()) {
            return Err(
                line.refuse(words!("a node's id, votes and name, as `corosync-quorumtool` prints them"))
            );
        } else {
            (lists.is_open, is_in_table) = (false, is_header(line.text));
            if let Some(votes) = field(line.text, "Expected votes") {
                (expected, flags) = (Some((line, line.whole_number(votes)?)), None);
            }
            flags = field(line.text, "Flags").map(|flags| (line, flags)).or(flags);
        }
    }
    let mut rows = lists.last(|row| (row.id, row.votes, row.name), notes);
    let most = System::Corosync.nodes_max();
    if let Some((line, _)) = rows.get(most) {
        return Err(line.refuse(words!("one of at most {NODES_MAX} nodes", NODES_MAX = most)));
    }
    let mut ids = BTreeSet::new();
    if let Some((line, _)) = rows.iter().find(|(_, row)| !ids.insert(row.id)) {
        return Err(line.refuse(words!("a member that is not listed above")));
    }
    let (Some((line, expected)), Some((flags_line, flags))) = (expected, flags) else {
        let expected = words!("the whole output of `corosync-quorumtool -s` or `pvecm status`");
        return Err(whole(expected, words!("a part without `Expected votes` or `Flags`")));
    };
    let listed = rows.iter().fold(0_u64, |sum, (_, row)| sum.saturating_add(row.votes));
    if listed < expected {
        return Err(line.refuse(words!(
            "part of a status in which no node is absent (this one lists only {listed} votes; give `corosync.conf` instead)",
            listed
        )));
    }
    if let Some((line, _)) = rows.iter().find(|(_, row)| row.is_withheld) {
        return Err(line.refuse(words!(
            "a quorum device that votes (this one does not; give `corosync.conf` instead, and count the device as lost)"
        )));
    }
    let options = options(flags_line, flags, notes)?;
    if ids.contains(&DEVICE_ID) || options.contains_key("auto_tie_breaker") {
        notes.push(words!(
            "Only `corosync.conf` says how ties are broken, so the defaults are assumed: the side with \
             the lowest id wins."
        ));
    }
    rows.sort_by_key(|(_, row)| (row.id == DEVICE_ID, row.id));
    let member = |(_, row): &(Line<'_>, Row<'_>)| {
        let arbiter = row.id == DEVICE_ID;
        Member { votes: row.votes.into(), arbiter, ..Member::new(if arbiter { "" } else { row.name }) }
    };
    let nodes = rows.iter().map(member).collect();
    let ids = ids.into_iter().filter(|id| *id != DEVICE_ID).collect();
    Ok(Cluster {
        options,
        ..Cluster::new(System::Corosync, Nodelist { nodes, ids, is_guessed: false }.named())
    })
}

fn options(line: Line<'_>, flags: &str, notes: &mut Vec<Words>) -> Result<Map<String, Value>, Refusal> {
    let mut options = Map::new();
    for flag in flags.split_whitespace().filter(|flag| !matches!(*flag, "Quorate" | "Qdevice")) {
        match OPTIONS.iter().find(|(known, _)| *known == flag) {
            Some((_, option)) => drop(options.insert((*option).into(), true.into())),
            None if flag == "AllowDownscale" => return Err(line.refuse_setting()),
            None => notes.push(Line { text: flag, ..line }.not_modelled()),
        }
    }
    // The flags are those in effect, so `two_node` implies nothing here.
    if options.contains_key("two_node") {
        options.entry("wait_for_all").or_insert(false.into());
    }
    Ok(options)
}

fn is_header(line: &str) -> bool {
    line.split_whitespace().take(2).eq(["Nodeid", "Votes"])
}

/// The value of `Key: value`.
fn field<'a>(line: &'a str, wanted: &str) -> Option<&'a str> {
    let (key, value) = line.split_once(':')?;
    key.split_whitespace().eq(wanted.split(' ')).then_some(value)
}

/// Reads `id votes [state of the device] name [(local)]`. A device that does not vote has 0, and then `(votes N)`.
fn row(line: &str) -> Option<Row<'_>> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let [id, votes, rest @ ..] = words.as_slice() else { return None };
    let id = id.strip_prefix("0x").map_or_else(|| id.parse(), |hex| u64::from_str_radix(hex, 16)).ok()?;
    let is_withheld = id == DEVICE_ID && *votes == "0";
    let votes = if let [.., "(votes", own] = rest { own.trim_end_matches(')') } else { votes };
    let is_state = |word: &str| word == "NR" || word.ends_with("MW") && word.contains(',');
    let name = rest
        .iter()
        .find(|word| !is_state(word) && **word != "(local)")
        .map_or("", |name| name.trim_end_matches(','));
    Some(Row { id, votes: votes.parse().ok()?, name, is_withheld })
}

#[cfg(test)]
mod tests {
    use crate::survive::import;
    use crate::survive::import::tests::{COROSYNC, PVECM, notes, refusal, summary};
    use serde_json::{Value, json};

    #[test]
    fn a_device_is_read_only_if_it_votes() {
        let expected = "node-1 1 id=1, node-3 1 id=3, qdevice 1 arbiter";
        assert_eq!(summary(PVECM), expected);
        let dead = refusal(&PVECM.replace("1            Qdevice", "0 Qdevice (votes 1)"));
        assert_eq!(dead.path, "line 30");
        assert!(dead.to_string().contains("a quorum device that votes"), "{dead}");
    }

    #[test]
    fn flags_become_options() {
        let text = "Expected votes: 2\nFlags: 2Node Quorate\nNodeid Votes Name\n1 1 a (local)\n2 1 b";
        assert_eq!(summary(text), "a 1, b 1");
        let options = Value::from(import(text).expect("a cluster").cluster.options);
        assert_eq!(options, json!({"two_node": true, "wait_for_all": false}));
        assert_eq!(refusal(&text.replace("2Node", "AllowDownscale")).path, "line 2");
        assert_eq!(refusal(&text.replace("2 1 b", "2")).path, "line 5");
        assert!(refusal(&text.replace("2 1 b", "")).to_string().contains("absent"));
    }

    #[test]
    fn the_configuration_says_more_than_the_status() {
        let both = format!("{PVECM}{COROSYNC}");
        assert_eq!(summary(&both), summary(COROSYNC));
        assert!(notes(&both).contains("is left out"));
    }
}
