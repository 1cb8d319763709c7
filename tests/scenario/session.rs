//! Random actions on a session: nothing panics, and every result can be saved and shared.

use crate::support::any_scenario::{self, Dice};
use quorate::catalogue::PROTOCOLS;
use quorate::model::{Key, NodeId, NodeSet, Op, SettingKind, SettingValue, Span, SpanRange, Time, Value};
use quorate::quorum::Rule;
use quorate::scenario::{DOCUMENT_MAX, Scenario, from_json, to_json, to_json_pretty};
use quorate::session::{Action, Edit, Selection, Session, Speed};
use quorate::sim::{
    ClientPlan, Delay, Fault, FaultKind, ManualAction, MessageName, MessageSelector, Network, Pace,
    PlannedReconfiguration, ReconfigurationMethod, Shutdown, WorkloadKind,
};

/// Values that no slider produces.
fn odd(dice: &mut Dice) -> u64 {
    [0, 1, 5, 999, 1_000, 150_000, 599_999_999, 600_000_001, u64::from(u32::MAX), u64::MAX]
        [dice.below(10) as usize]
}

fn odd_float(dice: &mut Dice) -> f64 {
    [f64::NAN, f64::INFINITY, f64::NEG_INFINITY, -1.0, 0.0, 1.234_567_891, 1e7, 1e300][dice.below(8) as usize]
}

fn odd_set(dice: &mut Dice) -> NodeSet {
    (0..dice.below(6)).map(|_| NodeId(dice.below(121) as u8)).collect()
}

fn odd_range(dice: &mut Dice) -> SpanRange {
    SpanRange { least: Span(odd(dice)), most: Span(odd(dice)) }
}

fn odd_delay(dice: &mut Dice) -> Delay {
    match dice.below(8) {
        0 => Delay::Constant(odd(dice)),
        1 => Delay::Uniform { least: odd(dice), most: odd(dice) },
        2 => Delay::Normal { mean: odd_float(dice), deviation: odd_float(dice) },
        3 => Delay::LogNormal { median: odd_float(dice), sigma: odd_float(dice) },
        4 => Delay::Pareto { least: odd_float(dice), alpha: odd_float(dice) },
        5 => Delay::Exponential { mean: odd_float(dice) },
        6 => Delay::Mixed((0..dice.below(4)).map(|_| (odd(dice) as u32, odd_delay(dice))).collect()),
        _ => Delay::Empirical((0..[0, 3, 1_200][dice.below(3) as usize]).map(|_| odd(dice)).collect()),
    }
}

fn odd_fault(dice: &mut Dice) -> Fault {
    let node = NodeId(dice.below(121) as u8);
    let kind = match dice.below(7) {
        0 => FaultKind::Crash { node, amnesia: dice.below(2) == 0, shutdown: Shutdown::Killed },
        1 => FaultKind::Pause { node },
        2 => FaultKind::Partition { groups: (0..dice.below(4)).map(|_| odd_set(dice)).collect() },
        3 => FaultKind::Cut { from: odd_set(dice), to: odd_set(dice) },
        4 => FaultKind::Slow { from: odd_set(dice), to: odd_set(dice), extra: odd_delay(dice) },
        5 => FaultKind::Loss { ppm: odd(dice) as u32 },
        _ => FaultKind::Jump { nodes: odd_set(dice), by_ms: odd(dice) as i32 },
    };
    Fault::new(kind, Time(odd(dice)), (dice.below(2) == 0).then(|| Time(odd(dice))))
}

fn odd_client(dice: &mut Dice) -> ClientPlan {
    ClientPlan {
        start: Time(odd(dice)),
        limit: (dice.below(2) == 0).then(|| odd(dice) as u32),
        pace: match dice.below(2) {
            0 => Pace::Closed { window: odd(dice) as u16, think: odd_range(dice) },
            _ => Pace::Open { every: odd_range(dice) },
        },
        in_turn: dice.below(2) == 0,
        target: (dice.below(2) == 0).then(|| NodeId(dice.below(121) as u8)),
        local: dice.below(2) == 0,
        asks: WorkloadKind::ALL[dice.below(5) as usize],
        reads: dice.below(256) as u8,
        cas: dice.below(256) as u8,
        key: Key(dice.below(256) as u8),
        keys: dice.below(256) as u8,
        retry: Span(odd(dice)),
    }
}

