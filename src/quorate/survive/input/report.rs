//! What an importer has done with each line, and what it had to assume.

use super::source::Line;
use crate::scenario::Words;
use crate::survive::model::facts::Fact;
use std::collections::BTreeSet;

/// An importer marks each line that it understands. Common code reports all other lines.
#[derive(Default)]
pub(in crate::survive) struct Report {
    /// Remarks about the text. They are shown once, and do not stay with the cluster.
    pub notes: Vec<Words>,
    /// Entries for `Cluster::assumptions`.
    pub assumptions: Vec<String>,
    accounted: BTreeSet<usize>,
    /// The first line of each file but the first.
    file_starts: Vec<usize>,
}

impl Report {
    /// Marks a line as used, or as known to have no effect on any result.
    pub fn account(&mut self, line: Line<'_>) {
        self.accounted.insert(line.number);
    }

    /// The index of the file that contains a line. Files that were pasted together may count as one.
    pub fn file_of(&self, line: Line<'_>) -> usize {
        self.file_starts.partition_point(|start| *start <= line.number)
    }

    /// Records an assumption. The subject may be empty. It appears in links, so it must not be private.
    pub fn assume(&mut self, fact: &Fact, subject: &str) {
        let id = if subject.is_empty() { fact.id.to_owned() } else { format!("{}:{subject}", fact.id) };
        if !self.assumptions.contains(&id) {
            self.assumptions.push(id);
        }
    }
}
