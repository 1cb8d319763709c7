//! A run that can be viewed at any moment.
//!
//! The *head* simulates the run once, with an observer and a trace, and stores checkpoints as it goes. The *cursor*
//! is the state being viewed. Seeking clones the nearest checkpoint and replays from there. Checkpoints are limited
//! by [`CHECKPOINTS_MAX`] and [`CHECKPOINT_BYTES_MAX`]. When either limit is reached, every other checkpoint is
//! dropped and the interval doubles. A long run therefore needs little more memory than a short one, and each seek
//! replays only a small part of it.

use super::clients::{History, WorkloadKind};
use super::frame::{Frame, InFlightMessage, NodeFrame};
use super::host::Health;
use super::memo::RunResultCache;
use super::message_name::MessageName;
use super::observe::{CompletedQuorum, Nodes, Observer};
use super::plan::Plan;
use super::recorder::{HeldSignature, Recorder, WritePathChange};
use super::trace::Trace;
use super::world::{ContinuedWorld, LatestRunState, RunContinuation, World};
use crate::model::picture::Card;
use crate::model::{
    Forgery, ForkEvidence, InconclusivePeriod, InspectorField, Log, MissedDeadline, NodeId, NodeSet,
    PropertyResult, PropertySpec, Protocol, Span, Spec, StateCell, Time, Violation,
};
use crate::quorum::Rule;
use crate::sim::Fault;
use std::cell::RefCell;
use std::sync::Arc;

/// The largest number of checkpoints kept.
const CHECKPOINTS_MAX: usize = 64;
/// The approximate limit of the size of all checkpoints together, in bytes.
const CHECKPOINT_BYTES_MAX: usize = 48 << 20;
/// The largest number of events in a run. A longer run stops there with [`Progress::TooLong`].
pub const EVENTS_MAX: u32 = 1_500_000;
/// The largest number of records in a run.
pub const RECORDS_MAX: usize = 6_000_000;
/// The maximum total number of queued events, inputs waiting at paused nodes, and unanswered requests.
pub const PENDING_WORK_ITEMS_MAX: usize = 50_000;

