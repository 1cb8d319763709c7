//! The wording of a run's verdict.

use crate::explain::{RunFact, facts};
use crate::model::{Lang, Text, Time};
use crate::verdict::{Finding, RunSummary};

/// Returns the most serious failure of a run as a clause, or `None` if its verdict is fine.
#[must_use]
pub(crate) fn failure(run: &RunSummary, lang: Lang) -> Option<String> {
    let mut facts = facts(run, Time(0)).into_iter().map(|(fact, _)| fact);
    Some(facts.find(|fact| fact.is_alarming() || *fact == RunFact::Undecided(true))?.clause(lang))
}

/// Returns the template of a finding for the badge. `is_upcoming` means that the playhead has not reached the finding.
/// The placeholders are `{name}` for the property and `{at}` for the time.
#[must_use]
pub const fn badge(finding: Finding, is_upcoming: bool) -> Text {
    match finding {
        Finding::LostWrite => text!("This run loses a write"),
        Finding::Violated(..) if is_upcoming => text!("{name}: violated at {at}"),
        Finding::Violated(..) => text!("{name}: violated"),
        Finding::MissedDeadline(..) if is_upcoming => text!("{name}: stuck at {at}"),
        Finding::MissedDeadline(..) => text!("{name}: stuck"),
        Finding::NoService => text!("Cluster is stuck at the end"),
        Finding::ServiceUndecided => text!("Recovery check inconclusive"),
        Finding::CutShort(_) => text!("Inconclusive after {at}"),
        Finding::Undecided(..) => text!("{name}: inconclusive"),
    }
}

/// Returns the template of a finding as a sentence that is true wherever the playhead is. It has the same placeholders
/// as [`badge`].
#[must_use]
pub const fn sentence(finding: Finding) -> Text {
    match finding {
        Finding::LostWrite => text!("In this run, an acknowledged write is lost."),
        Finding::Violated(..) => text!("In this run, “{name}” is violated at {at}."),
        Finding::MissedDeadline(..) => text!("In this run, the liveness check “{name}” fails at {at}."),
        Finding::NoService => text!(
            "The cluster is stuck. Even if the run continued, it would not recover before the deadline."
        ),
        Finding::ServiceUndecided => text!("It is not known whether the cluster recovers."),
        Finding::CutShort(_) => {
            text!("This run reaches the size limit at {at}, so nothing after that time is checked.")
        }
        Finding::Undecided(..) => text!("In this run, the “{name}” check is inconclusive at {at}."),
    }
}
