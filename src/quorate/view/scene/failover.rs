//! Shows two sets of nodes for systems with externally managed failover: the nodes that store an acknowledged
//! write, and the nodes that may be promoted. If the sets are disjoint, a failover loses the write.

use super::aside::{SceneLogCell, SceneLogTable, SceneSidePanel, log_table_until};
use super::quorums::{SceneQuorum, SceneQuorums};
use super::wording::{ChipFill, FormattedChip, SceneFormatter};
use super::{Scene, SceneNode};
use crate::model::picture::Card;
use crate::model::{Command, Index, Inspection, NodeId, NodeSet, Time, said};
use crate::sim::{Fault, FaultKind, Frame, Health, NodeFrame, RecordFilter, RecordKind};
use crate::verdict::RunSummary;
use crate::view::HUES;

/// The maximum number of recent acknowledgements to scan.
const SCANNED_ACKS_MAX: usize = 4_096;
const WRITES_PER_NODE_MAX: usize = 32;
/// The maximum number of lost writes to list by value.
const LISTED_LOST_WRITES_MAX: usize = 3;

/// An acknowledged write and the nodes that store it.
struct ReplicatedWrite {
    slot: Index,
    command: Command,
    /// The epoch of the log entry, or 0 if no node stores it.
    epoch: u32,
    holders: NodeSet,
    acknowledged_by: NodeId,
    acknowledged_at: Time,
}

/// The nodes' logs and the recently acknowledged writes at one point in time.
struct ReplicationSnapshot<'a> {
    inspections: Vec<Inspection<'a>>,
    /// The last index of each node's log.
    log_ends: Vec<Index>,
    /// The nodes that keep a log.
    servers: NodeSet,
    /// The primary of the latest epoch.
    primary: Option<&'a NodeFrame>,
    /// The last acknowledged writes, the latest first.
    writes: Vec<ReplicatedWrite>,
}

impl<'a> ReplicationSnapshot<'a> {
    fn from_frame(words: &'a SceneFormatter, frame: &'a Frame) -> Self {
        let inspections: Vec<Inspection> =
            frame.nodes.iter().map(|node| words.run.inspect(node.id)).collect();
        let servers =
            NodeId::all(inspections.len()).filter(|node| inspections[node.index()].log.is_some()).collect();
        let leaders = frame.nodes.iter().filter(|node| node.leads && node.health != Health::Crashed);
        let log_ends: Vec<Index> = frame.nodes.iter().map(|node| log_end(words, frame, node)).collect();
        let writes = recent_acknowledged_writes(words, frame, &inspections, &log_ends);
        Self { inspections, log_ends, servers, primary: leaders.max_by_key(|node| node.epoch), writes }
    }

    /// Returns whether the primary lacks a write from its own epoch or an earlier epoch.
    fn is_missing_on_primary(&self, write: &ReplicatedWrite) -> bool {
        self.primary.is_some_and(|node| node.epoch >= write.epoch && !write.holders.contains(node.id))
    }

    /// Returns whether a write is missing from every log.
    fn is_missing_everywhere(&self, write: &ReplicatedWrite) -> bool {
        write.holders.is_empty()
            && !self
                .inspections
                .iter()
                .zip(&self.log_ends)
                .any(|(node, end)| write.slot <= *end && log_contains(node, write))
    }
}

/// Replaces a scene's quorums with the write's holders and the promotable nodes, and annotates the logs and nodes.
pub(super) fn add_failover_annotations(
    words: &SceneFormatter,
    frame: &Frame,
    is_narrated: bool,
    scene: &mut Scene,
) {
    let replication = ReplicationSnapshot::from_frame(words, frame);
    scene.quorums = write_holders_and_promotable_nodes(words, frame, &replication);
    let missed = replication
        .writes
        .iter()
        .find(|write| !write.holders.is_empty() && replication.is_missing_on_primary(write));
    if let SceneSidePanel::Logs(table) = &mut scene.side_panel {
        // Keep a write that the primary lacks in view as the primary's log grows.
        let about = missed.map(|write| write.slot.0).filter(|slot| slot + 2 < table.last_index);
        if let Some(earlier) =
            about.and_then(|slot| log_table_until(words, frame, replication.servers, slot + 1))
        {
            *table = earlier;
        }
        style_log_entries(words, table, &replication);
    }
    for actor in &mut scene.nodes {
        // Once a write is missing, a story focuses on that write, so hide the other writes at risk.
        if is_narrated && missed.is_some() && replication.servers.contains(actor.id) {
            actor.card_rows.iter_mut().for_each(|line| line.tags.retain(|tag| tag.fill != ChipFill::Dashed));
        }
        label_node_fault(words, frame, actor, replication.servers);
    }
}

