//! The wording of faults, in each form that the product needs.
//!
//! | Form | Example | Function |
//! |---|---|---|
//! | The label of a bar | crash | [`label`] |
//! | A title | Crash of S1 | [`title`], [`title_with_times`] |
//! | A clause about its state | S1 is down | [`state`], `states` |
//! | A clause about its start or end | S1 restarts | `transition` |
//! | The narrator's sentence | S1 restarts from the state on its disk. | `announce` |

use super::listed_with_and;
use super::phrases::{capitalised, node_set_or_count, other_receivers, senders_and_receivers};
use crate::model::{Lang, NodeId, NodeSet, Text, said};
use crate::sim::{Fault, FaultKind, Record, RecordDetail, Shutdown, SimulatedRun};
use crate::verdict::{ImpairmentKind, link_ends};

/// Converts a loss rate from parts per million to a percentage.
pub(super) fn percent(ppm: u32) -> f64 {
    f64::from(ppm) / 1e4
}

/// Describes the state of the cluster while a fault lasts.
#[must_use]
pub fn state(kind: ImpairmentKind, lang: Lang) -> String {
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
        ImpairmentKind::Slow(Some(from), Some(to)) => {
            (text!("links from {nodes} to {others} are slow"), from, to)
        }
        ImpairmentKind::Slow(Some(from), None) => (text!("links from {nodes} are slow"), from, none),
        ImpairmentKind::Slow(None, Some(to)) => (text!("links to {nodes} are slow"), to, none),
        ImpairmentKind::Slow(None, None) => (text!("all links are slow"), none, none),
        ImpairmentKind::WrongClock(nodes) => (text!("the clock on {nodes} is wrong"), nodes, none),
        ImpairmentKind::Split(count) => return said!(lang, "the network is split into {count} parts", count),
        ImpairmentKind::Lossy(from, to, ppm) => {
            let text = match (from, to) {
                (Some(_), Some(_)) => text!("links from {from} to {to} drop {percent}% of packets"),
                (Some(_), None) => text!("links from {from} drop {percent}% of packets"),
                (None, Some(_)) => text!("links to {to} drop {percent}% of packets"),
                (None, None) => text!("the network drops {percent}% of packets"),
            };
            let [from, to] = [from, to].map(|nodes| listed_with_and(nodes.unwrap_or_default(), lang));
            return text.with(lang, &[("from", &from), ("to", &to), ("percent", &percent(ppm))]);
        }
    };
    let others = other_receivers(listed_with_and(others, lang), nodes.and(others), lang);
    text.with(lang, &[("nodes", &listed_with_and(nodes, lang)), ("others", &others)])
}

/// Describes the state under several faults. Nodes with the same fault share a clause, as in “S1 and S2 are down”.
pub(crate) fn states(kinds: &[ImpairmentKind], lang: Lang) -> Vec<String> {
    let plurals = [
        (ImpairmentKind::Down as fn(NodeId) -> ImpairmentKind, text!("{nodes} are down")),
        (ImpairmentKind::Unpowered, text!("{nodes} have no power")),
        (ImpairmentKind::Paused, text!("{nodes} are paused")),
        (ImpairmentKind::DiskStalled, text!("{nodes} have stalled disks")),
    ];
    let mut clauses = Vec::new();
    for kind in kinds {
        let shared = plurals.iter().find_map(|(of_node, text)| {
            let nodes: NodeSet =
                kinds.iter().filter_map(|own| own.node().filter(|node| of_node(*node) == *own)).collect();
            (nodes.len() > 1 && of_node(kind.node()?) == *kind)
                .then(|| text.with(lang, &[("nodes", &listed_with_and(nodes, lang))]))
        });
        let clause = shared.unwrap_or_else(|| state(*kind, lang));
        if !clauses.contains(&clause) {
            clauses.push(clause);
        }
    }
    clauses
}

