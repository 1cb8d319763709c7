//! Imports the `nodelist` and `quorum` sections of `corosync.conf`, using the defaults of corosync's
//! `votequorum_readconfig`.

use super::facts;
use crate::scenario::{InputError, words};
use crate::survive::input::lists::{duplicate_member_error, report_replaced_list};
use crate::survive::input::source::{InputLine, file_error, line_error, non_blank_lines};
use crate::survive::input::{ImportReport, names};
use crate::survive::model::facts::UNMODELLED_SETTING;
use crate::survive::model::{Cluster, Member, System};
use serde_json::Value;
use std::collections::BTreeSet;
use std::net::Ipv4Addr;

/// The maximum nesting depth of sections. corosync itself uses three levels.
const SECTION_DEPTH_MAX: usize = 8;

const NODES_MAX: u64 = System::Corosync.nodes_max() as u64;

/// The largest node ID that is imported unchanged. Larger IDs are usually IPv4 addresses written as one number.
const ID_MAX: u64 = 999;

/// The settings that affect the quorum, but only if they appear in the correct section.
#[rustfmt::skip]
const QUORUM_SETTINGS: [&str; 14] = [
    "two_node", "wait_for_all", "last_man_standing", "last_man_standing_window", "auto_tie_breaker",
    "auto_tie_breaker_node", "expected_votes", "allow_downscale", "votes", "quorum_votes", "node", "device",
    "algorithm", "tie_breaker",
];

/// A `key: value` line, or the opening of a section.
struct ConfigEntry<'a> {
    line: InputLine<'a>,
    /// The enclosing sections and the key, joined by dots, such as `quorum.device.votes`.
    path: String,
    /// The setting's value, or `None` if the line opens a section.
    value: Option<&'a str>,
}

/// The nodes, with their IDs as they appear in the file.
#[derive(Default)]
pub(super) struct Nodelist {
    /// The nodes. The last node may be a quorum device, which has no ID.
    pub nodes: Vec<Member>,
    pub ids: Vec<u64>,
    /// The addresses of each node, separated by commas.
    pub addresses: Vec<String>,
    /// Whether the IDs are just positions in the list, because the file does not give the real IDs.
    pub are_ids_guessed: bool,
}

/// Returns whether the text contains a `totem`, `nodelist` or `quorum` section.
pub(super) fn is_config(text: &str) -> bool {
    non_blank_lines(text)
        .any(|line| matches!(parse_section_start(line.text), Some("totem" | "nodelist" | "quorum")))
}

/// Parses `corosync.conf` as a cluster. The quorum device, if any, becomes the last node.
pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    let entries = parse_entries(text)?;
    for entry in &entries {
        if entry.is_misplaced() {
            report.mark_unread_config(entry.line);
        } else if entry.value.is_none()
            || entry.path.contains('.') && !entry.line.text.starts_with(&entry.path)
        {
            report.mark_handled(entry.line);
        }
    }
    let entries = entries_of_last_file(entries, report);
    let mut list = parse_nodelist(&entries, report)?;
    if find_setting(&entries, "quorum.provider").is_none() {
        report.record_assumption(&facts::PROVIDER_IS_VOTEQUORUM, "");
    }
    let mut cluster = Cluster::new(System::Corosync, Vec::new());
    let device = parse_quorum_device(&entries, &list, report)?;
    for ConfigEntry { line, path, value } in &entries {
        let (Some(key), Some(value)) = (path.strip_prefix("quorum."), *value) else { continue };
        if (device.is_some() || !key.starts_with("device."))
            && let Some(option) = parse_quorum_option(*line, key, value, &list, report)?
        {
            cluster.options.insert(key.trim_start_matches("device.net.").into(), option);
        }
    }
    let breaks_ties = device.is_some() || cluster.options.get("auto_tie_breaker") == Some(&true.into());
    if list.are_ids_guessed && breaks_ties {
        report.record_assumption(&facts::NODE_IDS_IN_LIST_ORDER, "");
    }
    let ring = list.nodes.len();
    list.nodes.extend(device);
    list.addresses.extend(find_setting(&entries, "quorum.device.net.host").map(|(_, host)| host.into()));
    cluster.nodes = list.to_named_members(report);
    cluster.check().map_err(|error| locate_error_in_config(error, &entries, ring))?;
    super::quorumtool::accept_status_if_consistent(text, &cluster, report)?;
    Ok(cluster)
}

