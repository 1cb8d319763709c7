//! The Sequence view and the labels of the Scene agree with the trace.

use super::sequence::{seen, still, texts_of};
use crate::support::fuzz::fuzz;
use crate::support::runs::any_configured_run;
use quorate::ask::Run;
use quorate::draw::{ClusterDiagram, DiagramInput, SequenceDrawing, Shape, TapTarget};
use quorate::model::{NodeId, NodeSet, Outcome, Span, Time};
use quorate::scenario::{Scenario, View, find, from_json};
use quorate::sim::{RecordDetail, RecordKind, RunPosition, SimulatedRun};
use serde_json::{Value, json};

/// The sizes at which time runs to the right and downwards.
const SIZES: [(f64, f64); 2] = [(900.0, 480.0), (400.0, 420.0)];

/// A random run of any protocol, at times with sites or a twin.
fn any_spread_run(random: &mut crate::support::fuzz::Random) -> String {
    let plain: Value = serde_json::from_str(&any_configured_run(random)).expect("JSON");
    let nodes =
        Vec::from_iter(from_json(&plain.to_string()).expect("a scenario").nodes().map(|id| id.to_string()));
    let mut spread = plain.clone();
    spread["sites"] = json!({"East": nodes[..nodes.len() / 2], "West": nodes[nodes.len() / 2..]});
    spread["latencies"] = json!([{"between": ["East", "West"], "delay": 5 + random.below(30)}]);
    let is_spread = random.below(2) == 0 && from_json(&spread.to_string()).is_ok();
    if is_spread { spread } else { plain }.to_string()
}

/// The event and the position of each end of a message arrow, with its node.
fn arrow_ends(sequence: &SequenceDrawing, sight: &DiagramInput) -> Vec<(NodeId, u32, f64)> {
    let (trace, mut ends) = (sight.run.trace(), Vec::new());
    let lanes = Vec::from_iter(sequence.steps().filter_map(|(nodes, ..)| nodes));
    let now = trace.records_until(sight.frame.event);
    for thing in sequence.draw(sight, f64::MIN..f64::MAX).things {
        let TapTarget::Message(name) = thing.target else { continue };
        let path = &thing.shape.inside[0].attributes.iter().find(|(name, _)| *name == "d").expect("a path").1;
        let numbers = path.split(['M', 'L', ' ', ',']).filter_map(|part| part.parse::<f64>().ok());
        let along = Vec::from_iter(numbers.skip(usize::from(sequence.is_vertical())).step_by(2));
        for (kind, position) in [(RecordKind::Send, along[0]), (RecordKind::Arrive, along[1])] {
            let found =
                trace.of_kind(kind).find(|(_, own)| trace.message(own, sight.run.spec()) == Some(name));
            let found = found.filter(|(place, own)| *place < now && lanes.contains(&NodeSet::only(own.node)));
            ends.extend(found.map(|(place, own)| (own.node, trace.event_of(place), position)));
        }
    }
    ends
}

fn assert_lane_order(sequence: &SequenceDrawing, sight: &DiagramInput) {
    let ends = arrow_ends(sequence, sight);
    for (node, event, position) in &ends {
        let earlier = ends.iter().filter(|(other, earlier, _)| other == node && earlier < event);
        let misplaced = Vec::from_iter(earlier.filter(|(.., other)| *other > position + 0.11));
        assert!(
            misplaced.is_empty(),
            "event {event} is at {position} in {:?}, before {misplaced:?}",
            sight.size
        );
    }
    let steps = Vec::from_iter(sequence.steps());
    for (index, (nodes, at, position, text)) in steps.iter().enumerate() {
        let is_on_lane = |nodes: &Option<NodeSet>, text: &Option<String>| {
            nodes.is_some_and(|own| own.len() == 1) && text.is_some()
        };
        let earlier =
            steps[..index].iter().rfind(|(other, .., text)| other == nodes && is_on_lane(other, text));
        let is_later = earlier.is_none_or(|earlier| earlier.1 <= *at && earlier.2 < *position);
        assert!(!is_on_lane(nodes, text) || is_later, "{text:?} at {position} follows {earlier:?}");
    }
}

/// Each gap is the time between its neighbours, and each long wait has one.
fn assert_gaps(sequence: &SequenceDrawing) {
    let (mut last, mut gap) = (None, None);
    for (nodes, at, _, text) in sequence.steps().filter(|(nodes, .., text)| nodes.is_some() || text.is_some())
    {
        let ms = text
            .as_ref()
            .filter(|_| nodes.is_none())
            .and_then(|text| text.strip_prefix('+')?.split(' ').next());
        if let Some(ms) = ms {
            assert_eq!(
                gap.replace(ms.parse::<f64>().expect("a number")),
                None,
                "two gaps in a row at {at:?}"
            );
        } else if let (Some(last), gap) = (last.replace(at), gap.take()) {
            let elapsed = (at - last).as_ms();
            assert!(
                gap.map_or(elapsed < 100.0, |gap| gap == elapsed.round()),
                "{gap:?} for {elapsed} ms before {at:?}"
            );
        }
    }
}

