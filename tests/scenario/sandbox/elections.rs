//! The status counts the elections up to the playhead, and says whose timeout began the last one.

use super::{act, leader, live, play, sandbox, settle, status, text};
use crate::support::session::Apply;
use quorate::model::{Span, Time};
use quorate::scenario::from_json;
use quorate::session::{FaultEdit, History, ManualEdit, Playback, Session, Speed};
use quorate::sim::RecordKind;

fn count(session: &Session) -> (u32, u32) {
    status(session).facts.elections.map(|count| (count.total, count.needless)).expect("a count")
}

fn hurried(mut session: Session, ms: u64) -> Session {
    session.apply(Playback::SetSpeed(Speed::Ratio(1.0)));
    play(&mut session, ms);
    session
}

#[test]
fn the_line_gives_the_silence_that_the_trace_shows_and_outlasts_the_summary() {
    let mut session = hurried(sandbox("raft"), 1_000);
    let (old, crashed_at) = (leader(&session), session.frame().at);
    assert!(!text(&session).contains("ran out"));
    act(&mut session, FaultEdit::crash(old));
    play(&mut session, 10_000);
    let (new, records) = (leader(&session), session.run().trace().records());
    let own = || records.iter().filter(|record| record.node == new);
    let heard =
        own().rfind(|record| record.kind == RecordKind::Arrive && record.peer == old).expect("a message");
    let stood = own()
        .find(|record| record.kind == RecordKind::Role && record.at() > crashed_at)
        .expect("a candidate");
    let ms = (stood.at() - heard.at()).as_ms().round();
    let line = format!("{new}’s election timeout ran out after {ms} ms without a message from {old}.");
    assert!(text(&session).ends_with(&line), "{}", text(&session));
    assert_eq!(count(&session), (2, 0));
    act(&mut session, History::Undo);
    assert_eq!(count(&session), (1, 0));
}

#[test]
fn a_manual_timeout_is_needless_and_blames_no_timer() {
    let mut session = hurried(sandbox("raft"), 1_000);
    let follower = session.frame().nodes.iter().find(|node| !node.leads).expect("a follower");
    let edit = ManualEdit::Timeout(follower.id, follower.timer.expect("a timer").0);
    act(&mut session, edit);
    play(&mut session, 100);
    assert_eq!(count(&session), (2, 1));
    assert!(!text(&session).contains("ran out"), "{}", text(&session));
}

#[test]
fn the_count_covers_the_whole_run_up_to_the_playhead() {
    let document = r#"{"version": 1, "protocol": "raft", "settings": {"heartbeat": 500}, "clients": []}"#;
    let mut session = live(from_json(document).expect("a scenario"), Some(Time(Span::ms(20_000).0)));
    for ms in [20_000, 0, 3_000, 15_000] {
        session.apply(Playback::Seek(Time(Span::ms(ms).0)));
        settle(&mut session);
        let trace = session.run().trace();
        let past = &trace.records()[..trace.records_until(session.frame().event)];
        let wins = past.iter().filter(|record| record.leads()).count() as u32;
        assert!(wins as u64 >= ms / 1_000);
        // Every term has one election, and the latest one may not be over.
        let term = session.frame().nodes.iter().map(|node| node.epoch).max().unwrap();
        let is_open = term > 0 && !session.frame().nodes.iter().any(|node| node.leads && node.epoch == term);
        assert_eq!(count(&session), (term - u32::from(is_open), wins.saturating_sub(1)), "{ms}");
    }
}

#[test]
fn every_automatic_failover_is_one_election_and_names_its_timeout() {
    for (protocol, timeout) in [
        ("multi-paxos", Some("election timeout")),
        ("zab", Some("contact timeout")),
        ("pbft", Some("view timeout")),
        ("primary-backup", Some("failover timeout")),
        ("dynamic-voting", Some("“suspect” timeout")),
        ("redis-sentinel", Some("“down-after-milliseconds” timeout")),
        ("kafka", Some("“broker.session.timeout.ms” timeout")),
        ("postgresql-patroni", None),
    ] {
        let mut session = hurried(sandbox(protocol), 1_000);
        let (old, (before, _)) = (leader(&session), count(&session));
        act(&mut session, FaultEdit::pause(old));
        play(&mut session, 2_000);
        assert_eq!(count(&session), (before + 1, 0), "{protocol}");
        let expected = timeout.map_or("ran out".to_owned(), |name| format!("’s {name} ran out after"));
        assert_eq!(text(&session).contains(&expected), timeout.is_some(), "{protocol}: {}", text(&session));
    }
}
