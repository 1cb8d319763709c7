//! Indexes the events that claims count. One pass over a run serves any number of claims, and can be made
//! incrementally. A claim's time window is then found by binary search.

use super::claim::{Claim, Faults, What, Where};
use crate::model::{Fate, NodeId, NodeSet, Outcome, Time};
use crate::scenario::format::{fault, hand};
use crate::scenario::{site_member, stands_for};
use crate::sim::{Cluster, Detail, Kind, Record};
use std::collections::BTreeMap;

/// An event that a claim counts: its time, its event number and its node, if any.
pub(in crate::scenario) type Hit = (Time, u32, Option<NodeId>);

/// The number of trace records, and of client operations, that each call to [`OccurrenceIndex::advance`] reads.
const SLICE: usize = 1_000;

/// An index of the events in a run that a set of claims counts.
#[derive(Debug)]
pub struct Census {
    lists: Vec<List>,
    /// The kinds of trace record to scan for the claims, apart from the records of fired protocol rules.
    kinds: Vec<Kind>,
    /// For each protocol rule, indexed by its code, whether a claim counts its firings. Empty if no claim counts rules.
    rules: Vec<bool>,
    /// The number of trace records, and of client operations, read so far.
    read: usize,
}

/// The occurrences of one kind of event.
#[derive(Debug)]
struct List {
    what: What,
    /// The occurrences so far, in order.
    hits: Vec<Hit>,
    /// The last role and epoch of each node.
    roles: BTreeMap<NodeId, (u8, u32)>,
    /// The nodes at which each slot was decided.
    slots: BTreeMap<u32, NodeSet>,
}

impl Census {
    /// Starts indexing a run. The index supports `claims`, and any claims that differ from them only in their bounds.
    #[must_use]
    pub fn new(claims: &[Claim], run: &dyn Cluster) -> Self {
        let mut census = Self { lists: Vec::new(), kinds: Vec::new(), rules: Vec::new(), read: 0 };
        for Claim { what, .. } in claims {
            if census.lists.iter().any(|list| list.what == *what) {
                continue;
            }
            census.lists.push(List::new(*what, run));
            if let What::Rule { rule, .. } = *what {
                census.rules.resize(usize::from(u8::MAX) + 1, false);
                for (code, is_needed) in (0..=u8::MAX).zip(&mut census.rules) {
                    *is_needed |= is_named_alike(code, rule, run);
                }
            } else if let Some(kind) = kind_of(*what) {
                census.kinds.push(kind);
            }
        }
        census
    }

    /// Builds the complete index in one call.
    #[must_use]
    pub fn of(claims: &[Claim], run: &dyn Cluster) -> Self {
        let mut census = Self::new(claims, run);
        while !census.advance(run) {}
        census
    }

