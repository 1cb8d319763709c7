//! The actions that the diagram's menus offer for a node, link, message or client. They take effect at the
//! playhead. This module is loaded lazily.

use crate::canvas::words;
use crate::host::{Host, TopologyGesture};
use crate::words::{format_span, localize};
use quorate::model::{FOLLOW_TIMER_NAME, Key, Lang, NodeId, NodeSet, PROMOTE_TIMER_NAME, Span, Text, Time};
use quorate::scenario::BRIEF_PAUSE;
use quorate::session::{DisplayedRun, Edit, FaultEdit, ManualEdit, MessageAction, Session, TimingEdit};
use quorate::sim::{Delay, Fault, FaultKind, Health, InFlightMessage, ManualAction, MessageName, NodeFrame};

/// The additional delay of a node or a link that is slowed down.
const EXTRA_DELAY: Delay = Delay::Constant(Span::ms(100).0);
/// The share of its messages that a lossy node loses, in parts per million.
const NODE_LOSS_PPM: u32 = 500_000;

/// Changes the network partition from the playhead onwards.
pub(crate) fn change_partition(host: &Host, change: TopologyGesture) {
    match change {
        TopologyGesture::Partition(side) => {
            host.perform(Edit::Faults(host.read(|session| session.edits_to_partition(side))))
        }
        TopologyGesture::Heal => host.perform(Edit::Faults(host.read(Session::edits_to_heal_partition))),
        TopologyGesture::MoveNode(node, onto) => super::sites::on_node_dropped(host, node, onto),
    }
}

#[derive(Clone, Debug)]
pub(super) struct MenuAction {
    pub(super) text: String,
    pub(super) edit: Edit,
    pub(super) is_destructive: bool,
    /// Whether the action is listed in the collapsed section for less common actions.
    pub(super) is_advanced: bool,
}

/// Collects the menu actions that the current goal or embed allows.
pub(super) struct MenuBuilder<'a> {
    session: &'a Session,
    displayed_run: &'a DisplayedRun,
    lang: Lang,
    in_advanced_section: bool,
    pub(super) actions: Vec<MenuAction>,
}

impl<'a> MenuBuilder<'a> {
    pub(super) const fn new(session: &'a Session, displayed_run: &'a DisplayedRun, lang: Lang) -> Self {
        Self { session, displayed_run, lang, in_advanced_section: false, actions: Vec::new() }
    }

    fn add_if_allowed(&mut self, field: &str, text: String, edit: Edit, is_destructive: bool) {
        let is_offered =
            |own: &FaultEdit| own.started_kind().is_none_or(|kind| self.session.may_add_fault(kind));
        let faults = if let Edit::Faults(edits) = &edit { edits.as_slice() } else { &[] };
        if self.session.may_edit(field) && faults.iter().all(is_offered) {
            self.actions.push(MenuAction {
                text,
                edit,
                is_destructive,
                is_advanced: self.in_advanced_section,
            });
        }
    }

    fn add_fault_action(&mut self, text: Text, edits: Vec<FaultEdit>, is_destructive: bool) {
        if !edits.is_empty() {
            self.add_if_allowed(
                "faults",
                text.get(self.lang).to_owned(),
                Edit::Faults(edits),
                is_destructive,
            );
        }
    }

    fn add_manual_action(&mut self, text: Text, edit: ManualEdit, is_destructive: bool) {
        self.add_if_allowed(
            "by_hand",
            localize(text, self.lang, &[("by", &format_span(MessageAction::BY.0))]),
            edit.into(),
            is_destructive,
        );
    }

