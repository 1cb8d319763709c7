//! Facts about a cluster that are assumed because the input did not provide them, or that the rules do not model.
//!
//! A cluster lists them by ID, so they survive in files and links. An ID may have a subject after a colon, as in
//! `unused:oraclePath`.

use super::check::{check_name, invalid_value_error};
use super::{Cluster, FailedComponent, FailureStep, Member, phrases};
use crate::scenario::{InputError, JsonCursor, LocalizedText, words};
use serde_json::Value;

/// The maximum number of assumptions that a cluster lists. With [`NODE_SITES`], they fit in an [`AssumptionMask`].
pub(in crate::survive) const ASSUMPTIONS_MAX: usize = 64;

/// The maximum number of ways to place the nodes without a site that are each evaluated.
const PLACEMENTS_MAX: usize = 32;

/// A set of assumptions, with a bit for each.
pub(in crate::survive) type AssumptionMask = u128;

/// The results that a false assumption could invalidate. It is used if the rule cannot compute the effect.
#[derive(Clone, Copy)]
pub(in crate::survive) enum AffectedResults {
    Nothing,
    /// A false assumption could invalidate the conclusion that no acknowledged write is lost.
    Durability,
    /// Like `Durability`, but only if the primary is replaced.
    FailoverDurability,
    /// A false assumption could invalidate the conclusion that a new primary accepts writes.
    Failovers,
    /// A false assumption could invalidate the conclusion that writes are accepted, after failure steps that
    /// satisfy this predicate.
    AvailabilityIf(fn(&Cluster, &[FailureStep]) -> bool),
    /// A false assumption could invalidate favourable conclusions about both availability and durability.
    Survival,
    /// The input may describe another cluster altogether, so not even a failure is certain.
    Everything,
}

/// A kind of assumption. Each function receives the assumption's subject (the part of its ID after the colon),
/// which may be empty.
pub(in crate::survive) struct AssumptionKind {
    pub id: &'static str,
    /// A short noun phrase that can follow "depends on".
    pub name: fn(&str) -> LocalizedText,
    /// What is assumed, and how to provide the missing information.
    pub describe: fn(&str) -> LocalizedText,
    /// The command whose output resolves the assumption when it is added to the input. It is empty if there is no
    /// such command.
    pub resolving_command: &'static str,
    /// Tests whether the assumption is still unconfirmed. An edit, such as setting an option, can resolve it.
    pub is_unresolved: fn(&Cluster, &str) -> bool,
    /// Returns the clusters that are possible if the assumption is false. Existing nodes and sites must keep their
    /// indices.
    pub alternative_clusters: fn(&Cluster, &str) -> Vec<Cluster>,
    pub affected_results: AffectedResults,
}

impl AssumptionKind {
    /// Creates an assumption about an unmodelled setting that affects no result. The builder methods below refine it.
    pub(crate) const fn named(id: &'static str, name: fn(&str) -> LocalizedText) -> Self {
        Self {
            id,
            name,
            describe: |name| {
                words!("Quorate does not model `{name}`, and assumes that it has no effect.", name)
            },
            resolving_command: "",
            is_unresolved: |_, _| true,
            alternative_clusters: |_, _| Vec::new(),
            affected_results: AffectedResults::Nothing,
        }
    }

    pub(crate) const fn with_assumption_text(self, describe: fn(&str) -> LocalizedText) -> Self {
        Self { describe, ..self }
    }

    pub(crate) const fn resolved_by_command(self, resolving_command: &'static str) -> Self {
        Self { resolving_command, ..self }
    }

    pub(crate) const fn unresolved_while(self, is_unresolved: fn(&Cluster, &str) -> bool) -> Self {
        Self { is_unresolved, ..self }
    }

    pub(crate) const fn with_alternatives(
        self,
        alternative_clusters: fn(&Cluster, &str) -> Vec<Cluster>,
    ) -> Self {
        Self { alternative_clusters, ..self }
    }

    pub(crate) const fn with_affected_results(self, affected_results: AffectedResults) -> Self {
        Self { affected_results, ..self }
    }
}

/// The assumption about an unmodelled setting or command that could change any result. The subject is its name.
pub(in crate::survive) const UNMODELLED_SETTING: AssumptionKind =
    AssumptionKind::named("unused", phrases::untranslated).with_affected_results(AffectedResults::Everything);
/// The assumption about an unmodelled setting that could prevent a failover.
pub(in crate::survive) const UNMODELLED_FAILOVER_SETTING: AssumptionKind = AssumptionKind {
    id: "unused-for-failover",
    affected_results: AffectedResults::Failovers,
    ..UNMODELLED_SETTING
};
/// The assumption about an unmodelled setting that could cause data loss.
pub(in crate::survive) const UNMODELLED_DURABILITY_SETTING: AssumptionKind = AssumptionKind {
    id: "unused-for-data",
    affected_results: AffectedResults::Durability,
    ..UNMODELLED_SETTING
};

