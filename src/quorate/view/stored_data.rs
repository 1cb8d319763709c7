//! Builds a table of the data that nodes store outside their logs, with a row for each item and a column for each node.

use crate::model::{Arg, ArgKind, CellState, CompactSort, Lang, NodeId, StateCell, Text, write_arg};
use crate::sim::SimulatedRun;

/// A version of an item at one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredVersion {
    /// The formatted value.
    pub value: String,
    /// The formatted version number, if the item is versioned.
    pub version: Option<String>,
    /// Whether the node treats the stored value as final or as provisional.
    pub state: CellState,
}

/// One node's copy of an item in the table of stored data.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct StoredItem {
    /// Every version that the node stores. There is usually only one.
    pub cells: Vec<StoredVersion>,
    /// Whether this node's copy is final but differs from the most common final value among the nodes.
    pub differs: bool,
}

/// A table row that shows one stored item across all nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredItemRow {
    /// The name of the item.
    pub name: String,
    /// The versions that each node holds, in the order of the nodes.
    pub nodes: Vec<StoredItem>,
}

/// A group of stored items of the same kind.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StoredItemGroup {
    /// The heading of the group.
    pub title: Text,
    /// The items, sorted by name.
    pub rows: Vec<StoredItemRow>,
}

impl StoredItemGroup {
    /// Returns whether to display a row for each node instead of a column. This is the case if the normal table
    /// would be wider than both `width_chars` and the transposed table.
    #[must_use]
    pub fn should_transpose(&self, width_chars: usize) -> bool {
        // The gap between two columns is two characters wide.
        let column = |width_chars: usize| width_chars.max(2) + 2;
        let nodes = self.rows.first().map_or(0, |row| row.nodes.len());
        let node = |place: usize| {
            self.rows.iter().filter_map(move |row| row.nodes.get(place)).map(StoredItem::char_count)
        };
        let named = |row: &StoredItemRow| {
            let item = row.nodes.iter().map(StoredItem::char_count).max().unwrap_or(0);
            column(item.max(row.name.chars().count()))
        };
        let names = self.rows.iter().map(|row| row.name.chars().count());
        let title = self.title.en.chars().count();
        let normal_width = column(names.max().unwrap_or(0).max(title))
            + (0..nodes).map(|place| column(node(place).max().unwrap_or(0))).sum::<usize>();
        let transposed_width = column(title) + self.rows.iter().map(named).sum::<usize>();
        normal_width > width_chars && transposed_width < normal_width
    }
}

impl StoredItem {
    fn char_count(&self) -> usize {
        let version =
            |cell: &StoredVersion| cell.version.as_ref().map_or(0, |version| version.chars().count());
        self.cells.iter().map(|cell| cell.value.chars().count() + version(cell)).sum()
    }
}

fn format_arg(arg: Arg, lang: Lang) -> String {
    let mut out = String::new();
    write_arg(&mut out, arg, lang);
    out
}

/// Builds the table of stored data at the run's current position. Groups appear in the order in which the nodes
/// report them.
#[must_use]
pub fn stored_data_table(run: &dyn SimulatedRun, lang: Lang) -> Vec<StoredItemGroup> {
    let nodes = run.rule().nodes();
    let mut cells = Vec::new();
    let mut groups: Vec<StoredItemGroup> = Vec::new();
    for node in NodeId::all(nodes) {
        run.cells(node, &mut cells);
        // A number that changes over time is drawn as a line instead.
        let drawn = run.inspect(node).level.is_some();
        let is_number = |cell: &&StateCell| matches!(cell.value, Arg::Packed(ArgKind::Milli, _));
        for cell in cells.iter().filter(|cell| !(drawn && is_number(cell))) {
            add_cell(&mut groups, nodes, node, cell, lang);
        }
    }
    for row in groups.iter_mut().flat_map(|group| &mut group.rows) {
        mark_differences(row);
    }
    for group in &mut groups {
        // Sorts `k9` before `k10`.
        group.rows.compact_sort_by(|a, b| {
            (a.name.chars().count(), &a.name).cmp(&(b.name.chars().count(), &b.name))
        });
    }
    groups
}

