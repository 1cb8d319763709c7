//! Searches for a linearization of the operations on one key, using Wing and Gong's algorithm with Lowe's memoisation.
//!
//! Several rules keep the search small without changing its result:
//!
//! - Operations are tried in the order suggested by the [precheck](super::precheck).
//! - A read-only operation is linearized immediately if its response matches the current state, because it can be
//!   moved to the front of any valid order of the remaining operations.
//! - Of two identical operations with the same response, the one that returned first takes effect first.
//! - A string that is appended to must still be able to match the upcoming reads. See [append
//!   pruning](super::append_pruning).
//! - Identical operations that never returned are interchangeable, so they are grouped, counted and used in
//!   invocation order.
//! - Operations that never returned need not happen at all. A configuration is therefore skipped if an earlier one
//!   had the same state and the same completed operations, and used no more operations from any group.

use super::growth::{Growth, UNREAD};
use super::{Answer, Budget, Call, Datum, Doing, Object, State};
use crate::model::Fingerprint;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::hash::BuildHasher;

/// The result of searching for a linearization of the operations on one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// A valid order of the operations, as indices into the list of calls.
    Order(Vec<u32>),
    /// No valid order exists.
    Nothing,
    /// The budget was used up before a result was found.
    Exhausted,
    /// The search has paused, and can be continued.
    Paused,
}

/// Builds hashers that give the same values on every target.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Hashes;

impl BuildHasher for Hashes {
    type Hasher = Fingerprint;
    fn build_hasher(&self) -> Fingerprint {
        Fingerprint::after(0)
    }
}

/// An operation that has returned.
#[derive(Clone, Copy)]
struct Returned {
    place: u32,
    process: u32,
    key: u32,
    doing: Doing,
    told: Answer,
    /// Whether the operation leaves the state unchanged, given its response.
    observes: bool,
    /// The operation's position in the order in which the search tries operations.
    rank: u32,
    /// The last identical operation with the same response that returned before this one.
    twin: Option<u32>,
}

/// A group of identical operations that never returned.
struct Kind {
    process: u32,
    key: u32,
    doing: Doing,
    /// Whether each operation in the group may take effect any number of times.
    free: bool,
    /// The time of each call, and its index in the list of calls.
    calls: Vec<(u64, u32)>,
    /// The group's position in the order in which the search tries operations.
    rank: u32,
}

/// An operation that could be linearized next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    /// The index of a completed operation.
    Returned(u32),
    /// The index of a group of operations that never returned.
    Kind(u32),
}

/// One step of the partial linearization that the search is extending.
struct Step {
    next: Next,
    before: State,
    /// Whether the operation has no visible effect, so that no alternative has to be tried when backtracking.
    forced: bool,
}

/// A bit set of the completed operations that have been linearized. The set is identified by its last non-empty
/// word and the earlier words that are not full. There are few such words, however long an operation lasts.
#[derive(Default)]
pub(super) struct Happened {
    words: Vec<u64>,
    /// The indices of the bit set's 64-bit words that have at least one unset bit.
    open: BTreeSet<u32>,
    /// One past the index of the bit set's last non-zero word.
    high: usize,
}

impl Happened {
    pub(super) fn new(count: usize) -> Self {
        let words = vec![0; count.div_ceil(64)];
        let open = (0..words.len() as u32).collect();
        Self { words, open, high: 0 }
    }

    pub(super) fn add(&mut self, number: u32) {
        let word = number as usize / 64;
        self.words[word] |= 1 << (number % 64);
        self.high = self.high.max(word + 1);
        if self.words[word] == u64::MAX {
            self.open.remove(&(word as u32));
        }
    }

    pub(super) fn remove(&mut self, number: u32) {
        let word = number as usize / 64;
        if self.words[word] == u64::MAX {
            self.open.insert(word as u32);
        }
        self.words[word] &= !(1 << (number % 64));
        while self.high > 0 && self.words[self.high - 1] == 0 {
            self.high -= 1;
        }
    }

