//! View changes, which replace the primary and carry possibly executed requests into the next view (§4.4).

use super::messages::{NewView, ViewChange};
use super::store::Write;
use super::{Config, PREPARE, Pbft, StepContext, Timer, VIEW_CHANGE, Why};
use crate::model::{Command, Index, NodeId, NodeSet, SignedVote, Span};

/// The maximum number of times that the view timeout doubles.
pub(super) const TIMEOUT_DOUBLINGS_MAX: u32 = 8;

impl NewView {
    /// Returns the latest stable checkpoint among the included view-change messages.
    fn stable_checkpoint(&self) -> Index {
        self.changes.iter().map(|(_, change)| change.stable).max().unwrap_or_default()
    }

    /// Returns a request for each sequence number after the stable checkpoint, up to the last prepared number. Each
    /// number gets the request prepared in the latest view, or a null request if none was prepared.
    pub(super) fn carried_over_requests(&self, config: &Config) -> impl Iterator<Item = (Index, Command)> {
        let keeps_prepared = !config.flaws.ignores_prepared;
        let prepared = move || {
            self.changes.iter().flat_map(|(_, change)| change.prepared.iter()).filter(move |_| keeps_prepared)
        };
        let last = prepared().map(|vote| vote.slot).max().unwrap_or_default();
        (self.stable_checkpoint() + 1).through(last).map(move |n| {
            let latest = prepared().filter(|vote| vote.slot == n).max_by_key(|vote| vote.round);
            (n, latest.and_then(|vote| vote.command).unwrap_or(Command::NOOP))
        })
    }
}

impl Pbft {
    pub(super) fn on_view_timer(&mut self, ctx: &mut StepContext<'_>) {
        let (view, primary) = (self.disk.view, ctx.config.primary(self.disk.view));
        ctx.because(match self.disk.is_changing_view {
            true => Why::GiveUpView { view, primary },
            false => Why::Suspect { view, primary },
        });
        self.start_view_change(ctx, view + 1);
    }

    /// Leaves all views before `view` and broadcasts this replica's prepared certificates.
    fn start_view_change(&mut self, ctx: &mut StepContext<'_>, view: u32) {
        ctx.persist(&mut self.disk, Write::Leave(view));
        self.is_primary = ctx.config.primary(view) == ctx.me;
        self.failed_views += 1;
        self.stop_view_timer(ctx);
        self.add_view_change(ctx, ctx.me, self.view_change_message());
        ctx.broadcast(ctx.config.others(ctx.me), self.view_change_message());
    }

    pub(super) fn view_change_message(&self) -> ViewChange {
        let prepared = self.disk.prepared.values().copied().collect();
        ViewChange { view: self.disk.view, stable: self.disk.stable_checkpoint, prepared }
    }

    pub(super) fn on_view_change(&mut self, ctx: &mut StepContext<'_>, from: NodeId, change: ViewChange) {
        let view = change.view;
        if !self.can_enter_view(view) || self.view_changes.get(&from).is_some_and(|known| known.view >= view)
        {
            return ctx.because(Why::NothingNew { from });
        }
        ctx.because(Why::CountViewChange { from, view });
        self.add_view_change(ctx, from, change);
    }

    /// Stores a replica's view-change message, which is its vote for that view.
    pub(super) fn add_view_change(&mut self, ctx: &mut StepContext<'_>, from: NodeId, change: ViewChange) {
        let vote = SignedVote::new(Index(0), change.view, VIEW_CHANGE as u8, Some(Command::NOOP));
        ctx.report_signatures(vote, NodeSet::only(from));
        self.view_changes.insert(from, change);
    }

    /// Returns whether the replica can still enter `view`.
    fn can_enter_view(&self, view: u32) -> bool {
        view > self.disk.view || view == self.disk.view && self.disk.is_changing_view
    }

    /// Returns the replicas that have left all views before `view`.
    fn view_change_senders(&self, view: u32) -> NodeSet {
        self.view_changes.iter().filter(|(_, change)| change.view >= view).map(|(node, _)| *node).collect()
    }

