//! The catalogue entry for Paxos: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::{ACCEPT, PREPARE, Paxos, Set};
use crate::catalogue::{
    Details, Listed, Problem, ProtocolSummary, SandboxDefaults, StartingStateKind, scenarios,
};
use crate::check::linear::Model;
use crate::check::{
    AGREEMENT, Agreement, ChosenStable, ClientAnswered, CompetingBallots, CoveragePoint, Goals, KnownToAll,
    P2c, ProgressRequirements, TimelyDecision, TimelyPropagation, TimelyReplies, Validity,
};
use crate::model::{NodeSet, Protocol, SettingValue, Span};

impl Listed for Paxos {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!("about.problem", "getting several nodes to agree permanently on one value"),
            solves: &[Problem::Value],
            guarantees: text!(
                "about.guarantees",
                "at most one value is ever chosen, and it is one of the proposed values"
            ),
            cost: text!(
                "about.cost",
                "two round trips between the proposer and a quorum, if there are no competing proposers"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, and any message loss or delay. Progress \
                 requires a prepare quorum and an accept quorum, and proposers must not keep pre-empting \
                 each other"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Paxos does not need a majority in both phases. It only requires every prepare quorum \
                     to overlap every accept quorum (Flexible Paxos)."
                ),
                text!(
                    "misreading-2",
                    "One instance of Paxos chooses only one value. To replicate a log of commands, you \
                     need Multi-Paxos."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(Agreement::new(&AGREEMENT).requiring_overlap(PREPARE, ACCEPT)),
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
                    (Box::new(TimelyDecision::new(PROGRESS_REQUIREMENTS)), Span(4 * retry)),
                    // A learner asks three times, and then proposes in order to learn.
                    (
                        Box::new(TimelyPropagation::new(PROGRESS_REQUIREMENTS, learners)),
                        Span(4 * learn + 4 * retry),
                    ),
                    (Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS)), Span(4 * retry + learn)),
                ],
                sometimes: vec![
                    Box::new(CoveragePoint::decided(false)),
                    Box::new(CompetingBallots),
                    Box::new(KnownToAll::default()),
                    Box::new(ClientAnswered),
                ],
            }
        },
        model: Some(Model::Once),
        starting_state_kind: Some(StartingStateKind::Paxos),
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
        sandbox: SandboxDefaults::asymmetric(&[0, 0, 1, 1, 1], 3)
            .with_settings(const { &[("proposers", SettingValue::Number(2))] }),
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(Paxos::SPEC, &[PREPARE, ACCEPT]);
