//! A live run grows with the playhead, its faults last until they are ended, and its status is true at every moment.

mod controls;
mod elections;
mod links;
mod look_ahead;
mod picture;
mod present;
mod time_bar;
mod timing;
mod truth;

use crate::support::session::Apply;
use quorate::catalogue::{PROTOCOLS, find};
use quorate::model::{Lang, NodeId, NodeSet, SettingValue, Span, Time};
use quorate::scenario::{Parameter, Scenario, from_json, from_link, read, to_json, to_link};
use quorate::session::{
    Command, Edit, FaultEdit, History, Lesson, ManualEdit, Playback, Rejected, Sandbox, Session,
    SessionLoader, SetupEdit, Side, Speed, VotesEdit,
};
use quorate::sim::{Health, Progress};
use quorate::status::{LiveStatus, ServiceState, Suggestion};
use quorate::tell::Reader;
use quorate::verdict::RunSummary;

/// The wall time of a frame, in ms.
const FRAME_MS: f64 = 50.0;

fn live(scenario: Scenario, at: Option<Time>) -> Session {
    let mut session = SessionLoader::live(scenario, at, || 0.0).finish();
    session.apply(Playback::Play);
    settle(&mut session);
    session
}

fn sandbox(protocol: &str) -> Session {
    live(read(&format!("{protocol}/sandbox")).expect("a sandbox"), None)
}

fn settle(session: &mut Session) {
    session.compute_to_completion();
    session.tick(0.0, || true);
}

/// Plays for some simulated time, or until the run stops.
fn play(session: &mut Session, ms: u64) {
    let until = session.frame().at + Span::ms(ms);
    while session.playback().playing && session.frame().at < until {
        session.tick(FRAME_MS, || true);
    }
}

fn act(session: &mut Session, command: impl Into<Command>) {
    session.perform(command.into()).expect("an allowed command");
    settle(session);
}

fn cut_off(session: &mut Session, nodes: NodeSet) {
    act(session, Edit::Faults(session.edits_to_partition(nodes)));
}

/// Sets a parameter in the Details view, where it is always a what-if.
fn set(session: &mut Session, parameter: Parameter, value: u64) {
    session.apply(Playback::Read(Reader { answers: false, ..Reader::default() }));
    act(session, Edit::Set(parameter, value));
    session.apply(Playback::Read(Reader::default()));
}

fn weigh(session: &mut Session, node: u8, weight: u64) {
    act(session, Edit::Set(Parameter::Weight(NodeId(node)), weight));
}

fn status(session: &Session) -> &LiveStatus {
    session.status().expect("a status")
}

fn text(session: &Session) -> String {
    [&status(session).headline, &status(session).detail].map(|words| words.get(Lang::En)).join(" ")
}

fn leader(session: &Session) -> NodeId {
    status(session).facts.leaders.iter().next().expect("a leader")
}

fn values(session: &Session) -> Vec<String> {
    let operations = session.run().history().operations().iter();
    operations.filter_map(|one| Some(one.command.op.value()?.to_string())).collect()
}

#[test]
fn raft_has_a_leader_within_three_seconds_and_writes_consecutive_values() {
    let mut session = sandbox("raft");
    for _ in 0..(3_000.0 / FRAME_MS) as u32 {
        session.tick(FRAME_MS, || true);
    }
    assert_eq!(status(&session).suggestions[0], Suggestion::Crash(NodeSet::only(leader(&session))));
    play(&mut session, 1_000);
    assert_eq!(values(&session)[..3], ["a", "b", "c"]);
    let plain = Session::new(Scenario::plain(session.scenario().entry, 5), None);
    assert_eq!(values(&plain)[..3], ["a", "c", "e"]);
}

