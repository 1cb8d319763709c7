//! Reads a [`Cluster`] from the files that operators already have. Each system's descriptor lists its formats.
//!
//! The format is recognised by content. Every line is accounted for by an importer, reported in a note, or rejected.
//! Clusters, notes and errors contain no addresses or passwords from the input.

crate::model::translations!(crate::survive::import);

mod deployment;
mod imported;
#[cfg(test)]
mod line_tests;
#[cfg(test)]
pub(super) mod tests;

use crate::scenario::{Fenced, Refusal, Words, words};
use crate::survive::input::files::Files;
use crate::survive::input::source::{Line, whole};
use crate::survive::input::unread::{self, Kind};
use crate::survive::input::{Format, Report, Sign, addresses, json, names, source, wraps};
use crate::survive::model::profile::Design;
use crate::survive::model::{Cluster, System};
pub use imported::Imported;
use serde::de::IgnoredAny;

/// The maximum input size. Only a genesis file may be larger, because it also lists every account.
const FILE_MAX: usize = 1 << 20;

/// The number of bytes at the start of a file by which its format is recognised.
const HEAD_MAX: usize = 1 << 18;

const DOCUMENT: Format = Format::new(
    0,
    Sign::Object { key: "\"system\"", test: |_, keys| json::has_any(keys, &["system"]) },
    |text, _| document(text, &source::plain(text)),
);

fn formats() -> Vec<&'static Format> {
    let mut all: Vec<_> =
        System::ALL.iter().flat_map(|system| system.descriptor().formats).chain([&DOCUMENT]).collect();
    all.sort_by_key(|format| format.rank);
    all
}

/// Imports a cluster from a cluster file, a scenario that contains one, or a system's configuration or member list.
///
/// # Errors
/// If the format is unknown, the file is malformed, or it has an unsupported setting that would change the result.
/// The error identifies the line or the JSON field.
pub fn import(text: &str) -> Result<Imported, Refusal> {
    import_all(&[("", text)])
}

/// Like [`import`], for several files that describe one cluster. Each is a pair of a name and a text.
///
/// # Errors
/// As for [`import`]. If there are several files, notes and errors name the file.
pub fn import_files(files: &[(String, String)]) -> Result<Imported, Refusal> {
    import_all(&files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect::<Vec<_>>())
}

fn import_all(files: &[(&str, &str)]) -> Result<Imported, Refusal> {
    for (name, text) in files {
        let Some(cluster) = own_format(text) else { continue };
        if files.len() > 1 {
            let found = words!("a Quorate file, which must be opened on its own");
            let expected = words!("a configuration file or command output");
            return Err(Refusal { path: (*name).into(), ..whole(expected, found) });
        }
        return Ok(Imported { cluster: cluster?, notes: Vec::new(), addresses: Vec::new() });
    }
    let size = files.iter().map(|(_, text)| text.len()).sum();
    if size > FILE_MAX
        && !files.iter().any(|(_, text)| recognise(&head(text)).is_some_and(|format| format.is_large))
    {
        return Err(too_large(size));
    }
    let files = Files::new(files);
    let (cluster, report, _) = read_unwrapped(&files).map_err(|refusal| files.locate_refusal(refusal))?;
    let notes = report.notes.iter().map(|note| files.locate(note)).collect();
    Ok(Imported { addresses: addresses::collect(&cluster, &report), cluster, notes })
}

/// Reads a cluster file, or a scenario that contains a cluster. Returns `None` for any other text.
fn own_format(text: &str) -> Option<Result<Cluster, Refusal>> {
    let plain = head(text);
    match recognise(&plain) {
        Some(format) if format.rank != DOCUMENT.rank => None,
        Some(_) if text.len() > FILE_MAX => Some(Err(too_large(text.len()))),
        Some(_) => Some(document(text, &source::plain(text))),
        None => Some(Cluster::from_value(&*crate::scenario::from_json(text).ok()?.cluster?)),
    }
}

fn too_large(size: usize) -> Refusal {
    let (most, kb) = (FILE_MAX / 1024, size.div_ceil(1024));
    whole(words!("at most {most} KB", most), words!("{kb} KB", kb))
}

