//! Edits to a cluster: changing its system, adding a node and assigning sites.

use super::check::invalid_value_error;
use super::profile::{ArbiterRole, ServiceKind};
use super::{Attribute, Cluster, Member, NAME_MAX, System};
use crate::quorum::Stake;
use crate::scenario::{InputError, words};
use serde_json::json;

impl Cluster {
    /// Returns the same nodes and sites for another system. Unsupported fields and options are removed, and
    /// required arbiters are added.
    #[must_use]
    pub fn with_system(&self, system: System) -> Self {
        if system == self.system {
            return self.clone();
        }
        let (mut voters, mut arbiters) = (0, 0);
        let mut nodes = Vec::new();
        // Nodes without weight become learners, unless that would leave none to lead.
        let has_leader = self.nodes.iter().any(Member::can_lead);
        for old in &self.nodes {
            let mut node = Member { site: old.site, started: old.started, ..Member::new(old.name.as_str()) };
            node.is_down_after_joining = old.is_down_after_joining;
            // A system that cannot count a node that is down treats it as absent.
            node.is_down_after_joining &= system.counts_towards_quorum(&node);
            if system.has(Attribute::Votes) && !system.has(Attribute::Group) {
                node.votes = old.votes.min(system.votes_max());
            }
            node.learner = system.has(Attribute::Learner) && old.effective_votes() == 0 && has_leader;
            node.learner |= system.profile().voters_max == Some(voters);
            if system.has(Attribute::Host) {
                node.host.clone_from(&old.host);
            }
            let has_room =
                !matches!(system.profile().arbiters, ArbiterRole::QuorumDevice(_)) || arbiters == 0;
            node.arbiter = system.has(Attribute::Arbiter) && old.arbiter && !node.learner && has_room;
            voters += usize::from(!node.learner);
            arbiters += usize::from(node.arbiter);
            nodes.push(node);
        }
        let mut cluster = Self { system, nodes, assumptions: self.common_assumptions(), ..self.clone() };
        cluster.options.clear();
        cluster.partitions.clear();
        if system.has_external_failover() {
            cluster.add_required_arbiters();
        }
        if system.has_token_ring() {
            let sizes = (0..self.sites.len()).map(|site| self.nodes_at_site(Some(site)).count());
            let smallest = sizes.chain([self.nodes_at_site(None).count()]).filter(|size| *size > 0).min();
            cluster.options.insert("replication".into(), json!(smallest.unwrap_or(1).min(3)));
        }
        cluster
    }

    /// Adds the sentinels, configuration store or controller if the cluster has none, and marks indispensable nodes
    /// as running.
    pub(in crate::survive) fn add_required_arbiters(&mut self) {
        let (stem, count) = match self.system.profile().arbiters {
            ArbiterRole::Controller(name) => (name, 1),
            ArbiterRole::Monitors(stem) => (stem, 3),
            ArbiterRole::Voters | ArbiterRole::QuorumDevice(_) => ("", 0),
        };
        for _ in 0..if self.nodes.iter().any(|node| node.arbiter) { 0 } else { count } {
            let name =
                if count == 1 && self.loss(stem).is_err() { stem.into() } else { self.fresh_name(stem) };
            self.nodes.push(Member { arbiter: true, ..Member::new(name) });
        }
        let is_single = count == 1 && self.nodes.iter().filter(|node| node.arbiter).count() == 1;
        let has_server = self.nodes.iter().any(|node| node.started && !node.arbiter);
        for node in &mut self.nodes {
            node.started |= if node.arbiter { is_single } else { !has_server };
        }
    }

