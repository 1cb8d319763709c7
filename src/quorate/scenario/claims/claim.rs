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
//! {"outage": 700, "at_most": 0}
//! {"slow_write": 20, "from": 1500, "at_most": 0}
//! ```
//!
//! A claim may name a site instead of a node, to match any node at that site. Sites are encoded as IDs from 128
//! upwards, which no node uses.
//!
//! `from` defaults to the start of the run and `by` to its end. Both are inclusive. `at_least` is 1 if neither
//! bound is given. `"clean"` is short for `{"violated": "anything", "at_most": 0}`. `violated` counts violations of
//! safety properties. `stuck` counts liveness properties that missed their deadline after the faults ended, at the
//! time of the deadline. `reached` counts milestones, each at most once. `outage` and `slow_write` count the
//! outages and writes that last longer than a limit, at the time at which they exceed it.

use crate::catalogue::Entry;
use crate::model::{ClientId, NodeId, NodeSet, PropertyKind, PropertySpec, Span, Time, Value};
use crate::scenario::format::fault::{self, FaultKindForm};
use crate::scenario::format::form::*;
use crate::scenario::format::manual_action::ManualActionForm;
use crate::scenario::format::operation::ValueForm;
use crate::scenario::{CLAIMS_MAX, DURATION_MAX, FAULTS_MAX, site_member};

