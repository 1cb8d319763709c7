//! Reads the KRaft voters from `controller.quorum.voters` or the output of `kafka-metadata-quorum describe`.
//!
//! Error messages never quote the input, because it contains addresses and may contain passwords.

use super::{facts, properties};
use crate::scenario::{InputError, words};
use crate::survive::input::lists::MemberListCollector;
use crate::survive::input::settings::redacted_line_error;
use crate::survive::input::source::{InputLine, line_error, non_blank_lines};
use crate::survive::input::{ImportReport, health, hosts, json, names};
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

const VOTERS_PROPERTY: &str = "controller.quorum.voters";
/// The property that replaces [`VOTERS_PROPERTY`] in a dynamic quorum. It need not list all voters.
const BOOTSTRAP_SERVERS_PROPERTY: &str = "controller.quorum.bootstrap.servers";
const QUOTES: [char; 2] = ['"', '\''];

/// The fields of `describe --status` other than the voters.
const STATUS_FIELDS: [&str; 8] = [
    "ClusterId",
    "LeaderId",
    "LeaderEpoch",
    "HighWatermark",
    "MaxFollowerLag",
    "MaxFollowerLagTimeMs",
    "CurrentObservers",
    "Observers",
];
/// The lag, in records, above which a voter may be down.
const LAG_RECORDS_MAX: u64 = 100;
/// The time since a voter's last fetch above which the voter may be down. By default, a fetch times out after 2 s.
const LAST_FETCH_AGE_MS_MAX: u64 = 5_000;
/// The largest controller ID that may appear in a generated node name. Larger IDs are hidden because some
/// installers derive them from IP addresses.
pub(in crate::survive) const PUBLIC_ID_MAX: u64 = 9_999;

/// A controller's ID and its `host:port` address. The address is empty if it is unknown.
pub(in crate::survive) type Voter = (u64, String);

/// Returns whether the text lists KRaft controllers.
pub(super) fn is_config(text: &str) -> bool {
    non_blank_lines(text).any(|line| {
        line.text.starts_with("CurrentVoters:")
            || is_replication_header(line)
            || [VOTERS_PROPERTY, BOOTSTRAP_SERVERS_PROPERTY]
                .iter()
                .any(|key| property_value(line, key).is_some())
    })
}

/// Parses the controller quorum as a cluster.
pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    properties::parse_all(text, report);
    let voters = parse_voters(text, report)?;
    let mut nodes: Vec<_> = voters.iter().map(|(_, host)| Member::new(host)).collect();
    if let Some(line) = non_blank_lines(text).find(|line| nodes.is_empty() && is_config(line.text)) {
        let expected = words!("followed by the output of `kafka-metadata-quorum describe --status`");
        return Err(line_error(line.number, expected, words!("no list of voters")));
    }
    hosts::check_shared_voter_hosts(nodes.iter().map(|node| node.name.as_str()), report);
    let are_small = voters.iter().all(|(id, _)| *id <= PUBLIC_ID_MAX);
    names::assign(&mut nodes, |index| {
        format!("controller-{}", if are_small { voters[index].0 } else { index as u64 + 1 })
    });
    for (node, (id, address)) in nodes.iter_mut().zip(&voters).take(System::KRaft.nodes_max()) {
        report.record_address(&node.name, address);
        mark_down_if_lagging(node, *id, report);
    }
    Ok(Cluster::new(System::KRaft, nodes))
}

/// Marks a controller as down if [`parse_voters`] found that it lags far behind, and removes the assumption that it
/// is running.
pub(in crate::survive) fn mark_down_if_lagging(node: &mut Member, id: u64, report: &mut ImportReport) {
    let assumption = format!("{}:{id}", facts::LAGGING_CONTROLLER.id);
    if report.assumptions.contains(&assumption) {
        report.assumptions.retain(|own| *own != assumption);
        (node.started, node.is_down_after_joining) = (false, true);
    }
}

