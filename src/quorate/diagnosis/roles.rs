//! The “Rules for Servers” in Figure 2 of the Raft paper: what a follower, a candidate and a leader must and may do.
//!
//! These rules can fail a test by themselves, so each excuses the known variants of Raft that deviate from the figure.

use super::elections::{NEWER_TERM, OLDER_TERM};
use super::fields::FieldRole;
use super::finding::{FaultyStep, ms, quoted};
use super::history::HandlerHistory;
use super::{misstatements, stalls};
use crate::scenario::words;
use crate::script::replay::{HandlerCall, SentScriptMessage};

/// How long after a heartbeat a node may ignore candidates: the minimum election timeout of the exercises (Raft, §6).
const LEADER_LEASE_MS: u64 = 150;

/// Detects a node that does not adopt the newer term of a message (Raft, §5.1).
///
/// A pre-vote need not change any term, and a node that has a leader may ignore candidates (§6). A node may also
/// discard the responses that it no longer waits for.
pub(super) fn ignored_term<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (message, sender) = (step.message()?, history.sender(step)?);
    let term = sender.after.term;
    let stated = || message.field(FieldRole::Term).map(|it| it.value);
    if step.after.term >= term
        || stated().map_or(!message.contains_numbers(&[term]), |it| it != i64::from(term))
    {
        return None;
    }
    let is_binding = if history.heartbeat(step).is_some() {
        history.is_leader_only(message)
    } else if history.candidate(step).is_some() {
        // A schedule may fire an election timer early, while the node still counts as having a leader.
        let mut recent = history.node_steps_before(step).take_while(|it| ms(it) + LEADER_LEASE_MS > ms(step));
        step.before.is_candidate && !recent.any(|it| history.heartbeat(it).is_some())
            || history.grant(step).is_some()
    } else {
        let (_, asked) = history.original_request(step).filter(|_| stated().is_some())?;
        asked.after.term == step.before.term
            && (step.before.is_leader && history.heartbeat(sender).is_some()
                || step.before.is_candidate && history.candidate(sender).is_some())
    };
    is_binding.then(|| stalls::describe_ignored_term(history, step, sender))
}

/// Detects a candidate that adopts a newer term, but does not become a follower (Raft, §5.1).
pub(super) fn kept_role<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (node, old, term) = (step.node, step.before.term, step.after.term);
    let is_kept = old < term && step.before.is_candidate && step.after.is_candidate;
    (is_kept && step.message().is_some() && history.campaign(step).is_none()).then(|| {
        let fact =
            words!("{node} moves from term {old} to term {term} and remains a candidate.", node, old, term);
        FaultyStep::new(step, fact, NEWER_TERM).with_input(history)
    })
}

/// Detects a candidate that does not follow the leader of its term (Raft, §5.2).
pub(super) fn ignored_leader<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, term) = (step.node, step.after.term);
    let leader =
        step.after.is_candidate.then(|| history.append_sender(step))?.filter(|it| it.after.term == term)?;
    // A handler that rejects entries may return before it shows its new role.
    if step.after.has_log && history.response(step).and_then(SentScriptMessage::is_granted) == Some(false) {
        return None;
    }
    let fact = words!(
        "{node} remains a candidate after it hears from {peer}, the leader of its term {term}.",
        node,
        peer = leader.node,
        term
    );
    let rule = text!(
        "A candidate that hears from the leader of its own term must become a follower and restart its \
         election timeout."
    );
    Some(FaultyStep::new(step, fact, rule).with_input(history))
}

/// Detects a former leader that sends the kind of message that it sent on its own initiative while it led.
pub(super) fn false_heartbeat<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let is_response = history.sending_leader(step).is_some() && history.original_request(step).is_none();
    if step.before.is_leader && step.message().is_none()
        || step.after.is_leader
        || is_response
        || !history.has_led(step)
    {
        return None;
    }
    let is_heartbeat = |sent: &SentScriptMessage| {
        let mut own = history.node_steps_before(step).filter(|it| {
            it.after.is_leader
                && it.before.term == it.after.term
                && (it.message().is_none() || it.takes_lead())
        });
        history.is_leader_only(sent) && own.any(|it| it.sent_messages.iter().any(|it| it.has_form_of(sent)))
    };
    // A leader may send its last messages in the step in which it resigns, if they carry the term that it led.
    let sent = step
        .sent_messages
        .iter()
        .filter(|it| {
            !step.before.is_leader || step.after.term > step.before.term && it.states_term(step.after.term)
        })
        .find(|it| is_heartbeat(it))?;
    let fact = words!(
        "{node} sends {message}, although it is not the leader of term {term}.",
        node = step.node,
        message = quoted(sent),
        term = step.after.term
    );
    let rule = text!("Only a leader may send heartbeats and entries. It must stop when it steps down.");
    Some(FaultyStep::new(step, fact, rule).with_input(history).line(sent.line))
}

