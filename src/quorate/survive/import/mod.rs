//! Reads a [`Cluster`] from the files that operators already have.
//!
//! | System | What is read |
//! |---|---|
//! | ZooKeeper | `zoo.cfg`, the dynamic configuration file, the output of `config` |
//! | corosync | `corosync.conf`, the output of `corosync-quorumtool` or `pvecm status` |
//! | MongoDB | the output of `rs.conf()`, from either shell or as Extended JSON |
//! | etcd | the output of `etcdctl member list`: simple, `table`, `json`, `fields`, and that of v2 |
//! | Consul | the output of `consul operator raft list-peers` |
//! | KRaft | `controller.quorum.voters`, the output of `kafka-metadata-quorum describe --status` |
//! | CometBFT | `genesis.json`, and the answers of `/genesis` and `/validators` |
//! | Redis | `sentinel.conf`, with `redis.conf` |
//! | Patroni | the output of `patronictl list`, with that of `show-config` |
//! | Kafka | the output of `kafka-topics --describe` |
//!
//! The format is recognised by content. Every line that looks like configuration is used, named in a note, or
//! refused. A cluster goes into links, so it holds no address, key or member id from the file; notes and refusals
//! do not go into links, and may quote the file, unless it is one of the last three.

crate::model::translations!(crate::survive::import);

mod changes;
mod consul;
mod corosync;
mod etcd;
mod genesis;
mod json;
mod kafka;
mod kraft;
mod lists;
mod mongodb;
mod names;
mod patroni;
mod quorumtool;
mod redis;
mod settings;
mod shell;
mod source;
#[cfg(test)]
mod tests;
mod zookeeper;

use super::Cluster;
use crate::scenario::{Fenced, Found, Refusal, Words, words};
use serde::de::IgnoredAny;

/// The greatest size of a file, in bytes. Only a genesis file, which also holds every account, may be larger.
const FILE_MAX: usize = 1 << 20;

/// The number of bytes at the start of a file by which its format is recognised.
const HEAD_MAX: usize = 1 << 18;

/// A cluster that was read from a file.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Imported {
    /// The cluster, which has passed [`Cluster::check`].
    pub cluster: Cluster,
    /// What was assumed or left out, one sentence each. They belong beside the answer.
    pub notes: Vec<Words>,
}