    pub(super) fn has(&self, number: u32) -> bool {
        self.words[number as usize / 64] & 1 << (number % 64) != 0
    }

    /// Writes the memoisation key for this set of linearized operations and the object state `state` to `key`.
    pub(super) fn key(&self, state: State, key: &mut Vec<u64>) {
        key.clear();
        key.push((self.high as u64) << 32 | u64::from(state.0));
        let Some(last) = self.high.checked_sub(1) else { return };
        key.push(self.words[last]);
        for word in self.open.range(..last as u32) {
            key.extend([u64::from(*word), self.words[*word as usize]]);
        }
    }
}

/// A backtracking search for a linearization of the operations on one key.
pub(super) struct Part {
    object: Object,
    /// The operations that have returned, sorted by search rank.
    returned: Vec<Returned>,
    /// The groups of operations that never returned, sorted by search rank.
    kinds: Vec<Kind>,
    /// The invocations and returns of the completed operations, as a doubly linked list in chronological order.
    /// Entry 0 is the head. Operation n's invocation is entry 2n + 1, and its return is entry 2n + 2.
    times: Links,
    /// The time of each entry in `event_list`.
    at: Vec<u64>,
    /// The completed operations that are not yet linearized, sorted by search rank. Operation n is entry n + 1.
    left: Links,
    /// For each completed operation, the earliest invocation time among it and all operations with a higher search
    /// rank.
    soonest: Vec<u64>,
    happened: Happened,
    used: Vec<u32>,
    state: State,
    steps: Vec<Step>,
    memory: HashMap<Box<[u64]>, Vec<u32>, Hashes>,
    /// For each returned operation, the number of operations that return before it.
    turns: Vec<u32>,
    deepest: u32,
    /// Prunes states using the results of reads, if the history contains appends.
    growth: Option<Growth>,
    /// The operation that backtracking undid last. The search resumes with the next candidate after it.
    tried: Option<Next>,
    looks: u64,
}

/// A doubly linked list. Entries that were removed must be put back in reverse order.
pub(super) struct Links {
    after: Vec<u32>,
    before: Vec<u32>,
}

/// The entry that serves as both the head and the end of a list.
const END: u32 = 0;

impl Links {
    pub(super) fn new(entries: impl IntoIterator<Item = u32>, count: usize) -> Self {
        let (mut after, mut before, mut last) = (vec![END; count + 1], vec![END; count + 1], END);
        for entry in entries {
            after[last as usize] = entry;
            before[entry as usize] = last;
            last = entry;
        }
        before[END as usize] = last;
        Self { after, before }
    }

    pub(super) fn next(&self, entry: u32) -> u32 {
        self.after[entry as usize]
    }

    pub(super) fn take(&mut self, entry: u32) {
        let (before, after) = (self.before[entry as usize], self.after[entry as usize]);
        self.after[before as usize] = after;
        self.before[after as usize] = before;
    }

    pub(super) fn put_back(&mut self, entry: u32) {
        let (before, after) = (self.before[entry as usize], self.after[entry as usize]);
        self.after[before as usize] = entry;
        self.before[after as usize] = entry;
    }
}

/// The memory that a cached search state uses in addition to its key, in 8-byte words.
const ENTRY: usize = 8;

/// The work and memory that linearizability searches have used, and the budget that limits them.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spent {
    pub(super) budget: Budget,
    pub(super) configurations: u64,
    /// The number of operations examined.
    pub(super) looks: u64,
    /// The value of `ops_examined` at which a search pauses.
    pub(super) pause: u64,
    words: u64,
}

impl Spent {
    pub(super) const fn new(budget: Budget) -> Self {
        Self { budget, configurations: 0, looks: 0, pause: u64::MAX, words: 0 }
    }

    pub(super) fn remember(&mut self, words: usize) {
        self.configurations += 1;
        self.words += words as u64;
    }

    /// Resets the memory usage before a new search, because the previous search's memory has been freed.
    pub(super) fn forget(&mut self) {
        self.words = 0;
    }

