use super::*;
use crate::catalogue::PROTOCOLS;
use crate::model::Index;
use crate::scenario::{find, gallery};
use crate::sim::{Fault, FaultKind, Frame, Progress, RecordDetail, RunPosition};

fn whole(scenario: &Scenario) -> Box<dyn SimulatedRun> {
    let mut run = scenario.run();
    while run.advance(10_000) == Progress::Running {}
    run
}

#[test]
fn each_kind_of_event_is_told_twice_at_the_most() {
    for entry in PROTOCOLS {
        let scenario = Scenario::plain(entry, 5);
        let run = whole(&scenario);
        let narration = Narration::of(&scenario, &scenario.story, true, &*run);
        let said = narration.steps().iter().filter_map(|stop| match stop.said {
            NarrationSubject::Record(place) => Some(run.trace().records()[place]),
            NarrationSubject::Title
            | NarrationSubject::StoryStep(_)
            | NarrationSubject::Broken(_)
            | NarrationSubject::Stuck(_)
            | NarrationSubject::Changed
            | NarrationSubject::Plain(_)
            | NarrationSubject::End => None,
        });
        let mut often = BTreeMap::new();
        said.for_each(|record| *often.entry(record.sort()).or_insert(0) += 1);
        assert!(!often.is_empty() && often.values().all(|count| *count <= 2), "{}", entry.spec.id);
        assert!(narration.steps().is_sorted_by_key(|stop| stop.event));
    }
}

#[test]
fn every_stop_of_the_gallery_has_a_sentence_that_can_be_read() {
    for (id, scenario) in gallery() {
        let run = whole(scenario);
        for stop in Narration::of(scenario, &scenario.story, true, &*run).steps() {
            for lang in [Lang::En, Lang::Zh] {
                let caption = stop.caption(scenario, &*run, lang);
                assert!(reading_ms(&caption.text) > 1_400.0, "{id}: {stop:?}: {caption:?}");
            }
        }
    }
}

#[test]
fn the_winning_vote_is_seen_whole() {
    let scenario = find("raft/leader-crash").expect("a scenario");
    let run = whole(scenario);
    let trace = run.trace();
    let wins = trace.records().iter().position(|record| {
        record.role().is_some_and(|role| run.spec().roles[usize::from(role)].id == "leader")
    });
    let event = trace.event_of(wins.expect("a leader"));
    let tally = super::completed_quorum::completed_quorum(&*run, event).expect("a quorum");
    assert_eq!((tally.weight, tally.threshold, tally.yes.len()), (5, 5, 2));
}

#[test]
fn who_leads_is_told_each_time_that_a_leader_is_lost() {
    let mut scenario = Scenario::plain(&PROTOCOLS[0], 5);
    scenario.duration = crate::model::Span::ms(6_000);
    let mut lost = Vec::new();
    // The current leader crashes, four times.
    for round in 1..=4 {
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        let at = Time::ms(round * 1_300);
        run.seek(RunPosition::Time(at));
        let mut frame = Frame::default();
        run.frame(&mut frame);
        let node = frame.nodes.iter().find(|node| node.leads).expect("a leader").id;
        let until = Some(Time(at.0 + 400_000));
        let fault = Fault::new(FaultKind::crash(node), at, until);
        scenario.faults.push(fault);
        lost.push(at);
    }
    let run = whole(&scenario);
    let narration = Narration::of(&scenario, &[], true, &*run);
    for at in lost {
        let mut after = narration.steps().iter().filter(|stop| stop.at >= at).map(|stop| stop.event);
        assert_eq!(narration.steps().iter().filter(|stop| stop.at == at).count(), 1, "the crash at {at}");
        assert!(
            after.any(|event| run.trace().event(event).iter().any(Record::leads)),
            "who follows after {at}"
        );
    }
}

/// The technical terms in a text that a newcomer may not know.
fn terms(text: &str, lang: Lang) -> Vec<String> {
    let pieces = view::annotate_terms(text, lang).into_iter();
    pieces.filter(|(_, means)| means.is_some()).map(|(piece, _)| piece.to_lowercase()).collect()
}

