//! The simulated world, seen from outside: links, manual actions, and the cost of runs.

use crate::support::systems;
use quorate::catalogue::PROTOCOLS;
use quorate::model::{Lang, NodeId, NodeSet, NoticeLevel, Span, Spec, Time};
use quorate::scenario::{Scenario, from_json, replay};
use quorate::sim::{
    Delay, Fault, FaultKind, LossReason, ManualAction, MessageName, Network, Progress, Record, RecordDetail,
    RecordKind, RunPosition, SimulatedRun, Trace, random_faults,
};
use quorate::view::{record_caption, stuck_caption};
use std::collections::{BTreeMap, BTreeSet};
use std::time::{Duration, Instant};

const FIFO: Network = Network {
    delay: Delay::Uniform { least: 1_000, most: 40_000 },
    own: Vec::new(),
    clients: Delay::Constant(1_000),
    loss_ppm: 0,
    duplicate_ppm: 0,
    fifo: true,
};

fn read(document: &str) -> Scenario {
    from_json(document).expect("a valid document")
}

fn raft(change: impl Fn(&mut Scenario)) -> Box<dyn SimulatedRun> {
    let mut scenario = read(r#"{"version": 1, "protocol": "raft", "nodes": 5, "duration": 3000}"#);
    change(&mut scenario);
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    run
}

fn cut(from: u64, until: u64) -> Fault {
    let everyone = NodeSet::full(5);
    let kind = FaultKind::Cut { from: everyone, to: everyone };
    Fault::new(kind, Time::ms(from), Some(Time::ms(until)))
}

/// A message with the records of its sending and, if it has one, its end.
struct Fate {
    message: MessageName,
    sent: usize,
    end: Option<usize>,
}

/// For each link, its messages in the order of sending, with their ends.
fn fates(trace: &Trace, spec: &Spec) -> BTreeMap<(NodeId, NodeId), Vec<Fate>> {
    let records = trace.records();
    let name = |record| trace.message(record, spec).expect("a message");
    let told = |kinds: &'static [RecordKind]| {
        records.iter().enumerate().filter(move |(_, record)| kinds.contains(&record.kind))
    };
    let ends: BTreeMap<MessageName, usize> = told(&[RecordKind::Arrive, RecordKind::Vanish])
        .map(|(place, record)| (name(record), place))
        .collect();
    let mut links: BTreeMap<_, Vec<Fate>> = BTreeMap::new();
    for (sent, record) in told(&[RecordKind::Send]).filter(|(_, record)| record.node != record.peer) {
        let message = name(record);
        let fate = Fate { message, sent, end: ends.get(&message).copied() };
        links.entry((record.node, record.peer)).or_default().push(fate);
    }
    for messages in links.values_mut() {
        // The trace reports a copy before its original.
        messages.sort_by_key(|fate| fate.sent);
    }
    links
}

/// Checks an ordered link: messages arrive in the order of sending, and nothing that was in flight when an
/// earlier message was seen to be lost arrives afterwards. Two exceptions are not checked: when the network
/// breaks a connection before a message on it would have arrived, only the network knows; and the messages
/// lost in a node's second crash may be older than some that arrived between the two crashes, on a later
/// connection.
fn assert_like_tcp(run: &dyn SimulatedRun) {
    let (id, records) = (run.spec().id, run.trace().records());
    for (link, messages) in fates(run.trace(), run.spec()) {
        let (mut last, mut gaps) = (0, BTreeSet::new());
        for Fate { message, sent, end } in messages {
            let Some(end) = end else { continue };
            if records[end].kind == RecordKind::Arrive {
                assert!(end > last, "{id}, {link:?}: {message:?} overtakes");
                let gap = gaps.range(sent..end).next().map(|place: &usize| records[*place].at());
                assert_eq!(gap, None, "{id}, {link:?}: {message:?} arrives after a gap");
                last = end;
            } else if matches!(
                records[end].detail(),
                RecordDetail::Vanish { why: LossReason::Hand | LossReason::Down, .. }
            ) {
                gaps.insert(end);
            }
        }
    }
}

#[test]
fn a_fifo_link_has_no_gaps_and_keeps_the_order() {
    for entry in PROTOCOLS.iter().filter(|entry| crate::support::folders::is_chosen(entry.id)) {
        for seed in 0..100 {
            let mut scenario = systems::plain(entry, 5);
            (scenario.seed, scenario.network) = (seed, FIFO);
            scenario.clients = vec![scenario.clients[0].clone(); 3];
            scenario.faults = random_faults(seed, 5, 14, Time(0), Time::ms(2_500));
            let mut run = scenario.run();
            while run.advance(10_000) == Progress::Running {}
            assert_like_tcp(&*run);
        }
    }
}

