//! Figure 7: six follower logs, all repaired.

use super::*;
use crate::model::Index;

/// The leader is S1; S2 to S7 are (a) to (f).
const LOGS: [&[u32]; 7] = [
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6],
    &[1, 1, 1, 4],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    &[1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    &[1, 1, 1, 4, 4, 4, 4],
    &[1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
];

fn figure_7() -> Rig<Raft> {
    figure_7_with(|_| {})
}

fn figure_7_with(tune: impl FnOnce(&mut Settings)) -> Rig<Raft> {
    let mut rig = cluster(7, tune).watch_with_preloaded_disks();
    for (node, terms) in rig.ids().zip(LOGS) {
        rig.restart_with_disk(node, disk(7, terms));
    }
    // (a), (b), (e) and (f) can vote for S1. Together with its own vote, this is enough.
    elect(&mut rig, s(1), &[s(2), s(3), s(6)]);
    assert_eq!(term(&rig, s(1)), 8);
    rig
}

#[test]
fn the_first_next_index_is_11_for_everybody() {
    let rig = figure_7();
    let Role::Leader(leader) = role(&rig, s(1)) else { panic!("S1 leads") };
    for node in rig.ids().skip(1) {
        assert_eq!(leader.next_of(node), Index(11));
    }
}

#[test]
fn who_may_vote_for_whom() {
    let rig = figure_7();
    let last = |node| rig.node(node).server.durable.log.last();
    let willing: Vec<NodeId> = rig.ids().skip(1).filter(|node| entry(6, 10) >= last(*node)).collect();
    assert_eq!(willing, [s(2), s(3), s(6), s(7)]);
}

#[test]
fn once_one_new_entry_is_everywhere_all_seven_logs_are_the_leaders() {
    let mut rig = figure_7();
    rig.deliver_all();
    beat(&mut rig, s(1));
    for node in rig.ids() {
        assert_eq!(terms(&rig, node), [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 8]);
        assert_eq!(rig.node(node).server.durable.log, rig.node(s(1)).server.durable.log);
        assert_eq!(rig.disk(node), &rig.node(node).server.durable);
        assert_eq!(rig.inspect(node).commit, Index(11));
    }
    assert_eq!(rig.violated_properties(), [] as [&str; 0]);
}

#[test]
fn the_hint_backs_up_a_term_at_a_time() {
    let mut rig = figure_7();
    rig.deliver_all();
    for (node, refusals) in [(s(2), 1), (s(3), 1), (s(4), 0), (s(5), 0), (s(6), 1), (s(7), 1)] {
        let fired = rig.times_fired(node, "RefuseGap") + rig.times_fired(node, "RefuseMismatch");
        assert_eq!(fired, refusals, "{node}");
    }
}

#[test]
fn without_the_hint_each_entry_costs_a_refusal() {
    let mut rig = figure_7_with(|settings| settings.set("back-up", SettingValue::Choice(1)));
    rig.deliver_all();
    for (node, refusals) in [(s(2), 1), (s(3), 6), (s(4), 0), (s(5), 0), (s(6), 5), (s(7), 7)] {
        let fired = rig.times_fired(node, "RefuseGap") + rig.times_fired(node, "RefuseMismatch");
        assert_eq!(fired, refusals, "{node}");
        assert_eq!(terms(&rig, node), terms(&rig, s(1)));
    }
}
