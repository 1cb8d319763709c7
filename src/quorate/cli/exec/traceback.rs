//! Selects the lines of a node's output that explain its failure.
//!
//! The last lines are not enough. Most languages print the cause first, and other threads may keep logging afterwards.

use super::defect::truncate_line;
use std::collections::BTreeSet;

/// The number of lines of a stack that are shown next to its error message.
const STACK_LINES: usize = 10;
/// The assumed maximum number of lines in an error message.
const ERROR_MESSAGE_LINES_MAX: usize = 20;
/// The number of final tracebacks that are shown. The first is shown too, because it often causes the others.
const RECENT_TRACEBACKS_SHOWN: usize = 3;

/// Returns the `last` lines of an output and the important lines of its tracebacks, with `…` for each gap.
pub(super) fn excerpt(output: &str, last: usize) -> Vec<String> {
    let lines = Vec::from_iter(output.lines().filter(|line| !line.trim().is_empty()));
    let found = Vec::from_iter((0..lines.len()).filter_map(|index| traceback_line_indices(&lines, index)));
    let mut kept = BTreeSet::from_iter(lines.len().saturating_sub(last)..lines.len());
    kept.extend(found.iter().take(1).chain(found.iter().rev().take(RECENT_TRACEBACKS_SHOWN)).flatten());
    let mut shown = Vec::new();
    for &index in kept.range(..lines.len()) {
        if !shown.is_empty() && !kept.contains(&(index - 1)) {
            shown.push("…".to_owned());
        }
        shown.push(truncate_line(lines[index]));
    }
    shown
}

/// If this line marks a traceback, returns the indices of its message and its innermost frames.
fn traceback_line_indices(lines: &[&str], index: usize) -> Option<Vec<usize>> {
    let line = lines[index];
    // Python prints the innermost frame and the message last.
    if line.ends_with("Traceback (most recent call last):") && !is_indented(line) {
        let message = index + 1 + lines[index + 1..].iter().take_while(|line| is_indented(line)).count();
        return Some((message.saturating_sub(STACK_LINES).max(index)..=message).chain([index]).collect());
    }
    // Go and Rust.
    if ["panic: ", "fatal error: "].iter().any(|start| line.starts_with(start))
        || line.contains(" panicked at ")
        || line.starts_with("goroutine ") && line.ends_with("[running]:")
    {
        return Some((index..=index + STACK_LINES).collect());
    }
    // Java, JavaScript and Ruby print the message above the first frame, and so does Rust's `anyhow`.
    if !is_frame(line) {
        return None;
    }
    let mut above = (0..index)
        .rev()
        .take(ERROR_MESSAGE_LINES_MAX)
        .take_while(|above| !is_frame(lines[*above]))
        .peekable();
    let nearest = *above.peek()?;
    let message = above.find(|above| is_error_line(lines[*above])).unwrap_or(nearest);
    // Node.js first quotes the source line, with its location and a caret.
    let quoted = if message >= 3 && lines[message - 1].trim_start().starts_with('^') { 3 } else { 0 };
    Some((message - quoted..index + STACK_LINES).collect())
}

fn is_indented(line: &str) -> bool {
    line.starts_with([' ', '\t'])
}

fn is_frame(line: &str) -> bool {
    let word = line.split_whitespace().next().unwrap_or_default();
    let is_numbered = word.strip_suffix(':').is_some_and(|number| number.parse::<u16>().is_ok());
    is_indented(line) && (matches!(word, "at" | "from") || is_numbered)
}

fn is_error_line(line: &str) -> bool {
    !is_indented(line) && (line.contains("Error") || line.contains("Exception"))
}