/// Lines that look like configuration, but that no importer understood.
pub(in crate::survive) const UNRECOGNISED_LINES: AssumptionKind = AssumptionKind::named("unread-lines", |_| words!("unrecognised lines"))
    .with_assumption_text(|_| {
        words!(
            "Some lines of the input were not recognised and are assumed to have no effect. Correct or remove them, then import the input again."
        )
    })
    .with_affected_results(AffectedResults::Everything);
/// The assumption that a second system described in the input does not affect this cluster. The subject is that
/// system's name.
pub(in crate::survive) const OTHER_SYSTEM_IN_INPUT: AssumptionKind = AssumptionKind::named("other-system", |name| words!("the {name} cluster", name))
    .with_assumption_text(|name| {
        words!(
            "The input also describes {name}, which is assumed not to affect this cluster. Import each system separately.",
            name
        )
    })
    .with_affected_results(AffectedResults::Everything);
/// The assumption about a command or setting that may have changed the cluster since the member list was printed.
/// The subject is the matched keywords.
pub(in crate::survive) const POSSIBLE_CLUSTER_CHANGE: AssumptionKind = AssumptionKind::named("change", |name| words!("the effect of “{name}”", name))
    .with_assumption_text(|name| {
        words!(
            "The input contains “{name}”, which is assumed to have no effect. Paste only the current state of the cluster.",
            name
        )
    })
    .with_affected_results(AffectedResults::Everything);
/// The assumption that all listed members belong to one cluster, when the list may combine several clusters.
pub(in crate::survive) const MEMBERS_FORM_ONE_CLUSTER: AssumptionKind = AssumptionKind::named("one-cluster", |_| words!("whether the members form one cluster"))
    .with_assumption_text(|_| {
        words!(
            "All listed members are assumed to belong to one cluster. To confirm this, paste a single unedited member list."
        )
    })
    .with_affected_results(AffectedResults::Everything);
/// The assumption that the last of several differing member lists is current.
pub(in crate::survive) const LAST_MEMBER_LIST_IS_CURRENT: AssumptionKind =
    AssumptionKind::named("last-list", |_| words!("which member list is current"))
        .with_assumption_text(|_| {
            words!("The input has several different member lists. The last one is assumed to be current.")
        })
        .with_affected_results(AffectedResults::Everything);
/// Some voters, but not all, have the same address.
pub(in crate::survive) const SOME_VOTERS_SHARE_ADDRESS: AssumptionKind = AssumptionKind::named("shared-address", |_| words!("whether voters share a machine"))
    .with_assumption_text(|_| {
        words!(
            "Some voters have the same address, but are assumed to fail independently. If they share a machine, put them in one site and check the loss of that site, then confirm this assumption."
        )
    })
    .with_affected_results(AffectedResults::Survival);
/// All voters have the same address, as in a test cluster or a redacted list.
pub(in crate::survive) const ALL_VOTERS_SHARE_ADDRESS: AssumptionKind = AssumptionKind::named("one-address", SOME_VOTERS_SHARE_ADDRESS.name)
    .with_assumption_text(|_| {
    words!(
        "All voters have the same address, but are assumed to fail independently. If they share a machine, losing it stops the cluster."
        )
    })
    .with_affected_results(AffectedResults::Survival);

/// The input suggests that a member is down or stale, but does not identify the member. Each system uses its own ID
/// for this assumption.
pub(in crate::survive) const UNIDENTIFIED_UNHEALTHY_VOTER: AssumptionKind =
    AssumptionKind::named("unhealthy", |_| words!("whether all voters are running"))
        .with_assumption_text(|_| {
            words!("The input suggests that a voter is down, but it is assumed to be running.")
        })
        .with_affected_results(AffectedResults::Survival);
/// The assumption that no node loses power, made when a setting lets writes be acknowledged before they are on
/// disk. The subject is the setting's name.
pub(in crate::survive) const UNSYNCED_WRITES: AssumptionKind =
    AssumptionKind::named("unsynced", |name| words!("power failures ({name})", name))
        .with_assumption_text(|_| words!("The results assume that no node loses power."))
        .with_affected_results(AffectedResults::Durability);

/// The assumption about nodes that have no site in a cluster with sites. It follows from the nodes, so a cluster does
/// not list it.
const NODE_SITES: AssumptionKind =
    AssumptionKind::named("node-sites", |_| words!("the nodes without a site"))
        .with_assumption_text(|_| {
            words!("Nodes without a site are assumed to be outside the listed sites. Give each node a site.")
        })
        .unresolved_while(|cluster, _| {
            !cluster.sites.is_empty() && cluster.nodes_at_site(None).next().is_some()
        })
        .with_alternatives(with_each_placement)
        .with_affected_results(AffectedResults::AvailabilityIf(|cluster, steps| {
            let mut losses = steps.iter().flat_map(|step| &step.losses);
            let is_regional =
                losses.any(|loss| matches!(loss, FailedComponent::Site(_) | FailedComponent::Link(..)));
            (is_regional || cluster.system.has_token_ring()) && placement_count(cluster).is_none()
        }));

