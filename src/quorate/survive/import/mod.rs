//! Reads a [`Cluster`] from the files that operators already have. Each system's descriptor lists its formats.
//!
//! The format is recognised by content. Every line is accounted for by an importer, reported in a note, or rejected.
//! Notes and errors contain no addresses or passwords from the input.

crate::model::translations!(crate::survive::import);

mod deployment;
mod imported;
#[cfg(test)]
mod line_tests;
#[cfg(test)]
pub(super) mod tests;

use crate::scenario::{FencedText, InputError, LocalizedText, strip_comments, words};
use crate::survive::input::files::CombinedInput;
use crate::survive::input::source::{InputLine, file_error};
use crate::survive::input::unread::{self, UnreadLineKind};
use crate::survive::input::{FormatDetector, ImportReport, InputFormat, addresses, json, source, wraps};
use crate::survive::model::profile::ReplicationDesign;
use crate::survive::model::{Cluster, System};
pub use imported::ImportedCluster;
use serde::de::IgnoredAny;

/// The maximum input size. Only a genesis file may be larger, because it also lists every account.
const FILE_BYTES_MAX: usize = 1 << 20;

/// The number of bytes at the start of a file by which its format is recognised.
const DETECTION_BYTES_MAX: usize = 1 << 18;

const CLUSTER_FILE_FORMAT: InputFormat = InputFormat::new(
    0,
    FormatDetector::Object { key: "\"system\"", test: |_, keys| json::has_any_key(keys, &["system"]) },
    |text, _| parse_cluster_file(text, &source::sanitize(text)),
);

fn formats_by_rank() -> Vec<&'static InputFormat> {
    let mut all: Vec<_> = System::ALL
        .iter()
        .flat_map(|system| system.descriptor().input_formats)
        .chain([&CLUSTER_FILE_FORMAT])
        .collect();
    all.sort_by_key(|format| format.detection_order);
    all
}

/// Imports a cluster from a cluster file, a scenario that contains one, or a system's configuration or member list.
///
/// # Errors
/// If the format is unknown, the file is malformed, or it has an unsupported setting that would change the result.
/// The error identifies the line or the JSON field.
pub fn import(text: &str) -> Result<ImportedCluster, InputError> {
    import_all(&[("", text)])
}

/// Like [`import`], for several files that describe one cluster. Each is a pair of a name and a text.
///
/// # Errors
/// As for [`import`]. If there are several files, notes and errors name the file.
pub fn import_files(files: &[(String, String)]) -> Result<ImportedCluster, InputError> {
    import_all(&files.iter().map(|(name, text)| (name.as_str(), text.as_str())).collect::<Vec<_>>())
}

fn import_all(files: &[(&str, &str)]) -> Result<ImportedCluster, InputError> {
    for (name, text) in files {
        let Some(cluster) = parse_native_format(text) else { continue };
        if files.len() > 1 {
            let found = words!("a Quorate file, which must be opened on its own");
            let expected = words!("a configuration file or command output");
            return Err(InputError { path: (*name).into(), ..file_error(expected, found) });
        }
        return Ok(ImportedCluster { cluster: cluster?, notes: Vec::new(), addresses: Vec::new() });
    }
    let size = files.iter().map(|(_, text)| text.len()).sum();
    if size > FILE_BYTES_MAX
        && !files.iter().any(|(_, text)| {
            detect_format(&sanitized_prefix(text)).is_some_and(|format| format.allows_large_input)
        })
    {
        return Err(too_large_error(size));
    }
    let files = CombinedInput::new(files);
    let (cluster, report, _) =
        parse_rejoining_wrapped_lines(&files).map_err(|error| files.remap_error_lines(error))?;
    let notes = report.notes.iter().map(|note| files.remap_line_numbers(note)).collect();
    Ok(ImportedCluster { addresses: addresses::collect(&cluster, &report), cluster, notes })
}

/// Reads a cluster file, or a scenario that contains a cluster. Returns `None` for any other text.
fn parse_native_format(text: &str) -> Option<Result<Cluster, InputError>> {
    let plain = sanitized_prefix(text);
    match detect_format(&plain) {
        Some(format) if format.detection_order != CLUSTER_FILE_FORMAT.detection_order => None,
        Some(_) if text.len() > FILE_BYTES_MAX => Some(Err(too_large_error(text.len()))),
        Some(_) => Some(parse_cluster_file(text, &source::sanitize(text))),
        None => Some(Cluster::from_value(&*crate::scenario::from_json(text).ok()?.cluster?)),
    }
}

