//! A lock server. It passes client requests to Raft, whose state machine manages the locks, and returns the results
//! as messages.

use super::{LockService, Message, StepContext, Timer, Write};
use crate::inside::{InnerOutput, InnerProtocolAdapter};
use crate::locking::messages::{Acquire, Granted, Held, Redirect, Release, Released};
use crate::locking::{self, Why};
use crate::model::{ClientId, Effects, Input, NodeId, Op, Outcome, Protocol as _, RequestId};
use crate::raft::{self, Raft};

const RAFT_ADAPTER: InnerProtocolAdapter<Raft, LockService> = InnerProtocolAdapter {
    wrap_message: Message::Raft,
    wrap_timer: Timer::Raft,
    wrap_write: Write::Raft,
    rule_code_offset: Why::WORDS.len() as u8,
};

/// A lock server, which replicates the lock table with Raft.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Server {
    pub(super) raft: Raft,
}

impl Server {
    pub(super) fn boot(durable: raft::Durable, ctx: &mut StepContext<'_>) -> Self {
        let mut inner = Effects::default();
        let raft = Raft::boot(durable, &mut ctx.inner(&ctx.config.raft, &mut inner));
        RAFT_ADAPTER.forward_effects(&mut inner, ctx, on_raft_output);
        Self { raft }
    }

    /// Passes an input to Raft and forwards any replies to the clients.
    pub(super) fn step(&mut self, ctx: &mut StepContext<'_>, input: Input<Raft>) {
        let mut inner = Effects::default();
        self.raft.step(input, &mut ctx.inner(&ctx.config.raft, &mut inner));
        RAFT_ADAPTER.forward_effects(&mut inner, ctx, on_raft_output);
    }

    pub(super) fn on_acquire(&mut self, ctx: &mut StepContext<'_>, from: NodeId, ask: &Acquire) {
        let Acquire { key, seq, token } = *ask;
        let id = RequestId { client: ClientId(from.0.into()), seq };
        let op = if token == 0 { Op::Acquire { key } } else { Op::Prolong { key, token } };
        self.step(ctx, Input::Request { id, op });
    }

    pub(super) fn on_release(&mut self, ctx: &mut StepContext<'_>, from: NodeId, ask: &Release) {
        let Release { key, seq, token } = *ask;
        let id = RequestId { client: ClientId(from.0.into()), seq };
        self.step(ctx, Input::Request { id, op: Op::Release { key, token } });
    }
}

/// Forwards Raft's replies to the clients, and reports its committed entries.
fn on_raft_output(ctx: &mut StepContext<'_>, output: InnerOutput) {
    match output {
        InnerOutput::Reply(request, outcome) => send_reply(ctx, request, outcome),
        InnerOutput::Decide(slot, entry) => ctx.decide(slot, entry),
    }
}

/// Converts a result from the state machine to a message and sends it to the client.
fn send_reply(ctx: &mut StepContext<'_>, request: RequestId, outcome: Outcome) {
    let (to, seq) = (NodeId(request.client.0 as u8), request.seq);
    let message: locking::Message = match outcome {
        Outcome::Granted(token) => {
            ctx.because(Why::Grant { to, token });
            Granted { seq, token }.into()
        }
        Outcome::Held => {
            ctx.because(Why::SayHeld { to });
            Held { seq }.into()
        }
        Outcome::Done => {
            ctx.because(Why::TakeBack { from: to });
            Released { seq, done: true }.into()
        }
        Outcome::Differs => {
            ctx.because(Why::NotOwner { from: to });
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
    ctx.send(to, Message::Lock(message));
}
