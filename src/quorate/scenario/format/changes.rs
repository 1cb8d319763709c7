//! The JSON format of changes during a run. An entry of the file can hold both a change of weights and one of settings.

use super::form::*;
use super::settings::LiveSettingsForm;
use super::sites::PrioritiesForm;
use super::votes::{ReplacementWeightsForm, ThresholdsForm};
use crate::model::{SettingValue, Time};
use crate::quorum::Rule;
use crate::scenario::CHANGES_MAX;
use crate::sim::{PlannedReconfiguration, ReconfigurationMethod, SettingsChange};

const CHANGE_LIST_FORM: ListForm<ChangeForm> = ListForm(ChangeForm, 0, 2 * CHANGES_MAX);

type AllChanges = (Vec<PlannedReconfiguration>, Vec<SettingsChange>);

/// A change as it appears in a document.
#[derive(Default)]
struct WrittenChange {
    at: Time,
    by: Option<ReconfigurationMethod>,
    weights: Option<Vec<u8>>,
    thresholds: Vec<u32>,
    settings: Vec<(&'static str, SettingValue)>,
    priorities: Option<Vec<u16>>,
}

fn default_thresholds(weights: Option<&[u8]>, run: &Scenario) -> Vec<u32> {
    weights.map_or_else(Vec::new, |weights| run.spec().default_thresholds(weights))
}

object! {
    /// A change of weights and thresholds, of timing, or of priorities.
    struct ChangeForm: WrittenChange as "change", |fields, run|
    [WrittenChange { at, by, weights, thresholds, settings, priorities }] => {
        /// The time of the change.
        at: TIME_FORM;
        /// How new weights are applied: by the protocol through its log, or manually in all configuration files
        /// at the same time. Defaults to the log if the protocol can change weights through it.
        by: ChoiceForm([("log", ReconfigurationMethod::Log), ("hand", ReconfigurationMethod::Hand)]).optional(),
            absent if !fields.has("weights") => words!("omitted, because this change has no `weights`");
        /// The new weight of each node.
        weights: ReplacementWeightsForm.optional();
        /// The new quorum threshold for each phase. Defaults to the standard threshold for the new weights.
        thresholds(weights: Option<Vec<u8>>): ThresholdsForm(default_thresholds(weights.as_deref(), run)).or_dynamic_default(default_thresholds(weights.as_deref(), run)),
            absent if !fields.has("weights") => words!("omitted, because this change has no `weights`");
        /// New timeouts and intervals. All nodes switch at once, and running timers keep their deadlines.
        settings: LiveSettingsForm.or(Vec::new());
        /// The new election priorities, keyed by node. Nodes that are not listed get the default, 1.
        priorities: PrioritiesForm.optional();
    }
}

forms! {
    /// A list of changes.
    pub(in crate::scenario) struct ChangesForm: AllChanges {
        read(place, run) => {
            let (mut rules, mut others) = AllChanges::default();
            for entry in place.read_list(0, CHANGE_LIST_FORM.2)? {
                let WrittenChange { at, by, weights, thresholds, settings: values, priorities } = ChangeForm.read(&entry, run)?;
                if !values.is_empty() || priorities.is_some() {
                    let index = others.partition_point(|other| other.at <= at);
                    others.insert(index, SettingsChange { at, values, priorities });
                } else if weights.is_none() {
                    return Err(entry.error(words!("a change with `weights`, `settings` or `priorities`")));
                }
                let by = by.unwrap_or(run.reconfiguration_method());
                rules.extend(weights.map(|weights| PlannedReconfiguration { at, by, rule: Rule::new(&weights, &thresholds) }));
            }
            match rules.len().max(others.len()) {
                ..=CHANGES_MAX => Ok((rules, others)),
                _ => Err(place.error(words!("a list of at most {CHANGES_MAX} changes of weights and {CHANGES_MAX} other changes", CHANGES_MAX))),
            }
        };
        write(_, run) => CHANGE_LIST_FORM.write(&run.written_changes(), run);
        schema(run) => CHANGE_LIST_FORM.schema(run);
    }
}

impl Scenario {
    /// Returns the entries of `changes`. Changes of settings are merged by time into those of weights.
    fn written_changes(&self) -> Vec<WrittenChange> {
        let mut all = Vec::from_iter(self.changes.iter().enumerate().map(
            |(index, PlannedReconfiguration { at, rule, .. })| {
                let (weights, thresholds) = (Some(rule.weights().to_vec()), rule.thresholds());
                WrittenChange {
                    at: *at,
                    by: self.written_method(index),
                    weights,
                    thresholds,
                    ..WrittenChange::default()
                }
            },
        ));
        for SettingsChange { at, values, priorities } in self.settings_changes.iter().cloned() {
            let index = all.iter().rposition(|entry| entry.at <= at).map_or(0, |last| last + 1);
            match all[..index]
                .last_mut()
                .filter(|last| last.at == at && last.settings.is_empty() && last.priorities.is_none())
            {
                Some(last) => (last.settings, last.priorities) = (values, priorities),
                None => all.insert(
                    index,
                    WrittenChange { at, settings: values, priorities, ..WrittenChange::default() },
                ),
            }
        }
        all
    }

    /// Identifies an entry of `changes` for a message. Its `index` is that in the file only if all entries change weights.
    pub(in crate::scenario) fn locate_change(&self, index: usize, at: Time) -> String {
        if self.settings_changes.is_empty() { index.to_string() } else { format!("at={at}") }
    }

    pub(super) fn all_changes(&self) -> AllChanges {
        (self.changes.clone(), self.settings_changes.clone())
    }

    pub(super) fn set_all_changes(&mut self, all: AllChanges) {
        (self.changes, self.settings_changes) = all;
    }
}
