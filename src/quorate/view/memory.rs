//! Shows each replicated register as a single shared-memory cell that would have given clients the same replies.

use super::operations::{brief_of, name_of};
use crate::model::{Key, Lang, Literals, Op, Outcome, RequestId, Time, Value};
use crate::sim::Operation;

/// The maximum number of pending operations shown for one cell.
const AROUND_MAX: usize = 6;

/// The state of a register at one point in time, shown as a memory cell.
#[derive(Clone, Debug, PartialEq)]
pub struct MemoryCell {
    /// The register.
    pub key: Key,
    /// The value in the cell; `None` if nothing was written.
    pub value: Option<Value>,
    /// The request that wrote the value, and when it took effect; `None` if nothing was written.
    pub since: Option<(RequestId, Time)>,
    /// The pending requests for this register.
    pub around: Vec<MemoryOp>,
    /// The number of further pending requests that are not shown.
    pub left_out: usize,
    /// Whether the replies so far are not linearizable, so that no single cell could have produced them.
    pub broken: bool,
}

/// A pending operation.
#[derive(Clone, Debug, PartialEq)]
pub struct MemoryOp {
    /// The operation's index in the history.
    pub place: u32,
    /// A short label with the client and its operation, such as `c1 x=b`.
    pub label: String,
    /// A full description of the operation.
    pub name: String,
    /// The time at which the operation took effect, if it already has.
    pub took: Option<Time>,
}

/// A borrowed linearization, which is an order of the operations that is consistent with their replies.
#[derive(Clone, Copy, Debug, Default)]
pub struct Explained<'a> {
    /// The operations, by index in the history, in the order in which they take effect.
    pub order: &'a [u32],
    /// The linearization point of each operation in µs, or `None` if the operation does not take effect.
    pub points: &'a [Option<u64>],
    /// The operation index and time of the first reply that cannot be linearized.
    pub stuck: Option<(u32, Time)>,
}

/// A cell for every register that was used by the time `now`, sorted by name.
#[must_use]
pub fn memory(operations: &[Operation], known: Explained<'_>, now: Time, lang: Lang) -> Vec<MemoryCell> {
    memory_with(Literals::NONE, operations, known, now, lang)
}

/// Like `memory_cells`, but displays the original keys and values from a real system.
#[doc(hidden)]
#[must_use]
pub fn memory_with(
    literals: &Literals,
    operations: &[Operation],
    known: Explained<'_>,
    now: Time,
    lang: Lang,
) -> Vec<MemoryCell> {
    let mut cells: Vec<MemoryCell> = Vec::new();
    let asked = &operations[..operations.partition_point(|asked| asked.called <= now)];
    for key in asked.iter().filter_map(|asked| register(asked.command.op)) {
        if let Err(place) = cells.binary_search_by_key(&key, |cell| cell.key) {
            let (around, left_out, broken) = (Vec::new(), 0, false);
            cells.insert(place, MemoryCell { key, value: None, since: None, around, left_out, broken });
        }
    }
    let point = |place: u32| known.points.get(place as usize).copied().flatten().map(Time);
    for place in known.order {
        let (Some(asked), Some(at)) = (operations.get(*place as usize), point(*place)) else { continue };
        let Some(cell) = of(&mut cells, asked.command.op).filter(|_| at <= now) else { continue };
        if let Some(value) = writes(asked, cell.value) {
            (cell.value, cell.since) = (Some(value), Some((asked.command.request, at)));
        }
    }
    // Only the latest operations are shown.
    for (place, asked) in asked.iter().enumerate().rev() {
        let place = place as u32;
        let is_over = asked.returned.is_some_and(|(at, _, outcome)| at <= now && outcome != Outcome::Unknown);
        let Some(cell) = of(&mut cells, asked.command.op).filter(|_| !is_over) else { continue };
        if cell.around.len() == AROUND_MAX {
            cell.left_out += 1;
            continue;
        }
        let (label, name) = (brief_of(literals, asked), name_of(literals, asked, lang));
        cell.around.insert(0, MemoryOp { place, label, name, took: point(place).filter(|at| *at <= now) });
    }
    if let Some((place, at)) = known.stuck
        && let Some(asked) = operations.get(place as usize).filter(|_| at <= now)
        && let Some(cell) = of(&mut cells, asked.command.op)
    {
        cell.broken = true;
    }
    cells
}

