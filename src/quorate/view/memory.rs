//! Shows each replicated register as a single shared-memory cell that would have given clients the same replies.

use super::operations::{OperationState, describe_operation, pending_operation_label};
use crate::model::{Key, KeyValueLiterals, Lang, Op, Outcome, RequestId, Time, Value};
use crate::sim::Operation;

/// The maximum number of pending operations shown for one cell.
const PENDING_OPS_MAX: usize = 6;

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
pub struct LinearizationRef<'a> {
    /// The operations, by index in the history, in the order in which they take effect.
    pub order: &'a [u32],
    /// The linearization point of each operation in µs, or `None` if the operation does not take effect.
    pub points: &'a [Option<u64>],
    /// The operation index and time of the first reply that cannot be linearized.
    pub stuck: Option<(u32, Time)>,
}

/// A cell for every register that was used by the time `now`, sorted by name.
#[must_use]
pub fn memory_cells(
    literals: &KeyValueLiterals,
    operations: &[Operation],
    linearization: LinearizationRef<'_>,
    now: Time,
    lang: Lang,
) -> Vec<MemoryCell> {
    let mut cells: Vec<MemoryCell> = Vec::new();
    let invoked = &operations[..operations.partition_point(|invoked| invoked.called <= now)];
    for key in invoked.iter().filter_map(|invoked| register_key(invoked.command.op)) {
        if let Err(place) = cells.binary_search_by_key(&key, |cell| cell.key) {
            let (around, left_out, broken) = (Vec::new(), 0, false);
            cells.insert(place, MemoryCell { key, value: None, since: None, around, left_out, broken });
        }
    }
    let point = |place: u32| linearization.points.get(place as usize).copied().flatten().map(Time);
    for place in linearization.order {
        let (Some(invoked), Some(at)) = (operations.get(*place as usize), point(*place)) else { continue };
        let Some(cell) = cell_for_op(&mut cells, invoked.command.op).filter(|_| at <= now) else { continue };
        if let Some(value) = written_value(invoked, cell.value) {
            (cell.value, cell.since) = (Some(value), Some((invoked.command.request, at)));
        }
    }
    // Only the latest operations are shown.
    for (place, invoked) in invoked.iter().enumerate().rev() {
        let place = place as u32;
        let is_over =
            invoked.returned.is_some_and(|(at, _, outcome)| at <= now && outcome != Outcome::Unknown);
        let Some(cell) = cell_for_op(&mut cells, invoked.command.op).filter(|_| !is_over) else { continue };
        if cell.around.len() == PENDING_OPS_MAX {
            cell.left_out += 1;
            continue;
        }
        let label = pending_operation_label(literals, invoked);
        let name = describe_operation(literals, invoked, OperationState::Waiting, None, lang);
        cell.around.insert(0, MemoryOp { place, label, name, took: point(place).filter(|at| *at <= now) });
    }
    if let Some((place, at)) = linearization.stuck
        && let Some(invoked) = operations.get(place as usize).filter(|_| at <= now)
        && let Some(cell) = cell_for_op(&mut cells, invoked.command.op)
    {
        cell.broken = true;
    }
    cells
}

fn register_key(op: Op) -> Option<Key> {
    if let Op::Read { key } | Op::Write { key, .. } | Op::Cas { key, .. } = op { Some(key) } else { None }
}

fn cell_for_op(cells: &mut [MemoryCell], op: Op) -> Option<&mut MemoryCell> {
    let key = register_key(op)?;
    let place = cells.binary_search_by_key(&key, |cell| cell.key).ok()?;
    cells.get_mut(place)
}

/// Returns the value that an operation writes to a cell containing `current`, or `None` if it changes nothing.
fn written_value(invoked: &Operation, current: Option<Value>) -> Option<Value> {
    if let Op::Write { value, .. } = invoked.command.op {
        Some(value)
    } else if let Op::Cas { expect, value, .. } = invoked.command.op {
        (current == Some(expect)).then_some(value)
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
        let linearization = LinearizationRef { order: &[0, 1, 2], points: &points, stuck: None };
        let at = |now| memory_cells(KeyValueLiterals::NONE, &all, linearization, Time::ms(now), Lang::En);
        assert_eq!(at(5), []);
        let [cell] = &at(16)[..] else { panic!("one register") };
        assert_eq!((cell.value, cell.since, cell.around.len()), (None, None, 2));
        assert!(cell.around.iter().all(|under_way| under_way.took.is_none()));
        let [cell] = &at(26)[..] else { panic!("one register") };
        assert_eq!(cell.since, Some((all[0].command.request, Time::ms(20))));
        assert_eq!((cell.value, cell.around[1].took), (Some(Value(1)), Some(Time::ms(25))));
        let [cell] = &at(60)[..] else { panic!("one register") };
        assert_eq!((cell.value, cell.around.len(), cell.broken), (Some(Value(2)), 1, false));
        let linearization = LinearizationRef { stuck: Some((1, Time::ms(40))), ..linearization };
        assert!(memory_cells(KeyValueLiterals::NONE, &all, linearization, Time::ms(40), Lang::En)[0].broken);
        assert!(!memory_cells(KeyValueLiterals::NONE, &all, linearization, Time::ms(39), Lang::En)[0].broken);
    }

    #[test]
    fn of_many_that_are_under_way_the_last_are_shown() {
        let all: Vec<Operation> = (0..9).map(|client| asked(client, Op::Read { key: X }, 1, None)).collect();
        let cells =
            memory_cells(KeyValueLiterals::NONE, &all, LinearizationRef::default(), Time::ms(2), Lang::Zh);
        assert_eq!((cells[0].around.len(), cells[0].left_out), (PENDING_OPS_MAX, 3));
        assert_eq!(cells[0].around.last().map(|under_way| under_way.place), Some(8));
    }
}
