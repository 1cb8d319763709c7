//! Lays out a scene that has sites. Each site is a box that contains its clients and its nodes from all groups. The
//! layout tries several grids and picks the one that allows the largest zoom.

use super::DETAILED_NODES_MAX;
use super::geometry::{Point, Rect};
use super::pattern::Vec2;
use super::positions::{
    LayoutInput, NARROW_WIDTH_PX, READABLE_SCALE_MIN, ScenePositions, SidePanelKind, ZOOM_STEP,
    side_panel_block,
};
use crate::model::{NodeId, NodeSet};

/// The minimum scale at which the log table is shown alongside the sites.
const LOG_TABLE_SCALE_MIN: f64 = 0.72;
/// The margin at each edge of the diagram.
const MARGIN: f64 = 5.0;
/// How many times larger another arrangement of the site boxes must make the diagram before it replaces the best
/// arrangement so far.
const GRID_SWITCH_ZOOM_GAIN: f64 = 1.22;
/// The minimum width reserved for a server and its labels, in ems.
pub(crate) const SERVER_WIDTH_EM_MIN: f64 = 6.2;

/// A candidate arrangement of the site boxes.
#[derive(Clone, Copy)]
struct SiteGrid {
    /// The maximum number of site boxes in a row. `members_per_row` limits the rows inside a box, where `None`
    /// gives each node group its own row.
    boxes_per_row: usize,
    members_per_row: Option<usize>,
    /// The axis (0 for x, 1 for y) along which the clients without a site, the site boxes and the log table are
    /// arranged.
    main_axis: usize,
}

#[derive(Clone, Copy)]
enum SiteMember {
    Node(NodeId),
    Client(usize),
}

/// A node or client in a site's box, the size of the grid cell reserved for it, and its vertical offset from the
/// cell's centre.
type MemberCell = (SiteMember, Vec2, f64);

/// The layout of one site's nodes and clients.
struct SiteBoxLayout {
    /// The index of the site; `None` for the nodes that have none.
    site: Option<usize>,
    nodes: NodeSet,
    rows: Vec<Vec<MemberCell>>,
    size: Vec2,
}

/// Computes the layout with the most detail that is still legible.
pub(super) fn lay_out_sites(input: &LayoutInput) -> Option<ScenePositions> {
    let rows = input
        .groups
        .iter()
        .map(|group_input| group_input.card_rows.max(group_input.footer_rows))
        .fold(1, usize::max);
    let rows = if input.name_widths_and_weights.len() > DETAILED_NODES_MAX { 0 } else { rows };
    let detailed = |input, has_side_panel, minimum| {
        (1..=rows).rev().find_map(|rows| best_grid_layout(input, has_side_panel, Some(rows), minimum))
    };
    // Chips can replace the log table, but not the other side panels.
    let has_logs = matches!(input.side_panel, Some((SidePanelKind::Logs(_), _)));
    let unlinked = LayoutInput { has_site_links: input.has_cut_site_links, ..input.clone() };
    let has_bars = matches!(input.side_panel, Some((SidePanelKind::SignedVotes, _)));
    detailed(
        input,
        !(has_logs && input.is_figure),
        if has_logs && !input.is_figure { LOG_TABLE_SCALE_MIN } else { READABLE_SCALE_MIN },
    )
    .or_else(|| detailed(input, false, READABLE_SCALE_MIN))
    .or_else(|| detailed(&unlinked, false, READABLE_SCALE_MIN))
    .or_else(|| has_bars.then(|| best_grid_layout(input, true, None, READABLE_SCALE_MIN))?)
    .or_else(|| best_grid_layout(input, false, None, 0.01))
}

