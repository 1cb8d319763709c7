//! Histories of other systems: what their clients called, and the answers.
//!
//! Problem: logs of histories look alike but differ in meaning. In what Jepsen, Maelstrom and elle-cli write,
//! a failed operation did not take effect, and a read answered `nil` matches any value, as in Knossos. In the
//! old logs of etcd, a failed compare-and-set found another value. There and in our own format, `nil` means
//! that nothing was there. Idea: each [`Format`] has its own reader, which turns text into entries. A common
//! builder turns them into the calls that [`crate::check::linear`] checks.
//!
//! Registers start at nil, unless the [`Options`] say otherwise. Values are compared as values: `1` is not
//! `"1"`, and the order within a set or a map does not matter.
//!
//! What is left out: transactions of several steps.
//!
//! Our own format has one JSON object per line (`jsonl`):
//!
//! ```text
//! {"model": "cas-register", "initial": 0}
//! {"process": 0, "type": "invoke", "f": "write", "key": "x", "value": 3}
//! {"process": 0, "type": "ok", "f": "write", "key": "x", "value": 3}
//! ```
//!
//! - The first line is optional. It names the model, and the initial value of each register unless that is
//!   empty.
//! - `process` is a number or text. A process has at most one pending call; after `info` it may call again.
//! - `type` is `invoke`, and then `ok` (it took effect), `differs` (it changed nothing: a compare-and-set
//!   found another value, or the lock was held or belonged to somebody else), `fail` (it did not take effect)
//!   or `info` (unknown). A call without any of these may also have taken effect.
//! - `f` is `read` (or `get`), `write` (`put`), `cas`, `append`, `enqueue`, `dequeue`, `push`, `pop`, `add`,
//!   `remove`, `contains`, `acquire`, `release`.
//! - `key` may be left out. `value` is a number or a text, or `null` for nothing; for `cas` it is the pair of
//!   the expected and the new value. For `read`, `dequeue` and `pop`, the value of the `ok` line counts, and
//!   `null` means that nothing was there. For `add`, `remove` and `contains` it is `true` or `false`: whether
//!   the value was added, was removed, or is in the set. If a `write` is answered with another value than its
//!   own, its proposal lost against that one.
//! - A `value` may also be the pair of a key and the value, as in Jepsen, if reads are called with
//!   `[key, null]`.
//! - If an `add` is answered by its own value, and a `read` by a list, the object is a set that only grows. If
//!   a `read` is answered by a number, it is a counter.
//! - `node` may name the node that was asked, or has answered. A verdict repeats it.
//! - Other fields, such as `time`, are ignored, and so is the letter case of a field. The order of the lines is the order in time.
//! - A [`recording`] is such a history too: its lines without `process` or `f` are skipped.

crate::model::translations!(crate::history);

mod builder;
mod edn;
mod entry;
mod error;
mod export;
mod fence;
mod fields;
mod findings;
mod flat;
mod jsonl;
mod keys;
mod knossos;
mod log;
mod options;
mod reasons;
pub mod recording;
mod totals;
mod value;

use crate::scenario::words;
pub use error::BadHistory;
pub use export::to_jsonl;
pub(crate) use fence::unfenced;
pub(crate) use findings::NOTHING_SUCCEEDED;
pub use findings::{Findings, OtherStart};
pub use options::Options;

use builder::Builder;
use entry::{Entries, Layout};
use totals::Total;

use crate::check::linear::moments::Event;
use crate::check::linear::{
    Budget, Call, Checked, Checking, Datum, Doubt, Model, Names, Object, Texts, Verdict,
};
use crate::model::{Lang, Text, said};

/// The most operations of a history.
pub const OPERATIONS_MAX: usize = 1_000_000;

/// The largest file, in bytes; more than [`OPERATIONS_MAX`] operations of Jepsen's need.
pub const BYTES_MAX: usize = 256 << 20;

/// The name of [`Format::Etcd`] for what Jepsen prints today.
const JEPSEN: &str = "jepsen";

/// The number of undecided stretches that a sentence names.
const SHOWN: usize = 3;

/// The format of a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Events as Jepsen prints them, `0 :invoke :read nil`: `history.txt`, `jepsen.log`, the console, and the
    /// old logs of its test of etcd.
    Etcd,
    /// Knossos' EDN: `{:process 0, :type :invoke, :f :read, :value nil}`.
    Knossos,
    /// One JSON object per line, as described in the [module](self), or an array of them.
    Jsonl,
}

