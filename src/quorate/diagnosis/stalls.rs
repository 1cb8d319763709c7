//! Steps that keep a cluster from electing or keeping a leader, and message loops.

use super::elections::{NEWER_TERM, OLDER_TERM, rival_vote};
use super::finding::{FaultyStep, log_ends, ms, quoted, short};
use super::history::{GRACE_MS, HandlerHistory};
use super::misstatements::{self, SuspectMessage};
use crate::model::{NodeId, Text};
use crate::scenario::words;
use crate::script::replay::{HandlerCall, HandlerInput, SentScriptMessage};
use std::collections::BTreeMap;

/// An election this soon after a heartbeat means that the election timer was not reset, or is too short.
const RECENT_HEARTBEAT_MS: u64 = GRACE_MS / 2;
/// A source line is blamed for a message loop if it sends more than one message per this many steps of the run.
const FLOOD_STEPS_PER_MESSAGE: usize = 4;

const HEARTBEATS: Text =
    text!("A leader must keep sending heartbeats, more often than the election timeout.");

pub(super) const RESTART_TIMEOUT: Text = text!(
    "Each message from the current leader must restart the election timeout, which must be longer than the \
     heartbeat interval."
);

/// Whether no node becomes the leader after a step.
fn is_after_last_win(history: &HandlerHistory<'_>, step: &HandlerCall) -> bool {
    history.wins.last().is_none_or(|win| win.index < step.index)
}

/// Detects a node that does not adopt a newer term from a message (Raft, §5.1).
pub(super) fn ignored_term<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    // A node that has a leader may ignore candidates, unless that keeps a former leader in office for ever.
    let is_stuck = |it: &&HandlerCall| {
        history.wins.is_empty()
            || step.before.is_leader
                && history.last(step.node).is_some_and(|last| last.after.term < it.after.term)
    };
    let sender = history.sending_leader(step).or_else(|| history.candidate(step).filter(is_stuck))?;
    (step.after.term < sender.after.term).then(|| describe_ignored_term(history, step, sender))
}

pub(super) fn describe_ignored_term<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    sender: &HandlerCall,
) -> FaultyStep<'a> {
    let fact = words!(
        "{node} still shows term {own} after a message from {peer} in term {term}.",
        node = step.node,
        own = step.after.term,
        peer = sender.node,
        term = sender.after.term
    );
    FaultyStep::new(step, fact, NEWER_TERM).with_input(history)
}

/// Detects a leader or candidate that steps down without seeing a newer term or a current leader.
pub(super) fn needless_step_down<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, own, sender) = (step.node, step.before.term, history.sender(step)?);
    let (peer, term) = (sender.node, sender.after.term);
    let steps_down = step.before.is_leader && !step.after.is_leader
        || step.before.is_candidate && !step.after.is_candidate && !step.after.is_leader;
    // A candidate may give up after refusals, which can have any form.
    let is_harmless =
        || step.before.is_leader || history.candidate(step).is_some() || history.grant(sender).is_some();
    (steps_down && (term < own || term == own && !sender.after.is_leader && is_harmless())).then(|| {
        let fact = words!(
            "{node} steps down in term {own} after a message from {peer} in term {term}.",
            node,
            own,
            peer,
            term
        );
        let rule = if term < own {
            OLDER_TERM
        } else {
            text!("Only a newer term, or the leader of the current term, makes a node step down.")
        };
        FaultyStep::new(step, fact, rule).with_input(history)
    })
}

/// Detects a candidate that receives a quorum of votes but does not become the leader.
pub(super) fn uncounted_votes<'a>(
    history: &HandlerHistory<'a>,
    campaign: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, term) =
        (campaign.node, history.campaign(campaign).filter(|it| it.index == campaign.index)?.after.term);
    let steps = || history.node_steps_from(campaign).take_while(|it| it.after.term == term && !it.is_start());
    if steps().any(|it| it.after.is_leader) {
        return None;
    }
    steps().take_while(|it| history.sending_leader(it).is_none()).find_map(|step| {
        let voters = history.peers_heard_from(campaign, step, |_, voter| {
            history.candidate(voter).is_some_and(|it| it.index == campaign.index)
                && history.grant(voter).is_some()
        });
        (history.is_quorum(voters) && history.has_time_to_act(step)).then(|| {
            let fact = words!(
                "{node} does not become the leader of term {term}, although it has the support of \
                 {voters}.",
                node,
                term,
                voters = history.describe_voters(voters)
            );
            let rule = text!(
                "A candidate must count each vote by its weight, including its own, and become the \
                 leader once it has more than half of the total."
            );
            FaultyStep::new(step, fact, rule).with_input(history)
        })
    })
}

