//! Lists the steps that led to the latest step of a run. The list follows the trace's links back to a timer, a client
//! request or a fault. If that happens during an outage, the step that began the outage comes last.

use super::FAULT_RECORD_KINDS;
use crate::model::{Lang, NoticeLevel, said};
use crate::sim::{InputKind, Record, RecordDetail, RecordFilter, RecordKind, SimulatedRun};
use crate::verdict::Outage;
use crate::view::{self, names};

/// The maximum number of events in a causal chain.
const CHAIN_LENGTH_MAX: usize = 64;

/// A step in a causal chain.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CausalStep {
    /// The index of the trace record that describes the step. [`view::record_caption`] returns its caption.
    pub record: usize,
}

impl CausalStep {
    /// Describes the input that triggered the step, such as `on RequestVote from S3`. Returns `None` unless the
    /// input is a timer or a message from another node.
    #[must_use]
    pub fn input(self, run: &dyn SimulatedRun, lang: Lang) -> Option<String> {
        let (trace, spec) = (run.trace(), run.spec());
        let first = trace.event(trace.event_of(self.record)).first()?;
        if let RecordDetail::Timer { timer } | RecordDetail::Hand { timer, .. } = first.detail() {
            let timer = spec.timers.get(usize::from(timer))?.label.get(lang);
            return Some(said!(lang, "timer: {timer}", timer));
        }
        let sent = trace.records().get(first.sent()?).filter(|sent| sent.node != first.node)?;
        let (message, peer) = (names::message_type_name(spec, &sent.sends()?), sent.node);
        Some(said!(lang, "on {message} from {peer}", message, peer))
    }
}

/// Returns the last non-routine step up to `event`, followed by its causes from latest to earliest. The list is
/// empty if there is no such step yet.
#[must_use]
pub fn causes(run: &dyn SimulatedRun, outages: &[Outage], event: u32) -> Vec<CausalStep> {
    let trace = run.trace();
    let filter = RecordFilter::of(&FAULT_RECORD_KINDS).and_rules(run.spec(), NoticeLevel::Step);
    let last =
        trace.last(0..trace.records_until(event), &filter, &mut |_, record| view::has_caption(record, run));
    let Some(last) = last.map(|last| trace.event_of(last)) else { return Vec::new() };
    let links =
        trace.links(last).take_while(|link| matches!(link.input, InputKind::Message | InputKind::DiskWrite));
    let mut events =
        Vec::from_iter([last].into_iter().chain(links.map(|link| link.cause)).take(CHAIN_LENGTH_MAX));
    let timer = events
        .last()
        .and_then(|first| trace.link(*first))
        .filter(|link| matches!(link.input, InputKind::Timer(_)));
    events.extend(timer.and_then(|timer| {
        let is_during = |outage: &&Outage| {
            outage.shard.contains(timer.node) && outage.end_event.is_none_or(|end| timer.event <= end)
        };
        outages
            .iter()
            .filter(is_during)
            .map(|outage| outage.phases[0].from.1)
            .find(|start| *start < timer.event)
    }));
    let events = events.into_iter().filter(|event| !is_self_vote(trace.event(*event)));
    events.filter_map(|event| step_for_event(run, event)).collect()
}

/// Returns whether the event only consists of a node counting its own vote, which adds nothing to the explanation.
fn is_self_vote(event: &[Record]) -> bool {
    event.split_first().is_some_and(|(first, rest)| {
        first.kind == RecordKind::Arrive
            && first.peer == first.node
            && rest.iter().all(|it| it.kind == RecordKind::Because)
    })
}

/// Returns the causal chain's entry for `event`, which is the event's most notable trace record that has a caption.
/// The last record wins a tie.
fn step_for_event(run: &dyn SimulatedRun, event: u32) -> Option<CausalStep> {
    let trace = run.trace();
    let records = trace.event(event).iter().zip(trace.records_until(event.checked_sub(1)?)..);
    let captioned = records.filter(|(record, _)| view::has_caption(record, run));
    captioned
        .max_by_key(|(record, _)| trace.notice(record, run.spec()))
        .map(|(_, record)| CausalStep { record })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::{Scenario, from_json, gallery};
    use crate::sim::Progress;
    use crate::verdict::RunSummary;

    fn whole(scenario: &Scenario) -> Box<dyn SimulatedRun> {
        let mut run = scenario.run();
        while run.advance(10_000) == Progress::Running {}
        run
    }

    /// The chain behind the last election of a run: the name of each rule, or the kind of its record.
    fn last_election(document: &str) -> Vec<&'static str> {
        let run = whole(&from_json(document).expect("a scenario"));
        let (trace, spec) = (run.trace(), run.spec());
        let elected = trace.records().iter().rposition(Record::leads).expect("a leader");
        let name = |cause: &CausalStep| {
            let record = &trace.records()[cause.record];
            record.rule().map_or(record.kind.name(), |rule| spec.rules[usize::from(rule.code)].name)
        };
        causes(&*run, &RunSummary::of(&*run).outages, trace.event_of(elected)).iter().map(name).collect()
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
            assert_eq!(causes(&*run, &[], 0), [], "{id}");
            for event in (1..=run.trace().events_until(run.computed())).step_by(97).take(20) {
                let chain = causes(&*run, &RunSummary::of(&*run).outages, event);
                assert!(chain.is_sorted_by(|effect, cause| effect.record > cause.record), "{id}");
                for cause in chain {
                    assert!(run.trace().event_of(cause.record) <= event, "{id}");
                    let record = &run.trace().records()[cause.record];
                    assert_ne!(view::record_caption(record, &*run, Lang::En).text, "", "{id}");
                }
            }
        }
    }
}