/// Returns the entries of the last file if several files were pasted. Each file has one `nodelist`, and a repeated
/// section starts the next file.
fn entries_of_last_file<'a>(
    mut entries: Vec<ConfigEntry<'a>>,
    report: &mut ImportReport,
) -> Vec<ConfigEntry<'a>> {
    let lists: Vec<_> = (0..entries.len()).filter(|at| entries[*at].path == "nodelist").collect();
    let [.., earlier, last] = lists[..] else { return entries };
    let lines = [last, earlier].map(|at| entries[at].line.number);
    let (mut seen, mut start) = (BTreeSet::new(), 0);
    for (at, entry) in entries[..=last].iter().enumerate() {
        let is_section = entry.value.is_none() && !entry.path.contains('.');
        if is_section && !seen.insert(&entry.path) && seen.iter().any(|path| *path == "nodelist") {
            (seen, start) = (BTreeSet::from([&entry.path]), at);
        }
    }
    let file = entries.split_off(start);
    // Every node has a copy of the same file.
    let is_same = |(a, b): (&ConfigEntry<'_>, &ConfigEntry<'_>)| (&a.path, a.value) == (&b.path, b.value);
    if !entries
        .chunks(file.len())
        .all(|other| other.len() == file.len() && other.iter().zip(&file).all(is_same))
    {
        report_replaced_list(lines[0], lines[1], report);
    }
    file
}

impl ConfigEntry<'_> {
    /// Returns whether this entry looks like a quorum setting but appears in a section where corosync ignores it.
    fn is_misplaced(&self) -> bool {
        match self.path.strip_prefix("nodelist.node.") {
            Some(key) => !(matches!(key, "name" | "nodeid" | "quorum_votes") || key.ends_with("_addr")),
            None if self.path.starts_with("quorum.") || self.path == "nodelist.node" => false,
            None => self.path.rsplit('.').next().is_some_and(|key| QUORUM_SETTINGS.contains(&key)),
        }
    }
}

