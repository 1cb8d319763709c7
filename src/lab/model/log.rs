//! The replicated log. Entries are stored in shared chunks, which makes checkpoints of long runs cheap. Every
//! prefix has a fingerprint, so two logs can be compared in constant time. Compaction removes a prefix, but keeps
//! the index, term and fingerprint of its last entry.

use super::{Ballot, Command, Fingerprint, Index};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// A term number, which identifies one leader's period of leadership. Logs also store epochs and ballots as terms.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Default)]
pub struct Term(pub u32);

impl Term {
    /// Returns the next term, saturating at the maximum.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0.saturating_add(1))
    }

    /// The previous term. Term 0 comes before the first one, and has no leader.
    #[must_use]
    pub const fn before(self) -> Self {
        Self(self.0.saturating_sub(1))
    }
}

impl From<Ballot> for Term {
    fn from(ballot: Ballot) -> Self {
        Self(ballot.bits())
    }
}

impl From<Term> for Ballot {
    fn from(term: Term) -> Self {
        Self::from_bits(term.0)
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

impl fmt::Debug for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(&self.0, f)
    }
}

/// The term and index that identify an entry. Two logs that contain the same entry ID are identical up to that entry.
///
/// IDs are ordered by term and then by index. A log is *more up-to-date* than another if its last entry has a
/// greater ID (Raft §5.4.1).
///
/// ```
/// use quorate_lab::model::{EntryId, Index, Term};
/// let (long, recent) = (EntryId { term: Term(1), index: Index(7) }, EntryId { term: Term(2), index: Index(3) });
/// assert!(recent > long);
/// ```
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct EntryId {
    /// The term in which the entry was proposed, or 0 for the position before the first entry.
    pub term: Term,
    /// The entry's index, or 0 for the position before the first entry.
    pub index: Index,
}

/// An entry of a log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Entry {
    /// The term, ballot or epoch in which it was proposed.
    pub term: Term,
    /// The command.
    pub command: Command,
}

impl Entry {
    /// The approximate size of an entry in a message, in bytes: its term and its command.
    pub const BYTES: u32 = 4 + Command::BYTES;
}

/// An entry of a protocol without terms.
impl From<Command> for Entry {
    fn from(command: Command) -> Self {
        Self { term: Term(0), command }
    }
}

#[derive(Clone, Copy, Default)]
struct HashedEntry {
    entry: Entry,
    /// The fingerprint of this entry and all before it.
    prefix_hash: u64,
}

const ENTRIES_PER_CHUNK: usize = 64;

/// Identifies the last compacted entry of a log. This is all that a snapshot needs to record about the log.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Default, Debug)]
pub struct LogBase {
    /// The index of the last compacted entry, or 0 if the log was never compacted.
    pub index: Index,
    /// The term of the last compacted entry.
    pub term: Term,
    /// The hash of all entries up to and including the last compacted entry.
    pub chain: u64,
}

/// A log whose first index is 1. A clone shares the full chunks of entries, and copies their list and the few
/// entries after them.
///
/// ```
/// use quorate_lab::model::{Entry, Index, Log, Term};
/// let mut log = Log::default();
/// log.push(Entry { term: Term(1), ..Entry::default() });
/// let copy = log.clone();
/// log.truncate(Index(0));
/// assert_eq!((log.last_index(), copy.last_index(), copy.last_term()), (Index(0), Index(1), Term(1)));
/// ```
///
/// The [`LogBase`] identifies the compacted prefix:
///
/// ```
/// use quorate_lab::model::{Entry, Index, Log, Term};
/// let entry = |term| Entry { term: Term(term), ..Entry::default() };
/// let mut log: Log = [1, 1, 2].map(entry).into_iter().collect();
/// let whole = log.clone();
/// log.compact(Index(2));
/// assert_eq!((log.first_index(), log.last_index()), (Index(3), Index(3)));
/// assert_eq!((log.get(Index(2)), log.term(Index(1)), log.term(Index(2))), (None, None, Some(Term(1))));
/// assert_eq!(log.chain(Index(3)), whole.chain(Index(3)));
/// // What a snapshot leaves behind on a server that gets one:
/// assert_eq!(Log::restore(log.base()).last_index(), Index(2));
/// ```
#[derive(Clone, Default)]
pub struct Log {
    /// The full chunks, starting with the one that contains the first index. Slots up to the base hold stale or
    /// default entries.
    chunks: Vec<Arc<[HashedEntry]>>,
    /// The entries after the last full chunk. They are not shared, so appending needs no atomic operation.
    tail: Vec<HashedEntry>,
    /// The index, term and fingerprint of the last entry, cached because nearly every step and check reads them.
    last_entry: LogBase,
    base: LogBase,
}

