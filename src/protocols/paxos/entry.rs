//! The guarantees and uses of the protocol, and the scenarios that show them.

use super::{ACCEPT, PREPARE, Paxos, Set};
use crate::catalogue::{About, Details, Listed, Problem, scenarios};
use crate::check::linear::Model;
use crate::check::{
    AGREEMENT, Agreement, Answered, Answers, ChosenStable, Contended, Decides, Goals, Ground, KnownToAll,
    P2c, Point, Spreads, Validity,
};
use crate::model::{NodeSet, Protocol, Span};

impl Listed for Paxos {
    const DETAILS: Details = Details {
        about: About {
            problem: text!("about.problem", "several nodes choose one value, for good"),
            solves: &[Problem::Value],
            guarantees: text!(
                "about.guarantees",
                "one value is chosen, ever, and only one that was proposed"
            ),
            cost: text!("about.cost", "two round trips from a proposer to its quorums where nobody competes"),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, any loss and delay; progress needs a prepare and \
                 an accept quorum, and no endless duel"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "A majority is not needed twice: only prepare quorums must meet accept quorums (Flexible \
                     Paxos)."
                ),
                text!(
                    "misreading-2",
                    "One instance of Paxos decides once; a log of commands is Multi-Paxos."
                ),
            ],
        },
        // The phases: prepare, accept.
        properties: || {
            vec![
                Box::new(Agreement::new(&AGREEMENT).resting_on(PREPARE, ACCEPT)),
                Box::new(ChosenStable::new(PREPARE, ACCEPT)),
                Box::new(P2c::new(PREPARE)),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| {
            let set = Set::of(setup.settings);
            let nodes = setup.rule.nodes();
            let others = nodes.saturating_sub(set.learners as usize);
            let learners = NodeSet::full(nodes).minus(NodeSet::full(others));
            let retry = set.retry.most.0;
            let learn = set.learn.most.0;
            Goals {
                eventually: vec![
                    (Box::new(Decides::new(GROUND)), Span(4 * retry)),
                    // A learner asks three times, and then proposes in order to learn.
                    (Box::new(Spreads::new(GROUND, learners)), Span(4 * learn + 4 * retry)),
                    (Box::new(Answers::new(GROUND)), Span(4 * retry + learn)),
                ],
                sometimes: vec![
                    Box::new(Point::decided(false)),
                    Box::new(Contended),
                    Box::new(KnownToAll::default()),
                    Box::new(Answered),
                ],
            }
        },
        model: Some(Model::Once),
        scenarios: scenarios![
            "paxos/" in "scenarios/":
            "adopts",
            "two-proposers",
            "duel",
            "flexible",
            "unsafe-thresholds",
            "ignores-accepted",
            "forgets-promise",
            "accepts-below-promise",
            "counts-across-ballots",
            "reuses-ballot",
            "answers-latecomers",
        ],
        keywords: "Synod single-decree Lamport",
        ..Details::of::<Self>()
    };
}

const GROUND: Ground = Ground {
    phases: &[(PREPARE, Paxos::SPEC.phases[PREPARE].name), (ACCEPT, Paxos::SPEC.phases[ACCEPT].name)],
    epoch: Paxos::SPEC.epoch,
    torn: None,
};
