//! Puts facts and differences into words.

use super::{Difference, Requests, RunFact};
use crate::model::{Lang, NodeId, NodeSet, Op, OutageCause, Span, Text, Value, said};
use crate::verdict::{ImpairmentKind, RequestSummary, RunResult};

/// The most nodes or values that a clause lists.
pub(super) const LISTED_MAX: usize = 5;

/// The names of a run before a change and after it.
pub const BEFORE_AND_NOW: [Text; 2] = [text!("Before"), text!("Now")];
/// Converts a loss rate from parts per million to a percentage.
const PPM_PER_PERCENT: f64 = 1e4;

/// Describes a difference between a run before a change and after it.
#[must_use]
pub fn describe(difference: &Difference, lang: Lang) -> String {
    describe_as(difference, BEFORE_AND_NOW.map(|name| name.get(lang)), lang)
}

/// Describes a difference, with these names for the original and the edited run.
#[must_use]
pub fn describe_as(difference: &Difference, [first, second]: [&str; 2], lang: Lang) -> String {
    let original = match (&difference.original, &difference.edited) {
        (RunFact::Outage(Some((length, _))), RunFact::Outage(Some((other, _))))
            if ms(*length) != ms(*other) =>
        {
            said!(lang, "the longest outage lasts {ms} ms", ms = ms(*length))
        }
        (original, _) => original.clause(lang),
    };
    let edited = difference.edited.clause(lang);
    said!(lang, "{first}: {original}. {second}: {edited}.", first, original, second, edited)
}

/// Describes the cause of an outage, as a clause that can follow “because”.
#[must_use]
pub fn cause(cause: OutageCause, lang: Lang) -> String {
    match cause {
        OutageCause::NoServer => said!(lang, "no server that can accept writes is running"),
        OutageCause::NoQuorum(Some((votes, needed))) => {
            said!(lang, "there is no quorum (votes reachable: {votes}, needed: {needed})", votes, needed)
        }
        OutageCause::NoQuorum(None) => {
            said!(lang, "the nodes that can reach each other do not form a quorum")
        }
        OutageCause::NoLeader => said!(lang, "there is no working leader"),
        OutageCause::Electing => said!(lang, "a leader is being elected"),
        OutageCause::CompetingProposers => said!(lang, "proposers keep preempting each other"),
        OutageCause::BlockedOnCoordinator(node) => {
            said!(lang, "there is no working coordinator ({node} is unreachable)", node)
        }
        OutageCause::WaitingForReplica(nodes) if nodes.is_empty() => {
            said!(lang, "writes require more acknowledgements than there are replicas")
        }
        OutageCause::WaitingForReplica(nodes) => {
            said!(
                lang,
                "a write would wait for an acknowledgement from {nodes}",
                nodes = listed_with_and(nodes, lang)
            )
        }
        OutageCause::TooFewInSync { in_sync, needed } => {
            said!(lang, "too few replicas are in sync ({in_sync} of the {needed} required)", in_sync, needed)
        }
        OutageCause::ControllerUnreachable => said!(lang, "the nodes that appoint a leader are unreachable"),
        OutageCause::ClientsCutOff(nodes) => {
            said!(
                lang,
                "{nodes} cannot reach the servers that have a quorum",
                nodes = listed_with_and(nodes, lang)
            )
        }
        OutageCause::ShardsDisconnected => said!(lang, "the shards of a transaction cannot reach each other"),
        OutageCause::SlowLinks(time) => {
            said!(lang, "a round trip between nodes takes up to {ms} ms", ms = ms(time))
        }
        OutageCause::LossyLinks(ppm) => {
            said!(lang, "the network drops {percent}% of packets", percent = f64::from(ppm) / PPM_PER_PERCENT)
        }
        OutageCause::DiskStalled(stalled) => {
            said!(lang, "{nodes} cannot save data to disk", nodes = listed_with_and(stalled, lang))
        }
        OutageCause::Other => said!(lang, "requests fail for an unknown reason"),
    }
}

