//! The starting state of a cluster: its defaults, its invariants, and an analysis of who can win an election and
//! which values are safe.
//!
//! A scenario file is rejected if its state violates an invariant. Only the playground opens such a scenario, to
//! show the violation without running it. The invariants are necessary conditions, so a state that satisfies them
//! may still be unreachable.
//!
//! `Scenario::logs` and `Scenario::state` hold only what the user wrote. To find a candidate's voters, this module lets
//! real Raft nodes handle its request. `tests/scenario/states` compares the answers and the invariants with runs.

crate::model::translations!(crate::scenario::state);

mod labels;
mod logs;
mod paxos;
mod raft;
mod rows;
mod shorthand;

pub use shorthand::{StateShorthand, parse_entry, parse_number, parse_value};

use super::format::document::READERS;
use super::{FoundInput, InputError, LocalizedText, Scenario, trim_per_node_values, words};
use crate::catalogue::StartingStateKind;
use crate::model::{
    Index, InitialNode, NodeId, NodeSet, Phase, Rule, Term, Text, Time, Value, join_with_and,
};
use crate::sim::{Fault, FaultKind};

/// The index of the election (Raft) or prepare (Paxos) phase. The commit or accept phase follows it.
const ELECTION_PHASE: Phase = 0;
const COMMIT_PHASE: Phase = 1;
/// In a log, this term stands for a missing entry.
pub const LOG_HOLE: Term = Term(0);
/// The most servers, and the most log cells of all servers together, that the editor shows. Every key redraws them all.
pub const EDITABLE_NODES_MAX: usize = 25;
/// See [`EDITABLE_NODES_MAX`].
pub const EDITABLE_CELLS_MAX: usize = 1_000;
/// The note that a protocol comparison shows if the scenario has a starting state.
pub const PARTIAL_SUPPORT_NOTE: Text =
    text!("Each protocol gets only the parts of the starting state that it supports, which may be none.");
/// The first internal value that is allocated to accepted values with custom names.
const FIRST_CUSTOM_VALUE: &str = "givenaa";

/// The starting state of a node as it was written, without defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct NodeState {
    /// The node's current Raft term.
    pub term: Option<u32>,
    /// The candidate that the node voted for in its current term.
    pub voted_for: Option<NodeId>,
    /// Whether the node is the leader of its current term.
    pub leader: bool,
    /// The node's commit index.
    pub commit: u32,
    /// The highest Paxos ballot that the node has promised.
    pub promised: Option<u32>,
    /// The Paxos ballot and value that the node has accepted.
    pub accepted: Option<(u32, String)>,
}

/// One field of a node's starting state, shown as a cell in the state editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StartingStateCell {
    /// The log entry at this zero-based position.
    Entry(usize),
    /// The Raft term or the promised Paxos ballot.
    Term,
    /// The candidate that the node voted for.
    Vote,
    /// The flag that marks the node as leader.
    Leader,
    /// The commit index.
    Commit,
    /// The accepted ballot.
    Ballot,
    /// The accepted value.
    Value,
}

/// An invariant that a state violates.
#[derive(Clone, Debug)]
pub struct InvariantViolation {
    /// The statement of the violated invariant, as shown to the user.
    pub invariant: Text,
    /// How the state violates the invariant.
    pub detail: LocalizedText,
    /// The fields of the nodes' starting states that cause the violation.
    pub cells: Vec<(NodeId, StartingStateCell)>,
    /// The error to report for a scenario file with this state.
    pub(super) input_error: InputError,
}

pub(super) type InvariantResult = Result<(), Box<InvariantViolation>>;

fn violation(
    invariant: Text,
    detail: LocalizedText,
    cells: Vec<(NodeId, StartingStateCell)>,
) -> Box<InvariantViolation> {
    let is_of_logs = cells.iter().all(|(_, cell)| matches!(cell, StartingStateCell::Entry(_)));
    let [rule, how] = [&LocalizedText::from(invariant), &detail].map(|words| {
        LocalizedText::each(|lang| words.get(lang).trim_end_matches(lang.marks().stop).to_owned())
    });
    let input_error = InputError {
        path: if is_of_logs { "logs" } else { "state" }.to_owned(),
        expected: words!("consistent with the invariant “{rule}”", rule),
        found: FoundInput::Value(words!("a state that violates it ({how})", how)),
    };
    Box::new(InvariantViolation { invariant, detail, cells, input_error })
}

