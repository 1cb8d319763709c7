//! Dispatches a node's inputs to its roles. A node can be any combination of a Raft server, a client and the
//! storage server.

use super::client::Client;
use super::server::Server;
use super::{Durable, Flaws, Message, SPEC, Set, Timer, Turn, Write};
use crate::locking::messages::{Granted, Held, Redirect, Released};
use crate::locking::{self, Disk, Locking, Put, Role, SERVER, Storage, Terms, Then, Why, redirect};
use crate::machines::{MachineKind, MachineSetup};
use crate::model::picture::{Body, Card, Chip, Frame, Group, Layout};
use crate::model::{
    self, Arg, ArgKind, Cell, Field, Gathering, Input, Inspection, Key, LocalTime, NodeId, NodeSet,
    Numbering, Protocol, SettingValue, Settings, Setup, Spec, WritePath,
};
use crate::quorum::Rule;
use crate::raft::{self, Raft};
use crate::sent_on::SentOn;

/// The configuration of a run.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) terms: Terms,
    /// The weights of all nodes, and the thresholds.
    rule: Rule,
    pub(super) raft: raft::Config,
    /// The number of nodes that run Raft, which are all nodes up to the last one with a non-zero weight.
    members: usize,
    pub(super) set: Set,
    pub(super) flaws: Flaws,
}

/// A node of the lock service, acting as a lock server, a client, the storage server or several of these.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LockService {
    me: NodeId,
    server: Option<Server>,
    /// The durable state of the client and storage roles.
    disk: Disk,
    client: Client,
    /// Whether this node is the storage server that the locks protect.
    stores: bool,
    /// The requests that this node has redirected because it is not a lock client.
    sent_on: SentOn<u32>,
}

impl Locking for LockService {
    const ORDERED: bool = true;

    fn say(message: locking::Message) -> Message {
        Message::Lock(message)
    }
    fn time(timer: locking::Timer) -> Timer {
        Timer::Lock(timer)
    }
    fn note(put: Put) -> Write {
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

    fn numbering(config: &Config, from: NodeId, to: NodeId, message: &Message) -> Numbering {
        let Message::Raft(message) = message else { return Numbering::Next };
        Raft::numbering(&config.raft, from, to, message)
    }

    fn configure(setup: &Setup<'_>) -> Config {
        let (set, flaws) = (Set::of(setup.settings), Flaws::of(setup.settings));
        let members = setup.dealt().iter().rposition(|weight| *weight > 0).map_or(0, |last| last + 1);
        let mut inner = Settings::defaults(Raft::SPEC.settings);
        inner.set("election", SettingValue::Range(set.election));
        inner.set("heartbeat", SettingValue::Span(set.heartbeat));
        // With CheckQuorum, a leader that hears from no quorum steps down.
        inner.set("checkquorum", SettingValue::Switch(true));
        let rule = locking::granting(Self::SPEC, setup);
        let own = Rule::new(&rule.weights()[..members], &rule.thresholds()).with(rule.others().to_vec());
        let mut raft = Raft::configure(&Setup { rule: &own, settings: &inner, ..*setup });
        raft.machine = MachineSetup {
            kind: MachineKind::Locks,
            lease: set.lease,
            first_token: set.first_token,
            careless: flaws.careless_release,
            same_token: flaws.same_token,
            ..raft.machine
        };
        Config {
            terms: Terms::new(setup.dealt(), setup.settings, !flaws.no_fencing),
            rule,
            raft,
            members,
            set,
            flaws,
        }
    }

    fn counts_by(config: &Config, _node: NodeId) -> Option<&Rule> {
        Some(&config.rule)
    }

    fn boot(durable: Durable, turn: &mut Turn<'_>) -> Self {
        let Turn { me, config, .. } = *turn;
        let Durable { raft, own } = durable;
        let first = config.terms.crew.servers.iter().next().unwrap_or(NodeId(0));
        let mut node = Self {
            me,
            server: None,
            client: Client::new(first),
            stores: me == config.terms.crew.storage,
            sent_on: SentOn::default(),
            disk: own,
        };
        turn.because(Why::Start { token: node.highest() });
        if me.index() < config.members {
            node.server = Some(Server::boot(raft, turn));
        }
        node
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_>) {
        let Self { me, server, client, disk, sent_on, .. } = self;
        let timer = if let Input::Timer(Timer::Lock(timer)) = input { Some(timer) } else { None };
        let then = client.section.look(timer, turn);
        client.follow(disk, turn, then);
        match (input, server) {
            (Input::Message { from, message: Message::Raft(message) }, Some(server)) => {
                server.step(turn, Input::Message { from, message });
            }
            (Input::Message { from, message: Message::Raft(_) }, None) => turn.because(Why::Ignore { from }),
            (Input::Message { from, message: Message::Lock(message) }, _) => {
                self.on_message(turn, from, message)
            }
            (Input::Timer(Timer::Raft(timer)), Some(server)) => server.step(turn, Input::Timer(timer)),
            (Input::Timer(Timer::Raft(_)), None) => turn.because(Why::Ignore { from: *me }),
            (Input::Timer(Timer::Lock(timer)), _) => client.on_timer(disk, turn, timer),
            (Input::Request { id, op }, _) if turn.config.terms.crew.clients.contains(*me) => {
                let command = model::Command { request: id, op };
                let then = client.section.on_request(&turn.config.terms, command, turn);
                client.follow(disk, turn, then);
            }
            (Input::Request { id, .. }, _) => {
                redirect(sent_on, &turn.config.terms.crew, id, turn);
            }
        }
        self.client.invariants();
    }

    fn write_path(&self, config: &Config, _me: NodeId, _key: Key, _now: LocalTime) -> WritePath {
        let crew = &config.terms.crew;
        let (participants, clients) = (NodeSet::only(crew.storage), crew.clients);
        WritePath { is_server: self.server.is_some(), participants, clients, ..WritePath::QUORUM }
    }

    fn inspect(&self) -> Inspection<'_> {
        let hold = self.client.section.hold();
        let mut seen = match &self.server {
            Some(server) => server.raft.inspect(),
            None => {
                Inspection { epoch: hold.map_or(self.highest(), |hold| hold.token), ..Inspection::default() }
            }
        };
        seen.role = match &self.server {
            Some(_) => SERVER + seen.role,
            None if self.stores => Role::Storage as u8,
            None => self.client.section.role(),
        };
        Inspection {
            lease: self.client.section.lease(),
            waits: self.client.section.waits(),
            access: self.disk.access,
            ..seen
        }
    }

