//! Reads `patronictl list`, `patronictl show-config`, `patroni.yml` and `etcdctl member list`, in any order.

mod files;
mod hosts;
mod list;
mod options;
#[cfg(test)]
mod tests;
mod yaml;

use super::facts;
use super::rule::PatroniFailover;
use crate::model::{NodeId, NodeSet};
use crate::scenario::{InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::settings::redacted_line_error;
use crate::survive::input::source::{file_error, line_error};
use crate::survive::model::{Cluster, Member, System};
use crate::survive::systems::failover::nodes_where;
use files::PatroniConfigs;
use list::{PatronictlList, PatronictlRow};
use serde_json::Value;

/// The state of a standby that is running but not streaming.
const ARCHIVE_RECOVERY_STATE: &str = "in archive recovery";
/// The unit to which `patronictl` rounds the lag.
const MB: u64 = 1 << 20;

/// Whether a text describes at least one member.
pub(super) fn has_members(text: &str) -> bool {
    list::has_member_list(text) || files::has_patroni_yml(text)
}

/// Whether a text contains Patroni's dynamic configuration.
pub(super) fn has_dynamic_config(text: &str) -> bool {
    ["loop_wait:", "synchronous_mode:", "maximum_lag_on_failover:"].iter().any(|sign| text.contains(sign))
}

pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    let (list, rest) = list::parse_last_list(text, report)?;
    let files = files::parse_configs(&rest, report)?;
    let (is_listed, is_paused) = (list.is_some(), list.as_ref().and_then(|list| list.is_paused));
    let mut rows = list.map(rows_with_leader_first).transpose()?.unwrap_or_default();
    merge_config_files(&mut rows, &files, report)?;
    let mut nodes: Vec<Member> = rows.iter().map(member_from_row).collect();
    report.name_nodes(&mut nodes, "pg");
    report.record_private_names(&nodes, rows.iter().map(PatronictlRow::name));
    let mut implied_options = if is_listed { options_implied_by_roles(&rows, &nodes) } else { Vec::new() };
    implied_options.extend(is_paused.map(|is_paused| ("pause", is_paused.into())));
    hosts::add_store_and_assign_hosts(&mut nodes, &rows, &files, &rest, report)?;
    let mut cluster = Cluster::new(System::Patroni, nodes);
    options::set_cluster_options(&mut cluster, &rows, &implied_options, &files, report)?;
    options::report_unmodelled_settings(&files, &rows, report);
    if is_listed {
        record_standby_assumptions(&mut cluster, &rows, report)?;
    }
    if rows.iter().any(|row| files.local_configs.iter().all(|file| file.value_at("name") != row.name())) {
        report.record_assumption(&facts::NO_LOCAL_OVERRIDES, "");
    }
    if cluster.nodes.len() == rows.len() {
        cluster.add_required_arbiters();
    }
    Ok(cluster)
}

fn check_node_count(count: usize) -> Result<(), InputError> {
    match System::Patroni.nodes_max() {
        most if count > most => Err(file_error(
            words!("a cluster of at most {most} servers and store members", most),
            words!("at least {count}", count),
        )),
        _ => Ok(()),
    }
}

/// Validates the names and roles in a member list, and returns its rows with the leader first.
fn rows_with_leader_first(
    PatronictlList { first_line: start, mut rows, .. }: PatronictlList<'_>,
) -> Result<Vec<PatronictlRow<'_>>, InputError> {
    check_node_count(rows.len())?;
    let leader = rows.iter().position(|row| row.get("Role") == "Leader" && member_from_row(row).started);
    for (index, row) in rows.iter().enumerate() {
        if row.name().is_empty() || rows[..index].iter().any(|other| other.name() == row.name()) {
            return Err(redacted_line_error(row.line, words!("a member with a unique name")));
        } else if row.get("Role") == "Standby Leader" {
            return Err(line_error(
                row.line.number,
                words!("a member of the primary cluster"),
                words!("the leader of a standby cluster, which accepts no writes"),
            ));
        } else if Some(index) != leader
            && !member_from_row(row).sync
            && !["Replica", ""].contains(&row.get("Role"))
        {
            return Err(redacted_line_error(
                row.line,
                words!("a standby, or the only running leader of a cluster that accepts writes"),
            ));
        }
    }
    let leader = leader.ok_or_else(|| {
        redacted_line_error(start, words!("the start of a member list with a running leader"))
    })?;
    rows[..=leader].rotate_right(1);
    Ok(rows)
}

