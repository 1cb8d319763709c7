//! Finishes a history by choosing its model and initial value, and rejects operations that are incompatible with them.

use super::{Builder, Draft, Function, neither, not_the_same};
use crate::check::linear::{Answer, Datum, Doing, Model, Object, Texts};
use crate::history::error::{BadHistory, expected};
use crate::history::options::{COUNTER, Options};
use crate::history::totals::Total;
use crate::history::value::unquoted;
use crate::history::{Format, History};
use crate::scenario::words;
use std::collections::BTreeMap;

impl Draft {
    /// Returns the value that a read returned, and the line of its reply.
    fn read(&self) -> Option<(Datum, u32)> {
        match (self.call.doing, self.call.returned, self.lines.1) {
            (Doing::Read, Some((_, Answer::Value(value))), Some(line)) => Some((value, line)),
            _ => None,
        }
    }
}

impl Builder {
    /// Finishes the history. If no model is specified, one is inferred from the operations.
    pub(in crate::history) fn finish(
        mut self,
        format: Format,
        options: &Options,
    ) -> Result<History, BadHistory> {
        if self.drafts.is_empty() {
            let what = format.expects();
            return Err(BadHistory::whole(words!("The file contains no operations. Expected {what}", what)));
        }
        let model = options.model.unwrap_or_else(|| self.model(format));
        let mut total = if !self.versions.is_empty() {
            Some(Total::Versioned(BTreeMap::new()))
        } else if model == Model::Set {
            self.total(options)?
        } else {
            None
        };
        self.fits(model, total.as_ref())?;
        let mut initial = match (&options.initial, &total) {
            (None | Some(None), Some(Total::Counter)) => Some("0"),
            (Some(initial), _) => initial.as_deref(),
            // In Porcupine's maps, every key starts as the empty string.
            (None, _) => (self.is_map && format == Format::Knossos).then_some(""),
        };
        match (initial, &total) {
            (_, Some(Total::Counter)) => self.fits_counter(initial.unwrap_or_default())?,
            (Some(list), _)
                if matches!(model, Model::Set | Model::Queue | Model::Stack)
                    && list.starts_with(['[', '#'])
                    && !["[]", "#{}"].contains(&list) =>
            {
                return Err(BadHistory::whole(words!(
                    "A set, queue or stack always starts empty. Add its initial elements as operations in \
                     the history"
                )));
            }
            _ if !model.takes(Doing::Read) => initial = None,
            _ => {}
        }
        if self.has(&[Function::Append]) {
            self.unquote()?;
            initial = initial.map(unquoted);
        }
        let initial = self.maybe(initial);
        let (mut lines, mut failed) = (Vec::with_capacity(self.drafts.len()), Vec::new());
        let keep = |(place, draft): (usize, Draft)| {
            if draft.void {
                failed.push((draft.call, draft.lines.0));
                return None;
            }
            if let (Some(Total::Set(reads)), Some(_)) = (&mut total, draft.read()) {
                reads.insert(lines.len() as u32, self.sets.remove(&place).unwrap_or_default());
            }
            // A read that found nothing, not even a version, precedes every write.
            if let Some(Total::Versioned(versions)) = &mut total
                && let Some(version) = self.versions.get(&place).copied().or(draft.read().map(|_| 0))
            {
                versions.insert(lines.len() as u32, version);
            }
            lines.push(draft.lines);
            Some(draft.call)
        };
        // Collecting reuses the memory of the drafts.
        let mut calls: Vec<_> = self.drafts.into_iter().enumerate().filter_map(keep).collect();
        calls.shrink_to_fit();
        let (object, processes, keys) = (Object::with(model, initial, self.texts), self.processes, self.keys);
        Ok(History {
            format,
            object,
            calls,
            lines,
            format_name: format.name(),
            processes,
            keys,
            nodes: self.nodes,
            node_lines: self.node_lines,
            failed,
            total,
            ignored: self.ignored,
            unended: None,
        })
    }

    fn has(&self, functions: &[Function]) -> bool {
        functions.iter().any(|function| self.functions & (1 << *function as u16) != 0)
    }

    fn model(&self, format: Format) -> Model {
        if !self.sets.is_empty() {
            return Model::Set;
        }
        let is_own = format == Format::Jsonl && !self.nil_is_unknown;
        if self.is_map {
            Model::Kv
        } else if self.has(&[Function::Enqueue, Function::Dequeue]) {
            Model::Queue
        } else if self.has(&[Function::Push, Function::Pop]) {
            Model::Stack
        } else if self.has(&[Function::Add, Function::Remove, Function::Contains]) {
            Model::Set
        } else if self.has(&[Function::Acquire, Function::Release]) {
            if self.nil_is_unknown { Model::Mutex } else { Model::Lock }
        } else if is_own && self.keys.len() > 1 {
            Model::Kv
        } else if self.has(&[Function::Cas]) || !is_own {
            Model::CasRegister
        } else {
            Model::Register
        }
    }

