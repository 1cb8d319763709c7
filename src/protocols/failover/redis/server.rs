//! A Redis server: what it keeps over a restart, when it refuses writes, and what it tells sentinels.

use super::spec::{Info, Message, ReplicaOf, Set, Timer, Why};
use super::{Redis, RedisDiskRecord, StepContext};
use crate::failover::disk::{Disk, Write};
use crate::failover::primary::WriteConcern;
use crate::failover::replica::{Replica, Role};
use crate::failover::shipping::{self, Shared};
use crate::model::{Command, Index, Input, LocalTime, NodeId, Outcome, Span};

type Server = Replica<RedisDiskRecord>;

/// The modelled `save` rule, as the number of ticks between snapshots and the minimum number of changes.
const SNAPSHOT_SAVE_RULE: (u64, u32) = (300, 100);

pub(super) fn boot(disk: Disk<RedisDiskRecord>, ctx: &mut StepContext<'_>) -> Server {
    let (mut server, set) = (Replica::boot(disk, ctx), &ctx.config.settings);
    if !set.appendonly {
        server.truncate(ctx, if set.save { server.disk.flushed_index } else { Index(0) });
    }
    if set.appendonly || set.save {
        ctx.set_timer(Timer::Save, set.ticks_to_span(if set.appendonly { 1 } else { SNAPSHOT_SAVE_RULE.0 }));
    }
    server.resume_role(ctx);
    server
}

pub(super) fn step(server: &mut Server, ctx: &mut StepContext<'_>, input: Input<Redis>) {
    match input {
        Input::Message { from, message } => match message {
            Message::Shipping(message) => server.on_message(ctx, from, message),
            Message::Ping(_) => on_ping(server, ctx, from),
            Message::ReplicaOf(order) => on_replica_of(server, ctx, from, &order),
            Message::Info(_) | Message::Hello(_) | Message::IsDown(_) | Message::Down(_) => {
                ctx.because(Shared::Late { from });
            }
        },
        Input::Timer(Timer::Shipping(shipping::Timer::Fetch)) => server.on_fetch_timer(ctx),
        Input::Timer(Timer::Shipping(shipping::Timer::Expire)) => {
            _ = server.on_write_timeout(ctx, Outcome::Unknown)
        }
        Input::Timer(Timer::Save) => on_save(server, ctx),
        Input::Timer(Timer::Promote) if server.primary().is_none() => {
            ctx.because(Why::PromotedByHand {});
            let epoch = server.next_epoch(ctx.me, 0);
            ctx.persist(
                &mut server.disk,
                Write::Record(RedisDiskRecord {
                    manual_promotion_epoch: epoch,
                    ..RedisDiskRecord::default()
                }),
            );
            server.become_primary(ctx, epoch);
        }
        Input::Timer(Timer::Promote | Timer::Tick) => ctx.because(Shared::IgnoredTimer {}),
        Input::Request { id, op } => on_request(server, ctx, Command { request: id, op }),
    }
    let servers = ctx.config.servers;
    server.reply_to_writes(ctx, Outcome::Done, |primary, write| primary.has_enough_copies(write, servers));
}

fn on_request(server: &mut Server, ctx: &mut StepContext<'_>, command: Command) {
    if !server.admit_write_or_reply(ctx, command, Some(server.last_index())) {
        return;
    }
    let set = ctx.config.settings_for(command.op);
    if let Some(good) = good_replicas_if_too_few(server, set, ctx.now) {
        ctx.because(Why::TooFewReplicas { good, needed: set.min_replicas });
        return ctx.reply(command.request, Outcome::Refused);
    }
    server.append(
        ctx,
        command,
        WriteConcern {
            required_copies: set.wait as usize,
            is_hidden_until_acked: false,
            timeout: set.wait_timeout,
        },
    );
}

/// Returns the number of replicas that the primary has heard from recently, or `None` unless it is below
/// `min-replicas-to-write`.
pub(super) fn good_replicas_if_too_few(server: &Server, set: &Set, now: LocalTime) -> Option<u32> {
    Some(server.primary()?.replicas_heard_within(lag_limit(set)?, now).len() as u32)
        .filter(|good| *good < set.min_replicas)
}

/// The time after which a silent replica no longer counts for `min-replicas-to-write`; `None` if that is off.
pub(super) fn lag_limit(set: &Set) -> Option<Span> {
    // Redis counts the lag in whole seconds, and drops a replica that is silent for `repl-timeout`.
    (set.max_lag > Span(0) && set.min_replicas > 0)
        .then(|| Span(set.max_lag.min(set.repl_timeout).0 + set.ticks_to_span(1).0))
}

fn on_save(server: &mut Server, ctx: &mut StepContext<'_>) {
    let set = &ctx.config.settings;
    let (ticks, changes) = if set.appendonly { (1, 1) } else { SNAPSHOT_SAVE_RULE };
    if server.last_index().since(server.disk.flushed_index) >= changes {
        server.flush(ctx);
    } else {
        ctx.because(Why::NothingToSave {});
    }
    ctx.set_timer(Timer::Save, set.ticks_to_span(ticks));
}

fn on_ping(server: &Server, ctx: &mut StepContext<'_>, sentinel: NodeId) {
    let (set, now) = (&ctx.config.settings, ctx.now);
    let (down_for, silent) = match server.role {
        Role::Follower(link) => {
            (link.link_down_duration(set.repl_timeout, now), link.last_heard_at.map(|heard| now - heard))
        }
        Role::Detached | Role::Primary(_) => (Span(0), None),
    };
    let missed_pings = silent.map_or(u64::MAX, |silent| silent.0 / (set.ping.0 + set.ticks_to_span(1).0));
    let primary = server.upstream().unwrap_or(ctx.me);
    ctx.because(Why::Report { to: sentinel });
    ctx.send(
        sentinel,
        Info { epoch: server.epoch(), primary, offset: server.last_index(), missed_pings, down_for },
    );
}

fn on_replica_of(server: &mut Server, ctx: &mut StepContext<'_>, from: NodeId, order: &ReplicaOf) {
    let primary = order.config.node();
    if server.disk.link.primary == Some(primary) && (primary != ctx.me || order.config <= server.epoch()) {
        ctx.because(Shared::Late { from });
    } else if primary == ctx.me {
        server.become_primary(ctx, server.next_epoch(ctx.me, order.config.round()));
    } else {
        server.become_follower(ctx, primary, order.config);
    }
}
