//! Lists the differences between an edited scenario and its original, and reverts them individually.

use super::format::document::{copy_field, differs, fields_without_flags};
use super::format::field_flags::{ALIAS, ANNOTATION, DISPLAY_ONLY};
use super::{Parameter, Scenario};
use crate::model::NodeId;
use crate::sim::Fault;

/// The scenario fields for which each changed item is reported separately, instead of the field as a whole.
const ITEMISED_FIELDS: [&str; 6] = ["weights", "thresholds", "settings", "flaws", "faults", "by_hand"];

/// The index of an item in the original and in the copy. An item that was added or removed has only one.
type OldAndNewIndex = (Option<usize>, Option<usize>);

/// One difference between an edited scenario and its original.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScenarioDifference {
    /// The number of nodes was changed.
    Nodes,
    /// This node's weight was changed.
    Weight(NodeId),
    /// The quorum thresholds were changed, other than by automatic adjustment to new weights.
    Thresholds,
    /// A protocol setting was changed. Holds its index in the protocol's list of settings.
    Setting(usize),
    /// A flaw (a deliberate protocol bug) was enabled or disabled. Holds its index in the protocol's list of flaws.
    Flaw(usize),
    /// A fault was added, removed or changed. A site-wide fault is identified by the fault of the site's first node.
    Fault(OldAndNewIndex),
    /// A manual action was added, removed or changed.
    ManualAction(OldAndNewIndex),
    /// The scenario field with this name was changed, and no other variant covers it.
    Field(&'static str),
}

impl ScenarioDifference {
    /// Returns all differences between `original` and `copy`, which must have the same protocol and number of nodes.
    #[must_use]
    pub fn find_all(original: &Scenario, copy: &Scenario) -> Vec<Self> {
        let (spec, [before, now]) = (copy.spec(), [&original.settings, &copy.settings]);
        let is_reweighed =
            |node: &NodeId| copy.weights.get(node.index()) != original.weights.get(node.index());
        let mut all: Vec<Self> = copy.nodes().filter(is_reweighed).map(Self::Weight).collect();
        all.extend((copy.thresholds != unedited_thresholds(original, copy)).then_some(Self::Thresholds));
        let settings =
            spec.settings.iter().enumerate().filter(|(_, one)| before.get(one.id) != now.get(one.id));
        all.extend(settings.map(|(index, _)| Self::Setting(index)));
        let flaws = spec.flaws.iter().enumerate().filter(|(_, one)| before.flaw(one.id) != now.flaw(one.id));
        all.extend(flaws.map(|(index, _)| Self::Flaw(index)));
        let [before, now] = [original, copy].map(fault_groups);
        let first_of = |groups: &[Vec<Fault>], group: Option<usize>| {
            group.map(|group| groups[..group].iter().map(Vec::len).sum())
        };
        let faults = changed_items(&before, &now, |a, b| a[0].kind.simplified() == b[0].kind.simplified());
        all.extend(
            faults.into_iter().map(|(old, new)| Self::Fault((first_of(&before, old), first_of(&now, new)))),
        );
        let manual_actions = changed_items(&original.manual_actions, &copy.manual_actions, |a, b| {
            std::mem::discriminant(a) == std::mem::discriminant(b)
        });
        all.extend(manual_actions.into_iter().map(Self::ManualAction));
        let others = fields_without_flags(ANNOTATION | DISPLAY_ONLY | ALIAS)
            .filter(|name| !ITEMISED_FIELDS.contains(name));
        all.extend(others.filter(|name| differs(name, original, copy)).map(Self::Field));
        all
    }

