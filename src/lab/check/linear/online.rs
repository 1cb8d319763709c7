//! An online linearizability checker, which updates its verdict after every invocation and return.
//!
//! It combines two methods. Tracking an object's possible [configurations](super::configurations) works if few
//! operations overlap. Tracking a register's [zones](super::zones) works for any number of overlapping operations,
//! provided that the written values are distinct. If neither works, the object is undecided until a response
//! reveals its contents or, for an object with several keys, until no operation is pending. Other objects are not
//! affected.

use super::configurations::{CandidateSearchVerdict, CandidateStates, PendingCall};
use super::explain::explain_failure_quickly;
use super::verdict::LinearizabilityViolation;
use super::violation_hint::ViolationHint;
use super::zones::{RegisterCheckResult, UniqueValueRegisterChecker};
use super::{Call, Datum, Model, Object, ObjectOperation, ObjectResponse};
use std::collections::{BTreeMap, BTreeSet};

/// Whether the history observed so far is linearizable.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum OnlineVerdict {
    /// Some order of the operations explains all responses so far.
    Linearizable,
    /// The check is inconclusive, because too many operations on one object overlap.
    Undecided,
    /// The history is not linearizable, and later events cannot change this.
    Not,
}

/// The checker's state for one object, which is a key or a group of keys that are written together.
#[derive(Clone, Debug)]
struct ObjectCheckState {
    candidate_states: CandidateStates,
    /// The indices of the operations on this object.
    op_indices: Vec<u32>,
    /// The event number of the last return of an operation that may have changed the object.
    last_change_event: u64,
    /// The pending operation, if it has not overlapped any other operation so far.
    non_overlapping_op: Option<u32>,
    /// What is known about the violation, once the object is found not to be linearizable.
    violation: Option<ViolationHint>,
    /// The operation whose response last allowed the check to restart, and the value that it revealed.
    restart_point: Option<(u32, Datum)>,
}

impl ObjectCheckState {
    fn new(object: &Object) -> Self {
        let candidate_states = CandidateStates::new(object.initial_state());
        Self {
            candidate_states,
            op_indices: Vec::new(),
            last_change_event: 0,
            non_overlapping_op: None,
            violation: None,
            restart_point: None,
        }
    }

    /// Applies the result of the fast check for unique values (the zone check) to a finished operation. Records a
    /// conflict, or disables that check if a value was duplicated.
    fn apply_zone_result(
        &mut self,
        zones: &mut Option<UniqueValueRegisterChecker>,
        zone_result: Option<RegisterCheckResult>,
        op_index: u32,
    ) {
        match zone_result {
            None | Some(Ok(Ok(()))) => {}
            Some(Ok(Err(conflict))) => {
                self.violation.get_or_insert(ViolationHint {
                    failing_op: Some(op_index),
                    conflicting_ops: Some(conflict),
                    valid_prefix_len: 0,
                });
            }
            Some(Err(_)) => *zones = None,
        }
    }
}

/// Checks a history for linearizability while it is being recorded.
///
/// Events must be reported in the order in which they happen. Only this order affects the verdict. Their times are
/// only used to report when each operation takes effect.
///
/// ```
/// use quorate_lab::check::linear::{ObjectResponse, Datum, ObjectOperation, Lineariser, Model, Object, OnlineVerdict};
/// let mut run = Lineariser::new(Object::new(Model::Register));
/// let write = run.called(10, 0, 0, ObjectOperation::Write(Datum(7)));
/// let read = run.called(11, 1, 0, ObjectOperation::Read);
/// assert_eq!(run.returned(15, read, ObjectResponse::Value(Datum(7))), OnlineVerdict::Linearizable);
/// assert_eq!(run.points(), [Some(10), Some(11)]);
/// let late = run.called(16, 2, 0, ObjectOperation::Read);
/// assert_eq!(run.returned(17, late, ObjectResponse::Value(Datum::NIL)), OnlineVerdict::Not);
/// assert_eq!(run.failure().map(|failure| failure.unordered), Some(vec![read, late]));
/// # let _ = write;
/// ```
#[derive(Clone, Debug)]
pub struct Lineariser {
    object: Object,
    state_by_key: BTreeMap<u32, ObjectCheckState>,
    /// Maps each key that was merged into another key's object to the key that represents that object.
    merged_keys: BTreeMap<u32, u32>,
    /// For each key, the state of the fast check for registers with unique values, or `None` while the key's
    /// written values are not distinct.
    zones_by_key: BTreeMap<u32, Option<UniqueValueRegisterChecker>>,
    calls: Vec<Call>,
    /// The time of each event, indexed by event number. `event_numbers` holds the numbers of each operation's
    /// invocation and return.
    pub(super) event_times: Vec<u64>,
    event_numbers: Vec<(u64, Option<u64>)>,
    /// Whether each operation turned out not to have happened.
    pub(super) is_rejected: Vec<bool>,
    /// The work limit for handling one invocation or response, measured as the total size of the search states copied.
    work_per_event_max: u64,
    total_copy_cost: u64,
    /// The objects for which the check is currently inconclusive.
    undecided_objects: BTreeSet<u32>,
    is_violated: bool,
}