    /// Adds the actions for a node. `sides` are the groups of the current partition.
    pub(super) fn add_node_actions(&mut self, node: &NodeFrame, sides: &[NodeSet]) {
        let (id, frame, run) = (node.id, self.displayed_run.frame(), self.displayed_run.run());
        let commands = [PROMOTE_TIMER_NAME, FOLLOW_TIMER_NAME].map(|name| {
            run.spec().timer_code(name).filter(|_| self.displayed_run.layout().has_external_promotion)
        });
        let running = node.timer.map(|(code, _)| code).filter(|code| !commands.contains(&Some(*code)));
        match node.health {
            Health::Crashed => self.add_fault_action(words::RESTART, vec![FaultEdit::Recover(id)], false),
            Health::Paused => {
                self.add_fault_action(words::RESUME, vec![FaultEdit::Recover(id)], false);
                self.add_fault_action(words::CRASH, vec![FaultEdit::crash(id)], true);
            }
            Health::Up => {
                self.add_fault_action(words::CRASH, vec![FaultEdit::crash(id)], true);
                if let Some(code) = running {
                    self.add_manual_action(words::TIME_OUT, ManualEdit::Timeout(id, code), false);
                }
                self.add_fault_action(words::PAUSE_NODE, vec![FaultEdit::pause(id)], true);
                if self.session.are_actions_live() {
                    let pause = FaultEdit::Start {
                        kind: FaultKind::Pause { node: id },
                        duration: Some(BRIEF_PAUSE),
                        is_selected: false,
                    };
                    let text =
                        localize(words::PAUSE_BRIEFLY, self.lang, &[("time", &format_span(BRIEF_PAUSE.0))]);
                    self.add_if_allowed("faults", text, Edit::Faults(vec![pause]), true);
                }
                let pauses = |fault: &Fault| {
                    fault.kind == FaultKind::AgentPause { node: id } && fault.lasts_at(frame.at)
                };
                if run.faults().iter().any(pauses) {
                    self.add_fault_action(words::RESUME_AGENT, vec![FaultEdit::Recover(id)], false);
                }
            }
        }
        let is_stalled = run.faults().iter().any(|fault| fault.stalls_disk(id, frame.at));
        if is_stalled {
            self.add_fault_action(words::REPAIR_DISK, self.session.repairing_disk(id), false);
        }
        let only = NodeSet::only(id);
        if sides.contains(&only) {
            let others = NodeSet::full(frame.nodes.len()).minus(only);
            self.add_fault_action(words::REJOIN, self.session.edits_to_repair_links(only, others), false);
        } else {
            let alone = FaultKind::Partition { groups: vec![only] };
            self.add_fault_action(words::ISOLATE, vec![FaultEdit::permanent(alone)], true);
            if let [one, other] = sides {
                let own = if one.contains(id) { one } else { other };
                self.add_fault_action(words::CROSS, self.session.edits_to_partition(own.minus(only)), false);
            }
        }
        // Only what the node sends is affected, so a follower still gets its heartbeats and does not start an election.
        let all = NodeSet::full(frame.nodes.len());
        for (kind, start, end) in [
            (FaultKind::Slow { from: only, to: all, extra: EXTRA_DELAY }, words::SLOW, words::END_SLOW),
            (FaultKind::Loss { links: Some((only, all)), ppm: NODE_LOSS_PPM }, words::LOSE, words::END_LOSS),
        ] {
            let repair = self.session.edits_to_restore_senders(&kind);
            if repair.is_empty() && node.health == Health::Up && all != only {
                self.add_fault_action(start, vec![FaultEdit::permanent(kind)], true);
            }
            self.add_fault_action(end, repair, false);
        }
        self.add_priority_action(only);
        if node.health != Health::Up {
            return;
        }
        let (spec, is_server) = (run.spec(), run.inspect(id).log.is_some());

        let is_replaced = frame.nodes.iter().any(|other| other.leads && other.epoch > node.epoch);
        for (code, (text, is_useful)) in
            commands.into_iter().zip([(words::PROMOTE, !node.leads), (words::FOLLOW, is_replaced)])
        {
            if let Some(code) = code.filter(|_| is_server && is_useful) {
                self.add_manual_action(text, ManualEdit::Timeout(id, code), false);
            }
        }
        self.in_advanced_section = true;
        if !is_stalled {
            let stall = FaultKind::DiskStall { node: id };
            self.add_fault_action(words::STALL_DISK, vec![FaultEdit::permanent(stall)], true);
        }
        // On ordered links, messages in flight are lost in a crash anyway.
        let has_sent = !run.plan().network.fifo && frame.flights.iter().any(|flight| flight.from == id);
        if has_sent && self.session.may_edit("by_hand") {
            self.add_fault_action(words::CRASH_UNSENT, vec![FaultEdit::CrashUnsent(id)], true);
        }
        for (timer, code) in
            spec.timers.iter().zip(0..).filter(|(timer, code)| {
                timer.shown && running != Some(*code) && !commands.contains(&Some(*code))
            })
        {
            let text = localize(words::FIRE, self.lang, &[("timer", timer.label.get(self.lang))]);
            self.add_if_allowed("by_hand", text, ManualEdit::Timeout(id, code).into(), false);
        }
        self.add_manual_action(words::PROPOSE, self.session.edit_to_write(id, Key(0)), false);
    }

    fn add_priority_action(&mut self, nodes: NodeSet) {
        if let Some(edit @ TimingEdit::Prefer(_, is_preferred)) = self.session.edit_to_prefer(nodes) {
            let text = if is_preferred { words::PREFER } else { words::STOP_PREFERRING };
            self.add_if_allowed(edit.field(), text.get(self.lang).to_owned(), Edit::Timing(edit), false);
        }
    }

