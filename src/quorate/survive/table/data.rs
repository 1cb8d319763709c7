//! Summarises what the rows of a table mean for acknowledged writes.

use super::{Advice, Row};
use crate::scenario::{Words, words};
use crate::survive::model::durability::Remedy;
use crate::survive::model::rule::Rule;
use crate::survive::model::{Answer, Cluster, Step, phrases};

impl Remedy {
    pub fn advice(self, cluster: &Cluster) -> Advice {
        let (mut cluster, mut settings) = (cluster.clone(), Vec::new());
        for (name, value) in self.options {
            let shown = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
            settings.push(words!("{name} to {shown}", name, shown));
            cluster.options.insert(name.into(), value);
        }
        let (settings, effect) = (phrases::all_of(settings), self.effect);
        Advice { text: words!("Set {settings}: then {effect}.", settings, effect), cluster }
    }
}

/// The row that shows best how a write is lost: that of a primary that is cut off, or else the first.
pub(in crate::survive) fn first_loss(rows: &[Row]) -> Option<&Row> {
    let mut losing = rows.iter().filter(|row| row.loses_writes == Answer::Yes);
    losing.clone().find(|row| row.steps.iter().any(Step::isolates)).or_else(|| losing.next())
}

/// Whether any row loses an acknowledged write, and how.
pub(super) fn sentence(rule: &dyn Rule, rows: &[Row]) -> Words {
    match first_loss(rows) {
        Some(row) => words!(
            "The loss of {lost} can take acknowledged writes with it. {why}",
            lost = row.lost,
            why = row.data_why
        ),
        None => rule.data_caveat().unwrap_or_else(|| {
            words!("No row loses an acknowledged write, unless a survivor is forced or no disk returns.")
        }),
    }
}
