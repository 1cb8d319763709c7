//! The trace of a run. A record takes 32 bytes and becomes text only when it is shown. The event list, the
//! golden tests and bug reports use the same arrow notation.
//!
//! ```text
//! 1204.000 S3 → S2 RequestVote term=3 last=2 index=4 #17
//! 1213.120 S2 ← S3 RequestVote #17
//! 1213.120 S2 : GrantVote candidate=S3 term=3
//! 1216.400 S3 ⇨ leader 3
//! ```

use super::cause::Link;
use super::legacy_numbers::LegacyMessageNumberIndex;
use super::message_name::MessageName;
use super::record::{Record, RecordDetail, RecordKind, TimerNoEffectReason};
use super::record_filter::{RECORDS_PER_BLOCK, RecordBlockSummary, RecordFilter};
use crate::model::{
    Arg, ArgKind, ClientId, Command, Fact, Fingerprint, Lang, Lie, MessageTone, NodeId, NoticeLevel, Span,
    Spec, Time, write_arg,
};
use std::fmt::Write as _;
use std::hash::Hasher as _;
use std::ops::Range;

/// The number of records needed to estimate a run's final length.
const RECORDS_FOR_ESTIMATE_MIN: usize = 200_000;
/// The number of records above which reallocating the trace is too slow, so extra capacity is reserved.
const REALLOCATED_RECORDS_MAX: usize = 1_000_000;

/// A search predicate, which takes a record's index and the record.
type RecordPredicate<'a> = &'a mut dyn FnMut(usize, &Record) -> bool;

/// All records of a run, in order.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    records: Vec<Record>,
    /// For each event, the index of its first record.
    event_start_indices: Vec<u32>,
    block_summaries: Vec<RecordBlockSummary>,
    /// The links that no record holds, in the order of their events.
    pub(super) links: Vec<Link>,
    pub(super) legacy_number_index: LegacyMessageNumberIndex,
    digest: u64,
    payload_bytes: u64,
    lies: Vec<(Lie, Time)>,
}

impl Trace {
    /// Returns the Byzantine nodes' lies that took effect, each with the time at which it first did. A lie is
    /// omitted if its message was never sent or had no field to alter.
    #[must_use]
    pub fn lies(&self) -> &[(Lie, Time)] {
        &self.lies
    }

    /// Whether a Byzantine node altered this message.
    #[must_use]
    pub fn is_lie(&self, name: MessageName, spec: &Spec) -> bool {
        let word = spec.messages.get(usize::from(name.kind)).filter(|_| !name.copy);
        self.lies.iter().any(|(lie, _)| {
            matches!(*lie, Lie::Message { from, to, kind, nth, .. }
                if (from, to, nth) == (name.from, name.to, name.nth) && word.is_some_and(|word| word.name == kind))
        })
    }

    pub(super) fn record_lie(&mut self, lie: Lie, at: Time) {
        if self.lies.iter().all(|(known, _)| *known != lie) {
            self.lies.push((lie, at));
        }
    }

    /// All records.
    #[must_use]
    pub fn records(&self) -> &[Record] {
        &self.records
    }

    /// A fingerprint of all records. Equal runs have the same one, natively and in wasm.
    #[must_use]
    pub const fn digest(&self) -> u64 {
        self.digest
    }

    /// Returns the approximate total payload, in bytes, of the messages between different nodes. Trace arguments
    /// are not included.
    #[must_use]
    pub const fn bulk(&self) -> u64 {
        self.payload_bytes
    }

    /// The number of events recorded.
    #[must_use]
    pub const fn events(&self) -> u32 {
        self.event_start_indices.len() as u32
    }

    /// The index of the first record later than a moment.
    #[must_use]
    pub fn after(&self, at: Time) -> usize {
        self.records.partition_point(|record| record.at() <= at)
    }

    /// The records of an event; events are numbered from 1.
    #[must_use]
    pub fn event(&self, event: u32) -> &[Record] {
        &self.records[self.records_until(event.saturating_sub(1))..self.records_until(event)]
    }