/// Returns the best grid layout for a level of detail, or `None` if every grid needs a zoom below `minimum`.
fn best_grid_layout(
    input: &LayoutInput,
    has_side_panel: bool,
    rows: Option<usize>,
    mut minimum: f64,
) -> Option<ScenePositions> {
    let count = input.sites.len() + usize::from(!nodes_without_site(input).is_empty());
    let largest = input
        .sites
        .iter()
        .map(|(nodes, _)| nodes.len())
        .fold(nodes_without_site(input).len().max(1), usize::max);
    let square = |count: usize| (count - 1).isqrt() + 1;
    // In one row or column, the link between the outer boxes would run through the others.
    let has_links = count > 2 && input.has_site_links;
    let boxes_per_row = if has_links { [square(count), 2, 2] } else { [count, square(count), 1] };
    let usual = if largest <= 3 { 3 } else { square(largest) };
    let first = usize::from(
        input.size.0 < NARROW_WIDTH_PX || input.is_figure && !(has_side_panel && input.side_panel.is_some()),
    );
    let mut found = None;
    for boxes_per_row in boxes_per_row {
        for members_per_row in
            [(input.groups.len() == 1).then_some(usual), Some(2), Some(1), Some(largest + 1)]
        {
            for main_axis in [first, 1 - first] {
                let zooms = std::iter::successors(Some(input.zoom_max), |zoom| Some(zoom * ZOOM_STEP));
                let fit = |zoom| {
                    arrange_grid(
                        input,
                        input.empty_layout(zoom, rows),
                        has_side_panel,
                        SiteGrid { boxes_per_row, members_per_row, main_axis },
                    )
                };
                if let Some(positions) = zooms.take_while(|zoom| *zoom >= minimum).find_map(fit) {
                    // A row for each group keeps its quorums clear of other nodes.
                    minimum = positions.zoom
                        * positions.sizes.scale
                        * GRID_SWITCH_ZOOM_GAIN
                        * if members_per_row.is_none() { GRID_SWITCH_ZOOM_GAIN } else { 1.0 };
                    found = Some(positions);
                }
            }
        }
        // A figure is clearest with its boxes side by side.
        if input.is_figure && rows.is_some() && found.is_some() {
            break;
        }
    }
    found
}

fn nodes_without_site(input: &LayoutInput) -> NodeSet {
    input
        .sites
        .iter()
        .fold(NodeSet::full(input.name_widths_and_weights.len()), |rest, (nodes, _)| rest.minus(*nodes))
}

/// Returns the combined size of items stacked along an axis with `gap` between them.
fn stacked_size(sizes: &mut dyn Iterator<Item = Vec2>, axis: usize, gap: f64) -> Vec2 {
    let joined = sizes.reduce(|mut all, size| {
        (all[axis], all[1 - axis]) = (all[axis] + gap + size[axis], all[1 - axis].max(size[1 - axis]));
        all
    });
    joined.unwrap_or_default()
}

fn row_size(member_cells: &[MemberCell]) -> Vec2 {
    stacked_size(&mut member_cells.iter().map(|(_, cell, _)| *cell), 0, 0.0)
}

/// Builds the site boxes at their minimum sizes, and sets the sizes of the nodes.
fn build_site_boxes(
    input: &LayoutInput,
    positions: &mut ScenePositions,
    columns: Option<usize>,
    has_chips: bool,
) -> Vec<SiteBoxLayout> {
    let (sizes, mut member_cells) = (positions.sizes, Vec::new());
    for group_input in &input.groups {
        let has_chips = has_chips && !group_input.nodes.and(input.nodes_with_logs).is_empty();
        let ([_, height], y_offset) = input.size_group_nodes(group_input, positions, false, has_chips);
        for node in group_input.nodes.iter() {
            let words = if positions.uses_plain_circles {
                0.0
            } else {
                (SERVER_WIDTH_EM_MIN + group_input.card_rows.min(1) as f64) * sizes.font
            };
            let width = (positions.node_bounds(node).w + 8.0 * sizes.scale).max(words);
            member_cells.push((node, (SiteMember::Node(node), [width, height], y_offset)));
        }
    }
    for (client, home) in input.client_home_nodes.iter().enumerate().take(positions.clients.len()) {
        let cell = [sizes.client.0 + 22.0, sizes.client.1 + 6.0];
        member_cells.extend(home.map(|home| (home, (SiteMember::Client(client), cell, 0.0))));
    }
    let site_box = |site, nodes: NodeSet, name: f64| {
        let member_cells: Vec<MemberCell> = member_cells
            .iter()
            .filter(|(node, _)| nodes.contains(*node))
            .map(|(_, member_cell)| *member_cell)
            .collect();
        let count = member_cells.len().max(1);
        let group = |(member, ..): &MemberCell| match member {
            SiteMember::Node(node) => {
                input.groups.iter().position(|group_input| group_input.nodes.contains(*node))
            }
            SiteMember::Client(_) => None,
        };
        let mut rows: Vec<Vec<MemberCell>> = Vec::new();
        for (place, member_cell) in member_cells.iter().enumerate() {
            let is_first = match columns {
                Some(columns) => place.is_multiple_of(count.div_ceil(count.div_ceil(columns))),
                None => {
                    place == 0
                        || group(member_cell).is_some()
                            && group(member_cell) != group(&member_cells[place - 1])
                }
            };
            rows.extend(is_first.then(Vec::new));
            match (columns.or(group(member_cell)), &mut rows[..]) {
                // Place clients before the servers.
                (None, [first, ..]) => first.insert(0, *member_cell),
                (Some(_), [.., last]) => last.push(*member_cell),
                (_, []) => {}
            }
        }
        let [width, height] = stacked_size(&mut rows.iter().map(|row| row_size(row)), 1, 0.0);
        let title = name * (sizes.font + 1.0) + 2.0 * sizes.box_padding;
        let size = [
            (width + sizes.box_padding / 2.0).max(title),
            sizes.title_height + height + sizes.box_padding / 2.0,
        ];
        SiteBoxLayout { site, nodes, rows, size }
    };
    let sites =
        input.sites.iter().enumerate().map(|(site, (nodes, name))| site_box(Some(site), *nodes, *name));
    sites
        .chain(
            Some(site_box(None, nodes_without_site(input), 0.0))
                .filter(|site_box| !site_box.nodes.is_empty()),
        )
        .collect()
}

