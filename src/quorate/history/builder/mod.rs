//! Builds a history's calls by pairing invocation events with their responses.

mod finish;

use super::OPERATIONS_MAX;
use super::error::{BadHistory, quoted};
use crate::check::linear::{Answer, Call, Datum, Doing, Texts};
use crate::scenario::words;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// An event's `type`, which says whether an operation starts or how it ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Type {
    Invoke,
    /// The operation took effect.
    Ok,
    /// The operation completed but changed nothing, because a compare-and-set found another value or the lock was held.
    Differs,
    /// The operation did not take effect.
    Fail,
    /// The operation may or may not have taken effect.
    Info,
}

impl Type {
    pub(super) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "invoke" => Self::Invoke,
            "ok" => Self::Ok,
            "differs" => Self::Differs,
            "fail" => Self::Fail,
            "info" => Self::Info,
            _ => return None,
        })
    }
}

/// The kind of operation, which is an event's `f` field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Function {
    Read,
    Write,
    Cas,
    Append,
    Enqueue,
    Dequeue,
    Push,
    Pop,
    Add,
    Remove,
    Contains,
    Acquire,
    Release,
}

impl Function {
    /// Returns the operation's name in Quorate's own format.
    pub(super) const fn name(self) -> &'static str {
        match self {
            Self::Read => "read",
            Self::Write => "write",
            Self::Cas => "cas",
            Self::Append => "append",
            Self::Enqueue => "enqueue",
            Self::Dequeue => "dequeue",
            Self::Push => "push",
            Self::Pop => "pop",
            Self::Add => "add",
            Self::Remove => "remove",
            Self::Contains => "contains",
            Self::Acquire => "acquire",
            Self::Release => "release",
        }
    }

    pub(super) fn named(name: &str) -> Option<Self> {
        Some(match name {
            "read" | "get" | "final-read" | "final_read" => Self::Read,
            "write" | "put" | "set" | "propose" => Self::Write,
            "cas" => Self::Cas,
            "append" => Self::Append,
            "enqueue" => Self::Enqueue,
            "dequeue" => Self::Dequeue,
            "push" => Self::Push,
            "pop" => Self::Pop,
            "add" | "broadcast" => Self::Add,
            "remove" => Self::Remove,
            "contains" => Self::Contains,
            "acquire" | "lock" => Self::Acquire,
            "release" | "unlock" => Self::Release,
            _ => return None,
        })
    }

    const fn is_question(self) -> bool {
        matches!(self, Self::Add | Self::Remove | Self::Contains)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Given<'a> {
    Nothing,
    One(Cow<'a, str>),
    /// The expected and the new value of a compare-and-set.
    Two(Option<Cow<'a, str>>, Option<Cow<'a, str>>),
    /// The elements of a set.
    Many(Vec<Cow<'a, str>>),
}

/// An invocation or response, after its value has been interpreted.
#[derive(Clone, Debug)]
pub(super) struct Event<'a> {
    pub(super) line: u32,
    pub(super) process: &'a str,
    pub(super) kind: Type,
    pub(super) function: Function,
    pub(super) key: Option<Cow<'a, str>>,
    pub(super) given: Given<'a>,
    /// The register version that a reply reports.
    pub(super) version: Option<u64>,
    /// Whether the event is a transaction, in which reading nil means that the key is absent.
    pub(super) is_txn: bool,
}

/// A client operation in a history that is still being parsed, with the line numbers of its invocation and response.
struct Draft {
    call: Call,
    function: Function,
    lines: (u32, Option<u32>),
    /// Whether the operation did not take effect.
    void: bool,
}

/// Returns the error for a reply whose values differ from those of its call.
fn not_the_same(line: u32, called: u32, function: Function) -> BadHistory {
    let name = function.name();
    BadHistory::at(
        line,
        words!(
            "the value in this {name} response differs from the value in its call on line {called}",
            name,
            called
        ),
    )
}

/// Parses the boolean result of a set operation, which says whether the value was added, removed or present.
fn yes_or_no(line: u32, function: Function, given: &Given<'_>) -> Result<Answer, BadHistory> {
    match given {
        Given::One(answer) if answer == "true" => Ok(Answer::Done),
        Given::One(answer) if answer == "false" => Ok(Answer::Differs),
        Given::Nothing | Given::One(_) | Given::Two(..) | Given::Many(_) => Err(neither(line, function)),
    }
}

/// Returns the error for a result that is neither `true` nor `false`.
fn neither(line: u32, function: Function) -> BadHistory {
    let name = function.name();
    BadHistory::at(line, words!("the result of {name} must be true or false", name))
}

/// Builds a history by pairing each invocation event with its response.
pub(super) struct Builder {
    texts: Texts,
    processes: Texts,
    keys: Texts,
    nodes: Texts,
    /// The line number and node index for each input line that names a node.
    node_lines: Vec<(u32, u32)>,
    drafts: Vec<Draft>,
    /// A bit set of the operation names that occur in the draft calls.
    functions: u16,
    /// For each process, the index of its pending call.
    open: Vec<Option<usize>>,
    /// The number of events so far, which serves as the time.
    clock: u64,
    /// Whether a read that returns `nil` has an unknown result.
    nil_is_unknown: bool,
    /// Whether the history uses `get`, `put` or `append`, which suggests a key-value store.
    is_map: bool,
    /// The sorted IDs of the values that each read of a set returned, keyed by the index of the draft call.
    sets: BTreeMap<usize, Vec<u32>>,
    /// The register version that each response reports, keyed by the index of the draft call.
    versions: BTreeMap<usize, u64>,
    /// The first line on which the response to an `add` repeats the added value or has no value, as in Jepsen
    /// histories.
    echo: Option<u32>,
    /// The first unrecognised field in a call without a key.
    ignored: Option<String>,
}

impl Builder {
    pub(super) fn new(nil_is_unknown: bool) -> Self {
        Self {
            texts: Texts::default(),
            processes: Texts::default(),
            keys: Texts::default(),
            nodes: Texts::default(),
            node_lines: Vec::new(),
            drafts: Vec::new(),
            functions: 0,
            open: Vec::new(),
            clock: 0,
            nil_is_unknown,
            is_map: false,
            sets: BTreeMap::new(),
            versions: BTreeMap::new(),
            echo: None,
            ignored: None,
        }
    }

    /// Parses an operation's name, and records whether the name implies a key-value map.
    pub(super) fn function(&mut self, line: u32, name: &str) -> Result<Function, BadHistory> {
        self.is_map |= matches!(name, "get" | "put" | "append");
        Function::named(name).ok_or_else(|| {
            let found = quoted(name);
            BadHistory::at(
                line,
                words!("expected an operation such as read, write or cas, found {found}", found),
            )
        })
    }

    /// Returns the operation that a process has invoked and that has not yet returned.
    pub(super) fn pending(&self, process: &str) -> Option<Function> {
        let place = (*self.open.get(self.processes.find(process)? as usize)?)?;
        Some(self.drafts[place].function)
    }

    /// Records an unrecognised field, which may have been intended as the key.
    pub(super) fn ignore(&mut self, field: &str) {
        self.ignored.get_or_insert_with(|| quoted(field));
    }

    /// Records the node that an input line names.
    pub(super) fn locate(&mut self, line: u32, node: &str) {
        self.node_lines.push((line, self.nodes.number(node)));
    }

    fn datum(&mut self, text: &str) -> Datum {
        Datum(self.texts.number(text))
    }

    fn maybe(&mut self, text: Option<&str>) -> Datum {
        text.map_or(Datum::NIL, |text| self.datum(text))
    }

    /// Advances the logical clock past an event that does not come from a client.
    pub(super) fn skip(&mut self) {
        self.clock += 1;
    }

    pub(super) fn event(&mut self, event: &Event<'_>) -> Result<(), BadHistory> {
        self.clock += 1;
        let process = self.processes.number(event.process) as usize;
        if self.open.len() <= process {
            self.open.resize(process + 1, None);
        }
        if event.kind == Type::Invoke {
            return self.call(event, process);
        }
        let Some(place) = self.open[process].take() else {
            let who = quoted(event.process);
            return Err(BadHistory::at(
                event.line,
                words!("process {who} has a response without a matching call", who),
            ));
        };
        let told = self.told(event, place)?;
        self.check_response(event, &self.drafts[place])?;
        let draft = &mut self.drafts[place];
        draft.lines.1 = Some(event.line);
        if let Some(version) = event.version {
            self.versions.insert(place, version);
        }
        match told {
            Some(Answer::Value(value)) if draft.call.doing == Doing::Write(value) => {
                draft.call.returned = Some((self.clock, Answer::Done));
            }
            Some(answer) => draft.call.returned = Some((self.clock, answer)),
            None => draft.void = event.kind == Type::Fail,
        }
        Ok(())
    }

    /// Checks that a response has the same function, key and arguments as its call, and a type that the function allows.
    fn check_response(&self, event: &Event<'_>, draft: &Draft) -> Result<(), BadHistory> {
        if draft.function != event.function {
            let (called, returned, line) = (draft.function.name(), event.function.name(), draft.lines.0);
            return Err(BadHistory::at(
                event.line,
                words!(
                    "expected a response to {called} (called on line {line}), found a response to \
                     {returned}",
                    called,
                    line,
                    returned
                ),
            ));
        }
        if let Some(key) = &event.key
            && self.keys.get(draft.call.key) != Some(key)
        {
            let (line, found) = (draft.lines.0, quoted(key));
            let key = match self.keys.get(draft.call.key).filter(|key| !key.is_empty()) {
                Some(key) => words!("the key {key}", key = quoted(key)),
                None => words!("no key"),
            };
            return Err(BadHistory::at(
                event.line,
                words!(
                    "expected {key} as in the call on line {line}, found the key {found}",
                    key,
                    line,
                    found
                ),
            ));
        }
        if event.kind == Type::Differs {
            match event.function {
                Function::Cas | Function::Acquire | Function::Release => {}
                Function::Read
                | Function::Write
                | Function::Append
                | Function::Enqueue
                | Function::Dequeue
                | Function::Push
                | Function::Pop
                | Function::Add
                | Function::Remove
                | Function::Contains => {
                    let name = event.function.name();
                    return Err(BadHistory::at(
                        event.line,
                        words!("expected `ok`, `fail` or `info` for {name}, found `differs`", name),
                    ));
                }
            }
        }
        if matches!(event.kind, Type::Ok | Type::Differs) {
            let is_same = match (draft.call.doing, &event.given) {
                (_, Given::Nothing | Given::Many(_)) => true,
                (Doing::Append(own) | Doing::Put(own), Given::One(value)) => {
                    self.texts.get(own.0) == Some(value)
                }
                (Doing::Cas { expect, value }, Given::Two(old, new)) => {
                    self.texts.get(expect.0) == old.as_deref() && self.texts.get(value.0) == new.as_deref()
                }
                (Doing::Append(_) | Doing::Put(_), Given::Two(..)) | (Doing::Cas { .. }, Given::One(_)) => {
                    false
                }
                // For these operations, the value in the response does not have to match the value in the call.
                (Doing::Read | Doing::Take | Doing::Write(_) | Doing::Acquire | Doing::Release, _) => true,
                (Doing::Add(_) | Doing::Remove(_) | Doing::Has(_), _) => true,
                // No file format can express these operations.
                (Doing::Return(_) | Doing::Both { .. } | Doing::Tree(_), _) => true,
            };
            if !is_same {
                return Err(not_the_same(event.line, draft.lines.0, event.function));
            }
        }
        Ok(())
    }

    fn call(&mut self, event: &Event<'_>, process: usize) -> Result<(), BadHistory> {
        if let Some(place) = self.open[process] {
            let (who, since) = (quoted(event.process), self.drafts[place].lines.0);
            return Err(BadHistory::at(
                event.line,
                words!(
                    "process {who} makes a new call before its call on line {since} has returned",
                    who,
                    since
                ),
            ));
        }
        if self.drafts.len() == OPERATIONS_MAX {
            return Err(BadHistory::at(
                event.line,
                words!("the history exceeds the limit of {OPERATIONS_MAX} operations", OPERATIONS_MAX),
            ));
        }
        let doing = match (event.function, &event.given) {
            (Function::Read, _) => Doing::Read,
            (Function::Dequeue | Function::Pop, _) => Doing::Take,
            (Function::Acquire, _) => Doing::Acquire,
            (Function::Release, _) => Doing::Release,
            (Function::Cas, Given::Two(expect, value)) => {
                let expect = self.maybe(expect.as_deref());
                Doing::Cas { expect, value: self.maybe(value.as_deref()) }
            }
            (Function::Write, Given::Nothing) => Doing::Write(Datum::NIL),
            (Function::Write, Given::One(value)) => Doing::Write(self.datum(value)),
            (Function::Append, Given::One(value)) => Doing::Append(self.datum(value)),
            (Function::Enqueue | Function::Push, Given::One(value)) => Doing::Put(self.datum(value)),
            (Function::Add, Given::One(value)) => Doing::Add(self.datum(value)),
            (Function::Remove, Given::One(value)) => Doing::Remove(self.datum(value)),
            (Function::Contains, Given::One(value)) => Doing::Has(self.datum(value)),
            (
                Function::Write
                | Function::Append
                | Function::Enqueue
                | Function::Push
                | Function::Add
                | Function::Remove
                | Function::Contains
                | Function::Cas,
                _,
            ) => {
                let name = event.function.name();
                let what =
                    if event.function == Function::Cas { words!("two values") } else { words!("one value") };
                return Err(BadHistory::at(event.line, words!("expected {what} for {name}", what, name)));
            }
        };
        let key = self.keys.number(event.key.as_deref().unwrap_or_default());
        let call = Call { process: process as u32, key, doing, called: self.clock, returned: None };
        self.open[process] = Some(self.drafts.len());
        self.functions |= 1 << event.function as u16;
        let lines = (event.line, None);
        self.drafts.push(Draft { call, function: event.function, lines, void: false });
        Ok(())
    }

    /// Parses the response to a draft call. Returns `None` if the operation did not take effect or its result is
    /// unknown.
    fn told(&mut self, event: &Event<'_>, place: usize) -> Result<Option<Answer>, BadHistory> {
        let is_echo = |given: &Given<'_>| match (self.drafts[place].call.doing, given) {
            (Doing::Add(own), Given::One(value)) => {
                self.texts.get(own.0) == Some(value) && !matches!(&**value, "true" | "false")
            }
            (_, given) => *given == Given::Nothing,
        };
        Ok(match event.kind {
            Type::Invoke | Type::Fail | Type::Info => None,
            Type::Differs => Some(Answer::Differs),
            Type::Ok => Some(match (event.function, &event.given) {
                (Function::Read, Given::Many(values)) => Answer::Value(self.set(place, values)),
                // The response to a proposal may carry a different value, which was decided instead.
                (Function::Read | Function::Write | Function::Dequeue | Function::Pop, Given::One(value)) => {
                    Answer::Value(self.datum(value))
                }
                (Function::Read, _) if !self.nil_is_unknown || event.is_txn => Answer::Value(Datum::NIL),
                (Function::Dequeue | Function::Pop, _) => Answer::Value(Datum::NIL),
                (Function::Add, given) if is_echo(given) => {
                    self.echo.get_or_insert(event.line);
                    Answer::Done
                }
                (function, given) if function.is_question() => yes_or_no(event.line, function, given)?,
                _ => Answer::Done,
            }),
        })
    }

    /// Stores the values that a read of a set returned. Returns the interned display text of the set.
    fn set(&mut self, place: usize, values: &[Cow<'_, str>]) -> Datum {
        const SHOWN: usize = 8;
        let mut numbers: Vec<u32> = values.iter().map(|value| self.texts.number(value)).collect();
        numbers.sort_unstable();
        numbers.dedup();
        self.sets.insert(place, numbers);
        let more = values.len().saturating_sub(SHOWN);
        let more = if more > 0 { format!(" … +{more}") } else { String::new() };
        self.datum(&format!("#{{{}{more}}}", values[..values.len().min(SHOWN)].join(" ")))
    }
}
