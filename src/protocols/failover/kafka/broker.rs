//! A Kafka broker. It takes its role from the controller's metadata and, as leader, advances the high watermark and
//! proposes ISR changes.

use super::spec::{Acks, AlterIsr, ForceElection, Heartbeat, Message, Set, ShutDown, Timer, Why};
use super::{Kafka, KafkaDiskRecord, PartitionMetadata, StepContext};
use crate::failover::config::{Config, DivergencePolicy};
use crate::failover::disk::{Disk, Write};
use crate::failover::primary::WriteConcern;
use crate::failover::replica::Replica;
use crate::failover::shipping::{self, Shared};
use crate::model::{
    Command, Index, Input, LocalTime, NodeId, NodeSet, OutageCause, Outcome, Span, WritePath,
};

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Broker {
    pub replica: Replica<KafkaDiskRecord>,
    /// Whether the broker's previous incarnation shut down cleanly.
    had_clean_shutdown: bool,
    /// The latest partition metadata received from the controller.
    metadata: PartitionMetadata,
    leader_state: Option<PartitionLeader>,
}

/// The state that only the leader has.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PartitionLeader {
    /// The leader's last log index when its epoch began.
    epoch_start_index: Index,
    /// The ISR that the leader has proposed for the next metadata version.
    proposed_isr: Option<NodeSet>,
    /// For each broker, the last time at which it was fully caught up with the leader.
    last_caught_up_at: Vec<LocalTime>,
    /// For each broker, the log index that it must reach next, and the time at which the leader's log ended there.
    catch_up_targets: Vec<(Index, LocalTime)>,
}

impl Broker {
    pub(crate) fn boot(disk: Disk<KafkaDiskRecord>, ctx: &mut StepContext<'_>) -> Self {
        let (mut replica, metadata) = (Replica::boot(disk, ctx), PartitionMetadata::default());
        let KafkaDiskRecord { incarnation, had_clean_shutdown, .. } = replica.disk.record;
        replica.incarnation = replica.incarnation.max(incarnation + 1);
        ctx.persist(
            &mut replica.disk,
            Write::Record(KafkaDiskRecord { incarnation: replica.incarnation, ..KafkaDiskRecord::default() }),
        );
        let mut broker = Self { replica, had_clean_shutdown, metadata, leader_state: None };
        broker.maybe_truncate_to_watermark(ctx);
        broker.send_heartbeat(ctx);
        ctx.set_timer(Timer::Writeback, ctx.config.settings.writeback);
        broker
    }

    pub(crate) fn step(&mut self, ctx: &mut StepContext<'_>, input: Input<Kafka>) {
        match input {
            Input::Message { from, message } => self.on_message(ctx, from, message),
            Input::Timer(timer) => self.on_timer(ctx, timer),
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        self.advance_watermark(ctx);
    }

    pub(crate) fn shut_down(&mut self, ctx: &mut StepContext<'_>) {
        self.replica.flush(ctx);
        // An incarnation that never registered must not mask an earlier unclean shutdown.
        let record = KafkaDiskRecord {
            had_clean_shutdown: self.had_clean_shutdown || self.metadata.version > 0,
            ..self.replica.disk.record.clone()
        };
        ctx.persist(&mut self.replica.disk, Write::Record(record));
        ctx.broadcast(ctx.config.controllers, ShutDown { epoch: self.metadata.epoch });
    }

    pub(crate) fn write_path(&self, config: &Config<Set>) -> WritePath {
        // A restarted broker only fetches once the controller has registered it.
        let (required_controllers, is_replicating) = ((config.controllers, 1), self.metadata.version > 0);
        let path = WritePath { required_controllers, is_replicating, ..WritePath::STANDALONE };
        let Some(lead) = self.leader_state.as_ref().filter(|_| config.settings.acks == Acks::All) else {
            return path;
        };
        let (in_sync, needed) = (self.metadata.isr.len() as u32, config.min_isr() as u32);
        WritePath {
            participants: self.metadata.isr.or(lead.proposed_isr.unwrap_or_default()),
            blocked_by: (in_sync < needed).then_some(OutageCause::TooFewInSync { in_sync, needed }),
            ..path
        }
    }

    /// Panics if the broker's role contradicts the metadata that it has received.
    pub(crate) fn assert_invariants(&self, me: NodeId, config: &Config<Set>) {
        self.replica.assert_invariants(me, config);
        let leader = self.replica.primary().map(|_| me).or(self.replica.upstream());
        assert!(leader == self.metadata.leader(), "disagrees with its metadata about the leader");
        assert!(
            self.leader_state.is_some() == (leader == Some(me)),
            "the leader's state does not match the role"
        );
        assert!(
            self.metadata
                .broker_incarnations
                .get(me.index())
                .is_none_or(|incarnation| *incarnation == self.replica.incarnation),
            "uses the metadata of another incarnation"
        );
        if let Some(lead) = &self.leader_state {
            assert!(lead.epoch_start_index <= self.replica.last_index(), "the leader has truncated its log");
            assert!(lead.proposed_isr.is_none_or(|isr| isr.contains(me)), "proposes an ISR without itself");
        }
    }

    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: Message) {
        match message {
            Message::Metadata(metadata) => self.on_metadata(ctx, from, metadata.partition),
            Message::Shipping(message) => {
                let is_current = matches!(message, shipping::Message::Fetch(ref fetch) if fetch.epoch == self.replica.epoch());
                self.replica.on_message(ctx, from, message);
                if is_current {
                    self.maybe_expand_isr(ctx, from);
                }
            }
            Message::Heartbeat(_)
            | Message::AlterIsr(_)
            | Message::ShutDown(_)
            | Message::ForceElection(_) => {
                ctx.because(Shared::Late { from });
            }
        }
    }

