//! Everything that an answer cites is held against fresh runs of the two scenarios.

use crate::support::fuzz::{Random, fuzz};
use crate::support::runs::{fault, finished};
use crate::support::session::Apply;
use quorate::cause::{Reason, VotesBar};
use quorate::critical_path::TimeBar;
use quorate::model::{Lang, NodeId, NodeSet};
use quorate::rounds::{RoundResult, Rounds, VoterResponse};
use quorate::scenario::{Parameter, Scenario, from_json, gallery, to_json};
use quorate::session::{Open, Session, WhatChanged};
use quorate::sim::{FaultKind, RecordDetail, SimulatedRun};
use quorate::verdict::{RunOutcome, RunSummary};
use serde_json::{Value, json};
use std::cell::Cell;
use std::rc::Rc;

/// Makes one random edit, or returns `None` if the scenario does not allow it.
fn random_edit(scenario: &Scenario, random: &mut Random) -> Option<Scenario> {
    let nodes = scenario.weights.len();
    let parameter = match random.below(7) {
        0 | 1 => Parameter::Weight(NodeId(random.below(nodes) as u8)),
        2 => Parameter::Threshold(None),
        3 => Parameter::Setting(random.below(scenario.spec().settings.len())),
        4 => Parameter::Fault(random.below(scenario.faults.len())),
        _ => {
            let mut document: Value = serde_json::from_str(&to_json(scenario)).expect("JSON");
            let faults = document["faults"].as_array().cloned().unwrap_or_default();
            document["faults"] = json!([faults, vec![fault(random, nodes)]].concat());
            return from_json(&document.to_string()).ok();
        }
    };
    let (range, value) = (parameter.range(scenario)?, parameter.value(scenario)?);
    let value = *random.pick(&[value / 2, value + 1, 2 * value, 3 * value]);
    from_json(&to_json(&parameter.with(scenario, value.clamp(*range.start(), *range.end()))?)).ok()
}

fn answer(original: &Scenario, edited: &Scenario) -> Option<Rc<WhatChanged>> {
    let mut session = Session::new(edited.clone(), None);
    session.apply(Open::MadeFrom(Box::new(original.clone())));
    session.compute_to_completion();
    session.what_changed().cloned()
}

/// Returns the nodes that a sentence lists just before any of `endings`, such as “ are down”.
fn subjects(sentence: &str, endings: &[&str]) -> NodeSet {
    let starts = endings.iter().filter_map(|ending| Some(sentence.split_once(ending)?.0));
    let words = starts.flat_map(|start| {
        start.rsplit([' ', ',']).filter(|word| !["", "and"].contains(word)).map_while(NodeId::parse)
    });
    words.collect()
}

fn check_reason(reason: &Reason, run: &dyn SimulatedRun) {
    let (records, sentence) = (run.trace().records(), reason.sentence(Lang::En));
    assert!(
        reason.evidence.is_sorted() && reason.evidence.iter().all(|index| *index < records.len()),
        "{sentence}"
    );
    assert!(!reason.sentence(Lang::Zh).contains('{') || sentence.contains('{'), "{sentence}");
    let faults = reason.evidence.iter().filter_map(|index| {
        if let RecordDetail::Fault { which, opens: true } = records[*index].detail() {
            Some(&run.faults()[which])
        } else {
            None
        }
    });
    let crashed: NodeSet = faults
        .clone()
        .filter_map(|own| if let FaultKind::Crash { node, .. } = own.kind { Some(node) } else { None })
        .collect();
    let paused: NodeSet = faults
        .filter_map(|own| if let FaultKind::Pause { node } = own.kind { Some(node) } else { None })
        .collect();
    // The witness of a check has its own words, and cites the event in which the check fails.
    if sentence.contains(", so ") && run.violations().is_empty() && !sentence.contains(": ") {
        assert!(subjects(&sentence, &[" is down", " are down"]).minus(crashed).is_empty(), "{sentence}");
        assert!(subjects(&sentence, &[" is paused", " are paused"]).minus(paused).is_empty(), "{sentence}");
    }
    let holders = sentence
        .split_once("reaches only ")
        .map(|(_, rest)| rest.split([' ', ',']).filter(|word| !["", "and"].contains(word)));
    for holder in holders.into_iter().flat_map(|words| words.map_while(NodeId::parse)) {
        let is_involved = |index: &usize| [records[*index].node, records[*index].peer].contains(&holder);
        assert!(reason.evidence.iter().any(is_involved), "{holder}: {sentence}");
    }
}

