//! Compares interventions with a run: what each of them really affected.

use crate::model::{NodeId, Time};
use crate::scenario::Scenario;
use crate::sim::{
    Detail, Intervention, Journey, Journeys, Kind, Loss, MessageName, Progress, Record, Trace, Which,
};

/// Events computed per call of `advance`.
const SLICE: u32 = 10_000;

impl Scenario {
    /// Whether a message of an intervention is given by its number, as in older documents.
    #[must_use]
    pub fn has_numbers(&self) -> bool {
        self.interventions.iter().any(is_numbered)
    }

    /// The same scenario with numbered messages replaced by named ones. The scenario is run to find the
    /// names.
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

    /// The same scenario with numbered messages replaced by named ones, taken from `trace`, the trace of its
    /// run. A number stays if the trace does not contain the message, or if the message is dropped and may
    /// have a duplicate: dropping by number drops the duplicate as well.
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

    /// Begins the search for the messages of the interventions.
    #[must_use]
    pub fn journeys(&self, trace: &Trace) -> Journeys {
        let touched: Vec<Which> = self.interventions.iter().filter_map(Intervention::message).collect();
        Journeys::new(&touched, trace, self.spec())
    }

    /// For each intervention, when its message was sent or its node was touched; `None` if there is no such
    /// message, or if the intervention has no effect. The search of `journeys` must be finished.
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
                // The message was lost in another way, so it was not dropped by hand.
                Intervention::Drop { .. } => end().is_some_and(|end| !is_dropped(end)),
                Intervention::Hold { at, .. } => end().is_some_and(|end| end.at() < at),
                // A message can be duplicated once. Neither a duplicate nor a message lost by the network can
                // be.
                Intervention::Duplicate { .. } => {
                    let is_copy = matches!(which, Which::Named(MessageName { copy: true, .. }));
                    let is_lost = |end: &Record| end.kind == Kind::Vanish;
                    is_copy || end().is_some_and(is_lost) || self.is_doubled_anew(hand)
                }
                // The receiver may be down, or paused: then it takes the message later.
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

    /// Whether a later intervention duplicates the same message; then only that one counts.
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
