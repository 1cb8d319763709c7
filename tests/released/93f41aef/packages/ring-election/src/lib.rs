// ANCHOR: messages
//! A ring election after Chang and Roberts: the highest number travels around the ring, and its node leads.

use quorate_kit::{prelude::*, text};

variants! {
    /// The messages between neighbours.
    pub enum Message {
        /// Announces a candidate for leader.
        Candidate {
            /// The candidate's number, such as 3 for S3.
            number: u32,
        },
        /// Acknowledges a Candidate message.
        Received {
            /// The candidate's number.
            number: u32,
        },
    }
}

messages! {
    impl Message {
        Self::Candidate(Candidate { number }) => Candidate "candidate" Plain { number },
        Self::Received(Received { number }) => Received "received" Routine { number },
    }
}

impl model::Message for Message {
    fn brief(&self) -> Fact {
        self.fact()
    }

    /// No message has to wait for a write to disk.
    fn promises(&self) -> bool {
        false
    }
}
// ANCHOR_END: messages

// ANCHOR: words
timers! {
    /// The timers of a node.
    pub enum Timer {
        /// The node starts an election.
        Wake "wake" Shown,
        /// The neighbour has not replied in time.
        Patience "patience" Shown,
    }
}

roles! {
    /// The roles of a node.
    #[derive(Hash)]
    pub enum Role {
        Asleep = "asleep" "asleep" 0,
        Candidate = "candidate" "candidate" 1,
        Beaten = "beaten" "beaten" 0,
        Leader = "leader" "leader" 3,
    }
}

settings! {
    /// The settings of a run.
    pub struct Set {
        /// How long a node waits before it starts an election.
        wake: SpanRange = ("wake", "Wake after", Timing, range(1..=10_000, 50..=400)),
        /// How long a node waits for its neighbour's reply.
        patience: Span = ("patience", "Patience", Timing, span(1..=10_000, 100)),
        /// If its neighbour does not reply, a node assumes that it has crashed and tries the next node.
        skips: bool = ("skips", "Skip silent nodes", Switch, switch(false)),
    }
}

reasons! {
    /// The rules of the election.
    pub enum Why {
        /// {me} has not seen a higher number, so it starts an election.
        Stand {} Step "Chang, Roberts 1979",
        /// {me} forwards {number} because it is the highest number so far.
        Pass { number: u32 } Step "Chang, Roberts 1979",
        /// {me} drops {number} because it has already sent {best}.
        Drop { number: u32, best: u32 } Step "Chang, Roberts 1979",
        /// {me} becomes the leader because its own number has travelled all the way around the ring.
        Lead {} Notable "Chang, Roberts 1979",
        /// {me} receives no reply from {silent}, so it tries {next} instead.
        Retry { silent: NodeId, next: NodeId } Step "",
    }
}
// ANCHOR_END: words

// ANCHOR: node
/// A node of the ring.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    role: Role,
    /// The highest number that this node has sent; 0 while it is asleep.
    best: u32,
    /// The neighbour that it sends to.
    next: NodeId,
}

/// Everything that is fixed for a run.
#[derive(Clone, Debug)]
pub struct Config {
    nodes: usize,
    set: Set,
}

impl Config {
    fn after(&self, node: NodeId) -> NodeId {
        NodeId::at((node.index() + 1) % self.nodes)
    }
}

fn number_of(node: NodeId) -> u32 {
    u32::from(node.0) + 1
}

impl Node {
    fn on_candidate(&mut self, number: u32, ctx: &mut StepContext<'_, Self>) {
        let own = number_of(ctx.me);
        if number > self.best.max(own) {
            ctx.because(Why::Pass { number });
            (self.role, self.best) = (Role::Beaten, number);
            self.send_best(ctx);
        } else if self.role == Role::Asleep {
            self.stand(ctx);
        } else if self.role == Role::Candidate && number == own {
            ctx.because(Why::Lead {});
            self.role = Role::Leader;
        } else {
            ctx.because(Why::Drop { number, best: self.best });
        }
    }

    fn on_silence(&mut self, ctx: &mut StepContext<'_, Self>) {
        let silent = self.next;
        if ctx.config.set.skips {
            self.next = ctx.config.after(silent);
        }
        ctx.because(Why::Retry { silent, next: self.next });
        self.send_best(ctx);
    }

