//! Side-by-side runs: two simulations that share a clock, faults and clients.
//!
//! [`SecondProtocol`] holds the fields that are specific to the second protocol: thresholds, quorums, settings,
//! manual actions and claims. Both runs share the rest of the scenario. A [`Fork`] also has its own weights and
//! faults, so that two variants of one cluster can be compared.

use super::format::document::{self, PER_PROTOCOL_FIELDS, ProtocolForm};
use super::format::fault::FAULTS_FORM;
use super::format::field_flags::PER_PROTOCOL;
use super::format::form::*;
use super::format::votes::ReplacementWeightsForm;
use super::{Claim, QuorumNotation, Quorums, TITLE_MAX};
use crate::catalogue::Entry;
use crate::model::{COPIES, SettingValue, Settings};
use crate::quorum::{Rule, find_disjoint_quorums};
use crate::sim::{Fault, ManualAction, Network, PlannedReconfiguration, SettingsChange};
use serde_json::Value;
use std::mem::swap;

/// The configuration of the second protocol in a side-by-side scenario.
#[derive(Clone, Debug, PartialEq)]
pub struct SecondProtocol {
    /// The protocol; it may be the same as the first, with other settings.
    pub entry: &'static Entry,
    /// A threshold for each phase of the protocol.
    pub thresholds: Vec<u32>,
    /// The quorum system, or `None` if vote thresholds define all quorums.
    pub quorums: Option<Quorums>,
    /// The protocol's settings, switches and flaws.
    pub settings: Settings,
    /// Whether timers fire only when triggered manually.
    pub timers_by_hand: bool,
    /// Changes of weights and thresholds during the run.
    pub changes: Vec<PlannedReconfiguration>,
    /// Changes of timing and priorities during the run.
    pub settings_changes: Vec<SettingsChange>,
    /// The manual actions in the second run.
    pub manual_actions: Vec<ManualAction>,
    /// Claims about the second run.
    pub claims: Vec<Claim>,
    /// The second run's own weights and faults, or `None` if it shares the first run's.
    pub fork: Option<Fork>,
}

/// The name, weights and faults of a second run that is configured independently of the first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fork {
    /// The name of the second run, which may be empty.
    pub name: String,
    /// The weight of each node.
    pub weights: Vec<u8>,
    /// The faults, enabled or not.
    pub faults: Vec<Fault>,
}

/// The complete configuration of the second run in a side-by-side comparison.
#[derive(PartialEq)]
pub(crate) struct SecondRun {
    protocol: Box<SecondProtocol>,
    /// Which of the second run's quorum thresholds were set explicitly instead of being left at their defaults.
    quorum_notation: QuorumNotation,
}

impl SecondProtocol {
    /// Extracts the protocol-specific fields of a scenario.
    #[must_use]
    pub(super) fn from_scenario(scenario: Scenario) -> Self {
        let Scenario { entry, thresholds, quorums, settings, timers_by_hand, changes, .. } = scenario;
        let Scenario { settings_changes, manual_actions, claims, .. } = scenario;
        Self {
            entry,
            thresholds,
            quorums,
            settings,
            timers_by_hand,
            changes,
            settings_changes,
            manual_actions,
            claims,
            fork: None,
        }
    }
}