/// A position in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunPosition {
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
pub trait SimulatedRun {
    /// The description of the protocol.
    fn spec(&self) -> &'static Spec;
    /// Returns the simulator's input for this run.
    fn plan(&self) -> &Plan;
    /// Returns the faults [as they take effect](Plan::effective_faults), in the same order as in the plan.
    fn faults(&self) -> &[Fault];
    /// Returns the nodes on which a disk stall has no effect.
    fn diskless_nodes(&self) -> NodeSet {
        NodeSet::EMPTY
    }
    /// Returns whether a stall blocks the disk writes of `node` at time `at`.
    fn has_stalled_writes(&self, node: NodeId, at: Time) -> bool {
        !self.diskless_nodes().contains(node) && self.faults().iter().any(|fault| fault.stalls_disk(node, at))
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
    fn extend(&mut self, _end: Time) {}
    /// Returns the trace so far.
    fn trace(&self) -> &Trace;
    /// Returns the client history so far.
    fn history(&self) -> &History;

    /// Returns the original keys and values if the run was recorded from a real system.
    fn literals(&self) -> &crate::model::KeyValueLiterals {
        crate::model::KeyValueLiterals::NONE
    }
    /// Returns the violations found so far.
    fn violations(&self) -> &[Violation];
    /// Returns the liveness deadlines missed so far.
    fn stuck(&self) -> &[MissedDeadline];
    /// Returns the missed deadlines that are still unmet at the end of the run, each with what is missing then.
    /// Before the end, it returns all missed deadlines.
    fn overdue(&self) -> &[MissedDeadline] {
        self.stuck()
    }
    /// Returns the longest time that the protocol is allowed to take to make progress once conditions stop changing.
    fn patience(&self) -> Span {
        Span(0)
    }
    /// Returns the periods so far in which a check was inconclusive.
    fn undecided(&self) -> &[InconclusivePeriod];
    /// Returns all checked properties with their current status.
    fn standings(&self) -> Vec<PropertyResult>;
    /// Moves the cursor to a position, or to the last one computed if that is earlier.
    fn seek(&mut self, to: RunPosition);
    /// Returns the event from which seeking to a position would start replaying, or `None` if this kind of run
    /// never replays.
    fn replays_from(&self, _to: RunPosition) -> Option<u32> {
        None
    }
    /// The position of the cursor: its time, and the number of events up to it.
    fn moment(&self) -> (Time, u32);
    /// Writes the state at the cursor into a frame.
    fn frame(&self, frame: &mut Frame);
    /// The log of a node at the cursor.
    fn log(&self, node: NodeId) -> Option<&Log>;
    /// Replaces `out` with the inspector fields of a node at the cursor.
    fn fields(&self, node: NodeId, out: &mut Vec<InspectorField>);

    /// The other nodes that a node has links to.
    fn neighbours(&self, node: NodeId) -> NodeSet;

    /// Replaces `out` with a node's state table cells at the cursor.
    fn cells(&self, node: NodeId, out: &mut Vec<StateCell>);
    /// The state of a node at the cursor.
    fn inspect(&self, node: NodeId) -> crate::model::Inspection<'_>;
    /// Returns a node's state after the last simulated event, regardless of the cursor, or `None` if the node is
    /// down then.
    fn inspect_last(&self, node: NodeId) -> Option<crate::model::Inspection<'_>>;
    /// Replaces `out` with a node's state table cells after the last simulated event.
    fn cells_last(&self, node: NodeId, out: &mut Vec<StateCell>);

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
    fn evidence(&self) -> Option<&ForkEvidence> {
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
    fn quorums(&self) -> Vec<CompletedQuorum> {
        Vec::new()
    }

    /// Returns a node's quorum rule after the last simulated event, taking reconfigurations and the node's group
    /// into account.
    fn rule_last(&self, _node: NodeId) -> Rule {
        self.rule().clone()
    }

    /// Returns the changes so far to what each node needs in order to acknowledge a write. A recording of a real
    /// system has none.
    fn write_paths(&self) -> &[WritePathChange] {
        &[]
    }

    /// Returns the signatures that a node has obtained so far, sorted by slot.
    fn signatures(&self, _node: NodeId) -> &[HeldSignature] {
        &[]
    }

    /// Returns the state table cells that nodes held when they lost their disks.
    fn erased_cells(&self) -> &[StateCell] {
        &[]
    }

    /// The kind of operations that the replicated state machine takes.
    fn asks(&self) -> WorkloadKind {
        WorkloadKind::Registers
    }

    /// Returns a copy of the latest state that can be simulated further, or `None` for a recording.
    fn continuation(&self) -> Option<Box<dyn RunContinuation>> {
        None
    }

    /// The state at the last event computed, for `check::resume`; `None` for a recording or a finished run.
    fn head(&mut self) -> Option<LatestRunState<'_>> {
        None
    }

    /// Stores fewer checkpoints, which speeds up a run that nobody will watch.
    fn thin_checkpoints(&mut self) {}

    /// Moves the selected unmet liveness goals to a new observer. See [`Observer::take_goals`].
    fn take_goals(
        &self,
        _is_wanted: &dyn Fn(&PropertySpec) -> bool,
        _calm: Time,
    ) -> Option<Box<dyn Observer>> {
        None
    }

    /// The cache for results about the whole run; `None` until the run is finished, and for a recording.
    fn memo(&self) -> Option<&RunResultCache> {
        None
    }
}

/// A run of one protocol.
pub struct Timeline<P: Protocol> {
    latest_world: World<P>,
    recorder: Recorder,
    empty_trace: Trace,
    end: Time,
    /// Whether the run can still be extended.
    is_extendable: bool,
    checkpoints: Vec<World<P>>,
    /// The approximate size of each checkpoint in bytes.
    checkpoint_bytes: Vec<usize>,
    /// The number of events between two checkpoints.
    events_per_checkpoint: u32,
    viewed_world: World<P>,
    /// The simulated time being viewed, which is at or after the last event replayed for the viewer.
    cursor_time: Time,
    quorum_replay: RefCell<Option<QuorumReplay<P>>>,
    workload_kind: WorkloadKind,
    result_cache: Option<RunResultCache>,
}

/// A cached replay that collects quorums. It holds the event after which it started, its current state and the
/// quorums found.
type QuorumReplay<P> = (u32, World<P>, Vec<CompletedQuorum>);

const INITIAL_EVENTS_PER_CHECKPOINT: u32 = 256;
/// The number of events before the cursor that are searched for quorums. If checkpoints are further apart than
/// this, the search is skipped.
const QUORUM_LOOKBACK_EVENTS: u32 = 4_096;
/// The number of checkpoint bytes that can be copied in about the time it takes to simulate one event.
const COPIED_BYTES_PER_EVENT: usize = 4_096;

impl<P: Protocol> Timeline<P> {
    /// Creates a run that ends at `end`, without simulating it yet. `later` has the protocol's configuration after each
    /// planned change.
    #[must_use]
    pub fn new(
        plan: Arc<Plan>,
        config: Arc<P::Config>,
        later: Arc<[Arc<P::Config>]>,
        end: Time,
        observer: Option<Box<dyn Observer>>,
    ) -> Self {
        let mut recorder = Recorder::new(observer);
        let latest_world = World::new(plan, config, Some(&mut recorder)).with_changes(later);
        Self {
            checkpoints: vec![latest_world.clone()],
            checkpoint_bytes: vec![latest_world.approx_bytes()],
            viewed_world: latest_world.clone(),
            latest_world,
            recorder,
            empty_trace: Trace::default(),
            end,
            is_extendable: false,
            events_per_checkpoint: INITIAL_EVENTS_PER_CHECKPOINT,
            cursor_time: Time(0),
            quorum_replay: RefCell::new(None),
            workload_kind: WorkloadKind::Registers,
            result_cache: None,
        }
    }

