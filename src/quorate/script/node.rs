//! The adapter that implements `Protocol` for scripted nodes.

use super::journal::{Journal, Page, Stimulus};
use super::message::Body;
use super::shown::plain;
use super::spec::{SPEC, entry};
use super::step::{Member, State};
use super::{QUORUM, wire};
use crate::model::picture::{Card, Layout};
use crate::model::{
    Durable, Gathering, Input, Inspection, LocalTime, Outcome, Protocol, Quote, Rule, Setup, Spec, TimerKind,
    Turn,
};
use serde_json::Value as Json;
use std::cell::RefCell;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

/// The maximum number of variables that the inspector lists for a node.
const VARIABLES_MAX: usize = 100;
const VARIABLE_MAX: usize = 2_000;

/// `node.disk` as JSON.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Disk(pub(super) Rc<str>);

impl Default for Disk {
    fn default() -> Self {
        Self("{}".into())
    }
}

impl Durable for Disk {
    type Write = Self;

    fn apply(&mut self, write: &Self) {
        self.clone_from(write);
    }
}

/// A script's timer, identified by its index in the protocol's timer list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Timer(pub(super) u8);

impl TimerKind for Timer {
    fn code(self) -> u8 {
        self.0
    }

    fn from_code(code: u8) -> Option<Self> {
        Some(Self(code))
    }
}

#[derive(Clone, Debug)]
pub(super) struct Config {
    spec: &'static Spec,
    rule: Rule,
    /// The quorum rule in the JSON format that `driver.js` expects.
    quorums: Rc<str>,
    pub(super) journal: Rc<RefCell<Journal>>,
}

/// A node that runs a script.
#[derive(Clone, Debug)]
pub(super) struct Script {
    /// The record of handler calls that all nodes of the run share, taken from the `Config` that this node started
    /// with.
    journal: Rc<RefCell<Journal>>,
    page: Rc<Page>,
    /// The quorum rule that was last passed to the script.
    quorums: Rc<str>,
    /// The time of the node's last step, and its [count of steps](ScriptInput::zero_time_steps) at that time.
    spins: (LocalTime, u32),
}

impl Script {
    fn state(&self) -> &State {
        &self.page.outcome.state
    }

    fn emit(&self, turn: &mut Turn<'_, Self>) {
        self.page.outcome.effects.iter().for_each(|effect| turn.out.push(effect.clone()));
    }
}

fn member(turn: &Turn<'_, Script>) -> Member {
    Member { me: turn.me, nodes: turn.config.rule.nodes(), spec: turn.config.spec }
}

impl Protocol for Script {
    type Message = Body;
    type Timer = Timer;
    type Durable = Disk;
    type Config = Config;

    const SPEC: &'static Spec = &SPEC;
    const RETRIES: bool = false;
    const STEP_COST: u32 = 50;

    fn spec_in(config: &Config) -> &'static Spec {
        config.spec
    }

    fn configure(setup: &Setup<'_>) -> Config {
        let source = setup.settings.script().unwrap_or_default();
        let journal = Rc::new(RefCell::new(Journal::new(source)));
        Config {
            spec: entry(source).spec,
            rule: setup.rule.clone(),
            quorums: wire::quorums(setup.rule).into(),
            journal,
        }
    }

    fn boot(disk: Disk, turn: &mut Turn<'_, Self>) -> Self {
        let (journal, quorums) = (Rc::clone(&turn.config.journal), Rc::clone(&turn.config.quorums));
        let json = format!(r#"["start",{},{quorums},"{}",{}]"#, turn.now.0, turn.me, Json::from(&*disk.0));
        let input = Stimulus { json: json.into(), fired: None, spins: 0 };
        let page = journal.borrow_mut().step(member(turn), None, &State { disk, ..State::default() }, input);
        let node = Self { journal, page, quorums, spins: (turn.now, 0) };
        node.emit(turn);
        node
    }

    fn step(&mut self, input: Input<Self>, turn: &mut Turn<'_, Self>) {
        if self.state().defect.is_some() {
            return;
        }
        let (handler, arguments, fired, may_spin) = match input {
            Input::Message { from, message } => {
                ("message", format!(r#""{from}",{}"#, message.json()), None, from == turn.me)
            }
            // A search may fire any timer, but a script only expects the timers that it has set.
            Input::Timer(timer) => match self.state().timers.iter().find(|running| running.timer == timer) {
                Some(running) => ("timer", running.name.to_string(), Some(timer), true),
                None => return,
            },
            Input::Request { id, op } => match wire::request(id, op) {
                Some(arguments) => ("request", arguments, None, true),
                None => return turn.reply(id, Outcome::Refused),
            },
        };
        self.spins = (turn.now, if may_spin && self.spins.0 == turn.now { self.spins.1 + 1 } else { 0 });
        let known = std::mem::replace(&mut self.quorums, Rc::clone(&turn.config.quorums));
        let quorums = if known == self.quorums { "null" } else { &self.quorums };
        let json = format!(r#"["{handler}",{},{quorums},{arguments}]"#, turn.now.0);
        let input = Stimulus { json: json.into(), fired, spins: self.spins.1 };
        self.page = self.journal.borrow_mut().step(member(turn), Some(self.page.number), self.state(), input);
        self.emit(turn);
    }

    fn inspect(&self) -> Inspection<'_> {
        let state @ State { shown, log, defect, .. } = self.state();
        Inspection {
            role: shown.role,
            epoch: shown.term,
            leads: shown.leads,
            log: log.as_deref(),
            commit: state.commit(),
            decided: shown.decided,
            defect: defect.as_deref(),
            ..Inspection::default()
        }
    }

    fn gathering(&self, config: &Config) -> Option<Gathering> {
        let shown = &self.state().shown;
        let yes = shown.votes.filter(|votes| !config.rule.is_quorum(QUORUM, *votes))?;
        Some(Gathering { phase: QUORUM as u8, epoch: shown.term, yes, no: Default::default() })
    }

    fn awaits(&self, _message: &Body) -> Option<bool> {
        Some(true)
    }

    fn is_overgrown(&self) -> bool {
        self.journal.borrow().is_full()
    }

    fn variables(&self, _config: &Config) -> Vec<(String, String, bool)> {
        let disk = wire::parse(&self.state().disk.0).unwrap_or_default();
        let disk =
            disk.as_object().into_iter().flatten().map(|(name, value)| (name.clone(), plain(value), true));
        let state =
            self.journal.borrow_mut().state(&self.page).unwrap_or_else(|| vec![("state".into(), "…".into())]);
        let all = disk.chain(state.into_iter().map(|(name, value)| (name, value, false))).take(VARIABLES_MAX);
        let short = |text: String| Quote::one_line(&text, VARIABLE_MAX);
        all.map(|(name, value, is_durable)| (short(name), short(value), is_durable)).collect()
    }

    fn layout(_config: &Config) -> Layout {
        Layout::default().quorum(QUORUM, text!("said yes to {by}"))
    }

    fn card(&self, _config: &Config, _now: LocalTime, card: &mut Card) {
        self.state().shown.card(card);
    }
}

/// A script may keep its state in closures, so nodes are only equal after the same inputs.
impl PartialEq for Script {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.page, &other.page)
    }
}

impl Eq for Script {}

impl Hash for Script {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.page.number.hash(state);
    }
}
