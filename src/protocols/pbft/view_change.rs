//! View changes, which replace the primary and carry possibly executed requests into the next view (§4.4).

use super::messages::{NewView, ViewChange};
use super::store::Write;
use super::{Config, PREPARE, Pbft, Timer, Turn, VIEW_CHANGE, Why};
use crate::model::{Command, Index, NodeId, NodeSet, SignedVote, Span};

/// The maximum number of times that the view timeout doubles.
pub(super) const DOUBLINGS_MAX: u32 = 8;

impl NewView {
    /// Returns the latest stable checkpoint among the included view-change messages.
    fn stable(&self) -> Index {
        self.changes.iter().map(|(_, change)| change.stable).max().unwrap_or_default()
    }

    /// Returns a request for each sequence number after the stable checkpoint, up to the last prepared number. Each
    /// number gets the request prepared in the latest view, or a null request if none was prepared.
    pub(super) fn carried(&self, config: &Config) -> impl Iterator<Item = (Index, Command)> {
        let is_heeded = !config.flaws.ignores_prepared;
        let prepared = move || {
            self.changes.iter().flat_map(|(_, change)| change.prepared.iter()).filter(move |_| is_heeded)
        };
        let last = prepared().map(|vote| vote.slot).max().unwrap_or_default();
        (self.stable() + 1).through(last).map(move |n| {
            let latest = prepared().filter(|vote| vote.slot == n).max_by_key(|vote| vote.round);
            (n, latest.and_then(|vote| vote.command).unwrap_or(Command::NOOP))
        })
    }
}

impl Pbft {
    pub(super) fn on_view_timer(&mut self, turn: &mut Turn<'_>) {
        let (view, primary) = (self.disk.view, turn.config.primary(self.disk.view));
        turn.because(match self.disk.is_changing {
            true => Why::GiveUpView { view, primary },
            false => Why::Suspect { view, primary },
        });
        self.leave(turn, view + 1);
    }

    /// Leaves all views before `view` and broadcasts this replica's prepared certificates.
    fn leave(&mut self, turn: &mut Turn<'_>, view: u32) {
        turn.persist(&mut self.disk, Write::Leave(view));
        self.is_primary = turn.config.primary(view) == turn.me;
        self.failures += 1;
        self.stop_timer(turn);
        self.changes.insert(turn.me, self.view_change());
        turn.tell(turn.config.others(turn.me), self.view_change());
    }

    pub(super) fn view_change(&self) -> ViewChange {
        let prepared = self.disk.prepared.values().copied().collect();
        ViewChange { view: self.disk.view, stable: self.disk.stable, prepared }
    }

    pub(super) fn on_view_change(&mut self, turn: &mut Turn<'_>, from: NodeId, change: ViewChange) {
        let view = change.view;
        if !self.awaits_view(view) || self.changes.get(&from).is_some_and(|known| known.view >= view) {
            return turn.because(Why::NothingNew { from });
        }
        turn.because(Why::CountViewChange { from, view });
        self.changes.insert(from, change);
    }

    /// Returns whether the replica can still enter `view`.
    fn awaits_view(&self, view: u32) -> bool {
        view > self.disk.view || view == self.disk.view && self.disk.is_changing
    }

    /// Returns the replicas that have left all views before `view`.
    fn leavers(&self, view: u32) -> NodeSet {
        self.changes.iter().filter(|(_, change)| change.view >= view).map(|(node, _)| *node).collect()
    }

    /// Joins a view change if the replicas that have not joined no longer form a quorum. The new primary starts its
    /// view once a quorum has joined.
    pub(super) fn follow_view_changes(&mut self, turn: &mut Turn<'_>) {
        let rule = &turn.config.rule;
        let blocks = |view: &u32| {
            let rest = NodeSet::full(rule.nodes()).minus(self.leavers(*view));
            (0..rule.phases()).any(|phase| !rule.is_quorum(phase, rest))
        };
        let later = self.changes.values().map(|change| change.view).filter(|view| *view > self.disk.view);
        if let Some(view) = later.filter(blocks).max() {
            turn.because(Why::JoinViewChange { view, weight: rule.weight(self.leavers(view)) });
            self.leave(turn, view);
        }
        let view = self.disk.view;
        let changes = || self.changes.iter().filter(|(_, change)| change.view == view);
        if self.disk.is_changing
            && self.is_primary
            && rule.is_quorum(VIEW_CHANGE, changes().map(|(node, _)| *node).collect())
        {
            let start =
                NewView { view, changes: changes().map(|(node, change)| (*node, change.clone())).collect() };
            let carried = start.carried(turn.config).count() as u32;
            turn.because(match turn.config.flaws.ignores_prepared {
                true => Why::NewViewBlank { view },
                false => Why::NewView { view, carried },
            });
            turn.persist(&mut self.disk, Write::Enter(start.clone()));
            turn.tell(turn.config.others(turn.me), start);
            self.begin_view(turn);
        }
    }

    pub(super) fn on_new_view(&mut self, turn: &mut Turn<'_>, from: NodeId, start: NewView) {
        let view = start.view;
        if !self.awaits_view(view) {
            return turn.because(Why::NothingNew { from });
        }
        turn.because(Why::EnterView { view, primary: turn.config.primary(view) });
        turn.persist(&mut self.disk, Write::Enter(start));
        self.begin_view(turn);
    }

    fn begin_view(&mut self, turn: &mut Turn<'_>) {
        let view = self.disk.view;
        self.is_primary = turn.config.primary(view) == turn.me;
        self.changes.retain(|_, change| change.view > view);
        self.stop_timer(turn);
        self.adopt_view(turn);
    }

    /// Applies the checkpoint and requests from the current new-view message, unless they are already applied.
    pub(super) fn adopt_view(&mut self, turn: &mut Turn<'_>) {
        if let Some(start) = self.disk.start.clone() {
            self.set_stable(turn, start.stable());
            let stable = self.disk.stable;
            for (n, command) in start.carried(turn.config).filter(|(n, _)| *n > stable) {
                let given = SignedVote::new(n, start.view, PREPARE as u8, Some(command));
                self.book.add(given, turn.config.primary(start.view));
                if self.own(n, PREPARE).is_none() {
                    self.prepare(turn, n, command);
                }
            }
        }
        self.consider_all(turn);
    }

    /// Starts the view timer if a backup is waiting for a request to execute, or a quorum is waiting for a view to
    /// begin.
    ///
    /// The primary also runs the timer once a backup has left the view. With weights, the remaining replicas may
    /// nominally form a quorum and still be unable to make progress.
    pub(super) fn watch_primary(&mut self, turn: &mut Turn<'_>) {
        let waits = match self.disk.is_changing {
            true => turn.config.rule.is_quorum(VIEW_CHANGE, self.leavers(self.disk.view)),
            false => {
                !self.service.waiting.is_empty()
                    && (!self.is_primary || !self.leavers(self.disk.view + 1).is_empty())
            }
        };
        if waits && !std::mem::replace(&mut self.is_timing, true) {
            let doublings = self.failures.saturating_sub(1).min(DOUBLINGS_MAX);
            turn.set_timer(Timer::View, Span(turn.config.set.timeout.0 << doublings));
        }
    }

    pub(super) fn stop_timer(&mut self, turn: &mut Turn<'_>) {
        if std::mem::take(&mut self.is_timing) {
            turn.cancel_timer(Timer::View);
        }
    }
}
