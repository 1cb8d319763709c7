//! Extracts each node's states and the slot decisions from the trace, once per run. The timeline lanes draw them as
//! bars and markers.

use crate::model::{Index, NodeId, Spec, Time};
use crate::sim::{Record, RecordDetail, RecordKind, SimulatedRun};

/// The state of a node, as shown in its timeline lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaneState {
    /// The node is running, with a role in an epoch.
    Role {
        /// The role, as an index in the protocol's list.
        role: u8,
        /// The node's term or ballot, encoded as a `u32`.
        epoch: u32,
        /// Whether the node considers itself the leader.
        leads: bool,
    },
    /// The node is paused.
    Paused,
    /// The node is down.
    Crashed,
}

/// A segment of a timeline lane during which the node's state does not change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneSegment {
    /// The start time.
    pub from: Time,
    /// The end time.
    pub until: Time,
    /// The state of the node.
    pub doing: LaneState,
}

/// A timeline marker for the first decision of a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DecisionMarker {
    /// The time of the decision.
    pub at: Time,
    /// The node that decided the slot.
    pub node: NodeId,
    /// The index of the decided slot.
    pub which: u32,
}

/// The contents of a run's timeline lanes. They can be extended while the run is still being computed.
#[derive(Clone, Debug, Default)]
pub struct LaneHistory {
    lanes: Vec<Vec<LaneSegment>>,
    /// The state to which each node returns after a pause or a restart.
    resume_states: Vec<LaneState>,
    decisions: Vec<DecisionMarker>,
    next_slot: Index,
    until: Time,
    records_read: usize,
    last_record: Option<Record>,
}

/// The kinds of records that change a lane.
const LANE_RECORD_KINDS: [RecordKind; 6] = [
    RecordKind::Role,
    RecordKind::Boot,
    RecordKind::Resume,
    RecordKind::Crash,
    RecordKind::Pause,
    RecordKind::Decide,
];

const INITIAL_STATE: LaneState = LaneState::Role { role: 0, epoch: 0, leads: false };

impl LaneHistory {
    /// Reads the records added since the last call. Starts from scratch if `run` is a different run.
    pub fn follow(&mut self, run: &dyn SimulatedRun) {
        self.read_new_records_up_to(run, usize::MAX);
    }

    /// The number of records that can be read within one animation frame.
    pub const SLICE: usize = 300_000;

    /// Reads at most `records_max` new trace records into the lanes, like [`follow`](Self::follow). Returns whether
    /// all records have been read.
    pub fn read_new_records_up_to(&mut self, run: &dyn SimulatedRun, records_max: usize) -> bool {
        let (trace, nodes, computed) = (run.trace(), run.rule().nodes(), run.computed());
        let records = trace.records();
        let same = self.lanes.len() == nodes
            && self.records_read <= records.len()
            && self.records_read.checked_sub(1).and_then(|place| records.get(place)).copied()
                == self.last_record;
        if !same {
            *self = Self {
                lanes: vec![Vec::new(); nodes],
                resume_states: vec![INITIAL_STATE; nodes],
                ..Self::default()
            };
        }
        let until = self.records_read.saturating_add(records_max).min(records.len());
        for place in trace.select(self.records_read..until, &LANE_RECORD_KINDS, &[]) {
            self.apply_record(&records[place]);
        }
        self.records_read = until;
        self.last_record = records[..until].last().copied();
        self.until = computed;
        for lane in &mut self.lanes {
            if let Some(last) = lane.last_mut() {
                last.until = computed.max(last.from);
            }
        }
        until == records.len()
    }

    fn apply_record(&mut self, record: &Record) {
        let node = record.node.index();
        if node >= self.lanes.len() {
            return;
        }
        match record.detail() {
            RecordDetail::Role { role, epoch, leads } => {
                let state = LaneState::Role { role, epoch, leads };
                self.resume_states[node] = state;
                self.set_state(node, record.at(), state);
            }
            RecordDetail::Boot | RecordDetail::Resume => {
                self.set_state(node, record.at(), self.resume_states[node])
            }
            RecordDetail::Crash { .. } => self.set_state(node, record.at(), LaneState::Crashed),
            RecordDetail::Pause => self.set_state(node, record.at(), LaneState::Paused),
            RecordDetail::Decide { slot, .. } => {
                if slot >= self.next_slot {
                    self.next_slot = slot + 1;
                    self.decisions.push(DecisionMarker { at: record.at(), node: record.node, which: slot.0 });
                }
            }
            RecordDetail::Send { .. }
            | RecordDetail::Arrive { .. }
            | RecordDetail::Vanish { .. }
            | RecordDetail::Timer { .. }
            | RecordDetail::Because { .. }
            | RecordDetail::Written
            | RecordDetail::Fault { .. }
            | RecordDetail::Call { .. }
            | RecordDetail::Return { .. }
            | RecordDetail::LostRequest { .. }
            | RecordDetail::LostAnswer { .. }
            | RecordDetail::Hand { .. }
            | RecordDetail::Level { .. }
            | RecordDetail::Change { .. } => {}
        }
    }

