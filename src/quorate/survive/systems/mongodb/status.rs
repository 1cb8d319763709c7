//! Parses the output of `rs.status()`. A recovering or stale member may vote, but it counts as down, because it
//! would block any majority write that needs it.

use super::import::{key_offsets, normalize_host, parse_number};
use super::shell;
use crate::scenario::InputError;
use crate::survive::input::health::{check_one_leader, degraded_cluster_error, mark_down};
use crate::survive::input::source::{InputLine, line_number_at, pad_to_original_line};
use crate::survive::input::{ImportReport, json};
use crate::survive::model::{Member, System};
use serde_json::Value;
use std::ops::Range;

/// The lag above which a secondary is stale. An idle primary writes only every 10 s.
const LAG_SECONDS_MAX: f64 = 60.0;

const HEALTHY_STATES: [&str; 3] = ["PRIMARY", "SECONDARY", "ARBITER"];

/// Returns whether the value is `rs.status()` output or a projection of its members, which may rename `stateStr`.
pub(super) fn is_status(value: &str) -> bool {
    let has = |key| key_offsets(value, key).next().is_some();
    let has_state = || HEALTHY_STATES.iter().chain(&["not reachable"]).any(|state| value.contains(state));
    has("stateStr") || value.starts_with('[') && has("name") && !has("host") && has_state()
}

/// Marks the nodes that any status shows as down or stale. `configs` has each node's entry in `rs.conf()`.
pub(super) fn mark_unhealthy_members(
    text: &str,
    statuses: &[Range<usize>],
    nodes: &mut [Member],
    configs: &[Value],
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let mut primaries = Vec::new();
    for range in statuses {
        let members = range.start + key_offsets(&text[range.clone()], "members").next().unwrap_or(0);
        let start = members + text[members..range.end].find(['[', '{']).unwrap_or(0);
        // Users often shorten this long output with `...`.
        let list =
            pad_to_original_line(text, start, &shell::to_json(&text[start..range.end].replace("...", "")).0);
        let value = json::parse(&list, 0)?;
        let members = value.as_array().map_or(std::slice::from_ref(&value), Vec::as_slice);
        let newest = members.iter().filter_map(optime_seconds).fold(0.0, f64::max);
        let mut lines = key_offsets(&list, "stateStr").map(|at| line_number_at(&list, at));
        let first = line_number_at(text, start);
        for member in members.iter().take(System::MongoDb.nodes_max()) {
            let (line, name) = (lines.next().unwrap_or(first), member["name"].as_str().map(normalize_host));
            let index = configs.iter().position(|own| own["host"].as_str().map(normalize_host) == name);
            let delay = ["secondaryDelaySecs", "slaveDelay"]
                .iter()
                .find_map(|key| parse_number(&configs[index?][key]));
            let has_state =
                |state: &str| member.as_object().is_some_and(|own| own.values().any(|own| own == state));
            let is_healthy = HEALTHY_STATES.into_iter().any(has_state)
                && parse_number(&member["health"]) != Some(0.0)
                && optime_seconds(member)
                    .is_none_or(|own| newest - own <= LAG_SECONDS_MAX + delay.unwrap_or(0.0));
            match (index, is_healthy) {
                (Some(index), false) => mark_down(&mut nodes[index], line, report),
                (None, false) => return Err(degraded_cluster_error(line)),
                (Some(_), true) if members.len() == nodes.len() => {}
                // The status may belong to a different configuration.
                (_, true) => report.mark_unread_config(InputLine { number: first, text: "" }),
            }
            primaries.extend(has_state("PRIMARY").then_some((line, name)));
        }
        let votes = |is_up| nodes.iter().filter(|own| own.started == is_up && !own.learner).count();
        if primaries.is_empty() && members.len() == nodes.len() && votes(true) > votes(false) {
            return Err(degraded_cluster_error(first));
        }
    }
    // A reply to `hello` names the primary too.
    for at in
        key_offsets(text, "primary").filter(|_| text.contains("setName")).take(System::MongoDb.nodes_max())
    {
        let value = text[at..].split_once(':').and_then(|(_, rest)| rest.split(['"', '\'']).nth(1));
        let address = value.filter(|own| own.contains(':'));
        primaries.extend(address.map(|own| (line_number_at(text, at), Some(normalize_host(own)))));
    }
    check_one_leader(&primaries)
}

/// The time of a member's last write, in seconds since an arbitrary origin.
fn optime_seconds(member: &Value) -> Option<f64> {
    let date = member["optimeDate"].to_string();
    let parts: Vec<f64> =
        date.split(|c: char| !c.is_ascii_digit()).filter_map(|part| part.parse().ok()).collect();
    let [year, month, day, hour, minute, second, ..] = parts[..] else { return Some(parts.first()? / 1e3) };
    // Counting from March puts the leap day last.
    let (year, month) = if month < 3.0 { (year - 1.0, month + 9.0) } else { (year, month - 3.0) };
    let days = (year * 365.25).floor() + (month * 30.6).round() + day;
    Some(((days * 24.0 + hour) * 60.0 + minute) * 60.0 + second)
}
