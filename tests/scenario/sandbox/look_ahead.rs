//! A live run is judged only after several timeouts have been simulated, and only an edit that can affect it stops it.

use super::*;
use quorate::scenario::parse_typed_time;
use quorate::session::TopologyEdit;

fn setting(session: &Session, id: &str) -> Parameter {
    Parameter::Setting(
        session.scenario().spec().settings.iter().position(|own| own.id == id).expect("a setting"),
    )
}

#[test]
fn a_slow_heartbeat_is_judged_by_its_future_and_the_run_continues_from_the_playhead() {
    let mut session = sandbox("raft");
    play(&mut session, 500);
    let (now, heartbeat) = (session.frame().at, setting(&session, "heartbeat"));
    set(&mut session, heartbeat, 1_650_000);
    let (changed, end) = (session.what_changed().expect("a comparison"), now + Span::ms(5 * 1_650));
    assert!(!changed.comparison.is_same(), "{}", changed.headline.get(Lang::En));
    assert_eq!((changed.comparison.original.end, changed.comparison.edited.end), (end, end));
    assert_eq!(session.values_to_try(heartbeat), Some(1_000..=1_650_000));
    session.apply(Playback::Seek(end));
    assert_eq!((session.frame().at, session.look_ahead()), (end, Some(now..end)));
    session.apply(Playback::Seek(now));
    session.apply(Playback::Play);
    settle(&mut session);
    assert_eq!((session.frame().at, session.seekable_end(), session.look_ahead()), (now, now, None));

    // The timeout before the edit counts too.
    set(&mut session, heartbeat, 50_000);
    assert_eq!(session.look_ahead(), Some(now..end));
}

#[test]
fn a_what_if_outlasts_a_failover_with_a_real_systems_timeout() {
    for (protocol, id) in [("redis-sentinel", "down-after-milliseconds"), ("postgresql-patroni", "ttl")] {
        let mut session = sandbox(protocol);
        play(&mut session, 800);
        let first = leader(&session);
        act(&mut session, FaultEdit::crash(first));
        play(&mut session, 100);
        let timeout = setting(&session, id);
        set(&mut session, timeout, 30_000_000);
        let edited = &session.what_changed().expect("a comparison").comparison.edited;
        let until = edited.outages.last().expect("an outage").until;
        assert!(Time::ms(30_000) < until && until < edited.end, "{protocol}: {until}");
    }
}

#[test]
fn a_sweep_looks_ahead_by_the_longest_timeout_that_it_tries() {
    let mut session = sandbox("raft");
    play(&mut session, 500);
    let document = r#"{"version": 1, "protocol": "raft", "sweep": {"vary": {"settings.heartbeat": "50,3000"}, "seeds": 9}}"#;
    let extended = from_json(&session.extend_sweep(document).expect("a sweep")).expect("a scenario");
    assert_eq!(Time(extended.duration.0), session.frame().at + Span::ms(15_000));
}

#[test]
fn only_an_edit_that_can_affect_the_run_stops_it() {
    let mut session = sandbox("raft");
    act(&mut session, Sandbox::SetRegions(true));
    session.apply(Playback::Play);
    play(&mut session, 500);
    act(&mut session, TopologyEdit::Rename("East".into(), "Virginia".into()));
    act(&mut session, Edit::Rename(NodeId(0), "alpha".into()));
    assert_eq!((&*session.scenario().sites[0].name, &*session.scenario().names[0]), ("Virginia", "alpha"));
    assert!(session.playback().playing && session.what_changed().is_none());
    act(&mut session, TopologyEdit::Latency(["Virginia".into(), "West".into()], Some(Span::ms(5))));
    assert!(!session.playback().playing && session.what_changed().is_some());
}

#[test]
fn times_can_be_typed_with_units_on_any_keyboard() {
    for text in ["1650", "1650 ms", " 1.65 S ", "1s650ms", "１．６５ｓ", "1。65秒", "1650毫秒", ".0275min"]
    {
        assert_eq!(parse_typed_time(text), Some(Span::ms(1_650)), "{text}");
    }
    for text in ["", "ms", "-5", "fast", "1,5 s", "inf", "5 days"] {
        assert_eq!(parse_typed_time(text), None, "{text}");
    }
}
