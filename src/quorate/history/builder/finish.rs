//! Finishes a history by choosing its model and initial value, and rejects operations that are incompatible with them.

use super::{DraftCall, HistoryBuilder, OperationName, non_bool_result_error, value_mismatch_error};
use crate::check::linear::{Datum, Model, Object, ObjectOperation, ObjectResponse, Texts};
use crate::history::error::{BadHistory, expected};
use crate::history::options::{COUNTER_MODEL_NAME, Options};
use crate::history::totals::CumulativeObject;
use crate::history::value::unquoted;
use crate::history::{Format, History};
use crate::scenario::words;
use std::collections::BTreeMap;

impl DraftCall {
    /// Returns the value that a read returned, and the line of its reply.
    fn read_result(&self) -> Option<(Datum, u32)> {
        match (self.call.doing, self.call.returned, self.call_and_response_lines.1) {
            (ObjectOperation::Read, Some((_, ObjectResponse::Value(value))), Some(line)) => {
                Some((value, line))
            }
            _ => None,
        }
    }
}

impl HistoryBuilder {
    /// Finishes the history. If no model is specified, one is inferred from the operations.
    pub(in crate::history) fn finish(
        mut self,
        format: Format,
        options: &Options,
    ) -> Result<History, BadHistory> {
        if self.draft_calls.is_empty() {
            let what = format.expected_syntax();
            return Err(BadHistory::for_whole_file(words!(
                "The file contains no operations. Expected {what}",
                what
            )));
        }
        let model = options.model.unwrap_or_else(|| self.infer_model(format));
        let mut special_checker = if !self.register_versions.is_empty() {
            Some(CumulativeObject::Versioned(BTreeMap::new()))
        } else if model == Model::Set {
            self.infer_aggregate_kind(options)?
        } else {
            None
        };
        self.validate_operations(model, special_checker.as_ref())?;
        let mut initial = match (&options.initial, &special_checker) {
            (None | Some(None), Some(CumulativeObject::Counter)) => Some("0"),
            (Some(initial), _) => initial.as_deref(),
            // In Porcupine's maps, every key starts as the empty string, so no read returns nil.
            (None, _) => (self.is_map && format == Format::Knossos && !self.has_nil_read()).then_some(""),
        };
        match (initial, &special_checker) {
            (_, Some(CumulativeObject::Counter)) => self.validate_counter(initial.unwrap_or_default())?,
            (Some(value), _) if !model.takes(ObjectOperation::Read) && !["[]", "#{}"].contains(&value) => {
                return Err(BadHistory::for_whole_file(words!(
                    "A set, queue or stack always starts empty, and a lock starts free. Instead of an initial \
                     value, add operations to the start of the history"
                )));
            }
            _ if !model.takes(ObjectOperation::Read) => initial = None,
            _ => {}
        }
        if self.has_any_operation(&[OperationName::Append]) {
            self.unquote_values()?;
            initial = initial.map(unquoted);
        }
        let initial = self.intern_value_or_nil(initial);
        let (mut lines, mut failed_calls) = (Vec::with_capacity(self.draft_calls.len()), Vec::new());
        let keep = |(place, draft): (usize, DraftCall)| {
            if draft.is_failed {
                failed_calls.push((draft.call, draft.call_and_response_lines.0));
                return None;
            }
            if let (Some(CumulativeObject::Set(reads)), Some(_)) = (&mut special_checker, draft.read_result())
            {
                reads.insert(lines.len() as u32, self.set_read_results.remove(&place).unwrap_or_default());
            }
            // A read that found nothing, not even a version, precedes every write.
            if let Some(CumulativeObject::Versioned(versions)) = &mut special_checker
                && let Some(version) =
                    self.register_versions.get(&place).copied().or(draft.read_result().map(|_| 0))
            {
                versions.insert(lines.len() as u32, version);
            }
            lines.push(draft.call_and_response_lines);
            Some(draft.call)
        };
        // Collecting reuses the memory of the drafts.
        let mut calls: Vec<_> = self.draft_calls.into_iter().enumerate().filter_map(keep).collect();
        calls.shrink_to_fit();
        let (object, process_names, key_names) =
            (Object::with(model, initial, self.value_strings), self.process_names, self.key_names);
        Ok(History {
            format,
            object,
            calls,
            lines,
            format_name: format.name(),
            process_names,
            key_names,
            node_names: self.node_names,
            node_lines: self.node_by_line,
            failed_calls,
            special_checker,
            field_orders: Vec::new(),
            unterminated_line: None,
        })
    }

