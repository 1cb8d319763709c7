//! Replays a run to list each handler call, with its input, its output and the node's state before and after.

use super::journal::{Journal, Page};
use super::node::Script;
use super::step::State;
use super::{sandbox, shown, wire};
use crate::model::{
    Command, Effect, Entry, Index, Log, Message, NodeId, NodeSet, Outcome, Protocol, RequestId, Settings,
    Setup, Time,
};
use crate::sim::{Cluster, Kind, World};
use serde_json::Value as Json;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

/// The maximum number of events in a replay. Replays are bounded because they are not time-sliced.
pub(crate) const EVENTS_MAX: u32 = 10_000;
pub(crate) const WORK_MAX: u64 = 30_000_000;

/// A scripted node's reported and persisted state between two steps.
#[derive(Clone, Default)]
pub(crate) struct Snapshot {
    pub has_role: bool,
    pub leads: bool,
    pub is_candidate: bool,
    pub term: u32,
    pub votes: NodeSet,
    pub has_log: bool,
    pub log: Rc<Log>,
    pub commit: Index,
    pub decided: Option<Command>,
    /// `node.disk` as JSON.
    pub disk: Rc<str>,
    pub has_timer: bool,
}

impl From<&State> for Snapshot {
    fn from(state: &State) -> Self {
        Self {
            has_role: !state.shown.role_name.is_empty(),
            leads: state.shown.leads,
            is_candidate: state.shown.role_name.eq_ignore_ascii_case("candidate"),
            term: state.shown.term,
            votes: state.shown.votes.unwrap_or_default(),
            has_log: state.log.is_some(),
            log: state.log.clone().unwrap_or_default(),
            commit: state.commit(),
            decided: state.shown.decided,
            disk: Rc::clone(&state.disk.0),
            has_timer: !state.timers.is_empty(),
        }
    }
}

/// A message that a handler sent.
pub(crate) struct Sent {
    /// The index of the handler call that sent the message.
    pub step: usize,
    pub to: NodeId,
    pub text: String,
    /// The message with its arrays emptied, which saves memory.
    pub body: Json,
    pub line: u32,
}

impl Sent {
    /// The items of the arrays in the message, read as log entries.
    pub fn entries(&self) -> Vec<Entry> {
        let body = wire::parse(&self.text).unwrap_or_default();
        let arrays = body.as_object().into_iter().flatten().filter_map(|(_, field)| field.as_array());
        arrays.flatten().cloned().map(shown::entry).collect()
    }
}

pub(crate) enum Input {
    /// The node starts with these disk contents, given as JSON.
    Start(String),
    Timer {
        name: String,
        is_manual: bool,
    },
    Request(Command),
    Message(Rc<Sent>),
}

pub(crate) struct Reply {
    pub request: RequestId,
    pub outcome: Outcome,
    pub line: u32,
}

/// One call of a script's event handler.
pub(crate) struct Step {
    pub index: usize,
    pub event: u32,
    pub at: Time,
    pub node: NodeId,
    pub input: Input,
    /// The state before the call. After a restart, this is the last state whose writes had reached the disk.
    pub before: Snapshot,
    pub after: Snapshot,
    pub sent: Vec<Rc<Sent>>,
    pub replies: Vec<Reply>,
    /// Whether the node crashed before the step's writes reached the disk, so that its messages were never sent.
    pub is_lost: bool,
}

/// Selects the script statement, within one handler call, whose line number is to be found.
pub(crate) enum Probe {
    /// The first write to the log.
    Log,
    /// The first write to this field of `node.disk`.
    Field(String),
    /// The first call of `node.isQuorum` that returns true.
    Quorum,
}

pub(crate) struct Replay {
    pub steps: Vec<Step>,
    /// Whether the replay reached the requested event within its limits.
    pub is_complete: bool,
    journal: Rc<RefCell<Journal>>,
}

