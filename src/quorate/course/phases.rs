//! Fault schedules that react to the nodes' behaviour, because fixed times cannot suit every implementation.
//!
//! A schedule is a list of phases. A phase can end at an event, such as an election, and name the node on which the event
//! happened. The scenario is then extended by the next phases and run again from the start. The result is an ordinary
//! scenario with fixed times, which can be saved and minimised.

use crate::model::{NodeId, NodeSet, Time};
use crate::sim::{Record, RecordDetail, RecordKind, SimulatedRun};
use serde::Deserialize;
use serde_json::{Map, Value, json};

pub(super) type JsonObject = Map<String, Value>;

/// Aliases for the first three nodes. In text, an alias is written in braces.
const NODE_ALIASES: [&str; 3] = ["A", "B", "C"];

/// One phase of a schedule. Times are in ms from the start of the phase, and faults last until it ends.
#[derive(Clone, Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub(super) struct SchedulePhase {
    duration: u64,
    /// The event that ends the phase early.
    until: Option<PhaseEndEvent>,
    /// The alias (`A`, `B` or `C`) by which later phases refer to the node whose event ends this phase.
    alias: Option<String>,
    faults: Vec<Value>,
    by_hand: Vec<Value>,
    /// The phase's clients. They are added only after the phase has ended, which saves a costly run, so they must
    /// not affect when it ends.
    clients: Vec<Value>,
    claims: Vec<Value>,
}

#[derive(Clone, Copy, Deserialize)]
#[serde(rename_all = "kebab-case")]
enum PhaseEndEvent {
    Candidate,
    Leader,
    /// Every node has heard from the leader of the highest term, so no election can be under way.
    Settled,
    Decision,
    /// A leader advances its commit index to an entry of an earlier term.
    OldCommit,
}

impl PhaseEndEvent {
    fn matches_record(self, place: usize, run: &dyn SimulatedRun) -> bool {
        let records = run.trace().records();
        let record = &records[place];
        match self {
            Self::Candidate => {
                // A script may give this role any name, but the first node to change its term is a candidate.
                let term = |record: &Record| {
                    if let RecordDetail::Role { epoch, .. } = record.detail() { Some(epoch) } else { None }
                };
                record.role().is_some_and(|role| run.spec().roles[usize::from(role)].id == "candidate")
                    || term(record).is_some_and(|new| {
                        let mut own = records[..place].iter().filter(|it| it.node == record.node);
                        record.at() > Time(0) && new > own.find_map(term).unwrap_or(0)
                    })
            }
            Self::Leader => record.leads(),
            Self::Settled => record.kind == RecordKind::Arrive && is_leader_established(run, place),
            Self::Decision => record.decides().is_some(),
            Self::OldCommit => record.decides().is_some_and(|(slot, _)| {
                records.get(place + 1).and_then(Record::decides).is_none()
                    && run.inspect_last(record.node).is_some_and(|seen| {
                        seen.leads && seen.held(slot).is_some_and(|entry| entry.term.0 < seen.epoch)
                    })
            }),
        }
    }
}

/// Returns whether the message arriving in the given record comes from the leader of the highest term, and that
/// leader has now reached all nodes.
fn is_leader_established(run: &dyn SimulatedRun, place: usize) -> bool {
    let (trace, records) = (run.trace(), &run.trace().records()[..=place]);
    let (leader, mut highest, mut elected) = (records[place].peer, 0, None);
    for (index, record) in trace.of_kind(RecordKind::Role).take_while(|(index, _)| *index < place) {
        let RecordDetail::Role { epoch, leads, .. } = record.detail() else { continue };
        highest = highest.max(epoch);
        if record.node == leader {
            elected = leads.then_some((index, epoch));
        }
    }
    let Some((since, _)) = elected.filter(|(_, term)| *term == highest) else { return false };
    let arrivals = records[since..].iter().filter(|it| {
        it.kind == RecordKind::Arrive
            && it.peer == leader
            && it.sent().is_some_and(|sent| records[sent].at() >= records[since].at())
    });
    arrivals.map(|it| it.node).chain([leader]).collect::<NodeSet>().len() == run.rule().nodes()
}

/// A fault schedule that is built phase by phase, because each phase may end at an event in the run.
#[derive(Clone)]
pub(super) struct PhasedSchedule {
    /// The scenario document, containing the phases that have ended.
    partial_document: JsonObject,
    /// The phases of the fault schedule that have not ended. The first is waiting for the event that ends it.
    pending_phases: Vec<SchedulePhase>,
    /// The start time of the first pending phase.
    phase_start_ms: u64,
    /// The nodes that the aliases `A`, `B` and `C` currently refer to.
    nodes_by_alias: [NodeId; 3],
}

