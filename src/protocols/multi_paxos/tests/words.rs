//! Tests that the texts fit the values that they need.

use super::super::SPEC;
use super::*;
use crate::model::{Fact, Index, Lang, LogBase, Message as _, TimerKind};
use std::sync::Arc;

#[test]
fn every_sentence_finds_its_facts() {
    for (code, rule) in SPEC.rules.iter().enumerate() {
        for lang in [Lang::En, Lang::Zh] {
            let sentence = rule.sentence(s(2), &Fact { code: code as u8, args: [3, 4, 5, 6] }, lang);
            assert!(!sentence.contains('{') && sentence.contains("S2"), "{}: {sentence}", rule.name);
        }
        assert!(rule.cite.contains('§'), "{}", rule.name);
    }
}

#[test]
fn every_message_has_its_word() {
    let ballot = ballot(7, s(1));
    let promise = |slots| Promise { ballot, first: Index(3), chosen: Index(2), slots }.into();
    let snapshot = Snapshot { ballot, base: LogBase::default(), machine: Arc::default() };
    let messages: [(Message, &str); 11] = [
        (Prepare { ballot, first: Index(3) }.into(), "Prepare"),
        (promise(held(ballot, [])), "Promise"),
        (promise(held(ballot, [3, 4])), "Promise"),
        (Accept { ballot, slot: Index(3), command: command(3), chosen: Index(2) }.into(), "Accept"),
        (Accepted { ballot, slot: Index(3) }.into(), "Accepted"),
        (Nack { ballot, promised: ballot }.into(), "Nack"),
        (Heartbeat { ballot, chosen: Index(2), behind: 0, at: 0 }.into(), "Heartbeat"),
        (Heard { ballot, at: 0 }.into(), "Heard"),
        (Learn { ballot, first: Index(3) }.into(), "Learn"),
        (Chosen { ballot, slots: held(ballot, [3]) }.into(), "Chosen"),
        (snapshot.into(), "Snapshot"),
    ];
    for (message, name) in messages {
        let fact = message.brief();
        let word = SPEC.messages[usize::from(fact.code)];
        assert_eq!((word.name, fact.args[0], word.args[0].0), (name, ballot.bits(), "ballot"));
    }
    assert!(std::mem::size_of::<Message>() <= 56, "{}", std::mem::size_of::<Message>());
}

#[test]
fn every_timer_has_its_word() {
    for (code, word) in SPEC.timers.iter().enumerate() {
        let timer = Timer::from_code(code as u8).expect("a timer");
        assert_eq!((usize::from(timer.code()), format!("{timer:?}").as_str()), (code, word.name));
    }
    assert_eq!(Timer::from_code(SPEC.timers.len() as u8), None);
}

#[test]
fn a_candidate_and_a_leader_show_whom_they_wait_for() {
    let mut rig = cluster(3, |_| {});
    let gathering = |rig: &Rig<MultiPaxos>| crate::model::Protocol::gathering(rig.node(s(1)), rig.config());
    assert_eq!(gathering(&rig), None);
    rig.timeout(s(1), Timer::Election);
    assert_eq!(gathering(&rig).map(|all| (usize::from(all.phase), all.yes.len())), Some((PREPARE, 1)));
    assert!(matches!(rig.node(s(1)).role, Role::Candidate(_)));
    rig.deliver_all();
    assert_eq!(gathering(&rig), None);
    rig.request(s(1), write(0));
    assert_eq!(gathering(&rig).map(|all| (usize::from(all.phase), all.yes.len())), Some((ACCEPT, 1)));
}
