//! Reads the replies to `SENTINEL` and `INFO`.

use super::super::entries::{Entry, Kind, RECORD_FIELDS, is_among};
use super::super::facts;
use super::super::layout::{Address, LISTED_MAX};
use super::{Reader, number};
use crate::scenario::{Refusal, words};
use crate::survive::input::Report;
use crate::survive::input::settings::refuse;
use crate::survive::model::Cluster;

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

/// The number of fields in the `SENTINEL` record that starts here, or 1 if none does.
pub(super) fn record_length(entries: &[Entry<'_>]) -> usize {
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

    pub(super) fn info(&mut self, entry: &'a Entry<'_>, next: Option<&Entry<'_>>) -> Result<bool, Refusal> {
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
}

/// Flags each reply to `SENTINEL ckquorum` that counts fewer sentinels than the cluster has running.
pub(super) fn check_usable(all: &[Entry<'_>], cluster: &Cluster, report: &mut Report) {
    let running = cluster.nodes.iter().filter(|node| node.arbiter && node.started).count();
    for entry in all.iter().filter(|entry| entry.key == "ok") {
        if let Some(usable) = entry.value().parse::<usize>().ok().filter(|usable| *usable < running) {
            report.flag(entry.lines[0]);
            report.notes.push(words!("Line {line}: this reply counts only {usable} of {running} sentinels as usable. Replace it with the output of `SENTINEL sentinels`.", line = entry.lines[0].number, usable, running));
        }
    }
}
