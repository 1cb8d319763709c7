//! An interning pool and a cache of computed results.

use crate::explore::store::{StateInsertResult, StateStore};
use crate::model::Fingerprint;
use std::hash::{Hash, Hasher};

/// Stores each distinct value once, and identifies it by a numeric ID.
#[derive(Debug)]
pub(super) struct InternPool<T> {
    items: Vec<T>,
    /// An open-addressing hash table. Each entry holds an item's ID and 32 bits of its hash, or `u64::MAX` if it is
    /// empty.
    table: Vec<u64>,
    /// The heap memory that the items own, as reported to [`Self::intern_with_heap`].
    heap_bytes: usize,
}

impl<T: PartialEq + Hash> InternPool<T> {
    pub(super) fn new() -> Self {
        Self { items: Vec::new(), table: vec![u64::MAX; 64], heap_bytes: 0 }
    }

    pub(super) fn get(&self, id: u32) -> &T {
        &self.items[id as usize]
    }

    /// Returns the ID of a value, adding the value if it is new.
    pub(super) fn intern(&mut self, item: T) -> u32 {
        if self.items.len() * 2 >= self.table.len() {
            self.grow();
        }
        let hash = hash(&item);
        let (mask, tag) = (self.table.len() - 1, hash & HASH_TAG_MASK);
        let mut at = hash as usize & mask;
        while self.table[at] != u64::MAX {
            let entry = self.table[at];
            if entry & HASH_TAG_MASK == tag && self.items[entry as u32 as usize] == item {
                return entry as u32;
            }
            at = (at + 1) & mask;
        }
        let id = self.items.len() as u32;
        self.table[at] = tag | u64::from(id);
        self.items.push(item);
        id
    }

    /// Like [`Self::intern`], and counts the value's `heap_bytes` towards the pool's size if the value is new.
    pub(super) fn intern_with_heap(&mut self, item: T, heap_bytes: usize) -> u32 {
        let before = self.items.len();
        let id = self.intern(item);
        if self.items.len() > before {
            self.heap_bytes += heap_bytes;
        }
        id
    }

    fn grow(&mut self) {
        let mask = self.table.len() * 2 - 1;
        self.table = vec![u64::MAX; mask + 1];
        for (id, item) in self.items.iter().enumerate() {
            let hash = hash(item);
            let mut at = hash as usize & mask;
            while self.table[at] != u64::MAX {
                at = (at + 1) & mask;
            }
            self.table[at] = hash & HASH_TAG_MASK | id as u64;
        }
    }

    /// Returns the approximate size in bytes, including the heap memory that was reported for the values.
    pub(super) fn approx_bytes(&self) -> usize {
        self.items.capacity() * size_of::<T>() + self.table.len() * size_of::<u64>() + self.heap_bytes
    }
}

const HASH_TAG_MASK: u64 = 0xffff_ffff_0000_0000;

fn hash<T: Hash>(item: &T) -> u64 {
    let mut hasher = Fingerprint::after(0);
    item.hash(&mut hasher);
    let hash = hasher.finish().wrapping_mul(0xd6e8_feb8_6659_fd93);
    hash ^ hash >> 32
}

/// A cache of computed results, keyed by a fixed number of 64-bit words.
#[derive(Debug)]
pub(super) struct ResultCache<V> {
    keys: StateStore,
    values: Vec<V>,
}

impl<V: Clone> ResultCache<V> {
    pub(super) fn new(width: usize) -> Self {
        Self { keys: StateStore::new(width), values: Vec::new() }
    }

    pub(super) fn get(&self, key: &[u64]) -> Option<V> {
        self.keys.find(key).map(|id| self.values[id as usize].clone())
    }

    /// Stores a result, unless there is no room for it.
    pub(super) fn insert(&mut self, key: &[u64], value: V) {
        if matches!(self.keys.insert(key, None, usize::MAX), StateInsertResult::New(_)) {
            self.values.push(value);
        }
    }

    pub(super) fn approx_bytes(&self) -> usize {
        self.keys.allocated_bytes() + self.values.capacity() * size_of::<V>()
    }
}
