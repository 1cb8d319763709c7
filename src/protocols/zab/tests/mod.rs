//! Tests: the litmus tests of the paper, the phases one by one, unusual networks and flaws, and storms.

mod broadcast;
mod elections;
mod figure_1;
mod phases;
mod slips;
mod storms;

use super::{
    Durable, ElectionState, Epoch, FollowerInfo, HistoryPosition, Message, Notification, Packet, Timer, Vote,
    Zab, Zxid,
};
use crate::model::{ClientId, Command, Entry, Index, NodeId, RequestId, Settings};
use crate::rig::{Rig, s, write};

/// A cluster in which all properties of Zab are checked.
fn watched(rig: Rig<Zab>) -> Rig<Zab> {
    rig.watch_all().after_each(Zab::assert_invariants)
}

/// A checked cluster with equal weights.
fn cluster(nodes: usize, tune: impl FnOnce(&mut Settings)) -> Rig<Zab> {
    watched(Rig::with_settings(nodes, tune))
}

/// Delivers messages among some nodes until none is left, including those of elections.
fn settle(rig: &mut Rig<Zab>, nodes: &[NodeId]) {
    for _ in 0..20 {
        rig.deliver_among(nodes);
        let waits =
            |rig: &Rig<Zab>, node: &NodeId| rig.is_up(*node) && rig.timer(*node, Timer::Settle).is_some();
        let waiting: Vec<NodeId> = nodes.iter().copied().filter(|node| waits(rig, node)).collect();
        if waiting.is_empty() {
            return;
        }
        for node in waiting {
            if rig.timer(node, Timer::Settle).is_some() {
                rig.timeout(node, Timer::Settle);
            }
        }
    }
    panic!("the election never ends");
}

/// A cluster in which the last node leads epoch 1, and all nodes serve.
fn led(nodes: usize, tune: impl FnOnce(&mut Settings)) -> Rig<Zab> {
    let mut rig = cluster(nodes, tune);
    rig.deliver_all();
    assert_eq!(role(&rig, s(nodes as u8)), "leader");
    rig
}

fn role(rig: &Rig<Zab>, node: NodeId) -> &'static str {
    super::SPEC.roles[usize::from(rig.inspect(node).role)].id
}

/// A disk with the given entered epoch, and with one transaction for each of the given epochs. The content of
/// a transaction follows from its place and epoch.
fn disk(epoch: u32, epochs: &[u32]) -> Durable {
    let entries = (1..).zip(epochs).map(|(index, term)| Entry {
        term: Epoch(*term),
        command: Command {
            request: RequestId { client: ClientId(1), seq: 100 * *term + index },
            op: write(100 * *term + index),
        },
    });
    let epoch = Epoch(epoch);
    Durable { accepted_epoch: epoch, current_epoch: epoch, log: entries.collect(), snapshot: None }
}

/// A cluster that starts with these disks, and without messages on their way.
fn with_disks(disks: &[Durable]) -> Rig<Zab> {
    let mut rig = Rig::majority(disks.len());
    (1..).zip(disks).for_each(|(node, disk)| rig.restart_with_disk(s(node), disk.clone()));
    rig.drop_all();
    rig.watch_with_preloaded_disks().after_each(Zab::assert_invariants)
}

/// The zxids of a server's history.
fn history(rig: &Rig<Zab>, node: NodeId) -> Vec<(u32, u32)> {
    let durable = &rig.node(node).server.durable;
    let zxid = |index| durable.zxid(index).map(|Zxid { epoch, counter }| (epoch.0, counter));
    durable.log.first_index().through(durable.log.last_index()).filter_map(zxid).collect()
}

/// The values that a server has delivered, in order.
fn delivered(rig: &Rig<Zab>, node: NodeId) -> Vec<u32> {
    let mine = rig.decisions().iter().filter(|(at, _, _)| *at == node);
    mine.filter_map(|(_, _, command)| command.op.value().map(|value| value.0)).collect()
}

#[test]
fn zxids_count_within_their_epoch_and_behind_a_snapshot() {
    let mut disk = disk(4, &[1, 1, 3, 3, 3, 4]);
    let zxid = |epoch, counter| Zxid { epoch: Epoch(epoch), counter };
    let all = [zxid(0, 0), zxid(1, 1), zxid(1, 2), zxid(3, 1), zxid(3, 2), zxid(3, 3), zxid(4, 1)];
    for (index, zxid) in (0..).zip(all) {
        assert_eq!((disk.zxid(Index(index)), disk.index_of(zxid)), (Some(zxid), Some(Index(index))));
    }
    for odd in [zxid(2, 1), zxid(3, 4), zxid(5, 1), zxid(1, 0), zxid(1, 9)] {
        assert_eq!(disk.index_of(odd), None, "{odd:?}");
    }
    let snapshot = disk.snapshot_at(Index(4), &Default::default()).expect("within");
    crate::model::Durable::apply(&mut disk, &super::Write::Compact(snapshot));
    for (index, zxid) in (0..).zip(all).skip(4) {
        assert_eq!((disk.zxid(Index(index)), disk.index_of(zxid)), (Some(zxid), Some(Index(index))));
    }
    assert_eq!((disk.index_of(zxid(3, 1)), disk.index_of(zxid(1, 1)), disk.last()), (None, None, zxid(4, 1)));
}

/// A notification that the given server could send.
fn notification(rig: &Rig<Zab>, of: NodeId, round: u32) -> Message {
    let HistoryPosition { epoch, last } = rig.node(of).server.durable.summary();
    let vote = Vote { epoch, zxid: last, leader: of };
    Notification { round, vote, stance: ElectionState::Looking }.into()
}