    /// Returns whether the budget is exceeded, counting an additional `states` words of memory for the object's states.
    pub(super) const fn is_too_much(&self, states: u64) -> bool {
        self.looks > self.budget.looks || self.words + states > self.budget.words
    }
}

impl Part {
    /// Creates a search over the operations at the given indices of `calls`, which must all access one key. An
    /// operation that never returned takes effect at most once. However, if `is_repeatable` is true for it, it may
    /// take effect any number of times, provided that the number of states stays finite. Operations with a lower
    /// value in `ranks` are tried first.
    pub(super) fn new(
        mut object: Object,
        calls: &[Call],
        places: &[u32],
        ranks: Option<&BTreeMap<u32, u32>>,
        free: impl Fn(u32) -> bool,
    ) -> Self {
        object.forget();
        let wanted = wanted(&object, calls, places);
        let owned = object.model().is_owned();
        let end = |place: &u32| {
            calls[*place as usize].returned.map(|(at, _)| at.max(calls[*place as usize].called))
        };
        // Without a known rank, the operation that returns first is tried first.
        let rank = |place: &u32| {
            let likely = ranks.map(|ranks| ranks.get(place).copied().unwrap_or(u32::MAX));
            (likely, end(place).unwrap_or(u64::MAX), calls[*place as usize].called, *place)
        };
        let mut places = places.to_vec();
        places.sort_by_cached_key(rank);
        let (mut returned, mut kinds): (Vec<Returned>, Vec<Kind>) = (Vec::new(), Vec::new());
        let mut known = BTreeMap::new();
        let mut times = Vec::new();
        for (rank, place) in (0..).zip(&places) {
            let Call { process, key, doing, called, returned: told } = calls[*place as usize];
            if let Some((at, told)) = told {
                let number = returned.len() as u32;
                times.push((called, false, number));
                times.push((at.max(called), true, number));
                let observes = object.observes(doing, told);
                returned.push(Returned {
                    place: *place,
                    process,
                    key,
                    doing,
                    told,
                    observes,
                    rank,
                    twin: None,
                });
                continue;
            }
            if !Self::can_affect_replies(doing, |value| {
                wanted.as_ref().is_none_or(|all| all.contains(&value))
            }) {
                continue;
            }
            let process = if owned { process } else { 0 };
            let free = free(*place) && Self::may_repeat(&object, doing);
            let kind = *known.entry((process, key, doing, free)).or_insert(kinds.len());
            if kind == kinds.len() {
                kinds.push(Kind { process, key, doing, free, calls: Vec::new(), rank });
            }
            kinds[kind].calls.push((called, *place));
        }
        for kind in &mut kinds {
            kind.calls.sort_unstable();
        }
        // In a tie, invocations come before returns, so that the operations overlap.
        times.sort_unstable();
        let (mut at, mut turns, mut turn) = (vec![0; returned.len() * 2 + 1], vec![0; returned.len()], 0);
        let mut twins = BTreeMap::new();
        for (time, is_return, number) in &times {
            if *is_return {
                turns[*number as usize] = turn;
                turn += 1;
                let Returned { process, key, doing, told, .. } = returned[*number as usize];
                let process = if owned { process } else { 0 };
                returned[*number as usize].twin = twins.insert((process, key, doing, told), *number);
            }
            at[entry(*number, *is_return) as usize] = *time;
        }
        let soonest = Self::earliest_calls(&at, returned.len());
        let returns = times.iter().filter(|(_, is_return, _)| *is_return);
        let mut returns = returns.map(|(_, _, number)| (*number, returned[*number as usize].place));
        let growth = Growth::new(&object, calls, &places, &mut returns);
        let order = times.iter().map(|(_, is_return, number)| entry(*number, *is_return));
        let state = object.first();
        Self {
            happened: Happened::new(returned.len()),
            used: vec![0; kinds.len()],
            state,
            steps: Vec::new(),
            memory: HashMap::with_hasher(Hashes),
            times: Links::new(order, returned.len() * 2),
            left: Links::new(1..=returned.len() as u32, returned.len()),
            object,
            returned,
            kinds,
            at,
            soonest,
            turns,
            deepest: 0,
            growth,
            tried: None,
            looks: 0,
        }
    }