/// The default limit on the linearizability checker's work for one response, measured as the total size of the
/// search states copied. This takes a few milliseconds at most.
pub(crate) const EFFORT_MAX: u64 = 1 << 13;

/// An inconclusive check is only restarted if at most this many operations are pending.
const RESTART_PENDING_OPS_MAX: usize = 8;

impl Lineariser {
    /// Creates a checker with an empty history and the default work limit.
    #[must_use]
    pub fn new(object: Object) -> Self {
        Self::with(object, EFFORT_MAX)
    }

    /// Creates a checker that may copy search states of total size `work_per_event_max` for each invocation or
    /// response.
    #[must_use]
    pub fn with(object: Object, work_per_event_max: u64) -> Self {
        Self {
            object,
            state_by_key: BTreeMap::new(),
            merged_keys: BTreeMap::new(),
            zones_by_key: BTreeMap::new(),
            calls: Vec::with_capacity(super::INITIAL_CALLS_CAPACITY),
            event_times: Vec::new(),
            event_numbers: Vec::new(),
            is_rejected: Vec::new(),
            work_per_event_max,
            total_copy_cost: 0,
            undecided_objects: BTreeSet::new(),
            is_violated: false,
        }
    }

    /// Records an invocation by `process`, and returns the operation's index in invocation order.
    pub fn called(&mut self, at: u64, process: u32, key: u32, doing: ObjectOperation) -> u32 {
        if let ObjectOperation::Both { other, .. } = doing {
            self.merge_keys(key, other);
        }
        let op_index = self.calls.len() as u32;
        self.calls.push(Call { process, key, doing, called: at, returned: None });
        self.event_numbers.push((self.event_times.len() as u64, None));
        self.event_times.push(at);
        self.is_rejected.push(false);
        let call = self.call_with_event_numbers(op_index);
        for key in accessed_keys(&call) {
            let zones =
                self.zones_by_key.entry(key).or_insert_with(|| UniqueValueRegisterChecker::new(&self.object));
            if zones.as_mut().is_some_and(|zones| zones.on_invoke(&self.object, op_index, &call).is_err()) {
                *zones = None;
            }
        }
        let object = self.representative_key(key);
        let tracked = self.state_by_key.entry(object).or_insert_with(|| ObjectCheckState::new(&self.object));
        tracked.op_indices.push(op_index);
        tracked.non_overlapping_op = tracked.candidate_states.is_idle().then_some(op_index);
        let pending = PendingCall { op_index, process, key, operation: doing };
        tracked.candidate_states.on_invoke(
            &mut self.object,
            pending,
            self.work_per_event_max,
            &mut self.total_copy_cost,
        );
        self.update_verdict(object);
        op_index
    }

    /// Returns an operation with its times replaced by event numbers, because only the order of events matters.
    fn call_with_event_numbers(&self, op_index: u32) -> Call {
        let (call, (called, returned)) =
            (self.calls[op_index as usize], self.event_numbers[op_index as usize]);
        let returned = call.returned.zip(returned).map(|((_, response), at)| (at, response));
        Call { called, returned, ..call }
    }

