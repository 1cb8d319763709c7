//! Faults in documents: what breaks, and from when until when.

use super::form::*;
use super::law::Law;
use super::reader::ms_text;
use crate::model::{Manner, NodeId, NodeSet, Span, Time};
use crate::scenario::{FAULTS_MAX, FaultEntry, JUMP_MAX, UNTIL_MAX, of_site, stands_for};
use crate::sim::{Fault, FaultKind};

/// The faults of a run.
pub(in crate::scenario) const FAULTS: FaultList = FaultList;
/// The faults as they are written: one that hits a site stands for one of each of its nodes.
const WRITTEN: List<FaultForm> = List(FaultForm, 0, FAULTS_MAX);

object! {
    /// A fault and the time window in which it is active.
    pub(in crate::scenario) struct FaultForm: FaultEntry as "fault", |fields, run|
    [FaultEntry { fault: Fault { kind, from, until }, enabled, manner }] => {
        ..kind: Breakage;
        /// The start time.
        from: MOMENT;
        /// The end time. By default, the fault never ends.
        until: Moment(Time(0), UNTIL_MAX).optional(), wrong if until.is_some_and(|until| until <= from)
            => words!("a time after `from` ({from} ms)", from = ms_text(Span(from.0)));
        /// Whether the node also loses the data on its disk.
        amnesia: Flag.or(false), in kind: [FaultKind::Crash { amnesia, .. }],
            absent if !matches!(kind, FaultKind::Crash { .. }) => words!("omitted, because it only applies to a `crash`");
        /// Whether this is a clean shutdown. The node finishes its writes and notifies the other nodes if the
        /// protocol supports it.
        clean: Flag.or(false), get *manner == Manner::Clean,
            absent if !matches!(kind, FaultKind::Crash { .. }) => words!("omitted, because it only applies to a `crash`");
        /// Whether this is a power failure, in which the node loses all unflushed writes.
        power_cut: Flag.or(false), get *manner == Manner::PowerCut,
            absent if !matches!(kind, FaultKind::Crash { .. }) => words!("omitted, because it only applies to a `crash`"),
            wrong if power_cut && clean => words!("omitted, because this is a `clean` shutdown");
        /// Whether to pause only the node's agent (for example, Patroni but not its database). If the node
        /// has no agent, the whole node pauses.
        agent: Flag.or(false), get *manner == Manner::Agent,
            absent if !matches!(kind, FaultKind::Pause { .. }) => words!("omitted, because it only applies to a `pause`");
        /// Whether the fault is enabled. A disabled fault stays in the list but has no effect.
        enabled: Flag.or(true);

        let kind = if let FaultKind::Crash { node, .. } = kind { FaultKind::Crash { node, amnesia } } else { kind };
        let manner = match (clean, power_cut, agent) {
            (true, ..) => Manner::Clean,
            (_, true, _) => Manner::PowerCut,
            (.., true) => Manner::Agent,
            _ => Manner::Plain,
        };
    }
    schema(fault) => for shape in fault["oneOf"].as_array_mut().into_iter().flatten() {
        let Some(fields) = shape["properties"].as_object_mut() else { continue };
        for (field, kind) in [("amnesia", "crash"), ("clean", "crash"), ("power_cut", "crash"), ("agent", "pause")] {
            if !fields.contains_key(kind) {
                fields.remove(field);
            }
        }
    };
}

variants! {
    /// The kind of a fault, and the nodes or links that it hits.
    pub(in crate::scenario) struct Breakage: FaultKind, |run|
    [FaultKind::Crash { node: crash, amnesia }] said text!("a crash") => {
        /// Crashes this node, or every node in this site. A crashed node loses all state that is not on disk,
        /// and restarts when the fault ends.
        crash: NodeOrSite;
        // Documents have it after the window, so `FaultForm` reads it.
        let amnesia = false;
    }
    [FaultKind::Pause { node: pause }] said text!("a pause") => {
        /// Pauses this node, or every node in this site. A paused node keeps its state and resumes when the
        /// fault ends.
        pause: NodeOrSite;
    }
    [FaultKind::Partition { groups: partition }] said text!("a partition") => {
        /// Partitions the network into these groups of nodes. Any unlisted nodes form one additional group.
        partition: Groups;
    }
    [FaultKind::Cut { from, to }] said text!("a link failure") => {
        /// Drops all messages in one direction.
        cut {
            /// The senders. Defaults to all nodes.
            from: some_or_all(run);
            /// The receivers. Defaults to all nodes.
            to: some_or_all(run);
        }
    }
    [FaultKind::Slow { from, to, extra: by }] said text!("a link slowdown") => {
        /// Delays messages.
        slow {
            /// The senders. Defaults to all nodes.
            from: some_or_all(run);
            /// The receivers. Defaults to all nodes.
            to: some_or_all(run);
            /// The additional delay.
            by: Law;
        }
    }
    [FaultKind::Loss { ppm: loss }] said text!("message loss") => {
        /// The fraction of messages lost on every link.
        loss: Share;
    }
    [FaultKind::Jump { nodes, by_ms: by }] said text!("a clock jump") => {
        /// Makes clocks jump. The jump is reversed when the fault ends.
        jump {
            /// The nodes whose clocks jump. Defaults to all nodes.
            nodes: some_or_all(run);
            /// The size of the jump in ms. Negative values move the clock backwards.
            by: Whole(-JUMP_MAX as i32, JUMP_MAX as i32);
        }
    }
}

