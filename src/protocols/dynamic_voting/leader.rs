//! The leader: finds out whether its component is primary, forms it, and orders the clients' requests.
//!
//! The leader is also a member and sends itself the same messages as the others, so its own replies wait for its
//! disk too.

use super::component::{Count, History, Lack};
use super::detector::{Detector, SETTLING_BEATS};
use super::messages::{Attempt, Form, Gather, Progress, Refuse, Replicate, Report, Stored};
use super::store::{Store, Suffix, Write};
use super::{Config, DynamicVoting, Seat, Stage, Turn, Why};
use crate::model::{Ballot, Command, Entry, Index, Log, NodeId, NodeSet, Outcome, RequestId};
use std::collections::{BTreeMap, VecDeque};

/// The maximum number of entries in a `Replicate` message.
const ENTRIES_MAX: usize = 64;

/// The state of a leader.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leader {
    pub(super) epoch: Ballot,
    pub(super) members: NodeSet,
    pub(super) phase: Phase,
    /// The number of heartbeat intervals since the leader entered its current phase of forming a component, capped
    /// at [`SETTLING_HEARTBEATS`].
    age_beats: u8,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Phase {
    Gathering(BTreeMap<NodeId, Report>),
    Refused {
        lack: Lack,
        /// The node weights when the leader found that its component cannot be primary. If they change, the leader
        /// tries again.
        weights: Vec<u8>,
    },
    Attempting {
        count: Count,
        /// The newest log among the members, which becomes the new primary component's initial log.
        log: Log,
        /// The members that have not yet recorded the attempt, each with its commit index.
        missing: BTreeMap<NodeId, Index>,
    },
    Serving {
        /// The replication progress of each member that has confirmed the new primary component.
        confirmed: BTreeMap<NodeId, Confirmed>,
        /// The unanswered client requests, each with the index of its log entry, in log order.
        waiting: VecDeque<(Index, RequestId)>,
    },
}

/// A member's last stored index and commit index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Confirmed {
    upto: Index,
    commit: Index,
}

impl DynamicVoting {
    pub(super) fn become_leader(&mut self, turn: &mut Turn<'_>, members: NodeSet) {
        let highest = self.detector.highest_epoch(members).max(self.store.disk.joined);
        let epoch = Ballot::new(highest.round() + 1, turn.me);
        turn.because(Why::Propose { count: members.len() as u32, epoch });
        turn.persist(&mut self.store.disk, Write::Join(epoch));
        self.seat = Some(Seat { members, stage: Stage::Reported });
        self.leader = Some(Leader { epoch, members, phase: Phase::Gathering(BTreeMap::new()), age_beats: 0 });
        turn.tell(members, Gather { epoch, members, commit: self.store.commit });
    }
}

impl Leader {
    pub(super) fn on_report(&mut self, store: &Store, turn: &mut Turn<'_>, from: NodeId, report: Report) {
        let Self { epoch, members, .. } = *self;
        let Phase::Gathering(reports) = &mut self.phase else {
            return turn.because(Why::IgnoredLate { from, epoch });
        };
        reports.insert(from, report);
        let missing = members.iter().filter(|node| !reports.contains_key(node)).count() as u32;
        if missing > 0 {
            return turn.because(Why::CountAnswer { from, missing });
        }
        match judge(turn.config, members, reports) {
            Ok((count, newest)) => {
                turn.because(Why::Attempt { votes: count.votes, total: count.total });
                let mut log = store.disk.log.clone();
                newest.install(&mut log);
                let missing = reports.iter().map(|(node, report)| (*node, report.commit)).collect();
                self.phase = Phase::Attempting { count, log, missing };
            }
            Err(lack) => {
                turn.because(match lack {
                    Lack::Votes(Count { votes, total }) => Why::NoMajority { votes, total },
                    Lack::VotesOfAttempt(Count { votes, total }) => Why::InDoubt { votes, total },
                    Lack::Data => Why::NoData {},
                });
                self.phase = Phase::Refused { lack, weights: turn.config.electorate.weights().to_vec() };
            }
        }
        self.announce(store, turn);
    }

    pub(super) fn on_attempted(&mut self, store: &Store, turn: &mut Turn<'_>, from: NodeId) {
        let Phase::Attempting { missing, .. } = &mut self.phase else {
            return turn.because(Why::IgnoredLate { from, epoch: self.epoch });
        };
        missing.remove(&from);
        if !missing.is_empty() {
            return turn.because(Why::CountAnswer { from, missing: missing.len() as u32 });
        }
        turn.because(Why::Form { count: self.members.len() as u32 });
        self.phase = Phase::Serving { confirmed: BTreeMap::new(), waiting: VecDeque::new() };
        self.announce(store, turn);
    }

    pub(super) fn on_request(&mut self, store: &mut Store, turn: &mut Turn<'_>, command: Command) {
        let Phase::Serving { confirmed, waiting } = &mut self.phase else {
            turn.because(Why::NotPrimary {});
            return turn.reply(command.request, Outcome::Redirect(None));
        };
        if waiting.iter().any(|(_, request)| *request == command.request) {
            return turn.because(Why::WaitsAlready {});
        }
        // A request that an earlier component has logged is logged again. The registers apply it once.
        let index = store.disk.log.last_index() + 1;
        turn.because(Why::Order { index });
        turn.persist(&mut store.disk, Write::Append(vec![Entry { term: self.epoch.into(), command }]));
        waiting.push_back((index, command.request));
        let ready: NodeSet = confirmed.keys().copied().filter(|to| *to != turn.me).collect();
        ready.iter().for_each(|to| self.prompt(store, turn, to));
        turn.send(turn.me, Stored { epoch: self.epoch, upto: index, commit: store.commit });
    }

