//! One run of a test, and its verdict.

use super::suite::Requirement;
use super::{Failure, account};
use crate::model::{Manner, NodeId, NodeSet, Span, Time};
use crate::scenario::{Census, FaultEntry, Kept, Scenario, What, words};
use crate::search::Found;
use crate::sim::{Cluster, Fault, FaultKind, Kind, Progress, Record};

/// The work of a slice, in the unit of [`Cluster::advance`].
pub(super) const SLICE: u32 = 1_024;
/// The most events in a run of an exercise.
const EVENTS_MAX: u32 = 20_000;
/// The most steps of a script in a whole test.
pub(super) const STEPS_MAX: u64 = 1_000_000_000;

pub(super) enum Verdict {
    Passed,
    Violated(Box<Found>),
    /// No property is violated, but something else is not as required.
    Unmet(Failure),
    /// A deadline of an exercise is missed, which may not happen with another seed.
    Late(Failure),
    /// A node has stopped, or floods the run. The test ends, as each further run could take as long as the limits allow.
    Fatal(Failure),
}

pub(super) struct Trial {
    scenario: Scenario,
    run: Box<dyn Cluster>,
    is_exercise: bool,
    ends_with_one_leader: bool,
    cut_off_at_commit_after: Option<Time>,
}

impl Trial {
    pub fn new(requirement: Requirement, is_exercise: bool) -> Self {
        let Requirement { scenario, ends_with_one_leader, cut_off_at_commit_after } = requirement;
        Self { run: scenario.run(), scenario, is_exercise, ends_with_one_leader, cut_off_at_commit_after }
    }

    /// Computes a slice of the run. Returns the verdict once there is one.
    pub fn advance(&mut self) -> Option<Verdict> {
        let progress = self.run.advance(SLICE);
        if let Some(violation) = self.run.violations().first().cloned() {
            if crate::script::defect(&*self.run).is_some_and(|(_, defect)| *defect == violation) {
                return Some(Verdict::Fatal(Failure::of_violation(&self.scenario, &violation)));
            }
            return Some(Verdict::Violated(Box::new(Found {
                schedule: 0,
                scenario: self.scenario.clone(),
                violation,
            })));
        }
        match progress {
            Progress::Done if self.cut_off_at_commit_after.is_some() => self.cut_off_at_commit(),
            Progress::Done if self.ends_with_one_leader => Some(self.count_leaders()),
            Progress::Done => Some(self.refusal().or_else(|| self.false_claim()).unwrap_or(Verdict::Passed)),
            Progress::Running if !self.is_exercise || self.run.trace().events() <= EVENTS_MAX => None,
            Progress::Running | Progress::TooLong => Some(Verdict::Fatal(self.flood())),
        }
    }

    /// Computes the whole run, and returns its violation.
    pub fn violation(mut self) -> Option<Box<Found>> {
        let verdict = std::iter::repeat_with(|| self.advance()).flatten().next()?;
        if let Verdict::Violated(found) = verdict { Some(found) } else { None }
    }

    /// Begins anew, with S1 cut off as soon as it has committed. No fixed time would fit every design.
    fn cut_off_at_commit(&mut self) -> Option<Verdict> {
        let (after, leader) = (self.cut_off_at_commit_after.take()?, NodeId(0));
        let is_late = |(_, commit): &(usize, &Record)| commit.node == leader && commit.at() > after;
        let from = self.run.trace().of_kind(Kind::Decide).find(is_late)?.1.at() + Span(1);
        let kind = FaultKind::Partition { groups: vec![NodeSet::only(leader)] };
        let fault = FaultEntry::new(Fault { kind, from, until: None }, Manner::Plain);
        self.scenario.edit_faults(|faults| faults.push(fault));
        self.run = self.scenario.run();
        None
    }

