//! The CAP theorem (Gilbert and Lynch 2002), tested with every protocol of the catalogue: none of them avoids
//! it.
//!
//! Theorem 1: there are two sides, G1 and G2, and every message between them is lost. A write is acknowledged
//! in G1; then a client reads in G2. If a node there answers, it returns the value from before the write, and
//! the history is not atomic; if the protocol is atomic, no node there ever answers. Corollary 1.1: the same
//! holds if no message is lost, but messages take longer than anybody waits.

use quorate::catalogue::{Entry, PROTOCOLS};
use quorate::compare::Comparison;
use quorate::model::{NodeId, NodeSet, Op, Outcome, Span, Time};
use quorate::scenario::Scenario;
use quorate::sim::{ClientPlan, Delay, Fault, FaultKind, Progress};

const END: u64 = 4_000;

fn set(nodes: &[u8]) -> NodeSet {
    nodes.iter().map(|node| NodeId(*node)).collect()
}

/// S1 and S2 are G2, the others G1, for the whole run. There is one write in G1, and a second later one read
/// in G2.
fn two_sides(entry: &'static Entry, faults: Vec<FaultKind>) -> Scenario {
    let client = |node, start, reads| ClientPlan {
        start: Time::ms(start),
        limit: Some(1),
        target: Some(NodeId(node)),
        local: true,
        reads,
        retry: Span::ms(100),
        ..ClientPlan::default()
    };
    let planned = |kind| Fault::new(kind, Time(0), None);
    Scenario {
        duration: Span::ms(END),
        clients: vec![client(3, 1_500, 0), client(0, 2_500, 100)],
        faults: faults.into_iter().map(planned).collect(),
        ..Scenario::plain(entry, 5)
    }
}

/// Whether the write was acknowledged, the answer to the read, and whether the history is atomic.
fn outcome(scenario: &Scenario) -> (bool, Option<Outcome>, bool) {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    let operations = run.history().operations();
    let told = |wanted: fn(&Op) -> bool| {
        let one = operations.iter().find(|one| wanted(&one.command.op))?;
        one.returned.map(|(_, _, outcome)| outcome)
    };
    let wrote = told(|op| matches!(op, Op::Write { .. })) == Some(Outcome::Done);
    let read = told(|op| matches!(op, Op::Read { .. })).filter(|outcome| outcome.is_yes());
    let atomic = !run.violations().iter().any(|broken| broken.property.id == "linearizable");
    (wrote, read, atomic)
}

/// The protocols that are atomic and do not answer, and those that answer and are not atomic.
fn sides(faults: impl Fn() -> Vec<FaultKind>) -> (Vec<&'static str>, Vec<&'static str>) {
    let (mut consistent, mut available) = (Vec::new(), Vec::new());
    for entry in PROTOCOLS.iter().filter(|entry| entry.model.is_some()) {
        let (wrote, read, atomic) = outcome(&two_sides(entry, faults()));
        let id = entry.spec.id;
        match (wrote, read) {
            (true, None) => {
                assert!(atomic, "{id}");
                consistent.push(id);
            }
            (true, Some(read)) => {
                assert_eq!((read, atomic), (Outcome::Value(None), false), "{id} has got round the theorem");
                available.push(id);
            }
            // The protocol does not serve this write in G1, so there is nothing to compare.
            (false, _) => {}
        }
    }
    (consistent, available)
}

#[test]
fn whoever_answers_on_both_sides_is_not_atomic_and_whoever_is_does_not() {
    let (consistent, available) =
        sides(|| vec![FaultKind::Partition { groups: vec![set(&[0, 1]), set(&[2, 3, 4])] }]);
    assert!(consistent.contains(&"raft") && consistent.contains(&"paxos"), "{consistent:?}");
    // No protocol that promises atomicity may be among those that answer.
    let promises =
        |id: &&&str| quorate::catalogue::find(id).is_some_and(|one| one.unpromised("linearizable").is_none());
    assert_eq!(available.iter().filter(promises).count(), 0, "{available:?}");
    for id in ["primary-backup", "version-store"] {
        assert!(available.contains(&id), "{id} is not among {available:?}");
    }
}

#[test]
fn the_same_where_messages_are_only_late() {
    let late = || {
        let slow = |from: &[u8], to: &[u8]| FaultKind::Slow {
            from: set(from),
            to: set(to),
            extra: Delay::Constant(10 * END * 1_000),
        };
        vec![slow(&[0, 1], &[2, 3, 4]), slow(&[2, 3, 4], &[0, 1])]
    };
    // Only a cut keeps a client in G2. Without one, the client is kept there by never asking again during the
    // read. Protocols that redirect it to the other side are not counted.
    let (mut consistent, mut available) = (Vec::new(), Vec::new());
    for entry in PROTOCOLS.iter().filter(|entry| entry.model.is_some()) {
        let mut scenario = two_sides(entry, late());
        scenario.clients[1].retry = Span::ms(END);
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        let read = run.history().operations().iter().find(|one| matches!(one.command.op, Op::Read { .. }));
        let Some(read) = read else { continue };
        let atomic = !run.violations().iter().any(|broken| broken.property.id == "linearizable");
        match read.returned {
            Some((_, node, outcome)) if node.0 < 2 && outcome == Outcome::Value(None) => {
                let write =
                    run.history().operations().iter().find(|one| matches!(one.command.op, Op::Write { .. }));
                let wrote =
                    write.and_then(|write| write.returned).is_some_and(|(_, _, o)| o == Outcome::Done);
                assert!(!atomic || !wrote, "{}", entry.spec.id);
                if wrote {
                    available.push(entry.spec.id);
                }
            }
            _ => {
                assert!(atomic, "{}", entry.spec.id);
                consistent.push(entry.spec.id);
            }
        }
    }
    assert!(consistent.contains(&"raft") && consistent.contains(&"abd"), "{consistent:?}");
    for id in ["primary-backup", "version-store"] {
        assert!(available.contains(&id), "{id} is not among {available:?}");
    }
}

#[test]
fn under_a_partition_the_comparison_shows_what_each_gives_up() {
    let scenario = quorate::scenario::find("raft/cap").expect("the lesson");
    let all: Vec<&'static Entry> = PROTOCOLS.iter().collect();
    let mut comparison = Comparison::new(scenario, &all);
    while comparison.advance(20_000) {}
    for row in comparison.rows() {
        let figures = row.figures.as_ref().expect("it is done");
        let promised = |id: &&String| row.entry.unpromised(id).is_none();
        let broken: Vec<&String> = figures.violations.iter().filter(promised).collect();
        assert!(broken.is_empty(), "{}: {broken:?}", row.entry.spec.id);
    }
    let of = |id: &str| comparison.rows().iter().find(|row| row.entry.spec.id == id)?.figures.as_ref();
    let raft = of("raft").expect("it is there");
    assert!(raft.refused > 5 && raft.stale == 0 && raft.lost == Some(0), "{raft:?}");
    // The majority serves throughout the partition, so the only outage is the election after it heals.
    assert_eq!((raft.unavailable_us, raft.outages.len(), raft.timed_out), (189_063, 1, 2), "{raft:?}");
    let store = of("version-store").expect("it is there");
    assert!(store.refused == 0 && store.stale > 2 && store.unavailable_us == 0, "{store:?}");
    // A primary that acknowledges a write before any backup has it can lose it: there are two primaries, one
    // of which gives way.
    let hasty = of("primary-backup").expect("it is there");
    assert!(hasty.stale > 5 && hasty.lost > Some(2), "{hasty:?}");
}
