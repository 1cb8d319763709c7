//! Evaluates claims and goals against a run.

use super::claim::{Claim, DecisionScope, EventPattern};
use super::occurrences::{Occurrence, OccurrenceIndex};
use super::replay::ClaimResult;
use super::wording::{describe_inconclusive_check, describe_occurrences, sites};
use crate::model::{InconclusivePeriod, NodeId, PropertySpec, Span, Time, Violation, Witness};
use crate::scenario::format::reader::format_ms;
use crate::scenario::story::Goal;
use crate::scenario::{LocalizedText, words};
use crate::sim::SimulatedRun;

impl Goal {
    /// Whether a finished run reaches the goal: all its claims are true.
    #[must_use]
    pub(crate) fn is_reached(&self, run: &dyn SimulatedRun) -> bool {
        self.is_reached_with_index(&OccurrenceIndex::of(&self.claims, run), run)
    }

    pub(super) fn is_reached_with_index(&self, index: &OccurrenceIndex, run: &dyn SimulatedRun) -> bool {
        self.claims.iter().all(|claim| claim.is_true(index, run))
    }
}

impl Claim {
    /// Returns whether the claim counts this violation, either because it expects it or because it forbids it.
    pub(crate) fn covers_violation(&self, violation: &Violation) -> bool {
        matches!(self.what, EventPattern::Violated(property) if property.is_none_or(|property| property == violation.property))
            && self.from <= violation.at
            && self.by.is_none_or(|by| violation.at <= by)
    }

    /// Returns the event at which the claim's maximum count is exceeded, or `None` if that never happens.
    #[must_use]
    pub(crate) fn exceeded(&self, index: &OccurrenceIndex, run: &dyn SimulatedRun) -> Option<u32> {
        index.occurrences_in_window(self, run).get(self.at_most? as usize).map(|(_, event, _)| *event)
    }

    /// Returns the occurrence at which the claim reaches its minimum count, counting from event `first`.
    pub(crate) fn satisfying_occurrence(
        &self,
        index: &OccurrenceIndex,
        run: &dyn SimulatedRun,
        first: u32,
    ) -> Option<Occurrence> {
        let hits = index.occurrences_in_window(self, run);
        let earlier = hits.partition_point(|(_, event, _)| *event < first);
        hits.get(earlier + self.at_least.max(1) as usize - 1).copied()
    }

    /// Returns the time and event at which the claim next becomes true, counting from `event`.
    #[must_use]
    pub(crate) fn true_from(&self, run: &dyn SimulatedRun, event: u32) -> Option<(Time, u32)> {
        self.satisfying_occurrence(&OccurrenceIndex::of(&[*self], run), run, event)
            .map(|(at, event, _)| (at, event))
    }

    /// Returns the time at which the claim next becomes true after the playhead, using the run's occurrence index.
    #[must_use]
    pub fn next_true(&self, index: &OccurrenceIndex, run: &dyn SimulatedRun) -> Option<Time> {
        self.satisfying_occurrence(index, run, run.moment().1 + 1).map(|(at, ..)| at)
    }

    /// Checks the claim against a finished run.
    #[must_use]
    pub fn check(&self, run: &dyn SimulatedRun) -> ClaimResult {
        self.check_by(&OccurrenceIndex::of(&[*self], run), run)
    }

    /// Checks the claim against a finished run, using the run's occurrence index.
    #[must_use]
    pub fn check_by(&self, index: &OccurrenceIndex, run: &dyn SimulatedRun) -> ClaimResult {
        let (hits, text) = (index.occurrences_in_window(self, run), self.text_at(run.spec(), sites(run)));
        let count = hits.len() as u32;
        let is_final = self.at_most.map_or(count >= self.at_least, |most| count > most);
        let doubt = match self.evaluate(hits, run) {
            Err(doubt) => describe_inconclusive_check(doubt),
            Ok(_) if !is_final && run.computed() < self.by.unwrap_or(run.end()).min(run.end()) => {
                words!("inconclusive: the run stopped at {at} ms", at = format_ms(Span(run.computed().0)))
            }
            Ok(ok) => {
                let mut witnesses = self.what.witnesses(run).into_iter();
                let first = witnesses.find(|(at, ..)| hits.first().is_some_and(|(first, ..)| first == at));
                return ClaimResult::decided(
                    ok,
                    text,
                    describe_occurrences(hits, first.map(|(.., why)| why)),
                );
            }
        };
        ClaimResult { text, ..ClaimResult::doubt(doubt) }
    }

    /// Returns whether the claim holds in a finished run. An inconclusive result counts as false.
    #[must_use]
    pub(crate) fn is_true(&self, index: &OccurrenceIndex, run: &dyn SimulatedRun) -> bool {
        self.evaluate(index.occurrences_in_window(self, run), run).unwrap_or(false)
    }