/// An assertion about how often an event occurs within a time window of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Claim {
    /// The events that are counted.
    pub what: EventPattern,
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
pub enum ClaimBound {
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
pub enum EventPattern {
    /// Violations of this safety property, or of any property if `None`.
    Violated(Option<&'static PropertySpec>),
    /// Missed deadlines of this liveness property, or of any property if `None`.
    Stuck(Option<&'static PropertySpec>),
    /// The run reached this milestone.
    Reached(&'static PropertySpec),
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
        at: DecisionScope,
        /// The decided value. `None` matches any entry, including entries without a value.
        value: Option<Value>,
    },
    /// Faults that began.
    Fault {
        /// Selects which of the scenario's faults the claim counts.
        which: FaultSelector,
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
    /// Outages that last longer than this.
    Outage(Span),
    /// Writes that are not acknowledged within this time.
    SlowWrite(Span),
}

/// The faults that a claim counts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultSelector {
    /// The nth enabled fault, counting from 1.
    Nth(u32),
    /// Faults of this kind, as named in scenario files.
    Kind(&'static str),
    /// All faults.
    Any,
}

/// The nodes at which a slot has to be decided to be counted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DecisionScope {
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
const RENAMED_PROPERTIES: [(&str, &str); 1] = [("answered-in-time", "served-in-time")];
/// The claim that nothing is ever violated.
const NO_VIOLATIONS_KEYWORD: &str = "clean";
/// The wildcard that matches any safety or liveness property, fault or manual action.
const WILDCARD: &str = "anything";
/// The wildcard that matches any client.
const ANY_CLIENT: &str = "anyone";
const ANY_NODE: &str = "anywhere";
const EVERY_NODE: &str = "everywhere";

impl Claim {
    /// No property is ever violated.
    pub const CLEAN: Self =
        Self { what: EventPattern::Violated(None), from: Time(0), by: None, at_least: 0, at_most: Some(0) };

    /// Creates a claim that an event occurs at least once in the run.
    #[must_use]
    pub const fn once(what: EventPattern) -> Self {
        Self { what, from: Time(0), by: None, at_least: 1, at_most: None }
    }

    /// Parses a claim about the scenario `about` from JSON, such as `{"role": "leader", "by": 900}`.
    ///
    /// # Errors
    /// Fails if the text is not a claim, or names something that the scenario does not have.
    pub fn from_json(text: &str, about: &Scenario) -> Result<Self, InputError> {
        // A person may type a single word without quotes.
        let value = crate::scenario::parse(text).unwrap_or_else(|_| text.trim().into());
        ClaimForm.read(&JsonCursor::with_path("claim", &value), about)
    }

    /// Serialises the claim in the format of scenario files.
    #[must_use]
    pub fn to_json(&self, about: &Scenario) -> String {
        ClaimForm.write(self, about).compact()
    }

    /// Returns example claims for this protocol, one per applicable kind, for an author to start from.
    #[must_use]
    pub fn examples(entry: &Entry, by: Time) -> Vec<Self> {
        let of_kind = |kind| properties_of_kind(entry, kind).into_iter().next();
        let lead = entry.spec.roles.iter().rposition(|role| role.rank > 0).map(|role| role as u8);
        let by = |what| Self { by: Some(by), ..Self::once(what) };
        let never = |what| Self { at_least: 0, at_most: Some(0), ..Self::once(what) };
        let made = [
            Some(Self::CLEAN),
            of_kind(PropertyKind::Eventually).map(|_| never(EventPattern::Stuck(None))),
            of_kind(PropertyKind::Sometimes).map(|word| by(EventPattern::Reached(word))),
            lead.map(|role| by(EventPattern::Role { role, node: None })),
            Some(by(EventPattern::Decided { at: DecisionScope::Everywhere, value: None })),
            Some(Self { at_least: 10, ..Self::once(EventPattern::Answered { client: None, node: None }) }),
        ];
        made.into_iter().flatten().collect()
    }

    /// Returns the claim with one bound replaced. An existing bound that contradicts the new one is relaxed.
    #[must_use]
    pub fn with_bound(mut self, bound: ClaimBound) -> Self {
        let last = Time(DURATION_MAX.0);
        match bound {
            ClaimBound::Least(least) => {
                self.at_least = least.min(COUNT_MAX);
                self.at_most = self.at_most.filter(|most| self.at_least <= *most);
            }
            ClaimBound::Most(most) => {
                self.at_most = most.map(|most| most.min(COUNT_MAX));
                if self.at_most.is_some_and(|most| most < self.at_least) {
                    self.at_least = 0;
                }
            }
            ClaimBound::From(from) => {
                self.from = from.min(last);
                self.by = self.by.filter(|by| self.from <= *by);
            }
            ClaimBound::By(by) => {
                self.by = by.map(|by| by.min(last));
                if self.by.is_some_and(|by| by < self.from) {
                    self.from = Time(0);
                }
            }
        }
        // A claim without any bound would say nothing.
        self.at_least = self.at_least.max(default_at_least(self.at_most));
        self
    }

    /// Returns whether the claim names one of `nodes`. Also returns true if `nodes` is empty or the event is not
    /// tied to a node.
    pub(in crate::scenario) fn names_one_of(&self, nodes: NodeSet) -> bool {
        match self.what {
            EventPattern::Violated(_)
            | EventPattern::Stuck(_)
            | EventPattern::Reached(_)
            | EventPattern::Hand(_)
            | EventPattern::Outage(_)
            | EventPattern::SlowWrite(_)
            | EventPattern::Decided { .. } => true,
            // These faults hit links, not a single node.
            EventPattern::Fault { which: FaultSelector::Kind(kind), node: None }
                if !fault::NODE_FAULT_KINDS.contains(&kind) =>
            {
                true
            }
            EventPattern::Role { node, .. }
            | EventPattern::Rule { node, .. }
            | EventPattern::Fault { node, .. }
            | EventPattern::Answered { node, .. } => {
                nodes.is_empty() || node.is_some_and(|id| nodes.contains(site_member(id).unwrap_or(id)))
            }
        }
    }
}

impl EventPattern {
    /// Returns this pattern for each location where the event can occur, starting with "anywhere". Empty for events
    /// that have no location.
    #[must_use]
    pub fn location_variants(self, nodes: usize) -> Vec<Self> {
        let each = || std::iter::once(None).chain((0..nodes).map(|place| Some(NodeId::at(place))));
        match self {
            Self::Role { role, .. } => each().map(|node| Self::Role { role, node }).collect(),
            Self::Rule { rule, .. } => each().map(|node| Self::Rule { rule, node }).collect(),
            Self::Fault { which, .. } => each().map(|node| Self::Fault { which, node }).collect(),
            Self::Answered { client, .. } => each().map(|node| Self::Answered { client, node }).collect(),
            Self::Decided { value, .. } => {
                let each = each().flatten().map(DecisionScope::Node);
                let places = [DecisionScope::Anywhere, DecisionScope::Everywhere].into_iter().chain(each);
                places.map(|at| Self::Decided { at, value }).collect()
            }
            Self::Violated(_)
            | Self::Stuck(_)
            | Self::Reached(_)
            | Self::Hand(_)
            | Self::Outage(_)
            | Self::SlowWrite(_) => Vec::new(),
        }
    }

    /// Returns the property or milestone that the pattern names, if any.
    #[must_use]
    pub const fn property(self) -> Option<&'static PropertySpec> {
        match self {
            Self::Violated(word) | Self::Stuck(word) => word,
            Self::Reached(word) => Some(word),
            Self::Role { .. }
            | Self::Rule { .. }
            | Self::Decided { .. }
            | Self::Fault { .. }
            | Self::Hand(_)
            | Self::Outage(_)
            | Self::SlowWrite(_)
            | Self::Answered { .. } => None,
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
            Self::Decided { at: DecisionScope::Node(node), .. } => Some(node),
            Self::Decided { .. }
            | Self::Violated(_)
            | Self::Stuck(_)
            | Self::Reached(_)
            | Self::Hand(_)
            | Self::Outage(_)
            | Self::SlowWrite(_) => None,
        }
    }
}

/// A protocol's properties of one kind.
pub(in crate::scenario) fn properties_of_kind(
    entry: &Entry,
    kind: PropertyKind,
) -> Vec<&'static PropertySpec> {
    let words = entry.property_specs().into_iter();
    words.filter(|(known, _)| *known == kind).map(|(_, word)| word).collect()
}

/// The JSON format of the list of claims in a scenario or goal.
pub(in crate::scenario) const CLAIMS_FORM: ListForm<ClaimForm> = ListForm(ClaimForm, 0, CLAIMS_MAX);
const FAULT_NUMBER_FORM: IntegerForm<u32> = IntegerForm(1, FAULTS_MAX as u32);

object! {
    /// A claim that is written in full.
    struct ClaimObjectForm: Claim, |fields, run|
    [Claim { what, from, by, at_least, at_most }] => {
        ..what: EventPatternForm;
        /// The start of the window. Defaults to the start of the run.
        from: TIME_FORM.or(Time(0));
        /// The end of the window. Defaults to the end of the run.
        by(from: Time): TimeForm(from, DURATION_MAX).optional();
        /// The minimum count. Defaults to 1 if neither bound is given.
        at_least: IntegerForm(1, COUNT_MAX).optional(), get Some(*at_least).filter(|least| *least != default_at_least(*at_most));
        /// The maximum count.
        at_most(at_least: Option<u32>): IntegerForm(at_least.unwrap_or(0), COUNT_MAX).optional();

        let at_least = at_least.unwrap_or(default_at_least(at_most));
    }
}

/// Returns the minimum count for a claim that omits `at_least`.
fn default_at_least(at_most: Option<u32>) -> u32 {
    at_most.is_none().into()
}

variants! {
    /// The events that a claim counts.
    pub(in crate::scenario) struct EventPatternForm: EventPattern, |run|
    [EventPattern::Violated(violated)] => {
        /// Counts violations of this property. Use `anything` to match any property.
        violated: PropertyNameForm(PropertyKind::Always);
    }
    [EventPattern::Stuck(stuck)] => {
        /// Counts how often this liveness property is not satisfied in time. Use `anything` to match any
        /// property.
        stuck: PropertyNameForm(PropertyKind::Eventually);
    }
    [EventPattern::Reached(reached)] => {
        /// Counts once if the run reaches this milestone.
        reached: MilestoneForm;
    }
    [EventPattern::Role { role, node }] => {
        /// Counts how often a node assumes this role or enters a new epoch in this role.
        role: SpecItemNameForm(|spec| spec.roles.iter().map(|role| role.id).collect());
        /// The node or site that assumes the role. Defaults to any node.
        node: NodeOrSiteForm.optional();
    }
    [EventPattern::Rule { rule, node }] => {
        /// Counts how often this rule fires.
        rule: SpecItemNameForm(|spec| spec.rules.iter().map(|rule| rule.name).collect());
        /// The node or site where the rule fires. Defaults to any node.
        node: NodeOrSiteForm.optional();
    }
    [EventPattern::Decided { at: decided, value }] => {
        /// Counts the slots decided on at least one node, on every node, or on the given node.
        decided: DecisionScopeForm;
        /// The decided value. Defaults to any value.
        value: ValueForm.optional();
    }
    [EventPattern::Fault { which: fault, node }] => {
        /// Counts faults as they begin. Specify a fault type, or a fault's position among the enabled faults.
        fault: FaultSelectorForm;
        /// A node or site affected by the fault. Defaults to any node.
        node: NodeOrSiteForm.optional();
    }
    [EventPattern::Hand(by_hand)] => {
        /// Counts manual actions of this type.
        by_hand: NameOrWildcardForm(ManualActionForm::TAGS);
    }
    [EventPattern::Answered { client: answered, node }] => {
        /// Counts replies to this client (`c1`, `c2`…). Use `anyone` to match any client.
        answered: ClientSelectorForm;
        /// The node or site that replies. Defaults to any node.
        node: NodeOrSiteForm.optional();
    }
    [EventPattern::Outage(outage)] => {
        /// Counts the outages that last longer than this. Use `"at_most": 0` to limit the longest outage.
        outage: DurationForm(Span(0), DURATION_MAX);
    }
    [EventPattern::SlowWrite(slow_write)] => {
        /// Counts the writes that are not acknowledged within this time. Use `"at_most": 0` to limit the slowest
        /// write.
        slow_write: DurationForm(Span(0), DURATION_MAX);
    }
}

forms! {
    /// A claim about how many times an event occurs within a time window.
    pub(in crate::scenario) struct ClaimForm: Claim as "claim" {
        read(place, run) => match place.str_or_empty() {
            NO_VIOLATIONS_KEYWORD => Ok(Claim::CLEAN),
            _ if place.satisfies(serde_json::Value::is_object) => ClaimObjectForm.read(place, run),
            _ => Err(place.error(words!("\"clean\" or an object such as {\"role\": \"leader\", \"by\": 900}"))),
        };
        write(claim, run) => if *claim == Claim::CLEAN { NO_VIOLATIONS_KEYWORD.into() } else { ClaimObjectForm.write(claim, run) };
        schema(run) => {
            let clean = json!({ "const": NO_VIOLATIONS_KEYWORD, "description": "No property is ever violated." });
            schema::one_of([clean, ClaimObjectForm.schema(run)])
        };
    }

    /// A property of this kind; `None`: any.
    struct PropertyNameForm(kind: PropertyKind): Option<&'static PropertySpec> {
        read(place, run) => {
            let known = properties_of_kind(run.entry, kind);
            let find = |id: &str| known.iter().find(|word| word.id == id).copied();
            let renamed = RENAMED_PROPERTIES.iter().find(|(was, _)| place.str_or_empty() == *was && find(was).is_none());
            match renamed.and_then(|(_, now)| find(now)) {
                None => Ok(known.get(place.read_choice(&with_wildcard(&property_ids(&known)))?).copied()),
                word => Ok(word),
            }
        };
        write(word, _) => word.map_or(WILDCARD, |word| word.id).into();
        schema(run) => schema::protocol_specific_enum(&with_wildcard(&property_ids(&properties_of_kind(run.entry, kind))));
    }

