//! Validates the calls that a script made in one step, as logged by `driver.js`, and converts them to effects.

use super::defect::{DISK_TOO_LARGE, Defect, TOO_MANY_CALLS, VALUE_TOO_LARGE};
use super::message::ScriptMessage;
use super::node::{Disk, ScriptNode, Timer};
use super::reported::{self, ReportedState, display_text};
use super::spec::{DYNAMIC_TIMER_PREFIX, DYNAMIC_TIMERS_MAX, STOPPED_ROLE, Why};
use super::wire::{self, parse};
use crate::model::{Effect, Fact, Index, InternedText, Log, NodeId, Span, SpanRange, Spec, Witness};
use serde_json::Value as Json;
use std::iter::repeat_n;
use std::rc::Rc;

/// The maximum number of calls to `node` and `console` in one step.
const API_CALLS_PER_STEP_MAX: usize = 2_000;
/// The maximum size of the disk, and of any other value except a message, in KB of JSON.
const VALUE_KB_MAX: usize = 256;
/// The maximum timer delay in ms, which is longer than any run.
const TIMER_MS_MAX: f64 = 3_600_000.0;

/// The part of a scripted node's state that is visible outside the interpreter.
#[derive(Clone, Debug, Default)]
pub(super) struct ScriptState {
    pub(super) disk: Disk,
    pub(super) reported: Rc<ReportedState>,
    pub(super) log: Option<Rc<Log>>,
    pub(super) timers: Vec<RunningTimer>,
    pub(super) defect: Option<Rc<Witness>>,
}

#[derive(Clone, Debug)]
pub(super) struct RunningTimer {
    pub(super) timer: Timer,
    /// The timer's name as JSON.
    pub(super) name: Rc<str>,
    /// The script line that set the timer.
    line: u32,
}

impl ScriptState {
    pub(super) fn commit(&self) -> Index {
        self.log.as_ref().map_or(Index(0), |log| self.reported.commit.min(log.last_index()))
    }
}

/// A node's ID, with its cluster's size and protocol description.
#[derive(Clone, Copy, Debug)]
pub(super) struct NodeIdentity {
    pub(super) me: NodeId,
    pub(super) node_count: usize,
    pub(super) spec: &'static Spec,
}

/// The new state and the effects that result from one step of a script.
#[derive(Debug)]
pub(super) struct ScriptStepResult {
    pub(super) state: ScriptState,
    pub(super) effects: Vec<Effect<ScriptNode>>,
    /// The size of the disk contents that were rebuilt from patches, which the call log's length does not include.
    pub(super) patched_bytes: usize,
    /// The interned strings that the effects refer to, which are stored here to keep them alive.
    referenced_texts: Vec<InternedText>,
    pub(super) identity: NodeIdentity,
    /// The number of previously committed entries that this step left unchanged.
    unchanged_commit_index: Index,
    show_call_line: u32,
}

impl ScriptStepResult {
    /// Creates the initial result of a script's handler call. `fired` is the timer that triggered the call, if any.
    pub(super) fn new(identity: NodeIdentity, state: ScriptState, fired: Option<Timer>) -> Self {
        let unchanged_commit_index = state.commit();
        let mut step = Self {
            state,
            effects: Vec::new(),
            patched_bytes: 0,
            referenced_texts: Vec::new(),
            identity,
            unchanged_commit_index,
            show_call_line: 0,
        };
        if let Some(place) = step.state.timers.iter().position(|running| Some(running.timer) == fired) {
            let RunningTimer { name, line, .. } = step.state.timers.remove(place);
            step.emit_rule_with_text(Why::Timeout, line, name.trim_matches('"'));
        }
        step
    }

    /// Applies each call in the driver's call log.
    pub(super) fn apply_calls(&mut self, list: &str) -> Result<(), Defect> {
        let before = Rc::clone(&self.state.reported);
        for (count, call) in list.lines().enumerate() {
            let mut parts = call.split('\t');
            let [name, line, first, second] = [(); 4].map(|()| parts.next().unwrap_or_default());
            let line = line.parse().unwrap_or(0);
            if count == API_CALLS_PER_STEP_MAX {
                return Err(Defect::new(TOO_MANY_CALLS, API_CALLS_PER_STEP_MAX).with_default_line(line));
            }
            self.apply_call(name, line, first, second).map_err(|defect| defect.with_default_line(line))?;
        }
        self.emit_role_and_decisions(&before);
        Ok(())
    }

