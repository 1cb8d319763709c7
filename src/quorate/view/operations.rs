//! Lays out client operations over time, with a lane for each client and a bar from each call to its reply.

use crate::model::{ClientId, KeyValueLiterals, Lang, Outcome, Time, said};
use crate::sim::Operation;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The maximum number of operation bars to draw.
pub(crate) const BARS_MAX: usize = 240;
/// The number of bars of the busiest client that fit into the initial window.
const BARS_PER_WINDOW: u64 = 7;
/// The preferred position of the playhead, as a fraction of the window's width. It differs near the start and end
/// of the run.
const PLAYHEAD_FRACTION: f64 = 0.7;
/// The shortest time range that the chart of client operations can show, in µs.
const WINDOW_US_MIN: u64 = 2_000;

/// The state of an operation at the playhead.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationState {
    /// The operation has not been called yet.
    Coming,
    /// The operation is waiting for its reply.
    Waiting,
    /// The operation succeeded.
    Done,
    /// The operation was rejected, or found an unexpected value.
    Not,
}

/// The bar that represents one client operation.
#[derive(Clone, Debug, PartialEq)]
pub struct OperationBar {
    /// The operation's index in the history, which is also its key in lists of elements.
    pub place: u32,
    /// The client that called the operation.
    pub client: ClientId,
    /// The bar's row, counted from the top across all lanes.
    pub row: u16,
    /// The start of the bar, as a fraction of the window's width. Negative if it starts before the window.
    pub from: f64,
    /// The end of the bar, as a fraction of the window's width.
    pub until: f64,
    /// The right limit for the label, which is the start of the next bar in the row, as a fraction of the window's
    /// width.
    pub room: f64,
    /// Whether the operation never receives a reply in this run.
    pub open: bool,
    /// The linearization point as a fraction of the window's width, or `None` if it is unknown.
    pub point: Option<f64>,
    /// Whether the operation is in the set that cannot be linearized.
    pub unordered: bool,
    /// The operation's state at the playhead.
    pub state: OperationState,
    /// A short label for the operation, such as `x=a` for a write or `x? → b` for a completed read.
    pub label: String,
    /// A full description of the operation.
    pub name: String,
}

/// The rows that one client's operations occupy in the chart of client operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ClientLane {
    /// The client.
    pub client: ClientId,
    /// The index of the lane's first row.
    pub first: u16,
    /// The number of rows, which equals the client's maximum number of concurrent operations.
    pub rows: u16,
}

/// The known linearization points of the operations.
#[derive(Clone, Copy, Debug, Default)]
pub struct LinearizationPoints<'a> {
    /// The linearization point of each operation in µs, by history index, or `None` if the operation does not take
    /// effect.
    pub points: &'a [Option<u64>],
    /// The indices of the operations that cannot be linearized.
    pub unordered: &'a [u32],
}

/// The lanes of all clients in a window of time.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct OperationLanes {
    /// Start of the window.
    pub from: Time,
    /// End of the window.
    pub until: Time,
    /// The position of the playhead, as a fraction of the window's width.
    pub now: f64,
    /// A lane for every client that calls anything in the run.
    pub lanes: Vec<ClientLane>,
    /// The operations in the window, in the order of their calls.
    pub bars: Vec<OperationBar>,
    /// The number of operations in the window that are not drawn.
    pub left_out: usize,
}

