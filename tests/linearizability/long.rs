//! Long histories with an obvious order: the verdict comes within the usual budget, and failures are found at
//! the right place.

use quorate::check::linear::{
    Budget, Call, Datum, LinearizabilityVerdict, Model, Object, ObjectOperation, ObjectResponse, Texts, check,
};
use std::collections::VecDeque;

fn call(process: u32, doing: ObjectOperation, called: u64, returned: u64, told: ObjectResponse) -> Call {
    Call { process, key: 0, doing, called, returned: Some((returned, told)) }
}

/// Operations that follow each other without overlap.
fn one_by_one(deeds: impl IntoIterator<Item = (ObjectOperation, ObjectResponse)>) -> Vec<Call> {
    let call = |(n, (doing, told)): (u64, _)| call(0, doing, 2 * n + 1, 2 * n + 2, told);
    (0..).zip(deeds).map(call).collect()
}

fn verdict(model: Model, calls: &[Call]) -> LinearizabilityVerdict {
    check(&Object::new(model), calls, Budget::default()).verdict
}

#[test]
fn one_that_lasts_as_long_as_all_others() {
    let writes = 97_999_u32;
    let mut calls = one_by_one((0..writes).map(|n| (ObjectOperation::Write(Datum(n)), ObjectResponse::Done)));
    for (seen, is_fine) in [(writes - 1, true), (writes, false)] {
        let told = ObjectResponse::Value(Datum(seen));
        calls.insert(0, call(1, ObjectOperation::Read, 0, u64::from(2 * writes), told));
        let verdict = verdict(Model::Register, &calls);
        assert_eq!(matches!(verdict, LinearizabilityVerdict::Linearizable { .. }), is_fine, "{seen}");
        assert_ne!(verdict, LinearizabilityVerdict::Undecided, "{seen}");
        calls.remove(0);
    }
}

#[test]
fn a_queue_that_is_filled_and_emptied() {
    let count = 12_000_u32;
    let enqueue = |n| (ObjectOperation::Put(Datum(n)), ObjectResponse::Done);
    let dequeue = |n| (ObjectOperation::Take, ObjectResponse::Value(Datum(n)));
    let calls = one_by_one((0..count).map(enqueue).chain((0..count).map(dequeue)));
    assert!(matches!(verdict(Model::Queue, &calls), LinearizabilityVerdict::Linearizable { .. }));
}

/// Fifty concurrent processes, most of which find the queue empty.
#[test]
fn a_queue_that_is_seldom_full_takes_no_search() {
    let (mut state, mut calls, mut queue) = (1u64, Vec::new(), VecDeque::new());
    let mut below = |bound: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % bound
    };
    // The time at which each operation takes effect.
    let mut points: Vec<(u64, u64)> = (0..2_000).map(|n| (2 * n + below(100), n)).collect();
    points.sort_unstable();
    for (point, n) in points {
        let (doing, told) = if below(3) == 0 {
            queue.push_back(Datum(n as u32));
            (ObjectOperation::Put(Datum(n as u32)), ObjectResponse::Done)
        } else {
            (ObjectOperation::Take, ObjectResponse::Value(queue.pop_front().unwrap_or(Datum::NIL)))
        };
        calls.push(call(n as u32, doing, 2 * n, point + 1, told));
    }
    let checked = check(&Object::new(Model::Queue), &calls, Budget::default());
    assert!(matches!(checked.verdict, LinearizabilityVerdict::Linearizable { .. }));
    assert_eq!(checked.configurations, 0);
}

