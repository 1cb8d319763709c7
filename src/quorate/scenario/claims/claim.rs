//! Claims, which are assertions about a run that can be checked by replaying its scenario.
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
//! A claim may name a site instead of a node, to match any node at that site. Sites are encoded as IDs from 128
//! upwards, which no node uses.
//!
//! `from` defaults to the start of the run and `by` to its end. Both are inclusive. `at_least` is 1 if neither
//! bound is given. `"clean"` is short for `{"violated": "anything", "at_most": 0}`. `violated` counts violations of
//! safety properties. `stuck` counts liveness properties that missed their deadline after the faults ended, at the
//! time of the deadline. `reached` counts milestones, each at most once.

use crate::catalogue::Entry;
use crate::model::{ClientId, NodeId, NodeSet, PropertyKind, PropertyWord, Time, Value};
use crate::scenario::format::fault::{self, Breakage};
use crate::scenario::format::form::*;
use crate::scenario::format::hand::Hand;
use crate::scenario::format::operation::ValueName;
use crate::scenario::{CLAIMS_MAX, DURATION_MAX, FAULTS_MAX, site_member};

/// An assertion about how often an event occurs within a time window of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Claim {
    /// The events that are counted.
    pub what: What,
    /// The start of the time window in which events are counted.
    pub from: Time,
    /// The inclusive end of the window, or `None` for the end of the run.
    pub by: Option<Time>,
    /// The minimum number of matching events for the claim to hold.
    pub at_least: u32,
    /// The maximum number of matching events for the claim to hold, or `None` for no limit.
    pub at_most: Option<u32>,
}

/// A bound on a claim's count or time window.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Bound {
    /// The minimum number of matching events.
    Least(u32),
    /// The maximum number of matching events, or `None` for no limit.
    Most(Option<u32>),
    /// The start of the time window in which events are counted.
    From(Time),
    /// The end of the window, or `None` for the end of the run.
    By(Option<Time>),
}

/// The kinds of events that a claim can count.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum What {
    /// Violations of this safety property, or of any property if `None`.
    Violated(Option<&'static PropertyWord>),
    /// Missed deadlines of this liveness property, or of any property if `None`.
    Stuck(Option<&'static PropertyWord>),
    /// The run reached this milestone.
    Reached(&'static PropertyWord),
    /// A node took a role, or entered a new epoch in it.
    Role {
        /// An index into [`Spec::roles`](crate::model::Spec::roles).
        role: u8,
        /// The node, or `None` for any node.
        node: Option<NodeId>,
    },
    /// A node applied a particular protocol rule.
    Rule {
        /// An index into [`Spec::rules`](crate::model::Spec::rules).
        rule: u8,
        /// The node, or `None` for any node.
        node: Option<NodeId>,
    },
    /// Slots that were decided.
    Decided {
        /// The nodes at which a slot must be decided.
        at: Where,
        /// The decided value. `None` matches any entry, including entries without a value.
        value: Option<Value>,
    },
    /// Faults that began.
    Fault {
        /// Selects which of the scenario's faults the claim counts.
        which: Faults,
        /// A node that the fault must affect, or `None` for no restriction.
        node: Option<NodeId>,
    },
    /// Manual actions of this kind, as named in scenario files, or of any kind if `None`.
    Hand(Option<&'static str>),
    /// Requests that were answered.
    Answered {
        /// The client that sent the request, or `None` for any client.
        client: Option<ClientId>,
        /// The node that replied, or `None` for any node.
        node: Option<NodeId>,
    },
}

/// The faults that a claim counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Faults {
    /// The nth enabled fault, counting from 1.
    Nth(u32),
    /// Faults of this kind, as named in scenario files.
    Kind(&'static str),
    /// All faults.
    Any,
}

/// The nodes at which a slot has to be decided to be counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Where {
    /// A log slot counts once at least one node has decided it.
    Anywhere,
    /// A log slot counts once every node has decided it.
    Everywhere,
    /// A log slot counts once this node has decided it.
    Node(NodeId),
}

/// The largest count that a claim may specify.
const COUNT_MAX: u32 = 1_000_000;
/// Pairs of a property's name in older scenario files and its current name.
const RENAMED: [(&str, &str); 1] = [("answered-in-time", "served-in-time")];
/// The claim that nothing is ever violated.
const CLEAN: &str = "clean";
/// The wildcard that matches any safety or liveness property, fault or manual action.
const ANYTHING: &str = "anything";
/// The wildcard that matches any client.
const ANYONE: &str = "anyone";
const ANYWHERE: &str = "anywhere";
const EVERYWHERE: &str = "everywhere";

impl Claim {
    /// No property is ever violated.
    pub const CLEAN: Self =
        Self { what: What::Violated(None), from: Time(0), by: None, at_least: 0, at_most: Some(0) };

    /// Creates a claim that an event occurs at least once in the run.
    #[must_use]
    pub const fn once(what: What) -> Self {
        Self { what, from: Time(0), by: None, at_least: 1, at_most: None }
    }

    /// Parses a claim about the scenario `about` from JSON, such as `{"role": "leader", "by": 900}`.
    ///
    /// # Errors
    /// Fails if the text is not a claim, or names something that the scenario does not have.
    pub fn from_json(text: &str, about: &Scenario) -> Result<Self, Refusal> {
        // A person may type a single word without quotes.
        let value = serde_json::from_str(text).unwrap_or_else(|_| text.trim().into());
        ClaimForm.read(&Place::named("claim", &value), about)
    }

    /// Serialises the claim in the format of scenario files.
    #[must_use]
    pub fn to_json(&self, about: &Scenario) -> String {
        ClaimForm.write(self, about).compact()
    }

    /// Returns example claims for this protocol, one per applicable kind, for an author to start from.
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

    /// Returns the claim with one bound replaced. An existing bound that contradicts the new one is relaxed.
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

    /// Returns whether the claim names one of `nodes`. Also returns true if `nodes` is empty or the event is not
    /// tied to a node.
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
    /// Returns this pattern for each location where the event can occur, starting with "anywhere". Empty for events
    /// that have no location.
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

    /// Returns the property or milestone that the pattern names, if any.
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

    /// The mutable version of [`Self::node`].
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

    /// Returns the node that the pattern names, if any.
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

/// The JSON format of the list of claims in a scenario or goal.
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

/// Returns the minimum count for a claim that omits `at_least`.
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
