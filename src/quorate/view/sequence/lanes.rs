//! Chooses the lanes and their order.

use super::selection::{MessageSelection, only_drawn};
use super::{SequenceLane, SequenceScope};
use crate::model::picture::{Layout, NodeShape};
use crate::model::{ClientId, Fingerprint, NodeId, NodeSet, Op, RequestId, said};
use crate::rounds::{MessageRole, RoundResult, Rounds};
use crate::sim::{RecordFilter, RecordKind};
use crate::view::scene::clients::client_of;
use crate::view::scene::wording::SceneFormatter;
use std::hash::Hasher as _;

/// The maximum number of clients that get their own lanes. If there are more, all clients share one lane.
const CLIENTS_MAX: usize = 3;
/// The maximum number of nodes that get their own lanes.
const NODES_MAX: usize = 12;

pub(super) struct LaneAssignment {
    pub all: Vec<SequenceLane>,
    lane_by_node: Vec<Option<usize>>,
    /// The clients in the order of their lanes, which come first.
    clients: Vec<ClientId>,
    /// The nodes that only send requests, such as proposers. They represent their clients, which then get no lanes.
    pub requesters: NodeSet,
}

impl LaneAssignment {
    pub(super) fn new(
        words: &SceneFormatter,
        all: &Rounds,
        selection: &MessageSelection,
        scope: &SequenceScope,
    ) -> Self {
        let (run, lang) = (words.run, words.lang);
        let everyone = NodeSet::full(run.rule().nodes());
        let (mut busy, mut clients, mut history) =
            (scope.required_nodes, Vec::new(), vec![0; everyone.len()]);
        let kinds =
            [RecordKind::Call, RecordKind::Return, RecordKind::Crash, RecordKind::Pause, RecordKind::Resume];
        run.trace().first(scope.records.clone(), &RecordFilter::of(&kinds), &mut |_, record| {
            busy.insert(record.node);
            match client_of(record) {
                Some(client) if !clients.contains(&client) => clients.push(client),
                Some(_) => {}
                None => update_digest(&mut history[record.node.index()], record.at().0),
            }
            false
        });
        clients.sort_by_cached_key(|client| u64::from(client.0));
        for (_, message) in only_drawn(&all.messages, &selection.is_message_drawn) {
            busy = busy.or(NodeSet::only(message.from)).or(NodeSet::only(message.to));
        }
        for (_, round) in only_drawn(&all.rounds, &selection.is_round_drawn) {
            busy = busy.or(round.requesters);
        }
        let nodes = if scope.omits_idle_nodes && !busy.is_empty() { busy.and(everyone) } else { everyone };

        let requesters = dedicated_requesters(words);
        if !requesters.is_empty() {
            clients.clear();
        }
        let client_lanes = if clients.len() > CLIENTS_MAX { 1 } else { clients.len() };
        let is_operator = |client: &ClientId| {
            let mut own =
                (1..).map_while(|seq| run.history().operation_index(RequestId { client: *client, seq }));
            own.all(|index| {
                matches!(run.history().operations()[index as usize].command.op, Op::Reweigh { .. })
            })
        };
        let count =
            clients.iter().filter(|client| !is_operator(client)).count().max(run.plan().clients.len());
        let name = |client: &ClientId| match clients.len() > CLIENTS_MAX {
            true => said!(lang, "clients"),
            false if is_operator(client) => said!(lang, "operator"),
            false => words.client_name(client.0, count.max(usize::from(client.0))),
        };
        let lane = |name| SequenceLane {
            nodes: NodeSet::EMPTY,
            name,
            votes_label: String::new(),
            is_on_far_side: false,
        };
        let mut lanes: Vec<SequenceLane> = clients.iter().take(client_lanes).map(name).map(lane).collect();

        let room = scope.lanes_max.saturating_sub(client_lanes).clamp(3, NODES_MAX);
        let mut groups = if nodes.len() <= room {
            nodes.iter().map(NodeSet::only).collect()
        } else {
            merge_similar_nodes(words, all, selection, (nodes, scope.required_nodes), room.min(9), history)
        };
        // Alternate the requesters between the two sides of the voters.
        let rank = |group: &NodeSet| requesters.iter().position(|node| *group == NodeSet::only(node));
        let side = |group: &NodeSet| rank(group).map_or(1, |rank| 2 * (rank as u64 % 2));
        let first = |group: &NodeSet| group.iter().next().map_or(0, |node| u64::from(node.0));
        let listed =
            |group: &NodeSet| words.layout.groups.iter().position(|own| !own.nodes.and(*group).is_empty());
        groups.sort_by_cached_key(|group| {
            side(group) << 16 | (listed(group).unwrap_or(0) as u64) << 8 | first(group)
        });
        let mut lane_by_node = vec![None; everyone.len()];
        let has_weights = !words.spec.phases.is_empty() && run.plan().changes.is_empty();
        let are_unequal = has_weights
            && run.rule().phase_exprs().is_empty()
            && run.rule().weights().iter().any(|weight| *weight > 1);
        for nodes in groups {
            nodes.iter().for_each(|node| lane_by_node[node.index()] = Some(lanes.len()));
            let votes = Some(run.rule().weight(nodes)).filter(|votes| are_unequal && votes.0 > 0);
            let votes = votes.map(|votes| said!(lang, "{votes} votes", votes)).unwrap_or_default();
            lanes.push(SequenceLane {
                nodes,
                name: group_name(words, nodes),
                votes_label: votes,
                is_on_far_side: side(&nodes) == 2,
            });
        }
        Self { all: lanes, lane_by_node, clients, requesters }
    }

