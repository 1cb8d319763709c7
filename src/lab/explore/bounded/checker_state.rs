//! The part of an explored state that holds the properties' internal state and the client history.

use super::history::LogicalHistory;
use crate::check::Property as Check;
use std::hash::{Hash, Hasher};

/// The internal state of all properties, and the client history if linearizability is checked.
pub(super) struct CheckerState {
    equality_key: Vec<u64>,
    pub(super) properties: Vec<Box<dyn Check>>,
    pub(super) history: Option<LogicalHistory>,
}

impl CheckerState {
    pub(super) fn new(properties: Vec<Box<dyn Check>>, history: Option<LogicalHistory>) -> Self {
        let mut transcript = RecordingHasher::default();
        for property in &properties {
            property.remember(&mut transcript);
            transcript.write_u64(u64::MAX);
        }
        if let Some(history) = &history {
            history.hash(&mut transcript);
        }
        Self { equality_key: transcript.0, properties, history }
    }

    /// Returns copies of the properties with their current state.
    pub(super) fn clone_properties(&self) -> Vec<Box<dyn Check>> {
        self.properties.iter().map(|property| property.boxed()).collect()
    }

    /// Returns the approximate heap size in bytes.
    pub(super) fn approx_heap_bytes(&self) -> usize {
        // A property consists of a few vectors, which are about as large as its part of the equality key.
        let history = self.history.as_ref().map_or(0, LogicalHistory::approx_heap_bytes);
        self.equality_key.len() * 2 * size_of::<u64>() + self.properties.len() * 96 + history
    }
}

impl PartialEq for CheckerState {
    fn eq(&self, other: &Self) -> bool {
        self.equality_key == other.equality_key
    }
}

impl Hash for CheckerState {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.equality_key.hash(state);
    }
}

/// A hasher that records its input, so that checker states can be compared exactly instead of by hash.
///
/// A log only writes its length and the 64-bit hash of its entries, which is also how logs in nodes and messages
/// are compared. Two different logs with the same length and hash would be treated as equal, but such a collision
/// is not expected in practice.
#[derive(Debug, Default)]
struct RecordingHasher(Vec<u64>);

impl Hasher for RecordingHasher {
    fn finish(&self) -> u64 {
        self.0.len() as u64
    }
    fn write(&mut self, bytes: &[u8]) {
        self.0.push(bytes.len() as u64);
        self.0.extend(
            bytes
                .chunks(8)
                .map(|chunk| chunk.iter().rev().fold(0, |word, byte| word << 8 | u64::from(*byte))),
        );
    }
    fn write_u8(&mut self, n: u8) {
        self.0.push(n.into());
    }
    fn write_u16(&mut self, n: u16) {
        self.0.push(n.into());
    }
    fn write_u32(&mut self, n: u32) {
        self.0.push(n.into());
    }
    fn write_u64(&mut self, n: u64) {
        self.0.push(n);
    }
    fn write_usize(&mut self, n: usize) {
        self.0.push(n as u64);
    }
    fn write_isize(&mut self, n: isize) {
        self.0.push(n as u64);
    }
}
