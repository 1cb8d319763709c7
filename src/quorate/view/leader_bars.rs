//! Lays out all leadership periods on one row of the timeline. Concurrent leaders get additional rows.

use super::{LaneHistory, LaneState, hue};
use crate::model::{NodeId, RoleSpec, Spec, Time};

/// A timeline bar for a period in which a node is the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderBar {
    /// The leader.
    pub node: NodeId,
    /// The start time.
    pub from: Time,
    /// The end time.
    pub until: Time,
    /// The leader's initial role, as an index into the protocol's roles.
    pub role: u8,
    /// The colour of the leader's epoch.
    pub hue: u8,
    /// The bar's row, which is 0 unless another node is leader at the same time.
    pub line: u8,
}

/// The maximum number of rows for concurrent leaders.
const LEADER_ROWS_MAX: usize = 3;
/// The maximum number of bars to draw in one row.
const BARS_PER_ROW_MAX: usize = 300;

/// All periods in which a node leads, sorted by their start.
#[must_use]
pub fn leader_bars(history: &LaneHistory, spec: &Spec) -> Vec<LeaderBar> {
    let whole =
        |node| history.lane(node, Time(0), history.until()).iter().map(move |segment| (node, segment));
    let leads = |(node, segment): (NodeId, &super::LaneSegment)| match segment.doing {
        LaneState::Role { role, epoch, leads: true } => {
            let hue = hue(spec.epoch.kind, epoch);
            Some(LeaderBar { node, from: segment.from, until: segment.until, role, hue, line: 0 })
        }
        LaneState::Role { .. } | LaneState::Paused | LaneState::Crashed => None,
    };
    let mut bars: Vec<LeaderBar> = NodeId::all(history.nodes()).flat_map(whole).filter_map(leads).collect();
    // Switching between leader roles, for example to coordinate a transaction, does not start a new bar.
    let is_office = |role: u8| spec.roles.get(usize::from(role)).is_some_and(RoleSpec::is_stable_leader);
    bars.dedup_by(|next, one| {
        let continues = (one.node, one.until, one.hue) == (next.node, next.from, next.hue)
            && is_office(one.role)
            && is_office(next.role);
        one.until = if continues { next.until } else { one.until };
        continues
    });
    bars.sort_by_cached_key(|bar| bar.from.0);
    let mut free = [Time(0); LEADER_ROWS_MAX];
    for bar in &mut bars {
        let line = free.iter().position(|free| *free <= bar.from).unwrap_or(LEADER_ROWS_MAX - 1);
        bar.line = line as u8;
        free[line] = free[line].max(bar.until);
    }
    bars
}

/// Returns the leader bars to draw. If there are too many, short bars that closely follow another bar are omitted.
#[must_use]
pub fn visible_leader_bars(history: &LaneHistory, spec: &Spec) -> Vec<LeaderBar> {
    let mut bars = leader_bars(history, spec);
    if bars.len() > BARS_PER_ROW_MAX {
        let (gap, mut next) = (history.until().0 / BARS_PER_ROW_MAX as u64, [0; LEADER_ROWS_MAX]);
        bars.retain(|bar| {
            let next = &mut next[usize::from(bar.line)];
            let is_apart = bar.until.0 >= *next;
            if is_apart {
                *next = bar.until.0 + gap;
            }
            is_apart
        });
    }
    bars
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::find;
    use crate::sim::Progress;

    fn of(id: &str) -> Vec<LeaderBar> {
        let scenario = find(id).expect("a scenario");
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        let mut history = LaneHistory::default();
        history.follow(&*run);
        leader_bars(&history, scenario.spec())
    }

    #[test]
    fn leaders_follow_each_other_on_one_line_and_rivals_have_two() {
        let crash = of("raft/leader-crash");
        let told: Vec<(u8, u8, u8)> = crash.iter().map(|bar| (bar.node.0, bar.hue, bar.line)).collect();
        assert_eq!(told, [(0, 1, 0), (2, 2, 0)]);
        assert!(crash[0].until == Time::ms(1_010) && crash[1].until == Time::ms(2_400));
        assert!(of("raft/two-leaders").iter().any(|bar| bar.line == 1));
    }

    #[test]
    fn a_leader_reigns_once_however_many_transactions_it_takes_part_in() {
        let bars = of("replicated-commit/snapshot-read");
        let told: Vec<_> = bars.iter().map(|bar| (bar.node.0, bar.until)).collect();
        assert_eq!(told, [(0, Time::ms(700)), (3, Time::ms(700))]);
    }
}
