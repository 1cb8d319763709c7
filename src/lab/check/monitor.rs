//! Checks all properties of a run after every step, and records what becomes of each.

mod resume;

pub use resume::resume;

use super::Property;
use super::goals::{Calm, Eventually, Goals, Sometimes, Wait};
use super::honest::OverHonest;
use super::linear::{Clients, Fits, Model, SoFar};
use crate::model::{
    Evidence, Fate, Inspection, NodeSet, PropertyKind, PropertyWord, Span, Standing, Stuck, Time, Undecided,
    Violation, Witness,
};
use crate::sim::{Heard, Nodes, Observer, Step};
use std::cell::Cell;

/// The property that the answers to clients are linearizable.
pub static LINEARIZABLE: PropertyWord = PropertyWord {
    id: "linearizable",
    name: text!("Linearizable"),
    statement: text!(
        "all replies are consistent with a single order of operations, in which each operation takes \
         effect between its request and its reply"
    ),
};

/// A property that is checked until its fate is known.
struct Watched<P: ?Sized> {
    /// Its index among the standings.
    place: usize,
    property: Box<P>,
}

/// A goal that must come true, with its deadline.
struct Awaited {
    place: usize,
    goal: Box<dyn Eventually>,
    /// The time that each wait may take.
    patience: Span,
    due: Option<Time>,
    /// Whether it has ever waited for anything.
    asked: bool,
    /// The longest wait that has ended in time since conditions are calm.
    kept: Option<Span>,
    /// Whether it has missed a deadline. From then on, it is judged again only at the end.
    has_missed: bool,
}

/// Checks a list of properties. Records the first violation of each, and what becomes of each goal.
pub struct Monitor {
    standings: Vec<Standing>,
    always: Vec<Watched<dyn Property>>,
    /// The check of clients' answers, until it is known to have failed.
    clients: Option<Watched<dyn Fits>>,
    eventually: Vec<Awaited>,
    /// The goals that are still open after the end, until [`Observer::take_goals`] takes them.
    open_goals: Cell<Vec<Awaited>>,
    sometimes: Vec<Watched<dyn Sometimes>>,
    violations: Vec<Violation>,
    evidence: Option<Evidence>,
    stuck: Vec<Stuck>,
    /// The goals that are past a deadline at the end.
    overdue: Vec<Stuck>,
    undecided: Vec<Undecided>,
    /// The number of properties that are not checked at all. They are the first in `undecided`.
    skipped: usize,
    /// The event in which each operation was answered, by the operation's index.
    answered: Vec<u32>,
    calm: Calm,
    /// The longest time that a wait of any goal may take.
    patience: Span,
    /// The earliest deadline of a goal.
    next_due: Time,
    ended: bool,
}

const NEVER: Time = Time(u64::MAX);

impl Monitor {
    /// A monitor that checks these properties.
    #[must_use]
    pub fn new(properties: Vec<Box<dyn Property>>) -> Self {
        let mut monitor = Self {
            standings: Vec::new(),
            always: Vec::new(),
            clients: None,
            eventually: Vec::new(),
            open_goals: Cell::default(),
            sometimes: Vec::new(),
            violations: Vec::new(),
            evidence: None,
            stuck: Vec::new(),
            overdue: Vec::new(),
            undecided: Vec::new(),
            skipped: 0,
            answered: Vec::new(),
            calm: Calm::default(),
            patience: Span(0),
            next_due: NEVER,
            ended: false,
        };
        for property in properties {
            let place = monitor.stand(property.word(), PropertyKind::Always, false);
            monitor.always.push(Watched { place, property });
        }
        monitor
    }

    /// Also checks whether the answers to clients could come from a single object of this kind.
    #[must_use]
    pub fn with_clients(mut self, model: Model) -> Self {
        let place = self.stand(&LINEARIZABLE, PropertyKind::Always, true);
        self.clients = Some(Watched { place, property: Box::new(Clients::new(model)) });
        self
    }

    /// Also checks the goals: points that the run may reach, and properties that must come true.
    #[must_use]
    pub fn with_goals(mut self, goals: Goals, calm: Calm) -> Self {
        self.calm = calm;
        for (goal, time_outs) in goals.eventually {
            let place = self.stand(goal.word(), PropertyKind::Eventually, goal.of_clients());
            let asking = if goal.of_clients() { calm.asking.0 } else { 0 };
            let patience = Span(time_outs.0.saturating_add(calm.ways.0).saturating_add(asking));
            self.patience = self.patience.max(patience);
            self.eventually.push(Awaited {
                place,
                goal,
                patience,
                due: None,
                asked: false,
                kept: None,
                has_missed: false,
            });
        }
        for property in goals.sometimes {
            let place = self.stand(property.word(), PropertyKind::Sometimes, false);
            self.sometimes.push(Watched { place, property });
        }
        self
    }

