//! The JSON format of weights and thresholds.

use super::form::*;
use crate::model::{COPIES, NODES_MAX, SettingValue};
use crate::quorum::WEIGHT_MAX;
use crate::quorum::spec::THRESHOLD_MAX;
use crate::scenario::NODES_MIN;

/// The JSON format of the node weights for a cluster of any size.
pub(in crate::scenario) const WEIGHTS_FORM: ListForm<IntegerForm<u8>> =
    ListForm(IntegerForm(0, WEIGHT_MAX), NODES_MIN, NODES_MAX);
const NODE_COUNT_FORM: IntegerForm<u32> = IntegerForm(NODES_MIN as u32, NODES_MAX as u32);
const THRESHOLD_FORM: IntegerForm<u32> = IntegerForm(1, THRESHOLD_MAX);

forms! {
    /// Weights of 1, given by their number.
    pub(in crate::scenario) struct EqualWeightsForm: Vec<u8> {
        read(place, run) => Ok(vec![1; NODE_COUNT_FORM.read(place, run)? as usize]);
        write(weights, run) => NODE_COUNT_FORM.write(&(weights.len() as u32), run);
        schema(run) => NODE_COUNT_FORM.schema(run);
    }

    /// Another weight for each node of the scenario.
    pub(in crate::scenario) struct ReplacementWeightsForm: Vec<u8> {
        read(place, run) => ListForm(WEIGHTS_FORM.0, run.weights.len(), run.weights.len()).read(place, run);
        write(weights, run) => WEIGHTS_FORM.write(weights, run);
        schema(run) => WEIGHTS_FORM.schema(run);
    }

    /// The thresholds that differ from the usual ones, by phase.
    pub(in crate::scenario) struct ThresholdsForm(usual: Vec<u32>): Vec<u32> {
        read(place, run) => {
            let phases: Vec<&str> = run.spec().phases.iter().map(|phase| phase.id).collect();
            let (fields, mut thresholds) = (place.read_fields(&phases)?, usual);
            for (threshold, phase) in thresholds.iter_mut().zip(phases) {
                *threshold = THRESHOLD_FORM.or(*threshold).read_field(&fields, phase, run)?;
            }
            Ok(thresholds)
        };
        write(thresholds, run) => {
            let mut out = OrderedJsonObject::default();
            for (((phase, threshold), usual), bit) in run.spec().phases.iter().zip(thresholds).zip(usual).zip(0..) {
                if run.as_written.pinned_phases >> bit & 1 == 1 || has_single_replica(run) {
                    out.put(phase.id, *threshold);
                } else {
                    THRESHOLD_FORM.or(usual).write_field(&mut out, phase.id, threshold, run);
                }
            }
            out.into()
        };
        schema(run) => {
            let phases = run.spec().phases.iter().map(|phase| (phase.id, phase.name.en, THRESHOLD_FORM.schema(run)));
            schema::protocol_specific("object", schema::object(phases, false))
        };
    }
}

/// Returns whether each key has a single replica. Omitted thresholds then default to 1.
pub(super) fn has_single_replica(run: &crate::scenario::Scenario) -> bool {
    run.settings.get(COPIES) == Some(SettingValue::Number(1))
}
