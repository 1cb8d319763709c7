//! A run that can be viewed at any moment.
//!
//! The *head* simulates the run once, with an observer and a trace, and stores checkpoints as it goes. The *cursor*
//! is the state being viewed. Seeking clones the nearest checkpoint and replays from there. Checkpoints are limited
//! by [`CHECKPOINTS_MAX`] and [`CHECKPOINT_BYTES_MAX`]. When either limit is reached, every other checkpoint is
//! dropped and the interval doubles. A long run therefore needs little more memory than a short one, and each seek
//! replays only a small part of it.

use super::clients::{Asks, History};
use super::frame::{Flight, Frame, NodeFrame};
use super::host::Health;
use super::memo::Memo;
use super::name::MessageName;
use super::observe::{Gathered, Nodes, Observer};
use super::plan::Plan;
use super::recorder::{PathChange, Recorder};
use super::trace::Trace;
use super::world::{Continuation, Continued, Head, World};
use crate::model::picture::Card;
use crate::model::{
    Cell, Evidence, Field, Forgery, Log, NodeId, NodeSet, PropertyWord, Protocol, Span, Spec, Standing,
    Stuck, Time, Undecided, Violation,
};
use crate::quorum::Rule;
use crate::sim::FaultSpec;
use std::cell::RefCell;
use std::sync::Arc;

/// The largest number of checkpoints kept.
pub const CHECKPOINTS_MAX: usize = 64;
/// The approximate limit of the size of all checkpoints together, in bytes.
pub const CHECKPOINT_BYTES_MAX: usize = 48 << 20;
/// The largest number of events in a run. A longer run stops there with [`Progress::TooLong`].
pub const EVENTS_MAX: u32 = 1_500_000;
/// The largest number of records in a run.
pub const RECORDS_MAX: usize = 6_000_000;
/// The maximum total number of queued events, inputs waiting at paused nodes, and unanswered requests.
pub const PENDING_MAX: usize = 50_000;

/// A position in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// After all events up to and including this time.
    Time(Time),
    /// After this number of events.
    Event(u32),
}

/// The progress of computing a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Progress {
    /// More events can be computed.
    Running,
    /// The run is computed to its end.
    Done,
    /// The run has reached a limit on its size, such as [`EVENTS_MAX`].
    TooLong,
}

/// A type-erased run of any protocol, as used by the session and the playground.
pub trait Cluster {
    /// The description of the protocol.
    fn spec(&self) -> &'static Spec;
    /// Returns the simulator's input for this run.
    fn plan(&self) -> &Plan;
    /// Returns the faults of the run, in the same order as in its plan.
    #[doc(hidden)]
    fn faults(&self) -> &[FaultSpec] {
        self.plan().interned_fault_specs()
    }
    /// Whether the protocol can change the quorum rule through its own messages.
    fn reconfigures(&self) -> bool;
    /// The quorum rule at the start.
    fn rule(&self) -> &Rule {
        &self.plan().rule
    }
    /// Simulates up to `events` more events. Expensive events are charged extra: one for each trace record, one for
    /// each 4 KB of a checkpoint, and whatever [`Observer::effort`] reports. A budget of a few thousand therefore
    /// takes a few ms in any run.
    fn advance(&mut self, events: u32) -> Progress;
    /// The time up to which the run is computed.
    fn computed(&self) -> Time;
    /// The time at which the run ends.
    fn end(&self) -> Time;
    /// Moves the end of an unfinished run to a time that it has not passed yet. The run then never finishes, so the
    /// end-of-run checks and the recovery check are skipped.
    #[doc(hidden)]
    fn extend(&mut self, _end: Time) {}
    /// Returns the trace so far.
    fn trace(&self) -> &Trace;
    /// Returns the client history so far.
    fn history(&self) -> &History;