/// The note that an import makes if it has to assume the value of an option; `None` if it never does.
#[doc(hidden)]
#[must_use]
pub fn assumption_about(name: &str) -> Option<Words> {
    let assumed = |value: &str| words!("No `{name}` was read, so it is taken to be {value}.", name, value);
    match name {
        "acks" => Some(assumed("all")),
        "min.insync.replicas" => Some(assumed("1")),
        "min-replicas-to-write" => Some(words!(
            "No `min-replicas-to-write` was read, so it is taken to be 0; it would stand in `redis.conf`."
        )),
        _ => None,
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Format {
    Document,
    ZooKeeper,
    Corosync,
    MongoDb,
    EtcdLines,
    EtcdJson,
    Genesis,
    Quorumtool,
    Consul,
    KRaft,
    Redis,
    Patroni,
    Kafka,
}

impl Format {
    /// Whether no note may quote its text.
    const fn is_private(self) -> bool {
        matches!(self, Self::Redis | Self::Patroni | Self::Kafka)
    }
}

/// Whether a text has a line of some format.
type Test = fn(&str) -> bool;

/// The formats in JSON or JavaScript, each with a key that gives it away beside another format.
const BY_KEY: [(Format, &str); 4] = [
    (Format::EtcdJson, "\"peerURLs\""),
    (Format::MongoDb, "arbiterOnly"),
    (Format::Genesis, "\"validators\""),
    (Format::Document, "\"system\""),
];

/// The formats that one line gives away. Of several in one text, the first here is read.
const BY_LINE: [(Format, Test); 9] = [
    (Format::Redis, redis::is_config),
    (Format::Patroni, patroni::is_list),
    (Format::Kafka, kafka::is_description),
    (Format::Corosync, corosync::is_config),
    (Format::EtcdLines, etcd::is_list),
    (Format::Quorumtool, quorumtool::is_status),
    (Format::Consul, consul::is_list),
    (Format::KRaft, kraft::is_config),
    (Format::ZooKeeper, zookeeper::is_config),
];

/// The formats of which a text may be only a part, which is refused without being quoted.
const BY_PART: [(Format, Test); 2] = [(Format::Redis, redis::is_part), (Format::Patroni, patroni::is_part)];

/// Reads a cluster document, a run that carries one, or the configuration or member list of a system.
///
/// # Errors
/// If the format is unknown, the file is broken, or it has a setting without which the answer would be wrong. The
/// refusal names the line, or the field of a JSON value.
pub fn import(text: &str) -> Result<Imported, Refusal> {
    let carried = || crate::scenario::from_json(text).ok().and_then(|run| run.cluster);
    let is_part = |(_, is_of): &&(Format, Test)| text.len() <= FILE_MAX && is_of(text) && carried().is_none();
    let Some(format) = recognise(text).or_else(|| BY_PART.iter().find(is_part).map(|(format, _)| *format))
    else {
        let cluster = Cluster::from_value(&*carried().ok_or_else(|| unknown(text))?)?;
        return Ok(Imported { cluster, notes: Vec::new() });
    };
    if format != Format::Genesis && text.len() > FILE_MAX {
        let (most, kb) = (FILE_MAX / 1024, text.len().div_ceil(1024));
        return Err(whole(words!("at most {most} KB", most), words!("{kb} KB", kb)));
    }
    let plain = source::plain(text);
    let mut notes = Vec::new();
    let cluster = match format {
        Format::Document => document(text, &plain),
        Format::ZooKeeper => zookeeper::read(&plain, &mut notes),
        Format::Corosync => corosync::read(&plain, &mut notes),
        Format::MongoDb => mongodb::read(&plain, &mut notes),
        Format::EtcdLines => etcd::read_lines(&plain, &mut notes),
        Format::EtcdJson => etcd::read_json(&plain, &mut notes),
        Format::Genesis => genesis::read(&plain, &mut notes),
        Format::Quorumtool => quorumtool::read(&plain, &mut notes),
        Format::Consul => consul::read(&plain, &mut notes),
        Format::KRaft => kraft::read(&plain, &mut notes),
        Format::Redis => redis::read(&plain, &mut notes),
        Format::Patroni => patroni::read(&plain, &mut notes),
        Format::Kafka => kafka::read(&plain, &mut notes),
    }?;
    cluster.check()?;
    if plain.len() <= FILE_MAX && serde_json::from_str::<IgnoredAny>(&plain).is_err() {
        notes.extend(changes::note(&plain, cluster.system).filter(|_| format != Format::Document));
        let left_out = |other: Format, is_of: &dyn Fn(&str) -> bool| {
            let lines = source::lines(&plain).filter(|line| is_of(line.text));
            if format.is_private() || other.is_private() {
                settings::left_out(lines)
            } else {
                source::left_out(lines)
            }
        };
        for (other, is_of) in BY_LINE.iter().filter(|(other, _)| *other != format) {
            notes.extend(left_out(*other, is_of));
        }
        for (other, key) in BY_KEY.iter().filter(|(other, _)| ![*other, Format::Document].contains(&format)) {
            notes.extend(left_out(*other, &|line| line.contains(key)));
        }
    }
    Ok(Imported { cluster, notes })
}

/// Whether a text is meant for [`import`], and is not a scenario, a recording or a history. It may still be broken.
/// Only the first 256 KB are looked at.
#[must_use]
pub fn is_cluster(text: &str) -> bool {
    recognise(text).is_some()
}

fn recognise(text: &str) -> Option<Format> {
    let end = (0..=text.len().min(HEAD_MAX)).rfind(|&end| text.is_char_boundary(end))?;
    let head = source::plain(&text[..end]);
    let keys = json::start(&head).map(|start| json::keys(&head[start..])).unwrap_or_default();
    let has = |wanted: &[&str]| keys.iter().any(|key| wanted.contains(&key.as_str()));
    // The first line of a recording has a `system` too.
    if has(&["protocol", "recording"]) {
        None
    } else if has(&["system"]) {
        Some(Format::Document)
    } else if has(&["genesis_time", "chain_id", "app_state", "validators"])
        || has(&["result", "genesis", "consensus"]) && genesis::is_wrapped(&head)
    {
        Some(Format::Genesis)
    } else if head.contains("\"peerURLs\"") && etcd::json_lists(&head).next().is_some() {
        Some(Format::EtcdJson)
    } else if (keys.is_empty() || has(&["members", "config", "_id", "ok"])) && mongodb::is_config(&head) {
        Some(Format::MongoDb)
    } else {
        BY_LINE.iter().find(|(_, is_of)| is_of(&head)).map(|(format, _)| *format)
    }
}

/// Reads a cluster document. Its names are its author's, so it is cleaned only if it is not JSON as it stands.
fn document(text: &str, plain: &str) -> Result<Cluster, Refusal> {
    let text = text.trim_start_matches('\u{feff}');
    let has_object = |line: &str| line.trim_start().starts_with('{');
    let is_fenced = Fenced::of(text, has_object).is_some_and(|fenced| has_object(&fenced.document()));
    if is_fenced || serde_json::from_str::<IgnoredAny>(text).is_ok() {
        return Cluster::from_json(&crate::scenario::unfenced(text));
    }
    let start = json::start(plain).unwrap_or(0);
    // What follows the object is a prompt, unless it goes on like JSON: then a brace has closed too early.
    let end = json::parse_as::<IgnoredAny>(plain, start).ok().map(|(_, end)| end);
    let end = end.filter(|&end| !plain[end..].contains(['"', '{', '}'])).unwrap_or(plain.len());
    Cluster::from_json(&source::in_place(plain, start, &plain[start..end]))
}

fn unknown(text: &str) -> Refusal {
    // A document may be broken before its `system`.
    if let Some(start) = json::start(text).filter(|_| text.len() <= FILE_MAX)
        && let Err(refusal) = json::parse(text, start)
    {
        return refusal;
    }
    let expected = words!(
        "a cluster with `system`, a `zoo.cfg`, a `corosync.conf`, a `genesis.json`, \
         `controller.quorum.voters`, a `sentinel.conf`, or the output of `rs.conf()`, `etcdctl member list`, \
         `pvecm status`, `consul operator raft list-peers`, `patronictl list` or `kafka-topics --describe`"
    );
    // What follows the first word may be a password.
    let first =
        source::lines(text).next().and_then(|line| line.text.split_inclusive([' ', '\t', '=', ':']).next());
    whole(
        expected,
        first.map_or_else(
            || words!("an empty text"),
            |word| words!("a text that begins with {start}", start = source::quoted(word.trim_end())),
        ),
    )
}

/// The refusal of the file as a whole.
fn whole(expected: Words, found: Words) -> Refusal {
    Refusal { path: String::new(), expected, found: Found::Value(found) }
}
