//! Quorum systems that are not defined by vote thresholds.
//!
//! ```json
//! {"grid": {"rows": 2, "columns": 3}}
//! {"prepare": "S1*S2*S3 + S4*S5*S6", "accept": "dual"}
//! ```
//!
//! A named system, such as a grid, applies to all phases and makes quorums overlap wherever the protocol requires
//! it. Alternatively, each phase can have a rule in quoracle's notation (see [`crate::quorum::spec`]), and a phase
//! without a rule uses its vote threshold. `dual` means all sets that intersect every quorum of the first rule.

use super::form::*;
use crate::model::{COPIES, NODES_MAX, NodeSet, PhaseSpec, SettingValue, Setup, Spec};
use crate::quorum::{Expr, SystemParameter, WellKnownSystem, answerable, rules as rules_of};
use crate::scenario::error::FoundInput;
use serde_json::{Map, Value};

/// The maximum length of a quorum rule, in characters.
const RULE_CHARS_MAX: usize = 2_000;

/// The keyword for the dual of the first rule, whose quorums intersect all quorums of that rule.
pub(super) const DUAL: &str = "dual";

/// A quorum system that replaces the vote thresholds of some or all phases.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Quorums {
    /// A named system, such as a grid, that applies to all phases.
    System(WellKnownSystem),
    /// Explicit quorum rules, keyed by phase ID.
    Rules(Vec<(&'static str, Expr)>),
}

impl Quorums {
    /// Adapts the quorums to another protocol, keeping the rules of phases with the same name. Returns `None` if no
    /// rule remains.
    #[must_use]
    pub(crate) fn under(self, spec: &'static Spec) -> Option<Self> {
        let Self::Rules(mut own) = self else { return Some(self) };
        own.retain(|(id, _)| spec.phases.iter().any(|phase| phase.id == *id));
        (!own.is_empty()).then_some(Self::Rules(own))
    }

    /// Returns the scenario's quorums with the rule of one phase replaced by `text`. If `text` is empty, the phase
    /// uses its vote threshold.
    ///
    /// # Errors
    /// Fails if the text is not a valid rule over the scenario's nodes, or the protocol cannot use such quorums.
    pub fn with_rule(scenario: &Scenario, phase: usize, text: &str) -> Result<Option<Self>, InputError> {
        let (spec, rule) = (scenario.spec(), scenario.rule());
        let texts = spec.phases.iter().enumerate().map(|(place, word)| {
            let own = rule.phase_expr(place).map(ToString::to_string).unwrap_or_default();
            (word.id, if place == phase { text.trim().to_owned() } else { own })
        });
        let texts = texts.filter(|(_, text)| !text.is_empty());
        let texts =
            Value::from(texts.map(|(id, text)| (id.to_owned(), Value::from(text))).collect::<Map<_, _>>());
        QuorumsForm.read(&JsonCursor::with_path("quorums", &texts), scenario)
    }

    /// Returns the quorum expression of each protocol phase. An entry is `None` if the phase uses a vote threshold
    /// or needs all nodes.
    #[must_use]
    pub(crate) fn of_phases(&self, spec: &Spec) -> Vec<Option<Expr>> {
        let own = match self {
            Self::System(system) => return phase_rules_for_system(system, spec),
            Self::Rules(own) => own,
        };
        let rule = |id: &str| own.iter().find(|(phase, _)| *phase == id).map(|(_, rule)| rule.clone());
        spec.phases.iter().map(|phase| rule(phase.id).filter(|_| !phase.is_unanimous())).collect()
    }
}

/// Assigns a quorum system's rules to a protocol's phases. A phase whose quorums must overlap each other gets
/// quorums that overlap all others. If two different phases must overlap, one gets the read rule and the other the
/// write rule.
fn phase_rules_for_system(system: &WellKnownSystem, spec: &Spec) -> Vec<Option<Expr>> {
    let Some([reads, writes, both]) = rules_of(system) else { return Vec::new() };
    let mut sides: Vec<Option<bool>> = Vec::new();
    for phase in 0..spec.phases.len() {
        let near = |other: usize| {
            // A protocol that requires no overlap still has one read phase and one write phase.
            spec.must_meet.is_empty() && other != phase
                || spec
                    .must_meet
                    .iter()
                    .any(|pair| [(pair.a, pair.b), (pair.b, pair.a)].contains(&(phase, other)))
        };
        let free = |side: bool| !(0..phase).any(|other| near(other) && sides[other] == Some(side));
        // The read and write rules are not enough if three or more phases must all overlap.
        sides.push(if near(phase) { None } else { [false, true].into_iter().find(|side| free(*side)) });
    }
    let rule = |side: Option<bool>| match side {
        None => both.clone(),
        Some(false) => reads.clone(),
        Some(true) => writes.clone(),
    };
    sides
        .into_iter()
        .zip(spec.phases)
        .map(|(side, phase)| (!phase.is_unanimous()).then(|| rule(side)))
        .collect()
}

impl Scenario {
    /// Returns the nodes that can form quorums, which excludes nodes with other roles in the protocol. Empty if the
    /// protocol needs all nodes or none, or has several voting groups.
    #[must_use]
    pub fn deciding(&self) -> NodeSet {
        if self.spec().phases.iter().all(PhaseSpec::is_unanimous) {
            return NodeSet::EMPTY;
        }
        let groups = self.entry.groups(&Setup::new(&self.votes(), &self.topology(), &self.settings));
        match groups.as_slice() {
            [] => NodeSet::full(self.weights.len()),
            [only] => only.voters(),
            _ => NodeSet::EMPTY,
        }
    }

    /// Checks that quorum rules that were built in code are usable, and short enough to be saved.
    pub(crate) fn check_quorums(&self) -> Result<(), InputError> {
        let Some(Quorums::Rules(rules)) = &self.quorums else { return Ok(()) };
        let is_too_long = rules.iter().any(|(_, rule)| rule.to_string().len() > RULE_CHARS_MAX);
        let expected = if is_too_long { Some(words!("simpler")) } else { self.quorum_system_error() };
        expected.map_or(Ok(()), |expected| {
            Err(unsupported_rules_error(&JsonCursor::with_path("quorums", &Value::Null), expected))
        })
    }

    /// Returns why the quorum system is unusable in this scenario, worded to follow "must be" and 应为, or `None` if
    /// it is usable.
    #[must_use]
    pub(crate) fn quorum_system_error(&self) -> Option<LocalizedText> {
        self.quorums.as_ref()?;
        let (rule, nodes, deciding) = (self.rule(), self.weights.len(), self.deciding());
        let copies = match self.settings.get(COPIES) {
            Some(SettingValue::Number(copies)) => copies as usize,
            Some(_) | None => nodes,
        };
        let named =
            rule.phase_exprs().iter().flatten().fold(NodeSet::EMPTY, |nodes, rule| nodes.or(rule.nodes()));
        if named.is_empty() || deciding.is_empty() {
            Some(words!("omitted, because this protocol does not use cluster-wide quorums"))
        } else if self.spec().byzantine.is_some() {
            Some(words!("omitted, because this protocol's quorums are fixed fractions of the total weight"))
        } else if !named.minus(deciding).is_empty() {
            Some(words!("limited to the voting nodes, {nodes}", nodes = deciding))
        } else if copies < nodes {
            Some(words!("omitted unless `settings.{COPIES}` is {nodes}", COPIES, nodes))
        } else if matches!(self.quorums, Some(Quorums::System(_))) || answerable(&rule).is_ok() {
            // The decision diagrams of the named systems are small.
            None
        } else if rule.phase_exprs().contains(&None) && self.weights.iter().any(|own| *own != self.weights[0])
        {
            Some(words!("simpler (or the nodes must have fewer distinct weights)"))
        } else {
            Some(words!("simpler"))
        }
    }
}

forms! {
    /// A well-known quorum system for all phases, or a rule for each phase.
    pub(in crate::scenario) struct QuorumsForm: Option<Quorums> as "quorums" {
        read(place, run) => {
            let changed = Scenario { quorums: read(place, run)?, ..run.clone() };
            changed.quorum_system_error().map_or(Ok(changed.quorums), |expected| Err(unsupported_rules_error(place, expected)))
        };
        write(quorums, run) => quorums.as_ref().map_or(OrderedJsonObject::default().into(), |quorums| write(quorums, run));
        schema(run) => {
            let systems = WellKnownSystem::KINDS.map(|(name, parts)| {
                let parts = parts.iter().map(|part| {
                    let number = IntegerForm(part.range.0, part.range.1);
                    let schema = if part.is_list { ListForm(number, 1, NODES_MAX).schema(run) } else { number.schema(run) };
                    (part.name, description(&[name, part.name]), schema)
                });
                schema::object([(name, description(&[name]), schema::object(parts, true))], true)
            });
            schema::one_of(systems.into_iter().chain([json!({
                "type": "object",
                "description": "A quorum rule for each phase, such as S1*S2 + S3*S4 or `dual`. Phases without a rule \
                     use weighted voting.",
                "propertyNames": { "not": { "enum": WellKnownSystem::KINDS.map(|(name, _)| name) } },
                "additionalProperties": StringForm(RULE_CHARS_MAX).schema(run),
            })]))
        };
    }
}

/// Returns the schema description of a quorum system or one of its parameters. These texts are kept out of
/// [`WellKnownSystem::KINDS`], because the page downloads that table. A schema test detects missing descriptions.
#[cfg(not(target_arch = "wasm32"))]
fn description(path: &[&str]) -> &'static str {
    match path {
        ["grid"] => "A grid of nodes arranged in rows and columns.",
        ["grid", "rows"] => "The number of rows.",
        ["grid", "columns"] => "The number of columns.",
        ["tree"] => {
            "A binary tree in which a quorum is a path from the root to a leaf. A missing node can be \
             replaced by paths from both of its children."
        }
        ["tree", "levels"] => "The number of levels.",
        ["hierarchy"] => {
            "A hierarchy of groups. A quorum needs a majority of the groups, and a majority within each of \
             those groups."
        }
        ["hierarchy", "branches"] => "The branching factor at each level, from the top down to the nodes.",
        ["wall"] => {
            "Nodes arranged in rows of any width. A quorum is one complete row plus one node from each row \
             below it."
        }
        ["wall", "rows"] => "The number of nodes in each row.",
        ["wheel"] => "A quorum is either the hub (S1) plus one other node, or all nodes except the hub.",
        ["wheel", "n"] => "The number of nodes.",
        ["plane"] => {
            "A projective plane in which each line is a quorum. Any two lines intersect in exactly one \
             point."
        }
        ["plane", "order"] => "The number of points on a line, minus one.",
        ["sites"] => {
            "Two sites and a witness. A quorum needs two of the three, and a site counts if a majority of \
             its nodes are included."
        }
        ["sites", "n"] => "The number of nodes in each site.",
        _ => "",
    }
}