/// Detects a node that steps down for a vote that it is granted, or for the leader of an earlier term. In other cases,
/// a candidate may have given up, or a leader may have lost contact with its quorum.
pub(super) fn needless_step_down<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let is_granted = || step.message().and_then(SentScriptMessage::is_granted) == Some(true);
    (step.before.is_candidate && (history.append_sender(step).is_some() || is_granted()))
        .then(|| stalls::needless_step_down(history, step))?
}

/// Detects a refusal of an eligible candidate by a node that has neither another vote nor a leader in that term.
pub(super) fn refused_vote<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let is_refusal = |step| history.response(step).and_then(SentScriptMessage::is_granted) == Some(false);
    let candidate = history.candidate(step).filter(|_| is_refusal(step))?;
    let term = candidate.after.term;
    // A script that shows no log may still compare logs, and then its requests have more numbers than the term.
    let is_comparable = step.after.has_log || step.message()?.fields().len() == 1;
    let is_taken = |it: &'a HandlerCall| {
        history.sending_leader(it).is_some_and(|it| it.after.term == term)
            || history.candidate(it).is_some_and(|it| it.after.term == term && it.node != candidate.node)
                && !is_refusal(it)
    };
    let mut in_term = history.node_steps_before(step).take_while(|it| it.after.term == term);
    (is_comparable && history.campaign(step).is_none() && !in_term.any(is_taken))
        .then(|| stalls::describe_refused_vote(history, step, candidate))?
}

/// Detects a follower or candidate that cannot time out.
pub(super) fn no_timer<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    // A node may continue its work with a message to itself.
    let is_idle = || history.all().all(|it| it.sent_to(it.node).is_none());
    (!step.after.has_timer
        && (step.before.has_timer || step.is_start())
        && !step.after.is_leader
        && is_idle())
    .then(|| stalls::describe_missing_timer(history, step))
}

/// Detects an election timeout that a request from an earlier term restarts (Raft, §5.2).
pub(super) fn extended_timeout<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    if !step.restarts_timeout || step.before.is_leader || history.sender(step)?.after.term >= step.before.term
    {
        return None;
    }
    let sender = history.append_sender(step).or_else(|| history.candidate(step))?;
    let fact = words!(
        "{node} restarts its election timeout in term {own} for a message from {peer} in term {term}.",
        node = step.node,
        own = step.after.term,
        peer = sender.node,
        term = sender.after.term
    );
    Some(FaultyStep::new(step, fact, OLDER_TERM).with_input(history))
}

/// Detects a follower that restarts its election timeout only if the leader's entries match (Raft, §5.2).
pub(super) fn missed_restart<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    if step.restarts_timeout || history.response(step)?.is_granted()? {
        return None;
    }
    let leader = history.append_sender(step).filter(|it| it.after.term == step.before.term)?;
    // Evidence that the script restarts a timer for each heartbeat, instead of noting the time.
    let is_usual = history.all().any(|it| {
        it.restarts_timeout
            && (it.before.term, it.before.is_candidate, it.before.is_leader) == (it.after.term, false, false)
            && history.heartbeat(it).is_some()
    });
    is_usual.then(|| {
        let fact = words!(
            "{node} rejects a message from its leader {peer} without restarting its election timeout.",
            node = step.node,
            peer = leader.node
        );
        FaultyStep::new(step, fact, stalls::RESTART_TIMEOUT).with_input(history)
    })
}

/// Detects a commit index that falls without a restart. Figure 2 itself can lower it if the leader's is higher, because
/// a follower commits only up to the last entry of the message.
pub(super) fn lost_commit<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (node, old, new) = (step.node, step.before.commit, step.after.commit);
    let is_excused = || history.sending_leader(step).is_some_and(|it| it.after.commit > old);
    (new < old && step.after.has_log && !step.is_start() && !is_excused()).then(|| {
        let fact = words!("{node} lowers its commit index from {old} to {new}.", node, old, new);
        FaultyStep::new(step, fact, text!("The commit index must never decrease while a node is running."))
            .with_input(history)
            .unless_misled(history, misstatements::inconsistent_append(history, step))
    })
}
