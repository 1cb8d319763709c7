//! Computes the positions of a scene's elements. Clients, node groups and the side panel form a row, or a column on
//! a phone. The layout uses scene units and picks the largest zoom at which nothing overlaps. If the scene does not
//! fit at zoom 1, elements shrink as far as legible text allows, then cards lose rows, and finally nodes become
//! plain circles.
//!
//! `www/first.js` duplicates this layout for the playground's initial diagram.

use super::aside::Aside;
use super::geometry::{LEGIBLE, Point, Rect, width};
use super::pattern::{self, Spot};
use super::{BUILDERS, Crew, DETAILED_MAX, Scene};
use crate::model::picture::{Body, Frame, Places as Pattern};
use crate::model::{NodeId, NodeSet};
use std::ops::RangeInclusive;

/// The diagram width in pixels below which the compact layout for phones is used.
pub(crate) const NARROW: f64 = 560.0;
/// Below this height in pixels, a narrow picture is not enlarged, because its labels need the room.
const LOW: f64 = 330.0;
/// The scale and the maximum height (in scene units) of a ring of nodes that is shrunk to leave room for the log table.
const SQUEEZED: (f64, f64) = (0.6, 150.0);
/// The maximum number of nodes for which plain circles still show full names.
const NAMED_MAX: usize = 9;
/// The minimum scale at which nodes are drawn with their state.
pub(super) const READABLE: f64 = 0.56;
/// The maximum width of a name before it is shortened, in ems.
pub(crate) const NAME_MAX: f64 = 12.5;
/// The minimum scale at which clients are drawn beside plain circles.
const WITH_CLIENTS: f64 = 0.3;
const DOT: f64 = 14.0;
/// The ratio between successive zoom levels when searching for a fit.
pub(super) const STEP: f64 = 0.96;
/// How many times larger the diagram must become before the layout switches from its preferred direction
/// (horizontal or vertical) to the other.
const TURN: f64 = 1.3;
/// The minimum width of the log table, in slots, if the scenario specifies initial logs.
const GIVEN_SLOTS: u8 = 9;
/// The margin at each edge of the diagram.
const MARGIN: f64 = 12.0;

/// The dimensions of the diagram's elements, in scene units.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Sizes {
    /// The factor by which the elements have been scaled down, at most 1.
    pub scale: f64,
    /// The font size of ordinary text.
    pub font: f64,
    /// The radius of a server.
    pub radius: f64,
    /// The width of a card, the height of its head, and that of a row.
    pub card: f64,
    pub head: f64,
    pub row: f64,
    /// The width and height of a log slot, including the gap beside it.
    pub slot: Point,
    /// The size of a client.
    pub client: Point,
    /// The height of a group's title.
    pub title: f64,
    pub inset: f64,
    pub bar: f64,
}

const WIDE: Sizes = Sizes {
    scale: 1.0,
    font: 15.0,
    radius: 34.0,
    card: 206.0,
    head: 40.0,
    row: 33.0,
    slot: (50.0, 48.0),
    client: (112.0, 84.0),
    title: 32.0,
    inset: 14.0,
    bar: 12.0,
};
const TIGHT: Sizes = Sizes {
    font: 13.5,
    radius: 25.0,
    card: 122.0,
    head: 42.0,
    row: 27.0,
    slot: (44.0, 30.0),
    client: (96.0, 62.0),
    ..WIDE
};

impl Sizes {
    /// Scales the sizes down. Elements that contain text only shrink as far as the text stays legible.
    fn shrunk(self, scale: f64) -> Self {
        let font = (self.font * scale).max(LEGIBLE);
        let of = |length: f64, letters: f64| (length * scale).max(letters * font);
        Self {
            scale,
            font,
            radius: of(self.radius, 1.6),
            card: of(self.card, 9.0),
            head: of(self.head, 2.66),
            row: of(self.row, 1.95),
            slot: (of(self.slot.0, 2.8), of(self.slot.1, 1.9)),
            client: (of(self.client.0, 6.6), of(self.client.1, 4.5)),
            title: of(self.title, 1.9),
            inset: self.inset * scale,
            bar: of(self.bar, 0.8),
        }
    }
}

/// How much of a scene is drawn.
#[derive(Clone, Copy)]
struct Detail {
    has_aside: bool,
    /// Whether the ring of nodes may be flattened, and the clients moved into any free space, to make room for the
    /// log table.
    is_squeezed: bool,
    /// The maximum number of rows per card, or `None` to draw nodes as plain circles.
    rows: Option<usize>,
}

