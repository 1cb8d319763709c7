//! The checkers for queues, stacks and sets against one that tries every order, on thousands of small
//! histories with pending operations and wrong answers.

use quorate::check::linear::{
    Budget, Call, Datum, LinearizabilityReport, LinearizabilityVerdict, Model, Object, ObjectOperation,
    ObjectResponse, State, check,
};

/// Puts every value only once, as there are more values than operations.
const DISTINCT: usize = usize::MAX;

/// A deterministic random source.
struct Chance(u64);

impl Chance {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        ((self.0 >> 33) % bound as u64) as usize
    }
}

/// Whether some order explains every answer, starting after the operations in `done`.
fn is_possible(object: &mut Object, calls: &[Call], done: &mut [bool], state: State) -> bool {
    let left: Vec<usize> = (0..calls.len()).filter(|n| !done[*n]).collect();
    let Some(first) = left.iter().filter_map(|n| calls[*n].returned).map(|(at, _)| at).min() else {
        return true;
    };
    left.into_iter().filter(|n| calls[*n].called < first).any(|n| {
        let Call { process, key, doing, returned, .. } = calls[n];
        let after = match returned {
            Some((_, told)) => object.state_after_response(state, process, key, doing, told),
            None => Some(object.apply(state, process, key, doing).0),
        };
        done[n] = true;
        let is_possible = after.is_some_and(|after| is_possible(object, calls, done, after));
        done[n] = false;
        is_possible
    })
}

/// A random history of some processes, in which each operation takes effect between call and return. Some
/// operations never return. Values are drawn from a limited number, so they repeat.
fn history(
    model: Model,
    chance: &mut Chance,
    operations: usize,
    processes: usize,
    hang: usize,
    values: usize,
) -> Vec<Call> {
    let mut object = Object::new(model);
    let (mut state, mut calls, mut now) = (object.initial_state(), Vec::<Call>::new(), 0);
    // For each process, its pending operation, and the answer once it has taken effect.
    let mut busy: Vec<Option<(usize, Option<ObjectResponse>)>> = vec![None; processes];
    while calls.len() < operations || busy.iter().any(Option::is_some) {
        now += 1;
        let process = chance.below(processes);
        match busy[process] {
            None if calls.len() < operations => {
                let (own, any) = (Datum((calls.len() % values) as u32), Datum(chance.below(2) as u32));
                let doing = match (model, chance.below(6)) {
                    (Model::Set, 0 | 1) => ObjectOperation::Add(any),
                    (Model::Set, 2 | 3) => ObjectOperation::Remove(any),
                    (Model::Set, _) => ObjectOperation::Has(any),
                    (_, 0..3) => ObjectOperation::Put(own),
                    _ => ObjectOperation::Take,
                };
                busy[process] = Some((calls.len(), None));
                calls.push(Call { process: process as u32, key: 0, doing, called: now, returned: None });
            }
            None => {}
            Some((place, None)) => {
                let (after, answer) = object.apply(state, 0, 0, calls[place].doing);
                state = after;
                busy[process] = (chance.below(100) >= hang).then_some((place, Some(answer)));
            }
            Some((place, Some(answer))) => {
                calls[place].returned = Some((now, answer));
                busy[process] = None;
            }
        }
    }
    calls
}

/// Exchanges the answers of two operations of the same kind, or invents one.
fn spoil(calls: &mut [Call], chance: &mut Chance) {
    let (one, other) = (chance.below(calls.len()), chance.below(calls.len()));
    let (Some((at, told)), Some((later, second))) = (calls[one].returned, calls[other].returned) else {
        return;
    };
    let is_take = |n: usize| calls[n].doing == ObjectOperation::Take;
    if is_take(one) && is_take(other) {
        (calls[one].returned, calls[other].returned) = (Some((at, second)), Some((later, told)));
    } else if is_take(one) {
        calls[one].returned = Some((at, ObjectResponse::Value(Datum(chance.below(9) as u32))));
    } else if matches!(
        calls[one].doing,
        ObjectOperation::Add(_) | ObjectOperation::Remove(_) | ObjectOperation::Has(_)
    ) {
        let wrong = if told == ObjectResponse::Done { ObjectResponse::Differs } else { ObjectResponse::Done };
        calls[one].returned = Some((at, wrong));
    }
}

