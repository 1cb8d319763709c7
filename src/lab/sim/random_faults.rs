//! Generates random faults. They go in the same list as the user's faults, so each can be inspected, moved and removed.

use super::delay::Delay;
use super::fault::{Fault, FaultKind};
use super::random::{RandomSource, RandomStream};
use crate::model::{NodeId, NodeSet, Time};

/// Generates up to `count` random crashes, pauses and network faults that start and end between `from` and `until`.
/// Disk loss is excluded, because no protocol here survives it unaided.
///
/// ```
/// use quorate_lab::{model::Time, sim::random_faults};
/// let faults = random_faults(7, 5, 10, Time::ms(100), Time::ms(900));
/// assert!(faults.iter().all(|fault| fault.until <= Some(Time::ms(900))));
/// ```
#[must_use]
pub fn random_faults(seed: u64, nodes: usize, count: usize, from: Time, until: Time) -> Vec<Fault> {
    let window_us = (until - from).0;
    let mut faults: Vec<Fault> = (0..count)
        .map(|place| {
            let mut stream = RandomStream::of(seed, RandomSource::Storm, place as u32, 0);
            let begin = from.0 + stream.below(window_us.max(1));
            // The number of halvings is random, so that short faults are as likely as long ones.
            let length = (window_us >> stream.below(6)).max(1_000);
            let end = begin.saturating_add(1 + stream.below(length)).min(until.0.max(begin + 1));
            Fault::new(random_fault_kind(&mut stream, nodes), Time(begin), Some(Time(end.min(until.0))))
        })
        .filter(|fault| fault.until > Some(fault.from))
        .collect();
    faults.sort_by_cached_key(|fault| fault.from.0);
    faults
}

fn random_fault_kind(stream: &mut RandomStream, nodes: usize) -> FaultKind {
    let everyone = NodeSet::full(nodes);
    let node = NodeId::at(stream.below(nodes as u64) as usize);
    let random_nodes = |stream: &mut RandomStream| -> NodeSet {
        let drawn: NodeSet = NodeId::all(nodes).filter(|_| stream.chance(500_000)).collect();
        if drawn.is_empty() { NodeSet::only(node) } else { drawn }
    };
    match stream.below(100) {
        0..35 => FaultKind::crash(node),
        35..50 => FaultKind::Pause { node },
        50..65 => FaultKind::Partition { groups: vec![random_nodes(stream)] },
        65..80 => {
            let from = random_nodes(stream);
            FaultKind::Cut { from, to: everyone.minus(from) }
        }
        80..92 => {
            let (from, to) = (random_nodes(stream), random_nodes(stream));
            FaultKind::Slow { from, to, extra: Delay::Exponential { mean: 60_000.0 } }
        }
        _ => FaultKind::loss(50_000 + stream.below(400_000) as u32),
    }
}
