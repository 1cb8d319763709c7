//! Determines which message or node each manual action actually affected in a run.

use crate::model::{NodeId, Time};
use crate::scenario::Scenario;
use crate::sim::{
    LossReason, ManualAction, MessageName, MessageRecordSearch, MessageRecords, MessageSelector, Progress,
    Record, RecordDetail, RecordKind, Trace,
};

/// The number of events to simulate per call of `advance` when running a scenario to find its messages' names.
const EVENTS_PER_SLICE: u32 = 10_000;

impl Scenario {
    /// Returns whether any manual action identifies its message by number, as older scenario files do.
    #[must_use]
    pub fn has_numbered_messages(&self) -> bool {
        self.manual_actions.iter().any(uses_message_number)
    }

    /// Returns a copy whose manual actions identify messages by name instead of by number. Runs the scenario to
    /// find the names.
    #[must_use]
    pub fn with_named_messages(&self) -> Self {
        let one = |scenario: &Self| {
            if !scenario.has_numbered_messages() {
                return scenario.clone();
            }
            let mut run = scenario.run();
            while run.advance(EVENTS_PER_SLICE) == Progress::Running {}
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
        for action in &mut named.manual_actions {
            let Some(MessageSelector::Numbered(number)) = action.message() else { continue };
            let name = trace.numbered(number, self.spec());
            if let Some(name) = name.filter(|_| !self.may_also_drop_duplicate(action)) {
                *action = action.with_message(name.into());
            }
        }
        named
    }

    /// Starts searching the trace for the messages that the manual actions refer to.
    #[must_use]
    pub fn start_message_search(&self, trace: &Trace) -> MessageRecordSearch {
        let touched: Vec<MessageSelector> =
            self.manual_actions.iter().filter_map(ManualAction::message).collect();
        MessageRecordSearch::new(&touched, trace, self.spec())
    }

    /// Returns, for each manual action, the time at which its message was sent or its node was affected. An entry
    /// is `None` if the message does not exist or the action had no effect. The search in `journeys` must be
    /// finished.
    #[must_use]
    pub fn manual_action_times(&self, trace: &Trace, journeys: &MessageRecordSearch) -> Vec<Option<Time>> {
        let records = trace.records();
        let of_message = |action: &ManualAction, which: MessageSelector| {
            let MessageRecords { sent: place, end } = journeys.of(which, trace, self.spec())?;
            let end = || end.map(|end| &records[end]);
            let is_held_forever = || {
                let holds = |other: &&ManualAction| matches!(other, ManualAction::Hold { until: None, .. });
                self.manual_actions.iter().filter(holds).any(|other| other.message() == Some(which))
            };
            let is_dropped =
                |end: &Record| matches!(end.detail(), RecordDetail::Vanish { why: LossReason::Hand, .. });
            let has_no_effect = match *action {
                // The drop has no effect if the message arrived or was lost for another reason.
                ManualAction::Drop { .. } => end().is_some_and(|end| !is_dropped(end)),
                ManualAction::Hold { at, .. } => end().is_some_and(|end| end.at() < at),
                // A message can be duplicated only once. Duplicates and lost messages cannot be duplicated.
                ManualAction::Duplicate { .. } => {
                    let is_copy = matches!(which, MessageSelector::Named(MessageName { copy: true, .. }));
                    let is_lost = |end: &Record| end.kind == RecordKind::Vanish;
                    is_copy || end().is_some_and(is_lost) || self.is_duplicated_again_later(action)
                }
                // The receiver may be down, or it may be paused and receive the message later.
                ManualAction::Deliver { at, .. } => {
                    end().is_none_or(|end| (end.kind, end.at()) != (RecordKind::Arrive, at))
                }
                ManualAction::Delay { .. } => {
                    is_held_forever() || end().is_some_and(|end| end.kind == RecordKind::Vanish)
                }
                ManualAction::Timeout { .. } | ManualAction::PutOff { .. } | ManualAction::Propose { .. } => {
                    false
                }
            };
            (!has_no_effect).then_some(records[place].at())
        };
        let of_node = |node: NodeId, at: Time, works: fn(RecordDetail) -> bool| {
            let from = records.partition_point(|record| record.at() < at);
            let then = records[from..].iter().take_while(|record| record.at() == at);
            let mut own = then.filter(|record| record.node == node);
            own.any(|record| works(record.detail())).then_some(at)
        };
        let hit = |action: &ManualAction| match *action {
            ManualAction::Drop { message, .. }
            | ManualAction::Deliver { message, .. }
            | ManualAction::Hold { message, .. }
            | ManualAction::Delay { message, .. }
            | ManualAction::Duplicate { message, .. } => of_message(action, message),
            ManualAction::Timeout { node, at, .. } | ManualAction::PutOff { node, at, .. } => {
                of_node(node, at, |detail| matches!(detail, RecordDetail::Hand { in_vain: None, .. }))
            }
            ManualAction::Propose { node, at, .. } => {
                of_node(node, at, |detail| matches!(detail, RecordDetail::Call { .. }))
            }
        };
        self.manual_actions.iter().map(hit).collect()
    }

    /// Returns whether a later manual action duplicates the same message and therefore overrides this one.
    fn is_duplicated_again_later(&self, action: &ManualAction) -> bool {
        let doubles = |other: &&ManualAction| {
            matches!(other, ManualAction::Duplicate { .. }) && other.message() == action.message()
        };
        self.manual_actions.iter().rfind(doubles).is_some_and(|last| !std::ptr::eq(last, action))
    }

    fn may_also_drop_duplicate(&self, action: &ManualAction) -> bool {
        let doubles = |other: &ManualAction| {
            matches!(other, ManualAction::Duplicate { .. }) && other.message() == action.message()
        };
        matches!(action, ManualAction::Drop { .. })
            && (self.network.duplicate_ppm > 0 || self.manual_actions.iter().any(doubles))
    }
}

fn uses_message_number(action: &ManualAction) -> bool {
    matches!(action.message(), Some(MessageSelector::Numbered(_)))
}
