//! Claims: what the author of a scenario says will happen, in a form that a test can replay.
//!
//! A claim counts one kind of event in a window of time and bounds the count:
//!
//! ```json
//! "clean"
//! {"violated": "election-safety"}
//! {"stuck": "decided-in-time", "by": 800}
//! {"reached": "leader-elected", "by": 500}
//! {"role": "leader", "node": "S3", "from": 1010, "by": 1900}
//! {"role": "leader", "by": 500, "at_most": 0}
//! {"rule": "RefuseStaleTerm", "at_least": 3}
//! {"decided": "everywhere", "at_least": 5, "by": 2000}
//! {"decided": "S4", "value": "b", "at_most": 0}
//! {"fault": 1}
//! {"fault": "crash", "node": "S1", "at_least": 1}
//! {"fault": "anything", "at_most": 1}
//! {"by_hand": "drop", "at_most": 1}
//! {"answered": "c1", "node": "S2", "at_least": 20}
//! ```
//!
//! A site may stand in place of a node, and means any node at it. Such a claim has an id from 128 on, which is no node's.
//!
//! `from` defaults to the start of the run and `by` to its end; both ends belong to the window. `at_least` is
//! 1 if neither bound is given. `"clean"`, nothing is ever violated, is short for
//! `{"violated": "anything", "at_most": 0}`. `violated` counts properties that must always hold and broke;
//! `stuck` counts properties that had to come true once the cluster was calm and did not in time (counted
//! when the time was up); `reached` counts points that a run may come to, each at most once.

use crate::catalogue::Entry;
use crate::model::{ClientId, NodeId, NodeSet, PropertyKind, PropertyWord, Time, Value};
use crate::scenario::format::fault::{self, Breakage};
use crate::scenario::format::form::*;
use crate::scenario::format::hand::Hand;
use crate::scenario::format::operation::ValueName;
use crate::scenario::{CLAIMS_MAX, DURATION_MAX, FAULTS_MAX, site_member};

/// A statement about a run: how often something happens in a window of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Claim {
    /// The events that are counted.
    pub what: What,
    /// Start of the window.
    pub from: Time,
    /// End of the window, inclusive; `None`: the end of the run.
    pub by: Option<Time>,
    /// The minimum count.
    pub at_least: u32,
    /// The maximum count; `None`: no maximum.
    pub at_most: Option<u32>,
}

/// A bound of a claim: on its count, or on its window of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bound {
    /// The minimum count.
    Least(u32),
    /// The maximum count; `None`: no maximum.
    Most(Option<u32>),
    /// Start of the window.
    From(Time),
    /// End of the window; `None`: the end of the run.
    By(Option<Time>),
}

