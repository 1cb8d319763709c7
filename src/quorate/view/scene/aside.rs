//! What stands beside the nodes: their logs aligned by index, the chosen value, their levels over time, or
//! their signed votes.

use super::DETAILED_MAX;
use super::wording::{Fill, NOTHING, Tag, Wording};
use crate::model::picture::{Chip, Frame as Framed, Logs};
use crate::model::{Arg, Command, Entry, Index, Inspection, Log, NodeId, NodeSet, Op, Term, said};
use crate::sim::{Detail, Frame, Health, Kind, Sieve};

/// The most columns of a table of logs.
pub(crate) const COLUMNS_MAX: u32 = 14;
/// The most entries that stand below a node in place of its log.
const TAIL_MAX: usize = 3;
/// The most changes of each node's level that are drawn: the first ones, in which the levels still differ.
const LEVELS_MAX: usize = 24;

/// The picture beside the nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Aside {
    #[default]
    Nothing,
    Logs(Table),
    /// The one value of the run, once it is chosen.
    Chosen(Option<Tag>),
    /// For each node, its levels so far; and the number of changes that fill the width.
    Levels(Vec<(NodeId, Vec<f64>)>, usize),
    Stakes(Box<super::stakes::Stakes>),
}

/// The ends of some logs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Table {
    /// The index of the first and of the last slot.
    pub first: u32,
    pub last: u32,
    pub rows: Vec<LogRow>,
    /// Whether the run began with logs. Their terms are then its subject, and all columns are shown.
    pub is_given: bool,
    /// Whether each entry stands in the column of its index.
    pub has_indices: bool,
    /// The words of the legend, each with the class of its sample, if they are not the usual ones.
    pub keys: Vec<(String, Option<&'static str>)>,
}

/// The end of a log.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LogRow {
    pub node: NodeId,
    pub is_down: bool,
    /// The last index at which the node holds an entry.
    pub last: u32,
    pub slots: Vec<Slot>,
}

/// A place in a log.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Slot {
    /// After the last entry.
    Empty,
    /// Empty, though a later one is not.
    Hole,
    /// Empty in the log of a primary, though a write was acknowledged there.
    Missing,
    /// Replaced by a snapshot.
    Compacted,
    /// An entry, with its epoch in words.
    Entry(Tag, String),
}

pub(super) fn of(words: &Wording, frame: &Frame) -> Aside {
    let apart = words.layout.groups.iter().filter(|group| group.frame != Framed::Replicated);
    let apart = apart.fold(NodeSet::EMPTY, |nodes, group| nodes.or(group.nodes));
    if let Some(phase) = words.layout.chosen {
        Aside::Chosen(chosen(words, frame, phase))
    } else if let Some(late) = super::BUILDERS.get().filter(|_| words.spec.byzantine.is_some()) {
        Aside::Stakes(Box::new((late.stakes)(words, frame)))
    } else if frame.nodes.len() > DETAILED_MAX {
        Aside::Nothing
    } else if let Some(late) = super::BUILDERS.get().filter(|_| words.run.inspect(NodeId(0)).level.is_some())
    {
        (late.levels)(words, frame)
    } else {
        logs(words, frame, apart.minus(words.run.plan().rule.topology().arbiters))
            .map_or(Aside::Nothing, Aside::Logs)
    }
}

/// The logs of some nodes; `None` if they have none, or if the layout hides them.
pub(super) fn logs(words: &Wording, frame: &Frame, nodes: NodeSet) -> Option<Table> {
    logs_until(words, frame, nodes, u32::MAX)
}

/// The same, up to an index.
pub(super) fn logs_until(words: &Wording, frame: &Frame, nodes: NodeSet, until: u32) -> Option<Table> {
    let nodes = || frame.nodes.iter().filter(|node| nodes.contains(node.id));
    let last =
        nodes().map(|node| node.last.min(until)).max().filter(|_| words.layout.logs != Logs::Hidden)?;
    let first = last.saturating_sub(COLUMNS_MAX) + 1;
    let furthest = nodes().max_by_key(|node| node.commit).map(|node| words.run.inspect(node.id))?;
    let row = |node: &crate::sim::NodeFrame| {
        let seen = words.run.inspect(node.id);
        let log = seen.log?;
        let slots =
            (first..=last).map(|index| slot(words, node.id, [&seen, &furthest], log, Index(index))).collect();
        Some(LogRow { node: node.id, is_down: node.health == Health::Crashed, last: node.last, slots })
    };
    let rows: Vec<LogRow> = nodes().filter_map(row).collect();
    (!rows.is_empty()).then_some(Table {
        first,
        last,
        rows,
        is_given: is_given(words),
        has_indices: true,
        keys: Vec::new(),
    })
}

