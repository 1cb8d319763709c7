//! Stores the linearization that led to each configuration. The linearizations are paths in a tree, because most of
//! them share a long prefix.

use super::Call;
use std::collections::BTreeMap;

/// Where an operation is placed in a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LinearizationPosition {
    /// The operation is placed at the end of the linearization built so far.
    Here,
    /// The operation comes just after the operation in the tree node with this ID, which produced the state that it
    /// observed.
    AfterStep(u32),
    /// The operation comes just before the operation in the tree node with this ID, which overwrote the value that
    /// it wrote.
    BeforeStep(u32),
}

/// A tree node that adds one operation to a linearization.
#[derive(Clone, Copy, Debug)]
struct LinearizationStep {
    parent: u32,
    op_index: u32,
    position: LinearizationPosition,
}

/// A tree that stores candidate linearizations with shared prefixes. Each node adds one operation, and each path
/// from the root is a linearization.
#[derive(Clone, Debug)]
pub(super) struct LinearizationTree {
    /// The nodes of the tree. Step n is stored at index n − 1.
    steps: Vec<LinearizationStep>,
    /// The tree size above which nodes that belong to no candidate linearization are freed.
    compaction_threshold: usize,
}

/// The minimum size of the linearization tree, in nodes, before the nodes of abandoned linearizations are freed to
/// save memory.
const COMPACTION_THRESHOLD_MIN: usize = 8_192;

impl Default for LinearizationTree {
    fn default() -> Self {
        Self { steps: Vec::new(), compaction_threshold: COMPACTION_THRESHOLD_MIN }
    }
}

impl LinearizationTree {
    /// The ID of the tree's root, which represents the empty linearization.
    pub(super) const ROOT: u32 = 0;

    /// Adds an operation to the linearization that ends at tree node `parent`, and returns the ID of the new node.
    pub(super) fn extend_path(&mut self, parent: u32, op_index: u32, position: LinearizationPosition) -> u32 {
        self.steps.push(LinearizationStep { parent, op_index, position });
        self.steps.len() as u32
    }

    fn walk_to_root(&self, path: u32) -> impl Iterator<Item = (u32, LinearizationStep)> {
        let get = |path: u32| Some((path, *self.steps.get((path as usize).checked_sub(1)?)?));
        std::iter::successors(get(path), move |(_, step)| get(step.parent))
    }

    /// Returns the operations on a path, in linearization order.
    pub(super) fn linearization(&self, path: u32, calls: &[Call]) -> Vec<u32> {
        // For each step that takes effect, the operations just before and just after it.
        let mut around: BTreeMap<u32, (Vec<u32>, Vec<u32>)> = BTreeMap::new();
        let mut effects = Vec::new();
        for (number, step) in self.walk_to_root(path) {
            match step.position {
                LinearizationPosition::Here => effects.push((number, step.op_index)),
                LinearizationPosition::AfterStep(other) => {
                    around.entry(other).or_default().1.push(step.op_index)
                }
                LinearizationPosition::BeforeStep(other) => {
                    around.entry(other).or_default().0.push(step.op_index)
                }
            }
        }
        // Operations at the same position can be sorted by invocation time without violating real-time order.
        let by_call = |operations: &mut Vec<u32>| {
            // The checker already links these two sorts. One sort by both keys would add another copy to the wasm.
            operations.sort_unstable();
            operations.sort_by_cached_key(|operation| calls[*operation as usize].called);
        };
        let mut order = around.remove(&Self::ROOT).map(|(_, mut after)| {
            by_call(&mut after);
            after
        });
        let mut order = order.take().unwrap_or_default();
        for (number, operation) in effects.into_iter().rev() {
            let (mut before, mut after) = around.remove(&number).unwrap_or_default();
            by_call(&mut before);
            by_call(&mut after);
            order.extend(before);
            order.push(operation);
            order.extend(after);
        }
        order
    }

    /// If the tree has grown too large, frees the nodes that no linearization in `heads` uses, and renumbers the rest.
    pub(super) fn maybe_compact<'a, P: Iterator<Item = &'a mut LinearizationPosition>>(
        &mut self,
        heads: impl Iterator<Item = (&'a mut u32, &'a mut u32, P)>,
    ) {
        if self.steps.len() <= self.compaction_threshold {
            return;
        }
        let heads: Vec<_> = heads.collect();
        let mut needed = vec![false; self.steps.len() + 1];
        needed[0] = true;
        for (path, ..) in &heads {
            for (number, _) in self.walk_to_root(**path) {
                if std::mem::replace(&mut needed[number as usize], true) {
                    break;
                }
            }
        }
        let mut new = vec![0; needed.len()];
        let mut count = 0;
        for (number, needed) in needed.iter().enumerate().skip(1) {
            if *needed {
                count += 1;
                new[number] = count;
            }
        }
        let moved = |position: LinearizationPosition| match position {
            LinearizationPosition::Here => LinearizationPosition::Here,
            LinearizationPosition::AfterStep(step) => LinearizationPosition::AfterStep(new[step as usize]),
            LinearizationPosition::BeforeStep(step) => LinearizationPosition::BeforeStep(new[step as usize]),
        };
        let mut number = 0;
        self.steps.retain_mut(|step| {
            number += 1;
            *step = LinearizationStep {
                parent: new[step.parent as usize],
                position: moved(step.position),
                ..*step
            };
            needed[number]
        });
        for (path, effect, seen) in heads {
            *path = new[*path as usize];
            *effect = new[*effect as usize];
            seen.for_each(|position| *position = moved(*position));
        }
        self.compaction_threshold = COMPACTION_THRESHOLD_MIN.max(2 * self.steps.len());
    }
}
