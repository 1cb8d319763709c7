//! The full results of checking a history, including every failing key and the assumptions behind the verdict.

use super::reasons::written_value;
use super::totals::CumulativeObject;
use super::{Format, History, JEPSEN_FORMAT_NAME, run_to_completion};
use crate::check::linear::{
    Budget, Call, Datum, HistoryNames, LinearizabilityCheck, LinearizabilityReport, LinearizabilityVerdict,
    LinearizabilityViolation, Model, Object, ObjectOperation, ObjectResponse, Texts, check,
};
use crate::model::{Lang, said};
use crate::scenario::LocalizedText;
use crate::verdict::Judgement;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The maximum number of keys that a message lists, and that are rechecked with another initial value if the
/// history is linearizable.
const KEYS_MAX: usize = 10;

/// The result of checking a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Findings {
    /// The verdict, with the earliest failure.
    pub checked: LinearizabilityReport,
    /// The first failure of each key that is not linearizable, the earliest first.
    pub failures: Vec<LinearizabilityViolation>,
    /// The result of rechecking the history with the other common initial register value (0 or nil), if that
    /// changes the result.
    pub other_start: Option<AlternativeInitialValue>,
    /// Why the history neither passes nor fails, unless the reason is that the search reached a limit.
    pub doubt: Option<LocalizedText>,
}

/// The result if registers start at 0 instead of nil, or at nil instead of another value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AlternativeInitialValue {
    /// The alternative initial value, formatted for display.
    pub initial: &'static str,
    /// The index of the call with the first non-linearizable reply, or `None` if the history is linearizable with
    /// the alternative initial value.
    pub stuck: Option<u32>,
}

impl Findings {
    /// Returns whether the history passed.
    #[must_use]
    pub const fn judgement(&self) -> Judgement {
        match self.checked.verdict {
            LinearizabilityVerdict::Linearizable { .. } if self.doubt.is_none() => Judgement::Passed,
            LinearizabilityVerdict::Not(_) => Judgement::Failed,
            LinearizabilityVerdict::Linearizable { .. } | LinearizabilityVerdict::Undecided => {
                Judgement::NoVerdict
            }
        }
    }

    /// Returns findings that withhold the verdict of a search, for the given reason.
    pub(crate) fn withheld(checked: LinearizabilityReport, doubt: LocalizedText) -> Self {
        let checked = LinearizabilityReport { verdict: LinearizabilityVerdict::Undecided, ..checked };
        Self { checked, failures: Vec::new(), other_start: None, doubt: Some(doubt) }
    }
}

impl History {
    /// Returns the default work and memory limits for checking this history. The work limit grows with the number
    /// of operations.
    #[must_use]
    pub fn budget(&self) -> Budget {
        let least = Budget::default();
        Budget { looks: least.looks.max(100 * self.calls.len() as u64), ..least }
    }

    /// Checks whether the history is linearizable, on which keys it is not, and whether that depends on the
    /// initial value.
    #[must_use]
    pub fn examine(&self, budget: Budget) -> Findings {
        self.finish_check(self.start_check(budget), budget)
    }

    /// Like [`History::examine`], but checks independent keys on up to `threads` threads. The result is the same.
    #[must_use]
    pub fn examine_parallel(&self, threads: usize, budget: Budget) -> Findings {
        let mut checking = self.start_check(budget);
        checking.search_in_parallel(threads);
        self.finish_check(checking, budget)
    }

    fn finish_check(&self, mut checking: LinearizabilityCheck, budget: Budget) -> Findings {
        let checked = run_to_completion(&mut checking);
        let failures = self.first_failures(&checking);
        // Each further check may need as much memory again.
        drop(checking);
        self.judge(checked, failures, budget)
    }

    /// Like `examine`, but collects the findings of a check that the caller ran incrementally.
    #[must_use]
    pub(crate) fn findings(
        &self,
        checked: LinearizabilityReport,
        checking: &LinearizabilityCheck,
        budget: Budget,
    ) -> Findings {
        self.judge(checked, self.first_failures(checking), budget)
    }