/// Describes the start of a fault, or its end.
pub(crate) fn transition(kind: ImpairmentKind, is_start: bool, lang: Lang) -> String {
    let [start, end] = match kind {
        ImpairmentKind::Down(_) => [text!("{node} crashes"), text!("{node} restarts")],
        ImpairmentKind::Unpowered(_) => [text!("{node} loses power"), text!("{node} restarts")],
        ImpairmentKind::Paused(_) => [text!("{node} pauses"), text!("{node} resumes")],
        ImpairmentKind::AgentPaused(_) => {
            [text!("the agent on {node} pauses"), text!("the agent on {node} resumes")]
        }
        ImpairmentKind::DiskStalled(_) => {
            [text!("the disk on {node} stalls"), text!("the disk on {node} recovers")]
        }
        ImpairmentKind::CutOff(_) | ImpairmentKind::Split(_) => {
            [text!("the partition begins"), text!("the partition heals")]
        }
        ImpairmentKind::Unreachable(..) => [text!("the link is cut"), text!("the link is restored")],
        ImpairmentKind::Slow(..) => [text!("the link becomes slow"), text!("the slow link recovers")],
        ImpairmentKind::Lossy(..) => [text!("the message loss begins"), text!("the message loss ends")],
        ImpairmentKind::WrongClock(_) => [text!("the clock jumps"), text!("the clock jump is reverted")],
    };
    let node = kind.node().map(|node| node.to_string()).unwrap_or_default();
    if is_start { start } else { end }.with(lang, &[("node", &node)])
}

/// Returns the short label of a fault, such as `crash`.
#[must_use]
pub fn label(kind: &FaultKind, nodes: usize, lang: Lang) -> String {
    let pick = |text: Text| text.get(lang).to_owned();
    let (from, to) = kind.links().unwrap_or_default();
    let [from, to] = <[NodeSet; 2]>::from(link_ends(from, to)).map(|set| node_set_or_count(set, lang));
    match kind {
        FaultKind::Crash { amnesia: false, .. } => pick(text!("crash")),
        FaultKind::Crash { amnesia: true, .. } => pick(text!("crash, disk lost")),
        FaultKind::Pause { .. } | FaultKind::AgentPause { .. } => pick(text!("pause")),
        FaultKind::DiskStall { node } => said!(lang, "stalled disk on {node}", node),
        FaultKind::Partition { groups } => {
            let mut names: Vec<String> = groups.iter().map(|set| node_set_or_count(*set, lang)).collect();
            if groups.iter().map(|set| set.len()).sum::<usize>() < nodes {
                names.push(pick(text!("rest")));
            }
            format!("{} {}", pick(text!("partition")), names.join(" | "))
        }
        FaultKind::Cut { .. } => said!(lang, "cut {from} → {to}", from, to),
        FaultKind::Slow { .. } => said!(lang, "slow {from} → {to}", from, to),
        FaultKind::Loss { links: None, ppm } => said!(lang, "{percent}% loss", percent = percent(*ppm)),
        FaultKind::Loss { ppm, .. } => {
            said!(lang, "{percent}% loss {from} → {to}", percent = percent(*ppm), from, to)
        }
        FaultKind::Jump { nodes, by_ms } => {
            let (whose, sign, by) =
                (node_set_or_count(*nodes, lang), if *by_ms < 0 { '−' } else { '+' }, by_ms.unsigned_abs());
            said!(lang, "clock {whose} {sign}{by} ms", whose, sign, by)
        }
    }
}

/// Returns the title of a fault without its times, such as "Crash of S1".
#[must_use]
pub fn title(kind: &FaultKind, nodes: usize, lang: Lang) -> String {
    match kind {
        FaultKind::Crash { node, .. } => said!(lang, "Crash of {node}", node),
        FaultKind::Pause { node } | FaultKind::AgentPause { node } => said!(lang, "Pause of {node}", node),
        FaultKind::DiskStall { node } => said!(lang, "Disk stall on {node}", node),
        FaultKind::Partition { groups } if groups.len() == 1 && groups[0].len() < nodes => {
            said!(
                lang,
                "Partition isolating {side}",
                side = senders_and_receivers(groups[0], NodeSet::EMPTY, lang).0
            )
        }
        FaultKind::Partition { .. }
        | FaultKind::Cut { .. }
        | FaultKind::Slow { .. }
        | FaultKind::Loss { .. }
        | FaultKind::Jump { .. } => capitalised(label(kind, nodes, lang)),
    }
}

