//! Galera's quorum rule. A component is primary if twice its weight, plus the weight of the nodes that left
//! cleanly, exceeds the weight of the last primary component (`gcomm::pc::Proto::have_quorum`).
//!
//! A node relays messages between two nodes whose link has failed, so a component need not be fully connected.

use crate::scenario::{InputError, LocalizedText, words};
use crate::survive::model::failure_state::{FailureState, NodeWeights, SiteMask};
use crate::survive::model::finding::{AvailabilityVerdict, ClauseFormatter, QuorumCount, RuleEvaluation};
use crate::survive::model::rule::{AvailabilityRule, describe_no_started_voter};
use crate::survive::model::{Cluster, FailureStep, Member};

struct GaleraRule {
    weights: NodeWeights,
    node_counts: NodeWeights,
    data_node_counts: NodeWeights,
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn AvailabilityRule>, InputError> {
    Ok(Box::new(GaleraRule {
        weights: NodeWeights::new(cluster, Member::effective_votes),
        node_counts: NodeWeights::from_predicate(cluster, |_| true),
        data_node_counts: NodeWeights::from_predicate(cluster, |node| !node.arbiter),
    }))
}

impl GaleraRule {
    /// Returns the weight tally of the initial primary component, which excludes nodes that never started.
    fn initial_tally(&self) -> QuorumCount {
        let all = self.weights.surviving(&FailureState::default()).total();
        QuorumCount::majority(all, all)
    }
}

fn describe_votes_after_crash(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(
        who,
        text!("{who} has {have} of the last primary component's {all} votes and needs {need}"),
    )
}

fn describe_votes_after_shutdown(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    if tally.total == 0 {
        return words!(
            "All voting nodes have shut down cleanly, so an operator must bootstrap a new primary component"
        );
    }
    tally.fill_template(
        who,
        text!(
            "{who} has {have} of the {all} votes that still count after the clean shutdown and needs {need}"
        ),
    )
}

fn describe_no_data_node(_: LocalizedText, _: QuorumCount) -> LocalizedText {
    words!("No data node remains in the primary component")
}

impl AvailabilityRule for GaleraRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        let mut damage = FailureState::default();
        let (mut primary, mut tally): (SiteMask, _) =
            (self.node_counts.surviving(&damage).live_sites, self.initial_tally());
        let mut clause: ClauseFormatter = describe_votes_after_crash;
        let mut needs_multiple_relays = false;
        for step in steps {
            if !tally.is_met() {
                break;
            }
            damage.apply_step(step);
            let (left, live) =
                (self.weights.surviving(&damage), self.node_counts.surviving(&damage).live_sites);
            // Galera's condition on weights, 2 × present + departed > previous, is equivalent to a majority of
            // previous − departed, where “departed” counts the nodes that left cleanly.
            let counted = if step.clean { left.sum(primary) } else { tally.available };
            primary =
                damage.connected_components(primary & live).max_by_key(|side| left.sum(*side)).unwrap_or(0);
            tally = QuorumCount::majority(left.sum(primary), counted);
            clause = if step.clean { describe_votes_after_shutdown } else { describe_votes_after_crash };
            let relayed = |place| damage.expand_one_hop(damage.directly_reachable(place) & primary, primary);
            needs_multiple_relays |=
                damage.representative_sites(primary).any(|place| relayed(place) != primary);
        }
        let data = self.data_node_counts.surviving(&damage).live_sites;
        match tally.is_met() {
            false => RuleEvaluation::unavailable(tally, clause),
            true if primary & data == 0 => RuleEvaluation::unavailable(tally, describe_no_data_node),
            true if needs_multiple_relays => RuleEvaluation {
                verdict: AvailabilityVerdict::Undetermined,
                ..RuleEvaluation::unavailable(tally, clause)
            },
            true => RuleEvaluation::available_at(tally, clause, primary, data),
        }
    }

    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        vec![self.weights.heaviest_first(), self.data_node_counts.heaviest_first()]
    }

    fn describe(&self) -> LocalizedText {
        let QuorumCount { total: all, required: need, .. } = self.initial_tally();
        if all == 0 {
            return describe_no_started_voter();
        }
        words!(
            "Galera needs more than half of the last primary component's weight, initially {need} of {all}.",
            need,
            all
        )
    }

    fn notes(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        let mut notes = vec![
            words!("A non-primary component also rejects reads, unless `wsrep_dirty_reads` is enabled."),
            words!(
                "After the primary component is lost, either all of its members must return or an operator must bootstrap a new one. Returning after a crash requires `pc.recovery`, which is enabled by default. The simulation recovers as soon as a majority returns."
            ),
        ];
        if cluster.sites.len() > 2 {
            notes.push(words!("If the link between two sites fails, a third site relays their messages."));
        }
        notes
    }

    fn depends_on_failure_order(&self) -> bool {
        true
    }
}
