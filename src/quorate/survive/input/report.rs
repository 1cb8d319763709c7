//! Tracks which input lines an importer has used, and which assumptions it has made.

use super::names;
use super::source::{Line, line_at};
use crate::scenario::{Words, words};
use crate::survive::model::Member;
use crate::survive::model::facts::Fact;
use std::collections::BTreeSet;

/// The notes, assumptions and addresses from an import. An importer also marks each line that it understands, so
/// that shared code can report the others.
#[derive(Default)]
pub(in crate::survive) struct Report {
    /// Notes about the input. They are shown once and are not saved with the cluster.
    pub notes: Vec<Words>,
    /// Entries for `Cluster::assumptions`.
    pub assumptions: Vec<String>,
    /// Pairs of a node's name and one of its addresses, as the input spells it.
    pub addresses: Vec<(String, String)>,
    /// Pairs of a node's name and the private name that it replaces. They are accepted like addresses.
    pub aliases: Vec<(String, String)>,
    /// Whether the importer created one site per machine, so that a site failure represents a machine failure.
    pub sites_are_machines: bool,
    /// All words of the input in lower case, which generated node names must avoid.
    words: BTreeSet<String>,
    /// Whether each line has been handled, indexed by line number. This is not a set, because a genesis file can
    /// have millions of lines.
    accounted: Vec<bool>,
    /// The start offset in bytes of the last input range marked as handled, and the number of line breaks before
    /// it. This avoids recounting lines.
    cursor: (usize, usize),
    flagged: BTreeSet<usize>,
    /// The line number at which each file after the first starts.
    file_starts: Vec<usize>,
}

impl Report {
    pub fn new(text: &str, file_starts: Vec<usize>) -> Self {
        let words = text.split(|c: char| !c.is_alphanumeric() && c != '-').map(str::to_lowercase).collect();
        Self { words, file_starts, ..Self::default() }
    }

    /// Records an address, URL or host name for the node with this final name. It is never stored in the cluster.
    pub fn address(&mut self, name: &str, address: &str) {
        self.addresses.push((name.into(), address.into()));
    }

    /// Records the nodes' original names as aliases, if they were replaced for privacy.
    pub fn original_names<'a>(&mut self, nodes: &[Member], originals: impl Iterator<Item = &'a str>) {
        let hidden = nodes.iter().zip(originals).filter(|(_, name)| names::public(name).is_none());
        self.aliases.extend(hidden.map(|(node, name)| (node.name.clone(), name.into())));
    }

    /// Returns a made-up name such as `db-2`, or `db-b` if the input contains `db-2`, which may be another machine.
    pub fn invent(&self, name: &str) -> String {
        names::unused(name, &self.words)
    }

    /// Calls [`names::assign`] with fallback names made of `stem` and the node's position in the list.
    pub fn name_nodes(&self, nodes: &mut [Member], stem: &str) {
        names::assign(nodes, |index| self.invent(&format!("{stem}-{}", index + 1)));
    }

    /// Marks all lines in this byte range of `text` as handled.
    pub fn account_span(&mut self, text: &str, span: std::ops::Range<usize>) {
        let (from, breaks) = if self.cursor.0 <= span.start { self.cursor } else { (0, 0) };
        let first = breaks + line_at(&text[from..], span.start - from);
        self.cursor = (span.start, first - 1);
        text[span].lines().zip(first..).for_each(|(text, number)| self.account(Line { number, text }));
    }

    /// Marks a line as unread configuration, even if part of it was used or it looks like a prompt.
    pub fn flag(&mut self, line: Line<'_>) {
        self.flagged.insert(line.number);
    }

    /// Records a setting that is not modelled. `fact` is `UNUSED` or a variant, and `name` must not be private.
    pub fn not_modelled(&mut self, line: Line<'_>, fact: &Fact, name: &str) {
        self.account(line);
        self.assume(fact, name);
        self.notes.push(words!("Line {line}: `{name}` is not modelled.", line = line.number, name));
    }

    pub fn is_accounted(&self, line: Line<'_>) -> bool {
        self.accounted.get(line.number) == Some(&true)
    }

    pub(super) fn is_flagged(&self, line: Line<'_>) -> bool {
        self.flagged.contains(&line.number)
    }

    /// Marks a line as used, or as known to have no effect on any result.
    pub fn account(&mut self, line: Line<'_>) {
        self.accounted.resize(self.accounted.len().max(line.number + 1), false);
        self.accounted[line.number] = true;
    }

    /// The index of the file that contains a line. Files that were pasted together may count as one.
    pub fn file_of(&self, line: Line<'_>) -> usize {
        self.file_starts.partition_point(|start| *start <= line.number)
    }

    /// Whether two lines are known to come from different files.
    pub fn separates(&self, a: Line<'_>, b: Line<'_>) -> bool {
        self.file_of(a) != self.file_of(b)
    }

    /// Records an assumption that the import relies on. `subject` names the setting or node concerned, and may be
    /// empty. It appears in share links, so it must not be private.
    pub fn assume(&mut self, fact: &Fact, subject: &str) {
        let id = if subject.is_empty() { fact.id.to_owned() } else { format!("{}:{subject}", fact.id) };
        if !self.assumptions.contains(&id) {
            self.assumptions.push(id);
        }
    }
}
