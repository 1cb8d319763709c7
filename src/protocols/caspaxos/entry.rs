//! CASPaxos's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::properties::ChangeChain;
use super::{ACCEPT, CasPaxos, PREPARE, Set};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, scenarios};
use crate::check::linear::Model;
use crate::check::{ClientAnswered, Goals, ProgressRequirements, TimelyReplies, Validity, Versions};
use crate::model::{Protocol, Span};

impl Listed for CasPaxos {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "replicating registers without a log, so that any node can write them or perform a \
                 compare-and-set"
            ),
            solves: &[Problem::Value, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "each register is linearizable, and its states form a single chain of changes"
            ),
            cost: text!(
                "about.cost",
                "two round trips and 4(n − 1) messages per change, or one round trip and 2(n − 1) messages \
                 if the same node changes the register again"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, and any message loss or delay. There is no \
                 leader, so a crash causes no failover delay"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "State machine replication does not require a log. CASPaxos replicates the state \
                     itself, separately for each key."
                ),
                text!(
                    "misreading-2",
                    "Compare-and-set does not make retries safe, because a change may have taken effect \
                     even though its ballot failed."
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
                // Competing proposers back off exponentially.
                eventually: vec![(Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS)), Span(16 * retry))],
                sometimes: vec![Box::new(ClientAnswered)],
            }
        },
        model: Some(Model::Kv),
        scenarios: scenarios![
            "caspaxos/" in "scenarios/":
            "without-a-log",
            "wide-area",
            "took-effect",
            "four-nodes",
            "cassandra-lwt",
            "takes-first",
        ],
        keywords: "compare-and-swap CAS",
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(CasPaxos::SPEC, &[PREPARE, ACCEPT]);