/// The kinds of events that a claim can count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// Violations of this property, or of any.
    Violated(Option<&'static PropertyWord>),
    /// Properties that did not come true in time: this one, or any.
    Stuck(Option<&'static PropertyWord>),
    /// The run came to this point.
    Reached(&'static PropertyWord),
    /// A node took a role, or entered a new epoch in it.
    Role {
        /// A place in [`Spec::roles`](crate::model::Spec::roles).
        role: u8,
        /// The node; `None`: any.
        node: Option<NodeId>,
    },
    /// A rule fired.
    Rule {
        /// A place in [`Spec::rules`](crate::model::Spec::rules).
        rule: u8,
        /// The node; `None`: any.
        node: Option<NodeId>,
    },
    /// Slots that were decided.
    Decided {
        /// The nodes at which they have to be decided.
        at: Where,
        /// The decided value; `None`: any, including entries without a value.
        value: Option<Value>,
    },
    /// Faults that began.
    Fault {
        /// The faults that count.
        which: Faults,
        /// A node that the fault affects; `None`: no restriction.
        node: Option<NodeId>,
    },
    /// Interventions of this kind, by its name in documents; `None`: any.
    Hand(Option<&'static str>),
    /// Requests that were answered.
    Answered {
        /// The client that asked; `None`: any.
        client: Option<ClientId>,
        /// The node that answered; `None`: any.
        node: Option<NodeId>,
    },
}

/// The faults that a claim counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Faults {
    /// The fault at this place, from 1, among the enabled ones.
    Nth(u32),
    /// Faults of this kind, by its name in documents.
    Kind(&'static str),
    /// All faults.
    Any,
}

/// The nodes at which a slot has to be decided to be counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Where {
    /// At one node or more.
    Anywhere,
    /// At every node.
    Everywhere,
    /// At this node.
    Node(NodeId),
}

/// The greatest count in a claim.
const COUNT_MAX: u32 = 1_000_000;
/// Properties that were renamed: the name in older documents, and the present one.
const RENAMED: [(&str, &str); 1] = [("answered-in-time", "served-in-time")];
/// The claim that nothing is ever violated.
const CLEAN: &str = "clean";
/// Stands for any property that can be violated or stuck, any fault, or any intervention.
const ANYTHING: &str = "anything";
/// Stands for any client.
const ANYONE: &str = "anyone";
const ANYWHERE: &str = "anywhere";
const EVERYWHERE: &str = "everywhere";

impl Claim {
    /// No property is ever violated.
    pub const CLEAN: Self =
        Self { what: What::Violated(None), from: Time(0), by: None, at_least: 0, at_most: Some(0) };

    /// Something happens at least once in the run.
    #[must_use]
    pub const fn once(what: What) -> Self {
        Self { what, from: Time(0), by: None, at_least: 1, at_most: None }
    }

    /// Reads a claim about the scenario `about`, as documents write it: `{"role": "leader", "by": 900}`.
    ///
    /// # Errors
    /// If the text is not a claim, or names something that the scenario does not have.
    pub fn from_json(text: &str, about: &Scenario) -> Result<Self, Refusal> {
        // A person may type a single word without quotes.
        let value = serde_json::from_str(text).unwrap_or_else(|_| text.trim().into());
        ClaimForm.read(&Place::named("claim", &value), about)
    }

    /// The claim as documents write it.
    #[must_use]
    pub fn to_json(&self, about: &Scenario) -> String {
        ClaimForm.write(self, about).compact()
    }

    /// Examples of claims about a run of this protocol, one per applicable kind, for an author to start from.
    #[must_use]
    pub fn examples(entry: &Entry, by: Time) -> Vec<Self> {
        let of_kind = |kind| properties(entry, kind).into_iter().next();
        let lead = entry.spec.roles.iter().rposition(|role| role.rank > 0).map(|role| role as u8);
        let by = |what| Self { by: Some(by), ..Self::once(what) };
        let never = |what| Self { at_least: 0, at_most: Some(0), ..Self::once(what) };
        let made = [
            Some(Self::CLEAN),
            of_kind(PropertyKind::Eventually).map(|_| never(What::Stuck(None))),
            of_kind(PropertyKind::Sometimes).map(|word| by(What::Reached(word))),
            lead.map(|role| by(What::Role { role, node: None })),
            Some(by(What::Decided { at: Where::Everywhere, value: None })),
            Some(Self { at_least: 10, ..Self::once(What::Answered { client: None, node: None }) }),
        ];
        made.into_iter().flatten().collect()
    }

    /// The same claim with another bound. If an existing bound contradicts the new one, it is relaxed.
    #[must_use]
    pub fn within(mut self, bound: Bound) -> Self {
        let last = Time(DURATION_MAX.0);
        match bound {
            Bound::Least(least) => {
                self.at_least = least.min(COUNT_MAX);
                self.at_most = self.at_most.filter(|most| self.at_least <= *most);
            }
            Bound::Most(most) => {
                self.at_most = most.map(|most| most.min(COUNT_MAX));
                if self.at_most.is_some_and(|most| most < self.at_least) {
                    self.at_least = 0;
                }
            }
            Bound::From(from) => {
                self.from = from.min(last);
                self.by = self.by.filter(|by| self.from <= *by);
            }
            Bound::By(by) => {
                self.by = by.map(|by| by.min(last));
                if self.by.is_some_and(|by| by < self.from) {
                    self.from = Time(0);
                }
            }
        }
        // A claim without any bound would say nothing.
        self.at_least = self.at_least.max(implied(self.at_most));
        self
    }

    /// Whether the claim names one of `nodes`. Also true if `nodes` is empty, or for what does not happen at
    /// a node.
    pub(in crate::scenario) fn names_one_of(&self, nodes: NodeSet) -> bool {
        match self.what {
            What::Violated(_) | What::Stuck(_) | What::Reached(_) | What::Hand(_) | What::Decided { .. } => {
                true
            }
            // These faults hit links, not a single node.
            What::Fault { which: Faults::Kind(kind), node: None } if !fault::AT_NODES.contains(&kind) => true,
            What::Role { node, .. }
            | What::Rule { node, .. }
            | What::Fault { node, .. }
            | What::Answered { node, .. } => {
                nodes.is_empty() || node.is_some_and(|id| nodes.contains(site_member(id).unwrap_or(id)))
            }
        }
    }

    /// Whether the node and the client named by the claim exist in a scenario of this size.
    #[must_use]
    pub fn fits(&self, nodes: usize, clients: usize) -> bool {
        let there =
            |node: Option<NodeId>| node.is_none_or(|id| site_member(id).unwrap_or(id).index() < nodes);
        match self.what {
            What::Violated(_) | What::Stuck(_) | What::Reached(_) | What::Hand(_) => true,
            What::Role { node, .. } | What::Rule { node, .. } | What::Fault { node, .. } => there(node),
            What::Decided { at: Where::Node(node), .. } => there(Some(node)),
            What::Decided { at: Where::Anywhere | Where::Everywhere, .. } => true,
            What::Answered { client, node } => {
                client.is_none_or(|client| usize::from(client.0) <= clients) && there(node)
            }
        }
    }
}

impl What {
    /// The same event at each place where it can happen, "anywhere" first. Empty for kinds without a place.
    #[must_use]
    pub fn places(self, nodes: usize) -> Vec<Self> {
        let each = || std::iter::once(None).chain((0..nodes).map(|place| Some(NodeId::at(place))));
        match self {
            Self::Role { role, .. } => each().map(|node| Self::Role { role, node }).collect(),
            Self::Rule { rule, .. } => each().map(|node| Self::Rule { rule, node }).collect(),
            Self::Fault { which, .. } => each().map(|node| Self::Fault { which, node }).collect(),
            Self::Answered { client, .. } => each().map(|node| Self::Answered { client, node }).collect(),
            Self::Decided { value, .. } => {
                let each = each().flatten().map(Where::Node);
                let places = [Where::Anywhere, Where::Everywhere].into_iter().chain(each);
                places.map(|at| Self::Decided { at, value }).collect()
            }
            Self::Violated(_) | Self::Stuck(_) | Self::Reached(_) | Self::Hand(_) => Vec::new(),
        }
    }

    /// The property or milestone that it names, if any.
    #[doc(hidden)]
    #[must_use]
    pub const fn property(self) -> Option<&'static PropertyWord> {
        match self {
            Self::Violated(word) | Self::Stuck(word) => word,
            Self::Reached(word) => Some(word),
            Self::Role { .. }
            | Self::Rule { .. }
            | Self::Decided { .. }
            | Self::Fault { .. }
            | Self::Hand(_)
            | Self::Answered { .. } => None,
        }
    }

    /// The same as [`Self::node`], to change it.
    pub(in crate::scenario) const fn node_mut(&mut self) -> Option<&mut NodeId> {
        match self {
            Self::Role { node, .. }
            | Self::Rule { node, .. }
            | Self::Fault { node, .. }
            | Self::Answered { node, .. } => node.as_mut(),
            Self::Decided { at: Where::Node(node), .. } => Some(node),
            Self::Decided { .. } | Self::Violated(_) | Self::Stuck(_) | Self::Reached(_) | Self::Hand(_) => {
                None
            }
        }
    }

    /// The node that it names, if any.
    #[must_use]
    pub const fn node(self) -> Option<NodeId> {
        match self {
            Self::Role { node, .. }
            | Self::Rule { node, .. }
            | Self::Fault { node, .. }
            | Self::Answered { node, .. } => node,
            Self::Decided { at: Where::Node(node), .. } => Some(node),
            Self::Decided { .. } | Self::Violated(_) | Self::Stuck(_) | Self::Reached(_) | Self::Hand(_) => {
                None
            }
        }
    }
}

/// A protocol's properties of one kind.
pub(in crate::scenario) fn properties(entry: &Entry, kind: PropertyKind) -> Vec<&'static PropertyWord> {
    let words = entry.words().into_iter();
    words.filter(|(known, _)| *known == kind).map(|(_, word)| word).collect()
}

