//! Imports the output of `corosync-quorumtool`, which `pvecm status` and `pcs quorum status` also print.
//!
//! The output omits absent nodes, so it is accepted only if the listed nodes have all the expected votes.

use super::facts;
use super::import::Nodelist;
use crate::scenario::{InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::health::degraded_cluster_error;
use crate::survive::input::lists::{MemberListCollector, duplicate_member_error};
use crate::survive::input::source::{InputLine, file_error, line_error, non_blank_lines};
use crate::survive::model::{Cluster, Member, System};
use serde_json::{Map, Value};
use std::collections::BTreeSet;

/// The node id under which the quorum device is listed.
const DEVICE_ID: u64 = 0;

/// Maps each flag in the output to the name of its cluster option.
const OPTIONS_BY_FLAG: [(&str, &str); 4] = [
    ("2Node", "two_node"),
    ("WaitForAll", "wait_for_all"),
    ("LastManStanding", "last_man_standing"),
    ("AutoTieBreaker", "auto_tie_breaker"),
];

/// The headings and field names of the output.
#[rustfmt::skip]
const OUTPUT_LABELS: [&str; 19] = [
    "Cluster information", "Name", "Config Version", "Transport", "Secure auth", "Quorum information", "Date",
    "Quorum provider", "Nodes", "Node ID", "Ring ID", "Quorate", "Votequorum information", "Expected votes",
    "Highest expected", "Total votes", "Quorum", "Flags", "Membership information",
];

/// A row of the membership table.
struct MembershipRow<'a> {
    id: u64,
    votes: u64,
    name: &'a str,
    /// Whether the row describes a quorum device that is not casting its votes.
    withholds_votes: bool,
}

/// Returns whether the text contains the membership table or an `Expected votes` field.
pub(super) fn is_status_output(text: &str) -> bool {
    non_blank_lines(text)
        .any(|line| is_header(line.text) || field_value(line.text, "Expected votes").is_some())
}

/// Marks status output that was pasted with a configuration as understood, if both have the same votes and flags.
pub(super) fn accept_status_if_consistent(
    text: &str,
    configured: &Cluster,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    check_health(text, configured.nodes.iter().map(Member::effective_votes).sum())?;
    let summary = |cluster: &Cluster| {
        let mut votes: Vec<_> = cluster.nodes.iter().map(Member::effective_votes).collect();
        votes.sort_unstable();
        let flag = |name| cluster.options.get(name).and_then(Value::as_bool);
        let implied = |name| flag("two_node").filter(|_| name == "wait_for_all");
        (votes, OPTIONS_BY_FLAG.map(|(_, name)| flag(name).or(implied(name)) == Some(true)))
    };
    if parse_cluster(text, &mut ImportReport::default())
        .is_ok_and(|status| summary(&status) == summary(configured))
    {
        mark_known_lines(text, report);
    }
    Ok(())
}

/// Rejects status output that shows no quorum, a total below `votes`, or a node that lacks the quorum device's vote.
fn check_health(text: &str, votes: u128) -> Result<(), InputError> {
    let is_degraded = |line: &InputLine<'_>| match line.text.split_whitespace().collect::<Vec<_>>()[..] {
        ["Quorate:", answer] => answer == "No",
        ["Total", "votes:", total] => total.parse().is_ok_and(|total: u128| total < votes),
        [_, _, state, ..] => state.starts_with("NA,") || state.contains(",NV,") || state == "NR",
        _ => false,
    };
    non_blank_lines(text).find(is_degraded).map_or(Ok(()), |line| Err(degraded_cluster_error(line.number)))
}

fn mark_known_lines(text: &str, report: &mut ImportReport) {
    for line in non_blank_lines(text) {
        let label = line.text.split(':').next().unwrap_or_default();
        let is_known = OUTPUT_LABELS.iter().any(|known| label.split_whitespace().eq(known.split(' ')));
        if is_known || is_header(line.text) || parse_row(line.text).is_some() {
            report.mark_handled(line);
        }
    }
}

