//! Lays out a scene that has sites. Each site is a box that contains its clients and its nodes from all groups. The
//! layout tries several grids and picks the one that allows the largest zoom.

use super::DETAILED_MAX;
use super::geometry::{Point, Rect};
use super::pattern::Spot;
use super::places::{Beside, NARROW, Needs, Places, READABLE, STEP, beside};
use crate::model::{NodeId, NodeSet};

/// The minimum scale at which the log table is shown alongside the sites.
const ROOMY: f64 = 0.72;
/// The margin at each edge of the diagram.
const MARGIN: f64 = 5.0;
/// How many times larger another arrangement of the site boxes must make the diagram before it replaces the best
/// arrangement so far.
const GAIN: f64 = 1.22;
/// The minimum width reserved for a server and its labels, in ems.
pub(crate) const SEAT: f64 = 6.2;

/// A candidate arrangement of the site boxes.
#[derive(Clone, Copy)]
struct Grid {
    /// The maximum number of site boxes in a row. `members_per_row` limits the rows inside a box, where `None`
    /// gives each node group its own row.
    abreast: usize,
    columns: Option<usize>,
    /// The axis (0 for x, 1 for y) along which the clients without a site, the site boxes and the log table are
    /// arranged.
    main: usize,
}

#[derive(Clone, Copy)]
enum Member {
    Node(NodeId),
    Client(usize),
}

/// A node or client in a site's box, the size of the grid cell reserved for it, and its vertical offset from the
/// cell's centre.
type Seat = (Member, Spot, f64);

/// The layout of one site's nodes and clients.
struct Plot {
    /// The index of the site; `None` for the nodes that have none.
    site: Option<usize>,
    nodes: NodeSet,
    rows: Vec<Vec<Seat>>,
    size: Spot,
}

/// Computes the layout with the most detail that is still legible.
pub(super) fn place(needs: &Needs) -> Option<Places> {
    let rows = needs.groups.iter().map(|need| need.rows.max(need.foot)).fold(1, usize::max);
    let rows = if needs.nodes.len() > DETAILED_MAX { 0 } else { rows };
    let detailed =
        |needs, has_aside, least| (1..=rows).rev().find_map(|rows| best(needs, has_aside, Some(rows), least));
    // Chips can replace the log table, but not the other side panels.
    let has_logs = matches!(needs.aside, Some((Beside::Logs(_), _)));
    let unlinked = Needs { has_trunks: needs.has_cuts, ..needs.clone() };
    let has_bars = matches!(needs.aside, Some((Beside::Stakes, _)));
    detailed(
        needs,
        !(has_logs && needs.is_figure),
        if has_logs && !needs.is_figure { ROOMY } else { READABLE },
    )
    .or_else(|| detailed(needs, false, READABLE))
    .or_else(|| detailed(&unlinked, false, READABLE))
    .or_else(|| has_bars.then(|| best(needs, true, None, READABLE))?)
    .or_else(|| best(needs, false, None, 0.01))
}

