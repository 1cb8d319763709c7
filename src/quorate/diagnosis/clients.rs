//! Wrong and missing replies to clients.

use super::finding::{FaultyStep, entry, ms, short};
use super::history::HandlerHistory;
use super::misstatements;
use crate::model::{Arg, Command, Index, KeyValueLiterals, Log, NodeSet, Op, Outcome, RequestId, Value};
use crate::scenario::{LocalizedText, words};
use crate::script::replay::{HandlerCall, HandlerInput, LineProbe, ScriptReply};

pub(super) fn describe_operation(op: Op) -> LocalizedText {
    LocalizedText::each(|lang| op.verb_phrase(KeyValueLiterals::NONE, lang))
}

pub(super) const fn request(step: &HandlerCall) -> Option<Command> {
    if let HandlerInput::Request(command) = step.input { Some(command) } else { None }
}

const fn is_read(op: Op) -> bool {
    matches!(op, Op::Read { .. })
}

/// Returns each client reply that a step sends, with the request and the step that received the request.
fn replies<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> impl Iterator<Item = (&'a ScriptReply, Command, &'a HandlerCall)> {
    step.replies.iter().filter_map(move |reply| {
        let mut steps = std::iter::once(step).chain(history.node_steps_before(step));
        steps.find_map(|it| Some((reply, request(it).filter(|it| it.request == reply.request)?, it)))
    })
}

/// The index at which a step appends its request to the log.
fn appended_index(arrival: &HandlerCall) -> Option<Index> {
    let (op, log) = (request(arrival)?.op, &arrival.after.log);
    (arrival.before.log.last_index() + 1)
        .through(log.last_index())
        .find(|it| log.get(*it).is_some_and(|it| it.command.op == op))
}

/// Whether the entry that was appended at `arrival` is committed after a step.
fn is_committed(arrival: &HandlerCall, index: Index, step: &HandlerCall) -> bool {
    step.after.commit >= index && step.after.log.get(index) == arrival.after.log.get(index)
}

/// The request whose reply is not linearizable.
fn violating_request(history: &HandlerHistory<'_>) -> Option<RequestId> {
    if let Arg::Deed(deed) = history.violation?.witness.arg("answer")? {
        Some(deed.command.request)
    } else {
        None
    }
}

/// The nodes that have responded, in the leader's term, to a message that it sent after a read arrived.
fn confirmations<'a>(
    history: &HandlerHistory<'a>,
    arrival: &'a HandlerCall,
    step: &'a HandlerCall,
) -> NodeSet {
    history.peers_heard_from(arrival, step, |it, peer| {
        peer.after.term == step.after.term
            && history.original_request(it).map_or(peer, |(_, own)| own).index >= arrival.index
    })
}

/// Returns whether the node has committed an entry of its current term.
fn has_own_commit(step: &HandlerCall) -> bool {
    step.after.log.term(step.after.commit).is_some_and(|term| term.0 == step.after.term)
}

/// Returns whether a write was committed twice and could have caused the wrong reply. A duplicate entry alone proves
/// nothing, because the script may skip duplicates.
fn is_applied_twice(history: &HandlerHistory<'_>, op: Op) -> bool {
    let wrong = violating_request(history);
    let reply = history.all().flat_map(|it| &it.replies).rfind(|it| Some(it.request) == wrong);
    let last = history.all().map(|it| &it.after).max_by_key(|it| it.commit);
    reply.is_some_and(|it| !matches!(it.outcome, Outcome::Value(value) if value != op.value()))
        && last.is_some_and(|it| operations(&it.log, it.commit).filter(|it| *it == op).count() > 1)
}

/// Detects a reply to a request whose log entry is not committed, or a redirect of a write that is already in the
/// log.
pub(super) fn early_reply<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    if history.violation.is_some() && violating_request(history).is_none() {
        return None;
    }
    replies(history, step).find_map(|(reply, Command { op, .. }, arrival)| {
        let index = appended_index(arrival)?;
        let (node, task, commit) = (step.node, describe_operation(op), step.after.commit);
        if matches!(reply.outcome, Outcome::Redirect(_)) {
            if is_read(op) || !is_applied_twice(history, op) {
                return None;
            }
            let fact = words!(
                "{node} redirects the request to {task}, although it appended that request as entry \
                 {index} at {ms} ms.",
                node,
                task,
                index,
                ms = ms(arrival)
            );
            let rule = text!(
                "A node must not redirect a write that it has logged. The entry can still be \
                 committed, so the client’s retry would apply the write twice."
            );
            return Some(FaultyStep::new(step, fact, rule).line(reply.line));
        }
        if Index(1).through(commit).any(|it| {
            step.after.log.get(it).map(|it| it.command) == arrival.after.log.get(index).map(|it| it.command)
        }) {
            return None;
        }
        let fact = words!(
            "{node} replies to the request to {task}, although it has not committed that \
             request’s {entry}.",
            node,
            task,
            entry = entry(&arrival.after.log, index)
        );
        let rule = text!("A node may reply to a request only after that request’s own entry is committed.");
        let detail = match commit < index {
            true => words!("Its commit index is {commit}.", commit),
            false => words!("Another entry has replaced it."),
        };
        Some(FaultyStep::new(step, fact, rule).detail(detail).line(reply.line))
    })
}

