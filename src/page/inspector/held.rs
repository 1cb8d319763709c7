//! The state of the nodes apart from their logs: registers, versions, locks, transactions.

use crate::controls::growing::{ROWS, use_growing};
use crate::controls::use_window;
use crate::host::PanelProps;
use crate::words::{self, say};
use quorate::model::{CellState, Lang, NodeId};
use quorate::view::{Held, HeldCell, HeldGroup, HeldRow, LABELLED_MAX, held};
use std::cell::Cell;
use std::ops::Range;
use std::rc::Rc;
use yew::prelude::*;

/// The width of the table, in characters.
const LETTERS: usize = 46;
/// About the most elements of all tables together; a slider reaches the other items of each.
const ELEMENTS: usize = 850;
/// About the number of elements that a node has elsewhere in the page. They count against [`ELEMENTS`].
const PER_NODE: usize = 6;
/// The number of items that a table shows in any case.
const FEWEST: usize = 3;
/// The number of elements that are created per task.
const AT_ONCE: usize = 180;
/// The most versions of an item that are shown for one node.
const SIBLINGS: usize = 8;
/// The most nodes of a table in the page at once; another slider reaches the others.
const NODES: usize = 15;

/// A table for each kind of item; empty if the nodes hold nothing.
#[component]
pub(crate) fn HeldTable(props: &PanelProps) -> Html {
    let PanelProps { host, lang, .. } = props;
    let lang = *lang;
    let (groups, nodes) = host.read(|session| (held(session.run(), lang), session.frame().nodes.len()));
    let sizes: Vec<_> = groups.iter().map(|group| (group.rows.len(), widest(group))).collect();
    let elements = |most: usize| sizes.iter().map(|(rows, widest)| most.min(*rows) * widest).sum::<usize>();
    let fits = (FEWEST..=ROWS).rfind(|most| elements(*most) + nodes * PER_NODE <= ELEMENTS).unwrap_or(FEWEST);
    // Within a scenario the number only falls, so that the tables do not change their height back and forth.
    let least = use_memo(host.read(|session| Rc::as_ptr(session.scenario()).addr()), |_| Cell::new(ROWS));
    let most = fits.min(least.get());
    least.set(most);
    let table = |group: HeldGroup| {
        let key = group.title.en;
        html! { <Table {key} {group} {most} {lang} /> }
    };
    html! { <div class="held-groups">{ for groups.into_iter().map(table) }</div> }
}

/// About the most elements that [`table`] makes for one item.
fn widest(group: &HeldGroup) -> usize {
    let spans = |cell: &HeldCell| {
        1 + usize::from(cell.version.is_some()) + usize::from(cell.state != CellState::Settled)
    };
    let elements = |held: &Held| {
        1 + usize::from(held.differs) + held.cells.iter().take(SIBLINGS).map(spans).sum::<usize>()
    };
    let parts = group.rows.iter().flat_map(|row| row.nodes.chunks(NODES));
    parts.map(|nodes| 2 + nodes.iter().map(elements).sum::<usize>()).fold(1, usize::max)
}

#[derive(PartialEq, Properties)]
struct TableProps {
    group: HeldGroup,
    /// The most items in the page at once.
    most: usize,
    lang: Lang,
}

/// The items of one kind. They are rendered again only if they change.
#[component]
fn Table(props: &TableProps) -> Html {
    let (group, lang) = (&props.group, props.lang);
    let (title, count) = (group.title.get(lang), group.rows.first().map_or(1, |row| row.nodes.len()));
    let label = |text| say(text, lang, &[("table", title)]);
    let rows = use_window(group.rows.len(), props.most, label(words::FIRST_ITEM), lang);
    let nodes = use_window(count, NODES, label(words::FIRST_NODE), lang);
    let there = use_growing(rows.shown.len(), AT_ONCE.div_ceil(widest(group)));
    let part =
        |row: &HeldRow| HeldRow { name: row.name.clone(), nodes: row.nodes[nodes.shown.clone()].to_vec() };
    let shown = HeldGroup { title: group.title, rows: group.rows[rows.shown].iter().map(part).collect() };
    html! {
        <>
            <div class="log-scroll held-scroll" tabindex="0" role="group" aria-label={title}>{ table(&shown, there, nodes.shown, lang) }</div>
            { rows.slider }
            { nodes.slider }
        </>
    }
}

