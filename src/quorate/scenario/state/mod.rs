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

mod logs;
mod paxos;
mod raft;
mod typed;

pub use typed::{Typed, parse_entry, parse_number, parse_value};

use super::format::document::READERS;
use super::{Found, Refusal, Scenario, Words, keep_nodes, words};
use crate::catalogue::StateKind;

use crate::model::{Index, InitialNode, NodeId, NodeSet, Phase, Rule, Term, Text, Value, listed_with_and};

/// The index of the election (Raft) or prepare (Paxos) phase. The commit or accept phase follows it.
const ELECT: Phase = 0;
const COMMIT: Phase = 1;
/// In a log, this term stands for a missing entry.
pub const HOLE: Term = Term(0);
/// The note that a protocol comparison shows if the scenario has a starting state.
pub const PARTLY_SUPPORTED: Text =
    text!("Each protocol gets only the parts of the starting state that it supports, which may be none.");
/// The first internal value that is allocated to accepted values with custom names.
const FIRST_NAMED: &str = "givenaa";

/// The starting state of a node as it was written, without defaults.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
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
pub enum Cell {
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
#[non_exhaustive]
pub struct Violation {
    /// The statement of the violated invariant, as shown to the user.
    pub invariant: Text,
    /// How the state violates the invariant.
    pub detail: Words,
    /// The fields of the nodes' starting states that cause the violation.
    pub cells: Vec<(NodeId, Cell)>,
    /// The error to report for a scenario file with this state.
    pub(super) refusal: Refusal,
}

type Checked = Result<(), Box<Violation>>;

fn violation(invariant: Text, detail: Words, cells: Vec<(NodeId, Cell)>) -> Box<Violation> {
    let is_of_logs = cells.iter().all(|(_, cell)| matches!(cell, Cell::Entry(_)));
    let [rule, how] = [&Words::from(invariant), &detail]
        .map(|words| Words::each(|lang| words.get(lang).trim_end_matches(lang.marks().stop).to_owned()));
    let refusal = Refusal {
        path: if is_of_logs { "logs" } else { "state" }.to_owned(),
        expected: words!("consistent with the invariant “{rule}”", rule),
        found: Found::Value(words!("a state that violates it ({how})", how)),
    };
    Box::new(Violation { invariant, detail, cells, refusal })
}

/// The conclusions about a valid starting state, such as who can win an election.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Answers {
    /// A one-line summary of who can win an election, or which value is chosen.
    pub headline: Words,
    /// The result of a hypothetical election for each possible candidate.
    pub elections: Vec<Election>,
    /// Sentences that explain the headline in more detail.
    pub details: Vec<Words>,
    /// The state editor's cells that hold a chosen value, or a log entry that no future leader can overwrite.
    pub settled: Vec<(NodeId, Cell)>,
    /// The entries that are on a quorum, but can be overwritten.
    pub at_risk: Vec<(NodeId, Cell)>,
}

/// The result of a hypothetical election in a new term.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Election {
    /// The candidate.
    pub candidate: NodeId,
    /// The servers that would vote for the candidate, including itself.
    pub voters: NodeSet,
    /// The votes that the candidate would receive, and the votes that it needs.
    pub tally: (u32, u32),
    /// Whether the voters form a quorum.
    pub is_won: bool,
}

/// The starting state of every node, with the defaults filled in.
pub struct State<'a> {
    scenario: &'a Scenario,
    rule: Rule,
    /// The log of each node.
    pub logs: Vec<Vec<Term>>,
    /// Each node's starting state apart from its log, such as its term and vote.
    pub nodes: Vec<InitialNode>,
}