/// Returns the title of a fault with its interval, such as `Crash of S3 from 1000 to 1500 ms`.
#[must_use]
pub fn title_with_times(what: &Fault, nodes: usize, enabled: bool, lang: Lang) -> String {
    let mut out = title(&what.kind, nodes, lang);
    let from = what.from.as_ms().round();
    let until = what.until.map(|until| until.as_ms().round());
    out = match until {
        Some(until) => said!(lang, "{what} from {from} to {until} ms", what = out, from, until),
        None => said!(lang, "{what} from {from} ms onwards", what = out, from),
    };
    if !enabled {
        out.push_str(text!(", disabled").get(lang));
    }
    out
}

/// Returns the narrator's sentence for a record in which a fault starts or ends, or `None` for any other record.
pub(crate) fn announce(record: &Record, run: &dyn SimulatedRun, lang: Lang) -> Option<String> {
    let (me, detail) = (record.node, record.detail());
    if let RecordDetail::Fault { which, opens } = detail {
        return Some(describe_fault_in_run(run.faults().get(which)?, opens, record, run, lang));
    }
    let is_wiped = |fault: &Fault| {
        matches!(fault.kind, FaultKind::Crash { node, amnesia: true, .. } if node == me)
            && fault.until == Some(record.at())
    };
    let text = match (detail, Shutdown::most_abrupt(run.faults(), me, record.at())) {
        (RecordDetail::Crash { amnesia: true }, _) => text!("{me} crashes and loses all data on its disk."),
        (RecordDetail::Crash { .. }, Some(Shutdown::PowerLoss)) => text!("{me} loses power."),
        (RecordDetail::Crash { .. }, Some(Shutdown::Clean)) => text!("{me} shuts down cleanly."),
        (RecordDetail::Crash { .. }, _) => text!("{me} crashes."),
        (RecordDetail::Boot, _) if run.faults().iter().any(is_wiped) => {
            text!("{me} restarts with an empty disk.")
        }
        (RecordDetail::Boot, _) => text!("{me} restarts from the state on its disk."),
        (RecordDetail::Pause, _) => text!("{me} pauses. Its incoming messages are queued."),
        (RecordDetail::Resume, _) => text!("{me} resumes, unaware that it was paused."),
        _ => return None,
    };
    Some(text.with(lang, &[("me", &me)]))
}

/// Describes the start or end of a fault at `record`, taking the run's network and other faults into account.
fn describe_fault_in_run(
    fault: &Fault,
    opens: bool,
    record: &Record,
    run: &dyn SimulatedRun,
    lang: Lang,
) -> String {
    let is_partitioning = |other: &Fault| {
        matches!(other.kind, FaultKind::Partition { .. })
            && other.from < record.at()
            && other.lasts_at(record.at())
    };
    match (&fault.kind, opens) {
        (FaultKind::Loss { links, ppm }, true) if run.plan().network.fifo => {
            let start = match links {
                None => {
                    said!(lang, "The network starts dropping {percent}% of packets.", percent = percent(*ppm))
                }
                Some(_) => describe_fault(&fault.kind, opens, run.rule().nodes(), lang),
            };
            said!(lang, "{start} TCP retransmits them, so messages arrive late.", start)
        }
        (FaultKind::Partition { .. }, false) if run.faults().iter().any(is_partitioning) => {
            said!(lang, "One network fault ends, but the network is still partitioned.")
        }
        (FaultKind::DiskStall { node }, true) if run.diskless_nodes().contains(*node) => {
            said!(lang, "The disk on {node} stalls, but {node} keeps its data in memory.", node)
        }
        (FaultKind::DiskStall { node }, false)
            if run.faults().iter().any(|other| other.stalls_disk(*node, record.at())) =>
        {
            said!(lang, "One fault ends, but the disk on {node} is still stalled.", node)
        }
        (kind, ..) => describe_fault(kind, opens, run.rule().nodes(), lang),
    }
}

