//! Checks a script's run against the rules of its exercise, and finds the step that went wrong.
//!
//! A violation is often detected long after the mistake, at another node, or not at all. This module replays the run and
//! checks each *step*, which is one call of a node's handler. The checks rely on the state that nodes report and on
//! which message caused which step, so scripts may name their messages freely. Before a node is blamed, `misstatements`
//! checks whether it received incorrect information.
//!
//! `SAFETY` and `ROLES` are Raft's rules. They are checked in every run of a Raft exercise's test, so they must never
//! accuse a correct script. The first broken rule is the diagnosis. The other lists only explain a run that has already
//! failed.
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
mod roles;
mod stalls;

use crate::model::{Lang, NodeId, Text, Time, said};
use crate::scenario::exercises::exercise_of;
use crate::scenario::{Claim, EventPattern, LocalizedText, OccurrenceIndex, Scenario};
use crate::script::replay::{EVENTS_MAX, HandlerCall, Recording, Replay};
use crate::sim::{FaultKind, SimulatedRun};
use finding::FaultyStep;
use history::HandlerHistory;
use std::cell::Cell;

/// Examines one step for one kind of mistake.
type Check = for<'a> fn(&HandlerHistory<'a>, &'a HandlerCall) -> Option<FaultyStep<'a>>;

/// The name of the test's check that no step breaks a rule.
pub(crate) const RULES_CHECK: Text = text!("Every step follows Raft’s rules");

/// The rules whose breach is unsafe. They also explain a violation by a script that is no Raft exercise.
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
];

/// The remaining rules of Figure 2 of the Raft paper.
const ROLES: &[Check] = &[
    roles::ignored_term,
    roles::kept_role,
    roles::needless_step_down,
    roles::ignored_leader,
    roles::false_heartbeat,
    roles::refused_vote,
    roles::no_timer,
    roles::extended_timeout,
    roles::missed_restart,
    roles::lost_commit,
];

/// Checks for steps that are usually unsafe, but that a correct script could justify.
const SUSPICIOUS: &[Check] = &[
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

/// The result of checking a run against Raft's rules.
pub(crate) enum RuleCheck {
    /// The script is no Raft exercise, or the run does not show enough of what it does.
    Unchecked,
    /// A step hides what its node does, so it may have broken a rule.
    Hidden,
    Followed,
    /// The time at which a rule is first broken. The diagnosis may blame an earlier step.
    Broken(Time, Box<Diagnosis>),
}

pub(crate) fn is_raft_exercise(id: &str) -> bool {
    matches!(id, "election" | "log" | "reads")
}

impl RuleCheck {
    pub(crate) fn of(scenario: &Scenario, run: &dyn SimulatedRun, recording: &Recording) -> Self {
        let result = examine(scenario, run, recording, |history, replay| {
            if history.is_raft() && history.has_hidden_step() {
                return Some(Self::Hidden);
            }
            (history.is_raft() && history.is_observable()).then(|| {
                let found = first_finding(history, &[SAFETY, ROLES]).filter(|_| history.has_budget());
                found.map_or(Self::Followed, |(step, found)| {
                    Self::Broken(step.at, Box::new(Diagnosis::new(history, replay, found)))
                })
            })
        });
        result.unwrap_or(Self::Unchecked)
    }

    pub(crate) fn broken(self) -> Option<(Time, Diagnosis)> {
        if let Self::Broken(at, found) = self { Some((at, *found)) } else { None }
    }
}

/// Replays a run up to its first violation, and passes its steps to `judge`.
fn examine<T>(
    scenario: &Scenario,
    run: &dyn SimulatedRun,
    recording: &Recording,
    judge: impl for<'a> FnOnce(&HandlerHistory<'a>, &Replay) -> Option<T>,
) -> Option<T> {
    let (source, violation) = (scenario.script()?, run.violations().first());
    let is_defect = crate::script::defect(run).is_some_and(|(_, defect)| Some(defect) == violation);
    let loses_disk =
        run.faults().iter().any(|fault| matches!(fault.kind, FaultKind::Crash { amnesia: true, .. }));
    // A script error has its own report, and even a correct script can fail after losing a disk.
    if is_defect || loses_disk {
        return None;
    }
    let until = violation.map_or(run.trace().events(), |it| it.event);
    let replay = Replay::from_run(&scenario.settings, run, until, recording)?;
    let (exercise, budget) = (exercise_of(source).map(|exercise| exercise.id), Cell::new(VISITS_MAX));
    judge(&HandlerHistory::new(&replay.handler_calls, run, exercise, source, &budget), &replay)
}

