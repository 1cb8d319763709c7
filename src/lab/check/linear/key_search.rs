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

use super::append_pruning::{AppendPruner, UNOBSERVED_STATE};
use super::{Budget, Call, Datum, Object, ObjectOperation, ObjectResponse, State};
use crate::model::Fingerprint;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::hash::BuildHasher;

/// The result of searching for a linearization of the operations on one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum KeySearchResult {
    /// A valid order of the operations, as indices into the list of calls.
    Linearizable(Vec<u32>),
    /// No valid order exists.
    NotLinearizable,
    /// The budget was used up before a result was found.
    BudgetExhausted,
    /// The search has paused, and can be continued.
    Paused,
}

/// Builds hashers that give the same values on every target.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct StableBuildHasher;

impl BuildHasher for StableBuildHasher {
    type Hasher = Fingerprint;
    fn build_hasher(&self) -> Fingerprint {
        Fingerprint::after(0)
    }
}

/// An operation that has returned.
#[derive(Clone, Copy)]
struct CompletedCall {
    op_index: u32,
    process: u32,
    key: u32,
    operation: ObjectOperation,
    response: ObjectResponse,
    /// Whether the operation leaves the state unchanged, given its response.
    is_read_only: bool,
    /// The operation's position in the order in which the search tries operations.
    search_rank: u32,
    /// The last identical operation with the same response that returned before this one.
    previous_duplicate: Option<u32>,
}

/// A group of identical operations that never returned.
struct PendingCallGroup {
    process: u32,
    key: u32,
    operation: ObjectOperation,
    /// Whether each operation in the group may take effect any number of times.
    is_repeatable: bool,
    /// The time of each call, and its index in the list of calls.
    calls: Vec<(u64, u32)>,
    /// The group's position in the order in which the search tries operations.
    search_rank: u32,
}

/// An operation that could be linearized next.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CandidateCall {
    /// The index of a completed operation.
    Completed(u32),
    /// The index of a group of operations that never returned.
    PendingGroup(u32),
}

/// One step of the partial linearization that the search is extending.
struct KeySearchStep {
    chosen_call: CandidateCall,
    state_before: State,
    /// Whether the operation has no visible effect, so that no alternative has to be tried when backtracking.
    is_forced: bool,
}

/// A bit set of the completed operations that have been linearized. The set is identified by its last non-empty
/// word and the earlier words that are not full. There are few such words, however long an operation lasts.
#[derive(Default)]
pub(super) struct LinearizedSet {
    bit_words: Vec<u64>,
    /// The indices of the bit set's 64-bit words that have at least one unset bit.
    non_full_words: BTreeSet<u32>,
    /// One past the index of the bit set's last non-zero word.
    used_word_count: usize,
}

impl LinearizedSet {
    pub(super) fn new(count: usize) -> Self {
        let bit_words = vec![0; count.div_ceil(64)];
        let non_full_words = (0..bit_words.len() as u32).collect();
        Self { bit_words, non_full_words, used_word_count: 0 }
    }

    pub(super) fn insert(&mut self, number: u32) {
        let word = number as usize / 64;
        self.bit_words[word] |= 1 << (number % 64);
        self.used_word_count = self.used_word_count.max(word + 1);
        if self.bit_words[word] == u64::MAX {
            self.non_full_words.remove(&(word as u32));
        }
    }

    pub(super) fn remove(&mut self, number: u32) {
        let word = number as usize / 64;
        if self.bit_words[word] == u64::MAX {
            self.non_full_words.insert(word as u32);
        }
        self.bit_words[word] &= !(1 << (number % 64));
        while self.used_word_count > 0 && self.bit_words[self.used_word_count - 1] == 0 {
            self.used_word_count -= 1;
        }
    }

    pub(super) fn contains(&self, number: u32) -> bool {
        self.bit_words[number as usize / 64] & 1 << (number % 64) != 0
    }

