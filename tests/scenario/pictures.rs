//! The picture shows what stories, violations and recordings speak of.

use quorate::ask::Run;
use quorate::draw::{Clocks, ClusterDiagram, DiagramInput, Shape, TapTarget};
use quorate::history::recording::read;
use quorate::model::{Lang, NodeId, NodeSet, Time};
use quorate::scenario::{Scenario, View, find, from_json, gallery};
use quorate::sim::{Frame, RunPosition, SimulatedRun};
use quorate::tell::Narration;

/// The words after which a sentence has the number of an epoch.
const EPOCHS: [&str; 10] =
    ["term", "ballot", "token", "epoch", "tag", "任期", "轮次", "令牌", "纪元", "标签"];

/// The stage at a moment as a story shows it, and its texts without the indices above the logs.
fn drawn(
    scenario: &Scenario,
    run: &mut dyn SimulatedRun,
    moment: RunPosition,
    look: impl FnOnce(&mut DiagramInput),
) -> (ClusterDiagram, Vec<String>) {
    fn collect(shape: &Shape, texts: &mut Vec<String>) {
        let is_index = shape.class == "sc-text dim" && shape.text.parse::<u32>().is_ok();
        texts.extend((!shape.text.is_empty() && !is_index).then(|| shape.text.clone()));
        shape.inside.iter().for_each(|inner| collect(inner, texts));
    }
    let (layout, mut frame, mut stage, mut texts) =
        (scenario.layout(), Frame::default(), ClusterDiagram::default(), Vec::new());
    run.seek(moment);
    run.frame(&mut frame);
    let mut sight = DiagramInput::new(&layout, run, &frame, Lang::En, (1_200.0, 620.0));
    sight.is_told = true;
    look(&mut sight);
    stage.set(&sight);
    collect(&stage.still_image(&sight), &mut texts);
    (stage, texts)
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|letter: char| !letter.is_ascii_alphanumeric()).filter(|word| !word.is_empty())
}

/// A text without its count of votes and its verdict, whose words could be taken for values and ballots.
fn without_counts(text: &str) -> &str {
    let has_count = [" votes", " nodes", "票", "节点", "a quorum"].iter().any(|word| text.contains(word));
    let epoch = EPOCHS.iter().find_map(|epoch| text.find(epoch));
    if has_count && !text.contains("投票给") { &text[epoch.unwrap_or(text.len())..] } else { text }
}

/// The nodes and transactions (`S1`, `T2`), values in quotation marks, and numbers of epochs in a sentence.
fn named(sentence: &str) -> Vec<&str> {
    let is_name = |word: &&str| word.starts_with(char::is_uppercase) && word[1..].parse::<u8>().is_ok();
    let quoted = sentence.split('“').skip(1).filter_map(|rest| Some(rest.split_once('”')?.0));
    let values = quoted.filter(|value| value.chars().all(|letter| letter.is_ascii_lowercase()));
    let numbers = EPOCHS.iter().flat_map(|epoch| sentence.split(epoch).skip(1)).filter_map(|rest| {
        rest.trim_start()
            .split(|letter: char| !letter.is_ascii_digit())
            .next()
            .filter(|digits| !digits.is_empty())
    });
    words(sentence).filter(is_name).chain(values).chain(numbers).collect()
}

