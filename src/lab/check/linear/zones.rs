//! Checks the history of a register in log-linear time, provided that all written values are distinct (Gibbons and
//! Korach, *Testing Shared Memories*, 1997, §4).
//!
//! Problem: the order of overlapping writes is unknown, and there are too many orders to try.
//!
//! Idea: the operation that writes a value and the operations that observe it form a *cluster*. A cluster is
//! contiguous in any valid order, because no value is written twice. A compare-and-set, an append that was read, or
//! a decided proposal directly follows the value that it found, which links clusters into a *chain*. Only two times
//! matter for a chain: its first return, by which it must have begun, and its last invocation, before which it
//! cannot end. The interval between them is its *zone*. A chain must precede another if its first return is before
//! the other's last invocation. The history is linearizable if and only if no two chains must each precede the
//! other, and the chains can then be sorted by the start of their zones. Zones only widen as the history grows, so
//! each event only needs a comparison with the neighbouring zones.
//!
//! Limitation: a failed compare-and-set does not reveal which value it found. It stays unresolved until it is
//! consistent with every possible order.

use super::appends::{AppendIndex, DuplicateValue};
use super::{Call, Datum, Model, Object, ObjectOperation, ObjectResponse};
use std::collections::BTreeMap;

/// An event time, and the operation that was invoked or returned at that time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct OperationEvent {
    at: u64,
    op_index: u32,
}

/// A sentinel for a missing index into the operations, the value clusters or the cluster chains.
const NO_INDEX: u32 = u32::MAX;
const HISTORY_START: OperationEvent = OperationEvent { at: 0, op_index: NO_INDEX };
/// The number of most recent unresolved compare-and-sets that are rechecked whenever a value is observed.
const CAS_RECHECKS_MAX: usize = 64;
const NEVER: OperationEvent = OperationEvent { at: u64::MAX, op_index: NO_INDEX };

/// The value that the register must have held immediately before a write, such as the expected value of a
/// compare-and-set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RequiredPredecessor {
    Any,
    Value(Datum),
    Cluster(u32),
}

/// A value, with the operations that write and observe it.
#[derive(Clone, Copy, Debug)]
struct ValueCluster {
    /// The operation that writes the value, and its invocation time.
    writer: OperationEvent,
    required_predecessor: RequiredPredecessor,
    /// The index of the chain of directly consecutive values that contains this value, or [`NO_INDEX`] until the
    /// value is known to have been written.
    chain_index: u32,
    prev_in_chain: u32,
    next_in_chain: u32,
    /// The first return of an operation that writes or sees the value.
    first_return: OperationEvent,
    /// The last call of an operation that writes or sees the value.
    last_invoke: OperationEvent,
    /// The earliest return of an operation on a value that follows this value in its chain. By then, this value
    /// must have been overwritten.
    first_successor_return: OperationEvent,
}

impl ValueCluster {
    const fn new(writer: OperationEvent, required_predecessor: RequiredPredecessor) -> Self {
        Self {
            writer,
            required_predecessor,
            chain_index: NO_INDEX,
            prev_in_chain: NO_INDEX,
            next_in_chain: NO_INDEX,
            first_return: NEVER,
            last_invoke: writer,
            first_successor_return: NEVER,
        }
    }
}

/// A sequence of register values that must directly follow each other, for example because of compare-and-sets,
/// with the time bounds of their operations.
#[derive(Clone, Copy, Debug)]
struct ValueChain {
    first_cluster_index: u32,
    first_return: OperationEvent,
    last_invoke: OperationEvent,
}

/// A compare-and-set that failed because the register did not hold the value of `expected_cluster`.
#[derive(Clone, Copy, Debug)]
struct FailedCas {
    expected_cluster: u32,
    invocation: OperationEvent,
    returned_at: u64,
}

/// The indices of operations whose responses contradict each other.
pub(super) type ConflictingOps = Vec<u32>;

/// The result of checking a response. The inner error lists conflicting operations, and the outer error means that
/// the zone check does not apply.
pub(super) type RegisterCheckResult = Result<Result<(), ConflictingOps>, DuplicateValue>;

