//! Zab's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::properties::{
    GlobalPrimaryOrder, Integrity, LEADERSHIP, LocalPrimaryOrder, PREFIX_CONSISTENCY, PrimaryIntegrity,
    TotalOrder,
};
use super::{COMMIT, DISCOVER, SYNC, Set, Zab};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, Timing, TimingPreset, scenarios};
use crate::check::linear::Model;
use crate::check::{
    Agreement, ClientAnswered, CoveragePoint, ElectionSafety, Goals, KnownToAll, LeaderReplaced,
    ProgressRequirements, StaleRead, TimelyElection, TimelyPropagation, TimelyReplies, Validity,
};
use crate::model::{NodeSet, Protocol, Span};

impl Listed for Zab {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "delivering a primary's state changes to its backups in order, even when the primary is \
                 replaced, because each change may depend on earlier ones"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "all servers deliver changes in the same order, without skipping earlier changes from the \
                 same primary. A new primary delivers its predecessor's surviving changes first. Writes \
                 are linearizable, but local reads are not"
            ),
            cost: text!(
                "about.cost",
                "each write takes one round trip from the leader to a commit quorum and 3(n − 1) messages, \
                 plus one hop if it is sent to a follower. Local reads need no messages. After an \
                 election, the new leader needs five more message delays"
            ),
            tolerates: text!(
                "about.tolerates",
                "link failures, partitions, and crashes that leave the disk intact. Progress requires a \
                 quorum for discovery, synchronisation and commit, and is not guaranteed during a partial \
                 partition"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Zab does not use version vectors. A zxid is a pair of numbers assigned by a single \
                     primary, and all changes are totally ordered."
                ),
                text!(
                    "misreading-2",
                    "Zab is not derived from Raft, although they have much in common. ZooKeeper has used \
                     it since 2007. The Zab paper was published in 2011 and the Raft paper in 2014."
                ),
                text!(
                    "misreading-3",
                    "Zab is not the same as Paxos. With several proposals in flight, Multi-Paxos can \
                     choose a change without the earlier change that it depends on (Figure 1)."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(ElectionSafety::new(DISCOVER).with_names(&LEADERSHIP, Zab::SPEC.epoch.name)),
                Box::new(Integrity::default()),
                Box::new(TotalOrder::default()),
                Box::new(Agreement::new(&PREFIX_CONSISTENCY).requiring_overlap(DISCOVER, COMMIT)),
                Box::new(LocalPrimaryOrder::default()),
                Box::new(GlobalPrimaryOrder::default()),
                Box::new(PrimaryIntegrity::new(DISCOVER, COMMIT)),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| Goals {
            eventually: {
                let set = Set::of(setup.settings);
                // The time to notice the loss of a leader, for one election that fails, and for one that
                // succeeds.
                let timeout = set.timeout.most.0;
                let vote = set.notify.0 + set.settle.0;
                let patience = Span(4 * timeout + 4 * vote + 4 * set.tick.0);
                let everybody = NodeSet::full(setup.rule.nodes());
                vec![
                    (Box::new(TimelyElection::new(PROGRESS_REQUIREMENTS, COMMIT)), patience),
                    (Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS)), patience),
                    (Box::new(TimelyPropagation::new(PROGRESS_REQUIREMENTS, everybody)), patience),
                ]
            },
            sometimes: vec![
                Box::new(CoveragePoint::leader_elected()),
                Box::new(LeaderReplaced::default()),
                Box::new(CoveragePoint::decided(true)),
                Box::new(KnownToAll::default()),
                Box::new(ClientAnswered),
                Box::new(StaleRead::default()),
            ],
        },
        model: Some(Model::Kv),
        fifo: true,
        scenarios: scenarios![
            "zab/" in "scenarios/":
            "primary-order",
            "figure-1",
            "stale-read",
            "observers",
            "snapshot-read",
            "skips-sync",
            "acks-before-durable",
            "stale-epoch",
            "unordered-channels",
        ],
        keywords: "ZooKeeper atomic broadcast 原子广播",
        timing: Timing {
            presets: &[
                // `tickTime` × `syncLimit` in conf/zoo_sample.cfg, a ping every half tick, and `finalizeWait`.
                TimingPreset {
                    system: "ZooKeeper",
                    values: &[
                        ("timeout", 10_000, 10_000),
                        ("tick", 1_000, 1_000),
                        ("notify", 200, 200),
                        ("settle", 200, 200),
                    ],
                },
            ],
            ..Timing::with_heartbeat(&["timeout", "tick"])
        },
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements {
    torn: Some(text!(
        "torn",
        "Zab does not guarantee progress during a one-way or partial partition, because the elected node \
         may receive messages from only some of its voters."
    )),
    ..ProgressRequirements::new(Zab::SPEC, &[DISCOVER, SYNC, COMMIT])
};
