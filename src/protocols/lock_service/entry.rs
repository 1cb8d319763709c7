//! The lock service's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::properties::{StaleTokenHolder, TokensRise};
use super::{LockService, Set};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, SandboxDefaults, Timing, scenarios};
use crate::check::linear::Model;
use crate::check::{
    Agreement, ClientAnswered, CoveragePoint, ElectionSafety, Goals, LeaseExclusion, LockGranted,
    MutualExclusion, NoLateWrites, NoStarvation, ProgressRequirements, STATE_MACHINE_SAFETY, TimelyElection,
    TimelyReplies,
};
use crate::locking::{max_hold_time_us, max_lock_wait_us};
use crate::model::{Protocol, SettingValue, Span, SpanRange};
use crate::raft::{COMMIT, ELECT};

impl Listed for LockService {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "giving one client at a time access to shared storage, when clients can pause or crash at \
                 any time"
            ),
            solves: &[Problem::Lock, Problem::Log],
            guarantees: text!(
                "about.guarantees",
                "once a new lock holder has accessed the storage server, writes from earlier holders are \
                 rejected, regardless of clock errors. If a holder fails, the lock becomes available again"
            ),
            cost: text!(
                "about.cost",
                "acquiring the lock takes one request to the leader and one round trip to a commit quorum. \
                 Every storage request carries a token"
            ),
            tolerates: text!(
                "about.tolerates",
                "client crashes and pauses, the same server failures as Raft, and inaccurate clocks. Clock \
                 errors can make two clients believe that they hold the lock, so the storage server must \
                 check tokens"
            ),
            misreadings: &[text!(
                "misreading",
                "A lease alone does not prevent late writes, because a client cannot know whether its \
                 lease will still be valid when its write arrives. Only the storage server can reject such \
                 a write."
            )],
        },
        // The phases: elect, commit.
        properties: || {
            vec![
                Box::new(MutualExclusion::default()),
                Box::new(TokensRise::default()),
                Box::new(LeaseExclusion::default()),
                Box::new(NoLateWrites::default()),
                Box::new(ElectionSafety::new(ELECT)),
                Box::new(Agreement::new(&STATE_MACHINE_SAFETY).requiring_overlap(ELECT, COMMIT)),
            ]
        },
        goals: |setup| Goals {
            eventually: {
                let set = Set::of(setup.settings);
                let (election, heartbeat) = (5 * set.election.most.0, set.heartbeat.0);
                // Each server that does not answer costs one retry, and in the worst case no server answers.
                let retries = (4 + setup.rule.nodes() as u64) * set.retry.most.0;
                let lease = set.lease.0;
                let anybody = election + heartbeat + retries + 2 * lease;
                vec![
                    (
                        Box::new(TimelyElection::new(PROGRESS_REQUIREMENTS, COMMIT)),
                        Span(election + heartbeat),
                    ),
                    // A lock holder may renew its lease and execute several requests under it.
                    (
                        Box::new(LockGranted::new(PROGRESS_REQUIREMENTS)),
                        Span(anybody + max_hold_time_us(setup)),
                    ),
                    (
                        Box::new(NoStarvation::new(PROGRESS_REQUIREMENTS)),
                        Span(anybody + max_lock_wait_us(setup)),
                    ),
                    (
                        Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS).one_by_one()),
                        Span(anybody + max_lock_wait_us(setup)),
                    ),
                ]
            },
            sometimes: vec![
                Box::new(CoveragePoint::leader_elected()),
                Box::new(CoveragePoint::lock_granted()),
                Box::new(CoveragePoint::written()),
                Box::new(ClientAnswered),
                Box::new(StaleTokenHolder),
            ],
        },
        model: Some(Model::Kv),
        scenarios: scenarios![
            "lock-service/" in "scenarios/":
            "fencing",
            "no-fencing",
            "clock-jump",
            "holder-crash",
            "gfs",
            "careless-release",
            "same-token",
            "no-margin",
        ],
        keywords: "Chubby ZooKeeper etcd distributed lock fencing token 分布式锁",
        // A grant takes two round trips in the sandbox, so the default interval would resend every request.
        sandbox:
            SandboxDefaults::asymmetric(&[1, 1, 1, 0, 0, 0], 4).with_settings(
                const {
                    &[("retry", SettingValue::Range(SpanRange { least: Span::ms(120), most: Span::ms(160) }))]
                },
            ),
        timing: Timing { fixed: &["lease"], ..Timing::ELECTIONS },
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements {
    torn: Some(text!(
        "figure.where-only-some-links-are-cut-a-client-m",
        "During a partial partition, a client may be unable to reach the leader."
    )),
    ..ProgressRequirements::new(LockService::SPEC, &[ELECT, COMMIT])
};
