//! PBFT's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::view_change::TIMEOUT_DOUBLINGS_MAX;
use super::{COMMIT, PREPARE, Pbft, SPEC, Set, VIEW_CHANGE};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, SandboxDefaults, scenarios};
use crate::check::linear::Model;
use crate::check::{
    ClientAnswered, CoveragePoint, Goals, LeaderReplaced, NoConflictingVotes, NoFork, ProgressRequirements,
    TimelyPropagation, TimelyReplies, Validity,
};
use crate::model::{NodeSet, Span};
use crate::quorum::crash_tolerance_by_weight;

impl Listed for Pbft {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "a replicated log in which some replicas, including the primary, may be Byzantine"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "a total order of requests and linearizable operations, regardless of timing"
            ),
            cost: text!(
                "about.cost",
                "three message delays and 2n(n − 1) messages per request sent to the primary, plus a reply \
                 from every replica"
            ),
            tolerates: text!(
                "about.tolerates",
                "Byzantine and crashed replicas that together have less than a third of the total weight"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "The commit phase exists for view changes rather than normal operation. It ensures \
                     that a new view includes every request that any replica has executed."
                ),
                text!(
                    "misreading-2",
                    "Agreement among the replicas does not protect a client from false replies. The client \
                     must wait for matching replies from more than a third of the replicas."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(NoFork::new(&SPEC)),
                Box::new(NoConflictingVotes::new(&SPEC)),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| {
            let set = Set::of(setup.settings);
            // The primaries with the lowest weights may fail in succession, after earlier views have already
            // doubled the timeout.
            let failing =
                crash_tolerance_by_weight(setup.rule, &[PREPARE, COMMIT, VIEW_CHANGE]).largest.len();
            let views = 2 + failing.max(setup.rule.nodes() / 3) as u32;
            let waits: u64 = (0..views).map(|view| set.timeout.0 << view.min(TIMEOUT_DOUBLINGS_MAX)).sum();
            let patience = Span(set.timeout.0 + waits + 3 * set.status.0);
            Goals {
                eventually: vec![
                    (Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS).one_by_one()), patience),
                    (
                        Box::new(TimelyPropagation::new(
                            PROGRESS_REQUIREMENTS,
                            NodeSet::full(setup.rule.nodes()),
                        )),
                        patience,
                    ),
                ],
                sometimes: vec![
                    Box::new(LeaderReplaced::default()),
                    Box::new(CoveragePoint::decided(true)),
                    Box::new(ClientAnswered),
                ],
            }
        },
        model: Some(Model::Kv),
        scenarios: scenarios![
            "pbft/" in "scenarios/":
            "lying-primary",
            "three-phases",
            "two-liars",
            "no-commit-phase",
            "ignores-prepared",
            "trusts-one-reply",
        ],
        keywords: "Byzantine BFT generals liar 拜占庭 将军",
        sandbox: SandboxDefaults::symmetric(&[1; 4]),
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(&SPEC, &[PREPARE, COMMIT, VIEW_CHANGE]);