/// Parses the last list of KRaft voters in the text. The result is empty if the text has no such list.
pub(in crate::survive) fn parse_voters(
    text: &str,
    report: &mut ImportReport,
) -> Result<Vec<Voter>, InputError> {
    let (mut found, mut rest) = (Vec::new(), non_blank_lines(text).peekable());
    while let Some(line) = rest.next() {
        let voters = if let Some(list) = line.text.strip_prefix("CurrentVoters:") {
            parse_current_voters(list).ok_or_else(|| {
                redacted_line_error(line, words!("a complete list of voters from `kafka-metadata-quorum`"))
            })?
        } else if let Some(start) = property_value(line, VOTERS_PROPERTY) {
            // Kubernetes has the name of a variable on one line, and its value on the next.
            let below = rest
                .next_if(|next| start.is_empty() && next.text.starts_with("value:"))
                .inspect(|next| report.mark_handled(*next));
            let mut list =
                below.map_or(start, |next| strip_yaml_block_marker(&next.text["value:".len()..])).to_owned();
            while let Some(next) = rest.next_if(|next| list_continues(&list, next.text)) {
                list.truncate(list.trim_end_matches('\\').len());
                list.push_str(next.text);
                report.mark_handled(next);
            }
            parse_configured_voters(&list).ok_or_else(|| {
                redacted_line_error(line, words!("a list of voters such as `1@host:9093,2@other:9093`"))
            })?
        } else if is_replication_header(line) {
            let rows = std::iter::from_fn(|| {
                parse_replication_row(rest.next_if(|next| parse_replication_row(*next).is_some())?)
            });
            voters_from_replication_rows(&rows.collect::<Vec<_>>(), report)?
        } else {
            parse_quorum_status_line(line, report);
            continue;
        };
        if voter_ids(&voters).len() < voters.len() {
            return Err(redacted_line_error(line, words!("a list of voters with distinct IDs")));
        }
        report.mark_handled(line);
        found.push((line, voters));
    }
    Ok(fill_missing_hosts(&found)
        .into_last_list(Voter::clone, report)
        .into_iter()
        .map(|(_, voter)| voter)
        .collect())
}

/// Marks the line as understood if it normally accompanies a voter list, and records any lag or missing leader that
/// it shows.
fn parse_quorum_status_line(line: InputLine<'_>, report: &mut ImportReport) {
    let (label, rest) = line.text.split_once(':').unwrap_or_default();
    let is_docker = ["docker run ", "-e "].iter().any(|start| line.text.starts_with(start))
        && !line.text.contains("KAFKA_");
    if STATUS_FIELDS.contains(&label) || line.text == "environment:" || is_docker {
        report.mark_handled(line);
    }
    let exceeds = |most| rest.trim().parse().is_ok_and(|value: u64| value > most);
    match label {
        "MaxFollowerLag" if exceeds(LAG_RECORDS_MAX) => record_lagging_controller(line, None, report),
        "MaxFollowerLagTimeMs" if exceeds(LAST_FETCH_AGE_MS_MAX) => {
            record_lagging_controller(line, None, report)
        }
        "LeaderId" if rest.trim() == "-1" => report.record_assumption(&facts::LAGGING_CONTROLLER, ""),
        _ => {}
    }
}