#[test]
fn smoke_what_a_cut_swallows_takes_what_is_behind_it_along() {
    // S1 leads. With delays of 300 ms, a short cut affects only a few of many messages.
    let run = raft(|scenario| {
        scenario.network = Network { delay: Delay::Constant(300_000), ..FIFO };
        scenario.faults = vec![cut(1_000, 1_020)];
        scenario.manual_actions = vec![ManualAction::Timeout { node: NodeId(0), timer: 0, at: Time(0) }];
        scenario.clients[0].start = Time::ms(650);
    });
    assert_like_tcp(&*run);
    let records = run.trace().records();
    let mut behind = 0;
    for messages in fates(run.trace(), run.spec()).values() {
        let meets = |fate: &&Fate| (Time::ms(700)..Time::ms(1_020)).contains(&records[fate.sent].at());
        let ends = messages.iter().filter(meets).map(|fate| records[fate.end.unwrap()].kind);
        for (place, end) in ends.skip_while(|end| *end == RecordKind::Arrive).enumerate() {
            assert_eq!(end, RecordKind::Vanish);
            behind += place;
        }
    }
    assert!(behind > 20, "only {behind} were lost behind another");
}

#[test]
fn a_new_connection_does_not_wait_for_the_old_one() {
    let everyone = NodeSet::full(5);
    let run = raft(|scenario| {
        scenario.network = Network { delay: Delay::Constant(10_000), ..FIFO };
        let slow = FaultKind::Slow { from: everyone, to: everyone, extra: Delay::Constant(5_000_000) };
        let crash = |node| FaultKind::crash(NodeId(node));
        let fault = |kind, from, until| Fault::new(kind, Time::ms(from), Some(Time::ms(until)));
        scenario.faults = vec![fault(slow, 0, 500)];
        scenario.faults.extend((0..5).map(|node| fault(crash(node), 500, 510)));
    });
    let between = run.trace().records().iter().filter(|record| record.node != record.peer);
    let takes = between.filter(|record| record.at() > Time::ms(510)).filter_map(|record| {
        let RecordDetail::Send { takes, .. } = record.detail() else { return None };
        Some(takes)
    });
    assert!(takes.clone().count() > 0);
    assert!(takes.clone().all(|takes| takes == Span::ms(10)));
}

/// The first message between nodes after a time. It is the same in every run until an intervention changes
/// something.
fn first_message(run: &dyn SimulatedRun, after: Time) -> (Record, MessageName) {
    let mut sent = run.trace().records().iter().filter(|record| record.kind == RecordKind::Send);
    let sent = *sent.find(|record| record.at() >= after && record.node != record.peer).expect("a message");
    (sent, run.trace().message(&sent, run.spec()).expect("its name"))
}

fn end_of(run: &dyn SimulatedRun, message: MessageName) -> Record {
    let trace = run.trace();
    let ends = |record: &&Record| {
        matches!(record.kind, RecordKind::Arrive | RecordKind::Vanish)
            && trace.message(record, run.spec()) == Some(message)
    };
    *trace.records().iter().find(ends).expect("its end")
}

#[test]
fn hands_keep_the_order_of_a_fifo_link() {
    let calm = raft(|scenario| scenario.network = FIFO);
    for hand in 0..4 {
        for skipped in 0..40 {
            let (sent, message) = first_message(&*calm, Time::ms(200 + 10 * skipped));
            let (message, at) = (message.into(), sent.at());
            let hand = match hand {
                0 => ManualAction::Drop { message, at: at + Span::ms(60) },
                1 => ManualAction::Deliver { message, at },
                2 => ManualAction::Delay { message, by: Span::ms(300) },
                _ => ManualAction::Duplicate { message, by: Span::ms(100) },
            };
            let run = raft(|scenario| {
                scenario.network = FIFO;
                scenario.manual_actions = vec![hand];
            });
            assert_like_tcp(&*run);
        }
    }
}