    fn apply_call(&mut self, name: &str, line: u32, first: &str, second: &str) -> Result<(), Defect> {
        let NodeIdentity { me, node_count, spec } = self.identity;
        let is_large = first.len().max(second.len()) > VALUE_KB_MAX * 1024;
        match name {
            "send" => {
                let (to, message) = (
                    wire::parse_node_id(&parse(first)?, node_count)?,
                    ScriptMessage::parse(second, line, spec)?,
                );
                self.effects.push(Effect::Send { to, message });
            }
            "broadcast" => {
                let (others, body) = (
                    NodeId::all(node_count).filter(|to| *to != me),
                    ScriptMessage::parse(first, line, spec)?,
                );
                self.effects.extend(others.map(|to| Effect::Send { to, message: body.clone() }));
            }
            "disk" => self.persist(first)?,
            "patch" => {
                let json =
                    apply_patch(&self.state.disk.0, first).ok_or_else(|| api_misuse_error(name, ""))?;
                self.patched_bytes += json.len();
                self.persist(&json)?;
            }
            _ if is_large => {
                return Err(Defect::new(VALUE_TOO_LARGE, VALUE_KB_MAX));
            }
            "log" if first == "null" => self.state.log = None,
            "log" => {
                let entries = match first {
                    "disk" => {
                        parse(&self.state.disk.0)?.get_mut("log").map(std::mem::take).unwrap_or_default()
                    }
                    _ => parse(first)?,
                };
                let kept = Index(second.parse().unwrap_or(0));
                let (log, same) = reported::updated_log(kept, entries, self.state.log.as_deref())?;
                (self.state.log, self.unchanged_commit_index) =
                    (Some(Rc::new(log)), self.unchanged_commit_index.min(same));
            }
            "show" => {
                (self.state.reported, self.show_call_line) =
                    (Rc::new(ReportedState::from_json(&parse(first)?, spec, node_count)?), line)
            }
            "set" => self.set_timer(first, second, line)?,
            "cancel" => {
                let cancelled = self.take_timer(first);
                self.effects.extend(cancelled.map(Effect::CancelTimer));
            }
            "reply" => self.reply(first, second, line)?,
            "say" => self.emit_rule_with_text(Why::Say, line, &unquoted(first)),
            "print" => self.emit_rule_with_text(Why::Print, line, &unquoted(first)),
            "thrown" | "missing" => {}
            _ => return Err(api_misuse_error(name, first)),
        }
        Ok(())
    }

    /// Persists the disk only if it has changed, because the driver also reports an entry that was replaced by an
    /// equal one.
    fn persist(&mut self, json: &str) -> Result<(), Defect> {
        if json.len() > VALUE_KB_MAX * 1024 {
            return Err(Defect::new(DISK_TOO_LARGE, VALUE_KB_MAX));
        }
        if *self.state.disk.0 != *json {
            self.state.disk = Disk(json.into());
            self.effects.push(Effect::Persist(self.state.disk.clone()));
        }
        Ok(())
    }

    fn set_timer(&mut self, name: &str, range: &str, line: u32) -> Result<(), Defect> {
        let ends = parse(range)?;
        let ends =
            ends[0].as_f64().zip(ends[1].as_f64()).filter(|(least, most)| (0.0..=*most).contains(least));
        let cause = text!(
            "`setTimer` expects a name, a delay in ms and an optional maximum delay. Invalid delays: \
                 {detail}."
        );
        let (least, most) = ends.ok_or_else(|| Defect::new(cause, range))?;
        let [least, most] = [least, most].map(|ms| Span((ms.min(TIMER_MS_MAX) * 1e3).round() as u64));
        let timer = self.take_timer(name).map_or_else(|| self.allocate_timer(name), Ok)?;
        self.state.timers.push(RunningTimer { timer, name: name.into(), line });
        self.effects.push(Effect::SetTimer { timer, range: SpanRange { least, most } });
        Ok(())
    }

    fn take_timer(&mut self, name: &str) -> Option<Timer> {
        let place = self.state.timers.iter().position(|running| *running.name == *name)?;
        Some(self.state.timers.remove(place).timer)
    }

    /// Returns the timer with this name, or else an unused timer from the pool for computed names.
    fn allocate_timer(&self, name: &str) -> Result<Timer, Defect> {
        let is_free = |timer| self.state.timers.iter().all(|running| running.timer != timer);
        let mut timers = self.identity.spec.timers.iter().zip((0..).map(Timer));
        let found = timers.find(|(word, timer)| {
            (word.name == name.trim_matches('"') || word.name.starts_with(DYNAMIC_TIMER_PREFIX))
                && is_free(*timer)
        });
        let cause = text!("more than {detail} timers are running.");
        found.map(|(_, timer)| timer).ok_or_else(|| Defect::new(cause, DYNAMIC_TIMERS_MAX))
    }