/// An imported cluster, the importer's report, and the number of input lines that were not understood.
type Reading = (Cluster, Report, usize);

/// Parses the input as it is, or with wrapped lines rejoined if the importer then understands more of it.
fn read_unwrapped(files: &Files) -> Result<Reading, Refusal> {
    let (original, mut numbers) = (read(&files.text, files), files.continuations.clone());
    let line = |number| Line { number, text: "" };
    if let Ok((_, report, _)) = &original {
        numbers.retain(|own| !(report.is_accounted(line(own - 1)) && report.is_accounted(line(*own))));
    }
    if numbers.is_empty() || files.text.len() > FILE_MAX || matches!(original, Ok((_, _, 0))) {
        return original;
    }
    let joined =
        |numbers: &[usize], dropped: &[usize]| read(&wraps::join(&files.text, numbers, dropped), files);
    let Ok(mut reading) = joined(&numbers, &[]) else { return original };
    // Joining must not merely hide a line at the end of a value that the importer ignores.
    let by_file = numbers.chunk_by(|a, b| !reading.1.separates(line(*a), line(*b)));
    let doubtful: Vec<usize> =
        by_file.filter(|own| own.len() < wraps::WRAPS_MIN).flatten().copied().collect();
    let is_same =
        |(other, ..): Reading| Cluster { assumptions: reading.0.assumptions.clone(), ..other } == reading.0;
    if !doubtful.is_empty() && joined(&numbers, &doubtful).is_ok_and(is_same) {
        numbers.retain(|own| doubtful.binary_search(own).is_err());
        let Ok(other) = joined(&numbers, &[]) else { return original };
        reading = other;
    }
    let (cluster, mut report, unread) = reading;
    let is_worse = |(other, _, count): &Reading| unread >= *count || cluster.nodes.len() < other.nodes.len();
    if numbers.is_empty() || original.as_ref().is_ok_and(is_worse) {
        return original;
    }
    report.notes.push(words!(
        "Line {line}: long lines appear to be wrapped from here on, so they were rejoined.",
        line = numbers[0] - 1
    ));
    Ok((cluster, report, unread))
}

fn read(text: &str, files: &Files) -> Result<Reading, Refusal> {
    let head = if text.len() > FILE_MAX { head(text) } else { text.into() };
    let mut report = Report::new(&head, files.starts.clone());
    let deployment =
        deployment::refusal(&head).filter(|_| recognise(&deployment::remainder(&head)).is_none());
    let format = recognise(&head).or_else(|| part(&head).filter(|_| deployment.is_none()));
    let Some(format) = format else { return Err(deployment.unwrap_or_else(|| unknown(text))) };
    let mut cluster =
        (format.read)(text, &mut report).map_err(|refusal| deployment.clone().unwrap_or(refusal))?;
    if let Some(refusal) = deployment.clone()
        && let Some(kind) = deployment::kind(&head)
    {
        // If the result is a single node with assumptions, the file did not list any members.
        let is_guess = |id: &String| {
            cluster.nodes.len() == 1
                || deployment::GUESSED_MEMBERS.iter().any(|own| id.split(':').next() == Some(own))
        };
        if report.assumptions.iter().any(is_guess) {
            return Err(refusal);
        }
        report.notes.push(words!("The input is {kind}, which does not show the state of the running cluster. Paste {input} instead.", kind, input = refusal.expected));
    }
    let system = cluster.system;
    let only_members_matter = deployment.is_some() && system.profile().design != Design::Failover;
    let classify = |line: Line<'_>| match other_system(line.text, system) {
        _ if only_members_matter => Kind::Text,
        Some(other) => Kind::System(other.name()),
        None if unread::is_harmless(line.text) => Kind::Text,
        None => Kind::Configuration,
    };
    let (is_document, changes) = (format.rank == DOCUMENT.rank, system.descriptor().changes);
    let unread = if is_document { 0 } else { unread::report(text, changes, &classify, &mut report) };
    cluster.assumptions.append(&mut report.assumptions);
    cluster.check()?;
    Ok((cluster, report, unread))
}