#[test]
fn every_sandbox_works_at_every_size_and_grows_into_the_run_of_its_document() {
    for entry in PROTOCOLS {
        for nodes in [entry.sandbox.min_nodes.max(2), entry.sandbox.weights.len(), 9] {
            let mut session = sandbox(entry.id);
            act(&mut session, Sandbox::SetNodeCount(nodes));
            session.apply(Playback::SetSpeed(Speed::Ratio(1.0)));
            session.apply(Playback::Play);
            play(&mut session, 3_500);
            let is_fine = matches!(
                status(&session).facts.state,
                ServiceState::Serving | ServiceState::Chosen(_) | ServiceState::Averaging(_)
            );
            assert!(is_fine && session.playback().playing, "{} × {nodes}: {}", entry.id, text(&session));
            let document = to_json(&Scenario {
                duration: Span(session.run().end().0),
                ..Scenario::clone(session.scenario())
            });
            let mut whole = from_json(&document).expect("a valid document").run();
            while whole.advance(10_000) == Progress::Running {}
            assert_eq!(whole.trace().digest(), session.run().trace().digest(), "{}", entry.id);
        }
    }
}

#[test]
fn growing_is_neither_an_edit_nor_an_undo_step() {
    let mut session = sandbox("raft");
    play(&mut session, 4_000);
    session.apply(Playback::Pause);
    settle(&mut session);
    assert_eq!((session.is_edited(), session.can_undo_redo()), (false, (false, false)));
    assert_eq!(session.scenario().duration.0, (session.frame().at + Span::ms(2_000)).0);
    assert_eq!(to_link(session.scenario_at_last_edit(), None), "#scenario=raft/sandbox");
    assert!(session.run().memo().is_none(), "the recovery check needs a finished run");
    let paused = session.frame().at;
    session.apply(Playback::Seek(Time::ms(9_000)));
    assert_eq!(session.frame().at, paused);
    (0..40).for_each(|_| session.apply(Playback::Step(1)));
    assert!(session.frame().at > paused + Span::ms(100) && !session.playback().playing);
}

#[test]
fn a_crash_lasts_until_the_restart_and_an_action_after_a_rewind_replaces_the_future() {
    let mut session = sandbox("raft");
    play(&mut session, 500);
    let first = leader(&session);
    act(&mut session, FaultEdit::crash(first));
    play(&mut session, 2_000);
    assert_eq!(
        (status(&session).facts.state, status(&session).suggestions[0]),
        (ServiceState::Serving, Suggestion::Restart(NodeSet::only(first)))
    );
    act(&mut session, FaultEdit::Recover(first));
    play(&mut session, 200);
    cut_off(&mut session, NodeSet::full(2));
    let before = session.scenario().faults.clone();
    session.apply(Playback::Seek(Time::ms(1_500)));
    act(&mut session, FaultEdit::pause(NodeId(4)));
    assert_eq!(Vec::from_iter(session.scenario().faults.iter().map(|own| own.until)), [None, None]);
    play(&mut session, 2_000);
    assert_eq!(session.frame().nodes[first.index()].health, Health::Crashed);
    assert!(session.what_changed().is_none());
    session.apply(History::Undo);
    assert_eq!(session.scenario().faults, before);
}

#[test]
fn a_what_if_is_compared_past_the_playhead_and_keeps_the_live_actions_in_both_runs() {
    let mut session = sandbox("raft");
    play(&mut session, 500);
    let first = leader(&session);
    act(&mut session, FaultEdit::crash(first));
    play(&mut session, 4_000);
    let now = session.frame().at;
    set(&mut session, Parameter::Weight(first), 5);
    let changed = session.what_changed().expect("a comparison");
    assert_eq!(
        (changed.edits.len(), changed.comparison.original.end, changed.comparison.edited.end),
        (1, now + Span::ms(2_000), now + Span::ms(2_000))
    );
    assert!(changed.cause.votes_bars.is_some() && !session.playback().playing && session.frame().at == now);
    session.apply(Playback::Play);
    play(&mut session, 500);
    assert!(session.what_changed().is_none());
    assert!(text(&session).contains("4 of the 5 votes"), "{}", text(&session));
    set(&mut session, Parameter::End(0), 4_000_000);
    assert_eq!(session.scenario().faults[0].until, Some(Time::ms(4_000)));
    assert_eq!(session.what_changed().expect("a comparison").edits.len(), 1);
}

