//! Reads a source's `my.cnf`, and its output for `SHOW VARIABLES`, `SHOW STATUS` and `SHOW REPLICAS`.
//!
//! Output may be a table, tab-separated or vertical (`\G`).

use super::{COUNT, ENABLED, PREFIX, TIMEOUT, WAIT_NO_REPLICA, WAIT_POINT, WAIT_POINTS, facts};
use crate::scenario::{Refusal, Words, words};
use crate::survive::input::settings::{refuse, switch};
use crate::survive::input::source::{Line, lines, whole};
use crate::survive::input::{Report, hosts};
use crate::survive::model::facts::{LAST_LIST, UNUSED, UNUSED_FOR_DATA};
use crate::survive::model::{Cluster, Member, System};
use serde_json::{Map, Value};

const CLIENTS: &str = "rpl_semi_sync_source_clients";
const STATUS: &str = "rpl_semi_sync_source_status";
/// The length at which replica lists are truncated. A truncated cluster is still rejected as too large.
const LISTED_MAX: usize = 256;
/// The prefixes of variables and columns that do not affect the results.
const HARMLESS: &str = "rpl_ server_ source_id replica_uuid replica_parallel replica_preserve replica_net port user password socket datadir basedir tmpdir pid_file \
    bind_address mysqlx log_ binlog_ relay_log gtid_ enforce_gtid sync_ innodb_ plugin_ max_ character_set \
    collation default_ sql_mode ssl_ slow_query long_query expire_logs key_buffer table_ thread_ skip_ report_ \
    read_only super_read_only version";
/// The prefixes that identify statistics counters once [`SEMI_SYNC_PREFIX`] is removed.
const COUNTERS: &str = "net_ no_t tx_ yes_tx timefunc wait_pos wait_sessions get_ack request_ack";
/// The prefixes of replication filters, which can prevent commits from reaching a replica.
const FILTERS: [&str; 5] =
    ["binlog_do_db", "binlog_ignore_db", "replicate_do", "replicate_ignore", "replicate_wild"];

/// Splits a line into lower-case words, dropping separators, quotes and comments.
fn split(line: Line<'_>) -> Vec<String> {
    let text = line.text.split(['#', ';']).next().unwrap_or_default();
    let words = text.split([' ', '\t', '|', '=', ',', '"', '\'']).filter(|word| !word.is_empty());
    words.map(str::to_ascii_lowercase).collect()
}

/// Normalises a variable name to its current spelling, for example by replacing `master` with `source`.
fn canonical(word: &str) -> String {
    let name = word.rsplit(['.', '@']).next().unwrap_or(word).replace('-', "_");
    name.trim_start_matches("loose_").replace("master", "source").replace("slave", "replica")
}

/// Whether a text has a semi-synchronous replication variable or a list of replicas.
pub(super) fn is_config(text: &str) -> bool {
    lines(text).filter(|line| !line.text.starts_with(['"', '{'])).any(|line| match &split(line)[..] {
        [id, host, ..] if id == "server_id" && host == "host" => true,
        [label, name] if label == "variable_name:" => name.starts_with("rpl_semi_sync_"),
        [first, ..] => {
            let name = canonical(first);
            name.starts_with("rpl_semi_sync_") && !name.ends_with(':') || name == "replica_uuid:"
        }
        [] => false,
    })
}

/// Returns whether the text is a server's option file, such as `my.cnf`.
pub(super) fn is_part(text: &str) -> bool {
    lines(text).any(|line| ["[mysqld]", "[mariadb]"].contains(&line.text))
}

#[derive(Default)]
struct Seen {
    values: Map<String, Value>,
    /// Each `SHOW REPLICAS` result in the input, as `(server ID, host)` pairs. A host may be empty.
    lists: Vec<Vec<(String, String)>>,
    /// Whether the next parsed replica extends the last entry of `replica_lists`, rather than starting a new list.
    is_list_open: bool,
    /// The server ID of each replica's source.
    source_ids: Vec<String>,
    /// The input line on which the current option file section or query result starts.
    section: usize,
    /// The `server_id` values in the input, as `(first line of the section, value)` pairs. `server_hosts` holds the
    /// `hostname` and `report_host` values in the same form.
    own_ids: Vec<(usize, String)>,
    own_hosts: Vec<(usize, String)>,
    /// Whether the input is complete, so that absent variables have their default values.
    is_complete: bool,
}

pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    let mut seen = Seen { is_complete: is_part(text), ..Seen::default() };
    // `label` is the first field of a row in vertical output.
    let (mut label, mut is_for_client, mut lists_replicas) = (String::new(), false, false);
    let mut file = 0;
    for line in lines(text) {
        is_for_client &= file == report.file_of(line) && !line.is_prompt();
        if file != report.file_of(line) || line.is_prompt() || line.text.starts_with('[') {
            seen.section = line.number;
        }
        file = report.file_of(line);
        let words = split(line);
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
                seen.is_list_open = false;
                lists_replicas =
                    what.starts_with("replicas") || words.iter().any(|own| own.starts_with("hosts"));
            }
            ["empty", "set", ..] => seen.lists.extend(std::mem::take(&mut lists_replicas).then(Vec::new)),
            [_, "row" | "rows", "in", "set", ..] => lists_replicas = false,
            ["server_id", "host", ..] => (lists_replicas, seen.is_list_open) = (true, false),
            [_, number, "row", _] => seen.is_list_open &= number != "1.",
            [] | ["variable_name", "value"] | ["query", "ok", ..] => {}
            [id, host, _, ..] if lists_replicas && is_number(id) => {
                // Without `report_host`, the host column is empty.
                seen.replica(id, if is_number(host) { "" } else { host });
                let source = words[1..].iter().filter(|word| is_number(word)).skip(1).last();
                seen.source_ids.extend(source.map(|id| (*id).into()));
            }
            ["variable_name:" | "server_id:", value] => label = value.into(),
            ["host:", ref host @ ..] if is_number(&label) => seen.replica(&label, &host.concat()),
            ["set", ref rest @ ..] => {
                let rest: Vec<_> = rest.iter().filter(|word| !["global", "persist"].contains(word)).collect();
                let mut is_used = true;
                for pair in rest.chunks(2) {
                    let name = canonical(pair[0]);
                    seen.values.remove(&name);
                    // An earlier status is now out of date.
                    seen.values.retain(|key, value| name != ENABLED || key != STATUS || *value == false);
                    is_used &= name != "rpl_semi_sync_replica_enabled"
                        || pair.get(1).and_then(|own| switch(own)) == Some(true);
                    is_used &= seen.variable(line, &name, pair.get(1).map(|own| **own), report)?;
                }
                if !is_used {
                    continue;
                }
            }
            // The server does not read these sections.
            [name, ..] if is_for_client && (line.text.contains('=') || words.len() == 1) => {
                if FILTERS.iter().chain(&[PREFIX]).any(|start| canonical(name).starts_with(start)) {
                    continue;
                }
            }
            [name, ref value @ ..] => {
                let name = canonical(if name == "value:" { &label } else { name });
                if !seen.variable(line, &name, value.first().copied(), report)? {
                    continue;
                }
            }
        }
        report.account(line);
    }
    // An included file may set any variable.
    seen.is_complete &= !text.contains("!include") || text.contains("_trace_level");
    // Without the plugin, the server lists none of its variables.
    seen.is_complete |= text.contains(facts::STATUS) && text.contains("Empty set");
    seen.cluster(report)
}

fn degraded(found: Words) -> Refusal {
    whole(words!("from one source with working replication"), found)
}

impl Seen {
    fn replica(&mut self, id: &str, host: &str) {
        self.lists.extend((!std::mem::replace(&mut self.is_list_open, true)).then(Vec::new));
        if let Some(list) = self.lists.last_mut()
            && list.len() < LISTED_MAX
            && list.iter().all(|own| own.0 != id)
        {
            list.push((id.into(), host.into()));
        }
    }

