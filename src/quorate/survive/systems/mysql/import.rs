//! Reads a source's `my.cnf`, and its output for `SHOW VARIABLES`, `SHOW STATUS` and `SHOW REPLICAS`.
//!
//! Output may be a table, tab-separated or vertical (`\G`).

use super::{
    SEMI_SYNC_ENABLED, SEMI_SYNC_PREFIX, TIMEOUT, WAIT_FOR_REPLICA_COUNT, WAIT_NO_REPLICA, WAIT_POINT,
    WAIT_POINTS, facts,
};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::input::settings::{parse_bool, redacted_line_error};
use crate::survive::input::source::{InputLine, file_error, non_blank_lines};
use crate::survive::input::{ImportReport, hosts};
use crate::survive::model::facts::{
    LAST_MEMBER_LIST_IS_CURRENT, UNMODELLED_DURABILITY_SETTING, UNMODELLED_SETTING,
};
use crate::survive::model::{Cluster, Member, System};
use serde_json::{Map, Value};

const SEMI_SYNC_CLIENTS: &str = "rpl_semi_sync_source_clients";
const SEMI_SYNC_STATUS: &str = "rpl_semi_sync_source_status";
/// The length at which replica lists are truncated. A truncated cluster is still rejected as too large.
const LISTED_MAX: usize = 256;
/// The prefixes of variables and columns that do not affect the results.
const IGNORED_PREFIXES: &str = "rpl_ server_ source_id replica_uuid replica_parallel replica_preserve replica_net port user password socket datadir basedir tmpdir pid_file \
    bind_address mysqlx log_ binlog_ relay_log gtid_ enforce_gtid sync_ innodb_ plugin_ max_ character_set \
    collation default_ sql_mode ssl_ slow_query long_query expire_logs key_buffer table_ thread_ skip_ report_ \
    read_only super_read_only version";
/// The prefixes that identify statistics counters once [`SEMI_SYNC_PREFIX`] is removed.
const COUNTER_PREFIXES: &str = "net_ no_t tx_ yes_tx timefunc wait_pos wait_sessions get_ack request_ack";
/// The prefixes of replication filters, which can prevent commits from reaching a replica.
const REPLICATION_FILTERS: [&str; 5] =
    ["binlog_do_db", "binlog_ignore_db", "replicate_do", "replicate_ignore", "replicate_wild"];

/// Splits a line into lower-case words, dropping separators, quotes and comments.
fn split_words(line: InputLine<'_>) -> Vec<String> {
    let text = line.text.split(['#', ';']).next().unwrap_or_default();
    let words = text.split([' ', '\t', '|', '=', ',', '"', '\'']).filter(|word| !word.is_empty());
    words.map(str::to_ascii_lowercase).collect()
}

/// Normalises a variable name to its current spelling, for example by replacing `master` with `source`.
fn canonical_name(word: &str) -> String {
    let name = word.rsplit(['.', '@']).next().unwrap_or(word).replace('-', "_");
    name.trim_start_matches("loose_").replace("master", "source").replace("slave", "replica")
}

/// Whether a text has a semi-synchronous replication variable or a list of replicas.
pub(super) fn is_config(text: &str) -> bool {
    non_blank_lines(text).filter(|line| !line.text.starts_with(['"', '{'])).any(|line| {
        match &split_words(line)[..] {
            [id, host, ..] if id == "server_id" && host == "host" => true,
            [label, name] if label == "variable_name:" => name.starts_with("rpl_semi_sync_"),
            [first, ..] => {
                let name = canonical_name(first);
                name.starts_with("rpl_semi_sync_") && !name.ends_with(':') || name == "replica_uuid:"
            }
            [] => false,
        }
    })
}

/// Returns whether the text is a server's option file, such as `my.cnf`.
pub(super) fn is_option_file(text: &str) -> bool {
    non_blank_lines(text).any(|line| ["[mysqld]", "[mariadb]"].contains(&line.text))
}

#[derive(Default)]
struct MySqlParser {
    semi_sync_variables: Map<String, Value>,
    /// Each `SHOW REPLICAS` result in the input, as `(server ID, host)` pairs. A host may be empty.
    replica_lists: Vec<Vec<(String, String)>>,
    /// Whether the next parsed replica extends the last entry of `replica_lists`, rather than starting a new list.
    is_replica_list_open: bool,
    /// The server ID of each replica's source.
    source_ids: Vec<String>,
    /// The input line on which the current option file section or query result starts.
    section_start_line: usize,
    /// The `server_id` values in the input, as `(first line of the section, value)` pairs. `server_hosts` holds the
    /// `hostname` and `report_host` values in the same form.
    server_ids: Vec<(usize, String)>,
    server_hosts: Vec<(usize, String)>,
    /// Whether the input is complete, so that absent variables have their default values.
    has_all_variables: bool,
}

pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    let mut parser = MySqlParser { has_all_variables: is_option_file(text), ..MySqlParser::default() };
    // `label` is the first field of a row in vertical output.
    let (mut label, mut is_for_client, mut lists_replicas) = (String::new(), false, false);
    let mut file = 0;
    for line in non_blank_lines(text) {
        is_for_client &= file == report.file_index(line) && !line.is_prompt();
        if file != report.file_index(line) || line.is_prompt() || line.text.starts_with('[') {
            parser.section_start_line = line.number;
        }
        file = report.file_index(line);
        let words = split_words(line);
        let prompt = words.iter().take(3).position(|word| word.ends_with('>')).map_or(0, |index| index + 1);
        let words: Vec<&str> = words[prompt..].iter().map(String::as_str).collect();
        let is_number = |word: &str| word.parse::<u32>().is_ok();
        match words[..] {
            [section] if section.starts_with('[') => {
                let group = section.trim_end_matches(|c: char| !c.is_alphabetic());
                is_for_client = !["[mysqld", "[server", "[mariadb", "[mariadbd", "[galera", "[client-server"]
                    .contains(&group);
            }
            ["show", what, ..] => {
                parser.is_replica_list_open = false;
                lists_replicas =
                    what.starts_with("replicas") || words.iter().any(|own| own.starts_with("hosts"));
            }
            ["empty", "set", ..] => {
                parser.replica_lists.extend(std::mem::take(&mut lists_replicas).then(Vec::new))
            }
            [_, "row" | "rows", "in", "set", ..] => lists_replicas = false,
            ["server_id", "host", ..] => (lists_replicas, parser.is_replica_list_open) = (true, false),
            [_, number, "row", _] => parser.is_replica_list_open &= number != "1.",
            [] | ["variable_name", "value"] | ["query", "ok", ..] => {}
            [id, host, _, ..] if lists_replicas && is_number(id) => {
                // Without `report_host`, the host column is empty.
                parser.add_replica(id, if is_number(host) { "" } else { host });
                let source = words[1..].iter().filter(|word| is_number(word)).skip(1).last();
                parser.source_ids.extend(source.map(|id| (*id).into()));
            }
            ["variable_name:" | "server_id:", value] => label = value.into(),
            ["host:", ref host @ ..] if is_number(&label) => parser.add_replica(&label, &host.concat()),
            ["set", ref rest @ ..] => {
                let rest: Vec<_> = rest.iter().filter(|word| !["global", "persist"].contains(word)).collect();
                let mut is_used = true;
                for pair in rest.chunks(2) {
                    let name = canonical_name(pair[0]);
                    parser.semi_sync_variables.remove(&name);
                    // An earlier status is now out of date.
                    parser.semi_sync_variables.retain(|key, value| {
                        name != SEMI_SYNC_ENABLED || key != SEMI_SYNC_STATUS || *value == false
                    });
                    is_used &= name != "rpl_semi_sync_replica_enabled"
                        || pair.get(1).and_then(|own| parse_bool(own)) == Some(true);
                    is_used &= parser.parse_variable(line, &name, pair.get(1).map(|own| **own), report)?;
                }
                if !is_used {
                    continue;
                }
            }
            // The server does not read these sections.
            [name, ..] if is_for_client && (line.text.contains('=') || words.len() == 1) => {
                if REPLICATION_FILTERS
                    .iter()
                    .chain(&[SEMI_SYNC_PREFIX])
                    .any(|start| canonical_name(name).starts_with(start))
                {
                    continue;
                }
            }
            [name, ref value @ ..] => {
                let name = canonical_name(if name == "value:" { &label } else { name });
                if !parser.parse_variable(line, &name, value.first().copied(), report)? {
                    continue;
                }
            }
        }
        report.mark_handled(line);
    }
    // An included file may set any variable.
    parser.has_all_variables &= !text.contains("!include") || text.contains("_trace_level");
    // Without the plugin, the server lists none of its variables.
    parser.has_all_variables |= text.contains(facts::STATUS_QUERIES) && text.contains("Empty set");
    parser.into_cluster(report)
}

fn broken_replication_error(found: LocalizedText) -> InputError {
    file_error(words!("from one source with working replication"), found)
}

impl MySqlParser {
    fn add_replica(&mut self, id: &str, host: &str) {
        self.replica_lists.extend((!std::mem::replace(&mut self.is_replica_list_open, true)).then(Vec::new));
        if let Some(list) = self.replica_lists.last_mut()
            && list.len() < LISTED_MAX
            && list.iter().all(|own| own.0 != id)
        {
            list.push((id.into(), host.into()));
        }
    }