/// The table of some nodes, with the first `there` of its items.
fn table(group: &HeldGroup, there: usize, nodes: Range<usize>, lang: Lang) -> Html {
    let nodes: Vec<String> = nodes.map(|place| NodeId::at(place).to_string()).collect();
    let version =
        |cell: &HeldCell| cell.version.as_ref().map(|version| html! { <small>{ version.clone() }</small> });
    let cell = |cell: &HeldCell| {
        let (class, state) = match cell.state {
            CellState::Settled => ("", None),
            CellState::Pending => ("dashed", Some(words::HELD_PENDING)),
            CellState::Refused => ("no", Some(words::HELD_REFUSED)),
        };
        let state = state.map(|word| html! { <span class="unseen">{ " " }{ word.get(lang) }</span> });
        html! { <span class={classes!("held", class)}>{ cell.value.clone() }{ version(cell) }{ state }</span> }
    };
    let place = |(node, held): (usize, &Held)| {
        let more = held.cells.len().saturating_sub(SIBLINGS);
        let differs =
            held.differs.then(|| html! { <span class="unseen">{ words::DISAGREES.get(lang) }</span> });
        html! {
            <td key={node} class={classes!(held.differs.then_some("differs"), held.cells.is_empty().then_some("faint"))}>
                if held.cells.is_empty() { { "–" } }
                { for held.cells.iter().take(SIBLINGS).map(cell) }
                if more > 0 { <span class="held faint">{ say(words::AND_MORE, lang, &[("n", &more.to_string())]) }</span> }
                { differs }
            </td>
        }
    };
    // A row's key is its place, so that a jump to other items changes the cells instead of replacing them.
    let line = |key: usize, name: &str, places: Vec<&Held>| {
        let head = std::iter::once(html! { <th key="name" scope="row">{ name.to_owned() }</th> });
        html! { <tr {key}>{ for head.chain(places.into_iter().enumerate().map(place)) }</tr> }
    };
    let heads = |names: Vec<String>, title: &'static str| {
        let head = std::iter::once(html! { <th key="name" scope="col">{ title }</th> });
        let names =
            names.into_iter().map(|name| html! { <th key={name.clone()} scope="col">{ name.clone() }</th> });
        html! { <thead><tr>{ for head.chain(names) }</tr></thead> }
    };
    let title = group.title.get(lang);
    let stands = nodes.len() <= LABELLED_MAX && group.stands(LETTERS);
    let rows = &group.rows[..there.min(group.rows.len())];
    let (head, lines): (_, Vec<Html>) = if stands {
        let names = rows.iter().map(|row| row.name.clone()).collect();
        let of =
            |place: usize| -> Vec<&Held> { rows.iter().filter_map(|row| row.nodes.get(place)).collect() };
        // If at most half of the nodes hold anything, the others are left out.
        let holds = |place: usize| of(place).iter().any(|held| !held.cells.is_empty());
        let few = (0..nodes.len()).filter(|place| holds(*place)).count() * 2 <= nodes.len();
        let lines = nodes.iter().enumerate().filter(|(place, _)| !few || holds(*place));
        let lines = lines.map(|(place, node)| line(place, node, of(place)));
        (heads(names, title), lines.collect())
    } else {
        let lines =
            rows.iter().enumerate().map(|(place, row)| line(place, &row.name, row.nodes.iter().collect()));
        (heads(nodes.clone(), title), lines.collect())
    };
    html! { <table class="states held-table">{ head }<tbody>{ for lines }</tbody></table> }
}
