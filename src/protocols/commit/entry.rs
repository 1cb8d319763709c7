//! The commit protocols' catalogue entries: their guarantees, their checked properties and the scenarios that
//! demonstrate them.

use super::{ACCEPT, ALL, Config, DOUBT, PREPARE, PaxosCommit, RETRY, ThreePhase, TwoPhase, config};
use crate::catalogue::{
    Assumption, Details, Listed, Problem, ProtocolSummary, SandboxDefaults, TimeoutBudget,
    UnguaranteedProperty, scenarios,
};
use crate::check::linear::Model;
use crate::check::{
    AllParticipantsDecide, AllPrepared, COMMIT_AGREEMENT, ClientAnswered, CommitAgreement, CoveragePoint,
    Goals, KnownToAll, NoNeedlessAbort, NoReversal, ProgressRequirements, Property, Serializable,
    TimelyReplies, Validity,
};
use crate::model::{
    Arg, ArgKind, Ballot, Command, Index, NodeSet, PredictedMetric, Protocol, Setup, Span, Time,
};
use crate::sim::{RecordFilter, RecordKind, SimulatedRun, epoch_cost};

impl Listed for TwoPhase {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "two-phase.about.problem",
                "a transaction that spans several shards must commit on all of them or on none"
            ),
            solves: &[Problem::Commit],
            guarantees: text!(
                "two-phase.about.guarantees",
                "all nodes that decide reach the same outcome, a transaction commits only if every \
                 participant votes yes, and committed transactions are serialisable"
            ),
            cost: text!(
                "two-phase.about.cost",
                "four message delays, 3N − 1 messages and N + 1 synchronous disk writes for N participants"
            ),
            tolerates: text!(
                "two-phase.about.tolerates",
                "any number of crashes without violating safety. However, while the coordinator is down, \
                 participants that voted yes must wait and keep their locks"
            ),
            misreadings: &[
                text!(
                    "two-phase.misreading",
                    "Two-phase commit is not consensus. Consensus needs only a majority, whereas a commit \
                     needs every participant. It also differs from two-phase locking, which orders \
                     concurrent transactions."
                ),
                text!(
                    "two-phase.misreading-2",
                    "Blocking is inherent in the protocol and is not an implementation bug. A participant \
                     that has voted yes cannot know what the coordinator has told the others."
                ),
            ],
        },
        properties: || safety_properties(CommitAgreement::default()),
        goals: |setup| liveness_goals(UNANIMOUS_PROGRESS_REQUIREMENTS, 4, 6, setup),
        figures: Some(|setup, run| run_metrics(TwoPhase::SPEC.id, setup, run)),
        model: Some(Model::Store),
        scenarios: scenarios![
            "two-phase-commit/" in "scenarios/two-phase-commit/":
            "both-or-neither",
            "blocked",
            "one-says-no",
            "recovery",
            "crossing",
            "aborts-after-yes",
            "decides-before-log",
        ],
        keywords: "2PC XA distributed transaction 分布式事务 两阶段提交",
        sandbox: SandboxDefaults::asymmetric(&[1; 3], 3),
        ..Details::of::<Self>()
    };
}

