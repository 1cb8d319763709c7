//! The members of a group in the boxes of their sites. A site whose nodes have several jobs has a box in each group.

use super::geometry::{Point, Rect};
use super::pattern::Spot;
use super::places::{Places, Sizes};
use crate::model::NodeSet;
use crate::model::picture::Places as Pattern;

/// The members of a group that stand at one site.
pub(super) struct Plot {
    /// The index of the site; `None` for the nodes that have none.
    site: Option<usize>,
    nodes: NodeSet,
    size: Point,
    columns: usize,
    /// The room for a member.
    cell: Spot,
}

/// The room in which a group is arranged.
#[derive(Clone, Copy)]
pub(super) struct Room<'a> {
    /// The nodes of each site, and the width of its name at font size 1.
    pub sites: &'a [(NodeSet, f64)],
    pub places: &'a Places,
    /// The room for a member, and the axis along which the groups stand.
    pub cell: Spot,
    pub main: usize,
    /// The number of groups, and whether this is the first, which has the sites without nodes.
    pub groups: usize,
    pub is_first: bool,
}

/// The plots of a group, the room for each, and their pattern.
pub(super) type Arrangement = (Vec<Plot>, Spot, Pattern);

/// The arrangement of a group by sites; `None` if no member has one.
pub(super) fn arrange(members: NodeSet, room: Room<'_>) -> Option<Arrangement> {
    let plots = Some(of(members, room)).filter(|plots| !plots.is_empty())?;
    // The room between two boxes is for their link and its latency.
    let between = if room.places.is_tight { [44.0, 30.0] } else { [90.0, 40.0] };
    let between = between.map(|length| length * room.places.sizes.scale);
    let cell = plots.iter().fold([0.0; 2], |cell: Spot, plot| {
        [cell[0].max(plot.size.0 + between[0]), cell[1].max(plot.size.1 + between[1])]
    });
    let pattern = match (plots.len(), room.main, room.groups) {
        (_, _, 2..) => Pattern::Line,
        (count @ ..=2, 0, _) => Pattern::Rows(vec![count]),
        (..=2, ..) => Pattern::Rows(vec![1]),
        (3, ..) => Pattern::Rows(vec![2]),
        (4, ..) => Pattern::Rows(vec![2, 2]),
        (count, main, _) => Pattern::Rows(vec![3 - main; count]),
    };
    Some((plots, cell, pattern))
}

fn of(members: NodeSet, room: Room<'_>) -> Vec<Plot> {
    let Room { sites, places, mut cell, is_first, .. } = room;
    let Sizes { font, inset, title: head, .. } = places.sizes;
    // Neighbours have room for their roles.
    cell[0] = cell[0].max(if places.is_plain { 0.0 } else { font * 7.0 });
    // Two sites side by side stand upright, and so do those of several groups.
    let is_tall = room.main == 0 && (sites.len() <= 2 || room.groups > 1);
    let plot = |site, nodes: NodeSet, title: f64| {
        let count = nodes.len().max(1);
        let columns = if is_tall && count <= 3 {
            1
        } else if count <= 3 {
            count
        } else {
            (count - 1).isqrt() + 1
        };
        let wide = (columns as f64 * cell[0]).max(title + inset) + inset;
        let high = head + inset / 2.0 + count.div_ceil(columns) as f64 * cell[1];
        Plot { site, nodes, size: (wide, high), columns, cell }
    };
    let (mut plots, mut rest) = (Vec::new(), members);
    for (place, (nodes, name)) in sites.iter().enumerate() {
        if !nodes.and(members).is_empty() || nodes.is_empty() && is_first {
            // A title has room for a word after it.
            plots.push(plot(Some(place), nodes.and(members), (name + 3.6) * (font + 1.0)));
        }
        rest = rest.minus(*nodes);
    }
    if !plots.is_empty() && !rest.is_empty() {
        plots.push(plot(None, rest, 0.0));
    }
    plots
}

/// Puts a plot around a point, and its members into it. `drop` is the offset of a body from the middle of its room.
pub(super) fn settle(plot: &Plot, (x, y): Point, drop: f64, places: &mut Places) {
    let area = Rect::at((x, y - drop), plot.size);
    for (member, node) in plot.nodes.iter().enumerate() {
        let (row, column) = (member / plot.columns, member % plot.columns);
        let abreast = plot.columns.min(plot.nodes.len() - row * plot.columns);
        let (body, _) = &mut places.bodies[node.index()];
        body.x = area.x + (column as f64 - (abreast - 1) as f64 / 2.0) * plot.cell[0];
        body.y = area.top() + places.sizes.title + (row as f64 + 0.5) * plot.cell[1] + drop;
    }
    places.sites.extend(plot.site.map(|site| (site, area)));
}