/// The sides of a partition: its groups, and all other nodes.
pub(crate) fn partition_sides(groups: &[NodeSet], nodes: usize) -> impl Iterator<Item = NodeSet> {
    let rest = groups.iter().fold(NodeSet::full(nodes), |rest, group| rest.minus(*group));
    groups.iter().copied().chain([rest]).filter(|side| !side.is_empty())
}

/// Describes the start or end of a fault. Returns an empty string for crashes and pauses, which the node's own
/// records report.
fn describe_fault(kind: &FaultKind, opens: bool, nodes: usize, lang: Lang) -> String {
    match kind {
        FaultKind::Crash { .. } | FaultKind::Pause { .. } => String::new(),
        FaultKind::DiskStall { node } if opens => {
            said!(lang, "The disk on {node} stalls, so it cannot finish any writes.", node)
        }
        FaultKind::DiskStall { node } => said!(lang, "The disk on {node} recovers.", node),
        FaultKind::AgentPause { node } if opens => {
            said!(lang, "The agent on {node} pauses, but the rest of the node keeps running.", node)
        }
        FaultKind::AgentPause { node } => said!(lang, "The agent on {node} resumes.", node),
        FaultKind::Partition { groups } => {
            let sides = partition_sides(groups, nodes)
                .map(|side| senders_and_receivers(side, NodeSet::EMPTY, lang).0);
            let sides = sides.collect::<Vec<_>>().join(" | ");
            if opens {
                said!(lang, "The network is partitioned: {sides}.", sides)
            } else {
                said!(lang, "The network heals after being split into {sides}.", sides)
            }
        }
        FaultKind::Cut { from, to } => {
            let (from, to) = senders_and_receivers(*from, *to, lang);
            if opens {
                said!(lang, "Messages from {from} no longer reach {to}.", from, to)
            } else {
                said!(lang, "The link from {from} to {to} is restored.", from, to)
            }
        }
        FaultKind::Slow { from, to, extra } => {
            let ((from, to), ms) =
                (senders_and_receivers(*from, *to, lang), extra.seldom_exceeded(false).as_ms().round());
            if opens && extra.bounds().0 == extra.bounds().1 {
                said!(lang, "Messages from {from} to {to} are now delayed by {ms} ms.", from, to, ms)
            } else if opens {
                said!(
                    lang,
                    "Messages from {from} to {to} are now delayed by up to about {ms} ms.",
                    from,
                    to,
                    ms
                )
            } else {
                said!(lang, "Messages from {from} to {to} are no longer delayed.", from, to)
            }
        }
        FaultKind::Loss { links: Some((from, to)), ppm } => {
            let ((from, to), percent) = (senders_and_receivers(*from, *to, lang), percent(*ppm));
            if opens {
                said!(
                    lang,
                    "Links from {from} to {to} start dropping {percent}% of packets.",
                    from,
                    to,
                    percent
                )
            } else {
                said!(lang, "The {percent}% loss from {from} to {to} ends.", percent, from, to)
            }
        }
        FaultKind::Loss { links: None, ppm } => {
            let percent = percent(*ppm);
            if opens {
                said!(lang, "The network starts dropping {percent}% of messages.", percent)
            } else {
                said!(lang, "The period of {percent}% message loss ends.", percent)
            }
        }
        FaultKind::Jump { nodes, by_ms } => describe_clock_jump(*nodes, *by_ms, opens, lang),
    }
}

/// Describes a clock jump and its effect on leases and timers.
fn describe_clock_jump(nodes: NodeSet, by_ms: i32, opens: bool, lang: Lang) -> String {
    let (who, by) = (listed_with_and(nodes, lang), by_ms.unsigned_abs());
    match (opens, by_ms < 0) {
        (true, false) => {
            said!(
                lang,
                "The clock on {who} jumps forward by {by} ms, so leases and timers expire early.",
                who,
                by
            )
        }
        (true, true) => {
            said!(
                lang,
                "The clock on {who} jumps back by {by} ms, so leases and timers last longer.",
                who,
                by
            )
        }
        (false, _) => said!(lang, "The clock jump on {who} is reverted.", who),
    }
}
