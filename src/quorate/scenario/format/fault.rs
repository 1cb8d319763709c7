//! The JSON format of faults in scenario files.

use super::distribution::DistributionForm;
use super::form::*;
use super::reader::format_ms;
use crate::model::{NodeId, NodeSet, Span, Time};
use crate::scenario::{
    FAULT_END_MAX, FAULTS_MAX, JUMP_MAX, preempt_clean_shutdowns, resolve_node_or_site, site_id_of,
};
use crate::sim::{Fault, FaultKind, Shutdown};

/// The JSON format of a run's fault list.
pub(in crate::scenario) const FAULTS_FORM: FaultListForm = FaultListForm;
/// The fault list as it appears in the file, before each site-wide fault is expanded to one fault per node.
const UNEXPANDED_FAULTS_FORM: ListForm<FaultForm> = ListForm(FaultForm, 0, FAULTS_MAX);

/// A fault as it appears in a document, where an agent pause is a `pause` with the flag `agent`.
#[derive(Clone, PartialEq)]
struct WrittenFault {
    kind: FaultKind,
    from: Time,
    until: Option<Time>,
    agent: bool,
    enabled: bool,
}

impl WrittenFault {
    fn new(fault: Fault) -> Self {
        let Fault { mut kind, from, until, enabled } = fault;
        let agent = matches!(kind, FaultKind::AgentPause { .. });
        kind.widen_agent_pause();
        Self { kind, from, until, agent, enabled }
    }

    fn into_fault(self) -> Fault {
        let agent_pause = self.kind.node().filter(|_| self.agent).map(|node| FaultKind::AgentPause { node });
        Fault {
            kind: agent_pause.unwrap_or(self.kind),
            enabled: self.enabled,
            from: self.from,
            until: self.until,
        }
    }
}