    pub(super) fn node_lane(&self, node: NodeId) -> Option<usize> {
        self.lane_by_node.get(node.index()).copied().flatten()
    }

    pub(super) fn client_lane(&self, client: ClientId) -> Option<usize> {
        let place = self.clients.iter().position(|own| *own == client)?;
        Some(if self.clients.len() > CLIENTS_MAX { 0 } else { place })
    }

    pub(super) fn has_multiple_nodes(&self, lane: usize) -> bool {
        self.all[lane].nodes.len() > 1
    }
}

/// Whether the clients of a protocol's servers are nodes, as those of a lock service are.
pub(crate) fn has_client_nodes(layout: &Layout) -> bool {
    layout.groups.iter().any(|group| group.body == NodeShape::Client)
}

/// The nodes that the protocol's layout sets apart as proposers, or as clients of its servers.
fn dedicated_requesters(words: &SceneFormatter) -> NodeSet {
    let voters = words.run.rule().voters();
    let groups = words.layout.groups.iter().enumerate().filter(|(place, group)| {
        let proposes = words.layout.chosen.is_some() && *place == 0 && group.nodes.and(voters).is_empty();
        proposes || group.body == NodeShape::Client
    });
    groups.fold(NodeSet::EMPTY, |all, (_, group)| all.or(group.nodes))
}

fn update_digest(digest: &mut u64, word: u64) {
    let mut next = Fingerprint::after(*digest);
    next.write_u64(word);
    *digest = next.finish();
}

/// Divides nodes into at most `room` lanes. Requesters get their own lanes, and other nodes share a lane if they
/// have the same faults and receive the same requests.
fn merge_similar_nodes(
    words: &SceneFormatter,
    all: &Rounds,
    selection: &MessageSelection,
    (nodes, shown): (NodeSet, NodeSet),
    room: usize,
    mut history: Vec<u64>,
) -> Vec<NodeSet> {
    let trace = words.run.trace();
    let drawn = || only_drawn(&all.rounds, &selection.is_round_drawn).rev().map(|(_, round)| round);
    let winners = drawn().filter(|round| round.tally().is_none_or(|tally| tally.result == RoundResult::Won));
    let mut own = NodeSet::EMPTY;
    for node in winners.chain(drawn()).filter_map(|round| round.requester()).chain(shown.iter()) {
        if own.len() < room / 2 && nodes.contains(node) {
            own.insert(node);
        }
    }
    for round in drawn().filter(|round| round.requester().is_none_or(|requester| own.contains(requester))) {
        // Refusals do not split a lane, because a few happen in most rounds and the lanes would keep changing.
        let requests = all.messages_of(round);
        let lost = requests
            .filter(|message| message.role == MessageRole::Request && message.loss_reason(trace).is_some());
        for node in lost.map(|message| message.to).collect::<NodeSet>().iter() {
            update_digest(&mut history[node.index()], round.start_record as u64);
        }
    }
    let mut groups: Vec<(u64, NodeSet)> = Vec::new();
    for node in nodes.minus(own).iter() {
        let mut digest = history[node.index()];
        update_digest(
            &mut digest,
            words.layout.groups.iter().position(|group| group.nodes.contains(node)).unwrap_or(0) as u64,
        );
        match groups.iter_mut().find(|(known, _)| *known == digest) {
            Some((_, group)) => _ = group.insert(node),
            None => groups.push((digest, NodeSet::only(node))),
        }
    }
    groups.sort_by_cached_key(|(_, group)| u64::MAX - group.len() as u64);
    let mut groups: Vec<NodeSet> = groups.into_iter().map(|(_, group)| group).collect();
    if groups.len() > room - own.len() {
        let rest = groups.split_off(room - own.len() - 1);
        groups.push(rest.into_iter().fold(NodeSet::EMPTY, NodeSet::or));
    }
    own.iter().map(NodeSet::only).chain(groups).collect()
}

fn group_name(words: &SceneFormatter, nodes: NodeSet) -> String {
    let (Some(first), Some(last)) = (nodes.iter().next(), nodes.iter().last()) else { return String::new() };
    match nodes.len() {
        1 => words.names.of(first),
        2 => format!("{}{}{}", words.names.of(first), words.lang.marks().list, words.names.of(last)),
        count => said!(words.lang, "{count} nodes", count),
    }
}
