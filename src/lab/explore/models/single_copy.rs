//! Servers with separate copies of a register, and clients that write to one server and read from the next. The
//! system is linearizable with one server, but not with two.
//!
//! Each client writes its own value to the server given by its client number modulo the number of servers. After
//! the reply, it reads from the next server. Messages are neither lost nor duplicated, and arrive in any order.

use super::{Specification, format_tuple, indexed_name};
use crate::explore::constants::{Constant, Constants};
use crate::explore::layout::{BitField, BitLayout};
use crate::explore::system::{Action, StateProperty, SuccessorBuffer, System};
use crate::model::{Lang, PropertySpec};

pub(super) const MODEL: Specification = Specification {
    id: "single-copy-register",
    name: text!("Single-copy register"),
    summary: text!(
        "Each server has its own copy of the register. Clients write to one server and read from the next."
    ),
    source: "stateright, examples/single-copy-register.rs",
    constants: &[
        Constant { id: "servers", help: text!("servers, each with one copy"), least: 1, most: 4, default: 2 },
        Constant {
            id: "clients",
            help: text!("clients, each of which writes once and reads once"),
            least: 1,
            most: 4,
            default: 2,
        },
    ],
    quorums: &[],
    symmetry: None,
    build_system: |constants| Box::new(SingleCopy::new(constants)),
};

/// Some order of the clients' operations explains all answers.
static LINEARIZABLE: PropertySpec = PropertySpec {
    id: "linearizable",
    name: text!("Linearizable"),
    statement: text!("each operation appears to take effect atomically between its call and its return"),
};

/// Some client reads a value that was written.
static CAN_READ_WRITTEN_VALUE: PropertySpec = PropertySpec {
    id: "value-chosen",
    name: text!("A written value is read"),
    statement: text!("a client reads a value that was written"),
};

/// A client's phases are named after its message in flight: the write, its reply, the read and its reply. After
/// that, the client is done.
const PUT: u64 = 0;
const PUT_OK: u64 = 1;
const GET: u64 = 2;
const GET_OK: u64 = 3;
const DONE: u64 = 4;
const MESSAGE_NAMES: [&str; 4] = ["Put", "PutOk", "Get", "GetOk"];

struct SingleCopy {
    server_count: usize,
    client_count: usize,
    layout: BitLayout,
    /// The value of each copy: 0 for the initial value, otherwise 1 + the number of the client that wrote it.
    server_values: Vec<BitField>,
    client_phases: Vec<BitField>,
    /// The result of each client's read.
    read_results: Vec<BitField>,
    /// For each client, a bit mask of the clients whose writes had completed when its read began.
    /// `gets_before_read` is the same for reads.
    puts_before_read: Vec<BitField>,
    gets_before_read: Vec<BitField>,
}

impl SingleCopy {
    fn new(constants: &Constants) -> Self {
        let (server_count, client_count) =
            (constants.get("servers") as usize, constants.get("clients") as usize);
        let mut layout = BitLayout::default();
        let all = (1 << client_count) - 1;
        Self {
            server_count,
            client_count,
            server_values: layout.add_fields(server_count, client_count as u64),
            client_phases: layout.add_fields(client_count, DONE),
            read_results: layout.add_fields(client_count, client_count as u64),
            puts_before_read: layout.add_fields(client_count, all),
            gets_before_read: layout.add_fields(client_count, all),
            layout,
        }
    }

    /// The server that gets the client's write (`count` 0) or read (`count` 1). Clients are
    /// numbered after the servers.
    const fn target_server(&self, client: usize, count: usize) -> usize {
        (self.server_count + client + count) % self.server_count
    }

    /// Returns whether the remaining operations can be linearized. `done` is a bit mask of the operations already
    /// linearized, with the writes in the low bits and the reads above them.
    fn can_linearize_rest(&self, state: &[u64], done: u64, value: u64) -> bool {
        let over = |client: usize| self.client_phases[client].get(state) == DONE;
        if (0..self.client_count).all(|client| !over(client) || done >> (self.client_count + client) & 1 == 1)
        {
            return true;
        }
        (0..self.client_count).any(|client| {
            let (put, get) = (1u64 << client, 1u64 << (self.client_count + client));
            if done & put == 0 {
                // A write can always go next, because all writes were invoked at the start.
                return self.can_linearize_rest(state, done | put, client as u64 + 1);
            }
            let before = self.puts_before_read[client].get(state)
                | self.gets_before_read[client].get(state) << self.client_count;
            let fits = over(client) && done & get == 0 && before & !done == 0;
            fits && self.read_results[client].get(state) == value
                && self.can_linearize_rest(state, done | get, value)
        })
    }
}

impl System for SingleCopy {
    fn width(&self) -> usize {
        self.layout.word_count()
    }

    fn successors(&mut self, state: &[u64], out: &mut SuccessorBuffer) {
        for client in 0..self.client_count {
            let phase = self.client_phases[client].get(state);
            if phase == DONE {
                continue;
            }
            let next = out.step(phase | (client as u64) << 8, state);
            self.client_phases[client].set(next, phase + 1);
            match phase {
                PUT => self.server_values[self.target_server(client, 0)].set(next, client as u64 + 1),
                PUT_OK => {
                    let over = |from: u64| {
                        let those = (0..self.client_count)
                            .filter(|other| self.client_phases[*other].get(next) >= from);
                        those.fold(0, |set, other| set | 1 << other)
                    };
                    let (puts, gets) = (over(GET), over(DONE));
                    self.puts_before_read[client].set(next, puts);
                    self.gets_before_read[client].set(next, gets);
                }
                GET => {
                    let copy = self.server_values[self.target_server(client, 1)].get(state);
                    self.read_results[client].set(next, copy);
                }
                _ => {}
            }
        }
    }

    fn properties(&self) -> &[StateProperty] {
        const { &[StateProperty::always(&LINEARIZABLE), StateProperty::sometimes(&CAN_READ_WRITTEN_VALUE)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let read = (0..self.client_count).any(|client| {
            self.client_phases[client].get(state) >= GET_OK && self.read_results[client].get(state) != 0
        });
        u32::from(!self.can_linearize_rest(state, 0, 0)) | u32::from(read) << 1
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (message, client) = ((action & 0xff) as usize % 4, (action >> 8) as usize);
        let server = indexed_name('s', self.target_server(client, message / 2));
        let (client, name) = (indexed_name('c', client), MESSAGE_NAMES[message]);
        if message % 2 == 0 {
            format!("{client} → {server} {name}")
        } else {
            format!("{server} → {client} {name}")
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let value = |value: u64| match value as usize {
            0 => "initial".into(),
            value => indexed_name('v', value - 1),
        };
        let copies = format_tuple(self.server_count, |server| value(self.server_values[server].get(state)));
        let clients = format_tuple(self.client_count, |client| match self.client_phases[client].get(state) {
            DONE => format!("read {}", value(self.read_results[client].get(state))),
            phase => format!("{} in flight", MESSAGE_NAMES[phase as usize % 4]),
        });
        format!("copies = {copies}, clients = {clients}")
    }
}
