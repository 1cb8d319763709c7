//! The status of each property at the playhead, such as holding, violated, or violated later in the run.

use crate::model::{PropertyKind, PropertyResult, PropertyStatus, Text, Time, Witness};
use crate::sim::{Frame, SimulatedRun};

/// The status of a property at a moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckStatus {
    /// The property holds throughout the computed part of the run.
    Holds,
    /// The property holds now but is violated at this later time.
    Breaks(Time),
    /// The property has been violated since this time.
    Broken(Time),
    /// The check has been inconclusive since this time.
    Undecided(Time),
    /// The property holds now, but the check is temporarily inconclusive from this time.
    Partly(Time),
    /// The property was satisfied at this time.
    Came(Time),
    /// The property will be satisfied at this later time.
    Comes(Time),
    /// The property is not satisfied in the part of the run computed so far. Contains the deadline, if there is one.
    Waits(Option<Time>),
    /// The property will miss its deadline at this time.
    WillBeStuck(Time),
    /// The property missed its deadline at this time.
    Stuck(Time),
    /// The property is never satisfied, but the run ends before this deadline.
    NotJudged(Time),
    /// The property is never satisfied in this run, and is not required to be.
    Never,
}

/// The visual style of a property's status. Variants are ordered from best to worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum StatusStyle {
    /// The property holds or has been satisfied.
    Good,
    /// There is no result yet.
    Open,
    /// The property has not failed yet, but fails later in the run.
    Later,
    /// The check is inconclusive.
    Unknown,
    /// The property has already failed.
    Bad,
}

impl CheckStatus {
    /// The status of a property at the moment of `frame`, a frame of `run`.
    #[must_use]
    pub fn of(standing: &PropertyResult, run: &dyn SimulatedRun, frame: &Frame) -> Self {
        let violation = |place: usize| run.violations().get(place);
        let stuck = |place: usize| run.stuck().get(place);
        let is_known = run.computed() >= run.end();
        let undecided_periods = run.undecided().iter().filter(|period| period.property == standing.word);
        let now = undecided_periods.clone().find(|period| period.covers(frame.event));
        let undecided = now.map(|period| Self::Undecided(period.from.0));
        let undecided =
            undecided.or(undecided_periods.clone().next().map(|period| Self::Partly(period.from.0)));
        match (standing.fate, standing.kind) {
            (PropertyStatus::Broken(place), _) => match violation(place) {
                Some(broken) if broken.event <= frame.event => Self::Broken(broken.at),
                Some(broken) => match undecided {
                    Some(now @ Self::Undecided(_)) => now,
                    _ => Self::Breaks(broken.at),
                },
                None => Self::Holds,
            },
            (PropertyStatus::Stuck(place), _) => match stuck(place) {
                Some(stuck) if stuck.at <= frame.at => Self::Stuck(stuck.at),
                Some(stuck) => Self::WillBeStuck(stuck.at),
                None => Self::Waits(None),
            },
            (PropertyStatus::True { at, event, .. }, _) if event <= frame.event && at <= frame.at => {
                Self::Came(at)
            }
            (PropertyStatus::True { at, .. }, _) => Self::Comes(at),
            (PropertyStatus::Open, PropertyKind::Always) => undecided.unwrap_or(Self::Holds),
            (PropertyStatus::Open, PropertyKind::Eventually) => match standing.due {
                Some(due) if is_known => Self::NotJudged(due),
                None if is_known => Self::Never,
                due => Self::Waits(due),
            },
            (PropertyStatus::Open, PropertyKind::Sometimes) if is_known => Self::Never,
            (PropertyStatus::Open, PropertyKind::Sometimes) => Self::Waits(None),
        }
    }

    /// Returns the visual style for this status.
    #[must_use]
    pub const fn style(self) -> StatusStyle {
        match self {
            Self::Holds | Self::Came(_) => StatusStyle::Good,
            Self::Broken(_) | Self::Stuck(_) => StatusStyle::Bad,
            Self::Breaks(_) | Self::WillBeStuck(_) => StatusStyle::Later,
            Self::Comes(_) | Self::Waits(_) | Self::NotJudged(_) | Self::Never => StatusStyle::Open,
            Self::Undecided(_) | Self::Partly(_) => StatusStyle::Unknown,
        }
    }

    /// Returns a text template for the status, and the time for its `{at}` placeholder if it has one.
    #[must_use]
    pub const fn text(self, kind: PropertyKind) -> (Text, Option<Time>) {
        match (self, kind) {
            (Self::Holds, _) => (text!("holds"), None),
            (Self::Breaks(at), _) => (text!("holds now; will be violated at {at}"), Some(at)),
            (Self::Broken(at), _) => (text!("violated since {at}"), Some(at)),
            (Self::Undecided(at), _) => (text!("inconclusive since {at}"), Some(at)),
            (Self::Partly(at), _) => (text!("holds now; temporarily inconclusive from {at}"), Some(at)),
            (Self::Came(at), PropertyKind::Sometimes) => (text!("reached at {at}"), Some(at)),
            (Self::Came(at), _) => (text!("satisfied by {at}"), Some(at)),
            (Self::Comes(at), PropertyKind::Sometimes) => (text!("will be reached at {at}"), Some(at)),
            (Self::Comes(at), _) => (text!("will be satisfied by {at}"), Some(at)),
            (Self::Waits(due), PropertyKind::Eventually) => match due {
                Some(due) => (text!("pending; deadline at {at}"), Some(due)),
                None => (text!("no deadline yet"), None),
            },
            (Self::Waits(_), _) => (text!("not yet"), None),
            (Self::WillBeStuck(at), _) => (text!("pending; gets stuck at {at}"), Some(at)),
            (Self::Stuck(at), _) => (text!("stuck since {at}"), Some(at)),
            (Self::NotJudged(due), _) => {
                (text!("no verdict: run ends before the deadline ({at})"), Some(due))
            }
            (Self::Never, PropertyKind::Eventually) => (text!("no verdict: no deadline was reached"), None),
            (Self::Never, _) => (text!("not reached in this run"), None),
        }
    }
}