#[test]
fn delivered_by_hand_passes_a_cut_but_not_a_crash() {
    for fifo in [false, true] {
        let network = Network { fifo, ..FIFO };
        let cut = cut(0, 3_000);
        let plain = raft(|scenario| {
            (scenario.network, scenario.faults) = (network.clone(), vec![cut.clone()]);
        });
        let (sent, message) = first_message(&*plain, Time::ms(100));
        assert_eq!(end_of(&*plain, message).kind, RecordKind::Vanish);
        let at = sent.at() + Span::ms(1);
        let by_hand = |crash: bool| {
            raft(|scenario| {
                (scenario.network, scenario.faults) = (network.clone(), vec![cut.clone()]);
                scenario.manual_actions = vec![ManualAction::Deliver { message: message.into(), at }];
                if crash {
                    let kind = FaultKind::crash(sent.peer);
                    let fault = Fault::new(kind, sent.at(), None);
                    scenario.faults.push(fault);
                }
            })
        };
        let end = end_of(&*by_hand(false), message);
        assert_eq!((end.kind, end.at()), (RecordKind::Arrive, at));
        let end = end_of(&*by_hand(true), message);
        assert!(matches!(end.detail(), RecordDetail::Vanish { why: LossReason::Down, .. }), "{end:?}");
    }
}

#[test]
fn a_touched_message_stays_the_same_whatever_is_done_to_others() {
    let even = |scenario: &mut Scenario| scenario.network.delay = Delay::Constant(10_000);
    let calm = raft(even);
    let sent = |run: &dyn SimulatedRun, wanted: MessageName| {
        let mut journeys = quorate::sim::MessageRecordSearch::new(&[wanted.into()], run.trace(), run.spec());
        journeys.follow(run.trace(), run.spec(), usize::MAX);
        let place = journeys.of(wanted.into(), run.trace(), run.spec()).expect("it is sent").sent;
        run.trace().records()[place]
    };
    let (_, touched) = first_message(&*calm, Time::ms(700));
    let before = sent(&*calm, touched);
    let drop = ManualAction::Drop { message: touched.into(), at: before.at() + Span::ms(5) };
    // Duplicates all messages before it, by intervention or at random.
    let earlier = calm.trace().records().iter().take_while(|record| record.at() < before.at());
    let others = earlier.filter(|record| record.kind == RecordKind::Send && record.node != record.peer);
    let others: Vec<MessageName> =
        others.filter_map(|record| calm.trace().message(record, calm.spec())).collect();
    assert!(others.len() > 50, "only {}", others.len());
    let doubled = |name: &MessageName| ManualAction::Duplicate { message: (*name).into(), by: Span(1) };
    let by_hand = raft(|scenario| {
        even(scenario);
        scenario.manual_actions = others.iter().map(doubled).chain([drop]).collect();
    });
    let by_chance = raft(|scenario| {
        even(scenario);
        (scenario.network.duplicate_ppm, scenario.manual_actions) = (1_000_000, vec![drop]);
    });
    for run in [by_hand, by_chance] {
        let (end, now) = (end_of(&*run, touched), sent(&*run, touched));
        assert!(matches!(end.detail(), RecordDetail::Vanish { why: LossReason::Hand, .. }), "{end:?}");
        assert_eq!(end.at(), before.at() + Span::ms(5));
        assert_eq!((now.at(), now.sends()), (before.at(), before.sends()));
    }
}

#[test]
fn of_a_message_that_arrives_twice_either_is_dropped_alone() {
    let double = |scenario: &mut Scenario| scenario.network.duplicate_ppm = 1_000_000;
    let (sent, name) = first_message(&*raft(double), Time::ms(200));
    for copy in [false, true] {
        let (dropped, other) = (MessageName { copy, ..name }, MessageName { copy: !copy, ..name });
        let run = raft(|scenario| {
            double(scenario);
            scenario.manual_actions = vec![ManualAction::Drop { message: dropped.into(), at: sent.at() }];
        });
        assert_eq!(
            (end_of(&*run, dropped).kind, end_of(&*run, other).kind),
            (RecordKind::Vanish, RecordKind::Arrive)
        );
    }
}

#[test]
fn smoke_what_waited_for_a_paused_node_comes_before_what_arrives_as_it_goes_on() {
    let network = Network { delay: Delay::Constant(10_000), ..FIFO };
    let calm = raft(|scenario| scenario.network = network.clone());
    let since = Time::ms(1_000);
    let arrivals = calm.trace().records().iter().filter(|record| record.kind == RecordKind::Arrive);
    for Record { node, .. } in arrivals.clone().filter(|record| record.at() > since).take(40) {
        let comes_in = |record: &&Record| record.kind == RecordKind::Arrive && record.node == *node;
        let Some(third) = arrivals.clone().filter(comes_in).filter(|record| record.at() > since).nth(2)
        else {
            continue;
        };
        let run = raft(|scenario| {
            let kind = FaultKind::Pause { node: *node };
            let fault = Fault::new(kind, since, Some(third.at()));
            scenario.network = network.clone();
            scenario.faults = vec![fault];
        });
        let mut last = BTreeMap::new();
        for record in run.trace().records().iter().filter(comes_in) {
            assert!(last.insert(record.peer, record.sent()) < Some(record.sent()), "{record:?} overtakes");
        }
    }
}

