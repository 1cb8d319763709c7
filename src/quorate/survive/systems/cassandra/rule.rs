//! The availability rule for Cassandra and ScyllaDB. A request needs as many replicas as its consistency level
//! requires (`ConsistencyLevel.blockFor`).
//!
//! `NetworkTopologyStrategy` places a data centre's replicas on different racks, and reuses racks only if there are
//! too few. Results are for the worst token range that this placement allows, which usually exists when virtual
//! nodes are used. A client contacts a coordinator in its own data centre, which must reach the replicas directly.

use crate::scenario::{Place, Refusal, Words, words};
use crate::survive::model::check::{refusal, wrong_nodes};
use crate::survive::model::damage::{Damage, NOWHERE, PLACES, Places, Weights, each, such};
use crate::survive::model::document::whole;
use crate::survive::model::durability::Remedy;
use crate::survive::model::finding::{Clause, Finding, Tally, Verdict};
use crate::survive::model::options::Options;
use crate::survive::model::rule::Rule;
use crate::survive::model::{Cluster, RACKS_MAX, Step, System, phrases};
use serde_json::Value;

/// The consistency levels. The first is the default.
pub(in crate::survive) const LEVELS: &[&str] =
    &["QUORUM", "LOCAL_QUORUM", "EACH_QUORUM", "ONE", "LOCAL_ONE", "TWO", "THREE", "ALL"];
const FACTOR_DEFAULT: u128 = 3;
const FACTOR_MAX: u128 = 1_000;

/// The size of a set of nodes in one data centre, and the racks that it covers.
#[derive(Clone, Copy, Default)]
struct Nodes {
    nodes: u32,
    /// One bit for each rack that contains one of the nodes.
    racks: u64,
}

impl Nodes {
    const fn with(self, rack: u64) -> Self {
        Self { nodes: self.nodes + 1, racks: self.racks | rack }
    }
}

#[derive(Clone, Copy, Default)]
struct DataCentre {
    factor: u128,
    all: Nodes,
}

impl DataCentre {
    /// Returns the number of surviving replicas of the worst-affected token range.
    fn replicas(&self, down: Nodes) -> u128 {
        let (placed, hit) = (self.all.nodes.min(self.factor as u32), down.racks.count_ones());
        let repeats = placed.saturating_sub(self.all.racks.count_ones());
        (placed - placed.min(hit + repeats.min(down.nodes - hit))).into()
    }
}

struct Cassandra {
    centres: [DataCentre; PLACES],
    /// The data centres that should have replicas.
    replicated: Places,
    /// For each node, the site index of its data centre and a mask with only its rack's bit set.
    racks: Vec<(usize, u64)>,
    nodes: Weights,
    /// One of [`CONSISTENCY_LEVELS`].
    level: &'static str,
    system: System,
}

/// Returns the replication factor for each site index.
pub(in crate::survive) fn factors(cluster: &Cluster) -> Result<[u128; PLACES], Refusal> {
    let mut factors = [0; PLACES];
    let given = cluster.options.get("replication").map(|value| Place::named("options.replication", value));
    if let Some(place) = given.as_ref().filter(|place| place.is(Value::is_object)) {
        let sites: Vec<&str> = cluster.sites.iter().map(String::as_str).collect();
        if cluster.at(None).next().is_some() {
            return Err(place.refuse(words!("a number, because some nodes have no site")));
        }
        let fields = place.fields(&sites)?;
        for (factor, site) in factors.iter_mut().zip(sites) {
            *factor = fields.get(site).map_or(Ok(0), |place| whole(&place, FACTOR_MAX))?;
        }
    } else {
        let factor = given.as_ref().map_or(Ok(FACTOR_DEFAULT), |place| whole(place, FACTOR_MAX))?;
        cluster.nodes.iter().for_each(|node| factors[node.place()] = factor);
    }
    if factors.iter().all(|factor| *factor == 0) {
        return Err(refusal("options.replication", 0, words!("1 or more in at least one data centre")));
    }
    Ok(factors)
}

