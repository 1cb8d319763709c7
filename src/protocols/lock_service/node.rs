//! Dispatches a node's inputs to its roles. A node can be any combination of a Raft server, a client and the
//! storage server.

use super::client::Client;
use super::server::Server;
use super::{Durable, Flaws, Message, SPEC, Set, StepContext, Timer, Write};
use crate::locking::messages::{Granted, Held, Redirect, Released};
use crate::locking::{
    self, Disk, LockActions, LockDiskWrite, Locking, LockingConfig, Role, SERVER_ROLE_OFFSET, Storage, Why,
    redirect,
};
use crate::machines::{MachineKind, MachineSetup};
use crate::model::picture::{Card, Chip, GroupFrame, Layout, NodeGroup, NodeShape};
use crate::model::{
    self, Arg, ArgKind, Input, Inspection, InspectorField, Key, LegacyMessageNumbering, LocalTime, NodeId,
    NodeSet, Protocol, QuorumProgress, SettingValue, Settings, Setup, Spec, StateCell, WritePath,
};
use crate::quorum::Rule;
use crate::raft::{self, Raft};
use crate::redirects::RedirectTracker;

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) locking: LockingConfig,
    /// The weights of all nodes, and the thresholds.
    rule: Rule,
    pub(super) raft: raft::Config,
    /// The number of nodes that run Raft, which are all nodes up to the last one with a non-zero weight.
    raft_node_count: usize,
    pub(super) settings: Set,
    pub(super) flaws: Flaws,
}

/// A node of the lock service, acting as a lock server, a client, the storage server or several of these.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct LockService {
    me: NodeId,
    server: Option<Server>,
    /// The durable state of the client and storage roles.
    disk: Disk,
    client: Client,
    /// Whether this node is the storage server that the locks protect.
    is_storage: bool,
    /// The requests that this node has redirected because it is not a lock client.
    redirects: RedirectTracker<u32>,
}

impl Locking for LockService {
    const ORDERED: bool = true;

    fn say(message: locking::Message) -> Message {
        Message::Lock(message)
    }
    fn time(timer: locking::Timer) -> Timer {
        Timer::Lock(timer)
    }
    fn note(put: LockDiskWrite) -> Write {
        Write::Own(put)
    }
}

