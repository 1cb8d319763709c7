//! A lock server. It passes client requests to Raft, whose state machine manages the locks, and returns the results
//! as messages.

use super::{LockService, Message, Timer, Turn, Write};
use crate::inside::{Shell, Told};
use crate::locking::messages::{Acquire, Granted, Held, Redirect, Release, Released};
use crate::locking::{self, Why};
use crate::model::{ClientId, Effects, Input, NodeId, Op, Outcome, Protocol as _, RequestId};
use crate::raft::{self, Raft};

const SHELL: Shell<Raft, LockService> =
    Shell { say: Message::Raft, time: Timer::Raft, note: Write::Raft, rules: Why::WORDS.len() as u8 };

/// A lock server, which replicates the lock table with Raft.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Server {
    pub(super) raft: Raft,
}

impl Server {
    pub(super) fn boot(durable: raft::Durable, turn: &mut Turn<'_>) -> Self {
        let mut inner = Effects::default();
        let raft = Raft::boot(durable, &mut turn.inner(&turn.config.raft, &mut inner));
        SHELL.pass(&mut inner, turn, hear);
        Self { raft }
    }

    /// Passes an input to Raft and forwards any replies to the clients.
    pub(super) fn step(&mut self, turn: &mut Turn<'_>, input: Input<Raft>) {
        let mut inner = Effects::default();
        self.raft.step(input, &mut turn.inner(&turn.config.raft, &mut inner));
        SHELL.pass(&mut inner, turn, hear);
    }

    pub(super) fn on_acquire(&mut self, turn: &mut Turn<'_>, from: NodeId, ask: &Acquire) {
        let Acquire { key, seq, token } = *ask;
        let id = RequestId { client: ClientId(from.0.into()), seq };
        let op = if token == 0 { Op::Acquire { key } } else { Op::Prolong { key, token } };
        self.step(turn, Input::Request { id, op });
    }

    pub(super) fn on_release(&mut self, turn: &mut Turn<'_>, from: NodeId, ask: &Release) {
        let Release { key, seq, token } = *ask;
        let id = RequestId { client: ClientId(from.0.into()), seq };
        self.step(turn, Input::Request { id, op: Op::Release { key, token } });
    }
}

/// Forwards Raft's replies to the clients, and reports its committed entries.
fn hear(turn: &mut Turn<'_>, told: Told) {
    match told {
        Told::Reply(request, outcome) => answer(turn, request, outcome),
        Told::Decide(slot, entry) => turn.decide(slot, entry),
    }
}

/// Converts a result from the state machine to a message and sends it to the client.
fn answer(turn: &mut Turn<'_>, request: RequestId, outcome: Outcome) {
    let (to, seq) = (NodeId(request.client.0 as u8), request.seq);
    let message: locking::Message = match outcome {
        Outcome::Granted(token) => {
            turn.because(Why::Grant { to, token });
            Granted { seq, token }.into()
        }
        Outcome::Held => {
            turn.because(Why::SayHeld { to });
            Held { seq }.into()
        }
        Outcome::Done => {
            turn.because(Why::TakeBack { from: to });
            Released { seq, done: true }.into()
        }
        Outcome::Differs => {
            turn.because(Why::NotOwner { from: to });
            Released { seq, done: false }.into()
        }
        Outcome::Redirect(leader) => Redirect { seq, to: leader }.into(),
        Outcome::Value(_)
        | Outcome::Refused
        | Outcome::Unknown
        | Outcome::Level(_)
        | Outcome::Siblings { .. }
        | Outcome::Names(_) => Redirect { seq, to: None }.into(),
    };
    turn.send(to, Message::Lock(message));
}
