//! Times the checkers of linearizability: the verdict of a run after each event, and whole
//! histories, both synthetic ones with much overlap and the files in the folder that `QUORATE_HISTORIES` names.

use quorate::check::linear::{
    Budget, Call, ClientHistoryChecker, Datum, Lineariser, LinearizabilityVerdict, Model, Object,
    ObjectOperation, ObjectResponse, Texts, check,
};
use quorate::model::{ClientId, Command, Key, Op, Outcome, RequestId, Time, Value};
use std::time::Instant;

/// The events of a synthetic run: `clients` clients, each with one request at a time, on three keys.
fn events(operations: u32, clients: u16) -> Vec<(Time, Command, Option<Outcome>)> {
    let (mut seed, mut now, mut events) = (7u32, 0u64, Vec::new());
    let mut draw = move |below: u32| {
        seed = seed.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        (seed >> 8) % below
    };
    let mut registers = [None; 3];
    // Each client's pending request, and the answer once it has happened.
    let mut busy: Vec<Option<(Command, Option<Outcome>)>> = vec![None; usize::from(clients)];
    let mut seq = 0;
    while seq < operations || busy.iter().any(Option::is_some) {
        now += 100;
        let client = draw(u32::from(clients)) as u16;
        let slot = &mut busy[usize::from(client)];
        match *slot {
            None if seq < operations => {
                seq += 1;
                let key = Key(draw(3) as u8);
                let op = match draw(10) {
                    0..5 => Op::Read { key },
                    5..9 => Op::Write { key, value: Value(seq) },
                    _ => Op::Cas {
                        key,
                        expect: registers[usize::from(key.0)].unwrap_or(Value(0)),
                        value: Value(seq),
                    },
                };
                let command = Command { request: RequestId { client: ClientId(client), seq }, op };
                events.push((Time(now), command, None));
                *slot = Some((command, None));
            }
            None => {}
            Some((command, None)) => {
                let outcome = match command.op {
                    Op::Noop => Outcome::Done,
                    Op::Read { key } => Outcome::Value(registers[usize::from(key.0)]),
                    Op::Write { key, value } => {
                        registers[usize::from(key.0)] = Some(value);
                        Outcome::Done
                    }
                    Op::Cas { key, expect, value } if registers[usize::from(key.0)] == Some(expect) => {
                        registers[usize::from(key.0)] = Some(value);
                        Outcome::Done
                    }
                    Op::Cas { .. } => Outcome::Differs,
                    // Nothing else is asked for.
                    Op::ReadAt { .. }
                    | Op::Acquire { .. }
                    | Op::Prolong { .. }
                    | Op::Release { .. }
                    | Op::Pair { .. }
                    | Op::Reweigh { .. }
                    | Op::Clock { .. }
                    | Op::End { .. }
                    | Op::Tree(_) => Outcome::Refused,
                };
                *slot = Some((command, Some(outcome)));
            }
            Some((command, Some(outcome))) => {
                events.push((Time(now), command, Some(outcome)));
                *slot = None;
            }
        }
    }
    events
}

/// The median and the longest time of an event in µs, and of a whole run in ms.
fn running(operations: u32, clients: u16) {
    let events = events(operations, clients);
    let mut places = vec![0; operations as usize + 1];
    let mut times = Vec::with_capacity(events.len());
    let mut run = ClientHistoryChecker::new(Model::Kv);
    for (at, command, outcome) in &events {
        let place = &mut places[command.request.seq as usize];
        let start = Instant::now();
        match outcome {
            None => *place = run.called(*at, command),
            Some(outcome) => {
                run.returned(*at, *place, *outcome);
            }
        }
        times.push(start.elapsed().as_secs_f64() * 1e6);
    }
    let whole = times.iter().sum::<f64>() / 1e3;
    let start = Instant::now();
    let points = run.run().points().len();
    let drawn = start.elapsed().as_secs_f64() * 1e3;
    let most = times.iter().copied().fold(0.0, f64::max);
    let per_event = whole * 1e3 / times.len() as f64;
    println!(
        "{operations} operations of {clients} clients: {:?}, {per_event:.2} µs an event, at most {most:.0} µs; {whole:.2} ms in \
         all; {points} moments in {drawn:.2} ms",
        run.run().so_far()
    );
    println!(
        "{{\"figure\":\"linear running\",\"operations\":{operations},\"clients\":{clients},\"us_an_event\":{per_event:.3},\
         \"us_most\":{most:.1},\"ms\":{whole:.3}}}"
    );
}

