//! Stores the linearization that led to each configuration. The linearizations are paths in a tree, because most of
//! them share a long prefix.

use super::Call;
use std::collections::BTreeMap;

/// Where an operation is placed in a linearization.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Place {
    /// The operation is placed at the end of the linearization built so far.
    Here,
    /// The operation comes just after the operation in the tree node with this ID, which produced the state that it
    /// observed.
    After(u32),
    /// The operation comes just before the operation in the tree node with this ID, which overwrote the value that
    /// it wrote.
    Before(u32),
}

/// A tree node that adds one operation to a linearization.
#[derive(Clone, Copy, Debug)]
struct Step {
    before: u32,
    operation: u32,
    place: Place,
}

/// A tree that stores candidate linearizations with shared prefixes. Each node adds one operation, and each path
/// from the root is a linearization.
#[derive(Clone, Debug)]
pub(super) struct Paths {
    /// The nodes of the tree. Step n is stored at index n − 1.
    steps: Vec<Step>,
    /// The tree size above which nodes that belong to no candidate linearization are freed.
    limit: usize,
}

/// The minimum size of the linearization tree, in nodes, before the nodes of abandoned linearizations are freed to
/// save memory.
const TIDY: usize = 8_192;

impl Default for Paths {
    fn default() -> Self {
        Self { steps: Vec::new(), limit: TIDY }
    }
}

impl Paths {
    /// The ID of the tree's root, which represents the empty linearization.
    pub(super) const START: u32 = 0;

    /// Adds an operation to the linearization that ends at tree node `parent`, and returns the ID of the new node.
    pub(super) fn step(&mut self, before: u32, operation: u32, place: Place) -> u32 {
        self.steps.push(Step { before, operation, place });
        self.steps.len() as u32
    }

    fn walk(&self, path: u32) -> impl Iterator<Item = (u32, Step)> {
        let get = |path: u32| Some((path, *self.steps.get((path as usize).checked_sub(1)?)?));
        std::iter::successors(get(path), move |(_, step)| get(step.before))
    }

    /// Returns the operations on a path, in linearization order.
    pub(super) fn order(&self, path: u32, calls: &[Call]) -> Vec<u32> {
        // For each step that takes effect, the operations just before and just after it.
        let mut around: BTreeMap<u32, (Vec<u32>, Vec<u32>)> = BTreeMap::new();
        let mut effects = Vec::new();
        for (number, step) in self.walk(path) {
            match step.place {
                Place::Here => effects.push((number, step.operation)),
                Place::After(other) => around.entry(other).or_default().1.push(step.operation),
                Place::Before(other) => around.entry(other).or_default().0.push(step.operation),
            }
        }
        // Operations at the same position can be sorted by invocation time without violating real-time order.
        let by_call = |operations: &mut Vec<u32>| {
            operations.sort_by_key(|operation| (calls[*operation as usize].called, *operation));
        };
        let mut order = around.remove(&Self::START).map(|(_, mut after)| {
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
    pub(super) fn tidy<'a, P: Iterator<Item = &'a mut Place>>(
        &mut self,
        heads: impl Iterator<Item = (&'a mut u32, &'a mut u32, P)>,
    ) {
        if self.steps.len() <= self.limit {
            return;
        }
        let heads: Vec<_> = heads.collect();
        let mut needed = vec![false; self.steps.len() + 1];
        needed[0] = true;
        for (path, ..) in &heads {
            for (number, _) in self.walk(**path) {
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
        let moved = |place: Place| match place {
            Place::Here => Place::Here,
            Place::After(step) => Place::After(new[step as usize]),
            Place::Before(step) => Place::Before(new[step as usize]),
        };
        let mut number = 0;
        self.steps.retain_mut(|step| {
            number += 1;
            *step = Step { before: new[step.before as usize], place: moved(step.place), ..*step };
            needed[number]
        });
        for (path, effect, seen) in heads {
            *path = new[*path as usize];
            *effect = new[*effect as usize];
            seen.for_each(|place| *place = moved(*place));
        }
        self.limit = TIDY.max(2 * self.steps.len());
    }
}