    /// Sets the kind of operations that the replicated state machine takes, as returned by [`SimulatedRun::asks`].
    #[must_use]
    pub fn with_workload_kind(self, workload_kind: WorkloadKind) -> Self {
        Self { workload_kind, ..self }
    }

    /// Stores a checkpoint if one is due. Returns the work this took, counted in events.
    fn maybe_checkpoint(&mut self) -> u32 {
        let weight = self.latest_world.approx_bytes();
        while self.is_checkpoint_due() && !self.has_room_for_checkpoint(weight) && self.checkpoints.len() > 1
        {
            drop_every_other(&mut self.checkpoints);
            drop_every_other(&mut self.checkpoint_bytes);
            self.events_per_checkpoint *= 2;
        }
        if !self.is_checkpoint_due() {
            return 0;
        }
        self.latest_world.share_log_memory();
        self.checkpoints.push(self.latest_world.clone());
        self.checkpoint_bytes.push(weight);
        (weight / COPIED_BYTES_PER_EVENT) as u32
    }

    fn is_checkpoint_due(&self) -> bool {
        self.latest_world.events()
            >= self.checkpoints.last().map_or(0, World::events) + self.events_per_checkpoint
    }

    fn has_room_for_checkpoint(&self, weight: usize) -> bool {
        self.checkpoints.len() < CHECKPOINTS_MAX
            && self.checkpoint_bytes.iter().sum::<usize>() + weight <= CHECKPOINT_BYTES_MAX
    }

    fn observer_effort(&self) -> u64 {
        self.recorder.observer.as_deref().map_or(0, Observer::effort)
    }

