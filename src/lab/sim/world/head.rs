//! Copies the state of one run into another that differs only in the future start or end of some faults.

use super::World;
use crate::model::{Protocol, Time};
use crate::sim::core::{SimCore, SimEvent};
use crate::sim::{Fault, Recorder};
use std::any::Any;
use std::sync::Arc;

/// A [`World`] of any protocol.
trait AnyWorld: Any {
    fn core(&mut self) -> &mut SimCore;
    fn bytes(&self) -> usize;
    /// Overwrites `self` with a copy of `other`, except for the protocol's configurations. Returns `false` if `other`
    /// is not a `World` of the same protocol.
    fn copy(&mut self, other: &dyn Any) -> bool;
}

impl<P: Protocol> AnyWorld for World<P> {
    fn core(&mut self) -> &mut SimCore {
        &mut self.core
    }

    fn bytes(&self) -> usize {
        self.approx_bytes()
    }

    fn copy(&mut self, other: &dyn Any) -> bool {
        let Some(other) = other.downcast_ref::<Self>() else { return false };
        let Self { initial_config, planned_configs, .. } = std::mem::replace(self, other.clone());
        let change = self.core.last_file_change.map(usize::from);
        self.config =
            Arc::clone(change.and_then(|index| planned_configs.get(index)).unwrap_or(&initial_config));
        (self.initial_config, self.planned_configs) = (initial_config, planned_configs);
        true
    }
}

/// The state of a run after the most recently simulated event.
pub struct LatestRunState<'a> {
    world: &'a mut dyn AnyWorld,
    recorder: &'a mut Recorder,
}

impl<'a> LatestRunState<'a> {
    pub(in crate::sim) fn new<P: Protocol>(world: &'a mut World<P>, recorder: &'a mut Recorder) -> Self {
        Self { world, recorder }
    }

    /// Estimates the size in bytes of a copy of this run. A run holds three `World`s, and its history and checks
    /// are assumed to be as large as its trace.
    #[must_use]
    pub fn approx_bytes(&self) -> usize {
        3 * self.world.bytes()
            + 2 * self.recorder.trace.as_ref().map_or(0, |trace| size_of_val(trace.records()))
    }

    /// Makes the rest of the run draw its random numbers from another seed. The run can no longer be replayed, so
    /// do not seek in it afterwards.
    pub fn reseed(&mut self, seed: u64) {
        Arc::make_mut(&mut self.world.core().plan).seed = seed;
    }

    /// Returns the time of the last event.
    pub(crate) fn now(&mut self) -> Time {
        self.world.core().now
    }

    /// Returns the observer, or `None` if it is not a `T`.
    pub(crate) fn observer<T: 'static>(&mut self) -> Option<&mut T> {
        (self.recorder.observer.as_deref_mut()? as &mut dyn Any).downcast_mut()
    }

    /// Copies everything from `other` except its plan and its observer. Returns `false` and changes nothing if the
    /// two plans differ in their clusters, or in the start or end of a fault that either run has already reached.
    pub(crate) fn try_copy_from(&mut self, other: &mut LatestRunState<'_>) -> bool {
        let (plan, theirs) = (Arc::clone(&self.world.core().plan), Arc::clone(&other.world.core().plan));
        let now = other.now();
        let (faults, their_faults) =
            (Arc::clone(&self.world.core().faults), Arc::clone(&other.world.core().faults));
        let moved = || faults.iter().zip(&*their_faults).zip(0..).filter(|((own, other), _)| own != other);
        let is_later = |own: &Fault, other: &Fault| {
            own.kind == other.kind && own.first_difference(other).is_none_or(|at| now < at)
        };
        debug_assert_eq!((plan.seed, plan.faults.len()), (theirs.seed, theirs.faults.len()));
        if !plan.has_same_cluster(&theirs)
            || !moved().all(|((own, other), _)| is_later(own, other))
            || !self.world.copy(&*other.world)
        {
            return false;
        }
        let core = self.world.core();
        (core.plan, core.faults) = (Arc::clone(&plan), Arc::clone(&faults));
        for ((own, other), index) in moved() {
            // A start that both runs share is left alone, because it may or may not have happened yet.
            let moves_start = own.from != other.from;
            core.queue.cancel_ranked(|event| {
                matches!(*event, SimEvent::Fault { index: which, is_start } if which == index && (moves_start || !is_start))
            });
            if moves_start { core.schedule_fault(index) } else { core.schedule_fault_end(index) }
        }
        let Recorder {
            trace,
            history,
            observer: _,
            decided_in_step,
            current_event,
            state_lost_with_disks,
            write_path_changes,
            current_write_paths,
            signatures,
        } = &*other.recorder;
        *self.recorder = Recorder {
            trace: trace.clone(),
            history: history.clone(),
            observer: self.recorder.observer.take(),
            decided_in_step: decided_in_step.clone(),
            current_event: *current_event,
            state_lost_with_disks: state_lost_with_disks.clone(),
            write_path_changes: write_path_changes.clone(),
            current_write_paths: current_write_paths.clone(),
            signatures: signatures.clone(),
        };
        true
    }
}
