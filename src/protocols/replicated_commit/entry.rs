//! The catalogue entry for two-phase commit over Raft: its guarantees, its checked properties and the scenarios
//! that demonstrate them.

use super::mvcc::MvccOptions;
use super::properties::PerGroupProperty;
use super::properties::snapshots::{ConsistentSnapshot, EXTERNAL_CONSISTENCY, ExternalConsistency};
use super::{MvccNode, ReplicatedCommit, Set};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, SandboxDefaults, Timing, scenarios};
use crate::check::linear::Model;
use crate::check::{
    AllParticipantsDecide, AllPrepared, ClientAnswered, CommitAgreement, CoveragePoint, ElectionSafety,
    Goals, KnownToAll, LINEARIZABLE, LeaderAppendOnly, LeaderCompleteness, LogMatching, NoNeedlessAbort,
    NoReversal, ProgressRequirements, Serializable, TimelyElection, TimelyReplies, Validity,
};
use crate::model::{NodeId, Protocol, Settings, Span, Text, Time};
use crate::raft::{COMMIT, ELECT};
use crate::sim::{FaultKind, Plan};

impl Listed for ReplicatedCommit {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "a transaction that spans several shards must commit on all of them or on none, and no \
                 single node failure may block it"
            ),
            solves: &[Problem::Commit, Problem::Log, Problem::Register],
            guarantees: text!(
                "about.guarantees",
                "all the guarantees of two-phase commit, plus linearizability for each register. No \
                 transaction stays in doubt while every shard has a quorum"
            ),
            cost: text!(
                "about.cost",
                "six message delays before the client gets a reply: the prepare request, the vote and one \
                 replication round trip in each group. Delivering the outcome to the participant and \
                 replicating it there takes three more"
            ),
            tolerates: text!(
                "about.tolerates",
                "crashes, restarts, partitions and lost or delayed messages, as long as every \
                 participating shard has a quorum"
            ),
            misreadings: &[text!(
                "misreading",
                "Consensus and two-phase commit solve different problems here. Consensus keeps each shard \
                 available, but a commit still needs a yes vote from every participating shard."
            )],
        },
        properties: || {
            vec![
                Box::new(CommitAgreement::default()),
                Box::new(NoReversal::default()),
                Box::new(AllPrepared::default()),
                Box::new(NoNeedlessAbort::default()),
                Box::new(Serializable::default()),
                Box::new(Validity::new()),
                Box::new(PerGroupProperty::new(ElectionSafety::new(ELECT))),
                Box::new(PerGroupProperty::new(LeaderAppendOnly::new())),
                Box::new(PerGroupProperty::new(LogMatching::new())),
                Box::new(PerGroupProperty::new(LeaderCompleteness::new(ELECT, COMMIT))),
            ]
        },
        goals: |setup| {
            let set = Set::of(setup.settings);
            let (election, heartbeat) = (set.election.most.0, set.heartbeat.0);
            let (retry, doubt) = (set.retry.most.0, set.doubt.most.0);
            let leads = 5 * election + heartbeat;
            // Allow time for all prepare retries, and the same time again for a request that is waiting for the lock.
            let patience = Span(leads + 2 * (10 * retry + 2 * doubt) + 4 * heartbeat);
            Goals {
                eventually: vec![
                    (Box::new(TimelyElection::new(PROGRESS_REQUIREMENTS, COMMIT)), Span(leads)),
                    (Box::new(AllParticipantsDecide::new(PROGRESS_REQUIREMENTS)), patience),
                    (Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS).one_by_one()), patience),
                ],
                sometimes: vec![
                    Box::new(CoveragePoint::leader_elected()),
                    Box::new(CoveragePoint::transaction_committed()),
                    Box::new(CoveragePoint::transaction_aborted()),
                    Box::new(KnownToAll::default()),
                    Box::new(ClientAnswered),
                ],
            }
        },
        model: Some(Model::Store),
        scenarios: scenarios![
            "replicated-commit/" in "scenarios/":
            "coordinator-crash",
            "minority-cut-off",
            "votes-unreplicated",
            "decides-unreplicated",
            "snapshot-read",
            "reads-latest",
            "no-commit-wait",
        ],
        keywords: "Spanner CockroachDB TiDB 2PC shards distributed transaction MVCC snapshot TrueTime 分布式事务 分片 多版本 快照读",
        sandbox: SandboxDefaults::asymmetric(&[1; 6], 2),
        timing: Timing::ELECTIONS,
        ..Details::of::<Self>()
    };
}

