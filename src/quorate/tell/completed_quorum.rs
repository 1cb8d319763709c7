//! Finds the quorum that an event completed, from the tallies of [`crate::rounds`].

use super::arrival_and_send_records;
use crate::model::rounds::RequiredReplies;
use crate::model::{MessageTone, NodeId, NodeSet, QuorumProgress, Rule};
use crate::rounds::{MessageRole, Round, RoundMessage, RoundResult, Rounds, Tally};
use crate::sim::{Frame, NodeFrame, RecordKind, SimulatedRun};
use crate::view::QuorumTally;
use crate::view::sequence::window;
use std::ops::Range;

/// The replies on which a node acted.
struct Votes {
    node: NodeId,
    progress: QuorumProgress,
    rule: Rule,
}

/// Returns the quorum that an event completed, without the votes that were still in flight.
pub(super) fn completed_quorum(run: &dyn SimulatedRun, event: u32) -> Option<QuorumTally> {
    let trace = run.trace();
    let records = trace.records_until(event.checked_sub(1)?)..trace.records_until(event);
    let rounds = window::rounds_in_range(run, &records);
    // If an event commits several entries, the voters for the last one have stored them all.
    let counted = rounds.rounds.iter().rev().find_map(|round| round_votes(run, &rounds, round, &records));
    let Votes { node, mut progress, rule } = counted.or_else(|| votes_without_round(run, event))?;
    let mut frame = Frame::default();
    run.frame(&mut frame);
    frame.flights.clear();
    let node = frame.nodes.get(node.index())?;
    // A request for a lock or a value has no epoch of its own.
    progress.epoch = if progress.epoch == 0 { node.epoch } else { progress.epoch };
    let node = NodeFrame { gathering: Some(progress), rule: None, ..node.clone() };
    // A round that began before the records that were read may lack votes.
    QuorumTally::of(&frame, &node, &rule, run.spec()).filter(QuorumTally::is_won)
}

/// Returns the votes with which a node won a round in the records of one event. A learner has no tally, so its votes
/// are the copies of the replies that it had received when it decided.
fn round_votes(
    run: &dyn SimulatedRun,
    rounds: &Rounds,
    round: &Round,
    records: &Range<usize>,
) -> Option<Votes> {
    let trace = run.trace();
    let arrived =
        |role| rounds.messages_of(round).filter(move |own| own.role == role && own.has_arrived(trace));
    let senders = |role, node| arrived(role).filter(|own| own.to == node).map(|own| own.from).collect();
    let decides = trace.records()[records.clone()].iter().any(|record| record.kind == RecordKind::Decide);
    let is_now = |record: Option<usize>| record.is_some_and(|record| records.contains(&record));
    let is_won = |tally: &&Tally| tally.result == RoundResult::Won && is_now(tally.end_record);
    let tally = round.tallies.iter().find(is_won);
    let (node, yes) = tally.map(|tally| (tally.node, tally.count.granted_by)).or_else(|| {
        let RoundMessage { to, .. } =
            arrived(MessageRole::Copy).find(|copy| decides && is_now(copy.end_record))?;
        Some((*to, senders(MessageRole::Copy, *to)))
    })?;
    let (phase, rule) = match round.kind?.required_replies {
        RequiredReplies::Quorum(phase) | RequiredReplies::KeyOwnerQuorum(phase) => {
            (phase, rule_before(run, node, trace.event_of(records.start)))
        }
        RequiredReplies::Everyone => {
            let count = &tally?.count;
            let weights = NodeId::all(run.rule().nodes()).map(|node| count.voters.contains(node).into());
            (0, Rule::new(&Vec::from_iter(weights), &[count.needed]))
        }
        // These replies are not votes.
        RequiredReplies::Nothing | RequiredReplies::PrimaryComponent | RequiredReplies::WritePath => {
            return None;
        }
    };
    let [yes, no] = [yes, senders(MessageRole::Refusal, node)].map(|nodes| run.rule().identities(nodes));
    let epoch = round.request.map_or(0, |request| request.args[0]);
    Some(Votes { node, progress: QuorumProgress { phase: phase as u8, epoch, yes, no: no.minus(yes) }, rule })
}

/// Returns the votes of a quorum that belongs to no round. A third-party protocol need not declare rounds, and a layer
/// above a log appends entries without opening one. The simulator finds these quorums only shortly before the playhead.
fn votes_without_round(run: &dyn SimulatedRun, event: u32) -> Option<Votes> {
    let message = arrival_and_send_records(run.trace(), event)?.1.sends()?;
    run.spec().messages.get(usize::from(message.code)).filter(|word| word.tone == MessageTone::Yes)?;
    let quorum = run.quorums().into_iter().find(|quorum| quorum.event == event)?;
    let yes = run.rule().identities(quorum.members);
    let progress = QuorumProgress { phase: quorum.phase as u8, epoch: quorum.epoch, yes, no: NodeSet::EMPTY };
    Some(Votes { node: quorum.by, progress, rule: rule_before(run, quorum.by, event) })
}

/// Returns the quorum rule that a node knew just before an event.
fn rule_before(run: &dyn SimulatedRun, node: NodeId, event: u32) -> Rule {
    let known = run.write_paths().iter().rfind(|change| change.node == node && change.event < event);
    known.map_or(run.rule(), |change| &change.rule).clone()
}
