//! Finds the drawbacks of a recommended cluster change by recomputing the failure table with the change applied.

use super::rows::{FailureDomain, failed_domains};
use super::{Advice, FailureTableRow};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::analysis::ClusterAnalysis;
use crate::survive::model::durability::DataLossRisk;
use crate::survive::model::{FailureStep, phrases};

/// The maximum number of failure cases per table row that are re-evaluated when advice is checked. For a larger
/// row, only the worst case is re-evaluated.
const RECOMPUTED_CASES_MAX: usize = 10_000;

/// One combination of failures that a table row covers.
pub(super) struct FailureCase<'a> {
    row: &'a FailureTableRow,
    /// The nodes, racks, sites or links that fail. The list is empty if this case represents the whole row.
    failed_domains: Vec<&'a FailureDomain>,
    pub steps: Vec<FailureStep>,
}

impl FailureCase<'_> {
    pub(crate) fn name(&self) -> LocalizedText {
        if self.failed_domains.is_empty() {
            self.row.lost.clone()
        } else {
            phrases::join_with_and(self.failed_domains.iter().map(|unit| unit.display_name()).collect())
        }
    }

    fn is_single_failure(&self) -> bool {
        self.failed_domains.len() == 1 || self.steps.iter().any(FailureStep::isolates_node)
    }
}

/// Expands the table rows into their individual failure cases.
pub(super) fn expand_rows<'a>(
    units: &'a [FailureDomain],
    rows: &'a [FailureTableRow],
) -> Vec<FailureCase<'a>> {
    let mut all = Vec::new();
    for row in rows {
        if !(1..=RECOMPUTED_CASES_MAX).contains(&row.covered_failures.len()) {
            all.push(FailureCase { row, failed_domains: Vec::new(), steps: row.steps.clone() });
            continue;
        }
        for case in &row.covered_failures {
            let units = failed_domains(units, *case);
            let steps = vec![FailureStep::lose(
                units.iter().flat_map(|unit| unit.failed_components.clone()).collect(),
            )];
            all.push(FailureCase { row, failed_domains: units, steps });
        }
    }
    all
}

/// Appends the drawbacks of the change to the advice. Returns `None` if the changed cluster is invalid or accepts
/// no writes.
pub(super) fn with_drawbacks(
    advice: Advice,
    analysis: &ClusterAnalysis<'_>,
    units: &[FailureDomain],
    rows: &[FailureTableRow],
) -> Option<Advice> {
    let changed = ClusterAnalysis::from_cluster(&advice.cluster)
        .ok()
        .filter(|own| own.rule.evaluate(&[]).verdict.accepts_writes())?;
    let (after, mut doubts) = (&changed.rule, 0);
    let racks = advice.cluster.racks();
    let (mut stopping, mut losing) = (Vec::new(), Vec::new());
    for case in expand_rows(units, rows) {
        // The advice may have changed which nodes a rack contains.
        let losses = |unit: &&FailureDomain| match racks.iter().find(|rack| rack.name == unit.name) {
            Some(rack) => FailureStep::crash_nodes(&rack.nodes).losses,
            None => unit.failed_components.clone(),
        };
        let steps = if case.failed_domains.is_empty() {
            case.steps.clone()
        } else {
            vec![FailureStep::lose(case.failed_domains.iter().flat_map(losses).collect())]
        };
        let (old, new) = (analysis.rule.evaluate(&case.steps).verdict, after.evaluate(&steps).verdict);
        let open = changed.availability_assumptions(&steps, new);
        doubts |= open | changed.durability_assumptions(&steps);
        if old.accepts_writes()
            && (!new.accepts_writes()
                || open != 0 && analysis.availability_assumptions(&case.steps, old) == 0)
        {
            stopping.push(case);
        } else if after.lost_write_holders(&steps).is_some()
            && DataLossRisk::assess(analysis.cluster, analysis.rule.as_ref(), &case.steps)
                > DataLossRisk::NoSurvivingCopy
        {
            losing.push(case);
        }
    }
    let singles: Vec<LocalizedText> =
        stopping.iter().filter(|case| case.is_single_failure()).map(FailureCase::name).collect();
    let mut drawbacks = match stopping.as_slice() {
        [] if losing.is_empty() => words!("No row of the table gets worse."),
        [] => LocalizedText::default(),
        _ if !singles.is_empty() => words!(
            "However, a single failure can then stop writes: {names}.",
            names = phrases::join_with_or(singles)
        ),
        [first, ..] => {
            words!("However, failures such as losing {lost} can then stop writes.", lost = first.name())
        }
    };
    if let Some(lost) = losing.first().map(FailureCase::name) {
        let loss = words!("With this change, acknowledged writes can be lost after losing {lost}.", lost);
        drawbacks = phrases::join_sentences(drawbacks, loss);
    }
    if doubts != 0 {
        drawbacks = words!("{sentence} This assessment relies on the assumptions.", sentence = drawbacks);
    }
    Some(Advice { text: phrases::join_sentences(advice.text, drawbacks), ..advice })
}
