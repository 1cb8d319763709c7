//! Weights, network conditions and writes act from the playhead on, and the cluster keeps running.

use super::*;
use crate::support::fuzz::fuzz;
use quorate::model::{Key, Lang};
use quorate::scenario::{CHANGES_MAX, NetworkCondition};
use quorate::sim::{ReconfigurationMethod, Record};

fn note(session: &Session) -> &str {
    &status(session).change_note.as_ref().expect("a note").text.en
}

fn weights(session: &Session) -> Vec<u8> {
    session.scenario_for_votes().weights.clone()
}

fn records_before(session: &Session, at: Time) -> Vec<Record> {
    let trace = session.run().trace();
    trace.records().iter().copied().take_while(|record| record.at() < at).collect()
}

fn in_regions(protocol: &str) -> Session {
    let mut session = sandbox(protocol);
    act(&mut session, Sandbox::SetRegions(true));
    session.apply(Playback::Play);
    play(&mut session, 1_000);
    session
}

/// Follows the suggestion to give a site more votes, if there is one.
fn favour_home(session: &mut Session) -> bool {
    let (Suggestion::AddVotes(nodes, weight), Some(_)) =
        (status(session).suggestions[0], status(session).facts.route)
    else {
        return false;
    };
    act(session, VotesEdit::Raise(nodes, weight));
    play(session, 1_000);
    true
}

/// Cuts S1 and S2 off, lets the others acknowledge some writes, and then gives S1 three votes.
fn outvote_during_partition(protocol: &str) -> Session {
    let mut session = sandbox(protocol);
    play(&mut session, 600);
    cut_off(&mut session, NodeSet::full(2));
    play(&mut session, 1_200);
    weigh(&mut session, 0, 3);
    play(&mut session, 2_000);
    session
}

#[test]
fn smoke_a_weight_changes_from_now_on_in_every_protocol_with_votes() {
    for entry in PROTOCOLS {
        let mut session = sandbox(entry.id);
        play(&mut session, 700);
        if !session.are_votes_live() {
            continue;
        }
        let (now, node) =
            (session.frame().at, session.scenario().weights.iter().position(|own| *own > 0).unwrap());
        let past = records_before(&session, now);
        weigh(&mut session, node as u8, 2);
        assert!(session.playback().playing && session.what_changed().is_none(), "{}", entry.id);
        play(&mut session, 700);
        let events =
            |records: &[Record]| Vec::from_iter(records.iter().map(|own| (own.at(), own.node, own.kind)));
        assert_eq!(events(&records_before(&session, now)), events(&past), "{}", entry.id);
        assert_eq!((session.frame().nodes[node].weight, weights(&session)[node]), (2, 2), "{}", entry.id);
        let expected =
            if entry.id == "raft" { "The change is committed" } else { "All nodes switched at once" };
        assert!(note(&session).starts_with(expected), "{}: {}", entry.id, note(&session));
        assert!(session.playback().playing && !status(&session).facts.state.is_blocked(), "{}", entry.id);
        session.apply(History::Undo);
        assert!(!session.is_edited(), "{}", entry.id);
    }
}

#[test]
fn before_the_first_message_a_weight_applies_from_the_start() {
    let mut session = sandbox("raft");
    play(&mut session, 50);
    weigh(&mut session, 1, 2);
    assert_eq!(
        (&session.scenario().weights[..], session.scenario().changes.len()),
        (&[1, 2, 1, 1, 1][..], 0)
    );
    assert!(session.playback().playing && session.what_changed().is_none());
}

#[test]
fn quick_presses_are_one_change_and_one_undo_step_and_can_cancel_out() {
    let mut session = sandbox("raft");
    play(&mut session, 500);
    let press = |session: &mut Session, node, weight, gesture| {
        act(session, Command::edit(Edit::Set(Parameter::Weight(NodeId(node)), weight), Some(gesture)));
        play(session, 30);
    };
    [(0, 2), (0, 3), (1, 2)].into_iter().for_each(|(node, weight)| press(&mut session, node, weight, 1));
    assert_eq!((session.scenario().changes.len(), weights(&session)), (1, vec![3, 2, 1, 1, 1]));
    play(&mut session, 400);
    [2, 1].into_iter().for_each(|weight| press(&mut session, 4, weight, 2));
    assert_eq!(session.scenario().changes.len(), 1);
    (0..2).for_each(|_| session.apply(History::Undo));
    assert!(!session.is_edited());
}

#[test]
fn presses_are_merged_only_while_they_are_live() {
    for (answers, undo_steps) in [(true, 1), (false, 2)] {
        let mut session = sandbox("raft");
        play(&mut session, 500);
        session.apply(Playback::Read(Reader { answers, ..Reader::default() }));
        for _ in 0..2 {
            act(&mut session, Command::edit(Edit::Adjust(Parameter::Weight(NodeId(0)), 1), Some(1)));
        }
        assert_eq!(weights(&session), [3, 1, 1, 1, 1]);
        assert_eq!((session.what_changed().is_none(), session.recent_edits().count()), (answers, undo_steps));
    }
}

