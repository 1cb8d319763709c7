//! The availability rule for Cassandra and ScyllaDB. A request needs as many replicas as its consistency level
//! requires (`ConsistencyLevel.blockFor`).
//!
//! `NetworkTopologyStrategy` places a data centre's replicas on different racks, and reuses racks only if there are
//! too few. Results are for the worst token range that this placement allows, which usually exists when virtual
//! nodes are used. A client contacts a coordinator in its own data centre, which must reach the replicas directly.

use crate::scenario::{InputError, JsonCursor, LocalizedText, words};
use crate::survive::model::check::{invalid_value_error, node_list_error};
use crate::survive::model::document::read_u128;
use crate::survive::model::durability::DurabilityFix;
use crate::survive::model::failure_state::{
    FailureState, NO_SITE, NodeWeights, SITE_INDEX_COUNT, SiteMask, filter_sites, iter_sites,
};
use crate::survive::model::finding::{AvailabilityVerdict, ClauseFormatter, QuorumCount, RuleEvaluation};
use crate::survive::model::options::OptionReader;
use crate::survive::model::rule::AvailabilityRule;
use crate::survive::model::{Cluster, FailureStep, RACKS_MAX, System, phrases};
use serde_json::Value;

/// The consistency levels. The first is the default.
pub(in crate::survive) const CONSISTENCY_LEVELS: &[&str] =
    &["QUORUM", "LOCAL_QUORUM", "EACH_QUORUM", "ONE", "LOCAL_ONE", "TWO", "THREE", "ALL"];
const FACTOR_DEFAULT: u128 = 3;
const REPLICATION_FACTOR_MAX: u128 = 1_000;

/// The size of a set of nodes in one data centre, and the racks that it covers.
#[derive(Clone, Copy, Default)]
struct RackSpread {
    node_count: u32,
    /// One bit for each rack that contains one of the nodes.
    rack_mask: u64,
}

impl RackSpread {
    const fn with_node_in_rack(self, rack: u64) -> Self {
        Self { node_count: self.node_count + 1, rack_mask: self.rack_mask | rack }
    }
}

#[derive(Clone, Copy, Default)]
struct DataCentre {
    replication_factor: u128,
    started_nodes: RackSpread,
}

impl DataCentre {
    /// Returns the number of surviving replicas of the worst-affected token range.
    fn min_live_replicas(&self, down: RackSpread) -> u128 {
        let (placed, hit) =
            (self.started_nodes.node_count.min(self.replication_factor as u32), down.rack_mask.count_ones());
        let repeats = placed.saturating_sub(self.started_nodes.rack_mask.count_ones());
        (placed - placed.min(hit + repeats.min(down.node_count - hit))).into()
    }
}

struct CassandraRule {
    centres: [DataCentre; SITE_INDEX_COUNT],
    /// The data centres that should have replicas.
    replicated_sites: SiteMask,
    /// For each node, the site index of its data centre and a mask with only its rack's bit set.
    node_locations: Vec<(usize, u64)>,
    running_node_counts: NodeWeights,
    /// One of [`CONSISTENCY_LEVELS`].
    consistency_level: &'static str,
    system: System,
}

