//! The panel beside the nodes, which shows their logs aligned by index, the chosen value, their numeric values over
//! time, or their signed votes.

use super::DETAILED_NODES_MAX;
use super::wording::{ChipFill, EMPTY_SYMBOL, FormattedChip, SceneFormatter};
use crate::model::picture::{Chip, GroupFrame as Framed, LogDisplay};
use crate::model::{
    Arg, Command, Entry, Index, Inspection, Log, NodeId, NodeSet, Op, Span, Term, Time, said,
};
use crate::sim::{Frame, Health, RecordDetail, RecordFilter, RecordKind};

/// The maximum number of columns in the log table.
pub(crate) const LOG_COLUMNS_MAX: u32 = 14;
/// The maximum number of entries that the table shows beyond the end of the newest leader's log.
const ENTRIES_PAST_LEADER_MAX: u32 = 3;
/// The maximum number of entries shown below a node when there is no room for the log table.
const LOG_TAIL_ENTRIES_MAX: usize = 3;
/// The maximum number of uncommitted entries per log that are compared with the other logs.
const SCANNED_UNCOMMITTED_MAX: usize = 64;
/// How long an index stays in view after its entry was overwritten.
const OVERWRITE_LINGER_TIME: Span = Span::ms(150);
/// The maximum number of value changes plotted per node. The earliest are kept, because the values still differ then.
const PLOTTED_CHANGES_MAX: usize = 24;

/// The contents of the panel beside the nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) enum SceneSidePanel {
    #[default]
    Nothing,
    Logs(SceneLogTable),
    /// The value of a single-decree protocol, once it has been chosen.
    ChosenValue(Option<FormattedChip>),
    /// Each node's numeric values so far, and the number of changes that span the chart's width.
    ValueChart(Vec<(NodeId, Vec<f64>)>, usize),
    SignedVotes(Box<super::stakes::StakePanel>),
}

/// A table of the most recent entries in the nodes' logs.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SceneLogTable {
    /// The range of the most recent log indices.
    pub first_index: u32,
    pub last_index: u32,
    /// The first index at which two logs have different entries. It stays in view until just after one of them is
    /// overwritten.
    pub conflict_index: Option<u32>,
    pub rows: Vec<LogRow>,
    /// Whether the scenario specifies initial logs. If so, the table focuses on their terms and shows all columns.
    pub has_initial_logs: bool,
    /// Whether entries are aligned in columns by log index.
    pub is_aligned_by_index: bool,
    /// The labels of a custom legend, each with the CSS class of its swatch. Empty for the default legend.
    pub legend_items: Vec<(String, Option<&'static str>)>,
}

impl SceneLogTable {
    /// Returns the log index of each slot in a row.
    pub(crate) fn indices(&self) -> impl Iterator<Item = u32> + Clone + use<> {
        let conflict = self.conflict_index.filter(|index| *index < self.first_index);
        conflict.into_iter().chain(self.first_index..=self.last_index)
    }
}

/// One node's row in the log table.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct LogRow {
    pub node: NodeId,
    pub is_down: bool,
    /// The last index at which the node holds an entry.
    pub last_index: u32,
    pub slots: Vec<SceneLogCell>,
}

/// One cell of the log table.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum SceneLogCell {
    /// A position beyond the end of the node's log.
    Empty,
    /// An empty slot that is followed by a later entry.
    Hole,
    /// A slot that is empty in the primary's log although a write was acknowledged at that index.
    LostWrite,
    /// Replaced by a snapshot.
    Compacted,
    /// A log entry and its formatted epoch.
    Entry(FormattedChip, String),
}

impl SceneLogCell {
    pub(crate) const fn chip(&self) -> Option<&FormattedChip> {
        if let Self::Entry(chip, _) = self { Some(chip) } else { None }
    }
}

pub(super) fn build_side_panel(words: &SceneFormatter, frame: &Frame) -> SceneSidePanel {
    let ungrouped = words.layout.groups.iter().filter(|group| group.frame != Framed::Replicated);
    let ungrouped = ungrouped.fold(NodeSet::EMPTY, |nodes, group| nodes.or(group.nodes));
    if let Some(phase) = words.layout.chosen {
        SceneSidePanel::ChosenValue(chosen_value_tag(words, frame, phase))
    } else if let Some(builders) = super::LAZY_BUILDERS.get().filter(|_| words.spec.byzantine.is_some()) {
        SceneSidePanel::SignedVotes(Box::new((builders.build_stakes)(words, frame)))
    } else if frame.nodes.len() > DETAILED_NODES_MAX {
        SceneSidePanel::Nothing
    } else if let Some(builders) =
        super::LAZY_BUILDERS.get().filter(|_| words.run.inspect(NodeId(0)).level.is_some())
    {
        (builders.value_chart)(words, frame)
    } else {
        log_table(words, frame, ungrouped.minus(words.run.plan().topology.arbiters))
            .map_or(SceneSidePanel::Nothing, SceneSidePanel::Logs)
    }
}