pub(super) fn new(cluster: &Cluster) -> Result<Box<dyn Rule>, Refusal> {
    let level = Options(cluster).choice("consistency")?;
    let mut centres = factors(cluster)?.map(|factor| DataCentre { factor, ..DataCentre::default() });
    let (mut known, mut racks) = (Vec::new(), Vec::new());
    for node in &cluster.nodes {
        let (rack, centre) = ((node.place(), node.rack.as_str()), &mut centres[node.place()]);
        let index = known.iter().position(|other| *other == rack).unwrap_or(known.len());
        if index == RACKS_MAX {
            let expected = words!("a list with at most {RACKS_MAX} racks", RACKS_MAX);
            return Err(wrong_nodes(expected, cluster.racks().len().max(RACKS_MAX + 1)));
        }
        if index == known.len() {
            known.push(rack);
        }
        // A node that never started has no tokens.
        if node.started {
            centre.all = centre.all.with(1 << index);
        }
        racks.push((node.place(), 1 << index));
    }
    let replicated = such((1 << PLACES) - 1, |place| centres[place].factor > 0);
    let nodes = Weights::count(cluster, |_| true);
    Ok(Box::new(Cassandra { centres, replicated, racks, nodes, level, system: cluster.system }))
}

impl Cassandra {
    /// Counts the surviving replicas of the worst-affected token range in each data centre.
    fn replicas(&self, damage: &Damage) -> [u128; PLACES] {
        let mut down = [Nodes::default(); PLACES];
        for node in damage.nodes.iter().filter(|node| **node < self.racks.len() && self.nodes.of(**node) > 0)
        {
            let (place, rack) = self.racks[*node];
            down[place] = down[place].with(rack);
        }
        let mut replicas = [0; PLACES];
        for place in each(self.replicated & !damage.sites) {
            replicas[place] = self.centres[place].replicas(down[place]);
        }
        replicas
    }

    /// Counts the available and required replicas for a client at site `place` that can reach the sites in `reach`.
    fn tally(&self, replicas: &[u128; PLACES], place: usize, reach: Places) -> Tally {
        let reached = |place: usize| if reach >> place & 1 == 1 { replicas[place] } else { 0 };
        let local = |place: usize| Tally::majority(reached(place), self.centres[place].factor);
        let global = || {
            let all = each(self.replicated).map(|place| self.centres[place].factor).sum();
            Tally::majority(each(self.replicated).map(reached).sum(), all)
        };
        match self.level {
            "ONE" => Tally { need: 1, ..global() },
            "TWO" => Tally { need: 2, ..global() },
            "THREE" => Tally { need: 3, ..global() },
            "ALL" => Tally { need: global().all, ..global() },
            "LOCAL_ONE" => Tally { need: 1, ..local(place) },
            "LOCAL_QUORUM" => local(place),
            "EACH_QUORUM" => {
                each(self.replicated).map(local).min_by_key(|own| own.margin()).unwrap_or_default()
            }
            _ => global(),
        }
    }

    fn is_local(&self) -> bool {
        self.level.starts_with("LOCAL_")
    }

    /// Selects from `nodes` those whose failures each remove another replica from a data centre's worst token range.
    fn of_one_range(&self, place: usize, nodes: Vec<usize>) -> Vec<usize> {
        let centre = &self.centres[place];
        let (mut down, mut order) = (Nodes::default(), Vec::new());
        for node in nodes.into_iter().filter(|node| self.racks[*node].0 == place) {
            let further = down.with(self.racks[node].1);
            if centre.replicas(further) < centre.replicas(down) {
                down = further;
                order.push(node);
            }
        }
        order
    }
}

fn replicas(who: Words, tally: Tally) -> Words {
    tally.words(
        who,
        text!("{who} has {have} of {all} replicas of the worst-affected token range and needs {need}"),
    )
}

fn weakest(who: Words, tally: Tally) -> Words {
    tally.words(
        who,
        text!("{who} has {have} of {all} replicas in the worst-affected data centre and needs {need}"),
    )
}

impl Rule for Cassandra {
    fn judge(&self, steps: &[Step]) -> Finding {
        let damage = Damage::of(steps);
        let (up, is_local) = (self.replicas(&damage), self.is_local());
        let clause: Clause = if self.level == "EACH_QUORUM" { weakest } else { replicas };
        // Clients do not use a local consistency level in a data centre without replicas.
        let clients = self.nodes.left(&damage).places & if is_local { self.replicated } else { Places::MAX };
        // At a non-local level, clients that reach the same sites get the same count.
        let (mut tallies, mut last) = ([Tally::default(); PLACES], None);
        for place in each(clients) {
            let same = last.filter(|last| !is_local && damage.reach(*last) == damage.reach(place));
            tallies[place] =
                same.map_or_else(|| self.tally(&up, place, damage.reach(place)), |last| tallies[last]);
            last = Some(place);
        }
        let tally = |place: usize| tallies[place];
        let served = such(clients, |place| tally(place).is_met());
        let worst = |places| each(places).min_by_key(|place| tally(*place).margin());
        match (worst(served), worst(clients & !served)) {
            (Some(_), Some(place)) if is_local => Finding {
                verdict: Verdict::ClientDepends,
                tally: tally(place),
                clause,
                serving: served,
                from: Some(place),
            },
            (Some(place), _) => Finding {
                from: is_local.then_some(place),
                ..Finding::goes_on(tally(place), clause, served, clients)
            },
            (None, _) => {
                let best = each(clients).map(tally).max_by_key(|tally| tally.margin());
                let nobody = || self.tally(&up, each(self.replicated).next().unwrap_or(NOWHERE), 0);
                Finding::stops(best.unwrap_or_else(nobody), clause)
            }
        }
    }

