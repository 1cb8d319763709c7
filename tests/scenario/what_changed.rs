//! An edited run is compared with its original, and its edits can be taken back one by one.

use super::answers::{cost_reason, row, story, votes_bars};
use super::parameters::{S1, headline, reply, set, told};
use crate::support::session::Apply;
use quorate::catalogue::{self, PROTOCOLS};
use quorate::explain::ChangeEffect;
use quorate::model::{Lang, NodeId, Time};
use quorate::scenario::{
    Parameter, Scenario, ScenarioDifference, find, from_address, original_from_link, original_link_param,
    to_link,
};
use quorate::session::{
    Command, FaultEdit, History, Lesson, ManualEdit, Open, Playback, Rejected, Session, SetupEdit, Side,
    with_variant_title,
};
use quorate::sweep::RangeSearch;
use quorate::verdict::RunOutcome;

fn first_stories() -> impl Iterator<Item = &'static Scenario> {
    PROTOCOLS.iter().filter_map(|entry| find(entry.scenarios.first()?.0))
}

fn setting(session: &Session, id: &str) -> Parameter {
    Parameter::Setting(
        session.scenario().spec().settings.iter().position(|one| one.id == id).expect("a setting"),
    )
}

fn edit(session: &mut Session, edit: impl Into<Command>) {
    session.apply(edit);
    session.compute_to_completion();
}

fn edits(session: &Session) -> Vec<ScenarioDifference> {
    session.what_changed().map(|changed| changed.edits.clone()).unwrap_or_default()
}

#[test]
fn a_setting_that_saves_a_write_by_refusing_all_is_reported_with_both_and_has_a_strip() {
    let mut session = story("kafka/last-replica");
    let min_isr = setting(&session, "min.insync.replicas");
    set(&mut session, min_isr, 3);
    assert_eq!(reply(&session), "No write is lost in this run. The cost: every write is rejected.");
    assert!(
        cost_reason(&session)
            .starts_with("S1 rejects the write because the ISR has only 2 members and the minimum is 3.")
    );
    assert_eq!(row(&session, "Succeeded on first try").expect("requests"), ["1 of 2", "0 of 2"]);
    assert_eq!(session.frame().at, Time::ms(651));
    let scenario = session.scenario_for_sweep();
    let mut search = RangeSearch::new(&scenario, min_isr, min_isr.range(&scenario).expect("a range"), 400)
        .expect("a search");
    while search.advance() {}
    let ranges: Vec<_> = search.ranges().into_iter().map(|range| (range.values, range.outcome)).collect();
    assert_eq!(ranges, [(1..=2, RunOutcome::Lost), (3..=3, RunOutcome::Fine)]);
}

#[test]
fn a_heavy_node_stops_the_cluster_while_it_is_down() {
    let mut session = story("raft/in-both");
    set(&mut session, S1, 4);
    assert_eq!(headline(&session), "The outage lasts 556 ms instead of 188 ms.");
    assert_eq!(row(&session, "Longest outage").expect("an outage"), ["188 ms", "556 ms"]);
    assert!((Time::ms(330)..Time::ms(700)).contains(&session.frame().at));
}

#[test]
fn an_outage_that_a_late_first_election_hides_is_no_gain() {
    let mut session = story("multi-paxos/new-leader");
    set(&mut session, Parameter::Start(0), 22_000);
    let rows = session.what_changed().expect("a comparison").comparison.rows(Lang::En);
    assert!(rows.iter().all(|row| row.effect != ChangeEffect::Better), "{rows:?}");
    assert!(rows.iter().any(|row| row.label == "Time to first leader" && row.effect == ChangeEffect::Worse));
}

#[test]
fn an_idle_cluster_that_would_replace_its_coordinator_has_no_outage() {
    let mut session = story("paxos-commit/any-acceptor-ends-it");
    set(&mut session, Parameter::Fault(0), 392_000);
    assert_eq!(row(&session, "Longest outage").expect("an outage"), ["191 ms", "none"]);
}

#[test]
fn a_link_gives_the_same_answer_and_taking_back_all_edits_gives_the_original() {
    for (turn, original) in first_stories().enumerate() {
        let mut session = told(original);
        let node = original.nodes().find(|node| original.weights[node.index()] > 0).expect("a voter");
        set(&mut session, Parameter::Weight(node), u64::from(original.weights[node.index()]) + 2);
        set(&mut session, Parameter::Threshold(None), 2);
        set(&mut session, Parameter::Fault(0), 77_000);
        edit(&mut session, FaultEdit::Remove(1));
        edit(&mut session, FaultEdit::crash(NodeId(1)));
        edit(&mut session, ManualEdit::Remove(0));
        edit(&mut session, SetupEdit::Seed(99));

        let link =
            to_link(&with_variant_title(session.scenario(), original), None) + &original_link_param(original);
        let mut received = told(&from_address(&link).expect("a valid link").expect("a scenario").0);
        assert_eq!(received.what_changed(), None);
        received.apply(Open::MadeFrom(Box::new(
            original_from_link(&link).expect("an original").expect("a valid one"),
        )));
        received.compute_to_completion();
        let [sent, got] = [&session, &received].map(|session| session.what_changed().expect("a comparison"));
        assert!(sent.comparison == got.comparison && sent.edits == got.edits, "{}", original.id);

        for left in (1..=edits(&session).len()).rev() {
            let all = edits(&session);
            assert!(all.len() <= left, "{}: {all:?}", original.id);
            if let Some(edit) = all.get(turn % all.len().max(1)) {
                session.perform(History::RevertEdit(*edit).into()).expect("no refusal");
                session.compute_to_completion();
            }
        }
        assert!(!session.is_edited(), "{}: {:?}", original.id, edits(&session));
    }
}

