//! Splits the trace of a long run into pages for the sequence diagram. Pages are measured in requests, because
//! replies and heartbeats can far outnumber them.

use crate::model::Tone;
use crate::rounds::Rounds;
use crate::sim::{Cluster, Kind, Sieve};
use std::ops::Range;

/// The minimum number of requests per page.
const PAGE_MIN: usize = 400;

/// Returns whether the diagram may show all heartbeats. This is true for scripts, which do not declare which
/// heartbeats matter and may wrongly ignore one.
pub(crate) fn shows_heartbeats(run: &dyn Cluster) -> bool {
    run.spec().id == crate::script::ID
}

/// Returns a filter that matches requests from nodes and clients.
fn requests(run: &dyn Cluster) -> Sieve {
    let spec = run.spec();
    let is_grant =
        |name| spec.rounds.iter().flat_map(|table| table.kinds).any(|kind| kind.grants.contains(&name));
    let words = spec.messages.iter().zip(0..=u8::MAX);
    let asking = words
        .filter(|(word, _)| (word.tone != Tone::Routine || shows_heartbeats(run)) && !is_grant(word.name));
    asking.fold(Sieve::of(&[Kind::Call]), |sieve, (_, code)| sieve.and(Kind::Send, code))
}

/// The number of requests in a page, which is enough for several rounds.
fn page(run: &dyn Cluster) -> usize {
    let nodes = run.rule().nodes();
    let is_all_to_all = run.spec().byzantine.is_some();
    PAGE_MIN.max(if is_all_to_all { 3 * nodes * nodes } else { 12 * nodes })
}

/// The first record of the event that a record belongs to.
pub(crate) fn event_start(run: &dyn Cluster, record: usize) -> usize {
    run.trace().records_until(run.trace().event_of(record).saturating_sub(1))
}

/// Returns the record index `pages` pages before `from`, or 0 if there are too few earlier requests.
pub(crate) fn back(run: &dyn Cluster, from: usize, pages: f64) -> usize {
    let mut left = (page(run) as f64 * pages) as usize;
    let found = run.trace().last(0..from, &requests(run), &mut |_, _| {
        left = left.saturating_sub(1);
        left == 0
    });
    found.map_or(0, |record| event_start(run, record))
}

/// Returns the record index `pages` pages after `from`, or `None` if there are too few requests before `end`.
pub(crate) fn forward(run: &dyn Cluster, from: usize, pages: f64, end: usize) -> Option<usize> {
    let mut left = (page(run) as f64 * pages) as usize;
    let found = run.trace().first(from..end, &requests(run), &mut |_, _| {
        left = left.saturating_sub(1);
        left == 0
    });
    found.map(|record| event_start(run, record)).filter(|record| *record > from)
}

/// Whether any request comes before a record.
pub(crate) fn has_earlier(run: &dyn Cluster, record: usize) -> bool {
    run.trace().last(0..record, &requests(run), &mut |_, _| true).is_some()
}

/// Returns the rounds that overlap a range of records. It starts reading earlier to find rounds that are already in
/// progress.
pub(crate) fn rounds(run: &dyn Cluster, records: &Range<usize>) -> Rounds {
    Rounds::of(run, back(run, records.start, 0.5)..records.end)
}

/// Like `rounds_in_range`, but includes heartbeats if the diagram shows them. Logical clocks never count
/// heartbeats, so a diagram with clocks omits them.
pub(crate) fn drawn(run: &dyn Cluster, records: &Range<usize>, has_clocks: bool) -> Rounds {
    match shows_heartbeats(run) && !has_clocks {
        true => Rounds::with_heartbeats(run, back(run, records.start, 0.5)..records.end),
        false => rounds(run, records),
    }
}
