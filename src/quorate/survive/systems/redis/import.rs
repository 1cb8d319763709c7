//! Reads `sentinel.conf`, `redis.conf`, and the output of `SENTINEL`, `INFO` and `CONFIG GET`, in any order.
//!
//! A sentinel lists the replicas and the other sentinels, but not itself.

mod replies;

use super::access;
use super::entries::{COMMON_DIRECTIVES, Entry, Kind, SERVER_DIRECTIVES, entries};
use super::facts::{self, MIN_REPLICAS};
use super::files::{File, files};
use super::layout::{Address, LISTED_MAX, Layout};
use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::settings::{is_among, refuse, switch};
use crate::survive::input::source::{Line, lines, whole};
use crate::survive::input::unread::is_prose;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{Fact, UNUSED, UNUSED_FOR_DATA, UNUSED_FOR_FAILOVER};
use replies::{info_priorities, record_length};
use serde_json::{Map, Value};

const NUMBERS: [&str; 4] = ["quorum", MIN_REPLICAS, "min-replicas-max-lag", "down-after-milliseconds"];
/// The Redis settings that are not modelled, as `(name, values that could change a result, assumption to record)`.
const NOT_MODELLED: [(&str, &str, &Fact); 8] = [
    ("include", "*", &UNUSED),
    ("cluster-enabled", "yes", &UNUSED),
    (
        "rename-command",
        "config slaveof replicaof info ping multi exec client publish subscribe",
        &UNUSED_FOR_FAILOVER,
    ),
    ("sentinel_tilt", "1", &UNUSED_FOR_FAILOVER),
    ("replica-read-only", "no", &UNUSED_FOR_DATA),
    ("replica_read_only", "0", &UNUSED_FOR_DATA),
    ("shutdown-timeout", "0", &UNUSED_FOR_DATA),
    ("shutdown-on-sigterm", "now", &UNUSED_FOR_DATA),
];
/// Sentinel directives that do not name a primary.
const GLOBAL: &str =
    "myid current-epoch announce-* resolve-hostnames deny-scripts-reconfig sentinel-user sentinel-pass";
/// Per-primary Sentinel directives that do not affect the results.
const HARMLESS: &str = "auth-* config-epoch leader-epoch failover-timeout parallel-syncs notification-script \
    client-reconfig-script master-reboot-down-after-period primary-reboot-down-after-period";
const INFO_FIELDS: &str = "master_* replica_* replicas_* repl_* sentinel_* second_repl_offset connected_replicas \
    total_disconnect_time_sec";

/// Whether a text describes the members of a cluster.
pub(super) fn is_config(text: &str) -> bool {
    let text = text.to_ascii_lowercase();
    ["sentinel", "slave", "voted-leader"].iter().any(|word| text.contains(word))
        && entries(&text).iter().any(|entry| match entry.kind {
            Kind::Info => entry.key == "connected_replicas" || entry.part("sentinels").is_some(),
            Kind::Words | Kind::Reply => {
                entry.key == "sentinel" && entry.value() == "monitor"
                    || is_among(&entry.key, "num-other-sentinels master-link-status voted-leader")
            }
        })
}

/// Whether a text contains Redis settings.
pub(super) fn is_part(text: &str) -> bool {
    let keys =
        "requirepass masterauth replicaof appendonly protected-mode min-replicas-to-write bind sentinel";
    entries(text)
        .iter()
        .any(|entry| entry.kind != Kind::Info && is_among(&entry.key, keys) && !is_prose(entry.lines[0].text))
}

struct Reader<'a> {
    report: &'a mut Report,
    /// The name of the monitored primary.
    group: Option<&'a str>,
    /// The number of the first input line that refers to a monitored primary other than `primary_name`.
    other_group: Option<usize>,
    layout: Layout,
    /// Every value found for a numeric option. The last value of each option is used.
    numbers: Vec<(&'static str, u32)>,
    options: Map<String, Value>,
    /// The `known-sentinel` addresses in the `sentinel.conf` that is being parsed.
    peers: Vec<Address>,
    /// Whether the current `INFO` is from a replica.
    is_replica: bool,
}