    fn stand(&mut self, ctx: &mut StepContext<'_, Self>) {
        ctx.because(Why::Stand {});
        (self.role, self.best) = (Role::Candidate, number_of(ctx.me));
        self.send_best(ctx);
    }

    fn send_best(&self, ctx: &mut StepContext<'_, Self>) {
        ctx.send(self.next, Candidate { number: self.best });
        ctx.cancel_timer(Timer::Wake);
        ctx.set_timer(Timer::Patience, ctx.config.set.patience);
    }
}
// ANCHOR_END: node

// ANCHOR: protocol
impl Protocol for Node {
    type Message = Message;
    type Timer = Timer;
    type Durable = ();
    type Config = Config;

    const SPEC: &'static Spec = &Spec {
        summary: text!("Nodes in a ring elect the node with the highest number."),
        epoch: model::EpochSpec { name: text!("number"), kind: model::ArgKind::Number },
        roles: Role::WORDS,
        messages: Message::WORDS,
        rules: Why::WORDS,
        timers: Timer::WORDS,
        settings: Set::SETTINGS,
        ..Spec::named("ring-election", text!("Ring election"))
    };

    fn configure(setup: &Setup<'_>) -> Config {
        Config { nodes: setup.rule.nodes(), set: Set::of(setup.settings) }
    }

    fn boot((): (), ctx: &mut StepContext<'_, Self>) -> Self {
        ctx.set_timer(Timer::Wake, ctx.config.set.wake);
        Self { role: Role::Asleep, best: 0, next: ctx.config.after(ctx.me) }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_, Self>) {
        match input {
            Input::Timer(_) if self.role == Role::Asleep => self.stand(ctx),
            Input::Timer(Timer::Wake) => {}
            Input::Timer(Timer::Patience) => self.on_silence(ctx),
            Input::Message { from, message: Message::Candidate(Candidate { number }) } => {
                ctx.send(from, Received { number });
                self.on_candidate(number, ctx);
            }
            Input::Message { message: Message::Received(Received { number }), .. } => {
                if number == self.best {
                    ctx.cancel_timer(Timer::Patience);
                }
            }
            Input::Request { id, .. } => ctx.reply(id, Outcome::Refused),
        }
    }

    fn inspect(&self) -> Inspection<'_> {
        let leads = self.role == Role::Leader;
        Inspection { role: self.role as u8, epoch: self.best, leads, ..Inspection::default() }
    }

    fn layout(config: &Config) -> model::picture::Layout {
        use model::picture::{Layout, MessageLabelTemplate};
        const LABELS: &[MessageLabelTemplate] = &[MessageLabelTemplate::new("Candidate", text!("elect {number}"))];
        Layout::cards(config.nodes).labels(LABELS)
    }

    fn card(&self, _: &Config, _: model::LocalTime, card: &mut model::picture::Card) {
        use model::picture::Chip;
        card.row(text!("highest"), (self.best > 0).then(|| Chip::epoch(self.best)));
        card.row(text!("sends to"), [Chip::of(self.next)]);
    }
}
// ANCHOR_END: protocol

// ANCHOR: promise
#[derive(Clone, Hash)]
struct OneLeader;

impl check::Property for OneLeader {
    fn word(&self) -> &'static PropertySpec {
        const WORD: PropertySpec = PropertySpec {
            id: "one-leader",
            name: text!("One leader"),
            statement: text!("at most one running node is the leader"),
        };
        &WORD
    }

    fn observe(&mut self, nodes: &dyn Nodes, _: &ObservedStep<'_>) -> Option<Witness> {
        let leaders: NodeSet = nodes.up().iter().filter(|node| nodes.inspect(*node).leads).collect();
        (leaders.len() > 1).then(|| Witness {
            args: vec![("leaders", leaders.into())],
            nodes: leaders,
            ..Witness::plain(text!("{leaders} are leaders at the same time."))
        })
    }
}

impl Listed for Node {
    const DETAILS: Details = Details {
        properties: || vec![Box::new(OneLeader)],
        scenarios: scenarios!["ring-election/" in "../scenarios/": "first", "crash"],
        ..Details::of::<Self>()
    };
}
// ANCHOR_END: promise

// ANCHOR: tests
#[test]
fn the_scenarios_do_what_they_claim() {
    quorate_kit::Playground::of::<Node>().assert_claims();
}

#[test]
fn the_plain_ring_never_has_two_leaders() {
    quorate_kit::Playground::of::<Node>().assert_safe(1_000);
}
// ANCHOR_END: tests
