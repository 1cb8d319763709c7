//! Shows the logs of all nodes in one table. Committed entries are solid, uncommitted entries are dashed, and the
//! colour indicates the term.

use super::hue_class;
use super::log_tools::{LogTools, cell_text, length};
use crate::controls::{Axis, use_virtual_list};
use crate::host::{ByAddress, Host, PanelProps};
use crate::platform::dom;
use crate::setup::ByName;
use crate::words::{self, say};
use quorate::model::{ArgKind, Entry, Index, Lang, NodeId, NodeSet, Term};
use quorate::session::{Action, Selection, Session};
use quorate::tell::Topic;
use quorate::view::names;
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;
use wasm_bindgen::JsCast as _;
use yew::prelude::*;

/// The minimum number of columns, so that a short log has room to grow.
const COLUMNS_MIN: u32 = 6;
/// The element ID of the column header that matches the search.
const FOUND: &str = "log-found";

#[derive(Clone, PartialEq)]
struct Row {
    node: NodeId,
    /// The nodes that replicate the same log as this node. It is empty if all nodes do.
    group: NodeSet,
    leads: bool,
    /// The index of the last entry removed by compaction.
    base: u32,
    cells: Vec<Option<Cell>>,
}

#[derive(Clone, PartialEq)]
struct Cell {
    entry: Entry,
    committed: bool,
    differs: bool,
    broken: bool,
}

struct Grid {
    first: u32,
    last: u32,
    rows: Vec<Row>,
}

impl Grid {
    /// Returns the node and log index of every rendered cell that is committed.
    fn committed(&self) -> impl Iterator<Item = (NodeId, u32)> {
        let cells = |row: &Row| {
            let node = row.node;
            let committed = row.cells.iter().map(|cell| cell.as_ref().is_some_and(|cell| cell.committed));
            committed
                .zip(self.first..)
                .filter(|(is_it, _)| *is_it)
                .map(move |(_, slot)| (node, slot))
                .collect::<Vec<_>>()
        };
        self.rows.iter().flat_map(cells)
    }
}

/// Returns the `data-slot` attribute that identifies a log table cell by its node and log index.
fn slot_name(node: NodeId, slot: u32) -> String {
    format!("{node}.{slot}")
}

/// Returns the node and log index of the committed log cell that a DOM event targets.
fn slot_of(event: &web_sys::Event, cells: &[(NodeId, u32)]) -> Option<(NodeId, u32)> {
    let target = event.target()?.dyn_into::<web_sys::Element>().ok()?;
    let name = target.closest("[data-slot]").ok()??.get_attribute("data-slot")?;
    cells.iter().copied().find(|(node, slot)| slot_name(*node, *slot) == name)
}

/// Focuses a cell if it is rendered.
fn focus_slot(event: &web_sys::Event, name: &str) {
    let target = event.target().and_then(|target| target.dyn_into::<web_sys::Element>().ok());
    let table = target.and_then(|target| target.closest("table").ok().flatten());
    let cell = table.and_then(|table| table.query_selector(&format!("[data-slot='{name}']")).ok().flatten());
    if let Some(cell) = cell.and_then(|cell| cell.dyn_into::<web_sys::HtmlElement>().ok()) {
        let _ = cell.focus();
    }
}