/// Detects a node that withholds its vote from the first eligible candidate of a new term.
pub(super) fn refused_vote<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let candidate =
        history.candidate(step).filter(|_| is_after_last_win(history, step) && history.refuses(step))?;
    (step.before.term < candidate.after.term).then(|| describe_refused_vote(history, step, candidate))?
}

/// Describes a withheld vote, unless the node's term, log or earlier vote justifies it.
pub(super) fn describe_refused_vote<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    candidate: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, peer, term) = (step.node, candidate.node, candidate.after.term);
    let is_free = step.after.term == term && rival_vote(history, step, candidate).is_none();
    (is_free && candidate.after.log.last() >= step.before.log.last()).then(|| {
        let fact = words!(
            "{node} does not vote for {peer} in term {term}, although it has not voted for another \
             candidate in that term.",
            node,
            peer,
            term
        );
        let rule = match step.before.log.last_index().0 {
            0 => text!(
                "In each new term, a node must clear its vote and grant it to the first eligible \
                 candidate."
            ),
            _ => text!(
                "In each new term, a node must vote for the first candidate whose log is at least as \
                 up to date as its own. The later last term wins, and length matters only if those \
                 terms are equal."
            ),
        };
        let disk = || words!("After this step, `node.disk` is {disk}.", disk = short(&step.after.disk));
        FaultyStep::new(step, fact, rule)
            .with_input(history)
            .detail(history.describe_response(step))
            .detail(log_ends(candidate, step).unwrap_or_else(disk))
            .line(history.response(step).map(|it| it.line))
            .unless_misled(history, misstatements::wrong_last_entry(history, step, false))
    })
}

/// Detects a node that never has a timer running again, and so cannot start elections or send heartbeats.
pub(super) fn no_timer<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let is_final = history.is_raft() && history.node_steps_from(step).all(|it| !it.after.has_timer);
    (is_final && history.has_time_to_act(step)).then(|| describe_missing_timer(history, step))
}

pub(super) fn describe_missing_timer<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> FaultyStep<'a> {
    let node = step.node;
    let fact = if step.before.is_leader && !step.after.is_leader && !step.is_start() {
        words!("{node} steps down as the leader, and is left with no timer running.", node)
    } else if step.is_start() {
        words!("{node} starts without setting a timer.", node)
    } else {
        words!("{node} is left with no timer running.", node)
    };
    let rule = if step.after.is_leader {
        HEARTBEATS
    } else {
        text!("Every follower and candidate must have an election timer running.")
    };
    FaultyStep::new(step, fact, rule).with_input(history)
}

/// Detects an election that is triggered by a message instead of a timeout, although the current term has a winner.
pub(super) fn election_without_timeout<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, term, sender) = (step.node, step.before.term, history.sender(step)?);
    history.campaign(step).filter(|it| it.index == step.index)?;
    let peer = history.wins.iter().find(|it| it.after.term == term)?.node;
    // Any other message may complete a pre-vote.
    (step.receives_refusal() || sender.after.is_leader || history.candidate(step).is_some()).then(|| {
        let fact = words!(
            "{node} leaves term {term}, which {peer} wins, without waiting for a timeout.",
            node,
            term,
            peer
        );
        let rule = text!("A node may start a new term only when its election timeout expires.");
        FaultyStep::new(step, fact, rule).with_input(history)
    })
}

