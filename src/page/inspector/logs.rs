//! Shows the logs of all nodes in one table. Committed entries are solid, uncommitted entries are dashed, and the
//! colour indicates the term.

use super::epoch_colour_class;
use super::log_tools::{LogTools, cell_text, longest_log_len};
use crate::controls::{ScrollAxis, use_virtual_list};
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom;
use crate::setup::SpecById;
use crate::words::{self, localize};
use quorate::model::{ArgKind, Entry, Index, Lang, NodeId, NodeSet, Term};
use quorate::session::{Command, Playback, Selection, Session};
use quorate::tell::ExplanationTopic;
use quorate::view::names;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The minimum number of columns, so that a short log has room to grow.
const COLUMNS_MIN: u32 = 6;
/// The element ID of the column header that matches the search.
const FOUND_COLUMN_ID: &str = "log-found";

#[derive(Clone, PartialEq)]
struct NodeLogRow {
    node: NodeId,
    /// The nodes that replicate the same log as this node. It is empty if all nodes do.
    replica_group: NodeSet,
    is_leader: bool,
    /// The index of the last entry removed by compaction.
    last_compacted_index: u32,
    cells: Vec<Option<LogTableCell>>,
}

#[derive(Clone, PartialEq)]
struct LogTableCell {
    entry: Entry,
    is_committed: bool,
    conflicts_with_peers: bool,
    violates_property: bool,
}

struct LogTable {
    first_index: u32,
    last_index: u32,
    rows: Vec<NodeLogRow>,
}

impl LogTable {
    /// Returns the node and log index of every rendered cell that is committed.
    fn committed_cells(&self) -> impl Iterator<Item = (NodeId, u32)> {
        let cells = |row: &NodeLogRow| {
            let node = row.node;
            let committed = row.cells.iter().map(|cell| cell.as_ref().is_some_and(|cell| cell.is_committed));
            committed
                .zip(self.first_index..)
                .filter(|(is_committed, _)| *is_committed)
                .map(move |(_, slot)| (node, slot))
                .collect::<Vec<_>>()
        };
        self.rows.iter().flat_map(cells)
    }
}

/// Returns the `data-slot` attribute that identifies a log table cell by its node and log index.
fn data_slot_attribute(node: NodeId, slot: u32) -> String {
    format!("{node}.{slot}")
}

/// Returns the node and log index of the committed log cell that a DOM event targets.
fn event_target_cell(event: &web_sys::Event, cells: &[(NodeId, u32)]) -> Option<(NodeId, u32)> {
    let name = dom::closest_to_target(event, "[data-slot]")?.get_attribute("data-slot")?;
    cells.iter().copied().find(|(node, slot)| data_slot_attribute(*node, *slot) == name)
}

/// Focuses a cell if it is rendered.
fn focus_cell(event: &web_sys::Event, name: &str) {
    let table = dom::closest_to_target(event, "table");
    let cell = table.and_then(|table| table.query_selector(&format!("[data-slot='{name}']")).ok().flatten());
    if let Some(cell) = cell.and_then(|cell| cell.dyn_into::<web_sys::HtmlElement>().ok()) {
        let _ = cell.focus();
    }
}

