//! Parses the output of `rs.status()`. A recovering or stale member may vote, but it counts as down, because it
//! would block any majority write that needs it.

use super::import::{number, places, plain};
use super::shell;
use crate::scenario::Refusal;
use crate::survive::input::health::{check_one_leader, degraded, mark_down};
use crate::survive::input::source::{Line, in_place, line_at};
use crate::survive::input::{Report, json};
use crate::survive::model::{Member, System};
use serde_json::Value;
use std::ops::Range;

/// The lag above which a secondary is stale. An idle primary writes only every 10 s.
const LAG_SECONDS_MAX: f64 = 60.0;

const HEALTHY: [&str; 3] = ["PRIMARY", "SECONDARY", "ARBITER"];

/// Returns whether the value is `rs.status()` output or a projection of its members, which may rename `stateStr`.
pub(super) fn is_status(value: &str) -> bool {
    let has = |key| places(value, key).next().is_some();
    let has_state = || HEALTHY.iter().chain(&["not reachable"]).any(|state| value.contains(state));
    has("stateStr") || value.starts_with('[') && has("name") && !has("host") && has_state()
}

/// Marks the nodes that any status shows as down or stale. `configs` has each node's entry in `rs.conf()`.
pub(super) fn read(
    text: &str,
    statuses: &[Range<usize>],
    nodes: &mut [Member],
    configs: &[Value],
    report: &mut Report,
) -> Result<(), Refusal> {
    let mut primaries = Vec::new();
    for range in statuses {
        let members = range.start + places(&text[range.clone()], "members").next().unwrap_or(0);
        let start = members + text[members..range.end].find(['[', '{']).unwrap_or(0);
        // Users often shorten this long output with `...`.
        let list = in_place(text, start, &shell::to_json(&text[start..range.end].replace("...", "")).0);
        let value = json::parse(&list, 0)?;
        let members = value.as_array().map_or(std::slice::from_ref(&value), Vec::as_slice);
        let newest = members.iter().filter_map(optime).fold(0.0, f64::max);
        let mut lines = places(&list, "stateStr").map(|at| line_at(&list, at));
        let first = line_at(text, start);
        for member in members.iter().take(System::MongoDb.nodes_max()) {
            let (line, name) = (lines.next().unwrap_or(first), member["name"].as_str().map(plain));
            let index = configs.iter().position(|own| own["host"].as_str().map(plain) == name);
            let delay =
                ["secondaryDelaySecs", "slaveDelay"].iter().find_map(|key| number(&configs[index?][key]));
            let is = |state: &str| member.as_object().is_some_and(|own| own.values().any(|own| own == state));
            let is_healthy = HEALTHY.into_iter().any(is)
                && number(&member["health"]) != Some(0.0)
                && optime(member).is_none_or(|own| newest - own <= LAG_SECONDS_MAX + delay.unwrap_or(0.0));
            match (index, is_healthy) {
                (Some(index), false) => mark_down(&mut nodes[index], line, report),
                (None, false) => return Err(degraded(line)),
                (Some(_), true) if members.len() == nodes.len() => {}
                // The status may belong to a different configuration.
                (_, true) => report.flag(Line { number: first, text: "" }),
            }
            primaries.extend(is("PRIMARY").then_some((line, name)));
        }
        let votes = |is_up| nodes.iter().filter(|own| own.started == is_up && !own.learner).count();
        if primaries.is_empty() && members.len() == nodes.len() && votes(true) > votes(false) {
            return Err(degraded(first));
        }
    }
    // A reply to `hello` names the primary too.
    for at in places(text, "primary").filter(|_| text.contains("setName")).take(System::MongoDb.nodes_max()) {
        let value = text[at..].split_once(':').and_then(|(_, rest)| rest.split(['"', '\'']).nth(1));
        let address = value.filter(|own| own.contains(':'));
        primaries.extend(address.map(|own| (line_at(text, at), Some(plain(own)))));
    }
    check_one_leader(&primaries)
}

/// The time of a member's last write, in seconds since an arbitrary origin.
fn optime(member: &Value) -> Option<f64> {
    let date = member["optimeDate"].to_string();
    let parts: Vec<f64> =
        date.split(|c: char| !c.is_ascii_digit()).filter_map(|part| part.parse().ok()).collect();
    let [year, month, day, hour, minute, second, ..] = parts[..] else { return Some(parts.first()? / 1e3) };
    // Counting from March puts the leap day last.
    let (year, month) = if month < 3.0 { (year - 1.0, month + 9.0) } else { (year, month - 3.0) };
    let days = (year * 365.25).floor() + (month * 30.6).round() + day;
    Some(((days * 24.0 + hour) * 60.0 + minute) * 60.0 + second)
}