    fn judge(
        &self,
        checked: LinearizabilityReport,
        failures: Vec<LinearizabilityViolation>,
        budget: Budget,
    ) -> Findings {
        if let Some(doubt) = self.doubt(&checked.verdict, budget) {
            return Findings::withheld(checked, doubt);
        }
        let other_start = self.check_alternative_initial(&checked.verdict, budget);
        let is_linearizable = matches!(checked.verdict, LinearizabilityVerdict::Linearizable { .. });
        let doubt = is_linearizable.then(|| self.nothing_tested()).flatten();
        Findings { checked, failures, other_start, doubt }
    }

    /// Returns the first linearizability violation on each key, in chronological order.
    fn first_failures(&self, checking: &LinearizabilityCheck) -> Vec<LinearizabilityViolation> {
        let mut failures = checking.failures().to_vec();
        let end = |failure: &LinearizabilityViolation| {
            self.calls[failure.stuck as usize].returned.map(|(at, _)| at)
        };
        // Each element of a set fails separately, so a key can have several failures.
        failures.sort_by_key(|failure| (failure.key, end(failure)));
        failures.dedup_by_key(|failure| failure.key);
        failures.sort_by_key(end);
        failures
    }

    /// Returns the initial value of each register or counter, formatted for display, or `None` for other objects.
    #[must_use]
    pub(crate) fn initial(&self) -> Option<String> {
        let has_one = self.object.model().takes(ObjectOperation::Read)
            || matches!(self.special_checker, Some(CumulativeObject::Counter));
        has_one.then(|| self.value(self.object.initial()))
    }