impl Format {
    /// All formats.
    pub const ALL: [Self; 3] = [Self::Etcd, Self::Knossos, Self::Jsonl];

    /// The name on the command line.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
            Self::Knossos => "knossos",
            Self::Jsonl => "jsonl",
        }
    }

    /// The names that [`Format::named`] knows.
    pub const NAMES: [&'static str; 4] =
        [Self::Etcd.name(), Self::Knossos.name(), Self::Jsonl.name(), JEPSEN];

    /// The format with this name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|format| format.name() == name).or((name == JEPSEN).then_some(Self::Etcd))
    }

    /// The format that a text seems to have, judged by its beginning; `None` if it is unknown.
    #[must_use]
    pub fn sniff(text: &str) -> Option<Self> {
        let mut lines = text.lines().map(str::trim_start).filter(|line| !line.is_empty());
        let first = lines.next()?;
        let after = text.trim_start_matches(|c: char| c.is_whitespace() || matches!(c, '[' | '('));
        let is_json =
            |text: &str| text.strip_prefix('{').is_some_and(|text| text.trim_start().starts_with(['"', '}']));
        /// The number of lines within which a log must have an event, if it begins with something else.
        const LINES: usize = 2_000;
        let is_vector = first.starts_with(['(', '[']) && log::is_event(after);
        if is_json(after) && !first.starts_with('(') {
            Some(Self::Jsonl)
        } else if first.starts_with([';', '#']) || after.starts_with('{') || is_vector {
            Some(Self::Knossos)
        } else if log::is_log(first) || log::is_event(first) || log::logged(first).is_some() {
            Some(Self::Etcd)
        } else if first.starts_with(['(', '[']) {
            Some(Self::Knossos)
        } else {
            lines.take(LINES).find_map(log::logged).map(|_| Self::Etcd)
        }
    }

    /// How a file in this format begins.
    const fn expects(self) -> Text {
        match self {
            Self::Etcd => text!("lines such as `INFO  jepsen.util - 0 :invoke :read nil`"),
            Self::Knossos => text!("events such as `{:process 0, :type :invoke, :f :read, :value nil}`"),
            Self::Jsonl => text!("lines such as `{\"process\": 0, \"type\": \"invoke\", \"f\": \"read\"}`"),
        }
    }
}

/// A history that was read from a file.
#[derive(Clone, Debug)]
pub struct History {
    /// The format of the file.
    pub format: Format,
    /// The object that the operations were applied to.
    pub object: Object,
    /// The operations that took effect or may have. Their times count the events.
    pub calls: Vec<Call>,
    /// For each operation, the line of its call and of its end.
    pub lines: Vec<(u32, Option<u32>)>,
    format_name: &'static str,
    processes: Texts,
    keys: Texts,
    nodes: Texts,
    /// The node that each line names, if it does.
    node_lines: Vec<(u32, u32)>,
    /// The operations that did not take effect, each with the line of its call.
    failed: Vec<(Call, u32)>,
    /// The kind of object, if it has a check of its own. The model of a counter is [`Model::Set`].
    total: Option<Total>,
    /// A field that was not understood, and that may have been meant as the key.
    ignored: Option<String>,
    /// The last line of a log, if no line break ends it.
    unended: Option<u32>,
}

impl History {
    /// Checks whether the history is linearizable.
    #[must_use]
    pub fn check(&self, budget: Budget) -> Checked {
        finish(&mut self.checking(budget))
    }

