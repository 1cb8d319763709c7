//! Finds the drawbacks of a recommended cluster change by recomputing the failure table with the change applied.

use super::rows::{Unit, failing};
use super::{Advice, Row};
use crate::scenario::{Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::durability::Risk;
use crate::survive::model::{Step, phrases};

/// The maximum number of failure cases per table row that are re-evaluated when advice is checked. For a larger
/// row, only the worst case is re-evaluated.
const CASES_MAX: usize = 10_000;

/// One combination of failures that a table row covers.
pub(super) struct Case<'a> {
    row: &'a Row,
    /// The nodes, racks, sites or links that fail. The list is empty if this case represents the whole row.
    units: Vec<&'a Unit>,
    pub steps: Vec<Step>,
}

impl Case<'_> {
    pub fn name(&self) -> Words {
        if self.units.is_empty() {
            self.row.lost.clone()
        } else {
            phrases::all_of(self.units.iter().map(|unit| unit.words()).collect())
        }
    }

    fn is_single(&self) -> bool {
        self.units.len() == 1 || self.steps.iter().any(Step::isolates)
    }
}

/// Expands the table rows into their individual failure cases.
pub(super) fn cases<'a>(units: &'a [Unit], rows: &'a [Row]) -> Vec<Case<'a>> {
    let mut all = Vec::new();
    for row in rows {
        if !(1..=CASES_MAX).contains(&row.cases.len()) {
            all.push(Case { row, units: Vec::new(), steps: row.steps.clone() });
            continue;
        }
        for case in &row.cases {
            let units = failing(units, *case);
            let steps = vec![Step::lose(units.iter().flat_map(|unit| unit.losses.clone()).collect())];
            all.push(Case { row, units, steps });
        }
    }
    all
}

/// Appends the drawbacks of the change to the advice. Returns `None` if the changed cluster is invalid or accepts
/// no writes.
pub(super) fn with_drawbacks(
    advice: Advice,
    analysis: &Analysis<'_>,
    units: &[Unit],
    rows: &[Row],
) -> Option<Advice> {
    let changed = Analysis::of(&advice.cluster).ok().filter(|own| own.rule.judge(&[]).verdict.writes())?;
    let (after, mut doubts) = (&changed.rule, 0);
    let racks = advice.cluster.racks();
    let (mut stopping, mut losing) = (Vec::new(), Vec::new());
    for case in cases(units, rows) {
        // The advice may have changed which nodes a rack contains.
        let losses = |unit: &&Unit| match racks.iter().find(|rack| rack.name == unit.name) {
            Some(rack) => Step::of_nodes(&rack.nodes).losses,
            None => unit.losses.clone(),
        };
        let steps = if case.units.is_empty() {
            case.steps.clone()
        } else {
            vec![Step::lose(case.units.iter().flat_map(losses).collect())]
        };
        let (old, new) = (analysis.rule.judge(&case.steps).verdict, after.judge(&steps).verdict);
        let open = changed.doubts(&steps, new);
        doubts |= open | changed.data_doubts(&steps);
        if old.writes() && (!new.writes() || open != 0 && analysis.doubts(&case.steps, old) == 0) {
            stopping.push(case);
        } else if after.sole_holders(&steps).is_some()
            && Risk::of(analysis.cluster, analysis.rule.as_ref(), &case.steps) > Risk::NoCopy
        {
            losing.push(case);
        }
    }
    let singles: Vec<Words> = stopping.iter().filter(|case| case.is_single()).map(Case::name).collect();
    let mut drawbacks = match stopping.as_slice() {
        [] if losing.is_empty() => words!("No row of the table gets worse."),
        [] => Words::default(),
        _ if !singles.is_empty() => words!(
            "However, a single failure can then stop writes: {names}.",
            names = phrases::one_of(singles)
        ),
        [first, ..] => {
            words!("However, failures such as losing {lost} can then stop writes.", lost = first.name())
        }
    };
    if let Some(lost) = losing.first().map(Case::name) {
        let loss = words!("With this change, acknowledged writes can be lost after losing {lost}.", lost);
        drawbacks = phrases::then(drawbacks, loss);
    }
    if doubts != 0 {
        drawbacks = words!("{sentence} This assessment relies on the assumptions.", sentence = drawbacks);
    }
    Some(Advice { text: phrases::then(advice.text, drawbacks), ..advice })
}
