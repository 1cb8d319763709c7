//! Breadth-first search over states, run in slices.

use super::choice::ExploredEvent;
use super::error::ExploreError;
use super::store::{StateInsertResult, StateStore};
use super::system::{Action, Expect, PROPERTIES_MAX, StateProperty, SuccessorBuffer, Symmetry, System};
use crate::model::{Lang, Text};

/// The limits and options of a search.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The memory limit in bytes, which covers the states, the hash table and the system's own data.
    pub memory: usize,
    /// Whether to use symmetry reduction, which treats states as equal if they differ only by a permutation of
    /// interchangeable nodes or values.
    pub symmetry: bool,
    /// Whether the search continues after a violation, in order to count all states.
    pub go_on: bool,
}

impl Default for Limits {
    /// Stops at the first violation and allows 512 MiB, which a web page can use on most machines.
    fn default() -> Self {
        Self { memory: 512 << 20, symmetry: false, go_on: false }
    }
}

/// Whether the model checker is still running, or why it stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExplorationStatus {
    /// There are states left to visit.
    Running,
    /// All states were visited.
    Complete,
    /// All states within the system's bounds were visited, but some successors were outside the bounds. They might
    /// still violate a property.
    Bounded,
    /// A property is violated, and there is no shorter path to any violation.
    Violated,
    /// The next state does not fit into the memory limit. The results so far remain available.
    OutOfMemory,
}

impl ExplorationStatus {
    /// Returns the status message, in which `{n}` is a placeholder for the number of successors outside the bounds.
    const fn message_template(self) -> Text {
        match self {
            Self::Running => text!("The search is running."),
            Self::Complete => {
                text!("All reachable states were visited.")
            }
            Self::Bounded => text!(
                "All reachable states within the bounds were visited. The search skipped successor states \
                 outside the bounds ({n} in total). They may behave differently, so widen the bounds to \
                 explore them."
            ),
            Self::Violated => text!("A property is violated. This is a shortest counterexample."),
            Self::OutOfMemory => text!(
                "The search stopped at its memory limit, so the results cover only the states visited so \
                 far. To let it finish, reduce the constants or budgets, enable symmetry reduction if the model \
                 has it, or raise the limit."
            ),
        }
    }
}

/// The model checker's state counts and search depth so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Counts {
    /// The initial states and successors computed, including repeated ones.
    pub generated: u64,
    /// The number of different states.
    pub distinct: u64,
    /// The number of breadth-first levels found so far, counting the initial states as level 1.
    pub depth: u32,
    /// The number of states that were found but not visited yet.
    pub waiting: u64,
    /// The number of successors beyond the bounds of the system.
    pub outside: u64,
}

/// The first state that violates an [`Expect::Always`] property or satisfies an [`Expect::Sometimes`] property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PropertyDiscovery {
    /// The index of the property in the system's list.
    pub property: usize,
    /// The ID of the state in which the property was first violated or satisfied.
    pub state: u32,
}

/// A state on a path found by the model checker, and the action that led to that state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExploredStep {
    /// The action that led to this state, or `None` for the initial state.
    pub action: Option<Action>,
    /// The system's state, packed into 64-bit words.
    pub state: Box<[u64]>,
}

/// A resumable breadth-first search of a system's state space.
pub struct Explorer {
    system: Box<dyn System>,
    limits: Limits,
    store: StateStore,
    successor_buffer: SuccessorBuffer,
    /// Buffers for the state being expanded, a permutation of its successor, and the smallest permutation.
    scratch_buffers: [Vec<u64>; 3],
    /// The symmetry reduction in use, or [`Symmetry::Nothing`] if there is none.
    symmetry: Symmetry,
    /// The first state that has not been expanded. `bfs_level_end` is the first state of the next level.
    next_to_expand: u32,
    bfs_level_end: u32,
    generated_count: u64,
    out_of_bounds_count: u64,
    depth: u32,
    invariant_mask: u32,
    discovered_property_mask: u32,
    discoveries: Vec<PropertyDiscovery>,
    progress: ExplorationStatus,
}

impl Explorer {
    /// Starts a search.
    ///
    /// # Errors
    /// Returns an error if symmetry reduction is requested but the system has no symmetry or too many permutations.
    ///
    /// # Panics
    /// As for [`Explorer::new`].
    pub fn begin(system: Box<dyn System>, limits: Limits) -> Result<Self, ExploreError> {
        match system.symmetry() {
            Symmetry::Nothing if limits.symmetry => Err(ExploreError::NoSymmetry),
            Symmetry::TooMany { many, most } if limits.symmetry => {
                Err(ExploreError::Renamings { many, most })
            }
            Symmetry::Nothing | Symmetry::TooMany { .. } | Symmetry::Tried(_) | Symmetry::Sorted => {
                Ok(Self::new(system, limits))
            }
        }
    }

