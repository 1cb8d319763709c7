//! Finds the step that went wrong in a failed run of a script.
//!
//! A violation is often detected long after the mistake, and at another node. This module replays the run and checks
//! each step against the rules of the exercises. The checks use the state that nodes show, and which message caused which
//! step, so messages may have any names. They only explain a failure, and never decide whether a test fails.

crate::model::translations!(crate::diagnosis);

mod clients;
mod elections;
mod finding;
mod history;
mod logs;
mod proposals;
mod stalls;

use crate::model::{Lang, NodeId, Outcome, Text, Time, said};
use crate::scenario::exercises::exercise_of;
use crate::scenario::{Scenario, Words};
use crate::script::replay::{EVENTS_MAX, Replay, Step};
use crate::sim::{Cluster, FaultKind};
use finding::Finding;
use history::History;

type Check = for<'a> fn(&History<'a>, &'a Step) -> Option<Finding<'a>>;

/// Checks for unsafe steps. The rule that is broken first is reported, because later ones may be consequences.
const SAFETY: &[Check] = &[
    elections::lost_term,
    elections::second_vote,
    elections::stale_vote,
    elections::unelected_leader,
    logs::stale_append,
    logs::removal,
    logs::mismatch,
    logs::early_commit,
    logs::follower_commit,
    proposals::second_vote,
    proposals::missing_quorum,
    clients::early_reply,
    clients::unsafe_read,
    clients::wrong_result,
];

/// Checks for steps that prevent progress, with the most specific first.
const PROGRESS: &[Check] = &[
    clients::logged_read,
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

/// The step that went wrong.
#[derive(Clone, Debug)]
pub(crate) struct Diagnosis {
    pub event: u32,
    pub at: Time,
    /// The node that took the step.
    pub node: NodeId,
    /// What the node does, in one sentence.
    pub fact: Words,
    details: Vec<Words>,
    /// The rule of the exercise. A script without an exercise may follow other rules.
    rule: Option<Text>,
    pub line: Option<u32>,
}

impl Diagnosis {
    /// Diagnoses the first violation of a run. Without one, the caller must know that a requirement is not met.
    pub fn of(scenario: &Scenario, run: &dyn Cluster) -> Option<Self> {
        let exercise = exercise_of(scenario.script()?).map(|exercise| exercise.id);
        let violation = run.violations().first();
        let is_defect = crate::script::defect(run).is_some_and(|(_, defect)| Some(defect) == violation);
        let loses_disk = run
            .plan()
            .faults
            .iter()
            .any(|fault| matches!(fault.kind, FaultKind::Crash { amnesia: true, .. }));
        if is_defect || loses_disk || violation.map_or(exercise.is_none(), |it| it.event > EVENTS_MAX) {
            return None;
        }
        let replay =
            Replay::of(&scenario.settings, run, violation.map_or(run.trace().events(), |it| it.event))?;
        let history = History::new(&replay.steps, run, exercise);
        let Finding { step, fact, details, rule, line, probe, .. } = find(&history, replay.is_complete)?;
        Some(Self {
            event: step.event,
            at: step.at,
            node: step.node,
            fact,
            details,
            rule: exercise.map(|_| rule),
            line: probe
                .and_then(|probe| replay.line(step.index, &probe))
                .or(line)
                .and_then(|line| call_start(scenario.script()?, line)),
        })
    }

    /// The sentences that follow the fact: the evidence, and the rule.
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

fn find<'a>(history: &History<'a>, is_complete: bool) -> Option<Finding<'a>> {
    let is_violated = history.violation.is_some();
    // A rejected read or write is a failure that explains itself.
    if !is_violated && history.all().flat_map(|step| &step.replies).any(|it| it.outcome == Outcome::Refused) {
        return None;
    }
    let findings = |check: Check| history.all().filter_map(move |step| check(history, step));
    let first =
        history.all().find_map(|step| SAFETY.iter().find_map(|check| Some((*check, check(history, step)?))));
    match first {
        Some((check, first)) if is_violated => {
            let rule = first.rule;
            findings(check).find(|it| it.is_decisive && it.rule == rule).or(Some(first))
        }
        Some((_, first)) => Some(first),
        None if is_violated => proposals::second_decision(history),
        None if is_complete => PROGRESS.iter().find_map(|check| findings(*check).next()),
        None => stalls::flood(history),
    }
}