/// Rewrites an error about an option or the device's votes so that it points to a line of `corosync.conf` instead
/// of a JSON path.
fn locate_error_in_config(error: InputError, entries: &[ConfigEntry<'_>], device: usize) -> InputError {
    let votes = (error.path == format!("nodes[{device}].votes")).then_some("device.votes");
    let key = error.path.strip_prefix("options.").or(votes);
    let Some((line, _)) = key.and_then(|key| find_setting(entries, &format!("quorum.{key}"))) else {
        return error;
    };
    line.to_error(error.expected)
}

/// Converts a setting in the `quorum` section to the value of a cluster option, or returns `None` if it sets no option.
fn parse_quorum_option(
    line: InputLine<'_>,
    key: &str,
    value: &str,
    list: &Nodelist,
    report: &mut ImportReport,
) -> Result<Option<Value>, InputError> {
    let id = |word: &str| {
        let id = word.parse().ok().filter(|id| list.ids.contains(id));
        id.map(|id| list.public_id(id))
            .ok_or_else(|| line.to_error(words!("set to `lowest`, `highest` or the IDs of listed nodes")))
    };
    let option = match (key, value) {
        ("two_node" | "wait_for_all" | "last_man_standing" | "auto_tie_breaker", _) => {
            (line.parse_u64(value)? != 0).into()
        }
        // corosync treats `expected_votes: 0` as unset.
        ("expected_votes", "0") => return Ok(None),
        ("last_man_standing_window" | "expected_votes", _) => line.parse_u64(value)?.into(),
        ("auto_tie_breaker_node" | "device.net.tie_breaker", "lowest" | "highest")
        | ("device.net.algorithm", "ffsplit" | "lms") => value.into(),
        ("auto_tie_breaker_node", _) => value.split_whitespace().map(id).collect::<Result<Value, _>>()?,
        ("device.net.tie_breaker", _) => id(value)?.into(),
        _ => return check_unmodelled_setting(line, key, value, report).map(|()| None),
    };
    Ok(Some(option))
}

/// Reports or rejects a `quorum` setting that has no corresponding cluster option, unless the setting is harmless.
fn check_unmodelled_setting(
    line: InputLine<'_>,
    key: &str,
    value: &str,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    match (key, value) {
        // These settings have their default values, are parsed with the device, or only affect the connection to
        // the device.
        ("provider", "corosync_votequorum")
        | ("device.model", "net")
        | ("votes", "1")
        | ("allow_downscale" | "expected_votes_tracking" | "device.master_wins", "0")
        | ("device.heuristics.mode", "off")
        | ("device.votes" | "device.timeout" | "device.sync_timeout" | "device.net.connect_timeout", _)
        | ("device.net.host" | "device.net.port" | "device.net.tls" | "device.net.force_ip_version", _) => {}
        ("provider" | "allow_downscale" | "device.model" | "device.net.algorithm", _) => {
            return Err(line.unsupported_setting_error());
        }
        ("votes" | "expected_votes_tracking" | "device.master_wins" | "device.heuristics.mode", _) => {
            report.record_unmodelled_setting(line, &UNMODELLED_SETTING, key);
        }
        // Heuristics run only if `mode` says so.
        _ if key.starts_with("device.heuristics.") => {}
        _ => report.mark_unread_config(line),
    }
    Ok(())
}

/// Parses the quorum device, or returns `None` if there is no usable device.
fn parse_quorum_device(
    entries: &[ConfigEntry<'_>],
    list: &Nodelist,
    report: &mut ImportReport,
) -> Result<Option<Member>, InputError> {
    let Some((model, _)) =
        find_setting(entries, "quorum.device.model").filter(|(_, model)| !model.is_empty())
    else {
        if let Some(section) = entries.iter().find(|entry| entry.path == "quorum.device") {
            report.notes.push(words!(
                "Line {line}: the device has no `model`, so corosync does not use it.",
                line = section.line.number
            ));
        }
        return Ok(None);
    };
    let votes = if let Some((line, votes)) = find_setting(entries, "quorum.device.votes") {
        line.parse_u64(votes)?.into()
    } else if list.nodes.iter().all(|node| node.votes.get() == 1) {
        // The default does not depend on the algorithm, although `ffsplit` is designed for one vote.
        let votes = list.nodes.len().saturating_sub(1) as u64;
        let algorithm = find_setting(entries, "quorum.device.net.algorithm");
        if let Some((line, "ffsplit")) = algorithm.filter(|_| votes != 1) {
            return Err(line.to_error(words!("`lms`, unless the device has `votes: 1`")));
        }
        if votes != 1 && algorithm.is_none() {
            report.notes.push(words!(
                "Line {line}: the device has no `votes`, so corosync gives it {votes}, though `ffsplit` needs `votes: 1`.",
                line = model.number,
                votes
            ));
        }
        votes.into()
    } else {
        return Err(model.to_error(words!(
            "followed by the device's `votes`, because not every node has exactly one vote"
        )));
    };
    Ok(Some(Member { arbiter: true, votes, ..Member::new("") }))
}

fn parse_nodelist(entries: &[ConfigEntry<'_>], report: &mut ImportReport) -> Result<Nodelist, InputError> {
    let (mut nodes, mut ids, mut addresses) = (Vec::new(), Vec::new(), Vec::new());
    for node in entries.chunk_by(|_, next| next.path.starts_with("nodelist.node.")) {
        let Some(opening) = node.first().filter(|entry| entry.path == "nodelist.node") else { continue };
        if nodes.len() as u64 == NODES_MAX {
            return Err(opening.line.to_error(words!("one of at most {NODES_MAX} nodes", NODES_MAX)));
        }
        let field = |key| find_setting(node, &format!("nodelist.node.{key}"));
        let address = field("ring0_addr").map_or("", |(_, address)| address);
        let name = field("name").map(|(_, name)| name).filter(|name| names::redact_name(name).is_some());
        let mut member = Member::new(name.unwrap_or(address));
        if let Some((line, votes)) = field("quorum_votes") {
            member.votes = line.parse_u64(votes)?.into();
        }
        let id = match field("nodeid") {
            Some((line, id)) => Some(line.parse_u64(id)?),
            // corosync 2 derives a missing ID from the IPv4 address.
            None => address.parse().ok().map(|address: Ipv4Addr| address.to_bits().into()),
        };
        if id.is_some() && ids.contains(&id) {
            let line = field("nodeid").map_or(opening.line, |(line, _)| line);
            return Err(duplicate_member_error(line));
        }
        let known = ["ring0_addr", "ring1_addr", "name"].map(|key| field(key).map_or("", |(_, own)| own));
        addresses.push(known.join(","));
        ids.push(id);
        nodes.push(member);
    }
    if nodes.is_empty() {
        nodes.resize(infer_node_count(entries)?, Member::new(""));
        addresses.resize(nodes.len(), String::new());
        report.record_assumption(&facts::ONE_VOTE_EACH, "");
    }
    let are_ids_guessed = ids.is_empty() || ids.contains(&None);
    let ids = if are_ids_guessed {
        (1..=nodes.len() as u64).collect()
    } else {
        ids.into_iter().flatten().collect()
    };
    Ok(Nodelist { nodes, ids, addresses, are_ids_guessed })
}

/// Infers the number of nodes from `expected_votes` for a multicast cluster, which has no `nodelist`.
fn infer_node_count(entries: &[ConfigEntry<'_>]) -> Result<usize, InputError> {
    let Some((line, votes)) = find_setting(entries, "quorum.expected_votes") else {
        let expected = words!("a `corosync.conf` with a `nodelist` or `expected_votes`");
        return Err(file_error(expected, words!("a file with neither")));
    };
    let device =
        find_setting(entries, "quorum.device.votes").map_or(Ok(0), |(line, votes)| line.parse_u64(votes))?;
    let count = line.parse_u64(votes)?.saturating_sub(device);
    if !(1..=NODES_MAX).contains(&count) {
        return Err(line.to_error(words!(
            "a vote count for 1 to {NODES_MAX} nodes, because there is no `nodelist`",
            NODES_MAX
        )));
    }
    Ok(count as usize)
}

impl Nodelist {
    /// Returns the nodes with their final IDs and names.
    pub(crate) fn to_named_members(&self, report: &mut ImportReport) -> Vec<Member> {
        let mut nodes = self.nodes.clone();
        // IDs are omitted if they equal the nodes' positions in the list.
        if self.ids.iter().zip(1..).any(|(&id, number)| self.public_id(id) != number) {
            nodes.iter_mut().zip(&self.ids).for_each(|(node, id)| node.id = Some(self.public_id(*id)));
        }
        let numbered = |index| {
            self.ids.get(index).map_or("qdevice".into(), |&id| format!("node-{}", self.public_id(id)))
        };
        names::assign(&mut nodes, numbered);
        nodes.iter().zip(&self.addresses).for_each(|(node, own)| report.record_address(&node.name, own));
        nodes
    }

    /// Returns the ID unchanged, or its rank if the IDs might reveal IP addresses. Tie-breaking depends only on the
    /// order of the IDs.
    fn public_id(&self, id: u64) -> u64 {
        let are_small = self.ids.iter().all(|&id| id <= ID_MAX);
        if are_small { id } else { self.ids.iter().filter(|&&other| other <= id).count() as u64 }
    }
}

/// Returns the line and value of the last setting with this path, because later settings override earlier ones.
fn find_setting<'a>(entries: &[ConfigEntry<'a>], path: &str) -> Option<(InputLine<'a>, &'a str)> {
    entries.iter().rev().find_map(|entry| Some((entry.line, entry.value.filter(|_| entry.path == path)?)))
}

/// Returns the name of the section that the line opens, if any.
fn parse_section_start(line: &str) -> Option<&str> {
    let name = strip_comment(line).strip_suffix('{')?.trim_end();
    (name.len() <= 64 && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_')).then_some(name)
}

/// Removes a trailing `#` comment. corosync supports only whole-line comments, but tutorials often annotate
/// settings this way.
fn strip_comment(line: &str) -> &str {
    line.split('#').next().unwrap_or(line).trim_end()
}

fn parse_entries(text: &str) -> Result<Vec<ConfigEntry<'_>>, InputError> {
    let (mut entries, mut open) = (Vec::new(), Vec::<(&str, InputLine<'_>)>::new());
    for line in non_blank_lines(text) {
        let path = |last| open.iter().map(|(name, _)| *name).chain([last]).collect::<Vec<_>>().join(".");
        let content = strip_comment(line.text);
        let setting =
            content.split_once(':').filter(|(key, _)| !key.contains(['{', '}']) && !content.ends_with('{'));
        if let Some(name) = parse_section_start(content).filter(|_| open.len() < SECTION_DEPTH_MAX) {
            // corosync would nest this section in the previous one, and then report a missing brace at the end of
            // the file.
            if let Some((_, outer)) =
                open.last().filter(|(outer, _)| *outer == name || matches!(name, "nodelist" | "quorum"))
            {
                return Err(unclosed_section_error(*outer));
            }
            entries.push(ConfigEntry { line, path: path(name), value: None });
            open.push((name, line));
        } else if content == "}" {
            open.pop().ok_or_else(|| line.to_error(words!("the end of an open section")))?;
        } else if let Some((key, value)) = content
            .split_once('=')
            .filter(|(key, _)| open.is_empty() && QUORUM_SETTINGS.contains(&key.trim()))
        {
            entries.push(ConfigEntry { line, path: key.trim().into(), value: Some(value) });
        } else if content.is_empty() || open.is_empty() && setting.is_none() && !content.contains('{') {
            // Text outside all sections is ignored, because it may be a shell prompt.
        } else if let Some((key, value)) = setting {
            entries.push(ConfigEntry { line, path: path(key.trim()), value: Some(value.trim()) });
        } else {
            return Err(line.to_error(words!("`key: value`, or the start or end of a section")));
        }
    }
    open.last().map_or(Ok(entries), |(_, line)| Err(unclosed_section_error(*line)))
}

fn unclosed_section_error(opening: InputLine<'_>) -> InputError {
    let found = words!("a section without a closing brace");
    line_error(opening.number, words!("the start of a complete section"), found)
}

#[cfg(test)]
mod tests;