    /// Whether the run has reached one of the limits on its size.
    fn is_too_long(&self) -> bool {
        let head = &self.latest_world;
        head.events() >= EVENTS_MAX
            || self.trace().records().len() >= RECORDS_MAX
            || head.scheduled() > PENDING_WORK_ITEMS_MAX
            // These checks are slower, so they run only periodically. The values grow little in between.
            || head.events().is_multiple_of(INITIAL_EVENTS_PER_CHECKPOINT)
                && (head.pending() > PENDING_WORK_ITEMS_MAX || self.is_overgrown())
    }

    /// The last checkpoint that satisfies a condition; the condition must hold for early checkpoints
    /// and fail for later ones.
    fn last_checkpoint_where(&self, early: impl Fn(&World<P>) -> bool) -> &World<P> {
        let place = self.checkpoints.partition_point(early);
        &self.checkpoints[place.saturating_sub(1)]
    }

    /// Returns the checkpoint from which to replay to `to`, or `None` if continuing from the cursor is faster.
    fn checkpoint_for_seek(&self, to: RunPosition) -> Option<&World<P>> {
        let ahead = match to {
            RunPosition::Time(at) => self.viewed_world.now() <= at && self.cursor_time <= at,
            RunPosition::Event(event) => self.viewed_world.events() <= event,
        };
        let nearest = match to {
            RunPosition::Time(at) => self.last_checkpoint_where(|world| world.now() <= at),
            RunPosition::Event(event) => self.last_checkpoint_where(|world| world.events() <= event),
        };
        (!ahead || nearest.events() > self.viewed_world.events()).then_some(nearest)
    }
}

/// Extrapolates the run's final number of records from its rate so far.
fn estimate_final_record_count(trace: &Trace, now: Time, end: Time) -> usize {
    let done = (now.0 as f64 / end.0 as f64).max(f64::from(trace.events()) / f64::from(EVENTS_MAX));
    ((trace.records().len() as f64 / done) as usize).min(RECORDS_MAX)
}

/// Removes every other item, but not the first.
fn drop_every_other<T>(list: &mut Vec<T>) {
    let mut stays = false;
    list.retain(|_| {
        stays = !stays;
        stays
    });
}

impl<P: Protocol> SimulatedRun for Timeline<P> {
    fn spec(&self) -> &'static Spec {
        P::spec_in(self.latest_world.config())
    }

    fn plan(&self) -> &Plan {
        self.latest_world.plan()
    }

    fn faults(&self) -> &[Fault] {
        self.latest_world.faults()
    }

    fn diskless_nodes(&self) -> NodeSet {
        self.latest_world.diskless_nodes()
    }

    fn reconfigures(&self) -> bool {
        P::RECONFIGURES
    }

    fn advance(&mut self, events: u32) -> Progress {
        let (mut work, mut effort) = (0, self.observer_effort());
        while work < events {
            if self.is_too_long() {
                self.result_cache.get_or_insert_default();
                return Progress::TooLong;
            }
            let before = self.trace().records().len();
            if !self.latest_world.step(self.end, Some(&mut self.recorder)) {
                if !self.is_extendable {
                    self.recorder.notify_run_ended(&self.latest_world, self.end);
                    self.result_cache.get_or_insert_default();
                }
                return Progress::Done;
            }
            work += P::STEP_COST + (self.trace().records().len() - before) as u32;
            let earlier = std::mem::replace(&mut effort, self.observer_effort());
            work += effort.saturating_sub(earlier) as u32;
            if self.latest_world.events().is_multiple_of(INITIAL_EVENTS_PER_CHECKPOINT) {
                work += self.maybe_checkpoint();
                if let Some(trace) = &mut self.recorder.trace {
                    trace.reserve_for_expected(
                        estimate_final_record_count(trace, self.latest_world.now(), self.end),
                        RECORDS_MAX,
                    );
                }
            }
        }
        Progress::Running
    }