impl Listed for ThreePhase {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "three-phase.about.problem",
                "atomic commit that does not block when the coordinator crashes"
            ),
            solves: &[Problem::Commit],
            guarantees: text!(
                "three-phase.about.guarantees",
                "participants do not block on a crashed node. All nodes reach the same decision, provided \
                 that crashed nodes never restart and messages arrive on time"
            ),
            cost: text!(
                "three-phase.about.cost",
                "six message delays, 5N − 1 messages and 2N + 1 synchronous disk writes for N participants"
            ),
            tolerates: text!(
                "three-phase.about.tolerates",
                "any sequence of node crashes, but not partitions or message delays that exceed the \
                 timeouts"
            ),
            misreadings: &[text!(
                "three-phase.misreading",
                "Three-phase commit is not a safe way to avoid blocking on a real network. If messages can \
                 be delayed, the two sides of a partition can reach opposite decisions."
            )],
        },
        properties: || safety_properties(CommitAgreement::default()),
        // Managers take over from the coordinator one after another, which takes time.
        goals: |setup| {
            liveness_goals(UNANIMOUS_PROGRESS_REQUIREMENTS, 4 + 3 * setup.rule.nodes() as u64, 16, setup)
        },
        figures: Some(|setup, run| run_metrics(ThreePhase::SPEC.id, setup, run)),
        // If nodes decide differently, clients see half a transaction.
        unpromised: &[UnguaranteedProperty {
            property: COMMIT_AGREEMENT.id,
            why: text!(
                "three-phase.unpromised.commit-agreement",
                "the protocol relies on timeouts, so nodes can reach different decisions if messages are \
                 delayed or lost, or if a crashed node restarts"
            ),
            assumes: &[
                Assumption::Whole,
                Assumption::Heard,
                // A request and its reply, each of which may wait for a disk write.
                Assumption::InTime(|settings| TimeoutBudget {
                    patience: settings.range(RETRY.id).least.min(settings.range(DOUBT.id).least),
                    pause: Span(0),
                    messages: 2,
                    writes: 2,
                    grace: 0,
                }),
                Assumption::CrashStop,
                Assumption::Timers,
            ],
        }],
        scenarios: scenarios![
            "three-phase-commit/" in "scenarios/three-phase-commit/":
            "nobody-waits",
            "partition",
            "last-one-knows",
            "aborts-after-yes",
            "two-coordinators",
        ],
        keywords: "3PC distributed transaction 分布式事务 三阶段提交",
        sandbox: SandboxDefaults::asymmetric(&[1; 3], 3),
        ..Details::of::<Self>()
    };
}

impl Listed for PaxosCommit {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "paxos.about.problem",
                "atomic commit in which no single node failure leaves the participants in doubt"
            ),
            solves: &[Problem::Commit],
            guarantees: text!(
                "paxos.about.guarantees",
                "all the guarantees of two-phase commit, plus progress as long as a quorum of acceptors is \
                 up"
            ),
            cost: text!(
                "paxos.about.cost",
                "five message delays, (N + 1)(F + 3) − 4 messages and N + F + 1 synchronous disk writes \
                 for N participants and F tolerated faults. The faster variant needs four delays and N(2F \
                 + 3) − 1 messages"
            ),
            tolerates: text!(
                "paxos.about.tolerates",
                "the failure of any F out of 2F + 1 acceptors at any time. A commit still needs a vote \
                 from every participant"
            ),
            misreadings: &[text!(
                "paxos.misreading",
                "Paxos Commit still requires a unanimous vote, not a majority. Each participant's vote is \
                 recorded by a separate Paxos instance. With a single acceptor, the protocol reduces to \
                 two-phase commit."
            )],
        },
        properties: || safety_properties(CommitAgreement::requiring_overlap(PREPARE, ACCEPT)),
        // Leaders back off exponentially between ballots.
        goals: |setup| liveness_goals(PAXOS_PROGRESS_REQUIREMENTS, 4, 30, setup),
        figures: Some(|setup, run| run_metrics(PaxosCommit::SPEC.id, setup, run)),
        model: Some(Model::Store),
        scenarios: scenarios![
            "paxos-commit/" in "scenarios/paxos-commit/":
            "any-acceptor-ends-it",
            "faster",
            "co-located",
            "aborts-after-yes",
            "decides-before-log",
        ],
        keywords: "Gray Lamport distributed transaction 分布式事务",
        sandbox: SandboxDefaults::asymmetric(&[1, 1, 1, 0, 0], 3),
        ..Details::of::<Self>()
    };
}

const UNANIMOUS_PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(TwoPhase::SPEC, &[ALL]);
const PAXOS_PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(PaxosCommit::SPEC, &[PREPARE, ACCEPT]);

fn safety_properties(agreement: CommitAgreement) -> Vec<Box<dyn Property>> {
    vec![
        Box::new(agreement),
        Box::new(NoReversal::default()),
        Box::new(AllPrepared::default()),
        Box::new(NoNeedlessAbort::default()),
        Box::new(Serializable::default()),
        Box::new(Validity::new()),
    ]
}

