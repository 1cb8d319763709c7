//! Mistakes in replicating and committing log entries.

use super::elections::OLDER_TERM;
use super::finding::{FaultyStep, entry, log_ends, ms};
use super::history::{GRACE_MS, HandlerHistory};
use super::misstatements::{self, SuspectMessage};
use crate::model::{Index, Log, NodeSet};
use crate::scenario::words;
use crate::script::replay::{HandlerCall, LineProbe, SentScriptMessage};
use std::rc::Rc;

/// The time that a follower gets to catch up. It exceeds the usual grace period because the leader may have to retry.
const CATCH_UP_MS: u64 = 2 * GRACE_MS;

/// The first index at which `other` lacks the entry of `log`.
fn first_difference(log: &Log, other: &Log) -> Option<Index> {
    Index(1).through(log.last_index()).find(|index| log.get(*index) != other.get(*index))
}

fn changes_log(HandlerCall { before, after, .. }: &HandlerCall) -> bool {
    after.has_log && !Rc::ptr_eq(&before.log, &after.log) && before.log != after.log
}

/// Finds the earliest step before `step`, on any node, that committed the entry at `index` of `log`.
fn commit_of<'a>(
    history: &HandlerHistory<'a>,
    step: &HandlerCall,
    log: &Log,
    index: Index,
) -> Option<&'a HandlerCall> {
    let mut earlier = history.commits.iter().copied().take_while(|it| it.index < step.index);
    earlier.find(|it| it.after.commit >= index && it.after.log.get(index) == log.get(index))
}

/// Returns the step in which the leader was elected, and the nodes that have since responded while storing the entry
/// at `index`.
fn replicas<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
    index: Index,
) -> Option<(&'a HandlerCall, NodeSet)> {
    let elected = *history.wins.iter().rfind(|it| it.node == step.node && it.index <= step.index)?;
    let nodes = history.peers_heard_from(elected, step, |it, peer| {
        peer.after.term == step.after.term
            && peer.after.log.get(index) == step.after.log.get(index)
            && !it.receives_refusal()
    });
    Some((elected, nodes))
}

/// Detects a follower that accepts entries from the leader of an earlier term (Raft, §5.1).
pub(super) fn stale_append<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let leader = history.sending_leader(step).filter(|it| it.after.term < step.before.term)?;
    if !changes_log(step) {
        step.message()?.previous_index()?;
        history.response(step).filter(|it| it.is_granted() == Some(true))?;
    }
    let fact = words!(
        "{node} accepts entries from {peer}, the leader of term {term}, although it is \
         already in term {own}.",
        node = step.node,
        peer = leader.node,
        term = leader.after.term,
        own = step.before.term
    );
    Some(FaultyStep::new(step, fact, OLDER_TERM).probe(LineProbe::FirstLogWrite))
}

/// Detects the removal of an entry that is committed or does not conflict with the leader's log (Raft, §5.3).
pub(super) fn removal<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let (node, log) = (step.node, &*step.before.log);
    let index = changes_log(step).then(|| first_difference(log, &step.after.log))??;
    let (removed, commit) = (log.get(index)?, commit_of(history, step, log, index));
    let conflicts = history.sending_leader(step).is_some_and(|leader| {
        leader.after.log.get(index).map_or(removed.term.0 != leader.after.term, |it| it != removed)
    });
    if conflicts && commit.is_none() {
        return None;
    }
    let entry = entry(log, index);
    let finding = if step.is_start() {
        let fact = words!("{node} loses {entry} when it restarts.", node, entry);
        FaultyStep::new(step, fact, text!("The log must be stored in `node.disk` and survive a restart."))
    } else {
        let rule = match conflicts {
            true => text!("A committed entry must never change."),
            false => text!(
                "A node may remove entries only if the leader has an entry with a different term at \
                 the same index. A late or repeated message must not shorten the log."
            ),
        };
        FaultyStep::new(step, words!("{node} removes {entry} from its log.", node, entry), rule)
    };
    let committed =
        commit.map(|it| words!("{peer} committed that entry at {ms} ms.", peer = it.node, ms = ms(it)));
    let finding = finding.detail(committed).with_input(history);
    // A follower has to replace an entry that conflicts with its leader's, so that line is not wrong.
    let finding = if conflicts { finding } else { finding.probe(LineProbe::FirstLogWrite) };
    Some(finding.unless_misled(history, misstatements::inconsistent_append(history, step)))
}