fn some_or_all(run: &Scenario) -> Or<Nodes> {
    Nodes.or_usual(NodeSet::full(run.instances()))
}

/// Makes a clean stop a plain crash if its node also crashes at that time: it has no time to stop.
fn preempt_stops(faults: &mut [FaultEntry]) {
    let crash = |entry: &FaultEntry| {
        matches!(entry.fault.kind, FaultKind::Crash { .. }).then(|| (entry.victim(), entry.fault.from))
    };
    for place in 0..faults.len() {
        let preempts = |other: &FaultEntry| {
            other.enabled && other.manner != Manner::Clean && crash(other) == crash(&faults[place])
        };
        if faults[place].manner == Manner::Clean && faults.iter().any(preempts) {
            faults[place].manner = Manner::Plain;
        }
    }
}

forms! {
    /// A list of faults.
    pub(in crate::scenario) struct FaultList: Vec<FaultEntry> {
        read(place, run) => {
            let mut faults = Vec::new();
            for entry in WRITTEN.read(place, run)? {
                match entry.victim() {
                    Some(id) => stands_for(id, &run.sites).iter().for_each(|node| faults.push(entry.hitting(node))),
                    None => faults.push(entry),
                }
            }
            if faults.len() > FAULTS_MAX {
                return Err(place.refuse(words!("a list of at most {FAULTS_MAX} faults (a site-wide fault counts once per node)", FAULTS_MAX)));
            }
            preempt_stops(&mut faults);
            Ok(faults)
        };
        write(faults, run) => {
            let (mut items, mut rest) = (Vec::new(), faults.as_slice());
            while let Some(first) = rest.first() {
                let count = run.of_one_site(rest);
                let site = first.victim().filter(|_| count > 1).map(|node| first.hitting(of_site(node)));
                items.push(FaultForm.write(site.as_ref().unwrap_or(first), run));
                rest = &rest[count..];
            }
            Json::List(items)
        };
        schema(run) => WRITTEN.schema(run);
    }

    /// Groups that have no node in common.
    struct Groups: Vec<NodeSet> {
        read(place, run) => {
            let (nodes, mut groups) = (run.instances(), Vec::new());
            for group in place.items(1, nodes)? {
                let set = nodes_at(&group, 1, run)?;
                if groups.iter().any(|other| !set.and(*other).is_empty()) {
                    return Err(group.refuse(words!("nodes that are not in any other group")));
                }
                groups.push(set);
            }
            Ok(groups)
        };
        write(groups, run) => List(Nodes, 1, run.instances()).write(groups, run);
        schema(run) => List(Nodes, 1, run.weights.len()).schema(run);
    }
}

/// The faults that hit one node rather than links.
pub(in crate::scenario) const AT_NODES: [&str; 2] = ["crash", "pause"];

/// A kind of fault, as it stands in a sentence: "…hits S1", "S1 发生…".
pub(in crate::scenario) fn said(name: &str) -> Words {
    Words::from(Breakage::said(name).unwrap_or(text!("a fault")))
}

/// Whether the fault hits `node` itself or one of its links, in a cluster of `nodes` nodes.
pub(in crate::scenario) fn hits(kind: &FaultKind, node: NodeId, nodes: usize) -> bool {
    match kind {
        FaultKind::Crash { node: own, .. } | FaultKind::Pause { node: own } => *own == node,
        FaultKind::Partition { groups } => {
            let grouped = groups.iter().fold(NodeSet::EMPTY, |all, group| all.or(*group));
            let rest = NodeSet::full(nodes).minus(grouped);
            let own = groups.iter().find(|group| group.contains(node)).copied().unwrap_or(rest);
            own.len() < nodes
        }
        FaultKind::Cut { from, to } | FaultKind::Slow { from, to, .. } => from.or(*to).contains(node),
        FaultKind::Loss { .. } => true,
        FaultKind::Jump { nodes, .. } => nodes.contains(node),
    }
}