/// Adds the tags from each `patroni.yml`. Without a member list, each file also adds a server.
fn merge_config_files<'a>(
    rows: &mut Vec<PatronictlRow<'a>>,
    files: &PatroniConfigs<'a>,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let is_listed = !rows.is_empty();
    for file in &files.local_configs {
        let Some(line) = file.get("name").or_else(|| file.settings.first()).map(|own| own.line) else {
            continue;
        };
        let name = file.value_at("name");
        if !is_listed && rows.iter().all(|row| name.is_empty() || row.name() != name) {
            let cells = [
                ("Member", name),
                ("Host", file.value_at("postgresql.connect_address")),
                ("State", "running"),
            ];
            rows.push(PatronictlRow {
                line,
                cells: cells.map(|(column, value)| (column.into(), value.into())).into(),
            });
            check_node_count(rows.len())?;
            report.record_assumption(&facts::MEMBERS_FROM_FILES, "");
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
            if is_flag && is_tag_set(&own.value) || tag.ends_with("_priority") {
                report.mark_unread_config(own.line);
            }
        }
    }
    if rows.is_empty() {
        return Err(file_error(
            words!("the output of `patronictl list` together with that of `patronictl show-config`"),
            words!("no member list"),
        ));
    }
    Ok(())
}

/// Whether a tag is set. As in Patroni, any non-empty string is true, even a quoted "false".
fn is_tag_set(value: &str) -> bool {
    !["false", "no", "off", "0", "null", "none", "", "''", "\"\""].contains(&value.to_lowercase().as_str())
}

fn member_from_row(row: &PatronictlRow<'_>) -> Member {
    // The boolean tag takes precedence over the priority.
    let priority = |flag, number| {
        let number = row.tag(number).and_then(|own| yaml::unquoted(own).parse::<i32>().ok()).unwrap_or(1);
        row.tag(flag).map_or(number.max(0), |own| if is_tag_set(own) { 0 } else { number.max(1) })
    };
    Member {
        started: ["running", "streaming", ARCHIVE_RECOVERY_STATE].contains(&row.get("State")),
        priority: priority("nofailover", "failover_priority").min(1_000).into(),
        sync: ["Sync Standby", "Sync standby", "Quorum Standby"].contains(&row.get("Role")),
        nosync: priority("nosync", "sync_priority") == 0,
        lag: u64::from(row.lag_mb().unwrap_or(0)) * MB,
        ..Member::new(row.name())
    }
}

/// Returns the Patroni options, as `(name, value)` pairs, that follow from roles such as `Sync Standby` in the
/// member list.
fn options_implied_by_roles(rows: &[PatronictlRow<'_>], nodes: &[Member]) -> Vec<(&'static str, Value)> {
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
fn record_standby_assumptions(
    cluster: &mut Cluster,
    rows: &[PatronictlRow<'_>],
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let (rule, leader) = (PatroniFailover::new(cluster)?, NodeId::at(0));
    let running =
        nodes_where(&cluster.nodes, |node| node.started && !node.arbiter).minus(NodeSet::only(leader));
    let expected = if rule.synchronous_mode == "off" {
        NodeSet::EMPTY
    } else {
        rule.sync_standbys(leader, running).possible_members
    };
    if expected != nodes_where(&cluster.nodes, |node| node.sync) {
        report.record_assumption(&facts::SYNC_STANDBYS, "");
    }
    let limit = u64::from(rule.max_lag_bytes);
    // Older versions list a streaming standby as `running`.
    let shows_streaming = rows.iter().any(|row| {
        ["streaming", ARCHIVE_RECOVERY_STATE].contains(&row.get("State"))
            || !row.get("Receive Lag").is_empty()
    });
    for (row, node) in rows.iter().zip(&mut cluster.nodes).skip(1).filter(|(_, node)| node.started) {
        if node.priority > 0.0 && (row.lag_mb().is_none() || node.lag.abs_diff(limit) < MB / 2) {
            node.lag = node.lag.min(limit);
            report.record_assumption(&facts::LAG_WITHIN_LIMIT, &node.name);
        }
        let timelines = [row.get("TL"), rows[0].get("TL")];
        let has_diverged = !timelines.contains(&"") && timelines[0] != timelines[1];
        node.started = row.get("State") == "streaming" || !shows_streaming && !has_diverged;
        node.is_down_after_joining = !node.started;
        if node.is_down_after_joining
            || has_diverged
            || ["nostream", "replicatefrom"].iter().any(|tag| row.tag(tag).is_some_and(is_tag_set))
        {
            report.record_assumption(&facts::STANDBY_STREAMING, &node.name);
        }
    }
    Ok(())
}
