//! Decides what an exploration shows about a scenario, of which the explorer may model only a part.

use crate::explore::{Bounds, ExplorationStatus, Explorer};
use crate::model::{Lang, Op, said};
use crate::scenario::{LocalizedText, Scenario, fields_ignored_by_explorer};
use crate::sim::{FaultKind, ManualAction, Shutdown};
use crate::verdict::Judgement;

/// The behaviour of a scenario that an exploration does not cover. The default, for a specification, is none.
#[derive(Default)]
pub(crate) struct Unexplored {
    /// The fields that the explorer cannot model.
    fields: Vec<&'static str>,
    /// The number of crashes in the scenario, if the bounds allow fewer.
    crashes: Option<usize>,
    /// The field that duplicates messages, if the bounds allow no duplicates.
    duplicates: Option<&'static str>,
    /// The field that sends reads, if the bounds allow no reads.
    reads: Option<&'static str>,
    /// Whether failovers depend on time or on an operator.
    failovers: bool,
    /// Why the scenario may not run as it reads.
    warning: Option<LocalizedText>,
}

impl Unexplored {
    /// Compares a scenario with the bounds. Delays, pauses, partitions and lost messages are always covered, because
    /// the explorer may deliver any message arbitrarily late. The bounds replace the scenario's requests and timers.
    pub(crate) fn of(scenario: &Scenario, bounds: Bounds) -> Self {
        let (mut fields, mut crashes, mut is_fault_unmodelled) =
            (fields_ignored_by_explorer(scenario), 0, false);
        for fault in scenario.faults.iter().filter(|fault| fault.enabled) {
            match fault.kind {
                FaultKind::Crash { amnesia, shutdown, .. } => {
                    crashes += 1;
                    is_fault_unmodelled |= amnesia || shutdown == Shutdown::Clean;
                }
                FaultKind::AgentPause { .. } | FaultKind::DiskStall { .. } | FaultKind::Jump { .. } => {
                    is_fault_unmodelled = true;
                }
                FaultKind::Pause { .. }
                | FaultKind::Partition { .. }
                | FaultKind::Cut { .. }
                | FaultKind::Slow { .. }
                | FaultKind::Loss { .. } => {}
            }
        }
        fields.extend(is_fault_unmodelled.then_some("faults"));
        let by_hand =
            scenario.manual_actions.iter().any(|action| matches!(action, ManualAction::Duplicate { .. }));
        let duplicates =
            (scenario.network.duplicate_ppm > 0).then_some("network").or(by_hand.then_some("by_hand"));
        let is_read =
            |action: &ManualAction| matches!(action, ManualAction::Propose { op: Op::Read { .. }, .. });
        let by_hand = scenario.manual_actions.iter().any(is_read).then_some("by_hand");
        let reads = scenario.clients.iter().any(|client| client.reads > 0).then_some("clients").or(by_hand);
        Self {
            reads: reads.filter(|_| bounds.reads == 0),
            fields,
            crashes: (crashes > bounds.crashes.into()).then_some(crashes),
            duplicates: duplicates.filter(|_| bounds.duplicates == 0),
            failovers: scenario.entry.failover_duration.is_some(),
            warning: scenario.warnings().into_iter().next(),
        }
    }

    /// Returns the scenario's fields that are not fully explored.
    #[cfg(feature = "cli")]
    pub(crate) fn fields(&self) -> Vec<&'static str> {
        let mut fields = self.fields.clone();
        fields.extend(self.crashes.map(|_| "faults").filter(|field| !self.fields.contains(field)));
        fields.extend(self.duplicates.into_iter().chain(self.reads));
        fields.dedup();
        fields
    }

    /// Returns whether the explorer has visited every state that the specification or the scenario can reach.
    pub(crate) fn is_exhausted(&self, explorer: &Explorer) -> bool {
        explorer.progress() == ExplorationStatus::Complete && self.gaps(Lang::En).next().is_none()
    }

    /// Judges an exploration.
    pub(crate) fn judge(&self, explorer: &Explorer) -> Judgement {
        match explorer.violation() {
            Some(_) => Judgement::Failed,
            None if self.is_exhausted(explorer) => Judgement::Passed,
            None => Judgement::NoVerdict,
        }
    }

    /// Describes the explorer's results so far, and what keeps them from being a verdict.
    pub(crate) fn describe(&self, explorer: &Explorer, lang: Lang) -> String {
        let is_partial = explorer.progress() == ExplorationStatus::Complete && !self.is_exhausted(explorer);
        let status = if is_partial {
            said!(lang, "Only a part of the scenario was explored.")
        } else {
            explorer.sentence(lang)
        };
        let gaps = self.gaps(lang).filter(|_| explorer.violation().is_none());
        Vec::from_iter(std::iter::once(status).chain(gaps)).join(lang.marks().space)
    }

    fn gaps(&self, lang: Lang) -> impl Iterator<Item = String> {
        let fields =
            Vec::from_iter(self.fields.iter().map(|field| format!("`{field}`"))).join(lang.marks().list);
        let gaps = [
            (!fields.is_empty()).then(|| {
                said!(lang, "There is no verdict, because the explorer cannot model these parts of the scenario: {fields}.", fields)
            }),
            self.crashes.map(|count| {
                said!(lang, "To cover the scenario's crashes, raise the bound on crashes to {count}.", count)
            }),
            self.duplicates.map(|_| {
                said!(lang, "To cover the scenario's duplicated messages, raise the bound on duplicates.")
            }),
            self.reads.map(|_| said!(lang, "To cover the scenario's reads, raise the bound on reads.")),
            self.failovers.then(|| {
                said!(lang, "There is no verdict, because the explorer does not model time or operator actions, and so misses failovers.")
            }),
            self.warning.as_ref().map(|warning| warning.get(lang).to_owned()),
        ];
        gaps.into_iter().flatten()
    }
}
