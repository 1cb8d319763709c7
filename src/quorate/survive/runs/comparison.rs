//! Describes how a change of settings affects the loss of acknowledged writes.

use super::PRESIMULATED_NODES_MAX;
use super::client_impact::{lost_write_count, run_to_end};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::analysis::ClusterAnalysis;
use crate::survive::model::durability::Durability;
use crate::survive::model::{Answer, Cluster};
use crate::survive::table::{FailureTableRow, FaultToleranceReport, example_data_loss_row};

/// Returns paragraphs to show instead of [`FaultToleranceReport::data`]. They compare a row that loses writes under the old or
/// the new settings. Returns `None` if there is no such row, or if the change is not limited to options.
#[must_use]
pub fn compare_settings(
    [(old, before), (new, after)]: [(&Cluster, &FaultToleranceReport); 2],
) -> Option<Vec<LocalizedText>> {
    let is_retuned = (old.system, &old.nodes) == (new.system, &new.nodes)
        && (old.options != new.options || old.partitions != new.partitions);
    let row =
        example_data_loss_row(&before.rows).or(example_data_loss_row(&after.rows)).filter(|_| is_retuned)?;
    // The simulation uses its own timeouts, so equal counts do not show that a setting has no effect. Counts from
    // runs with different time scales cannot be compared.
    let is_same_scale = old
        .system
        .descriptor()
        .simulation_model
        .time_scale_option
        .is_none_or(|id| old.options.get(id) == new.options.get(id));
    let (was, is) = (describe_data_loss(old, row)?, describe_data_loss(new, row)?);
    let counts = simulate_lost_write_count(old, row).zip(simulate_lost_write_count(new, row));
    let heading = match counts.filter(|(before, now)| is_same_scale && before != now && was != is) {
        Some((before, now)) => words!(
            "If you lose {lost}, the number of writes lost in the simulation changes from {before} to {now}.",
            lost = row.lost,
            before,
            now
        ),
        None => words!("If you lose {lost}:", lost = row.lost),
    };
    let (was, is) = (words!("Before: {how}", how = was), words!("Now: {how}", how = is));
    let other = example_data_loss_row(&after.rows)
        .filter(|other| other.steps != row.steps)
        .map(|_| after.data.clone());
    Some([heading, was, is].into_iter().chain(other).collect())
}

/// Simulates a table row and counts the acknowledged writes that are lost.
fn simulate_lost_write_count(cluster: &Cluster, row: &FailureTableRow) -> Option<usize> {
    let run =
        cluster.run(&row.steps, row.leader).ok().filter(|_| cluster.nodes.len() <= PRESIMULATED_NODES_MAX)?;
    Some(lost_write_count(&*run_to_end(&run)))
}

/// Describes the period in which a row's failures lose writes or, if there is none, its durability verdict.
fn describe_data_loss(cluster: &Cluster, row: &FailureTableRow) -> Option<LocalizedText> {
    let analysis = ClusterAnalysis::from_cluster(cluster).ok()?;
    let Durability { loses_writes, verdict, .. } = analysis.durability(&row.steps);
    let window = analysis.rule.describe_loss_window(&row.steps).filter(|_| loses_writes == Answer::Yes);
    Some(window.unwrap_or_else(|| match loses_writes == Answer::Depends {
        true => words!("The result is “{verdict}”.", verdict),
        false => words!("The cluster {verdict}.", verdict),
    }))
}
