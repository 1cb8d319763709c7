//! Finds out which process each configuration file belongs to, even if the files were concatenated.

use super::entries::{COMMON_DIRECTIVES, Entry, Kind, SERVER_DIRECTIVES};
use super::layout::Address;
use crate::survive::input::Report;
use crate::survive::input::settings::is_among;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Server,
    Sentinel,
}

/// Consecutive directives that appear to come from one file.
#[derive(Default)]
pub(super) struct File<'a> {
    pub role: Option<Role>,
    directives: Vec<(&'a str, &'a [String])>,
    /// Whether some directives may belong to the previous or next file, because several files were pasted without
    /// separators.
    is_ambiguous: bool,
}

impl<'a> File<'a> {
    fn values(&self, key: &str) -> Option<&'a [String]> {
        self.directives.iter().rfind(|own| own.0 == key).map(|own| own.1)
    }

    pub fn get(&self, key: &str) -> Option<&'a str> {
        self.values(key)?.first().map(String::as_str)
    }

    /// Returns the remaining arguments of the last `key` directive whose first argument is `name`.
    pub fn named(&self, key: &str, name: &str) -> Option<&'a [String]> {
        let all = self.directives.iter().filter(|own| own.0 == key);
        all.filter_map(|own| own.1.split_first()).rfind(|own| own.0 == name).map(|own| own.1)
    }

    pub fn is_loopback_only(&self) -> bool {
        let is_local = |host: &String| Address::new(host.trim_start_matches('-'), "").is_local();
        self.values("bind").is_some_and(|hosts| hosts.iter().all(is_local))
    }

    /// Whether this is a whole `redis.conf` and not an excerpt, so that absent settings have their defaults.
    pub fn is_redis_conf(&self) -> bool {
        self.role == Some(Role::Server) && self.directives.iter().any(|own| is_among(own.0, "bind port dir"))
    }

    /// Returns the address at which other processes reach this file's process, if it is known.
    pub fn address(&self) -> Option<Address> {
        let bound = self.values("bind").unwrap_or_default().iter().map(|host| host.trim_start_matches('-'));
        let (local, public): (Vec<_>, Vec<_>) =
            bound.partition(|host| is_among(host, "127.0.0.1 ::1 localhost"));
        let bound = match public[..] {
            [] => local.first().copied(),
            [host] if !["0.0.0.0", "*", "::", "::*"].contains(&host) => Some(host),
            _ => None,
        };
        let host = self.get("announce-ip").or_else(|| self.get("replica-announce-ip")).or(bound)?;
        let ports = ["announce-port", "replica-announce-port", "port", "tls-port"];
        let port = ports.iter().find_map(|key| self.get(key).filter(|port| *port != "0"));
        let default = if self.role == Some(Role::Sentinel) { "26379" } else { "6379" };
        (!self.is_ambiguous).then(|| Address::new(host, port.unwrap_or(default)))
    }

    /// Returns whether the directive `key` cannot belong to this configuration file, and therefore starts the next
    /// of several concatenated files.
    fn ends_before(&self, key: &str, role: Option<Role>) -> bool {
        let is_single =
            is_among(key, "bind port dir replicaof replica-priority replica-announce-ip myid announce-ip");
        is_single && self.values(key).is_some()
            || self.role.is_some() && (key == "bind" || role.is_some() && role != self.role)
    }
}

pub(super) fn files<'a>(entries: &[&'a Entry<'a>], report: &Report) -> Vec<File<'a>> {
    let mut all = Vec::new();
    let is_joined = |a: &&Entry<'_>, b: &&Entry<'_>| {
        a.kind == b.kind && !b.lines[0].is_prompt() && !report.separates(a.lines[0], b.lines[0])
    };
    for part in entries.chunk_by(is_joined).filter(|part| part[0].kind == Kind::Words) {
        let (mut found, mut file) = (Vec::new(), File::default());
        for entry in part {
            let (key, values, role) = match (entry.key.as_str(), &entry.values[..]) {
                ("sentinel", [key, values @ ..]) => (key.as_str(), values, Some(Role::Sentinel)),
                (key, values) if is_among(key, SERVER_DIRECTIVES) => (key, values, Some(Role::Server)),
                (key, values) if is_among(key, COMMON_DIRECTIVES) => (key, values, None),
                _ => continue,
            };
            if file.ends_before(key, role) {
                found.push(std::mem::take(&mut file));
            }
            file.role = file.role.or(role);
            file.directives.push((key, values));
        }
        found.push(file);
        // The boundaries between files of one kind are only trusted if they all start with the same directive.
        for run in found.chunk_by_mut(|a, b| a.role == b.role) {
            let start = |file: &File<'a>| file.directives.first().map(|own| own.0);
            let is_ambiguous = run.iter().any(|file| start(file) != start(&run[0]));
            run.iter_mut().for_each(|file| file.is_ambiguous = is_ambiguous);
        }
        all.append(&mut found);
    }
    all
}