    /// The number of records up to and including an event.
    #[must_use]
    pub fn records_until(&self, event: u32) -> usize {
        self.event_start_indices.get(event as usize).map_or(self.records.len(), |start| *start as usize)
    }

    /// The event, from 1, that the record at an index belongs to; 0 before the first event.
    #[must_use]
    pub fn event_of(&self, record: usize) -> u32 {
        self.event_start_indices.partition_point(|start| *start as usize <= record) as u32
    }

    /// The time of the first record in which two traces differ; `None` if they are equal.
    #[must_use]
    pub fn first_difference_time(&self, other: &Self) -> Option<Time> {
        let (own, other) = (&self.records, &other.records);
        let same = own.iter().zip(other).take_while(|(one, other)| one == other).count();
        own.get(same).into_iter().chain(other.get(same)).map(Record::at).min()
    }

    /// The number of events up to and including a moment.
    #[must_use]
    pub fn events_until(&self, at: Time) -> u32 {
        let records = &self.records;
        self.event_start_indices
            .partition_point(|start| records.get(*start as usize).is_some_and(|record| record.at() <= at))
            as u32
    }

    /// Returns the indices of the records in `range` that have one of these kinds, or that report a rule whose code
    /// is set in `rules`. In a long run, this is much faster than unpacking every record.
    #[must_use]
    pub fn select(&self, range: Range<usize>, kinds: &[RecordKind], rules: &[bool]) -> Vec<usize> {
        let codes = (0..=u8::MAX).zip(rules).filter(|(_, is_wanted)| **is_wanted);
        let filter =
            codes.fold(RecordFilter::of(kinds), |filter, (code, _)| filter.and(RecordKind::Because, code));
        let mut indices = Vec::new();
        self.first(range, &filter, &mut |index, _| {
            indices.push(index);
            false
        });
        indices
    }

    /// Returns the index of the first record in `range` that matches both the filter and `predicate`. The predicate
    /// is called in order on the records that match the filter. Searching for rare records is very fast.
    pub fn first(
        &self,
        range: Range<usize>,
        filter: &RecordFilter,
        predicate: RecordPredicate<'_>,
    ) -> Option<usize> {
        self.candidate_ranges(range, filter)
            .find_map(|mut indices| indices.find(|index| self.record_matches(*index, filter, predicate)))
    }

    /// Returns the index of the last record in `range` that matches both the filter and `predicate`. This is
    /// [`Trace::first`] in reverse.
    pub fn last(
        &self,
        range: Range<usize>,
        filter: &RecordFilter,
        predicate: RecordPredicate<'_>,
    ) -> Option<usize> {
        let mut ranges = self.candidate_ranges(range, filter).rev();
        ranges.find_map(|mut indices| indices.rfind(|index| self.record_matches(*index, filter, predicate)))
    }

    /// Returns the index of the last record of `node` before the index `end` that has one of these kinds.
    #[must_use]
    pub fn last_before(&self, end: usize, node: NodeId, kinds: &[RecordKind]) -> Option<usize> {
        self.last(0..end, &RecordFilter::of(kinds).at(node), &mut |_, _| true)
    }

    /// Returns the parts of `range` that may contain a record that matches the filter.
    fn candidate_ranges(
        &self,
        range: Range<usize>,
        filter: &RecordFilter,
    ) -> impl DoubleEndedIterator<Item = Range<usize>> {
        let (from, until) = (range.start, range.end.min(self.records.len()));
        let blocks = (from / RECORDS_PER_BLOCK..until.div_ceil(RECORDS_PER_BLOCK))
            .filter(|block| filter.may_match_block(&self.block_summaries[*block]));
        blocks
            .map(move |block| from.max(block * RECORDS_PER_BLOCK)..until.min((block + 1) * RECORDS_PER_BLOCK))
    }

    #[inline]
    fn record_matches(&self, index: usize, filter: &RecordFilter, predicate: RecordPredicate<'_>) -> bool {
        let record = &self.records[index];
        filter.matches(record, || self.filter_code(record)) && predicate(index, record)
    }

