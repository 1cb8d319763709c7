//! Each rule once more, node by node and without regard for speed.

use crate::survive::model::{Answer, Cluster, FailedComponent, FailureStep, Member, System};

type Nodes = Vec<usize>;

/// A cluster after some losses.
#[derive(Clone)]
struct World<'a> {
    cluster: &'a Cluster,
    up: Nodes,
    cut: Vec<[Option<usize>; 2]>,
}

/// Every subset.
pub(crate) fn subsets(of: &[usize]) -> Vec<Nodes> {
    let subset = |bits: u32| (0..of.len()).filter(|bit| bits >> bit & 1 == 1).map(|bit| of[bit]).collect();
    (0..1 << of.len()).map(subset).collect()
}

const fn yes_if(holds: bool) -> Answer {
    if holds { Answer::Yes } else { Answer::No }
}

/// The answer if it may come out as any of these.
fn agreed(answers: &[bool]) -> Answer {
    match (answers.contains(&true), answers.contains(&false)) {
        (true, true) => Answer::Depends,
        (some, _) => yes_if(some),
    }
}

pub(crate) fn writes(cluster: &Cluster, steps: &[FailureStep]) -> Answer {
    let up = (0..cluster.nodes.len()).filter(|node| cluster.nodes[*node].started).collect();
    let mut worlds = vec![World { cluster, up, cut: Vec::new() }];
    for step in steps {
        worlds.push(worlds[worlds.len() - 1].after(step));
    }
    let last = &worlds[steps.len()];
    match cluster.system {
        System::Etcd | System::KRaft => raft(&worlds, last.all()),
        System::Consul => raft(&worlds, autopilot(&worlds)),
        System::ZooKeeper => last.zookeeper(),
        System::MongoDb => last.mongodb(),
        System::Galera => galera(&worlds, steps),
        System::Corosync => corosync(&worlds),
        System::Cassandra | System::ScyllaDb => last.cassandra(),
        // Their second opinion is the runs of their own protocols.
        System::Redis | System::MySql | System::Patroni | System::Kafka => {
            cluster.assumed_outcome(steps).writes
        }
        System::CometBft => {
            yes_if(last.sides(&last.up).iter().any(|side| 3 * last.votes(side) > 2 * last.votes(&last.all())))
        }
    }
}

