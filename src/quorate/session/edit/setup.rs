//! Edits to the protocol, the cluster and the conditions of the whole run.

use super::{remove_and_report_change, set_and_report_change};
use crate::catalogue::Entry;
use crate::model::{COPIES, LINKED_NODES, Setting, SettingKind, SettingValue, Span, link_bit};
use crate::scenario::{CHANGES_MAX, CLIENTS_MAX, DURATION_MAX, DURATION_MIN, Quorums, Scenario, TITLE_MAX};
use crate::session::changes::EditScope;
use crate::session::nodes::set_node_count;
use crate::session::reconcile::apply_and_reconcile;
use crate::session::{Applied, GestureId, Rejected, Session, Side, bounds};
use crate::sim::{ClientPlan, Delay, Network, PlannedReconfiguration};
use std::rc::Rc;

/// An edit to the setup of a run.
#[derive(Clone, Debug)]
pub enum SetupEdit {
    /// Switches to another protocol under the same conditions, with its default settings and thresholds. Manual
    /// actions on messages and timers are removed, because they refer to the old protocol.
    Protocol(&'static Entry),
    /// Sets a second protocol to run side by side under the same conditions. `None` removes it.
    Beside(Option<&'static Entry>),
    /// Adds a side-by-side copy of the scenario, with independent weights, faults and settings.
    Fork,
    /// Renames the fork.
    ForkName(String),
    /// Sets the number of nodes. Thresholds are reset to their defaults, and the faults and manual actions of
    /// removed nodes are deleted.
    Nodes(usize),
    /// Sets an explicit quorum system for all phases. With `None`, the weights and thresholds define the quorums.
    Quorums(Option<Quorums>),
    /// Changes the protocol setting with this ID. It also takes ranges and links, which are not parameters.
    Setting(&'static str, SettingValue),
    /// Enables or disables the flaw with this ID.
    Flaw(&'static str, bool),
    /// Sets the delay, loss, duplication and ordering of messages.
    Network(Network),
    /// Sets the latency of a disk write.
    Disk(Delay),
    /// Replaces all clients.
    Clients(Vec<ClientPlan>),
    /// Sets the random seed.
    Seed(u64),
    /// Sets the duration of the run.
    Duration(Span),
    /// Adds a change of weights and thresholds during the run.
    AddChange(PlannedReconfiguration),
    /// Replaces the weight change at this index.
    SetChange(usize, PlannedReconfiguration),
    /// Removes the change of timing or priorities at this index.
    RemoveSettingsChange(usize),
    /// Removes the weight change at this index.
    RemoveChange(usize),
    /// Sets whether timers fire only when triggered manually.
    TimersByHand(bool),
}

impl SetupEdit {
    /// Returns the scenario with this edit applied to the protocol on `side`, or `None` if nothing changes or the
    /// scenario file would become too large.
    pub(in crate::session) fn applied_to(&self, before: &Scenario, side: Side) -> Option<Scenario> {
        let affects_both_sides = matches!(self, Self::Beside(_) | Self::Fork | Self::ForkName(_));
        apply_and_reconcile(before, (!affects_both_sides).then_some(side), false, |scenario| {
            self.apply(scenario)
        })
    }

    /// Applies the edit, and returns whether it changed anything.
    fn apply(&self, scenario: &mut Scenario) -> bool {
        match self {
            Self::Protocol(entry) => set_protocol(scenario, entry),
            Self::Beside(entry) => set_second_protocol(scenario, *entry),
            Self::Fork => {
                *scenario = scenario.forked();
                true
            }
            Self::ForkName(name) => {
                let fork = scenario.beside.as_mut().and_then(|beside| beside.fork.as_mut());
                fork.is_some_and(|fork| {
                    set_and_report_change(&mut fork.name, name.chars().take(TITLE_MAX).collect())
                })
            }
            Self::Nodes(count) => set_node_count(scenario, *count),
            Self::Quorums(quorums) => set_quorums(scenario, quorums.as_ref()),
            Self::Setting(id, value) => set_setting(scenario, id, *value),
            Self::Flaw(id, on) => {
                let known = scenario.spec().flaws.iter().any(|flaw| flaw.id == *id);
                known && scenario.settings.flaw(id) != *on && {
                    scenario.settings.set_flaw(id, *on);
                    true
                }
            }
            Self::Network(network) => {
                let mut network = bounds::clamp_network(network);
                network.own.retain(|(kind, _)| scenario.has_message_kind(kind));
                set_and_report_change(&mut scenario.network, network)
            }
            Self::Disk(delay) => set_and_report_change(&mut scenario.disk, bounds::clamp_delay(delay)),
            Self::Clients(clients) => {
                let nodes = scenario.instances();
                let clients = clients.iter().take(CLIENTS_MAX).map(|plan| bounds::clamp_client(plan, nodes));
                let clients: Vec<_> = clients.collect();
                scenario.clients != clients && {
                    scenario.set_clients(clients);
                    true
                }
            }
            Self::Seed(seed) => set_and_report_change(&mut scenario.seed, *seed),
            Self::Duration(span) => {
                set_and_report_change(&mut scenario.duration, (*span).clamp(DURATION_MIN, DURATION_MAX))
            }
            Self::AddChange(change) => {
                let has_room = scenario.changes.len() < CHANGES_MAX;
                if has_room {
                    let change = bounds::clamp_weight_change(change, &scenario.weights, scenario.spec());
                    scenario.changes.push(change);
                }
                has_room
            }
            Self::SetChange(index, change) => {
                let change = bounds::clamp_weight_change(change, &scenario.weights, scenario.spec());
                scenario.changes.get_mut(*index).is_some_and(|slot| set_and_report_change(slot, change))
            }
            Self::RemoveSettingsChange(index) => {
                remove_and_report_change(&mut scenario.settings_changes, *index)
            }
            Self::RemoveChange(index) => remove_and_report_change(&mut scenario.changes, *index),
            Self::TimersByHand(on) => set_and_report_change(&mut scenario.timers_by_hand, *on),
        }
    }
}

impl Session {
    pub(in crate::session) fn edit_setup(
        &mut self,
        edit: &SetupEdit,
        gesture: Option<GestureId>,
    ) -> Result<Applied, Rejected> {
        let focus = self.focused_side;
        let copies =
            if let SetupEdit::Quorums(None) = edit { self.edit_to_restore_copy_count() } else { None };
        let replaces_nodes = matches!(edit, SetupEdit::Nodes(_) | SetupEdit::Protocol(_));
        let scope = if replaces_nodes { EditScope::NodesOrProtocol } else { EditScope::WholeRun };
        self.try_edit_with(scope, gesture, |before, _| {
            let scenario = edit.applied_to(before, focus)?;
            copies.and_then(|copies| copies.applied_to(&scenario, focus)).or(Some(scenario))
        })
    }

    /// Returns the edit that restores the number of copies from before a quorum system raised it to one per node.
    /// Returns `None` if the protocol has no such setting, or the scenario has always had a quorum system.
    fn edit_to_restore_copy_count(&self) -> Option<SetupEdit> {
        let earlier =
            self.undo.iter().rev().take_while(|state| Rc::ptr_eq(&state.original, &self.opened_scenario));
        let mut sides = earlier.map(|state| &state.scenario).chain([&self.opened_scenario]).map(|scenario| {
            let second = scenario.beside.as_ref().filter(|_| self.focused_side == Side::Second);
            second
                .map_or((&scenario.quorums, &scenario.settings), |second| (&second.quorums, &second.settings))
        });
        let (_, settings) = sides.find(|(quorums, _)| quorums.is_none())?;
        Some(SetupEdit::Setting(COPIES, settings.get(COPIES)?))
    }
}

/// Sets the quorum system, if it is valid. A protocol that stores copies on only some nodes is changed to store a
/// copy on every node.
fn set_quorums(scenario: &mut Scenario, quorums: Option<&Quorums>) -> bool {
    let mut changed = Scenario { quorums: quorums.cloned(), ..scenario.clone() };
    if quorums.is_some() && matches!(changed.settings.get(COPIES), Some(SettingValue::Number(_))) {
        changed.settings.set(COPIES, SettingValue::Number(changed.weights.len() as u32));
    }
    let differs = changed.quorums != scenario.quorums && changed.quorum_system_error().is_none();
    if differs {
        *scenario = changed;
    }
    differs
}

fn set_protocol(scenario: &mut Scenario, entry: &'static Entry) -> bool {
    if scenario.entry == entry {
        return false;
    }
    let entries: Vec<&Entry> = scenario.beside.iter().map(|beside| beside.entry).chain([entry]).collect();
    // The other protocol keeps the delays of its own messages.
    let network = scenario.network_for(&entries);
    let (second, lies) = (scenario.second_run(), std::mem::take(&mut scenario.lies));
    let mut other = scenario.with_protocol(entry);
    other.restore_change_methods(scenario);
    if entry.takes_logs && entry.starting_state_kind.is_some() {
        // Keep the logs even if they are invalid for the new protocol, because the state editor explains the problem.
        other.logs.clone_from(&scenario.logs);
    }
    *scenario = Scenario { network, lies, ..other };
    scenario.set_second_run(second);
    scenario.remove_invalid_lies();
    true
}

fn set_second_protocol(scenario: &mut Scenario, entry: Option<&'static Entry>) -> bool {
    let is_fork = scenario.beside.as_ref().is_some_and(|beside| beside.fork.is_some());
    if !is_fork && scenario.beside.as_ref().map(|beside| beside.entry) == entry {
        return false;
    }
    *scenario = entry.map_or_else(|| scenario.without_second_run(), |entry| scenario.with_beside(entry));
    true
}

fn set_setting(scenario: &mut Scenario, id: &str, value: SettingValue) -> bool {
    let Some(Setting { id, kind, .. }) = scenario.spec().settings.iter().find(|setting| setting.id == id)
    else {
        return false;
    };
    let value = match (*kind, value) {
        (SettingKind::Span { least, most, .. }, SettingValue::Span(span)) => {
            SettingValue::Span(span.clamp(least, most))
        }
        (SettingKind::Range { least, most, .. }, SettingValue::Range(range)) => {
            SettingValue::Range(bounds::clamp_range(range, least, most))
        }
        (SettingKind::Switch { .. }, SettingValue::Switch(on)) => SettingValue::Switch(on),
        (SettingKind::Links, SettingValue::Links(bits)) => {
            // Clears the bits beyond the last pair of nodes.
            SettingValue::Links(bits & (link_bit(0, LINKED_NODES) - 1))
        }
        (SettingKind::Choice { options, .. }, SettingValue::Choice(index)) => {
            SettingValue::Choice(index.min(options.len().saturating_sub(1) as u8))
        }
        (SettingKind::Number { least, most, .. }, SettingValue::Number(number)) => {
            SettingValue::Number(number.clamp(least, most))
        }
        _ => return false,
    };
    scenario.set_setting(id, value)
}
