//! Tests that the texts fit the values that they need.

use super::super::SPEC;
use super::*;
use crate::model::{Fact, Index, Lang, Message as _, TimerKind};

#[test]
fn every_sentence_finds_its_facts() {
    for (code, rule) in SPEC.rules.iter().enumerate() {
        assert!(rule.args.len() <= 4, "{}", rule.name);
        for lang in [Lang::En, Lang::Zh] {
            let sentence = rule.sentence(s(2), &Fact { code: code as u8, args: [3, 4, 5, 6] }, lang);
            assert!(!sentence.contains('{') && sentence.contains("S2"), "{}: {sentence}", rule.name);
        }
        assert!(rule.cite.contains('§') || rule.cite == "left out of Raft");
    }
}

#[test]
fn every_message_has_its_word() {
    let (term, prev, round) = (Term(7), entry(2, 3), 0);
    let own = Entry { term: Term(2), ..Entry::default() };
    let append =
        |entries| AppendEntries { term, prev, acknowledged: true, commit: Index(1), entries, round }.into();
    let messages: [(Message, &str); 14] = [
        (PreVote { term, last: prev }.into(), "PreVote"),
        (PreVoted { term, granted: true }.into(), "PreVoteGranted"),
        (PreVoted { term, granted: false }.into(), "PreVoteRefused"),
        (RequestVote { term, last: prev, told: false }.into(), "RequestVote"),
        (RequestVote { term, last: prev, told: true }.into(), "RequestVoteNow"),
        (TimeoutNow { term }.into(), "TimeoutNow"),
        (Voted { term, granted: true, last: prev }.into(), "VoteGranted"),
        (Voted { term, granted: false, last: prev }.into(), "VoteRefused"),
        (append(Entries::of(&[own])), "AppendEntries"),
        (append(Entries::of(&[own, own])), "AppendEntries"),
        (append(Entries::of(&[])), "Heartbeat"),
        (Appended { term, matched: Index(3), beat: false, repeats: false, round }.into(), "Appended"),
        (Appended { term, matched: Index(3), beat: true, repeats: false, round }.into(), "HeartbeatHeard"),
        (
            Rejected { term, prev_index: Index(3), acknowledged: false, hint: entry(2, 2), round }.into(),
            "Rejected",
        ),
    ];
    for (message, name) in messages {
        let fact = message.brief();
        let word = SPEC.messages[usize::from(fact.code)];
        assert_eq!((word.name, fact.args[0], word.args[0].0), (name, 7, "term"));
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