/// Parses the status output as a cluster. The quorum device, if any, becomes the last node.
pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    mark_known_lines(text, report);
    let (mut lists, mut is_in_table) = (MemberListCollector::new(), false);
    let (mut expected, mut flags) = (None, None);
    for line in non_blank_lines(text) {
        if let Some(row) = parse_row(line.text) {
            lists.push(line, row);
        } else if is_in_table && !line.is_prompt() && line.text.starts_with(|c: char| c.is_ascii_digit()) {
            return Err(line.to_error(words!("a `corosync-quorumtool` row with a node's ID, votes and name")));
        } else {
            (lists.is_last_list_open, is_in_table) = (false, is_header(line.text));
            if let Some(votes) = field_value(line.text, "Expected votes") {
                (expected, flags) = (Some((line, line.parse_u64(votes)?)), None);
            }
            flags = field_value(line.text, "Flags").map(|flags| (line, flags)).or(flags);
        }
    }
    let mut rows = lists.into_last_list(|row| (row.id, row.votes, row.name), report);
    let most = System::Corosync.nodes_max();
    if let Some((line, _)) = rows.get(most) {
        return Err(line.to_error(words!("one of at most {NODES_MAX} nodes", NODES_MAX = most)));
    }
    let mut ids = BTreeSet::new();
    if let Some((line, _)) = rows.iter().find(|(_, row)| !ids.insert(row.id)) {
        return Err(duplicate_member_error(*line));
    }
    let (Some((line, expected)), Some((flags_line, flags))) = (expected, flags) else {
        let expected = words!("the complete output of `corosync-quorumtool -s` or `pvecm status`");
        return Err(file_error(expected, words!("output without `Expected votes` or `Flags`")));
    };
    let listed = rows.iter().fold(0_u64, |sum, (_, row)| sum.saturating_add(row.votes));
    if listed < expected {
        let found = words!("{expected} expected votes with only {listed} present", expected, listed);
        let expected = words!("from a cluster with no absent nodes (otherwise, paste `corosync.conf`)");
        return Err(line_error(line.number, expected, found));
    }
    if let Some((line, _)) = rows.iter().find(|(_, row)| row.withholds_votes) {
        let expected = words!(
            "a quorum device that votes (otherwise, paste `corosync.conf` and treat the device as failed)"
        );
        return Err(line_error(line.number, expected, words!("a device that casts no votes")));
    }
    check_health(text, expected.into())?;
    let options = options_from_flags(flags_line, flags, report)?;
    if ids.contains(&DEVICE_ID) || options.contains_key("auto_tie_breaker") {
        report.record_assumption(&facts::DEFAULT_TIE_BREAKER, "");
    }
    rows.sort_by_key(|(_, row)| (row.id == DEVICE_ID, row.id));
    let mut list = Nodelist::default();
    for (_, MembershipRow { id, votes, name, .. }) in rows {
        let arbiter = id == DEVICE_ID;
        let node = Member::new(if arbiter { "" } else { name });
        list.addresses.push(node.name.clone());
        list.ids.extend((!arbiter).then_some(id));
        list.nodes.push(Member { votes: votes.into(), arbiter, ..node });
    }
    Ok(Cluster { options, ..Cluster::new(System::Corosync, list.to_named_members(report)) })
}

fn options_from_flags(
    line: InputLine<'_>,
    flags: &str,
    report: &mut ImportReport,
) -> Result<Map<String, Value>, InputError> {
    let mut options = Map::new();
    for flag in flags.split_whitespace().filter(|flag| !matches!(*flag, "Quorate" | "Qdevice")) {
        match OPTIONS_BY_FLAG.iter().find(|(known, _)| *known == flag) {
            Some((_, option)) => drop(options.insert((*option).into(), true.into())),
            None if flag == "AllowDownscale" => return Err(line.unsupported_setting_error()),
            None => report.mark_unread_config(line),
        }
    }
    // The output lists the effective flags, so `two_node` does not imply `wait_for_all` here.
    if options.contains_key("two_node") {
        options.entry("wait_for_all").or_insert(false.into());
    }
    Ok(options)
}

fn is_header(line: &str) -> bool {
    line.split_whitespace().take(2).eq(["Nodeid", "Votes"])
}

/// Returns the value of a `Key: value` line if its key is `wanted`.
fn field_value<'a>(line: &'a str, wanted: &str) -> Option<&'a str> {
    let (key, value) = line.split_once(':')?;
    key.split_whitespace().eq(wanted.split(' ')).then_some(value)
}

/// Parses a row of the form `id votes [device state] name [(local)]`. A device that is not voting shows 0 votes,
/// and its row ends in `(votes N)`.
fn parse_row(line: &str) -> Option<MembershipRow<'_>> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let [id, votes, rest @ ..] = words.as_slice() else { return None };
    let id = id.strip_prefix("0x").map_or_else(|| id.parse(), |hex| u64::from_str_radix(hex, 16)).ok()?;
    let withholds_votes = id == DEVICE_ID && *votes == "0";
    let votes = if let [.., "(votes", own] = rest { own.trim_end_matches(')') } else { votes };
    let is_state = |word: &str| word == "NR" || word.ends_with("MW") && word.contains(',');
    let name = rest.iter().find(|word| !is_state(word) && **word != "(local)");
    let name = name.map_or("", |name| name.trim_end_matches(','));
    Some(MembershipRow { id, votes: votes.parse().ok()?, name, withholds_votes })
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
        assert_eq!(notes(&both), "");
        assert!(notes(&both.replace("Quorate Qdevice", "WaitForAll")).contains("this looks like"));
    }
}
