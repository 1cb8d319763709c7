//! Replays a run to list each handler call, with its input, its output and the node's state before and after.

use super::journal::{Journal, JournalEntry};
use super::node::ScriptNode;
use super::step::ScriptState;
use super::{reported, sandbox, wire};
use crate::model::{
    Command, Effect, Entry, Index, Log, Message, NodeId, NodeSet, Outcome, Protocol, RequestId, Settings,
    Span, Time,
};
use crate::sim::{RecordKind, SimulatedRun, World};
use serde_json::Value as Json;
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use std::sync::Arc;

/// The maximum number of events in a replay. Replays are bounded because they are not time-sliced.
pub(crate) const EVENTS_MAX: u32 = 10_000;
pub(crate) const INTERPRETER_STEPS_MAX: u64 = 30_000_000;

/// The shortest delay of a timer that may be an election timeout.
const TIMEOUT_MIN: Span = Span::ms(100);

thread_local! {
    static LATEST_JOURNAL: RefCell<Weak<RefCell<Journal>>> = const { RefCell::new(Weak::new()) };
}

/// The recorded steps of a run, with which a replay executes no JavaScript. They are only a cache, so a replay gives the
/// same result with the default, which is empty.
#[derive(Default)]
pub(crate) struct Recording(Weak<RefCell<Journal>>);

impl Recording {
    pub(super) fn note(journal: &Rc<RefCell<Journal>>) {
        LATEST_JOURNAL.set(Rc::downgrade(journal));
    }

    /// Returns the recording of the run that this thread created last, which `SimulatedRun` does not expose.
    pub(crate) fn of_latest_run() -> Self {
        Self(LATEST_JOURNAL.with_borrow(Weak::clone))
    }
}

/// A scripted node's reported and persisted state between two steps.
#[derive(Clone, Default)]
pub(crate) struct ScriptSnapshot {
    pub has_role: bool,
    pub is_leader: bool,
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

impl From<&ScriptState> for ScriptSnapshot {
    fn from(state: &ScriptState) -> Self {
        Self {
            has_role: !state.reported.role_name.is_empty(),
            is_leader: state.reported.is_leader,
            is_candidate: state.reported.role_name.eq_ignore_ascii_case("candidate"),
            term: state.reported.term,
            votes: state.reported.votes.unwrap_or_default(),
            has_log: state.log.is_some(),
            log: state.log.clone().unwrap_or_default(),
            commit: state.commit(),
            decided: state.reported.decided,
            disk: Rc::clone(&state.disk.0),
            has_timer: !state.timers.is_empty(),
        }
    }
}

/// A message that a handler sent.
pub(crate) struct SentScriptMessage {
    /// The index of the handler call that sent the message.
    pub step: usize,
    pub to: NodeId,
    pub text: String,
    /// The message with its arrays emptied, which saves memory.
    pub body: Json,
    pub line: u32,
}

impl SentScriptMessage {
    /// The items of the arrays in the message, read as log entries.
    pub(crate) fn entries(&self) -> Vec<Entry> {
        let body = wire::parse(&self.text).unwrap_or_default();
        let arrays = body.as_object().into_iter().flatten().filter_map(|(_, field)| field.as_array());
        arrays.flatten().cloned().map(reported::parse_entry).collect()
    }
}

pub(crate) enum HandlerInput {
    /// The node starts with these disk contents, given as JSON.
    Start(String),
    Timer {
        name: String,
        is_manual: bool,
    },
    Request(Command),
    Message(Rc<SentScriptMessage>),
}

pub(crate) struct ScriptReply {
    pub request: RequestId,
    pub outcome: Outcome,
    pub line: u32,
}

/// One call of a script's event handler.
pub(crate) struct HandlerCall {
    pub index: usize,
    pub event: u32,
    pub at: Time,
    pub node: NodeId,
    pub input: HandlerInput,
    /// The state before the call. After a restart, this is the last state whose writes had reached the disk.
    pub before: ScriptSnapshot,
    pub after: ScriptSnapshot,
    pub sent_messages: Vec<Rc<SentScriptMessage>>,
    pub replies: Vec<ScriptReply>,
    /// Whether the call sets a long timer with a random delay, as for an election timeout.
    pub restarts_timeout: bool,
    /// The call's index in the journal.
    entry: usize,
    /// Whether the node crashed before the step's writes reached the disk, so that its messages were never sent.
    pub is_lost_in_crash: bool,
}

/// Selects the script statement, within one handler call, whose line number is to be found.
pub(crate) enum LineProbe {
    FirstLogWrite,
    /// The first write to this field of `node.disk`.
    FirstFieldWrite(String),
    /// The first call of `node.isQuorum` that returns true.
    QuorumReached,
}

pub(crate) struct Replay {
    pub handler_calls: Vec<HandlerCall>,
    /// Whether the replay reached the requested event within its limits.
    pub is_complete: bool,
    journal: Rc<RefCell<Journal>>,
}

impl Replay {
    /// Replays a run up to an event. Returns `None` for a run with planned changes or Byzantine nodes.
    pub(crate) fn from_run(
        settings: &Settings,
        run: &dyn SimulatedRun,
        until: u32,
        recording: &Recording,
    ) -> Option<Self> {
        if run.plan().change_times().next().is_some() || !run.rule().liars().is_empty() {
            return None;
        }
        let mut config = ScriptNode::configure(&run.plan().setup(settings));
        let recorded = recording.0.upgrade().filter(|it| Some(it.borrow().source()) == settings.script());
        config.journal = recorded.unwrap_or(config.journal);
        config.journal.borrow_mut().replayed = Some(Vec::new());
        let (journal, limit) =
            (Rc::clone(&config.journal), sandbox::interpreter_step_count() + INTERPRETER_STEPS_MAX);
        let mut world = World::<ScriptNode>::new(Arc::new(run.plan().clone()), config.into(), None);
        let mut handler_calls = Vec::new();
        loop {
            let (event, trace) = (world.events(), run.trace());
            let records = trace.event(event);
            let mut arrivals = records.iter().filter(|record| record.kind == RecordKind::Arrive);
            let is_manual = records.iter().any(|record| record.kind == RecordKind::Hand);
            let entries = journal.borrow_mut().replayed.replace(Vec::new());
            for entry in entries.iter().flatten() {
                let sent = || Some(trace.event_of(arrivals.next()?.sent()?));
                let input = parse_input(entry, &handler_calls, is_manual, sent)?;
                push_handler_call(&mut handler_calls, entry, input, event, world.now());
            }
            if event >= until.min(EVENTS_MAX)
                || sandbox::interpreter_step_count() > limit
                || !world.step(run.end(), None)
            {
                journal.borrow_mut().replayed = None;
                return Some(Self { handler_calls, is_complete: event >= until, journal });
            }
        }
    }

