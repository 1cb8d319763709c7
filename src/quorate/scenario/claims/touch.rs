//! Determines which message or node each manual action actually affected in a run.

use crate::model::{NodeId, Time};
use crate::scenario::Scenario;
use crate::sim::{
    Detail, Intervention, Journey, Journeys, Kind, Loss, MessageName, Progress, Record, Trace, Which,
};

/// The number of events to simulate per call of `advance` when running a scenario to find its messages' names.
const SLICE: u32 = 10_000;

impl Scenario {
    /// Returns whether any manual action identifies its message by number, as older scenario files do.
    #[must_use]
    pub fn has_numbers(&self) -> bool {
        self.interventions.iter().any(is_numbered)
    }

    /// Returns a copy whose manual actions identify messages by name instead of by number. Runs the scenario to
    /// find the names.
    #[must_use]
    pub fn named(&self) -> Self {
        let one = |scenario: &Self| {
            if !scenario.has_numbers() {
                return scenario.clone();
            }
            let mut run = scenario.run();
            while run.advance(SLICE) == Progress::Running {}
            scenario.with_names(run.trace())
        };
        let named = one(self);
        named.swapped().and_then(|other| one(&other).swapped()).unwrap_or(named)
    }

    /// Returns a copy whose manual actions identify messages by name, using the scenario's `trace`. A number is
    /// kept if the trace does not contain the message. It is also kept for a dropped message that may have a
    /// duplicate, because dropping by number drops the duplicate too.
    #[must_use]
    pub fn with_names(&self, trace: &Trace) -> Self {
        let mut named = self.clone();
        for hand in &mut named.interventions {
            let Some(Which::Numbered(number)) = hand.message() else { continue };
            let name = trace.numbered(number, self.spec());
            if let Some(name) = name.filter(|_| !self.takes_a_copy_along(hand)) {
                *hand = hand.with_message(name.into());
            }
        }
        named
    }

    /// Starts searching the trace for the messages that the manual actions refer to.
    #[must_use]
    pub fn journeys(&self, trace: &Trace) -> Journeys {
        let touched: Vec<Which> = self.interventions.iter().filter_map(Intervention::message).collect();
        Journeys::new(&touched, trace, self.spec())
    }

    /// Returns, for each manual action, the time at which its message was sent or its node was affected. An entry
    /// is `None` if the message does not exist or the action had no effect. The search in `journeys` must be
    /// finished.
    #[must_use]
    pub fn hits_of(&self, trace: &Trace, journeys: &Journeys) -> Vec<Option<Time>> {
        let records = trace.records();
        let of_message = |hand: &Intervention, which: Which| {
            let Journey { sent: place, end } = journeys.of(which, trace, self.spec())?;
            let end = || end.map(|end| &records[end]);
            let is_held_for_good = || {
                let holds = |other: &&Intervention| matches!(other, Intervention::Hold { until: None, .. });
                self.interventions.iter().filter(holds).any(|other| other.message() == Some(which))
            };
            let is_dropped = |end: &Record| matches!(end.detail(), Detail::Vanish { why: Loss::Hand, .. });
            let is_in_vain = match *hand {
                // The drop has no effect if the message arrived or was lost for another reason.
                Intervention::Drop { .. } => end().is_some_and(|end| !is_dropped(end)),
                Intervention::Hold { at, .. } => end().is_some_and(|end| end.at() < at),
                // A message can be duplicated only once. Duplicates and lost messages cannot be duplicated.
                Intervention::Duplicate { .. } => {
                    let is_copy = matches!(which, Which::Named(MessageName { copy: true, .. }));
                    let is_lost = |end: &Record| end.kind == Kind::Vanish;
                    is_copy || end().is_some_and(is_lost) || self.is_doubled_anew(hand)
                }
                // The receiver may be down, or it may be paused and receive the message later.
                Intervention::Deliver { at, .. } => {
                    end().is_none_or(|end| (end.kind, end.at()) != (Kind::Arrive, at))
                }
                Intervention::Delay { .. } => {
                    is_held_for_good() || end().is_some_and(|end| end.kind == Kind::Vanish)
                }
                Intervention::Timeout { .. } | Intervention::PutOff { .. } | Intervention::Propose { .. } => {
                    false
                }
            };
            Some(records[place].at()).filter(|_| !is_in_vain)
        };
        let of_node = |node: NodeId, at: Time, works: fn(Detail) -> bool| {
            let from = records.partition_point(|record| record.at() < at);
            let then = records[from..].iter().take_while(|record| record.at() == at);
            let mut own = then.filter(|record| record.node == node);
            own.any(|record| works(record.detail())).then_some(at)
        };
        let hit = |hand: &Intervention| match *hand {
            Intervention::Drop { message, .. }
            | Intervention::Deliver { message, .. }
            | Intervention::Hold { message, .. }
            | Intervention::Delay { message, .. }
            | Intervention::Duplicate { message, .. } => of_message(hand, message),
            Intervention::Timeout { node, at, .. } | Intervention::PutOff { node, at, .. } => {
                of_node(node, at, |detail| matches!(detail, Detail::Hand { in_vain: None, .. }))
            }
            Intervention::Propose { node, at, .. } => {
                of_node(node, at, |detail| matches!(detail, Detail::Call { .. }))
            }
        };
        self.interventions.iter().map(hit).collect()
    }

    /// Returns whether a later manual action duplicates the same message and therefore overrides this one.
    fn is_doubled_anew(&self, hand: &Intervention) -> bool {
        let doubles = |other: &&Intervention| {
            matches!(other, Intervention::Duplicate { .. }) && other.message() == hand.message()
        };
        self.interventions.iter().rfind(doubles).is_some_and(|last| !std::ptr::eq(last, hand))
    }

    fn takes_a_copy_along(&self, hand: &Intervention) -> bool {
        let doubles = |other: &Intervention| {
            matches!(other, Intervention::Duplicate { .. }) && other.message() == hand.message()
        };
        matches!(hand, Intervention::Drop { .. })
            && (self.network.duplicate_ppm > 0 || self.interventions.iter().any(doubles))
    }
}

fn is_numbered(hand: &Intervention) -> bool {
    matches!(hand.message(), Some(Which::Numbered(_)))
}