/// Returns the replication factor for each site index.
pub(in crate::survive) fn replication_factors(
    cluster: &Cluster,
) -> Result<[u128; SITE_INDEX_COUNT], InputError> {
    let mut factors = [0; SITE_INDEX_COUNT];
    let given =
        cluster.options.get("replication").map(|value| JsonCursor::with_path("options.replication", value));
    if let Some(place) = given.as_ref().filter(|place| place.satisfies(Value::is_object)) {
        let sites: Vec<&str> = cluster.sites.iter().map(String::as_str).collect();
        if cluster.nodes_at_site(None).next().is_some() {
            return Err(place.error(words!("a number, because some nodes have no site")));
        }
        let fields = place.read_fields(&sites)?;
        for (factor, site) in factors.iter_mut().zip(sites) {
            *factor = fields.get(site).map_or(Ok(0), |place| read_u128(&place, REPLICATION_FACTOR_MAX))?;
        }
    } else {
        let factor =
            given.as_ref().map_or(Ok(FACTOR_DEFAULT), |place| read_u128(place, REPLICATION_FACTOR_MAX))?;
        cluster.nodes.iter().for_each(|node| factors[node.site_index()] = factor);
    }
    if factors.iter().all(|factor| *factor == 0) {
        return Err(invalid_value_error(
            "options.replication",
            0,
            words!("1 or more in at least one data centre"),
        ));
    }
    Ok(factors)
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn AvailabilityRule>, InputError> {
    let consistency_level = OptionReader(cluster).choice("consistency")?;
    let mut centres = replication_factors(cluster)?
        .map(|replication_factor| DataCentre { replication_factor, ..DataCentre::default() });
    let (mut known, mut node_locations) = (Vec::new(), Vec::new());
    for node in &cluster.nodes {
        let (rack, centre) = ((node.site_index(), node.rack.as_str()), &mut centres[node.site_index()]);
        let index = known.iter().position(|other| *other == rack).unwrap_or(known.len());
        if index == RACKS_MAX {
            let expected = words!("a list with at most {RACKS_MAX} racks", RACKS_MAX);
            return Err(node_list_error(expected, cluster.racks().len().max(RACKS_MAX + 1)));
        }
        if index == known.len() {
            known.push(rack);
        }
        // A node that never started has no tokens.
        if node.started {
            centre.started_nodes = centre.started_nodes.with_node_in_rack(1 << index);
        }
        node_locations.push((node.site_index(), 1 << index));
    }
    let replicated_sites =
        filter_sites((1 << SITE_INDEX_COUNT) - 1, |place| centres[place].replication_factor > 0);
    let running_node_counts = NodeWeights::from_predicate(cluster, |_| true);
    Ok(Box::new(CassandraRule {
        centres,
        replicated_sites,
        node_locations,
        running_node_counts,
        consistency_level,
        system: cluster.system,
    }))
}

impl CassandraRule {
    /// Counts the surviving replicas of the worst-affected token range in each data centre.
    fn live_replicas_by_site(&self, failures: &FailureState) -> [u128; SITE_INDEX_COUNT] {
        let mut down = [RackSpread::default(); SITE_INDEX_COUNT];
        for node in failures.failed_nodes.iter().filter(|node| {
            **node < self.node_locations.len() && self.running_node_counts.weight_of(**node) > 0
        }) {
            let (place, rack) = self.node_locations[*node];
            down[place] = down[place].with_node_in_rack(rack);
        }
        let mut replicas = [0; SITE_INDEX_COUNT];
        for place in iter_sites(self.replicated_sites & !failures.failed_sites) {
            replicas[place] = self.centres[place].min_live_replicas(down[place]);
        }
        replicas
    }

    /// Counts the available and required replicas for a client at site `place` that can reach the sites in `reach`.
    fn count_replicas_for_client(
        &self,
        replicas: &[u128; SITE_INDEX_COUNT],
        place: usize,
        reach: SiteMask,
    ) -> QuorumCount {
        let reached = |place: usize| if reach >> place & 1 == 1 { replicas[place] } else { 0 };
        let local =
            |place: usize| QuorumCount::majority(reached(place), self.centres[place].replication_factor);
        let global = || {
            let all =
                iter_sites(self.replicated_sites).map(|place| self.centres[place].replication_factor).sum();
            QuorumCount::majority(iter_sites(self.replicated_sites).map(reached).sum(), all)
        };
        match self.consistency_level {
            "ONE" => QuorumCount { required: 1, ..global() },
            "TWO" => QuorumCount { required: 2, ..global() },
            "THREE" => QuorumCount { required: 3, ..global() },
            "ALL" => QuorumCount { required: global().total, ..global() },
            "LOCAL_ONE" => QuorumCount { required: 1, ..local(place) },
            "LOCAL_QUORUM" => local(place),
            "EACH_QUORUM" => iter_sites(self.replicated_sites)
                .map(local)
                .min_by_key(|own| own.margin())
                .unwrap_or_default(),
            _ => global(),
        }
    }

    fn is_local_level(&self) -> bool {
        self.consistency_level.starts_with("LOCAL_")
    }

    /// Selects from `nodes` those whose failures each remove another replica from a data centre's worst token range.
    fn replicas_of_worst_range(&self, place: usize, nodes: Vec<usize>) -> Vec<usize> {
        let centre = &self.centres[place];
        let (mut down, mut order) = (RackSpread::default(), Vec::new());
        for node in nodes.into_iter().filter(|node| self.node_locations[*node].0 == place) {
            let further = down.with_node_in_rack(self.node_locations[node].1);
            if centre.min_live_replicas(further) < centre.min_live_replicas(down) {
                down = further;
                order.push(node);
            }
        }
        order
    }
}

fn token_range_clause(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(
        who,
        text!("{who} has {have} of {all} replicas of the worst-affected token range and needs {need}"),
    )
}

fn worst_data_centre_clause(who: LocalizedText, tally: QuorumCount) -> LocalizedText {
    tally.fill_template(
        who,
        text!("{who} has {have} of {all} replicas in the worst-affected data centre and needs {need}"),
    )
}

impl AvailabilityRule for CassandraRule {
    fn evaluate(&self, steps: &[FailureStep]) -> RuleEvaluation {
        let failures = FailureState::from_steps(steps);
        let (up, is_local) = (self.live_replicas_by_site(&failures), self.is_local_level());
        let explanation: ClauseFormatter = if self.consistency_level == "EACH_QUORUM" {
            worst_data_centre_clause
        } else {
            token_range_clause
        };
        // Clients do not use a local consistency level in a data centre without replicas.
        let clients = self.running_node_counts.surviving(&failures).live_sites
            & if is_local { self.replicated_sites } else { SiteMask::MAX };
        // At a non-local level, clients that reach the same sites get the same count.
        let (mut tallies, mut last) = ([QuorumCount::default(); SITE_INDEX_COUNT], None);
        for place in iter_sites(clients) {
            let same = last.filter(|last| {
                !is_local && failures.directly_reachable(*last) == failures.directly_reachable(place)
            });
            tallies[place] = same.map_or_else(
                || self.count_replicas_for_client(&up, place, failures.directly_reachable(place)),
                |last| tallies[last],
            );
            last = Some(place);
        }
        let tally = |place: usize| tallies[place];
        let served = filter_sites(clients, |place| tally(place).is_met());
        let worst = |places| iter_sites(places).min_by_key(|place| tally(*place).margin());
        match (worst(served), worst(clients & !served)) {
            (Some(_), Some(place)) if is_local => RuleEvaluation {
                verdict: AvailabilityVerdict::DependsOnClientSite,
                tally: tally(place),
                explanation,
                available_sites: served,
                viewpoint_site: Some(place),
            },
            (Some(place), _) => RuleEvaluation {
                viewpoint_site: is_local.then_some(place),
                ..RuleEvaluation::available_at(tally(place), explanation, served, clients)
            },
            (None, _) => {
                let best = iter_sites(clients).map(tally).max_by_key(|tally| tally.margin());
                let nobody = || {
                    self.count_replicas_for_client(
                        &up,
                        iter_sites(self.replicated_sites).next().unwrap_or(NO_SITE),
                        0,
                    )
                };
                RuleEvaluation::unavailable(best.unwrap_or_else(nobody), explanation)
            }
        }
    }

    fn lost_write_holders(&self, steps: &[FailureStep]) -> Option<Vec<usize>> {
        // If a majority survives, overall or in each data centre, it overlaps the majority that stored the write.
        let is_weak = !matches!(self.consistency_level, "QUORUM" | "EACH_QUORUM" | "ALL");
        let last = steps.last().filter(|last| is_weak && !last.clean)?;
        let failures = FailureState::from_steps(std::slice::from_ref(last));
        let mut lost = failures.failed_nodes.clone();
        if failures.failed_sites != 0 {
            lost = (0..self.node_locations.len())
                .filter(|node| failures.is_failed(*node, self.node_locations[*node].0))
                .collect();
        }
        lost.retain(|node| {
            *node < self.node_locations.len() && self.running_node_counts.weight_of(*node) > 0
        });
        let enough = |place, nodes: Vec<usize>| {
            nodes
                .get(..self.count_replicas_for_client(&[0; SITE_INDEX_COUNT], place, 0).required as usize)
                .map(<[usize]>::to_vec)
        };
        let mut ranges = iter_sites(self.replicated_sites)
            .map(|place| (place, self.replicas_of_worst_range(place, lost.clone())));
        let holders = match self.is_local_level() {
            true => ranges.find_map(|(place, nodes)| enough(place, nodes)),
            false => enough(NO_SITE, ranges.flat_map(|(_, nodes)| nodes).collect()),
        };
        holders.filter(|_| self.evaluate(steps).verdict != AvailabilityVerdict::Unavailable)
    }

    fn describe_loss_window(&self, _: &[FailureStep]) -> Option<LocalizedText> {
        Some(words!("The write is permanently lost unless a disk that contains it is recovered."))
    }

    fn durability_fix(&self) -> Option<DurabilityFix> {
        Some(DurabilityFix::wait_for_replicas(vec![("consistency", "QUORUM".into())]))
    }

    fn worst_failure_orders(&self) -> Vec<Vec<usize>> {
        let order = |place| self.replicas_of_worst_range(place, self.running_node_counts.heaviest_first());
        let orders: Vec<Vec<usize>> = iter_sites(self.replicated_sites).map(order).collect();
        let from = |first| [orders[first..].concat(), orders[..first].concat()].concat();
        (0..orders.len()).map(from).collect()
    }

    fn describe(&self) -> LocalizedText {
        let (level, system) = (self.consistency_level, self.system.name());
        let of = |place: usize| {
            let QuorumCount { total: all, required: need, .. } = match self.consistency_level == "EACH_QUORUM"
            {
                true => QuorumCount::majority(0, self.centres[place].replication_factor),
                false => self.count_replicas_for_client(&[0; SITE_INDEX_COUNT], place, 0),
            };
            words!("{need} of {all}", need, all)
        };
        let mut counts: Vec<LocalizedText> = iter_sites(self.replicated_sites).map(of).collect();
        if counts.iter().all(|count| *count == counts[0]) {
            counts.truncate(1);
        }
        let counts = phrases::join_with_and(counts);
        let text = match level {
            "EACH_QUORUM" => text!("At {level}, {system} needs {counts} replicas in each data centre."),
            _ if !self.is_local_level() => text!("At {level}, {system} needs {counts} replicas."),
            _ => text!("At {level}, {system} needs {counts} replicas in the client's data centre."),
        };
        LocalizedText::with(&text, &[("level", &level), ("system", &system), ("counts", &counts)])
    }

    fn notes(&self, cluster: &Cluster) -> Vec<LocalizedText> {
        let mut notes = vec![words!(
            "The results apply to the worst-affected token range that the rack layout allows. Other ranges may stay available."
        )];
        if self.system == System::ScyllaDb {
            notes.push(words!(
                "Schema and topology changes need a majority of ScyllaDB's Raft voters, regardless of the consistency level."
            ));
            if self.consistency_level == "EACH_QUORUM" {
                notes.push(words!(
                    "ScyllaDB supports EACH_QUORUM only for writes. Reads must use another consistency level."
                ));
            }
        }
        if cluster.sites.len() > 2 && !self.is_local_level() {
            notes.push(words!(
                "Replicas behind a failed link still appear to be up, because gossip passes through a third site. A read sent to them may time out even if enough other replicas are reachable."
            ));
        }
        if !cluster.options.contains_key("replication") {
            notes.push(words!(
                "`replication` is not set, so each data centre is assumed to have {FACTOR_DEFAULT} replicas.",
                FACTOR_DEFAULT
            ));
        }
        for (
            place,
            DataCentre {
                replication_factor: factor,
                started_nodes: RackSpread { node_count: nodes, .. },
                ..
            },
        ) in self.centres.iter().enumerate()
        {
            let site = cluster
                .sites
                .get(place)
                .map_or_else(|| words!("The cluster"), |site| phrases::untranslated(site));
            if *factor > u128::from(*nodes) {
                notes.push(words!(
                    "{site} has enough nodes for only {nodes} of its {factor} replicas, but the consistency level counts all {factor}. Each site is a data centre. Use `rack` for zones within a data centre.",
                    site,
                    nodes,
                    factor
                ));
            } else if *factor == 0 && *nodes > 0 {
                notes.push(words!("{site} has no replicas.", site));
            }
        }
        notes
    }
}
