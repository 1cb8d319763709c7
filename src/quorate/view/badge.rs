//! The verdict badge, which summarises a run's verdict relative to the playhead.

use super::StatusStyle;
use crate::model::{PropertyKind, PropertyResult};
use crate::sim::{Frame, SimulatedRun};
use crate::verdict::{Finding, RunOutcome, RunVerdict};
use std::cmp::Reverse;

/// The contents of the verdict badge. The outcome always applies to the whole run. The playhead only determines
/// whether a failure is shown as past or upcoming.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VerdictBadge {
    /// The badge's style. Never [`StatusStyle::Open`].
    pub style: StatusStyle,
    /// The finding to display, or `None` if no problem was found.
    pub finding: Option<Finding>,
    /// The number of further problems in the run that have the same status as the displayed finding.
    pub other_finding_count: usize,
    /// Whether a write was lost in addition to the displayed violation.
    pub also_lost_write: bool,
    /// The number of safety properties that were checked.
    pub checked_property_count: usize,
    /// The number of checks that were skipped.
    pub skipped_check_count: usize,
    /// The number of lagging nodes.
    pub lagging_node_count: usize,
}

impl VerdictBadge {
    /// The badge for the `verdict` on `run`, at the moment of `frame`.
    #[must_use]
    pub(crate) fn from_verdict(verdict: &RunVerdict, run: &dyn SimulatedRun, frame: &Frame) -> Self {
        // Prefer a violation to a lost write, because a violation has a time and a witness.
        let (also_lost_write, findings) = match verdict.findings.as_slice() {
            [Finding::LostWrite, rest @ ..] if matches!(rest, [Finding::Violated(..), ..]) => (true, rest),
            all => (false, all),
        };
        let standings = run.standings();
        let style_of = |finding: &Finding| Self::finding_style(*finding, run, frame);
        let named = findings
            .iter()
            .min_by_key(|one| (one.outcome(), Reverse(style_of(one)), one.tie_break_rank(&standings)));
        let style = named.map_or(StatusStyle::Good, style_of);
        let is_checked = |standing: &&PropertyResult| {
            standing.kind == PropertyKind::Always
                && verdict.skipped_checks.iter().all(|check| check.property != standing.word)
        };
        Self {
            style,
            finding: named.copied(),
            other_finding_count: findings
                .iter()
                .filter(|one| style_of(one) == style)
                .count()
                .saturating_sub(1),
            also_lost_write,
            checked_property_count: standings.iter().filter(is_checked).count(),
            skipped_check_count: verdict.skipped_checks.len(),
            lagging_node_count: verdict.lagging_nodes.len(),
        }
    }

    /// Returns the style of a finding in `run` at the time of `frame`.
    #[must_use]
    pub fn finding_style(finding: Finding, run: &dyn SimulatedRun, frame: &Frame) -> StatusStyle {
        let has_happened = match finding {
            // Other events may have the same time.
            Finding::Violated(property, _) => run
                .violations()
                .iter()
                .any(|broken| broken.property == property && broken.event <= frame.event),
            Finding::MissedDeadline(_, at) => at <= frame.at,
            Finding::LostWrite | Finding::NoService => run.computed() <= frame.at,
            Finding::CutShort(_) | Finding::Undecided(..) | Finding::ServiceUndecided => {
                return StatusStyle::Unknown;
            }
        };
        if has_happened { StatusStyle::Bad } else { StatusStyle::Later }
    }

    /// Returns the outcome that the badge displays.
    #[must_use]
    pub fn outcome(&self) -> RunOutcome {
        if self.also_lost_write {
            RunOutcome::Lost
        } else {
            self.finding.map_or(RunOutcome::Fine, Finding::outcome)
        }
    }
}