/// Builds the log table for `nodes`, or returns `None` if they have no logs or the layout hides logs.
pub(super) fn log_table(words: &SceneFormatter, frame: &Frame, nodes: NodeSet) -> Option<SceneLogTable> {
    // A replaced leader may go on appending, which must not push the entries of its successor out of view.
    let leaders =
        frame.nodes.iter().filter(|node| nodes.contains(node.id) && node.leads && !has_initial_logs(words));
    let committed = nodes.iter().map(|node| frame.nodes[node.index()].commit).max().unwrap_or(0);
    let until = leaders
        .max_by_key(|node| (node.epoch, node.last))
        .map(|leader| leader.last.max(committed) + ENTRIES_PAST_LEADER_MAX);
    log_table_until(words, frame, nodes, until.unwrap_or(u32::MAX))
}

/// Builds the log table for `nodes` with only the entries up to the log index `until`. Returns `None` if there are
/// no logs to show.
pub(super) fn log_table_until(
    words: &SceneFormatter,
    frame: &Frame,
    nodes: NodeSet,
    until: u32,
) -> Option<SceneLogTable> {
    let nodes = || frame.nodes.iter().filter(|node| nodes.contains(node.id));
    let last_index =
        nodes().map(|node| node.last.min(until)).max().filter(|_| words.layout.logs != LogDisplay::Hidden)?;
    let first_index = last_index.saturating_sub(LOG_COLUMNS_MAX) + 1;
    let inspections = Vec::from_iter(nodes().map(|node| words.run.inspect(node.id)));
    let furthest = inspections.iter().max_by_key(|seen| seen.commit)?;
    let mut table = SceneLogTable {
        first_index,
        last_index,
        conflict_index: first_conflict(&inspections, furthest)
            .or_else(|| just_overwritten(words, frame))
            .filter(|index| *index <= last_index),
        rows: Vec::new(),
        has_initial_logs: has_initial_logs(words),
        is_aligned_by_index: true,
        legend_items: Vec::new(),
    };
    for (node, seen) in nodes().zip(&inspections) {
        let Some(log) = seen.log else { continue };
        let slots = table
            .indices()
            .map(|index| log_cell(words, node.id, [seen, furthest], log, Index(index)))
            .collect();
        table.rows.push(LogRow {
            node: node.id,
            is_down: node.health == Health::Crashed,
            last_index: node.last,
            slots,
        });
    }
    (!table.rows.is_empty()).then_some(table)
}

/// Returns the first index at which a node has an uncommitted entry that differs from that of the `furthest` node.
fn first_conflict(inspections: &[Inspection], furthest: &Inspection) -> Option<u32> {
    let own_conflict = |seen: &Inspection| {
        let differs = |index: &Index| {
            seen.held(*index)
                .zip(furthest.held(*index))
                .is_some_and(|(own, other)| own.command != other.command)
        };
        (seen.commit + 1).through(seen.last_held()).take(SCANNED_UNCOMMITTED_MAX).find(differs)
    };
    inspections.iter().filter_map(own_conflict).min().map(|index| index.0)
}

/// Returns the index at which a node has just lost an entry. The protocol's notes on its rules name it as `{~index}`.
fn just_overwritten(words: &SceneFormatter, frame: &Frame) -> Option<u32> {
    let (spec, trace) = (words.spec, words.run.trace());
    let mut notes = spec.rounds.iter().flat_map(|table| table.rule_notes);
    let (rules, name) =
        notes.find_map(|(rules, note)| Some((rules, note.en.split_once("{~")?.1.split_once('}')?.0)))?;
    let code = spec.rules.iter().position(|rule| rules.contains(&rule.name))? as u8;
    let recent = trace.after(Time(frame.at.0.saturating_sub(OVERWRITE_LINGER_TIME.0)));
    let end = trace.records_until(frame.event);
    let record = trace.last(
        recent.min(end)..end,
        &RecordFilter::of(&[]).and(RecordKind::Because, code),
        &mut |_, _| true,
    )?;
    Some(crate::rounds::rule_arg(spec, trace.records()[record].rule()?, name)?.1)
}

