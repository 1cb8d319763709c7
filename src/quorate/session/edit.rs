//! Edits to a scenario. The result is always valid, because values are clamped to their limits and an edit to a
//! nonexistent item has no effect.

use super::nodes::set_node_count;
use super::reconcile::apply_and_reconcile;
use super::{Side, bounds};
use crate::catalogue::Entry;
use crate::model::{
    COPIES, Key, LINKED_NODES, NodeId, Op, Setting, SettingKind, SettingValue, Span, Time, Value, link_bit,
};
use crate::scenario::{
    CHANGES_MAX, CLAIMS_MAX, CLIENTS_MAX, Claim, DURATION_MAX, DURATION_MIN, FAULTS_MAX, GOALS_MAX, LINK_MAX,
    LocalizedText, MANUAL_ACTIONS_MAX, Quorums, ReaderTask, STORY_STEPS_MAX, Scenario, StoryStep, TEXT_MAX,
    TITLE_MAX, UnfitPart,
};
use crate::sim::{
    ClientPlan, Delay, Fault, FaultKind, InFlightMessage, ManualAction, MessageName, Network,
    PlannedReconfiguration, random_faults,
};
use std::collections::BTreeSet;

/// An edit to a scenario.
#[derive(Clone, Debug)]
pub enum Edit {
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
    /// Sets a node's weight.
    Weight(NodeId, u8),
    /// Sets the quorum threshold of a phase.
    Threshold(usize, u32),
    /// Sets every threshold to the smallest majority of the total weight, or to just over two thirds for a
    /// Byzantine fault-tolerant protocol.
    Majorities,
    /// Sets an explicit quorum system for all phases. With `None`, the weights and thresholds define the quorums.
    Quorums(Option<Quorums>),
    /// Changes the protocol setting with this ID.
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
    /// Adds a fault.
    AddFault(Fault),
    /// Adds random faults after the playhead, leaving the last quarter of the run for recovery.
    Storm,
    /// Replaces the fault at this index, after it was moved, resized or changed.
    SetFault(usize, Fault),
    /// Switches the fault at this index on or off.
    EnableFault(usize, bool),
    /// Removes the fault at this index.
    RemoveFault(usize),
    /// Adds a fault that starts at the playhead and has this duration. [`Edit::FOR_GOOD`] makes it permanent.
    Break(FaultKind, Span),
    /// Crashes a node now.
    Crash(NodeId),
    /// Crashes a node now and drops the last messages that it sent.
    CrashUnsent(NodeId),
    /// Restarts or resumes a node that is down or paused now.
    Recover(NodeId),
    /// Pauses a node from now on.
    Pause(NodeId),
    /// Adds a change of weights and thresholds during the run.
    AddChange(PlannedReconfiguration),
    /// Replaces the weight change at this index.
    SetChange(usize, PlannedReconfiguration),
    /// Removes the weight change at this index.
    RemoveChange(usize),
    /// Adds a manual action on a message or a node.
    Intervene(ManualAction),
    /// Applies a manual action to a message at the playhead.
    Touch(MessageName, MessageAction),
    /// Removes the manual action at this index.
    RemoveIntervention(usize),
    /// Sends a client read to a node at the playhead.
    Read(NodeId, Key),
    /// Sends a client write to a node at the playhead. With `None`, it writes the next unused value.
    Write(NodeId, Key, Option<Value>),
    /// Fires a node's timer, identified by its code, at the playhead.
    Timeout(NodeId, u8),
    /// Postpones a node's timer, identified by its code, by the given duration.
    PutOff(NodeId, u8, Span),
    /// Sets whether timers fire only when triggered manually.
    TimersByHand(bool),
    /// Sets the title.
    Title(LocalizedText),
    /// Sets the description, which tells the reader what to look for.
    Text(LocalizedText),
    /// Replaces the claims about the run.
    Claims(Vec<Claim>),
    /// Replaces the story, which then counts as written for the present run.
    Story(Vec<StoryStep>),
    /// Sets the scenario with which the lesson continues.
    Next(String),
    /// Replaces the annotations that an edit has made invalid.
    Unfit(Vec<UnfitPart>),
}

/// A manual action on a message in flight.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageAction {
    /// The message is lost.
    Drop,
    /// The message arrives now.
    Deliver,
    /// The message is held until it is released.
    Hold,
    /// Releases a message that was held, so that it can be delivered.
    Release,
    /// Delays the message by this additional time.
    Delay(Span),
    /// Delivers a duplicate of the message this long after the original.
    Duplicate(Span),
}

