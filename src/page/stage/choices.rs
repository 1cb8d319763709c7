//! The actions that the diagram's menus offer for a node, link, message or client. They take effect at the
//! playhead. This module is loaded lazily.

use crate::canvas::words;
use crate::host::{Host, Parting};
use crate::words::{say, span};
use quorate::model::{FOLLOW, Key, Lang, NodeId, NodeSet, PROMOTE, Span, Text, Time};
use quorate::session::{Action, Edit, Intent, Lab, LiveIntent, Session, Touch};
use quorate::sim::{Delay, FaultSpec, FaultType, Flight, Health, Intervention, MessageName, NodeFrame};

/// The additional delay of a link that is slowed down.
const SLOWER: Span = Span::ms(100);

/// Changes the network partition from the playhead onwards.
pub(crate) fn part(host: &Host, parting: Parting) {
    match parting {
        Parting::Split(side) => apply(host, host.read(|session| session.splitting(side))),
        Parting::Heal => apply(host, host.read(Session::healing)),
        Parting::Drop(node, onto) => super::sites::drop_node(host, node, onto),
    }
}

/// Applies several edits as one undo step.
pub(super) fn apply(host: &Host, edits: Vec<Edit>) {
    if host.read(Session::acts_live) {
        return host.perform(Intent::Live(LiveIntent::Act(edits)));
    }
    let gesture = host.gesture();
    edits.into_iter().for_each(|edit| host.act(Action::Edit(edit, Some(gesture))));
}

/// An action in a menu.
#[derive(Clone, Debug)]
pub(super) struct Choice {
    pub(super) text: String,
    pub(super) edits: Vec<Edit>,
    pub(super) is_harm: bool,
    /// Whether the action is listed in the collapsed section for less common actions.
    pub(super) is_rare: bool,
}

/// Collects the menu actions that the current goal or embed allows.
pub(super) struct Choices<'a> {
    session: &'a Session,
    lab: &'a Lab,
    lang: Lang,
    is_rare: bool,
    pub(super) all: Vec<Choice>,
}

impl<'a> Choices<'a> {
    pub(super) const fn new(session: &'a Session, lab: &'a Lab, lang: Lang) -> Self {
        Self { session, lab, lang, is_rare: false, all: Vec::new() }
    }

    fn offer(&mut self, field: &str, text: String, edits: Vec<Edit>, is_harm: bool) {
        if self.session.may_edit(field) && !edits.is_empty() {
            self.all.push(Choice { text, edits, is_harm, is_rare: self.is_rare });
        }
    }

    fn fault(&mut self, text: Text, edits: Vec<Edit>, is_harm: bool) {
        self.offer("faults", text.get(self.lang).to_owned(), edits, is_harm);
    }

    fn by_hand(&mut self, text: Text, edit: Edit, is_harm: bool) {
        self.offer("by_hand", say(text, self.lang, &[("by", &span(Touch::BY.0))]), vec![edit], is_harm);
    }

    /// Adds the actions for a node. `sides` are the groups of the current partition.
    pub(super) fn node(&mut self, node: &NodeFrame, sides: &[NodeSet]) {
        let (id, frame, run) = (node.id, self.lab.frame(), self.lab.run());
        let commands =
            [PROMOTE, FOLLOW].map(|name| run.spec().timer(name).filter(|_| self.lab.layout().promotes));
        let running = node.timer.map(|(code, _)| code).filter(|code| !commands.contains(&Some(*code)));
        match node.health {
            Health::Crashed => self.fault(words::RESTART, vec![Edit::Recover(id)], false),
            Health::Paused => {
                self.fault(words::RESUME, vec![Edit::Recover(id)], false);
                self.fault(words::CRASH, vec![Edit::Crash(id)], true);
            }
            Health::Up => {
                self.fault(words::CRASH, vec![Edit::Crash(id)], true);
                if let Some(code) = running {
                    self.by_hand(words::TIME_OUT, Edit::Timeout(id, code), false);
                }
                self.fault(words::PAUSE_NODE, vec![Edit::Pause(id)], true);
                let pauses = |fault: &FaultSpec| {
                    fault.kind == FaultType::AgentPause { node: id } && fault.lasts_at(frame.at)
                };
                if run.faults().iter().any(pauses) {
                    self.fault(words::RESUME_AGENT, vec![Edit::Recover(id)], false);
                }
            }
        }
        let is_stalled = run.faults().iter().any(|fault| fault.stalls_disk(id, frame.at));
        if is_stalled {
            self.fault(words::REPAIR_DISK, self.session.repairing_disk(id), false);
        }
        let only = NodeSet::only(id);
        if sides.contains(&only) {
            let others = NodeSet::full(frame.nodes.len()).minus(only);
            self.fault(words::REJOIN, self.session.mending(only, others), false);
        } else {
            let alone = FaultType::Partition { groups: vec![only] };
            self.fault(words::ISOLATE, vec![Edit::Break(alone.to_released(), Edit::FOR_GOOD)], true);
            if let [one, other] = sides {
                let own = if one.contains(id) { one } else { other };
                self.fault(words::CROSS, self.session.splitting(own.minus(only)), false);
            }
        }
        if node.health != Health::Up {
            return;
        }
        let (spec, is_server) = (run.spec(), run.inspect(id).log.is_some());

        let is_replaced = frame.nodes.iter().any(|other| other.leads && other.epoch > node.epoch);
        for (code, (text, is_useful)) in
            commands.into_iter().zip([(words::PROMOTE, !node.leads), (words::FOLLOW, is_replaced)])
        {
            if let Some(code) = code.filter(|_| is_server && is_useful) {
                self.by_hand(text, Edit::Timeout(id, code), false);
            }
        }
        self.is_rare = true;
        if !is_stalled {
            let stall = FaultType::DiskStall { node: id }.to_released();
            self.fault(words::STALL_DISK, vec![Edit::Break(stall, Edit::FOR_GOOD)], true);
        }
        // On ordered links, messages in flight are lost in a crash anyway.
        let has_sent = !run.plan().network.fifo && frame.flights.iter().any(|flight| flight.from == id);
        if has_sent && self.session.may_edit("by_hand") {
            self.fault(words::CRASH_UNSENT, vec![Edit::CrashUnsent(id)], true);
        }
        for (timer, code) in
            spec.timers.iter().zip(0..).filter(|(timer, code)| {
                timer.shown && running != Some(*code) && !commands.contains(&Some(*code))
            })
        {
            let text = say(words::FIRE, self.lang, &[("timer", timer.label.get(self.lang))]);
            self.offer("by_hand", text, vec![Edit::Timeout(id, code)], false);
        }
        self.by_hand(words::PROPOSE, Edit::Write(id, Key(0), None), false);
    }

