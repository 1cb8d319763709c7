//! Well-known quorum systems.

use super::Expr;
use crate::model::{NODES_MAX, NodeId, NodeSet};

/// A well-known quorum system over consecutive nodes, starting at S1.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum WellKnownSystem {
    /// Nodes in rows: a complete row for reads, and one node of each row for writes.
    Grid {
        /// The number of rows.
        rows: usize,
        /// The number of nodes in each row.
        columns: usize,
    },
    /// A binary tree in which a quorum is a path from the root to a leaf. Paths from both children can replace a node.
    Tree {
        /// The number of levels.
        levels: usize,
    },
    /// Groups of groups: a majority of the groups, and a majority within each of them.
    Hierarchy {
        /// The number of groups on each level, down to the nodes.
        branches: Vec<usize>,
    },
    /// A crumbling wall, which has rows of any width. A quorum is one complete row plus one node from each row
    /// below it.
    Wall {
        /// The number of nodes in each row.
        rows: Vec<usize>,
    },
    /// A wheel, in which a quorum is either the hub S1 plus one other node, or all nodes except the hub.
    Wheel {
        /// The number of nodes.
        n: usize,
    },
    /// A projective plane, in which each line is a quorum. Any two lines intersect in one point.
    Plane {
        /// The number of points on a line, less one: 2 or 3.
        order: usize,
    },
    /// Two sites and a witness node. A quorum needs two of the three, where a site counts if a majority of its
    /// nodes do.
    Sites {
        /// The number of nodes in each site.
        n: usize,
    },
}

/// A named parameter of a well-known quorum system, which is either a number or a list of numbers.
#[derive(Clone, Copy, Debug)]
pub struct SystemParameter {
    /// The parameter's name in JSON.
    pub name: &'static str,
    /// Whether the parameter is a list.
    pub is_list: bool,
    /// The inclusive minimum and maximum for the parameter, or for each element if it is a list.
    pub range: (u32, u32),
}

const PARAMETER_MAX: u32 = NODES_MAX as u32;

const fn number_parameter(name: &'static str, least: u32, most: u32) -> SystemParameter {
    SystemParameter { name, is_list: false, range: (least, most) }
}

const fn list_parameter(name: &'static str) -> SystemParameter {
    SystemParameter { name, is_list: true, range: (1, PARAMETER_MAX) }
}

impl WellKnownSystem {
    /// The JSON name and parameters of each system. Parsers, serialisers and schemas are derived from this table.
    pub const KINDS: [(&'static str, &'static [SystemParameter]); 7] = [
        (
            "grid",
            &[number_parameter("rows", 1, PARAMETER_MAX), number_parameter("columns", 1, PARAMETER_MAX)],
        ),
        ("tree", &[number_parameter("levels", 1, 6)]),
        ("hierarchy", &[list_parameter("branches")]),
        ("wall", &[list_parameter("rows")]),
        ("wheel", &[number_parameter("n", 3, PARAMETER_MAX)]),
        ("plane", &[number_parameter("order", 2, 3)]),
        ("sites", &[number_parameter("n", 1, PARAMETER_MAX / 2)]),
    ];

    /// Creates the system at index `kind` of [`WellKnownSystem::KINDS`] from its parameter values.
    #[must_use]
    pub fn of(kind: usize, parts: &[Vec<usize>]) -> Self {
        let list = |place: usize| parts.get(place).cloned().unwrap_or_default();
        let one = |place: usize| list(place).first().copied().unwrap_or(1);
        match kind {
            0 => Self::Grid { rows: one(0), columns: one(1) },
            1 => Self::Tree { levels: one(0) },
            2 => Self::Hierarchy { branches: list(0) },
            3 => Self::Wall { rows: list(0) },
            4 => Self::Wheel { n: one(0) },
            5 => Self::Plane { order: one(0) },
            _ => Self::Sites { n: one(0) },
        }
    }

    /// Returns the index in [`WellKnownSystem::KINDS`] and the parameter values. This is the inverse of
    /// [`WellKnownSystem::of`].
    #[must_use]
    pub fn parts(&self) -> (usize, Vec<Vec<usize>>) {
        match self {
            Self::Grid { rows, columns } => (0, vec![vec![*rows], vec![*columns]]),
            Self::Tree { levels } => (1, vec![vec![*levels]]),
            Self::Hierarchy { branches } => (2, vec![branches.clone()]),
            Self::Wall { rows } => (3, vec![rows.clone()]),
            Self::Wheel { n } => (4, vec![vec![*n]]),
            Self::Plane { order } => (5, vec![vec![*order]]),
            Self::Sites { n } => (6, vec![vec![*n]]),
        }
    }

