//! What the timing and the priorities mean for who leads.

use super::{ServiceState, StatusContext, StatusFacts, Suggestion};
use crate::model::{DEFAULT_PRIORITY, Lang, NodeId, NodeSet, Time, said};
use crate::wording::listed_with_and;

impl StatusContext<'_> {
    /// Returns the sentences about the timing, and about a leader that has fewer votes than another node.
    pub(super) fn describe_timing(&self, facts: &StatusFacts, lang: Lang) -> Vec<String> {
        let (scenario, at) = (self.scenario, self.frame.at);
        let has_changed =
            scenario.settings_changes.iter().any(|change| change.at <= at && !change.values.is_empty());
        let mut sentences =
            Vec::from_iter(scenario.describe_slow_heartbeat(at).map(|text| text.get(lang).to_owned()));
        if !sentences.is_empty()
            && facts.state == ServiceState::Serving
            && self.needless_elections_since_change() == 0
            && (at - self.last_change_time()).0 > 2 * scenario.main_timeout_at(at).0
        {
            sentences.push(said!(lang, "So far, the client’s writes keep resetting the timers."));
        }
        if has_changed {
            sentences.extend(self.lost_guarantee.map(|text| text.get(lang).to_owned()));
            let note = scenario.warning_about(&scenario.settings_at(at));
            sentences.extend(note.map(|note| note.sentence(lang).replace('`', "")));
        }
        let lighter = self.lighter_leader(facts);
        let preferred = self.preferred_leader(facts).filter(|_| lighter.is_none());
        sentences.extend(preferred.map(|leader| said!(lang, "{leader} has the highest priority.", leader)));
        sentences.extend(lighter.map(|(leader, heaviest, has_priority)| {
            let nodes = listed_with_and(heaviest, lang);
            match has_priority {
                true => said!(lang, "{leader} has fewer votes than {nodes}, but a higher priority.", leader, nodes),
                false => said!(lang, "{leader} leads with fewer votes than {nodes}, because weights count towards quorums and do not choose the leader.", leader, nodes),
            }
        }));
        sentences
    }

    /// Returns whether the heartbeat is too slow, and several working leaders have been deposed since the last change.
    pub(super) fn keeps_losing_leaders(&self, facts: &StatusFacts) -> bool {
        facts.faults.is_empty()
            && self.needless_elections_since_change() > 1
            && self.scenario.describe_slow_heartbeat(self.frame.at).is_some()
    }

    fn last_change_time(&self) -> Time {
        let times = self.scenario.settings_changes.iter().map(|change| change.at);
        times.filter(|at| *at <= self.frame.at).max().unwrap_or_default()
    }

    fn needless_elections_since_change(&self) -> u32 {
        let since = self.last_change_time();
        let needless = |event| self.elections.count_until(event).needless;
        needless(self.frame.event).saturating_sub(needless(self.run.trace().events_until(since)))
    }

    /// Suggests the timing of the start, if a change has made the heartbeat too slow.
    pub(super) fn suggest_timing_reset(&self) -> Option<Suggestion> {
        let is_slow = |at| self.scenario.describe_slow_heartbeat(at).is_some();
        (is_slow(self.frame.at) && !is_slow(Time(0))).then_some(Suggestion::ResetTiming)
    }

    /// Suggests a priority for the heaviest nodes, if a lighter one has won an election under the present weights.
    pub(super) fn suggest_priority(&self, facts: &StatusFacts) -> Option<Suggestion> {
        let (_, heaviest, has_priority) = self.lighter_leader(facts)?;
        let since =
            self.current_change().map_or(0, |current| self.run.trace().events_until(current.change.at));
        let has_won = self.elections.last_until(self.frame.event).is_some_and(|last| last.event > since);
        (has_won && !has_priority && self.scenario.entry.heeds.priorities)
            .then_some(Suggestion::Prefer(heaviest))
    }

    /// Returns the leader if it has the highest priority, and that is above the default.
    fn preferred_leader(&self, facts: &StatusFacts) -> Option<NodeId> {
        let priority = |node| self.run.plan().priority_at(node, self.frame.at);
        let highest =
            self.scenario.nodes().map(priority).max().filter(|highest| *highest > DEFAULT_PRIORITY)?;
        facts.leaders.iter().find(|leader| priority(*leader) == highest)
    }

    /// Returns the leader, the heaviest nodes that it is in contact with if they outweigh it, and whether it has a higher
    /// priority than they do. Returns `None` if one of them is about to take over because of its priority.
    fn lighter_leader(&self, facts: &StatusFacts) -> Option<(NodeId, NodeSet, bool)> {
        let is_settled = matches!(facts.state, ServiceState::Serving | ServiceState::Unconfirmed)
            && facts.leaders.len() == 1
            && self.summary.shards.len() == 1
            && self.has_votes();
        let leader = &self.frame.nodes[facts.leaders.iter().next().filter(|_| is_settled)?.index()];
        let peers = self.running_nodes(|node| {
            !leader.unreachable.contains(node.id)
                && !node.unreachable.contains(leader.id)
                && !self.scenario.arbiters.contains(node.id)
        });
        let most = peers
            .iter()
            .map(|node| self.frame.nodes[node.index()].weight)
            .max()
            .filter(|most| *most > leader.weight)?;
        let heaviest = peers.and(self.running_nodes(|node| node.weight == most));
        let priority = |node| self.run.plan().priority_at(node, self.frame.at);
        let theirs = heaviest.iter().map(priority).max()?;
        (theirs <= priority(leader.id)).then_some((leader.id, heaviest, theirs < priority(leader.id)))
    }
}