    /// Returns the code of the record's message type, protocol rule, role or timer, which filters match on. An
    /// arrival uses its message's code.
    #[inline]
    fn filter_code(&self, record: &Record) -> u8 {
        let sent = if record.kind == RecordKind::Arrive { self.sending(record) } else { None };
        sent.unwrap_or(record).sort().1
    }

    /// The index of the first record that is equal to this one.
    #[must_use]
    pub fn place_of(&self, record: &Record) -> Option<usize> {
        let from = self.records.partition_point(|other| other.at() < record.at());
        Some(from + self.records[from..].iter().position(|other| other == record)?)
    }

    /// All records of one kind, with their indices.
    pub fn of_kind(&self, kind: RecordKind) -> impl Iterator<Item = (usize, &Record)> {
        let mut found = Vec::new();
        for indices in self.candidate_ranges(0..usize::MAX, &RecordFilter::of(&[kind])) {
            found.extend(
                indices.clone().zip(&self.records[indices]).filter(|(_, record)| record.kind == kind),
            );
        }
        found.into_iter()
    }

    /// Reserves capacity for twice a long run's expected `total` of records, because the run may get busier. A very
    /// long run gets four times that total, up to about `most`, because reallocating later would copy 100 MB at
    /// once and freeze the page for several frames.
    pub(super) fn reserve_for_expected(&mut self, total: usize, most: usize) {
        let (now, capacity) = (self.records.len(), self.records.capacity());
        if now >= RECORDS_FOR_ESTIMATE_MIN && total > capacity && capacity - now < now / 8 {
            let wanted = if 2 * total > REALLOCATED_RECORDS_MAX {
                (4 * total).min(most + most / 16)
            } else {
                2 * total
            };
            self.records.reserve_exact(wanted.saturating_sub(now));
        }
    }

    pub(super) fn add_payload_bytes(&mut self, bytes: u32) {
        self.payload_bytes += u64::from(bytes);
    }

    /// Begins the next event.
    #[inline]
    pub fn begin_event(&mut self) {
        self.event_start_indices.push(self.records.len() as u32);
    }

    /// Adds a record to the current event, and returns its index. Records must be added in chronological order.
    pub fn push(&mut self, record: Record) -> u32 {
        self.push_with_code(record, self.filter_code(&record))
    }

    /// Adds a record whose [code](Self::filter_code) is already known. This is inlined, so that the record is built
    /// in place and work for other kinds is optimised away.
    #[inline(always)]
    pub(super) fn push_with_code(&mut self, record: Record, code: u8) -> u32 {
        let index = self.records.len();
        if index.is_multiple_of(RECORDS_PER_BLOCK) || index == self.records.capacity() {
            self.prepare_for_push();
        }
        let mut digest = Fingerprint::after(self.digest);
        record.hash_into(&mut digest);
        self.digest = digest.finish();
        if let Some(block) = self.block_summaries.last_mut() {
            block.add(&record, code);
        }
        self.records.push(record);
        index as u32
    }

    /// Reserves capacity for the next record, and starts a new block if necessary.
    #[cold]
    fn prepare_for_push(&mut self) {
        if self.records.len() == self.records.capacity() {
            // Grow by a quarter instead of doubling, because a long run's trace takes most of the page's memory.
            self.records.reserve_exact((self.records.len() / 4).max(1_024));
        }
        if self.records.len().is_multiple_of(RECORDS_PER_BLOCK) {
            self.block_summaries.push(RecordBlockSummary::new(
                self.block_summaries.last().map_or(0, |block| block.cumulative_sent_count),
            ));
        }
    }

