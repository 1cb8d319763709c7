//! Finds out which process each configuration file belongs to, even if the files were concatenated.

use super::entries::{COMMON_DIRECTIVES, EntrySyntax, RedisEntry, SERVER_DIRECTIVES};
use super::topology::RedisAddress;
use crate::survive::input::ImportReport;
use crate::survive::input::settings::matches_word_list;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RedisRole {
    Server,
    Sentinel,
}

/// Consecutive directives that appear to come from one file.
#[derive(Default)]
pub(super) struct RedisConfigFile<'a> {
    pub role: Option<RedisRole>,
    directives: Vec<(&'a str, &'a [String])>,
    /// Whether some directives may belong to the previous or next file, because several files were pasted without
    /// separators.
    has_uncertain_boundaries: bool,
}

impl<'a> RedisConfigFile<'a> {
    fn directive_args(&self, key: &str) -> Option<&'a [String]> {
        self.directives.iter().rfind(|own| own.0 == key).map(|own| own.1)
    }

    pub(crate) fn get(&self, key: &str) -> Option<&'a str> {
        self.directive_args(key)?.first().map(String::as_str)
    }

    /// Returns the remaining arguments of the last `key` directive whose first argument is `name`.
    pub(crate) fn args_for_name(&self, key: &str, name: &str) -> Option<&'a [String]> {
        let all = self.directives.iter().filter(|own| own.0 == key);
        all.filter_map(|own| own.1.split_first()).rfind(|own| own.0 == name).map(|own| own.1)
    }

    pub(crate) fn is_loopback_only(&self) -> bool {
        let is_local = |host: &String| RedisAddress::new(host.trim_start_matches('-'), "").is_local();
        self.directive_args("bind").is_some_and(|hosts| hosts.iter().all(is_local))
    }

    /// Whether this is a whole `redis.conf` and not an excerpt, so that absent settings have their defaults.
    pub(crate) fn is_full_redis_conf(&self) -> bool {
        self.role == Some(RedisRole::Server)
            && self.directives.iter().any(|own| matches_word_list(own.0, "bind port dir"))
    }

    /// Returns the address at which other processes reach this file's process, if it is known.
    pub(crate) fn address(&self) -> Option<RedisAddress> {
        let bound =
            self.directive_args("bind").unwrap_or_default().iter().map(|host| host.trim_start_matches('-'));
        let (local, public): (Vec<_>, Vec<_>) =
            bound.partition(|host| matches_word_list(host, "127.0.0.1 ::1 localhost"));
        let bound = match public[..] {
            [] => local.first().copied(),
            [host] if !["0.0.0.0", "*", "::", "::*"].contains(&host) => Some(host),
            _ => None,
        };
        let host = self.get("announce-ip").or_else(|| self.get("replica-announce-ip")).or(bound)?;
        let ports = ["announce-port", "replica-announce-port", "port", "tls-port"];
        let port = ports.iter().find_map(|key| self.get(key).filter(|port| *port != "0"));
        let default = if self.role == Some(RedisRole::Sentinel) { "26379" } else { "6379" };
        (!self.has_uncertain_boundaries).then(|| RedisAddress::new(host, port.unwrap_or(default)))
    }

    /// Returns whether the directive `key` cannot belong to this configuration file, and therefore starts the next
    /// of several concatenated files.
    fn starts_next_file(&self, key: &str, role: Option<RedisRole>) -> bool {
        let is_single = matches_word_list(
            key,
            "bind port dir replicaof replica-priority replica-announce-ip myid announce-ip",
        );
        is_single && self.directive_args(key).is_some()
            || self.role.is_some() && (key == "bind" || role.is_some() && role != self.role)
    }
}

pub(super) fn split_into_files<'a>(
    entries: &[&'a RedisEntry<'a>],
    report: &ImportReport,
) -> Vec<RedisConfigFile<'a>> {
    let mut all = Vec::new();
    let is_joined = |a: &&RedisEntry<'_>, b: &&RedisEntry<'_>| {
        a.kind == b.kind
            && !b.key_and_value_lines[0].is_prompt()
            && !report.in_different_files(a.key_and_value_lines[0], b.key_and_value_lines[0])
    };
    for part in entries.chunk_by(is_joined).filter(|part| part[0].kind == EntrySyntax::SpaceSeparated) {
        let (mut found, mut file) = (Vec::new(), RedisConfigFile::default());
        for entry in part {
            let (key, values, role) = match (entry.key.as_str(), &entry.values[..]) {
                ("sentinel", [key, values @ ..]) => (key.as_str(), values, Some(RedisRole::Sentinel)),
                (key, values) if matches_word_list(key, SERVER_DIRECTIVES) => {
                    (key, values, Some(RedisRole::Server))
                }
                (key, values) if matches_word_list(key, COMMON_DIRECTIVES) => (key, values, None),
                _ => continue,
            };
            if file.starts_next_file(key, role) {
                found.push(std::mem::take(&mut file));
            }
            file.role = file.role.or(role);
            file.directives.push((key, values));
        }
        found.push(file);
        // The boundaries between files of one kind are only trusted if they all start with the same directive.
        for run in found.chunk_by_mut(|a, b| a.role == b.role) {
            let start = |file: &RedisConfigFile<'a>| file.directives.first().map(|own| own.0);
            let is_ambiguous = run.iter().any(|file| start(file) != start(&run[0]));
            run.iter_mut().for_each(|file| file.has_uncertain_boundaries = is_ambiguous);
        }
        all.append(&mut found);
    }
    all
}