    fn computed(&self) -> Time {
        match self.latest_world.next_at() {
            Some(next) if next <= self.end => self.latest_world.now(),
            _ => self.end,
        }
    }

    fn end(&self) -> Time {
        self.end
    }

    fn extend(&mut self, end: Time) {
        debug_assert!(self.result_cache.is_none() && self.latest_world.now() <= end);
        (self.end, self.is_extendable) = (end, true);
    }

    fn trace(&self) -> &Trace {
        self.recorder.trace.as_ref().unwrap_or(&self.empty_trace)
    }

    fn history(&self) -> &History {
        &self.recorder.history
    }

    fn violations(&self) -> &[Violation] {
        self.recorder.observer.as_deref().map_or(&[], Observer::violations)
    }

    fn stuck(&self) -> &[MissedDeadline] {
        self.recorder.observer.as_deref().map_or(&[], Observer::stuck)
    }

    fn overdue(&self) -> &[MissedDeadline] {
        self.recorder.observer.as_deref().map_or(&[], Observer::overdue)
    }

    fn patience(&self) -> Span {
        self.recorder.observer.as_deref().map_or(Span(0), Observer::patience)
    }

    fn undecided(&self) -> &[InconclusivePeriod] {
        self.recorder.observer.as_deref().map_or(&[], Observer::undecided)
    }

    fn standings(&self) -> Vec<PropertyResult> {
        self.recorder.observer.as_deref().map(Observer::standings).unwrap_or_default()
    }

    fn replays_from(&self, to: RunPosition) -> Option<u32> {
        Some(self.checkpoint_for_seek(to).unwrap_or(&self.viewed_world).events())
    }

    fn seek(&mut self, to: RunPosition) {
        if let Some(checkpoint) = self.checkpoint_for_seek(to) {
            self.viewed_world = checkpoint.clone();
        }
        let last = self.latest_world.events();
        match to {
            RunPosition::Time(at) => {
                self.cursor_time = at.min(self.computed());
                while self.viewed_world.events() < last && self.viewed_world.step(self.cursor_time, None) {}
            }
            RunPosition::Event(event) => {
                let event = event.min(last);
                while self.viewed_world.events() < event && self.viewed_world.step(self.end, None) {}
                self.cursor_time = self.viewed_world.now();
            }
        }
    }

    fn moment(&self) -> (Time, u32) {
        (self.cursor_time, self.viewed_world.events())
    }