/// Fills in the positions of an empty layout, or returns `None` if the grid does not fit.
fn arrange_grid(
    input: &LayoutInput,
    mut positions: ScenePositions,
    has_side_panel: bool,
    grid: SiteGrid,
) -> Option<ScenePositions> {
    let (sizes, SiteGrid { boxes_per_row, members_per_row, main_axis }) = (positions.sizes, grid);
    // A figure has a legend for its chips at the lower edge.
    let legend = if input.is_figure && !input.nodes_with_logs.is_empty() { 16.0 } else { 0.0 };
    let whole = [positions.size.0, positions.size.1 - legend].map(|length| length - 2.0 * MARGIN);
    let aside = input.side_panel.filter(|_| has_side_panel);
    positions.clients =
        vec![Rect::from_centre((0.0, 0.0), sizes.client); input.visible_client_count(&positions)];
    let mut site_boxes = build_site_boxes(input, &mut positions, members_per_row, aside.is_none());
    if boxes_per_row == 1 || boxes_per_row >= site_boxes.len() {
        // Keep each side's boxes adjacent, so that one partition line is enough.
        let is_first = |site_box: &SiteBoxLayout| {
            input.partition_sides.first().is_some_and(|side| !side.and(site_box.nodes).is_empty())
        };
        if let Some(apart) =
            site_boxes.iter().position(|site_box| is_first(site_box) != is_first(&site_boxes[0]))
        {
            let side = is_first(&site_boxes[0]);
            let later: Vec<SiteBoxLayout> =
                site_boxes.extract_if(apart.., |site_box| is_first(site_box) != side).collect();
            site_boxes.extend(later);
        }
    }
    let free: Vec<usize> =
        (0..positions.clients.len()).filter(|client| input.client_home_nodes[*client].is_none()).collect();
    let client = [sizes.client.0 + 22.0, sizes.client.1 + 8.0];
    let before = stacked_size(&mut free.iter().map(|_| client), 1 - main_axis, 0.0);
    let logs = aside.map(|(kind, rows)| {
        side_panel_block(kind, rows, input, &sizes, main_axis, whole[1 - main_axis] - 10.0).cell_size
    });
    let after = logs.map_or(0.0, |logs| logs[main_axis] + [24.0, 8.0][main_axis]);
    if before[1 - main_axis].max(logs.unwrap_or_default()[1 - main_axis]) > whole[1 - main_axis] {
        return None;
    }
    let mut room = whole;
    room[main_axis] -= before[main_axis] + after;
    let footer_height = place_group_footers(input, &mut positions, room[0])?;
    // Leave room for labels below the boxes.
    let below = if input.is_figure && !positions.uses_plain_circles { 2.4 * sizes.font } else { 0.0 };
    room[1] -= footer_height + below;
    let (mut size, gap) = distribute_spare_room(input, &mut site_boxes, boxes_per_row, room, sizes.scale)?;
    size = [if footer_height > 0.0 { room[0] } else { size[0] }, size[1] + below + footer_height];
    let mut corner = [0, 1].map(|axis| MARGIN + (whole[axis] - size[axis]) / 2.0);
    corner[main_axis] += (before[main_axis] - after) / 2.0;
    let apart = ((corner[main_axis] - before[main_axis] - MARGIN) / 2.0).min(40.0);
    let point = |along: f64, across: f64| {
        let across = across + MARGIN + whole[1 - main_axis] / 2.0;
        if main_axis == 0 { (along, across) } else { (across, along) }
    };
    for (place, own) in free.iter().enumerate() {
        let across = (place as f64 + 0.5) * client[1 - main_axis] - before[1 - main_axis] / 2.0;
        positions.clients[*own] = Rect::from_centre(
            point(corner[main_axis] - apart - client[main_axis] / 2.0, across),
            sizes.client,
        );
    }
    let end = corner[main_axis] + size[main_axis] + after + apart;
    positions.side_panel =
        logs.map(|logs| Rect::from_centre(point(end - logs[main_axis] / 2.0, 0.0), logs.into()));
    let mut top = corner[1];
    for row in site_boxes.chunks(boxes_per_row) {
        let [width, height] = stacked_size(&mut row.iter().map(|site_box| site_box.size), 0, gap[0]);
        let mut left = corner[0] + (size[0] - width) / 2.0;
        for site_box in row {
            place_site_box(site_box, (left, top), height, &mut positions);
            left += site_box.size[0] + gap[0];
        }
        top += height + gap[1];
    }
    for foot in &mut positions.groups {
        (foot.x, foot.y) = (foot.x + corner[0], foot.y + corner[1] + size[1] - footer_height);
    }
    Some(positions)
}

