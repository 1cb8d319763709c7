//! The guarantees and uses of the protocol, and the scenarios that show them.

use super::properties::{
    GlobalPrimaryOrder, Integrity, LEADERSHIP, LocalPrimaryOrder, PREFIX_CONSISTENCY, PrimaryIntegrity,
    TotalOrder,
};
use super::{COMMIT, DISCOVER, SYNC, Set, Zab};
use crate::catalogue::{About, Details, Listed, Problem, scenarios};
use crate::check::linear::Model;
use crate::check::{
    Agreement, Answered, Answers, ElectionSafety, Goals, Ground, KnownToAll, LeaderReplaced, Leads, Point,
    Spreads, StaleRead, Validity,
};
use crate::model::{NodeSet, Protocol, Span};

impl Listed for Zab {
    const DETAILS: Details = Details {
        about: About {
            problem: text!(
                "about.problem",
                "one primary turns requests into changes that build on each other, and backups deliver them \
                 in its order, also across a change of primary"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "one order for all, no change without those that its primary sent before it, and no new \
                 primary before the old one's changes are delivered; writes are linearizable, local reads are \
                 not"
            ),
            cost: text!(
                "about.cost",
                "one round trip from the leader to a commit quorum a write and 3(n − 1) messages; a follower \
                 adds a hop; local reads cost no message; a new leader needs five more message delays after \
                 the election"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, cuts and partitions that break connections, as \
                 long as discover, sync and commit quorums are left to make progress; where only some links \
                 are cut, progress is not promised"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Zab is not a version-vector protocol: a zxid is one pair of numbers from one primary, \
                     and all changes have one order."
                ),
                text!(
                    "misreading-2",
                    "Zab is not derived from Raft: ZooKeeper ran it from 2007 and its paper is of 2011, \
                     Raft's of 2014. They have much in common."
                ),
                text!(
                    "misreading-3",
                    "Zab is not Paxos under another name: with several proposals in flight Multi-Paxos may \
                     choose a change without the one it rests on (Figure 1)."
                ),
            ],
        },
        // The phases: discover, sync, commit.
        properties: || {
            vec![
                Box::new(ElectionSafety::new(DISCOVER).called(&LEADERSHIP, Zab::SPEC.epoch.name)),
                Box::new(Integrity::new()),
                Box::new(TotalOrder::new()),
                Box::new(Agreement::new(&PREFIX_CONSISTENCY).resting_on(DISCOVER, COMMIT)),
                Box::new(LocalPrimaryOrder::new()),
                Box::new(GlobalPrimaryOrder::new()),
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
                    (Box::new(Leads::new(GROUND, COMMIT)), patience),
                    (Box::new(Answers::new(GROUND)), patience),
                    (Box::new(Spreads::new(GROUND, everybody)), patience),
                ]
            },
            sometimes: vec![
                Box::new(Point::leader_elected()),
                Box::new(LeaderReplaced::default()),
                Box::new(Point::decided(true)),
                Box::new(KnownToAll::default()),
                Box::new(Answered),
                Box::new(StaleRead::new()),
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
        ..Details::of::<Self>()
    };
}

const GROUND: Ground = Ground {
    phases: &[
        (DISCOVER, Zab::SPEC.phases[DISCOVER].name),
        (SYNC, Zab::SPEC.phases[SYNC].name),
        (COMMIT, Zab::SPEC.phases[COMMIT].name),
    ],
    epoch: Zab::SPEC.epoch,
    torn: Some(text!(
        "torn",
        "Where links are cut one way, or only some of them, Zab does not promise progress: the node that \
         all vote for may hear only some of them."
    )),
};
