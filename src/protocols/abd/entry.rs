//! The guarantees and uses of the protocol, and the scenarios that show them.

use super::{Abd, READ, Set, WRITE};
use crate::catalogue::{About, Details, Listed, Problem, scenarios};
use crate::check::linear::Model;
use crate::check::{Answered, Answers, Goals, Ground, Validity, Versions};
use crate::model::{Protocol, Span};

impl Listed for Abd {
    const DETAILS: Details = Details {
        about: About {
            problem: text!(
                "about.problem",
                "shared memory for machines that only send messages: registers that are read and written"
            ),
            solves: &[Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "each register is linearizable, as one cell of memory is, and never waits for a slow replica"
            ),
            cost: text!(
                "about.cost",
                "two round trips and 4(n − 1) messages a read or write; with a single writer, one round trip a \
                 write"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes of any minority, restarts with the disk intact, any loss and delay; no timing \
                 assumption at all"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "To read from a majority is not enough: without writing back, a later read may be older."
                ),
                text!("misreading-2", "Linearizable storage does not need consensus; compare-and-set does."),
            ],
        },
        // The phases: read, write.
        properties: || vec![Box::new(Versions::default()), Box::new(Validity::new())],
        goals: |setup| {
            let resend = Set::of(setup.settings).resend.most.0;
            Goals {
                eventually: vec![(Box::new(Answers::new(GROUND)), Span(4 * resend))],
                sometimes: vec![Box::new(Answered)],
            }
        },
        model: Some(Model::Kv),
        scenarios: scenarios![
            "abd/" in "scenarios/":
            "write-back",
            "single-writer",
            "quorums-apart",
            "no-write-back",
            "new-writer",
        ],
        keywords: "Attiya Bar-Noy Dolev atomic register read repair linearizability 读修复 线性一致",
        ..Details::of::<Self>()
    };
}

const GROUND: Ground = Ground {
    phases: &[(READ, Abd::SPEC.phases[READ].name), (WRITE, Abd::SPEC.phases[WRITE].name)],
    epoch: Abd::SPEC.epoch,
    torn: None,
};