    fn has_any_operation(&self, functions: &[OperationName]) -> bool {
        functions.iter().any(|function| self.seen_operation_bits & (1 << *function as u16) != 0)
    }

    fn has_nil_read(&self) -> bool {
        self.draft_calls.iter().any(|draft| matches!(draft.read_result(), Some((Datum::NIL, _))))
    }

    fn infer_model(&self, format: Format) -> Model {
        if !self.set_read_results.is_empty() {
            return Model::Set;
        }
        let is_own = format == Format::Jsonl && !self.is_jepsen;
        if self.is_map {
            Model::Kv
        } else if self.has_any_operation(&[OperationName::Enqueue, OperationName::Dequeue]) {
            Model::Queue
        } else if self.has_any_operation(&[OperationName::Push, OperationName::Pop]) {
            Model::Stack
        } else if self.has_any_operation(&[
            OperationName::Add,
            OperationName::Remove,
            OperationName::Contains,
        ]) {
            Model::Set
        } else if self.has_any_operation(&[OperationName::Acquire, OperationName::Release]) {
            if self.is_jepsen { Model::Mutex } else { Model::Lock }
        } else if is_own && self.key_names.len() > 1 {
            Model::Kv
        } else if self.has_any_operation(&[OperationName::Cas]) || !is_own {
            Model::CasRegister
        } else {
            Model::Register
        }
    }

    /// Determines whether an object with `add` operations is a counter or a set that is read as a whole. Returns
    /// `None` for a set that is queried one element at a time.
    fn infer_aggregate_kind(&self, options: &Options) -> Result<Option<CumulativeObject>, BadHistory> {
        if !options.is_counter && self.has_any_operation(&[OperationName::Remove, OperationName::Contains]) {
            return self
                .first_echoed_add_line
                .map_or(Ok(None), |line| Err(non_bool_result_error(line, OperationName::Add)));
        }
        if !options.is_counter
            && self.first_echoed_add_line.is_none()
            && !self.has_any_operation(&[OperationName::Read])
        {
            return Ok(None);
        }
        let reads = self
            .draft_calls
            .iter()
            .enumerate()
            .filter_map(|(place, draft)| Some((place, draft.read_result()?)));
        let mut single = reads
            .filter(|(place, (value, _))| *value != Datum::NIL && !self.set_read_results.contains_key(place));
        let text = |value: Datum| self.value_strings.get(value.0).unwrap_or_default();
        match single.next() {
            None if !options.is_counter => return Ok(Some(CumulativeObject::Set(BTreeMap::new()))),
            Some((_, (value, line)))
                if !options.is_counter && (options.model.is_some() || !self.set_read_results.is_empty()) =>
            {
                return Err(expected(line, text!("the elements of a set"), text(value)));
            }
            Some(_) | None => {}
        }
        Ok(Some(CumulativeObject::Counter))
    }

