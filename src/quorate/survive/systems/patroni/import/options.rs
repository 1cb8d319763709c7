//! Derives the cluster's options from the configuration and the member list.
//!
//! Patroni's own settings come only from the dynamic configuration, whose initial value is `bootstrap.dcs`. A
//! `patroni.yml` can override PostgreSQL's parameters for its server.

use super::super::facts;
use super::super::standbys::StandbyNames;
use super::files::{Files, Setting};
use super::list::Row;
use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::settings::{option_value, refuse, switch};
use crate::survive::model::facts::{UNUSED, UNUSED_FOR_DATA, UNUSED_FOR_FAILOVER};
use crate::survive::model::{Cluster, System};
use serde_json::Value;

/// Parses the value of the Patroni option `name`. Returns `None`, and records an assumption, if the failover
/// analysis cannot model the value.
fn value(
    name: &str,
    setting: &Setting<'_>,
    cluster: &Cluster,
    rows: &[Row<'_>],
    report: &mut Report,
) -> Result<Option<Value>, Refusal> {
    let text = setting.text();
    let value = if name == StandbyNames::OPTION {
        let parsed = StandbyNames::parse(&text.replace("\\\"", "\""));
        let parsed = parsed
            .ok_or_else(|| refuse(setting.line, words!("a valid `synchronous_standby_names` setting")))?;
        let public = |name: &String| match rows.iter().position(|row| row.name().eq_ignore_ascii_case(name)) {
            Some(index) => Some(cluster.nodes[index].name.clone()),
            None => (name == "*").then(|| name.clone()),
        };
        let names: Option<Vec<_>> = parsed.names.iter().map(public).collect();
        if names.is_none() {
            report.notes.push(words!("Line {line}: `synchronous_standby_names` was not used, because it names a standby that is not a listed member.", line = setting.line.number));
        }
        names.map(|names| StandbyNames { names, ..parsed }.text().into())
    } else if let ("maximum_lag_on_failover", Ok(bytes)) = (name, text.parse::<i64>()) {
        (bytes >= 0).then(|| bytes.min(u32::MAX.into()).into())
    } else {
        option_value(System::Patroni, setting.line, name, text)?
    };
    if value.is_none() {
        report.assume(&UNUSED, name);
    }
    Ok(value)
}

/// Returns whether an option with an unknown value could change a result. `synchronous_mode` must already have been
/// read.
fn matters(name: &str, cluster: &Cluster, is_mode_known: bool) -> bool {
    let mode = cluster.options.get("synchronous_mode").and_then(Value::as_str).unwrap_or("off");
    match name {
        "ttl" => false,
        "maximum_lag_on_failover" => cluster.nodes.iter().any(|node| node.lag > 0),
        "synchronous_node_count" => mode == "quorum",
        "synchronous_mode_strict" => mode != "off" || !is_mode_known,
        "synchronous_commit" => mode != "off" || cluster.options.contains_key(StandbyNames::OPTION),
        _ => true,
    }
}

/// Sets the cluster's options from the configuration files. `implied` contains the option values that follow from
/// the member list.
pub(super) fn read(
    cluster: &mut Cluster,
    rows: &[Row<'_>],
    shown: &[(&str, Value)],
    files: &Files<'_>,
    report: &mut Report,
) -> Result<(), Refusal> {
    let shown = |name: &str| shown.iter().find(|(own, _)| *own == name).map(|(_, value)| value.clone());
    let mut unknown = Vec::new();
    for name in System::Patroni.options().iter().map(|option| option.id) {
        // In the synchronous modes, Patroni overwrites this parameter.
        if name == StandbyNames::OPTION
            && cluster.options.get("synchronous_mode").is_some_and(|mode| mode != "off")
        {
            continue;
        }
        let is_parameter = [StandbyNames::OPTION, "synchronous_commit"].contains(&name);
        let path = if is_parameter { format!("postgresql.parameters.{name}") } else { name.to_owned() };
        let dynamic = files.dynamic.as_ref().and_then(|file| file.get(&path));
        let initial = files.local.iter().find_map(|file| file.get(&format!("bootstrap.dcs.{path}")));
        let common = dynamic.or(initial.filter(|_| !files.is_complete));
        let local = files.local.iter().find_map(|file| file.get(&path)).filter(|_| is_parameter);
        let setting = local.or(common);
        let differs = |other: Option<&Setting<'_>>| other.map(Setting::text) != setting.map(Setting::text);
        let mut all_dynamic = files.dynamic.iter().flat_map(|file| &file.settings);
        let is_ambiguous = match local {
            Some(_) => files.local.iter().any(|file| differs(file.get(&path).or(common))),
            None => all_dynamic.any(|own| own.path == path && differs(Some(own))),
        };
        if let Some(setting) = setting.filter(|_| is_ambiguous) {
            report.notes.push(words!(
                "Line {line}: `{name}` has different values in the input. This one is used for all servers.",
                line = setting.line.number,
                name
            ));
            report.assume(&UNUSED, name);
        }
        let mut found = setting.map(|own| value(name, own, cluster, rows, report)).transpose()?.flatten();
        let is_current = files.is_complete || local.or(dynamic).is_some();
        match shown(name) {
            Some(shown) if shown == false || shown == "off" || shown == 1 => {
                found = found.filter(|_| is_current)
            }
            Some(shown) if !is_current || found.is_none() || shown == true => {
                if name == "synchronous_mode" && is_current && found.is_none() {
                    report.assume(&facts::SYNC_STANDBYS, "");
                }
                found = Some(shown);
            }
            None if !is_current => unknown.push(name),
            Some(_) | None => {}
        }
        cluster.options.extend(found.map(|value| (name.to_owned(), value)));
    }
    for name in unknown.iter().filter(|name| matters(name, cluster, !unknown.contains(&"synchronous_mode"))) {
        let is_initial = cluster.options.contains_key(*name);
        report.assume(if is_initial { &facts::INITIAL_SETTING } else { &facts::SETTING }, name);
    }
    Ok(())
}

/// Reports the Patroni settings that could change a result, but that the failover analysis does not model.
pub(super) fn assume_unused(files: &Files<'_>, rows: &[Row<'_>], report: &mut Report) {
    let has_timelines = rows.iter().all(|row| !row.get("TL").is_empty() || !super::server(row).started);
    for setting in files.local.iter().chain(&files.dynamic).flat_map(|file| &file.settings) {
        let path = match setting.path.strip_prefix("bootstrap.dcs.") {
            Some(_) if files.is_complete => continue,
            initial => initial.unwrap_or(&setting.path),
        };
        let (name, is_off) = (path.rsplit('.').next().unwrap_or(path), switch(&setting.value) == Some(false));
        match name {
            "fsync" if is_off => report.assume(&UNUSED_FOR_DATA, name),
            _ if is_off || setting.text() == "-1" => {}
            // A standby on another timeline has its own assumption.
            "check_timeline" if has_timelines => {}
            "check_timeline" | "pre_promote" | "recovery_min_apply_delay" | "maximum_lag_on_syncnode" => {
                report.assume(&UNUSED_FOR_FAILOVER, name)
            }
            "mode" if path == "watchdog.mode" && setting.text() == "required" => {
                report.assume(&UNUSED_FOR_FAILOVER, path)
            }
            // A section has a value of its own only if it is a YAML alias or a template.
            "tags" | "parameters" | "postgresql" if !setting.value.starts_with('&') => {
                report.assume(&UNUSED, name)
            }
            "<<" | "custom_conf" | "synchronous_cross_site" | "default_transaction_read_only" => {
                report.assume(&UNUSED, name)
            }
            _ => {
                if let Some((section @ ("standby_cluster" | "citus"), _)) = path.split_once('.') {
                    report.assume(&UNUSED, section);
                }
            }
        }
    }
}