/// Returns the system to which `line` appears to belong, unless it could belong to `own`.
fn other_system(line: &str, own: System) -> Option<System> {
    let matches = |system: &System| {
        system.descriptor().formats.iter().any(|format| match format.sign {
            Sign::Line(test) => test(line),
            Sign::Object { key, .. } => line.contains(key),
        })
    };
    System::ALL.iter().copied().find(matches).filter(|_| !matches(&own))
}

/// Whether a text is meant for [`import`], and is not a scenario, a recording or a history. It may still be invalid
/// or incomplete. Only the first 256 KB are examined.
#[must_use]
pub fn is_cluster(text: &str) -> bool {
    let Files { text, continuations, .. } = Files::new(&[("", &head(text))]);
    // A scenario with a syntax error may mention the same settings as a configuration file.
    let may_be_part = json::start(&text).is_none() && !text.contains("\"protocol\"");
    recognise(&text).is_some()
        || may_be_part && (part(&text).is_some() || deployment::kind(&text).is_some())
        || !continuations.is_empty() && recognise(&wraps::join(&text, &continuations, &[])).is_some()
}

fn head(text: &str) -> std::borrow::Cow<'_, str> {
    let end = (0..=text.len().min(HEAD_MAX)).rfind(|&end| text.is_char_boundary(end));
    source::plain(&text[..end.unwrap_or(0)])
}

fn part(text: &str) -> Option<&'static Format> {
    formats().into_iter().find(|format| (format.is_part)(text))
}

fn recognise(head: &str) -> Option<&'static Format> {
    let keys = json::start(head).map(|start| json::keys(&head[start..])).unwrap_or_default();
    // The first line of a recording has a `system` too.
    if json::has_any(&keys, &["protocol", "recording"]) {
        return None;
    }
    formats().into_iter().find(|format| match format.sign {
        Sign::Line(test) => test(head),
        Sign::Object { test, .. } => test(head, &keys),
    })
}

/// Parses a cluster file. The sanitised text is only used if the original is not valid JSON, so that the author's
/// names are preserved.
fn document(text: &str, plain: &str) -> Result<Cluster, Refusal> {
    let text = text.trim_start_matches('\u{feff}');
    let has_object = |line: &str| line.trim_start().starts_with('{');
    let is_fenced = Fenced::of(text, has_object).is_some_and(|fenced| has_object(&fenced.document()));
    if is_fenced || serde_json::from_str::<IgnoredAny>(text).is_ok() {
        return Cluster::from_json(&crate::scenario::unfenced(text));
    }
    let start = json::start(plain).unwrap_or(0);
    // Text after the object is taken to be a shell prompt. If it looks like more JSON, a brace closed too early.
    let end = json::parse_as::<IgnoredAny>(plain, start).ok().map(|(_, end)| end);
    let end = end.filter(|&end| !plain[end..].contains(['"', '{', '}'])).unwrap_or(plain.len());
    Cluster::from_json(&source::in_place(plain, start, &plain[start..end]))
}

fn unknown(text: &str) -> Refusal {
    // A cluster file may have a syntax error before its `system` key.
    if let Some(start) = json::start(text).filter(|_| text.len() <= FILE_MAX)
        && let Err(refusal) = json::parse(text, start)
    {
        return refusal;
    }
    // A lone word, or anything after the first word, may be a password.
    let first = source::lines(text).next().map(|line| line.text.split_once([' ', '\t', '=', ':']));
    let found = match first.map(|parts| names::public(parts?.0)) {
        None => words!("empty text"),
        Some(None) => words!("text in an unknown format"),
        Some(Some(word)) => words!("text that begins with {start}", start = source::quoted(&word)),
    };
    whole(supported(), found)
}

fn supported() -> Words {
    words!(
        "a cluster file with `system`, a configuration (`zoo.cfg`, `corosync.conf`, `genesis.json`, `controller.quorum.voters`, `sentinel.conf`, `patroni.yml`), or the output of `rs.conf()`, `etcdctl member list`, `pvecm status`, `consul operator raft list-peers`, `SENTINEL masters`, `INFO replication`, `patronictl list`, `kafka-topics --describe` or MySQL's `SHOW VARIABLES`"
    )
}