#[test]
fn what_came_of_a_change_for_a_goal_is_told_in_words_that_were_introduced() {
    // These words are visible in the picture.
    const SEEN: [&str; 4] = ["leader", "领导者", "primary", "主节点"];
    let mut events = 0;
    for (id, lesson) in gallery() {
        for (step, goal) in lesson.goals() {
            let run = whole(&lesson.solved(goal).expect("a scenario"));
            let narration = Narration::plain(lesson, &*run);
            events += narration
                .steps()
                .iter()
                .filter(|stop| matches!(stop.said, NarrationSubject::Plain(_)))
                .count();
            for stop in narration
                .steps()
                .iter()
                .filter(|stop| !matches!(stop.said, NarrationSubject::Broken(_) | NarrationSubject::Stuck(_)))
            {
                for lang in [Lang::En, Lang::Zh] {
                    let Caption { text, small, .. } = stop.caption(lesson, &*run, lang);
                    let unknown = terms(&format!("{text} {small}"), lang);
                    let is_plain = unknown.iter().all(|term| SEEN.contains(&&**term));
                    assert!(!text.is_empty() && is_plain, "{id}, {step}: {text} {small}");
                }
            }
        }
    }
    assert!(events > 100, "{events}");
}

/// The reason for something right after an event, in both languages.
fn why(run: &mut dyn SimulatedRun, event: u32, topic: ExplanationTopic) -> [String; 2] {
    run.seek(RunPosition::Event(event));
    let why =
        TopicExplanation::of(run, topic).unwrap_or_else(|| panic!("no reason for {topic:?} at {event}"));
    assert_eq!(run.moment().1, event, "the run stands where it stood");
    let mut frame = Frame::default();
    run.frame(&mut frame);
    assert!(why.is_valid_in_frame(&frame), "{why:?}");
    [Lang::En, Lang::Zh].map(|lang| why.text(run.spec(), lang))
}

/// The event in which a node takes a role.
fn becomes(run: &dyn SimulatedRun, node: u8, role: &str) -> u32 {
    let is_it = |record: &Record| {
        record.node == crate::model::NodeId(node - 1)
            && record.role().is_some_and(|taken| run.spec().roles[usize::from(taken)].id == role)
    };
    run.trace().event_of(run.trace().records().iter().position(is_it).expect("it becomes that"))
}

#[test]
fn who_made_a_node_what_it_is_is_told_whole() {
    for (id, node, role, says, zh) in [
        (
            "raft/leader-crash",
            1,
            "leader",
            "S1 becomes the leader of term 1 with 5 votes (5 needed). S1 (3) and S2 (2) voted yes.",
            "S2（2）赞成。",
        ),
        (
            "majority-lock/two-clients",
            6,
            "holder",
            "S2, S3 and S5 voted yes (3 of 5 votes",
            "S2、S3 和 S5 赞成",
        ),
        // The lock was granted by a leader after a quorum had recorded that.
        ("lock-service/fencing", 4, "holder", "grants the lock to S4 with token 33. S", "赞成"),
        ("paxos/two-proposers", 5, "decided", "S2, S3 and S5 voted yes (3 of 5 votes", "S2、S3 和 S5 赞成"),
        ("paxos/two-proposers", 3, "decided", "S3, S4 and S5 voted yes (3 of 5 votes", "S3、S4 和 S5 赞成"),
        ("two-phase-commit/both-or-neither", 1, "committed", "all participants have voted yes.", "赞成"),
        // S3 is told by S1, which counted the votes.
        (
            "two-phase-commit/both-or-neither",
            3,
            "committed",
            "S1 commits transaction 1.S2 and announces the decision",
            "赞成",
        ),
    ] {
        let mut run = whole(find(id).expect("a scenario"));
        let event = becomes(&*run, node, role);
        let told = why(&mut *run, event, ExplanationTopic::Node(crate::model::NodeId(node - 1)));
        assert!(told[0].contains(says) && told[1].contains(zh), "{id}, S{node}: {told:?}");
    }
}

