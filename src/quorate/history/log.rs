//! Reads the events that Jepsen prints as text: process, type, operation, value and perhaps an error.
//!
//! `history.txt` contains only events. In `jepsen.log` and console output, events follow the logger's name and are
//! mixed with other lines. They have the same meaning as in EDN, except in the old etcd logs that Porcupine
//! distributes.

use super::builder::{HistoryEventType, OperationName};
use super::edn::EdnReader;
use super::entry::{EventSink, RawEvent};
use super::error::{BadHistory, quoted};
use super::knossos;
use super::value::Value;
use crate::scenario::words;

/// The names of the Jepsen loggers whose lines contain history events.
const LOGGERS: [&str; 2] = ["jepsen.util", "jepsen.print"];
/// The prefix of events in the old log format.
const OLD_LOG_PREFIX: &str = "jepsen.util -";

/// Returns whether a line has a log level, such as `INFO`, among its first three words.
pub(super) fn is_log(line: &str) -> bool {
    let is_level = |word: &str| ["INFO", "WARN", "ERROR", "DEBUG", "TRACE"].contains(&word);
    line.split(|c: char| !c.is_ascii_alphabetic()).filter(|word| !word.is_empty()).take(3).any(is_level)
}

/// Whether a text begins like an event: with a process and a keyword.
pub(super) fn is_event(text: &str) -> bool {
    let mut words = text.split_ascii_whitespace();
    let is_process = |word: &str| word.starts_with(':') || word.bytes().all(|byte| byte.is_ascii_digit());
    words.next().is_some_and(is_process) && words.next().is_some_and(|word| word.starts_with(':'))
}

/// Extracts the event from a log line, if it contains one.
pub(super) fn extract_event(line: &str) -> Option<&str> {
    let (_, after) = LOGGERS.iter().find_map(|logger| line.split_once(logger))?;
    let after = after.strip_prefix(':').or_else(|| after.strip_prefix(" -")).unwrap_or(after);
    Some(after.trim()).filter(|event| is_event(event))
}

/// Whether a log has the old form, `INFO  jepsen.util - 0 :invoke :read nil`.
pub(super) fn is_old_format(text: &str) -> bool {
    !has_only_events(text)
        && text
            .lines()
            .find(|line| extract_event(line).is_some())
            .is_some_and(|line| line.contains(OLD_LOG_PREFIX))
}

/// Returns whether the text has events without a logger prefix, like `history.txt`.
fn has_only_events(text: &str) -> bool {
    text.trim_start().lines().next().is_some_and(is_event)
}

pub(super) fn parse_events(text: &str, sink: EventSink<'_>) -> Result<(), BadHistory> {
    let (is_bare, is_old) = (has_only_events(text), is_old_format(text));
    // An error or a nemesis event may span several lines.
    let (mut may_continue, mut has_begun) = (false, false);
    for (number, whole) in (1..).zip(text.split_inclusive('\n')) {
        let line = whole.trim();
        let event = if is_bare { Some(line).filter(|line| is_event(line)) } else { extract_event(line) };
        let Some(event) = event else {
            if line.is_empty() {
                continue;
            } else if is_bare && !may_continue || is_old && !whole.ends_with('\n') {
                return Err(malformed_line_error(number, line, is_old));
            } else if has_begun && line.contains("jepsen.core") && line.contains("Running test") {
                return Err(BadHistory::at_line(
                    number,
                    words!("a second test begins here. Check each test's log separately"),
                ));
            }
            continue;
        };
        has_begun = true;
        let keyword = |index| event.split_ascii_whitespace().nth(index)?.strip_prefix(':');
        let [kind, operation] = [1, 2].map(|index| keyword(index).unwrap_or_default());
        if keyword(0).is_some_and(|process| !knossos::is_client(process, kind, operation)) {
            may_continue = true;
            sink(None)?;
            continue;
        }
        let (fields, error) = EdnReader::parse_leading_values(event, 4)
            .ok_or_else(|| malformed_line_error(number, line, is_old))?;
        may_continue = !error.trim().is_empty();
        let mut entry = knossos::parse(number, &fields)?;
        // An invocation has no error field, so any trailing text other than an ANSI colour reset is the rest of an
        // unquoted string.
        let has_trailing_text = error.trim_start().starts_with(|first| first != '\u{1b}');
        if has_trailing_text && entry.as_ref().is_some_and(|entry| entry.kind == HistoryEventType::Invoke) {
            return Err(BadHistory::at_line(
                number,
                words!("cannot tell where an unquoted string ends. Check the run's history.edn instead"),
            ));
        }
        if let Some(entry) = entry.as_mut().filter(|entry| is_old && entry.kind == HistoryEventType::Fail) {
            entry.kind = interpret_legacy_fail(entry, may_continue);
        }
        if !sink(entry)? {
            break;
        }
    }
    Ok(())
}

/// Returns the event type that `:fail` stands for in the old Jepsen log format.
fn interpret_legacy_fail(entry: &RawEvent<'_>, has_error: bool) -> HistoryEventType {
    match (OperationName::from_name(entry.name), entry.value.as_pair()) {
        (Some(OperationName::Read), _) | (Some(OperationName::Cas), Some((_, Value::List(_)))) => {
            HistoryEventType::Fail
        }
        (Some(OperationName::Cas), Some(_)) if has_error => HistoryEventType::Fail,
        (Some(OperationName::Cas), Some(_)) => HistoryEventType::Differs,
        // For other operations, a failure does not prove that they did not take effect.
        _ => HistoryEventType::Info,
    }
}

fn malformed_line_error(line: u32, found: &str, is_old: bool) -> BadHistory {
    let form = if is_old { "INFO  jepsen.util - " } else { "" };
    let found = quoted(found);
    BadHistory::at_line(
        line,
        words!("expected `{form}PROCESS :TYPE :OPERATION VALUE`, found {found}", form, found),
    )
}
