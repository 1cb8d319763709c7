//! Tendermint's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::properties::ValidCertificates;
use super::{PRECOMMIT, PREVOTE, SPEC, Tendermint, TendermintSettings};
use crate::catalogue::{
    Details, Listed, Problem, ProtocolSummary, SandboxDefaults, Timing, TimingPreset, scenarios,
};
use crate::check::linear::Model;
use crate::check::{
    ClientAnswered, CoveragePoint, Goals, NoConflictingVotes, NoFork, ProgressRequirements,
    TimelyPropagation, TimelyReplies, Validity,
};
use crate::model::{NodeSet, Span};
use crate::quorum::crash_tolerance_by_weight;

impl Listed for Tendermint {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "agreeing on a single blockchain among stake-weighted validators, some of which may be \
                 Byzantine"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "the chain does not fork and operations are linearizable, regardless of timing. If there \
                 is enough Byzantine stake to cause a fork, signed evidence implicates more than a third \
                 of the stake"
            ),
            cost: text!(
                "about.cost",
                "three message delays and (2n + 1)(n − 1) messages per block, after the request has been \
                 forwarded to all validators"
            ),
            tolerates: text!(
                "about.tolerates",
                "Byzantine and crashed validators that together hold less than a third of the stake"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "A fork requires at least a third of the stake to be Byzantine, but that is not always \
                     enough. The honest validators must also split into two groups that each form a quorum \
                     with the Byzantine validators."
                ),
                text!(
                    "misreading-2",
                    "Halting the chain is easier than forking it. Validators with a third of the stake \
                     only have to stop voting, which leaves no evidence."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(NoFork::new(&SPEC)),
                Box::new(NoConflictingVotes::new(&SPEC)),
                Box::new(ValidCertificates::default()),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| {
            let set = TendermintSettings::of(setup.settings);
            // Proposers with a third of the stake may fail in a row, after rounds that have lengthened the time-outs.
            let phases: Vec<usize> = (0..setup.rule.phases()).collect();
            let failing = crash_tolerance_by_weight(setup.rule, &phases).largest.len();
            let rounds = 3 + failing.max(setup.rule.nodes() / 3) as u64;
            let round = set.propose.0 + 2 * set.vote.0 + rounds * set.growth.0;
            let patience = Span(rounds * round + 3 * set.gossip.0);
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
                sometimes: vec![Box::new(CoveragePoint::decided(true)), Box::new(ClientAnswered)],
            }
        },
        model: Some(Model::Kv),
        scenarios: scenarios![
            "tendermint/" in "scenarios/":
            "stakes",
            "fork",
            "hidden-lock",
            "ignores-lock",
            "simple-majority",
            "counts-twice",
            "forgets-vote",
        ],
        keywords: "Byzantine BFT CometBFT Cosmos blockchain proof of stake liar 拜占庭 区块链 权益证明",
        sandbox: SandboxDefaults::symmetric(&[1; 4]),
        timing: Timing {
            presets: &[
                // `DefaultConsensusConfig` in config/config.go. `TimeoutCommit` is the nearest to `idle`.
                TimingPreset {
                    system: "CometBFT",
                    values: &[
                        ("propose", 3_000, 3_000),
                        ("vote", 1_000, 1_000),
                        ("growth", 500, 500),
                        ("idle", 1_000, 1_000),
                    ],
                },
            ],
            ..Timing::NONE
        },
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements::new(&SPEC, &[PREVOTE, PRECOMMIT]);
