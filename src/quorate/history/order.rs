//! Finds the fields, such as `time`, that put a history's events in another order than its lines do.
//!
//! Neither order can be trusted over the other. The lines may be several logs joined together, and the times may come
//! from several clocks. Nor can every such file be rejected, because Jepsen's threads used to read the clock shortly
//! before they appended to the history. The history is therefore checked in both orders, which must agree.

use super::builder::HistoryEventType;
use super::entry::{EventParser, RawEvent};
use super::error::{BadHistory, expected};
use super::fields::ORDER_FIELDS;
use super::value::Value;
use crate::check::linear::Call;
use crate::scenario::words;
use std::cmp::Ordering;
use std::collections::BTreeMap;

/// The value of one of the [`ORDER_FIELDS`].
#[derive(Clone, PartialEq, PartialOrd)]
enum Stamp {
    /// A finite number. The integer separates the times in ns that round to the same float.
    Number(f64, i64),
    /// An ISO 8601 date and time, whose text sorts chronologically within one time zone.
    Date { clock: String, zone: String },
}

impl Stamp {
    fn parse(value: &Value<'_>) -> Option<Self> {
        let (Value::Integer(text) | Value::Atom(text) | Value::Text(text)) = value else { return None };
        if let Ok(whole) = text.parse::<i64>() {
            return Some(Self::Number(whole as f64, whole));
        }
        if let Ok(number) = text.parse::<f64>() {
            return number.is_finite().then_some(Self::Number(number, number as i64));
        }
        let [_, _, _, _, b'-', _, _, b'-', _, _, _, _, _, b':', _, _, b':', _, _, ..] = text.as_bytes()
        else {
            return None;
        };
        let zone = text.get(19..)?.trim_start_matches(|c: char| c.is_ascii_digit() || matches!(c, '.' | ','));
        Some(Self::Date { clock: text[..text.len() - zone.len()].to_owned(), zone: zone.to_owned() })
    }

    /// Reads a field of an event, if the event has it and its position can affect the verdict.
    fn read(event: &RawEvent<'_>, field: usize) -> Result<Option<Self>, BadHistory> {
        let value = event.stamps[field].filter(|value| **value != Value::Nil && event.kind.is_checked());
        let Some(value) = value else { return Ok(None) };
        Self::parse(value).map(Some).ok_or_else(|| invalid_stamp(event, field))
    }

    fn zone(&self) -> Option<&str> {
        if let Self::Date { zone, .. } = self { Some(zone) } else { None }
    }
}

fn invalid_stamp(event: &RawEvent<'_>, field: usize) -> BadHistory {
    let what = words!(
        "only numbers, or only ISO 8601 times in one time zone, in `{field}`",
        field = ORDER_FIELDS[field]
    );
    expected(event.line, what, &event.stamps[field].map(Value::canonical_text).unwrap_or_default())
}

/// Notices the fields that decrease, without storing their values, because most files have no such field.
#[derive(Default)]
pub(super) struct OrderWatcher {
    latest: [Option<Stamp>; ORDER_FIELDS.len()],
    first_decrease_line: [Option<u32>; ORDER_FIELDS.len()],
}

impl OrderWatcher {
    pub(super) fn observe(&mut self, event: &RawEvent<'_>) -> Result<(), BadHistory> {
        for (field, latest) in self.latest.iter_mut().enumerate() {
            let Some(stamp) = Stamp::read(event, field)? else { continue };
            match latest {
                Some(latest) if latest.zone() != stamp.zone() => return Err(invalid_stamp(event, field)),
                Some(latest) if stamp < *latest => {
                    _ = self.first_decrease_line[field].get_or_insert(event.line)
                }
                Some(_) | None => *latest = Some(stamp),
            }
        }
        Ok(())
    }

    /// Parses the text again for each field that decreased, to sort the events by it.
    pub(super) fn finish(self, text: &str, parse: EventParser) -> Result<Vec<FieldOrder>, BadHistory> {
        let decreases = (0..).zip(self.first_decrease_line).filter_map(|(field, line)| Some((field, line?)));
        let order = |(field, line)| {
            Ok(FieldOrder { field: ORDER_FIELDS[field], line, ranks: rank_events(text, parse, field)? })
        };
        decreases.map(order).collect()
    }
}

/// The order of the events according to a field that contradicts the order of the lines.
#[derive(Clone, Debug)]
pub(super) struct FieldOrder {
    pub(super) field: &'static str,
    /// The first line on which the field decreases.
    pub(super) line: u32,
    /// The position of each event in this order.
    ranks: Vec<u64>,
}

impl FieldOrder {
    /// Returns the call with the timestamps that it has in this order. Timestamps count the events from 1.
    pub(super) fn retime(&self, call: &Call) -> Call {
        let rank = |at: u64| self.ranks[at as usize - 1];
        Call {
            called: rank(call.called),
            returned: call.returned.map(|(at, reply)| (rank(at), reply)),
            ..*call
        }
    }
}

/// Returns each event's position when the events are sorted by a field. An event without the field follows the
/// previous line, and events with equal values keep their order.
fn rank_events(text: &str, parse: EventParser, field: usize) -> Result<Vec<u64>, BadHistory> {
    let mut stamps: Vec<Option<Stamp>> = Vec::new();
    let mut called_at = BTreeMap::new();
    parse(text, &mut |event| {
        let mut stamp = stamps.last().cloned().flatten();
        if let Some(event) = event {
            let own = Stamp::read(&event, field)?;
            stamp = own.clone().or(stamp);
            if event.kind == HistoryEventType::Invoke {
                called_at.insert(event.process.to_owned(), stamp.clone());
            } else if let Some(called) = called_at.remove(event.process).filter(|called| stamp < *called) {
                if own.is_some() {
                    let field = ORDER_FIELDS[field];
                    let why = words!("the `{field}` of this reply is earlier than that of its call", field);
                    return Err(BadHistory::at_line(event.line, why));
                }
                stamp = called;
            }
        }
        stamps.push(stamp);
        Ok(true)
    })?;
    let mut sorted = Vec::from_iter(0..stamps.len());
    sorted.sort_by(|a, b| stamps[*a].partial_cmp(&stamps[*b]).unwrap_or(Ordering::Equal));
    let mut ranks = vec![0; stamps.len()];
    (1..).zip(sorted).for_each(|(rank, event)| ranks[event] = rank);
    Ok(ranks)
}