#[test]
fn each_node_value_and_ballot_of_a_sentence_is_in_the_scene() {
    assert_eq!(named("S1 stores “a” in term 2, 任期 3."), ["S1", "a", "2", "3"]);
    let (mut missing, mut checked) = (Vec::new(), 0);
    for (id, scenario) in gallery().iter().filter(|(_, scenario)| !scenario.story.is_empty()) {
        let mut run = Run::of(scenario).cluster;
        let tale = Narration::of(scenario, &scenario.story, true, &*run);
        let beats = tale.steps().iter().filter_map(|stop| Some((stop.said.story_step_index()?, stop)));
        for (beat, stop) in beats {
            for &lang in Lang::ALL {
                let view = scenario.story[beat].view;
                let moment = stop.moment(&*run);
                let (_, texts) =
                    drawn(scenario, &mut *run, moment, |sight| (sight.lang, sight.view) = (lang, view));
                let sentence = scenario.names(lang).apply(scenario.story[beat].say.get(lang));
                for name in named(&sentence) {
                    checked += 1;
                    if !texts.iter().any(|text| words(without_counts(text)).any(|word| word == name)) {
                        missing.push(format!(
                            "{id}, story[{beat}], {} ms: {name} of: {sentence}",
                            stop.at.as_ms()
                        ));
                    }
                }
            }
        }
    }
    assert!(missing.is_empty(), "{missing:#?}");
    assert!(checked > 300, "{checked}");
}

#[test]
fn replicas_show_timestamps_instead_of_vectors_if_the_last_writer_wins() {
    let scenario = find("version-store/cassandra").expect("a story");
    let (_, mut texts) =
        drawn(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(Time::ms(105)), |_| ());
    texts.retain(|text| text.starts_with(['@', '[']));
    assert_eq!(texts, ["@50", "@50", "@100"]);
}

#[test]
fn every_scenario_is_drawn_in_every_view_from_its_start() {
    for (id, scenario) in gallery() {
        let mut run = Run::of(scenario).cluster;
        let end = run.end();
        for (_, view) in View::NAMED {
            for (at, size) in [(Time(0), (1_440.0, 700.0)), (Time(end.0 / 2), (390.0, 470.0))] {
                let look = |sight: &mut DiagramInput| (sight.view, sight.size) = (view, size);
                let (_, texts) = drawn(scenario, &mut *run, RunPosition::Time(at), look);
                assert!(!texts.is_empty(), "{id}, {view:?}, {size:?}");
            }
        }
    }
}

/// With four of eight votes, many pairs of quorums miss each other. The witness names the pair of this run.
#[test]
fn a_violation_names_the_quorums_of_its_run() {
    let scenario = from_json(
        r#"{"version": 1, "protocol": "raft", "weights": [3, 2, 1, 1, 1], "thresholds": {"elect": 4, "commit": 4},
            "duration": 1500, "clients": [{"start": 100, "limit": 1, "target": "S2"}],
            "by_hand": [{"timeout": "S2", "timer": "Election", "at": 10}],
            "faults": [{"partition": [["S1", "S4"]], "from": 0}]}"#,
    )
    .expect("a scenario");
    let mut run = Run::of(&scenario).cluster;
    let set = |nodes: &[u8]| nodes.iter().map(|node| NodeId(node - 1)).collect::<NodeSet>();
    let pairs: Vec<_> = run.violations().iter().filter_map(|broken| broken.witness.quorums).collect();
    assert!(!pairs.is_empty());
    for (one, other) in pairs {
        assert!([[one, other], [other, one]].contains(&[set(&[1, 4]), set(&[2, 3, 5])]), "{one:?} {other:?}");
    }
    let moment = RunPosition::Event(run.violations()[0].event);
    let (stage, texts) = drawn(&scenario, &mut *run, moment, |sight| sight.violation = Some(0));
    assert!(texts.iter().any(|text| text == "no overlap"), "{texts:?}");
    let spoken = &stage.drawing().spoken;
    assert!(spoken.iter().any(|said| said.contains("S4") && said.contains("voted for")), "{spoken:?}");
}