/// Returns the voters from `describe --replication`, whose lag figures supersede any earlier output.
fn voters_from_replication_rows(
    rows: &[ReplicationRow<'_>],
    report: &mut ImportReport,
) -> Result<Vec<Voter>, InputError> {
    report.assumptions.retain(|id| rows.is_empty() || !id.starts_with(facts::LAGGING_CONTROLLER.id));
    rows.iter().for_each(|row| report.mark_handled(row.line));
    let leaders = || rows.iter().filter(|row| row.line.text.ends_with("Leader"));
    health::check_one_leader(&leaders().map(|row| (row.line.number, row.id)).collect::<Vec<_>>())?;
    let now = leaders().find_map(|row| row.last_fetch_ms);
    let voters = rows.iter().filter(|row| !row.line.text.ends_with("Observer"));
    for row in voters.clone() {
        let is_silent = |now| row.last_fetch_ms.is_none_or(|own| own.abs_diff(now) > LAST_FETCH_AGE_MS_MAX);
        if row.lag > Some(LAG_RECORDS_MAX) || now.is_some_and(is_silent) {
            record_lagging_controller(row.line, Some(row.id), report);
        }
    }
    Ok(voters.map(|row| (row.id, String::new())).collect())
}

fn record_lagging_controller(
    InputLine { number: line, .. }: InputLine<'_>,
    id: Option<u64>,
    report: &mut ImportReport,
) {
    let id = id.filter(|id| *id <= PUBLIC_ID_MAX).map(|id| id.to_string());
    report.record_assumption(&facts::LAGGING_CONTROLLER, &id.unwrap_or_default());
    report.notes.push(words!("Line {line}: a controller is far behind the leader, so it may be down.", line));
}

fn voter_ids(voters: &[Voter]) -> BTreeSet<u64> {
    voters.iter().map(|(id, _)| *id).collect()
}

/// Fills in the missing addresses in each voter list from the last list that has the same controller IDs.
fn fill_missing_hosts<'a>(found: &[(InputLine<'a>, Vec<Voter>)]) -> MemberListCollector<'a, Voter> {
    let mut hosts: BTreeMap<_, BTreeMap<u64, String>> = BTreeMap::new();
    for (_, voters) in found {
        let known = voters.iter().filter(|(_, host)| !host.is_empty());
        hosts.entry(voter_ids(voters)).or_default().extend(known.cloned());
    }
    let mut lists = MemberListCollector::new();
    for (line, voters) in found {
        let known = &hosts[&voter_ids(voters)];
        lists.is_last_list_open = false;
        for (id, host) in voters {
            lists.push(*line, (*id, known.get(id).filter(|_| host.is_empty()).unwrap_or(host).clone()));
        }
    }
    lists
}

/// Returns the value that the line assigns to `key`. The key may also be an environment variable such as
/// `KAFKA_CONTROLLER_QUORUM_VOTERS`.
fn property_value<'a>(line: InputLine<'a>, key: &str) -> Option<&'a str> {
    let at = line.text.to_ascii_lowercase().replace('_', ".").find(key)?;
    let rest = line.text[at + key.len()..].trim_start_matches(QUOTES).trim_start();
    let is_name = rest.is_empty() && line.text[..at].contains("name:");
    let is_bare = is_name || rest.split(',').next().and_then(parse_voter).is_some();
    let value = rest.strip_prefix(['=', ':']).or(is_bare.then_some(rest))?;
    (!line.text.starts_with(['#', '!'])).then(|| strip_yaml_block_marker(value))
}

/// Removes the `>-` or `|` that starts a YAML block scalar.
fn strip_yaml_block_marker(value: &str) -> &str {
    value.trim_start_matches([' ', '\t', '>', '|', '-'])
}

/// Whether a line is the heading of `describe --replication`.
fn is_replication_header(line: InputLine<'_>) -> bool {
    line.text.starts_with("NodeId") && line.text.contains("LogEndOffset")
}

/// A row of `describe --replication`.
struct ReplicationRow<'a> {
    line: InputLine<'a>,
    id: u64,
    lag: Option<u64>,
    last_fetch_ms: Option<u64>,
}