    /// Determines whether an object with `add` operations is a counter or a set that is read as a whole. Returns
    /// `None` for a set that is queried one element at a time.
    fn total(&self, options: &Options) -> Result<Option<Total>, BadHistory> {
        if !options.is_counter && self.has(&[Function::Remove, Function::Contains]) {
            return self.echo.map_or(Ok(None), |line| Err(neither(line, Function::Add)));
        }
        if !options.is_counter && self.echo.is_none() && !self.has(&[Function::Read]) {
            return Ok(None);
        }
        let reads = self.drafts.iter().enumerate().filter_map(|(place, draft)| Some((place, draft.read()?)));
        let mut single =
            reads.filter(|(place, (value, _))| *value != Datum::NIL && !self.sets.contains_key(place));
        let text = |value: Datum| self.texts.get(value.0).unwrap_or_default();
        match single.next() {
            None if !options.is_counter => return Ok(Some(Total::Set(BTreeMap::new()))),
            Some((_, (value, line)))
                if !options.is_counter && (options.model.is_some() || !self.sets.is_empty()) =>
            {
                return Err(expected(line, text!("the elements of a set"), text(value)));
            }
            Some(_) | None => {}
        }
        Ok(Some(Total::Counter))
    }

    /// Rejects the first value that is not an integer or that could overflow a 128-bit counter.
    fn fits_counter(&self, initial: &str) -> Result<(), BadHistory> {
        let initial: i128 = initial.parse().map_err(|_| {
            BadHistory::whole(words!(
                "The initial value of a counter must be an integer from −2¹²⁷ to 2¹²⁷ − 1"
            ))
        })?;
        // For each key, the sums of its negative and of its positive numbers.
        let mut sums = BTreeMap::new();
        for draft in &self.drafts {
            let added =
                if let Doing::Add(value) = draft.call.doing { Some((value, draft.lines.0)) } else { None };
            let Some((value, line)) = added.or(draft.read()).filter(|(value, _)| *value != Datum::NIL) else {
                continue;
            };
            let text = self.texts.get(value.0).unwrap_or_default();
            let number: i128 = text.parse().map_err(|_| {
                let what = match text.trim_start_matches('-').bytes().all(|byte| byte.is_ascii_digit()) {
                    true => text!("a counter value from −2¹²⁷ to 2¹²⁷ − 1"),
                    false => text!("an integer counter value"),
                };
                expected(line, what, text)
            })?;
            if added.is_some() && !draft.void {
                let own = sums.entry(draft.call.key).or_insert([initial.min(0), initial.max(0)]);
                let sum = &mut own[usize::from(number > 0)];
                *sum = sum.checked_add(number).ok_or_else(|| {
                    let why = words!(
                        "the sum of the increments or of the decrements up to this line overflows the \
                         counter range (−2¹²⁷ to 2¹²⁷ − 1)"
                    );
                    BadHistory::at(line, why)
                })?;
            }
        }
        Ok(())
    }

    /// Rejects the first operation that the model does not support, or whose reply is impossible in the model.
    fn fits(&self, model: Model, total: Option<&Total>) -> Result<(), BadHistory> {
        let takes = |doing: Doing| match total {
            Some(Total::Set(_) | Total::Counter) => matches!(doing, Doing::Add(_) | Doing::Read),
            Some(Total::Versioned(_)) => {
                model != Model::Once
                    && model.takes(doing)
                    && matches!(doing, Doing::Read | Doing::Write(_) | Doing::Cas { .. })
            }
            None => model.takes(doing),
        };
        let is_other = |draft: &&Draft| match (draft.call.doing, draft.call.returned) {
            (Doing::Write(_), Some((_, Answer::Value(_)))) => model != Model::Once,
            (Doing::Add(_), Some((_, Answer::Differs))) => total.is_some(),
            _ => false,
        };
        if self.drafts.iter().all(|draft| takes(draft.call.doing) && !is_other(&draft)) {
            return Ok(());
        }
        if let Some(draft) = self.drafts.iter().find(|draft| !takes(draft.call.doing)) {
            let name = if let Some(Total::Counter) = total { COUNTER } else { model.name() };
            let function = draft.function.name();
            return Err(BadHistory::at(
                draft.lines.0,
                words!(
                    "expected an operation supported by the {name} model, found {function}",
                    name,
                    function
                ),
            ));
        }
        match self.drafts.iter().find(is_other) {
            Some(Draft { lines: (called, Some(returned)), function, .. }) => {
                Err(not_the_same(*returned, *called, *function))
            }
            Some(_) | None => Ok(()),
        }
    }

    /// Removes the quotes from every value, so that appended values can be concatenated as plain text.
    fn unquote(&mut self) -> Result<(), BadHistory> {
        let old = std::mem::take(&mut self.texts);
        let texts: &mut Texts = &mut self.texts;
        let mut plain = |value: &mut Datum| {
            if let Some(text) = old.get(value.0) {
                *value = Datum(texts.number(unquoted(text)));
            }
        };
        for draft in &mut self.drafts {
            if let Some((value, line)) = draft.read()
                && let Some(list) = old.get(value.0).filter(|text| text.starts_with('['))
            {
                return Err(expected(line, text!("a string built by append operations"), list));
            }
            if let Doing::Cas { expect, .. } = &mut draft.call.doing {
                plain(expect);
            }
            if let Doing::Write(value) | Doing::Append(value) | Doing::Cas { value, .. } =
                &mut draft.call.doing
            {
                plain(value);
            }
            if let Some((_, Answer::Value(value))) = &mut draft.call.returned {
                plain(value);
            }
        }
        Ok(())
    }
}