impl Scenario {
    /// Returns this scenario with a different protocol. Everything is kept except the protocol-specific fields and
    /// the descriptions of the run. A phase with the same name keeps its threshold, unless only one of the
    /// protocols tolerates Byzantine nodes or the replicas of a key may have too few votes to reach it. Other
    /// phases get their default thresholds. If quorums that overlapped would become disjoint, all phases get their
    /// defaults.
    ///
    /// Manual client requests are kept. Claims and manual actions on messages and timers are dropped, because they
    /// refer to the old protocol. Timers fire automatically. Links become FIFO if the new protocol requires it.
    /// Changes of weights are made by hand if it cannot make them through its log.
    #[must_use]
    pub fn with_protocol(&self, entry: &'static Entry) -> Self {
        let mut plain = Self::plain(entry, 0);
        if let Some(source) = self.script().filter(|_| self.entry == entry) {
            plain.settings.set_script(source);
        }
        let is_alike = self.spec().byzantine.is_some() == entry.spec.byzantine.is_some();
        let known = |id| self.spec().phases.iter().position(|phase| is_alike && phase.id == id);
        let voters = || self.weights.iter().copied().filter(|weight| *weight > 0).map(u32::from);
        let most = match plain.settings.get(COPIES) {
            Some(SettingValue::Number(copies)) if (copies as usize) < voters().count() => {
                copies * voters().min().unwrap_or(0)
            }
            Some(_) | None => u32::MAX,
        };
        let threshold =
            |id| known(id).and_then(|place| self.thresholds.get(place)).copied().filter(|own| *own <= most);
        let phases = entry.spec.phases.iter().zip(entry.spec.default_thresholds(&self.weights));
        let change = |(index, change): (usize, &PlannedReconfiguration)| {
            let weights = change.rule.weights();
            let by = if self.has_default_method(index) { plain.reconfiguration_method() } else { change.by };
            PlannedReconfiguration {
                rule: Rule::new(weights, &entry.spec.default_thresholds(weights)),
                by: plain.supported_method(by),
                at: change.at,
            }
        };
        let quorums = self.quorums.clone().and_then(|quorums| quorums.under(entry.spec));
        let by_asking = |hand: &&ManualAction| matches!(hand, ManualAction::Propose { .. });
        let mut other = Self {
            cluster: None,
            recording: None,
            as_written: plain.as_written,
            ..self.without_annotations()
        };
        document::reset::<PER_PROTOCOL>(&mut other, &plain);
        other.as_written.omissions = self.as_written.omissions.without_first_run();
        other.set_second_run(None);
        other.quorums = quorums;
        other.thresholds = phases.map(|(phase, usual)| threshold(phase.id).unwrap_or(usual)).collect();
        other.network = self.network_for(&[entry]);
        other.changes = self.changes.iter().enumerate().map(change).collect();
        other.manual_actions = self.manual_actions.iter().filter(by_asking).copied().collect();
        other.remove_invalid_lies();
        if entry != self.entry && !other.is_runnable() {
            // Only Multi-Paxos can start from logs that have holes or are out of order.
            (other.logs, other.state) = Default::default();
        }
        // Fall back to vote thresholds if the quorum system does not work for the new protocol.
        let other =
            if other.quorum_system_error().is_some() { Self { quorums: None, ..other } } else { other };
        if other.quorums_overlap() || !self.quorums_overlap() {
            return other;
        }
        Self { quorums: None, thresholds: entry.spec.default_thresholds(&self.weights), ..other }
    }

    /// Returns whether all quorums that are required to overlap do so.
    fn quorums_overlap(&self) -> bool {
        let rule = self.rule();
        self.spec().must_meet.iter().all(|pair| find_disjoint_quorums(&rule, pair.a, &rule, pair.b).is_none())
    }

    /// Whether a protocol of this scenario can start with a log.
    pub(super) fn accepts_initial_logs(&self) -> bool {
        self.entry.takes_logs || self.beside.as_ref().is_some_and(|beside| beside.entry.takes_logs)
    }

    /// Whether a protocol of this scenario sends messages of this name.
    pub(crate) fn has_message_kind(&self, kind: &str) -> bool {
        self.message_kinds().contains(&kind)
    }

