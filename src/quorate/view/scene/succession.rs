//! Shows two sets of nodes for systems with externally managed failover: the nodes that store an acknowledged
//! write, and the nodes that may be promoted. If the sets are disjoint, a failover loses the write.

use super::aside::{Aside, Slot, Table, logs_until};
use super::quorums::{Quorum, Quorums};
use super::wording::{Fill, Tag, Wording};
use super::{Actor, Scene};
use crate::model::picture::Card;
use crate::model::{Command, Index, Inspection, NodeId, NodeSet, Time, said};
use crate::sim::{FaultSpec, FaultType, Frame, Health, Kind, NodeFrame, Sieve};
use crate::verdict::RunSummary;
use crate::view::HUES;

/// The maximum number of recent acknowledgements to scan.
const READ_MAX: usize = 4_096;
const WRITES_MAX: usize = 32;
/// The maximum number of lost writes to list by value.
const NAMED_MAX: usize = 3;

/// An acknowledged write and the nodes that store it.
struct Write {
    slot: Index,
    command: Command,
    /// The epoch of the log entry, or 0 if no node stores it.
    epoch: u32,
    holders: NodeSet,
    by: NodeId,
    at: Time,
}

/// The nodes' logs and the recently acknowledged writes at one point in time.
struct Ledger<'a> {
    seen: Vec<Inspection<'a>>,
    /// The last index of each node's log.
    ends: Vec<Index>,
    /// The nodes that keep a log.
    servers: NodeSet,
    /// The primary of the latest epoch.
    primary: Option<&'a NodeFrame>,
    /// The last acknowledged writes, the latest first.
    writes: Vec<Write>,
}

impl<'a> Ledger<'a> {
    fn of(words: &'a Wording, frame: &'a Frame) -> Self {
        let seen: Vec<Inspection> = frame.nodes.iter().map(|node| words.run.inspect(node.id)).collect();
        let servers = NodeId::all(seen.len()).filter(|node| seen[node.index()].log.is_some()).collect();
        let leaders = frame.nodes.iter().filter(|node| node.leads && node.health != Health::Crashed);
        let ends: Vec<Index> = frame.nodes.iter().map(|node| end(words, frame, node)).collect();
        let writes = acknowledged(words, frame, &seen, &ends);
        Self { seen, ends, servers, primary: leaders.max_by_key(|node| node.epoch), writes }
    }

    /// Returns whether the primary lacks a write from its own epoch or an earlier epoch.
    fn is_missed(&self, write: &Write) -> bool {
        self.primary.is_some_and(|node| node.epoch >= write.epoch && !write.holders.contains(node.id))
    }

    /// Returns whether a write is missing from every log.
    fn is_gone(&self, write: &Write) -> bool {
        write.holders.is_empty()
            && !self.seen.iter().zip(&self.ends).any(|(node, end)| write.slot <= *end && has(node, write))
    }
}

/// Replaces a scene's quorums with the write's holders and the promotable nodes, and annotates the logs and nodes.
pub(super) fn add(words: &Wording, frame: &Frame, is_told: bool, scene: &mut Scene) {
    let ledger = Ledger::of(words, frame);
    scene.quorums = sets(words, frame, &ledger);
    let missed = ledger.writes.iter().find(|write| !write.holders.is_empty() && ledger.is_missed(write));
    if let Aside::Logs(table) = &mut scene.aside {
        // Keep a write that the primary lacks in view as the primary's log grows.
        let about = missed.map(|write| write.slot.0).filter(|slot| slot + 2 < table.last);
        if let Some(earlier) = about.and_then(|slot| logs_until(words, frame, ledger.servers, slot + 1)) {
            *table = earlier;
        }
        mark_logs(words, table, &ledger);
    }
    for actor in &mut scene.actors {
        // Once a write is missing, a story focuses on that write, so hide the other writes at risk.
        if is_told && missed.is_some() && ledger.servers.contains(actor.id) {
            actor.lines.iter_mut().for_each(|line| line.tags.retain(|tag| tag.fill != Fill::Dashed));
        }
        mark_node(words, frame, actor, ledger.servers);
    }
}