    fn frame(&self, frame: &mut Frame) {
        let world = &self.viewed_world;
        frame.at = self.cursor_time;
        frame.event = world.events();
        frame.nodes.clear();
        for node in NodeId::all(world.count()) {
            let inspection = world.inspect(node);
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
                role: inspection.role,
                epoch: inspection.epoch,
                leads: inspection.leads && up,
                last: inspection.last_held().0,
                commit: inspection.commit.0,
                timer: shown.map(|(code, (_, timer))| (code as u8, *timer)).next(),
                gathering: if up { world.node(node).gathering(world.config()) } else { None },
                unreachable: world.unreachable(node),
            });
        }
        frame.flights.clear();
        frame.flights.extend(world.in_flight().filter(|(envelope, _)| envelope.from != envelope.to).map(
            |(envelope, counts)| InFlightMessage {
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
        self.viewed_world.inspect(node).log
    }

    fn fields(&self, node: NodeId, out: &mut Vec<InspectorField>) {
        out.clear();
        self.viewed_world.node(node).fields(self.viewed_world.config(), out);
    }

    fn neighbours(&self, node: NodeId) -> NodeSet {
        let rule = &self.viewed_world.plan().rule;
        let (me, all) = (rule.identity(node), NodeId::all(rule.nodes()));
        let others = NodeSet::full(rule.originals()).minus(NodeSet::only(me));
        let near = P::neighbours(self.viewed_world.config(), me, others).or(NodeSet::only(me));
        all.filter(|other| *other != node && near.contains(rule.identity(*other))).collect()
    }

    fn cells(&self, node: NodeId, out: &mut Vec<StateCell>) {
        out.clear();
        self.viewed_world.node(node).cells(self.viewed_world.config(), out);
    }

    fn card(&self, node: NodeId) -> Card {
        self.viewed_world.node_card(node, self.cursor_time)
    }

    fn variables(&self, node: NodeId) -> Vec<(String, String, bool)> {
        self.viewed_world.node(node).variables(self.viewed_world.config())
    }

    fn evidence(&self) -> Option<&ForkEvidence> {
        self.recorder.observer.as_deref()?.evidence()
    }

    fn can_forge(&self, message: MessageName, how: Forgery) -> bool {
        self.viewed_world.can_forge(message, how)
    }

    fn is_overgrown(&self) -> bool {
        NodeId::all(self.latest_world.count()).any(|node| self.latest_world.node(node).is_overgrown())
    }

    fn quorums(&self) -> Vec<CompletedQuorum> {
        if self.events_per_checkpoint > QUORUM_LOOKBACK_EVENTS {
            return Vec::new();
        }
        let until = self.viewed_world.events();
        let from = until.saturating_sub(QUORUM_LOOKBACK_EVENTS);
        let start = self.last_checkpoint_where(|world| world.events() <= from);
        let mut replay = self.quorum_replay.borrow_mut();
        let is_near =
            |since: u32, world: &World<P>| since <= start.events() && start.events() <= world.events();
        replay.take_if(|(since, world, _)| !is_near(*since, world));
        let (_, world, found) = replay.get_or_insert_with(|| (start.events(), start.clone(), Vec::new()));
        world.collect_quorums_until(until, found);
        let after = |event: u32| found.partition_point(|quorum| quorum.event <= event);
        found[after(from)..after(until)].to_vec()
    }

    fn rule_last(&self, node: NodeId) -> Rule {
        self.latest_world.rule_of(node)
    }

    fn write_paths(&self) -> &[WritePathChange] {
        &self.recorder.write_path_changes
    }

    fn signatures(&self, node: NodeId) -> &[HeldSignature] {
        self.recorder.signatures.get(node.index()).map_or(&[], Vec::as_slice)
    }

    fn erased_cells(&self) -> &[StateCell] {
        &self.recorder.state_lost_with_disks
    }

    fn asks(&self) -> WorkloadKind {
        self.workload_kind
    }

    fn continuation(&self) -> Option<Box<dyn RunContinuation>> {
        Some(Box::new(ContinuedWorld(self.latest_world.clone(), self.computed())))
    }

    fn head(&mut self) -> Option<LatestRunState<'_>> {
        self.result_cache.is_none().then(|| LatestRunState::new(&mut self.latest_world, &mut self.recorder))
    }

    fn thin_checkpoints(&mut self) {
        self.events_per_checkpoint = self.events_per_checkpoint.max(QUORUM_LOOKBACK_EVENTS);
    }

    fn take_goals(
        &self,
        is_wanted: &dyn Fn(&PropertySpec) -> bool,
        recovery_start: Time,
    ) -> Option<Box<dyn Observer>> {
        self.recorder.observer.as_deref()?.take_goals(is_wanted, recovery_start)
    }

    fn memo(&self) -> Option<&RunResultCache> {
        self.result_cache.as_ref()
    }

    fn inspect(&self, node: NodeId) -> crate::model::Inspection<'_> {
        self.viewed_world.inspect(node)
    }
    fn inspect_last(&self, node: NodeId) -> Option<crate::model::Inspection<'_>> {
        (self.latest_world.health(node) != Health::Crashed).then(|| self.latest_world.inspect(node))
    }

    fn cells_last(&self, node: NodeId, out: &mut Vec<StateCell>) {
        out.clear();
        self.latest_world.node(node).cells(self.latest_world.config(), out);
    }
}
