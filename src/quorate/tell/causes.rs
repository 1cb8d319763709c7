//! The causal chain behind the last step of a run: the step, the step that sent the message on which it acted, the
//! cause of that one, and so on, back to a timer, a client's request or a fault.
//!
//! The trace links each arrival to its sending. Two links are not recorded, and are inferred: from a finished disk
//! write to the step that began it, and from a time-out to the crash of the leader.

use super::role_before;
use crate::model::{Lang, Notice, said};
use crate::sim::{Cluster, Detail, Kind, Record, Sieve, Trace};
use crate::view::{self, names};

/// The most events that a chain is followed through.
const EVENTS_MAX: usize = 64;
/// The records of faults that have a sentence.
const FAULTS: [Kind; 6] = [Kind::Boot, Kind::Crash, Kind::Pause, Kind::Resume, Kind::Fault, Kind::Change];

/// A step in a causal chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cause {
    /// The index in the trace of the record that describes the step; [`view::of_record`] gives its sentence.
    pub record: usize,
}

impl Cause {
    /// The input of the step, in a few words: `on RequestVote from S3`. `None` unless it is a timer or
    /// another node's message.
    #[must_use]
    pub fn input(self, run: &dyn Cluster, lang: Lang) -> Option<String> {
        let (trace, spec) = (run.trace(), run.spec());
        let first = trace.event(trace.event_of(self.record)).first()?;
        if let Detail::Timer { timer } | Detail::Hand { timer, .. } = first.detail() {
            let timer = spec.timers.get(usize::from(timer))?.label.get(lang);
            return Some(said!(lang, "timer: {timer}", timer));
        }
        let sent = trace.records().get(first.sent()?).filter(|sent| sent.node != first.node)?;
        let (message, peer) = (names::message_word(spec, &sent.sends()?), sent.node);
        Some(said!(lang, "on {message} from {peer}", message, peer))
    }
}

/// The last step up to an event that is more than routine, followed by its causes, the nearest first. Empty if
/// there is no such step yet.
#[must_use]
pub fn causes(run: &dyn Cluster, event: u32) -> Vec<Cause> {
    let trace = run.trace();
    let sieve = Sieve::of(&FAULTS).and_rules(run.spec(), Notice::Step);
    let last =
        trace.last(0..trace.records_until(event), &sieve, &mut |_, record| view::has_sentence(record, run));
    let events = std::iter::successors(last.map(|last| trace.event_of(last)), |event| cause(run, *event));
    let events = events.take(EVENTS_MAX).filter(|event| !counts_itself(trace.event(*event)));
    events.filter_map(|event| described(run, event)).collect()
}

/// Whether a node only takes note of its own vote in an event, which explains nothing.
fn counts_itself(event: &[Record]) -> bool {
    event.split_first().is_some_and(|(first, rest)| {
        first.kind == Kind::Arrive
            && first.peer == first.node
            && rest.iter().all(|it| it.kind == Kind::Because)
    })
}

/// The most notable record of an event that has a sentence; of equal ones, the last.
fn described(run: &dyn Cluster, event: u32) -> Option<Cause> {
    let trace = run.trace();
    let records = trace.event(event).iter().zip(trace.records_until(event.checked_sub(1)?)..);
    let told = records.filter(|(record, _)| view::has_sentence(record, run));
    told.max_by_key(|(record, _)| trace.notice(record, run.spec())).map(|(_, record)| Cause { record })
}

/// The earlier event that caused an event; `None` if it came from outside the protocol.
fn cause(run: &dyn Cluster, event: u32) -> Option<u32> {
    let trace = run.trace();
    let (records, start) = (trace.event(event), trace.records_until(event.checked_sub(1)?));
    let first = records.first()?;
    let changes_role = records.iter().any(|record| record.kind == Kind::Role);
    let place = if first.kind == Kind::Written {
        writer(trace, records, start)
    } else if first.kind == Kind::Timer && changes_role && is_orphaned(trace, start) {
        let group = run.inspect(first.node).group;
        trace.last(0..start, &Sieve::of(&[Kind::Crash]), &mut |place, crash| {
            loses_leader(trace, place) && (group.is_empty() || group.contains(crash.node))
        })
    } else {
        first.sent()
    };
    place.map(|place| trace.event_of(place))
}

