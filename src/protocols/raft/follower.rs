//! The follower role, which replicates the leader's log.

use super::spec::StalledLeader;
use super::{AppendEntries, Appended, Entries, Raft, Rejected, Role, Server, StepContext, Timer, Why, Write};
use crate::model::{EntryId, Index, NodeId};
use std::borrow::Cow;
use std::collections::BTreeMap;

/// The maximum number of out-of-order appends that a follower buffers.
const BUFFERED_APPENDS_MAX: usize = 512;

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
    buffered_appends: BTreeMap<Index, Entries>,
}

impl Raft {
    /// Becomes a follower of `leader`, or waits for a leader if it is `None`.
    pub(super) fn become_follower(&mut self, ctx: &mut StepContext<'_>, leader: Option<NodeId>) {
        if let Role::Leader(leader) = &self.role {
            ctx.cancel_timer(Timer::Heartbeat);
            if leader.transfer.is_some() {
                ctx.cancel_timer(Timer::Transfer);
            }
            if ctx.config.set.checkquorum {
                ctx.cancel_timer(Timer::Quorum);
            }
            ctx.set_timer(Timer::Election, ctx.config.set.election);
        }
        if self.has_recent_leader_contact() && ctx.config.tracks_leader_contact() {
            ctx.cancel_timer(Timer::Contact);
        }
        self.role = Role::Follower(Follower { leader, ..Follower::default() });
    }
}

impl Follower {
    /// Records contact with the leader and resets the election timer.
    #[inline]
    pub(super) fn record_leader_contact(&mut self, server: &mut Server, ctx: &mut StepContext<'_>) {
        server.grant_lease(ctx.config, ctx.now);
        ctx.set_timer(Timer::Election, ctx.config.set.election);
        if ctx.config.tracks_leader_contact() {
            self.in_touch = true;
            ctx.set_timer(Timer::Contact, ctx.config.min_election_timeout());
        }
    }

    /// Appends the leader's entries, if the logs match before them (§5.3).
    pub(super) fn on_append_entries(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        leader: NodeId,
        append: &AppendEntries,
    ) {
        self.record_leader_contact(server, ctx);
        let AppendEntries { term, mut prev, acknowledged, commit, ref entries, round } = *append;
        let mut entries = Cow::Borrowed(entries);
        let (beat, sent) = (entries.is_empty(), prev.index + entries.len());
        // hashicorp/raft answers heartbeats outside the loop that waits for the disk (`processHeartbeat`).
        let repeats = beat && acknowledged && ctx.config.set.stalled_leader == StalledLeader::Hangs;
        let (log, base) = (&server.durable.log, server.durable.log.base());
        if prev.index < base.index {
            // The snapshot replaces committed entries, which are the same in every log.
            if sent <= base.index {
                ctx.because(Why::HaveAlready { leader, last: sent });
                ctx.send(leader, Appended { term, matched: sent, beat, repeats, round });
                return;
            }
            entries = Cow::Owned(Entries::of(&entries.as_slice()[(base.index - prev.index) as usize..]));
            prev = EntryId { term: base.term, index: base.index };
        }
        let (prev_index, last_index) = (prev.index, log.last_index());
        let local_term = log.term(prev_index);
        if local_term != Some(prev.term) {
            let index = log.last_not_above(prev.term, prev_index).unwrap_or(Index(0));
            let hint = EntryId { term: log.term(index).unwrap_or_default(), index };
            if let Some(mine) = local_term {
                ctx.because(Why::RefuseMismatch { leader, prev_index, prev_term: prev.term, mine });
            } else {
                ctx.because(Why::RefuseGap { leader, prev_index, last_index });
                self.buffer_append(server, prev_index, entries.into_owned());
            }
            ctx.send(leader, Rejected { term, prev_index, acknowledged, hint, round });
            return;
        }
        // The flaw: a message only waits for earlier writes, so this one does not wait for the new entries.
        let acks_early = ctx.config.flaws.acks_before_durable && !beat;
        if acks_early {
            ctx.send(leader, Appended { term, matched: sent, beat, repeats, round });
        }
        let matched = if beat {
            ctx.because(Why::HearHeartbeat { leader, term });
            prev_index
        } else {
            match *entries {
                // Under load, nearly every append has a single entry, which follows the last one.
                Entries::One(ref entry) if prev_index == last_index => {
                    server.append(ctx, leader, Entries::One(*entry));
                }
                Entries::None | Entries::One(_) | Entries::Many(_) => {
                    server.merge_entries(ctx, leader, prev_index, &entries);
                }
            }
            self.apply_buffered_appends(server, ctx, leader, sent)
        };
        if !acks_early || matched > sent {
            ctx.send(leader, Appended { term, matched, beat, repeats, round });
        }
        // Commits only entries that this append has verified (Figure 2): later entries may differ.
        let commit = commit.min(matched);
        if commit > server.commit_index {
            ctx.because(Why::LearnCommit { commit, leader });
            server.apply_up_to(ctx, commit, None);
        }
    }

