//! Unsafe steps in elections.

use super::finding::{FaultyStep, log_ends, ms, short};
use super::history::HandlerHistory;
use super::misstatements;
use crate::model::{NodeId, Text};
use crate::scenario::words;
use crate::script::replay::{HandlerCall, LineProbe};
use serde_json::{Map, Value};

pub(super) const NEWER_TERM: Text =
    text!("A node that sees a newer term must adopt it and become a follower.");
pub(super) const OLDER_TERM: Text = text!("A node must reject messages from an earlier term.");
pub(super) const DURABLE_VOTE: Text =
    text!("A vote must be stored in `node.disk` and still apply after a restart.");

/// Detects a node whose term decreases, for example because it was not persisted.
pub(super) fn lost_term<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (node, old, new) = (step.node, step.before.term, step.after.term);
    // A term that the node has not yet acted on need not be on disk.
    let is_unused = || {
        step.is_start()
            && history.node_steps_before(step).all(|it| it.after.term <= new || it.sent_messages.is_empty())
    };
    if new >= old || !step.after.has_role || is_unused() {
        return None;
    }
    let fact = match step.is_start() {
        true => words!("{node} restarts in term {new}, although it had reached term {old}.", node, new, old),
        false => words!("{node} goes back from term {old} to term {new}.", node, old, new),
    };
    let rule = text!("The term must be stored in `node.disk` and must never decrease.");
    Some(FaultyStep::new(step, fact, rule).with_input(history))
}

/// Finds an earlier vote by this node for another candidate in the same term. Returns that step and that candidate.
pub(super) fn rival_vote<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    candidate: &HandlerCall,
) -> Option<(&'a HandlerCall, NodeId)> {
    history.node_steps_before(step).find_map(|earlier| {
        // A candidate that sends its request to itself votes only when that arrives.
        let is_own = |it: &&HandlerCall| {
            it.index == earlier.index && !it.sent_messages.is_empty() && it.sent_to(it.node).is_none()
        };
        let own =
            (earlier.after.term > earlier.before.term).then(|| history.campaign(earlier).filter(is_own));
        let rival = own
            .flatten()
            .or_else(|| history.candidate(earlier).filter(|_| history.grant(earlier).is_some()))?;
        (rival.after.term == candidate.after.term && rival.node != candidate.node)
            .then_some((earlier, rival.node))
    })
}

/// Finds the field of `node.disk` that contains a node's name, which is presumably the script's `votedFor`.
fn field_with(step: &HandlerCall, node: NodeId) -> Option<String> {
    let (disk, name): (Map<String, Value>, _) =
        (serde_json::from_str(&step.after.disk).ok()?, node.to_string());
    disk.into_iter().find(|(_, value)| *value == name).map(|(field, _)| field)
}

/// Detects votes for two candidates in one term (Raft, §5.2). If the first vote was erased from disk, blames the step
/// that erased it.
pub(super) fn second_vote<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let candidate = history.candidate(step).filter(|it| it.after.term >= step.before.term)?;
    let (vote, (first, rival)) = (history.grant(step)?, rival_vote(history, step, candidate)?);
    let (node, peer, term) = (step.node, candidate.node, candidate.after.term);
    let fact = match rival == node {
        true => words!(
            "{node} votes for {peer} in term {term}, although it became a candidate in that term \
             at {ms} ms.",
            node,
            peer,
            term,
            ms = ms(first)
        ),
        false => words!(
            "{node} votes for {peer} in term {term}, although it voted for {rival} in that term \
             at {ms} ms.",
            node,
            peer,
            term,
            rival,
            ms = ms(first)
        ),
    };
    let restart = history.describe_restart(first, step);
    let cleared =
        history.between(first, step).find(|it| it.index < step.index && field_with(it, rival).is_none());
    let once = text!(
        "A node must record its vote, including a vote for itself, and vote for at most one \
         candidate per term."
    );
    let finding = match (field_with(first, rival), cleared) {
        (Some(field), Some(cleared)) => {
            let erases = words!(
                "{node} erases its vote for {rival} in term {term} from `node.disk.{field}`.",
                node,
                rival,
                term,
                field = short(&field)
            );
            let rule = match cleared.is_start() {
                true => DURABLE_VOTE,
                false => text!("A node may clear its vote only when it moves to a newer term."),
            };
            FaultyStep::new(cleared, erases, rule)
                .with_input(history)
                .detail(words!("At {ms} ms, it votes for {peer} in the same term.", ms = ms(step), peer))
                .probe(LineProbe::FirstFieldWrite(field))
        }
        (None, _) if restart.is_some() => {
            FaultyStep::new(step, fact, DURABLE_VOTE).detail(restart).line(vote.line)
        }
        _ => FaultyStep::new(step, fact, once)
            .detail(words!("Before this step, `node.disk` was {disk}.", disk = short(&step.before.disk)))
            .line(vote.line),
    };
    let suspect = [step, first].into_iter().find_map(|it| misstatements::wrong_candidate_id(history, it));
    Some(finding.unless_misled(history, suspect))
}