impl<'a> State<'a> {
    /// Builds the starting state for a scenario's first protocol.
    #[must_use]
    pub fn of(scenario: &'a Scenario) -> Self {
        let mut logs = if scenario.entry.takes_logs { scenario.logs.clone() } else { Vec::new() };
        logs.resize(scenario.weights.len(), Vec::new());
        let given = Vec::from_iter(scenario.nodes().map(|node| scenario.state_of(node)));
        let newest = logs.iter().map(|log| raft::end(log)).max().unwrap_or_default();
        // A leader that lacks the newest entry cannot have created it, so it leads a later term.
        let own_term = |log: &[Term]| (newest.0.0 + u32::from(raft::end(log) < newest)).max(1);
        let leaders = given.iter().zip(&logs).filter(|(node, _)| node.leader);
        let led = leaders.map(|(node, log)| node.term.unwrap_or_else(|| own_term(log)));
        let accepted = given.iter().filter_map(|node| Some(node.accepted.as_ref()?.0));
        let latest = logs.iter().flatten().map(|term| term.0).chain(led).chain(accepted).max().unwrap_or(0);
        let complete = |id: NodeId| {
            let voters = given.iter().filter(|voter| voter.voted_for == Some(id));
            let (latest, given) =
                (voters.filter_map(|voter| voter.term).fold(latest, u32::max), &given[id.index()]);
            let mut node = InitialNode::default();
            node.term = Term(given.term.or(given.promised).unwrap_or(latest));
            (node.voted_for, node.leads, node.commit) = (given.voted_for, given.leader, Index(given.commit));
            node.accepted =
                given.accepted.as_ref().map(|(ballot, name)| (Term(*ballot), scenario.given_value(name)));
            node
        };
        let mut state =
            Self { scenario, rule: scenario.rule(), logs, nodes: scenario.nodes().map(complete).collect() };
        if scenario.has_node_states() {
            raft::infer_votes(&mut state);
        }
        state
    }

    /// Checks that the starting state satisfies the log invariants and those of the protocol.
    fn check(&self) -> Checked {
        logs::check(self)?;
        match self.scenario.entry.state.filter(|_| self.scenario.has_node_states()) {
            Some(StateKind::Raft(_)) => raft::check(self),
            Some(StateKind::Paxos) => paxos::check(self),
            Some(StateKind::MultiPaxos) | None => Ok(()),
        }
    }

    /// Determines who can win an election, and which entries or values are safe.
    ///
    /// # Errors
    /// Fails if the state violates an invariant.
    pub fn answers(&self) -> Result<Answers, Box<Violation>> {
        self.scenario.check_state()?;
        let mut answers = match self.scenario.entry.state {
            Some(StateKind::Raft(voters)) => raft::answers(self, voters),
            Some(StateKind::Paxos) => paxos::answers(self),
            Some(StateKind::MultiPaxos) => paxos::slot_answers(self),
            None => Answers::default(),
        };
        if self.is_flawed() {
            answers.details.push(words!("A flaw is enabled, so a run may not follow these rules."));
        }
        Ok(answers)
    }

    fn is_flawed(&self) -> bool {
        self.scenario.settings.flaws().next().is_some()
    }

    fn node(&self, node: NodeId) -> InitialNode {
        self.nodes[node.index()]
    }

    fn log(&self, node: NodeId) -> &[Term] {
        &self.logs[node.index()]
    }

    fn select(&self, test: impl Fn(NodeId) -> bool) -> NodeSet {
        self.scenario.nodes().filter(|node| test(*node)).collect()
    }

    /// The nodes that have an entry of this term at a position.
    fn holders(&self, position: usize, term: Term) -> NodeSet {
        self.select(|node| self.log(node).get(position) == Some(&term))
    }
}

fn listed(nodes: NodeSet) -> Words {
    let names = Vec::from_iter(nodes.iter().map(|node| node.to_string()));
    Words::each(|lang| listed_with_and(&names, lang))
}

fn cells(nodes: NodeSet, cell: Cell) -> Vec<(NodeId, Cell)> {
    nodes.iter().map(|node| (node, cell)).collect()
}

/// The initial logs and node states that are passed to the simulator.
pub(super) type Initial = (Vec<Vec<Term>>, Vec<InitialNode>);