fn has_initial_logs(words: &SceneFormatter) -> bool {
    words.run.plan().logs.iter().any(|log| !log.is_empty())
}

/// Builds the table cell for one index of a node's log. `furthest` is the node with the highest commit index.
fn log_cell(
    words: &SceneFormatter,
    node: NodeId,
    [seen, furthest]: [&Inspection; 2],
    log: &Log,
    index: Index,
) -> SceneLogCell {
    let Some(Entry { term, command }) = seen.held(index) else {
        return match index {
            _ if index < log.first_index() => SceneLogCell::Compacted,
            _ if index < seen.last_held() => SceneLogCell::Hole,
            _ => SceneLogCell::Empty,
        };
    };
    let mut stamp = words.epoch_number(term.0);
    if words.layout.logs == LogDisplay::Counters {
        // The entries before a snapshot cannot be counted.
        let before = log.last_not_above(Term(term.0.saturating_sub(1)), index);
        stamp.extend(before.map(|before| format!(":{}", index.0 - before.0)));
    }
    let fill = match () {
        () if index <= seen.commit => ChipFill::Solid,
        () if index <= furthest.commit && furthest.held(index) == seen.held(index) => ChipFill::Pale,
        () => ChipFill::Dashed,
    };
    let highlight_keys = [Arg::from(command.op.value()), Arg::Packed(words.spec.epoch.kind, term.0)]
        .map(SceneFormatter::highlight_key);
    let highlight_keys = highlight_keys.into_iter().flatten().collect::<Vec<_>>().join(" ");
    let text = match command.op == Op::Noop {
        true if has_initial_logs(words) => std::mem::take(&mut stamp),
        true => EMPTY_SYMBOL.to_owned(),
        false => words.entry_label(node, index, command),
    };
    SceneLogCell::Entry(FormattedChip { text, hue: words.epoch_hue(term.0), fill, highlight_keys }, stamp)
}

/// Returns a tag for the value that a quorum of `phase` has accepted in one ballot, or that a node has learned. If
/// there are conflicting values, the tag shows the first two.
fn chosen_value_tag(words: &SceneFormatter, frame: &Frame, phase: usize) -> Option<FormattedChip> {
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
        None => words.format_chip(&Chip::of(first).coloured(ballot)),
        Some(other) => {
            FormattedChip::new(said!(words.lang, "{first} and {other}", first, other), 0, ChipFill::Refused)
        }
    })
}

pub(super) fn value_chart(words: &SceneFormatter, frame: &Frame) -> SceneSidePanel {
    let trace = words.run.trace();
    let line = |node: NodeId| {
        let mut levels = Vec::new();
        trace.first(
            0..trace.records_until(frame.event),
            &RecordFilter::of(&[RecordKind::Level]).at(node),
            &mut |_, record| {
                if let RecordDetail::Level { level } = record.detail() {
                    levels.push(level as f64 / 1e9);
                }
                levels.len() > PLOTTED_CHANGES_MAX
            },
        );
        (node, levels)
    };
    let lines: Vec<(NodeId, Vec<f64>)> = frame.nodes.iter().map(|node| line(node.id)).collect();
    let longest = lines.iter().map(|(_, levels)| levels.len()).max().unwrap_or(0);
    SceneSidePanel::ValueChart(lines, longest.saturating_sub(1).max(6))
}

/// Attaches the last values of each log to its node, for diagrams that have no room for the log table.
pub(super) fn add_log_tails(words: &SceneFormatter, frame: &Frame, scene: &mut super::Scene) {
    let SceneSidePanel::Logs(table) = &scene.side_panel else { return };
    let tail = |row: &LogRow| {
        // A log may end before the columns of the table. Whether such entries were acknowledged is not known here.
        let own = (row.last_index < table.first_index)
            .then(|| log_table(words, frame, NodeSet::only(row.node)))
            .flatten();
        let row = own.as_ref().and_then(|own| own.rows.first()).unwrap_or(row);
        let tags = row.slots.iter().filter_map(SceneLogCell::chip);
        let mut tags: Vec<FormattedChip> = tags.filter(|tag| tag.text != EMPTY_SYMBOL).cloned().collect();
        tags.drain(..tags.len().saturating_sub(LOG_TAIL_ENTRIES_MAX));
        if own.is_some() && words.layout.has_external_promotion {
            tags.iter_mut().for_each(|tag| tag.fill = ChipFill::Hollow);
        }
        (row.node, tags)
    };
    scene.log_tails = table.rows.iter().map(tail).collect();
}
