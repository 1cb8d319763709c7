//! Reads the replies to `SENTINEL` and `INFO`.

use super::super::entries::{EntrySyntax, RedisEntry, SENTINEL_RECORD_FIELDS};
use super::super::facts;
use super::super::rule::DEFAULT_MAX_LAG_S;
use super::super::topology::{LISTED_MAX, RedisAddress};
use super::{RedisParser, parse_number};
use crate::scenario::{InputError, words};
use crate::survive::input::health::degraded_cluster_error;
use crate::survive::input::settings::{matches_word_list, redacted_line_error};
use crate::survive::input::source::{InputLine, line_error};
use crate::survive::model::Cluster;

/// The time without a ping reply after which a process counts as stale. Sentinels ping every second, but flag a
/// process only after `down-after-milliseconds`.
const PING_REPLY_AGE_MS_MAX: u64 = 5_000;

fn second_primary_error(line: InputLine<'_>) -> InputError {
    line_error(line.number, words!("from a cluster with one primary"), words!("a second primary"))
}

/// Returns the address in the command that printed `role:master`. Fails if several such replies do not share a
/// replication ID.
pub(super) fn queried_primary_address(all: &[RedisEntry<'_>]) -> Result<Option<RedisAddress>, InputError> {
    let mut starts = (0..all.len()).filter(|at| all[*at].key == "role" && all[*at].value() == "master");
    let id = |start: usize| {
        let mut reply = all[start + 1..].iter().take_while(|own| own.key != "role");
        reply.find(|own| own.key == "master_replid").map(RedisEntry::value)
    };
    let Some((first, known)) = starts.next().map(|at| (at, id(at))) else { return Ok(None) };
    if let Some(other) = starts.find(|at| known.is_none() || id(*at) != known) {
        return Err(second_primary_error(all[other].key_and_value_lines[0]));
    }
    Ok(all[..first].last().and_then(|command| {
        let option = |name| command.values.iter().skip_while(|own| *own != name).nth(1).map(String::as_str);
        let prompt = command.key.strip_suffix('>').and_then(|own| own.rsplit_once(':'));
        let (host, port) = prompt.or_else(|| option("-h").zip(option("-p").or(Some("6379"))))?;
        Some(RedisAddress::new(host, port))
    }))
}

/// The priority in each `INFO` reply. Identical replies to identical commands may be from one replica, so they count once.
pub(super) fn priorities_from_info(all: &[RedisEntry<'_>]) -> Result<Vec<u32>, InputError> {
    let (mut replies, mut reply, mut priorities) = (Vec::new(), Vec::new(), Vec::new());
    for (index, entry) in all.iter().enumerate().filter(|(_, own)| own.kind == EntrySyntax::InfoField) {
        if entry.key == "role" {
            let before = all[..index]
                .last()
                .filter(|own| own.key_and_value_lines[0].is_prompt() || own.key.ends_with('>'));
            reply = before.iter().map(|own| own.key_and_value_lines[0].text).collect();
        }
        reply.push(entry.key_and_value_lines[0].text);
        if entry.key == "replica_priority" && replies.len() < LISTED_MAX && !replies.contains(&reply) {
            replies.push(std::mem::take(&mut reply));
            priorities.push(parse_number(entry.key_and_value_lines[0], "slave_priority", entry.value())?);
        }
    }
    Ok(priorities)
}

/// Returns how many leading `entries` form one record of a `SENTINEL` reply, or 1 if they do not start a record.
pub(super) fn sentinel_record_length(entries: &[RedisEntry<'_>]) -> usize {
    let is_field = |index: &usize| {
        let own = &entries[*index];
        // Unless the record describes a replica, `replica-priority` is the start of a `redis.conf`.
        let is_replica =
            entries[..*index].iter().any(|other| other.key == "flags" && other.value().contains("slave"));
        (is_replica || own.key != "replica-priority")
            && own.kind == entries[0].kind
            && matches_word_list(&own.key, SENTINEL_RECORD_FIELDS)
            && entries[..*index].iter().all(|other| other.key != own.key)
    };
    if entries[0].key == "name" { 1 + (1..entries.len().min(64)).take_while(is_field).count() } else { 1 }
}

impl<'a> RedisParser<'a> {
    /// Reads what a sentinel reports about one process.
    pub(super) fn parse_sentinel_record(&mut self, fields: &'a [RedisEntry<'_>]) -> Result<bool, InputError> {
        let line = fields[0].key_and_value_lines[0];
        let get = |key: &str| fields.iter().find(|own| own.key == key).map(RedisEntry::value);
        let need = |key: &str| {
            get(key).ok_or_else(|| {
                redacted_line_error(
                    line,
                    words!("the start of a complete `SENTINEL` reply that includes `{key}`", key),
                )
            })
        };
        let count = |key: &str| parse_number(line, key, need(key)?);
        let (address, flags) = (RedisAddress::new(need("ip")?, need("port")?), need("flags")?);
        let has = |list| flags.split(',').any(|flag| matches_word_list(flag, list));
        let silence_ms = get("last-ok-ping-reply").and_then(|text| text.parse().ok());
        let is_down = has("s_down o_down disconnected");
        let is_silent = silence_ms > Some(PING_REPLY_AGE_MS_MAX);
        if has("sentinel") {
            let own = self.topology.sentinels.get_or_insert(address);
            own.id = get("runid").map(str::to_owned);
            own.is_down |= is_down;
            own.is_stale |= is_silent;
            own.has_status = true;
        } else if has("slave") {
            if !is_down && get("role-reported") == Some("master") {
                return Err(second_primary_error(line));
            }
            let is_disconnected = !is_down && need("master-link-status")? != "ok";
            let is_down = is_down || is_disconnected;
            let priority = count("replica-priority")?;
            let own = self.topology.replicas.get_or_insert(address);
            own.priority = Some(own.priority.unwrap_or(priority).min(priority));
            own.has_status = true;
            own.is_disconnected |= is_disconnected;
            own.is_down |= is_down;
            own.is_stale |= is_silent;
            self.topology.replicas.record_reported_count(1);
            let primary = get("master-host").zip(get("master-port")).filter(|_| !is_down);
            self.topology.primary_addresses.extend(primary.map(|(host, port)| RedisAddress::new(host, port)));
        } else if self.is_selected_primary(line, fields[0].value()) {
            let counts = [count("num-replicas")?, count("num-other-sentinels")?.saturating_add(1)];
            if is_down || has("failover_in_progress") || get("role-reported") == Some("slave") {
                return Err(degraded_cluster_error(line.number));
            }
            self.record_primary(address, counts);
            for field in fields {
                self.parse_setting(field.key_and_value_lines[1], &field.key, field.value())?;
            }
        }
        Ok(true)
    }

    fn record_primary(&mut self, address: RedisAddress, [replicas, sentinels]: [u32; 2]) {
        self.topology.primary_addresses.insert(0, address);
        self.topology.replicas.record_reported_count(replicas as usize);
        self.topology.sentinels.record_reported_count(sentinels as usize);
    }

    pub(super) fn parse_info_field(
        &mut self,
        entry: &'a RedisEntry<'_>,
        next: Option<&RedisEntry<'_>>,
    ) -> Result<bool, InputError> {
        let (line, value) = (entry.key_and_value_lines[0], entry.value());
        let need = |key: &str| {
            entry.subfield(key).ok_or_else(|| {
                redacted_line_error(line, words!("a complete `INFO` line that includes `{key}`", key))
            })
        };
        match entry.key.trim_end_matches(|c: char| c.is_ascii_digit()) {
            "role" => self.is_info_from_replica = value != "master",
            "master" if !self.is_selected_primary(line, need("name")?) => {}
            "master" if need("status")? != "ok" => return Err(degraded_cluster_error(line.number)),
            "master" => {
                let Some((host, port)) = need("address")?.rsplit_once(':') else { return Ok(false) };
                let count = |key| parse_number(line, key, need(key)?);
                self.record_primary(RedisAddress::new(host, port), [count("slaves")?, count("sentinels")?]);
            }
            "connected_replicas" if !self.is_info_from_replica => {
                let count = parse_number(line, "connected_slaves", value)? as usize;
                self.topology.connected_replicas = Some(count);
                self.topology.replicas.has_running_count = true;
                // Only the latest reply shows which replicas are still connected.
                self.topology.replicas.list.iter_mut().for_each(|own| own.is_listed_by_primary = false);
                self.topology.replicas.record_reported_count(count);
            }
            "replica" if !self.is_info_from_replica => {
                let own = self.topology.replicas.get_or_insert(RedisAddress::new(need("ip")?, need("port")?));
                let lag_s = entry.subfield("lag").and_then(|text| text.parse().ok());
                own.is_listed_by_primary = true;
                own.is_disconnected |= need("state")? != "online";
                own.is_stale |= lag_s > Some(DEFAULT_MAX_LAG_S);
                own.is_down |= own.is_disconnected;
            }
            "master_host" => {
                let port = next.filter(|next| next.key == "master_port");
                self.topology
                    .primary_addresses
                    .extend(port.map(|port| RedisAddress::new(value, port.value())));
            }
            "master_link_status" if value != "up" => {
                self.report.record_assumption(&facts::UNIDENTIFIED_BROKEN_LINK, "")
            }
            "master_failover_state" if value != "no-failover" => {
                return Err(degraded_cluster_error(line.number));
            }
            "min_replicas_good_replicas" => {}
            key => return self.parse_setting(line, key, value),
        }
        Ok(true)
    }
}

/// The number of usable sentinels, if this is a reply to `SENTINEL ckquorum`.
pub(super) fn usable_sentinel_count(entry: &RedisEntry<'_>) -> Option<usize> {
    let pair = entry.values.windows(2).find(|pair| pair[1] == "usable")?;
    pair[0].parse().ok().filter(|_| matches_word_list(&entry.key, "ok noquorum (error)"))
}

/// Rejects a reply which shows that a member is down, unless the rest of the input identifies that member.
pub(super) fn reject_unidentified_failures(
    all: &[RedisEntry<'_>],
    cluster: &Cluster,
    addresses: &[(String, String)],
) -> Result<(), InputError> {
    let is_down = |name: &str| cluster.nodes.iter().any(|node| node.name == name && !node.started);
    let names_down = |text: &str| addresses.iter().any(|(name, at)| is_down(name) && text.contains(at));
    let count = |role| cluster.nodes[1..].iter().filter(|node| (node.arbiter, node.started) == role).count();
    let [sentinels, replicas, stopped] = [(true, true), (false, true), (false, false)].map(count);
    let is_unexplained = |entry: &&RedisEntry<'_>| match entry.key.as_str() {
        "min_replicas_good_replicas" => entry.value().parse().is_ok_and(|good: usize| good < replicas),
        "master_link_status" => entry.value() != "up" && stopped == 0,
        "could" if entry.key_and_value_lines[0].text.contains("not connect") => {
            !names_down(entry.key_and_value_lines[0].text)
        }
        _ => usable_sentinel_count(entry).is_some_and(|usable| usable < sentinels),
    };
    let Some(entry) = all.iter().find(is_unexplained) else { return Ok(()) };
    let expected = words!("accompanied by the output of `{command}`", command = facts::STATUS_COMMAND);
    Err(line_error(
        entry.key_and_value_lines[0].number,
        expected,
        words!("a sign that an unidentified member is down"),
    ))
}