const NO_CONFLICT: RegisterCheckResult = Ok(Ok(()));

/// Incrementally checks that a register with unique written values is linearizable, by comparing the time interval
/// (zone) that each value occupies. All times are event numbers.
#[derive(Clone, Debug)]
pub(super) struct UniqueValueRegisterChecker {
    is_write_once: bool,
    initial_value: Datum,
    cluster_by_value: BTreeMap<Datum, u32>,
    /// The index of written and appended strings, which is created at the first append.
    appends: Option<AppendIndex>,
    /// Whether the register's history so far contains a compare-and-set.
    has_cas: bool,
    clusters: Vec<ValueCluster>,
    chains: Vec<ValueChain>,
    /// The indices of the value chains that must occupy the register for a whole interval, from their first return
    /// to their last invocation (a forward zone), keyed by that return time. These intervals do not overlap.
    forward_zones: BTreeMap<u64, u32>,
    /// The indices of the value chains whose operations all overlap in time (a backward zone), keyed by the time of
    /// their first return.
    backward_zones: BTreeMap<u64, u32>,
    /// The completed appends that have not been read yet, keyed by return time.
    unread_appends: BTreeMap<u64, u32>,
    unresolved_cas: Vec<FailedCas>,
    /// Whether there were earlier operations that are not recorded here.
    started_mid_history: bool,
}

impl UniqueValueRegisterChecker {
    /// Creates a checker for a register with its initial value, or returns `None` if the object is not a register.
    pub(super) fn new(object: &Object) -> Option<Self> {
        let is_register = matches!(
            object.model(),
            Model::Register | Model::CasRegister | Model::Kv | Model::Store | Model::Once
        );
        let mut clusters = Vec::with_capacity(super::INITIAL_CLUSTERS_CAPACITY);
        clusters.push(ValueCluster {
            chain_index: 0,
            first_return: HISTORY_START,
            ..ValueCluster::new(HISTORY_START, RequiredPredecessor::Any)
        });
        is_register.then(|| Self {
            is_write_once: object.model() == Model::Once,
            initial_value: object.initial(),
            cluster_by_value: BTreeMap::from([(object.initial(), 0)]),
            appends: None,
            has_cas: false,
            clusters,
            chains: vec![ValueChain {
                first_cluster_index: 0,
                first_return: HISTORY_START,
                last_invoke: HISTORY_START,
            }],
            forward_zones: BTreeMap::new(),
            backward_zones: BTreeMap::from([(0, 0)]),
            unread_appends: BTreeMap::new(),
            unresolved_cas: Vec::new(),
            started_mid_history: false,
        })
    }

    /// Creates a checker that starts in the middle of a history, when the register holds `value` and no operation
    /// is pending.
    pub(super) fn starting_from_value(object: &Object, value: Datum) -> Option<Self> {
        let mut zones = Self::new(object).filter(|zones| !zones.is_write_once)?;
        (zones.cluster_by_value, zones.started_mid_history) = (BTreeMap::from([(value, 0)]), true);
        Some(zones)
    }