/// The properties of a scene that determine its layout.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Needs {
    /// The size of the diagram in pixels.
    pub(super) size: Point,
    pub(super) zoom: f64,
    pub(super) groups: Vec<Need>,
    /// For each node, the width of its name at font size 1, and its weight if that is shown.
    pub(super) nodes: Vec<(f64, u8)>,
    /// For each client, the nodes on its side of a partition.
    pub(super) clients: Vec<NodeSet>,
    /// The kind of side panel and its number of rows.
    pub(super) aside: Option<(Beside, usize)>,
    pub(super) sides: Vec<NodeSet>,
    /// The nodes of each site, and the width of its name at font size 1.
    pub(super) sites: Vec<(NodeSet, f64)>,
    /// For each client, the node at whose site it is drawn.
    pub(super) homes: Vec<Option<NodeId>>,
    /// The nodes whose last entries are shown as chips if there is no room for the log table.
    pub(super) with_logs: NodeSet,
    /// Whether links are drawn between the sites.
    pub(super) has_trunks: bool,
    /// Whether any link between sites is cut without a partition line to show it.
    pub(super) has_cuts: bool,
    pub(super) is_figure: bool,
    pub(super) has_voters: bool,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Beside {
    /// The log table, with its minimum width in slots.
    Logs(u8),
    Chosen,
    Levels,
    Stakes,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Need {
    pub(super) nodes: NodeSet,
    pub(super) body: Body,
    pub(super) pattern: Pattern,
    pub(super) is_boxed: bool,
    pub(super) has_title: bool,
    /// The largest number of card rows that any member has.
    pub(super) rows: usize,
    pub(super) bars: usize,
    pub(super) foot: usize,
}

/// The computed positions and sizes of all elements in a scene.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Places {
    /// The number of pixels per scene unit. All other lengths are in scene units.
    pub zoom: f64,
    pub size: Point,
    pub sizes: Sizes,
    pub is_tight: bool,
    /// Whether the nodes are plain circles.
    pub is_plain: bool,
    /// The maximum number of rows in a card or a group's footer.
    pub rows: usize,
    /// The bounds and shape of each node.
    pub bodies: Vec<(Rect, Body)>,
    /// The bounds of each group, including its title and footer.
    pub groups: Vec<Rect>,
    /// The boxes of the sites, each with the index of its site.
    pub sites: Vec<(usize, Rect)>,
    pub clients: Vec<Rect>,
    pub aside: Option<Rect>,
    /// The segments of the line that separates the sides of a partition.
    pub wall: Vec<(Point, Point)>,
    pub is_wall_straight: bool,
}

/// One block in the layout's row or column: the clients, a node group or the side panel.
pub(super) struct Part {
    /// The position of each member in the unit square.
    points: Vec<Spot>,
    /// The space reserved for each member.
    pub cell: Spot,
    drop: f64,
    /// The padding to the left of and above the block's members, in scene units.
    before: Spot,
    after: Spot,
    /// The distance between the first and the last member, on each axis.
    span: Spot,
    /// The extra length along the layout's main axis that the block takes if there is enough room, in scene units.
    want: f64,
    gap: (f64, f64),
}

impl Part {
    /// Creates a block with a single member.
    fn single(cell: Spot, want: f64, gap: (f64, f64)) -> Self {
        Self {
            points: vec![[0.5; 2]],
            cell,
            drop: 0.0,
            before: [0.0; 2],
            after: [0.0; 2],
            span: [0.0; 2],
            want,
            gap,
        }
    }

    fn extent(&self, axis: usize) -> f64 {
        self.before[axis] + self.span[axis] + self.cell[axis] + self.after[axis]
    }
}

