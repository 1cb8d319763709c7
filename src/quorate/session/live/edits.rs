//! The two kinds of edit in a live session. A *live action* happens at the playhead, and replaces everything after it. Any
//! other edit that can affect the run is a *what-if*, which stops the run and is compared with the scenario before it.

use crate::catalogue::{Entry, PROTOCOLS};
use crate::model::{Lang, NODES_MAX, Time};
use crate::scenario::Scenario;
use crate::session::changes::EditScope;
use crate::session::reconcile::apply_and_reconcile;
use crate::session::{Applied, Rejected, Sandbox, Selection, Session, SetupEdit};
use crate::sim::{ManualAction, MessageSelector, RecordFilter, RecordKind};
use std::rc::Rc;

impl Session {
    pub(in crate::session) fn perform_sandbox(&mut self, command: Sandbox) -> Result<Applied, Rejected> {
        let (entry, regions) = (self.scenario.entry, self.scenario.regions_lang());
        let (nodes, before) = (self.scenario.weights.len(), Rc::clone(&self.scenario));
        match command {
            Sandbox::SwitchProtocol(other) => {
                let is_touched = self.scenario.weights != entry.sandbox.weights
                    || !self.scenario.faults.is_empty()
                    || !self.scenario.changes.is_empty()
                    || self.scenario.has_starting_state()
                    || self.is_edited();
                let carried = self.scenario().switch_sandbox_protocol(other).filter(|_| is_touched);
                let at = carried
                    .as_ref()
                    .filter(|carried| !carried.faults.is_empty() || !carried.changes.is_empty())
                    .map(|_| self.playhead_target());
                let is_setting_state = self.is_state_editor_shown();
                let carried = carried.map(|carried| self.with_own_annotations(carried));
                self.open_sandbox(other, other.sandbox.weights.len(), regions);
                self.state_editor.is_open = is_setting_state && other.starting_state_kind.is_some();
                if let Some(carried) = carried {
                    // Apply it as an edit to the new sandbox, so that it counts as the user's work.
                    self.playback.target_time = at.unwrap_or_default();
                    self.show_edited_scenario(Rc::new(carried));
                }
            }
            Sandbox::SetNodeCount(count)
                if self.is_edited() && entry.sandbox.is_symmetric && regions.is_none()
                    || self.is_state_editor_shown()
                    || self.scenario.has_starting_state() =>
            {
                let result = self.edit_setup(&SetupEdit::Nodes(count), None);
                // As after a change of protocol, the run carries on without a comparison.
                self.end_what_if();
                self.suspend(false);
                return result;
            }
            Sandbox::SetNodeCount(count) => self.rearrange_sandbox(count.min(NODES_MAX), regions),
            Sandbox::SetRegions(has_regions) => {
                let lang = has_regions.then_some(self.narrator.reader.lang);
                self.rearrange_sandbox(nodes, lang)
            }
            Sandbox::StartAgain if self.is_plain_sandbox() => self.open_sandbox(entry, nodes, regions),
            Sandbox::StartAgain | Sandbox::RemoveActions => self.remove_actions(),
        }
        let is_asked_for = matches!(command, Sandbox::StartAgain | Sandbox::RemoveActions);
        let has_lost_faults = !before.faults.is_empty() && self.scenario.faults.is_empty();
        let has_lost_sites = regions.is_none() && !before.sites.is_empty() && self.scenario.sites.is_empty();
        Ok(match !is_asked_for && (has_lost_faults || has_lost_sites) {
            true => Applied::RestartedWithout { faults: has_lost_faults, sites: has_lost_sites },
            false => Applied::Restarted,
        })
    }

    /// Opens the protocol's sandbox with other nodes or regions, and with the timing at the playhead.
    fn rearrange_sandbox(&mut self, nodes: usize, regions: Option<Lang>) {
        let (entry, settings) = (self.scenario.entry, self.settings_at_playhead());
        let mut sandbox = Scenario::sandbox_with(entry, nodes, regions);
        for (id, value) in
            entry.live_settings().filter_map(|setting| Some((setting.id, settings.get(setting.id)?)))
        {
            if sandbox.set_setting(id, value) {
                sandbox.id.clear();
            }
        }
        self.open_scenario(self.with_own_annotations(sandbox), None, true);
    }

    fn open_sandbox(&mut self, entry: &'static Entry, nodes: usize, regions: Option<Lang>) {
        self.open_scenario(
            self.with_own_annotations(Scenario::sandbox_with(entry, nodes, regions)),
            None,
            true,
        );
    }

