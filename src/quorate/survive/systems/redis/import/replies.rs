//! Reads the replies to `SENTINEL` and `INFO`.

use super::super::entries::{Entry, Kind, RECORD_FIELDS};
use super::super::facts;
use super::super::layout::{Address, LISTED_MAX};
use super::super::rule::MAX_LAG_S;
use super::{Reader, number};
use crate::scenario::{Refusal, words};
use crate::survive::input::health::degraded;
use crate::survive::input::settings::{is_among, refuse};
use crate::survive::input::source::{Line, refuse_line};
use crate::survive::model::Cluster;

/// The time without a ping reply after which a process counts as stale. Sentinels ping every second, but flag a
/// process only after `down-after-milliseconds`.
const SILENCE_MS_MAX: u64 = 5_000;

fn second_primary(line: Line<'_>) -> Refusal {
    refuse_line(line.number, words!("from a cluster with one primary"), words!("a second primary"))
}

/// Returns the address in the command that printed `role:master`. Fails if several such replies do not share a
/// replication ID.
pub(super) fn queried_primary(all: &[Entry<'_>]) -> Result<Option<Address>, Refusal> {
    let mut starts = (0..all.len()).filter(|at| all[*at].key == "role" && all[*at].value() == "master");
    let id = |start: usize| {
        let mut reply = all[start + 1..].iter().take_while(|own| own.key != "role");
        reply.find(|own| own.key == "master_replid").map(Entry::value)
    };
    let Some((first, known)) = starts.next().map(|at| (at, id(at))) else { return Ok(None) };
    if let Some(other) = starts.find(|at| known.is_none() || id(*at) != known) {
        return Err(second_primary(all[other].lines[0]));
    }
    Ok(all[..first].last().and_then(|command| {
        let option = |name| command.values.iter().skip_while(|own| *own != name).nth(1).map(String::as_str);
        let prompt = command.key.strip_suffix('>').and_then(|own| own.rsplit_once(':'));
        let (host, port) = prompt.or_else(|| option("-h").zip(option("-p").or(Some("6379"))))?;
        Some(Address::new(host, port))
    }))
}

/// The priority in each `INFO` reply. Identical replies to identical commands may be from one replica, so they count once.
pub(super) fn info_priorities(all: &[Entry<'_>]) -> Result<Vec<u32>, Refusal> {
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

/// Returns how many leading `entries` form one record of a `SENTINEL` reply, or 1 if they do not start a record.
pub(super) fn record_length(entries: &[Entry<'_>]) -> usize {
    let is_field = |index: &usize| {
        let own = &entries[*index];
        // Unless the record describes a replica, `replica-priority` is the start of a `redis.conf`.
        let is_replica =
            entries[..*index].iter().any(|other| other.key == "flags" && other.value().contains("slave"));
        (is_replica || own.key != "replica-priority")
            && own.kind == entries[0].kind
            && is_among(&own.key, RECORD_FIELDS)
            && entries[..*index].iter().all(|other| other.key != own.key)
    };
    if entries[0].key == "name" { 1 + (1..entries.len().min(64)).take_while(is_field).count() } else { 1 }
}

impl<'a> Reader<'a> {
    /// Reads what a sentinel reports about one process.
    pub(super) fn record(&mut self, fields: &'a [Entry<'_>]) -> Result<bool, Refusal> {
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
        let silence_ms = get("last-ok-ping-reply").and_then(|text| text.parse().ok());
        let is_down = has("s_down o_down disconnected");
        let is_silent = silence_ms > Some(SILENCE_MS_MAX);
        if has("sentinel") {
            let own = self.layout.sentinels.at(address);
            own.id = get("runid").map(str::to_owned);
            own.is_down |= is_down;
            own.is_stale |= is_silent;
            own.has_status = true;
        } else if has("slave") {
            if !is_down && get("role-reported") == Some("master") {
                return Err(second_primary(line));
            }
            let is_disconnected = !is_down && need("master-link-status")? != "ok";
            let is_down = is_down || is_disconnected;
            let priority = count("replica-priority")?;
            let own = self.layout.replicas.at(address);
            own.priority = Some(own.priority.unwrap_or(priority).min(priority));
            own.has_status = true;
            own.is_disconnected |= is_disconnected;
            own.is_down |= is_down;
            own.is_stale |= is_silent;
            self.layout.replicas.report_count(1);
            let primary = get("master-host").zip(get("master-port")).filter(|_| !is_down);
            self.layout.primaries.extend(primary.map(|(host, port)| Address::new(host, port)));
        } else if self.is_own(line, fields[0].value()) {
            let counts = [count("num-replicas")?, count("num-other-sentinels")?.saturating_add(1)];
            if is_down || has("failover_in_progress") || get("role-reported") == Some("slave") {
                return Err(degraded(line.number));
            }
            self.primary(address, counts);
            for field in fields {
                self.setting(field.lines[1], &field.key, field.value())?;
            }
        }
        Ok(true)
    }

    fn primary(&mut self, address: Address, [replicas, sentinels]: [u32; 2]) {
        self.layout.primaries.insert(0, address);
        self.layout.replicas.report_count(replicas as usize);
        self.layout.sentinels.report_count(sentinels as usize);
    }

    pub(super) fn info(&mut self, entry: &'a Entry<'_>, next: Option<&Entry<'_>>) -> Result<bool, Refusal> {
        let (line, value) = (entry.lines[0], entry.value());
        let need = |key: &str| {
            entry
                .part(key)
                .ok_or_else(|| refuse(line, words!("a complete `INFO` line that includes `{key}`", key)))
        };
        match entry.key.trim_end_matches(|c: char| c.is_ascii_digit()) {
            "role" => self.is_replica = value != "master",
            "master" if !self.is_own(line, need("name")?) => {}
            "master" if need("status")? != "ok" => return Err(degraded(line.number)),
            "master" => {
                let Some((host, port)) = need("address")?.rsplit_once(':') else { return Ok(false) };
                let count = |key| number(line, key, need(key)?);
                self.primary(Address::new(host, port), [count("slaves")?, count("sentinels")?]);
            }
            "connected_replicas" if !self.is_replica => {
                let count = number(line, "connected_slaves", value)? as usize;
                self.layout.connected = Some(count);
                self.layout.replicas.is_checked = true;
                // Only the latest reply shows which replicas are still connected.
                self.layout.replicas.list.iter_mut().for_each(|own| own.is_connected = false);
                self.layout.replicas.report_count(count);
            }
            "replica" if !self.is_replica => {
                let own = self.layout.replicas.at(Address::new(need("ip")?, need("port")?));
                let lag_s = entry.part("lag").and_then(|text| text.parse().ok());
                own.is_connected = true;
                own.is_disconnected |= need("state")? != "online";
                own.is_stale |= lag_s > Some(MAX_LAG_S);
                own.is_down |= own.is_disconnected;
            }
            "master_host" => {
                let port = next.filter(|next| next.key == "master_port");
                self.layout.primaries.extend(port.map(|port| Address::new(value, port.value())));
            }
            "master_link_status" if value != "up" => self.report.assume(&facts::REPLICA_LINK, ""),
            "master_failover_state" if value != "no-failover" => return Err(degraded(line.number)),
            "min_replicas_good_replicas" => {}
            key => return self.setting(line, key, value),
        }
        Ok(true)
    }
}

/// The number of usable sentinels, if this is a reply to `SENTINEL ckquorum`.
pub(super) fn usable(entry: &Entry<'_>) -> Option<usize> {
    let pair = entry.values.windows(2).find(|pair| pair[1] == "usable")?;
    pair[0].parse().ok().filter(|_| is_among(&entry.key, "ok noquorum (error)"))
}

/// Rejects a reply which shows that a member is down, unless the rest of the input identifies that member.
pub(super) fn check_counts(
    all: &[Entry<'_>],
    cluster: &Cluster,
    addresses: &[(String, String)],
) -> Result<(), Refusal> {
    let is_down = |name: &str| cluster.nodes.iter().any(|node| node.name == name && !node.started);
    let names_down = |text: &str| addresses.iter().any(|(name, at)| is_down(name) && text.contains(at));
    let count = |role| cluster.nodes[1..].iter().filter(|node| (node.arbiter, node.started) == role).count();
    let [sentinels, replicas, stopped] = [(true, true), (false, true), (false, false)].map(count);
    let is_unexplained = |entry: &&Entry<'_>| match entry.key.as_str() {
        "min_replicas_good_replicas" => entry.value().parse().is_ok_and(|good: usize| good < replicas),
        "master_link_status" => entry.value() != "up" && stopped == 0,
        "could" if entry.lines[0].text.contains("not connect") => !names_down(entry.lines[0].text),
        _ => usable(entry).is_some_and(|usable| usable < sentinels),
    };
    let Some(entry) = all.iter().find(is_unexplained) else { return Ok(()) };
    let expected = words!("accompanied by the output of `{command}`", command = facts::STATUS);
    Err(refuse_line(entry.lines[0].number, expected, words!("a sign that an unidentified member is down")))
}