    /// Records an invocation. Returns an error if it makes the zone check inapplicable, for example by repeating a
    /// value.
    pub(super) fn on_invoke(
        &mut self,
        object: &Object,
        op_index: u32,
        call: &Call,
    ) -> Result<(), DuplicateValue> {
        let writer = OperationEvent { at: call.called + 1, op_index };
        let cluster = self.clusters.len() as u32;
        let (value, needs) = match call.doing {
            ObjectOperation::Write(value) if self.is_write_once => {
                (value, RequiredPredecessor::Value(self.initial_value))
            }
            ObjectOperation::Write(value) | ObjectOperation::Both { value, .. } => {
                (value, RequiredPredecessor::Any)
            }
            // Appends and compare-and-sets cannot be combined, because the appends do not show which string a
            // compare-and-set found.
            ObjectOperation::Cas { .. } if self.appends.is_some() => return Err(DuplicateValue),
            ObjectOperation::Append(_) if self.has_cas => return Err(DuplicateValue),
            ObjectOperation::Cas { expect, value } => {
                self.has_cas = true;
                if expect == value {
                    return Ok(());
                }
                (value, RequiredPredecessor::Value(expect))
            }
            ObjectOperation::Append(value) => {
                if self.appends.is_none() {
                    self.appends = Some(AppendIndex::new(object, &self.cluster_by_value)?);
                }
                self.clusters.push(ValueCluster::new(writer, RequiredPredecessor::Any));
                return self
                    .appends
                    .iter_mut()
                    .try_for_each(|appends| appends.record_append(object, value, cluster));
            }
            ObjectOperation::Read
            | ObjectOperation::Put(_)
            | ObjectOperation::Take
            | ObjectOperation::Add(_)
            | ObjectOperation::Remove(_)
            | ObjectOperation::Has(_)
            | ObjectOperation::Acquire
            | ObjectOperation::Release
            | ObjectOperation::Return(_)
            | ObjectOperation::Tree(_) => return Ok(()),
        };
        self.clusters.push(ValueCluster::new(writer, needs));
        if self.cluster_by_value.insert(value, cluster).is_some() {
            return Err(DuplicateValue);
        }
        self.appends.iter_mut().try_for_each(|appends| appends.record_write(object, value, cluster))
    }

    /// Records a return and checks that its response is consistent with the history.
    pub(super) fn on_return(
        &mut self,
        object: &Object,
        op_index: u32,
        call: &Call,
        response: ObjectResponse,
        at: u64,
    ) -> RegisterCheckResult {
        let (called, at) = (OperationEvent { at: call.called + 1, op_index }, at + 1);
        match (call.doing, response) {
            (ObjectOperation::Read, ObjectResponse::Value(value)) => {
                self.on_value_observed(object, value, called, at)
            }
            // The value that was read is not known.
            (ObjectOperation::Read, ObjectResponse::Done) => NO_CONFLICT,
            (
                ObjectOperation::Write(value)
                | ObjectOperation::Both { value, .. }
                | ObjectOperation::Cas { value, .. },
                ObjectResponse::Done,
            ) => self.on_value_observed(object, value, called, at),
            // The proposal learned the decided value, which may not be its own.
            (ObjectOperation::Write(own), ObjectResponse::Value(value))
                if self.is_write_once && value != self.initial_value =>
            {
                let lost =
                    if own == value { NO_CONFLICT } else { self.on_reject(object, op_index, call.doing) };
                if lost == NO_CONFLICT { self.on_value_observed(object, value, called, at) } else { lost }
            }
            (ObjectOperation::Cas { expect, .. }, ObjectResponse::Differs) => {
                let failed = self.on_reject(object, op_index, call.doing);
                if failed == NO_CONFLICT { self.on_failed_cas(expect, called, at) } else { failed }
            }
            (ObjectOperation::Append(value), ObjectResponse::Done) => {
                let known = self.appends.as_ref().and_then(|appends| appends.append_number(object, value));
                let Some(cluster) = known else { return Err(DuplicateValue) };
                if self.clusters[cluster as usize].chain_index != NO_INDEX {
                    return Ok(self.add_to_cluster(cluster, called, at));
                }
                self.clusters[cluster as usize].first_return = OperationEvent { at, op_index };
                self.unread_appends.insert(at, op_index);
                Ok(self.check_unread_append(at, op_index))
            }
            // This response is impossible for a register.
            _ => Ok(Err(vec![op_index])),
        }
    }

