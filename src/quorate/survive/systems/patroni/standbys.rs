//! Determines which standbys must acknowledge a commit.

use crate::model::NodeSet;
use crate::survive::model::Member;
use crate::survive::systems::failover::nodes_where;

/// The set of synchronous standbys, whose members may be only partly known.
#[derive(Clone, Copy)]
pub(super) struct SyncStandbySet {
    pub known_members: NodeSet,
    /// The standbys that are or may be in the set.
    pub possible_members: NodeSet,
    pub size: usize,
}

impl SyncStandbySet {
    /// Selects up to `count` standbys, preferring earlier tiers. Within a tier, any may be selected.
    pub(crate) fn from_tiers(count: usize, tiers: &[NodeSet]) -> Self {
        let mut known_members = NodeSet::EMPTY;
        for tier in tiers {
            if known_members.len() == count {
                break;
            }
            let possible_members = known_members.or(*tier);
            if possible_members.len() > count {
                return Self { known_members, possible_members, size: count };
            }
            known_members = possible_members;
        }
        Self { known_members, possible_members: known_members, size: known_members.len() }
    }

    /// Returns the smallest number of synchronous standbys that can be in `nodes`, given that the set is only
    /// partly known.
    pub(crate) fn min_overlap(self, nodes: NodeSet) -> usize {
        self.known_members
            .and(nodes)
            .len()
            .max(self.size.saturating_sub(self.possible_members.minus(nodes).len()))
    }

    /// Returns the largest number of synchronous standbys that can be in `nodes`, given that the set is only partly
    /// known.
    pub(crate) fn max_overlap(self, nodes: NodeSet) -> usize {
        self.size - self.min_overlap(self.possible_members.minus(nodes))
    }
}

/// A value of PostgreSQL's `synchronous_standby_names`.
#[derive(Default)]
pub(super) struct StandbyNames {
    /// Whether any of the standbys may acknowledge a commit, rather than the first ones that are connected.
    pub is_quorum_based: bool,
    pub required_acks: usize,
    pub names: Vec<String>,
}

impl StandbyNames {
    pub(crate) const OPTION: &str = "synchronous_standby_names";

    pub(crate) fn parse(text: &str) -> Option<Self> {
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
            is_quorum_based: head.starts_with("any"),
            required_acks: count.trim().parse::<u16>().ok().filter(|count| *count > 0)?.into(),
            names: list.split(',').map(str::trim).map(name).collect::<Option<_>>()?,
        })
    }

    /// Formats the value in PostgreSQL's syntax.
    pub(crate) fn to_postgres_syntax(&self) -> String {
        let is_plain = |name: &str| name.chars().all(|c| c.is_ascii_alphanumeric() || matches!(c, '_' | '*'));
        let quote = |name: &String| if is_plain(name) { name.clone() } else { format!("\"{name}\"") };
        let list = self.names.iter().map(quote).collect::<Vec<_>>().join(", ");
        match (self.is_quorum_based, self.required_acks) {
            (false, 0 | 1) => list,
            (false, count) => format!("FIRST {count} ({list})"),
            (true, count) => format!("ANY {count} ({list})"),
        }
    }

    /// Returns the nodes that match the standby names, grouped into tiers from most to least preferred. A name that
    /// matches no node is a standby that is not connected.
    pub(crate) fn preference_tiers(&self, nodes: &[Member]) -> Vec<NodeSet> {
        let matching = |names: &[String]| {
            nodes_where(nodes, |node| {
                names.iter().any(|name| name == "*" || name.eq_ignore_ascii_case(&node.name))
            })
        };
        self.names.chunks(if self.is_quorum_based { usize::MAX } else { 1 }).map(matching).collect()
    }
}