    /// Parses and records the value of one MySQL server variable. Returns whether the importer recognises the variable.
    fn variable(
        &mut self,
        line: Line<'_>,
        name: &str,
        text: Option<&str>,
        report: &mut Report,
    ) -> Result<bool, Refusal> {
        if let Some(name) = name.strip_prefix("skip_").filter(|own| own.starts_with(PREFIX)) {
            return self.variable(line, name, Some("off"), report);
        }
        let on_or_off = || refuse(line, words!("ON or OFF for `{name}`", name));
        let value: Value = match name {
            WAIT_NO_REPLICA => {
                let is_on = text.map_or(Some(true), switch).ok_or_else(on_or_off)?;
                Value::from(if is_on { "ON" } else { "OFF" })
            }
            // An option file can enable a variable by its name alone.
            ENABLED | STATUS if text.is_none() && !line.text.contains(['|', '=', ':']) => true.into(),
            ENABLED | STATUS => text.and_then(switch).ok_or_else(on_or_off)?.into(),
            TIMEOUT | COUNT | CLIENTS => match text.and_then(|text| text.parse::<u64>().ok()) {
                Some(number) => number.min(u32::MAX.into()).into(),
                None => return Err(refuse(line, words!("a whole number for `{name}`", name))),
            },
            WAIT_POINT => match text.map(str::to_ascii_uppercase) {
                Some(point) if WAIT_POINTS.contains(&point.as_str()) => point.into(),
                _ => return Err(refuse(line, words!("AFTER_SYNC or AFTER_COMMIT for `{name}`", name))),
            },
            _ => return self.other_variable(name, text, report),
        };
        if self.values.insert(name.into(), value.clone()).is_some_and(|before| before != value) {
            report.assume(&facts::CONFLICT, name.trim_start_matches(PREFIX));
        }
        Ok(true)
    }

    fn other_variable(
        &mut self,
        name: &str,
        text: Option<&str>,
        report: &mut Report,
    ) -> Result<bool, Refusal> {
        match (name, text) {
            ("wsrep_cluster_address" | "group_replication_group_name", None | Some("null")) => {}
            ("read_only" | "super_read_only" | "innodb_read_only" | "skip_networking", _)
                if text.and_then(switch) != Some(false) =>
            {
                report.assume(&UNUSED, name)
            }
            ("sync_binlog" | "innodb_flush_log_at_trx_commit", Some(value)) if value != "1" => {
                report.assume(&facts::FLUSH, name)
            }
            ("replica_io_running:" | "replica_sql_running:", Some("no" | "connecting")) => {
                return Err(degraded(words!("a replica that has stopped replicating")));
            }
            ("source_id:", Some(id)) => self.source_ids.push(id.into()),
            ("server_id", Some(id)) => self.own_ids.push((self.section, id.into())),
            ("hostname" | "report_host", Some(host)) if host != "null" => {
                self.own_hosts.push((self.section, host.into()))
            }
            // Only a full listing has this variable. Older servers lack some of the others.
            ("rpl_semi_sync_source_trace_level", _) => self.is_complete |= self.values.contains_key(TIMEOUT),
            ("wsrep_cluster_address" | "group_replication_group_name", Some(_)) => {
                return Err(whole(
                    words!("the settings of a MySQL source with replicas"),
                    words!("settings for Galera or Group Replication"),
                ));
            }
            ("skip_log_bin" | "disable_log_bin", _) | ("log_bin", Some("off")) => {
                report.assume(&UNUSED, "skip_log_bin")
            }
            _ => match FILTERS.iter().find(|filter| name.starts_with(**filter)) {
                Some(filter) => text.into_iter().for_each(|_| report.assume(&UNUSED_FOR_DATA, filter)),
                None => {
                    let (list, name) =
                        name.strip_prefix(PREFIX).map_or((HARMLESS, name), |rest| (COUNTERS, rest));
                    return Ok(list.split(' ').any(|own| name.starts_with(own)));
                }
            },
        }
        Ok(true)
    }

