//! Indexes the events that claims count. One pass over a run serves any number of claims, and can be made
//! incrementally. A claim's time window is then found by binary search.

use super::claim::{Claim, DecisionScope, EventPattern, FaultSelector};
use crate::model::{NodeId, NodeSet, Outcome, PropertyStatus, Span, Time};
use crate::scenario::format::{fault, manual_action};
use crate::scenario::{resolve_node_or_site, site_member};
use crate::sim::{Record, RecordDetail, RecordKind, SimulatedRun};
use crate::verdict::{Outage, RequestSummary, RunSummary};
use std::collections::BTreeMap;

/// An event that a claim counts: its time, its event number and its node, if any.
pub(in crate::scenario) type Occurrence = (Time, u32, Option<NodeId>);

/// The number of trace records, and of client operations, that each call to [`OccurrenceIndex::advance`] reads.
const RECORDS_PER_SLICE: usize = 1_000;

/// An index of the events in a run that a set of claims counts.
#[derive(Debug, Default)]
pub struct OccurrenceIndex {
    lists_by_pattern: Vec<OccurrenceList>,
    /// The kinds of trace record to scan for the claims, apart from the records of fired protocol rules.
    needed_record_kinds: Vec<RecordKind>,
    /// For each protocol rule, indexed by its code, whether a claim counts its firings. Empty if no claim counts rules.
    needed_rules: Vec<bool>,
    /// The number of trace records, and of client operations, read so far.
    scan_position: usize,
}

/// The occurrences of one kind of event.
#[derive(Debug)]
struct OccurrenceList {
    pattern: EventPattern,
    /// The occurrences so far, in order.
    occurrences: Vec<Occurrence>,
    /// The last role and epoch of each node.
    last_roles: BTreeMap<NodeId, (u8, u32)>,
    /// The nodes at which each slot was decided.
    deciders_by_slot: BTreeMap<u32, NodeSet>,
}

impl OccurrenceIndex {
    /// Starts indexing a run. The index supports `claims`, and any claims that differ from them only in their bounds.
    #[must_use]
    pub fn new(claims: &[Claim], run: &dyn SimulatedRun) -> Self {
        let mut census = Self::default();
        for Claim { what, .. } in claims {
            if census.lists_by_pattern.iter().any(|list| list.pattern == *what) {
                continue;
            }
            census.lists_by_pattern.push(OccurrenceList::new(*what, run));
            if let EventPattern::Rule { rule, .. } = *what {
                census.needed_rules.resize(usize::from(u8::MAX) + 1, false);
                for (code, is_needed) in (0..=u8::MAX).zip(&mut census.needed_rules) {
                    *is_needed |= have_same_rule_name(code, rule, run);
                }
            } else if let Some(kind) = record_kind_for(*what) {
                census.needed_record_kinds.push(kind);
            }
        }
        census
    }

    /// Builds the complete index in one call.
    #[must_use]
    pub fn of(claims: &[Claim], run: &dyn SimulatedRun) -> Self {
        let mut census = Self::new(claims, run);
        while !census.advance(run) {}
        census
    }

    /// Indexes the next slice of the run, and returns whether the index is complete.
    pub fn advance(&mut self, run: &dyn SimulatedRun) -> bool {
        let (trace, slice) = (run.trace(), self.scan_position..self.scan_position + RECORDS_PER_SLICE);
        self.scan_position = slice.end;
        let mut is_complete = true;
        if !(self.needed_record_kinds.is_empty() && self.needed_rules.is_empty()) {
            let (places, records) =
                (trace.select(slice.clone(), &self.needed_record_kinds, &self.needed_rules), trace.records());
            for list in &mut self.lists_by_pattern {
                let Some(kind) = record_kind_for(list.pattern) else { continue };
                // The record of a fault does not name the nodes that it hits.
                let nodes = resolve_nodes(list.pattern.node().filter(|_| kind != RecordKind::Fault), run);
                for &place in &places {
                    let record = &records[place];
                    if record.kind == kind && nodes.contains(record.node) {
                        list.add_if_matching(place, record, run);
                    }
                }
            }
            is_complete = records.len() <= slice.end;
        }
        for list in &mut self.lists_by_pattern {
            let EventPattern::Answered { client, node } = list.pattern else { continue };
            let (operations, nodes) = (run.history().operations(), resolve_nodes(node, run));
            for operation in operations.get(slice.start..slice.end.min(operations.len())).unwrap_or_default()
            {
                // A client that gave up waiting was not answered.
                if let Some((at, by, outcome)) = operation.returned
                    && outcome != Outcome::Unknown
                    && nodes.contains(by)
                    && client.is_none_or(|client| operation.command.request.client == client)
                {
                    list.add((at, trace.events_until(at), Some(by)));
                }
            }
            is_complete &= operations.len() <= slice.end;
        }
        is_complete
    }

