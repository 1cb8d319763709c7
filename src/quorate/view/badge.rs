//! The verdict on a run in brief, as seen from one of its moments.

use super::Face;
use crate::model::{PropertyKind, Standing};
use crate::sim::{Cluster, Frame};
use crate::verdict::{Finding, Outcome, Verdict};
use std::cmp::Reverse;

/// What the badge shows. Its outcome is that of the whole run at every moment; the moment only decides whether a failure
/// has happened or lies ahead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Badge {
    /// Its appearance; never [`Face::Open`].
    pub face: Face,
    /// The finding that it names; `None` if the run is fine.
    pub finding: Option<Finding>,
    /// The number of further findings with the same appearance.
    pub others: usize,
    /// Whether a write is lost, besides the broken property that it names.
    pub also_loses: bool,
    /// The number of properties that must always hold, and are checked.
    pub properties: usize,
    /// The number of those that are not checked.
    pub unchecked: usize,
    /// The number of nodes that are left behind.
    pub behind: usize,
}

impl Badge {
    /// The badge for the `verdict` on `run`, at the moment of `frame`.
    #[must_use]
    pub fn of(verdict: &Verdict, run: &dyn Cluster, frame: &Frame) -> Self {
        // A broken property comes before the loss of a write, as it has a moment and a witness.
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

    /// The appearance of a finding in `run` at the moment of `frame`.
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

    /// The outcome that it states.
    #[must_use]
    pub fn outcome(&self) -> Outcome {
        if self.also_loses { Outcome::Lost } else { self.finding.map_or(Outcome::Fine, Finding::outcome) }
    }
}