    /// Returns whether the scenario has nothing that the user or an author has prepared and would want to run again.
    fn is_plain_sandbox(&self) -> bool {
        let own = &*self.scenario;
        let plain = Scenario::sandbox_with(own.entry, own.weights.len(), own.regions_lang());
        (&own.sites, &own.latencies, &own.network, own.arbiters, &own.names, &own.clients)
            == (&plain.sites, &plain.latencies, &plain.network, plain.arbiters, &plain.names, &plain.clients)
            && self.editable_fields.is_none()
            && self.interrupted_lesson.is_none()
            && self.opened_scenario.title.en.is_empty()
            && PROTOCOLS.contains(own.entry)
            && !own.has_starting_state()
    }

    fn remove_actions(&mut self) {
        let mut fresh = Scenario::clone(&self.scenario);
        fresh.remove_actions(self.may_edit("faults"), self.may_edit("by_hand"));
        self.remove_changes_after(&mut fresh, None);
        if fresh != *self.scenario {
            self.push_undo_entry();
            let is_opened = fresh.without_annotations() == self.opened_scenario.without_annotations();
            self.scenario = if is_opened { Rc::clone(&self.opened_scenario) } else { Rc::new(fresh) };
        }
        self.rewind();
    }

    /// Goes back to time zero, and forgets how far a live run has been played.
    pub(in crate::session) fn rewind(&mut self) {
        if let Some(live) = &mut self.live {
            (live.scenario_before_edit, live.played_until, live.opened_at) = (None, Time(0), Time(0));
        }
        (self.playback.target_time, self.selection) = (Time(0), Selection::Nothing);
        self.recompute(false);
    }

    /// Adapts an accepted edit to a live session, and returns the scenario to commit. An edit at the playhead
    /// discards later actions. Any other edit to the run starts a comparison with the unedited run.
    pub(in crate::session) fn finalize_live_edit(
        &mut self,
        scope: EditScope,
        mut edited: Scenario,
    ) -> Scenario {
        let now = self.playback.target_time;
        if scope == EditScope::FromPlayhead && !self.is_live() && self.are_actions_live() {
            edited = self.interrupt_lesson(edited);
        }
        let Some(live) = &mut self.live else { return edited };
        // The duration played so far is not part of the edit.
        edited.duration = self.scenario.duration;
        // In the editor of the starting state, there is no run to compare.
        if self.state_editor.is_open {
            return edited;
        }
        if scope != EditScope::FromPlayhead {
            if edited.has_same_input(&self.scenario) {
                return edited;
            }
            if live.scenario_before_edit.is_none() {
                live.played_until = now;
                live.scenario_before_edit = Some(Rc::new(live.with_look_ahead(&self.scenario)));
            }
            self.suspend(true);
            return edited;
        }
        (live.scenario_before_edit, live.played_until) = (None, now);
        self.playback.playing |= std::mem::take(&mut live.is_suspended);
        // Stay paused while presenting, so that the audience can predict what happens next.
        self.playback.playing &= !self.is_in_present_mode;
        self.interrupted_lesson
            .iter_mut()
            .for_each(|detour| detour.interrupted_at = detour.interrupted_at.min(now));
        let truncated = apply_and_reconcile(&edited, Some(self.focused_side), false, |scenario| {
            let (faults, actions) = (scenario.faults.clone(), scenario.manual_actions.clone());
            self.remove_changes_after(scenario, Some(now));
            scenario.remove_actions_after(now);
            scenario.manual_actions.retain(|action| !self.targets_unsent_message(action));
            // An embed's author may have locked the faults or the manual actions.
            if !self.may_edit("faults") {
                scenario.faults = faults;
            }
            if !self.may_edit("by_hand") {
                scenario.manual_actions = actions;
            }
            true
        });
        truncated.unwrap_or(edited)
    }

    /// Returns whether `action` has no time of its own and targets a message that has not been sent yet.
    fn targets_unsent_message(&self, action: &ManualAction) -> bool {
        let (None, Some(MessageSelector::Named(name))) = (action.at(), action.message()) else {
            return false;
        };
        let (trace, spec) = (self.run().trace(), self.run().spec());
        let (past, sends) =
            (0..trace.after(self.frame().at), RecordFilter::of(&[RecordKind::Send]).at(name.from));
        let is_it =
            |sent: crate::sim::MessageName| (sent.to, sent.kind, sent.nth) == (name.to, name.kind, name.nth);
        trace.last(past, &sends, &mut |_, record| trace.message(record, spec).is_some_and(is_it)).is_none()
    }
}