impl Log {
    /// Creates a log with one no-op entry for each term.
    pub fn of_terms(terms: impl IntoIterator<Item = Term>) -> Self {
        terms.into_iter().map(|term| Entry { term, command: Command::NOOP }).collect()
    }

    /// The index of the last entry; 0 if there is none.
    #[must_use]
    pub const fn last_index(&self) -> Index {
        self.last_entry.index
    }

    /// The term of the last entry; 0 if there is none.
    #[must_use]
    pub fn last_term(&self) -> Term {
        self.last_entry.term
    }

    /// Returns the term and index of the last entry.
    #[must_use]
    pub fn last(&self) -> EntryId {
        EntryId { term: self.last_term(), index: self.last_entry.index }
    }

    /// The end of the compacted part; the default if nothing was compacted.
    #[must_use]
    pub const fn base(&self) -> LogBase {
        self.base
    }

    /// Returns the base that compacting up to `index` would produce, or `None` if `index` is past the end or before
    /// the current base.
    #[must_use]
    pub fn base_at(&self, index: Index) -> Option<LogBase> {
        Some(LogBase { index, term: self.term(index)?, chain: self.chain(index)? })
    }

    /// The first index that is not compacted away: 1, or the one after the base. It is beyond the end if no
    /// entry follows the base.
    #[must_use]
    pub const fn first_index(&self) -> Index {
        Index(self.base.index.0 + 1)
    }

    /// The term at an index: `Some(Term(0))` at index 0, `None` beyond the end and before the base.
    #[must_use]
    #[inline]
    pub fn term(&self, index: Index) -> Option<Term> {
        match index {
            Index(0) => Some(Term(0)),
            last if last == self.last_entry.index => Some(self.last_entry.term),
            base if base == self.base.index => Some(self.base.term),
            other => self.hashed_entry(other).map(|link| link.entry.term),
        }
    }

    /// The entry at an index, from 1; `None` beyond the end and in the compacted part.
    #[must_use]
    #[inline]
    pub fn get(&self, index: Index) -> Option<&Entry> {
        self.hashed_entry(index).map(|link| &link.entry)
    }

    /// The fingerprint of the entries up to and including an index; equal prefixes have equal fingerprints.
    /// `Some` at index 0, `None` beyond the end and before the base.
    #[must_use]
    #[inline]
    pub fn chain(&self, index: Index) -> Option<u64> {
        match index {
            Index(0) => Some(0),
            last if last == self.last_entry.index => Some(self.last_entry.chain),
            base if base == self.base.index => Some(self.base.chain),
            other => self.hashed_entry(other).map(|link| link.prefix_hash),
        }
    }

    /// Whether this log is known not to begin with the prefix that ends at `index` and has this fingerprint.
    /// False if the index lies before the base, as compacted entries cannot be compared.
    #[must_use]
    #[inline]
    pub fn lacks(&self, index: Index, chain: u64) -> bool {
        index >= self.base.index && self.chain(index) != Some(chain)
    }

    /// Returns how many leading `entries` this log already contains. The entries follow index `after` in another
    /// log, which must match this one up to `after`.
    ///
    /// The caller appends the remaining entries. If this log has a different entry at the first remaining index,
    /// the logs *conflict*, and this log must be truncated there. Otherwise nothing may be removed, because
    /// `entries` may be only part of the other log (Raft §5.3).
    ///
    /// ```
    /// use quorate_lab::model::{Entry, Index, Log, Term};
    /// let entry = |term| Entry { term: Term(term), ..Entry::default() };
    /// let log: Log = [1, 1, 2].map(entry).into_iter().collect();
    /// assert_eq!(log.overlap(Index(1), &[1, 3, 3].map(entry)), 1);
    /// ```
    #[must_use]
    #[inline]
    pub fn overlap(&self, after: Index, entries: &[Entry]) -> usize {
        let has = |(index, entry): &(Index, &Entry)| self.term(*index) == Some(entry.term);
        (after + 1).onward().zip(entries).take_while(has).count()
    }

