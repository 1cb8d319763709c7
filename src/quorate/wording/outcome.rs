//! The wording of outcomes. Each [`RunFact`] has a clause with its details, a label for its kind, and a row in the table.

use super::phrases::sequence;
use super::{listed_with_and, ms, outage, values};
use crate::explain::{LISTED_MAX, Requests, RunFact};
use crate::model::{Lang, NodeSet, Op, OutageCause, PropertySpec, Text, Value, said};
use crate::verdict::{RequestSummary, RunResult};

/// Names a request within a sentence.
#[must_use]
pub fn request(request: &RequestSummary, lang: Lang) -> String {
    let op = request.operation.command.op;
    match op.value() {
        Some(value) => said!(lang, "write “{value}”", value),
        None if matches!(op, Op::Acquire { .. }) => said!(lang, "a lock request"),
        None if matches!(op, Op::Reweigh { .. }) => said!(lang, "the change of weights"),
        None if request.is_write() => said!(lang, "one request"),
        None => said!(lang, "a read"),
    }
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

/// Selects the zero, singular or plural text, and fills in its `{request}` or `{count}` placeholder.
fn counted(requests: Requests, [none, one, many]: [Text; 3], lang: Lang) -> String {
    let request =
        requests.first.value().map_or_else(|| said!(lang, "one request"), |value| format!("“{value}”"));
    let text = [none, one].get(requests.count).copied().unwrap_or(many);
    text.with(lang, &[("request", &request), ("count", &requests.count)])
}

/// Says which acknowledged writes are lost, listing at most `most` of them.
pub(crate) fn lost_writes(lost: &[Value], most: usize, lang: Lang) -> String {
    match (lost.len(), values(lost, most, lang)) {
        (0, _) => said!(lang, "no acknowledged write is lost"),
        (1, value) => said!(lang, "the acknowledged write {value} is lost", value),
        (count, values) => said!(lang, "{count} acknowledged writes are lost ({values})", count, values),
    }
}

/// Fills in the singular or the plural form of a clause about `{nodes}`.
pub(super) fn about(nodes: NodeSet, [one, many]: [Text; 2], lang: Lang) -> String {
    if nodes.len() == 1 { one } else { many }.with(lang, &[("nodes", &listed_with_and(nodes, lang))])
}

impl RunFact {
    /// Describes the fact as a clause, such as “the cluster is stuck”.
    #[must_use]
    pub fn clause(&self, lang: Lang) -> String {
        match self {
            Self::Lost(lost) => lost_writes(lost, LISTED_MAX, lang),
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
                said!(lang, "{node} alone has enough votes to fork the log by lying", node)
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
            Self::CutOffSide(nodes, true) => about(
                *nodes,
                [
                    text!("{nodes} keeps committing while it is cut off"),
                    text!("{nodes} keep committing while they are cut off"),
                ],
                lang,
            ),
            Self::CutOffSide(nodes, false) => about(
                *nodes,
                [
                    text!("{nodes} cannot commit while it is cut off"),
                    text!("{nodes} cannot commit while they are cut off"),
                ],
                lang,
            ),
            Self::Outage(None) => said!(lang, "there is no outage"),
            Self::Outage(Some((length, why))) => {
                said!(
                    lang,
                    "the longest outage lasts {ms} ms, because {cause}",
                    ms = ms(*length),
                    cause = outage::cause(*why, lang)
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
            Self::CrashesTolerated(0) => said!(lang, "a single crash can stop the cluster"),
            Self::CrashesTolerated(1) => said!(lang, "the cluster tolerates 1 crash"),
            Self::CrashesTolerated(count) => said!(lang, "the cluster tolerates {count} crashes", count),
            Self::SmallestQuorum(count) => said!(lang, "the smallest quorum has {count} nodes", count),
            Self::ByzantineWeightTolerated(weight) => {
                said!(lang, "Byzantine nodes need more than {weight} votes to fork the log", weight)
            }
            Self::Leaders(_, nodes) => match nodes[..] {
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

    /// Describes the fact's [kind](Self::kind), without counts or names.
    #[must_use]
    pub(crate) fn label(&self, lang: Lang) -> String {
        if let Self::Point(point, true) = self {
            return milestone(point, lang);
        }
        self.names().label.map_or_else(|| self.clause(lang), |label| label.get(lang).to_owned())
    }

    /// Describes the fact's [kind](Self::kind) in a word or two, for a narrow bar.
    pub(crate) fn short_label(&self, lang: Lang) -> String {
        let count = self.cost().unwrap_or(0).abs();
        self.names().short.map_or_else(|| self.label(lang), |short| short.with(lang, &[("count", &count)]))
    }

    #[rustfmt::skip]
    pub(super) fn names(&self) -> FactNames {
        const RESULT: Option<Text> = Some(text!("Result"));
        let (row, label, short) = match self {
            Self::Lost(_) => (Some(text!("Acknowledged writes lost")), Some(text!("a write is lost")), Some(text!("write lost"))),
            Self::Violation(_) => (Some(text!("Safety in this run")), None, Some(text!("violation"))),
            Self::Stuck(_) => (Some(text!("Stuck at the end")), None, Some(text!("stuck"))),
            Self::Undecided(_) => (None, None, Some(text!("inconclusive"))),
            Self::DisjointQuorums(_) => (Some(text!("Quorums overlap")), Some(text!("quorums can be disjoint")), Some(text!("no overlap"))),
            Self::LoneForker(_) => (Some(text!("Node that could fork the log")), None, Some(text!("can fork"))),
            Self::Stale(_) => (Some(text!("Stale reads")), Some(text!("a read is stale")), Some(text!("stale read"))),
            Self::InDoubt(_) => (Some(text!("Blocked in doubt")), Some(text!("participants are blocked in doubt")), Some(text!("blocked"))),
            Self::CutOffSide(_, is_so) => (Some(text!("The cut-off side commits")), is_so.then_some(text!("the cut-off side continues")), is_so.then_some(text!("continues"))),
            Self::Result(Some(RunResult::Committed)) => (RESULT, None, Some(text!("commits"))),
            Self::Result(Some(RunResult::Aborted)) => (RESULT, None, Some(text!("aborts"))),
            Self::Result(Some(RunResult::CommittedAndAborted)) => (RESULT, None, Some(text!("some abort"))),
            Self::Result(Some(RunResult::Unanswered)) => (RESULT, None, Some(text!("no reply"))),
            Self::Result(_) => (RESULT, None, None),
            Self::Point(point, _) => (Some(point.name), None, None),
            Self::AvailableSites(_) => (None, None, None),
            Self::EndsInOutage(_) => (Some(text!("Outage at the end")), None, Some(text!("outage"))),
            Self::Unconfirmed(_) => (None, Some(text!("a write arrives but times out")), Some(text!("timeout"))),
            Self::Refused(_) => (None, Some(text!("a request is rejected")), Some(text!("rejected"))),
            Self::TimedOut(_) => (None, Some(text!("a request times out")), Some(text!("timeout"))),
            Self::Outage(Some((_, OutageCause::NoQuorum(None)))) => (Some(text!("Longest outage")), Some(text!("the quorum is lost")), Some(text!("no quorum"))),
            Self::Outage(_) => (Some(text!("Longest outage")), Some(text!("there is an outage")), Some(text!("outage"))),
            Self::Downtime(_) => (Some(text!("Total outage time")), None, None),
            Self::StartUp(_) => (Some(text!("Time to first leader")), None, None),
            Self::Read(_) => (Some(text!("First read that differs")), None, None),
            Self::Conditional(..) => (Some(text!("Conditional write takes effect")), None, None),
            Self::CrashesTolerated(_) => (Some(text!("Crashes tolerated")), None, Some(text!("tolerates {count}"))),
            Self::SmallestQuorum(_) => (Some(text!("Nodes in smallest quorum")), None, Some(text!("needs {count}"))),
            Self::ByzantineWeightTolerated(_) => (Some(text!("Byzantine weight tolerated")), None, None),
            Self::Leaders(..) => (Some(text!("Leaders")), None, None),
            Self::FirstTry(_) => (Some(text!("Succeeded on first try")), None, None),
            Self::Latency(_) => (Some(text!("Slowest successful request")), None, None),
            Self::Convergence(_) => (Some(text!("Time to converge")), None, None),
        };
        FactNames { row, label, short }
    }
}

/// The names of a kind of fact. A missing label falls back to the next longer form.
pub(super) struct FactNames {
    /// The heading of its row in **What changed**, if it can have one.
    pub row: Option<Text>,
    label: Option<Text>,
    short: Option<Text>,
}

/// Says that a run reaches a protocol's milestone, as a clause.
pub(super) fn milestone(point: &PropertySpec, lang: Lang) -> String {
    let mut event = point.name.get(lang).to_owned();
    event.get_mut(..1).into_iter().for_each(str::make_ascii_lowercase);
    event
}