    /// Writes the memoisation key for this set of linearized operations and the object state `state` to `key`.
    pub(super) fn write_cache_key(&self, state: State, key: &mut Vec<u64>) {
        key.clear();
        key.push((self.used_word_count as u64) << 32 | u64::from(state.0));
        let Some(last) = self.used_word_count.checked_sub(1) else { return };
        key.push(self.bit_words[last]);
        for word in self.non_full_words.range(..last as u32) {
            key.extend([u64::from(*word), self.bit_words[*word as usize]]);
        }
    }
}

/// A backtracking search for a linearization of the operations on one key.
pub(super) struct SingleKeySearch {
    object: Object,
    /// The operations that have returned, sorted by search rank.
    completed_calls: Vec<CompletedCall>,
    /// The groups of operations that never returned, sorted by search rank.
    pending_groups: Vec<PendingCallGroup>,
    /// The invocations and returns of the completed operations, as a doubly linked list in chronological order.
    /// Entry 0 is the head. Operation n's invocation is entry 2n + 1, and its return is entry 2n + 2.
    event_list: IndexLinkedList,
    /// The time of each entry in `event_list`.
    event_times: Vec<u64>,
    /// The completed operations that are not yet linearized, sorted by search rank. Operation n is entry n + 1.
    remaining_calls: IndexLinkedList,
    /// For each completed operation, the earliest invocation time among it and all operations with a higher search
    /// rank.
    suffix_min_invoke_times: Vec<u64>,
    linearized: LinearizedSet,
    used_calls_per_group: Vec<u32>,
    state: State,
    steps: Vec<KeySearchStep>,
    visited_states: HashMap<Box<[u64]>, Vec<u32>, StableBuildHasher>,
    /// For each returned operation, the number of operations that return before it.
    return_positions: Vec<u32>,
    longest_linearized_prefix: u32,
    /// Prunes states using the results of reads, if the history contains appends.
    append_pruner: Option<AppendPruner>,
    /// The operation that backtracking undid last. The search resumes with the next candidate after it.
    last_undone: Option<CandidateCall>,
    uncharged_work: u64,
}

/// A doubly linked list. Entries that were removed must be put back in reverse order.
pub(super) struct IndexLinkedList {
    next: Vec<u32>,
    prev: Vec<u32>,
}

/// The entry that serves as both the head and the end of a list.
const LIST_SENTINEL: u32 = 0;

impl IndexLinkedList {
    pub(super) fn new(entries: impl IntoIterator<Item = u32>, count: usize) -> Self {
        let (mut next, mut prev, mut last) =
            (vec![LIST_SENTINEL; count + 1], vec![LIST_SENTINEL; count + 1], LIST_SENTINEL);
        for entry in entries {
            next[last as usize] = entry;
            prev[entry as usize] = last;
            last = entry;
        }
        prev[LIST_SENTINEL as usize] = last;
        Self { next, prev }
    }

    pub(super) fn next(&self, entry: u32) -> u32 {
        self.next[entry as usize]
    }

    pub(super) fn unlink(&mut self, entry: u32) {
        let (before, after) = (self.prev[entry as usize], self.next[entry as usize]);
        self.next[before as usize] = after;
        self.prev[after as usize] = before;
    }

    pub(super) fn relink(&mut self, entry: u32) {
        let (before, after) = (self.prev[entry as usize], self.next[entry as usize]);
        self.next[before as usize] = entry;
        self.prev[after as usize] = entry;
    }
}

/// The memory that a cached search state uses in addition to its key, in 8-byte words.
const CACHE_ENTRY_WORDS: usize = 8;

/// The work and memory that linearizability searches have used, and the budget that limits them.
#[derive(Clone, Copy, Debug)]
pub(super) struct BudgetUsage {
    pub(super) budget: Budget,
    pub(super) visited_state_count: u64,
    /// The number of operations examined.
    pub(super) ops_examined: u64,
    /// The value of `ops_examined` at which a search pauses.
    pub(super) pause_threshold: u64,
    memory_words: u64,
}

impl BudgetUsage {
    pub(super) const fn new(budget: Budget) -> Self {
        Self { budget, visited_state_count: 0, ops_examined: 0, pause_threshold: u64::MAX, memory_words: 0 }
    }

