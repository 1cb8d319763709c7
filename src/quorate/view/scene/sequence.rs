//! A run as a sequence diagram: a lane for each client and node, a point for each step that sends or receives, and an
//! arrow for each message. Routine messages and those of a node to itself are left out, also from the logical clocks.

use super::clients::{client_of, errand};
use super::wording::Wording;
use crate::model::{ClientId, Fact, NodeId, Notice, Time, said};
use crate::sim::{Detail, Frame, Kind, Record, Sieve, Trace};
use std::collections::{BTreeMap, BTreeSet};

/// The most records that are read. In a longer run, only the last ones are, and there are no clocks.
const RECORDS_MAX: usize = 40_000;
/// The same if no clocks are wanted.
const RECENT_MAX: usize = 6_000;
/// The most clients that get a lane.
const CLIENTS_MAX: usize = 4;
/// The most arrows that lie between a reply and its arrival.
const REPLIES_BACK: usize = 200;

/// A step of a client or a node.
#[derive(Clone, Debug)]
pub(crate) struct Step {
    pub lane: usize,
    pub at: Time,
    /// The step before it on its lane, and the one whose message it receives.
    pub after: [Option<usize>; 2],
}

/// A message.
#[derive(Clone, Debug)]
pub(crate) struct Arrow {
    /// The step that sends it.
    pub from: usize,
    /// The receiver's lane, and its step if it has arrived.
    pub lane: usize,
    pub to: Option<usize>,
    pub is_lost: bool,
    pub carries: Carried,
}

#[derive(Clone, Debug)]
pub(crate) enum Carried {
    /// A message, its sender, and whether that has changed it.
    Message(NodeId, Fact, bool),
    /// The text of a client's request, or of the answer.
    Errand(String, bool),
}

/// A time in which a node is down, paused or in a role that stands out.
#[derive(Clone, Debug)]
pub(crate) struct Band {
    pub lane: usize,
    /// The number of steps before its start, and before its end.
    pub from: usize,
    pub until: Option<usize>,
    pub text: String,
    /// The colour of its epoch; `None` if the node is down or paused.
    pub hue: Option<u8>,
}

/// The diagram up to a moment.
#[derive(Clone, Debug, Default)]
pub(crate) struct Sequence {
    /// The names of the lanes. The last ones are the nodes, in order.
    pub lanes: Vec<String>,
    pub steps: Vec<Step>,
    pub arrows: Vec<Arrow>,
    pub bands: Vec<Band>,
    /// Whether it begins with the run, so that clocks can be computed.
    pub is_whole: bool,
    /// The last step of each lane.
    last: Vec<Option<usize>>,
}

impl Sequence {
    /// The diagram up to a moment, with the clients of its scene. If it is to be `whole`, it begins with the run
    /// unless that is too long ago.
    pub(crate) fn of(words: &Wording, frame: &Frame, clients: &[(ClientId, String)], whole: bool) -> Self {
        let (trace, spec) = (words.run.trace(), words.spec);
        let clients = &clients[..clients.len().min(CLIENTS_MAX)];
        let names = clients.iter().map(|(_, name)| name.clone());
        let lanes: Vec<String> =
            names.chain(frame.nodes.iter().map(|node| words.names.of(node.id))).collect();
        let now = trace.records_until(frame.event);
        let start = now.saturating_sub(if whole && now <= RECORDS_MAX { RECORDS_MAX } else { RECENT_MAX });
        let mut out = Self { last: vec![None; lanes.len()], lanes, is_whole: start == 0, ..Self::default() };
        let lane = |node: NodeId| clients.len() + node.index();
        for node in frame.nodes.iter().filter(|_| start > 0) {
            let kinds = Sieve::of(&[Kind::Role, Kind::Crash, Kind::Pause, Kind::Resume]).at(node.id);
            if let Some(place) = trace.last(0..start, &kinds, &mut |_, _| true) {
                out.turn(words, lane(node.id), place);
            }
        }
        // The arrows of the messages in flight, by the records of their sending.
        let mut flying = BTreeMap::new();
        trace.first(start..now, &Sieve::of_notice(spec, Notice::Step), &mut |place, record: &Record| {
            let (own, at) = (lane(record.node), record.at());
            if let Some(fact) = record.sends() {
                if record.peer != record.node && trace.notice(record, spec) > Notice::Routine {
                    let is_lie = trace.message(record, spec).is_some_and(|name| trace.is_lie(name, spec));
                    let (from, carries) =
                        (out.step(own, at, None), Carried::Message(record.node, fact, is_lie));
                    flying.insert(place, out.arrows.len());
                    out.arrows.push(Arrow {
                        from,
                        lane: lane(record.peer),
                        to: None,
                        is_lost: false,
                        carries,
                    });
                }
            } else if let Some(arrow) = record.sent().and_then(|sent| flying.remove(&sent)) {
                out.arrows[arrow].is_lost = record.kind == Kind::Vanish;
                out.arrows[arrow].to =
                    (record.kind == Kind::Arrive).then(|| out.step(own, at, Some(out.arrows[arrow].from)));
            } else if let Some((_, command)) = record.decides().filter(|_| spec.byzantine.is_some()) {
                // Every node answers as it executes, but not when it applies its log after a start.
                let is_asked = command.request.seq > 0 && !is_start(trace, place);
                if let Some(client) =
                    clients.iter().position(|(id, _)| is_asked && *id == command.request.client)
                {
                    out.reply(words, at, own, client);
                }
            } else if let Some(client) = clients.iter().position(|(id, _)| Some(*id) == client_of(record)) {
                out.errand(words, record, (clients[client].0, client), own);
            } else if matches!(record.kind, Kind::Role | Kind::Crash | Kind::Pause | Kind::Resume) {
                out.turn(words, own, place);
            }
            false
        });
        out
    }

