//! The catalogue entry for primary-backup replication: its guarantees, its checked properties and the scenarios
//! that demonstrate them.

use super::properties::{AcknowledgedWritesSurvive, LogsConverge, OnePrimary};
use super::{PrimaryBackup, Set};
use crate::catalogue::{
    Assumption, Details, Listed, Problem, ProtocolSummary, TimeoutBudget, Timing, UnguaranteedProperty,
    scenarios,
};
use crate::check::linear::Model;
use crate::check::{
    ClientAnswered, CoveragePoint, Goals, LeaderReplaced, LogMatching, ProgressRequirements, TimelyReplies,
    Validity,
};
use crate::model::{Protocol, Span};

impl Listed for PrimaryBackup {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "a store that survives a machine failure and responds as quickly as a single machine"
            ),
            solves: &[Problem::Backup, Problem::Available],
            guarantees: text!(
                "about.guarantees",
                "only that the system stays available and that all replicas converge once the network \
                 recovers"
            ),
            cost: text!(
                "about.cost",
                "no messages before the reply, then n − 1 messages and their acknowledgements"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and partitions without losing availability. However, a primary crash or a \
                 partition can lose acknowledged writes"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Replication is not consensus. When replicas disagree, replication alone cannot \
                     determine which one is correct."
                ),
                text!(
                    "misreading-2",
                    "A timeout cannot distinguish a crashed primary from a slow or unreachable one. A \
                     backup must consult a quorum to take over safely."
                ),
                text!(
                    "misreading-3",
                    "Waiting for a majority of backups does not make writes durable if a backup can take \
                     over without consulting a quorum."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(LogMatching::new()),
                Box::new(Validity::new()),
                Box::new(OnePrimary),
                Box::new(AcknowledgedWritesSurvive::default()),
            ]
        },
        goals: |setup| {
            let set = Set::of(setup.settings);
            let failover = set.failover.most.0;
            let heartbeat = set.heartbeat.0;
            Goals {
                eventually: vec![
                    (Box::new(LogsConverge::new(PROGRESS_REQUIREMENTS)), Span(3 * failover + 4 * heartbeat)),
                    (Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS)), Span(3 * failover + heartbeat)),
                ],
                sometimes: vec![
                    Box::new(LeaderReplaced::default()),
                    Box::new(CoveragePoint::decided(true)),
                    Box::new(ClientAnswered),
                ],
            }
        },
        model: Some(Model::Kv),
        unpromised: &[
            UnguaranteedProperty {
                property: "one-primary",
                why: text!(
                    "unpromised.one-primary",
                    "a backup takes over after a timeout, whether the primary is down or only unreachable"
                ),
                assumes: &[
                    Assumption::Whole,
                    Assumption::Heard,
                    Assumption::InTime(|settings| TimeoutBudget {
                        patience: Set::of(settings).failover.least,
                        pause: Set::of(settings).heartbeat,
                        messages: 1,
                        writes: 2,
                        grace: 0,
                    }),
                    Assumption::Timers,
                    Assumption::Apart,
                ],
            },
            UnguaranteedProperty {
                property: "answered-kept",
                why: text!(
                    "unpromised.answered-kept",
                    "the primary replies before any backup has the write, and a backup takes over without \
                     consulting the others"
                ),
                assumes: &[],
            },
            UnguaranteedProperty {
                property: "linearizable",
                why: text!(
                    "unpromised.linearizable",
                    "two primaries can serve clients from different logs, and acknowledged writes can be \
                     lost"
                ),
                assumes: &[],
            },
        ],
        scenarios: scenarios![
            "primary-backup/" in "scenarios/":
            "split-brain",
            "last-write",
            "waits-in-vain",
        ],
        keywords: "split brain failover master slave replica 脑裂 主从 主备 故障转移",
        deciding: Some("wait"),
        timing: Timing::with_heartbeat(&["failover", "heartbeat"]),
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements::new(PrimaryBackup::SPEC, &[]);