    /// Returns the parameter that this edit changed, if any.
    #[must_use]
    pub fn parameter(self, original: &Scenario, copy: &Scenario) -> Option<Parameter> {
        Some(match self {
            Self::Weight(node) => Parameter::Weight(node),
            Self::Setting(index) => Parameter::Setting(index),
            Self::Thresholds => {
                let phase = unedited_thresholds(original, copy)
                    .iter()
                    .zip(&copy.thresholds)
                    .position(|(a, b)| a != b);
                Parameter::Threshold(
                    phase.filter(|_| copy.thresholds.windows(2).any(|pair| pair[0] != pair[1])),
                )
            }
            Self::Fault((before, Some(index))) => {
                let now = &copy.faults[index];
                match before.map(|before| &original.faults[before]) {
                    Some(before) if before.until == now.until => Parameter::Start(index),
                    Some(before) if before.from == now.from => Parameter::End(index),
                    Some(_) | None => Parameter::Fault(index),
                }
            }
            Self::Nodes | Self::Flaw(_) | Self::Fault(_) | Self::ManualAction(_) | Self::Field(_) => {
                return None;
            }
        })
    }

    /// Reverts this edit in `copy`. Does nothing for the node count or a weight, because they affect other fields.
    /// The result may refer to nodes that the copy does not have.
    pub(crate) fn revert(self, original: &Scenario, copy: &mut Scenario) {
        let spec = copy.spec();
        match self {
            Self::Nodes | Self::Weight(_) => {}
            Self::Thresholds => {
                copy.thresholds = unedited_thresholds(original, copy);
                *copy.as_written.pinned_phases_mut() = original.as_written.pinned_phases;
            }
            Self::Setting(index) => {
                let id = spec.settings[index].id;
                original.settings.get(id).into_iter().for_each(|value| copy.settings.set(id, value));
            }
            Self::Flaw(index) => {
                copy.settings.set_flaw(spec.flaws[index].id, original.settings.flaw(spec.flaws[index].id))
            }
            Self::Fault((old, new)) => {
                let [before, mut now] = [original, copy].map(fault_groups);
                let group_of = |groups: &[Vec<Fault>], fault: Option<usize>| {
                    groups
                        .iter()
                        .enumerate()
                        .flat_map(|(index, group)| std::iter::repeat_n(index, group.len()))
                        .nth(fault?)
                };
                restore_item((group_of(&before, old), group_of(&now, new)), &before, &mut now);
                copy.faults = now.concat();
            }
            Self::ManualAction(indices) => {
                restore_item(indices, &original.manual_actions, &mut copy.manual_actions)
            }
            Self::Field(name) => copy_field(name, copy, original),
        }
    }
}

/// The thresholds that the copy would have if only its weights had been edited.
fn unedited_thresholds(original: &Scenario, copy: &Scenario) -> Vec<u32> {
    let usual = copy.spec().default_thresholds(&copy.weights).into_iter().enumerate();
    usual
        .map(
            |(phase, usual)| {
                if original.is_threshold_pinned(phase) { original.thresholds[phase] } else { usual }
            },
        )
        .collect()
}

/// Groups the faults so that each site-wide fault forms one group.
fn fault_groups(scenario: &Scenario) -> Vec<Vec<Fault>> {
    scenario.fault_groups(&scenario.faults).map(<[Fault]>::to_vec).collect()
}

/// Returns the items that differ. A removed item and an added one that are alike count as one changed item.
fn changed_items<T: PartialEq>(
    original: &[T],
    copy: &[T],
    is_alike: fn(&T, &T) -> bool,
) -> Vec<OldAndNewIndex> {
    let mut unmatched: Vec<usize> = (0..original.len()).collect();
    let mut take = |index: usize, matches: fn(&T, &T) -> bool| {
        let found = unmatched.iter().position(|known| matches(&original[*known], &copy[index]))?;
        Some(unmatched.remove(found))
    };
    let new: Vec<usize> = (0..copy.len()).filter(|index| take(*index, T::eq).is_none()).collect();
    let changed: Vec<OldAndNewIndex> =
        new.into_iter().map(|index| (take(index, is_alike), Some(index))).collect();
    unmatched.into_iter().map(|index| (Some(index), None)).chain(changed).collect()
}

fn restore_item<T: Clone + PartialEq>((before, now): OldAndNewIndex, original: &[T], copy: &mut Vec<T>) {
    now.into_iter().for_each(|index| drop(copy.remove(index)));
    if let Some(index) = before {
        // Insert the item before its original successors, to restore the order too.
        let next = copy.iter().position(|item| original[index + 1..].contains(item));
        copy.insert(next.unwrap_or(copy.len()), original[index].clone());
    }
}