    /// Records that an operation did not happen.
    pub(super) fn on_reject(
        &mut self,
        object: &Object,
        op_index: u32,
        operation: ObjectOperation,
    ) -> RegisterCheckResult {
        let appended = |value| self.appends.as_ref().and_then(|appends| appends.append_number(object, value));
        let (cluster, value) = match operation {
            ObjectOperation::Cas { expect, value } if expect == value => return NO_CONFLICT,
            ObjectOperation::Write(value)
            | ObjectOperation::Both { value, .. }
            | ObjectOperation::Cas { value, .. } => (self.cluster_by_value.get(&value).copied(), value),
            ObjectOperation::Append(value) => (appended(value), value),
            ObjectOperation::Read
            | ObjectOperation::Put(_)
            | ObjectOperation::Take
            | ObjectOperation::Add(_)
            | ObjectOperation::Remove(_)
            | ObjectOperation::Has(_)
            | ObjectOperation::Acquire
            | ObjectOperation::Release
            | ObjectOperation::Return(_)
            | ObjectOperation::Tree(_) => return NO_CONFLICT,
        };
        let Some(cluster) = cluster else { return Err(DuplicateValue) };
        let ValueCluster { chain_index, first_return, first_successor_return, .. } =
            self.clusters[cluster as usize];
        if chain_index != NO_INDEX {
            // If no read saw the value, an operation that replaced it did.
            let seen = if first_return == NEVER { first_successor_return } else { first_return };
            return Ok(Err(collect_conflict([op_index, seen.op_index].into_iter())));
        }
        if let ObjectOperation::Append(_) = operation {
            self.appends.iter_mut().for_each(|appends| appends.remove_append(object, value));
        } else {
            self.cluster_by_value.remove(&value);
            self.appends.iter_mut().for_each(|appends| appends.remove_write(object, value));
        }
        NO_CONFLICT
    }

    /// Returns whether the history so far is definitely linearizable, which requires that no failed compare-and-set
    /// or unread append is unresolved.
    pub(super) fn is_conclusive(&mut self) -> bool {
        while let Some(failed_cas) = self.unresolved_cas.last() {
            if !self.is_cas_failure_explained(failed_cas) {
                return false;
            }
            self.unresolved_cas.pop();
        }
        self.unread_appends.is_empty() || self.is_append_only()
    }

    /// Discards the unresolved compare-and-sets, because another check has verified all responses so far.
    pub(super) fn clear_unresolved_cas(&mut self) {
        self.unresolved_cas.clear();
    }

    /// Returns whether the register has only been appended to, and never overwritten.
    fn is_append_only(&self) -> bool {
        self.cluster_by_value.len() == 1
    }

    /// Checks an append that returned at `at` but appears in no read. If the register is never overwritten, it
    /// conflicts with any read or observed append that was invoked later.
    fn check_unread_append(&self, at: u64, op_index: u32) -> Result<(), ConflictingOps> {
        let last = self.chains[0].last_invoke;
        if self.is_append_only() && at < last.at { Err(vec![op_index, last.op_index]) } else { Ok(()) }
    }

    /// Handles the return of an operation that found or wrote a value.
    fn on_value_observed(
        &mut self,
        object: &Object,
        value: Datum,
        called: OperationEvent,
        at: u64,
    ) -> RegisterCheckResult {
        let cluster = match &self.appends {
            None => self.cluster_by_value.get(&value).copied(),
            Some(appends) => match appends.decompose_value(object, value)? {
                None => None,
                Some(path) => {
                    for pair in path.windows(2) {
                        let (before, cluster) =
                            (RequiredPredecessor::Cluster(pair[0]), &mut self.clusters[pair[1] as usize]);
                        if cluster.required_predecessor != RequiredPredecessor::Any
                            && cluster.required_predecessor != before
                        {
                            let other = [cluster.last_invoke.op_index, cluster.writer.op_index];
                            return Ok(Err(collect_conflict([called.op_index].into_iter().chain(other))));
                        }
                        cluster.required_predecessor = before;
                    }
                    path.last().copied()
                }
            },
        };
        let Some(cluster) = cluster else { return Ok(Err(vec![called.op_index])) };
        Ok(self.confirm_written(cluster, called).and_then(|latest| {
            self.add_to_cluster(cluster, called, at)?;
            let ValueCluster { chain_index, first_return, .. } = self.clusters[cluster as usize];
            self.widen_zone(chain_index, first_return, latest)?;
            // A value that was read may have been appended later than a value that was not.
            self.check_no_missing_append(chain_index)
        }))
    }

