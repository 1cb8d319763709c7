//! A wrapper that catches defects in a node of a third-party protocol.
//!
//! Two copies of the node receive the same inputs. They can only diverge if the code is nondeterministic, for
//! example if it depends on random numbers, the iteration order of a `HashMap` or a global variable.

use super::{Defect, Place, attempt, properties};
use quorate::catalogue::{Details, Listed};
use quorate::model::picture::{Card, Layout};
use quorate::model::{
    Cell, Context, Durable, Effect, Effects, Field, Gathering, InForce, Input, Inspection, Key, LocalTime,
    Message, NodeId, NodeSet, Op, Outcome, Protocol, RequestId, RoleWord, Rule, Setup, Spec, Text, TimerKind,
    Turn, Weight, WritePath,
};
use std::hash::{Hash, Hasher};

/// The maximum number of consecutive steps that a node may trigger for itself without time advancing. The
/// explorer's own limit is only slightly higher.
const SPINS_MAX: u32 = 900;
/// The highest slot number allowed, because properties allocate a list indexed by slot. No run has more events than
/// this.
const SLOT_MAX: u32 = quorate::sim::EVENTS_MAX;

const SPINS: Text =
    text!("{place} keeps triggering itself with messages or timers, so simulated time cannot advance.");
const DIFFERS: Text = text!(
    "{place} produced different results for the same input. Look for random numbers, clocks, global \
     variables, state behind shared pointers, or iteration over a HashMap."
);
const UNDECLARED: Text =
    text!("{place} uses an item that is not listed under `{detail}` in the protocol's Spec.");
const STRANGER: Text = text!("{place} refers to a node that is not in the cluster.");
const FAR_SLOT: Text = text!(
    "{place} decides a value for a slot number that is too large. Number slots consecutively from 0 or \
         1."
);
const EMPTY_RANGE: Text = text!("{place} sets a timer whose maximum delay is less than its minimum.");

/// Two copies of a node, and a copy of its disk to which each write is applied first to catch panics.
type Twins<P> = ([P; 2], <P as Protocol>::Durable);

/// A node wrapper that stops the node when a defect is detected, until the node is restarted.
#[derive(Clone, Debug)]
pub(crate) struct Guarded<P: Protocol> {
    twins: Option<Twins<P>>,
    defect: Option<Defect>,
    /// The time of the node's last step, and the number of consecutive self-triggered steps at that time.
    spins: (LocalTime, u32),
}

/// The configuration of the wrapped protocol, or the defect that occurred while creating it.
#[derive(Clone, Debug)]
pub(crate) struct Config<P: Protocol> {
    own: Result<P::Config, Defect>,
    nodes: usize,
}

impl<P: Protocol> Guarded<P> {
    /// The protocol's roles, followed by an extra role for a node that was stopped by a defect.
    const ROLES: &'static [RoleWord] = &{
        assert!(!P::SPEC.roles.is_empty(), "`roles` in the Spec must contain at least one role");
        let mut roles = [RoleWord { id: "defective", name: text!("stopped by an error"), rank: 0 }; 256];
        roles.split_at_mut(P::SPEC.roles.len()).0.copy_from_slice(P::SPEC.roles);
        roles
    };

    fn node(&self) -> Option<&P> {
        self.twins.as_ref().map(|([node, _], _)| node)
    }

    fn with<'a>(&'a self, config: &'a Config<P>) -> Option<(&'a P, &'a P::Config)> {
        self.node().zip(config.own.as_ref().ok())
    }

    /// Passes an input to both copies of the node, which are compared to detect nondeterminism.
    fn handle(
        &mut self,
        input: &'static str,
        turn: &mut Turn<'_, Self>,
        step: impl Fn(&mut P, &mut Turn<'_, P>),
    ) {
        let Some(twins) = self.twins.take() else { return };
        self.settle(twice(twins, input, turn, |mut node, turn| {
            step(&mut node, turn);
            node
        }));
    }

    fn settle(&mut self, twins: Result<Twins<P>, Defect>) {
        self.defect = twins.as_ref().err().cloned();
        self.twins = twins.ok();
    }
}