#[test]
fn an_idle_leader_is_no_news() {
    let run = raft(|scenario| scenario.clients.clear());
    let (trace, spec) = (run.trace(), run.spec());
    let news =
        |record: &&Record| record.at() > Time::ms(1_500) && trace.notice(record, spec) > NoticeLevel::Routine;
    assert!(trace.events_until(Time::ms(3_000)) > trace.events_until(Time::ms(1_500)) + 50);
    assert_eq!(trace.records().iter().find(news), None);
}

#[test]
fn what_comes_to_nothing_is_told() {
    let run = raft(|scenario| {
        let kind = FaultKind::crash(NodeId(1));
        let fault = Fault::new(kind, Time::ms(100), None);
        scenario.faults = vec![fault];
        scenario.clients[0].target = Some(NodeId(1));
        scenario.clients[0].start = Time::ms(200);
        scenario.manual_actions = [(0, 50), (1, 150)]
            .map(|(node, at)| ManualAction::Timeout { node: NodeId(node), timer: 0, at: Time::ms(at) })
            .to_vec();
    });
    let (trace, spec) = (run.trace(), run.spec());
    let lines: Vec<String> = trace.records().iter().map(|record| trace.line(record, spec)).collect();
    for line in ["50.000 S1 ☞ Election", "50.000 S1 ! Election", "150.000 S2 ☞ Election in vain: down"] {
        assert!(lines.iter().any(|known| known == line), "{line}");
    }
    assert!(lines.iter().any(|line| line.contains(" S2 ⇠ c1 c1.1 ") && line.ends_with(" down")));
}

#[test]
fn a_version_store_is_stopped_before_its_siblings_fill_the_memory() {
    let flood = r#"{"version": 1, "protocol": "version-store", "duration": 3000, "network": {"delay": 50},
        "clients": [{"every": 0.1, "reads": 0, "keys": 1, "retry": 600000}]}"#;
    let mut run = read(flood).run();
    assert_eq!(run.advance(100_000), Progress::TooLong);
}

#[test]
fn the_heaviest_runs_are_stopped_before_they_fill_the_memory() {
    let heartbeats = r#"{"version": 1, "protocol": "raft", "nodes": 101, "duration": 60000,
        "network": {"delay": 1850}, "settings": {"election": [20000, 60000], "heartbeat": 1},
        "clients": [], "by_hand": [{"timeout": "S1", "timer": "Election", "at": 0}]}"#;
    let elections = r#"{"version": 1, "protocol": "raft", "nodes": 101, "duration": 60000,
        "network": {"delay": {"uniform": [0, 60000]}, "duplicates": 1}, "settings": {"election": 10},
        "clients": []}"#;
    // Just below the limit of waiting messages, so the run continues for as long as runs may.
    let steady = heartbeats.replace("1850", "240");
    for document in [heartbeats, elections, &steady] {
        let mut run = read(document).run();
        let (mut worst, mut calls, started) = (Duration::ZERO, 0, Instant::now());
        loop {
            let start = Instant::now();
            let progress = run.advance(2_000);
            worst = worst.max(start.elapsed());
            calls += 1;
            if progress != Progress::Running {
                assert_eq!(progress, Progress::TooLong);
                assert_eq!(run.advance(2_000), Progress::TooLong);
                break;
            }
        }
        let (events, records) = (run.trace().events(), run.trace().records().len());
        let least = (events as usize + records) / 2_000;
        assert!(calls >= least, "{calls} calls for {events} events and {records} records");
        let took = started.elapsed();
        let start = Instant::now();
        run.seek(RunPosition::Event(events / 2));
        run.seek(RunPosition::Event(events));
        println!(
            "{events} events, {records} records: {calls} calls in {took:?}, worst {worst:?}; two seeks {:?}",
            start.elapsed()
        );
    }
}