    /// Returns the original keys and values if the run was recorded from a real system.
    #[doc(hidden)]
    fn literals(&self) -> &crate::model::Literals {
        crate::model::Literals::NONE
    }
    /// Returns the violations found so far.
    fn violations(&self) -> &[Violation];
    /// Returns the liveness deadlines missed so far.
    fn stuck(&self) -> &[Stuck];
    /// Returns the missed deadlines that are still unmet at the end of the run, each with what is missing then.
    /// Before the end, it returns all missed deadlines.
    #[doc(hidden)]
    fn overdue(&self) -> &[Stuck] {
        self.stuck()
    }
    /// Returns the longest time that the protocol is allowed to take to make progress once conditions stop changing.
    #[doc(hidden)]
    fn patience(&self) -> Span {
        Span(0)
    }
    /// Returns the periods so far in which a check was inconclusive.
    fn undecided(&self) -> &[Undecided];
    /// Returns all checked properties with their current status.
    fn standings(&self) -> Vec<Standing>;
    /// Frees a part of a run that is no longer needed, and returns whether there was one.
    #[deprecated = "drop the run"]
    fn shed(&mut self) -> bool {
        false
    }
    /// Moves the cursor to a position, or to the last one computed if that is earlier.
    fn seek(&mut self, to: Moment);
    /// Returns the event from which seeking to a position would start replaying, or `None` if this kind of run
    /// never replays.
    fn replays_from(&self, _to: Moment) -> Option<u32> {
        None
    }
    /// The position of the cursor: its time, and the number of events up to it.
    fn moment(&self) -> (Time, u32);
    /// Writes the state at the cursor into a frame.
    fn frame(&self, frame: &mut Frame);
    /// The log of a node at the cursor.
    fn log(&self, node: NodeId) -> Option<&Log>;
    /// Replaces `out` with the inspector fields of a node at the cursor.
    fn fields(&self, node: NodeId, out: &mut Vec<Field>);

    /// The other nodes that a node has links to.
    fn neighbours(&self, node: NodeId) -> NodeSet;

    /// Replaces `out` with a node's state table cells at the cursor.
    fn cells(&self, node: NodeId, out: &mut Vec<Cell>);
    /// The state of a node at the cursor.
    fn inspect(&self, node: NodeId) -> crate::model::Inspection<'_>;
    /// Returns a node's state after the last simulated event, regardless of the cursor, or `None` if the node is
    /// down then.
    fn inspect_last(&self, node: NodeId) -> Option<crate::model::Inspection<'_>>;
    /// Replaces `out` with a node's state table cells after the last simulated event.
    fn cells_last(&self, node: NodeId, out: &mut Vec<Cell>);

    /// Returns the summary of a node's state that the diagram shows beside the node at the playback cursor.
    fn card(&self, _node: NodeId) -> Card {
        Card::default()
    }

    /// The [variables](Protocol::variables) of a node at the cursor.
    fn variables(&self, _node: NodeId) -> Vec<(String, String, bool)> {
        Vec::new()
    }

    /// Returns what signed votes prove about the first fork (conflicting decisions), or `None` if the run has had
    /// no fork so far.
    fn evidence(&self) -> Option<&Evidence> {
        None
    }

    /// Whether a Byzantine node could apply this forgery to a message that is in flight at the cursor.
    fn can_forge(&self, _message: MessageName, _how: Forgery) -> bool {
        false
    }

    /// Whether any node's state has grown too large to keep simulating. See [`Protocol::is_overgrown`].
    fn is_overgrown(&self) -> bool {
        false
    }

    /// The quorums that were completed in the last few thousand events up to the cursor, in order. Empty in a run so
    /// long that its checkpoints are far apart.
    fn quorums(&self) -> Vec<Gathered> {
        Vec::new()
    }

    /// Returns a node's quorum rule after the last simulated event, taking reconfigurations and the node's group
    /// into account.
    #[doc(hidden)]
    fn rule_last(&self, _node: NodeId) -> Rule {
        self.rule().clone()
    }

    /// Returns the changes so far to what each node needs in order to acknowledge a write. A recording of a real
    /// system has none.
    #[doc(hidden)]
    fn write_paths(&self) -> &[PathChange] {
        &[]
    }

    /// Returns the state table cells that nodes held when they lost their disks.
    #[doc(hidden)]
    fn erased_cells(&self) -> &[Cell] {
        &[]
    }