    fn sole_holders(&self, steps: &[Step]) -> Option<Vec<usize>> {
        // If a majority survives, overall or in each data centre, it overlaps the majority that stored the write.
        let is_weak = !matches!(self.level, "QUORUM" | "EACH_QUORUM" | "ALL");
        let last = steps.last().filter(|last| is_weak && !last.clean)?;
        let damage = Damage::of(std::slice::from_ref(last));
        let mut lost = damage.nodes.clone();
        if damage.sites != 0 {
            lost = (0..self.racks.len()).filter(|node| damage.has(*node, self.racks[*node].0)).collect();
        }
        lost.retain(|node| *node < self.racks.len() && self.nodes.of(*node) > 0);
        let enough = |place, nodes: Vec<usize>| {
            nodes.get(..self.tally(&[0; PLACES], place, 0).need as usize).map(<[usize]>::to_vec)
        };
        let mut ranges = each(self.replicated).map(|place| (place, self.of_one_range(place, lost.clone())));
        let holders = match self.is_local() {
            true => ranges.find_map(|(place, nodes)| enough(place, nodes)),
            false => enough(NOWHERE, ranges.flat_map(|(_, nodes)| nodes).collect()),
        };
        holders.filter(|_| self.judge(steps).verdict != Verdict::Stops)
    }

    fn window(&self, _: &[Step]) -> Option<Words> {
        Some(words!("The write is permanently lost unless a disk that contains it is recovered."))
    }

    fn remedy(&self) -> Option<Remedy> {
        Some(Remedy::waiting(vec![("consistency", "QUORUM".into())]))
    }

    fn worst_orders(&self) -> Vec<Vec<usize>> {
        let order = |place| self.of_one_range(place, self.nodes.heaviest());
        let orders: Vec<Vec<usize>> = each(self.replicated).map(order).collect();
        let from = |first| [orders[first..].concat(), orders[..first].concat()].concat();
        (0..orders.len()).map(from).collect()
    }

    fn sentence(&self) -> Words {
        let (level, system) = (self.level, self.system.name());
        let of = |place: usize| {
            let Tally { all, need, .. } = match self.level == "EACH_QUORUM" {
                true => Tally::majority(0, self.centres[place].factor),
                false => self.tally(&[0; PLACES], place, 0),
            };
            words!("{need} of {all}", need, all)
        };
        let mut counts: Vec<Words> = each(self.replicated).map(of).collect();
        if counts.iter().all(|count| *count == counts[0]) {
            counts.truncate(1);
        }
        let counts = phrases::all_of(counts);
        let text = match level {
            "EACH_QUORUM" => text!("At {level}, {system} needs {counts} replicas in each data centre."),
            _ if !self.is_local() => text!("At {level}, {system} needs {counts} replicas."),
            _ => text!("At {level}, {system} needs {counts} replicas in the client's data centre."),
        };
        Words::with(&text, &[("level", &level), ("system", &system), ("counts", &counts)])
    }

    fn notes(&self, cluster: &Cluster) -> Vec<Words> {
        let mut notes = vec![words!(
            "The results apply to the worst-affected token range that the rack layout allows. Other ranges may stay available."
        )];
        if self.system == System::ScyllaDb {
            notes.push(words!(
                "Schema and topology changes need a majority of ScyllaDB's Raft voters, regardless of the consistency level."
            ));
            if self.level == "EACH_QUORUM" {
                notes.push(words!(
                    "ScyllaDB supports EACH_QUORUM only for writes. Reads must use another consistency level."
                ));
            }
        }
        if cluster.sites.len() > 2 && !self.is_local() {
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
        for (place, DataCentre { factor, all: Nodes { nodes, .. }, .. }) in self.centres.iter().enumerate() {
            let site =
                cluster.sites.get(place).map_or_else(|| words!("The cluster"), |site| phrases::name(site));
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
