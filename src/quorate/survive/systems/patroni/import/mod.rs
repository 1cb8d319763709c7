//! Reads `patronictl list`, `patronictl show-config`, `patroni.yml` and `etcdctl member list`, in any order.

mod files;
mod hosts;
mod list;
mod options;
#[cfg(test)]
mod tests;
mod yaml;

use super::facts;
use super::rule::Patroni;
use crate::model::{NodeId, NodeSet};
use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::settings::refuse;
use crate::survive::input::source::{refuse_line, whole};
use crate::survive::model::{Cluster, Member, System};
use crate::survive::systems::failover::select;
use files::Files;
use list::{List, Row};
use serde_json::Value;

/// The state of a standby that is running but not streaming.
const FROM_ARCHIVE: &str = "in archive recovery";
/// The unit to which `patronictl` rounds the lag.
const MB: u64 = 1 << 20;

/// Whether a text describes at least one member.
pub(super) fn has_members(text: &str) -> bool {
    list::has_list(text) || files::has_local(text)
}

/// Whether a text contains Patroni's dynamic configuration.
pub(super) fn is_part(text: &str) -> bool {
    ["loop_wait:", "synchronous_mode:", "maximum_lag_on_failover:"].iter().any(|sign| text.contains(sign))
}

pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let (list, rest) = list::read(text, report)?;
    let files = files::read(&rest, report)?;
    let (is_listed, is_paused) = (list.is_some(), list.as_ref().and_then(|list| list.is_paused));
    let mut rows = list.map(leader_first).transpose()?.unwrap_or_default();
    add_files(&mut rows, &files, report)?;
    let mut nodes: Vec<Member> = rows.iter().map(server).collect();
    report.name_nodes(&mut nodes, "pg");
    report.original_names(&nodes, rows.iter().map(Row::name));
    let mut shown = if is_listed { shown_by_roles(&rows, &nodes) } else { Vec::new() };
    shown.extend(is_paused.map(|is_paused| ("pause", is_paused.into())));
    hosts::place(&mut nodes, &rows, &files, &rest, report)?;
    let mut cluster = Cluster::new(System::Patroni, nodes);
    options::read(&mut cluster, &rows, &shown, &files, report)?;
    options::assume_unused(&files, &rows, report);
    if is_listed {
        assume_about_standbys(&mut cluster, &rows, report)?;
    }
    if rows.iter().any(|row| files.local.iter().all(|file| file.text("name") != row.name())) {
        report.assume(&facts::LOCAL_SETTINGS, "");
    }
    if cluster.nodes.len() == rows.len() {
        cluster.complete_failover();
    }
    Ok(cluster)
}

fn check_size(count: usize) -> Result<(), Refusal> {
    match System::Patroni.nodes_max() {
        most if count > most => Err(whole(
            words!("a cluster of at most {most} servers and store members", most),
            words!("at least {count}", count),
        )),
        _ => Ok(()),
    }
}

/// Validates the names and roles in a member list, and returns its rows with the leader first.
fn leader_first(List { start, mut rows, .. }: List<'_>) -> Result<Vec<Row<'_>>, Refusal> {
    check_size(rows.len())?;
    let leader = rows.iter().position(|row| row.get("Role") == "Leader" && server(row).started);
    for (index, row) in rows.iter().enumerate() {
        if row.name().is_empty() || rows[..index].iter().any(|other| other.name() == row.name()) {
            return Err(refuse(row.line, words!("a member with a unique name")));
        } else if row.get("Role") == "Standby Leader" {
            return Err(refuse_line(
                row.line.number,
                words!("a member of the primary cluster"),
                words!("the leader of a standby cluster, which accepts no writes"),
            ));
        } else if Some(index) != leader && !server(row).sync && !["Replica", ""].contains(&row.get("Role")) {
            return Err(refuse(
                row.line,
                words!("a standby, or the only running leader of a cluster that accepts writes"),
            ));
        }
    }
    let leader =
        leader.ok_or_else(|| refuse(start, words!("the start of a member list with a running leader")))?;
    rows[..=leader].rotate_right(1);
    Ok(rows)
}

/// Adds the tags from each `patroni.yml`. Without a member list, each file also adds a server.
fn add_files<'a>(rows: &mut Vec<Row<'a>>, files: &Files<'a>, report: &mut Report) -> Result<(), Refusal> {
    let is_listed = !rows.is_empty();
    for file in &files.local {
        let Some(line) = file.get("name").or_else(|| file.settings.first()).map(|own| own.line) else {
            continue;
        };
        let name = file.text("name");
        if !is_listed && rows.iter().all(|row| name.is_empty() || row.name() != name) {
            let cells =
                [("Member", name), ("Host", file.text("postgresql.connect_address")), ("State", "running")];
            rows.push(Row { line, cells: cells.map(|(column, value)| (column.into(), value.into())).into() });
            check_size(rows.len())?;
            report.assume(&facts::MEMBERS, "");
        }
        let tags = file.settings.iter().filter_map(|own| Some((own.path.strip_prefix("tags.")?, own)));
        if let Some(row) = rows.iter_mut().rfind(|row| row.name() == name) {
            row.cells.extend(tags.map(|(tag, own)| ("Tags".into(), format!("{tag}: {}", own.value))));
            continue;
        }
        report.notes.push(words!(
            "Line {line}: this `patroni.yml` does not name a listed member, so it adds no server or tags.",
            line = line.number
        ));
        for (tag, own) in tags {
            let is_flag = ["nofailover", "nosync", "nostream", "replicatefrom"].contains(&tag);
            if is_flag && is_set(&own.value) || tag.ends_with("_priority") {
                report.flag(own.line);
            }
        }
    }
    if rows.is_empty() {
        return Err(whole(
            words!("the output of `patronictl list` together with that of `patronictl show-config`"),
            words!("no member list"),
        ));
    }
    Ok(())
}

