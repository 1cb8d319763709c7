//! A sentinel: it watches the primary, agrees with the others that it is down, and if elected, promotes a replica.

use super::spec::{Down, Hello, Info, IsDown, Message, Ping, ReplicaOf, Set, Timer, Why};
use super::{RedisDiskRecord, StepContext};
use crate::failover::config::Config;
use crate::failover::disk::{Disk, Write};
use crate::failover::shipping::Shared;
use crate::model::{Ballot, Index, LocalTime, NodeId, NodeSet, Span, SpanRange};
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The number of ticks for which a reply from a server or sentinel remains valid.
const REPLY_VALIDITY_TICKS: u64 = 5;
/// The number of ticks to wait before reconfiguring a server that has the wrong role, so that news of a later
/// failover can arrive.
const RECONFIGURE_DELAY_TICKS: u64 = 8;
/// The number of ticks after which an election is abandoned.
const ELECTION_TIMEOUT_TICKS: u64 = 10;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Sentinel {
    disk: Disk<RedisDiskRecord>,
    monitor: PrimaryMonitor,
    /// Whether the next tick sends a `Hello`, which happens on every second tick.
    is_hello_due: bool,
}

/// A sentinel's monitoring state, which is reset when the primary changes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct PrimaryMonitor {
    /// When the primary last replied and reported itself as primary.
    last_alive_at: LocalTime,
    /// The time since which this sentinel has considered the primary down.
    down_since: Option<LocalTime>,
    /// The other sentinels that consider the primary down, each with the time of its reply.
    down_reports: BTreeMap<NodeId, LocalTime>,
    servers: BTreeMap<NodeId, ServerReport>,
    /// When this sentinel last began a failover or voted for another sentinel's.
    last_failover_attempt: Option<LocalTime>,
    failover: Option<FailoverStage>,
}

/// A Redis server's latest `INFO` reply, as recorded by a sentinel.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct ServerReport {
    received_at: LocalTime,
    info: Info,
    /// The time since which the server has not been following the current primary.
    misconfigured_since: Option<LocalTime>,
}

/// A failover that this sentinel has begun.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum FailoverStage {
    Electing { epoch: u32, votes: NodeSet },
    Promoting(Ballot),
}

impl Sentinel {
    pub(crate) fn boot(mut disk: Disk<RedisDiskRecord>, ctx: &mut StepContext<'_>) -> Self {
        ctx.because(Shared::Start { last: Index(0) });
        if disk.record.current_epoch == 0 {
            let first = RedisDiskRecord {
                current_epoch: 1,
                primary_and_epoch: Ballot::new(1, ctx.config.initial_primary),
                ..RedisDiskRecord::default()
            };
            ctx.persist(&mut disk, Write::Record(first));
        }
        ctx.set_timer(Timer::Tick, SpanRange { least: Span(1), most: ctx.config.settings.ticks_to_span(1) });
        Self {
            disk,
            monitor: PrimaryMonitor { last_alive_at: ctx.now, ..PrimaryMonitor::default() },
            is_hello_due: true,
        }
    }

    /// Returns the server that this sentinel considers primary and the epoch of its promotion, packed into a ballot.
    pub(crate) const fn primary_and_epoch(&self) -> Ballot {
        self.disk.record.primary_and_epoch
    }

    /// Returns whether this sentinel considers the primary down.
    pub(crate) const fn suspects_primary(&self) -> bool {
        self.monitor.down_since.is_some()
    }

    /// Returns whether a replica cannot be promoted, because its priority is 0 or it was disconnected for too long
    /// before the primary went down.
    pub(crate) fn is_ineligible_for_promotion(
        &self,
        replica: NodeId,
        config: &Config<Set>,
        now: LocalTime,
    ) -> bool {
        let tolerated =
            10 * config.settings.down_after.0 + self.monitor.down_since.map_or(0, |since| (now - since).0);
        config.priorities[replica.index()] == 0
            || self.monitor.servers.get(&replica).is_some_and(|seen| seen.info.down_for.0 > tolerated)
    }

