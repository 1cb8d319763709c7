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

use super::FailoverSystem;
use super::config::{Config, DivergencePolicy, LogShippingConfig};
use super::disk::{Disk, Write};
use super::primary::WriteConcern;
use super::replica::Replica;
use super::shipping::{self, Shared};
use crate::model::picture::{Card, Layout};
use crate::model::{
    self, Command, Input, Inspection, Key, LocalTime, NodeId, OnDemandRecovery, Outcome, Protocol, Setup,
    Span, Spec, WritePath,
};
use spec::{Leads, Message, Office, SPEC, Set, Timer, WaitPoint, WhoLeads, Why};

type StepContext<'a> = model::StepContext<'a, MySql>;

/// The time between an idle replica's attempts to reach its source.
const RECONNECT_INTERVAL: Span = Span::ms(1_000);

/// The durable state that a MySQL server stores in addition to its log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct MySqlDiskRecord {
    /// Whether the server was promoted, in which case it does not use semi-synchronous replication.
    is_promoted: bool,
}

/// A MySQL server, which is either a source or a replica.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct MySql {
    replica: Replica<MySqlDiskRecord>,
    /// Whether the source has switched to asynchronous replication after timing out on its replicas. It switches
    /// back when they catch up.
    fell_back_to_async: bool,
    /// Whether an operator has told the server to follow a source that it has not found yet.
    seeks_source: bool,
}

impl FailoverSystem for MySql {
    type Record = MySqlDiskRecord;
    type Set = Set;

    fn invariants(&self, me: NodeId, config: &Config<Set>) {
        self.replica.assert_invariants(me, config);
        match self.replica.primary() {
            Some(source) => assert!(
                self.is_semi_sync_active(&config.settings) || source.first_pending_index().is_none(),
                "a commit waits although replication is asynchronous"
            ),
            None => {
                assert!(self.replica.upstream().is_some(), "is neither a source nor a replica");
                assert!(!self.fell_back_to_async, "a replica has fallen back");
            }
        }
    }
}

impl Protocol for MySql {
    type Message = Message;
    type Timer = Timer;
    type Durable = Disk<MySqlDiskRecord>;
    type Config = Config<Set>;

    const SPEC: &'static Spec = &SPEC;
    const RETRIES: bool = false;
    const DRAINS: bool = false;

    fn configure(setup: &Setup<'_>) -> Config<Set> {
        let fetch_interval =
            RECONNECT_INTERVAL.min(Span(Set::of(setup.settings).timeout.0 / 10)).max(Span::ms(50));
        Config::new(
            setup,
            Set::of,
            0,
            LogShippingConfig {
                fetch_interval,
                ping_interval: fetch_interval,
                flushes_every_entry: true,
                divergence: DivergencePolicy::KeepAsErrant,
                checks_epoch: false,
            },
        )
    }

    fn boot(disk: Disk<MySqlDiskRecord>, ctx: &mut StepContext<'_>) -> Self {
        let mut replica = Replica::boot(disk, ctx);
        replica.resume_role(ctx);
        Self { replica, fell_back_to_async: false, seeks_source: false }
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        match input {
            Input::Message { from, message: Message::Shipping(message) } => {
                self.replica.on_message(ctx, from, message)
            }
            Input::Message { from, message: Message::WhoLeads(_) } => self.on_who_leads(ctx, from),
            Input::Message { from, message: Message::Leads(leads) } => {
                self.on_source_announced(ctx, from, &leads)
            }
            Input::Timer(Timer::Promote) => self.on_promote(ctx),
            Input::Timer(Timer::Follow) => self.on_follow(ctx),
            Input::Timer(Timer::Shipping(shipping::Timer::Fetch)) => self.replica.on_fetch_timer(ctx),
            Input::Timer(Timer::Shipping(shipping::Timer::Expire)) => {
                if self.replica.on_write_timeout(ctx, Outcome::Done) {
                    ctx.because(Why::FallBack {});
                    self.fell_back_to_async = true;
                }
            }
            Input::Request { id, op } => self.on_request(ctx, Command { request: id, op }),
        }
        self.acknowledge_writes(ctx);
        self.debug_check(ctx);
    }