    /// Rechecks the earliest completed but unread append after a chain has changed.
    fn check_no_missing_append(&self, chain: u32) -> Result<(), ConflictingOps> {
        match self.unread_appends.first_key_value() {
            Some((at, op_index)) if chain == 0 => self.check_unread_append(*at, *op_index),
            Some(_) | None => Ok(()),
        }
    }

    /// Marks a value and all of its required predecessors as definitely written. Returns the latest invocation
    /// among their writers and `reader`.
    fn confirm_written(
        &mut self,
        cluster: u32,
        reader: OperationEvent,
    ) -> Result<OperationEvent, ConflictingOps> {
        let (mut path, mut next) = (Vec::new(), cluster);
        while self.clusters[next as usize].chain_index == NO_INDEX {
            path.push(next);
            let writer = self.clusters[next as usize].writer.op_index;
            let before = match self.clusters[next as usize].required_predecessor {
                RequiredPredecessor::Any => break,
                RequiredPredecessor::Cluster(before) => Some(before),
                RequiredPredecessor::Value(value) => self.cluster_by_value.get(&value).copied(),
            };
            match before {
                // Either the predecessors form a cycle, or a required predecessor was never written.
                Some(_) if path.len() > self.clusters.len() => return Err(vec![reader.op_index, writer]),
                None => return Err(collect_conflict([reader.op_index, writer].into_iter())),
                Some(before) => next = before,
            }
        }
        let mut before = if self.clusters[next as usize].chain_index == NO_INDEX { NO_INDEX } else { next };
        let mut latest = reader;
        for next in path.into_iter().rev() {
            let ValueCluster { writer, first_return, .. } = self.clusters[next as usize];
            let chain_index = if before == NO_INDEX {
                self.chains.push(ValueChain { first_cluster_index: next, first_return, last_invoke: writer });
                self.chains.len() as u32 - 1
            } else {
                let ValueCluster { chain_index, next_in_chain, .. } = self.clusters[before as usize];
                if next_in_chain != NO_INDEX {
                    let other = self.clusters[next_in_chain as usize];
                    let op_indices = [
                        reader.op_index,
                        writer.op_index,
                        other.writer.op_index,
                        other.last_invoke.op_index,
                        other.first_return.op_index,
                    ];
                    return Err(collect_conflict(op_indices.into_iter()));
                }
                self.clusters[before as usize].next_in_chain = next;
                chain_index
            };
            let cluster = &mut self.clusters[next as usize];
            (cluster.chain_index, cluster.prev_in_chain) = (chain_index, before);
            (before, latest) = (next, latest.max(writer));
            if first_return != NEVER {
                // This append had returned before it was read.
                self.unread_appends.remove(&first_return.at);
                self.add_to_cluster(next, writer, first_return.at)?;
            } else {
                self.add_invocation(next, writer)?;
            }
        }
        Ok(latest)
    }

    /// Adds an operation that has returned to the cluster of the value that it wrote or saw.
    fn add_to_cluster(
        &mut self,
        cluster: u32,
        called: OperationEvent,
        at: u64,
    ) -> Result<(), ConflictingOps> {
        let first_return = OperationEvent { at, op_index: called.op_index };
        self.add_invocation(cluster, called)?;
        self.add_return(cluster, first_return)?;
        let chain = self.clusters[cluster as usize].chain_index;
        self.widen_zone(chain, first_return, called)?;
        self.check_no_missing_append(chain)?;
        let ValueCluster { first_return, last_invoke, .. } = self.clusters[cluster as usize];
        let is_wrong = |failed_cas: &&FailedCas| {
            failed_cas.expected_cluster == cluster
                && first_return.at < failed_cas.invocation.at
                && failed_cas.returned_at < last_invoke.at
        };
        match self.unresolved_cas.iter().rev().take(CAS_RECHECKS_MAX).find(is_wrong) {
            Some(failed_cas) => Err(collect_conflict(
                [failed_cas.invocation.op_index, first_return.op_index, last_invoke.op_index].into_iter(),
            )),
            None => Ok(()),
        }
    }