    /// Returns the cluster with a new node appended at `site`. Its name follows the pattern of the other nodes there.
    ///
    /// The result may fail [`Cluster::check`] if it exceeds a limit, or has corosync options that require an even
    /// number of votes.
    #[must_use]
    pub fn add(&self, site: Option<usize>) -> Self {
        let is_plain = |node: &&Member| !node.arbiter;
        let neighbour = self.nodes_at_site(site).map(|node| &self.nodes[node]).filter(is_plain).last();
        let mut node =
            Member { site, ..Member::new(self.fresh_name(&self.new_node_name_prefix(site, neighbour))) };
        if let Some(last) = self.nodes.iter().filter_map(|node| node.group).max() {
            node.group = neighbour.and_then(|node| node.group).or(Some(last.saturating_add(1)));
        }
        if self.nodes.iter().any(|node| node.id.is_some()) {
            let ids: Vec<u64> = (0..self.nodes.len()).map(|node| self.corosync_node_id(node)).collect();
            let next = ids.iter().max().and_then(|id| id.checked_add(1));
            node.id = next.or_else(|| (1..u64::MAX).find(|id| !ids.contains(id)));
        }
        node.rack = neighbour.map(|node| node.rack.clone()).unwrap_or_default();
        let voters = self.nodes.iter().filter(|node| node.effective_votes() > 0).count();
        node.learner = self.system.profile().voters_max.is_some_and(|most| voters >= most);
        if self.system.service_kind() == ServiceKind::Blocks {
            // Use the median, because a voting power of 1 would be negligible next to real stakes.
            let mut powers: Vec<Stake> = self.nodes.iter().map(|node| node.votes).collect();
            powers.sort_unstable();
            node.votes = powers.get(powers.len() / 2).map_or(node.votes, |median| node.votes.max(*median));
        }
        let mut cluster = self.clone();
        cluster.nodes.push(node);
        cluster
    }

    /// Applies an assignment such as `east=db-1,db-2`, and creates the site if necessary.
    #[cfg_attr(not(feature = "cli"), allow(dead_code, reason = "only the command uses it"))]
    pub(crate) fn assign_site(&mut self, assignment: &str) -> Result<(), InputError> {
        let refuse = |found: &str, expected| invalid_value_error("--site", found, expected);
        let (site, names) = assignment
            .split_once('=')
            .ok_or_else(|| refuse(assignment, words!("a site and its nodes, such as east=db-1,db-2")))?;
        let index = self.sites.iter().position(|other| other == site.trim()).unwrap_or(self.sites.len());
        if index == self.sites.len() {
            self.sites.push(site.trim().to_owned());
        }
        for name in names.split(',').map(str::trim) {
            let unknown = || refuse(name, words!("a node ({nodes})", nodes = self.valid_names_hint(name)));
            let node = self.index_of(name).ok_or_else(unknown)?;
            if self.nodes[node].site.replace(index).is_some_and(|before| before != index) {
                return Err(refuse(name, words!("a node that has no site yet")));
            }
        }
        self.inherit_sites_from_hosts();
        Ok(())
    }

    /// Chooses the part of a new node's name that precedes its number.
    fn new_node_name_prefix(&self, site: Option<usize>, neighbour: Option<&Member>) -> String {
        let stem = |node: &Member| node.name.trim_end_matches(|c: char| c.is_ascii_digit()).to_owned();
        let numbered = |node: &Member| Some(stem(node)).filter(|stem| *stem != node.name);
        let mut plain = self.nodes.iter().filter(|node| !node.arbiter);
        let first = plain.next().and_then(numbered);
        let common = first.filter(|first| plain.all(|node| stem(node) == *first));
        let of_site = site.and_then(|site| self.sites.get(site)).map(|name| {
            let letters: String = name.chars().filter(|c| c.is_alphanumeric()).take(3).collect();
            format!("{}-", letters.to_lowercase())
        });
        let stem = neighbour.and_then(numbered).or(common).or(of_site.filter(|stem| stem.len() > 1));
        stem.map_or_else(|| "node-".into(), |stem| stem.chars().take(NAME_MAX - 4).collect())
    }

    /// Returns `stem` followed by the lowest number that makes the name unique in the cluster.
    pub(in crate::survive) fn fresh_name(&self, stem: &str) -> String {
        let is_free = |name: &String| self.names().all(|own| own != name);
        (1..u32::MAX).map(|number| format!("{stem}{number}")).find(is_free).unwrap_or_default()
    }

    pub(in crate::survive) fn index_of(&self, name: &str) -> Option<usize> {
        self.nodes.iter().position(|node| node.name == name)
    }

    /// Returns the nodes at `site`, or the nodes without a site for `None`.
    pub(in crate::survive) fn nodes_at_site(&self, site: Option<usize>) -> impl Iterator<Item = usize> {
        (0..self.nodes.len()).filter(move |node| self.nodes[*node].site == site)
    }

    pub(in crate::survive) fn has_running_voter(&self) -> bool {
        self.nodes.iter().any(|node| node.started && node.effective_votes() > 0)
    }

    pub(in crate::survive) fn corosync_node_id(&self, node: usize) -> u64 {
        self.nodes[node].id.unwrap_or(node as u64 + 1)
    }
}

impl Member {
    /// Returns the node's votes, or 0 for a learner.
    pub(in crate::survive) const fn effective_votes(&self) -> u128 {
        if self.learner { 0 } else { self.votes.get() }
    }
}