    /// Adds the actions for the nodes of a site.
    pub(super) fn site(&mut self, nodes: NodeSet, sides: &[NodeSet]) {
        let frame = self.lab.frame();
        let down = || nodes.iter().filter(|node| frame.nodes[node.index()].health != Health::Up);
        self.fault(words::RESTART, down().map(Edit::Recover).collect(), false);
        if down().count() < nodes.len() {
            let crash = |node| Edit::Break(FaultType::crash(node).to_released(), Edit::FOR_GOOD);
            self.fault(words::CRASH, nodes.iter().map(crash).collect(), true);
        }
        let others = NodeSet::full(frame.nodes.len()).minus(nodes);
        if sides.contains(&nodes) {
            self.fault(words::REJOIN, self.session.mending(nodes, others), false);
        } else if !nodes.is_empty() && !others.is_empty() {
            let alone = FaultType::Partition { groups: vec![nodes] };
            self.fault(words::ISOLATE, vec![Edit::Break(alone.to_released(), Edit::FOR_GOOD)], true);
        }
    }

    /// Adds the actions for the link between two nodes or sites. Each end is given with its name.
    pub(super) fn link(&mut self, one: (NodeSet, &str), other: (NodeSet, &str)) {
        let (a, b) = (one.0, other.0);
        let cut = |from, to| Edit::Break(FaultType::Cut { from, to }.to_released(), Edit::FOR_GOOD);
        let slow = |from, to| {
            Edit::Break(
                FaultType::Slow { from, to, extra: Delay::Constant(SLOWER.0) }.to_released(),
                Edit::FOR_GOOD,
            )
        };
        self.fault(words::MEND, self.session.mending(a, b), false);
        self.fault(words::CUT, vec![cut(a, b), cut(b, a)], true);
        self.fault(words::SLOW, vec![slow(a, b), slow(b, a)], true);
        self.is_rare = true;
        for ((a, from), (b, to)) in [(one, other), (other, one)] {
            for (text, edit) in [(words::CUT, cut(a, b)), (words::SLOW, slow(a, b))] {
                let text = format!("{} {from} → {to}", text.get(self.lang));
                self.offer("faults", text, vec![edit], true);
            }
        }
    }

    /// Adds the actions for a message in flight.
    pub(super) fn message(&mut self, flight: &Flight) {
        let hold = match flight.is_held(self.lab.frame().at) {
            true => (words::LET_GO, Touch::Release),
            false => (words::HOLD, Touch::Hold),
        };
        let all = [
            (
                if self.lab.scenario().is_liar(flight.from) { words::WITHHOLD } else { words::DROP },
                Touch::Drop,
            ),
            (words::DELAY, Touch::Delay(Touch::BY)),
            (words::DUPLICATE, Touch::Duplicate(Touch::BY)),
            (words::DELIVER, Touch::Deliver),
            hold,
        ];
        for (text, touch) in all {
            self.by_hand(text, Edit::Touch(flight.name(), touch), touch == Touch::Drop);
        }
    }

    /// Adds the actions for a message that has already arrived. They change the run from the time at which it was sent.
    pub(super) fn past_message(&mut self, name: MessageName, sent: Time) {
        let drop = if self.lab.scenario().is_liar(name.from) { words::WITHHOLD } else { words::DROP };
        self.by_hand(drop, Edit::Intervene(Intervention::Drop { message: name.into(), at: sent }), true);
        self.by_hand(words::DELAY, Edit::Touch(name, Touch::Delay(Touch::BY)), false);
        self.by_hand(words::DUPLICATE, Edit::Touch(name, Touch::Duplicate(Touch::BY)), false);
    }

    /// Adds the menu actions that make a client write or read `key` through `node`.
    pub(super) fn client(&mut self, node: NodeId, key: Key) {
        self.by_hand(words::WRITE, Edit::Write(node, key, None), false);
        self.by_hand(words::READ, Edit::Read(node, key), false);
    }
}