    /// The names of the messages of both protocols.
    pub(super) fn message_kinds(&self) -> Vec<&'static str> {
        let second = self.beside.as_ref().map(|beside| beside.entry);
        distinct_message_kinds(&[Some(self.entry), second].into_iter().flatten().collect::<Vec<_>>())
    }

    /// Adapts the network to these protocols. Links become FIFO if any protocol requires it, and delays for
    /// messages that no protocol sends are removed.
    pub(crate) fn network_for(&self, entries: &[&Entry]) -> Network {
        let mut network = self.network.clone();
        network.fifo |= entries.iter().any(|entry| entry.fifo);
        let kinds = distinct_message_kinds(entries);
        network.own.retain(|(kind, _)| kinds.contains(kind));
        network
    }

    /// Returns the configuration of the second run in a side-by-side comparison, or `None` if the scenario has only
    /// one run.
    pub(crate) fn second_run(&self) -> Option<SecondRun> {
        let (protocol, quorum_notation) = (self.beside.clone()?, self.as_written.swapped());
        Some(SecondRun { protocol, quorum_notation })
    }

    /// Sets or removes the second run of a side-by-side comparison.
    pub(crate) fn set_second_run(&mut self, second: Option<SecondRun>) {
        self.as_written.second_run_pinned_phases =
            second.as_ref().map(|second| second.quorum_notation.pinned_phases);
        self.beside = second.map(|second| second.protocol);
    }

    /// Returns a copy with the second run replaced or removed, and the network adapted to both protocols.
    fn with_second_run(&self, beside: Option<SecondProtocol>) -> Self {
        let second = beside.as_ref().map_or(self.entry, |beside| beside.entry);
        let network = self.network_for(&[self.entry, second]);
        let mut paired = Self { beside: beside.map(Box::new), network, ..self.clone() };
        paired.as_written.second_run_pinned_phases = None;
        paired
    }

    /// Adds another protocol beside this one, under the same conditions. If either needs ordered links, both
    /// get them.
    #[must_use]
    pub fn with_beside(&self, entry: &'static Entry) -> Self {
        self.with_second_run(Some(SecondProtocol::from_scenario(self.with_protocol(entry))))
    }

    /// Returns a copy whose second run duplicates the first. The second run can then be given different weights,
    /// faults and settings.
    #[must_use]
    pub fn forked(&self) -> Self {
        let fork = Fork { name: String::new(), weights: self.weights.clone(), faults: self.faults.clone() };
        self.with_second_run(Some(SecondProtocol {
            claims: Vec::new(),
            fork: Some(fork),
            ..SecondProtocol::from_scenario(self.clone())
        }))
    }

    /// Returns the fork, if the second run uses the same protocol and has its own weights and faults.
    #[must_use]
    pub fn fork(&self) -> Option<&Fork> {
        let beside = self.beside.as_ref().filter(|beside| beside.entry == self.entry)?;
        beside.fork.as_ref()
    }

    /// Returns a copy with the two protocols swapped, or `None` if there is no second protocol.
    #[must_use]
    pub fn swapped(&self) -> Option<Self> {
        let mut second = self.beside.clone()?;
        let mut other = Self { as_written: self.as_written.swapped(), ..self.clone() };
        let SecondProtocol {
            entry,
            thresholds,
            quorums,
            settings,
            timers_by_hand,
            changes,
            settings_changes,
            manual_actions,
            claims,
            fork,
        } = &mut *second;
        swap(&mut other.entry, entry);
        swap(&mut other.thresholds, thresholds);
        swap(&mut other.quorums, quorums);
        swap(&mut other.settings, settings);
        swap(&mut other.timers_by_hand, timers_by_hand);
        swap(&mut other.changes, changes);
        swap(&mut other.settings_changes, settings_changes);
        swap(&mut other.manual_actions, manual_actions);
        swap(&mut other.claims, claims);
        if let Some(fork) = fork {
            swap(&mut other.weights, &mut fork.weights);
            swap(&mut other.faults, &mut fork.faults);
        }
        other.beside = Some(second);
        Some(other)
    }

    /// Returns a copy without the second protocol.
    #[must_use]
    pub fn without_second_run(&self) -> Self {
        let mut alone = self.with_second_run(None);
        alone.remove_invalid_lies();
        alone
    }
}

/// The names of the messages that protocols send.
pub(super) fn distinct_message_kinds(entries: &[&Entry]) -> Vec<&'static str> {
    let kinds = entries.iter().flat_map(|entry| entry.spec.message_kinds().map(|(_, name)| name));
    let mut each: Vec<&'static str> = Vec::new();
    kinds.for_each(|kind| {
        if !each.contains(&kind) {
            each.push(kind);
        }
    });
    each
}

/// The only JSON key in `beside` that is not also a top-level key of a scenario file.
const FORK_KEY: &str = "fork";

forms! {
    /// A protocol's name, or an object with the fields of a document that belong to a protocol.
    pub(super) struct SecondRunForm: SecondRun {
        read(place, run) => {
            let (mut second, mut fork) = (default_second_scenario(place, run)?, None);
            if place.satisfies(Value::is_object) {
                let fields = second_run_fields(place)?;
                fork = ForkForm.optional().read_field(&fields, FORK_KEY, run)?;
                second.names.clone_from(&run.names);
                second.vocabulary.clone_from(&run.vocabulary);
                second.twins.clone_from(&run.twins);
                second.sites.clone_from(&run.sites);
                second.weights.clone_from(fork.as_ref().map_or(&run.weights, |fork| &fork.weights));
                second.clients.clone_from(&run.clients);
                document::read_fields(&fields, &mut second)?;
            }
            Ok(SecondRun { quorum_notation: second.as_written, protocol: Box::new(SecondProtocol { fork, ..SecondProtocol::from_scenario(second) }) })
        };
        write(SecondRun { protocol: beside, .. }, run) => {
            let mut out = run.swapped().map(|second| document::write_fields(&PER_PROTOCOL_FIELDS, &second)).unwrap_or_default();
            ForkForm.optional().write_field(&mut out, FORK_KEY, &beside.fork, run);
            if out.len() == 1 { ProtocolForm.write(&beside.entry, run) } else { out.into() }
        };
        schema(run) => {
            let mut shapes = document::describe_fields(&PER_PROTOCOL_FIELDS, run);
            shapes.field(FORK_KEY, "Weights and faults that apply only to the second run.", &ForkForm.optional(), run);
            let object = schema::merged(shapes.schema(), json!({ "allOf": [schema::reference("own")] }));
            json!({ "anyOf": [ProtocolForm.schema(run), object] })
        };
    }
}