/// The conclusions about a valid starting state, such as who can win an election.
#[derive(Clone, Debug, Default)]
pub struct StateAnalysis {
    /// A one-line summary of who can win an election, or which value is chosen.
    pub headline: LocalizedText,
    /// The result of a hypothetical election for each possible candidate.
    pub elections: Vec<Election>,
    /// Sentences that explain the headline in more detail.
    pub details: Vec<LocalizedText>,
    /// The state editor's cells that hold a chosen value, or a log entry that no future leader can overwrite.
    pub safe_cells: Vec<(NodeId, StartingStateCell)>,
    /// The entries that are on a quorum, but can be overwritten.
    pub overwritable_entries: Vec<(NodeId, StartingStateCell)>,
}

/// The result of a hypothetical election in a new term.
#[derive(Clone, Copy, Debug)]
pub struct Election {
    /// The candidate.
    pub candidate: NodeId,
    /// The servers that would vote for the candidate, including itself.
    pub voters: NodeSet,
    /// The votes that the candidate would receive, and the votes that it needs.
    pub votes_received_and_needed: (u32, u32),
    /// Whether the voters form a quorum.
    pub is_won: bool,
}

/// The starting state of every node, with the defaults filled in.
pub struct StartingState<'a> {
    scenario: &'a Scenario,
    rule: Rule,
    /// The log of each node.
    pub logs: Vec<Vec<Term>>,
    /// Each node's starting state apart from its log, such as its term and vote.
    pub nodes: Vec<InitialNode>,
}

impl<'a> StartingState<'a> {
    /// Builds the starting state for a scenario's first protocol.
    #[must_use]
    pub fn from_scenario(scenario: &'a Scenario) -> Self {
        let mut logs = if scenario.entry.takes_logs { scenario.logs.clone() } else { Vec::new() };
        logs.resize(scenario.weights.len(), Vec::new());
        let given = Vec::from_iter(scenario.nodes().map(|node| scenario.state_of(node)));
        let newest = logs.iter().map(|log| raft::last_term_and_index(log)).max().unwrap_or_default();
        // A leader that lacks the newest entry cannot have created it, so it leads a later term.
        let own_term =
            |log: &[Term]| (newest.0.0 + u32::from(raft::last_term_and_index(log) < newest)).max(1);
        let leaders = given.iter().zip(&logs).filter(|(node, _)| node.leader);
        let led = leaders.map(|(node, log)| node.term.unwrap_or_else(|| own_term(log)));
        let accepted = given.iter().filter_map(|node| Some(node.accepted.as_ref()?.0));
        let latest = logs.iter().flatten().map(|term| term.0).chain(led).chain(accepted).max().unwrap_or(0);
        let complete = |id: NodeId| {
            let voters = given.iter().filter(|voter| voter.voted_for == Some(id));
            let (latest, given) =
                (voters.filter_map(|voter| voter.term).fold(latest, u32::max), &given[id.index()]);
            InitialNode {
                term: Term(given.term.or(given.promised).unwrap_or(latest)),
                voted_for: given.voted_for,
                is_leader: given.leader,
                commit: Index(given.commit),
                accepted: given
                    .accepted
                    .as_ref()
                    .map(|(ballot, name)| (Term(*ballot), scenario.accepted_value_by_name(name))),
            }
        };
        let mut state =
            Self { scenario, rule: scenario.rule(), logs, nodes: scenario.nodes().map(complete).collect() };
        if scenario.has_node_states() {
            raft::infer_votes(&mut state);
        }
        state
    }

