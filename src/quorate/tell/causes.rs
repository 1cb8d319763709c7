//! Builds the causal chain behind the latest step of a run. The chain leads from each step to the step that sent
//! its triggering message, and ends at a timer, a client request or a fault.
//!
//! The trace links each message arrival to its send. Two other links are inferred: from a completed disk write to
//! the step that started it, and from a timeout to the leader's crash.

use super::role_before;
use crate::model::{Lang, Notice, said};
use crate::sim::{Cluster, Detail, Kind, Record, Sieve, Trace};
use crate::view::{self, names};

/// The maximum number of events in a causal chain.
const EVENTS_MAX: usize = 64;
/// The kinds of fault records that can have a caption.
const FAULTS: [Kind; 6] = [Kind::Boot, Kind::Crash, Kind::Pause, Kind::Resume, Kind::Fault, Kind::Change];

/// A step in a causal chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cause {
    /// The index of the trace record that describes the step. [`view::of_record`] returns its caption.
    pub record: usize,
}

impl Cause {
    /// Describes the input that triggered the step, such as `on RequestVote from S3`. Returns `None` unless the
    /// input is a timer or a message from another node.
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

/// Returns the last non-routine step up to `event`, followed by its causes from latest to earliest. The list is
/// empty if there is no such step yet.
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

/// Returns whether the event only consists of a node counting its own vote, which adds nothing to the explanation.
fn counts_itself(event: &[Record]) -> bool {
    event.split_first().is_some_and(|(first, rest)| {
        first.kind == Kind::Arrive
            && first.peer == first.node
            && rest.iter().all(|it| it.kind == Kind::Because)
    })
}

/// Returns the causal chain's entry for `event`, which is the event's most notable trace record that has a caption.
/// The last record wins a tie.
fn described(run: &dyn Cluster, event: u32) -> Option<Cause> {
    let trace = run.trace();
    let records = trace.event(event).iter().zip(trace.records_until(event.checked_sub(1)?)..);
    let told = records.filter(|(record, _)| view::has_sentence(record, run));
    told.max_by_key(|(record, _)| trace.notice(record, run.spec())).map(|(_, record)| Cause { record })
}

/// Returns the earlier event that caused `event`, or `None` if the cause lies outside the protocol.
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

/// Finds the record of the step that started a disk write. `records`, which begin at index `start`, form the event
/// that completes the write. If the write releases a reply to a request received since the previous write, returns
/// that request. Otherwise, returns the last rule that the node applied.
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

/// Returns whether the trace record at the given index is the crash of a leader.
fn loses_leader(trace: &Trace, place: usize) -> bool {
    let record = &trace.records()[place];
    record.kind == Kind::Crash && role_before(trace, record.node, place).is_some_and(Record::leads)
}

/// Returns whether a leader crashed before the given trace index, and no node has become leader since.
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
