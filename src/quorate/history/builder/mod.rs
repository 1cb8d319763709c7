//! Builds a history's calls by pairing invocation events with their responses.

mod finish;

use super::error::{BadHistory, quoted};
use super::{NilReads, OPERATIONS_MAX};
use crate::check::linear::{Call, Datum, ObjectOperation, ObjectResponse, Texts};
use crate::scenario::words;
use std::borrow::Cow;
use std::collections::BTreeMap;

/// An event's `type`, which says whether an operation starts or how it ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum HistoryEventType {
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

impl HistoryEventType {
    /// Whether more than the event's type is checked. The rest of a `fail` or `info` event cannot affect the verdict.
    pub(super) const fn is_checked(self) -> bool {
        !matches!(self, Self::Fail | Self::Info)
    }

    pub(super) fn from_name(name: &str) -> Option<Self> {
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
pub(super) enum OperationName {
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

impl OperationName {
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

    pub(super) fn from_name(name: &str) -> Option<Self> {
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

    const fn returns_bool(self) -> bool {
        matches!(self, Self::Add | Self::Remove | Self::Contains)
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum EventValue<'a> {
    Nothing,
    One(Cow<'a, str>),
    /// The expected and the new value of a compare-and-set.
    CasPair(Option<Cow<'a, str>>, Option<Cow<'a, str>>),
    SetElements(Vec<Cow<'a, str>>),
}

/// An invocation or response, after its value has been interpreted.
#[derive(Clone, Debug)]
pub(super) struct ParsedEvent<'a> {
    pub(super) line: u32,
    pub(super) process: &'a str,
    pub(super) kind: HistoryEventType,
    pub(super) operation: OperationName,
    pub(super) key: Option<Cow<'a, str>>,
    pub(super) value: EventValue<'a>,
    /// The register version that a reply reports.
    pub(super) version: Option<u64>,
}

/// A client operation in a history that is still being parsed, with the line numbers of its invocation and response.
struct DraftCall {
    call: Call,
    operation: OperationName,
    call_and_response_lines: (u32, Option<u32>),
    /// Whether the operation did not take effect.
    is_failed: bool,
}

/// Returns the error for a reply whose values differ from those of its call.
fn value_mismatch_error(line: u32, called: u32, function: OperationName) -> BadHistory {
    let name = function.name();
    BadHistory::at_line(
        line,
        words!(
            "the value in this {name} response differs from the value in its call on line {called}",
            name,
            called
        ),
    )
}

/// Parses the boolean result of a set operation, which says whether the value was added, removed or present.
fn parse_bool_result(
    line: u32,
    function: OperationName,
    given: &EventValue<'_>,
) -> Result<ObjectResponse, BadHistory> {
    match given {
        EventValue::One(answer) if answer == "true" => Ok(ObjectResponse::Done),
        EventValue::One(answer) if answer == "false" => Ok(ObjectResponse::Differs),
        EventValue::Nothing | EventValue::One(_) | EventValue::CasPair(..) | EventValue::SetElements(_) => {
            Err(non_bool_result_error(line, function))
        }
    }
}

/// Returns the error for a result that is neither `true` nor `false`.
fn non_bool_result_error(line: u32, function: OperationName) -> BadHistory {
    let name = function.name();
    BadHistory::at_line(line, words!("the result of {name} must be true or false", name))
}

/// Builds a history by pairing each invocation event with its response.
#[derive(Default)]
pub(super) struct HistoryBuilder {
    value_strings: Texts,
    process_names: Texts,
    key_names: Texts,
    node_names: Texts,
    /// The line number and node index for each input line that names a node.
    node_by_line: Vec<(u32, u32)>,
    draft_calls: Vec<DraftCall>,
    /// A bit set of the operation names that occur in the draft calls.
    seen_operation_bits: u16,
    /// For each process, the index of its pending call.
    pending_call_by_process: Vec<Option<usize>>,
    /// The number of events so far, which serves as the time.
    logical_clock: u64,
    /// Whether the file is in one of Jepsen's formats, which affects the model that is inferred.
    is_jepsen: bool,
    nil_reads: NilReads,
    /// Whether the history uses `get`, `put` or `append`, which suggests a key-value store.
    is_map: bool,
    /// The sorted IDs of the values that each read of a set returned, keyed by the index of the draft call.
    set_read_results: BTreeMap<usize, Vec<u32>>,
    /// The register version that each response reports, keyed by the index of the draft call.
    register_versions: BTreeMap<usize, u64>,
    /// The first line on which the response to an `add` repeats the added value or has no value, as in Jepsen
    /// histories.
    first_echoed_add_line: Option<u32>,
}

impl HistoryBuilder {
    pub(super) fn new(is_jepsen: bool, nil_reads: NilReads) -> Self {
        Self { is_jepsen, nil_reads, ..Self::default() }
    }

    /// Parses an operation's name, and records whether the name implies a key-value map.
    pub(super) fn parse_operation(&mut self, line: u32, name: &str) -> Result<OperationName, BadHistory> {
        self.is_map |= matches!(name, "get" | "put" | "append");
        OperationName::from_name(name).ok_or_else(|| {
            let found = quoted(name);
            BadHistory::at_line(
                line,
                words!("expected an operation such as read, write or cas, found {found}", found),
            )
        })
    }

    /// Returns the operation that a process has invoked and that has not yet returned.
    pub(super) fn pending_operation(&self, process: &str) -> Option<OperationName> {
        let draft_index = (*self.pending_call_by_process.get(self.process_names.find(process)? as usize)?)?;
        Some(self.draft_calls[draft_index].operation)
    }

    /// Records the node that an input line names.
    pub(super) fn record_node(&mut self, line: u32, node: &str) {
        self.node_by_line.push((line, self.node_names.number(node)));
    }

    fn intern_value(&mut self, text: &str) -> Datum {
        Datum(self.value_strings.number(text))
    }

    fn intern_value_or_nil(&mut self, text: Option<&str>) -> Datum {
        text.map_or(Datum::NIL, |text| self.intern_value(text))
    }

    /// Advances the logical clock past an event that does not come from a client.
    pub(super) fn skip_event(&mut self) {
        self.logical_clock += 1;
    }

    pub(super) fn add_event(&mut self, event: &ParsedEvent<'_>) -> Result<(), BadHistory> {
        self.logical_clock += 1;
        let process = self.process_names.number(event.process) as usize;
        if self.pending_call_by_process.len() <= process {
            self.pending_call_by_process.resize(process + 1, None);
        }
        if event.kind == HistoryEventType::Invoke {
            return self.add_invocation(event, process);
        }
        let Some(draft_index) = self.pending_call_by_process[process].take() else {
            let who = quoted(event.process);
            return Err(BadHistory::at_line(
                event.line,
                words!("process {who} has a response without a matching call", who),
            ));
        };
        let reply = self.parse_response(event, draft_index)?;
        self.check_response(event, &self.draft_calls[draft_index])?;
        let draft = &mut self.draft_calls[draft_index];
        draft.call_and_response_lines.1 = Some(event.line);
        if let Some(version) = event.version {
            self.register_versions.insert(draft_index, version);
        }
        match reply {
            Some(ObjectResponse::Value(value)) if draft.call.doing == ObjectOperation::Write(value) => {
                draft.call.returned = Some((self.logical_clock, ObjectResponse::Done));
            }
            Some(answer) => draft.call.returned = Some((self.logical_clock, answer)),
            None => draft.is_failed = event.kind == HistoryEventType::Fail,
        }
        Ok(())
    }

    /// Checks that a response has the same function, key and arguments as its call, and a type that the function allows.
    fn check_response(&self, event: &ParsedEvent<'_>, draft: &DraftCall) -> Result<(), BadHistory> {
        if draft.operation != event.operation {
            let (called, returned, line) =
                (draft.operation.name(), event.operation.name(), draft.call_and_response_lines.0);
            return Err(BadHistory::at_line(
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
            && self.key_names.get(draft.call.key) != Some(key)
        {
            let (line, found) = (draft.call_and_response_lines.0, quoted(key));
            let key = match self.key_names.get(draft.call.key).filter(|key| !key.is_empty()) {
                Some(key) => words!("the key {key}", key = quoted(key)),
                None => words!("no key"),
            };
            return Err(BadHistory::at_line(
                event.line,
                words!(
                    "expected {key} as in the call on line {line}, found the key {found}",
                    key,
                    line,
                    found
                ),
            ));
        }
        if event.kind == HistoryEventType::Differs {
            match event.operation {
                OperationName::Cas | OperationName::Acquire | OperationName::Release => {}
                OperationName::Read
                | OperationName::Write
                | OperationName::Append
                | OperationName::Enqueue
                | OperationName::Dequeue
                | OperationName::Push
                | OperationName::Pop
                | OperationName::Add
                | OperationName::Remove
                | OperationName::Contains => {
                    let name = event.operation.name();
                    return Err(BadHistory::at_line(
                        event.line,
                        words!("expected `ok`, `fail` or `info` for {name}, found `differs`", name),
                    ));
                }
            }
        }
        if matches!(event.kind, HistoryEventType::Ok | HistoryEventType::Differs) {
            let is_same = match (draft.call.doing, &event.value) {
                (_, EventValue::Nothing | EventValue::SetElements(_)) => true,
                (ObjectOperation::Append(own) | ObjectOperation::Put(own), EventValue::One(value)) => {
                    self.value_strings.get(own.0) == Some(value)
                }
                (ObjectOperation::Cas { expect, value }, EventValue::CasPair(old, new)) => {
                    self.value_strings.get(expect.0) == old.as_deref()
                        && self.value_strings.get(value.0) == new.as_deref()
                }
                (ObjectOperation::Append(_) | ObjectOperation::Put(_), EventValue::CasPair(..))
                | (ObjectOperation::Cas { .. }, EventValue::One(_)) => false,
                // For these operations, the value in the response does not have to match the value in the call.
                (
                    ObjectOperation::Read
                    | ObjectOperation::Take
                    | ObjectOperation::Write(_)
                    | ObjectOperation::Acquire
                    | ObjectOperation::Release,
                    _,
                ) => true,
                (ObjectOperation::Add(_) | ObjectOperation::Remove(_) | ObjectOperation::Has(_), _) => true,
                // No file format can express these operations.
                (ObjectOperation::Return(_) | ObjectOperation::Both { .. } | ObjectOperation::Tree(_), _) => {
                    true
                }
            };
            if !is_same {
                return Err(value_mismatch_error(
                    event.line,
                    draft.call_and_response_lines.0,
                    event.operation,
                ));
            }
        }
        Ok(())
    }

    fn add_invocation(&mut self, event: &ParsedEvent<'_>, process: usize) -> Result<(), BadHistory> {
        if let Some(draft_index) = self.pending_call_by_process[process] {
            let (who, since) =
                (quoted(event.process), self.draft_calls[draft_index].call_and_response_lines.0);
            return Err(BadHistory::at_line(
                event.line,
                words!(
                    "process {who} makes a new call before its call on line {since} has returned",
                    who,
                    since
                ),
            ));
        }
        if self.draft_calls.len() == OPERATIONS_MAX {
            return Err(BadHistory::at_line(
                event.line,
                words!("the history exceeds the limit of {OPERATIONS_MAX} operations", OPERATIONS_MAX),
            ));
        }
        let doing = match (event.operation, &event.value) {
            (OperationName::Read, _) => ObjectOperation::Read,
            (OperationName::Dequeue | OperationName::Pop, _) => ObjectOperation::Take,
            (OperationName::Acquire, _) => ObjectOperation::Acquire,
            (OperationName::Release, _) => ObjectOperation::Release,
            (OperationName::Cas, EventValue::CasPair(expect, value)) => {
                let expect = self.intern_value_or_nil(expect.as_deref());
                ObjectOperation::Cas { expect, value: self.intern_value_or_nil(value.as_deref()) }
            }
            (OperationName::Write, EventValue::Nothing) => ObjectOperation::Write(Datum::NIL),
            (OperationName::Write, EventValue::One(value)) => {
                ObjectOperation::Write(self.intern_value(value))
            }
            (OperationName::Append, EventValue::One(value)) => {
                ObjectOperation::Append(self.intern_value(value))
            }
            (OperationName::Enqueue | OperationName::Push, EventValue::One(value)) => {
                ObjectOperation::Put(self.intern_value(value))
            }
            (OperationName::Add, EventValue::One(value)) => ObjectOperation::Add(self.intern_value(value)),
            (OperationName::Remove, EventValue::One(value)) => {
                ObjectOperation::Remove(self.intern_value(value))
            }
            (OperationName::Contains, EventValue::One(value)) => {
                ObjectOperation::Has(self.intern_value(value))
            }
            (
                OperationName::Write
                | OperationName::Append
                | OperationName::Enqueue
                | OperationName::Push
                | OperationName::Add
                | OperationName::Remove
                | OperationName::Contains
                | OperationName::Cas,
                _,
            ) => {
                let name = event.operation.name();
                let what = if event.operation == OperationName::Cas {
                    words!("two values")
                } else {
                    words!("one value")
                };
                return Err(BadHistory::at_line(
                    event.line,
                    words!("expected {what} for {name}", what, name),
                ));
            }
        };
        let key = self.key_names.number(event.key.as_deref().unwrap_or_default());
        let call = Call { process: process as u32, key, doing, called: self.logical_clock, returned: None };
        self.pending_call_by_process[process] = Some(self.draft_calls.len());
        self.seen_operation_bits |= 1 << event.operation as u16;
        let call_and_response_lines = (event.line, None);
        self.draft_calls.push(DraftCall {
            call,
            operation: event.operation,
            call_and_response_lines,
            is_failed: false,
        });
        Ok(())
    }

    /// Parses the response to a draft call. Returns `None` if the operation did not take effect or its result is
    /// unknown.
    fn parse_response(
        &mut self,
        event: &ParsedEvent<'_>,
        draft_index: usize,
    ) -> Result<Option<ObjectResponse>, BadHistory> {
        let is_echo = |given: &EventValue<'_>| match (self.draft_calls[draft_index].call.doing, given) {
            (ObjectOperation::Add(own), EventValue::One(value)) => {
                self.value_strings.get(own.0) == Some(value) && !matches!(&**value, "true" | "false")
            }
            (_, given) => *given == EventValue::Nothing,
        };
        Ok(match event.kind {
            HistoryEventType::Invoke | HistoryEventType::Fail | HistoryEventType::Info => None,
            HistoryEventType::Differs => Some(ObjectResponse::Differs),
            HistoryEventType::Ok => Some(match (event.operation, &event.value) {
                (OperationName::Read, EventValue::SetElements(values)) => {
                    ObjectResponse::Value(self.record_set_read(draft_index, values))
                }
                // The response to a proposal may carry a different value, which was decided instead.
                (
                    OperationName::Read | OperationName::Write | OperationName::Dequeue | OperationName::Pop,
                    EventValue::One(value),
                ) => ObjectResponse::Value(self.intern_value(value)),
                (OperationName::Read, _) if self.nil_reads == NilReads::Nil => {
                    ObjectResponse::Value(Datum::NIL)
                }
                (OperationName::Dequeue | OperationName::Pop, _) => ObjectResponse::Value(Datum::NIL),
                (OperationName::Add, given) if is_echo(given) => {
                    self.first_echoed_add_line.get_or_insert(event.line);
                    ObjectResponse::Done
                }
                (function, given) if function.returns_bool() => {
                    parse_bool_result(event.line, function, given)?
                }
                _ => ObjectResponse::Done,
            }),
        })
    }

    /// Stores the values that a read of a set returned. Returns the interned display text of the set.
    fn record_set_read(&mut self, draft_index: usize, values: &[Cow<'_, str>]) -> Datum {
        const DISPLAYED_VALUES_MAX: usize = 8;
        let mut numbers: Vec<u32> = values.iter().map(|value| self.value_strings.number(value)).collect();
        numbers.sort_unstable();
        numbers.dedup();
        self.set_read_results.insert(draft_index, numbers);
        let more = values.len().saturating_sub(DISPLAYED_VALUES_MAX);
        let more = if more > 0 { format!(" … +{more}") } else { String::new() };
        self.intern_value(&format!(
            "#{{{}{more}}}",
            values[..values.len().min(DISPLAYED_VALUES_MAX)].join(" ")
        ))
    }
}
