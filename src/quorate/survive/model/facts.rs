//! Facts about a cluster that are assumed because the input did not provide them, or that the rules do not model.
//!
//! A cluster lists them by ID, so they survive in files and links. An ID may have a subject after a colon, as in
//! `unused:oraclePath`.

use super::check::{check_name, refusal};
use super::{Cluster, Member, Step, phrases};
use crate::scenario::{Place, Refusal, Words, words};
use serde_json::Value;

/// The maximum number of assumptions for a cluster, so that any set of them fits in an [`AssumptionMask`].
pub(in crate::survive) const ASSUMPTIONS_MAX: usize = Doubts::BITS as usize;

/// A set of assumptions, with a bit for each.
pub(in crate::survive) type Doubts = u64;

/// The favourable results that a false assumption could invalidate. It is used if the rule cannot compute the effect.
#[derive(Clone, Copy)]
pub(in crate::survive) enum Scope {
    Nothing,
    /// A false assumption could invalidate the conclusion that no acknowledged write is lost.
    Data,
    /// A false assumption could invalidate the conclusion that a new primary accepts writes.
    Failovers,
    /// A false assumption could invalidate the conclusion that writes are accepted, after failure steps that
    /// satisfy this predicate.
    When(fn(&Cluster, &[Step]) -> bool),
    /// A false assumption could invalidate conclusions about both availability and durability.
    Everything,
}

/// A kind of assumption. Each function receives the assumption's subject (the part of its ID after the colon),
/// which may be empty.
pub(in crate::survive) struct Fact {
    pub id: &'static str,
    /// A short noun phrase that can follow "depends on".
    pub name: fn(&str) -> Words,
    /// What is assumed, and how to provide the missing information.
    pub assumption: fn(&str) -> Words,
    /// The command whose output resolves the assumption when it is added to the input. It is empty if there is no
    /// such command.
    pub command: &'static str,
    /// Tests whether the assumption is still unconfirmed. An edit, such as setting an option, can resolve it.
    pub is_open: fn(&Cluster, &str) -> bool,
    /// Returns the clusters that are possible if the assumption is false. Existing nodes and sites must keep their
    /// indices.
    pub alternatives: fn(&Cluster, &str) -> Vec<Cluster>,
    pub scope: Scope,
    /// Whether the assumption is shown with every analysis result, even if it affects none.
    pub is_always_shown: bool,
}

impl Fact {
    /// Creates an assumption about an unmodelled setting that affects no result. The builder methods below refine it.
    pub const fn named(id: &'static str, name: fn(&str) -> Words) -> Self {
        Self {
            id,
            name,
            assumption: |name| {
                words!("Quorate does not model `{name}`, and assumes that it has no effect.", name)
            },
            command: "",
            is_open: |_, _| true,
            alternatives: |_, _| Vec::new(),
            scope: Scope::Nothing,
            is_always_shown: false,
        }
    }

    pub const fn assuming(self, assumption: fn(&str) -> Words) -> Self {
        Self { assumption, ..self }
    }

    pub const fn settled_by(self, command: &'static str) -> Self {
        Self { command, ..self }
    }

    pub const fn open_while(self, is_open: fn(&Cluster, &str) -> bool) -> Self {
        Self { is_open, ..self }
    }

    pub const fn otherwise(self, alternatives: fn(&Cluster, &str) -> Vec<Cluster>) -> Self {
        Self { alternatives, ..self }
    }

    pub const fn affecting(self, scope: Scope) -> Self {
        Self { scope, ..self }
    }

    pub const fn always_shown(self) -> Self {
        Self { is_always_shown: true, ..self }
    }
}

/// The assumption about an unmodelled setting or command that could change any result. The subject is its name.
pub(in crate::survive) const UNUSED: Fact = Fact::named("unused", phrases::name).affecting(Scope::Everything);
/// The assumption about an unmodelled setting that could prevent a failover.
pub(in crate::survive) const UNUSED_FOR_FAILOVER: Fact =
    Fact { id: "unused-for-failover", scope: Scope::Failovers, ..UNUSED };
/// The assumption about an unmodelled setting that could cause data loss.
pub(in crate::survive) const UNUSED_FOR_DATA: Fact =
    Fact { id: "unused-for-data", scope: Scope::Data, ..UNUSED };

/// Lines that look like configuration, but that no importer understood.
pub(in crate::survive) const UNREAD: Fact = Fact::named("unread-lines", |_| words!("unrecognised lines"))
    .assuming(|_| {
        words!(
            "Some lines of the input were not recognised and are assumed to have no effect. Correct or remove them, then import the input again."
        )
    })
    .affecting(Scope::Everything);
/// The assumption that a second system described in the input does not affect this cluster. The subject is that
/// system's name.
pub(in crate::survive) const OTHER_SYSTEM: Fact = Fact::named("other-system", |name| words!("the {name} cluster", name))
    .assuming(|name| {
        words!(
            "The input also describes {name}, which is assumed not to affect this cluster. Import each system separately.",
            name
        )
    })
    .affecting(Scope::Everything);
/// The assumption about a command or setting that may have changed the cluster since the member list was printed.
/// The subject is the matched keywords.
pub(in crate::survive) const CHANGE: Fact = Fact::named("change", |name| words!("the effect of “{name}”", name))
    .assuming(|name| {
        words!(
            "The input contains “{name}”, which is assumed to have no effect. Paste only the current state of the cluster.",
            name
        )
    })
    .affecting(Scope::Everything);