fn too_large_error(size: usize) -> InputError {
    let (most, kb) = (FILE_BYTES_MAX / 1024, size.div_ceil(1024));
    file_error(words!("at most {most} KB", most), words!("{kb} KB", kb))
}

/// An imported cluster, the importer's report, and the number of input lines that were not understood.
type ParsedInput = (Cluster, ImportReport, usize);

/// Parses the input as it is, or with wrapped lines rejoined if the importer then understands more of it.
fn parse_rejoining_wrapped_lines(files: &CombinedInput) -> Result<ParsedInput, InputError> {
    let (original, mut numbers) = (parse_input(&files.text, files), files.continuation_lines.clone());
    let line = |number| InputLine { number, text: "" };
    if let Ok((_, report, _)) = &original {
        numbers.retain(|own| !(report.is_handled(line(own - 1)) && report.is_handled(line(*own))));
    }
    if numbers.is_empty() || files.text.len() > FILE_BYTES_MAX || matches!(original, Ok((_, _, 0))) {
        return original;
    }
    let joined = |numbers: &[usize], dropped: &[usize]| {
        parse_input(&wraps::rejoin_lines(&files.text, numbers, dropped), files)
    };
    let Ok(mut reading) = joined(&numbers, &[]) else { return original };
    // Joining must not merely hide a line at the end of a value that the importer ignores.
    let by_file = numbers.chunk_by(|a, b| !reading.1.in_different_files(line(*a), line(*b)));
    let doubtful: Vec<usize> =
        by_file.filter(|own| own.len() < wraps::WRAPPED_LINES_MIN).flatten().copied().collect();
    let is_same = |(other, ..): ParsedInput| {
        Cluster { assumptions: reading.0.assumptions.clone(), ..other } == reading.0
    };
    if !doubtful.is_empty() && joined(&numbers, &doubtful).is_ok_and(is_same) {
        numbers.retain(|own| doubtful.binary_search(own).is_err());
        let Ok(other) = joined(&numbers, &[]) else { return original };
        reading = other;
    }
    let (cluster, mut report, unread) = reading;
    let is_worse =
        |(other, _, count): &ParsedInput| unread >= *count || cluster.nodes.len() < other.nodes.len();
    if numbers.is_empty() || original.as_ref().is_ok_and(is_worse) {
        return original;
    }
    report.notes.push(words!(
        "Line {line}: long lines appear to be wrapped from here on, so they were rejoined.",
        line = numbers[0] - 1
    ));
    Ok((cluster, report, unread))
}

fn parse_input(text: &str, files: &CombinedInput) -> Result<ParsedInput, InputError> {
    let head = if text.len() > FILE_BYTES_MAX { sanitized_prefix(text) } else { text.into() };
    let mut report = ImportReport::new(&head, files.file_start_lines.clone());
    let deployment = deployment::deployment_file_error(&head)
        .filter(|_| detect_format(&deployment::text_outside_yaml(&head)).is_none());
    let format =
        detect_format(&head).or_else(|| detect_partial_format(&head).filter(|_| deployment.is_none()));
    let Some(format) = format else { return Err(deployment.unwrap_or_else(|| unknown_format_error(text))) };
    let mut cluster =
        (format.read)(text, &mut report).map_err(|error| deployment.clone().unwrap_or(error))?;
    if let Some(error) = deployment.clone()
        && let Some(kind) = deployment::detect_file_kind(&head)
    {
        // If the result is a single node with assumptions, the file did not list any members.
        let is_guess = |id: &String| {
            cluster.nodes.len() == 1
                || deployment::GUESSED_MEMBER_ASSUMPTION_IDS
                    .iter()
                    .any(|own| id.split(':').next() == Some(own))
        };
        if report.assumptions.iter().any(is_guess) {
            return Err(error);
        }
        report.notes.push(words!("The input is {kind}, which does not show the state of the running cluster. Paste {input} instead.", kind, input = error.expected));
    }
    let system = cluster.system;
    let only_members_matter =
        deployment.is_some() && system.profile().design != ReplicationDesign::ExternalFailover;
    let classify = |line: InputLine<'_>| match detect_other_system(line.text, system) {
        _ if only_members_matter => UnreadLineKind::Text,
        Some(other) => UnreadLineKind::OtherSystem(other.name()),
        None if unread::is_safe_to_ignore(line.text) => UnreadLineKind::Text,
        None => UnreadLineKind::Configuration,
    };
    let (is_document, changes) = (
        format.detection_order == CLUSTER_FILE_FORMAT.detection_order,
        system.descriptor().quorum_change_keywords,
    );
    let unread =
        if is_document { 0 } else { unread::report_unread_lines(text, changes, &classify, &mut report) };
    cluster.assumptions.append(&mut report.assumptions);
    cluster.check()?;
    Ok((cluster, report, unread))
}