/// Detects a vote for a candidate with an outdated term or log (Raft, §5.1 and §5.4.1).
pub(super) fn stale_vote<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (candidate, vote) = (history.candidate(step)?, history.grant(step)?);
    let (node, peer, term, own) = (step.node, candidate.node, candidate.after.term, step.before.term);
    let finding = if term < own {
        let fact = words!(
            "{node} grants {peer}’s request for a vote in term {term}, although it is already in \
             term {own}.",
            node,
            peer,
            term,
            own
        );
        FaultyStep::new(step, fact, OLDER_TERM)
    } else if candidate.after.log.last() < step.before.log.last() {
        let fact = words!("{node} votes for {peer}, whose log is less up to date than its own.", node, peer);
        let rule = text!(
            "A voter must refuse a candidate whose last entry has an older term, or the same term \
             and a lower index."
        );
        FaultyStep::new(step, fact, rule).detail(log_ends(candidate, step))
    } else {
        return None;
    };
    let suspect = misstatements::wrong_last_entry(history, step, true).filter(|_| term >= own);
    let finding = finding.with_input(history).line(vote.line);
    Some(finding.unless_misled(history, suspect))
}

/// Detects a node that becomes the leader without a quorum of votes in its term.
pub(super) fn unelected_leader<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, term) = (step.node, step.after.term);
    if !step.takes_lead() || step.is_start() || term == 0 {
        return None;
    }
    let Some(campaign) = history.campaign(step) else {
        let (fact, rule) = match step.before.is_leader {
            true => (
                words!(
                    "{node} moves from term {old} to term {term} and remains the leader.",
                    node,
                    old = step.before.term,
                    term
                ),
                NEWER_TERM,
            ),
            false => (
                words!(
                    "{node} becomes the leader of term {term} without starting an election in that term.",
                    node,
                    term
                ),
                text!("Only a candidate may count votes, and a newer term makes it a follower."),
            ),
        };
        return Some(FaultyStep::new(step, fact, rule).with_input(history));
    };
    let voters = history.peers_heard_from(campaign, step, |it, voter| {
        let is_rival = history.campaign(voter).is_some_and(|own| own.index == voter.index);
        !it.receives_refusal() && !is_rival && history.candidate(voter).unwrap_or(voter).after.term == term
    });
    if history.is_quorum(voters) {
        return None;
    }
    let fact = words!(
        "{node} becomes the leader of term {term} with votes only from {voters}.",
        node,
        term,
        voters = history.describe_voters(voters)
    );
    let rule = text!(
        "A leader needs more than half of the total weight. Only votes granted in the current \
         election count, and each counts once."
    );
    let counted = step.after.votes.or(step.before.votes).minus(voters).iter().next();
    let counted = counted
        .map(|peer| words!("It also counts {peer}, from which it has received no vote in this term.", peer));
    Some(
        FaultyStep::new(step, fact, rule)
            .detail(history.describe_invalid_response(campaign, step).or(counted))
            .probe(LineProbe::QuorumReached)
            .unless_misled(
                history,
                history
                    .between(campaign, step)
                    .find_map(|it| misstatements::wrong_term_or_weight(history, it)),
            ),
    )
}