/// Detects a read that is served without a log entry and without the leadership checks of Raft, §8.
pub(super) fn unsafe_read<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (reply, _, arrival) = replies(history, step).find(|(reply, _, arrival)| {
        let is_meant = history.violation.is_none() || violating_request(history) == Some(reply.request);
        is_meant
            && matches!(reply.outcome, Outcome::Value(_))
            && step.after.has_log
            && arrival.before.log == arrival.after.log
    })?;
    let (node, term, nodes) = (step.node, step.after.term, confirmations(history, arrival, step));
    let finding = if !step.after.is_leader {
        if arrival.index != step.index && !arrival.after.is_leader {
            // The node may have asked the leader.
            return None;
        }
        let fact = words!("{node} serves a read, although it is not the leader.", node);
        FaultyStep::new(
            step,
            fact,
            text!("A follower’s state may be stale, so it must leave reads to the leader."),
        )
    } else if !history.is_quorum(nodes) {
        let fact = words!(
            "{node} serves a read that arrived at {ms} ms, but since then its leadership has been \
             confirmed only by {nodes}.",
            node,
            ms = ms(arrival),
            nodes = history.describe_voters(nodes)
        );
        let rule = text!(
            "Before it serves a read, a leader needs responses from a quorum to messages that it \
             sent after the read arrived. Earlier rounds, earlier terms and leases do not count."
        );
        let old_term = || {
            let late = history
                .node_steps_before(step)
                .take_while(|it| it.after.is_leader)
                .find(|it| history.original_request(it).is_some_and(|(_, own)| own.after.term < term))?;
            history.describe_invalid_response(late, late)
        };
        let suspect = std::iter::once(step)
            .chain(history.node_steps_before(step))
            .take_while(|it| it.after.is_leader)
            .filter(|it| history.sender(it).is_some_and(|peer| !nodes.contains(peer.node)))
            .find_map(|it| misstatements::misleading_confirmation(history, it));
        let finding = FaultyStep::new(step, fact, rule)
            .detail(history.describe_invalid_response(arrival, step).or_else(old_term));
        return Some(finding.line(reply.line).unless_misled(history, suspect));
    } else if !has_own_commit(step) && history.before(arrival).any(|it| it.after.commit > step.after.commit) {
        let fact =
            words!("{node} serves a read before it has committed an entry of its term {term}.", node, term);
        let rule = text!(
            "A new leader must commit an entry of its own term before it serves reads, because \
             its commit index may lag."
        );
        FaultyStep::new(step, fact, rule)
            .detail(words!("Its commit index is {commit}.", commit = step.after.commit))
    } else {
        return None;
    };
    Some(finding.line(reply.line))
}

/// The correct reply to an operation on a key with this value.
fn expected_outcome(op: Op, value: Option<Value>) -> Outcome {
    if is_read(op) {
        Outcome::Value(value)
    } else if matches!(op, Op::Cas { expect, .. } if Some(expect) != value) {
        Outcome::Differs
    } else {
        Outcome::Done
    }
}

fn describe_outcome(outcome: Outcome) -> LocalizedText {
    if let Outcome::Value(value) = outcome {
        return value.map_or_else(|| words!("no value"), |value| words!("the value “{value}”", value));
    }
    if outcome == Outcome::Done { words!("success") } else { words!("a rejection") }
}

fn operations(log: &Log, last: Index) -> impl Iterator<Item = Op> {
    log.iter_from(Index(1)).take(last.0 as usize).map(|entry| entry.command.op)
}

