//! Tendermint's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::properties::Certified;
use super::{PRECOMMIT, PREVOTE, SPEC, Set, Tendermint};
use crate::catalogue::{About, Details, Listed, Problem, Sandbox, scenarios};
use crate::check::linear::Model;
use crate::check::{Answered, Answers, Blameless, Goals, Ground, NoFork, Point, Spreads, Validity};
use crate::model::{NodeSet, Span};
use crate::quorum::survival_by_votes;

impl Listed for Tendermint {
    const DETAILS: Details = Details {
        about: About {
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
                Box::new(Blameless::new(&SPEC)),
                Box::new(Certified::default()),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| {
            let set = Set::of(setup.settings);
            // Proposers with a third of the stake may fail in a row, after rounds that have lengthened the time-outs.
            let phases: Vec<usize> = (0..setup.rule.phases()).collect();
            let failing = survival_by_votes(setup.rule, &phases).largest.len();
            let rounds = 3 + failing.max(setup.rule.nodes() / 3) as u64;
            let round = set.propose.0 + 2 * set.vote.0 + rounds * set.growth.0;
            let patience = Span(rounds * round + 3 * set.gossip.0);
            Goals {
                eventually: vec![
                    (Box::new(Answers::new(GROUND).one_by_one()), patience),
                    (Box::new(Spreads::new(GROUND, NodeSet::full(setup.rule.nodes()))), patience),
                ],
                sometimes: vec![Box::new(Point::decided(true)), Box::new(Answered)],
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
        sandbox: Sandbox::symmetric(&[1; 4]),
        ..Details::of::<Self>()
    };
}

const GROUND: Ground = Ground {
    phases: &[(PREVOTE, SPEC.phases[PREVOTE].name), (PRECOMMIT, SPEC.phases[PRECOMMIT].name)],
    epoch: SPEC.epoch,
    torn: None,
};
