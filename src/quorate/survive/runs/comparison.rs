//! Describes how a change of settings affects the loss of acknowledged writes.

use super::FORESEEN_MAX;
use super::figures::{finished, lost_writes};
use crate::scenario::{Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::durability::Durability;
use crate::survive::model::{Answer, Cluster};
use crate::survive::table::{Row, Survey, first_loss};

/// Returns paragraphs to show instead of [`Survey::data`]. They compare a row that loses writes under the old or
/// the new settings. Returns `None` if there is no such row, or if the change is not limited to options.
#[doc(hidden)]
#[must_use]
pub fn compare_settings([(old, before), (new, after)]: [(&Cluster, &Survey); 2]) -> Option<Vec<Words>> {
    let is_retuned = (old.system, &old.nodes) == (new.system, &new.nodes)
        && (old.options != new.options || old.partitions != new.partitions);
    let row = first_loss(&before.rows).or(first_loss(&after.rows)).filter(|_| is_retuned)?;
    // The simulation uses its own timeouts, so equal counts do not show that a setting has no effect. Counts from
    // runs with different time scales cannot be compared.
    let is_same_scale =
        old.system.descriptor().model.time_scale.is_none_or(|id| old.options.get(id) == new.options.get(id));
    let (was, is) = (how(old, row)?, how(new, row)?);
    let counts = count(old, row).zip(count(new, row));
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
    let other = first_loss(&after.rows).filter(|other| other.steps != row.steps).map(|_| after.data.clone());
    Some([heading, was, is].into_iter().chain(other).collect())
}

/// Simulates a table row and counts the acknowledged writes that are lost.
fn count(cluster: &Cluster, row: &Row) -> Option<usize> {
    let run = cluster.run(&row.steps, row.leader).ok().filter(|_| cluster.nodes.len() <= FORESEEN_MAX)?;
    Some(lost_writes(&*finished(&run)))
}

/// Describes the period in which a row's failures lose writes or, if there is none, its durability verdict.
fn how(cluster: &Cluster, row: &Row) -> Option<Words> {
    let analysis = Analysis::of(cluster).ok()?;
    let Durability { loses, verdict, .. } = analysis.durability(&row.steps);
    let window = analysis.rule.window(&row.steps).filter(|_| loses == Answer::Yes);
    Some(window.unwrap_or_else(|| match loses == Answer::Depends {
        true => words!("The result is “{verdict}”.", verdict),
        false => words!("The cluster {verdict}.", verdict),
    }))
}