    fn on_timer(&mut self, ctx: &mut StepContext<'_>, timer: Timer) {
        match timer {
            Timer::Heartbeat => {
                ctx.because(Why::SendHeartbeat {});
                self.send_heartbeat(ctx);
                self.maybe_shrink_isr(ctx);
            }
            Timer::Writeback => {
                self.replica.flush(ctx);
                ctx.set_timer(Timer::Writeback, ctx.config.settings.writeback);
            }
            Timer::Promote => {
                ctx.because(Why::AskForElection {});
                ctx.broadcast(ctx.config.controllers, ForceElection { epoch: self.metadata.epoch });
            }
            Timer::Shipping(shipping::Timer::Fetch) => self.replica.on_fetch_timer(ctx),
            Timer::Shipping(shipping::Timer::Expire) => {
                _ = self.replica.on_write_timeout(ctx, Outcome::Unknown)
            }
            Timer::Session => ctx.because(Shared::IgnoredTimer {}),
        }
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        if !self.replica.admit_write_or_reply(
            ctx,
            command,
            self.leader_state.as_ref().map(|_| self.replica.disk.high_watermark),
        ) {
            return;
        }
        let (set, size) = (ctx.config.settings_for(command.op), self.metadata.isr.len());
        if set.acks == Acks::All && size < ctx.config.min_isr() {
            ctx.because(Why::NotEnoughReplicas { size: size as u32, needed: ctx.config.min_isr() as u32 });
            return ctx.reply(command.request, Outcome::Refused);
        }
        let concern = WriteConcern {
            required_copies: usize::from(set.acks == Acks::All),
            is_hidden_until_acked: false,
            timeout: set.delivery,
        };
        self.replica.append(ctx, command, concern);
    }

    fn on_metadata(&mut self, ctx: &mut StepContext<'_>, from: NodeId, partition: PartitionMetadata) {
        let is_for_this_incarnation =
            partition.broker_incarnations.get(ctx.me.index()) == Some(&self.replica.disk.record.incarnation);
        if !is_for_this_incarnation || partition.version <= self.metadata.version {
            return ctx.because(Shared::Late { from });
        }
        ctx.because(Why::LearnIsr { size: partition.isr.len() as u32 });
        let is_new =
            (partition.epoch, partition.has_leader) != (self.metadata.epoch, self.metadata.has_leader);
        self.metadata = partition;
        match (self.metadata.leader(), &mut self.leader_state) {
            (_, Some(lead)) if !is_new => lead.proposed_isr = None,
            _ if !is_new => {}
            (Some(leader), _) if leader == ctx.me => {
                self.replica.become_primary(ctx, self.metadata.epoch);
                let (epoch_start_index, brokers) = (self.replica.last_index(), ctx.config.servers.len());
                let (last_caught_up_at, catch_up_targets) =
                    (vec![ctx.now; brokers], vec![(epoch_start_index, ctx.now); brokers]);
                self.leader_state = Some(PartitionLeader {
                    epoch_start_index,
                    proposed_isr: None,
                    last_caught_up_at,
                    catch_up_targets,
                });
            }
            (leader, _) => {
                self.leader_state = None;
                self.replica.detach(ctx);
                if let Some(leader) = leader {
                    self.maybe_truncate_to_watermark(ctx);
                    self.replica.become_follower(ctx, leader, self.metadata.epoch);
                }
            }
        }
    }