/// The record of the step that began the disk write whose end is the event with these records, at `start`. If the
/// write releases a message to a node that has asked since the write before, it is that request; otherwise the
/// node's last rule.
fn writer(trace: &Trace, records: &[Record], start: usize) -> Option<usize> {
    let node = records.first()?.node;
    let last = |from: usize, kind: Kind, is_it: &dyn Fn(&Record) -> bool| {
        trace.last(from..start, &Sieve::of(&[kind]).at(node), &mut |_, record| is_it(record))
    };
    let since = last(0, Kind::Written, &|_| true).unwrap_or(0);
    let answer = records.iter().find(|record| record.kind == Kind::Send && record.peer != node);
    let asked = answer.and_then(|answer| last(since, Kind::Arrive, &|arrival| arrival.peer == answer.peer));
    asked.or_else(|| last(0, Kind::Because, &|_| true))
}

/// Whether the record at a place of the trace is the crash of a leader.
fn loses_leader(trace: &Trace, place: usize) -> bool {
    let record = &trace.records()[place];
    record.kind == Kind::Crash && role_before(trace, record.node, place).is_some_and(Record::leads)
}

/// Whether a leader has crashed before a place of the trace, and no node has come to lead since.
fn is_orphaned(trace: &Trace, place: usize) -> bool {
    let crash = trace.last(0..place, &Sieve::of(&[Kind::Crash]), &mut |place, _| loses_leader(trace, place));
    crash.is_some_and(|crash| {
        trace.first(crash..place, &Sieve::of(&[Kind::Role]), &mut |_, record| record.leads()).is_none()
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{Scenario, from_json, gallery};
    use crate::sim::Progress;

    fn whole(scenario: &Scenario) -> Box<dyn Cluster> {
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        run
    }

    /// The chain behind the last election of a run: the name of each rule, or the kind of its record.
    fn last_election(document: &str) -> Vec<&'static str> {
        let run = whole(&from_json(document).expect("a scenario"));
        let (trace, spec) = (run.trace(), run.spec());
        let elected = trace.records().iter().rposition(Record::leads).expect("a leader");
        let name = |cause: &Cause| {
            let record = &trace.records()[cause.record];
            record.rule().map_or(record.kind.name(), |rule| spec.rules[usize::from(rule.code)].name)
        };
        causes(&*run, trace.event_of(elected)).iter().map(name).collect()
    }

    #[test]
    fn a_new_leader_is_traced_back_to_the_crash_of_the_old_one() {
        let crash = r#""version": 1, "protocol": "raft", "weights": [3, 2, 1, 1, 1], "seed": 269, "duration": 1500,
            "faults": [{"crash": "S1", "from": 1010}]"#;
        let chain = ["BecomeLeader", "GrantVote", "Campaign", "crash"];
        assert_eq!(last_election(&format!("{{{crash}}}")), chain);
        assert_eq!(last_election(&format!(r#"{{{crash}, "disk": 2}}"#)), chain, "votes wait for the disk");
    }

    #[test]
    fn every_cause_is_earlier_than_its_effect_and_has_a_sentence() {
        for (id, scenario) in gallery() {
            let run = whole(scenario);
            assert_eq!(causes(&*run, 0), [], "{id}");
            for event in (1..=run.trace().events_until(run.computed())).step_by(97).take(20) {
                let chain = causes(&*run, event);
                assert!(chain.is_sorted_by(|effect, cause| effect.record > cause.record), "{id}");
                for cause in chain {
                    assert!(run.trace().event_of(cause.record) <= event, "{id}");
                    let record = &run.trace().records()[cause.record];
                    assert_ne!(view::of_record(record, &*run, Lang::En).text, "", "{id}");
                }
            }
        }
    }
}