/// A chance that is the same each time.
struct Chance(u64);

impl Chance {
    fn below(&mut self, bound: usize) -> usize {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        ((self.0 >> 33) % bound as u64) as usize
    }
}

/// The calls and answers of `clients` clients on an object of `keys` keys, one call per client at a time.
/// Every value is distinct. `wrong`: one of the last reads returns a long outdated value.
fn store(
    model: Model,
    operations: usize,
    clients: usize,
    keys: usize,
    wrong: bool,
    doing: impl Fn(&mut Chance, usize, Datum) -> ObjectOperation,
) -> (Object, Vec<Call>) {
    let mut texts = Texts::default();
    (0..operations).for_each(|number| _ = texts.number(&format!("x {number} y")));
    let mut object = Object::with(model, Datum::NIL, texts);
    let (mut chance, mut states) = (Chance(7), vec![object.initial_state(); keys]);
    let (mut calls, mut busy): (Vec<Call>, _) = (Vec::new(), vec![None; clients]);
    let (mut now, mut old) = (0, vec![Datum::NIL; keys]);
    while calls.len() < operations || busy.iter().any(Option::is_some) {
        now += 1;
        let client = chance.below(clients);
        match busy[client] {
            None if calls.len() < operations => {
                let key = chance.below(keys);
                let doing = doing(&mut chance, calls.len(), Datum(states[key].0));
                busy[client] = Some((calls.len(), None));
                calls.push(Call {
                    process: client as u32,
                    key: key as u32,
                    doing,
                    called: now,
                    returned: None,
                });
            }
            None => {}
            Some((place, None)) => {
                let Call { key, doing, process, .. } = calls[place];
                let (after, answer) = object.apply(states[key as usize], process, key, doing);
                states[key as usize] = after;
                if place == operations / 2 {
                    old = states.iter().map(|state| Datum(state.0)).collect();
                }
                busy[client] = Some((place, Some(answer)));
            }
            Some((place, Some(answer))) => {
                let is_old =
                    wrong && place > operations - 2 * clients && calls[place].doing == ObjectOperation::Read;
                let told =
                    if is_old { ObjectResponse::Value(old[calls[place].key as usize]) } else { answer };
                calls[place].returned = Some((now, told));
                busy[client] = None;
            }
        }
    }
    // Each value that was read is stored among the history's texts.
    let mut texts = object.texts().clone();
    for call in &mut calls {
        if let Some((_, ObjectResponse::Value(value))) = &mut call.returned
            && *value != Datum::NIL
        {
            *value = Datum(texts.number(&object.text(*value)));
        }
        if let ObjectOperation::Cas { expect, .. } = &mut call.doing
            && *expect != Datum::NIL
        {
            *expect = Datum(texts.number(&object.text(*expect)));
        }
    }
    (Object::with(model, Datum::NIL, texts), calls)
}

/// A history of `count` operations that all overlap, followed by the operations of `after`, one by one.
fn heap(
    model: Model,
    count: u32,
    doing: fn(Datum) -> ObjectOperation,
    after: &[(ObjectOperation, ObjectResponse)],
) -> (Object, Vec<Call>) {
    let call = |process, doing, called, returned, told| Call {
        process,
        key: 0,
        doing,
        called,
        returned: Some((returned, told)),
    };
    let end = 2 * u64::from(count);
    let mut calls: Vec<Call> = (0..count)
        .map(|n| call(n, doing(Datum(n)), n.into(), end - u64::from(n), ObjectResponse::Done))
        .collect();
    for (at, (doing, told)) in (end + 1..).step_by(2).zip(after) {
        calls.push(call(0, *doing, at, at + 1, *told));
    }
    let mut texts = Texts::default();
    (0..count).for_each(|number| _ = texts.number(&char::from(b'a' + number as u8).to_string()));
    let back: String = (0..count).rev().map(|number| char::from(b'a' + number as u8)).collect();
    texts.number(&back);
    (Object::with(model, Datum::NIL, texts), calls)
}

/// A read, a write, or a compare-and-set that expects the present value.
fn cas(chance: &mut Chance, n: usize, now: Datum) -> ObjectOperation {
    match chance.below(4) {
        0 => ObjectOperation::Read,
        1 => ObjectOperation::Write(Datum(n as u32)),
        _ => ObjectOperation::Cas { expect: now, value: Datum(n as u32) },
    }
}