impl Replay {
    /// Replays a run up to an event. Returns `None` for a run with changes of weights or Byzantine nodes.
    pub fn of(settings: &Settings, run: &dyn Cluster, until: u32) -> Option<Self> {
        if !run.plan().changes.is_empty() || !run.rule().liars().is_empty() {
            return None;
        }
        let config = Script::configure(&Setup::new(run.rule(), settings));
        let (journal, limit) = (Rc::clone(&config.journal), sandbox::steps() + WORK_MAX);
        let mut world = World::<Script>::new(Arc::new(run.plan().clone()), config.into(), None);
        let mut steps = Vec::new();
        loop {
            let (event, trace) = (world.events(), run.trace());
            let records = trace.event(event);
            let mut arrivals = records.iter().filter(|record| record.kind == Kind::Arrive);
            let is_manual = records.iter().any(|record| record.kind == Kind::Hand);
            // The journal is new, so it lists the steps in the order of the run.
            for page in &journal.borrow().pages[steps.len()..] {
                let sent = || Some(trace.event_of(arrivals.next()?.sent()?));
                let input = input(page, &steps, is_manual, sent)?;
                push(&mut steps, page, input, event, world.now());
            }
            if event >= until.min(EVENTS_MAX) || sandbox::steps() > limit || !world.step(run.end(), None) {
                return Some(Self { steps, is_complete: event >= until, journal });
            }
        }
    }

    /// Repeats the handler call with index `step` to find the script line of the statement that `probe` selects.
    pub fn line(&self, step: usize, probe: &Probe) -> Option<u32> {
        let probe = match probe {
            Probe::Log => serde_json::json!({ "log": true }),
            Probe::Field(name) => serde_json::json!({ "field": name }),
            Probe::Quorum => serde_json::json!({ "quorum": true }),
        };
        self.journal.borrow().probe(step, &probe.to_string())
    }
}

/// Reads the input of a step. `sent` returns the event in which its message left the sender.
fn input(page: &Page, steps: &[Step], is_manual: bool, sent: impl FnOnce() -> Option<u32>) -> Option<Input> {
    let json = wire::parse(&page.input).ok()?;
    let (first, second) = (shown::plain(&json[3]), &json[4]);
    Some(match json[0].as_str()? {
        "start" => Input::Start(shown::plain(second)),
        "timer" => Input::Timer { name: first, is_manual },
        "request" => Input::Request(Command { request: wire::request_id(&first)?.0, op: wire::op(second)? }),
        _ => {
            let (from, sent, me) = (NodeId::parse(&first)?, sent()?, page.outcome.member.me);
            let earlier = steps.iter().rev().filter(|step| step.node == from && step.event <= sent);
            let input = page.input.strip_suffix(']')?;
            let mut messages = earlier.flat_map(|step| &step.sent);
            Input::Message(Rc::clone(messages.find(|it| it.to == me && input.ends_with(&it.text))?))
        }
    })
}

fn push(steps: &mut Vec<Step>, page: &Page, input: Input, event: u32, at: Time) {
    let (index, node) = (steps.len(), page.outcome.member.me);
    let mut before = Snapshot::default();
    for earlier in steps.iter_mut().rev().filter(|step| step.node == node && !step.is_lost) {
        earlier.is_lost = matches!(&input, Input::Start(disk) if **disk != *earlier.after.disk);
        if !earlier.is_lost {
            before = earlier.after.clone();
            break;
        }
    }
    let (mut sent, mut replies, mut line) = (Vec::new(), Vec::new(), 0);
    for effect in &page.outcome.effects {
        if let Effect::Send { to, message } = effect {
            let (text, line) = (message.json().to_owned(), message.brief().args[1]);
            let mut body = wire::parse(&text).unwrap_or_default();
            let fields = body.as_object_mut().into_iter().flatten();
            fields.filter_map(|(_, field)| field.as_array_mut()).for_each(|items| *items = Vec::new());
            sent.push(Rc::new(Sent { step: index, to: *to, text, body, line }));
        } else if let Effect::Because(rule) = effect {
            line = rule.args[1];
        } else if let Effect::Reply { request, outcome, .. } = *effect {
            replies.push(Reply { request, outcome, line });
        }
    }
    let after = Snapshot::from(&page.outcome.state);
    steps.push(Step { index, event, at, node, input, before, after, sent, replies, is_lost: false });
}
