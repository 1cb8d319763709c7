//! What the weights buy at the playhead: the time of a write, the crashes left to survive, and the region that writes
//! wait for.

use super::StatusContext;
use super::changes::current_change;
use super::facts::EXAMINED_REQUESTS_MAX;
use crate::model::{NodeId, NodeSet, Op, Site, Span, Time};
use crate::quorum::WEIGHT_MAX;
use crate::scenario::Parameter;
use crate::sim::ReconfigurationMethod;
use crate::verdict::{Connectivity, RequestSummary};
use crate::view::weights_matter;

/// Changes that follow each other within this time are compared with the cluster before the first of them.
const SERIES_GAP_MAX: Span = Span::ms(500);

/// The two figures that the sandbox compares before and after a change.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LiveFigures {
    /// The time from request to reply of the last successful write.
    pub write_time: Option<Span>,
    /// How many more nodes may crash, whichever they are, and still leave a quorum. It is `None` if there is no quorum, or
    /// if votes alone do not determine the number.
    pub spare_crashes: Option<u32>,
    /// The only node whose crash would stop the cluster, if there is exactly one.
    pub essential_node: Option<NodeId>,
}

/// Where the quorum of a write comes from, in a cluster with several sites. Sites are given by index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct WriteRoute {
    /// The site of the node that handles the writes.
    pub home: usize,
    /// The site of the node that answers the client. It forwards the writes if it is not in the home site.
    pub entry: usize,
    /// The farthest site that a quorum needs, or `None` if the home site is enough.
    pub waits_for: Option<usize>,
    /// Whether the other sites have no quorum without the home site.
    pub is_home_essential: bool,
    /// The lowest weight for the home site's nodes that would make it enough, if it is not.
    pub helpful_weight: Option<u8>,
}

