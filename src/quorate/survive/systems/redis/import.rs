//! Reads `sentinel.conf`, `redis.conf`, and the output of `SENTINEL`, `INFO` and `CONFIG GET`, in any order.
//!
//! A sentinel lists the replicas and the other sentinels, but not itself.

mod replies;

use super::access;
use super::entries::{COMMON_DIRECTIVES, EntrySyntax, RedisEntry, SERVER_DIRECTIVES, parse_entries};
use super::facts::{self, MIN_REPLICAS};
use super::files::{RedisConfigFile, split_into_files};
use super::topology::{LISTED_MAX, RedisAddress, RedisTopology};
use crate::scenario::{InputError, words};
use crate::survive::input::ImportReport;
use crate::survive::input::settings::{matches_word_list, parse_bool, redacted_line_error};
use crate::survive::input::source::{InputLine, file_error, non_blank_lines};
use crate::survive::input::unread::is_prose;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{
    AssumptionKind, UNMODELLED_DURABILITY_SETTING, UNMODELLED_FAILOVER_SETTING, UNMODELLED_SETTING,
};
use replies::{priorities_from_info, sentinel_record_length};
use serde_json::{Map, Value};

const NUMERIC_OPTIONS: [&str; 4] =
    ["quorum", MIN_REPLICAS, "min-replicas-max-lag", "down-after-milliseconds"];
/// The Redis settings that are not modelled, as `(name, values that could change a result, assumption to record)`.
const UNMODELLED_SETTINGS: [(&str, &str, &AssumptionKind); 8] = [
    ("include", "*", &UNMODELLED_SETTING),
    ("cluster-enabled", "yes", &UNMODELLED_SETTING),
    (
        "rename-command",
        "config slaveof replicaof info ping multi exec client publish subscribe",
        &UNMODELLED_FAILOVER_SETTING,
    ),
    ("sentinel_tilt", "1", &UNMODELLED_FAILOVER_SETTING),
    ("replica-read-only", "no", &UNMODELLED_DURABILITY_SETTING),
    ("replica_read_only", "0", &UNMODELLED_DURABILITY_SETTING),
    ("shutdown-timeout", "0", &UNMODELLED_DURABILITY_SETTING),
    ("shutdown-on-sigterm", "now", &UNMODELLED_DURABILITY_SETTING),
];
/// Sentinel directives that do not name a primary.
const GLOBAL_DIRECTIVES: &str =
    "myid current-epoch announce-* resolve-hostnames deny-scripts-reconfig sentinel-user sentinel-pass";
/// Per-primary Sentinel directives that do not affect the results.
const IGNORED_DIRECTIVES: &str = "auth-* config-epoch leader-epoch failover-timeout parallel-syncs notification-script \
    client-reconfig-script master-reboot-down-after-period primary-reboot-down-after-period";
const INFO_FIELDS: &str = "master_* replica_* replicas_* repl_* sentinel_* second_repl_offset connected_replicas \
    total_disconnect_time_sec";

/// Whether a text describes the members of a cluster.
pub(super) fn is_config(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    ["sentinel", "slave", "voted-leader"].iter().any(|word| text.contains(word))
        && parse_entries(&text).iter().any(|entry| match entry.kind {
            EntrySyntax::InfoField => {
                entry.key == "connected_replicas" || entry.subfield("sentinels").is_some()
            }
            EntrySyntax::SpaceSeparated | EntrySyntax::ReplyField => {
                entry.key == "sentinel" && entry.value() == "monitor"
                    || matches_word_list(&entry.key, "num-other-sentinels master-link-status voted-leader")
            }
        })
}

/// Whether a text contains Redis settings.
pub(super) fn has_redis_settings(text: &str) -> bool {
    let keys =
        "requirepass masterauth replicaof appendonly protected-mode min-replicas-to-write bind sentinel";
    parse_entries(text).iter().any(|entry| {
        entry.kind != EntrySyntax::InfoField
            && matches_word_list(&entry.key, keys)
            && !is_prose(entry.key_and_value_lines[0].text)
    })
}

