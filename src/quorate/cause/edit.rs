//! Finds the cause of the main effect of an edit.
//!
//! Each kind of edit has a short list of rules, and the first that applies gives the cause. An improvement for which no rule
//! applies is explained by what goes wrong in the original run, if the edit concerns that.

use super::boundary::{Boundary, RunPair};
use super::pair::RoundPairs;
use super::reason::{Ending, Parting, Reason, Shift, Successor};
use crate::explain::{Focus, Period, Subject};
use crate::model::{NoticeLevel, SettingKind, Time};
use crate::scenario::ScenarioDifference;
use crate::sim::RecordKind;
use crate::verdict::Impairment;

/// The runs before and after the edits that matter.
#[derive(Clone, Copy)]
pub(super) struct EditedRuns<'a> {
    pub runs: RunPair<'a>,
    pub edits: &'a [ScenarioDifference],
    pub boundary: Option<Boundary<'a>>,
}

/// A finding that only one of the runs has.
struct Finding<'a> {
    edit: EditedRuns<'a>,
    focus: &'a Focus,
    /// The cause that the edited run alone shows for the finding.
    failure: Option<Reason>,
    /// The period in which the finding is decided.
    period: (Time, Time),
    /// The period from the first difference between the runs until the finding is decided.
    since_parting: (Time, Time),
}