    /// The number of nodes.
    #[must_use]
    pub fn nodes(&self) -> usize {
        match self {
            Self::Grid { rows, columns } => rows * columns,
            Self::Tree { levels } => (1 << levels) - 1,
            Self::Hierarchy { branches } => branches.iter().fold(1, |nodes, own| nodes.saturating_mul(*own)),
            Self::Wall { rows } => rows.iter().sum(),
            Self::Wheel { n } => *n,
            Self::Plane { order } => order * order + order + 1,
            Self::Sites { n } => 2 * n + 1,
        }
    }

    /// The rules for reads and for writes.
    #[must_use]
    pub fn rules(&self) -> [Expr; 2] {
        if let Self::Grid { rows, columns } = self {
            let reads = self::grid_read_expr(*rows, *columns);
            return [reads.clone(), reads.dual()];
        }
        let both = self.coterie();
        [both.clone(), both]
    }

    /// Returns a rule whose quorums overlap each other, as well as all read and write quorums.
    #[must_use]
    pub(crate) fn coterie(&self) -> Expr {
        match self {
            Self::Grid { rows, columns } => grid_coterie_expr(*rows, *columns),
            Self::Tree { levels } => tree_expr(*levels),
            Self::Hierarchy { branches } => hierarchy_expr(branches),
            Self::Wall { rows } => crumbling_wall_expr(rows),
            Self::Wheel { n } => crumbling_wall_expr(&[1, n.saturating_sub(1).max(1)]),
            Self::Plane { order } => projective_plane_expr(*order),
            Self::Sites { n } => two_sites_with_witness_expr(*n),
        }
    }

    /// The nodes as they are drawn: rows of groups. The lines of a plane cannot be drawn as rows, so its nodes
    /// are a single group.
    #[must_use]
    pub fn groups(&self) -> Vec<Vec<NodeSet>> {
        let mut next = 0;
        let mut group = |size: usize| {
            next += size;
            (next - size..next).map(NodeId::at).collect::<NodeSet>()
        };
        match self {
            Self::Grid { rows, columns } => (0..*rows).map(|_| vec![group(*columns)]).collect(),
            Self::Tree { levels } => (0..*levels).map(|level| vec![group(1 << level)]).collect(),
            Self::Hierarchy { branches } => {
                let size = self.nodes() / branches.first().copied().unwrap_or(1).max(1);
                vec![(0..branches.first().copied().unwrap_or(1)).map(|_| group(size)).collect()]
            }
            Self::Wall { rows } => rows.iter().map(|width| vec![group(*width)]).collect(),
            Self::Wheel { n } => vec![vec![group(1)], vec![group(n.saturating_sub(1))]],
            Self::Plane { .. } => vec![vec![group(self.nodes())]],
            Self::Sites { n } => vec![vec![group(*n), group(*n)], vec![group(1)]],
        }
    }

    /// Lists the systems with exactly this many nodes, omitting duplicates and systems in which a single node is a
    /// quorum.
    #[must_use]
    pub fn of_size(nodes: usize) -> Vec<Self> {
        let mut systems = Vec::new();
        for rows in (2..=nodes / 2).filter(|rows| nodes.is_multiple_of(*rows)) {
            systems.push(Self::Grid { rows, columns: nodes / rows });
        }
        for group in (3..=nodes / 3).filter(|group| nodes.is_multiple_of(*group)) {
            systems.push(Self::Hierarchy { branches: vec![nodes / group, group] });
        }
        systems.extend((2..=6).map(|levels| Self::Tree { levels }));
        systems.extend([2, 3].map(|order| Self::Plane { order }));
        systems.extend((nodes >= 5 && nodes % 2 == 1).then_some(Self::Sites { n: nodes / 2 }));
        systems.extend((nodes >= 4).then_some(Self::Wheel { n: nodes }));
        // Make each row one node wider than the last, until the nodes run out.
        let (mut rows, mut left) = (Vec::new(), nodes);
        while left > rows.len() {
            rows.push(rows.len() + 1);
            left -= rows.len();
        }
        if let Some(last) = rows.last_mut() {
            *last += left;
        }
        // Taller walls have too many quorums to analyse quickly.
        systems.extend((3..10).contains(&rows.len()).then_some(Self::Wall { rows }));
        systems.retain(|system| system.nodes() == nodes && nodes <= NODES_MAX);
        // A tree of two levels is a majority of three.
        systems.retain(|system| *system != Self::Tree { levels: 2 });
        systems
    }
}

/// Returns an expression for each of the next `count` nodes, and advances `from`.
fn take_nodes(from: &mut usize, count: usize) -> Vec<Expr> {
    let first = *from;
    *from += count;
    (first..*from).map(|node| Expr::Node(NodeId::at(node))).collect()
}

