//! Sums up the properties of a run. It knows nothing of the run's end, as [`crate::sweep::Outcome`] does.

use crate::model::{PropertyKind, Standing};
use crate::sim::{Cluster, Frame};
use crate::view::{Check, Face, behind};

/// The status of a whole run at a moment: the worst status of any property, and the properties that have it.
#[derive(Clone, Debug, PartialEq)]
#[cfg_attr(not(test), deprecated = "use `sweep::Outcome::of` for a run, and `view::Check` for a property")]
pub struct Summary {
    /// The worst status. [`Face::Good`]: no property is broken or undecided, or will be.
    pub face: Face,
    /// The properties with this status, in the order of the catalogue. If nothing is wrong, those that must
    /// always hold.
    pub of: Vec<(Standing, Check)>,
}

impl Summary {
    /// The summary of `run` at the moment of `frame`. Nodes that are only [`behind`] do not count.
    #[must_use]
    pub fn of(run: &dyn Cluster, frame: &Frame) -> Self {
        let checks: Vec<(Standing, Check)> = run
            .standings()
            .into_iter()
            .filter(|standing| behind(standing, run).is_none())
            .map(|standing| {
                let check = Check::of(&standing, run, frame);
                (standing, check)
            })
            .collect();
        let worst = checks.iter().map(|(_, check)| check.face()).max();
        if let Some(face) = worst.filter(|face| *face > Face::Open) {
            return Self { face, of: checks.into_iter().filter(|(_, check)| check.face() == face).collect() };
        }
        let always = |(standing, _): &(Standing, Check)| standing.kind == PropertyKind::Always;
        Self { face: Face::Good, of: checks.into_iter().filter(always).collect() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::Time;
    use crate::scenario::find;
    use crate::sim::{Moment, Progress};

    #[test]
    fn a_summary_says_the_worst_first() {
        let summary = |id: &str, at: u64| {
            let mut run = find(id).expect("a scenario of the gallery").run();
            while run.advance(10_000) == Progress::Running {}
            run.seek(Moment::Time(Time::ms(at)));
            let mut frame = Frame::default();
            run.frame(&mut frame);
            Summary::of(&*run, &frame)
        };
        let names = |summary: &Summary| summary.of.iter().map(|(of, _)| of.word.id).collect::<Vec<_>>();
        let seen = summary("raft/two-leaders", 2_000);
        assert!(seen.face == Face::Bad && names(&seen).contains(&"election-safety"), "{seen:?}");
        assert_eq!(summary("raft/two-leaders", 100).face, Face::Later);
        let seen = summary("vote/blocked", 1_990);
        assert_eq!((seen.face, names(&seen)), (Face::Bad, vec!["outcome-in-time"]), "stuck is not well");
        let seen = summary("raft/leader-crash", 900);
        assert!(seen.face == Face::Good && seen.of.iter().all(|(of, _)| of.kind == PropertyKind::Always));
    }
}