    /// A column for each step, in the order of time, with as few columns as keep every message moving forwards.
    pub(crate) fn packed(&self) -> Vec<usize> {
        let (mut columns, mut column) = (Vec::new(), 0);
        for (place, Step { at, after: [before, cause], .. }) in self.steps.iter().enumerate() {
            let before = before.filter(|before| self.steps[*before].at != *at);
            let is_edge =
                |band: &Band| band.hue.is_none() && (band.from == place || band.until == Some(place));
            let is_later = before.iter().chain(cause).any(|earlier| columns[*earlier] == column);
            column += usize::from(is_later || place > 0 && self.bands.iter().any(is_edge));
            columns.push(column);
        }
        columns
    }

    /// The step of a lane at a time, which may receive the message of another step. What a lane does at one moment
    /// after its last receipt is one step.
    fn step(&mut self, lane: usize, at: Time, cause: Option<usize>) -> usize {
        let before = self.last[lane];
        if let Some(same) = before.filter(|before| cause.is_none() && self.steps[*before].at == at) {
            return same;
        }
        self.last[lane] = Some(self.steps.len());
        self.steps.push(Step { lane, at, after: [before, cause] });
        self.steps.len() - 1
    }

    fn errand(&mut self, words: &Wording, record: &Record, (id, client): (ClientId, usize), node: usize) {
        let Some(errand) = errand(words, record, id) else { return };
        if errand.is_lost && !errand.is_answer {
            // The request was drawn when it was sent.
            let own = |arrow: &&mut Arrow| self.steps[arrow.from].lane == client && arrow.lane == node;
            if let Some(arrow) = self.arrows.iter_mut().rfind(own) {
                if let Some(step) = arrow.to.take() {
                    self.steps[step].after[1] = None;
                }
                arrow.is_lost = true;
            }
            return;
        }
        if errand.is_lost && record.kind == Kind::Return {
            return;
        }
        let is_reply = |arrow: &&mut Arrow| {
            let is_plain =
                matches!(&arrow.carries, Carried::Errand(text, _) if *text == said!(words.lang, "reply"));
            is_plain && errand.is_answer && (self.steps[arrow.from].lane, arrow.lane) == (node, client)
        };
        if let Some(arrow) = self.arrows.iter_mut().rev().take(REPLIES_BACK).find(is_reply) {
            (arrow.carries, arrow.is_lost) = (Carried::Errand(errand.text, true), errand.is_lost);
            return;
        }
        let (sender, lane) = if errand.is_answer { (node, client) } else { (client, node) };
        let from = self.step(sender, errand.at, None);
        let to = (!errand.is_lost).then(|| self.step(lane, errand.at, Some(from)));
        let carries = Carried::Errand(errand.text, errand.is_answer);
        self.arrows.push(Arrow { from, lane, to, is_lost: errand.is_lost, carries });
    }