/// Reads the cluster of the first monitored primary.
pub(super) fn read(text: &str, report: &mut Report) -> Result<Cluster, Refusal> {
    if !is_config(text) {
        return Err(whole(
            words!("a `sentinel.conf` with a `sentinel monitor` line, or the output of `SENTINEL masters`"),
            words!("only other Redis settings"),
        ));
    }
    let all = entries(text);
    let monitor = all.iter().find(|entry| entry.key == "sentinel" && entry.value() == "monitor");
    let mut reader = Reader {
        report,
        group: monitor.and_then(|entry| entry.values.get(1)).map(String::as_str),
        other_group: None,
        layout: Layout::default(),
        numbers: Vec::new(),
        options: Map::new(),
        peers: Vec::new(),
        is_replica: false,
    };
    reader.layout.queried_primary = replies::queried_primary(&all)?;
    reader.layout.info_priorities = info_priorities(&all)?;
    let (mut rest, mut others) = (&all[..], Vec::new());
    while let [entry, after @ ..] = rest {
        let length = record_length(rest);
        let is_used = match entry.kind {
            _ if length > 1 => reader.record(&rest[..length])?,
            Kind::Info => reader.info(entry, after.first())?,
            Kind::Words | Kind::Reply => reader.directive(entry)?,
        };
        others.extend((length == 1).then_some(entry));
        for line in rest[..length].iter().flat_map(|own| own.lines).filter(|_| is_used) {
            reader.report.account(line);
        }
        rest = &rest[length..];
    }
    // These comments are not the `SHUTDOWN` command at a root prompt.
    lines(text)
        .filter(|line| line.text.starts_with("# shutdown-"))
        .for_each(|line| reader.report.account(line));
    let files = files(&others, reader.report);
    reader.finish(&all, &files)
}

fn number(line: Line<'_>, name: &str, text: &str) -> Result<u32, Refusal> {
    text.parse().map_err(|_| refuse(line, words!("a whole number for `{name}`", name)))
}

impl<'a> Reader<'a> {
    fn is_own(&mut self, line: Line<'_>, group: &'a str) -> bool {
        let is_own = *self.group.get_or_insert(group) == group;
        self.other_group = self.other_group.or_else(|| (!is_own).then_some(line.number));
        is_own
    }

    /// Parses and records one Redis or Sentinel setting. Returns whether the importer recognises the setting.
    fn setting(&mut self, line: Line<'_>, key: &str, value: &str) -> Result<bool, Refusal> {
        if let Some(name) = NUMBERS.into_iter().find(|name| *name == key) {
            self.numbers.push((name, number(line, name, value)?));
        } else if key == "appendonly" {
            let is_on =
                switch(value).ok_or_else(|| refuse(line, words!("`appendonly yes` or `appendonly no`")))?;
            self.options.insert(key.into(), is_on.into());
        } else if let Some((name, _, fact)) =
            NOT_MODELLED.iter().find(|own| own.0 == key && !value.is_empty() && is_among(value, own.1))
        {
            self.report.not_modelled(line, fact, name);
        } else {
            return Ok([SERVER_DIRECTIVES, COMMON_DIRECTIVES, HARMLESS, INFO_FIELDS]
                .iter()
                .any(|list| is_among(key, list)));
        }
        Ok(true)
    }

    /// Reads the arguments of `SENTINEL SET` or `CONFIG SET`.
    fn changes(&mut self, line: Line<'_>, pairs: &[&str]) -> Result<bool, Refusal> {
        let mut is_used = true;
        for pair in pairs.chunks(2) {
            let key = pair[0].replace("slave", "replica");
            if key == "replica-priority" {
                self.report.assume(&facts::PRIORITY, "");
            }
            is_used &= self.setting(line, &key, pair.get(1).unwrap_or(&""))?;
        }
        Ok(is_used)
    }

    fn directive(&mut self, entry: &'a Entry<'_>) -> Result<bool, Refusal> {
        let (line, values) = (entry.lines[1], entry.values.iter().map(String::as_str).collect::<Vec<_>>());
        match (entry.key.as_str(), &values[..]) {
            ("sentinel", _) => return self.sentinel(line, &values),
            ("config", ["set", pairs @ ..]) => return self.changes(line, pairs),
            ("config", ["get", ..]) | ("info" | "(empty", _) | ("ok", []) => {}
            ("printf", ["sentinel", "%s", _, "master", "replicas", "sentinels", "|", ..]) => {}
            _ if replies::usable(entry).is_some() => self.layout.sentinels.is_checked = true,
            ("replicaof", ["no", "one"]) => self.report.assume(&facts::PRIMARY, ""),
            ("replicaof", [host, port]) => self.layout.primaries.push(Address::new(host, port)),
            ("replica-priority", _) => {
                // The reply does not say which server it is from.
                if number(line, &entry.key, entry.value())? == 0 && entry.kind == Kind::Reply {
                    self.report.assume(&facts::PRIORITY, "");
                }
            }
            (prompt, [command, ..]) if prompt.ends_with('>') => return Ok(is_query(command, values.get(1))),
            (key, _) => return self.setting(line, key, entry.value()),
        }
        Ok(true)
    }

