//! A starter protocol. S1 chooses the first value that a client writes and sends it to the other nodes.

use quorate_kit::{prelude::*, text};

variants! {
    /// The messages between nodes.
    pub enum Message {
        /// Asks S1 for the chosen value.
        Ask {},
        /// Announces the value that S1 has chosen.
        Chosen {
            /// The client's command.
            command: Command,
        },
    }
}

// The name, label and tone of each message, and the values that it shows. The first value is its round.
messages! {
    impl Message {
        Self::Ask(Ask {}) => Ask "which?" Routine { round: 0_u32 },
        Self::Chosen(Chosen { command }) => Chosen "chosen" Plain { round: 1_u32, value: command.op.value() },
    }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    /// The chosen value is sent only after it has been flushed to disk.
    fn promises(&self) -> bool {
        matches!(self, Self::Chosen(_))
    }
}

timers! {
    /// The timers of a node.
    pub enum Timer {
        /// When this timer fires, a node that has not learned the chosen value asks S1 for it.
        Ask "ask" Shown,
    }
}

roles! {
    /// The roles of a node.
    pub enum Role {
        Waiting = "waiting" "waiting" 0,
        Knowing = "knowing" "knows" 2,
    }
}

reasons! {
    /// The rules. Each comment is shown in the playground when its rule fires.
    pub enum Why {
        /// {me} starts.
        Start {} Routine "",
        /// {me} chooses “{value}”, the first value that it received.
        Choose { value: Option<Value> } Notable "",
        /// {me} learns that “{value}” is chosen.
        Learn { value: Option<Value> } Step "",
        /// {me} has not learned the chosen value yet, so it asks S1.
        Ask {} Routine "",
        /// {me} sends the chosen value to {node}, if a value has been chosen.
        Tell { node: NodeId } Routine "",
    }
}

flaws! {
    /// Deliberate bugs that can be enabled.
    pub struct Flaws {
        forgets = "forgets" "Forgets the chosen value after a crash" breaks "agreement",
    }
}

/// The state that survives a crash.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    chosen: Option<Command>,
}

impl Durable for Disk {
    type Write = Command;

    fn apply(&mut self, command: &Command) {
        self.chosen = Some(*command);
    }
}

/// The configuration, which does not change during a run.
#[derive(Clone, Debug)]
pub struct Config {
    all: NodeSet,
    flaws: Flaws,
}

/// A node. It must use `ctx` for all access to time, randomness and I/O.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    disk: Disk,
}

const CHOOSER: NodeId = NodeId(0);
const PATIENCE: Span = Span::ms(200);

impl Protocol for Node {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk;
    type Config = Config;

    const SPEC: &'static Spec = &Spec {
        summary: text!("S1 chooses the first value that a client writes and sends it to the other nodes."),
        roles: Role::WORDS,
        messages: Message::WORDS,
        rules: Why::WORDS,
        timers: Timer::WORDS,
        flaws: Flaws::FLAWS,
        ..Spec::named("first-value", text!("First value"))
    };

    fn configure(setup: &Setup<'_>) -> Config {
        Config { all: NodeSet::full(setup.rule.nodes()), flaws: Flaws::of(setup.settings) }
    }

    fn boot(disk: Disk, ctx: &mut StepContext<'_, Self>) -> Self {
        ctx.because(Why::Start {});
        let disk = if ctx.config.flaws.forgets { Disk::default() } else { disk };
        if ctx.me != CHOOSER && disk.chosen.is_none() {
            ctx.set_timer(Timer::Ask, PATIENCE);
        }
        Self { disk }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_, Self>) {
        match input {
            Input::Request { id, op } => self.on_request(Command { request: id, op }, ctx),
            Input::Message { message: Message::Chosen(Chosen { command }), .. } => {
                ctx.because(Why::Learn { value: command.op.value() });
                self.learn(command, ctx);
            }
            Input::Message { from, message: Message::Ask(_) } => {
                ctx.because(Why::Tell { node: from });
                if let Some(command) = self.disk.chosen {
                    ctx.send(from, Chosen { command });
                }
            }
            Input::Timer(Timer::Ask) => {
                ctx.because(Why::Ask {});
                ctx.send(CHOOSER, Ask {});
                ctx.set_timer(Timer::Ask, PATIENCE);
            }
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let decided = self.disk.chosen;
        let role = if decided.is_some() { Role::Knowing } else { Role::Waiting };
        Inspection { role: role as u8, epoch: decided.is_some().into(), decided, ..Inspection::default() }
    }

    fn fields(&self, _: &Config, out: &mut Vec<InspectorField>) {
        fields!(out; Disk "chosen" = self.value());
    }
}

impl Node {
    fn on_request(&mut self, command: Command, ctx: &mut StepContext<'_, Self>) {
        if ctx.me != CHOOSER {
            return ctx.reply(command.request, Outcome::Redirect(Some(CHOOSER)));
        }
        if self.disk.chosen.is_none() && matches!(command.op, Op::Write { .. }) {
            ctx.because(Why::Choose { value: command.op.value() });
            self.learn(command, ctx);
            ctx.broadcast(ctx.config.all.minus(NodeSet::only(ctx.me)), Chosen { command });
        }
        let outcome = if matches!(command.op, Op::Read { .. }) {
            Outcome::Value(self.value())
        } else if self.disk.chosen == Some(command) {
            Outcome::Done
        } else {
            Outcome::Refused
        };
        ctx.reply(command.request, outcome);
    }

    fn learn(&mut self, command: Command, ctx: &mut StepContext<'_, Self>) {
        ctx.persist(&mut self.disk, command);
        ctx.decide(Index(0), command);
        ctx.cancel_timer(Timer::Ask);
    }

    fn value(&self) -> Option<Value> {
        self.disk.chosen?.op.value()
    }
}

impl Listed for Node {
    const DETAILS: Details = Details {
        properties: || {
            vec![Box::new(check::Agreement::new(&check::AGREEMENT)), Box::new(check::Validity::new())]
        },
        scenarios: scenarios!["first-value/" in "../scenarios/": "first"],
        ..Details::of::<Self>()
    };
}

#[cfg(test)]
mod tests {
    use super::Node;
    use quorate_kit::Playground;

    #[test]
    fn the_scenarios_do_what_they_claim() {
        Playground::of::<Node>().assert_claims();
    }

    #[test]
    fn only_flaws_break_a_promise() {
        Playground::of::<Node>().assert_safe(1_000);
    }
}