#[test]
fn timers_by_hand_wait_for_a_hand() {
    let run = raft(|scenario| scenario.timers_by_hand = true);
    let of = |run: &dyn SimulatedRun, kind| {
        run.trace().records().iter().filter(|record| record.kind == kind).count()
    };
    assert_eq!(
        (of(&*run, RecordKind::Timer), of(&*run, RecordKind::Send)),
        (0, 0),
        "nobody stands for election"
    );
    // The client asks once, is not answered, and does not ask again.
    assert_eq!(of(&*run, RecordKind::Call), 1);

    let run = raft(|scenario| {
        scenario.timers_by_hand = true;
        let node = NodeId(2);
        scenario.manual_actions = vec![ManualAction::Timeout { node, timer: 0, at: Time::ms(500) }];
    });
    assert_eq!(of(&*run, RecordKind::Timer), 1);
    let leads = run.trace().records().iter().filter(|record| record.leads());
    assert_eq!(leads.map(|record| record.node).collect::<Vec<_>>(), [NodeId(2)], "and leads in silence");
}

/// Checks that a document's claims are true.
fn holds(document: &str) {
    let broken = replay(&read(document)).into_iter().filter(|kept| !kept.ok);
    let broken: Vec<String> = broken.map(|kept| format!("{}: {}", kept.text.en, kept.reason.en)).collect();
    assert_eq!(broken, [] as [String; 0]);
}

#[test]
fn a_candidate_asks_while_it_writes() {
    // 10 ms there, 10 ms to write the vote to disk, and 10 ms back; the node's own vote is counted long
    // before.
    holds(
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 400, "network": {"delay": 10}, "disk": 10,
            "clients": [], "by_hand": [{"timeout": "S1", "timer": "Election", "at": 50}],
            "claims": [{"role": "leader", "node": "S1", "by": 80}]}"#,
    );
}

#[test]
fn what_waits_for_the_disk_together_is_written_together() {
    holds(
        r#"{"version": 1, "protocol": "raft", "nodes": 5, "duration": 2500, "network": {"delay": 1}, "disk": 5,
            "clients": [{"reads": 0, "start": 1000, "window": 50, "think": 0, "retry": 5000}],
            "claims": [{"answered": "c1", "from": 1000, "by": 2000, "at_least": 2500}]}"#,
    );
}

#[test]
fn smoke_a_client_reaches_other_nodes_over_the_links_of_its_own() {
    // S1 answers after 2 ms that S3 leads. Reaching S3 takes 61 ms, from S3 to S1 and back 120 ms, and the
    // answer 61 ms.
    holds(
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 2500, "network": {"delay": 0},
            "settings": {"election": [2000, 4000], "heartbeat": 500},
            "clients": [{"start": 1500, "limit": 1, "target": "S1", "reads": 0, "local": true}],
            "faults": [{"slow": {"from": ["S1", "S2"], "to": ["S3"], "by": 60}, "from": 0},
                       {"slow": {"from": ["S3"], "to": ["S1", "S2"], "by": 60}, "from": 0}],
            "by_hand": [{"timeout": "S3", "timer": "Election", "at": 1}],
            "claims": [{"answered": "c1", "by": 1743, "at_most": 0},
                       {"answered": "c1", "by": 1744, "at_least": 1}]}"#,
    );
}

/// The sentences of a run, in order.
fn told(document: &str) -> Vec<String> {
    let mut run = read(document).run();
    while run.advance(10_000) == Progress::Running {}
    run.trace().records().iter().map(|record| record_caption(record, &*run, Lang::En).text).collect()
}

#[test]
fn while_two_configurations_count_a_leader_says_which_votes_it_lacks() {
    // S1, S2 and S3 are replaced by S3, S4 and S5, two of which are down.
    let told = told(
        r#"{"version": 1, "protocol": "raft", "weights": [1, 1, 1, 0, 0], "duration": 1500,
            "network": {"delay": 10}, "settings": {"checkquorum": true},
            "by_hand": [{"timeout": "S1", "timer": "Election", "at": 20}],
            "changes": [{"at": 600, "weights": [0, 0, 1, 1, 1]}],
            "faults": [{"crash": "S4", "from": 605}, {"crash": "S5", "from": 605}]}"#,
    );
    let lacks =
        "S1 steps down as the leader of term 1 because the servers it can reach have only 1 vote (2 needed).";
    assert!(told.iter().any(|sentence| sentence == lacks), "{told:#?}");
}