/// Detects a follower whose log does not match the leader's up to the entries that it has just accepted (Raft, §5.3).
pub(super) fn mismatch<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let leader =
        history.sending_leader(step).filter(|it| it.after.term == step.after.term && it.after.has_log)?;
    let response = history.response(step);
    // A follower may remove the entry that does not match while it rejects the message.
    let is_stored = changes_log(step) && first_difference(&step.after.log, &step.before.log).is_some();
    if !is_stored && response.and_then(SentScriptMessage::is_granted) != Some(true)
        || first_difference(&leader.after.log, &step.after.log).is_none()
    {
        return None;
    }
    let (log, source, entries) = (&*step.after.log, &*leader.after.log, step.message()?.entries());
    let suspect = misstatements::inconsistent_append(history, step);
    let is_false = suspect.as_ref().is_some_and(SuspectMessage::is_certain);
    let first = step
        .message()?
        .first_index(source)
        .or_else(|| first_difference(log, &step.before.log).filter(|_| is_false))
        .or_else(|| {
            step.message()?.previous_index().filter(|it| *it <= source.last_index()).map(|it| it + 1)
        })?;
    let index = first_difference(source, log).filter(|index| *index < first + entries.len() as u32)?;
    // A follower may acknowledge fewer entries than it is sent, as etcd does for those before its commit index.
    if index >= first && history.violation.is_none() && !(is_stored && log.get(index).is_some()) {
        return None;
    }
    let (node, peer, own, theirs) = (step.node, leader.node, entry(log, index), entry(source, index));
    let fact = words!(
        "{node} accepts {peer}’s entries from index {first}, but then has {own} where {peer} \
         has {theirs}.",
        node,
        peer,
        first,
        own,
        theirs
    );
    let rule = match index < first {
        true => text!(
            "A follower must reject entries unless it has the leader’s preceding entry, with the \
             same index and term."
        ),
        false => text!(
            "A follower must store each accepted entry at the leader’s index, and replace any \
             entry that conflicts with it."
        ),
    };
    Some(
        FaultyStep::new(step, fact, rule)
            .with_input(history)
            .line(response.map(|it| it.line))
            .probe(LineProbe::FirstLogWrite)
            .unless_misled(history, suspect),
    )
}

/// Detects a follower that replaces a conflicting entry but keeps the entries after it (Raft, §5.3).
pub(super) fn untruncated_conflict<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let leader = history.sending_leader(step).filter(|_| changes_log(step))?;
    let (old, new, source) = (&*step.before.log, &*step.after.log, &*leader.after.log);
    let replaced = first_difference(old, new)?;
    let kept = first_difference(new, source).filter(|it| *it > replaced && new.get(*it) == old.get(*it))?;
    let fact = words!(
        "{node} replaces {old} with {peer}’s {new}, but keeps {kept} after it.",
        node = step.node,
        old = entry(old, replaced),
        peer = leader.node,
        new = entry(new, replaced),
        kept = entry(new, kept)
    );
    let rule = text!("A follower must remove a conflicting entry and all entries that follow it.");
    Some(
        FaultyStep::new(step, fact, rule)
            .with_input(history)
            .probe(LineProbe::FirstLogWrite)
            .unless_misled(history, misstatements::inconsistent_append(history, step)),
    )
}