/// The claims of a run or a goal.
pub(in crate::scenario) const CLAIMS: List<ClaimForm> = List(ClaimForm, 0, CLAIMS_MAX);
const NTH_FAULT: Whole<u32> = Whole(1, FAULTS_MAX as u32);

object! {
    /// A claim that is written in full.
    struct Bounded: Claim, |fields, run|
    [Claim { what, from, by, at_least, at_most }] => {
        ..what: Counted;
        /// The start of the window. Defaults to the start of the run.
        from: MOMENT.or(Time(0));
        /// The end of the window. Defaults to the end of the run.
        by(from: Time): Moment(from, DURATION_MAX).optional();
        /// The minimum count. Defaults to 1 if neither bound is given.
        at_least: Whole(1, COUNT_MAX).optional(), get Some(*at_least).filter(|least| *least != implied(*at_most));
        /// The maximum count.
        at_most(at_least: Option<u32>): Whole(at_least.unwrap_or(0), COUNT_MAX).optional();

        let at_least = at_least.unwrap_or(implied(at_most));
    }
}

/// The minimum count of a claim that does not state it.
fn implied(at_most: Option<u32>) -> u32 {
    at_most.is_none().into()
}

variants! {
    /// The events that a claim counts.
    pub(in crate::scenario) struct Counted: What, |run|
    [What::Violated(violated)] => {
        /// Counts violations of this property. Use `anything` to match any property.
        violated: Property(PropertyKind::Always);
    }
    [What::Stuck(stuck)] => {
        /// Counts how often this liveness property is not satisfied in time. Use `anything` to match any
        /// property.
        stuck: Property(PropertyKind::Eventually);
    }
    [What::Reached(reached)] => {
        /// Counts once if the run reaches this milestone.
        reached: Point;
    }
    [What::Role { role, node }] => {
        /// Counts how often a node assumes this role or enters a new epoch in this role.
        role: Listed(|spec| spec.roles.iter().map(|role| role.id).collect());
        /// The node or site that assumes the role. Defaults to any node.
        node: NodeOrSite.optional();
    }
    [What::Rule { rule, node }] => {
        /// Counts how often this rule fires.
        rule: Listed(|spec| spec.rules.iter().map(|rule| rule.name).collect());
        /// The node or site where the rule fires. Defaults to any node.
        node: NodeOrSite.optional();
    }
    [What::Decided { at: decided, value }] => {
        /// Counts the slots decided on at least one node, on every node, or on the given node.
        decided: Deciders;
        /// The decided value. Defaults to any value.
        value: ValueName.optional();
    }
    [What::Fault { which: fault, node }] => {
        /// Counts faults as they begin. Specify a fault type, or a fault's position among the enabled faults.
        fault: WhichFaults;
        /// A node or site affected by the fault. Defaults to any node.
        node: NodeOrSite.optional();
    }
    [What::Hand(by_hand)] => {
        /// Counts manual actions of this type.
        by_hand: OrAnything(Hand::TAGS);
    }
    [What::Answered { client: answered, node }] => {
        /// Counts replies to this client (`c1`, `c2`…). Use `anyone` to match any client.
        answered: Asker;
        /// The node or site that replies. Defaults to any node.
        node: NodeOrSite.optional();
    }
}