    pub(super) fn on_stored(
        &mut self,
        store: &mut Store,
        turn: &mut Turn<'_>,
        from: NodeId,
        stored: &Stored,
    ) {
        let Phase::Serving { confirmed, waiting } = &mut self.phase else {
            return turn.because(Why::IgnoredLate { from, epoch: self.epoch });
        };
        let before = confirmed.get(&from).map(|known| known.upto);
        let known = confirmed.entry(from).or_default();
        *known = Confirmed { upto: known.upto.max(stored.upto), commit: known.commit.max(stored.commit) };
        turn.because(Why::CountStored { from, upto: known.upto });
        // A member that is not behind has already been sent each entry as it was appended.
        let is_behind = before.is_none_or(|before| known.upto.since(before) as usize >= ENTRIES_MAX)
            && known.upto < store.disk.log.last_index();
        let with_data = turn.config.electorate.with_data();
        let stored_by = confirmed.iter().filter(|(node, _)| with_data.contains(**node));
        let everywhere = stored_by.map(|(_, known)| known.upto).min().unwrap_or_default();
        // Arbiters must have formed the component too, because they tell a later component which nodes have the data.
        if confirmed.len() == self.members.len() && everywhere > store.commit {
            turn.because(Why::Commit { upto: everywhere });
            while let Some(outcome) = store.apply_next(turn, everywhere) {
                if let Some(&(_, request)) = waiting.front().filter(|(index, _)| *index == store.commit) {
                    waiting.pop_front();
                    turn.reply(request, outcome);
                }
            }
        }
        if is_behind && from != turn.me {
            self.prompt(store, turn, from);
        }
    }

    /// Returns whether an operator has changed the weights since this leader found that its component cannot be
    /// primary.
    pub(super) fn is_outdated(&self, config: &Config) -> bool {
        matches!(&self.phase, Phase::Refused { weights, .. } if weights != config.electorate.weights())
    }

    /// Resends unanswered messages to the other members, and sends them the commit index.
    pub(super) fn resend(&mut self, store: &Store, detector: &Detector, turn: &mut Turn<'_>) {
        self.age_beats = SETTLING_BEATS.min(self.age_beats + 1);
        // Until then, the answers may still be on their way.
        let is_overdue = self.age_beats == SETTLING_BEATS;
        for to in self.members.minus(NodeSet::only(turn.me)).iter() {
            let is_due = match &self.phase {
                Phase::Gathering(_) | Phase::Attempting { .. } => is_overdue,
                // A refusal is acknowledged only by the member's next heartbeat.
                Phase::Refused { .. } => {
                    is_overdue && detector.beat_of(to).is_none_or(|beat| beat.progress != Progress::Settled)
                }
                Phase::Serving { confirmed, .. } => is_overdue || confirmed.contains_key(&to),
            };
            if is_due {
                self.prompt(store, turn, to);
            }
        }
    }

    /// Tells all members of the phase that has just begun.
    fn announce(&mut self, store: &Store, turn: &mut Turn<'_>) {
        self.age_beats = 0;
        self.members.iter().for_each(|to| self.prompt(store, turn, to));
    }

    /// Sends a member the current phase's message, if it still needs it.
    fn prompt(&self, store: &Store, turn: &mut Turn<'_>, to: NodeId) {
        let Self { epoch, members, .. } = *self;
        let holds_data = turn.config.electorate.with_data().contains(to);
        match &self.phase {
            Phase::Gathering(reports) if reports.contains_key(&to) => {}
            Phase::Gathering(_) => turn.send(to, Gather { epoch, members, commit: store.commit }),
            Phase::Refused { lack, .. } => turn.send(to, Refuse { epoch, lack: *lack }),
            Phase::Attempting { count, log, missing } => {
                let Some(commit) = missing.get(&to) else { return };
                let log = if holds_data { Suffix::of(log, *commit, usize::MAX) } else { Suffix::default() };
                turn.send(to, Attempt { epoch, count: *count, log });
            }
            Phase::Serving { confirmed, .. } => {
                let Some(known) = confirmed.get(&to) else { return turn.send(to, Form { epoch }) };
                if holds_data && (known.upto < store.disk.log.last_index() || known.commit < store.commit) {
                    let log = Suffix::of(&store.disk.log, known.upto, ENTRIES_MAX);
                    turn.send(to, Replicate { epoch, log, commit: store.commit });
                }
            }
        }
    }
}

/// Decides from all members' reports whether they may attempt to form a primary component. Returns their votes in
/// the last primary component and the suffix of the newest log.
fn judge<'a>(
    config: &Config,
    members: NodeSet,
    reports: &'a BTreeMap<NodeId, Report>,
) -> Result<(Count, &'a Suffix), Lack> {
    let electorate = &config.electorate;
    let History { last, attempts } =
        History::merged(&reports.iter().map(|(node, report)| (*node, &report.history)).collect());
    let count = electorate.count(&last, members);
    if !electorate.is_quorum(&last, members) {
        return Err(Lack::Votes(count));
    }
    let missed = attempts.iter().find(|attempt| !electorate.is_quorum(attempt, members));
    if let Some(attempt) = missed.filter(|_| !config.flaws.forgets_attempt) {
        return Err(Lack::VotesOfAttempt(electorate.count(attempt, members)));
    }
    // An attempt commits nothing until all its members have formed it, so any log from the epoch of `last` or later
    // has all committed entries.
    let current = reports
        .iter()
        .filter(|(node, report)| electorate.with_data().contains(**node) && report.log_epoch >= last.epoch);
    let newest =
        current.map(|(_, report)| report).max_by_key(|report| (report.log_epoch, report.log.last_index()));
    newest.map(|report| (count, &report.log)).ok_or(Lack::Data)
}