/// Detects a leader that commits without a quorum, or by counting the replicas of an entry from an earlier term.
pub(super) fn early_commit<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, term, index, log) = (step.node, step.after.term, step.after.commit, &*step.after.log);
    if !step.after.is_leader || index <= step.before.commit || commit_of(history, step, log, index).is_some()
    {
        return None;
    }
    let ((elected, nodes), entry) = (replicas(history, step, index)?, entry(log, index));
    // A script may show how far it has applied its log, which can be less than it has committed.
    let could_commit_own_entry = || {
        let own = index.through(log.last_index()).find(|it| log.term(*it).is_some_and(|it| it.0 == term));
        own.and_then(|own| replicas(history, step, own)).is_some_and(|(_, nodes)| history.is_quorum(nodes))
    };
    let finding = if !history.is_quorum(nodes) {
        let fact = words!(
            "{node} commits {entry}, which in term {term} is acknowledged only by {nodes}.",
            node,
            entry,
            term,
            nodes = history.describe_voters(nodes)
        );
        let rule = text!(
            "A leader may commit an entry only after more than half of the total weight has \
             acknowledged it in the current term."
        );
        let led =
            history.node_steps_before(elected).take_while(|it| !it.is_start()).find(|it| it.after.is_leader);
        let led = led.map(|it| {
            words!(
                "It was also the leader of term {term}, whose acknowledgements no longer count.",
                term = it.after.term
            )
        });
        let stale = history
            .between(elected, step)
            .any(|it| history.original_request(it).is_some_and(|(_, own)| own.after.term < term));
        let response = history
            .campaign(step)
            .filter(|_| stale)
            .and_then(|it| history.describe_invalid_response(it, step));
        FaultyStep::new(step, fact, rule)
            .detail(response.or_else(|| history.describe_input(step)))
            .detail(led)
    } else if (1..term).contains(&log.term(index)?.0)
        && nodes.len() < history.run.rule().nodes()
        && !history.is_quorum(NodeSet::only(node))
        && !could_commit_own_entry()
    {
        // Raft, §5.4.2. Counting replicas is harmless if every node has the entry, or the leader alone is a quorum.
        let fact = words!(
            "{node}, the leader of term {term}, advances its commit index to {entry}, which is \
             from an earlier term.",
            node,
            term,
            entry
        );
        let rule = text!(
            "A leader may count replicas only for entries of its own term. Earlier entries are \
             committed together with those."
        );
        FaultyStep::new(step, fact, rule)
    } else {
        return None;
    };
    let suspect = history
        .between(elected, step)
        .filter(|it| {
            !history.is_quorum(nodes) && history.sender(it).is_some_and(|peer| !nodes.contains(peer.node))
        })
        .filter_map(|it| misstatements::overstated_match_index(history, it, log, index))
        .max_by_key(SuspectMessage::is_certain);
    Some(finding.probe(LineProbe::QuorumReached).unless_misled(history, suspect))
}

/// Detects a follower that commits an entry which no node has committed before.
pub(super) fn follower_commit<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let leader = history.sending_leader(step).filter(|_| !step.after.is_leader)?;
    let (node, peer, log, source) = (step.node, leader.node, &*step.after.log, &*leader.after.log);
    let index = (step.before.commit + 1)
        .through(step.after.commit)
        .find(|it| commit_of(history, step, log, *it).is_none())?;
    let suspect = match index > leader.after.commit {
        true => misstatements::wrong_commit_index(history, step, |stated| stated >= i64::from(index.0)),
        false => misstatements::inconsistent_append(history, step),
    };
    let own = entry(log, index);
    let fact = match index > leader.after.commit {
        true => words!(
            "{node} commits {own}, although its leader {peer} had committed only up to index \
             {commit}.",
            node,
            own,
            peer,
            commit = leader.after.commit
        ),
        false => words!(
            "{node} commits {own}, where its leader {peer} has {theirs}.",
            node,
            own,
            peer,
            theirs = entry(source, index)
        ),
    };
    let rule = text!(
        "A follower must not commit beyond the leader’s commit index, or beyond the last \
         entry that the message proves to match."
    );
    Some(FaultyStep::new(step, fact, rule).with_input(history).unless_misled(history, suspect))
}

/// Detects a leader that does not commit an entry which a quorum has acknowledged.
pub(super) fn missed_commit<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let (node, log) = (step.node, &*step.after.log);
    let is_own =
        |index: &Index| step.after.is_leader && log.term(*index).is_some_and(|it| it.0 == step.after.term);
    let index = (step.after.commit + 1).through(log.last_index()).find(is_own)?;
    let mut soon = history.node_steps_from(step).take_while(|it| ms(it) < ms(step) + GRACE_MS);
    if soon.any(|it| it.after.commit >= index || !it.after.is_leader) || !history.has_time_to_act(step) {
        return None;
    }
    // Only the response of the step that stored the entry is certain to acknowledge it.
    let nodes = history.peers_heard_from(history.campaign(step)?, step, |it, peer| {
        !it.receives_refusal()
            && peer.before.log.get(index) != log.get(index)
            && peer.after.log.get(index) == log.get(index)
    });
    if !history.is_quorum(nodes) {
        return None;
    }
    let fact = words!(
        "{node}, the leader, does not commit {entry}, although it is stored on {nodes}.",
        node,
        entry = entry(log, index),
        nodes = history.describe_voters(nodes)
    );
    let rule = text!(
        "A leader must track acknowledgements, and commit an entry of its term once it is \
         stored on more than half of the total weight, including its own."
    );
    let suspect = misstatements::understated_match_index(history, step, index);
    Some(FaultyStep::new(step, fact, rule).with_input(history).unless_misled(history, suspect))
}