/// Times the check of a million operations over a thousand keys, and prints the most memory that the process has had
/// so far, the history included. So it needs a process of its own.
pub fn large() {
    let (object, calls) = store(Model::Kv, 1_000_000, 50, 1_000, false, cas);
    let timed = |_| {
        let start = Instant::now();
        let verdict = check(&object, &calls, Budget::default()).verdict;
        assert!(
            matches!(verdict, LinearizabilityVerdict::Linearizable { .. }),
            "the history is linearizable"
        );
        start.elapsed().as_secs_f64()
    };
    let seconds = crate::median((0..3).map(timed).collect());
    let peak = crate::memory_of("VmHWM:");
    let shown = peak
        .map_or("this system does not tell its memory".into(), |bytes| format!("{} MB", bytes / 1_000_000));
    println!(
        "linearizability of 1,000,000 operations over 1,000 keys: {seconds:.2} s, {shown} (budget: ≤ 10 s, ≤ 1 GB)"
    );
    let peak = peak.map_or("null".into(), |bytes| bytes.to_string());
    println!("{{\"figure\":\"linear large\",\"seconds\":{seconds:.3},\"peak_bytes\":{peak}}}");
}

/// Prints the seconds that the check of a file's operations takes after they are read, for `benches/history.mjs`.
pub fn in_memory(path: &str) {
    let history =
        quorate::history::read(&std::fs::read(path).expect("a file"), None, None).expect("a history");
    let start = Instant::now();
    let verdict = check(&history.object, &history.calls, history.budget()).verdict;
    println!("{}", start.elapsed().as_secs_f64());
    assert!(matches!(verdict, LinearizabilityVerdict::Linearizable { .. }), "the history is linearizable");
}

