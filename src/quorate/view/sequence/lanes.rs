//! Chooses the lanes and their order.

use super::selection::Selection;
use super::{Lane, Scope};
use crate::model::picture::Body;
use crate::model::{ClientId, Fingerprint, NodeId, NodeSet, said};
use crate::rounds::{Part, RoundResult, Rounds};
use crate::sim::{Kind, Sieve};
use crate::view::scene::clients::client_of;
use crate::view::scene::wording::Wording;
use std::hash::Hasher as _;

/// The maximum number of clients that get their own lanes. If there are more, all clients share one lane.
const CLIENTS_MAX: usize = 3;
/// The maximum number of nodes that get their own lanes.
const NODES_MAX: usize = 12;

pub(super) struct Lanes {
    pub all: Vec<Lane>,
    of_nodes: Vec<Option<usize>>,
    /// The clients in the order of their lanes, which come first.
    clients: Vec<ClientId>,
    /// The nodes that only send requests, such as proposers. They represent their clients, which then get no lanes.
    pub askers: NodeSet,
}

impl Lanes {
    pub(super) fn of(words: &Wording, all: &Rounds, selection: &Selection, scope: &Scope) -> Self {
        let (run, lang) = (words.run, words.lang);
        let everyone = NodeSet::full(run.rule().nodes());
        let (mut busy, mut clients, mut history) = (scope.shown, Vec::new(), vec![0; everyone.len()]);
        let kinds = [Kind::Call, Kind::Return, Kind::Crash, Kind::Pause, Kind::Resume];
        run.trace().first(scope.records.clone(), &Sieve::of(&kinds), &mut |_, record| {
            busy.insert(record.node);
            match client_of(record) {
                Some(client) if !clients.contains(&client) => clients.push(client),
                Some(_) => {}
                None => mix(&mut history[record.node.index()], record.at().0),
            }
            false
        });
        clients.sort_by_cached_key(|client| u64::from(client.0));
        let drawn = all.messages.iter().zip(&selection.messages).filter(|(_, is_drawn)| **is_drawn);
        drawn.for_each(|(message, _)| {
            busy = busy.or(NodeSet::only(message.from)).or(NodeSet::only(message.to))
        });
        let rounds = all.rounds.iter().zip(&selection.rounds).filter(|(_, is_drawn)| **is_drawn);
        rounds.for_each(|(round, _)| busy = busy.or(round.askers));
        let nodes = if scope.omits_idle && !busy.is_empty() { busy.and(everyone) } else { everyone };

        let askers = askers_apart(words);
        if !askers.is_empty() {
            clients.clear();
        }
        let client_lanes = if clients.len() > CLIENTS_MAX { 1 } else { clients.len() };
        let name = |client: &ClientId| match clients.len() > CLIENTS_MAX {
            true => said!(lang, "clients"),
            false => {
                words.client(client.0, clients.len().max(run.plan().clients.len()).max(usize::from(client.0)))
            }
        };
        let lane = |name| Lane { nodes: NodeSet::EMPTY, name, votes: String::new(), is_opposite: false };
        let mut lanes: Vec<Lane> = clients.iter().take(client_lanes).map(name).map(lane).collect();

        let room = scope.lanes_max.saturating_sub(client_lanes).clamp(3, NODES_MAX);
        let mut groups = if nodes.len() <= room {
            nodes.iter().map(NodeSet::only).collect()
        } else {
            merged(words, all, selection, (nodes, scope.shown), room.min(9), history)
        };
        // Alternate the requesters between the two sides of the voters.
        let rank = |group: &NodeSet| askers.iter().position(|node| *group == NodeSet::only(node));
        let side = |group: &NodeSet| rank(group).map_or(1, |rank| 2 * (rank as u64 % 2));
        let first = |group: &NodeSet| group.iter().next().map_or(0, |node| u64::from(node.0));
        let listed =
            |group: &NodeSet| words.layout.groups.iter().position(|own| !own.nodes.and(*group).is_empty());
        groups.sort_by_cached_key(|group| {
            side(group) << 16 | (listed(group).unwrap_or(0) as u64) << 8 | first(group)
        });
        let mut of_nodes = vec![None; everyone.len()];
        let has_weights = !words.spec.phases.is_empty() && run.plan().changes.is_empty();
        let are_unequal = has_weights
            && run.rule().others().is_empty()
            && run.rule().weights().iter().any(|weight| *weight > 1);
        for nodes in groups {
            nodes.iter().for_each(|node| of_nodes[node.index()] = Some(lanes.len()));
            let votes = Some(run.rule().weight(nodes)).filter(|votes| are_unequal && votes.0 > 0);
            let votes = votes.map(|votes| said!(lang, "{votes} votes", votes)).unwrap_or_default();
            lanes.push(Lane { nodes, name: group_name(words, nodes), votes, is_opposite: side(&nodes) == 2 });
        }
        Self { all: lanes, of_nodes, clients, askers }
    }