    /// The name of the file's format. Unlike [`Format::name`], it tells today's logs from the old ones of etcd.
    #[must_use]
    pub const fn format_name(&self) -> &'static str {
        self.format_name
    }

    /// The name of the model on the command line, and in sentences. Unlike [`Model`], it may be a counter.
    #[must_use]
    pub const fn model_names(&self) -> (&'static str, Text) {
        match self.total {
            Some(Total::Counter) => (options::COUNTER, text!("counter")),
            Some(Total::Set(_) | Total::Versioned(_)) | None => {
                (self.object.model().name(), self.object.model().text())
            }
        }
    }

    /// The node that has answered an operation, or else the one that was asked; `None` if the file does not say.
    pub(crate) fn node(&self, place: u32) -> Option<&str> {
        // Events that share a line cannot be told apart.
        let named = |line: u32| {
            let from = self.node_lines.partition_point(|(other, _)| *other < line);
            let mut own = self.node_lines[from..].iter().take_while(|(other, _)| *other == line);
            self.nodes.get(own.next().filter(|_| own.next().is_none())?.1)
        };
        let (call, end) = *self.lines.get(place as usize)?;
        end.and_then(named).or_else(|| named(call))
    }

    /// Starts the same check, to be carried out step by step.
    #[must_use]
    pub fn checking(&self, budget: Budget) -> Checking {
        match &self.total {
            Some(total) => total.checking(&self.object, &self.calls, budget),
            None => Checking::new(&self.object, &self.calls, budget),
        }
    }

    /// Why the history is not linearizable, or where this is undecided; `None` if it is linearizable.
    #[must_use]
    pub fn sentence(&self, checked: &Checked, lang: Lang) -> Option<String> {
        self.sentence_with(self, checked, lang)
    }

    /// The same sentence with other names.
    fn sentence_with(&self, names: &dyn Names, checked: &Checked, lang: Lang) -> Option<String> {
        match &checked.verdict {
            Verdict::Not(failure) => Some(self.reasons(failure, names, lang)),
            Verdict::Linearizable { .. } => None,
            Verdict::Undecided => Some(self.doubted(&checked.doubts, names, lang)),
        }
    }

    /// A sentence that names undecided stretches by their keys and lines.
    fn doubted(&self, doubts: &[Doubt], names: &dyn Names, lang: Lang) -> String {
        let line = |event: Event| {
            let (call, end) = self.lines[event.place as usize];
            end.filter(|_| event.is_return).unwrap_or(call)
        };
        let stretch = |doubt: &Doubt| {
            let from = line(doubt.from);
            let lines = match doubt.until.map(line) {
                Some(until) => said!(lang, "in lines {from}–{until}", from, until),
                None => said!(lang, "from line {from} onwards", from),
            };
            match names.key(self.calls[doubt.from.place as usize].key) {
                None => lines,
                Some(key) => said!(lang, "on {key} {lines}", key, lines),
            }
        };
        let between = lang.marks().semicolon;
        let said = doubts.iter().take(SHOWN).map(stretch).collect::<Vec<_>>().join(between);
        let more = doubts.len().saturating_sub(SHOWN);
        match more {
            _ if doubts.is_empty() => {
                said!(lang, "There are too many concurrent operations to try every ordering.")
            }
            0 => {
                said!(lang, "There are too many concurrent operations to try every ordering ({said}).", said)
            }
            _ => said!(
                lang,
                "There are too many concurrent operations to try every ordering ({said}, and {more} more).",
                said,
                more
            ),
        }
    }
}

impl Names for History {
    fn process(&self, process: u32) -> String {
        let name = self.processes.get(process).unwrap_or_default();
        if name.starts_with(|c: char| c.is_ascii_digit()) { format!("P{name}") } else { name.to_owned() }
    }

    fn key(&self, key: u32) -> Option<String> {
        self.keys.get(key).filter(|key| !key.is_empty()).map(|key| value::unquoted(key).to_owned())
    }

    fn value(&self, value: Datum) -> String {
        match self.object.text(value) {
            text if text.is_empty() => "\"\"".into(),
            text => text,
        }
    }

    fn span(&self, place: u32, lang: Lang) -> String {
        let (from, to) = self.lines.get(place as usize).copied().unwrap_or_default();
        let events = self.calls.get(place as usize).and_then(|call| Some((call.called, call.returned?.0)));
        // A JSON array may stand on a single line.
        if let Some((from, to)) = events.filter(|_| to == Some(from)) {
            return said!(lang, "events {from}–{to}", from, to);
        }
        match to {
            Some(to) => said!(lang, "lines {from}–{to}", from, to),
            None => said!(lang, "line {from}", from),
        }
    }
}

/// Runs a check to its end.
fn finish(checking: &mut Checking) -> Checked {
    loop {
        if let Some(checked) = checking.advance(u64::MAX) {
            return checked;
        }
    }
}

