//! What is reported about random runs is checked against their histories, against each other, and against further runs.

use crate::support::fuzz::{Random, fuzz};
use crate::support::runs::any_configured_run;
use quorate::ask::{self, Run};

use quorate::model::{self, Lang, NodeSet, OutageCause, Span, Time};
use quorate::scenario::{Parameter, Scenario, from_json};
use quorate::session::Session;
use quorate::sim::{Fault, FaultKind, RecordDetail, RecordKind, SimulatedRun};
use quorate::sweep::{RangeSearch, RunOutcome, Sweep};
use quorate::tell::Narration;
use quorate::verdict::{RequestSummary, RunSummary};
use serde_json::{Value, json};
use std::cell::{Cell, RefCell};

/// Checks many runs, and reports all that are wrong.
fn check(
    inputs: u64,
    text: fn(&mut Random) -> String,
    wrong: impl Fn(&Scenario, &mut Random) -> Option<String>,
) {
    let found = RefCell::new(Vec::new());
    fuzz(inputs, text, |text, random| {
        let why = wrong(&from_json(text).expect("a scenario"), random);
        found.borrow_mut().extend(why.map(|why| format!("{why}: {text}")));
    });
    let found = found.into_inner();
    assert!(found.is_empty(), "{} of {inputs}:\n{}", found.len(), found.join("\n"));
}

fn is_of_shard(write: &RequestSummary, shard: NodeSet, run: &dyn SimulatedRun) -> bool {
    let shards = quorate::check::shards(run);
    let mut keys = write.operation.command.op.writes().into_iter().flatten();
    shards.len() == 1 || keys.any(|key| shards[usize::from(key.0) % shards.len()] == shard)
}

/// Whether a fault affects a node that a request was sent to, or that works on it. A node that is back needs a moment to catch up.
fn is_on_path(fault: &Fault, write: &RequestSummary, run: &dyn SimulatedRun) -> bool {
    let (from, until) = (write.operation.called, write.ended_at().unwrap_or(run.end()));
    // A lease that the fault has left behind must expire first.
    let has_locks = ["lock-service", "majority-lock"].contains(&run.spec().id);
    let recovery = Span::ms(if has_locks { 800 } else { 200 });
    if fault.from > until || fault.until.is_some_and(|end| end + recovery < from) {
        return false;
    }
    let is_own = |record: &&quorate::sim::Record| matches!(record.detail(), RecordDetail::Call { command, .. } if command == write.operation.command);
    let asked: NodeSet = run
        .trace()
        .of_kind(RecordKind::Call)
        .map(|(_, record)| record)
        .filter(is_own)
        .map(|record| record.node)
        .collect();
    // Proposers take turns in Tendermint, and a lock's client asks its servers in turn.
    let asks_all = has_locks || run.spec().id == "tendermint";
    let led =
        RunSummary::of(run).leaders.iter().filter(|one| one.from.0 <= until).map(|one| one.node).next_back();
    let path = if asks_all { NodeSet::full(run.rule().nodes()) } else { asked.or(led.into_iter().collect()) };
    let is_cut = |side: &NodeSet| !path.and(*side).is_empty();
    match &fault.kind {
        FaultKind::Crash { node, .. }
        | FaultKind::Pause { node }
        | FaultKind::AgentPause { node }
        | FaultKind::DiskStall { node } => path.contains(*node),
        FaultKind::Partition { groups } => {
            let rest =
                groups.iter().fold(NodeSet::full(run.rule().nodes()), |rest, group| rest.minus(*group));
            groups.iter().any(is_cut)
                || (0..run.rule().phases()).any(|phase| !run.rule().is_quorum(phase, rest))
        }
        FaultKind::Cut { from, to } | FaultKind::Slow { from, to, .. } => is_cut(from) || is_cut(to),
        FaultKind::Loss { .. } | FaultKind::Jump { .. } => true,
    }
}