impl Needs {
    /// Collects the layout input for a diagram of `size` pixels. If `has_steppers` is set, each server has buttons
    /// below it.
    pub(crate) fn of(scene: &Scene, size: Point, zoom: f64, has_steppers: bool) -> Self {
        let need = |crew: &Crew| {
            let members = || crew.group.nodes.iter().filter_map(|node| scene.actors.get(node.index()));
            let bars = |actor: &super::Actor| actor.lines.iter().filter(|line| line.bar.is_some()).count();
            Need {
                nodes: crew.group.nodes,
                body: crew.group.body,
                pattern: crew.group.places.clone(),
                is_boxed: crew.group.frame != Frame::None,
                has_title: crew.title.is_some(),
                rows: members()
                    .map(|actor| actor.lines.len() + usize::from(actor.step.is_some()))
                    .fold(has_steppers.into(), usize::max),
                bars: members().map(bars).max().unwrap_or(0),
                foot: crew.lines.len() + usize::from(crew.log.is_some()),
            }
        };
        Self {
            size,
            zoom,
            groups: scene.groups.iter().map(need).collect(),
            nodes: scene
                .actors
                .iter()
                .map(|actor| (width(&actor.name, 1.0), actor.votes.as_ref().map_or(1, |_| actor.weight)))
                .collect(),
            clients: scene.clients.iter().map(|client| client.side).collect(),
            aside: match &scene.aside {
                Aside::Nothing => None,
                Aside::Logs(table) => {
                    Some((Beside::Logs(if table.is_given { GIVEN_SLOTS } else { 5 }), table.rows.len()))
                }
                Aside::Chosen(_) => Some((Beside::Chosen, 1)),
                Aside::Levels(..) => Some((Beside::Levels, 1)),
                Aside::Stakes(_) => Some((Beside::Stakes, 1)),
            },
            sides: scene.sides.iter().map(|side| side.nodes).collect(),
            sites: scene.sites.iter().map(|own| (own.site.nodes, width(&own.site.name, 1.0))).collect(),
            homes: scene.clients.iter().map(|client| client.home).collect(),
            with_logs: scene.tails.iter().map(|(node, _)| *node).collect(),
            has_trunks: !scene.trunks.is_empty(),
            has_cuts: scene.trunks.iter().any(|trunk| trunk.is_cut && !trunk.is_walled),
            is_figure: scene.is_figure,
            has_voters: scene.has_voters,
        }
    }

    /// Computes the layout with the most detail that is still legible.
    pub(crate) fn places(&self) -> Places {
        let by_sites = BUILDERS.get().filter(|_| !self.sites.is_empty()).and_then(|late| (late.plots)(self));
        let mut places = by_sites.or_else(|| self.by_groups()).unwrap_or_default();
        if let Some(late) = BUILDERS.get().filter(|_| places.bodies.len() == self.nodes.len()) {
            (late.partition)(&mut places, self);
        }
        places
    }

    fn by_groups(&self) -> Option<Places> {
        let fit = |has_aside: bool, rows: Option<usize>| {
            let (greatest, least) = match rows {
                None => (
                    if self.size.0 < NARROW { self.zoom } else { self.zoom.max(1.4) },
                    if has_aside { WITH_CLIENTS } else { 0.01 },
                ),
                Some(_) if self.nodes.len() > DETAILED_MAX => return None,
                Some(_) => (self.zoom, READABLE),
            };
            let is_low = self.size.0 < NARROW && self.size.1 < LOW;
            let greatest = if is_low { greatest.min(0.92) } else { greatest };
            self.fit(least..=greatest, Detail { has_aside, is_squeezed: false, rows })
        };
        let rows = self.groups.iter().map(|need| need.rows.max(need.foot)).fold(1, usize::max);
        let detailed = |has_aside| (1..=rows).rev().find_map(|rows| fit(has_aside, Some(rows)));
        // Stake bars stay readable for any number of nodes.
        let has_bars = matches!(self.aside, Some((Beside::Stakes, _)));
        let is_spare = self.aside.is_some() && !has_bars;
        // If the scenario specifies initial logs, they matter most, so the nodes lose their detail first.
        let with_given_logs = || self.has_given_logs().then(|| fit(true, None))?;
        detailed(true)
            .or_else(|| self.squeezed())
            .or_else(|| with_given_logs().filter(|places| places.sizes.scale >= READABLE))
            .or_else(|| is_spare.then(|| detailed(false))?)
            .or_else(|| has_bars.then(|| fit(true, None))?)
            .or_else(|| fit(false, None))
    }

    fn has_given_logs(&self) -> bool {
        matches!(self.aside, Some((Beside::Logs(GIVEN_SLOTS), _)))
    }

    /// Returns whether a ring of plain circles may be flattened to leave room for the initial logs.
    fn is_flat(&self, detail: Detail) -> bool {
        detail.has_aside && detail.rows.is_none() && self.has_given_logs()
    }