impl MessageAction {
    /// The default for the additional delay of a message, and for the delay of its copy.
    pub const BY: Span = Span::ms(50);
}

/// The state at the playhead, where an edit takes effect.
#[derive(Clone, Copy, Debug)]
pub(super) struct PlayheadContext<'a> {
    /// The time at which the edit takes effect, which is after all displayed events.
    pub(super) at: Time,
    pub(super) messages_in_flight: &'a [InFlightMessage],
}

impl Edit {
    /// The duration of a fault that is added by a click.
    pub const WINDOW: Span = Span::ms(400);
    /// The duration of a fault that has no end.
    pub const FOR_GOOD: Span = Span(u64::MAX);

    /// Returns whether the edit takes effect at the playhead instead of throughout the run.
    pub(super) const fn applies_at_playhead(&self) -> bool {
        matches!(
            self,
            Self::Break(..)
                | Self::Crash(_)
                | Self::CrashUnsent(_)
                | Self::Pause(_)
                | Self::Recover(_)
                | Self::Touch(..)
                | Self::Read(..)
                | Self::Write(..)
                | Self::Timeout(..)
                | Self::PutOff(..)
        )
    }

    /// Returns whether the edit changes only the scenario's text, story or claims, and leaves the run unchanged.
    pub(super) const fn is_text_only(&self) -> bool {
        matches!(
            self,
            Self::Title(_)
                | Self::Text(_)
                | Self::Claims(_)
                | Self::Story(_)
                | Self::Next(_)
                | Self::Unfit(_)
        )
    }

    /// Returns the scenario with this edit applied, or `None` if nothing changes or the scenario file would become
    /// too large.
    ///
    /// Edits to settings and manual actions apply to the protocol on the given `side`.
    pub(super) fn applied_to(
        &self,
        before: &Scenario,
        side: Side,
        now: &PlayheadContext<'_>,
    ) -> Option<Scenario> {
        let affects_both_sides = matches!(
            self,
            Self::Beside(_)
                | Self::Fork
                | Self::ForkName(_)
                | Self::Title(_)
                | Self::Text(_)
                | Self::Story(_)
                | Self::Next(_)
                | Self::Unfit(_)
        );
        apply_and_reconcile(before, (!affects_both_sides).then_some(side), self.is_text_only(), |scenario| {
            self.apply(scenario, now)
        })
    }

    /// Whether the edit would change this scenario.
    #[must_use]
    pub fn is_possible(&self, scenario: &Scenario) -> bool {
        self.apply(&mut scenario.clone(), &PlayheadContext { at: Time(0), messages_in_flight: &[] })
    }

