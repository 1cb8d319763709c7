//! The goals of a run: liveness properties, which must be satisfied in the recovery phase (once conditions stop
//! changing), and coverage points, which a run may reach.

use crate::model::{Arg, Inspection, NodeId, PropertySpec, Span, Text, Time, Witness};
use crate::sim::{Nodes, ObservedClientEvent, ObservedStep, Plan};

/// Whether a liveness property is currently waiting for something to happen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WaitState {
    /// The property is not waiting, because it has not been triggered yet or the awaited event has happened.
    Nothing,
    /// The property has been waiting since this time.
    Since(Time),
    /// The property is permanently satisfied.
    Over,
}

/// A liveness property, which must be satisfied within a bounded time once conditions stop changing.
///
/// Like a [`super::Property`], it keeps its own state and only examines what each step changed. It observes every
/// step and every client request from the start of the run.
pub trait Eventually {
    /// Returns the property's name and description.
    fn word(&self) -> &'static PropertySpec;
    /// Returns a copy of the property and its state. If this returns `None`, the runs of a parameter sweep cannot
    /// start from a checkpoint.
    #[doc(hidden)]
    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        None
    }
    /// Returns whether the property depends on client requests, so that its deadline must allow for client retries.
    fn of_clients(&self) -> bool {
        false
    }
    /// Examines the nodes after a step. `calm` is true in the recovery phase, when conditions no longer change.
    /// Returns whether [`Self::wait`] may have changed.
    fn observe(&mut self, _nodes: &dyn Nodes, _step: &ObservedStep<'_>, _calm: bool) -> bool {
        false
    }
    /// Like [`Self::observe`], but reuses an existing inspection of the node that took the step.
    #[doc(hidden)]
    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        _now: &Inspection<'_>,
        step: &ObservedStep<'_>,
        calm: bool,
    ) -> bool {
        self.observe(nodes, step, calm)
    }
    /// Observes a client request or reply. `calm` is the start of the recovery phase, when conditions stop changing.
    fn heard(&mut self, _heard: &ObservedClientEvent<'_>, _calm: Time) {}
    /// Returns whether the property is waiting, and since when.
    fn wait(&self) -> WaitState;
    /// Returns whether a client or node gave up waiting. In that case, the property is neither satisfied nor violated.
    fn in_vain(&self) -> bool {
        false
    }
    /// Called when the deadline has passed. Returns a witness that explains the lack of progress, or `None` if the
    /// waiting clients or nodes are gone. In that case, the property stops tracking them, and [`Self::wait`]
    /// reports the next wait, if any.
    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness>;
}

/// A coverage point, which is a situation that a run may reach. Scenarios use coverage points to assert that they
/// exercise a particular case.
pub trait Sometimes {
    /// Returns the coverage point's name and description.
    fn word(&self) -> &'static PropertySpec;
    /// Returns a copy of the coverage point and its state. If this returns `None`, the runs of a parameter sweep
    /// cannot start from a checkpoint.
    #[doc(hidden)]
    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        None
    }
    /// Returns whether a step reached the coverage point. `now` is the state of the node that took the step.
    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &ObservedStep<'_>) -> bool;
    /// Observes a client request or reply. Returns the node at which the coverage point was reached, if it was.
    fn heard(&mut self, _heard: &ObservedClientEvent<'_>) -> Option<NodeId> {
        None
    }
}

/// A protocol's liveness properties and coverage points.
#[derive(Default)]
pub struct Goals {
    /// The liveness properties, each with the extra time that its deadline allows for the protocol's timeouts.
    pub eventually: Vec<(Box<dyn Eventually>, Span)>,
    /// The coverage points, which are situations that a run may reach.
    pub sometimes: Vec<Box<dyn Sometimes>>,
}

/// The final part of a run, in which no fault starts or ends, with the message and client delays that determine
/// liveness deadlines.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct RecoveryPhase {
    /// The start of the recovery phase, after which faults and other conditions no longer change.
    pub from: Time,
    /// The time allowed for the message exchanges needed to satisfy one liveness property, excluding the protocol's
    /// timeouts.
    pub ways: Span,
    /// The additional time allowed for client retries.
    pub asking: Span,
    /// A timeout that is too short for the run's network and disk latency, if any.
    pub hasty: Option<TooShortTimeout>,
}

/// A timeout that can expire before a reply from another node arrives.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct TooShortTimeout {
    /// The name of the timeout.
    pub name: Text,
    /// The timeout's minimum duration.
    pub after: Span,
    /// An upper estimate of the time that a reply from another node takes, which is rarely exceeded.
    pub answer: Span,
}

impl TooShortTimeout {
    /// Appends a sentence about the timeout to the witness of a missed deadline, unless the witness already blames
    /// a fault.
    pub(super) fn append_to_witness(self, mut witness: Witness) -> Witness {
        if super::stall_cause::blames_fault(&witness) {
            return witness;
        }
        let said = std::mem::replace(
            &mut witness.text,
            text!(
                "{said} “{timeout}” can be as short as {after} ms, but a reply from another node can take \
                 up to {answer} ms."
            ),
        );
        let ms = |span: Span| Arg::Wide(span.0 / 1_000);
        let own = [("timeout", Arg::Word(self.name)), ("after", ms(self.after)), ("answer", ms(self.answer))];
        witness.args.push(("said", Arg::Word(said)));
        witness.args.extend(own);
        witness
    }
}

impl RecoveryPhase {
    /// Computes the recovery phase of a run of `plan` that ends at `end`. `retries` is whether clients may retry an
    /// update at another node.
    #[must_use]
    pub fn of(plan: &Plan, end: Time, retries: bool) -> Self {
        Self {
            from: plan.calm_from(end),
            ways: plan.message_chain_time(),
            asking: plan.client_failover_time(retries),
            hasty: None,
        }
    }
}
