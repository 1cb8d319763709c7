//! Counts the votes that a requester has and needs, using its quorum rule or write path at the time.

use super::declarations::NamedArgs;
use super::reader::RoundReader;
use super::{MessageRole, Round, RoundResult};
use crate::model::rounds::{RequiredReplies, RoundKind};
use crate::model::{NodeId, NodeSet, OutageCause, Phase, Rule, WritePath};

/// The votes that a node has received and needs in a round.
#[derive(Clone, Debug, Default)]
pub struct VoteCount {
    /// The nodes whose votes were counted.
    pub granted_by: NodeSet,
    /// The nodes that can vote.
    pub voters: NodeSet,
    /// The votes that were counted.
    pub votes: u32,
    /// The votes that are needed.
    pub needed: u32,
    /// The votes of all voters.
    pub total: u32,
    /// The votes for no value, which only Tendermint has.
    pub nil_votes: u32,
    /// The nodes that the round waited for until they were removed from the write path, as from Kafka's ISR.
    pub dropped_voters: NodeSet,
    /// The rule that gives the voters their weights; `None` if each has one vote.
    pub weights: Option<Rule>,
    /// The weight that each counted reply has added, if nodes can vote on behalf of a key's owners.
    weights_by_reply: Vec<(NodeId, u32)>,
}

impl VoteCount {
    /// Returns the number of votes that a voter has.
    #[must_use]
    pub fn weight_of(&self, node: NodeId) -> u32 {
        let Some(rule) = &self.weights else { return 1 };
        let node = rule.identity(node);
        let replies = self.weights_by_reply.iter().filter(|(voter, _)| *voter == node);
        replies
            .map(|(_, weight)| *weight)
            .reduce(|sum, weight| sum + weight)
            .unwrap_or(rule.weight_of(node).0)
    }

    /// Creates a count in which each voter has one vote.
    fn unweighted(granted_by: NodeSet, voters: NodeSet, needed: u32) -> Self {
        let (granted_by, total) = (granted_by.and(voters), needed.max(voters.len() as u32));
        Self { granted_by, voters, votes: granted_by.len() as u32, needed, total, ..Self::default() }
    }

    /// Counts the weighted votes of the `counted` nodes under a quorum rule. `granted_by` holds the nodes that
    /// actually sent those votes, and `among` the nodes that may vote.
    fn from_rule(rule: &Rule, phase: Phase, granted_by: NodeSet, counted: NodeSet, among: NodeSet) -> Self {
        // In joint consensus, show the configuration that has no quorum yet.
        let (votes, needed) = rule.own_count(phase, counted);
        if let Some(next) = rule.next().filter(|next| votes >= needed && !next.is_quorum(phase, counted)) {
            return Self::from_rule(next, phase, granted_by, counted, among);
        }
        let weights = rule.votes(phase);
        let voters: NodeSet = among.iter().filter(|node| weights.weight_of(*node).0 > 0).collect();
        let total = weights.weight(voters).0;
        // A written rule counts only the members of the nearest quorum. Until that is complete, the other votes are
        // added to both numbers, so that every vote appears and the number of missing votes stays the same.
        let others = if votes < needed { weights.weight(counted).0.saturating_sub(votes.0) } else { 0 };
        Self {
            granted_by,
            voters,
            votes: votes.0 + others,
            needed: needed.0 + others,
            total,
            weights: Some(weights),
            ..Self::default()
        }
    }
}