    /// A point that a run may reach.
    struct MilestoneForm: &'static PropertySpec {
        read(place, run) => {
            let known = properties_of_kind(run.entry, PropertyKind::Sometimes);
            Ok(known[place.read_choice(&property_ids(&known))?])
        };
        write(word, _) => word.id.into();
        schema(run) => schema::protocol_specific_enum(&property_ids(&properties_of_kind(run.entry, PropertyKind::Sometimes)));
    }

    /// The nodes at which a slot has to be decided.
    struct DecisionScopeForm: DecisionScope {
        read(place, run) => match place.str_or_empty() {
            ANY_NODE => Ok(DecisionScope::Anywhere),
            EVERY_NODE => Ok(DecisionScope::Everywhere),
            name if NodeId::parse(name).is_some() || !run.names.is_empty() || !run.sites.is_empty() || !run.twins.is_empty() =>
                NodeOrSiteForm.read(place, run).map(DecisionScope::Node),
            _ => Err(place.error(
                words!("\"anywhere\", \"everywhere\" or a node from \"S1\" to \"S{nodes}\"", nodes = run.weights.len()),
            )),
        };
        write(at, run) => match *at {
            DecisionScope::Anywhere => ANY_NODE.into(),
            DecisionScope::Everywhere => EVERY_NODE.into(),
            DecisionScope::Node(node) => NodeOrSiteForm.write(&node, run),
        };
        schema(run) => json!({ "anyOf": [schema::string_enum(&[ANY_NODE, EVERY_NODE]), NodeForm.schema(run)] });
    }