/// Places the footers of replicated groups side by side, starting at the origin, and returns their height. Other
/// groups get an empty area.
fn place_group_footers(input: &LayoutInput, positions: &mut ScenePositions, room: f64) -> Option<f64> {
    let (sizes, mut left, mut highest) = (positions.sizes, 0.0, 0.0);
    let width = room / input.groups.iter().filter(|group_input| group_input.footer_rows > 0).count() as f64;
    for group_input in &input.groups {
        let (rows, mut area) = (group_input.footer_rows.min(positions.card_rows_max), Rect::default());
        if rows > 0 {
            if width < 14.0 * sizes.font {
                return None;
            }
            let height = rows as f64 * (sizes.row_height + 3.0)
                + sizes.box_padding
                + if group_input.has_title { sizes.title_height } else { 0.0 };
            area = Rect::from_centre(
                (left + width / 2.0, 10.0 + height / 2.0),
                ((width - 8.0).min(360.0), height),
            );
            (left, highest) = (left + width, f64::max(highest, height + 20.0));
        }
        positions.groups.push(area);
    }
    Some(highest)
}

/// Distributes spare room among the boxes and gaps. Returns the total size and the gap sizes, or `None` if the
/// boxes do not fit.
fn distribute_spare_room(
    input: &LayoutInput,
    site_boxes: &mut [SiteBoxLayout],
    boxes_per_row: usize,
    room: Vec2,
    scale: f64,
) -> Option<(Vec2, Vec2)> {
    let measure = |site_boxes: &[SiteBoxLayout], gap: Vec2| {
        let row =
            |row: &[SiteBoxLayout]| stacked_size(&mut row.iter().map(|site_box| site_box.size), 0, gap[0]);
        stacked_size(&mut site_boxes.chunks(boxes_per_row).map(row), 1, gap[1])
    };
    // The gap between two boxes holds a partition line, or their link and its latency.
    let minimum = if input.has_site_links { [64.0, 32.0] } else { [22.0, 22.0] }.map(|length| length * scale);
    let size = measure(site_boxes, minimum);
    let counts = [boxes_per_row.min(site_boxes.len()), site_boxes.len().div_ceil(boxes_per_row)];
    let spare = [0, 1].map(|axis| (room[axis] - size[axis]) / counts[axis] as f64);
    if spare[0].min(spare[1]) < 0.0 {
        return None;
    }
    site_boxes.iter_mut().for_each(|site_box| site_box.size[0] += (spare[0] * 0.65).min(70.0));
    let gap = [minimum[0] + (spare[0] * 0.35).min(40.0), minimum[1] + spare[1].min(36.0)];
    Some((measure(site_boxes, gap), gap))
}

/// Positions a site box and its members, given the box's top-left corner.
fn place_site_box(site_box: &SiteBoxLayout, (left, top): Point, height: f64, positions: &mut ScenePositions) {
    let mut y = top + positions.sizes.title_height;
    for row in &site_box.rows {
        let [width, height] = row_size(row);
        let spare = (site_box.size[0] - width) / row.len() as f64;
        let mut x = left;
        for (member, [own, _], y_offset) in row {
            let area = match member {
                SiteMember::Node(node) => &mut positions.node_shapes[node.index()].0,
                SiteMember::Client(client) => &mut positions.clients[*client],
            };
            (area.x, area.y) = (x + (own + spare) / 2.0, y + height / 2.0 + y_offset);
            x += own + spare;
        }
        y += height;
    }
    let area = Rect::from_corners((left, top), (left + site_box.size[0], top + height));
    positions.sites.extend(site_box.site.map(|site| (site, area)));
}