/// Checks an order: each operation lies between its call and its return, and each answer is that of the
/// object.
fn holds(model: Model, calls: &[Call], order: &[u32]) {
    let mut object = Object::new(model);
    let (mut state, mut now) = (object.initial_state(), 0);
    for place in order {
        let Call { process, key, doing, called, returned } = calls[*place as usize];
        now = now.max(called);
        assert!(returned.is_none_or(|(at, _)| now < at), "{calls:?} {order:?}");
        let after = match returned {
            Some((_, told)) => object.state_after_response(state, process, key, doing, told),
            None => Some(object.apply(state, process, key, doing).0),
        };
        state = after.unwrap_or_else(|| panic!("{calls:?} {order:?}"));
    }
    let mut times = vec![0; calls.len()];
    order.iter().for_each(|place| times[*place as usize] += 1);
    let is_there = |(call, times): (&Call, &i32)| *times == 1 || *times == 0 && call.returned.is_none();
    assert!(calls.iter().zip(&times).all(is_there), "{calls:?} {order:?}");
}

/// Compares the verdicts on random histories with those of the exhaustive checker. Returns how many were not
/// linearizable, and for how many orders had to be searched.
fn agrees(model: Model, rounds: u64, seed: u64, values: usize) -> (u32, u32) {
    let (mut chance, mut broken, mut searched) = (Chance(seed), 0, 0);
    for round in 0..rounds {
        let (operations, processes) = (3 + chance.below(7), 2 + chance.below(4));
        let hang = [0, 0, 20, 40][chance.below(4)];
        let mut calls = history(model, &mut chance, operations, processes, hang, values);
        if round % 3 > 0 {
            spoil(&mut calls, &mut chance);
        }
        let LinearizabilityReport { verdict, configurations, .. } =
            check(&Object::new(model), &calls, Budget::default());
        let mut object = Object::new(model);
        let first = object.initial_state();
        let is_possible = is_possible(&mut object, &calls, &mut vec![false; calls.len()], first);
        match verdict {
            LinearizabilityVerdict::Linearizable { order, .. } => {
                assert!(is_possible, "{calls:?} {order:?}");
                holds(model, &calls, &order);
            }
            LinearizabilityVerdict::Not(failure) => {
                assert!(!is_possible, "{calls:?} {failure:?}");
                broken += 1;
            }
            LinearizabilityVerdict::Undecided => panic!("{calls:?}"),
        }
        searched += u32::from(configurations > 0);
    }
    (broken, searched)
}

#[test]
fn queues_agree_and_take_no_search() {
    let (broken, searched) = agrees(Model::Queue, 8_000, 3, DISTINCT);
    assert!(broken > 500 && searched == 0, "{broken} {searched}");
}

#[test]
fn queues_of_equal_values_agree() {
    for values in [1, 2, 3] {
        let (broken, _) = agrees(Model::Queue, 60_000, 3, values);
        assert!(broken > 200, "{values}: {broken}");
    }
}

/// One process finds the queue empty between two values that are alike. So the first of them was taken by the
/// process that returns later, or never, although the other take returns first.
#[test]
fn a_queue_of_equal_values_may_be_empty_in_between() {
    let (seven, empty) = (Datum(7), ObjectResponse::Value(Datum::NIL));
    for late in [None, Some((13, ObjectResponse::Value(seven)))] {
        let mut calls = vec![
            call(ObjectOperation::Put(seven), 1, 2, ObjectResponse::Done),
            Call { returned: late, ..call(ObjectOperation::Take, 3, 0, empty) },
            call(ObjectOperation::Take, 4, 12, empty),
            call(ObjectOperation::Put(seven), 5, 6, ObjectResponse::Done),
            call(ObjectOperation::Put(seven), 7, 8, ObjectResponse::Done),
            call(ObjectOperation::Take, 9, 10, ObjectResponse::Value(seven)),
        ];
        let checked = check(&Object::new(Model::Queue), &calls, Budget::default());
        let LinearizabilityVerdict::Linearizable { order, .. } = checked.verdict else {
            panic!("{checked:?}")
        };
        holds(Model::Queue, &calls, &order);
        // Nobody finds it empty if nobody can have taken the first value.
        calls[1].called = 11;
        let checked = check(&Object::new(Model::Queue), &calls, Budget::default());
        assert!(matches!(checked.verdict, LinearizabilityVerdict::Not(_)), "{checked:?}");
    }
}

