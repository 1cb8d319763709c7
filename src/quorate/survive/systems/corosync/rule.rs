//! corosync's quorum rule. votequorum requires more than half of the expected votes (`calculate_quorum`,
//! `are_we_quorate`).
//!
//! All members of a ring must reach each other. In a partial partition, the membership protocol decides which nodes
//! to exclude, so the outcome is undetermined. A quorum device is not a member. It gives its votes to one of the
//! sides that reach it (corosync-qdevice(8)), and only the nodes that reach it count those votes. The device's
//! heuristics are not modelled.

use super::settings::{self, VotequorumSettings};
use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::failure_state::{FailureState, NodeWeights, SiteMask, iter_sites};
use crate::survive::model::finding::{
    AvailabilityVerdict, ClauseFormatter, QuorumCount, RuleEvaluation, votes_clause,
};
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailureStep, Member};

struct CorosyncRule {
    settings: VotequorumSettings,
    /// The votes of the members of the ring.
    member_votes: NodeWeights,
    member_counts: NodeWeights,
    /// The votes of the quorum device.
    device_votes: NodeWeights,
    site_by_node: Vec<usize>,
    nodes_in_id_order: Vec<usize>,
    /// The total votes of the nodes that joined and later went down. They still count towards the `wait_for_all`
    /// requirement.
    down_node_votes: u128,
}

/// A ring membership, which consists of the nodes at the given sites that have survived the given failures.
#[derive(Clone)]
struct Membership {
    failures: FailureState,
    sites: SiteMask,
}

/// The state that the quorate side carries from one membership change to the next.
struct MembershipHistory {
    expected_votes: u128,
    previous: Membership,
    /// The last membership that had a plain majority. The tie-breaker is its node with the lowest or highest ID.
    last_majority: Membership,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn AvailabilityRule>, InputError> {
    Ok(Box::new(CorosyncRule {
        settings: VotequorumSettings::from_cluster(cluster)?,
        member_votes: NodeWeights::new(cluster, |node| if node.arbiter { 0 } else { node.effective_votes() }),
        member_counts: NodeWeights::from_predicate(cluster, |node| !node.arbiter),
        device_votes: NodeWeights::new(cluster, |node| if node.arbiter { node.effective_votes() } else { 0 }),
        site_by_node: cluster.nodes.iter().map(Member::site_index).collect(),
        nodes_in_id_order: settings::ring_nodes_by_id(cluster),
        down_node_votes: cluster
            .nodes
            .iter()
            .filter(|node| node.is_down_after_joining && !node.started)
            .map(Member::effective_votes)
            .sum(),
    }))
}

impl CorosyncRule {
    /// Returns the vote tally for a side with `members` nodes. `two_node` depends on that count, not on the length
    /// of the nodelist.
    fn tally(&self, have: u128, expected: u128, members: u128) -> QuorumCount {
        let tally = QuorumCount::majority(have, expected);
        if self.settings.two_node && members <= 2 { QuorumCount { required: 1, ..tally } } else { tally }
    }

    fn is_member(&self, node: usize, damage: &FailureState, places: SiteMask) -> bool {
        let place = self.site_by_node[node];
        self.member_counts.weight_of(node) > 0 && places >> place & 1 == 1 && !damage.is_failed(node, place)
    }

    /// Returns whether `side` contains the tie-breaker, which is the first of `nodes` that was a member of `before`.
    fn contains_tie_breaker(
        &self,
        nodes: &[usize],
        before: &Membership,
        damage: &FailureState,
        side: SiteMask,
    ) -> bool {
        let first = nodes.iter().find(|node| self.is_member(**node, &before.failures, before.sites));
        first.is_some_and(|node| self.is_member(*node, damage, side))
    }

    /// Returns the side that receives the quorum device's votes, or the empty set if no side does.
    fn side_chosen_by_device(&self, damage: &FailureState, live: SiteMask) -> SiteMask {
        let Some(device) = &self.settings.device else { return 0 };
        let (members, reach) =
            (self.member_counts.surviving(damage), damage.directly_reachable(self.site_by_node[device.node]));
        let rank = |side: &SiteMask| {
            let preferred =
                device.tie_break_order.iter().position(|node| self.is_member(*node, damage, *side));
            (members.sum(*side), members.sum(side & reach), usize::MAX - preferred.unwrap_or(usize::MAX))
        };
        damage.connected_components(live).filter(|side| side & reach != 0).max_by_key(rank).unwrap_or(0)
    }

