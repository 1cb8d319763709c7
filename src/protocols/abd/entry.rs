//! ABD's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::{Abd, READ, Set, WRITE};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, scenarios};
use crate::check::linear::Model;
use crate::check::{ClientAnswered, Goals, ProgressRequirements, TimelyReplies, Validity, Versions};
use crate::model::{Protocol, Span};

impl Listed for Abd {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "providing shared read/write registers to nodes that communicate only by messages"
            ),
            solves: &[Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "each register is linearizable, and operations never have to wait for a slow minority of \
                 replicas"
            ),
            cost: text!(
                "about.cost",
                "two round trips and 4(n − 1) messages per read or write, or one round trip per write with \
                 a single writer"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes of any minority of nodes, restarts with the disk intact, and arbitrary message \
                 loss and delay, with no timing assumptions"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Reading from a majority is not enough. Without the write-back, a later read can \
                     return an older value."
                ),
                text!(
                    "misreading-2",
                    "Linearizable reads and writes do not require consensus, but compare-and-set does."
                ),
            ],
        },
        // The phases: read, write.
        properties: || vec![Box::new(Versions::default()), Box::new(Validity::new())],
        goals: |setup| {
            let resend = Set::of(setup.settings).resend.most.0;
            Goals {
                eventually: vec![(Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS)), Span(4 * resend))],
                sometimes: vec![Box::new(ClientAnswered)],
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

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements::new(Abd::SPEC, &[READ, WRITE]);
