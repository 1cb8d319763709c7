//! What is said when a weight is changed or a fault is moved, and whether the run bears it out.

use super::parameters::{S1, headline, reply, set, told};
use crate::support::session::Apply;
use quorate::explain::{RunFact, facts};
use quorate::model::{self, Lang, NodeId, NodeSet, Time};
use quorate::scenario::{Parameter, find};
use quorate::session::{Edit, FaultEdit, Playback, Session, SessionLoader};
use quorate::sim::{Fault, FaultKind, Operation};
use quorate::tell::Reader;
use quorate::verdict::{RunOutcome, RunSummary};

pub(super) fn story(id: &str) -> Session {
    told(find(id).expect("a scenario"))
}

pub(super) fn more(session: &Session) -> String {
    let reason = session.what_changed().expect("an answer").cause.reason.as_ref();
    reason.map(|reason| reason.sentence(Lang::En)).unwrap_or_default()
}

/// The reason for the cost of an edit.
pub(super) fn cost_reason(session: &Session) -> String {
    session
        .what_changed()
        .expect("an answer")
        .cause
        .cost_reason
        .as_ref()
        .expect("a reason")
        .sentence(Lang::En)
}

/// The two time bars of an answer, as text.
pub(super) fn time_bars(session: &Session) -> [String; 2] {
    let bars = session.what_changed().expect("an answer").cause.time_bars.clone().expect("two time bars");
    bars.map(|bar| {
        bar.map(|bar| format!("{} {}", bar.title(Lang::En), bar.describe_parts(Lang::En))).unwrap_or_default()
    })
}

/// The two votes bars of an answer, as text.
pub(super) fn votes_bars(session: &Session) -> [String; 2] {
    let bars = session.what_changed().expect("an answer").cause.votes_bars.clone().expect("two votes bars");
    bars.map(|bar| bar.describe(Lang::En))
}

/// The original's and the edited run's value in a row of the table.
pub(super) fn row(session: &Session, label: &str) -> Option<[String; 2]> {
    let rows = session.what_changed()?.comparison.rows(Lang::En);
    Some(rows.into_iter().find(|row| row.label == label)?.cells.map(|cell| cell.replace('\u{a0}', " ")))
}

fn add(session: &mut Session, kind: FaultKind, from: u64, until: u64) {
    let fault = Fault::new(kind, Time::ms(from), Some(Time::ms(until)));
    session.apply(FaultEdit::Add(fault));
    session.compute_to_completion();
}

#[test]
fn the_smallest_quorum_that_is_reported_is_the_smallest_of_all_sets_of_nodes() {
    let mut reported = 0;
    for scenario in super::first_stories().into_iter().filter(|scenario| scenario.rules().len() == 1) {
        for (node, step) in scenario.nodes().flat_map(|node| [(node, 1), (node, 2)]) {
            let mut session = told(scenario);
            set(&mut session, Parameter::Weight(node), u64::from(scenario.weights[node.index()]) + step);
            let Some([_, count]) = row(&session, "Nodes in smallest quorum") else { continue };
            let rule = &session.scenario().rules()[0];
            let sets = (0..1_u32 << rule.nodes()).map(|bits| {
                NodeId::all(rule.nodes()).filter(|node| bits >> node.0 & 1 == 1).collect::<NodeSet>()
            });
            let quorums = sets.filter(|set| (0..rule.phases()).all(|phase| rule.is_quorum(phase, *set)));
            let least = quorums.map(NodeSet::len).min().expect("a quorum");
            assert_eq!(count, least.to_string(), "{}", scenario.id);
            reported += 1;
        }
    }
    assert!(reported > 5, "{reported}");
}

#[test]
fn a_cluster_that_becomes_stuck_is_reported_with_the_cause() {
    let mut session = story("caspaxos/without-a-log");
    set(&mut session, S1, 2);
    assert_eq!(headline(&session), "The cluster now gets stuck.");
    assert_eq!(more(&session), "S1 is down, so there is no quorum (votes reachable: 2, needed: 3).");
}

#[test]
fn votes_that_leave_a_run_as_it_was_are_said_to_and_its_loss_is_repeated() {
    let mut session = story("primary-backup/split-brain");
    let digest = session.run().trace().digest();
    set(&mut session, S1, 3);
    assert_eq!(reply(&session), "The outcome is the same. As before: the acknowledged write “b” is lost.");
    assert_eq!(session.run().trace().digest(), digest);
}

#[test]
fn another_chosen_value_is_told_first() {
    let mut session = story("paxos/adopts");
    add(&mut session, FaultKind::crash(NodeId(2)), 150, 199);
    set(&mut session, Parameter::Start(0), 12_000);
    assert_eq!(headline(&session), "“b” is chosen instead of “a”.");
    set(&mut session, Parameter::Start(0), 140_000);
    assert_eq!(headline(&session), "The outcome is the same.");
    let mut session = story("paxos/adopts");
    set(&mut session, Parameter::Weight(NodeId(3)), 3);
    assert_eq!(
        reply(&session),
        "“b” is chosen instead of “a”. The cost: a single crash can now stop the cluster."
    );
}