/// Returns the best grid layout for a level of detail, or `None` if every grid needs a zoom below `minimum`.
fn best(needs: &Needs, has_aside: bool, rows: Option<usize>, mut least: f64) -> Option<Places> {
    let count = needs.sites.len() + usize::from(!homeless(needs).is_empty());
    let largest =
        needs.sites.iter().map(|(nodes, _)| nodes.len()).fold(homeless(needs).len().max(1), usize::max);
    let square = |count: usize| (count - 1).isqrt() + 1;
    // In one row or column, the link between the outer boxes would run through the others.
    let has_links = count > 2 && needs.has_trunks;
    let abreast = if has_links { [square(count), 2, 2] } else { [count, square(count), 1] };
    let usual = if largest <= 3 { 3 } else { square(largest) };
    let first =
        usize::from(needs.size.0 < NARROW || needs.is_figure && !(has_aside && needs.aside.is_some()));
    let mut found = None;
    for abreast in abreast {
        for columns in [Some(usual).filter(|_| needs.groups.len() == 1), Some(2), Some(1), Some(largest + 1)]
        {
            for main in [first, 1 - first] {
                let zooms = std::iter::successors(Some(needs.zoom), |zoom| Some(zoom * STEP));
                let fit = |zoom| {
                    arrange(needs, needs.blank(zoom, rows), has_aside, Grid { abreast, columns, main })
                };
                if let Some(places) = zooms.take_while(|zoom| *zoom >= least).find_map(fit) {
                    // A row for each group keeps its quorums clear of other nodes.
                    least =
                        places.zoom * places.sizes.scale * GAIN * if columns.is_none() { GAIN } else { 1.0 };
                    found = Some(places);
                }
            }
        }
        // A figure is clearest with its boxes side by side.
        if needs.is_figure && rows.is_some() && found.is_some() {
            break;
        }
    }
    found
}

fn homeless(needs: &Needs) -> NodeSet {
    needs.sites.iter().fold(NodeSet::full(needs.nodes.len()), |rest, (nodes, _)| rest.minus(*nodes))
}

/// Returns the combined size of items stacked along an axis with `gap` between them.
fn stacked(sizes: &mut dyn Iterator<Item = Spot>, axis: usize, gap: f64) -> Spot {
    let joined = sizes.reduce(|mut all, size| {
        (all[axis], all[1 - axis]) = (all[axis] + gap + size[axis], all[1 - axis].max(size[1 - axis]));
        all
    });
    joined.unwrap_or_default()
}

fn row_size(seats: &[Seat]) -> Spot {
    stacked(&mut seats.iter().map(|(_, cell, _)| *cell), 0, 0.0)
}

/// Builds the site boxes at their minimum sizes, and sets the sizes of the nodes.
fn plots(needs: &Needs, places: &mut Places, columns: Option<usize>, has_chips: bool) -> Vec<Plot> {
    let (sizes, mut seats) = (places.sizes, Vec::new());
    for need in &needs.groups {
        let has_chips = has_chips && !need.nodes.and(needs.with_logs).is_empty();
        let ([_, high], drop) = needs.cell(need, places, false, has_chips);
        for node in need.nodes.iter() {
            let words = if places.is_plain { 0.0 } else { (SEAT + need.rows.min(1) as f64) * sizes.font };
            let wide = (places.body(node).w + 8.0 * sizes.scale).max(words);
            seats.push((node, (Member::Node(node), [wide, high], drop)));
        }
    }
    for (client, home) in needs.homes.iter().enumerate().take(places.clients.len()) {
        let cell = [sizes.client.0 + 22.0, sizes.client.1 + 6.0];
        seats.extend(home.map(|home| (home, (Member::Client(client), cell, 0.0))));
    }
    let plot = |site, nodes: NodeSet, name: f64| {
        let seats: Vec<Seat> =
            seats.iter().filter(|(node, _)| nodes.contains(*node)).map(|(_, seat)| *seat).collect();
        let count = seats.len().max(1);
        let group = |(member, ..): &Seat| match member {
            Member::Node(node) => needs.groups.iter().position(|need| need.nodes.contains(*node)),
            Member::Client(_) => None,
        };
        let mut rows: Vec<Vec<Seat>> = Vec::new();
        for (place, seat) in seats.iter().enumerate() {
            let is_first = match columns {
                Some(columns) => place.is_multiple_of(count.div_ceil(count.div_ceil(columns))),
                None => place == 0 || group(seat).is_some() && group(seat) != group(&seats[place - 1]),
            };
            rows.extend(is_first.then(Vec::new));
            match (columns.or(group(seat)), &mut rows[..]) {
                // Place clients before the servers.
                (None, [first, ..]) => first.insert(0, *seat),
                (Some(_), [.., last]) => last.push(*seat),
                (_, []) => {}
            }
        }
        let [wide, high] = stacked(&mut rows.iter().map(|row| row_size(row)), 1, 0.0);
        let title = name * (sizes.font + 1.0) + 2.0 * sizes.inset;
        let size = [(wide + sizes.inset / 2.0).max(title), sizes.title + high + sizes.inset / 2.0];
        Plot { site, nodes, rows, size }
    };
    let sites = needs.sites.iter().enumerate().map(|(site, (nodes, name))| plot(Some(site), *nodes, *name));
    sites.chain(Some(plot(None, homeless(needs), 0.0)).filter(|plot| !plot.nodes.is_empty())).collect()
}

