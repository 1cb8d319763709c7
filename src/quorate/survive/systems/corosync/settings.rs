//! Computes the effective votequorum options. corosync disables some conflicting options, and refuses to start with
//! others (`votequorum_readconfig`).

use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::check::invalid_value_error;
use crate::survive::model::options::OptionReader;
use crate::survive::model::{Cluster, Member};
use serde_json::Value;

const LAST_MAN_STANDING_WINDOW_MS_DEFAULT: u32 = 10_000;

/// The effective votequorum settings.
pub(super) struct VotequorumSettings {
    pub two_node: bool,
    pub wait_for_all: bool,
    pub last_man_standing: bool,
    pub last_man_standing_window_ms: u32,
    /// The candidate tie-breaker nodes if `auto_tie_breaker` is on. The first candidate that is a member breaks the
    /// tie.
    pub tie_breakers: Option<Vec<usize>>,
    /// Whether the tie-breakers are listed by ID, rather than given as `lowest` or `highest`.
    pub has_explicit_tie_breakers: bool,
    pub expected_votes: u128,
    pub device: Option<QuorumDevice>,
    /// Notes for the user about options that were implied or disabled.
    pub notes: Vec<LocalizedText>,
}

pub(super) struct QuorumDevice {
    pub node: usize,
    /// The nodes in order of preference. In a tie, the device votes for the side with the most preferred node.
    pub tie_break_order: Vec<usize>,
}

/// Returns the indices of the ring's nodes, sorted by ascending node ID.
pub(super) fn ring_nodes_by_id(cluster: &Cluster) -> Vec<usize> {
    let mut ring: Vec<usize> =
        (0..cluster.nodes.len()).filter(|node| !cluster.nodes[*node].arbiter).collect();
    ring.sort_by_key(|node| cluster.corosync_node_id(*node));
    ring
}

/// Parses an option that is `lowest`, `highest` or a list of node IDs. Returns the nodes in order of preference,
/// and whether they were listed by ID.
fn parse_tie_break_order(cluster: &Cluster, name: &str) -> Result<(Vec<usize>, bool), InputError> {
    let ring = ring_nodes_by_id(cluster);
    OptionReader(cluster).read(name, (ring.clone(), false), |place| {
        let ids: Vec<Option<u64>> = match place.value() {
            _ if place.str_or_empty() == "lowest" => return Ok((ring.clone(), false)),
            _ if place.str_or_empty() == "highest" => {
                return Ok((ring.iter().copied().rev().collect(), false));
            }
            Some(Value::String(text)) => text.split_whitespace().map(|id| id.parse().ok()).collect(),
            Some(Value::Array(ids)) => ids.iter().map(Value::as_u64).collect(),
            other => vec![other.and_then(Value::as_u64)],
        };
        let node =
            |id: Option<u64>| ring.iter().copied().find(|node| Some(cluster.corosync_node_id(*node)) == id);
        let nodes = ids.into_iter().map(node).collect::<Option<Vec<_>>>().filter(|nodes| !nodes.is_empty());
        Ok((nodes.ok_or_else(|| place.error(words!("`lowest`, `highest` or a node ID")))?, true))
    })
}

impl VotequorumSettings {
    pub(crate) fn from_cluster(cluster: &Cluster) -> Result<Self, InputError> {
        let ring = ring_nodes_by_id(cluster);
        if let Some(pair) = ring
            .windows(2)
            .find(|pair| cluster.corosync_node_id(pair[0]) == cluster.corosync_node_id(pair[1]))
        {
            let node = if cluster.nodes[pair[1]].id.is_some() { pair[1] } else { pair[0] };
            let expected = words!("a unique node ID");
            return Err(invalid_value_error(
                &format!("nodes[{node}].id"),
                cluster.corosync_node_id(node),
                expected,
            ));
        }
        let options = OptionReader(cluster);
        let two_node = options.flag("two_node")?;
        let implies_wait = two_node && !cluster.options.contains_key("wait_for_all");
        let expected = options.number("expected_votes", 0, 0, u32::MAX)?.into();
        let (tie_breakers, has_explicit_tie_breakers) =
            parse_tie_break_order(cluster, "auto_tie_breaker_node")?;
        let listed: u128 = cluster.nodes.iter().map(Member::effective_votes).sum();
        let started = cluster
            .nodes
            .iter()
            .filter(|node| node.started || node.is_down_after_joining)
            .map(Member::effective_votes)
            .sum();
        let mut settings = Self {
            two_node,
            wait_for_all: implies_wait || options.flag("wait_for_all")?,
            last_man_standing: options.flag("last_man_standing")?,
            last_man_standing_window_ms: options.number(
                "last_man_standing_window",
                LAST_MAN_STANDING_WINDOW_MS_DEFAULT,
                0,
                u32::MAX,
            )?,
            tie_breakers: options.flag("auto_tie_breaker")?.then_some(tie_breakers),
            has_explicit_tie_breakers,
            // corosync raises the expected votes to the number of votes that it has seen.
            expected_votes: u128::max(started, if expected == 0 { listed } else { expected }),
            device: None,
            notes: Vec::from_iter(implies_wait.then(|| words!("two_node implies wait_for_all."))),
        };
        settings.read_device(cluster, &ring)?;
        settings.disable_conflicting_options(cluster, ring.len(), listed)?;
        Ok(settings)
    }

