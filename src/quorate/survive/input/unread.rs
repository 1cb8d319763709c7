//! Reports the lines that no importer accounted for. They are never quoted, because they may contain passwords.

use super::ImportReport;
use super::commands::{is_read_only_command, reports_failure};
use super::source::{InputLine, non_blank_lines};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::facts::{OTHER_SYSTEM_IN_INPUT, POSSIBLE_CLUSTER_CHANGE, UNRECOGNISED_LINES};

/// The maximum number of line ranges that are reported separately.
const REPORTED_RANGES_MAX: usize = 20;

/// The maximum number of consecutive lines starting with `#` that may be commands at a root prompt. A longer block
/// is a comment.
const ROOT_PROMPT_LINES_MAX: usize = 3;

/// The starts of lines that `ssh`, `kubectl` and database clients print around a session.
#[rustfmt::skip]
const SESSION_BANNER_PREFIXES: [&str; 12] = [
    "Last login:", "Last failed login:", "Welcome to ", "Warning: Permanently added", "Defaulted container",
    "Server version:", "Copyright (c)", "Connecting to", "Current Mongosh Log ID:", "Using Mongo",
    "MongoDB shell version", "MongoDB server version",
];

/// Commands that change a cluster of any system.
#[rustfmt::skip]
const COMMON_MUTATING_COMMANDS: [&str; 14] = [
    "systemctl stop", "systemctl kill", "docker stop", "docker kill", "compose stop", "delete pod", "pkill",
    "cluster stop", "zkserver sh stop", "poweroff", "sudo reboot", "sudo shutdown", "sudo halt", "kubectl drain",
];