fn is_given(words: &Wording) -> bool {
    words.run.plan().logs.iter().any(|log| !log.is_empty())
}

/// A place in the log of a node. `furthest` is the node that knows of most commits.
fn slot(words: &Wording, node: NodeId, [seen, furthest]: [&Inspection; 2], log: &Log, index: Index) -> Slot {
    let Some(Entry { term, command }) = seen.held(index) else {
        return match index {
            _ if index < log.first_index() => Slot::Compacted,
            _ if index < seen.last_held() => Slot::Hole,
            _ => Slot::Empty,
        };
    };
    let mut stamp = words.number(term.0);
    if words.layout.logs == Logs::Counters {
        // The entries before a snapshot cannot be counted.
        let before = log.last_not_above(Term(term.0.saturating_sub(1)), index);
        stamp.extend(before.map(|before| format!(":{}", index.0 - before.0)));
    }
    let fill = match () {
        () if index <= seen.commit => Fill::Solid,
        () if index <= furthest.commit && furthest.held(index) == seen.held(index) => Fill::Pale,
        () => Fill::Dashed,
    };
    let ties = [Arg::from(command.op.value()), Arg::Packed(words.spec.epoch.kind, term.0)].map(Wording::key);
    let ties = ties.into_iter().flatten().collect::<Vec<_>>().join(" ");
    let text = match command.op == Op::Noop {
        true if is_given(words) => std::mem::take(&mut stamp),
        true => NOTHING.to_owned(),
        false => words.entry(node, index, command),
    };
    Slot::Entry(Tag { text, hue: words.hue(term.0), fill, ties }, stamp)
}

/// The value that a quorum of a phase has accepted in one ballot, or that a node has learned. If nodes have learned
/// different values, all of them.
fn chosen(words: &Wording, frame: &Frame, phase: usize) -> Option<Tag> {
    let seen: Vec<Inspection> = frame.nodes.iter().map(|node| words.run.inspect(node.id)).collect();
    let has_quorum = |proposal: &(crate::model::Ballot, Command)| {
        let members = frame.nodes.iter().filter(|node| seen[node.id.index()].accepted == Some(*proposal));
        words.run.rule().is_quorum(phase, members.map(|node| node.id).collect())
    };
    let accepted = seen.iter().filter_map(|node| node.accepted).filter(has_quorum);
    let ballot = accepted.clone().next().map(|(ballot, _)| ballot).unwrap_or_default();
    let commands = accepted.map(|(_, command)| command).chain(seen.iter().filter_map(|node| node.decided));
    let mut values = commands.filter_map(|command| command.op.value());
    let first = values.next()?;
    Some(match values.find(|other| *other != first) {
        None => words.tag(&Chip::of(first).coloured(ballot)),
        Some(other) => Tag::new(said!(words.lang, "{first} and {other}", first, other), 0, Fill::Refused),
    })
}

pub(super) fn levels(words: &Wording, frame: &Frame) -> Aside {
    let trace = words.run.trace();
    let line = |node: NodeId| {
        let mut levels = Vec::new();
        trace.first(
            0..trace.records_until(frame.event),
            &Sieve::of(&[Kind::Level]).at(node),
            &mut |_, record| {
                if let Detail::Level { level } = record.detail() {
                    levels.push(level as f64 / 1e9);
                }
                levels.len() > LEVELS_MAX
            },
        );
        (node, levels)
    };
    let lines: Vec<(NodeId, Vec<f64>)> = frame.nodes.iter().map(|node| line(node.id)).collect();
    let longest = lines.iter().map(|(_, levels)| levels.len()).max().unwrap_or(0);
    Aside::Levels(lines, longest.saturating_sub(1).max(6))
}

/// Gives each node with a log the last values in it, for a picture that has no room for the table.
pub(super) fn add_tails(words: &Wording, frame: &Frame, scene: &mut super::Scene) {
    let Aside::Logs(table) = &scene.aside else { return };
    let tail = |row: &LogRow| {
        // A log may end before the columns of the table. Whether such entries were acknowledged is not known here.
        let own = (row.last < table.first).then(|| logs(words, frame, NodeSet::only(row.node))).flatten();
        let row = own.as_ref().and_then(|own| own.rows.first()).unwrap_or(row);
        let tags =
            row.slots.iter().filter_map(|slot| if let Slot::Entry(tag, _) = slot { Some(tag) } else { None });
        let mut tags: Vec<Tag> = tags.filter(|tag| tag.text != NOTHING).cloned().collect();
        tags.drain(..tags.len().saturating_sub(TAIL_MAX));
        if own.is_some() && words.layout.promotes {
            tags.iter_mut().for_each(|tag| tag.fill = Fill::Hollow);
        }
        (row.node, tags)
    };
    scene.tails = table.rows.iter().map(tail).collect();
}
