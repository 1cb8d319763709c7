//! Imports the output of `consul operator raft list-peers`, optionally with that of `autopilot get-config` and
//! `consul members`.
//!
//! Nomad prints the same table. Nomad's rows are ignored, and the input is rejected if it has no other rows.

use super::facts;
use crate::scenario::{InputError, words};
use crate::survive::input::lists::{
    MemberList, MemberListCollector, duplicate_member_error, first_row_after_gap, gap_reason,
    report_possible_other_cluster,
};
use crate::survive::input::source::{InputLine, line_error, non_blank_lines};
use crate::survive::input::{ImportReport, health, hosts};
use crate::survive::model::facts::{LAST_MEMBER_LIST_IS_CURRENT, UNMODELLED_SETTING};
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::BTreeSet;

/// The autopilot settings that the analysis models.
const MODELLED_SETTINGS: [&str; 2] = ["CleanupDeadServers", "MinQuorum"];

/// The settings that, when non-empty, make Consul Enterprise promote and demote servers automatically.
const ENTERPRISE_TAG_SETTINGS: [&str; 2] = ["RedundancyZoneTag", "UpgradeVersionTag"];

/// The autopilot settings that only affect when a server counts as healthy or is promoted.
const IGNORED_SETTINGS: [&str; 4] =
    ["LastContactThreshold", "MaxTrailingLogs", "ServerStabilizationTime", "DisableUpgradeMigration"];

/// The default of `MaxTrailingLogs`. Autopilot considers a server unhealthy if it trails by more commits.
const TRAILING_LOGS_MAX: u64 = 250;

/// The name of a server that is still in the Raft configuration, but no longer a known member.
const STALE_SERVER_NAME: &str = "(unknown)";

/// A row of `consul operator raft list-peers`, which describes one server.
struct Peer<'a> {
    node_name: &'a str,
    id: &'a str,
    address: &'a str,
    is_leader: bool,
    is_voter: bool,
}

/// A row of `consul members`.
struct Agent<'a> {
    line_number: usize,
    node_name: &'a str,
    address: &'a str,
    is_alive: bool,
}

impl Peer<'_> {
    /// Returns whether the agent is this server. If the names differ by a suffix, the addresses must match too,
    /// because `members -wan` appends the data centre and another data centre may use the same names.
    fn matches_agent(&self, Agent { node_name: node, address, .. }: &Agent<'_>) -> bool {
        *node == self.node_name
            || hosts::is_same_host(node, self.node_name) && hosts::is_same_host(address, self.address)
    }

    /// Returns whether this is a Nomad server rather than a Consul server. It checks for either product's default
    /// port first, and then for a pasted Nomad command or a name ending in `.global`.
    fn is_nomad_server(&self, is_nomad_command: bool) -> bool {
        self.address.ends_with(":4647")
            || !self.address.ends_with(":8300") && (is_nomad_command || self.node_name.ends_with(".global"))
    }
}

/// Returns whether the text contains a row of the `list-peers` table.
pub(super) fn is_peer_list(text: &str) -> bool {
    non_blank_lines(text).any(|line| parse_peer(line.text).is_some())
}