struct RedisParser<'a> {
    report: &'a mut ImportReport,
    /// The name of the monitored primary.
    primary_name: Option<&'a str>,
    /// The number of the first input line that refers to a monitored primary other than `primary_name`.
    other_primary_line: Option<usize>,
    topology: RedisTopology,
    /// Every value found for a numeric option. The last value of each option is used.
    numeric_values: Vec<(&'static str, u32)>,
    options: Map<String, Value>,
    /// The `known-sentinel` addresses in the `sentinel.conf` that is being parsed.
    peer_sentinels: Vec<RedisAddress>,
    /// Whether the current `INFO` is from a replica.
    is_info_from_replica: bool,
}

/// Reads the cluster of the first monitored primary.
pub(super) fn parse_cluster(text: &str, report: &mut ImportReport) -> Result<Cluster, InputError> {
    if !is_config(text) {
        return Err(file_error(
            words!("a `sentinel.conf` with a `sentinel monitor` line, or the output of `SENTINEL masters`"),
            words!("only other Redis settings"),
        ));
    }
    let all = parse_entries(text);
    let monitor = all.iter().find(|entry| entry.key == "sentinel" && entry.value() == "monitor");
    let mut parser = RedisParser {
        report,
        primary_name: monitor.and_then(|entry| entry.values.get(1)).map(String::as_str),
        other_primary_line: None,
        topology: RedisTopology::default(),
        numeric_values: Vec::new(),
        options: Map::new(),
        peer_sentinels: Vec::new(),
        is_info_from_replica: false,
    };
    parser.topology.queried_primary = replies::queried_primary_address(&all)?;
    parser.topology.priorities_from_info = priorities_from_info(&all)?;
    let (mut rest, mut others) = (&all[..], Vec::new());
    while let [entry, after @ ..] = rest {
        let length = sentinel_record_length(rest);
        let is_used = match entry.kind {
            _ if length > 1 => parser.parse_sentinel_record(&rest[..length])?,
            EntrySyntax::InfoField => parser.parse_info_field(entry, after.first())?,
            EntrySyntax::SpaceSeparated | EntrySyntax::ReplyField => parser.parse_directive(entry)?,
        };
        others.extend((length == 1).then_some(entry));
        for line in rest[..length].iter().flat_map(|own| own.key_and_value_lines).filter(|_| is_used) {
            parser.report.mark_handled(line);
        }
        rest = &rest[length..];
    }
    // These comments are not the `SHUTDOWN` command at a root prompt.
    non_blank_lines(text)
        .filter(|line| line.text.starts_with("# shutdown-"))
        .for_each(|line| parser.report.mark_handled(line));
    let files = split_into_files(&others, parser.report);
    parser.finish(&all, &files)
}

fn parse_number(line: InputLine<'_>, name: &str, text: &str) -> Result<u32, InputError> {
    text.parse().map_err(|_| redacted_line_error(line, words!("a whole number for `{name}`", name)))
}

impl<'a> RedisParser<'a> {
    fn is_selected_primary(&mut self, line: InputLine<'_>, group: &'a str) -> bool {
        let is_own = *self.primary_name.get_or_insert(group) == group;
        self.other_primary_line = self.other_primary_line.or_else(|| (!is_own).then_some(line.number));
        is_own
    }