#[test]
fn the_original_in_a_link_has_no_solutions() {
    let lesson = Scenario { id: String::new(), ..find("raft/in-both").expect("a scenario").clone() };
    let linked =
        original_from_link(&original_link_param(&lesson)).expect("an original").expect("a valid one");
    assert!(linked.story.is_empty() && linked.without_annotations() == lesson.without_annotations());
    assert!(original_from_link("#scenario=raft/in-both&original=1.xyz").is_some_and(|found| found.is_err()));
}

#[test]
fn each_side_is_compared_with_its_own_original_and_another_protocol_has_none() {
    let mut session = story("raft/in-both");
    edit(&mut session, SetupEdit::Fork);
    session.apply(Playback::Look(Side::Second));
    set(&mut session, S1, 4);
    assert_eq!(
        (edits(&session), session.reply(Side::First, Lang::En)),
        (vec![ScenarioDifference::Weight(NodeId(0))], None)
    );

    let mut session = story("raft/in-both");
    edit(&mut session, SetupEdit::Beside(catalogue::find("multi-paxos")));
    set(&mut session, S1, 4);
    session.apply(Playback::Look(Side::Second));
    assert_eq!(edits(&session), [ScenarioDifference::Weight(NodeId(0))]);

    let mut session = story("raft/in-both");
    edit(&mut session, SetupEdit::Protocol(catalogue::find("multi-paxos").expect("a protocol")));
    assert_eq!(session.what_changed(), None);
}

#[test]
fn no_weight_that_a_control_allows_changes_a_name_or_a_role() {
    for original in first_stories() {
        let session = Session::new(original.clone(), None);
        for (parameter, weight) in
            original.nodes().map(Parameter::Weight).flat_map(|one| [(one, 0), (one, 3)])
        {
            let edited =
                parameter.with(original, session.clamp_to_preserve_roles(parameter, weight)).expect("a node");
            assert_eq!(edited.layout().groups, original.layout().groups, "{}: {parameter:?}", original.id);
        }
    }
    assert_eq!(story("raft/in-both").clamp_to_preserve_roles(S1, 0), 0);
    assert_eq!(story("majority-lock/two-clients").clamp_to_preserve_roles(S1, 0), 1);
}

#[test]
fn a_blocked_transaction_a_lost_write_and_a_shorter_run_are_no_gains() {
    let mut session = story("two-phase-commit/both-or-neither");
    set(&mut session, Parameter::End(0), 1_049_000);
    assert_eq!(row(&session, "Result").expect("a result"), ["some abort", "unfinished"]);

    let mut session = story("kafka/last-replica");
    let min_isr = setting(&session, "min.insync.replicas");
    set(&mut session, min_isr, 1);
    assert!(
        !headline(&session).contains("succeeds")
            && headline(&session).starts_with("The number of lost writes goes from 1 to 2")
    );

    let mut session = story("kafka/last-replica");
    edit(&mut session, SetupEdit::Duration(quorate::model::Span::ms(2_000)));
    let rows = session.what_changed().expect("a comparison").comparison.rows(Lang::En);
    assert!(rows.iter().all(|row| row.effect != ChangeEffect::Better), "{rows:?}");
}

#[test]
fn fewer_nodes_are_one_edit_and_so_is_a_weight_in_a_goal_that_is_reloaded() {
    let mut session = story("raft/in-both");
    edit(&mut session, SetupEdit::Nodes(3));
    assert_eq!(edits(&session), [ScenarioDifference::Nodes]);
    session.perform(History::RevertEdit(ScenarioDifference::Nodes).into()).expect("no refusal");
    assert!(!session.is_edited());

    session.apply(Lesson::Try(9));
    set(&mut session, S1, 4);
    let mut reloaded = told(session.scenario());
    reloaded.apply(Open::MadeFrom(Box::new((**session.opened()).clone())));
    reloaded.apply(Lesson::Try(9));
    assert_eq!(edits(&reloaded), [ScenarioDifference::Weight(NodeId(0))]);
    reloaded.allow(vec!["faults"]);
    let result = reloaded.perform(History::RevertEdit(ScenarioDifference::Weight(NodeId(0))).into());
    assert_eq!(result, Err(Rejected::Locked("weights")));
}

#[test]
fn a_read_that_returns_another_value_is_not_the_same_outcome() {
    let mut session = story("abd/write-back");
    set(&mut session, Parameter::End(0), 263_000);
    set(&mut session, Parameter::Fault(1), 257_000);
    assert!(headline(&session).starts_with("A read returns “a” instead of “b”"), "{}", headline(&session));
}

#[test]
fn a_read_that_meets_a_longer_partition_is_shown_without_the_cut_off_replica() {
    let mut session = story("version-store/siblings");
    set(&mut session, Parameter::End(0), 724_000);
    assert!(
        headline(&session).starts_with("A read returns “eggs” instead of both"),
        "{}",
        headline(&session)
    );
    let [original, edited] = votes_bars(&session);
    assert!(edited.contains("cut off: S1") && !original.contains("cut off"), "{original}\n{edited}");
}

#[test]
fn a_snapshot_does_not_hide_that_writes_are_lost() {
    let mut session = story("raft/change-by-hand");
    let snapshots = setting(&session, "snapshot-every");
    set(&mut session, snapshots, 1);
    let comparison = &session.what_changed().expect("a comparison").comparison;
    assert_eq!(comparison.edited.lost_values().len(), 3);
    assert_eq!(comparison.edited.lost_values(), comparison.original.lost_values());
}