/// Returns the error for rules that are well-formed but unusable.
fn unsupported_rules_error(place: &JsonCursor<'_>, expected: LocalizedText) -> InputError {
    InputError { found: FoundInput::Value(words!("unsupported quorum rules")), ..place.error(expected) }
}

/// Reads the quorums of a scenario. Returns `None` if every phase uses a vote threshold.
fn read(place: &JsonCursor<'_>, run: &Scenario) -> Result<Option<Quorums>, InputError> {
    let (nodes, spec) = (run.weights.len(), run.spec());
    let phases = spec.phases.iter().map(|phase| phase.id);
    let systems = WellKnownSystem::KINDS.map(|(name, _)| name);
    let known: Vec<&str> = systems.into_iter().chain(phases).collect();
    let fields = place.read_fields(&known)?;
    match systems.iter().enumerate().find_map(|(kind, name)| Some((kind, fields.get(name)?))) {
        Some((kind, own)) => {
            // A named system applies to every phase, so no other field is allowed.
            place.read_fields(&systems)?.one_of(&systems)?;
            let system = read_system(kind, &own)?;
            let n = system.nodes();
            let expected = words!("a quorum system with at most {nodes} nodes", nodes);
            let found = FoundInput::Value(words!("one with {n} nodes", n));
            if n <= nodes {
                Ok(Some(Quorums::System(system)))
            } else {
                Err(InputError { found, ..own.error(expected) })
            }
        }
        None => read_phase_rules(&fields, run),
    }
}

