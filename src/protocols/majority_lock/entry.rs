//! The majority lock's catalogue entry: its guarantees, its checked properties and the scenarios that demonstrate them.

use super::{ACQUIRE, MajorityLock, Set};
use crate::catalogue::{About, Assumption, Details, Listed, Problem, Sandbox, Unpromised, Wait, scenarios};
use crate::check::{
    Answered, Answers, Goals, Ground, LeaseExclusion, LockForEach, LockGranted, MUTUAL_EXCLUSION,
    MutualExclusion, NoLateWrites, Point,
};
use crate::locking::turns;
use crate::model::{Protocol, Span};

impl Listed for MajorityLock {
    const DETAILS: Details = Details {
        about: About {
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
                Box::new(NoLateWrites::new()),
                Box::new(MutualExclusion::new()),
            ]
        },
        goals: |setup| Goals {
            eventually: {
                let set = Set::of(setup.settings);
                let (retry, lease) = (set.retry.most.0, set.lease.0);
                // Competing clients may collide several times.
                vec![
                    (Box::new(LockGranted::new(GROUND)), Span(2 * lease + 32 * retry)),
                    (Box::new(LockForEach::new(GROUND)), Span(2 * lease + turns(setup))),
                    (Box::new(Answers::new(GROUND).one_by_one()), Span(2 * lease + turns(setup))),
                ]
            },
            sometimes: vec![Box::new(Point::lock_granted()), Box::new(Point::written()), Box::new(Answered)],
        },
        unpromised: &[Unpromised {
            property: MUTUAL_EXCLUSION.id,
            why: text!(
                "unpromised.mutual-exclusion",
                "a paused client or a delayed write can reach the storage server after the lease has \
                 expired, and there is no fencing token to detect this"
            ),
            assumes: &[
                // The servers keep a grant for the whole lease, and its holder stops writing one drift margin
                // earlier. The next holder needs three messages: a lock request, its reply and a storage request.
                Assumption::InTime(|settings| Wait {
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
        sandbox: Sandbox::asymmetric(&[1, 1, 1, 0, 0, 0], 4),
        ..Details::of::<Self>()
    };
}

const GROUND: Ground = Ground {
    phases: &[(ACQUIRE, MajorityLock::SPEC.phases[ACQUIRE].name)],
    epoch: MajorityLock::SPEC.epoch,
    torn: None,
};
