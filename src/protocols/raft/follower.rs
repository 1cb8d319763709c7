//! The follower role, which replicates the leader's log.

use super::{AppendEntries, Appended, Entries, Raft, Rejected, Role, Server, Timer, Turn, Why, Write};
use crate::model::{EntryId, Index, NodeId};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The maximum number of out-of-order appends that a follower buffers.
const EARLY_MAX: usize = 512;

/// The state of a follower.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Follower {
    /// The leader of the term, if the follower has heard from it.
    pub leader: Option<NodeId>,
    /// Whether the follower has heard from the leader within the minimum election timeout. Tracked only if PreVote
    /// or CheckQuorum is enabled.
    pub in_touch: bool,
    /// The entries of appends that arrived out of order, keyed by the preceding log index. Without this buffer, the
    /// leader could not resend reordered appends as fast as it sends new ones.
    early: BTreeMap<Index, Entries>,
}

impl Raft {
    /// Becomes a follower of `leader`, or waits for a leader if it is `None`.
    pub(super) fn become_follower(&mut self, turn: &mut Turn<'_>, leader: Option<NodeId>) {
        if let Role::Leader(leader) = &self.role {
            turn.cancel_timer(Timer::Heartbeat);
            if leader.transfer.is_some() {
                turn.cancel_timer(Timer::Transfer);
            }
            if turn.config.set.checkquorum {
                turn.cancel_timer(Timer::Quorum);
            }
            turn.set_timer(Timer::Election, turn.config.set.election);
        }
        if self.is_in_touch() && turn.config.minds_contact() {
            turn.cancel_timer(Timer::Contact);
        }
        self.role = Role::Follower(Follower { leader, ..Follower::default() });
    }
}

impl Follower {
    /// Records contact with the leader and resets the election timer.
    #[inline]
    pub(super) fn hear_leader(&mut self, server: &mut Server, turn: &mut Turn<'_>) {
        server.bind(turn.config, turn.now);
        turn.set_timer(Timer::Election, turn.config.set.election);
        if turn.config.minds_contact() {
            self.in_touch = true;
            turn.set_timer(Timer::Contact, turn.config.election_least());
        }
    }

    /// Appends the leader's entries, if the logs match before them (§5.3).
    pub(super) fn on_append_entries(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        leader: NodeId,
        append: &AppendEntries,
    ) {
        self.hear_leader(server, turn);
        let AppendEntries { term, mut prev, acknowledged, commit, ref entries, round } = *append;
        let mut entries = Cow::Borrowed(entries);
        let (beat, sent) = (entries.is_empty(), prev.index + entries.len());
        let (log, base) = (&server.durable.log, server.durable.log.base());
        if prev.index < base.index {
            // The snapshot replaces committed entries, which are the same in every log.
            if sent <= base.index {
                turn.because(Why::HaveAlready { leader, last: sent });
                turn.send(leader, Appended { term, matched: sent, beat, round });
                return;
            }
            entries = Cow::Owned(Entries::of(&entries.as_slice()[(base.index - prev.index) as usize..]));
            prev = EntryId { term: base.term, index: base.index };
        }
        let (prev_index, last_index) = (prev.index, log.last_index());
        let here = log.term(prev_index);
        if here != Some(prev.term) {
            let index = log.last_not_above(prev.term, prev_index).unwrap_or(Index(0));
            let hint = EntryId { term: log.term(index).unwrap_or_default(), index };
            if let Some(mine) = here {
                turn.because(Why::RefuseMismatch { leader, prev_index, prev_term: prev.term, mine });
            } else {
                turn.because(Why::RefuseGap { leader, prev_index, last_index });
                self.keep_early(server, prev_index, entries.into_owned());
            }
            turn.send(leader, Rejected { term, prev_index, acknowledged, hint, round });
            return;
        }
        // The flaw: a message only waits for earlier writes, so this one does not wait for the new entries.
        let acks_early = turn.config.newer_flaws.acks_before_durable && !beat;
        if acks_early {
            turn.send(leader, Appended { term, matched: sent, beat, round });
        }
        let matched = if beat {
            turn.because(Why::HearHeartbeat { leader, term });
            prev_index
        } else {
            match *entries {
                // Under load, nearly every append has a single entry, which follows the last one.
                Entries::One(ref entry) if prev_index == last_index => {
                    server.append(turn, leader, Entries::One(*entry));
                }
                Entries::None | Entries::One(_) | Entries::Many(_) => {
                    server.take_entries(turn, leader, prev_index, &entries);
                }
            }
            self.take_early(server, turn, leader, sent)
        };
        if !acks_early || matched > sent {
            turn.send(leader, Appended { term, matched, beat, round });
        }
        // Commits only entries that this append has verified (Figure 2): later entries may differ.
        let commit = commit.min(matched);
        if commit > server.commit {
            turn.because(Why::LearnCommit { commit, leader });
            server.apply_up_to(turn, commit, None);
        }
    }

