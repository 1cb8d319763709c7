//! The fields that a figure can vary: their paths, and how a value changes the scenario's document.

use crate::model::{SettingKind, Span};
use crate::scenario::{InputError, LocalizedText, Parameter, Scenario, as_ms, excerpt_for_error, words};
use crate::sweep::Axis;

use serde_json::{Value, json};

/// The value that stands for no fault, or for no flaw.
pub(super) const NONE: &str = "none";
/// Documents give times in milliseconds, but the simulator uses microseconds.
const MICROS_PER_MS: u64 = 1_000;

/// The kinds of field that a figure can vary. A fault is given by its index in the document.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VariedField {
    /// The number of nodes.
    Nodes,
    /// The time of a manual action, or of a client's first request.
    ActionTime,
    /// A weight, a threshold, the time of a fault or a setting.
    Parameter(Parameter),
    /// The delay of links, of disks, or of one message or timer.
    Delay,
    /// The first leader.
    Leader,
    /// Whether the fault with this index in the scenario's `faults` is enabled.
    FaultSwitch(usize),
    /// The node or site that a fault affects. Holds the fault's index in `faults` and its kind: `crash`, `pause` or
    /// `partition`.
    FaultTarget(usize, &'static str),
    /// Whether the named flaw is enabled.
    FlawSwitch(&'static str),
    /// Which single flaw is enabled, if any.
    FlawChoice,
}

/// The field that a figure varies, with its label and current value in a particular scenario.
pub(super) struct ResolvedField {
    pub field: VariedField,
    /// The field's label. It is empty for a parameter, because the playground labels those.
    pub name: LocalizedText,
    /// The field's value in the scenario, if it is a number. Times are in µs.
    pub current_value: Option<u64>,
}

/// Reads `on` and `off` as well as `true` and `false`.
pub(super) fn parse_switch(value: &Value) -> Option<bool> {
    value.as_bool().or_else(|| ["off", "on"].iter().position(|word| value == word).map(|index| index == 1))
}

/// Splits a path such as `faults[2].from` into the index and the remainder.
fn parse_indexed_path<'a>(path: &'a str, list: &str) -> Option<(usize, &'a str)> {
    let (index, rest) = path.strip_prefix(list)?.strip_prefix('[')?.split_once(']')?;
    Some((index.parse().ok()?, rest))
}

/// Looks up the field that `axis` refers to. `document` is the scenario as JSON.
pub(super) fn resolve_field(
    axis: &Axis,
    scenario: &Scenario,
    document: &Value,
) -> Result<ResolvedField, LocalizedText> {
    let path = axis.path.as_str();
    let resolve_parameter = || {
        let parameter = Parameter::at_path(path, scenario)?;
        let is_choice =
            matches!(parameter_setting_kind(parameter, scenario), Some(SettingKind::Choice { .. }));
        let current_value = parameter.value(scenario).filter(|_| !is_choice);
        Some(ResolvedField {
            field: VariedField::Parameter(parameter),
            name: LocalizedText::default(),
            current_value,
        })
    };
    let (field, name, current_value) = match path {
        "nodes" => (VariedField::Nodes, words!("Nodes"), Some(scenario.weights.len() as u64)),
        "leader" => (VariedField::Leader, words!("First leader"), None),
        "flaws" => (VariedField::FlawChoice, words!("Flaw"), None),
        _ => {
            return resolve_fault_field(axis, scenario, document)
                .or_else(|| resolve_flaw_field(path, scenario))
                .or_else(|| resolve_delay_field(path, scenario, document))
                .or_else(|| resolve_action_field(path, scenario))
                .or_else(resolve_parameter)
                .ok_or_else(|| unknown_path_error(path, scenario, document));
        }
    };
    Ok(ResolvedField { field, name, current_value })
}

/// Returns a fault's kind, if it is a kind whose target the reader can choose.
fn targetable_fault_kind(fault: &Value) -> Option<&'static str> {
    ["crash", "pause", "partition"].into_iter().find(|kind| fault.get(kind).is_some())
}

