//! The linearizability checkers against one that tries every order, on small histories of every model: for
//! the whole history, and after each event.

use proptest::prelude::*;
use quorate::check::linear::{
    Budget, Call, Datum, Lineariser, LinearizabilityVerdict, Model, Object, ObjectOperation, ObjectResponse,
    OnlineVerdict, State, Texts, check,
};
use quorate::model::{Path, TreeOp, Value};

/// The file formats support those in `Model::ALL`; the others only occur in runs.
const MODELS: [Model; 13] = {
    let [a, b, c, d, e, f, g, h, i] = Model::ALL;
    [a, b, c, d, e, f, g, h, i, Model::Store, Model::Tree, Model::Leased, Model::Fenced]
};

/// The index of the object to which a key belongs.
fn group(model: Model, key: u32) -> usize {
    if model == Model::Store { 0 } else { key as usize }
}

/// The state after an operation, if its answer is possible there. An operation that never returned is simply
/// applied.
fn after(object: &mut Object, state: State, call: Call) -> Option<State> {
    let Call { process, key, doing, returned, .. } = call;
    match returned {
        Some((_, told)) => object.state_after_response(state, process, key, doing, told),
        None => Some(object.apply(state, process, key, doing).0),
    }
}

/// Whether some order explains every answer; tries all orders.
fn brute(object: &mut Object, calls: &[Call], done: &mut Vec<bool>, states: &mut Vec<State>) -> bool {
    if calls.iter().zip(&*done).all(|(call, done)| *done || call.returned.is_none()) {
        return true;
    }
    let next = (0..calls.len()).filter(|n| !done[*n]).collect::<Vec<_>>();
    let first_return = next.iter().filter_map(|n| calls[*n].returned).map(|(at, _)| at).min();
    for n in next {
        let call = calls[n];
        if first_return.is_some_and(|at| at < call.called) {
            continue;
        }
        let key = group(object.model(), call.key);
        let state = states[key];
        let Some(after) = after(object, state, call) else { continue };
        done[n] = true;
        states[key] = after;
        let fine = brute(object, calls, done, states);
        done[n] = false;
        states[key] = state;
        if fine {
            return true;
        }
    }
    false
}

fn is_linearizable(object: &Object, calls: &[Call]) -> bool {
    let states = vec![object.initial_state(); 2];
    brute(&mut object.clone(), calls, &mut vec![false; calls.len()], &mut states.clone())
}

/// Checks an order with its times: each operation lies between call and return, each answer is that of the
/// object, and all answered operations are included.
fn holds(object: &Object, calls: &[Call], order: &[u32], points: &[Option<u64>]) {
    let (mut object, mut now) = (object.clone(), 0);
    let mut states = [object.initial_state(); 2];
    for place in order {
        let call = calls[*place as usize];
        let at = points[*place as usize].expect("a moment");
        assert!(
            at >= now && at >= call.called && call.returned.is_none_or(|(end, _)| at <= end),
            "{calls:?} {order:?}"
        );
        now = at;
        let state = &mut states[group(object.model(), call.key)];
        let after = after(&mut object, *state, call);
        assert!(after.is_some(), "{calls:?} {order:?}");
        *state = after.unwrap_or(*state);
    }
    for (n, call) in calls.iter().enumerate() {
        let times = order.iter().filter(|place| **place == n as u32).count();
        assert!(times == 1 || times == 0 && call.returned.is_none(), "{calls:?} {order:?}");
        assert_eq!(points[n].is_some(), times == 1);
    }
}

/// An event in the life of an operation.
#[derive(Clone, Copy, Debug)]
enum Event {
    Called(usize),
    Returned(usize),
    Refused(usize),
}

