//! The verdict badge, which summarises a run's verdict relative to the playhead.

use super::Face;
use crate::model::{PropertyKind, Standing};
use crate::sim::{Cluster, Frame};
use crate::verdict::{Finding, Outcome, Verdict};
use std::cmp::Reverse;

/// The contents of the verdict badge. The outcome always applies to the whole run. The playhead only determines
/// whether a failure is shown as past or upcoming.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Badge {
    /// The badge's style. Never [`StatusStyle::Open`].
    pub face: Face,
    /// The finding to display, or `None` if no problem was found.
    pub finding: Option<Finding>,
    /// The number of further problems in the run that have the same status as the displayed finding.
    pub others: usize,
    /// Whether a write was lost in addition to the displayed violation.
    pub also_loses: bool,
    /// The number of safety properties that were checked.
    pub properties: usize,
    /// The number of checks that were skipped.
    pub unchecked: usize,
    /// The number of lagging nodes.
    pub behind: usize,
}

impl Badge {
    /// The badge for the `verdict` on `run`, at the moment of `frame`.
    #[must_use]
    pub fn of(verdict: &Verdict, run: &dyn Cluster, frame: &Frame) -> Self {
        // Prefer a violation to a lost write, because a violation has a time and a witness.
        let (also_loses, findings) = match verdict.findings.as_slice() {
            [Finding::LostWrite, rest @ ..] if matches!(rest, [Finding::Broken(..), ..]) => (true, rest),
            all => (false, all),
        };
        let standings = run.standings();
        let face_of = |finding: &Finding| Self::face_of(*finding, run, frame);
        let named =
            findings.iter().min_by_key(|one| (one.outcome(), Reverse(face_of(one)), one.rank(&standings)));
        let face = named.map_or(Face::Good, face_of);
        let is_checked = |standing: &&Standing| {
            standing.kind == PropertyKind::Always
                && verdict.unchecked.iter().all(|check| check.property != standing.word)
        };
        Self {
            face,
            finding: named.copied(),
            others: findings.iter().filter(|one| face_of(one) == face).count().saturating_sub(1),
            also_loses,
            properties: standings.iter().filter(is_checked).count(),
            unchecked: verdict.unchecked.len(),
            behind: verdict.behind.len(),
        }
    }

    /// Returns the style of a finding in `run` at the time of `frame`.
    #[must_use]
    pub fn face_of(finding: Finding, run: &dyn Cluster, frame: &Frame) -> Face {
        let has_happened = match finding {
            // Other events may have the same time.
            Finding::Broken(property, _) => run
                .violations()
                .iter()
                .any(|broken| broken.property == property && broken.event <= frame.event),
            Finding::Missed(_, at) => at <= frame.at,
            Finding::LostWrite | Finding::NoService => run.computed() <= frame.at,
            Finding::CutShort(_) | Finding::Undecided(..) | Finding::ServiceUndecided => {
                return Face::Unknown;
            }
        };
        if has_happened { Face::Bad } else { Face::Later }
    }

    /// Returns the outcome that the badge displays.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        if self.also_loses { Outcome::Lost } else { self.finding.map_or(Outcome::Fine, Finding::outcome) }
    }
}