    /// Buffers an out-of-order append if the follower's last entry is from the leader's term. In that case, the
    /// follower's log is a prefix of the leader's, so the append will match once the missing entries arrive.
    fn keep_early(&mut self, server: &Server, prev_index: Index, entries: Entries) {
        let fits = server.durable.log.last_term() == server.term();
        if fits && self.early.len() < EARLY_MAX && !entries.is_empty() {
            self.early.insert(prev_index, entries);
        }
    }

    /// Applies the buffered appends that fit now that the logs match up to `matched`, and returns the new match
    /// index. This is safe because a leader never changes entries that it has sent in its term.
    fn take_early(
        &mut self,
        server: &mut Server,
        turn: &mut Turn<'_>,
        leader: NodeId,
        mut matched: Index,
    ) -> Index {
        while let Some(first) = self.early.first_entry().filter(|first| *first.key() <= matched) {
            let (prev_index, entries) = first.remove_entry();
            let last = prev_index + entries.len();
            if last > matched {
                turn.because(Why::FitsNow { leader, prev_index });
                server.take_entries(turn, leader, prev_index, &entries);
                matched = last;
            }
        }
        matched
    }
}

impl Server {
    /// Adds the leader's entries after `prev_index`, where the logs match. Existing entries are deleted only from
    /// the first *conflict* onwards (Figure 2), because a delayed append must not remove newer entries.
    fn take_entries(&mut self, turn: &mut Turn<'_>, leader: NodeId, prev_index: Index, entries: &Entries) {
        let (log, list) = (&self.durable.log, entries.as_slice());
        let (last, last_index) = (prev_index + entries.len(), log.last_index());
        let held = log.overlap(prev_index, list);
        let first = prev_index + held as u32 + 1;
        if let Some(new) = list.get(held) {
            if let Some(mine) = log.term(first) {
                turn.because(Why::Truncate { index: first, mine, theirs: new.term, leader });
                self.truncate(turn, first - 1, leader);
            }
            self.append(turn, leader, if held == 0 { entries.clone() } else { Entries::of(&list[held..]) });
        } else if turn.config.flaws.truncates_always && last < last_index {
            turn.because(Why::TruncateBlindly { index: last, last_index, leader });
            self.truncate(turn, last, leader);
        } else {
            turn.because(Why::HaveAlready { leader, last });
        }
    }

    /// Adds the leader's entries at the end of the log.
    #[inline(always)]
    fn append(&mut self, turn: &mut Turn<'_>, leader: NodeId, entries: Entries) {
        let end = self.durable.log.last_index();
        turn.because(Why::Append { leader, first: end + 1, last: end + entries.len() });
        turn.persist(&mut self.durable, Write::Append(entries));
        self.take_up_changes(turn, leader, end + 1);
    }

    /// Removes the entries after an index. If quorums do not intersect, committed entries may be among them.
    /// The server obeys the leader, and reports the loss so that it is visible.
    fn truncate(&mut self, turn: &mut Turn<'_>, last: Index, leader: NodeId) {
        if last < self.commit {
            turn.because(Why::LoseCommitted { index: last + 1, commit: self.commit, leader });
            self.commit = last;
        }
        turn.persist(&mut self.durable, Write::Truncate(last));
        if self.members.truncate(last) {
            // The configuration was not committed, so it was never final (§6).
            let now = self.members.latest().in_force.now;
            turn.because(Why::RollBackChange { index: last + 1, leader, now: now.into() });
        }
    }
}
