//! A step that breaks a rule, and phrases that several checks share.

use super::history::HandlerHistory;
use crate::model::{Index, InternedText, Log, Text};
use crate::scenario::{LocalizedText, words};
use crate::script::replay::{HandlerCall, LineProbe, SentScriptMessage};

/// The most characters that are quoted from a message or a disk.
const QUOTE_MAX: usize = 120;

/// A step in which a script breaks a protocol rule, with the evidence.
pub(super) struct FaultyStep<'a> {
    pub step: &'a HandlerCall,
    /// One sentence that says what the node did.
    pub fact: LocalizedText,
    pub details: Vec<LocalizedText>,
    pub rule: Text,
    pub line: Option<u32>,
    /// The state to watch when the step is replayed to locate the faulty source line.
    pub probe: Option<LineProbe>,
    /// A message and the name of its incorrect field.
    pub field: Option<(&'a SentScriptMessage, String)>,
    /// Whether the finding already accounts for a message that may have misled the node.
    pub has_suspect_message: bool,
}

impl<'a> FaultyStep<'a> {
    pub(crate) const fn new(step: &'a HandlerCall, fact: LocalizedText, rule: Text) -> Self {
        Self {
            step,
            fact,
            details: Vec::new(),
            rule,
            line: None,
            probe: None,
            field: None,
            has_suspect_message: false,
        }
    }

    pub(crate) fn detail(mut self, detail: impl Into<Option<LocalizedText>>) -> Self {
        self.details.extend(detail.into());
        self
    }

    /// Adds the detail that names the message or timer that the step handles.
    pub(crate) fn with_input(self, history: &HandlerHistory<'a>) -> Self {
        let input = history.describe_input(self.step);
        self.detail(input)
    }

    pub(crate) fn line(self, line: impl Into<Option<u32>>) -> Self {
        Self { line: line.into(), ..self }
    }

    pub(crate) fn probe(self, probe: LineProbe) -> Self {
        Self { probe: Some(probe), ..self }
    }
}

/// Returns the time of a step in milliseconds.
pub(super) const fn ms(step: &HandlerCall) -> u64 {
    step.at.0 / 1_000
}

pub(super) fn short(text: &str) -> String {
    InternedText::one_line(text, QUOTE_MAX)
}

/// The JSON of a message. The arrays of a long one are left out, so that its other fields remain visible.
pub(super) fn quoted(SentScriptMessage { text, .. }: &SentScriptMessage) -> String {
    match text
        .find('[')
        .zip(text.rfind(']'))
        .filter(|(open, close)| text.len() > QUOTE_MAX && open + 1 < *close)
    {
        Some((open, close)) => short(&format!("{}…{}", &text[..=open], &text[close..])),
        None => short(text),
    }
}

pub(super) fn entry(log: &Log, index: Index) -> LocalizedText {
    match log.get(index).map(|entry| (entry.term.0, entry.command.op.value())) {
        Some((term, Some(value))) => words!("entry {index} (“{value}”, term {term})", index, value, term),
        Some((term, None)) => words!("entry {index} (term {term})", index, term),
        None => words!("no entry"),
    }
}

/// Describes the last index and term of a node's log.
pub(super) fn log_end(step: &HandlerCall) -> LocalizedText {
    let (node, log) = (step.node, &step.after.log);
    match log.last_index().0 {
        0 => words!("{node}’s log is empty", node),
        index => words!(
            "{node}’s log ends at index {index} with term {term}",
            node,
            index,
            term = log.last_term().0
        ),
    }
}

/// Describes the last entries of two nodes' logs. Returns `None` if the script reports no log.
pub(super) fn log_ends(one: &HandlerCall, other: &HandlerCall) -> Option<LocalizedText> {
    one.after.has_log.then(|| words!("{one}, and {other}.", one = log_end(one), other = log_end(other)))
}