impl<'a> RoundReader<'a> {
    /// Returns the quorum rule of an entry in the run's `write_paths`, or the initial rule for `None`.
    pub(super) fn quorum_rule(&self, path: Option<usize>) -> &'a Rule {
        path.map_or(self.run.rule(), |place| &self.run.write_paths()[place].rule)
    }

    /// Returns the signers of the value that a node has acted on, or else of the value with the most votes. Returns
    /// `None` if the votes are not signed.
    fn counted_signers(
        &self,
        round: &Round,
        node: NodeId,
        rule: &Rule,
        result: RoundResult,
        end: Option<usize>,
    ) -> Option<NodeSet> {
        let (kind, place) = (round.kind?, end.unwrap_or(self.found_rounds.records.end - 1));
        if result == RoundResult::Won {
            return Some(self.signed_quorum(kind, node, place)?.signers);
        }
        let RequiredReplies::Quorum(phase) = kind.required_replies else { return None };
        // A node that has voted nil counts the nil votes until they are a quorum, which rejects the round.
        let counts_nil = |signers: NodeSet| {
            signers.contains(rule.identity(node))
                && result != RoundResult::Refused
                && !rule.is_quorum(phase, signers)
        };
        let values = self.signed_values(kind, node, round.key, place).into_iter();
        let signers = values.map(|value| {
            if value.is_nil && !counts_nil(value.signers) { NodeSet::EMPTY } else { value.signers }
        });
        signers.max_by_key(|signers| (rule.weight(*signers), signers.contains(rule.identity(node))))
    }

    /// Returns which other nodes `node` needs in order to acknowledge a write, before the current event or, if
    /// `is_after` is set, after it.
    fn write_path(&self, node: NodeId, is_after: bool) -> WritePath {
        let paths = self.run.write_paths();
        let now =
            paths[self.write_paths_read..].iter().take_while(|path| is_after && path.event == self.event);
        let before = self.nodes[node.index()].write_path_index.map(|place| &paths[place]);
        now.filter(|path| path.node == node)
            .last()
            .or(before)
            .map_or(WritePath::STANDALONE, |change| change.path)
    }

    /// Whether a node that has just appended an entry waits for other nodes before it acknowledges the write.
    pub(super) fn waits_for_replicas(&self, node: NodeId) -> bool {
        let path = self.write_path(node, true);
        !path.participants.is_empty() || path.required_replicas.1 > 0
    }

    /// Sets the result and final count of a tally. `end` is the index of the trace record that decided the result.
    pub(super) fn finalize_tally(
        &mut self,
        round: usize,
        node: NodeId,
        mut result: RoundResult,
        end: Option<usize>,
    ) {
        let own = &self.found_rounds.rounds[round];
        let (Some(kind), Some(place)) = (own.kind, own.tallies.iter().position(|tally| tally.node == node))
        else {
            return;
        };
        // A node does not recount when the weights change, so a round that it has not won keeps the old weights.
        let path = if result == RoundResult::Won {
            self.nodes[node.index()].write_path_index
        } else {
            own.tallies[place].write_path_index
        };
        let rule = self.quorum_rule(path);
        let mut yes = own.tallies[place].voters;
        if let Some(signers) = self.counted_signers(own, node, rule, result, end) {
            yes = rule.instances(signers, node, &|signer| !yes.contains(signer));
        }
        // A twin and its original share one vote.
        yes = yes.minus(
            rule.twins().filter(|(original, _)| yes.contains(*original)).map(|(_, twin)| twin).collect(),
        );
        let mut count = self.count_votes(round, node, kind, rule, yes, result);
        let lacks_own_vote = count.voters.minus(rule.identities(yes)).contains(rule.identity(node));
        if matches!((kind.required_replies, result), (RequiredReplies::Quorum(_), RoundResult::Open))
            && !kind.is_all_to_all
            && kind.log_args.is_none()
            && lacks_own_vote
            && count.votes >= count.needed
        {
            // A Raft candidate also needs its own vote, which counts once it is on disk.
            count.needed = count.votes + count.weight_of(node);
        }
        let reported = |name| NamedArgs::from_rule(self.spec, self.trace.records()[end?].rule()?).get(name);
        if let Some(votes) = kind
            .vote_count_arg
            .and_then(reported)
            .filter(|_| result == RoundResult::Won && count.votes < count.needed)
        {
            // A flaw may make a node count a vote twice.
            count.votes = votes;
        }
        if let Some((votes, total)) = reported("votes")
            .zip(reported("total"))
            .filter(|_| kind.required_replies == RequiredReplies::PrimaryComponent)
        {
            // Exactly half of the votes are enough with the tie-breaker.
            let needed = (total / 2 + 1).min(if result == RoundResult::Won { votes } else { u32::MAX });
            count = VoteCount { votes, needed, total, ..count };
        }
        if kind.required_replies == RequiredReplies::WritePath && result == RoundResult::Won {
            if own.start_record >= self.event_records.start && count.votes < count.needed {
                // This write needs fewer acknowledgements than the write path, which describes the first client's
                // writes.
                self.found_rounds.rounds[round].tallies.clear();
                return;
            } else if count.needed == 0 || count.votes < count.needed {
                // The primary has stopped waiting, and acknowledges the write without the replicas.
                result = RoundResult::Abandoned;
                count = self.count_votes(round, node, kind, rule, yes, result);
            }
        }
        let last = end.unwrap_or(self.found_rounds.records.end - 1);
        let nil = self.signed_values(kind, node, own.key, last).into_iter().filter(|value| value.is_nil);
        count.nil_votes = nil.map(|value| rule.weight(value.signers).0).max().unwrap_or(0);
        let tally = &mut self.found_rounds.rounds[round].tallies[place];
        (tally.result, tally.end_record, tally.count) = (result, end, count);
    }

    fn count_votes(
        &self,
        round: usize,
        node: NodeId,
        kind: &RoundKind,
        rule: &Rule,
        granted_by: NodeSet,
        result: RoundResult,
    ) -> VoteCount {
        let messages =
            self.found_rounds.rounds[round].messages.iter().map(|id| (*id, &self.found_rounds.messages[*id]));
        let asked = || messages.clone().filter(|(_, message)| message.role == MessageRole::Request);
        let owner = |id: usize, own: NodeId| {
            self.message_facts(id).get("for").map_or(own, |owner| NodeId(owner as u8))
        };
        match kind.required_replies {
            RequiredReplies::Nothing => VoteCount::default(),
            RequiredReplies::Quorum(phase) => {
                VoteCount::from_rule(rule, phase, granted_by, granted_by, NodeSet::full(rule.originals()))
            }
            RequiredReplies::KeyOwnerQuorum(phase) => {
                let tally = self.found_rounds.rounds[round].tallies.iter().filter(|tally| tally.node == node);
                let (weights, mut represented) = (rule.votes(phase), NodeSet::EMPTY);
                // A fallback node has the weight of its owner, which counts only once.
                let weigh = |&(voter, owner)| {
                    let owner = rule.identity(owner);
                    (
                        rule.identity(voter),
                        if represented.insert(owner) { weights.weight_of(owner).0 } else { 0 },
                    )
                };
                let weights_by_reply = tally.flat_map(|tally| &tally.owners).map(weigh).collect();
                let owners: NodeSet = asked().map(|(id, message)| owner(id, message.to)).collect();
                // The requests may still be waiting for a disk write.
                let among = if owners.is_empty() { rule.voters() } else { owners };
                VoteCount {
                    weights_by_reply,
                    ..VoteCount::from_rule(rule, phase, granted_by, represented, among)
                }
            }
            RequiredReplies::Everyone | RequiredReplies::PrimaryComponent => {
                if asked().next().is_none() && matches!(result, RoundResult::Open | RoundResult::Abandoned) {
                    // The voters are unknown while the requests wait for a disk write.
                    return VoteCount::default();
                }
                let voters = granted_by.or(asked().map(|(_, message)| message.to).collect());
                // A twin and its original share one vote.
                let voters = rule.identities(voters);
                VoteCount {
                    granted_by,
                    ..VoteCount::unweighted(rule.identities(granted_by), voters, voters.len() as u32)
                }
            }
            RequiredReplies::WritePath => {
                // A write is acknowledged in the step that removes the last missing replica from the path.
                let path = self.write_path(node, result == RoundResult::Won);
                let all = path.participants.minus(self.run.plan().topology.arbiters);
                if all.is_empty() {
                    let replicas =
                        path.required_replicas.0.or(asked().map(|(_, message)| message.to).collect());
                    let counted = granted_by.and(path.required_replicas.0);
                    VoteCount::unweighted(counted, replicas, path.required_replicas.1.into())
                } else {
                    let minimum = match path.blocked_by {
                        Some(OutageCause::TooFewInSync { needed, .. }) if result == RoundResult::Open => {
                            needed
                        }
                        Some(_) | None => 0,
                    };
                    let began = self.trace.event_of(self.found_rounds.rounds[round].start_record);
                    let mut earlier = self.run.write_paths()[..self.write_paths_read].iter();
                    let before = earlier
                        .rfind(|own| own.node == node && own.event <= began)
                        .map_or(all, |own| own.path.participants);
                    let dropped_voters =
                        before.minus(self.run.plan().topology.arbiters).minus(all).minus(granted_by);
                    VoteCount {
                        dropped_voters,
                        ..VoteCount::unweighted(granted_by, all, minimum.max(all.len() as u32))
                    }
                }
            }
        }
    }
}