/// The assumption that all listed members belong to one cluster, when the list may combine several clusters.
pub(in crate::survive) const ONE_CLUSTER: Fact = Fact::named("one-cluster", |_| words!("whether the members form one cluster"))
    .assuming(|_| {
        words!(
            "All listed members are assumed to belong to one cluster. To confirm this, paste a single unedited member list."
        )
    })
    .affecting(Scope::Everything);
/// The assumption that the last of several differing member lists is current.
pub(in crate::survive) const LAST_LIST: Fact =
    Fact::named("last-list", |_| words!("which member list is current"))
        .assuming(|_| {
            words!("The input has several different member lists. The last one is assumed to be current.")
        })
        .always_shown();
/// Some voters, but not all, have the same address.
pub(in crate::survive) const SHARED_ADDRESS: Fact = Fact::named("shared-address", |_| words!("whether voters share a machine"))
    .assuming(|_| {
        words!(
            "Some voters have the same address, but are assumed to fail independently. If they share a machine, put them in one site and check the loss of that site, then confirm this assumption."
        )
    })
    .affecting(Scope::Everything);
/// All voters have the same address, as in a test cluster or a redacted list.
pub(in crate::survive) const ONE_ADDRESS: Fact = Fact::named("one-address", SHARED_ADDRESS.name)
    .assuming(|_| {
    words!(
        "All voters have the same address, but are assumed to fail independently. If they share a machine, losing it stops the cluster."
        )
    })
    .always_shown();

/// The input suggests that a member is down or stale, but does not identify the member. Each system uses its own ID
/// for this assumption.
pub(in crate::survive) const UNHEALTHY: Fact =
    Fact::named("unhealthy", |_| words!("whether all voters are running"))
        .assuming(|_| words!("The input suggests that a voter is down, but it is assumed to be running."))
        .affecting(Scope::Everything);
/// The assumption that no node loses power, made when a setting lets writes be acknowledged before they are on
/// disk. The subject is the setting's name.
pub(in crate::survive) const UNSYNCED: Fact =
    Fact::named("unsynced", |name| words!("power failures ({name})", name))
        .assuming(|_| words!("The results assume that no node loses power."))
        .affecting(Scope::Data);

/// The kinds of assumption that apply to every system.
const COMMON: &[Fact] = &[
    UNUSED,
    UNUSED_FOR_FAILOVER,
    UNUSED_FOR_DATA,
    UNSYNCED,
    UNREAD,
    OTHER_SYSTEM,
    CHANGE,
    ONE_CLUSTER,
    LAST_LIST,
    SHARED_ADDRESS,
    ONE_ADDRESS,
];

/// One entry of [`Cluster::assumptions`].
#[derive(Clone, Copy)]
pub(in crate::survive) struct Assumed<'a> {
    pub id: &'a str,
    pub fact: &'static Fact,
    pub subject: &'a str,
}

impl Assumed<'_> {
    /// Describes the assumption, and names the command whose output would resolve it, if there is one.
    pub fn text(&self) -> Words {
        let text = (self.fact.assumption)(self.subject);
        match self.fact.command {
            "" => text,
            command => phrases::then(text, words!("To settle this, add the output of `{command}`.", command)),
        }
    }
}

impl Cluster {
    fn facts(&self) -> impl Iterator<Item = &'static Fact> {
        self.system.profile().facts.iter().chain(COMMON)
    }

    /// Returns the assumptions that have not been resolved by editing the cluster.
    pub(super) fn open_assumptions(&self) -> Vec<Assumed<'_>> {
        let all = self.assumptions.iter().filter_map(|id| {
            let (kind, subject) = id.split_once(':').unwrap_or((id, ""));
            self.facts().find(|fact| fact.id == kind).map(|fact| Assumed { id, fact, subject })
        });
        all.filter(|own| (own.fact.is_open)(self, own.subject)).collect()
    }

    /// Returns the IDs of the assumptions that still apply if the cluster is switched to another system.
    pub(super) fn common_assumptions(&self) -> Vec<String> {
        let is_common = |id: &&String| COMMON.iter().any(|fact| id.split(':').next() == Some(fact.id));
        self.assumptions.iter().filter(is_common).cloned().collect()
    }

    /// Returns a copy of the cluster with one option set.
    pub(in crate::survive) fn with_option(&self, name: &str, value: impl Into<Value>) -> Self {
        let mut cluster = self.clone();
        cluster.options.insert(name.into(), value.into());
        cluster
    }

    /// Returns a copy of the cluster with `change` applied to each of `nodes`.
    pub(in crate::survive) fn with_nodes(&self, nodes: &[usize], change: impl Fn(&mut Member)) -> Self {
        let mut cluster = self.clone();
        nodes.iter().for_each(|node| change(&mut cluster.nodes[*node]));
        cluster
    }

    pub(super) fn check_assumptions(&self) -> Result<(), Refusal> {
        if self.assumptions.len() > ASSUMPTIONS_MAX {
            let expected = words!("a list of at most {ASSUMPTIONS_MAX} items", ASSUMPTIONS_MAX);
            return Err(refusal("assumptions", self.assumptions.len(), expected));
        }
        for (index, id) in self.assumptions.iter().enumerate() {
            let path = format!("assumptions[{index}]");
            let (kind, subject) = id.split_once(':').unwrap_or((id, id));
            Place::named(&path, &kind.into())
                .choice(&self.facts().map(|fact| fact.id).collect::<Vec<_>>())?;
            check_name(subject, || path)?;
        }
        Ok(())
    }
}