    fn representative_key(&self, key: u32) -> u32 {
        self.merged_keys.get(&key).copied().unwrap_or(key)
    }

    /// Merges the objects of two keys into one, and rechecks all of their operations together.
    fn merge_keys(&mut self, one: u32, other: u32) {
        let (one, other) = (self.representative_key(one), self.representative_key(other));
        if one == other {
            return;
        }
        self.merged_keys.values_mut().filter(|known| **known == other).for_each(|known| *known = one);
        self.merged_keys.insert(other, one);
        let mut tracked = ObjectCheckState::new(&self.object);
        for before in [one, other].into_iter().filter_map(|key| self.state_by_key.remove(&key)) {
            tracked.op_indices.extend(before.op_indices);
            tracked.violation = tracked.violation.or(before.violation);
        }
        self.undecided_objects.remove(&other);
        tracked.op_indices.sort_unstable();
        let mut events = Vec::new();
        for op_index in tracked.op_indices.iter().filter(|op_index| !self.is_rejected[**op_index as usize]) {
            let call = self.call_with_event_numbers(*op_index);
            events.push((call.called, *op_index, None));
            events.extend(call.returned.map(|(at, response)| (at, *op_index, Some(response))));
        }
        events.sort_by_cached_key(|(at, ..)| *at);
        for (_, op_index, response) in events {
            let Call { process, key, doing, .. } = self.calls[op_index as usize];
            let (run, object) = (&mut tracked.candidate_states, &mut self.object);
            match response {
                None => run.on_invoke(
                    object,
                    PendingCall { op_index, process, key, operation: doing },
                    self.work_per_event_max,
                    &mut self.total_copy_cost,
                ),
                Some(response) => run.on_return(
                    object,
                    op_index,
                    response,
                    self.work_per_event_max,
                    &mut self.total_copy_cost,
                ),
            }
        }
        if tracked.candidate_states.verdict() == CandidateSearchVerdict::Violated {
            tracked.violation.get_or_insert(ViolationHint::default());
        }
        self.state_by_key.insert(one, tracked);
        self.update_verdict(one);
    }

    /// Records that an operation returned with the given response. Does nothing if the operation is not pending.
    pub fn returned(&mut self, at: u64, op_index: u32, response: ObjectResponse) -> OnlineVerdict {
        let now = self.event_times.len() as u64;
        let Some(call) = self.pending_call_mut(op_index) else { return self.so_far() };
        call.returned = Some((at, response));
        self.event_numbers[op_index as usize].1 = Some(now);
        self.event_times.push(at);
        let call = self.call_with_event_numbers(op_index);
        let Call { process, key, doing, called, .. } = call;
        let object = self.representative_key(key);
        let Some(tracked) = self.state_by_key.get_mut(&object) else { return self.so_far() };
        for key in accessed_keys(&call) {
            let zones = self.zones_by_key.entry(key).or_default();
            let zone_result =
                zones.as_mut().map(|known| known.on_return(&self.object, op_index, &call, response, now));
            tracked.apply_zone_result(zones, zone_result, op_index);
        }
        // A check that becomes inconclusive at this event can only restart at a later event.
        let was_inconclusive = tracked.candidate_states.verdict() == CandidateSearchVerdict::Inconclusive;
        tracked.candidate_states.on_return(
            &mut self.object,
            op_index,
            response,
            self.work_per_event_max,
            &mut self.total_copy_cost,
        );
        if tracked.candidate_states.verdict() == CandidateSearchVerdict::Violated {
            tracked
                .violation
                .get_or_insert(ViolationHint { failing_op: Some(op_index), ..ViolationHint::default() });
        }
        let is_alone = tracked.non_overlapping_op.take() == Some(op_index);
        let is_single_key = !self.merged_keys.values().any(|known| *known == object);
        if is_single_key
            && tracked.candidate_states.verdict() != CandidateSearchVerdict::Violated
            && called >= tracked.last_change_event
            && let Some(state) = self.object.implied_state(process, key, doing, response)
        {
            let zones = self.zones_by_key.entry(key).or_default();
            let is_sure = zones.as_mut().is_some_and(UniqueValueRegisterChecker::is_conclusive);
            if was_inconclusive
                && !is_sure
                && tracked.candidate_states.pending_indices().count() <= RESTART_PENDING_OPS_MAX
            {
                tracked.candidate_states.restart(state);
                let is_written = self.object.model() != Model::Once;
                let value = self.object.register_value(key, state).filter(|_| is_written);
                tracked.restart_point = value.map(|value| (op_index, value));
            }
            if is_alone && tracked.candidate_states.verdict() == CandidateSearchVerdict::Linearizable {
                match zones {
                    Some(zones) => zones.clear_unresolved_cas(),
                    None => {
                        *zones = self.object.register_value(key, state).and_then(|value| {
                            UniqueValueRegisterChecker::starting_from_value(&self.object, value)
                        })
                    }
                }
            }
        }
        if !self.object.is_read_only(doing, response) {
            tracked.last_change_event = now;
        }
        self.update_verdict(object);
        self.so_far()
    }