impl StatusContext<'_> {
    pub(super) fn has_votes(&self) -> bool {
        let spec = self.run.spec();
        weights_matter(spec, self.layout) && !spec.phases.is_empty() && self.scenario.quorums.is_none()
    }

    /// Returns the node that answered the last successful write before `at`, and how long that write took.
    pub(super) fn last_write(&self, at: Time) -> Option<(NodeId, Span)> {
        let operations = self.run.history().operations();
        let sent = operations[..operations.partition_point(|one| one.called <= at)].iter().rev();
        let writes = sent.take(EXAMINED_REQUESTS_MAX).map(RequestSummary::of).filter(|request| {
            request.is_write()
                && !matches!(request.operation.command.op, Op::Reweigh { .. })
                && request.succeeded_at().is_some_and(|end| end <= at)
        });
        let last = writes.max_by_key(RequestSummary::succeeded_at)?.operation;
        last.returned.map(|(end, node, _)| (node, end - last.called))
    }

    pub(super) fn figures(&self, connectivity: &Connectivity<'_>, at: Time) -> LiveFigures {
        let is_countable = self.has_votes() && self.scenario.twins.is_empty();
        let count = |connectivity: &Connectivity<'_>| connectivity.spare_crashes(&self.summary.shards);
        let spare_crashes = is_countable.then(|| match current_change(self.scenario, self.run, at) {
            // Nodes that still use the old weights will not do so for long.
            Some(current) if current.change.by == ReconfigurationMethod::Log => count(connectivity).min(
                count(&connectivity.clone().with_rule(&self.run.plan().changes.get(current.index)?.rule)),
            ),
            Some(_) | None => count(connectivity),
        });
        let running = self.running_nodes(|_| spare_crashes == Some(Some(0)));
        let mut essential = running.iter().filter(|node| {
            !connectivity.survives_with(running.minus(NodeSet::only(*node)), &self.summary.shards)
        });
        LiveFigures {
            essential_node: essential.next().filter(|_| essential.next().is_none()),
            write_time: self.last_write(at).map(|(_, time)| time),
            spare_crashes: spare_crashes.flatten(),
        }
    }

    /// Returns the time just before the latest changes of weights or network conditions. Returns `None` if there has
    /// been another fault or repair since, because the comparison would then mix their effects.
    pub(super) fn time_before_changes(&self) -> Option<Time> {
        let mut actions = Vec::from_iter(self.scenario.changes.iter().map(|change| (change.at, true)));
        for fault in self.run.faults() {
            let is_condition = fault.kind.degrades_links();
            actions
                .extend([Some(fault.from), fault.until].into_iter().flatten().map(|at| (at, is_condition)));
        }
        actions.retain(|(at, _)| *at <= self.frame.at);
        actions.sort_by_cached_key(|(at, _)| at.0);
        let changes = actions.into_iter().rev().map_while(|(at, is_change)| is_change.then_some(at));
        let first = changes.reduce(|later, at| if later - at <= SERIES_GAP_MAX { at } else { later })?;
        first.0.checked_sub(1).map(Time)
    }

    pub(super) fn figures_at(&self, at: Time) -> LiveFigures {
        self.figures(&Connectivity::at_time(self.run, self.needs_leader(), at), at)
    }

    /// Returns the sites that writes depend on. The quorum is gathered by the leader, or else by the node that the client
    /// asks. A Byzantine protocol without a leader has no such node, because its proposers take turns.
    pub(super) fn write_route(
        &self,
        connectivity: &Connectivity<'_>,
        leaders: NodeSet,
    ) -> Option<WriteRoute> {
        let sites = &self.scenario.sites;
        let (asked, time) = self.last_write(self.frame.at).filter(|_| {
            self.has_votes() && !self.scenario.latencies.is_empty() && self.summary.shards.len() == 1
        })?;
        let node = leaders.iter().next().or(self.run.spec().byzantine.is_none().then_some(asked))?;
        let site_of = |node| sites.iter().position(|site| site.nodes.contains(node));
        let (home, entry) = (site_of(node)?, site_of(asked)?);
        let round_trip =
            |site: &Site| Some(2 * self.run.plan().link_delay(node, site.nodes.iter().next()?).bounds().0.0);
        let others = sites.iter().enumerate().filter(|(index, _)| *index != home);
        let mut others = Vec::from_iter(others.filter_map(|(index, site)| Some((round_trip(site)?, index))));
        others.sort_by_cached_key(|(us, _)| *us);
        let mut used = sites[home].nodes;
        let is_home_essential = !connectivity
            .survives_with(NodeSet::full(self.frame.nodes.len()).minus(used), &self.summary.shards);
        if connectivity.can_write_within(node, used) {
            return Some(WriteRoute {
                home,
                entry,
                waits_for: None,
                is_home_essential,
                helpful_weight: None,
            });
        }
        let (us, farthest) = others.iter().find(|(_, index)| {
            used = used.or(sites[*index].nodes);
            connectivity.can_write_within(node, used)
        })?;
        let helpful_weight = self.helpful_weight(sites[home].nodes.and(connectivity.reach_of(node)));
        // A write that was faster shows that the protocol does not need this quorum.
        (time.0 >= *us).then_some(WriteRoute {
            home,
            entry,
            waits_for: Some(*farthest),
            is_home_essential,
            helpful_weight,
        })
    }

    /// Returns the lowest weight to which `nodes` must be raised to be a quorum in every phase.
    fn helpful_weight(&self, nodes: NodeSet) -> Option<u8> {
        let rule = self.frame.nodes[nodes.iter().next()?.index()].rule.as_ref().unwrap_or(self.run.rule());
        let mut scenario = self.scenario.starting_with(rule);
        (2..=WEIGHT_MAX).find(|weight| {
            for node in nodes.iter() {
                let raised = (*weight).max(scenario.weights[node.index()]);
                scenario = Parameter::Weight(node).with(&scenario, raised.into()).expect("the node exists");
            }
            let votes = scenario.votes();
            (0..votes.phases()).all(|phase| votes.is_quorum(phase, nodes))
        })
    }
}