/// Describes what a fault does, as a clause.
#[must_use]
pub fn impairment(kind: ImpairmentKind, lang: Lang) -> String {
    let (one, none) = (NodeSet::only, NodeSet::EMPTY);
    let (text, nodes, others) = match kind {
        ImpairmentKind::Down(node) => (text!("{nodes} is down"), one(node), none),
        ImpairmentKind::Unpowered(node) => (text!("{nodes} has no power"), one(node), none),
        ImpairmentKind::Paused(node) => (text!("{nodes} is paused"), one(node), none),
        ImpairmentKind::DiskStalled(node) => (text!("{nodes} has a stalled disk"), one(node), none),
        ImpairmentKind::AgentPaused(node) => (text!("the agent on {nodes} is paused"), one(node), none),
        ImpairmentKind::CutOff(nodes) if nodes.len() == 1 => (text!("{nodes} is cut off"), nodes, none),
        ImpairmentKind::CutOff(nodes) => (text!("{nodes} are cut off"), nodes, none),
        ImpairmentKind::Unreachable(from, to) => (text!("{nodes} cannot reach {others}"), from, to),
        ImpairmentKind::Slow(nodes) => (text!("links from {nodes} are slow"), nodes, none),
        ImpairmentKind::WrongClock(nodes) => (text!("the clock on {nodes} is wrong"), nodes, none),
        ImpairmentKind::Split(count) => return said!(lang, "the network is split into {count} parts", count),
        ImpairmentKind::Lossy(ppm) => {
            return said!(
                lang,
                "{percent}% of messages are lost",
                percent = f64::from(ppm) / PPM_PER_PERCENT
            );
        }
    };
    text.with(lang, &[("nodes", &listed_with_and(nodes, lang)), ("others", &listed_with_and(others, lang))])
}

/// Names a request within a sentence.
#[must_use]
pub fn request(request: &RequestSummary, lang: Lang) -> String {
    let op = request.operation.command.op;
    match op.value() {
        Some(value) => said!(lang, "write “{value}”", value),
        None if matches!(op, Op::Acquire { .. }) => said!(lang, "a lock request"),
        None if request.is_write() => said!(lang, "one request"),
        None => said!(lang, "a read"),
    }
}

/// Turns a clause into a sentence.
pub(crate) fn sentence(mut clause: String, lang: Lang) -> String {
    clause.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    clause + lang.marks().stop
}

/// Lists at most `most` values in quotation marks.
#[must_use]
pub fn values(values: &[Value], most: usize, lang: Lang) -> String {
    list(values.iter().map(|value| format!("“{value}”")), lang.marks().list, most)
}

fn list(mut items: impl Iterator<Item = String>, separator: &str, most: usize) -> String {
    let mut listed: Vec<String> = items.by_ref().take(most).collect();
    listed.extend(items.next().map(|_| "…".to_owned()));
    listed.join(separator)
}

pub(crate) fn listed(nodes: NodeSet, lang: Lang) -> String {
    list(nodes.iter().map(|node| node.to_string()), lang.marks().list, LISTED_MAX)
}

/// Lists nodes within a sentence: `S1, S2 and S3`. A list that is truncated has no “and”.
pub(crate) fn listed_with_and(nodes: NodeSet, lang: Lang) -> String {
    if nodes.len() > LISTED_MAX {
        return listed(nodes, lang);
    }
    crate::model::join_with_and(&nodes.iter().map(|node| node.to_string()).collect::<Vec<_>>(), lang)
}

/// Formats a range whose bounds are in hundredths, or a single number if they are equal.
pub(super) fn mean(least: i64, most: i64) -> String {
    let [least, most] = [least, most].map(|hundredths| format!("{:.2}", hundredths as f64 / 100.0));
    if least == most { least } else { format!("{least} – {most}") }
}

pub(super) fn read_value(read: &[Value], lang: Lang) -> String {
    match read {
        [] => said!(lang, "no value"),
        [one, other] => said!(lang, "both “{one}” and “{other}”", one, other),
        _ => values(read, LISTED_MAX, lang),
    }
}

/// Formats successive leaders or lock holders, as in `S1 → S3`.
pub(super) fn sequence(nodes: &[NodeId]) -> String {
    list(nodes.iter().map(NodeId::to_string), " → ", LISTED_MAX)
}