    pub(super) fn charge_visited_state(&mut self, words: usize) {
        self.visited_state_count += 1;
        self.memory_words += words as u64;
    }

    /// Resets the memory usage before a new search, because the previous search's memory has been freed.
    pub(super) fn reset_memory(&mut self) {
        self.memory_words = 0;
    }

    /// Returns whether the budget is exceeded, counting an additional `states` words of memory for the object's states.
    pub(super) const fn is_over_budget(&self, states: u64) -> bool {
        self.ops_examined > self.budget.looks || self.memory_words + states > self.budget.words
    }
}

impl SingleKeySearch {
    /// Creates a search over the operations at the given indices of `calls`, which must all access one key. An
    /// operation that never returned takes effect at most once. However, if `is_repeatable` is true for it, it may
    /// take effect any number of times, provided that the number of states stays finite. Operations with a lower
    /// value in `ranks` are tried first.
    pub(super) fn new(
        mut object: Object,
        calls: &[Call],
        op_indices: &[u32],
        ranks: Option<&BTreeMap<u32, u32>>,
        is_repeatable: impl Fn(u32) -> bool,
    ) -> Self {
        object.clear_states();
        let relevant = relevant_values(&object, calls, op_indices);
        let owned = object.model().depends_on_caller();
        let end = |op_index: &u32| {
            calls[*op_index as usize]
                .returned
                .map(|(event_times, _)| event_times.max(calls[*op_index as usize].called))
        };
        // Without a known rank, the operation that returns first is tried first.
        let search_rank = |op_index: &u32| {
            let likely = ranks.map(|ranks| ranks.get(op_index).copied().unwrap_or(u32::MAX));
            (likely, end(op_index).unwrap_or(u64::MAX), calls[*op_index as usize].called, *op_index)
        };
        let mut op_indices = op_indices.to_vec();
        op_indices.sort_by_cached_key(search_rank);
        let (mut completed_calls, mut pending_groups): (Vec<CompletedCall>, Vec<PendingCallGroup>) =
            (Vec::new(), Vec::new());
        let mut known = BTreeMap::new();
        let mut times = Vec::new();
        for (search_rank, op_index) in (0..).zip(&op_indices) {
            let Call { process, key, doing, called, returned: response } = calls[*op_index as usize];
            if let Some((event_times, response)) = response {
                let number = completed_calls.len() as u32;
                times.push((called, false, number));
                times.push((event_times.max(called), true, number));
                let is_read_only = object.is_read_only(doing, response);
                completed_calls.push(CompletedCall {
                    op_index: *op_index,
                    process,
                    key,
                    operation: doing,
                    response,
                    is_read_only,
                    search_rank,
                    previous_duplicate: None,
                });
                continue;
            }
            if !Self::can_affect_replies(doing, |value| {
                relevant.as_ref().is_none_or(|all| all.contains(&value))
            }) {
                continue;
            }
            let process = if owned { process } else { 0 };
            let is_repeatable = is_repeatable(*op_index) && Self::may_repeat(&object, doing);
            let group = *known.entry((process, key, doing, is_repeatable)).or_insert(pending_groups.len());
            if group == pending_groups.len() {
                pending_groups.push(PendingCallGroup {
                    process,
                    key,
                    operation: doing,
                    is_repeatable,
                    calls: Vec::new(),
                    search_rank,
                });
            }
            pending_groups[group].calls.push((called, *op_index));
        }
        for group in &mut pending_groups {
            group.calls.sort_unstable();
        }
        // In a tie, invocations come before returns, so that the operations overlap.
        times.sort_unstable();
        let (event_times, return_positions) = Self::index_events(&times, &mut completed_calls, owned);
        let suffix_min_invoke_times = Self::earliest_calls(&event_times, completed_calls.len());
        let returns = times.iter().filter(|(_, is_return, _)| *is_return);
        let mut returns = returns.map(|(_, _, number)| (*number, completed_calls[*number as usize].op_index));
        let append_pruner = AppendPruner::new(&object, calls, &op_indices, &mut returns);
        let order = times.iter().map(|(_, is_return, number)| event_entry(*number, *is_return));
        let state = object.initial_state();
        Self {
            linearized: LinearizedSet::new(completed_calls.len()),
            used_calls_per_group: vec![0; pending_groups.len()],
            state,
            steps: Vec::new(),
            visited_states: HashMap::with_hasher(StableBuildHasher),
            event_list: IndexLinkedList::new(order, completed_calls.len() * 2),
            remaining_calls: IndexLinkedList::new(1..=completed_calls.len() as u32, completed_calls.len()),
            object,
            completed_calls,
            pending_groups,
            event_times,
            suffix_min_invoke_times,
            return_positions,
            longest_linearized_prefix: 0,
            append_pruner,
            last_undone: None,
            uncharged_work: 0,
        }
    }

