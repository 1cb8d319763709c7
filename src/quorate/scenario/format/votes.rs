//! The JSON format of weights and thresholds, and of changes to them during a run.

use super::form::*;
use crate::model::{COPIES, NODES_MAX, SettingValue};
use crate::quorum::spec::THRESHOLD_MAX;
use crate::quorum::{Rule, WEIGHT_MAX};
use crate::scenario::NODES_MIN;
use crate::sim::{Change, Way};

/// The JSON format of the node weights for a cluster of any size.
pub(in crate::scenario) const WEIGHTS: List<Whole<u8>> = List(Whole(0, WEIGHT_MAX), NODES_MIN, NODES_MAX);
const SIZE: Whole<u32> = Whole(NODES_MIN as u32, NODES_MAX as u32);
const THRESHOLD: Whole<u32> = Whole(1, THRESHOLD_MAX);

object! {
    /// A change of weights and thresholds.
    pub(in crate::scenario) struct ChangeForm: Change as "change", |fields, run|
    [Change { at, by, rule }] => {
        /// The time of the change.
        at: MOMENT;
        /// How the change is applied: by the protocol through its log, or manually in all configuration files
        /// at the same time.
        by: Choice([("log", Way::Log), ("hand", Way::Hand)]).or_written(Way::Log);
        /// The new weight of each node.
        weights: OtherWeights, get rule.weights().to_vec();
        /// The new quorum threshold for each phase. Defaults to the standard threshold for the new weights.
        thresholds(weights: Vec<u8>): Thresholds(run.spec().usual(&weights)).or_usual(run.spec().usual(&weights)),
            get rule.thresholds();

        let rule = Rule::new(&weights, &thresholds);
    }
}

forms! {
    /// Weights of 1, given by their number.
    pub(in crate::scenario) struct EqualWeights: Vec<u8> {
        read(place, run) => Ok(vec![1; SIZE.read(place, run)? as usize]);
        write(weights, run) => SIZE.write(&(weights.len() as u32), run);
        schema(run) => SIZE.schema(run);
    }

    /// Another weight for each node of the scenario.
    pub(in crate::scenario) struct OtherWeights: Vec<u8> {
        read(place, run) => List(WEIGHTS.0, run.weights.len(), run.weights.len()).read(place, run);
        write(weights, run) => WEIGHTS.write(weights, run);
        schema(run) => WEIGHTS.schema(run);
    }

    /// The thresholds that differ from the usual ones, by phase.
    pub(in crate::scenario) struct Thresholds(usual: Vec<u32>): Vec<u32> {
        read(place, run) => {
            let phases: Vec<&str> = run.spec().phases.iter().map(|phase| phase.id).collect();
            let (fields, mut thresholds) = (place.fields(&phases)?, usual);
            for (threshold, phase) in thresholds.iter_mut().zip(phases) {
                *threshold = THRESHOLD.or(*threshold).take(&fields, phase, run)?;
            }
            Ok(thresholds)
        };
        write(thresholds, run) => {
            let mut out = Object::default();
            for (((phase, threshold), usual), bit) in run.spec().phases.iter().zip(thresholds).zip(usual).zip(0..) {
                if run.as_written.thresholds >> bit & 1 == 1 || has_one_copy(run) {
                    out.put(phase.id, *threshold);
                } else {
                    THRESHOLD.or(usual).put(&mut out, phase.id, threshold, run);
                }
            }
            out.into()
        };
        schema(run) => {
            let phases = run.spec().phases.iter().map(|phase| (phase.id, phase.name.en, THRESHOLD.schema(run)));
            schema::own("object", schema::object(phases, false))
        };
    }
}

/// Returns whether each key has a single replica. Omitted thresholds then default to 1.
pub(super) fn has_one_copy(run: &crate::scenario::Scenario) -> bool {
    run.settings.get(COPIES) == Some(SettingValue::Number(1))
}