    /// Parses and records one Redis or Sentinel setting. Returns whether the importer recognises the setting.
    fn parse_setting(&mut self, line: InputLine<'_>, key: &str, value: &str) -> Result<bool, InputError> {
        if let Some(name) = NUMERIC_OPTIONS.into_iter().find(|name| *name == key) {
            self.numeric_values.push((name, parse_number(line, name, value)?));
        } else if key == "appendonly" {
            let is_on = parse_bool(value)
                .ok_or_else(|| redacted_line_error(line, words!("`appendonly yes` or `appendonly no`")))?;
            self.options.insert(key.into(), is_on.into());
        } else if let Some((name, _, fact)) = UNMODELLED_SETTINGS
            .iter()
            .find(|own| own.0 == key && !value.is_empty() && matches_word_list(value, own.1))
        {
            self.report.record_unmodelled_setting(line, fact, name);
        } else {
            return Ok([SERVER_DIRECTIVES, COMMON_DIRECTIVES, IGNORED_DIRECTIVES, INFO_FIELDS]
                .iter()
                .any(|list| matches_word_list(key, list)));
        }
        Ok(true)
    }

    /// Reads the arguments of `SENTINEL SET` or `CONFIG SET`.
    fn parse_set_command(&mut self, line: InputLine<'_>, pairs: &[&str]) -> Result<bool, InputError> {
        let mut is_used = true;
        for pair in pairs.chunks(2) {
            let key = pair[0].replace("slave", "replica");
            if key == "replica-priority" {
                self.report.record_assumption(&facts::REPLICA_PRIORITY, "");
            }
            is_used &= self.parse_setting(line, &key, pair.get(1).unwrap_or(&""))?;
        }
        Ok(is_used)
    }

    fn parse_directive(&mut self, entry: &'a RedisEntry<'_>) -> Result<bool, InputError> {
        let (line, values) =
            (entry.key_and_value_lines[1], entry.values.iter().map(String::as_str).collect::<Vec<_>>());
        match (entry.key.as_str(), &values[..]) {
            ("sentinel", _) => return self.parse_sentinel_directive(line, &values),
            ("config", ["set", pairs @ ..]) => return self.parse_set_command(line, pairs),
            ("config", ["get", ..]) | ("info" | "(empty", _) | ("ok", []) => {}
            ("printf", ["sentinel", "%s", _, "master", "replicas", "sentinels", "|", ..]) => {}
            _ if replies::usable_sentinel_count(entry).is_some() => {
                self.topology.sentinels.has_running_count = true
            }
            ("replicaof", ["no", "one"]) => self.report.record_assumption(&facts::AMBIGUOUS_PRIMARY, ""),
            ("replicaof", [host, port]) => {
                self.topology.primary_addresses.push(RedisAddress::new(host, port))
            }
            ("replica-priority", _) => {
                // The reply does not say which server it is from.
                if parse_number(line, &entry.key, entry.value())? == 0
                    && entry.kind == EntrySyntax::ReplyField
                {
                    self.report.record_assumption(&facts::REPLICA_PRIORITY, "");
                }
            }
            (prompt, [command, ..]) if prompt.ends_with('>') => {
                return Ok(is_read_only_command(command, values.get(1)));
            }
            (key, _) => return self.parse_setting(line, key, entry.value()),
        }
        Ok(true)
    }