    /// Returns the last index up to `bound` whose term is at most `term`, or `None` if it has been compacted. This
    /// is the last index at which this log can match a log that has `term` at `bound`.
    ///
    /// Terms never decrease along a log, so this is a binary search.
    #[must_use]
    pub fn last_not_above(&self, term: Term, bound: Index) -> Option<Index> {
        if bound < self.base.index || term < self.base.term {
            return None;
        }
        let (mut fits, mut above) = (self.base.index, bound.min(self.last_entry.index) + 1);
        while above - fits > 1 {
            let middle = fits + (above - fits) / 2;
            if self.term(middle).is_some_and(|here| here <= term) {
                fits = middle;
            } else {
                above = middle;
            }
        }
        Some(fits)
    }

    /// Appends an entry.
    #[inline]
    pub fn push(&mut self, entry: Entry) {
        let chain = extend_prefix_hash(self.last_entry.chain, &entry);
        self.last_entry = LogBase { index: self.last_entry.index + 1, term: entry.term, chain };
        self.tail.push(HashedEntry { entry, prefix_hash: chain });
        if self.tail.len() == ENTRIES_PER_CHUNK {
            self.seal_tail();
        }
    }

    /// Moves the full buffer of newest entries into an immutable chunk that clones can share.
    #[cold]
    fn seal_tail(&mut self) {
        self.chunks.push(self.tail.as_slice().into());
        self.tail.clear();
    }

    /// Removes all entries after index `last`. The compacted prefix is never affected.
    pub fn truncate(&mut self, last: Index) {
        let Some(end) = self.base_at(last.max(self.base.index)) else { return };
        let (full_chunks, rest) = (
            end.index.0 as usize / ENTRIES_PER_CHUNK - self.compacted_chunk_count(),
            end.index.0 as usize % ENTRIES_PER_CHUNK,
        );
        match self.chunks.get(full_chunks) {
            Some(chunk) => self.tail = chunk[..rest].to_vec(),
            None => self.tail.truncate(rest),
        }
        self.chunks.truncate(full_chunks);
        self.last_entry = end;
    }

    /// Removes the entries up to and including an index, or all entries if the log is shorter.
    pub fn compact(&mut self, through: Index) {
        let through = through.min(self.last_entry.index);
        if through <= self.base.index {
            return;
        }
        if let Some(base) = self.base_at(through) {
            let before = self.compacted_chunk_count();
            self.base = base;
            self.chunks.drain(..self.compacted_chunk_count() - before);
        }
    }

    /// Creates an empty log that continues from a snapshot's base.
    #[must_use]
    pub fn restore(base: LogBase) -> Self {
        let tail = vec![HashedEntry::default(); base.index.0 as usize % ENTRIES_PER_CHUNK];
        // Index 0 has no entry, whatever the base says.
        let last_entry = if base.index == Index(0) { LogBase::default() } else { base };
        Self { chunks: Vec::new(), tail, last_entry, base }
    }

    const fn compacted_chunk_count(&self) -> usize {
        self.base.index.0 as usize / ENTRIES_PER_CHUNK
    }