impl PhasedSchedule {
    pub(crate) fn new(partial_document: JsonObject, pending_phases: Vec<SchedulePhase>) -> Self {
        let mut phases = Self {
            partial_document,
            pending_phases,
            phase_start_ms: 0,
            nodes_by_alias: [0, 1, 2].map(NodeId),
        };
        phases.add_fixed_length_phases();
        phases
    }

    pub(crate) fn has_pending_phases(&self) -> bool {
        !self.pending_phases.is_empty()
    }

    /// Returns the start of the waiting phase if a pending phase has claims, which cannot be checked without its event.
    pub(crate) fn required_since(&self) -> Option<Time> {
        self.pending_phases
            .iter()
            .any(|phase| !phase.claims.is_empty())
            .then(|| Time::ms(self.phase_start_ms))
    }

    /// Returns the scenario document, extended to the latest time at which the waiting phase can end.
    pub(crate) fn document(&self) -> JsonObject {
        let mut all = self.clone();
        if let Some(phase) = self.pending_phases.first() {
            all.add_phase(SchedulePhase { clients: Vec::new(), ..phase.clone() });
        }
        all.partial_document.get_mut("text").into_iter().for_each(|text| self.resolve_aliases(text));
        all.partial_document
    }

    /// Returns the first trace record, from index `from` onwards, of the event that ends the current phase.
    pub(crate) fn find_end_event(&self, run: &dyn SimulatedRun, from: usize) -> Option<Record> {
        let (event, records) = (self.pending_phases.first()?.until?, run.trace().records());
        let is_it = |place: &usize| {
            records[*place].at() >= Time::ms(self.phase_start_ms) && event.matches_record(*place, run)
        };
        (from..records.len()).find(is_it).map(|place| records[place])
    }

    /// Ends the waiting phase within 1 ms of its event, or after its full duration if `event` is `None`.
    pub(crate) fn end_phase(&mut self, event: Option<Record>) {
        let phase = self.pending_phases.remove(0);
        let duration = event.map_or(phase.duration, |event| event.at().0 / 1_000 + 1 - self.phase_start_ms);
        let new = NODE_ALIASES.iter().position(|alias| Some(*alias) == phase.alias.as_deref());
        let old = event.and_then(|event| self.nodes_by_alias.iter().position(|node| *node == event.node));
        self.add_phase(SchedulePhase { duration, ..phase });
        if let Some((old, new)) = old.zip(new) {
            self.nodes_by_alias.swap(old, new);
        }
        self.add_fixed_length_phases();
    }

    fn add_fixed_length_phases(&mut self) {
        if self.pending_phases.first().is_some_and(|phase| phase.until.is_none()) {
            self.end_phase(None);
        }
    }

    fn add_phase(&mut self, SchedulePhase { duration, faults, by_hand, clients, claims, .. }: SchedulePhase) {
        let (start, end, is_last) =
            (self.phase_start_ms, self.phase_start_ms + duration, self.pending_phases.is_empty());
        let lists = [
            ("faults", "from", faults),
            ("by_hand", "at", by_hand),
            ("clients", "start", clients),
            ("claims", "from", claims),
        ];
        for (name, time, items) in lists {
            let mut list =
                self.partial_document.get(name).and_then(Value::as_array).cloned().unwrap_or_default();
            for mut item in items {
                let at = start + item[time].as_u64().unwrap_or(0);
                if at >= end {
                    continue;
                }
                self.resolve_aliases(&mut item);
                item[time] = at.into();
                if name == "faults" {
                    if let Some(place) = list.iter().position(|earlier| is_continuation(earlier, &item)) {
                        item["from"] = list.remove(place)["from"].take();
                    }
                    if !is_last {
                        item["until"] = end.into();
                    }
                }
                list.push(item);
            }
            self.partial_document.insert(name.into(), list.into());
        }
        self.partial_document.insert("duration".into(), json!(end));
        self.phase_start_ms = end;
    }

    /// Replaces aliases with the names of their nodes.
    fn resolve_aliases(&self, value: &mut Value) {
        match value {
            Value::String(text) => {
                for (alias, node) in
                    NODE_ALIASES.into_iter().zip(self.nodes_by_alias.map(|node| node.to_string()))
                {
                    *text = if text == alias { node } else { text.replace(&format!("{{{alias}}}"), &node) };
                }
            }
            Value::Array(items) => items.iter_mut().for_each(|item| self.resolve_aliases(item)),
            Value::Object(fields) => fields.values_mut().for_each(|field| self.resolve_aliases(field)),
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }
}

/// Whether a fault begins just as an identical one ends.
fn is_continuation(earlier: &Value, fault: &Value) -> bool {
    let mut fields = fault.as_object().into_iter().flatten();
    fields.all(|(name, value)| earlier[if name == "from" { "until" } else { name.as_str() }] == *value)
}