/// Returns the system to which `line` appears to belong, unless it could belong to `own`.
fn detect_other_system(line: &str, own: System) -> Option<System> {
    let matches = |system: &System| {
        system.descriptor().input_formats.iter().any(|format| match format.detector {
            FormatDetector::Line(test) => test(line),
            FormatDetector::Object { key, .. } => line.contains(key),
        })
    };
    System::ALL.iter().copied().find(matches).filter(|_| !matches(&own))
}

/// Whether a text is meant for [`import`], and is not a scenario, a recording or a history. It may still be invalid
/// or incomplete. Only the first 256 KB are examined.
#[must_use]
pub fn is_cluster(text: &str) -> bool {
    let CombinedInput { text, continuation_lines, .. } = CombinedInput::new(&[("", &sanitized_prefix(text))]);
    // A scenario with a syntax error may mention the same settings as a configuration file.
    let may_be_part = json::find_first_value(&text).is_none() && !text.contains("\"protocol\"");
    detect_format(&text).is_some()
        || may_be_part
            && (detect_partial_format(&text).is_some() || deployment::detect_file_kind(&text).is_some())
        || !continuation_lines.is_empty()
            && detect_format(&wraps::rejoin_lines(&text, &continuation_lines, &[])).is_some()
}

fn sanitized_prefix(text: &str) -> std::borrow::Cow<'_, str> {
    source::sanitize(&text[..text.floor_char_boundary(DETECTION_BYTES_MAX)])
}

fn detect_partial_format(text: &str) -> Option<&'static InputFormat> {
    formats_by_rank().into_iter().find(|format| (format.is_partial_input)(text))
}

fn detect_format(head: &str) -> Option<&'static InputFormat> {
    let plain = strip_comments(head);
    let keys =
        json::find_first_value(&plain).map(|start| json::top_level_keys(&plain[start..])).unwrap_or_default();
    // The first line of a recording has a `system` too.
    if json::has_any_key(&keys, &["protocol", "recording"]) {
        return None;
    }
    formats_by_rank().into_iter().find(|format| match format.detector {
        FormatDetector::Line(test) => test(head),
        FormatDetector::Object { test, .. } => test(head, &keys),
    })
}

/// Parses a cluster file. The sanitised text is only used if the original is not valid JSON, so that the author's
/// names are preserved.
fn parse_cluster_file(text: &str, plain: &str) -> Result<Cluster, InputError> {
    let text = text.trim_start_matches('\u{feff}');
    let has_object = |line: &str| line.trim_start().starts_with('{');
    let is_fenced = FencedText::find(text, has_object).is_some_and(|fenced| has_object(&fenced.document()));
    if is_fenced || serde_json::from_str::<IgnoredAny>(&strip_comments(text)).is_ok() {
        return Cluster::from_json(text);
    }
    let plain = &*strip_comments(plain);
    let start = json::find_first_value(plain).unwrap_or(0);
    // Text after the object is taken to be a shell prompt. If it looks like more JSON, a brace closed too early.
    let end = json::parse_as::<IgnoredAny>(plain, start).ok().map(|(_, end)| end);
    let end = end.filter(|&end| !plain[end..].contains(['"', '{', '}'])).unwrap_or(plain.len());
    Cluster::from_json(&source::pad_to_original_line(plain, start, &plain[start..end]))
}

fn unknown_format_error(text: &str) -> InputError {
    // A cluster file may have a syntax error before its `system` key.
    if let Some(start) = json::find_first_value(text).filter(|_| text.len() <= FILE_BYTES_MAX)
        && let Err(error) = json::parse(&strip_comments(text), start)
    {
        return error;
    }
    // Any word of an unknown text may be a password.
    let found =
        if text.trim().is_empty() { words!("empty text") } else { words!("text in an unknown format") };
    file_error(describe_supported_formats(), found)
}

fn describe_supported_formats() -> LocalizedText {
    words!(
        "a cluster file with `system`, a configuration (`zoo.cfg`, `corosync.conf`, `genesis.json`, `controller.quorum.voters`, `sentinel.conf`, `patroni.yml`), or the output of `rs.conf()`, `etcdctl member list`, `pvecm status`, `consul operator raft list-peers`, `SENTINEL masters`, `INFO replication`, `patronictl list`, `kafka-topics --describe` or MySQL's `SHOW VARIABLES`"
    )
}