    /// The kind of operations that the replicated state machine takes.
    #[doc(hidden)]
    fn asks(&self) -> Asks {
        Asks::Registers
    }

    /// Returns a copy of the latest state that can be simulated further, or `None` for a recording.
    #[doc(hidden)]
    fn continuation(&self) -> Option<Box<dyn Continuation>> {
        None
    }

    /// The state at the last event computed, for `check::resume`; `None` for a recording or a finished run.
    #[doc(hidden)]
    fn head(&mut self) -> Option<Head<'_>> {
        None
    }

    /// Stores fewer checkpoints, which speeds up a run that nobody will watch.
    #[doc(hidden)]
    fn thin_checkpoints(&mut self) {}

    /// Moves the selected unmet liveness goals to a new observer. See [`Observer::take_goals`].
    #[doc(hidden)]
    fn take_goals(
        &self,
        _is_wanted: &dyn Fn(&PropertyWord) -> bool,
        _calm: Time,
    ) -> Option<Box<dyn Observer>> {
        None
    }

    /// The cache for results about the whole run; `None` until the run is finished, and for a recording.
    #[doc(hidden)]
    fn memo(&self) -> Option<&Memo> {
        None
    }
}

/// A run of one protocol.
pub struct Timeline<P: Protocol> {
    head: World<P>,
    recorder: Recorder,
    trace: Trace,
    end: Time,
    /// Whether the run can still be extended.
    is_open: bool,
    checkpoints: Vec<World<P>>,
    /// The approximate size of each checkpoint in bytes.
    weights: Vec<usize>,
    /// The number of events between two checkpoints.
    spacing: u32,
    cursor: World<P>,
    /// The simulated time being viewed, which is at or after the last event replayed for the viewer.
    at: Time,
    gathering: RefCell<Option<QuorumReplay<P>>>,
    asks: Asks,
    memo: Option<Memo>,
}

/// A cached replay that collects quorums. It holds the event after which it started, its current state and the
/// quorums found.
type QuorumReplay<P> = (u32, World<P>, Vec<Gathered>);

const FIRST_SPACING: u32 = 256;
/// The number of events before the cursor that are searched for quorums. If checkpoints are further apart than
/// this, the search is skipped.
const QUORUMS_BACK: u32 = 4_096;
/// The number of checkpoint bytes that can be copied in about the time it takes to simulate one event.
const BYTES_PER_EVENT: usize = 4_096;

impl<P: Protocol> Timeline<P> {
    /// Creates a run that ends at `end`, without simulating it yet.
    #[must_use]
    pub fn new(
        plan: Arc<Plan>,
        config: Arc<P::Config>,
        end: Time,
        observer: Option<Box<dyn Observer>>,
    ) -> Self {
        Self::with_changes(plan, config, Arc::new([]), end, observer)
    }

    /// Like [`Self::new`], with the protocol's configuration after each planned change.
    #[must_use]
    pub fn with_changes(
        plan: Arc<Plan>,
        config: Arc<P::Config>,
        later: Arc<[Arc<P::Config>]>,
        end: Time,
        observer: Option<Box<dyn Observer>>,
    ) -> Self {
        let mut recorder = Recorder::new(observer);
        let head = World::new(plan, config, Some(&mut recorder)).with_changes(later);
        Self {
            checkpoints: vec![head.clone()],
            weights: vec![head.weight()],
            cursor: head.clone(),
            head,
            recorder,
            trace: Trace::default(),
            end,
            is_open: false,
            spacing: FIRST_SPACING,
            at: Time(0),
            gathering: RefCell::new(None),
            asks: Asks::Registers,
            memo: None,
        }
    }

    /// Sets the kind of operations that the replicated state machine takes, as returned by [`SimulatedRun::asks`].
    #[doc(hidden)]
    #[must_use]
    pub fn with_asks(self, asks: Asks) -> Self {
        Self { asks, ..self }
    }

