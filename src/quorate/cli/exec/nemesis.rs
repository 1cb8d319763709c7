//! Generates the faults for `--nemesis partition`, which repeatedly partitions and heals the network.
//!
//! As in Jepsen's `nemesis.combined`, a partition isolates one node, less than a third of the nodes, or the smaller
//! half. Jepsen's ring of overlapping majorities is omitted, because a recording cannot represent it.

use crate::model::{NodeId, Span, SpanRange, Time};
use crate::sim::{Fault, FaultKind, RandomSource, RandomStream};

/// Generates random partitions. The first starts within the first third of the run, so that short runs get a
/// partition too.
pub(super) fn random_partitions(
    nodes: usize,
    duration: Span,
    interval: Span,
    seed: u64,
) -> impl Iterator<Item = Fault> {
    let mut stream = RandomStream::of(seed, RandomSource::Storm, 0, 0);
    let around = |mean: u64| SpanRange { least: Span(mean / 2), most: Span(mean + mean / 2) };
    let mut next = Time(0) + stream.span(around(interval.0.min(duration.0 / 5)));
    std::iter::from_fn(move || {
        let from = Some(next).filter(|from| from.0 < duration.0 && nodes > 1)?;
        let until = from + stream.span(around(interval.0));
        next = until + stream.span(around(interval.0));
        let size = [1, ((nodes - 1) / 3).max(1), nodes / 2][stream.below(3) as usize];
        let mut rest = Vec::from_iter(NodeId::all(nodes));
        let side = (0..size).map(|_| rest.swap_remove(stream.below(rest.len() as u64) as usize)).collect();
        Some(Fault::new(FaultKind::Partition { groups: vec![side] }, from, Some(until)))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partitions_cut_off_a_minority_and_take_turns_with_calm() {
        let mut sizes = std::collections::BTreeSet::new();
        for seed in 0..50 {
            let faults = Vec::from_iter(random_partitions(7, Span::ms(60_000), Span::ms(2_000), seed));
            assert!((10..=30).contains(&faults.len()));
            assert!(faults.windows(2).all(|two| two[0].until < Some(two[1].from)));
            for fault in faults {
                let FaultKind::Partition { groups } = fault.kind else { panic!("no partition") };
                sizes.insert(groups[0].len());
            }
            let first = random_partitions(2, Span::ms(300), Span::ms(10_000), seed).next();
            assert!(first.is_some_and(|first| first.from < Time::ms(100)));
        }
        assert_eq!(Vec::from_iter(sizes), [1, 2, 3]);
        assert_eq!(random_partitions(1, Span::ms(300), Span::ms(10), 0).count(), 0);
    }
}