/// Deciding which process took which of several equal values needs few states. Trying all orders in which
/// they may have been put would exhaust the budget without a result.
#[test]
fn queues_of_equal_values_take_little_search() {
    for (clients, hang, values) in [(50, 0, 2), (50, 0, 10), (10, 0, 10)] {
        let calls = history(Model::Queue, &mut Chance(5), 2_000, clients, hang, values);
        let checked = check(&Object::new(Model::Queue), &calls, Budget::default());
        let LinearizabilityVerdict::Linearizable { order, .. } = checked.verdict else {
            panic!("{clients} {hang} {values}")
        };
        assert!(checked.configurations < 5_000, "{clients} {hang} {values}: {}", checked.configurations);
        holds(Model::Queue, &calls, &order);
    }
}

#[test]
fn sets_agree_and_take_no_search() {
    let (broken, searched) = agrees(Model::Set, 8_000, 3, DISTINCT);
    assert!(broken > 500 && searched == 0, "{broken} {searched}");
}

/// Only some stacks need a search: those in which both a pending operation and an empty stack matter.
#[test]
fn stacks_agree_and_hardly_take_a_search() {
    let (broken, searched) = agrees(Model::Stack, 8_000, 3, DISTINCT);
    assert!(broken > 500 && searched <= 2, "{broken} {searched}");
}

#[test]
fn many_operations_of_many_clients_take_no_search() {
    for model in [Model::Queue, Model::Stack, Model::Set] {
        // In the second case some operations never return.
        for (clients, hang) in [(50, 0), (800, 1)] {
            let calls = history(model, &mut Chance(5), 20_000, clients, hang, DISTINCT);
            let checked = check(&Object::new(model), &calls, Budget::default());
            let LinearizabilityVerdict::Linearizable { order, .. } = checked.verdict else {
                panic!("{model:?} {clients}")
            };
            assert_eq!(checked.configurations, 0, "{model:?} {clients}");
            holds(model, &calls, &order);
        }
    }
}

fn call(doing: ObjectOperation, called: u64, returned: u64, told: ObjectResponse) -> Call {
    Call { process: called as u32, key: 0, doing, called, returned: Some((returned, told)) }
}

/// Puts `count` values, all at once or one by one, and then takes them one by one in the given order.
fn filled(count: u32, is_at_once: bool, order: impl Iterator<Item = u32>) -> Vec<Call> {
    let put = |n: u32| {
        let at = u64::from(n);
        let (called, returned) =
            if is_at_once { (at, 4 * u64::from(count) - at) } else { (2 * at, 2 * at + 1) };
        call(ObjectOperation::Put(Datum(n)), called, returned, ObjectResponse::Done)
    };
    let take = |(n, value)| call(ObjectOperation::Take, n, n + 1, ObjectResponse::Value(Datum(value)));
    (0..count).map(put).chain((4 * u64::from(count) + 1..).step_by(2).zip(order).map(take)).collect()
}