fn read_phase_rules(fields: &Fields<'_>, run: &Scenario) -> Result<Option<Quorums>, InputError> {
    let (nodes, spec) = (run.weights.len(), run.spec());
    let mut own: Vec<(&'static str, Expr)> = Vec::new();
    for phase in spec.phases {
        let Some(place) = fields.get(phase.id) else { continue };
        let text = place.read_string(RULE_CHARS_MAX)?;
        let rule = match own.first() {
            Some((_, first)) if text.trim() == DUAL => first.dual(),
            None if text.trim() == DUAL => {
                return Err(place.error(words!(
                    "an explicit rule, because `dual` refers to the rule of an earlier phase"
                )));
            }
            Some(_) | None => Expr::parse(&super::names::replace_names_with_ids(text, &run.names), nodes)
                .map_err(|why| {
                    let expected = words!("a rule such as S1*S2 + S3*S4, with {what}", what = why.expected);
                    InputError {
                        found: FoundInput::Value(LocalizedText::each(|_| why.found.clone())),
                        ..place.error(expected)
                    }
                })?,
        };
        if rule.to_string().len() > RULE_CHARS_MAX {
            return Err(unsupported_rules_error(&place, words!("simpler")));
        }
        own.push((phase.id, rule));
    }
    Ok((!own.is_empty()).then_some(Quorums::Rules(own)))
}

fn read_system(kind: usize, place: &JsonCursor<'_>) -> Result<WellKnownSystem, InputError> {
    let known = WellKnownSystem::KINDS[kind].1;
    let fields = place.read_fields(&known.iter().map(|part| part.name).collect::<Vec<_>>())?;
    let part = |part: &SystemParameter| {
        let (place, (least, most)) = (fields.required(part.name), part.range);
        let numbers = if part.is_list { place.read_list(1, NODES_MAX)? } else { vec![place] };
        numbers.iter().map(|place| Ok(place.read_u32(least, most)? as usize)).collect()
    };
    Ok(WellKnownSystem::of(kind, &known.iter().map(part).collect::<Result<Vec<_>, InputError>>()?))
}

fn write(quorums: &Quorums, run: &Scenario) -> Json {
    let mut out = OrderedJsonObject::default();
    match quorums {
        Quorums::Rules(own) => {
            for (place, (id, rule)) in own.iter().enumerate() {
                let phase = run.spec().phases.iter().position(|phase| phase.id == *id);
                let was_dual =
                    place > 0 && phase.is_some_and(|phase| run.as_written.dual_rule_phases >> phase & 1 == 1);
                out.put(
                    *id,
                    if was_dual && *rule == own[0].1.dual() {
                        DUAL.to_owned()
                    } else {
                        super::names::disambiguate_ids(&rule.to_string(), run)
                    },
                );
            }
        }
        Quorums::System(system) => {
            let (kind, parts) = system.parts();
            let (name, known) = WellKnownSystem::KINDS[kind];
            let mut own = OrderedJsonObject::default();
            for (part, numbers) in known.iter().zip(parts) {
                let mut numbers = numbers.into_iter().map(|n| Json::from(n as u32));
                let only = if part.is_list { None } else { numbers.next() };
                own.put(part.name, only.unwrap_or_else(|| Json::list(numbers)));
            }
            out.put(name, own);
        }
    }
    out.into()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::catalogue::PROTOCOLS;
    use crate::quorum::verdict;
    use crate::scenario::{from_json, to_json};
    use crate::sim::Progress;

    fn document(protocol: &str, nodes: usize, quorums: &str) -> String {
        format!(r#"{{"version": 1, "protocol": "{protocol}", "nodes": {nodes}, "quorums": {quorums}}}"#)
    }

    /// Every well-known system is safe in every protocol that a quorum of the whole cluster decides, and requests
    /// are answered.
    #[test]
    fn every_protocol_runs_on_every_system() {
        let mut decided = Vec::new();
        for entry in PROTOCOLS.iter() {
            for nodes in [6, 7, 9] {
                for system in WellKnownSystem::of_size(nodes) {
                    let plain = Scenario::plain(entry, nodes);
                    let mut settings = plain.settings.clone();
                    if settings.get(COPIES).is_some() {
                        settings.set(COPIES, SettingValue::Number(nodes as u32));
                    }
                    let quorums = Some(Quorums::System(system.clone()));
                    let scenario = Scenario { settings, quorums, ..plain };
                    if scenario.quorum_system_error().is_some() {
                        continue;
                    }
                    let name = format!("{} on {system:?}", entry.spec.id);
                    let pairs: Vec<_> = entry.spec.must_meet.iter().map(|pair| (pair.a, pair.b)).collect();
                    assert!(verdict(&scenario.rule(), &pairs).is_safe(), "{name}");
                    assert_eq!(from_json(&to_json(&scenario)).expect("readable"), scenario, "{name}");
                    let mut run = scenario.run();
                    while run.advance(100_000) == Progress::Running {}
                    assert!(
                        run.violations().is_empty() && run.stuck().is_empty(),
                        "{name}: {:?}",
                        run.stuck()
                    );
                    decided.push(entry.spec.id);
                }
            }
        }
        decided.dedup();
        let expected = [
            "raft",
            "multi-paxos",
            "zab",
            "paxos",
            "caspaxos",
            "abd",
            "version-store",
            "primary-backup",
            "vote",
            "paxos-commit",
            "lock-service",
            "majority-lock",
        ];
        assert!(expected.iter().all(|id| decided.contains(id)), "{decided:?}");
        // These need every node, none, or those of a group.
        let others = ["two-phase-commit", "three-phase-commit", "replicated-commit", "average"];
        assert!(!others.iter().any(|id| decided.contains(id)), "{decided:?}");
    }

    #[test]
    fn refusals_name_the_place() {
        for (protocol, quorums, sentence) in [
            (
                "paxos",
                r#"{"grid": {"rows": 3, "columns": 3}}"#,
                "`quorums.grid` must be a quorum system with at most 6 nodes, but got one with 9 nodes.",
            ),
            ("paxos", r#"{"grid": {"rows": 2}}"#, "`quorums.grid.columns` "),
            (
                "paxos",
                r#"{"prepare": "S1*"}"#,
                "`quorums.prepare` must be a rule such as S1*S2 + S3*S4, with a node",
            ),
            (
                "paxos",
                r#"{"prepare": "S7"}"#,
                "`quorums.prepare` must be a rule such as S1*S2 + S3*S4, with one of the nodes S1",
            ),
            ("paxos", r#"{"square": 3}"#, "`quorums"),
            (
                "paxos",
                r#"{"accept": "dual"}"#,
                "`quorums.accept` must be an explicit rule, because `dual` refers to",
            ),
            (
                "paxos",
                r#"{"wheel": {"n": 6}, "prepare": "S1"}"#,
                "`quorums.prepare` is not one of the known fields",
            ),
            (
                "two-phase-commit",
                r#"{"grid": {"rows": 2, "columns": 3}}"#,
                "`quorums` must be omitted, because this protocol does not use",
            ),
        ] {
            let refusal = from_json(&document(protocol, 6, quorums)).expect_err(quorums).to_string();
            assert!(refusal.starts_with(sentence), "{refusal}");
        }
        assert_eq!(from_json(&document("paxos", 6, "{}")).expect("votes").quorums, None);
    }

    /// Weights that change by hand, or through the log, leave the rules that are no votes.
    #[test]
    fn a_change_of_weights_keeps_other_rules() {
        let change = r#"{"at": 100, "by": "hand", "weights": [1, 1, 1, 1, 1, 1]}"#;
        let text = format!(
            r#"{{"version": 1, "protocol": "caspaxos", "nodes": 6, "quorums": {{"wheel": {{"n": 6}}}}, "changes": [{change}]}}"#
        );
        let plan = from_json(&text).expect("a scenario").plan();
        assert_eq!(plan.changes[0].rule, plan.rule);
    }

    /// Clients and the storage of a lock service grant no lock.
    #[test]
    fn only_nodes_that_decide_are_in_a_system() {
        let document = |n: u32| {
            format!(
                r#"{{"version": 1, "protocol": "lock-service", "weights": [1, 1, 1, 1, 0, 0], "quorums": {{"wheel": {{"n": {n}}}}}}}"#
            )
        };
        assert!(from_json(&document(4)).is_ok());
        let error = from_json(&document(6)).expect_err("clients").to_string();
        assert_eq!(
            error,
            "`quorums` must be limited to the voting nodes, {S1, S2, S3, S4}, but got unsupported quorum rules."
        );
    }
}