    /// Repeats the handler call with index `step` to find the script line of the statement that `probe` selects.
    pub(crate) fn find_line(&self, step: usize, probe: &LineProbe) -> Option<u32> {
        let probe = match probe {
            LineProbe::FirstLogWrite => serde_json::json!({ "log": true }),
            LineProbe::FirstFieldWrite(name) => serde_json::json!({ "field": name }),
            LineProbe::QuorumReached => serde_json::json!({ "quorum": true }),
        };
        self.journal.borrow().find_line_with_probe(self.handler_calls[step].entry, &probe.to_string())
    }
}

/// Reads the input of a step. `sent` returns the event in which its message left the sender.
fn parse_input(
    entry: &JournalEntry,
    steps: &[HandlerCall],
    is_manual: bool,
    sent: impl FnOnce() -> Option<u32>,
) -> Option<HandlerInput> {
    let json = wire::parse(&entry.input).ok()?;
    let (first, second) = (reported::display_text(&json[3]), &json[4]);
    Some(match json[0].as_str()? {
        "start" => HandlerInput::Start(reported::display_text(second)),
        "timer" => HandlerInput::Timer { name: first, is_manual },
        "request" => HandlerInput::Request(Command {
            request: wire::parse_request_id(&first)?.0,
            op: wire::parse_op(second)?,
        }),
        _ => {
            let (from, sent, me) = (NodeId::parse(&first)?, sent()?, entry.outcome.identity.me);
            let earlier = steps.iter().rev().filter(|step| step.node == from && step.event <= sent);
            let input = entry.input.strip_suffix(']')?;
            let mut messages = earlier.flat_map(|step| &step.sent_messages);
            HandlerInput::Message(Rc::clone(messages.find(|it| it.to == me && input.ends_with(&it.text))?))
        }
    })
}

fn push_handler_call(
    steps: &mut Vec<HandlerCall>,
    entry: &JournalEntry,
    input: HandlerInput,
    event: u32,
    at: Time,
) {
    let (index, node) = (steps.len(), entry.outcome.identity.me);
    let mut before = ScriptSnapshot::default();
    for earlier in steps.iter_mut().rev().filter(|step| step.node == node && !step.is_lost_in_crash) {
        earlier.is_lost_in_crash =
            matches!(&input, HandlerInput::Start(disk) if **disk != *earlier.after.disk);
        if !earlier.is_lost_in_crash {
            before = earlier.after.clone();
            break;
        }
    }
    let (mut sent_messages, mut replies, mut line) = (Vec::new(), Vec::new(), 0);
    for effect in &entry.outcome.effects {
        if let Effect::Send { to, message } = effect {
            let (text, line) = (message.json().to_owned(), message.brief().args[1]);
            let mut body = wire::parse(&text).unwrap_or_default();
            let fields = body.as_object_mut().into_iter().flatten();
            fields.filter_map(|(_, field)| field.as_array_mut()).for_each(|items| *items = Vec::new());
            sent_messages.push(Rc::new(SentScriptMessage { step: index, to: *to, text, body, line }));
        } else if let Effect::Because(rule) = effect {
            line = rule.args[1];
        } else if let Effect::Reply { request, outcome, .. } = *effect {
            replies.push(ScriptReply { request, outcome, line });
        }
    }
    let after = ScriptSnapshot::from(&entry.outcome.state);
    steps.push(HandlerCall {
        index,
        event,
        at,
        node,
        input,
        before,
        after,
        sent_messages,
        replies,
        restarts_timeout: entry.outcome.effects.iter().any(|effect| {
            matches!(effect, Effect::SetTimer { range, .. } if TIMEOUT_MIN <= range.least && range.least < range.most)
        }),
        entry: entry.index,
        is_lost_in_crash: false,
    });
}