    fn parse_sentinel_directive(
        &mut self,
        line: InputLine<'_>,
        values: &[&'a str],
    ) -> Result<bool, InputError> {
        match *values {
            ["myid", _] => self.peer_sentinels.clear(),
            [key, ..]
                if matches_word_list(key, GLOBAL_DIRECTIVES)
                    || is_read_only_command("sentinel", Some(&key)) => {}
            [_, group, _, ..] if !self.is_selected_primary(line, group) => {}
            ["monitor", _, host, port, quorum] => {
                self.peer_sentinels.clear();
                self.topology.primary_addresses.insert(0, RedisAddress::new(host, port));
                return self.parse_setting(line, "quorum", quorum);
            }
            ["known-replica" | "known-slave", _, host, port] => {
                self.topology.replicas.get_or_insert(RedisAddress::new(host, port));
                self.topology.replicas.record_reported_count(1);
            }
            ["known-sentinel", _, host, port, ref id @ ..] => {
                let address = RedisAddress::new(host, port);
                self.topology.sentinels.get_or_insert(address.clone()).id = id.first().map(|id| (*id).into());
                if self.peer_sentinels.len() < LISTED_MAX && !self.peer_sentinels.contains(&address) {
                    self.peer_sentinels.push(address);
                }
                self.topology.sentinels.record_reported_count(self.peer_sentinels.len() + 1);
            }
            ["monitor" | "known-replica" | "known-slave" | "known-sentinel", ..] => {
                return Err(redacted_line_error(
                    line,
                    words!("a directive with a name, a host, a port and, for `monitor`, a quorum"),
                ));
            }
            ["set", _, ref pairs @ ..] => return self.parse_set_command(line, pairs),
            [key, _, value, ..] => return self.parse_setting(line, key, value),
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn finish(
        mut self,
        all: &[RedisEntry<'_>],
        files: &[RedisConfigFile<'_>],
    ) -> Result<Cluster, InputError> {
        access::report_blocking_settings(
            files,
            self.primary_name.unwrap_or_default(),
            self.topology.primary_addresses.first(),
            self.report,
        );
        let last = |key: &str| all.iter().rfind(|entry| entry.key == key);
        // `INFO replication` has this field if and only if the server requires replicas for writes.
        if last("min_replicas_good_replicas").is_some()
            && !self.numeric_values.iter().any(|own| own.0 == MIN_REPLICAS && own.1 > 0)
        {
            self.numeric_values.retain(|own| own.0 != MIN_REPLICAS);
            self.numeric_values.push((MIN_REPLICAS, 1));
            self.report.record_assumption(&facts::MIN_REPLICAS_TO_WRITE, "1");
        } else if files.iter().any(|file| file.is_full_redis_conf() && file.get(MIN_REPLICAS).is_none())
            || last("repl_backlog_active").is_some() && last("min_replicas_good_replicas").is_none()
        {
            self.numeric_values.insert(0, (MIN_REPLICAS, 0));
        }
        for name in NUMERIC_OPTIONS {
            let values = || self.numeric_values.iter().filter(|own| own.0 == name).map(|own| own.1);
            let Some(used) = values().next_back() else { continue };
            self.options.insert(name.into(), used.into());
            for other in [values().min(), values().max()].into_iter().flatten().filter(|own| *own != used) {
                self.report.record_assumption(&facts::CONFLICTING_OPTION_VALUE, &format!("{name}={other}"));
            }
        }
        if let Some(line) = self.other_primary_line {
            self.report.record_assumption(&facts::ONE_PRIMARY, "");
            self.report.notes.push(words!("Line {line} refers to another primary.", line));
        }
        if last("save").is_some_and(|save| save.value().is_empty())
            && self.options.get("appendonly").is_none_or(|is_on| *is_on == false)
        {
            self.report.notes.push(words!("Both `save` and `appendonly` are off. If the primary restarts before a failover, it comes back empty and its replicas discard their data."));
        }
        self.topology.add_processes_from_files(files, self.report);
        let quorum = self.options.get("quorum").and_then(Value::as_u64).unwrap_or(0);
        let cluster = self.topology.into_cluster(quorum as usize, self.report);
        replies::reject_unidentified_failures(all, &cluster, &self.report.addresses)?;
        for fact in [&facts::SENTINEL_QUORUM, &facts::MIN_REPLICAS_TO_WRITE] {
            if !self.options.contains_key(fact.id) {
                self.report.record_assumption(fact, "");
            }
        }
        self.report.record_assumption(&facts::UNIFORM_NODE_SETTINGS, "");
        Ok(Cluster { options: self.options, ..cluster })
    }
}

fn is_read_only_command(command: &str, argument: Option<&&str>) -> bool {
    command == "info"
        || argument.is_some_and(|own| {
            matches_word_list(own, "get master masters replicas slaves sentinels ckquorum")
        })
}