    fn layout(config: &Config<Set>) -> Layout {
        picture::layout(config)
    }

    fn card(&self, config: &Config<Set>, _now: LocalTime, card: &mut Card) {
        picture::fill_card(self, config, card);
    }

    fn write_path(&self, config: &Config<Set>, me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let copies =
            if self.is_semi_sync_active(&config.settings) { config.settings.replicas as usize } else { 0 };
        let on_demand = Some(OnDemandRecovery::Fallback(config.settings.timeout));
        WritePath { on_demand, ..self.replica.write_path(config.other_servers(me), copies) }
    }

    fn inspect(&self) -> Inspection<'_> {
        self.replica.inspect(Office::Source as u8, Office::Replica as u8)
    }
}

impl MySql {
    /// Returns whether commits currently wait for replicas.
    const fn is_semi_sync_active(&self, set: &Set) -> bool {
        set.enabled && !self.replica.disk.record.is_promoted && !self.fell_back_to_async
    }

    fn on_request(&mut self, ctx: &mut StepContext<'_>, command: Command) {
        if self.replica.admit_write_or_reply(ctx, command, Some(self.replica.last_index())) {
            let set = &ctx.config.settings;
            let required_copies = if self.is_semi_sync_active(set) { set.replicas as usize } else { 0 };
            let concern = WriteConcern {
                required_copies,
                is_hidden_until_acked: set.wait_point == WaitPoint::AfterSync,
                timeout: set.timeout,
            };
            self.replica.append(ctx, command, concern);
        }
    }

    fn acknowledge_writes(&mut self, ctx: &mut StepContext<'_>) {
        let (servers, is_async) = (ctx.config.servers, self.fell_back_to_async);
        self.replica.reply_to_writes(ctx, Outcome::Done, |primary, write| {
            is_async || primary.has_enough_copies(write, servers)
        });
        let caught_up = self
            .replica
            .primary()
            .map_or(0, |primary| primary.replicas_with_entry(self.replica.last_index()).len());
        if is_async && caught_up >= ctx.config.settings.replicas as usize {
            ctx.because(Why::SwitchOn {});
            self.fell_back_to_async = false;
        }
    }

    fn on_promote(&mut self, ctx: &mut StepContext<'_>) {
        if self.replica.primary().is_some() {
            return ctx.because(Shared::IgnoredTimer {});
        }
        ctx.because(Why::Promoted {});
        self.seeks_source = false;
        ctx.cancel_timer(Timer::Follow);
        ctx.persist(&mut self.replica.disk, Write::Record(MySqlDiskRecord { is_promoted: true }));
        // MySQL has no epochs. The clock puts the operator's promotions in order.
        self.replica.become_primary(ctx, self.replica.next_epoch(ctx.me, (ctx.now.0 / 1_000) as u32));
    }

    fn on_follow(&mut self, ctx: &mut StepContext<'_>) {
        ctx.because(Why::SeekSource {});
        self.seeks_source = true;
        ctx.broadcast(ctx.config.other_servers(ctx.me), WhoLeads { epoch: self.replica.epoch() });
        ctx.set_timer(Timer::Follow, ctx.config.shipping.fetch_interval);
    }

    fn on_who_leads(&self, ctx: &mut StepContext<'_>, from: NodeId) {
        if self.replica.primary().is_none() {
            return ctx.because(Shared::Late { from });
        }
        ctx.because(Why::TellSource { to: from });
        ctx.send(from, Leads { epoch: self.replica.epoch() });
    }

    /// Handles a source's reply to `WhoLeads`. If several sources reply, the server ends up following the one with
    /// the latest epoch.
    fn on_source_announced(&mut self, ctx: &mut StepContext<'_>, from: NodeId, leads: &Leads) {
        let own = self.replica.epoch();
        let is_wanted = if self.seeks_source {
            leads.epoch >= own
        } else {
            leads.epoch > own && self.replica.primary().is_none()
        };
        if !is_wanted {
            return ctx.because(Shared::Late { from });
        }
        (self.seeks_source, self.fell_back_to_async) = (false, false);
        ctx.cancel_timer(Timer::Follow);
        self.replica.become_follower(ctx, from, leads.epoch);
    }
}
