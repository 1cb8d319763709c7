//! The panel beside the nodes, which shows their logs aligned by index, the chosen value, their numeric values over
//! time, or their signed votes.

use super::DETAILED_MAX;
use super::wording::{Fill, NOTHING, Tag, Wording};
use crate::model::picture::{Chip, Frame as Framed, Logs};
use crate::model::{Arg, Command, Entry, Index, Inspection, Log, NodeId, NodeSet, Op, Term, said};
use crate::sim::{Detail, Frame, Health, Kind, Sieve};

/// The maximum number of columns in the log table.
pub(crate) const COLUMNS_MAX: u32 = 14;
/// The maximum number of entries shown below a node when there is no room for the log table.
const TAIL_MAX: usize = 3;
/// The maximum number of value changes plotted per node. The earliest are kept, because the values still differ then.
const LEVELS_MAX: usize = 24;

/// The contents of the panel beside the nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum Aside {
    #[default]
    Nothing,
    Logs(Table),
    /// The value of a single-decree protocol, once it has been chosen.
    Chosen(Option<Tag>),
    /// Each node's numeric values so far, and the number of changes that span the chart's width.
    Levels(Vec<(NodeId, Vec<f64>)>, usize),
    Stakes(Box<super::stakes::Stakes>),
}

/// A table of the most recent entries in the nodes' logs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Table {
    /// The log index of the first column.
    pub first: u32,
    pub last: u32,
    pub rows: Vec<LogRow>,
    /// Whether the scenario specifies initial logs. If so, the table focuses on their terms and shows all columns.
    pub is_given: bool,
    /// Whether entries are aligned in columns by log index.
    pub has_indices: bool,
    /// The labels of a custom legend, each with the CSS class of its swatch. Empty for the default legend.
    pub keys: Vec<(String, Option<&'static str>)>,
}

/// One node's row in the log table.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LogRow {
    pub node: NodeId,
    pub is_down: bool,
    /// The last index at which the node holds an entry.
    pub last: u32,
    pub slots: Vec<Slot>,
}

/// One cell of the log table.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Slot {
    /// A position beyond the end of the node's log.
    Empty,
    /// An empty slot that is followed by a later entry.
    Hole,
    /// A slot that is empty in the primary's log although a write was acknowledged at that index.
    Missing,
    /// Replaced by a snapshot.
    Compacted,
    /// A log entry and its formatted epoch.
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

/// Builds the log table for `nodes`, or returns `None` if they have no logs or the layout hides logs.
pub(super) fn logs(words: &Wording, frame: &Frame, nodes: NodeSet) -> Option<Table> {
    logs_until(words, frame, nodes, u32::MAX)
}

/// Builds the log table for `nodes` with only the entries up to the log index `until`. Returns `None` if there are
/// no logs to show.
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

/// Builds the table cell for one index of a node's log. `furthest` is the node with the highest commit index.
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

/// Returns a tag for the value that a quorum of `phase` has accepted in one ballot, or that a node has learned. If
/// there are conflicting values, the tag shows the first two.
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

/// Attaches the last values of each log to its node, for diagrams that have no room for the log table.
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