#[test]
fn lanes_and_gaps_agree_with_the_trace_in_random_runs() {
    fuzz(150, any_spread_run, |text, random| {
        let mut scenario = from_json(text).expect("a scenario");
        scenario.duration = Span::ms(1_000);
        let moment = RunPosition::Time(Time::ms(random.below(1_000) as u64));
        seen(&scenario, &mut *Run::of(&scenario).cluster, moment, |mut sight| {
            for size in SIZES {
                sight.size = size;
                for sequence in [SequenceDrawing::new_scrolling(&sight, None), still(&scenario, &sight, None)]
                {
                    assert_lane_order(&sequence, &sight);
                    assert_gaps(&sequence);
                }
            }
        });
    });
}

/// The sides of the partition at a time, each with its label.
fn sides(scenario: &Scenario, run: &mut dyn SimulatedRun, at: Time) -> Vec<(NodeSet, String)> {
    seen(scenario, run, RunPosition::Time(at), |mut sight| {
        sight.view = View::Scene;
        let mut diagram = ClusterDiagram::default();
        diagram.set(&sight);
        let wall =
            diagram.drawing().things.iter().map(|thing| thing.name.clone()).find(|name| name.contains(" | "));
        let labels = wall
            .iter()
            .flat_map(|wall| wall.split(" | "))
            .map(|side| side.split_once('(').unwrap_or_default().1);
        diagram
            .sides()
            .into_iter()
            .zip(labels.map(|label| label.split(')').next().unwrap_or_default().to_owned()))
            .collect()
    })
}

#[test]
fn the_label_of_each_side_agrees_with_the_trace_in_random_runs() {
    let judged = std::sync::atomic::AtomicUsize::new(0);
    let partitioned = |random: &mut crate::support::fuzz::Random| {
        let mut document: Value = serde_json::from_str(&any_spread_run(random)).expect("JSON");
        let nodes = Vec::from_iter(from_json(&document.to_string()).expect("a scenario").nodes());
        let first = random.below(nodes.len());
        let side = (first..first + 1 + random.below(nodes.len() - 1))
            .map(|index| nodes[index % nodes.len()].to_string());
        document["faults"] = json!([{"partition": [Vec::from_iter(side)], "from": 250}]);
        document["duration"] = json!(2_000);
        document.to_string()
    };
    fuzz(300, partitioned, |text, _| {
        let scenario = from_json(text).expect("a scenario");
        let (run, at) = (&mut *Run::of(&scenario).cluster, Time::ms(1_200));
        let summary = quorate::verdict::RunSummary::of(run);
        for (nodes, label) in sides(&scenario, run, at) {
            let acknowledges = run.trace().of_kind(RecordKind::Return).any(|(_, reply)| {
                let RecordDetail::Return { request, outcome: Outcome::Done, .. } = reply.detail() else {
                    return false;
                };
                let index = run.history().operation_index(request).expect("a request");
                nodes.contains(reply.node) && run.history().operations()[index as usize].called >= at
            });
            assert!(
                !(label.split("; ").all(|part| part.contains("no quorum")) && acknowledges),
                "{nodes:?} acknowledges a write: {label}"
            );
            if let Some((votes, _)) = label
                .split_once(" of ")
                .filter(|_| scenario.changes.is_empty() && !label.contains([':', ';']))
            {
                assert_eq!(votes, run.rule().weight(nodes).0.to_string(), "{nodes:?}: {label}");
            }
            let outage = summary.outages.iter().find(|outage| {
                (outage.start_time()..outage.until).contains(&at) && summary.shards.len() == 1
            });
            let lacks_quorum =
                outage.is_some_and(|outage| format!("{:?}", outage.cause()).starts_with("NoQuorum"));
            let has_server =
                run.write_paths().iter().any(|own| own.path.is_server && nodes.contains(own.node));
            assert!(
                !(label.ends_with("a quorum") && has_server && lacks_quorum),
                "{nodes:?} has no quorum: {label}"
            );
            judged.fetch_add(usize::from(!label.is_empty()), std::sync::atomic::Ordering::Relaxed);
        }
    });
    assert!(judged.into_inner() > 200);
}

