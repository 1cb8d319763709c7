//! A reason with the records that make it true, and the check that decides whether it may be shown.

use super::rules::quorum_reason;
use super::run::RunExplainer;
use crate::explain::{Period, Subject, may_be_said};
use crate::model::{Lang, Span, Witness, said};
use crate::scenario::LocalizedText;
use crate::sim::{InputKind, Record, RecordDetail, RecordKind};
use crate::verdict::{Impairment, ImpairmentKind, RequestStatus, RequestSummary, RunResult};
use crate::wording::{self, as_clause, join_clauses};

/// Why a finding occurs in a run.
#[derive(Clone, Debug, PartialEq)]
pub struct Reason {
    /// The reason as a clause, which refers to nodes by ID.
    pub clause: LocalizedText,
    /// The trace indices of the records that the clause is read from, in order. A property of the quorum rules has none.
    pub evidence: Vec<usize>,
    /// Whether the evidence is in the original run, because the edit removes the finding.
    pub is_of_original: bool,
    /// Whether the reason says more about an outage than its faults and its cause do.
    pub(crate) adds_to_cause: bool,
}

impl Reason {
    /// Returns the reason as a sentence.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        let clause = self.clause.get(lang);
        wording::sentence(
            if self.is_of_original {
                said!(lang, "in the original run, {clause}", clause)
            } else {
                clause.to_owned()
            },
            lang,
        )
    }
}

/// Joins causes, of which there may be none, with their effect.
pub(super) fn so(causes: &[String], effect: String, lang: Lang) -> String {
    match causes {
        [] => effect,
        _ => said!(lang, "{cause}, so {effect}", cause = join_clauses(causes, lang), effect),
    }
}