/// Returns a time window around `at` in a run that ends at `end`. Its length is enough for a few operations of the
/// busiest client, multiplied by `zoom`.
///
/// ```
/// use quorate::{model::Time, view::operations_window};
/// assert_eq!(operations_window(&[], Time::ms(500), Time::ms(900), 1.0), (Time(0), Time::ms(900)));
/// ```
#[must_use]
pub fn operations_window(operations: &[Operation], at: Time, end: Time, zoom: f64) -> (Time, Time) {
    let mut calls: Vec<u64> = Vec::new();
    for operation in operations {
        let client = usize::from(operation.command.request.client.0);
        if calls.len() <= client {
            calls.resize(client + 1, 0);
        }
        calls[client] += 1;
    }
    let busiest = calls.iter().max().copied().unwrap_or(0).max(1);
    let first = operations.first().map_or(0, |operation| operation.called.0);
    let usual = (end.0.saturating_sub(first) / busiest).saturating_mul(BARS_PER_WINDOW);
    let length = ((usual as f64 * zoom) as u64).clamp(WINDOW_US_MIN, end.0.max(WINDOW_US_MIN));
    let before = (length as f64 * PLAYHEAD_FRACTION) as u64;
    let from = at.0.saturating_sub(before).min(end.0.saturating_sub(length));
    (Time(from), Time(from + length))
}

/// Assigns a client's operations to rows so that they do not overlap. Operations must be added in call order.
#[derive(Clone, Default)]
struct RowAllocator {
    /// The occupied rows, each with the time at which its operation ends.
    occupied_rows: BinaryHeap<Reverse<(Time, usize)>>,
    free_rows: BinaryHeap<Reverse<usize>>,
}

impl RowAllocator {
    fn count(&self) -> usize {
        self.occupied_rows.len() + self.free_rows.len()
    }

    /// Assigns an operation to the first row that is free when it is called, adding a row if necessary.
    fn allocate(&mut self, operation: &Operation) -> usize {
        while let Some(&Reverse((end, row))) = self.occupied_rows.peek()
            && end <= operation.called
        {
            self.occupied_rows.pop();
            self.free_rows.push(Reverse(row));
        }
        let row = self.free_rows.pop().map_or(self.occupied_rows.len(), |Reverse(row)| row);
        self.occupied_rows.push(Reverse((operation.returned.map_or(Time(u64::MAX), |(at, _, _)| at), row)));
        row
    }
}

/// The operations that overlap a window, in their state at the moment `now`.
#[must_use]
pub fn operation_lanes(
    literals: &KeyValueLiterals,
    operations: &[Operation],
    (from, until): (Time, Time),
    now: Time,
    order: LinearizationPoints<'_>,
    lang: Lang,
) -> OperationLanes {
    let whole = until.0.saturating_sub(from.0).max(1) as f64;
    let fraction = |at: u64| (at as f64 - from.0 as f64) / whole;
    // Rows are assigned over the whole history, so that a bar keeps its row while time passes.
    let mut clients: Vec<RowAllocator> = Vec::new();
    let mut rows = Vec::with_capacity(operations.len());
    for operation in operations {
        let client = usize::from(operation.command.request.client.0);
        if clients.len() <= client {
            clients.resize(client + 1, RowAllocator::default());
        }
        rows.push(clients[client].allocate(operation) as u16);
    }
    let mut lanes = Vec::new();
    let mut first = 0;
    for (client, rows) in clients.iter().enumerate() {
        if rows.count() > 0 {
            let rows = rows.count().min(usize::from(u16::MAX)) as u16;
            lanes.push(ClientLane { client: ClientId(client as u16), first, rows });
            first = first.saturating_add(rows);
        }
    }
    let touches = |operation: &Operation| {
        operation.called <= until && operation.returned.is_none_or(|(at, _, _)| at >= from)
    };
    let found: Vec<usize> = (0..operations.len()).filter(|place| touches(&operations[*place])).collect();
    let left_out = found.len().saturating_sub(BARS_MAX);
    let bar = |place: usize| {
        let operation = operations.get(place)?;
        let client = operation.command.request.client;
        let lane = lanes.iter().find(|lane| lane.client == client)?;
        let state = operation_state_at(operation, now);
        Some(OperationBar {
            place: place as u32,
            client,
            row: lane.first + rows.get(place)?,
            from: fraction(operation.called.0),
            until: operation.returned.map_or(1.0, |(at, _, _)| fraction(at.0)),
            room: 1.0,
            open: operation.returned.is_none(),
            point: order.points.get(place).copied().flatten().map(fraction),
            unordered: order.unordered.contains(&(place as u32)),
            state,
            label: operation_label(literals, operation, state),
            name: describe_operation(
                literals,
                operation,
                state,
                order.points.get(place).copied().flatten(),
                lang,
            ),
        })
    };
    // If there are too many bars, only the latest are drawn.
    let mut bars: Vec<OperationBar> = found.into_iter().skip(left_out).filter_map(bar).collect();
    let mut next = vec![1.0_f64; usize::from(first)];
    for bar in bars.iter_mut().rev() {
        if let Some(next) = next.get_mut(usize::from(bar.row)) {
            bar.room = next.max(bar.until.min(1.0));
            *next = bar.from;
        }
    }
    OperationLanes { from, until, now: fraction(now.0), lanes, bars, left_out }
}