    pub(super) fn of_node(&self, node: NodeId) -> Option<usize> {
        self.of_nodes.get(node.index()).copied().flatten()
    }

    pub(super) fn of_client(&self, client: ClientId) -> Option<usize> {
        let place = self.clients.iter().position(|own| *own == client)?;
        Some(if self.clients.len() > CLIENTS_MAX { 0 } else { place })
    }

    pub(super) fn is_merged(&self, lane: usize) -> bool {
        self.all[lane].nodes.len() > 1
    }
}

/// The nodes that the protocol's layout sets apart as proposers, or as clients of its servers.
fn askers_apart(words: &Wording) -> NodeSet {
    let voters = words.run.rule().voters();
    let groups = words.layout.groups.iter().enumerate().filter(|(place, group)| {
        let proposes = words.layout.chosen.is_some() && *place == 0 && group.nodes.and(voters).is_empty();
        proposes || group.body == Body::Client
    });
    groups.fold(NodeSet::EMPTY, |all, (_, group)| all.or(group.nodes))
}

fn mix(digest: &mut u64, word: u64) {
    let mut next = Fingerprint::after(*digest);
    next.write_u64(word);
    *digest = next.finish();
}

/// Divides nodes into at most `room` lanes. Requesters get their own lanes, and other nodes share a lane if they
/// respond in the same way.
fn merged(
    words: &Wording,
    all: &Rounds,
    selection: &Selection,
    (nodes, shown): (NodeSet, NodeSet),
    room: usize,
    mut history: Vec<u64>,
) -> Vec<NodeSet> {
    let trace = words.run.trace();
    let drawn = || {
        all.rounds
            .iter()
            .zip(&selection.rounds)
            .rev()
            .filter(|(_, is_drawn)| **is_drawn)
            .map(|(round, _)| round)
    };
    let winners = drawn().filter(|round| round.tally().is_none_or(|tally| tally.result == RoundResult::Won));
    let mut own = NodeSet::EMPTY;
    for node in winners.chain(drawn()).filter_map(|round| round.asker()).chain(shown.iter()) {
        if own.len() < room / 2 && nodes.contains(node) {
            own.insert(node);
        }
    }
    for round in drawn().filter(|round| round.asker().is_none_or(|asker| own.contains(asker))) {
        let (mut lost, mut refused) = (NodeSet::EMPTY, NodeSet::EMPTY);
        for message in round.messages.iter().map(|message| &all.messages[*message]) {
            if message.part == Part::Request && message.loss(trace).is_some() {
                lost.insert(message.to);
            } else if message.part == Part::Refusal {
                refused.insert(message.from);
            }
        }
        for node in lost.or(refused).iter() {
            mix(&mut history[node.index()], 2 * round.start as u64 + u64::from(lost.contains(node)));
        }
    }
    let mut groups: Vec<(u64, NodeSet)> = Vec::new();
    for node in nodes.minus(own).iter() {
        let mut likeness = history[node.index()];
        mix(
            &mut likeness,
            words.layout.groups.iter().position(|group| group.nodes.contains(node)).unwrap_or(0) as u64,
        );
        match groups.iter_mut().find(|(known, _)| *known == likeness) {
            Some((_, group)) => _ = group.insert(node),
            None => groups.push((likeness, NodeSet::only(node))),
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

fn group_name(words: &Wording, nodes: NodeSet) -> String {
    let (Some(first), Some(last)) = (nodes.iter().next(), nodes.iter().last()) else { return String::new() };
    match nodes.len() {
        1 => words.names.of(first),
        2 => format!("{}{}{}", words.names.of(first), words.lang.marks().list, words.names.of(last)),
        count => said!(words.lang, "{count} nodes", count),
    }
}