    /// Rejects the first value that is not an integer or that could overflow a 128-bit counter.
    fn validate_counter(&self, initial: &str) -> Result<(), BadHistory> {
        let initial: i128 = initial.parse().map_err(|_| {
            BadHistory::for_whole_file(words!(
                "The initial value of a counter must be an integer from −2¹²⁷ to 2¹²⁷ − 1"
            ))
        })?;
        // For each key, the sums of its negative and of its positive numbers.
        let mut sums = BTreeMap::new();
        for draft in &self.draft_calls {
            let added = if let ObjectOperation::Add(value) = draft.call.doing {
                Some((value, draft.call_and_response_lines.0))
            } else {
                None
            };
            let Some((value, line)) = added.or(draft.read_result()).filter(|(value, _)| *value != Datum::NIL)
            else {
                continue;
            };
            let text = self.value_strings.get(value.0).unwrap_or_default();
            let number: i128 = text.parse().map_err(|_| {
                let what = match text.trim_start_matches('-').bytes().all(|byte| byte.is_ascii_digit()) {
                    true => text!("a counter value from −2¹²⁷ to 2¹²⁷ − 1"),
                    false => text!("an integer counter value"),
                };
                expected(line, what, text)
            })?;
            if added.is_some() && !draft.is_failed {
                let own = sums.entry(draft.call.key).or_insert([initial.min(0), initial.max(0)]);
                let sum = &mut own[usize::from(number > 0)];
                *sum = sum.checked_add(number).ok_or_else(|| {
                    let why = words!(
                        "the sum of the increments or of the decrements up to this line overflows the \
                         counter range (−2¹²⁷ to 2¹²⁷ − 1)"
                    );
                    BadHistory::at_line(line, why)
                })?;
            }
        }
        Ok(())
    }

    /// Rejects the first operation that the model does not support, or whose reply is impossible in the model.
    fn validate_operations(
        &self,
        model: Model,
        aggregate: Option<&CumulativeObject>,
    ) -> Result<(), BadHistory> {
        let takes = |doing: ObjectOperation| match aggregate {
            Some(CumulativeObject::Set(_) | CumulativeObject::Counter) => {
                matches!(doing, ObjectOperation::Add(_) | ObjectOperation::Read)
            }
            Some(CumulativeObject::Versioned(_)) => {
                model != Model::Once
                    && model.takes(doing)
                    && matches!(
                        doing,
                        ObjectOperation::Read | ObjectOperation::Write(_) | ObjectOperation::Cas { .. }
                    )
            }
            None => model.takes(doing),
        };
        let is_other = |draft: &&DraftCall| match (draft.call.doing, draft.call.returned) {
            (ObjectOperation::Write(_), Some((_, ObjectResponse::Value(_)))) => model != Model::Once,
            (ObjectOperation::Add(_), Some((_, ObjectResponse::Differs))) => aggregate.is_some(),
            _ => false,
        };
        if self.draft_calls.iter().all(|draft| takes(draft.call.doing) && !is_other(&draft)) {
            return Ok(());
        }
        if let Some(draft) = self.draft_calls.iter().find(|draft| !takes(draft.call.doing)) {
            let name = if let Some(CumulativeObject::Counter) = aggregate {
                COUNTER_MODEL_NAME
            } else {
                model.name()
            };
            let function = draft.operation.name();
            return Err(BadHistory::at_line(
                draft.call_and_response_lines.0,
                words!(
                    "expected an operation supported by the {name} model, found {function}",
                    name,
                    function
                ),
            ));
        }
        match self.draft_calls.iter().find(is_other) {
            Some(DraftCall {
                call_and_response_lines: (called, Some(returned)),
                operation: function,
                ..
            }) => Err(value_mismatch_error(*returned, *called, *function)),
            Some(_) | None => Ok(()),
        }
    }

    /// Removes the quotes from every value, so that appended values can be concatenated as plain text.
    fn unquote_values(&mut self) -> Result<(), BadHistory> {
        let old = std::mem::take(&mut self.value_strings);
        let texts: &mut Texts = &mut self.value_strings;
        let mut plain = |value: &mut Datum| {
            if let Some(text) = old.get(value.0) {
                *value = Datum(texts.number(unquoted(text)));
            }
        };
        for draft in &mut self.draft_calls {
            if let Some((value, line)) = draft.read_result()
                && let Some(list) = old.get(value.0).filter(|text| text.starts_with('['))
            {
                return Err(expected(line, text!("a string built by append operations"), list));
            }
            if let ObjectOperation::Cas { expect, .. } = &mut draft.call.doing {
                plain(expect);
            }
            if let ObjectOperation::Write(value)
            | ObjectOperation::Append(value)
            | ObjectOperation::Cas { value, .. } = &mut draft.call.doing
            {
                plain(value);
            }
            if let Some((_, ObjectResponse::Value(value))) = &mut draft.call.returned {
                plain(value);
            }
        }
        Ok(())
    }
}
