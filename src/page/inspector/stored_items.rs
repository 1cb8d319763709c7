//! Shows the state that nodes store outside their logs, such as registers, versions, locks and transactions.

use crate::controls::{ScrollAxis, use_virtual_list};
use crate::host::{Host, PanelProps};
use crate::words::{self, localize};
use quorate::model::{CellState, Lang, NodeId};
use quorate::view::{StoredItem, StoredItemGroup, StoredVersion, stored_data_table};
use yew::prelude::*;

/// The maximum number of nodes for which a table may have one row per node.
const NODE_ROWS_MAX: usize = 11;

/// With more nodes than this, adjacent nodes with identical state share a cell.
const UNMERGED_NODES_MAX: usize = 25;

const TABLE_WIDTH_CHARS: usize = 46;
/// The maximum number of versions of a stored item, such as a register, that are shown for one node.
const VERSIONS_SHOWN_MAX: usize = 8;

/// Shows a table for each kind of state that nodes store outside their logs, such as registers or locks. Nothing is
/// shown if there is none.
#[component]
pub(crate) fn StoredItemTables(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let groups = host.read(|session| stored_data_table(session.run(), lang));
    let table = |group: StoredItemGroup| {
        let key = group.title.en;
        html! { <StoredItemTable {key} host={host.clone()} {group} {lang} /> }
    };
    html! { <div class="held-groups">{ for groups.into_iter().map(table) }</div> }
}

#[derive(PartialEq, Properties)]
struct StoredItemTableProps {
    host: Host,
    group: StoredItemGroup,
    lang: Lang,
}

/// The table for one kind of stored item, such as registers or locks. It is re-rendered only if the items change.
#[component]
fn StoredItemTable(props: &StoredItemTableProps) -> Html {
    let (group, lang) = (&props.group, props.lang);
    let nodes = group.rows.first().map_or(0, |row| row.nodes.len());
    // A table with few items has one row per node. Any other table has one row per item.
    let has_row_per_node = nodes <= NODE_ROWS_MAX && group.should_transpose(TABLE_WIDTH_CHARS);
    let list = use_virtual_list(
        ScrollAxis::Vertical,
        if has_row_per_node { 0 } else { group.rows.len() },
        nodes,
        None,
    );
    let rows = if has_row_per_node { &group.rows } else { &group.rows[list.rendered_range.clone()] };
    let nodes: Vec<String> = NodeId::all(nodes).map(|node| props.host.node_name(node)).collect();
    let version = |cell: &StoredVersion| {
        cell.version.as_ref().map(|version| html! { <small>{ version.clone() }</small> })
    };
    let cell = |cell: &StoredVersion| {
        let (class, state) = match cell.state {
            CellState::Settled => ("", None),
            CellState::Pending => ("dashed", Some(words::HELD_PENDING)),
            CellState::Refused => ("no", Some(words::HELD_REFUSED)),
        };
        let state = state.map(|word| html! { <span class="unseen">{ " " }{ word.get(lang) }</span> });
        html! { <span class={classes!("held", class)}>{ cell.value.clone() }{ version(cell) }{ state }</span> }
    };
    let place = |(node, same): (usize, &[&StoredItem])| {
        let (held, colspan) = (same[0], (same.len() > 1).then(|| same.len().to_string()));
        let more = held.cells.len().saturating_sub(VERSIONS_SHOWN_MAX);
        let differs =
            held.differs.then(|| html! { <span class="unseen">{ words::DISAGREES.get(lang) }</span> });
        html! {
            <td key={node} {colspan} class={classes!(held.differs.then_some("differs"), held.cells.is_empty().then_some("faint"))}>
                if held.cells.is_empty() { { "–" } }
                { for held.cells.iter().take(VERSIONS_SHOWN_MAX).map(cell) }
                if more > 0 { <span class="held faint">{ localize(words::AND_MORE, lang, &[("n", &more.to_string())]) }</span> }
                { differs }
            </td>
        }
    };
    let line = |key: usize, name: &str, places: Vec<&StoredItem>| {
        let head = std::iter::once(html! { <th key="name" scope="row">{ name.to_owned() }</th> });
        let shared = places.chunk_by(|one, next| places.len() > UNMERGED_NODES_MAX && one == next);
        html! { <tr {key}>{ for head.chain(shared.enumerate().map(place)) }</tr> }
    };
    let heads = |names: Vec<String>, title: &'static str| {
        let head = std::iter::once(html! { <th key="name" scope="col">{ title }</th> });
        let names =
            names.into_iter().map(|name| html! { <th key={name.clone()} scope="col">{ name.clone() }</th> });
        html! { <thead><tr>{ for head.chain(names) }</tr></thead> }
    };
    let title = group.title.get(lang);
    let (head, lines): (_, Vec<Html>) = if has_row_per_node {
        let names = rows.iter().map(|row| row.name.clone()).collect();
        let of = |place: usize| -> Vec<&StoredItem> {
            rows.iter().filter_map(|row| row.nodes.get(place)).collect()
        };
        // If at most half of the nodes store anything, the empty nodes are omitted.
        let holds = |place: usize| of(place).iter().any(|held| !held.cells.is_empty());
        let few = (0..nodes.len()).filter(|place| holds(*place)).count() * 2 <= nodes.len();
        let lines = nodes.iter().enumerate().filter(|(place, _)| !few || holds(*place));
        let lines = lines.map(|(place, node)| line(place, node, of(place)));
        (heads(names, title), lines.collect())
    } else {
        let lines = list
            .rendered_range
            .clone()
            .zip(rows)
            .map(|(place, row)| line(place, &row.name, row.nodes.iter().collect()));
        (heads(nodes.clone(), title), lines.collect())
    };
    list.view(
        "held-scroll",
        title,
        html! { <table class="states held-table">{ head }<tbody>{ for lines }</tbody></table> },
    )
}