    /// Formats a record as one line of arrow notation.
    #[must_use]
    pub fn line(&self, record: &Record, spec: &Spec) -> String {
        let Record { node, peer, .. } = *record;
        let timer = |code: u8| spec.timers.get(usize::from(code)).map_or("?", |timer| timer.name);
        let mut out = format!("{} ", record.at());
        // Writing to a String cannot fail.
        let _ = match record.detail() {
            RecordDetail::Send { message, .. } => {
                let _ = write!(out, "{node} → {peer} ");
                let word = &spec.messages[usize::from(message.code)];
                out.push_str(word.name);
                write_named_args(&mut out, word.args, &message);
                write_message_number(&mut out, record);
                let is_lie = self.message(record, spec).is_some_and(|name| self.is_lie(name, spec));
                out.write_str(if is_lie { " lie" } else { "" })
            }
            RecordDetail::Arrive { .. } => {
                let _ = write!(out, "{node} ← {peer} {}", self.message_kind_name(record, spec));
                write_message_number(&mut out, record);
                Ok(())
            }
            RecordDetail::Vanish { why, .. } => {
                let _ = write!(out, "{node} ⇠ {peer} {}", self.message_kind_name(record, spec));
                write_message_number(&mut out, record);
                write!(out, " {}", why.name())
            }
            RecordDetail::Timer { timer: code } => write!(out, "{node} ! {}", timer(code)),
            RecordDetail::Because { rule } => {
                let word = &spec.rules[usize::from(rule.code)];
                let _ = write!(out, "{node} : {}", word.name);
                write_named_args(&mut out, word.args, &rule);
                Ok(())
            }
            RecordDetail::Role { role, epoch, .. } => {
                let _ = write!(out, "{node} ⇨ {} ", spec.roles[usize::from(role)].id);
                write_arg(&mut out, Arg::Packed(spec.epoch.kind, epoch), Lang::En);
                Ok(())
            }
            RecordDetail::Decide { slot, command } => write!(out, "{node} = {slot} {}", command.op),
            RecordDetail::Written => write!(out, "{node} ▪ written"),
            RecordDetail::Boot => write!(out, "{node} ▲ starts"),
            RecordDetail::Crash { amnesia } => {
                write!(out, "{node} ▼ crashes{}", if amnesia { " and loses its disk" } else { "" })
            }
            RecordDetail::Pause => write!(out, "{node} ‖ pauses"),
            RecordDetail::Resume => write!(out, "{node} ▷ goes on"),
            RecordDetail::Fault { which, opens } => {
                write!(out, "fault {} {}", which + 1, if opens { "opens" } else { "closes" })
            }
            RecordDetail::Call { command: Command { request, op }, .. } => {
                write!(out, "{} → {node} {request} {op}", format_client_id(request.client))
            }
            RecordDetail::Return { request, outcome, .. } => {
                write!(out, "{} ← {node} {request} {outcome}", format_client_id(request.client))
            }
            RecordDetail::LostAnswer { request, outcome } => {
                write!(out, "{} ⇠ {node} {request} {outcome} cut", format_client_id(request.client))
            }
            RecordDetail::LostRequest { command: Command { request, op }, cut } => {
                let why = if cut { "cut" } else { "down" };
                write!(out, "{node} ⇠ {} {request} {op} {why}", format_client_id(request.client))
            }
            RecordDetail::Hand { timer: code, put_off, in_vain } => {
                let _ = write!(out, "{node} ☞ {}", timer(code));
                if put_off > Span(0) {
                    let _ = write!(out, " put off by {}", Time(put_off.0));
                }
                out.push_str(match in_vain {
                    None => "",
                    Some(TimerNoEffectReason::Paused) => " in vain: paused",
                    Some(TimerNoEffectReason::Down) => " in vain: down",
                    Some(TimerNoEffectReason::Idle) => " in vain: not running",
                });
                Ok(())
            }
            RecordDetail::Level { level } => {
                let _ = write!(out, "{node} ~ ");
                write_arg(&mut out, Arg::Nano(level), Lang::En);
                Ok(())
            }
            RecordDetail::Change { which, kind: super::ChangeKind::Settings } => {
                write!(out, "☞ settings {}", which + 1)
            }
            RecordDetail::Change { which, .. } => write!(out, "☞ weights {}", which + 1),
        };
        if let Some(quote) = record.sends().or(record.rule()).and_then(|fact| fact.quote()) {
            out.push(' ');
            out.push_str(&quote);
        }
        out
    }