    fn check_alternative_initial(
        &self,
        verdict: &LinearizabilityVerdict,
        budget: Budget,
    ) -> Option<AlternativeInitialValue> {
        let (model, start) = (self.object.model(), self.object.initial());
        let appends = self.calls.iter().any(|call| matches!(call.doing, ObjectOperation::Append(_)));
        if !model.takes(ObjectOperation::Read)
            || model == Model::Once
            || appends
            || self.special_checker.is_some()
        {
            return None;
        }
        let (initial, other) = match start {
            Datum::NIL => ("0", self.object.texts().find("0").map(Datum)),
            Datum(_) => ("nil", Some(Datum::NIL)),
        };
        let observes_initial = |call: &Call| match (call.doing, call.returned) {
            (ObjectOperation::Read, Some((_, ObjectResponse::Value(value))))
            | (ObjectOperation::Cas { expect: value, .. }, _) => value == start || Some(value) == other,
            _ => false,
        };
        // Only an operation before a key's first write can distinguish the two initial values.
        let mut keys = Vec::new();
        let now = match verdict {
            LinearizabilityVerdict::Undecided => return None,
            LinearizabilityVerdict::Linearizable { order, .. } => {
                let mut is_over = BTreeMap::new();
                for call in order.iter().map(|place| &self.calls[*place as usize]) {
                    let is_over = is_over.entry(call.key).or_insert(false);
                    if !*is_over && observes_initial(call) {
                        keys.push(call.key);
                    }
                    if keys.len() == KEYS_MAX {
                        break;
                    }
                    *is_over |= observes_initial(call) || matches!(call.doing, ObjectOperation::Write(_));
                }
                keys.first()?;
                None
            }
            LinearizabilityVerdict::Not(failure) => {
                let own = || self.calls.iter().filter(|call| call.key == failure.key);
                let writes = own().filter(|call| written_value(call).is_some());
                let end = writes.filter_map(|call| Some(call.returned?.0)).min().unwrap_or(u64::MAX);
                own().find(|call| call.called < end && observes_initial(call))?;
                Some(failure.stuck)
            }
        };
        // Without appends, the check compares only interned value IDs, so it does not need the strings.
        let other = other.unwrap_or(Datum(self.object.texts().len() as u32));
        let object = Object::with(model, other, Texts::default());
        // Checks the given keys, or all keys if the list is empty. Returns `None` if the check is inconclusive.
        let stuck = |keys: &[u32]| {
            let is_chosen = |call: &Call| keys.is_empty() || keys.contains(&call.key);
            let chosen = || (0..).zip(&self.calls).filter(|(_, call)| is_chosen(call));
            let calls: Cow<'_, [Call]> = match self.calls.iter().all(is_chosen) {
                true => Cow::Borrowed(&self.calls),
                false => chosen().map(|(_, call)| *call).collect(),
            };
            match check(&object, &calls, budget).verdict {
                LinearizabilityVerdict::Linearizable { .. } => Some(None),
                LinearizabilityVerdict::Not(failure) => Some(Some(chosen().nth(failure.stuck as usize)?.0)),
                LinearizabilityVerdict::Undecided => None,
            }
        };
        if now.is_some_and(|now| stuck(&[self.calls[now as usize].key]) == Some(Some(now))) {
            return None;
        }
        stuck(&keys).filter(|stuck| *stuck != now).map(|stuck| AlternativeInitialValue { initial, stuck })
    }

    /// Explains why and on which keys the history is not linearizable, or why there is no verdict. Returns `None`
    /// if it passed.
    #[must_use]
    pub fn explanation(&self, findings: &Findings, names: &dyn HistoryNames, lang: Lang) -> Option<String> {
        if let Some(doubt) = &findings.doubt {
            return Some(doubt.get(lang).to_owned());
        }
        let mut first = self.describe_verdict(names, &findings.checked, lang)?;
        if let LinearizabilityVerdict::Not(failure) = &findings.checked.verdict
            && let Some(node) = self.node_for_call(failure.stuck).filter(|_| failure.is_exact)
        {
            let source = said!(lang, "The first non-linearizable reply came from {node}.", node);
            first = [first, source].join(lang.marks().space);
        }
        let others = findings.failures.get(1..).unwrap_or_default();
        let keys: Vec<String> =
            others.iter().take(KEYS_MAX).filter_map(|other| names.key(other.key)).collect();
        let (more, keys) = (others.len() - keys.len(), keys.join(lang.marks().list));
        let also = match (others.len(), more) {
            (0, _) => return Some(first),
            (_, 0) => said!(lang, "Other non-linearizable keys: {keys}.", keys),
            _ => said!(lang, "Other non-linearizable keys: {keys} and {more} more.", keys, more),
        };
        Some([first, also].join(lang.marks().space))
    }

    /// Describes the assumptions behind the verdict, and whether another initial value would change it. Returns
    /// `None` if there are no assumptions.
    #[must_use]
    pub(crate) fn describe_assumptions(&self, findings: &Findings, lang: Lang) -> Option<String> {
        let mut sentences = Vec::new();
        sentences.extend(
            self.initial()
                .map(|initial| said!(lang, "The initial value is assumed to be {initial}.", initial)),
        );
        if let Some(AlternativeInitialValue { initial, stuck }) = findings.other_start {
            let when = stuck.map(|stuck| self.span(stuck, lang));
            sentences.push(match when {
                None => said!(
                    lang,
                    "With an initial value of {initial} (--initial {initial}), the history would be \
                     linearizable.",
                    initial
                ),
                Some(when) => said!(
                    lang,
                    "With an initial value of {initial} (--initial {initial}), the first non-linearizable \
                     reply would be at {when}.",
                    initial,
                    when
                ),
            });
        }
        let is_blind = |call: &Call| {
            call.doing == ObjectOperation::Read && matches!(call.returned, Some((_, ObjectResponse::Done)))
        };
        if self.calls.iter().any(is_blind) {
            sentences.push(said!(lang, "A read that returns nil matches any value, as in Knossos."));
        }
        let is_nil_read = |failure: &LinearizabilityViolation| {
            let Call { doing, returned, .. } = self.calls[failure.stuck as usize];
            matches!((doing, returned), (ObjectOperation::Read, Some((_, ObjectResponse::Value(Datum::NIL)))))
        };
        let may_be_for_knossos = self.format == Format::Knossos || self.format_name == JEPSEN_FORMAT_NAME;
        if may_be_for_knossos && findings.failures.first().is_some_and(is_nil_read) {
            sentences.push(said!(
                lang,
                "If the test records nil for a read whose result is unknown, use --nil-reads any."
            ));
        }
        let fails = !findings.failures.is_empty();
        if let Some(CumulativeObject::Versioned(_)) = self.special_checker {
            sentences.push(said!(lang, "Versions start at 0, and each write increments the version by one."));
        } else if self.special_checker.is_some() && fails {
            sentences.push(said!(
                lang,
                "This check requires every read to be up to date. Jepsen's set and counter checkers are \
                 less strict."
            ));
        }
        (!sentences.is_empty()).then(|| sentences.join(lang.marks().space))
    }
}