fn doing(model: Model, what: u8, value: u8) -> ObjectOperation {
    let (value, other) = (Datum(u32::from(value % 3)), Datum(u32::from(value / 3 % 3)));
    match model {
        Model::Register | Model::Once => {
            [ObjectOperation::Read, ObjectOperation::Write(value)][usize::from(what % 2)]
        }
        Model::CasRegister => [
            ObjectOperation::Read,
            ObjectOperation::Write(value),
            ObjectOperation::Cas { expect: other, value },
        ][usize::from(what % 3)],
        Model::Kv => [
            ObjectOperation::Read,
            ObjectOperation::Write(value),
            ObjectOperation::Cas { expect: other, value },
            ObjectOperation::Append(value),
        ][usize::from(what % 4)],
        Model::Queue | Model::Stack => {
            [ObjectOperation::Put(value), ObjectOperation::Take][usize::from(what % 2)]
        }
        Model::Set => {
            [ObjectOperation::Add(value), ObjectOperation::Remove(value), ObjectOperation::Has(value)]
                [usize::from(what % 3)]
        }
        Model::Lock | Model::Mutex => {
            [ObjectOperation::Acquire, ObjectOperation::Release][usize::from(what % 2)]
        }
        Model::Leased | Model::Fenced => {
            [ObjectOperation::Acquire, ObjectOperation::Return(1 + value.0)][usize::from(what % 2)]
        }
        Model::Store => [
            ObjectOperation::Read,
            ObjectOperation::Write(value),
            ObjectOperation::Cas { expect: other, value },
            ObjectOperation::Both { other: u32::from(what / 4 % 2), value },
        ][usize::from(what % 4)],
        Model::Tree => {
            let path = |text| Path::parse(text).expect("a path");
            let paths = ["/a", "/b", "/a/a", "/b/a", "/"].map(path);
            let (one, two) = (paths[value.0 as usize], paths[other.0 as usize + 2]);
            ObjectOperation::Tree(match what % 6 {
                0 => TreeOp::Make(two),
                1 => TreeOp::MakeDir(one),
                2 => TreeOp::Put(two, Value(value.0)),
                3 => TreeOp::Move(one, paths[other.0 as usize]),
                4 => TreeOp::Remove(one),
                _ => TreeOp::List(if what < 128 { one } else { two }),
            })
        }
    }
}

/// The same operation with a unique value, if it writes one.
fn distinct(doing: ObjectOperation, count: usize) -> ObjectOperation {
    let own = Datum(5 + count as u32);
    match doing {
        ObjectOperation::Write(_) => ObjectOperation::Write(own),
        // The expected value is one that was written recently.
        ObjectOperation::Cas { expect, .. } => {
            let lately = (count as u32 + 4).saturating_sub(expect.0);
            ObjectOperation::Cas { expect: if lately < 5 { Datum::NIL } else { Datum(lately) }, value: own }
        }
        ObjectOperation::Append(_) => ObjectOperation::Append(own),
        ObjectOperation::Put(_) => ObjectOperation::Put(own),
        ObjectOperation::Both { other, .. } => ObjectOperation::Both { other, value: own },
        ObjectOperation::Read
        | ObjectOperation::Take
        | ObjectOperation::Add(_)
        | ObjectOperation::Remove(_)
        | ObjectOperation::Has(_)
        | ObjectOperation::Acquire
        | ObjectOperation::Release
        | ObjectOperation::Return(_)
        | ObjectOperation::Tree(_) => doing,
    }
}