    /// Marks those of the properties added so far that the protocol does not promise, by their ids.
    #[must_use]
    pub fn without_promise(mut self, unpromised: impl Fn(&str) -> bool) -> Self {
        self.standings.iter_mut().for_each(|standing| standing.promised = !unpromised(standing.word.id));
        self
    }

    /// Checks the safety properties over the nodes that do not lie, as far as [that is
    /// possible](Property::is_of_honest_nodes).
    #[must_use]
    pub fn with_liars(mut self, liars: NodeSet) -> Self {
        if liars.is_empty() {
            return self;
        }
        for Watched { place, property } in std::mem::take(&mut self.always) {
            if property.is_of_honest_nodes() {
                self.always.push(Watched { place, property: Box::new(OverHonest { property, liars }) });
            } else {
                self.undecided.push(Undecided::skipped(property.word()));
            }
        }
        self.skipped = self.undecided.len();
        self
    }

    fn stand(&mut self, word: &'static PropertyWord, kind: PropertyKind, of_clients: bool) -> usize {
        self.standings.push(Standing { word, kind, fate: Fate::Open, due: None, of_clients, promised: true });
        self.standings.len() - 1
    }

    /// Records the violation of the safety property at an index, and stops checking that property.
    #[cold]
    fn violate(&mut self, index: usize, step: &Step<'_>, witness: Witness) {
        let Watched { place, property } = self.always.remove(index);
        self.evidence = self.evidence.take().or_else(|| property.evidence());
        self.standings[place].fate = Fate::Broken(self.violations.len());
        self.violations.push(Violation {
            property: property.word(),
            at: step.at,
            event: step.event,
            witness,
        });
    }

    /// Checks all answers so far, after a client made a request or got an answer.
    fn fit(&mut self, heard: &Heard<'_>) {
        let Heard { at, event, place, operation } = *heard;
        let Some(Watched { property: clients, .. }) = &mut self.clients else { return };
        let so_far = if let Some((_, _, outcome)) = operation.returned {
            self.answered.resize(self.answered.len().max(place as usize + 1), 0);
            self.answered[place as usize] = event;
            clients.returned(at, place, outcome)
        } else {
            clients.called(at, &operation.command)
        };
        let is_open = self.undecided[self.skipped..].last().is_some_and(|last| last.until.is_none());
        if is_open && so_far != SoFar::Undecided {
            self.undecided.iter_mut().rev().take(1).for_each(|last| last.until = Some((at, event)));
        } else if !is_open && so_far == SoFar::Undecided {
            let why = text!("there are too many concurrent requests to check every order");
            self.undecided.push(Undecided { property: &LINEARIZABLE, from: (at, event), until: None, why });
        }
        if so_far == SoFar::Not {
            let witness = clients.witness();
            self.misfit(at, event, witness);
        }
    }

    /// Records that no order of the operations explains all answers up to an event.
    fn misfit(&mut self, at: Time, event: u32, witness: Option<Witness>) {
        let Some(Watched { place, .. }) = self.clients.take() else { return };
        self.standings[place].fate = Fate::Broken(self.violations.len());
        let witness = witness.unwrap_or_else(|| Witness::plain(LINEARIZABLE.statement));
        self.violations.push(Violation { property: &LINEARIZABLE, at, event, witness });
    }

    /// Checks undecided answers again at the end, when later reads are known.
    pub fn settle(&mut self) {
        let Some(Watched { property: clients, .. }) = &self.clients else { return };
        if self.undecided.len() == self.skipped {
            return;
        }
        match clients.settle() {
            None => {}
            Some(Ok(())) => self.undecided.truncate(self.skipped),
            Some(Err((place, at, witness))) => {
                let event = self.answered.get(place as usize).copied().unwrap_or_default();
                self.misfit(at, event, Some(witness));
                // Everything before this answer fits, and nothing after it can repair it.
                self.undecided.truncate(self.skipped);
            }
        }
    }