object! {
    /// A fault and the time window in which it is active.
    struct FaultForm: WrittenFault as "fault", |fields, run|
    [WrittenFault { kind, from, until, agent, enabled }] => {
        ..kind: FaultKindForm;
        /// The start time.
        from: TIME_FORM;
        /// The end time. By default, the fault never ends.
        until: TimeForm(Time(0), FAULT_END_MAX).optional(), wrong if until.is_some_and(|until| until <= from)
            => words!("a time after `from` ({from} ms)", from = format_ms(Span(from.0)));
        /// Whether the node also loses the data on its disk.
        amnesia: BoolForm.or(false), in kind: [FaultKind::Crash { amnesia, .. }],
            absent if !matches!(kind, FaultKind::Crash { .. }) => words!("omitted, because it only applies to a `crash`");
        /// Whether this is a clean shutdown. The node finishes its writes and notifies the other nodes if the
        /// protocol supports it.
        clean: BoolForm.or(false), get kind.shutdown() == Some(Shutdown::Clean),
            absent if !matches!(kind, FaultKind::Crash { .. }) => words!("omitted, because it only applies to a `crash`");
        /// Whether this is a power failure, in which the node loses all unflushed writes.
        power_cut: BoolForm.or(false), get kind.shutdown() == Some(Shutdown::PowerLoss),
            absent if !matches!(kind, FaultKind::Crash { .. }) => words!("omitted, because it only applies to a `crash`"),
            wrong if power_cut && clean => words!("omitted, because this is a `clean` shutdown");
        /// Whether to pause only the node's agent (for example, Patroni but not its database). If the node
        /// has no agent, the whole node pauses.
        agent: BoolForm.or(false),
            absent if !matches!(kind, FaultKind::Pause { .. }) => words!("omitted, because it only applies to a `pause`");
        /// Whether the fault is enabled. A disabled fault stays in the list but has no effect.
        enabled: BoolForm.or(true);

        let shutdown = match (clean, power_cut) {
            (true, _) => Shutdown::Clean,
            (_, true) => Shutdown::PowerLoss,
            _ => Shutdown::Killed,
        };
        let kind = if let FaultKind::Crash { node, .. } = kind { FaultKind::Crash { node, amnesia, shutdown } } else { kind };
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
    pub(in crate::scenario) struct FaultKindForm: FaultKind, |run|
    [FaultKind::Crash { node: crash, amnesia, shutdown }] said text!("a crash") => {
        /// Crashes this node, or every node in this site. A crashed node loses all state that is not on disk,
        /// and restarts when the fault ends.
        crash: NodeOrSiteForm;
        // Documents have these after the window, so `FaultForm` reads them.
        let amnesia = false;
        let shutdown = Shutdown::Killed;
    }
    [FaultKind::Pause { node: pause }] said text!("a pause") => {
        /// Pauses this node, or every node in this site. A paused node keeps its state and resumes when the
        /// fault ends.
        pause: NodeOrSiteForm;
    }
    [FaultKind::Partition { groups: partition }] said text!("a partition") => {
        /// Partitions the network into these groups of nodes. Any unlisted nodes form one additional group.
        partition: PartitionGroupsForm;
    }
    [FaultKind::Cut { from, to }] said text!("a cut link") => {
        /// Drops all messages in one direction.
        cut {
            /// The senders. Defaults to all nodes.
            from: nodes_defaulting_to_all(run);
            /// The receivers. Defaults to all nodes.
            to: nodes_defaulting_to_all(run);
        }
    }
    [FaultKind::Slow { from, to, extra: by }] said text!("a slow link") => {
        /// Delays messages.
        slow {
            /// The senders. Defaults to all nodes.
            from: nodes_defaulting_to_all(run);
            /// The receivers. Defaults to all nodes.
            to: nodes_defaulting_to_all(run);
            /// The additional delay.
            by: DistributionForm;
        }
    }
    [FaultKind::Loss { links, ppm }] said text!("message loss") => {
        /// Drops messages at random. A number is the fraction of messages lost on every link.
        loss: LossForm, get (*links, *ppm);
        let (links, ppm) = loss;
    }
    [FaultKind::Jump { nodes, by_ms: by }] said text!("a clock jump") => {
        /// Makes clocks jump. The jump is reversed when the fault ends.
        jump {
            /// The nodes whose clocks jump. Defaults to all nodes.
            nodes: nodes_defaulting_to_all(run);
            /// The size of the jump in ms. Negative values move the clock backwards.
            by: IntegerForm(-JUMP_MAX as i32, JUMP_MAX as i32);
        }
    }
    [FaultKind::DiskStall { node: disk_stall }] said text!("a disk stall") => {
        /// Stalls the disk of this node, or of every node in this site. The node keeps running, but
        /// its writes wait until the fault ends.
        disk_stall: NodeOrSiteForm;
    }
    else FaultKind::AgentPause { .. } => unreachable!("`WrittenFault` has a flag instead");
}

fn nodes_defaulting_to_all(run: &Scenario) -> WithDefault<NodeSetForm> {
    NodeSetForm.or_dynamic_default(NodeSet::full(run.instances()))
}

object! {
    /// Message loss on some links.
    struct LinkLossForm: (NodeSet, NodeSet, u32), |fields, run|
    [(from, to, rate)] => {
        /// The senders. Defaults to all nodes.
        from: nodes_defaulting_to_all(run);
        /// The receivers. Defaults to all nodes.
        to: nodes_defaulting_to_all(run);
        /// The fraction of messages lost.
        rate: ProbabilityForm;
    }
}

forms! {
    /// A fraction for all links, or an object that names some.
    struct LossForm: (Option<(NodeSet, NodeSet)>, u32) {
        read(place, run) => {
            if !place.satisfies(serde_json::Value::is_object) {
                return Ok((None, ProbabilityForm.read(place, run)?));
            }
            let (from, to, ppm) = LinkLossForm.read(place, run)?;
            Ok(((from.and(to).len() < run.instances()).then_some((from, to)), ppm))
        };
        write((links, ppm), run) => match *links {
            Some((from, to)) => LinkLossForm.write(&(from, to, *ppm), run),
            None => ProbabilityForm.write(ppm, run),
        };
        schema(run) => schema::one_of([ProbabilityForm.schema(run), LinkLossForm.schema(run)]);
    }

    /// A list of faults.
    pub(in crate::scenario) struct FaultListForm: Vec<Fault> {
        read(place, run) => {
            let mut faults = Vec::new();
            for entry in UNEXPANDED_FAULTS_FORM.read(place, run)?.into_iter().map(WrittenFault::into_fault) {
                match entry.kind.node() {
                    Some(id) => resolve_node_or_site(id, &run.sites).iter().for_each(|node| faults.push(entry.with_kind(entry.kind.with_node(node)))),
                    None => faults.push(entry),
                }
            }
            if faults.len() > FAULTS_MAX {
                let expected = words!("a list of at most {FAULTS_MAX} faults (a site-wide fault counts once per node)", FAULTS_MAX);
                return Err(place.limit_error(expected, words!("{count} faults", count = faults.len())));
            }
            preempt_clean_shutdowns(&mut faults);
            Ok(faults)
        };
        write(faults, run) => {
            let mut items = Vec::new();
            for group in run.fault_groups(faults) {
                let first = &group[0];
                let site = first.kind.node().filter(|_| group.len() > 1).map(|node| first.with_kind(first.kind.with_node(site_id_of(node))));
                items.push(FaultForm.write(&WrittenFault::new(site.unwrap_or_else(|| first.clone())), run));
            }
            Json::List(items)
        };
        schema(run) => UNEXPANDED_FAULTS_FORM.schema(run);
    }

    /// Groups that have no node in common.
    struct PartitionGroupsForm: Vec<NodeSet> {
        read(place, run) => {
            let (nodes, mut groups) = (run.instances(), Vec::new());
            for group in place.read_list(1, nodes)? {
                let set = read_node_set(&group, 1, run)?;
                if groups.iter().any(|other| !set.and(*other).is_empty()) {
                    return Err(group.error(words!("nodes that are not in any other group")));
                }
                groups.push(set);
            }
            Ok(groups)
        };
        write(groups, run) => ListForm(NodeSetForm, 1, run.instances()).write(groups, run);
        schema(run) => ListForm(NodeSetForm, 1, run.weights.len()).schema(run);
    }
}

/// The faults that hit one node rather than links.
pub(in crate::scenario) const NODE_FAULT_KINDS: [&str; 3] = ["crash", "pause", "disk_stall"];

/// Returns the phrase for a kind of fault, such as "a crash", for use in a sentence.
#[must_use]
pub fn describe_kind(name: &str) -> LocalizedText {
    LocalizedText::from(FaultKindForm::said(name).unwrap_or(text!("a fault")))
}

/// Whether the fault hits `node` itself or one of its links, in a cluster of `nodes` nodes.
pub(in crate::scenario) fn affects_node(kind: &FaultKind, node: NodeId, nodes: usize) -> bool {
    let FaultKind::Partition { groups } = kind else { return kind.affected_nodes(nodes).contains(node) };
    let rest = groups.iter().fold(NodeSet::full(nodes), |rest, group| rest.minus(*group));
    groups.iter().find(|group| group.contains(node)).unwrap_or(&rest).len() < nodes
}
