//! The rounds of a run agree with its trace, its quorum rule and the quorums that the simulator saw.

use crate::support::fuzz::{Random, fuzz};
use crate::support::runs::any_configured_run;
use quorate::ask::Run;
use quorate::catalogue::{PROTOCOLS, find};
use quorate::model::rounds::{RequiredReplies, RoundKind};
use quorate::model::{ArgKind, NodeId, Spec};
use quorate::rounds::{MessageRole, Round, RoundResult, Rounds, VoterResponse};
use quorate::scenario::{Scenario, from_json};
use quorate::sim::{LossReason, RecordDetail, RecordKind, RunPosition, SimulatedRun};
use serde_json::{Value, json};

/// A scenario of any protocol with faults, random weights, and at times a slow disk or a lossy network.
fn any_run(random: &mut Random) -> String {
    let mut document: Value = serde_json::from_str(&any_configured_run(random)).expect("JSON");
    document["duration"] = json!(1_200);
    let usual = from_json(&document.to_string()).expect("a scenario").weights;
    let weights: Vec<u8> = usual.iter().map(|own| own.min(&1) * random.pick(&[1, 1, 2, 5])).collect();
    let extras = [
        ("weights", json!(weights)),
        ("disk", json!({"uniform": [1, 1 + random.below(40)]})),
        ("network", json!({"delay": {"uniform": [2, 30]}, "loss": 0.05, "duplicates": 0.05})),
    ];
    for (field, value) in extras {
        let mut changed = document.clone();
        changed[field] = value;
        // A cluster's weights follow from its table.
        let refusal = from_json(&changed.to_string()).err();
        assert!(field == "weights" || refusal.is_none(), "{refusal:?}");
        if refusal.is_none() && random.below(2) == 0 {
            document = changed;
        }
    }
    document.to_string()
}

fn facts_of<'a>(
    spec: &'a Spec,
    name: &'a str,
) -> impl Iterator<Item = &'static (&'static str, ArgKind)> + 'a {
    let of_messages = spec.messages.iter().filter(move |word| word.name == name).flat_map(|word| word.args);
    of_messages.chain(spec.rules.iter().filter(move |word| word.name == name).flat_map(|word| word.args))
}

fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    text.split('{')
        .skip(1)
        .filter_map(|rest| rest.split('}').next())
        .map(|name| name.trim_start_matches(['@', '~']))
}

#[test]
fn every_protocol_declares_its_rounds_in_the_words_of_its_trace() {
    let (raft, mut wrong) = (find("raft").expect("Raft").spec.rounds[0].kinds, Vec::new());
    for entry in PROTOCOLS.iter() {
        let spec = entry.spec;
        let is_message = |name: &&str| spec.messages.iter().any(|word| word.name == *name);
        let is_rule = |name: &&str| spec.rules.iter().any(|word| word.name == *name);
        let has_fact =
            |names: &[&str], fact| names.iter().any(|name| facts_of(spec, name).any(|(own, _)| *own == fact));
        let mut check =
            |holds: bool, name: &str| wrong.extend((!holds).then(|| format!("{}: {name}", spec.id)));
        check(spec.rounds.iter().any(|table| !table.kinds.is_empty()), "any round");
        // A protocol that runs Raft inside has only some of its rules.
        let is_own =
            |kind: &&RoundKind| spec.id == "raft" || raft.iter().all(|own| own.heading != kind.heading);
        for kind in spec.rounds.iter().flat_map(|table| table.kinds).filter(is_own) {
            [kind.requests, kind.granting_replies]
                .concat()
                .iter()
                .for_each(|name| check(is_message(name), name));
            kind.rejections.iter().for_each(|name| check(is_message(name) || is_rule(name), name));
            let rules = [
                kind.round_start_rules,
                kind.vote_counting_rules,
                kind.quorum_reached_rules,
                kind.round_failed_rules,
                kind.round_abandoned_rules,
            ]
            .concat();
            rules.iter().for_each(|name| check(is_rule(name), name));
            let facts = placeholders(kind.heading.en)
                .filter(|name| *name != "entry")
                .chain(kind.identifying_args.iter().copied());
            facts.for_each(|fact| {
                check(has_fact(&[kind.requests, kind.round_start_rules].concat(), fact), fact)
            });
        }
        for (rules, text) in spec.rounds.iter().flat_map(|table| table.rule_notes) {
            for rule in *rules {
                check(is_rule(rule), rule);
                placeholders(text.en)
                    .for_each(|fact| check(has_fact(&[rule], fact), &format!("{rule}.{fact}")));
            }
        }
    }
    assert_eq!(wrong, [""; 0]);
}

