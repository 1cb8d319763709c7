//! What a change of settings has done to acknowledged writes.

use super::FORESEEN_MAX;
use super::figures::{finished, lost_writes};
use crate::scenario::{Words, words};
use crate::survive::model::analysis::Analysis;
use crate::survive::model::durability::Durability;
use crate::survive::model::{Answer, Cluster};
use crate::survive::table::{Row, Survey, first_loss};

/// Paragraphs that take the place of [`Survey::data`]: the row that lost a write, or now loses one, before and after.
/// `None` if there is no such row, or unless the two clusters differ in their options alone.
#[doc(hidden)]
#[must_use]
pub fn compare_settings([(old, before), (new, after)]: [(&Cluster, &Survey); 2]) -> Option<Vec<Words>> {
    let is_retuned = (old.system, &old.nodes) == (new.system, &new.nodes)
        && (old.options != new.options || old.partitions != new.partitions);
    let row = first_loss(&before.rows).or(first_loss(&after.rows)).filter(|_| is_retuned)?;
    // The model has time-outs of its own, so equal counts do not mean that a setting does nothing; and counts on two
    // scales of time cannot be compared.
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

/// The number of acknowledged writes that the run of a row loses.
fn count(cluster: &Cluster, row: &Row) -> Option<usize> {
    let run = cluster.run(&row.steps, row.leader).ok().filter(|_| cluster.nodes.len() <= FORESEEN_MAX)?;
    Some(lost_writes(&*finished(&run)))
}

/// For how long the case of a row loses writes, or else whether it does.
fn how(cluster: &Cluster, row: &Row) -> Option<Words> {
    let analysis = Analysis::of(cluster).ok()?;
    let Durability { loses, verdict, .. } = analysis.durability(&row.steps);
    let window = analysis.rule.window(&row.steps).filter(|_| loses == Answer::Yes);
    Some(window.unwrap_or_else(|| match loses == Answer::Depends {
        true => words!("The result is “{verdict}”.", verdict),
        false => words!("The cluster {verdict}.", verdict),
    }))
}
