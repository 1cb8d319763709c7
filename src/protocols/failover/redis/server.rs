//! A Redis server: what it keeps over a restart, when it refuses writes, and what it tells sentinels.

use super::spec::{Info, Message, ReplicaOf, Set, Timer, Why};
use super::{Record, Redis, Turn};
use crate::failover::disk::{Disk, Write};
use crate::failover::primary::Concern;
use crate::failover::replica::{Replica, Role};
use crate::failover::shipping::{self, Shared};
use crate::model::{Command, Index, Input, LocalTime, NodeId, Outcome, Span};

type Server = Replica<Record>;

/// The modelled `save` rule, as the number of ticks between snapshots and the minimum number of changes.
const SAVE: (u64, u32) = (300, 100);

pub(super) fn boot(disk: Disk<Record>, turn: &mut Turn<'_>) -> Server {
    let (mut server, set) = (Replica::boot(disk, turn), &turn.config.set);
    if !set.appendonly {
        server.truncate(turn, if set.save { server.disk.flushed } else { Index(0) });
    }
    if set.appendonly || set.save {
        turn.set_timer(Timer::Save, set.beats(if set.appendonly { 1 } else { SAVE.0 }));
    }
    server.resume(turn);
    server
}

pub(super) fn step(server: &mut Server, turn: &mut Turn<'_>, input: Input<Redis>) {
    match input {
        Input::Message { from, message } => match message {
            Message::Shipping(message) => server.on_message(turn, from, message),
            Message::Ping(_) => on_ping(server, turn, from),
            Message::ReplicaOf(order) => on_replica_of(server, turn, from, &order),
            Message::Info(_) | Message::Hello(_) | Message::IsDown(_) | Message::Down(_) => {
                turn.because(Shared::Late { from });
            }
        },
        Input::Timer(Timer::Shipping(shipping::Timer::Fetch)) => server.on_fetch_timer(turn),
        Input::Timer(Timer::Shipping(shipping::Timer::Expire)) => {
            _ = server.on_expire(turn, Outcome::Unknown)
        }
        Input::Timer(Timer::Save) => on_save(server, turn),
        Input::Timer(Timer::Promote) if server.primary().is_none() => {
            turn.because(Why::PromotedByHand {});
            let epoch = server.next_epoch(turn.me, 0);
            turn.persist(
                &mut server.disk,
                Write::Record(Record { manual_promotion: epoch, ..Record::default() }),
            );
            server.become_primary(turn, epoch);
        }
        Input::Timer(Timer::Promote | Timer::Tick) => turn.because(Shared::IgnoredTimer {}),
        Input::Request { id, op } => on_request(server, turn, Command { request: id, op }),
    }
    let servers = turn.config.servers;
    server.answer(turn, Outcome::Done, |primary, write| primary.is_held(write, servers));
}

fn on_request(server: &mut Server, turn: &mut Turn<'_>, command: Command) {
    if !server.admits(turn, command, Some(server.last())) {
        return;
    }
    let set = turn.config.set_for(command.op);
    if let Some(good) = too_few_replicas(server, set, turn.now) {
        turn.because(Why::TooFewReplicas { good, needed: set.min_replicas });
        return turn.reply(command.request, Outcome::Refused);
    }
    server.append(
        turn,
        command,
        Concern { copies: set.wait as usize, is_hidden: false, patience: set.wait_timeout },
    );
}

/// Returns the number of replicas that the primary has heard from recently, or `None` unless it is below
/// `min-replicas-to-write`.
pub(super) fn too_few_replicas(server: &Server, set: &Set, now: LocalTime) -> Option<u32> {
    Some(server.primary()?.heard_within(lag_limit(set)?, now).len() as u32)
        .filter(|good| *good < set.min_replicas)
}

/// The time after which a silent replica no longer counts for `min-replicas-to-write`; `None` if that is off.
pub(super) fn lag_limit(set: &Set) -> Option<Span> {
    // Redis counts the lag in whole seconds, and drops a replica that is silent for `repl-timeout`.
    (set.max_lag > Span(0) && set.min_replicas > 0)
        .then(|| Span(set.max_lag.min(set.repl_timeout).0 + set.beats(1).0))
}

fn on_save(server: &mut Server, turn: &mut Turn<'_>) {
    let set = &turn.config.set;
    let (beats, changes) = if set.appendonly { (1, 1) } else { SAVE };
    if server.last().since(server.disk.flushed) >= changes {
        server.flush(turn);
    } else {
        turn.because(Why::NothingToSave {});
    }
    turn.set_timer(Timer::Save, set.beats(beats));
}

fn on_ping(server: &Server, turn: &mut Turn<'_>, sentinel: NodeId) {
    let (set, now) = (&turn.config.set, turn.now);
    let (down_for, silent) = match server.role {
        Role::Follower(link) => (link.down_for(set.repl_timeout, now), link.heard.map(|heard| now - heard)),
        Role::Detached | Role::Primary(_) => (Span(0), None),
    };
    let missed_pings = silent.map_or(u64::MAX, |silent| silent.0 / (set.ping.0 + set.beats(1).0));
    let primary = server.upstream().unwrap_or(turn.me);
    turn.because(Why::Report { to: sentinel });
    turn.send(
        sentinel,
        Info { epoch: server.epoch(), primary, offset: server.last(), missed_pings, down_for },
    );
}

fn on_replica_of(server: &mut Server, turn: &mut Turn<'_>, from: NodeId, order: &ReplicaOf) {
    let primary = order.config.node();
    if server.disk.link.primary == Some(primary) && (primary != turn.me || order.config <= server.epoch()) {
        turn.because(Shared::Late { from });
    } else if primary == turn.me {
        server.become_primary(turn, server.next_epoch(turn.me, order.config.round()));
    } else {
        server.become_follower(turn, primary, order.config);
    }
}