#[test]
fn of_the_changes_made_without_a_quorum_the_last_one_is_kept() {
    for crashed in [[1, 2, 3], [0, 2, 3]] {
        let mut session = sandbox("raft");
        play(&mut session, 500);
        crashed.into_iter().for_each(|node| act(&mut session, FaultEdit::crash(NodeId(node))));
        for weight in 2..=5 {
            play(&mut session, 330);
            weigh(&mut session, 4, weight);
        }
        play(&mut session, 300);
        assert!(note(&session).starts_with("The change is waiting"), "{}", note(&session));
        assert_eq!(status(&session).facts.figures.spare_crashes, None);
        crashed.into_iter().for_each(|node| act(&mut session, FaultEdit::Recover(NodeId(node))));
        play(&mut session, 3_000);
        assert_eq!((weights(&session)[4], note(&session)), (5, "The change is committed in the log."));
    }
}

#[test]
fn a_change_in_a_cut_off_leaders_log_cannot_overtake_a_later_one() {
    for pause_ms in [100, 200, 400] {
        let mut session = sandbox("raft");
        play(&mut session, 600);
        let old_leader = leader(&session);
        cut_off(&mut session, NodeSet::only(old_leader));
        for weight in [2, 3] {
            weigh(&mut session, 2, weight);
            play(&mut session, pause_ms);
        }
        play(&mut session, 2_000);
        assert_eq!((weights(&session)[2], session.frame().nodes[2].weight), (3, 3), "{pause_ms}");
    }
}

#[test]
fn more_nodes_keep_the_run_going_and_the_byzantine_threshold_of_a_change() {
    let mut session = sandbox("pbft");
    play(&mut session, 500);
    weigh(&mut session, 0, 2);
    act(&mut session, Sandbox::SetNodeCount(7));
    assert!(session.scenario().changes[0].rule.thresholds().iter().all(|votes| *votes == 6));
    assert!(session.playback().playing && session.what_changed().is_none());
}

#[test]
fn a_lossy_network_is_not_blamed_where_failover_is_manual() {
    let mut session = sandbox("mysql-semisync");
    play(&mut session, 500);
    act(&mut session, Edit::Condition(NetworkCondition::Loss, 10));
    act(&mut session, FaultEdit::crash(NodeId(0)));
    play(&mut session, 2_000);
    assert_eq!(status(&session).facts.network_cause, None);
    assert!(text(&session).contains("no automatic failover"), "{}", text(&session));
}

#[test]
fn a_lossy_network_is_not_blamed_before_any_election() {
    let document =
        r#"{"version": 1, "protocol": "raft", "leader": "S1", "settings": {"election": [1000, 2000]}}"#;
    let mut session = live(from_json(document).expect("a valid document"), None);
    play(&mut session, 500);
    act(&mut session, Edit::Condition(NetworkCondition::Loss, 10));
    act(&mut session, FaultEdit::crash(NodeId(0)));
    play(&mut session, 800);
    assert!(status(&session).facts.state.is_blocked() && status(&session).facts.network_cause.is_none());
}

#[test]
fn multi_paxos_loses_writes_to_a_change_during_a_partition_and_raft_waits() {
    let mut session = outvote_during_partition("multi-paxos");
    assert!(!session.playback().playing);
    assert!(text(&session).contains("acknowledged writes are lost"), "{}", text(&session));
    assert!(text(&session).contains("ms (weights 3 1 1 1 1)."), "{}", text(&session));
    assert!(note(&session).contains("the new quorum (S1, S2) do not overlap"), "{}", note(&session));
    act(&mut session, Sandbox::SwitchProtocol(find("raft").expect("a protocol")));
    assert_eq!(session.scenario().changes[0].by, ReconfigurationMethod::Log);
    session.apply(Playback::Play);
    play(&mut session, 2_000);
    assert!(session.playback().playing && session.run().violations().is_empty());
    assert_eq!(note(&session), "The change is waiting for a quorum.");
    assert_eq!(status(&session).suggestions, [Suggestion::Heal, Suggestion::UndoChange(0)]);
    let detail = &status(&session).detail;
    assert!(detail.en.starts_with("The change needs both quorums: S"), "{detail:?}");
    let end = "has 3 of 5 old and 3 of 7 new votes. Undoing it rewinds time; a real cluster would stay down.";
    assert!(detail.en.ends_with(end), "{detail:?}");
    assert!(detail.get(Lang::Zh).contains("票。撤销相当于让时间倒流"));
    act(&mut session, VotesEdit::Withdraw(0));
    assert_eq!((status(&session).facts.state, weights(&session)), (ServiceState::Serving, vec![1; 5]));
    assert!(!text(&session).contains("rewinds"));
}

