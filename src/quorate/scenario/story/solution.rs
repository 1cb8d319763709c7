//! Records a goal's solution from the author's edits, and tracks which fields a reader may change to reach the goal.

use super::Solution;
use crate::model::{CompactSort, NodeId, PropertyKind, Time};
use crate::scenario::claims::claim::properties_of_kind;
use crate::scenario::format::document::{EDITABLE_FIELDS, write_field};
use crate::scenario::{Claim, EventPattern, OccurrenceIndex, Scenario};
use crate::sim::SimulatedRun;
use serde_json::Value;

/// The maximum number of nodes for which [`Scenario::goal_claims`] offers "this node becomes leader".
const LEADER_SUGGESTIONS_MAX: usize = 5;

impl Solution {
    /// Returns the changes that turn `lesson` into `copy`, or `None` if both produce the same run or differ in a
    /// field that no solution may change.
    #[must_use]
    pub(crate) fn between(lesson: &Scenario, copy: &Scenario) -> Option<Self> {
        let changed = lesson.changed_fields(copy);
        let can = changed.iter().all(|field| EDITABLE_FIELDS.contains(field));
        let fields = changed
            .into_iter()
            .map(|field| (field.to_owned(), write_field(field, &copy.without_annotations()).to_value()));
        let solution = Self(fields.collect());
        (can && solution.fields().next().is_some()).then_some(solution)
    }

    /// Rewrites the solution to use `names` instead of the lesson's node names. If `names` is empty, it uses IDs,
    /// which survive any renaming.
    pub(in crate::scenario) fn with_names(&self, lesson: &Scenario, names: &[String]) -> Self {
        let mut out = self.clone();
        if let Some(solved) = self.apply_to(lesson).ok().filter(|_| !lesson.names.is_empty()) {
            let solved = Scenario { names: names.to_vec(), ..solved };
            for &field in EDITABLE_FIELDS {
                if let Some(value) = out.0.get_mut(field).filter(|value| !value.is_null()) {
                    *value = write_field(field, &solved).to_value();
                }
            }
        }
        out
    }

    /// A solution that changes nothing yet and allows the reader to change `field`.
    #[must_use]
    fn untouched(field: &str) -> Self {
        Self(std::iter::once((field.to_owned(), Value::Null)).collect())
    }

    /// Whether the solution changes anything, so that it can be shown.
    #[must_use]
    pub fn is_recorded(&self) -> bool {
        self.0.values().any(|value| !value.is_null())
    }

    /// Returns the solution, extended so that the reader may also change every scenario field that `other` allows.
    #[must_use]
    pub(crate) fn allowing_all_of(mut self, other: &Self) -> Self {
        for field in other.fields() {
            self.0.entry(field).or_insert(Value::Null);
        }
        self
    }

    /// Returns the placeholder solution of a new goal, because a goal must allow at least one field.
    pub(crate) fn placeholder() -> Self {
        Self::untouched("weights")
    }

    /// Returns only the scenario fields that the author lets the reader change although the solution leaves them
    /// unchanged.
    pub(crate) fn extra_allowed_fields(&self) -> Self {
        let is_chosen = *self != Self::placeholder();
        Self(self.0.clone().into_iter().filter(|(_, value)| is_chosen && value.is_null()).collect())
    }

    /// Allows or forbids the reader to change `field`. A field that the solution itself changes stays allowed.
    #[must_use]
    pub fn allowing(mut self, field: &'static str, is_allowed: bool, lesson: &Scenario) -> Self {
        if !is_allowed && self.needed(lesson).contains(&field) {
            return self;
        }
        if is_allowed {
            self.0.entry(field).or_insert(Value::Null);
        } else {
            self.0.remove(field);
        }
        self
    }

    /// Returns the scenario fields that must stay editable for the reader: those that the solution changes, or the
    /// only editable field.
    #[must_use]
    pub fn needed(&self, lesson: &Scenario) -> Vec<&'static str> {
        let mut own: Vec<_> =
            EDITABLE_FIELDS.iter().copied().filter(|field| self.0.contains_key(*field)).collect();
        if own.len() > 1 {
            let changed = self.apply_to(lesson).map(|solved| lesson.changed_fields(&solved));
            // Keep all values of an invalid solution, so that its author can fix them.
            own.retain(|field| changed.as_ref().map_or(!self.0[*field].is_null(), |all| all.contains(field)));
        }
        own
    }
}