/// Whether a tag is set. As in Patroni, any non-empty string is true, even a quoted "false".
fn is_set(value: &str) -> bool {
    !["false", "no", "off", "0", "null", "none", "", "''", "\"\""].contains(&value.to_lowercase().as_str())
}

fn server(row: &Row<'_>) -> Member {
    // The boolean tag takes precedence over the priority.
    let priority = |flag, number| {
        let number = row.tag(number).and_then(|own| yaml::unquoted(own).parse::<i32>().ok()).unwrap_or(1);
        row.tag(flag).map_or(number.max(0), |own| if is_set(own) { 0 } else { number.max(1) })
    };
    Member {
        started: ["running", "streaming", FROM_ARCHIVE].contains(&row.get("State")),
        priority: priority("nofailover", "failover_priority").min(1_000).into(),
        sync: ["Sync Standby", "Sync standby", "Quorum Standby"].contains(&row.get("Role")),
        nosync: priority("nosync", "sync_priority") == 0,
        lag: u64::from(row.lag_mb().unwrap_or(0)) * MB,
        ..Member::new(row.name())
    }
}

/// Returns the Patroni options, as `(name, value)` pairs, that follow from roles such as `Sync Standby` in the
/// member list.
fn shown_by_roles(rows: &[Row<'_>], nodes: &[Member]) -> Vec<(&'static str, Value)> {
    let count = nodes.iter().filter(|node| node.sync).count();
    let is_eligible = |node: &Member| node.started && !node.nosync && node.priority > 0.0 && node.lag == 0;
    if rows.iter().any(|row| row.get("Role") == "Quorum Standby") {
        vec![("synchronous_mode", "quorum".into())]
    } else if count > 0 {
        vec![("synchronous_mode", "on".into()), ("synchronous_node_count", count.into())]
    } else {
        Vec::from_iter(nodes[1..].iter().any(is_eligible).then(|| ("synchronous_mode", "off".into())))
    }
}

/// Records assumptions for the details of the standbys that the member list does not show. A standby that has
/// stopped streaming counts as down.
fn assume_about_standbys(
    cluster: &mut Cluster,
    rows: &[Row<'_>],
    report: &mut Report,
) -> Result<(), Refusal> {
    let (rule, leader) = (Patroni::new(cluster)?, NodeId::at(0));
    let running = select(&cluster.nodes, |node| node.started && !node.arbiter).minus(NodeSet::only(leader));
    let expected =
        if rule.mode == "off" { NodeSet::EMPTY } else { rule.synchronous(leader, running).possible };
    if expected != select(&cluster.nodes, |node| node.sync) {
        report.assume(&facts::SYNC_STANDBYS, "");
    }
    let limit = u64::from(rule.max_lag_bytes);
    // Older versions list a streaming standby as `running`.
    let shows_streaming = rows.iter().any(|row| {
        ["streaming", FROM_ARCHIVE].contains(&row.get("State")) || !row.get("Receive Lag").is_empty()
    });
    for (row, node) in rows.iter().zip(&mut cluster.nodes).skip(1).filter(|(_, node)| node.started) {
        if node.priority > 0.0 && (row.lag_mb().is_none() || node.lag.abs_diff(limit) < MB / 2) {
            node.lag = node.lag.min(limit);
            report.assume(&facts::LAG, &node.name);
        }
        let timelines = [row.get("TL"), rows[0].get("TL")];
        let has_diverged = !timelines.contains(&"") && timelines[0] != timelines[1];
        node.started = row.get("State") == "streaming" || !shows_streaming && !has_diverged;
        node.down = !node.started;
        if node.down
            || has_diverged
            || ["nostream", "replicatefrom"].iter().any(|tag| row.tag(tag).is_some_and(is_set))
        {
            report.assume(&facts::STREAMING, &node.name);
        }
    }
    Ok(())
}
