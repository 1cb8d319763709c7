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

#[cfg(test)]
pub(super) mod tests;

use crate::scenario::{Fenced, Refusal, Words, words};
use crate::survive::input::source::whole;
use crate::survive::input::{Format, Report, Sign, changes, json, settings, source};
use crate::survive::model::{Cluster, System};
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

const DOCUMENT: Format = Format::new(
    0,
    Sign::Object { key: "\"system\"", test: |_, keys| json::has_any(keys, &["system"]) },
    |text, _| document(text, &source::plain(text)),
);

/// All formats, by rank.
fn formats() -> Vec<&'static Format> {
    let mut all: Vec<_> =
        System::ALL.iter().flat_map(|system| system.descriptor().formats).chain([&DOCUMENT]).collect();
    all.sort_by_key(|format| format.rank);
    all
}

/// Reads a cluster document, a run that carries one, or the configuration or member list of a system.
///
/// # Errors
/// If the format is unknown, the file is broken, or it has a setting without which the answer would be wrong. The
/// refusal names the line, or the field of a JSON value.
pub fn import(text: &str) -> Result<Imported, Refusal> {
    let carried = || crate::scenario::from_json(text).ok().and_then(|run| run.cluster);
    let is_part = |format: &&Format| text.len() <= FILE_MAX && (format.is_part)(text) && carried().is_none();
    let Some(format) = recognise(text).or_else(|| formats().into_iter().find(is_part)) else {
        let cluster = Cluster::from_value(&*carried().ok_or_else(|| unknown(text))?)?;
        return Ok(Imported { cluster, notes: Vec::new() });
    };
    if !format.is_large && text.len() > FILE_MAX {
        let (most, kb) = (FILE_MAX / 1024, text.len().div_ceil(1024));
        return Err(whole(words!("at most {most} KB", most), words!("{kb} KB", kb)));
    }
    let plain = source::plain(text);
    let mut report = Report::default();
    let is_document = format.rank == DOCUMENT.rank;
    let mut cluster = (format.read)(if is_document { text } else { &plain }, &mut report)?;
    cluster.assumptions.extend(report.assumptions);
    let mut notes = report.notes;
    cluster.check()?;
    if plain.len() <= FILE_MAX && serde_json::from_str::<IgnoredAny>(&plain).is_err() {
        notes.extend(changes::note(&plain, cluster.system.descriptor().changes).filter(|_| !is_document));
        for other in formats().into_iter().filter(|other| other.rank != format.rank) {
            let lines = source::lines(&plain).filter(|line| match other.sign {
                Sign::Line(test) => test(line.text),
                Sign::Object { key, .. } => !is_document && line.text.contains(key),
            });
            notes.extend(if format.is_private || other.is_private {
                settings::left_out(lines)
            } else {
                source::left_out(lines)
            });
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

fn recognise(text: &str) -> Option<&'static Format> {
    let end = (0..=text.len().min(HEAD_MAX)).rfind(|&end| text.is_char_boundary(end))?;
    let head = source::plain(&text[..end]);
    let keys = json::start(&head).map(|start| json::keys(&head[start..])).unwrap_or_default();
    // The first line of a recording has a `system` too.
    if json::has_any(&keys, &["protocol", "recording"]) {
        return None;
    }
    formats().into_iter().find(|format| match format.sign {
        Sign::Line(test) => test(&head),
        Sign::Object { test, .. } => test(&head, &keys),
    })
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