impl Listed for MvccNode {
    const DETAILS: Details = Details {
        spec: Self::SPEC,
        properties: || {
            let mut all = (ReplicatedCommit::DETAILS.properties)();
            all.push(Box::new(ConsistentSnapshot::default()));
            all.push(Box::new(ExternalConsistency::default()));
            all
        },
        extend_deadlines_for_clocks: Some(extend_deadlines_for_clocks),
        conditions: Some(violated_clock_assumption),
        ..ReplicatedCommit::DETAILS
    };
}

/// Returns how far the node's clock can be ahead of and behind true time until `end`, in µs.
fn clock_error(plan: &Plan, node: NodeId, end: Time) -> (u64, u64) {
    let (mut ahead, mut behind) = (0, 0);
    for fault in &plan.faults {
        if let FaultKind::Jump { nodes, by_ms } = fault.kind
            && nodes.contains(node)
        {
            *(if by_ms > 0 { &mut ahead } else { &mut behind }) += Span::ms(by_ms.unsigned_abs().into()).0;
        }
    }
    let clock = plan.clocks.get(node.index()).copied().unwrap_or_default();
    let last = clock.read(end).0;
    (
        ahead + clock.offset.max(last.saturating_sub(end.0)),
        behind.saturating_sub(clock.offset).max((behind + end.0).saturating_sub(last)),
    )
}

/// Extends the liveness deadlines to allow for commit wait. A commit wait lasts twice the clock error bound, plus
/// the time for the slowest clock to catch up with the fastest, even if they exceed the bound. A request may sit
/// through another request's commit wait before its own.
fn extend_deadlines_for_clocks(goals: &mut Goals, plan: &Plan, settings: &Settings, end: Time) {
    let Some(options) = MvccOptions::from_settings(settings) else { return };
    let errors = NodeId::all(plan.rule.nodes()).map(|node| clock_error(plan, node, end));
    let (ahead, behind) = errors.fold((0, 0), |most, own| (own.0.max(most.0), own.1.max(most.1)));
    let wait = Span(2 * options.clock_error_bound.0 + (ahead + behind).max(2 * options.clock_error_bound.0));
    let wait = plan.clocks.iter().map(|clock| clock.true_span(wait)).fold(wait, Span::max);
    // The first goal, electing a leader, involves no commit wait.
    goals.eventually.iter_mut().skip(1).for_each(|(_, deadline)| deadline.0 += 2 * wait.0);
}

/// Returns why `property` is not guaranteed with these clocks, if that is the case. MVCC reads are fresh only while
/// every clock is within the error bound, and clocks are never corrected.
fn violated_clock_assumption(property: &str, plan: &Plan, settings: &Settings) -> Option<Text> {
    let options = MvccOptions::from_settings(settings)
        .filter(|_| [EXTERNAL_CONSISTENCY.id, LINEARIZABLE.id].contains(&property))?;
    let is_off = |node: NodeId| {
        let (ahead, behind) = clock_error(plan, node, Time(0));
        ahead.max(behind) > options.clock_error_bound.0
    };
    if NodeId::all(plan.rule.nodes()).any(is_off) {
        return Some(text!("a clock may be off by more than the error bound"));
    }
    let drifts = plan.clocks.iter().any(|clock| clock.drift_ppm != 0);
    drifts.then_some(text!("a clock drifts and will eventually exceed the error bound"))
}

const PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(ReplicatedCommit::SPEC, &[ELECT, COMMIT]);