    /// Records the goals as stuck that have missed their deadline.
    fn judge(&mut self, nodes: &dyn Nodes, now: Time) {
        let Self { eventually, standings, stuck, calm, .. } = self;
        for awaited in eventually.iter_mut().filter(|awaited| !awaited.has_missed) {
            let Some(missed) = awaited.missed(nodes, now, *calm) else { continue };
            let standing = &mut standings[awaited.place];
            (standing.fate, standing.due, awaited.has_missed) =
                (Fate::Stuck(stuck.len()), Some(missed.at), true);
            stuck.push(missed);
        }
        self.next_due = first_due(&self.eventually);
    }

    /// Updates what each goal waits for.
    fn look(&mut self, now: Time, event: u32, node: Option<crate::model::NodeId>) {
        let Self { eventually, standings, calm, .. } = self;
        let mut changed = false;
        eventually.retain_mut(|awaited| match awaited.goal.wait() {
            Wait::Over => {
                if !awaited.has_missed {
                    standings[awaited.place].fate = Fate::True { at: now, event, node };
                    standings[awaited.place].due = None;
                }
                changed = true;
                false
            }
            Wait::Nothing => {
                awaited.keep(now, *calm);
                changed |= awaited.due.take().is_some();
                true
            }
            wait @ Wait::Since(_) => {
                awaited.asked = true;
                let due = awaited.due_of(wait, *calm);
                if due > awaited.due {
                    awaited.keep(now, *calm);
                }
                changed |= due != awaited.due;
                awaited.due = due;
                true
            }
        });
        if changed {
            self.next_due = first_due(&self.eventually);
        }
    }
}

fn first_due(awaited: &[Awaited]) -> Time {
    awaited
        .iter()
        .filter(|awaited| !awaited.has_missed)
        .filter_map(|awaited| awaited.due)
        .min()
        .unwrap_or(NEVER)
}

impl Awaited {
    /// The deadline that its present wait has missed before a time, if any.
    fn missed(&mut self, nodes: &dyn Nodes, now: Time, calm: Calm) -> Option<Stuck> {
        loop {
            let due = self.due.filter(|due| *due < now)?;
            if let Some(witness) = self.goal.lacks(nodes) {
                let witness = match calm.hasty {
                    Some(hasty) => hasty.beside(witness),
                    None => witness,
                };
                return Some(Stuck { property: self.goal.word(), at: due, witness });
            }
            // The goal has dropped waits that no longer count. Other waits may have reached their deadline too.
            self.due = self.due_of(self.goal.wait(), calm);
        }
    }

    /// Records that the present wait has ended well, if there is one and it ends after the faults.
    fn keep(&mut self, now: Time, calm: Calm) {
        if let Some(due) = self.due.filter(|_| now >= calm.from) {
            let waited = Span(now.0.saturating_sub(due.0.saturating_sub(self.patience.0)));
            self.kept = self.kept.max(Some(waited));
        }
    }

    /// The deadline of a wait.
    fn due_of(&self, wait: Wait, calm: Calm) -> Option<Time> {
        let Wait::Since(since) = wait else { return None };
        Some(Time(since.max(calm.from).0.saturating_add(self.patience.0)))
    }
}

impl Observer for Monitor {
    fn pass(&mut self, nodes: &dyn Nodes, at: Time) {
        if self.next_due < at {
            self.judge(nodes, at);
        }
    }

    fn observe(&mut self, nodes: &dyn Nodes, step: &Step<'_>) {
        self.observe_inspected(nodes, &nodes.inspect(step.node), step);
    }

    fn as_any(&mut self) -> Option<&mut dyn std::any::Any> {
        Some(self)
    }

    fn observe_inspected(&mut self, nodes: &dyn Nodes, now: &Inspection<'_>, step: &Step<'_>) {
        self.pass(nodes, step.at);
        let mut index = 0;
        while let Some(watched) = self.always.get_mut(index) {
            match watched.property.observe_inspected(nodes, now, step) {
                None => index += 1,
                Some(witness) => self.violate(index, step, *witness),
            }
        }
        let calm = step.at >= self.calm.from;
        let mut stirred = false;
        for awaited in &mut self.eventually {
            stirred |= awaited.goal.observe_inspected(nodes, now, step, calm);
        }
        if stirred {
            self.look(step.at, step.event, Some(step.node));
        }
        self.sometimes.retain_mut(|Watched { place, property }| {
            let reached = property.observe(nodes, now, step);
            if reached {
                let node = Some(step.node);
                self.standings[*place].fate = Fate::True { at: step.at, event: step.event, node };
            }
            !reached
        });
    }