/// Detects a follower that never commits a stored entry, although its leader has committed it.
pub(super) fn lagging_commit<'a>(
    history: &HandlerHistory<'a>,
    step: &'a HandlerCall,
) -> Option<FaultyStep<'a>> {
    let leader = history.sending_leader(step).filter(|it| it.after.term == step.after.term)?;
    let (node, own, index) = (step.node, step.after.commit, leader.after.commit);
    let lags = own < index
        && history.last(node)?.after.commit == own
        && step.after.log.get(index) == leader.after.log.get(index);
    if !lags
        || history
            .node_steps_from(step)
            .filter_map(|it| history.sending_leader(it))
            .all(|it| ms(it) < ms(step) + GRACE_MS)
    {
        return None;
    }
    let fact = words!(
        "{node} leaves its commit index at {own}, although it stores entry {index} and its \
         leader {peer} has committed that entry.",
        node,
        own,
        index,
        peer = leader.node
    );
    let rule = text!(
        "Followers must learn the commit index from the leader’s messages, including those \
         without entries."
    );
    // A leader may hold its commit index back until it knows that the follower has the entries.
    let withheld = |it| misstatements::wrong_commit_index(history, it, |stated| stated <= i64::from(own.0));
    let suspect = history
        .node_steps_from(step)
        .rfind(|it| history.heartbeat(it).is_some())
        .and_then(withheld)
        .and_then(|_| withheld(step));
    Some(FaultyStep::new(step, fact, rule).with_input(history).unless_misled(history, suspect))
}

/// Detects a follower that keeps hearing from its leader, but never catches up or never acknowledges entries.
pub(super) fn lagging_log<'a>(history: &HandlerHistory<'a>, step: &'a HandlerCall) -> Option<FaultyStep<'a>> {
    let leader =
        history.sending_leader(step).filter(|it| it.after.has_log && it.after.term == step.after.term)?;
    let (node, peer) = (step.node, leader.node);
    let missing = first_difference(&leader.after.log, &step.after.log);
    let is_stuck = match missing {
        Some(index) => history.last(node)?.after.log.get(index) == step.after.log.get(index),
        None => {
            changes_log(step)
                && history.node_steps_from(step).filter(|it| history.sending_leader(it).is_some()).all(|it| {
                    history.response(it).is_none_or(|response| response.is_granted() == Some(false))
                })
        }
    };
    let later = || history.node_steps_from(step).skip(1).filter(|it| history.sending_leader(it).is_some());
    if !is_stuck || later().all(|it| ms(it) < ms(step) + CATCH_UP_MS) {
        return None;
    }
    let step = if missing.is_some() { later().last()? } else { step };
    let (leader, response) = (history.sending_leader(step)?, history.response(step));
    let Some(index) = missing else {
        let fact = words!("{node} stores {peer}’s entries but does not acknowledge them.", node, peer);
        let rule = text!("A follower must acknowledge the entries that it stores.");
        return Some(
            FaultyStep::new(step, fact, rule)
                .detail(history.describe_response(step))
                .line(response.map(|it| it.line)),
        );
    };
    let fact = words!(
        "{node} still lacks its leader’s entry {index} after {count} messages.",
        node,
        index,
        count = later().count() + 1
    );
    let suspect = misstatements::inconsistent_append(history, step).or_else(|| {
        let response = history
            .node_steps_before(leader)
            .find(|it| history.sender(it).is_some_and(|it| it.node == node))?;
        misstatements::overstated_match_index(history, response, &leader.after.log, index)
    });
    let is_offered = step.message()?.entries().iter().any(|it| Some(it) == leader.after.log.get(index));
    let (rule, line) = match is_offered {
        true => (
            text!("A follower must store the leader’s entries if the preceding entry matches."),
            response.map(|it| it.line),
        ),
        false => (
            text!(
                "A leader must send the entries that a follower lacks: earlier ones after a \
                 rejection, and the next ones after an acknowledgement."
            ),
            // The mistake is in the follower's response or in its handling, not where entries are sent.
            None,
        ),
    };
    Some(
        FaultyStep::new(step, fact, rule)
            .detail(log_ends(step, leader))
            .with_input(history)
            .detail(history.describe_response(step))
            .line(line)
            .unless_misled(history, suspect),
    )
}