/// A node explains why it leads, and explains its latest commit or refusal.
#[test]
fn what_a_node_did_last_is_explained_with_what_it_is() {
    for (id, node, at, says) in [
        (
            "raft/leader-crash",
            1,
            400,
            "(5 needed). S1 (3) and S2 (2) voted yes. At 320 ms: S1 commits up to index 3",
        ),
        ("majority-lock/two-clients", 7, 46, "At 45 ms: S7 can no longer reach a quorum on attempt 1,"),
        (
            "paxos/two-proposers",
            1,
            60,
            "S1 abandons ballot 1.S1 and backs off because too many acceptors have promised ballot 2.S5",
        ),
    ] {
        let mut run = whole(find(id).expect("a scenario"));
        run.seek(RunPosition::Time(Time::ms(at)));
        let event = run.moment().1;
        let told = why(&mut *run, event, ExplanationTopic::Node(crate::model::NodeId(node - 1)));
        assert!(told[0].contains(says), "{id}: {told:?}");
    }
}

#[test]
fn a_slot_is_decided_by_a_quorum_of_whoever_decided_it_first() {
    for id in ["raft/leader-crash", "multi-paxos/new-leader", "zab/primary-order", "lock-service/fencing"] {
        let mut run = whole(find(id).expect("a scenario"));
        let records = run.trace().records().to_vec();
        let is_it = |record: &Record| matches!(record.detail(), RecordDetail::Decide { slot: Index(1), .. });
        let decided = records.iter().enumerate().filter(|(_, record)| is_it(record));
        for (place, record) in decided.take(3) {
            let event = run.trace().event_of(place);
            let told = why(&mut *run, event, ExplanationTopic::Slot(record.node, 1));
            assert!(
                told[0].contains(" voted yes (") && told[1].contains("赞成"),
                "{id}, {}: {told:?}",
                record.node
            );
        }
    }
}

#[test]
fn a_refusal_says_why() {
    let mut run = whole(find("raft/split-vote").expect("a scenario"));
    let trace = run.trace();
    let refused = trace.records().iter().position(|record| {
        let message = record.sends().map(|message| &run.spec().messages[usize::from(message.code)]);
        message.is_some_and(|word| word.name == "VoteRefused")
    });
    let place = refused.expect("a refusal");
    let name = trace.message(&trace.records()[place], run.spec()).expect("a message");
    let event = trace.event_of(place);
    let told = why(&mut *run, event, ExplanationTopic::Message(name));
    let (from, to) = (name.from, name.to);
    let reason = format!(" ms: {from} rejects {to}'s vote request because it has already voted for ");
    assert!(told[0].split_once(&reason).is_some_and(|(_, rest)| rest.contains(" in term 1.")), "{told:?}");
}

#[test]
fn every_protocol_says_why_its_nodes_stand_out() {
    for (id, scenario) in gallery() {
        let mut run = whole(scenario);
        let records = run.trace().records().to_vec();
        let stands_out = |record: &Record| record.at() > Time(0) && role_rank(run.spec(), record) > 0;
        let found: Vec<usize> =
            (0..records.len()).filter(|place| stands_out(&records[*place])).take(8).collect();
        for place in found {
            let event = run.trace().event_of(place);
            let told = why(&mut *run, event, ExplanationTopic::Node(records[place].node));
            assert!(told.iter().all(|text| !text.is_empty() && !text.contains('{')), "{id}: {told:?}");
        }
    }
}

#[test]
fn a_plain_tale_tells_only_the_first_of_many_leaders() {
    let document = r#"{"version": 1, "protocol": "raft", "nodes": 3, "duration": 20000, "network": {"delay": 1},
        "settings": {"heartbeat": 50, "election": [10, 30]}, "clients": []}"#;
    let scenario = crate::scenario::from_json(document).expect("a scenario");
    let run = whole(&scenario);
    let narration = Narration::plain(&scenario, &*run);
    let told = narration.steps().iter().filter(
        |stop| matches!(stop.said, NarrationSubject::Plain(index) if run.trace().records()[index].leads()),
    );
    assert_eq!(told.count(), plain::ROLE_CHANGES_MAX);
    assert!(narration.steps().iter().any(|stop| stop.said == NarrationSubject::End));
}
