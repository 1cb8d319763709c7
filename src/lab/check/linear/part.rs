//! The search for an order of the operations on one key, by Wing and Gong's algorithm with Lowe's memory.
//!
//! Several rules keep the search small without changing its result:
//!
//! - Operations are tried in the sequence that a [guide](super::guide) has found likely.
//! - An operation that only observes takes effect at once if it gets its answer now: given any order of the
//!   rest, it can as well stand first.
//! - Of two equal operations with equal answers, the one that returned first takes effect first.
//! - A text that is appended to must be able to become what is read next: see [growth](super::growth).
//! - Operations that never returned are counted by kind and used in the order of their calls, because those
//!   of a kind are interchangeable.
//! - Such operations need not happen at all. So a configuration is skipped if one with the same state and the
//!   same returned operations was tried, and had not used more of any kind.

use super::growth::{Growth, UNREAD};
use super::{Answer, Budget, Call, Datum, Doing, Object, State};
use crate::model::Fingerprint;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::hash::BuildHasher;

/// The result of a search on one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Found {
    /// An order of the operations, by their indices in the list of calls.
    Order(Vec<u32>),
    /// There is no order.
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
    /// Whether it changes nothing, whenever it happens with this answer.
    observes: bool,
    /// Its place in the sequence in which operations are tried.
    rank: u32,
    /// The equal operation with the same answer that returned just before it.
    twin: Option<u32>,
}

/// Equal operations that never returned.
struct Kind {
    process: u32,
    key: u32,
    doing: Doing,
    /// Whether each may happen any number of times.
    free: bool,
    /// The time of each call, and its index in the list of calls.
    calls: Vec<(u64, u32)>,
    /// The place of the kind in the sequence in which operations are tried.
    rank: u32,
}

/// An operation that may happen next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Next {
    /// An operation that has returned, by its number.
    Returned(u32),
    /// An operation that never returned, by its kind.
    Kind(u32),
}

/// A step of the order that is being tried.
struct Step {
    next: Next,
    before: State,
    /// Whether it is an operation that only observes, so that no alternative has to be tried.
    forced: bool,
}

/// The set of returned operations that have happened, as bits in words. Only some words identify the
/// set: those that are not full and are followed by a word that is not empty. These are few, however
/// long an operation lasts.
#[derive(Default)]
pub(super) struct Happened {
    words: Vec<u64>,
    /// The indices of the words that are not full.
    open: BTreeSet<u32>,
    /// The index from which on all words are empty.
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

    /// Writes a key that identifies this set together with a state.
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

/// The search for an order on one key.
pub(super) struct Part {
    object: Object,
    /// The operations that have returned, in the sequence in which they are tried.
    returned: Vec<Returned>,
    /// The kinds of operations that never returned, in the same sequence.
    kinds: Vec<Kind>,
    /// The calls and returns of the returned operations in the order of time, as a doubly linked list. Entry
    /// 0 is the head; the call of operation n is entry 2n + 1, and its return is entry 2n + 2.
    times: Links,
    /// The time of each entry.
    at: Vec<u64>,
    /// The remaining returned operations in the sequence in which they are tried; operation n is entry n + 1.
    left: Links,
    /// For each operation, the earliest call of it and those after it in the sequence.
    soonest: Vec<u64>,
    happened: Happened,
    used: Vec<u32>,
    state: State,
    steps: Vec<Step>,
    memory: HashMap<Box<[u64]>, Vec<u32>, Hashes>,
    /// For each returned operation, the number of operations that return before it.
    turns: Vec<u32>,
    deepest: u32,
    /// What the reads say, if a text is appended to.
    growth: Option<Growth>,
    /// The operation that was undone last, if an alternative is to be tried.
    tried: Option<Next>,
    looks: u64,
}

/// A doubly linked list. Entries that were removed must be put back in reverse order.
pub(super) struct Links {
    after: Vec<u32>,
    before: Vec<u32>,
}

/// Stands for the head and the end of a list.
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

/// The memory for a configuration besides its key, in words.
const ENTRY: usize = 8;

/// The resources that searches have used.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spent {
    pub(super) budget: Budget,
    pub(super) configurations: u64,
    /// The number of operations examined.
    pub(super) looks: u64,
    /// The value of `looks` at which a search pauses.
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

    /// Called before another search: the memory of the last one has been freed.
    pub(super) fn forget(&mut self) {
        self.words = 0;
    }

    /// Whether the budget is exceeded, if the states of the object take `states` more words.
    pub(super) const fn is_too_much(&self, states: u64) -> bool {
        self.looks > self.budget.looks || self.words + states > self.budget.words
    }
}

impl Part {
    /// A search over the operations at some indices of `calls`, which all concern one key. Operations that
    /// never returned happen at most once. Those for which `free` is true happen any number of times,
    /// provided that this leads to a finite number of states. `ranks` gives the place of each operation in
    /// the sequence in which they are tried; a low one is tried early.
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
        // At the same time, calls come before returns, so that the operations overlap.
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

    /// Returns the object, for the next search.
    pub(super) fn into_object(self) -> Object {
        self.object
    }

    /// The largest number of first returns that were explained together, if there is no order.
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

    /// Lets all operations happen that only observe and would now get the answer that they got.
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
                // Its return may have been the first one that is left.
                entry = self.times.next(END);
            } else {
                entry = self.times.next(entry);
            }
        }
    }

    /// Whether an operation is an append that nobody reads, to a text that nobody reads.
    fn is_lost(&mut self, doing: Doing, told: Answer) -> bool {
        let (Some(growth), Doing::Append(value), Answer::Done) = (&mut self.growth, doing, told) else {
            return false;
        };
        self.state == UNREAD && growth.is_unseen(&self.object, value)
    }

    /// Takes the next possible step after the one that was tried last. Returns false if there is none.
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
            // Operations that only observe were handled by `observe`.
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

    /// The state after an operation; `None` if it cannot get its answer now, or no order can follow. `now` is
    /// the time of the first return that is left.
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

    /// The number of first returns that are explained, if some are not.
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

    /// Undoes steps up to one that may have an alternative, and returns the operation of that step.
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

    /// Whether no configuration that could do as much was tried before. Remembers this one.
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
        // Removes remembered configurations that this one makes superfluous.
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

/// The entry of an operation's call or return in the list of times.
const fn entry(number: u32, is_return: bool) -> u32 {
    number * 2 + 1 + is_return as u32
}

/// The values of a register that some answer depends on, directly or through a compare-and-set. A write of
/// any other value that never returned need not have happened. `None` if every value may matter.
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
    // Adds the values that a pending compare-and-set must find in order to set a wanted one.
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
