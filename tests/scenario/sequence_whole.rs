//! Every message between `since` and `at` is drawn, folded or named as omitted.

use super::sequence::{seen, still, texts_of};
use crate::support::fuzz::fuzz;
use crate::support::runs::any_configured_run;
use quorate::ask::Run;
use quorate::draw::{DiagramInput, TapTarget};
use quorate::model::{MessageTone, Span, Time};
use quorate::rounds::{MessageRole, RoundMessage, Rounds};
use quorate::scenario::{Scenario, from_json, gallery};
use quorate::sim::{RecordKind, RunPosition};

/// Returns the phrases of the legend that would account for a message that is not drawn. `message` is `None` for one
/// that belongs to no round and answers nothing.
fn names_for(
    sight: &DiagramInput,
    rounds: &Rounds,
    start: usize,
    message: Option<&RoundMessage>,
) -> Vec<&'static str> {
    let Some(message) = message else { return vec!["heartbeats", "routine messages"] };
    let (trace, round) = (sight.run.trace(), message.round.map(|round| &rounds.rounds[round]));
    let request = message.request.map_or(message, |request| &rounds.messages[request]);
    let is_repeated = rounds.messages.iter().any(|own| {
        own.send_record < request.send_record
            && (own.from, own.to, own.contents) == (request.from, request.to, request.contents)
    });
    let is_late = request.send_record < start || round.is_some_and(|round| round.start_record < start);
    let cases = [
        ("all but the main events", true),
        ("replies to earlier requests", is_late),
        ("copies for learners", message.role == MessageRole::Copy),
        ("some retries", is_repeated),
        (
            "routine messages",
            sight.run.spec().messages[usize::from(message.contents.code)].tone == MessageTone::Routine,
        ),
        ("log replication", round.is_some_and(|round| round.log_index.is_some())),
        ("votes that change nothing", round.is_some_and(|round| round.has_broadcast_votes())),
        (
            "connection resets",
            trace.event(trace.event_of(message.send_record)).iter().any(|own| own.kind == RecordKind::Crash),
        ),
    ];
    cases.into_iter().filter(|(_, applies)| *applies).map(|(name, _)| name).collect()
}

/// Returns the number of messages that are drawn, folded and named. Panics if there is any other.
fn account_for_messages(scenario: &Scenario, since: Time, at: Time) -> [usize; 3] {
    seen(scenario, &mut *Run::of(scenario).cluster, RunPosition::Time(at), |mut sight| {
        // At this width, no nodes share a lane.
        sight.size.0 = 550.0;
        let (sequence, trace, spec) =
            (still(scenario, &sight, Some(since)), sight.run.trace(), sight.run.spec());
        assert!(!sequence.overflows());
        let records = trace.records().partition_point(|record| record.at() < since)..trace.after(at);
        let rounds = Rounds::from_records(sight.run, 0..records.end);
        let length = sequence.size().0.max(sequence.size().1) as usize;
        let slices = (0..length).step_by(120).map(|start| start as f64..start as f64 + 121.0);
        let targets: Vec<TapTarget> =
            slices.flat_map(|slice| sequence.draw(&sight, slice).things).map(|thing| thing.target).collect();
        let is_drawn = |record: usize| {
            trace
                .message(&trace.records()[record], spec)
                .is_some_and(|name| targets.contains(&TapTarget::Message(name)))
        };

        let legend = texts_of(&[sequence.draw_legend()])
            .into_iter()
            .map(|(text, _)| text)
            .collect::<Vec<_>>()
            .join(" ");
        let texts = texts_of(&sequence.draw_complete(&sight).under);
        let folds = texts.iter().filter(|(text, _)| {
            [" more rounds ", " more messages ", " omitted"].iter().any(|part| text.contains(part))
        });
        let folds: Vec<f64> =
            folds.map(|(_, area)| area[usize::from(sequence.is_vertical())] * sequence.zoom()).collect();
        // A fold replaces whole rounds and whole pairs of a request and its reply.
        let origin = |own: &RoundMessage| match (own.round, own.request) {
            (Some(round), _) => rounds.rounds[round].start_record,
            (None, request) => {
                request.map_or(own.send_record, |request| rounds.messages[request].send_record)
            }
        };
        let drawn: Vec<usize> =
            rounds.messages.iter().filter(|own| is_drawn(own.send_record)).map(origin).collect();
        let is_folded = |own: usize| {
            let position = |record: Option<&usize>| sequence.position_of_record(*record?);
            let before = position(drawn.iter().filter(|other| **other < own).max()).unwrap_or(0.0);
            let after = position(drawn.iter().filter(|other| **other > own).min()).unwrap_or(f64::MAX);
            folds.iter().any(|fold| (before - 30.0..after).contains(fold))
        };

        let mut counts = [0; 3];
        for (record, sent) in trace.of_kind(RecordKind::Send).filter(|(record, _)| records.contains(record)) {
            let message = rounds.messages.iter().find(|own| own.send_record == record);
            let is_named = || {
                names_for(&sight, &rounds, records.start, message).iter().any(|name| legend.contains(name))
            };
            let fate = [is_drawn(record), message.is_some_and(|own| is_folded(origin(own))), is_named()];
            match fate.iter().position(|applies| *applies) {
                Some(fate) => counts[fate] += 1,
                None => assert!(
                    sent.node == sent.peer,
                    "{} from {since:?} to {at:?}: {}\n{legend}",
                    scenario.id,
                    trace.line(sent, spec)
                ),
            }
        }
        counts
    })
}

#[test]
fn every_message_of_a_random_range_is_accounted_for() {
    let totals = std::sync::Mutex::new([0; 3]);
    fuzz(120, any_configured_run, |text, random| {
        let mut scenario = from_json(text).expect("a scenario");
        scenario.duration = Span::ms(1_200);
        let since = random.below(800) as u64;
        let counts =
            account_for_messages(&scenario, Time::ms(since), Time::ms(since + random.below(400) as u64));
        totals.lock().expect("a lock").iter_mut().zip(counts).for_each(|(total, count)| *total += count);
    });
    let totals = totals.into_inner().expect("a lock");
    assert!(totals.iter().all(|total| *total > 500), "{totals:?}");
}

#[test]
fn every_message_of_a_story_is_accounted_for() {
    for (_, scenario) in gallery().iter().filter(|(_, scenario)| scenario.instances() <= 12) {
        account_for_messages(scenario, Time(0), Time(scenario.duration.0.min(Span::ms(1_500).0)));
    }
}