#[test]
fn who_goes_by_its_log_is_not_said_to_go_by_its_file() {
    let told = told(
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 2000, "network": {"delay": 10},
            "changes": [{"at": 500, "weights": [2, 1, 1], "by": "hand"}, {"at": 1000, "weights": [1, 2, 1]},
                        {"at": 1500, "weights": [1, 1, 2], "by": "hand"}]}"#,
    );
    let edited: Vec<&String> =
        told.iter().filter(|sentence| sentence.starts_with("An operator sets")).collect();
    assert_eq!(
        edited,
        [
            "An operator sets the weights to 2 1 1 in every configuration file.",
            "An operator sets the weights to 1 1 2 in every configuration file. Nodes with a configuration \
             in their log ignore the file.",
        ]
    );
}

/// By the weights in the files a single vote would be enough, but every server uses the ones in its log.
/// There are two leaders because S1 forgot its vote.
#[test]
fn weights_in_a_file_that_nobody_goes_by_explain_nothing() {
    let mut run = read(
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "flaws": ["forgets-vote"], "duration": 1700,
            "network": {"delay": 10}, "clients": [],
            "changes": [{"at": 500, "weights": [2, 2, 2]},
                        {"at": 1000, "weights": [1, 1, 1], "thresholds": {"elect": 1, "commit": 1}, "by": "hand"}],
            "by_hand": [{"timeout": "S1", "timer": "Election", "at": 20},
                        {"timeout": "S2", "timer": "Election", "at": 1500},
                        {"timeout": "S3", "timer": "Election", "at": 1560}],
            "faults": [{"cut": {"from": ["S2"], "to": ["S3"]}, "from": 1500, "until": 1650},
                       {"crash": "S1", "from": 1530, "until": 1550}]}"#,
    )
    .run();
    while run.advance(10_000) == Progress::Running {}
    let found: Vec<String> = run.violations().iter().map(|found| found.witness.sentence(Lang::En)).collect();
    let forgot = "Their quorums overlap";
    assert!(found.iter().any(|sentence| sentence.contains(forgot)), "{found:#?}");
}

#[test]
fn behind_a_message_that_is_never_let_go_a_link_that_keeps_the_order_is_cut() {
    let document = |breaks: &str| {
        let known =
            r#""version": 1, "protocol": "zab", "nodes": 3, "duration": 4000, "clients": [{"start": 300}]"#;
        let mut run = read(&format!("{{{known}, {breaks}}}")).run();
        while run.advance(10_000) == Progress::Running {}
        run.stuck().iter().map(|stuck| stuck_caption(stuck, Lang::En).text).collect::<Vec<_>>()
    };
    let held = document(
        r#""by_hand": [{"hold": {"from": "S3", "to": "S1", "kind": "PING", "nth": 5}, "at": 0},
                       {"hold": {"from": "S3", "to": "S2", "kind": "PING", "nth": 5}, "at": 0}]"#,
    );
    assert_eq!(held, document(r#""faults": [{"cut": {"from": ["S3"], "to": ["S1", "S2"]}, "from": 275}]"#));
    assert!(held.iter().any(|text| text.starts_with("S3 is cut off from S1 and S2 and")), "{held:?}");
}

#[test]
fn what_comes_to_nothing_is_known_to_do_so() {
    let calm = raft(|_| {});
    let (sent, name) = first_message(&*calm, Time::ms(200));
    let arrives = end_of(&*calm, name).at();
    let hold = |at| ManualAction::Hold { message: name.into(), at, until: None };
    let double =
        |copy, by| ManualAction::Duplicate { message: MessageName { copy, ..name }.into(), by: Span::ms(by) };
    let hits = |manual_actions: Vec<ManualAction>| {
        let run = raft(|scenario| scenario.manual_actions.clone_from(&manual_actions));
        let mut scenario = read(r#"{"version": 1, "protocol": "raft"}"#);
        scenario.manual_actions = manual_actions;
        let mut journeys = scenario.start_message_search(run.trace());
        journeys.follow(run.trace(), scenario.spec(), usize::MAX);
        scenario.manual_action_times(run.trace(), &journeys)
    };
    assert_eq!(hits(vec![hold(arrives + Span::ms(10))]), [None], "it has arrived by then");
    assert_eq!(hits(vec![hold(sent.at())]), [Some(sent.at())]);
    let late = raft(|scenario| scenario.manual_actions = vec![hold(arrives + Span::ms(10))]);
    assert_eq!(end_of(&*late, name).at(), arrives);
    let doubled = vec![double(false, 5), double(true, 5), double(false, 9)];
    assert_eq!(
        hits(doubled),
        [None, None, Some(sent.at())],
        "a message is doubled once, and its copy not at all"
    );
}
