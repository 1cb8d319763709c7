//! Parses the output of `etcdctl endpoint health` and `endpoint status` in all output formats.

use super::facts::UNHEALTHY;
use super::import::{MemberWithUrls, parse_field, split_cells};
use crate::scenario::InputError;
use crate::survive::input::health::{check_one_leader, degraded_cluster_error, mark_down};
use crate::survive::input::source::{InputLine, non_blank_lines};
use crate::survive::input::{ImportReport, json};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The lag, in log entries, above which a member is stale. `etcdctl` queries members one at a time, so some lag is
/// normal.
const LAG_ENTRIES_MAX: u64 = 1_000;

const FAILURE_MESSAGES: [&str; 4] =
    [" is unhealthy", " is unreachable", "Failed to get the status", "no leader"];

/// The health or status that `etcdctl` reported for one endpoint.
#[derive(Default)]
pub(super) struct EndpointStatus<'a> {
    line_number: usize,
    endpoint: &'a str,
    has_failed: bool,
    leader: Option<u64>,
    term: Option<u64>,
    raft_index: Option<u64>,
}

/// Marks members as down if the endpoint output shows that they have failed or are stale.
pub(super) fn mark_unhealthy_members(
    text: &str,
    members: &mut [MemberWithUrls],
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let (mut checks, mut commands, mut has_error) =
        (parse_json_or_fields(text, report), BTreeMap::new(), false);
    for line in non_blank_lines(text) {
        // An alarm stops writes in the whole cluster.
        if ["NOSPACE", "CORRUPT"].iter().any(|alarm| line.text.contains(alarm)) {
            return Err(degraded_cluster_error(line.number));
        } else if line.text.starts_with("{\"level\"") || line.text == "Error: unhealthy cluster" {
            has_error |= line.text.to_lowercase().contains("error");
            report.mark_handled(line);
        } else if let Some(check) = parse_row(line) {
            checks.push(check);
            report.mark_handled(line);
        } else if line.text.contains("endpoint ") || line.text.contains("--cluster") {
            commands.insert(line.number, line.text.contains("--cluster"));
        }
    }
    let leaders: Vec<_> = checks.iter().filter_map(|own| Some((own.line_number, own.leader?))).collect();
    check_one_leader(&leaders)?;
    let newest = checks.iter().filter_map(|own| own.raft_index).max().unwrap_or(0);
    let term = checks.iter().filter_map(|own| own.term).max().unwrap_or(0);
    let lags =
        |own: &EndpointStatus<'_>| own.raft_index.is_some_and(|index| newest - index > LAG_ENTRIES_MAX);
    let is_down =
        |own: &&EndpointStatus<'_>| own.has_failed || lags(own) || own.term.is_some_and(|own| own < term);
    for check in checks.iter().filter(is_down) {
        let is_own = |url: &String| address_from_url(url) == address_from_url(check.endpoint);
        let mut owners = members.iter_mut().filter(|(_, urls)| urls.iter().any(is_own));
        let (Some((node, _)), None) = (owners.next(), owners.next()) else {
            return Err(degraded_cluster_error(check.line_number));
        };
        // A learner fails the health check even while it runs.
        if !node.learner || !text.contains("not supported for learner") {
            mark_down(node, check.line_number, report);
        }
        has_error = false;
    }
    let command = |own: &EndpointStatus<'_>| commands.range(..=own.line_number).next_back();
    checks.sort_by_key(|own| own.line_number);
    for output in checks.chunk_by(|a, b| command(a) == command(b)) {
        has_error |= !mark_omitted_voters_down(
            output,
            matches!(command(&output[0]), Some((_, true))),
            members,
            report,
        );
    }
    if has_error {
        report.record_assumption(&UNHEALTHY, "");
    }
    // If a majority is running and every running voter reports a status, there must be a leader.
    let voters = |is_up| members.iter().filter(|(node, _)| node.started == is_up && !node.learner).count();
    let statuses: BTreeSet<_> = checks.iter().filter_map(|own| own.term.and(Some(own.endpoint))).collect();
    if leaders.is_empty() && voters(true) > voters(false) && statuses.len() >= voters(true) {
        return Err(degraded_cluster_error(checks[0].line_number));
    }
    Ok(())
}