    /// Returns the occurrences within a claim's time window, in order.
    pub(in crate::scenario) fn occurrences_in_window(
        &self,
        claim: &Claim,
        run: &dyn SimulatedRun,
    ) -> &[Occurrence] {
        let list = self.lists_by_pattern.iter().find(|list| list.pattern == claim.what);
        debug_assert!(list.is_some(), "the census was not made for {claim:?}");
        let hits = list.map(|list| list.occurrences.as_slice()).unwrap_or_default();
        let by = claim.by.unwrap_or(run.end());
        let hits = &hits[..hits.partition_point(|(at, ..)| *at <= by)];
        &hits[hits.partition_point(|(at, ..)| *at < claim.from)..]
    }
}

/// Returns the outages that last longer than `limit`, with the time at which each exceeds it. One that outlasts the run
/// counts by the run's end, unless the cluster is known to recover in time.
pub(super) fn long_outages(summary: &RunSummary, limit: Span) -> impl Iterator<Item = (Time, &Outage)> {
    let is_long = move |outage: &&Outage| {
        let rest = if outage.end_event.is_some() { Some(Span(0)) } else { summary.recovery_time };
        rest.is_none_or(|rest| outage.length().0 + rest.0 > limit.0)
    };
    summary.outages.iter().filter(is_long).map(move |own| ((own.start_time() + limit).min(summary.end), own))
}

/// Returns the writes that are not acknowledged within `limit`, with the time at which each exceeds it.
pub(super) fn slow_writes(
    summary: &RunSummary,
    limit: Span,
) -> impl Iterator<Item = (Time, &RequestSummary)> {
    let writes = summary.requests.iter().filter(|request| request.is_write());
    let due = writes.map(move |write| (write.operation.called + limit, write));
    due.filter(|(due, write)| *due <= summary.end && write.succeeded_at().is_none_or(|at| at > *due))
}

/// Resolves a claim's node or site ID to a set of nodes. `None` means all nodes.
fn resolve_nodes(id: Option<NodeId>, run: &dyn SimulatedRun) -> NodeSet {
    id.map_or(NodeSet::from_bits(u128::MAX), |id| resolve_node_or_site(id, &run.plan().topology.sites))
}

/// Returns the kind of trace record that holds these events, or `None` if they do not come from the trace.
const fn record_kind_for(what: EventPattern) -> Option<RecordKind> {
    match what {
        EventPattern::Role { .. } => Some(RecordKind::Role),
        EventPattern::Rule { .. } => Some(RecordKind::Because),
        EventPattern::Decided { .. } => Some(RecordKind::Decide),
        EventPattern::Fault { .. } => Some(RecordKind::Fault),
        EventPattern::Violated(_)
        | EventPattern::Stuck(_)
        | EventPattern::Reached(_)
        | EventPattern::Hand(_)
        | EventPattern::Outage(_)
        | EventPattern::SlowWrite(_)
        | EventPattern::Answered { .. } => None,
    }
}

/// Returns whether two rules have the same name, which can happen in nested protocols.
fn have_same_rule_name(one: u8, other: u8, run: &dyn SimulatedRun) -> bool {
    let name = |code: u8| run.spec().rules.get(usize::from(code)).map(|word| word.name);
    one == other || name(one) == name(other)
}

impl OccurrenceList {
    /// Creates a list. Events that the run already lists, such as violations and manual actions, are added immediately.
    fn new(pattern: EventPattern, run: &dyn SimulatedRun) -> Self {
        let mut list = Self {
            pattern,
            occurrences: Vec::new(),
            last_roles: BTreeMap::new(),
            deciders_by_slot: BTreeMap::new(),
        };
        for (at, event, _) in pattern.witnesses(run) {
            list.add((at, event, None));
        }
        if let EventPattern::Reached(property) = pattern {
            for standing in run.standings() {
                if let PropertyStatus::True { at, event, node } = standing.fate
                    && standing.word.id == property.id
                {
                    list.add((at, event, node));
                }
            }
        } else if let EventPattern::Hand(name) = pattern {
            for action in &run.plan().manual_actions {
                if name.is_none_or(|name| manual_action::ManualActionForm::tag(action) == name) {
                    // Delays and duplicates have no time of their own; they are counted at the start of the run.
                    let at = action.at().unwrap_or_default();
                    list.add_at(at, run);
                }
            }
        } else if let EventPattern::Outage(limit) = pattern {
            long_outages(&RunSummary::of(run), limit).for_each(|(at, _)| list.add_at(at, run));
        } else if let EventPattern::SlowWrite(limit) = pattern {
            slow_writes(&RunSummary::of(run), limit).for_each(|(at, _)| list.add_at(at, run));
        }
        list
    }