/// Returns the lagging nodes if they are the only reason why a property missed its deadline.
#[must_use]
pub fn lagging_nodes(standing: &PropertyResult, run: &dyn SimulatedRun) -> Option<crate::model::NodeSet> {
    let PropertyStatus::Stuck(place) = standing.fate else { return None };
    crate::check::lagging_nodes(run, run.stuck().get(place)?)
}

/// Returns the time at which a property's result is determined, so that the user can jump to it, and the witness if
/// there is one.
#[must_use]
pub fn property_result_time<'a>(
    standing: &PropertyResult,
    run: &'a dyn SimulatedRun,
) -> Option<(Time, Option<&'a Witness>)> {
    match standing.fate {
        PropertyStatus::Broken(place) => {
            run.violations().get(place).map(|broken| (broken.at, Some(&broken.witness)))
        }
        PropertyStatus::Stuck(place) => run.stuck().get(place).map(|stuck| (stuck.at, Some(&stuck.witness))),
        PropertyStatus::True { at, .. } => Some((at, None)),
        PropertyStatus::Open => {
            let first = run.undecided().iter().find(|period| period.property == standing.word);
            first.map(|period| (period.from.0, None))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue;
    use crate::model::Lang;
    use crate::scenario::find;
    use crate::sim::{Progress, RunPosition};

    /// The status of a property in a gallery scenario at some times, in ms.
    fn checks(id: &str, property: &str, at: &[u64]) -> Vec<CheckStatus> {
        let mut run = find(id).expect("a scenario of the gallery").run();
        while run.advance(10_000) == Progress::Running {}
        let mut frame = Frame::default();
        let seen = at.iter().map(|at| {
            run.seek(RunPosition::Time(Time::ms(*at)));
            run.frame(&mut frame);
            let standings = run.standings();
            let standing = standings.iter().find(|standing| standing.word.id == property);
            CheckStatus::of(standing.expect("a property of the protocol"), &*run, &frame)
        });
        seen.collect()
    }

    #[test]
    fn what_breaks_holds_before_and_not_after() {
        let seen = checks("raft/two-leaders", "election-safety", &[100, 1_000]);
        let [CheckStatus::Breaks(before), CheckStatus::Broken(after)] = seen[..] else { panic!("{seen:?}") };
        assert!(before == after && before > Time::ms(100));
        assert_eq!(checks("raft/leader-crash", "election-safety", &[0, 2_000]), [CheckStatus::Holds; 2]);
    }

    #[test]
    fn what_is_reached_was_not_before() {
        let seen = checks("raft/leader-crash", "leader-replaced", &[900, 2_000]);
        let [CheckStatus::Comes(before), CheckStatus::Came(after)] = seen[..] else { panic!("{seen:?}") };
        assert_eq!(before, after);
        assert_eq!(checks("raft/first-election", "leader-replaced", &[900]), [CheckStatus::Never]);
    }

    #[test]
    fn what_is_stuck_waits_until_its_time_is_up() {
        let seen = checks("vote/blocked", "outcome-in-time", &[100, 1_990]);
        let [CheckStatus::WillBeStuck(before), CheckStatus::Stuck(after)] = seen[..] else {
            panic!("{seen:?}")
        };
        assert!(before == after && after < Time::ms(1_990));
        let seen = checks("vote/blocked", "served-in-time", &[1_990]);
        assert!(matches!(seen[..], [CheckStatus::NotJudged(due)] if due > Time::ms(2_000)), "{seen:?}");
    }

    #[test]
    fn every_state_has_its_words() {
        let at = Time::ms(9);
        for kind in [PropertyKind::Always, PropertyKind::Eventually, PropertyKind::Sometimes] {
            for check in [
                CheckStatus::Holds,
                CheckStatus::Breaks(at),
                CheckStatus::Broken(at),
                CheckStatus::Undecided(at),
                CheckStatus::Partly(at),
                CheckStatus::Came(at),
                CheckStatus::Comes(at),
                CheckStatus::Waits(None),
                CheckStatus::Waits(Some(at)),
                CheckStatus::WillBeStuck(at),
                CheckStatus::Stuck(at),
                CheckStatus::NotJudged(at),
                CheckStatus::Never,
            ] {
                let (text, time) = check.text(kind);
                for lang in [Lang::En, Lang::Zh] {
                    assert_eq!(text.get(lang).contains("{at}"), time.is_some(), "{check:?} {kind:?}");
                }
            }
        }
    }

    #[test]
    fn a_run_lists_every_property_of_its_protocol_in_the_order_of_the_catalogue() {
        for entry in catalogue::PROTOCOLS {
            let run = crate::scenario::Scenario::plain(entry, 3).run();
            let listed: Vec<_> =
                run.standings().iter().map(|standing| (standing.kind, standing.word)).collect();
            assert_eq!(listed, entry.property_specs(), "{}", entry.spec.id);
        }
    }
}