type Rule = fn(&Finding<'_>) -> Option<Reason>;

/// Returns whether an edit changes which sets of nodes are quorums.
pub(super) const fn changes_quorums(edit: &ScenarioDifference) -> bool {
    matches!(edit, ScenarioDifference::Weight(_) | ScenarioDifference::Thresholds | ScenarioDifference::Nodes)
}

impl EditedRuns<'_> {
    /// Returns the cause of the difference between the runs.
    pub(super) fn difference(self, focus: &Focus) -> Option<Reason> {
        let RunPair { edited, original } = self.runs;
        let own = self.runs.side(!focus.is_of_original).reason_for(&focus.subject);
        match self.edits {
            _ if matches!(focus.subject, Subject::Rules(..)) => return own,
            [ScenarioDifference::Field("duration")] => {
                return Some(Reason::OtherEnd(edited.summary.end.min(original.summary.end)));
            }
            // Whatever differs with another seed is chance.
            [ScenarioDifference::Field("seed")] => return None,
            _ => {}
        }
        // A witness only repeats the finding, so it comes last.
        let (failure, last_resort) = match own {
            Some(Reason::Witness(_)) | None => (None, own.filter(|_| !focus.is_of_original)),
            Some(reason) if focus.is_of_original => (None, self.in_original(reason)),
            Some(reason) => (Some(reason), None),
        };
        let period = self.period(focus);
        let since_parting = (self.runs.parted_at().unwrap_or_default(), period.1);
        let finding = Finding { edit: self, focus, failure, period, since_parting };
        let reasons =
            finding.shifted_mean().into_iter().chain(self.rules().iter().filter_map(|rule| rule(&finding)));
        reasons.chain(last_resort).find(|reason| reason.short_sentence().is_some())
    }

    fn rules(self) -> &'static [Rule] {
        if self.edits.iter().any(changes_quorums) {
            &[
                |own| own.failure.clone().filter(|reason| matches!(reason, Reason::LostWrite(_))),
                |own| own.flipped_round(own.period),
                |own| own.failure_by_fault(),
                |own| own.flipped_round(own.since_parting),
                |own| own.failure.clone(),
                |own| own.other_voters(),
                |own| own.lone_step(),
            ]
        } else if self.edits.iter().any(|edit| matches!(edit, ScenarioDifference::Fault(_))) {
            &[
                |own| own.outage_with_same_end(),
                |own| own.direct_failure().filter(|reason| own.blames_edit(reason)),
                |own| own.lease(),
                |own| own.end_of_outage().filter(|reason| own.blames_edit(reason)),
                |own| {
                    own.boundary()
                        .filter(|own| own.round.is_some() || own.step.is_some())
                        .map(Reason::Parting)
                },
                |own| own.round_flipped_by_fault(),
                |own| own.failure.clone().filter(|reason| own.blames_edit(reason)),
                |own| own.edit.added_fault().and_then(|_| own.lone_step()),
                // A message alone says little, because its consequence is missing.
                |own| own.boundary().map(Reason::Parting),
            ]
        } else if self.edits.iter().any(|edit| self.changes_timer(*edit)) {
            &[
                |own| own.lease(),
                |own| own.failure_by_timer(),
                |own| own.notable_timeout(),
                |own| own.ordinary_timeout(),
            ]
        } else {
            // The step with which the runs part is the direct effect of a setting. One that merely disappears says less.
            &[
                |own| own.failure_by_fault().filter(|reason| !matches!(reason, Reason::Leaderless(..))),
                |own| own.first_step(true),
                |own| own.failure.clone(),
                |own| own.flipped_round(own.period),
                |own| own.lone_step(),
                |own| own.first_step(false),
            ]
        }
    }

    /// Returns the period in which a finding is decided.
    pub(super) fn period(self, focus: &Focus) -> (Time, Time) {
        let RunPair { edited, original } = self.runs;
        let run = self.runs.side(!focus.is_of_original);
        let parted = self.runs.parted_at().unwrap_or_default();
        let decided = |run: &super::RunExplainer<'_>| {
            run.summary.result.as_ref().map_or(run.summary.end, |(_, at)| *at)
        };
        match &focus.subject {
            Subject::Request(request) | Subject::Reply(request) => run.waiting_period(request),
            // A round that is won when the outage ends has been failing until then.
            Subject::Outage(period) => (period.from, Time(period.until.0.saturating_sub(1))),
            Subject::Result => (parted, decided(edited).max(decided(original))),
            Subject::Loss(_)
            | Subject::Violation
            | Subject::Point(_)
            | Subject::Takeover(_)
            | Subject::Rules(..) => (parted, focus.at.unwrap_or(run.summary.end)),
        }
    }

    fn changes_timer(self, edit: ScenarioDifference) -> bool {
        let ScenarioDifference::Setting(index) = edit else { return false };
        matches!(
            self.runs.edited.scenario.spec().settings[index].kind,
            SettingKind::Span { .. } | SettingKind::Range { .. }
        )
    }

    pub(super) fn added_fault(self) -> Option<Impairment> {
        let [ScenarioDifference::Fault((None, Some(index)))] = self.edits else { return None };
        Some(self.runs.edited.impairment(self.runs.edited.scenario.faults.get(*index)?))
    }

    /// Marks a reason as being about the original run, if the edit changes the quorums or a fault that the reason blames.
    fn in_original(self, reason: Reason) -> Option<Reason> {
        let mut faults = reason.faults();
        faults.retain(|old| !self.runs.edited.summary.impairments.contains(old));
        let shift = faults.iter().find_map(|old| self.shift(old));
        // A failover takes its own time, wherever the fault is moved to.
        if shift.is_some() && matches!(reason, Reason::Leaderless(..)) {
            return None;
        }
        (!faults.is_empty() || self.edits.iter().any(changes_quorums))
            .then(|| Reason::InOriginal(Box::new(reason), shift))
    }

    /// Returns how the edit moves a fault of the original run.
    fn shift(self, old: &Impairment) -> Option<Shift> {
        let mut faults = self.runs.edited.summary.impairments.iter();
        let fault = *faults
            .find(|own| own.kind == old.kind && !self.runs.original.summary.impairments.contains(own))?;
        let [end, old_end] = [&fault, old].map(|own| own.until.unwrap_or(Time(u64::MAX)));
        let is_start = fault.from > old.from || end == old_end;
        Some(Shift {
            fault,
            is_start,
            is_later: if is_start { fault.from > old.from } else { end > old_end },
        })
    }
}