/// Returns the starting state for the simulator. It is empty if the logs are invalid, because nodes rely on valid
/// logs. Other invariants are not checked, because varying a weight can violate them and such runs must still use
/// the state.
pub(super) fn for_run(scenario: &Scenario) -> Initial {
    let state = State::of(scenario);
    if logs::check(&state).is_err() {
        return Initial::default();
    }
    (scenario.logs.clone(), if scenario.has_node_states() { state.nodes } else { Vec::new() })
}

impl NodeState {
    /// Returns a copy with only the fields that these kinds of protocol support.
    pub(super) fn within(&self, kinds: &[Option<StateKind>]) -> Self {
        let mut own = Self::default();
        for kind in kinds.iter().flatten() {
            match kind {
                StateKind::Raft(_) => own = Self { promised: own.promised, accepted: own.accepted, ..*self },
                StateKind::Paxos => (own.promised, own.accepted) = (self.promised, self.accepted.clone()),
                StateKind::MultiPaxos => {}
            }
        }
        own
    }
}

impl Scenario {
    /// Returns a node's explicit starting state, limited to the fields that the first protocol supports.
    #[doc(hidden)]
    #[must_use]
    pub fn state_of(&self, node: NodeId) -> NodeState {
        self.state.get(node.index()).map(|own| own.within(&[self.entry.state])).unwrap_or_default()
    }

    fn has_node_states(&self) -> bool {
        self.nodes().any(|node| self.state_of(node) != NodeState::default())
    }

    /// Returns whether any node has an initial log or other starting state.
    #[doc(hidden)]
    #[must_use]
    pub fn has_state(&self) -> bool {
        !self.state.is_empty() || self.logs.iter().any(|log| !log.is_empty())
    }

    /// The nodes whose state can be set.
    #[doc(hidden)]
    #[must_use]
    pub fn stateful_nodes(&self) -> Vec<NodeId> {
        let voters = self.rule().voters();
        let is_acceptor = |node| voters.contains(node) || self.state_of(node) != NodeState::default();
        self.nodes().filter(|node| self.entry.takes_logs || is_acceptor(*node)).collect()
    }

    /// Checks the starting state against the invariants of the main protocol and of any protocol that it is
    /// compared with.
    pub(super) fn check_state(&self) -> Checked {
        if !self.has_state() {
            return Ok(());
        }
        State::of(self).check()?;
        self.swapped().map_or(Ok(()), |second| State::of(&second).check())
    }

    /// Whether the starting state satisfies the invariants, which depend on the quorums too.
    #[doc(hidden)]
    #[must_use]
    pub fn is_runnable(&self) -> bool {
        READERS.get().is_none_or(|late| (late.is_runnable)(self))
    }

    /// Removes the states of deleted nodes, the votes for them, and the fields that neither protocol supports.
    pub(super) fn fit_state(&mut self) {
        let (count, kinds) = (self.weights.len(), self.state_kinds());
        for node in &mut self.state {
            *node = node.within(&kinds);
            node.voted_for.take_if(|candidate| candidate.index() >= count);
        }
        keep_nodes(&mut self.state, count);
    }

    pub(super) fn state_kinds(&self) -> [Option<StateKind>; 2] {
        [self.entry.state, self.beside.as_ref().and_then(|beside| beside.entry.state)]
    }

    /// Returns the accepted values that have custom names, together with those names.
    pub(super) fn given_values(&self) -> Vec<(Value, &str)> {
        let (first, mut named) = (Value::parse(FIRST_NAMED).unwrap_or_default(), Vec::new());
        for (_, name) in self.state.iter().filter_map(|node| node.accepted.as_ref()) {
            if Value::parse(name).is_none() && named.iter().all(|(_, known)| known != name) {
                named.push((Value(first.0 + named.len() as u32), name.as_str()));
            }
        }
        named
    }

    fn given_value(&self, name: &str) -> Value {
        let named = self.given_values().into_iter().find(|(_, known)| *known == name);
        named.map(|(value, _)| value).or_else(|| Value::parse(name)).unwrap_or_default()
    }
}