    /// Returns whether these occurrences satisfy the claim, or the reason why the result is inconclusive.
    fn evaluate<'a>(
        &self,
        hits: &[Occurrence],
        run: &'a dyn SimulatedRun,
    ) -> Result<bool, &'a InconclusivePeriod> {
        let count = hits.len() as u32;
        let is_true = |count| count >= self.at_least && self.at_most.is_none_or(|most| count <= most);
        // If a property could not be decided for a while, there may be one more violation than was counted.
        let doubt = self.what.inconclusive_period(run, self.from, self.by.unwrap_or(run.end()));
        doubt.filter(|_| is_true(count) != is_true(count + 1)).map_or(Ok(is_true(count)), Err)
    }

    /// Explains why the claim is false in a finished run, namely which event occurs too often or too rarely.
    /// Returns `None` if the claim is true, or if it counts a rule, because rule names mean nothing to newcomers.
    #[must_use]
    pub(crate) fn explain_failure(
        &self,
        index: &OccurrenceIndex,
        run: &dyn SimulatedRun,
    ) -> Option<LocalizedText> {
        if matches!(self.what, EventPattern::Rule { .. }) {
            return None;
        }
        // Remove the quotation marks around role names.
        let plain = |what: EventPattern| {
            let text = what.describe(run.spec(), sites(run));
            // Goal names and values are unreadable without their quotation marks.
            let is_quoted = matches!(what, EventPattern::Stuck(_) | EventPattern::Decided { .. });
            let marks: &[char] = if is_quoted { &[] } else { &['“', '”'] };
            LocalizedText::each(|lang| text.get(lang).replace(marks, ""))
        };
        let hits = index.occurrences_in_window(self, run);
        if let Some((at, _, node)) = self.at_most.and_then(|most| hits.get(most as usize)) {
            let (what, at) = (plain(self.what.with_default_node(*node)), format!("{:.0}", at.as_ms()));
            return Some(words!("The goal is not reached because {what} at {at} ms.", what, at));
        }
        if let EventPattern::Violated(Some(property)) = self.what
            && *self == Self::once(self.what)
        {
            let text = || words!("Not yet: this run does not violate “{name}”.", name = property.name);
            return hits.is_empty().then(text);
        }
        let [from, by] = [self.from, self.by.unwrap_or_default()].map(|at| format_ms(Span(at.0)));
        let (what, count, found) = (plain(self.what), self.at_least, hits.len());
        let what = match (self.from > Time(0), self.by.is_some()) {
            (false, false) => what,
            (false, true) => words!("{what} within the first {by} ms", what, by),
            (true, false) => words!("{what} at {from} ms or later", what, from),
            (true, true) => words!("{what} between {from} and {by} ms", what, from, by),
        };
        (found < count as usize).then(|| match count {
            1 => words!("Still needed: {what}.", what),
            _ => words!("Still needed: {what}, {count} times instead of {found}.", what, count, found),
        })
    }
}

impl EventPattern {
    /// Restricts the pattern to `node`, unless it already names a node.
    const fn with_default_node(self, node: Option<NodeId>) -> Self {
        match (self, node) {
            (Self::Role { role, node: None }, node) => Self::Role { role, node },
            (Self::Answered { client, node: None }, node) => Self::Answered { client, node },
            (Self::Decided { at: DecisionScope::Anywhere, value }, Some(node)) => {
                Self::Decided { at: DecisionScope::Node(node), value }
            }
            _ => self,
        }
    }

    /// Returns a period that overlaps the window and in which the check of the counted property was inconclusive.
    fn inconclusive_period(
        self,
        run: &dyn SimulatedRun,
        from: Time,
        by: Time,
    ) -> Option<&InconclusivePeriod> {
        let Self::Violated(property) = self else { return None };
        let is_broken = |word| run.violations().iter().any(|violation| violation.property == word);
        run.undecided().iter().find(|doubt| {
            property.is_none_or(|word| word.id == doubt.property.id)
                && !is_broken(doubt.property)
                && doubt.from.0 <= by
                && doubt.until.is_none_or(|(until, _)| from <= until)
        })
    }

    /// Returns the time, event and witness of each matching violation or missed deadline.
    pub(in crate::scenario) fn witnesses(self, run: &dyn SimulatedRun) -> Vec<(Time, u32, &Witness)> {
        let is_it = |wanted: Option<&PropertySpec>, word: &PropertySpec| {
            wanted.is_none_or(|wanted| wanted.id == word.id)
        };
        match self {
            Self::Violated(property) => {
                let broken = run.violations().iter().filter(|broken| is_it(property, broken.property));
                broken.map(|broken| (broken.at, broken.event, &broken.witness)).collect()
            }
            Self::Stuck(property) => {
                let stuck = run.stuck().iter().filter(|stuck| is_it(property, stuck.property));
                stuck.map(|stuck| (stuck.at, run.trace().events_until(stuck.at), &stuck.witness)).collect()
            }
            Self::Reached(_)
            | Self::Role { .. }
            | Self::Rule { .. }
            | Self::Decided { .. }
            | Self::Fault { .. }
            | Self::Hand(_)
            | Self::Outage(_)
            | Self::SlowWrite(_)
            | Self::Answered { .. } => Vec::new(),
        }
    }
}