impl Scenario {
    /// The first field that differs in `copy` and that no goal's solution can change; `None` if there is
    /// none.
    #[must_use]
    pub(crate) fn fixed_for_all(&self, copy: &Self) -> Option<&'static str> {
        self.changed_fields(copy).into_iter().find(|field| !EDITABLE_FIELDS.contains(field))
    }

    /// Returns the candidate claims for a goal that `run` does not satisfy yet, both for the whole run and starting
    /// at `from`. `census` must index the run for [`Scenario::goal_claims`].
    #[must_use]
    pub fn open_claims(&self, census: &OccurrenceIndex, run: &dyn SimulatedRun, from: Time) -> Vec<Claim> {
        let mut claims = self.goal_claims(from);
        claims.retain(|claim| is_checked(claim, run) && !claim.is_true(census, run));
        claims
    }

    /// For each safety or liveness property that `run` checks, the claims that it fails and that it never fails.
    #[must_use]
    pub fn property_claims(&self, run: &dyn SimulatedRun) -> Vec<Claim> {
        let mut claims = self.goal_claims(Time(0));
        claims.retain(|claim| {
            matches!(claim.what, EventPattern::Violated(Some(_)) | EventPattern::Stuck(Some(_)))
                && is_checked(claim, run)
        });
        claims
    }

    /// Returns all claims from which an author can build a story goal, whether or not they hold. The events that
    /// they count do not depend on `from`.
    #[must_use]
    pub fn goal_claims(&self, from: Time) -> Vec<Claim> {
        let leads =
            |claim: &Claim| if let EventPattern::Role { role, .. } = claim.what { Some(role) } else { None };
        // Named properties come before "a property is violated", which any violation satisfies.
        let named = |kind| properties_of_kind(self.entry, kind).into_iter().map(Some);
        let failures = named(PropertyKind::Always)
            .map(EventPattern::Violated)
            .chain(named(PropertyKind::Eventually).map(EventPattern::Stuck));
        let mut claims: Vec<Claim> = failures.map(Claim::once).collect();
        claims.extend(Claim::examples(self.entry, Time(self.duration.0)));
        let role = claims.iter().find_map(leads);
        let leader = |node: NodeId| Some(Claim::once(EventPattern::Role { role: role?, node: Some(node) }));
        claims.extend(self.nodes().take(LEADER_SUGGESTIONS_MAX).filter_map(leader));
        // The examples contain the first of these already.
        let points = properties_of_kind(self.entry, PropertyKind::Sometimes).into_iter().skip(1);
        claims.extend(points.map(|point| Claim::once(EventPattern::Reached(point))));
        // Events at nodes come before properties of the run.
        claims.compact_sort_by_key(|claim| {
            matches!(
                claim.what,
                EventPattern::Violated(_) | EventPattern::Stuck(_) | EventPattern::Reached(_)
            )
        });
        // A whole ms is easier to read. Claims about properties or about a single node are offered for the
        // whole run only; an author can type any other time.
        let from = Time(from.0 / 1_000 * 1_000);
        let is_anywhere = |what: EventPattern| what.node().is_none() && !what.location_variants(0).is_empty();
        let later = claims.iter().filter(|claim| from > Time(0) && is_anywhere(claim.what));
        let later = later.map(|claim| Claim { from, ..*claim }).collect::<Vec<_>>();
        let whole = claims.into_iter().map(|claim| Claim { from: Time(0), ..claim });
        let either = whole.chain(later).flat_map(|claim| {
            let claim = Claim { by: None, ..claim };
            let never = Claim { at_least: 0, at_most: Some(0), ..claim };
            [Claim { at_least: claim.at_least.max(1), at_most: None, ..claim }, never]
        });
        either.collect()
    }
}