    /// Shares the memory of another log for all full chunks that are equal, so that they are stored once.
    pub fn share(&mut self, other: &Self) {
        let full_chunks = self.last_entry.index.min(other.last_entry.index).0 as usize / ENTRIES_PER_CHUNK;
        // The other log may have defaults in the chunk of its base, where this log still has entries.
        let skip = match other.base.index {
            base if base <= self.base.index => self.compacted_chunk_count(),
            base => (base.0 as usize).div_ceil(ENTRIES_PER_CHUNK),
        };
        if skip >= full_chunks {
            return;
        }
        let skipped = self.compacted_chunk_count();
        let own = &mut self.chunks[skip - skipped..full_chunks - skipped];
        let theirs =
            &other.chunks[skip - other.compacted_chunk_count()..full_chunks - other.compacted_chunk_count()];
        let pairs = own.iter_mut().zip(theirs).rev();
        // If a chunk is shared already, so are all before it.
        for (own, theirs) in pairs.take_while(|(own, theirs)| !Arc::ptr_eq(own, theirs)) {
            if own[ENTRIES_PER_CHUNK - 1].prefix_hash == theirs[ENTRIES_PER_CHUNK - 1].prefix_hash {
                *own = Arc::clone(theirs);
            }
        }
    }

    /// Estimates the extra memory that a clone uses once it diverges, which is the list of chunks plus one chunk.
    #[must_use]
    pub fn approx_bytes(&self) -> usize {
        size_of::<Self>()
            + self.chunks.len() * size_of::<Arc<[HashedEntry]>>()
            + ENTRIES_PER_CHUNK * size_of::<HashedEntry>()
    }

    /// The entries from an index on.
    pub fn iter_from(&self, first: Index) -> impl Iterator<Item = &Entry> {
        first.max(self.first_index()).through(self.last_entry.index).filter_map(|index| self.get(index))
    }

    #[inline]
    fn hashed_entry(&self, index: Index) -> Option<&HashedEntry> {
        if index <= self.base.index {
            return None;
        }
        let offset = index.0 as usize - 1 - self.compacted_chunk_count() * ENTRIES_PER_CHUNK;
        match self.chunks.get(offset / ENTRIES_PER_CHUNK) {
            Some(chunk) => chunk.get(offset % ENTRIES_PER_CHUNK),
            None => self.tail.get(offset - self.chunks.len() * ENTRIES_PER_CHUNK),
        }
    }
}

#[inline]
fn extend_prefix_hash(chain: u64, entry: &Entry) -> u64 {
    let Command { request, op } = entry.command;
    let (tag, small, one, other) = op.pack();
    let word = |high: u32, low: u32| u64::from(high) << 32 | u64::from(low);
    let mut state = Fingerprint::after(chain);
    state.write_u64(word(entry.term.0, request.seq));
    state.write_u64(word(request.client.0.into(), u32::from(tag) << 8 | u32::from(small)));
    state.write_u64(word(one, other));
    state.finish()
}

impl FromIterator<Entry> for Log {
    fn from_iter<I: IntoIterator<Item = Entry>>(entries: I) -> Self {
        let mut log = Self::default();
        entries.into_iter().for_each(|entry| log.push(entry));
        log
    }
}

impl PartialEq for Log {
    fn eq(&self, other: &Self) -> bool {
        self.last_entry.index == other.last_entry.index
            && self.base.index == other.base.index
            && self.chain(self.last_entry.index) == other.chain(other.last_entry.index)
    }
}

impl Eq for Log {}

impl Hash for Log {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (self.last_entry.index, self.base.index, self.chain(self.last_entry.index)).hash(state);
    }
}

impl fmt::Debug for Log {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let front = (self.base.index > Index(0)).then(|| format!("…{}·{}", self.base.index, self.base.term));
        f.debug_list()
            .entries(front)
            .entries(self.iter_from(Index(1)).map(|entry| format!("{}·{}", entry.term, entry.command.op)))
            .finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn entry(term: u32) -> Entry {
        Entry { term: Term(term), ..Entry::default() }
    }

    #[test]
    fn truncation_and_regrowth_match_a_fresh_log() {
        let mut log: Log = (0..200).map(entry).collect();
        for last in [199, 128, 65, 64, 63, 1, 0].map(Index) {
            log.truncate(last);
            let fresh: Log = (0..last.0).map(entry).collect();
            assert_eq!(log, fresh);
            assert_eq!(log.iter_from(Index(1)).count(), last.0 as usize);
        }
        log.push(entry(7));
        assert_eq!((log.last(), log.term(Index(2))), (EntryId { term: Term(7), index: Index(1) }, None));
    }