    /// Buffers an out-of-order append if the follower's last entry is from the leader's term. In that case, the
    /// follower's log is a prefix of the leader's, so the append will match once the missing entries arrive.
    fn buffer_append(&mut self, server: &Server, prev_index: Index, entries: Entries) {
        let fits = server.durable.log.last_term() == server.term();
        if fits && self.buffered_appends.len() < BUFFERED_APPENDS_MAX && !entries.is_empty() {
            self.buffered_appends.insert(prev_index, entries);
        }
    }

    /// Applies the buffered appends that fit now that the logs match up to `matched`, and returns the new match
    /// index. This is safe because a leader never changes entries that it has sent in its term.
    fn apply_buffered_appends(
        &mut self,
        server: &mut Server,
        ctx: &mut StepContext<'_>,
        leader: NodeId,
        mut matched: Index,
    ) -> Index {
        while let Some(first) = self.buffered_appends.first_entry().filter(|first| *first.key() <= matched) {
            let (prev_index, entries) = first.remove_entry();
            let last = prev_index + entries.len();
            if last > matched {
                ctx.because(Why::FitsNow { leader, prev_index });
                server.merge_entries(ctx, leader, prev_index, &entries);
                matched = last;
            }
        }
        matched
    }
}

impl Server {
    /// Adds the leader's entries after `prev_index`, where the logs match. Existing entries are deleted only from
    /// the first *conflict* onwards (Figure 2), because a delayed append must not remove newer entries.
    fn merge_entries(
        &mut self,
        ctx: &mut StepContext<'_>,
        leader: NodeId,
        prev_index: Index,
        entries: &Entries,
    ) {
        let (log, list) = (&self.durable.log, entries.as_slice());
        let (last, last_index) = (prev_index + entries.len(), log.last_index());
        let matching = log.overlap(prev_index, list);
        let first = prev_index + matching as u32 + 1;
        if let Some(new) = list.get(matching) {
            if let Some(mine) = log.term(first) {
                ctx.because(Why::Truncate { index: first, mine, theirs: new.term, leader });
                self.truncate(ctx, first - 1, leader);
            }
            self.append(
                ctx,
                leader,
                if matching == 0 { entries.clone() } else { Entries::of(&list[matching..]) },
            );
        } else if ctx.config.flaws.truncates_always && last < last_index {
            ctx.because(Why::TruncateBlindly { index: last, last_index, leader });
            self.truncate(ctx, last, leader);
        } else {
            ctx.because(Why::HaveAlready { leader, last });
        }
    }

    /// Adds the leader's entries at the end of the log.
    #[inline(always)]
    fn append(&mut self, ctx: &mut StepContext<'_>, leader: NodeId, entries: Entries) {
        let end = self.durable.log.last_index();
        ctx.because(Why::Append { leader, first: end + 1, last: end + entries.len() });
        ctx.persist(&mut self.durable, Write::Append(entries));
        self.apply_config_changes(ctx, leader, end + 1);
    }

    /// Removes the entries after an index. If quorums do not intersect, committed entries may be among them.
    /// The server obeys the leader, and reports the loss so that it is visible.
    fn truncate(&mut self, ctx: &mut StepContext<'_>, last: Index, leader: NodeId) {
        if last < self.commit_index {
            ctx.because(Why::LoseCommitted { index: last + 1, commit: self.commit_index, leader });
            self.commit_index = last;
        }
        ctx.persist(&mut self.durable, Write::Truncate(last));
        if self.config_history.truncate(last) {
            // The configuration was not committed, so it was never final (§6).
            let now = self.config_history.latest().in_force.now;
            ctx.because(Why::RollBackChange { index: last + 1, leader, now: now.into() });
        }
    }
}
