//! Tracks which input lines an importer has used, and which assumptions it has made.

use super::names;
use super::source::{InputLine, line_number_at};
use crate::scenario::{LocalizedText, words};
use crate::survive::model::Member;
use crate::survive::model::facts::AssumptionKind;
use crate::survive::model::redaction::unused_variant;
use std::collections::BTreeSet;

/// The notes, assumptions and addresses from an import. An importer also marks each line that it understands, so
/// that shared code can report the others.
#[derive(Default)]
pub(in crate::survive) struct ImportReport {
    /// Notes about the input. They are shown once and are not saved with the cluster.
    pub notes: Vec<LocalizedText>,
    /// Entries for `Cluster::assumptions`.
    pub assumptions: Vec<String>,
    /// Pairs of a node's name and one of its addresses, as the input spells it.
    pub addresses: Vec<(String, String)>,
    /// Pairs of a node's name and the private name that it replaces. They are accepted like addresses.
    pub aliases: Vec<(String, String)>,
    /// Whether the importer created one site per machine, so that a site failure represents a machine failure.
    pub sites_are_machines: bool,
    /// All words of the input in lower case, which generated node names must avoid.
    input_words: BTreeSet<String>,
    /// Whether each line has been handled, indexed by line number. This is not a set, because a genesis file can
    /// have millions of lines.
    handled_lines: Vec<bool>,
    /// The start offset in bytes of the last input range marked as handled, and the number of line breaks before
    /// it. This avoids recounting lines.
    last_span_position: (usize, usize),
    unread_config_lines: BTreeSet<usize>,
    /// The line number at which each file after the first starts.
    file_starts: Vec<usize>,
}

impl ImportReport {
    pub(crate) fn new(text: &str, file_starts: Vec<usize>) -> Self {
        let input_words =
            text.split(|c: char| !c.is_alphanumeric() && c != '-').map(str::to_lowercase).collect();
        Self { input_words, file_starts, ..Self::default() }
    }

    /// Records an address, URL or host name for the node with this final name. It is never stored in the cluster.
    pub(crate) fn record_address(&mut self, name: &str, address: &str) {
        self.addresses.push((name.into(), address.into()));
    }

    /// Records the nodes' original names as aliases, if they were replaced for privacy.
    pub(crate) fn record_private_names<'a>(
        &mut self,
        nodes: &[Member],
        originals: impl Iterator<Item = &'a str>,
    ) {
        let hidden = nodes.iter().zip(originals).filter(|(_, name)| names::redact_name(name).is_none());
        self.aliases.extend(hidden.map(|(node, name)| (node.name.clone(), name.into())));
    }

    /// Returns a made-up name such as `db-2`, or `db-b` if the input contains `db-2`, which may be another machine.
    pub(crate) fn placeholder_name(&self, name: &str) -> String {
        unused_variant(name, |name| self.input_words.contains(name))
    }

    /// Calls [`names::assign`] with fallback names made of `stem` and the node's position in the list.
    pub(crate) fn name_nodes(&self, nodes: &mut [Member], stem: &str) {
        names::assign(nodes, |index| self.placeholder_name(&format!("{stem}-{}", index + 1)));
    }

    /// Marks all lines in this byte range of `text` as handled.
    pub(crate) fn mark_span_handled(&mut self, text: &str, span: std::ops::Range<usize>) {
        let (from, breaks) =
            if self.last_span_position.0 <= span.start { self.last_span_position } else { (0, 0) };
        let first = breaks + line_number_at(&text[from..], span.start - from);
        self.last_span_position = (span.start, first - 1);
        text[span]
            .lines()
            .zip(first..)
            .for_each(|(text, number)| self.mark_handled(InputLine { number, text }));
    }

    /// Marks a line as unread configuration, even if part of it was used or it looks like a prompt.
    pub(crate) fn mark_unread_config(&mut self, line: InputLine<'_>) {
        self.unread_config_lines.insert(line.number);
    }

    /// Records a setting that is not modelled. `fact` is `UNMODELLED_SETTING` or a variant, and `name` must not be private.
    pub(crate) fn record_unmodelled_setting(
        &mut self,
        line: InputLine<'_>,
        fact: &AssumptionKind,
        name: &str,
    ) {
        self.mark_handled(line);
        self.record_assumption(fact, name);
        self.notes.push(words!("Line {line}: `{name}` is not modelled.", line = line.number, name));
    }

    pub(crate) fn is_handled(&self, line: InputLine<'_>) -> bool {
        self.handled_lines.get(line.number) == Some(&true)
    }

    pub(super) fn is_unread_config(&self, line: InputLine<'_>) -> bool {
        self.unread_config_lines.contains(&line.number)
    }

    /// Marks a line as used, or as known to have no effect on any result.
    pub(crate) fn mark_handled(&mut self, line: InputLine<'_>) {
        self.handled_lines.resize(self.handled_lines.len().max(line.number + 1), false);
        self.handled_lines[line.number] = true;
    }

    /// The index of the file that contains a line. Files that were pasted together may count as one.
    pub(crate) fn file_index(&self, line: InputLine<'_>) -> usize {
        self.file_starts.partition_point(|start| *start <= line.number)
    }

    /// Whether two lines are known to come from different files.
    pub(crate) fn in_different_files(&self, a: InputLine<'_>, b: InputLine<'_>) -> bool {
        self.file_index(a) != self.file_index(b)
    }

    /// Records an assumption that the import relies on. `subject` names the setting or node concerned, and may be
    /// empty. It appears in share links, so it must not be private.
    pub(crate) fn record_assumption(&mut self, fact: &AssumptionKind, subject: &str) {
        let id = if subject.is_empty() { fact.id.to_owned() } else { format!("{}:{subject}", fact.id) };
        if !self.assumptions.contains(&id) {
            self.assumptions.push(id);
        }
    }
}