    /// Checks that the starting state satisfies the log invariants and those of the protocol.
    fn check(&self) -> InvariantResult {
        logs::check(self)?;
        match self.scenario.entry.starting_state_kind.filter(|_| self.scenario.has_node_states()) {
            Some(StartingStateKind::Raft(_)) => raft::check(self),
            Some(StartingStateKind::Paxos) => paxos::check(self),
            Some(StartingStateKind::MultiPaxos) | None => Ok(()),
        }
    }

    /// Determines who can win an election, and which entries or values are safe.
    ///
    /// # Errors
    /// Fails if the state violates an invariant.
    pub fn analyse(&self) -> Result<StateAnalysis, Box<InvariantViolation>> {
        self.scenario.check_state()?;
        let mut answers = match self.scenario.entry.starting_state_kind {
            Some(StartingStateKind::Raft(voters)) => raft::analyse(self, voters),
            Some(StartingStateKind::Paxos) => paxos::analyse_single_decree(self),
            Some(StartingStateKind::MultiPaxos) => paxos::analyse_slots(self),
            None => StateAnalysis::default(),
        };
        if self.has_enabled_flaw() {
            answers.details.push(words!("A flaw is enabled, so a run may not follow these rules."));
        }
        Ok(answers)
    }

    fn has_enabled_flaw(&self) -> bool {
        self.scenario.settings.flaws().next().is_some()
    }

    fn node(&self, node: NodeId) -> InitialNode {
        self.nodes[node.index()]
    }

    fn log(&self, node: NodeId) -> &[Term] {
        &self.logs[node.index()]
    }

    fn nodes_where(&self, test: impl Fn(NodeId) -> bool) -> NodeSet {
        self.scenario.nodes().filter(|node| test(*node)).collect()
    }

    /// The nodes that have an entry of this term at a position.
    fn nodes_with_entry(&self, position: usize, term: Term) -> NodeSet {
        self.nodes_where(|node| self.log(node).get(position) == Some(&term))
    }
}

fn format_node_list(nodes: NodeSet) -> LocalizedText {
    let names = Vec::from_iter(nodes.iter().map(|node| node.to_string()));
    LocalizedText::each(|lang| join_with_and(&names, lang))
}

fn cell_of_each_node(nodes: NodeSet, cell: StartingStateCell) -> Vec<(NodeId, StartingStateCell)> {
    nodes.iter().map(|node| (node, cell)).collect()
}

/// The initial logs and node states that are passed to the simulator.
pub(super) type InitialLogsAndNodes = (Vec<Vec<Term>>, Vec<InitialNode>);

/// Returns the starting state for the simulator. It is empty if the logs are invalid, because nodes rely on valid
/// logs. Other invariants are not checked, because varying a weight can violate them and such runs must still use
/// the state.
pub(super) fn for_simulator(scenario: &Scenario) -> InitialLogsAndNodes {
    let state = StartingState::from_scenario(scenario);
    if logs::check(&state).is_err() {
        return InitialLogsAndNodes::default();
    }
    (scenario.logs.clone(), if scenario.has_node_states() { state.nodes } else { Vec::new() })
}

impl NodeState {
    /// Returns a copy with only the fields that these kinds of protocol support.
    pub(super) fn restricted_to(&self, kinds: &[Option<StartingStateKind>]) -> Self {
        let mut own = Self::default();
        for kind in kinds.iter().flatten() {
            match kind {
                StartingStateKind::Raft(_) => {
                    own = Self { promised: own.promised, accepted: own.accepted, ..*self }
                }
                StartingStateKind::Paxos => {
                    (own.promised, own.accepted) = (self.promised, self.accepted.clone())
                }
                StartingStateKind::MultiPaxos => {}
            }
        }
        own
    }
}

impl Scenario {
    /// Returns a node's explicit starting state, limited to the fields that the first protocol supports.
    #[must_use]
    pub fn state_of(&self, node: NodeId) -> NodeState {
        self.state
            .get(node.index())
            .map(|own| own.restricted_to(&[self.entry.starting_state_kind]))
            .unwrap_or_default()
    }

    fn has_node_states(&self) -> bool {
        self.nodes().any(|node| self.state_of(node) != NodeState::default())
    }