    /// Truncates the log to the high watermark, as Kafka did before 0.11, if the `truncates-to-watermark` flaw is
    /// enabled.
    fn maybe_truncate_to_watermark(&mut self, ctx: &mut StepContext<'_>) {
        if ctx.config.shipping.divergence == DivergencePolicy::Undetected {
            self.replica.truncate(ctx, self.replica.disk.high_watermark);
        }
    }

    fn send_heartbeat(&self, ctx: &mut StepContext<'_>) {
        let heartbeat = Heartbeat {
            epoch: self.metadata.epoch,
            life: self.replica.disk.record.incarnation,
            is_clean: self.had_clean_shutdown,
        };
        ctx.broadcast(ctx.config.controllers, heartbeat);
        ctx.set_timer(
            Timer::Heartbeat,
            ctx.config.heartbeat_interval().min(Span(ctx.config.settings.lag.0 / 2)),
        );
    }

    /// Advances the high watermark to the last index stored by both the current and the proposed ISR, and
    /// acknowledges the completed writes.
    fn advance_watermark(&mut self, ctx: &mut StepContext<'_>) {
        let (Some(lead), Some(primary)) = (&self.leader_state, self.replica.primary()) else { return };
        let followers =
            self.metadata.isr.or(lead.proposed_isr.unwrap_or_default()).minus(NodeSet::only(ctx.me));
        let matched = |node| primary.progress.get(&node).map_or(Index(0), |progress| progress.match_index);
        let held = followers.iter().map(matched).fold(self.replica.last_index(), Index::min);
        if held > self.replica.disk.high_watermark && self.metadata.isr.len() >= ctx.config.min_isr() {
            ctx.because(Why::AdvanceWatermark { watermark: held });
            ctx.persist(&mut self.replica.disk, Write::Watermark(held));
        }
        let watermark = self.replica.disk.high_watermark;
        self.replica.reply_to_writes(ctx, Outcome::Done, |_, write| {
            write.concern.required_copies == 0 || write.index <= watermark
        });
    }

    /// Records a follower's progress, and proposes adding it to the ISR once it has every entry that may be committed.
    fn maybe_expand_isr(&mut self, ctx: &mut StepContext<'_>, follower: NodeId) {
        let progress = self.replica.primary().and_then(|primary| primary.progress.get(&follower));
        let (Some(lead), Some(progress)) = (&mut self.leader_state, progress) else { return };
        let (place, last) = (follower.index(), self.replica.last_index());
        // A late fetch of an earlier incarnation may report entries that the follower has since lost (KIP-903).
        if progress.connection < self.metadata.broker_incarnations[place] {
            return;
        }
        if progress.match_index >= lead.catch_up_targets[place].0 {
            lead.last_caught_up_at[place] =
                if progress.match_index == last { ctx.now } else { lead.catch_up_targets[place].1 };
            lead.catch_up_targets[place] = (last, ctx.now);
        }
        let has_all = progress.match_index >= self.replica.disk.high_watermark.max(lead.epoch_start_index);
        if has_all
            && lead.proposed_isr.is_none()
            && !self.metadata.isr.or(self.metadata.fenced).contains(follower)
        {
            ctx.because(Why::Expand { follower });
            lead.last_caught_up_at[place] = ctx.now;
            self.propose_isr(ctx, self.metadata.isr.or(NodeSet::only(follower)));
        }
    }

    /// Proposes an ISR without the lagging followers, or resends the pending proposal.
    fn maybe_shrink_isr(&mut self, ctx: &mut StepContext<'_>) {
        let Some(lead) = &self.leader_state else { return };
        let lags = |node: &NodeId| {
            *node != ctx.me && ctx.now - lead.last_caught_up_at[node.index()] > ctx.config.settings.lag
        };
        let lagging: NodeSet = self.metadata.isr.iter().filter(lags).collect();
        if let Some(isr) = lead.proposed_isr {
            self.propose_isr(ctx, isr);
        } else if !lagging.is_empty() {
            lagging.iter().for_each(|follower| ctx.because(Why::Shrink { follower }));
            self.propose_isr(ctx, self.metadata.isr.minus(lagging));
        }
    }

    fn propose_isr(&mut self, ctx: &mut StepContext<'_>, isr: NodeSet) {
        self.leader_state.iter_mut().for_each(|lead| lead.proposed_isr = Some(isr));
        ctx.broadcast(
            ctx.config.controllers,
            AlterIsr { epoch: self.metadata.epoch, version: self.metadata.version, isr },
        );
    }
}