/// Returns the two node sets to outline in the diagram. The first stores an acknowledged write, preferably a write
/// that the primary lacks. The second contains the promotable nodes, or just the primary if it lacks that write.
fn sets(words: &Wording, frame: &Frame, ledger: &Ledger) -> Quorums {
    let (lang, &Ledger { servers, primary, ref writes, .. }) = (words.lang, ledger);
    let mut held = writes.iter().filter(|write| !write.holders.is_empty());
    let missed = held.clone().find(|write| ledger.is_missed(write)).zip(primary);
    let name = |write: &Write| words.entry(NodeId(0), write.slot, write.command);
    let set = |members: NodeSet, hue: u8, title: String, slot: Option<u32>| {
        let detail = said!(lang, "{weight} of {total} nodes", weight = members.len(), total = servers.len());
        Quorum { members, hue, title, detail, is_complete: true, slot }
    };
    let (next, title) = match missed {
        Some((write, primary)) => (
            NodeSet::only(primary.id),
            words.names.apply(&said!(
                lang,
                "leader without “{value}”",
                value = words.names.quoted(&name(write))
            )),
        ),
        None => (promotable(words, frame, servers, primary), said!(lang, "may be promoted")),
    };
    let (mut quorums, mut hue) = (Quorums::default(), 2);
    if let Some(write) = missed.map(|(write, _)| write).or(held.next()) {
        let own = words.hue(write.epoch);
        let title = match write.holders.len() {
            1 => said!(lang, "holds “{value}”", value = name(write)),
            _ => said!(lang, "hold “{value}”", value = name(write)),
        };
        quorums.shown.push(set(write.holders, own, title, Some(write.slot.0)));
        quorums.both = write.holders.and(next);
        quorums.gap = (quorums.both.is_empty() && !next.is_empty()).then_some((next, write.holders));
        hue = missed
            .map(|(_, primary)| words.hue(primary.epoch))
            .filter(|hue| *hue != own)
            .unwrap_or(own % HUES + 1);
    }
    quorums.shown.extend((!next.is_empty()).then(|| set(next, hue, title, None)));
    if let (Some((write, primary)), [holders, leader]) = (missed, &mut quorums.shown[..]) {
        holders.detail = said!(lang, "acknowledged write");
        if let Some(cause) = cause(words, frame, write, primary.id) {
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
    let mut lost: Vec<String> = writes.iter().rev().filter(|write| ledger.is_gone(write)).map(name).collect();
    if lost.len() > NAMED_MAX {
        lost.splice(NAMED_MAX - 1..lost.len() - 1, ["…".to_owned()]);
    }
    quorums.notes.extend(
        writes.iter().find(|write| ledger.is_gone(write)).map(|write| {
            (said!(lang, "lost: {values}", values = lost.join(lang.marks().list)), Some(write.by))
        }),
    );
    // Until the next write, highlight the loss instead of an earlier write that is safe.
    if missed.is_none() && writes.first().is_some_and(|last| ledger.is_gone(last)) {
        quorums = Quorums { notes: quorums.notes, ..Quorums::default() };
    }
    quorums
}

/// Explains why the primary lacks a write, if the reason is known.
fn cause(words: &Wording, frame: &Frame, write: &Write, primary: NodeId) -> Option<String> {
    if write.by != primary {
        return Some(said!(words.lang, "took over after {node}", node = words.names.of(write.by)));
    }
    let is_power_cut =
        |fault: &FaultSpec| fault.kind.cuts_power_of(primary) && (write.at..=frame.at).contains(&fault.from);
    words.run.faults().iter().any(is_power_cut).then(|| said!(words.lang, "after power failure"))
}

/// Labels a node that has lost power or whose failover agent is paused.
fn mark_node(words: &Wording, frame: &Frame, actor: &mut Actor, servers: NodeSet) {
    let lang = words.lang;
    // A crashed server's card is out of date.
    if actor.health == Health::Crashed && servers.contains(actor.id) {
        actor.lines.iter_mut().for_each(|line| line.tags.clear());
    }
    let state = if actor.health == Health::Crashed
        && active_faults(words, frame).any(|kind| kind.cuts_power_of(actor.id))
    {
        actor.role.insert(said!(lang, "no power")).clone()
    } else if actor.health == Health::Up
        && active_faults(words, frame).any(|kind| *kind == FaultType::AgentPause { node: actor.id })
    {
        let paused = said!(lang, "agent paused");
        let tags = || vec![Tag::new(paused.clone(), 0, Fill::Refused)];
        actor.lines.iter_mut().take(1).for_each(|line| line.tags = tags());
        paused
    } else {
        return;
    };
    actor.spoken = format!("{}{}{state}", actor.spoken, lang.marks().comma);
}

/// The last writes that each node has acknowledged by now, the latest first.
fn acknowledged(words: &Wording, frame: &Frame, seen: &[Inspection], ends: &[Index]) -> Vec<Write> {
    let (trace, mut writes) = (words.run.trace(), Vec::new());
    let (mut read, mut counts) = (0, vec![0; seen.len()]);
    trace.last(0..trace.records_until(frame.event), &Sieve::of(&[Kind::Decide]), &mut |_, record| {
        read += 1;
        counts[record.node.index()] += 1;
        if let Some((slot, command)) = record.decides().filter(|_| counts[record.node.index()] <= WRITES_MAX)
        {
            let entry = |node: &NodeId| {
                seen[node.index()]
                    .held(slot)
                    .filter(|entry| entry.command == command && slot <= ends[node.index()])
            };
            let holders: NodeSet = NodeId::all(seen.len()).filter(|node| entry(node).is_some()).collect();
            let epoch = holders.iter().find_map(|node| entry(&node)).map_or(0, |entry| entry.term.0);
            writes.push(Write { slot, command, epoch, holders, by: record.node, at: record.at() });
        }
        read == READ_MAX
    });
    writes
}

/// Returns whether a log contains a write, either at its original index or later, as an errant transaction that was
/// reapplied.
fn has(node: &Inspection, write: &Write) -> bool {
    node.log.is_some_and(|log| {
        log.iter_from(write.slot).take(WRITES_MAX).any(|entry| entry.command == write.command)
    })
}

/// Returns the last index of a node's log. After a power failure, this is the last flushed index, because the node
/// still reports its earlier state.
fn end(words: &Wording, frame: &Frame, node: &NodeFrame) -> Index {
    let is_cut =
        node.health == Health::Crashed && active_faults(words, frame).any(|kind| kind.cuts_power_of(node.id));
    is_cut.then(|| words.run.card(node.id).flushed).flatten().unwrap_or(Index(node.last))
}

/// Returns the running replicas that a majority of the controllers can reach and consider eligible. If there are no
/// controllers, an operator is assumed to reach every replica.
fn promotable(words: &Wording, frame: &Frame, servers: NodeSet, primary: Option<&NodeFrame>) -> NodeSet {
    let up = || frame.nodes.iter().filter(|node| node.health == Health::Up);
    let controllers = frame.nodes.len() - servers.len();
    let is_promotable = |node: &&NodeFrame| {
        let reaches =
            |other: &&NodeFrame| !other.unreachable.contains(node.id) && !node.unreachable.contains(other.id);
        let deciders = up().filter(|other| !servers.contains(other.id)).filter(reaches);
        let willing: Vec<Card> = deciders
            .map(|other| words.run.card(other.id))
            .filter(|card| !card.barred.contains(node.id))
            .collect();
        (controllers == 0
            || 2 * willing.len() > controllers && willing.iter().all(|card| willing.len() >= card.quorum))
            && !words.run.card(node.id).bars_itself
            && !active_faults(words, frame).any(|kind| *kind == FaultType::AgentPause { node: node.id })
    };
    let replicas =
        up().filter(|node| servers.contains(node.id) && primary.is_none_or(|primary| primary.id != node.id));
    replicas.filter(is_promotable).map(|node| node.id).collect()
}

/// Returns the faults that are active in a frame.
fn active_faults<'a>(words: &'a Wording, frame: &'a Frame) -> impl Iterator<Item = &'a FaultType> {
    words.run.faults().iter().filter(|fault| fault.lasts_at(frame.at)).map(|fault| &fault.kind)
}

/// Gives acknowledged entries a solid fill, and marks those that will be lost in red.
fn mark_logs(words: &Wording, table: &mut Table, ledger: &Ledger) {
    let (lang, summary, mut has_doomed) = (words.lang, RunSummary::finished(words.run), false);
    let Ledger { seen, ends, writes, .. } = ledger;
    // The last primary of the whole run may have a write after all.
    let is_lost = |write: &Write, summary: &RunSummary| {
        words
            .run
            .history()
            .place(write.command.request)
            .is_some_and(|index| summary.requests[index as usize].is_lost)
    };
    let is_doomed = |write: &Write| {
        ledger.is_missed(write) && summary.as_deref().is_none_or(|summary| is_lost(write, summary))
    };
    for row in &mut table.rows {
        let kept = (ends[row.node.index()].0 + 1).saturating_sub(table.first);
        row.slots.iter_mut().skip(kept as usize).for_each(|slot| *slot = Slot::Empty);
        for (slot, index) in row.slots.iter_mut().zip(table.first..) {
            if *slot == Slot::Empty
                && ledger.primary.is_some_and(|primary| primary.id == row.node)
                && writes.iter().any(|write| write.slot.0 == index && is_doomed(write))
            {
                *slot = Slot::Missing;
            }
            let Slot::Entry(tag, stamp) = slot else { continue };
            let command = seen[row.node.index()].held(Index(index)).map(|entry| entry.command);
            let write = writes.iter().find(|write| Some(write.command) == command);
            tag.fill = write
                .map_or(Fill::Dashed, |write| if is_doomed(write) { Fill::Refused } else { Fill::Solid });
            has_doomed |= tag.fill == Fill::Refused;
            stamp.clear();
        }
    }
    let other = match has_doomed {
        true => (said!(lang, "will be lost"), Some("void")),
        false => (said!(lang, "not acknowledged"), Some("dashed")),
    };
    table.keys = vec![(said!(lang, "acknowledged"), Some("solid")), other];
}