    /// Returns whether any node has an initial log or other starting state.
    #[must_use]
    pub fn has_starting_state(&self) -> bool {
        !self.state.is_empty() || self.logs.iter().any(|log| !log.is_empty())
    }

    /// Returns the servers that are down in a Raft starting state, because they crash at time zero.
    #[must_use]
    pub fn initially_down(&self) -> NodeSet {
        self.faults.iter().filter_map(|fault| self.node_kept_down(fault)).collect()
    }

    fn node_kept_down(&self, fault: &Fault) -> Option<NodeId> {
        let FaultKind::Crash { node, amnesia: false, .. } = fault.kind else { return None };
        let is_raft = matches!(self.entry.starting_state_kind, Some(StartingStateKind::Raft(_)));
        (is_raft && fault.enabled && fault.from == Time(0)).then_some(node)
    }

    /// Keeps exactly these servers down from the start. Other faults stay.
    pub(crate) fn set_initially_down(&mut self, nodes: NodeSet) {
        if nodes != self.initially_down() {
            let others = self.faults.iter().filter(|fault| self.node_kept_down(fault).is_none()).cloned();
            let crashes = nodes.iter().map(|node| Fault::new(FaultKind::crash(node), Time(0), None));
            self.faults = others.chain(crashes).collect();
        }
    }

    /// The nodes whose state can be set.
    #[must_use]
    pub fn stateful_nodes(&self) -> Vec<NodeId> {
        let voters = self.rule().voters();
        let is_acceptor = |node| voters.contains(node) || self.state_of(node) != NodeState::default();
        self.nodes().filter(|node| self.entry.takes_logs || is_acceptor(*node)).collect()
    }

    /// Checks the starting state against the invariants of the main protocol and of any protocol that it is
    /// compared with.
    pub(super) fn check_state(&self) -> InvariantResult {
        if !self.has_starting_state() {
            return Ok(());
        }
        StartingState::from_scenario(self).check()?;
        self.swapped().map_or(Ok(()), |second| StartingState::from_scenario(&second).check())
    }

    /// Like [`Self::check_state`], but loaded lazily. No starting state can be read until the check has been loaded.
    pub(super) fn check_state_if_loaded(&self) -> InvariantResult {
        READERS.get().map_or(Ok(()), |late| (late.check_state)(self))
    }

    /// Whether the starting state satisfies the invariants, which depend on the quorums too.
    #[must_use]
    pub fn is_runnable(&self) -> bool {
        self.check_state_if_loaded().is_ok()
    }

    /// Removes the states of deleted nodes, the votes for them, and the fields that neither protocol supports.
    pub(super) fn normalize_state(&mut self) {
        let (count, kinds) = (self.weights.len(), self.state_kinds());
        for node in &mut self.state {
            *node = node.restricted_to(&kinds);
            node.voted_for.take_if(|candidate| candidate.index() >= count);
        }
        trim_per_node_values(&mut self.state, count);
    }

    pub(super) fn state_kinds(&self) -> [Option<StartingStateKind>; 2] {
        [
            self.entry.starting_state_kind,
            self.beside.as_ref().and_then(|beside| beside.entry.starting_state_kind),
        ]
    }

    /// Returns the accepted values that have custom names, together with those names.
    pub(super) fn named_accepted_values(&self) -> Vec<(Value, &str)> {
        let (first, mut named) = (Value::parse(FIRST_CUSTOM_VALUE).unwrap_or_default(), Vec::new());
        for (_, name) in self.state.iter().filter_map(|node| node.accepted.as_ref()) {
            if Value::parse(name).is_none() && named.iter().all(|(_, known)| known != name) {
                named.push((Value(first.0 + named.len() as u32), name.as_str()));
            }
        }
        named
    }

    fn accepted_value_by_name(&self, name: &str) -> Value {
        let named = self.named_accepted_values().into_iter().find(|(_, known)| *known == name);
        named.map(|(value, _)| value).or_else(|| Value::parse(name)).unwrap_or_default()
    }
}