    /// Panics if the sentinel's epochs or failover state are inconsistent.
    pub(crate) fn assert_invariants(&self, me: NodeId, config: &Config<Set>) {
        let RedisDiskRecord { current_epoch, vote, primary_and_epoch: primary, .. } = self.disk.record;
        assert!(vote.round().max(primary.round()) <= current_epoch, "knows an epoch after its current one");
        assert!(config.servers.contains(primary.node()), "monitors a node that is not a server");
        let Some(failover) = self.monitor.failover else { return };
        assert!(self.monitor.last_failover_attempt.is_some(), "a failover has no timeout");
        match failover {
            FailoverStage::Electing { epoch, votes } => {
                assert!(votes.contains(me) && epoch <= vote.round(), "is a candidate without its own vote");
                assert!(votes.minus(config.controllers).is_empty(), "counts the vote of a server");
            }
            FailoverStage::Promoting(next) => {
                assert!(next.round() > primary.round(), "promotes a replica in an old epoch");
                let replicas = config.promotable().and(config.other_servers(primary.node()));
                assert!(replicas.contains(next.node()), "promotes a server that is not eligible");
            }
        }
    }

    pub(crate) fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        if timer != Timer::Tick {
            return ctx.because(Shared::IgnoredTimer {});
        }
        let (set, config) = (&ctx.config.settings, self.primary_and_epoch());
        // Sentinels tick out of step, so that their elections seldom split the vote.
        ctx.set_timer(
            Timer::Tick,
            SpanRange { least: Span(set.ticks_to_span(1).0 * 4 / 5), most: set.ticks_to_span(1) },
        );
        ctx.because(Why::Watch {});
        ctx.broadcast(ctx.config.servers, Ping { config });
        self.is_hello_due = !self.is_hello_due;
        if !self.is_hello_due {
            self.broadcast_hello(ctx);
        }
        if self.monitor.down_since.is_none() && ctx.now - self.monitor.last_alive_at > set.down_after {
            ctx.because(Why::SubjectivelyDown { primary: config.node() });
            self.monitor.down_since = Some(ctx.now);
        }
        self.retry_or_abort_failover(ctx);
        if self.monitor.down_since.is_some() && !self.maybe_begin_failover(ctx) {
            self.broadcast_is_down_query(ctx);
        }
    }

    pub(crate) fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        match message {
            Message::Info(info) => self.on_info(ctx, from, info),
            Message::Hello(hello) => self.on_hello(ctx, from, &hello),
            Message::IsDown(question) => self.on_is_down(ctx, from, &question),
            Message::Down(answer) if answer.config.node() == self.primary_and_epoch().node() => {
                self.on_is_down_reply(ctx, from, &answer)
            }
            Message::Down(_) | Message::Ping(_) | Message::ReplicaOf(_) | Message::Shipping(_) => {
                ctx.because(Shared::Late { from });
            }
        }
    }

    fn on_info(&mut self, ctx: &mut StepContext<'_>, server: NodeId, info: Info) {
        let (config, now) = (self.primary_and_epoch(), ctx.now);
        ctx.because(Why::NoteReport { from: server });
        if let Some(FailoverStage::Promoting(next)) = self.monitor.failover
            && next.node() == server
            && info.primary == server
        {
            self.switch_primary(ctx, next);
            self.broadcast_hello(ctx);
            return ctx.broadcast(
                ctx.config.other_servers(server).minus(NodeSet::only(config.node())),
                ReplicaOf { config: next },
            );
        }
        let is_misconfigured = info.primary != config.node();
        if server == config.node() && !is_misconfigured {
            (self.monitor.last_alive_at, self.monitor.down_since) = (now, None);
        }
        let before = self.monitor.servers.get(&server).and_then(|seen| seen.misconfigured_since);
        let misconfigured_since = is_misconfigured.then(|| before.unwrap_or(now));
        self.monitor.servers.insert(server, ServerReport { received_at: now, info, misconfigured_since });
        let may_reconfigure =
            self.monitor.down_since.is_none() && self.monitor.failover.is_none() && server != config.node();
        if may_reconfigure
            && misconfigured_since
                .is_some_and(|since| now - since > ctx.config.settings.ticks_to_span(RECONFIGURE_DELAY_TICKS))
        {
            ctx.because(Why::Correct { server, primary: config.node() });
            ctx.send(server, ReplicaOf { config });
        }
    }

    fn on_hello(&mut self, ctx: &mut StepContext<'_>, from: NodeId, hello: &Hello) {
        ctx.because(Why::NoteReport { from });
        let record = self.disk.record;
        if hello.current > record.current_epoch {
            ctx.persist(
                &mut self.disk,
                Write::Record(RedisDiskRecord { current_epoch: hello.current, ..record }),
            );
        }
        if hello.config > record.primary_and_epoch {
            self.switch_primary(ctx, hello.config);
        }
    }

    fn on_is_down(&mut self, ctx: &mut StepContext<'_>, from: NodeId, question: &IsDown) {
        let (record, config) = (self.disk.record, question.config);
        if config.node() != record.primary_and_epoch.node() {
            return ctx.because(Shared::Late { from });
        }
        if let Some(epoch) =
            question.election.filter(|epoch| *epoch >= record.current_epoch && *epoch > record.vote.round())
        {
            ctx.because(Why::Vote { candidate: from, epoch });
            ctx.persist(
                &mut self.disk,
                Write::Record(RedisDiskRecord {
                    current_epoch: epoch,
                    vote: Ballot::new(epoch, from),
                    ..record
                }),
            );
            self.monitor.last_failover_attempt = Some(ctx.now);
        } else {
            ctx.because(Why::Report { to: from });
        }
        ctx.send(
            from,
            Down { config, is_down: self.monitor.down_since.is_some(), vote: self.disk.record.vote },
        );
    }

    fn on_is_down_reply(&mut self, ctx: &mut StepContext<'_>, from: NodeId, answer: &Down) {
        ctx.because(Why::NoteReport { from });
        match answer.is_down {
            true => self.monitor.down_reports.insert(from, ctx.now),
            false => self.monitor.down_reports.remove(&from),
        };
        if let Some(FailoverStage::Electing { epoch, votes }) = &mut self.monitor.failover
            && answer.vote == Ballot::new(*epoch, ctx.me)
        {
            votes.insert(from);
            self.maybe_promote(ctx);
        } else if self.monitor.down_since.is_some() {
            self.maybe_begin_failover(ctx);
        }
    }

    /// Starts an election if a quorum considers the primary down and there was no recent failover attempt. Returns
    /// whether it started one.
    fn maybe_begin_failover(&mut self, ctx: &mut StepContext<'_>) -> bool {
        let (set, now, record) = (&ctx.config.settings, ctx.now, self.disk.record);
        let count = 1 + self
            .monitor
            .down_reports
            .values()
            .filter(|at| now - **at <= set.ticks_to_span(REPLY_VALIDITY_TICKS))
            .count() as u32;
        let is_recent =
            self.monitor.last_failover_attempt.is_some_and(|at| (now - at).0 < 2 * set.failover_timeout.0);
        if count < set.quorum || is_recent || self.monitor.failover.is_some() {
            return false;
        }
        let epoch = record.current_epoch + 1;
        ctx.because(Why::ObjectivelyDown { primary: record.primary_and_epoch.node(), count, epoch });
        ctx.persist(
            &mut self.disk,
            Write::Record(RedisDiskRecord {
                current_epoch: epoch,
                vote: Ballot::new(epoch, ctx.me),
                ..record
            }),
        );
        self.monitor.last_failover_attempt = Some(now);
        self.monitor.failover = Some(FailoverStage::Electing { epoch, votes: NodeSet::only(ctx.me) });
        self.broadcast_is_down_query(ctx);
        self.maybe_promote(ctx);
        true
    }

    fn maybe_promote(&mut self, ctx: &mut StepContext<'_>) {
        let Some(FailoverStage::Electing { epoch, votes }) = self.monitor.failover else { return };
        if votes.len() < (ctx.config.controllers.len() / 2 + 1).max(ctx.config.settings.quorum as usize) {
            return;
        }
        let next = self.best_replica(ctx).map(|replica| Ballot::new(epoch, replica));
        self.monitor.failover = next.map(FailoverStage::Promoting);
        match next {
            Some(config) => {
                ctx.because(Why::Select { replica: config.node(), votes: votes.len() as u32 });
                ctx.send(config.node(), ReplicaOf { config });
            }
            None => ctx.because(Why::NoGoodReplica {}),
        }
    }

    /// Selects the replica to promote from those that are responsive and eligible, by priority and then by
    /// replication offset. Pings count towards the offset.
    fn best_replica(&self, ctx: &StepContext<'_>) -> Option<NodeId> {
        let (set, now) = (&ctx.config.settings, ctx.now);
        let priority = |node: &NodeId| ctx.config.priorities[node.index()];
        let is_good = |(node, seen): &(&NodeId, &ServerReport)| {
            let answers =
                now - seen.received_at <= set.ticks_to_span(REPLY_VALIDITY_TICKS).min(set.down_after);
            **node != self.primary_and_epoch().node()
                && answers
                && !self.is_ineligible_for_promotion(**node, ctx.config, now)
        };
        let rank = |(node, ServerReport { info, .. }): &(&NodeId, &ServerReport)| {
            (priority(node), info.offset, Reverse(info.missed_pings), Reverse(**node))
        };
        self.monitor.servers.iter().filter(is_good).max_by_key(rank).map(|(node, _)| *node)
    }

    /// Resends the promotion command, or aborts the failover if it has timed out.
    fn retry_or_abort_failover(&mut self, ctx: &mut StepContext<'_>) {
        let (Some(failover), Some(began)) = (self.monitor.failover, self.monitor.last_failover_attempt)
        else {
            return;
        };
        let set = &ctx.config.settings;
        let limit = match failover {
            FailoverStage::Electing { .. } => {
                set.ticks_to_span(ELECTION_TIMEOUT_TICKS).min(set.failover_timeout)
            }
            FailoverStage::Promoting(_) => set.failover_timeout,
        };
        if ctx.now - began > limit {
            ctx.because(Why::Abort {});
            self.monitor.failover = None;
        } else if let FailoverStage::Promoting(config) = failover {
            ctx.send(config.node(), ReplicaOf { config });
        }
    }

    fn switch_primary(&mut self, ctx: &mut StepContext<'_>, primary_and_epoch: Ballot) {
        ctx.because(Why::Switch { primary: primary_and_epoch.node(), epoch: primary_and_epoch.round() });
        let record = RedisDiskRecord { primary_and_epoch, ..self.disk.record };
        ctx.persist(&mut self.disk, Write::Record(record));
        self.monitor = PrimaryMonitor { last_alive_at: ctx.now, ..PrimaryMonitor::default() };
    }

    fn broadcast_is_down_query(&self, ctx: &mut StepContext<'_>) {
        let election = if let Some(FailoverStage::Electing { epoch, .. }) = self.monitor.failover {
            Some(epoch)
        } else {
            None
        };
        ctx.broadcast(peers(ctx), IsDown { config: self.primary_and_epoch(), election });
    }

    fn broadcast_hello(&self, ctx: &mut StepContext<'_>) {
        ctx.broadcast(
            peers(ctx),
            Hello { config: self.primary_and_epoch(), current: self.disk.record.current_epoch },
        );
    }
}

fn peers(ctx: &StepContext<'_>) -> NodeSet {
    ctx.config.controllers.minus(NodeSet::only(ctx.me))
}