fn liveness_goals(requirements: ProgressRequirements, doubts: u64, retries: u64, setup: &Setup<'_>) -> Goals {
    let (retry, doubt) = (setup.settings.range(RETRY.id).most.0, setup.settings.range(DOUBT.id).most.0);
    let patience = Span(doubts * doubt + retries * retry);
    Goals {
        eventually: vec![
            (Box::new(AllParticipantsDecide::new(requirements)), patience),
            (Box::new(TimelyReplies::new(requirements).one_by_one()), patience),
        ],
        sometimes: vec![
            Box::new(CoveragePoint::transaction_committed()),
            Box::new(CoveragePoint::transaction_aborted()),
            Box::new(KnownToAll::default()),
            Box::new(ClientAnswered),
        ],
    }
}

/// The cost of the last transaction that all its participants have decided, compared with the costs in the
/// papers.
fn run_metrics(id: &str, setup: &Setup<'_>, run: &dyn SimulatedRun) -> Vec<PredictedMetric> {
    let Some(config) = config(id, setup) else { return Vec::new() };
    let predicted = config.cost();
    let (now, _) = run.moment();
    let upto = run.trace().after(now);
    let nodes = setup.rule.nodes();
    let last = last_committed_transaction(&config, run, now);
    let spent = last.and_then(|(tx, slot)| epoch_cost(run.trace(), upto, run.spec(), nodes, tx.bits(), slot));
    // The papers state the cost of a fault-free transaction that the first manager begins.
    let prediction_applies = last.is_some_and(|(tx, _)| {
        let disturbs = RecordFilter::of(&[
            RecordKind::Vanish,
            RecordKind::Crash,
            RecordKind::Pause,
            RecordKind::Fault,
            RecordKind::Hand,
        ]);
        config.has_predicted_cost(tx.node())
            && run.trace().first(0..upto, &disturbs, &mut |_, _| true).is_none()
    });
    let row = |name, predicted: u32, measured: Option<u32>| PredictedMetric {
        name,
        predicted: Some(Arg::Packed(ArgKind::Number, predicted)),
        measured: measured.map(|measured| Arg::Packed(ArgKind::Number, measured)),
        agrees: measured.filter(|_| prediction_applies).map(|measured| measured == predicted),
    };
    vec![
        row(
            text!(
                "paxos.figure.message-delays-of-the-last-transaction",
                "message delays in the last transaction"
            ),
            predicted.delays,
            spent.map(|spent| spent.delays),
        ),
        row(
            text!("paxos.figure.messages-between-nodes", "messages between nodes"),
            predicted.messages,
            spent.map(|spent| spent.messages),
        ),
        row(
            text!(
                "paxos.figure.writes-to-disk-that-are-waited-for-with-",
                "synchronous disk writes (with slow disks)"
            ),
            predicted.writes,
            spent.and_then(|spent| spent.writes),
        ),
    ]
}

/// The last transaction that is committed at all its participants, with its slot.
fn last_committed_transaction(config: &Config, run: &dyn SimulatedRun, now: Time) -> Option<(Ballot, Index)> {
    let records = &run.trace().records()[..run.trace().after(now)];
    let nodes = run.rule().originals();
    let mut who: Vec<(Index, NodeSet)> = Vec::new();
    for record in records.iter().rev() {
        let Some((slot, command)) = record.decides() else { continue };
        if command == Command::NOOP {
            continue;
        }
        let place = who.iter().position(|(known, _)| *known == slot).unwrap_or_else(|| {
            who.push((slot, NodeSet::EMPTY));
            who.len() - 1
        });
        who[place].1.insert(record.node);
        if config.parties(command).minus(who[place].1).is_empty() {
            return Some((Ballot::of_slot(slot, nodes), slot));
        }
        // Older records are unlikely to contain a better result.
        if who.len() > 16 {
            break;
        }
    }
    None
}
