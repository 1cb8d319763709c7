//! A scenario of one of the systems that is put together step by step.

use quorate::catalogue;
use quorate::model::{NodeId, Op, SettingKind, SettingValue, Span, Time, Value};
use quorate::scenario::Scenario;
use quorate::sim::{Fault, FaultKind, ManualAction, Progress, SimulatedRun};

pub const SYSTEMS: [&str; 4] = ["redis-sentinel", "mysql-semisync", "postgresql-patroni", "kafka"];

#[derive(Clone)]
pub struct Trial {
    pub scenario: Scenario,
}

impl Trial {
    pub fn new(system: &str, nodes: usize) -> Self {
        let plain = Scenario::plain(catalogue::find(system).expect("a system"), nodes);
        Self { scenario: Scenario { clients: Vec::new(), ..plain } }
    }

    /// A setting with a value as documents would have it: times in ms, and choices by name.
    fn setting(&self, id: &str, value: &serde_json::Value) -> (&'static str, SettingValue) {
        let setting = self.scenario.entry.spec.settings.iter().find(|setting| setting.id == id);
        let setting = setting.unwrap_or_else(|| panic!("{} has no setting `{id}`", self.scenario.entry.id));
        let word = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        let on = ["true", "on", "yes", "1"].contains(&word.to_lowercase().as_str());
        let own = match setting.kind {
            SettingKind::Span { .. } => value.as_f64().map(|ms| SettingValue::Span(Span((ms * 1e3) as u64))),
            SettingKind::Number { .. } => value.as_u64().map(|number| SettingValue::Number(number as u32)),
            SettingKind::Switch { .. } => Some(SettingValue::Switch(on)),
            SettingKind::Choice { options, .. } => {
                let word = value.as_bool().map_or(word.as_str(), |on| if on { "on" } else { "off" });
                let place = options.iter().position(|option| option.id.eq_ignore_ascii_case(word));
                place.map(|place| SettingValue::Choice(place as u8))
            }
            SettingKind::Range { .. } | SettingKind::Links => None,
        };
        (setting.id, own.unwrap_or_else(|| panic!("`{id}` cannot be {value}")))
    }

    pub fn set(&mut self, id: &str, value: &serde_json::Value) {
        let (id, value) = self.setting(id, value);
        self.scenario.settings.set(id, value);
    }

    /// Gives one write a setting of its own.
    pub fn set_for(&mut self, write: Value, id: &str, value: &serde_json::Value) {
        let (id, value) = self.setting(id, value);
        self.scenario.settings.set_write_override(write, id, value);
    }

    pub fn add(&mut self, fault: Fault) {
        self.scenario.faults.push(fault);
    }

    /// Ends the lasting faults of some kind.
    pub fn end(&mut self, at: Time, is_meant: impl Fn(&FaultKind) -> bool) -> bool {
        let faults = self.scenario.faults.iter_mut();
        let lasting = faults.filter(|fault| fault.until.is_none() && is_meant(&fault.kind));
        lasting.map(|fault| fault.until = Some(at)).count() > 0
    }

    pub fn ask(&mut self, node: NodeId, op: Op, at: Time) {
        self.scenario.manual_actions.push(ManualAction::Propose { node, op, at });
    }

    /// Lets a timer run out by hand.
    pub fn fire(&mut self, node: NodeId, name: &str, at: Time) {
        let timer =
            self.scenario.spec().timer_code(name).unwrap_or_else(|| panic!("no timer is named `{name}`"));
        self.scenario.manual_actions.push(ManualAction::Timeout { node, timer, at });
    }

    /// The scenario that ends at a time.
    pub fn until(&self, end: Time) -> Scenario {
        Scenario { duration: Span(end.0), ..self.scenario.clone() }
    }

    pub fn run(&self, end: Time) -> Box<dyn SimulatedRun> {
        let mut run = self.until(end).run();
        while run.advance(100_000) == Progress::Running {}
        assert_eq!(run.computed(), end, "the run is too long");
        run
    }
}

/// The nodes that are up and take writes at the end of a run, the latest epoch first.
pub fn primaries(run: &dyn SimulatedRun) -> Vec<NodeId> {
    let epoch = |node: &NodeId| run.inspect_last(*node).filter(|seen| seen.leads).map(|seen| seen.epoch);
    let mut all: Vec<NodeId> = NodeId::all(run.rule().nodes()).filter(|node| epoch(node).is_some()).collect();
    all.sort_by_key(|node| std::cmp::Reverse(epoch(node)));
    all
}