impl Diagnosis {
    /// Diagnoses the first violation of a run. If there is none, call this only for a run that has failed a test
    /// requirement.
    pub(crate) fn of(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Self> {
        let is_hopeless = match run.violations().first() {
            Some(violation) => violation.event > EVENTS_MAX,
            None => {
                exercise_of(scenario.script()?).is_none() || replies::forbidden_reply(scenario, run).is_some()
            }
        };
        if is_hopeless {
            return None;
        }
        let exceeded = unmet_claim(scenario, run)
            .filter(|claim| claim.exceeded(&OccurrenceIndex::of(&[*claim], run), run).is_some());
        examine(scenario, run, &Recording::default(), |history, replay| {
            let roles = if history.is_raft() && history.is_observable() { ROLES } else { &[] };
            let first = first_finding(history, &[SAFETY, roles, SUSPICIOUS]);
            let found = explain(history, first.map(|(_, found)| found), exceeded, replay.is_complete)?;
            Some(Self::new(history, replay, found))
        })
    }

    /// Diagnoses a run whose only possible failure is that it breaks one of Raft's rules.
    pub(crate) fn of_broken_rule(scenario: &Scenario, run: &dyn SimulatedRun) -> Option<Self> {
        RuleCheck::of(scenario, run, &Recording::default()).broken().map(|(_, found)| found)
    }

    fn new<'a>(history: &HandlerHistory<'a>, replay: &Replay, found: FaultyStep<'a>) -> Self {
        let suspect =
            misstatements::wrong_term_or_weight(history, found.step).filter(|_| !found.has_suspect_message);
        let FaultyStep { step, fact, details, rule, line, probe, field, .. } =
            found.unless_misled(history, suspect);
        let source = history.source;
        Self {
            event: step.event,
            at: step.at,
            node: step.node,
            fact,
            details,
            rule: history.exercise.map(|_| rule),
            line: match field {
                Some((sent, name)) => sent.line_of(&name, source),
                None => probe
                    .and_then(|probe| replay.find_line(step.index, &probe))
                    .or(line.filter(|line| !history.is_send_helper(*line)))
                    .and_then(|line| call_start(source, line)),
            },
        }
    }

    /// Returns the evidence and the broken rule, which are displayed after [`Self::fact`].
    pub(crate) fn explanation(&self, lang: Lang) -> String {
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

/// Finds the first step that fails a check, because later ones may be consequences. The finding may blame an
/// earlier step.
fn first_finding<'a>(
    history: &HandlerHistory<'a>,
    lists: &[&[Check]],
) -> Option<(&'a HandlerCall, FaultyStep<'a>)> {
    history.all().take_while(|_| history.has_budget()).find_map(|step| {
        Some((step, lists.iter().copied().flatten().find_map(|check| check(history, step))?))
    })
}

/// Explains a failure by the `first` wrong step, or else by the checks for this kind of failure. `exceeded` is the
/// failed assertion, if it sets an upper bound.
fn explain<'a>(
    history: &HandlerHistory<'a>,
    first: Option<FaultyStep<'a>>,
    exceeded: Option<Claim>,
    is_complete: bool,
) -> Option<FaultyStep<'a>> {
    let flood = (!is_complete && history.violation.is_none()).then(|| stalls::flood(history)).flatten();
    let first_of =
        |checks: &[Check]| checks.iter().find_map(|check| Some(first_finding(history, &[&[*check]])?.1));
    let found = first.or_else(|| match exceeded.map(|claim| claim.what) {
        _ if history.violation.is_some() => proposals::second_decision(history),
        // A truncated replay cannot show that something never happens.
        _ if !is_complete => None,
        Some(EventPattern::Role { .. }) => first_of(STABILITY),
        Some(_) => first_of(&[clients::logged_read]),
        None => first_of(PROGRESS),
    });
    found.filter(|_| history.has_budget()).or(flood)
}
