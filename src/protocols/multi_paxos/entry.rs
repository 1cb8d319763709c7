//! The guarantees and uses of the protocol, and the scenarios that show them.

use super::properties::Overtaken;
use super::{ACCEPT, MultiPaxos, PREPARE, Set};
use crate::catalogue::{About, Details, Listed, Problem, scenarios};
use crate::check::linear::Model;
use crate::check::{
    Agreement, Answered, Answers, Goals, Ground, KnownToAll, LeaderReplaced, Leads, NoGap, Point,
    STATE_MACHINE_SAFETY, Spreads, Validity,
};
use crate::model::{NodeSet, Protocol, Span};

impl Listed for MultiPaxos {
    const DETAILS: Details = Details {
        about: About {
            problem: text!(
                "about.problem",
                "several servers execute the same commands in the same order, one command after another for \
                 as long as they run"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "one command a slot, for good, executed in order without a gap; linearizable reads and writes"
            ),
            cost: text!(
                "about.cost",
                "one round trip and 2(n − 1) messages a command under a stable leader; phase 1, once for all \
                 slots, when the leader changes; no message for a read under a lease"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, lost, late, doubled and reordered messages, \
                 partitions, any number of would-be leaders; to make progress it needs a prepare quorum for a \
                 new leader and an accept quorum for each command, and leases where only some links are cut. \
                 With leases, reads also rest on clocks: their rates must differ by less than an eighth"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Safety does not rest on there being one leader: two at once only slow each other down. \
                     Election is a matter of progress."
                ),
                text!(
                    "misreading-2",
                    "A new leader need not have every chosen command when it is elected, as Raft's must: it \
                     learns them from the promises of phase 1."
                ),
                text!(
                    "misreading-3",
                    "Slots may be chosen out of order, and the order of one leader's commands is not kept \
                     when it fails in the middle: a later one may be chosen without an earlier one (that is \
                     what Zab adds)."
                ),
            ],
        },
        // The phases: prepare, accept.
        properties: || {
            vec![
                Box::new(Agreement::new(&STATE_MACHINE_SAFETY).resting_on(PREPARE, ACCEPT)),
                Box::new(NoGap::new()),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| Goals {
            eventually: {
                let set = Set::of(setup.settings);
                let election = set.election.most.0;
                let heartbeat = set.heartbeat.0;
                let everybody = NodeSet::full(setup.rule.nodes());
                let torn = text!(
                    "torn",
                    "Where links are cut one way, or only some of them, Multi-Paxos does not promise progress."
                );
                let ground = Ground { torn: Some(torn), ..GROUND };
                let answers = Answers::new(ground);
                let answers = if set.window == 1 { answers.one_by_one() } else { answers };
                vec![
                    (Box::new(Leads::new(ground, ACCEPT)), Span(3 * election + heartbeat)),
                    (Box::new(answers), Span(3 * election + 2 * heartbeat)),
                    (Box::new(Spreads::new(ground, everybody)), Span(3 * election + 3 * heartbeat)),
                ]
            },
            sometimes: vec![
                Box::new(Point::leader_elected()),
                Box::new(LeaderReplaced::default()),
                Box::new(Point::decided(true)),
                Box::new(KnownToAll::default()),
                Box::new(Answered),
                Box::new(Overtaken::default()),
            ],
        },
        heeds: crate::model::Heeds::NONE.with_leader(),
        model: Some(Model::Kv),
        scenarios: scenarios![
            "multi-paxos/" in "scenarios/":
            "new-leader",
            "gap",
            "leader-order",
            "figure-1",
            "flexible",
            "snapshot",
            "rename",
            "skips-gaps",
            "fresh-first",
            "long-lease",
        ],
        keywords: "Chubby Spanner replicated state machine 复制状态机",
        ..Details::of::<Self>()
    };
}

const GROUND: Ground = Ground {
    phases: &[
        (PREPARE, MultiPaxos::SPEC.phases[PREPARE].name),
        (ACCEPT, MultiPaxos::SPEC.phases[ACCEPT].name),
    ],
    epoch: MultiPaxos::SPEC.epoch,
    torn: None,
};
