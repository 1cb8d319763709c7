//! Derives the cluster's options from the configuration and the member list.
//!
//! Patroni's own settings come only from the dynamic configuration, whose initial value is `bootstrap.dcs`. A
//! `patroni.yml` can override PostgreSQL's parameters for its server.

use super::super::facts;
use super::super::standbys::StandbyNames;
use super::files::{PatroniConfigs, YamlSetting};
use super::list::PatronictlRow;
use crate::scenario::{InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::settings::{parse_bool, parse_option_value, redacted_line_error};
use crate::survive::model::facts::{
    UNMODELLED_DURABILITY_SETTING, UNMODELLED_FAILOVER_SETTING, UNMODELLED_SETTING,
};
use crate::survive::model::{Cluster, System};
use serde_json::Value;

/// Parses the value of the Patroni option `name`. Returns `None`, and records an assumption, if the failover
/// analysis cannot model the value.
fn parse_option(
    name: &str,
    setting: &YamlSetting<'_>,
    cluster: &Cluster,
    rows: &[PatronictlRow<'_>],
    report: &mut ImportReport,
) -> Result<Option<Value>, InputError> {
    let text = setting.unquoted_value();
    let value = if name == StandbyNames::OPTION {
        let parsed = StandbyNames::parse(&text.replace("\\\"", "\""));
        let parsed = parsed.ok_or_else(|| {
            redacted_line_error(setting.line, words!("a valid `synchronous_standby_names` setting"))
        })?;
        let public = |name: &String| match rows.iter().position(|row| row.name().eq_ignore_ascii_case(name)) {
            Some(index) => Some(cluster.nodes[index].name.clone()),
            None => (name == "*").then(|| name.clone()),
        };
        let names: Option<Vec<_>> = parsed.names.iter().map(public).collect();
        if names.is_none() {
            report.notes.push(words!("Line {line}: `synchronous_standby_names` was not used, because it names a standby that is not a listed member.", line = setting.line.number));
        }
        names.map(|names| StandbyNames { names, ..parsed }.to_postgres_syntax().into())
    } else if let ("maximum_lag_on_failover", Ok(bytes)) = (name, text.parse::<i64>()) {
        (bytes >= 0).then(|| bytes.min(u32::MAX.into()).into())
    } else {
        parse_option_value(System::Patroni, setting.line, name, text)?
    };
    if value.is_none() {
        report.record_assumption(&UNMODELLED_SETTING, name);
    }
    Ok(value)
}

/// Returns whether an option with an unknown value could change a result. `synchronous_mode` must already have been
/// read.
fn affects_results(name: &str, cluster: &Cluster, is_mode_known: bool) -> bool {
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
pub(super) fn set_cluster_options(
    cluster: &mut Cluster,
    rows: &[PatronictlRow<'_>],
    implied: &[(&str, Value)],
    files: &PatroniConfigs<'_>,
    report: &mut ImportReport,
) -> Result<(), InputError> {
    let implied = |name: &str| implied.iter().find(|(own, _)| *own == name).map(|(_, value)| value.clone());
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
        let dynamic = files.dynamic_config.as_ref().and_then(|file| file.get(&path));
        let initial = files.local_configs.iter().find_map(|file| file.get(&format!("bootstrap.dcs.{path}")));
        let common = dynamic.or(initial.filter(|_| !files.has_full_dynamic_config));
        let local = files.local_configs.iter().find_map(|file| file.get(&path)).filter(|_| is_parameter);
        let setting = local.or(common);
        let differs = |other: Option<&YamlSetting<'_>>| {
            other.map(YamlSetting::unquoted_value) != setting.map(YamlSetting::unquoted_value)
        };
        let mut all_dynamic = files.dynamic_config.iter().flat_map(|file| &file.settings);
        let is_ambiguous = match local {
            Some(_) => files.local_configs.iter().any(|file| differs(file.get(&path).or(common))),
            None => all_dynamic.any(|own| own.path == path && differs(Some(own))),
        };
        if let Some(setting) = setting.filter(|_| is_ambiguous) {
            report.notes.push(words!(
                "Line {line}: `{name}` has different values in the input. This one is used for all servers.",
                line = setting.line.number,
                name
            ));
            report.record_assumption(&UNMODELLED_SETTING, name);
        }
        let mut found =
            setting.map(|own| parse_option(name, own, cluster, rows, report)).transpose()?.flatten();
        let is_current = files.has_full_dynamic_config || local.or(dynamic).is_some();
        match implied(name) {
            Some(implied) if implied == false || implied == "off" || implied == 1 => {
                found = found.filter(|_| is_current)
            }
            Some(implied) if !is_current || found.is_none() || implied == true => {
                if name == "synchronous_mode" && is_current && found.is_none() {
                    report.record_assumption(&facts::SYNC_STANDBYS, "");
                }
                found = Some(implied);
            }
            None if !is_current => unknown.push(name),
            Some(_) | None => {}
        }
        cluster.options.extend(found.map(|value| (name.to_owned(), value)));
    }
    for name in
        unknown.iter().filter(|name| affects_results(name, cluster, !unknown.contains(&"synchronous_mode")))
    {
        let is_initial = cluster.options.contains_key(*name);
        report.record_assumption(
            if is_initial { &facts::INITIAL_SETTING } else { &facts::DEFAULT_SETTING },
            name,
        );
    }
    Ok(())
}

/// Reports the Patroni settings that could change a result, but that the failover analysis does not model.
pub(super) fn report_unmodelled_settings(
    files: &PatroniConfigs<'_>,
    rows: &[PatronictlRow<'_>],
    report: &mut ImportReport,
) {
    let has_timelines =
        rows.iter().all(|row| !row.get("TL").is_empty() || !super::member_from_row(row).started);
    for setting in files.local_configs.iter().chain(&files.dynamic_config).flat_map(|file| &file.settings) {
        let path = match setting.path.strip_prefix("bootstrap.dcs.") {
            Some(_) if files.has_full_dynamic_config => continue,
            initial => initial.unwrap_or(&setting.path),
        };
        let (name, is_off) =
            (path.rsplit('.').next().unwrap_or(path), parse_bool(&setting.value) == Some(false));
        match name {
            "fsync" if is_off => report.record_assumption(&UNMODELLED_DURABILITY_SETTING, name),
            _ if is_off || setting.unquoted_value() == "-1" => {}
            // A standby on another timeline has its own assumption.
            "check_timeline" if has_timelines => {}
            "check_timeline" | "pre_promote" | "recovery_min_apply_delay" | "maximum_lag_on_syncnode" => {
                report.record_assumption(&UNMODELLED_FAILOVER_SETTING, name)
            }
            "mode" if path == "watchdog.mode" && setting.unquoted_value() == "required" => {
                report.record_assumption(&UNMODELLED_FAILOVER_SETTING, path)
            }
            // A section has a value of its own only if it is a YAML alias or a template.
            "tags" | "parameters" | "postgresql" if !setting.value.starts_with('&') => {
                report.record_assumption(&UNMODELLED_SETTING, name)
            }
            "<<" | "custom_conf" | "synchronous_cross_site" | "default_transaction_read_only" => {
                report.record_assumption(&UNMODELLED_SETTING, name)
            }
            _ => {
                if let Some((section @ ("standby_cluster" | "citus"), _)) = path.split_once('.') {
                    report.record_assumption(&UNMODELLED_SETTING, section);
                }
            }
        }
    }
}
