//! Checks all properties of a run after every step, and records the status of each.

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

/// The name and description of the property that client operations are linearizable.
pub static LINEARIZABLE: PropertyWord = PropertyWord {
    id: "linearizable",
    name: text!("Linearizable"),
    statement: text!(
        "all replies are consistent with a single order of operations, in which each operation takes \
         effect between its request and its reply"
    ),
};

/// A property that is still being checked, because its outcome is not yet known.
struct Watched<P: ?Sized> {
    /// The property's index in the monitor's `results`.
    place: usize,
    property: Box<P>,
}

/// A liveness property, with its deadline.
struct Awaited {
    place: usize,
    goal: Box<dyn Eventually>,
    /// How long the liveness property may wait for progress before it misses its deadline.
    patience: Span,
    due: Option<Time>,
    /// Whether the liveness property has ever had to wait for progress, such as a reply or an election.
    asked: bool,
    /// The longest time that the liveness property waited for progress after faults stopped, without missing its
    /// deadline.
    kept: Option<Span>,
    /// Whether the property has missed a deadline. If so, it is only checked again at the end of the run.
    has_missed: bool,
}

/// Checks a run's properties. It records the first violation of each safety property, and the outcome of each
/// liveness property and coverage point.
pub struct Monitor {
    standings: Vec<Standing>,
    always: Vec<Watched<dyn Property>>,
    /// The linearizability check, or `None` if it is disabled or has already failed.
    clients: Option<Watched<dyn Fits>>,
    eventually: Vec<Awaited>,
    /// The liveness checks that are still active when the run ends. They are kept until [`Observer::take_goals`]
    /// takes them.
    open_goals: Cell<Vec<Awaited>>,
    sometimes: Vec<Watched<dyn Sometimes>>,
    violations: Vec<Violation>,
    evidence: Option<Evidence>,
    stuck: Vec<Stuck>,
    /// The liveness properties that are overdue at the end of the run.
    overdue: Vec<Stuck>,
    undecided: Vec<Undecided>,
    /// The number of properties that are not checked at all. They come first in `undecided`.
    skipped: usize,
    /// The number of the event in which each operation received its reply, indexed by operation.
    answered: Vec<u32>,
    calm: Calm,
    /// The longest time limit of any liveness property.
    patience: Span,
    /// The earliest pending deadline of any liveness property.
    next_due: Time,
    ended: bool,
}

const NEVER: Time = Time(u64::MAX);

impl Monitor {
    /// Creates a monitor for the given safety properties.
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

    /// Also checks that client operations are linearizable with respect to `model`.
    #[must_use]
    pub fn with_clients(mut self, model: Model) -> Self {
        let place = self.stand(&LINEARIZABLE, PropertyKind::Always, true);
        self.clients = Some(Watched { place, property: Box::new(Clients::new(model)) });
        self
    }

    /// Also checks the given liveness properties and coverage points.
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

    /// Marks properties as not guaranteed by the protocol if `unpromised` returns true for their ID. This only
    /// affects the properties added so far.
    #[must_use]
    pub fn without_promise(mut self, unpromised: impl Fn(&str) -> bool) -> Self {
        self.standings.iter_mut().for_each(|standing| standing.promised = !unpromised(standing.word.id));
        self
    }

    /// Restricts the safety properties to the honest nodes. Properties that do not [support
    /// this](Property::is_of_honest_nodes) are reported as inconclusive.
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

    /// Passes a client request or reply to the linearizability checker, and records any change in its verdict.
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

    /// Records that the history up to `event` is not linearizable.
    fn misfit(&mut self, at: Time, event: u32, witness: Option<Witness>) {
        let Some(Watched { place, .. }) = self.clients.take() else { return };
        self.standings[place].fate = Fate::Broken(self.violations.len());
        let witness = witness.unwrap_or_else(|| Witness::plain(LINEARIZABLE.statement));
        self.violations.push(Violation { property: &LINEARIZABLE, at, event, witness });
    }

    /// Retries an inconclusive linearizability check at the end of the run, when the results of later reads are
    /// available.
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
                // The history is linearizable before this reply and violated from then on, so no part is inconclusive.
                self.undecided.truncate(self.skipped);
            }
        }
    }

    /// Marks each liveness property that has missed its deadline as stuck.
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

    /// Updates the deadline of each liveness property, and stops checking those that are permanently satisfied.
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
    /// Returns a report of the missed deadline if the current wait's deadline passed before `now`.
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
            // The property has discarded waits that no longer count, but its next wait may also be overdue.
            self.due = self.due_of(self.goal.wait(), calm);
        }
    }

    /// Records how long the liveness property waited for progress that came in time. Waits that end before faults
    /// stop are ignored.
    fn keep(&mut self, now: Time, calm: Calm) {
        if let Some(due) = self.due.filter(|_| now >= calm.from) {
            let waited = Span(now.0.saturating_sub(due.0.saturating_sub(self.patience.0)));
            self.kept = self.kept.max(Some(waited));
        }
    }

    /// Returns the deadline for a wait, which is measured from the start of the recovery phase at the earliest.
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
        /// The total size of search states that the linearizability checker can copy in the time needed to simulate
        /// one event.
        const PARTS: u64 = 16;
        self.clients.as_ref().map_or(0, |clients| clients.property.copied() / PARTS)
    }

    fn end(&mut self, nodes: &dyn Nodes, at: Time, event: u32) {
        if std::mem::replace(&mut self.ended, true) {
            return;
        }
        self.settle();
        // A deadline at the exact end of the run also counts as missed.
        let after = Time(at.0.saturating_add(1));
        self.judge(nodes, after);
        let Self { eventually, standings, stuck, overdue, .. } = self;
        for awaited in eventually {
            if awaited.has_missed {
                // A client that has given up is not waiting until its next request, but the property is still overdue.
                let first = stuck.iter().find(|first| first.property == awaited.goal.word());
                let given_up = first.filter(|_| awaited.goal.in_vain()).cloned();
                overdue.extend(awaited.missed(nodes, after, self.calm).or(given_up));
                continue;
            }
            let is_true = match awaited.goal.wait() {
                // An unfinished wait is acceptable if it is no longer than an earlier wait that ended in time.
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
