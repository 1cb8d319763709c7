//! Finds the step that went wrong in a failed run of a script.
//!
//! A violation is often detected long after the mistake, and at another node. This module replays the run and checks
//! each step against the rules of the exercises. A *step* is one call of a node's handler. The checks rely on the state that
//! nodes report and on which message caused which step, so scripts may name their messages freely. Before a node is
//! blamed, `misstatements` checks whether it received incorrect information.
//!
//! These checks explain a failure that has already been detected. Only the `replies` module can make a test fail.
//!
//! The checks have a work limit. To find the line that changed a log or a vote, the step is repeated in a separate
//! runtime in which that state is read-only.

crate::model::translations!(crate::diagnosis);

mod clients;
mod elections;
mod fields;
mod finding;
mod history;
mod logs;
mod misstatements;
mod proposals;
pub(crate) mod replies;
mod stalls;

use crate::model::{Lang, NodeId, Text, Time, said};
use crate::scenario::exercises::exercise_of;
use crate::scenario::{Claim, EventPattern, LocalizedText, OccurrenceIndex, Scenario};
use crate::script::replay::{EVENTS_MAX, HandlerCall, Replay};
use crate::sim::{FaultType, SimulatedRun};
use finding::FaultyStep;
use history::HandlerHistory;
use std::cell::Cell;

/// Examines one step for one kind of mistake.
type Check = for<'a> fn(&HandlerHistory<'a>, &'a HandlerCall) -> Option<FaultyStep<'a>>;

/// Checks for unsafe steps. The rule that is broken first is reported, because later ones may be consequences.
const SAFETY: &[Check] = &[
    elections::lost_term,
    elections::second_vote,
    elections::stale_vote,
    elections::unelected_leader,
    logs::stale_append,
    logs::removal,
    logs::mismatch,
    logs::untruncated_conflict,
    logs::early_commit,
    logs::follower_commit,
    proposals::second_vote,
    proposals::wrong_decision_announced,
    proposals::missing_quorum,
    clients::early_reply,
    clients::unsafe_read,
    clients::wrong_result,
];

/// Checks for steps that prevent progress, with the most specific first.
const PROGRESS: &[Check] = &[
    stalls::ignored_term,
    stalls::needless_step_down,
    stalls::uncounted_votes,
    stalls::refused_vote,
    stalls::no_timer,
    stalls::needless_election,
    logs::missed_commit,
    logs::lagging_commit,
    clients::no_reply,
    logs::lagging_log,
    proposals::uncounted_votes,
    proposals::unknown_decision,
    proposals::refused_vote,
    proposals::no_retry,
    stalls::no_leader,
];

/// Checks for steps that cause an unnecessary election.
const STABILITY: &[Check] = &[
    stalls::ignored_term,
    stalls::needless_step_down,
    stalls::no_timer,
    stalls::ignored_leader,
    stalls::election_without_timeout,
    stalls::needless_election,
];

/// The maximum number of steps that all checks together may visit. Their nested scans run without yielding, so they
/// could otherwise freeze the page.
const VISITS_MAX: u32 = 20_000_000;

/// The step that caused a script's run to fail, with an explanation and the source line.
#[derive(Clone, Debug)]
pub(crate) struct Diagnosis {
    pub event: u32,
    pub at: Time,
    /// The node that took the step.
    pub node: NodeId,
    /// What the node does, in one sentence.
    pub fact: LocalizedText,
    details: Vec<LocalizedText>,
    /// The rule of the exercise. A script without an exercise may follow other rules.
    rule: Option<Text>,
    pub line: Option<u32>,
}