/// Fills in the positions of an empty layout, or returns `None` if the grid does not fit.
fn arrange(needs: &Needs, mut places: Places, has_aside: bool, grid: Grid) -> Option<Places> {
    let (sizes, Grid { abreast, columns, main }) = (places.sizes, grid);
    // A figure has a legend for its chips at the lower edge.
    let legend = if needs.is_figure && !needs.with_logs.is_empty() { 16.0 } else { 0.0 };
    let whole = [places.size.0, places.size.1 - legend].map(|length| length - 2.0 * MARGIN);
    let aside = needs.aside.filter(|_| has_aside);
    places.clients = vec![Rect::at((0.0, 0.0), sizes.client); needs.clients_shown(&places)];
    let mut plots = plots(needs, &mut places, columns, aside.is_none());
    if abreast == 1 || abreast >= plots.len() {
        // Keep each side's boxes adjacent, so that one partition line is enough.
        let is_first = |plot: &Plot| needs.sides.first().is_some_and(|side| !side.and(plot.nodes).is_empty());
        if let Some(apart) = plots.iter().position(|plot| is_first(plot) != is_first(&plots[0])) {
            let side = is_first(&plots[0]);
            let later: Vec<Plot> = plots.extract_if(apart.., |plot| is_first(plot) != side).collect();
            plots.extend(later);
        }
    }
    let free: Vec<usize> =
        (0..places.clients.len()).filter(|client| needs.homes[*client].is_none()).collect();
    let client = [sizes.client.0 + 22.0, sizes.client.1 + 8.0];
    let before = stacked(&mut free.iter().map(|_| client), 1 - main, 0.0);
    let logs = aside.map(|(kind, rows)| beside(kind, rows, needs, &sizes, main, whole[1 - main] - 10.0).cell);
    let after = logs.map_or(0.0, |logs| logs[main] + [24.0, 8.0][main]);
    if before[1 - main].max(logs.unwrap_or_default()[1 - main]) > whole[1 - main] {
        return None;
    }
    let mut room = whole;
    room[main] -= before[main] + after;
    let feet = feet(needs, &mut places, room[0])?;
    // Leave room for labels below the boxes.
    let below = if needs.is_figure && !places.is_plain { 2.4 * sizes.font } else { 0.0 };
    room[1] -= feet + below;
    let (mut size, gap) = stretch(needs, &mut plots, abreast, room, sizes.scale)?;
    size = [if feet > 0.0 { room[0] } else { size[0] }, size[1] + below + feet];
    let mut corner = [0, 1].map(|axis| MARGIN + (whole[axis] - size[axis]) / 2.0);
    corner[main] += (before[main] - after) / 2.0;
    let apart = ((corner[main] - before[main] - MARGIN) / 2.0).min(40.0);
    let point = |along: f64, across: f64| {
        let across = across + MARGIN + whole[1 - main] / 2.0;
        if main == 0 { (along, across) } else { (across, along) }
    };
    for (place, own) in free.iter().enumerate() {
        let across = (place as f64 + 0.5) * client[1 - main] - before[1 - main] / 2.0;
        places.clients[*own] =
            Rect::at(point(corner[main] - apart - client[main] / 2.0, across), sizes.client);
    }
    let end = corner[main] + size[main] + after + apart;
    places.aside = logs.map(|logs| Rect::at(point(end - logs[main] / 2.0, 0.0), logs.into()));
    let mut top = corner[1];
    for row in plots.chunks(abreast) {
        let [wide, high] = stacked(&mut row.iter().map(|plot| plot.size), 0, gap[0]);
        let mut left = corner[0] + (size[0] - wide) / 2.0;
        for plot in row {
            settle(plot, (left, top), high, &mut places);
            left += plot.size[0] + gap[0];
        }
        top += high + gap[1];
    }
    for foot in &mut places.groups {
        (foot.x, foot.y) = (foot.x + corner[0], foot.y + corner[1] + size[1] - feet);
    }
    Some(places)
}