    /// Links each completed call to its previous duplicate, and returns the time of each event and each call's
    /// position in the order of returns. `times` lists the sorted events as (time, is a return, call number).
    fn index_events(
        times: &[(u64, bool, u32)],
        completed_calls: &mut [CompletedCall],
        depends_on_caller: bool,
    ) -> (Vec<u64>, Vec<u32>) {
        let (mut event_times, mut return_positions, mut turn) =
            (vec![0; completed_calls.len() * 2 + 1], vec![0; completed_calls.len()], 0);
        let mut duplicates = BTreeMap::new();
        for (time, is_return, number) in times {
            if *is_return {
                return_positions[*number as usize] = turn;
                turn += 1;
                let CompletedCall { process, key, operation: doing, response, .. } =
                    completed_calls[*number as usize];
                let process = if depends_on_caller { process } else { 0 };
                completed_calls[*number as usize].previous_duplicate =
                    duplicates.insert((process, key, doing, response), *number);
            }
            event_times[event_entry(*number, *is_return) as usize] = *time;
        }
        (event_times, return_positions)
    }

    /// Returns whether an operation that never returned could explain the reply to another one.
    fn can_affect_replies(operation: ObjectOperation, is_observed: impl Fn(Datum) -> bool) -> bool {
        match operation {
            ObjectOperation::Read | ObjectOperation::Has(_) => false,
            ObjectOperation::Write(value)
            | ObjectOperation::Cas { value, .. }
            | ObjectOperation::Both { value, .. } => is_observed(value),
            ObjectOperation::Append(_)
            | ObjectOperation::Put(_)
            | ObjectOperation::Take
            | ObjectOperation::Add(_)
            | ObjectOperation::Remove(_) => true,
            ObjectOperation::Acquire
            | ObjectOperation::Release
            | ObjectOperation::Return(_)
            | ObjectOperation::Tree(_) => true,
        }
    }

    /// Returns whether applying an operation any number of times leads to a finite number of states.
    fn may_repeat(object: &Object, operation: ObjectOperation) -> bool {
        match operation {
            ObjectOperation::Read
            | ObjectOperation::Write(_)
            | ObjectOperation::Cas { .. }
            | ObjectOperation::Both { .. } => true,
            ObjectOperation::Add(_) | ObjectOperation::Remove(_) | ObjectOperation::Has(_) => true,
            ObjectOperation::Release | ObjectOperation::Return(_) | ObjectOperation::Tree(_) => true,
            ObjectOperation::Acquire => !object.model().has_tokens(),
            ObjectOperation::Append(_) | ObjectOperation::Put(_) | ObjectOperation::Take => false,
        }
    }

    /// Returns, for each of `count` completed operations, the earliest call time among it and the operations after it.
    fn earliest_calls(at: &[u64], count: usize) -> Vec<u64> {
        let mut soonest = vec![u64::MAX; count + 1];
        for number in (0..count).rev() {
            soonest[number] = soonest[number + 1].min(at[event_entry(number as u32, false) as usize]);
        }
        soonest
    }

    /// Consumes the search and returns its model of the shared object, so that the next search can reuse it.
    pub(super) fn into_object(self) -> Object {
        self.object
    }

    /// After a failed search, returns how many of the history's first responses could be linearized.
    pub(super) const fn valid_prefix_len(&self) -> u32 {
        self.longest_linearized_prefix
    }

