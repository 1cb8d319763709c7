//! A protocol whose node S2 misbehaves at 100 ms, in the way that a setting chooses.

use quorate_kit::{prelude::*, text};
use std::collections::HashSet;
use std::hint::black_box;

choices! {
    pub enum Vice {
        None = "none" "none",
        Panics = "panics" "panics",
        Loops = "loops" "loops",
        Recurses = "recurses" "recurses",
        Draws = "draws" "draws",
        Spins = "spins" "spins",
        Strays = "strays" "strays",
        Floods = "floods" "floods",
        Babbles = "babbles" "babbles",
        Leaps = "leaps" "leaps",
        Poses = "poses" "poses",
        Misconfigures = "misconfigures" "misconfigures",
    }
}

settings! {
    pub struct Set {
        /// The misbehaviour.
        vice: Vice = ("vice", "Vice", Switch, Vice::KIND),
    }
}

timers! {
    pub enum Timer {
        /// The node acts.
        Act "act" Shown,
    }
}

roles! {
    pub enum Role {
        Before = "before" "before" 0,
        After = "after" "after" 1,
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    role: u8,
    drawn: Vec<u8>,
}

fn depth(level: u64) -> u64 {
    if black_box(level) == u64::MAX { 0 } else { black_box(depth(level + 1)) + 1 }
}

impl Protocol for Node {
    type Message = my_protocol::Message;
    type Timer = Timer;
    type Durable = ();
    type Config = Vice;

    const SPEC: &'static Spec = &Spec {
        roles: Role::WORDS,
        messages: my_protocol::Message::WORDS,
        timers: Timer::WORDS,
        settings: Set::SETTINGS,
        ..Spec::named("unruly", text!("Unruly"))
    };

    fn configure(setup: &Setup<'_>) -> Vice {
        Some(Set::of(setup.settings).vice).filter(|vice| *vice != Vice::Misconfigures).expect("no way")
    }

    fn boot((): (), ctx: &mut StepContext<'_, Self>) -> Self {
        ctx.set_timer(Timer::Act, Span::ms(50 + 50 * u64::from(ctx.me.0)));
        Self { role: Role::Before as u8, drawn: Vec::new() }
    }

    fn step(&mut self, _: Input<Self>, ctx: &mut StepContext<'_, Self>) {
        self.role = Role::After as u8;
        match ctx.config {
            Vice::Floods => (0..100).for_each(|_| ctx.send(NodeId((ctx.me.0 + 1) % 3), my_protocol::Ask {})),
            _ if ctx.me != NodeId(1) => {}
            Vice::None | Vice::Misconfigures => {}
            Vice::Panics => panic!("<b>{} is upset</b>", ctx.me),
            Vice::Loops => while black_box(true) {},
            Vice::Recurses => _ = depth(0),
            Vice::Draws => self.drawn.extend((0..50).collect::<HashSet<u8>>()),
            Vice::Spins => ctx.send(ctx.me, my_protocol::Ask {}),
            Vice::Strays => ctx.send(NodeId(200), my_protocol::Ask {}),
            Vice::Babbles => loop {
                ctx.send(NodeId(0), my_protocol::Ask {});
            },
            Vice::Leaps => ctx.decide(Index::MAX, Command::NOOP),
            Vice::Poses => self.role = 7,
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        Inspection { role: self.role, ..Inspection::default() }
    }
}

impl Listed for Node {
    const DETAILS: Details = Details::of::<Self>();
}