impl Protocol for LockService {
    type Message = Message;
    type Timer = Timer;
    type Durable = Durable;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const BY_QUORUM: bool = true;

    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &Message) -> LegacyMessageNumbering {
        let Message::Raft(message) = message else { return LegacyMessageNumbering::NextNumber };
        Raft::numbering(&config.raft, from, to, message)
    }

    fn configure(setup: &Setup<'_>) -> Config {
        let (settings, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        let raft_node_count =
            setup.placement_weights().iter().rposition(|weight| *weight > 0).map_or(0, |last| last + 1);
        let mut inner = Settings::defaults(Raft::SPEC.settings);
        inner.set("election", SettingValue::Range(settings.election));
        inner.set("heartbeat", SettingValue::Span(settings.heartbeat));
        // With CheckQuorum, a leader that hears from no quorum steps down.
        inner.set("checkquorum", SettingValue::Switch(true));
        let rule = locking::grant_quorum_rule(Self::SPEC, setup);
        let own = Rule::new(&rule.weights()[..raft_node_count], &rule.thresholds())
            .with(rule.phase_exprs().to_vec());
        let mut raft = Raft::configure(&Setup { rule: &own, settings: &inner, ..*setup });
        raft.machine = MachineSetup {
            kind: MachineKind::Locks,
            lease: settings.lease,
            first_token: settings.first_token,
            careless: flaws.careless_release,
            same_token: flaws.same_token,
            ..raft.machine
        };
        Config {
            locking: LockingConfig::new(setup.placement_weights(), setup.settings, !flaws.no_fencing),
            rule,
            raft,
            raft_node_count,
            settings,
            flaws,
        }
    }

    fn counts_by(config: &Config, _node: NodeId) -> Option<&Rule> {
        Some(&config.rule)
    }

    fn boot(durable: Durable, ctx: &mut StepContext<'_>) -> Self {
        let StepContext { me, config, .. } = *ctx;
        let Durable { raft, own } = durable;
        let first = config.locking.crew.servers.iter().next().unwrap_or(NodeId(0));
        let mut node = Self {
            me,
            server: None,
            client: Client::new(first),
            is_storage: me == config.locking.crew.storage,
            redirects: RedirectTracker::default(),
            disk: own,
        };
        ctx.because(Why::Start { token: node.disk.highest_token() });
        if me.index() < config.raft_node_count {
            node.server = Some(Server::boot(raft, ctx));
        }
        node
    }

    fn step(&mut self, input: Input<Self>, ctx: &mut StepContext<'_>) {
        let Self { me, server, client, disk, redirects, .. } = self;
        let timer = if let Input::Timer(Timer::Lock(timer)) = input { Some(timer) } else { None };
        let actions = client.critical_section.check_lease_expiry(timer, ctx);
        client.perform_lock_actions(disk, ctx, actions);
        match (input, server) {
            (Input::Message { from, message: Message::Raft(message) }, Some(server)) => {
                server.step(ctx, Input::Message { from, message });
            }
            (Input::Message { from, message: Message::Raft(_) }, None) => ctx.because(Why::Ignore { from }),
            (Input::Message { from, message: Message::Lock(message) }, _) => {
                self.on_message(ctx, from, message)
            }
            (Input::Timer(Timer::Raft(timer)), Some(server)) => server.step(ctx, Input::Timer(timer)),
            (Input::Timer(Timer::Raft(_)), None) => ctx.because(Why::Ignore { from: *me }),
            (Input::Timer(Timer::Lock(timer)), _) => client.on_timer(disk, ctx, timer),
            (Input::Request { id, op }, _) if ctx.config.locking.crew.clients.contains(*me) => {
                let command = model::Command { request: id, op };
                let actions = client.critical_section.on_request(&ctx.config.locking, command, ctx);
                client.perform_lock_actions(disk, ctx, actions);
            }
            (Input::Request { id, .. }, _) => {
                redirect(redirects, &ctx.config.locking.crew, id, ctx);
            }
        }
        self.client.assert_invariants();
    }

    fn diskless_nodes(config: &Config) -> NodeSet {
        config.locking.crew.dedicated_clients()
    }

    fn write_path(&self, config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let roles = &config.locking.crew;
        let (participants, client_nodes) = (NodeSet::only(roles.storage), roles.clients);
        WritePath { is_server: self.server.is_some(), participants, client_nodes, ..WritePath::QUORUM }
    }

    fn inspect(&self) -> Inspection<'_> {
        let hold = self.client.critical_section.held_lease();
        let mut seen = match &self.server {
            Some(server) => server.raft.inspect(),
            None => Inspection {
                epoch: hold.map_or(self.disk.highest_token(), |hold| hold.token),
                ..Inspection::default()
            },
        };
        seen.role = match &self.server {
            Some(_) => SERVER_ROLE_OFFSET + seen.role,
            None if self.is_storage => Role::Storage as u8,
            None => self.client.critical_section.role(),
        };
        Inspection {
            lease: self.client.critical_section.lease(),
            waits: self.client.critical_section.awaited_lock(),
            access: self.disk.access,
            ..seen
        }
    }

    fn layout(config: &Config) -> Layout {
        let roles = &config.locking.crew;
        let servers = NodeGroup::new(roles.servers, NodeShape::Server).framed(GroupFrame::Replicated);
        let servers = servers.titled(text!("lock service (Raft)"));
        let layout = raft::picture::layout().epoch(raft::SPEC.epoch.name);
        locking::picture::layout(layout.labels(locking::picture::TOKEN_LABELS), roles, servers)
    }

    fn card(&self, config: &Config, now: crate::model::LocalTime, card: &mut Card) {
        if self.server.is_some() {
            let mut cells = Vec::new();
            self.cells(config, &mut cells);
            let holder = cells.iter().find_map(|cell| match (cell.value, cell.version?) {
                (Arg::Packed(ArgKind::Node, _), Arg::Wide(token)) => {
                    let token = token as u32;
                    Some(Chip::of(cell.value).and(token).coloured(token))
                }
                _ => None,
            });
            // The servers keep a grant after its lease has expired, so it does not say who holds the lock.
            card.row(text!("granted to"), holder);
        }
        let own = (&self.client.critical_section, &self.disk);
        locking::picture::fill_card::<Self>(
            &config.locking.crew,
            self.me,
            own,
            (config.settings.lease, now),
            card,
        );
    }

    fn gathering(&self, config: &Config) -> Option<QuorumProgress> {
        self.server.as_ref().and_then(|server| server.raft.gathering(&config.raft))
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        let Message::Raft(message) = message else { return None };
        self.server.as_ref()?.raft.awaits(message)
    }

    fn fields(&self, config: &Config, out: &mut Vec<InspectorField>) {
        if let Some(Server { raft }) = &self.server {
            raft.fields(&config.raft, out);
        }
        locking::fields(&config.locking, self.me, &self.client.critical_section, &self.disk, out);
    }

    fn cells(&self, config: &Config, out: &mut Vec<StateCell>) {
        if let Some(Server { raft }) = &self.server {
            raft.cells(&config.raft, out);
        }
        // The holder of a lock is a node here, not a client outside of the cluster.
        for StateCell { value, .. } in out.iter_mut() {
            if let Arg::Client(client) = *value {
                *value = Arg::Packed(ArgKind::Node, client.0.into());
            }
        }
        locking::cells(&self.client.critical_section, &self.disk, out);
    }
}

impl LockService {
    fn on_message(&mut self, ctx: &mut StepContext<'_>, from: NodeId, message: locking::Message) {
        use locking::Message as Lock;
        let Self { server, client, disk, .. } = self;
        let lock_config = &ctx.config.locking;
        let actions = match (message, server) {
            (Lock::Acquire(ask), Some(server)) => return server.on_acquire(ctx, from, &ask),
            (Lock::Release(ask), Some(server)) => return server.on_release(ctx, from, &ask),
            (Lock::Acquire(_) | Lock::Release(_), None) => return ctx.because(Why::Ignore { from }),
            (Lock::Open(ask), _) if ctx.me == lock_config.crew.storage => {
                return Storage::on_open(disk, lock_config, from, &ask, ctx);
            }
            (Lock::Write(ask), _) if ctx.me == lock_config.crew.storage => {
                return Storage::on_write(disk, lock_config, from, &ask, ctx);
            }
            (Lock::Open(_) | Lock::Write(_), _) => locking::ignore(from, ctx),
            (Lock::Granted(Granted { seq, token }), _) => client.on_granted(ctx, from, seq, token),
            (Lock::Held(Held { seq }), _) => client.on_lock_held(ctx, from, seq),
            (Lock::Redirect(Redirect { seq, to }), _) => {
                client.on_redirect(ctx, from, seq, to);
                LockActions::default()
            }
            (Lock::Released(Released { seq, .. }), _) => client.on_released(ctx, from, seq),
            (Lock::Opened(answer), _) => client.critical_section.on_opened(lock_config, from, &answer, ctx),
            (Lock::Stored(answer), _) => client.critical_section.on_stored(lock_config, from, &answer, ctx),
            (Lock::Refused(refused), _) => client.critical_section.on_refused(from, &refused, ctx),
        };
        client.perform_lock_actions(disk, ctx, actions);
    }
}
