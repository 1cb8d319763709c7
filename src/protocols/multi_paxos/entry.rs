//! Multi-Paxos's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::properties::LeaderOrderBroken;
use super::{ACCEPT, MultiPaxos, PREPARE, Set};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, StartingStateKind, Timing, scenarios};
use crate::check::linear::Model;
use crate::check::{
    Agreement, ClientAnswered, CoveragePoint, Goals, KnownToAll, LeaderReplaced, NoGap, ProgressRequirements,
    STATE_MACHINE_SAFETY, TimelyElection, TimelyPropagation, TimelyReplies, Validity,
};
use crate::model::{NodeSet, Protocol, Span};

impl Listed for MultiPaxos {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "executing the same stream of commands in the same order on several servers"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "each slot has at most one chosen command, which never changes. Commands are executed in \
                 order with no gaps, and reads and writes are linearizable"
            ),
            cost: text!(
                "about.cost",
                "one round trip and 2(n − 1) messages per command with a stable leader. A new leader runs \
                 phase 1 once for all slots. Lease reads need no messages between servers"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, partitions, competing leaders, and lost, \
                 delayed, duplicated or reordered messages. Progress requires a prepare quorum for each \
                 new leader and an accept quorum for each command. During a partial partition, it also \
                 requires leases. Lease reads require clock rates to differ by less than one eighth"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Safety does not depend on having a single leader. Two concurrent leaders only slow \
                     each other down, so leader election is needed only for progress."
                ),
                text!(
                    "misreading-2",
                    "Unlike in Raft, a new leader does not need to have every chosen command when it is \
                     elected. It learns the missing commands from the promises in phase 1."
                ),
                text!(
                    "misreading-3",
                    "Commands can be chosen out of order. If a leader fails with several proposals in \
                     flight, a later command may be chosen while an earlier one is lost. Zab prevents \
                     this."
                ),
            ],
        },
        // The phases: prepare, accept.
        properties: || {
            vec![
                Box::new(Agreement::new(&STATE_MACHINE_SAFETY).requiring_overlap(PREPARE, ACCEPT)),
                Box::new(NoGap::default()),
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
                    "Multi-Paxos does not guarantee progress during a one-way or partial partition."
                );
                let ground = ProgressRequirements { torn: Some(torn), ..PROGRESS_REQUIREMENTS };
                let answers = TimelyReplies::new(ground);
                let answers = if set.window == 1 { answers.one_by_one() } else { answers };
                vec![
                    (Box::new(TimelyElection::new(ground, ACCEPT)), Span(3 * election + heartbeat)),
                    (Box::new(answers), Span(3 * election + 2 * heartbeat)),
                    (Box::new(TimelyPropagation::new(ground, everybody)), Span(3 * election + 3 * heartbeat)),
                ]
            },
            sometimes: vec![
                Box::new(CoveragePoint::leader_elected()),
                Box::new(LeaderReplaced::default()),
                Box::new(CoveragePoint::decided(true)),
                Box::new(KnownToAll::default()),
                Box::new(ClientAnswered),
                Box::new(LeaderOrderBroken::default()),
            ],
        },
        heeds: crate::model::TopologySupport::NONE.with_leader(),
        model: Some(Model::Kv),
        starting_state_kind: Some(StartingStateKind::MultiPaxos),
        scenarios: scenarios![
            "multi-paxos/" in "scenarios/":
            "new-leader",
            "gap",
            "leader-order",
            "figure-1",
            "flexible",
            "snapshot",
            "rename",
            "hdfs",
            "skips-gaps",
            "fresh-first",
            "long-lease",
        ],
        keywords: "Spanner replicated state machine 复制状态机",
        timing: Timing {
            relies_on: |settings| {
                if Set::of(settings).leases { &[("linearizable", "election")] } else { &[] }
            },
            ..Timing::ELECTIONS
        },
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(MultiPaxos::SPEC, &[PREPARE, ACCEPT]);