    /// Whether the scene is one ring of a few nodes, with at most two clients.
    fn is_small_ring(&self) -> bool {
        matches!(&self.groups[..], [only] if only.pattern == Pattern::Ring && (3..=5).contains(&only.nodes.len()))
            && self.clients.len() <= 2
    }

    /// Fits a small ring and its logs into a short diagram. Three nodes go above their logs, and more nodes go
    /// beside them.
    fn squeezed(&self) -> Option<Places> {
        let detail = Detail { has_aside: true, is_squeezed: true, rows: Some(1) };
        (self.is_small_ring() && matches!(self.aside, Some((Beside::Logs(..=5), _))))
            .then(|| self.fit_along(usize::from(self.nodes.len() == 3), SQUEEZED.0, detail))?
    }

    /// Lays out the scene at the largest zoom in `zooms` that fits. Uses a row, or a column in a portrait diagram,
    /// unless the other direction allows a much larger zoom.
    fn fit(&self, zooms: RangeInclusive<f64>, detail: Detail) -> Option<Places> {
        let main = usize::from(self.size.0 < NARROW && self.size.1 > 0.7 * self.size.0);
        let down_to = |main: usize, least: f64| {
            let all = std::iter::successors(Some(*zooms.end()), |zoom| Some(zoom * STEP));
            all.take_while(|zoom| *zoom >= least).find_map(|zoom| self.fit_along(main, zoom, detail))
        };
        let usual = down_to(main, *zooms.start());
        let least = usual.as_ref().map_or(*zooms.start(), |usual| usual.zoom * usual.sizes.scale * TURN);
        down_to(1 - main, least).or(usual)
    }

    /// Returns a layout with the element sizes for `zoom` but no positions yet. `card_rows_max` is `None` if nodes
    /// are drawn as plain circles.
    pub(super) fn blank(&self, zoom: f64, rows: Option<usize>) -> Places {
        let (zoom, scale) = (zoom.max(1.0), zoom.min(1.0));
        let size = (self.size.0 / zoom, self.size.1 / zoom);
        let is_tight = self.has_voters || self.size.0 < NARROW || self.size.1 < 330.0 * self.zoom;
        let mut sizes = if is_tight { TIGHT } else { WIDE }.shrunk(scale);
        let (is_plain, rows) = (rows.is_none(), rows.unwrap_or(0));
        if is_plain {
            sizes.radius = DOT * scale;
        } else if self.has_voters {
            // A circle holds two lines, and a log entry shows its epoch.
            sizes.radius = sizes.font * if self.size.0 < NARROW { 1.9 } else { 2.2 };
            sizes.slot.1 = sizes.slot.1.max(WIDE.slot.1 * scale);
        }
        if is_tight && self.size.0 >= NARROW {
            sizes.card *= 1.08;
        }
        let bodies = vec![(Rect::default(), Body::Server); self.nodes.len()];
        Places { zoom, size, sizes, is_tight, is_plain, rows, bodies, ..Places::default() }
    }

    /// Returns the number of clients that fit.
    pub(super) fn clients_shown(&self, places: &Places) -> usize {
        let most = if places.is_tight { 3 } else { 4 };
        if places.sizes.scale < WITH_CLIENTS { 0 } else { self.clients.len().min(most) }
    }

