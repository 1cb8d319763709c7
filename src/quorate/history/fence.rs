//! Extracts a history from a Markdown code fence. Only prose may be discarded, because dropping an event could
//! change the verdict.

use super::builder::HistoryEventType;
use super::error::{BadHistory, quoted};
use super::log;
use crate::scenario::{FencedText, words};
use std::borrow::Cow;

/// Strips the byte order mark and the code fence. Also returns an error if there is a second block or an event
/// outside the fence.
pub(crate) fn strip_fence(text: &str) -> (Cow<'_, str>, Option<BadHistory>) {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let Some(fenced) = FencedText::find(text, has_event).filter(|fenced| !is_log_with_tildes(text, fenced))
    else {
        return (text.into(), None);
    };
    let stray =
        fenced.surrounding_lines().find(|outside| outside.block_start.is_some() || has_event(outside.line));
    let error = stray.map(|outside| {
        let found = quoted(outside.line.trim());
        let why = match outside.block_start {
            Some(_) => words!("expected the whole history in one fenced block, found another block"),
            None => words!("expected the whole history in one fenced block, found {found} outside it", found),
        };
        BadHistory::at_line(1 + text[..outside.offset].matches('\n').count() as u32, why)
    });
    (fenced.document().into(), error)
}

/// Returns whether the text is a log with a line that only looks like a fence, such as the tildes in a Python
/// traceback.
fn is_log_with_tildes(text: &str, fenced: &FencedText<'_>) -> bool {
    !text.lines().any(|line| line.trim_start().starts_with("```"))
        && fenced
            .surrounding_lines()
            .any(|outside| outside.block_start.is_none() && is_log_event(outside.line))
}

fn is_log_event(line: &str) -> bool {
    log::is_event(line) || log::extract_event(line).is_some()
}

/// Whether a line has an event in any format, or the beginning of one. A keyword alone, such as `:ok`, is prose.
fn has_event(line: &str) -> bool {
    let is_map = |rest: &str| rest.is_empty() || rest.starts_with(['"', ':']);
    let words = || line.split([' ', '\t', ',']).filter(|word| !word.is_empty());
    let is_type = |word: &str| word.strip_prefix(':').and_then(HistoryEventType::from_name).is_some();
    is_log_event(line)
        || line.trim_start().starts_with('{')
        || line.split('{').skip(1).map(str::trim_start).any(is_map)
        || words().zip(words().skip(1)).any(|(word, next)| is_type(word) && next.starts_with(':'))
}