#[component]
pub(crate) fn Logs(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (length, nodes) = host.read(|session| (length(session), session.frame().nodes.len()));
    let columns = length.max(COLUMNS_MIN) as usize;
    let list = use_virtual_list(Axis::Across, columns, nodes, Some(length.saturating_sub(1) as usize));
    let grid = host.read(|session| grid(session, list.shown.clone()));
    let found = use_state_eq(|| None::<u32>);
    let (scenario, forget) = (host.read(|session| Rc::clone(session.focused().scenario())), found.setter());
    use_effect_with(ByAddress(scenario), move |_| forget.set(None));
    // The virtual list scrolls only approximately, so let the browser scroll to the exact column.
    use_effect_with(*found, |_| dom::scroll_into_sight(FOUND));
    let on_found = {
        let (list, found) = (list.clone(), found.setter());
        Callback::from(move |index: Option<u32>| {
            found.set(index);
            index.into_iter().for_each(|index| list.show(index as usize - 1));
        })
    };
    // The corner cell is part of the keyed list, because Yew does not allow keyed and unkeyed siblings.
    let corner = std::iter::once(html! { <td key="corner" class="corner" /> });
    let head = corner
        .chain((grid.first..=grid.last).map(|index| html! { <th key={index} scope="col" id={(*found == Some(index)).then_some(FOUND)}>{ index }</th> }));
    let spec = host.read(|session| session.run().spec());
    let why = host.read(|session| {
        let why = session.why().filter(|why| matches!(why.topic(), Topic::Slot(..)));
        let waits = session.question().filter(|topic| matches!(topic, Topic::Slot(..)));
        let waits = waits.map(|topic| (topic, words::WHY_WAITS.get(lang).to_owned()));
        why.map(|why| (why.topic(), host.named(&why.text(spec, lang)))).or(waits)
    });
    let asked = why
        .as_ref()
        .and_then(|(topic, _)| grid.committed().find(|(node, slot)| Topic::Slot(*node, *slot) == *topic));
    // Only one cell can be reached with Tab; the arrow keys move to the others.
    let first = grid.committed().next().unwrap_or((NodeId(0), 0));
    let ask = {
        let (host, cells) = (host.clone(), grid.committed().collect::<Vec<_>>());
        Callback::from(move |event: MouseEvent| {
            if let Some((node, slot)) = slot_of(&event, &cells) {
                host.act(Action::Ask(Topic::Slot(node, slot)));
            }
        })
    };
    let go = {
        let cells = grid.committed().collect::<Vec<_>>();
        Callback::from(move |event: KeyboardEvent| {
            let Some((node, slot)) = slot_of(&event, &cells) else { return };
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
                focus_slot(&event, &slot_name(NodeId(node), slot));
            }
        })
    };
    let (reached, slot) = asked.unwrap_or(first);
    let row = |row: &Row| {
        let (key, stop) = (row.node.0, (reached == row.node).then_some(slot));
        html! { <Log name={host.name(row.node)} {key} host={host.clone()} {lang} spec={ByName(spec)} row={row.clone()} first={grid.first} {stop} /> }
    };
    let empty = length == 0;
    let compacted = grid.rows.iter().any(|row| row.base > 0);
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
struct LogProps {
    host: Host,
    lang: Lang,
    spec: ByName,
    row: Row,
    name: String,
    /// The log index of the first cell.
    first: u32,
    /// The log index of the table's tab stop, if it is in this row.
    stop: Option<u32>,
}

/// The table row for one node's log. It is re-rendered only if it changes.
#[component]
fn Log(props: &LogProps) -> Html {
    let LogProps { host, lang, spec: ByName(spec), row, name, first, stop } = props;
    let lang = *lang;
    let node = row.node;
    let select = {
        let host = host.clone();
        Callback::from(move |_: MouseEvent| host.act(Action::Select(Selection::Node(node))))
    };
    let cells = row.cells.iter().zip(*first..).map(|(cell, index)| match cell {
        None if index <= row.base => {
            let title = say(words::COMPACTED, lang, &[("node", &host.name(node)), ("index", &index.to_string())]);
            html! { <td key={index} class="cell gone" title={title.clone()}><span role="img" aria-label={title} /></td> }
        }
        // Empty cells are keyed by column rather than by log index, so they stay in place when the others scroll.
        None => html! { <td key={-1 - i64::from(index - first)} class="cell none" /> },
        Some(cell) => {
            let is_stop = *stop == Some(index);
            html! { <Slot key={index} host={host.clone()} {lang} spec={ByName(spec)} {node} {index} cell={cell.clone()} {is_stop} /> }
        }
    });
    let name = html! {
        <th key="name" scope="row"><button type="button" class="plain" onclick={select}>{ name }</button></th>
    };
    html! {
        <tr class={classes!(row.leads.then_some("leads"))}>{ for std::iter::once(name).chain(cells) }</tr>
    }
}

#[derive(PartialEq, Properties)]
struct SlotProps {
    host: Host,
    lang: Lang,
    spec: ByName,
    node: NodeId,
    index: u32,
    cell: Cell,
    /// Whether this cell is the table's tab stop.
    is_stop: bool,
}