    /// Runs the search, or continues it after a pause. The work and memory are added to `spent`.
    pub(super) fn search(&mut self, spent: &mut BudgetUsage) -> KeySearchResult {
        loop {
            spent.ops_examined += std::mem::take(&mut self.uncharged_work);
            spent.ops_examined +=
                self.append_pruner.as_mut().map_or(0, |pruner| std::mem::take(&mut pruner.uncharged_work));
            if spent.ops_examined >= spent.pause_threshold {
                return KeySearchResult::Paused;
            }
            let is_new = self.last_undone.is_some() || {
                self.linearize_read_only();
                if self.event_list.next(LIST_SENTINEL) == LIST_SENTINEL {
                    return KeySearchResult::Linearizable(self.linearization());
                }
                self.mark_visited(spent)
            };
            if spent.is_over_budget(self.object.memory_words()) {
                return KeySearchResult::BudgetExhausted;
            }
            if is_new && self.advance() {
                self.last_undone = None;
                continue;
            }
            self.last_undone = self.backtrack();
            if self.last_undone.is_none() {
                return KeySearchResult::NotLinearizable;
            }
        }
    }

    /// Linearizes every available read-only operation whose response matches the current state.
    fn linearize_read_only(&mut self) {
        let mut entry = self.event_list.next(LIST_SENTINEL);
        while entry != LIST_SENTINEL && entry % 2 == 1 {
            self.uncharged_work += 1;
            let number = (entry - 1) / 2;
            let CompletedCall { process, key, operation, response, is_read_only, .. } =
                self.completed_calls[number as usize];
            if is_read_only
                && self.object.state_after_response(self.state, process, key, operation, response).is_some()
                || self.is_unobserved_append(operation, response)
            {
                self.push_step(CandidateCall::Completed(number), self.state, true);
                // Restart the scan, because this operation's return may have been the earliest remaining one.
                entry = self.event_list.next(LIST_SENTINEL);
            } else {
                entry = self.event_list.next(entry);
            }
        }
    }

    /// Returns whether an operation appends a value that is never read to a string that is never read.
    fn is_unobserved_append(&mut self, operation: ObjectOperation, response: ObjectResponse) -> bool {
        let (Some(pruner), ObjectOperation::Append(value), ObjectResponse::Done) =
            (&mut self.append_pruner, operation, response)
        else {
            return false;
        };
        self.state == UNOBSERVED_STATE && pruner.is_never_read(&self.object, value)
    }

    /// Extends the linearization with the next candidate operation that has not been tried. Returns false if there
    /// is none.
    fn advance(&mut self) -> bool {
        let limit = self.event_times[self.first_return_entry() as usize];
        let after = |rank: u32| self.pending_groups.partition_point(|group| group.search_rank <= rank);
        let (mut entry, mut group) = match self.last_undone {
            None => (self.remaining_calls.next(LIST_SENTINEL), 0),
            Some(CandidateCall::Completed(number)) => (
                self.remaining_calls.next(number + 1),
                after(self.completed_calls[number as usize].search_rank),
            ),
            Some(CandidateCall::PendingGroup(group)) => {
                let (rank, mut entry) = (
                    self.pending_groups[group as usize].search_rank,
                    self.remaining_calls.next(LIST_SENTINEL),
                );
                while entry != LIST_SENTINEL && self.completed_calls[entry as usize - 1].search_rank < rank {
                    entry = self.remaining_calls.next(entry);
                }
                (entry, group as usize + 1)
            }
        };
        loop {
            self.uncharged_work += 1;
            let number =
                entry.checked_sub(1).filter(|number| self.suffix_min_invoke_times[*number as usize] <= limit);
            let returned = number.map(|number| self.completed_calls[number as usize]);
            let rank = returned.map_or(u32::MAX, |returned| returned.search_rank);
            if let Some(PendingCallGroup { process, key, operation, calls, .. }) =
                self.pending_groups.get(group).filter(|group| group.search_rank < rank)
            {
                let next = calls.get(self.used_calls_per_group[group] as usize);
                if next.is_some_and(|(called, _)| *called <= limit)
                    && let Some(state) = self.state_after(*process, *key, *operation, None, limit)
                    && state != self.state
                {
                    self.push_step(CandidateCall::PendingGroup(group as u32), state, false);
                    return true;
                }
                group += 1;
                continue;
            }
            let (Some(number), Some(returned)) = (number, returned) else { return false };
            entry = self.remaining_calls.next(entry);
            let CompletedCall { process, key, operation, response, is_read_only, previous_duplicate, .. } =
                returned;
            // Read-only operations were handled by `linearize_read_only`.
            let is_open = |number: u32| self.event_times[self::event_entry(number, false) as usize] <= limit;
            if !is_read_only
                && is_open(number)
                && previous_duplicate.is_none_or(|previous_duplicate| {
                    self.linearized.contains(previous_duplicate) || !is_open(previous_duplicate)
                })
                && let Some(state) = self.state_after(process, key, operation, Some(response), limit)
            {
                self.push_step(CandidateCall::Completed(number), state, false);
                return true;
            }
        }
    }