    fn layout(config: &Config) -> Layout {
        let crew = &config.terms.crew;
        let servers = Group::new(crew.servers, Body::Server).framed(Frame::Replicated);
        let servers = servers.titled(text!("lock service (Raft)"));
        let layout = raft::picture::layout().epoch(raft::SPEC.epoch.name);
        locking::picture::layout(layout.labels(locking::picture::TOKEN_LABELS), crew, servers)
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
        let own = (&self.client.section, &self.disk);
        locking::picture::card::<Self>(&config.terms.crew, self.me, own, (config.set.lease, now), card);
    }

    fn gathering(&self, config: &Config) -> Option<Gathering> {
        self.server.as_ref().and_then(|server| server.raft.gathering(&config.raft))
    }

    fn awaits(&self, message: &Message) -> Option<bool> {
        let Message::Raft(message) = message else { return None };
        self.server.as_ref()?.raft.awaits(message)
    }

    fn fields(&self, config: &Config, out: &mut Vec<Field>) {
        if let Some(Server { raft }) = &self.server {
            raft.fields(&config.raft, out);
        }
        locking::fields(&config.terms, self.me, &self.client.section, &self.disk, out);
    }

    fn cells(&self, config: &Config, out: &mut Vec<Cell>) {
        if let Some(Server { raft }) = &self.server {
            raft.cells(&config.raft, out);
        }
        // The holder of a lock is a node here, not a client outside of the cluster.
        for Cell { value, .. } in out.iter_mut() {
            if let Arg::Client(client) = *value {
                *value = Arg::Packed(ArgKind::Node, client.0.into());
            }
        }
        locking::cells(&self.client.section, &self.disk, out);
    }
}

impl LockService {
    fn on_message(&mut self, turn: &mut Turn<'_>, from: NodeId, message: locking::Message) {
        use locking::Message as Lock;
        let Self { server, client, disk, .. } = self;
        let terms = &turn.config.terms;
        let then = match (message, server) {
            (Lock::Acquire(ask), Some(server)) => return server.on_acquire(turn, from, &ask),
            (Lock::Release(ask), Some(server)) => return server.on_release(turn, from, &ask),
            (Lock::Acquire(_) | Lock::Release(_), None) => return turn.because(Why::Ignore { from }),
            (Lock::Open(ask), _) if turn.me == terms.crew.storage => {
                return Storage::on_open(disk, terms, from, &ask, turn);
            }
            (Lock::Write(ask), _) if turn.me == terms.crew.storage => {
                return Storage::on_write(disk, terms, from, &ask, turn);
            }
            (Lock::Open(_) | Lock::Write(_), _) => locking::ignore(from, turn),
            (Lock::Granted(Granted { seq, token }), _) => client.on_granted(turn, from, seq, token),
            (Lock::Held(Held { seq }), _) => client.on_held(turn, from, seq),
            (Lock::Redirect(Redirect { seq, to }), _) => {
                client.on_redirect(turn, from, seq, to);
                Then::default()
            }
            (Lock::Released(Released { seq, .. }), _) => client.on_released(turn, from, seq),
            (Lock::Opened(answer), _) => client.section.on_opened(terms, from, &answer, turn),
            (Lock::Stored(answer), _) => client.section.on_stored(terms, from, &answer, turn),
            (Lock::Refused(refusal), _) => client.section.on_refused(from, &refusal, turn),
        };
        client.follow(disk, turn, then);
    }

    /// Returns the highest fencing token that this storage server has seen for any lock, or 0 if it has seen none.
    fn highest(&self) -> u32 {
        self.disk.highest.values().copied().max().unwrap_or(0)
    }
}