/// Times the check of histories with much overlap, both as a whole and event by event.
fn heaps() {
    let taken: Vec<(ObjectOperation, ObjectResponse)> =
        (0..12).rev().map(|n| (ObjectOperation::Take, ObjectResponse::Value(Datum(n)))).collect();
    let read = |value| [(ObjectOperation::Read, ObjectResponse::Value(Datum(value)))];
    let appends = |chance: &mut Chance, n: usize, _: Datum| {
        if chance.below(2) == 0 { ObjectOperation::Read } else { ObjectOperation::Append(Datum(n as u32)) }
    };
    let late = |chance: &mut Chance, n: usize, now: Datum| match chance.below(4) {
        0 => ObjectOperation::Read,
        1 => ObjectOperation::Write(Datum(n as u32)),
        2 => ObjectOperation::Cas { expect: now, value: Datum(n as u32) },
        _ => ObjectOperation::Cas { expect: Datum(n.saturating_sub(60) as u32), value: Datum(n as u32) },
    };
    let mixed = |chance: &mut Chance, n: usize, _: Datum| match chance.below(20) {
        0 => ObjectOperation::Write(Datum(n as u32)),
        1..10 => ObjectOperation::Append(Datum(n as u32)),
        _ => ObjectOperation::Read,
    };
    let items = |chance: &mut Chance, n: usize, _: Datum| {
        if chance.below(2) == 0 { ObjectOperation::Take } else { ObjectOperation::Put(Datum(n as u32)) }
    };
    let equal = |chance: &mut Chance, n: usize, _: Datum| {
        if chance.below(2) == 0 { ObjectOperation::Take } else { ObjectOperation::Put(Datum(n as u32 % 10)) }
    };
    let elements = |chance: &mut Chance, _: usize, _: Datum| {
        let value = Datum(chance.below(20) as u32);
        [ObjectOperation::Add(value), ObjectOperation::Remove(value), ObjectOperation::Has(value)]
            [chance.below(3)]
    };
    let histories = [
        ("10 appends, read in reverse", heap(Model::Kv, 10, ObjectOperation::Append, &read(10))),
        ("12 enqueues, dequeued in reverse", heap(Model::Queue, 12, ObjectOperation::Put, &taken)),
        ("20 writes, the first is read", heap(Model::Kv, 20, ObjectOperation::Write, &read(0))),
        ("2,000 appends and reads of 50 clients", store(Model::Kv, 2_000, 50, 10, false, appends)),
        ("the same with old answers", store(Model::Kv, 2_000, 50, 10, true, appends)),
        ("2,000 compare-and-sets, writes and reads", store(Model::Kv, 2_000, 50, 10, false, cas)),
        ("the same with old answers", store(Model::Kv, 2_000, 50, 10, true, cas)),
        ("2,000 that compare with what was there", store(Model::Kv, 2_000, 50, 10, false, late)),
        ("the same with old answers", store(Model::Kv, 2_000, 50, 10, true, late)),
        ("2,000 writes, appends and reads", store(Model::Kv, 2_000, 50, 10, false, mixed)),
        ("the same with old answers", store(Model::Kv, 2_000, 50, 10, true, mixed)),
        ("2,000 enqueues and dequeues", store(Model::Queue, 2_000, 50, 10, false, items)),
        ("2,000 enqueues and dequeues of ten values", store(Model::Queue, 2_000, 50, 10, false, equal)),
        ("2,000 pushes and pops", store(Model::Stack, 2_000, 50, 10, false, items)),
        ("2,000 additions, removals and look-ups", store(Model::Set, 2_000, 50, 10, false, elements)),
    ];
    for (name, (object, calls)) in histories {
        let start = Instant::now();
        let checked = check(&object, &calls, Budget::default());
        let ms = start.elapsed().as_secs_f64() * 1e3;
        let verdict = match checked.verdict {
            LinearizabilityVerdict::Linearizable { .. } => "linearizable",
            LinearizabilityVerdict::Not(_) => "not linearizable",
            LinearizabilityVerdict::Undecided => "not decided",
        };
        let mut events: Vec<(u64, bool, u32)> = Vec::new();
        for (place, call) in (0..).zip(&calls) {
            events.push((call.called, false, place));
            events.extend(call.returned.map(|(at, _)| (at, true, place)));
        }
        events.sort_unstable();
        let (mut run, mut most, start) = (Lineariser::new(object), 0.0f64, Instant::now());
        for (at, is_return, place) in events {
            let (one, call) = (Instant::now(), calls[place as usize]);
            match call.returned {
                Some((_, told)) if is_return => _ = run.returned(at, place, told),
                _ => _ = run.called(at, call.process, call.key, call.doing),
            }
            most = most.max(one.elapsed().as_secs_f64() * 1e3);
        }
        let (running, start) = (start.elapsed().as_secs_f64() * 1e3, Instant::now());
        let _ = run.failure();
        let why = start.elapsed().as_secs_f64() * 1e3;
        println!(
            "{name}: {verdict} after {} configurations and {ms:.2} ms; event by event {:?}, {running:.2} ms, at most \
             {most:.2} ms; why: {why:.2} ms",
            checked.configurations,
            run.so_far()
        );
        println!(
            "{{\"figure\":\"linear heap\",\"history\":\"{name}\",\"verdict\":\"{verdict}\",\"ms\":{ms:.3},\
             \"running_ms\":{running:.3},\"most_ms\":{most:.3},\"why_ms\":{why:.3}}}"
        );
    }
}

/// All figures.
pub fn figures() {
    println!();
    for clients in [3, 8] {
        for operations in [200, 1_200] {
            running(operations, clients);
        }
    }
    heaps();
    let folder = std::env::var_os("QUORATE_HISTORIES").unwrap_or_default();
    let Ok(files) = std::fs::read_dir(&folder) else {
        println!("whole histories: left out, as QUORATE_HISTORIES names no folder of history files");
        return;
    };
    let (mut count, mut slowest, mut all) = (0, (0.0, String::new()), 0.0);
    for file in files.flatten() {
        let Ok(bytes) = std::fs::read(file.path()) else { continue };
        let start = Instant::now();
        let mut options = quorate::history::Options::default();
        if file.file_name().to_string_lossy().starts_with("knossos") {
            options.nil_reads = quorate::history::NilReads::Any;
        }
        let Ok(history) = quorate::history::read_with(&bytes, &options) else { continue };
        let _ = history.check(Budget::default());
        let ms = start.elapsed().as_secs_f64() * 1e3;
        (count, all) = (count + 1, all + ms);
        if ms > slowest.0 {
            slowest = (ms, file.file_name().to_string_lossy().into_owned());
        }
    }
    let (ms, name) = slowest;
    println!("{count} whole histories in {all:.1} ms; the slowest took {ms:.2} ms: {name}");
    println!("{{\"figure\":\"linear whole\",\"histories\":{count},\"ms\":{all:.2},\"slowest_ms\":{ms:.3}}}");
}