/// Describes how the sequence of leaders has changed.
pub(super) fn leadership(before: &[NodeId], now: &[NodeId], lang: Lang) -> String {
    match (before.strip_prefix(now), now.strip_prefix(before)) {
        (Some([node]), _) if !now.contains(node) => {
            said!(lang, "{node} no longer takes over as leader", node)
        }
        (_, Some([node])) => said!(lang, "{node} now takes over as leader", node),
        _ => said!(
            lang,
            "leadership goes to {now} instead of {before}",
            now = sequence(now),
            before = sequence(before)
        ),
    }
}

/// Rounds a duration to the nearest millisecond.
pub(crate) fn ms(span: Span) -> u64 {
    (span.0 + 500) / 1_000
}

/// Formats a duration in milliseconds, seconds, minutes or hours, rounding up.
pub(crate) fn duration(span: Span, lang: Lang) -> String {
    match span.0.div_ceil(1_000) {
        ms @ 0..10_000 => said!(lang, "{ms} ms", ms),
        ms @ 10_000..120_000 => said!(lang, "{seconds} s", seconds = ms.div_ceil(1_000)),
        ms @ 120_000..7_200_000 => said!(lang, "{minutes} minutes", minutes = ms.div_ceil(60_000)),
        ms => said!(lang, "{hours} hours", hours = ms.div_ceil(3_600_000)),
    }
}

/// Selects the zero, singular or plural text, and fills in its `{request}` or `{count}` placeholder.
fn counted(requests: Requests, [none, one, many]: [Text; 3], lang: Lang) -> String {
    let request =
        requests.first.value().map_or_else(|| said!(lang, "one request"), |value| format!("“{value}”"));
    let text = [none, one].get(requests.count).copied().unwrap_or(many);
    text.with(lang, &[("request", &request), ("count", &requests.count)])
}

