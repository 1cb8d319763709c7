//! What the two packages do not use of the kit.

use quorate_kit::prelude::{
    Command, Details, Durable, Fact, Field, Index, Input, Inspection, Listed, NodeId, NodeSet, Nodes, Op, Outcome,
    PropertyWord, Protocol, RequestId, Setup, Span, SpanRange, Spec, Step, Turn, Value, Weight, Witness, check,
    choices, fields, flaws, messages, model, number, phases, range, reasons, roles, scenarios, settings, span,
    switch, timers, variants,
};
use quorate_kit::{About, Heard, Playground, Problem, Replay, Replayed, Unpromised, machines, quorum, text};

fn both() -> std::process::ExitCode {
    Playground::of::<ring_election::Node>().and::<first_value::Node>().run()
}

struct Sum(u32);

impl Replay for Sum {
    type Start = u32;
    type Input = u32;
    type Output = u32;

    fn start(start: &u32) -> Self {
        Self(*start)
    }

    fn step(&mut self, input: &u32) -> u32 {
        self.0 += input;
        self.0
    }
}

#[test]
fn what_cannot_be_cloned_is_replayed() {
    let mut sum = Replayed::<Sum>::new(1);
    assert_eq!(sum.step(2), 3);
    let mut copy = sum.clone();
    assert_eq!(copy, sum);
    assert_eq!((copy.step(4), sum.step(5)), (7, 8));
}

#[test]
fn the_command_of_a_package_has_its_protocol_and_two_more_subcommands() {
    for args in ["verify first-value/first", "serve --port 8000 --profile dev --help", "build --out site --profile dev --help"] {
        let ended = std::process::Command::new(env!("CARGO_BIN_EXE_first-value")).args(args.split(' ')).output().unwrap();
        assert!(ended.status.success(), "{args}: {}", String::from_utf8_lossy(&ended.stderr));
    }
}