#[test]
fn every_violation_after_an_unsafe_change_was_warned_of_and_names_it() {
    for protocol in ["zab", "dynamic-voting"] {
        let session = outvote_during_partition(protocol);
        assert!(status(&session).change_note.as_ref().is_some_and(|note| note.is_warning), "{protocol}");
        assert!(text(&session).contains("ms (weights 3 1 1 1 1)."), "{}", text(&session));
    }
}

#[test]
fn weights_make_writes_twenty_times_faster_and_the_cluster_depend_on_one_region() {
    let mut session = in_regions("raft");
    assert!(
        text(&session).starts_with("Every write waits for West. More votes for East"),
        "{}",
        text(&session)
    );
    assert!(favour_home(&mut session));
    let (now, earlier) =
        (status(&session).facts.figures, status(&session).earlier_figures.expect("a change"));
    assert_eq!(
        (weights(&session), earlier.spare_crashes, now.spare_crashes),
        (vec![2, 2, 1, 1, 1], Some(2), Some(1))
    );
    assert!(
        earlier.write_time > Some(Span::ms(64)) && now.write_time < Some(Span::ms(4)),
        "{earlier:?} {now:?}"
    );
    assert_eq!(status(&session).suggestions[0], Suggestion::Crash(NodeSet::full(2)));
    act(&mut session, Edit::Faults(NodeId::all(2).map(FaultEdit::crash).collect()));
    play(&mut session, 1_000);
    assert!(text(&session).contains("no quorum (votes reachable: 3, needed: 4)"), "{}", text(&session));
    act(&mut session, Sandbox::StartAgain);
    assert_eq!(
        (session.scenario().sites.len(), session.scenario().changes.len(), session.is_edited()),
        (3, 0, false)
    );
}

#[test]
fn suggested_weights_make_writes_faster_in_every_protocol_that_suggests_them() {
    let mut helped = 0;
    for entry in PROTOCOLS.iter().filter(|entry| entry.sandbox.is_symmetric) {
        let mut session = in_regions(entry.id);
        assert_eq!(status(&session).facts.state, ServiceState::Serving, "{}", entry.id);
        let before = status(&session).facts.figures.write_time.expect("a write");
        if favour_home(&mut session) {
            let after = status(&session).facts.figures.write_time.expect("a write");
            assert!(
                3 * after.0 < 2 * before.0 && text(&session).contains("stops the cluster"),
                "{}",
                entry.id
            );
            helped += 1;
        }
    }
    assert_eq!(helped, 7);
}

#[test]
fn the_what_if_compares_the_weights_from_the_start_with_no_change() {
    let mut session = in_regions("raft");
    favour_home(&mut session);
    let now = session.frame().at;
    act(&mut session, VotesEdit::ApplyFromStart);
    let changed = session.what_changed().expect("a comparison");
    assert_eq!(
        (changed.edits.len(), changed.edited.changes.len(), changed.comparison.edited.end),
        (2, 0, now + Span::ms(2_000))
    );
    session.apply(History::Undo);
    settle(&mut session);
    assert_eq!((session.scenario().changes.len(), session.what_changed().is_some()), (1, false));
}

#[test]
fn a_dragged_slider_adds_few_faults_and_a_long_delay_is_named_as_the_cause() {
    let mut session = sandbox("raft");
    play(&mut session, 600);
    for ms in (10..=200).step_by(5) {
        act(&mut session, Command::edit(Edit::Condition(NetworkCondition::Delay, ms), Some(1)));
        session.tick(16.0, || true);
    }
    assert_eq!(session.scenario().faults.len(), 1);
    play(&mut session, 2_000);
    assert!(
        text(&session).starts_with("No lasting leader is elected, because a round trip"),
        "{}",
        text(&session)
    );
    act(&mut session, Command::edit(Edit::Condition(NetworkCondition::Delay, 0), Some(2)));
    play(&mut session, 2_000);
    assert_eq!((status(&session).facts.state, session.scenario().faults.len()), (ServiceState::Serving, 1));
}

#[test]
fn a_write_is_the_clients_next_letter_and_does_not_change_its_pace() {
    let mut session = sandbox("raft");
    play(&mut session, 600);
    for _ in 0..3 {
        let write = session.edit_to_write(leader(&session), Key(0));
        act(&mut session, write);
    }
    play(&mut session, 1_500);
    let mut calm = sandbox("raft");
    calm.apply(Playback::SeekPast(session.frame().at));
    settle(&mut calm);
    let (written, usual) = (values(&session), values(&calm));
    assert!(written.starts_with(&usual) && (2..=4).contains(&(written.len() - usual.len())), "{written:?}");
    assert!(session.run().history().operations().iter().all(|one| one.command.request.client.0 == 0));
    let document = to_json(session.scenario());
    assert_eq!(
        from_json(&document).expect("a valid document").manual_actions,
        session.scenario().manual_actions
    );
}

