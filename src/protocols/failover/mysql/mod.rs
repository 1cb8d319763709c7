//! MySQL with semi-synchronous replication, and an operator in the place of a controller.
//!
//! The source waits until enough replicas have a transaction. Nothing records which ones, so the operator may promote
//! one that lacks it. When the wait times out, the source acknowledges all the same, and waits for no replica until
//! enough have caught up. A promoted replica starts without semi-synchronous replication. An old source that is told to
//! follow keeps its extra transactions. A clean shutdown does not wait for the replicas.
//!
//! The operator's commands are timers that only run out by hand: `Promote`, and `Follow` for the latest source.
//!
//! # References
//!
//! - Oracle, *MySQL Reference Manual*, Semisynchronous Replication.

crate::model::translations!(crate::failover::mysql);

mod entry;
mod picture;
mod rounds;
mod spec;

use super::System;
use super::config::{Config, Divergence, Shipping};
use super::disk::{Disk, Write};
use super::primary::Concern;
use super::replica::Replica;
use super::shipping::{self, Shared};
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Command, Input, Inspection, Key, LocalTime, NodeId, Outcome, Protocol, Setup, Span, Spec, WritePath,
};
use spec::{Leads, Message, Office, SPEC, Set, Timer, WaitPoint, WhoLeads, Why};

type Turn<'a> = model::Turn<'a, MySql>;

/// The time between an idle replica's attempts to reach its source.
const RETRY: Span = Span::ms(1_000);

/// The durable state that a MySQL server stores in addition to its log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Record {
    /// Whether the server was promoted, in which case it does not use semi-synchronous replication.
    is_promoted: bool,
}

/// A MySQL server, which is either a source or a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct MySql {
    replica: Replica<Record>,
    /// Whether the source has switched to asynchronous replication after timing out on its replicas. It switches
    /// back when they catch up.
    has_fallen_back: bool,
    /// Whether an operator has told the server to follow a source that it has not found yet.
    seeks_source: bool,
}

impl System for MySql {
    type Record = Record;
    type Set = Set;

    fn invariants(&self, me: NodeId, config: &Config<Set>) {
        self.replica.invariants(me, config);
        match self.replica.primary() {
            Some(source) => assert!(
                self.waits(&config.set) || source.waits_from().is_none(),
                "a commit waits although replication is asynchronous"
            ),
            None => {
                assert!(self.replica.upstream().is_some(), "is neither a source nor a replica");
                assert!(!self.has_fallen_back, "a replica has fallen back");
            }
        }
    }
}

impl Protocol for MySql {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk<Record>;
    type Config = Config<Set>;

    const SPEC: &'static Spec = &SPEC;
    const RETRIES: bool = false;
    const DRAINS: bool = false;

    fn configure(setup: &Setup<'_>) -> Config<Set> {
        let fetch = RETRY.min(Span(Set::of(setup.settings).timeout.0 / 10)).max(Span::ms(50));
        Config::new(
            setup,
            Set::of,
            0,
            Shipping { fetch, ping: fetch, flushes: true, divergence: Divergence::Keep, checks_epoch: false },
        )
    }

    fn boot(disk: Disk<Record>, turn: &mut Turn<'_>) -> Self {
        let mut replica = Replica::boot(disk, turn);
        replica.resume(turn);
        Self { replica, has_fallen_back: false, seeks_source: false }
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        match input {
            Input::Message { from, message: Message::Shipping(message) } => {
                self.replica.on_message(turn, from, message)
            }
            Input::Message { from, message: Message::WhoLeads(_) } => self.on_who_leads(turn, from),
            Input::Message { from, message: Message::Leads(leads) } => self.on_leads(turn, from, &leads),
            Input::Timer(Timer::Promote) => self.on_promote(turn),
            Input::Timer(Timer::Follow) => self.on_follow(turn),
            Input::Timer(Timer::Shipping(shipping::Timer::Fetch)) => self.replica.on_fetch_timer(turn),
            Input::Timer(Timer::Shipping(shipping::Timer::Expire)) => {
                if self.replica.on_expire(turn, Outcome::Done) {
                    turn.because(Why::FallBack {});
                    self.has_fallen_back = true;
                }
            }
            Input::Request { id, op } => self.on_request(turn, Command { request: id, op }),
        }
        self.acknowledge(turn);
        self.debug_check(turn);
    }