#[test]
fn two_nodes_carry_on_against_three_in_raft_and_then_in_multi_paxos() {
    let mut session = sandbox("raft");
    play(&mut session, 400);
    weigh(&mut session, 0, 3);
    play(&mut session, 400);
    cut_off(&mut session, NodeSet::full(2));
    for next in ["multi-paxos", "raft"] {
        play(&mut session, 1_500);
        assert!(
            text(&session).contains("2 nodes (S1 and S2) carry on against the other 3, with 4 of 7 votes"),
            "{}",
            text(&session)
        );
        act(&mut session, Sandbox::SwitchProtocol(find(next).expect("a protocol")));
        session.apply(Playback::Play);
    }
}

#[test]
fn a_violation_pauses_the_run_and_is_not_forgotten() {
    let mut session = sandbox("raft");
    play(&mut session, 400);
    set(&mut session, Parameter::Threshold(None), 2);
    cut_off(&mut session, NodeSet::full(2));
    play(&mut session, 5_000);
    let violation = session.run().violations()[0].clone();
    assert_eq!((session.playback().playing, session.frame().at), (false, violation.at));
    assert!(text(&session).starts_with(&violation.witness.sentence(Lang::En)));
    session.apply(Playback::Play);
    play(&mut session, 5);
    assert!(text(&session).contains("was violated at"), "{}", text(&session));
}

#[test]
fn a_link_opens_at_its_moment_and_starting_again_can_be_undone() {
    let mut session = sandbox("zab");
    play(&mut session, 600);
    act(&mut session, FaultEdit::crash(NodeId(4)));
    play(&mut session, 4_000);
    let link = to_link(session.scenario_at_last_edit(), Some(session.frame().at)) + "&live=1";
    let (scenario, at) = from_link(&link).expect("a valid link").expect("a scenario");
    let opened = live(scenario, at);
    assert_eq!((opened.frame().event, text(&opened)), (session.frame().event, text(&session)));
    act(&mut session, Sandbox::StartAgain);
    assert_eq!(
        (session.frame().at, session.is_edited(), session.scenario().faults.len()),
        (Time(0), false, 0)
    );
    session.apply(History::Undo);
    settle(&mut session);
    assert_eq!((Some(session.frame().at), text(&session)), (at, text(&opened)));
}

#[test]
fn a_run_stops_before_it_becomes_large() {
    let mut session = sandbox("dynamic-voting");
    session.apply(Playback::SetSpeed(Speed::Ratio(Speed::MOST)));
    play(&mut session, 600_000);
    assert!(session.has_reached_live_limit() && !session.is_large() && !session.playback().playing);
    act(&mut session, Sandbox::StartAgain);
    assert!(!session.has_reached_live_limit());
    let linked = live(Scenario::clone(session.scenario()), Some(Time::ms(590_000)));
    assert!(
        linked.has_reached_live_limit() && !linked.is_large() && linked.seekable_end() == linked.frame().at
    );
}

#[test]
fn paxos_offers_another_proposal_which_learns_the_chosen_value() {
    let mut session = sandbox("paxos");
    play(&mut session, 400);
    let Suggestion::Propose(node) = status(&session).suggestions[0] else { panic!("{}", text(&session)) };
    act(&mut session, ManualEdit::Write(node, Default::default(), None));
    play(&mut session, 400);
    assert!(text(&session).contains("“b” got the reply “a”"), "{}", text(&session));
}

#[test]
fn transactions_that_abort_are_not_said_to_commit() {
    let mut session = sandbox("two-phase-commit");
    session.apply(SetupEdit::Setting("no_voters", SettingValue::Number(1)));
    session.apply(Playback::Play);
    play(&mut session, 1_000);
    assert_eq!(status(&session).facts.state, ServiceState::Failing);
}

#[test]
fn each_side_of_a_fork_has_its_own_undo() {
    let mut session = sandbox("raft");
    session.apply(SetupEdit::Fork);
    session.apply(Playback::Play);
    for (side, node) in [(Side::First, 0), (Side::Second, 3)] {
        play(&mut session, 300);
        session.apply(Playback::Look(side));
        act(&mut session, FaultEdit::crash(NodeId(node)));
    }
    session.apply(Playback::Look(Side::First));
    session.apply(History::Undo);
    assert_eq!(
        [Side::First, Side::Second].map(|side| session.lab(side).expect("a lab").scenario().faults.len()),
        [0, 1]
    );
}

