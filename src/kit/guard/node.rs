//! A wrapper that catches defects in a node of a third-party protocol.
//!
//! Two copies of the node receive the same inputs. They can only diverge if the code is nondeterministic, for
//! example if it depends on random numbers, the iteration order of a `HashMap` or a global variable.

use super::{CallSite, Defect, properties, run_guarded};
use quorate::catalogue::{Details, Listed};
use quorate::model::picture::{Card, Layout};
use quorate::model::{
    ActiveConfiguration, CausalContext, Durable, Effect, Effects, Input, Inspection, InspectorField, Key,
    LocalTime, Message, NodeId, NodeSet, Op, Outcome, Protocol, QuorumProgress, RequestId, RoleSpec, Rule,
    Setup, Spec, StateCell, StepContext, Text, TimerKind, Weight, WritePath,
};
use std::hash::{Hash, Hasher};

/// The maximum number of consecutive steps that a node may trigger for itself without time advancing. The
/// explorer's own limit is only slightly higher.
const SELF_TRIGGERS_MAX: u32 = 900;
/// The highest slot number allowed, because properties allocate a list indexed by slot. No run has more events than
/// this.
const SLOT_MAX: u32 = quorate::sim::EVENTS_MAX;

const SELF_TRIGGER_TEXT: Text =
    text!("{place} keeps triggering itself with messages or timers, so simulated time cannot advance.");
const NONDETERMINISM_TEXT: Text = text!(
    "{place} produced different results for the same input. Look for random numbers, clocks, global \
     variables, state behind shared pointers, or iteration over a HashMap."
);
const UNDECLARED_ITEM_TEXT: Text =
    text!("{place} uses an item that is not listed under `{detail}` in the protocol's Spec.");
const UNKNOWN_NODE_TEXT: Text = text!("{place} refers to a node that is not in the cluster.");
const SLOT_TOO_LARGE_TEXT: Text = text!(
    "{place} decides a value for a slot number that is too large. Number slots consecutively from 0 or \
         1."
);
const EMPTY_TIMER_RANGE_TEXT: Text =
    text!("{place} sets a timer whose maximum delay is less than its minimum.");

/// Two copies of a node, and a copy of its disk to which each write is applied first to catch panics.
type NodeCopies<P> = ([P; 2], <P as Protocol>::Durable);

/// A node wrapper that stops the node when a defect is detected, until the node is restarted.
#[derive(Clone, Debug)]
pub(crate) struct GuardedNode<P: Protocol> {
    node_copies: Option<NodeCopies<P>>,
    defect: Option<Defect>,
    /// The time of the node's last step, and the number of consecutive self-triggered steps at that time.
    self_triggers: (LocalTime, u32),
}

/// The configuration of the wrapped protocol, or the defect that occurred while creating it.
#[derive(Clone, Debug)]
pub(crate) struct Config<P: Protocol> {
    inner: Result<P::Config, Defect>,
    node_count: usize,
}

impl<P: Protocol> GuardedNode<P> {
    /// The protocol's roles, followed by an extra role for a node that was stopped by a defect.
    const ROLES: &'static [RoleSpec] = &{
        assert!(!P::SPEC.roles.is_empty(), "`roles` in the Spec must contain at least one role");
        let mut roles = [RoleSpec { id: "defective", name: text!("stopped by an error"), rank: 0 }; 256];
        roles.split_at_mut(P::SPEC.roles.len()).0.copy_from_slice(P::SPEC.roles);
        roles
    };

    fn node(&self) -> Option<&P> {
        self.node_copies.as_ref().map(|([node, _], _)| node)
    }

    fn node_and_config<'a>(&'a self, config: &'a Config<P>) -> Option<(&'a P, &'a P::Config)> {
        self.node().zip(config.inner.as_ref().ok())
    }

    /// Passes an input to both copies of the node, which are compared to detect nondeterminism.
    fn handle(
        &mut self,
        input: &'static str,
        ctx: &mut StepContext<'_, Self>,
        step: impl Fn(&mut P, &mut StepContext<'_, P>),
    ) {
        let Some(copies) = self.node_copies.take() else { return };
        self.store_step_result(step_both_copies(copies, input, ctx, |mut node, ctx| {
            step(&mut node, ctx);
            node
        }));
    }

    fn store_step_result(&mut self, copies: Result<NodeCopies<P>, Defect>) {
        self.defect = copies.as_ref().err().cloned();
        self.node_copies = copies.ok();
    }
}