impl RunExplainer<'_> {
    /// Returns the reason for a finding of this run that answers an edit, unless it also holds in the `other` run.
    pub(super) fn reason_for_edit(
        &self,
        subject: &Subject,
        other: Option<&RunExplainer<'_>>,
    ) -> Option<Reason> {
        let violation =
            || self.cluster.violations().first().map(|own| self.quote_witness(&own.witness, own.event));
        let reason = match subject {
            // With a flaw, a write can be lost although enough nodes have it.
            Subject::Loss(_)
                if self.scenario.spec().flaws.iter().any(|flaw| self.scenario.settings.flaw(flaw.id)) =>
            {
                violation()
            }
            Subject::Loss(write) => self.lost_write(write).map(|(_, reason)| reason).or_else(violation),
            Subject::Violation => violation(),
            Subject::Request(request) if request.outcome == RequestStatus::Refused => self.rejection(request),
            Subject::Request(request) => {
                let until = request.ended_at().unwrap_or(self.summary.end);
                let shared = |own: &Period| {
                    own.until.min(until).0.saturating_sub(own.from.max(request.operation.called).0)
                };
                let periods = self.summary.outages.iter().flat_map(Period::all).filter(|own| shared(own) > 0);
                return self.reason_for_edit(&Subject::Outage(periods.max_by_key(shared)?), other);
            }
            Subject::Outage(period) if period.is_lasting && self.summary.is_stuck() => {
                self.outage_reason(period)
            }
            Subject::Outage(period) => self.outage_start(period),
            Subject::Rules(fact, effect) => {
                Some(self.cite([], &[], quorum_reason(fact, *effect, &self.summary)?))
            }
            Subject::Reply(_) | Subject::Result | Subject::Point(_) | Subject::Takeover(_) => None,
        };
        reason.filter(|reason| self.may_show(reason, subject, other))
    }

    /// Returns whether a reason holds in this run and not in the `other`. It holds in a run that has its finding and a
    /// record like each one that it cites, at any time, because any edit shifts the times of later events.
    pub(super) fn may_show(
        &self,
        reason: &Reason,
        subject: &Subject,
        other: Option<&RunExplainer<'_>>,
    ) -> bool {
        let is_stuck = self.summary.is_stuck();
        // After an edit of faults alone, a fault that both runs have is no reason for another outage.
        let is_by_faults = matches!(subject, Subject::Outage(_))
            && other.is_some_and(|other| {
                other.summary.impairments != self.summary.impairments
                    && other.summary.configurations().eq(self.summary.configurations())
            });
        may_be_said(self, other, |run| {
            let records = run.cluster.trace().records();
            let occurs = |index: &usize| {
                let own = self.record(*index);
                records.get(*index).into_iter().chain(records).any(|like| {
                    (own.kind, own.node, own.peer) == (like.kind, like.node, like.peer)
                        && self.contents(own, is_stuck) == run.contents(like, is_stuck)
                })
            };
            (is_by_faults || subject.occurs_in(&run.summary)) && reason.evidence.iter().all(occurs)
        })
    }

    /// Returns what a record says, without the durations and indices that are particular to its run. If the cluster is
    /// stuck, it also matters whether a fault is permanent.
    fn contents(&self, record: &Record, is_stuck: bool) -> (RecordDetail, Option<(ImpairmentKind, bool)>) {
        let takes = Span(0);
        let detail = self.cluster.trace().sending(record).unwrap_or(record).detail();
        if let RecordDetail::Send { message, .. } = detail {
            (RecordDetail::Send { message, takes }, None)
        } else if let RecordDetail::Return { request, outcome, .. } = detail {
            (RecordDetail::Return { request, outcome, takes }, None)
        } else if let RecordDetail::Fault { which, opens } = detail {
            let fault = self.impairment(&self.cluster.faults()[which]);
            (RecordDetail::Fault { which: 0, opens }, Some((fault.kind, is_stuck && fault.until.is_none())))
        } else {
            (detail, None)
        }
    }

    /// Creates a reason that cites these records, and the records in which these faults begin.
    pub(super) fn cite(
        &self,
        records: impl IntoIterator<Item = usize>,
        faults: &[Impairment],
        clause: LocalizedText,
    ) -> Reason {
        let begins_fault = |(_, record): &(usize, &Record)| {
            matches!(record.detail(), RecordDetail::Fault { which, opens: true }
                if faults.contains(&self.impairment(&self.cluster.faults()[which])))
        };
        let starts = self.cluster.trace().of_kind(RecordKind::Fault).filter(begins_fault);
        let mut evidence = Vec::from_iter(starts.map(|(index, _)| index).chain(records));
        evidence.sort_by_cached_key(|index| *index as u64);
        evidence.dedup();
        Reason { clause, evidence, is_of_original: false, adds_to_cause: false }
    }

    /// Quotes the evidence of a check that fails in `event`.
    pub(super) fn quote_witness(&self, witness: &Witness, event: u32) -> Reason {
        self.cite(self.records_of(event), &[], LocalizedText::each(|lang| as_clause(&witness.sentence(lang))))
    }

    /// Quotes the step in which a node decides to reject a request.
    pub(super) fn rejection(&self, request: &RequestSummary) -> Option<Reason> {
        let (trace, operation) = (self.cluster.trace(), request.operation);
        let events = self.cluster.history().events(operation.command.request)?;
        // A proposal that loses to another value is not rejected by any one step.
        let has_lost = matches!(self.summary.result, Some((RunResult::Chosen(_), _)));
        let reply = events.reply.filter(|_| request.outcome == RequestStatus::Refused && !has_lost)?;
        // If the request is committed, it is the state machine that rejects it.
        let records = trace.records_until(events.call)..trace.records_until(reply);
        let mut decided = trace
            .select(records, &[RecordKind::Decide], &[])
            .into_iter()
            .filter_map(|index| self.record(index).decides());
        decided.all(|(_, command)| command != operation.command).then_some(())?;
        // The node that replies may only pass on what another has decided.
        let path = trace.links(reply).take_while(|link| {
            matches!(link.input, InputKind::Reply | InputKind::DiskWrite | InputKind::Message)
        });
        let step = path
            .filter_map(|link| self.most_notable_rule_record(link.cause))
            .find(|step| self.is_notable_step(*step))?;
        Some(self.cite([step], &[], LocalizedText::each(|lang| as_clause(&self.describe_step(step, lang)))))
    }
}