    /// Applies the edit, and returns whether it changed anything.
    fn apply(&self, scenario: &mut Scenario, now: &PlayheadContext<'_>) -> bool {
        let PlayheadContext { at, messages_in_flight } = *now;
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
            Self::Weight(node, weight) => scenario.set_weight(*node, *weight),
            Self::Threshold(phase, threshold) => {
                let threshold = (*threshold).clamp(1, total_weight(scenario).max(1));
                scenario.thresholds.get_mut(*phase).is_some_and(|slot| set_and_report_change(slot, threshold))
            }
            Self::Majorities => set_majorities(scenario),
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
            Self::AddFault(fault) => add_fault(scenario, fault),
            Self::Storm => add_random_faults(scenario, at),
            Self::SetFault(index, fault) => {
                let Some(old) = scenario.faults.get(*index) else { return false };
                let fault = Fault { enabled: old.enabled, ..fault.clone() };
                let fault = bounds::clamp_fault(&fault, scenario.instances());
                fault.filter(|new| new != old).map(|fault| scenario.set_fault(*index, fault)).is_some()
            }
            Self::EnableFault(index, on) => scenario
                .faults
                .get_mut(*index)
                .is_some_and(|fault| set_and_report_change(&mut fault.enabled, *on)),
            Self::RemoveFault(index) => {
                let exists = *index < scenario.faults.len();
                if exists {
                    scenario.faults.remove(*index);
                }
                exists
            }
            Self::Break(kind, long) => {
                let until = (*long != Self::FOR_GOOD).then(|| at + *long);
                add_fault(scenario, &Fault::new(kind.clone(), at, until))
            }
            Self::Crash(node) => {
                add_fault(scenario, &fault_with_default_duration(FaultKind::crash(*node), at))
            }
            Self::CrashUnsent(node) => {
                for name in last_sent_messages(messages_in_flight, *node) {
                    apply_message_action(scenario, name, MessageAction::Drop, at);
                }
                add_fault(scenario, &fault_with_default_duration(FaultKind::crash(*node), at))
            }
            Self::Pause(node) => {
                add_fault(scenario, &fault_with_default_duration(FaultKind::Pause { node: *node }, at))
            }
            Self::Recover(node) => recover(scenario, *node, at),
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
            Self::RemoveChange(index) => {
                let exists = *index < scenario.changes.len();
                if exists {
                    scenario.changes.remove(*index);
                }
                exists
            }
            Self::Intervene(action) => add_manual_action(scenario, action),
            Self::RemoveIntervention(index) => {
                let exists = *index < scenario.manual_actions.len();
                if exists {
                    scenario.manual_actions.remove(*index);
                }
                exists
            }
            Self::Touch(name, what) => apply_message_action(scenario, *name, *what, at),
            Self::Read(node, key) => add_manual_action(
                scenario,
                &ManualAction::Propose { node: *node, op: Op::Read { key: *key }, at },
            ),
            Self::Write(node, key, value) => {
                let value = value.unwrap_or_else(|| fresh_value(scenario));
                let op = Op::Write { key: *key, value };
                add_manual_action(scenario, &ManualAction::Propose { node: *node, op, at })
            }
            Self::Timeout(node, timer) => {
                add_manual_action(scenario, &ManualAction::Timeout { node: *node, timer: *timer, at })
            }
            Self::PutOff(node, timer, by) => {
                add_manual_action(scenario, &ManualAction::PutOff { node: *node, timer: *timer, by: *by, at })
            }
            Self::TimersByHand(on) => set_and_report_change(&mut scenario.timers_by_hand, *on),
            Self::Title(words) => {
                set_and_report_change(&mut scenario.title, bounds::truncate_text(words, TITLE_MAX))
            }
            Self::Text(words) => {
                set_and_report_change(&mut scenario.text, bounds::truncate_text(words, TEXT_MAX))
            }
            Self::Story(story) => {
                let mut goals = 0;
                let fits = |story_step: &&StoryStep| {
                    goals += usize::from(matches!(story_step.task, ReaderTask::Reach(_)));
                    goals <= GOALS_MAX
                };
                let story: Vec<StoryStep> =
                    story.iter().take(STORY_STEPS_MAX).filter(fits).cloned().collect();
                let differs = std::mem::take(&mut scenario.is_outdated) || scenario.story != story;
                scenario.story = story;
                differs
            }
            Self::Next(next) => {
                next.len() <= LINK_MAX && set_and_report_change(&mut scenario.next, next.clone())
            }
            Self::Claims(claims) => {
                set_and_report_change(&mut scenario.claims, claims.iter().take(CLAIMS_MAX).copied().collect())
            }
            Self::Unfit(parts) => set_and_report_change(&mut scenario.unfit, parts.clone()),
        }
    }
}

/// Returns the in-flight messages from `node` that share the latest send time.
pub(super) fn last_sent_messages(
    flights: &[InFlightMessage],
    node: NodeId,
) -> impl Iterator<Item = MessageName> {
    let own = flights.iter().filter(move |flight| flight.from == node);
    let last = own.clone().map(|flight| flight.sent).max();
    own.filter(move |flight| Some(flight.sent) == last).map(InFlightMessage::name)
}

fn apply_message_action(scenario: &mut Scenario, name: MessageName, what: MessageAction, at: Time) -> bool {
    let message = name.into();
    let action = match what {
        MessageAction::Drop => ManualAction::Drop { message, at },
        MessageAction::Deliver => ManualAction::Deliver { message, at },
        MessageAction::Hold => ManualAction::Hold { message, at, until: None },
        MessageAction::Delay(by) => ManualAction::Delay { message, by },
        MessageAction::Duplicate(by) => ManualAction::Duplicate { message, by },
        MessageAction::Release => {
            let held = scenario.manual_actions.iter_mut().rev().find_map(|action| {
                let ManualAction::Hold { message: held, at: from, until } = action else { return None };
                let is_held = *held == message && *from <= at && until.is_none_or(|until| until > at);
                is_held.then_some(until)
            });
            return held.is_some_and(|until| set_and_report_change(until, Some(at)));
        }
    };
    add_manual_action(scenario, &action)
}