/// The voters that Consul has before the last step.
fn autopilot(worlds: &[World<'_>]) -> Nodes {
    let mut voters = worlds[0].such(&worlds[0].up, |node| !node.learner);
    for world in &worlds[..worlds.len() - 1] {
        let Some(leader) = world.able(&voters).first().copied() else { break };
        voters.retain(|node| world.side(leader, &world.up).contains(node));
    }
    voters
}

fn raft(worlds: &[World<'_>], voters: Nodes) -> Answer {
    let last = &worlds[worlds.len() - 1];
    let able = last.able(&voters);
    let whole = worlds.iter().rfind(|world| world.cut.is_empty()).expect("the first");
    let may_be_behind =
        2 * last.votes(&able) <= last.votes(&voters) && whole.votes(&whole.up) > last.votes(&last.up);
    if !able.is_empty() && may_be_behind { Answer::Depends } else { yes_if(!able.is_empty()) }
}

fn galera(worlds: &[World<'_>], steps: &[FailureStep]) -> Answer {
    let mut primary = worlds[0].up.clone();
    for (world, step) in worlds[1..].iter().zip(steps) {
        let (stayed, gone): (Nodes, Nodes) = primary.iter().partition(|node| world.up.contains(node));
        let left = if step.clean { world.votes(&gone) } else { 0 };
        let next = world
            .sides(&stayed)
            .into_iter()
            .find(|side| 2 * world.votes(side) + left > world.votes(&primary));
        primary = next.unwrap_or_default();
    }
    yes_if(worlds[0].votes(&worlds[0].up) > 0 && !worlds[0].such(&primary, |node| !node.arbiter).is_empty())
}

fn corosync(worlds: &[World<'_>]) -> Answer {
    let (first, cluster) = (&worlds[0], worlds[0].cluster);
    let flag = |name: &str| cluster.options.get(name).and_then(serde_json::Value::as_bool);
    let mut expected = first.votes(&first.all());
    let waits = flag("wait_for_all").or(flag("two_node")) == Some(true);
    let two_node = flag("two_node") == Some(true) && flag("auto_tie_breaker") != Some(true);
    let breaks_ties = flag("auto_tie_breaker") == Some(true) && (expected % 2 == 0 || waits);
    let recounts = flag("last_man_standing") == Some(true)
        && cluster.nodes.iter().all(|node| node.effective_votes() < 2);
    if waits && first.votes(&first.up) < expected {
        return Answer::No;
    }
    let mut previous = first.such(&first.up, |node| !node.arbiter);
    let (mut quorate, mut lowest, mut is_open) = (vec![previous.clone()], previous.first().copied(), false);
    for world in worlds {
        let sides = world.sides(&world.such(&world.up, |node| !node.arbiter));
        let device = world.such(&world.up, |node| node.arbiter);
        let reaching = |side: &Nodes| {
            side.iter().filter(|node| device.iter().any(|to| world.reaches(**node, *to))).count()
        };
        let chosen = sides.iter().filter(|side| reaching(side) > 0);
        let chosen = chosen.max_by_key(|side| (side.len(), reaching(side), usize::MAX - side[0]));
        let votes =
            |side: &Nodes| world.votes(side) + if chosen == Some(side) { world.votes(&device) } else { 0 };
        let quorum = |side: &Nodes| if two_node && side.len() <= 2 { 1 } else { expected / 2 + 1 };
        let is_quorate = |side: &&Nodes| {
            let may = quorate.iter().any(|old| old.contains(&side[0]))
                || (two_node || !device.is_empty()) && !waits;
            let is_tie = votes(side) == expected / 2
                && (previous.len().saturating_sub(side.len()) as u128) < quorum(side);
            let has_lowest = lowest.is_some_and(|lowest| side.contains(&lowest));
            may && (votes(side) >= quorum(side) || breaks_ties && is_tie && has_lowest)
        };
        quorate = sides.iter().filter(is_quorate).cloned().collect();
        let is_torn = |side: &Nodes| side.iter().any(|node| world.star(*node, side) != *side);
        is_open = is_open && (recounts || breaks_ties) || quorate.iter().any(is_torn);
        if let [side] = quorate.as_slice() {
            let has_shrunk = recounts && side.len() < previous.len();
            let is_met = votes(side) >= quorum(side);
            expected = if has_shrunk { side.len() as u128 } else { expected };
            lowest = if has_shrunk || is_met { Some(side[0]) } else { lowest };
            previous.clone_from(side);
        }
    }
    if is_open && !quorate.is_empty() { Answer::Depends } else { yes_if(!quorate.is_empty()) }
}

impl World<'_> {
    fn after(&self, step: &FailureStep) -> Self {
        let mut next = self.clone();
        for loss in &step.losses {
            match *loss {
                FailedComponent::Isolation(_) => {}
                FailedComponent::Node(lost) => next.up.retain(|node| *node != lost),
                FailedComponent::Site(site) => {
                    next.up.retain(|node| self.cluster.nodes[*node].site != Some(site))
                }
                FailedComponent::Link(a, b) => next.cut.extend([[Some(a), Some(b)], [Some(b), Some(a)]]),
            }
        }
        next
    }

    fn all(&self) -> Nodes {
        (0..self.cluster.nodes.len()).collect()
    }

    fn such(&self, nodes: &[usize], test: impl Fn(&Member) -> bool) -> Nodes {
        nodes.iter().copied().filter(|node| test(&self.cluster.nodes[*node])).collect()
    }

    fn votes(&self, nodes: &[usize]) -> u128 {
        self.such(nodes, |node| !node.learner).iter().map(|node| self.cluster.nodes[*node].votes.get()).sum()
    }

    fn reaches(&self, a: usize, b: usize) -> bool {
        !self.cut.contains(&[a, b].map(|node| self.cluster.nodes[node].site))
    }

    fn star(&self, centre: usize, among: &[usize]) -> Nodes {
        among.iter().copied().filter(|node| self.reaches(centre, *node)).collect()
    }

    fn side(&self, from: usize, among: &[usize]) -> Nodes {
        let grow = |side: Nodes, _| {
            among.iter().copied().filter(|node| !self.star(*node, &side).is_empty()).collect()
        };
        among.iter().fold(vec![from], grow)
    }

    fn sides(&self, among: &[usize]) -> Vec<Nodes> {
        among
            .iter()
            .map(|node| (node, self.side(*node, among)))
            .filter(|(node, side)| side[0] == **node)
            .map(|(_, side)| side)
            .collect()
    }

    /// The voters that reach a majority of the voters.
    fn able(&self, voters: &[usize]) -> Nodes {
        let up: Nodes = voters.iter().copied().filter(|node| self.up.contains(node)).collect();
        let leads = |node: &usize| 2 * self.votes(&self.star(*node, &up)) > self.votes(voters);
        self.such(&up, |node| !node.learner).into_iter().filter(leads).collect()
    }

    /// The members of a replica set that are not `newlyAdded`.
    fn joined(&self) -> Nodes {
        self.such(&self.all(), |node| node.started || node.arbiter)
    }

    fn is_elected(&self, node: usize) -> bool {
        let member = &self.cluster.nodes[node];
        let may = self.votes(&[node]) > 0 && !member.arbiter && member.priority > 0.0;
        may && 2 * self.votes(&self.star(node, &self.up)) > self.votes(&self.joined())
    }

    fn zookeeper(&self) -> Answer {
        let of = |group, nodes: &[usize]| self.votes(&self.such(nodes, |node| node.group == group));
        let groups =
            [None, Some(0), Some(1), Some(2)].into_iter().filter(|group| of(*group, &self.all()) > 0);
        let leads = |node: &usize| {
            let won = groups
                .clone()
                .filter(|group| 2 * of(*group, &self.star(*node, &self.up)) > of(*group, &self.all()));
            2 * won.count() > groups.clone().count()
        };
        let voters = self.such(&self.up, |node| node.effective_votes() > 0);
        let side = self.sides(&voters).into_iter().find(|side| side.iter().any(leads));
        agreed(&side.unwrap_or_default().iter().map(leads).collect::<Vec<_>>())
    }

    fn mongodb(&self) -> Answer {
        let data = |nodes: &[usize]| self.such(nodes, |node| !node.arbiter);
        let need = (self.votes(&self.joined()) / 2 + 1).min(self.votes(&data(&self.joined())));
        let primaries = self.up.iter().filter(|node| self.is_elected(**node));
        let stays = |node: &usize| {
            let copies = self.side(*node, &data(&self.up));
            let heard: Nodes = self
                .up
                .iter()
                .copied()
                .filter(|own| copies.contains(own) || self.reaches(*node, *own))
                .collect();
            2 * self.votes(&heard) > self.votes(&self.joined()) && self.votes(&copies) >= need
        };
        if primaries.clone().next().is_none() && self.such(&self.up, Member::can_lead).iter().any(stays) {
            return Answer::Depends;
        }
        agreed(
            &primaries.map(|node| self.votes(&self.side(*node, &data(&self.up))) >= need).collect::<Vec<_>>(),
        )
    }

    /// The fewest replicas that a client reaches in a data centre, over every placement on as many racks as possible.
    fn replicas(&self, client: usize, site: Option<usize>, factor: usize) -> usize {
        let nodes = self.such(&self.all(), |node| node.started && node.site == site);
        let racks = |nodes: &[usize]| {
            nodes
                .iter()
                .map(|node| &self.cluster.nodes[*node].rack)
                .collect::<std::collections::BTreeSet<_>>()
                .len()
        };
        let is_placement =
            |set: &Nodes| set.len() == factor.min(nodes.len()) && racks(set) == factor.min(racks(&nodes));
        let reached =
            |set: Nodes| self.star(client, &self.up).iter().filter(|node| set.contains(node)).count();
        subsets(&nodes).into_iter().filter(is_placement).map(reached).min().expect("a placement")
    }

    fn cassandra(&self) -> Answer {
        let factor = self.cluster.options["replication"].as_u64().expect("a factor") as usize;
        let level = self.cluster.options["consistency"].as_str().expect("a level");
        let sites: std::collections::BTreeSet<_> = self.cluster.nodes.iter().map(|node| node.site).collect();
        let works = |client: &usize| {
            let at = |site: &Option<usize>| self.replicas(*client, *site, factor);
            let (local, all) = (at(&self.cluster.nodes[*client].site), sites.iter().map(at).sum::<usize>());
            match level {
                "ONE" => all >= 1,
                "TWO" => all >= 2,
                "THREE" => all >= 3,
                "QUORUM" => 2 * all > factor * sites.len(),
                "ALL" => all == factor * sites.len(),
                "LOCAL_ONE" => local >= 1,
                "LOCAL_QUORUM" => 2 * local > factor,
                _ => sites.iter().all(|site| 2 * at(site) > factor),
            }
        };
        let answers: Vec<bool> = self.up.iter().map(works).collect();
        if level.starts_with("LOCAL") { agreed(&answers) } else { yes_if(answers.contains(&true)) }
    }
}