/// Returns the two node sets to outline in the diagram. The first stores an acknowledged write, preferably a write
/// that the primary lacks. The second contains the promotable nodes, or just the primary if it lacks that write.
fn write_holders_and_promotable_nodes(
    words: &SceneFormatter,
    frame: &Frame,
    replication: &ReplicationSnapshot,
) -> SceneQuorums {
    let (lang, &ReplicationSnapshot { servers, primary, ref writes, .. }) = (words.lang, replication);
    let mut held = writes.iter().filter(|write| !write.holders.is_empty());
    let missed = held.clone().find(|write| replication.is_missing_on_primary(write)).zip(primary);
    let name = |write: &ReplicatedWrite| words.entry_label(NodeId(0), write.slot, write.command);
    let set = |members: NodeSet, hue: u8, title: String, slot: Option<u32>| {
        let detail = said!(lang, "{weight} of {total} nodes", weight = members.len(), total = servers.len());
        SceneQuorum { members, hue, title, detail, is_complete: true, slot }
    };
    let (next, title) = match missed {
        Some((write, primary)) => (
            NodeSet::only(primary.id),
            words.names.apply(&said!(
                lang,
                "leader without “{value}”",
                value = words.names.mark_as_authored(&name(write))
            )),
        ),
        None => (promotable_replicas(words, frame, servers, primary), said!(lang, "may be promoted")),
    };
    let (mut quorums, mut hue) = (SceneQuorums::default(), 2);
    if let Some(write) = missed.map(|(write, _)| write).or(held.next()) {
        let own = words.epoch_hue(write.epoch);
        let title = match write.holders.len() {
            1 => said!(lang, "holds “{value}”", value = name(write)),
            _ => said!(lang, "hold “{value}”", value = name(write)),
        };
        quorums.shown.push(set(write.holders, own, title, Some(write.slot.0)));
        quorums.overlap = write.holders.and(next);
        quorums.disjoint_pair =
            (quorums.overlap.is_empty() && !next.is_empty()).then_some((next, write.holders));
        hue = missed
            .map(|(_, primary)| words.epoch_hue(primary.epoch))
            .filter(|hue| *hue != own)
            .unwrap_or(own % HUES + 1);
    }
    quorums.shown.extend((!next.is_empty()).then(|| set(next, hue, title, None)));
    if let (Some((write, primary)), [holders, leader]) = (missed, &mut quorums.shown[..]) {
        holders.detail = said!(lang, "acknowledged write");
        if let Some(cause) = explain_missing_write(words, frame, write, primary.id) {
            leader.detail = cause;
        }
    }
    let has_led = frame.nodes.iter().any(|node| node.epoch != 0 && servers.contains(node.id));
    if next.is_empty() && servers.len() > 1 && has_led {
        quorums.notes.push(match primary {
            Some(node) => {
                (said!(lang, "no node can replace {node}", node = words.names.of(node.id)), Some(node.id))
            }
            None => (
                said!(lang, "no node can be promoted"),
                frame.nodes.iter().map(|node| node.id).find(|node| !servers.contains(*node)),
            ),
        });
    }
    let mut lost: Vec<String> =
        writes.iter().rev().filter(|write| replication.is_missing_everywhere(write)).map(name).collect();
    if lost.len() > LISTED_LOST_WRITES_MAX {
        lost.splice(LISTED_LOST_WRITES_MAX - 1..lost.len() - 1, ["…".to_owned()]);
    }
    quorums.notes.extend(writes.iter().find(|write| replication.is_missing_everywhere(write)).map(|write| {
        (said!(lang, "lost: {values}", values = lost.join(lang.marks().list)), Some(write.acknowledged_by))
    }));
    // Until the next write, highlight the loss instead of an earlier write that is safe.
    if missed.is_none() && writes.first().is_some_and(|last| replication.is_missing_everywhere(last)) {
        quorums = SceneQuorums { notes: quorums.notes, ..SceneQuorums::default() };
    }
    quorums
}