/// Runs an input handler on both copies of a node, and checks that their states and effects are equal and valid.
/// The effects are only emitted if no defect is found.
fn step_both_copies<P: Protocol, Before>(
    ([one, other], mut disk): ([Before; 2], P::Durable),
    input: &'static str,
    ctx: &mut StepContext<'_, GuardedNode<P>>,
    step: impl Fn(Before, &mut StepContext<'_, P>) -> P,
) -> Result<NodeCopies<P>, Defect> {
    let (me, now, nodes) = (ctx.me, ctx.now, ctx.config.node_count);
    let (place, config) = (CallSite::Node(me, input), ctx.config.inner.as_ref().map_err(Defect::clone)?);
    // These buffers are declared outside the closure so that they are freed after a trap. An infinite loop may have
    // made them very large.
    let (mut effects, mut copy_effects) = (Effects::default(), Effects::default());
    let copies = run_guarded(place, || {
        let node = step(one, &mut StepContext { me, config, now, out: &mut effects });
        let twin = step(other, &mut StepContext { me, config, now, out: &mut copy_effects });
        let (first, second) = (effects.as_slice(), copy_effects.as_slice());
        let is_same =
            node == twin && first.len() == second.len() && first.iter().zip(second).all(effects_equal);
        let validation = require(is_same, NONDETERMINISM_TEXT)
            .and_then(|()| first.iter().try_for_each(|effect| validate_effect(effect, &mut disk, nodes)))
            .and_then(|()| validate_state(&node, config, now, nodes));
        validation.map(|()| ([node, twin], disk))
    })?
    .map_err(|(sentence, detail)| place.defect(sentence, detail))?;
    effects.drain().for_each(|effect| ctx.out.push(wrap_effect(effect)));
    Ok(copies)
}

/// The result of validating a node's state or effect. An error contains a message template and the text for its
/// `{detail}` placeholder.
type ValidationResult = Result<(), (Text, &'static str)>;

fn require(holds: bool, otherwise: Text) -> ValidationResult {
    if holds { Ok(()) } else { Err((otherwise, "")) }
}

fn check_declared<T>(code: u8, table: &[T], name: &'static str) -> ValidationResult {
    table.get(usize::from(code)).map(|_| ()).ok_or((UNDECLARED_ITEM_TEXT, name))
}

/// Validates an effect. Also calls the functions that the simulator will later call unguarded, so that any panic is
/// caught here.
fn validate_effect<P: Protocol>(effect: &Effect<P>, disk: &mut P::Durable, nodes: usize) -> ValidationResult {
    match effect {
        Effect::Send { to, message } => {
            let _ = (message.promises(), message.bulk());
            require(to.index() < nodes, UNKNOWN_NODE_TEXT)?;
            check_declared(message.brief().code, P::SPEC.messages, "messages")
        }
        Effect::SetTimer { timer, range } => {
            require(range.least <= range.most, EMPTY_TIMER_RANGE_TEXT)?;
            check_declared(timer.code(), P::SPEC.timers, "timers")
        }
        Effect::Persist(write) => {
            disk.apply(write);
            let _ = (disk.weight(), disk.accepted(), disk.held(), disk.accesses());
            Ok(())
        }
        Effect::Decide { slot, .. } => require(slot.0 <= SLOT_MAX, SLOT_TOO_LARGE_TEXT),
        Effect::CancelTimer(timer) => check_declared(timer.code(), P::SPEC.timers, "timers"),
        Effect::Because(rule) => check_declared(rule.code, P::SPEC.rules, "rules"),
        Effect::Reply { outcome: Outcome::Redirect(Some(to)), .. } => {
            require(to.index() < nodes, UNKNOWN_NODE_TEXT)
        }
        Effect::Reply { .. } => Ok(()),
    }
}

/// Validates a node's state. Also calls the functions that the diagram will later call unguarded, so that any panic
/// is caught here.
fn validate_state<P: Protocol>(
    node: &P,
    config: &P::Config,
    now: LocalTime,
    nodes: usize,
) -> ValidationResult {
    node.fields(config, &mut Vec::new());
    node.cells(config, &mut Vec::new());
    node.card(config, now, &mut Card::default());
    node.in_force();
    if let Some(QuorumProgress { phase, yes, no, .. }) = node.gathering(config) {
        check_declared(phase, P::SPEC.phases, "phases")?;
        require(yes.or(no).minus(NodeSet::full(nodes)).is_empty(), UNKNOWN_NODE_TEXT)?;
    }
    check_declared(node.inspect().role, P::SPEC.roles, "roles")
}

/// Returns whether two effects are equal. Disk writes cannot be compared, but any difference appears in the node's
/// in-memory copy of its durable state.
fn effects_equal<P: Protocol>(pair: (&Effect<P>, &Effect<P>)) -> bool {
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

fn wrap_effect<P: Protocol>(effect: Effect<P>) -> Effect<GuardedNode<P>> {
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

impl<P: Protocol> Protocol for GuardedNode<P> {
    type Message = P::Message;
    type Timer = P::Timer;
    type Durable = P::Durable;
    type Config = Config<P>;

    const SPEC: &'static Spec = &Spec { roles: Self::ROLES.split_at(P::SPEC.roles.len() + 1).0, ..*P::SPEC };
    const RETRIES: bool = P::RETRIES;
    const BY_QUORUM: bool = P::BY_QUORUM;
    const RECONFIGURES: bool = P::RECONFIGURES;

    fn configure(setup: &Setup<'_>) -> Config<P> {
        let node_count = setup.rule.nodes();
        let inner = run_guarded(CallSite::Function("Protocol::configure"), || {
            let config = P::configure(setup);
            P::linearizable(setup);
            // These functions are later called unguarded, so catch their panics now.
            P::vouchers(&config);
            for node in NodeId::all(node_count) {
                P::counts_by(&config, node);
                P::neighbours(&config, node, NodeSet::full(node_count).minus(NodeSet::only(node)));
            }
            config
        });
        Config { inner, node_count }
    }

    fn plan(config: &mut Config<P>, changes: &[Rule]) {
        config.inner = config.inner.clone().and_then(|mut own| {
            run_guarded(CallSite::Function("Protocol::plan"), move || {
                P::plan(&mut own, changes);
                own
            })
        });
    }

    fn boot(durable: P::Durable, ctx: &mut StepContext<'_, Self>) -> Self {
        let mut node = Self { node_copies: None, defect: None, self_triggers: (ctx.now, 0) };
        node.store_step_result(step_both_copies(
            ([durable.clone(), durable.clone()], durable),
            "boot",
            ctx,
            P::boot,
        ));
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_, Self>) {
        let (name, is_own, input) = match input {
            Input::Message { from, message } => {
                let word = P::SPEC.messages[usize::from(message.brief().code)];
                (word.name, from == ctx.me, Input::Message { from, message })
            }
            Input::Timer(timer) => {
                (P::SPEC.timers[usize::from(timer.code())].name, true, Input::Timer(timer))
            }
            Input::Request { id, op } => ("Request", false, Input::Request { id, op }),
        };
        self.self_triggers =
            (ctx.now, if is_own && self.self_triggers.0 == ctx.now { self.self_triggers.1 + 1 } else { 0 });
        if self.self_triggers.1 > SELF_TRIGGERS_MAX {
            self.store_step_result(Err(CallSite::Node(ctx.me, name).defect(SELF_TRIGGER_TEXT, "")));
        }
        self.handle(name, ctx, |node, ctx| node.step(input.clone(), ctx));
    }

    fn asked(
        &mut self,
        id: RequestId,
        op: Op,
        context: Option<&CausalContext>,
        ctx: &mut StepContext<'_, Self>,
    ) {
        self.handle("Request", ctx, |node, ctx| node.asked(id, op, context, ctx));
    }

    fn lead(&mut self, ctx: &mut StepContext<'_, Self>) {
        self.handle("lead", ctx, P::lead);
    }

    fn leave(&mut self, ctx: &mut StepContext<'_, Self>) {
        self.handle("leave", ctx, P::leave);
    }

    fn become_twin(&mut self, ctx: &mut StepContext<'_, Self>) {
        self.handle("become_twin", ctx, P::become_twin);
    }

    fn vouchers(config: &Config<P>) -> Weight {
        config.inner.as_ref().map_or(Weight(0), P::vouchers)
    }

    fn write_path(&self, config: &Config<P>, me: NodeId, key: Key, now: LocalTime) -> WritePath {
        let Some((node, config)) = self.node_and_config(config) else { return WritePath::NON_SERVER };
        run_guarded(CallSite::Function("Protocol::write_path"), || node.write_path(config, me, key, now))
            .unwrap_or(WritePath::QUORUM)
    }

    fn inspect(&self) -> Inspection<'_> {
        let (role, defect) = (P::SPEC.roles.len() as u8, self.defect.as_deref());
        self.node().map_or(Inspection { role, defect, ..Inspection::default() }, P::inspect)
    }

    fn gathering(&self, config: &Config<P>) -> Option<QuorumProgress> {
        self.node_and_config(config).and_then(|(node, config)| node.gathering(config))
    }

    fn awaits(&self, message: &P::Message) -> Option<bool> {
        self.node()?.awaits(message)
    }

    fn is_overgrown(&self) -> bool {
        self.node().is_some_and(P::is_overgrown)
    }

    fn fields(&self, config: &Config<P>, out: &mut Vec<InspectorField>) {
        if let Some((node, config)) = self.node_and_config(config) {
            node.fields(config, out);
        }
    }

    fn cells(&self, config: &Config<P>, out: &mut Vec<StateCell>) {
        if let Some((node, config)) = self.node_and_config(config) {
            node.cells(config, out);
        }
    }

    fn layout(config: &Config<P>) -> Layout {
        let own = config.inner.as_ref().ok();
        own.and_then(|own| run_guarded(CallSite::Function("Protocol::layout"), || P::layout(own)).ok())
            .unwrap_or_default()
    }

    fn card(&self, config: &Config<P>, now: LocalTime, card: &mut Card) {
        // `card` depends on the time, so it can fail now even though it succeeded after the node's last step.
        if let Some((node, config)) = self.node_and_config(config) {
            _ = run_guarded(CallSite::Function("Protocol::card"), || node.card(config, now, card));
        }
    }

    fn in_force(&self) -> ActiveConfiguration {
        self.node().map(P::in_force).unwrap_or_default()
    }

    fn counts_by(config: &Config<P>, node: NodeId) -> Option<&Rule> {
        P::counts_by(config.inner.as_ref().ok()?, node)
    }

    fn neighbours(config: &Config<P>, node: NodeId, all: NodeSet) -> NodeSet {
        config.inner.as_ref().map_or(all, |config| P::neighbours(config, node, all).and(all))
    }

    fn linearizable(setup: &Setup<'_>) -> bool {
        // A defect in this function is reported by `configure`.
        run_guarded(CallSite::Function("Protocol::linearizable"), || P::linearizable(setup)).unwrap_or(false)
    }

    fn asks(count: u8) -> Op {
        P::asks(count)
    }
}

impl<P: Listed> Listed for GuardedNode<P> {
    const DETAILS: Details =
        Details { spec: Self::SPEC, properties: properties::guarded_properties::<P>, ..P::DETAILS };
}

/// Ignores the guard's bookkeeping, so that the explorer only distinguishes states of the protocol.
impl<P: Protocol> PartialEq for GuardedNode<P> {
    fn eq(&self, other: &Self) -> bool {
        self.node() == other.node() && self.defect == other.defect
    }
}

impl<P: Protocol> Eq for GuardedNode<P> {}

impl<P: Protocol> Hash for GuardedNode<P> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.node().hash(state);
    }
}