#[test]
fn a_what_if_includes_the_repairs_that_lie_ahead_and_can_be_stepped_through() {
    let outage_ends = [false, true].map(|is_repaired| {
        let mut session = sandbox("raft");
        play(&mut session, 500);
        act(&mut session, FaultEdit::crash(NodeId(1)));
        play(&mut session, 1_500);
        if is_repaired {
            act(&mut session, FaultEdit::Recover(NodeId(1)));
        }
        session.apply(Playback::Seek(Time::ms(1_000)));
        set(&mut session, Parameter::Weight(NodeId(1)), 5);
        session.apply(Playback::Seek(Time::ms(400)));
        session.apply(Playback::Step(1));
        assert_eq!(session.look_ahead(), Some(Time::ms(1_000)..Time::ms(3_000)));
        session
            .what_changed()
            .expect("a comparison")
            .comparison
            .edited
            .outages
            .last()
            .map(|outage| outage.until)
    });
    assert!(outage_ends[0] == Some(Time::ms(3_000)) && outage_ends[1] < outage_ends[0], "{outage_ends:?}");
}

#[test]
fn mysql_needs_a_promotion() {
    let mut session = sandbox("mysql-semisync");
    play(&mut session, 500);
    act(&mut session, FaultEdit::crash(NodeId(0)));
    let Suggestion::Promote(node, timer) = status(&session).suggestions[0] else {
        panic!("{}", text(&session))
    };
    act(&mut session, ManualEdit::Timeout(node, timer));
    play(&mut session, 1_500);
    assert_eq!((leader(&session), status(&session).facts.state), (node, ServiceState::Serving));
    act(&mut session, FaultEdit::Recover(NodeId(0)));
    play(&mut session, 500);
    assert!(text(&session).contains("can diverge"), "{}", text(&session));
    for _ in 0..2 {
        let Suggestion::Follow(other, timer) = status(&session).suggestions[0] else {
            panic!("{}", text(&session))
        };
        act(&mut session, ManualEdit::Timeout(other, timer));
        play(&mut session, 500);
    }
    assert_eq!(status(&session).facts.leaders, NodeSet::only(node));
    assert!(matches!(status(&session).suggestions[..], [Suggestion::Crash(_), Suggestion::Split(_)]));
}

#[test]
fn the_recent_summary_agrees_with_that_of_the_whole_run() {
    for entry in PROTOCOLS {
        for lost in [1, 3] {
            let mut session = sandbox(entry.id);
            session.apply(Playback::SetSpeed(Speed::Ratio(1.0)));
            play(&mut session, 600);
            NodeId::all(lost).for_each(|node| act(&mut session, FaultEdit::crash(node)));
            for ms in [9_000, 13_000, 17_000, 8_500] {
                let (from, now) = (Time::ms(ms - 3_000), Time::ms(ms));
                session.apply(Playback::SeekPast(now));
                settle(&mut session);
                let facts = |summary: &RunSummary| {
                    let periods = summary.outages.iter().flat_map(|outage| outage.merged_periods());
                    let outages = periods.filter(|(start, end, _)| *start < now && *end > from).map(
                        |(start, end, cause)| (start.max(from), end.min(now), cause.electing_as_no_leader()),
                    );
                    let leaders = summary
                        .leaders
                        .iter()
                        .filter(|own| own.from.0 <= now && own.until.is_none_or(|(at, _)| at > now));
                    (Vec::from_iter(outages), Vec::from_iter(leaders.map(|own| own.node)))
                };
                assert_eq!(
                    facts(&session.summary_since(from).expect("a summary")),
                    facts(&RunSummary::without_recovery_check(session.run())),
                    "{} without {lost} at {ms} ms",
                    entry.id
                );
            }
        }
    }
}