#[component]
pub(crate) fn LogsPanel(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (length, nodes) = host.read(|session| (longest_log_len(session), session.frame().nodes.len()));
    let columns = length.max(COLUMNS_MIN) as usize;
    let list =
        use_virtual_list(ScrollAxis::Horizontal, columns, nodes, Some(length.saturating_sub(1) as usize));
    let grid = host.read(|session| build_log_table(session, list.rendered_range.clone()));
    let found = use_state_eq(|| None::<u32>);
    let (scenario, forget) = (host.read(|session| Rc::clone(session.focused().scenario())), found.setter());
    use_effect_with(ByAddress(scenario), move |_| forget.set(None));
    // The virtual list scrolls only approximately, so let the browser scroll to the exact column.
    use_effect_with(*found, |_| dom::scroll_into_view(FOUND_COLUMN_ID));
    let on_found = {
        let (list, found) = (list.clone(), found.setter());
        Callback::from(move |index: Option<u32>| {
            found.set(index);
            index.into_iter().for_each(|index| list.scroll_to_item(index as usize - 1));
        })
    };
    // The corner cell is part of the keyed list, because Yew does not allow keyed and unkeyed siblings.
    let corner = std::iter::once(html! { <td key="corner" class="corner" /> });
    let head = corner
        .chain((grid.first_index..=grid.last_index).map(|index| html! { <th key={index} scope="col" id={(*found == Some(index)).then_some(FOUND_COLUMN_ID)}>{ index }</th> }));
    let spec = host.read(|session| session.run().spec());
    let why = host.read(|session| {
        let why = session.why().filter(|why| matches!(why.topic(), ExplanationTopic::Slot(..)));
        let waits = session.question().filter(|topic| matches!(topic, ExplanationTopic::Slot(..)));
        let waits = waits.map(|topic| (topic, words::WHY_WAITS.get(lang).to_owned()));
        why.map(|why| (why.topic(), host.apply_names(&why.text(spec, lang)))).or(waits)
    });
    let asked = why.as_ref().and_then(|(topic, _)| {
        grid.committed_cells().find(|(node, slot)| ExplanationTopic::Slot(*node, *slot) == *topic)
    });
    // Only one cell can be reached with Tab; the arrow keys move to the others.
    let first = grid.committed_cells().next().unwrap_or((NodeId(0), 0));
    let ask = {
        let (host, cells) = (host.clone(), grid.committed_cells().collect::<Vec<_>>());
        Callback::from(move |event: MouseEvent| {
            if let Some((node, slot)) = event_target_cell(&event, &cells) {
                host.perform(Command::Explain(ExplanationTopic::Slot(node, slot)));
            }
        })
    };
    let go = {
        let cells = grid.committed_cells().collect::<Vec<_>>();
        Callback::from(move |event: KeyboardEvent| {
            let Some((node, slot)) = event_target_cell(&event, &cells) else { return };
            let (row, column) = match event.key().as_str() {
                "ArrowLeft" => (0, -1),
                "ArrowRight" => (0, 1),
                "ArrowUp" => (-1, 0),
                "ArrowDown" => (1, 0),
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            let there = node.0.checked_add_signed(row).zip(slot.checked_add_signed(column));
            if let Some((node, slot)) = there {
                focus_cell(&event, &data_slot_attribute(NodeId(node), slot));
            }
        })
    };
    let (reached, slot) = asked.unwrap_or(first);
    let row = |row: &NodeLogRow| {
        let (key, stop) = (row.node.0, (reached == row.node).then_some(slot));
        html! { <LogRowView name={host.node_name(row.node)} {key} host={host.clone()} {lang} spec={SpecById(spec)} row={row.clone()} first={grid.first_index} {stop} /> }
    };
    let empty = length == 0;
    let compacted = grid.rows.iter().any(|row| row.last_compacted_index > 0);
    let table = html! {
        <table class="log" onclick={ask} onkeydown={go}>
            <thead><tr>{ for head }</tr></thead>
            <tbody>{ for grid.rows.iter().map(row) }</tbody>
        </table>
    };
    html! {
        <div class="logs">
            { list.view("log-scroll", words::LOG_OF_ALL.get(lang), table) }
            <LogTools host={host.clone()} {lang} found={found.filter(|index| *index <= length)} {on_found} is_hidden={length <= COLUMNS_MIN} />
            <p class="log-why" role="status">{ why.map(|(_, text)| text).unwrap_or_default() }</p>
            <p class="hint log-legend">
                if empty {
                    <span>{ words::EMPTY_LOGS.get(lang) }</span>
                } else {
                    <span class="log-keys">
                        <span><i class="swatch" />{ words::LEGEND_COMMITTED.get(lang) }</span>
                        <span><i class="swatch dashed" />{ words::LEGEND_NOT_YET.get(lang) }</span>
                        <span><i class="swatch differs" />{ words::LEGEND_DIFFERS.get(lang) }</span>
                        if compacted {
                            <span><i class="swatch gone" />{ words::LEGEND_GONE.get(lang) }</span>
                        }
                    </span>
                }
            </p>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct LogRowViewProps {
    host: Host,
    lang: Lang,
    spec: SpecById,
    row: NodeLogRow,
    name: String,
    /// The log index of the first cell.
    first: u32,
    /// The log index of the table's tab stop, if it is in this row.
    stop: Option<u32>,
}

/// The table row for one node's log. It is re-rendered only if it changes.
#[component]
fn LogRowView(props: &LogRowViewProps) -> Html {
    let LogRowViewProps { host, lang, spec: SpecById(spec), row, name, first, stop } = props;
    let lang = *lang;
    let node = row.node;
    let select = host.perform_on_click(Playback::Select(Selection::Node(node)).into());
    let cells = row.cells.iter().zip(*first..).map(|(cell, index)| match cell {
        None if index <= row.last_compacted_index => {
            let title = localize(words::COMPACTED, lang, &[("node", &host.node_name(node)), ("index", &index.to_string())]);
            html! { <td key={index} class="cell gone" title={title.clone()}><span role="img" aria-label={title} /></td> }
        }
        // Empty cells are keyed by column rather than by log index, so they stay in place when the others scroll.
        None => html! { <td key={-1 - i64::from(index - first)} class="cell none" /> },
        Some(cell) => {
            let is_stop = *stop == Some(index);
            html! { <LogCellView key={index} host={host.clone()} {lang} spec={SpecById(spec)} {node} {index} cell={cell.clone()} {is_stop} /> }
        }
    });
    let name = html! {
        <th key="name" scope="row"><button type="button" class="plain" onclick={select}>{ name }</button></th>
    };
    html! {
        <tr class={classes!(row.is_leader.then_some("leads"))}>{ for std::iter::once(name).chain(cells) }</tr>
    }
}

#[derive(PartialEq, Properties)]
struct LogCellViewProps {
    host: Host,
    lang: Lang,
    spec: SpecById,
    node: NodeId,
    index: u32,
    cell: LogTableCell,
    /// Whether this cell is the table's tab stop.
    is_stop: bool,
}

/// The table cell for one log entry. It is re-rendered only if it changes.
#[component]
fn LogCellView(props: &LogCellViewProps) -> Html {
    let &LogCellViewProps { ref host, lang, spec: SpecById(spec), node, index, ref cell, is_stop } = props;
    let title = AttrValue::from(cell_title(host, cell, node, index, spec, lang));
    let class = classes!(
        "cell",
        epoch_colour_class(spec.epoch.kind, cell.entry.term.0),
        (!cell.is_committed).then_some("dashed"),
        cell.conflicts_with_peers.then_some("differs"),
        cell.violates_property.then_some("broken"),
    );
    // Use `aria-label`, because laying out hidden text in every cell would take longer than the rest of the table.
    let (text, name) = (host.apply_names(&cell_text(cell.entry.command.op)), title.clone());
    let stop = if is_stop { "0" } else { "-1" };
    html! {
        <td {class} {title}>
            if cell.is_committed {
                <button type="button" class="plain" data-slot={data_slot_attribute(node, index)} tabindex={stop} aria-label={name}><span>{ text }</span></button>
            } else {
                <span role="img" aria-label={name}>{ text }</span>
            }
        </td>
    }
}

/// Collects the cells for a zero-based range of columns.
fn build_log_table(session: &Session, columns: Range<usize>) -> LogTable {
    let (run, frame) = (session.run(), session.frame());
    let (first_index, last_index) = (columns.start as u32 + 1, columns.end as u32);
    let violates_property: BTreeSet<(NodeId, u32)> = run
        .violations()
        .iter()
        .filter(|violation| violation.event <= frame.event)
        .flat_map(|violation| violation.witness.cells.iter().map(|(node, index)| (*node, index.0)))
        .collect();
    let mut rows: Vec<NodeLogRow> = frame
        .nodes
        .iter()
        .map(|node| {
            let inspection = run.inspect(node.id);
            let cell = |index: u32| {
                let entry = inspection.held(Index(index))?;
                let violates_property = violates_property.contains(&(node.id, index));
                Some(LogTableCell {
                    entry,
                    is_committed: index <= node.commit,
                    conflicts_with_peers: false,
                    violates_property,
                })
            };
            let last_compacted_index = inspection.log.map_or(0, |log| log.base().index.0);
            NodeLogRow {
                node: node.id,
                replica_group: inspection.group,
                is_leader: node.leads,
                last_compacted_index,
                cells: (first_index..=last_index).map(cell).collect(),
            }
        })
        .collect();
    // In ballot-based protocols, a new ballot may propose the same command again, so only the commands are compared.
    let ballots = run.spec().epoch.kind == ArgKind::Ballot;
    let comparison_key = |entry: Entry| Entry { term: if ballots { Term(0) } else { entry.term }, ..entry };
    // Logs are compared within their group. The members of a group are adjacent.
    let mut groups: Vec<NodeSet> = rows.iter().map(|row| row.replica_group).collect();
    groups.dedup();
    let columns_shown = 0..(last_index + 1 - first_index) as usize;
    for (group, column) in
        groups.into_iter().flat_map(|group| columns_shown.clone().map(move |column| (group, column)))
    {
        let column_cells = || {
            rows.iter().filter(|row| row.replica_group == group).filter_map(|row| row.cells[column].as_ref())
        };
        let mut entries = column_cells().map(|cell| comparison_key(cell.entry));
        let Some(one) = entries.next() else { continue };
        if entries.all(|other| other == one) {
            continue;
        }
        // A committed entry is the reference, and entries that differ from it are marked as conflicting.
        let reference = column_cells().find(|cell| cell.is_committed).map(|cell| comparison_key(cell.entry));
        let rows = rows.iter_mut().filter(|row| row.replica_group == group);
        for cell in rows.filter_map(|row| row.cells[column].as_mut()) {
            cell.conflicts_with_peers = reference != Some(comparison_key(cell.entry));
            cell.violates_property |= cell.conflicts_with_peers && cell.is_committed;
        }
    }
    LogTable { first_index, last_index, rows }
}

fn cell_title(
    host: &Host,
    cell: &LogTableCell,
    node: NodeId,
    index: u32,
    spec: &quorate::model::Spec,
    lang: Lang,
) -> String {
    let state = if cell.is_committed { words::COMMITTED } else { words::NOT_YET };
    let mut text = localize(
        words::CELL,
        lang,
        &[
            ("node", &host.node_name(node)),
            ("index", &index.to_string()),
            ("op", &host.apply_names(&cell.entry.command.op.to_string())),
            ("epoch", &names::epoch(spec, cell.entry.term.0, lang)),
            ("state", state.get(lang)),
        ],
    );
    let comma = lang.marks().comma;
    for (wrong, word) in
        [(cell.conflicts_with_peers, words::DISAGREES), (cell.violates_property, words::VIOLATES)]
    {
        if wrong {
            text.push_str(comma);
            text.push_str(word.get(lang));
        }
    }
    text
}
