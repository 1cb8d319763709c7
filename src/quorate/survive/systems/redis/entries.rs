//! Splits configuration files and `redis-cli` output into keys and values.

use crate::survive::input::settings::matches_word_list;
use crate::survive::input::source::{InputLine, non_blank_lines};

/// The fields of `SENTINEL masters`, `replicas` and `sentinels`.
pub(super) const SENTINEL_RECORD_FIELDS: &str = "name ip port runid flags link-* pending-commands last-* s-down-time \
    o-down-time down-after-milliseconds info-refresh role-reported* config-epoch num-replicas \
    num-other-sentinels quorum failover-* parallel-syncs master-link-* master-host master-port \
    replica-priority replica-repl-offset replica-announced voted-leader* notification-script \
    client-reconfig-script";
/// Directives that only a server's file contains.
pub(super) const SERVER_DIRECTIVES: &str = "replicaof replica-* repl-* min-replicas-to-write \
    min-replicas-max-lag masterauth masteruser primaryauth primaryuser append* aof-* auto-aof-* \
    no-appendfsync-on-rewrite save stop-writes-on-bgsave-error rdb* dbfilename databases maxmemory* \
    lazyfree-* lfu-* hash-max-* list-* set-max-* zset-max-* hll-* stream-node-* active* cluster-* shutdown-*";
/// Directives that the files of both servers and sentinels may contain.
pub(super) const COMMON_DIRECTIVES: &str = "bind bind-source-addr port dir daemonize supervised pidfile \
    logfile loglevel syslog-* protected-mode requirepass user acl* tcp-* timeout tls-* unixsocket* maxclients \
    latency-* slowlog-* always-show-logo set-proc-title proc-title-template locale-collate oom-score-* \
    disable-thp io-threads* lua-time-limit busy-reply-threshold notify-keyspace-events client-* hz dynamic-hz \
    jemalloc-bg-thread ignore-warnings crash-* proto-max-bulk-len enable-* loadmodule include rename-command";

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EntrySyntax {
    /// A directive, a command, or a field of a raw RESP3 reply.
    SpaceSeparated,
    /// A field of a reply other than `INFO` or raw RESP3.
    ReplyField,
    InfoField,
}

pub(super) struct RedisEntry<'a> {
    /// The lines of the key and of the value, which may be the same.
    pub key_and_value_lines: [InputLine<'a>; 2],
    pub kind: EntrySyntax,
    /// The directive or field name, normalised by replacing "slave" with "replica".
    pub key: String,
    pub values: Vec<String>,
}

impl RedisEntry<'_> {
    pub(crate) fn value(&self) -> &str {
        self.values.first().map_or("", String::as_str)
    }

    /// Returns the named subfield of an `INFO` value such as `ip=…,port=…`.
    pub(crate) fn subfield(&self, name: &str) -> Option<&str> {
        self.value().split(',').find_map(|part| part.strip_prefix(name)?.strip_prefix('='))
    }
}

/// Splits a line into lower-case words, dropping `redis-cli`'s item numbers, quotes and comments.
fn split_words(text: &str) -> Vec<String> {
    let is_index = |word: &&str| word.strip_suffix([')', '#']).is_some_and(|own| own.parse::<u32>().is_ok());
    // In an ACL rule, `#` starts the hash of a password.
    let is_comment = |word: &str| word.starts_with('#') && !text.starts_with("user ");
    let words = text.split_whitespace().skip_while(is_index).take_while(|word| !is_comment(word));
    words.map(|word| word.trim_matches(['"', '\'', '“', '”']).to_ascii_lowercase()).collect()
}

fn is_known_key(word: &str) -> bool {
    let key = word.replace("slave", "replica");
    [SENTINEL_RECORD_FIELDS, SERVER_DIRECTIVES, COMMON_DIRECTIVES]
        .iter()
        .any(|list| matches_word_list(&key, list))
}

pub(super) fn parse_entries(text: &str) -> Vec<RedisEntry<'_>> {
    let mut rest = non_blank_lines(text)
        .map(|line| (line, split_words(line.text)))
        .filter(|own| !own.1.is_empty())
        .peekable();
    let mut all = Vec::new();
    while let Some((line, mut values)) = rest.next() {
        // A command may follow a prompt or the arguments of `redis-cli`.
        let command = values
            .windows(2)
            .position(|pair| matches_word_list(&pair[0], "sentinel config") && pair[1] == "set");
        values.drain(..command.unwrap_or(0));
        let (mut key, mut kind, mut last) = (values.remove(0), EntrySyntax::SpaceSeparated, line);
        if let Some((name, value)) = key.split_once(':').filter(|_| values.is_empty() && !key.ends_with('>'))
        {
            values.push(value.into());
            (key, kind) = (name.into(), EntrySyntax::InfoField);
        } else if values.first().is_some_and(|word| word == "=>") {
            values.remove(0);
            kind = EntrySyntax::ReplyField;
        } else if values.is_empty() && is_known_key(&key) {
            // An empty value is a blank line in raw output, so the next key may follow directly.
            let is_name = matches_word_list(&key, "name ip master-host");
            let is_value = |own: &(InputLine<'_>, Vec<String>)| is_name || !is_known_key(&own.1[0]);
            (last, values) = rest.next_if(is_value).unwrap_or((line, values));
            kind = EntrySyntax::ReplyField;
        }
        all.push(RedisEntry {
            key_and_value_lines: [line, last],
            kind,
            key: key.replace("slave", "replica"),
            values,
        });
    }
    all
}