fn resolve_fault_field(axis: &Axis, scenario: &Scenario, document: &Value) -> Option<ResolvedField> {
    let (index, rest) = parse_indexed_path(&axis.path, "faults")?;
    let written = document["faults"].get(index)?;
    if rest == ".enabled" || rest.is_empty() && axis.values.iter().any(|value| parse_switch(value).is_some())
    {
        let fault = Parameter::at_path(&format!("faults[{index}]"), scenario)?.fault_in(scenario)?;
        // Only the document has the name of a site that fails as a whole.
        let name = match (written["crash"].as_str(), written["pause"].as_str()) {
            (Some(site), _) if scenario.site(site).is_some() => words!("Crash of {site}", site),
            (_, Some(site)) if scenario.site(site).is_some() => words!("Pause of {site}", site),
            _ => LocalizedText::each(|lang| {
                crate::wording::fault::title(&fault.kind, scenario.instances(), lang)
            }),
        };
        return Some(ResolvedField { field: VariedField::FaultSwitch(index), name, current_value: None });
    }
    let kind = targetable_fault_kind(written).filter(|kind| rest.strip_prefix('.') == Some(kind))?;
    let name = match kind {
        "crash" => words!("What crashes"),
        "pause" => words!("What is paused"),
        _ => words!("What is cut off"),
    };
    Some(ResolvedField { field: VariedField::FaultTarget(index, kind), name, current_value: None })
}

fn resolve_flaw_field(path: &str, scenario: &Scenario) -> Option<ResolvedField> {
    let flaw = scenario.spec().flaws.iter().find(|flaw| path.strip_prefix("flaws.") == Some(flaw.id))?;
    let name = words!("Flaw: {flaw}", flaw = LocalizedText::from(flaw.name));
    Some(ResolvedField { field: VariedField::FlawSwitch(flaw.id), name, current_value: None })
}

fn resolve_delay_field(path: &str, scenario: &Scenario, document: &Value) -> Option<ResolvedField> {
    let middle = |(least, most): (Span, Span)| least.0.midpoint(most.0);
    let written = |delay: &Value| {
        (as_ms(delay).or_else(|| as_ms(&delay[0])).unwrap_or(0.0) * MICROS_PER_MS as f64) as u64
    };
    let (name, current_value) =
        match (path, parse_indexed_path(path, "latencies"), parse_indexed_path(path, "faults")) {
            ("network.delay", ..) => (words!("Network delay"), middle(scenario.network.delay.bounds())),
            ("network.clients", ..) => {
                (words!("Delay to clients"), middle(scenario.network.clients.bounds()))
            }
            ("disk", ..) => (words!("Disk latency"), middle(scenario.disk.bounds())),
            (_, Some((index, ".delay")), _) => {
                let latency = scenario.latencies.get(index)?;
                let [one, other] = latency.between.clone();
                let name = words!("Delay between {one} and {other}", one, other);
                (name, middle((latency.delay.least, latency.delay.most)))
            }
            (.., Some((index, ".slow.by"))) => {
                (words!("Added delay"), written(document["faults"][index]["slow"].get("by")?))
            }
            _ => {
                if let Some((index, ".by")) = parse_indexed_path(path, "by_hand") {
                    let current_value = Some(written(document["by_hand"][index].get("by")?));
                    return Some(ResolvedField {
                        field: VariedField::Delay,
                        name: words!("Added delay"),
                        current_value,
                    });
                }
                let message = path.strip_prefix("network.delays.")?;
                (words!("Delay of {message}", message), written(&document["network"]["delays"][message]))
            }
        };
    Some(ResolvedField { field: VariedField::Delay, name, current_value: Some(current_value) })
}

fn resolve_action_field(path: &str, scenario: &Scenario) -> Option<ResolvedField> {
    let time = match (parse_indexed_path(path, "clients"), parse_indexed_path(path, "by_hand")) {
        (Some((index, ".start")), _) => scenario.clients.get(index)?.start,
        (_, Some((index, ".at"))) => scenario.manual_actions.get(index)?.at()?,
        _ => return None,
    };
    Some(ResolvedField {
        field: VariedField::ActionTime,
        name: words!("Time of the action"),
        current_value: Some(time.0),
    })
}

