//! Extracts a history from a Markdown code fence. Only prose may be discarded, because dropping an event could
//! change the verdict.

use super::builder::Type;
use super::error::{BadHistory, quoted};
use super::log;
use crate::scenario::{Fenced, words};
use std::borrow::Cow;

/// Strips the byte order mark and the code fence. Also returns an error if there is a second block or an event
/// outside the fence.
pub(crate) fn unfenced(text: &str) -> (Cow<'_, str>, Option<BadHistory>) {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let Some(fenced) = Fenced::of(text, has_event).filter(|fenced| !is_log_with_tildes(text, fenced)) else {
        return (text.into(), None);
    };
    let stray = fenced.outside().find(|outside| outside.block.is_some() || has_event(outside.line));
    let refusal = stray.map(|outside| {
        let found = quoted(outside.line.trim());
        let why = match outside.block {
            Some(_) => words!("expected the whole history in one fenced block, found another block"),
            None => words!("expected the whole history in one fenced block, found {found} outside it", found),
        };
        BadHistory::at(1 + text[..outside.place].matches('\n').count() as u32, why)
    });
    (fenced.document().into(), refusal)
}

/// Returns whether the text is a log with a line that only looks like a fence, such as the tildes in a Python
/// traceback.
fn is_log_with_tildes(text: &str, fenced: &Fenced<'_>) -> bool {
    !text.lines().any(|line| line.trim_start().starts_with("```"))
        && fenced.outside().any(|outside| outside.block.is_none() && is_logged(outside.line))
}

fn is_logged(line: &str) -> bool {
    log::is_event(line) || log::logged(line).is_some()
}

/// Whether a line has an event in any format, or the beginning of one. A keyword alone, such as `:ok`, is prose.
fn has_event(line: &str) -> bool {
    let is_map = |rest: &str| rest.is_empty() || rest.starts_with(['"', ':']);
    let words = || line.split([' ', '\t', ',']).filter(|word| !word.is_empty());
    let is_type = |word: &str| word.strip_prefix(':').and_then(Type::named).is_some();
    is_logged(line)
        || line.trim_start().starts_with('{')
        || line.split('{').skip(1).map(str::trim_start).any(is_map)
        || words().zip(words().skip(1)).any(|(word, next)| is_type(word) && next.starts_with(':'))
}