    /// Parses and records the value of one MySQL server variable. Returns whether the importer recognises the variable.
    fn parse_variable(
        &mut self,
        line: InputLine<'_>,
        name: &str,
        text: Option<&str>,
        report: &mut ImportReport,
    ) -> Result<bool, InputError> {
        if let Some(name) = name.strip_prefix("skip_").filter(|own| own.starts_with(SEMI_SYNC_PREFIX)) {
            return self.parse_variable(line, name, Some("off"), report);
        }
        let on_or_off = || redacted_line_error(line, words!("ON or OFF for `{name}`", name));
        let value: Value = match name {
            WAIT_NO_REPLICA => {
                let is_on = text.map_or(Some(true), parse_bool).ok_or_else(on_or_off)?;
                Value::from(if is_on { "ON" } else { "OFF" })
            }
            // An option file can enable a variable by its name alone.
            SEMI_SYNC_ENABLED | SEMI_SYNC_STATUS
                if text.is_none() && !line.text.contains(['|', '=', ':']) =>
            {
                true.into()
            }
            SEMI_SYNC_ENABLED | SEMI_SYNC_STATUS => text.and_then(parse_bool).ok_or_else(on_or_off)?.into(),
            TIMEOUT | WAIT_FOR_REPLICA_COUNT | SEMI_SYNC_CLIENTS => match text
                .and_then(|text| text.parse::<u64>().ok())
            {
                Some(number) => number.min(u32::MAX.into()).into(),
                None => return Err(redacted_line_error(line, words!("a whole number for `{name}`", name))),
            },
            WAIT_POINT => match text.map(str::to_ascii_uppercase) {
                Some(point) if WAIT_POINTS.contains(&point.as_str()) => point.into(),
                _ => {
                    return Err(redacted_line_error(
                        line,
                        words!("AFTER_SYNC or AFTER_COMMIT for `{name}`", name),
                    ));
                }
            },
            _ => return self.parse_other_variable(name, text, report),
        };
        if self.semi_sync_variables.insert(name.into(), value.clone()).is_some_and(|before| before != value) {
            report.record_assumption(&facts::CONFLICTING_VARIABLE, name.trim_start_matches(SEMI_SYNC_PREFIX));
        }
        Ok(true)
    }

    fn parse_other_variable(
        &mut self,
        name: &str,
        text: Option<&str>,
        report: &mut ImportReport,
    ) -> Result<bool, InputError> {
        match (name, text) {
            ("wsrep_cluster_address" | "group_replication_group_name", None | Some("null")) => {}
            ("read_only" | "super_read_only" | "innodb_read_only" | "skip_networking", _)
                if text.and_then(parse_bool) != Some(false) =>
            {
                report.record_assumption(&UNMODELLED_SETTING, name)
            }
            ("sync_binlog" | "innodb_flush_log_at_trx_commit", Some(value)) if value != "1" => {
                report.record_assumption(&facts::DELAYED_FLUSH, name)
            }
            ("replica_io_running:" | "replica_sql_running:", Some("no" | "connecting")) => {
                return Err(broken_replication_error(words!("a replica that has stopped replicating")));
            }
            ("source_id:", Some(id)) => self.source_ids.push(id.into()),
            ("server_id", Some(id)) => self.server_ids.push((self.section_start_line, id.into())),
            ("hostname" | "report_host", Some(host)) if host != "null" => {
                self.server_hosts.push((self.section_start_line, host.into()))
            }
            // Only a full listing has this variable. Older servers lack some of the others.
            ("rpl_semi_sync_source_trace_level", _) => {
                self.has_all_variables |= self.semi_sync_variables.contains_key(TIMEOUT)
            }
            ("wsrep_cluster_address" | "group_replication_group_name", Some(_)) => {
                return Err(file_error(
                    words!("the settings of a MySQL source with replicas"),
                    words!("settings for Galera or Group Replication"),
                ));
            }
            ("skip_log_bin" | "disable_log_bin", _) | ("log_bin", Some("off")) => {
                report.record_assumption(&UNMODELLED_SETTING, "skip_log_bin")
            }
            _ => match REPLICATION_FILTERS.iter().find(|filter| name.starts_with(**filter)) {
                Some(filter) => text
                    .into_iter()
                    .for_each(|_| report.record_assumption(&UNMODELLED_DURABILITY_SETTING, filter)),
                None => {
                    let (list, name) = name
                        .strip_prefix(SEMI_SYNC_PREFIX)
                        .map_or((IGNORED_PREFIXES, name), |rest| (COUNTER_PREFIXES, rest));
                    return Ok(list.split(' ').any(|own| name.starts_with(own)));
                }
            },
        }
        Ok(true)
    }