/// Parses the servers and the autopilot settings as a cluster.
pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    let (mut lists, mut settings, mut agents) = (MemberListCollector::new(), Vec::new(), Vec::new());
    let (mut is_in_table, mut is_nomad_command, mut first_nomad_line) = (false, false, None);
    for line in non_blank_lines(text) {
        if let Some(peer) = parse_peer(line.text) {
            if peer.is_nomad_server(is_nomad_command) {
                first_nomad_line.get_or_insert(line.number);
            } else {
                report.mark_handled(line);
                lists.close_at_new_file(line, report);
                lists.push(line, peer);
            }
            is_in_table = true;
            continue;
        }
        let words: Vec<&str> = line.text.split_whitespace().collect();
        if let Some([program, _]) = words.windows(2).find(|pair| pair[1] == "operator") {
            is_nomad_command = program.ends_with("nomad");
        }
        let has_address = !line.is_prompt() && words.iter().skip(1).any(|word| is_id_or_address(word));
        let has_vote = words.windows(2).any(|pair| matches!(pair, ["leader" | "follower", "true" | "false"]));
        match words.as_slice() {
            [key, "=", value] if MODELLED_SETTINGS.contains(key) && !is_nomad_command => {
                settings.push((line, parse_autopilot_option(line, key, value)?))
            }
            [key, "=", "\"\""] if ENTERPRISE_TAG_SETTINGS.contains(key) => report.mark_handled(line),
            [key, "=", _] if IGNORED_SETTINGS.contains(key) => report.mark_handled(line),
            ["Node", "ID" | "Address", ..] => report.mark_handled(line),
            [node_name, address, status @ ("alive" | "failed" | "leaving" | "left"), _, ..]
                if has_address =>
            {
                agents.push(Agent {
                    line_number: line.number,
                    node_name,
                    address,
                    is_alive: *status == "alive",
                });
                report.mark_handled(line);
            }
            [key, "=", _] if ENTERPRISE_TAG_SETTINGS.contains(key) => {
                report.record_unmodelled_setting(line, &UNMODELLED_SETTING, key)
            }
            _ if is_in_table && (has_address || has_vote) => {
                return Err(line.to_error(words!("a complete row of `consul operator raft list-peers`")));
            }
            _ if has_address || has_vote || MODELLED_SETTINGS.iter().any(|key| line.text.contains(key)) => {
                report.mark_unread_config(line)
            }
            _ => {}
        }
        // Neither a comment nor the end of a wrapped row ends a list.
        is_in_table = words.starts_with(&["Node", "ID"]);
        lists.is_last_list_open &= !is_in_table && !line.is_prompt() && !line.text.contains("list-peers");
    }
    let peers = lists.into_last_list(|peer| (peer.id, peer.is_voter), report);
    let is_replaced = report.assumptions.iter().any(|id| id == LAST_MEMBER_LIST_IS_CURRENT.id);
    let start = peers.first().map(|(line, _)| line.number);
    if let (None, Some(number)) = (start, first_nomad_line) {
        let found = words!("a Nomad server, which Quorate does not model");
        return Err(line_error(number, words!("a Consul server"), found));
    }
    // If there are several lists, settings above the last list may belong to another cluster.
    settings.retain(|(line, _)| !is_replaced || Some(line.number) > start);
    settings.iter().for_each(|(line, _)| report.mark_handled(*line));
    if !settings.iter().any(|(_, (name, _))| name == "cleanup_dead_servers") {
        report.record_assumption(&facts::AUTOPILOT_DEFAULTS, "");
    }
    if let Some(line) = first_row_after_gap(text, &peers).or_else(|| first_row_after_label(text, &peers)) {
        report_possible_other_cluster(line.number, gap_reason(), report);
    }
    let options = settings.into_iter().map(|(_, option)| option).collect();
    Ok(Cluster { options, ..Cluster::new(System::Consul, members_from_peers(&peers, &agents, report)?) })
}

/// Returns the first row that follows a comment or a label, such as `dc2:`, in the middle of the peer list.
fn first_row_after_label<'a>(text: &str, peers: &MemberList<'a, Peer<'a>>) -> Option<InputLine<'a>> {
    let first = peers.first()?.0.number;
    let label = non_blank_lines(text)
        .find(|line| line.number > first && (line.text.starts_with('#') || line.text.ends_with(':')))?;
    peers.iter().map(|(line, _)| *line).find(|line| line.number > label.number)
}

/// Converts a peer list to cluster members, and marks unhealthy servers as down.
fn members_from_peers(
    peers: &MemberList<'_, Peer<'_>>,
    agents: &[Agent<'_>],
    report: &mut ImportReport,
) -> Result<Vec<Member>, InputError> {
    let leaders: Vec<_> =
        peers.iter().filter(|(_, peer)| peer.is_leader).map(|(line, peer)| (line.number, peer.id)).collect();
    health::check_one_leader(&leaders)?;
    if leaders.is_empty() {
        report.record_assumption(&facts::LAGGING_VOTER, "");
    }
    hosts::check_shared_voter_hosts(
        peers.iter().filter(|(_, peer)| peer.is_voter).map(|(_, peer)| peer.address),
        report,
    );
    let member = |peer: &Peer<'_>| Member {
        learner: !peer.is_voter,
        ..Member::new(peer.node_name.replace(STALE_SERVER_NAME, ""))
    };
    let mut nodes: Vec<_> = peers.iter().map(|(_, peer)| member(peer)).collect();
    report.name_nodes(&mut nodes, "consul");
    let lists_servers =
        agents.iter().any(|own| own.is_alive && peers.iter().any(|(_, peer)| peer.matches_agent(own)));
    let mut ids = BTreeSet::new();
    for ((line, peer), node) in peers.iter().zip(&mut nodes) {
        if !ids.insert(peer.id) {
            return Err(duplicate_member_error(*line));
        }
        report.record_address(&node.name, peer.address);
        if peer.node_name.contains('.') {
            report.record_address(&node.name, peer.node_name);
        }
        let lag = line.text.split_whitespace().nth(7).and_then(|word| word.parse::<u64>().ok());
        let is_missing = lists_servers && !agents.iter().any(|own| peer.matches_agent(own));
        let may_be_peer = |own: &Agent<'_>| {
            peer.matches_agent(own) || !lists_servers && hosts::is_same_host(own.node_name, peer.node_name)
        };
        if peer.node_name == STALE_SERVER_NAME || lag > Some(TRAILING_LOGS_MAX) || is_missing {
            health::mark_down(node, line.number, report);
        } else if let Some(agent) = agents.iter().find(|own| !own.is_alive && may_be_peer(own)) {
            health::mark_down(node, agent.line_number, report);
        }
        if node.learner {
            report.record_assumption(&facts::NON_VOTERS_NOT_PROMOTED, "");
        }
    }
    Ok(nodes)
}