forms! {
    /// A claim about how many times an event occurs within a time window.
    pub(in crate::scenario) struct ClaimForm: Claim as "claim" {
        read(place, run) => match place.word() {
            CLEAN => Ok(Claim::CLEAN),
            _ if place.is(serde_json::Value::is_object) => Bounded.read(place, run),
            _ => Err(place.refuse(words!("\"clean\" or an object such as {\"role\": \"leader\", \"by\": 900}"))),
        };
        write(claim, run) => if *claim == Claim::CLEAN { CLEAN.into() } else { Bounded.write(claim, run) };
        schema(run) => {
            let clean = json!({ "const": CLEAN, "description": "No property is ever violated." });
            schema::either([clean, Bounded.schema(run)])
        };
    }

    /// A property of this kind; `None`: any.
    struct Property(kind: PropertyKind): Option<&'static PropertyWord> {
        read(place, run) => {
            let known = properties(run.entry, kind);
            let find = |id: &str| known.iter().find(|word| word.id == id).copied();
            let renamed = RENAMED.iter().find(|(was, _)| place.word() == *was && find(was).is_none());
            match renamed.and_then(|(_, now)| find(now)) {
                None => Ok(known.get(place.choice(&or_anything(&ids(&known)))?).copied()),
                word => Ok(word),
            }
        };
        write(word, _) => word.map_or(ANYTHING, |word| word.id).into();
        schema(run) => schema::own_names(&or_anything(&ids(&properties(run.entry, kind))));
    }

    /// A point that a run may reach.
    struct Point: &'static PropertyWord {
        read(place, run) => {
            let known = properties(run.entry, PropertyKind::Sometimes);
            Ok(known[place.choice(&ids(&known))?])
        };
        write(word, _) => word.id.into();
        schema(run) => schema::own_names(&ids(&properties(run.entry, PropertyKind::Sometimes)));
    }

    /// The nodes at which a slot has to be decided.
    struct Deciders: Where {
        read(place, run) => match place.word() {
            ANYWHERE => Ok(Where::Anywhere),
            EVERYWHERE => Ok(Where::Everywhere),
            name if NodeId::parse(name).is_some() || !run.names.is_empty() || !run.sites.is_empty() || !run.twins.is_empty() =>
                NodeOrSite.read(place, run).map(Where::Node),
            _ => Err(place.refuse(
                words!("\"anywhere\", \"everywhere\" or a node from \"S1\" to \"S{nodes}\"", nodes = run.weights.len()),
            )),
        };
        write(at, run) => match *at {
            Where::Anywhere => ANYWHERE.into(),
            Where::Everywhere => EVERYWHERE.into(),
            Where::Node(node) => NodeOrSite.write(&node, run),
        };
        schema(run) => json!({ "anyOf": [schema::names(&[ANYWHERE, EVERYWHERE]), Node.schema(run)] });
    }

    /// A fault by its number, or faults by their kind.
    struct WhichFaults: Faults {
        read(place, run) => match place.value() {
            Some(serde_json::Value::Number(_)) => NTH_FAULT.read(place, run).map(Faults::Nth),
            _ => Ok(OrAnything(Breakage::TAGS).read(place, run)?.map_or(Faults::Any, Faults::Kind)),
        };
        write(which, _) => match *which {
            Faults::Nth(number) => number.into(),
            Faults::Kind(name) => name.into(),
            Faults::Any => ANYTHING.into(),
        };
        schema(run) => json!({ "anyOf": [NTH_FAULT.schema(run), OrAnything(Breakage::TAGS).schema(run)] });
    }

    /// A name from this list; `None`: any.
    struct OrAnything(names: &'static [&'static str]): Option<&'static str> {
        read(place, _) => Ok(names.get(place.choice(&or_anything(names))?).copied());
        write(name, _) => name.unwrap_or(ANYTHING).into();
        schema(_) => schema::names(&or_anything(names));
    }

    /// A client; `None`: any. The client after the last one is the person who uses the page.
    struct Asker: Option<ClientId> {
        read(place, run) => {
            let mut clients = (0..=run.clients.len() as u16).map(ClientId);
            if let Some(client) = clients.find(|id| place.word() != ANYONE && run.client_name(*id) == Some(place.word())) {
                return Ok(Some(client));
            }
            let names: Vec<String> = (1..=run.clients.len() + 1).map(|client| format!("c{client}")).collect();
            let found = place.choice(&names.iter().map(String::as_str).chain([ANYONE]).collect::<Vec<_>>())?;
            Ok((found < names.len()).then_some(ClientId(found as u16)))
        };
        write(client, _) => client.map_or_else(|| ANYONE.to_owned(), |client| format!("c{}", client.0 + 1)).into();
        schema(_) => json!({ "anyOf": [
            schema::pattern(&format!("^({ANYONE}|c[1-9][0-9]?)$")),
            { "type": "string", "minLength": 1, "maxLength": crate::scenario::NAME_MAX, "not": { "pattern": "^c[0-9]+$" } },
        ] });
    }
}