    fn fit_along(&self, main: usize, zoom: f64, detail: Detail) -> Option<Places> {
        let Detail { has_aside, is_squeezed, rows } = detail;
        let mut places = self.blank(zoom, rows);
        let (sizes, size, cross) = (places.sizes, [places.size.0, places.size.1], 1 - main);
        let (scale, room, clients) = (sizes.scale, size[cross] - 2.0 * MARGIN, self.clients_shown(&places));
        // On a phone, two clients have room in the corners above a ring.
        let in_corners = (main == 1 || is_squeezed) && self.is_small_ring() && !self.is_flat(detail);
        let mut parts = Vec::new();
        if clients > 0 && !in_corners {
            let cell = [sizes.client.0, sizes.client.1];
            let mut part = Part::single(cell, 0.0, if main == 0 { (20.0, 110.0) } else { (8.0, 50.0) });
            part.points = pattern::points(&Pattern::Line, clients, cross, clients);
            part.span[cross] = ((clients - 1) as f64 * (cell[cross] + 50.0)).min(room - cell[cross]);
            pattern::least_span(&part.points, cell, main, part.span[cross], false)?;
            parts.push(part);
        }
        let first = parts.len();
        for need in &self.groups {
            parts.push(self.group(need, &mut places, main, room, detail)?);
        }
        let aside = self.aside.filter(|_| has_aside);
        if let (Some((kind, rows)), Some(last)) = (aside, parts.last_mut()) {
            last.gap = if main == 0 { (30.0, 90.0) } else { (6.0, 24.0) };
            let is_short = kind == Beside::Logs(5) && (is_squeezed || self.groups.len() > 1);
            let kind = if is_short { Beside::Logs(4) } else { kind };
            parts.push(beside(kind, rows, self, &sizes, main, room));
        }
        let areas = spread(&mut parts, main, size, scale)?;
        let centre = |part: &Part, area: &Rect, point: &Spot| {
            let along =
                |axis: usize| part.before[axis] + part.cell[axis] / 2.0 + point[axis] * part.span[axis];
            (area.left() + along(0), area.top() + along(1) + part.drop)
        };
        if first > 0 {
            places.clients = parts[0]
                .points
                .iter()
                .map(|point| Rect::at(centre(&parts[0], &areas[0], point), sizes.client))
                .collect();
        } else {
            let y = areas[0].top() + sizes.client.1 / 2.0;
            let corners = [MARGIN + sizes.client.0 / 2.0, size[0] - MARGIN - sizes.client.0 / 2.0];
            places.clients =
                corners.into_iter().take(clients).map(|x| Rect::at((x, y), sizes.client)).collect();
        }
        for ((need, part), area) in self.groups.iter().zip(&parts[first..]).zip(&areas[first..]) {
            for (node, point) in need.nodes.iter().zip(&part.points) {
                let (body, _) = &mut places.bodies[node.index()];
                (body.x, body.y) = centre(part, area, point);
            }
            places.groups.push(*area);
        }
        places.aside = aside.and(areas.last().copied());
        if let Some(logs) = places.aside.as_mut().filter(|_| is_squeezed && main == 0) {
            // Place the clients above the logs.
            if logs.h + sizes.client.1 > room {
                return None;
            }
            logs.y += sizes.client.1 / 2.0;
            for (client, x) in places.clients.iter_mut().zip([logs.x + logs.w / 4.0, logs.x - logs.w / 4.0]) {
                (client.x, client.y) = (x, logs.top() - client.h / 2.0 - 6.0);
            }
        }
        Some(places)
    }

    /// Sets the sizes of a group's nodes. Returns the cell size for one member, and the node's vertical offset from
    /// the centre of its cell.
    pub(super) fn cell(
        &self,
        need: &Need,
        places: &mut Places,
        is_roomy: bool,
        has_chips: bool,
    ) -> (Spot, f64) {
        let sizes = places.sizes;
        let (scale, rows) = (sizes.scale, need.rows.min(places.rows));
        let body = if places.is_plain { Body::Server } else { need.body };
        let is_named = self.nodes.len() <= NAMED_MAX && scale >= READABLE;
        let mut cell: Spot = [0.0; 2];
        let weights = need.nodes.iter().map(|node| f64::from(self.nodes[node.index()].1.max(1)));
        let (lightest, heaviest) =
            weights.fold((f64::MAX, 1.0), |(least, most), own| (own.min(least), own.max(most)));
        for node in need.nodes.iter() {
            let (name, weight) = self.nodes[node.index()];
            // The area grows with the weight, as far as there is room.
            let weight = f64::from(weight.max(1));
            let whole_name = name.min(NAME_MAX) * LEGIBLE;
            let size = if places.is_plain {
                let wide =
                    if is_named { (name.min(7.0) * (LEGIBLE + 2.0) + 2.0).max(whole_name) } else { 0.0 };
                (wide.max(2.0 * sizes.radius), 2.0 * sizes.radius)
            } else if body == Body::Server {
                let most = if self.has_voters {
                    1.15
                } else if self.is_figure {
                    1.75
                } else {
                    1.45
                };
                let high = 2.0 * sizes.radius * (weight / lightest).sqrt().min(most);
                let wide = (name * (sizes.font + 2.0) + 20.0 * scale).min(10.0 * sizes.font);
                (high.max(wide).max(whole_name), high)
            } else {
                let rim = if body == Body::Storage { 24.0 } else { 6.0 };
                let high = sizes.head + rows as f64 * sizes.row + need.bars as f64 * sizes.bar + rim * scale;
                let wide = if is_roomy { sizes.card * 1.41 } else { sizes.card };
                let figure = if body == Body::Client { 1.5 * sizes.font } else { 0.0 };
                let head = whole_name + figure + if places.is_tight { 16.0 } else { 28.0 } * scale - 3.0;
                ((wide * (weight / heaviest).max(0.76)).max(8.0 * LEGIBLE).max(head), high)
            };
            places.bodies[node.index()] = (Rect::at((0.0, 0.0), size), body);
            cell = [cell[0].max(size.0), cell[1].max(size.1)];
        }
        // A server has a crown above it, and its role and chips below.
        let (above, below, beside) = match (places.is_plain, body == Body::Server) {
            (true, _) if is_named => (9.0 * scale, 2.0 * scale, 4.0 * scale),
            (true, _) => (2.0 * scale, 2.0 * scale, 4.0 * scale),
            (false, true) => {
                let lines =
                    if places.is_tight { 1.45 } else { 2.4 } + if rows > 0 || has_chips { 1.9 } else { 0.0 };
                (20.0 * scale, lines * sizes.font, 30.0 * scale)
            }
            (false, false) if self.is_figure => (4.0 * scale, 4.0 * scale, 14.0 * scale),
            (false, false) => (7.0 * scale, 7.0 * scale, 14.0 * scale),
        };
        ([cell[0] + beside, cell[1] + above + below], (above - below) / 2.0)
    }