    /// Returns the state after an operation, or `None` if its response is impossible in the current state or the
    /// new state is pruned. `now` is the time of the earliest remaining return.
    fn state_after(
        &mut self,
        process: u32,
        key: u32,
        operation: ObjectOperation,
        response: Option<ObjectResponse>,
        now: u64,
    ) -> Option<State> {
        let stays = self.append_pruner.is_some()
            && self.state == UNOBSERVED_STATE
            && matches!(operation, ObjectOperation::Append(_));
        let state = match response {
            None | Some(ObjectResponse::Done) if stays => UNOBSERVED_STATE,
            None => self.object.apply(self.state, process, key, operation).0,
            Some(response) => {
                self.object.state_after_response(self.state, process, key, operation, response)?
            }
        };
        match &mut self.append_pruner {
            Some(pruner) => pruner.prune_state(&self.object, state, now, &self.linearized),
            None => Some(state),
        }
    }

    /// Returns the number of returns before the first one whose operation is not yet linearized. There must be such
    /// an operation.
    fn linearized_prefix_len(&self) -> u32 {
        let first = self.first_return_entry();
        (first / 2).checked_sub(1).map_or(0, |number| self.return_positions[number as usize])
    }

    fn first_return_entry(&self) -> u32 {
        let mut entry = self.event_list.next(LIST_SENTINEL);
        while entry % 2 == 1 {
            entry = self.event_list.next(entry);
        }
        entry
    }

    fn push_step(&mut self, chosen_call: CandidateCall, state: State, is_forced: bool) {
        match chosen_call {
            CandidateCall::Completed(number) => {
                self.linearized.insert(number);
                self.event_list.unlink(event_entry(number, false));
                self.event_list.unlink(event_entry(number, true));
                self.remaining_calls.unlink(number + 1);
            }
            CandidateCall::PendingGroup(group) => {
                self.used_calls_per_group[group as usize] +=
                    u32::from(!self.pending_groups[group as usize].is_repeatable)
            }
        }
        self.steps.push(KeySearchStep { chosen_call, state_before: self.state, is_forced });
        self.state = state;
    }

    /// Undoes linearized operations up to the last one that may have an alternative, and returns that operation.
    fn backtrack(&mut self) -> Option<CandidateCall> {
        self.longest_linearized_prefix = self.longest_linearized_prefix.max(self.linearized_prefix_len());
        while let Some(KeySearchStep { chosen_call, state_before, is_forced }) = self.steps.pop() {
            self.state = state_before;
            match chosen_call {
                CandidateCall::Completed(number) => {
                    self.linearized.remove(number);
                    self.remaining_calls.relink(number + 1);
                    self.event_list.relink(event_entry(number, true));
                    self.event_list.relink(event_entry(number, false));
                }
                CandidateCall::PendingGroup(group) => {
                    self.used_calls_per_group[group as usize] -=
                        u32::from(!self.pending_groups[group as usize].is_repeatable)
                }
            }
            if !is_forced {
                return Some(chosen_call);
            }
        }
        None
    }