fn odd_change(dice: &mut Dice) -> PlannedReconfiguration {
    let weights: Vec<u8> = (0..dice.below(12)).map(|_| odd(dice) as u8).collect();
    let thresholds: Vec<u32> = (0..dice.below(4)).map(|_| odd(dice) as u32).collect();
    let by = if dice.below(2) == 0 { ReconfigurationMethod::Log } else { ReconfigurationMethod::Hand };
    PlannedReconfiguration { at: Time(odd(dice)), by, rule: Rule::new(&weights, &thresholds) }
}

fn odd_hand(dice: &mut Dice) -> ManualAction {
    let (node, to) = (NodeId(dice.below(121) as u8), NodeId(dice.below(121) as u8));
    let (kind, nth, copy) = (dice.below(40) as u8, odd(dice) as u32, dice.below(2) == 0);
    let message = match dice.below(2) {
        0 => MessageSelector::Numbered(odd(dice) as u32),
        _ => MessageSelector::Named(MessageName { from: node, to, kind, nth, copy }),
    };
    let (at, by) = (Time(odd(dice)), Span(odd(dice)));
    let (key, value) = (Key(dice.below(256) as u8), Value(odd(dice) as u32));
    let timer = dice.below(256) as u8;
    match dice.below(8) {
        0 => ManualAction::Drop { message, at },
        1 => ManualAction::Deliver { message, at },
        2 => ManualAction::Delay { message, by },
        3 => ManualAction::Duplicate { message, by },
        4 => ManualAction::Timeout { node, timer, at },
        5 => ManualAction::PutOff { node, timer, by, at },
        6 => ManualAction::Hold { message, at, until: (dice.below(2) == 0).then_some(Time(by.0)) },
        _ => ManualAction::Propose { node, op: Op::Cas { key, expect: value, value }, at },
    }
}

/// A random edit with unusual values, partly taken from another scenario.
fn edit(dice: &mut Dice, now: &Scenario, other: &Scenario) -> Edit {
    let spec = now.spec();
    let node = NodeId(dice.below(121) as u8);
    let place = [0, 1, 2, 3, 200, usize::MAX][dice.below(6) as usize];
    let taken = dice.below(2) == 0;
    match dice.below(29) {
        0 => Edit::Protocol(&PROTOCOLS[dice.below(PROTOCOLS.len() as u64) as usize]),
        1 => Edit::Nodes([0, 2, 4, 5, 9, 101, usize::MAX][dice.below(7) as usize]),
        2 => Edit::Weight(node, odd(dice) as u8),
        3 => Edit::Threshold(place, odd(dice) as u32),
        4 if taken => Edit::Network(other.network.clone()),
        4 => Edit::Network(Network {
            delay: odd_delay(dice),
            own: other.network.own.clone(),
            clients: odd_delay(dice),
            loss_ppm: odd(dice) as u32,
            duplicate_ppm: odd(dice) as u32,
            fifo: true,
        }),
        5 => Edit::Disk(if taken { other.disk.clone() } else { odd_delay(dice) }),
        6 if taken => Edit::Clients(other.clients.clone()),
        6 => Edit::Clients((0..dice.below(4) * 12).map(|_| odd_client(dice)).collect()),
        7 => Edit::Seed(odd(dice)),
        8 => Edit::Duration(Span(odd(dice))),
        9 | 10 => match other.faults.first() {
            Some(fault) if taken => Edit::AddFault(fault.clone()),
            _ => Edit::AddFault(odd_fault(dice)),
        },
        11 => Edit::EnableFault(place, taken),
        12 => Edit::Pause(node),
        13 => Edit::Recover(node),
        14 if taken => Edit::Read(node, Key(place as u8)),
        14 => Edit::Write(node, Key(place as u8), None),
        15 => Edit::Timeout(node, place as u8),
        16 => match other.manual_actions.first() {
            Some(hand) if taken => Edit::Intervene(*hand),
            _ => Edit::Intervene(odd_hand(dice)),
        },
        17 => Edit::SetFault(place, odd_fault(dice)),
        18 => Edit::RemoveFault(place),
        19 => Edit::RemoveIntervention(place),
        20 => Edit::Storm,
        21 if taken => Edit::CrashUnsent(node),
        21 => Edit::Crash(node),
        22 => Edit::Majorities,
        23 if !spec.flaws.is_empty() => {
            Edit::Flaw(spec.flaws[dice.below(spec.flaws.len() as u64) as usize].id, taken)
        }
        23 => Edit::Flaw("no such flaw", taken),
        25 => match other.changes.first() {
            Some(change) if taken => Edit::AddChange(change.clone()),
            _ => Edit::AddChange(odd_change(dice)),
        },
        26 => Edit::SetChange(place, odd_change(dice)),
        27 => Edit::RemoveChange(place),
        24 => Edit::Setting("no such setting", SettingValue::Switch(taken)),
        _ => {
            let setting = spec.settings[dice.below(spec.settings.len() as u64) as usize];
            Edit::Setting(
                setting.id,
                match setting.kind {
                    SettingKind::Span { .. } => SettingValue::Span(Span(odd(dice))),
                    SettingKind::Range { .. } => SettingValue::Range(odd_range(dice)),
                    SettingKind::Switch { default } => SettingValue::Switch(!default),
                    SettingKind::Number { .. } => SettingValue::Number(odd(dice) as u32),
                    SettingKind::Links => {
                        SettingValue::Links(u128::from(odd(dice)) << 64 | u128::from(odd(dice)))
                    }
                    SettingKind::Choice { .. } => SettingValue::Choice(odd(dice) as u8),
                },
            )
        }
    }
}