#[test]
fn what_is_taken_in_the_wrong_order_is_told() {
    const COUNT: u32 = 2_000;
    for (model, is_at_once, is_reversed, is_fine) in [
        (Model::Queue, true, true, true),
        (Model::Queue, false, false, true),
        (Model::Queue, false, true, false),
        (Model::Stack, true, false, true),
        (Model::Stack, false, true, true),
        (Model::Stack, false, false, false),
    ] {
        let order: Vec<u32> = if is_reversed { (0..COUNT).rev().collect() } else { (0..COUNT).collect() };
        let mut calls = filled(COUNT, is_at_once, order.into_iter());
        let LinearizabilityReport { verdict, configurations, .. } =
            check(&Object::new(model), &calls, Budget::default());
        assert_eq!(configurations, 0, "{model:?}");
        let LinearizabilityVerdict::Linearizable { order, .. } = verdict else {
            let LinearizabilityVerdict::Not(failure) = verdict else { panic!("{model:?}") };
            // The first value taken is wrong.
            assert!(!is_fine && failure.is_exact && failure.stuck == COUNT, "{model:?} {failure:?}");
            assert!(failure.unordered.len() <= 3, "{failure:?}");
            continue;
        };
        assert!(is_fine, "{model:?}");
        holds(model, &calls, &order);
        if is_at_once {
            continue;
        }
        // Exchanges two values that are taken late.
        let late = (COUNT + COUNT * 3 / 4) as usize;
        let told = |place: usize| calls[place].returned.expect("it returned");
        let ((at, first), (later, second)) = (told(late), told(late + 5));
        (calls[late].returned, calls[late + 5].returned) = (Some((at, second)), Some((later, first)));
        let LinearizabilityReport { verdict, configurations, .. } =
            check(&Object::new(model), &calls, Budget::default());
        let LinearizabilityVerdict::Not(failure) = verdict else { panic!("{model:?}") };
        assert_eq!((configurations, failure.stuck as usize, failure.prefix.len()), (0, late, late));
    }
}

#[test]
fn one_wrong_answer_of_a_large_set_is_told() {
    let mut calls = history(Model::Set, &mut Chance(5), 20_000, 3, 0, DISTINCT);
    // An operation that overlaps no other one gets the opposite answer.
    let is_alone = |n: &usize| {
        let end = |call: &Call| call.returned.map_or(u64::MAX, |(at, _)| at);
        let near = &calls[n - 9..n + 9];
        let overlapping = |call: &&Call| call.called < end(&calls[*n]) && calls[*n].called < end(call);
        matches!(calls[*n].doing, ObjectOperation::Has(_)) && near.iter().filter(overlapping).count() == 1
    };
    let wrong = (15_000..).find(is_alone).expect("somebody is alone");
    let (at, told) = calls[wrong].returned.expect("it returned");
    calls[wrong].returned =
        Some((at, if told == ObjectResponse::Done { ObjectResponse::Differs } else { ObjectResponse::Done }));
    let LinearizabilityReport { verdict, configurations, .. } =
        check(&Object::new(Model::Set), &calls, Budget::default());
    let LinearizabilityVerdict::Not(failure) = verdict else { panic!("it is wrong") };
    assert_eq!((configurations, failure.stuck as usize), (0, wrong));
}

/// A pending operation may have taken a value; no value can be taken twice or without having been put; equal
/// values need a search.
#[test]
fn what_can_be_taken() {
    let (one, two) = (Datum(1), Datum(2));
    let put = |value, at| call(ObjectOperation::Put(value), at, at + 1, ObjectResponse::Done);
    let take = |value, at| call(ObjectOperation::Take, at, at + 1, ObjectResponse::Value(value));
    let hangs = |at| Call { returned: None, ..take(one, at) };
    for (calls, is_fine, is_searched) in [
        (vec![put(one, 0), take(Datum::NIL, 2)], false, false),
        (vec![put(one, 0), hangs(2), take(Datum::NIL, 4)], true, false),
        (vec![put(one, 0), take(Datum::NIL, 2), hangs(4)], false, false),
        (vec![put(one, 0), put(two, 2), hangs(4), take(Datum::NIL, 6)], false, false),
        (vec![put(one, 0), put(two, 2), hangs(4), hangs(6), take(Datum::NIL, 8)], true, false),
        (vec![put(one, 0), take(two, 2)], false, false),
        (vec![put(one, 0), take(one, 2), take(one, 4)], false, false),
        (vec![take(one, 0), put(one, 2)], false, false),
        (vec![put(one, 0), put(one, 2), take(one, 4), take(one, 6)], true, true),
    ] {
        for model in [Model::Queue, Model::Stack] {
            let LinearizabilityReport { verdict, configurations, .. } =
                check(&Object::new(model), &calls, Budget::default());
            assert_eq!(
                matches!(verdict, LinearizabilityVerdict::Linearizable { .. }),
                is_fine,
                "{model:?} {calls:?}"
            );
            // For a queue it does not matter which of two equal values was taken.
            let is_searched = is_searched && model == Model::Stack;
            assert_eq!(configurations > 0, is_searched, "{model:?} {calls:?}");
        }
    }
}