    /// A fault by its number, or faults by their kind.
    struct FaultSelectorForm: FaultSelector {
        read(place, run) => match place.as_number() {
            Some(_) => FAULT_NUMBER_FORM.read(place, run).map(FaultSelector::Nth),
            None => Ok(NameOrWildcardForm(FaultKindForm::TAGS).read(place, run)?.map_or(FaultSelector::Any, FaultSelector::Kind)),
        };
        write(which, _) => match *which {
            FaultSelector::Nth(number) => number.into(),
            FaultSelector::Kind(name) => name.into(),
            FaultSelector::Any => WILDCARD.into(),
        };
        schema(run) => json!({ "anyOf": [FAULT_NUMBER_FORM.schema(run), NameOrWildcardForm(FaultKindForm::TAGS).schema(run)] });
    }

    /// A name from this list; `None`: any.
    struct NameOrWildcardForm(names: &'static [&'static str]): Option<&'static str> {
        read(place, _) => Ok(names.get(place.read_choice(&with_wildcard(names))?).copied());
        write(name, _) => name.unwrap_or(WILDCARD).into();
        schema(_) => schema::string_enum(&with_wildcard(names));
    }

    /// A client; `None`: any. The client after the last one is the person who uses the page.
    struct ClientSelectorForm: Option<ClientId> {
        read(place, run) => {
            let mut clients = (0..=run.clients.len() as u16).map(ClientId);
            if let Some(client) = clients.find(|id| place.str_or_empty() != ANY_CLIENT && run.client_name(*id) == Some(place.str_or_empty())) {
                return Ok(Some(client));
            }
            let names: Vec<String> = (1..=run.clients.len() + 1).map(|client| format!("c{client}")).collect();
            let found = place.read_choice(&names.iter().map(String::as_str).chain([ANY_CLIENT]).collect::<Vec<_>>())?;
            Ok((found < names.len()).then_some(ClientId(found as u16)))
        };
        write(client, _) => client.map_or_else(|| ANY_CLIENT.to_owned(), |client| format!("c{}", client.0 + 1)).into();
        schema(_) => json!({ "anyOf": [
            schema::pattern(&format!("^({ANY_CLIENT}|c[1-9][0-9]?)$")),
            { "type": "string", "minLength": 1, "maxLength": crate::scenario::NAME_MAX, "not": { "pattern": "^c[0-9]+$" } },
        ] });
    }
}