    fn layout(config: &Config<Set>) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config<Set>, _now: LocalTime, card: &mut Card) {
        picture::card(self, config, card);
    }

    fn write_path(&self, config: &Config<Set>, me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let copies = if self.waits(&config.set) { config.set.replicas as usize } else { 0 };
        self.replica.write_path(config.others(me), copies)
    }

    fn inspect(&self) -> Inspection<'_> {
        self.replica.inspect(Office::Source as u8, Office::Replica as u8)
    }
}

impl MySql {
    /// Returns whether commits currently wait for replicas.
    const fn waits(&self, set: &Set) -> bool {
        set.enabled && !self.replica.disk.record.is_promoted && !self.has_fallen_back
    }

    fn on_request(&mut self, turn: &mut Turn<'_>, command: Command) {
        if self.replica.admits(turn, command, Some(self.replica.last())) {
            let set = &turn.config.set;
            let copies = if self.waits(set) { set.replicas as usize } else { 0 };
            let concern =
                Concern { copies, is_hidden: set.wait_point == WaitPoint::AfterSync, patience: set.timeout };
            self.replica.append(turn, command, concern);
        }
    }

    fn acknowledge(&mut self, turn: &mut Turn<'_>) {
        let (servers, is_async) = (turn.config.servers, self.has_fallen_back);
        self.replica
            .answer(turn, Outcome::Done, |primary, write| is_async || primary.is_held(write, servers));
        let caught_up =
            self.replica.primary().map_or(0, |primary| primary.holders(self.replica.last()).len());
        if is_async && caught_up >= turn.config.set.replicas as usize {
            turn.because(Why::SwitchOn {});
            self.has_fallen_back = false;
        }
    }

    fn on_promote(&mut self, turn: &mut Turn<'_>) {
        if self.replica.primary().is_some() {
            return turn.because(Shared::IgnoredTimer {});
        }
        turn.because(Why::Promoted {});
        self.seeks_source = false;
        turn.cancel_timer(Timer::Follow);
        turn.persist(&mut self.replica.disk, Write::Record(Record { is_promoted: true }));
        // MySQL has no epochs. The clock puts the operator's promotions in order.
        self.replica.become_primary(turn, self.replica.next_epoch(turn.me, (turn.now.0 / 1_000) as u32));
    }

    fn on_follow(&mut self, turn: &mut Turn<'_>) {
        turn.because(Why::SeekSource {});
        self.seeks_source = true;
        turn.tell(turn.config.others(turn.me), WhoLeads { epoch: self.replica.epoch() });
        turn.set_timer(Timer::Follow, turn.config.shipping.fetch);
    }

    fn on_who_leads(&self, turn: &mut Turn<'_>, from: NodeId) {
        if self.replica.primary().is_none() {
            return turn.because(Shared::Late { from });
        }
        turn.because(Why::TellSource { to: from });
        turn.send(from, Leads { epoch: self.replica.epoch() });
    }

    /// Handles a source's reply to `WhoLeads`. If several sources reply, the server ends up following the one with
    /// the latest epoch.
    fn on_leads(&mut self, turn: &mut Turn<'_>, from: NodeId, leads: &Leads) {
        let own = self.replica.epoch();
        let is_wanted = if self.seeks_source {
            leads.epoch >= own
        } else {
            leads.epoch > own && self.replica.primary().is_none()
        };
        if !is_wanted {
            return turn.because(Shared::Late { from });
        }
        (self.seeks_source, self.has_fallen_back) = (false, false);
        turn.cancel_timer(Timer::Follow);
        self.replica.become_follower(turn, from, leads.epoch);
    }
}
