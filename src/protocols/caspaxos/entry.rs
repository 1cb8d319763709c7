//! The protocol's promises and uses, and the scenarios that show them.

use super::properties::ChangeChain;
use super::{ACCEPT, CasPaxos, PREPARE, Set};
use crate::catalogue::{About, Details, Listed, Problem, scenarios};
use crate::check::linear::Model;
use crate::check::{Answered, Answers, Goals, Ground, Validity, Versions};
use crate::model::{Protocol, Span};

impl Listed for CasPaxos {
    const DETAILS: Details = Details {
        about: About {
            problem: text!(
                "about.problem",
                "registers that anybody changes, by compare-and-set too, without a log to keep"
            ),
            solves: &[Problem::Value, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "each register is linearizable: its states are one chain of changes"
            ),
            cost: text!(
                "about.cost",
                "two round trips a change, one where the same node changes the register again; 4(n − 1) \
                 messages, or 2(n − 1)"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, any loss and delay; no leader, so no pause after \
                 a crash"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "State machine replication does not need a log: here the state itself is replicated, one \
                     key at a time."
                ),
                text!(
                    "misreading-2",
                    "Compare-and-set does not make a retry harmless: a change whose ballot was lost may have \
                     taken effect."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(ChangeChain::new(PREPARE, ACCEPT)),
                Box::new(Versions::default()),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| {
            let retry = Set::of(setup.settings).retry.most.0;
            Goals {
                // Competing proposers back off, ever longer.
                eventually: vec![(Box::new(Answers::new(GROUND)), Span(16 * retry))],
                sometimes: vec![Box::new(Answered)],
            }
        },
        model: Some(Model::Kv),
        scenarios: scenarios![
            "caspaxos/" in "scenarios/":
            "without-a-log",
            "wide-area",
            "took-effect",
            "four-nodes",
            "takes-first",
        ],
        keywords: "compare-and-swap CAS Cassandra lightweight transactions LWT 轻量级事务",
        ..Details::of::<Self>()
    };
}

const GROUND: Ground = Ground {
    phases: &[(PREPARE, CasPaxos::SPEC.phases[PREPARE].name), (ACCEPT, CasPaxos::SPEC.phases[ACCEPT].name)],
    epoch: CasPaxos::SPEC.epoch,
    torn: None,
};
