//! Goals of a run: properties that must come true once conditions are calm, and points that a run may reach.

use crate::model::{Arg, Inspection, NodeId, PropertyWord, Span, Text, Time, Witness};
use crate::sim::{Heard, Nodes, Plan, Step};

/// The state of a goal: whether it waits for something.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wait {
    /// It waits for nothing: there is no reason to yet, or what it waited for has happened.
    Nothing,
    /// It has waited since this time.
    Since(Time),
    /// It has come true, for good.
    Over,
}

/// A property that must come true within a bounded time once conditions are calm (liveness).
///
/// Like a [`super::Property`], it stores what it needs to know and looks only at what a step changed. It
/// receives all steps and all calls from the beginning of the run.
pub trait Eventually {
    /// The names of the property.
    fn word(&self) -> &'static PropertyWord;
    /// A copy of its state. Without one, the runs of an outcome bar cannot start from a checkpoint.
    #[doc(hidden)]
    fn duplicate(&self) -> Option<Box<dyn Eventually>> {
        None
    }
    /// Whether it depends on requests of clients, who retry only after some time.
    fn of_clients(&self) -> bool {
        false
    }
    /// Examines the nodes after a step; `calm` is set once conditions no longer change. Returns whether
    /// [`Self::wait`] may have changed.
    fn observe(&mut self, _nodes: &dyn Nodes, _step: &Step<'_>, _calm: bool) -> bool {
        false
    }
    /// The same as [`Self::observe`], given the state of the step's node.
    #[doc(hidden)]
    fn observe_inspected(
        &mut self,
        nodes: &dyn Nodes,
        _now: &Inspection<'_>,
        step: &Step<'_>,
        calm: bool,
    ) -> bool {
        self.observe(nodes, step, calm)
    }
    /// Receives a call or an answer; `calm` is the time from which conditions no longer change.
    fn heard(&mut self, _heard: &Heard<'_>, _calm: Time) {}
    /// The present wait of the goal.
    fn wait(&self) -> Wait;
    /// Whether a client or node waited in vain and gave up. The goal then neither comes true nor fails.
    fn in_vain(&self) -> bool {
        false
    }
    /// Called when the deadline has passed. Returns a witness that says what is missing. `None` if the
    /// waiting clients or nodes are gone; the goal then drops them, and [`Self::wait`] gives the next wait,
    /// if any.
    fn lacks(&mut self, nodes: &dyn Nodes) -> Option<Witness>;
}

/// A point that a run may reach. Scenarios use it to prove that they get there.
pub trait Sometimes {
    /// The names of the point.
    fn word(&self) -> &'static PropertyWord;
    /// A copy of its state. Without one, the runs of an outcome bar cannot start from a checkpoint.
    #[doc(hidden)]
    fn duplicate(&self) -> Option<Box<dyn Sometimes>> {
        None
    }
    /// Examines the nodes after a step; `now` is the state of the node that took it. Returns whether the
    /// step reached the point.
    fn observe(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &Step<'_>) -> bool;
    /// Receives a call or an answer. Returns the node at which it reached the point, if it did.
    fn heard(&mut self, _heard: &Heard<'_>) -> Option<NodeId> {
        None
    }
}

/// The goals for the runs of a protocol.
#[derive(Default)]
pub struct Goals {
    /// The properties that must come true, each with the time that the protocol's own time-outs may add.
    pub eventually: Vec<(Box<dyn Eventually>, Span)>,
    /// The points that a run may reach.
    pub sometimes: Vec<Box<dyn Sometimes>>,
}

/// The time from which a run is calm, and the time that messages and clients take from then on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct Calm {
    /// The time from which conditions no longer change.
    pub from: Time,
    /// The time that the messages needed for one goal may take, not counting the protocol's time-outs.
    pub ways: Span,
    /// The additional time if clients have to ask again.
    pub asking: Span,
    /// A time-out that is too short for these links and disks, if there is one.
    pub hasty: Option<Hasty>,
}

/// A time-out that may run out before another node can have answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hasty {
    /// The name of the time-out.
    pub name: Text,
    /// The shortest time after which it may run out.
    pub after: Span,
    /// The time until another node has answered; it is exceeded rarely.
    pub answer: Span,
}

impl Hasty {
    /// Adds a sentence about the time-out to the witness of a stuck goal, unless it names a fault as the cause.
    pub(super) fn beside(self, mut witness: Witness) -> Witness {
        if super::lack::names_a_fault(&witness) {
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

impl Calm {
    /// The values for a run up to `end` with this plan. `retries` says whether clients may repeat a
    /// change at another node.
    #[must_use]
    pub fn of(plan: &Plan, end: Time, retries: bool) -> Self {
        Self { from: plan.calm_from(end), ways: plan.hops(), asking: plan.asking(retries), hasty: None }
    }
}