    /// Stores a checkpoint if one is due. Returns the work this took, counted in events.
    fn checkpoint(&mut self) -> u32 {
        let weight = self.head.weight();
        while self.is_due() && !self.has_room(weight) && self.checkpoints.len() > 1 {
            every_other(&mut self.checkpoints);
            every_other(&mut self.weights);
            self.spacing *= 2;
        }
        if !self.is_due() {
            return 0;
        }
        self.head.share_logs();
        self.checkpoints.push(self.head.clone());
        self.weights.push(weight);
        (weight / BYTES_PER_EVENT) as u32
    }

    fn is_due(&self) -> bool {
        self.head.events() >= self.checkpoints.last().map_or(0, World::events) + self.spacing
    }

    fn has_room(&self, weight: usize) -> bool {
        self.checkpoints.len() < CHECKPOINTS_MAX
            && self.weights.iter().sum::<usize>() + weight <= CHECKPOINT_BYTES_MAX
    }

    fn effort(&self) -> u64 {
        self.recorder.observer.as_deref().map_or(0, Observer::effort)
    }

    /// Whether the run has reached one of the limits on its size.
    fn is_too_long(&self) -> bool {
        let head = &self.head;
        head.events() >= EVENTS_MAX
            || self.trace().records().len() >= RECORDS_MAX
            || head.scheduled() > PENDING_MAX
            // These checks are slower, so they run only periodically. The values grow little in between.
            || head.events().is_multiple_of(FIRST_SPACING)
                && (head.pending() > PENDING_MAX || self.is_overgrown())
    }

    /// The last checkpoint that satisfies a condition; the condition must hold for early checkpoints
    /// and fail for later ones.
    fn nearest(&self, early: impl Fn(&World<P>) -> bool) -> &World<P> {
        let place = self.checkpoints.partition_point(early);
        &self.checkpoints[place.saturating_sub(1)]
    }

    /// Returns the checkpoint from which to replay to `to`, or `None` if continuing from the cursor is faster.
    fn start_for(&self, to: Moment) -> Option<&World<P>> {
        let ahead = match to {
            Moment::Time(at) => self.cursor.now() <= at && self.at <= at,
            Moment::Event(event) => self.cursor.events() <= event,
        };
        let nearest = match to {
            Moment::Time(at) => self.nearest(|world| world.now() <= at),
            Moment::Event(event) => self.nearest(|world| world.events() <= event),
        };
        (!ahead || nearest.events() > self.cursor.events()).then_some(nearest)
    }
}

/// Extrapolates the run's final number of records from its rate so far.
fn expected(trace: &Trace, now: Time, end: Time) -> usize {
    let done = (now.0 as f64 / end.0 as f64).max(f64::from(trace.events()) / f64::from(EVENTS_MAX));
    ((trace.records().len() as f64 / done) as usize).min(RECORDS_MAX)
}

/// Removes every other item, but not the first.
fn every_other<T>(list: &mut Vec<T>) {
    let mut stays = false;
    list.retain(|_| {
        stays = !stays;
        stays
    });
}