    #[test]
    fn a_compacted_log_is_the_whole_one_from_its_base_on() {
        for through in [0, 1, 63, 64, 65, 127, 128, 130, 199, 200].map(Index) {
            let full_chunks: Log = (0..200).map(entry).collect();
            let (mut log, chain) = (full_chunks.clone(), full_chunks.chain(through).expect("within"));
            log.compact(through);
            // A log restored from a snapshot must behave in the same way.
            let mut sent = Log::restore(log.base());
            full_chunks.iter_from(through + 1).for_each(|entry| sent.push(*entry));
            assert_eq!(log.base(), LogBase { index: through, term: Term(through.0).before(), chain });
            for log in [&log, &sent] {
                assert_eq!((log.first_index(), log.last_index()), (through + 1, Index(200)));
                for index in Index(0).through(Index(201)) {
                    let seen = index >= through;
                    assert_eq!(
                        log.term(index),
                        full_chunks.term(index).filter(|_| seen || index == Index(0)),
                        "{index}"
                    );
                    assert_eq!(
                        log.chain(index),
                        full_chunks.chain(index).filter(|_| seen || index == Index(0))
                    );
                    assert_eq!(log.get(index), full_chunks.get(index).filter(|_| index > through));
                    assert!(!log.lacks(index, full_chunks.chain(index).unwrap_or(1)) || index == Index(201));
                    assert_eq!(log.lacks(index, 1), seen);
                }
            }
            assert_eq!(log, sent);
            assert_eq!(log == full_chunks, through == Index(0));
            for last in [180, 130, 128, 70, 64, 3, 0].map(Index) {
                log.truncate(last);
                let last = last.max(through);
                assert_eq!((log.last_index(), log.chain(last)), (last, full_chunks.chain(last)));
                assert_eq!(log.iter_from(Index(1)).count(), (last - through) as usize);
            }
            (log.last_index().0..200).for_each(|term| log.push(entry(term)));
            assert_eq!(log, sent);
            // Compacting to an earlier index changes nothing.
            log.compact(Index(through.0 / 2));
            assert_eq!(log, sent);
        }
    }

    #[test]
    fn compacted_logs_share_memory_and_lose_nothing() {
        let full_chunks: Log = (0..400).map(entry).collect();
        let at = |through: Index, restored: bool| {
            let mut log = full_chunks.clone();
            log.compact(through);
            if !restored {
                return log;
            }
            let mut sent = Log::restore(log.base());
            full_chunks.iter_from(through + 1).for_each(|entry| sent.push(*entry));
            sent
        };
        for (one, other) in [(0, 70), (70, 0), (65, 100), (100, 65), (64, 128), (390, 3), (3, 390), (400, 1)]
        {
            for restored in [false, true] {
                let (mut log, theirs) = (at(Index(one), restored), at(Index(other), true));
                let before = log.clone();
                log.share(&theirs);
                assert_eq!(log, before);
                assert!(log.iter_from(Index(1)).eq(before.iter_from(Index(1))), "{one} {other}");
                let shared = log.chunks.iter().any(|own| theirs.chunks.iter().any(|it| Arc::ptr_eq(own, it)));
                assert_eq!(shared, one.max(other) < 384, "{one} {other}");
            }
        }
    }

    #[test]
    fn sharing_changes_nothing_that_can_be_seen() {
        let long: Log = (0..400).map(entry).collect();
        let other: Log = (0..150).chain(500..700).map(entry).collect();
        for mut log in [long.clone(), other] {
            let before = log.clone();
            log.share(&long);
            assert_eq!(log, before);
            assert!(log.iter_from(Index(1)).eq(before.iter_from(Index(1))));
            assert!(Arc::ptr_eq(&log.chunks[1], &long.chunks[1]));
            assert_eq!(Arc::ptr_eq(&log.chunks[2], &long.chunks[2]), before == long);
        }
    }

    #[test]
    fn a_fingerprint_tells_the_prefix() {
        let one: Log = [1, 2, 3].map(entry).into_iter().collect();
        let two: Log = [1, 2, 4].map(entry).into_iter().collect();
        assert_eq!(one.chain(Index(2)), two.chain(Index(2)));
        assert_ne!(one.chain(Index(3)), two.chain(Index(3)));
    }
}