    /// Records the invocation of an operation that wrote or saw the value `cluster`. Reports a conflict if an
    /// operation on a later value had already returned.
    fn add_invocation(&mut self, cluster: u32, called: OperationEvent) -> Result<(), ConflictingOps> {
        let known = &mut self.clusters[cluster as usize];
        known.last_invoke = known.last_invoke.max(called);
        let successor_return = known.first_successor_return;
        if successor_return.at < called.at {
            Err(self.conflict_within_chain(cluster, called, successor_return))
        } else {
            Ok(())
        }
    }

    /// Records the return of an operation that wrote or saw the value `cluster`. Reports a conflict if an operation
    /// on an earlier value was invoked afterwards.
    fn add_return(&mut self, cluster: u32, returned: OperationEvent) -> Result<(), ConflictingOps> {
        let known = &mut self.clusters[cluster as usize];
        known.first_return = known.first_return.min(returned);
        let mut before = known.prev_in_chain;
        while before != NO_INDEX && returned < self.clusters[before as usize].first_successor_return {
            let earlier = &mut self.clusters[before as usize];
            earlier.first_successor_return = returned;
            let last = earlier.last_invoke;
            if returned.at < last.at {
                return Err(self.conflict_within_chain(before, last, returned));
            }
            before = earlier.prev_in_chain;
        }
        Ok(())
    }

    /// Returns the conflicting operations when an operation on the value `cluster` was invoked after an operation
    /// on one of its successor values had returned.
    fn conflict_within_chain(
        &self,
        cluster: u32,
        called: OperationEvent,
        successor_return: OperationEvent,
    ) -> ConflictingOps {
        let mut op_indices = vec![called.op_index, successor_return.op_index];
        let mut next = cluster;
        while next != NO_INDEX {
            let ValueCluster { writer, first_return, next_in_chain, .. } = self.clusters[next as usize];
            op_indices.push(writer.op_index);
            if next != cluster && first_return == successor_return {
                break;
            }
            next = next_in_chain;
        }
        collect_conflict(op_indices.into_iter())
    }

    /// Extends the time interval (zone) of a chain of consecutive values to include an operation. Reports a
    /// conflict if the chain can no longer be ordered relative to another chain.
    fn widen_zone(
        &mut self,
        chain: u32,
        returned: OperationEvent,
        called: OperationEvent,
    ) -> Result<(), ConflictingOps> {
        let before = self.chains[chain as usize];
        let now = ValueChain {
            first_return: before.first_return.min(returned),
            last_invoke: before.last_invoke.max(called),
            ..before
        };
        if now.first_return.at == before.first_return.at
            && now.last_invoke.at == before.last_invoke.at
            && before.first_return != NEVER
        {
            return Ok(());
        }
        self.chains[chain as usize] = now;
        let is_forward = before.first_return.at < before.last_invoke.at;
        let old = if is_forward { &mut self.forward_zones } else { &mut self.backward_zones };
        old.remove(&before.first_return.at);
        let seen = if is_forward && now.first_return == before.first_return {
            before.last_invoke.at
        } else {
            now.first_return.at
        };
        if let Some(other) = self.find_conflicting_chain(now.first_return.at, now.last_invoke.at, seen) {
            let op_indices = [chain, other]
                .into_iter()
                .flat_map(|chain| self.zone_boundary_ops(chain))
                .collect::<Vec<_>>();
            return Err(collect_conflict(op_indices.into_iter()));
        }
        let new = if now.first_return.at < now.last_invoke.at {
            &mut self.forward_zones
        } else {
            &mut self.backward_zones
        };
        new.insert(now.first_return.at, chain);
        Ok(())
    }

    /// Finds a chain of values that would have to come both before and after a chain whose first return is at
    /// `first` and whose last invocation is at `last`. The latter chain must not be in the zone maps. Backward
    /// zones that returned before `seen` have already been checked.
    fn find_conflicting_chain(&self, first: u64, last: u64, seen: u64) -> Option<u32> {
        let is_against = |(_, chain): &(&u64, &u32)| first < self.chains[**chain as usize].last_invoke.at;
        let forward = self.forward_zones.range(..last).next_back().filter(is_against);
        // Each backward zone in this range either conflicts with the zone or was in progress when the zone began.
        let from = if first < last { seen.min(last) } else { last };
        let backward = self.backward_zones.range(from..last).rev().find(is_against);
        // The later chain gives the clearer explanation.
        forward.max(backward).map(|(_, chain)| *chain)
    }