    fn add_at(&mut self, at: Time, run: &dyn SimulatedRun) {
        self.add((at, run.trace().events_until(at), None));
    }

    /// Inserts an occurrence in time order. Occurrences arrive nearly sorted, so this is faster than sorting.
    fn add(&mut self, hit: Occurrence) {
        let last = self.occurrences.iter().rposition(|(at, event, _)| (*at, *event) <= (hit.0, hit.1));
        self.occurrences.insert(last.map_or(0, |last| last + 1), hit);
    }

    /// Adds the record at index `place` if it matches. The caller has already checked its kind and node.
    fn add_if_matching(&mut self, place: usize, record: &Record, run: &dyn SimulatedRun) {
        let mut node = Some(record.node);
        let counts = match (self.pattern, record.detail()) {
            (EventPattern::Role { role, .. }, RecordDetail::Role { role: taken, epoch, .. }) => {
                self.last_roles.insert(record.node, (taken, epoch)) != Some((taken, epoch)) && taken == role
            }
            (EventPattern::Rule { rule, .. }, RecordDetail::Because { rule: fired }) => {
                have_same_rule_name(fired.code, rule, run)
            }
            (EventPattern::Decided { at, value }, RecordDetail::Decide { slot, command })
                if value.is_none() || command.op.value() == value =>
            {
                // A slot counts once: when it is decided at enough nodes.
                let needed = if at == DecisionScope::Everywhere { run.rule().nodes() } else { 1 };
                let nodes = self.deciders_by_slot.entry(slot.0).or_default();
                let is_enough = !nodes.contains(record.node) && nodes.len() + 1 == needed;
                nodes.insert(record.node);
                is_enough
            }
            (
                EventPattern::Fault { which, node: wanted },
                RecordDetail::Fault { which: index, opens: true },
            ) => {
                node = wanted.filter(|id| site_member(*id).is_none());
                run.faults().get(index).is_some_and(|planned| {
                    let is_meant = match which {
                        FaultSelector::Nth(number) => index + 1 == number as usize,
                        FaultSelector::Kind(name) => planned.kind.name() == name,
                        FaultSelector::Any => true,
                    };
                    let hits = |node| fault::affects_node(&planned.kind, node, run.rule().nodes());
                    is_meant && (wanted.is_none() || resolve_nodes(wanted, run).iter().any(hits))
                })
            }
            _ => false,
        };
        if counts {
            self.occurrences.push((record.at(), run.trace().event_of(place), node));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::from_json;
    use crate::sim::Progress;

    #[test]
    fn one_census_counts_for_many_claims_across_slices() {
        let document = r#"{"version": 1, "protocol": "raft", "duration": 8000, "clients": [{"every": 4}]}"#;
        let scenario = from_json(document).expect("a scenario");
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        let (run, from) = (&*run, Time::ms(1_000));
        let claims = scenario.goal_claims(from);
        let census = OccurrenceIndex::of(&claims, run);
        assert!(census.scan_position > RECORDS_PER_SLICE);
        for claim in &claims {
            let hits = census.occurrences_in_window(claim, run);
            assert_eq!(
                hits,
                OccurrenceIndex::of(&[*claim], run).occurrences_in_window(claim, run),
                "{claim:?}"
            );
            assert!(hits.is_sorted_by_key(|(at, event, _)| (*at, *event)), "{claim:?}");
        }
        let answered = Claim { from, ..Claim::once(EventPattern::Answered { client: None, node: None }) };
        let answers = run.history().operations().iter().filter_map(|operation| operation.returned);
        let count = answers.filter(|(at, _, outcome)| *at >= from && *outcome != Outcome::Unknown).count();
        assert!(count > 0);
        assert_eq!(census.occurrences_in_window(&answered, run).len(), count);
    }
}