#[test]
fn a_point_that_a_fault_brings_about_is_told_at_its_moment_and_so_is_its_end() {
    let mut session = story("lock-service/fencing");
    set(&mut session, Parameter::Fault(0), 700_000);
    assert!(headline(&session).starts_with("A holder’s token goes stale only in the original run"));
    let mut session = told(session.scenario());
    set(&mut session, Parameter::Fault(0), 510_000);
    assert!(headline(&session).starts_with("A holder’s token goes stale only in this run"));
    assert!((Time::ms(800)..Time::ms(970)).contains(&session.frame().at));
}

#[test]
fn an_abort_that_a_crash_causes_is_not_stuck() {
    let mut session = story("three-phase-commit/nobody-waits");
    set(&mut session, Parameter::Start(0), 25_000);
    assert_eq!(headline(&session), "A transaction now aborts.");
    assert_eq!(RunOutcome::of(session.run()), RunOutcome::Fine);
    set(&mut session, Parameter::Start(0), 10_000);
    assert_eq!(RunOutcome::of(session.run()), RunOutcome::Fine, "nor is a crash before the request");
}

#[test]
fn an_average_is_shown_at_its_end() {
    let mut session = story("average/five-numbers");
    set(&mut session, S1, 11);
    assert_eq!(headline(&session), "The nodes’ final values are 4.80 instead of 4.40.");
    assert_eq!(session.frame().at, session.run().end());
    let (from, to) = (NodeSet::only(NodeId(0)), NodeSet::only(NodeId(1)));
    add(&mut session, FaultKind::Cut { from, to }, 0, 1);
    set(&mut session, Parameter::End(0), 101_000);
    let [original, edited] = row(&session, "Result").expect("a result");
    assert!(original == "4.40" && edited.starts_with("4.") && edited != "4.80", "{edited}");
}

#[test]
fn a_mean_that_is_restored_is_compared_with_the_original() {
    let mut session = story("average/lost-message");
    set(&mut session, Parameter::Fault(0), 600_000);
    assert_eq!(headline(&session), "The nodes’ final values are 4.40 instead of 3.73.");
}

#[test]
fn a_rule_that_a_run_does_not_use_is_not_told() {
    let mut session = story("version-store/siblings");
    set(&mut session, Parameter::Weight(NodeId(3)), 2);
    assert_eq!(headline(&session), "The outcome is the same.");
    assert_eq!(more(&session), "");
}

#[test]
fn a_second_edit_is_compared_with_the_original_too() {
    let mut session = story("paxos-commit/any-acceptor-ends-it");
    set(&mut session, S1, 3);
    assert_eq!(headline(&session), "The cluster ends up stuck, although all requests in this run succeed.");
    set(&mut session, Parameter::Weight(NodeId(1)), 2);
    assert_eq!(headline(&session), "The cluster now gets stuck.");
    set(&mut session, Parameter::Weight(NodeId(1)), 3);
    assert_eq!(headline(&session), "The outcome is the same.");
}

#[test]
fn a_much_longer_outage_is_told_with_its_cause() {
    let mut session = story("multi-paxos/new-leader");
    set(&mut session, S1, 2);
    assert_eq!(row(&session, "Longest outage").expect("an outage"), ["242 ms", "670 ms"]);
    assert_eq!(more(&session), "S1 is down, so there is no quorum (votes reachable: 2, needed: 3).");
}

#[test]
fn a_shard_without_a_quorum_is_stuck() {
    let mut session = story("replicated-commit/coordinator-crash");
    set(&mut session, S1, 2);
    assert_eq!(RunOutcome::of(session.run()), RunOutcome::Stuck);
}

#[test]
fn a_write_that_times_out_is_not_said_to_have_no_effect() {
    let mut session = story("abd/write-back");
    for (at, is_read) in [(166_000, true), (126_000, false)] {
        set(&mut session, Parameter::Fault(1), at);
        let is_b = |told| matches!(told, model::Outcome::Value(Some(value)) if value.to_string() == "b");
        let got = |one: &&Operation| one.returned.is_some_and(|(.., told)| is_b(told));
        assert_eq!(session.run().history().operations().iter().any(|one| got(&one)), is_read, "{at}");
        let summary = RunSummary::of(session.run());
        let is_unconfirmed =
            |(fact, _): &(RunFact, _)| fact.clause(Lang::En).starts_with("“b” reaches a node but times out");
        assert!(facts(&summary, Time(0)).iter().any(is_unconfirmed), "{at}");
    }
}

#[test]
fn a_late_check_of_the_run_leaves_the_playhead_at_the_answer() {
    use std::sync::atomic::{AtomicU32, Ordering};
    static NOW: AtomicU32 = AtomicU32::new(0);
    // So slow that no action completes a run.
    let clock = || f64::from(NOW.fetch_add(100, Ordering::Relaxed));
    let mut session =
        SessionLoader::new(find("raft/in-both").expect("a scenario").clone(), None, clock).finish();
    session.apply(Playback::Read(Reader { answers: true, ..Reader::default() }));
    session.compute_to_completion();
    let lowered = Edit::Set(Parameter::Threshold(None), 2);
    session.perform(lowered.into()).expect("no refusal");
    session.apply(Playback::Check);
    session.compute_to_completion();
    assert!(headline(&session).contains("3 acknowledged writes are lost"));
    assert_eq!(session.frame().at, session.run().violations()[0].at);
}