    /// Returns the first operation to return and the last to be invoked in a chain of consecutive values, and the
    /// writes between them.
    fn zone_boundary_ops(&self, chain: u32) -> Vec<u32> {
        let ValueChain { first_cluster_index, first_return, last_invoke } = self.chains[chain as usize];
        let (mut op_indices, mut next, mut ends) =
            (vec![first_return.op_index, last_invoke.op_index], first_cluster_index, 0);
        while next != NO_INDEX && ends < 2 {
            let cluster = self.clusters[next as usize];
            ends +=
                u8::from(cluster.first_return == first_return) + u8::from(cluster.last_invoke == last_invoke);
            if ends > 0 {
                op_indices.push(cluster.writer.op_index);
            }
            next = cluster.next_in_chain;
        }
        op_indices
    }

    /// Handles a compare-and-set that did not find the expected value.
    fn on_failed_cas(
        &mut self,
        value: Datum,
        invocation: OperationEvent,
        returned_at: u64,
    ) -> RegisterCheckResult {
        // The register cannot have held a value that no operation has tried to write.
        let Some(expected_cluster) = self.cluster_by_value.get(&value).copied() else { return NO_CONFLICT };
        let failed_cas = FailedCas { expected_cluster, invocation, returned_at };
        if !self.is_cas_failure_explained(&failed_cas) {
            self.unresolved_cas.push(failed_cas);
        }
        NO_CONFLICT
    }

    /// Returns whether a failed compare-and-set is consistent with every order, because the register cannot have
    /// held the expected value throughout the operation.
    fn is_cas_failure_explained(&self, failed_cas: &FailedCas) -> bool {
        let FailedCas { expected_cluster, invocation, returned_at } = *failed_cas;
        let ValueCluster { writer, chain_index, prev_in_chain, first_successor_return, .. } =
            self.clusters[expected_cluster as usize];
        if invocation.at < writer.at || first_successor_return.at < returned_at {
            return true;
        }
        if chain_index == NO_INDEX {
            return false;
        }
        if prev_in_chain != NO_INDEX && invocation.at < self.clusters[prev_in_chain as usize].last_invoke.at {
            return true;
        }
        let ValueChain { first_return, last_invoke, .. } = self.chains[chain_index as usize];
        // The zone as it would be if the value had been seen at the call and at the return.
        let (first_return, last_invoke) =
            (first_return.at.min(invocation.at), last_invoke.at.max(returned_at));
        let earlier = self.forward_zones.range(..last_invoke).rev().map(|(_, other)| *other);
        let mut forward = earlier.filter(|other| *other != chain_index).take(1);
        let is_before = |other: u32| first_return < self.chains[other as usize].last_invoke.at;
        forward.any(is_before)
            || self
                .backward_zones
                .range(first_return..last_invoke)
                .any(|(_, other)| *other != chain_index && is_before(*other))
    }