fn ids(properties: &[&PropertyWord]) -> Vec<&'static str> {
    properties.iter().map(|word| word.id).collect()
}

fn or_anything(names: &[&'static str]) -> Vec<&'static str> {
    [names, &[ANYTHING]].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::PROTOCOLS;

    #[test]
    fn a_bound_that_is_typed_counts_and_what_contradicts_it_gives_way() {
        let scenario = Scenario::plain(&PROTOCOLS[0], 5);
        let all = [
            (Bound::Least(3), (3, None, 0, None)),
            (Bound::Most(Some(5)), (3, Some(5), 0, None)),
            (Bound::Most(Some(0)), (0, Some(0), 0, None)),
            (Bound::Least(2), (2, None, 0, None)),
            (Bound::Least(0), (1, None, 0, None)),
            (Bound::By(Some(Time::ms(900))), (1, None, 0, Some(900))),
            (Bound::From(Time::ms(300)), (1, None, 300, Some(900))),
            (Bound::From(Time::ms(1_000)), (1, None, 1_000, None)),
            (Bound::By(Some(Time::ms(500))), (1, None, 0, Some(500))),
            (Bound::Least(u32::MAX), (COUNT_MAX, None, 0, Some(500))),
            (Bound::By(Some(Time(u64::MAX))), (COUNT_MAX, None, 0, Some(DURATION_MAX.0 / 1_000))),
        ];
        let mut claim = Claim::once(What::Stuck(None));
        for (bound, (at_least, at_most, from, by)) in all {
            claim = claim.within(bound);
            let (from, by) = (Time::ms(from), by.map(Time::ms));
            assert_eq!(claim, Claim { what: What::Stuck(None), from, by, at_least, at_most }, "{bound:?}");
            let text = claim.to_json(&scenario);
            assert_eq!(Claim::from_json(&text, &scenario), Ok(claim), "a document can have it: {text}");
        }
    }

    #[test]
    fn what_happens_at_a_node_can_be_asked_of_each() {
        let scenario = Scenario::plain(&PROTOCOLS[0], 3);
        for claim in Claim::examples(&PROTOCOLS[0], Time::ms(900)) {
            let places = claim.what.places(3);
            assert!(places.is_empty() || places.contains(&claim.what), "{claim:?}");
            assert_eq!(places.iter().filter(|what| what.node().is_some()).count(), places.len().min(3));
            for what in places {
                let text = Claim::once(what).to_json(&scenario);
                assert_eq!(Claim::from_json(&text, &scenario), Ok(Claim::once(what)), "{text}");
            }
        }
    }

    #[test]
    fn a_claim_is_typed_as_documents_have_it() {
        for entry in PROTOCOLS {
            let scenario = Scenario::plain(entry, 5);
            for claim in Claim::examples(entry, Time::ms(900)) {
                let text = claim.to_json(&scenario);
                assert_eq!(Claim::from_json(&text, &scenario), Ok(claim), "{text}");
            }
            assert_eq!(Claim::from_json(" clean ", &scenario), Ok(Claim::CLEAN), "a word needs no quotes");
            let refusal =
                Claim::from_json("{\"answered\": \"c9\"}", &scenario).expect_err("there is no such client");
            assert_eq!(refusal.path, "claim.answered");
            assert!(Claim::from_json("{\"role\": ", &scenario).is_err());
        }
    }
}
