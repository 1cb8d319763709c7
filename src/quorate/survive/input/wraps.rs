//! Finds and rejoins lines that a terminal may have wrapped. The longest line gives the terminal's width.

use super::source::InputLine;
use super::unread::is_prose;

const TERMINAL_WIDTH_MIN: usize = 40;
/// Terminals narrower than this are rare, so they are only inferred from at least [`WRAPPED_LINES_MIN`] wrapped lines.
const USUAL_TERMINAL_WIDTH_MIN: usize = 60;
/// If a file has at least this many full-width lines, their equal length is not considered a coincidence.
pub(in crate::survive) const WRAPPED_LINES_MIN: usize = 3;

/// The white space that replaces a continuation, so that later lines keep their numbers. It differs from any blank
/// line of the input, from which carriage returns have been removed.
pub(super) const JOINED_LINE_PLACEHOLDER: &str = "\r ";

/// The indices of the lines that may continue the previous line.
pub(super) fn find_continuation_lines(lines: &[&str]) -> Vec<usize> {
    let length = |line: &str| line.chars().count();
    let is_prompt = |text| InputLine { number: 0, text }.is_prompt();
    let width = lines.iter().filter(|line| !is_prompt(line)).map(|line| length(line)).max().unwrap_or(0);
    if width < TERMINAL_WIDTH_MIN {
        return Vec::new();
    }
    let (mut found, mut is_in_wrapped_table, mut start) = (Vec::new(), false, "");
    for (index, pair) in lines.windows(2).enumerate() {
        let (line, next) = (pair[0], pair[1]);
        let is_first = found.last() != Some(&index);
        if is_first {
            start = line;
        }
        // Copying a table row may drop the spaces at which it was wrapped.
        let is_full = length(line) == width || is_in_wrapped_table && is_first && line.starts_with('|');
        // A wrapped line can also end at the last column, so the next line is compared with its start.
        let is_sibling = (is_first || !start.starts_with(['|', '+', '-']))
            && start.trim_start().get(..6) == next.trim_start().get(..6)
            || [line, next].iter().all(|row| row.starts_with(['|', '+']) && length(row) == width);
        let is_new = next.is_empty() || is_prompt(next) || next.starts_with(['#', '`']);
        let continues = is_full && !is_sibling && !is_new && (!line.starts_with('#') || is_prose(next));
        if is_first && line.starts_with('+') {
            is_in_wrapped_table = continues && next.starts_with(['-', '+']);
        }
        found.extend(continues.then_some(index + 1));
    }
    if width < USUAL_TERMINAL_WIDTH_MIN && found.len() < WRAPPED_LINES_MIN { Vec::new() } else { found }
}

/// Appends each line in `numbers` to the previous line, or omits it if it is also in `dropped`. Both lists must be
/// sorted.
pub(in crate::survive) fn rejoin_lines(text: &str, numbers: &[usize], dropped: &[usize]) -> String {
    let (mut lines, mut first) = (Vec::<String>::new(), 0);
    for (index, line) in text.lines().enumerate() {
        if numbers.binary_search(&(index + 1)).is_ok() {
            lines[first].push_str(if dropped.binary_search(&(index + 1)).is_err() { line } else { "" });
            lines.push(JOINED_LINE_PLACEHOLDER.into());
        } else {
            first = index;
            lines.push(line.into());
        }
    }
    lines.join("\n")
}