/// Says that no replica can take over from a primary that is down, if that is so.
pub(crate) fn promotion_obstacle(words: &SceneFormatter, frame: &Frame) -> Option<String> {
    let servers = NodeId::all(frame.nodes.len()).filter(|node| words.run.inspect(*node).log.is_some());
    (words.layout.has_external_promotion
        && promotable_replicas(words, frame, servers.collect(), None).is_empty())
    .then(|| said!(words.lang, "no node can be promoted") + words.lang.marks().stop)
}

/// Explains why the primary lacks a write, if the reason is known.
fn explain_missing_write(
    words: &SceneFormatter,
    frame: &Frame,
    write: &ReplicatedWrite,
    primary: NodeId,
) -> Option<String> {
    if write.acknowledged_by != primary {
        return Some(said!(
            words.lang,
            "took over after {node}",
            node = words.names.of(write.acknowledged_by)
        ));
    }
    let is_power_cut = |fault: &Fault| {
        fault.kind.cuts_power_of(primary) && (write.acknowledged_at..=frame.at).contains(&fault.from)
    };
    words.run.faults().iter().any(is_power_cut).then(|| said!(words.lang, "after power failure"))
}

/// Labels a node that has lost power or whose failover agent is paused.
fn label_node_fault(words: &SceneFormatter, frame: &Frame, actor: &mut SceneNode, servers: NodeSet) {
    let lang = words.lang;
    // A crashed server's card is out of date.
    if actor.health == Health::Crashed && servers.contains(actor.id) {
        actor.card_rows.iter_mut().for_each(|line| line.tags.clear());
    }
    let state = if actor.health == Health::Crashed
        && active_faults(words, frame).any(|kind| kind.cuts_power_of(actor.id))
    {
        actor.role.insert(said!(lang, "no power")).clone()
    } else if actor.health == Health::Up
        && active_faults(words, frame).any(|kind| *kind == FaultKind::AgentPause { node: actor.id })
    {
        let paused = said!(lang, "agent paused");
        let tags = || vec![FormattedChip::new(paused.clone(), 0, ChipFill::Refused)];
        actor.card_rows.iter_mut().take(1).for_each(|line| line.tags = tags());
        paused
    } else {
        return;
    };
    actor.accessible_name = format!("{}{}{state}", actor.accessible_name, lang.marks().comma);
}

/// The last writes that each node has acknowledged by now, the latest first.
fn recent_acknowledged_writes(
    words: &SceneFormatter,
    frame: &Frame,
    inspections: &[Inspection],
    ends: &[Index],
) -> Vec<ReplicatedWrite> {
    let (trace, mut writes) = (words.run.trace(), Vec::new());
    let (mut read, mut counts) = (0, vec![0; inspections.len()]);
    trace.last(
        0..trace.records_until(frame.event),
        &RecordFilter::of(&[RecordKind::Decide]),
        &mut |_, record| {
            read += 1;
            counts[record.node.index()] += 1;
            if let Some((slot, command)) =
                record.decides().filter(|_| counts[record.node.index()] <= WRITES_PER_NODE_MAX)
            {
                let entry = |node: &NodeId| {
                    inspections[node.index()]
                        .held(slot)
                        .filter(|entry| entry.command == command && slot <= ends[node.index()])
                };
                let holders: NodeSet =
                    NodeId::all(inspections.len()).filter(|node| entry(node).is_some()).collect();
                let epoch = holders.iter().find_map(|node| entry(&node)).map_or(0, |entry| entry.term.0);
                writes.push(ReplicatedWrite {
                    slot,
                    command,
                    epoch,
                    holders,
                    acknowledged_by: record.node,
                    acknowledged_at: record.at(),
                });
            }
            read == SCANNED_ACKS_MAX
        },
    );
    writes
}

/// Returns whether a log contains a write, either at its original index or later, as an errant transaction that was
/// reapplied.
fn log_contains(node: &Inspection, write: &ReplicatedWrite) -> bool {
    node.log.is_some_and(|log| {
        log.iter_from(write.slot).take(WRITES_PER_NODE_MAX).any(|entry| entry.command == write.command)
    })
}