/// Whether a run checks the property that a claim names, if any. Settings and Byzantine nodes can disable a check.
fn is_checked(claim: &Claim, run: &dyn SimulatedRun) -> bool {
    let (EventPattern::Violated(Some(word)) | EventPattern::Stuck(Some(word))) = claim.what else {
        return true;
    };
    run.standings().iter().any(|standing| standing.word.id == word.id)
        && !run.undecided().iter().any(|check| check.is_skipped() && check.property.id == word.id)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{NodeId, Span};
    use crate::quorum::WellKnownSystem;
    use crate::scenario::Quorums;
    use crate::scenario::{Goal, ReaderTask, find, from_json, to_json};
    use crate::sim::{Clock, Delay, ManualAction};

    fn lesson() -> &'static Scenario {
        find("raft/leader-crash").expect("a scenario of the gallery")
    }

    fn goal() -> Goal {
        let (_, goal) = lesson().goals().next().expect("a goal");
        goal.clone()
    }

    /// Changes each field from its default and back.
    #[test]
    fn a_solution_makes_the_copy_that_it_was_made_of() {
        let changed: [fn(&mut Scenario); 13] = [
            |copy| copy.weights = vec![1; 5],
            |copy| copy.thresholds[0] += 1,
            |copy| copy.quorums = Some(Quorums::System(WellKnownSystem::Wheel { n: 5 })),
            |copy| copy.settings.set_flaw(copy.entry.spec.flaws[0].id, true),
            |copy| copy.seed = 1,
            |copy| copy.duration = Span::ms(2_500),
            |copy| copy.network.fifo = !copy.network.fifo,
            |copy| copy.disk = Delay::Constant(700),
            |copy| copy.clocks = vec![Clock { offset: 5, ..Clock::default() }],
            |copy| copy.timers_by_hand = true,
            |copy| copy.clients.clear(),
            |copy| copy.faults.clear(),
            |copy| {
                copy.manual_actions.push(ManualAction::Timeout {
                    node: NodeId(0),
                    timer: 0,
                    at: Time::ms(3),
                });
            },
        ];
        let all = |copy: &mut Scenario| changed.iter().for_each(|change| change(copy));
        let mut ends = vec![lesson().clone()];
        for change in changed {
            let mut copy = lesson().clone();
            change(&mut copy);
            ends.push(copy);
        }
        let mut copy = lesson().clone();
        all(&mut copy);
        ends.push(copy);
        let mut made = 0;
        for (from, to) in ends.iter().flat_map(|one| ends.iter().map(move |other| (one, other))) {
            let Some(solution) = Solution::between(from, to) else {
                assert_eq!(from.without_annotations(), to.without_annotations());
                continue;
            };
            let solved = solution.apply_to(from).unwrap_or_else(|refusal| panic!("{refusal}"));
            assert_eq!(solved.without_annotations(), to.without_annotations());
            made += 1;
        }
        assert!(made > 150, "{made}");
    }

    #[test]
    fn what_a_solution_changes_may_be_changed_and_more_where_the_author_says_so() {
        let mut copy = lesson().clone();
        copy.weights[4] = 3;
        let solution = Solution::between(lesson(), &copy).expect("a solution");
        let fields = |solution: &Solution| solution.fields().map(str::to_owned).collect::<Vec<_>>();
        assert_eq!(fields(&solution), ["weights"]);
        let wider = solution.clone().allowing("faults", true, lesson());
        assert_eq!(fields(&wider), ["faults", "weights"]);
        let solved = lesson().solved(&Goal { solution: wider.clone(), ..goal() }).expect("a scenario");
        assert_eq!(
            solved.without_annotations(),
            copy.without_annotations(),
            "it leaves the faults as they are"
        );
        assert_eq!(wider.clone().allowing("weights", false, lesson()), wider, "it does not go without them");
        let mut calm = lesson().clone();
        calm.faults.clear();
        let solved = calm.solved(&Goal { solution: wider.clone(), ..goal() }).expect("a scenario");
        assert!(solved.faults.is_empty(), "a fault that the author removes later does not come back");
        assert!(!wider.needed(&calm).contains(&"faults"));
        let other = Solution::untouched("seed").allowing_all_of(&wider);
        assert_eq!(fields(&other), ["faults", "seed", "weights"]);
        assert_eq!(lesson().changed_fields(&other.apply_to(lesson()).expect("a scenario")), [""; 0]);
        let mut written = lesson().clone();
        written.story.iter_mut().for_each(|story_step| {
            if let ReaderTask::Reach(goal) = &mut story_step.task {
                goal.solution = wider.clone();
            }
        });
        assert_eq!(from_json(&to_json(&written)).as_ref(), Ok(&written), "a document keeps that");
        assert_eq!(wider.allowing("faults", false, lesson()), solution);
        assert_eq!(Solution::untouched("weights").needed(lesson()), ["weights"]);
        assert!(solution.is_recorded() && !Solution::untouched("weights").is_recorded());
    }

    #[test]
    fn a_goal_asks_for_what_is_not_so_yet() {
        let mut run = lesson().run();
        while run.advance(10_000) == crate::sim::Progress::Running {}
        let census = OccurrenceIndex::of(&lesson().goal_claims(Time(0)), &*run);
        let claims = lesson().open_claims(&census, &*run, Time::ms(1_000));
        let said: Vec<String> = claims.iter().map(|claim| claim.text(lesson().spec()).en).collect();
        assert!(claims.iter().all(|claim| !claim.check(&*run).ok), "{said:#?}");
        assert!(said.contains(&"S5 becomes “leader”: at least once.".to_owned()), "{said:#?}");
        for window in ["", " from 1000 ms onwards"] {
            assert!(said.contains(&format!("a node becomes “leader”: never{window}.")), "{said:#?}");
        }
    }
}