    /// Sizes a group's nodes and returns its layout block, or `None` if it needs more than `room` across the main axis.
    fn group(
        &self,
        need: &Need,
        places: &mut Places,
        main: usize,
        room: f64,
        detail @ Detail { has_aside, is_squeezed, .. }: Detail,
    ) -> Option<Part> {
        let (sizes, cross, count) = (places.sizes, 1 - main, need.nodes.len());
        let scale = sizes.scale;
        let mut pattern = need.pattern.clone();
        // A ring of three nodes would leave no room for another group and the logs below it.
        let is_crowded =
            count == 3 && self.groups.len() == 2 && matches!(self.aside, Some((Beside::Logs(_), _)));
        if pattern == Pattern::Ring && (need.is_boxed || is_crowded) && main == 1 || count < 3 {
            pattern = Pattern::Line;
        }
        // In a figure, a few proposers or acceptors form a single line, with room for long values.
        let is_short = self.is_figure && count <= 3 && matches!(self.aside, Some((Beside::Chosen, _)));
        let is_roomy =
            places.is_tight && pattern == Pattern::Line && if main == 1 { count <= 2 } else { is_short };
        let has_chips = !has_aside && !need.nodes.and(self.with_logs).is_empty();
        let (cell, drop) = self.cell(need, places, is_roomy, has_chips);
        let inset = if need.is_boxed { sizes.inset } else { 0.0 };
        let foot = need.foot.min(places.rows) as f64 * (sizes.row + 3.0);
        let before = [inset, if need.has_title { sizes.title } else { inset }];
        let after = [inset, inset / 2.0 + foot];
        let room = if is_short && main == 0 { room + 1.5 * MARGIN } else { room };
        let across = room - before[cross] - after[cross] - cell[cross];
        let abreast = if is_short { count } else { (across / cell[cross]).max(0.0) as usize + 1 };
        let points = pattern::points(&pattern, count, cross, abreast);
        let is_ring = matches!(pattern, Pattern::Ring | Pattern::Wheel);
        let wanted = |axis: usize| match (is_ring, need.is_boxed) {
            (true, false) if is_squeezed && main == 0 => SQUEEZED.1,
            (true, false) => count as f64 * 80.0,
            (true, true) => count as f64 * 42.0,
            // Leave room for a label between two servers.
            (false, false) if need.body == Body::Server && count <= 3 => {
                pattern::spread(&points, axis, cell[axis] + 96.0)
            }
            (false, _) => pattern::spread(&points, axis, cell[axis] + 44.0),
        };
        let mut span = [0.0; 2];
        span[cross] = Some(wanted(cross).min(across)).filter(|span| *span >= 0.0)?;
        let least = pattern::least_span(&points, cell, main, span[cross], places.is_plain)?;
        let aspect = [0.8, if self.is_flat(detail) { 0.3 } else { 0.55 }][main];
        span[main] = if is_ring && !is_squeezed { least.max(span[cross] * aspect) } else { least };
        let roomy = if is_ring { (span[cross] * [1.35, 1.0][main]).max(least * 1.7) } else { wanted(main) };
        let gap = match (main, places.is_plain) {
            (_, true) => (16.0, 60.0),
            (0, false) if is_crowded => (50.0, 250.0),
            (0, false) => (110.0, 250.0),
            (_, false) => (34.0, 90.0),
        };
        let want = (roomy - span[main]).max(0.0);
        let mut part = Part { points, cell, drop, before, after, span, want, gap };
        if foot > 0.0 {
            // The footer has its own minimum width.
            let lacking = ([330.0 * scale, room][main] - part.extent(0)).max(0.0) / 2.0;
            (part.before[0], part.after[0]) = (inset + lacking, inset + lacking);
        }
        Some(part)
    }
}

