//! Metrics that compare a theoretical prediction with a measurement from a run.

use super::{Arg, Text};

/// A metric's value as predicted by a paper and as measured in a run. Both values use the unit in the metric's name.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PredictedMetric {
    /// The metric's name, including its unit.
    pub name: Text,
    /// The predicted value, or `None` if theory makes no prediction for this configuration.
    pub predicted: Option<Arg>,
    /// The measurement so far; `None` before there is anything to measure.
    pub measured: Option<Arg>,
    /// Whether the measurement is within tolerance of the prediction, or `None` if that cannot be determined yet.
    pub agrees: Option<bool>,
}