/// Returns the last index of a node's log. After a power failure, this is the last flushed index, because the node
/// still reports its earlier state.
fn log_end(words: &SceneFormatter, frame: &Frame, node: &NodeFrame) -> Index {
    let is_cut =
        node.health == Health::Crashed && active_faults(words, frame).any(|kind| kind.cuts_power_of(node.id));
    is_cut.then(|| words.run.card(node.id).flushed_index).flatten().unwrap_or(Index(node.last))
}

/// Returns the running replicas that a majority of the controllers can reach and consider eligible. If there are no
/// controllers, an operator is assumed to reach every replica.
fn promotable_replicas(
    words: &SceneFormatter,
    frame: &Frame,
    servers: NodeSet,
    primary: Option<&NodeFrame>,
) -> NodeSet {
    let up = || frame.nodes.iter().filter(|node| node.health == Health::Up);
    let controllers = frame.nodes.len() - servers.len();
    let is_promotable = |node: &&NodeFrame| {
        let reaches =
            |other: &&NodeFrame| !other.unreachable.contains(node.id) && !node.unreachable.contains(other.id);
        let deciders = up().filter(|other| !servers.contains(other.id)).filter(reaches);
        let willing: Vec<Card> = deciders
            .map(|other| words.run.card(other.id))
            .filter(|card| !card.barred_from_promotion.contains(node.id))
            .collect();
        (controllers == 0
            || 2 * willing.len() > controllers
                && willing.iter().all(|card| willing.len() >= card.promotion_quorum_size))
            && !words.run.card(node.id).refuses_own_promotion
            && !active_faults(words, frame).any(|kind| *kind == FaultKind::AgentPause { node: node.id })
    };
    let replicas =
        up().filter(|node| servers.contains(node.id) && primary.is_none_or(|primary| primary.id != node.id));
    replicas.filter(is_promotable).map(|node| node.id).collect()
}

/// Returns the faults that are active in a frame.
fn active_faults<'a>(words: &'a SceneFormatter, frame: &'a Frame) -> impl Iterator<Item = &'a FaultKind> {
    words.run.faults().iter().filter(|fault| fault.lasts_at(frame.at)).map(|fault| &fault.kind)
}

/// Gives acknowledged entries a solid fill, and marks those that will be lost in red.
fn style_log_entries(words: &SceneFormatter, table: &mut SceneLogTable, replication: &ReplicationSnapshot) {
    let (lang, summary, mut has_future_loss) = (words.lang, RunSummary::if_finished(words.run), false);
    let ReplicationSnapshot { inspections, log_ends, writes, .. } = replication;
    // The last primary of the whole run may have a write after all.
    let is_lost = |write: &ReplicatedWrite, summary: &RunSummary| {
        words
            .run
            .history()
            .operation_index(write.command.request)
            .is_some_and(|index| summary.requests[index as usize].is_lost)
    };
    let will_be_lost = |write: &ReplicatedWrite| {
        replication.is_missing_on_primary(write)
            && summary.as_deref().is_none_or(|summary| is_lost(write, summary))
    };
    let indices = table.indices();
    for row in &mut table.rows {
        for (slot, index) in row.slots.iter_mut().zip(indices.clone()) {
            if index > log_ends[row.node.index()].0 {
                *slot = SceneLogCell::Empty;
            }
            if *slot == SceneLogCell::Empty
                && replication.primary.is_some_and(|primary| primary.id == row.node)
                && writes.iter().any(|write| write.slot.0 == index && will_be_lost(write))
            {
                *slot = SceneLogCell::LostWrite;
            }
            let SceneLogCell::Entry(tag, stamp) = slot else { continue };
            let command = inspections[row.node.index()].held(Index(index)).map(|entry| entry.command);
            let write = writes.iter().find(|write| Some(write.command) == command);
            tag.fill = write.map_or(ChipFill::Dashed, |write| {
                if will_be_lost(write) { ChipFill::Refused } else { ChipFill::Solid }
            });
            has_future_loss |= tag.fill == ChipFill::Refused;
            stamp.clear();
        }
    }
    let other = match has_future_loss {
        true => (said!(lang, "will be lost"), Some("void")),
        false => (said!(lang, "not acknowledged"), Some("dashed")),
    };
    table.legend_items = vec![(said!(lang, "acknowledged"), Some("solid")), other];
}
