//! Servers with separate copies of a register, and clients that write to one server and read from the next. The
//! system is linearizable with one server, but not with two.
//!
//! Each client writes its own value to the server given by its client number modulo the number of servers. After
//! the reply, it reads from the next server. Messages are neither lost nor duplicated, and arrive in any order.

use super::{Model, named, row};
use crate::explore::constants::{Constant, Constants};
use crate::explore::layout::{Field, Layout};
use crate::explore::system::{Action, Next, Property, System};
use crate::model::{Lang, PropertyWord};

pub(super) const MODEL: Model = Model {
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
    start: |constants| Box::new(SingleCopy::new(constants)),
};

/// Some order of the clients' operations explains all answers.
static LINEARIZABLE: PropertyWord = PropertyWord {
    id: "linearizable",
    name: text!("Linearizable"),
    statement: text!("each operation appears to take effect atomically between its call and its return"),
};

/// Some client reads a value that was written.
static READS: PropertyWord = PropertyWord {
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
const MESSAGES: [&str; 4] = ["Put", "PutOk", "Get", "GetOk"];

struct SingleCopy {
    servers: usize,
    clients: usize,
    layout: Layout,
    /// The value of each copy: 0 for the initial value, otherwise 1 + the number of the client that wrote it.
    copies: Vec<Field>,
    phase: Vec<Field>,
    /// The result of each client's read.
    read: Vec<Field>,
    /// For each client, a bit mask of the clients whose writes had completed when its read began.
    /// `gets_before_read` is the same for reads.
    after_puts: Vec<Field>,
    after_gets: Vec<Field>,
}

impl SingleCopy {
    fn new(constants: &Constants) -> Self {
        let (servers, clients) = (constants.get("servers") as usize, constants.get("clients") as usize);
        let mut layout = Layout::default();
        let all = (1 << clients) - 1;
        Self {
            servers,
            clients,
            copies: layout.fields(servers, clients as u64),
            phase: layout.fields(clients, DONE),
            read: layout.fields(clients, clients as u64),
            after_puts: layout.fields(clients, all),
            after_gets: layout.fields(clients, all),
            layout,
        }
    }

    /// The server that gets the client's write (`count` 0) or read (`count` 1). Clients are
    /// numbered after the servers.
    const fn server(&self, client: usize, count: usize) -> usize {
        (self.servers + client + count) % self.servers
    }

    /// Returns whether the remaining operations can be linearized. `done` is a bit mask of the operations already
    /// linearized, with the writes in the low bits and the reads above them.
    fn orders(&self, state: &[u64], done: u64, value: u64) -> bool {
        let over = |client: usize| self.phase[client].get(state) == DONE;
        if (0..self.clients).all(|client| !over(client) || done >> (self.clients + client) & 1 == 1) {
            return true;
        }
        (0..self.clients).any(|client| {
            let (put, get) = (1u64 << client, 1u64 << (self.clients + client));
            if done & put == 0 {
                // A write can always go next, because all writes were invoked at the start.
                return self.orders(state, done | put, client as u64 + 1);
            }
            let before =
                self.after_puts[client].get(state) | self.after_gets[client].get(state) << self.clients;
            let fits = over(client) && done & get == 0 && before & !done == 0;
            fits && self.read[client].get(state) == value && self.orders(state, done | get, value)
        })
    }
}

impl System for SingleCopy {
    fn width(&self) -> usize {
        self.layout.words()
    }

    fn initial(&mut self, out: &mut Next) {
        out.step(0, &vec![0; self.width()]);
    }

    fn successors(&mut self, state: &[u64], out: &mut Next) {
        for client in 0..self.clients {
            let phase = self.phase[client].get(state);
            if phase == DONE {
                continue;
            }
            let next = out.step(phase | (client as u64) << 8, state);
            self.phase[client].set(next, phase + 1);
            match phase {
                PUT => self.copies[self.server(client, 0)].set(next, client as u64 + 1),
                PUT_OK => {
                    let over = |from: u64| {
                        let those = (0..self.clients).filter(|other| self.phase[*other].get(next) >= from);
                        those.fold(0, |set, other| set | 1 << other)
                    };
                    let (puts, gets) = (over(GET), over(DONE));
                    self.after_puts[client].set(next, puts);
                    self.after_gets[client].set(next, gets);
                }
                GET => {
                    let copy = self.copies[self.server(client, 1)].get(state);
                    self.read[client].set(next, copy);
                }
                _ => {}
            }
        }
    }

    fn properties(&self) -> &[Property] {
        const { &[Property::always(&LINEARIZABLE), Property::sometimes(&READS)] }
    }

    fn noted(&mut self, state: &[u64]) -> u32 {
        let read = (0..self.clients)
            .any(|client| self.phase[client].get(state) >= GET_OK && self.read[client].get(state) != 0);
        u32::from(!self.orders(state, 0, 0)) | u32::from(read) << 1
    }

    fn action(&self, action: Action, _lang: Lang) -> String {
        let (message, client) = ((action & 0xff) as usize % 4, (action >> 8) as usize);
        let server = named('s', self.server(client, message / 2));
        let (client, name) = (named('c', client), MESSAGES[message]);
        if message % 2 == 0 {
            format!("{client} → {server} {name}")
        } else {
            format!("{server} → {client} {name}")
        }
    }

    fn show(&self, state: &[u64], _lang: Lang) -> String {
        let value = |value: u64| match value as usize {
            0 => "initial".into(),
            value => named('v', value - 1),
        };
        let copies = row(self.servers, |server| value(self.copies[server].get(state)));
        let clients = row(self.clients, |client| match self.phase[client].get(state) {
            DONE => format!("read {}", value(self.read[client].get(state))),
            phase => format!("{} in flight", MESSAGES[phase as usize % 4]),
        });
        format!("copies = {copies}, clients = {clients}")
    }
}