    /// Returns whether an operation that never returned could explain the reply to another one.
    fn can_affect_replies(doing: Doing, is_observed: impl Fn(Datum) -> bool) -> bool {
        match doing {
            Doing::Read | Doing::Has(_) => false,
            Doing::Write(value) | Doing::Cas { value, .. } | Doing::Both { value, .. } => is_observed(value),
            Doing::Append(_) | Doing::Put(_) | Doing::Take | Doing::Add(_) | Doing::Remove(_) => true,
            Doing::Acquire | Doing::Release | Doing::Return(_) | Doing::Tree(_) => true,
        }
    }

    /// Returns whether applying an operation any number of times leads to a finite number of states.
    fn may_repeat(object: &Object, doing: Doing) -> bool {
        match doing {
            Doing::Read | Doing::Write(_) | Doing::Cas { .. } | Doing::Both { .. } => true,
            Doing::Add(_) | Doing::Remove(_) | Doing::Has(_) => true,
            Doing::Release | Doing::Return(_) | Doing::Tree(_) => true,
            Doing::Acquire => !object.model().has_tokens(),
            Doing::Append(_) | Doing::Put(_) | Doing::Take => false,
        }
    }

    /// Returns, for each of `count` completed operations, the earliest call time among it and the operations after it.
    fn earliest_calls(at: &[u64], count: usize) -> Vec<u64> {
        let mut soonest = vec![u64::MAX; count + 1];
        for number in (0..count).rev() {
            soonest[number] = soonest[number + 1].min(at[entry(number as u32, false) as usize]);
        }
        soonest
    }

    /// Consumes the search and returns its model of the shared object, so that the next search can reuse it.
    pub(super) fn into_object(self) -> Object {
        self.object
    }

    /// After a failed search, returns how many of the history's first responses could be linearized.
    pub(super) const fn deepest(&self) -> u32 {
        self.deepest
    }

    /// Runs the search, or continues it after a pause. The work and memory are added to `spent`.
    pub(super) fn search(&mut self, spent: &mut Spent) -> Found {
        loop {
            spent.looks += std::mem::take(&mut self.looks);
            spent.looks += self.growth.as_mut().map_or(0, |growth| std::mem::take(&mut growth.looks));
            if spent.looks >= spent.pause {
                return Found::Paused;
            }
            let is_new = self.tried.is_some() || {
                self.observe();
                if self.times.next(END) == END {
                    return Found::Order(self.order());
                }
                self.is_new(spent)
            };
            if spent.is_too_much(self.object.words()) {
                return Found::Exhausted;
            }
            if is_new && self.advance() {
                self.tried = None;
                continue;
            }
            self.tried = self.back();
            if self.tried.is_none() {
                return Found::Nothing;
            }
        }
    }

    /// Linearizes every available read-only operation whose response matches the current state.
    fn observe(&mut self) {
        let mut entry = self.times.next(END);
        while entry != END && entry % 2 == 1 {
            self.looks += 1;
            let number = (entry - 1) / 2;
            let Returned { process, key, doing, told, observes, .. } = self.returned[number as usize];
            if observes && self.object.explain(self.state, process, key, doing, told).is_some()
                || self.is_lost(doing, told)
            {
                self.take(Next::Returned(number), self.state, true);
                // Restart the scan, because this operation's return may have been the earliest remaining one.
                entry = self.times.next(END);
            } else {
                entry = self.times.next(entry);
            }
        }
    }

    /// Returns whether an operation appends a value that is never read to a string that is never read.
    fn is_lost(&mut self, doing: Doing, told: Answer) -> bool {
        let (Some(growth), Doing::Append(value), Answer::Done) = (&mut self.growth, doing, told) else {
            return false;
        };
        self.state == UNREAD && growth.is_unseen(&self.object, value)
    }