#[test]
fn an_action_after_a_rewind_removes_later_changes_and_the_limit_is_reported() {
    let mut session = sandbox("multi-paxos");
    play(&mut session, 500);
    for count in 0..=CHANGES_MAX as u64 {
        weigh(&mut session, 0, 2 - count % 2);
        play(&mut session, 10);
    }
    assert_eq!(
        (session.scenario().changes.len(), status(&session).suggestions[0]),
        (CHANGES_MAX, Suggestion::StartAgain)
    );
    assert!(note(&session).contains("no room for more changes"));
    session.apply(Playback::Seek(Time::ms(400)));
    assert_eq!(weights(&session), [1; 5]);
    act(&mut session, FaultEdit::crash(NodeId(4)));
    assert_eq!(session.scenario().changes, []);
}

#[test]
fn a_session_that_allows_only_weights_changes_them_live() {
    let document =
        r#"{"version": 1, "protocol": "raft", "changes": [{"at": 2000, "weights": [1, 1, 1, 1, 2]}]}"#;
    let mut session = live(from_json(document).expect("a valid document"), None);
    session.allow(vec!["weights"]);
    play(&mut session, 500);
    weigh(&mut session, 0, 2);
    assert_eq!(session.scenario().changes[1].rule.thresholds(), [4, 4]);
    for (edit, field) in [
        (Edit::Set(Parameter::Threshold(None), 4), "thresholds"),
        (Edit::Condition(NetworkCondition::Loss, 10), "faults"),
    ] {
        assert_eq!(session.perform(edit.into()), Err(Rejected::Locked(field)));
    }
    act(&mut session, Sandbox::StartAgain);
    assert_eq!(session.scenario().changes, session.opened().changes);
}

#[test]
fn raft_stays_safe_under_random_changes_of_majority_weights_and_faults() {
    fuzz(
        24,
        |_| String::new(),
        |_, random| {
            let mut session = if random.below(2) == 0 { sandbox("raft") } else { in_regions("raft") };
            session.apply(Playback::SetSpeed(Speed::Ratio(1.0)));
            for _ in 0..24 {
                play(&mut session, random.below(350) as u64);
                let action = match random.below(6) {
                    0..3 => {
                        let edit =
                            Edit::Set(Parameter::Weight(NodeId::at(random.below(5))), random.below(6) as u64);
                        Command::edit(edit, Some(random.below(2) as u32))
                    }
                    3 => Edit::Condition(NetworkCondition::Loss, 15 * random.below(3) as u64).into(),
                    _ => super::truth::random_edit(&session, random).into(),
                };
                act(&mut session, action);
            }
            play(&mut session, 1_000);
            let scenario = session.scenario();
            assert!(!scenario.changes.is_empty() && session.playback().playing, "{}", to_json(scenario));
            assert!(session.run().violations().is_empty(), "{}", to_json(scenario));
        },
    );
}

#[test]
fn an_old_source_that_will_fall_back_is_not_called_harmless() {
    let mut session = sandbox("mysql-semisync");
    play(&mut session, 500);
    cut_off(&mut session, NodeSet::only(NodeId(0)));
    assert!(text(&session).contains("and then succeed without them"), "{}", text(&session));
    let timer =
        session.run().spec().timers.iter().position(|timer| timer.name == "Promote").expect("a timer");
    act(&mut session, ManualEdit::Timeout(NodeId(1), timer as u8));
    play(&mut session, 100);
    assert!(
        text(&session).contains("S1 still believes that it leads, and can acknowledge"),
        "{}",
        text(&session)
    );
}

#[test]
fn forwarded_writes_are_not_said_to_wait_only_for_the_site_of_the_leader() {
    let mut session = in_regions("zab");
    assert!(favour_home(&mut session));
    let route = status(&session).facts.route.expect("a route");
    assert!(route.entry != route.home && route.waits_for.is_none(), "{route:?}");
    assert!(
        text(&session).starts_with("Writes travel from East to the leader in Europe"),
        "{}",
        text(&session)
    );
}

#[test]
fn a_lock_service_names_the_storage_that_it_cannot_lose() {
    let mut session = sandbox("lock-service");
    play(&mut session, 1_000);
    let figures = status(&session).facts.figures;
    let name = figures.essential_node.map(|node| session.scenario().names(Lang::En).apply(&node.to_string()));
    assert_eq!((figures.spare_crashes, name.as_deref()), (Some(0), Some("Storage")));
}
