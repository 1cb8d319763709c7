//! Sums up the properties of a run. It knows nothing of the run's end, as [`crate::sweep::RunOutcome`] does.

use crate::model::{PropertyKind, PropertyResult};
use crate::sim::{Frame, SimulatedRun};
use crate::view::{CheckStatus, StatusStyle, lagging_nodes};

/// The status of a whole run at a moment: the worst status of any property, and the properties that have it.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(
    not(test),
    deprecated = "use `sweep::RunOutcome::of` for a run, and `view::CheckStatus` for a property"
)]
pub struct Summary {
    /// The worst status. [`StatusStyle::Good`]: no property is broken or undecided, or will be.
    pub face: StatusStyle,
    /// The properties with this status, in the order of the catalogue. If nothing is wrong, those that must
    /// always hold.
    pub of: Vec<(PropertyResult, CheckStatus)>,
}

impl Summary {
    /// The summary of `run` at the moment of `frame`. Nodes that are only [`lagging_nodes`] do not count.
    #[must_use]
    pub fn of(run: &dyn SimulatedRun, frame: &Frame) -> Self {
        let checks: Vec<(PropertyResult, CheckStatus)> = run
            .standings()
            .into_iter()
            .filter(|standing| lagging_nodes(standing, run).is_none())
            .map(|standing| {
                let check = CheckStatus::of(&standing, run, frame);
                (standing, check)
            })
            .collect();
        let worst = checks.iter().map(|(_, check)| check.style()).max();
        if let Some(face) = worst.filter(|face| *face > StatusStyle::Open) {
            return Self {
                face,
                of: checks.into_iter().filter(|(_, check)| check.style() == face).collect(),
            };
        }
        let always = |(standing, _): &(PropertyResult, CheckStatus)| standing.kind == PropertyKind::Always;
        Self { face: StatusStyle::Good, of: checks.into_iter().filter(always).collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Time;
    use crate::scenario::find;
    use crate::sim::{Progress, RunPosition};

    #[test]
    fn a_summary_says_the_worst_first() {
        let summary = |id: &str, at: u64| {
            let mut run = find(id).expect("a scenario of the gallery").run();
            while run.advance(10_000) == Progress::Running {}
            run.seek(RunPosition::Time(Time::ms(at)));
            let mut frame = Frame::default();
            run.frame(&mut frame);
            Summary::of(&*run, &frame)
        };
        let names = |summary: &Summary| summary.of.iter().map(|(of, _)| of.word.id).collect::<Vec<_>>();
        let seen = summary("raft/two-leaders", 2_000);
        assert!(seen.face == StatusStyle::Bad && names(&seen).contains(&"election-safety"), "{seen:?}");
        assert_eq!(summary("raft/two-leaders", 100).face, StatusStyle::Later);
        let seen = summary("vote/blocked", 1_990);
        assert_eq!(
            (seen.face, names(&seen)),
            (StatusStyle::Bad, vec!["outcome-in-time"]),
            "stuck is not well"
        );
        let seen = summary("raft/leader-crash", 900);
        assert!(
            seen.face == StatusStyle::Good && seen.of.iter().all(|(of, _)| of.kind == PropertyKind::Always)
        );
    }
}
