//! Chooses the evidence that explains the main difference between two runs.

use super::causes::{
    Found, explain, moved_point, moved_reply, new_fault, new_outage, new_votes, other_leaders, other_overlap,
    saved_write, spared_node, unacknowledged_write, with_votes,
};
use super::comparison::Topic;
use super::{Comparison, Difference, Effect};
use crate::model::{NodeId, NodeSet, OutageCause, Text, Time, Witness};
use crate::verdict::{Impairment, Request, RunSummary};

/// Something that is true of a run, and bears on its outcome.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Evidence {
    /// The evidence for a violation.
    Witness(Witness),
    /// A phase of an outage, and the faults that last throughout it.
    Outage { from: Time, until: Option<Time>, cause: OutageCause, faults: Vec<Impairment> },
    /// The start of an outage that has several phases and no end, and its final cause.
    Endless(Time, OutageCause),
    /// The node that has received a request stops before the client has a reply.
    Interrupted(Request, Impairment),
    /// A request, and the faults while it waits.
    Request(Request, Vec<Impairment>),
    /// The same if only the quorum rules have changed, with the votes that are needed and their total.
    Outvoted(Request, Vec<Impairment>, u32, u32),
    /// A fault that was moved, and a request that it overlaps only in this run, or only in the other.
    Overlap(Impairment, Request, bool),
    /// A fault that was moved without passing a request.
    SameOverlap(Impairment),
    /// A fault that was moved, and a leader that takes over during it at the same time in both runs.
    TakenOver(Impairment, NodeId, Time),
    /// A write that the other run loses, and this one does not acknowledge.
    Unacknowledged(Request),
    /// The first request that succeeds at another time, that time, and the time in the other run.
    ReplyMoved(Request, Time, Time),
    /// A request, and a fault that has ended shortly before it is sent.
    JustAfter(Request, Impairment),
    /// The faults that the other run does not have.
    Faults(Vec<Impairment>),
    /// Such a fault, if every request ends in the same way in both runs.
    IneffectiveFault(Impairment),
    /// A node whose weight has grown, and which no fault affects.
    Spared(NodeId),
    /// A new fault if no request fails during it, with the number of requests that are in progress then.
    HarmlessFault(Impairment, usize),
    /// A write that the other run loses is acknowledged before a fault that was moved.
    AcknowledgedBefore(Request, Impairment),
    /// The nodes that lead one after another, and those of the other run.
    Leaders(Vec<NodeId>, Vec<NodeId>),
    /// The time at which a point of the protocol is reached, and that of the other run.
    PointMoved(Text, Time, Time),
    /// The votes that a quorum needs, and the total.
    Threshold(u32, u32),
    /// Weights make no difference, because every node must agree.
    Unanimous,
    /// Two quorums without a common node, and the harm that can follow.
    Disjoint([NodeSet; 2], Text),
    /// The only node that two quorums must have in common.
    OnlyCommonNode(NodeId),
    /// The fewest crashes that leave no quorum, the votes that they leave, and the votes that are needed.
    FatalCrashes(NodeSet, u32, u32),
}

/// The explanation below a headline.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Reason {
    pub evidence: Evidence,
    /// Whether it is about the original: a gain is explained by what went wrong there.
    pub is_of_original: bool,
    /// The moment that shows it.
    pub at: Option<Time>,
}

impl Evidence {
    /// The faults that it gives as a cause.
    fn faults(&self) -> &[Impairment] {
        if let Self::Outage { faults, .. } | Self::Request(_, faults) = self {
            faults
        } else if let Self::Interrupted(_, fault) | Self::JustAfter(_, fault) = self {
            std::slice::from_ref(fault)
        } else {
            &[]
        }
    }
}

impl Reason {
    /// The fault for whose whole length writes now stop, if that has a cause that the original never has.
    pub(super) fn stopping_fault(&self, original: &RunSummary) -> Option<Impairment> {
        let Evidence::Outage { from, until, cause, faults } = &self.evidence else { return None };
        let is_new = original
            .outages
            .iter()
            .flat_map(|outage| &outage.phases)
            .all(|phase| phase.cause.id() != cause.id());
        let [fault] = faults[..] else { return None };
        (is_new && original.shards.len() == 1 && (fault.from, fault.until) == (*from, *until))
            .then_some(fault)
    }

    pub(super) fn of(comparison: &Comparison) -> Option<Self> {
        let Comparison { original, edited, cost, gain, remaining, aspects, .. } = comparison;
        let of_aspect = |aspect: &Difference| {
            let is_of_rules = matches!(aspect.topic(), Topic::Tolerance | Topic::QuorumSize);
            let is_of_original = aspect.effect == Effect::Better
                && !is_of_rules
                && !aspects.iter().any(|other| other.topic() == aspect.topic() && other.edited.is_alarming());
            let (evidence, at) = if is_of_original {
                explain(aspect, original, edited)
            } else {
                explain(aspect, edited, original).map(|found| with_votes(found, edited, original))
            }?;
            Some(Self { evidence, is_of_original, at })
        };
        let of_edited =
            |found: Found| found.map(|(evidence, at)| Self { evidence, is_of_original: false, at });
        let gained =
            gain.as_ref().filter(|_| cost.as_ref().is_none_or(|cost| cost.topic() >= Topic::Tolerance));
        let of_gain = gained.filter(|gain| gain.effect == Effect::Better).and_then(|gain| {
            // Votes may help by luck: another node wins the election, and the faults spare it.
            let is_lucky = matches!(gain.topic(), Topic::Requests | Topic::Outages)
                && original.configuration != edited.configuration;
            let is_safer = gain.topic() == Topic::Safety && !gain.edited.is_alarming();
            saved_write(edited, original)
                .filter(|_| is_safer)
                .or_else(|| other_leaders(aspects, edited).filter(|_| is_safer || is_lucky))
        });
        let others = aspects.iter().filter(|aspect| {
            aspect.effect != Effect::Neither && matches!(aspect.topic(), Topic::Requests | Topic::Outages)
        });
        let first = [cost, gain, remaining].into_iter().flatten().chain(others).find_map(of_aspect);
        // A fault that is the same in both runs does not explain what moving another one has changed.
        let is_unchanged = |fault| original.impairments.contains(fault) && edited.impairments.contains(fault);
        let faults = first.as_ref().map_or(&[][..], |first| first.evidence.faults());
        let moved = (!faults.is_empty()
            && faults.iter().all(is_unchanged)
            && original.configuration == edited.configuration)
            .then(|| other_overlap(edited, original))
            .flatten();
        let hides_failed_write = gain.as_ref().is_some_and(|gain| gain.topic() == Topic::Safety)
            && cost.as_ref().is_none_or(|cost| cost.topic() > Topic::Requests);
        of_edited(unacknowledged_write(edited, original).filter(|_| hides_failed_write).or(of_gain).or(moved))
            .or(first)
            .or_else(|| of_edited(new_outage(edited, original).filter(|_| comparison.is_same())))
            .or_else(|| of_edited(new_fault(edited, original, comparison.is_same())))
            .or_else(|| of_edited(spared_node(edited, original).filter(|_| comparison.is_same())))
            .or_else(|| of_edited(new_votes(edited, original)))
            .or_else(|| of_edited(moved_point(edited, original).filter(|_| comparison.is_same())))
            .or_else(|| of_edited(moved_reply(edited, original)))
    }
}