impl<P: Protocol> Cluster for Timeline<P> {
    fn spec(&self) -> &'static Spec {
        P::spec_in(self.head.config())
    }

    fn plan(&self) -> &Plan {
        self.head.plan()
    }

    fn faults(&self) -> &[FaultSpec] {
        self.head.faults()
    }

    fn reconfigures(&self) -> bool {
        P::RECONFIGURES
    }

    fn advance(&mut self, events: u32) -> Progress {
        let (mut work, mut effort) = (0, self.effort());
        while work < events {
            if self.is_too_long() {
                self.memo.get_or_insert_default();
                return Progress::TooLong;
            }
            let before = self.trace().records().len();
            if !self.head.step(self.end, Some(&mut self.recorder)) {
                if !self.is_open {
                    self.recorder.end(&self.head, self.end);
                    self.memo.get_or_insert_default();
                }
                return Progress::Done;
            }
            work += P::STEP_COST + (self.trace().records().len() - before) as u32;
            let earlier = std::mem::replace(&mut effort, self.effort());
            work += effort.saturating_sub(earlier) as u32;
            if self.head.events().is_multiple_of(FIRST_SPACING) {
                work += self.checkpoint();
                if let Some(trace) = &mut self.recorder.trace {
                    trace.expect(expected(trace, self.head.now(), self.end), RECORDS_MAX);
                }
            }
        }
        Progress::Running
    }

    fn computed(&self) -> Time {
        match self.head.next_at() {
            Some(next) if next <= self.end => self.head.now(),
            _ => self.end,
        }
    }

    fn end(&self) -> Time {
        self.end
    }

    fn extend(&mut self, end: Time) {
        debug_assert!(self.memo.is_none() && self.head.now() <= end);
        (self.end, self.is_open) = (end, true);
    }

    fn trace(&self) -> &Trace {
        self.recorder.trace.as_ref().unwrap_or(&self.trace)
    }

    fn history(&self) -> &History {
        &self.recorder.history
    }

    fn violations(&self) -> &[Violation] {
        self.recorder.observer.as_deref().map_or(&[], Observer::violations)
    }

    fn stuck(&self) -> &[Stuck] {
        self.recorder.observer.as_deref().map_or(&[], Observer::stuck)
    }

    fn overdue(&self) -> &[Stuck] {
        self.recorder.observer.as_deref().map_or(&[], Observer::overdue)
    }

    fn patience(&self) -> Span {
        self.recorder.observer.as_deref().map_or(Span(0), Observer::patience)
    }

    fn undecided(&self) -> &[Undecided] {
        self.recorder.observer.as_deref().map_or(&[], Observer::undecided)
    }

    fn standings(&self) -> Vec<Standing> {
        self.recorder.observer.as_deref().map(Observer::standings).unwrap_or_default()
    }

    fn replays_from(&self, to: Moment) -> Option<u32> {
        Some(self.start_for(to).unwrap_or(&self.cursor).events())
    }

    fn seek(&mut self, to: Moment) {
        if let Some(checkpoint) = self.start_for(to) {
            self.cursor = checkpoint.clone();
        }
        let last = self.head.events();
        match to {
            Moment::Time(at) => {
                self.at = at.min(self.computed());
                while self.cursor.events() < last && self.cursor.step(self.at, None) {}
            }
            Moment::Event(event) => {
                let event = event.min(last);
                while self.cursor.events() < event && self.cursor.step(self.end, None) {}
                self.at = self.cursor.now();
            }
        }
    }

    fn moment(&self) -> (Time, u32) {
        (self.at, self.cursor.events())
    }

    fn frame(&self, frame: &mut Frame) {
        let world = &self.cursor;
        frame.at = self.at;
        frame.event = world.events();
        frame.nodes.clear();
        for node in NodeId::all(world.count()) {
            let seen = world.inspect(node);
            let identity = world.plan().rule.identity(node);
            let differs =
                !world.plan().changes.is_empty() || P::counts_by(world.config(), identity).is_some();
            let rule = differs.then(|| world.rule_of(node));
            let weight = rule.as_ref().unwrap_or(world.rule()).shown_weight(identity).0 as u8;
            let rule = rule.filter(|rule| rule != &world.plan().rule);
            let up = world.health(node) != Health::Crashed;
            let timers = self.spec().timers.iter().zip(world.timers(node)).enumerate();
            let shown = timers.filter(|(_, (word, timer))| word.shown && timer.armed);
            frame.nodes.push(NodeFrame {
                id: node,
                weight,
                rule,
                health: world.health(node),
                role: seen.role,
                epoch: seen.epoch,
                leads: seen.leads && up,
                last: seen.last_held().0,
                commit: seen.commit.0,
                timer: shown.map(|(code, (_, timer))| (code as u8, *timer)).next(),
                gathering: if up { world.node(node).gathering(world.config()) } else { None },
                unreachable: world.unreachable(node),
            });
        }
        frame.flights.clear();
        frame.flights.extend(world.in_flight().filter(|(envelope, _)| envelope.from != envelope.to).map(
            |(envelope, counts)| Flight {
                from: envelope.from,
                to: envelope.to,
                kind: envelope.kind,
                nth: envelope.nth,
                copy: envelope.copy,
                sent: envelope.sent,
                arrives: envelope.arrives,
                held: envelope.held,
                lost: envelope.lost,
                brief: envelope.brief,
                counts,
            },
        ));
        frame.flights.sort_by_cached_key(|flight| flight.name().packed());
        frame.flights.sort_by_cached_key(|flight| flight.sent.0);
    }

    fn log(&self, node: NodeId) -> Option<&Log> {
        self.cursor.inspect(node).log
    }

    fn fields(&self, node: NodeId, out: &mut Vec<Field>) {
        out.clear();
        self.cursor.node(node).fields(self.cursor.config(), out);
    }

    fn neighbours(&self, node: NodeId) -> NodeSet {
        let rule = &self.cursor.plan().rule;
        let (me, all) = (rule.identity(node), NodeId::all(rule.nodes()));
        let others = NodeSet::full(rule.originals()).minus(NodeSet::only(me));
        let near = P::neighbours(self.cursor.config(), me, others).or(NodeSet::only(me));
        all.filter(|other| *other != node && near.contains(rule.identity(*other))).collect()
    }

    fn cells(&self, node: NodeId, out: &mut Vec<Cell>) {
        out.clear();
        self.cursor.node(node).cells(self.cursor.config(), out);
    }

    fn card(&self, node: NodeId) -> Card {
        self.cursor.card(node, self.at)
    }

    fn variables(&self, node: NodeId) -> Vec<(String, String, bool)> {
        self.cursor.node(node).variables(self.cursor.config())
    }

    fn evidence(&self) -> Option<&Evidence> {
        self.recorder.observer.as_deref()?.evidence()
    }

    fn can_forge(&self, message: MessageName, how: Forgery) -> bool {
        self.cursor.can_forge(message, how)
    }

    fn is_overgrown(&self) -> bool {
        NodeId::all(self.head.count()).any(|node| self.head.node(node).is_overgrown())
    }

    fn quorums(&self) -> Vec<Gathered> {
        if self.spacing > QUORUMS_BACK {
            return Vec::new();
        }
        let until = self.cursor.events();
        let from = until.saturating_sub(QUORUMS_BACK);
        let start = self.nearest(|world| world.events() <= from);
        let mut replay = self.gathering.borrow_mut();
        let is_near =
            |since: u32, world: &World<P>| since <= start.events() && start.events() <= world.events();
        replay.take_if(|(since, world, _)| !is_near(*since, world));
        let (_, world, found) = replay.get_or_insert_with(|| (start.events(), start.clone(), Vec::new()));
        world.gather(until, found);
        let after = |event: u32| found.partition_point(|quorum| quorum.event <= event);
        found[after(from)..after(until)].to_vec()
    }

    fn rule_last(&self, node: NodeId) -> Rule {
        self.head.rule_of(node)
    }

    fn write_paths(&self) -> &[PathChange] {
        &self.recorder.paths
    }

    fn erased_cells(&self) -> &[Cell] {
        &self.recorder.erased_cells
    }

    fn asks(&self) -> Asks {
        self.asks
    }

    fn continuation(&self) -> Option<Box<dyn Continuation>> {
        Some(Box::new(Continued(self.head.clone(), self.computed())))
    }

    fn head(&mut self) -> Option<Head<'_>> {
        self.memo.is_none().then(|| Head::new(&mut self.head, &mut self.recorder))
    }

    fn thin_checkpoints(&mut self) {
        self.spacing = self.spacing.max(QUORUMS_BACK);
    }

    fn take_goals(&self, is_wanted: &dyn Fn(&PropertyWord) -> bool, calm: Time) -> Option<Box<dyn Observer>> {
        self.recorder.observer.as_deref()?.take_goals(is_wanted, calm)
    }

    fn memo(&self) -> Option<&Memo> {
        self.memo.as_ref()
    }

    fn inspect(&self, node: NodeId) -> crate::model::Inspection<'_> {
        self.cursor.inspect(node)
    }
    fn inspect_last(&self, node: NodeId) -> Option<crate::model::Inspection<'_>> {
        (self.head.health(node) != Health::Crashed).then(|| self.head.inspect(node))
    }

    fn cells_last(&self, node: NodeId, out: &mut Vec<Cell>) {
        out.clear();
        self.head.node(node).cells(self.head.config(), out);
    }
}