fn property_ids(properties: &[&PropertySpec]) -> Vec<&'static str> {
    properties.iter().map(|word| word.id).collect()
}

fn with_wildcard(names: &[&'static str]) -> Vec<&'static str> {
    [names, &[WILDCARD]].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::PROTOCOLS;

    #[test]
    fn a_bound_that_is_typed_counts_and_what_contradicts_it_gives_way() {
        let scenario = Scenario::plain(&PROTOCOLS[0], 5);
        let all = [
            (ClaimBound::Least(3), (3, None, 0, None)),
            (ClaimBound::Most(Some(5)), (3, Some(5), 0, None)),
            (ClaimBound::Most(Some(0)), (0, Some(0), 0, None)),
            (ClaimBound::Least(2), (2, None, 0, None)),
            (ClaimBound::Least(0), (1, None, 0, None)),
            (ClaimBound::By(Some(Time::ms(900))), (1, None, 0, Some(900))),
            (ClaimBound::From(Time::ms(300)), (1, None, 300, Some(900))),
            (ClaimBound::From(Time::ms(1_000)), (1, None, 1_000, None)),
            (ClaimBound::By(Some(Time::ms(500))), (1, None, 0, Some(500))),
            (ClaimBound::Least(u32::MAX), (COUNT_MAX, None, 0, Some(500))),
            (ClaimBound::By(Some(Time(u64::MAX))), (COUNT_MAX, None, 0, Some(DURATION_MAX.0 / 1_000))),
        ];
        let mut claim = Claim::once(EventPattern::Stuck(None));
        for (bound, (at_least, at_most, from, by)) in all {
            claim = claim.with_bound(bound);
            let (from, by) = (Time::ms(from), by.map(Time::ms));
            assert_eq!(
                claim,
                Claim { what: EventPattern::Stuck(None), from, by, at_least, at_most },
                "{bound:?}"
            );
            let text = claim.to_json(&scenario);
            assert_eq!(Claim::from_json(&text, &scenario), Ok(claim), "a document can have it: {text}");
        }
    }

    #[test]
    fn what_happens_at_a_node_can_be_asked_of_each() {
        let scenario = Scenario::plain(&PROTOCOLS[0], 3);
        for claim in Claim::examples(&PROTOCOLS[0], Time::ms(900)) {
            let places = claim.what.location_variants(3);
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
            let error =
                Claim::from_json("{\"answered\": \"c9\"}", &scenario).expect_err("there is no such client");
            assert_eq!(error.path, "claim.answered");
            assert!(Claim::from_json("{\"role\": ", &scenario).is_err());
        }
    }
}