/// Reads a history.
///
/// # Errors
///
/// If the text is not a history, is cut off, has answers without calls, or has more than [`OPERATIONS_MAX`]
/// operations. The message names the line and what was expected.
///
/// ```
/// use quorate::check::linear::{Budget, Verdict};
/// let log = "INFO  jepsen.util - 0\t:invoke\t:write\t4\nINFO  jepsen.util - 0\t:ok\t:write\t4\n";
/// let history = quorate::history::read(log.as_bytes(), None, None).unwrap();
/// assert!(matches!(history.check(Budget::default()).verdict, Verdict::Linearizable { .. }));
/// let refused = quorate::history::read(b"hello", None, None).unwrap_err();
/// assert!(refused.to_string().starts_with("Line 1: expected a history"));
/// ```
pub fn read(bytes: &[u8], format: Option<Format>, model: Option<Model>) -> Result<History, BadHistory> {
    read_with(bytes, &Options { format, model, ..Options::default() })
}

/// Reads a history with options, such as its initial value.
///
/// # Errors
///
/// As for [`read`].
pub fn read_with(bytes: &[u8], options: &Options) -> Result<History, BadHistory> {
    check_size(bytes.len())?;
    let text = std::str::from_utf8(bytes).map_err(|error| {
        let line = 1 + bytes[..error.valid_up_to()].iter().filter(|byte| **byte == b'\n').count();
        BadHistory::at(line as u32, words!("the text is not valid UTF-8"))
    })?;
    read_text(text, options)
}

fn check_size(bytes: usize) -> Result<(), BadHistory> {
    if bytes > BYTES_MAX {
        let most = BYTES_MAX >> 20;
        return Err(BadHistory::whole(words!(
            "The file is larger than {most} MiB. A history can contain at most {OPERATIONS_MAX} operations",
            most,
            OPERATIONS_MAX
        )));
    }
    Ok(())
}

/// Like [`read_with`], for a file that is already decoded.
pub(crate) fn read_text(text: &str, options: &Options) -> Result<History, BadHistory> {
    check_size(text.len())?;
    let (text, stray) = unfenced(text);
    let text = &*stray.map_or(Ok(text), Err)?;
    let Some(first) = text.lines().find(|line| !line.trim().is_empty()) else {
        return Err(BadHistory::whole(words!("The file is empty")));
    };
    let Some(format) = options.format.or_else(|| Format::sniff(text)) else {
        let found = error::quoted(first);
        return Err(BadHistory::at(
            1,
            words!("expected a history (a Jepsen log, EDN or JSON), found {found}", found),
        ));
    };
    let (entries, is_jepsen): (Entries, bool) = match format {
        Format::Etcd => (log::entries, !log::is_old(text)),
        Format::Knossos => (knossos::entries, true),
        Format::Jsonl => (jsonl::entries, jsonl::is_array(text)),
    };
    let options = if format == Format::Jsonl { jsonl::options(text, options)? } else { options.clone() };
    // In the other formats, a bracket shows that an event is complete.
    let unended = (format == Format::Etcd && !text.ends_with('\n')).then(|| text.lines().count() as u32);
    let history =
        build(text, first, entries, is_jepsen, &options).and_then(|builder| builder.finish(format, &options));
    let history =
        history.map_err(|bad| if unended.is_some() && bad.line == unended { bad.unended() } else { bad })?;
    let format_name = if format == Format::Etcd && is_jepsen { JEPSEN } else { history.format_name };
    Ok(History { format_name, unended, ..history })
}

/// Passes all events of a text to a builder. `first` is its first line.
fn build(
    text: &str,
    first: &str,
    entries: Entries,
    is_jepsen: bool,
    options: &Options,
) -> Result<Builder, BadHistory> {
    let layout =
        if recording::is_recording(first) { Layout::default() } else { Layout::of(text, entries, options)? };
    let mut builder = Builder::new(is_jepsen);
    entries(text, &mut |entry| {
        match entry {
            Some(entry) => {
                keys::check_nested(entry.line, entry.value)?;
                entry.key.map_or(Ok(()), |key| keys::check_nested(entry.line, key))?;
                layout.event(entry, &mut builder).and_then(|event| builder.event(&event))?;
            }
            None => builder.skip(),
        }
        Ok(true)
    })?;
    Ok(builder)
}
