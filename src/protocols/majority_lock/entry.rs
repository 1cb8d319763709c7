//! The majority lock's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::{ACQUIRE, MajorityLock, Set};
use crate::catalogue::{
    Assumption, Details, Listed, Problem, ProtocolSummary, SandboxDefaults, TimeoutBudget, Timing,
    UnguaranteedProperty, scenarios,
};
use crate::check::{
    ClientAnswered, CoveragePoint, Goals, LeaseExclusion, LockGranted, MUTUAL_EXCLUSION, MutualExclusion,
    NoLateWrites, NoStarvation, ProgressRequirements, TimelyReplies,
};
use crate::locking::max_lock_wait_us;
use crate::model::{Protocol, Span};

impl Listed for MajorityLock {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "giving one client at a time access to shared storage, using lock servers that do not \
                 communicate with each other"
            ),
            solves: &[Problem::Lock],
            guarantees: text!(
                "about.guarantees",
                "no two running clients hold the lock at the same time, as long as clock drift stays \
                 within the margin. Their writes can still conflict"
            ),
            cost: text!(
                "about.cost",
                "one round trip to every server to acquire the lock and one message per server to release \
                 it, with no log and no leader"
            ),
            tolerates: text!(
                "about.tolerates",
                "server failures as long as a quorum remains, but not long pauses or clock jumps"
            ),
            misreadings: &[text!(
                "misreading",
                "A majority does not make a lock safe. It decides which client gets the lease, but cannot \
                 control when that client's write arrives. This is fine if the lock is only used to avoid \
                 duplicate work."
            )],
        },
        properties: || {
            vec![
                Box::new(LeaseExclusion::by_quorum(ACQUIRE)),
                Box::new(NoLateWrites::default()),
                Box::new(MutualExclusion::default()),
            ]
        },
        goals: |setup| Goals {
            eventually: {
                let set = Set::of(setup.settings);
                let (retry, lease) = (set.retry.most.0, set.lease.0);
                // Competing clients may collide several times.
                vec![
                    (Box::new(LockGranted::new(PROGRESS_REQUIREMENTS)), Span(2 * lease + 32 * retry)),
                    (
                        Box::new(NoStarvation::new(PROGRESS_REQUIREMENTS)),
                        Span(2 * lease + max_lock_wait_us(setup)),
                    ),
                    (
                        Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS).one_by_one()),
                        Span(2 * lease + max_lock_wait_us(setup)),
                    ),
                ]
            },
            sometimes: vec![
                Box::new(CoveragePoint::lock_granted()),
                Box::new(CoveragePoint::written()),
                Box::new(ClientAnswered),
            ],
        },
        unpromised: &[UnguaranteedProperty {
            property: MUTUAL_EXCLUSION.id,
            why: text!(
                "unpromised.mutual-exclusion",
                "a paused client or a delayed write can reach the storage server after the lease has \
                 expired, and there is no fencing token to detect this"
            ),
            assumes: &[
                // The servers keep a grant for the whole lease, and its holder stops writing one drift margin
                // earlier. The next holder needs three messages: a lock request, its reply and a storage request.
                Assumption::InTime(|settings| TimeoutBudget {
                    patience: Set::of(settings).lease,
                    pause: Span(Set::of(settings).lease.0.saturating_sub(Set::of(settings).margin.0)),
                    messages: 1,
                    writes: 2,
                    grace: 3,
                }),
                Assumption::Timers,
            ],
        }],
        scenarios: scenarios![
            "majority-lock/" in "scenarios/":
            "two-clients",
            "pause",
            "clock-jump",
            "careless-release",
            "late-writes",
            "no-margin",
        ],
        keywords: "Redlock Redis distributed lock 分布式锁",
        sandbox: SandboxDefaults::asymmetric(&[1, 1, 1, 0, 0, 0], 4),
        timing: Timing {
            relies_on: |_| &[("lease-exclusion", "lease"), ("no-late-writes", "lease")],
            ..Timing::NONE
        },
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements = ProgressRequirements::new(MajorityLock::SPEC, &[ACQUIRE]);