    /// Starts a search. If symmetry is requested but cannot be used, the search runs without it: see
    /// [`Explorer::symmetry`].
    ///
    /// # Panics
    /// If the system has more than `PROPERTIES_MAX` properties.
    #[must_use]
    pub fn new(system: Box<dyn System>, limits: Limits) -> Self {
        let width = system.width().max(1);
        assert!(system.properties().len() <= PROPERTIES_MAX, "each property has a bit");
        let always = system.properties().iter().enumerate();
        let always = always.filter(|(_, property)| property.expect == Expect::Always);
        let mut explorer = Self {
            invariant_mask: always.map(|(index, _)| 1 << index).sum(),
            symmetry: if limits.symmetry { system.symmetry() } else { Symmetry::Nothing },
            limits,
            store: StateStore::new(width),
            successor_buffer: SuccessorBuffer::new(width),
            scratch_buffers: [vec![0; width], vec![0; width], vec![0; width]],
            next_to_expand: 0,
            bfs_level_end: 0,
            generated_count: 0,
            out_of_bounds_count: 0,
            depth: 0,
            discovered_property_mask: 0,
            discoveries: Vec::new(),
            progress: ExplorationStatus::Running,
            system,
        };
        explorer.system.initial(&mut explorer.successor_buffer);
        explorer.store_successors(None);
        explorer.bfs_level_end = explorer.store.len();
        explorer.depth = u32::from(explorer.bfs_level_end > 0);
        explorer
    }

    /// Continues until about `work` more successors are computed, or the search ends.
    pub fn advance(&mut self, work: u64) -> ExplorationStatus {
        let until = self.generated_count.saturating_add(work.max(1));
        while self.progress == ExplorationStatus::Running && self.generated_count < until {
            if self.next_to_expand == self.bfs_level_end {
                if self.bfs_level_end == self.store.len() {
                    self.progress = if self.out_of_bounds_count == 0 {
                        ExplorationStatus::Complete
                    } else {
                        ExplorationStatus::Bounded
                    };
                    break;
                }
                self.bfs_level_end = self.store.len();
                self.depth += 1;
            }
            let parent = self.next_to_expand;
            let [state, ..] = &mut self.scratch_buffers;
            state.copy_from_slice(self.store.get(parent));
            self.successor_buffer.clear();
            self.system.successors(state, &mut self.successor_buffer);
            self.store_successors(Some(parent));
            self.next_to_expand += 1;
        }
        self.progress
    }

    /// Stores the buffered successors that have not been seen before, and checks the properties on them.
    fn store_successors(&mut self, parent: Option<u32>) {
        let Self { system, store, successor_buffer, scratch_buffers, .. } = self;
        let [_, image, least] = scratch_buffers;
        self.generated_count += successor_buffer.generated_count();
        self.out_of_bounds_count += successor_buffer.out_of_bounds_count();
        let base = successor_buffer.allocated_bytes() + system.bytes();
        for index in 0..successor_buffer.len() {
            let (_, mut state) = successor_buffer.get(index);
            if canonicalize(system.as_ref(), self.symmetry, state, image, least) {
                state = least;
            }
            let bytes_available = self.limits.memory.saturating_sub(store.allocated_bytes() + base);
            match store.insert(state, parent, bytes_available) {
                StateInsertResult::AlreadyStored => {}
                StateInsertResult::Full => {
                    self.progress = ExplorationStatus::OutOfMemory;
                    return;
                }
                StateInsertResult::New(number) => {
                    let fresh = system.noted(state) & !self.discovered_property_mask;
                    if fresh != 0 {
                        self.discovered_property_mask |= fresh;
                        let places = (0..32).filter(|index| fresh >> index & 1 == 1);
                        self.discoveries
                            .extend(places.map(|property| PropertyDiscovery { property, state: number }));
                        if fresh & self.invariant_mask != 0 && !self.limits.go_on {
                            self.progress = ExplorationStatus::Violated;
                            return;
                        }
                    }
                }
            }
        }
    }

    /// The progress of the search.
    #[must_use]
    pub const fn progress(&self) -> ExplorationStatus {
        self.progress
    }