    fn reply(&mut self, id: &str, answer: &str, line: u32) -> Result<(), Defect> {
        let cause = text!("`reply` expects a request ID, not {detail}.");
        let (request, f) =
            wire::parse_request_id(id.trim_matches('"')).ok_or_else(|| Defect::new(cause, id))?;
        let outcome = wire::parse_reply(f, &parse(answer)?, self.identity.node_count)?;
        self.emit_rule_with_text(Why::Reply, line, &request.to_string());
        self.effects.push(Effect::Reply { request, outcome, context: None });
        Ok(())
    }

    /// Reports a new role, and new decisions. A committed entry that was changed is decided again.
    fn emit_role_and_decisions(&mut self, before: &ReportedState) {
        let (now, line) = (Rc::clone(&self.state.reported), self.show_call_line);
        if (&now.role_name, now.term, now.is_leader) != (&before.role_name, before.term, before.is_leader) {
            match self.identity.spec.roles[usize::from(now.role_index)].id {
                _ if now.is_leader => self.emit_rule(Why::BecomeLeader, line),
                "candidate" => self.emit_rule(Why::BecomeCandidate, line),
                "follower" => self.emit_rule(Why::BecomeFollower, line),
                _ if now.role_name == before.role_name || now.role_name.is_empty() => {}
                _ => self.emit_rule_with_text(Why::BecomeCustomRole, line, &now.role_name),
            }
        }
        if let Some(command) = now.decided.filter(|_| now.decided != before.decided) {
            self.effects.push(Effect::Decide { slot: Index(0), entry: command.into() });
        }
        let decide = |slot| Some(Effect::Decide { slot, entry: *self.state.log.as_ref()?.get(slot)? });
        self.effects
            .extend((self.unchanged_commit_index + 1).through(self.state.commit()).filter_map(decide));
    }

    fn emit_rule(&mut self, why: Why, line: u32) {
        self.effects.push(Effect::Because(Fact::of(why as u8, &[self.state.reported.term, line])));
    }

    fn emit_rule_with_text(&mut self, why: Why, line: u32, text: &str) {
        let quote = InternedText::new(text);
        self.effects.push(Effect::Because(quote.fact(why as u8, [self.state.reported.term, line])));
        self.referenced_texts.push(quote);
    }

    /// Stops the node and restores its state from before the step. Only the step's printed output is kept.
    pub(super) fn stop(&mut self, before: &ScriptState, defect: &Defect) {
        self.effects
            .retain(|effect| matches!(effect, Effect::Because(rule) if rule.code == Why::Print as u8));
        self.effects.extend(before.timers.iter().map(|running| Effect::CancelTimer(running.timer)));
        let defect = Some(Rc::new(defect.to_witness(self.identity.me)));
        self.state = ScriptState { defect, timers: Vec::new(), ..before.clone() };
        let shown = Rc::make_mut(&mut self.state.reported);
        (shown.role_index, shown.is_leader, shown.votes) = (STOPPED_ROLE, false, None);
        // The line in which a loop is stopped may differ between interpreters, so it stays out of the trace.
        self.emit_rule(Why::StopOnError, 0);
    }
}

/// Applies a patch from `disk.js` to the JSON text `before`. Stops early once the result exceeds the disk size limit.
fn apply_patch(before: &str, patch: &str) -> Option<String> {
    let is_ascii = before.is_ascii();
    // JavaScript offsets count UTF-16 code units.
    let offset = |units: &Json| {
        let units = wire::parse_u32(units)? as usize;
        if is_ascii {
            return Some(units);
        }
        before.char_indices().flat_map(|(at, c)| repeat_n(at, c.len_utf16())).nth(units)
    };
    let mut after = String::with_capacity(before.len() + patch.len());
    for piece in parse(patch).ok()?.as_array()? {
        after += piece.as_str().or_else(|| before.get(offset(&piece[0])?..offset(&piece[1])?))?;
        if after.len() > VALUE_KB_MAX * 1024 {
            break;
        }
    }
    Some(after)
}

fn unquoted(json: &str) -> String {
    parse(json).map_or_else(|_| json.to_owned(), |text| display_text(&text))
}

/// Returns the error for an API misuse that the driver detected.
fn api_misuse_error(name: &str, detail: &str) -> Defect {
    let cause = match name {
        "set-in-message" => {
            text!("messages are sent as JSON and cannot contain a Set or Map. Use an array or an object.")
        }
        "set-on-disk" => {
            text!("`node.disk` is stored as JSON and cannot contain a Set or Map. Use an array or an object.")
        }
        "no-names" => text!("`isQuorum` expects an array or a Set of node names, not {detail}."),
        "no-facts" => text!("`show` expects an object, not {detail}."),
        "no-handler" => {
            text!("the script must define start, message, timer or request with `export function`.")
        }
        _ => text!("the script modified a built-in function that `node` relies on."),
    };
    Defect::new(cause, unquoted(detail))
}