    fn read_device(&mut self, cluster: &Cluster, ring: &[usize]) -> Result<(), InputError> {
        let algorithm =
            cluster.options.get("algorithm").and(Some(OptionReader(cluster).choice("algorithm")?));
        let (mut tie_break_order, _) = parse_tie_break_order(cluster, "tie_breaker")?;
        let mut devices = (0..cluster.nodes.len()).filter(|node| cluster.nodes[*node].arbiter);
        let Some(node) = devices.next() else {
            if algorithm.is_some() || cluster.options.contains_key("tie_breaker") {
                self.notes.push(words!(
                    "algorithm and tie_breaker have no effect without a quorum device. To add one, set `arbiter` on a node."
                ));
            }
            return Ok(());
        };
        if let Some(second) = devices.next() {
            let expected = words!("omitted, because corosync supports only one quorum device");
            return Err(invalid_value_error(&format!("nodes[{second}].arbiter"), true, expected));
        }
        let clashes = [
            ("two_node", self.two_node),
            ("last_man_standing", self.last_man_standing),
            ("auto_tie_breaker", self.tie_breakers.is_some()),
        ];
        if let Some((name, _)) = clashes.iter().find(|(_, is_set)| *is_set) {
            let expected = words!("disabled, because corosync cannot combine it with a quorum device");
            return Err(invalid_value_error(&format!("options.{name}"), true, expected));
        }
        let weighted = cluster.nodes.iter().position(|node| node.effective_votes() != 1);
        if let Some(index) = weighted.filter(|_| algorithm == Some("ffsplit")) {
            let expected = words!("1 when the algorithm is ffsplit");
            return Err(invalid_value_error(
                &format!("nodes[{index}].votes"),
                cluster.nodes[index].votes.to_json(),
                expected,
            ));
        }
        let (votes, usual) = (cluster.nodes[node].effective_votes(), ring.len().saturating_sub(1));
        if algorithm == Some("lms") && votes != usual as u128 {
            self.notes.push(words!(
                "With lms, the quorum device's default vote count is {usual}, but this device has {votes}.",
                usual,
                votes
            ));
        }
        tie_break_order.extend(ring);
        self.device = Some(QuorumDevice { node, tie_break_order });
        Ok(())
    }

    fn disable_conflicting_options(
        &mut self,
        cluster: &Cluster,
        ring: usize,
        listed: u128,
    ) -> Result<(), InputError> {
        if self.two_node && self.tie_breakers.is_some() {
            self.two_node = false;
            self.notes.push(words!("corosync disables two_node because auto_tie_breaker is set."));
        }
        if self.two_node && ring > 2 {
            self.notes.push(words!(
                "two_node is intended for two nodes, but it stays in effect with {ring} nodes. You should remove it.",
                ring
            ));
        }
        if self.tie_breakers.is_some() && listed % 2 == 1 && !self.wait_for_all {
            if self.last_man_standing {
                let expected = words!(
                    "enabled, because corosync requires it when auto_tie_breaker and last_man_standing are used with an odd number of votes"
                );
                return Err(invalid_value_error("options.wait_for_all", false, expected));
            }
            self.tie_breakers = None;
            self.notes.push(words!(
                "corosync disables auto_tie_breaker at startup, because the number of votes is odd and wait_for_all is not set."
            ));
        }
        if self.last_man_standing && cluster.nodes.iter().any(|node| node.effective_votes() > 1) {
            self.last_man_standing = false;
            self.notes
                .push(words!("corosync disables last_man_standing because a node has more than 1 vote."));
        }
        Ok(())
    }
}