/// What an unread line appears to be.
#[derive(Clone, Copy, PartialEq)]
pub(in crate::survive) enum UnreadLineKind {
    Text,
    Configuration,
    /// Input for the system with this name.
    OtherSystem(&'static str),
    /// A command or setting that changes the cluster.
    ClusterChange(&'static str),
}

/// Adds notes and assumptions for the unread lines, and returns their number. `changes` comes from the system's
/// descriptor, and `classify` handles the lines that match none of them.
pub(in crate::survive) fn report_unread_lines(
    text: &str,
    changes: &[&'static str],
    classify: &dyn Fn(InputLine<'_>) -> UnreadLineKind,
    report: &mut ImportReport,
) -> usize {
    let all: Vec<_> = non_blank_lines(text).collect();
    for parts in all.chunk_by(|line, _| line.text.ends_with('\\')).filter(|parts| parts.len() > 1) {
        let joined =
            InputLine { text: &parts.iter().map(|line| line.text).collect::<Vec<_>>().join(" "), ..parts[0] };
        if is_read_only_command(extract_commands(joined).trim())
            && find_change_keyword(joined, changes).is_none()
        {
            parts.iter().for_each(|line| report.mark_handled(*line));
        }
    }
    let mut kinds = Vec::new();
    for block in all.chunk_by(|a, b| a.text.starts_with('#') && b.text.starts_with('#')) {
        for &line in block {
            let may_be_command = !line.text.starts_with('#')
                || block.len() <= ROOT_PROMPT_LINES_MAX
                    && line.text.strip_prefix("# ").is_some_and(|rest| !rest.starts_with(char::is_uppercase));
            if report.is_unread_config(line) {
                kinds.push((line, Some(UnreadLineKind::Configuration)));
            } else if report.is_handled(line) {
                kinds.push((line, None));
            } else if let Some(change) = find_change_keyword(line, changes).filter(|_| may_be_command) {
                kinds.push((line, Some(UnreadLineKind::ClusterChange(change))));
            } else if !is_decoration(line) {
                kinds.push((line, Some(classify(line))));
            }
        }
    }
    let ranges: Vec<_> = kinds
        .chunk_by(|a, b| a.1 == b.1 && !report.in_different_files(a.0, b.0))
        .filter_map(|range| Some((range[0].0.number, range.last()?.0.number, range[0].1?)))
        .collect();
    for (index, &(first, last, kind)) in ranges.iter().enumerate() {
        match kind {
            UnreadLineKind::Text => {}
            UnreadLineKind::Configuration => report.record_assumption(&UNRECOGNISED_LINES, ""),
            UnreadLineKind::OtherSystem(name) => report.record_assumption(&OTHER_SYSTEM_IN_INPUT, name),
            UnreadLineKind::ClusterChange(name) => report.record_assumption(&POSSIBLE_CLUSTER_CHANGE, name),
        }
        report.notes.extend(
            (index < REPORTED_RANGES_MAX).then(|| unread_lines_note(describe_line_range(first, last), kind)),
        );
    }
    if let Some(&(line, ..)) = ranges.get(REPORTED_RANGES_MAX) {
        report.notes.push(words!("Line {line}: more text from here on was not used.", line));
    }
    kinds.iter().filter(|(_, kind)| kind.is_some()).count()
}

fn describe_line_range(line: usize, last: usize) -> LocalizedText {
    if line == last { words!("Line {line}", line) } else { words!("Line {line} to line {last}", line, last) }
}

fn unread_lines_note(place: LocalizedText, kind: UnreadLineKind) -> LocalizedText {
    match kind {
        UnreadLineKind::Text => words!("{place}: this text was not used.", place),
        UnreadLineKind::Configuration => {
            words!("{place}: this looks like a setting, a member or an error, but it was not used.", place)
        }
        UnreadLineKind::OtherSystem(name) => {
            words!("{place}: this appears to describe {name}, so it was not used.", place, name)
        }
        UnreadLineKind::ClusterChange(name) => {
            words!("{place}: “{name}” may have changed the cluster, but it was not used.", place, name)
        }
    }
}

/// The commands on a line, without the prompt and without the filters that their output is piped into.
fn extract_commands(line: InputLine<'_>) -> String {
    let prompt = line
        .text
        .split_once(['$', '#', '>', '%'])
        .filter(|(place, _)| line.is_prompt() && (place.contains('@') || !place.contains(' ')));
    let all = prompt.map_or(line.text, |(_, rest)| rest).split([';', '&']);
    all.map(|text| InputLine { text, ..line }.before_filter().unwrap_or(text)).collect::<Vec<_>>().join(" ")
}

fn find_change_keyword(line: InputLine<'_>, changes: &[&'static str]) -> Option<&'static str> {
    let lower = extract_commands(line).to_lowercase();
    let words: Vec<&str> =
        lower.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    let spaced = format!(" {} ", words.join(" "));
    changes
        .iter()
        .copied()
        .chain(COMMON_MUTATING_COMMANDS)
        .find(|change| spaced.contains(&format!(" {change} ")))
}

/// Whether a line is a comment, a prompt, a banner, a passed health check, a code fence or a table border.
fn is_decoration(line: InputLine<'_>) -> bool {
    let text = line.text;
    // A quoted setting or row looks like a prompt.
    if let Some(rest) = text.strip_prefix("> ") {
        return rest.ends_with([')', ';']) || is_prose(rest);
    }
    // Database shells have prompts such as `mysql>`, `postgres=#` and `rs0 [direct: primary] test>`.
    let is_shell = [">", "=#"].iter().filter_map(|end| text.split_once(end)).any(|(name, rest)| {
        (rest.is_empty() || rest.starts_with([' ', '\t']))
            && !name.contains(['=', '<'])
            && (!name.contains(char::is_whitespace)
                || name.contains('[') && name.split_whitespace().count() <= 5)
    });
    is_shell
        || text.contains(" is healthy: ")
        || line.is_prompt() && text.split_once('@').is_none_or(|(id, _)| id.parse::<u64>().is_err())
        || ["#", "//", "```", "~~~"]
            .iter()
            .chain(&SESSION_BANNER_PREFIXES)
            .any(|start| text.starts_with(start))
        || !text.contains(char::is_alphanumeric) && !matches!(text, "..." | "…" | "[...]")
}

/// Returns whether an unrecognised line can be ignored because it cannot be a setting, a member's state or an error.
pub(in crate::survive) fn is_safe_to_ignore(text: &str) -> bool {
    let is_session = matches!(
        text.split_whitespace().collect::<Vec<_>>()[..],
        ["ssh", _]
            | ["export", "ETCDCTL_API=3"]
            | ["sudo", "-i" | "-s"]
            | ["Connection", "to", _, "closed."]
            | ["real" | "user" | "sys", _]
            | ["Mon" | "Tue" | "Wed" | "Thu" | "Fri" | "Sat" | "Sun", _, _, _, _, _]
    );
    (is_session || is_prose(text)) && !reports_failure(text)
}

/// Whether a line reads like a sentence or a label, rather than a setting or a table row.
pub(in crate::survive) fn is_prose(text: &str) -> bool {
    let words: Vec<&str> = text.split_whitespace().collect();
    let Some(first) = words.first() else { return true };
    let has_digit = |word: &str| word.contains(|c: char| c.is_ascii_digit());
    let is_address = |word: &&str| has_digit(word) && word.trim_end_matches(['.', ':']).contains(['.', ':']);
    let is_pair =
        text.split_once(':').is_some_and(|(_, value)| matches!(value.split_whitespace().count(), 1 | 2));
    if text.contains(['=', '|', '│', '{', '_', '\t'])
        || text.contains("   ")
        || ["(error)", "error:"].iter().any(|mark| first.eq_ignore_ascii_case(mark))
        || is_pair
        || words.iter().any(is_address)
    {
        return false;
    }
    let is_sentence = text.ends_with(['.', ':', '?', '!']) || !first.is_ascii();
    let is_capitalised = first.starts_with(char::is_uppercase) && !first.ends_with(char::is_uppercase);
    let is_plain =
        !has_digit(text) && (words.len() == 1 || !text.contains('-') && (words.len() > 3 || is_capitalised));
    text.contains(char::is_alphabetic)
        && (is_sentence || is_plain || is_capitalised && !has_digit(first) && words.len() > 5)
}
