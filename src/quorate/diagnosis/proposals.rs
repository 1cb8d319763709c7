//! Mistakes in deciding a single value, with or without rounds.

use super::clients::request;
use super::elections::DURABLE_VOTE;
use super::finding::{FaultyStep, ms, quoted, short};
use super::history::HandlerHistory;
use crate::model::{NodeId, NodeSet, Value};
use crate::scenario::words;
use crate::script::replay::{HandlerCall, HandlerInput, LineProbe, SentScriptMessage};

fn mentions(json: &str, value: Value) -> bool {
    json.contains(&format!(":\"{value}\""))
}

fn is_weighted_vote(history: &HandlerHistory<'_>) -> bool {
    history.exercise == Some("weighted-vote")
}

/// The value that a client proposes in a step.
fn proposal(history: &HandlerHistory<'_>, step: &HandlerCall) -> Option<Value> {
    request(step)?.op.value().filter(|_| is_weighted_vote(history))
}

/// Returns whether a message has a field that could be a round number. With rounds, a node may legitimately vote
/// again.
fn has_round(sent: &SentScriptMessage) -> bool {
    sent.body.as_object().into_iter().flatten().any(|(_, field)| !field.is_string() && !field.is_boolean())
}

/// The value for which a step is asked to vote, in a design without rounds.
fn requested_value(history: &HandlerHistory<'_>, step: &HandlerCall) -> Option<Value> {
    let message = step.message().filter(|it| is_weighted_vote(history) && !has_round(it))?;
    let sender = history.sender(step).filter(|it| it.message().is_none())?;
    let mut own = history
        .all()
        .filter(|it| it.node == sender.node && it.sent_messages.iter().any(|it| it.text == message.text));
    own.find_map(|it| proposal(history, it)).filter(|value| mentions(&message.text, *value))
}

/// The value for which a step votes: it grants a request, or counts itself for its own proposal.
fn vote<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<Value> {
    let own = proposal(history, step).filter(|value| {
        step.after.votes.contains(step.node)
            && step.sent_messages.first().is_some_and(|it| !has_round(it) && mentions(&it.text, *value))
    });
    own.or_else(|| requested_value(history, step).filter(|_| history.grant(step).is_some()))
}

fn decision(step: &HandlerCall) -> Option<Value> {
    step.after.decided?.op.value()
}

/// Detects a node that votes for two different values in a protocol without rounds.
pub(super) fn second_vote<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (node, value) = (step.node, vote(history, step)?);
    let (first, other) = history
        .node_steps_before(step)
        .find_map(|it| Some((it, vote(history, it).filter(|it| *it != value)?)))?;
    let fact = match step.message() {
        Some(_) => words!(
            "{node} votes for “{value}”, although it voted for “{other}” at {ms} ms.",
            node,
            value,
            other,
            ms = ms(first)
        ),
        None => words!(
            "{node} counts its own vote for “{value}”, although it voted for “{other}” at {ms} \
             ms.",
            node,
            value,
            other,
            ms = ms(first)
        ),
    };
    let restart = history.describe_restart(first, step).filter(|_| !mentions(&step.before.disk, other));
    let rule = if restart.is_some() {
        DURABLE_VOTE
    } else {
        text!("A node must never vote for two different values.")
    };
    Some(FaultyStep::new(step, fact, rule).detail(restart).line(history.response(step).map(|it| it.line)))
}

/// Detects a node that decides one value but announces another.
pub(super) fn wrong_decision_announced<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (message, sender) =
        (step.message()?, history.sender(step).filter(|it| is_weighted_vote(history) && it.decides())?);
    let (value, own) = (decision(step).filter(|_| step.decides())?, decision(sender)?);
    (mentions(&message.text, value) && !mentions(&message.text, own)).then(|| {
        let fact = words!(
            "{node} decides “{own}”, but sends {message} to {peer}.",
            node = sender.node,
            own,
            message = quoted(message),
            peer = step.node
        );
        FaultyStep::new(sender, fact, text!("A node must announce the value that it has decided."))
            .line(message.line)
    })
}