/// Places the footers of replicated groups side by side, starting at the origin, and returns their height. Other
/// groups get an empty area.
fn feet(needs: &Needs, places: &mut Places, room: f64) -> Option<f64> {
    let (sizes, mut left, mut highest) = (places.sizes, 0.0, 0.0);
    let wide = room / needs.groups.iter().filter(|need| need.foot > 0).count() as f64;
    for need in &needs.groups {
        let (rows, mut area) = (need.foot.min(places.rows), Rect::default());
        if rows > 0 {
            if wide < 14.0 * sizes.font {
                return None;
            }
            let high = rows as f64 * (sizes.row + 3.0)
                + sizes.inset
                + if need.has_title { sizes.title } else { 0.0 };
            area = Rect::at((left + wide / 2.0, 10.0 + high / 2.0), ((wide - 8.0).min(360.0), high));
            (left, highest) = (left + wide, f64::max(highest, high + 20.0));
        }
        places.groups.push(area);
    }
    Some(highest)
}

/// Distributes spare room among the boxes and gaps. Returns the total size and the gap sizes, or `None` if the
/// boxes do not fit.
fn stretch(
    needs: &Needs,
    plots: &mut [Plot],
    abreast: usize,
    room: Spot,
    scale: f64,
) -> Option<(Spot, Spot)> {
    let measure = |plots: &[Plot], gap: Spot| {
        let row = |row: &[Plot]| stacked(&mut row.iter().map(|plot| plot.size), 0, gap[0]);
        stacked(&mut plots.chunks(abreast).map(row), 1, gap[1])
    };
    // The gap between two boxes holds a partition line, or their link and its latency.
    let least = if needs.has_trunks { [64.0, 32.0] } else { [22.0, 22.0] }.map(|length| length * scale);
    let size = measure(plots, least);
    let counts = [abreast.min(plots.len()), plots.len().div_ceil(abreast)];
    let spare = [0, 1].map(|axis| (room[axis] - size[axis]) / counts[axis] as f64);
    if spare[0].min(spare[1]) < 0.0 {
        return None;
    }
    plots.iter_mut().for_each(|plot| plot.size[0] += (spare[0] * 0.65).min(70.0));
    let gap = [least[0] + (spare[0] * 0.35).min(40.0), least[1] + spare[1].min(36.0)];
    Some((measure(plots, gap), gap))
}

/// Positions a site box and its members, given the box's top-left corner.
fn settle(plot: &Plot, (left, top): Point, high: f64, places: &mut Places) {
    let mut y = top + places.sizes.title;
    for row in &plot.rows {
        let [wide, high] = row_size(row);
        let spare = (plot.size[0] - wide) / row.len() as f64;
        let mut x = left;
        for (member, [own, _], drop) in row {
            let area = match member {
                Member::Node(node) => &mut places.bodies[node.index()].0,
                Member::Client(client) => &mut places.clients[*client],
            };
            (area.x, area.y) = (x + (own + spare) / 2.0, y + high / 2.0 + drop);
            x += own + spare;
        }
        y += high;
    }
    let area = Rect::between((left, top), (left + plot.size[0], top + high));
    places.sites.extend(plot.site.map(|site| (site, area)));
}