/// Returns the number of ways to give every node a site, unless there are too many to evaluate.
fn placement_count(cluster: &Cluster) -> Option<usize> {
    let count = cluster.sites.len().checked_pow(cluster.nodes_at_site(None).count() as u32);
    count.filter(|count| *count <= PLACEMENTS_MAX)
}

fn with_each_placement(cluster: &Cluster, _: &str) -> Vec<Cluster> {
    // Each digit of the placement's number is the site of one node.
    let placed = |mut number: usize| {
        let mut other = cluster.clone();
        for node in cluster.nodes_at_site(None) {
            other.nodes[node].site = Some(number % cluster.sites.len());
            number /= cluster.sites.len();
        }
        other
    };
    (0..placement_count(cluster).unwrap_or(0)).map(placed).collect()
}

/// The kinds of assumption that apply to every system.
const COMMON_ASSUMPTIONS: &[AssumptionKind] = &[
    UNMODELLED_SETTING,
    UNMODELLED_FAILOVER_SETTING,
    UNMODELLED_DURABILITY_SETTING,
    UNSYNCED_WRITES,
    UNRECOGNISED_LINES,
    OTHER_SYSTEM_IN_INPUT,
    POSSIBLE_CLUSTER_CHANGE,
    MEMBERS_FORM_ONE_CLUSTER,
    LAST_MEMBER_LIST_IS_CURRENT,
    SOME_VOTERS_SHARE_ADDRESS,
    ALL_VOTERS_SHARE_ADDRESS,
];

/// An entry of [`Cluster::assumptions`], or [`NODE_SITES`].
#[derive(Clone, Copy)]
pub(in crate::survive) struct ActiveAssumption<'a> {
    pub id: &'a str,
    pub kind: &'static AssumptionKind,
    pub subject: &'a str,
}

impl ActiveAssumption<'_> {
    /// Describes the assumption, and names the command whose output would resolve it, if there is one.
    pub(crate) fn describe(&self) -> LocalizedText {
        let text = (self.kind.describe)(self.subject);
        match self.kind.resolving_command {
            "" => text,
            command => phrases::join_sentences(
                text,
                words!("To settle this, add the output of `{command}`.", command),
            ),
        }
    }
}

impl Cluster {
    fn assumption_kinds(&self) -> impl Iterator<Item = &'static AssumptionKind> {
        self.system.profile().assumption_kinds.iter().chain(COMMON_ASSUMPTIONS)
    }

    /// Returns the assumptions that have not been resolved by editing the cluster.
    pub(super) fn unresolved_assumptions(&self) -> Vec<ActiveAssumption<'_>> {
        let all = self.assumptions.iter().filter_map(|id| {
            let (kind, subject) = id.split_once(':').unwrap_or((id, ""));
            self.assumption_kinds().find(|fact| fact.id == kind).map(|fact| ActiveAssumption {
                id,
                kind: fact,
                subject,
            })
        });
        let implied = ActiveAssumption { id: NODE_SITES.id, kind: &NODE_SITES, subject: "" };
        all.chain([implied]).filter(|own| (own.kind.is_unresolved)(self, own.subject)).collect()
    }

    /// Returns the IDs of the assumptions that still apply if the cluster is switched to another system.
    pub(super) fn common_assumptions(&self) -> Vec<String> {
        let is_common =
            |id: &&String| COMMON_ASSUMPTIONS.iter().any(|fact| id.split(':').next() == Some(fact.id));
        self.assumptions.iter().filter(is_common).cloned().collect()
    }

    /// Returns a copy of the cluster with one option set.
    pub(in crate::survive) fn with_option(&self, name: &str, value: impl Into<Value>) -> Self {
        let mut cluster = self.clone();
        cluster.options.insert(name.into(), value.into());
        cluster
    }

    /// Returns a copy of the cluster with `change` applied to each of `nodes`.
    pub(in crate::survive) fn with_modified_nodes(
        &self,
        nodes: &[usize],
        change: impl Fn(&mut Member),
    ) -> Self {
        let mut cluster = self.clone();
        nodes.iter().for_each(|node| change(&mut cluster.nodes[*node]));
        cluster
    }

    pub(super) fn check_assumptions(&self) -> Result<(), InputError> {
        if self.assumptions.len() > ASSUMPTIONS_MAX {
            let expected = words!("a list of at most {ASSUMPTIONS_MAX} items", ASSUMPTIONS_MAX);
            return Err(invalid_value_error("assumptions", self.assumptions.len(), expected));
        }
        for (index, id) in self.assumptions.iter().enumerate() {
            let path = format!("assumptions[{index}]");
            let (kind, subject) = id.split_once(':').unwrap_or((id, id));
            JsonCursor::with_path(&path, &kind.into())
                .read_choice(&self.assumption_kinds().map(|fact| fact.id).collect::<Vec<_>>())?;
            check_name(subject, || path)?;
        }
        Ok(())
    }
}