impl Diagnosis {
    /// Diagnoses the first violation of a run. If there is none, call this only for a run that has failed a test
    /// requirement.
    pub fn of(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Self> {
        let source = scenario.script()?;
        let exercise = exercise_of(source).map(|exercise| exercise.id);
        let violation = run.violations().first();
        let is_defect = crate::script::defect(run).is_some_and(|(_, defect)| Some(defect) == violation);
        let loses_disk =
            run.faults().iter().any(|fault| matches!(fault.kind, FaultType::Crash { amnesia: true, .. }));
        // A script error has its own report, and even a correct script can fail after losing a disk.
        if is_defect || loses_disk || violation.map_or(exercise.is_none(), |it| it.event > EVENTS_MAX) {
            return None;
        }
        if violation.is_none() && replies::forbidden_reply(scenario, run).is_some() {
            return None;
        }
        let exceeded = unmet_claim(scenario, run)
            .filter(|claim| claim.exceeded(&OccurrenceIndex::of(&[*claim], run), run).is_some());
        let replay =
            Replay::from_run(&scenario.settings, run, violation.map_or(run.trace().events(), |it| it.event))?;
        let budget = Cell::new(VISITS_MAX);
        let history = HandlerHistory::new(&replay.handler_calls, run, exercise, source, &budget);
        let FaultyStep { step, fact, details, rule, line, probe, field, .. } =
            find(&history, exceeded, replay.is_complete)?;
        Some(Self {
            event: step.event,
            at: step.at,
            node: step.node,
            fact,
            details,
            rule: exercise.map(|_| rule),
            line: match field {
                Some((sent, name)) => sent.line_of(&name, source),
                None => probe
                    .and_then(|probe| replay.find_line(step.index, &probe))
                    .or(line.filter(|line| !history.is_send_helper(*line)))
                    .and_then(|line| call_start(source, line)),
            },
        })
    }

    /// Returns the evidence and the broken rule, which are displayed after [`Self::fact`].
    pub fn explanation(&self, lang: Lang) -> String {
        let details = self.details.iter().map(|detail| detail.get(lang).to_owned());
        let rule = self.rule.map(|rule| said!(lang, "Rule: {rule}", rule));
        Vec::from_iter(details.chain(rule)).join(lang.marks().space)
    }
}

/// The first line of a call whose arguments span several lines. The interpreter may report any of them.
fn call_start(source: &str, line: u32) -> Option<u32> {
    let lines = Vec::from_iter(source.lines().take(line as usize));
    let start = lines
        .iter()
        .rposition(|code| !code.trim_end().ends_with(',') || code.trim_start().starts_with("node."))?;
    Some(start as u32 + 1)
}

/// Returns the first of the scenario's assertions that has failed in a run without violations. Assertions that expect
/// a violation are ignored, because the script may have been fixed.
pub(crate) fn unmet_claim(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Claim> {
    if !run.violations().is_empty() || scenario.claims.is_empty() {
        return None;
    }
    let census = OccurrenceIndex::of(&scenario.claims, run);
    scenario.claims.iter().copied().find(|claim| {
        let is_due = claim.by.is_none_or(|by| by <= run.end()) || claim.exceeded(&census, run).is_some();
        is_due && !matches!(claim.what, EventPattern::Violated(_)) && !claim.is_true(&census, run)
    })
}

/// Runs the checks that can explain this kind of failure. `exceeded` is the failed assertion, if it sets an upper
/// bound.
fn find<'a>(
    history: &HandlerHistory<'a>,
    exceeded: Option<Claim>,
    is_complete: bool,
) -> Option<FaultyStep<'a>> {
    let flood = (!is_complete && history.violation.is_none()).then(|| stalls::flood(history)).flatten();
    let steps = || history.all().take_while(|_| history.has_budget());
    let findings = |check: Check| steps().filter_map(move |step| check(history, step));
    let first_of = |checks: &[Check]| checks.iter().find_map(|check| findings(*check).next());
    let first =
        steps().find_map(|step| SAFETY.iter().find_map(|check| Some((*check, check(history, step)?))));
    // Of all the steps that break the same rule, prefer one that contributed to the failure.
    let unsafe_step = first.map(|(check, first)| {
        findings(check).find(|it| it.is_decisive && it.rule == first.rule).unwrap_or(first)
    });
    let decisive = |it: &FaultyStep<'_>| it.is_decisive;
    let has_extra_elections = exceeded.map(|claim| matches!(claim.what, EventPattern::Role { .. }));
    let found = match has_extra_elections {
        _ if history.violation.is_some() => unsafe_step.or_else(|| proposals::second_decision(history)),
        // A truncated replay cannot show that something never happens.
        _ if !is_complete => unsafe_step,
        Some(true) => unsafe_step.filter(decisive).or_else(|| first_of(STABILITY)),
        Some(false) => findings(clients::logged_read).next().or(unsafe_step),
        None => unsafe_step.filter(decisive).or_else(|| first_of(PROGRESS)),
    };
    let found = found.filter(|_| history.has_budget()).or(flood)?;
    let suspect =
        misstatements::wrong_term_or_weight(history, found.step).filter(|_| !found.has_suspect_message);
    Some(found.unless_misled(history, suspect))
}
