//! The catalogue entry for the version-vector store: its guarantees, its checked properties and the scenarios that
//! demonstrate them.

use super::properties::{
    AGREE_AGAIN, Converges, FALLBACK_STORES_HINT, NoAcknowledgedWriteLost, ReplicasReconverge, VectorsGrow,
    WRITE_OVERRULED, WRITES_CONFLICT,
};
use super::{READ, Set, VersionStore, WRITE, ring};
use crate::catalogue::{Details, Listed, Problem, ProtocolSummary, UnguaranteedProperty, scenarios};
use crate::check::guarantees::Staleness;
use crate::check::linear::Model;
use crate::check::{ClientAnswered, Goals, ProgressRequirements, StaleRead, TimelyReplies, find_lost_writes};
use crate::model::{
    Arg, ArgKind, Key, Milli, NodeId, Outcome, Packed, PredictedMetric, PropertyStatus, Protocol, Setup,
    Span, Value,
};
use crate::quorum::{Ring, stale_read_probability};
use crate::sim::SimulatedRun;
use std::collections::BTreeSet;

impl Listed for VersionStore {
    const DETAILS: Details = Details {
        about: ProtocolSummary {
            problem: text!(
                "about.problem",
                "staying available for reads and writes during any network partition"
            ),
            solves: &[Problem::Available],
            guarantees: text!(
                "about.guarantees",
                "no acknowledged write is lost, and replicas that can reach each other converge. A read is \
                 not guaranteed to see the latest write"
            ),
            cost: text!(
                "about.cost",
                "one round trip from the coordinator to the replicas per read or write (2N messages, or \
                 two fewer if the coordinator is a replica)"
            ),
            tolerates: text!(
                "about.tolerates",
                "the crash or isolation of any number of nodes, as long as enough fallback nodes remain. \
                 Clock skew matters only with “last writer wins”"
            ),
            misreadings: &[
                text!(
                    "misreading",
                    "CAP does not mean “pick two of three”, because you cannot choose to avoid partitions. \
                     During a partition, an isolated node either returns possibly stale data (this store) \
                     or does not reply (Raft). PACELC adds that even without a partition, there is a \
                     trade-off between latency and consistency."
                ),
                text!(
                    "misreading-2",
                    "R + W > N does not make the store linearizable. A write may be stored only on \
                     fallback nodes, and two concurrent reads may disagree."
                ),
                text!(
                    "misreading-3",
                    "Version vectors detect conflicts but do not resolve them. The client has to merge the \
                     siblings."
                ),
                text!(
                    "misreading-4",
                    "With “last writer wins”, the write with the latest timestamp wins, so an acknowledged \
                     write can be silently lost."
                ),
            ],
        },
        properties: || vec![Box::new(NoAcknowledgedWriteLost::default()), Box::new(VectorsGrow::default())],
        goals: |setup| {
            let set = Set::of(setup.settings);
            let ring = ring(setup);
            let retry = set.retry.most.0;
            let compare = set.compare.most.0;
            Goals {
                eventually: vec![
                    (
                        Box::new(TimelyReplies::new(PROGRESS_REQUIREMENTS).with_ring(ring.clone())),
                        Span(4 * retry),
                    ),
                    // Each replica compares its versions with every other replica in turn.
                    (
                        Box::new(Converges::new(ring.clone())),
                        Span(3 * setup.rule.nodes() as u64 * compare + retry),
                    ),
                ],
                sometimes: vec![
                    Box::new(WRITES_CONFLICT),
                    Box::new(FALLBACK_STORES_HINT),
                    Box::new(StaleRead::default()),
                    Box::new(WRITE_OVERRULED),
                    Box::new(ReplicasReconverge::new(ring)),
                    Box::new(ClientAnswered),
                ],
            }
        },
        figures: Some(run_metrics),
        model: Some(Model::Kv),
        unpromised: &[UnguaranteedProperty {
            property: "linearizable",
            why: text!(
                "unpromised.linearizable",
                "to stay available, the store acknowledges a write before all replicas have it, and a read \
                 may query other replicas"
            ),
            assumes: &[],
        }],
        scenarios: scenarios![
            "version-store/" in "scenarios/":
            "siblings",
            "figure-3",
            "stale-read",
            "last-writer-wins",
            "cassandra",
            "read-all-write-one",
            "forgets-count",
            "repair-replaces",
        ],
        keywords: "Dynamo Riak eventual consistency vector clock CAP 最终一致 向量时钟",
        ..Details::of::<Self>()
    };
}