/// Detects an election timeout despite a working leader, caused by a timer that was not reset or by missing
/// heartbeats.
pub(super) fn needless_election<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, term) = (step.node, step.before.term);
    if !matches!(step.input, HandlerInput::Timer { is_manual: false, .. }) || step.after.term <= term {
        return None;
    }
    if step.before.is_leader {
        let fact = words!("{node} starts an election, although it is the leader of term {term}.", node, term);
        let rule = text!("A leader must stop its election timer and send heartbeats instead.");
        return Some(FaultyStep::new(step, fact, rule).with_input(history));
    }
    let elected = *history.wins.iter().rfind(|it| it.after.term == term && it.index < step.index)?;
    let peer = elected.node;
    let heard = history
        .node_steps_before(step)
        .find(|it| history.heartbeat(it).is_some_and(|it| it.after.term == term));
    if let Some(heard) = heard.filter(|it| ms(step) - ms(it) < RECENT_HEARTBEAT_MS) {
        let fact = words!(
            "{node} starts an election only {ms} ms after it received {message} from its leader \
             {peer}.",
            node,
            ms = ms(step) - ms(heard),
            message = quoted(heard.message()?),
            peer
        );
        return Some(
            FaultyStep::new(step, fact, RESTART_TIMEOUT)
                .unless_misled(history, misstatements::wrong_term_or_weight(history, heard)),
        );
    }
    let sent =
        history.between(elected, step).filter(|it| it.sent_to(node).is_some()).last().unwrap_or(elected);
    let next = history.node_steps_from(elected).find(|it| it.index > step.index)?;
    // A leader that has crashed, is paused or has stepped down is not to blame for its silence.
    let is_leader_active = next.before.is_leader && !next.is_start() && ms(next) < ms(step) + GRACE_MS;
    (is_leader_active && ms(step) - ms(sent) > GRACE_MS).then(|| {
        let fact = words!(
            "{node} starts an election, and its leader {peer} has sent it nothing since {ms} ms.",
            node,
            peer,
            ms = ms(sent)
        );
        FaultyStep::new(step, fact, HEARTBEATS)
    })
}

/// Explains why the last election failed in a run that ends without a leader.
pub(super) fn no_leader<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let mut last = NodeId::all(history.run.rule().nodes()).filter_map(|node| history.last(node));
    if !history.is_raft()
        || !matches!(step.input, HandlerInput::Timer { .. })
        || !is_after_last_win(history, step)
    {
        return None;
    }
    let (node, term) = (step.node, step.after.term);
    let start = text!(
        "When its election timeout expires, a node must move to the next term, show it and \
         request votes."
    );
    let Some(campaign) = history.campaigns.iter().rfind(|it| history.has_time_to_act(it)) else {
        let fact = words!("{node} stays in term {term} when its timer fires.", node, term);
        return history.campaigns.is_empty().then(|| FaultyStep::new(step, fact, start).with_input(history));
    };
    if campaign.index != step.index || last.any(|it| it.after.is_leader) {
        return None;
    }
    if step.sent_messages.is_empty() {
        return Some(FaultyStep::new(
            step,
            words!("{node} moves to term {term} but sends no messages.", node, term),
            start,
        ));
    }
    let is_asked =
        |it: &&HandlerCall| it.node != node && history.candidate(it).is_some_and(|it| it.index == step.index);
    let voter = history
        .all()
        .filter(is_asked)
        .min_by_key(|it| history.response(it).and_then(SentScriptMessage::is_granted))?;
    let fact = words!("{node} starts an election in term {term} and does not win it.", node, term);
    Some(match history.campaign(voter) {
        Some(rival) => FaultyStep::new(
            step,
            fact,
            text!("Election timeouts must be random, so that votes are not split repeatedly."),
        )
        .detail(words!(
            "{peer} starts its own election at {ms} ms.",
            peer = rival.node,
            ms = ms(rival)
        )),
        None => FaultyStep::new(
            step,
            fact,
            text!(
                "A connected quorum must elect a leader, so each of its nodes must keep voting and \
                 starting elections."
            ),
        )
        .detail(words!("{peer} receives the request.", peer = voter.node))
        .detail(history.describe_response(voter))
        .detail(log_ends(step, voter)),
    })
}

/// Detects an endless exchange of messages, and blames the source line that sends the most of them.
pub(super) fn flood<'a>(history: &HandlerHistory<'a>) -> Option<FaultyStep<'a>> {
    let mut lines = BTreeMap::new();
    for step in history.all().filter(|it| history.sender(it).is_some_and(|it| it.message().is_some())) {
        for sent in &step.sent_messages {
            let (count, last) = lines.entry(sent.line).or_insert((0, (step, sent)));
            (*count, *last) = (*count + 1, (step, sent));
        }
    }
    let (count, (step, sent)) = lines.into_values().max_by_key(|(count, _)| *count)?;
    (count * FLOOD_STEPS_PER_MESSAGE > history.all().count()).then(|| {
        let fact = words!(
            "{node} sends {message} from a line that has sent at least {count} messages.",
            node = step.node,
            message = quoted(sent),
            count
        );
        let rule = text!("Messages must not trigger each other endlessly.");
        let mut exchange = std::iter::once(step).chain(history.sender(step));
        let suspect = exchange.find_map(|it| {
            misstatements::inconsistent_append(history, it).filter(SuspectMessage::is_certain)
        });
        FaultyStep::new(step, fact, rule).with_input(history).line(sent.line).unless_misled(history, suspect)
    })
}