    fn sentinel(&mut self, line: Line<'_>, values: &[&'a str]) -> Result<bool, Refusal> {
        match *values {
            ["myid", _] => self.peers.clear(),
            [key, ..] if is_among(key, GLOBAL) || is_query("sentinel", Some(&key)) => {}
            [_, group, _, ..] if !self.is_own(line, group) => {}
            ["monitor", _, host, port, quorum] => {
                self.peers.clear();
                self.layout.primaries.insert(0, Address::new(host, port));
                return self.setting(line, "quorum", quorum);
            }
            ["known-replica" | "known-slave", _, host, port] => {
                self.layout.replicas.at(Address::new(host, port));
                self.layout.replicas.report_count(1);
            }
            ["known-sentinel", _, host, port, ref id @ ..] => {
                let address = Address::new(host, port);
                self.layout.sentinels.at(address.clone()).id = id.first().map(|id| (*id).into());
                if self.peers.len() < LISTED_MAX && !self.peers.contains(&address) {
                    self.peers.push(address);
                }
                self.layout.sentinels.report_count(self.peers.len() + 1);
            }
            ["monitor" | "known-replica" | "known-slave" | "known-sentinel", ..] => {
                return Err(refuse(
                    line,
                    words!("a directive with a name, a host, a port and, for `monitor`, a quorum"),
                ));
            }
            ["set", _, ref pairs @ ..] => return self.changes(line, pairs),
            [key, _, value, ..] => return self.setting(line, key, value),
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn finish(mut self, all: &[Entry<'_>], files: &[File<'_>]) -> Result<Cluster, Refusal> {
        access::check(files, self.group.unwrap_or_default(), self.layout.primaries.first(), self.report);
        let last = |key: &str| all.iter().rfind(|entry| entry.key == key);
        // `INFO replication` has this field if and only if the server requires replicas for writes.
        if last("min_replicas_good_replicas").is_some()
            && !self.numbers.iter().any(|own| own.0 == MIN_REPLICAS && own.1 > 0)
        {
            self.numbers.retain(|own| own.0 != MIN_REPLICAS);
            self.numbers.push((MIN_REPLICAS, 1));
            self.report.assume(&facts::MIN_REPLICAS_TO_WRITE, "1");
        } else if files.iter().any(|file| file.is_redis_conf() && file.get(MIN_REPLICAS).is_none())
            || last("repl_backlog_active").is_some() && last("min_replicas_good_replicas").is_none()
        {
            self.numbers.insert(0, (MIN_REPLICAS, 0));
        }
        for name in NUMBERS {
            let values = || self.numbers.iter().filter(|own| own.0 == name).map(|own| own.1);
            let Some(used) = values().next_back() else { continue };
            self.options.insert(name.into(), used.into());
            for other in [values().min(), values().max()].into_iter().flatten().filter(|own| *own != used) {
                self.report.assume(&facts::OTHER_VALUE, &format!("{name}={other}"));
            }
        }
        if let Some(line) = self.other_group {
            self.report.notes.push(words!("Line {line} refers to another primary, which is ignored.", line));
        }
        if last("save").is_some_and(|save| save.value().is_empty())
            && self.options.get("appendonly").is_none_or(|is_on| *is_on == false)
        {
            self.report.notes.push(words!("Both `save` and `appendonly` are off. If the primary restarts before a failover, it comes back empty and its replicas discard their data."));
        }
        self.layout.add_owners(files, self.report);
        let quorum = self.options.get("quorum").and_then(Value::as_u64).unwrap_or(0);
        let cluster = self.layout.cluster(quorum as usize, self.report);
        replies::check_counts(all, &cluster, &self.report.addresses)?;
        for fact in [&facts::QUORUM, &facts::MIN_REPLICAS_TO_WRITE] {
            if !self.options.contains_key(fact.id) {
                self.report.assume(fact, "");
            }
        }
        self.report.assume(&facts::UNIFORM, "");
        Ok(Cluster { options: self.options, ..cluster })
    }
}

fn is_query(command: &str, argument: Option<&&str>) -> bool {
    command == "info"
        || argument.is_some_and(|own| is_among(own, "get master masters replicas slaves sentinels ckquorum"))
}
