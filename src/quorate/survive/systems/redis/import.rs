//! Reads `sentinel.conf`, `redis.conf`, and the output of `SENTINEL`, `INFO` and `CONFIG GET`, in any order.
//!
//! A sentinel lists the replicas and the other sentinels, but not itself.

use super::entries::{COMMON_DIRECTIVES, Entry, Kind, RECORD_FIELDS, SERVER_DIRECTIVES, entries, is_among};
use super::facts::{self, MIN_REPLICAS};
use super::files::{File, files};
use super::layout::{Address, LISTED_MAX, Layout};
use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::settings::{refuse, switch};
use crate::survive::input::source::{Line, lines, whole};
use crate::survive::input::unread::is_prose;
use crate::survive::model::Cluster;
use crate::survive::model::facts::{Fact, UNUSED, UNUSED_FOR_DATA, UNUSED_FOR_FAILOVER};
use serde_json::{Map, Value};

const NUMBERS: [&str; 4] = ["quorum", MIN_REPLICAS, "min-replicas-max-lag", "down-after-milliseconds"];
/// Settings that are not modelled, each with the values at which it could change a result.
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
/// Sentinel directives for one primary that change no result.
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
    /// The first line that names another primary.
    other_group: Option<usize>,
    layout: Layout,
    /// Every value of the numeric options. The last one is used.
    numbers: Vec<(&'static str, u32)>,
    options: Map<String, Value>,
    /// The other sentinels in the current file.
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
    reader.layout.info_priorities = info_priorities(&all)?;
    let (mut rest, mut others) = (&all[..], Vec::new());
    while let [entry, after @ ..] = rest {
        let length = record_length(rest);
        let is_used = if length > 1 {
            reader.record(&rest[..length])?
        } else {
            others.push(entry);
            if entry.kind == Kind::Info {
                reader.info(entry, after.first())?
            } else {
                reader.directive(entry)?
            }
        };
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
    super::access::check(
        &files,
        reader.group.unwrap_or_default(),
        reader.layout.primaries.first(),
        reader.report,
    );
    Ok(reader.finish(&all, &files))
}

/// The priority in each `INFO` reply. Identical replies to identical commands may be from one replica, so they count once.
fn info_priorities(all: &[Entry<'_>]) -> Result<Vec<u32>, Refusal> {
    let (mut replies, mut reply, mut priorities) = (Vec::new(), Vec::new(), Vec::new());
    for (index, entry) in all.iter().enumerate().filter(|(_, own)| own.kind == Kind::Info) {
        if entry.key == "role" {
            let before = all[..index].last().filter(|own| own.lines[0].is_prompt() || own.key.ends_with('>'));
            reply = before.iter().map(|own| own.lines[0].text).collect();
        }
        reply.push(entry.lines[0].text);
        if entry.key == "replica_priority" && replies.len() < LISTED_MAX && !replies.contains(&reply) {
            replies.push(std::mem::take(&mut reply));
            priorities.push(number(entry.lines[0], "slave_priority", entry.value())?);
        }
    }
    Ok(priorities)
}

/// The number of fields in the `SENTINEL` record that starts here, or 1 if none does.
fn record_length(entries: &[Entry<'_>]) -> usize {
    let is_field = |index: &usize| {
        let own = &entries[*index];
        // After any other record, a priority starts a `redis.conf`.
        let is_replica =
            entries[..*index].iter().any(|other| other.key == "flags" && other.value().contains("slave"));
        (is_replica || own.key != "replica-priority")
            && own.kind == entries[0].kind
            && is_among(&own.key, RECORD_FIELDS)
            && entries[..*index].iter().all(|other| other.key != own.key)
    };
    if entries[0].key == "name" { 1 + (1..entries.len().min(64)).take_while(is_field).count() } else { 1 }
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

    /// Reads a setting. Like the methods below, returns whether it was understood.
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
            ("config", ["get", ..]) | ("info" | "(empty", _) | ("ok", [] | [_, "usable", ..]) => {}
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

    /// Reads what a sentinel reports about one process.
    fn record(&mut self, fields: &'a [Entry<'_>]) -> Result<bool, Refusal> {
        let line = fields[0].lines[0];
        let get = |key: &str| fields.iter().find(|own| own.key == key).map(Entry::value);
        let need = |key: &str| {
            get(key).ok_or_else(|| {
                refuse(line, words!("the start of a complete `SENTINEL` reply that includes `{key}`", key))
            })
        };
        let count = |key: &str| number(line, key, need(key)?);
        let (address, flags) = (Address::new(need("ip")?, need("port")?), need("flags")?);
        let has = |list| flags.split(',').any(|flag| is_among(flag, list));
        let is_down = has("s_down o_down disconnected");
        if has("sentinel") {
            let own = self.layout.sentinels.at(address);
            own.id = get("runid").map(str::to_owned);
            own.is_down |= is_down;
        } else if has("slave") {
            let is_disconnected = !is_down && need("master-link-status")? != "ok";
            let is_down = is_down || is_disconnected;
            let priority = count("replica-priority")?;
            let own = self.layout.replicas.at(address);
            own.priority = Some(own.priority.unwrap_or(priority).min(priority));
            own.is_disconnected |= is_disconnected;
            own.is_down |= is_down;
            self.layout.replicas.report_count(1);
            let primary = get("master-host").zip(get("master-port")).filter(|_| !is_down);
            self.layout.primaries.extend(primary.map(|(host, port)| Address::new(host, port)));
        } else if self.is_own(line, fields[0].value()) {
            let counts = [count("num-replicas")?, count("num-other-sentinels")?.saturating_add(1)];
            self.primary(address, counts, is_down || has("failover_in_progress"));
            for field in fields {
                self.setting(field.lines[1], &field.key, field.value())?;
            }
        }
        Ok(true)
    }

    fn primary(&mut self, address: Address, [replicas, sentinels]: [u32; 2], is_down: bool) {
        self.layout.primaries.insert(0, address);
        self.layout.replicas.report_count(replicas as usize);
        self.layout.sentinels.report_count(sentinels as usize);
        if is_down {
            self.report.assume(&facts::PRIMARY, "");
        }
    }

    fn info(&mut self, entry: &'a Entry<'_>, next: Option<&Entry<'_>>) -> Result<bool, Refusal> {
        let (line, value) = (entry.lines[0], entry.value());
        let need = |key: &str| {
            entry
                .part(key)
                .ok_or_else(|| refuse(line, words!("a complete `INFO` line that includes `{key}`", key)))
        };
        match entry.key.trim_end_matches(|c: char| c.is_ascii_digit()) {
            "role" => self.is_replica = value != "master",
            "master" => {
                if self.is_own(line, need("name")?) {
                    let Some((host, port)) = need("address")?.rsplit_once(':') else { return Ok(false) };
                    let count = |key| number(line, key, need(key)?);
                    self.primary(
                        Address::new(host, port),
                        [count("slaves")?, count("sentinels")?],
                        need("status")? != "ok",
                    );
                }
            }
            "connected_replicas" if !self.is_replica => {
                let count = number(line, "connected_slaves", value)? as usize;
                self.layout.connected = Some(count);
                self.layout.replicas.report_count(count);
            }
            "replica" if !self.is_replica => {
                let own = self.layout.replicas.at(Address::new(need("ip")?, need("port")?));
                own.is_online = need("state")? == "online";
                own.is_down |= !own.is_online;
            }
            "master_host" => {
                let port = next.filter(|next| next.key == "master_port");
                self.layout.primaries.extend(port.map(|port| Address::new(value, port.value())));
            }
            "master_link_status" if value != "up" => self.report.assume(&facts::REPLICA_LINK, ""),
            "min_replicas_good_replicas" => {}
            key => return self.setting(line, key, value),
        }
        Ok(true)
    }

    fn finish(mut self, all: &[Entry<'_>], files: &[File<'_>]) -> Cluster {
        let last = |key: &str| all.iter().rfind(|entry| entry.key == key);
        // `INFO replication` has this field exactly if the server requires replicas.
        if last("min_replicas_good_replicas").is_some()
            && !self.numbers.iter().any(|own| own.0 == MIN_REPLICAS && own.1 > 0)
        {
            self.numbers.retain(|own| own.0 != MIN_REPLICAS);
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
            self.report.notes.push(words!(
                "Line {line} refers to another primary. Only the first monitored primary is analysed.",
                line
            ));
        }
        if last("save").is_some_and(|save| save.value().is_empty())
            && self.options.get("appendonly").is_none_or(|is_on| *is_on == false)
        {
            self.report.notes.push(words!("Both `save` and `appendonly` are off. If the primary restarts before a failover, it comes back empty and its replicas discard their data."));
        }
        self.layout.add_owners(files);
        let quorum = self.options.get("quorum").and_then(Value::as_u64).unwrap_or(0);
        let cluster = self.layout.cluster(quorum as usize, self.report);
        for fact in [&facts::QUORUM, &facts::MIN_REPLICAS_TO_WRITE] {
            if !self.options.contains_key(fact.id) {
                self.report.assume(fact, "");
            }
        }
        self.report.assume(&facts::UNIFORM, "");
        Cluster { options: self.options, ..cluster }
    }
}

/// Whether a command only reads.
fn is_query(command: &str, argument: Option<&&str>) -> bool {
    command == "info"
        || argument.is_some_and(|own| is_among(own, "get master masters replicas slaves sentinels ckquorum"))
}