#[test]
fn one_stale_read_is_found_among_many_others() {
    let pairs = 30_000_u32;
    for (stale, seen) in [(24_000, 23_999), (24_000, 5), (3, 2)] {
        let pair = |n: u32| {
            let read = Datum(if n == stale { seen } else { n });
            [
                (ObjectOperation::Write(Datum(n)), ObjectResponse::Done),
                (ObjectOperation::Read, ObjectResponse::Value(read)),
            ]
        };
        let calls = one_by_one((0..pairs).flat_map(pair));
        let LinearizabilityVerdict::Not(failure) = verdict(Model::Register, &calls) else {
            panic!("it is stale")
        };
        let stuck = 2 * stale + 1;
        assert_eq!(failure.stuck, stuck);
        assert_eq!(failure.prefix, (0..stuck).collect::<Vec<_>>());
        assert_eq!(failure.unordered, [2 * seen, 2 * stale, stuck]);
        assert!(failure.is_exact);
    }
}

#[test]
fn a_value_that_comes_out_of_a_long_queue_too_soon() {
    let count = 600_u32;
    let enqueue = |n| (ObjectOperation::Put(Datum(n)), ObjectResponse::Done);
    let dequeue = |n| (ObjectOperation::Take, ObjectResponse::Value(Datum(if n == 200 { 201 } else { n })));
    let calls = one_by_one((0..count).map(enqueue).chain((0..count).map(dequeue)));
    let LinearizabilityVerdict::Not(failure) = verdict(Model::Queue, &calls) else {
        panic!("it was not the first")
    };
    assert_eq!(failure.stuck, count + 200);
    assert_eq!(failure.prefix, (0..count + 200).collect::<Vec<_>>());
}

/// Operations that all overlap, followed by the observations of one process. A search would have to try all
/// their orders.
fn heap(
    count: u32,
    doing: fn(Datum) -> ObjectOperation,
    seen: impl IntoIterator<Item = (ObjectOperation, ObjectResponse)>,
) -> Vec<Call> {
    let end = 2 * u64::from(count);
    let one = |n: u32| call(n, doing(Datum(n)), n.into(), end - u64::from(n), ObjectResponse::Done);
    let after = (end + 1..).step_by(2).zip(seen).map(|(at, (doing, told))| call(0, doing, at, at + 1, told));
    (0..count).map(one).chain(after).collect()
}

#[test]
fn what_overlaps_a_lot_takes_no_search_where_values_are_distinct() {
    let letter = |n: u32| char::from(b'a' + n as u8);
    let mut texts = Texts::default();
    (0..20).for_each(|n| _ = texts.number(&letter(n).to_string()));
    let back = Datum(texts.number(&(0..10).rev().map(letter).collect::<String>()));
    let twice = Datum(texts.number("aba"));
    let read = |value| [(ObjectOperation::Read, ObjectResponse::Value(value))];
    let taken =
        |order: Vec<u32>| order.into_iter().map(|n| (ObjectOperation::Take, ObjectResponse::Value(Datum(n))));
    let backwards = || (0..12).rev().collect::<Vec<_>>();
    // The expected verdict, and the number of configurations that are examined.
    for (model, calls, is_fine, explored) in [
        (Model::Kv, heap(10, ObjectOperation::Append, read(back)), true, 0),
        (Model::Kv, heap(10, ObjectOperation::Append, read(twice)), false, 0),
        (Model::Kv, heap(20, ObjectOperation::Write, read(Datum(0))), true, 0),
        (Model::Kv, heap(20, ObjectOperation::Write, [read(Datum(0)), read(Datum(1))].concat()), false, 0),
        (Model::Queue, heap(12, ObjectOperation::Put, taken(backwards())), true, 0),
        (Model::Queue, heap(12, ObjectOperation::Put, taken([backwards(), vec![3]].concat())), false, 0),
    ] {
        let checked = check(&Object::with(model, Datum::NIL, texts.clone()), &calls, Budget::default());
        assert_eq!(
            matches!(checked.verdict, LinearizabilityVerdict::Linearizable { .. }),
            is_fine,
            "{calls:?}"
        );
        assert!(is_fine || matches!(checked.verdict, LinearizabilityVerdict::Not(_)), "{calls:?}");
        assert_eq!(checked.configurations, explored, "{calls:?}");
    }
}