impl Finding<'_> {
    const fn is_about_service(&self) -> bool {
        matches!(self.focus.subject, Subject::Outage(_) | Subject::Request(_))
    }

    /// A round that is now won does not explain a new outage or a failed request, and a round that now fails does not
    /// explain their absence.
    const fn follows_from_round(&self, is_won: bool) -> bool {
        !self.is_about_service() || is_won == self.focus.is_of_original
    }

    fn failure_by_fault(&self) -> Option<Reason> {
        self.failure.clone().filter(|reason| !reason.faults().is_empty())
    }

    fn failure_by_timer(&self) -> Option<Reason> {
        self.direct_failure().filter(|reason| {
            matches!(
                reason,
                Reason::Leaderless(_, Some(Successor { has_timed_out: true, .. })) | Reason::Lease { .. }
            ) || matches!(reason, Reason::Shortfall(own) if matches!(own.ending, Ending::TimedOut(_)))
        })
    }

    /// Returns the failure, unless it is that of an outage during a request. Both runs may have that outage.
    fn direct_failure(&self) -> Option<Reason> {
        let Subject::Request(request) = &self.focus.subject else { return self.failure.clone() };
        self.failure.as_ref().and_then(|_| self.edit.runs.edited.direct_request_reason(request))
    }

    /// Returns whether a reason blames a fault at a time when the original run does not have it too.
    fn blames_edit(&self, reason: &Reason) -> bool {
        let ((from, until), before) = (self.period, &self.edit.runs.original.summary.impairments);
        reason.faults().iter().any(|fault| {
            let ends = [fault.from.max(from), fault.until.map_or(until, |end| Time(end.0 - 1).min(until))];
            ends.iter().any(|at| before.iter().all(|old| old.kind != fault.kind || !old.overlaps(*at, *at)))
        })
    }

    fn shifted_mean(&self) -> Option<Reason> {
        let is_about_values =
            matches!(self.focus.subject, Subject::Result | Subject::Violation | Subject::Point(_));
        self.edit.runs.edited.averaging_difference(self.edit.runs.original).filter(|_| is_about_values)
    }

    fn lease(&self) -> Option<Reason> {
        self.edit.runs.edited.lease_difference(self.edit.runs.original)
    }

    fn boundary(&self) -> Option<Parting> {
        let parting = self.edit.runs.parting_at(self.edit.boundary?, self.period.1)?;
        parting.round.as_ref().is_none_or(|(_, is_won)| self.follows_from_round(*is_won)).then_some(parting)
    }

    /// Finds the first round in a period that only one run wins.
    fn flipped_round(&self, period: (Time, Time)) -> Option<Reason> {
        let pairs = RoundPairs::new(self.edit.runs.edited, self.edit.runs.original, period);
        pairs.flipped().find(|own| self.follows_from_round(matches!(own, Reason::NowWon { .. })))
    }

    /// Moving a fault flips many rounds, so it takes a request that waits for one of them to make that round the cause.
    fn round_flipped_by_fault(&self) -> Option<Reason> {
        let is_moved = matches!(self.edit.edits, [ScenarioDifference::Fault((Some(_), Some(_)))]);
        let reason = self
            .flipped_round(self.period)
            .filter(|_| !is_moved || matches!(self.focus.subject, Subject::Request(_)))?;
        (reason.faults().is_empty() || self.blames_edit(&reason)).then_some(reason)
    }

    fn other_voters(&self) -> Option<Reason> {
        let RunPair { edited, original } = self.edit.runs;
        let (win, before) = [self.period, self.since_parting].into_iter().find_map(|(from, until)| {
            RoundPairs::new(edited, original, (from, Time(until.0 + 1))).first_with_other_voters()
        })?;
        let steps = self.edit.runs.lone_steps((win.round.until, win.round.until));
        let step = steps.iter().find(|step| step.is_in_edited).map(|step| edited.step(step.record));
        Some(Reason::OtherVoters { win, before, step })
    }

    /// Returns the faults that still block writes just before a new outage ends, which need not be those that began it.
    fn end_of_outage(&self) -> Option<Reason> {
        let Subject::Outage(period) = self.focus.subject else { return None };
        let end = Period { from: Time(period.until.0.saturating_sub(2)).max(period.from), ..period };
        self.edit.runs.edited.outage_reason(&end).filter(|reason| {
            !self.focus.is_of_original && matches!(reason, Reason::Unavailable(..) | Reason::InDoubt(..))
        })
    }

    /// Finds an outage whose length differs only because the fault that starts it has moved.
    fn outage_with_same_end(&self) -> Option<Reason> {
        let (Subject::Outage(period), runs) = (&self.focus.subject, self.edit.runs) else { return None };
        let until = runs
            .side(!self.focus.is_of_original)
            .summary
            .outages
            .iter()
            .find(|own| own.covers(period.from))?
            .until;
        let [before, now] =
            [runs.original, runs.edited].map(|run| run.summary.outages.iter().find(|own| own.until == until));
        let (before, now) = (before?.start_time(), now?.start_time());
        let shift =
            self.edit.shift(runs.original.summary.impairments.iter().find(|fault| fault.from == before)?)?;
        (shift.is_start && shift.fault.from == now && now != before).then_some(Reason::SameEnd(shift, until))
    }

    /// Returns the period from the first fault after the runs part. A timeout that merely moves during start-up matters less
    /// than one after a fault.
    fn since_fault(&self) -> (Time, Time) {
        let ((parted, until), faults) = (self.since_parting, &self.edit.runs.edited.summary.impairments);
        (
            faults
                .iter()
                .map(|fault| fault.from)
                .filter(|at| (parted..=until).contains(at))
                .min()
                .unwrap_or(parted),
            until,
        )
    }

    /// Finds a notable timeout that only one run has, or else one that happens at another time.
    fn notable_timeout(&self) -> Option<Reason> {
        let find = |period| self.edit.runs.retimed_step(period, NoticeLevel::Notable);
        match find(self.since_parting) {
            lone @ Some(Reason::Parting(_)) => lone,
            first => find(self.since_fault()).or(first),
        }
    }

    /// Any timeout that moves explains a longer or shorter wait, but not the result of a race.
    fn ordinary_timeout(&self) -> Option<Reason> {
        self.edit.runs.retimed_step(self.since_fault(), NoticeLevel::Step).filter(|_| self.is_about_service())
    }

    /// Returns the step with which the edited or the original run parts from the other.
    fn first_step(&self, is_edited: bool) -> Option<Reason> {
        Some(self.part_at(self.edit.runs.step_only_in(is_edited, self.since_parting.0)?, is_edited))
    }

    /// Returns the first notable step that only one run takes. That a stopped node takes no steps, and recovers when it
    /// restarts, goes without saying.
    fn lone_step(&self) -> Option<Reason> {
        let (runs, added) = (self.edit.runs, self.edit.added_fault());
        let step = runs.lone_steps(self.since_parting).into_iter().find(|step| {
            let run = runs.side(step.is_in_edited);
            let is_obvious = match step.is_in_edited {
                true => run.trigger_of(step.record) == RecordKind::Fault,
                false => added.is_some_and(|fault| fault.stops_node(run.record(step.record).node)),
            };
            run.record_importance(step.record) == NoticeLevel::Notable && !is_obvious
        })?;
        Some(self.part_at(step.record, step.is_in_edited))
    }

    fn part_at(&self, record: usize, is_edited: bool) -> Reason {
        let step = Some((self.edit.runs.side(is_edited).step(record), is_edited));
        Reason::Parting(Parting { added_fault: self.edit.added_fault(), step, ..Parting::default() })
    }
}