fn parse_replication_row(line: InputLine<'_>) -> Option<ReplicationRow<'_>> {
    let cells: Vec<_> = line.text.split_whitespace().filter(|cell| !matches!(*cell, "ms" | "ago")).collect();
    let [id, .., lag, fetched, _, "Leader" | "Follower" | "Observer"] = cells[..] else { return None };
    Some(ReplicationRow {
        line,
        id: id.parse().ok()?,
        lag: lag.parse().ok(),
        last_fetch_ms: fetched.parse().ok(),
    })
}

/// Returns whether the voter list `list` continues on the line `next`.
fn list_continues(list: &str, next: &str) -> bool {
    let start = next.trim_start_matches([',', '"', '\'']).split('@').next().unwrap_or_default();
    list.ends_with(",\\") || next.contains('@') && start.parse::<u64>().is_ok()
}

/// Reads `id@host:port,…`, up to a comment or the next argument of a command.
fn parse_configured_voters(list: &str) -> Option<Vec<Voter>> {
    let words = list.split(|c: char| c == ',' || c.is_whitespace()).map(|word| word.trim_matches(QUOTES));
    let words = words.filter(|word| !word.is_empty()).take_while(|word| !word.starts_with(['#', '-', '\\']));
    let is_truncated = list.ends_with(',');
    words.map(parse_voter).collect::<Option<Vec<_>>>().filter(|voters| !voters.is_empty() && !is_truncated)
}

fn parse_voter(word: &str) -> Option<Voter> {
    let (id, address) = word.split_once('@')?;
    let (_, port) = address.rsplit_once(':').filter(|_| !address.contains('@'))?;
    port.parse::<u16>().ok()?;
    Some((id.parse().ok()?, address.into()))
}

/// Reads `[1,2,3]`, or since Kafka 3.9 `[{"id": 1, "endpoints": ["CONTROLLER://host:port"]}, …]`.
fn parse_current_voters(list: &str) -> Option<Vec<Voter>> {
    let list: Value = serde_json::from_str(list).ok()?;
    let read = |item: &Value| {
        let address = item["endpoints"][0].as_str().and_then(|url| url.split_once("://"));
        Some((item.get("id").unwrap_or(item).as_u64()?, address.map_or("", |(_, address)| address).into()))
    };
    json::array_items(&list).iter().map(read).collect::<Option<Vec<_>>>().filter(|voters| !voters.is_empty())
}

#[cfg(test)]
mod tests {
    use crate::survive::import::tests::{KRAFT, notes, refusal, summary};

    #[test]
    fn the_voters_however_they_are_given() {
        assert_eq!(summary(KRAFT), "ctl-a 1, ctl-b 1, controller-3 1");
        for text in [
            "controller.quorum.voters = 1@a:9093, 2@b:9093",
            "controller.quorum.voters=1@a:9093,\\\n  2@b:9093\nnode.id=1",
            "environment:\n  KAFKA_CONTROLLER_QUORUM_VOTERS: '1@a:9093,2@b:9093' # both",
            "KAFKA_CONTROLLER_QUORUM_VOTERS: >-\n  1@a:9093,\n  2@b:9093",
            "- name: KAFKA_CONTROLLER_QUORUM_VOTERS\n  value: \"1@a:9093,2@b:9093\"",
            "docker run -e KAFKA_CFG_CONTROLLER_QUORUM_VOTERS=1@a:9093,2@b:9093 \\\n -e X=1 kafka",
            r#"CurrentVoters: [{"id": 1, "endpoints": ["C://a:9093"]}, {"id": 2, "endpoints": ["C://b:9093"]}]"#,
        ] {
            assert_eq!((summary(text), notes(text)), ("a 1, b 1".into(), String::new()), "{text}");
        }
        assert_eq!(summary("LeaderId: 7\nCurrentVoters:  [7,8]"), "controller-7 1, controller-8 1");
    }

    #[test]
    fn the_same_ids_without_hosts_are_the_same_voters() {
        let config = "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093";
        for text in [format!("{config}\nCurrentVoters: [1,2,3]"), format!("CurrentVoters: [3,1,2]\n{config}")]
        {
            assert_eq!((summary(&text), notes(&text)), ("a 1, b 1, c 1".into(), String::new()), "{text}");
        }
        for other in ["CurrentVoters: [1,2,4]", &config.replace("@c", "@d")] {
            assert!(notes(&format!("{config}\n{other}")).starts_with("Line 2: another list"), "{other}");
        }
    }

    #[test]
    fn replication_rows_give_the_voters_and_their_lag() {
        let text = "NodeId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status\n\
                    7 900 0 1 1 Leader\n8 900 0 1 1 Follower\n1 0 900 1 1 Observer";
        assert_eq!((summary(text), notes(text)), ("controller-7 1, controller-8 1".into(), String::new()));
        assert!(
            notes(&text.replace("Observer", "Follower")).starts_with("Line 4: a controller is far behind")
        );
    }

    #[test]
    fn incomplete_lists_are_rejected() {
        for rest in [
            "voters=1@a:9093,2b:9093",
            "voters=1@a:9093,1@b:9093",
            "voters=1@a:9093,",
            "voters=${ALL}",
            "bootstrap.servers=a:9093",
        ] {
            assert_eq!(refusal(&format!("node.id=1\ncontroller.quorum.{rest}")).path, "line 2", "{rest}");
        }
    }
}