fn outages_agree_with_the_history(inputs: u64) {
    let counts = Cell::new([0; 3]);
    check(inputs, any_configured_run, |scenario, _| {
        let run = Run::of(scenario).cluster;
        let summary = RunSummary::of(&*run);
        let writes = || summary.requests.iter().filter(|request| request.is_write());
        let mut seen = counts.get();
        for outage in &summary.outages {
            seen[usize::from(outage.cause() == OutageCause::Other)] += 1;
            assert!(outage.start_time() < outage.until && outage.until <= run.end(), "{outage:?}");
            let is_inside = |write: &&RequestSummary| {
                let done = write.operation.returned.filter(|(.., outcome)| *outcome == model::Outcome::Done);
                write.operation.called >= outage.start_time()
                    && done.is_some_and(|(at, ..)| at <= outage.until)
            };
            if let Some(write) =
                writes().filter(is_inside).find(|write| is_of_shard(write, outage.shard, &*run))
            {
                return Some(format!("{write:?} succeeds in {outage:?}"));
            }
        }
        // Start-up is no outage, and a Byzantine node or a change of weights is no fault.
        let started = writes().find_map(|write| write.succeeded_at()).unwrap_or(run.end());
        let loses_messages =
            run.plan().faults.iter().any(|fault| matches!(fault.kind, FaultKind::Loss { .. }));
        let is_plain = !loses_messages
            && scenario.clients.len() == 1
            && scenario.twins.is_empty()
            && scenario.changes.is_empty();
        let mut timed_out = writes()
            .filter(|write| is_plain && write.first_timeout_at.is_some() && write.operation.called > started);
        let unexplained = timed_out.find(|write| {
            seen[2] += 1;
            let (from, until) = (write.operation.called, write.ended_at().unwrap_or(run.end()));
            // The other nodes learn of a new leader one round trip later.
            let overlaps = |outage: &quorate::verdict::Outage| {
                outage.start_time() <= until
                    && from <= outage.until + run.plan().round_trip()
                    && is_of_shard(write, outage.shard, &*run)
            };
            // A held lock is no outage. One client can wait for it too, since the nodes that it has tried before still compete.
            let holds = |holder: &quorate::verdict::RolePeriod| {
                holder.from.0 <= until
                    && holder.until.is_none_or(|(end, _)| end >= from)
                    && holder.node != write.operation.node
            };
            // Such a node returns the lock at once if the grant comes too late, and never counts as its holder.
            let grants = |(_, record): (usize, &quorate::sim::Record)| {
                (from..=until).contains(&record.at())
                    && record.peer != write.operation.node
                    && record
                        .sends()
                        .is_some_and(|sent| run.spec().messages[usize::from(sent.code)].name == "Granted")
            };
            !summary.outages.iter().any(overlaps)
                && (run.spec().id != "lock-service" || !run.trace().of_kind(RecordKind::Send).any(grants))
                && !summary.lock_holders.iter().any(holds)
                && !run.plan().faults.iter().any(|fault| is_on_path(fault, write, &*run))
        });
        counts.set(seen);
        unexplained.map(|write| format!("nothing explains {:?}", write.operation))
    });
    let [known, other, timeouts] = counts.get();
    println!("{known} outages of a known cause, {other} others, {timeouts} timeouts");
    assert!(20 * other < known + other && known > inputs / 3 && timeouts > inputs / 3, "{:?}", counts.get());
}

fn all_reports_agree(inputs: u64) {
    let outcomes = RefCell::new(std::collections::BTreeSet::new());
    check(inputs, any_configured_run, |scenario, _| {
        let sample = Sweep::new(scenario, Vec::new(), 1, None).expect("a sweep").run(0).expect("a run");
        let rows = ask::compare(scenario, &json!({"protocols": [scenario.entry.id]}).to_string())
            .expect("a comparison");
        let mut session = Session::new(scenario.clone(), None);
        session.compute_to_completion();
        let (badge, lost) = (session.focused().badge(), sample.figures.lost);
        outcomes.borrow_mut().insert(sample.outcome);
        let is_alike = (&rows[0]["outcome"], &rows[0]["lost"]) == (&json!(sample.outcome), &json!(lost))
            && badge.outcome() == sample.outcome
            && (lost > Some(0)) == (sample.outcome == RunOutcome::Lost);
        // No generated fault erases a disk, so an honest cluster that violates nothing loses only what it keeps in memory.
        let is_durable = scenario.twins.is_empty() && scenario.entry.id != "redis-sentinel";
        let is_groundless = is_durable && lost > Some(0) && session.run().violations().is_empty();
        (!is_alike || is_groundless).then(|| format!("{sample:?}, {rows}, {badge:?}"))
    });
    assert!([RunOutcome::Stuck, RunOutcome::Fine].iter().all(|outcome| outcomes.borrow().contains(outcome)));
}

