//! What a goal lets the reader change: the fields of its solution, one of its choices, and a limited number of faults.

use super::attacks::ATTACK_FIELDS;
use super::{CHOICE_FIELD, Goal, Solution};
use crate::scenario::format::document::{self, TOPOLOGY_FIELDS};
use crate::scenario::{InputError, LocalizedText, Scenario};

/// A prepared change that a goal offers, such as another protocol or a third site.
#[derive(Clone, Debug, PartialEq)]
pub struct GoalChoice {
    /// The label.
    pub say: LocalizedText,
    /// The new values of the lesson's fields. If there are none, the choice is the lesson as it is.
    pub set: Solution,
}

/// Whether two of the reader, the choices and the attacks would set the same scenario field.
pub(super) fn has_contested_field(solution: &Solution, choices: &[GoalChoice], has_attacks: bool) -> bool {
    let chosen = || choices.iter().flat_map(|choice| choice.set.fields());
    solution.fields().any(|own| chosen().any(|other| own == other))
        || has_attacks && solution.fields().chain(chosen()).any(|own| ATTACK_FIELDS.contains(&own))
}

impl Goal {
    /// Whether the reader may change this scenario field freely.
    #[must_use]
    pub fn allows(&self, field: &str) -> bool {
        self.solution.fields().any(|own| own == field)
    }

    /// Whether the reader may add faults of this kind, as named in scenario files.
    #[must_use]
    pub fn allows_fault(&self, kind: &str) -> bool {
        self.allows("faults") && (self.fault_kinds.is_empty() || self.fault_kinds.contains(&kind))
    }

    /// Whether the thresholds of `scenario` are recomputed when the reader changes a weight. They are only against an
    /// opponent, because the reader of any other goal is meant to see what the weight alone does.
    pub(crate) fn recomputes_thresholds(&self, scenario: &Scenario) -> bool {
        self.attacks.is_some()
            && !self.allows("thresholds")
            && !(0..scenario.thresholds.len()).any(|phase| scenario.is_threshold_pinned(phase))
    }
}

impl Scenario {
    /// Returns the first scenario field that the reader's edited `copy` changes although the goal does not allow it.
    #[must_use]
    pub fn first_forbidden_change(&self, goal: &Goal, copy: &Self) -> Option<&'static str> {
        self.forbidden_without_choice(goal, copy).filter(|_| self.find_choice(goal, copy).is_none())
    }

    /// Returns the index of the choice from which `copy` was made, and this lesson with that choice.
    pub(crate) fn find_choice(&self, goal: &Goal, copy: &Self) -> Option<(usize, Self)> {
        let all =
            (0..goal.choices.len()).filter_map(|index| Some((index, self.with_choice(goal, index).ok()?)));
        all.into_iter().find(|(_, chosen)| chosen.forbidden_without_choice(goal, copy).is_none())
    }

    /// Returns this lesson with the goal's choice at `index`, which must exist.
    pub(super) fn with_choice(&self, goal: &Goal, index: usize) -> Result<Self, InputError> {
        goal.choices[index].set.apply(self, goal.recomputes_thresholds(self))
    }

    fn forbidden_without_choice(&self, goal: &Goal, copy: &Self) -> Option<&'static str> {
        let mut may = Vec::from_iter(goal.solution.fields());
        may.extend(goal.attacks.iter().flat_map(|_| ATTACK_FIELDS));
        if goal.attacks.is_some() && copy.weights.len() != self.weights.len() {
            // No attack would hit a new node.
            return Some("nodes");
        }
        if goal.recomputes_thresholds(self) {
            if copy.thresholds != copy.spec().default_thresholds(&copy.weights) {
                return Some("thresholds");
            }
            may.push("thresholds");
        }
        let faults = self.exceeds_fault_limits(goal, copy).then_some("faults");
        self.changed_beside(&may, copy).or_else(|| self.changed_topology(copy)).or(faults)
    }

    /// Whether `copy` has more faults of its own than the goal allows, or one of another kind.
    pub(crate) fn exceeds_fault_limits(&self, goal: &Goal, copy: &Self) -> bool {
        let own = copy.faults.iter().filter(|fault| fault.enabled && !self.faults.contains(fault));
        let own = Vec::from_iter(own.cloned());
        let has_other_kind = own.iter().any(|fault| !goal.fault_kinds.contains(&fault.kind.name()));
        !goal.fault_kinds.is_empty() && has_other_kind
            || goal.fault_limit.is_some_and(|most| copy.fault_groups(&own).count() > most as usize)
    }

    /// Returns the choice and the edits with which the reader made `copy`, in the form of a solution. Returns `None` if
    /// there are none.
    pub(crate) fn edits_for_goal(&self, goal: &Goal, copy: &Self) -> Option<Solution> {
        let chosen = self.find_choice(goal, copy);
        // Use node IDs instead of names, so that identical attempts by two students compare equal.
        let [before, after] = [chosen.as_ref().map_or(self, |(_, own)| own), copy]
            .map(|scenario| Self { names: Vec::new(), ..scenario.without_annotations() });
        let mut edits = Solution::between(&before, &after).unwrap_or_default();
        edits.0.retain(|field, _| goal.allows(field));
        edits.0.extend(chosen.map(|(index, _)| (CHOICE_FIELD.to_owned(), (index + 1).into())));
        (!edits.0.is_empty()).then_some(edits)
    }

    /// Returns the reader's `copy` with another of the goal's choices. Their other edits stay.
    pub(crate) fn with_other_choice(
        &self,
        goal: &Goal,
        copy: &Self,
        index: usize,
    ) -> Result<Self, InputError> {
        let mut solution =
            self.edits_for_goal(goal, copy).unwrap_or_default().allowing_all_of(&goal.solution);
        solution.0.insert(CHOICE_FIELD.to_owned(), (index + 1).into());
        let mut other = self.try_solve(&Goal { solution, ..goal.clone() })?;
        if goal.attacks.is_some() && other.instances() == copy.instances() && other.sites == copy.sites {
            // The last attack stays in view, so that the reader sees at once what the choice does to it. With other
            // nodes or sites, its faults would be a different attack.
            (other.faults, other.seed) = (copy.faults.clone(), copy.seed);
        }
        Ok(other)
    }

    /// Returns the first topology field that `copy` changes, ignoring adjustments to a different set of nodes. Only a
    /// choice allows such a change, but a link can contain one.
    pub(crate) fn changed_topology(&self, copy: &Self) -> Option<&'static str> {
        let is_changed = |field: &&str| {
            document::differs(field, self, copy) && {
                let mut fitted = Self { weights: copy.weights.clone(), ..self.without_annotations() };
                fitted.normalize_topology();
                document::differs(field, &fitted, copy)
            }
        };
        TOPOLOGY_FIELDS.into_iter().find(is_changed)
    }
}