    /// Extends the linearization with the next candidate operation that has not been tried. Returns false if there
    /// is none.
    fn advance(&mut self) -> bool {
        let limit = self.at[self.first_return() as usize];
        let after = |rank: u32| self.kinds.partition_point(|kind| kind.rank <= rank);
        let (mut entry, mut kind) = match self.tried {
            None => (self.left.next(END), 0),
            Some(Next::Returned(number)) => {
                (self.left.next(number + 1), after(self.returned[number as usize].rank))
            }
            Some(Next::Kind(kind)) => {
                let (rank, mut entry) = (self.kinds[kind as usize].rank, self.left.next(END));
                while entry != END && self.returned[entry as usize - 1].rank < rank {
                    entry = self.left.next(entry);
                }
                (entry, kind as usize + 1)
            }
        };
        loop {
            self.looks += 1;
            let number = entry.checked_sub(1).filter(|number| self.soonest[*number as usize] <= limit);
            let returned = number.map(|number| self.returned[number as usize]);
            let rank = returned.map_or(u32::MAX, |returned| returned.rank);
            if let Some(Kind { process, key, doing, calls, .. }) =
                self.kinds.get(kind).filter(|kind| kind.rank < rank)
            {
                let next = calls.get(self.used[kind] as usize);
                if next.is_some_and(|(called, _)| *called <= limit)
                    && let Some(state) = self.after(*process, *key, *doing, None, limit)
                    && state != self.state
                {
                    self.take(Next::Kind(kind as u32), state, false);
                    return true;
                }
                kind += 1;
                continue;
            }
            let (Some(number), Some(returned)) = (number, returned) else { return false };
            entry = self.left.next(entry);
            let Returned { process, key, doing, told, observes, twin, .. } = returned;
            // Read-only operations were handled by `linearize_read_only`.
            let is_open = |number: u32| self.at[self::entry(number, false) as usize] <= limit;
            if !observes
                && is_open(number)
                && twin.is_none_or(|twin| self.happened.has(twin) || !is_open(twin))
                && let Some(state) = self.after(process, key, doing, Some(told), limit)
            {
                self.take(Next::Returned(number), state, false);
                return true;
            }
        }
    }

    /// Returns the state after an operation, or `None` if its response is impossible in the current state or the
    /// new state is pruned. `now` is the time of the earliest remaining return.
    fn after(
        &mut self,
        process: u32,
        key: u32,
        doing: Doing,
        told: Option<Answer>,
        now: u64,
    ) -> Option<State> {
        let stays = self.growth.is_some() && self.state == UNREAD && matches!(doing, Doing::Append(_));
        let state = match told {
            None | Some(Answer::Done) if stays => UNREAD,
            None => self.object.apply(self.state, process, key, doing).0,
            Some(told) => self.object.explain(self.state, process, key, doing, told)?,
        };
        match &mut self.growth {
            Some(growth) => growth.after(&self.object, state, now, &self.happened),
            None => Some(state),
        }
    }

    /// Returns the number of returns before the first one whose operation is not yet linearized. There must be such
    /// an operation.
    fn explained(&self) -> u32 {
        let first = self.first_return();
        (first / 2).checked_sub(1).map_or(0, |number| self.turns[number as usize])
    }

    fn first_return(&self) -> u32 {
        let mut entry = self.times.next(END);
        while entry % 2 == 1 {
            entry = self.times.next(entry);
        }
        entry
    }

    fn take(&mut self, next: Next, state: State, forced: bool) {
        match next {
            Next::Returned(number) => {
                self.happened.add(number);
                self.times.take(entry(number, false));
                self.times.take(entry(number, true));
                self.left.take(number + 1);
            }
            Next::Kind(kind) => self.used[kind as usize] += u32::from(!self.kinds[kind as usize].free),
        }
        self.steps.push(Step { next, before: self.state, forced });
        self.state = state;
    }