    fn wins_tie(
        &self,
        tally: QuorumCount,
        history: &MembershipHistory,
        damage: &FailureState,
        side: SiteMask,
    ) -> bool {
        let Some(nodes) = self.settings.tie_breakers.as_ref().filter(|_| tally.available == tally.total / 2)
        else {
            return false;
        };
        let before = self.member_counts.surviving(&history.previous.failures).sum(history.previous.sites);
        // The departed members might form a majority on their own.
        let gone = before.saturating_sub(self.member_counts.surviving(damage).sum(side));
        let among =
            if self.settings.has_explicit_tie_breakers { &history.previous } else { &history.last_majority };
        gone < tally.required && self.contains_tie_breaker(nodes, among, damage, side)
    }

    /// Determines which of the `eligible` sides are quorate after a membership change.
    fn evaluate_sides(
        &self,
        damage: &FailureState,
        eligible: SiteMask,
        history: &MembershipHistory,
    ) -> RuleEvaluation {
        let (left, present) = (self.member_votes.surviving(damage), self.member_counts.surviving(damage));
        let live = present.live_sites;
        let (chosen, device) =
            (self.side_chosen_by_device(damage, live), self.device_votes.surviving(damage).total());
        let mut finding = RuleEvaluation::unavailable(self.tally(0, history.expected_votes, 0), votes_clause);
        for side in damage.connected_components(live).filter(|side| side & eligible != 0) {
            let extra = if side == chosen { device } else { 0 };
            let members = present.sum(side);
            let tally = self.tally(left.sum(side) + extra, history.expected_votes, members);
            let is_tie_won = !tally.is_met() && self.wins_tie(tally, history, damage, side);
            if tally.is_met() || is_tie_won {
                let clause: ClauseFormatter = match (is_tie_won, extra) {
                    (true, _) => describe_tie_break,
                    (false, 0) => votes_clause,
                    (false, _) => describe_votes_with_device,
                };
                let needs_device =
                    extra > 0 && !self.tally(left.sum(side), history.expected_votes, members).is_met();
                let device = self.settings.device.as_ref().filter(|_| needs_device);
                let quorate = device
                    .map_or(side, |device| side & damage.directly_reachable(self.site_by_node[device.node]));
                let others = finding.available_sites;
                finding = RuleEvaluation::available_at(tally, clause, quorate | others, live);
                if others != 0 {
                    finding.verdict = AvailabilityVerdict::SplitBrain;
                    if self.settings.two_node && self.member_counts.total > 2 {
                        finding.explanation = describe_two_node_quorum;
                    }
                } else if iter_sites(side).any(|place| side & !damage.directly_reachable(place) != 0) {
                    finding.verdict = AvailabilityVerdict::Undetermined;
                }
            } else if finding.available_sites == 0 && tally.available > finding.tally.available {
                finding.tally = tally;
            }
        }
        finding
    }

