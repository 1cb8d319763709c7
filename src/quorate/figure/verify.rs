//! Judges a figure for `quorate verify`: its scenario, and the claims of its captions at each of their values.

use super::Figure;
use crate::scenario::{ClaimResult, Scenario, Verification, words};
use crate::verdict::Judgement;

/// How much longer the check of one caption may take than the runs that a reader waits for.
const PATIENCE_FACTOR: usize = 100;

impl Figure {
    /// Like [`Scenario::verify`], for the figure that was made from `scenario`.
    pub(crate) fn verify(&self, scenario: &Scenario) -> Verification {
        let initial_claims = self.caption(self.initial_index()).map_or(&[][..], |caption| &caption.claims);
        let mut verification = self.scenario_to_verify().verify_runs(initial_claims);
        verification.results.extend(scenario.doubts());
        verification.results.extend(self.warning().map(|why| (None, ClaimResult::doubt(why))));
        let captions = self.base_scenario.captions.iter().enumerate();
        for (number, _) in captions.filter(|(_, caption)| !caption.claims.is_empty()) {
            verification.unclaimed_failure = None;
            verification.results.extend(self.verify_caption(number).into_iter().map(|(field, result)| {
                (Some(format!("captions[{number}].{}", field.unwrap_or_default())), result)
            }));
        }
        verification
    }

    /// Checks a caption's claims at each of its values. Returns the results for the first value that does not pass,
    /// or else for the last value.
    fn verify_caption(&self, number: usize) -> Vec<(Option<String>, ClaimResult)> {
        let is_covered = |index: &usize| self.caption_index_by_value[*index] == Some(number);
        let indices = Vec::from_iter((0..self.caption_index_by_value.len()).filter(is_covered));
        let (count, most) = (indices.len(), self.affordable_run_count() * PATIENCE_FACTOR);
        if count > most {
            let why = words!(
                "`captions[{number}]` has {count} values, but at most {most} runs of this length can be checked. \
                 Give `vary` fewer values, or shorten the run.",
                number,
                count,
                most
            );
            return vec![(None, ClaimResult::doubt(why))];
        }
        let mut verification = Verification::default();
        for index in indices {
            let (claims, shown) = (self.base_scenario.captions[number].claims.clone(), self.scenario(index));
            verification = Scenario { claims, ..shown.without_annotations() }.verify_runs(&shown.claims);
            verification
                .results
                .extend(shown.unused_input().into_iter().map(|why| (None, ClaimResult::doubt(why))));
            if verification.judgement() == Judgement::Passed {
                continue;
            }
            if let Some(control) = self.control() {
                let setting = format!("{}={}", control.sweep_axis.path, control.value(index));
                for (_, result) in &mut verification.results {
                    result.reason = words!("with `{setting}`, {reason}", setting, reason = result.reason);
                }
            }
            break;
        }
        verification.results
    }
}