    /// Marks the current search state as visited. Returns false if a visited state already covers it.
    fn mark_visited(&mut self, spent: &mut BudgetUsage) -> bool {
        let mut key = Vec::new();
        self.linearized.write_cache_key(self.state, &mut key);
        let groups = self.pending_groups.len();
        let Some(tried) = self.visited_states.get_mut(key.as_slice()) else {
            spent.charge_visited_state(key.len() + CACHE_ENTRY_WORDS + groups);
            self.visited_states.insert(key.into(), self.used_calls_per_group.clone());
            return true;
        };
        let no_more = |a: &[u32], b: &[u32]| a.iter().zip(b).all(|(a, b)| a <= b);
        if groups == 0 || tried.chunks_exact(groups).any(|used| no_more(used, &self.used_calls_per_group)) {
            return false;
        }
        // Remove the cached configurations that the new one subsumes.
        let mut kept = Vec::with_capacity(tried.len() + groups);
        for used in tried.chunks_exact(groups).filter(|used| !no_more(&self.used_calls_per_group, used)) {
            kept.extend_from_slice(used);
        }
        kept.extend_from_slice(&self.used_calls_per_group);
        spent.charge_visited_state(groups);
        *tried = kept;
        true
    }

    fn linearization(&self) -> Vec<u32> {
        let mut used = vec![0; self.pending_groups.len()];
        let op_index = |step: &KeySearchStep| match step.chosen_call {
            CandidateCall::Completed(number) => self.completed_calls[number as usize].op_index,
            CandidateCall::PendingGroup(group) => {
                let (group, used) = (&self.pending_groups[group as usize], &mut used[group as usize]);
                let (_, op_index) = group.calls[*used];
                *used += usize::from(!group.is_repeatable);
                op_index
            }
        };
        self.steps.iter().map(op_index).collect()
    }
}

/// Returns the entry in `event_list` for an operation's invocation or return.
const fn event_entry(number: u32, is_return: bool) -> u32 {
    number * 2 + 1 + is_return as u32
}

/// Returns the register values that some response depends on, directly or through a compare-and-set, or `None` if
/// any value may matter. A write that never returned can be ignored if it writes any other value.
fn relevant_values(object: &Object, calls: &[Call], op_indices: &[u32]) -> Option<BTreeSet<Datum>> {
    let mut relevant = BTreeSet::new();
    let calls = || op_indices.iter().map(|op_index| &calls[*op_index as usize]);
    for call in calls() {
        match (call.doing, call.returned) {
            (ObjectOperation::Read | ObjectOperation::Write(_), Some((_, ObjectResponse::Value(value)))) => {
                relevant.insert(value);
            }
            (ObjectOperation::Cas { expect, .. }, Some((_, ObjectResponse::Done))) => {
                relevant.insert(expect);
            }
            // A compare-and-set that found a different value may depend on any value.
            (ObjectOperation::Cas { .. }, Some((_, answer))) if answer != ObjectResponse::Done => {
                return None;
            }
            (
                ObjectOperation::Read
                | ObjectOperation::Write(_)
                | ObjectOperation::Cas { .. }
                | ObjectOperation::Both { .. },
                _,
            ) => {}
            (
                ObjectOperation::Append(_)
                | ObjectOperation::Put(_)
                | ObjectOperation::Take
                | ObjectOperation::Acquire
                | ObjectOperation::Release,
                _,
            ) => {
                return None;
            }
            (ObjectOperation::Return(_) | ObjectOperation::Tree(_), _) => return None,
            (ObjectOperation::Add(_) | ObjectOperation::Remove(_) | ObjectOperation::Has(_), _) => {
                return None;
            }
        }
    }
    if object.model() == super::Model::Once {
        return None;
    }
    // Add the values that a pending compare-and-set expects in order to write a relevant value.
    loop {
        let before = relevant.len();
        for call in calls() {
            if let (ObjectOperation::Cas { expect, value }, None) = (call.doing, call.returned)
                && relevant.contains(&value)
            {
                relevant.insert(expect);
            }
        }
        if relevant.len() == before {
            return Some(relevant);
        }
    }
}