/// For a step that receives a response, returns the step that started the current round of requests, and the nodes
/// that have responded without rejecting it.
fn round<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<(&'a HandlerCall, NodeSet)> {
    let (question, _) = history.original_request(step)?;
    let latest = history
        .node_steps_before(step)
        .flat_map(|it| &it.sent_messages)
        .find(|it| it.has_type_of(question))?;
    let first = history
        .node_steps_before(step)
        .filter(|it| it.sent_messages.iter().any(|it| it.text == latest.text))
        .last()?;
    let is_current =
        |it| history.original_request(it).is_some_and(|(question, _)| question.text == latest.text);
    Some((first, history.peers_heard_from(first, step, |it, _| !it.receives_refusal() && is_current(it))))
}

/// Detects a proposer that decides, or starts its next phase, without a quorum of responses to its current request.
pub(super) fn missing_quorum<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    // A new phase is recognised by its broadcast, and a response by being the only message of its step.
    let broadcasts = step.sent_messages.len() > 1;
    if !is_weighted_vote(history) || !step.decides() && !broadcasts {
        return None;
    }
    let is_new = step.decides() && history.before(step).all(|it| it.after.decided != step.after.decided);
    let (first, nodes) = match step.input {
        HandlerInput::Request(_) if history.node_steps_before(step).all(|it| it.message().is_none()) => {
            (step, NodeSet::only(step.node))
        }
        HandlerInput::Message(_) if history.sender(step)?.sent_messages.len() == 1 => round(history, step)?,
        HandlerInput::Request(_)
        | HandlerInput::Message(_)
        | HandlerInput::Start(_)
        | HandlerInput::Timer { .. } => return None,
    };
    if history.is_quorum(nodes) {
        return None;
    }
    let (node, nodes, invalid) =
        (step.node, history.describe_voters(nodes), history.describe_invalid_response(first, step));
    let fact = if is_new {
        words!("{node} decides “{value}” with votes only from {nodes}.", node, value = decision(step)?, nodes)
    } else {
        // The first phase is the one that the client's request starts.
        let opening = history
            .node_steps_before(step)
            .filter(|it| proposal(history, it).is_some())
            .find_map(|it| it.sent_messages.first())?;
        let next = step
            .sent_messages
            .first()
            .filter(|it| step.after.decided.is_none() && !it.has_type_of(opening))?;
        words!(
            "{node} sends {next}, although its current request {request} is granted only by \
             {nodes}.",
            node,
            next = quoted(next),
            request = quoted(first.sent_messages.first()?),
            nodes
        )
    };
    let rule = text!(
        "A proposer needs more than half of the total weight. Only responses that grant its \
         current proposal and round count, and each counts once."
    );
    Some(FaultyStep::new(step, fact, rule).detail(invalid).probe(LineProbe::QuorumReached))
}

/// Two values were decided, each with a quorum. Reports the second response of a node that is in both quorums.
pub(super) fn second_decision<'a>(history: &HandlerHistory<'a>) -> Option<FaultyStep<'a>> {
    let one = *history.wins.first().filter(|_| is_weighted_vote(history))?;
    let other = *history.wins.iter().find(|it| it.after.decided != one.after.decided)?;
    let ((a, voters_a), (b, voters_b)) = (round(history, one)?, round(history, other)?);
    let support = |node: NodeId, request: &'a HandlerCall| match request.node == node {
        true => {
            (has_round(request.sent_messages.first()?) || vote(history, request).is_some()).then_some(request)
        }
        false => history.all().find(|it| {
            it.node == node
                && it.message().zip(request.sent_to(node)).is_some_and(|(got, sent)| got.text == sent.text)
                && history.grant(it).is_some()
        }),
    };
    let (node, for_a, for_b) =
        voters_a.and(voters_b).iter().find_map(|node| Some((node, support(node, a)?, support(node, b)?)))?;
    let mut both = [(for_a, a.sent_messages.first()?), (for_b, b.sent_messages.first()?)];
    both.sort_by_key(|(step, _)| step.index);
    let [(first, old), (step, new)] = both;
    let fact = words!(
        "{node} supports {new}, although it supported {old} at {ms} ms.",
        node,
        new = quoted(new),
        old = quoted(old),
        ms = ms(first)
    );
    let rule = text!(
        "A node may support a second value only in a later round, and a proposer must adopt \
         the latest value that its quorum has accepted."
    );
    // It is right to support a later round. The mistake is then in the proposer's choice, or in a promise before it.
    let numbers = Vec::from_iter(new.fields().into_iter().zip(old.fields()));
    let is_earlier = !numbers.is_empty() && numbers.iter().all(|(new, old)| new.value < old.value);
    Some(
        FaultyStep::new(step, fact, rule)
            .detail(history.describe_restart(first, step))
            .line(history.response(step).filter(|_| !has_round(new) || is_earlier).map(|it| it.line)),
    )
}