/// A random action.
fn action(dice: &mut Dice, now: &Scenario, other: &Scenario) -> Action {
    let by = [0, 1, -1, 7, i32::MIN, i32::MAX][dice.below(6) as usize];
    let place = odd(dice) as usize;
    match dice.below(30) {
        0 => Action::Toggle,
        1 => Action::Play,
        2 => Action::Pause,
        3 => Action::Step(by),
        4 => Action::Jump(by),
        5 => Action::Seek(Time(odd(dice))),
        6 => Action::SeekRecord(place),
        7 => Action::SetSpeed(Speed::Ratio(odd_float(dice))),
        8 => Action::SetSpeed(Speed::Auto),
        9 => Action::Undo,
        10 => Action::Redo,
        11 => {
            let at = (dice.below(2) == 0).then(|| Time(odd(dice)));
            Action::Open(Box::new(other.clone()), at)
        }
        12 => Action::Revert,
        13 => Action::Select(match dice.below(5) {
            0 => Selection::Nothing,
            1 => Selection::Node(NodeId(dice.below(121) as u8)),
            2 => Selection::Message(MessageName {
                from: NodeId(place as u8),
                to: NodeId(0),
                kind: 0,
                nth: 1,
                copy: false,
            }),
            3 => Selection::Fault(place),
            _ => Selection::Violation(place),
        }),
        _ => Action::Edit(edit(dice, now, other), (dice.below(3) == 0).then(|| dice.below(3) as u32)),
    }
}

/// A random scenario that is short, so that it takes little time.
fn brief(seed: u64) -> Scenario {
    let mut scenario = any_scenario::scenario(seed);
    scenario.duration = Span(scenario.duration.0.clamp(10_000, 300_000));
    scenario
}

#[test]
fn whatever_is_done_nothing_breaks() {
    for seed in 0..60 {
        let mut session = Session::new(brief(seed), None);
        let mut dice = Dice::new(seed);
        for step in 0..40 {
            let action = action(&mut dice, session.scenario(), &brief(seed * 100 + step));
            session.apply(action);
            for _ in 0..dice.below(3) {
                let wall_ms = [0.0, 16.0, 1e9, f64::NAN, -5.0][dice.below(5) as usize];
                let mut slices = dice.below(4);
                session.tick(wall_ms, || {
                    slices = slices.saturating_sub(1);
                    slices > 0
                });
            }
            let (run, frame) = (session.run(), session.frame());
            assert!(frame.at <= run.computed());
            assert_eq!(frame.nodes.len(), session.scenario().weights.len());
            match session.selection() {
                Selection::Node(node) => assert!(node.index() < frame.nodes.len()),
                Selection::Fault(place) => assert!(place < session.scenario().faults.len()),
                Selection::Violation(place) => assert!(place < run.violations().len()),
                Selection::Stuck(place) => assert!(place < run.stuck().len()),
                Selection::Nothing | Selection::Message(_) => {}
            }
        }
    }
}