/// Returns the error message for an unknown path, which lists the valid paths of the same kind.
fn unknown_path_error(path: &str, scenario: &Scenario, document: &Value) -> LocalizedText {
    let mut known = Vec::from_iter(Parameter::all(scenario).into_iter().map(|(path, _)| path));
    for (index, fault) in document["faults"].as_array().into_iter().flatten().enumerate() {
        let field = targetable_fault_kind(fault).or(fault.get("slow").map(|_| "slow.by"));
        known.extend(field.map(|field| format!("faults[{index}].{field}")));
    }
    known.extend(scenario.spec().flaws.iter().map(|flaw| format!("flaws.{}", flaw.id)));
    known.extend((0..scenario.latencies.len()).map(|index| format!("latencies[{index}].delay")));
    known.extend(["network.delay", "network.clients"].map(str::to_owned));
    known.retain(|own| own.split(['[', '.']).next().is_some_and(|field| path.starts_with(field)));
    let (known, path) = (known.join(", "), excerpt_for_error(path));
    match known.is_empty() {
        true => words!(
            "`vary` must name `nodes`, `leader`, or a weight, threshold, setting, flaw, delay, fault or request time that this scenario has, but got `{path}`.",
            path
        ),
        false => {
            words!("`vary` must name a field of this scenario ({known}), but got `{path}`.", known, path)
        }
    }
}

pub(super) fn parameter_setting_kind(
    parameter: Parameter,
    scenario: &Scenario,
) -> Option<&'static SettingKind> {
    let Parameter::Setting(index) = parameter else { return None };
    Some(&scenario.spec().settings.get(index)?.kind)
}

impl VariedField {
    fn setting_kind(self, scenario: &Scenario) -> Option<&'static SettingKind> {
        if let Self::Parameter(parameter) = self { parameter_setting_kind(parameter, scenario) } else { None }
    }

    /// Returns whether the field is an on/off switch.
    pub(super) fn is_switch(self, scenario: &Scenario) -> bool {
        matches!(self, Self::FaultSwitch(_) | Self::FlawSwitch(_))
            || matches!(self.setting_kind(scenario), Some(SettingKind::Switch { .. }))
    }

    pub(super) fn is_point_in_time(self) -> bool {
        self == Self::ActionTime || matches!(self, Self::Parameter(parameter) if parameter.fault().is_some())
    }

    /// Returns the factor that converts the field's JSON value to its internal unit. This is 1,000 for times (ms to
    /// µs), and otherwise 1.
    pub(super) fn unit_factor(self, scenario: &Scenario) -> u64 {
        let is_span =
            matches!(self.setting_kind(scenario), Some(SettingKind::Span { .. } | SettingKind::Range { .. }));
        if is_span || self.is_point_in_time() || self == Self::Delay { MICROS_PER_MS } else { 1 }
    }

    /// Sets this field in a scenario document to one of the axis's values.
    pub(super) fn set(self, axis: &Axis, document: &mut Value, value: &Value) -> Result<(), InputError> {
        match self {
            Self::FaultSwitch(index) => document["faults"][index]["enabled"] = value.clone(),
            Self::FaultTarget(index, kind) => {
                let fault = &mut document["faults"][index];
                fault["enabled"] = (value != NONE).into();
                if value != NONE {
                    fault[kind] = if kind == "partition" { json!([[value]]) } else { value.clone() };
                }
            }
            Self::FlawSwitch(id) => {
                let mut flaws = document["flaws"].as_array().cloned().unwrap_or_default();
                flaws.retain(|flaw| flaw != id);
                flaws.extend((*value == true).then(|| id.into()));
                document["flaws"] = flaws.into();
            }
            Self::FlawChoice => document["flaws"] = if value == NONE { json!([]) } else { json!([value]) },
            Self::Nodes | Self::ActionTime | Self::Parameter(_) | Self::Delay | Self::Leader => {
                axis.set_field(document, value)?;
            }
        }
        Ok(())
    }
}
