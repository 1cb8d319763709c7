//! Extracts each node's states and the slot decisions from the trace, once per run. The timeline lanes draw them as
//! bars and markers.

use crate::model::{Index, NodeId, Spec, Time};
use crate::sim::{Cluster, Detail, Kind, Record};

/// The state of a node, as shown in its timeline lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Doing {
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
pub struct Stretch {
    /// The start time.
    pub from: Time,
    /// The end time.
    pub until: Time,
    /// The state of the node.
    pub doing: Doing,
}

/// A timeline marker for the first decision of a slot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The time of the decision.
    pub at: Time,
    /// The node that decided the slot.
    pub node: NodeId,
    /// The index of the decided slot.
    pub which: u32,
}

/// The contents of a run's timeline lanes. They can be extended while the run is still being computed.
#[derive(Clone, Debug, Default)]
pub struct History {
    lanes: Vec<Vec<Stretch>>,
    /// The state to which each node returns after a pause or a restart.
    before: Vec<Doing>,
    decided: Vec<Mark>,
    next_slot: Index,
    until: Time,
    read: usize,
    last: Option<Record>,
}

/// The kinds of records that change a lane.
const KINDS: [Kind; 6] = [Kind::Role, Kind::Boot, Kind::Resume, Kind::Crash, Kind::Pause, Kind::Decide];

const RESTING: Doing = Doing::Role { role: 0, epoch: 0, leads: false };

impl History {
    /// Reads the records added since the last call. Starts from scratch if `run` is a different run.
    pub fn follow(&mut self, run: &dyn Cluster) {
        self.follow_some(run, usize::MAX);
    }

    /// The number of records that can be read within one animation frame.
    pub const SLICE: usize = 300_000;

    /// Reads at most `records_max` new trace records into the lanes, like [`follow`](Self::follow). Returns whether
    /// all records have been read.
    pub fn follow_some(&mut self, run: &dyn Cluster, most: usize) -> bool {
        let (trace, nodes, computed) = (run.trace(), run.rule().nodes(), run.computed());
        let records = trace.records();
        let same = self.lanes.len() == nodes
            && self.read <= records.len()
            && self.read.checked_sub(1).and_then(|place| records.get(place)).copied() == self.last;
        if !same {
            *self = Self { lanes: vec![Vec::new(); nodes], before: vec![RESTING; nodes], ..Self::default() };
        }
        let until = self.read.saturating_add(most).min(records.len());
        for place in trace.select(self.read..until, &KINDS, &[]) {
            self.add(&records[place]);
        }
        self.read = until;
        self.last = records[..until].last().copied();
        self.until = computed;
        for lane in &mut self.lanes {
            if let Some(last) = lane.last_mut() {
                last.until = computed.max(last.from);
            }
        }
        until == records.len()
    }

    fn add(&mut self, record: &Record) {
        let node = record.node.index();
        if node >= self.lanes.len() {
            return;
        }
        match record.detail() {
            Detail::Role { role, epoch, leads } => {
                let doing = Doing::Role { role, epoch, leads };
                self.before[node] = doing;
                self.turn(node, record.at(), doing);
            }
            Detail::Boot | Detail::Resume => self.turn(node, record.at(), self.before[node]),
            Detail::Crash { .. } => self.turn(node, record.at(), Doing::Crashed),
            Detail::Pause => self.turn(node, record.at(), Doing::Paused),
            Detail::Decide { slot, .. } => {
                if slot >= self.next_slot {
                    self.next_slot = slot + 1;
                    self.decided.push(Mark { at: record.at(), node: record.node, which: slot.0 });
                }
            }
            Detail::Send { .. }
            | Detail::Arrive { .. }
            | Detail::Vanish { .. }
            | Detail::Timer { .. }
            | Detail::Because { .. }
            | Detail::Written
            | Detail::Fault { .. }
            | Detail::Call { .. }
            | Detail::Return { .. }
            | Detail::LostRequest { .. }
            | Detail::LostAnswer { .. }
            | Detail::Hand { .. }
            | Detail::Level { .. }
            | Detail::Change { .. } => {}
        }
    }

    fn turn(&mut self, node: usize, at: Time, doing: Doing) {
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
        lane.push(Stretch { from: at, until: at, doing });
    }

    /// The number of lanes.
    #[must_use]
    pub fn nodes(&self) -> usize {
        self.lanes.len()
    }

    /// The time up to which the history is known.
    #[must_use]
    pub const fn until(&self) -> Time {
        self.until
    }

    /// Returns a node's segments that overlap a time range, in chronological order.
    #[must_use]
    pub fn lane(&self, node: NodeId, from: Time, until: Time) -> &[Stretch] {
        let Some(lane) = self.lanes.get(node.index()) else { return &[] };
        let first = lane.partition_point(|stretch| stretch.until < from);
        let after = lane.partition_point(|stretch| stretch.from <= until);
        &lane[first.min(after)..after]
    }

    /// The first decision of each slot that was decided within a window.
    #[must_use]
    pub fn decided(&self, from: Time, until: Time) -> &[Mark] {
        let first = self.decided.partition_point(|mark| mark.at < from);
        let after = self.decided.partition_point(|mark| mark.at <= until);
        &self.decided[first..after]
    }
}

impl Doing {
    /// The prominence of the state: the rank of the role, or 0 for a paused or crashed node.
    #[must_use]
    pub fn rank(self, spec: &Spec) -> u8 {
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

    fn add(history: &mut History, list: &[(u64, Detail)]) {
        for (at, detail) in list {
            history.add(&Record::new(Time::ms(*at), NodeId(0), *detail));
        }
    }

    const fn role(role: u8, epoch: u32) -> Detail {
        Detail::Role { role, epoch, leads: role == 2 }
    }

    const fn decide(slot: u32) -> Detail {
        Detail::Decide { slot: Index(slot), command: Command::NOOP }
    }

    fn one_lane() -> History {
        History { lanes: vec![Vec::new()], before: vec![RESTING], ..History::default() }
    }

    #[test]
    fn a_lane_has_no_gaps_and_no_empty_stretches() {
        let mut history = one_lane();
        add(
            &mut history,
            &[
                (0, Detail::Boot),
                (0, role(0, 0)),
                (150, role(1, 1)),
                (160, role(2, 1)),
                (300, Detail::Pause),
                (400, Detail::Resume),
                (500, Detail::Crash { amnesia: false }),
                (600, Detail::Boot),
                (600, role(0, 1)),
            ],
        );
        let lane = history.lane(NodeId(0), Time(0), Time::ms(1_000));
        let froms: Vec<u64> = lane.iter().map(|stretch| stretch.from.0 / 1_000).collect();
        assert_eq!(froms, [0, 150, 160, 300, 400, 500, 600]);
        assert!(lane.windows(2).all(|two| two[0].until == two[1].from));
        let leading = Doing::Role { role: 2, epoch: 1, leads: true };
        assert_eq!((lane[2].doing, lane[3].doing, lane[4].doing), (leading, Doing::Paused, leading));
        assert_eq!(lane[6].doing, Doing::Role { role: 0, epoch: 1, leads: false });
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