/// Detects a first proposer that receives a quorum of votes but never decides.
pub(super) fn uncounted_votes<'a>(
    history: &HandlerHistory<'a>,
    first: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let value = proposal(history, first)
        .filter(|_| history.node_steps_from(first).all(|it| it.after.decided.is_none()))?;
    if history.before(first).any(|it| proposal(history, it).is_some()) {
        return None;
    }
    history.node_steps_from(first).take_while(|it| !it.is_start()).find_map(|step| {
        let nodes = history.peers_heard_from(first, step, |_, voter| {
            vote(history, voter) == Some(value) && voter.message().is_some()
        });
        (history.is_quorum(nodes) && history.has_time_to_act(step)).then(|| {
            let fact = words!(
                "{node} does not decide “{value}”, although it has the support of {nodes}.",
                node = step.node,
                value,
                nodes = history.describe_voters(nodes)
            );
            let rule = text!(
                "A proposer must count each vote by its weight, including its own, and show its \
                 decision once it has more than half of the total."
            );
            FaultyStep::new(step, fact, rule).with_input(history)
        })
    })
}

/// Detects a running node that never learns the decision.
pub(super) fn unknown_decision<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, value) =
        (step.node, decision(step).filter(|_| step.decides() && history.has_time_to_act(step))?);
    let mut last = NodeId::all(history.run.rule().nodes()).filter_map(|node| history.last(node));
    let peer = last.find(|it| it.after.decided.is_none())?.node;
    let rule = text!("Every node must be notified of the decision and show it.");
    let is_notice = |it: &&HandlerCall| {
        it.node == peer && history.sender(it).is_some_and(|it| it.after.decided.is_some())
    };
    Some(match history.all().rfind(is_notice) {
        Some(notice) if notice.after.decided.is_some() => return None,
        Some(notice) => {
            let fact = words!(
                "{peer} hears from a node that has decided “{value}”, but shows no decision.",
                peer,
                value
            );
            FaultyStep::new(notice, fact, rule).with_input(history)
        }
        None => FaultyStep::new(
            step,
            words!(
                "{node} decides “{value}”, but no message about the decision reaches {peer}.",
                node,
                value,
                peer
            ),
            rule,
        ),
    })
}

/// Detects a node that withholds its vote although only one value has been proposed.
pub(super) fn refused_vote<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, value, response) = (step.node, requested_value(history, step)?, history.response(step));
    let has_rival = history.before(step).filter_map(|it| proposal(history, it)).any(|it| it != value);
    if has_rival || !history.refuses(step) {
        return None;
    }
    let fact = words!(
        "{node} does not grant a vote for “{value}”, although no other value has been \
         proposed.",
        node,
        value
    );
    let rule = text!(
        "A node must grant its vote unless it has voted for another value, even after a \
         restart or for a repeated request."
    );
    let restart = history.node_steps_before(step).find(|it| it.is_start() && it.at.0 > 0);
    Some(
        FaultyStep::new(step, fact, rule)
            .detail(history.describe_response(step))
            .detail(restart.map(|it| words!("It restarted at {ms} ms.", ms = ms(it))))
            .detail(words!("Before this step, `node.disk` was {disk}.", disk = short(&step.before.disk)))
            .line(response.map(|it| it.line)),
    )
}

/// Detects an undecided proposer that never requests votes, or has no timer to request them again.
pub(super) fn no_retry<'a>(history: &HandlerHistory<'a>, first: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (node, value) = (first.node, proposal(history, first)?);
    let step = history.last(node).filter(|it| it.after.decided.is_none())?;
    let rule = text!(
        "A proposer must request votes, and repeat the request until a value is decided, \
         because messages can be lost."
    );
    let Some(last) = history.node_steps_from(first).rfind(|it| !it.sent_messages.is_empty()) else {
        let fact =
            words!("{node} receives the proposal “{value}” and never sends it to another node.", node, value);
        return Some(FaultyStep::new(first, fact, rule));
    };
    let fact = words!("{node} has no decision for its proposal “{value}” and no timer running.", node, value);
    let sent = words!("It sends nothing after {ms} ms.", ms = ms(last));
    (!step.after.has_timer).then(|| FaultyStep::new(step, fact, rule).with_input(history).detail(sent))
}