    /// Joins a view change if the replicas that have not joined no longer form a quorum. The new primary starts its
    /// view once a quorum has joined.
    pub(super) fn follow_view_changes(&mut self, ctx: &mut StepContext<'_>) {
        let rule = &ctx.config.rule;
        let blocks = |view: &u32| {
            let rest = NodeSet::full(rule.nodes()).minus(self.view_change_senders(*view));
            (0..rule.phases()).any(|phase| !rule.is_quorum(phase, rest))
        };
        let later =
            self.view_changes.values().map(|change| change.view).filter(|view| *view > self.disk.view);
        if let Some(view) = later.filter(blocks).max() {
            ctx.because(Why::JoinViewChange { view, weight: rule.weight(self.view_change_senders(view)) });
            self.start_view_change(ctx, view);
        }
        let view = self.disk.view;
        let changes = || self.view_changes.iter().filter(|(_, change)| change.view == view);
        if self.disk.is_changing_view
            && self.is_primary
            && rule.is_quorum(VIEW_CHANGE, changes().map(|(node, _)| *node).collect())
        {
            let new_view =
                NewView { view, changes: changes().map(|(node, change)| (*node, change.clone())).collect() };
            let carried = new_view.carried_over_requests(ctx.config).count() as u32;
            ctx.because(match ctx.config.flaws.ignores_prepared {
                true => Why::NewViewBlank { view },
                false => Why::NewView { view, carried },
            });
            ctx.persist(&mut self.disk, Write::Enter(new_view.clone()));
            ctx.broadcast(ctx.config.others(ctx.me), new_view);
            self.begin_view(ctx);
        }
    }

    pub(super) fn on_new_view(&mut self, ctx: &mut StepContext<'_>, from: NodeId, new_view: NewView) {
        let view = new_view.view;
        if !self.can_enter_view(view) {
            return ctx.because(Why::NothingNew { from });
        }
        ctx.because(Why::EnterView { view, primary: ctx.config.primary(view) });
        ctx.persist(&mut self.disk, Write::Enter(new_view));
        self.begin_view(ctx);
    }

    fn begin_view(&mut self, ctx: &mut StepContext<'_>) {
        let view = self.disk.view;
        self.is_primary = ctx.config.primary(view) == ctx.me;
        self.view_changes.retain(|_, change| change.view > view);
        self.stop_view_timer(ctx);
        self.apply_new_view(ctx);
    }

    /// Applies the checkpoint and requests from the current new-view message, unless they are already applied.
    pub(super) fn apply_new_view(&mut self, ctx: &mut StepContext<'_>) {
        if let Some(new_view) = self.disk.new_view.clone() {
            self.set_stable_checkpoint(ctx, new_view.stable_checkpoint());
            let stable = self.disk.stable_checkpoint;
            for (n, command) in new_view.carried_over_requests(ctx.config).filter(|(n, _)| *n > stable) {
                let given = SignedVote::new(n, new_view.view, PREPARE as u8, Some(command));
                self.votes.add(ctx, given, ctx.config.primary(new_view.view));
                if self.own_vote(n, PREPARE).is_none() {
                    self.prepare(ctx, n, command);
                }
            }
        }
        self.advance_all_slots(ctx);
    }

    /// Starts the view timer if a backup is waiting for a request to execute, or a quorum is waiting for a view to
    /// begin.
    ///
    /// The primary also runs the timer once a backup has left the view. With weights, the remaining replicas may
    /// nominally form a quorum and still be unable to make progress.
    pub(super) fn maybe_start_view_timer(&mut self, ctx: &mut StepContext<'_>) {
        let waits = match self.disk.is_changing_view {
            true => ctx.config.rule.is_quorum(VIEW_CHANGE, self.view_change_senders(self.disk.view)),
            false => {
                !self.service.pending_requests.is_empty()
                    && (!self.is_primary || !self.view_change_senders(self.disk.view + 1).is_empty())
            }
        };
        if waits && !std::mem::replace(&mut self.is_view_timer_running, true) {
            let doublings = self.failed_views.saturating_sub(1).min(TIMEOUT_DOUBLINGS_MAX);
            ctx.set_timer(Timer::View, Span(ctx.config.settings.timeout.0 << doublings));
        }
    }

    pub(super) fn stop_view_timer(&mut self, ctx: &mut StepContext<'_>) {
        if std::mem::take(&mut self.is_view_timer_running) {
            ctx.cancel_timer(Timer::View);
        }
    }
}
