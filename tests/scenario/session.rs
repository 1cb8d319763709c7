//! Random actions on a session: nothing panics, and every result can be saved and shared.

use crate::support::any_scenario::{self, Dice};
use crate::support::session::Apply;
use quorate::catalogue::PROTOCOLS;
use quorate::model::{Key, NodeId, NodeSet, Op, SettingKind, SettingValue, Span, SpanRange, Time, Value};
use quorate::quorum::Rule;
use quorate::scenario::{DOCUMENT_MAX, Parameter, Scenario, from_json, to_json, to_json_pretty};
use quorate::session::{
    Command, Edit, FaultEdit, History, Lesson, ManualEdit, Open, Playback, Selection, Session, SetupEdit,
    Speed, VotesEdit,
};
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
        5 => FaultKind::Loss { links: Some((odd_set(dice), odd_set(dice))), ppm: odd(dice) as u32 },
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
        0 => SetupEdit::Protocol(&PROTOCOLS[dice.below(PROTOCOLS.len() as u64) as usize]).into(),
        1 => SetupEdit::Nodes([0, 2, 4, 5, 9, 101, usize::MAX][dice.below(7) as usize]).into(),
        2 => Edit::Set(Parameter::Weight(node), odd(dice)),
        3 => Edit::Set(Parameter::Threshold(Some(place)), odd(dice)),
        4 if taken => SetupEdit::Network(other.network.clone()).into(),
        4 => SetupEdit::Network(Network {
            delay: odd_delay(dice),
            own: other.network.own.clone(),
            clients: odd_delay(dice),
            loss_ppm: odd(dice) as u32,
            duplicate_ppm: odd(dice) as u32,
            fifo: true,
        })
        .into(),
        5 => SetupEdit::Disk(if taken { other.disk.clone() } else { odd_delay(dice) }).into(),
        6 if taken => SetupEdit::Clients(other.clients.clone()).into(),
        6 => SetupEdit::Clients((0..dice.below(4) * 12).map(|_| odd_client(dice)).collect()).into(),
        7 => SetupEdit::Seed(odd(dice)).into(),
        8 => SetupEdit::Duration(Span(odd(dice))).into(),
        9 | 10 => match other.faults.first() {
            Some(fault) if taken => FaultEdit::Add(fault.clone()).into(),
            _ => FaultEdit::Add(odd_fault(dice)).into(),
        },
        11 => FaultEdit::Enable(place, taken).into(),
        12 => FaultEdit::pause(node).into(),
        13 => FaultEdit::Recover(node).into(),
        14 if taken => ManualEdit::Read(node, Key(place as u8)).into(),
        14 => ManualEdit::Write(node, Key(place as u8), None).into(),
        15 => ManualEdit::Timeout(node, place as u8).into(),
        16 => match other.manual_actions.first() {
            Some(hand) if taken => ManualEdit::Add(*hand).into(),
            _ => ManualEdit::Add(odd_hand(dice)).into(),
        },
        17 => FaultEdit::Set(place, odd_fault(dice)).into(),
        18 => FaultEdit::Remove(place).into(),
        19 => ManualEdit::Remove(place).into(),
        20 => FaultEdit::AddRandom.into(),
        21 if taken => FaultEdit::CrashUnsent(node).into(),
        21 => FaultEdit::crash(node).into(),
        22 => VotesEdit::ResetThresholds.into(),
        23 if !spec.flaws.is_empty() => {
            SetupEdit::Flaw(spec.flaws[dice.below(spec.flaws.len() as u64) as usize].id, taken).into()
        }
        23 => SetupEdit::Flaw("no such flaw", taken).into(),
        25 => match other.changes.first() {
            Some(change) if taken => SetupEdit::AddChange(change.clone()).into(),
            _ => SetupEdit::AddChange(odd_change(dice)).into(),
        },
        26 => SetupEdit::SetChange(place, odd_change(dice)).into(),
        27 => SetupEdit::RemoveChange(place).into(),
        24 => SetupEdit::Setting("no such setting", SettingValue::Switch(taken)).into(),
        _ => {
            let setting = spec.settings[dice.below(spec.settings.len() as u64) as usize];
            SetupEdit::Setting(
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
            .into()
        }
    }
}

/// A random action.
fn action(dice: &mut Dice, now: &Scenario, other: &Scenario) -> Command {
    let by = [0, 1, -1, 7, i32::MIN, i32::MAX][dice.below(6) as usize];
    let place = odd(dice) as usize;
    match dice.below(30) {
        0 => Playback::Toggle.into(),
        1 => Playback::Play.into(),
        2 => Playback::Pause.into(),
        3 => Playback::Step(by).into(),
        4 => Playback::Jump(by).into(),
        5 => Playback::Seek(Time(odd(dice))).into(),
        6 => Playback::SeekRecord(place).into(),
        7 => Playback::SetSpeed(Speed::Ratio(odd_float(dice))).into(),
        8 => Playback::SetSpeed(Speed::Auto).into(),
        9 => History::Undo.into(),
        10 => History::Redo.into(),
        11 => {
            let at = (dice.below(2) == 0).then(|| Time(odd(dice)));
            Open::Scenario(Box::new(other.clone()), at).into()
        }
        12 => History::Revert.into(),
        13 => Playback::Select(match dice.below(5) {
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
        })
        .into(),
        _ => Command::edit(edit(dice, now, other), (dice.below(3) == 0).then(|| dice.below(3) as u32)),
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
            session.apply(edit.clone());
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
            SetupEdit::Network(network.clone()),
            SetupEdit::Disk(disk.clone()),
            SetupEdit::Clients(clients.clone()),
            SetupEdit::Duration(duration),
        ];
        for edit in edits {
            session.apply(edit);
        }
        for fault in &faults {
            session.apply(FaultEdit::Add(fault.clone()));
        }
        for hand in &manual_actions {
            session.apply(ManualEdit::Add(*hand));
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
        session.apply(FaultEdit::Add(fault));
    }
    let text = to_json_pretty(session.scenario());
    assert!(text.len() <= DOCUMENT_MAX && text.len() > DOCUMENT_MAX * 4 / 5, "{}", text.len());
    assert_eq!(from_json(&text).as_ref(), Ok(&**session.scenario()));
}

#[test]
fn a_run_that_was_paused_at_an_explanation_plays_on_at_once() {
    let mut session = Session::new(quorate::scenario::find("raft/in-both").expect("a story").clone(), None);
    session.apply(Playback::Play);
    while session.playback().playing {
        session.tick(16.0, || true);
    }
    let asked_at = session.frame().at;
    let mut moves_after = |actions: &[Command]| {
        for action in actions {
            session.apply(action.clone());
        }
        for _ in 0..10 {
            session.tick(16.0, || true);
        }
        session.frame().at > asked_at
    };
    assert!(!moves_after(&[Lesson::Answer(0).into()]));
    assert!(moves_after(&[Playback::Pause.into(), Playback::Play.into()]));
}