/// The table cell for one log entry. It is re-rendered only if it changes.
#[component]
fn Slot(props: &SlotProps) -> Html {
    let &SlotProps { ref host, lang, spec: ByName(spec), node, index, ref cell, is_stop } = props;
    let title = AttrValue::from(cell_title(host, cell, node, index, spec, lang));
    let class = classes!(
        "cell",
        hue_class(spec.epoch.kind, cell.entry.term.0),
        (!cell.committed).then_some("dashed"),
        cell.differs.then_some("differs"),
        cell.broken.then_some("broken"),
    );
    // Use `aria-label`, because laying out hidden text in every cell would take longer than the rest of the table.
    let (text, name) = (host.named(&cell_text(cell.entry.command.op)), title.clone());
    let stop = if is_stop { "0" } else { "-1" };
    html! {
        <td {class} {title}>
            if cell.committed {
                <button type="button" class="plain" data-slot={slot_name(node, index)} tabindex={stop} aria-label={name}><span>{ text }</span></button>
            } else {
                <span role="img" aria-label={name}>{ text }</span>
            }
        </td>
    }
}

/// Collects the cells for a zero-based range of columns.
fn grid(session: &Session, columns: Range<usize>) -> Grid {
    let (run, frame) = (session.run(), session.frame());
    let (first, last) = (columns.start as u32 + 1, columns.end as u32);
    let broken: BTreeSet<(NodeId, u32)> = run
        .violations()
        .iter()
        .filter(|violation| violation.event <= frame.event)
        .flat_map(|violation| violation.witness.cells.iter().map(|(node, index)| (*node, index.0)))
        .collect();
    let mut rows: Vec<Row> = frame
        .nodes
        .iter()
        .map(|node| {
            let seen = run.inspect(node.id);
            let cell = |index: u32| {
                let entry = seen.held(Index(index))?;
                let broken = broken.contains(&(node.id, index));
                Some(Cell { entry, committed: index <= node.commit, differs: false, broken })
            };
            let base = seen.log.map_or(0, |log| log.base().index.0);
            Row {
                node: node.id,
                group: seen.group,
                leads: node.leads,
                base,
                cells: (first..=last).map(cell).collect(),
            }
        })
        .collect();
    // In ballot-based protocols, a new ballot may propose the same command again, so only the commands are compared.
    let ballots = run.spec().epoch.kind == ArgKind::Ballot;
    let what = |entry: Entry| Entry { term: if ballots { Term(0) } else { entry.term }, ..entry };
    // Logs are compared within their group. The members of a group are adjacent.
    let mut groups: Vec<NodeSet> = rows.iter().map(|row| row.group).collect();
    groups.dedup();
    let columns_shown = 0..(last + 1 - first) as usize;
    for (group, column) in
        groups.into_iter().flat_map(|group| columns_shown.clone().map(move |column| (group, column)))
    {
        let of = || rows.iter().filter(|row| row.group == group).filter_map(|row| row.cells[column].as_ref());
        let mut entries = of().map(|cell| what(cell.entry));
        let Some(one) = entries.next() else { continue };
        if entries.all(|other| other == one) {
            continue;
        }
        // A committed entry is the reference, and entries that differ from it are marked as conflicting.
        let right = of().find(|cell| cell.committed).map(|cell| what(cell.entry));
        let rows = rows.iter_mut().filter(|row| row.group == group);
        for cell in rows.filter_map(|row| row.cells[column].as_mut()) {
            cell.differs = right != Some(what(cell.entry));
            cell.broken |= cell.differs && cell.committed;
        }
    }
    Grid { first, last, rows }
}

fn cell_title(
    host: &Host,
    cell: &Cell,
    node: NodeId,
    index: u32,
    spec: &quorate::model::Spec,
    lang: Lang,
) -> String {
    let state = if cell.committed { words::COMMITTED } else { words::NOT_YET };
    let mut text = say(
        words::CELL,
        lang,
        &[
            ("node", &host.name(node)),
            ("index", &index.to_string()),
            ("op", &host.named(&cell.entry.command.op.to_string())),
            ("epoch", &names::epoch(spec, cell.entry.term.0, lang)),
            ("state", state.get(lang)),
        ],
    );
    let comma = lang.marks().comma;
    for (wrong, word) in [(cell.differs, words::DISAGREES), (cell.broken, words::VIOLATES)] {
        if wrong {
            text.push_str(comma);
            text.push_str(word.get(lang));
        }
    }
    text
}
