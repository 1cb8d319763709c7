//! Lays out all leadership periods on one row of the timeline. Concurrent leaders get additional rows.

use super::{Doing, History, hue};
use crate::model::{NodeId, RoleWord, Spec, Time};

/// A timeline bar for a period in which a node is the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Reign {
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
const LINES_MAX: usize = 3;
/// The maximum number of bars to draw in one row.
const REIGNS_MAX: usize = 300;

/// All periods in which a node leads, sorted by their start.
#[must_use]
pub fn reigns(history: &History, spec: &Spec) -> Vec<Reign> {
    let whole =
        |node| history.lane(node, Time(0), history.until()).iter().map(move |stretch| (node, stretch));
    let leads = |(node, stretch): (NodeId, &super::Stretch)| match stretch.doing {
        Doing::Role { role, epoch, leads: true } => {
            let hue = hue(spec.epoch.kind, epoch);
            Some(Reign { node, from: stretch.from, until: stretch.until, role, hue, line: 0 })
        }
        Doing::Role { .. } | Doing::Paused | Doing::Crashed => None,
    };
    let mut reigns: Vec<Reign> = NodeId::all(history.nodes()).flat_map(whole).filter_map(leads).collect();
    // Switching between leader roles, for example to coordinate a transaction, does not start a new bar.
    let is_office = |role: u8| spec.roles.get(usize::from(role)).is_some_and(RoleWord::is_office);
    reigns.dedup_by(|next, one| {
        let goes_on = (one.node, one.until, one.hue) == (next.node, next.from, next.hue)
            && is_office(one.role)
            && is_office(next.role);
        one.until = if goes_on { next.until } else { one.until };
        goes_on
    });
    reigns.sort_by_cached_key(|reign| reign.from.0);
    let mut free = [Time(0); LINES_MAX];
    for reign in &mut reigns {
        let line = free.iter().position(|free| *free <= reign.from).unwrap_or(LINES_MAX - 1);
        reign.line = line as u8;
        free[line] = free[line].max(reign.until);
    }
    reigns
}

/// Returns the leader bars to draw. If there are too many, short bars that closely follow another bar are omitted.
#[must_use]
pub fn drawn_reigns(history: &History, spec: &Spec) -> Vec<Reign> {
    let mut reigns = reigns(history, spec);
    if reigns.len() > REIGNS_MAX {
        let (gap, mut next) = (history.until().0 / REIGNS_MAX as u64, [0; LINES_MAX]);
        reigns.retain(|reign| {
            let next = &mut next[usize::from(reign.line)];
            let is_apart = reign.until.0 >= *next;
            if is_apart {
                *next = reign.until.0 + gap;
            }
            is_apart
        });
    }
    reigns
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::find;
    use crate::sim::Progress;

    fn of(id: &str) -> Vec<Reign> {
        let scenario = find(id).expect("a scenario");
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        let mut history = History::default();
        history.follow(&*run);
        reigns(&history, scenario.spec())
    }

    #[test]
    fn leaders_follow_each_other_on_one_line_and_rivals_have_two() {
        let crash = of("raft/leader-crash");
        let told: Vec<(u8, u8, u8)> =
            crash.iter().map(|reign| (reign.node.0, reign.hue, reign.line)).collect();
        assert_eq!(told, [(0, 1, 0), (2, 2, 0)]);
        assert!(crash[0].until == Time::ms(1_010) && crash[1].until == Time::ms(2_400));
        assert!(of("raft/two-leaders").iter().any(|reign| reign.line == 1));
    }

    #[test]
    fn a_leader_reigns_once_however_many_transactions_it_takes_part_in() {
        let reigns = of("replicated-commit/snapshot-read");
        let told: Vec<_> = reigns.iter().map(|reign| (reign.node.0, reign.until)).collect();
        assert_eq!(told, [(0, Time::ms(700)), (3, Time::ms(700))]);
    }
}