fn parse_autopilot_option(
    line: InputLine<'_>,
    key: &str,
    value: &str,
) -> Result<(String, Value), InputError> {
    match (key, value) {
        ("MinQuorum", _) => Ok(("min_quorum".into(), line.parse_u64(value)?.into())),
        (_, "true" | "false") => Ok(("cleanup_dead_servers".into(), value.into())),
        _ => Err(line.to_error(words!("true or false"))),
    }
}

/// Parses a row of the form `node id address state voter`, ignoring the extra columns of later Consul versions.
fn parse_peer(line: &str) -> Option<Peer<'_>> {
    let words: Vec<&str> = line.split_whitespace().take(5).collect();
    let [node_name, id, address, state @ ("leader" | "follower"), voter] = words[..] else { return None };
    let is_voter = voter.parse().ok().filter(|_| address.contains(':') && !node_name.starts_with('#'))?;
    Some(Peer { node_name, id, address, is_leader: state == "leader", is_voter })
}

/// Whether a word is `host:port`, or the start of a UUID.
fn is_id_or_address(word: &str) -> bool {
    let start = word.split('-').next().unwrap_or(word);
    word.rsplit_once(':').is_some_and(|(_, port)| port.len() > 2 && port.parse::<u16>().is_ok())
        || start.len() == 8 && u32::from_str_radix(start, 16).is_ok()
}

#[cfg(test)]
mod tests {
    use crate::survive::import;
    use crate::survive::import::tests::{CONSUL, cluster, notes, refusal, summary};
    use serde_json::{Value, json};

    #[test]
    fn servers_and_their_autopilot() {
        assert_eq!(summary(CONSUL), "kv-a 1, kv-b 1, consul-3 1, kv-d learner");
        let text = format!(
            "{CONSUL}$ consul operator autopilot get-config\nCleanupDeadServers = false\nMinQuorum = 3"
        );
        assert_eq!(notes(&format!("{text}\nRedundancyZoneTag = \"\"")), notes(CONSUL));
        let options = Value::from(import(&text).expect("a cluster").cluster.options);
        assert_eq!(options, json!({"cleanup_dead_servers": "false", "min_quorum": 3}));
    }

    #[test]
    fn nomad_is_not_taken_for_consul() {
        let nomad = CONSUL.replace(":8300", ":4647");
        let moved = CONSUL.replace(":8300", ":5647");
        let asked = format!("$ nomad operator raft list-peers\n{moved}");
        for text in [&nomad, &asked, "a.global 1 10.0.0.1:5647 leader true"] {
            assert!(refusal(text).to_string().contains("a Nomad server"), "{text}");
        }
        assert_eq!(
            summary(&format!("me@nomad:~$ consul operator raft list-peers\n{moved}")),
            summary(CONSUL)
        );
        let both = format!("{CONSUL}{nomad}$ nomad operator autopilot get-config\nMinQuorum = 3");
        assert_eq!(summary(&both), summary(CONSUL));
        assert!(import(&both).expect("a cluster").cluster.options.is_empty());
        assert!(notes(&both).starts_with("Line 7 to line 12: this looks like"));
    }

    #[test]
    fn a_list_ends_only_where_another_begins() {
        assert_eq!(cluster(&CONSUL.replace("\nkv-d", "\ncommits\nkv-d")), cluster(CONSUL));
        for label in ["\n# new\nkv-d", "\ndc2:\nkv-d"] {
            let text = CONSUL.replace("\nkv-d", label);
            assert_eq!(summary(&text), summary(CONSUL));
            assert!(notes(&text).starts_with("Line 6: the list has a gap"), "{label}");
        }
        let asked_again =
            format!("{CONSUL}# consul operator raft list-peers -stale\nfar 1 10.0.0.9:8300 follower true");
        assert_eq!(summary(&asked_again), "far 1");
        assert_eq!(refusal(&format!("{CONSUL}far 1 10.0.0.9:8300 leader true")).path, "line 6");
        let spaced = CONSUL.replace("\nkv-d", "\n\nkv-d");
        assert_eq!(summary(&spaced), summary(CONSUL));
        assert!(notes(&spaced).starts_with("Line 6: the list has a gap"));
        let two = format!("{CONSUL}MinQuorum = 3\n$ next\nfar 1 10.0.0.9:8300 leader true");
        assert!(import(&two).expect("a cluster").cluster.options.is_empty());
        assert!(notes(&two).contains("Line 6: this looks like"));
    }

    #[test]
    fn every_row_is_accounted_for() {
        for (whole, broken) in
            [("leader ", "leadr "), ("false", "fal"), ("kv-d", "#kv-d"), ("kv-d", "> kv-d")]
        {
            assert!(refusal(&CONSUL.replace(whole, broken)).to_string().contains("a complete row"));
        }
        let two = format!("{CONSUL}Node ID Address State Voter\nfar 1 10.0.0.9:8300 leader true");
        assert_eq!(summary(&two), "far 1");
        assert!(notes(&two).starts_with("Line 7: another list"));
        let members = format!("{CONSUL}Node Address Status Type\nweb 10.0.0.9:8301 alive client");
        assert_eq!(cluster(&members), cluster(CONSUL));
    }
}