fn check_votes_bar(bar: &VotesBar, run: &dyn SimulatedRun) {
    let (records, text) = (run.trace().records(), bar.describe(Lang::En));
    assert_eq!(records[bar.start_record].at(), bar.period.0, "{text}");
    let all = Rounds::from_records(run, 0..records.len());
    let tallies = all
        .rounds
        .iter()
        .filter(|round| round.start_record == bar.start_record)
        .filter_map(|round| round.tally());
    let results = Vec::from_iter(
        tallies.map(|tally| (tally.result, tally.node, (tally.count.votes, tally.count.total))),
    );
    assert!(
        bar.result == RoundResult::Open || results.contains(&(bar.result, bar.requester, bar.votes)),
        "{text}: {results:?}"
    );
    for segment in bar.segments.iter().filter(|own| own.answer == VoterResponse::Down) {
        let is_stopped = |fault: &&quorate::sim::Fault| fault.kind.node() == Some(segment.node);
        assert!(
            run.faults()
                .iter()
                .filter(is_stopped)
                .any(|fault| fault.until.is_none_or(|until| until >= bar.period.0)),
            "{text}"
        );
    }
}

fn check_time_bar(bar: &TimeBar, run: &dyn SimulatedRun) {
    let (summary, text) = (RunSummary::of(run), bar.describe_parts(Lang::En));
    match bar.write {
        Some(write) => assert!(summary.requests.contains(&write), "{text}"),
        None => assert!(
            summary.outages.iter().any(|own| (own.start_time(), own.until) == (bar.from, bar.until)),
            "{text}"
        ),
    }
    assert_eq!(bar.parts.iter().map(|part| part.length().0).sum::<u64>(), bar.length().0, "{text}");
    assert!(
        bar.parts.iter().filter_map(|part| part.event).all(|event| event <= run.trace().events()),
        "{text}"
    );
}

#[test]
fn an_answer_to_random_edits_cites_only_the_two_displayed_runs() {
    let checked = std::panic::AssertUnwindSafe([const { Cell::new(0) }; 3]);
    let count = |kind: usize| checked[kind].set(checked[kind].get() + 1);
    let ids = Vec::from_iter(
        gallery()
            .iter()
            .filter(|(_, one)| !one.has_script() && one.cluster.is_none())
            .map(|(id, _)| id.to_string()),
    );
    fuzz(
        300,
        |random| random.pick(&ids).clone(),
        |id, random| {
            let original = quorate::scenario::find(id).expect("a scenario").without_annotations();
            let edited = (0..=random.below(3))
                .fold(original.clone(), |own, _| random_edit(&own, random).unwrap_or(own));
            let Some(changed) = answer(&original, &edited) else { return };
            let (cause, runs) = (&changed.cause, [&original, &edited].map(finished));
            for reason in cause.reason.iter().chain(&cause.cost_reason) {
                check_reason(reason, &*runs[usize::from(!reason.is_of_original)]);
                let reversed = answer(&edited, &original).and_then(|reversed| reversed.cause.reason.clone());
                let reversed = reversed.filter(|own| own.is_of_original == reason.is_of_original);
                assert_ne!(
                    reversed.map(|own| own.clause),
                    Some(reason.clause.clone()),
                    "it holds in both runs"
                );
                count(0);
            }
            for (bar, run) in cause.votes_bars.iter().flatten().zip(&runs) {
                check_votes_bar(bar, &**run);
                count(1);
            }
            for (bar, run) in cause.time_bars.iter().flatten().zip(&runs) {
                bar.iter().for_each(|bar| check_time_bar(bar, &**run));
                count(2);
            }
            let has_gain =
                changed.comparison.trade_off(Lang::En).is_some_and(|line| line.label.contains("gain"));
            assert!(!has_gain || RunOutcome::of(&*runs[1]) > RunOutcome::Unsafe, "{}", to_json(&edited));
        },
    );
    assert!(checked.iter().all(|count| count.get() > 50), "{:?}", checked.0);
}