/// Marks voters that are missing from the output as down, because `etcdctl` prints failures to standard error.
/// Returns false if the missing members cannot be identified.
fn mark_omitted_voters_down(
    checks: &[EndpointStatus<'_>],
    has_cluster_flag: bool,
    members: &mut [MemberWithUrls],
    report: &mut ImportReport,
) -> bool {
    let mut replies_by_address = BTreeMap::new();
    checks.iter().for_each(|own| *replies_by_address.entry(address_from_url(own.endpoint)).or_insert(0) += 1);
    // By default, `etcdctl` queries only one member.
    if replies_by_address.len() <= usize::from(!has_cluster_flag) {
        return true;
    }
    let replies = |(_, urls): &MemberWithUrls| {
        urls.iter().filter_map(|url| replies_by_address.get(address_from_url(url)).copied()).max()
    };
    let mut known: Vec<usize> = members.iter().filter_map(replies).collect();
    if known.is_empty() {
        return replies_by_address.len() >= members.len();
    } else if known.len() != replies_by_address.len() && !has_cluster_flag {
        return known.len() == members.len();
    }
    // One member may also have been queried separately, so the second-highest count is the number of cluster-wide
    // checks.
    known.sort_unstable();
    let rounds = known[known.len().saturating_sub(2)];
    for (node, _) in members.iter_mut().filter(|own| replies(own) < Some(rounds) && !own.0.learner) {
        mark_down(node, checks[0].line_number, report);
    }
    true
}

fn address_from_url(url: &str) -> &str {
    url.rsplit("://").next().unwrap_or(url).trim_end_matches(['/', ']'])
}

/// Parses a line of `-w simple` or `-w table` output.
pub(super) fn parse_row(InputLine { number: line, text }: InputLine<'_>) -> Option<EndpointStatus<'_>> {
    let has_port = |word: &&str| {
        address_from_url(word).rsplit_once(':').is_some_and(|(_, port)| port.parse::<u16>().is_ok())
    };
    let endpoint = text.split([' ', '\t', ',', '|']).find(has_port)?;
    let has_failed = FAILURE_MESSAGES.iter().any(|failure| text.contains(failure));
    let check = EndpointStatus { line_number: line, endpoint, has_failed, ..EndpointStatus::default() };
    match &split_cells(text)[..] {
        [_, health @ ("true" | "false"), _, ..] => {
            Some(EndpointStatus { has_failed: *health == "false", ..check })
        }
        [first, id, _, rest @ ..] if *first == endpoint => {
            // The columns vary, but `IS LEADER` is the first flag, and the next numbers are the term and the index.
            let (id, mut rest) = (u64::from_str_radix(id, 16).ok()?, rest.iter());
            let leader = rest.find_map(|cell| cell.parse::<bool>().ok())?.then_some(id);
            let mut numbers = rest.filter_map(|cell| cell.parse().ok());
            Some(EndpointStatus { leader, term: numbers.next(), raft_index: numbers.next(), ..check })
        }
        _ => (has_failed || text.contains(" is healthy")).then_some(check),
    }
}

/// Parses `-w json` and `-w fields` output.
fn parse_json_or_fields<'a>(text: &'a str, report: &mut ImportReport) -> Vec<EndpointStatus<'a>> {
    for start in json::value_offsets(text) {
        if let Ok((list, end)) = json::parse_as::<Value>(text, start)
            && (list[0]["Endpoint"].is_string() || list[0]["endpoint"].is_string())
        {
            report.mark_span_handled(text, start..end);
        }
    }
    let (mut all, mut own) = (Vec::new(), EndpointStatus::default());
    for line in non_blank_lines(text) {
        if parse_field(line.text).is_some_and(|(key, _)| key.starts_with(char::is_uppercase)) {
            report.mark_handled(line);
        }
        for (key, value) in line.text.split([',', '{', '}']).filter_map(|part| parse_field(part.trim())) {
            let key = key.to_lowercase();
            if key == "clusterid" || key == "endpoint" && !own.endpoint.is_empty() {
                all.push(std::mem::take(&mut own));
            }
            match key.as_str() {
                "endpoint" => (own.line_number, own.endpoint) = (line.number, value),
                "health" => own.has_failed |= value == "false",
                "errors" => own.has_failed |= value != "[]",
                "leader" => own.leader = value.parse().ok().filter(|id| *id != 0),
                "raftterm" => own.term = value.parse().ok(),
                "raftindex" => own.raft_index = value.parse().ok(),
                _ => {}
            }
        }
    }
    all.into_iter().chain([own]).filter(|own| !own.endpoint.is_empty()).collect()
}
