//! Raft's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::properties::ExplainedLivenessCheck;
use super::spec::LogBacktracking;
use super::{COMMIT, ELECT, Raft, Set};
use crate::catalogue::{
    Details, Listed, Problem, ProtocolSummary, StartingStateKind, Timing, TimingPreset, scenarios,
};
use crate::check::linear::Model;
use crate::check::{
    Agreement, ClientAnswered, CoveragePoint, ElectionSafety, Goals, KnownToAll, LeaderAppendOnly,
    LeaderCompleteness, LeaderReplaced, LogMatching, ProgressRequirements, STATE_MACHINE_SAFETY,
    TimelyElection, TimelyPropagation, TimelyReplies, Validity,
};
use crate::model::{NodeSet, Protocol, Span, TopologySupport};

impl Listed for Raft {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "keeping the same log of commands on several servers, so that clients can rely on every \
                 reply"
            ),
            solves: &[Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "all servers agree on one log, committed entries are never lost, and reads and writes are \
                 linearizable"
            ),
            cost: text!(
                "about.cost",
                "one round trip per command between the leader and a commit quorum, plus an extra hop if \
                 the client contacts a follower"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes and restarts with the disk intact, partitions, and lost, delayed or duplicated \
                 messages. Progress requires an election quorum and a commit quorum. During a one-way or \
                 partial partition, it also requires CheckQuorum. Lease reads require clock drift to stay \
                 within the configured limit"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "Being “CP” does not mean that Raft stops during a partition. The side with a quorum \
                     stays available, and only requests on the other side have to wait."
                ),
                text!(
                    "misreading-2",
                    "Not every server can become the leader. A candidate can win an election only if its \
                     log is sufficiently up to date."
                ),
                text!(
                    "misreading-3",
                    "A leader cannot simply serve reads from its local state, because it may have been \
                     replaced without knowing it. It must either check with a quorum first (ReadIndex) or \
                     rely on clocks (a lease)."
                ),
                text!(
                    "misreading-4",
                    "Editing the configuration files is not a safe way to change membership, even on all \
                     servers at the same time, because the old and new majorities may not overlap. The \
                     change must go through the log."
                ),
                text!(
                    "misreading-5",
                    "An entry stored on a majority is not necessarily committed. An entry from an earlier \
                     term is committed only when the leader commits an entry from its current term (Figure \
                     8)."
                ),
            ],
        },
        properties: || {
            vec![
                Box::new(ElectionSafety::new(ELECT)),
                Box::new(LeaderAppendOnly::new()),
                Box::new(LogMatching::new()),
                Box::new(LeaderCompleteness::new(ELECT, COMMIT)),
                Box::new(Agreement::new(&STATE_MACHINE_SAFETY).requiring_overlap(ELECT, COMMIT)),
                Box::new(Validity::new()),
            ]
        },
        goals: |setup| Goals {
            eventually: {
                let set = Set::of(setup.settings);
                let election = set.election.most.0;
                let (heartbeat, checks_quorum) = (set.heartbeat.0, set.checkquorum);
                let everybody = NodeSet::full(setup.rule.nodes()).minus(setup.topology.arbiters);
                let torn =
                    text!("torn", "Raft does not guarantee progress during a one-way or partial partition.");
                let ground = ProgressRequirements { torn: Some(torn), ..PROGRESS_REQUIREMENTS };
                let leads = (
                    Box::new(ExplainedLivenessCheck {
                        inner: TimelyElection::new(ground, COMMIT),
                        checks_quorum,
                    }) as _,
                    Span(3 * election + heartbeat),
                );
                match set.back_up {
                    // A repair takes a round trip for each entry, so no deadline fits all logs.
                    LogBacktracking::Entry => vec![leads],
                    LogBacktracking::Term => vec![
                        leads,
                        (
                            Box::new(ExplainedLivenessCheck {
                                inner: TimelyReplies::new(ground),
                                checks_quorum,
                            }),
                            Span(3 * election + heartbeat),
                        ),
                        (
                            Box::new(TimelyPropagation::new(ground, everybody)),
                            Span(3 * election + 2 * heartbeat),
                        ),
                    ],
                }
            },
            sometimes: vec![
                Box::new(CoveragePoint::leader_elected()),
                Box::new(LeaderReplaced::default()),
                Box::new(CoveragePoint::decided(true)),
                Box::new(KnownToAll::default()),
                Box::new(ClientAnswered),
            ],
        },
        model: Some(Model::Kv),
        heeds: TopologySupport::NONE.with_arbiters().storing(COMMIT).with_priorities().with_leader(),
        starting_state_kind: Some(StartingStateKind::Raft(super::initial::voters_for_candidate)),
        scenarios: scenarios![
            "raft/" in "scenarios/":
            "in-both",
            "leader-crash",
            "first-election",
            "split-vote",
            "partitioned-leader",
            "disruptive-server",
            "broken-link",
            "two-leaders",
            "one-liar",
            "figure-7",
            "figure-8",
            "change-of-weights",
            "change-by-hand",
            "two-adds",
            "read-index",
            "lease-drift",
            "local-reads",
            "single-step",
            "forgets-promise",
            "lease-outlived",
            "snapshot",
            "hand-over",
            "priority",
            "locks",
            "votes-without-log",
            "forgets-vote",
            "truncates-always",
            "stalled-disk",
            "acks-before-durable",
            "cap",
        ],
        keywords: "etcd Consul Kubernetes KRaft TiKV CockroachDB MongoDB leader election 选主",
        timing: Timing {
            relies_on: |settings| match Set::of(settings).reads {
                super::spec::ReadsBy::Lease => &[("linearizable", "election")],
                super::spec::ReadsBy::Log | super::spec::ReadsBy::ReadIndex => &[],
            },
            presets: &[
                // `ElectionMs` and `TickMs` in server/embed/config.go. Each timeout is drawn from up to twice `ElectionMs`.
                TimingPreset {
                    system: "etcd",
                    values: &[("election", 1_000, 2_000), ("heartbeat", 100, 100)],
                },
                // `RaftConfig` in pkg/base/config.go: 4 to 8 ticks of 500 ms, and a heartbeat every 2 ticks.
                TimingPreset {
                    system: "CockroachDB",
                    values: &[("election", 2_000, 4_000), ("heartbeat", 1_000, 1_000)],
                },
                // `DefaultConfig` of hashicorp/raft, times `DefaultRaftMultiplier` (5). Heartbeats come after a tenth of the timeout.
                TimingPreset {
                    system: "Consul",
                    values: &[("election", 5_000, 10_000), ("heartbeat", 500, 500)],
                },
                // raftstore/src/store/config.rs: 10 to 20 ticks of 1 s, and a heartbeat every 2 ticks.
                TimingPreset {
                    system: "TiKV",
                    values: &[("election", 10_000, 20_000), ("heartbeat", 2_000, 2_000)],
                },
            ],
            ..Timing::ELECTIONS
        },
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements::new(Raft::SPEC, &[ELECT, COMMIT]);