impl RunFact {
    /// Describes the fact as a clause, such as “the cluster is stuck”.
    #[must_use]
    pub fn clause(&self, lang: Lang) -> String {
        match self {
            Self::Lost(lost) => match (lost.len(), values(lost, LISTED_MAX, lang)) {
                (0, _) => said!(lang, "no acknowledged write is lost"),
                (1, value) => said!(lang, "the acknowledged write {value} is lost", value),
                (count, values) => {
                    said!(lang, "{count} acknowledged writes are lost ({values})", count, values)
                }
            },
            Self::Violation(None) => said!(lang, "no safety property is violated"),
            Self::Violation(Some(property)) => said!(lang, "“{name}” is violated", name = property.name),
            Self::Stuck(None) => said!(lang, "it is not known whether the cluster is stuck"),
            Self::Stuck(Some(true)) => said!(lang, "the cluster is stuck"),
            Self::Stuck(Some(false)) => said!(lang, "the cluster is not stuck"),
            Self::Undecided(true) => said!(lang, "a check does not finish"),
            Self::Undecided(false) => said!(lang, "every check finishes"),
            Self::DisjointQuorums(None) => said!(lang, "quorums overlap"),
            Self::DisjointQuorums(Some(harm)) => {
                said!(lang, "two quorums can be disjoint, so {harm}", harm = *harm)
            }
            Self::LoneForker(Some(node)) => {
                said!(lang, "{node} could fork the log if it were Byzantine", node)
            }
            Self::LoneForker(None) => said!(lang, "no single Byzantine node could fork the log"),
            Self::Stale(reads) => counted(
                *reads,
                [text!("no read is stale"), text!("one read is stale"), text!("{count} reads are stale")],
                lang,
            ),
            Self::InDoubt(nodes) => {
                let texts = [
                    text!("no participant is blocked in doubt"),
                    text!("{nodes} is blocked in doubt"),
                    text!("{nodes} are blocked in doubt"),
                ];
                texts[nodes.len().min(2)].with(lang, &[("nodes", &listed_with_and(*nodes, lang))])
            }
            Self::Unconfirmed(writes) => {
                let texts = [
                    text!("no write times out after reaching a node"),
                    text!("{request} reaches a node but times out"),
                    text!("{count} writes reach a node but time out"),
                ];
                counted(*writes, texts, lang)
            }
            Self::Refused(requests) => {
                let texts = [
                    text!("no request is rejected"),
                    text!("{request} is rejected"),
                    text!("{count} requests are rejected"),
                ];
                counted(*requests, texts, lang)
            }
            Self::TimedOut(requests) => {
                let texts = [
                    text!("no request times out"),
                    text!("{request} times out"),
                    text!("{count} requests time out"),
                ];
                counted(*requests, texts, lang)
            }
            Self::Result(None) => said!(lang, "nothing is decided"),
            Self::Result(Some(RunResult::LockHolders(nodes))) => {
                said!(lang, "the lock is granted to {nodes}", nodes = sequence(nodes))
            }
            Self::Result(Some(RunResult::Mean(least, most))) => {
                said!(lang, "the nodes’ final values are {range}", range = mean(*least, *most))
            }
            Self::Point(point, true) => said!(lang, "the event “{point}” occurs", point = point.name),
            Self::Point(point, false) => {
                said!(lang, "the event “{point}” does not occur", point = point.name)
            }
            Self::Read(value) => said!(lang, "a read returns {value}", value = read_value(value, lang)),
            Self::Conditional(value, true) => {
                said!(lang, "the conditional write “{value}” takes effect", value)
            }
            Self::Conditional(value, false) => {
                said!(lang, "write “{value}” has no effect because its condition fails", value)
            }
            Self::EndsInOutage(true) => said!(lang, "an outage lasts until the run ends"),
            Self::EndsInOutage(false) => said!(lang, "writes are available at the end"),
            Self::AvailableSites(sites) => match sites.split_last() {
                Some((last, rest @ [_, ..])) => {
                    said!(lang, "{rest} and {last} stay available", rest = rest.join(lang.marks().list), last)
                }
                _ => said!(lang, "{site} stays available", site = sites.concat()),
            },
            Self::Outage(None) => said!(lang, "there is no outage"),
            Self::Outage(Some((length, why))) => {
                said!(
                    lang,
                    "the longest outage lasts {ms} ms, because {cause}",
                    ms = ms(*length),
                    cause = cause(*why, lang)
                )
            }
            Self::Convergence(time) => said!(lang, "the nodes converge in {ms} ms", ms = ms(*time)),
            Self::StartUp(time) => said!(lang, "the first leader takes over at {ms} ms", ms = ms(*time)),
            Self::Downtime(total) => said!(lang, "outages last {ms} ms in total", ms = ms(*total)),
            Self::Result(Some(RunResult::Chosen(value))) => said!(lang, "“{value}” is chosen", value),
            Self::Result(Some(RunResult::Committed)) => said!(lang, "transactions commit"),
            Self::Result(Some(RunResult::Aborted)) => said!(lang, "transactions abort"),
            Self::Result(Some(RunResult::CommittedAndAborted)) => {
                said!(lang, "some transactions commit and others abort")
            }
            Self::Result(Some(RunResult::Unanswered)) => {
                said!(lang, "a transaction is still waiting for a reply when the run ends")
            }
            Self::CrashesTolerated(0) => said!(lang, "a single crash can cause a loss of quorum"),
            Self::CrashesTolerated(1) => said!(lang, "the cluster keeps a quorum after any single crash"),
            Self::CrashesTolerated(count) => {
                said!(lang, "the cluster keeps a quorum after any {count} crashes", count)
            }
            Self::SmallestQuorum(count) => said!(lang, "the smallest quorum has {count} nodes", count),
            Self::ByzantineWeightTolerated(weight) => {
                said!(lang, "Byzantine nodes need more than {weight} votes to fork the log", weight)
            }
            Self::Leaders(nodes) => match nodes[..] {
                [] => said!(lang, "no node becomes leader"),
                [node] => said!(lang, "{node} is the leader", node),
                _ => said!(lang, "the leaders are {nodes}", nodes = sequence(nodes)),
            },
            Self::FirstTry(1) => said!(lang, "one request succeeds on the first try"),
            Self::FirstTry(count) => said!(lang, "{count} requests succeed on the first try", count),
            Self::Latency(latency) => {
                said!(lang, "the slowest successful request takes {ms} ms", ms = ms(*latency))
            }
        }
    }

    /// The fact's [kind](Self::kind) in a few words.
    #[must_use]
    pub fn label(&self, lang: Lang) -> String {
        self.traits().label.map_or_else(|| self.clause(lang), |label| label.get(lang).to_owned())
    }
}