/// Returns the layout block for the side panel.
pub(super) fn beside(
    kind: Beside,
    rows: usize,
    needs: &Needs,
    sizes: &Sizes,
    main: usize,
    room: f64,
) -> Part {
    let (slot, rows, font) = (sizes.slot, rows as f64, sizes.font);
    // A row of a log is at least as high as a chip.
    let low = 1.85 * font;
    let (cell, want) = match (kind, main) {
        (Beside::Logs(slots), 0) => {
            let high = (3.7 * font + rows * slot.1).min(room).max(3.7 * font + rows * low);
            // A long name takes no room from the slots.
            let surplus =
                needs.nodes.iter().fold(0.0, |most, (name, _)| (name.min(NAME_MAX) - 7.0).max(most));
            ([surplus * 2.0 * LEGIBLE + 3.7 * font + f64::from(slots) * slot.0, high], 4.0 * slot.0)
        }
        (Beside::Logs(_), _) => ([room.min(60.0 + 12.0 * slot.0), 3.2 * font + rows * low], rows * 8.0),
        (Beside::Chosen, 0) => ([8.5 * font, 96.0], 0.0),
        (Beside::Chosen, _) => ([220.0, 2.4 * font], 0.0),
        (Beside::Levels, 0) => ([260.0 * sizes.scale, room.min(320.0)], 140.0),
        (Beside::Levels, _) => ([room.min(480.0), 130.0], 60.0),
        (Beside::Stakes, 0) => ([20.0 * font, room.min(380.0)], 110.0),
        (Beside::Stakes, _) => ([room.min(480.0), 15.0 * font], 60.0),
    };
    Part::single(cell, want, (0.0, 0.0))
}

/// Gives every block and gap the same fraction of its preferred extra space. Returns the bounds of each block, or
/// `None` if they do not fit.
fn spread(parts: &mut [Part], main: usize, size: Spot, scale: f64) -> Option<Vec<Rect>> {
    parts.iter_mut().for_each(|part| part.gap.0 *= scale);
    parts.last_mut()?.gap = (0.0, 0.0);
    let least: f64 = parts.iter().map(|part| part.extent(main) + part.gap.0).sum();
    let wanted: f64 = parts.iter().map(|part| part.want + part.gap.1 - part.gap.0).sum();
    let spare = size[main] - 2.0 * MARGIN - least;
    if spare < 0.0 || parts.iter().any(|part| part.extent(1 - main) > size[1 - main]) {
        return None;
    }
    let share = (spare / wanted.max(1.0)).min(1.0);
    let mut at = MARGIN + (spare - share * wanted) / 2.0;
    let area = |part: &mut Part| {
        part.span[main] += share * part.want;
        let mut centre = size.map(|length| length / 2.0);
        centre[main] = at + part.extent(main) / 2.0;
        at += part.extent(main) + part.gap.0 + share * (part.gap.1 - part.gap.0);
        Rect::at((centre[0], centre[1]), (part.extent(0), part.extent(1)))
    };
    Some(parts.iter_mut().map(area).collect())
}

impl Places {
    /// Returns the bounds of the whole diagram.
    pub(crate) fn whole(&self) -> Rect {
        Rect::between((0.0, 0.0), self.size)
    }

    pub(crate) fn body(&self, node: NodeId) -> Rect {
        self.bodies.get(node.index()).map(|(body, _)| *body).unwrap_or_default()
    }

    /// Whether a node is a circle.
    pub(crate) fn is_round(&self, node: NodeId) -> bool {
        self.bodies.get(node.index()).is_some_and(|(_, body)| *body == Body::Server)
    }
}