/// Runs an input handler on both copies of a node, and checks that their states and effects are equal and valid.
/// The effects are only emitted if no defect is found.
fn twice<P: Protocol, Before>(
    ([one, other], mut disk): ([Before; 2], P::Durable),
    input: &'static str,
    turn: &mut Turn<'_, Guarded<P>>,
    step: impl Fn(Before, &mut Turn<'_, P>) -> P,
) -> Result<Twins<P>, Defect> {
    let (me, now, nodes) = (turn.me, turn.now, turn.config.nodes);
    let (place, config) = (Place::Node(me, input), turn.config.own.as_ref().map_err(Defect::clone)?);
    // These buffers are declared outside the closure so that they are freed after a trap. An infinite loop may have
    // made them very large.
    let (mut effects, mut again) = (Effects::default(), Effects::default());
    let twins = attempt(place, || {
        let node = step(one, &mut Turn { me, config, now, out: &mut effects });
        let twin = step(other, &mut Turn { me, config, now, out: &mut again });
        let (first, second) = (effects.as_slice(), again.as_slice());
        let is_same = node == twin && first.len() == second.len() && first.iter().zip(second).all(are_same);
        let sound = expect(is_same, DIFFERS)
            .and_then(|()| first.iter().try_for_each(|effect| examine_effect(effect, &mut disk, nodes)))
            .and_then(|()| examine_state(&node, config, now, nodes));
        sound.map(|()| ([node, twin], disk))
    })?
    .map_err(|(sentence, detail)| place.defect(sentence, detail))?;
    effects.drain().for_each(|effect| turn.out.push(passed_on(effect)));
    Ok(twins)
}

/// The result of validating a node's state or effect. An error contains a message template and the text for its
/// `{detail}` placeholder.
type Sound = Result<(), (Text, &'static str)>;

fn expect(holds: bool, otherwise: Text) -> Sound {
    if holds { Ok(()) } else { Err((otherwise, "")) }
}

fn declared<T>(code: u8, table: &[T], name: &'static str) -> Sound {
    table.get(usize::from(code)).map(|_| ()).ok_or((UNDECLARED, name))
}

/// Validates an effect. Also calls the functions that the simulator will later call unguarded, so that any panic is
/// caught here.
fn examine_effect<P: Protocol>(effect: &Effect<P>, disk: &mut P::Durable, nodes: usize) -> Sound {
    match effect {
        Effect::Send { to, message } => {
            let _ = (message.promises(), message.bulk());
            expect(to.index() < nodes, STRANGER)?;
            declared(message.brief().code, P::SPEC.messages, "messages")
        }
        Effect::SetTimer { timer, range } => {
            expect(range.least <= range.most, EMPTY_RANGE)?;
            declared(timer.code(), P::SPEC.timers, "timers")
        }
        Effect::Persist(write) => {
            disk.apply(write);
            let _ = (disk.weight(), disk.accepted(), disk.held(), disk.accesses());
            Ok(())
        }
        Effect::Decide { slot, .. } => expect(slot.0 <= SLOT_MAX, FAR_SLOT),
        Effect::CancelTimer(timer) => declared(timer.code(), P::SPEC.timers, "timers"),
        Effect::Because(rule) => declared(rule.code, P::SPEC.rules, "rules"),
        Effect::Reply { outcome: Outcome::Redirect(Some(to)), .. } => expect(to.index() < nodes, STRANGER),
        Effect::Reply { .. } => Ok(()),
    }
}

/// Validates a node's state. Also calls the functions that the diagram will later call unguarded, so that any panic
/// is caught here.
fn examine_state<P: Protocol>(node: &P, config: &P::Config, now: LocalTime, nodes: usize) -> Sound {
    node.fields(config, &mut Vec::new());
    node.cells(config, &mut Vec::new());
    node.card(config, now, &mut Card::default());
    node.in_force();
    if let Some(Gathering { phase, yes, no, .. }) = node.gathering(config) {
        declared(phase, P::SPEC.phases, "phases")?;
        expect(yes.or(no).minus(NodeSet::full(nodes)).is_empty(), STRANGER)?;
    }
    declared(node.inspect().role, P::SPEC.roles, "roles")
}

/// Returns whether two effects are equal. Disk writes cannot be compared, but any difference appears in the node's
/// in-memory copy of its durable state.
fn are_same<P: Protocol>(pair: (&Effect<P>, &Effect<P>)) -> bool {
    use Effect::{Because, CancelTimer, Decide, Persist, Reply, Send, SetTimer};
    match pair {
        (Send { to, message }, Send { to: a, message: b }) => (to, message) == (a, b),
        (SetTimer { timer, range }, SetTimer { timer: a, range: b }) => (timer, range) == (a, b),
        (Reply { request, outcome, context }, Reply { request: a, outcome: b, context: c }) => {
            (request, outcome, context) == (a, b, c)
        }
        (Decide { slot, entry }, Decide { slot: a, entry: b }) => (slot, entry) == (a, b),
        (CancelTimer(one), CancelTimer(other)) => one == other,
        (Because(one), Because(other)) => one == other,
        (Persist(_), Persist(_)) => true,
        _ => false,
    }
}

fn passed_on<P: Protocol>(effect: Effect<P>) -> Effect<Guarded<P>> {
    match effect {
        Effect::Send { to, message } => Effect::Send { to, message },
        Effect::SetTimer { timer, range } => Effect::SetTimer { timer, range },
        Effect::CancelTimer(timer) => Effect::CancelTimer(timer),
        Effect::Persist(write) => Effect::Persist(write),
        Effect::Reply { request, outcome, context } => Effect::Reply { request, outcome, context },
        Effect::Decide { slot, entry } => Effect::Decide { slot, entry },
        Effect::Because(rule) => Effect::Because(rule),
    }
}

impl<P: Protocol> Protocol for Guarded<P> {
    type Message = P::Message;
    type Timer = P::Timer;
    type Durable = P::Durable;
    type Config = Config<P>;

    const SPEC: &'static Spec = &Spec { roles: Self::ROLES.split_at(P::SPEC.roles.len() + 1).0, ..*P::SPEC };
    const RETRIES: bool = P::RETRIES;
    const BY_QUORUM: bool = P::BY_QUORUM;
    const RECONFIGURES: bool = P::RECONFIGURES;

    fn configure(setup: &Setup<'_>) -> Config<P> {
        let nodes = setup.rule.nodes();
        let own = attempt(Place::Code("Protocol::configure"), || {
            let config = P::configure(setup);
            P::linearizable(setup);
            // These functions are later called unguarded, so catch their panics now.
            P::vouchers(&config);
            for node in NodeId::all(nodes) {
                P::counts_by(&config, node);
                P::neighbours(&config, node, NodeSet::full(nodes).minus(NodeSet::only(node)));
            }
            config
        });
        Config { own, nodes }
    }

    fn plan(config: &mut Config<P>, changes: &[Rule]) {
        config.own = config.own.clone().and_then(|mut own| {
            attempt(Place::Code("Protocol::plan"), move || {
                P::plan(&mut own, changes);
                own
            })
        });
    }

    fn boot(durable: P::Durable, turn: &mut Turn<'_, Self>) -> Self {
        let mut node = Self { twins: None, defect: None, spins: (turn.now, 0) };
        node.settle(twice(([durable.clone(), durable.clone()], durable), "boot", turn, P::boot));
        node
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_, Self>) {
        let (name, is_own, input) = match input {
            Input::Message { from, message } => {
                let word = P::SPEC.messages[usize::from(message.brief().code)];
                (word.name, from == turn.me, Input::Message { from, message })
            }
            Input::Timer(timer) => {
                (P::SPEC.timers[usize::from(timer.code())].name, true, Input::Timer(timer))
            }
            Input::Request { id, op } => ("Request", false, Input::Request { id, op }),
        };
        self.spins = (turn.now, if is_own && self.spins.0 == turn.now { self.spins.1 + 1 } else { 0 });
        if self.spins.1 > SPINS_MAX {
            self.settle(Err(Place::Node(turn.me, name).defect(SPINS, "")));
        }
        self.handle(name, turn, |node, turn| node.step(input.clone(), turn));
    }

    fn asked(&mut self, id: RequestId, op: Op, context: Option<&Context>, turn: &mut Turn<'_, Self>) {
        self.handle("Request", turn, |node, turn| node.asked(id, op, context, turn));
    }

    fn lead(&mut self, turn: &mut Turn<'_, Self>) {
        self.handle("lead", turn, P::lead);
    }

    fn leave(&mut self, turn: &mut Turn<'_, Self>) {
        self.handle("leave", turn, P::leave);
    }

    fn become_twin(&mut self, turn: &mut Turn<'_, Self>) {
        self.handle("become_twin", turn, P::become_twin);
    }

    fn vouchers(config: &Config<P>) -> Weight {
        config.own.as_ref().map_or(Weight(0), P::vouchers)
    }

    fn write_path(&self, config: &Config<P>, me: NodeId, key: Key, now: LocalTime) -> WritePath {
        let Some((node, config)) = self.with(config) else { return WritePath::NONE };
        attempt(Place::Code("Protocol::write_path"), || node.write_path(config, me, key, now))
            .unwrap_or(WritePath::QUORUM)
    }

    fn inspect(&self) -> Inspection<'_> {
        let (role, defect) = (P::SPEC.roles.len() as u8, self.defect.as_deref());
        self.node().map_or(Inspection { role, defect, ..Inspection::default() }, P::inspect)
    }

    fn gathering(&self, config: &Config<P>) -> Option<Gathering> {
        self.with(config).and_then(|(node, config)| node.gathering(config))
    }

    fn awaits(&self, message: &P::Message) -> Option<bool> {
        self.node()?.awaits(message)
    }

    fn is_overgrown(&self) -> bool {
        self.node().is_some_and(P::is_overgrown)
    }

    fn fields(&self, config: &Config<P>, out: &mut Vec<Field>) {
        if let Some((node, config)) = self.with(config) {
            node.fields(config, out);
        }
    }

    fn cells(&self, config: &Config<P>, out: &mut Vec<Cell>) {
        if let Some((node, config)) = self.with(config) {
            node.cells(config, out);
        }
    }

    fn layout(config: &Config<P>) -> Layout {
        let own = config.own.as_ref().ok();
        own.and_then(|own| attempt(Place::Code("Protocol::layout"), || P::layout(own)).ok())
            .unwrap_or_default()
    }

    fn card(&self, config: &Config<P>, now: LocalTime, card: &mut Card) {
        // `card` depends on the time, so it can fail now even though it succeeded after the node's last step.
        if let Some((node, config)) = self.with(config) {
            _ = attempt(Place::Code("Protocol::card"), || node.card(config, now, card));
        }
    }

    fn in_force(&self) -> InForce {
        self.node().map(P::in_force).unwrap_or_default()
    }

    fn counts_by(config: &Config<P>, node: NodeId) -> Option<&Rule> {
        P::counts_by(config.own.as_ref().ok()?, node)
    }

    fn neighbours(config: &Config<P>, node: NodeId, all: NodeSet) -> NodeSet {
        config.own.as_ref().map_or(all, |config| P::neighbours(config, node, all).and(all))
    }

    fn linearizable(setup: &Setup<'_>) -> bool {
        // A defect in this function is reported by `configure`.
        attempt(Place::Code("Protocol::linearizable"), || P::linearizable(setup)).unwrap_or(false)
    }

    fn asks(count: u8) -> Op {
        P::asks(count)
    }
}

impl<P: Listed> Listed for Guarded<P> {
    const DETAILS: Details = Details { spec: Self::SPEC, properties: properties::of::<P>, ..P::DETAILS };
}

/// Ignores the guard's bookkeeping, so that the explorer only distinguishes states of the protocol.
impl<P: Protocol> PartialEq for Guarded<P> {
    fn eq(&self, other: &Self) -> bool {
        self.node() == other.node() && self.defect == other.defect
    }
}

impl<P: Protocol> Eq for Guarded<P> {}

impl<P: Protocol> Hash for Guarded<P> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.node().hash(state);
    }
}
