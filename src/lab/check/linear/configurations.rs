//! Tracks every state that an object could be in at the current point of a run.
//!
//! A candidate state, or *configuration*, consists of an object state and, for each pending operation, either the
//! fact that it has taken effect or the responses that it could have received. Operations only take effect when a
//! return forces them to (Lowe 2017, *just-in-time linearization*). Read-only operations cause no branching,
//! because it is enough to record the responses that were possible since their invocation. Configurations therefore
//! only differ in how they order overlapping writes, and completed operations are discarded.
//!
//! If the configurations become too numerous or too large, they are all dropped. The check restarts as soon as a
//! response reveals the state. If several keys form one object, the check instead restarts with unknown contents
//! when no operation is pending, and the first read of each key reveals its value.

use super::key_search::StableBuildHasher;
use super::paths::{LinearizationPosition, LinearizationTree};
use super::{Datum, Object, ObjectOperation, ObjectResponse, State};
use std::collections::HashMap;

/// An operation that has been invoked but has not returned.
#[derive(Clone, Copy, Debug)]
pub(super) struct PendingCall {
    pub(super) op_index: u32,
    pub(super) process: u32,
    pub(super) key: u32,
    pub(super) operation: ObjectOperation,
}

/// Whether a pending operation has taken effect in one candidate state of the linearizability search.
#[derive(Clone, Debug, PartialEq, Eq)]
enum PendingCallStatus {
    /// The operation has taken effect and produced this response.
    Applied(ObjectResponse),
    /// The operation has not taken effect. The list contains the responses that it could have received without
    /// visibly changing the state, each with its position in the linearization.
    NotApplied(Vec<(ObjectResponse, LinearizationPosition)>),
    /// Nothing is known about the operation. It may return any response, and may still take effect.
    Unconstrained,
}

/// A possible state of the object and of the pending operations.
#[derive(Clone, Debug)]
struct CandidateState {
    state: State,
    /// The status of each pending operation, in the same order as the list of pending operations.
    call_statuses: Vec<PendingCallStatus>,
    linearization_path_id: u32,
    /// The ID, in the linearization tree, of the last node on this candidate's path at which an operation took effect.
    last_effect_step: u32,
}

/// Whether an object's history is linearizable so far, according to its candidate states.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CandidateSearchVerdict {
    /// Some order of the operations explains all responses.
    Linearizable,
    /// Unknown, because the search became too expensive.
    Inconclusive,
    /// No order of the operations explains all responses.
    Violated,
}

/// All states that an object and its pending operations could be in, given the history so far.
#[derive(Clone, Debug)]
pub(super) struct CandidateStates {
    pending: Vec<PendingCall>,
    candidates: Vec<CandidateState>,
    linearization_tree: LinearizationTree,
    verdict: CandidateSearchVerdict,
    /// Whether the linearizability check gave up and later restarted, in which case the stored linearizations do
    /// not cover the whole history.
    has_restarted: bool,
}

impl CandidateState {
    /// Records the responses that each unapplied operation could receive in the current state without changing that
    /// state.
    fn record_possible_responses(&mut self, object: &mut Object, pending: &[PendingCall]) {
        for (slot, pending) in self.call_statuses.iter_mut().zip(pending) {
            let PendingCallStatus::NotApplied(seen) = slot else { continue };
            let answers =
                object.read_only_responses(self.state, pending.process, pending.key, pending.operation);
            for answer in answers.into_iter().flatten() {
                add_possible_response(seen, answer, LinearizationPosition::AfterStep(self.last_effect_step));
            }
        }
    }

    /// Returns the configuration after applying a pending operation. Returns `None` if the operation is already
    /// applied, or if it neither changes the state nor could hide another write.
    fn with_call_applied(
        &self,
        object: &mut Object,
        pending: &[PendingCall],
        pending_index: usize,
        paths: &mut LinearizationTree,
    ) -> Option<Self> {
        let PendingCall { op_index, process, key, operation } = pending[pending_index];
        let (state, answer) = object.apply(self.state, process, key, operation);
        // Even a write of the current value hides any writes immediately before it.
        let hides = || {
            object.model().is_blind_write(operation)
                && self.call_statuses.iter().zip(pending).enumerate().any(|(other, (slot, pending))| {
                    other != pending_index
                        && !matches!(slot, PendingCallStatus::Applied(_))
                        && object.model().is_blind_write(pending.operation)
                })
        };
        if matches!(self.call_statuses[pending_index], PendingCallStatus::Applied(_))
            || state == self.state && !hides()
        {
            return None;
        }
        let mut after = self.clone();
        after.state = state;
        after.linearization_path_id =
            paths.extend_path(self.linearization_path_id, op_index, LinearizationPosition::Here);
        after.last_effect_step = after.linearization_path_id;
        after.call_statuses[pending_index] = PendingCallStatus::Applied(answer);
        if object.model().is_blind_write(operation) {
            // A write just before this one is overwritten at once, so it may have happened unseen.
            for (slot, pending) in after.call_statuses.iter_mut().zip(pending) {
                if let PendingCallStatus::NotApplied(seen) = slot
                    && object.model().is_blind_write(pending.operation)
                {
                    add_possible_response(
                        seen,
                        ObjectResponse::Done,
                        LinearizationPosition::BeforeStep(after.last_effect_step),
                    );
                }
            }
        }
        after.record_possible_responses(object, pending);
        Some(after)
    }