    fn message_kind_name(&self, record: &Record, spec: &Spec) -> &'static str {
        let name = self.message(record, spec);
        name.and_then(|name| spec.messages.get(usize::from(name.kind))).map_or("?", |word| word.name)
    }

    /// Returns the name of the message that older scenario files refer to by this number, or `None` if it was never
    /// sent.
    #[must_use]
    pub fn numbered(&self, number: u32, spec: &Spec) -> Option<MessageName> {
        let number = self.legacy_number_index.position_of(number)?;
        let block = self.block_summaries.partition_point(|block| block.cumulative_sent_count < number);
        let before = self.block_summaries[..block].last().map_or(0, |block| block.cumulative_sent_count);
        let mut sent = self
            .records
            .iter()
            .skip(block * RECORDS_PER_BLOCK)
            .filter(|record| record.kind == RecordKind::Send);
        self.message(sent.nth(number.checked_sub(before + 1)? as usize)?, spec)
    }

    /// Returns the send record of the message that `record` refers to, or `None` if it does not refer to a message.
    #[must_use]
    pub fn sending<'a>(&'a self, record: &'a Record) -> Option<&'a Record> {
        if record.kind == RecordKind::Send { Some(record) } else { self.records.get(record.sent()?) }
    }

    /// The name of the message that a record is about; `None` for records about something else.
    #[must_use]
    pub fn message(&self, record: &Record, spec: &Spec) -> Option<MessageName> {
        let sent = self.sending(record)?;
        let (nth, copy) = sent.unpack_message_number();
        let kind = spec.message_kind(sent.sends()?.code);
        Some(MessageName { from: sent.node, to: sent.peer, kind, nth, copy })
    }

    /// The importance of a record to a viewer.
    #[must_use]
    pub fn notice(&self, record: &Record, spec: &Spec) -> NoticeLevel {
        match record.detail() {
            RecordDetail::Send { .. } | RecordDetail::Arrive { .. } | RecordDetail::Vanish { .. } => {
                let sent = self.sending(record).and_then(Record::sends);
                match sent.map(|message| spec.messages[usize::from(message.code)].tone) {
                    Some(MessageTone::Routine) => NoticeLevel::Routine,
                    Some(MessageTone::Plain | MessageTone::Yes | MessageTone::No) | None => NoticeLevel::Step,
                }
            }
            RecordDetail::Because { rule } => spec.rules[usize::from(rule.code)].notice,
            // These are routine in themselves. Any rule that fires next has its own importance.
            RecordDetail::Timer { .. } | RecordDetail::Written | RecordDetail::Level { .. } => {
                NoticeLevel::Routine
            }
            RecordDetail::Call { .. }
            | RecordDetail::Return { .. }
            | RecordDetail::LostRequest { .. }
            | RecordDetail::LostAnswer { .. }
            | RecordDetail::Hand { .. }
            | RecordDetail::Role { .. }
            | RecordDetail::Decide { .. } => NoticeLevel::Step,
            RecordDetail::Boot
            | RecordDetail::Crash { .. }
            | RecordDetail::Pause
            | RecordDetail::Resume
            | RecordDetail::Fault { .. }
            | RecordDetail::Change { .. } => NoticeLevel::Notable,
        }
    }
}

fn format_client_id(id: ClientId) -> String {
    format!("c{}", id.0 + 1)
}

/// Appends the per-link sequence number of a record's message, such as ` #17`.
fn write_message_number(out: &mut String, record: &Record) {
    let (nth, copy) = record.unpack_message_number();
    let _ = write!(out, " #{nth}{}", if copy { " copy" } else { "" });
}

fn write_named_args(out: &mut String, names: &[(&str, ArgKind)], fact: &Fact) {
    for ((name, kind), word) in names.iter().zip(&fact.args) {
        let _ = write!(out, " {name}=");
        write_arg(out, Arg::Packed(*kind, *word), Lang::En);
    }
}