fn register(op: Op) -> Option<Key> {
    if let Op::Read { key } | Op::Write { key, .. } | Op::Cas { key, .. } = op { Some(key) } else { None }
}

fn of(cells: &mut [MemoryCell], op: Op) -> Option<&mut MemoryCell> {
    let key = register(op)?;
    let place = cells.binary_search_by_key(&key, |cell| cell.key).ok()?;
    cells.get_mut(place)
}

/// Returns the value that an operation writes to a cell containing `current`, or `None` if it changes nothing.
fn writes(asked: &Operation, holds: Option<Value>) -> Option<Value> {
    if let Op::Write { value, .. } = asked.command.op {
        Some(value)
    } else if let Op::Cas { expect, value, .. } = asked.command.op {
        (holds == Some(expect)).then_some(value)
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{ClientId, Command, NodeId};

    fn asked(client: u16, op: Op, called: u64, returned: Option<(u64, Outcome)>) -> Operation {
        let command = Command { request: RequestId { client: ClientId(client), seq: 1 }, op };
        let returned = returned.map(|(at, outcome)| (Time::ms(at), NodeId(0), outcome));
        Operation { command, called: Time::ms(called), node: NodeId(0), returned, tries: 1 }
    }

    const X: Key = Key(0);

    #[test]
    fn a_cell_changes_when_an_operation_takes_effect_and_shows_what_is_under_way() {
        let write = Op::Write { key: X, value: Value(1) };
        let cas = Op::Cas { key: X, expect: Value(1), value: Value(2) };
        let all = [
            asked(0, write, 10, Some((30, Outcome::Done))),
            asked(1, Op::Read { key: X }, 15, Some((40, Outcome::Value(Some(Value(1)))))),
            asked(2, cas, 35, None),
        ];
        let points = [Some(20_000), Some(25_000), Some(50_000)];
        let known = Explained { order: &[0, 1, 2], points: &points, stuck: None };
        let at = |now| memory(&all, known, Time::ms(now), Lang::En);
        assert_eq!(at(5), []);
        let [cell] = &at(16)[..] else { panic!("one register") };
        assert_eq!((cell.value, cell.since, cell.around.len()), (None, None, 2));
        assert!(cell.around.iter().all(|under_way| under_way.took.is_none()));
        let [cell] = &at(26)[..] else { panic!("one register") };
        assert_eq!(cell.since, Some((all[0].command.request, Time::ms(20))));
        assert_eq!((cell.value, cell.around[1].took), (Some(Value(1)), Some(Time::ms(25))));
        let [cell] = &at(60)[..] else { panic!("one register") };
        assert_eq!((cell.value, cell.around.len(), cell.broken), (Some(Value(2)), 1, false));
        let known = Explained { stuck: Some((1, Time::ms(40))), ..known };
        assert!(memory(&all, known, Time::ms(40), Lang::En)[0].broken);
        assert!(!memory(&all, known, Time::ms(39), Lang::En)[0].broken);
    }

    #[test]
    fn of_many_that_are_under_way_the_last_are_shown() {
        let all: Vec<Operation> = (0..9).map(|client| asked(client, Op::Read { key: X }, 1, None)).collect();
        let cells = memory(&all, Explained::default(), Time::ms(2), Lang::Zh);
        assert_eq!((cells[0].around.len(), cells[0].left_out), (AROUND_MAX, 3));
        assert_eq!(cells[0].around.last().map(|under_way| under_way.place), Some(8));
    }
}