    /// Indexes the next slice of the run, and returns whether the index is complete.
    pub fn advance(&mut self, run: &dyn Cluster) -> bool {
        let (trace, slice) = (run.trace(), self.read..self.read + SLICE);
        self.read = slice.end;
        let mut is_complete = true;
        if !(self.kinds.is_empty() && self.rules.is_empty()) {
            let (places, records) = (trace.select(slice.clone(), &self.kinds, &self.rules), trace.records());
            for list in &mut self.lists {
                let Some(kind) = kind_of(list.what) else { continue };
                // The record of a fault does not name the nodes that it hits.
                let nodes = meant(list.what.node().filter(|_| kind != Kind::Fault), run);
                for &place in &places {
                    let record = &records[place];
                    if record.kind == kind && nodes.contains(record.node) {
                        list.read(place, record, run);
                    }
                }
            }
            is_complete = records.len() <= slice.end;
        }
        for list in &mut self.lists {
            let What::Answered { client, node } = list.what else { continue };
            let (operations, nodes) = (run.history().operations(), meant(node, run));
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
    pub(in crate::scenario) fn counted(&self, claim: &Claim, run: &dyn Cluster) -> &[Hit] {
        let list = self.lists.iter().find(|list| list.what == claim.what);
        debug_assert!(list.is_some(), "the census was not made for {claim:?}");
        let hits = list.map(|list| list.hits.as_slice()).unwrap_or_default();
        let by = claim.by.unwrap_or(run.end());
        let hits = &hits[..hits.partition_point(|(at, ..)| *at <= by)];
        &hits[hits.partition_point(|(at, ..)| *at < claim.from)..]
    }
}

/// Resolves a claim's node or site ID to a set of nodes. `None` means all nodes.
fn meant(id: Option<NodeId>, run: &dyn Cluster) -> NodeSet {
    id.map_or(NodeSet::from_bits(u128::MAX), |id| stands_for(id, &run.plan().rule.topology().sites))
}

/// Returns the kind of trace record that holds these events, or `None` if they do not come from the trace.
const fn kind_of(what: What) -> Option<Kind> {
    match what {
        What::Role { .. } => Some(Kind::Role),
        What::Rule { .. } => Some(Kind::Because),
        What::Decided { .. } => Some(Kind::Decide),
        What::Fault { .. } => Some(Kind::Fault),
        What::Violated(_) | What::Stuck(_) | What::Reached(_) | What::Hand(_) | What::Answered { .. } => None,
    }
}

/// Returns whether two rules have the same name, which can happen in nested protocols.
fn is_named_alike(one: u8, other: u8, run: &dyn Cluster) -> bool {
    let name = |code: u8| run.spec().rules.get(usize::from(code)).map(|word| word.name);
    one == other || name(one) == name(other)
}

impl List {
    /// Creates a list. Events that the run already lists, such as violations and manual actions, are added immediately.
    fn new(what: What, run: &dyn Cluster) -> Self {
        let mut list = Self { what, hits: Vec::new(), roles: BTreeMap::new(), slots: BTreeMap::new() };
        for (at, event, _) in what.witnesses(run) {
            list.add((at, event, None));
        }
        if let What::Reached(property) = what {
            for standing in run.standings() {
                if let Fate::True { at, event, node } = standing.fate
                    && standing.word.id == property.id
                {
                    list.add((at, event, node));
                }
            }
        } else if let What::Hand(name) = what {
            for hand in &run.plan().interventions {
                if name.is_none_or(|name| hand::Hand::tag(hand) == name) {
                    // Delays and duplicates have no time of their own; they are counted at the start of the run.
                    let at = hand.at().unwrap_or_default();
                    list.add((at, run.trace().events_until(at), None));
                }
            }
        }
        list
    }

    /// Inserts an occurrence in time order. Occurrences arrive nearly sorted, so this is faster than sorting.
    fn add(&mut self, hit: Hit) {
        let last = self.hits.iter().rposition(|(at, event, _)| (*at, *event) <= (hit.0, hit.1));
        self.hits.insert(last.map_or(0, |last| last + 1), hit);
    }

    /// Adds the record at index `place` if it matches. The caller has already checked its kind and node.
    fn read(&mut self, place: usize, record: &Record, run: &dyn Cluster) {
        let mut node = Some(record.node);
        let counts = match (self.what, record.detail()) {
            (What::Role { role, .. }, Detail::Role { role: taken, epoch, .. }) => {
                self.roles.insert(record.node, (taken, epoch)) != Some((taken, epoch)) && taken == role
            }
            (What::Rule { rule, .. }, Detail::Because { rule: fired }) => {
                is_named_alike(fired.code, rule, run)
            }
            (What::Decided { at, value }, Detail::Decide { slot, command })
                if value.is_none() || command.op.value() == value =>
            {
                // A slot counts once: when it is decided at enough nodes.
                let needed = if at == Where::Everywhere { run.rule().nodes() } else { 1 };
                let nodes = self.slots.entry(slot.0).or_default();
                let is_enough = !nodes.contains(record.node) && nodes.len() + 1 == needed;
                nodes.insert(record.node);
                is_enough
            }
            (What::Fault { which, node: wanted }, Detail::Fault { which: index, opens: true }) => {
                node = wanted.filter(|id| site_member(*id).is_none());
                run.faults().get(index).is_some_and(|planned| {
                    let is_meant = match which {
                        Faults::Nth(number) => index + 1 == number as usize,
                        Faults::Kind(name) => planned.kind.name() == name,
                        Faults::Any => true,
                    };
                    let hits = |node| fault::hits(&planned.kind, node, run.rule().nodes());
                    is_meant && (wanted.is_none() || meant(wanted, run).iter().any(hits))
                })
            }
            _ => false,
        };
        if counts {
            self.hits.push((record.at(), run.trace().event_of(place), node));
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
        let census = Census::of(&claims, run);
        assert!(census.read > SLICE);
        for claim in &claims {
            let hits = census.counted(claim, run);
            assert_eq!(hits, Census::of(&[*claim], run).counted(claim, run), "{claim:?}");
            assert!(hits.is_sorted_by_key(|(at, event, _)| (*at, *event)), "{claim:?}");
        }
        let answered = Claim { from, ..Claim::once(What::Answered { client: None, node: None }) };
        let answers = run.history().operations().iter().filter_map(|operation| operation.returned);
        let count = answers.filter(|(at, _, outcome)| *at >= from && *outcome != Outcome::Unknown).count();
        assert!(count > 0);
        assert_eq!(census.counted(&answered, run).len(), count);
    }
}