/// Nodes in rows and columns, where one complete row is a quorum. The dual rule needs one node of each row
/// (Cheung, Ammar, Ahamad 1992).
fn grid_read_expr(rows: usize, columns: usize) -> Expr {
    let mut next = 0;
    Expr::any((0..rows).map(|_| Expr::all(take_nodes(&mut next, columns))).collect())
}

/// Builds the grid rule that requires a complete row plus one node from each other row. Its quorums overlap each
/// other and the grid's read and write quorums.
fn grid_coterie_expr(rows: usize, columns: usize) -> Expr {
    let row = |row: usize| (0..columns).map(move |column| Expr::Node(NodeId::at(row * columns + column)));
    let around = |whole: usize| {
        let others = (0..rows).filter(|other| *other != whole).map(|other| Expr::any(row(other).collect()));
        Expr::all(row(whole).chain(others).collect())
    };
    Expr::any((0..rows).map(around).collect())
}

/// A binary tree with this number of levels, where a path from the root to a leaf is a quorum. If a node on
/// the path is down, paths from both of its children replace it (Agrawal, El Abbadi 1991). So each level
/// needs two of three: the node, the left subtree, the right subtree.
fn tree_expr(levels: usize) -> Expr {
    fn subtree_expr(node: usize, levels: usize) -> Expr {
        let own = Expr::Node(NodeId::at(node));
        if levels == 1 {
            return own;
        }
        Expr::majority(vec![
            own,
            subtree_expr(2 * node + 1, levels - 1),
            subtree_expr(2 * node + 2, levels - 1),
        ])
    }
    subtree_expr(0, levels)
}

/// Nested groups: a majority of the groups, and within each of them a majority of its subgroups, down to
/// the nodes (Kumar 1991).
fn hierarchy_expr(branches: &[usize]) -> Expr {
    fn group_expr(branches: &[usize], next: &mut usize) -> Expr {
        match branches {
            [] => Expr::all(take_nodes(next, 1)),
            [own, inner @ ..] => Expr::majority((0..*own).map(|_| group_expr(inner, next)).collect()),
        }
    }
    group_expr(branches, &mut 0)
}

/// Rows of any widths: a quorum is one complete row, and one node of each row below it (Peleg, Wool 1997).
fn crumbling_wall_expr(rows: &[usize]) -> Expr {
    let mut next = 0;
    let rows: Vec<Vec<Expr>> = rows.iter().map(|width| take_nodes(&mut next, *width)).collect();
    // From the lowest row up: this row with one node of each lower row, or a quorum that begins further down.
    let mut wall: Option<(Expr, Vec<Expr>)> = None;
    for row in rows.into_iter().rev() {
        let (inner, mut below) = wall.map_or((None, Vec::new()), |(inner, below)| (Some(inner), below));
        let own = Expr::all(row.iter().cloned().chain(below.iter().cloned()).collect());
        below.push(Expr::any(row));
        wall = Some((Expr::any(std::iter::once(own).chain(inner).collect()), below));
    }
    wall.map_or_else(|| Expr::any(take_nodes(&mut next, 1)), |(wall, _)| wall)
}

/// The points of a projective plane over the integers modulo a prime. A quorum is a line, and any two lines
/// meet in one point (Maekawa 1985).
fn projective_plane_expr(prime: usize) -> Expr {
    // The coordinates of each point, scaled such that the first nonzero one is 1. Lines
    // have the same coordinates.
    let mut points = vec![[0, 0, 1]];
    points.extend((0..prime).map(|z| [0, 1, z]));
    points.extend((0..prime * prime).map(|yz| [1, yz / prime, yz % prime]));
    let on = |line: &[usize; 3], point: &[usize; 3]| {
        line.iter().zip(point).map(|(a, b)| a * b).sum::<usize>() % prime == 0
    };
    let lines = points.iter().map(|line| {
        let own = points.iter().enumerate().filter(|(_, point)| on(line, point));
        Expr::all(own.map(|(node, _)| Expr::Node(NodeId::at(node))).collect())
    });
    Expr::any(lines.collect())
}

/// Two sites of `nodes` nodes each, and one witness elsewhere. A quorum needs two of these three; a site
/// counts with a majority of its nodes.
fn two_sites_with_witness_expr(nodes: usize) -> Expr {
    let mut next = 0;
    let mut site = || Expr::majority(take_nodes(&mut next, nodes));
    let (one, other) = (site(), site());
    Expr::majority(vec![one, other, Expr::all(take_nodes(&mut next, 1))])
}