object! {
    /// A fork.
    struct ForkForm: Fork, |fields, run|
    [Fork { name, weights, faults }] => {
        /// The name of the second run.
        name: StringForm(TITLE_MAX).or(String::new());
        /// The weight of each node. Defaults to the weights of the first run.
        weights: ReplacementWeightsForm.or_dynamic_default(run.weights.clone());
        /// The faults. Defaults to the faults of the first run.
        faults: FAULTS_FORM.or_dynamic_default(run.faults.clone());
    }
}

fn second_run_fields<'a>(place: &JsonCursor<'a>) -> Result<Fields<'a>, InputError> {
    place.read_fields(&[&PER_PROTOCOL_FIELDS[..], &[FORK_KEY]].concat())
}

/// Reads only the second protocol's name, and returns its default scenario with the default thresholds for the
/// weights of `run`.
pub(super) fn default_second_scenario(
    place: &JsonCursor<'_>,
    run: &Scenario,
) -> Result<Scenario, InputError> {
    let mut second = match place.satisfies(Value::is_object) {
        true => document::default_scenario(&second_run_fields(place)?, run.weights.len())?,
        false => Scenario::plain(document::read_protocol(place)?, run.weights.len()),
    };
    second.thresholds = second.spec().default_thresholds(&run.weights);
    Ok(second)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::PROTOCOLS;
    use crate::model::{NodeId, Op, Time};
    use crate::sim::MessageSelector;

    #[test]
    fn the_conditions_are_kept_and_what_is_a_protocols_own_is_not() {
        let (first, other) = (&PROTOCOLS[0], &PROTOCOLS[1]);
        let mut scenario = Scenario::plain(first, 5);
        scenario.weights = vec![3, 1, 1, 1, 1];
        let ask = ManualAction::Propose { node: NodeId(0), op: Op::Noop, at: Time(1) };
        scenario.manual_actions =
            vec![ManualAction::Drop { message: MessageSelector::Numbered(1), at: Time(1) }, ask];
        scenario.timers_by_hand = true;
        scenario.claims = vec![Claim::CLEAN];
        let carried = scenario.with_protocol(other);
        assert_eq!((carried.entry, &carried.weights), (other, &scenario.weights));
        assert!(carried.thresholds.iter().all(|threshold| *threshold == 4), "{:?}", carried.thresholds);
        assert_eq!(carried.manual_actions, [ask]);
        assert!(!carried.timers_by_hand && carried.claims.is_empty());
        scenario.thresholds[0] = 6;
        assert_eq!(scenario.with_protocol(first).thresholds[0], 6, "a phase of the same name");
    }

    #[test]
    fn swapping_twice_changes_nothing() {
        let scenario = Scenario::plain(&PROTOCOLS[0], 5);
        assert_eq!(scenario.swapped(), None);
        let two = scenario.with_beside(&PROTOCOLS[1]);
        let swapped = two.swapped().expect("there are two");
        assert_eq!(swapped.entry, &PROTOCOLS[1]);
        assert_eq!(swapped.swapped(), Some(two.clone()));
        assert_eq!(two.without_second_run(), scenario);
    }

    #[test]
    fn a_fork_has_its_own_weights_and_faults() {
        let scenario = crate::scenario::find("raft/leader-crash").expect("a scenario");
        let forked = scenario.forked();
        assert_eq!(
            forked.swapped().expect("two").without_second_run().without_annotations(),
            forked.without_second_run().without_annotations()
        );
        let mut other = forked.swapped().expect("two");
        other.weights[0] = 7;
        other.faults.clear();
        let back = other.swapped().expect("two");
        assert_eq!(back.without_second_run(), forked.without_second_run());
        assert_eq!(back.swapped(), Some(other));
        let text = crate::scenario::to_json(&back);
        assert!(text.contains(r#""fork":{"weights":[7,2,1,1,1],"faults":[]}"#), "{text}");
        assert_eq!(crate::scenario::from_json(&text), Ok(back));
    }

    #[test]
    fn a_threshold_is_not_carried_to_copies_that_cannot_reach_it() {
        let [abd, store] = ["abd", "version-store"].map(|id| crate::catalogue::find(id).expect("a protocol"));
        assert_eq!(Scenario::plain(abd, 7).with_protocol(store).thresholds, [2, 2]);
    }
}