    fn into_cluster(mut self, report: &mut ImportReport) -> Result<Cluster, InputError> {
        if self.source_ids.iter().any(|id| *id != self.source_ids[0]) {
            return Err(broken_replication_error(words!("replicas of several sources")));
        }
        let listed = self.replica_lists.pop();
        if self.replica_lists.iter().any(|list| Some(list) != listed.as_ref()) {
            report.record_assumption(&LAST_MEMBER_LIST_IS_CURRENT, "");
        }
        let size = |value: &Value| value.as_u64().map(|count| (count as usize).min(LISTED_MAX));
        let clients = self.semi_sync_variables.remove(SEMI_SYNC_CLIENTS).as_ref().and_then(size);
        match self.semi_sync_variables.remove(SEMI_SYNC_STATUS).and_then(|status| status.as_bool()) {
            Some(true) => self.semi_sync_variables.extend([(SEMI_SYNC_ENABLED.into(), true.into())]),
            Some(false)
                if self.semi_sync_variables.get(SEMI_SYNC_ENABLED).is_some_and(|is_on| *is_on == true) =>
            {
                return Err(broken_replication_error(words!(
                    "a source that has fallen back to asynchronous replication"
                )));
            }
            Some(false) | None => {}
        }
        let is_off = self
            .semi_sync_variables
            .get(SEMI_SYNC_ENABLED)
            .map_or(self.has_all_variables, |is_on| *is_on == false);
        if is_off {
            self.semi_sync_variables.insert(SEMI_SYNC_ENABLED.into(), false.into());
        }
        for name in [SEMI_SYNC_ENABLED, TIMEOUT, WAIT_FOR_REPLICA_COUNT, WAIT_NO_REPLICA] {
            if !self.has_all_variables && !is_off && !self.semi_sync_variables.contains_key(name) {
                report.record_assumption(&facts::VARIABLE, name.trim_start_matches(SEMI_SYNC_PREFIX));
            }
        }
        let known = clients.unwrap_or(0);
        let count = match &listed {
            // After the list has changed, the number of clients may be out of date.
            Some(list) if !self.replica_lists.is_empty() => list.len(),
            Some(list) => list.len().max(known),
            None => {
                report.record_assumption(&facts::GUESSED_REPLICA_COUNT, &known.to_string());
                if known > 0 {
                    known
                } else {
                    self.semi_sync_variables.get(WAIT_FOR_REPLICA_COUNT).and_then(size).unwrap_or(0).max(2)
                }
            }
        };
        let assumption = match clients {
            None => Some(&facts::SEMI_SYNC_REPLICAS),
            Some(clients) => (1..count).contains(&clients).then_some(&facts::ASYNC_REPLICAS),
        };
        if let Some(fact) = assumption {
            report.record_assumption(fact, "");
            if count > facts::ENUMERATED_REPLICAS_MAX && !is_off {
                report.record_assumption(&UNMODELLED_SETTING, "rpl_semi_sync_replica_enabled");
            }
        }
        report.record_assumption(&facts::SEPARATE_HOSTS, "");
        report.record_assumption(&facts::NEW_SOURCE_IS_ASYNC, "");
        let mut nodes = self.build_members(&listed.unwrap_or_default(), count, report);
        nodes.iter_mut().skip(1 + clients.unwrap_or(count)).for_each(|node| node.nosync = true);
        Ok(Cluster { options: self.semi_sync_variables, ..Cluster::new(System::MySql, nodes) })
    }

    /// Creates the members for the source and `count` replicas. The first server on each machine takes the
    /// machine's name.
    fn build_members(
        &self,
        listed: &[(String, String)],
        count: usize,
        report: &mut ImportReport,
    ) -> Vec<Member> {
        let is_replica =
            |section| listed.iter().any(|(id, _)| self.server_ids.contains(&(section, id.clone())));
        let sources = || self.server_hosts.iter().filter(|own| !is_replica(own.0)).map(|own| &own.1);
        // If the input has files from several servers, the source's host cannot be identified.
        let may_match =
            |a: &str, b: &str| hosts::is_same_host(a, b) || hosts::host_kind(a) != hosts::host_kind(b);
        let is_only = |host: &&String| sources().all(|own| may_match(own, host));
        let mut addresses = vec![sources().next().filter(is_only).map_or("", String::as_str)];
        addresses.extend((0..count).map(|index| listed.get(index).map_or("", |own| &own.1)));
        let neighbour = |index: usize| {
            let is_same = |own: &str| hosts::is_same_host(own, addresses[index]);
            let is_local = is_same("localhost") || sources().any(|own| is_same(own));
            addresses[..index].iter().position(|own| is_local || is_same(own))
        };
        let mut nodes: Vec<_> =
            (0..=count).map(|index| Member::new(neighbour(index).map_or(addresses[index], |_| ""))).collect();
        report.name_nodes(&mut nodes, "db");
        for (index, address) in addresses.iter().enumerate() {
            report.record_address(&nodes[index].name, address);
            nodes[index].host = neighbour(index).map(|first| nodes[first].name.clone()).unwrap_or_default();
        }
        nodes
    }
}