    /// Adds the actions for the nodes of a site.
    pub(super) fn add_site_actions(&mut self, nodes: NodeSet, sides: &[NodeSet]) {
        let frame = self.displayed_run.frame();
        let down = || nodes.iter().filter(|node| frame.nodes[node.index()].health != Health::Up);
        self.add_fault_action(words::RESTART, down().map(FaultEdit::Recover).collect(), false);
        if down().count() < nodes.len() {
            let crash = |node| FaultEdit::permanent(FaultKind::crash(node));
            self.add_fault_action(words::CRASH, nodes.iter().map(crash).collect(), true);
        }
        let others = NodeSet::full(frame.nodes.len()).minus(nodes);
        if sides.contains(&nodes) {
            self.add_fault_action(words::REJOIN, self.session.edits_to_repair_links(nodes, others), false);
        } else if !nodes.is_empty() && !others.is_empty() {
            let alone = FaultKind::Partition { groups: vec![nodes] };
            self.add_fault_action(words::ISOLATE, vec![FaultEdit::permanent(alone)], true);
        }
        self.add_priority_action(nodes);
    }

    /// Adds the actions for the link between two nodes or sites. Each end is given with its name.
    pub(super) fn add_link_actions(&mut self, one: (NodeSet, &str), other: (NodeSet, &str)) {
        let nodes = &self.displayed_run.frame().nodes;
        let is_open = |from: NodeSet, to: NodeSet| {
            nodes.iter().any(|node| from.contains(node.id) && !to.minus(node.unreachable).is_empty())
        };
        let ways = [(one, other), (other, one)].into_iter().filter(|(from, to)| is_open(from.0, to.0));
        let ways = Vec::from_iter(ways);
        self.add_fault_action(words::MEND, self.session.edits_to_repair_links(one.0, other.0), false);
        let (from, to) = (one.0, other.0);
        for (text, kind) in [
            (words::CUT, FaultKind::Cut { from, to }),
            (words::SLOW, FaultKind::Slow { from, to, extra: EXTRA_DELAY }),
        ] {
            let edits = Vec::from_iter(
                ways.iter().map(|(from, to)| FaultEdit::permanent(kind.with_links(from.0, to.0))),
            );
            self.in_advanced_section = false;
            self.add_fault_action(text, if ways.len() == 2 { edits.clone() } else { Vec::new() }, true);
            self.in_advanced_section = kind.degrades_links();
            for ((from, to), edit) in ways.iter().zip(edits) {
                let text = format!("{} {} → {}", text.get(self.lang), from.1, to.1);
                self.add_if_allowed("faults", text, Edit::Faults(vec![edit]), true);
            }
        }
    }

    /// Adds the actions for a message in flight.
    pub(super) fn add_message_actions(&mut self, flight: &InFlightMessage) {
        let hold = match flight.is_held(self.displayed_run.frame().at) {
            true => (words::LET_GO, MessageAction::Release),
            false => (words::HOLD, MessageAction::Hold),
        };
        let all = [
            (
                if self.displayed_run.scenario().is_byzantine(flight.from) {
                    words::WITHHOLD
                } else {
                    words::DROP
                },
                MessageAction::Drop,
            ),
            (words::DELAY, MessageAction::Delay(MessageAction::BY)),
            (words::DUPLICATE, MessageAction::Duplicate(MessageAction::BY)),
            (words::DELIVER, MessageAction::Deliver),
            hold,
        ];
        for (text, touch) in all {
            self.add_manual_action(
                text,
                ManualEdit::Touch(flight.name(), touch),
                touch == MessageAction::Drop,
            );
        }
    }

    /// Adds the actions for a message that has already arrived. They change the run from the time at which it was sent.
    pub(super) fn add_past_message_actions(&mut self, name: MessageName, sent: Time) {
        let drop =
            if self.displayed_run.scenario().is_byzantine(name.from) { words::WITHHOLD } else { words::DROP };
        self.add_manual_action(
            drop,
            ManualEdit::Add(ManualAction::Drop { message: name.into(), at: sent }),
            true,
        );
        self.add_manual_action(
            words::DELAY,
            ManualEdit::Touch(name, MessageAction::Delay(MessageAction::BY)),
            false,
        );
        self.add_manual_action(
            words::DUPLICATE,
            ManualEdit::Touch(name, MessageAction::Duplicate(MessageAction::BY)),
            false,
        );
    }

    /// Adds the menu actions that make a client write or read `key` through `node`.
    pub(super) fn add_client_actions(&mut self, node: NodeId, key: Key) {
        self.add_manual_action(words::WRITE, self.session.edit_to_write(node, key), false);
        self.add_manual_action(words::READ, ManualEdit::Read(node, key), false);
    }
}
