//! Quorate's Raft as an engine of the loop: ticks drive its timers, its disk is in memory.

use crate::engine::{Command, Engine, Out, Random, TICK};
use crate::loads;
use quorate::model::{
    CausalContext, ClientId, Effects, Entry, Index, Input, Key, LocalTime, NodeId, Op, Outcome, Protocol,
    RequestId, SpanRange, StepContext, TimerKind, Value,
};
use quorate::protocols::raft::{self, Message, Raft, Timer};
use quorate::sim::{Executor, carry_out};
use std::sync::Arc;

pub struct QuorateRaft {
    me: NodeId,
    node: Raft,
    config: raft::Config,
    effects: Effects<Raft>,
    host: Host,
}

/// The machine that a node runs on.
struct Host {
    disk: raft::Durable,
    now: u64,
    /// Each timer's deadline.
    timers: [Option<u64>; 4],
    random: Random,
}

impl QuorateRaft {
    fn input(&mut self, input: Input<Raft>) {
        let (me, now) = (self.me, LocalTime(self.host.now));
        self.node.step(input, &mut StepContext { me, config: &self.config, now, out: &mut self.effects });
    }
}

impl Engine for QuorateRaft {
    type Message = Message;

    fn new(id: usize, nodes: usize) -> Self {
        let config = loads::config(nodes);
        let mut effects = Effects::default();
        let disk = raft::Durable::default();
        let me = NodeId::at(id);
        let ctx = &mut StepContext { me, config: &config, now: LocalTime(0), out: &mut effects };
        let node = Raft::boot(disk.clone(), ctx);
        let host = Host { disk, now: 0, timers: [None; 4], random: Random(id as u64) };
        Self { me, node, config, effects, host }
    }

    fn campaign(&mut self) {
        self.input(Input::Timer(Timer::Election));
    }

    fn leads(&self) -> bool {
        self.node.inspect().leads
    }

    fn tick(&mut self) {
        self.host.now += TICK;
        for code in 0..self.host.timers.len() {
            if self.host.timers[code].is_some_and(|at| at <= self.host.now) {
                self.host.timers[code] = None;
                self.input(Input::Timer(Timer::from_code(code as u8).expect("a timer")));
            }
        }
    }

    fn receive(&mut self, from: usize, message: Message) {
        self.input(Input::Message { from: NodeId::at(from), message });
    }

    fn propose(&mut self, command: Command) {
        let id = RequestId { client: ClientId(0), seq: command.id as u32 + 1 };
        let op = Op::Write { key: Key(0), value: Value(command.argument as u32) };
        self.input(Input::Request { id, op });
    }

    fn drain(&mut self, out: &mut Out<Message>) {
        carry_out(&mut Around { host: &mut self.host, out }, &mut self.effects);
    }
}

/// A host, and the place where the loop collects its messages and decisions.
struct Around<'a> {
    host: &'a mut Host,
    out: &'a mut Out<Message>,
}

impl Executor<Raft> for Around<'_> {
    fn send(&mut self, to: NodeId, message: Message) {
        self.out.messages.push((to.index(), message));
    }

    fn set_timer(&mut self, timer: Timer, range: SpanRange) {
        let width = range.most.0 - range.least.0 + 1;
        let span = range.least.0 + if width == 1 { 0 } else { self.host.random.below(width) };
        self.host.timers[usize::from(timer.code())] = Some(self.host.now + span);
    }

    fn cancel_timer(&mut self, timer: Timer) {
        self.host.timers[usize::from(timer.code())] = None;
    }

    fn disk(&mut self) -> &mut raft::Durable {
        &mut self.host.disk
    }

    fn reply(&mut self, _request: RequestId, _outcome: Outcome, _context: Option<Arc<CausalContext>>) {}

    fn decide(&mut self, _slot: Index, entry: Entry) {
        if let Some(value) = entry.command.op.value() {
            let id = u64::from(entry.command.request.seq) - 1;
            self.out.decided.push(Command { id, argument: u64::from(value.0) });
        }
    }
}