    /// Records that an operation was rejected and had no effect. Does nothing if the operation is not pending.
    pub fn refused(&mut self, op_index: u32) -> OnlineVerdict {
        let Some(call) = self.pending_call_mut(op_index).copied() else { return self.so_far() };
        self.is_rejected[op_index as usize] = true;
        let object = self.representative_key(call.key);
        let Some(tracked) = self.state_by_key.get_mut(&object) else { return self.so_far() };
        for key in accessed_keys(&call) {
            let zones = self.zones_by_key.entry(key).or_default();
            let zone_result = zones.as_mut().map(|known| known.on_reject(&self.object, op_index, call.doing));
            tracked.apply_zone_result(zones, zone_result, op_index);
        }
        tracked.candidate_states.on_reject(op_index);
        if tracked.candidate_states.verdict() == CandidateSearchVerdict::Violated {
            tracked.violation.get_or_insert(ViolationHint::default());
        }
        self.update_verdict(object);
        self.so_far()
    }

    fn pending_call_mut(&mut self, op_index: u32) -> Option<&mut Call> {
        let is_void = self.is_rejected.get(op_index as usize).copied().unwrap_or_default();
        self.calls.get_mut(op_index as usize).filter(|call| call.returned.is_none() && !is_void)
    }

    /// Updates the verdict on an object after an event.
    fn update_verdict(&mut self, object: u32) {
        let Some(tracked) = self.state_by_key.get(&object) else { return };
        let is_decided = match tracked.candidate_states.verdict() {
            CandidateSearchVerdict::Linearizable | CandidateSearchVerdict::Violated => true,
            CandidateSearchVerdict::Inconclusive => {
                let is_single_key = !self.merged_keys.values().any(|known| *known == object);
                let zones = self.zones_by_key.get_mut(&object).and_then(Option::as_mut);
                is_single_key && zones.is_some_and(UniqueValueRegisterChecker::is_conclusive)
            }
        };
        self.is_violated |= tracked.violation.is_some();
        if is_decided {
            self.undecided_objects.remove(&object);
        } else {
            self.undecided_objects.insert(object);
        }
    }

    /// Returns whether the history recorded so far is linearizable.
    #[must_use]
    pub fn so_far(&self) -> OnlineVerdict {
        match (self.is_violated, self.undecided_objects.is_empty()) {
            (true, _) => OnlineVerdict::Not,
            (false, false) => OnlineVerdict::Undecided,
            (false, true) => OnlineVerdict::Linearizable,
        }
    }

    /// Returns the shared object, such as a register, that the history is checked against.
    #[must_use]
    pub(crate) const fn object(&self) -> &Object {
        &self.object
    }

    /// All operations, in the order of their calls.
    #[must_use]
    pub(crate) fn calls(&self) -> &[Call] {
        &self.calls
    }

    /// Returns the total size of the search states copied so far, which accounts for most of the checker's work.
    #[must_use]
    pub const fn copied(&self) -> u64 {
        self.total_copy_cost
    }