fn the_narrator_tells_consequences(inputs: u64) {
    check(inputs, any_configured_run, |scenario, _| {
        let run = Run::of(scenario).cluster;
        let (summary, tale) = (RunSummary::of(&*run), Narration::of(scenario, &[], true, &*run));
        let [told, zh] = [Lang::En, Lang::Zh].map(|lang| {
            let captions = tale.steps().iter().map(|stop| (stop.at, stop.caption(scenario, &*run, lang)));
            captions
                .map(|(at, caption)| (at, format!("{} {}", caption.text, caption.small)))
                .collect::<Vec<_>>()
        });
        assert!(
            told.iter().chain(&zh).all(|(_, text)| !text.trim().is_empty() && !text.contains('{')),
            "{told:?}"
        );
        let says = |part: &str| told.iter().any(|(_, text)| text.contains(part));
        let says_at = |at: Time, part: &str| told.iter().any(|(own, text)| *own == at && text.contains(part));
        let (lost, (_, ending)) = (summary.lost_values(), told.last().expect("an ending"));
        let tells_losses = lost.iter().take(20).all(|value| ending.contains(&format!("“{value}”")))
            && (lost.len() <= 20 || says(&format!("{} acknowledged writes are lost", lost.len())));
        let tells_outage = summary.longest_outages(1).iter().all(|outage| {
            // An outage that only the continued run shows has no stop of its own, so the ending must give its cause.
            let has_cause = tale
                .steps()
                .last()
                .is_some_and(|stop| !stop.caption(scenario, &*run, Lang::En).small.is_empty());
            let is_in_ending = outage.length() == Span(1) && has_cause;
            (is_in_ending || says_at(outage.start_time(), "unavailable because"))
                && (outage.end_event.is_none() || says_at(outage.until, "available again"))
        });
        let stuck = ["The cluster is stuck", "the run is reported as stuck"];
        let tells_stuck = stuck.iter().any(|part| ending.contains(part)) == summary.is_stuck();
        (!(tells_losses && tells_outage && tells_stuck))
            .then(|| format!("{tells_losses} {tells_outage} {tells_stuck}"))
    });
}

/// A short run with one or two faults, mostly of a protocol that can lose writes.
fn any_strip(random: &mut Random) -> String {
    let risky = [
        "redis-sentinel",
        "mysql-semisync",
        "postgresql-patroni",
        "kafka",
        "primary-backup",
        "three-phase-commit",
        "majority-lock",
    ];
    let is_any = random.below(5) == 0;
    let documents =
        std::iter::repeat_with(|| serde_json::from_str::<Value>(&any_configured_run(random)).expect("JSON"));
    let mut documents =
        documents.filter(|document| is_any || risky.iter().any(|id| document["protocol"] == *id));
    let mut document = documents.next().expect("a document");
    document["faults"].as_array_mut().expect("a list").truncate(2);
    if random.below(2) == 0 {
        document["faults"][0] = json!({"crash": "S1", "from": 300, "until": 310 + random.below(600)});
    }
    document["clients"] = json!([{"think": *random.pick(&[150, 300]), "target": "S1"}]);
    document["duration"] = json!(1300);
    document.to_string()
}

fn strips_miss_no_window(inputs: u64) {
    let counts = Cell::new([0; 3]);
    check(inputs, any_strip, |scenario, random| {
        let parameter =
            *random.pick(&[Parameter::Fault(0), Parameter::Fault(0), Parameter::Start(0), Parameter::End(0)]);
        let range = parameter.range(scenario).expect("a fault");
        // As many tries as the page has.
        let mut search = RangeSearch::new(scenario, parameter, range.clone(), 400).expect("a range");
        while search.advance() {}
        let (ranges, mut seen) = (search.ranges(), counts.get());
        assert!(
            ranges.iter().all(|own| own.outcome > RunOutcome::Stuck || own.color_class == "tone-bad"),
            "{ranges:?}"
        );
        let missed =
            (range.start().next_multiple_of(1_000)..=*range.end()).step_by(1_000).find_map(|value| {
                let own = ranges.iter().find(|own| own.values.contains(&value)).expect("a range");
                seen[usize::from(own.is_examined) + usize::from(own.outcome <= RunOutcome::Unsafe)] += 1;
                let outcome = (own.outcome == RunOutcome::Fine).then(|| {
                    RunOutcome::of(&*Run::of(&parameter.with(scenario, value).expect("a value")).cluster)
                });
                outcome
                    .filter(|outcome| *outcome <= RunOutcome::Unsafe)
                    .map(|outcome| format!("{outcome:?} at {parameter:?} = {value} µs in {:?}", own.values))
            });
        counts.set(seen);
        missed
    });
    let [unexamined, safe, failed] = counts.get();
    println!("{unexamined} ms are not examined, {safe} ms are safe, {failed} ms are not");
    assert!(failed > 0 && 3 * unexamined < safe, "{:?}", counts.get());
}

#[test]
fn outages_explain_timeouts_and_hide_no_success() {
    outages_agree_with_the_history(150);
}

#[test]
fn sweep_compare_and_the_badge_agree() {
    all_reports_agree(60);
}

#[test]
fn each_loss_the_longest_outage_and_a_stuck_ending_are_narrated() {
    the_narrator_tells_consequences(150);
}

#[test]
fn no_range_that_is_marked_fine_hides_a_loss_or_a_violation() {
    strips_miss_no_window(12);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn two_thousand_runs_have_outages_that_agree_with_their_histories() {
    outages_agree_with_the_history(2_000);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn two_thousand_runs_are_reported_alike() {
    all_reports_agree(2_000);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn two_thousand_runs_are_narrated_with_their_consequences() {
    the_narrator_tells_consequences(2_000);
}

#[test]
#[ignore = "slow: runs with `cargo xtask test --full`"]
fn a_hundred_strips_hide_no_loss_or_violation() {
    strips_miss_no_window(100);
}