/// A random history of an object, with some wrong answers.
fn history(
    model: Model,
    is_distinct: bool,
    steps: &[(u8, u8, u8, u8)],
) -> (Object, Vec<Call>, Vec<(u64, Event)>) {
    const PROCESSES: usize = 4;
    let mut texts = Texts::default();
    for text in ["0", "1", "2", "01", "21"] {
        texts.number(text);
    }
    if is_distinct {
        // Each text is a single letter, so that a combined text shows its parts.
        ('A'..='Z').for_each(|letter| _ = texts.number(&letter.to_string()));
    }
    let mut object = Object::with(model, Datum::NIL, texts.clone());
    let mut states = [object.initial_state(); 2];
    let (mut calls, mut events) = (Vec::<Call>::new(), Vec::new());
    // For each process, its pending operation, and the answer once it has taken effect.
    let mut at: [Option<(usize, Option<ObjectResponse>)>; PROCESSES] = [None; PROCESSES];
    for (time, (who, what, value, luck)) in (1..).zip(steps) {
        let who = usize::from(*who) % PROCESSES;
        match at[who] {
            None => {
                let is_second = model == Model::Kv && *luck > 200 || model == Model::Store && luck % 2 == 1;
                let key = u32::from(is_second);
                let doing = doing(model, *what, *value);
                let doing = if is_distinct { distinct(doing, calls.len()) } else { doing };
                at[who] = Some((calls.len(), None));
                events.push((time, Event::Called(calls.len())));
                calls.push(Call { process: who as u32, key, doing, called: time, returned: None });
            }
            Some((place, None)) if *luck < 24 => {
                // The process crashes, or is told that the operation did not take effect.
                at[who] = None;
                if *luck < 12 {
                    events.push((time, Event::Refused(place)));
                }
            }
            Some((place, None)) => {
                let call = calls[place];
                let Call { process, key, doing, .. } = call;
                let state = &mut states[group(model, key)];
                // Occasionally a lease is over.
                let seen = object.read_only_responses(*state, process, key, doing)[0].filter(|_| *luck < 200);
                let (after, answer) = match seen {
                    Some(answer) => (*state, answer),
                    None => object.apply(*state, process, key, doing),
                };
                *state = after;
                at[who] = Some((place, Some(answer)));
            }
            Some((place, Some(answer))) => {
                let early =
                    |back: usize| ObjectResponse::Value(Datum(5 + calls.len().saturating_sub(back) as u32));
                let known = if is_distinct {
                    [early(2), early(3)]
                } else {
                    [0, 1].map(|n| ObjectResponse::Value(Datum(n)))
                };
                let wrong = [ObjectResponse::Done, ObjectResponse::Differs, known[0], known[1]];
                let told = match *luck {
                    // A client that is refused may have asked again and get the answer to its later request.
                    230..=232 if answer == ObjectResponse::Differs => ObjectResponse::Late,
                    ..=235 => answer,
                    _ => wrong[usize::from(*what) % 4],
                };
                let told = if told == ObjectResponse::Late && !may_be_late(model) {
                    ObjectResponse::Differs
                } else {
                    told
                };
                calls[place].returned = Some((time, told));
                events.push((time, Event::Returned(place)));
                at[who] = None;
            }
        }
    }
    // A combined text that was read gets a number of its own.
    for call in &mut calls {
        if let Some((_, ObjectResponse::Value(value))) = &mut call.returned
            && model == Model::Kv
            && *value != Datum::NIL
        {
            *value = Datum(texts.number(&object.text(*value)));
        }
    }
    (Object::with(model, Datum::NIL, texts), calls, events)
}

fn may_be_late(model: Model) -> bool {
    matches!(model, Model::Leased | Model::Fenced)
}

fn standing(verdict: &LinearizabilityVerdict) -> OnlineVerdict {
    match verdict {
        LinearizabilityVerdict::Linearizable { .. } => OnlineVerdict::Linearizable,
        LinearizabilityVerdict::Not(_) => OnlineVerdict::Not,
        LinearizabilityVerdict::Undecided => OnlineVerdict::Undecided,
    }
}

/// Checks that the statements of a failure are true.
fn explains(object: &Object, calls: &[Call], failure: &quorate::check::linear::LinearizabilityViolation) {
    let is_of = |key| group(object.model(), key) == group(object.model(), failure.key);
    let alone = |call: Call| if object.model() == Model::Store { call } else { Call { key: 0, ..call } };
    let forgotten = |but: &[u32]| {
        let forget = |(place, call): (u32, &Call)| Call {
            returned: call.returned.filter(|_| but.contains(&place)),
            ..*call
        };
        (0..).zip(calls).map(forget).filter(|call| is_of(call.key)).map(alone).collect::<Vec<_>>()
    };
    assert!(failure.unordered.contains(&failure.stuck));
    assert!(!is_linearizable(object, &forgotten(&failure.unordered)), "{calls:?} {failure:?}");
    // An order exists just before the return of the operation that is stuck, but not just after it.
    let end = calls[failure.stuck as usize].returned.expect("it returned").0;
    let before = |limit: u64| {
        let cut =
            |call: &Call| alone(Call { returned: call.returned.filter(|(at, _)| *at < limit), ..*call });
        calls.iter().filter(|call| is_of(call.key) && call.called < limit).map(cut).collect::<Vec<_>>()
    };
    assert!(
        is_linearizable(object, &before(end)) && !is_linearizable(object, &before(end + 1)),
        "{calls:?} {failure:?}"
    );
}