fn add_cell(groups: &mut Vec<StoredItemGroup>, nodes: usize, node: NodeId, cell: &StateCell, lang: Lang) {
    let place = groups.iter().position(|group| group.title == cell.group).unwrap_or_else(|| {
        groups.push(StoredItemGroup { title: cell.group, rows: Vec::new() });
        groups.len() - 1
    });
    let name = format_arg(cell.name, lang);
    let rows = &mut groups[place].rows;
    let row = rows.iter().position(|row| row.name == name).unwrap_or_else(|| {
        rows.push(StoredItemRow { name, nodes: vec![StoredItem::default(); nodes] });
        rows.len() - 1
    });
    let version = cell.version.map(|version| format_arg(version, lang));
    let cell = StoredVersion { value: format_arg(cell.value, lang), version, state: cell.state };
    rows[row].nodes[node.index()].cells.push(cell);
}

/// Marks settled values that differ from the most frequent one. If there is no single most frequent value,
/// all are marked.
fn mark_differences(row: &mut StoredItemRow) {
    let settled = |item: &StoredItem| {
        !item.cells.is_empty() && item.cells.iter().all(|cell| cell.state == CellState::Settled)
    };
    let mut contents: Vec<(&[StoredVersion], usize)> = Vec::new();
    for item in row.nodes.iter().filter(|item| settled(item)) {
        match contents.iter_mut().find(|(cells, _)| *cells == item.cells) {
            Some((_, count)) => *count += 1,
            None => contents.push((&item.cells, 1)),
        }
    }
    if contents.len() < 2 {
        return;
    }
    let most = contents.iter().map(|(_, count)| *count).max().unwrap_or(0);
    let mut most_frequent = contents.iter().filter(|(_, count)| *count == most);
    let most_common = most_frequent.next().map(|(cells, _)| cells.to_vec());
    let most_common = most_common.filter(|_| most_frequent.next().is_none());
    for item in &mut row.nodes {
        item.differs = settled(item) && most_common.as_ref() != Some(&item.cells);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GROUP: Text = Text::new("Registers", "寄存器");

    fn table(item: &[&[(u32, CellState)]]) -> Vec<StoredItemGroup> {
        let mut groups = Vec::new();
        for (node, values) in item.iter().enumerate() {
            for (value, state) in *values {
                let cell = StateCell {
                    group: GROUP,
                    name: Arg::Word(Text::new("x", "x")),
                    value: Arg::Packed(ArgKind::Value, *value),
                    version: Some(Arg::Packed(ArgKind::Number, *value)),
                    state: *state,
                };
                add_cell(&mut groups, item.len(), NodeId::at(node), &cell, Lang::En);
            }
        }
        groups.iter_mut().flat_map(|group| &mut group.rows).for_each(mark_differences);
        groups
    }

    #[test]
    fn who_holds_something_else_is_marked() {
        use CellState::{Pending, Settled};
        let differs = |item: &[&[(u32, CellState)]]| -> Vec<bool> {
            table(item)[0].rows[0].nodes.iter().map(|item| item.differs).collect()
        };
        let (a, b) = ((0, Settled), (1, Settled));
        assert_eq!(differs(&[&[a], &[a], &[b]]), [false, false, true]);
        assert_eq!(differs(&[&[a], &[b], &[]]), [true, true, false], "nobody is ahead");
        assert_eq!(differs(&[&[a], &[a], &[(1, Pending)]]), [false; 3], "it may yet become the same");
        assert_eq!(differs(&[&[a, b], &[a, b], &[a]]), [false, false, true]);
    }

    #[test]
    fn a_table_stands_where_it_would_be_too_wide_lying() {
        let group = |rows: usize, nodes: usize, value: &str| {
            let cell = StoredVersion {
                value: value.to_owned(),
                version: Some("1".to_owned()),
                state: CellState::Settled,
            };
            let item = StoredItem { cells: vec![cell], differs: false };
            let row =
                |row: usize| StoredItemRow { name: format!("k{row}"), nodes: vec![item.clone(); nodes] };
            StoredItemGroup { title: GROUP, rows: (0..rows).map(row).collect() }
        };
        assert!(!group(1, 5, "a").should_transpose(44), "there is room");
        assert!(group(2, 5, "committed").should_transpose(44));
        assert!(!group(9, 5, "committed").should_transpose(44), "standing it would be wider still");
        assert!(!StoredItemGroup { title: GROUP, rows: Vec::new() }.should_transpose(44));
    }

    #[test]
    fn a_cell_is_brief_on_the_stage() {
        let rows = table(&[&[(0, CellState::Settled)]]);
        assert_eq!(rows[0].rows[0].nodes[0].cells[0].version.as_deref(), Some("0"));
    }
}