fn operation_state_at(operation: &Operation, now: Time) -> OperationState {
    match operation.returned {
        _ if operation.called > now => OperationState::Coming,
        Some((at, _, outcome)) if at <= now => {
            if outcome.is_yes() {
                OperationState::Done
            } else {
                OperationState::Not
            }
        }
        Some(_) | None => OperationState::Waiting,
    }
}

/// Returns a short label for a pending operation, such as `c1 x=b`.
pub(super) fn pending_operation_label(literals: &KeyValueLiterals, operation: &Operation) -> String {
    format!("c{} {}", operation.command.request.client.0 + 1, literals.format_op(operation.command.op))
}

fn operation_label(literals: &KeyValueLiterals, operation: &Operation, state: OperationState) -> String {
    let op = literals.format_op(operation.command.op);
    match (state, operation.returned) {
        (OperationState::Done | OperationState::Not, Some((_, _, outcome))) if outcome != Outcome::Done => {
            format!("{op} → {}", literals.format_read_value(outcome).unwrap_or_else(|| outcome.to_string()))
        }
        (_, _) => op,
    }
}

pub(super) fn describe_operation(
    literals: &KeyValueLiterals,
    operation: &Operation,
    state: OperationState,
    point: Option<u64>,
    lang: Lang,
) -> String {
    let Operation { command, called, returned, .. } = operation;
    let mut parts = vec![
        format!("{} {}", command.request, literals.format_op(command.op)),
        format!("{:.1} ms", called.as_ms()),
    ];
    match (state, returned) {
        (OperationState::Done | OperationState::Not, Some((at, node, outcome))) => {
            let at = format!("{:.1}", at.as_ms());
            let outcome = literals.format_read_value(*outcome).unwrap_or_else(|| outcome.to_string());
            parts.push(said!(lang, "{node} replied “{outcome}” at {at} ms", outcome, at, node));
            if let Some(point) = point {
                let at = format!("{:.1}", Time(point).as_ms());
                parts.push(said!(lang, "takes effect at {at} ms or later", at));
            }
        }
        (_, _) => parts.push(said!(lang, "awaiting reply")),
    }
    parts.join(" · ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::{Command, Key, NodeId, Op, RequestId, Value};

    fn operation(client: u16, seq: u32, called: u64, returned: Option<u64>) -> Operation {
        let op = Op::Write { key: Key(0), value: Value(seq) };
        let request = RequestId { client: ClientId(client), seq };
        Operation {
            command: Command { request, op },
            called: Time::ms(called),
            node: NodeId(0),
            returned: returned.map(|at| (Time::ms(at), NodeId(0), Outcome::Value(Some(Value(1))))),
            tries: 1,
        }
    }

    fn some() -> Vec<Operation> {
        vec![
            operation(0, 1, 0, Some(30)),
            operation(0, 2, 10, Some(20)),
            operation(2, 1, 12, None),
            operation(0, 3, 25, Some(60)),
            operation(0, 4, 40, Some(50)),
        ]
    }

    fn lanes(from: u64, until: u64, now: u64) -> OperationLanes {
        let points = [Some(15_000), None, None, Some(40_000)];
        let order = LinearizationPoints { points: &points, unordered: &[1, 4] };
        operation_lanes(
            KeyValueLiterals::NONE,
            &some(),
            (Time::ms(from), Time::ms(until)),
            Time::ms(now),
            order,
            Lang::En,
        )
    }

    #[test]
    fn what_overlaps_stacks_and_clients_keep_their_lanes() {
        let all = lanes(0, 100, 100);
        let lane = |client, first, rows| ClientLane { client: ClientId(client), first, rows };
        assert_eq!(all.lanes, [lane(0, 0, 2), lane(2, 2, 1)]);
        let rows: Vec<u16> = all.bars.iter().map(|bar| bar.row).collect();
        assert_eq!(rows, [0, 1, 2, 1, 0]);
        for (one, other) in all.bars.iter().zip(all.bars.iter().skip(1)) {
            assert!(one.row != other.row || one.until <= other.from);
        }
        // The rows stay the same in another window.
        let some = lanes(35, 60, 50);
        let rows: Vec<(u32, u16)> = some.bars.iter().map(|bar| (bar.place, bar.row)).collect();
        assert_eq!(rows, [(2, 2), (3, 1), (4, 0)]);
        assert_eq!(some.lanes, all.lanes);
    }

    #[test]
    fn bars_say_where_they_are_and_what_became_of_them() {
        let seen = lanes(0, 100, 22);
        let states: Vec<_> = seen.bars.iter().map(|bar| bar.state).collect();
        use OperationState::{Coming, Done, Waiting};
        assert_eq!(states, [Waiting, Done, Waiting, Coming, Coming]);
        let one = &seen.bars[1];
        assert_eq!((one.from, one.until, one.open, one.unordered), (0.1, 0.2, false, true));
        assert_eq!((one.room, seen.bars[3].room), (0.25, 1.0));
        assert_eq!(one.label, "x=c → b");
        assert_eq!((seen.bars[0].point, seen.bars[0].label.as_str()), (Some(0.15), "x=b"));
        let open = &seen.bars[2];
        assert_eq!((open.until, open.open, open.unordered), (1.0, true, false));
        assert!(open.name.contains("awaiting reply"), "{}", open.name);
        assert_eq!(seen.now, 0.22);
    }

    #[test]
    fn a_window_holds_a_few_operations_and_follows_the_moment() {
        let all: Vec<Operation> = (0..100).map(|i| operation(0, i + 1, 10 * u64::from(i), None)).collect();
        let end = Time::ms(1_000);
        let (from, until) = operations_window(&all, Time::ms(500), end, 1.0);
        assert_eq!((from, until), (Time::ms(451), Time::ms(521)));
        assert_eq!(operations_window(&all, Time(0), end, 1.0), (Time(0), Time::ms(70)));
        assert_eq!(operations_window(&all, end, end, 1.0), (Time::ms(930), end));
        assert_eq!(operations_window(&all, Time::ms(500), end, 1e9), (Time(0), end));
        let (from, until) = operations_window(&all, Time::ms(500), end, 0.0);
        assert_eq!(until.0 - from.0, WINDOW_US_MIN);
    }

    #[test]
    fn of_too_many_the_latest_are_drawn() {
        let all: Vec<Operation> = (0..1_000).map(|i| operation(i as u16 % 7, i + 1, 5, None)).collect();
        let seen = operation_lanes(
            KeyValueLiterals::NONE,
            &all,
            (Time(0), Time::ms(9)),
            Time::ms(9),
            LinearizationPoints::default(),
            Lang::Zh,
        );
        assert_eq!((seen.bars.len(), seen.left_out), (BARS_MAX, 1_000 - BARS_MAX));
        assert_eq!(seen.bars.last().map(|bar| bar.place), Some(999));
    }
}