#[test]
fn acceptors_are_named_although_their_proposer_has_not_counted_them() {
    let scenario = from_json(
        r#"{"version": 1, "protocol": "paxos", "nodes": 5, "seed": 206, "duration": 900,
            "thresholds": {"prepare": 2, "accept": 2}, "faults": [{"partition": [["S1", "S5"]], "from": 0, "until": 600}],
            "clients": [{"start": 100, "target": "S1"}, {"start": 100, "target": "S2"}]}"#,
    )
    .expect("a scenario");
    let run = Run::of(&scenario).cluster;
    let broken =
        run.violations().iter().find(|broken| broken.property.id == "agreement").expect("a violation");
    let (one, other) = broken.witness.quorums.expect("two quorums");
    assert!([one, other].contains(&NodeSet::from_bits(0b10001)) && one.and(other).is_empty());
}

#[test]
fn a_side_is_promised_only_nodes_that_are_up_and_would_make_it_a_quorum() {
    let hints = |protocol: &str, faults: &str| {
        let grid = r#""nodes": 9, "quorums": {"grid": {"rows": 3, "columns": 3}}, "duration": 100"#;
        let document = format!(r#"{{"version": 1, "protocol": "{protocol}", {grid}, "faults": [{faults}]}}"#);
        let scenario = from_json(&document).expect("a scenario");
        let (_, texts) =
            drawn(&scenario, &mut *Run::of(&scenario).cluster, RunPosition::Time(Time::ms(50)), |_| ());
        texts.into_iter().filter(|text| text.contains("to form one")).collect::<Vec<_>>()
    };
    let split = r#"{"partition": [["S1", "S2"]], "from": 0}"#;
    assert_eq!(hints("abd", split), ["no quorum; add S3, S4 and S7 to form one"]);
    assert_eq!(hints("abd", &format!(r#"{split}, {{"crash": "S3", "from": 0}}"#)), [] as [&str; 0]);
}

#[test]
fn two_leaders_of_a_term_are_shown_with_their_voters() {
    let scenario = find("raft/two-leaders").expect("a scenario of the gallery");
    let mut run = Run::of(scenario).cluster;
    let moment = RunPosition::Event(run.violations()[0].event);
    let (_, texts) = drawn(scenario, &mut *run, moment, |sight| sight.violation = Some(0));
    for caption in ["voted for S1", "voted for S2", "no overlap"] {
        assert!(texts.iter().any(|text| text == caption), "{caption}: {texts:?}");
    }
}

#[test]
fn a_recording_has_its_own_names_and_boxes() {
    let recording = |boxes: &str| {
        let head = format!(
            r#"{{"recording": 1, "system": "Toy", "nodes": ["fra", "ams", "<b>"], "boxes": {boxes}}}"#
        );
        read(
            format!(
                "{head}\n{}",
                r#"{"at": 5, "type": "role", "node": "fra", "role": "leader", "epoch": 1}"#
            )
            .as_bytes(),
        )
    };
    let scenario = recording(r#"{"Europe": ["fra", "ams"]}"#).expect("a recording");
    let (_, texts) = drawn(&scenario, &mut *Run::of(&scenario).cluster, RunPosition::Time(Time(0)), |_| ());
    for name in ["fra", "ams", "<b>", "Europe"] {
        assert!(texts.iter().any(|text| text == name), "{name}: {texts:?}");
    }
    for wrong in [r#"{"Europe": ["lon"]}"#, r#"{"a": ["fra"], "b": ["fra"]}"#] {
        let refusal = format!("{:?}", recording(wrong).expect_err("a refusal"));
        assert!(refusal.contains("with no node repeated"), "{refusal}");
    }
}

/// S1 asks S2 for its vote, gets it, and sends its first entry. S3 is down.
#[test]
fn the_sequence_diagram_has_lamport_and_vector_clocks() {
    let scenario = from_json(
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 100, "clients": [], "network": {"delay": 10},
            "faults": [{"crash": "S3", "from": 0}],
            "by_hand": [{"timeout": "S1", "timer": "Election", "at": 10}]}"#,
    )
    .expect("a scenario");
    let mut run = Run::of(&scenario).cluster;
    let mut stamps = |clocks| {
        let look = |sight: &mut DiagramInput| (sight.view, sight.clocks) = (View::Sequence, clocks);
        let (stage, _) = drawn(&scenario, &mut *run, RunPosition::Time(Time::ms(45)), look);
        let things = stage.drawing().things.iter();
        let steps = things.filter(|thing| matches!(thing.target, TapTarget::Step(_) | TapTarget::Reply(_)));
        let ends = steps.filter_map(|step| step.name.split(' ').next_back());
        ends.filter(|end| end.ends_with(|last: char| last == ']' || last.is_ascii_digit()))
            .map(str::to_owned)
            .collect::<Vec<_>>()
    };
    assert_eq!(stamps(Clocks::Lamport), ["1", "2", "3", "4"]);
    assert_eq!(stamps(Clocks::Vector), ["[1,0,0]", "[1,1,0]", "[2,1,0]", "[2,2,0]"]);
    assert_eq!(stamps(Clocks::None), [""; 0]);
}

/// S3 reaches nobody, so it is in no quorum, although the rule would allow pairs with it.
#[test]
fn no_violation_names_a_quorum_across_a_wall() {
    let sides = [0b01001, 0b10010].map(NodeSet::from_bits);
    for protocol in ["raft", "paxos", "multi-paxos", "zab"] {
        let document = serde_json::json!({
            "version": 1, "protocol": protocol, "nodes": 5, "seed": 1, "duration": 1500,
            "clients": [{"start": 300, "limit": 3, "target": "S1"}, {"start": 300, "limit": 3, "target": "S2"}],
            "faults": [{"partition": [["S1", "S4"], ["S2", "S5"], ["S3"]], "from": 0}],
        });
        let mut scenario = from_json(&document.to_string()).expect("a scenario");
        scenario.thresholds.fill(2);
        let run = Run::of(&scenario).cluster;
        let pairs: Vec<_> = run.violations().iter().filter_map(|broken| broken.witness.quorums).collect();
        assert!(!pairs.is_empty(), "{protocol}");
        for (one, other) in pairs {
            assert!([[one, other], [other, one]].contains(&sides), "{protocol}: {one:?} {other:?}");
        }
    }
}

#[test]
fn a_pre_vote_is_no_election_and_a_quorum_keeps_the_votes_of_its_time() {
    let polled = from_json(
        r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 100, "network": {"delay": 10},
            "settings": {"prevote": true}, "by_hand": [{"timeout": "S1", "timer": "Election", "at": 10}]}"#,
    );
    let polled = polled.expect("a scenario");
    let texts = |scenario: &Scenario, at| {
        drawn(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(Time::ms(at)), |_| ())
            .1
            .join(" | ")
    };
    assert!(texts(&polled, 15).contains("would vote for S1"));
    assert!(texts(&polled, 35).contains("voted for S1 | 1 of 3 votes"), "{}", texts(&polled, 35));
    let changed = texts(find("raft/change-by-hand").expect("a scenario of the gallery"), 900);
    assert!(changed.contains("stored") && !changed.contains("| 0 of"), "{changed}");
}

#[test]
fn steps_with_the_same_sentence_keep_their_own_views() {
    let story = r#"[{"say": "Look."}, {"when": {"role": "leader"}, "say": "Look.", "view": "sequence"}]"#;
    let scenario = from_json(&format!(r#"{{"version": 1, "protocol": "raft", "story": {story}}}"#));
    let again = from_json(&quorate::scenario::to_json(&scenario.expect("a scenario"))).expect("a scenario");
    assert_eq!([0, 1].map(|beat| again.story[beat].view), [View::Scene, View::Sequence]);
}

#[test]
fn the_holders_of_a_write_and_those_that_may_be_promoted_meet_or_leave_a_gap() {
    let spoken = |id: &str, ms: u64| {
        let scenario = find(id).expect("a story");
        let mut run = Run::of(scenario).cluster;
        let (stage, texts) = drawn(scenario, &mut *run, RunPosition::Time(Time::ms(ms)), |_| {});
        [stage.drawing().spoken.clone(), texts].concat()
    };
    let moments: [(&str, u64, &[&str], &str); 7] = [
        ("redis-sentinel/wait", 390, &["hold “a”", "may be promoted", "S2 and S3: in both"], "no overlap"),
        (
            "redis-sentinel/wait",
            650,
            &["S1 and S2: hold “b” (2 of 3 nodes)", "S3: may be promoted (1 of 3 nodes)", "no overlap"],
            "will be lost",
        ),
        (
            "redis-sentinel/wait",
            1_350,
            &[
                "S3: leader without “c” (took over after S1)",
                "S1 and S2: hold “c” (acknowledged write)",
                "will be lost",
            ],
            "may be promoted",
        ),
        ("redis-sentinel/quick-restart", 900, &["lost: a, b"], "hold “b”"),
        ("kafka/last-replica", 1_450, &["hold “a”", "no node can replace S1"], "in both"),
        (
            "kafka/last-replica",
            1_550,
            &["S2: holds “a” (1 of 3 nodes)", "no power", "no node can be promoted"],
            "Log of S1 up to index 1: a",
        ),
        ("postgresql-patroni/fence", 1_450, &["agent paused"], "will be lost"),
    ];
    for (id, ms, shown, absent) in moments {
        let texts = spoken(id, ms);
        let has = |text: &&str| texts.iter().any(|own| own == text);
        assert!(shown.iter().all(has) && !has(&absent), "{id} at {ms}: {texts:?}");
    }
}

#[test]
fn a_loss_is_drawn_among_many_writes_and_too_few_sentinels_promote_nobody() {
    let texts = |quorum: u32, fault: serde_json::Value| {
        let document = serde_json::json!({"version": 1, "protocol": "redis-sentinel", "nodes": 6, "duration": 9000,
            "settings": {"down-after-milliseconds": 300, "failover-timeout": 600, "quorum": quorum}, "faults": [fault],
            "clients": [{"target": "S1", "local": true, "think": 20}, {"target": "S3", "local": true, "think": 5}]});
        let scenario = from_json(&document.to_string()).expect("a scenario");
        drawn(&scenario, &mut *Run::of(&scenario).cluster, RunPosition::Time(Time::ms(5_000)), |_| {}).1
    };
    let split = texts(2, serde_json::json!({"partition": [["S1", "S2", "S4"]], "from": 400, "until": 6000}));
    assert!(split.iter().any(|text| text.starts_with("leader without")), "{split:?}");
    assert!(split.iter().any(|text| text == "will be lost"), "{split:?}");
    let short = texts(3, serde_json::json!({"crash": "S4", "from": 400}));
    assert!(short.iter().any(|text| text == "no node can replace S1"), "{short:?}");
}

#[test]
fn one_line_cuts_the_versions_of_both_shards_unless_they_read_their_latest() {
    /// The classes of the pieces of the line, and the texts of the chips with a class.
    fn collect(shape: &Shape, class: &str, found: &mut (Vec<String>, Vec<String>)) {
        found.0.extend(shape.class.starts_with("sc-snapshot").then(|| shape.class.clone()));
        found.1.extend((shape.class == class).then(|| shape.inside[1].text.clone()));
        shape.inside.iter().for_each(|inner| collect(inner, class, found));
    }
    for size in [(896.0, 330.0), (390.0, 390.0), (390.0, 340.0)] {
        let look = |id: &str, ms, class| {
            let (scenario, mut found) = (find(id).expect("a story"), Default::default());
            let mut run = Run::of(scenario).cluster;
            let (stage, texts) =
                drawn(scenario, &mut *run, RunPosition::Time(Time::ms(ms)), |sight| sight.size = size);
            stage.drawing().under.iter().for_each(|layer| collect(layer, class, &mut found));
            assert!(texts.iter().any(|text| text == "value @ commit timestamp"), "{size:?}: {texts:?}");
            (found.0, found.1, texts.into_iter().find(|text| text.starts_with("got")))
        };
        let (line, marked, got) = look("replicated-commit/snapshot-read", 400, "sc-chip solid hue-4");
        assert_eq!(line.iter().filter(|piece| piece.ends_with("dashed")).count(), 2, "y waits");
        assert_eq!((marked, got), (vec!["a @221".into(), "snapshot @406".into()], None));
        let (line, marked, got) = look("replicated-commit/snapshot-read", 500, "sc-chip solid hue-4");
        assert_eq!(line, ["sc-snapshot hue-4"; 3], "a piece on each shard, and one that joins them");
        assert_eq!(marked, ["a @221", "snapshot @406"].repeat(2));
        assert_eq!(got.as_deref(), Some("got x=a, y=a"));
        let (line, marked, got) = look("replicated-commit/reads-latest", 500, "sc-chip void hue-0");
        assert_eq!(line, [""; 0]);
        assert_eq!(marked, ["b @421", "latest, no snapshot", "a @221", "latest, no snapshot"]);
        assert_eq!(got.as_deref(), Some("got x=b, y=a"));
    }
}

#[test]
fn only_a_wrong_snapshot_read_is_said_to_miss_a_write() {
    for (story, is_wrong) in [("snapshot-read", false), ("reads-latest", true), ("no-commit-wait", true)] {
        let scenario = find(&format!("replicated-commit/{story}")).expect("a story");
        let (_, texts) =
            drawn(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(Time::ms(500)), |_| {});
        assert_eq!(
            texts.iter().any(|text| text == "the read should see “b” but misses it"),
            is_wrong,
            "{texts:?}"
        );
    }
}

#[test]
fn participants_name_their_transactions() {
    let document = r#"{"version": 1, "protocol": "three-phase-commit", "nodes": 3, "seed": 6, "duration": 1500,
        "network": {"delay": {"uniform": [18, 24]}, "clients": 10}, "faults": [{"crash": "S1", "from": 558}],
        "clients": [{"start": 40, "think": 100, "target": "S2", "asks": "pair", "retry": 500}]}"#;
    let scenario = from_json(document).expect("a scenario");
    let (_, texts) =
        drawn(&scenario, &mut *Run::of(&scenario).cluster, RunPosition::Time(Time::ms(1_065)), |_| {});
    assert!(
        ["aborted T3", "committed T2"].iter().all(|role| texts.iter().any(|text| text == role)),
        "{texts:?}"
    );
}

#[test]
fn pictures_use_the_words_of_their_protocol_and_story() {
    let texts = |id: &str, view: View| {
        let scenario = find(id).expect("a story");
        let end = RunPosition::Time(Time(scenario.duration.0));
        drawn(scenario, &mut *Run::of(scenario).cluster, end, |sight| sight.view = view).1.join("\n")
    };
    let unfenced = texts("majority-lock/pause", View::Sequence);
    assert!(unfenced.contains("accepts the request") && !unfenced.contains("token"), "{unfenced}");
    assert!(texts("lock-service/gfs", View::Scene).contains("master"));
    let hdfs = [View::Scene, View::Sequence].map(|view| texts("multi-paxos/hdfs", view)).concat();
    assert!(hdfs.contains("epoch") && !hdfs.contains("ballot"), "{hdfs}");
}

#[test]
fn a_lock_outlives_its_crashed_holder() {
    let run = Run::of(find("lock-service/gfs").expect("a story")).cluster;
    let summary = quorate::verdict::RunSummary::of(&*run);
    let [first, second] = summary.lock_holders[..] else { panic!("two holders") };
    assert!(first.lease_end.is_some_and(|end| Time::ms(800) < end && end <= second.from.0), "{first:?}");
    assert_eq!(second.lease_end, None);
}