fn set_and_report_change<T: PartialEq>(slot: &mut T, value: T) -> bool {
    let differs = *slot != value;
    *slot = value;
    differs
}

fn total_weight(scenario: &Scenario) -> u32 {
    scenario.weights.iter().map(|weight| u32::from(*weight)).sum()
}

fn set_majorities(scenario: &mut Scenario) -> bool {
    let spec = scenario.spec();
    let majorities = vec![total_weight(scenario) / 2 + 1; spec.phases.len()];
    let thresholds =
        if spec.byzantine.is_some() { spec.default_thresholds(&scenario.weights) } else { majorities };
    set_and_report_change(&mut scenario.thresholds, thresholds)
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
    let differs = scenario.settings.get(id) != Some(value);
    scenario.settings.set(id, value);
    differs
}

fn fault_with_default_duration(kind: FaultKind, from: Time) -> Fault {
    Fault::new(kind, from, Some(from + Edit::WINDOW))
}

fn add_fault(scenario: &mut Scenario, fault: &Fault) -> bool {
    let Some(fault) = bounds::clamp_fault(fault, scenario.instances()) else { return false };
    let has_room = scenario.faults.len() < FAULTS_MAX;
    if has_room {
        scenario.faults.push(fault);
    }
    has_room
}

/// The number of faults that `Edit::Storm` adds.
const RANDOM_FAULT_COUNT: usize = 10;

/// Adds random faults after `now`. The same seed and time produce the same faults.
fn add_random_faults(scenario: &mut Scenario, now: Time) -> bool {
    let end = scenario.duration.0;
    let recovery_start = Time(now.0.max(end.saturating_sub(end / 4)));
    let before = scenario.faults.len();
    for fault in
        random_faults(scenario.seed ^ now.0, scenario.instances(), RANDOM_FAULT_COUNT, now, recovery_start)
    {
        add_fault(scenario, &fault);
    }
    scenario.faults.len() > before
}

/// Ends every crash or pause of `node` that is active at `now`. A fault that starts exactly at `now` is removed.
fn recover(scenario: &mut Scenario, node: NodeId, now: Time) -> bool {
    let mut changed = false;
    scenario.faults.retain_mut(|fault| {
        let holds = fault.kind.node() == Some(node) && (fault.kind.halts_node() || fault.kind.is_pause());
        if !holds || !fault.enabled || !fault.lasts_at(now) {
            return true;
        }
        changed = true;
        fault.until = Some(now);
        fault.from < now
    });
    changed
}

fn add_manual_action(scenario: &mut Scenario, action: &ManualAction) -> bool {
    let Some(action) = bounds::clamp_manual_action(action, scenario.instances(), scenario.spec()) else {
        return false;
    };
    let has_room = scenario.manual_actions.len() < MANUAL_ACTIONS_MAX;
    if has_room {
        scenario.manual_actions.push(action);
    }
    has_room
}

/// Returns a value that no client or earlier manual request writes. It counts down from `z`, and then up from `aa`.
///
/// Of every `clients + 1` consecutive values, each client uses one, and the last is reserved for manual requests.
fn fresh_value(scenario: &Scenario) -> Value {
    let used: BTreeSet<Value> = scenario
        .manual_actions
        .iter()
        .filter_map(|action| match action {
            ManualAction::Propose { op, .. } => op.value(),
            ManualAction::Drop { .. }
            | ManualAction::Deliver { .. }
            | ManualAction::Hold { .. }
            | ManualAction::Delay { .. }
            | ManualAction::Duplicate { .. }
            | ManualAction::Timeout { .. }
            | ManualAction::PutOff { .. } => None,
        })
        .collect();
    let clients = scenario.clients.len() as u32;
    if scenario.consecutive_values {
        // Continue after the clients' values if they have request limits. Otherwise, start at “zaa”, which clients
        // do not reach in the sandbox.
        let requests = scenario.clients.iter().try_fold(0, |most: u32, client| Some(most.max(client.limit?)));
        let first = requests
            .and_then(|requests| requests.checked_mul(clients))
            .map(Value)
            .or(Value::parse("zaa"))
            .unwrap_or_default();
        return (first.0..=u32::MAX).map(Value).find(|value| !used.contains(value)).unwrap_or_default();
    }
    let values = (0..26).rev().chain(26..=u32::MAX).filter(|value| value % (clients + 1) == clients);
    let mut free = values.map(Value).filter(|value| !used.contains(value));
    free.next().unwrap_or_default()
}