    fn heard(&mut self, heard: &Heard<'_>) {
        let Heard { at, event, .. } = *heard;
        self.fit(heard);
        self.eventually.iter_mut().for_each(|awaited| awaited.goal.heard(heard, self.calm.from));
        self.sometimes.retain_mut(|Watched { place, property }| {
            let node = property.heard(heard);
            if node.is_some() {
                self.standings[*place].fate = Fate::True { at, event, node };
            }
            node.is_none()
        });
        self.look(at, event, None);
    }

    fn effort(&self) -> u64 {
        /// The number of parts of configurations that are copied in the time of an event.
        const PARTS: u64 = 16;
        self.clients.as_ref().map_or(0, |clients| clients.property.copied() / PARTS)
    }

    fn end(&mut self, nodes: &dyn Nodes, at: Time, event: u32) {
        if std::mem::replace(&mut self.ended, true) {
            return;
        }
        self.settle();
        // A deadline at the very end of the run has passed as well.
        let after = Time(at.0.saturating_add(1));
        self.judge(nodes, after);
        let Self { eventually, standings, stuck, overdue, .. } = self;
        for awaited in eventually {
            if awaited.has_missed {
                // A client that has given up waits for nothing until it asks again.
                let first = stuck.iter().find(|first| first.property == awaited.goal.word());
                let given_up = first.filter(|_| awaited.goal.in_vain()).cloned();
                overdue.extend(awaited.missed(nodes, after, self.calm).or(given_up));
                continue;
            }
            let is_true = match awaited.goal.wait() {
                // A wait that is still open counts as kept if it is no longer than one that ended well.
                Wait::Since(since) => {
                    awaited.kept.is_some_and(|longest| at - since.max(self.calm.from) <= longest)
                }
                Wait::Nothing | Wait::Over => awaited.asked,
            };
            if is_true && !awaited.goal.in_vain() && self.calm.from < at {
                standings[awaited.place].fate = Fate::True { at, event, node: None };
            }
        }
        self.standings = self.standings();
        self.open_goals.set(std::mem::take(&mut self.eventually));
    }

    fn take_goals(&self, is_wanted: &dyn Fn(&PropertyWord) -> bool, calm: Time) -> Option<Box<dyn Observer>> {
        let mut next = Self { calm: Calm { from: calm, ..self.calm }, ..Self::new(Vec::new()) };
        for awaited in self.open_goals.take() {
            if !awaited.goal.of_clients() && is_wanted(awaited.goal.word()) {
                let place = next.stand(awaited.goal.word(), PropertyKind::Eventually, false);
                next.eventually.push(Awaited { place, has_missed: false, ..awaited });
            }
        }
        next.look(calm, 0, None);
        next.next_due = first_due(&next.eventually);
        (!next.eventually.is_empty()).then(|| Box::new(next) as _)
    }

    fn violations(&self) -> &[Violation] {
        &self.violations
    }

    fn evidence(&self) -> Option<&Evidence> {
        self.evidence.as_ref()
    }

    fn stuck(&self) -> &[Stuck] {
        &self.stuck
    }

    fn overdue(&self) -> &[Stuck] {
        if self.ended { &self.overdue } else { &self.stuck }
    }

    fn patience(&self) -> Span {
        self.patience
    }

    fn undecided(&self) -> &[Undecided] {
        &self.undecided
    }