    /// Undoes linearized operations up to the last one that may have an alternative, and returns that operation.
    fn back(&mut self) -> Option<Next> {
        self.deepest = self.deepest.max(self.explained());
        while let Some(Step { next, before, forced }) = self.steps.pop() {
            self.state = before;
            match next {
                Next::Returned(number) => {
                    self.happened.remove(number);
                    self.left.put_back(number + 1);
                    self.times.put_back(entry(number, true));
                    self.times.put_back(entry(number, false));
                }
                Next::Kind(kind) => self.used[kind as usize] -= u32::from(!self.kinds[kind as usize].free),
            }
            if !forced {
                return Some(next);
            }
        }
        None
    }

    /// Marks the current search state as visited. Returns false if a visited state already covers it.
    fn is_new(&mut self, spent: &mut Spent) -> bool {
        let mut key = Vec::new();
        self.happened.key(self.state, &mut key);
        let kinds = self.kinds.len();
        let Some(tried) = self.memory.get_mut(key.as_slice()) else {
            spent.remember(key.len() + ENTRY + kinds);
            self.memory.insert(key.into(), self.used.clone());
            return true;
        };
        let no_more = |a: &[u32], b: &[u32]| a.iter().zip(b).all(|(a, b)| a <= b);
        if kinds == 0 || tried.chunks_exact(kinds).any(|used| no_more(used, &self.used)) {
            return false;
        }
        // Remove the cached configurations that the new one subsumes.
        let mut kept = Vec::with_capacity(tried.len() + kinds);
        for used in tried.chunks_exact(kinds).filter(|used| !no_more(&self.used, used)) {
            kept.extend_from_slice(used);
        }
        kept.extend_from_slice(&self.used);
        spent.remember(kinds);
        *tried = kept;
        true
    }

    fn order(&self) -> Vec<u32> {
        let mut used = vec![0; self.kinds.len()];
        let place = |step: &Step| match step.next {
            Next::Returned(number) => self.returned[number as usize].place,
            Next::Kind(kind) => {
                let (kind, used) = (&self.kinds[kind as usize], &mut used[kind as usize]);
                let (_, place) = kind.calls[*used];
                *used += usize::from(!kind.free);
                place
            }
        };
        self.steps.iter().map(place).collect()
    }
}

/// Returns the entry in `event_list` for an operation's invocation or return.
const fn entry(number: u32, is_return: bool) -> u32 {
    number * 2 + 1 + is_return as u32
}

/// Returns the register values that some response depends on, directly or through a compare-and-set, or `None` if
/// any value may matter. A write that never returned can be ignored if it writes any other value.
fn wanted(object: &Object, calls: &[Call], places: &[u32]) -> Option<BTreeSet<Datum>> {
    let mut wanted = BTreeSet::new();
    let calls = || places.iter().map(|place| &calls[*place as usize]);
    for call in calls() {
        match (call.doing, call.returned) {
            (Doing::Read | Doing::Write(_), Some((_, Answer::Value(value)))) => {
                wanted.insert(value);
            }
            (Doing::Cas { expect, .. }, Some((_, Answer::Done))) => {
                wanted.insert(expect);
            }
            // A compare-and-set that found a different value may depend on any value.
            (Doing::Cas { .. }, Some((_, answer))) if answer != Answer::Done => return None,
            (Doing::Read | Doing::Write(_) | Doing::Cas { .. } | Doing::Both { .. }, _) => {}
            (Doing::Append(_) | Doing::Put(_) | Doing::Take | Doing::Acquire | Doing::Release, _) => {
                return None;
            }
            (Doing::Return(_) | Doing::Tree(_), _) => return None,
            (Doing::Add(_) | Doing::Remove(_) | Doing::Has(_), _) => return None,
        }
    }
    if object.model() == super::Model::Once {
        return None;
    }
    // Add the values that a pending compare-and-set expects in order to write a relevant value.
    loop {
        let before = wanted.len();
        for call in calls() {
            if let (Doing::Cas { expect, value }, None) = (call.doing, call.returned)
                && wanted.contains(&value)
            {
                wanted.insert(expect);
            }
        }
        if wanted.len() == before {
            return Some(wanted);
        }
    }
}
