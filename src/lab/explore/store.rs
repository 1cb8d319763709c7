//! Stores the explored states in order of discovery, with a hash table for lookups.

/// The number of states in a block. Memory grows by whole blocks, so states are never copied.
const STATES_PER_BLOCK: usize = 1 << 13;

/// The parent ID of an initial state.
const NO_PARENT: u32 = u32::MAX;

/// The result of adding a state.
pub(super) enum StateInsertResult {
    /// The state is new, and was given this ID.
    New(u32),
    /// The state was stored before.
    AlreadyStored,
    /// There is no room for the state.
    Full,
}

/// A set of fixed-width states, each with the ID of the state from which it was first reached.
#[derive(Debug)]
pub(super) struct StateStore {
    words_per_state: usize,
    blocks: Vec<Vec<u64>>,
    parents: Vec<Vec<u32>>,
    len: u32,
    /// An open-addressing hash table with linear probing. Each entry holds a state's ID and 32 bits of its hash, or
    /// `u64::MAX` if it is empty. Storing the hash avoids most state comparisons, and lets the table grow without
    /// reading any states.
    table: Vec<u64>,
}

/// The bits of a table entry that hold the hash.
const HASH_MASK: u64 = 0xffff_ffff_0000_0000;

/// A hash that is the same on every target.
fn hash(state: &[u64]) -> u64 {
    let mut hash = 0u64;
    for word in state {
        hash = (hash.rotate_left(23) ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }
    hash ^= hash >> 32;
    hash.wrapping_mul(0xd6e8_feb8_6659_fd93) & HASH_MASK
}

/// The first position to probe in a table of this size. It comes from the highest bits of the hash, so a table is nearly
/// sorted, and is copied to a larger one in a single pass.
const fn first_probe_index(hash: u64, size: usize) -> usize {
    (hash >> (u64::BITS - size.trailing_zeros())) as usize
}

/// Returns whether two states are equal. Most states are short, and are compared inline.
#[inline]
fn states_equal(one: &[u64], other: &[u64]) -> bool {
    match (one, other) {
        ([a], [x]) => a == x,
        ([a, b], [x, y]) => a == x && b == y,
        ([a, b, c], [x, y, z]) => a == x && b == y && c == z,
        _ => one.iter().eq(other),
    }
}

/// Appends a state's words to a vector. Short states are copied inline.
#[inline]
pub(super) fn append_state(list: &mut Vec<u64>, state: &[u64]) {
    match *state {
        [a] => list.push(a),
        [a, b] => list.extend([a, b]),
        [a, b, c] => list.extend([a, b, c]),
        _ => list.extend_from_slice(state),
    }
}

impl StateStore {
    pub(super) fn new(words_per_state: usize) -> Self {
        Self {
            words_per_state,
            blocks: Vec::new(),
            parents: Vec::new(),
            len: 0,
            table: vec![u64::MAX; 1 << 10],
        }
    }

    pub(super) const fn len(&self) -> u32 {
        self.len
    }

    pub(super) fn get(&self, index: u32) -> &[u64] {
        let (block, index) = (index as usize / STATES_PER_BLOCK, index as usize % STATES_PER_BLOCK);
        &self.blocks[block][index * self.words_per_state..][..self.words_per_state]
    }

    /// The state from which this one was first reached; `None` for an initial state.
    pub(super) fn parent(&self, index: u32) -> Option<u32> {
        let parent = self.parents[index as usize / STATES_PER_BLOCK][index as usize % STATES_PER_BLOCK];
        (parent != NO_PARENT).then_some(parent)
    }

    /// Returns the ID of a state, if it is stored.
    pub(super) fn find(&self, state: &[u64]) -> Option<u32> {
        self.probe(state, hash(state)).ok()
    }

    /// Returns the ID of a stored state, or else the index of the empty table entry where it belongs.
    #[inline(always)]
    fn probe(&self, state: &[u64], hash: u64) -> Result<u32, usize> {
        let mut at = first_probe_index(hash, self.table.len());
        while self.table[at] != u64::MAX {
            let entry = self.table[at];
            if entry & HASH_MASK == hash && states_equal(self.get(entry as u32), state) {
                return Ok(entry as u32);
            }
            at = (at + 1) & (self.table.len() - 1);
        }
        Err(at)
    }

    /// Adds a state, allocating at most `bytes_available` bytes. If that is 0, no new state is stored.
    #[inline(always)]
    pub(super) fn insert(
        &mut self,
        state: &[u64],
        parent: Option<u32>,
        bytes_available: usize,
    ) -> StateInsertResult {
        let crowded = (self.len as usize + 2) * 4 > self.table.len() * 3 && !self.grow(bytes_available);
        let hash = hash(state);
        let Err(at) = self.probe(state, hash) else { return StateInsertResult::AlreadyStored };
        if crowded || bytes_available == 0 {
            return StateInsertResult::Full;
        }
        let Some(id) = self.push(state, parent, bytes_available) else { return StateInsertResult::Full };
        self.table[at] = hash | u64::from(id);
        StateInsertResult::New(id)
    }

    fn push(&mut self, state: &[u64], parent: Option<u32>, bytes_available: usize) -> Option<u32> {
        let id = self.len;
        if id >= NO_PARENT - 1 {
            return None;
        }
        if (id as usize).is_multiple_of(STATES_PER_BLOCK) {
            let (mut block, mut parents) = (Vec::new(), Vec::new());
            let fits = STATES_PER_BLOCK * (self.words_per_state * 8 + 4) <= bytes_available
                && block.try_reserve_exact(STATES_PER_BLOCK * self.words_per_state).is_ok()
                && parents.try_reserve_exact(STATES_PER_BLOCK).is_ok();
            if !fits {
                return None;
            }
            self.blocks.push(block);
            self.parents.push(parents);
        }
        append_state(self.blocks.last_mut()?, state);
        self.parents.last_mut()?.push(parent.unwrap_or(NO_PARENT));
        self.len += 1;
        Some(id)
    }

    /// Doubles the table. Returns false if there is no room.
    #[cold]
    fn grow(&mut self, bytes_available: usize) -> bool {
        let size = self.table.len() * 2;
        let mut table = Vec::new();
        // Both tables exist until the old one is freed.
        if size * 8 > bytes_available || table.try_reserve_exact(size).is_err() {
            return false;
        }
        table.resize(size, u64::MAX);
        for &entry in self.table.iter().filter(|entry| **entry != u64::MAX) {
            let mut at = first_probe_index(entry & HASH_MASK, size);
            while table[at] != u64::MAX {
                at = (at + 1) & (size - 1);
            }
            table[at] = entry;
        }
        self.table = table;
        true
    }

    pub(super) fn allocated_bytes(&self) -> usize {
        self.blocks.len() * STATES_PER_BLOCK * (self.words_per_state * 8 + 4) + self.table.len() * 8
    }
}