    fn set_state(&mut self, node: usize, at: Time, doing: LaneState) {
        let lane = &mut self.lanes[node];
        if let Some(last) = lane.last_mut() {
            if last.doing == doing {
                return;
            }
            last.until = at;
            // Discard a segment of zero duration.
            if last.from == at {
                lane.pop();
            }
        }
        if lane.last().is_some_and(|last| last.doing == doing) {
            return;
        }
        lane.push(LaneSegment { from: at, until: at, doing });
    }

    /// The number of lanes.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.lanes.len()
    }

    /// Returns a node's segments that overlap a time range, in chronological order.
    #[must_use]
    pub fn lane(&self, node: NodeId, from: Time, until: Time) -> &[LaneSegment] {
        let Some(lane) = self.lanes.get(node.index()) else { return &[] };
        let first = lane.partition_point(|segment| segment.until < from);
        let after = lane.partition_point(|segment| segment.from <= until);
        &lane[first.min(after)..after]
    }

    /// The first decision of each slot that was decided within a window.
    #[must_use]
    pub fn decided(&self, from: Time, until: Time) -> &[DecisionMarker] {
        let first = self.decisions.partition_point(|mark| mark.at < from);
        let after = self.decisions.partition_point(|mark| mark.at <= until);
        &self.decisions[first..after]
    }
}

impl LaneState {
    /// The prominence of the state: the rank of the role, or 0 for a paused or crashed node.
    #[must_use]
    pub(crate) fn rank(self, spec: &Spec) -> u8 {
        match self {
            Self::Role { role, .. } => spec.roles.get(usize::from(role)).map_or(0, |word| word.rank),
            Self::Paused | Self::Crashed => 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Command;

    fn add(history: &mut LaneHistory, list: &[(u64, RecordDetail)]) {
        for (at, detail) in list {
            history.apply_record(&Record::new(Time::ms(*at), NodeId(0), *detail));
        }
    }

    const fn role(role: u8, epoch: u32) -> RecordDetail {
        RecordDetail::Role { role, epoch, leads: role == 2 }
    }

    const fn decide(slot: u32) -> RecordDetail {
        RecordDetail::Decide { slot: Index(slot), command: Command::NOOP }
    }

    fn one_lane() -> LaneHistory {
        LaneHistory { lanes: vec![Vec::new()], resume_states: vec![INITIAL_STATE], ..LaneHistory::default() }
    }

    #[test]
    fn a_lane_has_no_gaps_and_no_empty_stretches() {
        let mut history = one_lane();
        add(
            &mut history,
            &[
                (0, RecordDetail::Boot),
                (0, role(0, 0)),
                (150, role(1, 1)),
                (160, role(2, 1)),
                (300, RecordDetail::Pause),
                (400, RecordDetail::Resume),
                (500, RecordDetail::Crash { amnesia: false }),
                (600, RecordDetail::Boot),
                (600, role(0, 1)),
            ],
        );
        let lane = history.lane(NodeId(0), Time(0), Time::ms(1_000));
        let froms: Vec<u64> = lane.iter().map(|segment| segment.from.0 / 1_000).collect();
        assert_eq!(froms, [0, 150, 160, 300, 400, 500, 600]);
        assert!(lane.windows(2).all(|two| two[0].until == two[1].from));
        let leading = LaneState::Role { role: 2, epoch: 1, leads: true };
        assert_eq!((lane[2].doing, lane[3].doing, lane[4].doing), (leading, LaneState::Paused, leading));
        assert_eq!(lane[6].doing, LaneState::Role { role: 0, epoch: 1, leads: false });
        let some = history.lane(NodeId(0), Time::ms(155), Time::ms(170));
        assert_eq!(some.len(), 2);
        assert!(history.lane(NodeId(7), Time(0), Time(9)).is_empty());
    }

    #[test]
    fn a_slot_is_marked_where_it_is_decided_first() {
        let mut history = one_lane();
        add(&mut history, &[(10, decide(0)), (11, decide(0)), (20, decide(1)), (30, decide(0))]);
        let slots: Vec<_> = history.decided(Time(0), Time::ms(99)).iter().map(|mark| mark.which).collect();
        assert_eq!(slots, [0, 1]);
        assert_eq!(history.decided(Time::ms(15), Time::ms(20)).len(), 1);
    }
}