/// A round is won if its asker has acted, and then on a quorum.
fn assert_results(scenario: &Scenario, run: &dyn SimulatedRun, round: &Round, place: &str) {
    let Some(kind) = round.kind else { return assert!(round.tallies.is_empty(), "{place}") };
    let is_plain = scenario.changes.is_empty()
        && run.rule().liars().is_empty()
        && scenario.entry.id != "replicated-commit";
    for tally in &round.tallies {
        let (count, is_won) = (&tally.count, tally.result == RoundResult::Won);
        assert_eq!(tally.end_record.is_none(), tally.result == RoundResult::Open, "{place}");
        assert!(count.votes <= count.total, "{place}");
        if let Some(end) = tally.end_record.filter(|_| is_won).map(|end| &run.trace().records()[end]) {
            let rule = end.rule().map(|rule| run.spec().rules[usize::from(rule.code)].name);
            assert!(
                end.node == tally.node && kind.quorum_reached_rules.contains(&rule.expect("a rule")),
                "{place}"
            );
            assert!(count.votes >= count.needed, "won without a quorum: {place}");
        }
        let RequiredReplies::Quorum(phase) = kind.required_replies else { continue };
        if is_plain
            && kind.vote_count_arg.is_none()
            && kind.granting_replies.len() <= 1
            && !kind.is_all_to_all
        {
            assert_eq!(run.rule().is_quorum(phase, count.granted_by), is_won, "{place}");
        }
    }
}

/// Each answer that did not come has its reason in the trace.
fn assert_answers(run: &dyn SimulatedRun, all: &Rounds, round: &Round, place: &str) {
    let (records, last) = (run.trace().records(), all.last_record(round));
    let since = || records[round.start_record..].iter();
    let vanishes = |voter: NodeId, losses: &[LossReason]| {
        since().any(|record| {
            let RecordDetail::Vanish { sent, why } = record.detail() else { return false };
            let is_of_round = round.messages.iter().any(|message| all.messages[*message].send_record == sent);
            losses.contains(&why) && [record.node, record.peer].contains(&voter) && is_of_round
        })
    };
    let was_down = |voter: NodeId| {
        let mut lives = records[..=last].iter().enumerate().filter(|(_, record)| record.node == voter);
        let before = lives.clone().rfind(|(at, record)| {
            *at <= round.start_record && matches!(record.kind, RecordKind::Boot | RecordKind::Crash)
        });
        before.is_some_and(|(_, record)| record.kind == RecordKind::Crash)
            || lives.any(|(at, record)| at > round.start_record && record.kind == RecordKind::Crash)
    };
    for (voter, answer, _) in all.voter_responses(round, run) {
        let replies = |part| {
            round
                .messages
                .iter()
                .map(|id| &all.messages[*id])
                .any(|own| own.from == voter && own.role == part)
        };
        let holds = match answer {
            VoterResponse::Down => vanishes(voter, &[LossReason::Down]) || was_down(voter),
            VoterResponse::Cut => vanishes(voter, &[LossReason::Cut]),
            VoterResponse::Lost => {
                vanishes(voter, &[LossReason::Chance, LossReason::Broken, LossReason::Hand])
            }
            VoterResponse::No => replies(MessageRole::Refusal) || round.is_all_to_all(),
            VoterResponse::Yes | VoterResponse::Late | VoterResponse::Waiting | _ => true,
        };
        assert!(holds, "{voter} is {answer:?}: {place}");
    }
}

/// The simulator finds quorums in the nodes' state, and not in their rules. Each of them has won a round.
fn assert_quorums(run: &dyn SimulatedRun, all: &Rounds) {
    for quorum in run.quorums() {
        let is_own = |round: &&Round| {
            let is_there = |end: usize| run.trace().event_of(end) == quorum.event;
            let mut won = round.tallies.iter().filter(|tally| tally.result == RoundResult::Won);
            won.any(|tally| tally.node == quorum.by && tally.end_record.is_some_and(is_there))
        };
        assert!(all.rounds.iter().find(is_own).is_some(), "no round for {quorum:?}");
    }
}

#[test]
fn a_round_is_won_exactly_when_its_asker_acts_on_a_quorum_and_each_missing_answer_has_a_record() {
    fuzz(1_500, any_run, |text, _| {
        let scenario = from_json(text).expect("a scenario");
        let mut run = Run::of(&scenario).cluster;
        run.seek(RunPosition::Time(run.end()));
        let all = Rounds::from_records(&*run, 0..usize::MAX);
        for round in &all.rounds {
            let counts: Vec<_> = round
                .tallies
                .iter()
                .map(|own| (own.node, own.result, own.count.granted_by, own.count.votes))
                .collect();
            let place =
                format!("at {} ms: {counts:?}", run.trace().records()[round.start_record].at().as_ms());
            assert_results(&scenario, &*run, round, &place);
            assert_answers(&*run, &all, round, &place);
        }
        // The simulator sees a quorum before a node with a slow disk can act on it, and weighs a fallback by its own votes.
        if !text.contains("disk") && !text.contains(r#""sloppy":true"#) {
            assert_quorums(&*run, &all);
        }
    });
}

#[test]
fn a_candidate_outside_the_nearest_quorum_still_has_its_own_vote() {
    let scenario = from_json(
        r#"{"version": 1, "protocol": "raft", "nodes": 5, "clients": [], "duration": 100,
        "quorums": {"elect": "S1*S2 + S1*S3*S4 + S2*S3*S5", "commit": "dual"}, "network": {"delay": 200},
        "by_hand": [{"timeout": "S3", "timer": "Election", "at": 1}]}"#,
    )
    .expect("a scenario");
    let all = Rounds::from_records(&*Run::of(&scenario).cluster, 0..usize::MAX);
    let count = &all.rounds[0].tallies[0].count;
    assert_eq!((count.votes, count.needed), (1, 3));
}