    /// Returns the cluster indices of all values that were definitely written, in the order in which the register
    /// held them.
    fn ordered_clusters(&self) -> impl Iterator<Item = u32> + '_ {
        let mut chains: Vec<&ValueChain> =
            self.chains.iter().filter(|chain| chain.first_return != NEVER).collect();
        chains.sort_by_cached_key(|chain| chain.first_return.min(chain.last_invoke));
        let next = |cluster: &u32| {
            Some(self.clusters[*cluster as usize].next_in_chain).filter(|next| *next != NO_INDEX)
        };
        chains.into_iter().flat_map(move |chain| std::iter::successors(Some(chain.first_cluster_index), next))
    }

    /// Maps each write's operation index to the likely position of its value in the register's history. The search
    /// tries lower positions first.
    pub(super) fn search_ranks(&self) -> BTreeMap<u32, u32> {
        self.ordered_clusters()
            .map(|cluster| self.clusters[cluster as usize].writer.op_index)
            .zip(0..)
            .collect()
    }

    /// Returns a linearization of all operations that took effect, or `None` if the order of the zones does not
    /// explain every response.
    pub(super) fn linearization(
        &self,
        object: &Object,
        calls: &[Call],
        op_indices: &[u32],
    ) -> Option<Vec<u32>> {
        if self.started_mid_history {
            return None;
        }
        // For each cluster, its position in the order and the time from which the register holds its value.
        let (mut positions, mut times, mut now) = (vec![NO_INDEX; self.clusters.len()], Vec::new(), 0);
        for cluster in self.ordered_clusters() {
            let ValueCluster { writer, last_invoke, .. } = self.clusters[cluster as usize];
            positions[cluster as usize] = times.len() as u32;
            now = now.max(writer.at);
            times.push((now, cluster));
            now = now.max(last_invoke.at);
        }
        let position_at = |at: u64| times.partition_point(|(from, _)| *from <= at).saturating_sub(1);
        let mut steps = Vec::with_capacity(op_indices.len());
        let cluster_of = |value: Datum| match &self.appends {
            None => self.cluster_by_value.get(&value).copied(),
            Some(appends) => appends.decompose_value(object, value).ok()??.last().copied(),
        };
        for op_index in op_indices {
            let call = &calls[*op_index as usize];
            let at = call.called + 1;
            let value = match (call.doing, call.returned) {
                (
                    ObjectOperation::Read | ObjectOperation::Write(_),
                    Some((_, ObjectResponse::Value(value))),
                ) => cluster_of(value),
                (ObjectOperation::Read, Some(_)) => {
                    // The read may have seen one of the unread appends, which are ordered last.
                    let is_late = !self.unread_appends.is_empty() && self.chains[0].last_invoke.at < at;
                    steps.push((if is_late { times.len() } else { position_at(at) }, 1, at, *op_index));
                    continue;
                }
                (ObjectOperation::Cas { expect, .. }, Some((returned, ObjectResponse::Differs))) => {
                    let (position, expected) = (position_at(at), self.cluster_by_value.get(&expect));
                    let (position, from) = match times.get(position + 1) {
                        Some((from, _)) if Some(&times[position].1) == expected => (position + 1, *from),
                        None if Some(&times[position].1) == expected => return None,
                        Some(_) | None => (position, at),
                    };
                    if returned + 1 < from {
                        return None;
                    }
                    steps.push((position, 1, from, *op_index));
                    continue;
                }
                (ObjectOperation::Append(value), _) => self.appends.as_ref()?.append_number(object, value),
                (
                    ObjectOperation::Write(value)
                    | ObjectOperation::Both { value, .. }
                    | ObjectOperation::Cas { value, .. },
                    _,
                ) => self.cluster_by_value.get(&value).copied(),
                _ => None,
            };
            let position = value.map_or(NO_INDEX, |cluster| positions[cluster as usize]);
            let is_writer =
                value.is_some_and(|cluster| self.clusters[cluster as usize].writer.op_index == *op_index);
            match position {
                // An operation that never returned need not have happened. An append that was
                // never read comes last.
                _ if call.returned.is_none() && !(is_writer && position != NO_INDEX) => {}
                NO_INDEX if self.is_append_only() => steps.push((times.len(), 1, at, *op_index)),
                NO_INDEX => return None,
                position => steps.push((position as usize, u8::from(!is_writer), at, *op_index)),
            }
        }
        steps.sort_unstable();
        Some(steps.into_iter().map(|(.., op_index)| op_index).collect())
    }
}

/// Sorts and deduplicates operation indices, and removes the placeholder for the writer of the initial value.
fn collect_conflict(op_indices: impl Iterator<Item = u32>) -> ConflictingOps {
    let mut op_indices: Vec<u32> = op_indices.filter(|op_index| *op_index != NO_INDEX).collect();
    op_indices.sort_unstable();
    op_indices.dedup();
    op_indices
}