    fn cluster(mut self, report: &mut Report) -> Result<Cluster, Refusal> {
        if self.source_ids.iter().any(|id| *id != self.source_ids[0]) {
            return Err(degraded(words!("replicas of several sources")));
        }
        let listed = self.lists.pop();
        if self.lists.iter().any(|list| Some(list) != listed.as_ref()) {
            report.assume(&LAST_LIST, "");
        }
        let size = |value: &Value| value.as_u64().map(|count| (count as usize).min(LISTED_MAX));
        let clients = self.values.remove(CLIENTS).as_ref().and_then(size);
        match self.values.remove(STATUS).and_then(|status| status.as_bool()) {
            Some(true) => self.values.extend([(ENABLED.into(), true.into())]),
            Some(false) if self.values.get(ENABLED).is_some_and(|is_on| *is_on == true) => {
                return Err(degraded(words!("a source that has fallen back to asynchronous replication")));
            }
            Some(false) | None => {}
        }
        let is_off = self.values.get(ENABLED).map_or(self.is_complete, |is_on| *is_on == false);
        if is_off {
            self.values.insert(ENABLED.into(), false.into());
        }
        for name in [ENABLED, TIMEOUT, COUNT, WAIT_NO_REPLICA] {
            if !self.is_complete && !is_off && !self.values.contains_key(name) {
                report.assume(&facts::VARIABLE, name.trim_start_matches(PREFIX));
            }
        }
        let known = clients.unwrap_or(0);
        let count = match &listed {
            // After the list has changed, the number of clients may be out of date.
            Some(list) if !self.lists.is_empty() => list.len(),
            Some(list) => list.len().max(known),
            None => {
                report.assume(&facts::REPLICA_COUNT, &known.to_string());
                if known > 0 { known } else { self.values.get(COUNT).and_then(size).unwrap_or(0).max(2) }
            }
        };
        let doubt = match clients {
            None => Some(&facts::SEMI_SYNC_REPLICAS),
            Some(clients) => (1..count).contains(&clients).then_some(&facts::ASYNC_REPLICAS),
        };
        if let Some(fact) = doubt {
            report.assume(fact, "");
            if count > facts::COMBINED_MAX && !is_off {
                report.assume(&UNUSED, "rpl_semi_sync_replica_enabled");
            }
        }
        report.assume(&facts::HOSTS, "");
        report.assume(&facts::NEW_SOURCE, "");
        let mut nodes = self.servers(&listed.unwrap_or_default(), count, report);
        nodes.iter_mut().skip(1 + clients.unwrap_or(count)).for_each(|node| node.nosync = true);
        Ok(Cluster { options: self.values, ..Cluster::new(System::MySql, nodes) })
    }

    /// Creates the members for the source and `count` replicas. The first server on each machine takes the
    /// machine's name.
    fn servers(&self, listed: &[(String, String)], count: usize, report: &mut Report) -> Vec<Member> {
        let is_replica = |section| listed.iter().any(|(id, _)| self.own_ids.contains(&(section, id.clone())));
        let sources = || self.own_hosts.iter().filter(|own| !is_replica(own.0)).map(|own| &own.1);
        // If the input has files from several servers, the source's host cannot be identified.
        let may_match = |a: &str, b: &str| hosts::is_same(a, b) || hosts::kind(a) != hosts::kind(b);
        let is_only = |host: &&String| sources().all(|own| may_match(own, host));
        let mut addresses = vec![sources().next().filter(is_only).map_or("", String::as_str)];
        addresses.extend((0..count).map(|index| listed.get(index).map_or("", |own| &own.1)));
        let neighbour = |index: usize| {
            let is_same = |own: &str| hosts::is_same(own, addresses[index]);
            let is_local = is_same("localhost") || sources().any(|own| is_same(own));
            addresses[..index].iter().position(|own| is_local || is_same(own))
        };
        let mut nodes: Vec<_> =
            (0..=count).map(|index| Member::new(neighbour(index).map_or(addresses[index], |_| ""))).collect();
        report.name_nodes(&mut nodes, "db");
        for (index, address) in addresses.iter().enumerate() {
            report.address(&nodes[index].name, address);
            nodes[index].host = neighbour(index).map(|first| nodes[first].name.clone()).unwrap_or_default();
        }
        nodes
    }
}