    /// Returns each operation's earliest linearization point in a valid order. An entry is `None` if the operation
    /// has not taken effect yet, or if no valid order is known for its key.
    #[must_use]
    pub fn points(&self) -> Vec<Option<u64>> {
        let mut points = vec![None; self.calls.len()];
        for (at, op_index) in self.timed_linearization() {
            points[op_index as usize] = Some(at);
        }
        points
    }

    /// Returns the operations that have taken effect so far, sorted by their times in [`Lineariser::points`].
    #[must_use]
    pub fn order(&self) -> Vec<u32> {
        self.timed_linearization().into_iter().map(|(_, op_index)| op_index).collect()
    }

    /// Returns the time at which each operation takes effect and its index, in linearization order.
    fn timed_linearization(&self) -> Vec<(u64, u32)> {
        let (mut timed, calls) = (Vec::new(), self.calls_with_event_numbers());
        for (object, tracked) in &self.state_by_key {
            if tracked.violation.is_some() {
                continue;
            }
            let zones = self.zones_by_key.get(object).and_then(Option::as_ref);
            let order = tracked.candidate_states.linearization(&self.calls);
            let order =
                order.or_else(|| zones?.linearization(&self.object, &calls, &self.non_rejected_ops(tracked)));
            let mut now = 0;
            for op_index in order.unwrap_or_default() {
                now = self.calls[op_index as usize].called.max(now);
                timed.push((now, op_index));
            }
        }
        // The sort is stable, so operations on the same key keep their order.
        timed.sort_by_cached_key(|(at, _)| *at);
        timed
    }

    /// Returns all operations with their times replaced by event numbers, because only the order of events matters.
    pub(super) fn calls_with_event_numbers(&self) -> Vec<Call> {
        (0..self.calls.len() as u32).map(|op_index| self.call_with_event_numbers(op_index)).collect()
    }

    /// Returns the indices of the operations on an object, excluding rejected ones.
    fn non_rejected_ops(&self, tracked: &ObjectCheckState) -> Vec<u32> {
        tracked.op_indices.iter().copied().filter(|op_index| !self.is_rejected[*op_index as usize]).collect()
    }

    /// Returns the violation, if there is one. If several keys are not linearizable, returns the earliest
    /// violation. This runs another search, so it is slower than reading the verdict.
    #[must_use]
    pub fn failure(&self) -> Option<LinearizabilityViolation> {
        let mut calls = self.calls_with_event_numbers();
        let failures = self.state_by_key.values().filter_map(|tracked| {
            let violation = tracked.violation.clone()?;
            let mut op_indices = self.non_rejected_ops(tracked);
            let start = tracked.restart_point.map(|(restart, _)| calls[restart as usize].called);
            let matters = |op_index: &u32| {
                start.is_none_or(|start| calls[*op_index as usize].returned.is_none_or(|(at, _)| at > start))
            };
            // Ignore the operations that finished before the check restarted, unless the conflict involves one of them.
            let restart =
                tracked.restart_point.filter(|_| violation.conflicting_ops.iter().flatten().all(matters));
            if let Some((restart, value)) = restart {
                op_indices.retain(matters);
                // Treat the operation that revealed the value as a write of that value.
                let call = &mut calls[restart as usize];
                call.doing = ObjectOperation::Write(value);
                call.returned = call.returned.map(|(at, _)| (at, ObjectResponse::Done));
            }
            let mut failure = explain_failure_quickly(&self.object, &calls, &op_indices, violation)?;
            if let Some((restart, _)) = restart.filter(|(restart, _)| !failure.unordered.contains(restart)) {
                failure.unordered.push(restart);
                failure.unordered.sort_by_cached_key(|op_index| calls[*op_index as usize].called);
            }
            Some(failure)
        });
        failures.min_by_key(|failure| self.event_numbers[failure.stuck as usize].1)
    }
}

/// Returns the keys that an operation accesses.
fn accessed_keys(call: &Call) -> impl Iterator<Item = u32> + use<> {
    let other = if let ObjectOperation::Both { other, .. } = call.doing { Some(other) } else { None };
    std::iter::once(call.key).chain(other.filter(|other| *other != call.key))
}