/// Detects a reply that contradicts the committed log or, on a single node, the earlier requests.
pub(super) fn wrong_result<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let wrong = violating_request(history)?;
    let (reply, Command { op, .. }, arrival) = replies(history, step)
        .find(|(it, ..)| it.request == wrong && !matches!(it.outcome, Outcome::Redirect(_)))?;
    let applied: Vec<Op> = if history.all().any(|it| appended_index(it).is_some()) {
        operations(&step.after.log, appended_index(arrival).map_or(step.after.commit, Index::before))
            .collect()
    } else if history.run.rule().nodes() == 1 {
        history.all().take_while(|it| it.index < arrival.index).filter_map(request).map(|it| it.op).collect()
    } else {
        return None;
    };
    let written = applied.iter().filter(|it| it.key() == op.key()).fold(None, |last: Option<Op>, it| {
        if expected_outcome(*it, last.and_then(Op::value)) == Outcome::Done { Some(*it) } else { last }
    });
    let expected =
        Some(expected_outcome(op, written.and_then(Op::value))).filter(|it| *it != reply.outcome)?;
    let (node, key) = (step.node, op.key()?);
    let write = history
        .node_steps_before(step)
        .find(|it| !it.after.has_log && request(it).is_some_and(|it| Some(it.op) == written));
    if let Some((write, value)) = write.zip(written.and_then(Op::value))
        && let Some(start) = history
            .between(write, step)
            .find(|it| it.is_start() && !it.after.disk.contains(&format!("\"{value}\"")))
    {
        let fact = words!(
            "{node} restarts without the value “{value}” that was written to {key} at {ms} ms.",
            node,
            value,
            key,
            ms = ms(write)
        );
        let rule = text!("An acknowledged write must be stored in `node.disk` and survive a restart.");
        let disks = words!(
            "`node.disk` was {before} before the crash, and is {after} after `start`.",
            before = short(&start.before.disk),
            after = short(&start.after.disk)
        );
        return Some(FaultyStep::new(start, fact, rule).detail(disks));
    }
    let fact = words!(
        "{node} replies to the request to {task} with {actual} instead of {expected}.",
        node,
        task = describe_operation(op),
        actual = describe_outcome(reply.outcome),
        expected = describe_outcome(expected)
    );
    let rule = match is_read(op) {
        true => text!(
            "A read must return the value of the last write or successful compare-and-set on the \
             same key."
        ),
        false => text!("A compare-and-set must succeed if, and only if, its key holds the expected value."),
    };
    let last = match written {
        Some(op) => {
            words!("The last change to {key} was the request to {task}.", key, task = describe_operation(op))
        }
        None => words!("Nothing has been written to {key}.", key),
    };
    let source =
        applied.iter().rfind(|it| it.value().is_some() && Outcome::Value(it.value()) == reply.outcome);
    let source = source.map(|op| {
        words!("The returned value comes from the request to {task}.", task = describe_operation(*op))
    });
    Some(FaultyStep::new(step, fact, rule).detail(last).detail(source).line(reply.line))
}

/// Detects a read that is appended to the log in the exercise that forbids this.
pub(super) fn logged_read<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    request(step).filter(|it| is_read(it.op) && history.exercise == Some("reads"))?;
    let fact = words!(
        "{node} appends a read to its log as entry {index}.",
        node = step.node,
        index = appended_index(step)?
    );
    Some(
        FaultyStep::new(step, fact, text!("Reads must be served without new log entries."))
            .probe(LineProbe::FirstLogWrite),
    )
}

/// Detects a request that the node could have completed but never replies to.
pub(super) fn no_reply<'a>(history: &HandlerHistory<'a>, arrival: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let Command { request, op } = request(arrival)?;
    let (node, task) = (arrival.node, describe_operation(op));
    let is_answered = |it: &HandlerCall| it.replies.iter().any(|reply| reply.request == request);
    if arrival.after.is_leader
        && let Some(reply) = arrival.replies.iter().find(|it| matches!(it.outcome, Outcome::Redirect(_)))
        && has_own_commit(arrival)
    {
        let fact = words!("{node} redirects the request to {task}, although it is the leader.", node, task);
        return Some(
            FaultyStep::new(
                arrival,
                fact,
                text!("A leader must serve requests, and other nodes must redirect them."),
            )
            .line(reply.line),
        );
    }
    if history.node_steps_from(arrival).any(is_answered)
        || history.all().any(|it| it.index > arrival.index && is_answered(it))
    {
        return None;
    }
    let mut leading = history.node_steps_from(arrival).take_while(|it| it.after.is_leader);
    let (step, fact, rule) = if let Some(index) = appended_index(arrival).filter(|_| arrival.after.is_leader)
    {
        (
            leading.find(|it| is_committed(arrival, index, it))?,
            words!(
                "{node} commits entry {index}, the request to {task}, but never replies to the \
                 client.",
                node,
                index,
                task
            ),
            text!("A leader must reply to a request once its entry is committed."),
        )
    } else if arrival.after.is_leader && is_read(op) && history.exercise == Some("reads") {
        (
            leading
                .find(|it| has_own_commit(it) && history.is_quorum(confirmations(history, arrival, it)))?,
            words!(
                "{node} has heard from a quorum since a read arrived at {ms} ms, but never replies to \
                 that read.",
                node,
                ms = ms(arrival)
            ),
            text!(
                "A leader must serve each waiting read once a quorum has confirmed its leadership and \
                 an entry of its term is committed."
            ),
        )
    } else if history.exercise == Some("register") {
        (
            arrival,
            words!("{node} receives a request to {task} and never replies.", node, task),
            text!("Every request must receive a reply."),
        )
    } else if arrival.after.is_leader
        && arrival.after.has_log
        && !is_read(op)
        && leading.all(|it| it.after.log == arrival.before.log)
    {
        (
            arrival,
            words!("{node} receives a request to {task} and does not append it to its log.", node, task),
            text!("A leader must append each write to its log."),
        )
    } else {
        return None;
    };
    (!step.after.has_timer && !step.after.has_log || history.has_time_to_act(step))
        .then(|| FaultyStep::new(step, fact, rule).with_input(history))
}
