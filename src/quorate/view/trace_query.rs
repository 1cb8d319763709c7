//! Searches a trace for events that match the words typed by the user.

use crate::model::CompactSort;
use crate::model::Spec;
use crate::sim::{Record, Trace};

/// The maximum length of a query in characters. It is limited because each word is matched against thousands of lines.
const QUERY_CHARS_MAX: usize = 200;

/// A search query, consisting of words that must all appear in an event's trace line. Words can be full or partial
/// names of nodes, messages, rules and timers, kinds of events, or sections of papers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceQuery(Vec<String>);

impl TraceQuery {
    /// Parses a query, or returns `None` if it is blank.
    #[must_use]
    pub fn read(query: &str) -> Option<Self> {
        let query: String = query.trim_start().chars().take(QUERY_CHARS_MAX).collect();
        let mut words: Vec<String> = query.split_whitespace().map(str::to_lowercase).collect();
        words.compact_sort();
        words.dedup();
        (!words.is_empty()).then_some(Self(words))
    }

    /// Returns whether a record's trace line contains all the words. A word that ends in a digit, such as `S1` or
    /// `term=1`, does not match if another digit follows it.
    #[must_use]
    pub fn matches_record(&self, trace: &Trace, record: &Record, spec: &Spec) -> bool {
        let rule = record.rule().and_then(|rule| spec.rules.get(usize::from(rule.code)));
        let cite = rule.map_or("", |rule| rule.cite);
        let line = format!("{} {} {cite}", trace.line(record, spec), record.kind.name()).to_lowercase();
        let has = |word: &String| {
            let ends = line.match_indices(word.as_str()).map(|(place, _)| &line[place + word.len()..]);
            let is_digit = |text: &str| text.starts_with(|next: char| next.is_ascii_digit());
            ends.into_iter()
                .any(|rest| !is_digit(rest) || !word.ends_with(|last: char| last.is_ascii_digit()))
        };
        self.0.iter().all(has)
    }

    /// Returns the index of the first matching record, searching up to `records_max` records forwards or backwards
    /// from `from`.
    ///
    /// # Errors
    /// If no record matches, returns the index at which to continue, or `None` at the end of the trace.
    pub fn find(
        &self,
        trace: &Trace,
        spec: &Spec,
        from: usize,
        forward: bool,
        records_max: usize,
    ) -> Result<usize, Option<usize>> {
        let mut place = Some(from);
        for _ in 0..records_max {
            let Some((here, record)) = place.and_then(|here| Some((here, trace.records().get(here)?))) else {
                return Err(None);
            };
            if self.matches_record(trace, record, spec) {
                return Ok(here);
            }
            place = if forward { Some(here + 1) } else { here.checked_sub(1) };
        }
        Err(place)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::find;
    use crate::sim::{Progress, SimulatedRun};

    fn whole(id: &str) -> Box<dyn SimulatedRun> {
        let mut run = find(id).expect("a scenario of the gallery").run();
        while run.advance(10_000) == Progress::Running {}
        run
    }

    #[test]
    fn every_word_must_be_in_the_line() {
        let run = whole("raft/leader-crash");
        let (trace, spec) = (run.trace(), run.spec());
        let lines = |query: &str| {
            let sought = TraceQuery::read(query).expect("words");
            let fits = |record: &&Record| sought.matches_record(trace, record, spec);
            trace.records().iter().filter(fits).map(|record| trace.line(record, spec)).collect::<Vec<_>>()
        };
        let granted = lines("s2 grantvote");
        assert!(
            !granted.is_empty() && granted.iter().all(|line| line.contains("S2 : GrantVote")),
            "{granted:?}"
        );
        assert!(lines("crashes").iter().all(|line| line.contains('▼')));
        assert!(lines("because §5.2").len() > 3);
        assert!(lines("term=1").iter().all(|line| !line.contains("term=10")));
        assert_eq!(lines("no such thing"), Vec::<String>::new());
        assert_eq!(TraceQuery::read("  "), None);
        assert_eq!(TraceQuery::read(&"e ".repeat(2_500)), TraceQuery::read("e"));
    }

    #[test]
    fn a_search_in_pieces_finds_the_same() {
        let run = whole("raft/leader-crash");
        let (trace, spec) = (run.trace(), run.spec());
        let sought = TraceQuery::read("leader 2").expect("words");
        let search = |mut from: usize, forward: bool, records_max: usize| loop {
            match sought.find(trace, spec, from, forward, records_max) {
                Ok(found) => return Some(found),
                Err(Some(next)) => from = next,
                Err(None) => return None,
            }
        };
        let last = trace.records().len() - 1;
        let found = search(0, true, usize::MAX).expect("an election");
        assert_eq!(
            (search(0, true, 7), search(last, false, 7)),
            (Some(found), search(last, false, usize::MAX))
        );
        assert_eq!(search(last, true, 1), None);
        assert_eq!(search(found - 1, false, 5), None);
    }
}