    /// One of the several answers that a client waits for. The one that settles its request gets its text later.
    fn reply(&mut self, words: &Wording, at: Time, node: usize, client: usize) {
        let from = self.step(node, at, None);
        let (to, carries) =
            (Some(self.step(client, at, Some(from))), Carried::Errand(said!(words.lang, "reply"), true));
        self.arrows.push(Arrow { from, lane: client, to, is_lost: false, carries });
    }

    /// Ends the band of a lane, and begins the one for the role or health in the record at a place.
    fn turn(&mut self, words: &Wording, lane: usize, place: usize) {
        let trace = words.run.trace();
        let mut record = &trace.records()[place];
        if record.kind == Kind::Resume {
            let role = trace.last(0..place, &Sieve::of(&[Kind::Role]).at(record.node), &mut |_, _| true);
            record = role.map_or(record, |role| &trace.records()[role]);
        }
        let band = if let Detail::Role { role, epoch, .. } = record.detail() {
            let role = words.spec.roles.get(usize::from(role)).filter(|role| role.rank > 0);
            role.map(|role| (role.name, Some(words.hue(epoch))))
        } else if record.kind == Kind::Pause {
            Some((crate::view::names::PAUSED, None))
        } else {
            (record.kind == Kind::Crash).then_some((crate::view::names::CRASHED, None))
        };
        // A role begins with the step that brought it about.
        let step =
            self.last[lane].filter(|last| record.kind == Kind::Role && self.steps[*last].at == record.at());
        let from = step.unwrap_or(self.steps.len());
        if let Some(open) =
            self.bands.iter_mut().rfind(|band| band.lane == lane).filter(|band| band.until.is_none())
        {
            open.until = Some(from.max(open.from));
        }
        self.bands.extend(band.map(|(text, hue)| Band {
            lane,
            from,
            until: None,
            text: words.names.apply(text.get(words.lang)),
            hue,
        }));
    }

    /// The column of each step if a round of messages takes one, as in a paper's figure: a step follows the one whose
    /// message it receives, and a step without a message follows all before it, unless it acts on a client's request.
    pub(crate) fn rounds(&self) -> Vec<usize> {
        let (mut columns, mut next) = (Vec::<usize>::with_capacity(self.steps.len()), 0);
        let requests = self.arrows.iter().filter(|arrow| matches!(arrow.carries, Carried::Errand(_, false)));
        let asked: BTreeSet<usize> = requests.filter_map(|arrow| arrow.to).collect();
        for (place, Step { after: [before, cause], .. }) in self.steps.iter().enumerate() {
            let earliest = before.map_or(0, |before| columns[before]);
            let is_asked = before.is_some_and(|before| before + 1 == place && asked.contains(&before));
            let column = cause
                .map_or(if is_asked { earliest } else { next }, |cause| earliest.max(columns[cause] + 1));
            next = next.max(column + 1);
            columns.push(column);
        }
        columns
    }

    /// The Lamport clock of each step.
    pub(crate) fn lamport(&self) -> Vec<u32> {
        let mut clocks: Vec<u32> = Vec::with_capacity(self.steps.len());
        for step in &self.steps {
            clocks.push(1 + step.after.iter().flatten().map(|before| clocks[*before]).max().unwrap_or(0));
        }
        clocks
    }

    /// The vector clock of each step, in the order of the lanes.
    pub(crate) fn vectors(&self) -> Vec<Vec<u32>> {
        let mut clocks: Vec<Vec<u32>> = Vec::with_capacity(self.steps.len());
        for step in &self.steps {
            let count = |lane: usize| {
                step.after.iter().flatten().map(|before| clocks[*before][lane]).max().unwrap_or(0)
            };
            let clock =
                (0..self.lanes.len()).map(|lane| count(lane) + u32::from(lane == step.lane)).collect();
            clocks.push(clock);
        }
        clocks
    }

    /// For each step, whether it is the chosen one or happened before it.
    pub(crate) fn past(&self, chosen: usize) -> Vec<bool> {
        let mut past: Vec<bool> = (0..self.steps.len()).map(|step| step == chosen).collect();
        for (place, step) in self.steps.iter().enumerate().rev() {
            if past[place] {
                step.after.iter().flatten().for_each(|before| past[*before] = true);
            }
        }
        past
    }
}

/// Whether a decision is one of those with which a node starts.
fn is_start(trace: &Trace, place: usize) -> bool {
    let mut before = trace.records()[..place].iter().rev();
    before
        .find(|record| !matches!(record.kind, Kind::Decide | Kind::Because))
        .is_some_and(|record| record.kind == Kind::Boot)
}
