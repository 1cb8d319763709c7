//! Evaluates claims and goals against a run.

use super::census::{Census, Hit};
use super::claim::{Claim, What, Where};
use super::replay::Kept;
use super::wording::{not_decided, reason, sites};
use crate::model::{NodeId, PropertyWord, Time, Undecided, Violation, Witness};
use crate::scenario::story::Goal;
use crate::scenario::{Words, words};
use crate::sim::Cluster;

impl Goal {
    /// Whether a finished run reaches the goal: all its claims are true.
    #[must_use]
    pub fn is_reached(&self, run: &dyn Cluster) -> bool {
        self.is_reached_by(&Census::of(&self.claims, run), run)
    }

    pub(super) fn is_reached_by(&self, census: &Census, run: &dyn Cluster) -> bool {
        self.claims.iter().all(|claim| claim.is_true(census, run))
    }
}

impl Claim {
    /// Returns whether the claim counts this violation, either because it expects it or because it forbids it.
    pub(crate) fn counts(&self, violation: &Violation) -> bool {
        matches!(self.what, What::Violated(property) if property.is_none_or(|property| property == violation.property))
            && self.from <= violation.at
            && self.by.is_none_or(|by| violation.at <= by)
    }

    /// Returns the event at which the claim's maximum count is exceeded, or `None` if that never happens.
    #[must_use]
    pub fn exceeded(&self, census: &Census, run: &dyn Cluster) -> Option<u32> {
        census.counted(self, run).get(self.at_most? as usize).map(|(_, event, _)| *event)
    }

    /// Returns the occurrence at which the claim reaches its minimum count, counting from event `first`.
    pub(crate) fn comes_true(&self, census: &Census, run: &dyn Cluster, first: u32) -> Option<Hit> {
        let hits = census.counted(self, run);
        let earlier = hits.partition_point(|(_, event, _)| *event < first);
        hits.get(earlier + self.at_least.max(1) as usize - 1).copied()
    }

    /// Returns the time and event at which the claim next becomes true, counting from `event`.
    #[must_use]
    pub fn true_from(&self, run: &dyn Cluster, event: u32) -> Option<(Time, u32)> {
        self.comes_true(&Census::of(&[*self], run), run, event).map(|(at, event, _)| (at, event))
    }

    /// Returns the time at which the claim next becomes true after the playhead, using the run's occurrence index.
    #[must_use]
    pub fn next_true(&self, census: &Census, run: &dyn Cluster) -> Option<Time> {
        self.comes_true(census, run, run.moment().1 + 1).map(|(at, ..)| at)
    }

    /// Checks the claim against a finished run.
    #[must_use]
    pub fn check(&self, run: &dyn Cluster) -> Kept {
        self.check_by(&Census::of(&[*self], run), run)
    }

    /// Checks the claim against a finished run, using the run's occurrence index.
    #[must_use]
    pub fn check_by(&self, census: &Census, run: &dyn Cluster) -> Kept {
        let (hits, text) = (census.counted(self, run), self.text_at(run.spec(), sites(run)));
        match self.verdict(hits, run) {
            Err(doubt) => Kept { ok: false, text, reason: not_decided(doubt) },
            Ok(ok) => {
                let mut witnesses = self.what.witnesses(run).into_iter();
                let first = witnesses.find(|(at, ..)| hits.first().is_some_and(|(first, ..)| first == at));
                Kept { ok, text, reason: reason(hits, first.map(|(.., why)| why)) }
            }
        }
    }

    /// Returns whether the claim holds in a finished run. An inconclusive result counts as false.
    #[must_use]
    pub fn is_true(&self, census: &Census, run: &dyn Cluster) -> bool {
        self.verdict(census.counted(self, run), run).unwrap_or(false)
    }

    /// Returns whether these occurrences satisfy the claim, or the reason why the result is inconclusive.
    fn verdict<'a>(&self, hits: &[Hit], run: &'a dyn Cluster) -> Result<bool, &'a Undecided> {
        let count = hits.len() as u32;
        let is_true = |count| count >= self.at_least && self.at_most.is_none_or(|most| count <= most);
        // If a property could not be decided for a while, there may be one more violation than was counted.
        let doubt = self.what.doubt(run, self.from, self.by.unwrap_or(run.end()));
        doubt.filter(|_| is_true(count) != is_true(count + 1)).map_or(Ok(is_true(count)), Err)
    }

    /// Explains why the claim is false in a finished run, namely which event occurs too often or too rarely.
    /// Returns `None` if the claim is true, or if it counts a rule, because rule names mean nothing to newcomers.
    #[must_use]
    pub fn obstacle(&self, census: &Census, run: &dyn Cluster) -> Option<Words> {
        if matches!(self.what, What::Rule { .. }) {
            return None;
        }
        // Remove the quotation marks around role names.
        let plain = |what: What| {
            let text = what.text(run.spec(), sites(run));
            // Goal names and values are unreadable without their quotation marks.
            let is_quoted = matches!(what, What::Stuck(_) | What::Decided { .. });
            let marks: &[char] = if is_quoted { &[] } else { &['“', '”'] };
            Words::each(|lang| text.get(lang).replace(marks, ""))
        };
        let hits = census.counted(self, run);
        if let Some((at, _, node)) = self.at_most.and_then(|most| hits.get(most as usize)) {
            let (what, at) = (plain(self.what.at(*node)), format!("{:.0}", at.as_ms()));
            return Some(words!("The goal is not reached because {what} at {at} ms.", what, at));
        }
        let what = plain(self.what);
        let is_rare = hits.len() < self.at_least as usize;
        is_rare.then(|| words!("Still needed: {what}.", what))
    }
}

impl What {
    /// Restricts the pattern to `node`, unless it already names a node.
    const fn at(self, node: Option<NodeId>) -> Self {
        match (self, node) {
            (Self::Role { role, node: None }, node) => Self::Role { role, node },
            (Self::Answered { client, node: None }, node) => Self::Answered { client, node },
            (Self::Decided { at: Where::Anywhere, value }, Some(node)) => {
                Self::Decided { at: Where::Node(node), value }
            }
            _ => self,
        }
    }

    /// Returns a period that overlaps the window and in which the check of the counted property was inconclusive.
    fn doubt(self, run: &dyn Cluster, from: Time, by: Time) -> Option<&Undecided> {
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
    pub(in crate::scenario) fn witnesses(self, run: &dyn Cluster) -> Vec<(Time, u32, &Witness)> {
        let is_it = |wanted: Option<&PropertyWord>, word: &PropertyWord| {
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
            | Self::Answered { .. } => Vec::new(),
        }
    }
}