    fn record_membership(
        &self,
        history: &mut MembershipHistory,
        damage: &FailureState,
        finding: &RuleEvaluation,
    ) {
        let now = Membership { failures: damage.clone(), sites: finding.available_sites };
        let members = self.member_counts.surviving(damage).sum(now.sites);
        let has_shrunk =
            members < self.member_counts.surviving(&history.previous.failures).sum(history.previous.sites);
        // After a tie, the `last_man_standing` timer runs only on the side with the lowest ID.
        let recounts = self.settings.last_man_standing
            && has_shrunk
            && (finding.tally.is_met()
                || self.contains_tie_breaker(
                    &self.nodes_in_id_order,
                    &history.last_majority,
                    damage,
                    now.sites,
                ));
        if recounts {
            history.expected_votes = members;
        }
        if recounts || finding.tally.is_met() {
            history.last_majority = now.clone();
        }
        history.previous = now;
    }
}

fn describe_tie_break(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(who, text!("{who} has {have} of {all} votes and includes the tie-breaker node"))
}

fn describe_votes_with_device(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(
        who,
        text!("{who} has {have} of {all} votes, including the quorum device, and needs {need}"),
    )
}

fn describe_two_node_quorum(who: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("{who} is quorate, because with two_node a side of one or two nodes needs only 1 vote", who)
}

fn describe_wait_for_all(
    _: LocalizedText,
    QuorumCount { available: have, total: all, .. }: QuorumCount,
) -> LocalizedText {
    words!(
        "wait_for_all requires all {all} votes before the first quorum, but the cluster has seen only {have}",
        have,
        all
    )
}

impl AvailabilityRule for CorosyncRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        let (mut damage, expected_votes) = (FailureState::default(), self.settings.expected_votes);
        let all = Membership { failures: FailureState::default(), sites: SiteMask::MAX };
        let mut history = MembershipHistory { expected_votes, previous: all.clone(), last_majority: all };
        let mut finding = self.evaluate_sides(&damage, SiteMask::MAX, &history);
        if self.settings.wait_for_all && finding.tally.available + self.down_node_votes < expected_votes {
            return RuleEvaluation::unavailable(
                QuorumCount { required: expected_votes, ..finding.tally },
                describe_wait_for_all,
            );
        }
        // A side that has lost its quorum can regain it only if `wait_for_all` is off, and either the quorum device
        // switches to that side or the side shrinks to two nodes.
        let can_regain_quorum =
            (self.settings.device.is_some() || self.settings.two_node) && !self.settings.wait_for_all;
        let mut is_undetermined = false;
        for step in steps {
            if finding.available_sites == 0 && !can_regain_quorum {
                break;
            }
            if self.depends_on_failure_order() {
                is_undetermined |= finding.verdict == AvailabilityVerdict::Undetermined;
                self.record_membership(&mut history, &damage, &finding);
            }
            damage.apply_step(step);
            finding = self.evaluate_sides(
                &damage,
                if can_regain_quorum { SiteMask::MAX } else { finding.available_sites },
                &history,
            );
        }
        if is_undetermined && finding.verdict.accepts_writes() {
            finding.verdict = AvailabilityVerdict::Undetermined;
        }
        finding
    }

    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        let heaviest = self.member_votes.heaviest_first();
        let tie_breakers = self.settings.tie_breakers.iter().flatten().copied();
        let special = tie_breakers
            .filter(|node| self.member_counts.weight_of(*node) > 0)
            .take(1)
            .chain(self.device_votes.heaviest_first());
        let after = |first| {
            [first].into_iter().chain(heaviest.iter().copied().filter(|node| *node != first)).collect()
        };
        special.map(after).chain([heaviest.clone(), self.member_counts.heaviest_first()]).collect()
    }

    fn durability_caveat(&self) -> Option<LocalizedText> {
        Some(words!(
            "corosync stores no data. Durability depends on the services that use it and on fencing."
        ))
    }

    fn describe(&self) -> LocalizedText {
        let QuorumCount { total: all, required: need, .. } =
            self.tally(0, self.settings.expected_votes, self.member_counts.total);
        let text = match self.settings.tie_breakers {
            Some(_) => text!(
                "corosync needs {need} of {all} votes, or half of the votes including the tie-breaker node."
            ),
            None if self.settings.two_node && self.member_counts.total > 2 => text!(
                "corosync needs {need} of {all} votes. However, with two_node, a side of one or two nodes needs only 1 vote."
            ),
            None => text!("corosync needs {need} of {all} votes."),
        };
        LocalizedText::with(&text, &[("need", &need), ("all", &all)])
    }

    fn notes(&self, _: &Cluster) -> Vec<LocalizedText> {
        let VotequorumSettings {
            wait_for_all,
            last_man_standing,
            last_man_standing_window_ms: window_ms,
            ..
        } = self.settings;
        let mut notes = self.settings.notes.clone();
        if wait_for_all {
            notes.push(words!(
                "With wait_for_all, a starting cluster is not quorate until all nodes have been up at the same time."
            ));
        }
        if last_man_standing {
            notes.push(words!(
                "With last_man_standing, the results for successive failures apply if the failures are more than {window_ms} ms apart.",
                window_ms
            ));
        }
        notes
    }

    fn depends_on_failure_order(&self) -> bool {
        self.settings.last_man_standing || self.settings.tie_breakers.is_some()
    }

    fn depends_on_node_identity(&self) -> bool {
        self.settings.tie_breakers.is_some()
    }

    fn relies_on_fencing(&self) -> bool {
        self.settings.two_node && self.member_counts.total >= 2
    }
}