/// A read shows an append that was called after another one had returned, but not that one.
#[test]
fn a_text_lacks_an_append() {
    let texts = [6, 7].map(Datum);
    for effort in [0, u64::MAX] {
        let mut run = Lineariser::with(Object::new(Model::Kv), effort);
        let read = run.called(1, 0, 0, ObjectOperation::Read);
        let first = run.called(2, 1, 0, ObjectOperation::Append(texts[0]));
        run.returned(4, first, ObjectResponse::Done);
        run.called(5, 1, 0, ObjectOperation::Append(texts[1]));
        assert_eq!(run.returned(8, read, ObjectResponse::Value(texts[1])), OnlineVerdict::Not, "{effort}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn all_three_agree(model in 0..13usize, is_distinct: bool, effort in 0..60u64, steps in prop::collection::vec(any::<(u8, u8, u8, u8)>(), 0..26)) {
        let model = MODELS[model];
        let (object, calls, events) = history(model, is_distinct, &steps);
        let mut run = Lineariser::with(object.clone(), u64::MAX);
        // A checker with a small budget must not claim a violation that does not exist.
        let (mut hasty, mut is_sure) = (Lineariser::with(object.clone(), effort), true);
        let mut refused = vec![false; calls.len()];
        let mut names = vec![u32::MAX; calls.len()];
        let mut fine = true;
        for (now, event) in &events {
            match *event {
                Event::Called(n) => {
                    let Call { process, key, doing, .. } = calls[n];
                    names[n] = run.called(*now, process, key, doing);
                    hasty.called(*now, process, key, doing);
                }
                Event::Returned(n) => {
                    let told = calls[n].returned.expect("it returned").1;
                    run.returned(*now, names[n], told);
                    hasty.returned(*now, names[n], told);
                }
                Event::Refused(n) => {
                    refused[n] = true;
                    run.refused(names[n]);
                    hasty.refused(names[n]);
                }
            }
            let so_far: Vec<Call> = (0..calls.len())
                .filter(|n| calls[*n].called <= *now && !refused[*n])
                .map(|n| Call { returned: calls[n].returned.filter(|(at, _)| at <= now), ..calls[n] })
                .collect();
            fine &= is_linearizable(&object, &so_far);
            let expected = if fine { OnlineVerdict::Linearizable } else { OnlineVerdict::Not };
            prop_assert_eq!(run.so_far(), expected, "{:?}", so_far);
            is_sure &= hasty.so_far() != OnlineVerdict::Undecided;
            prop_assert!(!fine || hasty.so_far() != OnlineVerdict::Not, "a false alarm: {:?}", so_far);
            prop_assert!(!is_sure || hasty.so_far() == expected, "{:?}", so_far);
            let verdict = check(&object, &so_far, Budget::default()).verdict;
            prop_assert_eq!(standing(&verdict), expected, "{:?}", so_far);
            prop_assert_eq!(standing(&run.settle(Budget::default())), expected);
            match verdict {
                LinearizabilityVerdict::Linearizable { order, points } => holds(&object, &so_far, &order, &points),
                LinearizabilityVerdict::Not(failure) => explains(&object, &so_far, &failure),
                LinearizabilityVerdict::Undecided => {}
            }
            if fine {
                let points: Vec<Option<u64>> = names.iter().zip(&refused).filter(|(name, refused)| **name != u32::MAX && !**refused)
                    .map(|(name, _)| run.points()[*name as usize]).collect();
                let order: Vec<u32> = run.order().into_iter()
                    .map(|place| names.iter().zip(&refused).filter(|(name, refused)| **name != u32::MAX && !**refused)
                        .position(|(name, _)| *name == place).expect("it is there") as u32).collect();
                holds(&object, &so_far, &order, &points);
            }
        }
    }

    /// Events at the same time are unordered, except those of the same process, as no process has two pending
    /// operations here.
    #[test]
    fn the_same_moment_is_no_order(model in 0..13usize, is_distinct: bool, steps in prop::collection::vec(any::<(u8, u8, u8, u8)>(), 0..22)) {
        let (object, mut calls, _) = history(MODELS[model], is_distinct, &steps);
        for call in &mut calls {
            call.called /= 3;
            call.returned = call.returned.map(|(at, told)| (at / 3, told));
        }
        let verdict = check(&object, &calls, Budget::default()).verdict;
        // Finds the answers that a process needs before its next call at the same time.
        let mut times: Vec<(u64, usize, bool)> = Vec::new();
        for (n, call) in calls.iter().enumerate() {
            let told = |m: &usize| {
                let at = calls[*m].returned.map(|(at, _)| at);
                calls[*m].process == call.process && at == Some(call.called)
            };
            times.extend((0..n).filter(told).map(|m| (call.called, m, true)));
            times.push((call.called, n, false));
        }
        let told: Vec<usize> = times.iter().filter(|(.., is_return)| *is_return).map(|(_, m, _)| *m).collect();
        for (m, call) in calls.iter().enumerate().filter(|(m, _)| !told.contains(m)) {
            times.extend(call.returned.map(|(at, _)| (at, m, true)));
        }
        // Answers that no call at the same time waits for come last; all other events keep their order.
        times.sort_by_key(|(at, m, is_return)| (*at, *is_return && !told.contains(m)));
        let mut numbered = calls.clone();
        for (number, (_, m, is_return)) in (0..).zip(times) {
            match &mut numbered[m].returned {
                Some((at, _)) if is_return => *at = number,
                _ => numbered[m].called = number,
            }
        }
        prop_assert_eq!(standing(&verdict) == OnlineVerdict::Linearizable, is_linearizable(&object, &numbered));
        if let LinearizabilityVerdict::Linearizable { order, points } = verdict {
            holds(&object, &calls, &order, &points);
        }
    }
}

/// A few processes repeatedly write one of two values or read. Writing a value that is already there hides
/// the writes just before it.
#[test]
fn writes_of_what_is_there_agree() {
    let mut state = 1u64;
    let mut below = |bound: u64| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % bound
    };
    let (mut fine, mut broken) = (0, 0);
    for _ in 0..20_000 {
        let object = Object::new(Model::Register);
        let mut run = Lineariser::new(object.clone());
        let mut calls: Vec<Call> = Vec::new();
        let mut under_way: [Option<usize>; 3] = [None; 3];
        for now in 0..14 {
            let process = below(3) as usize;
            if let Some(place) = under_way[process].take() {
                let told = if matches!(calls[place].doing, ObjectOperation::Write(_)) {
                    ObjectResponse::Done
                } else {
                    ObjectResponse::Value(Datum(below(2) as u32))
                };
                calls[place].returned = Some((now, told));
                run.returned(now, place as u32, told);
            } else {
                let doing = if below(3) > 0 {
                    ObjectOperation::Write(Datum(below(2) as u32))
                } else {
                    ObjectOperation::Read
                };
                under_way[process] = Some(calls.len());
                calls.push(Call { process: process as u32, key: 0, doing, called: now, returned: None });
                run.called(now, process as u32, 0, doing);
            }
            let expected = if is_linearizable(&object, &calls) {
                OnlineVerdict::Linearizable
            } else {
                OnlineVerdict::Not
            };
            assert_eq!(run.so_far(), expected, "{calls:?}");
            if expected == OnlineVerdict::Not {
                broken += 1;
                break;
            }
            fine += 1;
        }
    }
    assert!(fine > 50_000 && broken > 1_000, "{fine}, {broken}");
}