    /// The verdict on nodes that have used up the steps of a whole test in this run.
    pub fn exhausted(&self) -> Verdict {
        let why = words!(
            "The test was stopped after {millions} million steps because the code does too much work. Look \
             for a long loop that runs often.",
            millions = STEPS_MAX / 1_000_000
        );
        Verdict::Fatal(Failure::of_check(&self.scenario, why, self.run.computed()))
    }

    fn flood(&self) -> Failure {
        let (events, at) = (self.run.trace().events(), self.run.computed());
        let ms = at.0 / 1_000;
        let why = words!(
            "The nodes send too many messages or set too many timers: {events} events in {ms} ms.",
            events,
            ms
        );
        Failure::of_check(&self.scenario, why, at)
    }

    fn count_leaders(&self) -> Verdict {
        let run = &*self.run;
        // A script may give its leader any role name, so this asks the nodes.
        if self.scenario.nodes().filter_map(|node| run.inspect_last(node)).filter(|seen| seen.leads).count()
            == 1
        {
            return Verdict::Passed;
        }
        let why = account::joined(&[self.scenario.text.clone(), account::roles(run)]);
        Verdict::Late(Failure::of_check(&self.scenario, why, run.end()))
    }

    fn refusal(&self) -> Option<Verdict> {
        let (why, at) = account::wrong_refusal(&self.scenario, &*self.run).filter(|_| self.is_exercise)?;
        // The failure ends here, and must still say that answers are required.
        let mut scenario = self.scenario.clone();
        let claim = scenario.claims.iter_mut().find(|claim| matches!(claim.what, What::Answered { .. }))?;
        claim.from = claim.from.min(at);
        Some(Verdict::Unmet(Failure::of_check(&scenario, why, at)))
    }

    /// The first claim that is false. Its failure ends when that is certain.
    fn false_claim(&self) -> Option<Verdict> {
        let (run, claims) = (&*self.run, &self.scenario.claims);
        let census = Census::of(claims, run);
        let claim = claims.iter().find(|claim| !claim.is_true(&census, run))?;
        let Kept { text, reason, .. } = claim.check_by(&census, run);
        let exceeded = claim.exceeded(&census, run).and_then(|event| run.trace().event(event).last());
        let at = exceeded.map(|record| record.at()).or(claim.by).unwrap_or(run.end());
        let failure = |why| Failure::of_check(&self.scenario, why, at);
        if !self.is_exercise {
            return Some(Verdict::Unmet(failure(words!(
                "This claim failed: {text} In this run, {reason}.",
                text,
                reason
            ))));
        }
        let seen = exceeded
            .map_or_else(|| account::shortfall(claim, run), |record| account::excess(record.node, at));
        let failure = failure(account::joined(&[self.scenario.text.clone(), seen]));
        // What must never happen is wrong with any seed.
        let is_deadline = exceeded.is_none() || claim.from > Time(0);
        Some(if is_deadline { Verdict::Late(failure) } else { Verdict::Unmet(failure) })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::from_json;
    use serde_json::json;

    #[test]
    fn the_run_of_a_refusal_fails_alike_although_it_ends_before_answers_are_due() {
        let refusal = |document: &str| {
            let mut trial = Trial::new(from_json(document).expect("a scenario").into(), true);
            let verdict = std::iter::repeat_with(|| trial.advance()).flatten().next();
            let Some(Verdict::Unmet(failure)) = verdict else { panic!("no refusal in {document}") };
            failure
        };
        let document = json!({
            "version": 1, "protocol": "script", "nodes": 1, "duration": 900, "clients": [],
            "script": "export function request(node, id) { node.reply(id, { refused: true }); }",
            "by_hand": [{"propose": "S1", "write": {"value": "a"}, "at": 10}],
            "claims": [{"answered": "anyone", "from": 500, "by": 800}],
        });
        let first = refusal(&document.to_string());
        assert!(first.sentence.en.starts_with("S1 rejected a request to write"), "{first:?}");
        assert_eq!(refusal(&first.document).sentence, first.sentence);
    }
}