    /// Sets the value of a key whose contents were unknown.
    fn resolve_unknown_key(&mut self, object: &mut Object, pending: &[PendingCall], key: u32, value: Datum) {
        self.state = object.resolve_unknown_key(self.state, key, value);
        for (slot, _) in self.call_statuses.iter_mut().zip(pending).filter(|(_, pending)| pending.key == key)
        {
            let PendingCallStatus::NotApplied(seen) = slot else { continue };
            for (answer, _) in seen {
                if Object::revealed_value(*answer, ObjectResponse::Value(value)).is_some() {
                    *answer = ObjectResponse::Value(value);
                }
            }
        }
    }

    /// Removes the status of an operation that has returned.
    fn without_call(mut self, pending_index: usize) -> Self {
        self.call_statuses.remove(pending_index);
        self
    }

    /// Returns the cost of copying this search state, based on its number of pending operations and their possible
    /// responses.
    fn copy_cost(&self) -> u64 {
        let cost = |slot: &PendingCallStatus| match slot {
            PendingCallStatus::NotApplied(seen) => 1 + seen.len(),
            PendingCallStatus::Applied(_) | PendingCallStatus::Unconstrained => 1,
        };
        1 + self.call_statuses.iter().map(cost).sum::<usize>() as u64
    }

    /// Writes a deduplication key for this search state to `key`. It ignores the possible responses of operations
    /// that have not taken effect.
    fn write_dedup_key(&self, key: &mut Vec<u64>) {
        key.clear();
        key.push(u64::from(self.state.0));
        key.extend(self.call_statuses.iter().map(|slot| match slot {
            PendingCallStatus::NotApplied(_) | PendingCallStatus::Unconstrained => 0,
            PendingCallStatus::Applied(ObjectResponse::Done) => 1,
            PendingCallStatus::Applied(ObjectResponse::Differs) => 2,
            PendingCallStatus::Applied(ObjectResponse::Late) => 3,
            PendingCallStatus::Applied(ObjectResponse::Names(names)) => 4 + u64::from(*names),
            PendingCallStatus::Applied(ObjectResponse::Value(value)) => 1 << 32 | u64::from(value.0),
        }));
    }

    /// Returns whether this search state can explain every response that `other` can. Both must have the same
    /// deduplication key.
    fn subsumes(&self, other: &Self) -> bool {
        self.call_statuses.iter().zip(&other.call_statuses).all(|(mine, others)| match (mine, others) {
            (PendingCallStatus::NotApplied(mine), PendingCallStatus::NotApplied(others)) => {
                others.iter().all(|(answer, _)| mine.iter().any(|(own, _)| own == answer))
            }
            (PendingCallStatus::NotApplied(_), PendingCallStatus::Unconstrained) => false,
            (PendingCallStatus::Unconstrained | PendingCallStatus::Applied(_), _)
            | (_, PendingCallStatus::Applied(_)) => true,
        })
    }
}

/// Adds a possible response, keeping only the first position in the linearization at which it was possible.
fn add_possible_response(
    seen: &mut Vec<(ObjectResponse, LinearizationPosition)>,
    answer: ObjectResponse,
    place: LinearizationPosition,
) {
    if !seen.iter().any(|(known, _)| *known == answer) {
        seen.push((answer, place));
    }
}

/// A set of linearizability search states. It rejects a new state if an existing one can explain all of the same
/// responses.
#[derive(Default)]
struct CandidateStateSet {
    candidates: Vec<CandidateState>,
    indices_by_dedup_key: HashMap<Box<[u64]>, Vec<u32>, StableBuildHasher>,
    key_buffer: Vec<u64>,
}

impl CandidateStateSet {
    /// Adds a search state unless an existing one can explain all of its responses. Returns whether it was added.
    fn add(&mut self, new: CandidateState) -> bool {
        new.write_dedup_key(&mut self.key_buffer);
        let Some(same_key) = self.indices_by_dedup_key.get_mut(self.key_buffer.as_slice()) else {
            self.indices_by_dedup_key
                .insert(self.key_buffer.as_slice().into(), vec![self.candidates.len() as u32]);
            self.candidates.push(new);
            return true;
        };
        if same_key.iter().any(|place| self.candidates[*place as usize].subsumes(&new)) {
            return false;
        }
        same_key.push(self.candidates.len() as u32);
        self.candidates.push(new);
        true
    }
}

