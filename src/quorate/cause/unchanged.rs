//! Finds why an edit makes no difference to the outcome.

use super::boundary::RunPair;
use super::edit::{EditedRuns, changes_quorums};
use super::reason::{QuorumReason, Reason};
use crate::explain::Focus;
use crate::model::{COPIES, NodeId, NodeSet, Time};
use crate::scenario::{LocalizedText, ScenarioDifference};
use crate::verdict::Impairment;

/// The most nodes for which two quorum rules are compared on every set of nodes.
const NODES_COMPARED_MAX: usize = 12;

impl EditedRuns<'_> {
    /// Returns why the edits make no difference. `failure` is a failure that both runs have.
    pub(super) fn no_difference(self, failure: Option<&Focus>) -> Option<Reason> {
        let RunPair { edited, original } = self.runs;
        let parted = self.runs.parted_at();
        let remaining = failure
            .and_then(|focus| edited.reason_for(&focus.subject))
            .filter(|reason| !matches!(reason, Reason::Witness(_)));
        if self.edits.iter().any(changes_quorums) {
            let margin = || edited.summary.impairments.iter().find_map(|fault| self.margin(fault.from));
            let identical = parted.is_none().then_some(Reason::Identical);
            return self
                .unaffected_quorums()
                .map(Reason::Quorums)
                .or(remaining)
                .or_else(margin)
                .or(identical);
        }
        let Some(parted) = parted else { return Some(self.idle_edit().unwrap_or(Reason::Identical)) };
        let violation = edited.cluster.violations().first().map(|violation| violation.at);
        if let Some(at) = violation.filter(|at| *at < parted) {
            return Some(Reason::AfterViolation { at, parted });
        }
        match edited.summary.impairments.iter().find(|fault| !original.summary.impairments.contains(fault)) {
            Some(fault) if failure.is_none() || self.added_fault().is_some() => {
                self.harmless(*fault).or(remaining)
            }
            Some(fault) => edited.lease_reason(*fault).or(remaining),
            None => remaining,
        }
    }

    /// Returns why new weights or thresholds cannot matter.
    fn unaffected_quorums(self) -> Option<QuorumReason> {
        let [now, before] = [self.runs.edited, self.runs.original].map(|run| run.cluster.rule());
        let has_same_quorums = || {
            let sets = (0..1_u32 << now.nodes()).map(|bits| {
                NodeId::all(now.nodes()).filter(|node| bits >> node.index() & 1 == 1).collect::<NodeSet>()
            });
            sets.into_iter().all(|set| {
                (0..now.phases()).all(|phase| now.is_quorum(phase, set) == before.is_quorum(phase, set))
            })
        };
        let is_weighted = || {
            let window = self.runs.edited.read_rounds(Time(0), self.runs.edited.summary.end);
            window
                .all
                .rounds
                .iter()
                .any(|round| round.tally().is_some_and(|tally| tally.count.weights.is_some()))
        };
        if self.runs.edited.summary.configuration.is_unanimous() {
            Some(QuorumReason::Unanimous)
        } else if self.has_same_trace() && !is_weighted() {
            Some(QuorumReason::Unweighted)
        } else {
            let is_comparable =
                now.nodes() == before.nodes() && now.nodes() <= NODES_COMPARED_MAX && now.phases() > 0;
            (is_comparable && self.edits.iter().all(changes_quorums) && has_same_quorums())
                .then_some(QuorumReason::SameQuorums)
        }
    }

    fn has_same_trace(self) -> bool {
        self.runs.edited.cluster.trace().records() == self.runs.original.cluster.trace().records()
    }

    /// Returns why the only edit does not alter any message or step.
    fn idle_edit(self) -> Option<Reason> {
        let RunPair { edited, original } = self.runs;
        match *self.edits {
            [ScenarioDifference::Setting(index)] if self.has_same_trace() => {
                let name = edited.scenario.spec().settings[index].name;
                Some(Reason::UnusedSetting(LocalizedText::each(|lang| name.get(lang).to_owned())))
            }
            [ScenarioDifference::Fault((Some(old), Some(new)))] => {
                let (old, new) = (original.scenario.faults.get(old)?, edited.scenario.faults.get(new)?);
                let end = edited.summary.end;
                let [old_end, new_end] =
                    [old, new].map(|fault| fault.until.map_or(end, |until| until.min(end)));
                let (one, other) = match (old.from == new.from, old_end == new_end) {
                    (false, true) => (old.from, new.from),
                    (true, false) => (old_end, new_end),
                    (true, true) | (false, false) => return None,
                };
                (old.kind == new.kind).then(|| Reason::IdleFault(one.min(other), one.max(other)))
            }
            _ => None,
        }
    }

    /// Returns why a fault that was added or moved does no more harm than before.
    fn harmless(self, fault: Impairment) -> Option<Reason> {
        let edited = self.runs.edited;
        let requests = &edited.summary.requests;
        let is_after_requests = !requests.is_empty()
            && requests.iter().all(|one| one.ended_at().is_some_and(|at| at <= fault.from));
        edited
            .lease_reason(fault)
            .or_else(|| self.margin(fault.from))
            .or(is_after_requests.then_some(Reason::AfterRequests(fault)))
    }

    /// Returns the votes that remain at a time, if faults take some away and yet there is no outage.
    fn margin(self, at: Time) -> Option<Reason> {
        let (run, summary) = (self.runs.edited, &self.runs.edited.summary);
        // Twins vote twice, and a key’s replicas are only some of the nodes.
        let has_one_electorate = run.scenario.twins.is_empty() && run.scenario.settings.get(COPIES).is_none();
        let (votes, needed, total) = run
            .connectivity(at)
            .vote_margin()
            .filter(|(votes, _, total)| votes < total && has_one_electorate)?;
        let faults = summary.impairments.iter().copied().filter(|fault| fault.overlaps(at, at)).collect();
        summary.outages.iter().all(|outage| !outage.covers(at)).then_some(Reason::Margin {
            faults,
            votes,
            needed,
            total,
        })
    }
}