fn scenario(fields: &str) -> Scenario {
    from_json(&format!(r#"{{"version": 1, {fields}}}"#)).expect("a scenario")
}

fn labels(fields: &str, ms: u64) -> Vec<String> {
    let scenario = scenario(fields);
    sides(&scenario, &mut *Run::of(&scenario).cluster, Time::ms(ms))
        .into_iter()
        .map(|(_, label)| label)
        .collect()
}

#[test]
fn a_side_is_labelled_by_the_rule_of_its_protocol() {
    let split = r#""nodes": 5, "faults": [{"partition": [["S4", "S5"]], "from": 200}]"#;
    assert_eq!(labels(&format!(r#""protocol": "primary-backup", {split}"#), 520), ["", ""]);
    let vote = labels(
        r#""protocol": "vote", "nodes": 5, "settings": {"no_voters": 1}, "faults": [{"partition": [["S2", "S3"]], "from": 5}]"#,
        100,
    );
    assert_eq!(vote, ["in favour: 2 of 5 votes · no quorum", "2 of 5 votes · no quorum"]);
    let against = labels(
        r#""protocol": "vote", "nodes": 5, "faults": [{"partition": [["S1", "S2"]], "from": 5}]"#,
        100,
    );
    assert_eq!(against[1], "in favour: 1 of 5 votes · no quorum");
    let relayed = r#""protocol": "tendermint", "nodes": 5, "faults": [{"partition": [["S5"]], "from": 0},
        {"cut": {"from": ["S1"], "to": ["S3"]}, "from": 0}, {"cut": {"from": ["S2"], "to": ["S4"]}, "from": 0}]"#;
    assert_eq!(labels(relayed, 500)[0], "4 of 5 votes · a quorum");
    let change = format!(
        r#""protocol": "raft", "leader": "S1", {split}, "changes": [{{"at": 300, "weights": [1, 1, 1, 3, 3]}}]"#
    );
    assert_eq!(labels(&change, 400), ["new weights: 3 of 9 votes · no quorum", "2 of 5 votes · no quorum"]);
}

fn drawn<T>(scenario: &Scenario, ms: u64, look: impl FnOnce(&SequenceDrawing, &DiagramInput) -> T) -> T {
    seen(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(Time::ms(ms)), |sight| {
        look(&still(scenario, &sight, None), &sight)
    })
}

fn prose(sequence: &SequenceDrawing, sight: &DiagramInput) -> String {
    let drawing = sequence.draw_complete(sight);
    let texts = texts_of(&[drawing.under, drawing.over].concat());
    Vec::from_iter(texts.into_iter().map(|(text, _)| text)).join(" | ")
}

const EAST: &str = r#""protocol": "raft", "weights": [3, 3, 1, 1, 1], "leader": "S1", "duration": 800,
    "sites": {"East": ["S1", "S2"], "Europe": ["S3", "S4", "S5"]}, "network": {"delay": 1},
    "latencies": [{"between": ["East", "Europe"], "delay": 10}], "clients": [{"start": 310, "limit": 1, "target": "S1"}]"#;

#[test]
fn answers_that_nobody_waits_for_end_after_the_reply_and_are_not_bold() {
    fn count(shape: &Shape, class: &str) -> usize {
        let own = usize::from(shape.class.split(' ').any(|own| own == class));
        own + shape.inside.iter().map(|inner| count(inner, class)).sum::<usize>()
    }
    drawn(&scenario(EAST), 400, |sequence, sight| {
        for sequence in [sequence, &SequenceDrawing::new_scrolling(sight, None)] {
            let reply =
                sequence.steps().find(|(.., text)| text.as_ref().is_some_and(|text| text.starts_with("ok")));
            let (_, at, position, _) = reply.expect("the reply");
            let leader = Some(NodeSet::only(NodeId(0)));
            let late = Vec::from_iter(sequence.steps().filter(|step| step.0 == leader && step.1 > at));
            assert!(late.len() == 3 && late.iter().all(|step| step.2 > position), "{late:?} {position}");
        }
        let drawing = sequence.draw_complete(sight);
        assert_eq!(drawing.under.iter().map(|layer| count(layer, "critical")).sum::<usize>(), 2);
        assert!(drawing.spoken.last().expect("the time bar").starts_with("Write “a” took 4 ms."));
    });
}

#[test]
fn a_read_shows_all_heartbeats_that_confirm_its_leader() {
    let read = r#""protocol": "raft", "nodes": 3, "leader": "S1", "network": {"delay": 10}, "duration": 400,
        "settings": {"reads": "read-index"}, "clients": [{"start": 310, "limit": 1, "target": "S1", "reads": 100}]"#;
    let text = drawn(&scenario(read), 340, prose);
    assert_eq!(text.split(" | ").filter(|own| *own == "ack").count(), 2, "{text}");
}

#[test]
fn rounds_say_what_their_messages_mean() {
    let cases: [(&str, u64, &[&str], &str); 3] = [
        ("raft/figure-7", 300, &["AppendEntries(prev_index=", "has term ", "log ends at #"], "lacks"),
        ("raft/partitioned-leader", 2_000, &["RequestVote(last_index=4, last_term=1)"], "lacks"),
        ("three-phase-commit/nobody-waits", 700, &["finds a pre-commit"], "decides to commit | Pre-commit"),
    ];
    for (id, ms, wanted, unwanted) in cases {
        let text = drawn(find(id).expect("a story"), ms, prose);
        assert!(wanted.iter().all(|part| text.contains(part)) && !text.contains(unwanted), "{id}: {text}");
    }
}