    fn standings(&self) -> Vec<Standing> {
        let mut standings = self.standings.clone();
        for awaited in self.eventually.iter().filter(|awaited| !awaited.has_missed) {
            standings[awaited.place].due = awaited.due;
        }
        standings
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::stage::{GROUND, Stage};
    use crate::check::{ELECTION_SAFETY, ElectionSafety, Leads, Point};
    use std::rc::Rc;

    fn monitor(from: u64) -> Monitor {
        let goals = Goals {
            eventually: vec![(Box::new(Leads::new(GROUND, 1)), Span::ms(100))],
            sometimes: vec![Box::new(Point::leader_elected())],
        };
        let calm = Calm { from: Time::ms(from), ..Calm::default() };
        Monitor::new(vec![Box::new(ElectionSafety::new(0))]).with_goals(goals, calm)
    }

    fn step<'a>(stage: &Stage, node: u8, at: u64) -> Step<'a> {
        Step { at: Time::ms(at), event: at as u32, ..stage.step(node, &[]) }
    }

    fn fates(monitor: &Monitor) -> Vec<Fate> {
        monitor.standings().iter().map(|standing| standing.fate).collect()
    }

    #[test]
    fn each_kind_has_its_fate() {
        let mut stage = Stage::new(&[1; 3], &[2, 2]);
        let mut monitor = monitor(50);
        monitor.observe(&stage, &step(&stage, 0, 10));
        assert_eq!(fates(&monitor), [Fate::Open; 3]);
        stage.leads(0, 1);
        monitor.observe(&stage, &step(&stage, 0, 20));
        let reached = |at, node| Fate::True { at: Time::ms(at), event: at as u32, node: Some(node) };
        assert_eq!(fates(&monitor), [Fate::Open, Fate::Open, reached(20, crate::model::NodeId(0))]);
        stage.leads(1, 1);
        monitor.observe(&stage, &step(&stage, 1, 60));
        assert_eq!(fates(&monitor)[..2], [Fate::Broken(0), reached(60, crate::model::NodeId(1))]);
        assert_eq!(monitor.violations()[0].property, &ELECTION_SAFETY);
    }

    #[test]
    fn what_is_late_is_stuck_at_the_moment_its_time_was_up() {
        let stage = Stage::new(&[1; 3], &[2, 2]);
        let mut monitor = monitor(50);
        for at in [10, 60, 160] {
            monitor.observe(&stage, &step(&stage, 2, at));
            assert_eq!(fates(&monitor)[1], Fate::Open, "{at}");
        }
        assert_eq!(monitor.standings()[1].due, Some(Time::ms(160)));
        monitor.observe(&stage, &step(&stage, 2, 161));
        assert_eq!((fates(&monitor)[1], monitor.stuck()[0].at), (Fate::Stuck(0), Time::ms(160)));
    }

    #[test]
    fn an_answer_that_comes_late_does_not_make_good_what_was_due() {
        let stage = Stage::new(&[1; 3], &[2, 2]);
        let mut monitor = monitor(50);
        monitor.observe(&stage, &step(&stage, 2, 60));
        monitor.pass(&stage, Time::ms(160));
        assert_eq!(fates(&monitor)[1], Fate::Open);
        monitor.pass(&stage, Time::ms(161));
        assert_eq!((fates(&monitor)[1], monitor.stuck()[0].at), (Fate::Stuck(0), Time::ms(160)));
    }

    #[test]
    fn the_end_of_a_run_judges_what_had_all_its_time_and_nothing_else() {
        let stage = Stage::new(&[1; 3], &[2, 2]);
        for (end, stuck) in [(159, 0), (160, 1)] {
            let mut monitor = monitor(50);
            monitor.observe(&stage, &step(&stage, 2, 60));
            monitor.end(&stage, Time::ms(end), 7);
            monitor.end(&stage, Time::ms(900), 7);
            assert_eq!(monitor.stuck().len(), stuck, "{end}");
        }
    }

    /// A goal that waits for what the test says.
    struct Waits(Rc<Cell<Wait>>);

    impl Eventually for Waits {
        fn word(&self) -> &'static PropertyWord {
            &ELECTION_SAFETY
        }

        fn observe(&mut self, _nodes: &dyn Nodes, _step: &Step<'_>, _calm: bool) -> bool {
            true
        }

        fn wait(&self) -> Wait {
            self.0.get()
        }

        fn lacks(&mut self, _nodes: &dyn Nodes) -> Option<Witness> {
            None
        }
    }

    #[test]
    fn an_open_wait_counts_as_kept_if_it_is_no_longer_than_one_that_ended_well() {
        for (end, is_kept) in [(220, true), (221, false)] {
            let (stage, wait) = (Stage::new(&[1; 3], &[2, 2]), Rc::new(Cell::new(Wait::Nothing)));
            let goal: Box<dyn Eventually> = Box::new(Waits(Rc::clone(&wait)));
            let goals = Goals { eventually: vec![(goal, Span::ms(100))], sometimes: Vec::new() };
            let mut monitor = Monitor::new(Vec::new()).with_goals(goals, Calm::default());
            for (at, waits) in
                [(60, Wait::Since(Time::ms(60))), (80, Wait::Nothing), (200, Wait::Since(Time::ms(200)))]
            {
                wait.set(waits);
                monitor.observe(&stage, &step(&stage, 0, at));
            }
            monitor.end(&stage, Time::ms(end), 7);
            assert_eq!(matches!(fates(&monitor)[0], Fate::True { .. }), is_kept, "{end}");
        }
    }
}