const PROGRESS_REQUIREMENTS: ProgressRequirements =
    ProgressRequirements::new(VersionStore::SPEC, &[READ, WRITE]);

/// The probability, in thousandths, that a read misses the last write; `None` if the replicas have different
/// weights.
fn predicted_stale_read_rate(ring: &Ring) -> Option<Milli> {
    let replicas = ring.of(Key(0));
    if !replicas.rule.phase_exprs().is_empty() {
        return None;
    }
    let weight = replicas.keepers.first().map(|node| replicas.rule.weight_of(*node))?;
    if replicas.keepers.iter().any(|node| replicas.rule.weight_of(*node) != weight) {
        return None;
    }
    let needed = |phase| replicas.rule.threshold(phase).0.div_ceil(weight.0);
    let chance = stale_read_probability(replicas.keepers.len() as u32, needed(READ), needed(WRITE));
    Some(Milli((chance * 1e3).round() as i32))
}

/// Computes a run's metrics for read staleness, convergence time, siblings and lost writes.
fn run_metrics(setup: &Setup<'_>, run: &dyn SimulatedRun) -> Vec<PredictedMetric> {
    let (operations, now) = (run.history().operations(), run.moment().0);
    let reads = Staleness::of(operations, now);
    let behind = reads.iter().filter(|read| read.versions > 0);
    let number = |number: usize| Some(Arg::Packed(ArgKind::Number, number as u32));
    let share = (behind.clone().count() * 1_000).checked_div(reads.len());
    let mut stored: BTreeSet<(Key, Value)> = BTreeSet::new();
    for node in NodeId::all(setup.rule.nodes()) {
        let seen = run.inspect(node);
        let hints = seen.hints.iter().map(|(_, version)| version);
        stored.extend(seen.versions.iter().chain(hints).map(|version| (version.key, version.value)));
    }
    let answered = operations.iter().filter_map(|operation| operation.returned);
    let siblings =
        answered.filter(|(at, _, outcome)| *at <= now && matches!(outcome, Outcome::Siblings { .. }));
    // The time from the end of the last fault until the replicas converge, if they have.
    let healed = run.standings().into_iter().find(|standing| standing.word.id == AGREE_AGAIN.id);
    let healed = healed.and_then(|standing| match standing.fate {
        PropertyStatus::True { at, .. } if at <= now => {
            Some(Arg::Wide((at - run.plan().calm_from(at)).0 / 1_000))
        }
        PropertyStatus::True { .. }
        | PropertyStatus::Open
        | PropertyStatus::Broken(_)
        | PropertyStatus::Stuck(_) => None,
    });
    let figure = |name, measured| PredictedMetric { name, predicted: None, measured, agrees: None };
    vec![
        PredictedMetric {
            predicted: predicted_stale_read_rate(&ring(setup))
                .map(|milli| Arg::Packed(ArgKind::Milli, milli.pack())),
            ..figure(
                text!(
                    "figure.reads-that-missed-a-write-foretold-where",
                    "fraction of stale reads (the prediction assumes randomly chosen replicas and no \
                     repair)"
                ),
                share.map(|milli| Arg::Packed(ArgKind::Milli, Milli(milli as i32).pack())),
            )
        },
        figure(
            text!("figure.most-writes-that-a-read-was-behind", "maximum read staleness, in writes"),
            reads.iter().map(|read| read.versions).max().map(|most| Arg::Packed(ArgKind::Number, most)),
        ),
        figure(
            text!("figure.longest-that-a-read-was-behind-in-ms", "maximum read staleness, in ms"),
            reads.iter().map(|read| read.behind.0).max().map(|most| Arg::Wide(most / 1_000)),
        ),
        figure(
            text!(
                "figure.from-the-end-of-the-fault-until-copies-a",
                "time for replicas to converge after the fault ended, in ms"
            ),
            healed,
        ),
        figure(
            text!("figure.reads-that-found-siblings", "reads that found siblings"),
            number(siblings.count()),
        ),
        figure(
            text!("figure.acknowledged-writes-that-are-gone", "acknowledged writes lost"),
            number(find_lost_writes(operations, now, &stored).len()),
        ),
    ]
}