impl CandidateStates {
    /// Creates a single candidate in which the object has the state `first` and no operation is pending.
    pub(super) fn new(first: State) -> Self {
        let start = CandidateState {
            state: first,
            call_statuses: Vec::new(),
            linearization_path_id: LinearizationTree::ROOT,
            last_effect_step: LinearizationTree::ROOT,
        };
        let (candidates, linearization_tree) = (vec![start], LinearizationTree::default());
        Self {
            pending: Vec::new(),
            candidates,
            linearization_tree,
            verdict: CandidateSearchVerdict::Linearizable,
            has_restarted: false,
        }
    }

    pub(super) const fn verdict(&self) -> CandidateSearchVerdict {
        self.verdict
    }

    /// Returns whether no operation is pending.
    pub(super) const fn is_idle(&self) -> bool {
        self.pending.is_empty()
    }

    /// Returns the history indices of the pending operations.
    pub(super) fn pending_indices(&self) -> impl Iterator<Item = u32> + '_ {
        self.pending.iter().map(|pending| pending.op_index)
    }

    /// Returns a valid order of all operations that took effect, if one is known.
    pub(super) fn linearization(&self, calls: &[super::Call]) -> Option<Vec<u32>> {
        let first = self.candidates.first().filter(|_| !self.has_restarted)?;
        Some(self.linearization_tree.linearization(first.linearization_path_id, calls))
    }

    fn give_up(&mut self) {
        self.verdict = CandidateSearchVerdict::Inconclusive;
        (self.candidates, self.linearization_tree) = (Vec::new(), LinearizationTree::default());
    }

    /// Restarts the check from a state that the object is known to have had during an operation that just returned.
    /// No other operation that returned in the meantime may have changed the state. Pending operations may or may
    /// not have already taken effect.
    pub(super) fn restart(&mut self, state: State) {
        let call_statuses = vec![PendingCallStatus::Unconstrained; self.pending.len()];
        self.candidates = vec![CandidateState {
            state,
            call_statuses,
            linearization_path_id: LinearizationTree::ROOT,
            last_effect_step: LinearizationTree::ROOT,
        }];
        (self.linearization_tree, self.verdict, self.has_restarted) =
            (LinearizationTree::default(), CandidateSearchVerdict::Linearizable, true);
    }

    /// Handles an invocation. `copied` accumulates the cost of copying configurations. The check gives up if a
    /// single invocation or return costs more than `effort`.
    pub(super) fn on_invoke(&mut self, object: &mut Object, new: PendingCall, effort: u64, copied: &mut u64) {
        if self.verdict == CandidateSearchVerdict::Inconclusive
            && self.is_idle()
            && let Some(state) = object.unknown_state()
        {
            self.restart(state);
        }
        self.pending.push(new);
        if (self.pending.len() * self.candidates.len()) as u64 > effort {
            self.give_up();
        }
        *copied += self.candidates.len() as u64;
        for configuration in &mut self.candidates {
            let seen = object
                .read_only_responses(configuration.state, new.process, new.key, new.operation)
                .into_iter()
                .flatten();
            let after = LinearizationPosition::AfterStep(configuration.last_effect_step);
            configuration
                .call_statuses
                .push(PendingCallStatus::NotApplied(seen.map(|answer| (answer, after)).collect()));
        }
    }

    fn complete_call(&mut self, pending_index: usize, found: Vec<CandidateState>) {
        self.pending.remove(pending_index);
        self.candidates = found;
        if self.candidates.is_empty() {
            self.verdict = CandidateSearchVerdict::Violated;
        }
        let heads = self.candidates.iter_mut().map(|configuration| {
            let seen = configuration.call_statuses.iter_mut().filter_map(|slot| match slot {
                PendingCallStatus::NotApplied(seen) => Some(seen.iter_mut().map(|(_, place)| place)),
                PendingCallStatus::Applied(_) | PendingCallStatus::Unconstrained => None,
            });
            (&mut configuration.linearization_path_id, &mut configuration.last_effect_step, seen.flatten())
        });
        self.linearization_tree.maybe_compact(heads);
    }

    /// Removes a pending operation that was rejected and had no effect.
    pub(super) fn on_reject(&mut self, place: u32) {
        let Some(pending_index) = self.pending.iter().position(|pending| pending.op_index == place) else {
            return;
        };
        if self.verdict != CandidateSearchVerdict::Linearizable {
            self.pending.remove(pending_index);
            return;
        }
        let before = std::mem::take(&mut self.candidates);
        let waits = |configuration: &CandidateState| {
            !matches!(configuration.call_statuses[pending_index], PendingCallStatus::Applied(_))
        };
        let mut found = CandidateStateSet::default();
        for configuration in before.into_iter().filter(waits) {
            found.add(configuration.without_call(pending_index));
        }
        self.complete_call(pending_index, found.candidates);
    }

    /// Handles the return of the operation at history index `place`, keeping only the candidates that explain
    /// `response`. Adds the work to `copied`, and gives up if it exceeds `effort`.
    pub(super) fn on_return(
        &mut self,
        object: &mut Object,
        place: u32,
        response: ObjectResponse,
        effort: u64,
        copied: &mut u64,
    ) {
        let Some(pending_index) = self.pending.iter().position(|pending| pending.op_index == place) else {
            return;
        };
        if self.verdict != CandidateSearchVerdict::Linearizable {
            self.pending.remove(pending_index);
            return;
        }
        let before = std::mem::take(&mut self.candidates);
        let PendingCall { key, operation, .. } = self.pending[pending_index];
        let observes = object.is_read_only(operation, response);
        let mut found = CandidateStateSet::default();
        // The configurations reached by applying other operations first. Any of them might explain this operation's
        // response.
        let mut reached = CandidateStateSet::default();
        for configuration in before {
            if let PendingCallStatus::Applied(answer) = &configuration.call_statuses[pending_index] {
                if object.agrees(operation, response, *answer) {
                    found.add(configuration.without_call(pending_index));
                }
            } else {
                reached.add(configuration);
            }
        }
        let (mut next, most) = (0, copied.saturating_add(effort));
        while let Some(configuration) = reached.candidates.get(next).cloned() {
            next += 1;
            let (cost, state) = (configuration.copy_cost(), object.transition_cost(configuration.state));
            *copied += cost + state;
            if *copied > most {
                self.pending.remove(pending_index);
                self.give_up();
                return;
            }
            let mut is_explained = false;
            let status = &configuration.call_statuses[pending_index];
            let at = Self::find_matching_response(object, status, operation, response);
            if let Some((seen, at)) = at {
                let mut explained = configuration.clone();
                explained.linearization_path_id =
                    self.linearization_tree.extend_path(configuration.linearization_path_id, place, at);
                let revealed_value = Object::revealed_value(seen, response);
                if let Some(value) = revealed_value {
                    explained.resolve_unknown_key(object, &self.pending, key, value);
                }
                found.add(explained.without_call(pending_index));
                is_explained = revealed_value.is_none();
            }
            if !observes
                && let Some(after) = configuration.with_call_applied(
                    object,
                    &self.pending,
                    pending_index,
                    &mut self.linearization_tree,
                )
                && let PendingCallStatus::Applied(answer) = after.call_statuses[pending_index]
                && object.agrees(operation, response, answer)
            {
                found.add(after.without_call(pending_index));
            }
            // If the operation is read-only and its response is explained, no other operation has to take effect
            // yet. The same holds for a write that overlaps only other writes, because no operation can observe
            // their effects before it.
            let is_alone = || {
                object.model().is_blind_write(operation)
                    && self.pending.iter().zip(&configuration.call_statuses).all(|(pending, slot)| {
                        matches!(slot, PendingCallStatus::Applied(_))
                            || object.model().is_blind_write(pending.operation)
                    })
            };
            if observes && is_explained || is_alone() {
                continue;
            }
            for other in (0..self.pending.len()).filter(|other| *other != pending_index) {
                if let Some(after) = configuration.with_call_applied(
                    object,
                    &self.pending,
                    other,
                    &mut self.linearization_tree,
                ) {
                    *copied += cost;
                    reached.add(after);
                }
                *copied += state;
                if *copied > most {
                    self.pending.remove(pending_index);
                    self.give_up();
                    return;
                }
            }
        }
        self.complete_call(pending_index, found.candidates);
    }

    /// Returns a response that agrees with `response` and that the operation could have received without visibly
    /// changing the state, together with its position in the linearization.
    fn find_matching_response(
        object: &Object,
        status: &PendingCallStatus,
        operation: ObjectOperation,
        response: ObjectResponse,
    ) -> Option<(ObjectResponse, LinearizationPosition)> {
        match status {
            PendingCallStatus::NotApplied(seen) => {
                let fits = seen.iter().filter(|(answer, _)| object.agrees(operation, response, *answer));
                // Prefer a response with a known value, because it adds no assumption about the state.
                fits.min_by_key(|(answer, _)| Object::revealed_value(*answer, response).is_some()).copied()
            }
            PendingCallStatus::Unconstrained => object
                .is_possible_response(operation, response)
                .then_some((response, LinearizationPosition::AfterStep(LinearizationTree::ROOT))),
            PendingCallStatus::Applied(_) => None,
        }
    }
}