    /// Describes the status of the search.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        self.progress.message_template().get(lang).replace("{n}", &self.out_of_bounds_count.to_string())
    }

    /// Returns the statistics so far.
    #[must_use]
    pub fn counts(&self) -> Counts {
        Counts {
            generated: self.generated_count,
            distinct: self.store.len().into(),
            // A level counts towards the depth as soon as one of its states is found.
            depth: self.depth + u32::from(self.store.len() > self.bfs_level_end),
            waiting: (self.store.len() - self.next_to_expand).into(),
            outside: self.out_of_bounds_count,
        }
    }

    /// The memory used, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        self.store.allocated_bytes() + self.successor_buffer.allocated_bytes() + self.system.bytes()
    }

    /// Returns whether symmetry reduction is in use.
    #[must_use]
    pub const fn symmetry(&self) -> bool {
        match self.symmetry {
            Symmetry::Tried(_) | Symmetry::Sorted => true,
            Symmetry::Nothing | Symmetry::TooMany { .. } => false,
        }
    }

    /// The properties that are checked.
    #[must_use]
    pub fn properties(&self) -> &[StateProperty] {
        self.system.properties()
    }

    /// Returns the first state that violated each property (or satisfied it, for [`Expect::Sometimes`]), in order
    /// of discovery.
    #[must_use]
    pub fn found(&self) -> &[PropertyDiscovery] {
        &self.discoveries
    }

    /// Returns the first state found that violates a property.
    #[must_use]
    pub fn violation(&self) -> Option<PropertyDiscovery> {
        self.discoveries.iter().copied().find(|found| self.invariant_mask >> found.property & 1 == 1)
    }

    /// A shortest path from an initial state to this state; empty if there is no such state.
    ///
    /// With symmetry reduction, a stored state represents all of its permutations. The path is therefore
    /// recomputed, so that each step is a real transition of the system.
    pub fn path(&mut self, state: u32) -> Vec<ExploredStep> {
        if state >= self.store.len() {
            return Vec::new();
        }
        let numbers: Vec<u32> = std::iter::successors(Some(state), |at| self.store.parent(*at)).collect();
        let mut path: Vec<ExploredStep> = Vec::with_capacity(numbers.len());
        let Self { system, store, scratch_buffers, .. } = self;
        let [_, image, least] = scratch_buffers;
        let mut next = SuccessorBuffer::new(system.width().max(1));
        for number in numbers.into_iter().rev() {
            next.clear();
            let begins = path.is_empty();
            match path.last() {
                None => system.initial(&mut next),
                Some(before) => system.successors(&before.state, &mut next),
            }
            let stored = store.get(number);
            let transition = (0..next.len()).map(|index| next.get(index)).find(|(_, state)| {
                if canonicalize(system.as_ref(), self.symmetry, state, image, least) {
                    least == stored
                } else {
                    *state == stored
                }
            });
            // A state that was reached once can always be reached again.
            let Some((action, state)) = transition else { break };
            path.push(ExploredStep { action: (!begins).then_some(action), state: state.into() });
        }
        path
    }

    /// The events along a path, if the system runs a protocol.
    pub fn walk(&mut self, path: &[ExploredStep]) -> Option<Vec<ExploredEvent>> {
        let actions: Vec<Action> = path.iter().filter_map(|step| step.action).collect();
        self.system.walk(&actions)
    }

    /// A description of an action.
    #[must_use]
    pub fn action(&self, action: Action, lang: Lang) -> String {
        self.system.action(action, lang)
    }

    /// A description of a state.
    #[must_use]
    pub fn show(&self, state: &[u64], lang: Lang) -> String {
        self.system.show(state, lang)
    }
}

impl std::fmt::Debug for Explorer {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("Explorer").field("counts", &self.counts()).field("progress", &self.progress).finish()
    }
}

/// Writes the canonical representative of a state's permutations to `least`. Returns false if symmetry reduction is
/// not in use.
fn canonicalize(
    system: &dyn System,
    symmetry: Symmetry,
    state: &[u64],
    image: &mut [u64],
    least: &mut [u64],
) -> bool {
    match symmetry {
        Symmetry::Nothing | Symmetry::TooMany { .. } => return false,
        Symmetry::Sorted => system.sorted(state, least),
        Symmetry::Tried(renamings) => {
            least.copy_from_slice(state);
            for which in 1..renamings {
                system.renamed(which, state, image);
                if *image < *least {
                    least.copy_from_slice(image);
                }
            }
        }
    }
    true
}