/// A session that has no time to finish a run. Many random scenarios are stuck, and showing that takes long.
fn hurried(scenario: Scenario) -> Session {
    static NOW: std::sync::atomic::AtomicU32 = std::sync::atomic::AtomicU32::new(0);
    let clock = || f64::from(NOW.fetch_add(100, std::sync::atomic::Ordering::Relaxed));
    quorate::session::SessionLoader::new(scenario, None, clock).finish()
}

#[test]
fn what_a_session_makes_can_be_shared() {
    for seed in 0..150 {
        let mut session = hurried(brief(seed));
        let mut dice = Dice::new(seed);
        for step in 0..15 {
            let edit = edit(&mut dice, session.scenario(), &brief(seed * 100 + step));
            session.apply(Action::Edit(edit.clone(), None));
            let made = session.scenario();
            for text in [to_json(made), to_json_pretty(made)] {
                let read = from_json(&text).unwrap_or_else(|refusal| panic!("{edit:?}: {refusal}"));
                assert_eq!(read, **made, "{edit:?}");
            }
        }
    }
}

/// An edit does not change other valid values in the same part of the scenario.
#[test]
fn what_a_document_may_say_is_left_alone() {
    for seed in 0..300 {
        let Scenario { network, disk, clients, faults, manual_actions, weights, entry, duration, .. } =
            any_scenario::scenario(seed);
        // With manual timers, a run is not continued to see whether it is stuck, which takes long with these delays.
        let mut session =
            Session::new(Scenario { timers_by_hand: true, ..Scenario::plain(entry, weights.len()) }, None);
        let edits = [
            Edit::Network(network.clone()),
            Edit::Disk(disk.clone()),
            Edit::Clients(clients.clone()),
            Edit::Duration(duration),
        ];
        for edit in edits {
            session.apply(Action::Edit(edit, None));
        }
        for fault in &faults {
            session.apply(Action::Edit(Edit::AddFault(fault.clone()), None));
        }
        for hand in &manual_actions {
            session.apply(Action::Edit(Edit::Intervene(*hand), None));
        }
        let made = session.scenario();
        assert_eq!((&made.network, &made.disk, made.duration), (&network, &disk, duration));
        assert_eq!((&made.clients, &made.manual_actions), (&clients, &manual_actions));
        assert_eq!(made.faults, faults);
    }
}

#[test]
fn what_would_be_too_large_for_a_document_is_not_added() {
    let mut scenario = Scenario::plain(&PROTOCOLS[0], 3);
    scenario.duration = Span::ms(10);
    let mut session = Session::new(scenario, None);
    let extra = Delay::Empirical((0..1_000).map(|value| 59_000_001 + value).collect());
    for from in 0..40 {
        let (some, all) = (NodeSet::only(NodeId(0)), NodeSet::full(3));
        let kind = FaultKind::Slow { from: some, to: all, extra: extra.clone() };
        let fault = Fault::new(kind, Time(from), None);
        session.apply(Action::Edit(Edit::AddFault(fault), None));
    }
    let text = to_json_pretty(session.scenario());
    assert!(text.len() <= DOCUMENT_MAX && text.len() > DOCUMENT_MAX * 4 / 5, "{}", text.len());
    assert_eq!(from_json(&text).as_ref(), Ok(&**session.scenario()));
}

#[test]
fn a_run_that_was_paused_at_an_explanation_plays_on_at_once() {
    let mut session = Session::new(quorate::scenario::find("raft/in-both").expect("a story").clone(), None);
    session.apply(Action::Play);
    while session.playback().playing {
        session.tick(16.0, || true);
    }
    let asked_at = session.frame().at;
    let mut moves_after = |actions: &[Action]| {
        for action in actions {
            session.apply(action.clone());
        }
        for _ in 0..10 {
            session.tick(16.0, || true);
        }
        session.frame().at > asked_at
    };
    assert!(!moves_after(&[Action::Answer(0)]));
    assert!(moves_after(&[Action::Pause, Action::Play]));
}
