//! Determines which standbys must acknowledge a commit.

use crate::model::NodeSet;
use crate::survive::model::Member;
use crate::survive::systems::failover::select;

/// The set of synchronous standbys, whose members may be only partly known.
#[derive(Clone, Copy)]
pub(super) struct Selection {
    pub certain: NodeSet,
    /// The standbys that are or may be in the set.
    pub possible: NodeSet,
    pub size: usize,
}

impl Selection {
    /// Selects up to `count` standbys, preferring earlier tiers. Within a tier, any may be selected.
    pub fn of(count: usize, tiers: &[NodeSet]) -> Self {
        let mut certain = NodeSet::EMPTY;
        for tier in tiers {
            if certain.len() == count {
                break;
            }
            let possible = certain.or(*tier);
            if possible.len() > count {
                return Self { certain, possible, size: count };
            }
            certain = possible;
        }
        Self { certain, possible: certain, size: certain.len() }
    }

    /// Returns the smallest number of synchronous standbys that can be in `nodes`, given that the set is only
    /// partly known.
    pub fn fewest_in(self, nodes: NodeSet) -> usize {
        self.certain.and(nodes).len().max(self.size.saturating_sub(self.possible.minus(nodes).len()))
    }

    /// Returns the largest number of synchronous standbys that can be in `nodes`, given that the set is only partly
    /// known.
    pub fn most_in(self, nodes: NodeSet) -> usize {
        self.size - self.fewest_in(self.possible.minus(nodes))
    }
}

/// A value of PostgreSQL's `synchronous_standby_names`.
#[derive(Default)]
pub(super) struct StandbyNames {
    /// Whether any of the standbys may acknowledge a commit, rather than the first ones that are connected.
    pub is_any: bool,
    pub count: usize,
    pub names: Vec<String>,
}

impl StandbyNames {
    pub const OPTION: &str = "synchronous_standby_names";

    pub fn parse(text: &str) -> Option<Self> {
        let text = text.trim();
        if text.is_empty() {
            return Some(Self::default());
        }
        let (head, list) =
            text.strip_suffix(')').and_then(|rest| rest.split_once('(')).unwrap_or(("1", text));
        let head = head.to_ascii_lowercase();
        let count = head.strip_prefix("any").or_else(|| head.strip_prefix("first")).unwrap_or(&head);
        let name = |item: &str| {
            let is_plain = !item.is_empty() && !item.contains([' ', '"', '\'', '(', ')']);
            let quoted = item.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
            quoted.or_else(|| is_plain.then_some(item)).map(str::to_owned)
        };
        Some(Self {
            is_any: head.starts_with("any"),
            count: count.trim().parse::<u16>().ok().filter(|count| *count > 0)?.into(),
            names: list.split(',').map(str::trim).map(name).collect::<Option<_>>()?,
        })
    }

    /// Formats the value in PostgreSQL's syntax.
    pub fn text(&self) -> String {
        let is_plain = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '*'));
        let quote = |name: &String| if is_plain(name) { name.clone() } else { format!("\"{name}\"") };
        let list = self.names.iter().map(quote).collect::<Vec<_>>().join(", ");
        match (self.is_any, self.count) {
            (false, 0 | 1) => list,
            (false, count) => format!("FIRST {count} ({list})"),
            (true, count) => format!("ANY {count} ({list})"),
        }
    }

    /// Returns the nodes that match the standby names, grouped into tiers from most to least preferred. A name that
    /// matches no node is a standby that is not connected.
    pub fn tiers(&self, nodes: &[Member]) -> Vec<NodeSet> {
        let matching = |names: &[String]| {
            select(nodes, |node| {
                names.iter().any(|name| name == "*" || name.eq_ignore_ascii_case(&node.name))
            })
        };
        self.names.chunks(if self.is_any { usize::MAX } else { 1 }).map(matching).collect()
    }
}
